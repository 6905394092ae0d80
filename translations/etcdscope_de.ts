<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE">
<context>
    <name>AccessText</name>
    <message>
        <source>%1 and %2 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an empty key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all keys before %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 alone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and below</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and all after it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 until before %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>; </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key is in this range, so it has no effect.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the one key named %1. It covers nothing below it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not end in “%2”, so it also covers %1-old and every other key that begins so.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read, write</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>write</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 will read and write every key, and administer the cluster with its users.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 will no longer administer the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gains reading: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gains writing: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 loses reading: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 loses writing: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gains and loses no key.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>BulkText</name>
    <message>
        <source>%1 already deleted by somebody else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>; </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 duplicated.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 renamed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 row(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Deleting %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicating %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renaming %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Waiting for the cluster: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Stopping…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Already deleted by somebody else:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keys and directories</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 directories</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>keys and directories</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 skipped (changed since the preview)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 skipped (new name already exists)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 rejected by the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 unknown (no answer)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 not done yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 skipped (created since the preview)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The answer for %1 was lost, but a check shows that they are done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another bulk operation is running. You can start this one when it has finished.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An earlier bulk operation did not finish (%1). Starting this one cancels the rest of it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is limited to %1. Other keys are skipped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not read the key, so its value cannot be checked first. Deleting it cannot be undone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped because the cluster&apos;s data was replaced, for example by a backup. Select the remaining keys again. Until then: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped. Finished steps are not undone. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not finished. %1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped, changed since the preview:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped, new name already exists:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rejected by the cluster:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applies only to keys starting with “%1”. Keys like “%2” and “%3” are not affected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written yet: %1 Continue to write the other keys.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ChangeText</name>
    <message>
        <source>Sent a transaction</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Took back: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Did again: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Took back a change of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revoked the lease of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ran a transaction on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renamed %1 → %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applied staged changes to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed the TTL of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no answer came</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>taken back at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>taken back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>partly taken back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>renamed, edited</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>value and lease stay</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value stays</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key no longer exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new name exists, since %1. A renaming never overwrites a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key exists now. It was written at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key got another lease at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key has changed meanwhile, at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A lease has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Others write the same values too often. Try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has changed meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln other key(s) have changed meanwhile.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was written, and everything stays staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 changes were written. The rest stays staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s). An answer was lost, so the keys were read to find that out.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s) at %1.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The transaction is too large for this server. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>No answer came. Outcome not known: %Ln change(s). Their keys are read as soon as the cluster answers. Applying again is safe.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>Shows the version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 %2: %3</source>
        <comment>an option, its value, what is wrong</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--endpoint: %1</source>
        <comment>what is wrong</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--playground cannot be used together with --endpoint.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be auto, grpc or gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be system, light or dark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--screenshot needs the name of a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--measure needs the name of a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--screenshot cannot be used together with --measure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be a number from 0 to 86400</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 needs --endpoint or --playground.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2
Try &apos;%1 --help&apos;.
</source>
        <comment>program, what is wrong</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unexpected argument: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be everything or on-demand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--profile needs the name of a connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--profile cannot be used together with --endpoint or --playground.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only one link can be opened.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A link cannot be used together with --endpoint, --playground, --screenshot or --measure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be auto, v3 or v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 needs --measure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens this cluster: host, host:port or URL. Repeat it or use commas for several members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the saved connection with this name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only shows keys starting with this prefix. Write other bytes as \xNN. Can be repeated.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Selects this key. Write other bytes as \xNN.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Transport: auto, grpc or gateway.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API: v3, v2 or auto.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Path of the cluster behind a proxy, for example /etcd. Not used for gRPC.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replaces /v2 in the paths of the v2 API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts a local etcd with sample data. Closing the window deletes it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Theme: system, light or dark.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves a screenshot to this file once everything is loaded, then quits.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Window size, for example 1280x800.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves timings and event loop gaps to this file (one JSON object per line), then quits.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>How long to keep measuring once the keys are live.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With --measure: types this into the search field.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With --measure: scrolls and selects in this directory while it writes and deletes test keys there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the directory with this prefix. Can be repeated.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Which keys to load: everything, or on-demand (directories when opened, for slow networks and very large clusters).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows this help.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must start with a slash and not end with one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--version-prefix only works with the v2 API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be a size like 1280x800</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Desktop browser for etcd.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd://host:port/key, or etcds:// for TLS. Asks first, then opens it read-only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workspace to show: keys, watch, leases, locks, changes, cluster, access or log.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ConnectionTest</name>
    <message>
        <source>The proxy could not be used.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no JSON gateway.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not read these keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no leader: too few members are running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is not ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the network or VPN.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose gRPC as the transport.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TCP connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TLS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>passed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>passed, with a warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This etcd does not offer the v2 API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This host name was not found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is listening on this port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This address cannot be reached.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server did not answer in time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server closed the connection without an answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the peer port of an etcd member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is etcd, but not its client port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This server is not etcd.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This server does not use HTTP.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only HTTP/1.1 gets through, and gRPC needs HTTP/2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster rejects this user. Either the password is wrong, or the user may not read these keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server does not report its version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This port only accepts gRPC.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys can be read, but live changes do not arrive.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user name or password is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cluster does not use authentication. The user is ignored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster requires a user.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Signing in by certificate only works over gRPC.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A TLS file cannot be used.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This port uses plain HTTP, not TLS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This port uses TLS, not plain HTTP.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the spelling, and check that your network or VPN is connected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the port, and check that the member is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the address, the network and any firewall, or allow more time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try https://, or check the server&apos;s log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the proxy, or turn it off for this connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the client port, usually 2379.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the address and port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow HTTP/2, or choose the JSON gateway as the transport.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the v3 API. On etcd 3.4 and 3.5 you can also start the members with --enable-v2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the user and password again, or enter the prefixes this user may read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For the v2 API, the JSON gateway and the version, also add the address in --listen-client-http-urls as an endpoint.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A proxy is buffering. For nginx, set “proxy_buffering off;”. Until then, keys are reloaded every few seconds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter both again. etcd does not say which one is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the user, or turn on authentication in the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a user and password, or use a client certificate whose common name is a user.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose gRPC as the transport, or enter a user and password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the prefixes this user may read, or ask for a role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the members. A majority must be running and connected to each other.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use http:// instead of https://, or ask why the cluster is not encrypted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use https:// instead of http://.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit the connection and choose another file under TLS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Live changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>skipped</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>DiffRows</name>
    <message>
        <source>none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1–%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lines %1 → %2</source>
        <comment>line numbers before and after</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 more not shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no line break at the end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 unchanged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the first %1 lines of the difference are shown.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Environment</name>
    <message>
        <source>Not specified</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Development</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Production</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>DEV</source>
        <comment>label of a development cluster</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TEST</source>
        <comment>label of a test cluster</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PROD</source>
        <comment>label of a production cluster</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Custom</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CUSTOM</source>
        <comment>label of a cluster of a kind of its own</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>The cluster cannot be reached.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer in time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It does not exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no leader or is not ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, the technical words for it</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A directory with this name already exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Part of this path is a key, not a directory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The directory is not empty. It has hidden keys (names starting with “_”) or new keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user is not allowed to do that.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It already exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else changed it first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This revision has been compacted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is out of space and accepts no writes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server does not support this request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request is larger than the cluster allows.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server sent an invalid answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is read-only. Nothing was sent.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request could not be sent.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate has expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not valid yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate is for a different name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate comes from an unknown authority.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate is self-signed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate was revoked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not the one you accepted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server requires a client certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server rejected the client certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This port does not use TLS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renew the certificate, or check the clocks of both computers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to a name in the certificate, or set the server name under TLS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the file of the certificate authority that issued it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it was renewed, check the new fingerprint with the cluster&apos;s administrator and accept it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose your client certificate and its key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that it has not expired and that the cluster trusts its authority.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the connection&apos;s certificates.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again. If it keeps happening, check the network and the cluster&apos;s load.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a role that includes this key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reload to see the latest revision.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compact and defragment, then disarm the NOSPACE alarm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for an election, or check that a majority of the members is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a smaller value, or raise --max-request-bytes on the members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that this is the client address of an etcd member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow writing in this session first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server redirects to another address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the address belongs to the cluster, add it as an endpoint. For the v2 API you can also allow redirects.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Live changes are held back, usually by a proxy. For nginx, set “proxy_buffering off;”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A proxy in front of the cluster does not let a request of this size through.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A proxy in front of the cluster answers %1.</source>
        <comment>an HTTP status</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A proxy or another web server answers %1 instead of etcd.</source>
        <comment>an HTTP status</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a smaller value, or raise the proxy&apos;s limit. For nginx, that is “client_max_body_size”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The proxy limits how many requests it accepts. Wait a moment, or raise its limit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the members are running and that the proxy can reach them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the address, and the rules of the proxy if there is one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose this certificate as the authority, or check its fingerprint and accept it in the test of a saved connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the address and that a member is running there. Etcdscope reconnects by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member. Etcdscope reconnects by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This needs the role root. (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster refuses: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>FindingText</name>
    <message>
        <source>Show Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a Member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Known to run: %1 of %2 voters. Needed: %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No member answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster may be down, or the network between here and there. Any figures below are old.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 Nothing can be written, and keys that are read may be stale. Start the missing members. If their data is lost, restore a snapshot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing can be written. An election takes a few seconds. If it takes longer, check the network between the members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The quorum is in doubt.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One more failure loses the quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 Bring the missing members back before any other work.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members have different data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Their hashes differ at revision %1. The page of each member shows its hash. Replace the member that differs from the others.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The leader changes again and again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It changed %1 times in 15 minutes, and writes stall each time. Check the disks and the network between the members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members run different versions.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>They are %1. Finish the upgrade, one member at a time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only one member votes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it fails, the cluster stops. Three voters survive one failure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An even number of members vote.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 voters survive no more failures than %2. Add one or remove one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members cannot be listed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not list the members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server refuses Cluster.MemberList, so only the endpoints of this tab are shown. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your client certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 expires in %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New connections fail from then on. Renew it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds %2 that it does not use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragmenting gives the space back. The member does not answer meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database of %1 fills %2 of its quota.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At the quota, etcd refuses new data. Compact, which discards all older revisions, then defragment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has raised the alarm NOSPACE.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster only reads and deletes. Compact, which discards all older revisions, then defragment and disarm the alarm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has raised the alarm CORRUPT.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look at its process and its log. If it is gone for good, remove it before you add another.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has a slow disk.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing its log takes %1 (p99), and the limit is %2. Give etcd a faster disk, or one of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A commit to its database takes %1 (p99), and the limit is %2. Look for other load on that disk.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A round trip takes %1 (p99), and the limit is %2. Check the network and the load of the members.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Calls to %1 fail.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of them failed in the last minute. Its log says why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is behind the leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It lacks %1 entries. If that number does not fall, check its disk and its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the address of another member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Both advertise %1. Give each an address of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was added but never started.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start it with the command on its page, or remove it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 wants a login.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Yours was not sent to %1, because only the cluster has named this address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not tell this user its status.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It refuses Maintenance.Status. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be reached from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Whether it runs is not known. Add an address that works to this connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 reports an error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It says “%1”. Look at its log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect There</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 answers at %2. This tab can go on there, with its login if it has one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This endpoint is a gRPC proxy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It does not list the members behind it. Connect to a member to see the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member without metrics counts as a voter here, so the quorum may be wrong. Connect with the v3 API to be sure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The list of members may be old.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The learner %1 has caught up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It can be promoted to a voter.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look at its process and its log, and start it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A peer answers %1 slowly.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other members are connected to it. For its figures, add an address that works to this connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End NOSPACE…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What Takes the Space?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragment Member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster refuses writes. Remove this member, add it again with an empty data directory, and disarm the alarm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster refuses writes. That member is gone, so disarm the alarm.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Format</name>
    <message>
        <source>%1 d</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 B</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 KiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 MiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 TiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two units of time: 3 min 20 s</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>just now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>date and time with the zone, and the zone&apos;s name</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>KeyText</name>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This request is %1. Servers accept up to %2 by default (--max-request-bytes). You can still try: your edit is kept.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>KeyTreeAccessible</name>
    <message>
        <source>level %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>LeaseText</name>
    <message>
        <source>a lock or an election</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes API server</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more key(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source> · </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keys that this user may not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no loaded keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1
Lease %2, in decimal %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>revoked %1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ended %1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>asking…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>extended by a change of leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>overdue, waiting for the leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>extended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by a change of leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>overdue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by you</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this window</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nobody for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>last by this window</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>extended by a new leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was renewed every %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was renewed before</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another client</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>about every %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease does not exist. It may have expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A lease with this ID already exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the change may or may not have happened.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only %1 of %2 keys were written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key that somebody else has written or deleted in the meantime is left alone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nobody seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>LineRow</name>
    <message>
        <source>[… %1 …]</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>LockText</name>
    <message>
        <source>Held by %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Released “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not held.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It ends when its TTL runs out, unless renewing works again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retrying…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lock “%1” was lost because it could not be renewed in time. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost because it could not be renewed in time. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lock “%1” was lost. It expired, or somebody broke it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost. It expired, or somebody removed it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lock “%1” could not be acquired. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The candidate could not join “%1”. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lock “%1” may have been requested. If it appears in the list, break it there. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the candidate may have joined “%1”. If it appears in the list, remove it there. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gave up waiting for “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 · election of etcd&apos;s own clients</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 · lock of etcd&apos;s own clients</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 · lock of python-etcd3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 · Kubernetes lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 · lock of python-etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 · election by in-order keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another key below its name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (this window)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this window</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>named by its other keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no name known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>asking…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>free since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>last: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>renewed %1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>over %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not listed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In this recipe, waiting clients leave no key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nobody</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln candidate(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>led until %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>held it until %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>before %1</source>
        <comment>since before 14:21</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not of this lock, but blocks it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waits since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>leads since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>holds it since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created at revision %1, with the lease %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created at index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renewed at %1 by its holder&apos;s clock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has stopped renewing it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Led by %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Held by %1, which blocks %Ln other(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>This window holds the lock.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window&apos;s candidate is the leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window is requesting the lock…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window&apos;s candidate is joining…</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>This window is waiting, %n ahead.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>This window is releasing the lock…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has stopped renewing</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Led by %1, with %Ln other candidate(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The first key does not expire. It stays until somebody deletes it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If renewals stop, %1 is next when the time is up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window&apos;s candidate is resigning…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resigned from “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this window, earlier</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 Its lease has %Ln other key(s), which will expire after a release.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard and Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unsaved edits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Operations still running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Locks still held</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) in %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lock(s) or candidate(s) in %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>An operation that is stopped now stays half done and cannot be continued.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Locks and candidates are released when you close. If that fails, they end with their TTL. Without a TTL, somebody has to remove them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close Anyway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard Edits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard and Release</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Release and Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep Running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These edits are not kept on this computer and will be lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leases still kept alive</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n lease(s) kept alive in %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>A lease that nobody keeps alive expires, and its keys are deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n operation(s) running in %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MemberText</name>
    <message>
        <source>–</source>
        <comment>no figure</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Entries behind the leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Database file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Quota</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Calls per second</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed calls</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open watches and keep-alives</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log to disk, p99</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commit to database, p99</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Between members, p99</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leader changes since start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proposals committed per second</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applied per second</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proposals pending</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed per second</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traffic to clients</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From clients</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n voter(s), %1 known to run, %2 needed.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1 No member may fail.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 %n member(s) may fail.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Database</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Learner</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Follower</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Voter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>asking…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>status not allowed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not reachable here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>never started</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has no leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>term %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source> · </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>connected here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not reachable at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>up to date</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has %1 % of the log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last attempt</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asked at</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Advertised client address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (not reachable from here)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Peer address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raft term</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raft index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applied index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificate expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hash at revision %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its peers miss it too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 Unless more run, that is no quorum: nothing can be written.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Menus</name>
    <message>
        <source>Show &amp;Value As</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy &amp;As</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>OperationText</name>
    <message>
        <source>TLS failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>timed out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not signed in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no permission</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>conflict</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>compacted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unavailable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>too large</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OK</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a fact, the fact</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Started</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Detail</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>gRPC status</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>already exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not supported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>invalid answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>blocked: read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed locally</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>may have been sent, no answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>answered by the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>put</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>transaction</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>compare failed</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>PlanText</name>
    <message>
        <source>Step</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Steps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard the history before revision %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait until the members have removed it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragment %1, the leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragment %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that all are below 90 % of their quota</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disarm the alarm NOSPACE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try a write: grant a lease and revoke it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not begun</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking health, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Working, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Catching up, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Was gone already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Quota not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the fullest, at %2 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 → %2, gave back %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>file %1, in use %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ProfileServices</name>
    <message>
        <source>The connections were saved by a newer version of Etcdscope. The file is not changed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connections file was damaged and has been restored from its backup. The damaged file was saved as %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connections file is damaged, and there is no backup. It was saved as %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connections could not be loaded: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n connection setting(s) could not be read and were reset to safe defaults.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProfileText</name>
    <message>
        <source>Unnamed connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>endpoints</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ReviewRows</name>
    <message>
        <source>changed by others</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>RightsWords</name>
    <message>
        <source>, </source>
        <comment>between names of ranges of keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>names of ranges of keys</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>all keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>a key or a prefix</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” up to “%2”</source>
        <comment>a range of keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all keys from “%1”</source>
        <comment>a range of keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not read %1. Some keys are not shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user “%1” may not read any keys. Ask an administrator for a role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user “%1” may only read %2, but this session is limited to %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user&apos;s permissions could not be checked: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user&apos;s permissions are unknown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not read %1. %2 Open the cluster with prefixes this user may read.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>SearchWords</name>
    <message>
        <source>searching… %1 of %2 loaded keys so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 of %1 loaded keys matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, best %3 shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, first %3 shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server could not be searched. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped before the server answered.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server could not be searched</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key started with “%1” at %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searched %1 of %2 keys. The others are not loaded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some keys are not loaded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only %1 was searched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search stopped: the expression took too long for %1 keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 key skipped: the expression took too long.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keys skipped: the expression took too long.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys starting with “%3” loaded at %4. %5</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>searching the server… %1 of %2 keys starting with “%3”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>searching the server for “%1…”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 key on the server starts with “%1”, at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keys on the server start with “%2”, at %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>first %1 of %2 keys on the server that start with “%3”, at %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match. %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped after %1 of %2 values, %3 match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 values match, first %3 shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 values match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching loaded keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching keys on the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server had not answered yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searched for “%1”. Keys searched: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other keys may match.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>SessionSummary</name>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, stale for %2</source>
        <comment>a state, how long the rows have not been known to be true</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>live at r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, no leader</source>
        <comment>live at a revision</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped at r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading %1</source>
        <comment>n of total</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>comparing %1</source>
        <comment>n of total</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>comparing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (leader)</source>
        <comment>an endpoint</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>connecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>live at index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped at index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of an API (v2, v3), what is said of its keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>the same of both APIs</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>index %1, last heard %2 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>r %1, last heard %2 ago</source>
        <comment>a revision</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has stopped answering.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys can be read, but the server&apos;s status is unknown. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The leader is unknown because this user may not read the member status (Maintenance.Status).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no leader. You can read keys but not change them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reloading every few seconds</source>
        <comment>the keys, instead of being live</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s), only in this window</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>This session does not keep edits on disk. They are lost if Etcdscope or the computer crashes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>They are also kept on disk and come back after a restart.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (learner)</source>
        <comment>an endpoint</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not connected, retrying</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a state, where the keys come from</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (follower, %2 leads)</source>
        <comment>an endpoint, a member</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>SessionTab</name>
    <message>
        <source>%1 %2</source>
        <comment>environment, cluster</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>SourceText</name>
    <message>
        <source>all keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>from %1 on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>connecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>watching</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>replaying</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>timed out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only puts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only deletes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>notifies</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>after %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was not read to its end: %2. Resume tries to go on.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>StoreWords</name>
    <message>
        <source>revision %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · stopped at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · live at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · reconnecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expiring</source>
        <comment>of a key whose time to live is over</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 loaded</source>
        <comment>keys, of nobody knows how many</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · reloaded every few seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · no answer since %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · reloading</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot be loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This API only accepts keys in UTF-8.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key must start with “/”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name after “/”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A name ending in “/” is a directory, not a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key must not contain “//” or parts named “.” or “..”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This API only accepts UTF-8 text, and byte %1 is not UTF-8. Nothing was sent. Your text is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>as %1 has it, may be stale</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>as one member has it, may be stale</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ThreeWay</name>
    <message>
        <source>Only the first %1 lines are shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unchanged lines: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>TlsText</name>
    <message>
        <source>This key cannot be used: %1</source>
        <comment>technical words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>RSA key of %n bits</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Elliptic curve key of %n bits</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Private key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This file cannot be read: %1</source>
        <comment>why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a key, not a certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it expired on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is not valid before %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>an authority, what is wrong</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, valid until %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>certificates</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a certificate, what is wrong</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A certificate without a name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>itself</source>
        <comment>issuer of a self-signed certificate</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an issuer without a name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, issued by %2, valid until %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key needs a passphrase.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The passphrase is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This file contains no private key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This kind of key is not supported: %1</source>
        <comment>technical words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This file contains no certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. It does not match the certificate.</source>
        <comment>a key</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, matches the certificate</source>
        <comment>a key</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>TxnWords</name>
    <message>
        <source>every key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every key that starts with %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every key from %1 on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every key from %1 to before %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this range is not empty: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this range is empty: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the version of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lease of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the create revision of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the mod revision of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the index of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 exists and is not %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is less than %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is greater than %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read %1 at revision %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>write %1 with its present value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, and keep its TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, with lease %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, and keep its lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, without a lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>and %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>do nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In any case</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>otherwise</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>and never, because nothing is compared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nested transaction: its comparisons held</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nested transaction: a comparison failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2 (%3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was %2 (%3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 not shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a comparison or an operation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a key in every row.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is written twice in one branch. etcd refuses that.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API can compare and then write or delete one key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API can only compare the key that it writes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 operations, %3 of %4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 The server refuses this unless its limits were raised.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A quote is not closed, or an escape is unknown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A comparison looks like value(&quot;key&quot;) = &quot;text&quot;. Operations follow after an empty line.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An operation is get KEY [END], put KEY VALUE or del KEY [END].</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An option is unknown or does not fit the others.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A number is expected. Leases are hexadecimal.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A transaction has three lists, with one empty line between them. Each “txn {” needs its “}”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, at most %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ValueViewer</name>
    <message>
        <source>&amp;Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>He&amp;x</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>WriteCommand</name>
    <message>
        <source>This repeats the write without its comparisons.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AboutDialog</name>
    <message>
        <source>About Etcdscope</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version %1
Qt %2
TLS: %3
%4

Browse, watch and edit the keys of etcd clusters.
Free software under the Apache License 2.0.
Connects only to your clusters.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessQuestion</name>
    <message>
        <source>Keys that are asked about</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All Below It</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write, delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What may %1 do to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>yes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>partly</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give Role %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This holds once authentication is on. Now everybody may do everything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No permission of this role covers it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No role of %1 covers it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No role of %1 covers it. The role %2 would.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Through %1, but only %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Through %1, by the permission for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>type a key; empty = every key</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessWorkspace</name>
    <message>
        <source>Access</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a user or a role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No user or role selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select one to see what it may do.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Roles or users</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New &amp;User…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New &amp;Role…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Change Password…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Give or Take a Role…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New &amp;Permission…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deny &amp;Keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn Authentication O&amp;n…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn Authentication &amp;Off…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load Users and Roles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn On…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Users of the v3 API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Users of the v2 API</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n user(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>may do nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n role(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Users</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Roles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication is on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication is off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This list is of %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only users with the role root see the users.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You lack the role root, so you see only yourself and change nothing here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everybody may do everything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clients without a login may do what the role guest may.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The users are not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No user or role matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Access workspace has not read the users yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This needs the role root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a user or a role first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a role first. Permissions belong to roles.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication is off already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a user first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API has no ranges. Grant each prefix that shall be allowed instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The role root is built in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 steps were done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user was added without a password, and etcd accepts none for it. Delete it and add it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This store has no users.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Added %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed the password of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed the roles of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed the permissions of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was sent, because somebody else has changed this user or role. Read again what your change would do now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The change may have happened, wholly or in part. Check the user or role.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountPage</name>
    <message>
        <source>Who may do what</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a role that no user has</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a role of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a user without a role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>roles %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the role of every client without a login</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this tab is signed in as this user</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountSheet</name>
    <message>
        <source>This needs the role root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>While authentication is on, the user root and its role root have to stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This tab is signed in as %1. Afterwards only another user with the role root can take this back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every client without a login has this role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No user has this role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Users with this role: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Once more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd takes at most 72 bytes of a password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the password twice.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A name in the v2 API has no slash and no colon.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 exists already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a user to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Without a password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A new user has no role yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It signs in with a client certificate whose common name is its name. It can never get a password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a role to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A new role has no permission yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the password of %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New &amp;password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Programs that use the old password are locked out at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This tab goes on with the new password. A password in the keychain stays the old one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the role %1 from %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the user %1 from %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It no longer exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give or take a role in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a user.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take the role %1 from %2 in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the role %1 to %2 in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn authentication on in %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn On</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password of root</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd cannot check a password while authentication is off. So root is added anew with this password, which replaces its old one. It keeps its roles and gets the role root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user root is added with this password and the role root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This tab then signs in as root. The password is not saved anywhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every client without a login loses all access at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clients without a login get the role guest. It may read and write every key until you change it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Users without any permission, who lose all access: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn authentication off in %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn Off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Users and roles are kept, but have no effect.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everybody who reaches the cluster may then read, change and delete everything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The %1 API has its own users, but this tab has one login for both. With another password than the present one, this tab can lose its %1 keys.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AcquireSheet</name>
    <message>
        <source> s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give up after</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not wait</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Seconds to wait</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>After its TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only when released</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ends</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only when withdrawn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL in seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It stays even if Etcdscope quits or crashes. Somebody then has to break it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If others are ahead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If &amp;others are ahead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This name is not valid (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name for the candidate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep &amp;renewing it while this tab is open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recipe</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, below %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Campaign</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Acquire</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Campaign in an election in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take a lock in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rec&amp;ipe</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name of the election</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name of the lock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose another recipe.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;andidate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>En&amp;ds</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ActionRegistry</name>
    <message>
        <source>%1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>submenu and entry</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AlarmsPage</name>
    <message>
        <source>Alarm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Effect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The whole cluster only reads and deletes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>No alarms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarms are not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member raises NOSPACE when its database reaches the quota, and CORRUPT when its data differs from that of the others. An alarm stays until somebody disarms it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The whole cluster refuses writes, and may refuse reads.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::Application</name>
    <message>
        <source>No screenshot: the window was not ready within 30 seconds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No screenshot: %1 cannot be written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This address belongs to the production connection “%1”. This session is treated as production, too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be reopened because its saved address is damaged. Enter the address below.</source>
        <comment>a tab of an earlier run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no connection named %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The open tabs could not be saved or restored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no workspace “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ApplyBar</name>
    <message>
        <source>Leave Them Out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The keys were read. Written after all: %Ln change(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>It is written only if the key has not changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API writes keys one by one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 changes do not fit in one transaction.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All %1 are written at once or not at all.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Settle %Ln conflict(s) first.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The lease of %1 has ended. Choose a TTL first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply in %Ln Part(s)…</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)…</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the keys… %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing… %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Apply %Ln change(s) to %1?</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Try one transaction: this server has higher limits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One transaction writes all changes or none.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This deletes or renames %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>They are written in %Ln part(s). Other clients may see a partial result. If a part fails, the parts that were written stay, and the rest stays staged.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>A transaction takes %1 operations and %2. All keys are checked before the first part, and each part compares its keys again.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::AuthenticationGroup</name>
    <message>
        <source>User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save passwords</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave empty to sign in with the client certificate, if the cluster supports it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sa&amp;ve passwords:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asked when you connect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only used for the test.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Also applies to the key&apos;s passphrase and the proxy password. They are never written to a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keychain is not available (%1). Choose another option.</source>
        <comment>why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::BreakSheet</name>
    <message>
        <source>Break the lock “%1” that %2 holds in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the leader %2 of “%1” in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the candidate %2 from “%1” in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Break</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %2 from the queue for the lock “%1” in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This deletes the key %1 if it has not changed since.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The holder is not told and may continue as if it still had it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next is %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody is waiting.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The holder stays the same. The client is not told and may go on waiting.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revoking its lease tells a client that watches its session. That also deletes all other keys of the lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revoke the Lease…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::BulkRunView</name>
    <message>
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>what is done, where</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hide</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The operation continues. Its result appears here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped, created since the preview:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangeNote</name>
    <message>
        <source>This is your staged value. The cluster does not have it yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A change of its TTL is staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key is staged to be deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key is staged to be renamed to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 The change has a conflict.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You deleted this key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Leave Out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open in Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo La&amp;st</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fo&amp;rget What I Changed…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Transaction…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;mpare and Swap…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F&amp;ind a Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No staged change is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was staged or left out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a row in “What I changed”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo stages the opposite for %1. You review it first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Discarded %Ln staged change(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Bring Back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove this list and all its former values from this computer? Nothing in it can be undone then.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forget</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesWorkspace</name>
    <message>
        <source>API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo Last C&amp;hange</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2 staged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To take back an earlier write, use “What I changed”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key is still being written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Redo &amp;Last Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Took back the last step of staging. %Ln change(s) left.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ChartGrid</name>
    <message>
        <source>Charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>··· %1: %2</source>
        <comment>a dotted line</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterBoard</name>
    <message>
        <source>Members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses of metrics</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses of metrics, such as http://10.0.0.3:2381, with blanks between them; then Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time span</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last 5 minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Metrics are not reachable at %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the Address…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 thing needs attention</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Asking the members…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All is well</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not everything can be seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no alarms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source> · </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Thick blue: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>grey: other members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n member(s), %1 with a vote</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>changing members needs the role root, which this user lacks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterWorkspace</name>
    <message>
        <source>Members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members are reading their databases…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Add Member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move &amp;Leader…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Promote…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change Peer A&amp;ddresses…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove Member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Back to All Members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare &amp;Hashes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pa&amp;use Charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the Address of Me&amp;trics…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export Charts as &amp;CSV…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export Charts as P&amp;NG…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members are not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the Cluster workspace first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a leader, the members cannot be changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no other voter.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only a learner can be promoted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The hashes are being compared.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied for a shell</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An address of metrics looks like http://10.0.0.3:2381. It has no user and no query.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 voters were asked, and have the same data at revision %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The hashes cannot be compared, because the members have compacted to different revisions. Try again in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not every member told its hash. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The hashes need a login. Yours was not sent to %1, because only the cluster has named these addresses.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export Charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Exported to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be written: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The leader has handed over</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members were changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster protects its quorum: the voters have to be connected for five seconds first. (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer came, and the change cannot be seen in the member list. It may have happened, or may still happen. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This store is no cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read Keys from the C&amp;onnected Member Alone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All members are shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No voter answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: keys (HashKV) %2, whole database now (Hash) %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The hashes of whole databases can differ in a healthy cluster.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::CodeEditor</name>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tab moves to the next field. After Ctrl+M, Tab inserts a tab. Ctrl+F searches.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::CommandPalette</name>
    <message>
        <source>%1 (not available now)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (not available: %2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching command.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Command Palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search for a command, key or connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commands</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConfirmationField</name>
    <message>
        <source>This is production. To continue, type the cluster name (%1):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To continue, type the number of keys (%1):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To continue, type the directory name or the number of keys (%1):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To continue, type the cluster name (%1):</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictSheet</name>
    <message>
        <source>Back to the Editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Merge by Hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Both Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Overwrite Theirs…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Click Again to Overwrite %1</source>
        <comment>revision 812</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Merges all changes that do not conflict. You edit the rest, with both versions shown above.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Merges both changes in the editor. You check the result and save it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else deleted this key after %1. Your edit is kept but not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else created this key at %1. Your text is kept but not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else changed this key. You edited %1, the cluster now has %2. Your edit is kept but not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep It Deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts your edit aside. You can bring it back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key has another value now, probably from a restored backup. Your edit is kept but not saved.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictView</name>
    <message>
        <source>Base</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Conflicts (!): %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No conflicts: the changes do not overlap.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed (*): %1 mine, %2 theirs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Same change by both (=): %1.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectingPage</name>
    <message>
        <source>Connecting to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last attempt failed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not connected to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Edit Connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Diagnose…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit Connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No attempt yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Detecting the API…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection to %1 is closed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter &amp;Passphrase…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter &amp;Proxy Password…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter Passphrase…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter Proxy Password…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionFinder</name>
    <message>
        <source>Connections</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::Connections</name>
    <message>
        <source>%1 cannot be opened. %2</source>
        <comment>a connection, why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connections could not be saved. Etcdscope tries again after the next change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another program damaged the connections file. It was restored, and the damaged file was saved as %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another program changed the connections. The list is up to date.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Another program also changed %n connection(s). Where both changed the same field, your entry was kept: %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The endpoints of %1 could not be found. %2</source>
        <comment>a connection, why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was sent because the cluster may use TLS. If it does not, set “Encrypted” to “Never (http)” in the connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some passwords of %1 could not be moved. They are still saved in the old place.</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password could not be saved in the keychain. It is kept in memory until you quit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user and password come from ETCDCTL_USER and ETCDCTL_PASSWORD. They are only sent to the cluster above.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionsPage</name>
    <message>
        <source>Search connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search by name, folder, address, environment or user</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Clone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (copy)</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No connections yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n selected</source>
        <comment>connections and folders</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>New folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New folder %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the connection %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Delete %n connection(s)?</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the folder %1 and all connections in it?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was deleted.</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n deleted.</source>
        <comment>connections and folders</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rena&amp;me</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New Connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New &amp;Folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save a connection to find it here again, or open an address below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No connection matches “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are no connections yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a folder, not a connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select only one connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a connection to see its details.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can open, move or delete them together.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete all selected items?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The clusters are not changed. You can undo this until you delete something else or quit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export All Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export Selected Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be saved: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved to %1 without passwords.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteKeySheet</name>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key does not exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete 1 key from %1?

%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its value has %2 and was written at %1. If somebody changes it first, nothing is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your unsaved edit is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not staged: another key is staged to get this name. Delete this key now, or leave that renaming out.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteSheet</name>
    <message>
        <source>Delete %1 from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete %1 from %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete each &amp;directory in one step, with everything in it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys to delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading %1 in %2… %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything in the directories is deleted, even if it changed after %1. This includes hidden keys (names starting with “_”), which cannot be restored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped and listed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each directory disappears in one step.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys are deleted one by one. Other clients may see a partial result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Directories are deleted last. A directory with hidden keys (names starting with “_”) or new keys is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This takes several steps. Other clients may see a partial result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All keys are deleted in one step, unless some change in the meantime.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With a lease: %1. The leases are kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can undo this in Changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffView</name>
    <message>
        <source>before</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>after</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bytes: −%1 (%2), +%3 (%4)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lines: −%1 (%2), +%3 (%4)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and %2 are identical.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Approximate, because the value is large.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::DirectoryPage</name>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This directory expired or was deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The directory could not be loaded. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the directory in the tree to load its keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No visible keys. Names starting with “_” are hidden.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 entry, %1 in total</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 entries, %2 in total</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::DowngradePage</name>
    <message>
        <source>not told</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Program version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A downgrade to %1 is enabled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait until every member that tells its storage version has %1. Then replace the members with etcd %1, one at a time. The downgrade ends by itself after the last one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Downgrade</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asking the cluster…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A downgrade to %1 is possible</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has validated it. No downgrade is enabled. Save a snapshot first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A downgrade to %1 was not validated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member of etcd 3.5 refuses to start while a downgrade is enabled. Do not restart one with 3.5 before you have cancelled it.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EffectSheet</name>
    <message>
        <source>Back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointLearning</name>
    <message>
        <source>Session</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Update Endpoints from Member List</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The member list could not be loaded. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) added for this session: %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>This session is not connected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All reachable endpoints are already in use.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointsGroup</name>
    <message>
        <source>Endpoints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Base path</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version prefix</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Endpoints:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SRV &amp;domain:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Service name:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;API:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Base path:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Version prefix:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <comment>what is wrong there</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Redirects</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Never</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To any host, without the password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redirects:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SRV domain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Service name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>As in the SRV records</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Always (https)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Never (http)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only to the endpoints above</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;ncrypted:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter an endpoint or an SRV domain.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 must start with “/”.</source>
        <comment>base path or version prefix</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 must be a path like /etcd, without spaces, “?” or “#”.</source>
        <comment>base path or version prefix</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One per line: host, host:port or URL. Default port: 2379. With any TLS setting, the default is https://.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds more endpoints through DNS, for example _etcd-client-ssl._tcp. With any TLS setting, they always use https://.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only needed if a proxy serves the cluster below a path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replaces /v2, as in python-etcd.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EnvironmentBadge</name>
    <message>
        <source>Environment: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EventModel</name>
    <message>
        <source>created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>compare-and-swap</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>compare-and-delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>missed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another history</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s data was replaced</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events before this were not recorded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>had lease %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes %1 to %2 are missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::EventPanel</name>
    <message>
        <source>Follow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find in keys and values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keeps the newest event in view</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster no longer had these changes when the watch asked for them. They may or may not concern its keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value before is not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2 older ones dropped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No event has this text</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ExactRow</name>
    <message>
        <source>Open the directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the exact key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>open the exact key, its name</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ExpiryPanel</name>
    <message>
        <source>Remove TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refresh TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep refreshing while open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes the TTL, so it no longer expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restarts the TTL without notifying watchers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshes after each third of the TTL until you open something else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At %1 by this computer&apos;s clock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is being saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collects a new or removed TTL in Changes instead of writing it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FieldSheet</name>
    <message>
        <source>Fill in the field first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FileField</name>
    <message>
        <source>Choose a file: %1</source>
        <comment>what for</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificates and keys (*.pem *.crt *.cer *.der *.key *.p8)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FilterField</name>
    <message>
        <source>Filter</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FindBar</name>
    <message>
        <source>Match case</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find in value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FindingList</name>
    <message>
        <source>Show fewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FormKeys</name>
    <message>
        <source>Discard what you typed?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::FoundKeys</name>
    <message>
        <source>Enter: open · ↑ ↓: select · Esc: back to the tree</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Matching keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys with matching values</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::GeneralGroup</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Environment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Folder:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Environment:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>General</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Red</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Orange</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Yellow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Green</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Teal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Blue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Violet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gr&amp;ey</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Label</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open at start&amp;up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open at startup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep unsaved edits and the journal on disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep unsaved edits and the journal on disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None. Use “/” for subfolders.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unsaved edits come back after a restart. The file can contain values from the cluster. Only you can read it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Default</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Custom…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::GrantSheet</name>
    <message>
        <source>Keep it &amp;alive while this tab is open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New lease in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Grant</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>any</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;ID, hexadecimal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An ID is a hexadecimal number from 1 to 7fffffffffffffff.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::GroupedList</name>
    <message>
        <source>%1 · %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::GroupedListModel</name>
    <message>
        <source>%1 · %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::HexView</name>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy as Hex</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy as Te&amp;xt</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Insert Mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value as hex</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ctrl+Left and Ctrl+Right switch between hex and text. Insert turns insert mode on and off. Tab moves to the next field.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::HiddenKeys</name>
    <message>
        <source>Hidden keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1  (%2)</source>
        <comment>key, time left</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hidden keys start with “_”. Enter the exact path of their directory to list them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Path of a hidden directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” could not be loaded. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys below “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>First %1 of %2 at %3. Load again to see changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2. Load again to see changes.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportDialog</name>
    <message>
        <source>%1 has no value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the user %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a client certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a certificate authority</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Found: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: the field %2 could not be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses, flags or variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n connection(s) imported.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <comment>remarks</comment>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unknown flag: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unknown variable: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value of %1 is not valid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value of %1 depends on your shell. Enter the result instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An address is not valid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a valid address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use either http or https for all addresses of a cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Verification cannot be turned off. Test the connection and accept the server&apos;s certificate instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the full path of the file %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A closing quote is missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No connection settings found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be read and was skipped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: test the connection to accept the server&apos;s certificate again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Fill In</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill In</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Paste addresses, an etcdctl command or ETCDCTL_ variables:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From &amp;Environment Variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From E&amp;xported File…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No ETCDCTL_ variables are set.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ItemPage</name>
    <message>
        <source>More actions for the selection</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::JournalPanel</name>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What I changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Today</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What you write appears here, and can be undone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You have changed no such key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This list and the stage are kept until you close this tab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>i %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The former values are not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>They were too large to keep, or they were not read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer came. The transaction may have run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo This Key…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyActions</name>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New Key &amp;Here…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Expand All Below</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ollapse All Below</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a directory, not a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key was deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>D&amp;uplicate…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find &amp;Next in Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show Hidden &amp;Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New D&amp;irectory…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;vert Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Rename…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcdctl &amp;get Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcdctl &amp;put Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcdctl &amp;del Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Hex</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Base64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save Value to &amp;File…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reload Ke&amp;ys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top Loading</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load Directories When O&amp;pened</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v3 API has no real directories. Create a key below the new path instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v3 API has no hidden keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Search Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find in &amp;Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find Pr&amp;evious in Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys are loading.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These commands only work with the v3 API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key has a NUL byte. Commands cannot contain it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a directory first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API cannot do this in one step. Create a new key and delete this one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sta&amp;ge</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ti&amp;me Travel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Watch This</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyBrowser</name>
    <message>
        <source>Ask for a role that can read these keys, then reload (F5).</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyColumns</name>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key · %1</source>
        <comment>the environment</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyCopier</name>
    <message>
        <source>Key copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value copied, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value copied as hexadecimal, %1: it is not text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Command copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key copied, with \xNN for special bytes</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: commands cannot contain NUL bytes</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) copied</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Command copied. Set ETCDCTL_PASSWORD before you run it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Command copied, with the lease of the key</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as JSON</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as hexadecimal</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as Base64</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: the key no longer exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 numbers copied</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFinder</name>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFooter</name>
    <message>
        <source>Revert</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not write this key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, unsaved. This user may not write this key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, unsaved, a new key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, unsaved, based on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edited</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 byte changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 bytes changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHeader</name>
    <message>
        <source>Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>created r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>modified r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>key %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>value %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>created at index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>modified at index %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Modified at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version %1: number of writes since it was created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease %1 (hexadecimal): the key is deleted when the lease expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL %1 s when loaded</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHistoryPage</name>
    <message>
        <source>Copy Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All Keys Then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compared with</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>against now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>against previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>against %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 kept on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>compacted before r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API keeps no old values. These are the ones that this program has kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the newest versions were read. All Keys Then leads further back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Never changed since r %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the key was created and deleted earlier, those versions may be missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This version could not be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by you, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>seen %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No version of this key was found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compacted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster only knows how many versions there were.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save or revert your edit first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key has this value now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restoring writes a new version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It comes back without its lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restoring creates the key again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This value is no text. Copy it from the Hex view.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>versions: %1 in the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyLabel</name>
    <message>
        <source>Key %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyMessages</name>
    <message>
        <source>Compare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put My Edit Aside</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save Again…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your edit was put aside.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring It Back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else changed this key at %1. Your edit, based on %2, is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key expired. Your edit is kept, and you can create the key again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else deleted this key. Your edit is kept, and you can create the key again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key does not exist or could not be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key has not changed so far.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key is now at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so your edit may or may not be saved. %1 Saving again is safe: it only works if the key is still at %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was deleted because somebody else saved %1. It is shown now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else already deleted this key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not deleted because somebody else changed it: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not saved because somebody else changed it: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is not known whether this key was deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is not known whether this key was saved: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not deleted. Open the key to see why: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not saved. Open the key to see why: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPage</name>
    <message>
        <source>This key was deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not read this key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired</source>
        <comment>of a key that is gone</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading the value…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expired at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Again…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key does not exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can still write a new value if the user is allowed to.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a Value…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value could not be loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else saved %1. It is shown now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key is being saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Confirm or go back to the editor first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No value is open.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not found in %1 at %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This value is staged. Apply it in Changes.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPanel</name>
    <message>
        <source>New Key Here…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a bulk operation, how far it is</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a key, or press Ctrl+L to enter one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 rows selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can copy, rename or delete them together.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not staged, because another change is staged already: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) staged. Keys created from now on are not included.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceHead</name>
    <message>
        <source>%1, %2, open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Click to open.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceView</name>
    <message>
        <source>Created at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too many keys to expand everything</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeDelegate</name>
    <message>
        <source>directory with 1 key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>directory with %1 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has an unsaved edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was deleted a moment ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed a moment ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on lease %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expires in %1, at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>binary, 1 byte</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>binary, %1 bytes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>contains an unsaved edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>election</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>staged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · staged changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>contains a staged change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is staged to be deleted or renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has a staged change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeView</name>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysGroup</name>
    <message>
        <source>Prefixes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Separator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Prefixes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Separator:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Directories when opened</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For slow networks and very large clusters, load directories when opened.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Load:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The separator must be one byte, such as / or :</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One per line. Only keys below them are shown. Leave empty for all keys. Write other bytes as \xNN.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Separates directories in keys.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysWorkspace</name>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseChart</name>
    <message>
        <source>Time left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>0 s: its keys are deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lowest seen: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseKeyTable</name>
    <message>
        <source>not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys of the lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>− %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePage</name>
    <message>
        <source>Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remaining %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last values are gone: the cluster has compacted its history since.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys could not be read. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None of the keys that this tab has loaded ended with this lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key is attached to this lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This lease belongs to a lock or an election.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted with the lease. These are the last values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kept alive by: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePanel</name>
    <message>
        <source>Set TTL…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys to change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change this key alone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change all its keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped: the key has left its lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Does not expire</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its lease also holds keys that this user may not read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has a lease of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One of the keys belongs to a lock, has just changed, or cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshed to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The refresh was not confirmed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer, trying again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Its lease holds %Ln other key(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Another client renews it, until you change the TTL.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. Without its holder&apos;s lease, this key would no longer end with its holder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL removed from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL set for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window keeps it alive.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. This window keeps its lease alive, but a new TTL is a new lease, which would expire. Stop keeping it alive first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Staged for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not staged for %1: see Changes</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasesWorkspace</name>
    <message>
        <source>Leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a lease by its key or ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lease selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a lease to see its keys and its time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys on it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remaining</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kept alive by</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease %1 is no longer kept alive.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New Lease…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renew &amp;Once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep Alive</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stop Keeping Alive</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Attach Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Detach Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;how Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy &amp;ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied the ID of the lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Revoke…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create A&amp;gain…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Clear Ended Leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load Leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ended while you watched</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alive</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the leases of loaded keys are shown, because the cluster does not list the others. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The leases and their times may be out of date. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lease matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The leases cannot be listed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys that should vanish by themselves need one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>time asked for %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a lease first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select one of its keys first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without its lease, this key would block its lock for ever.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window keeps it alive already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep Alive is not switched on for this lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease has not ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No value is known, or the keys belong to locks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease may or may not have been granted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lease was granted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Granted the lease %1 for %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renewed the lease %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The renewal was not confirmed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Attach a key to the lease %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key keeps its value, and leaves any other lease. It is deleted when this lease ends.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Attach</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no longer on this lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key %1 does not exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Detached %1. It no longer expires.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Attached %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created %1 again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the v3 API has leases.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LinkPrompt</name>
    <message>
        <source>Open a Link</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Encrypted: yes, with TLS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Read-Only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Encrypted: no, others on the network can read everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys starting with: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Production: yes, same cluster as the connection “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The session opens read-only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open this cluster from a link?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link must start with etcd:// or etcds://, for example etcd://10.0.0.4:2379/key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link is too long.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Links must not contain a user or password. Remove everything before “@”. Etcdscope asks for them if needed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link has no valid host. Example: etcd://10.0.0.4:2379/key. Separate several hosts with commas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link must not contain “#”. If it belongs to the key, write %23.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link contains “%” without two hexadecimal digits. If it belongs to the key, write %25.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only “?prefix=” is supported in links. If “?” belongs to the key, write %3F.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The link has both a key and a prefix. Remove one of them.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ListButtons</name>
    <message>
        <source>More actions for the list</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ListWorkspace</name>
    <message>
        <source>&amp;Find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LoadLine</name>
    <message>
        <source>Keys loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load Everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>how much is loaded, the prefixes it is limited to</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in %2; none yet in %3</source>
        <comment>how much is loaded, prefixes, prefixes without keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2, not live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, not live: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2, partly reloaded since, not live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3, not live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, loading stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go Live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load the Rest</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, connection lost, retrying</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading the keys failed, retrying</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keys loaded at %2, directories load when opened</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2, reloaded every few seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2, %3 old, reconnecting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reloading: %1 of %2 keys at %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, reload interrupted, retrying</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, restarted</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n time(s).</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n time(s). Try “Load Directories When Opened” in the Key menu.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1, reloaded after a gap</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes after %1 up to %2 were compacted before they arrived. The keys were reloaded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading “%1”: %2 keys so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>top level</source>
        <comment>of the tree of keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” could not be loaded. Open it again to retry. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing loaded</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LockButton</name>
    <message>
        <source>Read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing allowed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what a click does, shortcut</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is read-only. Click to allow writing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can change the cluster. Click to make the session read-only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing allowed for %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LockNote</name>
    <message>
        <source>This key belongs to a lock or an election. Other programs depend on it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LockPage</name>
    <message>
        <source>No.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Queue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waited, held</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashes: it waited. Solid: it was first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Former holders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes manages this object, so it is only shown here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only programs that keep their candidates below /_elections take part. The old module /mod/v2/leader no longer exists: client libraries raise NotImplementedError for it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects. To fence a write, compare the create revision of the holder&apos;s key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy as Compare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Earlier leaders and values</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LocksWorkspace</name>
    <message>
        <source>Locks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a lock, an election or a holder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lock selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a lock to see who holds it and who waits.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Held by</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Held for</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Take a Lock…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Campaign in an &amp;Election…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied a comparison for etcdctl txn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Wait in Queue…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Proclaim…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Release</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Break Lock…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy as Co&amp;mpare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look &amp;Under Another Prefix…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Clear Free Locks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rel&amp;oad Locks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Others wait</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Held</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let go while you watched</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not all %1 locks can be read. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The %1 locks may be out of date, because the keys are not live.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v3 locks cannot be seen, because the keys cannot be read. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not all v3 keys are loaded, so there may be more locks. You can name their prefix below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This tab or its user sees only a part of the v3 keys. There may be locks among the others.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2: locks of python-etcd and elections appear here if they lie below %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3: etcdctl lock, etcdctl elect, python-etcd3 and Kubernetes leases appear here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lock matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody holds a lock of a known recipe</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lock can be seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a lock first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ampaign…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>T&amp;ake This Lock…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Resign</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stop Waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remo&amp;ve Candidate…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remo&amp;ve from Queue…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes manages this object.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select an entry in the queue first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is already being released.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window neither holds nor waits for the selected lock.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has no TTL.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the leader of a v3 election can proclaim a value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key is no client of the lock. Look at it with Show Key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only a held lock with a lease can fence a transaction.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its key has no lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proclaim a value as the leader of “%1” in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>V&amp;alue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All who observe the election get the new value. This window stays the leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proclaim</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proclaimed the value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value may or may not have been proclaimed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was proclaimed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This window no longer leads.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was already deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was deleted: %1 was written in the meantime, so it is still in use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so %1 may have been deleted. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be deleted. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This store has no locks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;new Once</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LogFilterModel</name>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a call to an endpoint</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LogPanel</name>
    <message>
        <source>Show &amp;heartbeats</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show heartbeats</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter requests</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Background requests that check the cluster every few seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request details</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a request to see its details.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Filter Requests</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes finished requests from the log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Requests</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No request is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log does not keep everything this command needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Writes only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy as Co&amp;mmand</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::LogWorkspace</name>
    <message>
        <source>Log</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MainWindow</name>
    <message>
        <source>Sessions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;Playground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close Tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>View</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Next Tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Previous Tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Help</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Command &amp;Palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Shortcuts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;About Etcdscope</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a session and its state</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close %1</source>
        <comment>a tab</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 - Etcdscope</source>
        <comment>a session</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open Connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore Sessions at Start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Automatic</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;System Colours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No text is being edited.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MaintenanceTools</name>
    <message>
        <source>Maintenance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Snapshot…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Compact…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Defragment…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>De&amp;fragment Member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;What Takes the Space?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Alarms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;nd NOSPACE…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Raise an Alarm…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>D&amp;isarm…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Down&amp;grade</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Enable Downgrade…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cance&amp;l Downgrade…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Progress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A gRPC proxy hides the members. Connect to a member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other maintenance is still running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the page Downgrade first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No member has answered in the Cluster workspace yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A snapshot is being saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarm NOSPACE is not raised.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select an alarm on the page Alarms first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A downgrade needs etcd 3.5 or newer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster does not take a downgrade now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No downgrade is enabled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No maintenance has run in this tab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Save a Snapshot of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It comes from %1. That member has no leader, so it may lack the latest writes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It comes from %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer came, so it may have happened or not. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise an alarm in %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Alarm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarm stays until somebody disarms it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarm is raised</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disarm the alarm %1 of %2 in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disarm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other alarms stay. If the database is still full, the next write raises this one again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other alarms stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If this member was not replaced, it will serve wrong data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarm is disarmed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enable the downgrade of %1 to %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel the downgrade of %1 to %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enable Downgrade</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel Downgrade</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Members that run the older version already have to be upgraded again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster then accepts members of the older version. You replace the programs yourself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Newer features stop working, and members may convert their data. Save a snapshot first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The downgrade is enabled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The downgrade is cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This needs the role root. Sign in as a user who has it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised, so its data may be wrong. The checksum only shows that the copy is exact. Take the snapshot from a member that the alarm does not name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alarms are in the snapshot too. Disarm them after a restore.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From then on: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberPage</name>
    <message>
        <source>Figure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Figures</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start the member with this command and an empty data directory. Add the options for TLS and quota that the others have.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Statistics of the v2 API</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberSheet</name>
    <message>
        <source>Add a member to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Promote %1 to a voter in %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Promote</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the peer addresses of %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1 from %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the leader of %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move Leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Peer addresses, with commas between them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>https://10.0.0.6:2380</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client &amp;address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>As a &amp;learner first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New leader</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A learner gets all data but does not vote, so a mistake does no harm. Start it, then promote it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new member counts for the quorum at once, although it does not run yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has %1 % of the leader&apos;s log. The cluster promotes it from 90 %.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its progress is not known here. The cluster promotes it if it has 90 % of the leader&apos;s log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The other members use the new addresses at once. The member itself has to listen there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data. It is the leader, so writes wait for an election. Better move the leader first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 hands over. Writes wait for a moment, and all leases get their full time again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request goes to the leader at %1, with the login of this tab if it has one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This tab has no other endpoint, so it loses its connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it cannot be reached there: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Afterwards: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a peer address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An address has a scheme, a host and a port, and nothing else: https://10.0.0.6:2380</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already has the address %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another member has this name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This member is no longer in the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Before etcd 3.5.31 and 3.6.12, this would turn the learner into a voter. Remove the learner, and add it again with the new address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last voter cannot be removed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is a voter already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has not caught up yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is the leader already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the leader can hand over, and it cannot be reached from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd-4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same host, port 2379</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters, so these numbers may be wrong. Changing the address of a learner can make it a voter.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This can cost the cluster its quorum. Without a quorum, the change cannot be taken back.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MergePanel</name>
    <message>
        <source>Merge both versions in the editor below, then save.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done Merging</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::MessageBar</name>
    <message>
        <source>Error: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Information: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::NetworkGroup</name>
    <message>
        <source> ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Transport</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>gRPC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>JSON gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SOCKS 5</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Transport:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Proxy:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pass&amp;word:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connection timeout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request timeout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>System settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved, or asked when needed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;nnection timeout:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;quest timeout:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a host and port for the proxy.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::NewKeyPage</name>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Key:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Lease:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Directory:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A path starting with “/”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In-order key (the server chooses the name)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease ID as shown by etcdctl (hexadecimal). The key is deleted when the lease expires.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>T&amp;ype:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;TTL:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a lease ID. Enter a hexadecimal number.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key to create: %1</source>
        <comment>other bytes than what was typed</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key already exists, at %1. Nothing was written. Your text is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key with this name already exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody else created and deleted this key. Nothing was written. Your text is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Existing Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. This user may not read the key, so its value cannot be checked first. Writing without checking overwrites any existing value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write Without Checking</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the value may or may not be saved. This user may not read the key to check.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the key may exist now. Trying again is safe: an existing key is never overwritten.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer. No key with this value exists yet, but trying again may create two.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, but “%1” now has this value and is probably yours. Trying again creates another key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value for your new key is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new key “%1” has not been created yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the key you began earlier. You asked for “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use That Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>instead of a TTL: the ID of an existing lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a TTL or a lease, not both. A TTL makes a new lease.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. The lease %1 does not exist. For a key that expires, enter a TTL instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A change of this key is staged already. Your text is kept.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::NoKeysNotice</name>
    <message>
        <source>Loading the keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys could not be loaded yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading was stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys cannot be loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No %1</source>
        <comment>v3 keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cluster is empty. New keys appear automatically.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is limited to %1. New keys appear automatically.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No match in %1 of %2 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values searched: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search the Server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in to see the keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New keys appear automatically. The other API has its own tree.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the %1 were searched.</source>
        <comment>v3 keys</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search in Values</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::Notifier</name>
    <message>
        <source>%1: %2</source>
        <comment>a key, what happened</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1, and %Ln earlier event(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::PastTree</name>
    <message>
        <source>Keys at revision %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key at r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys at that time</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionMatrix</name>
    <message>
        <source>yes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has this role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has the role %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionSheet</name>
    <message>
        <source>&amp;May not</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;May</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write and delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read, write and delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What may the role %1 do with %2 in %3?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing: revoke the permission</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give a role a permission in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Grant</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deny a role some keys in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change Permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The role root may always do everything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;vers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A prefix and all below it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A range of keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>/config/</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Until before</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty = no end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key of the v2 API begins with a slash.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key is in this range. Its end has to come after its first key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>That is what the role has now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys in it: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The role may not do this with these keys anyway.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has no rules that deny. These permissions do the same:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>• %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>revoked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys that are out: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys that stay in: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd refuses a whole request that touches a denied key. A client that lists or watches the folder around them will fail.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Still allowed through another role: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none of those that are loaded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave out the star, and choose a prefix instead.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanSheet</name>
    <message>
        <source>Compact the history of %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compact</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kee&amp;p</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last revisions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything from a revision on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Wait until it is removed from the databases (physical)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make room in %1, and end the alarm NOSPACE?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make Room</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Revisions to keep</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragment %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Defragment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy as Commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A database has reached its quota, so the cluster only reads and deletes. Old revisions often take most of the space.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files get smaller only by a defragmentation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Requests also go to %1, with the login of this tab if it has one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Enter a number from 1 to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. With fewer than three voters, expect the whole cluster to stand still meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. So one works at a time, the leader last, and each has to be healthy again before the next.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is left out, because a learner cannot be defragmented.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be reached from here. It is left out, and only its peers say that it runs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer here. All voters have to be healthy first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no member to defragment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Every key keeps its present value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The history before revision %1 is lost for good. Clients that watch from there have to read everything again.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PlaygroundLauncher</name>
    <message>
        <source>playground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The playground could not be started.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The playground needs etcd, which is not installed. Install it (on Debian and Ubuntu: the package etcd-server) and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The sample data could not be created.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The playground&apos;s etcd has stopped.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PrefixRow</name>
    <message>
        <source>Look Under Another Prefix…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Also look under</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prefixes with blanks between them, then Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not here?</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileDelegate</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileDetails</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>client certificate %1</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>authority %1</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>server name %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTP, %1:%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SOCKS 5, %1:%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API v3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>gRPC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>JSON gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TLS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SRV records of %1</source>
        <comment>a domain</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>server certificate accepted by fingerprint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Transport</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prefixes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Options</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>opens at startup</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileForm</name>
    <message>
        <source>Groups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit %1</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill in from addresses, flags or variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New Connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save and &amp;Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save and Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard this new connection?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard your changes to this connection?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTree</name>
    <message>
        <source>Connections</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTreeModel</name>
    <message numerus="yes">
        <source>%n connection(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::PutBackSheet</name>
    <message>
        <source>Create %1 again in %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys get a new lease, which nobody keeps alive. A key that exists is left alone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys will not expire. A key that exists is left alone.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ReadOnlySwitch</name>
    <message>
        <source>Read-&amp;Only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Session</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow Writing to Production</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow writing to %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow Writing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This production session is read-only again after %1 without activity. Unsaved edits are kept. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Never</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>After %n Minute(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The session becomes read-only again after %1 without activity.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing stays allowed until you make the session read-only again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your changes then affect the production cluster. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep Read-Only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Locks are still renewed. Keys are no longer refreshed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This production session becomes read-only at %1 because it is idle. %2</source>
        <comment>a time of day, and what becomes of renewals</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep Writing</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RenameSheet</name>
    <message>
        <source>&amp;New name:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicate %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename %1 (%2) in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicate %1 (%2) in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys checked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys and their new names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move to &amp;directory:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move to directory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new name “%1” is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is already its name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>They are already in this directory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new names could not be checked. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These names already exist:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All keys:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed since then are skipped and listed. Existing keys are never overwritten.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All keys are written in one step.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the new names…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Skip %1 whose new names already exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Run in %n step(s). &amp;Other clients may see a partial result.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Run in many steps. &amp;Other clients may see a partial result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All new names already exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some new names already exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Confirm first that this may run in several steps.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With a lease: %1. They keep it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplayBar</name>
    <message>
        <source>Speed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>at once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stages each key as the events so far have left it. Nothing is written yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Play from the Start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop Comparing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage in This Cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was staged. At most %1 and 64 MiB can be staged at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was staged. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Left out, because a change is staged already: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The recording has gaps, so changes may be missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Staged: %1. Keys that are the same here, keys of locks and empty directories are left out.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoreModel</name>
    <message>
        <source>− would be deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>~ changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>+ comes back</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln difference(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a key, what restoring does to it</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Now</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RestorePanel</name>
    <message>
        <source>All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tick Only the Selection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys and folders that are selected in the tree</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What restoring changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Staged first: you see everything once more before it is written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing with now…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too much differs from now to compare it at once. Choose a later revision, or History at a smaller folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys could not be compared with now. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restoring changes nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restoring changes %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · what restoring changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · as it was then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key did not exist then.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Staged: %1. Left out, because a change is staged already: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoredPage</name>
    <message>
        <source>Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was open when you quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It reconnects when you show this tab.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewPage</name>
    <message>
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unified</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Side by Side</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys %1–%2 of %3</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewSection</name>
    <message>
        <source>Difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 Their change does not touch yours.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RevisionSlider</name>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>bars: only changes seen since connecting</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RevokeSheet</name>
    <message>
        <source>Revoke the lease %1 in %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading its keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its keys could not be read. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has no keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This deletes %1, at once and for every client.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>That includes %1 outside of what this tab shows.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Revoke and Delete %Ln Key(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Its owner loses its place in a lock or an election. It is told only if it watches its session.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its owner is alive and may write the keys again. To take a server out of service, stop its program.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revoked the lease %1 with %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was deleted: the lease has got further keys. Please look at them first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lease %1 may or may not be revoked. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease %1 was not revoked. %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RowCopying</name>
    <message>
        <source>Nothing was copied: the limit is %1 rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was copied: only directories are selected</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RunPage</name>
    <message>
        <source>Stop Waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop After This Step</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance stops after this step</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance did not finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance is done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No step has a time limit. The work goes on if you leave this page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is still too full, so the alarm stays. Delete keys that are not needed, or keep fewer revisions, and make room again. Or restart the members with a larger --quota-backend-bytes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” got no answer. The member may have done it, or may still be at it. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” failed. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The members gave back %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only a defragmentation makes the files smaller.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>NOSPACE was ended, and a write succeeded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting until %1 answers and has caught up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No member was defragmented.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::RunSheet</name>
    <message>
        <source>Run this transaction on %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In words</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It may delete %1. They could not be counted. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It may delete %1: now %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Counting the keys…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Up to 64 MiB of former values are kept for Undo.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SaveSheet</name>
    <message>
        <source>Back to the Editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>your edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The difference is still being calculated.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchBar</name>
    <message>
        <source>Aa</source>
        <comment>sign on a button: match case</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Match case</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>.*</source>
        <comment>sign on a button: regular expression</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>≈</source>
        <comment>sign on a button: fuzzy search</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fuzzy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a mode, what it does</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not a regular expression: %1 (at character %2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search, or type a full key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Treats upper and lower case as different</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uses Perl syntax. Write bytes that are not UTF-8 as \x80 to \xff.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds the letters in this order, even with others between them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in values</source>
        <comment>on a button: search in values too</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Also searches the values. This loads them from the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to the tree (Esc)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search the Server for “%1…”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loads up to %1 keys that start with exactly this text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search options</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Case, expressions and values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values as of %1, F5 reloads · %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchNote</name>
    <message>
        <source>Loaded Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values searched</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to the matches among the loaded keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretDialog</name>
    <message>
        <source>Open %1</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>a connection, an address</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in to %1</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Sign In</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Passphrase for the key %1</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxy password for %1</source>
        <comment>a user</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sa&amp;ve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This passphrase is wrong. Try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved together with the connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only used for this session. Not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is never written to a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keychain is not available (%1). The password is kept until you quit.</source>
        <comment>why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretInquiry</name>
    <message>
        <source>The saved passphrase is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SessionView</name>
    <message>
        <source>Log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>View</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Session</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log &amp;Below</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save This &amp;Connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The client certificate %1 can no longer be used. %2 Replace the file. Etcdscope then reconnects.</source>
        <comment>a file, what is wrong with it</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The member at %1 rejects every sign-in, so this session uses the other members. Compare its clock and --auth-token with theirs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection “%1” was changed. Open it again to use the new settings.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API only keeps the last 1,000 changes, so those from index %1 to %2 were missed. The keys were reloaded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The history from revision %1 to %2 was compacted while this session was disconnected. The keys were reloaded, but changes in between cannot be shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This endpoint now has different data, for example because the cluster was restored from a backup. The keys were reloaded. Compare your unsaved edits before you save them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This connection is already saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster rejects the user “%1”. Either the user name or password is wrong, or the user may not read these keys. Sign in again, or limit the connection to prefixes this user may read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user name or password is wrong. The cluster rejects the user “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign In &amp;As…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SettleSheet</name>
    <message>
        <source>Merge by Hand…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 Your choice is staged, not written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete Theirs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep Mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>theirs</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::Sheet</name>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collects this in Changes. Nothing is written yet.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SheetStack</name>
    <message>
        <source>Continue</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ShortcutDialog</name>
    <message>
        <source>Shortcuts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Action</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotPage</name>
    <message>
        <source>Commands that restore the snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the Commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was neither made nor changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A snapshot is being saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The snapshot is saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No snapshot was saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the member…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2, at %3/s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The checksum fits. Waiting for the disk…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has %2, which came at %3/s. Its SHA-256 checksum fits. The file holds every v3 key and the hashes of all passwords, so only you may read it.

To restore it, stop all members. Run the command for each member on its host, and start it with the new data directory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You cancelled it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It broke off after %1 of %2. %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It arrived damaged: its SHA-256 checksum is missing or does not fit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The disk is full, or takes no file this large. The snapshot needs %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::SpacePage</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Share</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What takes the space?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show in Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Count Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Largest Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Most Written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading every value. So far: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped after %1, so the figures are incomplete. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At revision %1, names and values take %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the keys that this tab shows are counted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database file has %1. It also holds older revisions, free pages and etcd&apos;s own bookkeeping.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes count from the creation of each key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys of this folder itself, and folders that are too small to be listed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other keys in this folder</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::StagePanel</name>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Staged changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use Stage instead of Save… to collect changes here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is staged</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>What will change on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage edits, new keys, deletions and renamings in Keys. Then review and apply them here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>conflict</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>may be written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no permission</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave Out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose TTL…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease of %1 has ended. What shall take its place?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A new lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave these keys out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys will never expire.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys share one new lease, which begins when you apply. Nobody renews it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a time such as “90 s” or “2 h”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease of this key has ended, or is of another cluster.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::StartPage</name>
    <message>
        <source>&amp;Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting the playground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open a cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browse, watch and edit the keys of an etcd cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try the &amp;Playground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client address of an etcd member. Separate several with commas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try the Playground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stops the playground from starting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts a local etcd with sample data. Closing its tab deletes it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try it out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recent:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host, host:port or URL. Separate several members with commas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This address is not valid: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::StatusLine</name>
    <message>
        <source>Loaded: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Session status</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoint: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoint: %1, %2</source>
        <comment>endpoint, API</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Round trip: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TargetHeader</name>
    <message>
        <source>Allow Writing…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TemplateMenu</name>
    <message>
        <source>&amp;Delete Template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Update Only If It Is Still…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Create Only If Missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>De&amp;lete Only If It Is Still…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The template “%1” was deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep as Template…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep as Template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Template %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was kept: a template needs a name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is kept with this connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is kept until you close this tab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Update Only at Revisio&amp;n…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TestDialog</name>
    <message>
        <source>%1 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stages</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SHA-256: %1</source>
        <comment>fingerprint</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Accept</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (port of etcd 0.4, for the v2 API)</source>
        <comment>an endpoint</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Accept Certificate…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Test Again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;opy Report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Valid for: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) working.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All is well: %n endpoint(s) working.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The v2 API uses the old port of etcd 0.4: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test was stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2: %3 %4</source>
        <comment>an endpoint, a stage, what is wrong, what helps</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n endpoint(s) working.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Accept this certificate for %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SHA-256: %1

Check this fingerprint with the cluster&apos;s administrator. Otherwise an attacker could read and change everything.

%2

The certificate claims, without proof: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Do Not Accept</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate is valid for: %1.</source>
        <comment>names</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ThreeSides</name>
    <message>
        <source>Comparing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Base, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Theirs, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Theirs: deleted</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeSlider</name>
    <message>
        <source>compacted before r %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLiveField</name>
    <message>
        <source>1 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>10 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 day</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TTL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For example 90 s, 10 min, 1 h 30 min or 7 d. Or when it ends: 14:30, 2030-01-31 18:00</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none; or 90 s, 10 min, at 14:30</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid TTL. Enter a number with a unit, for example 90 s, 10 min or 7 d, or a future time such as 14:30.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLivePanel</name>
    <message>
        <source>Does not expire</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removed at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshed at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written because somebody else changed it first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written because it expired or was deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster did not answer, so the TTL may or may not have changed. Reloading…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped: it expired or was deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else replaced it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else removed the TTL.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped: the cluster did not answer. It may expire.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refreshing stopped, so it will expire. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Staged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>When this directory expires, everything in it is deleted. That cannot be undone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not staged: leave out its deletion in Changes first</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeTravelPage</name>
    <message>
        <source>Enter a revision from %1 to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to Now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision %1 has been compacted. This is %2, the oldest that is left.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet. This is %2, the newest.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All keys as they were at r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 as it was at r %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln revision(s) ago · read-only</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>“Now” is r %1. Keys have changed since.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare Again</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TlsGroup</name>
    <message>
        <source>Certificate authority</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificate &amp;authority:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client c&amp;ertificate:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Client &amp;key:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Passphrase:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Server &amp;name:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TLS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Server name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No longer accept these certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>System certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved, or asked when needed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Same as the endpoint&apos;s host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TLS settings only apply to https:// endpoints.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, </source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This connection trusts only these server certificates, even if they are not valid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Accepted certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Accepted certificates:</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ToolPage</name>
    <message>
        <source>Progress</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TransactionPage</name>
    <message>
        <source>Keep former values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Transaction on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare and swap on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Templates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy As</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In words</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Responses of the last run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo needs them. This user must be allowed to read the keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcdctl cannot nest transactions, and cannot compare ranges or leases.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcdctl &amp;Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Input for etcdctl txn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Python</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>python-etcd3 cannot compare or keep a lease, keep a value, or get with options.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The template has replaced what you typed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring It Back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is not known whether it ran. Look at the keys before you run it again. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It ran at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All comparisons held. “Then” ran at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A comparison failed. “Else” ran at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A comparison failed at %1. Nothing was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A put can only keep the lease or the value of a key that exists. Choose “no lease”.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnEditor</name>
    <message>
        <source>Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The input of etcdctl txn: comparisons, an empty line, operations for success, an empty line, operations for failure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Form</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This transaction is too long for the form.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The form has no field for a part of this text.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnForm</name>
    <message>
        <source>If</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Comparison</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Operation</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnRow</name>
    <message>
        <source>Operation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>prefix</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End of the range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Relation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keep lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose one, or type the ID of a lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove this row</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>mod revision</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lease</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>put</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>get</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff. A line break is \x0a.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lease ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a number to compare the %1 with.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a lease ID. Enter a hexadecimal number.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::Undoer</name>
    <message>
        <source>There is no write to undo.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys are still being written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer came, so it is not known whether it was undone. The undo is staged. Applying it is safe.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was written, and the undo is staged. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key has changed meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The undo is staged: %Ln change(s). Nothing is written until you apply.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was staged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply also writes what was staged before.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Left out, because the former value is not known: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys of locks are not brought back: nobody would release them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lease of the key has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Left out, because a change is staged already: %1. Apply that change or leave it out first.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueBar</name>
    <message>
        <source>Edit as Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>binary</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>detected: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>detected: %1, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The formatted view is read-only. This opens the original text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the beginning of this large value was checked.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueChangeView</name>
    <message>
        <source>Difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No value</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueEditor</name>
    <message>
        <source>Value as text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading %1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value as formatted %1, read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>formatting…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFiles</name>
    <message>
        <source>Nothing was loaded: %1 is not a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 could not be read. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved to %1: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load Value from File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 is %2. The limit is %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was loaded: the value is being saved. Try again in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is identical to the current value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loaded %1 (%2). Not saved to the cluster yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save Value to File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value could not be saved to %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading %1: %2 of %3</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFinder</name>
    <message>
        <source>No match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find in value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find text or bytes (\x00 to \xff)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1+</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueNote</name>
    <message>
        <source>Edit as Hex</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save to File…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unexpected end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>value expected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name in quotation marks expected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>colon expected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>comma or closing bracket expected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>extra text after the end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>control character in a string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>invalid escape</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not UTF-8</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>invalid number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nested too deeply to format</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>too large to format</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The formatted value is too large. Only the beginning is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not valid %1 (line %2, column %3: %4). The original text is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not valid %1 (byte %2: %3). The original text is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go to Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too large to edit as text. Only the beginning of %1 is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values with more than %1 lines cannot be edited as text. Only the beginning of %2 is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Byte %1 is not UTF-8, so this value cannot be edited as text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This value mixes line endings (from byte %1), so it cannot be edited as text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Byte %1 starts a special character, so this value cannot be edited as text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The line endings of the pasted text were changed to match the value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is too much to paste as text. Load the value from a file instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The value is still loading. You can edit it once everything is here.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::VersionSlider</name>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kept here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>r %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchSheet</name>
    <message>
        <source>Ke&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty = all keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every key that starts with it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key alone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A range from this key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Up to before</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty = no end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F&amp;rom</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Event&amp;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts and deletes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only puts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only deletes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Time-out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none; or 30 s, 5 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Once: end after the first change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Notify me on the desktop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New watch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Watch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a time-out such as “30 s” or “2 h”, of at most 24 days.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is not known yet how far back the history goes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From: a revision from %1 to %2, which is the next one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From: an index from %1 to %2, which is the next one. The v2 API keeps its last 1,000 events.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a number from 1 on. Leave From empty to watch from now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster no longer has the changes before %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is far in the future. The watch would be silent until then.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is in the future. The watch is silent until then.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has to read all %1 revisions since then. That can hold up other clients&apos; writes for seconds. History of a key does not.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchWorkspace</name>
    <message>
        <source>Watches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New Watch…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Notify &amp;Me</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remo&amp;ve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Record…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open Recording…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open in &amp;Keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;All Keys Then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>More actions for the event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Record Events, with Their Values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open Recording</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Recorded %Ln event(s) in %1.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The recording has stopped: %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is watched</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use New Watch…, or Watch This at a key or folder. Every change is listed here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Recording all watches in %1: %Ln event(s)</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Stop &amp;Recording</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No watch is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No change is selected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A directory has no history.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A recording may be of another cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Watch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All watches</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkShelf</name>
    <message>
        <source>Unsaved Edits</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) from an earlier session with %1 found.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>%1

This session does not keep edits on disk. Restore the edits to save them to the cluster, or delete them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Decide Later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This connection is already open in another tab or window. Unsaved edits in this tab are not kept on disk.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unsaved edits in this tab are now kept on disk.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) restored: %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Unsaved edits could not be saved to disk or restored. Do not close this window before you save them.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkspaceRail</name>
    <message>
        <source>Workspaces</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>etcdscope::WriteTarget</name>
    <message>
        <source>, </source>
        <comment>between endpoint and environment</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v2 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>cluster, API, endpoint and environment</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
</TS>
