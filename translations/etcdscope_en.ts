<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>BulkText</name>
    <message numerus="yes">
        <source>%1 row(s)</source>
        <translation>
            <numerusform>%1 row</numerusform>
            <numerusform>%1 rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ChangeSummary</name>
    <message numerus="yes">
        <source>%Ln line(s) changed</source>
        <translation>
            <numerusform>%Ln line changed</numerusform>
            <numerusform>%Ln lines changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln field(s) changed</source>
        <translation>
            <numerusform>%Ln field changed</numerusform>
            <numerusform>%Ln fields changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln secret(s) added</source>
        <translation>
            <numerusform>%Ln secret added</numerusform>
            <numerusform>%Ln secrets added</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln secret(s) changed</source>
        <translation>
            <numerusform>%Ln secret changed</numerusform>
            <numerusform>%Ln secrets changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln secret(s) deleted</source>
        <translation>
            <numerusform>%Ln secret deleted</numerusform>
            <numerusform>%Ln secrets deleted</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ChangeText</name>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s) at %1.</source>
        <translation>
            <numerusform>Applied %Ln change at %1.</numerusform>
            <numerusform>Applied %Ln changes at %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln secret(s) not on disk</source>
        <translation>
            <numerusform>%Ln secret not on disk</numerusform>
            <numerusform>%Ln secrets not on disk</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln older change(s) dropped to free space</source>
        <translation>
            <numerusform>%Ln older change dropped to free space</numerusform>
            <numerusform>%Ln older changes dropped to free space</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No response: the outcome of %Ln change(s) is not known until the cluster responds. Applying again is safe.</source>
        <translation>
            <numerusform>No response: the outcome of %Ln change is not known until the cluster responds. Applying again is safe.</numerusform>
            <numerusform>No response: the outcome of %Ln changes is not known until the cluster responds. Applying again is safe.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) staged for deletion had already been deleted.</source>
        <translation>
            <numerusform>%Ln key staged for deletion had already been deleted.</numerusform>
            <numerusform>%Ln keys staged for deletion had already been deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s). The response was lost, so this was verified by reading the keys.</source>
        <translation>
            <numerusform>Applied %Ln change. The response was lost, so this was verified by reading the keys.</numerusform>
            <numerusform>Applied %Ln changes. The response was lost, so this was verified by reading the keys.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CopiedManifests</name>
    <message numerus="yes">
        <source>%Ln manifest(s) copied, with the values of Secrets.</source>
        <translation>
            <numerusform>%Ln manifest copied, with the values of the Secret.</numerusform>
            <numerusform>%Ln manifests copied, with the values of Secrets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s) copied.</source>
        <translation>
            <numerusform>%Ln manifest copied.</numerusform>
            <numerusform>%Ln manifests copied.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) skipped: %1</source>
        <translation>
            <numerusform>%Ln key skipped: %1</numerusform>
            <numerusform>%Ln keys skipped. The first: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CredentialText</name>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <comment>after “in” or before “ago”</comment>
        <translation>
            <numerusform>%Ln day</numerusform>
            <numerusform>%Ln days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CulpritText</name>
    <message numerus="yes">
        <source>%Ln lease(s) fill %1. They remain until they expire or are revoked.</source>
        <translation>
            <numerusform>%Ln lease fills %1. It remains until it expires or is revoked.</numerusform>
            <numerusform>%Ln leases fill %1. They remain until they expire or are revoked.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DiffRows</name>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln unchanged line</numerusform>
            <numerusform>%Ln unchanged lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EditorPainter</name>
    <message numerus="yes">
        <source>%Ln line(s)</source>
        <translation>
            <numerusform>%Ln line</numerusform>
            <numerusform>%Ln lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventWords</name>
    <message numerus="yes">
        <source>%1 slow request(s) on %2</source>
        <translation>
            <numerusform>%1 slow request on %2</numerusform>
            <numerusform>%1 slow requests on %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 write(s)</source>
        <translation>
            <numerusform>%1 write</numerusform>
            <numerusform>%1 writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 revision(s)</source>
        <translation>
            <numerusform>%1 revision</numerusform>
            <numerusform>%1 revisions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 slow fsync(s) on %2</source>
        <translation>
            <numerusform>%1 slow fsync on %2</numerusform>
            <numerusform>%1 slow fsyncs on %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 more app event(s)</source>
        <translation>
            <numerusform>%1 more app event</numerusform>
            <numerusform>%1 more app events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ExitText</name>
    <message numerus="yes">
        <source>Secrets are in the clear in %Ln value(s).</source>
        <translation>
            <numerusform>Secrets are in the clear in %Ln value.</numerusform>
            <numerusform>Secrets are in the clear in %Ln values.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Secrets are masked in %Ln value(s).</source>
        <translation>
            <numerusform>Secrets are masked in %Ln value.</numerusform>
            <numerusform>Secrets are masked in %Ln values.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FilterFacts</name>
    <message numerus="yes">
        <source>%Ln match(es) as text</source>
        <translation>
            <numerusform>%Ln match as text</numerusform>
            <numerusform>%Ln matches as text</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Find</name>
    <message numerus="yes">
        <source>%Ln key(s) contain a null byte. Use --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln key contains a null byte. Use --json to tell the keys apart.</numerusform>
            <numerusform>%Ln keys contain a null byte. Use --json to tell the keys apart.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) contain a line break. Use --null or --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln key contains a line break. Use --null or --json to tell the keys apart.</numerusform>
            <numerusform>%Ln keys contain a line break. Use --null or --json to tell the keys apart.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FindFields</name>
    <message numerus="yes">
        <source>%Ln cell(s) are unknown and printed as “?”. A value may be encrypted or damaged, or the source lacks that metadata.</source>
        <translation>
            <numerusform>%Ln cell is unknown and printed as “?”. A value may be encrypted or damaged, or the source lacks that metadata.</numerusform>
            <numerusform>%Ln cells are unknown and printed as “?”. A value may be encrypted or damaged, or the source lacks that metadata.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FindText</name>
    <message numerus="yes">
        <source>Nothing found in %Ln key(s) at revision %1. The query means: %2.</source>
        <translation>
            <numerusform>Nothing found in %Ln key at revision %1. The query means: %2.</numerusform>
            <numerusform>Nothing found in %Ln keys at revision %1. The query means: %2.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>HealthText</name>
    <message numerus="yes">
        <source>%1 of %n member(s) checked</source>
        <translation>
            <numerusform>%1 of %n member checked</numerusform>
            <numerusform>%1 of %n members checked</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ImportFaultText</name>
    <message numerus="yes">
        <source>%n more line(s) cannot be read either: %1.</source>
        <translation>
            <numerusform>%n more line cannot be read either: %1.</numerusform>
            <numerusform>%n more lines cannot be read either: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Commands that change no key were skipped in %n line(s): %1.</source>
        <translation>
            <numerusform>Commands that change no key were skipped in %n line: %1.</numerusform>
            <numerusform>Commands that change no key were skipped in %n lines: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ImportText</name>
    <message numerus="yes">
        <source>%Ln cell(s) will keep an apostrophe that guards against formulas.</source>
        <translation>
            <numerusform>%Ln cell will keep an apostrophe that guards against formulas.</numerusform>
            <numerusform>%Ln cells will keep an apostrophe that guards against formulas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln title row(s) above the header.</source>
        <translation>
            <numerusform>Skipped %Ln title row above the header.</numerusform>
            <numerusform>Skipped %Ln title rows above the header.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln exact duplicate(s).</source>
        <translation>
            <numerusform>Skipped %Ln exact duplicate.</numerusform>
            <numerusform>Skipped %Ln exact duplicates.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replaced %Ln value(s) with a later one for the same key.</source>
        <translation>
            <numerusform>Replaced %Ln value with a later one for the same key.</numerusform>
            <numerusform>Replaced %Ln values with later ones for the same keys.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>InputAccount</name>
    <message numerus="yes">
        <source>The prefix leaves out %Ln key(s), such as %1.</source>
        <translation>
            <numerusform>The prefix leaves out %Ln key, such as %1.</numerusform>
            <numerusform>The prefix leaves out %Ln keys, such as %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>KeyText</name>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 key</numerusform>
            <numerusform>%1 keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LeaseText</name>
    <message numerus="yes">
        <source>and %Ln more key(s)</source>
        <translation>
            <numerusform>and %Ln more key</numerusform>
            <numerusform>and %Ln more keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LockText</name>
    <message numerus="yes">
        <source>%Ln candidate(s)</source>
        <translation>
            <numerusform>%Ln candidate</numerusform>
            <numerusform>%Ln candidates</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Held by %1, which blocks %Ln other(s).</source>
        <translation>
            <numerusform>Held by %1, which blocks %Ln other.</numerusform>
            <numerusform>Held by %1, which blocks %Ln others.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Led by %1, with %Ln other candidate(s).</source>
        <translation>
            <numerusform>Led by %1, with %Ln other candidate.</numerusform>
            <numerusform>Led by %1, with %Ln other candidates.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 Its lease has %Ln other key(s), which will expire after a release.</source>
        <translation>
            <numerusform>%1 Its lease has %Ln other key, which will expire after a release.</numerusform>
            <numerusform>%1 Its lease has %Ln other keys, which will expire after a release.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This window is waiting behind %n other(s).</source>
        <translation>
            <numerusform>This window is waiting behind %n other.</numerusform>
            <numerusform>This window is waiting behind %n others.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message numerus="yes">
        <source>%n unsaved edit(s) in %1</source>
        <translation>
            <numerusform>%n unsaved edit in %1</numerusform>
            <numerusform>%n unsaved edits in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lock(s) or candidate(s) in %1</source>
        <translation>
            <numerusform>%n lock or candidate in %1</numerusform>
            <numerusform>%n locks or candidates in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lease(s) kept alive in %1</source>
        <translation>
            <numerusform>%n lease kept alive in %1</numerusform>
            <numerusform>%n leases kept alive in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n v2 change(s) in %1</source>
        <translation>
            <numerusform>%n v2 change in %1</numerusform>
            <numerusform>%n v2 changes in %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ManifestSentences</name>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>Anyone who has the file can read %Ln Secret in it.</numerusform>
            <numerusform>Anyone who has the file can read its %Ln Secrets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s)</source>
        <translation>
            <numerusform>%Ln manifest</numerusform>
            <numerusform>%Ln manifests</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln object(s) that could not be decrypted: %1.</source>
        <translation>
            <numerusform>Left out %Ln object that could not be decrypted: %1.</numerusform>
            <numerusform>Left out %Ln objects that could not be decrypted: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) without a readable Kubernetes object: %1.</source>
        <translation>
            <numerusform>Left out %Ln key without a readable Kubernetes object: %1.</numerusform>
            <numerusform>Left out %Ln keys without a readable Kubernetes object: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) lost fields that are not known or not UTF-8: %1.</source>
        <translation>
            <numerusform>%Ln object lost fields that are not known or not UTF-8: %1.</numerusform>
            <numerusform>%Ln objects lost fields that are not known or not UTF-8: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Manifests</name>
    <message numerus="yes">
        <source>Read %Ln object(s)…</source>
        <translation>
            <numerusform>Read %Ln object…</numerusform>
            <numerusform>Read %Ln objects…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Printed %1 of %Ln object(s) of the namespace “%2”, as at revision %3.</source>
        <translation>
            <numerusform>Printed %1 of %Ln object of the namespace “%2”, as at revision %3.</numerusform>
            <numerusform>Printed %1 of %Ln objects of the namespace “%2”, as at revision %3.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) have no manifest.</source>
        <translation>
            <numerusform>%Ln object has no manifest.</numerusform>
            <numerusform>%Ln objects have no manifest.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln object(s) that the cluster still has. To print them too, add --existing.</source>
        <translation>
            <numerusform>Left out %Ln object that the cluster still has. To print it too, add --existing.</numerusform>
            <numerusform>Left out %Ln objects that the cluster still has. To print them too, add --existing.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MemberFilesText</name>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The database and %n newer entry(s)</source>
        <translation>
            <numerusform>The database and %n newer entry</numerusform>
            <numerusform>The database and %n newer entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln certain key(s)</source>
        <translation>
            <numerusform>%Ln certain key</numerusform>
            <numerusform>%Ln certain keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Also %Ln uncertain key(s)</source>
        <translation>
            <numerusform>Also %Ln uncertain key</numerusform>
            <numerusform>Also %Ln uncertain keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more request(s) may have been committed.</source>
        <translation>
            <numerusform>%Ln more request may have been committed.</numerusform>
            <numerusform>%Ln more requests may have been committed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ObjectAdvice</name>
    <message numerus="yes">
        <source>%1 object(s)</source>
        <translation>
            <numerusform>%1 object</numerusform>
            <numerusform>%1 objects</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ObjectText</name>
    <message numerus="yes">
        <source>%Ln field(s) newer than Kubernetes %1, shown by number: %2</source>
        <translation>
            <numerusform>%Ln field is newer than Kubernetes %1 and is shown by number: %2</numerusform>
            <numerusform>%Ln fields are newer than Kubernetes %1 and are shown by number: %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PendingText</name>
    <message numerus="yes">
        <source>Skipped %Ln key(s) with a staged change or an unsaved edit. Apply or discard those first.</source>
        <translation>
            <numerusform>Skipped %Ln key with a staged change or an unsaved edit. Apply or discard those first.</numerusform>
            <numerusform>Skipped %Ln keys with a staged change or an unsaved edit. Apply or discard those first.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln other key(s) were modified in the meantime.</source>
        <translation>
            <numerusform>%1 and %Ln other key were modified in the meantime.</numerusform>
            <numerusform>%1 and %Ln other keys were modified in the meantime.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Written in %Ln batch(es), so other clients may see a partial result. If a batch fails, the earlier ones are not undone.</source>
        <translation>
            <numerusform>Written in %Ln batch, so other clients may see a partial result. If a batch fails, the earlier ones are not undone.</numerusform>
            <numerusform>Written in %Ln batches, so other clients may see a partial result. If a batch fails, the earlier ones are not undone.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message numerus="yes">
        <source>%n key(s) with new problems.</source>
        <translation>
            <numerusform>%Ln key has new problems.</numerusform>
            <numerusform>%Ln keys have new problems.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) not checked.</source>
        <translation>
            <numerusform>%Ln key was not checked.</numerusform>
            <numerusform>%Ln keys were not checked.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This changes %Ln secret(s).</source>
        <translation>
            <numerusform>This changes %Ln secret.</numerusform>
            <numerusform>This changes %Ln secrets.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProfileServices</name>
    <message numerus="yes">
        <source>%n connection setting(s) could not be read and were reset to safe defaults.</source>
        <translation>
            <numerusform>%n connection setting could not be read and was reset to its safe default.</numerusform>
            <numerusform>%n connection settings could not be read and were reset to safe defaults.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProfileText</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>endpoints</comment>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueryWords</name>
    <message numerus="yes">
        <source>%Ln value(s) are encrypted and were skipped.</source>
        <translation>
            <numerusform>%Ln value is encrypted and was skipped.</numerusform>
            <numerusform>%Ln values are encrypted and were skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) could not be decoded and were skipped.</source>
        <translation>
            <numerusform>%Ln value could not be decoded and was skipped.</numerusform>
            <numerusform>%Ln values could not be decoded and were skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because the expression took too long.</source>
        <translation>
            <numerusform>%Ln key was skipped, because the expression took too long.</numerusform>
            <numerusform>%Ln keys were skipped, because the expression took too long.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because %1 is not known here.</source>
        <translation>
            <numerusform>%Ln key was skipped, because %1 is not known here.</numerusform>
            <numerusform>%Ln keys were skipped, because %1 is not known here.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) were not checked because of their size or nesting: %1.</source>
        <translation>
            <numerusform>%Ln value was not checked because of its size or nesting: %1.</numerusform>
            <numerusform>%Ln values were not checked because of their size or nesting: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln template(s) were not checked.</source>
        <translation>
            <numerusform>%Ln template was not checked.</numerusform>
            <numerusform>%Ln templates were not checked.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because the queried metadata is not known here.</source>
        <translation>
            <numerusform>%Ln key was skipped, because the queried metadata is not known here.</numerusform>
            <numerusform>%Ln keys were skipped, because the queried metadata is not known here.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were not checked, because other keys of their app were not read.</source>
        <translation>
            <numerusform>%Ln key was not checked, because other keys of its app were not read.</numerusform>
            <numerusform>%Ln keys were not checked, because other keys of their app were not read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QuorumText</name>
    <message numerus="yes">
        <source>%n voting member(s), %1 up, quorum is %2.</source>
        <translation>
            <numerusform>%n voting member, %1 up, quorum is %2.</numerusform>
            <numerusform>%n voting members, %1 up, quorum is %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n voting member(s), %1 up, %2 unknown, quorum is %3.</source>
        <translation>
            <numerusform>%n voting member, %1 up, %2 unknown, quorum is %3.</numerusform>
            <numerusform>%n voting members, %1 up, %2 unknown, quorum is %3.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 %n member(s) may fail.</source>
        <translation>
            <numerusform>%1 %n member may fail.</numerusform>
            <numerusform>%1 %n members may fail.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ReportText</name>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation>
            <numerusform>%n thing needs attention</numerusform>
            <numerusform>%n things need attention</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RequestPaneText</name>
    <message numerus="yes">
        <source>and %Ln more condition(s)</source>
        <translation>
            <numerusform>and %Ln more condition</numerusform>
            <numerusform>and %Ln more conditions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RequestText</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lease(s)</source>
        <translation>
            <numerusform>%Ln lease</numerusform>
            <numerusform>%Ln leases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln request(s) with encrypted values could not be searched.</source>
        <translation>
            <numerusform>%Ln request with encrypted values could not be searched.</numerusform>
            <numerusform>%Ln requests with encrypted values could not be searched.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln request(s) could not be read.</source>
        <translation>
            <numerusform>%Ln request could not be read.</numerusform>
            <numerusform>%Ln requests could not be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The values of %Ln request(s) could not be decoded, or were too large to search.</source>
        <translation>
            <numerusform>The values of %Ln request could not be decoded, or were too large to search.</numerusform>
            <numerusform>The values of %Ln requests could not be decoded, or were too large to search.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>For %Ln request(s), the WAL does not have what the query asks for.</source>
        <translation>
            <numerusform>For %Ln request, the WAL does not have what the query asks for.</numerusform>
            <numerusform>For %Ln requests, the WAL does not have what the query asks for.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RightsWords</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>names of ranges of keys</comment>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RowStatus</name>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n member</numerusform>
            <numerusform>%n members</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln staged change</numerusform>
            <numerusform>%Ln staged changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edited key(s)</source>
        <translation>
            <numerusform>%Ln edited key</numerusform>
            <numerusform>%Ln edited keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n needs attention</numerusform>
            <numerusform>%n need attention</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n member(s) checked</source>
        <translation>
            <numerusform>%1 of %n member checked</numerusform>
            <numerusform>%1 of %n members checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unreachable</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n unreachable</numerusform>
            <numerusform>%n unreachable</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SearchWords</name>
    <message numerus="yes">
        <source>%Ln name(s)</source>
        <translation>
            <numerusform>%Ln name</numerusform>
            <numerusform>%Ln names</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s)</source>
        <translation>
            <numerusform>%Ln value</numerusform>
            <numerusform>%Ln values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln result(s), loaded or not</source>
        <translation>
            <numerusform>%Ln result, loaded or not</numerusform>
            <numerusform>%Ln results, loaded or not</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SessionSummary</name>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 key</numerusform>
            <numerusform>%1 keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s), only in this window</source>
        <translation>
            <numerusform>%n unsaved edit, only in this window</numerusform>
            <numerusform>%n unsaved edits, only in this window</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s)</source>
        <translation>
            <numerusform>%n unsaved edit</numerusform>
            <numerusform>%n unsaved edits</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln uncertain key(s)</source>
        <translation>
            <numerusform>%Ln uncertain key</numerusform>
            <numerusform>%Ln uncertain keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln certain key(s)</source>
        <translation>
            <numerusform>%Ln certain key</numerusform>
            <numerusform>%Ln certain keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SourceText</name>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln event</numerusform>
            <numerusform>%Ln events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s)</source>
        <translation>
            <numerusform>%Ln gap</numerusform>
            <numerusform>%Ln gaps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln change(s) could not be matched, because a value was encrypted, damaged or unknown.</source>
        <translation>
            <numerusform>%1: %Ln change could not be matched, because a value was encrypted, damaged or unknown.</numerusform>
            <numerusform>%1: %Ln changes could not be matched, because a value was encrypted, damaged or unknown.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TlsText</name>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>certificates</comment>
        <translation>
            <numerusform>%1, and %n more</numerusform>
            <numerusform>%1, and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n-bit RSA key</source>
        <translation>
            <numerusform>%n-bit RSA key</numerusform>
            <numerusform>%n-bit RSA key</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n-bit EC key</source>
        <translation>
            <numerusform>%n-bit EC key</numerusform>
            <numerusform>%n-bit EC key</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TransferText</name>
    <message numerus="yes">
        <source>%Ln key(s) will be created.</source>
        <translation>
            <numerusform>%Ln key will be created.</numerusform>
            <numerusform>%Ln keys will be created.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be overwritten.</source>
        <translation>
            <numerusform>%Ln key will be overwritten.</numerusform>
            <numerusform>%Ln keys will be overwritten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get a new lease with the same TTL.</source>
        <translation>
            <numerusform>%Ln key will get a new lease with the same TTL.</numerusform>
            <numerusform>%Ln keys will get a new lease with the same TTL.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get the same TTL.</source>
        <translation>
            <numerusform>%Ln key will get the same TTL.</numerusform>
            <numerusform>%Ln keys will get the same TTL.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be copied without a TTL.</source>
        <translation>
            <numerusform>%Ln expiring key will be copied without a TTL.</numerusform>
            <numerusform>%Ln expiring keys will be copied without a TTL.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be skipped.</source>
        <translation>
            <numerusform>%Ln expiring key will be skipped.</numerusform>
            <numerusform>%Ln expiring keys will be skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will become keys.</source>
        <translation>
            <numerusform>%Ln empty directory will become a key.</numerusform>
            <numerusform>%Ln empty directories will become keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will be skipped.</source>
        <translation>
            <numerusform>%Ln empty directory will be skipped.</numerusform>
            <numerusform>%Ln empty directories will be skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln permanent key(s) will get a TTL and expire.</source>
        <translation>
            <numerusform>%Ln permanent key will get a TTL and expire.</numerusform>
            <numerusform>%Ln permanent keys will get a TTL and expire.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) in the destination will become permanent.</source>
        <translation>
            <numerusform>%Ln expiring key in the destination will become permanent.</numerusform>
            <numerusform>%Ln expiring keys in the destination will become permanent.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the destination cannot store the name or the value.</source>
        <translation>
            <numerusform>%Ln key will be skipped, because the destination cannot store the name or the value.</numerusform>
            <numerusform>%Ln keys will be skipped, because the destination cannot store the name or the value.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be exported.</source>
        <translation>
            <numerusform>%Ln key will be exported.</numerusform>
            <numerusform>%Ln keys will be exported.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copied %Ln key(s).</source>
        <translation>
            <numerusform>Copied %Ln key.</numerusform>
            <numerusform>Copied %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copied at least %Ln key(s).</source>
        <translation>
            <numerusform>Copied at least %Ln key.</numerusform>
            <numerusform>Copied at least %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster refused %Ln key(s).</source>
        <translation>
            <numerusform>The cluster refused %Ln key.</numerusform>
            <numerusform>The cluster refused %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the TTL of the lease is not in the file. To import such keys, choose “Copy without a TTL”.</source>
        <translation>
            <numerusform>%Ln key will be skipped, because the TTL of the lease is not in the file. To import such keys, choose “Copy without a TTL”.</numerusform>
            <numerusform>%Ln keys will be skipped, because the TTL of the lease is not in the file. To import such keys, choose “Copy without a TTL”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that the query could not check: %1.</source>
        <translation>
            <numerusform>Skipped %Ln key that the query could not check: %1.</numerusform>
            <numerusform>Skipped %Ln keys that the query could not check: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No response for %Ln key(s).</source>
        <translation>
            <numerusform>No response for %Ln key.</numerusform>
            <numerusform>No response for %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) modified after the preview.</source>
        <translation>
            <numerusform>Skipped %Ln key modified after the preview.</numerusform>
            <numerusform>Skipped %Ln keys modified after the preview.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) exceed etcd’s default request limit of %1 bytes, and may be refused. The first is %2, with %3 bytes.</source>
        <translation>
            <numerusform>%Ln key exceeds etcd’s default request limit of %1 bytes, and may be refused: %2, with %3 bytes.</numerusform>
            <numerusform>%Ln keys exceed etcd’s default request limit of %1 bytes, and may be refused. The first is %2, with %3 bytes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln matching key(s) are not in the snapshot and will be kept: %1.</source>
        <translation>
            <numerusform>%Ln matching key is not in the snapshot and will be kept: %1.</numerusform>
            <numerusform>%Ln matching keys are not in the snapshot and will be kept: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected key(s) are not in the source and will be kept: %1.</source>
        <translation>
            <numerusform>%Ln selected key is not in the source and will be kept: %1.</numerusform>
            <numerusform>%Ln selected keys are not in the source and will be kept: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) contain U+FFFD, which the v2 API sends instead of invalid UTF-8. The original bytes cannot be read.</source>
        <translation>
            <numerusform>%Ln value contains U+FFFD, which the v2 API sends instead of invalid UTF-8. The original bytes cannot be read.</numerusform>
            <numerusform>%Ln values contain U+FFFD, which the v2 API sends instead of invalid UTF-8. The original bytes cannot be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imported %Ln key(s).</source>
        <translation>
            <numerusform>Imported %Ln key.</numerusform>
            <numerusform>Imported %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imported at least %Ln key(s).</source>
        <translation>
            <numerusform>Imported at least %Ln key.</numerusform>
            <numerusform>Imported at least %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) written so far.</source>
        <translation>
            <numerusform>%Ln key written so far.</numerusform>
            <numerusform>%Ln keys written so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln key(s) written so far.</source>
        <translation>
            <numerusform>At least %Ln key written so far.</numerusform>
            <numerusform>At least %Ln keys written so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) whose lease has ended will be skipped.</source>
        <translation>
            <numerusform>%Ln key whose lease has ended will be skipped.</numerusform>
            <numerusform>%Ln keys whose lease has ended will be skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) conflict: the destination changed after the source was read, or after an earlier preview.</source>
        <translation>
            <numerusform>%Ln key conflict: the destination changed after the source was read, or after an earlier preview.</numerusform>
            <numerusform>%Ln keys conflict: the destination changed after the source was read, or after an earlier preview.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UsageCells</name>
    <message numerus="yes">
        <source>%Ln old revision(s)</source>
        <translation>
            <numerusform>%Ln old revision</numerusform>
            <numerusform>%Ln old revisions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted key(s)</source>
        <translation>
            <numerusform>%Ln deleted key</numerusform>
            <numerusform>%Ln deleted keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Up to %Ln more write(s) may not be counted.</source>
        <translation>
            <numerusform>Up to %Ln more write may not be counted.</numerusform>
            <numerusform>Up to %Ln more writes may not be counted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UsageSentences</name>
    <message numerus="yes">
        <source>%Ln more folder(s)</source>
        <translation>
            <numerusform>%Ln more folder</numerusform>
            <numerusform>%Ln more folders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more key(s)</source>
        <translation>
            <numerusform>%Ln more key</numerusform>
            <numerusform>%Ln more keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more group(s)</source>
        <translation>
            <numerusform>%Ln more group</numerusform>
            <numerusform>%Ln more groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The overhead includes %1 for %Ln lease(s).</source>
        <translation>
            <numerusform>The overhead includes %1 for %Ln lease.</numerusform>
            <numerusform>The overhead includes %1 for %Ln leases.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The overhead includes an estimated %1 for %Ln lease(s).</source>
        <translation>
            <numerusform>The overhead includes an estimated %1 for %Ln lease.</numerusform>
            <numerusform>The overhead includes an estimated %1 for %Ln leases.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessWorkspace</name>
    <message numerus="yes">
        <source>%n user(s)</source>
        <translation>
            <numerusform>%n user</numerusform>
            <numerusform>%n users</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n role(s)</source>
        <translation>
            <numerusform>%n role</numerusform>
            <numerusform>%n roles</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::AlarmsPage</name>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n alarm</numerusform>
            <numerusform>%n alarms</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::AppInstances</name>
    <message numerus="yes">
        <source>Its keys have %Ln problem(s).</source>
        <translation>
            <numerusform>Its keys have %Ln problem.</numerusform>
            <numerusform>Its keys have %Ln problems.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::AppLinks</name>
    <message numerus="yes">
        <source>%Ln more</source>
        <comment>links</comment>
        <translation>
            <numerusform>%Ln more</numerusform>
            <numerusform>%Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::AppPanel</name>
    <message numerus="yes">
        <source>%Ln row(s) copied</source>
        <translation>
            <numerusform>%Ln row copied</numerusform>
            <numerusform>%Ln rows copied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) staged, not written yet.</source>
        <translation>
            <numerusform>%Ln change staged, not written yet.</numerusform>
            <numerusform>%Ln changes staged, not written yet.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ApplyBar</name>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)…</source>
        <translation>
            <numerusform>&amp;Apply %Ln Change…</numerusform>
            <numerusform>&amp;Apply %Ln Changes…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)</source>
        <translation>
            <numerusform>&amp;Apply %Ln Change</numerusform>
            <numerusform>&amp;Apply %Ln Changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Apply %Ln change(s) to %1?</source>
        <translation>
            <numerusform>Apply %Ln change to %1?</numerusform>
            <numerusform>Apply %Ln changes to %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reconnected: %Ln change(s) had been written after all.</source>
        <translation>
            <numerusform>Reconnected: %Ln change had been written after all.</numerusform>
            <numerusform>Reconnected: %Ln changes had been written after all.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Resolve %Ln conflict(s) first.</source>
        <translation>
            <numerusform>Resolve %Ln conflict first.</numerusform>
            <numerusform>Resolve %Ln conflicts first.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply in %Ln Batch(es)…</source>
        <translation>
            <numerusform>&amp;Apply in %Ln Batch…</numerusform>
            <numerusform>&amp;Apply in %Ln Batches…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied in %Ln batch(es), so other clients may see a partial result. If a batch fails, the earlier ones are not undone, and the remaining changes stay staged.</source>
        <translation>
            <numerusform>Applied in %Ln batch, so other clients may see a partial result. If a batch fails, the earlier ones are not undone, and the remaining changes stay staged.</numerusform>
            <numerusform>Applied in %Ln batches, so other clients may see a partial result. If a batch fails, the earlier ones are not undone, and the remaining changes stay staged.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::BaselineFile</name>
    <message numerus="yes">
        <source>%Ln key(s) are not in the file, but are not listed because they have not changed since the export.</source>
        <translation>
            <numerusform>%Ln key is not in the file, but is not listed because it has not changed since the export.</numerusform>
            <numerusform>%Ln keys are not in the file, but are not listed because they have not changed since the export.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::BreakSheet</name>
    <message numerus="yes">
        <source>Revoking the lease also deletes %Ln other key(s):</source>
        <translation>
            <numerusform>Revoking the lease also deletes %Ln other key:</numerusform>
            <numerusform>Revoking the lease also deletes %Ln other keys:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Revoke and Delete %Ln Key(s)</source>
        <translation>
            <numerusform>Revoke and Delete %Ln Key</numerusform>
            <numerusform>Revoke and Delete %Ln Keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangeMarks</name>
    <message numerus="yes">
        <source>%Ln change(s)</source>
        <translation>
            <numerusform>%Ln change</numerusform>
            <numerusform>%Ln changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangeSetSheet</name>
    <message numerus="yes">
        <source>Skip %Ln Key(s)</source>
        <translation>
            <numerusform>Skip %Ln Key</numerusform>
            <numerusform>Skip %Ln Keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesView</name>
    <message numerus="yes">
        <source>Discarded %Ln staged change(s).</source>
        <translation>
            <numerusform>Discarded %Ln staged change.</numerusform>
            <numerusform>Discarded %Ln staged changes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesWorkspace</name>
    <message numerus="yes">
        <source>Undid the last staging step. %Ln change(s) staged.</source>
        <translation>
            <numerusform>Undid the last staging step. %Ln change is staged.</numerusform>
            <numerusform>Undid the last staging step. %Ln changes are staged.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterTimeline</name>
    <message numerus="yes">
        <source>%n restart(s)</source>
        <translation>
            <numerusform>%n restart</numerusform>
            <numerusform>%n restarts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader change(s)</source>
        <translation>
            <numerusform>%n leader change</numerusform>
            <numerusform>%n leader changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n alarm</numerusform>
            <numerusform>%n alarms</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restore(s)</source>
        <translation>
            <numerusform>%n restore</numerusform>
            <numerusform>%n restores</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n period(s) without a leader</source>
        <translation>
            <numerusform>%n period without a leader</numerusform>
            <numerusform>%n periods without a leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lost connection(s)</source>
        <translation>
            <numerusform>%n lost connection</numerusform>
            <numerusform>%n lost connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failed check(s)</source>
        <translation>
            <numerusform>%n failed check</numerusform>
            <numerusform>%n failed checks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n member outage(s)</source>
        <translation>
            <numerusform>%n member outage</numerusform>
            <numerusform>%n member outages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n cluster ID change(s)</source>
        <translation>
            <numerusform>%n cluster ID change</numerusform>
            <numerusform>%n cluster ID changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ColumnCheck</name>
    <message numerus="yes">
        <source>The field %1 is not in the %Ln result(s) checked for it.</source>
        <translation>
            <numerusform>The field %1 is not in the %Ln result checked for it.</numerusform>
            <numerusform>The field %1 is not in the %Ln results checked for it.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::CompletionPopup</name>
    <message numerus="yes">
        <source>%Ln key(s)</source>
        <translation>
            <numerusform>%Ln key</numerusform>
            <numerusform>%Ln keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::Connections</name>
    <message numerus="yes">
        <source>Another program also changed %n connection(s). Where both changed the same field, your entry was kept: %1</source>
        <translation>
            <numerusform>Another program also changed %n connection. Where both changed the same field, your entry was kept: %1</numerusform>
            <numerusform>Another program also changed %n connections. Where both changed the same field, your entry was kept: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionsPage</name>
    <message numerus="yes">
        <source>Delete %n connection(s)?</source>
        <translation>
            <numerusform>Delete %n connection?</numerusform>
            <numerusform>Delete %n connections?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n deleted.</source>
        <comment>connections and folders</comment>
        <translation>
            <numerusform>%n deleted.</numerusform>
            <numerusform>%n deleted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::CopyText</name>
    <message numerus="yes">
        <source>%Ln key(s) have no value in the file, and are left unchanged.</source>
        <translation>
            <numerusform>%Ln key have no value in the file, and are left unchanged.</numerusform>
            <numerusform>%Ln keys have no value in the file, and are left unchanged.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) without this prefix are skipped.</source>
        <translation>
            <numerusform>%Ln key without this prefix are skipped.</numerusform>
            <numerusform>%Ln keys without this prefix are skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Import %Ln key(s) into %1?</source>
        <translation>
            <numerusform>Import %Ln key into %1?</numerusform>
            <numerusform>Import %Ln keys into %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) within %1?</source>
        <translation>
            <numerusform>Copy %Ln key within %1?</numerusform>
            <numerusform>Copy %Ln keys within %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v3 to v2 in %1?</source>
        <translation>
            <numerusform>Copy %Ln key from v3 to v2 in %1?</numerusform>
            <numerusform>Copy %Ln keys from v3 to v2 in %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v2 to v3 in %1?</source>
        <translation>
            <numerusform>Copy %Ln key from v2 to v3 in %1?</numerusform>
            <numerusform>Copy %Ln keys from v2 to v3 in %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from %1 to %2?</source>
        <translation>
            <numerusform>Copy %Ln key from %1 to %2?</numerusform>
            <numerusform>Copy %Ln keys from %1 to %2?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DecryptionAction</name>
    <message numerus="yes">
        <source>Decrypting with the %Ln key(s) in %1. Keys stay in memory until this tab is closed.</source>
        <translation>
            <numerusform>Decrypting with the %Ln key in %1. Keys stay in memory until this tab is closed.</numerusform>
            <numerusform>Decrypting with the %Ln keys in %1. Keys stay in memory until this tab is closed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteSheet</name>
    <message numerus="yes">
        <source>%Ln key(s) have a lease, which is not revoked.</source>
        <translation>
            <numerusform>%Ln key has a lease, which is not revoked.</numerusform>
            <numerusform>%Ln keys have leases, which are not revoked.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This user may not write %Ln of the keys.</source>
        <translation>
            <numerusform>This user may not write %Ln of the keys.</numerusform>
            <numerusform>This user may not write %Ln of the keys.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffCopier</name>
    <message numerus="yes">
        <source>Copied the diff of %Ln key(s), with secrets masked</source>
        <translation>
            <numerusform>Copied the diff of %Ln key, with secrets masked</numerusform>
            <numerusform>Copied the diff of %Ln keys, with secrets masked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copied the diff of %Ln key(s)</source>
        <translation>
            <numerusform>Copied the diff of %Ln key</numerusform>
            <numerusform>Copied the diff of %Ln keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DifferencesPage</name>
    <message numerus="yes">
        <source>%Ln key(s) not compared, because files were skipped.</source>
        <translation>
            <numerusform>%Ln key was not compared, because files were skipped.</numerusform>
            <numerusform>%Ln keys were not compared, because files were skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln file(s) in the folder.</source>
        <translation>
            <numerusform>Skipped %Ln file in the folder.</numerusform>
            <numerusform>Skipped %Ln files in the folder.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln marked key(s) still need an edit.</source>
        <translation>
            <numerusform>%Ln marked key still needs an edit.</numerusform>
            <numerusform>%Ln marked keys still need an edit.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointLearning</name>
    <message numerus="yes">
        <source>%n endpoint(s) added for this session: %1</source>
        <translation>
            <numerusform>%n endpoint added for this session: %1</numerusform>
            <numerusform>%n endpoints added for this session: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::EventPanel</name>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln event</numerusform>
            <numerusform>%Ln events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln event(s) so far.</source>
        <translation>
            <numerusform>Searched %Ln event so far.</numerusform>
            <numerusform>Searched %Ln events so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stopped after %Ln event(s). Later ones are not searched.</source>
        <translation>
            <numerusform>Stopped after %Ln event. Later ones are not searched.</numerusform>
            <numerusform>Stopped after %Ln events. Later ones are not searched.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s) copied</source>
        <translation>
            <numerusform>%Ln event copied</numerusform>
            <numerusform>%Ln events copied</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ExportPage</name>
    <message numerus="yes">
        <source>This file cannot be imported, because %Ln value(s) are written decoded, such as %1 (%2). To keep the exact bytes, export as JSON Lines.</source>
        <translation>
            <numerusform>This file cannot be imported, because %Ln value is written decoded: %1 (%2). To keep the exact bytes, export as JSON Lines.</numerusform>
            <numerusform>This file cannot be imported, because %Ln values are written decoded, such as %1 (%2). To keep the exact bytes, export as JSON Lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be exported, except any that expire.</source>
        <translation>
            <numerusform>%Ln key will be exported, unless it expires.</numerusform>
            <numerusform>%Ln keys will be exported, except any that expire.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln expiring key(s), because a file cannot store a TTL. JSON Lines keeps TTLs.</source>
        <translation>
            <numerusform>Skipped %Ln expiring key, because a file cannot store a TTL. JSON Lines keeps TTLs.</numerusform>
            <numerusform>Skipped %Ln expiring keys, because a file cannot store a TTL. JSON Lines keeps TTLs.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::FileOpener</name>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>files</comment>
        <translation>
            <numerusform>%1, and %n more</numerusform>
            <numerusform>%1, and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::FolderPlanView</name>
    <message numerus="yes">
        <source>%Ln file(s) will be created.</source>
        <translation>
            <numerusform>%Ln file will be created.</numerusform>
            <numerusform>%Ln files will be created.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) with other content will be overwritten.</source>
        <translation>
            <numerusform>%Ln file with other content will be overwritten.</numerusform>
            <numerusform>%Ln files with other content will be overwritten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There is no key for %Ln file(s).</source>
        <translation>
            <numerusform>There is no key for %Ln file.</numerusform>
            <numerusform>There is no key for %Ln files.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Wrote %Ln file(s).</source>
        <translation>
            <numerusform>Wrote %Ln file.</numerusform>
            <numerusform>Wrote %Ln files.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deleted %Ln file(s).</source>
        <translation>
            <numerusform>Deleted %Ln file.</numerusform>
            <numerusform>Deleted %Ln files.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kept %Ln file(s) without a key.</source>
        <translation>
            <numerusform>Kept %Ln file without a key.</numerusform>
            <numerusform>Kept %Ln files without a key.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that disappeared during the export.</source>
        <translation>
            <numerusform>Skipped %Ln key that disappeared during the export.</numerusform>
            <numerusform>Skipped %Ln keys that disappeared during the export.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln link(s) or special file(s).</source>
        <translation>
            <numerusform>Skipped %Ln link or special file.</numerusform>
            <numerusform>Skipped %Ln links or special files.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln empty directories.</source>
        <translation>
            <numerusform>Skipped %Ln empty directory.</numerusform>
            <numerusform>Skipped %Ln empty directories.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be skipped, and count as missing.</source>
        <translation>
            <numerusform>%Ln expiring key will be skipped, and counts as missing.</numerusform>
            <numerusform>%Ln expiring keys will be skipped, and count as missing.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::HistoryFooter</name>
    <message numerus="yes">
        <source>Revert %Ln Change(s)…</source>
        <translation>
            <numerusform>Revert %Ln Change…</numerusform>
            <numerusform>Revert %Ln Changes…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Revert %Ln change(s)</source>
        <translation>
            <numerusform>Revert %Ln change</numerusform>
            <numerusform>Revert %Ln changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::HistoryList</name>
    <message numerus="yes">
        <source>%Ln change(s)</source>
        <translation>
            <numerusform>%Ln change</numerusform>
            <numerusform>%Ln changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::HistoryModel</name>
    <message numerus="yes">
        <source>%Ln version(s) unavailable</source>
        <translation>
            <numerusform>%Ln version unavailable</numerusform>
            <numerusform>%Ln versions unavailable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) at once</source>
        <translation>
            <numerusform>%Ln key at once</numerusform>
            <numerusform>%Ln keys at once</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::HistoryPage</name>
    <message numerus="yes">
        <source>%Ln change(s)</source>
        <translation>
            <numerusform>%Ln change</numerusform>
            <numerusform>%Ln changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln change(s), back to %1.</source>
        <translation>
            <numerusform>Searched %Ln change, back to %1.</numerusform>
            <numerusform>Searched %Ln changes, back to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::IgnoreForm</name>
    <message numerus="yes">
        <source>%Ln ignore rule(s) matched nothing in the keys that differ: %1. Check the spelling before you stage.</source>
        <translation>
            <numerusform>%Ln ignore rule matched nothing in the keys that differ: %1. Check the spelling before you stage.</numerusform>
            <numerusform>%Ln ignore rules matched nothing in the keys that differ: %1. Check the spelling before you stage.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportDialog</name>
    <message numerus="yes">
        <source>%n connection(s) imported.</source>
        <translation>
            <numerusform>%n connection imported.</numerusform>
            <numerusform>%n connections imported.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <comment>remarks</comment>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Not used: %1 and %n more (hover to see all)</source>
        <comment>words</comment>
        <translation>
            <numerusform>Not used: %1 and %n more (hover to see all)</numerusform>
            <numerusform>Not used: %1 and %n more (hover to see all)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyCommands</name>
    <message numerus="yes">
        <source>%Ln row(s) cut. Paste to move.</source>
        <translation>
            <numerusform>%Ln row cut. Paste to move.</numerusform>
            <numerusform>%Ln rows cut. Paste to move.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyCopier</name>
    <message numerus="yes">
        <source>%n key(s) copied</source>
        <translation>
            <numerusform>%n key copied</numerusform>
            <numerusform>%n keys copied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) copied</source>
        <translation>
            <numerusform>%n command copied</numerusform>
            <numerusform>%n commands copied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied</source>
        <translation>
            <numerusform>%n value copied</numerusform>
            <numerusform>%n values copied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as JSON</source>
        <translation>
            <numerusform>%n key copied as JSON</numerusform>
            <numerusform>%n keys copied as JSON</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as hexadecimal</source>
        <translation>
            <numerusform>%n value copied as hexadecimal</numerusform>
            <numerusform>%n values copied as hexadecimal</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as Base64</source>
        <translation>
            <numerusform>%n value copied as Base64</numerusform>
            <numerusform>%n values copied as Base64</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as YAML</source>
        <translation>
            <numerusform>%n key copied as YAML</numerusform>
            <numerusform>%n keys copied as YAML</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFooter</name>
    <message numerus="yes">
        <source>%Ln line(s) changed</source>
        <translation>
            <numerusform>%Ln line changed</numerusform>
            <numerusform>%Ln lines changed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyForms</name>
    <message numerus="yes">
        <source>%Ln change(s) staged. Keys created from now on are not included.</source>
        <translation>
            <numerusform>%Ln change staged. Keys created from now on are not included.</numerusform>
            <numerusform>%Ln changes staged. Keys created from now on are not included.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePanel</name>
    <message numerus="yes">
        <source>Its lease has %Ln other key(s).</source>
        <translation>
            <numerusform>Its lease has %Ln other key.</numerusform>
            <numerusform>Its lease has %Ln other keys.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasesWorkspace</name>
    <message numerus="yes">
        <source>%Ln lease ID(s) copied</source>
        <translation>
            <numerusform>%Ln lease ID copied</numerusform>
            <numerusform>%Ln lease IDs copied</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::LoadLine</name>
    <message numerus="yes">
        <source>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n time(s).</source>
        <translation>
            <numerusform>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n time.</numerusform>
            <numerusform>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n times.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n time(s). Try “Load Folders on Demand”.</source>
        <translation>
            <numerusform>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n time. Try “Load Folders on Demand”.</numerusform>
            <numerusform>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n times. Try “Load Folders on Demand”.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::LogBar</name>
    <message numerus="yes">
        <source>%n log(s)</source>
        <translation>
            <numerusform>%n log</numerusform>
            <numerusform>%n logs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestSaveBar</name>
    <message numerus="yes">
        <source>%Ln object(s) cannot be restored.</source>
        <translation>
            <numerusform>%Ln object cannot be restored.</numerusform>
            <numerusform>%Ln objects cannot be restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>Anyone who has the file can read %Ln Secret in it.</numerusform>
            <numerusform>Anyone who has the file can read its %Ln Secrets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln object(s) to %1. Only you can read the file.</source>
        <translation>
            <numerusform>Saved %Ln object to %1. Only you can read the file.</numerusform>
            <numerusform>Saved %Ln objects to %1. Only you can read the file.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) need their EncryptionConfiguration.</source>
        <translation>
            <numerusform>%Ln object needs its EncryptionConfiguration.</numerusform>
            <numerusform>%Ln objects need their EncryptionConfiguration.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln object(s) to %1. %2</source>
        <comment>a file, a warning</comment>
        <translation>
            <numerusform>Saved %Ln object to %1. %2</numerusform>
            <numerusform>Saved %Ln objects to %1. %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::MessageBar</name>
    <message numerus="yes">
        <source>%Ln more</source>
        <translation>
            <numerusform>%Ln more</numerusform>
            <numerusform>%Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::NameCopier</name>
    <message numerus="yes">
        <source>Copied %Ln name(s)</source>
        <translation>
            <numerusform>Copied %Ln name</numerusform>
            <numerusform>Copied %Ln names</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespaceChoice</name>
    <message numerus="yes">
        <source>%1 of %Ln object(s)</source>
        <translation>
            <numerusform>%1 of %Ln object</numerusform>
            <numerusform>%1 of %Ln objects</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespacePage</name>
    <message numerus="yes">
        <source>%Ln object(s) so far</source>
        <translation>
            <numerusform>%Ln object so far</numerusform>
            <numerusform>%Ln objects so far</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history still has %Ln deleted namespace(s), at the top of the list. Save the file soon: an API server compacts the history every five minutes.</source>
        <translation>
            <numerusform>The history still has %Ln deleted namespace, at the top of the list. Save the file soon: an API server compacts the history every five minutes.</numerusform>
            <numerusform>The history still has %Ln deleted namespaces, at the top of the list. Save the file soon: an API server compacts the history every five minutes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::Notifier</name>
    <message numerus="yes">
        <source>%1 and %Ln earlier event(s)</source>
        <translation>
            <numerusform>%1 and %Ln earlier event</numerusform>
            <numerusform>%1 and %Ln earlier events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectCheckPage</name>
    <message numerus="yes">
        <source>%1 problem(s) found</source>
        <translation>
            <numerusform>%1 problem found</numerusform>
            <numerusform>%1 problems found</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectPanel</name>
    <message numerus="yes">
        <source>Owned by %Ln object(s)</source>
        <translation>
            <numerusform>Owned by %Ln object</numerusform>
            <numerusform>Owned by %Ln objects</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln missing owner(s)</source>
        <translation>
            <numerusform>%Ln owner is missing</numerusform>
            <numerusform>%Ln owners are missing</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTreeModel</name>
    <message numerus="yes">
        <source>%n connection(s)</source>
        <translation>
            <numerusform>%n connection</numerusform>
            <numerusform>%n connections</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryStatus</name>
    <message numerus="yes">
        <source>%Ln name(s) contain this text</source>
        <translation>
            <numerusform>%Ln name contains this text</numerusform>
            <numerusform>%Ln names contain this text</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReadOnlySwitch</name>
    <message numerus="yes">
        <source>After %n Minute(s)</source>
        <translation>
            <numerusform>After %n Minute</numerusform>
            <numerusform>After %n Minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RecoveredKeysBar</name>
    <message numerus="yes">
        <source>%Ln uncertain value(s)</source>
        <translation>
            <numerusform>%Ln uncertain value</numerusform>
            <numerusform>%Ln uncertain values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln certain value(s)</source>
        <translation>
            <numerusform>%Ln certain value</numerusform>
            <numerusform>%Ln certain values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln value(s) to %1.</source>
        <translation>
            <numerusform>Saved %Ln value to %1.</numerusform>
            <numerusform>Saved %Ln values to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) are uncertain. Check them before you use them.</source>
        <translation>
            <numerusform>%Ln value is uncertain. Check it before you use it.</numerusform>
            <numerusform>%Ln values are uncertain. Check them before you use them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Staged %Ln key(s).</source>
        <translation>
            <numerusform>Staged %Ln key.</numerusform>
            <numerusform>Staged %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) had a lease, which is not restored.</source>
        <translation>
            <numerusform>%Ln key had a lease, which is not restored.</numerusform>
            <numerusform>%Ln keys had a lease, which is not restored.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RenameSheet</name>
    <message numerus="yes">
        <source>Run in %n step(s). &amp;Other clients may see a partial result.</source>
        <translation>
            <numerusform>Run in %n step. &amp;Other clients may see a partial result.</numerusform>
            <numerusform>Run in %n steps. &amp;Other clients may see a partial result.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) with a lease will keep it.</source>
        <translation>
            <numerusform>%Ln key with a lease will keep it.</numerusform>
            <numerusform>%Ln keys with a lease will keep their leases.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Skip %Ln key(s) whose new name is taken</source>
        <translation>
            <numerusform>&amp;Skip %Ln key whose new name is taken</numerusform>
            <numerusform>&amp;Skip %Ln keys whose new names are taken</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplaceDiff</name>
    <message numerus="yes">
        <source>%Ln replacement(s)</source>
        <translation>
            <numerusform>%Ln replacement</numerusform>
            <numerusform>%Ln replacements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplaceModel</name>
    <message numerus="yes">
        <source>%Ln match(es)</source>
        <translation>
            <numerusform>%Ln match</numerusform>
            <numerusform>%Ln matches</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplacePage</name>
    <message numerus="yes">
        <source>%1 in %Ln key(s)</source>
        <comment>%1 is a number of matches</comment>
        <translation>
            <numerusform>%1 in %Ln key</numerusform>
            <numerusform>%1 in %Ln keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es)</source>
        <translation>
            <numerusform>%Ln match</numerusform>
            <numerusform>%Ln matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) skipped</source>
        <translation>
            <numerusform>%Ln key skipped</numerusform>
            <numerusform>%Ln keys skipped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es) selected</source>
        <translation>
            <numerusform>%Ln match selected</numerusform>
            <numerusform>%Ln matches selected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s)</source>
        <translation>
            <numerusform>Stage %Ln Key</numerusform>
            <numerusform>Stage %Ln Keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RequestList</name>
    <message numerus="yes">
        <source>%Ln request(s)</source>
        <translation>
            <numerusform>%Ln request</numerusform>
            <numerusform>%Ln requests</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RequestPane</name>
    <message numerus="yes">
        <source>%Ln value(s) not loaded and left unchecked, to save memory. Select a key to load its value.</source>
        <translation>
            <numerusform>%Ln value not loaded and left unchecked, to save memory. Select a key to load its value.</numerusform>
            <numerusform>%Ln values not loaded and left unchecked, to save memory. Select a key to load its value.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ResolvePage</name>
    <message numerus="yes">
        <source>%Ln change(s) merged automatically</source>
        <translation>
            <numerusform>%Ln change merged automatically</numerusform>
            <numerusform>%Ln changes merged automatically</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unresolved conflict(s)</source>
        <translation>
            <numerusform>%Ln unresolved conflict</numerusform>
            <numerusform>%Ln unresolved conflicts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewPage</name>
    <message numerus="yes">
        <source>Copies the diff of %Ln key(s), with secrets masked.</source>
        <translation>
            <numerusform>Copies the diff of %Ln key, with secrets masked.</numerusform>
            <numerusform>Copies the diff of all %Ln keys, with secrets masked.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RevokeSheet</name>
    <message numerus="yes">
        <source>Revoke and Delete %Ln Key(s)</source>
        <translation>
            <numerusform>Revoke and Delete %Ln Key</numerusform>
            <numerusform>Revoke and Delete %Ln Keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::RowPanel</name>
    <message numerus="yes">
        <source>%Ln row(s) staged</source>
        <translation>
            <numerusform>%Ln row staged</numerusform>
            <numerusform>%Ln rows staged</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SessionMessages</name>
    <message numerus="yes">
        <source>%1 %n key(s) may have been changed in that cluster: %2</source>
        <comment>message, count, names</comment>
        <translation>
            <numerusform>%1 %n key may have been changed in that cluster: %2</numerusform>
            <numerusform>%1 %n keys may have been changed in that cluster: %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SkippedFileList</name>
    <message numerus="yes">
        <source>and %Ln more file(s)</source>
        <translation>
            <numerusform>and %Ln more file</numerusform>
            <numerusform>and %Ln more files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotPage</name>
    <message numerus="yes">
        <source>The snapshot does not include the %Ln v2 key(s) of this cluster.</source>
        <translation>
            <numerusform>The snapshot does not include the %Ln v2 key of this cluster.</numerusform>
            <numerusform>The snapshot does not include the %Ln v2 keys of this cluster.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::StagePanel</name>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln staged change</numerusform>
            <numerusform>%Ln staged changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unstaged %Ln change(s).</source>
        <translation>
            <numerusform>Unstaged %Ln change.</numerusform>
            <numerusform>Unstaged %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) kept as unsaved edits.</source>
        <translation>
            <numerusform>%Ln value is an unsaved edit again.</numerusform>
            <numerusform>%Ln values are unsaved edits again.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SummaryView</name>
    <message numerus="yes">
        <source>%Ln key(s) deleted</source>
        <translation>
            <numerusform>%Ln key deleted</numerusform>
            <numerusform>%Ln keys deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Show %Ln key(s) with a lease</source>
        <translation>
            <numerusform>Show %Ln key with a lease</numerusform>
            <numerusform>Show %Ln keys with a lease</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) cannot be rolled back, because the previous value is no longer available.</source>
        <translation>
            <numerusform>%Ln key cannot be rolled back, because the previous value is no longer available.</numerusform>
            <numerusform>%Ln keys cannot be rolled back, because the previous value is no longer available.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were deleted before the compaction and cannot be listed.</source>
        <translation>
            <numerusform>%Ln key was deleted before the compaction and cannot be listed.</numerusform>
            <numerusform>%Ln keys were deleted before the compaction and cannot be listed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %Ln Key(s)…</source>
        <translation>
            <numerusform>Restore %Ln Key…</numerusform>
            <numerusform>Restore %Ln Keys…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SurveyPage</name>
    <message numerus="yes">
        <source>Staged %Ln key(s).</source>
        <translation>
            <numerusform>Staged %Ln key.</numerusform>
            <numerusform>Staged %Ln keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s) in %1</source>
        <translation>
            <numerusform>Stage %Ln Key in %1</numerusform>
            <numerusform>Stage %Ln Keys in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s)</source>
        <translation>
            <numerusform>Stage %Ln Key</numerusform>
            <numerusform>Stage %Ln Keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TablePanel</name>
    <message numerus="yes">
        <source>%Ln row(s) staged, not written yet.</source>
        <translation>
            <numerusform>%Ln row staged, not written yet.</numerusform>
            <numerusform>%Ln rows staged, not written yet.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) copied</source>
        <translation>
            <numerusform>%Ln row copied</numerusform>
            <numerusform>%Ln rows copied</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1. An apostrophe keeps %Ln cell(s) from running as a formula</source>
        <translation>
            <numerusform>%1. An apostrophe keeps %Ln cell from running as a formula</numerusform>
            <numerusform>%1. An apostrophe keeps %Ln cells from running as a formula</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TableQueryLine</name>
    <message numerus="yes">
        <source>Searched only the first %Ln row(s).</source>
        <translation>
            <numerusform>Searched only the first %Ln row.</numerusform>
            <numerusform>Searched only the first %Ln rows.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TestRun</name>
    <message numerus="yes">
        <source>%n endpoint(s) working.</source>
        <translation>
            <numerusform>%n endpoint working.</numerusform>
            <numerusform>%n endpoints working.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Test passed: %n endpoint(s) working.</source>
        <translation>
            <numerusform>Test passed: %n endpoint working.</numerusform>
            <numerusform>Test passed: %n endpoints working.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n endpoint(s) working.</source>
        <translation>
            <numerusform>%1 of %n endpoint working.</numerusform>
            <numerusform>%1 of %n endpoints working.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLiveSheet</name>
    <message numerus="yes">
        <source>%Ln key(s) will leave their lease, so its client no longer keeps them alive.</source>
        <translation>
            <numerusform>%Ln key will leave its lease, so its client no longer keeps it alive.</numerusform>
            <numerusform>%Ln keys will leave their lease, so its client no longer keeps them alive.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeTravelPage</name>
    <message numerus="yes">
        <source>%1 · %Ln revision(s) ago · read-only</source>
        <translation>
            <numerusform>%1 · %Ln revision ago · read-only</numerusform>
            <numerusform>%1 · %Ln revisions ago · read-only</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::UndoNote</name>
    <message numerus="yes">
        <source>To make room for this change, Change History drops its oldest %Ln change(s).</source>
        <translation>
            <numerusform>To make room for this change, Change History drops its oldest %Ln change.</numerusform>
            <numerusform>To make room for this change, Change History drops its oldest %Ln changes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::Undoer</name>
    <message numerus="yes">
        <source>The undo is staged: %Ln change(s). Nothing is written until you apply.</source>
        <translation>
            <numerusform>The undo is staged: %Ln change. Nothing is written until you apply.</numerusform>
            <numerusform>The undo is staged: %Ln changes. Nothing is written until you apply.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) whose previous value is unknown.</source>
        <translation>
            <numerusform>Skipped %Ln key whose previous value is unknown.</numerusform>
            <numerusform>Skipped %Ln keys whose previous values are unknown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s): %1. The values were not stored, and etcd&apos;s history no longer has them, or you may not read them.</source>
        <translation>
            <numerusform>Skipped %Ln key: %1. The values were not stored, and etcd&apos;s history no longer has them, or you may not read them.</numerusform>
            <numerusform>Skipped %Ln keys: %1. The values were not stored, and etcd&apos;s history no longer has them, or you may not read them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s): %1. The values were not stored, and the v2 API has no history.</source>
        <translation>
            <numerusform>Skipped %Ln key: %1. The values were not stored, and the v2 API has no history.</numerusform>
            <numerusform>Skipped %Ln keys: %1. The values were not stored, and the v2 API has no history.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::UnsavedEdits</name>
    <message numerus="yes">
        <source>%Ln more</source>
        <translation>
            <numerusform>%Ln more</numerusform>
            <numerusform>%Ln more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Staged %Ln edit(s).</source>
        <translation>
            <numerusform>Staged %Ln edit.</numerusform>
            <numerusform>Staged %Ln edits.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edit(s) not staged. Open %1 to see why.</source>
        <translation>
            <numerusform>%Ln edit was not staged. Open %1 to see why.</numerusform>
            <numerusform>%Ln edits were not staged. Open %1 to see why.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::VerdictBar</name>
    <message numerus="yes">
        <source>%1 of %n voting member(s) up.</source>
        <translation>
            <numerusform>%1 of %n voting member is up.</numerusform>
            <numerusform>%1 of %n voting members are up.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 voting members are up, and %n may fail.</source>
        <translation>
            <numerusform>%1 of %2 voting members are up, and %n may fail.</numerusform>
            <numerusform>%1 of %2 voting members are up, and %n may fail.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 members are up, and %n may fail.</source>
        <translation>
            <numerusform>%1 of %2 members are up, and %n may fail.</numerusform>
            <numerusform>%1 of %2 members are up, and %n may fail.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) passed</source>
        <translation>
            <numerusform>%n check passed</numerusform>
            <numerusform>%n checks passed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problem</numerusform>
            <numerusform>%n problems</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n note</numerusform>
            <numerusform>%n notes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchWorkspace</name>
    <message numerus="yes">
        <source>Recorded %Ln event(s) in %1.</source>
        <translation>
            <numerusform>Recorded %Ln event in %1.</numerusform>
            <numerusform>Recorded %Ln events in %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkCleanup</name>
    <message numerus="yes">
        <source>%n unsaved edit(s) from an earlier session: %1. This session does not keep edits on disk.</source>
        <translation>
            <numerusform>%n unsaved edit from an earlier session: %1. This session does not keep edits on disk.</numerusform>
            <numerusform>%n unsaved edits from an earlier session: %1. This session does not keep edits on disk.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkMessages</name>
    <message numerus="yes">
        <source>%n unsaved edit(s) from last time: %1</source>
        <translation>
            <numerusform>%n unsaved edit from last time: %1</numerusform>
            <numerusform>%n unsaved edits from last time: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Your edits to %n key(s) with secrets were not kept on disk and are lost: %1.</source>
        <translation>
            <numerusform>Your edits to %n key with a secret were not kept on disk and are lost: %1.</numerusform>
            <numerusform>Your edits to %n keys with secrets were not kept on disk and are lost: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n staged change(s) with secrets could not be restored. Review the rest before you apply it.</source>
        <translation>
            <numerusform>%Ln staged change with a secret could not be restored. Review the rest before you apply it.</numerusform>
            <numerusform>%Ln staged changes with secrets could not be restored. Review the rest before you apply it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n stored edit(s) conflict with new ones: %1. Until you resolve this, only the stored version is kept on disk.</source>
        <translation>
            <numerusform>%n stored edit conflicts with a new one: %1. Until you resolve this, only the stored version is kept on disk.</numerusform>
            <numerusform>%n stored edits conflict with new ones: %1. Until you resolve this, only the stored version is kept on disk.</numerusform>
        </translation>
    </message>
</context>
</TS>
