<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE">
<context>
    <name>AccessText</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>every key</source>
        <translation>alle Schlüssel</translation>
    </message>
    <message>
        <source>an empty key</source>
        <translation>ein leerer Schlüssel</translation>
    </message>
    <message>
        <source>all keys before %1</source>
        <translation>alle Schlüssel vor %1</translation>
    </message>
    <message>
        <source>%1 alone</source>
        <translation>nur %1</translation>
    </message>
    <message>
        <source>%1 and below</source>
        <translation>%1 und darunter</translation>
    </message>
    <message>
        <source>%1 and all after it</source>
        <translation>%1 und alle danach</translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
    <message>
        <source>No key is in this range, so it has no effect.</source>
        <translation>In diesem Bereich liegt kein Schlüssel, er ist also wirkungslos.</translation>
    </message>
    <message>
        <source>This is the one key named %1. It covers nothing below it.</source>
        <translation>Das ist nur der eine Schlüssel %1. Nichts darunter ist abgedeckt.</translation>
    </message>
    <message>
        <source>%1 does not end in “%2”, so it also covers %1-old and every other key that begins so.</source>
        <translation>%1 endet nicht auf „%2“ und deckt daher auch %1-old und jeden anderen Schlüssel ab, der so beginnt.</translation>
    </message>
    <message>
        <source>read, write</source>
        <translation>lesen, schreiben</translation>
    </message>
    <message>
        <source>read</source>
        <translation>lesen</translation>
    </message>
    <message>
        <source>write</source>
        <translation>schreiben</translation>
    </message>
    <message>
        <source>%1 will read and write every key, and administer the cluster with its users.</source>
        <translation>%1 darf dann alle Schlüssel lesen und schreiben und den Cluster samt Benutzern verwalten.</translation>
    </message>
    <message>
        <source>%1 will no longer administer the cluster.</source>
        <translation>%1 darf den Cluster dann nicht mehr verwalten.</translation>
    </message>
    <message>
        <source>%1 gains reading: %2</source>
        <translation>%1 erhält Leserecht: %2</translation>
    </message>
    <message>
        <source>%1 gains writing: %2</source>
        <translation>%1 erhält Schreibrecht: %2</translation>
    </message>
    <message>
        <source>%1 loses reading: %2</source>
        <translation>%1 verliert Leserecht: %2</translation>
    </message>
    <message>
        <source>%1 loses writing: %2</source>
        <translation>%1 verliert Schreibrecht: %2</translation>
    </message>
    <message>
        <source>%1 gains and loses no key.</source>
        <translation>%1 erhält und verliert keinen Schlüssel.</translation>
    </message>
    <message>
        <source>%1 up to %2 (excluded)</source>
        <translation>%1 bis vor %2</translation>
    </message>
</context>
<context>
    <name>AlertText</name>
    <message>
        <source>%1: %2</source>
        <comment>a finding in a word, what it means</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Endpoint lost</source>
        <translation>Endpunkt verloren</translation>
    </message>
    <message>
        <source>another member answers</source>
        <translation>ein anderer Member antwortet</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>Kein Leader</translation>
    </message>
    <message>
        <source>nobody can sign in</source>
        <translation>niemand kann sich anmelden</translation>
    </message>
    <message>
        <source>No quorum</source>
        <translation>Kein Quorum</translation>
    </message>
    <message>
        <source>writes are refused</source>
        <translation>Schreiben wird abgelehnt</translation>
    </message>
    <message>
        <source>Corrupt</source>
        <translation>Beschädigt</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Voll</translation>
    </message>
    <message>
        <source>Data differs</source>
        <translation>Daten weichen ab</translation>
    </message>
    <message>
        <source>%1 down</source>
        <comment>a number of members</comment>
        <translation>%1 ausgefallen</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Nicht gestartet</translation>
    </message>
    <message>
        <source>the quorum is at risk</source>
        <translation>das Quorum ist gefährdet</translation>
    </message>
    <message>
        <source>Two voters</source>
        <translation>Zwei Voter</translation>
    </message>
    <message>
        <source>Almost full</source>
        <translation>Fast voll</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>expires soon</source>
        <translation>läuft bald ab</translation>
    </message>
    <message>
        <source>has expired</source>
        <translation>ist abgelaufen</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>Langsame Platte</translation>
    </message>
    <message>
        <source>Slow peers</source>
        <translation>Langsame Peers</translation>
    </message>
    <message>
        <source>Calls fail</source>
        <translation>Aufrufe scheitern</translation>
    </message>
    <message>
        <source>Unstable</source>
        <translation>Instabil</translation>
    </message>
    <message>
        <source>the leader keeps changing</source>
        <translation>der Leader wechselt ständig</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>Im Rückstand</translation>
    </message>
    <message>
        <source>Same address</source>
        <translation>Gleiche Adresse</translation>
    </message>
    <message>
        <source>Older version</source>
        <translation>Ältere Version</translation>
    </message>
    <message>
        <source>Downgrading</source>
        <translation>Downgrade läuft</translation>
    </message>
    <message>
        <source>Mixed versions</source>
        <translation>Gemischte Versionen</translation>
    </message>
    <message>
        <source>Fragmented</source>
        <translation>Fragmentiert</translation>
    </message>
    <message>
        <source>Member error</source>
        <translation>Member-Fehler</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>no member can be reached</source>
        <translation>kein Member ist erreichbar</translation>
    </message>
    <message>
        <source>Full in %1</source>
        <translation>Voll in %1</translation>
    </message>
    <message>
        <source>Full in about %1</source>
        <translation>Voll in etwa %1</translation>
    </message>
</context>
<context>
    <name>BulkText</name>
    <message>
        <source>%1 skipped (changed since the preview)</source>
        <translation>%1 übersprungen (seit der Vorschau geändert)</translation>
    </message>
    <message>
        <source>%1 already deleted by somebody else</source>
        <translation>%1 schon von jemand anderem gelöscht</translation>
    </message>
    <message>
        <source>%1 skipped (new name already exists)</source>
        <translation>%1 übersprungen (neuer Name existiert schon)</translation>
    </message>
    <message>
        <source>%1 rejected by the cluster</source>
        <translation>%1 vom Cluster abgelehnt</translation>
    </message>
    <message>
        <source>%1 unknown (no answer)</source>
        <translation>%1 unbekannt (keine Antwort)</translation>
    </message>
    <message>
        <source>%1 not done yet</source>
        <translation>%1 noch nicht erledigt</translation>
    </message>
    <message>
        <source>%1 skipped (created since the preview)</source>
        <translation>%1 übersprungen (seit der Vorschau angelegt)</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>ends a sentence</comment>
        <translation>%1.</translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
    <message>
        <source>%1 keys and directories</source>
        <translation>%1 Schlüssel und Verzeichnisse</translation>
    </message>
    <message>
        <source>%1 deleted.</source>
        <translation>%1 gelöscht.</translation>
    </message>
    <message>
        <source>%1 duplicated.</source>
        <translation>%1 dupliziert.</translation>
    </message>
    <message>
        <source>%1 renamed.</source>
        <translation>%1 umbenannt.</translation>
    </message>
    <message>
        <source>The answer for %1 was lost, but a check shows that they are done.</source>
        <translation>Die Antwort für %1 ging verloren, laut Prüfung sind sie aber erledigt.</translation>
    </message>
    <message>
        <source>Another bulk operation is running. You can start this one when it has finished.</source>
        <translation>Ein anderer Massenvorgang läuft. Sie können diesen starten, wenn er fertig ist.</translation>
    </message>
    <message>
        <source>An earlier bulk operation did not finish (%1). Starting this one cancels the rest of it.</source>
        <translation>Ein früherer Massenvorgang wurde nicht abgeschlossen (%1). Der Start dieses Vorgangs verwirft dessen Rest.</translation>
    </message>
    <message>
        <source>1 directory</source>
        <translation>1 Verzeichnis</translation>
    </message>
    <message>
        <source>%1 directories</source>
        <translation>%1 Verzeichnisse</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>keys and directories</comment>
        <translation>%1 und %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 row(s)</source>
        <translation>
            <numerusform>%1 Zeile</numerusform>
            <numerusform>%1 Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>This session is limited to %1. Other keys are skipped.</source>
        <translation>Diese Sitzung ist auf %1 beschränkt. Andere Schlüssel werden übersprungen.</translation>
    </message>
    <message>
        <source>Applies only to keys starting with “%1”. Keys like “%2” and “%3” are not affected.</source>
        <translation>Gilt nur für Schlüssel, die mit „%1“ beginnen. Schlüssel wie „%2“ und „%3“ sind nicht betroffen.</translation>
    </message>
    <message>
        <source>This user may not read the key, so its value cannot be checked first. Deleting it cannot be undone.</source>
        <translation>Dieser Benutzer darf den Schlüssel nicht lesen, daher lässt sich sein Wert nicht vorab prüfen. Das Löschen lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Deleting %1</source>
        <translation>Löscht %1</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Duplicating %1</source>
        <translation>Dupliziert %1</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>%1 duplizieren</translation>
    </message>
    <message>
        <source>Renaming %1</source>
        <translation>Benennt %1 um</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Stopped because the cluster&apos;s data was replaced, for example by a backup. Select the remaining keys again. Until then: %1</source>
        <translation>Gestoppt, da die Daten des Clusters ersetzt wurden, etwa durch ein Backup. Wählen Sie die übrigen Schlüssel erneut aus. Bis dahin: %1</translation>
    </message>
    <message>
        <source>%1. Waiting for the cluster: %2</source>
        <translation>%1. Wartet auf den Cluster: %2</translation>
    </message>
    <message>
        <source>%1. Stopping…</source>
        <translation>%1. Stoppt…</translation>
    </message>
    <message>
        <source>Nothing was written yet: %1 Continue to write the other keys.</source>
        <translation>Noch wurde nichts geschrieben: %1 „Fortsetzen“ schreibt die übrigen Schlüssel.</translation>
    </message>
    <message>
        <source>Stopped. Finished steps are not undone. %1</source>
        <translation>Gestoppt. Fertige Schritte werden nicht zurückgenommen. %1</translation>
    </message>
    <message>
        <source>Not finished. %1 %2</source>
        <translation>Nicht abgeschlossen. %1 %2</translation>
    </message>
    <message>
        <source>Skipped, changed since the preview:</source>
        <translation>Übersprungen, seit der Vorschau geändert:</translation>
    </message>
    <message>
        <source>Already deleted by somebody else:</source>
        <translation>Schon von jemand anderem gelöscht:</translation>
    </message>
    <message>
        <source>Skipped, new name already exists:</source>
        <translation>Übersprungen, neuer Name existiert schon:</translation>
    </message>
    <message>
        <source>Rejected by the cluster:</source>
        <translation>Vom Cluster abgelehnt:</translation>
    </message>
    <message>
        <source>The rest was not written, as you chose. %1</source>
        <translation>Der Rest wurde wie gewünscht nicht geschrieben. %1</translation>
    </message>
</context>
<context>
    <name>ChangeText</name>
    <message>
        <source>slot %1 · %2</source>
        <translation>Slot %1 · %2</translation>
    </message>
    <message>
        <source>Sent a transaction</source>
        <translation>Transaktion gesendet</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>Revoked the lease of %1</source>
        <translation>Lease widerrufen: %1</translation>
    </message>
    <message>
        <source>Ran a transaction on %1</source>
        <translation>Transaktion ausgeführt: %1</translation>
    </message>
    <message>
        <source>Renamed %1 → %2</source>
        <translation>Umbenannt: %1 → %2</translation>
    </message>
    <message>
        <source>Created %1</source>
        <translation>%1 angelegt</translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message>
        <source>Applied staged changes to %1</source>
        <translation>Vorgemerktes angewendet: %1</translation>
    </message>
    <message>
        <source>Changed %1</source>
        <translation>%1 geändert</translation>
    </message>
    <message>
        <source>Changed the TTL of %1</source>
        <translation>TTL geändert: %1</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>no answer came</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>%1 cannot be undone</source>
        <translation>%1 nicht umkehrbar</translation>
    </message>
    <message>
        <source>%1 created</source>
        <translation>%1 angelegt</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 geändert</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message>
        <source>%1 renamed</source>
        <translation>%1 umbenannt</translation>
    </message>
    <message>
        <source>renamed</source>
        <translation>umbenannt</translation>
    </message>
    <message>
        <source>renamed, edited</source>
        <translation>umbenannt, geändert</translation>
    </message>
    <message>
        <source>new, %1</source>
        <translation>neu, %1</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>Lease %1</translation>
    </message>
    <message>
        <source>TTL removed</source>
        <translation>TTL entfernt</translation>
    </message>
    <message>
        <source>value and lease stay</source>
        <translation>Wert und Lease bleiben</translation>
    </message>
    <message>
        <source>the value stays</source>
        <translation>der Wert bleibt</translation>
    </message>
    <message>
        <source>This key no longer exists.</source>
        <translation>Dieser Schlüssel existiert nicht mehr.</translation>
    </message>
    <message>
        <source>This key exists now. It was written at %1.</source>
        <translation>Dieser Schlüssel existiert jetzt. Er wurde bei %1 geschrieben.</translation>
    </message>
    <message>
        <source>This key got another lease at %1.</source>
        <translation>Dieser Schlüssel hat bei %1 eine andere Lease erhalten.</translation>
    </message>
    <message>
        <source>This key has changed meanwhile, at %1.</source>
        <translation>Dieser Schlüssel wurde inzwischen geändert, bei %1.</translation>
    </message>
    <message>
        <source>A lease has ended.</source>
        <translation>Eine Lease ist beendet.</translation>
    </message>
    <message>
        <source>%1 has changed meanwhile.</source>
        <translation>%1 wurde inzwischen geändert.</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln other key(s) have changed meanwhile.</source>
        <translation>
            <numerusform>%1 und %Ln weiterer Schlüssel wurden inzwischen geändert.</numerusform>
            <numerusform>%1 und %Ln weitere Schlüssel wurden inzwischen geändert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was written, and everything stays staged.</source>
        <translation>Nichts wurde geschrieben, alles bleibt vorgemerkt.</translation>
    </message>
    <message>
        <source>%1 of %2 changes were written. The rest stays staged.</source>
        <translation>%1 von %2 Änderungen wurden geschrieben. Der Rest bleibt vorgemerkt.</translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s). An answer was lost, so the keys were read to find that out.</source>
        <translation>
            <numerusform>%Ln Änderung angewendet. Eine Antwort ging verloren, daher wurden zur Klärung die Schlüssel gelesen.</numerusform>
            <numerusform>%Ln Änderungen angewendet. Eine Antwort ging verloren, daher wurden zur Klärung die Schlüssel gelesen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s) at %1.</source>
        <translation>
            <numerusform>%Ln Änderung bei %1 angewendet.</numerusform>
            <numerusform>%Ln Änderungen bei %1 angewendet.</numerusform>
        </translation>
    </message>
    <message>
        <source>The transaction is too large for this server. %1</source>
        <translation>Die Transaktion ist zu groß für diesen Server. %1</translation>
    </message>
    <message>
        <source>Stopped. %1</source>
        <translation>Gestoppt. %1</translation>
    </message>
    <message>
        <source>interrupted; reading what was written</source>
        <translation>unterbrochen; das Geschriebene wird gelesen</translation>
    </message>
    <message>
        <source>the number of keys is not certain</source>
        <translation>die Zahl der Schlüssel ist unsicher</translation>
    </message>
    <message>
        <source>lease not known</source>
        <translation>Lease nicht bekannt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln older change(s) forgotten to make room</source>
        <translation>
            <numerusform>%Ln ältere Änderung aus Platzgründen vergessen</numerusform>
            <numerusform>%Ln ältere Änderungen aus Platzgründen vergessen</numerusform>
        </translation>
    </message>
    <message>
        <source>edited, %1</source>
        <translation>geändert, %1</translation>
    </message>
    <message>
        <source>Undid the deletion of %1</source>
        <translation>Löschen rückgängig gemacht: %1</translation>
    </message>
    <message>
        <source>Undid the creation of %1</source>
        <translation>Anlegen rückgängig gemacht: %1</translation>
    </message>
    <message>
        <source>Undid the renaming of %1</source>
        <translation>Umbenennen rückgängig gemacht: %1</translation>
    </message>
    <message>
        <source>Undid the change to %1</source>
        <translation>Änderung rückgängig gemacht: %1</translation>
    </message>
    <message>
        <source>Broke a lock by deleting %1</source>
        <translation>Sperre aufgebrochen, gelöscht: %1</translation>
    </message>
    <message>
        <source>undone at %1</source>
        <translation>rückgängig gemacht bei %1</translation>
    </message>
    <message>
        <source>undone</source>
        <translation>rückgängig gemacht</translation>
    </message>
    <message>
        <source>partly undone</source>
        <translation>teilweise rückgängig gemacht</translation>
    </message>
    <message>
        <source>A key with the new name was written at %1. Renaming never overwrites a key.</source>
        <translation>Ein Schlüssel mit dem neuen Namen wurde bei %1 geschrieben. Umbenennen überschreibt nie einen Schlüssel.</translation>
    </message>
    <message>
        <source>Others keep writing these keys. Try again.</source>
        <translation>Andere schreiben diese Schlüssel ständig. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Not written, as you chose. Everything stays staged.</source>
        <translation>Wie gewünscht nicht geschrieben. Alles bleibt vorgemerkt.</translation>
    </message>
    <message numerus="yes">
        <source>No answer came, so the outcome of %Ln change(s) is not known. It is checked as soon as the cluster answers. Applying again is safe.</source>
        <translation>
            <numerusform>Es kam keine Antwort, daher ist das Ergebnis von %Ln Änderung unbekannt. Es wird geprüft, sobald der Cluster antwortet. Erneutes Anwenden ist sicher.</numerusform>
            <numerusform>Es kam keine Antwort, daher ist das Ergebnis von %Ln Änderungen unbekannt. Es wird geprüft, sobald der Cluster antwortet. Erneutes Anwenden ist sicher.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln Secret(s) not on disk</source>
        <translation>
            <numerusform>%Ln Secret nicht gesichert</numerusform>
            <numerusform>%Ln Secrets nicht gesichert</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ColumnWords</name>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Writer</source>
        <translation>Schreiber</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>Opens the saved connection with this name.</source>
        <translation>Öffnet die gespeicherte Verbindung mit diesem Namen.</translation>
    </message>
    <message>
        <source>Only shows keys starting with this prefix. Write other bytes as \xNN. Can be repeated.</source>
        <translation>Zeigt nur Schlüssel mit diesem Präfix. Andere Bytes als \xNN schreiben. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Selects this key. Write other bytes as \xNN.</source>
        <translation>Wählt diesen Schlüssel aus. Andere Bytes als \xNN schreiben.</translation>
    </message>
    <message>
        <source>Transport: auto, grpc or gateway.</source>
        <translation>Transport: auto, grpc oder gateway.</translation>
    </message>
    <message>
        <source>API: v3, v2 or auto.</source>
        <translation>API: v3, v2 oder auto.</translation>
    </message>
    <message>
        <source>Path of the cluster behind a proxy, for example /etcd. Not used for gRPC.</source>
        <translation>Pfad des Clusters hinter einem Proxy, z. B. /etcd. Gilt nicht für gRPC.</translation>
    </message>
    <message>
        <source>Replaces /v2 in the paths of the v2 API.</source>
        <translation>Ersetzt /v2 in den Pfaden der v2-API.</translation>
    </message>
    <message>
        <source>Starts a local etcd with sample data. Closing the window deletes it.</source>
        <translation>Startet ein lokales etcd mit Beispieldaten. Beim Schließen des Fensters wird es gelöscht.</translation>
    </message>
    <message>
        <source>Opens this snapshot, or the db file of a stopped member, without a server.</source>
        <translation>Öffnet diesen Snapshot oder die db-Datei eines gestoppten Members, ohne Server.</translation>
    </message>
    <message>
        <source>Theme: system, light or dark.</source>
        <translation>Design: system, light oder dark.</translation>
    </message>
    <message>
        <source>Saves a screenshot to this file once everything is loaded, then quits.</source>
        <translation>Speichert einen Screenshot in dieser Datei, sobald alles geladen ist, und beendet sich.</translation>
    </message>
    <message>
        <source>Window size, for example 1280x800.</source>
        <translation>Fenstergröße, z. B. 1280x800.</translation>
    </message>
    <message>
        <source>Saves timings and event loop gaps to this file (one JSON object per line), then quits.</source>
        <translation>Speichert Zeiten und Pausen der Ereignisschleife in dieser Datei (ein JSON-Objekt je Zeile) und beendet sich.</translation>
    </message>
    <message>
        <source>How long to keep measuring once the keys are live.</source>
        <translation>Wie lange noch gemessen wird, sobald die Schlüssel live sind.</translation>
    </message>
    <message>
        <source>With --measure: types this into the search field.</source>
        <translation>Mit --measure: tippt dies in das Suchfeld.</translation>
    </message>
    <message>
        <source>With --measure: keeps key names in this folder, and measures closing too.</source>
        <translation>Mit --measure: speichert Schlüsselnamen in diesem Ordner und misst auch das Schließen.</translation>
    </message>
    <message>
        <source>With --measure: scrolls and selects in this folder while it writes and deletes test keys there.</source>
        <translation>Mit --measure: scrollt und wählt in diesem Ordner aus, während dort Testschlüssel geschrieben und gelöscht werden.</translation>
    </message>
    <message>
        <source>Opens the folder with this prefix. Can be repeated.</source>
        <translation>Öffnet den Ordner mit diesem Präfix. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Which keys to load: everything, or on-demand (folders when opened, for slow networks and very large clusters).</source>
        <translation>Welche Schlüssel geladen werden: everything oder on-demand (Ordner beim Öffnen, für langsame Netze und sehr große Cluster).</translation>
    </message>
    <message>
        <source>Shows this help.</source>
        <translation>Zeigt diese Hilfe.</translation>
    </message>
    <message>
        <source>Shows the version.</source>
        <translation>Zeigt die Version.</translation>
    </message>
    <message>
        <source>--%1 %2: %3</source>
        <comment>an option, its value, what is wrong</comment>
        <translation>--%1 %2: %3</translation>
    </message>
    <message>
        <source>must start with a slash and not end with one</source>
        <translation>muss mit einem Schrägstrich beginnen und darf nicht damit enden</translation>
    </message>
    <message>
        <source>must be auto, v3 or v2</source>
        <translation>muss auto, v3 oder v2 sein</translation>
    </message>
    <message>
        <source>--version-prefix only works with the v2 API.</source>
        <translation>--version-prefix geht nur mit der v2-API.</translation>
    </message>
    <message>
        <source>--endpoint: %1</source>
        <comment>what is wrong</comment>
        <translation>--endpoint: %1</translation>
    </message>
    <message>
        <source>--playground cannot be used together with --endpoint.</source>
        <translation>--playground geht nicht zusammen mit --endpoint.</translation>
    </message>
    <message>
        <source>--profile needs the name of a connection.</source>
        <translation>--profile braucht den Namen einer Verbindung.</translation>
    </message>
    <message>
        <source>--profile cannot be used together with --endpoint or --playground.</source>
        <translation>--profile geht nicht zusammen mit --endpoint oder --playground.</translation>
    </message>
    <message>
        <source>must be auto, grpc or gateway</source>
        <translation>muss auto, grpc oder gateway sein</translation>
    </message>
    <message>
        <source>must be everything or on-demand</source>
        <translation>muss everything oder on-demand sein</translation>
    </message>
    <message>
        <source>--snapshot needs the name of a file.</source>
        <translation>--snapshot braucht einen Dateinamen.</translation>
    </message>
    <message>
        <source>--snapshot cannot be used together with --%1.</source>
        <translation>--snapshot geht nicht zusammen mit --%1.</translation>
    </message>
    <message>
        <source>--snapshot opens one file, and takes no other argument.</source>
        <translation>--snapshot öffnet eine Datei und nimmt kein weiteres Argument.</translation>
    </message>
    <message>
        <source>must be system, light or dark</source>
        <translation>muss system, light oder dark sein</translation>
    </message>
    <message>
        <source>must be a size like 1280x800</source>
        <translation>muss eine Größe wie 1280x800 sein</translation>
    </message>
    <message>
        <source>--screenshot needs the name of a file.</source>
        <translation>--screenshot braucht einen Dateinamen.</translation>
    </message>
    <message>
        <source>--measure needs the name of a file.</source>
        <translation>--measure braucht einen Dateinamen.</translation>
    </message>
    <message>
        <source>--screenshot cannot be used together with --measure.</source>
        <translation>--screenshot geht nicht zusammen mit --measure.</translation>
    </message>
    <message>
        <source>--%1 needs --endpoint or --playground.</source>
        <translation>--%1 braucht --endpoint oder --playground.</translation>
    </message>
    <message>
        <source>must be a number from 0 to 86400</source>
        <translation>muss eine Zahl von 0 bis 86400 sein</translation>
    </message>
    <message>
        <source>--%1 needs --measure.</source>
        <translation>--%1 braucht --measure.</translation>
    </message>
    <message>
        <source>Only one link can be opened.</source>
        <translation>Es lässt sich nur ein Link öffnen.</translation>
    </message>
    <message>
        <source>A link cannot be used together with --endpoint, --playground, --screenshot or --measure.</source>
        <translation>Ein Link geht nicht zusammen mit --endpoint, --playground, --screenshot oder --measure.</translation>
    </message>
    <message>
        <source>Desktop browser for etcd.</source>
        <translation>Desktop-Browser für etcd.</translation>
    </message>
    <message>
        <source>etcd://host:port/key, or etcds:// for TLS. Asks first, then opens it read-only.</source>
        <translation>etcd://host:port/key, oder etcds:// für TLS. Fragt nach und öffnet dann schreibgeschützt.</translation>
    </message>
    <message>
        <source>%1: %2
Try &apos;%1 --help&apos;.
</source>
        <comment>program, what is wrong</comment>
        <translation>%1: %2
Hilfe: &apos;%1 --help&apos;
</translation>
    </message>
    <message>
        <source>Neither a link nor a file that exists: %1</source>
        <translation>Weder ein Link noch eine vorhandene Datei: %1</translation>
    </message>
    <message>
        <source>Only one file can be opened.</source>
        <translation>Es kann nur eine Datei geöffnet werden.</translation>
    </message>
    <message>
        <source>A file cannot be used together with --%1.</source>
        <translation>Eine Datei kann nicht zusammen mit --%1 verwendet werden.</translation>
    </message>
    <message>
        <source>Opens this cluster: host, host:port or URL, also unix:///path and unixs:///path. Repeat it or use commas for several members.</source>
        <translation>Öffnet diesen Cluster: Host, Host:Port oder URL, auch unix:///Pfad und unixs:///Pfad. Für mehrere Member wiederholen oder mit Kommas trennen.</translation>
    </message>
    <message>
        <source>To open a cluster by its address, put --endpoint before the address.</source>
        <translation>Um einen Cluster per Adresse zu öffnen, setzen Sie --endpoint vor die Adresse.</translation>
    </message>
    <message>
        <source>A snapshot, a data directory, a file or folder of keys, a recording or a file of connections.</source>
        <translation>Ein Snapshot, ein Datenverzeichnis, eine Datei oder ein Ordner mit Schlüsseln, eine Aufzeichnung oder eine Datei mit Verbindungen.</translation>
    </message>
    <message>
        <source>Workspace to show: keys, watch, leases, locks, changes, cluster, usage, access, transfer or log.</source>
        <translation>Anzuzeigender Arbeitsbereich: keys, watch, leases, locks, changes, cluster, usage, access, transfer oder log.</translation>
    </message>
</context>
<context>
    <name>ConnectionTest</name>
    <message>
        <source>This host name was not found.</source>
        <translation>Dieser Hostname wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Nothing is listening on this port.</source>
        <translation>Auf diesem Port lauscht nichts.</translation>
    </message>
    <message>
        <source>This address cannot be reached.</source>
        <translation>Diese Adresse ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>The server did not answer in time.</source>
        <translation>Der Server hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>The server closed the connection without an answer.</source>
        <translation>Der Server hat die Verbindung ohne Antwort geschlossen.</translation>
    </message>
    <message>
        <source>The proxy could not be used.</source>
        <translation>Der Proxy ließ sich nicht nutzen.</translation>
    </message>
    <message>
        <source>This is the peer port of an etcd member.</source>
        <translation>Das ist der Peer-Port eines etcd-Members.</translation>
    </message>
    <message>
        <source>This is etcd, but not its client port.</source>
        <translation>Das ist etcd, aber nicht sein Client-Port.</translation>
    </message>
    <message>
        <source>This server is not etcd.</source>
        <translation>Dieser Server ist kein etcd.</translation>
    </message>
    <message>
        <source>This server does not use HTTP.</source>
        <translation>Dieser Server spricht kein HTTP.</translation>
    </message>
    <message>
        <source>Only HTTP/1.1 gets through, and gRPC needs HTTP/2.</source>
        <translation>Nur HTTP/1.1 kommt durch, gRPC braucht aber HTTP/2.</translation>
    </message>
    <message>
        <source>There is no JSON gateway.</source>
        <translation>Es gibt kein JSON-Gateway.</translation>
    </message>
    <message>
        <source>This etcd does not offer the v2 API.</source>
        <translation>Dieses etcd bietet die v2-API nicht an.</translation>
    </message>
    <message>
        <source>The cluster rejects this user. Either the password is wrong, or the user may not read these keys.</source>
        <translation>Der Cluster weist diesen Benutzer ab. Entweder ist das Passwort falsch, oder er darf diese Schlüssel nicht lesen.</translation>
    </message>
    <message>
        <source>The server does not report its version.</source>
        <translation>Der Server meldet seine Version nicht.</translation>
    </message>
    <message>
        <source>This port only accepts gRPC.</source>
        <translation>Dieser Port nimmt nur gRPC an.</translation>
    </message>
    <message>
        <source>Keys can be read, but live changes do not arrive.</source>
        <translation>Schlüssel sind lesbar, aber Live-Änderungen kommen nicht an.</translation>
    </message>
    <message>
        <source>The user name or password is wrong.</source>
        <translation>Benutzername oder Passwort ist falsch.</translation>
    </message>
    <message>
        <source>This cluster does not use authentication. The user is ignored.</source>
        <translation>Dieser Cluster nutzt keine Authentifizierung. Der Benutzer wird ignoriert.</translation>
    </message>
    <message>
        <source>The cluster requires a user.</source>
        <translation>Der Cluster verlangt einen Benutzer.</translation>
    </message>
    <message>
        <source>Signing in by certificate only works over gRPC.</source>
        <translation>Die Anmeldung per Zertifikat geht nur über gRPC.</translation>
    </message>
    <message>
        <source>This user may not read these keys.</source>
        <translation>Dieser Benutzer darf diese Schlüssel nicht lesen.</translation>
    </message>
    <message>
        <source>The cluster has no leader: too few members are running.</source>
        <translation>Der Cluster hat keinen Leader: Zu wenige Member laufen.</translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation>Dieser Member ist ein Learner. Er liefert keine Schlüssel, bis er hochgestuft wird.</translation>
    </message>
    <message>
        <source>The cluster is not ready.</source>
        <translation>Der Cluster ist nicht bereit.</translation>
    </message>
    <message>
        <source>A TLS file cannot be used.</source>
        <translation>Eine TLS-Datei ist nicht verwendbar.</translation>
    </message>
    <message>
        <source>This port uses plain HTTP, not TLS.</source>
        <translation>Dieser Port nutzt reines HTTP, nicht TLS.</translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation>Die TLS-Verbindung ist gescheitert.</translation>
    </message>
    <message>
        <source>This port uses TLS, not plain HTTP.</source>
        <translation>Dieser Port nutzt TLS, nicht reines HTTP.</translation>
    </message>
    <message>
        <source>Check the spelling, and check that your network or VPN is connected.</source>
        <translation>Prüfen Sie die Schreibweise und ob Netzwerk oder VPN verbunden sind.</translation>
    </message>
    <message>
        <source>Check the port, and check that the member is running.</source>
        <translation>Prüfen Sie den Port und ob der Member läuft.</translation>
    </message>
    <message>
        <source>Check the network or VPN.</source>
        <translation>Prüfen Sie Netzwerk oder VPN.</translation>
    </message>
    <message>
        <source>Check the address, the network and any firewall, or allow more time.</source>
        <translation>Prüfen Sie Adresse, Netzwerk und Firewall, oder erhöhen Sie den Timeout.</translation>
    </message>
    <message>
        <source>Try https://, or check the server&apos;s log.</source>
        <translation>Versuchen Sie https://, oder prüfen Sie das Log des Servers.</translation>
    </message>
    <message>
        <source>Check the proxy, or turn it off for this connection.</source>
        <translation>Prüfen Sie den Proxy, oder schalten Sie ihn für diese Verbindung ab.</translation>
    </message>
    <message>
        <source>Use the client port, usually 2379.</source>
        <translation>Verwenden Sie den Client-Port, meist 2379.</translation>
    </message>
    <message>
        <source>Check the address and port.</source>
        <translation>Prüfen Sie Adresse und Port.</translation>
    </message>
    <message>
        <source>Allow HTTP/2, or choose the JSON gateway as the transport.</source>
        <translation>Erlauben Sie HTTP/2, oder wählen Sie das JSON-Gateway als Transport.</translation>
    </message>
    <message>
        <source>Choose gRPC as the transport.</source>
        <translation>Wählen Sie gRPC als Transport.</translation>
    </message>
    <message>
        <source>Choose the v3 API. On etcd 3.4 and 3.5 you can also start the members with --enable-v2.</source>
        <translation>Wählen Sie die v3-API. Bei etcd 3.4 und 3.5 können Sie die Member auch mit --enable-v2 starten.</translation>
    </message>
    <message>
        <source>Enter the user and password again, or enter the prefixes this user may read.</source>
        <translation>Geben Sie Benutzer und Passwort erneut ein, oder die Präfixe, die dieser Benutzer lesen darf.</translation>
    </message>
    <message>
        <source>For the v2 API, the JSON gateway and the version, also add the address in --listen-client-http-urls as an endpoint.</source>
        <translation>Tragen Sie für v2-API, JSON-Gateway und Version auch die Adresse aus --listen-client-http-urls als Endpunkt ein.</translation>
    </message>
    <message>
        <source>A proxy is buffering. For nginx, set “proxy_buffering off;”. Until then, keys are reloaded every few seconds.</source>
        <translation>Ein Proxy puffert. Setzen Sie bei nginx „proxy_buffering off;“. Bis dahin werden die Schlüssel alle paar Sekunden neu geladen.</translation>
    </message>
    <message>
        <source>Enter both again. etcd does not say which one is wrong.</source>
        <translation>Geben Sie beides erneut ein. etcd sagt nicht, was davon falsch ist.</translation>
    </message>
    <message>
        <source>Remove the user, or turn on authentication in the cluster.</source>
        <translation>Entfernen Sie den Benutzer, oder schalten Sie im Cluster die Authentifizierung ein.</translation>
    </message>
    <message>
        <source>Enter a user and password, or use a client certificate whose common name is a user.</source>
        <translation>Geben Sie Benutzer und Passwort ein, oder verwenden Sie ein Client-Zertifikat, dessen Common Name ein Benutzer ist.</translation>
    </message>
    <message>
        <source>Choose gRPC as the transport, or enter a user and password.</source>
        <translation>Wählen Sie gRPC als Transport, oder geben Sie Benutzer und Passwort ein.</translation>
    </message>
    <message>
        <source>Enter the prefixes this user may read, or ask for a role.</source>
        <translation>Geben Sie die Präfixe ein, die dieser Benutzer lesen darf, oder bitten Sie um eine Rolle.</translation>
    </message>
    <message>
        <source>Check the members. A majority must be running and connected to each other.</source>
        <translation>Prüfen Sie die Member. Eine Mehrheit muss laufen und untereinander verbunden sein.</translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member.</source>
        <translation>Tragen Sie die Adresse eines anderen Members ein, oder stufen Sie diesen hoch.</translation>
    </message>
    <message>
        <source>Try again in a moment.</source>
        <translation>Versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>Use http:// instead of https://, or ask why the cluster is not encrypted.</source>
        <translation>Verwenden Sie http:// statt https://, oder fragen Sie nach, warum der Cluster unverschlüsselt ist.</translation>
    </message>
    <message>
        <source>Use https:// instead of http://.</source>
        <translation>Verwenden Sie https:// statt http://.</translation>
    </message>
    <message>
        <source>Edit the connection and choose another file under TLS.</source>
        <translation>Bearbeiten Sie die Verbindung und wählen Sie unter „TLS“ eine andere Datei.</translation>
    </message>
    <message>
        <source>Tunnel</source>
        <translation>Tunnel</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>TCP connection</source>
        <translation>TCP-Verbindung</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>Anmeldung</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Live changes</source>
        <translation>Live-Änderungen</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>passed, with a warning</source>
        <translation>OK, mit Warnung</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ausgelassen</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2-API</translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation>%1 und v2-API</translation>
    </message>
    <message>
        <source>etcd %1</source>
        <translation>etcd %1</translation>
    </message>
    <message>
        <source>The socket cannot be opened.</source>
        <translation>Der Socket lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong or has expired.</source>
        <translation>Der Cluster lehnt das Token ab. Es ist falsch oder abgelaufen.</translation>
    </message>
    <message>
        <source>Check the path and your permissions, and check that the member is running.</source>
        <translation>Prüfen Sie den Pfad, Ihre Rechte und ob der Member läuft.</translation>
    </message>
    <message>
        <source>Get a new token, and enter it in the connection.</source>
        <translation>Besorgen Sie ein neues Token und tragen Sie es in die Verbindung ein.</translation>
    </message>
</context>
<context>
    <name>CopiedManifests</name>
    <message>
        <source>%1 is not a Kubernetes object.</source>
        <translation>%1 ist kein Kubernetes-Objekt.</translation>
    </message>
    <message>
        <source>%1 cannot be decoded: %2.</source>
        <translation>%1 lässt sich nicht dekodieren: %2.</translation>
    </message>
    <message>
        <source>The kind of %1 is not known, so its fields have no names.</source>
        <translation>Die Art von %1 ist unbekannt, daher haben die Felder keine Namen.</translation>
    </message>
    <message>
        <source>Nothing was copied: the text has more than 32 MiB</source>
        <translation>Nichts kopiert: Der Text hat mehr als 32 MiB</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>Es wurde nichts kopiert. %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s) copied, with the values of Secrets.</source>
        <translation>
            <numerusform>%Ln Manifest kopiert, mit den Werten des Secrets.</numerusform>
            <numerusform>%Ln Manifeste kopiert, mit den Werten von Secrets.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s) copied.</source>
        <translation>
            <numerusform>%Ln Manifest kopiert.</numerusform>
            <numerusform>%Ln Manifeste kopiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) skipped: %1</source>
        <translation>
            <numerusform>%Ln Schlüssel übersprungen: %1</numerusform>
            <numerusform>%Ln Schlüssel übersprungen. Der erste: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Not kept as stored: %1.</source>
        <translation>Nicht wie gespeichert erhalten: %1.</translation>
    </message>
    <message>
        <source>Use kubectl apply --server-side.</source>
        <translation>Verwenden Sie kubectl apply --server-side.</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Weggelassen: %1.</translation>
    </message>
</context>
<context>
    <name>CredentialText</name>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <comment>after “in” or before “ago”</comment>
        <translation>
            <numerusform>%Ln Tag</numerusform>
            <numerusform>%Ln Tagen</numerusform>
        </translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>vor %1 abgelaufen</translation>
    </message>
    <message>
        <source>begins in %1</source>
        <translation>beginnt in %1</translation>
    </message>
    <message>
        <source>expires in %1</source>
        <translation>läuft in %1 ab</translation>
    </message>
    <message>
        <source>Validity</source>
        <translation>Gültigkeit</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>Gültig ab</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>of an unknown type</source>
        <translation>unbekannter Typ</translation>
    </message>
    <message>
        <source>%1, %2 bits</source>
        <translation>%1, %2 Bit</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Inhaber</translation>
    </message>
    <message>
        <source>Issuer</source>
        <translation>Aussteller</translation>
    </message>
    <message>
        <source>Alt. names</source>
        <translation>Alt. Namen</translation>
    </message>
    <message>
        <source>Used for</source>
        <translation>Verwendung</translation>
    </message>
    <message>
        <source>signing certificates (CA)</source>
        <translation>Zertifikate signieren (CA)</translation>
    </message>
    <message>
        <source>TLS servers</source>
        <translation>TLS-Server</translation>
    </message>
    <message>
        <source>TLS clients</source>
        <translation>TLS-Clients</translation>
    </message>
    <message>
        <source>Public key</source>
        <translation>Public Key</translation>
    </message>
    <message>
        <source>Serial number</source>
        <translation>Seriennummer</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>Other content</source>
        <translation>Anderer Inhalt</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>not shown in this view</source>
        <translation>in dieser Ansicht nicht gezeigt</translation>
    </message>
    <message>
        <source>Certificate %1 of %2</source>
        <translation>Zertifikat %1 von %2</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>damaged or incomplete</source>
        <translation>beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>Certificate %1 cannot be read.</source>
        <translation>Zertifikat %1 ist nicht lesbar.</translation>
    </message>
    <message>
        <source>The certificate cannot be read.</source>
        <translation>Das Zertifikat ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Certificate %1 has expired.</source>
        <translation>Zertifikat %1 ist abgelaufen.</translation>
    </message>
    <message>
        <source>The certificate has expired.</source>
        <translation>Das Zertifikat ist abgelaufen.</translation>
    </message>
    <message>
        <source>Certificate %1 is not valid yet.</source>
        <translation>Zertifikat %1 ist noch nicht gültig.</translation>
    </message>
    <message>
        <source>The certificate is not valid yet.</source>
        <translation>Das Zertifikat ist noch nicht gültig.</translation>
    </message>
    <message>
        <source>Issued</source>
        <translation>Ausgestellt</translation>
    </message>
    <message>
        <source>Header</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Claims</source>
        <translation>Claims</translation>
    </message>
    <message>
        <source>The signature is not checked. Anybody could have written these claims.</source>
        <translation>Die Signatur wird nicht geprüft. Diese Claims könnte jeder geschrieben haben.</translation>
    </message>
    <message>
        <source>This token has no signature. Anybody could have written these claims.</source>
        <translation>Dieses Token hat keine Signatur. Diese Claims könnte jeder geschrieben haben.</translation>
    </message>
    <message>
        <source>The token has expired.</source>
        <translation>Das Token ist abgelaufen.</translation>
    </message>
    <message>
        <source>The token is not valid yet.</source>
        <translation>Das Token ist noch nicht gültig.</translation>
    </message>
</context>
<context>
    <name>CulpritText</name>
    <message>
        <source>Current values fill %1.</source>
        <translation>Aktuelle Werte belegen %1.</translation>
    </message>
    <message>
        <source>Current values in %2 fill %1.</source>
        <translation>Aktuelle Werte in %2 belegen %1.</translation>
    </message>
    <message>
        <source>The value of %2 fills %1.</source>
        <translation>Der Wert von %2 belegt %1.</translation>
    </message>
    <message>
        <source>The %3 %2 fills %1.</source>
        <translation>%3 %2 belegt %1.</translation>
    </message>
    <message>
        <source>Old revisions fill %1.</source>
        <translation>Alte Revisionen belegen %1.</translation>
    </message>
    <message>
        <source>Old revisions in %2 fill %1.</source>
        <translation>Alte Revisionen in %2 belegen %1.</translation>
    </message>
    <message>
        <source>Old revisions of %2 fill %1.</source>
        <translation>Alte Revisionen von %2 belegen %1.</translation>
    </message>
    <message>
        <source>Old revisions of the %3 %2 fill %1.</source>
        <translation>Alte Revisionen von %3 %2 belegen %1.</translation>
    </message>
    <message>
        <source>Deleted keys fill %1.</source>
        <translation>Gelöschte Schlüssel belegen %1.</translation>
    </message>
    <message>
        <source>Deleted keys in %2 fill %1.</source>
        <translation>Gelöschte Schlüssel in %2 belegen %1.</translation>
    </message>
    <message>
        <source>The deleted key %2 fills %1.</source>
        <translation>Der gelöschte Schlüssel %2 belegt %1.</translation>
    </message>
    <message>
        <source>The deleted %3 %2 fills %1.</source>
        <translation>%3 %2 (gelöscht) belegt %1.</translation>
    </message>
    <message>
        <source>Many small keys fill %1.</source>
        <translation>Viele kleine Schlüssel belegen %1.</translation>
    </message>
    <message>
        <source>Many small keys in %2 fill %1.</source>
        <translation>Viele kleine Schlüssel in %2 belegen %1.</translation>
    </message>
    <message>
        <source>The overhead of %2 fills %1.</source>
        <translation>Der Overhead von %2 belegt %1.</translation>
    </message>
    <message>
        <source>Free pages take %1.</source>
        <translation>Freie Seiten belegen %1.</translation>
    </message>
    <message>
        <source>about %1 of what was counted</source>
        <translation>etwa %1 des Gezählten</translation>
    </message>
    <message>
        <source>%1 of the database</source>
        <translation>%1 der Datenbank</translation>
    </message>
    <message>
        <source>about %1 of the database</source>
        <translation>etwa %1 der Datenbank</translation>
    </message>
    <message>
        <source>Nothing stands out.</source>
        <translation>Nichts fällt auf.</translation>
    </message>
    <message>
        <source>Nothing stands out. The database uses %1 of its quota.</source>
        <translation>Nichts fällt auf. Die Datenbank nutzt %1 ihrer Quota.</translation>
    </message>
    <message>
        <source>What is not counted here takes %1.</source>
        <translation>Was hier nicht gezählt ist, belegt %1.</translation>
    </message>
    <message>
        <source>The estimate cannot explain %1. That may be deleted keys, or room that a compaction has just freed.</source>
        <translation>Die Schätzung erklärt %1 nicht. Das können gelöschte Schlüssel sein oder Platz, den eine Kompaktierung gerade freigegeben hat.</translation>
    </message>
    <message>
        <source>%1 (with overhead)</source>
        <translation>%1 (mit Overhead)</translation>
    </message>
</context>
<context>
    <name>DecodingText</name>
    <message>
        <source>unexpected end</source>
        <translation>unerwartetes Ende</translation>
    </message>
    <message>
        <source>value expected</source>
        <translation>Wert erwartet</translation>
    </message>
    <message>
        <source>name in quotation marks expected</source>
        <translation>Name in Anführungszeichen erwartet</translation>
    </message>
    <message>
        <source>colon expected</source>
        <translation>Doppelpunkt erwartet</translation>
    </message>
    <message>
        <source>comma or closing bracket expected</source>
        <translation>Komma oder schließende Klammer erwartet</translation>
    </message>
    <message>
        <source>extra text after the end</source>
        <translation>weiterer Text nach dem Ende</translation>
    </message>
    <message>
        <source>control character in a string</source>
        <translation>Steuerzeichen in einem String</translation>
    </message>
    <message>
        <source>invalid escape</source>
        <translation>ungültige Escape-Sequenz</translation>
    </message>
    <message>
        <source>not UTF-8</source>
        <translation>kein UTF-8</translation>
    </message>
    <message>
        <source>invalid number</source>
        <translation>ungültige Zahl</translation>
    </message>
    <message>
        <source>nested too deeply to format</source>
        <translation>zum Formatieren zu tief verschachtelt</translation>
    </message>
    <message>
        <source>repeats its own parts too often</source>
        <translation>wiederholt eigene Teile zu oft</translation>
    </message>
    <message>
        <source>unknown type</source>
        <translation>unbekannter Typ</translation>
    </message>
    <message>
        <source>invalid length or offset</source>
        <translation>Länge oder Offset ungültig</translation>
    </message>
    <message>
        <source>malformed</source>
        <translation>fehlerhaft</translation>
    </message>
    <message>
        <source>%1 cannot store %2 here</source>
        <translation>%1 kann %2 hier nicht speichern</translation>
    </message>
    <message>
        <source>only single numbers and texts can be changed safely in this %1 value</source>
        <translation>in diesem %1-Wert lassen sich nur einzelne Zahlen und Texte sicher ändern</translation>
    </message>
    <message>
        <source>this list, object or text stands in two or more places of the %1 value</source>
        <translation>diese Liste, dieses Objekt oder dieser Text steht an mehreren Stellen des %1-Werts</translation>
    </message>
    <message>
        <source>“%1” is not a number</source>
        <translation>„%1“ ist keine Zahl</translation>
    </message>
    <message>
        <source>%1 is read-only here</source>
        <translation>%1 ist hier schreibgeschützt</translation>
    </message>
    <message>
        <source>line %1, column %2</source>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
    <message>
        <source>byte %1</source>
        <translation>Byte %1</translation>
    </message>
    <message>
        <source>The schema cannot be used: %1</source>
        <translation>Das Schema ist nicht verwendbar: %1</translation>
    </message>
    <message>
        <source>This %1 value is not decoded, because it repeats its own parts too often.</source>
        <translation>Dieser %1-Wert wird nicht dekodiert, da er eigene Teile zu oft wiederholt.</translation>
    </message>
    <message>
        <source>This %1 value is %2. Decoding stopped at %3.</source>
        <translation>Dieser %1-Wert ist %2. Das Dekodieren stoppte bei %3.</translation>
    </message>
    <message>
        <source>Not valid %1 (%2: %3).</source>
        <translation>Kein gültiges %1 (%2: %3).</translation>
    </message>
    <message>
        <source>No longer valid %1: %2 (%3)</source>
        <translation>Kein gültiges %1 mehr: %2 (%3)</translation>
    </message>
    <message>
        <source>Cannot be saved: %1 (%2)</source>
        <translation>Nicht speicherbar: %1 (%2)</translation>
    </message>
    <message>
        <source>Cannot be saved: %1</source>
        <translation>Nicht speicherbar: %1</translation>
    </message>
    <message>
        <source>“%1” is not a whole number</source>
        <translation>„%1“ ist keine ganze Zahl</translation>
    </message>
    <message>
        <source>“%1” is neither true nor false</source>
        <translation>„%1“ ist weder true noch false</translation>
    </message>
    <message>
        <source>%1 does not fit the narrow float that is stored here; type fewer digits, or float64(%1) to change its type</source>
        <translation>%1 passt nicht in die kurze Gleitkommazahl, die hier gespeichert ist; geben Sie weniger Stellen ein, oder float64(%1), um den Typ zu ändern</translation>
    </message>
    <message>
        <source>Not inserted at %1: %2 does not have the character %3.</source>
        <translation>Nicht eingefügt in %1: %2 kennt das Zeichen %3 nicht.</translation>
    </message>
    <message>
        <source>too large to format (the limit is %1)</source>
        <translation>zu groß zum Formatieren (die Grenze ist %1)</translation>
    </message>
    <message>
        <source>too large to format (the limits are %1 and %2 items)</source>
        <translation>zu groß zum Formatieren (die Grenzen sind %1 und %2 Elemente)</translation>
    </message>
    <message>
        <source>This Kubernetes object ends with a line feed, such as etcdctl prints after a value. An API server cannot read it.</source>
        <translation>Dieses Kubernetes-Objekt endet mit einem Zeilenumbruch, wie ihn etcdctl nach einem Wert ausgibt. Ein API-Server kann es nicht lesen.</translation>
    </message>
    <message>
        <source>“%1” is not a quantity; write a number such as 2, 0.5, 500m, 128Mi or 1G</source>
        <translation>„%1“ ist keine Mengenangabe; schreiben Sie eine Zahl wie 2, 0.5, 500m, 128Mi oder 1G</translation>
    </message>
    <message>
        <source>“%1” is not a quantity; write %2 or %3</source>
        <translation>„%1“ ist keine Mengenangabe; schreiben Sie %2 oder %3</translation>
    </message>
    <message>
        <source>apiVersion or kind is missing</source>
        <translation>apiVersion oder kind fehlt</translation>
    </message>
    <message>
        <source>“%1” is not a time; write it like 2026-01-31T12:00:00Z</source>
        <translation>„%1“ ist keine Zeitangabe; schreiben Sie sie wie 2026-01-31T12:00:00Z</translation>
    </message>
    <message>
        <source>the field is stored with another type than it has</source>
        <translation>das Feld ist mit einem anderen Typ gespeichert, als es hat</translation>
    </message>
    <message>
        <source>the field %1 is known only by its number; change it in the format “Kubernetes Fields”</source>
        <translation>vom Feld %1 ist nur die Nummer bekannt; ändern Sie es im Format „Kubernetes-Felder“</translation>
    </message>
    <message>
        <source>this field holds bytes, which are written in Base64</source>
        <translation>dieses Feld enthält Bytes, die in Base64 geschrieben werden</translation>
    </message>
    <message>
        <source>text expected</source>
        <translation>Text erwartet</translation>
    </message>
    <message>
        <source>list expected</source>
        <translation>Liste erwartet</translation>
    </message>
    <message>
        <source>names with values expected</source>
        <translation>Namen mit Werten erwartet</translation>
    </message>
    <message>
        <source>there is no field “%1” here</source>
        <translation>hier gibt es kein Feld „%1“</translation>
    </message>
    <message>
        <source>“%1” occurs twice</source>
        <translation>„%1“ kommt zweimal vor</translation>
    </message>
    <message>
        <source>the %1 of a stored object cannot be changed</source>
        <translation>%1 eines gespeicherten Objekts kann nicht geändert werden</translation>
    </message>
    <message>
        <source>%1 may be read as another type than you mean; write &quot;%1&quot; if it is a text</source>
        <translation>%1 wird womöglich als anderer Typ gelesen als gemeint; schreiben Sie &quot;%1&quot;, wenn es ein Text ist</translation>
    </message>
    <message>
        <source>%1, byte %2</source>
        <translation>%1, Byte %2</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>verschlüsselt mit %1</translation>
    </message>
    <message>
        <source>Not a valid Kubernetes object (%1: %2).</source>
        <translation>Kein gültiges Kubernetes-Objekt (%1: %2).</translation>
    </message>
</context>
<context>
    <name>DiffRows</name>
    <message>
        <source>%1–%2</source>
        <translation>%1–%2</translation>
    </message>
    <message>
        <source>new line %1</source>
        <translation>neue Zeile %1</translation>
    </message>
    <message>
        <source>new lines %1</source>
        <translation>neue Zeilen %1</translation>
    </message>
    <message>
        <source>removed line %1</source>
        <translation>entfernte Zeile %1</translation>
    </message>
    <message>
        <source>removed lines %1</source>
        <translation>entfernte Zeilen %1</translation>
    </message>
    <message>
        <source>lines %1 → %2</source>
        <comment>line numbers before and after</comment>
        <translation>Zeilen %1 → %2</translation>
    </message>
    <message>
        <source>no line break at the end</source>
        <translation>kein Zeilenumbruch am Ende</translation>
    </message>
    <message>
        <source>%1 more not shown</source>
        <translation>%1 weitere nicht gezeigt</translation>
    </message>
    <message>
        <source>%1 unchanged</source>
        <translation>%1 unverändert</translation>
    </message>
    <message>
        <source>%1 (formatted from %2)</source>
        <translation>%1 (formatiert aus %2)</translation>
    </message>
    <message>
        <source>Only the first %1 lines of the difference are shown.</source>
        <translation>Nur die ersten %1 Zeilen des Unterschieds werden angezeigt.</translation>
    </message>
</context>
<context>
    <name>EffectText</name>
    <message>
        <source>%1 (encrypted with %2)</source>
        <translation>%1 (verschlüsselt mit %2)</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a key, and the object in it</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>The new value is not an object as the API server stores it. If the API server cannot read it, listing this kind of object fails until the key is mended or deleted.</source>
        <translation>Der neue Wert ist kein Objekt, wie es der API-Server speichert. Kann der API-Server ihn nicht lesen, schlägt das Auflisten dieser Objektart fehl, bis der Schlüssel repariert oder gelöscht ist.</translation>
    </message>
    <message>
        <source>This value can be decrypted only under the name that it was stored with, and only with the same encryption key. Otherwise listing this kind of object fails until the key is deleted.</source>
        <translation>Dieser Wert lässt sich nur unter dem Namen entschlüsseln, unter dem er gespeichert wurde, und nur mit demselben Chiffrierschlüssel. Sonst schlägt das Auflisten dieser Objektart fehl, bis der Schlüssel gelöscht ist.</translation>
    </message>
    <message>
        <source>The name inside the object differs from the key. The API server goes by the name inside, and takes this for the original. Deleting the key later, also with Undo, announces the original as deleted, and controllers remove what belongs to it.</source>
        <translation>Der Name im Objekt weicht vom Schlüssel ab. Der API-Server richtet sich nach dem Namen im Objekt und hält dies für das Original. Wird der Schlüssel später gelöscht, auch mit „Rückgängig“, meldet er das Original als gelöscht, und Controller entfernen, was dazugehört.</translation>
    </message>
    <message>
        <source>The name inside cannot be checked. Under another name than its own, the API server takes this for the original, and deleting it later, also with Undo, announces the original as deleted. Without the same encryption key, listing this kind of object fails.</source>
        <translation>Der Name im Objekt lässt sich nicht prüfen. Unter einem fremden Namen hält der API-Server dies für das Original; wird es später gelöscht, auch mit „Rückgängig“, meldet er das Original als gelöscht. Ohne denselben Chiffrierschlüssel schlägt das Auflisten dieser Objektart fehl.</translation>
    </message>
    <message>
        <source>The name inside the object differs from the key. The API server announces the original as deleted, and controllers remove what belongs to it.</source>
        <translation>Der Name im Objekt weicht vom Schlüssel ab. Der API-Server meldet das Original als gelöscht, und Controller entfernen, was dazugehört.</translation>
    </message>
    <message>
        <source>etcd deletes the object when its time is up, without waiting for finalizers, unless the API server writes it again before.</source>
        <translation>etcd löscht das Objekt nach Ablauf seiner Zeit, ohne auf Finalizer zu warten, sofern der API-Server es nicht vorher neu schreibt.</translation>
    </message>
    <message>
        <source>The API server serves the change without validating it, and controllers act on it. If it cannot read a field, listing this kind of object fails.</source>
        <translation>Der API-Server liefert die Änderung ungeprüft aus, und Controller handeln danach. Kann er ein Feld nicht lesen, schlägt das Auflisten dieser Objektart fehl.</translation>
    </message>
    <message>
        <source>The API server serves the object without validating it, and controllers act on it.</source>
        <translation>Der API-Server liefert das Objekt ungeprüft aus, und Controller handeln danach.</translation>
    </message>
    <message>
        <source>The object no longer expires. It stays until somebody deletes it.</source>
        <translation>Das Objekt läuft nicht mehr ab. Es bleibt, bis jemand es löscht.</translation>
    </message>
    <message>
        <source>An API server sees only the keys below its prefix, usually /registry/. There, kubectl is the safe way.</source>
        <translation>Ein API-Server sieht nur die Schlüssel unter seinem Präfix, meist /registry/. Dort ist kubectl der sichere Weg.</translation>
    </message>
    <message>
        <source>If the API server can decrypt the value, it announces the object inside as deleted, without waiting for finalizers, and controllers remove what belongs to it. If it cannot, deleting the key is the way to make listing work again.</source>
        <translation>Kann der API-Server den Wert entschlüsseln, meldet er das Objekt darin als gelöscht, ohne auf Finalizer zu warten, und Controller entfernen, was dazugehört. Kann er es nicht, ist das Löschen des Schlüssels der Weg, das Auflisten wieder möglich zu machen.</translation>
    </message>
    <message>
        <source>This is not where an API server usually keeps its objects. The following holds only if one uses this prefix.</source>
        <translation>Hier legt ein API-Server seine Objekte üblicherweise nicht ab. Das Folgende gilt nur, wenn einer dieses Präfix verwendet.</translation>
    </message>
    <message>
        <source>If deleting a copy takes the original off the lists, write the same bytes to the original&apos;s key again. Then it is listed again.</source>
        <translation>Verschwindet das Original durch das Löschen einer Kopie aus den Listen, schreiben Sie dieselben Bytes erneut in den Schlüssel des Originals. Dann wird es wieder aufgelistet.</translation>
    </message>
    <message>
        <source>The API server reuses the lease of Events for a while. Until it takes another, new Events may fail.</source>
        <translation>Der API-Server verwendet die Lease von Events eine Zeit lang weiter. Bis er eine andere nimmt, können neue Events fehlschlagen.</translation>
    </message>
    <message>
        <source>Not all keys were examined, so there may be more. Your answer holds for them too, but a copy or an import asks again if it finds worse.</source>
        <translation>Nicht alle Schlüssel wurden geprüft, es können also mehr sein. Ihre Antwort gilt auch für sie; beim Kopieren und Importieren wird aber erneut gefragt, wenn sich Schlimmeres findet.</translation>
    </message>
    <message>
        <source>The API server announces the object as deleted, without waiting for finalizers. Controllers remove what belongs to it, and Undo does not create that again.</source>
        <translation>Der API-Server meldet das Objekt als gelöscht, ohne auf Finalizer zu warten. Controller entfernen, was dazugehört, und „Rückgängig“ legt das nicht wieder an.</translation>
    </message>
    <message>
        <source>The stored object is encrypted, and the new one is not. Whoever reads etcd or a snapshot can read it. If the API server accepts only encrypted objects of this kind, listing them fails.</source>
        <translation>Das gespeicherte Objekt ist verschlüsselt, das neue nicht. Wer etcd oder einen Snapshot liest, kann es lesen. Nimmt der API-Server von dieser Art nur verschlüsselte Objekte an, schlägt ihr Auflisten fehl.</translation>
    </message>
    <message>
        <source>The chosen EncryptionConfiguration does not decrypt this value. If the API server uses that file, listing this kind of object fails, and deleting the key mends that. If it has another key that fits, it announces the object as deleted, and controllers remove what belongs to it.</source>
        <translation>Die gewählte EncryptionConfiguration entschlüsselt diesen Wert nicht. Verwendet der API-Server diese Datei, schlägt das Auflisten dieser Objektart fehl, und das Löschen behebt das. Kann er den Wert doch entschlüsseln, meldet er das Objekt als gelöscht, und Controller entfernen, was dazugehört.</translation>
    </message>
</context>
<context>
    <name>EncryptionText</name>
    <message>
        <source>This object is encrypted, but damaged: the name of its key is missing.</source>
        <translation>Dieses Objekt ist verschlüsselt, aber beschädigt: Der Name seines Schlüssels fehlt.</translation>
    </message>
    <message>
        <source>This object is encrypted with %1. Reading it needs the API server&apos;s EncryptionConfiguration.</source>
        <translation>Dieses Objekt ist mit %1 verschlüsselt. Zum Lesen ist die EncryptionConfiguration des API-Servers nötig.</translation>
    </message>
    <message>
        <source>This object is encrypted with %1. The EncryptionConfiguration has no such key; an older or newer one may have it.</source>
        <translation>Dieses Objekt ist mit %1 verschlüsselt. Die EncryptionConfiguration enthält diesen Schlüssel nicht; vielleicht steht er in einer älteren oder neueren.</translation>
    </message>
    <message>
        <source>This object is encrypted through the KMS plugin “%1”. Only that key management service can decrypt it.</source>
        <translation>Dieses Objekt ist über das KMS-Plugin „%1“ verschlüsselt. Nur dieser Dienst kann es entschlüsseln.</translation>
    </message>
    <message>
        <source>The key %1 does not decrypt this object. Another key had the same name, the value is damaged, or it was copied from another place in etcd.</source>
        <translation>Der Schlüssel %1 entschlüsselt dieses Objekt nicht. Ein anderer Schlüssel hatte denselben Namen, der Wert ist beschädigt, oder er wurde von einer anderen Stelle in etcd kopiert.</translation>
    </message>
    <message>
        <source>The key %1 does not decrypt this object. Another key had the same name, or the value is damaged.</source>
        <translation>Der Schlüssel %1 entschlüsselt dieses Objekt nicht. Ein anderer Schlüssel hatte denselben Namen, oder der Wert ist beschädigt.</translation>
    </message>
    <message>
        <source>It has far more entries than an EncryptionConfiguration has.</source>
        <translation>Die Datei hat weit mehr Einträge als eine EncryptionConfiguration.</translation>
    </message>
    <message>
        <source>It is not valid YAML or JSON (line %1: %2).</source>
        <translation>Die Datei ist kein gültiges YAML oder JSON (Zeile %1: %2).</translation>
    </message>
    <message>
        <source>It does not say “kind: EncryptionConfiguration”. Choose the file that the API server gets with --encryption-provider-config.</source>
        <translation>In der Datei fehlt „kind: EncryptionConfiguration“. Wählen Sie die Datei, die der API-Server mit --encryption-provider-config erhält.</translation>
    </message>
    <message>
        <source>Its kind is %1, not EncryptionConfiguration. Choose the file that the API server gets with --encryption-provider-config.</source>
        <translation>Die Datei hat die Art %1, nicht EncryptionConfiguration. Wählen Sie die Datei, die der API-Server mit --encryption-provider-config erhält.</translation>
    </message>
    <message>
        <source>At line %1, a list of providers is expected: aescbc, aesgcm, secretbox, kms or identity.</source>
        <translation>In Zeile %1 wird eine Liste von Providern erwartet: aescbc, aesgcm, secretbox, kms oder identity.</translation>
    </message>
    <message>
        <source>At line %1, “%2” is missing or has the wrong form.</source>
        <translation>In Zeile %1 fehlt „%2“ oder hat die falsche Form.</translation>
    </message>
    <message>
        <source>The secret in line %1 is not the Base64 of 32 bytes.</source>
        <translation>Das Feld „secret“ in Zeile %1 enthält nicht 32 Bytes in Base64.</translation>
    </message>
    <message>
        <source>The secret in line %1 is not the Base64 of 16, 24 or 32 bytes.</source>
        <translation>Das Feld „secret“ in Zeile %1 enthält nicht 16, 24 oder 32 Bytes in Base64.</translation>
    </message>
    <message>
        <source>It has no key, so an API server with this file encrypts nothing.</source>
        <translation>Die Datei enthält keinen Schlüssel; ein API-Server verschlüsselt mit ihr also nichts.</translation>
    </message>
    <message>
        <source>%1 cannot be used for decrypting. %2</source>
        <translation>%1 eignet sich nicht zum Entschlüsseln. %2</translation>
    </message>
    <message>
        <source>Choose EncryptionConfiguration…</source>
        <translation>EncryptionConfiguration wählen…</translation>
    </message>
</context>
<context>
    <name>Environment</name>
    <message>
        <source>Not specified</source>
        <translation>Keine Angabe</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>Entwicklung</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Eigene</translation>
    </message>
    <message>
        <source>DEV</source>
        <comment>label of a development cluster</comment>
        <translation>DEV</translation>
    </message>
    <message>
        <source>TEST</source>
        <comment>label of a test cluster</comment>
        <translation>TEST</translation>
    </message>
    <message>
        <source>PROD</source>
        <comment>label of a production cluster</comment>
        <translation>PROD</translation>
    </message>
    <message>
        <source>CUSTOM</source>
        <comment>label of a cluster of a kind of its own</comment>
        <translation>EIGENE</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>A directory with this name already exists.</source>
        <translation>Ein Verzeichnis dieses Namens existiert bereits.</translation>
    </message>
    <message>
        <source>Part of this path is a key, not a directory.</source>
        <translation>Ein Teil dieses Pfads ist ein Schlüssel, kein Verzeichnis.</translation>
    </message>
    <message>
        <source>The directory is not empty. It has hidden keys (names starting with “_”) or new keys.</source>
        <translation>Das Verzeichnis ist nicht leer. Es enthält versteckte (Namen mit „_“ am Anfang) oder neue Schlüssel.</translation>
    </message>
    <message>
        <source>The cluster cannot be reached.</source>
        <translation>Der Cluster ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation>Die TLS-Verbindung ist gescheitert.</translation>
    </message>
    <message>
        <source>The cluster did not answer in time.</source>
        <translation>Der Cluster hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation>Der Cluster verlangt Benutzername und Passwort.</translation>
    </message>
    <message>
        <source>This user is not allowed to do that.</source>
        <translation>Dieser Benutzer darf das nicht.</translation>
    </message>
    <message>
        <source>It does not exist.</source>
        <translation>Der Eintrag existiert nicht.</translation>
    </message>
    <message>
        <source>It already exists.</source>
        <translation>Der Eintrag existiert bereits.</translation>
    </message>
    <message>
        <source>Somebody else changed it first.</source>
        <translation>Jemand anderes hat den Eintrag vorher geändert.</translation>
    </message>
    <message>
        <source>This revision has been compacted.</source>
        <translation>Diese Revision wurde kompaktiert.</translation>
    </message>
    <message>
        <source>The cluster has no leader or is not ready.</source>
        <translation>Der Cluster hat keinen Leader oder ist nicht bereit.</translation>
    </message>
    <message>
        <source>The server does not support this request.</source>
        <translation>Der Server unterstützt diese Anfrage nicht.</translation>
    </message>
    <message>
        <source>The request is larger than the cluster allows.</source>
        <translation>Die Anfrage ist größer, als der Cluster erlaubt.</translation>
    </message>
    <message>
        <source>The server sent an invalid answer.</source>
        <translation>Der Server hat eine ungültige Antwort gesendet.</translation>
    </message>
    <message>
        <source>This session is read-only. Nothing was sent.</source>
        <translation>Diese Sitzung ist schreibgeschützt. Nichts wurde gesendet.</translation>
    </message>
    <message>
        <source>The request could not be sent.</source>
        <translation>Die Anfrage ließ sich nicht senden.</translation>
    </message>
    <message>
        <source>The snapshot cannot be read any more.</source>
        <translation>Der Snapshot ist nicht mehr lesbar.</translation>
    </message>
    <message>
        <source>The request failed.</source>
        <translation>Die Anfrage ist gescheitert.</translation>
    </message>
    <message>
        <source>A proxy in front of the cluster does not let a request of this size through.</source>
        <translation>Ein Proxy vor dem Cluster lässt eine Anfrage dieser Größe nicht durch.</translation>
    </message>
    <message>
        <source>A proxy in front of the cluster answers %1.</source>
        <comment>an HTTP status</comment>
        <translation>Ein Proxy vor dem Cluster antwortet mit %1.</translation>
    </message>
    <message>
        <source>A proxy or another web server answers %1 instead of etcd.</source>
        <comment>an HTTP status</comment>
        <translation>Statt etcd antwortet ein Proxy oder ein anderer Webserver mit %1.</translation>
    </message>
    <message>
        <source>Use a smaller value, or raise the proxy&apos;s limit. For nginx, that is “client_max_body_size”.</source>
        <translation>Verwenden Sie einen kleineren Wert, oder erhöhen Sie das Limit des Proxys. Bei nginx ist das „client_max_body_size“.</translation>
    </message>
    <message>
        <source>The proxy limits how many requests it accepts. Wait a moment, or raise its limit.</source>
        <translation>Der Proxy begrenzt die Zahl der Anfragen. Warten Sie kurz, oder erhöhen Sie sein Limit.</translation>
    </message>
    <message>
        <source>Check that the members are running and that the proxy can reach them.</source>
        <translation>Prüfen Sie, ob die Member laufen und der Proxy sie erreicht.</translation>
    </message>
    <message>
        <source>Check the address, and the rules of the proxy if there is one.</source>
        <translation>Prüfen Sie die Adresse und ggf. die Regeln des Proxys.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate has expired.</source>
        <translation>Das Serverzertifikat ist abgelaufen.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not valid yet.</source>
        <translation>Das Serverzertifikat ist noch nicht gültig.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is for a different name.</source>
        <translation>Das Serverzertifikat gilt für einen anderen Namen.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate comes from an unknown authority.</source>
        <translation>Das Serverzertifikat stammt von einer unbekannten Zertifizierungsstelle.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is self-signed.</source>
        <translation>Das Serverzertifikat ist selbstsigniert.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate was revoked.</source>
        <translation>Das Serverzertifikat wurde widerrufen.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not the one you accepted.</source>
        <translation>Das Serverzertifikat ist nicht das von Ihnen akzeptierte.</translation>
    </message>
    <message>
        <source>The server requires a client certificate.</source>
        <translation>Der Server verlangt ein Client-Zertifikat.</translation>
    </message>
    <message>
        <source>The server rejected the client certificate.</source>
        <translation>Der Server hat das Client-Zertifikat abgelehnt.</translation>
    </message>
    <message>
        <source>This port does not use TLS.</source>
        <translation>Dieser Port nutzt kein TLS.</translation>
    </message>
    <message>
        <source>Renew the certificate, or check the clocks of both computers.</source>
        <translation>Erneuern Sie das Zertifikat, oder prüfen Sie die Uhren beider Rechner.</translation>
    </message>
    <message>
        <source>Connect to a name in the certificate, or set the server name under TLS.</source>
        <translation>Verbinden Sie sich mit einem Namen aus dem Zertifikat, oder setzen Sie unter „TLS“ den Servernamen.</translation>
    </message>
    <message>
        <source>Choose the file of the certificate authority that issued it.</source>
        <translation>Wählen Sie die Datei der Zertifizierungsstelle, die es ausgestellt hat.</translation>
    </message>
    <message>
        <source>Choose this certificate as the authority, or check its fingerprint and accept it in the test of a saved connection.</source>
        <translation>Wählen Sie dieses Zertifikat als Zertifizierungsstelle, oder prüfen Sie seinen Fingerabdruck und akzeptieren Sie es im Test einer gespeicherten Verbindung.</translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a new one.</source>
        <translation>Bitten Sie den Administrator des Clusters um ein neues.</translation>
    </message>
    <message>
        <source>If it was renewed, check the new fingerprint with the cluster&apos;s administrator and accept it.</source>
        <translation>Falls es erneuert wurde, gleichen Sie den neuen Fingerabdruck mit dem Administrator des Clusters ab und akzeptieren Sie es.</translation>
    </message>
    <message>
        <source>Choose your client certificate and its key.</source>
        <translation>Wählen Sie Ihr Client-Zertifikat und dessen Schlüssel.</translation>
    </message>
    <message>
        <source>Check the port.</source>
        <translation>Prüfen Sie den Port.</translation>
    </message>
    <message>
        <source>Check the address and that a member is running there. Etcdscope reconnects by itself.</source>
        <translation>Prüfen Sie die Adresse und ob dort ein Member läuft. Etcdscope verbindet sich von selbst neu.</translation>
    </message>
    <message>
        <source>Check the connection&apos;s certificates.</source>
        <translation>Prüfen Sie die Zertifikate der Verbindung.</translation>
    </message>
    <message>
        <source>Try again. If it keeps happening, check the network and the cluster&apos;s load.</source>
        <translation>Versuchen Sie es erneut. Passiert das wiederholt, prüfen Sie das Netz und die Last des Clusters.</translation>
    </message>
    <message>
        <source>Sign in and try again.</source>
        <translation>Melden Sie sich an und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a role that includes this key.</source>
        <translation>Bitten Sie den Administrator des Clusters um eine Rolle, die diesen Schlüssel umfasst.</translation>
    </message>
    <message>
        <source>Reload to see the latest revision.</source>
        <translation>Laden Sie neu, um die neueste Revision zu sehen.</translation>
    </message>
    <message>
        <source>Wait for an election, or check that a majority of the members is running.</source>
        <translation>Warten Sie eine Wahl ab, oder prüfen Sie, ob die Mehrheit der Member läuft.</translation>
    </message>
    <message>
        <source>Use a smaller value, or raise --max-request-bytes on the members.</source>
        <translation>Verwenden Sie einen kleineren Wert, oder erhöhen Sie --max-request-bytes auf den Membern.</translation>
    </message>
    <message>
        <source>Check that this is the client address of an etcd member.</source>
        <translation>Prüfen Sie, ob das die Client-Adresse eines etcd-Members ist.</translation>
    </message>
    <message>
        <source>Allow writing in this session first.</source>
        <translation>Erlauben Sie zuerst das Schreiben in dieser Sitzung.</translation>
    </message>
    <message>
        <source>Close this tab and open the file again.</source>
        <translation>Schließen Sie diesen Tab und öffnen Sie die Datei erneut.</translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation>Dieser Member ist ein Learner. Er liefert keine Schlüssel, bis er hochgestuft wird.</translation>
    </message>
    <message>
        <source>The server redirects to another address.</source>
        <translation>Der Server leitet auf eine andere Adresse um.</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, the technical words for it</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member. Etcdscope reconnects by itself.</source>
        <translation>Tragen Sie die Adresse eines anderen Members ein, oder stufen Sie diesen hoch. Etcdscope verbindet sich von selbst neu.</translation>
    </message>
    <message>
        <source>If the address belongs to the cluster, add it as an endpoint. For the v2 API you can also allow redirects.</source>
        <translation>Gehört die Adresse zum Cluster, tragen Sie sie als Endpunkt ein. Bei der v2-API können Sie auch Umleitungen erlauben.</translation>
    </message>
    <message>
        <source>Live changes are held back, usually by a proxy. For nginx, set “proxy_buffering off;”.</source>
        <translation>Live-Änderungen werden zurückgehalten, meist von einem Proxy. Setzen Sie bei nginx „proxy_buffering off;“.</translation>
    </message>
    <message>
        <source>This needs the role root. (%1)</source>
        <translation>Dazu ist die Rolle root nötig. (%1)</translation>
    </message>
    <message>
        <source>The cluster refuses: %1</source>
        <translation>Der Cluster lehnt ab: %1</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is raised: the cluster is full, and only reads and deletes.</source>
        <translation>Der Alarm NOSPACE ist ausgelöst: Der Cluster ist voll und liest und löscht nur noch.</translation>
    </message>
    <message>
        <source>“End NOSPACE…” in the Cluster workspace makes room and disarms the alarm.</source>
        <translation>„NOSPACE beheben…“ im Arbeitsbereich Cluster schafft Platz und hebt den Alarm auf.</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised: the cluster refuses all writes.</source>
        <translation>Der Alarm CORRUPT ist ausgelöst: Der Cluster lehnt alle Schreibvorgänge ab.</translation>
    </message>
    <message>
        <source>Replace the member that the Cluster workspace names, then disarm the alarm.</source>
        <translation>Ersetzen Sie den Member, den der Arbeitsbereich Cluster nennt, und heben Sie dann den Alarm auf.</translation>
    </message>
    <message>
        <source>The member was reached, but could not finish. Check that a majority of the members is running and not overloaded.</source>
        <translation>Der Member wurde erreicht, wurde aber nicht fertig. Prüfen Sie, ob die Mehrheit der Member läuft und nicht überlastet ist.</translation>
    </message>
    <message>
        <source>Not written, as you chose.</source>
        <translation>Wie gewünscht nicht geschrieben.</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>Nichts wurde geschrieben. %1</translation>
    </message>
    <message>
        <source>The login is no longer valid.</source>
        <translation>Die Anmeldung ist nicht mehr gültig.</translation>
    </message>
    <message>
        <source>A certificate or a key cannot be used.</source>
        <translation>Ein Zertifikat oder Schlüssel ist nicht verwendbar.</translation>
    </message>
    <message>
        <source>Check that the cluster trusts its authority, and that its file includes any intermediate certificates.</source>
        <translation>Prüfen Sie, dass der Cluster seiner Zertifizierungsstelle vertraut und seine Datei alle Zwischenzertifikate enthält.</translation>
    </message>
</context>
<context>
    <name>FilterFacts</name>
    <message>
        <source>This is no whole condition, so it was searched as text.</source>
        <translation>Das ist keine ganze Bedingung, daher wurde es als Text gesucht.</translation>
    </message>
    <message>
        <source>No value has such a field, so it was searched as text.</source>
        <translation>Kein Wert hat ein solches Feld, daher wurde es als Text gesucht.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es) as text</source>
        <translation>
            <numerusform>%Ln Treffer als Text</numerusform>
            <numerusform>%Ln Treffer als Text</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Find</name>
    <message>
        <source>No queries are kept for this connection.</source>
        <translation>Für diese Verbindung sind keine Abfragen gemerkt.</translation>
    </message>
    <message>
        <source>No query is kept as “%1”. These are kept: %2</source>
        <translation>Keine Abfrage ist als „%1“ gemerkt. Gemerkt sind: %2</translation>
    </message>
    <message>
        <source>Searched %1, found %2…</source>
        <comment>numbers of keys</comment>
        <translation>%1 durchsucht, %2 gefunden…</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>Die Ausgabe kann nicht geschrieben werden: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) contain a null byte. Use --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln Schlüssel enthält ein Nullbyte. Mit --json lassen sich die Schlüssel trennen.</numerusform>
            <numerusform>%Ln Schlüssel enthalten ein Nullbyte. Mit --json lassen sich die Schlüssel trennen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) contain a line break. Use --null or --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln Schlüssel enthält einen Zeilenumbruch. Mit --null oder --json lassen sich die Schlüssel trennen.</numerusform>
            <numerusform>%Ln Schlüssel enthalten einen Zeilenumbruch. Mit --null oder --json lassen sich die Schlüssel trennen.</numerusform>
        </translation>
    </message>
    <message>
        <source>--kept needs a name, which stands for the query and its options.</source>
        <translation>--kept braucht einen Namen, der für die Abfrage und ihre Optionen steht.</translation>
    </message>
    <message>
        <source>A query is needed. The empty query &apos;&apos; finds all keys.</source>
        <translation>Eine Abfrage fehlt. Die leere Abfrage &apos;&apos; findet alle Schlüssel.</translation>
    </message>
    <message>
        <source>Only one query can be given. Put it in quotes: &apos;kind = Pod&apos;</source>
        <translation>Nur eine Abfrage ist möglich. Setzen Sie sie in Anführungszeichen: &apos;kind = Pod&apos;</translation>
    </message>
    <message>
        <source>%1 cannot be used together with %2.</source>
        <comment>two options</comment>
        <translation>%1 geht nicht zusammen mit %2.</translation>
    </message>
    <message>
        <source>Searches plain text in the values too, not only in the names.</source>
        <translation>Sucht einfachen Text auch in den Werten, nicht nur in den Namen.</translation>
    </message>
    <message>
        <source>Takes the query as plain text, even if it reads as a condition.</source>
        <translation>Nimmt die Abfrage als einfachen Text, auch wenn sie eine Bedingung sein könnte.</translation>
    </message>
    <message>
        <source>Takes the query as a regular expression.</source>
        <translation>Nimmt die Abfrage als regulären Ausdruck.</translation>
    </message>
    <message>
        <source>Lets anything stand between the characters of the query.</source>
        <translation>Lässt Beliebiges zwischen den Zeichen der Abfrage zu.</translation>
    </message>
    <message>
        <source>Tells upper and lower case apart.</source>
        <translation>Unterscheidet Groß- und Kleinschreibung.</translation>
    </message>
    <message>
        <source>Takes the query that is kept by this name for the connection.</source>
        <translation>Nimmt die Abfrage, die unter diesem Namen für die Verbindung gemerkt ist.</translation>
    </message>
    <message>
        <source>Prints the keys with their values, as the lines of an export.</source>
        <translation>Gibt die Schlüssel mit ihren Werten aus, als Zeilen eines Exports.</translation>
    </message>
    <message>
        <source>Only prints the number of keys.</source>
        <translation>Gibt nur die Anzahl der Schlüssel aus.</translation>
    </message>
    <message>
        <source>Ends each key with a null byte instead of a line break.</source>
        <translation>Beendet jeden Schlüssel mit einem Nullbyte statt eines Zeilenumbruchs.</translation>
    </message>
    <message>
        <source>Prints the keys that match a query.</source>
        <translation>Gibt die Schlüssel aus, die zu einer Abfrage passen.</translation>
    </message>
    <message>
        <source>A query is plain text, or conditions on fields and facts:</source>
        <translation>Eine Abfrage ist einfacher Text, oder Bedingungen an Felder und Eigenschaften:</translation>
    </message>
    <message>
        <source>Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0 if a key was found, 1 if none was, 2 after an error.</source>
        <translation>Ohne Quelle gelten die ETCDCTL_-Variablen, sonst 127.0.0.1:2379.
Exit-Status: 0, wenn ein Schlüssel gefunden wurde, 1, wenn keiner, 2 nach einem Fehler.</translation>
    </message>
    <message>
        <source>The EncryptionConfiguration has no key that decrypts those values.</source>
        <translation>Die EncryptionConfiguration enthält keinen Schlüssel, der diese Werte entschlüsselt.</translation>
    </message>
    <message>
        <source>To search encrypted values, add --encryption-config.</source>
        <translation>Fügen Sie --encryption-config hinzu, um verschlüsselte Werte zu durchsuchen.</translation>
    </message>
</context>
<context>
    <name>FindText</name>
    <message>
        <source>To search for the query as plain text, add --text.</source>
        <translation>Mit --text wird die Abfrage als einfacher Text gesucht.</translation>
    </message>
    <message numerus="yes">
        <source>Nothing found in %Ln key(s) at revision %1. The query means: %2.</source>
        <translation>
            <numerusform>Nichts gefunden in %Ln Schlüssel bei Revision %1. Die Abfrage bedeutet: %2.</numerusform>
            <numerusform>Nichts gefunden in %Ln Schlüsseln bei Revision %1. Die Abfrage bedeutet: %2.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only names were searched. To search the values too, add --values.</source>
        <translation>Nur Namen wurden durchsucht. Mit --values werden auch die Werte durchsucht.</translation>
    </message>
    <message>
        <source>To find each word by itself, search for: %1</source>
        <translation>Um jedes Wort einzeln zu finden, suchen Sie nach: %1</translation>
    </message>
    <message>
        <source>There are no such keys at revision %1.</source>
        <translation>Bei Revision %1 gibt es keine solchen Schlüssel.</translation>
    </message>
</context>
<context>
    <name>FindingText</name>
    <message>
        <source>End NOSPACE…</source>
        <translation>NOSPACE beheben…</translation>
    </message>
    <message>
        <source>Defragment Member…</source>
        <translation>Member defragmentieren…</translation>
    </message>
    <message>
        <source>Show Member</source>
        <translation>Member anzeigen</translation>
    </message>
    <message>
        <source>Add a Member…</source>
        <translation>Member hinzufügen…</translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation>Dort anmelden</translation>
    </message>
    <message>
        <source>Connect There</source>
        <translation>Dort verbinden</translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation>Anmelden als…</translation>
    </message>
    <message>
        <source>Known to run: %1 of %2 voters. Needed: %3.</source>
        <translation>Nachweislich aktiv: %1 von %2 Votern. Nötig: %3.</translation>
    </message>
    <message>
        <source>No member answers.</source>
        <translation>Kein Member antwortet.</translation>
    </message>
    <message>
        <source>The cluster may be down, or the network between here and there. Any figures below are old.</source>
        <translation>Der Cluster oder das Netz dorthin ist möglicherweise ausgefallen. Alle Zahlen unten sind alt.</translation>
    </message>
    <message>
        <source>The cluster has no quorum.</source>
        <translation>Der Cluster hat kein Quorum.</translation>
    </message>
    <message>
        <source>%1 Nothing can be written, and keys that are read may be stale. Start the missing members. If their data is lost, restore a snapshot.</source>
        <translation>%1 Nichts lässt sich schreiben, und gelesene Schlüssel können veraltet sein. Starten Sie die fehlenden Member. Sind deren Daten verloren, stellen Sie einen Snapshot wieder her.</translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>Der Cluster hat keinen Leader.</translation>
    </message>
    <message>
        <source>Nothing can be written. An election takes a few seconds. If it takes longer, check the network between the members.</source>
        <translation>Nichts lässt sich schreiben. Eine Wahl dauert wenige Sekunden. Dauert sie länger, prüfen Sie das Netz zwischen den Membern.</translation>
    </message>
    <message>
        <source>The quorum is in doubt.</source>
        <translation>Das Quorum ist ungewiss.</translation>
    </message>
    <message>
        <source>One more failure loses the quorum.</source>
        <translation>Ein weiterer Ausfall kostet das Quorum.</translation>
    </message>
    <message>
        <source>The members have different data.</source>
        <translation>Die Member haben unterschiedliche Daten.</translation>
    </message>
    <message>
        <source>Their hashes differ at revision %1. The page of each member shows its hash. Replace the member that differs from the others.</source>
        <translation>Ihre Hashes weichen bei Revision %1 ab. Die Seite jedes Members zeigt seinen Hash. Ersetzen Sie den Member, der von den anderen abweicht.</translation>
    </message>
    <message>
        <source>The leader changes again and again.</source>
        <translation>Der Leader wechselt ständig.</translation>
    </message>
    <message>
        <source>It changed %1 times in 15 minutes, and writes stall each time. Check the disks and the network between the members.</source>
        <translation>Er hat in 15 Minuten %1-mal gewechselt, und jedes Mal stockt das Schreiben. Prüfen Sie die Platten und das Netz zwischen den Membern.</translation>
    </message>
    <message>
        <source>The members run different versions.</source>
        <translation>Die Member haben verschiedene Versionen.</translation>
    </message>
    <message>
        <source>Only one member votes.</source>
        <translation>Nur ein Member ist Voter.</translation>
    </message>
    <message>
        <source>If it fails, the cluster stops. Three voters survive one failure.</source>
        <translation>Fällt er aus, steht der Cluster. Drei Voter überstehen einen Ausfall.</translation>
    </message>
    <message>
        <source>An even number of members vote.</source>
        <translation>Die Zahl der Voter ist gerade.</translation>
    </message>
    <message>
        <source>%1 voters survive no more failures than %2. Add one or remove one.</source>
        <translation>%1 Voter überstehen nicht mehr Ausfälle als %2. Fügen Sie einen hinzu oder entfernen Sie einen.</translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation>Kein Endpunkt dieses Tabs antwortet.</translation>
    </message>
    <message>
        <source>%1 answers at %2. This tab can go on there, with its login if it has one.</source>
        <translation>%1 antwortet unter %2. Dieser Tab kann dort weiterarbeiten, ggf. mit seiner Anmeldung.</translation>
    </message>
    <message>
        <source>This endpoint is a gRPC proxy.</source>
        <translation>Dieser Endpunkt ist ein gRPC-Proxy.</translation>
    </message>
    <message>
        <source>It does not list the members behind it. Connect to a member to see the cluster.</source>
        <translation>Er listet die Member dahinter nicht auf. Verbinden Sie sich mit einem Member, um den Cluster zu sehen.</translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters.</source>
        <translation>Die v2-API listet Learner wie Voter auf.</translation>
    </message>
    <message>
        <source>A member without metrics counts as a voter here, so the quorum may be wrong. Connect with the v3 API to be sure.</source>
        <translation>Ein Member ohne Metriken zählt hier als Voter, das Quorum kann also falsch sein. Gewissheit gibt eine Verbindung über die v3-API.</translation>
    </message>
    <message>
        <source>The list of members may be old.</source>
        <translation>Die Member-Liste kann veraltet sein.</translation>
    </message>
    <message>
        <source>The members cannot be listed.</source>
        <translation>Die Member lassen sich nicht auflisten.</translation>
    </message>
    <message>
        <source>This user may not list the members.</source>
        <translation>Dieser Benutzer darf die Member nicht auflisten.</translation>
    </message>
    <message>
        <source>The server refuses Cluster.MemberList, so only the endpoints of this tab are shown. %1</source>
        <translation>Der Server verweigert Cluster.MemberList, daher erscheinen nur die Endpunkte dieses Tabs. %1</translation>
    </message>
    <message>
        <source>Your client certificate</source>
        <translation>Ihr Client-Zertifikat</translation>
    </message>
    <message>
        <source>The certificate of %1</source>
        <translation>Das Zertifikat von %1</translation>
    </message>
    <message>
        <source>%1 expires in %2.</source>
        <translation>%1 läuft in %2 ab.</translation>
    </message>
    <message>
        <source>%1 has expired.</source>
        <translation>%1 ist abgelaufen.</translation>
    </message>
    <message>
        <source>New connections fail from then on. Renew it.</source>
        <translation>Ab dann scheitern neue Verbindungen. Erneuern Sie es.</translation>
    </message>
    <message>
        <source>%1 holds %2 that it does not use.</source>
        <translation>%1 belegt ungenutzt %2.</translation>
    </message>
    <message>
        <source>The database of %1 fills %2 of its quota.</source>
        <translation>Die Datenbank von %1 füllt %2 ihrer Quota.</translation>
    </message>
    <message>
        <source>At the quota, etcd refuses new data. Compact, which discards all older revisions, then defragment.</source>
        <translation>Ist die Quota erreicht, lehnt etcd neue Daten ab. Kompaktieren Sie (das verwirft alle älteren Revisionen) und defragmentieren Sie dann.</translation>
    </message>
    <message>
        <source>%1 has raised the alarm NOSPACE.</source>
        <translation>%1 hat den Alarm NOSPACE ausgelöst.</translation>
    </message>
    <message>
        <source>The cluster only reads and deletes. Compact, which discards all older revisions, then defragment and disarm the alarm.</source>
        <translation>Der Cluster erlaubt nur noch Lesen und Löschen. Kompaktieren Sie (das verwirft alle älteren Revisionen), defragmentieren Sie dann und heben Sie den Alarm auf.</translation>
    </message>
    <message>
        <source>%1 has raised the alarm CORRUPT.</source>
        <translation>%1 hat den Alarm CORRUPT ausgelöst.</translation>
    </message>
    <message>
        <source>The cluster refuses writes. Remove this member, add it again with an empty data directory, and disarm the alarm.</source>
        <translation>Der Cluster verweigert das Schreiben. Entfernen Sie diesen Member, fügen Sie ihn mit leerem Datenverzeichnis wieder hinzu und heben Sie den Alarm auf.</translation>
    </message>
    <message>
        <source>The cluster refuses writes. That member is gone, so disarm the alarm.</source>
        <translation>Der Cluster verweigert das Schreiben. Diesen Member gibt es nicht mehr, heben Sie also den Alarm auf.</translation>
    </message>
    <message>
        <source>The learner %1 has caught up.</source>
        <translation>Der Learner %1 hat aufgeholt.</translation>
    </message>
    <message>
        <source>It can be promoted to a voter.</source>
        <translation>Er lässt sich zum Voter hochstufen.</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 antwortet nicht.</translation>
    </message>
    <message>
        <source>Look at its process and its log, and start it again.</source>
        <translation>Prüfen Sie seinen Prozess und sein Log, und starten Sie ihn neu.</translation>
    </message>
    <message>
        <source>Look at its process and its log. If it is gone for good, remove it before you add another.</source>
        <translation>Prüfen Sie seinen Prozess und sein Log. Ist er endgültig weg, entfernen Sie ihn, bevor Sie einen anderen hinzufügen.</translation>
    </message>
    <message>
        <source>%1 has a slow disk.</source>
        <translation>%1 hat eine langsame Platte.</translation>
    </message>
    <message>
        <source>Writing its log takes %1 (p99), and the limit is %2. Give etcd a faster disk, or one of its own.</source>
        <translation>Das Schreiben seines Logs dauert %1 (p99), das Limit ist %2. Geben Sie etcd eine schnellere oder eine eigene Platte.</translation>
    </message>
    <message>
        <source>A commit to its database takes %1 (p99), and the limit is %2. Look for other load on that disk.</source>
        <translation>Ein Commit in seine Datenbank dauert %1 (p99), das Limit ist %2. Suchen Sie nach anderer Last auf dieser Platte.</translation>
    </message>
    <message>
        <source>A peer answers %1 slowly.</source>
        <translation>%1 erhält von einem Peer nur langsam Antwort.</translation>
    </message>
    <message>
        <source>A round trip takes %1 (p99), and the limit is %2. Check the network and the load of the members.</source>
        <translation>Ein Roundtrip dauert %1 (p99), das Limit ist %2. Prüfen Sie das Netz und die Last der Member.</translation>
    </message>
    <message>
        <source>Calls to %1 fail.</source>
        <translation>Aufrufe an %1 scheitern.</translation>
    </message>
    <message>
        <source>%1 is behind the leader.</source>
        <translation>%1 liegt hinter dem Leader zurück.</translation>
    </message>
    <message>
        <source>It lacks %1 entries. If that number does not fall, check its disk and its network.</source>
        <translation>Ihm fehlen %1 Einträge. Sinkt diese Zahl nicht, prüfen Sie seine Platte und sein Netz.</translation>
    </message>
    <message>
        <source>%1 has the address of another member.</source>
        <translation>%1 hat die Adresse eines anderen Members.</translation>
    </message>
    <message>
        <source>Both advertise %1. Give each an address of its own.</source>
        <translation>Beide geben %1 bekannt. Geben Sie jedem eine eigene Adresse.</translation>
    </message>
    <message>
        <source>%1 was added but never started.</source>
        <translation>%1 wurde hinzugefügt, aber nie gestartet.</translation>
    </message>
    <message>
        <source>Start it with the command on its page, or remove it.</source>
        <translation>Starten Sie ihn mit dem Befehl auf seiner Seite, oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>%1 wants a login.</source>
        <translation>%1 verlangt eine Anmeldung.</translation>
    </message>
    <message>
        <source>%1 does not tell this user its status.</source>
        <translation>%1 nennt diesem Benutzer seinen Status nicht.</translation>
    </message>
    <message>
        <source>It refuses Maintenance.Status. %1</source>
        <translation>Er verweigert Maintenance.Status. %1</translation>
    </message>
    <message>
        <source>%1 cannot be reached from here.</source>
        <translation>%1 ist von hier nicht erreichbar.</translation>
    </message>
    <message>
        <source>Other members are connected to it. For its figures, add an address that works to this connection.</source>
        <translation>Andere Member sind mit ihm verbunden. Für seine Kennzahlen ergänzen Sie diese Verbindung um eine funktionierende Adresse.</translation>
    </message>
    <message>
        <source>Whether it runs is not known. Add an address that works to this connection.</source>
        <translation>Ob er läuft, ist unbekannt. Ergänzen Sie diese Verbindung um eine funktionierende Adresse.</translation>
    </message>
    <message>
        <source>%1 reports an error.</source>
        <translation>%1 meldet einen Fehler.</translation>
    </message>
    <message>
        <source>It says “%1”. Look at its log.</source>
        <translation>Er meldet „%1“. Prüfen Sie sein Log.</translation>
    </message>
    <message>
        <source>Show Downgrade</source>
        <translation>Downgrade anzeigen</translation>
    </message>
    <message>
        <source>Nobody can sign in, because the cluster has no leader.</source>
        <translation>Niemand kann sich anmelden, weil der Cluster keinen Leader hat.</translation>
    </message>
    <message>
        <source>Only two members vote, and both are needed. Three voters survive one failure.</source>
        <translation>Nur zwei Member stimmen ab, und beide werden gebraucht. Drei Voter überstehen einen Ausfall.</translation>
    </message>
    <message>
        <source>The cluster works at an older version than its members run.</source>
        <translation>Der Cluster arbeitet mit einer älteren Version als seine Member.</translation>
    </message>
    <message>
        <source>A downgrade to %1 is enabled.</source>
        <translation>Ein Downgrade auf %1 ist aktiviert.</translation>
    </message>
    <message>
        <source>They are %1. Finish the upgrade or the downgrade, one member at a time.</source>
        <translation>Es sind %1. Beenden Sie das Upgrade oder das Downgrade, einen Member nach dem anderen.</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is raised.</source>
        <translation>Der Alarm NOSPACE ist ausgelöst.</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised.</source>
        <translation>Der Alarm CORRUPT ist ausgelöst.</translation>
    </message>
    <message>
        <source>The cluster refuses writes. A user with the role root can see which member has to be replaced.</source>
        <translation>Der Cluster lehnt Schreibvorgänge ab. Ein Benutzer mit der Rolle root sieht, welcher Member ersetzt werden muss.</translation>
    </message>
    <message>
        <source>A member answers, but etcd needs a quorum to check a password. Start the missing members. Until then, a tab that is still signed in can read keys and save a snapshot. If the members are lost, copy the file member/snap/db of a survivor: it opens here as a snapshot, and a new cluster can be restored from it with --skip-hash-check.</source>
        <translation>Ein Member antwortet, aber etcd braucht ein Quorum, um ein Passwort zu prüfen. Starten Sie die fehlenden Member. Bis dahin kann ein Tab, der noch angemeldet ist, Schlüssel lesen und einen Snapshot speichern. Sind die Member verloren, kopieren Sie die Datei member/snap/db eines verbliebenen: Sie lässt sich hier als Snapshot öffnen, und aus ihr lässt sich mit --skip-hash-check ein neuer Cluster wiederherstellen.</translation>
    </message>
    <message>
        <source>Only %1 of the quota of %2 is in use, so nothing has to be compacted or deleted.</source>
        <translation>Von der Quota von %2 sind nur %1 belegt, daher muss nichts kompaktiert oder gelöscht werden.</translation>
    </message>
    <message>
        <source>If that frees too little, the current keys take the space: delete some, or raise --quota-backend-bytes.</source>
        <translation>Wird dadurch zu wenig frei, belegen die aktuellen Schlüssel den Platz: Löschen Sie einige, oder erhöhen Sie --quota-backend-bytes.</translation>
    </message>
    <message>
        <source>At the quota, etcd refuses new data. Defragment this member.</source>
        <translation>Ist die Quota erreicht, lehnt etcd neue Daten ab. Defragmentieren Sie diesen Member.</translation>
    </message>
    <message>
        <source>The cluster only reads and deletes. Defragment the members and disarm the alarm.</source>
        <translation>Der Cluster erlaubt nur noch Lesen und Löschen. Defragmentieren Sie die Member und heben Sie den Alarm auf.</translation>
    </message>
    <message>
        <source>“End NOSPACE…” does both, but also discards all older revisions.</source>
        <translation>„NOSPACE beheben…“ erledigt beides, verwirft aber auch alle älteren Revisionen.</translation>
    </message>
    <message>
        <source>%1 Start the missing members before any other work.</source>
        <translation>%1 Starten Sie zuerst die fehlenden Member.</translation>
    </message>
    <message>
        <source>That is so while a downgrade is enabled, and for some seconds after it was disabled or after an upgrade.</source>
        <translation>Das ist so, solange ein Downgrade aktiviert ist, und einige Sekunden nach dem Deaktivieren oder nach einem Upgrade.</translation>
    </message>
    <message>
        <source>Once their storage has that version, replace the members with etcd %1, one at a time. Or disable the downgrade.</source>
        <translation>Sobald ihr Speicher diese Version hat, ersetzen Sie die Member einzeln durch etcd %1. Oder deaktivieren Sie das Downgrade.</translation>
    </message>
    <message>
        <source>Defragmenting frees the space. The member does not answer meanwhile.</source>
        <translation>Defragmentieren gibt den Platz frei. Der Member antwortet währenddessen nicht.</translation>
    </message>
    <message>
        <source>Yours was not sent to %1, because that address is not part of this connection.</source>
        <translation>Ihre wurde nicht an %1 gesendet, weil diese Adresse nicht zur Verbindung gehört.</translation>
    </message>
    <message>
        <source>Calls to %1 no longer fail.</source>
        <translation>Aufrufe an %1 scheitern nicht mehr.</translation>
    </message>
    <message>
        <source>%1 of them failed earlier in the last minute.</source>
        <translation>%1 davon sind zuvor in der letzten Minute gescheitert.</translation>
    </message>
    <message>
        <source>%1 of them failed in the last minute. Its log may say why.</source>
        <translation>%1 davon sind in der letzten Minute gescheitert. Der Grund steht vielleicht in seinem Log.</translation>
    </message>
    <message>
        <source>This tab is signed out.</source>
        <translation>Dieser Tab ist abgemeldet.</translation>
    </message>
    <message>
        <source>Until you sign in, what is shown here may be old.</source>
        <translation>Bis Sie sich anmelden, können diese Angaben veraltet sein.</translation>
    </message>
    <message>
        <source>The status of %1 is unknown.</source>
        <translation>Der Status von %1 ist unbekannt.</translation>
    </message>
    <message>
        <source>Show Usage</source>
        <translation>Belegung anzeigen</translation>
    </message>
    <message>
        <source>Compact…</source>
        <translation>Kompaktieren…</translation>
    </message>
    <message>
        <source>Watch Folder</source>
        <translation>Ordner beobachten</translation>
    </message>
    <message>
        <source>Watch Key</source>
        <translation>Schlüssel beobachten</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
    <message>
        <source>The database of %1 will be full in about %2.</source>
        <translation>Die Datenbank von %1 ist in etwa %2 voll.</translation>
    </message>
    <message>
        <source>It grows by %1 a second. At the quota, etcd refuses new data. Find what is written, and stop it or compact.</source>
        <translation>Sie wächst um %1 pro Sekunde. An der Quota lehnt etcd neue Daten ab. Finden Sie, was geschrieben wird, und stoppen Sie es oder kompaktieren Sie.</translation>
    </message>
    <message>
        <source>The database keeps %1 revisions. Compact, and start etcd with --auto-compaction-retention.</source>
        <translation>Die Datenbank hält %1 Revisionen. Kompaktieren Sie und starten Sie etcd mit --auto-compaction-retention.</translation>
    </message>
    <message>
        <source>One folder gets most of what is written.</source>
        <translation>Ein Ordner erhält das meiste.</translation>
    </message>
    <message>
        <source>One key gets most of what is written.</source>
        <translation>Ein Schlüssel erhält das meiste.</translation>
    </message>
    <message>
        <source>%1 gets %2 of it, in %3 writes a second. Each stays until a compaction.</source>
        <translation>%1 erhält %2 des Geschriebenen, in %3 Schreibvorgängen pro Sekunde. Jeder bleibt bis zur Kompaktierung.</translation>
    </message>
    <message>
        <source>A value is near the request limit.</source>
        <translation>Ein Wert ist nahe der Anfragegrenze.</translation>
    </message>
    <message>
        <source>%1 has %2. By default, etcd refuses a request above 1.5 MiB. Split the value, or raise --max-request-bytes.</source>
        <translation>%1 hat %2. Standardmäßig lehnt etcd Anfragen über 1,5 MiB ab. Teilen Sie den Wert oder erhöhen Sie --max-request-bytes.</translation>
    </message>
    <message>
        <source>Much history has not been compacted.</source>
        <translation>Viel Verlauf ist nicht kompaktiert.</translation>
    </message>
</context>
<context>
    <name>Format</name>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>%1 KiB</source>
        <translation>%1 KiB</translation>
    </message>
    <message>
        <source>%1 MiB</source>
        <translation>%1 MiB</translation>
    </message>
    <message>
        <source>%1 GiB</source>
        <translation>%1 GiB</translation>
    </message>
    <message>
        <source>%1 TiB</source>
        <translation>%1 TiB</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 Byte</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two units of time: 3 min 20 s</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>date and time with the zone, and the zone&apos;s name</comment>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>FormatMenu</name>
    <message>
        <source>Detect</source>
        <translation>Erkennen</translation>
    </message>
    <message>
        <source>More Formats</source>
        <translation>Weitere Formate</translation>
    </message>
    <message>
        <source>Wrapped In</source>
        <translation>Verpackt in</translation>
    </message>
    <message>
        <source>Character Set</source>
        <translation>Zeichensatz</translation>
    </message>
</context>
<context>
    <name>FormatName</name>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binär</translation>
    </message>
    <message>
        <source>String</source>
        <translation>String</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>Zeitstempel</translation>
    </message>
    <message>
        <source>Slot</source>
        <translation>Slot</translation>
    </message>
    <message>
        <source>20 bytes</source>
        <translation>20 Bytes</translation>
    </message>
    <message>
        <source>32 bytes</source>
        <translation>32 Bytes</translation>
    </message>
    <message>
        <source>Set of OIDs</source>
        <translation>OID-Menge</translation>
    </message>
    <message>
        <source>Set of UUIDs</source>
        <translation>UUID-Menge</translation>
    </message>
    <message>
        <source>Set of Strings</source>
        <translation>String-Menge</translation>
    </message>
    <message>
        <source>Kubernetes Fields</source>
        <translation>Kubernetes-Felder</translation>
    </message>
</context>
<context>
    <name>GainText</name>
    <message>
        <source>Whether this frees enough is not known, because no member tells its quota.</source>
        <translation>Ob das genug freigibt, ist unbekannt, weil kein Member seine Quota nennt.</translation>
    </message>
    <message>
        <source>This frees enough: about %1 will stay, and the limit is %2.</source>
        <translation>Das gibt genug frei: Etwa %1 bleiben, erlaubt sind unter %2.</translation>
    </message>
    <message>
        <source>By an estimate, this frees enough: about %1 will stay, and the limit is %2.</source>
        <translation>Geschätzt gibt das genug frei: Etwa %1 bleiben, erlaubt sind unter %2.</translation>
    </message>
    <message>
        <source>This frees enough: at most %1 will stay, and the limit is %2.</source>
        <translation>Das gibt genug frei: Höchstens %1 bleiben, erlaubt sind unter %2.</translation>
    </message>
    <message>
        <source>Whether this frees enough is not known so far.</source>
        <translation>Ob das genug freigibt, ist noch unbekannt.</translation>
    </message>
    <message>
        <source>Whether this frees enough is not known: the estimate cannot tell what fills the rest of the file. “Measure Exactly” in Usage can.</source>
        <translation>Ob das genug freigibt, ist unbekannt: Die Schätzung erkennt nicht, was den Rest der Datei füllt. „Genau messen“ unter Belegung erkennt es.</translation>
    </message>
    <message>
        <source>This does not free enough: about %1 will stay, and the limit is %2.</source>
        <translation>Das gibt nicht genug frei: Etwa %1 bleiben, erlaubt sind unter %2.</translation>
    </message>
    <message>
        <source>By an estimate, this does not free enough: about %1 will stay, and the limit is %2.</source>
        <translation>Geschätzt gibt das nicht genug frei: Etwa %1 bleiben, erlaubt sind unter %2.</translation>
    </message>
    <message>
        <source>Delete keys first, keep fewer revisions, or raise --quota-backend-bytes.</source>
        <translation>Löschen Sie zuerst Schlüssel, behalten Sie weniger Revisionen oder erhöhen Sie --quota-backend-bytes.</translation>
    </message>
</context>
<context>
    <name>HashText</name>
    <message>
        <source>Nothing was compared, because only one voter could be asked.</source>
        <translation>Es wurde nichts verglichen, weil nur ein Voter gefragt werden konnte.</translation>
    </message>
    <message>
        <source>The hashes cannot be compared, because the members have compacted to different revisions. Try again in a moment.</source>
        <translation>Die Hashes sind nicht vergleichbar, da die Member bis zu verschiedenen Revisionen kompaktiert haben. Versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>%1 of %2 voters were asked, and have the same data at revision %3.</source>
        <translation>%1 von %2 Votern wurden abgefragt und haben bei Revision %3 dieselben Daten.</translation>
    </message>
    <message>
        <source>%1: keys (HashKV) %2, whole database now (Hash) %3</source>
        <translation>%1: Schlüssel (HashKV) %2, ganze Datenbank jetzt (Hash) %3</translation>
    </message>
    <message>
        <source>%1: not reached, so its data is not known</source>
        <translation>%1: nicht erreicht, seine Daten sind daher unbekannt</translation>
    </message>
</context>
<context>
    <name>HintWords</name>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>No value has the field %1.</source>
        <translation>Kein Wert hat das Feld %1.</translation>
    </message>
    <message>
        <source>@key is the whole name, with its prefix.</source>
        <translation>@key ist der ganze Name samt Präfix.</translation>
    </message>
    <message>
        <source>This is no condition, so it was searched as text.</source>
        <translation>Das ist keine Bedingung und wurde als Text gesucht.</translation>
    </message>
    <message>
        <source>The values are plain text or bytes, which have no fields. @value is the whole value.</source>
        <translation>Die Werte sind Text oder Bytes ohne Felder. @value ist der ganze Wert.</translation>
    </message>
    <message>
        <source>“%1” was read as one value.</source>
        <translation>„%1“ wurde als ein Wert gelesen.</translation>
    </message>
    <message>
        <source>The data of a Secret is compared in Base64.</source>
        <translation>Die Daten eines Secrets werden in Base64 verglichen.</translation>
    </message>
    <message>
        <source>No built-in kind is called “%1”.</source>
        <translation>Keine eingebaute Art heißt „%1“.</translation>
    </message>
</context>
<context>
    <name>ImportFaultText</name>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>Die Datei ist leer.</translation>
    </message>
    <message>
        <source>The format of this file is not recognised. Choose it under Format. For a snapshot, use File &gt; Open a File.</source>
        <translation>Das Format dieser Datei wurde nicht erkannt. Wählen Sie es unter „Format“. Für einen Snapshot wählen Sie Datei &gt; Datei öffnen.</translation>
    </message>
    <message>
        <source>This looks like the plain output of etcdctl, which is ambiguous: a line can be a key or part of a value. Run etcdctl get again with -w json, and import that.</source>
        <translation>Das sieht nach der einfachen Ausgabe von etcdctl aus. Sie ist mehrdeutig: Eine Zeile kann ein Schlüssel oder Teil eines Werts sein. Rufen Sie etcdctl get mit -w json auf und importieren Sie das.</translation>
    </message>
    <message>
        <source>Line %1 is not valid JSON: “%2” cannot stand there. Look for a missing comma, quote or bracket.</source>
        <translation>Zeile %1 ist kein gültiges JSON: „%2“ kann dort nicht stehen. Fehlt ein Komma, ein Anführungszeichen oder eine Klammer?</translation>
    </message>
    <message>
        <source>Line %1 is incomplete: the file ends inside of a text, an object or an array. It may be cut short.</source>
        <translation>Zeile %1 ist unvollständig: Die Datei endet in einem Text, Objekt oder Array. Sie ist vielleicht abgeschnitten.</translation>
    </message>
    <message>
        <source>Line %1 has a comma too many. Remove it.</source>
        <translation>Zeile %1 hat ein Komma zu viel. Entfernen Sie es.</translation>
    </message>
    <message>
        <source>Line %1 has a comment, which JSON does not allow. Remove it.</source>
        <translation>Zeile %1 hat einen Kommentar, was JSON nicht erlaubt. Entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>Line %1 has a name or text without straight double quotes (&quot;). JSON needs these.</source>
        <translation>Zeile %1 hat einen Namen oder Text ohne gerade doppelte Anführungszeichen (&quot;). JSON braucht diese.</translation>
    </message>
    <message>
        <source>Line %1 has a line break or tab inside of quotes. Close the quotes, or write \n or \t.</source>
        <translation>Zeile %1 hat einen Umbruch oder Tabulator in Anführungszeichen. Schließen Sie diese, oder schreiben Sie \n oder \t.</translation>
    </message>
    <message>
        <source>Line %1 has a backslash that JSON does not understand. Write \\ for a backslash.</source>
        <translation>Zeile %1 hat einen Backslash, den JSON nicht versteht. Schreiben Sie dafür \\.</translation>
    </message>
    <message>
        <source>Line %1 has %2, which is only half a character. Add the other half, or remove it.</source>
        <translation>Zeile %1 enthält %2, also nur ein halbes Zeichen. Ergänzen Sie die andere Hälfte, oder entfernen Sie es.</translation>
    </message>
    <message>
        <source>Line %1 has a number that JSON does not allow, such as 007. Put it in quotes.</source>
        <translation>Zeile %1 hat eine Zahl, die JSON nicht erlaubt, wie 007. Setzen Sie sie in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Line %1 is nested too deeply. The limit is %2 levels.</source>
        <translation>Zeile %1 ist zu tief verschachtelt. Die Grenze liegt bei %2 Ebenen.</translation>
    </message>
    <message>
        <source>The entry in line %1 is too long.</source>
        <translation>Der Eintrag in Zeile %1 ist zu lang.</translation>
    </message>
    <message>
        <source>Line %1 has no JSON object where this format needs one. Check the line, or choose another format.</source>
        <translation>In Zeile %1 fehlt ein JSON-Objekt, das dieses Format braucht. Prüfen Sie die Zeile, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 begins an object that lacks “%2”. Add it, or choose another format.</source>
        <translation>Dem Objekt ab Zeile %1 fehlt „%2“. Ergänzen Sie es, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 begins an object that lacks its key or value, and has “%2”. Is that mistyped?</source>
        <translation>Dem Objekt ab Zeile %1 fehlt der Schlüssel oder der Wert, und es hat „%2“. Ist das ein Tippfehler?</translation>
    </message>
    <message>
        <source>Line %1 gives “%2” twice in one object. Remove one of them.</source>
        <translation>In Zeile %1 steht „%2“ zweimal in einem Objekt. Entfernen Sie eines davon.</translation>
    </message>
    <message>
        <source>Line %1 gives “%2” a value of the wrong type, or out of range. Correct it.</source>
        <translation>In Zeile %1 hat „%2“ einen falschen Typ oder einen unzulässigen Wert. Korrigieren Sie das.</translation>
    </message>
    <message>
        <source>Line %1 has a “%2” that is not Base64. Correct it, or choose another format.</source>
        <translation>In Zeile %1 ist „%2“ kein Base64. Korrigieren Sie das, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 names the encoding “%2”. Only utf8 and base64 can be read.</source>
        <translation>Zeile %1 nennt die Kodierung „%2“. Lesbar sind nur utf8 und base64.</translation>
    </message>
    <message>
        <source>The file has version %1 of its format. This release of Etcdscope reads only version 1.</source>
        <translation>Die Datei hat Version %1 ihres Formats. Diese Ausgabe von Etcdscope liest nur Version 1.</translation>
    </message>
    <message>
        <source>Line %1 is not valid YAML: %2. Check its indentation and quotes.</source>
        <translation>Zeile %1 ist kein gültiges YAML: %2. Prüfen Sie Einrückung und Anführungszeichen.</translation>
    </message>
    <message>
        <source>Line %1 begins a list or a text, which has no names for keys. Write “name: value”, or choose another format.</source>
        <translation>In Zeile %1 beginnt eine Liste oder ein Text ohne Namen für Schlüssel. Schreiben Sie „Name: Wert“, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 has a list or a mapping in place of a name. If it is text, put it in quotes.</source>
        <translation>Zeile %1 hat eine Liste oder ein Mapping statt eines Namens. Setzen Sie Text in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Lines %1 and %2 both have the name “%3”. Remove one of them.</source>
        <translation>Die Zeilen %1 und %2 haben beide den Namen „%3“. Entfernen Sie eine davon.</translation>
    </message>
    <message>
        <source>Line %1 refers to the anchor “%2”, which is not complete before it. If it is text, put it in quotes.</source>
        <translation>Zeile %1 verweist auf den Anker „%2“, der davor nicht vollständig steht. Setzen Sie Text in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Line %1 refers to the anchor “%2” outside of its value, which is kept as text. Write out what it stands for.</source>
        <translation>Zeile %1 verweist auf den Anker „%2“ außerhalb ihres Werts, der als Text erhalten bleibt. Schreiben Sie aus, wofür er steht.</translation>
    </message>
    <message>
        <source>Line %1 has the tag “%2”, which only its own program understands. Write the value instead.</source>
        <translation>Zeile %1 hat das Tag „%2“, das nur sein eigenes Programm versteht. Schreiben Sie stattdessen den Wert.</translation>
    </message>
    <message>
        <source>Line %1 has a !!binary value that is not Base64. Correct it.</source>
        <translation>Der !!binary-Wert in Zeile %1 ist kein Base64. Korrigieren Sie ihn.</translation>
    </message>
    <message>
        <source>With its aliases and nested names written out, the file is too large in line %1.</source>
        <translation>Mit ausgeschriebenen Aliassen und verschachtelten Namen wird die Datei in Zeile %1 zu groß.</translation>
    </message>
    <message>
        <source>Several separators fit this table (%1). Choose one under Separator.</source>
        <translation>Mehrere Trennzeichen passen zu dieser Tabelle (%1). Wählen Sie eines unter „Trennzeichen“.</translation>
    </message>
    <message>
        <source>The table does not say which columns have the keys and the values. Choose them under Key column and Value column.</source>
        <translation>Die Tabelle sagt nicht, welche Spalten die Schlüssel und die Werte enthalten. Wählen Sie sie unter „Schlüssel“ und „Wert“.</translation>
    </message>
    <message>
        <source>Line %1 may have the names of the columns, or already a key. Say which it is.</source>
        <translation>Zeile %1 kann die Spaltennamen enthalten oder schon einen Schlüssel. Was trifft zu?</translation>
    </message>
    <message>
        <source>Line %1 opens a quote that is never closed. Close it.</source>
        <translation>Das Anführungszeichen in Zeile %1 wird nie geschlossen. Schließen Sie es.</translation>
    </message>
    <message>
        <source>Line %1 has text after a closing quote. Put the whole value in quotes.</source>
        <translation>Zeile %1 hat Text nach dem schließenden Anführungszeichen. Setzen Sie den ganzen Wert in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Line %1 has %2 cells, but the table has %3 columns. Put quotes around values that contain the separator, or choose another one.</source>
        <translation>Zeile %1 hat %2 Zellen, die Tabelle aber %3 Spalten. Setzen Sie Werte mit dem Trennzeichen in Anführungszeichen, oder wählen Sie ein anderes.</translation>
    </message>
    <message>
        <source>Line %1 has too few cells: %2 of %3. Complete it, or choose another separator.</source>
        <translation>Zeile %1 hat zu wenige Zellen: %2 von %3. Ergänzen Sie sie, oder wählen Sie ein anderes Trennzeichen.</translation>
    </message>
    <message>
        <source>Line %1 has text but no key. Give it a key, or remove it.</source>
        <translation>Zeile %1 hat Text, aber keinen Schlüssel. Ergänzen Sie ihn, oder entfernen Sie die Zeile.</translation>
    </message>
    <message>
        <source>Line %1 has no whole number of seconds in the column “%2”. Correct the cell, or empty it.</source>
        <translation>Zeile %1 hat in der Spalte „%2“ keine ganze Zahl von Sekunden. Korrigieren oder leeren Sie die Zelle.</translation>
    </message>
    <message>
        <source>Line %1 has a value that the export decoded from %2, so its bytes are not in the file. Remove the entry, or export as JSON Lines.</source>
        <translation>Den Wert in Zeile %1 hat der Export aus %2 dekodiert; seine Bytes stehen nicht in der Datei. Entfernen Sie den Eintrag, oder exportieren Sie als JSON Lines.</translation>
    </message>
    <message>
        <source>This YAML export of an earlier release does not tell text from decoded values. Export the keys again.</source>
        <translation>Dieser YAML-Export einer früheren Ausgabe unterscheidet Text nicht von dekodierten Werten. Exportieren Sie die Schlüssel neu.</translation>
    </message>
    <message>
        <source>Line %1 is not NAME=value. Correct it, or choose another format.</source>
        <translation>Zeile %1 hat nicht die Form NAME=Wert. Korrigieren Sie sie, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 means one thing in .env and another in .properties. Say which the file is.</source>
        <translation>Zeile %1 bedeutet in .env etwas anderes als in .properties. Welches Format hat die Datei?</translation>
    </message>
    <message>
        <source>Line %1 has a \u that is no whole character. Write \\ for a backslash.</source>
        <translation>Das \u in Zeile %1 ergibt kein ganzes Zeichen. Schreiben Sie \\ für einen Backslash.</translation>
    </message>
    <message>
        <source>Line %1 is not pairs of hex digits, as etcd-workbench writes them. Correct it, or choose another format.</source>
        <translation>Zeile %1 besteht nicht aus Paaren von Hex-Ziffern, wie etcd-workbench sie schreibt. Korrigieren Sie sie, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>Line %1 has a key, but no value follows. The file may be cut short.</source>
        <translation>Auf den Schlüssel in Zeile %1 folgt kein Wert. Die Datei ist vielleicht abgeschnitten.</translation>
    </message>
    <message>
        <source>The folder cannot be read: %1.</source>
        <translation>Der Ordner lässt sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>The file %1 is too large for a value.</source>
        <translation>Die Datei %1 ist zu groß für einen Wert.</translation>
    </message>
    <message>
        <source>The path %1 is too long for a key.</source>
        <translation>Der Pfad %1 ist zu lang für einen Schlüssel.</translation>
    </message>
    <message>
        <source>The files %1 and %2 stand for the same key. Remove one of them.</source>
        <translation>Die Dateien %1 und %2 stehen für denselben Schlüssel. Entfernen Sie eine davon.</translation>
    </message>
    <message>
        <source>The folder has more than the limit of %1 files and folders. Choose a folder inside it.</source>
        <translation>Der Ordner überschreitet die Grenze von %1 Dateien und Ordnern. Wählen Sie einen Ordner darin.</translation>
    </message>
    <message>
        <source>The name of %1 looks encoded, but is not one that an export writes. Rename the file.</source>
        <translation>Der Name von %1 sieht kodiert aus, aber kein Export schreibt ihn so. Benennen Sie die Datei um.</translation>
    </message>
</context>
<context>
    <name>ImportText</name>
    <message>
        <source>Etcdscope export</source>
        <translation>Etcdscope-Export</translation>
    </message>
    <message>
        <source>etcdctl JSON</source>
        <translation>etcdctl-JSON</translation>
    </message>
    <message>
        <source>etcdctl text</source>
        <translation>etcdctl-Text</translation>
    </message>
    <message>
        <source>v2 dump</source>
        <translation>v2-Dump</translation>
    </message>
    <message>
        <source>Consul export</source>
        <translation>Consul-Export</translation>
    </message>
    <message>
        <source>dbx export</source>
        <translation>dbx-Export</translation>
    </message>
    <message>
        <source>TableCraft export</source>
        <translation>TableCraft-Export</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Comma</source>
        <translation>Komma</translation>
    </message>
    <message>
        <source>Semicolon</source>
        <translation>Semikolon</translation>
    </message>
    <message>
        <source>Tab</source>
        <comment>the character</comment>
        <translation>Tabulator</translation>
    </message>
    <message>
        <source>Vertical bar</source>
        <translation>Senkrechter Strich</translation>
    </message>
    <message>
        <source>in a code fence</source>
        <translation>in einem Codeblock</translation>
    </message>
    <message>
        <source>Read as %1.</source>
        <translation>Gelesen als %1.</translation>
    </message>
    <message>
        <source>Read as %1 (%2).</source>
        <translation>Gelesen als %1 (%2).</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln title row(s) above the header.</source>
        <translation>
            <numerusform>%Ln Titelzeile über der Kopfzeile ausgelassen.</numerusform>
            <numerusform>%Ln Titelzeilen über der Kopfzeile ausgelassen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln exact repetition(s) of a key.</source>
        <translation>
            <numerusform>%Ln genaue Wiederholung eines Schlüssels ausgelassen.</numerusform>
            <numerusform>%Ln genaue Wiederholungen von Schlüsseln ausgelassen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The file has keys without values, as from --keys-only. Missing keys are created empty, and existing keys keep their values.</source>
        <translation>Die Datei hat Schlüssel ohne Werte, wie von --keys-only. Fehlende werden leer angelegt, vorhandene behalten ihren Wert.</translation>
    </message>
    <message>
        <source>etcd had more keys than the file has, as after --limit.</source>
        <translation>etcd hatte mehr Schlüssel, als die Datei enthält, wie nach --limit.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln cell(s) will keep an apostrophe that guards against formulas.</source>
        <translation>
            <numerusform>%Ln Zelle behält ihren Apostroph, der vor Formeln schützt.</numerusform>
            <numerusform>%Ln Zellen behalten ihren Apostroph, der vor Formeln schützt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Not imported from the file: %1.</source>
        <translation>Aus der Datei nicht importiert: %1.</translation>
    </message>
    <message>
        <source>Line %1 has \n, \t or \\, which are imported as they stand. jq and MySQL write them as escapes.</source>
        <translation>Zeile %1 enthält \n, \t oder \\; das wird unverändert importiert. jq und MySQL schreiben so Escapes.</translation>
    </message>
    <message>
        <source>In line %1, # begins a comment or a backslash an escape, as for Docker Compose. docker run keeps both in the value.</source>
        <translation>In Zeile %1 beginnt # einen Kommentar oder ein Backslash ein Escape, wie bei Docker Compose. docker run lässt beides im Wert.</translation>
    </message>
    <message>
        <source>Every value looks like Base64, and is imported as it stands. If jq has decoded only the keys, import etcdctl’s own output instead.</source>
        <translation>Jeder Wert sieht nach Base64 aus und wird unverändert importiert. Hat jq nur die Schlüssel dekodiert, importieren Sie die Ausgabe von etcdctl selbst.</translation>
    </message>
    <message>
        <source>The values were decoded from Base64, and some give no text. If jq has decoded them already, import etcdctl’s own output instead.</source>
        <translation>Die Werte wurden aus Base64 dekodiert, und manche ergeben keinen Text. Hat jq sie schon dekodiert, importieren Sie die Ausgabe von etcdctl selbst.</translation>
    </message>
</context>
<context>
    <name>JobText</name>
    <message>
        <source>Deleting keys</source>
        <translation>Schlüssel werden gelöscht</translation>
    </message>
    <message>
        <source>Renaming keys</source>
        <translation>Schlüssel werden umbenannt</translation>
    </message>
    <message>
        <source>Duplicating keys</source>
        <translation>Schlüssel werden dupliziert</translation>
    </message>
    <message>
        <source>Applying changes</source>
        <translation>Änderungen werden angewendet</translation>
    </message>
    <message>
        <source>Running a transaction</source>
        <translation>Transaktion läuft</translation>
    </message>
    <message>
        <source>Copying keys</source>
        <translation>Schlüssel werden kopiert</translation>
    </message>
    <message>
        <source>Running maintenance</source>
        <translation>Wartung läuft</translation>
    </message>
    <message>
        <source>Changing users and roles</source>
        <translation>Benutzer und Rollen werden geändert</translation>
    </message>
    <message>
        <source>Exporting keys</source>
        <translation>Schlüssel werden exportiert</translation>
    </message>
    <message>
        <source>Saving a snapshot</source>
        <translation>Snapshot wird gespeichert</translation>
    </message>
    <message>
        <source>Recording events</source>
        <translation>Ereignisse werden aufgezeichnet</translation>
    </message>
    <message>
        <source>Measuring the database</source>
        <translation>Datenbank wird gemessen</translation>
    </message>
    <message>
        <source>Checking objects</source>
        <translation>Objekte werden geprüft</translation>
    </message>
</context>
<context>
    <name>KeyText</name>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 Schlüssel</numerusform>
            <numerusform>%1 Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>Geben Sie einen Schlüssel ein.</translation>
    </message>
    <message>
        <source>This request is %1. Servers accept up to %2 by default (--max-request-bytes). You can still try: your edit is kept.</source>
        <translation>Diese Anfrage hat %1. Server nehmen standardmäßig bis zu %2 an (--max-request-bytes). Sie können es trotzdem versuchen: Ihre Änderung bleibt erhalten.</translation>
    </message>
</context>
<context>
    <name>KeyTreeAccessible</name>
    <message>
        <source>level %1</source>
        <translation>Ebene %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>LeaseText</name>
    <message>
        <source>a lock or an election</source>
        <translation>Sperre oder Wahl</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>Kubernetes-Events</translation>
    </message>
    <message>
        <source>a Kubernetes API server</source>
        <translation>ein Kubernetes-API-Server</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more key(s)</source>
        <translation>
            <numerusform>+%Ln Schlüssel</numerusform>
            <numerusform>+%Ln Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>keys that this user may not read</source>
        <translation>Schlüssel, die dieser Benutzer nicht lesen darf</translation>
    </message>
    <message>
        <source>no keys</source>
        <translation>keine Schlüssel</translation>
    </message>
    <message>
        <source>no loaded keys</source>
        <translation>keine geladenen Schlüssel</translation>
    </message>
    <message>
        <source>%1
Lease %2, in decimal %3</source>
        <translation>%1
Lease %2, dezimal %3</translation>
    </message>
    <message>
        <source>not in the snapshot</source>
        <translation>nicht im Snapshot</translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>vor %1 abgelaufen</translation>
    </message>
    <message>
        <source>revoked %1 ago</source>
        <translation>vor %1 widerrufen</translation>
    </message>
    <message>
        <source>ended %1 ago</source>
        <translation>vor %1 beendet</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>fragt ab…</translation>
    </message>
    <message>
        <source>extended by a change of leader</source>
        <translation>durch Leader-Wechsel verlängert</translation>
    </message>
    <message>
        <source>overdue, waiting for the leader</source>
        <translation>überfällig, wartet auf den Leader</translation>
    </message>
    <message>
        <source>granted for %1</source>
        <translation>Laufzeit %1</translation>
    </message>
    <message>
        <source>extended</source>
        <translation>verlängert</translation>
    </message>
    <message>
        <source>by a change of leader</source>
        <translation>durch Leader-Wechsel</translation>
    </message>
    <message>
        <source>overdue</source>
        <translation>überfällig</translation>
    </message>
    <message>
        <source>waiting for the leader</source>
        <translation>wartet auf den Leader</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message>
        <source>by you</source>
        <translation>von Ihnen</translation>
    </message>
    <message>
        <source>this window</source>
        <translation>dieses Fenster</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation>seit %1 nicht erneuert</translation>
    </message>
    <message>
        <source>nobody for %1</source>
        <translation>seit %1 niemand</translation>
    </message>
    <message>
        <source>last by this window</source>
        <translation>zuletzt dieses Fenster</translation>
    </message>
    <message>
        <source>extended by a new leader</source>
        <translation>von neuem Leader verlängert</translation>
    </message>
    <message>
        <source>was renewed every %1</source>
        <translation>wurde alle %1 erneuert</translation>
    </message>
    <message>
        <source>was renewed before</source>
        <translation>wurde zuvor erneuert</translation>
    </message>
    <message>
        <source>another client</source>
        <translation>anderer Client</translation>
    </message>
    <message>
        <source>about every %1</source>
        <translation>etwa alle %1</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>The lease does not exist. It may have expired.</source>
        <translation>Die Lease existiert nicht. Sie ist möglicherweise abgelaufen.</translation>
    </message>
    <message>
        <source>A lease with this ID already exists.</source>
        <translation>Eine Lease mit dieser ID existiert bereits.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the change may or may not have happened.</source>
        <translation>Der Cluster hat nicht geantwortet; ob die Änderung erfolgt ist, ist unbekannt.</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>Only %1 of %2 keys were written.</source>
        <translation>Nur %1 von %2 Schlüsseln wurden geschrieben.</translation>
    </message>
    <message>
        <source>A key that somebody else has written or deleted in the meantime is left alone.</source>
        <translation>Ein Schlüssel, den inzwischen jemand anderes geschrieben oder gelöscht hat, bleibt unberührt.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>ended at an unknown time</source>
        <translation>beendet, Zeit unbekannt</translation>
    </message>
    <message>
        <source>nobody so far</source>
        <translation>bisher niemand</translation>
    </message>
</context>
<context>
    <name>LineRow</name>
    <message>
        <source>[… %1 …]</source>
        <translation>[… %1 …]</translation>
    </message>
</context>
<context>
    <name>LineText</name>
    <message>
        <source>binary, %1</source>
        <comment>a size</comment>
        <translation>binär, %1</translation>
    </message>
    <message>
        <source>not %1, %2</source>
        <translation>kein %1, %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>format, size</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <comment>a changed field, the number of others</comment>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(leer)</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <comment>a key and its provider</comment>
        <translation>verschlüsselt mit %1</translation>
    </message>
</context>
<context>
    <name>LockText</name>
    <message>
        <source>v3 · election of etcd&apos;s own clients</source>
        <translation>v3 · Wahl der etcd-eigenen Clients</translation>
    </message>
    <message>
        <source>v3 · lock of etcd&apos;s own clients</source>
        <translation>v3 · Sperre der etcd-eigenen Clients</translation>
    </message>
    <message>
        <source>v3 · lock of python-etcd3</source>
        <translation>v3 · Sperre von python-etcd3</translation>
    </message>
    <message>
        <source>v3 · Kubernetes lease</source>
        <translation>v3 · Kubernetes-Lease</translation>
    </message>
    <message>
        <source>v2 · lock of python-etcd</source>
        <translation>v2 · Sperre von python-etcd</translation>
    </message>
    <message>
        <source>v2 · election by in-order keys</source>
        <translation>v2 · Wahl über fortlaufende Schlüssel</translation>
    </message>
    <message>
        <source>another key below its name</source>
        <translation>anderer Schlüssel unter ihrem Namen</translation>
    </message>
    <message>
        <source>%1 (this window)</source>
        <translation>%1 (dieses Fenster)</translation>
    </message>
    <message>
        <source>this window</source>
        <translation>dieses Fenster</translation>
    </message>
    <message>
        <source>this window, earlier</source>
        <translation>dieses Fenster, früher</translation>
    </message>
    <message>
        <source>named by its other keys</source>
        <translation>nach seinen anderen Schlüsseln benannt</translation>
    </message>
    <message>
        <source>no name known</source>
        <translation>Name unbekannt</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>fragt ab…</translation>
    </message>
    <message>
        <source>free since %1</source>
        <translation>frei seit %1</translation>
    </message>
    <message>
        <source>expired: %1</source>
        <translation>abgelaufen: %1</translation>
    </message>
    <message>
        <source>last: %1</source>
        <translation>zuletzt: %1</translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation>seit %1 nicht erneuert</translation>
    </message>
    <message>
        <source>renewed %1 ago</source>
        <translation>vor %1 erneuert</translation>
    </message>
    <message>
        <source>over %1</source>
        <translation>über %1</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>nicht gelistet</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>niemand</translation>
    </message>
    <message numerus="yes">
        <source>%Ln candidate(s)</source>
        <translation>
            <numerusform>%Ln Kandidat</numerusform>
            <numerusform>%Ln Kandidaten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>expired at %1</source>
        <translation>abgelaufen um %1</translation>
    </message>
    <message>
        <source>led until %1</source>
        <translation>Leader bis %1</translation>
    </message>
    <message>
        <source>held it until %1</source>
        <translation>gehalten bis %1</translation>
    </message>
    <message>
        <source>before %1</source>
        <comment>since before 14:21</comment>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>has stopped renewing</source>
        <translation>erneuert nicht mehr</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>keine TTL</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>Schlüssel: %1</translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation>Wert: %1</translation>
    </message>
    <message>
        <source>Created at revision %1, with the lease %2</source>
        <translation>Angelegt bei Revision %1, mit der Lease %2</translation>
    </message>
    <message>
        <source>Created at index %1</source>
        <translation>Angelegt bei Index %1</translation>
    </message>
    <message>
        <source>Renewed at %1 by its holder&apos;s clock</source>
        <translation>Erneuert laut Uhr des Inhabers: %1</translation>
    </message>
    <message>
        <source>No leader.</source>
        <translation>Kein Leader.</translation>
    </message>
    <message>
        <source>Not held.</source>
        <translation>Nicht gehalten.</translation>
    </message>
    <message>
        <source>%1 has stopped renewing it.</source>
        <translation>%1 erneuert sie nicht mehr.</translation>
    </message>
    <message numerus="yes">
        <source>Led by %1, with %Ln other candidate(s).</source>
        <translation>
            <numerusform>Leader ist %1, mit %Ln weiteren Kandidaten.</numerusform>
            <numerusform>Leader ist %1, mit %Ln weiteren Kandidaten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Led by %1.</source>
        <translation>Leader ist %1.</translation>
    </message>
    <message numerus="yes">
        <source>Held by %1, which blocks %Ln other(s).</source>
        <translation>
            <numerusform>%1 hält sie und blockiert %Ln anderen.</numerusform>
            <numerusform>%1 hält sie und blockiert %Ln andere.</numerusform>
        </translation>
    </message>
    <message>
        <source>Held by %1.</source>
        <translation>%1 hält sie.</translation>
    </message>
    <message>
        <source>The first key does not expire. It stays until somebody deletes it.</source>
        <translation>Der erste Schlüssel läuft nicht ab. Er bleibt, bis ihn jemand löscht.</translation>
    </message>
    <message>
        <source>If renewals stop, %1 is next when the time is up.</source>
        <translation>Wird nicht mehr erneuert, folgt nach Ablauf der Zeit %1.</translation>
    </message>
    <message>
        <source>This window holds the lock.</source>
        <translation>Dieses Fenster hält die Sperre.</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is the leader.</source>
        <translation>Der Kandidat dieses Fensters ist Leader.</translation>
    </message>
    <message>
        <source>This window is requesting the lock…</source>
        <translation>Dieses Fenster fordert die Sperre an…</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is joining…</source>
        <translation>Der Kandidat dieses Fensters tritt an…</translation>
    </message>
    <message>
        <source>This window is releasing the lock…</source>
        <translation>Dieses Fenster gibt die Sperre frei…</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is resigning…</source>
        <translation>Der Kandidat dieses Fensters tritt zurück…</translation>
    </message>
    <message numerus="yes">
        <source>%1 Its lease has %Ln other key(s), which will expire after a release.</source>
        <translation>
            <numerusform>%1 An der Lease hängt %Ln weiterer Schlüssel, der nach der Freigabe abläuft.</numerusform>
            <numerusform>%1 An der Lease hängen %Ln weitere Schlüssel, die nach der Freigabe ablaufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>It ends when its TTL runs out, unless renewing works again.</source>
        <translation>Das endet mit Ablauf der TTL, sofern das Erneuern nicht wieder gelingt.</translation>
    </message>
    <message>
        <source>Retrying…</source>
        <translation>Neuer Versuch…</translation>
    </message>
    <message>
        <source>The lock “%1” was lost because it could not be renewed in time. %2</source>
        <translation>Die Sperre „%1“ ging verloren, da sie sich nicht rechtzeitig erneuern ließ. %2</translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost because it could not be renewed in time. %2</source>
        <translation>Die Kandidatur in „%1“ ging verloren, da sie sich nicht rechtzeitig erneuern ließ. %2</translation>
    </message>
    <message>
        <source>The lock “%1” was lost. It expired, or somebody broke it.</source>
        <translation>Die Sperre „%1“ ging verloren. Sie ist abgelaufen, oder jemand hat sie aufgebrochen.</translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost. It expired, or somebody removed it.</source>
        <translation>Die Kandidatur in „%1“ ging verloren. Sie ist abgelaufen, oder jemand hat sie entfernt.</translation>
    </message>
    <message>
        <source>The lock “%1” could not be acquired. %2</source>
        <translation>Die Sperre „%1“ ließ sich nicht nehmen. %2</translation>
    </message>
    <message>
        <source>The candidate could not join “%1”. %2</source>
        <translation>Der Kandidat konnte bei „%1“ nicht antreten. %2</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lock “%1” may have been requested. If it appears in the list, break it there. %2</source>
        <translation>Der Cluster hat nicht geantwortet, die Sperre „%1“ wurde also möglicherweise angefordert. Erscheint sie in der Liste, brechen Sie sie dort auf. %2</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the candidate may have joined “%1”. If it appears in the list, remove it there. %2</source>
        <translation>Der Cluster hat nicht geantwortet, der Kandidat ist also möglicherweise bei „%1“ angetreten. Erscheint er in der Liste, entfernen Sie ihn dort. %2</translation>
    </message>
    <message>
        <source>Gave up waiting for “%1”.</source>
        <translation>Warten auf „%1“ aufgegeben.</translation>
    </message>
    <message>
        <source>Released “%1”.</source>
        <translation>„%1“ freigegeben.</translation>
    </message>
    <message>
        <source>Resigned from “%1”.</source>
        <translation>Von „%1“ zurückgetreten.</translation>
    </message>
    <message>
        <source>v3 · leader key on a lease</source>
        <translation>v3 · Leader-Schlüssel mit Lease</translation>
    </message>
    <message>
        <source>v2 · leader key with a TTL</source>
        <translation>v2 · Leader-Schlüssel mit TTL</translation>
    </message>
    <message>
        <source>Clients that wait for it leave no key, so they cannot be listed.</source>
        <translation>Wartende Clients hinterlassen keinen Schlüssel und lassen sich daher nicht auflisten.</translation>
    </message>
    <message>
        <source>blocks the lock, but is not its client</source>
        <translation>blockiert, ist aber kein Client</translation>
    </message>
    <message>
        <source>waiting since %1</source>
        <translation>wartet seit %1</translation>
    </message>
    <message>
        <source>leader since %1</source>
        <translation>Leader seit %1</translation>
    </message>
    <message>
        <source>holder since %1</source>
        <translation>Inhaber seit %1</translation>
    </message>
    <message numerus="yes">
        <source>This window is waiting behind %n other(s).</source>
        <translation>
            <numerusform>Dieses Fenster wartet hinter %n anderen.</numerusform>
            <numerusform>Dieses Fenster wartet hinter %n anderen.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message>
        <source>Unsaved edits</source>
        <translation>Ungespeicherte Änderungen</translation>
    </message>
    <message>
        <source>Operations still running</source>
        <translation>Noch laufende Vorgänge</translation>
    </message>
    <message>
        <source>Locks still held</source>
        <translation>Noch gehaltene Sperren</translation>
    </message>
    <message>
        <source>Leases still kept alive</source>
        <translation>Noch aktiv gehaltene Leases</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) in %1</source>
        <translation>
            <numerusform>%n ungespeicherte Änderung in %1</numerusform>
            <numerusform>%n ungespeicherte Änderungen in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>%n lock(s) or candidate(s) in %1</source>
        <translation>
            <numerusform>%n Sperre oder Kandidat in %1</numerusform>
            <numerusform>%n Sperren oder Kandidaten in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lease(s) kept alive in %1</source>
        <translation>
            <numerusform>%n aktiv gehaltene Lease in %1</numerusform>
            <numerusform>%n aktiv gehaltene Leases in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>These edits are not kept on this computer and will be lost.</source>
        <translation>Diese Änderungen werden nicht auf diesem Rechner gesichert und gehen verloren.</translation>
    </message>
    <message>
        <source>An operation that is stopped now stays half done. Only a copy may be continued later.</source>
        <translation>Ein jetzt gestoppter Vorgang bleibt halb fertig. Nur eine Kopie lässt sich unter Umständen später fortsetzen.</translation>
    </message>
    <message>
        <source>Locks and candidates are released when you close. If that fails, they end with their TTL. Without a TTL, somebody has to remove them.</source>
        <translation>Sperren und Kandidaten werden beim Schließen freigegeben. Scheitert das, enden sie mit ihrer TTL. Ohne TTL muss sie jemand entfernen.</translation>
    </message>
    <message>
        <source>A lease that nobody keeps alive expires, and its keys are deleted.</source>
        <translation>Eine Lease, die niemand aktiv hält, läuft ab, und ihre Schlüssel werden gelöscht.</translation>
    </message>
    <message>
        <source>&amp;Discard and Close</source>
        <translation>&amp;Verwerfen und schließen</translation>
    </message>
    <message>
        <source>&amp;Close Anyway</source>
        <translation>&amp;Trotzdem schließen</translation>
    </message>
    <message>
        <source>&amp;Discard Edits</source>
        <translation>Änderungen &amp;verwerfen</translation>
    </message>
    <message>
        <source>&amp;Discard and Release</source>
        <translation>&amp;Verwerfen und freigeben</translation>
    </message>
    <message>
        <source>&amp;Release and Close</source>
        <translation>&amp;Freigeben und schließen</translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation>&amp;Weiter bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Keep Running</source>
        <translation>&amp;Weiterlaufen lassen</translation>
    </message>
    <message>
        <source>&amp;Keep Open</source>
        <translation>&amp;Offen lassen</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>what is done, where</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Copying keys from %1 to %2</source>
        <translation>Schlüssel werden von %1 nach %2 kopiert</translation>
    </message>
    <message>
        <source>Closing stops this work, which changes nothing in the cluster. An unfinished export or snapshot leaves no file.</source>
        <translation>Das Schließen beendet diese Arbeit, die im Cluster nichts ändert. Ein unfertiger Export oder Snapshot hinterlässt keine Datei.</translation>
    </message>
</context>
<context>
    <name>ManifestSentences</name>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>Use kubectl apply --server-side: an object is too large for a plain apply.</source>
        <translation>Verwenden Sie kubectl apply --server-side: Ein Objekt ist für ein einfaches apply zu groß.</translation>
    </message>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>Wer die Datei hat, kann %Ln Secret darin lesen.</numerusform>
            <numerusform>Wer die Datei hat, kann ihre %Ln Secrets lesen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Left out: %1 %2 (%3).</source>
        <comment>a kind, names, the reason</comment>
        <translation>Ausgelassen: %1 %2 (%3).</translation>
    </message>
    <message>
        <source>%1 %2: %3</source>
        <comment>a kind, names, advice</comment>
        <translation>%1 %2: %3</translation>
    </message>
    <message>
        <source>Apply the file twice: kubectl finds a new kind only the second time. Its CustomResourceDefinitions replace those of the whole cluster.</source>
        <translation>Wenden Sie die Datei zweimal an: kubectl findet eine neue Art erst beim zweiten Mal. Ihre CustomResourceDefinitions ersetzen die des ganzen Clusters.</translation>
    </message>
    <message>
        <source>No manifest for %1 %2: %3</source>
        <comment>a kind, names, the reason</comment>
        <translation>Kein Manifest für %1 %2: %3</translation>
    </message>
    <message>
        <source>There is no namespace “%1”. These exist: %2.</source>
        <translation>Es gibt keinen Namespace „%1“. Diese gibt es: %2.</translation>
    </message>
    <message>
        <source>There is no namespace “%1”. Of the %2 that exist, these are the nearest: %3.</source>
        <translation>Es gibt keinen Namespace „%1“. Von den %2 vorhandenen sind diese am ähnlichsten: %3.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s)</source>
        <translation>
            <numerusform>%Ln Manifest</numerusform>
            <numerusform>%Ln Manifeste</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln object(s) that could not be decrypted: %1.</source>
        <translation>
            <numerusform>%Ln Objekt ausgelassen, das sich nicht entschlüsseln ließ: %1.</numerusform>
            <numerusform>%Ln Objekte ausgelassen, die sich nicht entschlüsseln ließen: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) without a readable Kubernetes object: %1.</source>
        <translation>
            <numerusform>%Ln Schlüssel ohne lesbares Kubernetes-Objekt ausgelassen: %1.</numerusform>
            <numerusform>%Ln Schlüssel ohne lesbares Kubernetes-Objekt ausgelassen: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) lost fields that are not known or not UTF-8: %1.</source>
        <translation>
            <numerusform>%Ln Objekt hat Felder verloren, die unbekannt oder kein UTF-8 sind: %1.</numerusform>
            <numerusform>%Ln Objekte haben Felder verloren, die unbekannt oder kein UTF-8 sind: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply the file twice: objects may stand before their namespace or their definition.</source>
        <translation>Wenden Sie die Datei zweimal an: Objekte können vor ihrem Namespace oder ihrer Definition stehen.</translation>
    </message>
    <message>
        <source>Made by Kubernetes</source>
        <translation>Von Kubernetes angelegt</translation>
    </message>
</context>
<context>
    <name>Manifests</name>
    <message>
        <source>Manifests need the v3 API.</source>
        <translation>Manifeste brauchen die v3-API.</translation>
    </message>
    <message numerus="yes">
        <source>Read %Ln object(s)…</source>
        <translation>
            <numerusform>%Ln Objekt gelesen…</numerusform>
            <numerusform>%Ln Objekte gelesen…</numerusform>
        </translation>
    </message>
    <message>
        <source>No Kubernetes objects were found. If you know their prefix, give it with --prefix.</source>
        <translation>Es wurden keine Kubernetes-Objekte gefunden. Wenn Sie ihr Präfix kennen, geben Sie es mit --prefix an.</translation>
    </message>
    <message>
        <source>Several clusters keep their objects here: %1. Choose one with --prefix.</source>
        <translation>Mehrere Cluster speichern hier ihre Objekte: %1. Wählen Sie einen mit --prefix.</translation>
    </message>
    <message>
        <source>A namespace has objects all over %1, but only a part of that may be read.</source>
        <translation>Ein Namespace hat Objekte überall in %1, aber nur ein Teil davon darf gelesen werden.</translation>
    </message>
    <message>
        <source>If it was deleted, try an older revision with --rev, or an older snapshot.</source>
        <translation>Falls er gelöscht wurde, versuchen Sie eine ältere Revision mit --rev oder einen älteren Snapshot.</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>Die Ausgabe kann nicht geschrieben werden: %1</translation>
    </message>
    <message numerus="yes">
        <source>Printed %1 of %Ln object(s) of the namespace “%2”, as at revision %3.</source>
        <translation>
            <numerusform>%1 von %Ln Objekt des Namespace „%2“ ausgegeben, wie bei Revision %3.</numerusform>
            <numerusform>%1 von %Ln Objekten des Namespace „%2“ ausgegeben, wie bei Revision %3.</numerusform>
        </translation>
    </message>
    <message>
        <source>Give the EncryptionConfiguration with --encryption-config.</source>
        <translation>Geben Sie die EncryptionConfiguration mit --encryption-config an.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) have no manifest.</source>
        <translation>
            <numerusform>%Ln Objekt hat kein Manifest.</numerusform>
            <numerusform>%Ln Objekte haben kein Manifest.</numerusform>
        </translation>
    </message>
    <message>
        <source>Give exactly one namespace, with --namespace NAME.</source>
        <translation>Geben Sie genau einen Namespace an, mit --namespace NAME.</translation>
    </message>
    <message>
        <source>The namespace whose objects are printed.</source>
        <translation>Der Namespace, dessen Objekte ausgegeben werden.</translation>
    </message>
    <message>
        <source>Also prints Events, and the objects that Kubernetes makes again.</source>
        <translation>Gibt auch Events aus und die Objekte, die Kubernetes neu anlegt.</translation>
    </message>
    <message>
        <source>Prints a namespace of Kubernetes for kubectl apply.</source>
        <translation>Gibt einen Kubernetes-Namespace für kubectl apply aus.</translation>
    </message>
    <message>
        <source>The output has the real values of Secrets. Standard error says what was left out.</source>
        <translation>Die Ausgabe enthält die echten Werte der Secrets. Die Standardfehlerausgabe sagt, was ausgelassen wurde.</translation>
    </message>
    <message>
        <source>Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0, or 2 after an error or if an object has no manifest.</source>
        <translation>Ohne Quelle gelten die ETCDCTL_-Variablen, sonst 127.0.0.1:2379.
Exit-Status: 0, oder 2 nach einem Fehler oder wenn ein Objekt kein Manifest hat.</translation>
    </message>
    <message>
        <source>No Kubernetes namespace was found at revision %1.</source>
        <translation>Bei Revision %1 wurde kein Kubernetes-Namespace gefunden.</translation>
    </message>
    <message>
        <source>Searched below %1. For another prefix, use --prefix.</source>
        <translation>Gesucht wurde unter %1. Ein anderes Präfix geben Sie mit --prefix an.</translation>
    </message>
    <message>
        <source>It may exist at another revision.</source>
        <translation>Vielleicht gibt es ihn in einer anderen Revision.</translation>
    </message>
</context>
<context>
    <name>MemberText</name>
    <message>
        <source>–</source>
        <comment>no figure</comment>
        <translation>–</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>Roundtrip</translation>
    </message>
    <message>
        <source>Entries behind the leader</source>
        <translation>Einträge hinter dem Leader</translation>
    </message>
    <message>
        <source>Database file</source>
        <translation>Datenbankdatei</translation>
    </message>
    <message>
        <source>In use</source>
        <translation>Genutzt</translation>
    </message>
    <message>
        <source>Quota</source>
        <translation>Quota</translation>
    </message>
    <message>
        <source>Calls per second</source>
        <translation>Aufrufe pro Sekunde</translation>
    </message>
    <message>
        <source>Failed calls</source>
        <translation>Gescheiterte Aufrufe</translation>
    </message>
    <message>
        <source>Open watches and keep-alives</source>
        <translation>Offene Watches und Keep-alives</translation>
    </message>
    <message>
        <source>Log to disk, p99</source>
        <translation>Log auf Platte, p99</translation>
    </message>
    <message>
        <source>Commit to database, p99</source>
        <translation>Commit in Datenbank, p99</translation>
    </message>
    <message>
        <source>Between members, p99</source>
        <translation>Zwischen Membern, p99</translation>
    </message>
    <message>
        <source>Leader changes since start</source>
        <translation>Leader-Wechsel seit Start</translation>
    </message>
    <message>
        <source>Proposals committed per second</source>
        <translation>Bestätigte Proposals pro Sekunde</translation>
    </message>
    <message>
        <source>Applied per second</source>
        <translation>Angewendet pro Sekunde</translation>
    </message>
    <message>
        <source>Proposals pending</source>
        <translation>Offene Proposals</translation>
    </message>
    <message>
        <source>Failed per second</source>
        <translation>Gescheitert pro Sekunde</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Traffic to clients</source>
        <translation>Traffic zu Clients</translation>
    </message>
    <message>
        <source>From clients</source>
        <translation>Von Clients</translation>
    </message>
    <message numerus="yes">
        <source>%n voter(s), %1 known to run, %2 needed.</source>
        <translation>
            <numerusform>%n Voter, %1 nachweislich aktiv, %2 nötig.</numerusform>
            <numerusform>%n Voter, %1 nachweislich aktiv, %2 nötig.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 No member may fail.</source>
        <translation>%1 Kein Member darf ausfallen.</translation>
    </message>
    <message numerus="yes">
        <source>%1 %n member(s) may fail.</source>
        <translation>
            <numerusform>%1 %n Member darf ausfallen.</numerusform>
            <numerusform>%1 %n Member dürfen ausfallen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Behind</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Voter</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>fragt ab…</translation>
    </message>
    <message>
        <source>status not allowed</source>
        <translation>Status verweigert</translation>
    </message>
    <message>
        <source>not reachable here</source>
        <translation>hier nicht erreichbar</translation>
    </message>
    <message>
        <source>never started</source>
        <translation>nie gestartet</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>has no leader</source>
        <translation>ohne Leader</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>%1 in use</source>
        <translation>%1 genutzt</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>Datei %1</translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation>Quota %1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>connected here</source>
        <translation>hier verbunden</translation>
    </message>
    <message>
        <source>not reachable at %1</source>
        <translation>unter %1 nicht erreichbar</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>has %1 % of the log</source>
        <translation>hat %1 % des Logs</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>Index %1</translation>
    </message>
    <message>
        <source>no writes</source>
        <translation>kein Schreiben</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Last attempt</source>
        <translation>Letzter Versuch</translation>
    </message>
    <message>
        <source>Asked at</source>
        <translation>Abgefragt unter</translation>
    </message>
    <message>
        <source>Advertised client address</source>
        <translation>Gemeldete Client-Adresse</translation>
    </message>
    <message>
        <source>%1 (not reachable from here)</source>
        <translation>%1 (von hier nicht erreichbar)</translation>
    </message>
    <message>
        <source>Peer address</source>
        <translation>Peer-Adresse</translation>
    </message>
    <message>
        <source>Last answer</source>
        <translation>Letzte Antwort</translation>
    </message>
    <message>
        <source>Cluster ID</source>
        <translation>Cluster-ID</translation>
    </message>
    <message>
        <source>Its leader</source>
        <translation>Sein Leader</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>Raft term</source>
        <translation>Raft-Term</translation>
    </message>
    <message>
        <source>Raft index</source>
        <translation>Raft-Index</translation>
    </message>
    <message>
        <source>Applied index</source>
        <translation>Angewendeter Index</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Certificate expires</source>
        <translation>Zertifikat läuft ab</translation>
    </message>
    <message>
        <source>Hash at revision %1</source>
        <translation>Hash bei Revision %1</translation>
    </message>
    <message>
        <source>The learner %1 is too full, and a learner cannot be defragmented. Promote it or remove it first.</source>
        <translation>Der Learner %1 ist zu voll, und ein Learner lässt sich nicht defragmentieren. Stufen Sie ihn zuerst hoch oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>Not running: %1. To protect its quorum, the cluster may refuse this change. Start what is missing first, or remove it if it is gone for good.</source>
        <translation>Läuft nicht: %1. Um sein Quorum zu schützen, kann der Cluster diese Änderung ablehnen. Starten Sie zuerst, was fehlt, oder entfernen Sie es, wenn es für immer verloren ist.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1 That is no quorum, so nothing can be written unless more run.</source>
        <translation>%1 Das ist kein Quorum. Solange nicht mehr laufen, kann nichts geschrieben werden.</translation>
    </message>
    <message>
        <source>nor by the other members</source>
        <translation>auch nicht von Peers</translation>
    </message>
    <message>
        <source>Role unknown</source>
        <translation>Rolle unbekannt</translation>
    </message>
    <message>
        <source>not signed in</source>
        <translation>nicht angemeldet</translation>
    </message>
</context>
<context>
    <name>Menus</name>
    <message>
        <source>Show &amp;Value As</source>
        <translation>&amp;Wert anzeigen als</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Design</translation>
    </message>
    <message>
        <source>Copy &amp;As</source>
        <translation>K&amp;opieren als</translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation>Bei &amp;Inaktivität nur lesen</translation>
    </message>
    <message>
        <source>History, &amp;Watch and Compare</source>
        <translation>Verlauf, &amp;Watch und Vergleich</translation>
    </message>
    <message>
        <source>&amp;Files and Transfer</source>
        <translation>Dateien und Trans&amp;fer</translation>
    </message>
    <message>
        <source>Folders and &amp;Loading</source>
        <translation>O&amp;rdner und Laden</translation>
    </message>
</context>
<context>
    <name>ObjectAdvice</name>
    <message>
        <source>not encrypted</source>
        <translation>nicht verschlüsselt</translation>
    </message>
    <message>
        <source>If the API servers use another file, choose that one. Otherwise add %1 at the end of the providers for this resource, on every API server, and restart them.</source>
        <translation>Nutzen die API-Server eine andere Datei, wählen Sie diese. Andernfalls ergänzen Sie auf jedem API-Server %1 am Ende der Provider für diese Ressource und starten Sie sie neu.</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>last written at revision %1</source>
        <translation>zuletzt geschrieben bei Revision %1</translation>
    </message>
    <message>
        <source>An API server with the chosen file stores this resource like this.</source>
        <translation>Ein API-Server mit der gewählten Datei speichert diese Ressource so.</translation>
    </message>
    <message>
        <source>An API server with the chosen file encrypts this resource with %1. These objects were written before that.</source>
        <translation>Ein API-Server mit der gewählten Datei verschlüsselt diese Ressource mit %1. Diese Objekte wurden davor geschrieben.</translation>
    </message>
    <message>
        <source>An API server with the chosen file no longer encrypts this resource. These objects were written before that.</source>
        <translation>Ein API-Server mit der gewählten Datei verschlüsselt diese Ressource nicht mehr. Diese Objekte wurden davor geschrieben.</translation>
    </message>
    <message>
        <source>the file cannot read them</source>
        <translation>mit der Datei nicht lesbar</translation>
    </message>
    <message>
        <source>An API server with the chosen file cannot read these objects, and its lists of them fail.</source>
        <translation>Ein API-Server mit der gewählten Datei kann diese Objekte nicht lesen, und ihre Listen schlagen fehl.</translation>
    </message>
    <message>
        <source>This resource is stored in more than one way, so some objects were not written again after a change of keys.</source>
        <translation>Diese Ressource ist auf mehr als eine Weise gespeichert. Einige Objekte wurden also nach einem Schlüsselwechsel nicht neu geschrieben.</translation>
    </message>
    <message>
        <source>The chosen file does not tell how these objects are written now.</source>
        <translation>Die gewählte Datei sagt nicht, wie diese Objekte derzeit geschrieben werden.</translation>
    </message>
    <message>
        <source>The EncryptionConfiguration tells which key is written now.</source>
        <translation>Die EncryptionConfiguration sagt, mit welchem Schlüssel derzeit geschrieben wird.</translation>
    </message>
    <message>
        <source>Anyone who can read etcd or a snapshot can read these objects.</source>
        <translation>Wer etcd oder einen Snapshot lesen kann, kann diese Objekte lesen.</translation>
    </message>
    <message>
        <source>Only the key management service can decrypt them, so they were not checked.</source>
        <translation>Nur der Key Management Service kann sie entschlüsseln, daher wurden sie nicht geprüft.</translation>
    </message>
    <message>
        <source>Make sure that all API servers run with the same file. Then write all objects of this resource again, and check again.</source>
        <translation>Stellen Sie sicher, dass alle API-Server mit derselben Datei laufen. Schreiben Sie dann alle Objekte dieser Ressource neu und prüfen Sie erneut.</translation>
    </message>
    <message>
        <source>Remove a provider or a key from the file only when no object needs it any more.</source>
        <translation>Entfernen Sie einen Provider oder Schlüssel erst aus der Datei, wenn kein Objekt ihn mehr braucht.</translation>
    </message>
    <message>
        <source>No object needs this key.</source>
        <translation>Kein Objekt braucht diesen Schlüssel.</translation>
    </message>
    <message>
        <source>The chosen file has this key, but no object is encrypted with it, and nothing is written with it.</source>
        <translation>Die gewählte Datei enthält diesen Schlüssel, aber kein Objekt ist damit verschlüsselt, und nichts wird damit geschrieben.</translation>
    </message>
    <message>
        <source>Check the cluster itself before you remove the key. It may have newer objects.</source>
        <translation>Prüfen Sie den Cluster selbst, bevor Sie den Schlüssel entfernen. Er kann neuere Objekte haben.</translation>
    </message>
    <message>
        <source>If it is an old key, you can remove it from the file of every API server.</source>
        <translation>Ist es ein alter Schlüssel, können Sie ihn aus der Datei jedes API-Servers entfernen.</translation>
    </message>
    <message>
        <source>Keep a copy of the key for older snapshots. Objects in another etcd, such as one for events, were not counted.</source>
        <translation>Bewahren Sie für ältere Snapshots eine Kopie des Schlüssels auf. Objekte in einem anderen etcd, etwa einem für Events, wurden nicht gezählt.</translation>
    </message>
    <message>
        <source>Cannot be decoded</source>
        <translation>Nicht dekodierbar</translation>
    </message>
    <message>
        <source>Kind and folder disagree</source>
        <translation>Art und Ordner passen nicht zusammen</translation>
    </message>
    <message>
        <source>Invalid quantity</source>
        <translation>Ungültige Mengenangabe</translation>
    </message>
    <message>
        <source>Cannot be decrypted</source>
        <translation>Nicht entschlüsselbar</translation>
    </message>
    <message>
        <source>Name and key disagree</source>
        <translation>Name und Schlüssel passen nicht zusammen</translation>
    </message>
    <message>
        <source>Stuck in deletion</source>
        <translation>Hängt beim Löschen</translation>
    </message>
    <message>
        <source>Namespace is gone</source>
        <translation>Namespace fehlt</translation>
    </message>
    <message numerus="yes">
        <source>%1 object(s)</source>
        <translation>
            <numerusform>%1 Objekt</numerusform>
            <numerusform>%1 Objekte</numerusform>
        </translation>
    </message>
    <message>
        <source>changed at revision %1</source>
        <translation>geändert bei Revision %1</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>verschlüsselt mit %1</translation>
    </message>
    <message>
        <source>This is one of the API server&apos;s own records. An API server that cannot read it may fail to start.</source>
        <translation>Dies ist ein interner Eintrag des API-Servers. Kann ein API-Server ihn nicht lesen, startet er möglicherweise nicht.</translation>
    </message>
    <message>
        <source>An API server cannot read this object. Every list of %1 that includes it fails, for kubectl and for controllers.</source>
        <translation>Ein API-Server kann dieses Objekt nicht lesen. Jede Liste von %1, die es enthält, schlägt fehl, für kubectl wie für Controller.</translation>
    </message>
    <message>
        <source>A snapshot does not tell when it was taken. The deletion may have been under way then, and have ended since.</source>
        <translation>Ein Snapshot verrät nicht, wann er erstellt wurde. Das Löschen kann damals im Gang gewesen und inzwischen beendet sein.</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed. If the cluster has this problem too, do the following there.</source>
        <translation>Ein Snapshot lässt sich nicht ändern. Hat auch der Cluster dieses Problem, gehen Sie dort so vor.</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>a quantity, a field</comment>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a field, its problem</comment>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>Open the key, correct the quantity, and save it. kubectl cannot do that, because the API server must read an object to change it.</source>
        <translation>Öffnen Sie den Schlüssel, korrigieren Sie die Mengenangabe und speichern Sie. Mit kubectl geht das nicht, weil der API-Server ein Objekt lesen muss, um es zu ändern.</translation>
    </message>
    <message>
        <source>The value is of the kind %1 (%2), but the folder is for %3.</source>
        <translation>Der Wert ist von der Art %1 (%2), aber der Ordner ist für %3.</translation>
    </message>
    <message>
        <source>The value is not a Kubernetes object, but it is in a folder of objects.</source>
        <translation>Der Wert ist kein Kubernetes-Objekt, liegt aber in einem Ordner mit Objekten.</translation>
    </message>
    <message>
        <source>Show the history, and restore the newest version that is intact. If there is none, delete the key, and create the object again with kubectl.</source>
        <translation>Öffnen Sie den Verlauf und holen Sie die neueste intakte Version zurück. Gibt es keine, löschen Sie den Schlüssel und legen Sie das Objekt mit kubectl neu an.</translation>
    </message>
    <message>
        <source>Open the key, and delete it. To keep the value, rename the key to a place outside of the API server&apos;s prefix instead.</source>
        <translation>Öffnen Sie den Schlüssel und löschen Sie ihn. Um den Wert zu behalten, benennen Sie den Schlüssel stattdessen so um, dass er außerhalb des Präfixes des API-Servers liegt.</translation>
    </message>
    <message>
        <source>Open the key, and save its value to a file. Then delete the key, and create the object again with kubectl.</source>
        <translation>Öffnen Sie den Schlüssel und speichern Sie seinen Wert in einer Datei. Löschen Sie dann den Schlüssel und legen Sie das Objekt mit kubectl neu an.</translation>
    </message>
    <message>
        <source>This applies if the API servers run with the chosen file.</source>
        <translation>Das gilt, wenn die API-Server mit der gewählten Datei laufen.</translation>
    </message>
    <message>
        <source>The file does not have %1 for this resource.</source>
        <comment>an encryption key</comment>
        <translation>Die Datei enthält %1 für diese Ressource nicht.</translation>
    </message>
    <message>
        <source>The object is not encrypted, and the file lacks the provider identity for this resource.</source>
        <translation>Das Objekt ist nicht verschlüsselt, und der Datei fehlt für diese Ressource der Provider identity.</translation>
    </message>
    <message>
        <source>%1 decrypts other objects, but not this one. The value is damaged, or it was copied from another etcd key.</source>
        <translation>%1 entschlüsselt andere Objekte, dieses aber nicht. Der Wert ist beschädigt oder wurde von einem anderen etcd-Schlüssel kopiert.</translation>
    </message>
    <message>
        <source>If the key was renamed, give it its former name back. If it is a copy, delete it. If it is damaged, restore an older version, or delete it and create the object again.</source>
        <translation>Wurde der Schlüssel umbenannt, geben Sie ihm seinen alten Namen zurück. Ist er eine Kopie, löschen Sie ihn. Ist er beschädigt, holen Sie eine ältere Version zurück, oder löschen Sie ihn und legen Sie das Objekt neu an.</translation>
    </message>
    <message>
        <source>%1 decrypts no object of this resource. The file probably has another key of the same name. Otherwise the value is damaged, or it was copied from another etcd key.</source>
        <translation>%1 entschlüsselt kein Objekt dieser Ressource. Wahrscheinlich enthält die Datei einen anderen Schlüssel gleichen Namens. Andernfalls ist der Wert beschädigt oder wurde von einem anderen etcd-Schlüssel kopiert.</translation>
    </message>
    <message>
        <source>Choose the EncryptionConfiguration that the object was written with. Delete nothing while the right file may still exist.</source>
        <translation>Wählen Sie die EncryptionConfiguration, mit der das Objekt geschrieben wurde. Löschen Sie nichts, solange es die richtige Datei noch geben könnte.</translation>
    </message>
    <message>
        <source>The object has no name.</source>
        <translation>Das Objekt hat keinen Namen.</translation>
    </message>
    <message>
        <source>The object calls itself %1.</source>
        <translation>Das Objekt nennt sich %1.</translation>
    </message>
    <message>
        <source>An API server believes the name in the object, not the key. Watchers take this key for the object of that name, and deleting it tells them that the other object is gone.</source>
        <translation>Ein API-Server glaubt dem Namen im Objekt, nicht dem Schlüssel. Beobachter halten diesen Schlüssel für das Objekt dieses Namens, und sein Löschen meldet ihnen das andere Objekt als gelöscht.</translation>
    </message>
    <message>
        <source>Stop the API servers. If %1 exists, this key is a copy: delete it. Otherwise rename it to that key. Then start the API servers again.</source>
        <translation>Stoppen Sie die API-Server. Wenn %1 existiert, ist dieser Schlüssel eine Kopie: Löschen Sie ihn. Andernfalls geben Sie ihm jenen Namen. Starten Sie dann die API-Server wieder.</translation>
    </message>
    <message>
        <source>Stop the API servers, delete this key, and start them again.</source>
        <translation>Stoppen Sie die API-Server, löschen Sie diesen Schlüssel und starten Sie sie wieder.</translation>
    </message>
    <message>
        <source>Look at the history first. If an edit has changed the name, restore the version before it instead.</source>
        <translation>Sehen Sie zuerst in den Verlauf. Hat eine Bearbeitung den Namen geändert, holen Sie stattdessen die Version davor zurück.</translation>
    </message>
    <message>
        <source>No finalizer holds it.</source>
        <translation>Kein Finalizer hält es fest.</translation>
    </message>
    <message>
        <source>Finalizers hold it: %1</source>
        <translation>Finalizer halten es fest: %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Its deletion has been due since %1.</source>
        <translation>Das Löschen ist seit %1 fällig.</translation>
    </message>
    <message>
        <source>The object is still listed, and its name cannot be used again.</source>
        <translation>Das Objekt wird weiter aufgelistet, und sein Name lässt sich nicht neu vergeben.</translation>
    </message>
    <message>
        <source>Find out why the controller behind each finalizer does not finish. If that controller is gone for good, remove the finalizers.</source>
        <translation>Finden Sie heraus, warum der Controller hinter jedem Finalizer nicht fertig wird. Gibt es diesen Controller endgültig nicht mehr, entfernen Sie die Finalizer.</translation>
    </message>
    <message>
        <source>Removing finalizers skips their clean-up. Volumes, load balancers and other things outside of the cluster may be left behind.</source>
        <translation>Wer Finalizer entfernt, überspringt ihr Aufräumen. Volumes, Load Balancer und anderes außerhalb des Clusters können zurückbleiben.</translation>
    </message>
    <message>
        <source>The node has not confirmed that the Pod has stopped. Bring its kubelet back. If the node is gone for good, force the deletion.</source>
        <translation>Der Node hat nicht bestätigt, dass der Pod beendet ist. Bringen Sie sein kubelet wieder in Gang. Gibt es den Node endgültig nicht mehr, erzwingen Sie das Löschen.</translation>
    </message>
    <message>
        <source>If the node still runs, the Pod may go on running beside its replacement.</source>
        <translation>Läuft der Node noch, kann der Pod neben seinem Ersatz weiterlaufen.</translation>
    </message>
    <message>
        <source>Delete it again.</source>
        <translation>Löschen Sie es noch einmal.</translation>
    </message>
    <message>
        <source>Nothing can be created in the namespace, and its name cannot be used again.</source>
        <translation>Im Namespace lässt sich nichts anlegen, und sein Name lässt sich nicht neu vergeben.</translation>
    </message>
    <message>
        <source>No object is left in it. “kubectl describe namespace” tells what Kubernetes waits for, usually an API service that does not answer. If that cannot be mended, remove the finalizers.</source>
        <translation>Er enthält kein Objekt mehr. „kubectl describe namespace“ zeigt, worauf Kubernetes wartet, meist auf einen API-Service, der nicht antwortet. Lässt sich das nicht beheben, entfernen Sie die Finalizer.</translation>
    </message>
    <message>
        <source>Deal with the objects that are left in it first. Those that are stuck have rows of their own. Then the namespace goes by itself. This command tells what Kubernetes waits for.</source>
        <translation>Kümmern Sie sich zuerst um die verbliebenen Objekte. Die hängenden haben eigene Zeilen. Danach verschwindet der Namespace von selbst. Dieser Befehl zeigt, worauf Kubernetes wartet.</translation>
    </message>
    <message>
        <source>Do not remove the finalizers of the namespace now. Its objects would stay behind.</source>
        <translation>Entfernen Sie die Finalizer des Namespace jetzt nicht. Seine Objekte blieben zurück.</translation>
    </message>
    <message>
        <source>Left in it: %1</source>
        <translation>Darin verblieben: %1</translation>
    </message>
    <message>
        <source>Its objects still appear in lists of all namespaces, and controllers may act on them. They cannot be changed.</source>
        <translation>Seine Objekte erscheinen weiter in Listen über alle Namespaces, und Controller können auf sie reagieren. Ändern lassen sie sich nicht.</translation>
    </message>
    <message>
        <source>The Namespace was removed before its objects were. That happens when its finalizers or its key are removed by hand.</source>
        <translation>Der Namespace wurde vor seinen Objekten entfernt. Das passiert, wenn seine Finalizer oder sein Schlüssel von Hand entfernt werden.</translation>
    </message>
    <message>
        <source>Create the namespace again. Then you can use its objects, or delete the namespace with all of them.</source>
        <translation>Legen Sie den Namespace neu an. Dann können Sie seine Objekte nutzen oder den Namespace mit allen löschen.</translation>
    </message>
    <message>
        <source>current key</source>
        <translation>aktueller Schlüssel</translation>
    </message>
    <message>
        <source>the file does not encrypt them</source>
        <translation>die Datei verschlüsselt sie nicht</translation>
    </message>
    <message>
        <source>outdated: to be written again</source>
        <translation>veraltet: neu schreiben</translation>
    </message>
    <message>
        <source>Check again later. A deletion counts as stuck when it is %1 minutes overdue.</source>
        <translation>Prüfen Sie später erneut. Ein Löschen gilt als hängend, wenn es %1 Minuten überfällig ist.</translation>
    </message>
</context>
<context>
    <name>ObjectText</name>
    <message>
        <source>%1: %2</source>
        <comment>a place in a value, and what is wrong there</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Decrypted with %1.</source>
        <translation>Entschlüsselt mit %1.</translation>
    </message>
    <message>
        <source>Kubernetes %1 does not have this kind, so only its metadata has names. The other fields are shown by number.</source>
        <translation>Kubernetes %1 kennt diese Art nicht, daher haben nur die Metadaten Namen. Die übrigen Felder stehen mit ihrer Nummer da.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln field(s) newer than Kubernetes %1, shown by number: %2</source>
        <translation>
            <numerusform>%Ln Feld ist neuer als Kubernetes %1 und steht mit seiner Nummer da: %2</numerusform>
            <numerusform>%Ln Felder sind neuer als Kubernetes %1 und stehen mit ihrer Nummer da: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a Kubernetes object, and sentences about it</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The API server cannot read this object (%1). Listing its kind fails until it is mended or deleted.</source>
        <translation>Der API-Server kann dieses Objekt nicht lesen (%1). Das Auflisten seiner Art schlägt fehl, bis es repariert oder gelöscht ist.</translation>
    </message>
    <message>
        <source>This edit is refused: the API server could no longer read the object, and listing its kind would fail (%1).</source>
        <translation>Diese Änderung wird abgelehnt: Der API-Server könnte das Objekt nicht mehr lesen, und das Auflisten seiner Art schlüge fehl (%1).</translation>
    </message>
    <message>
        <source>This write bypasses the Kubernetes API server. Nothing validates it, and controllers act on it. kubectl is the safe way.</source>
        <translation>Dieser Schreibvorgang umgeht den Kubernetes-API-Server. Nichts prüft ihn, und Controller handeln danach. Der sichere Weg ist kubectl.</translation>
    </message>
    <message>
        <source>This write mends an object that the Kubernetes API server cannot read. It bypasses that server, so nothing validates it, and controllers act on it.</source>
        <translation>Dieser Schreibvorgang repariert ein Objekt, das der Kubernetes-API-Server nicht lesen kann. Er umgeht den Server, wird also nicht validiert, und Controller reagieren darauf.</translation>
    </message>
</context>
<context>
    <name>OperationText</name>
    <message>
        <source>unreachable</source>
        <translation>unerreichbar</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>TLS-Fehler</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>Timeout</translation>
    </message>
    <message>
        <source>not signed in</source>
        <translation>nicht angemeldet</translation>
    </message>
    <message>
        <source>no permission</source>
        <translation>kein Recht</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>nicht gefunden</translation>
    </message>
    <message>
        <source>already exists</source>
        <translation>existiert schon</translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>Konflikt</translation>
    </message>
    <message>
        <source>compacted</source>
        <translation>kompaktiert</translation>
    </message>
    <message>
        <source>no space</source>
        <translation>kein Platz</translation>
    </message>
    <message>
        <source>unavailable</source>
        <translation>nicht verfügbar</translation>
    </message>
    <message>
        <source>not supported</source>
        <translation>nicht unterstützt</translation>
    </message>
    <message>
        <source>too large</source>
        <translation>zu groß</translation>
    </message>
    <message>
        <source>invalid answer</source>
        <translation>ungültige Antwort</translation>
    </message>
    <message>
        <source>blocked: read-only</source>
        <translation>blockiert: nur lesen</translation>
    </message>
    <message>
        <source>failed locally</source>
        <translation>lokaler Fehler</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>nicht gesendet</translation>
    </message>
    <message>
        <source>may have been sent, no answer</source>
        <translation>evtl. gesendet, keine Antwort</translation>
    </message>
    <message>
        <source>answered by the server</source>
        <translation>vom Server beantwortet</translation>
    </message>
    <message>
        <source>put</source>
        <translation>put</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>delete</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>Transaktion</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>compare failed</source>
        <translation>Vergleich negativ</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a fact, the fact</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Beginn</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>Detail</translation>
    </message>
    <message>
        <source>gRPC status</source>
        <translation>gRPC-Status</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>HTTP-Status</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>Zustellung</translation>
    </message>
    <message>
        <source>alarm %1</source>
        <translation>Alarm %1</translation>
    </message>
    <message>
        <source>This repeats the write without its comparisons.</source>
        <translation>Das wiederholt den Schreibvorgang ohne seine Vergleiche.</translation>
    </message>
</context>
<context>
    <name>PlanText</name>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Platz</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Discard the history before revision %1</source>
        <translation>Verlauf vor Revision %1 verwerfen</translation>
    </message>
    <message>
        <source>Wait until the members have removed it</source>
        <translation>Warten, bis die Member ihn entfernt haben</translation>
    </message>
    <message>
        <source>Defragment %1, the leader</source>
        <translation>Leader %1 defragmentieren</translation>
    </message>
    <message>
        <source>Defragment %1</source>
        <translation>%1 defragmentieren</translation>
    </message>
    <message>
        <source>Check that all are below 90 % of their quota</source>
        <translation>Prüfen, ob alle unter 90 % ihrer Quota liegen</translation>
    </message>
    <message>
        <source>Disarm the alarm NOSPACE</source>
        <translation>Alarm NOSPACE aufheben</translation>
    </message>
    <message>
        <source>Try a write: grant a lease and revoke it</source>
        <translation>Schreibtest: Lease anlegen und widerrufen</translation>
    </message>
    <message>
        <source>Checking health, %1</source>
        <translation>Prüft Zustand, %1</translation>
    </message>
    <message>
        <source>Working, %1</source>
        <translation>Läuft, %1</translation>
    </message>
    <message>
        <source>Catching up, %1</source>
        <translation>Holt auf, %1</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Quota not known</source>
        <translation>Quota unbekannt</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Gescheitert</translation>
    </message>
    <message>
        <source>%1 is the fullest, at %2 %</source>
        <translation>%1 ist mit %2 % am vollsten</translation>
    </message>
    <message>
        <source>file %1, in use %2</source>
        <translation>Datei %1, genutzt %2</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Already compacted</source>
        <translation>Schon kompaktiert</translation>
    </message>
    <message>
        <source>%1 → %2, freed %3</source>
        <translation>%1 → %2, %3 frei</translation>
    </message>
</context>
<context>
    <name>ProfileServices</name>
    <message>
        <source>The connections were saved by a newer version of Etcdscope. The file is not changed: %1</source>
        <translation>Die Verbindungen wurden von einer neueren Etcdscope-Version gespeichert. Die Datei wird nicht geändert: %1</translation>
    </message>
    <message>
        <source>The connections file was damaged and has been restored from its backup. The damaged file was saved as %1.</source>
        <translation>Die Verbindungsdatei war beschädigt und wurde aus ihrem Backup wiederhergestellt. Die beschädigte Datei wurde als %1 gespeichert.</translation>
    </message>
    <message>
        <source>The connections file is damaged, and there is no backup. It was saved as %1.</source>
        <translation>Die Verbindungsdatei ist beschädigt, und es gibt kein Backup. Sie wurde als %1 gespeichert.</translation>
    </message>
    <message>
        <source>The connections could not be loaded: %1</source>
        <translation>Die Verbindungen ließen sich nicht laden: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connection setting(s) could not be read and were reset to safe defaults.</source>
        <translation>
            <numerusform>%n Verbindungseinstellung war nicht lesbar und wurde auf einen sicheren Standard gesetzt.</numerusform>
            <numerusform>%n Verbindungseinstellungen waren nicht lesbar und wurden auf sichere Standards gesetzt.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProfileText</name>
    <message>
        <source>Unnamed connection</source>
        <translation>Unbenannte Verbindung</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>endpoints</comment>
        <translation>
            <numerusform>%1 und %n weiterer</numerusform>
            <numerusform>%1 und %n weitere</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueryWords</name>
    <message>
        <source>“%1”</source>
        <comment>a text in quotation marks</comment>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>the key</source>
        <translation>der Schlüssel</translation>
    </message>
    <message>
        <source>the size</source>
        <translation>die Größe</translation>
    </message>
    <message>
        <source>the key&apos;s version</source>
        <translation>die Version des Schlüssels</translation>
    </message>
    <message>
        <source>the revision of creation</source>
        <translation>die Revision des Anlegens</translation>
    </message>
    <message>
        <source>the revision of the last change</source>
        <translation>die Revision der letzten Änderung</translation>
    </message>
    <message>
        <source>the lease</source>
        <translation>die Lease</translation>
    </message>
    <message>
        <source>the time to live</source>
        <translation>die TTL</translation>
    </message>
    <message>
        <source>the format</source>
        <translation>das Format</translation>
    </message>
    <message>
        <source>the value</source>
        <translation>der Wert</translation>
    </message>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>two conditions</comment>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <comment>two conditions</comment>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>not (%1)</source>
        <translation>nicht (%1)</translation>
    </message>
    <message>
        <source>the key or its value contains %1</source>
        <translation>der Schlüssel oder sein Wert enthält %1</translation>
    </message>
    <message>
        <source>%1 is present</source>
        <translation>%1 ist vorhanden</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 ist %2</translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation>%1 ist nicht %2</translation>
    </message>
    <message>
        <source>%1 sorts before %2</source>
        <translation>%1 steht alphabetisch vor %2</translation>
    </message>
    <message>
        <source>%1 is at most %2</source>
        <translation>%1 ist höchstens %2</translation>
    </message>
    <message>
        <source>%1 sorts no later than %2</source>
        <translation>%1 steht alphabetisch nicht nach %2</translation>
    </message>
    <message>
        <source>%1 sorts after %2</source>
        <translation>%1 steht alphabetisch nach %2</translation>
    </message>
    <message>
        <source>%1 is at least %2</source>
        <translation>%1 ist mindestens %2</translation>
    </message>
    <message>
        <source>%1 sorts no earlier than %2</source>
        <translation>%1 steht alphabetisch nicht vor %2</translation>
    </message>
    <message>
        <source>%1 contains %2</source>
        <translation>%1 enthält %2</translation>
    </message>
    <message>
        <source>%1 does not contain %2</source>
        <translation>%1 enthält nicht %2</translation>
    </message>
    <message>
        <source>%1 matches the expression %2</source>
        <translation>%1 passt zum Ausdruck %2</translation>
    </message>
    <message>
        <source>the key or its value</source>
        <translation>der Schlüssel oder sein Wert</translation>
    </message>
    <message>
        <source>the key has the letters %1 in this order</source>
        <translation>der Schlüssel hat die Zeichen %1 in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>The query has %1, and the limit is %2.</source>
        <translation>Die Abfrage hat %1, die Grenze ist %2.</translation>
    </message>
    <message>
        <source>The query is nested more than %1 levels deep (at character %2).</source>
        <translation>Die Abfrage ist tiefer als %1 Ebenen geschachtelt (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Expected a condition, such as name = ann (at character %1).</source>
        <translation>Es fehlt eine Bedingung wie name = ann (bei Zeichen %1).</translation>
    </message>
    <message>
        <source>Expected a condition after %1 (at character %2).</source>
        <translation>Nach %1 fehlt eine Bedingung (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Expected an operator, such as =, ~ or &gt;, after %1 (at character %2).</source>
        <translation>Nach %1 fehlt ein Operator wie =, ~ oder &gt; (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Expected a value after %1 (at character %2).</source>
        <translation>Nach %1 fehlt ein Wert (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Expected “and”, “or” or the end after %1 (at character %2).</source>
        <translation>Nach %1 muss „and“, „or“ oder das Ende folgen (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Expected a closing quotation mark for the one at character %1.</source>
        <translation>Zum Anführungszeichen bei Zeichen %1 fehlt das schließende.</translation>
    </message>
    <message>
        <source>Expected a closing bracket for the one at character %1.</source>
        <translation>Zur Klammer bei Zeichen %1 fehlt die schließende.</translation>
    </message>
    <message>
        <source>Expected an opening bracket for the one at character %1.</source>
        <translation>Zur Klammer bei Zeichen %1 fehlt die öffnende.</translation>
    </message>
    <message>
        <source>%1 is not a fact of a key (at character %2).</source>
        <translation>%1 ist keine Eigenschaft eines Schlüssels (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>The facts are %1.</source>
        <translation>Es gibt %1.</translation>
    </message>
    <message>
        <source>Expected a number for %1, not %2 (at character %3).</source>
        <translation>%1 braucht eine Zahl, nicht %2 (bei Zeichen %3).</translation>
    </message>
    <message>
        <source>Expected the ID of a lease, not %1 (at character %2).</source>
        <translation>%1 ist keine ID einer Lease (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>Not a regular expression: %1 (at character %2).</source>
        <translation>Kein regulärer Ausdruck: %1 (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>%1, matching case</source>
        <translation>%1, in genau dieser Schreibung</translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) are encrypted and were skipped.</source>
        <translation>
            <numerusform>%Ln Wert ist verschlüsselt und wurde übersprungen.</numerusform>
            <numerusform>%Ln Werte sind verschlüsselt und wurden übersprungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) could not be decoded and were skipped.</source>
        <translation>
            <numerusform>%Ln Wert ist nicht dekodierbar und wurde übersprungen.</numerusform>
            <numerusform>%Ln Werte sind nicht dekodierbar und wurden übersprungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because the expression took too long.</source>
        <translation>
            <numerusform>%Ln Schlüssel wurde übersprungen, weil der Ausdruck zu lange brauchte.</numerusform>
            <numerusform>%Ln Schlüssel wurden übersprungen, weil der Ausdruck zu lange brauchte.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because what the query asks is not known here.</source>
        <translation>
            <numerusform>%Ln Schlüssel wurde übersprungen, weil das Gefragte hier nicht bekannt ist.</numerusform>
            <numerusform>%Ln Schlüssel wurden übersprungen, weil das Gefragte hier nicht bekannt ist.</numerusform>
        </translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>Meinten Sie %1?</translation>
    </message>
    <message>
        <source>Did you mean %1 or %2?</source>
        <translation>Meinten Sie %1 oder %2?</translation>
    </message>
    <message>
        <source>Did you mean %1, %2 or %3?</source>
        <translation>Meinten Sie %1, %2 oder %3?</translation>
    </message>
    <message>
        <source>the key has a lease</source>
        <translation>der Schlüssel hat eine Lease</translation>
    </message>
    <message>
        <source>the key has a time to live</source>
        <translation>der Schlüssel hat eine TTL</translation>
    </message>
    <message>
        <source>%1 is below %2</source>
        <comment>a number</comment>
        <translation>%1 liegt unter %2</translation>
    </message>
    <message>
        <source>%1 is above %2</source>
        <comment>a number</comment>
        <translation>%1 liegt über %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because %1 is not known here.</source>
        <translation>
            <numerusform>%Ln Schlüssel wurde übersprungen, weil %1 hier nicht bekannt ist.</numerusform>
            <numerusform>%Ln Schlüssel wurden übersprungen, weil %1 hier nicht bekannt ist.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 holds numbers, which were not compared with the text %2.</source>
        <translation>%1 enthält Zahlen; sie wurden nicht mit dem Text %2 verglichen.</translation>
    </message>
    <message>
        <source>%1 holds texts, which were not compared with the number %2. In quotation marks it is a text.</source>
        <translation>%1 enthält Texte; sie wurden nicht mit der Zahl %2 verglichen. In Anführungszeichen ist sie ein Text.</translation>
    </message>
    <message>
        <source>In %1, “m” was read as thousandths, not as minutes.</source>
        <translation>In %1 wurde „m“ als Tausendstel gelesen, nicht als Minuten.</translation>
    </message>
    <message>
        <source>Expected a comma or a closing bracket after %1 (at character %2).</source>
        <translation>Nach %1 fehlt ein Komma oder die schließende Klammer (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>%1 is not an operator (at character %2).</source>
        <translation>%1 ist kein Operator (bei Zeichen %2).</translation>
    </message>
    <message>
        <source>%1 looks like another condition (at character %2). Put “and” or “or” before it, or put the value in quotation marks.</source>
        <translation>%1 sieht wie eine weitere Bedingung aus (bei Zeichen %2). Schreiben Sie „and“ oder „or“ davor, oder den Wert in Anführungszeichen.</translation>
    </message>
    <message>
        <source>%1 is not a condition (at character %2). If it belongs to the value, put the value in quotation marks.</source>
        <translation>%1 ist keine Bedingung (bei Zeichen %2). Gehört es zum Wert, setzen Sie ihn in Anführungszeichen.</translation>
    </message>
    <message>
        <source>If it belongs to a value, put the value in quotation marks.</source>
        <translation>Gehört sie zu einem Wert, setzen Sie ihn in Anführungszeichen.</translation>
    </message>
    <message>
        <source>the object&apos;s kind</source>
        <translation>die Art des Objekts</translation>
    </message>
    <message>
        <source>the object&apos;s name</source>
        <translation>der Name des Objekts</translation>
    </message>
    <message>
        <source>the object&apos;s namespace</source>
        <translation>der Namespace des Objekts</translation>
    </message>
    <message>
        <source>the object&apos;s last writer</source>
        <translation>der letzte Schreiber des Objekts</translation>
    </message>
</context>
<context>
    <name>RecentFile</name>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>Datenverzeichnis</translation>
    </message>
    <message>
        <source>Recording of a watch</source>
        <translation>Aufzeichnung eines Watch</translation>
    </message>
    <message>
        <source>File of keys</source>
        <translation>Datei mit Schlüsseln</translation>
    </message>
    <message>
        <source>Folder of keys</source>
        <translation>Ordner mit Schlüsseln</translation>
    </message>
</context>
<context>
    <name>RemarkText</name>
    <message>
        <source>Decrypted with %1</source>
        <translation>Mit %1 entschlüsselt</translation>
    </message>
    <message>
        <source>Was not encrypted</source>
        <translation>War nicht verschlüsselt</translation>
    </message>
    <message>
        <source>Its holder makes it again</source>
        <translation>Der Inhaber legt sie neu an</translation>
    </message>
    <message>
        <source>Only a record of the past</source>
        <translation>Nur ein Eintrag über Vergangenes</translation>
    </message>
    <message>
        <source>A past run of its CronJob</source>
        <translation>Ein früherer Lauf seines CronJobs</translation>
    </message>
    <message>
        <source>Its %1 makes it again, perhaps with other values</source>
        <translation>Wird von %1 neu angelegt, vielleicht mit anderen Werten</translation>
    </message>
    <message>
        <source>Its %1 makes it again</source>
        <translation>Wird von %1 neu angelegt</translation>
    </message>
    <message>
        <source>Its %1 is not restored</source>
        <translation>Der Besitzer (%1) wird nicht wiederhergestellt</translation>
    </message>
    <message>
        <source>Made again from its Service</source>
        <translation>Entsteht neu aus dem Service</translation>
    </message>
    <message>
        <source>Gets a new cluster IP and new node ports</source>
        <translation>Erhält eine neue Cluster-IP und neue Node-Ports</translation>
    </message>
    <message>
        <source>Gets a new cluster IP</source>
        <translation>Erhält eine neue Cluster-IP</translation>
    </message>
    <message>
        <source>Brings back the claim, not its data</source>
        <translation>Holt den Claim zurück, nicht seine Daten</translation>
    </message>
    <message>
        <source>Waits for its retained volume %1</source>
        <translation>Wartet auf sein beibehaltenes Volume %1</translation>
    </message>
    <message>
        <source>Defines custom resources of the namespace</source>
        <translation>Definiert genutzte Ressourcen</translation>
    </message>
    <message>
        <source>None of its objects is restored</source>
        <translation>Keines ihrer Objekte wird wiederhergestellt</translation>
    </message>
    <message>
        <source>Needs its CRD in the cluster</source>
        <translation>Braucht seine CRD im Cluster</translation>
    </message>
    <message>
        <source>Had finished, and runs again</source>
        <translation>War beendet und läuft erneut</translation>
    </message>
    <message>
        <source>Gets a new token</source>
        <translation>Erhält ein neues Token</translation>
    </message>
    <message>
        <source>Was being deleted: objects may be missing</source>
        <translation>Wurde gerade gelöscht: Objekte können fehlen</translation>
    </message>
    <message>
        <source>Was not stored: comes back without labels</source>
        <translation>War nicht gespeichert: kommt ohne Labels zurück</translation>
    </message>
    <message>
        <source>Loses %1</source>
        <translation>Verliert %1</translation>
    </message>
    <message>
        <source>Invalid quantity in %1</source>
        <translation>Ungültige Mengenangabe in %1</translation>
    </message>
    <message>
        <source>Cannot be decoded</source>
        <translation>Nicht dekodierbar</translation>
    </message>
    <message>
        <source>The fields of its kind are not known</source>
        <translation>Die Felder seiner Art sind unbekannt</translation>
    </message>
    <message>
        <source>Calls itself %1</source>
        <translation>Nennt sich %1</translation>
    </message>
    <message>
        <source>Encrypted with %1</source>
        <translation>Mit %1 verschlüsselt</translation>
    </message>
    <message>
        <source>Encrypted with %1, which the file lacks</source>
        <translation>Mit %1 verschlüsselt, der in der Datei fehlt</translation>
    </message>
    <message>
        <source>Encrypted by the KMS plugin %1</source>
        <translation>Vom KMS-Plugin %1 verschlüsselt</translation>
    </message>
    <message>
        <source>The file&apos;s %1 does not decrypt it</source>
        <translation>%1 aus der Datei entschlüsselt es nicht</translation>
    </message>
    <message>
        <source>Their holders make them again</source>
        <translation>Ihre Inhaber legen sie neu an</translation>
    </message>
    <message>
        <source>Kubernetes makes them itself</source>
        <translation>Kubernetes legt sie selbst an</translation>
    </message>
    <message>
        <source>Past runs of CronJobs</source>
        <translation>Frühere Läufe von CronJobs</translation>
    </message>
    <message>
        <source>Their controllers make them again</source>
        <translation>Ihre Controller legen sie neu an</translation>
    </message>
    <message>
        <source>Their controllers are not restored</source>
        <translation>Ihre Controller werden nicht wiederhergestellt</translation>
    </message>
    <message>
        <source>Made again from the Services</source>
        <translation>Entstehen neu aus den Services</translation>
    </message>
    <message>
        <source>They get new cluster IPs</source>
        <translation>Sie erhalten neue Cluster-IPs</translation>
    </message>
    <message>
        <source>Brings back the claims, not their data</source>
        <translation>Holt die Claims zurück, nicht ihre Daten</translation>
    </message>
    <message>
        <source>They wait for their retained volumes</source>
        <translation>Sie warten auf ihre beibehaltenen Volumes</translation>
    </message>
    <message>
        <source>They define custom resources of the namespace</source>
        <translation>Sie definieren genutzte Ressourcen</translation>
    </message>
    <message>
        <source>None of their objects is restored</source>
        <translation>Keines ihrer Objekte wird wiederhergestellt</translation>
    </message>
    <message>
        <source>They need their CRD in the cluster</source>
        <translation>Sie brauchen ihre CRD im Cluster</translation>
    </message>
    <message>
        <source>They had finished, and run again</source>
        <translation>Sie waren beendet und laufen erneut</translation>
    </message>
    <message>
        <source>They get new tokens</source>
        <translation>Sie erhalten neue Tokens</translation>
    </message>
    <message>
        <source>They lose fields</source>
        <translation>Sie verlieren Felder</translation>
    </message>
    <message>
        <source>They have invalid quantities</source>
        <translation>Sie haben ungültige Mengenangaben</translation>
    </message>
    <message>
        <source>The fields of their kind are not known</source>
        <translation>Die Felder ihrer Art sind unbekannt</translation>
    </message>
    <message>
        <source>Their names do not fit their keys</source>
        <translation>Ihre Namen passen nicht zu ihren Schlüsseln</translation>
    </message>
    <message>
        <source>They are encrypted</source>
        <translation>Sie sind verschlüsselt</translation>
    </message>
    <message>
        <source>They cannot be decoded</source>
        <translation>Sie sind nicht dekodierbar</translation>
    </message>
    <message>
        <source>The claim comes back without its data. Restore them from a backup of the volume.</source>
        <translation>Der Claim kommt ohne seine Daten zurück. Stellen Sie diese aus einem Backup des Volumes wieder her.</translation>
    </message>
    <message>
        <source>The claim comes back without its data, and waits until the volume %1 exists and is free.</source>
        <translation>Der Claim kommt ohne seine Daten zurück und wartet, bis das Volume %1 existiert und frei ist.</translation>
    </message>
    <message>
        <source>The volume %1 is retained, so it may still have the data. The claim waits for it. If the volume is Released, remove uid and resourceVersion from its spec.claimRef.</source>
        <translation>Das Volume %1 bleibt erhalten und hat die Daten vielleicht noch. Der Claim wartet darauf. Ist das Volume Released, entfernen Sie uid und resourceVersion aus seinem spec.claimRef.</translation>
    </message>
    <message>
        <source>It had finished, and runs again when it is applied.</source>
        <translation>Er war beendet und läuft beim Anwenden erneut.</translation>
    </message>
    <message>
        <source>It gets a new token, because the old one is not valid for the new account.</source>
        <translation>Es erhält ein neues Token, weil das alte für den neuen ServiceAccount nicht gilt.</translation>
    </message>
    <message>
        <source>It was being deleted, so some of its objects may be gone already. An older revision or snapshot may have more.</source>
        <translation>Er wurde gerade gelöscht, daher können schon Objekte fehlen. Eine ältere Revision oder ein älterer Snapshot hat vielleicht mehr.</translation>
    </message>
    <message>
        <source>Only its objects are stored. It comes back without its labels and annotations.</source>
        <translation>Nur seine Objekte sind gespeichert. Er kommt ohne seine Labels und Annotationen zurück.</translation>
    </message>
    <message>
        <source>%1 is no valid quantity. Correct it in the file, or the object is refused.</source>
        <translation>%1 ist keine gültige Mengenangabe. Korrigieren Sie sie in der Datei, sonst wird das Objekt abgelehnt.</translation>
    </message>
    <message>
        <source>It cannot be decoded. An older revision or snapshot may have it whole.</source>
        <translation>Es ist nicht dekodierbar. Eine ältere Revision oder ein älterer Snapshot hat es vielleicht unbeschädigt.</translation>
    </message>
    <message>
        <source>It is stored as protobuf, and the names of its fields are not known.</source>
        <translation>Es ist als Protobuf gespeichert, und die Namen seiner Felder sind unbekannt.</translation>
    </message>
    <message>
        <source>It calls itself %1, unlike its key, and would overwrite that object.</source>
        <translation>Es nennt sich anders als sein Schlüssel %1 und würde dieses Objekt überschreiben.</translation>
    </message>
    <message>
        <source>These fields are newer than Kubernetes %1 or are not UTF-8, and are not kept as stored: %2.</source>
        <translation>Diese Felder sind neuer als Kubernetes %1 oder kein UTF-8 und bleiben nicht wie gespeichert: %2.</translation>
    </message>
    <message>
        <source>%1 of this EncryptionConfiguration does not decrypt it. Another key had that name, or the value is damaged or was copied.</source>
        <translation>%1 aus dieser EncryptionConfiguration entschlüsselt es nicht. Ein anderer Schlüssel hieß so, oder der Wert ist beschädigt oder wurde kopiert.</translation>
    </message>
    <message>
        <source>Kubernetes makes “%1” itself</source>
        <translation>Kubernetes legt „%1“ selbst an</translation>
    </message>
    <message>
        <source>The chosen file does not decrypt them</source>
        <translation>Die Datei entschlüsselt sie nicht</translation>
    </message>
    <message>
        <source>Decrypting needs %1 from the API server&apos;s EncryptionConfiguration.</source>
        <translation>Zum Entschlüsseln ist %1 aus der EncryptionConfiguration des API-Servers nötig.</translation>
    </message>
    <message>
        <source>Decrypting needs %1, which this EncryptionConfiguration lacks. One from that time may have it.</source>
        <translation>Zum Entschlüsseln ist %1 nötig, der in dieser EncryptionConfiguration fehlt. Eine aus jener Zeit hat ihn vielleicht.</translation>
    </message>
    <message>
        <source>Decrypting needs an API server with the KMS plugin %1.</source>
        <translation>Zum Entschlüsseln ist ein API-Server mit dem KMS-Plugin %1 nötig.</translation>
    </message>
</context>
<context>
    <name>ReportLogText</name>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Started. Version: %1.</source>
        <translation>Gestartet. Version: %1.</translation>
    </message>
    <message>
        <source>Was told to stop. Signal: %1.</source>
        <translation>Zum Beenden aufgefordert. Signal: %1.</translation>
    </message>
    <message>
        <source>Became the leader. Term: %1.</source>
        <translation>Wurde Leader. Term: %1.</translation>
    </message>
    <message>
        <source>Slow syncs to disk: %1. The slowest took %2.</source>
        <translation>Langsame Syncs auf die Platte: %1. Der langsamste dauerte %2.</translation>
    </message>
    <message>
        <source>Slow requests: %1. The slowest took %2.</source>
        <translation>Langsame Anfragen: %1. Die langsamste dauerte %2.</translation>
    </message>
    <message>
        <source>Panic or fatal error: %1</source>
        <translation>Panic oder fataler Fehler: %1</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>Not understood</source>
        <translation>Nicht verstanden</translation>
    </message>
    <message>
        <source>From (UTC)</source>
        <translation>Von (UTC)</translation>
    </message>
    <message>
        <source>To (UTC)</source>
        <translation>Bis (UTC)</translation>
    </message>
    <message>
        <source>Times in %1 name no time zone. UTC was assumed.</source>
        <translation>Zeiten in %1 nennen keine Zeitzone. UTC wurde angenommen.</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Older events that are left out: %1.</source>
        <translation>Ausgelassene ältere Ereignisse: %1.</translation>
    </message>
    <message>
        <source>The lines that were understood tell of no event.</source>
        <translation>Die verstandenen Zeilen nennen kein Ereignis.</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Slow requests</source>
        <translation>Langsame Anfragen</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>Call</source>
        <translation>Aufruf</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Total time</source>
        <translation>Gesamtzeit</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>Langsamste</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>The lines that were understood tell of no slow request.</source>
        <translation>Die verstandenen Zeilen nennen keine langsame Anfrage.</translation>
    </message>
    <message>
        <source>Other slow requests: %1, which took %2 together.</source>
        <translation>Weitere langsame Anfragen: %1, zusammen %2.</translation>
    </message>
    <message>
        <source>Folders are named down to level %1, where they include all below them.</source>
        <translation>Ordner werden bis zur Ebene %1 genannt und enthalten dort alle tieferen.</translation>
    </message>
    <message>
        <source>Panics or fatal errors in the logs: %1.</source>
        <translation>Panics oder fatale Fehler in den Logs: %1.</translation>
    </message>
    <message>
        <source>Slow syncs to disk in the logs: %1.</source>
        <translation>Langsame Syncs auf die Platte in den Logs: %1.</translation>
    </message>
    <message>
        <source>Slow requests in the logs: %1.</source>
        <translation>Langsame Anfragen in den Logs: %1.</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Stood for election once. Term: %1.</source>
        <translation>Hat einmal kandidiert. Term: %1.</translation>
    </message>
    <message>
        <source>Stood for election %1 times. Terms: %2 to %3.</source>
        <translation>Hat %1-mal kandidiert. Terms: %2 bis %3.</translation>
    </message>
    <message>
        <source>A member at term %1 no longer saw it as the leader.</source>
        <translation>Ein Member in Term %1 sah ihn nicht mehr als Leader.</translation>
    </message>
    <message>
        <source>Times in %1 are unknown where its lines name no year. Export the log with journalctl -o short-iso.</source>
        <translation>Die Zeiten in %1 sind unbekannt, wo die Zeilen kein Jahr nennen. Exportieren Sie das Log mit journalctl -o short-iso.</translation>
    </message>
    <message>
        <source>Logs are searched only for starts, stop signals, elections, changes of leader, slow syncs to disk, slow requests, panics and fatal errors. Anything else, such as alarms, timeouts and network errors, is not reported.</source>
        <translation>Logs werden nur nach Starts, Stoppsignalen, Wahlen, Leader-Wechseln, langsamen Syncs auf die Platte, langsamen Anfragen, Panics und fatalen Fehlern durchsucht. Alles andere, etwa Alarme, Timeouts und Netzwerkfehler, wird nicht gemeldet.</translation>
    </message>
    <message>
        <source>Where the client is unknown, one write can count once on each member.</source>
        <translation>Wo der Client unbekannt ist, kann ein Schreibvorgang auf jedem Member einmal zählen.</translation>
    </message>
</context>
<context>
    <name>ReportText</name>
    <message>
        <source>Only logs were read. To ask a cluster too, give --endpoint or --profile.</source>
        <translation>Es wurden nur Logs gelesen. Um auch einen Cluster zu fragen, geben Sie --endpoint oder --profile an.</translation>
    </message>
    <message>
        <source>Which members the cluster has is unknown.</source>
        <translation>Welche Member der Cluster hat, ist unbekannt.</translation>
    </message>
    <message>
        <source>Whether an alarm is raised is unknown.</source>
        <translation>Ob ein Alarm ausgelöst ist, ist unbekannt.</translation>
    </message>
    <message>
        <source>The status of %1 is unknown.</source>
        <translation>Der Status von %1 ist unbekannt.</translation>
    </message>
    <message>
        <source>How near %1 is to its quota is unknown.</source>
        <translation>Wie nah %1 an seiner Quota ist, ist unbekannt.</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation>
            <numerusform>%n Punkt ist zu prüfen</numerusform>
            <numerusform>%n Punkte sind zu prüfen</numerusform>
        </translation>
    </message>
    <message>
        <source>No cluster was asked, so its health is unknown</source>
        <translation>Kein Cluster wurde gefragt, sein Zustand ist daher unbekannt</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>Alles in Ordnung</translation>
    </message>
    <message>
        <source>Not all members can be checked</source>
        <translation>Nicht alle Member sind prüfbar</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>Kritisch</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Voter</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>antwortet</translation>
    </message>
    <message>
        <source>status not allowed</source>
        <translation>Status verweigert</translation>
    </message>
    <message>
        <source>not reachable here</source>
        <translation>hier nicht erreichbar</translation>
    </message>
    <message>
        <source>never started</source>
        <translation>nie gestartet</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>Erreichbarkeit</translation>
    </message>
    <message>
        <source>etcd report: %1</source>
        <translation>etcd-Bericht: %1</translation>
    </message>
    <message>
        <source>Made at %1 UTC. All times are UTC.</source>
        <translation>Erstellt am %1 UTC. Alle Zeiten sind UTC.</translation>
    </message>
    <message>
        <source>The cluster was reached at %1. This is one reading, so rates, latencies and growth were not checked.</source>
        <translation>Der Cluster wurde unter %1 erreicht. Dies ist eine einzelne Messung, daher wurden Raten, Latenzen und Wachstum nicht geprüft.</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>Schwere</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Befund</translation>
    </message>
</context>
<context>
    <name>ReportVerb</name>
    <message>
        <source>Logs read: %1</source>
        <translation>Logs gelesen: %1</translation>
    </message>
    <message>
        <source>The file has no line of etcd&apos;s log.</source>
        <translation>Die Datei hat keine Zeile aus dem Log von etcd.</translation>
    </message>
    <message>
        <source>Asking the members…</source>
        <translation>Member werden abgefragt…</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>Die Ausgabe kann nicht geschrieben werden: %1</translation>
    </message>
    <message>
        <source>report takes only options. Give each log with --log.</source>
        <translation>report nimmt nur Optionen. Geben Sie jedes Log mit --log an.</translation>
    </message>
    <message>
        <source>A snapshot has no members to ask. “etcdscope usage --snapshot” says what fills it.</source>
        <translation>Ein Snapshot hat keine Member, die sich fragen lassen. „etcdscope usage --snapshot“ sagt, was ihn füllt.</translation>
    </message>
    <message>
        <source>--prefix and --rev do not apply: a report reads no keys.</source>
        <translation>--prefix und --rev gelten hier nicht: Ein Bericht liest keine Schlüssel.</translation>
    </message>
    <message>
        <source>--log needs the name of a file.</source>
        <translation>--log braucht den Namen einer Datei.</translation>
    </message>
    <message>
        <source>--key-levels needs a number from 0 on.</source>
        <translation>--key-levels braucht eine Zahl ab 0.</translation>
    </message>
    <message>
        <source>Adds this log of etcd, packed or not. Can be repeated.</source>
        <translation>Fügt dieses Log von etcd hinzu, gepackt oder nicht. Kann wiederholt werden.</translation>
    </message>
    <message>
        <source>Names keys down to this many levels. The default is 2, and 0 names none.</source>
        <translation>Nennt Schlüssel bis zu so vielen Ebenen. Die Vorgabe ist 2, und 0 nennt keine.</translation>
    </message>
    <message>
        <source>Prints one JSON object with the findings.</source>
        <translation>Gibt ein JSON-Objekt mit den Befunden aus.</translation>
    </message>
    <message>
        <source>Prints the health of a cluster, and what its logs say.</source>
        <translation>Gibt den Zustand eines Clusters aus, und was seine Logs sagen.</translation>
    </message>
    <message>
        <source>The report is Markdown, and has no values or secrets.
Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379. With --log and neither, no cluster is asked.
Exit status: 0 if nothing wrong was found, 1 for a warning or worse, 2 if no report could be made.</source>
        <translation>Der Bericht ist Markdown und enthält keine Werte oder Geheimnisse.
Ohne Quelle gelten die ETCDCTL_-Variablen, dann 127.0.0.1:2379. Mit --log und ohne beides wird kein Cluster gefragt.
Exit-Status: 0, wenn kein Problem gefunden wurde, 1 bei einer Warnung oder Schlimmerem, 2, wenn kein Bericht möglich war.</translation>
    </message>
</context>
<context>
    <name>ReviewRows</name>
    <message>
        <source>changed by others</source>
        <translation>fremd geändert</translation>
    </message>
</context>
<context>
    <name>RightsWords</name>
    <message>
        <source>, </source>
        <comment>between names of ranges of keys</comment>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>names of ranges of keys</comment>
        <translation>
            <numerusform>%1 und %n weiterer</numerusform>
            <numerusform>%1 und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>alle Schlüssel</translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>a key or a prefix</comment>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>all keys from “%1”</source>
        <comment>a range of keys</comment>
        <translation>alle Schlüssel ab „%1“</translation>
    </message>
    <message>
        <source>“%1” up to “%2”</source>
        <comment>a range of keys</comment>
        <translation>„%1“ bis „%2“</translation>
    </message>
    <message>
        <source>This user may not read %1. Some keys are not shown.</source>
        <translation>Dieser Benutzer darf %1 nicht lesen. Einige Schlüssel werden nicht angezeigt.</translation>
    </message>
    <message>
        <source>The user “%1” may not read any keys. Ask an administrator for a role.</source>
        <translation>Der Benutzer „%1“ darf keine Schlüssel lesen. Bitten Sie einen Administrator um eine Rolle.</translation>
    </message>
    <message>
        <source>The user “%1” may only read %2, but this session is limited to %3.</source>
        <translation>Der Benutzer „%1“ darf nur %2 lesen, diese Sitzung ist aber auf %3 beschränkt.</translation>
    </message>
    <message>
        <source>The user&apos;s permissions could not be checked: %1</source>
        <translation>Die Rechte des Benutzers ließen sich nicht prüfen: %1</translation>
    </message>
    <message>
        <source>The user&apos;s permissions are unknown.</source>
        <translation>Die Rechte des Benutzers sind unbekannt.</translation>
    </message>
    <message>
        <source>This user may not read %1. %2 Open the cluster with prefixes this user may read.</source>
        <translation>Dieser Benutzer darf %1 nicht lesen. %2 Öffnen Sie den Cluster mit Präfixen, die er lesen darf.</translation>
    </message>
</context>
<context>
    <name>RowStatus</name>
    <message>
        <source>last answered %1</source>
        <comment>a time ago</comment>
        <translation>letzte Antwort %1</translation>
    </message>
    <message>
        <source>The members could not be listed</source>
        <translation>Die Member ließen sich nicht auflisten</translation>
    </message>
    <message numerus="yes">
        <source>Status from %1 of %n member(s)</source>
        <translation>
            <numerusform>Status von %1 von %n Member</numerusform>
            <numerusform>Status von %1 der %n Member</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n Member</numerusform>
            <numerusform>%n Member</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>the size of a database, its quota</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>Alles in Ordnung</translation>
    </message>
    <message>
        <source>All was well</source>
        <translation>Alles war in Ordnung</translation>
    </message>
    <message>
        <source>Only partly known</source>
        <translation>Nur teilweise bekannt</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Cannot connect</source>
        <translation>Verbinden nicht möglich</translation>
    </message>
    <message>
        <source>Not known yet</source>
        <translation>Noch unbekannt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln vorgemerkte Änderung</numerusform>
            <numerusform>%Ln vorgemerkte Änderungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edited key(s)</source>
        <translation>
            <numerusform>%Ln bearbeiteter Schlüssel</numerusform>
            <numerusform>%Ln bearbeitete Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>just now</source>
        <translation>gerade eben</translation>
    </message>
    <message>
        <source>%1 min ago</source>
        <translation>vor %1 Min.</translation>
    </message>
    <message>
        <source>%1 h ago</source>
        <translation>vor %1 Std.</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>gestern</translation>
    </message>
    <message>
        <source>%1 days ago</source>
        <translation>vor %1 Tagen</translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n mit Problem</numerusform>
            <numerusform>%n mit Problemen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n did not answer</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n ohne Antwort</numerusform>
            <numerusform>%n ohne Antwort</numerusform>
        </translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
</context>
<context>
    <name>SearchWords</name>
    <message>
        <source>searching… %1 of %2 loaded keys so far</source>
        <translation>sucht… bisher %1 von %2 geladenen Schlüsseln</translation>
    </message>
    <message>
        <source>1 of %1 loaded keys matches</source>
        <translation>1 von %1 geladenen Schlüsseln passt</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match</source>
        <translation>%1 von %2 geladenen Schlüsseln passen</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, best %3 shown</source>
        <translation>%1 von %2 geladenen Schlüsseln passen, beste %3 gezeigt</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, first %3 shown</source>
        <translation>%1 von %2 geladenen Schlüsseln passen, erste %3 gezeigt</translation>
    </message>
    <message>
        <source>Searched %1 of %2 keys. The others are not loaded.</source>
        <translation>%1 von %2 Schlüsseln durchsucht. Die übrigen sind nicht geladen.</translation>
    </message>
    <message>
        <source>Some keys are not loaded.</source>
        <translation>Einige Schlüssel sind nicht geladen.</translation>
    </message>
    <message>
        <source>Only %1 was searched.</source>
        <translation>Durchsucht wurde nur: %1.</translation>
    </message>
    <message>
        <source>Search stopped: the expression took too long for %1 keys.</source>
        <translation>Suche gestoppt: Der Ausdruck brauchte für %1 Schlüssel zu lange.</translation>
    </message>
    <message>
        <source>1 key skipped: the expression took too long.</source>
        <translation>1 Schlüssel übersprungen: Der Ausdruck brauchte zu lange.</translation>
    </message>
    <message>
        <source>%1 keys skipped: the expression took too long.</source>
        <translation>%1 Schlüssel übersprungen: Der Ausdruck brauchte zu lange.</translation>
    </message>
    <message>
        <source>The server could not be searched. %1</source>
        <translation>Der Server ließ sich nicht durchsuchen. %1</translation>
    </message>
    <message>
        <source>%1 of %2 keys starting with “%3” loaded at %4. %5</source>
        <translation>%1 von %2 Schlüsseln mit Präfix „%3“ bei %4 geladen. %5</translation>
    </message>
    <message>
        <source>searching the server… %1 of %2 keys starting with “%3”</source>
        <translation>sucht auf dem Server… %1 von %2 Schlüsseln mit Präfix „%3“</translation>
    </message>
    <message>
        <source>searching the server for “%1…”</source>
        <translation>sucht auf dem Server nach „%1…“</translation>
    </message>
    <message>
        <source>Stopped before the server answered.</source>
        <translation>Gestoppt, bevor der Server geantwortet hat.</translation>
    </message>
    <message>
        <source>1 key on the server starts with “%1”, at %2</source>
        <translation>1 Schlüssel auf dem Server beginnt mit „%1“, bei %2</translation>
    </message>
    <message>
        <source>%1 keys on the server start with “%2”, at %3</source>
        <translation>%1 Schlüssel auf dem Server beginnen mit „%2“, bei %3</translation>
    </message>
    <message>
        <source>first %1 of %2 keys on the server that start with “%3”, at %4</source>
        <translation>erste %1 von %2 Schlüsseln auf dem Server mit Präfix „%3“, bei %4</translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match so far</source>
        <translation>%1 von %2 Werten durchsucht, bisher %3 Treffer</translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match. %4</source>
        <translation>%1 von %2 Werten durchsucht, %3 Treffer. %4</translation>
    </message>
    <message>
        <source>stopped after %1 of %2 values, %3 match</source>
        <translation>nach %1 von %2 Werten gestoppt, %3 Treffer</translation>
    </message>
    <message>
        <source>%1 of %2 values match, first %3 shown</source>
        <translation>%1 von %2 Werten passen, erste %3 gezeigt</translation>
    </message>
    <message>
        <source>%1 of %2 values match</source>
        <translation>%1 Treffer in %2 Werten</translation>
    </message>
    <message>
        <source>No matching keys</source>
        <translation>Keine passenden Schlüssel</translation>
    </message>
    <message>
        <source>No matching loaded keys</source>
        <translation>Kein geladener Schlüssel passt</translation>
    </message>
    <message>
        <source>The server could not be searched</source>
        <translation>Der Server ließ sich nicht durchsuchen</translation>
    </message>
    <message>
        <source>No matching keys on the server</source>
        <translation>Keine passenden Schlüssel auf dem Server</translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>Die Suche wurde gestoppt</translation>
    </message>
    <message>
        <source>The server had not answered yet.</source>
        <translation>Der Server hatte noch nicht geantwortet.</translation>
    </message>
    <message>
        <source>No key started with “%1” at %2.</source>
        <translation>Bei %2 begann kein Schlüssel mit „%1“.</translation>
    </message>
    <message>
        <source>Searched for “%1”. Keys searched: %2.</source>
        <translation>Gesucht: „%1“. Durchsuchte Schlüssel: %2.</translation>
    </message>
    <message>
        <source>Other keys may match.</source>
        <translation>Andere Schlüssel könnten passen.</translation>
    </message>
    <message>
        <source>Hidden keys (names starting with “_”) and empty directories were not searched.</source>
        <translation>Versteckte Schlüssel (Namen mit „_“ am Anfang) und leere Verzeichnisse wurden nicht durchsucht.</translation>
    </message>
    <message>
        <source>In a snapshot, @ttl is the time that was granted, not the time that was left.</source>
        <translation>In einem Snapshot ist @ttl die gewährte Zeit, nicht die Restzeit.</translation>
    </message>
</context>
<context>
    <name>SessionSummary</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, stale for %2</source>
        <comment>a state, how long the rows have not been known to be true</comment>
        <translation>%1, seit %2 veraltet</translation>
    </message>
    <message>
        <source>live at index %1</source>
        <translation>live bei Index %1</translation>
    </message>
    <message>
        <source>live at r %1</source>
        <translation>live bei r %1</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>stopped at index %1</source>
        <translation>gestoppt bei Index %1</translation>
    </message>
    <message>
        <source>stopped at r %1</source>
        <translation>gestoppt bei r %1</translation>
    </message>
    <message>
        <source>index %1, last heard %2 ago</source>
        <translation>Index %1, letzter Kontakt vor %2</translation>
    </message>
    <message>
        <source>r %1, last heard %2 ago</source>
        <comment>a revision</comment>
        <translation>r %1, letzter Kontakt vor %2</translation>
    </message>
    <message>
        <source>damaged snapshot at r %1</source>
        <translation>beschädigter Snapshot bei r %1</translation>
    </message>
    <message>
        <source>snapshot at r %1</source>
        <translation>Snapshot bei r %1</translation>
    </message>
    <message>
        <source>This tab shows the file %1. It is not connected to a cluster.</source>
        <translation>Dieser Tab zeigt die Datei %1. Er ist mit keinem Cluster verbunden.</translation>
    </message>
    <message>
        <source>The server has stopped answering.</source>
        <translation>Der Server antwortet nicht mehr.</translation>
    </message>
    <message>
        <source>Keys can be read, but the server&apos;s status is unknown. %1</source>
        <translation>Schlüssel sind lesbar, aber der Status des Servers ist unbekannt. %1</translation>
    </message>
    <message>
        <source>The leader is unknown because this user may not read the member status (Maintenance.Status).</source>
        <translation>Der Leader ist unbekannt, da dieser Benutzer den Member-Status nicht lesen darf (Maintenance.Status).</translation>
    </message>
    <message>
        <source>%1, no leader</source>
        <comment>live at a revision</comment>
        <translation>%1, kein Leader</translation>
    </message>
    <message>
        <source>The cluster has no leader. You can read keys but not change them.</source>
        <translation>Der Cluster hat keinen Leader. Sie können Schlüssel lesen, aber nicht ändern.</translation>
    </message>
    <message>
        <source>loading %1</source>
        <comment>n of total</comment>
        <translation>lädt %1</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>lädt</translation>
    </message>
    <message>
        <source>as of r %1, catching up</source>
        <translation>Stand r %1, holt auf</translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation>verbindet neu</translation>
    </message>
    <message>
        <source>as of r %1, comparing</source>
        <translation>Stand r %1, vergleicht</translation>
    </message>
    <message>
        <source>comparing %1</source>
        <comment>n of total</comment>
        <translation>vergleicht %1</translation>
    </message>
    <message>
        <source>comparing</source>
        <translation>vergleicht</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>reloading every few seconds</source>
        <comment>the keys, instead of being live</comment>
        <translation>lädt alle paar Sekunden neu</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a state, where the keys come from</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>kein Leader</translation>
    </message>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 Schlüssel</numerusform>
            <numerusform>%1 Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 keys</source>
        <translation>%1 von %2 Schlüsseln</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of an API (v2, v3), what is said of its keys</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>the same of both APIs</comment>
        <translation>%1 · %2</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s), only in this window</source>
        <translation>
            <numerusform>%n Änderung ungespeichert, nur in diesem Fenster</numerusform>
            <numerusform>%n Änderungen ungespeichert, nur in diesem Fenster</numerusform>
        </translation>
    </message>
    <message>
        <source>This session does not keep edits on disk. They are lost if Etcdscope or the computer crashes.</source>
        <translation>Diese Sitzung sichert Änderungen nicht auf der Festplatte. Sie gehen verloren, wenn Etcdscope oder der Rechner abstürzt.</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s)</source>
        <translation>
            <numerusform>%n ungespeichert</numerusform>
            <numerusform>%n ungespeichert</numerusform>
        </translation>
    </message>
    <message>
        <source>They are also kept on disk and come back after a restart.</source>
        <translation>Die Änderungen sind auch auf der Festplatte gesichert und nach einem Neustart wieder da.</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2-API</translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation>%1 und v2-API</translation>
    </message>
    <message>
        <source>%1 (learner)</source>
        <comment>an endpoint</comment>
        <translation>%1 (Learner)</translation>
    </message>
    <message>
        <source>%1 (leader)</source>
        <comment>an endpoint</comment>
        <translation>%1 (Leader)</translation>
    </message>
    <message>
        <source>%1 (follower, %2 leads)</source>
        <comment>an endpoint, a member</comment>
        <translation>%1 (Follower, Leader ist %2)</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>verbindet</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>nicht verbunden</translation>
    </message>
    <message>
        <source>not connected, retrying</source>
        <translation>nicht verbunden, neuer Versuch</translation>
    </message>
    <message>
        <source>signed out</source>
        <translation>abgemeldet</translation>
    </message>
    <message>
        <source>The cluster no longer accepts the login. Sign in again.</source>
        <translation>Der Cluster akzeptiert die Anmeldung nicht mehr. Melden Sie sich neu an.</translation>
    </message>
    <message>
        <source>Edits of Secrets are not kept on disk. They are lost if Etcdscope or the computer crashes.</source>
        <translation>Änderungen an Secrets werden nicht auf der Festplatte gesichert. Sie gehen verloren, wenn Etcdscope oder der Rechner abstürzt.</translation>
    </message>
</context>
<context>
    <name>SessionTab</name>
    <message>
        <source>%1 %2</source>
        <comment>environment, cluster</comment>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>SourceOptions</name>
    <message>
        <source>Reads this cluster. Repeat it or use commas for several members.</source>
        <translation>Liest diesen Cluster. Für mehrere Mitglieder wiederholen oder Kommas verwenden.</translation>
    </message>
    <message>
        <source>The authority of the server&apos;s certificate.</source>
        <translation>Die Zertifizierungsstelle des Serverzertifikats.</translation>
    </message>
    <message>
        <source>The client&apos;s certificate.</source>
        <translation>Das Client-Zertifikat.</translation>
    </message>
    <message>
        <source>The key of the client&apos;s certificate.</source>
        <translation>Der private Schlüssel des Client-Zertifikats.</translation>
    </message>
    <message>
        <source>NAME or NAME:PASSWORD. A missing password is asked for.</source>
        <translation>NAME oder NAME:PASSWORT. Ein fehlendes Passwort wird erfragt.</translation>
    </message>
    <message>
        <source>The user&apos;s password. ETCDCTL_PASSWORD hides it from other users.</source>
        <translation>Das Passwort des Benutzers. ETCDCTL_PASSWORD verbirgt es vor anderen Benutzern.</translation>
    </message>
    <message>
        <source>Signs in with this token.</source>
        <translation>Meldet sich mit diesem Token an.</translation>
    </message>
    <message>
        <source>Finds the endpoints in the SRV records of this domain.</source>
        <translation>Findet die Endpunkte in den SRV-Einträgen dieser Domain.</translation>
    </message>
    <message>
        <source>How long to wait for a connection, such as 5s.</source>
        <translation>Wie lange auf eine Verbindung gewartet wird, etwa 5s.</translation>
    </message>
    <message>
        <source>How long the cluster may be silent.</source>
        <translation>Wie lange der Cluster schweigen darf.</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is always verified. Give --cacert, or accept the certificate in a saved connection.</source>
        <translation>Das Serverzertifikat wird immer geprüft. Geben Sie --cacert an, oder akzeptieren Sie das Zertifikat in einer gespeicherten Verbindung.</translation>
    </message>
    <message>
        <source>--transport must be auto, grpc or gateway.</source>
        <translation>--transport muss auto, grpc oder gateway sein.</translation>
    </message>
    <message>
        <source>There are no saved connections.</source>
        <translation>Es gibt keine gespeicherten Verbindungen.</translation>
    </message>
    <message>
        <source>There is no connection named “%1”. These are saved: %2</source>
        <translation>Es gibt keine Verbindung namens „%1“. Gespeichert sind: %2</translation>
    </message>
    <message>
        <source>%1 cannot be used together with %2.</source>
        <comment>two options</comment>
        <translation>%1 geht nicht zusammen mit %2.</translation>
    </message>
    <message>
        <source>--snapshot needs the name of a file.</source>
        <translation>--snapshot braucht einen Dateinamen.</translation>
    </message>
    <message>
        <source>Only reads keys starting with this prefix. Write other bytes as \xNN. Can be repeated.</source>
        <translation>Liest nur Schlüssel mit diesem Präfix. Andere Bytes als \xNN schreiben. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Reads the keys as they were at this revision.</source>
        <translation>Liest die Schlüssel, wie sie bei dieser Revision waren.</translation>
    </message>
    <message>
        <source>API: v3, v2 or auto.</source>
        <translation>API: v3, v2 oder auto.</translation>
    </message>
    <message>
        <source>Reads the saved connection with this name.</source>
        <translation>Liest die gespeicherte Verbindung mit diesem Namen.</translation>
    </message>
    <message>
        <source>Reads this snapshot, or the db file of a stopped member.</source>
        <translation>Liest diesen Snapshot oder die Datei db eines gestoppten Mitglieds.</translation>
    </message>
    <message>
        <source>--api must be auto, v3 or v2.</source>
        <translation>--api muss auto, v3 oder v2 sein.</translation>
    </message>
    <message>
        <source>--rev needs a revision, such as 48213.</source>
        <translation>--rev braucht eine Revision, etwa 48213.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>--encryption-config needs the name of one file.</source>
        <translation>--encryption-config braucht den Namen genau einer Datei.</translation>
    </message>
    <message>
        <source>Decrypts Kubernetes objects with the keys in this EncryptionConfiguration.</source>
        <translation>Entschlüsselt Kubernetes-Objekte mit den Schlüsseln in dieser EncryptionConfiguration.</translation>
    </message>
</context>
<context>
    <name>SourceText</name>
    <message>
        <source>all keys</source>
        <translation>alle Schlüssel</translation>
    </message>
    <message>
        <source>%1…</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>from %1 on</source>
        <translation>ab %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation>verbindet neu</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>verbindet</translation>
    </message>
    <message>
        <source>watching</source>
        <translation>beobachtet</translation>
    </message>
    <message>
        <source>replaying</source>
        <translation>spielt ab</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>beendet</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>Timeout</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>Fehler</translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln Ereignis</numerusform>
            <numerusform>%Ln Ereignisse</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s)</source>
        <translation>
            <numerusform>%Ln Lücke</numerusform>
            <numerusform>%Ln Lücken</numerusform>
        </translation>
    </message>
    <message>
        <source>v2</source>
        <translation>v2</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>nach %1</translation>
    </message>
    <message>
        <source>once</source>
        <translation>einmal</translation>
    </message>
    <message>
        <source>only puts</source>
        <translation>nur Puts</translation>
    </message>
    <message>
        <source>only deletes</source>
        <translation>nur Löschungen</translation>
    </message>
    <message>
        <source>notifies</source>
        <translation>benachrichtigt</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 was not read to its end: %2. Click Resume to try again.</source>
        <translation>%1 wurde nicht zu Ende gelesen: %2. „Fortsetzen“ versucht es erneut.</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 übersprungen</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln change(s) could not be judged. A value was encrypted, damaged or not known.</source>
        <translation>
            <numerusform>%1: %Ln Änderung ließ sich nicht prüfen. Ein Wert war verschlüsselt, beschädigt oder unbekannt.</numerusform>
            <numerusform>%1: %Ln Änderungen ließen sich nicht prüfen. Ein Wert war verschlüsselt, beschädigt oder unbekannt.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StoreWords</name>
    <message>
        <source>revision %1</source>
        <translation>Revision %1</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>Index %1</translation>
    </message>
    <message>
        <source>v2 keys</source>
        <translation>v2-Schlüssel</translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation>v3-Schlüssel</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed.</source>
        <translation>Ein Snapshot lässt sich nicht ändern.</translation>
    </message>
    <message>
        <source>%1 loaded</source>
        <comment>keys, of nobody knows how many</comment>
        <translation>%1 geladen</translation>
    </message>
    <message>
        <source>%1 · reloaded every few seconds</source>
        <translation>%1 · alle paar Sekunden neu geladen</translation>
    </message>
    <message>
        <source>%1 · stopped at %2</source>
        <translation>%1 · gestoppt bei %2</translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation>nicht geladen</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>lädt…</translation>
    </message>
    <message>
        <source>%1 · as of %2, catching up</source>
        <translation>%1 · Stand %2, holt auf</translation>
    </message>
    <message>
        <source>%1 · snapshot at %2</source>
        <translation>%1 · Snapshot bei %2</translation>
    </message>
    <message>
        <source>%1 · no answer since %2</source>
        <translation>%1 · keine Antwort seit %2</translation>
    </message>
    <message>
        <source>%1 · live at %2</source>
        <translation>%1 · live bei %2</translation>
    </message>
    <message>
        <source>%1 · reconnecting</source>
        <translation>%1 · verbindet neu</translation>
    </message>
    <message>
        <source>%1 · reloading</source>
        <translation>%1 · lädt neu</translation>
    </message>
    <message>
        <source>cannot be loaded</source>
        <translation>nicht ladbar</translation>
    </message>
    <message>
        <source>This API only accepts keys in UTF-8.</source>
        <translation>Diese API nimmt nur Schlüssel in UTF-8 an.</translation>
    </message>
    <message>
        <source>The key must start with “/”.</source>
        <translation>Der Schlüssel muss mit „/“ beginnen.</translation>
    </message>
    <message>
        <source>Enter a name after “/”.</source>
        <translation>Geben Sie nach „/“ einen Namen ein.</translation>
    </message>
    <message>
        <source>A name ending in “/” is a directory, not a key.</source>
        <translation>Ein Name, der auf „/“ endet, ist ein Verzeichnis, kein Schlüssel.</translation>
    </message>
    <message>
        <source>The key must not contain “//” or parts named “.” or “..”.</source>
        <translation>Der Schlüssel darf weder „//“ noch Teile namens „.“ oder „..“ enthalten.</translation>
    </message>
    <message>
        <source>This API only accepts UTF-8 text, and byte %1 is not UTF-8. Nothing was sent. Your text is kept.</source>
        <translation>Diese API nimmt nur UTF-8-Text an, und Byte %1 ist kein UTF-8. Nichts wurde gesendet. Ihr Text bleibt erhalten.</translation>
    </message>
    <message>
        <source>expiring</source>
        <comment>of a key whose time to live is over</comment>
        <translation>läuft ab</translation>
    </message>
    <message>
        <source>read from %1, may be stale</source>
        <translation>von %1 gelesen, evtl. veraltet</translation>
    </message>
    <message>
        <source>read from one member, may be stale</source>
        <translation>von einem Mitglied gelesen, evtl. veraltet</translation>
    </message>
</context>
<context>
    <name>TerminalSecrets</name>
    <message>
        <source>Passphrase of the client key</source>
        <translation>Passphrase des Client-Schlüssels</translation>
    </message>
    <message>
        <source>Proxy password of %1</source>
        <translation>Proxy-Passwort von %1</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Password of %1</source>
        <translation>Passwort von %1</translation>
    </message>
    <message>
        <source>%1: it is not known, and there is no terminal to ask on.</source>
        <comment>the name of a secret</comment>
        <translation>%1: nicht bekannt, und es gibt kein Terminal zum Nachfragen.</translation>
    </message>
    <message>
        <source>The keychain cannot be read: %1.</source>
        <translation>Der Schlüsselbund kann nicht gelesen werden: %1.</translation>
    </message>
    <message>
        <source>Set ETCDCTL_USER and ETCDCTL_PASSWORD.</source>
        <translation>Setzen Sie ETCDCTL_USER und ETCDCTL_PASSWORD.</translation>
    </message>
    <message>
        <source>Nothing was entered.</source>
        <translation>Es wurde nichts eingegeben.</translation>
    </message>
</context>
<context>
    <name>TextFaultWords</name>
    <message>
        <source>The file does not exist.</source>
        <translation>Die Datei existiert nicht.</translation>
    </message>
    <message>
        <source>This is a folder, a pipe or a device, not a file.</source>
        <translation>Das ist ein Ordner, eine Pipe oder ein Gerät, keine Datei.</translation>
    </message>
    <message>
        <source>The file cannot be read: %1.</source>
        <translation>Die Datei kann nicht gelesen werden: %1.</translation>
    </message>
    <message>
        <source>Unpacked, the file is too large. %1</source>
        <translation>Entpackt ist die Datei zu groß. %1</translation>
    </message>
    <message>
        <source>The file is too large. %1</source>
        <translation>Die Datei ist zu groß. %1</translation>
    </message>
    <message>
        <source>Line %1 is too long. %2</source>
        <translation>Zeile %1 ist zu lang. %2</translation>
    </message>
    <message>
        <source>The file is packed with %1, and is damaged or cut off.</source>
        <translation>Die Datei ist mit %1 gepackt und beschädigt oder abgeschnitten.</translation>
    </message>
    <message>
        <source>This is a zip archive or a workbook, not text. Unpack the archive, or save the workbook as CSV.</source>
        <translation>Das ist ein Zip-Archiv oder eine Arbeitsmappe, kein Text. Entpacken Sie das Archiv, oder speichern Sie die Mappe als CSV.</translation>
    </message>
    <message>
        <source>The file is packed with %1. Unpack it first.</source>
        <translation>Die Datei ist mit %1 gepackt. Entpacken Sie sie zuerst.</translation>
    </message>
    <message>
        <source>Line %1 is not %2. It looks like %3.</source>
        <translation>Zeile %1 ist kein %2. Sie sieht nach %3 aus.</translation>
    </message>
    <message>
        <source>Line %1 is not %2.</source>
        <translation>Zeile %1 ist kein %2.</translation>
    </message>
    <message>
        <source>The reading was stopped.</source>
        <translation>Das Lesen wurde abgebrochen.</translation>
    </message>
    <message>
        <source>It has more than the limit of %1.</source>
        <translation>Die Grenze von %1 ist überschritten.</translation>
    </message>
    <message>
        <source>It has %1; the limit is %2.</source>
        <translation>Die Größe ist %1, die Grenze %2.</translation>
    </message>
</context>
<context>
    <name>ThreeWay</name>
    <message>
        <source>Only the first %1 lines are shown.</source>
        <translation>Nur die ersten %1 Zeilen werden angezeigt.</translation>
    </message>
    <message>
        <source>Unchanged lines: %1</source>
        <translation>Unveränderte Zeilen: %1</translation>
    </message>
</context>
<context>
    <name>TlsText</name>
    <message>
        <source>This key needs a passphrase.</source>
        <translation>Dieser Schlüssel braucht eine Passphrase.</translation>
    </message>
    <message>
        <source>The passphrase is wrong.</source>
        <translation>Die Passphrase ist falsch.</translation>
    </message>
    <message>
        <source>This file contains no private key.</source>
        <translation>Diese Datei enthält keinen privaten Schlüssel.</translation>
    </message>
    <message>
        <source>This kind of key is not supported: %1</source>
        <comment>technical words</comment>
        <translation>Dieser Schlüsseltyp wird nicht unterstützt: %1</translation>
    </message>
    <message numerus="yes">
        <source>RSA key of %n bits</source>
        <translation>
            <numerusform>RSA-Schlüssel mit %n Bit</numerusform>
            <numerusform>RSA-Schlüssel mit %n Bit</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Elliptic curve key of %n bits</source>
        <translation>
            <numerusform>EC-Schlüssel mit %n Bit</numerusform>
            <numerusform>EC-Schlüssel mit %n Bit</numerusform>
        </translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>This is not a regular file.</source>
        <translation>Das ist keine gewöhnliche Datei.</translation>
    </message>
    <message>
        <source>This file cannot be read: %1</source>
        <comment>why</comment>
        <translation>Diese Datei ist nicht lesbar: %1</translation>
    </message>
    <message>
        <source>This is a key, not a certificate.</source>
        <translation>Das ist ein Schlüssel, kein Zertifikat.</translation>
    </message>
    <message>
        <source>This file contains no certificate.</source>
        <translation>Diese Datei enthält kein Zertifikat.</translation>
    </message>
    <message>
        <source>it expired on %1</source>
        <translation>abgelaufen am %1</translation>
    </message>
    <message>
        <source>it is not valid before %1</source>
        <translation>nicht gültig vor %1</translation>
    </message>
    <message>
        <source>%1, valid until %2</source>
        <translation>%1, gültig bis %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>certificates</comment>
        <translation>
            <numerusform>%1 und %n weiteres</numerusform>
            <numerusform>%1 und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a certificate, what is wrong</comment>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>%1. It does not match the certificate.</source>
        <comment>a key</comment>
        <translation>%1. Er passt nicht zum Zertifikat.</translation>
    </message>
    <message>
        <source>%1, matches the certificate</source>
        <comment>a key</comment>
        <translation>%1, passt zum Zertifikat</translation>
    </message>
    <message>
        <source>A certificate without a name</source>
        <translation>Ein Zertifikat ohne Namen</translation>
    </message>
    <message>
        <source>itself</source>
        <comment>issuer of a self-signed certificate</comment>
        <translation>sich selbst</translation>
    </message>
    <message>
        <source>an issuer without a name</source>
        <translation>einem Aussteller ohne Namen</translation>
    </message>
    <message>
        <source>%1, issued by %2, valid until %3</source>
        <translation>%1, ausgestellt von %2, gültig bis %3</translation>
    </message>
    <message>
        <source>This file is too large for a certificate or a key.</source>
        <translation>Diese Datei ist zu groß für ein Zertifikat oder einen Schlüssel.</translation>
    </message>
    <message>
        <source>This file is empty.</source>
        <translation>Diese Datei ist leer.</translation>
    </message>
    <message>
        <source>This file is damaged or cut off.</source>
        <translation>Diese Datei ist beschädigt oder abgeschnitten.</translation>
    </message>
    <message>
        <source>The block in line %1 is damaged or cut off.</source>
        <translation>Der Block in Zeile %1 ist beschädigt oder abgeschnitten.</translation>
    </message>
    <message>
        <source>This is an archive. Unpack it, and choose a file from it.</source>
        <translation>Das ist ein Archiv. Entpacken Sie es, und wählen Sie eine Datei daraus.</translation>
    </message>
    <message>
        <source>This is a signing request. An authority makes a certificate from it.</source>
        <translation>Das ist eine Signieranfrage. Eine Zertifizierungsstelle macht daraus ein Zertifikat.</translation>
    </message>
    <message>
        <source>This is a public key, which is neither a certificate nor a private key.</source>
        <translation>Das ist ein öffentlicher Schlüssel, also weder Zertifikat noch privater Schlüssel.</translation>
    </message>
    <message>
        <source>This is a key for ssh, not for TLS.</source>
        <translation>Das ist ein Schlüssel für ssh, nicht für TLS.</translation>
    </message>
    <message>
        <source>This is a Java key store. Convert it to PKCS#12 with “keytool -importkeystore”.</source>
        <translation>Das ist ein Java-Keystore. Wandeln Sie ihn mit „keytool -importkeystore“ in PKCS#12 um.</translation>
    </message>
    <message>
        <source>This is a kubeconfig. Its certificates are for the API server, not for etcd.</source>
        <translation>Das ist eine kubeconfig. Ihre Zertifikate gelten für den API-Server, nicht für etcd.</translation>
    </message>
    <message>
        <source>This is a list of revoked certificates.</source>
        <translation>Das ist eine Liste widerrufener Zertifikate.</translation>
    </message>
    <message>
        <source>This PKCS#12 file needs a passphrase.</source>
        <translation>Diese PKCS#12-Datei braucht eine Passphrase.</translation>
    </message>
    <message>
        <source>This is a certificate, not a key.</source>
        <translation>Das ist ein Zertifikat, kein Schlüssel.</translation>
    </message>
    <message>
        <source>%1. The damaged block in line %2 is left out.</source>
        <comment>certificates</comment>
        <translation>%1. Der beschädigte Block in Zeile %2 wird ausgelassen.</translation>
    </message>
    <message>
        <source>%1, from the certificate&apos;s file</source>
        <comment>a key</comment>
        <translation>%1, aus der Datei des Zertifikats</translation>
    </message>
    <message>
        <source>There are several certificates with their keys. Choose a file with only one key.</source>
        <translation>Es gibt mehrere Zertifikate mit Schlüssel. Wählen Sie eine Datei mit nur einem Schlüssel.</translation>
    </message>
    <message>
        <source>The certificate&apos;s file has no key, so choose one here.</source>
        <translation>Die Datei des Zertifikats enthält keinen Schlüssel. Wählen Sie ihn hier.</translation>
    </message>
    <message>
        <source>%1 is not an authority. Choose the certificate of its issuer, %2.</source>
        <translation>%1 ist keine Zertifizierungsstelle. Wählen Sie das Zertifikat des Ausstellers %2.</translation>
    </message>
    <message>
        <source>%1 is an authority. It probably belongs in the field above.</source>
        <translation>%1 ist eine Zertifizierungsstelle und gehört wohl in das Feld darüber.</translation>
    </message>
</context>
<context>
    <name>TokenText</name>
    <message>
        <source>The token expired on %1.</source>
        <comment>date and time</comment>
        <translation>Das Token ist am %1 abgelaufen.</translation>
    </message>
    <message>
        <source>The token has %L1 characters. The limit is %L2.</source>
        <translation>Das Token hat %L1 Zeichen. Die Grenze liegt bei %L2.</translation>
    </message>
    <message>
        <source>A token has only ASCII letters, digits and punctuation.</source>
        <translation>Ein Token enthält nur ASCII-Buchstaben, Ziffern und Satzzeichen.</translation>
    </message>
    <message>
        <source>For the user “%1”, valid until %2.</source>
        <translation>Für den Benutzer „%1“, gültig bis %2.</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong, or users or roles have changed since it was issued.</source>
        <translation>Der Cluster lehnt das Token ab. Es ist falsch, oder Benutzer oder Rollen wurden seit der Ausstellung geändert.</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong or has expired.</source>
        <translation>Der Cluster lehnt das Token ab. Es ist falsch oder abgelaufen.</translation>
    </message>
</context>
<context>
    <name>Tour</name>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Open /config/payments/limits.json. Change a number and
press Ctrl+S. Ctrl+H shows the older versions.</source>
        <translation>Öffnen Sie /config/payments/limits.json. Ändern Sie eine
Zahl und drücken Sie Strg+S. Strg+H zeigt ältere Versionen.</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>Watch</translation>
    </message>
    <message>
        <source>A watch on /live/ is running. Select an event to see
what has changed.</source>
        <translation>Ein Watch auf /live/ läuft. Wählen Sie ein Ereignis,
um die Änderung zu sehen.</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>Leases</translation>
    </message>
    <message>
        <source>Revoke the lease of /service/shop-db/leader. Within
seconds, the other database server takes over.</source>
        <translation>Widerrufen Sie die Lease von /service/shop-db/leader.
Nach Sekunden übernimmt der andere Datenbankserver.</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>Sperren</translation>
    </message>
    <message>
        <source>Break the lock /locks/nightly-report. The next client
in the queue gets it.</source>
        <translation>Brechen Sie die Sperre /locks/nightly-report auf.
Der nächste Wartende erhält sie.</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>One change is staged. Apply it, then undo it.</source>
        <translation>Eine Änderung ist vorgemerkt. Wenden Sie sie an und
machen Sie sie dann rückgängig.</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Click Cause Trouble at the top right. Stop the leader or
fill the quota, then practise the recovery.</source>
        <translation>Klicken Sie oben rechts auf „Störung auslösen“. Stoppen Sie
den Leader oder füllen Sie die Quota. Üben Sie die Behebung.</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Select alice, and see what she may do to /config/shop/.
The password of every user is “%1”.</source>
        <translation>Wählen Sie alice und prüfen Sie, was sie mit /config/shop/
tun darf. Alle Benutzer haben das Passwort „%1“.</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Transfer</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Select one of your requests, and copy it as a command.</source>
        <translation>Wählen Sie eine Ihrer Anfragen und kopieren Sie sie
als Befehl.</translation>
    </message>
    <message>
        <source>Welcome to the playground.

This is a real etcd cluster on your computer. Break what
you like: closing the tab deletes it.
</source>
        <translation>Willkommen auf der Spielwiese.

Dies ist ein echter etcd-Cluster auf Ihrem Computer.
Probieren Sie alles aus: Mit dem Tab wird er gelöscht.
</translation>
    </message>
    <message>
        <source>It has only one member, because this computer has too
little free memory or disk space for three.
</source>
        <translation>Er hat nur einen Member, weil für drei zu wenig
Arbeitsspeicher oder Plattenplatz frei ist.
</translation>
    </message>
    <message>
        <source>Under Differences, compare /config/features/ with
/staging/features/. Under Import and Copy, a table from
a spreadsheet waits for you to click Preview.</source>
        <translation>Vergleichen Sie unter „Unterschiede“ /config/features/
mit /staging/features/. Unter „Import und Kopie“ wartet
eine CSV-Tabelle auf Ihren Klick auf „Vorschau“.</translation>
    </message>
    <message>
        <source>Type this into the search field, and press Enter:
%1</source>
        <translation>Tippen Sie dies ins Suchfeld, und drücken Sie Enter:
%1</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Belegung</translation>
    </message>
    <message>
        <source>Under Cause Trouble, start a runaway writer. See which
key it writes, and when the database will be full.</source>
        <translation>Starten Sie unter „Störung auslösen“ einen Dauerschreiber.
Sehen Sie, was er schreibt und wann die Datenbank voll ist.</translation>
    </message>
    <message>
        <source>Below /registry, follow a Pod of shop to its owners.</source>
        <translation>Folgen Sie unter /registry einem Pod zu seinen Besitzern.</translation>
    </message>
    <message>
        <source>Check Objects finds a broken Pod and a stuck namespace.</source>
        <translation>„Objekte prüfen“ findet einen defekten Pod und einen
hängenden Namespace.</translation>
    </message>
    <message>
        <source>Under Restore a Namespace, get the deleted staging back.</source>
        <translation>Holen Sie unter „Namespace wiederherstellen“ den
gelöschten Namespace staging zurück.</translation>
    </message>
    <message>
        <source>More to see in the keys of the tea shop Kettle &amp; Fox:
  /config     many formats, a certificate and a JWT
  /binary     an image, and other values that are not text
  /services   select a folder to see it as a table
  /metrics    a folder with 5,000 keys
  /registry   a Kubernetes cluster, with encrypted Secrets
  /odd        unusual names
The first rows of the tree are a typed table and its index.
</source>
        <translation>Mehr zu sehen in den Schlüsseln des Teeladens Kettle &amp; Fox:
  /config     viele Formate, ein Zertifikat und ein JWT
  /binary     ein Bild und andere Werte, die kein Text sind
  /services   ein gewählter Ordner erscheint als Tabelle
  /metrics    ein Ordner mit 5.000 Schlüsseln
  /registry   Kubernetes mit verschlüsselten Secrets
  /odd        ungewöhnliche Namen
Oben im Baum stehen eine typisierte Tabelle und ihr Index.
</translation>
    </message>
</context>
<context>
    <name>TransferText</name>
    <message>
        <source>The source does not have this revision: it was compacted, or has not been reached yet. Start again with the keys as they are now.</source>
        <translation>Die Quelle hat diese Revision nicht: Sie wurde kompaktiert oder ist noch nicht erreicht. Beginnen Sie neu mit dem jetzigen Stand der Schlüssel.</translation>
    </message>
    <message>
        <source>The source could not be read. %1</source>
        <translation>Die Quelle ließ sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>The session was made read-only.</source>
        <translation>Die Sitzung wurde schreibgeschützt.</translation>
    </message>
    <message>
        <source>The tab of the other connection was closed.</source>
        <translation>Der Tab der anderen Verbindung wurde geschlossen.</translation>
    </message>
    <message>
        <source>The file cannot be used: %1.</source>
        <translation>Die Datei ist nicht verwendbar: %1.</translation>
    </message>
    <message>
        <source>The source has changed since the preview. Start again with a new preview.</source>
        <translation>Die Quelle hat sich seit der Vorschau geändert. Beginnen Sie mit einer neuen Vorschau.</translation>
    </message>
    <message>
        <source>One side was restored from a backup, or is another cluster now. Start again with a new preview.</source>
        <translation>Eine Seite wurde aus einem Backup wiederhergestellt oder ist jetzt ein anderer Cluster. Beginnen Sie mit einer neuen Vorschau.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, %2 a second</source>
        <translation>%1, %2 pro Sekunde</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>%1 neu</translation>
    </message>
    <message>
        <source>%1 same</source>
        <translation>%1 gleich</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 anders</translation>
    </message>
    <message>
        <source>%1 conflicting</source>
        <translation>%1 mit Konflikt</translation>
    </message>
    <message>
        <source>%1 cannot be stored</source>
        <translation>%1 nicht speicherbar</translation>
    </message>
    <message>
        <source>%1 without this prefix</source>
        <translation>%1 ohne dieses Präfix</translation>
    </message>
    <message>
        <source>the first %1 are listed</source>
        <translation>die ersten %1 sind aufgelistet</translation>
    </message>
    <message>
        <source>There is nothing to write.</source>
        <translation>Es gibt nichts zu schreiben.</translation>
    </message>
    <message>
        <source>These hidden paths do not exist: %1.</source>
        <translation>Diese versteckten Pfade existieren nicht: %1.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>The first was %1. %2</source>
        <translation>Der erste war %1. %2</translation>
    </message>
    <message>
        <source>The key %1 stands twice in the file, in lines %2 and %3. Remove one of them.</source>
        <translation>Der Schlüssel %1 steht zweimal in der Datei, in den Zeilen %2 und %3. Entfernen Sie eine davon.</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”. Such keys are left out, unless you enter them under Hidden paths.</source>
        <translation>Die v2-API listet keine Namen auf, die mit „_“ beginnen. Solche Schlüssel werden ausgelassen, wenn Sie sie nicht unter „Versteckte Pfade“ eintragen.</translation>
    </message>
    <message>
        <source>The rest was not written, as you chose.</source>
        <translation>Der Rest wurde wie gewünscht nicht geschrieben.</translation>
    </message>
    <message>
        <source>The destination could not be read or written. %1</source>
        <translation>Das Ziel ließ sich nicht lesen oder schreiben. %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be created.</source>
        <translation>
            <numerusform>%Ln Schlüssel wird angelegt.</numerusform>
            <numerusform>%Ln Schlüssel werden angelegt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be overwritten.</source>
        <translation>
            <numerusform>%Ln Schlüssel wird überschrieben.</numerusform>
            <numerusform>%Ln Schlüssel werden überschrieben.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get a new lease with the same TTL.</source>
        <translation>
            <numerusform>%Ln Schlüssel bekommt eine neue Lease mit gleicher TTL.</numerusform>
            <numerusform>%Ln Schlüssel bekommen eine neue Lease mit gleicher TTL.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get the same TTL.</source>
        <translation>
            <numerusform>%Ln Schlüssel bekommt die gleiche TTL.</numerusform>
            <numerusform>%Ln Schlüssel bekommen die gleiche TTL.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) whose lease has ended will be skipped.</source>
        <translation>
            <numerusform>%Ln Schlüssel mit beendeter Lease wird übersprungen.</numerusform>
            <numerusform>%Ln Schlüssel mit beendeter Lease werden übersprungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be copied without a TTL.</source>
        <translation>
            <numerusform>%Ln ablaufender Schlüssel wird ohne TTL kopiert.</numerusform>
            <numerusform>%Ln ablaufende Schlüssel werden ohne TTL kopiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be skipped.</source>
        <translation>
            <numerusform>%Ln ablaufender Schlüssel wird übersprungen.</numerusform>
            <numerusform>%Ln ablaufende Schlüssel werden übersprungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The source has no history, so values that change after the preview are copied as they are then.</source>
        <translation>Die Quelle hat keinen Verlauf. Werte, die sich nach der Vorschau ändern, werden daher im neuen Stand kopiert.</translation>
    </message>
    <message>
        <source>“Conflicting” means that the destination&apos;s key is newer than the source or than an earlier preview.</source>
        <translation>„Im Konflikt“ heißt: Der Schlüssel im Ziel ist neuer als die Quelle oder als eine frühere Vorschau.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will become keys.</source>
        <translation>
            <numerusform>%Ln leeres Verzeichnis wird zum Schlüssel.</numerusform>
            <numerusform>%Ln leere Verzeichnisse werden zu Schlüsseln.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will be skipped.</source>
        <translation>
            <numerusform>%Ln leeres Verzeichnis wird übersprungen.</numerusform>
            <numerusform>%Ln leere Verzeichnisse werden übersprungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln permanent key(s) will get a TTL and expire.</source>
        <translation>
            <numerusform>%Ln dauerhafter Schlüssel bekommt eine TTL und läuft ab.</numerusform>
            <numerusform>%Ln dauerhafte Schlüssel bekommen eine TTL und laufen ab.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) in the destination will become permanent.</source>
        <translation>
            <numerusform>%Ln ablaufender Schlüssel im Ziel wird dauerhaft.</numerusform>
            <numerusform>%Ln ablaufende Schlüssel im Ziel werden dauerhaft.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The character U+FFFD is in %Ln value(s). The v2 API sends it in place of bytes that are not UTF-8, and the original bytes cannot be read.</source>
        <translation>
            <numerusform>Das Zeichen U+FFFD steht in %Ln Wert. Die v2-API sendet es statt Bytes, die kein UTF-8 sind; die ursprünglichen Bytes sind nicht lesbar.</numerusform>
            <numerusform>Das Zeichen U+FFFD steht in %Ln Werten. Die v2-API sendet es statt Bytes, die kein UTF-8 sind; die ursprünglichen Bytes sind nicht lesbar.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the destination cannot store the name or the value.</source>
        <translation>
            <numerusform>%Ln Schlüssel wird übersprungen, weil das Ziel Name oder Wert nicht speichern kann.</numerusform>
            <numerusform>%Ln Schlüssel werden übersprungen, weil das Ziel Name oder Wert nicht speichern kann.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only a part of this can be undone, because at most %1 of former values are kept.</source>
        <translation>Nur ein Teil lässt sich rückgängig machen, weil höchstens %1 an früheren Werten aufbewahrt werden.</translation>
    </message>
    <message>
        <source>There are no such keys.</source>
        <translation>Es gibt keine solchen Schlüssel.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be exported.</source>
        <translation>
            <numerusform>%Ln Schlüssel wird exportiert.</numerusform>
            <numerusform>%Ln Schlüssel werden exportiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>The number of keys is not known before the export.</source>
        <translation>Die Zahl der Schlüssel ist vor dem Export unbekannt.</translation>
    </message>
    <message>
        <source>The number of keys is not known. %1</source>
        <translation>Die Zahl der Schlüssel ist unbekannt. %1</translation>
    </message>
    <message>
        <source>This revision was compacted, or has not been reached yet.</source>
        <translation>Diese Revision wurde kompaktiert oder ist noch nicht erreicht.</translation>
    </message>
    <message>
        <source>The keys keep their names.</source>
        <translation>Die Schlüssel behalten ihre Namen.</translation>
    </message>
    <message>
        <source>The keys keep their prefix “%1”.</source>
        <translation>Die Schlüssel behalten ihr Präfix „%1“.</translation>
    </message>
    <message>
        <source>The copies get the prefix “%1”.</source>
        <translation>Die Kopien bekommen das Präfix „%1“.</translation>
    </message>
    <message>
        <source>The copies lose the prefix “%1”.</source>
        <translation>Die Kopien verlieren das Präfix „%1“.</translation>
    </message>
    <message>
        <source>The copies get the prefix “%2” in place of “%1”.</source>
        <translation>Die Kopien bekommen das Präfix „%2“ statt „%1“.</translation>
    </message>
    <message numerus="yes">
        <source>Copied %Ln key(s).</source>
        <translation>
            <numerusform>%Ln Schlüssel kopiert.</numerusform>
            <numerusform>%Ln Schlüssel kopiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copied at least %Ln key(s).</source>
        <translation>
            <numerusform>Mindestens %Ln Schlüssel kopiert.</numerusform>
            <numerusform>Mindestens %Ln Schlüssel kopiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>The copy from %1 is not finished.</source>
        <translation>Das Kopieren aus %1 ist nicht fertig.</translation>
    </message>
    <message numerus="yes">
        <source>It has written %Ln key(s).</source>
        <translation>
            <numerusform>Bisher wurde %Ln Schlüssel geschrieben.</numerusform>
            <numerusform>Bisher wurden %Ln Schlüssel geschrieben.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It has written at least %Ln key(s).</source>
        <translation>
            <numerusform>Bisher wurde mindestens %Ln Schlüssel geschrieben.</numerusform>
            <numerusform>Bisher wurden mindestens %Ln Schlüssel geschrieben.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No answer came for %Ln key(s).</source>
        <translation>
            <numerusform>Für %Ln Schlüssel kam keine Antwort.</numerusform>
            <numerusform>Für %Ln Schlüssel kam keine Antwort.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resume finds out what was written.</source>
        <translation>Beim Fortsetzen zeigt sich, was geschrieben wurde.</translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that somebody else changed after the preview.</source>
        <translation>
            <numerusform>%Ln Schlüssel übersprungen, den jemand nach der Vorschau geändert hat.</numerusform>
            <numerusform>%Ln Schlüssel übersprungen, die jemand nach der Vorschau geändert hat.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster refused %Ln key(s).</source>
        <translation>
            <numerusform>Der Cluster hat %Ln Schlüssel abgelehnt.</numerusform>
            <numerusform>Der Cluster hat %Ln Schlüssel abgelehnt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The copy can be resumed only until this tab is closed.</source>
        <translation>Das Kopieren lässt sich nur fortsetzen, bis dieser Tab geschlossen wird.</translation>
    </message>
    <message>
        <source>The key %1 stands twice in the file, with different values or TTLs. Remove one of them.</source>
        <translation>Der Schlüssel %1 steht zweimal in der Datei, mit verschiedenen Werten oder TTLs. Entfernen Sie einen davon.</translation>
    </message>
    <message>
        <source>%1 left unchanged</source>
        <translation>%1 unverändert belassen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the TTL of the lease is not in the file. To import such keys, choose “Copy without a TTL”.</source>
        <translation>
            <numerusform>%Ln Schlüssel wird ausgelassen, weil die TTL der Lease nicht in der Datei steht. Mit „Ohne TTL kopieren“ werden solche Schlüssel importiert.</numerusform>
            <numerusform>%Ln Schlüssel werden ausgelassen, weil die TTL der Lease nicht in der Datei steht. Mit „Ohne TTL kopieren“ werden solche Schlüssel importiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>The file was exported with %1, but now has %2. It was filtered, edited or cut short.</source>
        <translation>Die Datei hatte beim Export %1, jetzt aber %2. Sie wurde gefiltert, bearbeitet oder gekürzt.</translation>
    </message>
    <message numerus="yes">
        <source>The snapshot lacks %Ln key(s) of those that match: %1. A copy never deletes keys.</source>
        <translation>
            <numerusform>%Ln Treffer fehlt im Snapshot: %1. Eine Kopie löscht nie Schlüssel.</numerusform>
            <numerusform>%Ln Treffer fehlen im Snapshot: %1. Eine Kopie löscht nie Schlüssel.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source lacks %Ln key(s) of those selected: %1. A copy never deletes keys.</source>
        <translation>
            <numerusform>%Ln ausgewählter Schlüssel fehlt in der Quelle: %1. Eine Kopie löscht nie Schlüssel.</numerusform>
            <numerusform>%Ln ausgewählte Schlüssel fehlen in der Quelle: %1. Eine Kopie löscht nie Schlüssel.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that the query could not check: %1.</source>
        <translation>
            <numerusform>%Ln Schlüssel übersprungen, den die Abfrage nicht prüfen konnte: %1.</numerusform>
            <numerusform>%Ln Schlüssel übersprungen, die die Abfrage nicht prüfen konnte: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
</context>
<context>
    <name>TunnelText</name>
    <message>
        <source>The settings of the tunnel are not valid.</source>
        <translation>Die Einstellungen des Tunnels sind ungültig.</translation>
    </message>
    <message>
        <source>Edit the connection under Tunnel.</source>
        <translation>Bearbeiten Sie die Verbindung unter „Tunnel“.</translation>
    </message>
    <message>
        <source>The program %1 was not found.</source>
        <translation>Das Programm %1 wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Install it, or add its folder to PATH.</source>
        <translation>Installieren Sie es, oder nehmen Sie seinen Ordner in PATH auf.</translation>
    </message>
    <message>
        <source>The name of the SSH server was not found.</source>
        <translation>Der Name des SSH-Servers wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>The name of the Kubernetes API server was not found.</source>
        <translation>Der Name des Kubernetes-API-Servers wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Check the spelling, and check that your network or VPN is connected.</source>
        <translation>Prüfen Sie die Schreibweise und ob Netzwerk oder VPN verbunden sind.</translation>
    </message>
    <message>
        <source>The SSH server cannot be reached.</source>
        <translation>Der SSH-Server ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>The Kubernetes API server cannot be reached.</source>
        <translation>Der Kubernetes-API-Server ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>Check its address, and the network or VPN.</source>
        <translation>Prüfen Sie seine Adresse sowie Netzwerk oder VPN.</translation>
    </message>
    <message>
        <source>%1 did not get an answer in time.</source>
        <comment>a program</comment>
        <translation>%1 hat nicht rechtzeitig Antwort bekommen.</translation>
    </message>
    <message>
        <source>Check the network and any firewall, or allow more time.</source>
        <translation>Prüfen Sie Netzwerk und Firewall, oder erhöhen Sie das Zeitlimit.</translation>
    </message>
    <message>
        <source>Check the network. kubectl also waits if a service has no running pod.</source>
        <translation>Prüfen Sie das Netzwerk. kubectl wartet auch, wenn ein Service keinen laufenden Pod hat.</translation>
    </message>
    <message>
        <source>The host key of the SSH server or of a jump host is not known yet.</source>
        <translation>Der Host-Key des SSH-Servers oder eines Jump-Hosts ist noch nicht bekannt.</translation>
    </message>
    <message>
        <source>Connect once with ssh in a terminal, and check the fingerprint there.</source>
        <translation>Verbinden Sie sich einmal im Terminal mit ssh und prüfen Sie dort den Fingerabdruck.</translation>
    </message>
    <message>
        <source>The host key of the SSH server or of a jump host has changed. An attacker may be listening.</source>
        <translation>Der Host-Key des SSH-Servers oder eines Jump-Hosts hat sich geändert. Womöglich hört ein Angreifer mit.</translation>
    </message>
    <message>
        <source>Ask the server&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>Fragen Sie den Administrator des Servers, bevor Sie den alten Key aus known_hosts entfernen.</translation>
    </message>
    <message>
        <source>The SSH server refused the login.</source>
        <translation>Der SSH-Server hat die Anmeldung abgelehnt.</translation>
    </message>
    <message>
        <source>Kubernetes refused the login.</source>
        <translation>Kubernetes hat die Anmeldung abgelehnt.</translation>
    </message>
    <message>
        <source>Sign in again with kubectl in a terminal.</source>
        <translation>Melden Sie sich im Terminal mit kubectl neu an.</translation>
    </message>
    <message>
        <source>The SSH server does not allow forwarding to this address.</source>
        <translation>Der SSH-Server erlaubt keine Weiterleitung an diese Adresse.</translation>
    </message>
    <message>
        <source>Ask its administrator about AllowTcpForwarding and PermitOpen.</source>
        <translation>Fragen Sie den Administrator nach AllowTcpForwarding und PermitOpen.</translation>
    </message>
    <message>
        <source>Kubernetes does not allow this for your user.</source>
        <translation>Kubernetes erlaubt das Ihrem Benutzer nicht.</translation>
    </message>
    <message>
        <source>A tunnel needs the rights to get pods and to create pods/portforward.</source>
        <translation>Ein Tunnel braucht die Rechte „get pods“ und „create pods/portforward“.</translation>
    </message>
    <message>
        <source>The SSH server does not know the host of the endpoint.</source>
        <translation>Der SSH-Server kennt den Host des Endpunkts nicht.</translation>
    </message>
    <message>
        <source>Enter the endpoints as the SSH server sees them.</source>
        <translation>Geben Sie die Endpunkte aus Sicht des SSH-Servers ein.</translation>
    </message>
    <message>
        <source>kubectl does not know this context.</source>
        <translation>kubectl kennt diesen Kontext nicht.</translation>
    </message>
    <message>
        <source>Choose another context under Tunnel.</source>
        <translation>Wählen Sie unter „Tunnel“ einen anderen Kontext.</translation>
    </message>
    <message>
        <source>This pod or service does not exist, or is not running.</source>
        <translation>Dieser Pod oder Service existiert nicht oder läuft nicht.</translation>
    </message>
    <message>
        <source>Check the namespace and the name under Tunnel, and the state of the pod.</source>
        <translation>Prüfen Sie Namespace und Namen unter „Tunnel“ sowie den Zustand des Pods.</translation>
    </message>
    <message>
        <source>The pod or service does not answer on this port.</source>
        <translation>Der Pod oder Service antwortet auf diesem Port nicht.</translation>
    </message>
    <message>
        <source>Check the port of the endpoint.</source>
        <translation>Prüfen Sie den Port des Endpunkts.</translation>
    </message>
    <message>
        <source>Remove the other endpoints.</source>
        <translation>Entfernen Sie die übrigen Endpunkte.</translation>
    </message>
    <message>
        <source>%1 has ended.</source>
        <comment>a program</comment>
        <translation>%1 hat sich beendet.</translation>
    </message>
    <message>
        <source>%1 via %2</source>
        <comment>an endpoint, a tunnel</comment>
        <translation>%1 über %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, the technical words for it</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Kubernetes could not carry the connection to the pod.</source>
        <translation>Kubernetes konnte die Verbindung nicht zum Pod weiterleiten.</translation>
    </message>
    <message>
        <source>If this happens again, check the pod and its node.</source>
        <translation>Wenn das wieder geschieht, prüfen Sie den Pod und seinen Node.</translation>
    </message>
    <message>
        <source>kubectl forwards only the first endpoint.</source>
        <translation>kubectl leitet nur den ersten Endpunkt weiter.</translation>
    </message>
    <message>
        <source>Check the user, and the password or key.</source>
        <translation>Prüfen Sie den Benutzer und das Passwort oder den Schlüssel.</translation>
    </message>
    <message>
        <source>The SSH login was cancelled.</source>
        <translation>Die SSH-Anmeldung wurde abgebrochen.</translation>
    </message>
    <message>
        <source>ssh needs an answer from you.</source>
        <translation>ssh braucht eine Antwort von Ihnen.</translation>
    </message>
    <message>
        <source>Try again to see its question.</source>
        <translation>Versuchen Sie es erneut, um die Frage zu sehen.</translation>
    </message>
</context>
<context>
    <name>TxnWords</name>
    <message>
        <source>every key</source>
        <translation>alle Schlüssel</translation>
    </message>
    <message>
        <source>every key that starts with %1</source>
        <translation>alle Schlüssel mit Präfix %1</translation>
    </message>
    <message>
        <source>every key from %1 on</source>
        <translation>alle Schlüssel ab %1</translation>
    </message>
    <message>
        <source>every key from %1 to before %2</source>
        <translation>alle Schlüssel von %1 bis vor %2</translation>
    </message>
    <message>
        <source>this range is not empty: %1</source>
        <translation>dieser Bereich nicht leer ist: %1</translation>
    </message>
    <message>
        <source>this range is empty: %1</source>
        <translation>dieser Bereich leer ist: %1</translation>
    </message>
    <message>
        <source>%1 exists</source>
        <translation>%1 existiert</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 nicht existiert</translation>
    </message>
    <message>
        <source>the value of %1</source>
        <translation>der Wert von %1</translation>
    </message>
    <message>
        <source>the version of %1</source>
        <translation>die Version für %1</translation>
    </message>
    <message>
        <source>the lease of %1</source>
        <translation>die Lease für %1</translation>
    </message>
    <message>
        <source>the create revision of %1</source>
        <translation>die Create-Revision für %1</translation>
    </message>
    <message>
        <source>the mod revision of %1</source>
        <translation>die Mod-Revision für %1</translation>
    </message>
    <message>
        <source>the index of %1</source>
        <translation>der Index für %1</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 gleich %2 ist</translation>
    </message>
    <message>
        <source>%1 exists and is not %2</source>
        <translation>%1 existiert und nicht %2 ist</translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation>%1 nicht %2 ist</translation>
    </message>
    <message>
        <source>%1 is less than %2</source>
        <translation>%1 kleiner als %2 ist</translation>
    </message>
    <message>
        <source>%1 is greater than %2</source>
        <translation>%1 größer als %2 ist</translation>
    </message>
    <message>
        <source>read %1 at revision %2</source>
        <translation>%1 bei Revision %2 lesen</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>%1 lesen</translation>
    </message>
    <message>
        <source>%1, at most %2</source>
        <translation>%1, höchstens %2</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>write %1 with its present value</source>
        <translation>%1 mit dem jetzigen Wert schreiben</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>%1 auf %2 setzen</translation>
    </message>
    <message>
        <source>%1, and keep its TTL</source>
        <translation>%1, TTL beibehalten</translation>
    </message>
    <message>
        <source>%1, with lease %2</source>
        <translation>%1, mit Lease %2</translation>
    </message>
    <message>
        <source>%1, and keep its lease</source>
        <translation>%1, Lease beibehalten</translation>
    </message>
    <message>
        <source>%1, without a lease</source>
        <translation>%1, ohne Lease</translation>
    </message>
    <message>
        <source>If %1</source>
        <translation>Wenn %1</translation>
    </message>
    <message>
        <source>and %1</source>
        <translation>und %1</translation>
    </message>
    <message>
        <source>do nothing</source>
        <translation>nichts tun</translation>
    </message>
    <message>
        <source>then</source>
        <translation>dann</translation>
    </message>
    <message>
        <source>In any case</source>
        <translation>In jedem Fall</translation>
    </message>
    <message>
        <source>otherwise</source>
        <translation>sonst</translation>
    </message>
    <message>
        <source>nested transaction: its comparisons held</source>
        <translation>geschachtelte Transaktion: Vergleiche trafen zu</translation>
    </message>
    <message>
        <source>nested transaction: a comparison failed</source>
        <translation>geschachtelte Transaktion: Ein Vergleich traf nicht zu</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>%1 gefunden</translation>
    </message>
    <message>
        <source>written</source>
        <translation>geschrieben</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message>
        <source>%1 is %2 (%3)</source>
        <translation>%1 ist %2 (%3)</translation>
    </message>
    <message>
        <source>%1 was %2 (%3)</source>
        <translation>%1 war %2 (%3)</translation>
    </message>
    <message>
        <source>%1 not shown</source>
        <translation>%1 nicht gezeigt</translation>
    </message>
    <message>
        <source>Add a comparison or an operation.</source>
        <translation>Fügen Sie einen Vergleich oder eine Operation hinzu.</translation>
    </message>
    <message>
        <source>Enter a key in every row.</source>
        <translation>Geben Sie in jeder Zeile einen Schlüssel ein.</translation>
    </message>
    <message>
        <source>%1 is written twice in one branch. etcd refuses that.</source>
        <translation>%1 wird in einem Zweig zweimal geschrieben. Das lehnt etcd ab.</translation>
    </message>
    <message>
        <source>The v2 API can compare and then write or delete one key.</source>
        <translation>Die v2-API kann einen Schlüssel vergleichen und ihn dann schreiben oder löschen.</translation>
    </message>
    <message>
        <source>The v2 API can only compare the key that it writes.</source>
        <translation>Die v2-API kann nur den Schlüssel vergleichen, den sie schreibt.</translation>
    </message>
    <message>
        <source>%1 The server refuses this unless its limits were raised.</source>
        <translation>%1 Der Server lehnt das ab, sofern seine Limits nicht erhöht wurden.</translation>
    </message>
    <message>
        <source>A quote is not closed, or an escape is unknown.</source>
        <translation>Ein Anführungszeichen ist nicht geschlossen, oder eine Escape-Sequenz ist unbekannt.</translation>
    </message>
    <message>
        <source>A comparison looks like value(&quot;key&quot;) = &quot;text&quot;. Operations follow after an empty line.</source>
        <translation>Ein Vergleich sieht aus wie value(&quot;key&quot;) = &quot;text&quot;. Operationen folgen nach einer Leerzeile.</translation>
    </message>
    <message>
        <source>An operation is get KEY [END], put KEY VALUE or del KEY [END].</source>
        <translation>Eine Operation ist get KEY [END], put KEY VALUE oder del KEY [END].</translation>
    </message>
    <message>
        <source>An option is unknown or does not fit the others.</source>
        <translation>Eine Option ist unbekannt oder passt nicht zu den anderen.</translation>
    </message>
    <message>
        <source>A number is expected. Leases are hexadecimal.</source>
        <translation>Eine Zahl wird erwartet. Leases sind hexadezimal.</translation>
    </message>
    <message>
        <source>A transaction has three lists, with one empty line between them. Each “txn {” needs its “}”.</source>
        <translation>Eine Transaktion hat drei Listen, getrennt durch je eine Leerzeile. Jedes „txn {“ braucht sein „}“.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>This heading comes too late. The order is: compares, success requests, failure requests.</source>
        <translation>Diese Überschrift kommt zu spät. Die Reihenfolge ist: compares, success requests, failure requests.</translation>
    </message>
    <message>
        <source>It is not clear whether this runs on success or on failure. Remove the empty line above it, or write the heading “failure requests:” there.</source>
        <translation>Es ist unklar, ob dies bei Erfolg oder bei Misserfolg ausgeführt wird. Entfernen Sie die Leerzeile darüber, oder schreiben Sie dort die Überschrift „failure requests:“.</translation>
    </message>
    <message>
        <source>A word begins with a curly quote or a long dash. Type &quot; or -- instead. If the sign is part of a key or value, put straight quotes around that.</source>
        <translation>Ein Wort beginnt mit einem typografischen Anführungszeichen oder einem Gedankenstrich. Geben Sie stattdessen &quot; oder -- ein. Gehört das Zeichen zu einem Schlüssel oder Wert, setzen Sie diesen in gerade Anführungszeichen.</translation>
    </message>
    <message>
        <source>Never, because nothing is compared</source>
        <translation>Nie, weil nichts verglichen wird</translation>
    </message>
    <message>
        <source>%1 of at most %2 operations, %3 of at most %4.</source>
        <translation>%1 von höchstens %2 Operationen, %3 von höchstens %4.</translation>
    </message>
    <message>
        <source>It is not certain what this command gives to etcdctl, or further commands stand beside it. Keep only the lines that etcdctl txn reads.</source>
        <translation>Es ist nicht sicher, was dieser Befehl an etcdctl übergibt, oder es stehen weitere Befehle daneben. Behalten Sie nur die Zeilen, die etcdctl txn liest.</translation>
    </message>
    <message>
        <source>A shell would replace $ or ` in this command. Put the values in their place.</source>
        <translation>Eine Shell würde $ oder ` in diesem Befehl ersetzen. Setzen Sie dort die Werte ein.</translation>
    </message>
</context>
<context>
    <name>TypedWords</name>
    <message>
        <source>s sec second seconds</source>
        <extracomment>Words that may be typed after a number, separated by blanks. The English words are always understood.</extracomment>
        <translation>Sek Sekunde Sekunden</translation>
    </message>
    <message>
        <source>m min minute minutes</source>
        <translation>Minute Minuten</translation>
    </message>
    <message>
        <source>h hour hours</source>
        <translation>Std Stunde Stunden</translation>
    </message>
    <message>
        <source>d day days</source>
        <translation>Tag Tage Tagen</translation>
    </message>
    <message>
        <source>w week weeks</source>
        <translation>Woche Wochen</translation>
    </message>
    <message>
        <source>revision %1</source>
        <translation>Revision %1</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>Index %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>Lease %1</translation>
    </message>
    <message>
        <source>“%1” is not a lease ID. Enter it in hexadecimal as etcdctl prints it, or the long decimal number.</source>
        <translation>„%1“ ist keine Lease-ID. Geben Sie sie hexadezimal ein, wie etcdctl sie ausgibt, oder als lange Dezimalzahl.</translation>
    </message>
</context>
<context>
    <name>UsageCells</name>
    <message>
        <source>Current</source>
        <translation>Aktuell</translation>
    </message>
    <message>
        <source>Old revisions</source>
        <translation>Alte Revisionen</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Overhead</source>
        <translation>Overhead</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Writes/s</source>
        <translation>Puts/s</translation>
    </message>
    <message>
        <source>Deletes/s</source>
        <translation>Deletes/s</translation>
    </message>
    <message>
        <source>Bytes/s</source>
        <translation>Bytes/s</translation>
    </message>
    <message>
        <source>Last 60 min</source>
        <translation>Letzte 60 min</translation>
    </message>
    <message>
        <source>Level %1</source>
        <translation>Ebene %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Writer</source>
        <translation>Schreiber</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>The values that the keys have now</source>
        <translation>Die Werte, die die Schlüssel jetzt haben</translation>
    </message>
    <message>
        <source>Former values of keys that exist</source>
        <translation>Frühere Werte vorhandener Schlüssel</translation>
    </message>
    <message>
        <source>The number of old revisions, also of deleted keys</source>
        <translation>Die Anzahl alter Revisionen, auch gelöschter Schlüssel</translation>
    </message>
    <message>
        <source>The values of keys that no longer exist</source>
        <translation>Die Werte von Schlüsseln, die es nicht mehr gibt</translation>
    </message>
    <message>
        <source>Names, records and unfilled pages</source>
        <translation>Namen, Datensätze und nicht gefüllte Seiten</translation>
    </message>
    <message>
        <source>The number of keys that exist</source>
        <translation>Die Anzahl vorhandener Schlüssel</translation>
    </message>
    <message>
        <source>The average of the last minute. Groups and filtered folders have no rates.</source>
        <translation>Der Durchschnitt der letzten Minute. Gruppen und gefilterte Ordner haben keine Raten.</translation>
    </message>
    <message>
        <source>Bytes per second. Each line has its own scale.</source>
        <translation>Bytes pro Sekunde. Jede Linie hat ihren eigenen Maßstab.</translation>
    </message>
    <message>
        <source>Rates are known only for single keys and whole folders.</source>
        <translation>Raten sind nur für einzelne Schlüssel und ganze Ordner bekannt.</translation>
    </message>
    <message>
        <source>%1, estimated</source>
        <translation>%1, geschätzt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln old revision(s)</source>
        <translation>
            <numerusform>%Ln alte Revision</numerusform>
            <numerusform>%Ln alte Revisionen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted key(s)</source>
        <translation>
            <numerusform>%Ln gelöschter Schlüssel</numerusform>
            <numerusform>%Ln gelöschte Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, mostly overhead</source>
        <translation>%1, vor allem Overhead</translation>
    </message>
    <message>
        <source>The size is not known: this is new, or was too small for a row of its own.</source>
        <translation>Die Größe ist unbekannt: Dies ist neu oder war zu klein für eine eigene Zeile.</translation>
    </message>
    <message>
        <source>Current: %1 in %2</source>
        <translation>Aktuell: %1 (%2)</translation>
    </message>
    <message>
        <source>Old revisions: %1</source>
        <translation>Alte Revisionen: %1</translation>
    </message>
    <message>
        <source>Deleted: %1 in %2</source>
        <translation>Gelöscht: %1 (%2)</translation>
    </message>
    <message>
        <source>Number of old revisions: %1</source>
        <translation>Anzahl alter Revisionen: %1</translation>
    </message>
    <message>
        <source>Overhead: %1</source>
        <translation>Overhead: %1</translation>
    </message>
    <message>
        <source>All but the current values is estimated.</source>
        <translation>Alles außer den aktuellen Werten ist geschätzt.</translation>
    </message>
    <message>
        <source>Now: %1 writes, %2 deletes and %3 per second</source>
        <translation>Jetzt: %1 Schreibvorgänge, %2 Löschungen und %3 pro Sekunde</translation>
    </message>
    <message>
        <source>Last hour, as far as watched: %1 writes, %2 deletes and %3 per second</source>
        <translation>Letzte Stunde, soweit beobachtet: %1 Schreibvorgänge, %2 Löschungen und %3 pro Sekunde</translation>
    </message>
    <message numerus="yes">
        <source>Up to %Ln more write(s) may not be counted.</source>
        <translation>
            <numerusform>Bis zu %Ln weiterer Schreibvorgang ist vielleicht nicht gezählt.</numerusform>
            <numerusform>Bis zu %Ln weitere Schreibvorgänge sind vielleicht nicht gezählt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Last written with the lease %1</source>
        <translation>Zuletzt mit der Lease %1 geschrieben</translation>
    </message>
</context>
<context>
    <name>UsageFacts</name>
    <message>
        <source>writes are not counted yet</source>
        <translation>Schreibvorgänge noch nicht gezählt</translation>
    </message>
    <message>
        <source>rewritten %1 times a second</source>
        <translation>%1-mal pro Sekunde geschrieben</translation>
    </message>
    <message>
        <source>%1 writes a second in all</source>
        <translation>insgesamt %1 Schreibvorgänge/s</translation>
    </message>
    <message>
        <source>%1 writes a second in this folder</source>
        <translation>%1 Schreibvorgänge/s in diesem Ordner</translation>
    </message>
    <message>
        <source>since %1 or earlier</source>
        <translation>seit %1 oder früher</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>writer %1</source>
        <translation>Schreiber %1</translation>
    </message>
    <message>
        <source>written with the lease %1</source>
        <translation>mit der Lease %1 geschrieben</translation>
    </message>
    <message>
        <source>last compaction %1 ago</source>
        <translation>letzte Kompaktierung vor %1</translation>
    </message>
    <message>
        <source>never compacted</source>
        <translation>nie kompaktiert</translation>
    </message>
    <message>
        <source>compacted to r %1</source>
        <translation>kompaktiert bis r %1</translation>
    </message>
    <message>
        <source>calls a second: %1</source>
        <translation>Aufrufe/s: %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>not being written</source>
        <translation>wird nicht geschrieben</translation>
    </message>
</context>
<context>
    <name>UsageOutput</name>
    <message>
        <source>Snapshot at revision %1</source>
        <translation>Snapshot bei Revision %1</translation>
    </message>
    <message>
        <source>Member at %1, revision %2</source>
        <translation>Member unter %1, Revision %2</translation>
    </message>
    <message>
        <source>Member %1 at %2, revision %3</source>
        <translation>Member %1 unter %2, Revision %3</translation>
    </message>
    <message>
        <source>Database file: the member does not tell its size</source>
        <translation>Datenbankdatei: Der Member nennt ihre Größe nicht</translation>
    </message>
    <message>
        <source>Database file: %1; the quota is not known</source>
        <translation>Datenbankdatei: %1; die Quota ist unbekannt</translation>
    </message>
    <message>
        <source>Database file: %1, which is %2 of the quota of %3</source>
        <translation>Datenbankdatei: %1, also %2 der Quota von %3</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>Aktuell</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>This is an estimate, in which unseen deleted keys count as overhead. --exact measures.</source>
        <translation>Dies ist eine Schätzung; übersehene gelöschte Schlüssel zählen als Overhead. --exact misst.</translation>
    </message>
    <message>
        <source>The others count as overhead.</source>
        <translation>Die übrigen zählen als Overhead.</translation>
    </message>
    <message>
        <source>Largest folders</source>
        <translation>Größte Ordner</translation>
    </message>
    <message>
        <source>Largest keys</source>
        <translation>Größte Schlüssel</translation>
    </message>
</context>
<context>
    <name>UsageSentences</name>
    <message>
        <source>The member does not tell the size of its file.</source>
        <translation>Der Member nennt die Größe seiner Datei nicht.</translation>
    </message>
    <message>
        <source>Names of keys, the records around values, unfilled pages, leases and users.</source>
        <translation>Schlüsselnamen, Verwaltungsdaten der Werte, ungefüllte Seiten, Leases und Benutzer.</translation>
    </message>
    <message>
        <source>The keys that are not counted are in here too.</source>
        <translation>Auch die nicht gezählten Schlüssel gehören dazu.</translation>
    </message>
    <message>
        <source>Whatever the estimate misses is in here too.</source>
        <translation>Auch was die Schätzung übersieht, gehört dazu.</translation>
    </message>
    <message>
        <source>none</source>
        <comment>the keys without a group</comment>
        <translation>ohne</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>cannot be decoded</source>
        <translation>nicht dekodierbar</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Current values</source>
        <translation>Aktuelle Werte</translation>
    </message>
    <message>
        <source>Old revisions</source>
        <translation>Alte Revisionen</translation>
    </message>
    <message>
        <source>Deleted keys</source>
        <translation>Gelöschte Schlüssel</translation>
    </message>
    <message>
        <source>Overhead</source>
        <translation>Overhead</translation>
    </message>
    <message>
        <source>Free pages</source>
        <translation>Freie Seiten</translation>
    </message>
    <message>
        <source>The newest value of each key.</source>
        <translation>Der neueste Wert jedes Schlüssels.</translation>
    </message>
    <message>
        <source>Former values of keys that exist. A compaction frees them.</source>
        <translation>Frühere Werte bestehender Schlüssel. Eine Kompaktierung gibt sie frei.</translation>
    </message>
    <message>
        <source>The estimate counts them, but does not read their sizes.</source>
        <translation>Die Schätzung zählt sie, liest aber nicht ihre Größen.</translation>
    </message>
    <message>
        <source>Values of keys that no longer exist. A compaction frees them.</source>
        <translation>Werte von Schlüsseln, die es nicht mehr gibt. Eine Kompaktierung gibt sie frei.</translation>
    </message>
    <message>
        <source>The estimate misses most keys that came and went unwatched.</source>
        <translation>Die Schätzung übersieht die meisten Schlüssel, die unbeobachtet kamen und gingen.</translation>
    </message>
    <message>
        <source>etcd reuses them for new writes. A defragmentation gives them back to the disk.</source>
        <translation>etcd nutzt sie für neue Daten. Eine Defragmentierung gibt sie dem Datenträger zurück.</translation>
    </message>
    <message>
        <source>The member does not tell how much of its file is free.</source>
        <translation>Der Member nennt nicht, wie viel seiner Datei frei ist.</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>Alle Schlüssel</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more folder(s)</source>
        <translation>
            <numerusform>%Ln weiterer Ordner</numerusform>
            <numerusform>%Ln weitere Ordner</numerusform>
        </translation>
    </message>
    <message>
        <source>more folders</source>
        <translation>weitere Ordner</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more key(s)</source>
        <translation>
            <numerusform>%Ln weiterer Schlüssel</numerusform>
            <numerusform>%Ln weitere Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>more keys</source>
        <translation>weitere Schlüssel</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more group(s)</source>
        <translation>
            <numerusform>%Ln weitere Gruppe</numerusform>
            <numerusform>%Ln weitere Gruppen</numerusform>
        </translation>
    </message>
    <message>
        <source>more groups</source>
        <translation>weitere Gruppen</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(leer)</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees about %2 inside the file.</source>
        <translation>Eine Kompaktierung bis Revision %1 gibt in der Datei etwa %2 frei.</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees nothing.</source>
        <translation>Eine Kompaktierung bis Revision %1 gibt nichts frei.</translation>
    </message>
    <message>
        <source>The estimate finds nothing that a compaction to revision %1 frees.</source>
        <translation>Die Schätzung findet nichts, was eine Kompaktierung bis Revision %1 freigibt.</translation>
    </message>
    <message>
        <source>What a defragmentation frees is not known.</source>
        <translation>Was eine Defragmentierung freigibt, ist unbekannt.</translation>
    </message>
    <message>
        <source>A defragmentation alone does not shrink the file.</source>
        <translation>Eine Defragmentierung allein verkleinert die Datei nicht.</translation>
    </message>
    <message>
        <source>Compact first, and it shrinks to about %1.</source>
        <translation>Nach einer Kompaktierung schrumpft sie auf etwa %1.</translation>
    </message>
    <message>
        <source>Only keys with the chosen prefixes are counted.</source>
        <translation>Nur Schlüssel mit den gewählten Präfixen werden gezählt.</translation>
    </message>
    <message>
        <source>Only keys that %1 may read are counted.</source>
        <translation>Nur Schlüssel, die %1 lesen darf, werden gezählt.</translation>
    </message>
    <message>
        <source>Measuring exactly needs the role root. An estimate does not.</source>
        <translation>Genaues Messen braucht die Rolle root, eine Schätzung nicht.</translation>
    </message>
    <message>
        <source>The snapshot cannot be written to %1. Set TMPDIR to another folder.</source>
        <comment>a folder and why</comment>
        <translation>Der Snapshot lässt sich nicht schreiben nach %1. Setzen Sie TMPDIR auf einen anderen Ordner.</translation>
    </message>
    <message>
        <source>The snapshot cannot be read: %1.</source>
        <translation>Der Snapshot lässt sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The file changed while it was read. Open it again.</source>
        <translation>Die Datei hat sich beim Lesen geändert. Öffnen Sie sie erneut.</translation>
    </message>
    <message>
        <source>The snapshot is damaged or incomplete, so it cannot be measured.</source>
        <translation>Der Snapshot ist beschädigt oder unvollständig und lässt sich nicht messen.</translation>
    </message>
    <message>
        <source>The snapshot of %1 needs more room than the %2 that are free in %3.</source>
        <translation>Der Snapshot von %1 braucht mehr Platz als die %2, die in %3 frei sind.</translation>
    </message>
    <message>
        <source>The snapshot needs more room than the %1 that are free in %2.</source>
        <translation>Der Snapshot braucht mehr Platz als die %1, die in %2 frei sind.</translation>
    </message>
    <message>
        <source>Make room, or set TMPDIR to a folder on a larger disk.</source>
        <translation>Schaffen Sie Platz, oder setzen Sie TMPDIR auf einen Ordner auf einem größeren Datenträger.</translation>
    </message>
    <message>
        <source>less than 1 %</source>
        <translation>weniger als 1 %</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>A defragmentation shrinks the file by about %1.</source>
        <translation>Eine Defragmentierung verkleinert die Datei um etwa %1.</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees about %2 of the counted keys, and an unknown amount of the others.</source>
        <translation>Eine Kompaktierung bis Revision %1 gibt bei den gezählten Schlüsseln etwa %2 frei, bei den übrigen eine unbekannte Menge.</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees between %2 and %3 inside the file.</source>
        <translation>Eine Kompaktierung bis Revision %1 gibt in der Datei etwa %2 bis %3 frei.</translation>
    </message>
    <message>
        <source>A defragmentation shrinks the file by between %1 and %2.</source>
        <translation>Eine Defragmentierung verkleinert die Datei um etwa %1 bis %2.</translation>
    </message>
</context>
<context>
    <name>UsageVerb</name>
    <message>
        <source>Reading a snapshot of %1 from %2 into a temporary file in %3.</source>
        <translation>Ein Snapshot mit %1 wird von %2 in eine temporäre Datei in %3 gelesen.</translation>
    </message>
    <message>
        <source>Reading a snapshot from %1 into a temporary file in %2.</source>
        <translation>Ein Snapshot wird von %1 in eine temporäre Datei in %2 gelesen.</translation>
    </message>
    <message>
        <source>Keys read: %1</source>
        <translation>Gelesene Schlüssel: %1</translation>
    </message>
    <message>
        <source>Received: %1</source>
        <translation>Empfangen: %1</translation>
    </message>
    <message>
        <source>Measuring: %1%</source>
        <translation>Messen: %1 %</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>Die Ausgabe lässt sich nicht schreiben: %1</translation>
    </message>
    <message>
        <source>usage takes only options. Give a file with --snapshot.</source>
        <translation>usage nimmt nur Optionen. Geben Sie eine Datei mit --snapshot an.</translation>
    </message>
    <message>
        <source>--rev does not apply: the file has all revisions at once. --compact-to says what a compaction would free.</source>
        <translation>--rev passt nicht: Die Datei enthält alle Revisionen zugleich. --compact-to sagt, was eine Kompaktierung freigäbe.</translation>
    </message>
    <message>
        <source>--prefix only applies to an estimate. Exact figures are of the whole file.</source>
        <translation>--prefix gilt nur für eine Schätzung. Genaue Zahlen gelten für die ganze Datei.</translation>
    </message>
    <message>
        <source>--limit needs a number from 0 to %1.</source>
        <translation>--limit braucht eine Zahl von 0 bis %1.</translation>
    </message>
    <message>
        <source>--compact-to needs a revision, such as 48213.</source>
        <translation>--compact-to braucht eine Revision, etwa 48213.</translation>
    </message>
    <message>
        <source>Measures a cluster with a snapshot of one member. Needs root, and room for a temporary file.</source>
        <translation>Misst einen Cluster am Snapshot eines Members. Braucht root und Platz für eine temporäre Datei.</translation>
    </message>
    <message>
        <source>Prints one JSON object, with sizes in bytes.</source>
        <translation>Gibt ein JSON-Objekt aus, mit Größen in Bytes.</translation>
    </message>
    <message>
        <source>Lists this many folders and keys, up to 100. The default is 10, and 100 for JSON.</source>
        <translation>Listet so viele Ordner und Schlüssel auf, bis zu 100. Standard ist 10, bei JSON 100.</translation>
    </message>
    <message>
        <source>Says what a compaction to this revision would free. Nothing is compacted.</source>
        <translation>Sagt, was eine Kompaktierung bis zu dieser Revision freigäbe. Nichts wird kompaktiert.</translation>
    </message>
    <message>
        <source>Prints what fills the database file.</source>
        <translation>Gibt aus, was die Datenbankdatei füllt.</translation>
    </message>
    <message>
        <source>The figures of a cluster are an estimate, unless --exact is given. Those of a snapshot are exact.
Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0, or 2 after an error.</source>
        <translation>Die Zahlen eines Clusters sind ohne --exact geschätzt. Die eines Snapshots sind genau.
Ohne Quelle gelten die ETCDCTL_-Variablen, danach 127.0.0.1:2379.
Exit-Status: 0, oder 2 nach einem Fehler.</translation>
    </message>
</context>
<context>
    <name>ValueViewer</name>
    <message>
        <source>&amp;Text</source>
        <translation>&amp;Text</translation>
    </message>
    <message>
        <source>&amp;Formatted</source>
        <translation>&amp;Formatiert</translation>
    </message>
    <message>
        <source>He&amp;x</source>
        <translation>He&amp;x</translation>
    </message>
</context>
<context>
    <name>Verbs</name>
    <message>
        <source>Shows this help.</source>
        <translation>Zeigt diese Hilfe.</translation>
    </message>
    <message>
        <source>Usage: etcdscope %1 [options] %2</source>
        <comment>a verb, its arguments</comment>
        <translation>Aufruf: etcdscope %1 [Optionen] %2</translation>
    </message>
    <message>
        <source>Verbs, which need no display (see etcdscope VERB --help):</source>
        <translation>Befehle, die kein Display brauchen (siehe etcdscope VERB --help):</translation>
    </message>
    <message>
        <source>Unknown option “%1”.</source>
        <translation>Unbekannte Option „%1“.</translation>
    </message>
    <message>
        <source>Try &apos;etcdscope %1 --help&apos;.</source>
        <translation>Versuchen Sie „etcdscope %1 --help“.</translation>
    </message>
    <message>
        <source>For JSON, use --json.</source>
        <translation>Für JSON gibt es --json.</translation>
    </message>
</context>
<context>
    <name>etcdscope::AboutDialog</name>
    <message>
        <source>About Etcdscope</source>
        <translation>Über Etcdscope</translation>
    </message>
    <message>
        <source>Version %1
Qt %2
TLS: %3
%4

Browse, watch and edit the keys of etcd clusters.
Free software under the Apache License 2.0.
Connects only to your clusters.</source>
        <translation>Version %1
Qt %2
TLS: %3
%4

Schlüssel von etcd-Clustern durchsuchen, beobachten und bearbeiten.
Freie Software unter der Apache License 2.0.
Verbindet sich nur mit Ihren Clustern.</translation>
    </message>
    <message>
        <source>not available</source>
        <translation>nicht verfügbar</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessQuestion</name>
    <message>
        <source>Keys that are asked about</source>
        <translation>Abgefragte Schlüssel</translation>
    </message>
    <message>
        <source>This Key</source>
        <translation>Dieser Schlüssel</translation>
    </message>
    <message>
        <source>All Below It</source>
        <translation>Alles darunter</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Write, delete</source>
        <translation>Schreiben, löschen</translation>
    </message>
    <message>
        <source>What may %1 do to</source>
        <translation>Was darf %1 mit</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>partly</source>
        <translation>teilweise</translation>
    </message>
    <message>
        <source>Give Role %1…</source>
        <translation>Rolle %1 zuweisen…</translation>
    </message>
    <message>
        <source>No permission of this role covers it.</source>
        <translation>Kein Recht dieser Rolle deckt das ab.</translation>
    </message>
    <message>
        <source>No role of %1 covers it.</source>
        <translation>Keine Rolle von %1 deckt das ab.</translation>
    </message>
    <message>
        <source>No role of %1 covers it. The role %2 would.</source>
        <translation>Keine Rolle von %1 deckt das ab. Die Rolle %2 täte es.</translation>
    </message>
    <message>
        <source>Through %1, by the permission for %2</source>
        <translation>Über %1, durch das Recht für %2</translation>
    </message>
    <message>
        <source>a key, or empty for all keys</source>
        <translation>Schlüssel; leer für alle</translation>
    </message>
    <message>
        <source>This applies once authentication is on.</source>
        <translation>Das gilt, sobald die Authentifizierung an ist.</translation>
    </message>
    <message>
        <source>Through %1, but only for %2</source>
        <translation>Über %1, aber nur für %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessWorkspace</name>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Find a user or a role</source>
        <translation>Benutzer oder Rolle suchen</translation>
    </message>
    <message>
        <source>No user or role selected</source>
        <translation>Kein Benutzer, keine Rolle gewählt</translation>
    </message>
    <message>
        <source>Select one to see what it may do.</source>
        <translation>Wählen Sie einen Eintrag, um seine Rechte zu sehen.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Roles or users</source>
        <translation>Rollen/Benutzer</translation>
    </message>
    <message>
        <source>New &amp;User…</source>
        <translation>Neuer &amp;Benutzer…</translation>
    </message>
    <message>
        <source>New &amp;Role…</source>
        <translation>Neue &amp;Rolle…</translation>
    </message>
    <message>
        <source>&amp;Change Password…</source>
        <translation>&amp;Passwort ändern…</translation>
    </message>
    <message>
        <source>New &amp;Permission…</source>
        <translation>Neues Re&amp;cht…</translation>
    </message>
    <message>
        <source>Deny &amp;Keys…</source>
        <translation>&amp;Schlüssel verbieten…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>Turn Authentication O&amp;n…</source>
        <translation>Authentifizierung &amp;einschalten…</translation>
    </message>
    <message>
        <source>Turn Authentication &amp;Off…</source>
        <translation>Authentifizierung &amp;ausschalten…</translation>
    </message>
    <message>
        <source>Re&amp;load Users and Roles</source>
        <translation>Benutzer und Rollen &amp;neu laden</translation>
    </message>
    <message>
        <source>Turn On…</source>
        <translation>Einschalten…</translation>
    </message>
    <message numerus="yes">
        <source>%n user(s)</source>
        <translation>
            <numerusform>%n Benutzer</numerusform>
            <numerusform>%n Benutzer</numerusform>
        </translation>
    </message>
    <message>
        <source>may do nothing</source>
        <translation>darf nichts</translation>
    </message>
    <message numerus="yes">
        <source>%n role(s)</source>
        <translation>
            <numerusform>%n Rolle</numerusform>
            <numerusform>%n Rollen</numerusform>
        </translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rollen</translation>
    </message>
    <message>
        <source>Authentication is on</source>
        <translation>Authentifizierung ist an</translation>
    </message>
    <message>
        <source>Authentication is off</source>
        <translation>Authentifizierung ist aus</translation>
    </message>
    <message>
        <source>Only users with the role root see the users.</source>
        <translation>Nur Benutzer mit der Rolle root sehen die Benutzer.</translation>
    </message>
    <message>
        <source>You lack the role root, so you see only yourself and change nothing here.</source>
        <translation>Ihnen fehlt die Rolle root. Sie sehen daher nur sich selbst und können hier nichts ändern.</translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation>Anmelden als…</translation>
    </message>
    <message>
        <source>Everybody may do everything.</source>
        <translation>Jeder darf alles.</translation>
    </message>
    <message>
        <source>Clients without a login may do what the role guest may.</source>
        <translation>Clients ohne Anmeldung dürfen, was die Rolle guest darf.</translation>
    </message>
    <message>
        <source>The users are not known</source>
        <translation>Die Benutzer sind unbekannt</translation>
    </message>
    <message>
        <source>No user or role matches</source>
        <translation>Kein Benutzer, keine Rolle passt</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Lädt…</translation>
    </message>
    <message>
        <source>The Access workspace has not read the users yet.</source>
        <translation>Der Arbeitsbereich „Zugriff“ hat die Benutzer noch nicht gelesen.</translation>
    </message>
    <message>
        <source>This needs the role root.</source>
        <translation>Dazu ist die Rolle root nötig.</translation>
    </message>
    <message>
        <source>Select a user or a role first.</source>
        <translation>Wählen Sie zuerst einen Benutzer oder eine Rolle.</translation>
    </message>
    <message>
        <source>Add a role first. Permissions belong to roles.</source>
        <translation>Legen Sie zuerst eine Rolle an. Rechte gehören zu Rollen.</translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation>Die Authentifizierung ist schon an.</translation>
    </message>
    <message>
        <source>Authentication is off already.</source>
        <translation>Die Authentifizierung ist schon aus.</translation>
    </message>
    <message>
        <source>Select a user first.</source>
        <translation>Wählen Sie zuerst einen Benutzer.</translation>
    </message>
    <message>
        <source>The v2 API has no ranges. Grant each prefix that shall be allowed instead.</source>
        <translation>Die v2-API kennt keine Bereiche. Gewähren Sie stattdessen jedes erlaubte Präfix einzeln.</translation>
    </message>
    <message>
        <source>The role root is built in.</source>
        <translation>Die Rolle root ist fest eingebaut.</translation>
    </message>
    <message>
        <source>Added %1</source>
        <translation>%1 angelegt</translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message>
        <source>Changed the password of %1</source>
        <translation>Passwort von %1 geändert</translation>
    </message>
    <message>
        <source>Changed the roles of %1</source>
        <translation>Rollen von %1 geändert</translation>
    </message>
    <message>
        <source>Changed the permissions of %1</source>
        <translation>Rechte von %1 geändert</translation>
    </message>
    <message>
        <source>%1 of %2 steps were done.</source>
        <translation>%1 von %2 Schritten wurden ausgeführt.</translation>
    </message>
    <message>
        <source>The change may have happened, wholly or in part. Check the user or role.</source>
        <translation>Die Änderung kann ganz oder teilweise erfolgt sein. Prüfen Sie den Benutzer oder die Rolle.</translation>
    </message>
    <message>
        <source>This user was added without a password, and etcd accepts none for it. Delete it and add it again.</source>
        <translation>Dieser Benutzer wurde ohne Passwort angelegt, und etcd nimmt für ihn keines an. Löschen Sie ihn und legen Sie ihn neu an.</translation>
    </message>
    <message>
        <source>This store has no users.</source>
        <translation>Dieser Speicher hat keine Benutzer.</translation>
    </message>
    <message>
        <source>&amp;Give or Revoke a Role…</source>
        <translation>Rolle &amp;zuweisen oder entziehen…</translation>
    </message>
    <message>
        <source>This list was last read at %1. %2</source>
        <translation>Diese Liste wurde zuletzt um %1 gelesen. %2</translation>
    </message>
    <message>
        <source>Nothing was sent, because somebody else has changed this user or role. Check what your change would do now.</source>
        <translation>Nichts wurde gesendet, weil jemand diesen Benutzer oder diese Rolle geändert hat. Prüfen Sie, was Ihre Änderung jetzt bewirkt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountPage</name>
    <message>
        <source>Who may do what</source>
        <translation>Wer darf was</translation>
    </message>
    <message>
        <source>By Role</source>
        <translation>Nach Rolle</translation>
    </message>
    <message>
        <source>By User</source>
        <translation>Nach Benutzer</translation>
    </message>
    <message>
        <source>a role that no user has</source>
        <translation>eine Rolle, die kein Benutzer hat</translation>
    </message>
    <message>
        <source>a role of %1</source>
        <translation>eine Rolle von %1</translation>
    </message>
    <message>
        <source>a user without a role</source>
        <translation>ein Benutzer ohne Rolle</translation>
    </message>
    <message>
        <source>roles %1</source>
        <translation>Rollen %1</translation>
    </message>
    <message>
        <source>the role of every client without a login</source>
        <translation>die Rolle aller Clients ohne Anmeldung</translation>
    </message>
    <message>
        <source>this tab is signed in as this user</source>
        <translation>dieser Tab ist als dieser Benutzer angemeldet</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountSheet</name>
    <message>
        <source>This needs the role root.</source>
        <translation>Dazu ist die Rolle root nötig.</translation>
    </message>
    <message>
        <source>While authentication is on, the user root and its role root have to stay.</source>
        <translation>Solange die Authentifizierung an ist, müssen der Benutzer root und seine Rolle root bleiben.</translation>
    </message>
    <message>
        <source>Every client without a login has this role.</source>
        <translation>Jeder Client ohne Anmeldung hat diese Rolle.</translation>
    </message>
    <message>
        <source>No user has this role.</source>
        <translation>Kein Benutzer hat diese Rolle.</translation>
    </message>
    <message>
        <source>Users with this role: %1</source>
        <translation>Benutzer mit dieser Rolle: %1</translation>
    </message>
    <message>
        <source>&amp;Role</source>
        <translation>&amp;Rolle</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>etcd takes at most 72 bytes of a password.</source>
        <translation>etcd nimmt höchstens 72 Bytes eines Passworts.</translation>
    </message>
    <message>
        <source>Enter the password twice.</source>
        <translation>Geben Sie das Passwort zweimal ein.</translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation>Die Passwörter stimmen nicht überein.</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>Geben Sie einen Namen ein.</translation>
    </message>
    <message>
        <source>A name in the v2 API has no slash and no colon.</source>
        <translation>Ein Name in der v2-API enthält weder Schrägstrich noch Doppelpunkt.</translation>
    </message>
    <message>
        <source>%1 exists already.</source>
        <translation>%1 existiert bereits.</translation>
    </message>
    <message>
        <source>Add a user to %1</source>
        <translation>Benutzer in %1 anlegen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Anlegen</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Passwort</translation>
    </message>
    <message>
        <source>&amp;Without a password</source>
        <translation>&amp;Ohne Passwort</translation>
    </message>
    <message>
        <source>A new user has no role yet.</source>
        <translation>Ein neuer Benutzer hat noch keine Rolle.</translation>
    </message>
    <message>
        <source>It signs in with a client certificate whose common name is its name. It can never get a password.</source>
        <translation>Er meldet sich mit einem Client-Zertifikat an, dessen Common Name sein Name ist. Er kann nie ein Passwort bekommen.</translation>
    </message>
    <message>
        <source>Add a role to %1</source>
        <translation>Rolle in %1 anlegen</translation>
    </message>
    <message>
        <source>A new role has no permission yet.</source>
        <translation>Eine neue Rolle hat noch keine Rechte.</translation>
    </message>
    <message>
        <source>Change the password of %1 in %2</source>
        <translation>Passwort von %1 in %2 ändern</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>New &amp;password</source>
        <translation>Neues &amp;Passwort</translation>
    </message>
    <message>
        <source>Programs that use the old password are locked out at once.</source>
        <translation>Programme mit dem alten Passwort sind sofort ausgesperrt.</translation>
    </message>
    <message>
        <source>Delete the role %1 from %2?</source>
        <translation>Rolle %1 aus %2 löschen?</translation>
    </message>
    <message>
        <source>Delete the user %1 from %2?</source>
        <translation>Benutzer %1 aus %2 löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>No key is deleted.</source>
        <translation>Kein Schlüssel wird gelöscht.</translation>
    </message>
    <message>
        <source>It no longer exists.</source>
        <translation>Existiert nicht mehr.</translation>
    </message>
    <message>
        <source>Give Role</source>
        <translation>Rolle zuweisen</translation>
    </message>
    <message>
        <source>Choose a user.</source>
        <translation>Wählen Sie einen Benutzer.</translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation>Wählen Sie eine Rolle.</translation>
    </message>
    <message>
        <source>Give the role %1 to %2 in %3?</source>
        <translation>Benutzer %2 in %3 die Rolle %1 zuweisen?</translation>
    </message>
    <message>
        <source>Turn authentication on in %1?</source>
        <translation>Authentifizierung in %1 einschalten?</translation>
    </message>
    <message>
        <source>Turn On</source>
        <translation>Einschalten</translation>
    </message>
    <message>
        <source>&amp;Password of root</source>
        <translation>&amp;Passwort von root</translation>
    </message>
    <message>
        <source>etcd cannot check a password while authentication is off. So root is added anew with this password, which replaces its old one. It keeps its roles and gets the role root.</source>
        <translation>Ohne Authentifizierung kann etcd kein Passwort prüfen. Daher wird root mit diesem Passwort neu angelegt; es ersetzt das alte. root behält seine Rollen und erhält die Rolle root.</translation>
    </message>
    <message>
        <source>The user root is added with this password and the role root.</source>
        <translation>Der Benutzer root wird mit diesem Passwort und der Rolle root angelegt.</translation>
    </message>
    <message>
        <source>This tab then signs in as root. The password is not saved anywhere.</source>
        <translation>Dieser Tab meldet sich dann als root an. Das Passwort wird nirgends gespeichert.</translation>
    </message>
    <message>
        <source>Every client without a login loses all access at once.</source>
        <translation>Jeder Client ohne Anmeldung verliert sofort jeden Zugriff.</translation>
    </message>
    <message>
        <source>Clients without a login get the role guest. It may read and write every key until you change it.</source>
        <translation>Clients ohne Anmeldung erhalten die Rolle guest. Sie darf alle Schlüssel lesen und schreiben, bis sie geändert wird.</translation>
    </message>
    <message>
        <source>Users without any permission, who lose all access: %1</source>
        <translation>Benutzer ohne Rechte, die jeden Zugriff verlieren: %1</translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation>Die Authentifizierung ist schon an.</translation>
    </message>
    <message>
        <source>Turn authentication off in %1?</source>
        <translation>Authentifizierung in %1 ausschalten?</translation>
    </message>
    <message>
        <source>Turn Off</source>
        <translation>Ausschalten</translation>
    </message>
    <message>
        <source>Users and roles are kept, but have no effect.</source>
        <translation>Benutzer und Rollen bleiben erhalten, sind aber wirkungslos.</translation>
    </message>
    <message>
        <source>Everybody who reaches the cluster may then read, change and delete everything.</source>
        <translation>Jeder, der den Cluster erreicht, darf dann alles lesen, ändern und löschen.</translation>
    </message>
    <message>
        <source>This tab is signed in as %1. Afterwards only another user with the role root can undo this.</source>
        <translation>Dieser Tab ist als %1 angemeldet. Danach kann nur ein anderer Benutzer mit der Rolle root das rückgängig machen.</translation>
    </message>
    <message>
        <source>&amp;Repeat</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>The %1 API has its own users, but this tab has one login for both. With a different password, this tab can lose access to its %1 keys.</source>
        <translation>Die %1-API hat eigene Benutzer, aber dieser Tab hat eine Anmeldung für beide. Mit einem anderen Passwort kann er den Zugriff auf seine %1-Schlüssel verlieren.</translation>
    </message>
    <message>
        <source>This tab goes on with the new password. A password saved in the keychain is not updated.</source>
        <translation>Dieser Tab arbeitet mit dem neuen Passwort weiter. Ein Passwort im Schlüsselbund wird nicht aktualisiert.</translation>
    </message>
    <message>
        <source>Give or revoke a role in %1</source>
        <translation>Rolle in %1 zuweisen oder entziehen</translation>
    </message>
    <message>
        <source>Revoke the role %1 from %2 in %3?</source>
        <translation>%2 in %3 die Rolle %1 entziehen?</translation>
    </message>
    <message>
        <source>Revoke Role</source>
        <translation>Rolle entziehen</translation>
    </message>
</context>
<context>
    <name>etcdscope::AcquireSheet</name>
    <message>
        <source>%1, below %2</source>
        <translation>%1, unter %2</translation>
    </message>
    <message>
        <source>After its TTL</source>
        <translation>Nach Ablauf der TTL</translation>
    </message>
    <message>
        <source>Only when released</source>
        <translation>Nur bei Freigabe</translation>
    </message>
    <message>
        <source>Ends</source>
        <translation>Endet</translation>
    </message>
    <message>
        <source>Only when withdrawn</source>
        <translation>Nur bei Rückzug</translation>
    </message>
    <message>
        <source>TTL in seconds</source>
        <translation>TTL in Sekunden</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>It stays even if Etcdscope quits or crashes. Somebody then has to break it.</source>
        <translation>Der Eintrag bleibt, auch wenn Etcdscope beendet wird oder abstürzt. Dann muss ihn jemand aufbrechen.</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>Give up after</source>
        <translation>Aufgeben nach</translation>
    </message>
    <message>
        <source>Do not wait</source>
        <translation>Nicht warten</translation>
    </message>
    <message>
        <source>Seconds to wait</source>
        <translation>Wartezeit in Sekunden</translation>
    </message>
    <message>
        <source>Campaign</source>
        <translation>Kandidieren</translation>
    </message>
    <message>
        <source>Campaign in an election in %1</source>
        <translation>Bei einer Wahl in %1 kandidieren</translation>
    </message>
    <message>
        <source>Take a lock in %1</source>
        <translation>Sperre in %1 nehmen</translation>
    </message>
    <message>
        <source>C&amp;andidate</source>
        <translation>&amp;Kandidat</translation>
    </message>
    <message>
        <source>En&amp;ds</source>
        <translation>&amp;Endet</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>Ihre Eingabe „%1“ bleibt erhalten.</translation>
    </message>
    <message>
        <source>This name is not valid (%1).</source>
        <translation>Dieser Name ist ungültig (%1).</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>Geben Sie einen Namen ein.</translation>
    </message>
    <message>
        <source>Enter a name for the candidate.</source>
        <translation>Geben Sie einen Namen für den Kandidaten ein.</translation>
    </message>
    <message>
        <source>&amp;Renew while this tab is open</source>
        <translation>E&amp;rneuern, solange der Tab offen ist</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>If occupied</source>
        <translation>Wenn belegt</translation>
    </message>
    <message>
        <source>Take Lock</source>
        <translation>Sperre nehmen</translation>
    </message>
    <message>
        <source>K&amp;ind</source>
        <translation>&amp;Art</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>If &amp;occupied</source>
        <translation>&amp;Wenn belegt</translation>
    </message>
    <message>
        <source>Choose another kind.</source>
        <translation>Wählen Sie eine andere Art.</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
</context>
<context>
    <name>etcdscope::ActionRegistry</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation>%1
Nicht verfügbar: %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>submenu and entry</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::AdvicePage</name>
    <message>
        <source>What it means</source>
        <translation>Was es bedeutet</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Objects</source>
        <translation>Objekte</translation>
    </message>
    <message>
        <source>The first %1 of %2</source>
        <translation>Die ersten %1 von %2</translation>
    </message>
    <message>
        <source>Open Folder</source>
        <translation>Ordner öffnen</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
</context>
<context>
    <name>etcdscope::AlarmsPage</name>
    <message>
        <source>Alarm</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>Wirkung</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>The whole cluster only reads and deletes.</source>
        <translation>Der ganze Cluster erlaubt nur noch Lesen und Löschen.</translation>
    </message>
    <message>
        <source>The whole cluster refuses writes, and may refuse reads.</source>
        <translation>Der ganze Cluster verweigert das Schreiben, womöglich auch das Lesen.</translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n Alarm</numerusform>
            <numerusform>%n Alarme</numerusform>
        </translation>
    </message>
    <message>
        <source>No alarms</source>
        <translation>Keine Alarme</translation>
    </message>
    <message>
        <source>The alarms are not known</source>
        <translation>Die Alarme sind unbekannt</translation>
    </message>
    <message>
        <source>A member raises NOSPACE when its database reaches the quota, and CORRUPT when its data differs from that of the others. An alarm stays until somebody disarms it.</source>
        <translation>Ein Member löst NOSPACE aus, wenn seine Datenbank die Quota erreicht, und CORRUPT, wenn seine Daten von denen der anderen abweichen. Ein Alarm bleibt, bis ihn jemand aufhebt.</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
</context>
<context>
    <name>etcdscope::ApiSwitch</name>
    <message>
        <source>The v2 and the v3 API of etcd each have their own keys and users.</source>
        <translation>Die v2- und die v3-API von etcd haben jeweils eigene Schlüssel und Benutzer.</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2-API</translation>
    </message>
    <message>
        <source>v3 API</source>
        <translation>v3-API</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>etcdscope::Application</name>
    <message>
        <source>No screenshot: the window was not ready within 30 seconds.</source>
        <translation>Kein Screenshot: Das Fenster war nach 30 Sekunden nicht bereit.</translation>
    </message>
    <message>
        <source>This address belongs to the production connection “%1”. This session is treated as production, too.</source>
        <translation>Diese Adresse gehört zur Produktionsverbindung „%1“. Auch diese Sitzung gilt als Produktion.</translation>
    </message>
    <message>
        <source>There is no connection named %1.</source>
        <translation>Es gibt keine Verbindung namens %1.</translation>
    </message>
    <message>
        <source>The open tabs could not be saved or restored.</source>
        <translation>Die offenen Tabs ließen sich nicht speichern oder wiederherstellen.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>There is no workspace “%1”.</source>
        <translation>Es gibt keinen Arbeitsbereich „%1“.</translation>
    </message>
    <message>
        <source>No screenshot: %1 cannot be written.</source>
        <translation>Kein Screenshot: %1 lässt sich nicht schreiben.</translation>
    </message>
    <message>
        <source>%1 could not be reopened because its saved address is damaged. Enter the address again.</source>
        <comment>a tab of an earlier run</comment>
        <translation>%1 ließ sich nicht wieder öffnen, weil die gespeicherte Adresse beschädigt ist. Geben Sie die Adresse erneut ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ApplyBar</name>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>It is written only if the key has not changed.</source>
        <translation>Wird nur geschrieben, wenn der Schlüssel unverändert ist.</translation>
    </message>
    <message>
        <source>The v2 API writes keys one by one.</source>
        <translation>Die v2-API schreibt Schlüssel einzeln.</translation>
    </message>
    <message>
        <source>%1 changes do not fit in one transaction.</source>
        <translation>%1 Änderungen passen nicht in eine Transaktion.</translation>
    </message>
    <message>
        <source>All %1 are written at once or not at all.</source>
        <translation>Alle %1 werden zugleich geschrieben oder gar nicht.</translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation>Die Änderungen werden gerade angewendet.</translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation>Nichts ist vorgemerkt.</translation>
    </message>
    <message numerus="yes">
        <source>Settle %Ln conflict(s) first.</source>
        <translation>
            <numerusform>Lösen Sie zuerst %Ln Konflikt.</numerusform>
            <numerusform>Lösen Sie zuerst %Ln Konflikte.</numerusform>
        </translation>
    </message>
    <message>
        <source>The lease of %1 has ended. Choose a TTL first.</source>
        <translation>Die Lease von %1 ist beendet. Wählen Sie zuerst eine TTL.</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>An&amp;wenden</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply in %Ln Part(s)…</source>
        <translation>
            <numerusform>In %Ln Teil an&amp;wenden…</numerusform>
            <numerusform>In %Ln Teilen an&amp;wenden…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)…</source>
        <translation>
            <numerusform>%Ln Änderung an&amp;wenden…</numerusform>
            <numerusform>%Ln Änderungen an&amp;wenden…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)</source>
        <translation>
            <numerusform>%Ln Änderung an&amp;wenden</numerusform>
            <numerusform>%Ln Änderungen an&amp;wenden</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the keys… %1 of %2</source>
        <translation>Schlüssel werden geprüft… %1 von %2</translation>
    </message>
    <message>
        <source>Writing… %1 of %2</source>
        <translation>Schreibt… %1 von %2</translation>
    </message>
    <message numerus="yes">
        <source>Apply %Ln change(s) to %1?</source>
        <translation>
            <numerusform>%Ln Änderung auf %1 anwenden?</numerusform>
            <numerusform>%Ln Änderungen auf %1 anwenden?</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>&amp;Try one transaction: this server has higher limits</source>
        <translation>Eine &amp;Transaktion versuchen: Dieser Server hat höhere Limits</translation>
    </message>
    <message>
        <source>One transaction writes all changes or none.</source>
        <translation>Eine Transaktion schreibt alle Änderungen oder keine.</translation>
    </message>
    <message>
        <source>This deletes or renames %1.</source>
        <translation>Gelöscht oder umbenannt wird: %1.</translation>
    </message>
    <message numerus="yes">
        <source>They are written in %Ln part(s). Other clients may see a partial result. If a part fails, the parts that were written stay, and the rest stays staged.</source>
        <translation>
            <numerusform>Sie werden in %Ln Teil geschrieben. Andere Clients können ein Teilergebnis sehen. Scheitert ein Teil, bleiben die geschriebenen Teile bestehen und der Rest bleibt vorgemerkt.</numerusform>
            <numerusform>Sie werden in %Ln Teilen geschrieben. Andere Clients können ein Teilergebnis sehen. Scheitert ein Teil, bleiben die geschriebenen Teile bestehen und der Rest bleibt vorgemerkt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave Out Conflicts</source>
        <translation>Konflikte auslassen</translation>
    </message>
    <message numerus="yes">
        <source>The cluster answers again: %Ln change(s) had been written after all.</source>
        <translation>
            <numerusform>Der Cluster antwortet wieder: %Ln Änderung wurde doch geschrieben.</numerusform>
            <numerusform>Der Cluster antwortet wieder: %Ln Änderungen wurden doch geschrieben.</numerusform>
        </translation>
    </message>
    <message>
        <source>A transaction holds at most %1 operations and %2. All keys are checked before the first part, and again as they are written.</source>
        <translation>Eine Transaktion fasst höchstens %1 Operationen und %2. Alle Schlüssel werden vor dem ersten Teil geprüft, und noch einmal beim Schreiben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::AuthenticationGroup</name>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Save passwords</source>
        <translation>Passwörter speichern</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation>Im Schlüsselbund</translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation>Im RAM bis zum Beenden</translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation>Nicht speichern, immer fragen</translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation>&amp;Benutzer:</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>&amp;Passwort:</translation>
    </message>
    <message>
        <source>Sa&amp;ve passwords:</source>
        <translation>Pass&amp;wörter speichern:</translation>
    </message>
    <message>
        <source>Asked when you connect</source>
        <translation>Wird beim Verbinden abgefragt</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Only used for the test.</source>
        <translation>Gilt nur für den Test.</translation>
    </message>
    <message>
        <source>Also applies to the key&apos;s passphrase and the proxy password. They are never written to a file.</source>
        <translation>Die Auswahl gilt auch für die Passphrase des privaten Schlüssels und das Proxy-Passwort. Beide werden nie in eine Datei geschrieben.</translation>
    </message>
    <message>
        <source>The keychain is not available (%1). Choose another option.</source>
        <comment>why</comment>
        <translation>Der Schlüsselbund ist nicht verfügbar (%1). Wählen Sie eine andere Option.</translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation>Der Schlüsselbund ist nicht verfügbar (%1).</translation>
    </message>
    <message>
        <source>Leave empty if the cluster has no users, or knows you by a client certificate.</source>
        <translation>Leer lassen, wenn der Cluster keine Benutzer hat oder Sie am Client-Zertifikat erkennt.</translation>
    </message>
    <message>
        <source>Basics</source>
        <translation>Grunddaten</translation>
    </message>
    <message>
        <source>Sign in with</source>
        <translation>Anmelden mit</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>Benutzer und Passwort</translation>
    </message>
    <message>
        <source>Sign in &amp;with:</source>
        <translation>Anmelden &amp;mit:</translation>
    </message>
    <message>
        <source>To&amp;ken:</source>
        <translation>To&amp;ken:</translation>
    </message>
</context>
<context>
    <name>etcdscope::BackToResults</name>
    <message>
        <source>Back to the Results</source>
        <translation>Zurück zu den Treffern</translation>
    </message>
</context>
<context>
    <name>etcdscope::BreakSheet</name>
    <message>
        <source>Break the lock “%1” that %2 holds in %3?</source>
        <translation>Sperre „%1“ in %3 aufbrechen, die %2 hält?</translation>
    </message>
    <message>
        <source>Remove %2 from the queue for the lock “%1” in %3?</source>
        <translation>%2 aus der Warteschlange der Sperre „%1“ in %3 entfernen?</translation>
    </message>
    <message>
        <source>Remove the leader %2 of “%1” in %3?</source>
        <translation>Leader %2 von „%1“ in %3 entfernen?</translation>
    </message>
    <message>
        <source>Remove the candidate %2 from “%1” in %3?</source>
        <translation>Kandidat %2 aus „%1“ in %3 entfernen?</translation>
    </message>
    <message>
        <source>The holder stays the same. The client is not told and may go on waiting.</source>
        <translation>Der Inhaber bleibt derselbe. Der Client erfährt es nicht und wartet womöglich weiter.</translation>
    </message>
    <message>
        <source>Next is %1.</source>
        <translation>Als Nächstes folgt %1.</translation>
    </message>
    <message>
        <source>Nobody is waiting.</source>
        <translation>Niemand wartet.</translation>
    </message>
    <message>
        <source>Revoke the Lease…</source>
        <translation>Lease widerrufen…</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Aufbrechen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>This deletes the key %1 unless it changes in the meantime.</source>
        <translation>Das löscht den Schlüssel %1, sofern er sich nicht inzwischen ändert.</translation>
    </message>
    <message>
        <source>The leader is not stopped. What happens next depends on the program that keeps the key. Patroni holds a new election, which can end in a failover. For a planned change, use patronictl switchover.</source>
        <translation>Der Leader wird nicht gestoppt. Was folgt, hängt vom Programm ab, das den Schlüssel führt. Patroni wählt neu, was zu einem Failover führen kann. Für einen geplanten Wechsel nehmen Sie patronictl switchover.</translation>
    </message>
    <message>
        <source>The holder is not told and may continue as if it still had the lock.</source>
        <translation>Der Inhaber erfährt es nicht und macht vielleicht weiter, als hätte er die Sperre noch.</translation>
    </message>
    <message>
        <source>A client notices sooner if you revoke its lease. That also deletes all other keys of the lease.</source>
        <translation>Ein Client merkt es eher, wenn Sie seine Lease widerrufen. Das löscht auch alle anderen Schlüssel der Lease.</translation>
    </message>
</context>
<context>
    <name>etcdscope::BulkRunView</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Keys done</source>
        <translation>Erledigte Schlüssel</translation>
    </message>
    <message>
        <source>Skipped keys</source>
        <translation>Übersprungene Schlüssel</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>what is done, where</comment>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>The operation continues. Its result appears here.</source>
        <translation>Der Vorgang läuft weiter. Sein Ergebnis erscheint hier.</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>Skipped, created since the preview:</source>
        <translation>Übersprungen, seit der Vorschau angelegt:</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>… und %1 weitere</translation>
    </message>
</context>
<context>
    <name>etcdscope::CacheShelf</name>
    <message>
        <source>The file with the key names from last time was damaged, so it was not used.</source>
        <translation>Die Datei mit den Schlüsselnamen vom letzten Mal war beschädigt und wurde nicht verwendet.</translation>
    </message>
    <message>
        <source>The key names from last time were not used. Another cluster answers here now, or this one was restored from a backup.</source>
        <translation>Die Schlüsselnamen vom letzten Mal wurden nicht verwendet. Hier antwortet jetzt ein anderer Cluster, oder dieser wurde aus einem Backup wiederhergestellt.</translation>
    </message>
    <message>
        <source>The key names from last time were not used. The user, the permissions or the separator have changed.</source>
        <translation>Die Schlüsselnamen vom letzten Mal wurden nicht verwendet. Benutzer, Rechte oder Trennzeichen haben sich geändert.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangeNote</name>
    <message>
        <source>This is your staged value. The cluster does not have it yet.</source>
        <translation>Das ist Ihr vorgemerkter Wert. Der Cluster hat ihn noch nicht.</translation>
    </message>
    <message>
        <source>A change of its TTL is staged.</source>
        <translation>Eine Änderung seiner TTL ist vorgemerkt.</translation>
    </message>
    <message>
        <source>This key is staged to be deleted.</source>
        <translation>Dieser Schlüssel ist zum Löschen vorgemerkt.</translation>
    </message>
    <message>
        <source>This key is staged to be renamed to %1.</source>
        <translation>Dieser Schlüssel ist zum Umbenennen in %1 vorgemerkt.</translation>
    </message>
    <message>
        <source>%1 The change has a conflict.</source>
        <translation>%1 Die Änderung hat einen Konflikt.</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>You deleted this key.</source>
        <translation>Sie haben diesen Schlüssel gelöscht.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>An&amp;wenden</translation>
    </message>
    <message>
        <source>&amp;Leave Out</source>
        <translation>Aus&amp;lassen</translation>
    </message>
    <message>
        <source>&amp;Open in Keys</source>
        <translation>&amp;In „Schlüssel“ öffnen</translation>
    </message>
    <message>
        <source>Undo La&amp;st</source>
        <translation>Letzte&amp;s rückgängig</translation>
    </message>
    <message>
        <source>&amp;Discard All</source>
        <translation>Alle &amp;verwerfen</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <translation>&amp;Rückgängig…</translation>
    </message>
    <message>
        <source>Fo&amp;rget What I Changed…</source>
        <translation>„Meine Änderungen“ ver&amp;gessen…</translation>
    </message>
    <message>
        <source>&amp;Transaction…</source>
        <translation>&amp;Transaktion…</translation>
    </message>
    <message>
        <source>Co&amp;mpare and Swap…</source>
        <translation>Co&amp;mpare-and-Swap…</translation>
    </message>
    <message>
        <source>F&amp;ind a Key</source>
        <translation>Schlüssel s&amp;uchen</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>Weitere Aktionen für die Liste</translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation>Die Änderungen werden gerade angewendet.</translation>
    </message>
    <message>
        <source>No staged change is selected.</source>
        <translation>Keine vorgemerkte Änderung ist ausgewählt.</translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation>Nichts ist vorgemerkt.</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>Select a row in “What I changed”.</source>
        <translation>Wählen Sie eine Zeile in „Meine Änderungen“.</translation>
    </message>
    <message numerus="yes">
        <source>Discarded %Ln staged change(s).</source>
        <translation>
            <numerusform>%Ln vorgemerkte Änderung verworfen.</numerusform>
            <numerusform>%Ln vorgemerkte Änderungen verworfen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove this list and all its former values from this computer? Nothing in it can be undone then.</source>
        <translation>Diese Liste und alle früheren Werte darin von diesem Rechner entfernen? Nichts davon lässt sich dann rückgängig machen.</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>Vergessen</translation>
    </message>
    <message>
        <source>There is no staging step to undo.</source>
        <translation>Beim Vormerken gibt es nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>The undo is staged first, so that you can review it.</source>
        <translation>Das Rückgängigmachen wird erst zur Prüfung vorgemerkt.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesWorkspace</name>
    <message>
        <source>Undo Last C&amp;hange</source>
        <translation>Letzte Änderung rück&amp;gängig</translation>
    </message>
    <message>
        <source>Redo &amp;Last Change</source>
        <translation>&amp;Letzte Änderung wiederholen</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Wiederholen…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig…</translation>
    </message>
    <message>
        <source>A key is still being written.</source>
        <translation>Ein Schlüssel wird noch geschrieben.</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>Es gibt nichts zu wiederholen.</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message numerus="yes">
        <source>Undid the last staging step. %Ln change(s) staged.</source>
        <translation>
            <numerusform>Letztes Vormerken rückgängig gemacht. %Ln Änderung vorgemerkt.</numerusform>
            <numerusform>Letztes Vormerken rückgängig gemacht. %Ln Änderungen vorgemerkt.</numerusform>
        </translation>
    </message>
    <message>
        <source>To undo an earlier write, use “What I changed”.</source>
        <translation>Frühere Schreibvorgänge machen Sie unter „Meine Änderungen“ rückgängig.</translation>
    </message>
</context>
<context>
    <name>etcdscope::CharsetBox</name>
    <message>
        <source>Character set</source>
        <translation>Zeichensatz</translation>
    </message>
    <message>
        <source>%1 (Western European)</source>
        <translation>%1 (westeuropäisch)</translation>
    </message>
    <message>
        <source>%1 (Central European)</source>
        <translation>%1 (mitteleuropäisch)</translation>
    </message>
    <message>
        <source>%1 (Cyrillic)</source>
        <translation>%1 (kyrillisch)</translation>
    </message>
    <message>
        <source>%1 (Simplified Chinese)</source>
        <translation>%1 (Chinesisch, vereinfacht)</translation>
    </message>
    <message>
        <source>%1 (Traditional Chinese)</source>
        <translation>%1 (Chinesisch, traditionell)</translation>
    </message>
    <message>
        <source>%1 (Japanese)</source>
        <translation>%1 (Japanisch)</translation>
    </message>
    <message>
        <source>%1 (Korean)</source>
        <translation>%1 (Koreanisch)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChartGrid</name>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>··· %1: %2</source>
        <comment>a dotted line</comment>
        <translation>··· %1: %2</translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation>Limit %1</translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation>Quota %1</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>Von %1 bis %2</translation>
    </message>
    <message>
        <source>scale 0 to %1</source>
        <translation>Skala 0 bis %1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>Waiting for data…</source>
        <translation>Warten auf Daten…</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChartLegend</name>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>%1 (selected)</source>
        <translation>%1 (ausgewählt)</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterBoard</name>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Addresses of metrics</source>
        <translation>Metrik-Adressen</translation>
    </message>
    <message>
        <source>Time span</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Last 5 minutes</source>
        <translation>Letzte 5 Minuten</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>Letzte 15 Minuten</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>Letzte 6 Stunden</translation>
    </message>
    <message>
        <source>More actions for the cluster</source>
        <translation>Weitere Aktionen für den Cluster</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Metrics are not reachable at %1. %2</source>
        <translation>Metriken sind unter %1 nicht erreichbar. %2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Set the Address…</source>
        <translation>Adresse festlegen…</translation>
    </message>
    <message>
        <source>1 thing needs attention</source>
        <translation>1 Punkt ist zu prüfen</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation>
            <numerusform>%n Punkt ist zu prüfen</numerusform>
            <numerusform>%n Punkte sind zu prüfen</numerusform>
        </translation>
    </message>
    <message>
        <source>Asking the members…</source>
        <translation>Member werden abgefragt…</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>Alles in Ordnung</translation>
    </message>
    <message numerus="yes">
        <source>%n member(s), %1 with a vote</source>
        <translation>
            <numerusform>%n Member, %1 Voter</numerusform>
            <numerusform>%n Member, %1 Voter</numerusform>
        </translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation>Leader %1</translation>
    </message>
    <message>
        <source>no alarms</source>
        <translation>keine Alarme</translation>
    </message>
    <message>
        <source>changing members needs the role root, which this user lacks</source>
        <translation>Member ändern erfordert die Rolle root, die diesem Benutzer fehlt</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>values at %1</source>
        <translation>Werte um %1</translation>
    </message>
    <message>
        <source>Addresses of metrics, separated by spaces, such as http://10.0.0.3:2381</source>
        <translation>Metrik-Adressen, durch Leerzeichen getrennt, etwa http://10.0.0.3:2381</translation>
    </message>
    <message>
        <source>Not all members can be checked</source>
        <translation>Nicht alle Member sind prüfbar</translation>
    </message>
    <message>
        <source>The tunnel does not reach the cluster. Any figures below are old.</source>
        <translation>Der Tunnel erreicht den Cluster nicht. Alle Zahlen unten sind alt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterWorkspace</name>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>The members are reading their databases…</source>
        <translation>Die Member lesen ihre Datenbanken…</translation>
    </message>
    <message>
        <source>&amp;Add Member…</source>
        <translation>Member &amp;hinzufügen…</translation>
    </message>
    <message>
        <source>Move &amp;Leader…</source>
        <translation>&amp;Leader wechseln…</translation>
    </message>
    <message>
        <source>&amp;Promote…</source>
        <translation>H&amp;ochstufen…</translation>
    </message>
    <message>
        <source>Change Peer A&amp;ddresses…</source>
        <translation>&amp;Peer-Adressen ändern…</translation>
    </message>
    <message>
        <source>&amp;Remove Member…</source>
        <translation>Member &amp;entfernen…</translation>
    </message>
    <message>
        <source>Show &amp;Member</source>
        <translation>&amp;Member anzeigen</translation>
    </message>
    <message>
        <source>&amp;Back to All Members</source>
        <translation>&amp;Zurück zu allen Membern</translation>
    </message>
    <message>
        <source>Compare &amp;Hashes</source>
        <translation>Hashes &amp;vergleichen</translation>
    </message>
    <message>
        <source>Read Keys from the C&amp;onnected Member Alone</source>
        <translation>Schlüssel nur vom ver&amp;bundenen Member lesen</translation>
    </message>
    <message>
        <source>Pa&amp;use Charts</source>
        <translation>Diagramme &amp;anhalten</translation>
    </message>
    <message>
        <source>Set the Address of Me&amp;trics…</source>
        <translation>Me&amp;trik-Adresse festlegen…</translation>
    </message>
    <message>
        <source>Export Charts as &amp;CSV…</source>
        <translation>Diagramme als &amp;CSV exportieren…</translation>
    </message>
    <message>
        <source>Export Charts as P&amp;NG…</source>
        <translation>Diagramme als P&amp;NG exportieren…</translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation>Die v2-API kann das nicht.</translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation>Wählen Sie zuerst einen Member im Arbeitsbereich „Cluster“.</translation>
    </message>
    <message>
        <source>Open the Cluster workspace first.</source>
        <translation>Öffnen Sie zuerst den Arbeitsbereich „Cluster“.</translation>
    </message>
    <message>
        <source>The members are not known.</source>
        <translation>Die Member sind unbekannt.</translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation>Kein Endpunkt dieses Tabs antwortet.</translation>
    </message>
    <message>
        <source>Without a leader, the members cannot be changed.</source>
        <translation>Ohne Leader lassen sich die Member nicht ändern.</translation>
    </message>
    <message>
        <source>There is no other voter.</source>
        <translation>Es gibt keinen anderen Voter.</translation>
    </message>
    <message>
        <source>Only a learner can be promoted.</source>
        <translation>Nur ein Learner lässt sich hochstufen.</translation>
    </message>
    <message>
        <source>All members are shown.</source>
        <translation>Alle Member werden angezeigt.</translation>
    </message>
    <message>
        <source>No voter answers.</source>
        <translation>Kein Voter antwortet.</translation>
    </message>
    <message>
        <source>The hashes are being compared.</source>
        <translation>Die Hashes werden gerade verglichen.</translation>
    </message>
    <message>
        <source>An address of metrics looks like http://10.0.0.3:2381. It has no user and no query.</source>
        <translation>Eine Metrik-Adresse sieht aus wie http://10.0.0.3:2381, ohne Benutzer und ohne Query.</translation>
    </message>
    <message>
        <source>The hashes of whole databases can differ in a healthy cluster.</source>
        <translation>Die Hashes ganzer Datenbanken können auch in einem gesunden Cluster abweichen.</translation>
    </message>
    <message>
        <source>Not every member told its hash. %1</source>
        <translation>Nicht jeder Member hat seinen Hash gemeldet. %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation>Dort anmelden</translation>
    </message>
    <message>
        <source>Export Charts</source>
        <translation>Diagramme exportieren</translation>
    </message>
    <message>
        <source>Exported to %1</source>
        <translation>Exportiert nach %1</translation>
    </message>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>%1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>The leader has handed over</source>
        <translation>Der Leader hat übergeben</translation>
    </message>
    <message>
        <source>The members were changed</source>
        <translation>Die Member wurden geändert</translation>
    </message>
    <message>
        <source>The cluster protects its quorum: the voters have to be connected for five seconds first. (%1)</source>
        <translation>Der Cluster schützt sein Quorum: Die Voter müssen erst fünf Sekunden verbunden sein. (%1)</translation>
    </message>
    <message>
        <source>No answer came, and the change cannot be seen in the member list. It may have happened, or may still happen. %1</source>
        <translation>Keine Antwort, und die Änderung ist in der Member-Liste nicht zu sehen. Sie kann erfolgt sein oder noch erfolgen. %1</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>Nichts wurde geändert. %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Copied the commands</source>
        <translation>Befehle kopiert</translation>
    </message>
    <message>
        <source>The hashes need a login. Yours was not sent to %1, because those addresses are not part of this connection.</source>
        <translation>Die Hashes erfordern eine Anmeldung. Ihre wurde nicht an %1 gesendet, weil diese Adressen nicht zur Verbindung gehören.</translation>
    </message>
    <message>
        <source>This store is not a cluster.</source>
        <translation>Dieser Speicher ist kein Cluster.</translation>
    </message>
</context>
<context>
    <name>etcdscope::CodeEditor</name>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Tab moves to the next field. After Ctrl+M, Tab inserts a tab. Ctrl+F searches.</source>
        <translation>Tab springt zum nächsten Feld. Nach Strg+M fügt Tab einen Tabulator ein. Strg+F sucht.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln line(s)</source>
        <translation>
            <numerusform>%Ln Zeile</numerusform>
            <numerusform>%Ln Zeilen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ColumnCheck</name>
    <message>
        <source>No result has the field %1.</source>
        <translation>Kein Treffer hat das Feld %1.</translation>
    </message>
    <message numerus="yes">
        <source>The field %1 is not in the %Ln result(s) checked for it.</source>
        <translation>
            <numerusform>Das Feld %1 fehlt in %Ln geprüften Treffer.</numerusform>
            <numerusform>Das Feld %1 fehlt in allen %Ln geprüften Treffern.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::CommandPalette</name>
    <message>
        <source>No matching command.</source>
        <translation>Kein passender Befehl.</translation>
    </message>
    <message>
        <source>Command Palette</source>
        <translation>Befehlspalette</translation>
    </message>
    <message>
        <source>Search for a command, key or connection</source>
        <translation>Befehl, Schlüssel oder Verbindung suchen</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>%1 (not available now)</source>
        <translation>%1 (derzeit nicht verfügbar)</translation>
    </message>
    <message>
        <source>%1 (not available: %2)</source>
        <translation>%1 (nicht verfügbar: %2)</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a command, and what it is for</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>statistics, member details, raft status</source>
        <translation>Statistiken, Member-Details, Raft-Status</translation>
    </message>
    <message>
        <source>quorum reads, linearizable reads, serializable reads, consistency</source>
        <translation>Quorum-Lesen, linearisierbar lesen, serialisierbar lesen, Konsistenz</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>health, charts, metrics, statistics, versions</source>
        <translation>Zustand, Diagramme, Metriken, Statistiken, Versionen</translation>
    </message>
    <message>
        <source>users, roles, permissions, authentication</source>
        <translation>Benutzer, Rollen, Berechtigungen, Authentifizierung</translation>
    </message>
    <message>
        <source>staged changes, what I changed</source>
        <translation>vorgemerkte Änderungen, Meine Änderungen</translation>
    </message>
    <message>
        <source>elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>requests, writes only</source>
        <translation>Anfragen, nur Schreibzugriffe</translation>
    </message>
    <message>
        <source>backup</source>
        <translation>Sicherung, Backup</translation>
    </message>
    <message>
        <source>database size, largest keys, quota</source>
        <translation>Datenbankgröße, größte Schlüssel, Quota</translation>
    </message>
    <message>
        <source>txn, compare-and-swap, compare-and-delete, templates</source>
        <translation>txn, Compare-and-Swap, Compare-and-Delete, Vorlagen</translation>
    </message>
    <message>
        <source>put, in-order key</source>
        <translation>put, fortlaufender Schlüssel</translation>
    </message>
    <message>
        <source>regular expression, fuzzy search, match case</source>
        <translation>regulärer Ausdruck, unscharfe Suche, Groß- und Kleinschreibung</translation>
    </message>
    <message>
        <source>time to live, expiry, refresh TTL, remove TTL</source>
        <translation>Lebensdauer, Ablauf, TTL auffrischen, TTL entfernen</translation>
    </message>
    <message>
        <source>versions, restore a value</source>
        <translation>Versionen, Wert wiederherstellen</translation>
    </message>
    <message>
        <source>keys at a revision, restore a folder</source>
        <translation>Schlüssel bei einer Revision, Ordner wiederherstellen</translation>
    </message>
    <message>
        <source>move</source>
        <translation>verschieben</translation>
    </message>
    <message>
        <source>protobuf, FlatBuffers, format of values</source>
        <translation>Protobuf, FlatBuffers, Format der Werte</translation>
    </message>
    <message>
        <source>slots, txaioetcd</source>
        <translation>Slots, txaioetcd</translation>
    </message>
    <message>
        <source>differences, compare clusters</source>
        <translation>Unterschiede, Cluster vergleichen</translation>
    </message>
    <message>
        <source>migrate from v2 to v3</source>
        <translation>von v2 nach v3 migrieren</translation>
    </message>
    <message>
        <source>preferences, language, text size</source>
        <translation>Optionen, Sprache, Textgröße</translation>
    </message>
    <message>
        <source>Kubernetes objects, broken, finalizers, stuck namespace, encryption, key rotation</source>
        <translation>Kubernetes-Objekte, defekt, Finalizer, hängender Namespace, Verschlüsselung, Schlüsselrotation</translation>
    </message>
    <message>
        <source>Copy as Manifest, kubectl apply</source>
        <translation>Als Manifest kopieren, kubectl apply</translation>
    </message>
    <message>
        <source>Kubernetes manifests, undelete a namespace</source>
        <translation>Kubernetes-Manifeste, gelöschten Namespace zurückholen</translation>
    </message>
    <message>
        <source>EncryptionConfiguration, encrypted Secrets</source>
        <translation>EncryptionConfiguration, verschlüsselte Secrets</translation>
    </message>
</context>
<context>
    <name>etcdscope::ComparePage</name>
    <message>
        <source>The values are identical, byte for byte.</source>
        <translation>Die Werte sind Byte für Byte identisch.</translation>
    </message>
    <message>
        <source>Bytes that differ: %1 left, %2 right</source>
        <translation>Abweichende Bytes: %1 links, %2 rechts</translation>
    </message>
    <message>
        <source>Lines that differ: %1 left, %2 right</source>
        <translation>Abweichende Zeilen: %1 links, %2 rechts</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Left cluster</source>
        <translation>Linker Cluster</translation>
    </message>
    <message>
        <source>Left key</source>
        <translation>Linker Schlüssel</translation>
    </message>
    <message>
        <source>Left value</source>
        <translation>Linker Wert</translation>
    </message>
    <message>
        <source>Right cluster</source>
        <translation>Rechter Cluster</translation>
    </message>
    <message>
        <source>Right key</source>
        <translation>Rechter Schlüssel</translation>
    </message>
    <message>
        <source>Right value</source>
        <translation>Rechter Wert</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>Geben Sie einen Schlüssel ein.</translation>
    </message>
    <message>
        <source>This connection was closed.</source>
        <translation>Diese Verbindung wurde geschlossen.</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>lädt…</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>This key does not exist.</source>
        <translation>Dieser Schlüssel existiert nicht.</translation>
    </message>
    <message>
        <source>Compare two keys</source>
        <translation>Zwei Schlüssel vergleichen</translation>
    </message>
    <message>
        <source>Same decoded values, different bytes.</source>
        <translation>Gleiche Werte, andere Bytes.</translation>
    </message>
    <message>
        <source>Enter another key to compare.</source>
        <translation>Anderen Schlüssel eingeben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::CompletionPopup</name>
    <message>
        <source>the key&apos;s name</source>
        <translation>Name des Schlüssels</translation>
    </message>
    <message>
        <source>size of the value, such as 1 MiB</source>
        <translation>Größe des Werts, etwa 1 MiB</translation>
    </message>
    <message>
        <source>writes since the key was created</source>
        <translation>Schreibvorgänge seit dem Anlegen</translation>
    </message>
    <message>
        <source>revision of creation</source>
        <translation>Revision des Anlegens</translation>
    </message>
    <message>
        <source>revision of the last change</source>
        <translation>Revision der letzten Änderung</translation>
    </message>
    <message>
        <source>ID of the lease</source>
        <translation>ID der Lease</translation>
    </message>
    <message>
        <source>time left, such as 10 min</source>
        <translation>Restzeit, etwa 10 min</translation>
    </message>
    <message>
        <source>such as json, yaml or gzip</source>
        <translation>etwa json, yaml oder gzip</translation>
    </message>
    <message>
        <source>the whole value</source>
        <translation>der ganze Wert</translation>
    </message>
    <message>
        <source>Completions</source>
        <translation>Vorschläge</translation>
    </message>
    <message>
        <source>How to Search</source>
        <translation>Hilfe zur Suche</translation>
    </message>
    <message>
        <source>completes</source>
        <comment>after the key Tab</comment>
        <translation>ergänzt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s)</source>
        <translation>
            <numerusform>%Ln Schlüssel</numerusform>
            <numerusform>%Ln Schlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>Found in %1 of a sample of %2.</source>
        <translation>In %1 von %2 der Stichprobe gefunden.</translation>
    </message>
    <message>
        <source>Tab completes %1</source>
        <translation>Tab ergänzt %1</translation>
    </message>
    <message>
        <source>kind of a Kubernetes object, such as Pod</source>
        <translation>Art eines Kubernetes-Objekts, etwa Pod</translation>
    </message>
    <message>
        <source>name of a Kubernetes object</source>
        <translation>Name eines Kubernetes-Objekts</translation>
    </message>
    <message>
        <source>namespace of a Kubernetes object</source>
        <translation>Namespace eines Kubernetes-Objekts</translation>
    </message>
    <message>
        <source>last writer of a Kubernetes object</source>
        <translation>letzter Schreiber eines Kubernetes-Objekts</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConfirmationField</name>
    <message>
        <source>This is production. To continue, type the cluster name (%1):</source>
        <translation>Das ist die Produktion. Geben Sie zum Fortfahren den Clusternamen ein (%1):</translation>
    </message>
    <message>
        <source>To continue, type the number of keys (%1):</source>
        <translation>Geben Sie zum Fortfahren die Anzahl der Schlüssel ein (%1):</translation>
    </message>
    <message>
        <source>To continue, type the folder name or the number of keys (%1):</source>
        <translation>Geben Sie zum Fortfahren den Ordnernamen oder die Anzahl der Schlüssel ein (%1):</translation>
    </message>
    <message>
        <source>To continue, type the cluster name (%1):</source>
        <translation>Geben Sie zum Fortfahren den Clusternamen ein (%1):</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictSheet</name>
    <message>
        <source>Merge by Hand</source>
        <translation>Von Hand abgleichen</translation>
    </message>
    <message>
        <source>Take Both Changes</source>
        <translation>Beide übernehmen</translation>
    </message>
    <message>
        <source>Back to the Editor</source>
        <translation>Zurück zum Editor</translation>
    </message>
    <message>
        <source>Merges all changes that do not conflict. You edit the rest, with both versions shown above.</source>
        <translation>Führt alle konfliktfreien Änderungen zusammen. Den Rest bearbeiten Sie; beide Versionen stehen darüber.</translation>
    </message>
    <message>
        <source>Merges both changes in the editor. You check the result and save it.</source>
        <translation>Führt beide Änderungen im Editor zusammen. Sie prüfen das Ergebnis und speichern es.</translation>
    </message>
    <message>
        <source>Somebody else deleted this key after %1. Your edit is kept but not saved.</source>
        <translation>Jemand anderes hat diesen Schlüssel nach %1 gelöscht. Ihre Änderung bleibt erhalten, ist aber nicht gespeichert.</translation>
    </message>
    <message>
        <source>Somebody else created this key at %1. Your text is kept but not saved.</source>
        <translation>Jemand anderes hat diesen Schlüssel bei %1 angelegt. Ihr Text bleibt erhalten, ist aber nicht gespeichert.</translation>
    </message>
    <message>
        <source>This key has another value now, probably from a restored backup. Your edit is kept but not saved.</source>
        <translation>Dieser Schlüssel hat jetzt einen anderen Wert, wohl aus einem wiederhergestellten Backup. Ihre Änderung bleibt erhalten, ist aber nicht gespeichert.</translation>
    </message>
    <message>
        <source>Somebody else changed this key. You edited %1, the cluster now has %2. Your edit is kept but not saved.</source>
        <translation>Jemand anderes hat diesen Schlüssel geändert. Sie haben %1 bearbeitet, der Cluster hat jetzt %2. Ihre Änderung bleibt erhalten, ist aber nicht gespeichert.</translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation>Fremde nehmen</translation>
    </message>
    <message>
        <source>Keep It Deleted</source>
        <translation>Gelöscht lassen</translation>
    </message>
    <message>
        <source>Click Again to Overwrite %1</source>
        <comment>revision 812</comment>
        <translation>Erneuter Klick überschreibt %1</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>Overwrite Theirs…</source>
        <translation>Fremde überschreiben…</translation>
    </message>
    <message>
        <source>Discards your edit. You can undo that.</source>
        <translation>Verwirft Ihre Änderung. Das lässt sich rückgängig machen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictView</name>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation>Alt+Ab und Alt+Auf springen zwischen Änderungen.</translation>
    </message>
    <message>
        <source>Base</source>
        <translation>Basis</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>Meine</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>Fremde</translation>
    </message>
    <message>
        <source>No conflicts: the changes do not overlap.</source>
        <translation>Keine Konflikte: Die Änderungen überschneiden sich nicht.</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>whose value, a line of it</comment>
        <translation>%1: %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s): both sides changed the lines marked “!”.</source>
        <translation>
            <numerusform>%Ln Konflikt: Zeilen mit „!“ haben beide Seiten geändert.</numerusform>
            <numerusform>%Ln Konflikte: Zeilen mit „!“ haben beide Seiten geändert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only one side changed the lines marked “*”.</source>
        <translation>Zeilen mit „*“ hat nur eine Seite geändert.</translation>
    </message>
    <message>
        <source>Both made the same change to the lines marked “=”.</source>
        <translation>Zeilen mit „=“ haben beide gleich geändert.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectCard</name>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>This address is not valid: %1</source>
        <translation>Diese Adresse ist ungültig: %1</translation>
    </message>
    <message>
        <source>Type an address, or paste a link or an etcdctl line with its certificates and user.</source>
        <translation>Adresse eingeben, oder einen Link oder eine etcdctl-Zeile einfügen.</translation>
    </message>
    <message>
        <source>A link to %1. It opens read-only.</source>
        <translation>Ein Link zu %1. Er wird schreibgeschützt geöffnet.</translation>
    </message>
    <message>
        <source>A link to %1 on %2. It opens read-only.</source>
        <comment>a key, an address</comment>
        <translation>Ein Link zu %1 auf %2. Er wird schreibgeschützt geöffnet.</translation>
    </message>
    <message>
        <source>The text has no endpoint.</source>
        <translation>Der Text enthält keinen Endpunkt.</translation>
    </message>
    <message>
        <source>The text is covered because it has a password or a token.</source>
        <translation>Der Text ist verdeckt, weil er ein Passwort oder Token enthält.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectingPage</name>
    <message>
        <source>&amp;Stop</source>
        <translation>S&amp;topp</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>Dia&amp;gnose…</translation>
    </message>
    <message>
        <source>&amp;Edit Connection…</source>
        <translation>V&amp;erbindung bearbeiten…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>Diagnose…</source>
        <translation>Diagnose…</translation>
    </message>
    <message>
        <source>Edit Connection…</source>
        <translation>Verbindung bearbeiten…</translation>
    </message>
    <message>
        <source>No attempt yet.</source>
        <translation>Noch kein Versuch.</translation>
    </message>
    <message>
        <source>Connecting to %1</source>
        <translation>Verbindet mit %1</translation>
    </message>
    <message>
        <source>The last attempt failed. %1</source>
        <translation>Der letzte Versuch ist gescheitert. %1</translation>
    </message>
    <message>
        <source>Starting the tunnel…</source>
        <translation>Tunnel wird aufgebaut…</translation>
    </message>
    <message>
        <source>Detecting the API…</source>
        <translation>API wird erkannt…</translation>
    </message>
    <message>
        <source>Not connected to %1</source>
        <translation>Nicht mit %1 verbunden</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>Erneut &amp;versuchen</translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation>Getrennt</translation>
    </message>
    <message>
        <source>The connection to %1 is closed.</source>
        <translation>Die Verbindung zu %1 ist geschlossen.</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>Enter &amp;Passphrase…</source>
        <translation>&amp;Passphrase eingeben…</translation>
    </message>
    <message>
        <source>Enter &amp;Proxy Password…</source>
        <translation>&amp;Proxy-Passwort eingeben…</translation>
    </message>
    <message>
        <source>Enter Passphrase…</source>
        <translation>Passphrase eingeben…</translation>
    </message>
    <message>
        <source>Enter Proxy Password…</source>
        <translation>Proxy-Passwort eingeben…</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionFinder</name>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
</context>
<context>
    <name>etcdscope::Connections</name>
    <message>
        <source>The connections could not be saved. Etcdscope tries again after the next change.</source>
        <translation>Die Verbindungen ließen sich nicht speichern. Etcdscope versucht es nach der nächsten Änderung erneut.</translation>
    </message>
    <message>
        <source>Another program changed the connections. The list is up to date.</source>
        <translation>Ein anderes Programm hat die Verbindungen geändert. Die Liste ist aktuell.</translation>
    </message>
    <message numerus="yes">
        <source>Another program also changed %n connection(s). Where both changed the same field, your entry was kept: %1</source>
        <translation>
            <numerusform>Auch ein anderes Programm hat %n Verbindung geändert. Wo beide dasselbe Feld geändert haben, gilt Ihre Eingabe: %1</numerusform>
            <numerusform>Auch ein anderes Programm hat %n Verbindungen geändert. Wo beide dasselbe Feld geändert haben, gilt Ihre Eingabe: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The endpoints of %1 could not be found. %2</source>
        <comment>a connection, why</comment>
        <translation>Die Endpunkte von %1 wurden nicht gefunden. %2</translation>
    </message>
    <message>
        <source>Nothing was sent because the cluster may use TLS. If it does not, set “Encrypted” to “Never (http)” in the connection.</source>
        <translation>Nichts wurde gesendet, da der Cluster TLS nutzen könnte. Falls nicht, setzen Sie in der Verbindung „Verschlüsselt“ auf „Nie (http)“.</translation>
    </message>
    <message>
        <source>%1 cannot be opened. %2</source>
        <comment>a connection, why</comment>
        <translation>%1 lässt sich nicht öffnen. %2</translation>
    </message>
    <message>
        <source>Some passwords of %1 could not be moved. They are still saved in the old place.</source>
        <comment>a connection</comment>
        <translation>Einige Passwörter von %1 ließen sich nicht verschieben. Sie sind noch am alten Ort gespeichert.</translation>
    </message>
    <message>
        <source>The password could not be saved in the keychain. It is kept in memory until you quit.</source>
        <translation>Das Passwort ließ sich nicht im Schlüsselbund speichern. Es bleibt bis zum Beenden im Speicher.</translation>
    </message>
    <message>
        <source>The user and password come from ETCDCTL_USER and ETCDCTL_PASSWORD. They are only sent to the cluster above.</source>
        <translation>Benutzer und Passwort stammen aus ETCDCTL_USER und ETCDCTL_PASSWORD. Sie werden nur an den obigen Cluster gesendet.</translation>
    </message>
    <message>
        <source>Another program damaged the connections file. It was written again, and the damaged file was saved as %1.</source>
        <translation>Ein anderes Programm hat die Verbindungsdatei beschädigt. Sie wurde neu geschrieben, und die beschädigte Datei wurde als %1 gespeichert.</translation>
    </message>
    <message>
        <source>it needs a tunnel</source>
        <translation>braucht einen Tunnel</translation>
    </message>
    <message>
        <source>it needs a password</source>
        <translation>braucht ein Passwort</translation>
    </message>
    <message>
        <source>it needs a token</source>
        <translation>braucht ein Token</translation>
    </message>
    <message>
        <source>The token could not be saved in the keychain. It is kept in memory until you quit.</source>
        <translation>Das Token ließ sich nicht im Schlüsselbund speichern. Es bleibt bis zum Beenden im Speicher.</translation>
    </message>
    <message>
        <source>The answer for ssh could not be saved in the keychain.</source>
        <translation>Die Antwort für ssh konnte nicht im Schlüsselbund gespeichert werden.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionsPage</name>
    <message>
        <source>Search by name, folder, address, environment or user</source>
        <translation>Nach Name, Ordner, Adresse, Umgebung oder Benutzer suchen</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>B&amp;earbeiten…</translation>
    </message>
    <message>
        <source>Rena&amp;me</source>
        <translation>U&amp;mbenennen</translation>
    </message>
    <message>
        <source>&amp;Clone</source>
        <translation>&amp;Klonen</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Löschen</translation>
    </message>
    <message>
        <source>New &amp;Folder</source>
        <translation>Neuer &amp;Ordner</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>%1 (copy)</source>
        <comment>a connection</comment>
        <translation>%1 (Kopie)</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Keine Treffer</translation>
    </message>
    <message>
        <source>No connection matches “%1”.</source>
        <translation>Keine Verbindung passt zu „%1“.</translation>
    </message>
    <message>
        <source>&amp;Show All</source>
        <translation>Alle &amp;zeigen</translation>
    </message>
    <message>
        <source>There are no connections yet.</source>
        <translation>Es gibt noch keine Verbindungen.</translation>
    </message>
    <message>
        <source>Nothing is selected.</source>
        <translation>Nichts ist ausgewählt.</translation>
    </message>
    <message>
        <source>This is a folder, not a connection.</source>
        <translation>Das ist ein Ordner, keine Verbindung.</translation>
    </message>
    <message>
        <source>Select only one connection.</source>
        <translation>Wählen Sie nur eine Verbindung.</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>Neuer Ordner</translation>
    </message>
    <message>
        <source>New folder %1</source>
        <translation>Neuer Ordner %1</translation>
    </message>
    <message>
        <source>Delete the connection %1?</source>
        <translation>Verbindung %1 löschen?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %n connection(s)?</source>
        <translation>
            <numerusform>%n Verbindung löschen?</numerusform>
            <numerusform>%n Verbindungen löschen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the folder %1 and all connections in it?</source>
        <translation>Ordner %1 und alle Verbindungen darin löschen?</translation>
    </message>
    <message>
        <source>Delete all selected items?</source>
        <translation>Alle ausgewählten Einträge löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The clusters are not changed. You can undo this until you delete something else or quit.</source>
        <translation>Die Cluster bleiben unverändert. Sie können das rückgängig machen, bis Sie etwas anderes löschen oder das Programm beenden.</translation>
    </message>
    <message>
        <source>%1 was deleted.</source>
        <comment>a connection</comment>
        <translation>%1 wurde gelöscht.</translation>
    </message>
    <message numerus="yes">
        <source>%n deleted.</source>
        <comment>connections and folders</comment>
        <translation>
            <numerusform>%n gelöscht.</numerusform>
            <numerusform>%n gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>Export All Connections</source>
        <translation>Alle Verbindungen exportieren</translation>
    </message>
    <message>
        <source>Export Selected Connections</source>
        <translation>Ausgewählte Verbindungen exportieren</translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation>Verbindungen (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>%1 could not be saved: %2</source>
        <translation>%1 ließ sich nicht speichern: %2</translation>
    </message>
    <message>
        <source>Saved to %1 without passwords.</source>
        <translation>Ohne Passwörter in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Find a connection</source>
        <translation>Verbindung suchen</translation>
    </message>
    <message>
        <source>Check &amp;Health</source>
        <translation>&amp;Zustand prüfen</translation>
    </message>
    <message>
        <source>Check &amp;All</source>
        <translation>&amp;Alle prüfen</translation>
    </message>
    <message>
        <source>Find a Connection</source>
        <translation>Verbindung suchen</translation>
    </message>
    <message>
        <source>Show Unsaved &amp;Work</source>
        <translation>Un&amp;gespeichertes zeigen</translation>
    </message>
    <message>
        <source>Di&amp;scard Unsaved Work…</source>
        <translation>Ungespeichertes &amp;verwerfen…</translation>
    </message>
    <message>
        <source>&amp;Remove from List</source>
        <translation>Aus der &amp;Liste entfernen</translation>
    </message>
    <message>
        <source>&amp;New Connection…</source>
        <translation>&amp;Neue Verbindung…</translation>
    </message>
    <message>
        <source>This is not a saved connection.</source>
        <translation>Das ist keine gespeicherte Verbindung.</translation>
    </message>
    <message>
        <source>No unsaved work is waiting here.</source>
        <translation>Hier wartet keine ungespeicherte Arbeit.</translation>
    </message>
    <message>
        <source>Select a recent address or file.</source>
        <translation>Wählen Sie eine zuletzt geöffnete Adresse oder Datei.</translation>
    </message>
    <message>
        <source>Save or discard the unsaved work first.</source>
        <translation>Speichern oder verwerfen Sie zuerst die ungespeicherte Arbeit.</translation>
    </message>
    <message>
        <source>Discard Unsaved Work</source>
        <translation>Ungespeichertes verwerfen</translation>
    </message>
    <message>
        <source>Discard the unsaved work for %1?</source>
        <translation>Die ungespeicherte Arbeit für %1 verwerfen?</translation>
    </message>
    <message>
        <source>The cluster is not changed. This cannot be undone.</source>
        <translation>Der Cluster wird nicht verändert. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Verwerfen</translation>
    </message>
    <message>
        <source>Import, export and folders</source>
        <translation>Import, Export und Ordner</translation>
    </message>
    <message>
        <source>Behind SSH or a proxy?</source>
        <translation>Hinter SSH oder Proxy?</translation>
    </message>
    <message>
        <source>Got connections from a colleague?</source>
        <translation>Verbindungen von Kollegen erhalten?</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>Weitere Aktionen</translation>
    </message>
</context>
<context>
    <name>etcdscope::Console</name>
    <message>
        <source>The output is incomplete.</source>
        <translation>Die Ausgabe ist unvollständig.</translation>
    </message>
</context>
<context>
    <name>etcdscope::CopyPage</name>
    <message>
        <source>Empty &amp;directories become keys</source>
        <translation>&amp;Leere Verzeichnisse werden Schlüssel</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Copy…</source>
        <translation>Kopieren…</translation>
    </message>
    <message>
        <source>F&amp;rom</source>
        <translation>V&amp;on</translation>
    </message>
    <message>
        <source>&amp;Prefix</source>
        <translation>&amp;Präfix</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>&amp;Nach</translation>
    </message>
    <message>
        <source>New prefi&amp;x</source>
        <translation>Neues Präfi&amp;x</translation>
    </message>
    <message>
        <source>Skip them</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>Overwrite, unless conflicting</source>
        <translation>Überschreiben, außer bei Konflikt</translation>
    </message>
    <message>
        <source>Overwrite always</source>
        <translation>Immer überschreiben</translation>
    </message>
    <message>
        <source>The v3 API has no directories. Such a key ends with “/” and has an empty value.</source>
        <translation>Die v3-API hat keine Verzeichnisse. Ein solcher Schlüssel endet auf „/“ und hat einen leeren Wert.</translation>
    </message>
    <message>
        <source>Ex&amp;isting keys</source>
        <translation>Vo&amp;rhandene</translation>
    </message>
    <message>
        <source>Expirin&amp;g keys</source>
        <translation>&amp;Mit TTL</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed. To restore keys, copy them in the tab of the cluster.</source>
        <translation>Ein Snapshot lässt sich nicht ändern. Um Schlüssel wiederherzustellen, kopieren Sie sie im Tab des Clusters.</translation>
    </message>
    <message>
        <source>Enter another prefix, or an older revision.</source>
        <translation>Geben Sie ein anderes Präfix oder eine ältere Revision ein.</translation>
    </message>
    <message>
        <source>Import a file, or copy keys into this cluster</source>
        <translation>Datei importieren oder Schlüssel in diesen Cluster kopieren</translation>
    </message>
    <message>
        <source>The preview writes nothing. To copy from another cluster or a snapshot, open it in another tab.</source>
        <translation>Die Vorschau schreibt nichts. Um aus einem anderen Cluster oder Snapshot zu kopieren, öffnen Sie ihn in einem weiteren Tab.</translation>
    </message>
    <message>
        <source>At most %1 and %2 can be staged.</source>
        <translation>Höchstens %1 und %2 lassen sich vormerken.</translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln Key(s)…</source>
        <translation>
            <numerusform>%Ln Schlüssel kopieren…</numerusform>
            <numerusform>%Ln Schlüssel kopieren…</numerusform>
        </translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>Keine Schlüssel</translation>
    </message>
    <message>
        <source>The source has no key with this prefix.</source>
        <translation>Die Quelle hat keinen Schlüssel mit diesem Präfix.</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>Keine Unterschiede</translation>
    </message>
    <message>
        <source>The destination has every key of the source, with the same value.</source>
        <translation>Das Ziel hat jeden Schlüssel der Quelle mit demselben Wert.</translation>
    </message>
    <message>
        <source>Open %1 in another tab first.</source>
        <translation>Öffnen Sie zuerst %1 in einem weiteren Tab.</translation>
    </message>
    <message>
        <source>The copy was given up. The keys that it has written stay.</source>
        <translation>Die Kopie wurde aufgegeben. Bereits geschriebene Schlüssel bleiben.</translation>
    </message>
    <message>
        <source>It is unknown whether %1 more were written.</source>
        <translation>Ob darüber hinaus %1 geschrieben wurden, ist unbekannt.</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Give Up</source>
        <translation>Aufgeben</translation>
    </message>
    <message>
        <source>Copying: %1</source>
        <translation>Kopie läuft: %1</translation>
    </message>
    <message>
        <source>A key is conflicting if somebody wrote it after the preview. When keys are copied into the cluster that they come from, a write after the source&apos;s revision counts too.</source>
        <translation>Ein Schlüssel ist im Konflikt, wenn ihn jemand nach der Vorschau geschrieben hat. Beim Kopieren in den Cluster, aus dem die Schlüssel stammen, zählt auch ein Schreiben nach der Revision der Quelle.</translation>
    </message>
    <message>
        <source>Keep their TTL</source>
        <translation>TTL behalten</translation>
    </message>
    <message>
        <source>Copy without a TTL</source>
        <translation>Ohne TTL kopieren</translation>
    </message>
    <message>
        <source>The new prefix must not begin with the prefix of the source.</source>
        <translation>Das neue Präfix darf nicht mit dem Präfix der Quelle beginnen.</translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) within %1?</source>
        <translation>
            <numerusform>%Ln Schlüssel innerhalb von %1 kopieren?</numerusform>
            <numerusform>%Ln Schlüssel innerhalb von %1 kopieren?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v3 to v2 in %1?</source>
        <translation>
            <numerusform>%Ln Schlüssel in %1 von v3 nach v2 kopieren?</numerusform>
            <numerusform>%Ln Schlüssel in %1 von v3 nach v2 kopieren?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v2 to v3 in %1?</source>
        <translation>
            <numerusform>%Ln Schlüssel in %1 von v2 nach v3 kopieren?</numerusform>
            <numerusform>%Ln Schlüssel in %1 von v2 nach v3 kopieren?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from %1 to %2?</source>
        <translation>
            <numerusform>%Ln Schlüssel von %1 nach %2 kopieren?</numerusform>
            <numerusform>%Ln Schlüssel von %1 nach %2 kopieren?</numerusform>
        </translation>
    </message>
    <message>
        <source>The values are those of revision %1.</source>
        <translation>Die Werte sind die von Revision %1.</translation>
    </message>
    <message>
        <source>This overwrites more than %1.</source>
        <translation>Das überschreibt mehr als %1.</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>Die Datei wird gelesen…</translation>
    </message>
    <message>
        <source>Read as %1</source>
        <translation>Als %1</translation>
    </message>
    <message>
        <source>Column Names</source>
        <translation>Spaltennamen</translation>
    </message>
    <message>
        <source>A Key</source>
        <translation>Ein Schlüssel</translation>
    </message>
    <message>
        <source>The source is empty.</source>
        <translation>Die Quelle ist leer.</translation>
    </message>
    <message>
        <source>No new keys</source>
        <translation>Keine neuen Schlüssel</translation>
    </message>
    <message>
        <source>Many keys take several transactions. Until this tab is closed, you can stop, resume and undo the copy.</source>
        <translation>Viele Schlüssel brauchen mehrere Transaktionen. Bis dieser Tab geschlossen wird, können Sie das Kopieren anhalten, fortsetzen und rückgängig machen.</translation>
    </message>
    <message>
        <source>Many keys take several transactions. You can stop, resume and undo the copy.</source>
        <translation>Viele Schlüssel brauchen mehrere Transaktionen. Sie können das Kopieren anhalten, fortsetzen und rückgängig machen.</translation>
    </message>
    <message>
        <source>No key matches the query.</source>
        <translation>Kein Schlüssel passt zur Abfrage.</translation>
    </message>
    <message>
        <source>Open the snapshot from which these keys shall be restored.</source>
        <translation>Öffnen Sie den Snapshot, aus dem diese Schlüssel wiederhergestellt werden sollen.</translation>
    </message>
    <message>
        <source>Open a Snapshot…</source>
        <translation>Snapshot öffnen…</translation>
    </message>
    <message>
        <source>Open a Snapshot</source>
        <translation>Snapshot öffnen</translation>
    </message>
    <message>
        <source>The query is applied to this cluster as it is now. The keys that match get their values from the snapshot.</source>
        <translation>Die Abfrage gilt für den jetzigen Stand dieses Clusters. Die Treffer erhalten ihre Werte aus dem Snapshot.</translation>
    </message>
    <message>
        <source>Apply It to the Snapshot</source>
        <translation>Auf den Snapshot anwenden</translation>
    </message>
    <message>
        <source>The query is applied to the snapshot. It finds the keys that matched then, also those that were deleted since.</source>
        <translation>Die Abfrage gilt für den Snapshot. Sie findet die damaligen Treffer, auch inzwischen gelöschte.</translation>
    </message>
    <message>
        <source>Apply It to This Cluster</source>
        <translation>Auf diesen Cluster anwenden</translation>
    </message>
    <message>
        <source>Nothing to copy</source>
        <translation>Nichts zu kopieren</translation>
    </message>
    <message>
        <source>The other keys are the same on both sides.</source>
        <translation>Die übrigen Schlüssel sind auf beiden Seiten gleich.</translation>
    </message>
    <message>
        <source>No key of this cluster matches the query.</source>
        <translation>Kein Schlüssel dieses Clusters passt zur Abfrage.</translation>
    </message>
    <message>
        <source>No key of the snapshot matches the query.</source>
        <translation>Kein Schlüssel des Snapshots passt zur Abfrage.</translation>
    </message>
    <message>
        <source>The keys that match in this cluster are the same in the snapshot.</source>
        <translation>Die Treffer in diesem Cluster sind im Snapshot gleich.</translation>
    </message>
    <message>
        <source>The keys that match in the source are the same in the destination.</source>
        <translation>Die Treffer der Quelle sind im Ziel gleich.</translation>
    </message>
    <message>
        <source>The selected keys are the same on both sides.</source>
        <translation>Die ausgewählten Schlüssel sind auf beiden Seiten gleich.</translation>
    </message>
    <message>
        <source>Only the keys that match this query in %1 are copied: %2.</source>
        <translation>Kopiert werden nur die Treffer dieser Abfrage in %1: %2.</translation>
    </message>
</context>
<context>
    <name>etcdscope::CredentialView</name>
    <message>
        <source>Value as JWT</source>
        <translation>Wert als JWT</translation>
    </message>
    <message>
        <source>Value as certificate</source>
        <translation>Wert als Zertifikat</translation>
    </message>
</context>
<context>
    <name>etcdscope::DecryptionAction</name>
    <message>
        <source>Decrypt &amp;Kubernetes Objects…</source>
        <translation>&amp;Kubernetes-Objekte entschlüsseln…</translation>
    </message>
    <message>
        <source>The cluster is not open yet.</source>
        <translation>Der Cluster ist noch nicht geöffnet.</translation>
    </message>
    <message>
        <source>Stop Decrypting</source>
        <translation>Nicht mehr entschlüsseln</translation>
    </message>
    <message>
        <source>No EncryptionConfiguration is chosen.</source>
        <translation>Es ist keine EncryptionConfiguration gewählt.</translation>
    </message>
    <message numerus="yes">
        <source>Encrypted objects are tried with the %Ln key(s) in %1. Keys stay in memory until this tab is closed.</source>
        <translation>
            <numerusform>Für verschlüsselte Objekte wird %Ln Schlüssel aus %1 probiert. Schlüssel bleiben im Arbeitsspeicher, bis dieser Tab geschlossen wird.</numerusform>
            <numerusform>Für verschlüsselte Objekte werden %Ln Schlüssel aus %1 probiert. Schlüssel bleiben im Arbeitsspeicher, bis dieser Tab geschlossen wird.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteKeySheet</name>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Lädt…</translation>
    </message>
    <message>
        <source>This key does not exist.</source>
        <translation>Dieser Schlüssel existiert nicht.</translation>
    </message>
    <message>
        <source>Delete 1 key from %1?

%2</source>
        <translation>1 Schlüssel aus %1 löschen?

%2</translation>
    </message>
    <message>
        <source>Your unsaved edit is kept.</source>
        <translation>Ihre ungespeicherte Änderung bleibt erhalten.</translation>
    </message>
    <message>
        <source>Not staged: a staged renaming gives this name to another key. Discard it in Changes, or delete this key now.</source>
        <translation>Nicht vorgemerkt: Eine vorgemerkte Umbenennung gibt diesen Namen einem anderen Schlüssel. Verwerfen Sie sie in „Änderungen“, oder löschen Sie diesen Schlüssel jetzt.</translation>
    </message>
    <message>
        <source>Its value (%2) was written at %1. If somebody changes it first, nothing is deleted.</source>
        <translation>Sein Wert (%2) wurde bei %1 geschrieben. Ändert ihn jemand vorher, wird nichts gelöscht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteSheet</name>
    <message>
        <source>Delete each &amp;directory in one step, with everything in it</source>
        <translation>Jedes &amp;Verzeichnis samt Inhalt in einem Schritt löschen</translation>
    </message>
    <message>
        <source>Keys loaded</source>
        <translation>Geladene Schlüssel</translation>
    </message>
    <message>
        <source>Keys to delete</source>
        <translation>Zu löschende Schlüssel</translation>
    </message>
    <message>
        <source>Delete %1 from %2?</source>
        <translation>%1 aus %2 löschen?</translation>
    </message>
    <message>
        <source>Delete %1 from %2</source>
        <translation>%1 aus %2 löschen</translation>
    </message>
    <message>
        <source>Loading %1 in %2… %3</source>
        <translation>Lädt %1 in %2… %3</translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation>Die Schlüssel ließen sich nicht laden. %1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>… und %1 weitere</translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation>Bei %1 sind keine Schlüssel mehr übrig.</translation>
    </message>
    <message>
        <source>Everything in the directories is deleted, even if it changed after %1. This includes hidden keys (names starting with “_”), which cannot be restored.</source>
        <translation>Alles in den Verzeichnissen wird gelöscht, auch wenn es nach %1 geändert wurde. Dazu gehören versteckte Schlüssel (Namen mit „_“ am Anfang), die sich nicht wiederherstellen lassen.</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped and listed.</source>
        <translation>Vorschau bei %1. Seither geänderte oder angelegte Schlüssel werden übersprungen und aufgelistet.</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped.</source>
        <translation>Vorschau bei %1. Seither geänderte oder angelegte Schlüssel werden übersprungen.</translation>
    </message>
    <message>
        <source>With a lease: %1. The leases are kept.</source>
        <translation>Mit Lease: %1. Die Leases bleiben erhalten.</translation>
    </message>
    <message>
        <source>You can undo this in Changes.</source>
        <translation>Sie können das in „Änderungen“ rückgängig machen.</translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation>Das lässt sich weder rückgängig machen noch vormerken: Die Werte sind zu groß zum Aufbewahren.</translation>
    </message>
    <message>
        <source>Each directory disappears in one step.</source>
        <translation>Jedes Verzeichnis verschwindet in einem Schritt.</translation>
    </message>
    <message>
        <source>Keys are deleted one by one. Other clients may see a partial result.</source>
        <translation>Die Schlüssel werden einzeln gelöscht. Andere Clients können ein Teilergebnis sehen.</translation>
    </message>
    <message>
        <source>Directories are deleted last. A directory with hidden keys (names starting with “_”) or new keys is kept.</source>
        <translation>Verzeichnisse werden zuletzt gelöscht. Eines mit versteckten (Namen mit „_“ am Anfang) oder neuen Schlüsseln bleibt erhalten.</translation>
    </message>
    <message>
        <source>This takes several steps. Other clients may see a partial result.</source>
        <translation>Das braucht mehrere Schritte. Andere Clients können ein Teilergebnis sehen.</translation>
    </message>
    <message>
        <source>All keys are deleted in one step, unless some change in the meantime.</source>
        <translation>Alle Schlüssel werden in einem Schritt gelöscht, sofern sich inzwischen keiner ändert.</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation>Die Schlüssel werden noch geprüft.</translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation>Es gibt keine Schlüssel.</translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation>Ein anderer Massenvorgang läuft.</translation>
    </message>
    <message>
        <source>How many keys have a lease is not known. The leases are kept.</source>
        <translation>Wie viele Schlüssel eine Lease haben, ist nicht bekannt. Die Leases bleiben erhalten.</translation>
    </message>
    <message>
        <source>You can undo this in Changes until this tab is closed.</source>
        <translation>Sie können das in „Änderungen“ rückgängig machen, bis dieser Tab geschlossen wird.</translation>
    </message>
    <message>
        <source>Only keys that match “%1”.</source>
        <translation>Nur Schlüssel, auf die „%1“ passt.</translation>
    </message>
    <message>
        <source>the results</source>
        <comment>to be deleted</comment>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>No key matches at %1.</source>
        <translation>Kein Schlüssel passt bei %1.</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed since then are skipped, and later matches are kept.</source>
        <translation>Vorschau bei %1. Seither geänderte Schlüssel werden übersprungen, spätere Treffer bleiben erhalten.</translation>
    </message>
    <message>
        <source>Keys are deleted in batches. Other clients may see a partial result.</source>
        <translation>Die Schlüssel werden in Blöcken gelöscht. Andere Clients können ein Teilergebnis sehen.</translation>
    </message>
    <message>
        <source>Understood as: %1.</source>
        <translation>Verstanden als: %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffView</name>
    <message>
        <source>before</source>
        <translation>vorher</translation>
    </message>
    <message>
        <source>after</source>
        <translation>nachher</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation>Alt+Ab und Alt+Auf springen zwischen Änderungen.</translation>
    </message>
    <message>
        <source>%1 and %2 are identical.</source>
        <translation>%1 und %2 sind identisch.</translation>
    </message>
    <message>
        <source>Bytes: −%1 (%2), +%3 (%4)</source>
        <translation>Bytes: −%1 (%2), +%3 (%4)</translation>
    </message>
    <message>
        <source>Lines: −%1 (%2), +%3 (%4)</source>
        <translation>Zeilen: −%1 (%2), +%3 (%4)</translation>
    </message>
    <message>
        <source>%1. Approximate, because the value is large.</source>
        <translation>%1. Näherung, da der Wert groß ist.</translation>
    </message>
    <message>
        <source>No difference</source>
        <translation>Kein Unterschied</translation>
    </message>
</context>
<context>
    <name>etcdscope::DifferencesPage</name>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>&amp;Left</source>
        <translation>&amp;Links</translation>
    </message>
    <message>
        <source>Left &amp;prefix</source>
        <translation>Linkes &amp;Präfix</translation>
    </message>
    <message>
        <source>&amp;Right</source>
        <translation>&amp;Rechts</translation>
    </message>
    <message>
        <source>Right prefi&amp;x</source>
        <translation>Rechtes Präfi&amp;x</translation>
    </message>
    <message>
        <source>Compare two folders or clusters</source>
        <translation>Zwei Ordner oder Cluster vergleichen</translation>
    </message>
    <message>
        <source>%1 same</source>
        <translation>%1 gleich</translation>
    </message>
    <message>
        <source>%1 only left</source>
        <translation>%1 nur links</translation>
    </message>
    <message>
        <source>%1 only right</source>
        <translation>%1 nur rechts</translation>
    </message>
    <message>
        <source>%1 are listed</source>
        <translation>%1 aufgelistet</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>Keine Schlüssel</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>Keine Unterschiede</translation>
    </message>
    <message>
        <source>Neither side has a key with its prefix.</source>
        <translation>Keine Seite hat einen Schlüssel mit ihrem Präfix.</translation>
    </message>
    <message>
        <source>Select the keys to copy first.</source>
        <translation>Wählen Sie zuerst die zu kopierenden Schlüssel.</translation>
    </message>
    <message>
        <source>The past cannot be changed.</source>
        <translation>Die Vergangenheit lässt sich nicht ändern.</translation>
    </message>
    <message>
        <source>Both sides have the same names and values, and the same keys expire.</source>
        <translation>Beide Seiten haben dieselben Namen und Werte, und dieselben Schlüssel laufen ab.</translation>
    </message>
    <message>
        <source>Stage Copy to Left</source>
        <translation>Nach links vormerken</translation>
    </message>
    <message>
        <source>Stage Copy to Right</source>
        <translation>Nach rechts vormerken</translation>
    </message>
    <message>
        <source>%1 different</source>
        <translation>%1 verschieden</translation>
    </message>
    <message>
        <source>Also stage the &amp;deletion of selected keys that have no file</source>
        <translation>Ausgewählte Schlüssel ohne Datei z&amp;um Löschen vormerken</translation>
    </message>
    <message>
        <source>Only one side can be a folder of files.</source>
        <translation>Nur eine Seite kann ein Ordner mit Dateien sein.</translation>
    </message>
    <message>
        <source>Keys are matched by their names after the prefixes. To compare with another cluster or a snapshot, open it in another tab. One side can be a folder of files.</source>
        <translation>Schlüssel werden über ihre Namen nach dem Präfix zugeordnet. Öffnen Sie einen anderen Cluster oder einen Snapshot zum Vergleich in einem anderen Tab. Eine Seite kann ein Ordner mit Dateien sein.</translation>
    </message>
    <message>
        <source>%1 not compared (skipped files)</source>
        <translation>%1 nicht verglichen (ausgelassene Dateien)</translation>
    </message>
    <message>
        <source>No differences found</source>
        <translation>Keine Unterschiede gefunden</translation>
    </message>
    <message>
        <source>Keys that a skipped file may stand for were not compared.</source>
        <translation>Schlüssel, für die eine ausgelassene Datei stehen kann, wurden nicht verglichen.</translation>
    </message>
    <message>
        <source>Both sides have the same names and values. Files have no TTL to compare.</source>
        <translation>Beide Seiten haben dieselben Namen und Werte. Dateien haben keine TTL zum Vergleichen.</translation>
    </message>
    <message>
        <source>Nothing was staged. The cluster cannot store these files, or the keys have no file and you have not asked for their deletion.</source>
        <translation>Nichts wurde vorgemerkt. Der Cluster kann diese Dateien nicht speichern, oder die Schlüssel haben keine Datei und Sie haben ihr Löschen nicht verlangt.</translation>
    </message>
    <message>
        <source>The prefix “%1” does not end with “/”. The names of the files follow it directly, and all keys that begin with it are compared.</source>
        <translation>Das Präfix „%1“ endet nicht mit „/“. Die Dateinamen folgen direkt darauf, und alle Schlüssel, die damit beginnen, werden verglichen.</translation>
    </message>
    <message>
        <source>A key is compared if it matches on either side.</source>
        <translation>Verglichen wird jeder Schlüssel, der auf einer der Seiten passt.</translation>
    </message>
    <message>
        <source>No key matches the query on either side.</source>
        <translation>Auf keiner Seite passt ein Schlüssel zur Abfrage.</translation>
    </message>
    <message>
        <source>The keys that match are the same on both sides.</source>
        <translation>Die Treffer sind auf beiden Seiten gleich.</translation>
    </message>
    <message>
        <source>Neither side has the selected keys.</source>
        <translation>Keine Seite hat die ausgewählten Schlüssel.</translation>
    </message>
    <message>
        <source>The selected keys are the same on both sides.</source>
        <translation>Die ausgewählten Schlüssel sind auf beiden Seiten gleich.</translation>
    </message>
</context>
<context>
    <name>etcdscope::DirectoryPage</name>
    <message>
        <source>No visible keys. Names starting with “_” are hidden.</source>
        <translation>Keine sichtbaren Schlüssel. Namen mit „_“ am Anfang sind versteckt.</translation>
    </message>
    <message>
        <source>The directory could not be loaded. %1</source>
        <translation>Das Verzeichnis ließ sich nicht laden. %1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>This directory expired or was deleted.</source>
        <translation>Dieses Verzeichnis ist abgelaufen oder wurde gelöscht.</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>existiert nicht</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>lädt…</translation>
    </message>
</context>
<context>
    <name>etcdscope::DowngradePage</name>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Program version</source>
        <translation>Programmversion</translation>
    </message>
    <message>
        <source>Storage version</source>
        <translation>Speicherversion</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>A downgrade to %1 is enabled</source>
        <translation>Ein Downgrade auf %1 ist aktiviert</translation>
    </message>
    <message>
        <source>Wait until every member that tells its storage version has %1. Then replace the members with etcd %1, one at a time. The downgrade ends by itself after the last one.</source>
        <translation>Warten Sie, bis jeder Member, der seine Speicherversion meldet, %1 hat. Ersetzen Sie dann die Member einzeln durch etcd %1. Nach dem letzten endet das Downgrade von selbst.</translation>
    </message>
    <message>
        <source>Downgrade</source>
        <translation>Downgrade</translation>
    </message>
    <message>
        <source>Asking the cluster…</source>
        <translation>Cluster wird abgefragt…</translation>
    </message>
    <message>
        <source>A downgrade to %1 is possible</source>
        <translation>Ein Downgrade auf %1 ist möglich</translation>
    </message>
    <message>
        <source>The cluster has validated it. No downgrade is enabled. Save a snapshot first.</source>
        <translation>Der Cluster hat es validiert. Kein Downgrade ist aktiviert. Speichern Sie zuerst einen Snapshot.</translation>
    </message>
    <message>
        <source>A downgrade to %1 was not validated</source>
        <translation>Ein Downgrade auf %1 wurde nicht validiert</translation>
    </message>
    <message>
        <source>A downgrade is enabled</source>
        <translation>Ein Downgrade ist aktiviert</translation>
    </message>
    <message>
        <source>The members that answer here do not tell its target. Replace the members that still run the newer version, one at a time. The downgrade ends by itself after the last one.</source>
        <translation>Die Member, die hier antworten, nennen sein Ziel nicht. Ersetzen Sie nacheinander die Member, die noch die neuere Version ausführen. Nach dem letzten endet das Downgrade von selbst.</translation>
    </message>
    <message>
        <source>No downgrade is enabled</source>
        <translation>Kein Downgrade ist aktiviert</translation>
    </message>
    <message>
        <source>The cluster still works at an older version. It moves up by itself some seconds after all members run the newer one.</source>
        <translation>Der Cluster arbeitet noch mit einer älteren Version. Er wechselt von selbst, einige Sekunden nachdem alle Member die neuere ausführen.</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>A member of etcd 3.5 refuses to start while a downgrade is enabled. Do not restart one with 3.5 before you have disabled it.</source>
        <translation>Ein Member mit etcd 3.5 startet nicht, solange ein Downgrade aktiviert ist. Deaktivieren Sie es, bevor Sie einen mit 3.5 neu starten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::EffectSheet</name>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation>Wartet auf den Cluster…</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>Ihre Eingabe „%1“ bleibt erhalten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::EncryptionChooser</name>
    <message>
        <source>Decrypt Secrets with</source>
        <translation>Secrets entschlüsseln mit</translation>
    </message>
    <message>
        <source>&amp;Choose Another File…</source>
        <translation>&amp;Andere Datei wählen…</translation>
    </message>
    <message>
        <source>&amp;Read the File Again</source>
        <translation>Datei &amp;neu lesen</translation>
    </message>
    <message>
        <source>&amp;Stop Decrypting</source>
        <translation>Nicht mehr &amp;entschlüsseln</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Datei wählen…</translation>
    </message>
    <message>
        <source>Decrypt Secrets with: %1</source>
        <translation>Secrets entschlüsseln mit: %1</translation>
    </message>
    <message>
        <source>The file that the API server gets with --encryption-provider-config</source>
        <translation>Die Datei, die der API-Server mit --encryption-provider-config erhält</translation>
    </message>
    <message>
        <source>Its keys stay in memory until the tab is closed.</source>
        <translation>Ihre Schlüssel bleiben im Arbeitsspeicher, bis der Tab geschlossen wird.</translation>
    </message>
    <message>
        <source>Choose an EncryptionConfiguration</source>
        <translation>EncryptionConfiguration wählen</translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointLearning</name>
    <message>
        <source>&amp;Update Endpoints from Member List</source>
        <translation>Endp&amp;unkte aus Member-Liste aktualisieren</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>The member list could not be loaded. %1</source>
        <translation>Die Member-Liste ließ sich nicht laden. %1</translation>
    </message>
    <message>
        <source>All reachable endpoints are already in use.</source>
        <translation>Alle erreichbaren Endpunkte werden bereits genutzt.</translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) added for this session: %1</source>
        <translation>
            <numerusform>%n Endpunkt für diese Sitzung hinzugefügt: %1</numerusform>
            <numerusform>%n Endpunkte für diese Sitzung hinzugefügt: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>A snapshot has no endpoints.</source>
        <translation>Ein Snapshot hat keine Endpunkte.</translation>
    </message>
    <message>
        <source>This session is not connected.</source>
        <translation>Diese Sitzung ist nicht verbunden.</translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointsGroup</name>
    <message>
        <source>SRV domain</source>
        <translation>SRV-Domain</translation>
    </message>
    <message>
        <source>Service name</source>
        <translation>Dienstname</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Base path</source>
        <translation>Basispfad</translation>
    </message>
    <message>
        <source>Version prefix</source>
        <translation>Versionspräfix</translation>
    </message>
    <message>
        <source>Redirects</source>
        <translation>Umleitungen</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Ohne</translation>
    </message>
    <message>
        <source>As in the SRV records</source>
        <translation>Wie in den SRV-Einträgen</translation>
    </message>
    <message>
        <source>Always (https)</source>
        <translation>Immer (https)</translation>
    </message>
    <message>
        <source>Never (http)</source>
        <translation>Nie (http)</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>Automatisch erkennen</translation>
    </message>
    <message>
        <source>v3</source>
        <translation>v3</translation>
    </message>
    <message>
        <source>v2</source>
        <translation>v2</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>To any host, without the password</source>
        <translation>Zu jedem Host, ohne Passwort</translation>
    </message>
    <message>
        <source>SRV &amp;domain:</source>
        <translation>SRV-&amp;Domain:</translation>
    </message>
    <message>
        <source>&amp;Service name:</source>
        <translation>Dienst&amp;name:</translation>
    </message>
    <message>
        <source>E&amp;ncrypted:</source>
        <translation>&amp;Verschlüsselt:</translation>
    </message>
    <message>
        <source>&amp;API:</source>
        <translation>&amp;API:</translation>
    </message>
    <message>
        <source>&amp;Base path:</source>
        <translation>&amp;Basispfad:</translation>
    </message>
    <message>
        <source>&amp;Version prefix:</source>
        <translation>Versions&amp;präfix:</translation>
    </message>
    <message>
        <source>&amp;Redirects:</source>
        <translation>&amp;Umleitungen:</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <comment>what is wrong there</comment>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>%1 must start with “/”.</source>
        <comment>base path or version prefix</comment>
        <translation>%1 muss mit „/“ beginnen.</translation>
    </message>
    <message>
        <source>%1 must be a path like /etcd, without spaces, “?” or “#”.</source>
        <comment>base path or version prefix</comment>
        <translation>%1 muss ein Pfad wie /etcd sein, ohne Leerzeichen, „?“ oder „#“.</translation>
    </message>
    <message>
        <source>One per line: host, host:port or URL. Default port: 2379. With any TLS setting, the default is https://.</source>
        <translation>Einer je Zeile: Host, Host:Port oder URL. Standardport: 2379. Mit einer TLS-Einstellung ist https:// der Standard.</translation>
    </message>
    <message>
        <source>Finds more endpoints through DNS, for example _etcd-client-ssl._tcp. With any TLS setting, they always use https://.</source>
        <translation>Findet weitere Endpunkte per DNS, z. B. _etcd-client-ssl._tcp. Mit einer TLS-Einstellung gilt für sie immer https://.</translation>
    </message>
    <message>
        <source>Only needed if a proxy serves the cluster below a path.</source>
        <translation>Nur nötig, wenn ein Proxy den Cluster unter einem Pfad anbietet.</translation>
    </message>
    <message>
        <source>Replaces /v2, as in python-etcd.</source>
        <translation>Ersetzt /v2, wie in python-etcd.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Only to this connection&apos;s addresses</source>
        <translation>Nur zu den Adressen dieser Verbindung</translation>
    </message>
    <message>
        <source>DNS and API</source>
        <translation>DNS und API</translation>
    </message>
    <message>
        <source>Enter an address, or an SRV domain under “DNS and API”.</source>
        <translation>Geben Sie eine Adresse ein, oder unter „DNS und API“ eine SRV-Domain.</translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation>&amp;Adresse:</translation>
    </message>
</context>
<context>
    <name>etcdscope::EnvironmentBadge</name>
    <message>
        <source>Environment: %1</source>
        <translation>Umgebung: %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventModel</name>
    <message>
        <source>created</source>
        <translation>angelegt</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>compare-and-swap</source>
        <translation>Compare-and-Swap</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>compare-and-delete</source>
        <translation>Compare-and-Delete</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>missed</source>
        <translation>verpasst</translation>
    </message>
    <message>
        <source>The cluster&apos;s data was replaced</source>
        <translation>Die Daten des Clusters wurden ersetzt</translation>
    </message>
    <message>
        <source>Changes %1 to %2 are missing</source>
        <translation>Änderungen %1 bis %2 fehlen</translation>
    </message>
    <message>
        <source>Events before this were not recorded</source>
        <translation>Frühere Ereignisse wurden nicht aufgezeichnet</translation>
    </message>
    <message>
        <source>had lease %1</source>
        <translation>hatte Lease %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>Lease %1</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message>
        <source>v2 %1</source>
        <translation>v2 %1</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>war %1</translation>
    </message>
    <message>
        <source>the same value</source>
        <translation>derselbe Wert</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>data replaced</source>
        <translation>Daten ersetzt</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventPanel</name>
    <message>
        <source>Follow</source>
        <translation>Folgen</translation>
    </message>
    <message>
        <source>Keeps the newest event in view</source>
        <translation>Hält das neueste Ereignis im Blick</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>The cluster no longer had these changes when the watch asked for them. They may or may not concern its keys.</source>
        <translation>Der Cluster hatte diese Änderungen nicht mehr, als der Watch sie anforderte. Ob sie seine Schlüssel betreffen, ist unbekannt.</translation>
    </message>
    <message>
        <source>%1 · %2 older ones dropped</source>
        <translation>%1 · %2 ältere verworfen</translation>
    </message>
    <message>
        <source>previous value not known</source>
        <translation>vorheriger Wert unbekannt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln Ereignis</numerusform>
            <numerusform>%Ln Ereignisse</numerusform>
        </translation>
    </message>
    <message>
        <source>No matching events</source>
        <translation>Keine passenden Ereignisse</translation>
    </message>
    <message>
        <source>Search keys and values</source>
        <translation>Schlüssel, Werte suchen</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln event(s) so far.</source>
        <translation>
            <numerusform>Bisher %Ln Ereignis durchsucht.</numerusform>
            <numerusform>Bisher %Ln Ereignisse durchsucht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Searched the new and the former value of each event.</source>
        <translation>Der neue und der frühere Wert jedes Ereignisses wurden durchsucht.</translation>
    </message>
    <message>
        <source>Not searched yet</source>
        <translation>Noch nicht gesucht</translation>
    </message>
    <message>
        <source>No matches so far</source>
        <translation>Bisher keine Treffer</translation>
    </message>
    <message numerus="yes">
        <source>Stopped after %Ln event(s). Later ones are not searched.</source>
        <translation>
            <numerusform>Nach %Ln Ereignis angehalten. Spätere werden nicht durchsucht.</numerusform>
            <numerusform>Nach %Ln Ereignissen angehalten. Spätere werden nicht durchsucht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Search Again</source>
        <translation>Erneut suchen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
</context>
<context>
    <name>etcdscope::ExactRow</name>
    <message>
        <source>Open the folder</source>
        <translation>Ordner öffnen:</translation>
    </message>
    <message>
        <source>Open the exact key</source>
        <translation>Genau diesen Schlüssel öffnen:</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>open the exact key, its name</comment>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::ExpiryPanel</name>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Remove TTL</source>
        <translation>TTL entfernen</translation>
    </message>
    <message>
        <source>Refresh TTL</source>
        <translation>TTL erneuern</translation>
    </message>
    <message>
        <source>Keep refreshing while open</source>
        <translation>Erneuern, solange geöffnet</translation>
    </message>
    <message>
        <source>Removes the TTL, so it no longer expires</source>
        <translation>Entfernt die TTL, sodass nichts mehr abläuft</translation>
    </message>
    <message>
        <source>Restarts the TTL without notifying watchers</source>
        <translation>Startet die TTL neu, ohne Watcher zu benachrichtigen</translation>
    </message>
    <message>
        <source>Refreshes after each third of the TTL until you open something else</source>
        <translation>Erneuert nach jedem Drittel der TTL, bis Sie etwas anderes öffnen</translation>
    </message>
    <message>
        <source>At %1 by this computer&apos;s clock</source>
        <translation>Zeitpunkt laut Uhr dieses Rechners: %1</translation>
    </message>
    <message>
        <source>It is being saved.</source>
        <translation>Wird gerade gespeichert.</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Set TTL</source>
        <translation>TTL setzen</translation>
    </message>
    <message>
        <source>Stages the change of the TTL instead of writing it</source>
        <translation>Merkt die Änderung der TTL vor, statt sie zu schreiben</translation>
    </message>
</context>
<context>
    <name>etcdscope::ExportPage</name>
    <message>
        <source>JSON Lines</source>
        <translation>JSON Lines</translation>
    </message>
    <message>
        <source>YAML of decoded values</source>
        <translation>YAML mit dekodierten Werten</translation>
    </message>
    <message>
        <source>CSV of decoded values</source>
        <translation>CSV mit dekodierten Werten</translation>
    </message>
    <message>
        <source>etcdctl script</source>
        <translation>etcdctl-Skript</translation>
    </message>
    <message>
        <source>A shell script that puts the exact bytes, with new leases. It overwrites keys without comparing them.</source>
        <translation>Ein Shell-Skript, das die exakten Bytes mit neuen Leases schreibt. Es überschreibt Schlüssel, ohne sie zu vergleichen.</translation>
    </message>
    <message>
        <source>F&amp;rom</source>
        <translation>V&amp;on</translation>
    </message>
    <message>
        <source>&amp;Prefix</source>
        <translation>&amp;Präfix</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>F&amp;ormat</source>
        <translation>&amp;Format</translation>
    </message>
    <message>
        <source>Only you can read the file. It has no address, user or password of the connection.</source>
        <translation>Nur Sie können die Datei lesen. Sie enthält weder Adresse noch Benutzer oder Passwort der Verbindung.</translation>
    </message>
    <message>
        <source>Keys that this session does not show are left out.</source>
        <translation>Schlüssel, die diese Sitzung nicht zeigt, werden ausgelassen.</translation>
    </message>
    <message>
        <source>Export Keys</source>
        <translation>Schlüssel exportieren</translation>
    </message>
    <message>
        <source>Exporting: %1</source>
        <translation>Export läuft: %1</translation>
    </message>
    <message>
        <source>The export was stopped. No file was written.</source>
        <translation>Der Export wurde gestoppt. Es wurde keine Datei geschrieben.</translation>
    </message>
    <message>
        <source>%1 was not written. %2</source>
        <translation>%1 wurde nicht geschrieben. %2</translation>
    </message>
    <message>
        <source>Exported %1 at %2 to %3 (%4). %5</source>
        <translation>%1 bei %2 nach %3 exportiert (%4). %5</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>First keys</source>
        <translation>Erste Schlüssel</translation>
    </message>
    <message>
        <source>Count Again</source>
        <translation>Erneut zählen</translation>
    </message>
    <message>
        <source>Counting the keys…</source>
        <translation>Schlüssel werden gezählt…</translation>
    </message>
    <message>
        <source>Stop Counting</source>
        <translation>Zählen beenden</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Empty directories are exported in addition to the keys.</source>
        <translation>Leere Verzeichnisse werden zusätzlich zu den Schlüsseln exportiert.</translation>
    </message>
    <message>
        <source>slot %1 · %2</source>
        <translation>Slot %1 · %2</translation>
    </message>
    <message>
        <source>One line per key, with its exact bytes and its TTL. An import restores both.</source>
        <translation>Eine Zeile je Schlüssel mit seinen genauen Bytes und seiner TTL. Ein Import stellt beides wieder her.</translation>
    </message>
    <message>
        <source>Folder of files</source>
        <translation>Ordner mit Dateien</translation>
    </message>
    <message>
        <source>One file per key, with its exact bytes, for example for git. The names are without the prefix. Leases and TTLs are not kept.</source>
        <translation>Eine Datei je Schlüssel mit seinen genauen Bytes, etwa für git. Die Namen sind ohne Präfix. Leases und TTLs bleiben nicht erhalten.</translation>
    </message>
    <message>
        <source>For reading. Only values that are text can be imported again.</source>
        <translation>Zum Lesen. Nur Textwerte lassen sich wieder importieren.</translation>
    </message>
    <message>
        <source>For a spreadsheet. A text that looks like a formula gets an apostrophe in front. Only values that are text can be imported again.</source>
        <translation>Für eine Tabellenkalkulation. Ein Text, der wie eine Formel aussieht, erhält vorn einen Apostroph. Nur Textwerte lassen sich wieder importieren.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Change Files</source>
        <translation>Dateien ändern</translation>
    </message>
    <message>
        <source>First files</source>
        <translation>Erste Dateien</translation>
    </message>
    <message>
        <source>Only you can read the files that are written.</source>
        <translation>Nur Sie können die geschriebenen Dateien lesen.</translation>
    </message>
    <message>
        <source>For plain names, add “/” to the prefix.</source>
        <translation>Für einfache Namen hängen Sie „/“ an das Präfix an.</translation>
    </message>
    <message>
        <source>Empty directories are left out.</source>
        <translation>Leere Verzeichnisse werden ausgelassen.</translation>
    </message>
    <message>
        <source>Keep Files</source>
        <translation>Dateien behalten</translation>
    </message>
    <message>
        <source>Comparing with the folder: %1</source>
        <translation>Vergleich mit dem Ordner: %1</translation>
    </message>
    <message>
        <source>The export to %1 was stopped. %2</source>
        <translation>Der Export nach %1 wurde gestoppt. %2</translation>
    </message>
    <message>
        <source>The folder would have more than the limit of %1 files and folders.</source>
        <translation>Der Ordner hätte mehr als die erlaubten %1 Dateien und Ordner.</translation>
    </message>
    <message>
        <source>The export to %1 has failed. %2 %3</source>
        <translation>Der Export nach %1 ist fehlgeschlagen. %2 %3</translation>
    </message>
    <message>
        <source>Exported %1 at %2 to %3. %4 %5</source>
        <translation>%1 bei %2 nach %3 exportiert. %4 %5</translation>
    </message>
    <message>
        <source>To count the keys that match, the values have to be read.</source>
        <translation>Um die Treffer zu zählen, müssen die Werte gelesen werden.</translation>
    </message>
    <message>
        <source>Count the Keys</source>
        <translation>Schlüssel zählen</translation>
    </message>
    <message>
        <source>Kubernetes manifests</source>
        <translation>Kubernetes-Manifeste</translation>
    </message>
    <message>
        <source>For kubectl apply: each object without what its cluster has assigned. Secrets are written decrypted, with their values. Other keys are left out.</source>
        <translation>Für kubectl apply: jedes Objekt ohne das, was sein Cluster vergeben hat. Secrets werden entschlüsselt mit ihren Werten geschrieben. Andere Schlüssel werden ausgelassen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::FieldSheet</name>
    <message>
        <source>Fill in the field first.</source>
        <translation>Füllen Sie zuerst das Feld aus.</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>Ihre Eingabe „%1“ bleibt erhalten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::FileField</name>
    <message>
        <source>Choose a file: %1</source>
        <comment>what for</comment>
        <translation>Datei wählen: %1</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Clear the path</source>
        <translation>Pfad leeren</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Ordner wählen</translation>
    </message>
    <message>
        <source>Certificates and keys (*.pem *.crt *.cer *.der *.key *.p8 *.p12 *.pfx *.p7b)</source>
        <translation>Zertifikate und Schlüssel (*.pem *.crt *.cer *.der *.key *.p8 *.p12 *.pfx *.p7b)</translation>
    </message>
</context>
<context>
    <name>etcdscope::FileOpener</name>
    <message>
        <source>The file %1 does not exist.</source>
        <translation>Die Datei %1 existiert nicht.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>%1 is not a file. In the data folder of a member, choose member/snap/db.</source>
        <translation>%1 ist keine Datei. Wählen Sie member/snap/db im Datenordner eines Members.</translation>
    </message>
    <message>
        <source>A running etcd has locked %1. Stop that member, or save a snapshot of it and open that.</source>
        <translation>Ein laufendes etcd hat %1 gesperrt. Stoppen Sie diesen Member, oder speichern Sie einen Snapshot davon und öffnen Sie den.</translation>
    </message>
    <message>
        <source>%1 is not a snapshot of etcd 3. If it is compressed, unpack it first.</source>
        <translation>%1 ist kein Snapshot von etcd 3. Falls die Datei komprimiert ist, entpacken Sie sie zuerst.</translation>
    </message>
    <message>
        <source>%1 is a bbolt database, but not one of etcd.</source>
        <translation>%1 ist eine bbolt-Datenbank, aber keine von etcd.</translation>
    </message>
    <message>
        <source>%1 is incomplete: the end of the file is missing.</source>
        <translation>%1 ist unvollständig: Das Dateiende fehlt.</translation>
    </message>
    <message>
        <source>%1 changed while it was read. Open it again when it is complete.</source>
        <translation>%1 hat sich beim Lesen geändert. Öffnen Sie die Datei erneut, wenn sie vollständig ist.</translation>
    </message>
    <message>
        <source>%1 is damaged and cannot be opened.</source>
        <translation>%1 ist beschädigt und lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>%1 is a write-ahead log of etcd, which Etcdscope cannot read. To see the keys, open the member&apos;s data directory.</source>
        <translation>%1 ist ein Write-Ahead-Log von etcd. Etcdscope kann es nicht lesen. Die Schlüssel sehen Sie, wenn Sie das Datenverzeichnis des Members öffnen.</translation>
    </message>
    <message>
        <source>%1 is a log of etcd, which Etcdscope cannot show.</source>
        <translation>%1 ist ein Log von etcd. Etcdscope kann es nicht anzeigen.</translation>
    </message>
    <message>
        <source>%1 is a certificate or a key. Choose it on the TLS page of a connection.</source>
        <translation>%1 ist ein Zertifikat oder ein privater Schlüssel. Wählen Sie die Datei in einer Verbindung unter TLS.</translation>
    </message>
    <message>
        <source>%1 is not a data directory of etcd 3: it has no file member/snap/db.</source>
        <translation>%1 ist kein Datenverzeichnis von etcd 3: Die Datei member/snap/db fehlt.</translation>
    </message>
    <message>
        <source>Drop one file at a time.</source>
        <translation>Legen Sie immer nur eine Datei ab.</translation>
    </message>
    <message>
        <source>Open a File</source>
        <translation>Datei öffnen</translation>
    </message>
    <message>
        <source>%1 is a recording of a watch. Open any cluster, or the playground, to replay it. That writes nothing.</source>
        <translation>%1 ist die Aufzeichnung eines Watch. Öffnen Sie einen Cluster oder die Spielwiese, um sie abzuspielen. Dabei wird nichts geschrieben.</translation>
    </message>
    <message>
        <source>%1 is compressed, and no snapshot or file of keys was found in it. Unpack it, and open what is in it.</source>
        <translation>%1 ist komprimiert, und darin fand sich kein Snapshot und keine Datei mit Schlüsseln. Entpacken Sie die Datei und öffnen Sie den Inhalt.</translation>
    </message>
    <message>
        <source>%1 is an export as a script, which cannot be imported. Run it in a shell.</source>
        <translation>%1 ist ein Export als Skript und lässt sich nicht importieren. Führen Sie es in einer Shell aus.</translation>
    </message>
    <message>
        <source>%1 is not a snapshot, a recording, or a file of keys or connections.</source>
        <translation>%1 ist kein Snapshot, keine Aufzeichnung und keine Datei mit Schlüsseln oder Verbindungen.</translation>
    </message>
    <message>
        <source>%1 is a file of keys. Open the cluster to import it into. You will see a preview first.</source>
        <translation>%1 ist eine Datei mit Schlüsseln. Öffnen Sie den Cluster, in den sie importiert werden soll. Sie sehen zuerst eine Vorschau.</translation>
    </message>
    <message>
        <source>%1 is not a data directory of etcd. To import its files as keys, open a cluster. You will see a preview first.</source>
        <translation>%1 ist kein Datenverzeichnis von etcd. Um die Dateien darin als Schlüssel zu importieren, öffnen Sie einen Cluster. Sie sehen zuerst eine Vorschau.</translation>
    </message>
    <message>
        <source>Open a Folder</source>
        <translation>Ordner öffnen</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>files</comment>
        <translation>
            <numerusform>%1 und %n weitere</numerusform>
            <numerusform>%1 und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Unpacked, %1 does not fit into the %2 that are free in %3.</source>
        <comment>a file, a size, a folder</comment>
        <translation>Entpackt passt %1 nicht in die %2, die in %3 frei sind.</translation>
    </message>
    <message>
        <source>Unpacked, %1 takes %2, but only %3 are free in %4.</source>
        <comment>a file, two sizes, a folder</comment>
        <translation>Entpackt braucht %1 %2, aber in %4 sind nur %3 frei.</translation>
    </message>
    <message>
        <source>Etcdscope leaves %1 free. Make room, or set TMPDIR to a folder on a larger disk.</source>
        <translation>Etcdscope lässt %1 frei. Schaffen Sie Platz, oder setzen Sie TMPDIR auf einen Ordner eines größeren Datenträgers.</translation>
    </message>
    <message>
        <source>%1 contains no snapshot of etcd 3.</source>
        <translation>%1 enthält keinen Snapshot von etcd 3.</translation>
    </message>
    <message>
        <source>%1 contains no snapshot of etcd 3, only %2.</source>
        <comment>an archive, files</comment>
        <translation>%1 enthält keinen Snapshot von etcd 3, nur %2.</translation>
    </message>
    <message>
        <source>%1 contains several databases: %2. Unpack the one that you want, and open it.</source>
        <translation>%1 enthält mehrere Datenbanken: %2. Entpacken und öffnen Sie die gewünschte.</translation>
    </message>
    <message>
        <source>%1 is encrypted. Unpack it with its password, and open the snapshot.</source>
        <translation>%1 ist verschlüsselt. Entpacken Sie die Datei mit ihrem Passwort, und öffnen Sie den Snapshot.</translation>
    </message>
    <message>
        <source>%1 is compressed in a way that Etcdscope cannot read. Unpack it first.</source>
        <translation>%1 ist auf eine Art komprimiert, die Etcdscope nicht lesen kann. Entpacken Sie die Datei zuerst.</translation>
    </message>
    <message>
        <source>%1 cannot be unpacked into %2.</source>
        <comment>a file; a folder and why</comment>
        <translation>%1 lässt sich nicht entpacken nach %2.</translation>
    </message>
    <message>
        <source>%1 is compressed with %2, which Etcdscope does not read. Unpack it, and open what is in it.</source>
        <comment>a file, xz or gzip + gzip</comment>
        <translation>%1 ist mit %2 komprimiert, was Etcdscope nicht liest. Entpacken Sie die Datei und öffnen Sie den Inhalt.</translation>
    </message>
    <message>
        <source>%1 has the keys with which Kubernetes encrypts objects. Open the cluster or the snapshot first, and then this file again.</source>
        <translation>%1 enthält die Schlüssel, mit denen Kubernetes Objekte verschlüsselt. Öffnen Sie zuerst den Cluster oder den Snapshot und dann erneut diese Datei.</translation>
    </message>
</context>
<context>
    <name>etcdscope::FilterField</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
</context>
<context>
    <name>etcdscope::FindBar</name>
    <message>
        <source>Match case</source>
        <translation>Groß/klein beachten</translation>
    </message>
    <message>
        <source>Find in value</source>
        <translation>Im Wert suchen</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation>Voriger Treffer (Umschalt+F3)</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation>Nächster Treffer (F3)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
</context>
<context>
    <name>etcdscope::FindingList</name>
    <message>
        <source>Show fewer</source>
        <translation>Weniger</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
</context>
<context>
    <name>etcdscope::FolderPage</name>
    <message>
        <source>More actions for the table</source>
        <translation>Weitere Aktionen für die Tabelle</translation>
    </message>
    <message>
        <source>Slot %1</source>
        <translation>Slot %1</translation>
    </message>
    <message>
        <source>Other Slot…</source>
        <translation>Anderer Slot…</translation>
    </message>
    <message>
        <source>Typed Table</source>
        <translation>Typisierte Tabelle</translation>
    </message>
    <message>
        <source>Slot</source>
        <translation>Slot</translation>
    </message>
    <message>
        <source>%1 rows match</source>
        <translation>%1 Zeilen passen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 key</source>
        <translation>%1 Schlüssel</translation>
    </message>
    <message>
        <source>%1 keys</source>
        <translation>%1 Schlüssel</translation>
    </message>
    <message>
        <source>%1 of them in subfolders</source>
        <translation>davon %1 in Unterordnern</translation>
    </message>
    <message>
        <source>%1 of them in the table</source>
        <translation>davon %1 in der Tabelle</translation>
    </message>
    <message>
        <source>values %1</source>
        <translation>Werte %1</translation>
    </message>
    <message>
        <source>%1 with a lease</source>
        <translation>%1 mit Lease</translation>
    </message>
    <message>
        <source>newest value %1</source>
        <translation>neuester Wert %1</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>reading…</source>
        <translation>liest…</translation>
    </message>
</context>
<context>
    <name>etcdscope::FolderPlanView</name>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Was passiert</translation>
    </message>
    <message>
        <source>&amp;Delete the files that have no key</source>
        <translation>Dateien ohne Schlüssel &amp;löschen</translation>
    </message>
    <message>
        <source>Files in the folder</source>
        <translation>Dateien im Ordner</translation>
    </message>
    <message>
        <source>%1 has files already.</source>
        <translation>%1 enthält schon Dateien.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) will be created.</source>
        <translation>
            <numerusform>%Ln Datei wird angelegt.</numerusform>
            <numerusform>%Ln Dateien werden angelegt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) with other content will be overwritten.</source>
        <translation>
            <numerusform>%Ln Datei mit anderem Inhalt wird überschrieben.</numerusform>
            <numerusform>%Ln Dateien mit anderem Inhalt werden überschrieben.</numerusform>
        </translation>
    </message>
    <message>
        <source>No file needs to be written.</source>
        <translation>Keine Datei muss geschrieben werden.</translation>
    </message>
    <message numerus="yes">
        <source>There is no key for %Ln file(s).</source>
        <translation>
            <numerusform>Zu %Ln Datei gibt es keinen Schlüssel.</numerusform>
            <numerusform>Zu %Ln Dateien gibt es keinen Schlüssel.</numerusform>
        </translation>
    </message>
    <message>
        <source>Changes to files cannot be undone here.</source>
        <translation>Änderungen an Dateien lassen sich hier nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>will be overwritten</source>
        <translation>wird überschrieben</translation>
    </message>
    <message>
        <source>no key, will be deleted</source>
        <translation>kein Schlüssel, wird gelöscht</translation>
    </message>
    <message>
        <source>no key, stays</source>
        <translation>kein Schlüssel, bleibt</translation>
    </message>
    <message numerus="yes">
        <source>Wrote %Ln file(s).</source>
        <translation>
            <numerusform>%Ln Datei geschrieben.</numerusform>
            <numerusform>%Ln Dateien geschrieben.</numerusform>
        </translation>
    </message>
    <message>
        <source>No file needed to be written.</source>
        <translation>Keine Datei musste geschrieben werden.</translation>
    </message>
    <message numerus="yes">
        <source>Deleted %Ln file(s).</source>
        <translation>
            <numerusform>%Ln Datei gelöscht.</numerusform>
            <numerusform>%Ln Dateien gelöscht.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kept %Ln file(s) without a key.</source>
        <translation>
            <numerusform>%Ln Datei ohne Schlüssel behalten.</numerusform>
            <numerusform>%Ln Dateien ohne Schlüssel behalten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) that disappeared during the export.</source>
        <translation>
            <numerusform>%Ln Schlüssel ausgelassen, der während des Exports verschwand.</numerusform>
            <numerusform>%Ln Schlüssel ausgelassen, die während des Exports verschwanden.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left %Ln link(s) or special file(s) alone.</source>
        <translation>
            <numerusform>%Ln Link oder Spezialdatei blieb unberührt.</numerusform>
            <numerusform>%Ln Links oder Spezialdateien blieben unberührt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The files do not have the TTL of %Ln key(s).</source>
        <translation>
            <numerusform>Die TTL von %Ln Schlüssel steht nicht in den Dateien.</numerusform>
            <numerusform>Die TTL von %Ln Schlüsseln steht nicht in den Dateien.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln empty directories.</source>
        <translation>
            <numerusform>%Ln leeres Verzeichnis ausgelassen.</numerusform>
            <numerusform>%Ln leere Verzeichnisse ausgelassen.</numerusform>
        </translation>
    </message>
    <message>
        <source>No file was changed.</source>
        <translation>Keine Datei wurde geändert.</translation>
    </message>
    <message>
        <source>Files written: %1 of %2.</source>
        <translation>Geschriebene Dateien: %1 von %2.</translation>
    </message>
    <message>
        <source>Each file is whole, and the others are as before. Export again to complete the folder.</source>
        <translation>Jede Datei ist vollständig, die übrigen sind unverändert. Exportieren Sie erneut, um den Ordner zu vervollständigen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::FormKeys</name>
    <message>
        <source>Discard what you typed?</source>
        <translation>Ihre Eingaben verwerfen?</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>Weiter bearbeiten</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
</context>
<context>
    <name>etcdscope::FormatDialog</name>
    <message>
        <source>Schema file</source>
        <translation>Schemadatei</translation>
    </message>
    <message>
        <source>Format for a Key Pattern</source>
        <translation>Format für ein Schlüsselmuster</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>&amp;Schlüssel</translation>
    </message>
    <message>
        <source>&amp;Format</source>
        <translation>&amp;Format</translation>
    </message>
    <message>
        <source>&amp;Schema file</source>
        <translation>Schema&amp;datei</translation>
    </message>
    <message>
        <source>&amp;Message or table</source>
        <translation>&amp;Message oder Table</translation>
    </message>
    <message>
        <source>Remove Rule</source>
        <translation>Regel entfernen</translation>
    </message>
    <message>
        <source>Detect</source>
        <translation>Erkennen</translation>
    </message>
    <message>
        <source>.proto file or descriptor set</source>
        <translation>.proto-Datei oder Descriptor-Set</translation>
    </message>
    <message>
        <source>.fbs or .bfbs file</source>
        <translation>.fbs- oder .bfbs-Datei</translation>
    </message>
    <message>
        <source>Only for Protobuf and FlatBuffers</source>
        <translation>Nur für Protobuf und FlatBuffers</translation>
    </message>
    <message>
        <source>Reading the schema…</source>
        <translation>Schema wird gelesen…</translation>
    </message>
    <message>
        <source>This pattern does not match %1.</source>
        <translation>Dieses Muster passt nicht zu %1.</translation>
    </message>
    <message>
        <source>Save Rule</source>
        <translation>Regel speichern</translation>
    </message>
    <message>
        <source>* matches any characters. If several rules match, the most specific one wins. Rules are saved for this connection and change no value.</source>
        <translation>* steht für beliebige Zeichen. Passen mehrere Regeln, gilt die genaueste. Regeln werden für diese Verbindung gespeichert und ändern keinen Wert.</translation>
    </message>
</context>
<context>
    <name>etcdscope::FoundKeys</name>
    <message>
        <source>Enter: open · ↑ ↓: select · Esc: back to the tree</source>
        <translation>Enter: öffnen · ↑ ↓: wählen · Esc: zurück zum Baum</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Namen</translation>
    </message>
    <message>
        <source>Matching keys</source>
        <translation>Passende Schlüssel</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>Keys with matching values</source>
        <translation>Schlüssel mit passenden Werten</translation>
    </message>
</context>
<context>
    <name>etcdscope::GeneralGroup</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>Farbe</translation>
    </message>
    <message>
        <source>Open &amp;read-only</source>
        <translation>Schreib&amp;geschützt öffnen</translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation>Schreibgeschützt öffnen</translation>
    </message>
    <message>
        <source>Open at start&amp;up</source>
        <translation>&amp;Beim Start öffnen</translation>
    </message>
    <message>
        <source>Open at startup</source>
        <translation>Beim Start öffnen</translation>
    </message>
    <message>
        <source>None. Use “/” for subfolders.</source>
        <translation>Keiner. Unterordner mit „/“.</translation>
    </message>
    <message>
        <source>&amp;Colour</source>
        <translation>Fa&amp;rbe</translation>
    </message>
    <message>
        <source>Unsaved edits come back after a restart, and the tree opens at once. The files contain names and some values from the cluster. Only you can read them. Favourites and chosen formats are always kept.</source>
        <translation>Ungespeicherte Änderungen sind nach einem Neustart wieder da, und der Baum öffnet sofort. Die Dateien enthalten Namen und einige Werte aus dem Cluster. Nur Sie können sie lesen. Favoriten und gewählte Formate bleiben immer erhalten.</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>&amp;Folder:</source>
        <translation>&amp;Ordner:</translation>
    </message>
    <message>
        <source>&amp;Environment:</source>
        <translation>&amp;Umgebung:</translation>
    </message>
    <message>
        <source>&amp;Default</source>
        <translation>&amp;Standard</translation>
    </message>
    <message>
        <source>&amp;Red</source>
        <translation>&amp;Rot</translation>
    </message>
    <message>
        <source>&amp;Orange</source>
        <translation>&amp;Orange</translation>
    </message>
    <message>
        <source>&amp;Yellow</source>
        <translation>Ge&amp;lb</translation>
    </message>
    <message>
        <source>&amp;Green</source>
        <translation>&amp;Grün</translation>
    </message>
    <message>
        <source>&amp;Teal</source>
        <translation>&amp;Türkis</translation>
    </message>
    <message>
        <source>&amp;Blue</source>
        <translation>&amp;Blau</translation>
    </message>
    <message>
        <source>&amp;Violet</source>
        <translation>&amp;Violett</translation>
    </message>
    <message>
        <source>Gr&amp;ey</source>
        <translation>Gr&amp;au</translation>
    </message>
    <message>
        <source>&amp;Custom…</source>
        <translation>&amp;Eigene…</translation>
    </message>
    <message>
        <source>&amp;Keep unsaved edits, undo history and key names on disk</source>
        <translation>Änderungen, Rückgängig-Verlauf und Schlüsselnamen auf der Festplatte &amp;behalten</translation>
    </message>
    <message>
        <source>Keep unsaved edits, undo history and key names on disk</source>
        <translation>Änderungen, Rückgängig-Verlauf und Schlüsselnamen auf der Festplatte behalten</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Also keep the &amp;values of Kubernetes Secrets</source>
        <translation>Auch die &amp;Werte von Kubernetes-Secrets behalten</translation>
    </message>
    <message>
        <source>Also keep the values of Kubernetes Secrets</source>
        <translation>Auch die Werte von Kubernetes-Secrets behalten</translation>
    </message>
    <message>
        <source>The files are not encrypted. Without this, edits of a Secret and their undo last until its tab is closed.</source>
        <translation>Die Dateien sind nicht verschlüsselt. Ohne diese Wahl bleiben Änderungen an einem Secret und ihr Rückgängig-Verlauf, bis der Tab geschlossen wird.</translation>
    </message>
</context>
<context>
    <name>etcdscope::GrantSheet</name>
    <message>
        <source>Keep it &amp;alive while this tab is open</source>
        <translation>A&amp;ktiv halten, solange dieser Tab offen ist</translation>
    </message>
    <message>
        <source>New lease in %1</source>
        <translation>Neue Lease in %1</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>Anlegen</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>&amp;ID, hexadecimal</source>
        <translation>&amp;ID, hexadezimal</translation>
    </message>
    <message>
        <source>An ID is a hexadecimal number from 1 to 7fffffffffffffff.</source>
        <translation>Eine ID ist eine Hexadezimalzahl von 1 bis 7fffffffffffffff.</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
</context>
<context>
    <name>etcdscope::GroupedList</name>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::GroupedListModel</name>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::HealthChecks</name>
    <message>
        <source>it is not saved</source>
        <translation>nicht gespeichert</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>Abgemeldet</translation>
    </message>
</context>
<context>
    <name>etcdscope::HexInspector</name>
    <message>
        <source>Little-endian</source>
        <translation>Little-Endian</translation>
    </message>
    <message>
        <source>At byte %1</source>
        <translation>Bei Byte %1</translation>
    </message>
    <message>
        <source>%1 bit: %2 or %3</source>
        <translation>%1 Bit: %2 oder %3</translation>
    </message>
    <message>
        <source>%1 bit: %2</source>
        <translation>%1 Bit: %2</translation>
    </message>
    <message>
        <source>%1 bit float: %2</source>
        <translation>%1-Bit-Float: %2</translation>
    </message>
    <message>
        <source>UUID: %1</source>
        <translation>UUID: %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::HexView</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>A&amp;usschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy as Hex</source>
        <translation>Als Hex &amp;kopieren</translation>
    </message>
    <message>
        <source>Copy as Te&amp;xt</source>
        <translation>Als Te&amp;xt kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>&amp;Alles auswählen</translation>
    </message>
    <message>
        <source>&amp;Insert Mode</source>
        <translation>Einfüge&amp;modus</translation>
    </message>
    <message>
        <source>Value as hex</source>
        <translation>Wert als Hex</translation>
    </message>
    <message>
        <source>Ctrl+Left and Ctrl+Right switch between hex and text. Insert turns insert mode on and off. Tab moves to the next field.</source>
        <translation>Strg+Links und Strg+Rechts wechseln zwischen Hex und Text. Einfg schaltet den Einfügemodus ein und aus. Tab springt zum nächsten Feld.</translation>
    </message>
</context>
<context>
    <name>etcdscope::HiddenKeys</name>
    <message>
        <source>Load</source>
        <translation>Laden</translation>
    </message>
    <message>
        <source>Hidden keys start with “_”. Enter the exact path of their directory to list them.</source>
        <translation>Versteckte Schlüssel beginnen mit „_“. Geben Sie zum Auflisten den genauen Pfad ihres Verzeichnisses ein.</translation>
    </message>
    <message>
        <source>Path of a hidden directory</source>
        <translation>Pfad eines versteckten Verzeichnisses</translation>
    </message>
    <message>
        <source>Hidden keys</source>
        <translation>Versteckte Schlüssel</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Lädt…</translation>
    </message>
    <message>
        <source>“%1” could not be loaded. %2</source>
        <translation>„%1“ ließ sich nicht laden. %2</translation>
    </message>
    <message>
        <source>%1  (%2)</source>
        <comment>key, time left</comment>
        <translation>%1  (%2)</translation>
    </message>
    <message>
        <source>No keys below “%1”.</source>
        <translation>Keine Schlüssel unter „%1“.</translation>
    </message>
    <message>
        <source>First %1 of %2 at %3. Load again to see changes.</source>
        <translation>Erste %1 von %2 bei %3. Neu laden, um Änderungen zu sehen.</translation>
    </message>
    <message>
        <source>%1 at %2. Load again to see changes.</source>
        <translation>%1 bei %2. Neu laden, um Änderungen zu sehen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImageView</name>
    <message>
        <source>%1 images cannot be shown, because Qt&apos;s plugin for them is missing.</source>
        <translation>%1-Bilder lassen sich nicht anzeigen, weil das Qt-Plugin dafür fehlt.</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 Pixel</translation>
    </message>
    <message>
        <source>This image is too large to show: %1. The limit is %2 megapixels.</source>
        <translation>Dieses Bild ist zu groß zum Anzeigen: %1. Die Grenze liegt bei %2 Megapixeln.</translation>
    </message>
    <message>
        <source>This %1 image is damaged or incomplete.</source>
        <translation>Dieses %1-Bild ist beschädigt oder unvollständig.</translation>
    </message>
    <message>
        <source>%1 · frame 1 of %2</source>
        <translation>%1 · Bild 1 von %2</translation>
    </message>
    <message>
        <source>Value as image</source>
        <translation>Wert als Bild</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportDialog</name>
    <message>
        <source>%1 has no value.</source>
        <translation>%1 hat keinen Wert.</translation>
    </message>
    <message>
        <source>The value of %1 is not valid.</source>
        <translation>Der Wert von %1 ist ungültig.</translation>
    </message>
    <message>
        <source>The value of %1 depends on your shell. Enter the result instead.</source>
        <translation>Der Wert von %1 hängt von Ihrer Shell ab. Geben Sie stattdessen das Ergebnis ein.</translation>
    </message>
    <message>
        <source>An address is not valid.</source>
        <translation>Eine Adresse ist ungültig.</translation>
    </message>
    <message>
        <source>%1 is not a valid address.</source>
        <translation>%1 ist keine gültige Adresse.</translation>
    </message>
    <message>
        <source>Use either http or https for all addresses of a cluster.</source>
        <translation>Verwenden Sie für alle Adressen eines Clusters entweder http oder https.</translation>
    </message>
    <message>
        <source>Verification cannot be turned off. Test the connection and accept the server&apos;s certificate instead.</source>
        <translation>Die Prüfung lässt sich nicht abschalten. Testen Sie stattdessen die Verbindung und akzeptieren Sie das Serverzertifikat.</translation>
    </message>
    <message>
        <source>Enter the full path of the file %1.</source>
        <translation>Geben Sie den vollständigen Pfad der Datei %1 ein.</translation>
    </message>
    <message>
        <source>A closing quote is missing.</source>
        <translation>Ein schließendes Anführungszeichen fehlt.</translation>
    </message>
    <message>
        <source>No connection settings found.</source>
        <translation>Keine Verbindungseinstellungen gefunden.</translation>
    </message>
    <message>
        <source>the user %1</source>
        <translation>der Benutzer %1</translation>
    </message>
    <message>
        <source>a password</source>
        <translation>ein Passwort</translation>
    </message>
    <message>
        <source>a client certificate</source>
        <translation>ein Client-Zertifikat</translation>
    </message>
    <message>
        <source>a certificate authority</source>
        <translation>eine Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>Found: %1</source>
        <translation>Gefunden: %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 existiert bereits.</translation>
    </message>
    <message>
        <source>%1 could not be read and was skipped.</source>
        <translation>%1 war nicht lesbar und wurde übersprungen.</translation>
    </message>
    <message>
        <source>%1: the field %2 could not be read.</source>
        <translation>%1: Das Feld %2 war nicht lesbar.</translation>
    </message>
    <message>
        <source>%1: certificates and keys were not imported. Choose their files in the connection.</source>
        <translation>%1: Zertifikate und Schlüssel wurden nicht importiert. Wählen Sie die Dateien in der Verbindung aus.</translation>
    </message>
    <message>
        <source>%1 was skipped because its kind of tunnel cannot be imported.</source>
        <translation>%1 wurde übersprungen, weil sich diese Art von Tunnel nicht importieren lässt.</translation>
    </message>
    <message>
        <source>%1: the key file of a jump host was not imported. Add the key to your SSH agent, or name it in ~/.ssh/config.</source>
        <translation>%1: Die Schlüsseldatei eines Jump-Hosts wurde nicht importiert. Fügen Sie den Schlüssel Ihrem SSH-Agenten hinzu oder tragen Sie ihn in ~/.ssh/config ein.</translation>
    </message>
    <message>
        <source>%1: test the connection to accept the server&apos;s certificate again.</source>
        <translation>%1: Testen Sie die Verbindung, um das Serverzertifikat erneut zu akzeptieren.</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <comment>remarks</comment>
        <translation>
            <numerusform>und %n weiterer</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses, flags or variables</source>
        <translation>Adressen, Flags oder Variablen</translation>
    </message>
    <message>
        <source>&amp;Fill In</source>
        <translation>&amp;Ausfüllen</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Weiter</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Passphrase of the file</source>
        <translation>Passphrase der Datei</translation>
    </message>
    <message>
        <source>Fill In</source>
        <translation>Ausfüllen</translation>
    </message>
    <message>
        <source>Import Connections</source>
        <translation>Verbindungen importieren</translation>
    </message>
    <message>
        <source>From &amp;Environment Variables</source>
        <translation>Aus &amp;Umgebungsvariablen</translation>
    </message>
    <message>
        <source>From E&amp;xported File…</source>
        <translation>Aus E&amp;xportdatei…</translation>
    </message>
    <message>
        <source>Exports of Etcdscope, dbx, etcd-workbench, TableCraft and TablePro can be read. Their passwords and keys are left out. For etcdkeeper, paste its command line and its cookie etcd-endpoint=… above.</source>
        <translation>Exporte von Etcdscope, dbx, etcd-workbench, TableCraft und TablePro lassen sich lesen, ohne ihre Passwörter und Schlüssel. Für etcdkeeper fügen Sie oben die Befehlszeile und das Cookie etcd-endpoint=… ein.</translation>
    </message>
    <message>
        <source>P&amp;assphrase of the file:</source>
        <translation>P&amp;assphrase der Datei:</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message numerus="yes">
        <source>%n connection(s) imported.</source>
        <translation>
            <numerusform>%n Verbindung importiert.</numerusform>
            <numerusform>%n Verbindungen importiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Connections to other kinds of databases were skipped: %1.</source>
        <translation>Verbindungen zu anderen Datenbanken wurden übersprungen: %1.</translation>
    </message>
    <message>
        <source>This looks like exported connections. Continue imports them.</source>
        <translation>Das sieht nach exportierten Verbindungen aus. „Weiter“ importiert sie.</translation>
    </message>
    <message>
        <source>No ETCDCTL_ variables are set.</source>
        <translation>Es sind keine ETCDCTL_-Variablen gesetzt.</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation>Verbindungen (*.json)</translation>
    </message>
    <message>
        <source>This file is encrypted. Enter the passphrase that you chose in dbx.</source>
        <translation>Diese Datei ist verschlüsselt. Geben Sie die Passphrase ein, die Sie in dbx gewählt haben.</translation>
    </message>
    <message>
        <source>The passphrase is wrong, or the file is damaged.</source>
        <translation>Die Passphrase ist falsch, oder die Datei ist beschädigt.</translation>
    </message>
    <message>
        <source>This kind of encryption is not known. Export the connections without it.</source>
        <translation>Diese Verschlüsselung ist unbekannt. Exportieren Sie die Verbindungen unverschlüsselt.</translation>
    </message>
    <message>
        <source>The JSON is not valid in line %1: %2. Comments and trailing commas are not allowed.</source>
        <translation>Das JSON ist in Zeile %1 ungültig: %2. Kommentare und ein Komma vor einer schließenden Klammer sind nicht erlaubt.</translation>
    </message>
    <message>
        <source>&amp;Paste addresses, an etcdctl command, variables or a server&apos;s settings:</source>
        <translation>Adressen, etcdctl-Befehl, Variablen oder Servereinstellungen &amp;einfügen:</translation>
    </message>
    <message>
        <source>Character &amp;set of the file:</source>
        <translation>&amp;Zeichensatz der Datei:</translation>
    </message>
    <message>
        <source>a token</source>
        <translation>ein Token</translation>
    </message>
    <message>
        <source>Not used: %1</source>
        <translation>Nicht verwendet: %1</translation>
    </message>
    <message numerus="yes">
        <source>Not used: %1 and %n more (point here to see all)</source>
        <comment>words</comment>
        <translation>
            <numerusform>Nicht verwendet: %1 und %n weiteres (alle im Tooltip)</numerusform>
            <numerusform>Nicht verwendet: %1 und %n weitere (alle im Tooltip)</numerusform>
        </translation>
    </message>
    <message>
        <source>The value of %1 depends on your shell: the text does not set %2. Enter the result instead.</source>
        <translation>Der Wert von %1 hängt von Ihrer Shell ab: Der Text setzt %2 nicht. Geben Sie stattdessen das Ergebnis ein.</translation>
    </message>
    <message>
        <source>The value of %1 ends at a blank or a sign of the shell. Put it in quotes if more belongs to it.</source>
        <translation>Der Wert von %1 endet an einem Leerzeichen oder einem Zeichen der Shell. Setzen Sie ihn in Anführungszeichen, wenn mehr dazugehört.</translation>
    </message>
    <message>
        <source>The text does not set %1, which may stand for flags. Enter them instead.</source>
        <translation>Der Text setzt %1 nicht, das für Flags stehen kann. Geben Sie stattdessen diese ein.</translation>
    </message>
    <message>
        <source>The server listens on %1, which is no endpoint. Enter the address of its host.</source>
        <translation>Der Server lauscht auf %1; das ist kein Endpunkt. Geben Sie die Adresse seines Hosts ein.</translation>
    </message>
    <message>
        <source>The text is too long for connection settings.</source>
        <translation>Der Text ist zu lang für Verbindungseinstellungen.</translation>
    </message>
    <message>
        <source>The commands have different endpoints. The last ones were taken.</source>
        <translation>Die Befehle haben verschiedene Endpunkte. Die letzten wurden übernommen.</translation>
    </message>
    <message>
        <source>These are a server&apos;s settings. Its paths and local addresses may not be this computer&apos;s.</source>
        <translation>Das sind Einstellungen eines Servers. Seine Pfade und lokalen Adressen gelten hier vielleicht nicht.</translation>
    </message>
    <message>
        <source>The server asks for a client certificate. Its own certificate was not taken.</source>
        <translation>Der Server verlangt ein Client-Zertifikat. Sein eigenes wurde nicht übernommen.</translation>
    </message>
    <message>
        <source>The text is for a container or another host. Its paths and local addresses may not be this computer&apos;s.</source>
        <translation>Der Text ist für einen Container oder anderen Host. Seine Pfade und lokalen Adressen gelten hier vielleicht nicht.</translation>
    </message>
    <message>
        <source>Lines not used: %1</source>
        <translation>Nicht verwendete Zeilen: %1</translation>
    </message>
    <message>
        <source>These can be read: addresses, etcdctl and curl commands, ETCDCTL_ variables, and the settings of etcd, kube-apiserver and k3s.</source>
        <translation>Lesbar sind: Adressen, etcdctl- und curl-Befehle, ETCDCTL_-Variablen und die Einstellungen von etcd, kube-apiserver und k3s.</translation>
    </message>
    <message>
        <source>No endpoint found. etcdctl&apos;s default is 127.0.0.1:2379.</source>
        <translation>Kein Endpunkt gefunden. Der Standard von etcdctl ist 127.0.0.1:2379.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportOptions</name>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Character set</source>
        <translation>Zeichensatz</translation>
    </message>
    <message>
        <source>Nested values</source>
        <translation>Verschachteltes</translation>
    </message>
    <message>
        <source>A key for each leaf</source>
        <translation>Ein Schlüssel je Blatt</translation>
    </message>
    <message>
        <source>One key for each top-level name</source>
        <translation>Ein Schlüssel je oberstem Namen</translation>
    </message>
    <message>
        <source>Join names with</source>
        <translation>Verbinden mit</translation>
    </message>
    <message>
        <source>Remove apostrophes before formulas</source>
        <translation>Apostrophe vor Formeln entfernen</translation>
    </message>
    <message>
        <source>The values are really empty</source>
        <translation>Die Werte sind wirklich leer</translation>
    </message>
    <message>
        <source>Keys that exist then count as changed, and overwriting empties them.</source>
        <translation>Vorhandene Schlüssel gelten dann als geändert, und Überschreiben leert sie.</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Trennzeichen</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>Kopfzeile</translation>
    </message>
    <message>
        <source>no header</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>The row with the names of the columns. Keys begin below it.</source>
        <translation>Die Zeile mit den Spaltennamen. Darunter beginnen die Schlüssel.</translation>
    </message>
    <message>
        <source>Key column</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value column</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>not recognised</source>
        <translation>nicht erkannt</translation>
    </message>
    <message>
        <source>Backslashes are escapes</source>
        <translation>Backslashes sind Escapes</translation>
    </message>
    <message>
        <source>Keep # and backslashes</source>
        <translation># und Backslashes behalten</translation>
    </message>
</context>
<context>
    <name>etcdscope::ItemPage</name>
    <message>
        <source>More actions for the selection</source>
        <translation>Weitere Aktionen für die Auswahl</translation>
    </message>
</context>
<context>
    <name>etcdscope::JobBar</name>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
</context>
<context>
    <name>etcdscope::JournalPanel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Wiederholen…</translation>
    </message>
    <message>
        <source>What I changed</source>
        <translation>Meine Änderungen</translation>
    </message>
    <message>
        <source>Find a key</source>
        <translation>Schlüssel suchen</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Heute</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Gestern</translation>
    </message>
    <message>
        <source>What you write appears here, and can be undone.</source>
        <translation>Was Sie schreiben, erscheint hier und lässt sich rückgängig machen.</translation>
    </message>
    <message>
        <source>This list and the stage are kept until you close this tab.</source>
        <translation>Diese Liste und Vorgemerktes bleiben, bis Sie den Tab schließen.</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>i %1</source>
        <translation>i %1</translation>
    </message>
    <message>
        <source>The former values are not known</source>
        <translation>Die früheren Werte sind unbekannt</translation>
    </message>
    <message>
        <source>No answer came. The transaction may have run.</source>
        <translation>Keine Antwort. Die Transaktion wurde möglicherweise ausgeführt.</translation>
    </message>
    <message>
        <source>Undo This Key…</source>
        <translation>Für diesen Schlüssel rückgängig…</translation>
    </message>
    <message>
        <source>None of the keys that you changed matches.</source>
        <translation>Keiner der geänderten Schlüssel passt.</translation>
    </message>
    <message>
        <source>Changes of Secrets are kept until you close this tab.</source>
        <translation>Änderungen an Secrets bleiben, bis Sie den Tab schließen.</translation>
    </message>
    <message>
        <source>The values of Secrets were not kept on disk.</source>
        <translation>Die Werte von Secrets wurden nicht auf der Festplatte behalten.</translation>
    </message>
    <message>
        <source>They were too large to keep, were not read, or belong to a Secret.</source>
        <translation>Sie waren zu groß zum Aufbewahren, wurden nicht gelesen oder gehören zu einem Secret.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyActions</name>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>&amp;New Key…</source>
        <translation>&amp;Neuer Schlüssel…</translation>
    </message>
    <message>
        <source>New Key &amp;Here…</source>
        <translation>Neuer Schlüssel &amp;hier…</translation>
    </message>
    <message>
        <source>New D&amp;irectory…</source>
        <translation>Neues Verzei&amp;chnis…</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>&amp;Speichern…</translation>
    </message>
    <message>
        <source>Sta&amp;ge</source>
        <translation>Vor&amp;merken</translation>
    </message>
    <message>
        <source>&amp;Rename…</source>
        <translation>&amp;Umbenennen…</translation>
    </message>
    <message>
        <source>D&amp;uplicate…</source>
        <translation>&amp;Duplizieren…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Ti&amp;me Travel</source>
        <translation>Ze&amp;itreise</translation>
    </message>
    <message>
        <source>&amp;Watch This</source>
        <translation>&amp;Beobachten</translation>
    </message>
    <message>
        <source>Compare With…</source>
        <translation>Vergleichen mit…</translation>
    </message>
    <message>
        <source>Show as Ta&amp;ble</source>
        <translation>Als &amp;Tabelle zeigen</translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation>Schlüssel &amp;kopieren</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>&amp;Wert</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>&amp;Schlüssel</translation>
    </message>
    <message>
        <source>etcdctl &amp;get Command</source>
        <translation>etcdctl-&amp;get-Befehl</translation>
    </message>
    <message>
        <source>etcdctl &amp;put Command</source>
        <translation>etcdctl-&amp;put-Befehl</translation>
    </message>
    <message>
        <source>etcdctl &amp;del Command</source>
        <translation>etcdctl-&amp;del-Befehl</translation>
    </message>
    <message>
        <source>&amp;JSON</source>
        <translation>&amp;JSON</translation>
    </message>
    <message>
        <source>&amp;YAML</source>
        <translation>&amp;YAML</translation>
    </message>
    <message>
        <source>&amp;curl put Command</source>
        <translation>&amp;curl-put-Befehl</translation>
    </message>
    <message>
        <source>G&amp;o put Statement</source>
        <translation>G&amp;o-put-Anweisung</translation>
    </message>
    <message>
        <source>Py&amp;thon put Statement</source>
        <translation>Py&amp;thon-put-Anweisung</translation>
    </message>
    <message>
        <source>&amp;Hex</source>
        <translation>&amp;Hex</translation>
    </message>
    <message>
        <source>&amp;Base64</source>
        <translation>&amp;Base64</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>&amp;Revision</translation>
    </message>
    <message>
        <source>&amp;Index</source>
        <translation>&amp;Index</translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation>We&amp;rt aus Datei laden…</translation>
    </message>
    <message>
        <source>Save Value to &amp;File…</source>
        <translation>Wert in Datei s&amp;peichern…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Copy To…</source>
        <translation>Kopieren nach…</translation>
    </message>
    <message>
        <source>Compare Folder With…</source>
        <translation>Ordner vergleichen mit…</translation>
    </message>
    <message>
        <source>&amp;Expand All Below</source>
        <translation>Alles darunter au&amp;fklappen</translation>
    </message>
    <message>
        <source>C&amp;ollapse All Below</source>
        <translation>Alles darunter &amp;zuklappen</translation>
    </message>
    <message>
        <source>Reload Ke&amp;ys</source>
        <translation>Schlüssel n&amp;eu laden</translation>
    </message>
    <message>
        <source>S&amp;top Loading</source>
        <translation>L&amp;aden stoppen</translation>
    </message>
    <message>
        <source>Load Folders When O&amp;pened</source>
        <translation>&amp;Ordner beim Öffnen laden</translation>
    </message>
    <message>
        <source>Show Hidden &amp;Keys</source>
        <translation>Versteckte Schlüssel zei&amp;gen</translation>
    </message>
    <message>
        <source>The v3 API has no real directories. Create a key below the new path instead.</source>
        <translation>Die v3-API hat keine echten Verzeichnisse. Legen Sie stattdessen einen Schlüssel unter dem neuen Pfad an.</translation>
    </message>
    <message>
        <source>The v3 API has no hidden keys.</source>
        <translation>Die v3-API hat keine versteckten Schlüssel.</translation>
    </message>
    <message>
        <source>&amp;Search Keys</source>
        <translation>Schlüssel &amp;suchen</translation>
    </message>
    <message>
        <source>&amp;Go to Key…</source>
        <translation>Gehe &amp;zu Schlüssel…</translation>
    </message>
    <message>
        <source>Favourites and Recent &amp;Keys…</source>
        <translation>&amp;Favoriten und letzte Schlüssel…</translation>
    </message>
    <message>
        <source>Fav&amp;ourite</source>
        <translation>Fav&amp;orit</translation>
    </message>
    <message>
        <source>Find in &amp;Value</source>
        <translation>Im &amp;Wert suchen</translation>
    </message>
    <message>
        <source>Find &amp;Next in Value</source>
        <translation>&amp;Nächster Treffer im Wert</translation>
    </message>
    <message>
        <source>Find Pr&amp;evious in Value</source>
        <translation>&amp;Voriger Treffer im Wert</translation>
    </message>
    <message>
        <source>T&amp;yped Tables</source>
        <translation>T&amp;ypisierte Tabellen</translation>
    </message>
    <message>
        <source>The v2 API has no binary keys.</source>
        <translation>Die v2-API hat keine binären Schlüssel.</translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation>Werte in der &amp;Liste</translation>
    </message>
    <message>
        <source>No keys are loading.</source>
        <translation>Es werden keine Schlüssel geladen.</translation>
    </message>
    <message>
        <source>No key is selected.</source>
        <translation>Kein Schlüssel ist ausgewählt.</translation>
    </message>
    <message>
        <source>This is a folder, not a key.</source>
        <translation>Das ist ein Ordner, kein Schlüssel.</translation>
    </message>
    <message>
        <source>This key was deleted.</source>
        <translation>Dieser Schlüssel wurde gelöscht.</translation>
    </message>
    <message>
        <source>A snapshot has no server to send a command to.</source>
        <translation>Ein Snapshot hat keinen Server, an den ein Befehl gehen könnte.</translation>
    </message>
    <message>
        <source>These commands only work with the v3 API.</source>
        <translation>Diese Befehle gehen nur mit der v3-API.</translation>
    </message>
    <message>
        <source>The key has a NUL byte. Commands cannot contain it.</source>
        <translation>Der Schlüssel enthält ein NUL-Byte. Befehle können es nicht enthalten.</translation>
    </message>
    <message>
        <source>Select a folder first.</source>
        <translation>Wählen Sie zuerst einen Ordner.</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation>Die v2-API bewahrt keine alten Werte auf.</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>In einem Snapshot ändert sich nichts.</translation>
    </message>
    <message>
        <source>The v2 API cannot do this in one step. Create a new key and delete this one.</source>
        <translation>Die v2-API kann das nicht in einem Schritt. Legen Sie einen neuen Schlüssel an und löschen Sie diesen.</translation>
    </message>
    <message>
        <source>Discard &amp;Edit</source>
        <translation>Änderung &amp;verwerfen</translation>
    </message>
    <message>
        <source>Set &amp;TTL…</source>
        <translation>&amp;TTL setzen…</translation>
    </message>
    <message>
        <source>Search &amp;in Values</source>
        <translation>&amp;In Werten suchen</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema und Schlüsselmuster…</translation>
    </message>
    <message>
        <source>Fit the Key Column</source>
        <translation>Schlüsselspalte anpassen</translation>
    </message>
    <message>
        <source>This is only staged. Apply or discard it in Changes.</source>
        <translation>Das ist nur vorgemerkt. In „Änderungen“ anwenden oder verwerfen.</translation>
    </message>
    <message>
        <source>&amp;Manifest</source>
        <translation>&amp;Manifest</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyBrowser</name>
    <message>
        <source>Ask for a role that can read these keys, then reload (F5).</source>
        <translation>Bitten Sie um eine Rolle, die diese Schlüssel lesen darf, und laden Sie dann neu (F5).</translation>
    </message>
    <message>
        <source>The search is not complete.</source>
        <translation>Die Suche ist nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>Select at most %1 rows, or all of them.</source>
        <translation>Wählen Sie höchstens %1 Zeilen oder alle.</translation>
    </message>
    <message>
        <source>This is not a regular expression.</source>
        <translation>Das ist kein regulärer Ausdruck.</translation>
    </message>
    <message>
        <source>Nothing was copied: some keys are not loaded. Export the results instead.</source>
        <translation>Nichts kopiert: Einige Schlüssel sind nicht geladen. Exportieren Sie die Treffer.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyColumns</name>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Key · %1</source>
        <comment>the environment</comment>
        <translation>Schlüssel · %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>Fit the Key Column</source>
        <translation>Schlüsselspalte anpassen</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyCopier</name>
    <message numerus="yes">
        <source>%n key(s) copied</source>
        <translation>
            <numerusform>%n Schlüssel kopiert</numerusform>
            <numerusform>%n Schlüssel kopiert</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: commands cannot contain NUL bytes</source>
        <translation>Nichts kopiert: Befehle können keine NUL-Bytes enthalten</translation>
    </message>
    <message>
        <source>Command copied</source>
        <translation>Befehl kopiert</translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) copied</source>
        <translation>
            <numerusform>%n Befehl kopiert</numerusform>
            <numerusform>%n Befehle kopiert</numerusform>
        </translation>
    </message>
    <message>
        <source>Command copied, with the lease of the key</source>
        <translation>Befehl kopiert, mit der Lease des Schlüssels</translation>
    </message>
    <message>
        <source>Value copied, %1</source>
        <translation>Wert kopiert, %1</translation>
    </message>
    <message>
        <source>Value copied as hexadecimal, %1: it is not text</source>
        <translation>Wert hexadezimal kopiert, %1: Er ist kein Text</translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied</source>
        <translation>
            <numerusform>%n Wert kopiert</numerusform>
            <numerusform>%n Werte kopiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as JSON</source>
        <translation>
            <numerusform>%n Schlüssel als JSON kopiert</numerusform>
            <numerusform>%n Schlüssel als JSON kopiert</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: the text has more than 32 MiB</source>
        <translation>Nichts kopiert: Der Text hat mehr als 32 MiB</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as YAML</source>
        <translation>
            <numerusform>%n Schlüssel als YAML kopiert</numerusform>
            <numerusform>%n Schlüssel als YAML kopiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as hexadecimal</source>
        <translation>
            <numerusform>%n Wert hexadezimal kopiert</numerusform>
            <numerusform>%n Werte hexadezimal kopiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as Base64</source>
        <translation>
            <numerusform>%n Wert als Base64 kopiert</numerusform>
            <numerusform>%n Werte als Base64 kopiert</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 numbers copied</source>
        <translation>%1 Zahlen kopiert</translation>
    </message>
    <message>
        <source>Nothing was copied: the key no longer exists</source>
        <translation>Nichts kopiert: Der Schlüssel existiert nicht mehr</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>Nichts kopiert. %1</translation>
    </message>
    <message>
        <source>Key copied: %1</source>
        <translation>Schlüssel kopiert: %1</translation>
    </message>
    <message>
        <source>Key copied, with \xNN for special bytes: %1</source>
        <translation>Schlüssel kopiert, mit \xNN für besondere Bytes: %1</translation>
    </message>
    <message>
        <source>Revision copied: %1</source>
        <translation>Revision kopiert: %1</translation>
    </message>
    <message>
        <source>Index copied: %1</source>
        <translation>Index kopiert: %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFinder</name>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Kept query</source>
        <translation>Gemerkte Abfrage</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFooter</name>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Speichert…</translation>
    </message>
    <message>
        <source>This user may not write this key</source>
        <translation>Dieser Benutzer darf diesen Schlüssel nicht schreiben</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Not saved: this user may not write this key</source>
        <translation>Ungespeichert: kein Schreibrecht</translation>
    </message>
    <message>
        <source>Not saved: new key</source>
        <translation>Ungespeichert: neu</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Ungespeichert</translation>
    </message>
    <message>
        <source>Not saved: 1 byte changed</source>
        <translation>Ungespeichert: 1 Byte</translation>
    </message>
    <message>
        <source>Not saved: %1 bytes changed</source>
        <translation>Ungespeichert: %1 Bytes</translation>
    </message>
    <message>
        <source>Not saved, and kept only in this tab</source>
        <translation>Ungespeichert, nur in diesem Tab</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFormat</name>
    <message>
        <source>This key looks like a row of the typed table in slot %1. An edit here changes no index.</source>
        <translation>Dieser Schlüssel sieht aus wie eine Zeile der typisierten Tabelle in Slot %1. Eine Änderung hier ändert keinen Index.</translation>
    </message>
    <message>
        <source>Show as Table</source>
        <translation>Als Tabelle zeigen</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema und Schlüsselmuster…</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHeader</name>
    <message>
        <source>More actions for the key</source>
        <translation>Weitere Aktionen für den Schlüssel</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>created r %1</source>
        <translation>angelegt r %1</translation>
    </message>
    <message>
        <source>modified r %1</source>
        <translation>geändert r %1</translation>
    </message>
    <message>
        <source>Version %1: number of writes since it was created</source>
        <translation>Version %1: Anzahl der Schreibvorgänge seit dem Anlegen</translation>
    </message>
    <message>
        <source>created at index %1</source>
        <translation>angelegt bei Index %1</translation>
    </message>
    <message>
        <source>modified at index %1</source>
        <translation>geändert bei Index %1</translation>
    </message>
    <message>
        <source>Created at %1</source>
        <translation>Angelegt bei %1</translation>
    </message>
    <message>
        <source>Modified at %1</source>
        <translation>Geändert bei %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>Lease %1</translation>
    </message>
    <message>
        <source>Lease %1 (hexadecimal): the key is deleted when the lease expires</source>
        <translation>Lease %1 (hexadezimal): Läuft sie ab, wird der Schlüssel gelöscht</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>keine Lease</translation>
    </message>
    <message>
        <source>TTL %1 s when loaded</source>
        <translation>TTL %1 s beim Laden</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>keine TTL</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>Wert %1</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>Schlüssel %1</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>Schlüssel: %1</translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation>Wert: %1</translation>
    </message>
    <message>
        <source>Copy Key</source>
        <translation>Schlüssel kopieren</translation>
    </message>
    <message>
        <source>Copies the name of the key. Its value is under Copy As.</source>
        <translation>Kopiert den Namen des Schlüssels. Sein Wert steht unter „Kopieren als“.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHistoryPage</name>
    <message>
        <source>Copy Value</source>
        <translation>Wert kopieren</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Zurückholen…</translation>
    </message>
    <message>
        <source>Compared with</source>
        <translation>Verglichen mit</translation>
    </message>
    <message>
        <source>Back to Value</source>
        <translation>Zurück zum Wert</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Verlauf wird gelesen…</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>Der Verlauf ließ sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>versions: %1 in the cluster</source>
        <translation>Versionen: %1 im Cluster</translation>
    </message>
    <message>
        <source>versions: %1 in the snapshot</source>
        <translation>Versionen: %1 im Snapshot</translation>
    </message>
    <message>
        <source>%1 kept on this computer</source>
        <translation>%1 auf diesem Rechner</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 weg</translation>
    </message>
    <message>
        <source>compacted before r %1</source>
        <translation>kompaktiert vor r %1</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values. These are the ones that this program has kept.</source>
        <translation>Die v2-API bewahrt keine alten Werte auf. Diese hier hat das Programm aufbewahrt.</translation>
    </message>
    <message>
        <source>Never changed since r %1.</source>
        <translation>Seit r %1 nie geändert.</translation>
    </message>
    <message>
        <source>If the key was created and deleted earlier, those versions may be missing.</source>
        <translation>Wurde der Schlüssel früher angelegt und gelöscht, können diese Versionen fehlen.</translation>
    </message>
    <message>
        <source>This version could not be read</source>
        <translation>Diese Version ließ sich nicht lesen</translation>
    </message>
    <message>
        <source>by you, %1</source>
        <translation>von Ihnen, %1</translation>
    </message>
    <message>
        <source>seen %1</source>
        <translation>gesehen %1</translation>
    </message>
    <message>
        <source>No version of this key was found</source>
        <translation>Keine Version dieses Schlüssels gefunden</translation>
    </message>
    <message>
        <source>Compacted</source>
        <translation>Kompaktiert</translation>
    </message>
    <message>
        <source>The cluster only knows how many versions there were.</source>
        <translation>Der Cluster weiß nur, wie viele Versionen es gab.</translation>
    </message>
    <message>
        <source>The snapshot only has the number of these versions.</source>
        <translation>Der Snapshot enthält nur die Anzahl dieser Versionen.</translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation>Dieser Benutzer darf diesen Schlüssel nicht schreiben.</translation>
    </message>
    <message>
        <source>The key has this value now.</source>
        <translation>Der Schlüssel hat jetzt diesen Wert.</translation>
    </message>
    <message>
        <source>Restoring writes a new version.</source>
        <translation>Zurückholen schreibt eine neue Version.</translation>
    </message>
    <message>
        <source>Restoring creates the key again.</source>
        <translation>Zurückholen legt den Schlüssel neu an.</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>Lease %1</translation>
    </message>
    <message>
        <source>Only the value is restored: the lease of that time is not known.</source>
        <translation>Nur der Wert wird zurückgeholt: Die damalige Lease ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Restoring removes the lease: the key had none then.</source>
        <translation>Zurückholen entfernt die Lease: Der Schlüssel hatte damals keine.</translation>
    </message>
    <message>
        <source>Value of %1 copied</source>
        <translation>Wert von %1 kopiert</translation>
    </message>
    <message>
        <source>Keys at This Revision</source>
        <translation>Schlüssel bei dieser Revision</translation>
    </message>
    <message>
        <source>Compare with now</source>
        <translation>Gegen jetzt</translation>
    </message>
    <message>
        <source>Compare with previous</source>
        <translation>Gegen vorige</translation>
    </message>
    <message>
        <source>Compare with %1</source>
        <translation>Gegen %1</translation>
    </message>
    <message>
        <source>Only the newest versions were read. For older ones, use “Keys at This Revision”.</source>
        <translation>Nur die neuesten Versionen wurden gelesen. Ältere zeigt „Schlüssel bei dieser Revision“.</translation>
    </message>
    <message>
        <source>Save or discard your edit first.</source>
        <translation>Erst Ihre Änderung speichern oder verwerfen.</translation>
    </message>
    <message>
        <source>Restoring attaches the key to the lease it had then, %1.</source>
        <translation>Zurückholen hängt den Schlüssel an seine damalige Lease %1.</translation>
    </message>
    <message>
        <source>This value is not text. Copy it from the Hex view.</source>
        <translation>Dieser Wert ist kein Text. Kopieren Sie ihn aus der Hex-Ansicht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyLabel</name>
    <message>
        <source>Key %1</source>
        <translation>Schlüssel %1</translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation>Schlüssel &amp;kopieren</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyMessages</name>
    <message>
        <source>Deleted at %1: %2</source>
        <translation>Gelöscht bei %1: %2</translation>
    </message>
    <message>
        <source>Saved at %1: %2</source>
        <translation>Gespeichert bei %1: %2</translation>
    </message>
    <message>
        <source>Not deleted because somebody else changed it: %1</source>
        <translation>Nicht gelöscht, da von jemand anderem geändert: %1</translation>
    </message>
    <message>
        <source>Not saved because somebody else changed it: %1</source>
        <translation>Nicht gespeichert, da von jemand anderem geändert: %1</translation>
    </message>
    <message>
        <source>It is not known whether this key was deleted: %1</source>
        <translation>Es ist unbekannt, ob dieser Schlüssel gelöscht wurde: %1</translation>
    </message>
    <message>
        <source>It is not known whether this key was saved: %1</source>
        <translation>Es ist unbekannt, ob dieser Schlüssel gespeichert wurde: %1</translation>
    </message>
    <message>
        <source>Not deleted. Open the key to see why: %1</source>
        <translation>Nicht gelöscht. Öffnen Sie den Schlüssel, um den Grund zu sehen: %1</translation>
    </message>
    <message>
        <source>Not saved. Open the key to see why: %1</source>
        <translation>Nicht gespeichert. Öffnen Sie den Schlüssel, um den Grund zu sehen: %1</translation>
    </message>
    <message>
        <source>Somebody else changed this key at %1. Your edit, based on %2, is kept.</source>
        <translation>Jemand anderes hat diesen Schlüssel bei %1 geändert. Ihre Änderung auf Basis von %2 bleibt erhalten.</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>This key expired. Your edit is kept, and you can create the key again.</source>
        <translation>Dieser Schlüssel ist abgelaufen. Ihre Änderung bleibt erhalten, und Sie können ihn neu anlegen.</translation>
    </message>
    <message>
        <source>Somebody else deleted this key. Your edit is kept, and you can create the key again.</source>
        <translation>Jemand anderes hat diesen Schlüssel gelöscht. Ihre Änderung bleibt erhalten, und Sie können ihn neu anlegen.</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation>Schreiben erlauben…</translation>
    </message>
    <message>
        <source>Save Again…</source>
        <translation>Erneut speichern…</translation>
    </message>
    <message>
        <source>The key does not exist or could not be read.</source>
        <translation>Der Schlüssel existiert nicht oder war nicht lesbar.</translation>
    </message>
    <message>
        <source>The key has not changed so far.</source>
        <translation>Der Schlüssel ist bisher unverändert.</translation>
    </message>
    <message>
        <source>The key is now at %1.</source>
        <translation>Der Schlüssel steht jetzt bei %1.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so your edit may or may not be saved. %1 Saving again is safe: it only works if the key is still at %2.</source>
        <translation>Der Cluster hat nicht geantwortet; ob Ihre Änderung gespeichert ist, ist unbekannt. %1 Erneutes Speichern ist sicher: Es gelingt nur, wenn der Schlüssel noch bei %2 steht.</translation>
    </message>
    <message>
        <source>Nothing was deleted because somebody else saved %1. It is shown now.</source>
        <translation>Nichts wurde gelöscht, da jemand anderes %1 gespeichert hat. Dieser Stand wird jetzt angezeigt.</translation>
    </message>
    <message>
        <source>Somebody else already deleted this key.</source>
        <translation>Jemand anderes hat diesen Schlüssel bereits gelöscht.</translation>
    </message>
    <message>
        <source>Discard My Edit</source>
        <translation>Meine Änderung verwerfen</translation>
    </message>
    <message>
        <source>Your edit was discarded.</source>
        <translation>Ihre Änderung wurde verworfen.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPage</name>
    <message>
        <source>Loading the value…</source>
        <translation>Wert wird geladen…</translation>
    </message>
    <message>
        <source>This key expired</source>
        <translation>Dieser Schlüssel ist abgelaufen</translation>
    </message>
    <message>
        <source>Expired at %1.</source>
        <translation>Abgelaufen bei %1.</translation>
    </message>
    <message>
        <source>Create Again…</source>
        <translation>Neu anlegen…</translation>
    </message>
    <message>
        <source>This key was deleted</source>
        <translation>Dieser Schlüssel wurde gelöscht</translation>
    </message>
    <message>
        <source>Deleted at %1.</source>
        <translation>Gelöscht bei %1.</translation>
    </message>
    <message>
        <source>This key does not exist</source>
        <translation>Dieser Schlüssel existiert nicht</translation>
    </message>
    <message>
        <source>Not found in %1 at %2.</source>
        <translation>In %1 bei %2 nicht gefunden.</translation>
    </message>
    <message>
        <source>Create Key…</source>
        <translation>Schlüssel anlegen…</translation>
    </message>
    <message>
        <source>This user may not read this key</source>
        <translation>Dieser Benutzer darf diesen Schlüssel nicht lesen</translation>
    </message>
    <message>
        <source>You can still write a new value if the user is allowed to.</source>
        <translation>Sie können trotzdem einen neuen Wert schreiben, sofern der Benutzer das darf.</translation>
    </message>
    <message>
        <source>Write a Value…</source>
        <translation>Wert schreiben…</translation>
    </message>
    <message>
        <source>The value could not be loaded</source>
        <translation>Der Wert ließ sich nicht laden</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>lädt…</translation>
    </message>
    <message>
        <source>expired</source>
        <comment>of a key that is gone</comment>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>existiert nicht</translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation>nicht geladen</translation>
    </message>
    <message>
        <source>Somebody else saved %1. It is shown now</source>
        <translation>Jemand anderes hat %1 gespeichert. Dieser Stand wird jetzt angezeigt</translation>
    </message>
    <message>
        <source>The key is being saved.</source>
        <translation>Der Schlüssel wird gerade gespeichert.</translation>
    </message>
    <message>
        <source>This value is staged. Apply it in Changes.</source>
        <translation>Dieser Wert ist vorgemerkt. Wenden Sie ihn in „Änderungen“ an.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>Confirm or go back to the editor first.</source>
        <translation>Bestätigen Sie zuerst, oder kehren Sie zum Editor zurück.</translation>
    </message>
    <message>
        <source>No value is open.</source>
        <translation>Kein Wert ist geöffnet.</translation>
    </message>
    <message>
        <source>new key</source>
        <translation>neuer Schlüssel</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPanel</name>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation>Kein Schlüssel ausgewählt</translation>
    </message>
    <message>
        <source>Select a key, or press Ctrl+L to enter one.</source>
        <translation>Wählen Sie einen Schlüssel, oder geben Sie mit Strg+L einen ein.</translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation>Neuer Schlüssel…</translation>
    </message>
    <message>
        <source>%1 rows selected</source>
        <translation>%1 Zeilen ausgewählt</translation>
    </message>
    <message>
        <source>You can copy, rename or delete them together.</source>
        <translation>Sie können sie gemeinsam kopieren, umbenennen oder löschen.</translation>
    </message>
    <message>
        <source>Not staged, because another change is staged already: %1.</source>
        <translation>Nicht vorgemerkt, da schon eine andere Änderung vorgemerkt ist: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) staged. Keys created from now on are not included.</source>
        <translation>
            <numerusform>%Ln Änderung vorgemerkt. Ab jetzt angelegte Schlüssel sind nicht enthalten.</numerusform>
            <numerusform>%Ln Änderungen vorgemerkt. Ab jetzt angelegte Schlüssel sind nicht enthalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a bulk operation, how far it is</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPlaces</name>
    <message>
        <source>No favourites. Ctrl+D adds one.</source>
        <translation>Keine Favoriten. Strg+D fügt einen hinzu.</translation>
    </message>
    <message>
        <source>No recent keys.</source>
        <translation>Keine zuletzt geöffneten Schlüssel.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceHead</name>
    <message>
        <source>%1, %2, open</source>
        <translation>%1, %2, offen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1. Click to open.</source>
        <translation>%1. Zum Öffnen klicken.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceView</name>
    <message>
        <source>Too many keys to expand everything</source>
        <translation>Zu viele Schlüssel, um alles aufzuklappen</translation>
    </message>
    <message>
        <source>Created at %1: %2</source>
        <translation>Angelegt bei %1: %2</translation>
    </message>
    <message>
        <source>This key is in no folder</source>
        <translation>Dieser Schlüssel liegt in keinem Ordner</translation>
    </message>
    <message>
        <source>Too many rows are selected</source>
        <translation>Zu viele Zeilen sind ausgewählt</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeDelegate</name>
    <message>
        <source>lock</source>
        <translation>Sperre</translation>
    </message>
    <message>
        <source>election</source>
        <translation>Wahl</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>staged</source>
        <translation>vorgemerkt</translation>
    </message>
    <message>
        <source>%1 · staged changes</source>
        <translation>%1 · vorgemerkte Änderungen</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>folder with 1 key</source>
        <translation>Ordner mit 1 Schlüssel</translation>
    </message>
    <message>
        <source>folder with %1 keys</source>
        <translation>Ordner mit %1 Schlüsseln</translation>
    </message>
    <message>
        <source>contains an unsaved edit</source>
        <translation>enthält eine ungespeicherte Änderung</translation>
    </message>
    <message>
        <source>has an unsaved edit</source>
        <translation>hat eine ungespeicherte Änderung</translation>
    </message>
    <message>
        <source>contains a staged change</source>
        <translation>enthält eine vorgemerkte Änderung</translation>
    </message>
    <message>
        <source>is staged to be deleted or renamed</source>
        <translation>ist zum Löschen oder Umbenennen vorgemerkt</translation>
    </message>
    <message>
        <source>has a staged change</source>
        <translation>hat eine vorgemerkte Änderung</translation>
    </message>
    <message>
        <source>was deleted a moment ago</source>
        <translation>wurde soeben gelöscht</translation>
    </message>
    <message>
        <source>changed a moment ago</source>
        <translation>wurde soeben geändert</translation>
    </message>
    <message>
        <source>expires in %1, at %2</source>
        <translation>läuft in %1 ab (%2)</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>on lease %1</source>
        <translation>an Lease %1</translation>
    </message>
    <message>
        <source>lease not known</source>
        <translation>Lease nicht bekannt</translation>
    </message>
    <message>
        <source>new, staged</source>
        <translation>neu, vorgemerkt</translation>
    </message>
    <message>
        <source>new folder, staged and not written yet</source>
        <translation>neuer Ordner, vorgemerkt und noch nicht geschrieben</translation>
    </message>
    <message>
        <source>new key, staged and not written yet</source>
        <translation>neuer Schlüssel, vorgemerkt und noch nicht geschrieben</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeView</name>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysGroup</name>
    <message>
        <source>Prefixes</source>
        <translation>Präfixe</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Trennzeichen</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Laden</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>Alle Schlüssel</translation>
    </message>
    <message>
        <source>Folders when opened</source>
        <translation>Ordner beim Öffnen</translation>
    </message>
    <message>
        <source>For slow networks and very large clusters, load folders when opened.</source>
        <translation>Bei langsamen Netzen und sehr großen Clustern Ordner erst beim Öffnen laden.</translation>
    </message>
    <message>
        <source>&amp;Prefixes:</source>
        <translation>&amp;Präfixe:</translation>
    </message>
    <message>
        <source>&amp;Separator:</source>
        <translation>T&amp;rennzeichen:</translation>
    </message>
    <message>
        <source>&amp;Load:</source>
        <translation>&amp;Laden:</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>The separator must be one byte, such as / or :</source>
        <translation>Das Trennzeichen muss ein Byte sein, etwa / oder :</translation>
    </message>
    <message>
        <source>One per line. Only keys below them are shown. Leave empty for all keys. Write other bytes as \xNN.</source>
        <translation>Eines je Zeile. Nur Schlüssel darunter werden gezeigt. Leer lassen für alle Schlüssel. Andere Bytes als \xNN schreiben.</translation>
    </message>
    <message>
        <source>Separates folders in keys.</source>
        <translation>Trennt Ordner in Schlüsseln.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysWorkspace</name>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Restore a Namespace…</source>
        <translation>Namespace wiederherstellen…</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found here.</source>
        <translation>Hier wurden keine Kubernetes-Objekte gefunden.</translation>
    </message>
</context>
<context>
    <name>etcdscope::KubernetesQuestion</name>
    <message>
        <source>Kubernetes Objects</source>
        <translation>Kubernetes-Objekte</translation>
    </message>
    <message>
        <source>Write Anyway</source>
        <translation>Trotzdem schreiben</translation>
    </message>
    <message>
        <source>Bypass the Kubernetes API server in %1?</source>
        <translation>Den Kubernetes-API-Server in %1 umgehen?</translation>
    </message>
    <message>
        <source>Click, or press Space. Enter does not confirm.</source>
        <translation>Klicken Sie, oder drücken Sie die Leertaste. Die Eingabetaste bestätigt nicht.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Delete Anyway</source>
        <translation>Trotzdem löschen</translation>
    </message>
</context>
<context>
    <name>etcdscope::LayoutButtons</name>
    <message>
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message>
        <source>Order, groups and columns</source>
        <translation>Sortierung, Gruppen und Spalten</translation>
    </message>
    <message>
        <source>Group by %1</source>
        <translation>Gruppiert nach %1</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>No Groups</source>
        <translation>Keine Gruppen</translation>
    </message>
    <message>
        <source>Sort by</source>
        <translation>Sortieren nach</translation>
    </message>
    <message>
        <source>Descending</source>
        <translation>Absteigend</translation>
    </message>
    <message>
        <source>Another field</source>
        <translation>Anderes Feld</translation>
    </message>
    <message>
        <source>Enter a path such as metadata.name.</source>
        <translation>Geben Sie einen Pfad wie metadata.name ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseChart</name>
    <message>
        <source>Time left</source>
        <translation>Restzeit</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>lowest seen: %1</source>
        <translation>Tiefstwert: %1</translation>
    </message>
    <message>
        <source>Scale: 0 to %1, since %2</source>
        <translation>Skala: 0 bis %1, seit %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseKeyTable</name>
    <message>
        <source>− %1</source>
        <translation>− %1</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>nicht gelesen</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Keys of the lease</source>
        <translation>Schlüssel der Lease</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseNote</name>
    <message>
        <source>Its lease was granted for %1. A snapshot does not have the time left.</source>
        <translation>Seine Lease wurde für %1 angelegt. Ein Snapshot enthält die Restzeit nicht.</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>Lease zeigen</translation>
    </message>
    <message>
        <source>Its lease %1 is not in the snapshot.</source>
        <translation>Seine Lease %1 ist nicht im Snapshot.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePage</name>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>remaining %1</source>
        <translation>noch %1</translation>
    </message>
    <message>
        <source>kept alive by: %1</source>
        <translation>aktiv gehalten: %1</translation>
    </message>
    <message>
        <source>The last values are gone: the cluster has compacted its history since.</source>
        <translation>Die letzten Werte sind weg: Der Cluster hat seinen Verlauf seither kompaktiert.</translation>
    </message>
    <message>
        <source>The keys could not be read. %1</source>
        <translation>Die Schlüssel ließen sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>None of the keys that this tab has loaded ended with this lease.</source>
        <translation>Keiner der in diesem Tab geladenen Schlüssel endete mit dieser Lease.</translation>
    </message>
    <message>
        <source>Deleted with the lease. These are the last values.</source>
        <translation>Mit der Lease gelöscht. Dies sind die letzten Werte.</translation>
    </message>
    <message>
        <source>No key is attached to this lease.</source>
        <translation>An dieser Lease hängt kein Schlüssel.</translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation>In „Sperren“ zeigen</translation>
    </message>
    <message>
        <source>Attach Key…</source>
        <translation>Schlüssel anhängen…</translation>
    </message>
    <message>
        <source>This lease seems to belong to a lock or an election.</source>
        <translation>Diese Lease scheint zu einer Sperre oder Wahl zu gehören.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePanel</name>
    <message>
        <source>Set TTL…</source>
        <translation>TTL setzen…</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>Lease zeigen</translation>
    </message>
    <message>
        <source>Keys to change</source>
        <translation>Zu ändernde Schlüssel</translation>
    </message>
    <message>
        <source>Refreshing stopped: the key has left its lease</source>
        <translation>Erneuern gestoppt: Der Schlüssel hat seine Lease verlassen</translation>
    </message>
    <message>
        <source>Does not expire</source>
        <translation>Läuft nicht ab</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>Läuft in %1 ab</translation>
    </message>
    <message>
        <source>Lease: %1</source>
        <translation>Lease: %1</translation>
    </message>
    <message numerus="yes">
        <source>Its lease holds %Ln other key(s).</source>
        <translation>
            <numerusform>An seiner Lease hängt %Ln weiterer Schlüssel.</numerusform>
            <numerusform>An seiner Lease hängen %Ln weitere Schlüssel.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its lease also holds keys that this user may not read.</source>
        <translation>An seiner Lease hängen auch Schlüssel, die dieser Benutzer nicht lesen darf.</translation>
    </message>
    <message>
        <source>It has a lease of its own.</source>
        <translation>Er hat eine eigene Lease.</translation>
    </message>
    <message>
        <source>This window keeps it alive.</source>
        <translation>Dieses Fenster hält sie aktiv.</translation>
    </message>
    <message>
        <source>Another client renews it, until you change the TTL.</source>
        <translation>Ein anderer Client erneuert sie, bis Sie die TTL ändern.</translation>
    </message>
    <message>
        <source>Nothing was written. This window keeps its lease alive, but a new TTL is a new lease, which would expire. Stop keeping it alive first.</source>
        <translation>Nichts wurde geschrieben. Dieses Fenster hält seine Lease aktiv, aber eine neue TTL ist eine neue Lease, die ablaufen würde. Beenden Sie zuerst das Aktivhalten.</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>Nichts wurde geschrieben. %1</translation>
    </message>
    <message>
        <source>One of the keys belongs to a lock, has just changed, or cannot be read.</source>
        <translation>Einer der Schlüssel gehört zu einer Sperre, wurde gerade geändert oder ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Not staged for %1: see Changes</source>
        <translation>Nicht vorgemerkt für %1: siehe „Änderungen“</translation>
    </message>
    <message>
        <source>Staged for %1</source>
        <translation>Vorgemerkt für %1</translation>
    </message>
    <message>
        <source>TTL removed from %1</source>
        <translation>TTL für %1 entfernt</translation>
    </message>
    <message>
        <source>TTL set for %1</source>
        <translation>TTL für %1 gesetzt</translation>
    </message>
    <message>
        <source>Refreshed to %1</source>
        <translation>Auf %1 erneuert</translation>
    </message>
    <message>
        <source>The refresh was not confirmed. %1</source>
        <translation>Das Erneuern wurde nicht bestätigt. %1</translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation>Erneuern gestoppt</translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation>Wird erneuert, TTL %1</translation>
    </message>
    <message>
        <source>No answer, trying again</source>
        <translation>Keine Antwort, neuer Versuch</translation>
    </message>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation>Erneuern gestoppt. %1</translation>
    </message>
    <message>
        <source>Only this key</source>
        <translation>Nur dieser Schlüssel</translation>
    </message>
    <message>
        <source>All keys of the lease</source>
        <translation>Alle der Lease</translation>
    </message>
    <message>
        <source>Nothing was written. This key is a lock, and must keep its holder&apos;s lease to expire with it.</source>
        <translation>Nichts wurde geschrieben. Dieser Schlüssel ist eine Sperre und muss die Lease seines Inhabers behalten, um mit ihr abzulaufen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasesWorkspace</name>
    <message>
        <source>Keys on it</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Granted for</source>
        <translation>Laufzeit</translation>
    </message>
    <message>
        <source>Remaining</source>
        <translation>Restzeit</translation>
    </message>
    <message>
        <source>Kept alive by</source>
        <translation>Erneuert von</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>Leases</translation>
    </message>
    <message>
        <source>Find a lease by its key or ID</source>
        <translation>Lease nach Schlüssel oder ID suchen</translation>
    </message>
    <message>
        <source>No lease selected</source>
        <translation>Keine Lease ausgewählt</translation>
    </message>
    <message>
        <source>Select a lease to see its keys and its time.</source>
        <translation>Wählen Sie eine Lease, um ihre Schlüssel und Restzeit zu sehen.</translation>
    </message>
    <message>
        <source>The lease %1 is no longer kept alive.</source>
        <translation>Die Lease %1 wird nicht mehr aktiv gehalten.</translation>
    </message>
    <message>
        <source>&amp;New Lease…</source>
        <translation>&amp;Neue Lease…</translation>
    </message>
    <message>
        <source>Renew &amp;Once</source>
        <translation>&amp;Einmal erneuern</translation>
    </message>
    <message>
        <source>&amp;Keep Alive</source>
        <translation>A&amp;ktiv halten</translation>
    </message>
    <message>
        <source>&amp;Stop Keeping Alive</source>
        <translation>Nicht &amp;mehr aktiv halten</translation>
    </message>
    <message>
        <source>&amp;Attach Key…</source>
        <translation>An&amp;hängen…</translation>
    </message>
    <message>
        <source>&amp;Detach Key</source>
        <translation>Schlüssel &amp;lösen</translation>
    </message>
    <message>
        <source>S&amp;how Key</source>
        <translation>Schlüssel &amp;zeigen</translation>
    </message>
    <message>
        <source>Copy &amp;ID</source>
        <translation>&amp;ID kopieren</translation>
    </message>
    <message>
        <source>Copied the ID of the lease</source>
        <translation>ID der Lease kopiert</translation>
    </message>
    <message>
        <source>&amp;Revoke…</source>
        <translation>&amp;Widerrufen…</translation>
    </message>
    <message>
        <source>Create A&amp;gain…</source>
        <translation>Neu anle&amp;gen…</translation>
    </message>
    <message>
        <source>&amp;Clear Ended Leases</source>
        <translation>&amp;Beendete Leases ausblenden</translation>
    </message>
    <message>
        <source>Re&amp;load Leases</source>
        <translation>Leases neu l&amp;aden</translation>
    </message>
    <message>
        <source>Running out</source>
        <translation>Laufen ab</translation>
    </message>
    <message>
        <source>Ended while you watched</source>
        <translation>Inzwischen beendet</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Alive</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>In the snapshot</source>
        <translation>Im Snapshot</translation>
    </message>
    <message>
        <source>Only the leases of loaded keys are shown, because the cluster does not list the others. %1</source>
        <translation>Es erscheinen nur die Leases geladener Schlüssel, da der Cluster die übrigen nicht auflistet. %1</translation>
    </message>
    <message>
        <source>The leases and their times may be out of date. %1</source>
        <translation>Die Leases und ihre Zeiten können veraltet sein. %1</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Sucht…</translation>
    </message>
    <message>
        <source>No lease matches</source>
        <translation>Keine Lease passt</translation>
    </message>
    <message>
        <source>The leases cannot be listed</source>
        <translation>Die Leases lassen sich nicht auflisten</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Lädt…</translation>
    </message>
    <message>
        <source>No leases</source>
        <translation>Keine Leases</translation>
    </message>
    <message>
        <source>Select a lease first.</source>
        <translation>Wählen Sie zuerst eine Lease.</translation>
    </message>
    <message>
        <source>The lease has ended.</source>
        <translation>Die Lease ist beendet.</translation>
    </message>
    <message>
        <source>Select one of its keys first.</source>
        <translation>Wählen Sie zuerst einen ihrer Schlüssel.</translation>
    </message>
    <message>
        <source>Without its lease, this key would block its lock for ever.</source>
        <translation>Ohne seine Lease würde dieser Schlüssel seine Sperre für immer blockieren.</translation>
    </message>
    <message>
        <source>This window keeps it alive already.</source>
        <translation>Dieses Fenster hält sie bereits aktiv.</translation>
    </message>
    <message>
        <source>Keep Alive is not switched on for this lease.</source>
        <translation>„Aktiv halten“ ist für diese Lease nicht eingeschaltet.</translation>
    </message>
    <message>
        <source>The lease has not ended.</source>
        <translation>Die Lease ist nicht beendet.</translation>
    </message>
    <message>
        <source>No value is known, or the keys belong to locks.</source>
        <translation>Kein Wert ist bekannt, oder die Schlüssel gehören zu Sperren.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>The lease may or may not have been granted.</source>
        <translation>Ob die Lease angelegt wurde, ist unbekannt.</translation>
    </message>
    <message>
        <source>No lease was granted.</source>
        <translation>Es wurde keine Lease angelegt.</translation>
    </message>
    <message>
        <source>Granted the lease %1 for %2.</source>
        <translation>Lease %1 für %2 angelegt.</translation>
    </message>
    <message>
        <source>Renewed the lease %1.</source>
        <translation>Lease %1 erneuert.</translation>
    </message>
    <message>
        <source>The renewal was not confirmed.</source>
        <translation>Das Erneuern wurde nicht bestätigt.</translation>
    </message>
    <message>
        <source>Attach a key to the lease %1 in %2</source>
        <translation>Schlüssel an die Lease %1 in %2 anhängen</translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation>&amp;Schlüssel</translation>
    </message>
    <message>
        <source>The key keeps its value, and leaves any other lease. It is deleted when this lease ends.</source>
        <translation>Der Schlüssel behält seinen Wert und wird von einer bisherigen Lease gelöst. Er wird gelöscht, wenn diese Lease endet.</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>%1 is no longer on this lease.</source>
        <translation>%1 hängt nicht mehr an dieser Lease.</translation>
    </message>
    <message>
        <source>The key %1 does not exist.</source>
        <translation>Der Schlüssel %1 existiert nicht.</translation>
    </message>
    <message>
        <source>Detached %1. It no longer expires.</source>
        <translation>%1 gelöst. Er läuft nicht mehr ab.</translation>
    </message>
    <message>
        <source>Attached %1.</source>
        <translation>%1 angehängt.</translation>
    </message>
    <message>
        <source>Created %1 again.</source>
        <translation>%1 neu angelegt.</translation>
    </message>
    <message>
        <source>Only the v3 API has leases.</source>
        <translation>Nur die v3-API hat Leases.</translation>
    </message>
    <message>
        <source>The cluster does not tell this user which keys have a lease. Only the leases of locks, and of keys that were written while you watched, are shown. %1</source>
        <translation>Der Cluster sagt diesem Benutzer nicht, welche Schlüssel eine Lease haben. Zu sehen sind nur die Leases von Sperren und von Schlüsseln, die seit dem Öffnen geschrieben wurden. %1</translation>
    </message>
    <message>
        <source>Missing from the snapshot</source>
        <translation>Fehlen im Snapshot</translation>
    </message>
    <message>
        <source>A snapshot does not record how much time a lease had left.</source>
        <translation>Ein Snapshot enthält nicht die Restzeit der Leases.</translation>
    </message>
    <message>
        <source>A lease deletes its keys when its time runs out.</source>
        <translation>Eine Lease löscht ihre Schlüssel, wenn ihre Zeit abläuft.</translation>
    </message>
    <message>
        <source>time left known for %1 of %2</source>
        <translation>Restzeit für %1 von %2 bekannt</translation>
    </message>
</context>
<context>
    <name>etcdscope::LinkPrompt</name>
    <message>
        <source>Open a Link</source>
        <translation>Link öffnen</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>Hosts: %1</translation>
    </message>
    <message>
        <source>Encrypted: yes, with TLS</source>
        <translation>Verschlüsselt: ja, mit TLS</translation>
    </message>
    <message>
        <source>Encrypted: no, others on the network can read everything</source>
        <translation>Verschlüsselt: nein, andere im Netz können alles mitlesen</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>Schlüssel: %1</translation>
    </message>
    <message>
        <source>Keys starting with: %1</source>
        <translation>Schlüssel mit Präfix: %1</translation>
    </message>
    <message>
        <source>Production: yes, same cluster as the connection “%1”</source>
        <translation>Produktion: ja, derselbe Cluster wie die Verbindung „%1“</translation>
    </message>
    <message>
        <source>The session opens read-only.</source>
        <translation>Die Sitzung öffnet schreibgeschützt.</translation>
    </message>
    <message>
        <source>Open this cluster from a link?</source>
        <translation>Diesen Cluster aus einem Link öffnen?</translation>
    </message>
    <message>
        <source>Open Read-Only</source>
        <translation>Schreibgeschützt öffnen</translation>
    </message>
    <message>
        <source>The link must start with etcd:// or etcds://, for example etcd://10.0.0.4:2379/key.</source>
        <translation>Der Link muss mit etcd:// oder etcds:// beginnen, z. B. etcd://10.0.0.4:2379/key.</translation>
    </message>
    <message>
        <source>Links must not contain a user or password. Remove everything before “@”. Etcdscope asks for them if needed.</source>
        <translation>Links dürfen weder Benutzer noch Passwort enthalten. Entfernen Sie alles vor „@“. Etcdscope fragt bei Bedarf danach.</translation>
    </message>
    <message>
        <source>The link has no valid host. Example: etcd://10.0.0.4:2379/key. Separate several hosts with commas.</source>
        <translation>Der Link hat keinen gültigen Host. Beispiel: etcd://10.0.0.4:2379/key. Trennen Sie mehrere Hosts mit Kommas.</translation>
    </message>
    <message>
        <source>The link must not contain “#”. If it belongs to the key, write %23.</source>
        <translation>Der Link darf kein „#“ enthalten. Gehört es zum Schlüssel, schreiben Sie %23.</translation>
    </message>
    <message>
        <source>The link contains “%” without two hexadecimal digits. If it belongs to the key, write %25.</source>
        <translation>Der Link enthält „%“ ohne zwei Hexadezimalziffern. Gehört es zum Schlüssel, schreiben Sie %25.</translation>
    </message>
    <message>
        <source>Only “?prefix=” is supported in links. If “?” belongs to the key, write %3F.</source>
        <translation>In Links wird nur „?prefix=“ unterstützt. Gehört „?“ zum Schlüssel, schreiben Sie %3F.</translation>
    </message>
    <message>
        <source>The link has both a key and a prefix. Remove one of them.</source>
        <translation>Der Link enthält einen Schlüssel und ein Präfix. Entfernen Sie eines davon.</translation>
    </message>
    <message>
        <source>The link has more than the limit of 65,536 characters.</source>
        <translation>Der Link hat mehr als die erlaubten 65.536 Zeichen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ListButtons</name>
    <message>
        <source>More actions for the list</source>
        <translation>Weitere Aktionen für die Liste</translation>
    </message>
</context>
<context>
    <name>etcdscope::ListWorkspace</name>
    <message>
        <source>&amp;Find</source>
        <translation>S&amp;uchen</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>Weitere Aktionen für die Liste</translation>
    </message>
</context>
<context>
    <name>etcdscope::LoadLine</name>
    <message>
        <source>%1 in %2</source>
        <comment>how much is loaded, the prefixes it is limited to</comment>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>%1 in %2; none yet in %3</source>
        <comment>how much is loaded, prefixes, prefixes without keys</comment>
        <translation>%1 in %2; noch keine in %3</translation>
    </message>
    <message>
        <source>Keys loaded</source>
        <translation>Geladene Schlüssel</translation>
    </message>
    <message>
        <source>%1 at %2, partly reloaded since, not live</source>
        <translation>%1 bei %2, seither teils neu geladen, nicht live</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 bei %2</translation>
    </message>
    <message>
        <source>%1 at %2, not live</source>
        <translation>%1 bei %2, nicht live</translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3, not live</source>
        <translation>%1 von %2 Schlüsseln bei %3 geladen, nicht live</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, loading stopped</source>
        <translation>%1 von %2 Schlüsseln bei %3, Laden gestoppt</translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation>Keine Schlüssel geladen</translation>
    </message>
    <message>
        <source>Go Live</source>
        <translation>Live gehen</translation>
    </message>
    <message>
        <source>Load the Rest</source>
        <translation>Rest laden</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, connection lost, retrying</source>
        <translation>%1 von %2 Schlüsseln bei %3, Verbindung verloren, neuer Versuch</translation>
    </message>
    <message>
        <source>Loading the keys failed, retrying</source>
        <translation>Laden der Schlüssel gescheitert, neuer Versuch</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3</source>
        <translation>%1 von %2 Schlüsseln bei %3</translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation>Schlüssel werden geladen…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 as of %2, catching up</source>
        <translation>%1, Stand %2, holt auf</translation>
    </message>
    <message>
        <source>These names were kept when this connection was last closed. What has changed since is being read.</source>
        <translation>Diese Namen wurden beim letzten Schließen der Verbindung gesichert. Was sich seither geändert hat, wird gerade gelesen.</translation>
    </message>
    <message>
        <source>%1 keys loaded at %2, folders load when opened</source>
        <translation>%1 Schlüssel bei %2 geladen, Ordner laden beim Öffnen</translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3</source>
        <translation>%1 von %2 Schlüsseln bei %3 geladen</translation>
    </message>
    <message>
        <source>%1 at %2, reloaded every few seconds</source>
        <translation>%1 bei %2, alle paar Sekunden neu geladen</translation>
    </message>
    <message>
        <source>%1 at %2, %3 old, reconnecting</source>
        <translation>%1 bei %2, %3 alt, verbindet neu</translation>
    </message>
    <message>
        <source>%1, reload interrupted, retrying</source>
        <translation>%1, Neuladen unterbrochen, neuer Versuch</translation>
    </message>
    <message>
        <source>%1 as of %2, comparing</source>
        <translation>%1, Stand %2, vergleicht</translation>
    </message>
    <message>
        <source>Reloading: %1 of %2 keys at %3</source>
        <translation>Lädt neu: %1 von %2 Schlüsseln bei %3</translation>
    </message>
    <message>
        <source>Nothing loaded</source>
        <translation>Nichts geladen</translation>
    </message>
    <message>
        <source>%1, not live: %2</source>
        <translation>%1, nicht live: %2</translation>
    </message>
    <message>
        <source>%1, restarted</source>
        <translation>%1, neu begonnen</translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n time(s).</source>
        <translation>
            <numerusform>Der Cluster kompaktiert seinen Verlauf schneller, als sich die Schlüssel laden lassen. Das Laden begann %n-mal neu.</numerusform>
            <numerusform>Der Cluster kompaktiert seinen Verlauf schneller, als sich die Schlüssel laden lassen. Das Laden begann %n-mal neu.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n time(s). Try “Load Folders When Opened” in the Key menu.</source>
        <translation>
            <numerusform>Der Cluster kompaktiert seinen Verlauf schneller, als sich alle Schlüssel laden lassen. Das Laden begann %n-mal neu. Versuchen Sie „Ordner beim Öffnen laden“ im Menü „Schlüssel“.</numerusform>
            <numerusform>Der Cluster kompaktiert seinen Verlauf schneller, als sich alle Schlüssel laden lassen. Das Laden begann %n-mal neu. Versuchen Sie „Ordner beim Öffnen laden“ im Menü „Schlüssel“.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, reloaded after a gap</source>
        <translation>%1, nach einer Lücke neu geladen</translation>
    </message>
    <message>
        <source>Changes after %1 up to %2 were compacted before they arrived. The keys were reloaded.</source>
        <translation>Änderungen nach %1 bis %2 wurden kompaktiert, bevor sie ankamen. Die Schlüssel wurden neu geladen.</translation>
    </message>
    <message>
        <source>Loading “%1”: %2 keys so far</source>
        <translation>Lädt „%1“: bisher %2 Schlüssel</translation>
    </message>
    <message>
        <source>top level</source>
        <comment>of the tree of keys</comment>
        <translation>oberste Ebene</translation>
    </message>
    <message>
        <source>“%1” could not be loaded. Open it again to retry. %2</source>
        <translation>„%1“ ließ sich nicht laden. Für einen neuen Versuch erneut öffnen. %2</translation>
    </message>
    <message>
        <source>Load Everything</source>
        <translation>Alles laden</translation>
    </message>
    <message>
        <source>%1 so far at %2</source>
        <translation>bisher %1 bei %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockButton</name>
    <message>
        <source>Read-only</source>
        <translation>Nur lesen</translation>
    </message>
    <message>
        <source>Writing allowed for %1</source>
        <translation>Schreiben erlaubt für %1</translation>
    </message>
    <message>
        <source>Writing allowed</source>
        <translation>Schreiben erlaubt</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what a click does, shortcut</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>This session is read-only. Click to allow writing.</source>
        <translation>Diese Sitzung ist schreibgeschützt. Ein Klick erlaubt das Schreiben.</translation>
    </message>
    <message>
        <source>You can change the cluster. Click to make the session read-only.</source>
        <translation>Sie können den Cluster ändern. Ein Klick macht die Sitzung schreibgeschützt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockNote</name>
    <message>
        <source>This key belongs to a lock or an election. Other programs depend on it.</source>
        <translation>Dieser Schlüssel gehört zu einer Sperre oder Wahl. Andere Programme hängen davon ab.</translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation>In „Sperren“ zeigen</translation>
    </message>
    <message>
        <source>This looks like a leader key. Other programs may depend on it.</source>
        <translation>Das sieht wie ein Leader-Schlüssel aus. Andere Programme können davon abhängen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockPage</name>
    <message>
        <source>No.</source>
        <translation>Nr.</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Time left</source>
        <translation>Restzeit</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Earlier leaders and values</source>
        <translation>Frühere Leader und Werte</translation>
    </message>
    <message>
        <source>Former holders</source>
        <translation>Frühere Inhaber</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>Lease zeigen</translation>
    </message>
    <message>
        <source>Kubernetes manages this object, so it is only shown here.</source>
        <translation>Kubernetes verwaltet dieses Objekt, daher wird es hier nur angezeigt.</translation>
    </message>
    <message>
        <source>Only programs that keep their candidates below /_elections take part. The old module /mod/v2/leader no longer exists: client libraries raise NotImplementedError for it.</source>
        <translation>Es nehmen nur Programme teil, die ihre Kandidaten unter /_elections ablegen. Das alte Modul /mod/v2/leader gibt es nicht mehr: Client-Bibliotheken werfen dafür NotImplementedError.</translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects. To fence a write, compare the create revision of the holder&apos;s key.</source>
        <translation>Eine Sperre wird nicht erzwungen: Jeder Client kann die geschützten Schlüssel trotzdem schreiben. Um das Schreiben abzusichern (Fencing), vergleichen Sie die Create-Revision des Inhaber-Schlüssels.</translation>
    </message>
    <message>
        <source>Copy as Compare</source>
        <translation>Als Vergleich kopieren</translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects.</source>
        <translation>Eine Sperre wird nicht erzwungen: Jeder Client kann die geschützten Schlüssel trotzdem schreiben.</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Dashed: waiting. Solid: holding.</source>
        <translation>Gestrichelt: wartet. Durchgezogen: hält.</translation>
    </message>
    <message>
        <source>This key names a leader and expires unless it is renewed. Patroni keeps its leader this way, but etcd does not tell which program wrote the key.</source>
        <translation>Dieser Schlüssel nennt einen Leader und läuft ab, wenn er nicht erneuert wird. So führt Patroni seinen Leader. Welches Programm ihn geschrieben hat, sagt etcd nicht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LocksWorkspace</name>
    <message>
        <source>Locks</source>
        <translation>Sperren</translation>
    </message>
    <message>
        <source>Find a lock, an election or a holder</source>
        <translation>Sperre, Wahl oder Inhaber suchen</translation>
    </message>
    <message>
        <source>No lock selected</source>
        <translation>Keine Sperre ausgewählt</translation>
    </message>
    <message>
        <source>Select a lock to see who holds it and who waits.</source>
        <translation>Wählen Sie eine Sperre, um zu sehen, wer sie hält und wer wartet.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Held by</source>
        <translation>Inhaber</translation>
    </message>
    <message>
        <source>Held for</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>&amp;Take a Lock…</source>
        <translation>Sperre &amp;nehmen…</translation>
    </message>
    <message>
        <source>Campaign in an &amp;Election…</source>
        <translation>Bei einer Wahl kan&amp;didieren…</translation>
    </message>
    <message>
        <source>Copied a comparison for etcdctl txn</source>
        <translation>Vergleich für etcdctl txn kopiert</translation>
    </message>
    <message>
        <source>&amp;Wait in Queue…</source>
        <translation>Ans&amp;tellen…</translation>
    </message>
    <message>
        <source>Re&amp;new Once</source>
        <translation>&amp;Einmal erneuern</translation>
    </message>
    <message>
        <source>&amp;Proclaim…</source>
        <translation>&amp;Verkünden…</translation>
    </message>
    <message>
        <source>&amp;Release</source>
        <translation>&amp;Freigeben</translation>
    </message>
    <message>
        <source>&amp;Break Lock…</source>
        <translation>Sperre auf&amp;brechen…</translation>
    </message>
    <message>
        <source>Copy as Co&amp;mpare</source>
        <translation>Als Vergleich ko&amp;pieren</translation>
    </message>
    <message>
        <source>Show &amp;Key</source>
        <translation>Schlüssel &amp;zeigen</translation>
    </message>
    <message>
        <source>Show &amp;Lease</source>
        <translation>&amp;Lease zeigen</translation>
    </message>
    <message>
        <source>Look &amp;Under Another Prefix…</source>
        <translation>&amp;Unter anderem Präfix suchen…</translation>
    </message>
    <message>
        <source>&amp;Clear Free Locks</source>
        <translation>Fre&amp;ie Sperren ausblenden</translation>
    </message>
    <message>
        <source>Rel&amp;oad Locks</source>
        <translation>Spe&amp;rren neu laden</translation>
    </message>
    <message>
        <source>Others wait</source>
        <translation>Andere warten</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>Gehalten</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>v3</source>
        <translation>v3</translation>
    </message>
    <message>
        <source>v2</source>
        <translation>v2</translation>
    </message>
    <message>
        <source>Not all %1 locks can be read. %2</source>
        <translation>Nicht alle %1-Sperren sind lesbar. %2</translation>
    </message>
    <message>
        <source>The %1 locks may be out of date, because the keys are not live.</source>
        <translation>Die %1-Sperren können veraltet sein, da die Schlüssel nicht live sind.</translation>
    </message>
    <message>
        <source>The v3 locks cannot be seen, because the keys cannot be read. %1</source>
        <translation>Die v3-Sperren sind nicht sichtbar, da sich die Schlüssel nicht lesen lassen. %1</translation>
    </message>
    <message>
        <source>Not all v3 keys are loaded, so there may be more locks. You can name their prefix below.</source>
        <translation>Nicht alle v3-Schlüssel sind geladen, es kann also weitere Sperren geben. Sie können unten deren Präfix angeben.</translation>
    </message>
    <message>
        <source>This tab or its user sees only a part of the v3 keys. There may be locks among the others.</source>
        <translation>Dieser Tab oder sein Benutzer sieht nur einen Teil der v3-Schlüssel. Unter den übrigen kann es Sperren geben.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>No lock matches</source>
        <translation>Keine Sperre passt</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Lädt…</translation>
    </message>
    <message>
        <source>Select a lock first.</source>
        <translation>Wählen Sie zuerst eine Sperre.</translation>
    </message>
    <message>
        <source>C&amp;ampaign…</source>
        <translation>&amp;Kandidieren…</translation>
    </message>
    <message>
        <source>T&amp;ake This Lock…</source>
        <translation>Diese Sperre neh&amp;men…</translation>
    </message>
    <message>
        <source>&amp;Resign</source>
        <translation>Zurü&amp;cktreten</translation>
    </message>
    <message>
        <source>&amp;Stop Waiting</source>
        <translation>Nicht mehr &amp;warten</translation>
    </message>
    <message>
        <source>Remo&amp;ve Candidate…</source>
        <translation>Kandid&amp;aten entfernen…</translation>
    </message>
    <message>
        <source>Remo&amp;ve from Queue…</source>
        <translation>Aus Schlan&amp;ge entfernen…</translation>
    </message>
    <message>
        <source>Kubernetes manages this object.</source>
        <translation>Kubernetes verwaltet dieses Objekt.</translation>
    </message>
    <message>
        <source>Select an entry in the queue first.</source>
        <translation>Wählen Sie zuerst einen Eintrag in der Warteschlange.</translation>
    </message>
    <message>
        <source>It is already being released.</source>
        <translation>Die Freigabe läuft bereits.</translation>
    </message>
    <message>
        <source>This window neither holds nor waits for the selected lock.</source>
        <translation>Dieses Fenster hält die gewählte Sperre nicht und wartet nicht darauf.</translation>
    </message>
    <message>
        <source>It has no TTL.</source>
        <translation>Sie hat keine TTL.</translation>
    </message>
    <message>
        <source>Only the leader of a v3 election can proclaim a value.</source>
        <translation>Nur der Leader einer v3-Wahl kann einen Wert verkünden.</translation>
    </message>
    <message>
        <source>Its key has no lease.</source>
        <translation>Der Schlüssel hat keine Lease.</translation>
    </message>
    <message>
        <source>Proclaim a value as the leader of “%1” in %2</source>
        <translation>Als Leader von „%1“ in %2 einen Wert verkünden</translation>
    </message>
    <message>
        <source>V&amp;alue</source>
        <translation>&amp;Wert</translation>
    </message>
    <message>
        <source>All who observe the election get the new value. This window stays the leader.</source>
        <translation>Alle Beobachter der Wahl erhalten den neuen Wert. Dieses Fenster bleibt Leader.</translation>
    </message>
    <message>
        <source>Proclaim</source>
        <translation>Verkünden</translation>
    </message>
    <message>
        <source>Proclaimed the value.</source>
        <translation>Wert verkündet.</translation>
    </message>
    <message>
        <source>The value may or may not have been proclaimed. %1</source>
        <translation>Ob der Wert verkündet wurde, ist unbekannt. %1</translation>
    </message>
    <message>
        <source>Nothing was proclaimed. %1</source>
        <translation>Nichts wurde verkündet. %1</translation>
    </message>
    <message>
        <source>This window no longer leads.</source>
        <translation>Dieses Fenster ist nicht mehr Leader.</translation>
    </message>
    <message>
        <source>Deleted %1.</source>
        <translation>%1 gelöscht.</translation>
    </message>
    <message>
        <source>%1 was already deleted.</source>
        <translation>%1 war bereits gelöscht.</translation>
    </message>
    <message>
        <source>Nothing was deleted: %1 was written in the meantime, so it is still in use.</source>
        <translation>Nichts wurde gelöscht: %1 wurde inzwischen geschrieben, ist also noch in Gebrauch.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so %1 may have been deleted. %2</source>
        <translation>Der Cluster hat nicht geantwortet, %1 wurde also möglicherweise gelöscht. %2</translation>
    </message>
    <message>
        <source>%1 could not be deleted. %2</source>
        <translation>%1 ließ sich nicht löschen. %2</translation>
    </message>
    <message>
        <source>Nobody holds a lock in a snapshot. Keys shows the keys of former locks.</source>
        <translation>In einem Snapshot hält niemand eine Sperre. „Schlüssel“ zeigt die Schlüssel früherer Sperren.</translation>
    </message>
    <message>
        <source>This store has no locks.</source>
        <translation>Dieser Speicher hat keine Sperren.</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>The cluster does not tell this user which keys have a lease. Only up to 2,000 keys whose names look like those of locks were read, so there may be more locks.</source>
        <translation>Der Cluster sagt diesem Benutzer nicht, welche Schlüssel eine Lease haben. Gelesen wurden nur bis zu 2.000 Schlüssel, deren Namen nach Sperren aussehen. Es kann also weitere Sperren geben.</translation>
    </message>
    <message>
        <source>Released while you watched</source>
        <translation>Inzwischen freigegeben</translation>
    </message>
    <message>
        <source>v2: This list shows locks of python-etcd and elections below %1, and leader keys among the loaded keys.</source>
        <translation>v2: Diese Liste zeigt Sperren von python-etcd und Wahlen unter %1 sowie Leader-Schlüssel unter den geladenen Schlüsseln.</translation>
    </message>
    <message>
        <source>v3: This list shows locks and elections of etcdctl and python-etcd3, Kubernetes leases, and leader keys such as Patroni&apos;s.</source>
        <translation>v3: Diese Liste zeigt Sperren und Wahlen von etcdctl und python-etcd3, Kubernetes-Leases und Leader-Schlüssel wie die von Patroni.</translation>
    </message>
    <message>
        <source>No locks found</source>
        <translation>Keine Sperren gefunden</translation>
    </message>
    <message>
        <source>No locks found so far</source>
        <translation>Bisher keine Sperren gefunden</translation>
    </message>
    <message>
        <source>Remo&amp;ve Leader…</source>
        <translation>Le&amp;ader entfernen…</translation>
    </message>
    <message>
        <source>Only the program that keeps this key can take part.</source>
        <translation>Nur das Programm, das diesen Schlüssel führt, kann teilnehmen.</translation>
    </message>
    <message>
        <source>This key does not belong to a client of the lock. Look at it with Show Key.</source>
        <translation>Dieser Schlüssel gehört keinem Client der Sperre. Sehen Sie ihn mit „Schlüssel zeigen“ an.</translation>
    </message>
    <message>
        <source>This needs a lock that is held with a lease.</source>
        <translation>Dazu muss die Sperre mit einer Lease gehalten werden.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogFilterModel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a call to an endpoint</comment>
        <translation>%1 an %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogPanel</name>
    <message>
        <source>Show &amp;heartbeats</source>
        <translation>Hear&amp;tbeats zeigen</translation>
    </message>
    <message>
        <source>Filter requests</source>
        <translation>Anfragen filtern</translation>
    </message>
    <message>
        <source>Show heartbeats</source>
        <translation>Heartbeats zeigen</translation>
    </message>
    <message>
        <source>Background requests that check the cluster every few seconds</source>
        <translation>Hintergrundanfragen, die den Cluster alle paar Sekunden prüfen</translation>
    </message>
    <message>
        <source>Request details</source>
        <translation>Details der Anfrage</translation>
    </message>
    <message>
        <source>Select a request to see its details.</source>
        <translation>Wählen Sie eine Anfrage, um ihre Details zu sehen.</translation>
    </message>
    <message>
        <source>&amp;Writes only</source>
        <translation>&amp;Nur schreibende</translation>
    </message>
    <message>
        <source>Writes only</source>
        <translation>Nur schreibende</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Copy as Co&amp;mmand</source>
        <translation>Als B&amp;efehl kopieren</translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation>&amp;Leeren</translation>
    </message>
    <message>
        <source>&amp;Filter Requests</source>
        <translation>Anfragen &amp;filtern</translation>
    </message>
    <message>
        <source>Removes finished requests from the log</source>
        <translation>Entfernt beendete Anfragen aus dem Log</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>Anfragen</translation>
    </message>
    <message>
        <source>No request is selected.</source>
        <translation>Keine Anfrage ist ausgewählt.</translation>
    </message>
    <message>
        <source>The log does not keep everything this command needs.</source>
        <translation>Das Log enthält nicht alles, was dieser Befehl braucht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogWorkspace</name>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
</context>
<context>
    <name>etcdscope::MainWindow</name>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>&amp;Schlüssel</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Open Connection…</source>
        <translation>&amp;Verbindung öffnen…</translation>
    </message>
    <message>
        <source>Open &amp;Playground</source>
        <translation>S&amp;pielwiese öffnen</translation>
    </message>
    <message>
        <source>&amp;Close Tab</source>
        <translation>&amp;Tab schließen</translation>
    </message>
    <message>
        <source>&amp;Restore Sessions at Start</source>
        <translation>Sitzungen beim Start &amp;wiederherstellen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Open Connection…</source>
        <translation>Verbindung öffnen…</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>Wieder&amp;holen</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>A&amp;usschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>&amp;Alles auswählen</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>Es gibt nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>Es gibt nichts zu wiederholen.</translation>
    </message>
    <message>
        <source>No text is being edited.</source>
        <translation>Es wird kein Text bearbeitet.</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>&amp;Next Tab</source>
        <translation>Nä&amp;chster Tab</translation>
    </message>
    <message>
        <source>&amp;Previous Tab</source>
        <translation>V&amp;origer Tab</translation>
    </message>
    <message>
        <source>&amp;Automatic</source>
        <translation>&amp;Automatisch</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Dunkel</translation>
    </message>
    <message>
        <source>&amp;System Colours</source>
        <translation>&amp;Systemfarben</translation>
    </message>
    <message>
        <source>Command &amp;Palette</source>
        <translation>Befehls&amp;palette</translation>
    </message>
    <message>
        <source>&amp;Shortcuts</source>
        <translation>&amp;Tastenkürzel</translation>
    </message>
    <message>
        <source>&amp;About Etcdscope</source>
        <translation>Über &amp;Etcdscope</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a session and its state</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Close %1</source>
        <comment>a tab</comment>
        <translation>%1 schließen</translation>
    </message>
    <message>
        <source>%1 - Etcdscope</source>
        <comment>a session</comment>
        <translation>%1 - Etcdscope</translation>
    </message>
    <message>
        <source>Open a &amp;File…</source>
        <translation>&amp;Datei öffnen…</translation>
    </message>
    <message>
        <source>Start</source>
        <comment>the tab of the start page</comment>
        <translation>Start</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>Abgemeldet</translation>
    </message>
</context>
<context>
    <name>etcdscope::MaintenanceTools</name>
    <message>
        <source>Maintenance</source>
        <translation>Wartung</translation>
    </message>
    <message>
        <source>&amp;Snapshot…</source>
        <translation>&amp;Snapshot…</translation>
    </message>
    <message>
        <source>&amp;Compact…</source>
        <translation>&amp;Kompaktieren…</translation>
    </message>
    <message>
        <source>&amp;Defragment…</source>
        <translation>&amp;Defragmentieren…</translation>
    </message>
    <message>
        <source>De&amp;fragment Member…</source>
        <translation>Member de&amp;fragmentieren…</translation>
    </message>
    <message>
        <source>&amp;Alarms</source>
        <translation>&amp;Alarme</translation>
    </message>
    <message>
        <source>E&amp;nd NOSPACE…</source>
        <translation>&amp;NOSPACE beheben…</translation>
    </message>
    <message>
        <source>&amp;Raise an Alarm…</source>
        <translation>Alarm a&amp;uslösen…</translation>
    </message>
    <message>
        <source>D&amp;isarm…</source>
        <translation>Auf&amp;heben…</translation>
    </message>
    <message>
        <source>Down&amp;grade</source>
        <translation>Down&amp;grade</translation>
    </message>
    <message>
        <source>&amp;Enable Downgrade…</source>
        <translation>Downgrade akt&amp;ivieren…</translation>
    </message>
    <message>
        <source>Show &amp;Progress</source>
        <translation>F&amp;ortschritt anzeigen</translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation>Die v2-API kann das nicht.</translation>
    </message>
    <message>
        <source>A gRPC proxy hides the members. Connect to a member.</source>
        <translation>Ein gRPC-Proxy verbirgt die Member. Verbinden Sie sich mit einem Member.</translation>
    </message>
    <message>
        <source>Other maintenance is still running.</source>
        <translation>Eine andere Wartung läuft noch.</translation>
    </message>
    <message>
        <source>Open the page Downgrade first.</source>
        <translation>Öffnen Sie zuerst die Seite „Downgrade“.</translation>
    </message>
    <message>
        <source>A snapshot is being saved.</source>
        <translation>Ein Snapshot wird gerade gespeichert.</translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation>Wählen Sie zuerst einen Member im Arbeitsbereich „Cluster“.</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is not raised.</source>
        <translation>Der Alarm NOSPACE ist nicht ausgelöst.</translation>
    </message>
    <message>
        <source>This needs the role root. Sign in as a user who has it.</source>
        <translation>Dazu ist die Rolle root nötig. Melden Sie sich als Benutzer mit dieser Rolle an.</translation>
    </message>
    <message>
        <source>Select an alarm on the page Alarms first.</source>
        <translation>Wählen Sie zuerst einen Alarm auf der Seite „Alarme“.</translation>
    </message>
    <message>
        <source>A downgrade needs etcd 3.5 or newer.</source>
        <translation>Ein Downgrade erfordert etcd 3.5 oder neuer.</translation>
    </message>
    <message>
        <source>No downgrade is enabled.</source>
        <translation>Kein Downgrade ist aktiviert.</translation>
    </message>
    <message>
        <source>No maintenance has run in this tab.</source>
        <translation>In diesem Tab lief noch keine Wartung.</translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n Alarm</numerusform>
            <numerusform>%n Alarme</numerusform>
        </translation>
    </message>
    <message>
        <source>Save a Snapshot of %1</source>
        <translation>Snapshot von %1 speichern</translation>
    </message>
    <message>
        <source>It comes from %1. That member has no leader, so it may lack the latest writes.</source>
        <translation>Er stammt von %1. Dieser Member hat keinen Leader, daher können die letzten Schreibvorgänge fehlen.</translation>
    </message>
    <message>
        <source>It comes from %1.</source>
        <translation>Er stammt von %1.</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised, so its data may be wrong. The checksum only shows that the copy is exact. Take the snapshot from a member that the alarm does not name.</source>
        <translation>Der Alarm CORRUPT ist ausgelöst, die Daten können also falsch sein. Die Prüfsumme zeigt nur, dass die Kopie exakt ist. Nehmen Sie den Snapshot von einem Member, den der Alarm nicht nennt.</translation>
    </message>
    <message>
        <source>The alarms are in the snapshot too. Disarm them after a restore.</source>
        <translation>Auch die Alarme sind im Snapshot. Heben Sie sie nach einer Wiederherstellung auf.</translation>
    </message>
    <message>
        <source>No answer came, so it may have happened or not. %1</source>
        <translation>Keine Antwort, es kann also erfolgt sein oder nicht. %1</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>Nichts wurde geändert. %1</translation>
    </message>
    <message>
        <source>Raise an alarm in %1?</source>
        <translation>Alarm in %1 auslösen?</translation>
    </message>
    <message>
        <source>Raise</source>
        <translation>Auslösen</translation>
    </message>
    <message>
        <source>&amp;Alarm</source>
        <translation>&amp;Alarm</translation>
    </message>
    <message>
        <source>&amp;Member</source>
        <translation>&amp;Member</translation>
    </message>
    <message>
        <source>The alarm stays until somebody disarms it.</source>
        <translation>Der Alarm bleibt, bis ihn jemand aufhebt.</translation>
    </message>
    <message>
        <source>From then on: %1</source>
        <translation>Die Folge: %1</translation>
    </message>
    <message>
        <source>The alarm is raised</source>
        <translation>Der Alarm ist ausgelöst</translation>
    </message>
    <message>
        <source>Disarm the alarm %1 of %2 in %3?</source>
        <translation>Alarm %1 von %2 in %3 aufheben?</translation>
    </message>
    <message>
        <source>Disarm</source>
        <translation>Aufheben</translation>
    </message>
    <message>
        <source>Other alarms stay. If the database is still full, the next write raises this one again.</source>
        <translation>Andere Alarme bleiben. Ist die Datenbank noch voll, löst der nächste Schreibvorgang diesen wieder aus.</translation>
    </message>
    <message>
        <source>Other alarms stay.</source>
        <translation>Andere Alarme bleiben.</translation>
    </message>
    <message>
        <source>If this member was not replaced, it will serve wrong data.</source>
        <translation>Wurde dieser Member nicht ersetzt, wird er falsche Daten liefern.</translation>
    </message>
    <message>
        <source>The alarm is disarmed</source>
        <translation>Der Alarm ist aufgehoben</translation>
    </message>
    <message>
        <source>Enable the downgrade of %1 to %2?</source>
        <translation>Downgrade von %1 auf %2 aktivieren?</translation>
    </message>
    <message>
        <source>Enable Downgrade</source>
        <translation>Downgrade aktivieren</translation>
    </message>
    <message>
        <source>Members that run the older version already have to be upgraded again.</source>
        <translation>Member, die schon mit der älteren Version laufen, brauchen wieder ein Upgrade.</translation>
    </message>
    <message>
        <source>The cluster then accepts members of the older version. You replace the programs yourself.</source>
        <translation>Der Cluster akzeptiert dann Member der älteren Version. Die Programme ersetzen Sie selbst.</translation>
    </message>
    <message>
        <source>Newer features stop working, and members may convert their data. Save a snapshot first.</source>
        <translation>Neuere Funktionen fallen weg, und Member konvertieren womöglich ihre Daten. Speichern Sie zuerst einen Snapshot.</translation>
    </message>
    <message>
        <source>The downgrade is enabled</source>
        <translation>Das Downgrade ist aktiviert</translation>
    </message>
    <message>
        <source>No member has told its version.</source>
        <translation>Kein Member hat seine Version genannt.</translation>
    </message>
    <message>
        <source>Disable the downgrade of %1?</source>
        <translation>Das Downgrade von %1 deaktivieren?</translation>
    </message>
    <message>
        <source>Disable Downgrade</source>
        <translation>Downgrade deaktivieren</translation>
    </message>
    <message>
        <source>Disab&amp;le Downgrade…</source>
        <translation>Downgrade deakti&amp;vieren…</translation>
    </message>
    <message>
        <source>The cluster does not accept a downgrade now.</source>
        <translation>Der Cluster nimmt jetzt kein Downgrade an.</translation>
    </message>
    <message>
        <source>The downgrade is disabled</source>
        <translation>Das Downgrade ist deaktiviert</translation>
    </message>
    <message>
        <source>Sho&amp;w Usage</source>
        <translation>&amp;Belegung anzeigen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestPreview</name>
    <message>
        <source>Manifest</source>
        <translation>Manifest</translation>
    </message>
    <message>
        <source>As Stored</source>
        <translation>Wie gespeichert</translation>
    </message>
    <message>
        <source>Select an object to see what its manifest leaves out.</source>
        <translation>Wählen Sie ein Objekt, um zu sehen, was sein Manifest auslässt.</translation>
    </message>
    <message>
        <source>No object is selected</source>
        <translation>Kein Objekt ausgewählt</translation>
    </message>
    <message>
        <source>Open a kind, and select one of its objects.</source>
        <translation>Öffnen Sie eine Art und wählen Sie eines ihrer Objekte.</translation>
    </message>
    <message>
        <source>not in the file</source>
        <translation>nicht in der Datei</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>verschlüsselt mit %1</translation>
    </message>
    <message>
        <source>decrypted with %1</source>
        <translation>entschlüsselt mit %1</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>changed %1</source>
        <translation>geändert %1</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>Stand %1</translation>
    </message>
    <message>
        <source>The file is empty</source>
        <translation>Die Datei ist leer</translation>
    </message>
    <message>
        <source>Tick the objects that you want to restore.</source>
        <translation>Haken Sie die Objekte an, die Sie wiederherstellen möchten.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Datei wählen…</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Weggelassen: %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestSaveBar</name>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>&amp;Save Manifests…</source>
        <translation>Manifeste &amp;speichern…</translation>
    </message>
    <message>
        <source>Command that applies the file</source>
        <translation>Befehl, der die Datei anwendet</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Der Befehl wurde kopiert.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) cannot be restored.</source>
        <translation>
            <numerusform>%Ln Objekt lässt sich nicht wiederherstellen.</numerusform>
            <numerusform>%Ln Objekte lassen sich nicht wiederherstellen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is written to a cluster. Save the file, then apply it twice. kubectl finds a newly defined kind only the second time:</source>
        <translation>In einen Cluster wird nichts geschrieben. Speichern Sie die Datei und wenden Sie sie zweimal an. kubectl findet eine neu definierte Art erst beim zweiten Mal:</translation>
    </message>
    <message>
        <source>Nothing is written to a cluster. Save the file, then apply it:</source>
        <translation>In einen Cluster wird nichts geschrieben. Speichern Sie die Datei und wenden Sie sie an:</translation>
    </message>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>Wer die Datei hat, kann %Ln Secret darin lesen.</numerusform>
            <numerusform>Wer die Datei hat, kann ihre %Ln Secrets lesen.</numerusform>
        </translation>
    </message>
    <message>
        <source>No object is ticked.</source>
        <translation>Kein Objekt ist angehakt.</translation>
    </message>
    <message>
        <source>Save Manifests</source>
        <translation>Manifeste speichern</translation>
    </message>
    <message>
        <source>Saving %1…</source>
        <translation>%1 wird gespeichert…</translation>
    </message>
    <message>
        <source>%1 was not written. %2</source>
        <translation>%1 wurde nicht geschrieben. %2</translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln object(s) to %1. Only you can read the file.</source>
        <translation>
            <numerusform>%Ln Objekt in %1 gespeichert. Nur Sie können die Datei lesen.</numerusform>
            <numerusform>%Ln Objekte in %1 gespeichert. Nur Sie können die Datei lesen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) need their EncryptionConfiguration.</source>
        <translation>
            <numerusform>%Ln Objekt braucht seine EncryptionConfiguration.</numerusform>
            <numerusform>%Ln Objekte brauchen ihre EncryptionConfiguration.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestView</name>
    <message>
        <source>Preview of the file</source>
        <translation>Vorschau der Datei</translation>
    </message>
    <message>
        <source>The dots are masks, not the values of the Secrets.</source>
        <translation>Die Punkte sind Masken, nicht die Werte der Secrets.</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>&amp;Alles auswählen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManualDialog</name>
    <message>
        <source>Manual</source>
        <translation>Handbuch</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>Im Handbuch suchen</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>Kapitel</translation>
    </message>
    <message>
        <source>No chapter has all of these words.</source>
        <translation>Kein Kapitel enthält alle diese Wörter.</translation>
    </message>
</context>
<context>
    <name>etcdscope::MeasureSheet</name>
    <message>
        <source>Measure the database of %1 exactly?</source>
        <translation>Die Datenbank von %1 genau messen?</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>Messen</translation>
    </message>
    <message>
        <source>The member %1 reads its whole database and sends it as a snapshot: %2.</source>
        <translation>Der Member %1 liest seine ganze Datenbank und sendet sie als Snapshot: %2.</translation>
    </message>
    <message>
        <source>The member %1 reads its whole database and sends it as a snapshot. It does not say how large that is.</source>
        <translation>Der Member %1 liest seine ganze Datenbank und sendet sie als Snapshot. Wie groß dieser ist, sagt er nicht.</translation>
    </message>
    <message>
        <source>That loads its disk and the network, and its file can grow faster meanwhile. Where authentication is enabled, it needs the role root.</source>
        <translation>Das belastet seine Festplatte und das Netz, und seine Datei kann derweil schneller wachsen. Bei eingeschalteter Authentifizierung ist die Rolle root nötig.</translation>
    </message>
    <message>
        <source>Looking for free space…</source>
        <translation>Freier Platz wird geprüft…</translation>
    </message>
    <message>
        <source>The snapshot is kept in %1, where %2 are free, in a file that has no name. It holds every value, secrets too. It is gone with the next estimate, or when this tab closes.</source>
        <translation>Der Snapshot liegt in einer namenlosen Datei in %1, wo %2 frei sind. Er enthält alle Werte, auch Geheimnisse. Mit der nächsten Schätzung oder dem Schließen des Tabs ist er weg.</translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberPage</name>
    <message>
        <source>Figure</source>
        <translation>Angabe</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>Kennzahlen</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>Nicht gelesen</translation>
    </message>
    <message>
        <source>The cluster: %1</source>
        <translation>Der Cluster: %1</translation>
    </message>
    <message>
        <source>Start the member with this command and an empty data directory. Add the options for TLS and quota that the others have.</source>
        <translation>Starten Sie den Member mit diesem Befehl und einem leeren Datenverzeichnis. Ergänzen Sie die TLS- und Quota-Optionen der anderen.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Befehl kopieren</translation>
    </message>
    <message>
        <source>Statistics of the v2 API</source>
        <translation>Statistik der v2-API</translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberSheet</name>
    <message>
        <source>Add a member to %1</source>
        <translation>Member zu %1 hinzufügen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Promote %1 to a voter in %2?</source>
        <translation>%1 in %2 zum Voter hochstufen?</translation>
    </message>
    <message>
        <source>Promote</source>
        <translation>Hochstufen</translation>
    </message>
    <message>
        <source>Change the peer addresses of %1 in %2</source>
        <translation>Peer-Adressen von %1 in %2 ändern</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Remove %1 from %2?</source>
        <translation>%1 aus %2 entfernen?</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Move the leader of %1?</source>
        <translation>Leader von %1 wechseln?</translation>
    </message>
    <message>
        <source>Move Leader</source>
        <translation>Leader wechseln</translation>
    </message>
    <message>
        <source>https://10.0.0.6:2380</source>
        <translation>https://10.0.0.6:2380</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>etcd-4</source>
        <translation>etcd-4</translation>
    </message>
    <message>
        <source>Client &amp;address</source>
        <translation>Client-&amp;Adresse</translation>
    </message>
    <message>
        <source>the same host, port 2379</source>
        <translation>derselbe Host, Port 2379</translation>
    </message>
    <message>
        <source>As a &amp;learner first</source>
        <translation>Zuerst als &amp;Learner</translation>
    </message>
    <message>
        <source>&amp;New leader</source>
        <translation>&amp;Neuer Leader</translation>
    </message>
    <message>
        <source>A learner gets all data but does not vote, so a mistake does no harm. Start it, then promote it.</source>
        <translation>Ein Learner erhält alle Daten, stimmt aber nicht ab; ein Fehler schadet also nicht. Starten Sie ihn und stufen Sie ihn dann hoch.</translation>
    </message>
    <message>
        <source>The new member counts for the quorum at once, although it does not run yet.</source>
        <translation>Der neue Member zählt sofort für das Quorum, obwohl er noch nicht läuft.</translation>
    </message>
    <message>
        <source>It has %1 % of the leader&apos;s log. The cluster promotes it from 90 %.</source>
        <translation>Er hat %1 % des Leader-Logs. Der Cluster stuft ihn ab 90 % hoch.</translation>
    </message>
    <message>
        <source>Its progress is not known here. The cluster promotes it if it has 90 % of the leader&apos;s log.</source>
        <translation>Sein Fortschritt ist hier unbekannt. Der Cluster stuft ihn hoch, wenn er 90 % des Leader-Logs hat.</translation>
    </message>
    <message>
        <source>The other members use the new addresses at once. The member itself has to listen there.</source>
        <translation>Die anderen Member nutzen die neuen Adressen sofort. Der Member selbst muss dort lauschen.</translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data. It is the leader, so writes wait for an election. Better move the leader first.</source>
        <translation>Der Member stoppt und kann mit seinen Daten nicht zurückkehren. Er ist der Leader, daher warten Schreibvorgänge auf eine Wahl. Wechseln Sie besser zuerst den Leader.</translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data.</source>
        <translation>Der Member stoppt und kann mit seinen Daten nicht zurückkehren.</translation>
    </message>
    <message>
        <source>%1 hands over. Writes wait for a moment, and all leases get their full time again.</source>
        <translation>%1 übergibt. Schreibvorgänge warten kurz, und alle Leases erhalten wieder ihre volle Zeit.</translation>
    </message>
    <message>
        <source>The request goes to the leader at %1, with the login of this tab if it has one.</source>
        <translation>Die Anfrage geht an den Leader unter %1, ggf. mit der Anmeldung dieses Tabs.</translation>
    </message>
    <message>
        <source>This tab has no other endpoint, so it loses its connection.</source>
        <translation>Dieser Tab hat keinen anderen Endpunkt und verliert daher seine Verbindung.</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>Jetzt: %1</translation>
    </message>
    <message>
        <source>If it cannot be reached there: %1</source>
        <translation>Falls er dort nicht erreichbar ist: %1</translation>
    </message>
    <message>
        <source>Afterwards: %1</source>
        <translation>Danach: %1</translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters, so these numbers may be wrong. Changing the address of a learner can make it a voter.</source>
        <translation>Die v2-API listet Learner wie Voter auf, diese Zahlen können also falsch sein. Eine Adressänderung kann einen Learner zum Voter machen.</translation>
    </message>
    <message>
        <source>Enter a peer address.</source>
        <translation>Geben Sie eine Peer-Adresse ein.</translation>
    </message>
    <message>
        <source>%1 already has the address %2.</source>
        <translation>%1 hat bereits die Adresse %2.</translation>
    </message>
    <message>
        <source>Another member has this name.</source>
        <translation>Ein anderer Member hat diesen Namen.</translation>
    </message>
    <message>
        <source>This member is no longer in the cluster.</source>
        <translation>Dieser Member ist nicht mehr im Cluster.</translation>
    </message>
    <message>
        <source>Before etcd 3.5.31 and 3.6.12, this would turn the learner into a voter. Remove the learner, and add it again with the new address.</source>
        <translation>Vor etcd 3.5.31 und 3.6.12 würde der Learner dadurch zum Voter. Entfernen Sie den Learner und fügen Sie ihn mit der neuen Adresse wieder hinzu.</translation>
    </message>
    <message>
        <source>The last voter cannot be removed.</source>
        <translation>Der letzte Voter lässt sich nicht entfernen.</translation>
    </message>
    <message>
        <source>%1 does not run.</source>
        <translation>%1 läuft nicht.</translation>
    </message>
    <message>
        <source>It is a voter already.</source>
        <translation>Er ist bereits Voter.</translation>
    </message>
    <message>
        <source>It has not caught up yet.</source>
        <translation>Er hat noch nicht aufgeholt.</translation>
    </message>
    <message>
        <source>It is the leader already.</source>
        <translation>Er ist bereits Leader.</translation>
    </message>
    <message>
        <source>Only the leader can hand over, and it cannot be reached from here.</source>
        <translation>Nur der Leader kann übergeben, und er ist von hier nicht erreichbar.</translation>
    </message>
    <message>
        <source>&amp;Peer addresses</source>
        <translation>&amp;Peer-Adressen</translation>
    </message>
    <message>
        <source>This can cost the cluster its quorum. Without a quorum, the change cannot be undone.</source>
        <translation>Das kann den Cluster sein Quorum kosten. Ohne Quorum lässt sich die Änderung nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>An address has a scheme, a host and a port, and nothing else: https://10.0.0.6:2380. Separate several with commas.</source>
        <translation>Eine Adresse hat Schema, Host und Port, sonst nichts: https://10.0.0.6:2380. Trennen Sie mehrere durch Kommas.</translation>
    </message>
</context>
<context>
    <name>etcdscope::MergePanel</name>
    <message>
        <source>Merge both versions in the editor below, then save.</source>
        <translation>Führen Sie beide Versionen unten im Editor zusammen und speichern Sie dann.</translation>
    </message>
    <message>
        <source>Done Merging</source>
        <translation>Abgleich fertig</translation>
    </message>
</context>
<context>
    <name>etcdscope::MessageBar</name>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Information: %1</source>
        <translation>Hinweis: %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::NameCopier</name>
    <message>
        <source>Nothing was copied: the limit is %1 names. Export the results instead.</source>
        <translation>Nichts kopiert: Die Grenze liegt bei %1 Namen. Exportieren Sie die Treffer.</translation>
    </message>
    <message numerus="yes">
        <source>Copied %Ln name(s)</source>
        <translation>
            <numerusform>%Ln Name kopiert</numerusform>
            <numerusform>%Ln Namen kopiert</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespaceChoice</name>
    <message>
        <source>&amp;Prefix</source>
        <translation>&amp;Präfix</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>&amp;Revision</translation>
    </message>
    <message>
        <source>latest</source>
        <translation>neueste</translation>
    </message>
    <message>
        <source>A deleted namespace needs an older revision or a snapshot.</source>
        <translation>Ein gelöschter Namespace braucht eine ältere Revision oder einen Snapshot.</translation>
    </message>
    <message>
        <source>Open Snapshot…</source>
        <translation>Snapshot öffnen…</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>&amp;Namespace</translation>
    </message>
    <message>
        <source>Choose one</source>
        <translation>Bitte wählen</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln object(s)</source>
        <translation>
            <numerusform>%1 von %Ln Objekt</numerusform>
            <numerusform>%1 von %Ln Objekten</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter the revision as a number, or leave it empty for the latest.</source>
        <translation>Geben Sie die Revision als Zahl ein, oder lassen Sie das Feld für die neueste leer.</translation>
    </message>
    <message>
        <source>still in %1</source>
        <translation>noch in %1</translation>
    </message>
    <message>
        <source>is being deleted in %1</source>
        <translation>wird in %1 gelöscht</translation>
    </message>
    <message>
        <source>no longer in %1</source>
        <translation>nicht mehr in %1</translation>
    </message>
    <message>
        <source>No longer in %1</source>
        <translation>Nicht mehr in %1</translation>
    </message>
    <message>
        <source>Other namespaces</source>
        <translation>Andere Namespaces</translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespacePage</name>
    <message>
        <source>The copy has masks in place of the values of Secrets. Save the file to get the values.</source>
        <translation>Die Kopie enthält Masken statt der Werte von Secrets. Speichern Sie die Datei, um die Werte zu erhalten.</translation>
    </message>
    <message>
        <source>%1 was already being deleted then, so some of its objects may be missing. An older revision or snapshot may have more.</source>
        <translation>%1 wurde da bereits gelöscht, daher können Objekte fehlen. Eine ältere Revision oder ein älterer Snapshot hat vielleicht mehr.</translation>
    </message>
    <message>
        <source>Go Back Further</source>
        <translation>Weiter zurückgehen</translation>
    </message>
    <message>
        <source>It is not known which objects %1 still has. %2</source>
        <translation>Es ist nicht bekannt, welche Objekte %1 noch hat. %2</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>Erneut lesen</translation>
    </message>
    <message>
        <source>Open Snapshot…</source>
        <translation>Snapshot öffnen…</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found</source>
        <translation>Keine Kubernetes-Objekte gefunden</translation>
    </message>
    <message>
        <source>Looking for Kubernetes objects…</source>
        <translation>Kubernetes-Objekte werden gesucht…</translation>
    </message>
    <message>
        <source>Reading the namespaces…</source>
        <translation>Die Namespaces werden gelesen…</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>Liest %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) so far</source>
        <translation>
            <numerusform>Bisher %Ln Objekt</numerusform>
            <numerusform>Bisher %Ln Objekte</numerusform>
        </translation>
    </message>
    <message>
        <source>You have stopped the reading</source>
        <translation>Sie haben das Lesen angehalten</translation>
    </message>
    <message>
        <source>There is no namespace %1 here</source>
        <translation>Hier gibt es keinen Namespace %1</translation>
    </message>
    <message>
        <source>Choose a revision or a snapshot from before its deletion.</source>
        <translation>Wählen Sie eine Revision oder einen Snapshot aus der Zeit vor dem Löschen.</translation>
    </message>
    <message>
        <source>Choose a namespace</source>
        <translation>Wählen Sie einen Namespace</translation>
    </message>
    <message numerus="yes">
        <source>The history still has %Ln deleted namespace(s), at the top of the list. Save the file soon: an API server compacts the history every five minutes.</source>
        <translation>
            <numerusform>Der Verlauf hat noch %Ln gelöschten Namespace, oben in der Liste. Speichern Sie die Datei bald: Ein API-Server kompaktiert den Verlauf alle fünf Minuten.</numerusform>
            <numerusform>Der Verlauf hat noch %Ln gelöschte Namespaces, oben in der Liste. Speichern Sie die Datei bald: Ein API-Server kompaktiert den Verlauf alle fünf Minuten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its objects become a file of manifests that kubectl applies.</source>
        <translation>Aus seinen Objekten wird eine Datei mit Manifesten, die kubectl anwendet.</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet</source>
        <translation>Revision %1 gibt es noch nicht</translation>
    </message>
    <message>
        <source>The newest is %1.</source>
        <translation>Die neueste ist %1.</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted</source>
        <translation>Revision %1 wurde kompaktiert</translation>
    </message>
    <message>
        <source>The oldest that is left is %1. Anything older needs a snapshot.</source>
        <translation>Die älteste verbliebene ist %1. Für alles Ältere ist ein Snapshot nötig.</translation>
    </message>
    <message>
        <source>The history has been compacted</source>
        <translation>Der Verlauf wurde kompaktiert</translation>
    </message>
    <message>
        <source>The objects could not be read</source>
        <translation>Die Objekte konnten nicht gelesen werden</translation>
    </message>
    <message>
        <source>Open a Snapshot</source>
        <translation>Snapshot öffnen</translation>
    </message>
    <message>
        <source>%1 is being deleted, so some of its objects may be missing. An older revision or snapshot may have more.</source>
        <translation>%1 wird gerade gelöscht, daher können Objekte fehlen. Eine ältere Revision oder ein älterer Snapshot hat vielleicht mehr.</translation>
    </message>
</context>
<context>
    <name>etcdscope::NetworkGroup</name>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Transport</source>
        <translation>Transport</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Connection timeout</source>
        <translation>Verbindungs-Timeout</translation>
    </message>
    <message>
        <source>Request timeout</source>
        <translation>Anfrage-Timeout</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>Automatisch erkennen</translation>
    </message>
    <message>
        <source>gRPC</source>
        <translation>gRPC</translation>
    </message>
    <message>
        <source>JSON gateway</source>
        <translation>JSON-Gateway</translation>
    </message>
    <message>
        <source>As in File &gt; Settings</source>
        <translation>Wie in Datei &gt; Einstellungen</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
    </message>
    <message>
        <source>SOCKS 5</source>
        <translation>SOCKS 5</translation>
    </message>
    <message>
        <source>Saved, or asked when needed</source>
        <translation>Gespeichert oder bei Bedarf abgefragt</translation>
    </message>
    <message>
        <source>&amp;Transport:</source>
        <translation>T&amp;ransport:</translation>
    </message>
    <message>
        <source>&amp;Proxy:</source>
        <translation>&amp;Proxy:</translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation>&amp;Adresse:</translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation>&amp;Benutzer:</translation>
    </message>
    <message>
        <source>Pass&amp;word:</source>
        <translation>Pass&amp;wort:</translation>
    </message>
    <message>
        <source>Co&amp;nnection timeout:</source>
        <translation>&amp;Verbindungs-Timeout:</translation>
    </message>
    <message>
        <source>Re&amp;quest timeout:</source>
        <translation>A&amp;nfrage-Timeout:</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>Enter a host and port for the proxy.</source>
        <translation>Geben Sie Host und Port des Proxys ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::NewKeyPage</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Create in %1</source>
        <translation>In %1 anlegen</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff</source>
        <translation>Beliebiger Text. Andere Bytes: \x00 bis \xff</translation>
    </message>
    <message>
        <source>A path starting with “/”</source>
        <translation>Ein Pfad, der mit „/“ beginnt</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>In-order key (the server chooses the name)</source>
        <translation>Fortlaufender Schlüssel (Server wählt den Namen)</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Verzeichnis</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>instead of a TTL: the ID of an existing lease</source>
        <translation>statt einer TTL: ID einer vorhandenen Lease</translation>
    </message>
    <message>
        <source>Lease ID as shown by etcdctl (hexadecimal). The key is deleted when the lease expires.</source>
        <translation>Lease-ID wie in etcdctl (hexadezimal). Läuft die Lease ab, wird der Schlüssel gelöscht.</translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation>&amp;Wert aus Datei laden…</translation>
    </message>
    <message>
        <source>T&amp;ype:</source>
        <translation>T&amp;yp:</translation>
    </message>
    <message>
        <source>&amp;TTL:</source>
        <translation>&amp;TTL:</translation>
    </message>
    <message>
        <source>&amp;Lease:</source>
        <translation>&amp;Lease:</translation>
    </message>
    <message>
        <source>New directory</source>
        <translation>Neues Verzeichnis</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>Neuer Schlüssel</translation>
    </message>
    <message>
        <source>&amp;Key:</source>
        <translation>Schlüss&amp;el:</translation>
    </message>
    <message>
        <source>&amp;Directory:</source>
        <translation>&amp;Verzeichnis:</translation>
    </message>
    <message>
        <source>Use That Name</source>
        <translation>Diesen Namen nehmen</translation>
    </message>
    <message>
        <source>Enter a TTL or a lease, not both. A TTL makes a new lease.</source>
        <translation>Geben Sie eine TTL oder eine Lease ein, nicht beides. Eine TTL erzeugt eine neue Lease.</translation>
    </message>
    <message>
        <source>Key to create: %1</source>
        <comment>other bytes than what was typed</comment>
        <translation>Anzulegender Schlüssel: %1</translation>
    </message>
    <message>
        <source>A change of this key is staged already. Your text is kept.</source>
        <translation>Für diesen Schlüssel ist schon eine Änderung vorgemerkt. Ihr Text bleibt erhalten.</translation>
    </message>
    <message>
        <source>This key already exists, at %1. Nothing was written. Your text is kept.</source>
        <translation>Dieser Schlüssel existiert bereits, bei %1. Nichts wurde geschrieben. Ihr Text bleibt erhalten.</translation>
    </message>
    <message>
        <source>A key with this name already exists.</source>
        <translation>Ein Schlüssel dieses Namens existiert bereits.</translation>
    </message>
    <message>
        <source>Somebody else created and deleted this key. Nothing was written. Your text is kept.</source>
        <translation>Jemand anderes hat diesen Schlüssel angelegt und gelöscht. Nichts wurde geschrieben. Ihr Text bleibt erhalten.</translation>
    </message>
    <message>
        <source>Open Existing Key</source>
        <translation>Vorhandenen öffnen</translation>
    </message>
    <message>
        <source>Nothing was written. The lease %1 does not exist. For a key that expires, enter a TTL instead.</source>
        <translation>Nichts wurde geschrieben. Die Lease %1 existiert nicht. Soll der Schlüssel ablaufen, geben Sie stattdessen eine TTL ein.</translation>
    </message>
    <message>
        <source>Nothing was written. This user may not read the key, so its value cannot be checked first. Writing without checking overwrites any existing value.</source>
        <translation>Nichts wurde geschrieben. Dieser Benutzer darf den Schlüssel nicht lesen, daher lässt sich sein Wert nicht vorab prüfen. Ungeprüftes Schreiben überschreibt jeden vorhandenen Wert.</translation>
    </message>
    <message>
        <source>Write Without Checking</source>
        <translation>Ungeprüft schreiben</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the value may or may not be saved. This user may not read the key to check.</source>
        <translation>Der Cluster hat nicht geantwortet; ob der Wert gespeichert ist, ist unbekannt. Dieser Benutzer darf den Schlüssel nicht zur Kontrolle lesen.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the key may exist now. Trying again is safe: an existing key is never overwritten.</source>
        <translation>Der Cluster hat nicht geantwortet, der Schlüssel kann also jetzt existieren. Ein neuer Versuch ist sicher: Ein vorhandener Schlüssel wird nie überschrieben.</translation>
    </message>
    <message>
        <source>The cluster did not answer. No key with this value exists yet, but trying again may create two.</source>
        <translation>Der Cluster hat nicht geantwortet. Noch gibt es keinen Schlüssel mit diesem Wert, aber bei einem neuen Versuch können zwei entstehen.</translation>
    </message>
    <message>
        <source>The cluster did not answer, but “%1” now has this value and is probably yours. Trying again creates another key.</source>
        <translation>Der Cluster hat nicht geantwortet, aber „%1“ hat jetzt diesen Wert und stammt wohl von Ihnen. Ein neuer Versuch legt einen weiteren Schlüssel an.</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
    <message>
        <source>The value for your new key is kept.</source>
        <translation>Der Wert für Ihren neuen Schlüssel bleibt erhalten.</translation>
    </message>
    <message>
        <source>The new key “%1” has not been created yet.</source>
        <translation>Der neue Schlüssel „%1“ wurde noch nicht angelegt.</translation>
    </message>
    <message>
        <source>You began this key earlier and have not created it. Name it “%1” instead?</source>
        <translation>Sie haben diesen Schlüssel begonnen und nicht angelegt. Soll er stattdessen „%1“ heißen?</translation>
    </message>
</context>
<context>
    <name>etcdscope::NoKeysNotice</name>
    <message>
        <source>Loading the keys…</source>
        <translation>Schlüssel werden geladen…</translation>
    </message>
    <message>
        <source>The keys could not be loaded yet</source>
        <translation>Die Schlüssel ließen sich noch nicht laden</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation>Keine Schlüssel geladen</translation>
    </message>
    <message>
        <source>Loading was stopped.</source>
        <translation>Das Laden wurde gestoppt.</translation>
    </message>
    <message>
        <source>Load Keys</source>
        <translation>Schlüssel laden</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Nicht angemeldet</translation>
    </message>
    <message>
        <source>Sign in to see the keys.</source>
        <translation>Melden Sie sich an, um die Schlüssel zu sehen.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>The keys cannot be loaded</source>
        <translation>Die Schlüssel lassen sich nicht laden</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>Keine Schlüssel</translation>
    </message>
    <message>
        <source>The snapshot has no keys at its last revision.</source>
        <translation>Der Snapshot hat bei seiner letzten Revision keine Schlüssel.</translation>
    </message>
    <message>
        <source>No %1</source>
        <comment>v3 keys</comment>
        <translation>Keine %1</translation>
    </message>
    <message>
        <source>New keys appear automatically. The other API has its own tree.</source>
        <translation>Neue Schlüssel erscheinen automatisch. Die andere API hat ihren eigenen Baum.</translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation>Neuer Schlüssel…</translation>
    </message>
    <message>
        <source>This cluster is empty. New keys appear automatically.</source>
        <translation>Dieser Cluster ist leer. Neue Schlüssel erscheinen automatisch.</translation>
    </message>
    <message>
        <source>This session is limited to %1. New keys appear automatically.</source>
        <translation>Diese Sitzung ist auf %1 beschränkt. Neue Schlüssel erscheinen automatisch.</translation>
    </message>
    <message>
        <source>No match in %1 of %2 keys</source>
        <translation>Kein Treffer in %1 von %2 Schlüsseln</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Values searched: %1.</source>
        <translation>Durchsuchte Werte: %1.</translation>
    </message>
    <message>
        <source>Only the %1 were searched.</source>
        <comment>v3 keys</comment>
        <translation>Nur die %1 wurden durchsucht.</translation>
    </message>
    <message>
        <source>Search the Server</source>
        <translation>Auf Server suchen</translation>
    </message>
    <message>
        <source>Search in Values</source>
        <translation>In Werten suchen</translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation>Suche leeren</translation>
    </message>
</context>
<context>
    <name>etcdscope::Notifier</name>
    <message>
        <source>%1: %2</source>
        <comment>a key, what happened</comment>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %Ln earlier event(s)</source>
        <translation>
            <numerusform>%1 und %Ln früheres Ereignis</numerusform>
            <numerusform>%1 und %Ln frühere Ereignisse</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectCheckPage</name>
    <message>
        <source>It reads %1 with their values.</source>
        <comment>37,412 keys</comment>
        <translation>Sie liest %1 mit ihren Werten.</translation>
    </message>
    <message>
        <source>Up to %1 are transferred.</source>
        <comment>a size</comment>
        <translation>Bis zu %1 werden übertragen.</translation>
    </message>
    <message>
        <source>Nothing is changed, but the member has more to do meanwhile. Checking a snapshot spares it.</source>
        <translation>Nichts wird geändert, aber der Member hat währenddessen mehr zu tun. Die Prüfung eines Snapshots schont ihn.</translation>
    </message>
    <message>
        <source>Check Objects</source>
        <translation>Objekte prüfen</translation>
    </message>
    <message>
        <source>The check reads every object in the cluster</source>
        <translation>Die Prüfung liest jedes Objekt im Cluster</translation>
    </message>
    <message>
        <source>Start the Check</source>
        <translation>Prüfung starten</translation>
    </message>
    <message>
        <source>Checking objects…</source>
        <translation>Objekte werden geprüft…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Objects that break or block an API server will be listed here.</source>
        <translation>Hier erscheinen Objekte, die einen API-Server stören oder blockieren.</translation>
    </message>
    <message>
        <source>Read %1 so far</source>
        <comment>37,412 keys</comment>
        <translation>Bisher %1 gelesen</translation>
    </message>
    <message>
        <source>The check has failed</source>
        <translation>Die Prüfung ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The check was stopped</source>
        <translation>Die Prüfung wurde angehalten</translation>
    </message>
    <message numerus="yes">
        <source>%1 problem(s) found</source>
        <translation>
            <numerusform>%1 Problem gefunden</numerusform>
            <numerusform>%1 Probleme gefunden</numerusform>
        </translation>
    </message>
    <message>
        <source>No object could be checked</source>
        <translation>Kein Objekt konnte geprüft werden</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>Keine Probleme gefunden</translation>
    </message>
    <message>
        <source>Not all objects could be checked</source>
        <translation>Nicht alle Objekte konnten geprüft werden</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>No object breaks or blocks an API server, and none is encrypted.</source>
        <translation>Kein Objekt stört oder blockiert einen API-Server, und keines ist verschlüsselt.</translation>
    </message>
    <message>
        <source>Nothing is known about the objects that were not checked.</source>
        <translation>Über die nicht geprüften Objekte ist nichts bekannt.</translation>
    </message>
    <message>
        <source>Check Objects: %1</source>
        <translation>Objekte prüfen: %1</translation>
    </message>
    <message>
        <source>The connection was closed.</source>
        <translation>Die Verbindung wurde geschlossen.</translation>
    </message>
    <message>
        <source>The remaining objects were not checked, and the counts are too low.</source>
        <translation>Die übrigen Objekte wurden nicht geprüft, und die Zahlen sind zu niedrig.</translation>
    </message>
    <message>
        <source>Not checked: keys that this user may not read, or that the connection leaves out. They begin at %1.</source>
        <translation>Nicht geprüft: Schlüssel, die dieser Benutzer nicht lesen darf oder die die Verbindung auslässt. Sie beginnen bei %1.</translation>
    </message>
    <message>
        <source>Not checked without their EncryptionConfiguration: %1.</source>
        <translation>Ohne ihre EncryptionConfiguration nicht geprüft: %1.</translation>
    </message>
    <message>
        <source>Not checked, because only the key management service can decrypt them: %1.</source>
        <translation>Nicht geprüft, weil nur der Key Management Service sie entschlüsseln kann: %1.</translation>
    </message>
    <message>
        <source>Not checked, because they are too large or too deeply nested: %1.</source>
        <translation>Nicht geprüft, weil zu groß oder zu tief verschachtelt: %1.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Datei wählen…</translation>
    </message>
    <message>
        <source>The Namespaces could not be read here, so objects in a namespace that is gone were not looked for.</source>
        <translation>Die Namespaces waren hier nicht lesbar. Daher wurde nicht nach Objekten in fehlenden Namespaces gesucht.</translation>
    </message>
    <message>
        <source>Checked %1 at revision %2, below %3</source>
        <translation>%1 bei Revision %2 geprüft, unter %3</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectCheckTool</name>
    <message>
        <source>Chec&amp;k Objects</source>
        <translation>Ob&amp;jekte prüfen</translation>
    </message>
    <message>
        <source>Kubernetes</source>
        <translation>Kubernetes</translation>
    </message>
    <message>
        <source>It is not known yet whether there are Kubernetes objects.</source>
        <translation>Noch ist unbekannt, ob es Kubernetes-Objekte gibt.</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found so far. If there are any, open their folder first.</source>
        <translation>Bisher wurden keine Kubernetes-Objekte gefunden. Falls es welche gibt, öffnen Sie zuerst ihren Ordner.</translation>
    </message>
    <message>
        <source>There are no Kubernetes objects here.</source>
        <translation>Hier gibt es keine Kubernetes-Objekte.</translation>
    </message>
    <message>
        <source>There are Kubernetes objects here. A check finds those that break an API server, and shows how Secrets are encrypted.</source>
        <translation>Hier gibt es Kubernetes-Objekte. Eine Prüfung findet die, die einen API-Server stören, und zeigt, wie Secrets verschlüsselt sind.</translation>
    </message>
    <message>
        <source>Check Objects</source>
        <translation>Objekte prüfen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectPanel</name>
    <message>
        <source>Show What It Owns</source>
        <translation>Zeigen, was ihm gehört</translation>
    </message>
    <message>
        <source>Searches for the objects that name this one as their owner.</source>
        <translation>Sucht die Objekte, die dieses als ihren Besitzer nennen.</translation>
    </message>
    <message>
        <source>%1 (its uid cannot be read)</source>
        <translation>%1 (uid nicht lesbar)</translation>
    </message>
    <message>
        <source>%1, which is gone</source>
        <translation>%1 (existiert nicht mehr)</translation>
    </message>
    <message>
        <source>%1, which is gone; another one has its name now</source>
        <translation>%1 (existiert nicht mehr; ein anderes Objekt hat jetzt diesen Namen)</translation>
    </message>
    <message>
        <source>%1, which cannot be looked up here</source>
        <translation>%1 (hier nicht nachzuschlagen)</translation>
    </message>
    <message numerus="yes">
        <source>Owned by %Ln object(s)</source>
        <translation>
            <numerusform>Gehört %Ln Objekt</numerusform>
            <numerusform>Gehört %Ln Objekten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them gone</source>
        <translation>
            <numerusform>%Ln davon existiert nicht mehr</numerusform>
            <numerusform>%Ln davon existieren nicht mehr</numerusform>
        </translation>
    </message>
    <message>
        <source>Owned by %1</source>
        <translation>Gehört zu %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectReportView</name>
    <message>
        <source>Copied the command</source>
        <translation>Befehl kopiert</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
    <message>
        <source>Show History</source>
        <translation>Verlauf zeigen</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Befehl kopieren</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>Being deleted</source>
        <translation>Wird gelöscht</translation>
    </message>
</context>
<context>
    <name>etcdscope::OpenPlaces</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>etcdscope::PairList</name>
    <message>
        <source>Key in the destination</source>
        <translation>Schlüssel im Ziel</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Was passiert</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>Links</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>Rechts</translation>
    </message>
    <message>
        <source>only right</source>
        <translation>nur rechts</translation>
    </message>
    <message>
        <source>only left</source>
        <translation>nur links</translation>
    </message>
    <message>
        <source>(empty directory)</source>
        <translation>(leeres Verzeichnis)</translation>
    </message>
    <message>
        <source>%1, TTL %2</source>
        <translation>%1, TTL %2</translation>
    </message>
    <message>
        <source>cannot be stored</source>
        <translation>nicht speicherbar</translation>
    </message>
    <message>
        <source>Keys that differ</source>
        <translation>Abweichende Schlüssel</translation>
    </message>
    <message>
        <source>%1 · − destination, + source</source>
        <translation>%1 · − Ziel, + Quelle</translation>
    </message>
    <message>
        <source>%1 · − left, + right</source>
        <translation>%1 · − links, + rechts</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a lease, a value</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>keine TTL</translation>
    </message>
    <message>
        <source>lease has ended</source>
        <translation>Lease beendet</translation>
    </message>
    <message>
        <source>value differs</source>
        <translation>Wert verschieden</translation>
    </message>
    <message>
        <source>TTL differs</source>
        <translation>TTL verschieden</translation>
    </message>
    <message>
        <source>value and TTL differ</source>
        <translation>Wert und TTL verschieden</translation>
    </message>
    <message>
        <source>will be created</source>
        <translation>wird angelegt</translation>
    </message>
    <message>
        <source>skipped: empty directory</source>
        <translation>übersprungen: leeres Verzeichnis</translation>
    </message>
    <message>
        <source>skipped: lease has ended</source>
        <translation>übersprungen: Lease beendet</translation>
    </message>
    <message>
        <source>skipped: has a TTL</source>
        <translation>übersprungen: hat TTL</translation>
    </message>
    <message>
        <source>will be overwritten</source>
        <translation>wird überschrieben</translation>
    </message>
    <message>
        <source>skipped: already exists</source>
        <translation>übersprungen: existiert</translation>
    </message>
    <message>
        <source>conflict, will be overwritten</source>
        <translation>Konflikt, wird überschrieben</translation>
    </message>
    <message>
        <source>skipped: conflict</source>
        <translation>übersprungen: Konflikt</translation>
    </message>
    <message>
        <source>TTL unknown</source>
        <translation>TTL unbekannt</translation>
    </message>
    <message>
        <source>skipped: TTL unknown</source>
        <translation>übersprungen: TTL unbekannt</translation>
    </message>
</context>
<context>
    <name>etcdscope::PastTree</name>
    <message>
        <source>Keys at revision %1</source>
        <translation>Schlüssel bei Revision %1</translation>
    </message>
    <message>
        <source>Key at r %1</source>
        <translation>Schlüssel bei r %1</translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation>Werte in der &amp;Liste</translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation>Schlüssel werden geladen…</translation>
    </message>
    <message>
        <source>No keys at this revision</source>
        <translation>Keine Schlüssel in dieser Revision</translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionMatrix</name>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>%1 has this role</source>
        <translation>%1 hat diese Rolle</translation>
    </message>
    <message>
        <source>has the role %1</source>
        <translation>hat die Rolle %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionSheet</name>
    <message>
        <source>&amp;May not</source>
        <translation>Darf &amp;nicht</translation>
    </message>
    <message>
        <source>&amp;May</source>
        <translation>&amp;Darf</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Write and delete</source>
        <translation>Schreiben und löschen</translation>
    </message>
    <message>
        <source>Read, write and delete</source>
        <translation>Lesen, schreiben und löschen</translation>
    </message>
    <message>
        <source>What may the role %1 do with %2 in %3?</source>
        <translation>Was darf die Rolle %1 in %3 mit: %2?</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Nothing: revoke the permission</source>
        <translation>Nichts: Recht entziehen</translation>
    </message>
    <message>
        <source>Give a role a permission in %1</source>
        <translation>Einer Rolle in %1 ein Recht gewähren</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>Gewähren</translation>
    </message>
    <message>
        <source>Deny a role some keys in %1</source>
        <translation>Einer Rolle in %1 Schlüssel verbieten</translation>
    </message>
    <message>
        <source>Change Permissions</source>
        <translation>Rechte ändern</translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation>Wählen Sie eine Rolle.</translation>
    </message>
    <message>
        <source>The role root may always do everything.</source>
        <translation>Die Rolle root darf immer alles.</translation>
    </message>
    <message>
        <source>Co&amp;vers</source>
        <translation>&amp;Umfang</translation>
    </message>
    <message>
        <source>A prefix and all below it</source>
        <translation>Ein Präfix und alles darunter</translation>
    </message>
    <message>
        <source>One key</source>
        <translation>Ein Schlüssel</translation>
    </message>
    <message>
        <source>Every key</source>
        <translation>Alle Schlüssel</translation>
    </message>
    <message>
        <source>A range of keys</source>
        <translation>Ein Schlüsselbereich</translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation>&amp;Schlüssel</translation>
    </message>
    <message>
        <source>/config/</source>
        <translation>/config/</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>Geben Sie einen Schlüssel ein.</translation>
    </message>
    <message>
        <source>A key of the v2 API begins with a slash.</source>
        <translation>Ein Schlüssel der v2-API beginnt mit einem Schrägstrich.</translation>
    </message>
    <message>
        <source>Leave out the star, and choose a prefix instead.</source>
        <translation>Lassen Sie den Stern weg und wählen Sie stattdessen ein Präfix.</translation>
    </message>
    <message>
        <source>No key is in this range. Its end has to come after its first key.</source>
        <translation>In diesem Bereich liegt kein Schlüssel. Sein Ende muss nach dem ersten Schlüssel kommen.</translation>
    </message>
    <message>
        <source>That is what the role has now.</source>
        <translation>Genau dieses Recht hat die Rolle schon.</translation>
    </message>
    <message>
        <source>Keys in it: %1</source>
        <translation>Schlüssel darin: %1</translation>
    </message>
    <message>
        <source>etcd has no rules that deny. These permissions do the same:</source>
        <translation>etcd kennt keine Verbotsregeln. Diese Rechte bewirken dasselbe:</translation>
    </message>
    <message>
        <source>• %1: %2</source>
        <translation>• %1: %2</translation>
    </message>
    <message>
        <source>revoked</source>
        <translation>entzogen</translation>
    </message>
    <message>
        <source>etcd refuses a whole request that touches a denied key. A client that lists or watches the folder around them will fail.</source>
        <translation>etcd lehnt eine Anfrage ganz ab, wenn sie einen verbotenen Schlüssel berührt. Ein Client, der den umgebenden Ordner auflistet oder beobachtet, wird scheitern.</translation>
    </message>
    <message>
        <source>Still allowed through another role: %1</source>
        <translation>Über eine andere Rolle weiter erlaubt: %1</translation>
    </message>
    <message>
        <source>none of those that are loaded</source>
        <translation>keiner der geladenen</translation>
    </message>
    <message>
        <source>%1, at least</source>
        <translation>mindestens %1</translation>
    </message>
    <message>
        <source>&amp;End (excluded)</source>
        <translation>&amp;Ende (exklusiv)</translation>
    </message>
    <message>
        <source>no end</source>
        <translation>kein Ende</translation>
    </message>
    <message>
        <source>The role does not have this permission anyway.</source>
        <translation>Die Rolle hat dieses Recht ohnehin nicht.</translation>
    </message>
    <message>
        <source>Keys that are denied: %1</source>
        <translation>Verbotene Schlüssel: %1</translation>
    </message>
    <message>
        <source>Keys that stay allowed: %1</source>
        <translation>Weiter erlaubte Schlüssel: %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlaceForm</name>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>F&amp;ile</source>
        <translation>Da&amp;tei</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>alle Schlüssel</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ohne</translation>
    </message>
    <message>
        <source>Re&amp;vision</source>
        <translation>Re&amp;vision</translation>
    </message>
    <message>
        <source>Hidden pat&amp;hs</source>
        <translation>Verstec&amp;kte Pfade</translation>
    </message>
    <message>
        <source>none; for example /app/_secrets</source>
        <translation>keine; z. B. /app/_secrets</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”. Enter their full paths, with spaces or commas between them.</source>
        <translation>Die v2-API listet keine Namen auf, die mit „_“ beginnen. Geben Sie deren volle Pfade ein, getrennt durch Leerzeichen oder Kommas.</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>Wählen Sie eine Datei.</translation>
    </message>
    <message>
        <source>Choose a connection.</source>
        <translation>Wählen Sie eine Verbindung.</translation>
    </message>
    <message>
        <source>The hidden path %1 is not among the keys with this prefix.</source>
        <translation>Der versteckte Pfad %1 gehört nicht zu den Schlüsseln mit diesem Präfix.</translation>
    </message>
    <message>
        <source>latest</source>
        <translation>neueste</translation>
    </message>
    <message>
        <source>Use the Whole Prefix</source>
        <translation>Ganzes Präfix verwenden</translation>
    </message>
    <message>
        <source>Enter the revision as a number, or leave it empty for the latest.</source>
        <translation>Geben Sie die Revision als Zahl ein, oder lassen Sie das Feld für die neueste leer.</translation>
    </message>
    <message>
        <source>F&amp;older</source>
        <translation>Ord&amp;ner</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Ausgelassen</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>This is a folder. Choose a file in it, or “Folder” in place of “File”.</source>
        <translation>Das ist ein Ordner. Wählen Sie eine Datei darin, oder „Ordner“ statt „Datei“.</translation>
    </message>
    <message>
        <source>Choose a folder.</source>
        <translation>Wählen Sie einen Ordner.</translation>
    </message>
    <message>
        <source>Only the keys that you have selected or filtered.</source>
        <translation>Nur die ausgewählten oder gefilterten Schlüssel.</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanModel</name>
    <message>
        <source>To restore</source>
        <translation>Wiederherzustellen</translation>
    </message>
    <message>
        <source>in the order they are applied</source>
        <translation>in der Reihenfolge, in der sie angewendet werden</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>Nicht nötig</translation>
    </message>
    <message>
        <source>Events, and what controllers own</source>
        <translation>Events und was Controllern gehört</translation>
    </message>
    <message>
        <source>Still in %1</source>
        <translation>Noch in %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Objects</source>
        <translation>Objekte</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>Gut zu wissen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s): %1</source>
        <translation>
            <numerusform>%Ln Objekt: %1</numerusform>
            <numerusform>%Ln Objekte: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanSheet</name>
    <message>
        <source>Compact the history of %1?</source>
        <translation>Verlauf von %1 kompaktieren?</translation>
    </message>
    <message>
        <source>Compact</source>
        <translation>Kompaktieren</translation>
    </message>
    <message>
        <source>Kee&amp;p</source>
        <translation>&amp;Behalten</translation>
    </message>
    <message>
        <source>The last revisions</source>
        <translation>Die letzten Revisionen</translation>
    </message>
    <message>
        <source>&amp;Number</source>
        <translation>&amp;Zahl</translation>
    </message>
    <message>
        <source>Make room in %1, and end the alarm NOSPACE?</source>
        <translation>Platz in %1 schaffen und den Alarm NOSPACE beheben?</translation>
    </message>
    <message>
        <source>Make Room</source>
        <translation>Platz schaffen</translation>
    </message>
    <message>
        <source>&amp;Revisions to keep</source>
        <translation>&amp;Revisionen behalten</translation>
    </message>
    <message>
        <source>Defragment %1?</source>
        <translation>%1 defragmentieren?</translation>
    </message>
    <message>
        <source>Defragment</source>
        <translation>Defragmentieren</translation>
    </message>
    <message>
        <source>Copy as Commands</source>
        <translation>Als Befehle kopieren</translation>
    </message>
    <message>
        <source>Requests also go to %1, with the login of this tab if it has one.</source>
        <translation>Anfragen gehen auch an %1, ggf. mit der Anmeldung dieses Tabs.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>Der Cluster hat keinen Leader.</translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Enter a number from 1 to %1.</source>
        <translation>Der Cluster steht bei Revision %1. Geben Sie eine Zahl von 1 bis %1 ein.</translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Every key keeps its present value.</source>
        <translation>Der Cluster steht bei Revision %1. Jeder Schlüssel behält seinen jetzigen Wert.</translation>
    </message>
    <message>
        <source>The history before revision %1 is lost for good. Clients that watch from there have to read everything again.</source>
        <translation>Der Verlauf vor Revision %1 geht endgültig verloren. Clients, die von dort an beobachten, müssen alles neu lesen.</translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. With fewer than three voters, expect the whole cluster to stand still meanwhile.</source>
        <translation>Ein Member beantwortet keine Anfragen, während er defragmentiert wird. Bei weniger als drei Votern steht so lange voraussichtlich der ganze Cluster still.</translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. So one works at a time, the leader last, and each has to be healthy again before the next.</source>
        <translation>Ein Member beantwortet keine Anfragen, während er defragmentiert wird. Daher kommt einer nach dem anderen dran, der Leader zuletzt, und jeder muss vor dem nächsten wieder gesund sein.</translation>
    </message>
    <message>
        <source>%1 is left out, because a learner cannot be defragmented.</source>
        <translation>%1 wird ausgelassen, da sich ein Learner nicht defragmentieren lässt.</translation>
    </message>
    <message>
        <source>%1 cannot be reached from here. It is left out, and only its peers say that it runs.</source>
        <translation>%1 ist von hier nicht erreichbar. Er wird ausgelassen, und nur seine Peers melden, dass er läuft.</translation>
    </message>
    <message>
        <source>%1 does not answer here. All voters have to be healthy first.</source>
        <translation>%1 antwortet hier nicht. Zuerst müssen alle Voter gesund sein.</translation>
    </message>
    <message>
        <source>There is no member to defragment.</source>
        <translation>Es gibt keinen Member zum Defragmentieren.</translation>
    </message>
    <message>
        <source>Everything since a revision</source>
        <translation>Alles ab einer Revision</translation>
    </message>
    <message>
        <source>&amp;Wait until it is physically removed</source>
        <translation>&amp;Warten, bis er physisch entfernt ist</translation>
    </message>
    <message>
        <source>Only defragmenting makes the files smaller.</source>
        <translation>Erst Defragmentieren verkleinert die Dateien.</translation>
    </message>
    <message>
        <source>What fills the database is not known.</source>
        <translation>Was die Datenbank füllt, ist unbekannt.</translation>
    </message>
    <message>
        <source>Finding out what fills the database…</source>
        <translation>Was die Datenbank füllt, wird ermittelt…</translation>
    </message>
    <message>
        <source>Show Usage</source>
        <translation>Belegung anzeigen</translation>
    </message>
    <message>
        <source>That was counted at revision %1.</source>
        <translation>Gezählt wurde bei Revision %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanView</name>
    <message>
        <source>Objects of the namespace</source>
        <translation>Objekte des Namespace</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlaygroundLauncher</name>
    <message>
        <source>The playground needs etcd, which is not installed. Install it (on Debian and Ubuntu: the package etcd-server) and try again.</source>
        <translation>Die Spielwiese braucht etcd, das nicht installiert ist. Installieren Sie es (Debian und Ubuntu: Paket etcd-server) und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>playground</source>
        <translation>Spielwiese</translation>
    </message>
    <message>
        <source>The playground&apos;s etcd has stopped.</source>
        <translation>Das etcd der Spielwiese läuft nicht mehr.</translation>
    </message>
    <message>
        <source>The playground could not be started.</source>
        <translation>Die Spielwiese ließ sich nicht starten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::PrefixRow</name>
    <message>
        <source>Look Under Another Prefix…</source>
        <translation>Unter anderem Präfix suchen…</translation>
    </message>
    <message>
        <source>Also look under</source>
        <translation>Auch suchen unter</translation>
    </message>
    <message>
        <source>Not here?</source>
        <translation>Nicht dabei?</translation>
    </message>
    <message>
        <source>Prefixes, separated by spaces</source>
        <translation>Präfixe, durch Leerzeichen getrennt</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProductionOffer</name>
    <message>
        <source>This cluster holds Kubernetes objects. As production, it opens read-only and asks more before it writes. Its undo history is then deleted from disk, and lasts only while a tab is open.</source>
        <translation>Dieser Cluster enthält Kubernetes-Objekte. Als Produktion öffnet er schreibgeschützt und fragt vor dem Schreiben öfter nach. Sein Rückgängig-Verlauf wird dann von der Festplatte gelöscht und bleibt nur, solange ein Tab offen ist.</translation>
    </message>
    <message>
        <source>The address is saved as a connection.</source>
        <translation>Die Adresse wird als Verbindung gespeichert.</translation>
    </message>
    <message>
        <source>Treat as Production</source>
        <translation>Als Produktion behandeln</translation>
    </message>
    <message>
        <source>It Is Not Production</source>
        <translation>Keine Produktion</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileDelegate</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileForm</name>
    <message>
        <source>Groups</source>
        <translation>Gruppen</translation>
    </message>
    <message>
        <source>New Connection</source>
        <translation>Neue Verbindung</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <comment>a connection</comment>
        <translation>%1 bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Fill in from addresses, flags or variables</source>
        <translation>Aus Adressen, Flags oder Variablen ausfüllen</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Testen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save and &amp;Open</source>
        <translation>Speichern und ö&amp;ffnen</translation>
    </message>
    <message>
        <source>Save and Open</source>
        <translation>Speichern und öffnen</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Ungespeicherte Änderungen</translation>
    </message>
    <message>
        <source>Discard this new connection?</source>
        <translation>Diese neue Verbindung verwerfen?</translation>
    </message>
    <message>
        <source>Discard your changes to this connection?</source>
        <translation>Ihre Änderungen an dieser Verbindung verwerfen?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Verwerfen</translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation>&amp;Weiter bearbeiten</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTree</name>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTreeModel</name>
    <message numerus="yes">
        <source>%n connection(s)</source>
        <translation>
            <numerusform>%n Verbindung</numerusform>
            <numerusform>%n Verbindungen</numerusform>
        </translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>nur lesen</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Opened by address</source>
        <translation>Per Adresse geöffnet</translation>
    </message>
    <message>
        <source>Recent files</source>
        <translation>Letzte Dateien</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Last known health</source>
        <translation>Letzter bekannter Zustand</translation>
    </message>
    <message>
        <source>Seen</source>
        <comment>when the health was last known</comment>
        <translation>Gesehen</translation>
    </message>
    <message>
        <source>Unsaved work</source>
        <translation>Ungespeichert</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProgramDialogs</name>
    <message>
        <source>S&amp;ettings…</source>
        <translation>&amp;Einstellungen…</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Handbuch</translation>
    </message>
    <message>
        <source>&amp;Report a Problem…</source>
        <translation>Problem &amp;melden…</translation>
    </message>
    <message>
        <source>The settings could not be saved in %1. They last until you quit Etcdscope. Check the permissions and the free space there, then save again.</source>
        <translation>Die Einstellungen ließen sich nicht in %1 speichern. Sie gelten, bis Sie Etcdscope beenden. Prüfen Sie dort die Rechte und den freien Platz und speichern Sie erneut.</translation>
    </message>
</context>
<context>
    <name>etcdscope::PutBackSheet</name>
    <message>
        <source>Create %1 again in %2?</source>
        <translation>%1 in %2 neu anlegen?</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>The keys get a new lease, which nobody keeps alive. A key that exists is left alone.</source>
        <translation>Die Schlüssel erhalten eine neue Lease, die niemand aktiv hält. Vorhandene Schlüssel bleiben unberührt.</translation>
    </message>
    <message>
        <source>The keys will not expire. A key that exists is left alone.</source>
        <translation>Die Schlüssel laufen nicht ab. Vorhandene Schlüssel bleiben unberührt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryLine</name>
    <message>
        <source>Search word by word</source>
        <translation>Wort für Wort suchen</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a count as a sentence</comment>
        <translation>%1.</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a count, and what was searched for</comment>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>Understood as: %1.</source>
        <translation>Verstanden als: %1.</translation>
    </message>
    <message>
        <source>The unfinished last part is ignored.</source>
        <translation>Der unfertige letzte Teil zählt nicht.</translation>
    </message>
    <message>
        <source>Keys searched: %1.</source>
        <translation>Durchsuchte Schlüssel: %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryPage</name>
    <message>
        <source>Not searched yet</source>
        <translation>Noch nicht gesucht</translation>
    </message>
    <message>
        <source>No matching keys</source>
        <translation>Keine passenden Schlüssel</translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>Die Suche wurde gestoppt</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryRows</name>
    <message>
        <source>Only keys that match</source>
        <translation>Nur Treffer für</translation>
    </message>
    <message>
        <source>text, or a condition such as status = active</source>
        <translation>Text oder eine Bedingung wie status = active</translation>
    </message>
    <message>
        <source>Only keys that &amp;match</source>
        <translation>Nur Treff&amp;er für</translation>
    </message>
    <message>
        <source>Correct the query first.</source>
        <translation>Korrigieren Sie zuerst die Abfrage.</translation>
    </message>
    <message>
        <source>Finish the query first. %1</source>
        <translation>Vervollständigen Sie zuerst die Abfrage. %1</translation>
    </message>
    <message>
        <source>Names and values are searched.</source>
        <translation>Namen und Werte werden durchsucht.</translation>
    </message>
    <message>
        <source>Only names are searched.</source>
        <translation>Nur Namen werden durchsucht.</translation>
    </message>
    <message>
        <source>The text is a regular expression.</source>
        <translation>Der Text ist ein regulärer Ausdruck.</translation>
    </message>
    <message>
        <source>The text is a fuzzy pattern.</source>
        <translation>Der Text ist ein unscharfes Muster.</translation>
    </message>
    <message>
        <source>Case matters.</source>
        <translation>Groß- und Kleinschreibung zählt.</translation>
    </message>
    <message>
        <source>Search Only Names</source>
        <translation>Nur Namen durchsuchen</translation>
    </message>
    <message>
        <source>Reset the Options</source>
        <translation>Optionen zurücksetzen</translation>
    </message>
    <message>
        <source>Search Values Too</source>
        <translation>Auch Werte durchsuchen</translation>
    </message>
    <message>
        <source>Searched %1.</source>
        <translation>%1 durchsucht.</translation>
    </message>
    <message>
        <source>Search for this text</source>
        <translation>Nach diesem Text suchen</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryStar</name>
    <message>
        <source>Kept queries</source>
        <translation>Gemerkte Abfragen</translation>
    </message>
    <message>
        <source>Kept as “%1”</source>
        <translation>Gemerkt als „%1“</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a button, and its shortcut</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>&amp;Keep This Query…</source>
        <translation>Diese Abfrage &amp;merken…</translation>
    </message>
    <message>
        <source>Type a complete query first.</source>
        <translation>Geben Sie zuerst eine vollständige Abfrage ein.</translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation>&amp;Umbenennen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Undo Removing “%1”</source>
        <translation>Entfernen von „%1“ &amp;rückgängig</translation>
    </message>
    <message>
        <source>Keep Query</source>
        <translation>Abfrage merken</translation>
    </message>
    <message>
        <source>Rename Query</source>
        <translation>Abfrage umbenennen</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Merken</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Another query has this name, and will be replaced.</source>
        <translation>Eine andere Abfrage heißt so und wird ersetzt.</translation>
    </message>
    <message>
        <source>The query is saved on this computer, for this connection.</source>
        <translation>Die Abfrage wird auf diesem Computer für diese Verbindung gespeichert.</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryStatus</name>
    <message>
        <source>Keys searched</source>
        <translation>Durchsuchte Schlüssel</translation>
    </message>
    <message numerus="yes">
        <source>%Ln name(s) contain this text</source>
        <translation>
            <numerusform>%Ln Name enthält diesen Text</numerusform>
            <numerusform>%Ln Namen enthalten diesen Text</numerusform>
        </translation>
    </message>
    <message>
        <source>Search as text</source>
        <translation>Als Text suchen</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>Bisher %1</translation>
    </message>
    <message>
        <source>Press Enter to search the field.</source>
        <translation>Enter durchsucht das Feld.</translation>
    </message>
    <message>
        <source>Press Enter to read the values.</source>
        <translation>Enter liest die Werte.</translation>
    </message>
    <message>
        <source>Press Enter to read the keys.</source>
        <translation>Enter liest die Schlüssel.</translation>
    </message>
    <message>
        <source>The keys below contain this text.</source>
        <translation>Die Schlüssel unten enthalten diesen Text.</translation>
    </message>
    <message>
        <source>The grey rows are from the search before.</source>
        <translation>Die grauen Zeilen stammen von der vorigen Suche.</translation>
    </message>
    <message>
        <source>Searched %1 at %2.</source>
        <translation>%1 bei %2 durchsucht.</translation>
    </message>
    <message>
        <source>%1 of %2 read.</source>
        <translation>%1 von %2 gelesen.</translation>
    </message>
    <message>
        <source>%1 read.</source>
        <translation>%1 gelesen.</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>Angehalten.</translation>
    </message>
    <message>
        <source>Later changes are not shown yet.</source>
        <translation>Spätere Änderungen fehlen noch.</translation>
    </message>
    <message>
        <source>Only %1 was searched.</source>
        <translation>Durchsucht wurde nur: %1.</translation>
    </message>
    <message>
        <source>This user may not read the keys.</source>
        <translation>Dieser Benutzer darf die Schlüssel nicht lesen.</translation>
    </message>
    <message>
        <source>This user may not read %1.</source>
        <translation>Dieser Benutzer darf %1 nicht lesen.</translation>
    </message>
    <message>
        <source>Only the %1 were searched.</source>
        <comment>v3 keys</comment>
        <translation>Nur die %1 wurden durchsucht.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Searched %1 at %2, and the changes up to %3.</source>
        <translation>%1 bei %2 durchsucht, dazu die Änderungen bis %3.</translation>
    </message>
    <message>
        <source>This user may only read some of the keys. The others were not searched.</source>
        <translation>Dieser Benutzer darf nur einen Teil der Schlüssel lesen. Die übrigen wurden nicht durchsucht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReadOnlySwitch</name>
    <message>
        <source>Read-&amp;Only</source>
        <translation>Nu&amp;r lesen</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation>Schreiben erlauben…</translation>
    </message>
    <message>
        <source>This production session is read-only again after %1 without activity. Unsaved edits are kept. %2</source>
        <translation>Diese Produktionssitzung ist nach %1 ohne Aktivität wieder schreibgeschützt. Ungespeicherte Änderungen bleiben erhalten. %2</translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation>Bei &amp;Inaktivität nur lesen</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message numerus="yes">
        <source>After %n Minute(s)</source>
        <translation>
            <numerusform>Nach %n Minute</numerusform>
            <numerusform>Nach %n Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow Writing to Production</source>
        <translation>Schreiben in Produktion erlauben</translation>
    </message>
    <message>
        <source>Allow writing to %1?</source>
        <translation>Schreiben in %1 erlauben?</translation>
    </message>
    <message>
        <source>The session becomes read-only again after %1 without activity.</source>
        <translation>Nach %1 ohne Aktivität wird die Sitzung wieder schreibgeschützt.</translation>
    </message>
    <message>
        <source>Writing stays allowed until you make the session read-only again.</source>
        <translation>Schreiben bleibt erlaubt, bis Sie den Schreibschutz wieder einschalten.</translation>
    </message>
    <message>
        <source>Your changes then affect the production cluster. %1</source>
        <translation>Ihre Änderungen wirken dann auf den Produktionscluster. %1</translation>
    </message>
    <message>
        <source>Allow Writing</source>
        <translation>Schreiben erlauben</translation>
    </message>
    <message>
        <source>Keep Read-Only</source>
        <translation>Weiter nur lesen</translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation>Diese Sitzung ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>Locks are still renewed. Keys are no longer refreshed.</source>
        <translation>Sperren werden weiter erneuert, Schlüssel nicht mehr.</translation>
    </message>
    <message>
        <source>This production session becomes read-only at %1 because it is idle. %2</source>
        <comment>a time of day, and what becomes of renewals</comment>
        <translation>Diese Produktionssitzung wird wegen Inaktivität um %1 schreibgeschützt. %2</translation>
    </message>
    <message>
        <source>Keep Writing</source>
        <translation>Weiter schreiben</translation>
    </message>
</context>
<context>
    <name>etcdscope::RenameSheet</name>
    <message>
        <source>Keys checked</source>
        <translation>Geprüfte Schlüssel</translation>
    </message>
    <message>
        <source>Keys and their new names</source>
        <translation>Schlüssel und ihre neuen Namen</translation>
    </message>
    <message>
        <source>&amp;New name:</source>
        <translation>&amp;Neuer Name:</translation>
    </message>
    <message>
        <source>Move to fol&amp;der:</source>
        <translation>In Ordner &amp;verschieben:</translation>
    </message>
    <message>
        <source>New name</source>
        <translation>Neuer Name</translation>
    </message>
    <message>
        <source>Move to folder</source>
        <translation>In Ordner verschieben</translation>
    </message>
    <message>
        <source>The new name “%1” is kept.</source>
        <translation>Der neue Name „%1“ bleibt erhalten.</translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation>Die Schlüssel ließen sich nicht laden. %1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>This is already its name.</source>
        <translation>Der Name ist unverändert.</translation>
    </message>
    <message>
        <source>They are already in this folder.</source>
        <translation>Sie sind bereits in diesem Ordner.</translation>
    </message>
    <message>
        <source>The new names could not be checked. %1</source>
        <translation>Die neuen Namen ließen sich nicht prüfen. %1</translation>
    </message>
    <message>
        <source>Rename %1 in %2</source>
        <translation>%1 in %2 umbenennen</translation>
    </message>
    <message>
        <source>Duplicate %1 in %2</source>
        <translation>%1 in %2 duplizieren</translation>
    </message>
    <message>
        <source>Rename %1 (%2) in %3</source>
        <translation>%1 (%2) in %3 umbenennen</translation>
    </message>
    <message>
        <source>Duplicate %1 (%2) in %3</source>
        <translation>%1 (%2) in %3 duplizieren</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>… und %1 weitere</translation>
    </message>
    <message>
        <source>These names already exist:</source>
        <translation>Diese Namen existieren bereits:</translation>
    </message>
    <message>
        <source>All keys:</source>
        <translation>Alle Schlüssel:</translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation>Bei %1 sind keine Schlüssel mehr übrig.</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed since then are skipped and listed. Existing keys are never overwritten.</source>
        <translation>Vorschau bei %1. Seither geänderte Schlüssel werden übersprungen und aufgelistet. Vorhandene Schlüssel werden nie überschrieben.</translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation>Das lässt sich weder rückgängig machen noch vormerken: Die Werte sind zu groß zum Aufbewahren.</translation>
    </message>
    <message>
        <source>All keys are written in one step.</source>
        <translation>Alle Schlüssel werden in einem Schritt geschrieben.</translation>
    </message>
    <message>
        <source>Checking the new names…</source>
        <translation>Neue Namen werden geprüft…</translation>
    </message>
    <message numerus="yes">
        <source>Run in %n step(s). &amp;Other clients may see a partial result.</source>
        <translation>
            <numerusform>In %n Schritt ausführen. &amp;Andere Clients können ein Teilergebnis sehen.</numerusform>
            <numerusform>In %n Schritten ausführen. &amp;Andere Clients können ein Teilergebnis sehen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Run in many steps. &amp;Other clients may see a partial result.</source>
        <translation>In vielen Schritten ausführen. &amp;Andere Clients können ein Teilergebnis sehen.</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>%1 duplizieren</translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation>Die Schlüssel werden noch geprüft.</translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation>Es gibt keine Schlüssel.</translation>
    </message>
    <message>
        <source>All new names already exist.</source>
        <translation>Alle neuen Namen existieren bereits.</translation>
    </message>
    <message>
        <source>Some new names already exist.</source>
        <translation>Einige neue Namen existieren bereits.</translation>
    </message>
    <message>
        <source>Confirm first that this may run in several steps.</source>
        <translation>Bestätigen Sie zuerst, dass das in mehreren Schritten laufen darf.</translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation>Ein anderer Massenvorgang läuft.</translation>
    </message>
    <message>
        <source>Keys with a lease keep it.</source>
        <translation>Schlüssel mit Lease behalten sie.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) with a lease will keep it.</source>
        <translation>
            <numerusform>%Ln Schlüssel mit Lease behält sie.</numerusform>
            <numerusform>%Ln Schlüssel mit Lease behalten sie.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Skip %Ln key(s) whose new name is taken</source>
        <translation>
            <numerusform>%Ln Schlüssel über&amp;springen, dessen neuer Name belegt ist</numerusform>
            <numerusform>%Ln Schlüssel über&amp;springen, deren neue Namen belegt sind</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplayBar</name>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>Stop Comparing</source>
        <translation>Vergleich beenden</translation>
    </message>
    <message>
        <source>Stage in This Cluster</source>
        <translation>In diesem Cluster vormerken</translation>
    </message>
    <message>
        <source>Nothing was staged. At most %1 and 64 MiB can be staged at once.</source>
        <translation>Nichts wurde vorgemerkt. Höchstens %1 und 64 MiB lassen sich auf einmal vormerken.</translation>
    </message>
    <message>
        <source>Nothing was staged. %1</source>
        <translation>Nichts wurde vorgemerkt. %1</translation>
    </message>
    <message>
        <source>The recording has gaps, so changes may be missing.</source>
        <translation>Die Aufzeichnung hat Lücken, es können also Änderungen fehlen.</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>instant</source>
        <translation>sofort</translation>
    </message>
    <message>
        <source>Stages the result of the events played so far. Nothing is written yet.</source>
        <translation>Merkt das Ergebnis der bisher abgespielten Ereignisse vor. Noch wird nichts geschrieben.</translation>
    </message>
    <message>
        <source>Play Again</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Staged %1. Unchanged keys, lock keys and empty directories were skipped.</source>
        <translation>%1 vorgemerkt. Unveränderte Schlüssel, Schlüssel von Sperren und leere Verzeichnisse wurden übersprungen.</translation>
    </message>
    <message>
        <source>Skipped %1 with a change already staged.</source>
        <translation>Übersprungen, weil schon eine Änderung vorgemerkt ist: %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReportDialog</name>
    <message>
        <source>Report a Problem</source>
        <translation>Problem melden</translation>
    </message>
    <message>
        <source>Copy this into your report, and add what you did and what you expected. It has no secrets, addresses, keys or values. Etcdscope sends nothing.</source>
        <translation>Kopieren Sie dies in Ihren Bericht und ergänzen Sie, was Sie getan und was Sie erwartet haben. Es enthält keine Zugangsdaten, Adressen, Schlüssel oder Werte. Etcdscope sendet nichts.</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>Bericht</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>&amp;Copied</source>
        <translation>&amp;Kopiert</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoreModel</name>
    <message>
        <source>− would be deleted</source>
        <translation>− würde gelöscht</translation>
    </message>
    <message numerus="yes">
        <source>%Ln difference(s)</source>
        <translation>
            <numerusform>%Ln Unterschied</numerusform>
            <numerusform>%Ln Unterschiede</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a key, what restoring does to it</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>Damals</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a lease, a value</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>lease …%1</source>
        <translation>Lease …%1</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>keine Lease</translation>
    </message>
    <message>
        <source>+ would be restored</source>
        <translation>+ würde zurückgeholt</translation>
    </message>
    <message>
        <source>~ would change</source>
        <translation>~ würde geändert</translation>
    </message>
    <message>
        <source>~ would lose its lease</source>
        <translation>~ verlöre seine Lease</translation>
    </message>
    <message>
        <source>~ would get its former lease</source>
        <translation>~ bekäme seine frühere Lease</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestorePanel</name>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Tick Only the Selection</source>
        <translation>Nur Auswahl ankreuzen</translation>
    </message>
    <message>
        <source>The keys and folders that are selected in the tree</source>
        <translation>Die im Baum ausgewählten Schlüssel und Ordner</translation>
    </message>
    <message>
        <source>What restoring changes</source>
        <translation>Was das Zurückholen ändert</translation>
    </message>
    <message>
        <source>Comparing with now…</source>
        <translation>Vergleich mit jetzt läuft…</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Nicht verglichen</translation>
    </message>
    <message>
        <source>The keys could not be compared with now. %1</source>
        <translation>Die Schlüssel ließen sich nicht mit jetzt vergleichen. %1</translation>
    </message>
    <message>
        <source>Changed since: %1</source>
        <translation>Seither geändert: %1</translation>
    </message>
    <message>
        <source>%1 · what restoring changes</source>
        <translation>%1 · was das Zurückholen ändert</translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation>Kein Schlüssel ausgewählt</translation>
    </message>
    <message>
        <source>%1 · as it was then</source>
        <translation>%1 · damaliger Stand</translation>
    </message>
    <message>
        <source>This key did not exist then.</source>
        <translation>Diesen Schlüssel gab es damals nicht.</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s)</source>
        <translation>
            <numerusform>%Ln Schlüssel vormerken</numerusform>
            <numerusform>%Ln Schlüssel vormerken</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · restoring removes its lease</source>
        <translation>%1 · das Zurückholen entfernt seine Lease</translation>
    </message>
    <message>
        <source>Nothing is written until you apply it in Changes.</source>
        <translation>Geschrieben wird erst in „Änderungen“.</translation>
    </message>
    <message>
        <source>Too many keys have changed to compare them at once. Choose a later revision, or open the history of a smaller folder.</source>
        <translation>Zu viele Schlüssel haben sich geändert, um sie auf einmal zu vergleichen. Wählen Sie eine spätere Revision oder den Verlauf eines kleineren Ordners.</translation>
    </message>
    <message>
        <source>No key has changed since</source>
        <translation>Seitdem hat sich nichts geändert</translation>
    </message>
    <message>
        <source>%1 · restoring attaches it to lease %2</source>
        <translation>%1 · Zurückholen hängt ihn an Lease %2</translation>
    </message>
    <message numerus="yes">
        <source>Restore %1 of %Ln changed key(s)</source>
        <translation>
            <numerusform>%1 von %Ln geänderten zurückholen</numerusform>
            <numerusform>%1 von %Ln geänderten zurückholen</numerusform>
        </translation>
    </message>
    <message>
        <source>Staged %1. Skipped %2 with another staged change.</source>
        <translation>%1 vorgemerkt. %2 mit einer anderen vorgemerkten Änderung übersprungen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoredPage</name>
    <message>
        <source>%1 was open when you quit</source>
        <translation>%1 war beim Beenden geöffnet</translation>
    </message>
    <message>
        <source>It reconnects when you show this tab.</source>
        <translation>Die Verbindung wird neu aufgebaut, wenn Sie diesen Tab anzeigen.</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>It is not connected yet.</source>
        <translation>Die Verbindung besteht noch nicht.</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultBar</name>
    <message>
        <source>More actions for the results</source>
        <translation>Weitere Aktionen für die Treffer</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>In einem Snapshot ändert sich nichts.</translation>
    </message>
    <message>
        <source>Too many keys are selected for one watch.</source>
        <translation>Für einen Watch sind zu viele Schlüssel ausgewählt.</translation>
    </message>
    <message>
        <source>There are no results.</source>
        <translation>Es gibt keine Treffer.</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Watch</source>
        <comment>a button: watch these keys</comment>
        <translation>Beobachten</translation>
    </message>
    <message>
        <source>Copy To…</source>
        <translation>Kopieren nach…</translation>
    </message>
    <message>
        <source>Restore To…</source>
        <translation>Wiederherstellen in…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Vergleichen…</translation>
    </message>
    <message>
        <source>Restore from a Snapshot…</source>
        <translation>Aus einem Snapshot wiederherstellen…</translation>
    </message>
    <message>
        <source>Copy Names</source>
        <translation>Namen kopieren</translation>
    </message>
    <message>
        <source>%1 selected:</source>
        <translation>%1 ausgewählt:</translation>
    </message>
    <message>
        <source>All results, loaded or not:</source>
        <translation>Alle Treffer, auch ungeladene:</translation>
    </message>
    <message>
        <source>All results:</source>
        <translation>Alle Treffer:</translation>
    </message>
    <message>
        <source>1 result:</source>
        <translation>1 Treffer:</translation>
    </message>
    <message>
        <source>All %1 results:</source>
        <translation>Alle %1 Treffer:</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultModel</name>
    <message>
        <source>Other values</source>
        <translation>Andere Werte</translation>
    </message>
    <message>
        <source>Without %1</source>
        <translation>Ohne %1</translation>
    </message>
    <message>
        <source>Empty text</source>
        <translation>Leerer Text</translation>
    </message>
    <message>
        <source>Collapsed group</source>
        <translation>Zugeklappte Gruppe</translation>
    </message>
    <message>
        <source>Expanded group</source>
        <translation>Aufgeklappte Gruppe</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>Nicht lesbar</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>Unbekannt</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultPreview</name>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
    <message>
        <source>Matching lines</source>
        <translation>Passende Zeilen</translation>
    </message>
    <message>
        <source>Select a key to see its matching lines.</source>
        <translation>Wählen Sie einen Schlüssel, um seine passenden Zeilen zu sehen.</translation>
    </message>
    <message>
        <source>This key was deleted.</source>
        <translation>Dieser Schlüssel wurde gelöscht.</translation>
    </message>
    <message>
        <source>matching lines only</source>
        <translation>nur passende Zeilen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultTable</name>
    <message>
        <source>Results</source>
        <translation>Treffer</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewPage</name>
    <message>
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Unified</source>
        <translation>Einspaltig</translation>
    </message>
    <message>
        <source>Side by Side</source>
        <translation>Nebeneinander</translation>
    </message>
    <message>
        <source>Keys %1–%2 of %3</source>
        <translation>Schlüssel %1–%2 von %3</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewSection</name>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>%1 Their change does not touch yours.</source>
        <translation>%1 Die fremde Änderung berührt Ihre nicht.</translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation>Beide nehmen</translation>
    </message>
</context>
<context>
    <name>etcdscope::RevisionSlider</name>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Bars show the changes since you connected</source>
        <translation>Balken: Änderungen seit dem Verbinden</translation>
    </message>
</context>
<context>
    <name>etcdscope::RevokeSheet</name>
    <message>
        <source>Revoke the lease %1 in %2?</source>
        <translation>Lease %1 in %2 widerrufen?</translation>
    </message>
    <message>
        <source>Reading its keys…</source>
        <translation>Ihre Schlüssel werden gelesen…</translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation>Widerrufen</translation>
    </message>
    <message>
        <source>Its keys could not be read. %1</source>
        <translation>Die Schlüssel der Lease ließen sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>It has no keys.</source>
        <translation>Sie hat keine Schlüssel.</translation>
    </message>
    <message>
        <source>This deletes %1, at once and for every client.</source>
        <translation>Das löscht %1, sofort und für alle Clients.</translation>
    </message>
    <message>
        <source>That includes %1 outside of what this tab shows.</source>
        <translation>Darunter %1 außerhalb dessen, was dieser Tab zeigt.</translation>
    </message>
    <message numerus="yes">
        <source>Revoke and Delete %Ln Key(s)</source>
        <translation>
            <numerusform>Widerrufen und %Ln Schlüssel löschen</numerusform>
            <numerusform>Widerrufen und %Ln Schlüssel löschen</numerusform>
        </translation>
    </message>
    <message>
        <source>Its owner is alive and may write the keys again. To take a server out of service, stop its program.</source>
        <translation>Der Inhaber ist aktiv und kann die Schlüssel erneut schreiben. Um einen Server außer Betrieb zu nehmen, stoppen Sie sein Programm.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lease %1 may or may not be revoked. %2</source>
        <translation>Der Cluster hat nicht geantwortet; ob die Lease %1 widerrufen ist, ist unbekannt. %2</translation>
    </message>
    <message>
        <source>The lease %1 was not revoked. %2</source>
        <translation>Die Lease %1 wurde nicht widerrufen. %2</translation>
    </message>
    <message>
        <source>Its owner loses its place in a lock or an election. It notices that only if it watches its lease.</source>
        <translation>Ihr Besitzer verliert seinen Platz in einer Sperre oder Wahl. Er merkt das nur, wenn er seine Lease beobachtet.</translation>
    </message>
    <message>
        <source>Revoked the lease %1 and deleted %2.</source>
        <translation>Lease %1 widerrufen und %2 gelöscht.</translation>
    </message>
    <message>
        <source>Not revoked, as you chose.</source>
        <translation>Wie gewünscht nicht widerrufen.</translation>
    </message>
    <message>
        <source>Nothing was deleted: the lease has more keys now. Look at them first.</source>
        <translation>Nichts wurde gelöscht: Die Lease hat jetzt mehr Schlüssel. Sehen Sie sich diese zuerst an.</translation>
    </message>
</context>
<context>
    <name>etcdscope::RowCopying</name>
    <message>
        <source>Nothing was copied: the limit is %1 rows</source>
        <translation>Nichts kopiert: Das Limit liegt bei %1 Zeilen</translation>
    </message>
    <message>
        <source>Nothing was copied: only folders are selected</source>
        <translation>Nichts kopiert: Es sind nur Ordner ausgewählt</translation>
    </message>
</context>
<context>
    <name>etcdscope::RowSheet</name>
    <message>
        <source>slot %1</source>
        <translation>Slot %1</translation>
    </message>
    <message>
        <source>New row in %1, copied from %2</source>
        <translation>Neue Zeile in %1, kopiert von %2</translation>
    </message>
    <message>
        <source>New row in %1</source>
        <translation>Neue Zeile in %1</translation>
    </message>
    <message>
        <source>Stage Row</source>
        <translation>Zeile vormerken</translation>
    </message>
    <message>
        <source>Ke&amp;y (%1)</source>
        <translation>&amp;Schlüssel (%1)</translation>
    </message>
    <message>
        <source>Second &amp;part (%1)</source>
        <translation>&amp;Zweiter Teil (%1)</translation>
    </message>
    <message>
        <source>Enter an OID: a whole number from 0 to 2^53.</source>
        <translation>Geben Sie eine OID ein: eine ganze Zahl von 0 bis 2^53.</translation>
    </message>
    <message>
        <source>Enter the key as hexadecimal digits (%1).</source>
        <translation>Geben Sie den Schlüssel als Hexadezimalziffern ein (%1).</translation>
    </message>
    <message>
        <source>Enter a key of the type %1.</source>
        <translation>Geben Sie einen Schlüssel vom Typ %1 ein.</translation>
    </message>
    <message>
        <source>You have begun a new row.</source>
        <translation>Sie haben eine neue Zeile begonnen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::RunPage</name>
    <message>
        <source>Stop Waiting</source>
        <translation>Nicht mehr warten</translation>
    </message>
    <message>
        <source>Stop After This Step</source>
        <translation>Nach diesem Schritt stoppen</translation>
    </message>
    <message>
        <source>Maintenance is running</source>
        <translation>Wartung läuft</translation>
    </message>
    <message>
        <source>Maintenance stops after this step</source>
        <translation>Wartung stoppt nach diesem Schritt</translation>
    </message>
    <message>
        <source>Maintenance was stopped</source>
        <translation>Wartung wurde gestoppt</translation>
    </message>
    <message>
        <source>Maintenance did not finish</source>
        <translation>Wartung wurde nicht abgeschlossen</translation>
    </message>
    <message>
        <source>NOSPACE was ended, and a write succeeded</source>
        <translation>NOSPACE ist behoben, ein Schreibtest gelang</translation>
    </message>
    <message>
        <source>Maintenance is done</source>
        <translation>Wartung abgeschlossen</translation>
    </message>
    <message>
        <source>Waiting until %1 answers and has caught up.</source>
        <translation>Wartet, bis %1 antwortet und aufgeholt hat.</translation>
    </message>
    <message>
        <source>No step has a time limit. The work goes on if you leave this page.</source>
        <translation>Kein Schritt hat ein Zeitlimit. Die Arbeit läuft weiter, wenn Sie diese Seite verlassen.</translation>
    </message>
    <message>
        <source>%1 is still too full, so the alarm stays. Delete keys that are not needed, or keep fewer revisions, and make room again. Or restart the members with a larger --quota-backend-bytes.</source>
        <translation>%1 ist noch zu voll, daher bleibt der Alarm. Löschen Sie unnötige Schlüssel oder behalten Sie weniger Revisionen, und schaffen Sie erneut Platz. Oder starten Sie die Member mit größerem --quota-backend-bytes neu.</translation>
    </message>
    <message>
        <source>“%1” got no answer. The member may have done it, or may still be at it. %2</source>
        <translation>Auf „%1“ kam keine Antwort. Der Member kann es erledigt haben oder noch dabei sein. %2</translation>
    </message>
    <message>
        <source>“%1” failed. %2</source>
        <translation>„%1“ ist gescheitert. %2</translation>
    </message>
    <message>
        <source>No member was defragmented.</source>
        <translation>Kein Member wurde defragmentiert.</translation>
    </message>
    <message>
        <source>The members freed %1.</source>
        <translation>Die Member haben %1 freigegeben.</translation>
    </message>
    <message>
        <source>Only defragmenting makes the files smaller.</source>
        <translation>Erst Defragmentieren verkleinert die Dateien.</translation>
    </message>
</context>
<context>
    <name>etcdscope::RunSheet</name>
    <message>
        <source>Run this transaction on %1?</source>
        <translation>Diese Transaktion auf %1 ausführen?</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>In words</source>
        <translation>In Worten</translation>
    </message>
    <message>
        <source>It may delete %1. They could not be counted. %2</source>
        <translation>Die Transaktion kann %1 löschen. Diese ließen sich nicht zählen. %2</translation>
    </message>
    <message>
        <source>Up to 64 MiB of former values are kept for Undo.</source>
        <translation>Bis zu 64 MiB früherer Werte werden für „Rückgängig“ aufbewahrt.</translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not kept.</source>
        <translation>Das lässt sich nicht rückgängig machen: Die früheren Werte werden nicht aufbewahrt.</translation>
    </message>
    <message>
        <source>Counting the keys…</source>
        <translation>Schlüssel werden gezählt…</translation>
    </message>
    <message>
        <source>It may delete %1. At present that is %2.</source>
        <translation>Sie kann %1 löschen. Derzeit betrifft das %2.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SaveSheet</name>
    <message>
        <source>Comparing…</source>
        <translation>Vergleicht…</translation>
    </message>
    <message>
        <source>Save to %1</source>
        <translation>In %1 speichern</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Changes: %1</source>
        <translation>Änderungen: %1</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>your edit</source>
        <translation>Ihre Änderung</translation>
    </message>
    <message>
        <source>The difference is still being calculated.</source>
        <translation>Der Unterschied wird noch berechnet.</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Save Anyway</source>
        <translation>Trotzdem speichern</translation>
    </message>
    <message>
        <source>%1, counted in the stored value. Click twice to save it anyway.</source>
        <translation>%1, gezählt im gespeicherten Wert. Zweimal klicken, um trotzdem zu speichern.</translation>
    </message>
    <message>
        <source>One mask stands for the whole edit, because it cannot be read as a Secret.</source>
        <translation>Eine Maske steht für die ganze Änderung, weil sie nicht als Secret lesbar ist.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchBar</name>
    <message>
        <source>Search, or type a full key</source>
        <translation>Suchen oder Schlüssel eingeben</translation>
    </message>
    <message>
        <source>Aa</source>
        <comment>sign on a button: match case</comment>
        <translation>Aa</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Groß/klein beachten</translation>
    </message>
    <message>
        <source>Treats upper and lower case as different</source>
        <translation>Unterscheidet Groß- und Kleinschreibung</translation>
    </message>
    <message>
        <source>.*</source>
        <comment>sign on a button: regular expression</comment>
        <translation>.*</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Uses Perl syntax. Write bytes that are not UTF-8 as \x80 to \xff.</source>
        <translation>Nutzt Perl-Syntax. Bytes, die kein UTF-8 sind, als \x80 bis \xff schreiben.</translation>
    </message>
    <message>
        <source>≈</source>
        <comment>sign on a button: fuzzy search</comment>
        <translation>≈</translation>
    </message>
    <message>
        <source>Fuzzy</source>
        <translation>Unscharf</translation>
    </message>
    <message>
        <source>Finds the letters in this order, even with others between them</source>
        <translation>Findet die Buchstaben in dieser Reihenfolge, auch mit anderen dazwischen</translation>
    </message>
    <message>
        <source>in values</source>
        <comment>on a button: search in values too</comment>
        <translation>in Werten</translation>
    </message>
    <message>
        <source>In values</source>
        <translation>In Werten</translation>
    </message>
    <message>
        <source>Also searches the values. This loads them from the cluster.</source>
        <translation>Durchsucht auch die Werte. Sie werden dazu aus dem Cluster geladen.</translation>
    </message>
    <message>
        <source>Search options</source>
        <translation>Suchoptionen</translation>
    </message>
    <message>
        <source>Case, expressions and values</source>
        <translation>Groß/klein, Ausdrücke und Werte</translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation>Suche leeren</translation>
    </message>
    <message>
        <source>Back to the tree (Esc)</source>
        <translation>Zurück zum Baum (Esc)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a mode, what it does</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Not a regular expression: %1 (at character %2)</source>
        <translation>Kein regulärer Ausdruck: %1 (bei Zeichen %2)</translation>
    </message>
    <message>
        <source>values as of %1, F5 reloads · %2</source>
        <translation>Werte mit Stand %1, F5 lädt neu · %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Search the Server for “%1…”</source>
        <translation>„%1…“ auf dem Server suchen</translation>
    </message>
    <message>
        <source>Loads up to %1 keys that start with exactly this text</source>
        <translation>Lädt bis zu %1 Schlüssel, die genau mit diesem Text beginnen</translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchNote</name>
    <message>
        <source>Loaded Keys</source>
        <translation>Geladene Schlüssel</translation>
    </message>
    <message>
        <source>Values searched</source>
        <translation>Durchsuchte Werte</translation>
    </message>
    <message>
        <source>Back to the matches among the loaded keys</source>
        <translation>Zurück zu den Treffern in den geladenen Schlüsseln</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretButton</name>
    <message>
        <source>The data of a Kubernetes Secret is hidden again when you select something else.</source>
        <translation>Die Daten eines Kubernetes-Secrets werden wieder verborgen, sobald Sie etwas anderes auswählen.</translation>
    </message>
    <message>
        <source>Hide Values</source>
        <translation>Werte verbergen</translation>
    </message>
    <message>
        <source>Show Values</source>
        <translation>Werte zeigen</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretCover</name>
    <message>
        <source>Secret without its values</source>
        <translation>Secret ohne seine Werte</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretDialog</name>
    <message>
        <source>Password for %1</source>
        <translation>Passwort für %1</translation>
    </message>
    <message>
        <source>Proxy password for %1</source>
        <comment>a user</comment>
        <translation>Proxy-Passwort für %1</translation>
    </message>
    <message>
        <source>Open %1</source>
        <comment>a connection</comment>
        <translation>%1 öffnen</translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation>%1 testen</translation>
    </message>
    <message>
        <source>Sign in to %1</source>
        <comment>a connection</comment>
        <translation>Bei %1 anmelden</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>a connection, an address</comment>
        <translation>%1 unter %2</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation>Im Schlüsselbund</translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation>Im RAM bis zum Beenden</translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation>Nicht speichern, immer fragen</translation>
    </message>
    <message>
        <source>Sa&amp;ve</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>A&amp;bbrechen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>&amp;Sign In</source>
        <translation>&amp;Anmelden</translation>
    </message>
    <message>
        <source>This passphrase is wrong. Try again.</source>
        <translation>Diese Passphrase ist falsch. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Saved together with the connection.</source>
        <translation>Wird zusammen mit der Verbindung gespeichert.</translation>
    </message>
    <message>
        <source>Only used for this session. Not saved.</source>
        <translation>Gilt nur für diese Sitzung. Wird nicht gespeichert.</translation>
    </message>
    <message>
        <source>It is never written to a file.</source>
        <translation>Es wird nie in eine Datei geschrieben.</translation>
    </message>
    <message>
        <source>The keychain is not available (%1). The password is kept until you quit.</source>
        <comment>why</comment>
        <translation>Der Schlüsselbund ist nicht verfügbar (%1). Das Passwort bleibt bis zum Beenden erhalten.</translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation>Der Schlüsselbund ist nicht verfügbar (%1).</translation>
    </message>
    <message>
        <source>Passphrase for %1</source>
        <comment>a file</comment>
        <translation>Passphrase für %1</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Sign in with</source>
        <translation>Anmelden mit</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>Benutzer und Passwort</translation>
    </message>
    <message>
        <source>The token comes from ETCDCTL_AUTH_JWT_TOKEN. It is only sent to the cluster above.</source>
        <translation>Das Token stammt aus ETCDCTL_AUTH_JWT_TOKEN. Es geht nur an den Cluster oben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretInquiry</name>
    <message>
        <source>The saved passphrase is wrong.</source>
        <translation>Die gespeicherte Passphrase ist falsch.</translation>
    </message>
    <message>
        <source>The saved token has expired.</source>
        <translation>Das gespeicherte Token ist abgelaufen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SessionView</name>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation>Der Cluster verlangt Benutzername und Passwort.</translation>
    </message>
    <message>
        <source>The cluster rejects the user “%1”. Either the user name or password is wrong, or the user may not read these keys. Sign in again, or limit the connection to prefixes this user may read.</source>
        <translation>Der Cluster weist den Benutzer „%1“ ab. Entweder ist Benutzername oder Passwort falsch, oder er darf diese Schlüssel nicht lesen. Melden Sie sich erneut an, oder beschränken Sie die Verbindung auf Präfixe, die er lesen darf.</translation>
    </message>
    <message>
        <source>The user name or password is wrong. The cluster rejects the user “%1”.</source>
        <translation>Benutzername oder Passwort ist falsch. Der Cluster weist den Benutzer „%1“ ab.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>The client certificate %1 can no longer be used. %2 Replace the file. Etcdscope then reconnects.</source>
        <comment>a file, what is wrong with it</comment>
        <translation>Das Client-Zertifikat %1 ist nicht mehr verwendbar. %2 Ersetzen Sie die Datei. Etcdscope verbindet sich dann neu.</translation>
    </message>
    <message>
        <source>The tunnel is down, and Etcdscope starts it again. %1</source>
        <comment>why</comment>
        <translation>Der Tunnel ist unterbrochen; Etcdscope baut ihn neu auf. %1</translation>
    </message>
    <message>
        <source>The tunnel is down. %1</source>
        <comment>why</comment>
        <translation>Der Tunnel ist unterbrochen. %1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>The member at %1 rejects every sign-in, so this session uses the other members. Compare its clock and --auth-token with theirs.</source>
        <translation>Der Member unter %1 weist jede Anmeldung ab, daher nutzt diese Sitzung die anderen Member. Vergleichen Sie seine Uhr und sein --auth-token mit deren.</translation>
    </message>
    <message>
        <source>This snapshot is damaged: its SHA-256 checksum does not fit. Keys and values may be wrong, and etcd will refuse to restore it.</source>
        <translation>Dieser Snapshot ist beschädigt: Seine SHA-256-Prüfsumme stimmt nicht. Schlüssel und Werte können falsch sein, und etcd wird die Wiederherstellung verweigern.</translation>
    </message>
    <message>
        <source>The checksum of this snapshot is unchecked, because the file has changed or cannot be read to its end.</source>
        <translation>Die Prüfsumme dieses Snapshots ist ungeprüft, da sich die Datei geändert hat oder nicht bis zum Ende lesbar ist.</translation>
    </message>
    <message>
        <source>The connection “%1” was changed. Open it again to use the new settings.</source>
        <translation>Die Verbindung „%1“ wurde geändert. Öffnen Sie sie erneut, um die neuen Einstellungen zu nutzen.</translation>
    </message>
    <message>
        <source>Open Again</source>
        <translation>Erneut öffnen</translation>
    </message>
    <message>
        <source>The v2 API only keeps the last 1,000 changes, so those from index %1 to %2 were missed. The keys were reloaded.</source>
        <translation>Die v2-API behält nur die letzten 1.000 Änderungen, daher wurden die von Index %1 bis %2 verpasst. Die Schlüssel wurden neu geladen.</translation>
    </message>
    <message>
        <source>The history from revision %1 to %2 was compacted while this session was disconnected. The keys were reloaded, but changes in between cannot be shown.</source>
        <translation>Der Verlauf von Revision %1 bis %2 wurde kompaktiert, während diese Sitzung getrennt war. Die Schlüssel wurden neu geladen, die Änderungen dazwischen lassen sich aber nicht anzeigen.</translation>
    </message>
    <message>
        <source>Loading all %1 keys needs more than %2 of memory, and keeps the server busy. You can load only the folders that you open.</source>
        <translation>Alle %1 Schlüssel zu laden braucht mehr als %2 Arbeitsspeicher und belastet den Server. Sie können auch nur die Ordner laden, die Sie öffnen.</translation>
    </message>
    <message>
        <source>Load Folders When Opened</source>
        <translation>Ordner beim Öffnen laden</translation>
    </message>
    <message>
        <source>This endpoint now has different data, for example because the cluster was restored from a backup. The keys were reloaded. Compare your unsaved edits before you save them.</source>
        <translation>Dieser Endpunkt hat jetzt andere Daten, etwa weil der Cluster aus einem Backup wiederhergestellt wurde. Die Schlüssel wurden neu geladen. Vergleichen Sie Ihre ungespeicherten Änderungen vor dem Speichern.</translation>
    </message>
    <message>
        <source>This connection is already saved.</source>
        <translation>Diese Verbindung ist bereits gespeichert.</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>A snapshot is read without requests, so there is nothing to log.</source>
        <translation>Ein Snapshot wird ohne Anfragen gelesen, es gibt also nichts zu protokollieren.</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>N&amp;eu laden</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>Log &amp;Below</source>
        <translation>Log &amp;unten</translation>
    </message>
    <message>
        <source>Save This &amp;Connection…</source>
        <translation>&amp;Diese Verbindung speichern…</translation>
    </message>
    <message>
        <source>Sign In &amp;As…</source>
        <translation>&amp;Anmelden als…</translation>
    </message>
    <message>
        <source>A snapshot needs no login.</source>
        <translation>Ein Snapshot braucht keine Anmeldung.</translation>
    </message>
    <message>
        <source>The cluster refuses writes because of the alarm %1.</source>
        <translation>Der Cluster lehnt Schreibvorgänge wegen des Alarms %1 ab.</translation>
    </message>
    <message>
        <source>Show the Way Out</source>
        <translation>Ausweg anzeigen</translation>
    </message>
    <message>
        <source>A leap of this size can come from a backup that was restored with --bump-revision.</source>
        <translation>Ein so großer Sprung kann von einem Backup kommen, das mit --bump-revision wiederhergestellt wurde.</translation>
    </message>
    <message>
        <source>A snapshot cannot be saved as a connection.</source>
        <translation>Ein Snapshot lässt sich nicht als Verbindung speichern.</translation>
    </message>
    <message>
        <source>The playground ends with its tab.</source>
        <translation>Die Spielwiese endet mit ihrem Tab.</translation>
    </message>
    <message>
        <source>Saved as “%1”. This tab keeps its settings until you open it again.</source>
        <translation>Als „%1“ gespeichert. Dieser Tab behält seine Einstellungen, bis Sie ihn erneut öffnen.</translation>
    </message>
    <message>
        <source>The v2 API takes no token. Sign in with a user name and password.</source>
        <translation>Die v2-API nimmt kein Token an. Melden Sie sich mit Benutzername und Passwort an.</translation>
    </message>
    <message>
        <source>%1 Sign in with a new one.</source>
        <comment>why a token is refused</comment>
        <translation>%1 Melden Sie sich mit einem neuen an.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SettingsDialog</name>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Design</translation>
    </message>
    <message>
        <source>Size of everything</source>
        <translation>Skalierung</translation>
    </message>
    <message>
        <source>Font of keys and values</source>
        <translation>Schrift für Schlüssel und Werte</translation>
    </message>
    <message>
        <source>Font size</source>
        <translation>Schriftgröße</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Trennzeichen</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>&amp;Restore sessions at start</source>
        <translation>Sitzungen beim Start &amp;wiederherstellen</translation>
    </message>
    <message>
        <source>&amp;Keep edits, undo and key names</source>
        <translation>&amp;Entwürfe, Journal und Schlüsselnamen sichern</translation>
    </message>
    <message>
        <source>&amp;Delete What Is Kept…</source>
        <translation>Gesichertes &amp;löschen…</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>As on the desktop</source>
        <translation>Wie der Desktop</translation>
    </message>
    <message>
        <source>%1 %</source>
        <comment>per cent</comment>
        <translation>%1 %</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>Darstellung</translation>
    </message>
    <message>
        <source>&amp;Language:</source>
        <translation>&amp;Sprache:</translation>
    </message>
    <message>
        <source>&amp;Theme:</source>
        <translation>&amp;Design:</translation>
    </message>
    <message>
        <source>Size of &amp;everything:</source>
        <translation>S&amp;kalierung:</translation>
    </message>
    <message>
        <source>&amp;Font of keys and values:</source>
        <translation>Schri&amp;ft für Schlüssel und Werte:</translation>
    </message>
    <message>
        <source>System settings</source>
        <translation>Systemeinstellungen</translation>
    </message>
    <message>
        <source>None</source>
        <comment>no proxy</comment>
        <translation>Keiner</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
    </message>
    <message>
        <source>SOCKS 5</source>
        <translation>SOCKS 5</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>&amp;Separator:</source>
        <translation>&amp;Trennzeichen:</translation>
    </message>
    <message>
        <source>&amp;Proxy:</source>
        <translation>&amp;Proxy:</translation>
    </message>
    <message>
        <source>On disk</source>
        <translation>Auf der Festplatte</translation>
    </message>
    <message>
        <source>Language, size and font change when you next start Etcdscope.</source>
        <translation>Sprache, Skalierung und Schrift ändern sich beim nächsten Start von Etcdscope.</translation>
    </message>
    <message>
        <source>Separates folders in keys. A saved connection has its own separator.</source>
        <translation>Trennt Ordner in Schlüsseln. Eine gespeicherte Verbindung hat ihr eigenes Trennzeichen.</translation>
    </message>
    <message>
        <source>The separator must be one byte, such as / or :</source>
        <translation>Das Trennzeichen muss ein Byte sein, etwa / oder :</translation>
    </message>
    <message>
        <source>Enter only the host. A proxy that needs a password is set in the connection.</source>
        <translation>Geben Sie nur den Host ein. Ein Proxy mit Passwort wird in der Verbindung eingestellt.</translation>
    </message>
    <message>
        <source>Enter a host and port for the proxy.</source>
        <translation>Geben Sie Host und Port des Proxys ein.</translation>
    </message>
    <message>
        <source>For connections without a proxy of their own. Addresses of this computer are reached directly.</source>
        <translation>Für Verbindungen ohne eigenen Proxy. Adressen dieses Rechners werden direkt erreicht.</translation>
    </message>
    <message>
        <source>Delete What Is Kept</source>
        <translation>Gesichertes löschen</translation>
    </message>
    <message>
        <source>Delete the unsaved edits, the undo history and the key names on this computer?</source>
        <translation>Ungespeicherte Änderungen, das Journal für „Rückgängig“ und die Schlüsselnamen auf diesem Rechner löschen?</translation>
    </message>
    <message>
        <source>This cannot be undone. Tabs that are open keep theirs. Saved connections, favourites and the clusters do not change.</source>
        <translation>Das lässt sich nicht rückgängig machen. Offene Tabs behalten ihre Daten. Gespeicherte Verbindungen, Favoriten und die Cluster bleiben unverändert.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>You can also turn this off for a single connection. A change does not affect open tabs.</source>
        <translation>Das lässt sich auch für eine einzelne Verbindung abschalten. Eine Änderung gilt nicht für offene Tabs.</translation>
    </message>
    <message>
        <source>Uses %1 in %2. The work of open tabs cannot be deleted.</source>
        <comment>a size, a folder</comment>
        <translation>Belegt %1 in %2. Die Arbeit offener Tabs lässt sich nicht löschen.</translation>
    </message>
    <message>
        <source>No unsaved work and no lists of keys are on disk.</source>
        <translation>Auf der Festplatte liegen weder ungespeicherte Arbeit noch Schlüssellisten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SettleSheet</name>
    <message>
        <source>Merge by Hand…</source>
        <translation>Von Hand abgleichen…</translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation>Beide nehmen</translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation>Fremde nehmen</translation>
    </message>
    <message>
        <source>Delete Theirs</source>
        <translation>Fremde löschen</translation>
    </message>
    <message>
        <source>Keep Mine</source>
        <translation>Meine behalten</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>mine</source>
        <translation>meine</translation>
    </message>
    <message>
        <source>theirs</source>
        <translation>fremde</translation>
    </message>
    <message>
        <source>Settle the conflict in %1</source>
        <translation>Konflikt in %1 lösen</translation>
    </message>
    <message>
        <source>%1 Your choice is staged, not written.</source>
        <translation>%1 Ihre Wahl wird vorgemerkt, nicht geschrieben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::Sheet</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>Collects this in Changes. Nothing is written yet.</source>
        <translation>Sammelt dies in „Änderungen“. Noch wird nichts geschrieben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SheetStack</name>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
</context>
<context>
    <name>etcdscope::ShortcutDialog</name>
    <message>
        <source>Shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>Kürzel</translation>
    </message>
</context>
<context>
    <name>etcdscope::SkippedFileList</name>
    <message>
        <source>%1 (belongs to git)</source>
        <translation>%1 (gehört zu git)</translation>
    </message>
    <message>
        <source>%1 (a link)</source>
        <translation>%1 (ein Link)</translation>
    </message>
    <message>
        <source>%1 (a pipe, socket or device)</source>
        <translation>%1 (Pipe, Socket oder Gerät)</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more file(s)</source>
        <translation>
            <numerusform>und %Ln weitere Datei</numerusform>
            <numerusform>und %Ln weitere Dateien</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SlotNames</name>
    <message>
        <source>Slot %1</source>
        <translation>Slot %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotPage</name>
    <message>
        <source>Commands that restore the snapshot</source>
        <translation>Befehle zum Wiederherstellen des Snapshots</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Open the Snapshot</source>
        <translation>Snapshot öffnen</translation>
    </message>
    <message>
        <source>Copy the Commands</source>
        <translation>Befehle kopieren</translation>
    </message>
    <message>
        <source>A snapshot is being saved</source>
        <translation>Snapshot wird gespeichert</translation>
    </message>
    <message>
        <source>The snapshot is saved</source>
        <translation>Snapshot gespeichert</translation>
    </message>
    <message>
        <source>No snapshot was saved</source>
        <translation>Kein Snapshot gespeichert</translation>
    </message>
    <message>
        <source>Waiting for the member…</source>
        <translation>Wartet auf den Member…</translation>
    </message>
    <message>
        <source>%1 of %2, at %3/s</source>
        <translation>%1 von %2, mit %3/s</translation>
    </message>
    <message>
        <source>You cancelled it.</source>
        <translation>Sie haben abgebrochen.</translation>
    </message>
    <message>
        <source>It broke off after %1 of %2. %3</source>
        <translation>Die Übertragung brach nach %1 von %2 ab. %3</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>Die Datei lässt sich nicht schreiben: %1</translation>
    </message>
    <message>
        <source>Nothing was written to %1.</source>
        <translation>In %1 wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>The checksum matches. Waiting for the disk…</source>
        <translation>Die Prüfsumme stimmt. Warten auf die Platte…</translation>
    </message>
    <message>
        <source>Saved %2 to %1, at %3/s. Its SHA-256 checksum matches. The file holds every v3 key and the hashes of all passwords, so only you may read it.

To restore it, stop all members. Run the command for each member on its host, and start it with the new data directory.</source>
        <translation>%2 mit %3/s in %1 gespeichert. Die SHA-256-Prüfsumme stimmt. Die Datei enthält alle v3-Schlüssel und die Hashes aller Passwörter, daher dürfen nur Sie sie lesen.

Stoppen Sie zum Wiederherstellen alle Member. Führen Sie für jeden Member den Befehl auf seinem Host aus und starten Sie ihn mit dem neuen Datenverzeichnis.</translation>
    </message>
    <message>
        <source>It arrived damaged: its SHA-256 checksum is missing or does not match.</source>
        <translation>Er kam beschädigt an: Seine SHA-256-Prüfsumme fehlt oder stimmt nicht.</translation>
    </message>
    <message>
        <source>The disk is full, or does not allow a file this large. The snapshot needs %1.</source>
        <translation>Die Platte ist voll oder erlaubt keine so große Datei. Der Snapshot braucht %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotWorkspace</name>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Members, as the file lists them. Etcdscope does not contact them.</source>
        <translation>Member laut Datei. Etcdscope kontaktiert sie nicht.</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Client addresses</source>
        <translation>Client-Adressen</translation>
    </message>
    <message>
        <source>Peer addresses</source>
        <translation>Peer-Adressen</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Member</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>%1, last written %2</source>
        <translation>%1, zuletzt geschrieben %2</translation>
    </message>
    <message>
        <source>Checksum</source>
        <translation>Prüfsumme</translation>
    </message>
    <message>
        <source>Revisions</source>
        <translation>Revisionen</translation>
    </message>
    <message>
        <source>%1 to %2. Older ones are compacted.</source>
        <translation>%1 bis %2. Ältere sind kompaktiert.</translation>
    </message>
    <message>
        <source>1 to %1. Nothing is compacted.</source>
        <translation>1 bis %1. Nichts ist kompaktiert.</translation>
    </message>
    <message>
        <source>Puts and deletions</source>
        <translation>Puts und Löschungen</translation>
    </message>
    <message>
        <source>Cluster version</source>
        <translation>Cluster-Version</translation>
    </message>
    <message>
        <source>Applied raft index</source>
        <translation>Angewendeter Raft-Index</translation>
    </message>
    <message>
        <source>%1 of the member %2</source>
        <translation>%1 von Member %2</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>The file has none. That is usual for the database of a member.</source>
        <translation>Die Datei hat keine. Das ist bei der Datenbank eines Members üblich.</translation>
    </message>
    <message>
        <source>The SHA-256 is being checked…</source>
        <translation>SHA-256 wird geprüft…</translation>
    </message>
    <message>
        <source>The SHA-256 could not be checked.</source>
        <translation>SHA-256 ließ sich nicht prüfen.</translation>
    </message>
    <message>
        <source>no name</source>
        <translation>ohne Namen</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>not in the file</source>
        <translation>nicht in der Datei</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>A learner in this list may have been a voter. etcd 3.5 before 3.5.20 does not record a promotion in its database, and the file does not tell which 3.5 wrote it.</source>
        <translation>Ein Learner in dieser Liste kann ein Voter gewesen sein. etcd 3.5 vor 3.5.20 vermerkt das Hochstufen nicht in seiner Datenbank, und die Datei sagt nicht, welches 3.5 sie geschrieben hat.</translation>
    </message>
    <message>
        <source>The SHA-256 matches.</source>
        <translation>Die SHA-256 stimmt.</translation>
    </message>
    <message>
        <source>The SHA-256 does not match. The file is damaged.</source>
        <translation>Die SHA-256 stimmt nicht. Die Datei ist beschädigt.</translation>
    </message>
    <message>
        <source>Packed as</source>
        <translation>Gepackt als</translation>
    </message>
    <message>
        <source>%1, %2 when unpacked. Unpack it before you restore it with etcdutl.</source>
        <comment>gzip, a size</comment>
        <translation>%1, entpackt %2. Entpacken Sie die Datei, bevor Sie sie mit etcdutl wiederherstellen.</translation>
    </message>
    <message>
        <source>File in the archive</source>
        <translation>Datei im Archiv</translation>
    </message>
    <message>
        <source>Sho&amp;w Usage</source>
        <translation>&amp;Belegung anzeigen</translation>
    </message>
    <message>
        <source>Back to the Snapshot</source>
        <translation>Zurück zum Snapshot</translation>
    </message>
</context>
<context>
    <name>etcdscope::SshDialog</name>
    <message>
        <source>SSH Login for %1</source>
        <comment>a connection</comment>
        <translation>SSH-Anmeldung für %1</translation>
    </message>
    <message>
        <source>SSH password for %1</source>
        <comment>user@host</comment>
        <translation>SSH-Passwort für %1</translation>
    </message>
    <message>
        <source>Passphrase for the SSH key %1</source>
        <comment>a file</comment>
        <translation>Passphrase für den SSH-Schlüssel %1</translation>
    </message>
    <message>
        <source>The SSH server of %1 asks:</source>
        <comment>user@host</comment>
        <translation>Der SSH-Server von %1 fragt:</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>ssh is waiting:</source>
        <translation>ssh wartet:</translation>
    </message>
    <message>
        <source>ssh asks:</source>
        <translation>ssh fragt:</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet. Its fingerprint is:</source>
        <translation>Der Hostschlüssel von %1 ist noch unbekannt. Sein Fingerabdruck:</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>Fingerabdruck</translation>
    </message>
    <message>
        <source>Accept the key only if the server&apos;s administrator gives you the same fingerprint. ssh then adds it to known_hosts.</source>
        <translation>Akzeptieren Sie den Schlüssel nur, wenn der Administrator des Servers denselben Fingerabdruck nennt. ssh trägt ihn dann in known_hosts ein.</translation>
    </message>
    <message>
        <source>Only ssh gets your answer.</source>
        <translation>Nur ssh erhält Ihre Antwort.</translation>
    </message>
    <message>
        <source>Sa&amp;ve in the keychain</source>
        <translation>Im Schlüsselbund &amp;speichern</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Abbrechen</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation>&amp;Weiter</translation>
    </message>
    <message>
        <source>&amp;Accept Key</source>
        <translation>Schlüssel a&amp;kzeptieren</translation>
    </message>
</context>
<context>
    <name>etcdscope::SshInquiry</name>
    <message>
        <source>The saved answer was refused.</source>
        <translation>Die gespeicherte Antwort wurde abgelehnt.</translation>
    </message>
    <message>
        <source>That answer was refused. Try again.</source>
        <translation>Diese Antwort wurde abgelehnt. Versuchen Sie es erneut.</translation>
    </message>
</context>
<context>
    <name>etcdscope::StagePanel</name>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Staged changes</source>
        <translation>Vorgemerkte Änderungen</translation>
    </message>
    <message>
        <source>Use Stage instead of Save… to collect changes here.</source>
        <translation>Mit „Vormerken“ statt „Speichern…“ sammeln Sie hier Änderungen.</translation>
    </message>
    <message>
        <source>Stage</source>
        <comment>noun: the changes that wait</comment>
        <translation>Vorgemerkt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln vorgemerkt</numerusform>
            <numerusform>%Ln vorgemerkt</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is staged</source>
        <translation>Nichts vorgemerkt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) left out. A row and its indexes only change together.</source>
        <translation>
            <numerusform>%Ln Änderung ausgelassen. Eine Zeile und ihre Indizes ändern sich nur gemeinsam.</numerusform>
            <numerusform>%Ln Änderungen ausgelassen. Eine Zeile und ihre Indizes ändern sich nur gemeinsam.</numerusform>
        </translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>Konflikt</translation>
    </message>
    <message>
        <source>lease ended</source>
        <translation>Lease beendet</translation>
    </message>
    <message>
        <source>no permission</source>
        <translation>kein Recht</translation>
    </message>
    <message>
        <source>Leave Out</source>
        <translation>Auslassen</translation>
    </message>
    <message>
        <source>The lease of this key has ended, or is of another cluster.</source>
        <translation>Die Lease dieses Schlüssels ist beendet oder gehört zu einem anderen Cluster.</translation>
    </message>
    <message>
        <source>Choose TTL…</source>
        <translation>TTL wählen…</translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation>Dieser Benutzer darf diesen Schlüssel nicht schreiben.</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Vergleichen…</translation>
    </message>
    <message>
        <source>The lease of %1 has ended. What shall take its place?</source>
        <translation>Die Lease von %1 ist beendet. Was soll sie ersetzen?</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Vormerken</translation>
    </message>
    <message>
        <source>&amp;Lease</source>
        <translation>&amp;Lease</translation>
    </message>
    <message>
        <source>A new lease</source>
        <translation>Eine neue Lease</translation>
    </message>
    <message>
        <source>No lease</source>
        <translation>Keine Lease</translation>
    </message>
    <message>
        <source>Leave these keys out</source>
        <translation>Diese Schlüssel auslassen</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>The keys will never expire.</source>
        <translation>Die Schlüssel laufen nie ab.</translation>
    </message>
    <message>
        <source>Enter a time such as “90 s” or “2 h”.</source>
        <translation>Geben Sie eine Dauer wie „90 s“ oder „2 h“ ein.</translation>
    </message>
    <message>
        <source>Here you review staged edits, new keys, deletions and renamings, and apply them together.</source>
        <translation>Hier prüfen Sie vorgemerkte Änderungen, neue Schlüssel, Löschungen und Umbenennungen und wenden sie gemeinsam an.</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>What will change in %1</source>
        <translation>Änderungen in %1</translation>
    </message>
    <message>
        <source>The keys share one new lease, which ends %1 after you apply. Nobody renews it.</source>
        <translation>Die Schlüssel teilen sich eine neue Lease, die %1 nach dem Anwenden endet. Niemand erneuert sie.</translation>
    </message>
</context>
<context>
    <name>etcdscope::StartList</name>
    <message>
        <source>Stays here while work is waiting</source>
        <translation>Bleibt, solange Arbeit wartet</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <comment>why</comment>
        <translation>Nicht geprüft: %1</translation>
    </message>
    <message>
        <source>This work is open in a tab or in another window. Discard it there.</source>
        <translation>Diese Arbeit ist in einem Tab oder einem anderen Fenster geöffnet. Verwerfen Sie sie dort.</translation>
    </message>
    <message>
        <source>The work could not be discarded: %1</source>
        <translation>Die Arbeit ließ sich nicht verwerfen: %1</translation>
    </message>
    <message>
        <source>Saved work cannot be read</source>
        <translation>Gespeicherte Arbeit ist nicht lesbar</translation>
    </message>
</context>
<context>
    <name>etcdscope::StartPage</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Stops the playground from starting</source>
        <translation>Bricht den Start der Spielwiese ab</translation>
    </message>
    <message>
        <source>Starting the playground</source>
        <translation>Spielwiese startet</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>Liest %1…</translation>
    </message>
    <message>
        <source>See what is in your etcd, and change it safely.</source>
        <translation>Sehen Sie, was in Ihrem etcd steht, und ändern Sie es sicher.</translation>
    </message>
    <message>
        <source>Open a File</source>
        <translation>Datei öffnen</translation>
    </message>
    <message>
        <source>Choose File…</source>
        <translation>Datei…</translation>
    </message>
    <message>
        <source>Choose Folder…</source>
        <translation>Ordner…</translation>
    </message>
    <message>
        <source>Reading the file</source>
        <translation>Datei wird gelesen</translation>
    </message>
    <message>
        <source>Stops reading the file</source>
        <translation>Bricht das Lesen der Datei ab</translation>
    </message>
    <message>
        <source>Playground</source>
        <translation>Spielwiese</translation>
    </message>
    <message>
        <source>An etcd on this computer, with sample data. It is deleted when you close its tab.</source>
        <translation>Ein etcd mit Beispieldaten auf diesem Computer. Es wird mit seinem Tab gelöscht.</translation>
    </message>
    <message>
        <source>Start Playground</source>
        <translation>Spielwiese starten</translation>
    </message>
    <message>
        <source>The data directory of a stopped member, or files to import as keys</source>
        <translation>Das Datenverzeichnis eines gestoppten Members, oder Dateien, die zu Schlüsseln werden</translation>
    </message>
    <message>
        <source>Unpacking %1…</source>
        <translation>Entpackt %1…</translation>
    </message>
    <message>
        <source>A snapshot, a data directory, keys to import or a recording. You can also drop it on this window.</source>
        <translation>Snapshot, Datenverzeichnis, Schlüssel oder Aufzeichnung. Auch per Ziehen und Ablegen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::StatusLine</name>
    <message>
        <source>Session status</source>
        <translation>Sitzungsstatus</translation>
    </message>
    <message>
        <source>Endpoint: %1</source>
        <translation>Endpunkt: %1</translation>
    </message>
    <message>
        <source>Endpoint: %1, %2</source>
        <comment>endpoint, API</comment>
        <translation>Endpunkt: %1, %2</translation>
    </message>
    <message>
        <source>Loaded: %1</source>
        <translation>Geladen: %1</translation>
    </message>
    <message>
        <source>Round trip: %1</source>
        <translation>Roundtrip: %1</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>Angemeldet als %1</translation>
    </message>
    <message>
        <source>Session: %1</source>
        <comment>its state</comment>
        <translation>Sitzung: %1</translation>
    </message>
    <message>
        <source>The session is live again.</source>
        <translation>Die Sitzung ist wieder live.</translation>
    </message>
</context>
<context>
    <name>etcdscope::SurveyPage</name>
    <message>
        <source>Comparing: %1</source>
        <translation>Vergleich läuft: %1</translation>
    </message>
    <message>
        <source>Nothing was staged. These keys cannot be copied in this direction, and a copy never deletes keys.</source>
        <translation>Nichts wurde vorgemerkt. Diese Schlüssel lassen sich nicht in diese Richtung kopieren, und Kopieren löscht nie Schlüssel.</translation>
    </message>
    <message numerus="yes">
        <source>Staged %Ln key(s).</source>
        <translation>
            <numerusform>%Ln Schlüssel vorgemerkt.</numerusform>
            <numerusform>%Ln Schlüssel vorgemerkt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) with a staged change. Apply or discard what is staged first.</source>
        <translation>
            <numerusform>%Ln Schlüssel mit vorgemerkter Änderung ausgelassen. Wenden Sie das Vorgemerkte zuerst an oder verwerfen Sie es.</numerusform>
            <numerusform>%Ln Schlüssel mit vorgemerkter Änderung ausgelassen. Wenden Sie das Vorgemerkte zuerst an oder verwerfen Sie es.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TableActions</name>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>&amp;Open Key</source>
        <translation>Schlüssel ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Edit Cell</source>
        <translation>Zelle &amp;bearbeiten</translation>
    </message>
    <message>
        <source>&amp;New Row…</source>
        <translation>&amp;Neue Zeile…</translation>
    </message>
    <message>
        <source>Stage &amp;Deletion</source>
        <translation>&amp;Löschen vormerken</translation>
    </message>
    <message>
        <source>&amp;Undo Staging</source>
        <translation>Vormerken &amp;rückgängig</translation>
    </message>
    <message>
        <source>The last staging was undone</source>
        <translation>Das letzte Vormerken wurde zurückgenommen</translation>
    </message>
    <message>
        <source>&amp;Redo Staging</source>
        <translation>Vormerken &amp;wiederholen</translation>
    </message>
    <message>
        <source>&amp;Copy Rows</source>
        <translation>Zeilen &amp;kopieren</translation>
    </message>
    <message>
        <source>Copy Rows as CS&amp;V</source>
        <translation>Zeilen als CS&amp;V kopieren</translation>
    </message>
    <message>
        <source>Copy Rows as &amp;JSON</source>
        <translation>Zeilen als &amp;JSON kopieren</translation>
    </message>
    <message>
        <source>Copy Rows as &amp;Markdown</source>
        <translation>Zeilen als &amp;Markdown kopieren</translation>
    </message>
    <message>
        <source>&amp;Sort by This Column</source>
        <translation>Nach dieser Spalte &amp;sortieren</translation>
    </message>
    <message>
        <source>&amp;Include Subfolders</source>
        <translation>Mit &amp;Unterordnern</translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>Nichts wurde geändert</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) staged</source>
        <translation>
            <numerusform>%Ln Zeile vorgemerkt</numerusform>
            <numerusform>%Ln Zeilen vorgemerkt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, and %2 in indexes</source>
        <translation>%1, dazu %2 in Indizes</translation>
    </message>
    <message>
        <source>No table is open.</source>
        <translation>Keine Tabelle ist geöffnet.</translation>
    </message>
    <message>
        <source>Select a row first.</source>
        <translation>Wählen Sie zuerst eine Zeile.</translation>
    </message>
    <message>
        <source>Rename or delete a folder in the tree.</source>
        <translation>Ordner werden im Baum umbenannt oder gelöscht.</translation>
    </message>
    <message>
        <source>A slot has no subfolders.</source>
        <translation>Ein Slot hat keine Unterordner.</translation>
    </message>
    <message>
        <source>Nothing was staged. At most %1 rows can be changed at once.</source>
        <translation>Nichts wurde vorgemerkt. Höchstens %1 Zeilen lassen sich auf einmal ändern.</translation>
    </message>
    <message>
        <source>The time left is only known for the rows on screen, so it cannot be sorted</source>
        <translation>Die Restzeit ist nur für sichtbare Zeilen bekannt und daher nicht sortierbar</translation>
    </message>
    <message>
        <source>Nothing was copied. The rows have more than 64 MiB.</source>
        <translation>Nichts kopiert. Die Zeilen haben mehr als 64 MiB.</translation>
    </message>
    <message>
        <source>Nothing was copied. Only the rows of keys can be copied.</source>
        <translation>Nichts kopiert. Nur Zeilen von Schlüsseln lassen sich kopieren.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) copied</source>
        <translation>
            <numerusform>%Ln Zeile kopiert</numerusform>
            <numerusform>%Ln Zeilen kopiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1. An apostrophe keeps %Ln cell(s) from running as a formula</source>
        <translation>
            <numerusform>%1. Ein Apostroph verhindert, dass %Ln Zelle als Formel ausgeführt wird</numerusform>
            <numerusform>%1. Ein Apostroph verhindert, dass %Ln Zellen als Formel ausgeführt werden</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was staged. %1</source>
        <translation>Nichts wurde vorgemerkt. %1</translation>
    </message>
    <message>
        <source>Nothing was staged. A renaming of %1 is staged. Apply it first.</source>
        <translation>Nichts wurde vorgemerkt. Eine Umbenennung von %1 ist vorgemerkt. Wenden Sie sie zuerst an.</translation>
    </message>
    <message>
        <source>Nothing was staged. “%1” is not a number. Write numbers like 1500 or 1.5.</source>
        <translation>Nichts wurde vorgemerkt. „%1“ ist keine Zahl. Schreiben Sie Zahlen wie 1500 oder 1.5.</translation>
    </message>
    <message>
        <source>Nothing was staged. This field of %1 is not a text (%2). To make it one, use quotation marks.</source>
        <translation>Nichts wurde vorgemerkt. Dieses Feld von %1 ist kein Text (%2). Mit Anführungszeichen wird es einer.</translation>
    </message>
    <message>
        <source>Nothing was staged. In row %1: %2.</source>
        <translation>Nichts wurde vorgemerkt. In Zeile %1: %2.</translation>
    </message>
    <message>
        <source>Nothing was staged. The row %1 exists already.</source>
        <translation>Nichts wurde vorgemerkt. Die Zeile %1 existiert bereits.</translation>
    </message>
    <message>
        <source>Nothing was staged. The index in slot %1 has “%2” for another row.</source>
        <translation>Nichts wurde vorgemerkt. Der Index in Slot %1 hat „%2“ für eine andere Zeile.</translation>
    </message>
    <message>
        <source>Select a cell of a value first. To rename a key, use the tree.</source>
        <translation>Wählen Sie zuerst die Zelle eines Werts. Schlüssel benennen Sie im Baum um.</translation>
    </message>
    <message>
        <source>This cell cannot be edited here. Open the key instead.</source>
        <translation>Diese Zelle lässt sich hier nicht bearbeiten. Öffnen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>Nothing to undo here. To undo an applied change, go to Changes.</source>
        <translation>Hier ist nichts rückgängig zu machen. Angewendete Änderungen machen Sie unter „Änderungen“ rückgängig.</translation>
    </message>
    <message>
        <source>Nothing to redo.</source>
        <translation>Nichts zu wiederholen.</translation>
    </message>
    <message>
        <source>The filter was stopped.</source>
        <translation>Der Filter wurde angehalten.</translation>
    </message>
    <message>
        <source>The filter was still running.</source>
        <translation>Der Filter lief noch.</translation>
    </message>
    <message>
        <source>The filter has a mistake. %1</source>
        <translation>Der Filter hat einen Fehler. %1</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>Nichts wurde kopiert. %1</translation>
    </message>
    <message>
        <source>Nothing was staged for row %1. %2</source>
        <translation>Für Zeile %1 wurde nichts vorgemerkt. %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableModel</name>
    <message>
        <source>schema not usable</source>
        <translation>Schema unbrauchbar</translation>
    </message>
    <message>
        <source>too large for a table</source>
        <translation>zu groß für eine Tabelle</translation>
    </message>
    <message>
        <source>not %1, %2</source>
        <translation>kein %1, %2</translation>
    </message>
    <message>
        <source>not known</source>
        <comment>the time left of a key in a snapshot</comment>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>(ohne Namen)</translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>Konflikt</translation>
    </message>
    <message>
        <source>to delete</source>
        <translation>zu löschen</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>staged</source>
        <translation>vorgemerkt</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>boolean</source>
        <translation>Boolean</translation>
    </message>
    <message>
        <source>number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>list</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>map</source>
        <translation>Map</translation>
    </message>
    <message>
        <source>tagged</source>
        <translation>mit Tag</translation>
    </message>
</context>
<context>
    <name>etcdscope::TablePanel</name>
    <message>
        <source>Value of the row</source>
        <translation>Wert der Zeile</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) staged, not written yet.</source>
        <translation>
            <numerusform>%Ln Zeile vorgemerkt, noch nicht geschrieben.</numerusform>
            <numerusform>%Ln Zeilen vorgemerkt, noch nicht geschrieben.</numerusform>
        </translation>
    </message>
    <message>
        <source>Review and Apply</source>
        <translation>Prüfen und anwenden</translation>
    </message>
    <message>
        <source>%1 of %2 read.</source>
        <translation>%1 von %2 gelesen.</translation>
    </message>
    <message>
        <source>%1 read.</source>
        <translation>%1 gelesen.</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>%1 Search and sorting cover only these rows.</source>
        <translation>%1 Suche und Sortierung erfassen nur diese Zeilen.</translation>
    </message>
    <message>
        <source>Read All</source>
        <translation>Alle lesen</translation>
    </message>
    <message>
        <source>%1 A table holds at most %2 rows and %3. Search and sorting cover only these rows.</source>
        <translation>%1 Eine Tabelle fasst höchstens %2 Zeilen und %3. Suche und Sortierung erfassen nur diese Zeilen.</translation>
    </message>
    <message>
        <source>The keys in subfolders were not searched.</source>
        <translation>Die Schlüssel in Unterordnern wurden nicht durchsucht.</translation>
    </message>
    <message>
        <source>Include Subfolders</source>
        <translation>Mit Unterordnern</translation>
    </message>
    <message>
        <source>The keys of all subfolders are included.</source>
        <translation>Die Schlüssel aller Unterordner sind enthalten.</translation>
    </message>
    <message>
        <source>This Folder Only</source>
        <translation>Nur dieser Ordner</translation>
    </message>
    <message>
        <source>This is an index of slot %1 by “%2”.</source>
        <translation>Das ist ein Index von Slot %1 nach „%2“.</translation>
    </message>
    <message>
        <source>The values look like keys of slot %1.</source>
        <translation>Die Werte sehen aus wie Schlüssel von Slot %1.</translation>
    </message>
    <message>
        <source>Slot %1 is an index by “%2”. Edits in this table change it too.</source>
        <translation>Slot %1 ist ein Index nach „%2“. Änderungen in dieser Tabelle ändern auch ihn.</translation>
    </message>
    <message>
        <source>Slot %1 may be an index. Edits do not change it.</source>
        <translation>Slot %1 könnte ein Index sein. Änderungen wirken nicht auf ihn.</translation>
    </message>
    <message>
        <source>Select a row to see its value.</source>
        <translation>Wählen Sie eine Zeile, um ihren Wert zu sehen.</translation>
    </message>
    <message>
        <source>Some rows may be outdated or missing. %1</source>
        <translation>Manche Zeilen sind vielleicht veraltet oder fehlen. %1</translation>
    </message>
    <message>
        <source>Go to the Row</source>
        <translation>Zur Zeile</translation>
    </message>
    <message>
        <source>Nothing was exported. %1</source>
        <translation>Nichts wurde exportiert. %1</translation>
    </message>
    <message>
        <source>No row matches.</source>
        <translation>Keine Zeile passt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableQueryLine</name>
    <message>
        <source>Read All</source>
        <translation>Alle lesen</translation>
    </message>
    <message>
        <source>Search All Keys</source>
        <translation>Alle Schlüssel durchsuchen</translation>
    </message>
    <message>
        <source>Searched only %1 of %2 rows.</source>
        <translation>Nur %1 von %2 Zeilen durchsucht.</translation>
    </message>
    <message numerus="yes">
        <source>Searched only the first %Ln row(s).</source>
        <translation>
            <numerusform>Nur %Ln Zeile am Anfang durchsucht.</numerusform>
            <numerusform>Nur die ersten %Ln Zeilen durchsucht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Search Again</source>
        <translation>Erneut suchen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>Stopped before all rows were searched.</source>
        <translation>Angehalten, bevor alle Zeilen durchsucht waren.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>@key is the whole name as it is stored, and begins with “%1”.</source>
        <translation>@key ist der ganze gespeicherte Name und beginnt mit „%1“.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableTools</name>
    <message>
        <source>Search rows</source>
        <translation>Zeilen suchen</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message>
        <source>Keys: %1</source>
        <translation>Schlüssel: %1</translation>
    </message>
    <message>
        <source>Values: as detected</source>
        <translation>Werte: wie erkannt</translation>
    </message>
    <message>
        <source>Values: %1</source>
        <translation>Werte: %1</translation>
    </message>
    <message>
        <source>Detect</source>
        <translation>Erkennen</translation>
    </message>
    <message>
        <source>Pairs</source>
        <translation>Paare</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema und Schlüsselmuster…</translation>
    </message>
    <message>
        <source>Common Fields</source>
        <translation>Gemeinsame Felder</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Text, or field &gt; 5</source>
        <translation>Text, Feld &gt; 5</translation>
    </message>
    <message>
        <source>Searches names and decoded values. Conditions work as in Keys.</source>
        <translation>Durchsucht Namen und dekodierte Werte. Bedingungen gelten wie unter Schlüssel.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableView</name>
    <message>
        <source>Rows</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>Enter opens the key. F2 edits the cell in all selected rows.</source>
        <translation>Enter öffnet den Schlüssel. F2 bearbeitet die Zelle in allen ausgewählten Zeilen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TargetHeader</name>
    <message>
        <source>Allow Writing…</source>
        <translation>Schreiben erlauben…</translation>
    </message>
</context>
<context>
    <name>etcdscope::TemplateMenu</name>
    <message>
        <source>&amp;Delete Template</source>
        <translation>Vorlage &amp;löschen</translation>
    </message>
    <message>
        <source>&amp;Update Only If It Is Still…</source>
        <translation>&amp;Nur ändern, wenn Wert noch…</translation>
    </message>
    <message>
        <source>Update Only at Revisio&amp;n…</source>
        <translation>Nur ändern bei &amp;Revision…</translation>
    </message>
    <message>
        <source>&amp;Create Only If Missing</source>
        <translation>Nur &amp;anlegen, wenn nicht vorhanden</translation>
    </message>
    <message>
        <source>De&amp;lete Only If It Is Still…</source>
        <translation>Nur löschen, wenn &amp;Wert noch…</translation>
    </message>
    <message>
        <source>&amp;Empty</source>
        <translation>L&amp;eer</translation>
    </message>
    <message>
        <source>The template “%1” was deleted.</source>
        <translation>Die Vorlage „%1“ wurde gelöscht.</translation>
    </message>
    <message>
        <source>&amp;Keep as Template…</source>
        <translation>Als Vorlage &amp;speichern…</translation>
    </message>
    <message>
        <source>Keep as Template</source>
        <translation>Als Vorlage speichern</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Template %1</source>
        <translation>Vorlage %1</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Nothing was kept: a template needs a name.</source>
        <translation>Nichts wurde gespeichert: Eine Vorlage braucht einen Namen.</translation>
    </message>
    <message>
        <source>“%1” is kept with this connection.</source>
        <translation>„%1“ ist mit dieser Verbindung gespeichert.</translation>
    </message>
    <message>
        <source>“%1” is kept until you close this tab.</source>
        <translation>„%1“ bleibt erhalten, bis Sie diesen Tab schließen.</translation>
    </message>
    <message>
        <source>Nothing was kept: remove the command around the transaction first.</source>
        <translation>Nichts wurde gespeichert: Entfernen Sie zuerst den Befehl um die Transaktion.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TestDialog</name>
    <message>
        <source>%1 (port of etcd 0.4, for the v2 API)</source>
        <comment>an endpoint</comment>
        <translation>%1 (Port von etcd 0.4, für die v2-API)</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>&amp;Accept Certificate…</source>
        <translation>&amp;Zertifikat akzeptieren…</translation>
    </message>
    <message>
        <source>&amp;Test Again</source>
        <translation>Erneut &amp;testen</translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation>%1 testen</translation>
    </message>
    <message>
        <source>Stages</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>Erklärung</translation>
    </message>
    <message>
        <source>C&amp;opy Report</source>
        <translation>Bericht &amp;kopieren</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>%1 wird getestet…</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Abbrechen</translation>
    </message>
    <message>
        <source>SHA-256: %1</source>
        <comment>fingerprint</comment>
        <translation>SHA-256: %1</translation>
    </message>
    <message>
        <source>Valid for: %1</source>
        <translation>Gültig für: %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Schließen</translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) working.</source>
        <translation>
            <numerusform>%n Endpunkt funktioniert.</numerusform>
            <numerusform>%n Endpunkte funktionieren.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All is well: %n endpoint(s) working.</source>
        <translation>
            <numerusform>Alles in Ordnung: %n Endpunkt funktioniert.</numerusform>
            <numerusform>Alles in Ordnung: %n Endpunkte funktionieren.</numerusform>
        </translation>
    </message>
    <message>
        <source>The v2 API uses the old port of etcd 0.4: %1.</source>
        <translation>Die v2-API nutzt den alten Port von etcd 0.4: %1.</translation>
    </message>
    <message>
        <source>The test was stopped.</source>
        <translation>Der Test wurde gestoppt.</translation>
    </message>
    <message>
        <source>%1, %2: %3 %4</source>
        <comment>an endpoint, a stage, what is wrong, what helps</comment>
        <translation>%1, %2: %3 %4</translation>
    </message>
    <message>
        <source>The certificate is valid for: %1.</source>
        <comment>names</comment>
        <translation>Das Zertifikat ist gültig für: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n endpoint(s) working.</source>
        <translation>
            <numerusform>In Ordnung: %1 von %n Endpunkt.</numerusform>
            <numerusform>In Ordnung: %1 von %n Endpunkten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Zertifikat akzeptieren</translation>
    </message>
    <message>
        <source>Accept this certificate for %1?</source>
        <translation>Dieses Zertifikat für %1 akzeptieren?</translation>
    </message>
    <message>
        <source>SHA-256: %1

Check this fingerprint with the cluster&apos;s administrator. Otherwise an attacker could read and change everything.

%2

The certificate claims, without proof: %3</source>
        <translation>SHA-256: %1

Gleichen Sie diesen Fingerabdruck mit dem Administrator des Clusters ab. Sonst könnte ein Angreifer alles lesen und ändern.

%2

Das Zertifikat behauptet ohne Nachweis: %3</translation>
    </message>
    <message>
        <source>&amp;Accept</source>
        <translation>&amp;Akzeptieren</translation>
    </message>
    <message>
        <source>&amp;Do Not Accept</source>
        <translation>&amp;Nicht akzeptieren</translation>
    </message>
</context>
<context>
    <name>etcdscope::ThreeSides</name>
    <message>
        <source>Comparing…</source>
        <translation>Vergleicht…</translation>
    </message>
    <message>
        <source>Base, %1</source>
        <translation>Basis, %1</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>Meine</translation>
    </message>
    <message>
        <source>Theirs, %1</source>
        <translation>Fremde, %1</translation>
    </message>
    <message>
        <source>Theirs: deleted</source>
        <translation>Fremde: gelöscht</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeSlider</name>
    <message>
        <source>compacted before r %1</source>
        <translation>kompaktiert vor r %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLiveField</name>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>For example 90 s, 10 min, 1 h 30 min or 7 d. Or when it ends: 14:30, 2030-01-31 18:00</source>
        <translation>Z. B. 90 s, 10 min, 1 h 30 min oder 7 d. Oder das Ende: 14:30, 2030-01-31 18:00</translation>
    </message>
    <message>
        <source>1 min</source>
        <translation>1 min</translation>
    </message>
    <message>
        <source>10 min</source>
        <translation>10 min</translation>
    </message>
    <message>
        <source>1 h</source>
        <translation>1 h</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 Tag</translation>
    </message>
    <message>
        <source>“%1” is not a valid TTL. Enter a number with a unit, for example 90 s, 10 min or 7 d, or a future time such as 14:30.</source>
        <translation>„%1“ ist keine gültige TTL. Geben Sie eine Zahl mit Einheit ein, z. B. 90 s, 10 min oder 7 d, oder eine künftige Uhrzeit wie 14:30.</translation>
    </message>
    <message>
        <source>none, or e.g. 90 s, 10 min, 14:30</source>
        <translation>keine, oder z. B. 90 s, 10 min, 14:30</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>This TTL ends in %1, at %2, unless it is renewed.</source>
        <translation>Ohne Erneuerung endet diese TTL in %1, um %2.</translation>
    </message>
    <message>
        <source>This TTL ends in %1, on %2 at %3, unless it is renewed.</source>
        <translation>Ohne Erneuerung endet diese TTL in %1, am %2 um %3.</translation>
    </message>
    <message>
        <source>A TTL has at most %1 seconds.</source>
        <translation>Eine TTL hat höchstens %1 Sekunden.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLivePanel</name>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation>Erneuern gestoppt. %1</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>Läuft in %1 ab</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Überfällig</translation>
    </message>
    <message>
        <source>Does not expire</source>
        <translation>Läuft nicht ab</translation>
    </message>
    <message>
        <source>Staged</source>
        <translation>Vorgemerkt</translation>
    </message>
    <message>
        <source>When this directory expires, everything in it is deleted. That cannot be undone.</source>
        <translation>Läuft dieses Verzeichnis ab, wird alles darin gelöscht. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Removed at %1</source>
        <translation>Entfernt bei %1</translation>
    </message>
    <message>
        <source>Set at %1</source>
        <translation>Gesetzt bei %1</translation>
    </message>
    <message>
        <source>Refreshed at %1</source>
        <translation>Erneuert bei %1</translation>
    </message>
    <message>
        <source>Nothing was written because somebody else changed it first.</source>
        <translation>Nichts wurde geschrieben, da jemand anderes den Eintrag vorher geändert hat.</translation>
    </message>
    <message>
        <source>Nothing was written because it expired or was deleted.</source>
        <translation>Nichts wurde geschrieben, da der Eintrag abgelaufen ist oder gelöscht wurde.</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the TTL may or may not have changed. Reloading…</source>
        <translation>Der Cluster hat nicht geantwortet; ob die TTL geändert wurde, ist unbekannt. Lädt neu…</translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation>Erneuern gestoppt</translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation>Wird erneuert, TTL %1</translation>
    </message>
    <message>
        <source>Refreshing stopped: it expired or was deleted.</source>
        <translation>Erneuern gestoppt: Der Eintrag ist abgelaufen oder wurde gelöscht.</translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else replaced it.</source>
        <translation>Erneuern gestoppt: Jemand anderes hat den Eintrag ersetzt.</translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else removed the TTL.</source>
        <translation>Erneuern gestoppt: Jemand anderes hat die TTL entfernt.</translation>
    </message>
    <message>
        <source>Refreshing stopped: the cluster did not answer. It may expire.</source>
        <translation>Erneuern gestoppt: Der Cluster hat nicht geantwortet. Der Eintrag kann ablaufen.</translation>
    </message>
    <message>
        <source>Refreshing stopped, so it will expire. %1</source>
        <translation>Erneuern gestoppt, der Eintrag wird also ablaufen. %1</translation>
    </message>
    <message>
        <source>Not staged: its deletion is staged already</source>
        <translation>Nicht vorgemerkt: Sein Löschen ist schon vorgemerkt</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeTravelPage</name>
    <message>
        <source>Enter a revision from %1 to %2.</source>
        <translation>Geben Sie eine Revision von %1 bis %2 ein.</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>Verlauf wird gelesen…</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>&amp;Revision</translation>
    </message>
    <message>
        <source>Back to Now</source>
        <translation>Zurück zu jetzt</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted. This is %2, the oldest that is left.</source>
        <translation>Revision %1 wurde kompaktiert. Dies ist %2, die älteste verbliebene.</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet. This is %2, the newest.</source>
        <translation>Revision %1 gibt es noch nicht. Dies ist %2, die neueste.</translation>
    </message>
    <message>
        <source>All keys as they were at r %1</source>
        <translation>Alle Schlüssel, Stand r %1</translation>
    </message>
    <message>
        <source>%1 as it was at r %2</source>
        <translation>%1, Stand r %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln revision(s) ago · read-only</source>
        <translation>
            <numerusform>%1 · vor %Ln Revision · nur lesen</numerusform>
            <numerusform>%1 · vor %Ln Revisionen · nur lesen</numerusform>
        </translation>
    </message>
    <message>
        <source>“Now” is r %1. Keys have changed since.</source>
        <translation>„Jetzt“ ist r %1. Seither wurden Schlüssel geändert.</translation>
    </message>
    <message>
        <source>Compare Again</source>
        <translation>Neu vergleichen</translation>
    </message>
</context>
<context>
    <name>etcdscope::TlsGroup</name>
    <message>
        <source>&amp;Use These Files</source>
        <translation>Diese Dateien &amp;verwenden</translation>
    </message>
    <message>
        <source>Use These Files</source>
        <translation>Diese Dateien verwenden</translation>
    </message>
    <message>
        <source>Certificate authority</source>
        <translation>Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Server name</source>
        <translation>Servername</translation>
    </message>
    <message>
        <source>Accepted certificates</source>
        <translation>Akzeptierte Zertifikate</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>No longer accept these certificates</source>
        <translation>Diese Zertifikate nicht mehr akzeptieren</translation>
    </message>
    <message>
        <source>System certificates</source>
        <translation>Systemzertifikate</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Ohne</translation>
    </message>
    <message>
        <source>Saved, or asked when needed</source>
        <translation>Gespeichert oder bei Bedarf abgefragt</translation>
    </message>
    <message>
        <source>Same as the endpoint&apos;s host</source>
        <translation>Wie der Host des Endpunkts</translation>
    </message>
    <message>
        <source>TLS settings only apply to https:// endpoints.</source>
        <translation>TLS-Einstellungen gelten nur für https://-Endpunkte.</translation>
    </message>
    <message>
        <source>Certificate &amp;authority:</source>
        <translation>&amp;Zertifizierungsstelle:</translation>
    </message>
    <message>
        <source>Client c&amp;ertificate:</source>
        <translation>&amp;Client-Zertifikat:</translation>
    </message>
    <message>
        <source>Client &amp;key:</source>
        <translation>C&amp;lient-Schlüssel:</translation>
    </message>
    <message>
        <source>&amp;Passphrase:</source>
        <translation>&amp;Passphrase:</translation>
    </message>
    <message>
        <source>Server &amp;name:</source>
        <translation>Server&amp;name:</translation>
    </message>
    <message>
        <source>Accepted certificates:</source>
        <translation>Akzeptierte Zertifikate:</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>This connection trusts only these server certificates, even if they are not valid.</source>
        <translation>Diese Verbindung vertraut nur diesen Serverzertifikaten, auch wenn sie ungültig sind.</translation>
    </message>
    <message>
        <source>The certificates of %1 are in %2.</source>
        <comment>an installer, a folder</comment>
        <translation>Die Zertifikate von %1 liegen in %2.</translation>
    </message>
    <message>
        <source>%1 keeps its certificates in %2, but you may not read them. Copy that folder as root, and choose %3 in the copy as the authority.</source>
        <comment>an installer, a folder, a file</comment>
        <translation>%1 legt seine Zertifikate in %2 ab, aber Sie dürfen sie nicht lesen. Kopieren Sie den Ordner als root und wählen Sie in der Kopie %3 als Zertifizierungsstelle.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransactionPage</name>
    <message>
        <source>Keep former values</source>
        <translation>Frühere Werte aufbewahren</translation>
    </message>
    <message>
        <source>Transaction on %1</source>
        <translation>Transaktion auf %1</translation>
    </message>
    <message>
        <source>Compare and swap on %1</source>
        <translation>Compare-and-Swap auf %1</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>Vorlagen</translation>
    </message>
    <message>
        <source>Copy As</source>
        <translation>Kopieren als</translation>
    </message>
    <message>
        <source>Back to Changes</source>
        <translation>Zu „Änderungen“</translation>
    </message>
    <message>
        <source>In words</source>
        <translation>In Worten</translation>
    </message>
    <message>
        <source>Responses of the last run</source>
        <translation>Antworten des letzten Laufs</translation>
    </message>
    <message>
        <source>Undo needs them. This user must be allowed to read the keys.</source>
        <translation>„Rückgängig“ braucht sie. Dieser Benutzer muss die Schlüssel lesen dürfen.</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>Nichts kopiert. %1</translation>
    </message>
    <message>
        <source>etcdctl cannot nest transactions, and cannot compare ranges or leases.</source>
        <translation>etcdctl kann weder Transaktionen verschachteln noch Bereiche oder Leases vergleichen.</translation>
    </message>
    <message>
        <source>etcdctl &amp;Command</source>
        <translation>etcdctl-&amp;Befehl</translation>
    </message>
    <message>
        <source>&amp;Input for etcdctl txn</source>
        <translation>&amp;Eingabe für etcdctl txn</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>&amp;Go</translation>
    </message>
    <message>
        <source>&amp;Python</source>
        <translation>&amp;Python</translation>
    </message>
    <message>
        <source>python-etcd3 cannot compare or keep a lease, keep a value, or get with options.</source>
        <translation>python-etcd3 kann keine Lease vergleichen oder beibehalten, keinen Wert beibehalten und kein get mit Optionen ausführen.</translation>
    </message>
    <message>
        <source>The template has replaced what you typed.</source>
        <translation>Die Vorlage hat Ihre Eingabe ersetzt.</translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation>Wartet auf den Cluster…</translation>
    </message>
    <message>
        <source>Run…</source>
        <translation>Ausführen…</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Strg+Enter</translation>
    </message>
    <message>
        <source>It is not known whether it ran. Look at the keys before you run it again. %1</source>
        <translation>Ob sie ausgeführt wurde, ist unbekannt. Prüfen Sie die Schlüssel, bevor Sie sie erneut ausführen. %1</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>Nichts wurde geschrieben. %1</translation>
    </message>
    <message>
        <source>A put can only keep the lease or the value of a key that exists. Choose “no lease”.</source>
        <translation>Ein put kann Lease oder Wert nur bei einem vorhandenen Schlüssel beibehalten. Wählen Sie „keine Lease“.</translation>
    </message>
    <message>
        <source>It ran at %1.</source>
        <translation>Ausgeführt bei %1.</translation>
    </message>
    <message>
        <source>All comparisons held. “Then” ran at %1.</source>
        <translation>Alle Vergleiche trafen zu. „Dann“ lief bei %1.</translation>
    </message>
    <message>
        <source>A comparison failed. “Else” ran at %1.</source>
        <translation>Ein Vergleich traf nicht zu. „Sonst“ lief bei %1.</translation>
    </message>
    <message>
        <source>A comparison failed at %1. Nothing was written.</source>
        <translation>Ein Vergleich traf bei %1 nicht zu. Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransferPage</name>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransferWorkspace</name>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>Import and Copy</source>
        <translation>Import und Kopie</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>A copy is not finished. See Transfer.</source>
        <translation>Eine Kopie ist nicht fertig. Siehe „Transfer“.</translation>
    </message>
    <message>
        <source>Copy to</source>
        <translation>Kopieren nach</translation>
    </message>
    <message>
        <source>Copy to:</source>
        <translation>Kopieren nach:</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Transfer</translation>
    </message>
    <message>
        <source>First open the destination cluster in another tab.</source>
        <translation>Öffnen Sie zuerst den Ziel-Cluster in einem anderen Tab.</translation>
    </message>
    <message>
        <source>Restore a Namespace</source>
        <translation>Namespace wiederherstellen</translation>
    </message>
</context>
<context>
    <name>etcdscope::TroubleMenu</name>
    <message>
        <source>Cause Trouble</source>
        <translation>Störung auslösen</translation>
    </message>
    <message>
        <source>Stop the &amp;Leader</source>
        <translation>&amp;Leader stoppen</translation>
    </message>
    <message>
        <source>&amp;Start Stopped Members</source>
        <translation>Gestoppte Member &amp;starten</translation>
    </message>
    <message>
        <source>Fill the &amp;Quota</source>
        <translation>&amp;Quota füllen</translation>
    </message>
    <message>
        <source>Breaks the playground, so that you can practise the recovery</source>
        <translation>Stört die Spielwiese, damit Sie die Behebung üben können</translation>
    </message>
    <message>
        <source>No member was stopped: none says that it leads.</source>
        <translation>Kein Member wurde gestoppt: Keiner meldet sich als Leader.</translation>
    </message>
    <message>
        <source>%1 has ended by itself.</source>
        <translation>%1 hat sich von selbst beendet.</translation>
    </message>
    <message>
        <source>You have stopped the leader, %1.</source>
        <translation>Sie haben den Leader %1 gestoppt.</translation>
    </message>
    <message>
        <source>These members are stopped: %1.</source>
        <translation>Diese Member sind gestoppt: %1.</translation>
    </message>
    <message>
        <source>Start Again</source>
        <translation>Wieder starten</translation>
    </message>
    <message>
        <source>Filling the database…</source>
        <translation>Die Datenbank wird gefüllt…</translation>
    </message>
    <message>
        <source>Old versions of %1 have filled the quota.</source>
        <translation>Alte Versionen von %1 haben die Quota gefüllt.</translation>
    </message>
    <message>
        <source>Show What Helps</source>
        <translation>Abhilfe zeigen</translation>
    </message>
    <message>
        <source>The quota was not reached. Try again.</source>
        <translation>Die Quota wurde nicht erreicht. Versuchen Sie es noch einmal.</translation>
    </message>
    <message>
        <source>The quota could not be filled. %1</source>
        <translation>Die Quota konnte nicht gefüllt werden. %1</translation>
    </message>
    <message>
        <source>The playground&apos;s etcd has stopped.</source>
        <translation>Das etcd der Spielwiese läuft nicht mehr.</translation>
    </message>
    <message>
        <source>Start the stopped members first.</source>
        <translation>Starten Sie zuerst die gestoppten Member.</translation>
    </message>
    <message>
        <source>Looking for the leader…</source>
        <translation>Der Leader wird gesucht…</translation>
    </message>
    <message>
        <source>All members are running.</source>
        <translation>Alle Member laufen.</translation>
    </message>
    <message>
        <source>The quota is full already.</source>
        <translation>Die Quota ist schon voll.</translation>
    </message>
    <message>
        <source>Start a &amp;Runaway Writer</source>
        <translation>&amp;Dauerschreiber starten</translation>
    </message>
    <message>
        <source>Stop the Runaway &amp;Writer</source>
        <translation>Dauerschreiber s&amp;toppen</translation>
    </message>
    <message>
        <source>You have stopped the runaway writer.</source>
        <translation>Sie haben den Dauerschreiber gestoppt.</translation>
    </message>
    <message>
        <source>A client rewrites one key four times a second, for five minutes.</source>
        <translation>Ein Client überschreibt fünf Minuten lang einen Schlüssel viermal pro Sekunde.</translation>
    </message>
    <message>
        <source>Find It in Usage</source>
        <translation>In Belegung suchen</translation>
    </message>
    <message>
        <source>Stop the Writer</source>
        <translation>Schreiber stoppen</translation>
    </message>
    <message>
        <source>The runaway writer has ended after five minutes.</source>
        <translation>Der Dauerschreiber hat nach fünf Minuten aufgehört.</translation>
    </message>
    <message>
        <source>The runaway writer has ended, because the quota is full.</source>
        <translation>Der Dauerschreiber hat aufgehört, weil die Quota voll ist.</translation>
    </message>
    <message>
        <source>%1 Its old revisions stay until you compact and defragment.</source>
        <translation>%1 Seine alten Revisionen bleiben, bis Sie kompaktieren und defragmentieren.</translation>
    </message>
    <message>
        <source>The runaway writer is running.</source>
        <translation>Der Dauerschreiber läuft.</translation>
    </message>
    <message>
        <source>No runaway writer is running.</source>
        <translation>Es läuft kein Dauerschreiber.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TunnelGroup</name>
    <message>
        <source>Tunnel</source>
        <translation>Tunnel</translation>
    </message>
    <message>
        <source>SSH server</source>
        <translation>SSH-Server</translation>
    </message>
    <message>
        <source>Jump hosts</source>
        <translation>Jump-Hosts</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>Schlüsseldatei</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
    <message>
        <source>SSH</source>
        <translation>SSH</translation>
    </message>
    <message>
        <source>kubectl port-forward</source>
        <translation>kubectl port-forward</translation>
    </message>
    <message>
        <source>user@host:port, or a name in ~/.ssh/config</source>
        <translation>user@host:port oder ein Name aus ~/.ssh/config</translation>
    </message>
    <message>
        <source>Optional, separated by commas</source>
        <translation>Optional, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>The agent, or as in ~/.ssh/config</source>
        <translation>Der Agent oder wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>T&amp;unnel:</source>
        <translation>T&amp;unnel:</translation>
    </message>
    <message>
        <source>SS&amp;H server:</source>
        <translation>SS&amp;H-Server:</translation>
    </message>
    <message>
        <source>&amp;Jump hosts:</source>
        <translation>&amp;Jump-Hosts:</translation>
    </message>
    <message>
        <source>&amp;Key file:</source>
        <translation>Schlüssel&amp;datei:</translation>
    </message>
    <message>
        <source>&amp;Context:</source>
        <translation>&amp;Kontext:</translation>
    </message>
    <message>
        <source>&amp;Namespace:</source>
        <translation>&amp;Namespace:</translation>
    </message>
    <message>
        <source>&amp;Pod or service:</source>
        <translation>&amp;Pod oder Service:</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Kontext</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Pod or service</source>
        <translation>Pod oder Service</translation>
    </message>
    <message>
        <source>There are no proposals. %1</source>
        <comment>why</comment>
        <translation>Es gibt keine Vorschläge. %1</translation>
    </message>
    <message>
        <source>Enter the SSH server as host, user@host or user@host:port.</source>
        <translation>Geben Sie den SSH-Server als host, user@host oder user@host:port ein.</translation>
    </message>
    <message>
        <source>Enter each jump host as host, user@host or user@host:port.</source>
        <translation>Geben Sie jeden Jump-Host als host, user@host oder user@host:port ein.</translation>
    </message>
    <message>
        <source>Enter the full path of the key file.</source>
        <translation>Geben Sie den vollständigen Pfad der Schlüsseldatei ein.</translation>
    </message>
    <message>
        <source>Choose a context.</source>
        <translation>Wählen Sie einen Kontext.</translation>
    </message>
    <message>
        <source>Choose a namespace.</source>
        <translation>Wählen Sie einen Namespace.</translation>
    </message>
    <message>
        <source>Choose a pod or service, such as pod/etcd-0 or service/etcd.</source>
        <translation>Wählen Sie einen Pod oder Service, etwa pod/etcd-0 oder service/etcd.</translation>
    </message>
    <message>
        <source>Enter the endpoints as the SSH server sees them: 127.0.0.1 is that server. The proxy under Network is not used.</source>
        <translation>Geben Sie die Endpunkte aus Sicht des SSH-Servers ein: 127.0.0.1 ist dieser Server. Der Proxy unter „Netzwerk“ wird nicht verwendet.</translation>
    </message>
    <message>
        <source>The first endpoint stands for the pod or service. Give it the port of etcd, and a host that is in the certificate, such as 127.0.0.1:2379. Other members cannot be reached. Other users of this computer can use the tunnel too.</source>
        <translation>Der erste Endpunkt steht für den Pod oder Service. Er braucht den Port von etcd und einen Host aus dem Zertifikat, etwa 127.0.0.1:2379. Andere Member sind nicht erreichbar. Auch andere Benutzer dieses Rechners können den Tunnel verwenden.</translation>
    </message>
    <message>
        <source>A tunnel reaches a cluster through the installed ssh or kubectl.</source>
        <translation>Ein Tunnel erreicht einen Cluster über das installierte ssh oder kubectl.</translation>
    </message>
    <message>
        <source>Asking kubectl…</source>
        <translation>kubectl wird gefragt…</translation>
    </message>
    <message>
        <source>kubectl found none.</source>
        <translation>kubectl hat nichts gefunden.</translation>
    </message>
    <message>
        <source>For example %1</source>
        <translation>Zum Beispiel %1</translation>
    </message>
    <message>
        <source>You are not allowed to list these. Type the name.</source>
        <translation>Sie dürfen diese nicht auflisten. Geben Sie den Namen ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnEditor</name>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>The input of etcdctl txn: comparisons, an empty line, operations for success, an empty line, operations for failure.</source>
        <translation>Die Eingabe für etcdctl txn: Vergleiche, Leerzeile, Operationen bei Erfolg, Leerzeile, Operationen bei Misserfolg.</translation>
    </message>
    <message>
        <source>Form</source>
        <translation>Formular</translation>
    </message>
    <message>
        <source>This transaction is too long for the form.</source>
        <translation>Diese Transaktion ist zu lang für das Formular.</translation>
    </message>
    <message>
        <source>The form has no field for a part of this text.</source>
        <translation>Für einen Teil dieses Texts hat das Formular kein Feld.</translation>
    </message>
    <message>
        <source>Only the transaction is taken from this command. It runs in this tab, whatever endpoints and user the command names.</source>
        <translation>Aus diesem Befehl wird nur die Transaktion übernommen. Sie läuft in diesem Tab, gleich welche Endpunkte und welchen Benutzer der Befehl nennt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnForm</name>
    <message>
        <source>If</source>
        <translation>Wenn</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>Dann</translation>
    </message>
    <message>
        <source>Else</source>
        <translation>Sonst</translation>
    </message>
    <message>
        <source>Add Comparison</source>
        <translation>Neuer Vergleich</translation>
    </message>
    <message>
        <source>Add Operation</source>
        <translation>Neue Operation</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnRow</name>
    <message>
        <source>Operation</source>
        <translation>Operation</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>prefix</source>
        <translation>Präfix</translation>
    </message>
    <message>
        <source>range</source>
        <translation>Bereich</translation>
    </message>
    <message>
        <source>from</source>
        <translation>ab</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>End of the range</source>
        <translation>Ende des Bereichs</translation>
    </message>
    <message>
        <source>Relation</source>
        <translation>Operator</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>keine Lease</translation>
    </message>
    <message>
        <source>keep lease</source>
        <translation>Lease behalten</translation>
    </message>
    <message>
        <source>Choose one, or type the ID of a lease</source>
        <translation>Auswählen oder Lease-ID eingeben</translation>
    </message>
    <message>
        <source>Remove this row</source>
        <translation>Diese Zeile entfernen</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>existiert</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>create revision</source>
        <translation>Create-Revision</translation>
    </message>
    <message>
        <source>mod revision</source>
        <translation>Mod-Revision</translation>
    </message>
    <message>
        <source>index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>put</source>
        <translation>put</translation>
    </message>
    <message>
        <source>get</source>
        <translation>get</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>delete</translation>
    </message>
    <message>
        <source>nested</source>
        <translation>geschachtelt</translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff. A line break is \x0a.</source>
        <translation>Beliebiger Text. Andere Bytes: \x00 bis \xff. Ein Zeilenumbruch ist \x0a.</translation>
    </message>
    <message>
        <source>Lease ID</source>
        <translation>Lease-ID</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation>Das Ende eines Bereichs muss nach seinem ersten Schlüssel kommen.</translation>
    </message>
    <message>
        <source>Enter a number to compare the %1 with.</source>
        <translation>Geben Sie für den Vergleich (%1) eine Zahl ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UndoNote</name>
    <message>
        <source>The former values cannot be kept on disk (%1). You can go on, but undo is lost when this tab is closed.</source>
        <translation>Die früheren Werte können nicht auf der Festplatte gesichert werden (%1). Sie können fortfahren, aber nach dem Schließen dieses Tabs nichts mehr rückgängig machen.</translation>
    </message>
    <message numerus="yes">
        <source>To make room for this change, “What I changed” forgets its oldest %Ln change(s).</source>
        <translation>
            <numerusform>Um Platz für diese Änderung zu schaffen, vergisst „Meine Änderungen“ die %Ln älteste Änderung.</numerusform>
            <numerusform>Um Platz für diese Änderung zu schaffen, vergisst „Meine Änderungen“ die %Ln ältesten Änderungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>If the deleted keys take more than %1, “What I changed” forgets its oldest changes.</source>
        <translation>Belegen die gelöschten Schlüssel mehr als %1, vergisst „Meine Änderungen“ die ältesten Änderungen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::Undoer</name>
    <message>
        <source>There is no write to undo.</source>
        <translation>Es gibt nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>Keys are still being written.</source>
        <translation>Es werden noch Schlüssel geschrieben.</translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not known.</source>
        <translation>Das lässt sich nicht rückgängig machen: Die früheren Werte sind unbekannt.</translation>
    </message>
    <message>
        <source>No answer came, so it is not known whether it was undone. The undo is staged. Applying it is safe.</source>
        <translation>Keine Antwort, daher ist unbekannt, ob es rückgängig gemacht wurde. Das Rückgängigmachen ist vorgemerkt. Es anzuwenden ist sicher.</translation>
    </message>
    <message>
        <source>Nothing was written, and the undo is staged. %1</source>
        <translation>Nichts wurde geschrieben, die Rücknahme ist vorgemerkt. %1</translation>
    </message>
    <message>
        <source>The lease of the key has ended.</source>
        <translation>Die Lease des Schlüssels ist beendet.</translation>
    </message>
    <message>
        <source>The key has changed meanwhile.</source>
        <translation>Der Schlüssel wurde inzwischen geändert.</translation>
    </message>
    <message numerus="yes">
        <source>The undo is staged: %Ln change(s). Nothing is written until you apply.</source>
        <translation>
            <numerusform>Die Rücknahme ist vorgemerkt: %Ln Änderung. Geschrieben wird erst beim Anwenden.</numerusform>
            <numerusform>Die Rücknahme ist vorgemerkt: %Ln Änderungen. Geschrieben wird erst beim Anwenden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was staged.</source>
        <translation>Nichts wurde vorgemerkt.</translation>
    </message>
    <message>
        <source>Apply also writes what was staged before.</source>
        <translation>„Anwenden“ schreibt auch, was zuvor vorgemerkt wurde.</translation>
    </message>
    <message>
        <source>The keys are being read, to find out what was written.</source>
        <translation>Die Schlüssel werden gelesen, um festzustellen, was geschrieben wurde.</translation>
    </message>
    <message>
        <source>The lease that this change gave its keys is not known. Keys that exist keep the lease they have.</source>
        <translation>Es ist unbekannt, welche Lease diese Änderung ihren Schlüsseln gab. Vorhandene Schlüssel behalten ihre Lease.</translation>
    </message>
    <message>
        <source>Keys of locks are not created again, because nobody would release them.</source>
        <translation>Schlüssel von Sperren werden nicht wieder angelegt, weil niemand sie freigeben würde.</translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) with a staged change. Apply or discard what is staged first.</source>
        <translation>
            <numerusform>%Ln Schlüssel mit vorgemerkter Änderung ausgelassen. Wenden Sie das Vorgemerkte zuerst an oder verwerfen Sie es.</numerusform>
            <numerusform>%Ln Schlüssel mit vorgemerkter Änderung ausgelassen. Wenden Sie das Vorgemerkte zuerst an oder verwerfen Sie es.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) whose former value is not known.</source>
        <translation>
            <numerusform>%Ln Schlüssel ausgelassen, dessen früherer Wert unbekannt ist.</numerusform>
            <numerusform>%Ln Schlüssel ausgelassen, deren frühere Werte unbekannt sind.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageBar</name>
    <message>
        <source>Parts of the database file</source>
        <translation>Teile der Datenbankdatei</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Quota %1</source>
        <translation>Quota %1</translation>
    </message>
    <message>
        <source>Quota not known</source>
        <translation>Quota unbekannt</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>noch %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageBreakdown</name>
    <message>
        <source>Filter by key or field</source>
        <translation>Nach Schlüssel oder Feld filtern</translation>
    </message>
    <message>
        <source>Filter Rows</source>
        <translation>Zeilen filtern</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Belegung</translation>
    </message>
    <message>
        <source>Press Enter to filter.</source>
        <translation>Die Eingabetaste startet den Filter.</translation>
    </message>
    <message>
        <source>The rows change when all keys are read.</source>
        <translation>Die Zeilen ändern sich, sobald alle Schlüssel gelesen sind.</translation>
    </message>
    <message>
        <source>The rows are still those of the choice before.</source>
        <translation>Die Zeilen gehören noch zur vorigen Auswahl.</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>There are no keys, and no old revisions.</source>
        <translation>Es gibt keine Schlüssel und keine alten Revisionen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageGains</name>
    <message>
        <source>Compact…</source>
        <translation>Kompaktieren…</translation>
    </message>
    <message>
        <source>Defragment…</source>
        <translation>Defragmentieren…</translation>
    </message>
    <message>
        <source>Revision to compact to</source>
        <translation>Revision, bis zu der kompaktiert wird</translation>
    </message>
    <message>
        <source>to revision</source>
        <translation>bis Revision</translation>
    </message>
    <message>
        <source>Stop the writer first, or it is full again in about %1.</source>
        <translation>Stoppen Sie erst den Schreiber, sonst ist sie in etwa %1 wieder voll.</translation>
    </message>
    <message>
        <source>Enter a revision from %1 to %2.</source>
        <translation>Geben Sie eine Revision von %1 bis %2 ein.</translation>
    </message>
    <message>
        <source>What another compaction frees is not known.</source>
        <translation>Was eine weitere Kompaktierung freigibt, ist nicht bekannt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageGroupBar</name>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>Field or fact to group by</source>
        <translation>Feld oder Eigenschaft zum Gruppieren</translation>
    </message>
    <message>
        <source>The newest manager in the managedFields of an object</source>
        <translation>Der neueste Manager in den managedFields eines Objekts</translation>
    </message>
    <message>
        <source>etcd does not say who writes, and no object here has managedFields.</source>
        <translation>etcd sagt nicht, wer schreibt, und kein Objekt hier hat managedFields.</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>Andere</translation>
    </message>
    <message>
        <source>Level %1, such as “%2”</source>
        <translation>Ebene %1, etwa „%2“</translation>
    </message>
    <message>
        <source>Field or Fact…</source>
        <translation>Feld oder Eigenschaft…</translation>
    </message>
    <message>
        <source>Type a field such as metadata.name, or a fact such as @lease.</source>
        <translation>Geben Sie ein Feld wie metadata.name oder eine Eigenschaft wie @lease ein.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageHead</name>
    <message>
        <source>More actions for Usage</source>
        <translation>Weitere Aktionen für die Belegung</translation>
    </message>
    <message>
        <source>Exact at r %1</source>
        <translation>Genau bei r %1</translation>
    </message>
    <message>
        <source>Sizes are estimated</source>
        <translation>Größen geschätzt</translation>
    </message>
    <message>
        <source>Read at %1.</source>
        <translation>Gelesen: %1.</translation>
    </message>
    <message>
        <source>Estimated at %1, from the number of versions and the present size of each key.</source>
        <translation>Geschätzt: %1, aus der Zahl der Versionen und der jetzigen Größe jedes Schlüssels.</translation>
    </message>
    <message>
        <source>Finding out what fills the database…</source>
        <translation>Was die Datenbank füllt, wird ermittelt…</translation>
    </message>
    <message>
        <source>What fills the database is not known.</source>
        <translation>Was die Datenbank füllt, ist unbekannt.</translation>
    </message>
    <message>
        <source>Estimating, keys read: %1</source>
        <translation>Schätzung, gelesene Schlüssel: %1</translation>
    </message>
    <message>
        <source>Receiving the snapshot: %1</source>
        <translation>Snapshot wird empfangen: %1</translation>
    </message>
    <message>
        <source>Reading the snapshot…</source>
        <translation>Snapshot wird gelesen…</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageMapCaption</name>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>current</source>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>old</source>
        <translation>alt</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>overhead</source>
        <translation>Overhead</translation>
    </message>
    <message>
        <source>Space in %1</source>
        <translation>Platz in %1</translation>
    </message>
    <message>
        <source>Space of all rows</source>
        <translation>Platz aller Zeilen</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageRowActions</name>
    <message>
        <source>Usage</source>
        <translation>Belegung</translation>
    </message>
    <message>
        <source>Show Keys</source>
        <translation>Schlüssel zeigen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>Watch</translation>
    </message>
    <message>
        <source>Copy Name</source>
        <translation>Namen kopieren</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>Schlüssel öffnen</translation>
    </message>
    <message>
        <source>No row is selected.</source>
        <translation>Keine Zeile ist ausgewählt.</translation>
    </message>
    <message>
        <source>No query finds exactly this group. Open the group, and choose one of its keys.</source>
        <translation>Keine Abfrage findet genau diese Gruppe. Öffnen Sie die Gruppe und wählen Sie einen ihrer Schlüssel.</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>In einem Snapshot ändert sich nichts.</translation>
    </message>
    <message>
        <source>This row has no name.</source>
        <translation>Diese Zeile hat keinen Namen.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageSummary</name>
    <message>
        <source>No member tells the size of its database file.</source>
        <translation>Kein Member nennt die Größe seiner Datenbankdatei.</translation>
    </message>
    <message>
        <source>Database file %1</source>
        <translation>Datenbankdatei %1</translation>
    </message>
    <message>
        <source>on %1, which has the largest</source>
        <translation>auf %1, der die größte hat</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>auf %1</translation>
    </message>
    <message>
        <source>Full in about %1 at %2/s</source>
        <translation>Voll in etwa %1 bei %2/s</translation>
    </message>
    <message>
        <source>Reading was stopped. These are the figures from before.</source>
        <translation>Das Lesen wurde gestoppt. Dies sind die Zahlen von vorher.</translation>
    </message>
    <message>
        <source>Reading was stopped.</source>
        <translation>Das Lesen wurde gestoppt.</translation>
    </message>
    <message>
        <source>These figures are from %1. The history was compacted since.</source>
        <translation>Diese Zahlen sind von %1. Seitdem wurde der Verlauf kompaktiert.</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>These figures are from %1. The file has %2 now, of which %3 are in use.</source>
        <translation>Diese Zahlen sind von %1. Die Datei hat jetzt %2, davon sind %3 belegt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageTable</name>
    <message>
        <source>Space and writes</source>
        <translation>Platz und Schreibvorgänge</translation>
    </message>
    <message>
        <source>&amp;Sort By</source>
        <translation>&amp;Sortieren nach</translation>
    </message>
    <message>
        <source>Total size</source>
        <translation>Gesamtgröße</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageTreemap</name>
    <message>
        <source>Map of the space</source>
        <translation>Karte des Platzes</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageWorkspace</name>
    <message>
        <source>&amp;Measure Exactly…</source>
        <translation>Genau &amp;messen…</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>&amp;Aktualisieren</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Stopp</translation>
    </message>
    <message>
        <source>Select the &amp;Largest</source>
        <translation>&amp;Größten auswählen</translation>
    </message>
    <message>
        <source>The tab is not connected.</source>
        <translation>Der Tab ist nicht verbunden.</translation>
    </message>
    <message>
        <source>The database is being measured.</source>
        <translation>Die Datenbank wird gerade gemessen.</translation>
    </message>
    <message>
        <source>The figures of a snapshot are exact.</source>
        <translation>Die Zahlen eines Snapshots sind genau.</translation>
    </message>
    <message>
        <source>This needs the role root. Sign in as a user who has it.</source>
        <translation>Dazu ist die Rolle root nötig. Melden Sie sich als Benutzer mit dieser Rolle an.</translation>
    </message>
    <message>
        <source>Nothing is being read.</source>
        <translation>Es wird nichts gelesen.</translation>
    </message>
    <message>
        <source>No key or folder is known to take a third of the file.</source>
        <translation>Von keinem Schlüssel oder Ordner ist bekannt, dass er ein Drittel der Datei belegt.</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Belegung</translation>
    </message>
    <message>
        <source>The v2 API keeps its keys in memory. It has no database file, no old revisions and no quota.</source>
        <translation>Die v2-API hält ihre Schlüssel im Arbeitsspeicher. Sie hat keine Datenbankdatei, keine alten Revisionen und keine Quota.</translation>
    </message>
    <message>
        <source>The database was not measured. %1</source>
        <translation>Die Datenbank wurde nicht gemessen. %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueBar</name>
    <message>
        <source>Reads the value in another format. No byte is changed.</source>
        <translation>Liest den Wert in einem anderen Format. Kein Byte wird geändert.</translation>
    </message>
    <message>
        <source>More actions for the value</source>
        <translation>Weitere Aktionen für den Wert</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueChangeView</name>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>No value</source>
        <translation>Kein Wert</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueEditor</name>
    <message>
        <source>Value as text</source>
        <translation>Wert als Text</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>detected: %1</source>
        <translation>erkannt: %1</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>chosen: %1</source>
        <translation>gewählt: %1</translation>
    </message>
    <message>
        <source>Value as formatted %1</source>
        <translation>Wert als formatiertes %1</translation>
    </message>
    <message>
        <source>formatting…</source>
        <translation>wird formatiert…</translation>
    </message>
    <message>
        <source>loading %1 %</source>
        <translation>lädt %1 %</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Bild</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFiles</name>
    <message>
        <source>Load Value from File</source>
        <translation>Wert aus Datei laden</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 is not a file.</source>
        <translation>Nichts geladen: %1 ist keine Datei.</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 could not be read. %2</source>
        <translation>Nichts geladen: %1 war nicht lesbar. %2</translation>
    </message>
    <message>
        <source>Nothing was loaded: the value is being saved. Try again in a moment.</source>
        <translation>Nichts geladen: Der Wert wird gerade gespeichert. Versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>%1 is identical to the current value.</source>
        <translation>%1 ist mit dem aktuellen Wert identisch.</translation>
    </message>
    <message>
        <source>Loaded %1 (%2). Not saved to the cluster yet.</source>
        <translation>%1 geladen (%2). Noch nicht im Cluster gespeichert.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Save Value to File</source>
        <translation>Wert in Datei speichern</translation>
    </message>
    <message>
        <source>Saved to %1: %2.</source>
        <translation>In %1 gespeichert: %2.</translation>
    </message>
    <message>
        <source>The value could not be saved to %1. %2</source>
        <translation>Der Wert ließ sich nicht in %1 speichern. %2</translation>
    </message>
    <message>
        <source>Loading %1…</source>
        <translation>Lädt %1…</translation>
    </message>
    <message>
        <source>Loading %1: %2 of %3</source>
        <translation>Lädt %1: %2 von %3</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 is too large. %2</source>
        <translation>Nichts geladen: %1 ist zu groß. %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFinder</name>
    <message>
        <source>Find in value</source>
        <translation>Im Wert suchen</translation>
    </message>
    <message>
        <source>Find text or bytes (\x00 to \xff)</source>
        <translation>Text oder Bytes suchen (\x00 bis \xff)</translation>
    </message>
    <message>
        <source>No match</source>
        <translation>Kein Treffer</translation>
    </message>
    <message>
        <source>%1+</source>
        <translation>%1+</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueNote</name>
    <message>
        <source>Read-only: the Kubernetes API server owns this object. An edit here bypasses its checks.</source>
        <translation>Schreibgeschützt: Dieses Objekt gehört dem Kubernetes-API-Server. Eine Änderung hier umgeht seine Prüfungen.</translation>
    </message>
    <message>
        <source>Edit Anyway</source>
        <translation>Trotzdem ändern</translation>
    </message>
    <message>
        <source>Without a schema, the types of the fields are guessed, and they cannot be edited.</source>
        <translation>Ohne Schema werden die Feldtypen geraten, und die Felder lassen sich nicht bearbeiten.</translation>
    </message>
    <message>
        <source>Edit as Hex</source>
        <translation>Als Hex ändern</translation>
    </message>
    <message>
        <source>Save to File…</source>
        <translation>In Datei speichern…</translation>
    </message>
    <message>
        <source>%1 The original text is shown.</source>
        <translation>%1 Der Originaltext wird angezeigt.</translation>
    </message>
    <message>
        <source>Go to Error</source>
        <translation>Zum Fehler</translation>
    </message>
    <message>
        <source>Byte %1 is not UTF-8, so this value cannot be edited as text.</source>
        <translation>Byte %1 ist kein UTF-8, daher lässt sich dieser Wert nicht als Text bearbeiten.</translation>
    </message>
    <message>
        <source>Byte %1 starts a special character, so this value cannot be edited as text.</source>
        <translation>Bei Byte %1 beginnt ein Sonderzeichen, daher lässt sich dieser Wert nicht als Text bearbeiten.</translation>
    </message>
    <message>
        <source>The value is still loading. You can edit it once everything is here.</source>
        <translation>Der Wert lädt noch. Sie können ihn bearbeiten, sobald alles da ist.</translation>
    </message>
    <message>
        <source>The line endings of the pasted text were changed to match the value.</source>
        <translation>Die Zeilenenden des eingefügten Texts wurden an den Wert angepasst.</translation>
    </message>
    <message>
        <source>This value mixes line endings. Each line keeps its own, and Enter repeats that of the current line.</source>
        <translation>Dieser Wert mischt Zeilenenden. Jede Zeile behält ihres; eine neue erhält das der aktuellen Zeile.</translation>
    </message>
    <message>
        <source>This value is not UTF-8. It may be text in %1.</source>
        <translation>Kein UTF-8. Vielleicht Text in %1.</translation>
    </message>
    <message>
        <source>Read as %1</source>
        <translation>Als %1</translation>
    </message>
    <message>
        <source>Other Set…</source>
        <translation>Anderer…</translation>
    </message>
    <message>
        <source>Character Set…</source>
        <translation>Zeichensatz…</translation>
    </message>
    <message>
        <source>It has %1 lines; the limit is %2.</source>
        <translation>Er hat %1 Zeilen; das Limit ist %2.</translation>
    </message>
    <message>
        <source>This text is too large to edit, and only its beginning is shown. %1</source>
        <translation>Dieser Text ist zu groß zum Bearbeiten; nur sein Anfang wird gezeigt. %1</translation>
    </message>
    <message>
        <source>The text is too large to paste. %1 Load the value from a file instead.</source>
        <translation>Der Text ist zu groß zum Einfügen. %1 Laden Sie den Wert stattdessen aus einer Datei.</translation>
    </message>
    <message>
        <source>Not pasted: with this text, the value is too large to edit. %1</source>
        <translation>Nicht eingefügt: Mit diesem Text ist der Wert zu groß zum Bearbeiten. %1</translation>
    </message>
    <message>
        <source>%1 What can be read is shown.</source>
        <translation>%1 Angezeigt wird, was sich lesen lässt.</translation>
    </message>
</context>
<context>
    <name>etcdscope::VerbSource</name>
    <message>
        <source>Unpacking the snapshot: %1%</source>
        <translation>Snapshot wird entpackt: %1 %</translation>
    </message>
    <message>
        <source>Reading the snapshot: %1%</source>
        <translation>Snapshot wird gelesen: %1 %</translation>
    </message>
    <message>
        <source>No endpoints were found in DNS: %1</source>
        <translation>Im DNS wurden keine Endpunkte gefunden: %1</translation>
    </message>
    <message>
        <source>The connection is not valid: %1</source>
        <translation>Die Verbindung ist ungültig: %1</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindet…</translation>
    </message>
    <message>
        <source>The v2 API keeps no older revisions, so --rev cannot be used.</source>
        <translation>Die v2-API bewahrt keine älteren Revisionen auf, daher geht --rev nicht.</translation>
    </message>
    <message>
        <source>This connection is limited to %1.</source>
        <translation>Diese Verbindung ist auf %1 beschränkt.</translation>
    </message>
    <message>
        <source>This user may only read %1. Other keys are left out.</source>
        <translation>Dieser Benutzer darf nur %1 lesen. Andere Schlüssel werden ausgelassen.</translation>
    </message>
    <message>
        <source>The cluster also has the v2 API. Its keys are only read with --api v2.</source>
        <translation>Der Cluster hat auch die v2-API. Deren Schlüssel werden nur mit --api v2 gelesen.</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”.</source>
        <translation>Die v2-API listet keine Namen auf, die mit „_“ beginnen.</translation>
    </message>
    <message>
        <source>Give its authority with --cacert.</source>
        <translation>Geben Sie die Zertifizierungsstelle mit --cacert an.</translation>
    </message>
    <message>
        <source>Give one with --cert and --key.</source>
        <translation>Geben Sie eines mit --cert und --key an.</translation>
    </message>
    <message>
        <source>Sign in with --user.</source>
        <translation>Melden Sie sich mit --user an.</translation>
    </message>
    <message>
        <source>%1 is damaged or has changed: its checksum does not fit. The result may be wrong.</source>
        <translation>%1 ist beschädigt oder wurde geändert: Die Prüfsumme passt nicht. Das Ergebnis kann falsch sein.</translation>
    </message>
    <message>
        <source>ssh has a question, but there is no terminal to ask on.</source>
        <translation>ssh hat eine Frage, aber es gibt kein Terminal zum Nachfragen.</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet. The newest is %2.</source>
        <translation>Revision %1 gibt es noch nicht. Die neueste ist %2.</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted. The oldest that is left is %2.</source>
        <translation>Revision %1 wurde kompaktiert. Die älteste verbliebene ist %2.</translation>
    </message>
    <message>
        <source>The password is wrong, or there is no user “%1”.</source>
        <translation>Das Passwort ist falsch, oder es gibt keinen Benutzer „%1“.</translation>
    </message>
    <message>
        <source>The user “%1” may not read any keys.</source>
        <translation>Der Benutzer „%1“ darf keine Schlüssel lesen.</translation>
    </message>
    <message>
        <source>The user “%1” may not read %2, only %3.</source>
        <translation>Der Benutzer „%1“ darf %2 nicht lesen, nur %3.</translation>
    </message>
    <message>
        <source>The user “%1” may not read all keys. Choose some with --prefix.</source>
        <translation>Der Benutzer „%1“ darf nicht alle Schlüssel lesen. Wählen Sie einige mit --prefix.</translation>
    </message>
    <message>
        <source>The user “%1” may not read all of %2.</source>
        <translation>Der Benutzer „%1“ darf nicht alles in %2 lesen.</translation>
    </message>
    <message>
        <source>This needs the v3 API. The keys of v2 are not in the database file.</source>
        <translation>Das braucht die v3-API. Die Schlüssel von v2 liegen nicht in der Datenbankdatei.</translation>
    </message>
</context>
<context>
    <name>etcdscope::VersionSlider</name>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 weg</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>kept here</source>
        <translation>hier bewahrt</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>%1 later</source>
        <translation>%1 spätere</translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>%1 frühere</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchSheet</name>
    <message>
        <source>Ke&amp;y</source>
        <translation>Sch&amp;lüssel</translation>
    </message>
    <message>
        <source>empty = all keys</source>
        <translation>leer = alle Schlüssel</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>&amp;Umfang</translation>
    </message>
    <message>
        <source>A range from this key</source>
        <translation>Ein Bereich ab diesem Schlüssel</translation>
    </message>
    <message>
        <source>empty = no end</source>
        <translation>leer = ohne Ende</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Event&amp;s</source>
        <translation>E&amp;reignisse</translation>
    </message>
    <message>
        <source>Puts and deletes</source>
        <translation>Puts und Löschungen</translation>
    </message>
    <message>
        <source>Only puts</source>
        <translation>Nur Puts</translation>
    </message>
    <message>
        <source>Only deletes</source>
        <translation>Nur Löschungen</translation>
    </message>
    <message>
        <source>&amp;Time-out</source>
        <translation>&amp;Timeout</translation>
    </message>
    <message>
        <source>&amp;Notify me on the desktop</source>
        <translation>Auf dem Desktop be&amp;nachrichtigen</translation>
    </message>
    <message>
        <source>New watch</source>
        <translation>Neuer Watch</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>Beobachten</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>Geben Sie einen Schlüssel ein.</translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation>Das Ende eines Bereichs muss nach seinem ersten Schlüssel kommen.</translation>
    </message>
    <message>
        <source>Enter a time-out such as “30 s” or “2 h”, of at most 24 days.</source>
        <translation>Geben Sie einen Timeout wie „30 s“ oder „2 h“ ein, höchstens 24 Tage.</translation>
    </message>
    <message>
        <source>It is not known yet how far back the history goes.</source>
        <translation>Noch ist unbekannt, wie weit der Verlauf zurückreicht.</translation>
    </message>
    <message>
        <source>The cluster no longer has the changes before %1.</source>
        <translation>Der Cluster hat die Änderungen vor %1 nicht mehr.</translation>
    </message>
    <message>
        <source>%1 is far in the future. The watch would be silent until then.</source>
        <translation>%1 liegt weit in der Zukunft. Bis dahin bliebe der Watch stumm.</translation>
    </message>
    <message>
        <source>%1 is in the future. The watch is silent until then.</source>
        <translation>%1 liegt in der Zukunft. Bis dahin bleibt der Watch stumm.</translation>
    </message>
    <message>
        <source>You may read only some of these keys. Each readable range gets its own watch.</source>
        <translation>Sie dürfen nur einige dieser Schlüssel lesen. Jeder lesbare Bereich bekommt einen eigenen Watch.</translation>
    </message>
    <message>
        <source>All keys with this prefix</source>
        <translation>Alle Schlüssel mit diesem Präfix</translation>
    </message>
    <message>
        <source>Only this key</source>
        <translation>Nur dieser Schlüssel</translation>
    </message>
    <message>
        <source>En&amp;d (excluded)</source>
        <translation>Ende (exklusi&amp;v)</translation>
    </message>
    <message>
        <source>Sta&amp;rt at</source>
        <translation>St&amp;art bei</translation>
    </message>
    <message>
        <source>none, or such as 30 s</source>
        <translation>keiner, oder z. B. 30 s</translation>
    </message>
    <message>
        <source>St&amp;op after the first change</source>
        <translation>Nach der &amp;ersten Änderung beenden</translation>
    </message>
    <message>
        <source>A watch can start at any revision from %1 to %2.</source>
        <translation>Ein Watch kann bei jeder Revision von %1 bis %2 starten.</translation>
    </message>
    <message>
        <source>A watch can start at any index from %1 to %2. The v2 API keeps its last 1,000 events.</source>
        <translation>Ein Watch kann bei jedem Index von %1 bis %2 starten. Die v2-API behält ihre letzten 1.000 Ereignisse.</translation>
    </message>
    <message>
        <source>Start at 1 or later, or leave the field empty to start now.</source>
        <translation>Starten Sie bei 1 oder später, oder lassen Sie das Feld leer, um jetzt zu starten.</translation>
    </message>
    <message>
        <source>The server has to read all %1 revisions since then. That can hold up other clients&apos; writes for seconds. For one key, use History instead.</source>
        <translation>Der Server muss alle %1 Revisionen seitdem lesen. Das kann andere Clients sekundenlang beim Schreiben aufhalten. Nutzen Sie für einen einzelnen Schlüssel „Verlauf“.</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>none, or such as status = down</source>
        <translation>keine, oder etwa status = down</translation>
    </message>
    <message>
        <source>&amp;Query</source>
        <translation>Abfra&amp;ge</translation>
    </message>
    <message>
        <source>Only keys that match before or after a change: %1.</source>
        <translation>Nur Schlüssel, die vor oder nach einer Änderung passen: %1.</translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchWorkspace</name>
    <message>
        <source>Watches</source>
        <translation>Watches</translation>
    </message>
    <message>
        <source>All watches</source>
        <translation>Alle Watches</translation>
    </message>
    <message>
        <source>&amp;New Watch…</source>
        <translation>&amp;Neuer Watch…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pause</translation>
    </message>
    <message>
        <source>Notify &amp;Me</source>
        <translation>Benachr&amp;ichtigen</translation>
    </message>
    <message>
        <source>Remo&amp;ve</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Record…</source>
        <translation>Auf&amp;zeichnen…</translation>
    </message>
    <message>
        <source>&amp;Open Recording…</source>
        <translation>Aufzeichnung ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation>&amp;Leeren</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Open in &amp;Keys</source>
        <translation>In „&amp;Schlüssel“ öffnen</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>&amp;Verlauf</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>S&amp;uchen</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>Weitere Aktionen für die Liste</translation>
    </message>
    <message>
        <source>More actions for the event</source>
        <translation>Weitere Aktionen für das Ereignis</translation>
    </message>
    <message>
        <source>Record Events, with Their Values</source>
        <translation>Ereignisse samt Werten aufzeichnen</translation>
    </message>
    <message>
        <source>Open Recording</source>
        <translation>Aufzeichnung öffnen</translation>
    </message>
    <message numerus="yes">
        <source>Recorded %Ln event(s) in %1.</source>
        <translation>
            <numerusform>%Ln Ereignis in %1 aufgezeichnet.</numerusform>
            <numerusform>%Ln Ereignisse in %1 aufgezeichnet.</numerusform>
        </translation>
    </message>
    <message>
        <source>The recording has stopped: %1. %2</source>
        <translation>Die Aufzeichnung wurde gestoppt: %1. %2</translation>
    </message>
    <message>
        <source>Nothing is watched</source>
        <translation>Nichts wird beobachtet</translation>
    </message>
    <message>
        <source>No events</source>
        <translation>Keine Ereignisse</translation>
    </message>
    <message numerus="yes">
        <source>Recording all watches in %1: %Ln event(s)</source>
        <translation>
            <numerusform>Alle Watches werden in %1 aufgezeichnet: %Ln Ereignis</numerusform>
            <numerusform>Alle Watches werden in %1 aufgezeichnet: %Ln Ereignisse</numerusform>
        </translation>
    </message>
    <message>
        <source>Stop &amp;Recording</source>
        <translation>Auf&amp;zeichnung stoppen</translation>
    </message>
    <message>
        <source>Re&amp;sume</source>
        <translation>F&amp;ortsetzen</translation>
    </message>
    <message>
        <source>No watch is selected.</source>
        <translation>Kein Watch ist ausgewählt.</translation>
    </message>
    <message>
        <source>No change is selected.</source>
        <translation>Keine Änderung ist ausgewählt.</translation>
    </message>
    <message>
        <source>A directory has no history.</source>
        <translation>Ein Verzeichnis hat keinen Verlauf.</translation>
    </message>
    <message>
        <source>A recording may be of another cluster.</source>
        <translation>Eine Aufzeichnung kann von einem anderen Cluster stammen.</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation>Die v2-API bewahrt keine alten Werte auf.</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>Watch</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot. History and Time Travel show its past.</source>
        <translation>In einem Snapshot ändert sich nichts. „Verlauf“ und „Zeitreise“ zeigen seine Vergangenheit.</translation>
    </message>
    <message>
        <source>Keys &amp;at This Revision</source>
        <translation>Schlüssel bei dieser &amp;Revision</translation>
    </message>
    <message>
        <source>This tab was reopened at %1. Changes made while it was closed were not watched.</source>
        <translation>Dieser Tab ist seit %1 wieder offen. Änderungen, während er geschlossen war, wurden nicht beobachtet.</translation>
    </message>
    <message>
        <source>Click New Watch…, or select a key or folder in Keys and choose Watch This.</source>
        <translation>Klicken Sie auf „Neuer Watch…“, oder wählen Sie bei einem Schlüssel oder Ordner „Beobachten“.</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkOffer</name>
    <message>
        <source>Work from another connection is kept for a cluster with this id.</source>
        <translation>Für einen Cluster mit dieser ID ist Arbeit aus einer anderen Verbindung gesichert.</translation>
    </message>
    <message>
        <source>Work from “%1” is kept for a cluster with this id.</source>
        <translation>Für einen Cluster mit dieser ID ist Arbeit aus „%1“ gesichert.</translation>
    </message>
    <message>
        <source>Unsaved edits: %1, staged changes: %2, entries in “What I changed”: %3. Take it over if this is the same cluster. That writes nothing.</source>
        <translation>Ungespeicherte Änderungen: %1, vorgemerkte Änderungen: %2, Einträge in „Meine Änderungen“: %3. Übernehmen Sie sie, wenn dies derselbe Cluster ist. Dabei wird nichts geschrieben.</translation>
    </message>
    <message>
        <source>“What I changed” has no room for both, and would forget its oldest changes.</source>
        <translation>„Meine Änderungen“ hat nicht Platz für beides und würde die ältesten Änderungen vergessen.</translation>
    </message>
    <message>
        <source>Take It Over</source>
        <translation>Übernehmen</translation>
    </message>
    <message>
        <source>It Is Another Cluster</source>
        <translation>Das ist ein anderer Cluster</translation>
    </message>
    <message>
        <source>That work is open in another tab or window now.</source>
        <translation>Diese Arbeit ist jetzt in einem anderen Tab oder Fenster geöffnet.</translation>
    </message>
    <message>
        <source>A part of the work was taken over. The rest stays on disk, because this tab has other edits of the same keys, or no room for the former values.</source>
        <translation>Ein Teil der Arbeit wurde übernommen. Der Rest bleibt auf der Festplatte, weil dieser Tab andere Bearbeitungen derselben Schlüssel oder keinen Platz für die früheren Werte hat.</translation>
    </message>
    <message>
        <source>The work was taken over. Nothing was written to the cluster.</source>
        <translation>Die Arbeit wurde übernommen. In den Cluster wurde nichts geschrieben.</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkShelf</name>
    <message>
        <source>Unsaved Edits</source>
        <translation>Ungespeicherte Änderungen</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) from an earlier session with %1 found.</source>
        <translation>
            <numerusform>%n ungespeicherte Änderung aus einer früheren Sitzung mit %1 gefunden.</numerusform>
            <numerusform>%n ungespeicherte Änderungen aus einer früheren Sitzung mit %1 gefunden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Decide Later</source>
        <translation>Später entscheiden</translation>
    </message>
    <message>
        <source>This connection is already open in another tab or window. Unsaved edits in this tab are not kept on disk.</source>
        <translation>Diese Verbindung ist schon in einem anderen Tab oder Fenster offen. Ungespeicherte Änderungen dieses Tabs werden nicht auf der Festplatte gesichert.</translation>
    </message>
    <message>
        <source>Unsaved edits in this tab are now kept on disk.</source>
        <translation>Ungespeicherte Änderungen dieses Tabs werden jetzt auf der Festplatte gesichert.</translation>
    </message>
    <message>
        <source>Your choice could not be saved to disk. It lasts until this tab is closed.</source>
        <translation>Ihre Wahl ließ sich nicht auf der Festplatte speichern. Sie gilt, bis dieser Tab geschlossen wird.</translation>
    </message>
    <message>
        <source>A change was interrupted last time. For some keys it is not known whether they were written. Their former values are in “What I changed”.</source>
        <translation>Beim letzten Mal wurde eine Änderung unterbrochen. Bei einigen Schlüsseln ist unbekannt, ob sie geschrieben wurden. Ihre früheren Werte stehen in „Meine Änderungen“.</translation>
    </message>
    <message>
        <source>A change was interrupted last time. A check of its keys found nothing to undo.</source>
        <translation>Beim letzten Mal wurde eine Änderung unterbrochen. Die Prüfung ihrer Schlüssel ergab nichts, was rückgängig zu machen wäre.</translation>
    </message>
    <message>
        <source>A change was interrupted last time. What it wrote can be undone in “What I changed”.</source>
        <translation>Beim letzten Mal wurde eine Änderung unterbrochen. Was sie geschrieben hat, lässt sich unter „Meine Änderungen“ rückgängig machen.</translation>
    </message>
    <message>
        <source>%1

This session does not keep edits on disk. Continue editing to save them to the cluster, or discard them.</source>
        <translation>%1

Diese Sitzung speichert Änderungen nicht auf der Festplatte. Bearbeiten Sie sie weiter, um sie im Cluster zu speichern, oder verwerfen Sie sie.</translation>
    </message>
    <message>
        <source>Continue Editing</source>
        <translation>Weiter bearbeiten</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) from last time: %1</source>
        <translation>
            <numerusform>%n ungespeicherte Änderung vom letzten Mal: %1</numerusform>
            <numerusform>%n ungespeicherte Änderungen vom letzten Mal: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Unsaved edits cannot be kept on disk or read from there. Save them to the cluster before you close this window.</source>
        <translation>Ungespeicherte Änderungen lassen sich nicht auf der Festplatte ablegen oder von dort lesen. Speichern Sie sie im Cluster, bevor Sie dieses Fenster schließen.</translation>
    </message>
    <message>
        <source>The old values could not be kept on disk. The change went ahead, but Undo may only work until you close this tab.</source>
        <translation>Die alten Werte ließen sich nicht auf der Festplatte ablegen. Die Änderung lief weiter, aber „Rückgängig“ geht vielleicht nur, bis Sie diesen Tab schließen.</translation>
    </message>
    <message>
        <source>Earlier work on disk has the values of Secrets. If you remove them, those edits and their undo last until this tab is closed.</source>
        <translation>Frühere Arbeit auf der Festplatte enthält Werte von Secrets. Wenn Sie sie entfernen, bleiben diese Änderungen und ihr Rückgängig-Verlauf, bis Sie diesen Tab schließen.</translation>
    </message>
    <message>
        <source>Remove from Disk</source>
        <translation>Von der Festplatte entfernen</translation>
    </message>
    <message>
        <source>The values of unencrypted Secrets are not kept on disk. Their staged changes and their undo last until this tab is closed. Encrypted Secrets are kept as cipher text.</source>
        <translation>Die Werte unverschlüsselter Secrets werden nicht auf der Festplatte behalten. Ihre vorgemerkten Änderungen und ihr Rückgängig-Verlauf bleiben, bis Sie diesen Tab schließen. Verschlüsselte Secrets werden verschlüsselt behalten.</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkspaceRail</name>
    <message>
        <source>Workspaces</source>
        <translation>Arbeitsbereiche</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation>%1
Nicht verfügbar: %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::WriteTarget</name>
    <message>
        <source>v2 keys</source>
        <translation>v2-Schlüssel</translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation>v3-Schlüssel</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>cluster, API, endpoint and environment</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between endpoint and environment</comment>
        <translation>, </translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation>Diese Sitzung ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>%1 (v2)</source>
        <translation>%1 (v2)</translation>
    </message>
</context>
</TS>
