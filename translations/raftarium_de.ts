<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>Cluster</name>
    <message>
        <source>There is no node %1 in this cluster.</source>
        <translation>In diesem Cluster gibt es keinen Knoten %1.</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 ist ausgefallen.</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 ist angehalten.</translation>
    </message>
    <message>
        <source>%1 is not paused.</source>
        <translation>%1 ist nicht angehalten.</translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>Kein Knoten läuft.</translation>
    </message>
    <message>
        <source>There is no link from %1 to itself.</source>
        <translation>Von %1 zu sich selbst gibt es keine Verbindung.</translation>
    </message>
    <message>
        <source>There is nothing to append.</source>
        <translation>Es gibt nichts anzuhängen.</translation>
    </message>
    <message>
        <source>That packet is not held.</source>
        <translation>Dieses Paket wird nicht zurückgehalten.</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>Event %1 (%2): recorded %3, replayed %4</source>
        <translation>Ereignis %1 (%2): aufgezeichnet %3, nachgespielt %4</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>der Cluster</translation>
    </message>
    <message>
        <source>The recording ends before event %1.</source>
        <translation>Die Aufzeichnung endet vor Ereignis %1.</translation>
    </message>
    <message>
        <source>%1 is already running.</source>
        <translation>%1 läuft bereits.</translation>
    </message>
    <message>
        <source>A node named %1 already exists.</source>
        <translation>Ein Knoten namens %1 existiert bereits.</translation>
    </message>
    <message>
        <source>%1 is still starting.</source>
        <translation>%1 startet noch.</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>Zurzeit gibt es keinen Leader.</translation>
    </message>
    <message>
        <source>The leader, %1, is not transferring leadership.</source>
        <translation>Beim Leader %1 läuft keine Übergabe.</translation>
    </message>
    <message>
        <source>%1 has no leader to forget.</source>
        <translation>%1 kennt keinen Leader, den er vergessen könnte.</translation>
    </message>
    <message>
        <source>%1 has applied no new entries, so there is nothing to snapshot.</source>
        <translation>%1 hat keine neuen Einträge angewendet; ein Snapshot ist unnötig.</translation>
    </message>
    <message>
        <source>“Minority” and “majority” can only be chosen during a partition.</source>
        <translation>„Minderheit“ und „Mehrheit“ sind nur während einer Partition wählbar.</translation>
    </message>
    <message>
        <source>No node matches “%1” right now.</source>
        <translation>Zurzeit passt kein Knoten zu „%1“.</translation>
    </message>
    <message>
        <source>“%1” matches several nodes, but this command takes only one.</source>
        <translation>„%1“ passt zu mehreren Knoten, der Befehl erlaubt aber nur einen.</translation>
    </message>
    <message>
        <source>There is no timer or limit named “%1”.</source>
        <translation>Es gibt keinen Timer und kein Limit namens „%1“.</translation>
    </message>
    <message>
        <source>A number of rounds (“times”) also needs a repeat interval (“every”).</source>
        <translation>Eine Rundenzahl („times“) braucht auch ein Intervall („every“).</translation>
    </message>
    <message>
        <source>The repeat interval must be between 1 ms and one hour.</source>
        <translation>Das Intervall muss zwischen 1 ms und einer Stunde liegen.</translation>
    </message>
    <message>
        <source>A repeating fault needs a duration (“for”) that is shorter than its interval (“every”).</source>
        <translation>Eine wiederholte Störung braucht eine Dauer („for“), die kürzer als ihr Intervall („every“) ist.</translation>
    </message>
    <message>
        <source>Fault %1 is not active.</source>
        <translation>Störung %1 ist nicht aktiv.</translation>
    </message>
    <message>
        <source>Use the command “kill” or “pause-node”, or give this fault a duration.</source>
        <translation>Verwenden Sie „kill“ oder „pause-node“, oder geben Sie der Störung eine Dauer.</translation>
    </message>
    <message>
        <source>A probability must be between 0% and 100%.</source>
        <translation>Eine Wahrscheinlichkeit muss zwischen 0 % und 100 % liegen.</translation>
    </message>
    <message>
        <source>That packet is no longer in flight.</source>
        <translation>Dieses Paket ist nicht mehr unterwegs.</translation>
    </message>
    <message>
        <source>That packet is too old. Only recent packets can be sent again.</source>
        <translation>Dieses Paket ist zu alt. Nur neuere Pakete lassen sich erneut senden.</translation>
    </message>
    <message>
        <source>A packet can be overtaken by 1 to %1 packets, and must wait between 1 µs and one hour.</source>
        <translation>Ein Paket kann von 1 bis %1 Paketen überholt werden und muss zwischen 1 µs und einer Stunde warten.</translation>
    </message>
    <message>
        <source>Client “%1” has too many commands waiting for its session to open.</source>
        <translation>Bei Client „%1“ warten zu viele Befehle auf das Öffnen der Sitzung.</translation>
    </message>
    <message>
        <source>A request can be retried at most %1 times.</source>
        <translation>Eine Anfrage lässt sich höchstens %1-mal wiederholen.</translation>
    </message>
    <message>
        <source>Client “%1” has no request %2 to retry.</source>
        <translation>Client „%1“ hat keine Anfrage %2 zum Wiederholen.</translation>
    </message>
    <message>
        <source>A stream can send between 0 and 100,000 entries per second.</source>
        <translation>Möglich sind 0 bis 100.000 Einträge pro Sekunde.</translation>
    </message>
    <message>
        <source>The rate must be between %1 and %2.</source>
        <translation>Die Rate muss zwischen %1 und %2 liegen.</translation>
    </message>
    <message>
        <source>Client “%1” is not waiting for a reply to request %2.</source>
        <translation>Client „%1“ wartet auf keine Antwort zu Anfrage %2.</translation>
    </message>
    <message>
        <source>An election timeout must be between 1 µs and one hour.</source>
        <translation>Ein Wahl-Timeout muss zwischen 1 µs und einer Stunde liegen.</translation>
    </message>
    <message>
        <source>The duration must be between 1 µs and one hour.</source>
        <translation>Die Dauer muss zwischen 1 µs und einer Stunde liegen.</translation>
    </message>
    <message>
        <source>A clock rate must be between 50% and 200%.</source>
        <translation>Das Uhrtempo muss zwischen 50 % und 200 % liegen.</translation>
    </message>
    <message>
        <source>A disk must be rolled back by at least one write.</source>
        <translation>Eine Festplatte muss um mindestens einen Schreibvorgang zurückgesetzt werden.</translation>
    </message>
    <message>
        <source>Only the last %1 writes of this disk can be rolled back.</source>
        <translation>Nur die letzten %1 Schreibvorgänge dieser Festplatte lassen sich zurücknehmen.</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database never writes part of a transaction.</source>
        <translation>Nur im Labor: Eine echte Datenbank schreibt Transaktionen nie teilweise.</translation>
    </message>
    <message>
        <source>Only in the Lab: a real disk cannot be made to lose durable writes.</source>
        <translation>Nur im Labor: Bei einer echten Festplatte lässt sich kein Verlust persistenter Daten auslösen.</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database does not keep its earlier states.</source>
        <translation>Nur im Labor: Eine echte Datenbank bewahrt frühere Zustände nicht auf.</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database could not be repaired afterward.</source>
        <translation>Nur im Labor: Eine echte Datenbank ließe sich danach nicht reparieren.</translation>
    </message>
    <message>
        <source>%1 is not a loopback address, so listening on it requires a key.</source>
        <translation>%1 ist keine Loopback-Adresse und erfordert daher einen Schlüssel.</translation>
    </message>
    <message>
        <source>Packets cannot be sent to %1. Use one of this machine&apos;s own addresses.</source>
        <translation>An %1 lassen sich keine Pakete senden. Verwenden Sie eine Adresse dieses Rechners.</translation>
    </message>
    <message>
        <source>A cluster must have between 1 and %1 nodes.</source>
        <translation>Ein Cluster muss 1 bis %1 Knoten haben.</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout, which must not exceed the maximum. Timers and flow control limits must be greater than 0.</source>
        <translation>Das Heartbeat-Intervall muss kürzer sein als der minimale Wahl-Timeout, und dieser darf den maximalen nicht übersteigen. Timer und Limits der Flusskontrolle müssen größer als 0 sein.</translation>
    </message>
    <message>
        <source>This cluster keeps its disks in memory, so it cannot be saved.</source>
        <translation>Dieser Cluster hält seine Festplatten im Arbeitsspeicher und lässt sich daher nicht speichern.</translation>
    </message>
    <message>
        <source>The disk of %1 lists %2 as a member, but there is no node %2 in this cluster.</source>
        <translation>Die Festplatte von %1 nennt %2 als Mitglied, aber dieser Cluster hat keinen Knoten %2.</translation>
    </message>
    <message>
        <source>This run was recorded by another program. Only Raftarium&apos;s own runs can be replayed.</source>
        <translation>Dieser Lauf stammt aus einem anderen Programm. Nur Läufe von Raftarium lassen sich nachspielen.</translation>
    </message>
    <message>
        <source>The recording turns off the rule “%1”, which this version does not know.</source>
        <translation>Die Aufzeichnung schaltet die Regel „%1“ aus, die diese Version nicht kennt.</translation>
    </message>
    <message>
        <source>The recording was made by an older version and does not contain the commands that were given.</source>
        <translation>Die Aufzeichnung stammt aus einer älteren Version und enthält die gegebenen Befehle nicht.</translation>
    </message>
    <message>
        <source>The replay is stuck: the cluster produces no more events.</source>
        <translation>Das Nachspielen hängt: Der Cluster erzeugt keine Ereignisse mehr.</translation>
    </message>
    <message>
        <source>%1 started with a snapshot up to entry %2 that was too large to record.</source>
        <translation>%1 startete mit einem Snapshot bis Eintrag %2, der zum Aufzeichnen zu groß war.</translation>
    </message>
    <message>
        <source>%1 started with entries on its disk that are not in the recording.</source>
        <translation>%1 startete mit gespeicherten Einträgen, die in der Aufzeichnung fehlen.</translation>
    </message>
    <message>
        <source>%1 started with a different disk, whose contents are not in the recording.</source>
        <translation>%1 startete mit einer anderen Festplatte, deren Inhalt in der Aufzeichnung fehlt.</translation>
    </message>
    <message>
        <source>Force recovery is not needed: a majority of the voters still have their disks.</source>
        <translation>Die Wiederherstellung muss nicht erzwungen werden: Die Mehrheit der Voter hat ihre Festplatten noch.</translation>
    </message>
    <message>
        <source>Force recovery needs a majority of the voters running. Restart them first.</source>
        <translation>Zum Erzwingen der Wiederherstellung muss die Mehrheit der Voter laufen. Starten Sie diese zuerst neu.</translation>
    </message>
    <message>
        <source>The probability that a burst starts must be greater than 0%.</source>
        <translation>Die Wahrscheinlichkeit für den Beginn eines Bursts muss über 0 % liegen.</translation>
    </message>
    <message>
        <source>A rate limit must be between 1 and %1 packets per second.</source>
        <translation>Ein Ratenlimit muss zwischen 1 und %1 Paketen pro Sekunde liegen.</translation>
    </message>
    <message>
        <source>The burst size must be between 1 and %1 packets.</source>
        <translation>Die Burst-Größe muss zwischen 1 und %1 Paketen liegen.</translation>
    </message>
    <message>
        <source>The queue length must be between 0 and %1 packets.</source>
        <translation>Die Warteschlange muss 0 bis %1 Pakete fassen.</translation>
    </message>
    <message>
        <source>“%1” is not a message type: expected one of %2.</source>
        <translation>„%1“ ist kein Nachrichtentyp. Möglich sind: %2.</translation>
    </message>
    <message>
        <source>The packet rule would end before it begins.</source>
        <translation>Die Paketregel würde vor ihrem Beginn enden.</translation>
    </message>
    <message>
        <source>The delay of a packet rule must be greater than 0.</source>
        <translation>Die Verzögerung einer Paketregel muss größer als 0 sein.</translation>
    </message>
    <message>
        <source>A packet rule can make between 1 and %1 duplicates.</source>
        <translation>Eine Paketregel kann 1 bis %1 Duplikate erzeugen.</translation>
    </message>
    <message>
        <source>A delay must be between 0 and one hour.</source>
        <translation>Eine Verzögerung muss zwischen 0 und einer Stunde liegen.</translation>
    </message>
    <message>
        <source>A packet can be overtaken by 1 to %1 packets.</source>
        <translation>Ein Paket kann von 1 bis %1 Paketen überholt werden.</translation>
    </message>
    <message>
        <source>The maximum wait of a reordered packet must be greater than 0.</source>
        <translation>Die maximale Wartezeit eines umgeordneten Pakets muss größer als 0 sein.</translation>
    </message>
</context>
<context>
    <name>RaftNode</name>
    <message>
        <source>The node&apos;s own id must be among the members.</source>
        <translation>Die eigene Kennung des Knotens muss unter den Mitgliedern sein.</translation>
    </message>
    <message>
        <source>The cookie must be below 2^53.</source>
        <translation>Das Cookie muss kleiner als 2^53 sein.</translation>
    </message>
    <message>
        <source>Two members have the same address.</source>
        <translation>Zwei Mitglieder haben dieselbe Adresse.</translation>
    </message>
    <message>
        <source>The cluster name must have 1 to 40 printable characters and no spaces.</source>
        <translation>Der Clustername muss aus 1 bis 40 druckbaren Zeichen ohne Leerzeichen bestehen.</translation>
    </message>
    <message>
        <source>The timeouts must satisfy: heartbeat interval &lt; minimum election timeout &lt;= maximum election timeout.</source>
        <translation>Es muss gelten: Heartbeat-Intervall &lt; minimaler Wahl-Timeout &lt;= maximaler Wahl-Timeout.</translation>
    </message>
    <message>
        <source>A key is required unless all addresses are loopback addresses.</source>
        <translation>Ohne Schlüssel sind nur Loopback-Adressen erlaubt.</translation>
    </message>
    <message>
        <source>The datagram size must be between 1,024 and 65,507 bytes.</source>
        <translation>Die Datagrammgröße muss zwischen 1.024 und 65.507 Byte liegen.</translation>
    </message>
    <message>
        <source>%1 has no IP address. Use UdpAddress::resolve() for a host name.</source>
        <translation>%1 hat keine IP-Adresse. Verwenden Sie für einen Hostnamen UdpAddress::resolve().</translation>
    </message>
    <message>
        <source>%1 cannot reach %2. Give all members IPv4 addresses, or all IPv6 addresses.</source>
        <translation>%1 kann %2 nicht erreichen. Geben Sie allen Mitgliedern IPv4-Adressen oder allen IPv6-Adressen.</translation>
    </message>
    <message>
        <source>%1 Start the node with its original options. To change the members, add or remove them in the running cluster.</source>
        <translation>%1 Starten Sie den Knoten mit seinen ursprünglichen Optionen. Mitglieder fügen Sie im laufenden Cluster hinzu oder entfernen sie dort.</translation>
    </message>
    <message>
        <source>The node&apos;s file is from a cluster with other founders than %1.</source>
        <translation>Die Datei des Knotens stammt aus einem Cluster mit anderen Gründungsmitgliedern als %1.</translation>
    </message>
    <message>
        <source>The node&apos;s file was made to join a cluster, but the options make it a founder.</source>
        <translation>Die Datei des Knotens wurde für den Beitritt zu einem Cluster angelegt, laut den Optionen ist er aber Gründungsmitglied.</translation>
    </message>
    <message>
        <source>The node&apos;s file names the founders %1, but the options name %2.</source>
        <translation>Die Datei des Knotens nennt die Gründungsmitglieder %1, die Optionen aber %2.</translation>
    </message>
    <message>
        <source>Start it with lostFile then, or acknowledged entries can be lost.</source>
        <translation>Starten Sie ihn dann mit lostFile, sonst können bestätigte Einträge verloren gehen.</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 (%2: %3).</source>
        <translation>Datagramm von %1 abgewiesen (%2: %3).</translation>
    </message>
    <message>
        <source>Give all members the same key.</source>
        <translation>Geben Sie allen Mitgliedern denselben Schlüssel.</translation>
    </message>
    <message>
        <source>The sender has this node&apos;s address for another member.</source>
        <translation>Der Absender hat die Adresse dieses Knotens für ein anderes Mitglied eingetragen.</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 at %2, because this node knows %1 at %3.</source>
        <translation>Datagramm von %1 unter %2 abgewiesen, denn dieser Knoten kennt %1 unter %3.</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 at %2, because it is not a member yet, or was removed.</source>
        <translation>Datagramm von %1 unter %2 abgewiesen, denn dieser Absender ist noch kein Mitglied oder wurde entfernt.</translation>
    </message>
    <message>
        <source>Rejected %1 at %2, because its file belongs to another cluster than this node&apos;s.</source>
        <translation>%1 unter %2 abgewiesen, denn seine Datei gehört zu einem anderen Cluster als die dieses Knotens.</translation>
    </message>
    <message>
        <source>Rejected %1 at %2, because it was started with other founders than this node.</source>
        <translation>%1 unter %2 abgewiesen, denn er wurde mit anderen Gründungsmitgliedern gestartet als dieser Knoten.</translation>
    </message>
    <message>
        <source>%1 has another file than before. It is ignored until it begins to recover.</source>
        <translation>%1 hat eine andere Datei als zuvor und wird ignoriert, bis er mit der Wiederherstellung beginnt.</translation>
    </message>
    <message>
        <source>%1 has a newer log and a new address, %2. This node answers it there.</source>
        <translation>%1 hat ein neueres Log und eine neue Adresse, %2. Dieser Knoten antwortet ihm dort.</translation>
    </message>
    <message>
        <source>%1 does not answer at %2. It may be down or cut off, have another address or key, or not know this node as a member.</source>
        <translation>%1 antwortet unter %2 nicht. Vielleicht ist er ausgefallen oder abgeschnitten, hat eine andere Adresse oder einen anderen Schlüssel oder kennt diesen Knoten nicht als Mitglied.</translation>
    </message>
    <message>
        <source>%1 answers again.</source>
        <translation>%1 antwortet wieder.</translation>
    </message>
    <message>
        <source>%1 knows this node with another file. This node recovers, and has no vote until then.</source>
        <translation>%1 kennt diesen Knoten mit einer anderen Datei. Dieser Knoten wird wiederhergestellt und hat bis dahin keine Stimme.</translation>
    </message>
    <message>
        <source>%1 knows a later state of this node, so its file is an older copy. This node recovers, and has no vote until then.</source>
        <translation>%1 kennt einen späteren Stand dieses Knotens, seine Datei ist also eine ältere Kopie. Dieser Knoten wird wiederhergestellt und hat bis dahin keine Stimme.</translation>
    </message>
    <message>
        <source>This node cannot recover, because it hears no leader. If most members have lost their files, only a forced recovery restarts the cluster.</source>
        <translation>Dieser Knoten kann nicht wiederhergestellt werden, weil er keinen Leader hört. Wenn die meisten Mitglieder ihre Dateien verloren haben, hilft nur eine erzwungene Wiederherstellung.</translation>
    </message>
    <message>
        <source>This node has caught up and is no longer recovering.</source>
        <translation>Dieser Knoten hat aufgeholt und ist wiederhergestellt.</translation>
    </message>
    <message>
        <source>The state machine or a callback has blocked this node for more than %1 ms. The other members now treat it as down.</source>
        <translation>Die Zustandsmaschine oder ein Callback blockiert diesen Knoten seit mehr als %1 ms. Die anderen Mitglieder behandeln ihn jetzt als ausgefallen.</translation>
    </message>
    <message>
        <source>This node is no longer blocked.</source>
        <translation>Dieser Knoten ist nicht mehr blockiert.</translation>
    </message>
    <message>
        <source>This node has stopped. %1</source>
        <translation>Dieser Knoten hat angehalten. %1</translation>
    </message>
    <message>
        <source>This node&apos;s file belongs to another cluster than the one that %1 leads. To make the node a member of that cluster, move its files away and start it with lostFile.</source>
        <translation>Die Datei dieses Knotens gehört zu einem anderen Cluster als dem, dessen Leader %1 ist. Damit der Knoten dort Mitglied wird, verschieben Sie seine Dateien und starten Sie ihn mit lostFile.</translation>
    </message>
    <message>
        <source>The cluster that %1 leads has other founders than this node&apos;s options name. Delete the node&apos;s files, and start it with the cluster&apos;s founders, or to join.</source>
        <translation>Der Cluster, dessen Leader %1 ist, hat andere Gründungsmitglieder, als die Optionen dieses Knotens nennen. Löschen Sie die Dateien des Knotens und starten Sie ihn mit den Gründungsmitgliedern des Clusters oder zum Beitritt.</translation>
    </message>
    <message>
        <source>maxStall must not be negative.</source>
        <translation>maxStall darf nicht negativ sein.</translation>
    </message>
    <message>
        <source>Forced recovery with this node&apos;s log, which ends at index %1 in term %2. If this node is elected, entries that only other nodes have are lost.</source>
        <translation>Erzwungene Wiederherstellung mit dem Log dieses Knotens, das bei Index %1 in Term %2 endet. Wird dieser Knoten gewählt, gehen Einträge verloren, die nur andere Knoten haben.</translation>
    </message>
    <message>
        <source>This node cannot force a recovery, because it has not joined a cluster yet.</source>
        <translation>Dieser Knoten kann keine Wiederherstellung erzwingen, weil er noch keinem Cluster beigetreten ist.</translation>
    </message>
    <message>
        <source>This node has been removed from the cluster. Stop it.</source>
        <translation>Dieser Knoten wurde aus dem Cluster entfernt. Beenden Sie ihn.</translation>
    </message>
    <message>
        <source>The leader %1 has another entry at index %2 than this node has committed, as after a forced recovery at a node with an older log. Move this node&apos;s files away and start it with lostFile.</source>
        <translation>Der Leader %1 hat bei Index %2 einen anderen Eintrag, als dieser Knoten committet hat, wie nach einer erzwungenen Wiederherstellung auf einem Knoten mit älterem Log. Verschieben Sie die Dateien dieses Knotens und starten Sie ihn mit lostFile.</translation>
    </message>
</context>
<context>
    <name>Scenario</name>
    <message>
        <source>The end of the run.</source>
        <translation>Das Ende des Laufs.</translation>
    </message>
    <message>
        <source>Lab run with seed %1</source>
        <translation>Laborlauf mit Seed %1</translation>
    </message>
    <message>
        <source>the violation of the original run occurs</source>
        <translation>die Verletzung des ursprünglichen Laufs tritt auf</translation>
    </message>
    <message>
        <source>this run was recorded by another program, so its commands are unknown</source>
        <translation>dieser Lauf stammt aus einem anderen Programm, seine Befehle sind daher unbekannt</translation>
    </message>
    <message>
        <source>a scenario needs nodes named S1, S2 and so on, but this cluster uses other names</source>
        <translation>in einem Szenario heißen die Knoten S1, S2 usw., dieser Cluster verwendet aber andere Namen</translation>
    </message>
    <message>
        <source>the initial contents of the disks (the scenario starts with empty disks)</source>
        <translation>der anfängliche Inhalt der Festplatten (im Szenario sind sie anfangs leer)</translation>
    </message>
    <message numerus="yes">
        <source>The original run ended here, with %n client entries committed.</source>
        <translation>
            <numerusform>Hier endete der ursprüngliche Lauf mit %n committeten Client-Eintrag.</numerusform>
            <numerusform>Hier endete der ursprüngliche Lauf mit %n committeten Client-Einträgen.</numerusform>
        </translation>
    </message>
    <message>
        <source>there is a leader</source>
        <translation>es gibt einen Leader</translation>
    </message>
    <message numerus="yes">
        <source>Repeats a run with %n nodes exactly.</source>
        <translation>
            <numerusform>Wiederholt einen Lauf mit %n Knoten exakt.</numerusform>
            <numerusform>Wiederholt einen Lauf mit %n Knoten exakt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Run of a live cluster</source>
        <translation>Lauf eines Live-Clusters</translation>
    </message>
    <message numerus="yes">
        <source>Repeats the commands of a run with %n nodes at their original times. Commands for the leader go to the current leader.</source>
        <translation>
            <numerusform>Wiederholt die Befehle eines Laufs mit %n Knoten zu den ursprünglichen Zeiten. Befehle für den Leader gehen an den aktuellen Leader.</numerusform>
            <numerusform>Wiederholt die Befehle eines Laufs mit %n Knoten zu den ursprünglichen Zeiten. Befehle für den Leader gehen an den aktuellen Leader.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UdpPort</name>
    <message>
        <source>Cannot open a UDP socket at %1: %2.</source>
        <translation>Ein UDP-Socket auf %1 lässt sich nicht öffnen: %2.</translation>
    </message>
    <message>
        <source>“%1” is not an address. Write it as HOST:PORT.</source>
        <translation>„%1“ ist keine Adresse. Schreiben Sie sie als HOST:PORT.</translation>
    </message>
    <message>
        <source>Cannot find the address of the host “%1”.</source>
        <translation>Die Adresse des Hosts „%1“ wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>The system dropped packets because it limits a socket&apos;s receive buffer to %1 KiB. To raise the limit, run: sudo sysctl -w net.core.rmem_max=%2</source>
        <translation>Das System hat Pakete verworfen, weil es den Empfangspuffer eines Sockets auf %1 KiB begrenzt. So erhöhen Sie die Grenze: sudo sysctl -w net.core.rmem_max=%2</translation>
    </message>
</context>
<context>
    <name>Verb</name>
    <message>
        <source>Start election</source>
        <translation>Wahl starten</translation>
    </message>
    <message>
        <source>Start an election on %1</source>
        <translation>Wahl auf %1 starten</translation>
    </message>
    <message>
        <source>Makes the node&apos;s election timer expire now.</source>
        <translation>Lässt den Wahl-Timer des Knotens sofort ablaufen.</translation>
    </message>
    <message>
        <source>Set next election timeout</source>
        <translation>Nächsten Wahl-Timeout festlegen</translation>
    </message>
    <message>
        <source>Set the next election timeout of %1…</source>
        <translation>Nächsten Wahl-Timeout von %1 festlegen…</translation>
    </message>
    <message>
        <source>Replaces the node&apos;s next random timeout with a value that you choose.</source>
        <translation>Ersetzt den nächsten zufälligen Timeout des Knotens durch Ihren Wert.</translation>
    </message>
    <message>
        <source>Restart all nodes</source>
        <translation>Alle Knoten neu starten</translation>
    </message>
    <message>
        <source>Heal a fault</source>
        <translation>Störung beheben</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>Alles beheben</translation>
    </message>
    <message>
        <source>Ends all faults, and restarts or resumes every member of the cluster.</source>
        <translation>Beendet alle Störungen und bringt alle Mitglieder wieder zum Laufen.</translation>
    </message>
    <message>
        <source>Control a packet</source>
        <translation>Paket steuern</translation>
    </message>
    <message>
        <source>Resend a packet</source>
        <translation>Paket erneut senden</translation>
    </message>
    <message>
        <source>Send a stream of writes</source>
        <translation>Laufend Schreibzugriffe senden</translation>
    </message>
    <message>
        <source>Send a write</source>
        <translation>Schreibzugriff senden</translation>
    </message>
    <message>
        <source>Send a read</source>
        <translation>Lesezugriff senden</translation>
    </message>
    <message>
        <source>Read log entries</source>
        <translation>Log-Einträge lesen</translation>
    </message>
    <message>
        <source>Set up a client</source>
        <translation>Client einrichten</translation>
    </message>
    <message>
        <source>Retry a request</source>
        <translation>Anfrage wiederholen</translation>
    </message>
    <message>
        <source>Stop waiting for a reply</source>
        <translation>Nicht mehr auf Antwort warten</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Starts a new node with an empty log. Make it a voter or learner to add it to the configuration.</source>
        <translation>Startet einen Knoten mit leerem Log. Machen Sie ihn zum Voter oder Learner, um ihn in die Konfiguration aufzunehmen.</translation>
    </message>
    <message>
        <source>Change membership</source>
        <translation>Konfiguration ändern</translation>
    </message>
    <message>
        <source>Add or remove one voter</source>
        <translation>Einen Voter hinzufügen oder entfernen</translation>
    </message>
    <message>
        <source>Cancel membership change</source>
        <translation>Konfigurationsänderung abbrechen</translation>
    </message>
    <message>
        <source>You can cancel a change until the leader appends the new configuration.</source>
        <translation>Eine Änderung lässt sich abbrechen, bis der Leader die neue Konfiguration anhängt.</translation>
    </message>
    <message>
        <source>Transfer leadership</source>
        <translation>Leader-Rolle übergeben</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>Leader-Rolle an %1 übergeben</translation>
    </message>
    <message>
        <source>The leader brings the node up to date, then tells it to start an election.</source>
        <translation>Der Leader bringt den Knoten auf den aktuellen Stand und lässt ihn dann eine Wahl starten.</translation>
    </message>
    <message>
        <source>Cancel leadership transfer</source>
        <translation>Leader-Übergabe abbrechen</translation>
    </message>
    <message>
        <source>The current leader remains the leader.</source>
        <translation>Der aktuelle Leader bleibt Leader.</translation>
    </message>
    <message>
        <source>Force recovery</source>
        <translation>Wiederherstellung erzwingen</translation>
    </message>
    <message>
        <source>Elects a leader after too many disks were lost. Committed entries may be lost.</source>
        <translation>Wählt nach dem Verlust zu vieler Festplatten einen Leader. Committete Einträge können verloren gehen.</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>Snapshot erstellen</translation>
    </message>
    <message>
        <source>Take a snapshot on %1</source>
        <translation>Snapshot auf %1 erstellen</translation>
    </message>
    <message>
        <source>Saves the node&apos;s state machine and compacts its log.</source>
        <translation>Sichert die Zustandsmaschine des Knotens und kompaktiert sein Log.</translation>
    </message>
    <message>
        <source>Forget the leader</source>
        <translation>Leader vergessen</translation>
    </message>
    <message>
        <source>Make %1 forget the leader</source>
        <translation>%1 den Leader vergessen lassen</translation>
    </message>
    <message>
        <source>The node can then vote for a candidate without waiting for an election timeout.</source>
        <translation>Der Knoten kann dann für einen Kandidaten stimmen, ohne einen Wahl-Timeout abzuwarten.</translation>
    </message>
    <message>
        <source>Change timers and limits</source>
        <translation>Timer und Limits ändern</translation>
    </message>
    <message>
        <source>Turn a rule on or off</source>
        <translation>Regel ein- oder ausschalten</translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation>Notiz hinzufügen</translation>
    </message>
    <message>
        <source>Set the speed</source>
        <translation>Tempo festlegen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Nach</translation>
    </message>
    <message>
        <source>Cut link</source>
        <translation>Verbindung trennen</translation>
    </message>
    <message>
        <source>Drops every packet. A cut from S1 to S2 leaves the way back open.</source>
        <translation>Verwirft alle Pakete. Eine Trennung von S1 nach S2 lässt den Rückweg offen.</translation>
    </message>
    <message>
        <source>Cut link, both ways</source>
        <translation>Trennung, beidseitig</translation>
    </message>
    <message>
        <source>Drops every packet between two nodes.</source>
        <translation>Verwirft alle Pakete zwischen zwei Knoten.</translation>
    </message>
    <message>
        <source>First node</source>
        <translation>Erster Knoten</translation>
    </message>
    <message>
        <source>Second node</source>
        <translation>Zweiter Knoten</translation>
    </message>
    <message>
        <source>Flap link</source>
        <translation>Verbindung flattern lassen</translation>
    </message>
    <message>
        <source>Cuts and restores a link repeatedly. The default is “for 500ms every 1s”.</source>
        <translation>Trennt eine Verbindung immer wieder kurz. Standard ist „for 500ms every 1s“.</translation>
    </message>
    <message>
        <source>Isolate node</source>
        <translation>Knoten isolieren</translation>
    </message>
    <message>
        <source>Isolate %1</source>
        <translation>%1 isolieren</translation>
    </message>
    <message>
        <source>Cuts all links to and from the node.</source>
        <translation>Trennt alle Verbindungen vom und zum Knoten.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Cut incoming links</source>
        <translation>Eingehende Verbindungen trennen</translation>
    </message>
    <message>
        <source>Cut links to %1</source>
        <translation>Verbindungen zu %1 trennen</translation>
    </message>
    <message>
        <source>The node can send messages but receives none.</source>
        <translation>Der Knoten kann senden, empfängt aber nichts.</translation>
    </message>
    <message>
        <source>Cut outgoing links</source>
        <translation>Ausgehende Verbindungen trennen</translation>
    </message>
    <message>
        <source>Cut links from %1</source>
        <translation>Verbindungen von %1 trennen</translation>
    </message>
    <message>
        <source>The node receives messages, but its own messages are dropped.</source>
        <translation>Der Knoten empfängt Nachrichten, seine eigenen werden aber verworfen.</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Splits the nodes into groups that cannot reach each other.</source>
        <translation>Teilt die Knoten in Gruppen, die einander nicht erreichen.</translation>
    </message>
    <message>
        <source>Together with</source>
        <translation>Zusammen mit</translation>
    </message>
    <message>
        <source>Hold link</source>
        <translation>Pakete einer Verbindung zurückhalten</translation>
    </message>
    <message>
        <source>Packets between two nodes wait until you release the link.</source>
        <translation>Pakete zwischen zwei Knoten warten, bis Sie die Verbindung freigeben.</translation>
    </message>
    <message>
        <source>Set network delay</source>
        <translation>Netzlatenz festlegen</translation>
    </message>
    <message>
        <source>Replaces the usual delay of these links with a fixed delay and random jitter.</source>
        <translation>Ersetzt die übliche Latenz dieser Verbindungen durch eine feste Verzögerung mit zufälligem Jitter.</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>Jitter</translation>
    </message>
    <message>
        <source>Distribution</source>
        <translation>Verteilung</translation>
    </message>
    <message>
        <source>Set jitter</source>
        <translation>Jitter festlegen</translation>
    </message>
    <message>
        <source>How much the delay varies from packet to packet.</source>
        <translation>Wie stark die Verzögerung von Paket zu Paket schwankt.</translation>
    </message>
    <message>
        <source>Add extra delay</source>
        <translation>Zusätzlich verzögern</translation>
    </message>
    <message>
        <source>Adds a fixed time to the current delay.</source>
        <translation>Erhöht die aktuelle Verzögerung um eine feste Zeit.</translation>
    </message>
    <message>
        <source>Set packet loss</source>
        <translation>Paketverlust festlegen</translation>
    </message>
    <message>
        <source>Drops each packet independently with this probability.</source>
        <translation>Verwirft jedes Paket unabhängig mit dieser Wahrscheinlichkeit.</translation>
    </message>
    <message>
        <source>Probability</source>
        <translation>Wahrscheinlichkeit</translation>
    </message>
    <message>
        <source>Set burst loss</source>
        <translation>Burst-Verlust festlegen</translation>
    </message>
    <message>
        <source>Drops packets in bursts. Each packet may start or end a burst (the Gilbert–Elliott model).</source>
        <translation>Verwirft Pakete in Bursts. Jedes Paket kann einen Burst beginnen oder beenden (Gilbert-Elliott-Modell).</translation>
    </message>
    <message>
        <source>Burst start probability</source>
        <translation>Wahrsch. Burst-Beginn</translation>
    </message>
    <message>
        <source>Burst end probability</source>
        <translation>Wahrsch. Burst-Ende</translation>
    </message>
    <message>
        <source>Loss in a burst</source>
        <translation>Verlust im Burst</translation>
    </message>
    <message>
        <source>Duplicate packets</source>
        <translation>Pakete duplizieren</translation>
    </message>
    <message>
        <source>Duplicates each packet with this probability. A duplicate can be duplicated again.</source>
        <translation>Dupliziert jedes Paket mit dieser Wahrscheinlichkeit, auch Duplikate.</translation>
    </message>
    <message>
        <source>Reorder packets</source>
        <translation>Pakete umordnen</translation>
    </message>
    <message>
        <source>Delays some packets until later ones overtake them or the maximum wait is over.</source>
        <translation>Verzögert manche Pakete, bis spätere sie überholen oder die maximale Wartezeit endet.</translation>
    </message>
    <message>
        <source>Overtaken by</source>
        <translation>Überholt von</translation>
    </message>
    <message>
        <source>Maximum wait</source>
        <translation>Max. Wartezeit</translation>
    </message>
    <message>
        <source>Corrupt packets</source>
        <translation>Pakete beschädigen</translation>
    </message>
    <message>
        <source>Flips bits in packets. The receiver finds a wrong checksum and drops the packet.</source>
        <translation>Kippt Bits in Paketen. Der Empfänger erkennt die falsche Prüfsumme und verwirft das Paket.</translation>
    </message>
    <message>
        <source>Limit bandwidth</source>
        <translation>Bandbreite begrenzen</translation>
    </message>
    <message>
        <source>Queues the packets that exceed the rate, and drops them when the queue is full.</source>
        <translation>Puffert Pakete oberhalb der Rate und verwirft sie bei voller Warteschlange.</translation>
    </message>
    <message>
        <source>Packets per second</source>
        <translation>Pakete pro Sekunde</translation>
    </message>
    <message>
        <source>Burst size</source>
        <translation>Burst-Größe</translation>
    </message>
    <message>
        <source>Queue length</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Packet rule</source>
        <translation>Paketregel</translation>
    </message>
    <message>
        <source>Acts on matching packets, such as the next AppendEntries to S3. The first matching rule applies.</source>
        <translation>Wirkt auf passende Pakete, etwa das nächste AppendEntries an S3. Die erste passende Regel gilt.</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Every nth packet</source>
        <translation>Jedes n-te Paket</translation>
    </message>
    <message>
        <source>Delay or maximum wait</source>
        <translation>Verzögerung/Wartezeit</translation>
    </message>
    <message>
        <source>Duplicates or overtaking packets</source>
        <translation>Duplikate/überholende Pakete</translation>
    </message>
    <message>
        <source>Kill node</source>
        <translation>Knoten abstürzen lassen</translation>
    </message>
    <message>
        <source>Kill %1</source>
        <translation>%1 abstürzen lassen</translation>
    </message>
    <message>
        <source>Crashes the node. It loses its volatile state and keeps its disk.</source>
        <translation>Der Knoten stürzt ab. Er verliert seinen flüchtigen Zustand und behält seine Festplatte.</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>Leader abstürzen lassen</translation>
    </message>
    <message>
        <source>Restart node</source>
        <translation>Knoten neu starten</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>Restarts a node that is down, using the state on its disk.</source>
        <translation>Startet einen ausgefallenen Knoten mit dem Zustand seiner Festplatte neu.</translation>
    </message>
    <message>
        <source>Pause node</source>
        <translation>Knoten anhalten</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>%1 anhalten</translation>
    </message>
    <message>
        <source>Freezes the node. Incoming packets wait until it resumes.</source>
        <translation>Friert den Knoten ein. Eingehende Pakete warten, bis er weiterläuft.</translation>
    </message>
    <message>
        <source>Resume node</source>
        <translation>Knoten fortsetzen</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message>
        <source>The node continues and handles the packets that arrived during the pause.</source>
        <translation>Der Knoten läuft weiter und verarbeitet die inzwischen eingetroffenen Pakete.</translation>
    </message>
    <message>
        <source>Crash point</source>
        <translation>Absturzpunkt</translation>
    </message>
    <message>
        <source>The node crashes the next time it reaches this point.</source>
        <translation>Der Knoten stürzt ab, sobald er diesen Punkt erreicht.</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>Slow down node</source>
        <translation>Knoten verlangsamen</translation>
    </message>
    <message>
        <source>Slow down %1</source>
        <translation>%1 verlangsamen</translation>
    </message>
    <message>
        <source>Makes a node slow to handle each message and timer.</source>
        <translation>Der Knoten verarbeitet Nachrichten und Timer nur langsam.</translation>
    </message>
    <message>
        <source>Time per input</source>
        <translation>Zeit pro Eingabe</translation>
    </message>
    <message>
        <source>Hold election timer</source>
        <translation>Wahl-Timer anhalten</translation>
    </message>
    <message>
        <source>Hold the election timer of %1</source>
        <translation>Wahl-Timer von %1 anhalten</translation>
    </message>
    <message>
        <source>The timer does not expire until you heal the fault.</source>
        <translation>Der Timer läuft erst ab, wenn Sie die Störung beheben.</translation>
    </message>
    <message>
        <source>Clock drift</source>
        <translation>Uhrendrift</translation>
    </message>
    <message>
        <source>Runs a node&apos;s clock too fast or too slow.</source>
        <translation>Lässt die Uhr eines Knotens zu schnell oder zu langsam laufen.</translation>
    </message>
    <message>
        <source>Clock rate</source>
        <translation>Uhrtempo</translation>
    </message>
    <message>
        <source>Speed up clock</source>
        <translation>Uhr beschleunigen</translation>
    </message>
    <message>
        <source>Speed up the clock of %1</source>
        <translation>Uhr von %1 beschleunigen</translation>
    </message>
    <message>
        <source>Clock drift: the node&apos;s timers expire early.</source>
        <translation>Uhrendrift: Die Timer des Knotens laufen zu früh ab.</translation>
    </message>
    <message>
        <source>Slow down clock</source>
        <translation>Uhr verlangsamen</translation>
    </message>
    <message>
        <source>Slow down the clock of %1</source>
        <translation>Uhr von %1 verlangsamen</translation>
    </message>
    <message>
        <source>Clock drift: the node&apos;s timers and its lease expire late.</source>
        <translation>Uhrendrift: Timer und Lease des Knotens laufen zu spät ab.</translation>
    </message>
    <message>
        <source>Skew clock</source>
        <translation>Uhr verstellen</translation>
    </message>
    <message>
        <source>Skew the clock of %1</source>
        <translation>Uhr von %1 verstellen</translation>
    </message>
    <message>
        <source>Offsets a node&apos;s wall clock, which Raft does not use.</source>
        <translation>Verstellt die Uhrzeit eines Knotens. Raft nutzt sie nicht.</translation>
    </message>
    <message>
        <source>Offset</source>
        <translation>Versatz</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message>
        <source>Slow down disk</source>
        <translation>Platte verlangsamen</translation>
    </message>
    <message>
        <source>Slow down the disk of %1</source>
        <translation>Platte von %1 verlangsamen</translation>
    </message>
    <message>
        <source>Makes every fsync take at least this long.</source>
        <translation>Jedes fsync dauert mindestens so lange.</translation>
    </message>
    <message>
        <source>Time per write</source>
        <translation>Schreibdauer</translation>
    </message>
    <message>
        <source>Stall disk</source>
        <translation>Platte blockieren</translation>
    </message>
    <message>
        <source>Stall the disk of %1</source>
        <translation>Platte von %1 blockieren</translation>
    </message>
    <message>
        <source>No write becomes durable until the fault ends.</source>
        <translation>Bis zum Ende der Störung wird nichts persistent.</translation>
    </message>
    <message>
        <source>Lose writes on crash</source>
        <translation>Schreibverlust bei Absturz</translation>
    </message>
    <message>
        <source>Lose writes when %1 crashes</source>
        <translation>Schreibverlust bei Absturz von %1</translation>
    </message>
    <message>
        <source>When the node is killed, it loses all writes that are not yet durable.</source>
        <translation>Beim Absturz verliert der Knoten alles, was noch nicht persistent ist.</translation>
    </message>
    <message>
        <source>Torn write on crash</source>
        <translation>Torn Write bei Absturz</translation>
    </message>
    <message>
        <source>Torn write when %1 crashes</source>
        <translation>Torn Write bei Absturz von %1</translation>
    </message>
    <message>
        <source>When the node is killed, only part of its current write reaches the disk.</source>
        <translation>Beim Absturz erreicht nur ein Teil des laufenden Schreibvorgangs die Festplatte.</translation>
    </message>
    <message>
        <source>Fill disk</source>
        <translation>Platte füllen</translation>
    </message>
    <message>
        <source>Fill the disk of %1</source>
        <translation>Platte von %1 füllen</translation>
    </message>
    <message>
        <source>The next write fails because the disk is full, and the node stops.</source>
        <translation>Der nächste Schreibvorgang scheitert an der vollen Festplatte, und der Knoten stoppt.</translation>
    </message>
    <message>
        <source>Break disk</source>
        <translation>Platte ausfallen lassen</translation>
    </message>
    <message>
        <source>Break the disk of %1</source>
        <translation>Platte von %1 ausfallen lassen</translation>
    </message>
    <message>
        <source>The next write fails with an I/O error, and the node stops.</source>
        <translation>Der nächste Schreibvorgang scheitert mit einem E/A-Fehler, und der Knoten stoppt.</translation>
    </message>
    <message>
        <source>Corrupt disk</source>
        <translation>Platte beschädigen</translation>
    </message>
    <message>
        <source>Corrupt the disk of %1</source>
        <translation>Platte von %1 beschädigen</translation>
    </message>
    <message>
        <source>The node detects the damage when it restarts, and stays down.</source>
        <translation>Der Knoten erkennt den Schaden beim Neustart und bleibt aus.</translation>
    </message>
    <message>
        <source>Make disk lie</source>
        <translation>Platte lügen lassen</translation>
    </message>
    <message>
        <source>Make the disk of %1 lie</source>
        <translation>Platte von %1 lügen lassen</translation>
    </message>
    <message>
        <source>Reports writes as durable too early. Raft cannot tolerate this.</source>
        <translation>Meldet Daten zu früh als persistent. Das toleriert Raft nicht.</translation>
    </message>
    <message>
        <source>Too early by</source>
        <translation>Zu früh um</translation>
    </message>
    <message>
        <source>Roll back disk</source>
        <translation>Platte zurücksetzen</translation>
    </message>
    <message>
        <source>Roll back the disk of %1</source>
        <translation>Platte von %1 zurücksetzen</translation>
    </message>
    <message>
        <source>Kills a node and undoes its last writes. Raft cannot tolerate this.</source>
        <translation>Lässt einen Knoten abstürzen und nimmt seine letzten Schreibvorgänge zurück. Das toleriert Raft nicht.</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>Schreibvorgänge</translation>
    </message>
    <message>
        <source>Wipe disk</source>
        <translation>Festplatte löschen</translation>
    </message>
    <message>
        <source>Wipe the disk of %1</source>
        <translation>Platte von %1 löschen</translation>
    </message>
    <message>
        <source>Kills the node and erases its disk. After a restart, it cannot vote until it has recovered.</source>
        <translation>Lässt den Knoten abstürzen und löscht seine Festplatte. Nach dem Neustart stimmt er erst ab, wenn er wiederhergestellt ist.</translation>
    </message>
</context>
<context>
    <name>app::BackgroundWork</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>app::BookmarkController</name>
    <message>
        <source>Bookmark %1</source>
        <translation>Lesezeichen %1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>who, what</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Bookmark: %1</source>
        <translation>Lesezeichen: %1</translation>
    </message>
    <message>
        <source>There is no later bookmark.</source>
        <translation>Es gibt kein späteres Lesezeichen.</translation>
    </message>
    <message>
        <source>There is no earlier bookmark.</source>
        <translation>Es gibt kein früheres Lesezeichen.</translation>
    </message>
    <message>
        <source>Go to bookmark</source>
        <translation>Zum Lesezeichen</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Rename bookmark</source>
        <translation>Lesezeichen umbenennen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
</context>
<context>
    <name>app::BranchController</name>
    <message>
        <source>There is no run yet.</source>
        <translation>Es gibt noch keinen Lauf.</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>Noch ist nichts geschehen.</translation>
    </message>
    <message>
        <source>Another program&apos;s run cannot be forked, because its timers, disks and code are not recorded.</source>
        <translation>Vom Lauf eines fremden Programms lässt sich nicht abzweigen, da Timer, Platten und Code nicht aufgezeichnet werden.</translation>
    </message>
    <message>
        <source>Stopped recording to %1.</source>
        <translation>Aufzeichnung in %1 beendet.</translation>
    </message>
    <message>
        <source>%1 starts at %2. The original branch is kept.</source>
        <comment>a branch, an instant</comment>
        <translation>%1 beginnt bei %2. Der ursprüngliche Zweig bleibt erhalten.</translation>
    </message>
    <message>
        <source>%1 starts at %2 in the Lab. The live cluster is paused and kept as the branch “%3”.</source>
        <comment>a branch, an instant, a branch</comment>
        <translation>%1 beginnt bei %2 im Labor. Der Live-Cluster ist angehalten und bleibt als Zweig „%3“ erhalten.</translation>
    </message>
    <message>
        <source>%1 starts at %2 in the Lab. The recording is kept as the branch “%3”.</source>
        <comment>a branch, an instant, a branch</comment>
        <translation>%1 beginnt bei %2 im Labor. Die Aufzeichnung bleibt als Zweig „%3“ erhalten.</translation>
    </message>
    <message>
        <source>Moved the nodes back.</source>
        <translation>Knoten zurückverschoben.</translation>
    </message>
    <message>
        <source>There is nothing to undo in this run.</source>
        <translation>In diesem Lauf lässt sich nichts rückgängig machen.</translation>
    </message>
    <message>
        <source>Undid your command at %1. Redo returns to the original branch.</source>
        <comment>an instant</comment>
        <translation>Befehl bei %1 rückgängig gemacht. „Wiederholen“ führt zum ursprünglichen Zweig zurück.</translation>
    </message>
    <message>
        <source>Redid your command.</source>
        <translation>Befehl wiederholt.</translation>
    </message>
    <message>
        <source>Moved the nodes again.</source>
        <translation>Knoten erneut verschoben.</translation>
    </message>
    <message>
        <source>The playhead is in the past</source>
        <translation>Die Abspielposition liegt in der Vergangenheit</translation>
    </message>
    <message>
        <source>The picture shows an earlier point in the run. Apply this command to the cluster as it is now?</source>
        <translation>Das Bild zeigt einen früheren Zeitpunkt. Den Befehl auf den jetzigen Cluster anwenden?</translation>
    </message>
    <message>
        <source>You can also fork the run at the playhead and apply the command in the Lab. This pauses the live cluster.</source>
        <translation>Sie können auch an der Abspielposition abzweigen und den Befehl im Labor anwenden. Das hält den Live-Cluster an.</translation>
    </message>
    <message>
        <source>Apply now</source>
        <translation>Jetzt anwenden</translation>
    </message>
    <message>
        <source>Apply in a fork</source>
        <translation>In neuem Zweig anwenden</translation>
    </message>
    <message>
        <source>Rename branch</source>
        <translation>Zweig umbenennen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Delete the branch “%1”? This also closes the live cluster.</source>
        <translation>Zweig „%1“ löschen? Das schließt auch den Live-Cluster.</translation>
    </message>
    <message>
        <source>Delete the branch “%1”?</source>
        <translation>Zweig „%1“ löschen?</translation>
    </message>
    <message>
        <source>Delete branch</source>
        <translation>Zweig löschen</translation>
    </message>
    <message>
        <source>Show this branch</source>
        <translation>Diesen Zweig zeigen</translation>
    </message>
    <message>
        <source>Compare with current branch</source>
        <translation>Mit aktuellem Zweig vergleichen</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>In the Lab</source>
        <translation>Im Labor</translation>
    </message>
    <message>
        <source>The run on the right has one change (%1).</source>
        <comment>a difference</comment>
        <translation>Der rechte Lauf enthält eine Änderung (%1).</translation>
    </message>
    <message>
        <source>Your commands on individual packets are skipped, because that run has different packets.</source>
        <translation>Ihre Befehle für einzelne Pakete entfallen dort, weil seine Pakete andere sind.</translation>
    </message>
    <message>
        <source>Compare with a recording</source>
        <translation>Mit einer Aufzeichnung vergleichen</translation>
    </message>
    <message>
        <source>Recordings (*.raftlog *.raftlog.gz);;All files (*)</source>
        <translation>Aufzeichnungen (*.raftlog *.raftlog.gz);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>app::ClusterKeeper</name>
    <message>
        <source>There is nothing to record.</source>
        <translation>Es gibt nichts aufzuzeichnen.</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>First run</source>
        <translation>Erster Lauf</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message>
        <source>The cluster in %1 was opened with its saved nodes, timers and limits instead of the ones you chose.</source>
        <translation>Der Cluster in %1 wurde mit seinen gespeicherten Knoten, Timern und Limits statt mit Ihrer Auswahl geöffnet.</translation>
    </message>
</context>
<context>
    <name>app::Comparison</name>
    <message>
        <source>Moves the playhead to the first event that differs.</source>
        <translation>Setzt die Abspielposition auf das erste Ereignis, das abweicht.</translation>
    </message>
    <message>
        <source>No difference so far.</source>
        <translation>Bisher kein Unterschied.</translation>
    </message>
    <message>
        <source>Different now: %1.</source>
        <translation>Jetzt verschieden: %1.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>who, what</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>at %1, %2</source>
        <comment>a later instant, what happens then</comment>
        <translation>bei %1: %2</translation>
    </message>
    <message>
        <source>no such event</source>
        <translation>kein solches Ereignis</translation>
    </message>
    <message>
        <source>Go to difference</source>
        <translation>Zum Unterschied</translation>
    </message>
    <message>
        <source>Swap the two branches</source>
        <translation>Zweige vertauschen</translation>
    </message>
    <message>
        <source>Stop comparing</source>
        <translation>Vergleich beenden</translation>
    </message>
    <message>
        <source>Looking for the first difference…</source>
        <translation>Erster Unterschied wird gesucht…</translation>
    </message>
    <message>
        <source>The decisions are the same so far, but their timing differs from %1 on.</source>
        <translation>Die Entscheidungen sind bisher gleich, ihre Zeitpunkte weichen aber ab %1 ab.</translation>
    </message>
    <message>
        <source>The same so far. Only on the left: %1.</source>
        <comment>what has happened</comment>
        <translation>Bisher gleich. Nur links: %1.</translation>
    </message>
    <message>
        <source>The same so far. Only on the right: %1.</source>
        <comment>what has happened</comment>
        <translation>Bisher gleich. Nur rechts: %1.</translation>
    </message>
    <message>
        <source>The runs diverge at %1. Left: %2. Right: %3.</source>
        <comment>instant, what happens in one branch, in the other</comment>
        <translation>Die Läufe trennen sich bei %1. Links: %2. Rechts: %3.</translation>
    </message>
    <message>
        <source>The states are the same now.</source>
        <translation>Die Zustände sind jetzt gleich.</translation>
    </message>
    <message>
        <source>Commands reach both sides</source>
        <translation>Befehle gelten für beide Seiten</translation>
    </message>
    <message>
        <source>Commands that acted differently</source>
        <translation>Befehle, die unterschiedlich wirkten</translation>
    </message>
</context>
<context>
    <name>app::DockTabs</name>
    <message>
        <source>Detach %1</source>
        <translation>%1 ablösen</translation>
    </message>
    <message>
        <source>Close %1</source>
        <translation>%1 schließen</translation>
    </message>
</context>
<context>
    <name>app::ExercisePlayer</name>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Neu beginnen</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>Abgeben…</translation>
    </message>
    <message>
        <source>Back to the editor</source>
        <translation>Zurück zum Editor</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>Nächste Lektion</translation>
    </message>
    <message>
        <source>%1 (at some point)</source>
        <comment>a part of a goal</comment>
        <translation>%1 (irgendwann)</translation>
    </message>
    <message>
        <source>%1 (the whole time)</source>
        <comment>a part of a goal</comment>
        <translation>%1 (durchgehend)</translation>
    </message>
    <message>
        <source>This run is not part of the exercise. Return to your own branch, or start over.</source>
        <translation>Dieser Lauf gehört nicht zur Übung. Kehren Sie zu Ihrem Zweig zurück oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>This submission does not solve the exercise (%1).</source>
        <translation>Diese Abgabe löst die Übung nicht (%1).</translation>
    </message>
    <message>
        <source>Solved at %1. %2</source>
        <comment>an instant, the takeaway</comment>
        <translation>Gelöst bei %1. %2</translation>
    </message>
    <message>
        <source>The goal holds, but this run does not count: %1</source>
        <translation>Das Ziel ist erreicht, aber dieser Lauf zählt nicht: %1</translation>
    </message>
    <message>
        <source>The run is too long for this exercise. Undo a move, or start over.</source>
        <translation>Der Lauf ist zu lang für diese Übung. Nehmen Sie einen Zug zurück oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>A part that must hold the whole time has failed. Undo a move, or start over.</source>
        <translation>Ein Teilziel, das durchgehend gelten muss, ist verletzt. Nehmen Sie einen Zug zurück oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>This is the solution. Press Space to play it.</source>
        <translation>Dies ist die Lösung. Die Leertaste spielt sie ab.</translation>
    </message>
    <message>
        <source>Space runs and pauses the cluster. Allowed: %1</source>
        <translation>Die Leertaste startet den Cluster und hält ihn an. Erlaubt: %1</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>an exercise, a student</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>Züge: %1</translation>
    </message>
    <message>
        <source>Moves left: %1 of %2</source>
        <translation>Züge übrig: %1 von %2</translation>
    </message>
    <message>
        <source>No moves are left. Undo one first.</source>
        <translation>Keine Züge mehr übrig. Nehmen Sie erst einen zurück.</translation>
    </message>
    <message>
        <source>This exercise does not allow timed faults.</source>
        <translation>Diese Übung erlaubt keine zeitgesteuerten Störungen.</translation>
    </message>
    <message>
        <source>Not allowed in this exercise.</source>
        <translation>In dieser Übung nicht erlaubt.</translation>
    </message>
    <message>
        <source>The exercise starts at %1. Move the playhead past that point first.</source>
        <translation>Die Übung beginnt bei %1. Setzen Sie die Abspielposition erst dahinter.</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>Matrikelnummer</translation>
    </message>
    <message>
        <source>Enter your student ID or your name:</source>
        <translation>Geben Sie Ihre Matrikelnummer oder Ihren Namen ein:</translation>
    </message>
    <message>
        <source>The exercise is not solved (%1).</source>
        <translation>Die Übung ist nicht gelöst (%1).</translation>
    </message>
    <message>
        <source>You have not answered every question.</source>
        <translation>Sie haben nicht alle Fragen beantwortet.</translation>
    </message>
    <message>
        <source>Hand in anyway?</source>
        <translation>Trotzdem abgeben?</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>Abgeben</translation>
    </message>
    <message>
        <source>Submissions (*.json)</source>
        <translation>Abgaben (*.json)</translation>
    </message>
    <message>
        <source>Saved %1. Send this file to your lecturer.</source>
        <translation>%1 gespeichert. Senden Sie diese Datei an Ihre Lehrperson.</translation>
    </message>
    <message>
        <source>The submission was not saved: %1</source>
        <translation>Die Abgabe wurde nicht gespeichert: %1</translation>
    </message>
</context>
<context>
    <name>app::ExperimentsDialog</name>
    <message>
        <source>Experiments</source>
        <translation>Experimente</translation>
    </message>
    <message>
        <source>Experiment</source>
        <translation>Experiment</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Save picture…</source>
        <translation>Bild speichern…</translation>
    </message>
    <message>
        <source>Median</source>
        <translation>Median</translation>
    </message>
    <message>
        <source>Mean</source>
        <translation>Mittelwert</translation>
    </message>
    <message numerus="yes">
        <source>%Ln run(s) each</source>
        <translation>
            <numerusform>je %Ln Lauf</numerusform>
            <numerusform>je %Ln Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, seed %2</source>
        <comment>1,000 runs each</comment>
        <translation>%1, Seed %2</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 von %2 Läufen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a file, what is wrong in which line</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>Aus %1</translation>
    </message>
    <message>
        <source>The picture was not saved</source>
        <translation>Das Bild wurde nicht gespeichert</translation>
    </message>
    <message>
        <source>Save picture</source>
        <translation>Bild speichern</translation>
    </message>
    <message>
        <source>Pictures (*.png)</source>
        <translation>Bilder (*.png)</translation>
    </message>
    <message>
        <source>Runs per group</source>
        <translation>Läufe pro Gruppe</translation>
    </message>
    <message>
        <source>Statistics</source>
        <translation>Statistik</translation>
    </message>
    <message>
        <source>Open results…</source>
        <translation>Ergebnisse öffnen…</translation>
    </message>
    <message>
        <source>Save results…</source>
        <translation>Ergebnisse speichern…</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>Zeitlimit</translation>
    </message>
    <message>
        <source>Runs that reached the time limit without a result. They count as the largest values.</source>
        <translation>Läufe, die das Zeitlimit ohne Ergebnis erreicht haben. Sie zählen als größte Werte.</translation>
    </message>
    <message>
        <source>%1, seed %2, canceled</source>
        <comment>1,000 runs each</comment>
        <translation>%1, Seed %2, abgebrochen</translation>
    </message>
    <message>
        <source>Partial results, seed %1</source>
        <translation>Teilergebnisse, Seed %1</translation>
    </message>
    <message>
        <source>Waiting for the first results…</source>
        <translation>Warten auf erste Ergebnisse…</translation>
    </message>
    <message>
        <source>No results yet. Press Run, or open a table written by “raftarium-cli experiment”.</source>
        <translation>Noch keine Ergebnisse. Klicken Sie auf „Ausführen“ oder öffnen Sie eine Tabelle von „raftarium-cli experiment“.</translation>
    </message>
    <message>
        <source>The results could not be opened</source>
        <translation>Die Ergebnisse ließen sich nicht öffnen</translation>
    </message>
    <message>
        <source>The results were not saved</source>
        <translation>Die Ergebnisse wurden nicht gespeichert</translation>
    </message>
    <message>
        <source>There is not enough memory for this picture.</source>
        <translation>Der Speicher reicht für dieses Bild nicht aus.</translation>
    </message>
    <message>
        <source>Open results</source>
        <translation>Ergebnisse öffnen</translation>
    </message>
    <message>
        <source>Tables (*.csv);;All files (*)</source>
        <translation>Tabellen (*.csv);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Save results</source>
        <translation>Ergebnisse speichern</translation>
    </message>
    <message>
        <source>Tables (*.csv)</source>
        <translation>Tabellen (*.csv)</translation>
    </message>
</context>
<context>
    <name>app::Exporter</name>
    <message>
        <source>Cluster picture</source>
        <translation>Bild des Clusters</translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>Raumzeit-Diagramm</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Pictures (*.png)</source>
        <translation>Bilder (*.png)</translation>
    </message>
    <message>
        <source>Documents (*.pdf)</source>
        <translation>Dokumente (*.pdf)</translation>
    </message>
    <message>
        <source>Export picture</source>
        <translation>Bild exportieren</translation>
    </message>
    <message>
        <source>The picture was not exported</source>
        <translation>Das Bild wurde nicht exportiert</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>Gespeichert in %1.</translation>
    </message>
    <message>
        <source>Export transcript</source>
        <translation>Transkript exportieren</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>The transcript was not exported</source>
        <translation>Das Transkript wurde nicht exportiert</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>Regeln aus: %1</translation>
    </message>
    <message>
        <source>Wait until it is done, or cancel it.</source>
        <translation>Warten Sie, bis er fertig ist, oder brechen Sie ihn ab.</translation>
    </message>
    <message>
        <source>Vector graphics (*.svg)</source>
        <translation>Vektorgrafiken (*.svg)</translation>
    </message>
    <message>
        <source>Writing the transcript…</source>
        <translation>Transkript wird geschrieben…</translation>
    </message>
    <message>
        <source>Saved the transcript to %1 (events: %2).</source>
        <translation>Transkript in %1 gespeichert (Ereignisse: %2).</translation>
    </message>
    <message>
        <source>Export as %1</source>
        <translation>Als %1 exportieren</translation>
    </message>
    <message>
        <source>Exporting the run…</source>
        <translation>Lauf wird exportiert…</translation>
    </message>
    <message>
        <source>The run was not exported</source>
        <translation>Der Lauf wurde nicht exportiert</translation>
    </message>
    <message>
        <source>Exported with a warning</source>
        <translation>Mit Warnung exportiert</translation>
    </message>
    <message>
        <source>Another export is running</source>
        <translation>Ein anderer Export läuft</translation>
    </message>
    <message>
        <source>Animations (*.gif)</source>
        <translation>Animationen (*.gif)</translation>
    </message>
    <message>
        <source>Videos (*.mp4)</source>
        <translation>Videos (*.mp4)</translation>
    </message>
    <message>
        <source>Videos (*.webm)</source>
        <translation>Videos (*.webm)</translation>
    </message>
    <message>
        <source>Export video</source>
        <translation>Video exportieren</translation>
    </message>
    <message>
        <source>Rendering the video…</source>
        <translation>Video wird erstellt…</translation>
    </message>
    <message>
        <source>The export was canceled. Nothing was saved.</source>
        <translation>Der Export wurde abgebrochen. Nichts wurde gespeichert.</translation>
    </message>
    <message>
        <source>Saved the video to %1.</source>
        <translation>Video in %1 gespeichert.</translation>
    </message>
    <message>
        <source>The video was not exported</source>
        <translation>Das Video wurde nicht exportiert</translation>
    </message>
    <message>
        <source>Export web page</source>
        <translation>Webseite exportieren</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>Webseiten (*.html)</translation>
    </message>
</context>
<context>
    <name>app::FileOpener</name>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>All files (*);;Recordings (*.raftlog *.raftlog.gz);;Logs (*.log *.txt *.out);;Lessons, exercises and submissions (*.json)</source>
        <translation>Alle Dateien (*);;Aufzeichnungen (*.raftlog *.raftlog.gz);;Logs (*.log *.txt *.out);;Lektionen, Übungen und Abgaben (*.json)</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <translation>%1 existiert nicht.</translation>
    </message>
    <message>
        <source>%1 holds a saved cluster. To start it, enter it under “Store disks in” in New cluster, or use --data.</source>
        <translation>%1 enthält einen gespeicherten Cluster. Tragen Sie den Ordner zum Starten in „Neuer Cluster“ unter „Platten ablegen in“ ein oder verwenden Sie --data.</translation>
    </message>
    <message>
        <source>Recordings, logs and lessons cannot be opened together.</source>
        <translation>Aufzeichnungen, Logs und Lektionen lassen sich nicht zusammen öffnen.</translation>
    </message>
    <message>
        <source>These recordings are not all from members of one cluster. Open one run, or two to compare them.</source>
        <translation>Diese Aufzeichnungen stammen nicht alle von Mitgliedern desselben Clusters. Öffnen Sie einen Lauf oder zwei zum Vergleich.</translation>
    </message>
    <message>
        <source>Merging the members&apos; recordings…</source>
        <translation>Aufzeichnungen der Mitglieder werden zusammengeführt…</translation>
    </message>
</context>
<context>
    <name>app::Forker</name>
    <message>
        <source>Fork</source>
        <translation>Abzweigung</translation>
    </message>
    <message>
        <source>Replaying the run up to the playhead…</source>
        <translation>Lauf wird bis zur Abspielposition nachgespielt…</translation>
    </message>
</context>
<context>
    <name>app::Languages</name>
    <message>
        <source>System default</source>
        <translation>Systemstandard</translation>
    </message>
</context>
<context>
    <name>app::LessonController</name>
    <message>
        <source>No lesson is open.</source>
        <translation>Keine Lektion ist geöffnet.</translation>
    </message>
    <message>
        <source>Close the lesson editor first.</source>
        <translation>Schließen Sie zuerst den Lektionseditor.</translation>
    </message>
    <message>
        <source>There is no run yet. Start a cluster or open a recording.</source>
        <translation>Noch kein Lauf. Starten Sie einen Cluster oder öffnen Sie eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>This is the students&apos; copy. Open the lecturer&apos;s copy to edit it.</source>
        <translation>Dies ist die Studierendenfassung. Öffnen Sie zum Bearbeiten die Lehrendenfassung.</translation>
    </message>
    <message>
        <source>The lesson editor is not open.</source>
        <translation>Der Lektionseditor ist nicht geöffnet.</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>Neue Lektion</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Your commands were repeated in the Lab, so details of the run may differ.</source>
        <translation>Ihre Befehle wurden im Labor wiederholt; der Lauf kann daher im Detail abweichen.</translation>
    </message>
    <message>
        <source>A scenario cannot express these commands, so they are left out:</source>
        <translation>Diese Befehle sind in einem Szenario nicht möglich und entfallen:</translation>
    </message>
    <message>
        <source>Replaying the run…</source>
        <translation>Lauf wird nachgespielt…</translation>
    </message>
    <message>
        <source>These files are left out of the course:</source>
        <translation>Diese Dateien werden nicht in den Kurs aufgenommen:</translation>
    </message>
    <message>
        <source>Export web page</source>
        <translation>Webseite exportieren</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>Webseiten (*.html)</translation>
    </message>
    <message>
        <source>Writing the page…</source>
        <translation>Seite wird geschrieben…</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1 gespeichert.</translation>
    </message>
    <message>
        <source>The page was not saved: %1</source>
        <translation>Die Seite wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Reset progress</source>
        <translation>Fortschritt zurücksetzen</translation>
    </message>
    <message>
        <source>No exercise is open.</source>
        <translation>Es ist keine Übung geöffnet.</translation>
    </message>
    <message>
        <source>This copy has no solution.</source>
        <translation>Diese Fassung enthält keine Lösung.</translation>
    </message>
    <message>
        <source>Back to the editor</source>
        <translation>Zurück zum Editor</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>Alle Lektionen</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>Nächste Lektion</translation>
    </message>
    <message>
        <source>Open scenario</source>
        <translation>Szenario öffnen</translation>
    </message>
    <message>
        <source>Scenarios (*.json);;All files (*)</source>
        <translation>Szenarien (*.json);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>Szenario</translation>
    </message>
    <message>
        <source>Preparing “%1”…</source>
        <translation>„%1“ wird vorbereitet…</translation>
    </message>
    <message>
        <source>This uses the student&apos;s copy of the exercise. To check against yours, open both files together.</source>
        <translation>Verwendet wird die abgegebene Fassung der Übung. Um mit Ihrer zu prüfen, öffnen Sie beide Dateien zusammen.</translation>
    </message>
    <message>
        <source>Open course</source>
        <translation>Kurs öffnen</translation>
    </message>
    <message>
        <source>This course cannot be opened: %1</source>
        <translation>Dieser Kurs lässt sich nicht öffnen: %1</translation>
    </message>
    <message numerus="yes">
        <source>… and %n more.</source>
        <translation>
            <numerusform>… und %n weiteres.</numerusform>
            <numerusform>… und %n weitere.</numerusform>
        </translation>
    </message>
    <message>
        <source>Mark all lessons and exercises as not completed, and discard your attempts?</source>
        <translation>Alle Lektionen und Übungen als nicht erledigt markieren und die eigenen Versuche verwerfen?</translation>
    </message>
    <message>
        <source>Next variant</source>
        <translation>Nächste Variante</translation>
    </message>
    <message>
        <source>This is your last attempt. To discard it, click Start over.</source>
        <translation>Das ist der letzte Versuch. „Neu beginnen“ verwirft ihn.</translation>
    </message>
    <message>
        <source>Saved %1. The page only plays; for commands and exercises, build Raftarium with ./run --web.</source>
        <translation>%1 gespeichert. Die Seite spielt nur ab; für Befehle und Übungen bauen Sie Raftarium mit ./run --web.</translation>
    </message>
    <message>
        <source>See it on our nodes</source>
        <translation>Auf unseren Knoten ansehen</translation>
    </message>
</context>
<context>
    <name>app::LessonEditor</name>
    <message>
        <source>Add caption…</source>
        <translation>Neue Erläuterung…</translation>
    </message>
    <message>
        <source>Add question…</source>
        <translation>Neue Frage…</translation>
    </message>
    <message>
        <source>Student starts here</source>
        <translation>Übung beginnt hier</translation>
    </message>
    <message>
        <source>Goal…</source>
        <translation>Ziel…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Details…</source>
        <translation>Details…</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save students&apos; copy…</source>
        <translation>Studierendenfassung speichern…</translation>
    </message>
    <message>
        <source>Lesson editor</source>
        <translation>Lektionseditor</translation>
    </message>
    <message>
        <source>Save the changes to your lesson?</source>
        <translation>Änderungen an Ihrer Lektion speichern?</translation>
    </message>
    <message>
        <source>Replaying the run…</source>
        <translation>Lauf wird nachgespielt…</translation>
    </message>
    <message>
        <source>Captions and questions</source>
        <translation>Erläuterungen und Fragen</translation>
    </message>
    <message>
        <source>Not saved, because it follows the start: %1</source>
        <translation>Nicht gespeichert, da nach dem Übungsbeginn: %1</translation>
    </message>
    <message>
        <source>The student starts here</source>
        <translation>Hier beginnt die Übung</translation>
    </message>
    <message>
        <source>Now solve the exercise yourself, then click Goal.</source>
        <translation>Lösen Sie die Übung nun selbst und klicken Sie dann auf „Ziel“.</translation>
    </message>
    <message>
        <source>Goal: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>Run the cluster with Space, give commands, and add captions at the playhead.</source>
        <translation>Starten Sie den Cluster mit der Leertaste, geben Sie Befehle und fügen Sie an der Abspielposition Erläuterungen ein.</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>Neue Lektion</translation>
    </message>
    <message>
        <source>A lesson needs a run that started in the Lab. Choose Lessons › Edit lesson to return to yours.</source>
        <translation>Eine Lektion braucht einen im Labor begonnenen Lauf. Mit Lektionen › Lektion bearbeiten kehren Sie zu Ihrem zurück.</translation>
    </message>
    <message>
        <source>Captions must come before the student starts. Move the playhead back, or add a hint under Goal.</source>
        <translation>Erläuterungen müssen vor dem Übungsbeginn stehen. Spulen Sie zurück oder ergänzen Sie unter „Ziel“ einen Tipp.</translation>
    </message>
    <message>
        <source>The exercise has no goal yet. Solve it yourself, then click Goal.</source>
        <translation>Die Übung hat noch kein Ziel. Lösen Sie sie selbst und klicken Sie dann auf „Ziel“.</translation>
    </message>
    <message>
        <source>The lesson does not fit in a scenario file: %1</source>
        <translation>Die Lektion passt nicht in eine Szenariodatei: %1</translation>
    </message>
    <message>
        <source>After your changes, the lesson is saved as one fixed run, without its variants and conditions. Choose a new name to keep the original.</source>
        <translation>Nach Ihren Änderungen wird die Lektion als fester Lauf ohne Varianten und Bedingungen gespeichert. Wählen Sie einen neuen Namen, um das Original zu behalten.</translation>
    </message>
    <message>
        <source>Save lesson</source>
        <translation>Lektion speichern</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>Szenarien (*.json)</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1 gespeichert.</translation>
    </message>
    <message>
        <source>The file was not saved: %1</source>
        <translation>Die Datei wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Save students&apos; copy</source>
        <translation>Studierendenfassung speichern</translation>
    </message>
    <message>
        <source>Saved %1, without the solution and the answers.</source>
        <translation>%1 ohne Lösung und Antworten gespeichert.</translation>
    </message>
    <message>
        <source>Saved %1. The solution works for %2 student IDs.</source>
        <translation>%1 gespeichert. Die Lösung funktioniert für %2 Matrikelnummern.</translation>
    </message>
    <message>
        <source>Saved %1. The solution works.</source>
        <translation>%1 gespeichert. Die Lösung funktioniert.</translation>
    </message>
    <message>
        <source>Checking the solution…</source>
        <translation>Die Lösung wird geprüft…</translation>
    </message>
    <message>
        <source>%1 is saved, but the exercise has problems:
%2</source>
        <translation>%1 ist gespeichert, aber die Übung hat Probleme:
%2</translation>
    </message>
</context>
<context>
    <name>app::LessonForms</name>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Answer %1</source>
        <translation>Antwort %1</translation>
    </message>
    <message>
        <source>Feedback (optional)</source>
        <translation>Rückmeldung (optional)</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>Richtig</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>Erklärung</translation>
    </message>
    <message>
        <source>Shown with the correct answer (optional)</source>
        <translation>Erscheint mit der richtigen Antwort (optional)</translation>
    </message>
    <message>
        <source>At the end</source>
        <translation>Am Ende</translation>
    </message>
    <message>
        <source>At some point</source>
        <translation>Irgendwann</translation>
    </message>
    <message>
        <source>The whole time</source>
        <translation>Durchgehend</translation>
    </message>
    <message>
        <source>When it must hold</source>
        <translation>Wann es gelten muss</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>Erläuterung</translation>
    </message>
    <message>
        <source>What is on the screen at this point</source>
        <translation>Was an dieser Stelle zu sehen ist</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Shown in smaller type (optional)</source>
        <translation>Erscheint in kleinerer Schrift (optional)</translation>
    </message>
    <message>
        <source>Enter a caption.</source>
        <translation>Geben Sie eine Erläuterung ein.</translation>
    </message>
    <message>
        <source>Enter the question and at least two answers.</source>
        <translation>Geben Sie die Frage und mindestens zwei Antworten ein.</translation>
    </message>
    <message>
        <source>Mark the correct answer.</source>
        <translation>Markieren Sie die richtige Antwort.</translation>
    </message>
    <message>
        <source>Lesson details</source>
        <translation>Details der Lektion</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>The topic of a lesson, or the task of an exercise</source>
        <translation>Das Thema der Lektion oder die Aufgabe der Übung</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>Fazit</translation>
    </message>
    <message>
        <source>Shown at the end (optional)</source>
        <translation>Erscheint am Ende (optional)</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Bereiche</translation>
    </message>
    <message>
        <source>Enter a title.</source>
        <translation>Geben Sie einen Titel ein.</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Check the facts that the student must bring about. You can reword them.</source>
        <translation>Kreuzen Sie an, was die Studierenden erreichen müssen. Sie können die Texte umformulieren.</translation>
    </message>
    <message>
        <source>Allowed commands</source>
        <translation>Erlaubte Befehle</translation>
    </message>
    <message>
        <source>Budget of moves</source>
        <translation>Zuglimit</translation>
    </message>
    <message>
        <source>No budget</source>
        <translation>Unbegrenzt</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>Tipps</translation>
    </message>
    <message>
        <source>One hint per line</source>
        <translation>Ein Tipp pro Zeile</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Vary by student ID</source>
        <translation>Nach Matrikelnummer variieren</translation>
    </message>
    <message>
        <source>Check at least one part of the goal.</source>
        <translation>Kreuzen Sie mindestens ein Teilziel an.</translation>
    </message>
    <message>
        <source>Allow at least one command.</source>
        <translation>Erlauben Sie mindestens einen Befehl.</translation>
    </message>
</context>
<context>
    <name>app::Lockstep</name>
    <message>
        <source>The command reached only the left side.</source>
        <translation>Der Befehl wirkte nur links.</translation>
    </message>
    <message>
        <source>The command reached only the left side, because the right side has different packets and faults.</source>
        <translation>Der Befehl wirkte nur links, da es rechts andere Pakete und Störungen gibt.</translation>
    </message>
    <message>
        <source>On the right: %1</source>
        <translation>Rechts: %1</translation>
    </message>
    <message>
        <source>The command reached only the left side: %1</source>
        <translation>Der Befehl wirkte nur links: %1</translation>
    </message>
</context>
<context>
    <name>app::LogPreview</name>
    <message>
        <source>Open log</source>
        <translation>Log öffnen</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>Zeile</translation>
    </message>
    <message>
        <source>Read as</source>
        <translation>Gelesen als</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Leaders (terms)</source>
        <translation>Leader (Terms)</translation>
    </message>
    <message>
        <source>Lines to show</source>
        <translation>Angezeigte Zeilen</translation>
    </message>
    <message>
        <source>All lines</source>
        <translation>Alle Zeilen</translation>
    </message>
    <message>
        <source>New leaders</source>
        <translation>Neue Leader</translation>
    </message>
    <message>
        <source>Lines understood</source>
        <translation>Erkannte Zeilen</translation>
    </message>
    <message>
        <source>Lines not understood</source>
        <translation>Nicht erkannte Zeilen</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>Patterns</source>
        <translation>Muster</translation>
    </message>
    <message>
        <source>To explain a line, double-click it, and replace the parts that vary with {node}, {term}, {peer} or *.</source>
        <translation>Um eine Zeile zu erklären, doppelklicken Sie darauf und ersetzen Sie die variablen Teile durch {node}, {term}, {peer} oder *.</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>Bedeutung</translation>
    </message>
    <message>
        <source>Becomes leader</source>
        <translation>Wird Leader</translation>
    </message>
    <message>
        <source>Becomes a candidate</source>
        <translation>Wird Kandidat</translation>
    </message>
    <message>
        <source>Becomes a follower</source>
        <translation>Wird Follower</translation>
    </message>
    <message>
        <source>Is in a term</source>
        <translation>Ist in einem Term</translation>
    </message>
    <message>
        <source>Votes for a peer</source>
        <translation>Stimmt für einen Knoten</translation>
    </message>
    <message>
        <source>Sends to a peer</source>
        <translation>Sendet an einen Knoten</translation>
    </message>
    <message>
        <source>Receives from a peer</source>
        <translation>Empfängt von einem Knoten</translation>
    </message>
    <message>
        <source>Starts</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Stops</source>
        <translation>Stoppt</translation>
    </message>
    <message>
        <source>A run begins</source>
        <translation>Ein Lauf beginnt</translation>
    </message>
    <message>
        <source>Ignore the line</source>
        <translation>Zeile ignorieren</translation>
    </message>
    <message>
        <source>Pattern</source>
        <translation>Muster</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Save patterns</source>
        <translation>Muster &amp;speichern</translation>
    </message>
    <message>
        <source>Saved in %1 for later imports.</source>
        <translation>Für spätere Importe in %1 gespeichert.</translation>
    </message>
    <message>
        <source>The pattern applies to this log. Save it to use it for other logs too.</source>
        <translation>Das Muster gilt für dieses Log. Speichern Sie es, um es auch für andere zu nutzen.</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
</context>
<context>
    <name>app::MainWindow</name>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>temporary disks</source>
        <translation>temporäre Platten</translation>
    </message>
    <message>
        <source>● recording to %1</source>
        <translation>● Aufzeichnung in %1</translation>
    </message>
    <message>
        <source>simulated disks</source>
        <translation>simulierte Platten</translation>
    </message>
    <message numerus="yes">
        <source>%n rules off · %1</source>
        <comment>kind of cluster</comment>
        <translation>
            <numerusform>%n Regel aus · %1</numerusform>
            <numerusform>%n Regeln aus · %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Lab, seed %1 – Raftarium</source>
        <translation>Labor, Seed %1 – Raftarium</translation>
    </message>
    <message>
        <source>Live – Raftarium</source>
        <translation>Live – Raftarium</translation>
    </message>
    <message>
        <source>Lab, forked from a live run – Raftarium</source>
        <translation>Labor, abgezweigt von einem Live-Lauf – Raftarium</translation>
    </message>
    <message>
        <source>The cluster is running until the next such event. Space stops it.</source>
        <translation>Der Cluster läuft bis zum nächsten solchen Ereignis. Die Leertaste hält ihn an.</translation>
    </message>
    <message>
        <source>link delay %1 ± %2</source>
        <translation>Netzlatenz %1 ± %2</translation>
    </message>
    <message>
        <source>disk latency %1</source>
        <translation>Plattenlatenz %1</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>Regeln aus: %1</translation>
    </message>
    <message>
        <source>The cluster is being saved. Close the window when that has finished.</source>
        <translation>Der Cluster wird gerade gespeichert. Schließen Sie das Fenster danach.</translation>
    </message>
    <message>
        <source>An export is in progress. Wait for it or cancel it before you close the window.</source>
        <translation>Ein Export läuft. Warten Sie oder brechen Sie ihn ab, bevor Sie das Fenster schließen.</translation>
    </message>
    <message>
        <source>%1 – Raftarium</source>
        <comment>the name of a run</comment>
        <translation>%1 – Raftarium</translation>
    </message>
    <message>
        <source>Reading the recording… %1%</source>
        <translation>Aufzeichnung wird gelesen… %1 %</translation>
    </message>
    <message>
        <source>Another program&apos;s timers are unknown and cannot be changed here.</source>
        <translation>Die Timer eines fremden Programms sind unbekannt und hier nicht änderbar.</translation>
    </message>
    <message>
        <source>The state machines of this run are unknown.</source>
        <translation>Die Zustandsmaschinen dieses Laufs sind unbekannt.</translation>
    </message>
    <message>
        <source>Another program&apos;s rules are unknown and cannot be changed here.</source>
        <translation>Die Regeln eines fremden Programms sind unbekannt und hier nicht änderbar.</translation>
    </message>
</context>
<context>
    <name>app::ModeBar</name>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
</context>
<context>
    <name>app::OutcomesPanel</name>
    <message>
        <source>Outcomes</source>
        <translation>Ergebnisse</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <comment>an instant</comment>
        <translation>Bis %1</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>Links</translation>
    </message>
    <message>
        <source>This run</source>
        <translation>Dieser Lauf</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>Rechts</translation>
    </message>
</context>
<context>
    <name>app::OutsideController</name>
    <message>
        <source>Violation: %1</source>
        <comment>a test or program</comment>
        <translation>Verletzung: %1</translation>
    </message>
    <message>
        <source>Running: %1</source>
        <comment>a test or program</comment>
        <translation>Läuft: %1</translation>
    </message>
    <message>
        <source>Passed: %1</source>
        <comment>a test</comment>
        <translation>Bestanden: %1</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <comment>a test</comment>
        <translation>Ausgefallen: %1</translation>
    </message>
    <message>
        <source>Ended: %1</source>
        <comment>a test or program</comment>
        <translation>Beendet: %1</translation>
    </message>
    <message>
        <source>The program was stopped.</source>
        <translation>Das Programm wurde gestoppt.</translation>
    </message>
    <message>
        <source>The program runs in real time. Pausing and slowing down affect only the picture.</source>
        <translation>Das Programm läuft in Echtzeit. Anhalten und Verlangsamen wirken nur auf die Anzeige.</translation>
    </message>
    <message>
        <source>The program has ended.</source>
        <translation>Das Programm ist beendet.</translation>
    </message>
    <message>
        <source>Recorded to %1.</source>
        <translation>Aufgezeichnet in %1.</translation>
    </message>
    <message>
        <source>Record to a file</source>
        <translation>In Datei aufzeichnen</translation>
    </message>
    <message>
        <source>Saving the failed run…</source>
        <translation>Fehlgeschlagener Lauf wird gespeichert…</translation>
    </message>
    <message>
        <source>Starting the program…</source>
        <translation>Programm wird gestartet…</translation>
    </message>
    <message>
        <source>No run</source>
        <translation>Kein Lauf</translation>
    </message>
    <message>
        <source>Run to show</source>
        <translation>Angezeigter Lauf</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>Erneut ausführen</translation>
    </message>
    <message>
        <source>%1 could not be staged: %2</source>
        <translation>%1 ließ sich nicht nachstellen: %2</translation>
    </message>
    <message>
        <source>Passed: %1. Failed: %2. Not staged: %3. Passing proves nothing beyond these items.</source>
        <translation>Bestanden: %1. Fehlgeschlagen: %2. Nicht nachgestellt: %3. Das Bestehen beweist nichts über diese Prüffälle hinaus.</translation>
    </message>
</context>
<context>
    <name>app::PacketHand</name>
    <message>
        <source>Breakpoint added: %1</source>
        <translation>Haltepunkt gesetzt: %1</translation>
    </message>
    <message>
        <source>Paused at a breakpoint: %1</source>
        <translation>Haltepunkt erreicht: %1</translation>
    </message>
</context>
<context>
    <name>app::Panels</name>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>Timer</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Outcomes</source>
        <translation>Ergebnisse</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Raft on a page</source>
        <translation>Raft auf einer Seite</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>Raumzeit</translation>
    </message>
</context>
<context>
    <name>app::Presenter</name>
    <message>
        <source>→  Next
←  Back
B  Blank screen
Esc  Exit</source>
        <translation>→  Weiter
←  Zurück
B  Bild ausblenden
Esc  Beenden</translation>
    </message>
    <message>
        <source>The screen is blank. Press B to continue.</source>
        <translation>Das Bild ist ausgeblendet. Weiter mit B.</translation>
    </message>
</context>
<context>
    <name>app::RecordingOpener</name>
    <message>
        <source>Open recording</source>
        <translation>Aufzeichnung öffnen</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
</context>
<context>
    <name>app::RunController</name>
    <message>
        <source>Open cluster</source>
        <translation>Cluster öffnen</translation>
    </message>
    <message>
        <source>Reading the logs in %1…</source>
        <translation>Logs in %1 werden gelesen…</translation>
    </message>
    <message>
        <source>Unsaved cluster</source>
        <translation>Cluster nicht gespeichert</translation>
    </message>
    <message>
        <source>This cluster has temporary disks, so its entries will be lost. Save it first?</source>
        <translation>Dieser Cluster hat temporäre Festplatten; seine Einträge gehen verloren. Vorher speichern?</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>Nicht speichern</translation>
    </message>
    <message>
        <source>The cluster is already being saved.</source>
        <translation>Der Cluster wird bereits gespeichert.</translation>
    </message>
    <message>
        <source>Save cluster to a new directory</source>
        <translation>Cluster in neuem Ordner speichern</translation>
    </message>
    <message>
        <source>Save cluster</source>
        <translation>Cluster speichern</translation>
    </message>
    <message>
        <source>Copying the nodes&apos; disks…</source>
        <translation>Festplatten werden kopiert…</translation>
    </message>
    <message>
        <source>Saved the cluster to %1.</source>
        <translation>Cluster in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Record to a file</source>
        <translation>In Datei aufzeichnen</translation>
    </message>
    <message>
        <source>Recordings (*.raftlog *.raftlog.gz)</source>
        <translation>Aufzeichnungen (*.raftlog *.raftlog.gz)</translation>
    </message>
    <message>
        <source>Recorded to %1.</source>
        <translation>Aufgezeichnet in %1.</translation>
    </message>
    <message>
        <source>it was forked from a live cluster or a recording</source>
        <translation>er wurde von einem Live-Cluster oder einer Aufzeichnung abgezweigt</translation>
    </message>
    <message>
        <source>Link copied. Paste it into a web page of Raftarium, or open it in another window.</source>
        <translation>Link kopiert. Fügen Sie ihn in eine Webseite von Raftarium ein, oder öffnen Sie ihn in einem anderen Fenster.</translation>
    </message>
    <message>
        <source>There is no link to this run: %1.</source>
        <translation>Zu diesem Lauf gibt es keinen Link: %1.</translation>
    </message>
</context>
<context>
    <name>app::SourceViewer</name>
    <message>
        <source>Source lines</source>
        <translation>Quellzeilen</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>Cannot read line %1 of %2.
The file may have been moved or changed since the import.</source>
        <translation>Zeile %1 von %2 ist nicht lesbar.
Die Datei wurde seit dem Import womöglich verschoben oder geändert.</translation>
    </message>
</context>
<context>
    <name>app::StatusLine</name>
    <message>
        <source>Failed: %1</source>
        <comment>nodes</comment>
        <translation>Ausgefallen: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n packets rejected</source>
        <translation>
            <numerusform>%n Paket abgelehnt</numerusform>
            <numerusform>%n Pakete abgelehnt</numerusform>
        </translation>
    </message>
    <message>
        <source>These packets arrived but are not valid for this cluster:</source>
        <translation>Diese Pakete kamen an, sind aber für diesen Cluster ungültig:</translation>
    </message>
</context>
<context>
    <name>app::StoryTeller</name>
    <message>
        <source>The rest of this scenario has no violation.</source>
        <translation>Im Rest des Szenarios gibt es keine Verletzung.</translation>
    </message>
</context>
<context>
    <name>app::TopBar</name>
    <message>
        <source>set x 3</source>
        <translation>set x 3</translation>
    </message>
    <message>
        <source>Entry to append</source>
        <translation>Anzuhängender Eintrag</translation>
    </message>
    <message>
        <source>TERM</source>
        <translation>TERM</translation>
    </message>
    <message>
        <source>COMMITTED</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source>SAFETY</source>
        <translation>SAFETY</translation>
    </message>
    <message>
        <source>to any node</source>
        <translation>an beliebigen Knoten</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>an %1</translation>
    </message>
    <message>
        <source>✓ holds</source>
        <translation>✓ gewahrt</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message>
        <source>● Live UDP</source>
        <translation>● Live-UDP</translation>
    </message>
    <message>
        <source>– assumption broken</source>
        <translation>– Annahme verletzt</translation>
    </message>
    <message>
        <source>◆ Lab · seed %1</source>
        <translation>◆ Labor · Seed %1</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>Kein Cluster</translation>
    </message>
    <message>
        <source>Type a command and press Return to append it. Examples: set x 3, get x, del x, cas x 3 4.</source>
        <translation>Befehl eingeben und mit Enter anhängen. Beispiele: set x 3, get x, del x, cas x 3 4.</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>Zielknoten</translation>
    </message>
    <message>
        <source>The node that receives the request. A follower forwards it to the leader.</source>
        <translation>Der Knoten, der die Anfrage erhält. Ein Follower leitet sie an den Leader weiter.</translation>
    </message>
    <message>
        <source>Find action</source>
        <translation>Aktion suchen</translation>
    </message>
    <message>
        <source>Find any action by name (Ctrl+K)</source>
        <translation>Aktionen nach Namen suchen (Strg+K)</translation>
    </message>
    <message>
        <source>✕ violated</source>
        <translation>✕ verletzt</translation>
    </message>
    <message>
        <source>The safety monitor is checking this recording.</source>
        <translation>Der Safety-Monitor prüft diese Aufzeichnung.</translation>
    </message>
    <message>
        <source>Lab · rewound</source>
        <translation>Labor · Rückblick</translation>
    </message>
    <message>
        <source>◆ Lab · fork</source>
        <translation>◆ Labor · Zweig</translation>
    </message>
    <message>
        <source>Live UDP · rewound</source>
        <translation>Live-UDP · Rückblick</translation>
    </message>
    <message>
        <source>Start a cluster, play a lesson or open a recording.</source>
        <translation>Starten Sie einen Cluster oder eine Lektion, oder öffnen Sie eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>A recording cannot be changed. Fork it to continue the run in the Lab.</source>
        <translation>Eine Aufzeichnung ist unveränderlich. Zweigen Sie ab, um den Lauf im Labor fortzusetzen.</translation>
    </message>
    <message>
        <source>The Lab uses virtual time and simulated disks. This run was forked from a live cluster.</source>
        <translation>Das Labor nutzt virtuelle Zeit und simulierte Festplatten. Dieser Lauf zweigt von einem Live-Cluster ab.</translation>
    </message>
    <message>
        <source>The Lab uses virtual time and simulated disks. Seed %1 reproduces this run.</source>
        <translation>Das Labor nutzt virtuelle Zeit und simulierte Festplatten. Seed %1 reproduziert diesen Lauf.</translation>
    </message>
    <message>
        <source>A live cluster uses real UDP sockets, real disks and the system clock.</source>
        <translation>Ein Live-Cluster nutzt echte UDP-Sockets, echte Festplatten und die Systemuhr.</translation>
    </message>
    <message>
        <source>SAFETY, LEFT</source>
        <translation>SAFETY, LINKS</translation>
    </message>
    <message>
        <source>SAFETY, RIGHT</source>
        <translation>SAFETY, RECHTS</translation>
    </message>
    <message>
        <source>Imported log</source>
        <translation>Importiertes Log</translation>
    </message>
    <message>
        <source>External · rewound</source>
        <translation>Extern · zurückgespult</translation>
    </message>
    <message>
        <source>External</source>
        <translation>Extern</translation>
    </message>
    <message>
        <source>This run belongs to another program. Only what it revealed is shown.</source>
        <translation>Dieser Lauf stammt von einem fremden Programm. Zu sehen ist nur, was es offengelegt hat.</translation>
    </message>
    <message>
        <source>Linearizability could not be decided for every key. All other properties hold.</source>
        <translation>Die Linearisierbarkeit ließ sich nicht für jeden Schlüssel entscheiden. Alle anderen Eigenschaften sind gewahrt.</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>wird geprüft…</translation>
    </message>
    <message>
        <source>No violation was found, but only the messages that Raftarium recognizes can be judged.</source>
        <translation>Keine Verletzung gefunden. Beurteilen lassen sich aber nur Nachrichten, die Raftarium erkennt.</translation>
    </message>
    <message>
        <source>partly checked</source>
        <translation>teils geprüft</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2.</source>
        <translation>%1 ist Leader von Term %2.</translation>
    </message>
    <message>
        <source>Click to ask why.</source>
        <translation>Klicken Sie, um nach dem Grund zu fragen.</translation>
    </message>
</context>
<context>
    <name>app::Tour</name>
    <message>
        <source>An active fault is holding up this step. Heal all faults to continue.</source>
        <translation>Eine Störung blockiert diesen Schritt. Beheben Sie alle Störungen.</translation>
    </message>
    <message>
        <source>The rest of the tour needs a cluster of at least three nodes.</source>
        <translation>Der Rest der Tour braucht mindestens drei Knoten.</translation>
    </message>
    <message>
        <source>No node can reach a majority, so the cluster is stuck. Heal all faults to continue.</source>
        <translation>Kein Knoten erreicht eine Mehrheit, der Cluster steht still. Beheben Sie alle Störungen.</translation>
    </message>
    <message>
        <source>The leader replicates the entry and commits it once a majority has it on disk.</source>
        <translation>Der Leader repliziert den Eintrag und committet ihn, sobald eine Mehrheit ihn gespeichert hat.</translation>
    </message>
    <message>
        <source>%1 is the leader. Append an entry and watch it reach every log.</source>
        <translation>%1 ist Leader. Hängen Sie einen Eintrag an und sehen Sie, wie er jedes Log erreicht.</translation>
    </message>
    <message>
        <source>Your entry is committed. Now kill the leader, %1.</source>
        <translation>Ihr Eintrag ist committet. Lassen Sie nun den Leader %1 abstürzen.</translation>
    </message>
    <message>
        <source>%1 is the new leader. Heal the cluster to restart %2, which then catches up.</source>
        <translation>%1 ist der neue Leader. Beheben Sie alle Störungen: %2 startet neu und holt auf.</translation>
    </message>
    <message>
        <source>An election has started. A candidate needs votes from a majority to become the leader.</source>
        <translation>Eine Wahl läuft. Um Leader zu werden, braucht ein Kandidat die Mehrheit der Stimmen.</translation>
    </message>
    <message>
        <source>There is no leader. Watch the rings: the first node whose timer runs out starts an election.</source>
        <translation>Es gibt keinen Leader. Achten Sie auf die Ringe: Wessen Timer zuerst abläuft, der startet eine Wahl.</translation>
    </message>
    <message>
        <source>%1 cannot reach a majority. Wait for the other side to elect its own leader.</source>
        <translation>%1 erreicht keine Mehrheit. Warten Sie, bis die andere Seite einen eigenen Leader wählt.</translation>
    </message>
    <message>
        <source>%1 is down. Heal the cluster before you partition it.</source>
        <translation>%1 ist ausgefallen. Beheben Sie vor dem Partitionieren alle Störungen.</translation>
    </message>
    <message>
        <source>%1 still reaches a majority. Heal, then draw a line that leaves the leader on the smaller side.</source>
        <translation>%1 erreicht noch eine Mehrheit. Beheben Sie alles und ziehen Sie eine Linie mit dem Leader auf der kleineren Seite.</translation>
    </message>
    <message>
        <source>Drag a line across the picture that leaves the leader, %1, on the smaller side.</source>
        <translation>Ziehen Sie eine Linie durch das Bild, sodass der Leader %1 auf der kleineren Seite liegt.</translation>
    </message>
    <message>
        <source>Now right-click the old leader, %1, and append an entry there too.</source>
        <translation>Hängen Sie nun per Rechtsklick auch beim alten Leader %1 einen Eintrag an.</translation>
    </message>
    <message>
        <source>There are two leaders, in terms %1 and %2. Right-click the new one, %3, and append an entry.</source>
        <translation>Es gibt zwei Leader, in Term %1 und %2. Hängen Sie per Rechtsklick beim neuen, %3, einen Eintrag an.</translation>
    </message>
    <message>
        <source>Entry %2 on %1 was overwritten and its request rejected. Pause the cluster to review the run.</source>
        <translation>Eintrag %2 auf %1 wurde überschrieben, die Anfrage abgelehnt. Halten Sie den Cluster für einen Rückblick an.</translation>
    </message>
    <message>
        <source>Entry %2 on %1 was overwritten and never took effect. Pause the cluster to review the run.</source>
        <translation>Eintrag %2 auf %1 wurde überschrieben und nie wirksam. Halten Sie den Cluster für einen Rückblick an.</translation>
    </message>
    <message>
        <source>%1 cannot commit entry %2 without a majority. Heal the partition and watch its log.</source>
        <translation>Ohne Mehrheit kann %1 Eintrag %2 nicht committen. Heben Sie die Partition auf und beobachten Sie sein Log.</translation>
    </message>
    <message>
        <source>The new leader has no entry %1 yet. Append an entry to fill that index.</source>
        <translation>Der neue Leader hat noch keinen Eintrag %1. Hängen Sie einen an, um diesen Index zu belegen.</translation>
    </message>
    <message>
        <source>%1 sees the higher term and steps down. Watch entry %2 in its log.</source>
        <translation>%1 sieht den höheren Term und tritt zurück. Beobachten Sie Eintrag %2 in seinem Log.</translation>
    </message>
    <message>
        <source>With CheckQuorum, a leader that is cut off steps down. Switch to the Basic rules to see two leaders.</source>
        <translation>Mit CheckQuorum tritt ein abgeschnittener Leader zurück. Mit den Regeln „Basis“ sind zwei Leader zu sehen.</translation>
    </message>
    <message>
        <source>A rule that Raft needs is off. Switch to the Basic rules to continue.</source>
        <translation>Eine Regel, die Raft braucht, ist aus. Mit den Regeln „Basis“ geht es weiter.</translation>
    </message>
</context>
<context>
    <name>app::TourBar</name>
    <message>
        <source>%1 (%2)</source>
        <comment>an action, its key</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>You are looking at the past. Return to the present to continue the tour.</source>
        <translation>Sie sehen die Vergangenheit. Kehren Sie zur Gegenwart zurück, um die Tour fortzusetzen.</translation>
    </message>
    <message>
        <source>Every node begins as a follower. Start the cluster and watch it elect a leader.</source>
        <translation>Jeder Knoten beginnt als Follower. Starten Sie den Cluster und verfolgen Sie die Wahl.</translation>
    </message>
    <message>
        <source>The cluster is paused. Resume it to see what happens next.</source>
        <translation>Der Cluster ist angehalten. Lassen Sie ihn weiterlaufen, um zu sehen, was passiert.</translation>
    </message>
    <message>
        <source>Start the cluster</source>
        <translation>Cluster starten</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Close the tour. You can restart it from the Help menu.</source>
        <translation>Tour schließen. Im Menü „Hilfe“ lässt sie sich neu starten.</translation>
    </message>
    <message>
        <source>New to Raft? Start here</source>
        <translation>Neu bei Raft? Hier starten</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>You have seen Raft survive a crash and a partition. Drag along the timeline to review the run, press W to ask why, or go on to the lessons.</source>
        <translation>Raft hat einen Absturz und eine Partition überstanden. Die Zeitleiste zeigt den Lauf noch einmal, W fragt nach dem Warum, und die Lektionen führen weiter.</translation>
    </message>
</context>
<context>
    <name>app::TourController</name>
    <message>
        <source>End the lesson first.</source>
        <translation>Beenden Sie zuerst die Lektion.</translation>
    </message>
    <message>
        <source>The tour needs one of Raftarium&apos;s own clusters (Ctrl+N).</source>
        <translation>Die Tour braucht einen Raftarium-eigenen Cluster (Strg+N).</translation>
    </message>
    <message>
        <source>End the comparison first.</source>
        <translation>Beenden Sie zuerst den Vergleich.</translation>
    </message>
</context>
<context>
    <name>app::Workspaces</name>
    <message>
        <source>Leave presenter mode first.</source>
        <translation>Verlassen Sie zuerst den Präsentationsmodus.</translation>
    </message>
</context>
<context>
    <name>app::actions</name>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>Neuer Cluster…</translation>
    </message>
    <message>
        <source>Save cluster…</source>
        <translation>Cluster speichern…</translation>
    </message>
    <message>
        <source>Writes every event since the start to a .raftlog file.</source>
        <translation>Schreibt jedes Ereignis seit dem Start in eine .raftlog-Datei.</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Append a stream…</source>
        <translation>Laufend anhängen…</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>Leader abstürzen lassen</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>&amp;Faults</source>
        <translation>&amp;Störungen</translation>
    </message>
    <message>
        <source>Partition…</source>
        <translation>Partition…</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 ist ausgefallen.</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 ist angehalten.</translation>
    </message>
    <message>
        <source>%1 is not paused.</source>
        <translation>%1 ist nicht angehalten.</translation>
    </message>
    <message>
        <source>&amp;Node</source>
        <translation>&amp;Knoten</translation>
    </message>
    <message>
        <source>Append at this node</source>
        <translation>Bei diesem Knoten anhängen</translation>
    </message>
    <message>
        <source>Append at %1</source>
        <translation>Bei %1 anhängen</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>Untersuchen</translation>
    </message>
    <message>
        <source>Inspect %1</source>
        <translation>%1 untersuchen</translation>
    </message>
    <message>
        <source>Select node %1</source>
        <translation>Knoten %1 auswählen</translation>
    </message>
    <message>
        <source>There is no such node.</source>
        <translation>Diesen Knoten gibt es nicht.</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>A&amp;blauf</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>Schritt zurück</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>Langsamer</translation>
    </message>
    <message>
        <source>Halves the speed.</source>
        <translation>Halbiert das Tempo.</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>Schneller</translation>
    </message>
    <message>
        <source>Doubles the speed.</source>
        <translation>Verdoppelt das Tempo.</translation>
    </message>
    <message>
        <source>Teaching speed (1/25)</source>
        <translation>Lehrtempo (1/25)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>Vollbild</translation>
    </message>
    <message>
        <source>Reset layout</source>
        <translation>Anordnung zurücksetzen</translation>
    </message>
    <message>
        <source>Preferences…</source>
        <translation>Einstellungen…</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>What is this?</source>
        <translation>Was ist das?</translation>
    </message>
    <message>
        <source>Explains what is under the pointer.</source>
        <translation>Erklärt, was unter dem Zeiger liegt.</translation>
    </message>
    <message>
        <source>Keyboard shortcuts…</source>
        <translation>Tastenkürzel…</translation>
    </message>
    <message>
        <source>About Raftarium…</source>
        <translation>Über Raftarium…</translation>
    </message>
    <message>
        <source>Messages in the picture</source>
        <translation>Nachrichten im Bild</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>%1 zum Voter machen</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>%1 zum Learner machen</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster</source>
        <translation>%1 aus dem Cluster entfernen</translation>
    </message>
    <message>
        <source>Crash: %1</source>
        <translation>Absturz: %1</translation>
    </message>
    <message>
        <source>Forward</source>
        <translation>Vorwärts</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>As fast as possible</source>
        <translation>So schnell wie möglich</translation>
    </message>
    <message>
        <source>Compare branches side by side</source>
        <translation>Zweige nebeneinander vergleichen</translation>
    </message>
    <message>
        <source>Compare two branches first.</source>
        <translation>Erst zwei Zweige vergleichen.</translation>
    </message>
    <message>
        <source>Add bookmark</source>
        <translation>Lesezeichen setzen</translation>
    </message>
    <message>
        <source>There is no run yet.</source>
        <translation>Es gibt noch keinen Lauf.</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>Voriges Lesezeichen</translation>
    </message>
    <message>
        <source>Next bookmark</source>
        <translation>Nächstes Lesezeichen</translation>
    </message>
    <message>
        <source>Bookmarks…</source>
        <translation>Lesezeichen…</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>B&amp;earbeiten</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Zeit</translation>
    </message>
    <message>
        <source>Fork here</source>
        <translation>Hier abzweigen</translation>
    </message>
    <message>
        <source>Next caption</source>
        <translation>Nächste Erläuterung</translation>
    </message>
    <message>
        <source>Experiments…</source>
        <translation>Experimente…</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>Nach dem Warum fragen</translation>
    </message>
    <message>
        <source>Export picture…</source>
        <translation>Bild exportieren…</translation>
    </message>
    <message>
        <source>Export transcript…</source>
        <translation>Transkript exportieren…</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>Deliver this packet now</source>
        <translation>Dieses Paket jetzt zustellen</translation>
    </message>
    <message>
        <source>Drop this packet</source>
        <translation>Dieses Paket verwerfen</translation>
    </message>
    <message>
        <source>Duplicate this packet</source>
        <translation>Dieses Paket duplizieren</translation>
    </message>
    <message>
        <source>Hold or release this packet</source>
        <translation>Dieses Paket zurückhalten oder freigeben</translation>
    </message>
    <message>
        <source>Breakpoints</source>
        <translation>Haltepunkte</translation>
    </message>
    <message>
        <source>Add a breakpoint</source>
        <translation>Haltepunkt setzen</translation>
    </message>
    <message>
        <source>Remove all breakpoints</source>
        <translation>Alle Haltepunkte entfernen</translation>
    </message>
    <message>
        <source>Compare with a recording…</source>
        <translation>Mit einer Aufzeichnung vergleichen…</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>Was wäre, wenn…</translation>
    </message>
    <message>
        <source>Go to index…</source>
        <translation>Zu Index gehen…</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>Zoom</translation>
    </message>
    <message>
        <source>Move %1 in the picture</source>
        <translation>%1 im Bild verschieben</translation>
    </message>
    <message>
        <source>Arrangement</source>
        <translation>Anordnung der Knoten</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>Ring</translation>
    </message>
    <message>
        <source>Grid</source>
        <translation>Raster</translation>
    </message>
    <message>
        <source>Free</source>
        <translation>Frei</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Hold or release this link</source>
        <translation>Pakete dieser Verbindung zurückhalten oder freigeben</translation>
    </message>
    <message>
        <source>Next panel</source>
        <translation>Nächster Bereich</translation>
    </message>
    <message>
        <source>Previous panel</source>
        <translation>Voriger Bereich</translation>
    </message>
    <message>
        <source>No difference so far.</source>
        <translation>Bisher kein Unterschied.</translation>
    </message>
    <message>
        <source>This log was imported from another program and is read-only.</source>
        <translation>Dieses Log stammt aus einem anderen Programm und ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>A recording is read-only. Fork it to continue the run in the Lab.</source>
        <translation>Eine Aufzeichnung ist schreibgeschützt. Zweigen Sie ab, um den Lauf im Labor fortzusetzen.</translation>
    </message>
    <message>
        <source>There is no cluster yet.</source>
        <translation>Es gibt noch keinen Cluster.</translation>
    </message>
    <message>
        <source>Lessons…</source>
        <translation>Lektionen…</translation>
    </message>
    <message>
        <source>Opens the guided lessons on elections, the paper&apos;s figures, and the purpose of each rule.</source>
        <translation>Öffnet die Lektionen zu Wahlen, den Abbildungen des Papers und dem Zweck jeder Regel.</translation>
    </message>
    <message>
        <source>Skips to the next caption of the lesson.</source>
        <translation>Springt zur nächsten Erläuterung der Lektion.</translation>
    </message>
    <message>
        <source>Previous caption</source>
        <translation>Vorige Erläuterung</translation>
    </message>
    <message>
        <source>Returns to the previous caption of the lesson.</source>
        <translation>Springt zur vorigen Erläuterung der Lektion.</translation>
    </message>
    <message>
        <source>End lesson</source>
        <translation>Lektion beenden</translation>
    </message>
    <message>
        <source>Closes the captions and keeps the cluster.</source>
        <translation>Schließt die Erläuterungen und behält den Cluster.</translation>
    </message>
    <message>
        <source>Starts a cluster with the size and timing that you choose.</source>
        <translation>Startet einen Cluster mit Größe und Timing Ihrer Wahl.</translation>
    </message>
    <message>
        <source>Varies one setting over many Lab runs and plots the results, as in the paper&apos;s Figure 16.</source>
        <translation>Variiert eine Einstellung über viele Laborläufe und zeigt die Ergebnisse wie in Abbildung 16 des Papers.</translation>
    </message>
    <message>
        <source>Copies the disks of all nodes to a directory that you can open later.</source>
        <translation>Kopiert die Festplatten aller Knoten in einen Ordner, den Sie später öffnen können.</translation>
    </message>
    <message>
        <source>The Lab&apos;s disks are simulated and cannot be saved. Record the run instead.</source>
        <translation>Die simulierten Festplatten des Labors lassen sich nicht speichern. Zeichnen Sie stattdessen den Lauf auf.</translation>
    </message>
    <message>
        <source>Record to file…</source>
        <translation>In Datei aufzeichnen…</translation>
    </message>
    <message>
        <source>Sends the command in the toolbar&apos;s text field to the cluster.</source>
        <translation>Sendet den Befehl aus dem Textfeld der Werkzeugleiste an den Cluster.</translation>
    </message>
    <message>
        <source>Sends requests at a steady rate until you stop the stream.</source>
        <translation>Sendet Anfragen mit fester Rate, bis Sie den Anfragestrom stoppen.</translation>
    </message>
    <message>
        <source>Crashes the leader. It loses its volatile state and keeps its disk.</source>
        <translation>Der Leader stürzt ab. Er verliert seinen flüchtigen Zustand und behält seine Festplatte.</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>Zurzeit gibt es keinen Leader.</translation>
    </message>
    <message>
        <source>There is no run yet. Start a cluster or open a recording.</source>
        <translation>Noch kein Lauf. Starten Sie einen Cluster oder öffnen Sie eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>Saves the cluster, space-time diagram, logs or charts as PNG, SVG or PDF.</source>
        <translation>Speichert Cluster, Raumzeit-Diagramm, Logs oder Diagramme als PNG, SVG oder PDF.</translation>
    </message>
    <message>
        <source>Export video…</source>
        <translation>Video exportieren…</translation>
    </message>
    <message>
        <source>Saves the run as a GIF, MP4 or WebM video.</source>
        <translation>Speichert den Lauf als GIF-, MP4- oder WebM-Video.</translation>
    </message>
    <message>
        <source>Saves a timestamped description of the run as text or Markdown.</source>
        <translation>Speichert eine Beschreibung des Laufs mit Zeitstempeln als Text oder Markdown.</translation>
    </message>
    <message>
        <source>Export etcd TLA+ trace…</source>
        <translation>etcd-TLA+-Trace exportieren…</translation>
    </message>
    <message>
        <source>Export client history…</source>
        <translation>Client-Historie exportieren…</translation>
    </message>
    <message>
        <source>Export ShiViz log…</source>
        <translation>ShiViz-Log exportieren…</translation>
    </message>
    <message>
        <source>Export Perfetto trace…</source>
        <translation>Perfetto-Trace exportieren…</translation>
    </message>
    <message>
        <source>Export Mermaid diagram…</source>
        <translation>Mermaid-Diagramm exportieren…</translation>
    </message>
    <message>
        <source>Export PlantUML diagram…</source>
        <translation>PlantUML-Diagramm exportieren…</translation>
    </message>
    <message>
        <source>Export for dslogs…</source>
        <translation>Für dslogs exportieren…</translation>
    </message>
    <message>
        <source>Export CSV…</source>
        <translation>CSV exportieren…</translation>
    </message>
    <message>
        <source>Export Wireshark capture…</source>
        <translation>Wireshark-Mitschnitt exportieren…</translation>
    </message>
    <message>
        <source>Export for other tools</source>
        <translation>Für andere Werkzeuge exportieren</translation>
    </message>
    <message>
        <source>There are no active faults.</source>
        <translation>Es gibt keine aktiven Störungen.</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>Erst einen Knoten auswählen.</translation>
    </message>
    <message>
        <source>%1 is already a voter.</source>
        <translation>%1 ist bereits Voter.</translation>
    </message>
    <message>
        <source>%1 is already a learner.</source>
        <translation>%1 ist bereits Learner.</translation>
    </message>
    <message>
        <source>%1 is not a member of the cluster.</source>
        <translation>%1 ist kein Mitglied des Clusters.</translation>
    </message>
    <message>
        <source>Force recovery</source>
        <translation>Wiederherstellung erzwingen</translation>
    </message>
    <message>
        <source>Force recovery and accept the loss of data?</source>
        <translation>Wiederherstellung erzwingen und Datenverlust in Kauf nehmen?</translation>
    </message>
    <message>
        <source>The running node with the most up-to-date log becomes the leader. Committed entries that are missing from its log are lost permanently.</source>
        <translation>Der laufende Knoten mit dem aktuellsten Log wird Leader. Committete Einträge, die dort fehlen, gehen endgültig verloren.</translation>
    </message>
    <message>
        <source>%1 is already the leader.</source>
        <translation>%1 ist bereits Leader.</translation>
    </message>
    <message>
        <source>%1 is not a voter.</source>
        <translation>%1 ist nicht stimmberechtigt.</translation>
    </message>
    <message>
        <source>Make voter</source>
        <translation>Zum Voter machen</translation>
    </message>
    <message>
        <source>Adds the node to the voters with a single-server change.</source>
        <translation>Macht den Knoten per Einzelserver-Änderung stimmberechtigt.</translation>
    </message>
    <message>
        <source>Make learner</source>
        <translation>Zum Learner machen</translation>
    </message>
    <message>
        <source>A learner receives the log but does not vote.</source>
        <translation>Ein Learner erhält das Log, stimmt aber nicht ab.</translation>
    </message>
    <message>
        <source>Remove from cluster</source>
        <translation>Aus dem Cluster entfernen</translation>
    </message>
    <message>
        <source>Removes the node from the configuration with a single-server change. The node keeps running.</source>
        <translation>Entfernt den Knoten per Einzelserver-Änderung aus der Konfiguration. Er läuft weiter.</translation>
    </message>
    <message>
        <source>The leader has already appended the new configuration.</source>
        <translation>Der Leader hat die neue Konfiguration bereits angehängt.</translation>
    </message>
    <message>
        <source>No membership change is in progress.</source>
        <translation>Es läuft keine Konfigurationsänderung.</translation>
    </message>
    <message>
        <source>No leadership transfer is in progress.</source>
        <translation>Es läuft keine Leader-Übergabe.</translation>
    </message>
    <message>
        <source>Force recovery…</source>
        <translation>Wiederherstellung erzwingen…</translation>
    </message>
    <message>
        <source>%1 is already up.</source>
        <translation>%1 läuft bereits.</translation>
    </message>
    <message>
        <source>%1 is the leader, so it has no election timer.</source>
        <translation>%1 ist Leader und hat daher keinen Wahl-Timer.</translation>
    </message>
    <message>
        <source>%1 is not a voter, so it cannot start an election.</source>
        <translation>%1 ist nicht stimmberechtigt und kann keine Wahl starten.</translation>
    </message>
    <message>
        <source>Sends the command to this node. A follower forwards it to the leader.</source>
        <translation>Sendet den Befehl an diesen Knoten. Ein Follower leitet ihn an den Leader weiter.</translation>
    </message>
    <message>
        <source>Shows the node&apos;s full state in the Inspector.</source>
        <translation>Zeigt den gesamten Zustand des Knotens im Inspektor.</translation>
    </message>
    <message>
        <source>Explain this node</source>
        <translation>Diesen Knoten erklären</translation>
    </message>
    <message>
        <source>Explains the node&apos;s current state in the Why panel.</source>
        <translation>Erklärt den Zustand des Knotens im Bereich „Warum“.</translation>
    </message>
    <message>
        <source>Explain %1</source>
        <translation>%1 erklären</translation>
    </message>
    <message>
        <source>Select node</source>
        <translation>Knoten auswählen</translation>
    </message>
    <message>
        <source>Select %1</source>
        <translation>%1 auswählen</translation>
    </message>
    <message>
        <source>This fault needs a simulated disk. Fork the run to continue in the Lab.</source>
        <translation>Diese Störung braucht eine simulierte Festplatte. Zweigen Sie ins Labor ab.</translation>
    </message>
    <message>
        <source>This fault is already active.</source>
        <translation>Diese Störung ist bereits aktiv.</translation>
    </message>
    <message>
        <source>More faults</source>
        <translation>Weitere Störungen</translation>
    </message>
    <message>
        <source>Set next election timeout…</source>
        <translation>Nächsten Wahl-Timeout festlegen…</translation>
    </message>
    <message>
        <source>Crash points</source>
        <translation>Absturzpunkte</translation>
    </message>
    <message>
        <source>Crash %1: %2</source>
        <comment>node, when</comment>
        <translation>Absturz von %1: %2</translation>
    </message>
    <message>
        <source>“%1” is not a valid value.</source>
        <translation>„%1“ ist kein gültiger Wert.</translation>
    </message>
    <message>
        <source>No such fault is active.</source>
        <translation>Keine solche Störung ist aktiv.</translation>
    </message>
    <message>
        <source>A fault must end before it repeats, as in “for 200ms every 1s”.</source>
        <translation>Eine Störung muss vor ihrer Wiederholung enden, etwa „for 200ms every 1s“.</translation>
    </message>
    <message>
        <source>Heal “%1”</source>
        <translation>„%1“ beheben</translation>
    </message>
    <message>
        <source>Heal “%1” on %2</source>
        <comment>fault, nodes</comment>
        <translation>„%1“ auf %2 beheben</translation>
    </message>
    <message>
        <source>A probability cannot exceed 100%.</source>
        <translation>Eine Wahrscheinlichkeit beträgt höchstens 100 %.</translation>
    </message>
    <message>
        <source>A link needs two different nodes.</source>
        <translation>Eine Verbindung braucht zwei verschiedene Knoten.</translation>
    </message>
    <message>
        <source>No such link is cut or held.</source>
        <translation>Keine solche Verbindung ist getrennt oder hält Pakete zurück.</translation>
    </message>
    <message>
        <source>A partition needs two groups, as in “S1 S2 | S3”.</source>
        <translation>Eine Partition braucht zwei Gruppen, etwa „S1 S2 | S3“.</translation>
    </message>
    <message>
        <source>Restore links</source>
        <translation>Verbindungen wiederherstellen</translation>
    </message>
    <message>
        <source>Restores cut links and releases held links. Name nodes to restore only their links.</source>
        <translation>Stellt Verbindungen wieder her und gibt ihre Pakete frei. Nennen Sie Knoten, um dies auf deren Verbindungen zu beschränken.</translation>
    </message>
    <message>
        <source>Heal node</source>
        <translation>Störungen eines Knotens beheben</translation>
    </message>
    <message>
        <source>Ends all faults of one node.</source>
        <translation>Beendet alle Störungen eines Knotens.</translation>
    </message>
    <message>
        <source>This rule is already on.</source>
        <translation>Diese Regel ist bereits an.</translation>
    </message>
    <message>
        <source>This rule is already off.</source>
        <translation>Diese Regel ist bereits aus.</translation>
    </message>
    <message>
        <source>Turn on “%1”</source>
        <translation>„%1“ einschalten</translation>
    </message>
    <message>
        <source>Turn off “%1”</source>
        <translation>„%1“ ausschalten</translation>
    </message>
    <message>
        <source>Turn on “%1” for %2</source>
        <translation>„%1“ für %2 einschalten</translation>
    </message>
    <message>
        <source>Turn off “%1” for %2</source>
        <translation>„%1“ für %2 ausschalten</translation>
    </message>
    <message>
        <source>Set election timeout</source>
        <translation>Wahl-Timeout festlegen</translation>
    </message>
    <message>
        <source>Enter a range such as 150-300ms. A single value sets the minimum, and the maximum is twice as long.</source>
        <translation>Geben Sie einen Bereich wie 150-300ms ein. Ein Einzelwert ist das Minimum, das Maximum ist dann doppelt so lang.</translation>
    </message>
    <message>
        <source>Set minimum election timeout</source>
        <translation>Minimalen Wahl-Timeout festlegen</translation>
    </message>
    <message>
        <source>Set maximum election timeout</source>
        <translation>Maximalen Wahl-Timeout festlegen</translation>
    </message>
    <message>
        <source>Set heartbeat interval</source>
        <translation>Heartbeat-Intervall festlegen</translation>
    </message>
    <message>
        <source>Limit messages in flight</source>
        <translation>Unbestätigte Nachrichten begrenzen</translation>
    </message>
    <message>
        <source>Limit bytes in flight</source>
        <translation>Unbestätigte Bytes begrenzen</translation>
    </message>
    <message>
        <source>Limit uncommitted bytes</source>
        <translation>Nicht committete Bytes begrenzen</translation>
    </message>
    <message>
        <source>Limit pending reads</source>
        <translation>Offene Lesezugriffe begrenzen</translation>
    </message>
    <message>
        <source>Set snapshot entry threshold</source>
        <translation>Snapshot-Schwelle festlegen (Einträge)</translation>
    </message>
    <message>
        <source>Set snapshot size threshold</source>
        <translation>Snapshot-Schwelle festlegen (Größe)</translation>
    </message>
    <message>
        <source>Set entries kept after a snapshot</source>
        <translation>Nach Snapshot behaltene Einträge festlegen</translation>
    </message>
    <message>
        <source>Limit snapshot chunks in flight</source>
        <translation>Unbestätigte Snapshot-Blöcke begrenzen</translation>
    </message>
    <message>
        <source>Set speed</source>
        <translation>Tempo festlegen</translation>
    </message>
    <message>
        <source>1x is real time.</source>
        <translation>1x ist Echtzeit.</translation>
    </message>
    <message>
        <source>The speed must be between %1x and %2x.</source>
        <translation>Das Tempo muss zwischen %1x und %2x liegen.</translation>
    </message>
    <message>
        <source>Sends this command to any node.</source>
        <translation>Sendet diesen Befehl an einen beliebigen Knoten.</translation>
    </message>
    <message>
        <source>Read key</source>
        <translation>Schlüssel lesen</translation>
    </message>
    <message>
        <source>Reads the key with ReadIndex. The reply appears in the Clients panel.</source>
        <translation>Liest den Schlüssel per ReadIndex. Die Antwort erscheint im Bereich „Clients“.</translation>
    </message>
    <message>
        <source>Stop the stream of requests</source>
        <translation>Anfragestrom stoppen</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>Timer</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Limits</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Dark theme</source>
        <translation>Dunkles Farbschema</translation>
    </message>
    <message>
        <source>Light theme</source>
        <translation>Helles Farbschema</translation>
    </message>
    <message>
        <source>High-contrast theme</source>
        <translation>Kontrastreiches Farbschema</translation>
    </message>
    <message>
        <source>Language: %1</source>
        <translation>Sprache: %1</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Show panel: %1</source>
        <translation>Bereich einblenden: %1</translation>
    </message>
    <message>
        <source>Hide panel: %1</source>
        <translation>Bereich ausblenden: %1</translation>
    </message>
    <message>
        <source>Add packet rule…</source>
        <translation>Paketregel hinzufügen…</translation>
    </message>
    <message>
        <source>Drops, delays or duplicates only certain messages, such as the next AppendEntries.</source>
        <translation>Verwirft, verzögert oder dupliziert nur bestimmte Nachrichten, etwa das nächste AppendEntries.</translation>
    </message>
    <message>
        <source>Next message</source>
        <translation>Nächste Nachricht</translation>
    </message>
    <message>
        <source>Runs until a message reaches a node.</source>
        <translation>Läuft, bis eine Nachricht ankommt.</translation>
    </message>
    <message>
        <source>Previous message</source>
        <translation>Vorige Nachricht</translation>
    </message>
    <message>
        <source>Next term</source>
        <translation>Nächster Term</translation>
    </message>
    <message>
        <source>Runs until a new term begins.</source>
        <translation>Läuft, bis ein neuer Term beginnt.</translation>
    </message>
    <message>
        <source>Previous term</source>
        <translation>Voriger Term</translation>
    </message>
    <message>
        <source>Next election</source>
        <translation>Nächste Wahl</translation>
    </message>
    <message>
        <source>Runs until a node starts an election.</source>
        <translation>Läuft, bis ein Knoten eine Wahl startet.</translation>
    </message>
    <message>
        <source>Previous election</source>
        <translation>Vorige Wahl</translation>
    </message>
    <message>
        <source>Next leader</source>
        <translation>Nächster Leader</translation>
    </message>
    <message>
        <source>Runs until a candidate wins an election.</source>
        <translation>Läuft, bis ein Kandidat eine Wahl gewinnt.</translation>
    </message>
    <message>
        <source>Previous leader</source>
        <translation>Voriger Leader</translation>
    </message>
    <message>
        <source>Next commit</source>
        <translation>Nächster Commit</translation>
    </message>
    <message>
        <source>Runs until a leader commits an entry.</source>
        <translation>Läuft, bis ein Leader einen Eintrag committet.</translation>
    </message>
    <message>
        <source>Previous commit</source>
        <translation>Voriger Commit</translation>
    </message>
    <message>
        <source>Next fault</source>
        <translation>Nächste Störung</translation>
    </message>
    <message>
        <source>Goes to the next point where a fault begins or ends.</source>
        <translation>Springt zum nächsten Beginn oder Ende einer Störung.</translation>
    </message>
    <message>
        <source>Previous fault</source>
        <translation>Vorige Störung</translation>
    </message>
    <message>
        <source>Next violation</source>
        <translation>Nächste Verletzung</translation>
    </message>
    <message>
        <source>Runs until one of Raft&apos;s properties is violated.</source>
        <translation>Läuft, bis eine Eigenschaft von Raft verletzt wird.</translation>
    </message>
    <message>
        <source>Previous violation</source>
        <translation>Vorige Verletzung</translation>
    </message>
    <message>
        <source>The playhead is at the start of the run.</source>
        <translation>Die Abspielposition ist am Anfang des Laufs.</translation>
    </message>
    <message>
        <source>Advances by one step. The box next to the button sets the step size.</source>
        <translation>Geht einen Schritt weiter. Das Feld daneben bestimmt die Schrittweite.</translation>
    </message>
    <message>
        <source>Goes back one step. A live cluster keeps running while you look back; the Lab waits.</source>
        <translation>Geht einen Schritt zurück. Ein Live-Cluster läuft derweil weiter, das Labor wartet.</translation>
    </message>
    <message>
        <source>Pauses the run, or plays it from the playhead.</source>
        <translation>Hält den Lauf an oder setzt ihn an der Abspielposition fort.</translation>
    </message>
    <message>
        <source>Play backward</source>
        <translation>Rückwärts abspielen</translation>
    </message>
    <message>
        <source>Plays the run in reverse at the current speed.</source>
        <translation>Spielt den Lauf im aktuellen Tempo rückwärts ab.</translation>
    </message>
    <message>
        <source>Go to start</source>
        <translation>Zum Anfang</translation>
    </message>
    <message>
        <source>Moves the playhead to the start of the run.</source>
        <translation>Springt zum Anfang des Laufs.</translation>
    </message>
    <message>
        <source>Go to now</source>
        <translation>Zur Gegenwart</translation>
    </message>
    <message>
        <source>Moves the playhead to the latest event and follows the run.</source>
        <translation>Springt zum neuesten Ereignis und folgt dem Lauf.</translation>
    </message>
    <message>
        <source>Runs slowly enough for you to follow each message.</source>
        <translation>Läuft so langsam, dass Sie jeder Nachricht folgen können.</translation>
    </message>
    <message>
        <source>Real time (1×)</source>
        <translation>Echtzeit (1×)</translation>
    </message>
    <message>
        <source>One second in the cluster takes one real second.</source>
        <translation>Eine Sekunde im Cluster dauert eine echte Sekunde.</translation>
    </message>
    <message>
        <source>Runs as fast as your computer allows.</source>
        <translation>Läuft so schnell, wie Ihr Rechner es erlaubt.</translation>
    </message>
    <message>
        <source>This speed is only available in the Lab and for recordings.</source>
        <translation>Dieses Tempo gibt es nur im Labor und für Aufzeichnungen.</translation>
    </message>
    <message>
        <source>There is only one branch. Fork the run first.</source>
        <translation>Es gibt nur einen Zweig. Zweigen Sie zuerst ab.</translation>
    </message>
    <message>
        <source>Shows two branches at the same point in time and finds where they diverge.</source>
        <translation>Zeigt zwei Zweige zum selben Zeitpunkt und findet die erste Abweichung.</translation>
    </message>
    <message>
        <source>Shows a recording next to this run and finds the first decision that differs.</source>
        <translation>Zeigt eine Aufzeichnung neben diesem Lauf und findet die erste abweichende Entscheidung.</translation>
    </message>
    <message>
        <source>Go to first difference</source>
        <translation>Zum ersten Unterschied</translation>
    </message>
    <message>
        <source>Moves the playhead to the point where the two branches diverge.</source>
        <translation>Springt zur ersten Abweichung der beiden Zweige.</translation>
    </message>
    <message>
        <source>Previous branch</source>
        <translation>Voriger Zweig</translation>
    </message>
    <message>
        <source>Next branch</source>
        <translation>Nächster Zweig</translation>
    </message>
    <message>
        <source>Rename branch…</source>
        <translation>Zweig umbenennen…</translation>
    </message>
    <message>
        <source>Delete branch…</source>
        <translation>Zweig löschen…</translation>
    </message>
    <message>
        <source>There are no bookmarks yet.</source>
        <translation>Es gibt noch keine Lesezeichen.</translation>
    </message>
    <message>
        <source>Marks the position of the playhead so that you can return to it.</source>
        <translation>Markiert die Abspielposition, damit Sie dorthin zurückkehren können.</translation>
    </message>
    <message>
        <source>Commands can only be undone in the Lab.</source>
        <translation>Befehle lassen sich nur im Labor rückgängig machen.</translation>
    </message>
    <message>
        <source>Undoes your last command by forking the run, or moves a dragged node back.</source>
        <translation>Nimmt den letzten Befehl durch Abzweigen zurück oder setzt einen verschobenen Knoten zurück.</translation>
    </message>
    <message>
        <source>Restores what you last undid.</source>
        <translation>Stellt wieder her, was Sie zuletzt rückgängig gemacht haben.</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>Es gibt nichts zu wiederholen.</translation>
    </message>
    <message>
        <source>Starts a new branch at the playhead and keeps the current one.</source>
        <translation>Beginnt an der Abspielposition einen neuen Zweig und behält den aktuellen.</translation>
    </message>
    <message>
        <source>Repeats the run with a different rule, timer or delay, and compares the two runs.</source>
        <translation>Wiederholt den Lauf mit anderen Regeln, Timern oder Latenzen und vergleicht beide Läufe.</translation>
    </message>
    <message>
        <source>Find action…</source>
        <translation>Aktion suchen…</translation>
    </message>
    <message>
        <source>Searches all actions, faults, rules, settings and lessons.</source>
        <translation>Durchsucht alle Aktionen, Störungen, Regeln, Einstellungen und Lektionen.</translation>
    </message>
    <message>
        <source>Search events</source>
        <translation>Ereignisse suchen</translation>
    </message>
    <message>
        <source>Filters the event list by text.</source>
        <translation>Filtert die Ereignisliste nach Text.</translation>
    </message>
    <message>
        <source>Scrolls the logs to an index.</source>
        <translation>Scrollt die Logs zu einem Index.</translation>
    </message>
    <message>
        <source>Explains the selected item, or what is blocking the cluster.</source>
        <translation>Erklärt die Auswahl oder was den Cluster blockiert.</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the next panel.</source>
        <translation>Setzt den Tastaturfokus in den nächsten Bereich.</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the previous panel.</source>
        <translation>Setzt den Tastaturfokus in den vorigen Bereich.</translation>
    </message>
    <message>
        <source>Enters or leaves full-screen mode.</source>
        <translation>Schaltet das Vollbild ein oder aus.</translation>
    </message>
    <message>
        <source>Moves all panels back to their default positions.</source>
        <translation>Setzt alle Bereiche an ihre Standardposition zurück.</translation>
    </message>
    <message>
        <source>Changes the theme, text size, animations and language.</source>
        <translation>Ändert Farbschema, Textgröße, Animationen und Sprache.</translation>
    </message>
    <message>
        <source>Lists all keyboard shortcuts and lets you change them.</source>
        <translation>Zeigt alle Tastenkürzel und lässt Sie diese ändern.</translation>
    </message>
    <message>
        <source>Shows the version and licenses.</source>
        <translation>Zeigt Version und Lizenzen.</translation>
    </message>
    <message>
        <source>Rule set</source>
        <translation>Regelsatz</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Bereiche</translation>
    </message>
    <message>
        <source>Nothing changed: the packet is held, or it already arrives in that order.</source>
        <translation>Keine Änderung: Das Paket wird zurückgehalten oder kommt schon in dieser Reihenfolge an.</translation>
    </message>
    <message>
        <source>Select or point at a packet in flight first.</source>
        <translation>Wählen Sie zuerst ein Paket aus oder zeigen Sie darauf.</translation>
    </message>
    <message>
        <source>Already delivered: the packet is waiting in the inbox of a paused node.</source>
        <translation>Bereits zugestellt: Das Paket wartet im Eingang eines angehaltenen Knotens.</translation>
    </message>
    <message>
        <source>Delivers the packet at once, even if it is delayed or held.</source>
        <translation>Stellt das Paket sofort zu, auch wenn es verzögert oder zurückgehalten wird.</translation>
    </message>
    <message>
        <source>The packet never arrives.</source>
        <translation>Das Paket kommt nie an.</translation>
    </message>
    <message>
        <source>Sends a second copy of the packet.</source>
        <translation>Sendet eine Kopie des Pakets.</translation>
    </message>
    <message>
        <source>Holds the packet that you selected or are pointing at, or releases it.</source>
        <translation>Hält das ausgewählte Paket oder das unter dem Zeiger zurück oder gibt es frei.</translation>
    </message>
    <message>
        <source>Swap with the next packet</source>
        <translation>Mit nächstem Paket tauschen</translation>
    </message>
    <message>
        <source>The packet waits until another packet on its link has arrived.</source>
        <translation>Das Paket wartet, bis ein anderes auf seiner Verbindung angekommen ist.</translation>
    </message>
    <message>
        <source>Deliver first on its link</source>
        <translation>Als erstes der Verbindung zustellen</translation>
    </message>
    <message>
        <source>The other packets on the link wait for this one.</source>
        <translation>Die anderen Pakete der Verbindung warten auf dieses.</translation>
    </message>
    <message>
        <source>Deliver last on its link</source>
        <translation>Als letztes der Verbindung zustellen</translation>
    </message>
    <message>
        <source>Delivers the packet after all others now on its link.</source>
        <translation>Das Paket wartet auf alle anderen, die jetzt auf der Verbindung sind.</translation>
    </message>
    <message>
        <source>Inspect this packet</source>
        <translation>Dieses Paket untersuchen</translation>
    </message>
    <message>
        <source>Shows the fields and bytes of the selected packet.</source>
        <translation>Zeigt Felder und Bytes des ausgewählten Pakets.</translation>
    </message>
    <message>
        <source>Manual delivery</source>
        <translation>Manuelle Zustellung</translation>
    </message>
    <message>
        <source>Holds every packet until you deliver it.</source>
        <translation>Hält jedes Paket zurück, bis Sie es zustellen.</translation>
    </message>
    <message>
        <source>Pauses the cluster at an event, such as a message arriving or a leader stepping down.</source>
        <translation>Hält den Cluster bei einem Ereignis an, etwa wenn eine Nachricht ankommt oder ein Leader zurücktritt.</translation>
    </message>
    <message>
        <source>Break on similar packets</source>
        <translation>Bei ähnlichen Paketen anhalten</translation>
    </message>
    <message>
        <source>Pauses before this receiver gets the same type of message from this sender.</source>
        <translation>Hält an, bevor dieser Empfänger denselben Nachrichtentyp von diesem Absender erhält.</translation>
    </message>
    <message>
        <source>There are no breakpoints.</source>
        <translation>Es gibt keine Haltepunkte.</translation>
    </message>
    <message>
        <source>%1 already exists. Replace it?</source>
        <translation>%1 existiert bereits. Ersetzen?</translation>
    </message>
    <message>
        <source>Start the tour</source>
        <translation>Tour starten</translation>
    </message>
    <message>
        <source>Guides you through the first steps: an election, a crash and a partition.</source>
        <translation>Führt durch die ersten Schritte: Wahl, Absturz und Partition.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Zooms in on the selected node to show more detail. You can also use the mouse wheel.</source>
        <translation>Vergrößert den ausgewählten Knoten und zeigt mehr Details. Das geht auch mit dem Mausrad.</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>Einpassen</translation>
    </message>
    <message>
        <source>Shows the whole cluster.</source>
        <translation>Zeigt den ganzen Cluster.</translation>
    </message>
    <message>
        <source>Move node in the picture</source>
        <translation>Knoten im Bild verschieben</translation>
    </message>
    <message>
        <source>Use the arrow keys, or hold Shift and drag the node.</source>
        <translation>Nutzen Sie die Pfeiltasten oder ziehen Sie den Knoten bei gedrückter Umschalttaste.</translation>
    </message>
    <message>
        <source>Arranges the nodes in a circle.</source>
        <translation>Ordnet die Knoten im Kreis an.</translation>
    </message>
    <message>
        <source>Arranges the nodes in rows, which suits large clusters.</source>
        <translation>Ordnet die Knoten in Reihen an, passend für große Cluster.</translation>
    </message>
    <message>
        <source>Data centers</source>
        <translation>Rechenzentren</translation>
    </message>
    <message>
        <source>Groups the nodes by data center, or by their side of a partition.</source>
        <translation>Gruppiert die Knoten nach Rechenzentrum oder Seite der Partition.</translation>
    </message>
    <message>
        <source>Keeps the nodes where you put them. Hold Shift and drag to move one.</source>
        <translation>Lässt die Knoten, wo Sie sie ablegen. Zum Verschieben mit Umschalt ziehen.</translation>
    </message>
    <message>
        <source>Edit data centers…</source>
        <translation>Rechenzentren bearbeiten…</translation>
    </message>
    <message>
        <source>Names the data centers and assigns nodes to them.</source>
        <translation>Benennt die Rechenzentren und weist ihnen Knoten zu.</translation>
    </message>
    <message>
        <source>No cluster is open.</source>
        <translation>Kein Cluster ist geöffnet.</translation>
    </message>
    <message>
        <source>Reset node positions</source>
        <translation>Knotenpositionen zurücksetzen</translation>
    </message>
    <message>
        <source>Puts all nodes back on the ring.</source>
        <translation>Setzt alle Knoten zurück auf den Ring.</translation>
    </message>
    <message>
        <source>Select a link first: R steps through the links of the selected node.</source>
        <translation>Erst eine Verbindung auswählen: R durchläuft die Verbindungen des ausgewählten Knotens.</translation>
    </message>
    <message>
        <source>Cut or restore this link</source>
        <translation>Diese Verbindung trennen oder wiederherstellen</translation>
    </message>
    <message>
        <source>Affects one direction only. You can also drag from one node to another.</source>
        <translation>Betrifft nur eine Richtung. Sie können auch von einem Knoten zum anderen ziehen.</translation>
    </message>
    <message>
        <source>Packets wait on the link until you release it.</source>
        <translation>Pakete warten, bis Sie die Verbindung freigeben.</translation>
    </message>
    <message>
        <source>Select next link</source>
        <translation>Nächste Verbindung auswählen</translation>
    </message>
    <message>
        <source>Steps through the outgoing and then the incoming links of the selected node.</source>
        <translation>Durchläuft erst die ausgehenden, dann die eingehenden Verbindungen des ausgewählten Knotens.</translation>
    </message>
    <message>
        <source>Select previous link</source>
        <translation>Vorige Verbindung auswählen</translation>
    </message>
    <message>
        <source>No packet is in flight.</source>
        <translation>Kein Paket ist unterwegs.</translation>
    </message>
    <message>
        <source>Select next packet</source>
        <translation>Nächstes Paket auswählen</translation>
    </message>
    <message>
        <source>Steps through the packets in flight, oldest first.</source>
        <translation>Durchläuft die Pakete, die unterwegs sind, das älteste zuerst.</translation>
    </message>
    <message>
        <source>Select previous packet</source>
        <translation>Voriges Paket auswählen</translation>
    </message>
    <message>
        <source>Presenter mode</source>
        <translation>Präsentationsmodus</translation>
    </message>
    <message>
        <source>Workspace</source>
        <translation>Arbeitsbereich</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>Lernen</translation>
    </message>
    <message>
        <source>Shows a large picture with the logs and a legend.</source>
        <translation>Zeigt ein großes Bild mit Logs und Legende.</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Shows the controls for faults, members, timers and rules.</source>
        <translation>Zeigt die Steuerung für Störungen, Mitglieder, Timer und Regeln.</translation>
    </message>
    <message>
        <source>Analyze</source>
        <translation>Analysieren</translation>
    </message>
    <message>
        <source>Shows the events, the inspector, charts and the space-time diagram.</source>
        <translation>Zeigt Ereignisse, Inspektor, Diagramme und das Raumzeit-Diagramm.</translation>
    </message>
    <message>
        <source>Before you continue, restart and reconnect all nodes, including the wiped ones.</source>
        <translation>Zuvor alle Knoten neu starten und verbinden, auch die mit gelöschter Platte.</translation>
    </message>
    <message>
        <source>Use %1 rules</source>
        <comment>a rule set</comment>
        <translation>Regelsatz „%1“ verwenden</translation>
    </message>
    <message>
        <source>Next election timeout</source>
        <translation>Nächster Wahl-Timeout</translation>
    </message>
    <message>
        <source>Next election timeout of %1, in milliseconds:</source>
        <translation>Nächster Wahl-Timeout von %1 in Millisekunden:</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>Opens recordings, other programs&apos; logs, a lesson, an exercise or a submission.</source>
        <translation>Öffnet Aufzeichnungen, Logs fremder Programme, eine Lektion, eine Übung oder eine Abgabe.</translation>
    </message>
    <message>
        <source>Choose another run…</source>
        <translation>Anderen Lauf wählen…</translation>
    </message>
    <message>
        <source>Reads the imported log again and lists its tests.</source>
        <translation>Liest das importierte Log erneut und listet seine Tests auf.</translation>
    </message>
    <message>
        <source>No imported log is open.</source>
        <translation>Es ist kein importiertes Log geöffnet.</translation>
    </message>
    <message>
        <source>Another program&apos;s disks cannot be saved. Record the run instead.</source>
        <translation>Die Platten eines fremden Programms lassen sich nicht speichern. Zeichnen Sie stattdessen den Lauf auf.</translation>
    </message>
    <message>
        <source>Wait until the recording has been read.</source>
        <translation>Warten Sie, bis die Aufzeichnung gelesen ist.</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Export run as web page…</source>
        <translation>Lauf als Webseite exportieren…</translation>
    </message>
    <message>
        <source>Saves the run as one HTML file that plays offline in any browser.</source>
        <translation>Speichert den Lauf als einzelne HTML-Datei, die offline in jedem Browser läuft.</translation>
    </message>
    <message>
        <source>%1 Default: %2.</source>
        <comment>a description, a value</comment>
        <translation>%1 Standard: %2.</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Point at a node, a message, a link or an entry, and press F1.</source>
        <translation>Zeigen Sie auf einen Knoten, eine Nachricht, eine Verbindung oder einen Eintrag und drücken Sie F1.</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>Neue Lektion</translation>
    </message>
    <message>
        <source>Starts five nodes in the Lab and opens the editor for lessons and exercises.</source>
        <translation>Startet fünf Knoten im Labor und öffnet den Editor für Lektionen und Übungen.</translation>
    </message>
    <message>
        <source>New lesson from this run</source>
        <translation>Neue Lektion aus diesem Lauf</translation>
    </message>
    <message>
        <source>Opens your commands in the lesson editor, where you can add captions and save them as a scenario.</source>
        <translation>Öffnet Ihre Befehle im Lektionseditor, wo Sie sie erläutern und als Szenario speichern können.</translation>
    </message>
    <message>
        <source>Edit lesson</source>
        <translation>Lektion bearbeiten</translation>
    </message>
    <message>
        <source>Opens the current lesson or exercise in the editor.</source>
        <translation>Öffnet die aktuelle Lektion oder Übung im Editor.</translation>
    </message>
    <message>
        <source>Save lesson as…</source>
        <translation>Lektion speichern unter…</translation>
    </message>
    <message>
        <source>Saves the lesson in the editor under a new name.</source>
        <translation>Speichert die Lektion im Editor unter neuem Namen.</translation>
    </message>
    <message>
        <source>Export lesson as web page…</source>
        <translation>Lektion als Webseite exportieren…</translation>
    </message>
    <message>
        <source>Saves the current lesson as one file that plays in a browser.</source>
        <translation>Speichert die aktuelle Lektion als einzelne Datei, die im Browser läuft.</translation>
    </message>
    <message>
        <source>Export course as web page…</source>
        <translation>Kurs als Webseite exportieren…</translation>
    </message>
    <message>
        <source>Saves all lessons of the current course as one file that plays in a browser.</source>
        <translation>Speichert alle Lektionen des aktuellen Kurses in einer Datei, die im Browser läuft.</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>&amp;Lektionen</translation>
    </message>
    <message>
        <source>Introduction to Raft</source>
        <translation>Einführung in Raft</translation>
    </message>
    <message>
        <source>Explains Raft from the beginning, in about ten minutes.</source>
        <translation>Erklärt Raft von Grund auf in etwa zehn Minuten.</translation>
    </message>
    <message>
        <source>Open lesson file…</source>
        <translation>Lektionsdatei öffnen…</translation>
    </message>
    <message>
        <source>Opens a lesson, an exercise or a student&apos;s submission.</source>
        <translation>Öffnet eine Lektion, eine Übung oder eine Abgabe.</translation>
    </message>
    <message>
        <source>Reset progress…</source>
        <translation>Fortschritt zurücksetzen…</translation>
    </message>
    <message>
        <source>Marks all lessons and exercises as not completed.</source>
        <translation>Markiert alle Lektionen und Übungen als nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>Abgeben…</translation>
    </message>
    <message>
        <source>Saves your moves and answers as a file for your lecturer.</source>
        <translation>Speichert Ihre Züge und Antworten als Datei für Ihre Lehrperson.</translation>
    </message>
    <message>
        <source>Show solution</source>
        <translation>Lösung zeigen</translation>
    </message>
    <message>
        <source>Replaces your attempt with the author&apos;s solution.</source>
        <translation>Ersetzt Ihren Versuch durch die Musterlösung.</translation>
    </message>
    <message>
        <source>Shows the cluster, logs and caption full screen in large type. Works with a presentation remote; Esc exits.</source>
        <translation>Zeigt Cluster, Logs und Erläuterung im Vollbild mit großer Schrift. Per Presenter bedienbar; Esc beendet.</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>Lesson %1: %2</source>
        <comment>its number, its title</comment>
        <translation>Lektion %1: %2</translation>
    </message>
    <message>
        <source>Linger on key moments</source>
        <translation>Bei wichtigen Momenten verweilen</translation>
    </message>
    <message>
        <source>At teaching speed, waits at each election, new leader and commit until you have read the sentence.</source>
        <translation>Wartet im Lehrtempo bei jeder Wahl, jedem neuen Leader und jedem Commit, bis der Satz gelesen ist.</translation>
    </message>
    <message>
        <source>Open copied link</source>
        <translation>Kopierten Link öffnen</translation>
    </message>
    <message>
        <source>Opens the run whose link is on the clipboard, for example from a web page of Raftarium.</source>
        <translation>Öffnet den Lauf, dessen Link in der Zwischenablage liegt, etwa von einer Webseite von Raftarium.</translation>
    </message>
    <message>
        <source>Copy link to this run</source>
        <translation>Link zu diesem Lauf kopieren</translation>
    </message>
    <message>
        <source>Copies the seed and the commands up to the playhead, for a web page or another Raftarium.</source>
        <translation>Kopiert den Seed und die Befehle bis zum angezeigten Zeitpunkt, für eine Webseite oder ein anderes Raftarium.</translation>
    </message>
    <message>
        <source>Only a run in the Lab can be repeated from a link.</source>
        <translation>Nur ein Lauf im Labor lässt sich aus einem Link wiederholen.</translation>
    </message>
</context>
<context>
    <name>app::complaints</name>
    <message>
        <source>This recording cannot be opened.</source>
        <translation>Diese Aufzeichnung lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>Choose another file: recordings end in .raftlog or .raftlog.gz.</source>
        <translation>Bitte eine andere Datei wählen: Aufzeichnungen enden auf .raftlog oder .raftlog.gz.</translation>
    </message>
    <message>
        <source>This scenario cannot be opened.</source>
        <translation>Dieses Szenario lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>The cluster could not start.</source>
        <translation>Der Cluster konnte nicht starten.</translation>
    </message>
    <message>
        <source>The Lab could not start.</source>
        <translation>Das Labor konnte nicht starten.</translation>
    </message>
    <message>
        <source>The run could not be recorded.</source>
        <translation>Der Lauf konnte nicht aufgezeichnet werden.</translation>
    </message>
    <message>
        <source>The cluster was not saved.</source>
        <translation>Der Cluster wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Record it to a file instead: a recording keeps everything.</source>
        <translation>Stattdessen in eine Datei aufzeichnen: Eine Aufzeichnung behält alles.</translation>
    </message>
    <message>
        <source>Choose a new directory.</source>
        <translation>Bitte ein neues Verzeichnis wählen.</translation>
    </message>
    <message>
        <source>Correct the file or choose another scenario.</source>
        <translation>Korrigieren Sie die Datei oder wählen Sie ein anderes Szenario.</translation>
    </message>
    <message>
        <source>This scenario is shown in English.</source>
        <translation>Dieses Szenario wird auf Englisch angezeigt.</translation>
    </message>
    <message>
        <source>Correct its translation and open the scenario again.</source>
        <translation>Korrigieren Sie die Übersetzung und öffnen Sie es erneut.</translation>
    </message>
    <message>
        <source>Try again with different settings (Ctrl+N).</source>
        <translation>Versuchen Sie es mit anderen Einstellungen (Strg+N).</translation>
    </message>
    <message>
        <source>The run cannot be forked here.</source>
        <translation>Hier lässt sich nicht abzweigen.</translation>
    </message>
    <message>
        <source>Move the playhead, or start a new run in the Lab (Ctrl+N).</source>
        <translation>Ändern Sie die Abspielposition oder starten Sie einen neuen Lauf im Labor (Strg+N).</translation>
    </message>
    <message>
        <source>This run cannot be repeated.</source>
        <translation>Dieser Lauf lässt sich nicht wiederholen.</translation>
    </message>
    <message>
        <source>Start a new run in the Lab (Ctrl+N), where the same seed always gives the same run.</source>
        <translation>Starten Sie einen Lauf im Labor (Strg+N). Dort ergibt derselbe Seed immer denselben Lauf.</translation>
    </message>
    <message>
        <source>Choose another file name or directory.</source>
        <translation>Wählen Sie einen anderen Dateinamen oder Ordner.</translation>
    </message>
    <message>
        <source>This run cannot be saved as a scenario.</source>
        <translation>Dieser Lauf lässt sich nicht als Szenario speichern.</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Grund: %1</translation>
    </message>
    <message>
        <source>Nothing was opened.</source>
        <translation>Es wurde nichts geöffnet.</translation>
    </message>
    <message>
        <source>Choose a recording, a log, a lesson, an exercise or a submission.</source>
        <translation>Wählen Sie eine Aufzeichnung, ein Log, eine Lektion, eine Übung oder eine Abgabe.</translation>
    </message>
</context>
<context>
    <name>app::experiments</name>
    <message>
        <source>%1
%2 % of the runs: at most %3 ms</source>
        <comment>a group; a share; a time</comment>
        <translation>%1
%2 % der Läufe: höchstens %3 ms</translation>
    </message>
    <message>
        <source>%1
%2 % lost: %3 ms</source>
        <comment>a curve; a share; a time</comment>
        <translation>%1
%2 % Verlust: %3 ms</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Timeouts</source>
        <translation>Timeouts</translation>
    </message>
    <message>
        <source>Longest</source>
        <translation>Längste</translation>
    </message>
    <message>
        <source>Loss and commit latency</source>
        <translation>Verlust und Commit-Latenz</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>Verlust</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>Langsamste</translation>
    </message>
    <message>
        <source>Size and throughput</source>
        <translation>Größe und Durchsatz</translation>
    </message>
    <message>
        <source>%1–%2 ms</source>
        <comment>from, to</comment>
        <translation>%1–%2 ms</translation>
    </message>
    <message>
        <source>%1 %</source>
        <comment>a share</comment>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Cumulative percent of runs</source>
        <translation>Läufe, kumuliert in Prozent</translation>
    </message>
    <message>
        <source>Effect of randomness</source>
        <translation>Einfluss des Zufalls</translation>
    </message>
    <message>
        <source>Effect of shorter timeouts</source>
        <translation>Einfluss kürzerer Timeouts</translation>
    </message>
    <message>
        <source>Packet loss (%)</source>
        <translation>Paketverlust (%)</translation>
    </message>
    <message>
        <source>maximum</source>
        <translation>Maximum</translation>
    </message>
    <message>
        <source>95th percentile</source>
        <translation>95. Perzentil</translation>
    </message>
    <message>
        <source>median</source>
        <translation>Median</translation>
    </message>
    <message>
        <source>minimum</source>
        <translation>Minimum</translation>
    </message>
    <message>
        <source>%1
%2 voters: %3 entries per second</source>
        <comment>a curve; a number; a rate</comment>
        <translation>%1
%2 Voter: %3 Einträge pro Sekunde</translation>
    </message>
    <message>
        <source>How long are five nodes without a leader after the leader crashes? Each curve shows one range of election timeouts, as in Figure 16 of the paper (§9.3). A broadcast takes 15 ms, and two of the four remaining nodes cannot be elected.</source>
        <translation>Wie lange sind fünf Knoten nach dem Absturz des Leaders ohne Leader? Jede Kurve zeigt einen Bereich von Wahl-Timeouts, wie in Abbildung 16 des Papers (§9.3). Ein Broadcast dauert 15 ms, und zwei der vier übrigen Knoten sind nicht wählbar.</translation>
    </message>
    <message>
        <source>Time without a leader (ms)</source>
        <translation>Zeit ohne Leader (ms)</translation>
    </message>
    <message>
        <source>How long does it take to commit an entry when packets are dropped? The cluster has five nodes and a link delay of 5 ± 2 ms.</source>
        <translation>Wie lange dauert ein Commit bei Paketverlust? Der Cluster hat fünf Knoten und eine Netzlatenz von 5 ± 2 ms.</translation>
    </message>
    <message>
        <source>Commit latency (ms)</source>
        <translation>Commit-Latenz (ms)</translation>
    </message>
    <message>
        <source>How does the number of voters affect throughput? Clients keep 64 requests outstanding at all times.</source>
        <translation>Wie beeinflusst die Zahl der Voter den Durchsatz? Die Clients halten stets 64 Anfragen offen.</translation>
    </message>
    <message>
        <source>Entries committed per second</source>
        <translation>Committete Einträge pro Sekunde</translation>
    </message>
    <message>
        <source>Lowest</source>
        <translation>Minimum</translation>
    </message>
    <message>
        <source>PreVote and a flapping node</source>
        <translation>PreVote und ein flatternder Knoten</translation>
    </message>
    <message>
        <source>For one minute, one of five nodes is isolated for 700 ms of every second. How long is there no leader, with and without PreVote (dissertation §9.6)?</source>
        <translation>Eine Minute lang ist einer von fünf Knoten jede Sekunde für 700 ms isoliert. Wie lange fehlt ein Leader, mit und ohne PreVote (Dissertation §9.6)?</translation>
    </message>
    <message>
        <source>with PreVote</source>
        <translation>mit PreVote</translation>
    </message>
    <message>
        <source>without PreVote</source>
        <translation>ohne PreVote</translation>
    </message>
</context>
<context>
    <name>app::page</name>
    <message>
        <source>there is nothing in this range; the run ends at %1</source>
        <translation>dieser Bereich ist leer; der Lauf endet bei %1</translation>
    </message>
    <message>
        <source>the export was canceled</source>
        <translation>der Export wurde abgebrochen</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>Committet</translation>
    </message>
    <message>
        <source>Not yet on disk</source>
        <translation>Nicht persistent</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>Verletzungen</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>This recording does not contain the nodes&apos; logs.</source>
        <translation>Diese Aufzeichnung enthält die Logs der Knoten nicht.</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Numbers and colors show the term. A node&apos;s outer ring is its election timer.</source>
        <translation>Zahlen und Farben zeigen den Term. Der äußere Ring ist der Wahl-Timer.</translation>
    </message>
    <message>
        <source>Keys: Space plays, the arrow keys go back and forward, and comma and period step through events.</source>
        <translation>Tasten: Die Leertaste spielt ab, die Pfeiltasten gehen zurück und vor, Komma und Punkt von Ereignis zu Ereignis.</translation>
    </message>
    <message>
        <source>Vote granted</source>
        <translation>Stimme gegeben</translation>
    </message>
    <message>
        <source>Vote denied</source>
        <translation>Stimme verweigert</translation>
    </message>
    <message>
        <source>Entries accepted</source>
        <translation>Einträge bestätigt</translation>
    </message>
    <message>
        <source>Entries rejected</source>
        <translation>Einträge abgelehnt</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Client request</source>
        <translation>Client-Anfrage</translation>
    </message>
    <message>
        <source>Lost message</source>
        <translation>Verlorene Nachricht</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Previous event</source>
        <translation>Vorheriges Ereignis</translation>
    </message>
    <message>
        <source>Next event</source>
        <translation>Nächstes Ereignis</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Show answer</source>
        <translation>Antwort zeigen</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>Nächste Lektion</translation>
    </message>
    <message>
        <source>Next variant</source>
        <translation>Nächste Variante</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Neu beginnen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Switch between light and dark</source>
        <translation>Zwischen Hell und Dunkel wechseln</translation>
    </message>
    <message>
        <source>Copy a link to this instant</source>
        <translation>Link zu diesem Zeitpunkt kopieren</translation>
    </message>
    <message>
        <source>Link copied</source>
        <translation>Link kopiert</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>Richtig.</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>Nicht ganz.</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>Fazit</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Hint %1</source>
        <translation>Tipp %1</translation>
    </message>
    <message>
        <source>Moves allowed: %1</source>
        <translation>Erlaubte Züge: %1</translation>
    </message>
    <message>
        <source>Save this exercise to solve it in Raftarium</source>
        <translation>Übung speichern, um sie in Raftarium zu lösen</translation>
    </message>
    <message>
        <source>Standard</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>the lesson is too long for a web page; shorten it, or record it and export a range of the recording</source>
        <translation>die Lektion ist zu lang für eine Webseite; kürzen Sie sie, oder zeichnen Sie sie auf und exportieren Sie einen Ausschnitt</translation>
    </message>
    <message>
        <source>A Raft run</source>
        <translation>Ein Raft-Lauf</translation>
    </message>
    <message>
        <source>the run is too long for a web page: it has %1 events, and a page holds %2. Choose a shorter range, such as %3 to %4 (--from %3 --to %4)</source>
        <translation>der Lauf ist zu lang für eine Webseite: Er hat %1 Ereignisse, eine Seite fasst %2. Wählen Sie einen kürzeren Bereich, etwa %3 bis %4 (--from %3 --to %4)</translation>
    </message>
    <message>
        <source>Play freely</source>
        <translation>Frei ausprobieren</translation>
    </message>
    <message>
        <source>Your own cluster: append entries, kill nodes, partition the network and ask why.</source>
        <translation>Ihr eigener Cluster: Hängen Sie Einträge an, lassen Sie Knoten abstürzen, partitionieren Sie das Netz und fragen Sie nach dem Warum.</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>Neuer Cluster…</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>Leader abstürzen lassen</translation>
    </message>
    <message>
        <source>Partition…</source>
        <translation>Partition…</translation>
    </message>
    <message>
        <source>Check the nodes of one side. You can also draw a line across the picture.</source>
        <translation>Wählen Sie die Knoten einer Seite. Sie können auch eine Linie durch das Bild ziehen.</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>Alles beheben</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Mehr…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Click a node, a message or an entry.</source>
        <translation>Klicken Sie auf einen Knoten, eine Nachricht oder einen Eintrag.</translation>
    </message>
    <message>
        <source>Messages in flight</source>
        <translation>Offene Nachrichten</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>Zurück zur Lektion</translation>
    </message>
    <message>
        <source>This is your own run now. The lesson continues where you left it.</source>
        <translation>Das ist jetzt Ihr eigener Lauf. Die Lektion geht dort weiter, wo Sie sie verlassen haben.</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>Abgeben</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>Matrikelnummer</translation>
    </message>
    <message>
        <source>The exercise differs for each student. Enter the ID that your lecturer knows you by.</source>
        <translation>Die Übung ist für jede Person anders. Geben Sie die Kennung ein, unter der Ihre Lehrperson Sie kennt.</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>Züge: %1</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Abgeschlossen</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>Datei öffnen…</translation>
    </message>
    <message>
        <source>Save this run</source>
        <translation>Diesen Lauf speichern</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>You can also drop an exercise, a submission or a saved run on this page.</source>
        <translation>Sie können auch eine Übung, eine Abgabe oder einen gespeicherten Lauf auf diese Seite ziehen.</translation>
    </message>
    <message>
        <source>The file is too large.</source>
        <translation>Die Datei ist zu groß.</translation>
    </message>
    <message>
        <source>This page only plays. To give commands and solve exercises, export it from a Raftarium that was built with ./run --web.</source>
        <translation>Diese Seite spielt nur ab. Für Befehle und Übungen exportieren Sie sie aus einem Raftarium, das mit ./run --web gebaut wurde.</translation>
    </message>
    <message>
        <source>A appends, L kills the leader, H heals, Z undoes, W asks why, and 1 to 9 select a node.</source>
        <translation>A hängt an, L lässt den Leader abstürzen, H behebt, Z macht rückgängig, W fragt nach dem Warum, und 1 bis 9 wählen einen Knoten.</translation>
    </message>
    <message>
        <source>Allowed: %1</source>
        <translation>Erlaubt: %1</translation>
    </message>
    <message>
        <source>The engine has stopped. Reload the page.</source>
        <translation>Die Simulation wurde beendet. Laden Sie die Seite neu.</translation>
    </message>
    <message>
        <source>Append at %1</source>
        <translation>Bei %1 anhängen</translation>
    </message>
    <message>
        <source>The goal has not been reached yet. You can still hand in this attempt.</source>
        <translation>Das Ziel ist noch nicht erreicht. Sie können diesen Versuch trotzdem abgeben.</translation>
    </message>
    <message>
        <source>All nodes start as followers. Press Play to watch the first election.</source>
        <translation>Alle Knoten beginnen als Follower. Starten Sie die Wiedergabe, um die erste Wahl zu sehen.</translation>
    </message>
    <message>
        <source>Click a node, a link or a message for its commands. Draw a line across the picture to partition the cluster.</source>
        <translation>Ein Klick auf einen Knoten, eine Verbindung oder eine Nachricht zeigt die Befehle dazu. Eine Linie durch das Bild partitioniert den Cluster.</translation>
    </message>
    <message>
        <source>%1 (at some point)</source>
        <translation>%1 (irgendwann)</translation>
    </message>
    <message>
        <source>%1 (the whole time)</source>
        <translation>%1 (durchgehend)</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>Freigeben</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>Zurückhalten</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>Jetzt zustellen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Read mode</source>
        <translation>Lesemodus</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Restore %1 → %2</source>
        <translation>%1 → %2 wiederherstellen</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>%1 → %2 trennen</translation>
    </message>
    <message>
        <source>Heal: %1</source>
        <translation>Beheben: %1</translation>
    </message>
    <message>
        <source>Fill in every field.</source>
        <translation>Füllen Sie alle Felder aus.</translation>
    </message>
    <message>
        <source>The run is too long for a web page. Undo a command, or start over.</source>
        <translation>Der Lauf ist zu lang für eine Webseite. Machen Sie einen Befehl rückgängig, oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>Es gibt nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>Solved at %1.</source>
        <translation>Gelöst bei %1.</translation>
    </message>
    <message>
        <source>The run is too long for this exercise. Undo a move, or start over.</source>
        <translation>Der Lauf ist zu lang für diese Übung. Nehmen Sie einen Zug zurück oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>A part that must hold the whole time has failed. Undo a move, or start over.</source>
        <translation>Ein Teilziel, das durchgehend gelten muss, ist verletzt. Nehmen Sie einen Zug zurück oder beginnen Sie neu.</translation>
    </message>
    <message>
        <source>a link holds at most %1 characters, %2 events and one hour of cluster time</source>
        <translation>ein Link fasst höchstens %1 Zeichen, %2 Ereignisse und eine Stunde Cluster-Zeit</translation>
    </message>
    <message>
        <source>the link is damaged or incomplete</source>
        <translation>der Link ist beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>Highest term</source>
        <translation>Höchster Term</translation>
    </message>
    <message>
        <source>This discards your moves and answers.</source>
        <translation>Das verwirft Ihre Züge und Antworten.</translation>
    </message>
    <message>
        <source>Not every question has been answered.</source>
        <translation>Nicht jede Frage ist beantwortet.</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Serial number</source>
        <translation>Seriennummer</translation>
    </message>
    <message>
        <source>Known to be committed</source>
        <translation>Commit bekannt</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>Commit nicht bekannt</translation>
    </message>
    <message>
        <source>Overwritten</source>
        <translation>Überschrieben</translation>
    </message>
    <message>
        <source>This discards your solution, your moves and your answers.</source>
        <translation>Das verwirft Ihre Lösung, Ihre Züge und Ihre Antworten.</translation>
    </message>
    <message>
        <source>This run does not reach the goal, but your solution is kept.</source>
        <translation>Dieser Lauf erreicht das Ziel nicht, aber Ihre Lösung bleibt erhalten.</translation>
    </message>
    <message>
        <source>Back to my solution</source>
        <translation>Zurück zu meiner Lösung</translation>
    </message>
    <message>
        <source>Your last run did not reach the goal, so this hands in your solution.</source>
        <translation>Ihr letzter Lauf hat das Ziel nicht erreicht. Deshalb geben Sie Ihre Lösung ab.</translation>
    </message>
    <message>
        <source>Continue my later attempt</source>
        <translation>Meinen späteren Versuch fortsetzen</translation>
    </message>
    <message>
        <source>Back to my attempt</source>
        <translation>Zurück zu meinem Versuch</translation>
    </message>
    <message>
        <source>Open the attempt of “%1”</source>
        <translation>Versuch von „%1“ öffnen</translation>
    </message>
    <message>
        <source>This attempt belongs to “%1”.</source>
        <translation>Dieser Versuch gehört „%1“.</translation>
    </message>
    <message>
        <source>Make “%1” my ID</source>
        <translation>„%1“ als meine Matrikelnummer verwenden</translation>
    </message>
    <message>
        <source>This browser cannot keep your attempt. Hand it in before you close the page.</source>
        <translation>Dieser Browser kann Ihren Versuch nicht speichern. Geben Sie ihn ab, bevor Sie die Seite schließen.</translation>
    </message>
    <message>
        <source>Look for %1 in your downloads.</source>
        <translation>Suchen Sie %1 in Ihren Downloads.</translation>
    </message>
    <message>
        <source>Upload that file to your course. It has the student ID “%1”.</source>
        <translation>Laden Sie diese Datei in Ihrem Kurs hoch. Sie trägt die Matrikelnummer „%1“.</translation>
    </message>
    <message>
        <source>If it is not there, copy this text and save it in a text file.</source>
        <translation>Falls sie fehlt, kopieren Sie diesen Text und speichern Sie ihn als Textdatei.</translation>
    </message>
    <message>
        <source>Or copy the link, open it in a new browser tab, and try again there.</source>
        <translation>Oder kopieren Sie den Link, öffnen Sie ihn in einem neuen Tab und versuchen Sie es dort.</translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation>Inhalt der Datei</translation>
    </message>
    <message>
        <source>Copy text</source>
        <translation>Text kopieren</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message>
        <source>Text copied</source>
        <translation>Text kopiert</translation>
    </message>
    <message>
        <source>The browser does not let the page copy. Copy the selected text yourself.</source>
        <translation>Der Browser lässt die Seite nichts kopieren. Kopieren Sie den markierten Text selbst.</translation>
    </message>
    <message>
        <source>Copy a link to this exercise</source>
        <translation>Link zu dieser Übung kopieren</translation>
    </message>
    <message>
        <source>The link is damaged or incomplete.</source>
        <translation>Der Link ist beschädigt oder unvollständig.</translation>
    </message>
    <message>
        <source>This page needs a current browser with JavaScript. Phones often show a downloaded page without it. Open the page at its web address, or open the file on a computer.</source>
        <translation>Diese Seite braucht einen aktuellen Browser mit JavaScript. Smartphones zeigen eine heruntergeladene Seite oft ohne JavaScript an. Öffnen Sie die Seite unter ihrer Webadresse oder die Datei auf einem Computer.</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
    <message>
        <source>Bring over my moves from another version</source>
        <translation>Meine Züge aus einer anderen Fassung hierher übernehmen</translation>
    </message>
    <message>
        <source>The course has another version of this exercise, probably a newer one. This version may earn no points.</source>
        <translation>Der Kurs enthält eine andere, vermutlich neuere Fassung dieser Übung. Für die hier geöffnete gibt es womöglich keine Punkte.</translation>
    </message>
    <message>
        <source>Continue there with these moves</source>
        <translation>Dort mit diesen Zügen weitermachen</translation>
    </message>
    <message>
        <source>Open the course&apos;s version</source>
        <translation>Fassung des Kurses öffnen</translation>
    </message>
    <message>
        <source>This attempt differs from the current one in this browser. Both are kept.</source>
        <translation>Dieser Versuch weicht vom aktuellen Versuch in diesem Browser ab. Beide bleiben erhalten.</translation>
    </message>
    <message>
        <source>Make this the current attempt</source>
        <translation>Diesen zum aktuellen Versuch machen</translation>
    </message>
    <message>
        <source>Open another kept attempt (%1)</source>
        <translation>Weiteren gespeicherten Versuch öffnen (%1)</translation>
    </message>
    <message>
        <source>Answers: %1</source>
        <translation>Antworten: %1</translation>
    </message>
    <message>
        <source>This discards the attempt that you see, and opens your current one.</source>
        <translation>Das verwirft den angezeigten Versuch und öffnet Ihren aktuellen.</translation>
    </message>
    <message>
        <source>In another tab, you started over or chose another attempt. This tab now shows the same.</source>
        <translation>Sie haben in einem anderen Tab von vorn begonnen oder einen anderen Versuch gewählt. Dieser Tab zeigt jetzt denselben Stand.</translation>
    </message>
    <message>
        <source>This closes the attempt of “%1” and opens your own.</source>
        <translation>Das schließt den Versuch von „%1“ und öffnet Ihren eigenen.</translation>
    </message>
    <message>
        <source>The exercise differs for each ID, so this attempt keeps its ID. Even if that is mistyped, Moodle, Canvas and Gradescope tell your lecturer who sent the file.</source>
        <translation>Die Übung ist für jede Matrikelnummer anders, deshalb behält dieser Versuch seine Nummer. Auch bei einem Tippfehler zeigen Moodle, Canvas und Gradescope der Lehrperson, wer die Datei abgegeben hat.</translation>
    </message>
    <message>
        <source>Use another ID…</source>
        <translation>Andere Matrikelnummer verwenden…</translation>
    </message>
    <message>
        <source>The exercise differs for each ID, so with a new ID you start from the beginning. The attempt of “%1” is kept, and you can still open it and hand it in.</source>
        <translation>Die Übung ist für jede Matrikelnummer anders, mit einer neuen Nummer beginnen Sie also von vorn. Der Versuch von „%1“ bleibt erhalten; Sie können ihn weiterhin öffnen und abgeben.</translation>
    </message>
    <message>
        <source>More below</source>
        <translation>Unten geht es weiter</translation>
    </message>
</context>
<context>
    <name>app::scenarios</name>
    <message>
        <source>follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>Pre-Kandidat</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>up</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>down</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>durable up to %1</source>
        <translation>persistent bis %1</translation>
    </message>
    <message>
        <source>applied up to %1</source>
        <translation>angewendet bis %1</translation>
    </message>
    <message>
        <source>snapshot up to %1</source>
        <translation>Snapshot bis %1</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>hat für %1 gestimmt</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>folgt %1</translation>
    </message>
    <message>
        <source>%1 = %2</source>
        <comment>a key and its value</comment>
        <translation>%1 = %2</translation>
    </message>
    <message>
        <source>voters %1</source>
        <translation>Voter %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, facts about each</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>highest term %1</source>
        <translation>höchster Term %1</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>bei %1</translation>
    </message>
    <message>
        <source>%1 later</source>
        <translation>%1 später</translation>
    </message>
    <message>
        <source> or </source>
        <comment>one of several conditions</comment>
        <translation> oder </translation>
    </message>
    <message>
        <source>not: %1</source>
        <translation>nicht: %1</translation>
    </message>
    <message>
        <source>%1 without a leader</source>
        <translation>%1 ohne Leader</translation>
    </message>
    <message>
        <source>split votes in a row: %1</source>
        <translation>Patts hintereinander: %1</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>alle Knoten</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>die Follower</translation>
    </message>
    <message>
        <source>the others</source>
        <translation>die anderen</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>der Leader</translation>
    </message>
    <message>
        <source>the candidate</source>
        <translation>der Kandidat</translation>
    </message>
    <message>
        <source>all running nodes</source>
        <translation>alle laufenden Knoten</translation>
    </message>
    <message>
        <source>empty log</source>
        <translation>leeres Log</translation>
    </message>
    <message>
        <source>log terms %1</source>
        <translation>Terms im Log: %1</translation>
    </message>
    <message>
        <source>last index %1</source>
        <translation>letzter Index %1</translation>
    </message>
    <message>
        <source>commit index %1</source>
        <translation>Commit-Index %1</translation>
    </message>
    <message>
        <source>has not voted</source>
        <translation>hat nicht abgestimmt</translation>
    </message>
    <message>
        <source>knows no leader</source>
        <translation>kennt keinen Leader</translation>
    </message>
    <message>
        <source>%1 is not set</source>
        <comment>a key</comment>
        <translation>%1 ist nicht gesetzt</translation>
    </message>
    <message>
        <source>highest commit index %1</source>
        <translation>höchster Commit-Index %1</translation>
    </message>
    <message>
        <source>violations: %1</source>
        <translation>Verletzungen: %1</translation>
    </message>
    <message>
        <source>violations of %1: %2</source>
        <comment>a property, how many</comment>
        <translation>Verletzungen von %1: %2</translation>
    </message>
    <message>
        <source>no packets in flight and no pending disk writes</source>
        <translation>keine Pakete unterwegs und keine offenen Schreibvorgänge</translation>
    </message>
    <message>
        <source>number of “%1” events: %2</source>
        <comment>an event, how often</comment>
        <translation>Anzahl der Ereignisse „%1“: %2</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>es gibt keinen Leader</translation>
    </message>
    <message>
        <source>there is exactly one leader</source>
        <translation>es gibt genau einen Leader</translation>
    </message>
    <message>
        <source>the number of leaders is %1</source>
        <translation>die Zahl der Leader ist %1</translation>
    </message>
    <message>
        <source>terms with a tied vote: %1</source>
        <translation>Terms mit Patt: %1</translation>
    </message>
</context>
<context>
    <name>app::start</name>
    <message>
        <source>A real Raft cluster in a window: watch it, break it, understand it.</source>
        <translation>Ein echter Raft-Cluster in einem Fenster: zusehen, stören, verstehen.</translation>
    </message>
    <message>
        <source>Bind to this address instead of loopback; needs --key-file.</source>
        <translation>An diese Adresse statt an Loopback binden; braucht --key-file.</translation>
    </message>
    <message>
        <source>Size of the window, such as 1440x900.</source>
        <translation>Größe des Fensters, etwa 1440x900.</translation>
    </message>
    <message>
        <source>--nodes: expected a number from 1 to 50</source>
        <translation>--nodes: erwartet wird eine Zahl von 1 bis 50</translation>
    </message>
    <message>
        <source>--rate: expected a number from 0.001 to 10</source>
        <translation>--rate: erwartet wird eine Zahl von 0.001 bis 10</translation>
    </message>
    <message>
        <source>--listen: expected an IPv4 or IPv6 address</source>
        <translation>--listen: erwartet wird eine IPv4- oder IPv6-Adresse</translation>
    </message>
    <message>
        <source>--theme: expected dark, light, high-contrast or system</source>
        <translation>--theme: erwartet wird dark, light, high-contrast oder system</translation>
    </message>
    <message>
        <source>--font-scale: expected a number from 0.8 to 2.0</source>
        <translation>--font-scale: erwartet wird eine Zahl von 0.8 bis 2.0</translation>
    </message>
    <message>
        <source>--language: expected one of %1</source>
        <translation>--language: erwartet wird eines von %1</translation>
    </message>
    <message>
        <source>--size: expected something like 1440x900</source>
        <translation>--size: erwartet wird etwas wie 1440x900</translation>
    </message>
    <message>
        <source>--rate: expected a number from 0.001 to 100000, or max</source>
        <translation>--rate: erwartet wird eine Zahl von 0.001 bis 100000 oder max</translation>
    </message>
    <message>
        <source>The variant of the scenario, such as one with a rule off.</source>
        <translation>Die Variante des Szenarios, etwa eine mit ausgeschalteter Regel.</translation>
    </message>
    <message>
        <source>--variant: needs --scenario</source>
        <translation>--variant: braucht --scenario</translation>
    </message>
    <message>
        <source>--seed: expected a whole number up to 9007199254740991</source>
        <translation>--seed: erwartet wird eine ganze Zahl bis 9007199254740991</translation>
    </message>
    <message>
        <source>There is no display for the window. Use raftarium-cli live to run the same cluster in a terminal.</source>
        <translation>Es gibt kein Display für das Fenster. Mit raftarium-cli live läuft derselbe Cluster im Terminal.</translation>
    </message>
    <message>
        <source>Store the nodes&apos; disks in this directory. If it contains a cluster, reopen that cluster.</source>
        <translation>Die Festplatten in diesem Ordner ablegen. Enthält er einen Cluster, wird dieser geöffnet.</translation>
    </message>
    <message>
        <source>Random seed for timeouts and the network. The default is random, or 1 in the Lab.</source>
        <translation>Seed für Timeouts und Netz. Standard: zufällig, im Labor 1.</translation>
    </message>
    <message>
        <source>File with the key that authenticates every packet (at least 16 bytes).</source>
        <translation>Datei mit dem Schlüssel, der jedes Paket authentifiziert (mindestens 16 Bytes).</translation>
    </message>
    <message>
        <source>Color theme: dark, light, high-contrast or system.</source>
        <translation>Farbschema: dark, light, high-contrast oder system.</translation>
    </message>
    <message>
        <source>Text size, 0.8 to 2.0.</source>
        <translation>Textgröße, 0.8 bis 2.0.</translation>
    </message>
    <message>
        <source>Language: en, de or zh_CN.</source>
        <translation>Sprache: en, de oder zh_CN.</translation>
    </message>
    <message>
        <source>--data: cannot be used with --lab, whose disks are simulated</source>
        <translation>--data: nicht mit --lab möglich, dort sind die Festplatten simuliert</translation>
    </message>
    <message>
        <source>Open either a scenario or a recording, not both.</source>
        <translation>Öffnen Sie entweder ein Szenario oder eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>--%1: applies only to a new cluster, not to a scenario or a recording</source>
        <translation>--%1: gilt nur für neue Cluster, nicht für Szenarien oder Aufzeichnungen</translation>
    </message>
    <message>
        <source>--listen: cannot be used with --lab, whose network is simulated</source>
        <translation>--listen: nicht mit --lab möglich, dort ist das Netz simuliert</translation>
    </message>
    <message>
        <source>--scenario: expected a file or the name of a lesson</source>
        <translation>--scenario: erwartet wird eine Datei oder der Name einer Lektion</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Number of nodes, 1 to 50. With --exec and --etcd, the default is 3.</source>
        <translation>Anzahl der Knoten, 1 bis 50. Mit --exec und --etcd ist der Standard 3.</translation>
    </message>
    <message>
        <source>Run in the Lab, in virtual time. The same seed gives the same run.</source>
        <translation>Im Labor in virtueller Zeit ausführen. Derselbe Seed ergibt denselben Lauf.</translation>
    </message>
    <message>
        <source>Speed, 0.001 to 10 times real time. The Lab accepts up to 100000, or max.</source>
        <translation>Tempo, 0.001- bis 10-fache Echtzeit. Das Labor erlaubt bis zu 100000 oder max.</translation>
    </message>
    <message>
        <source>Start paused. Until you finish or close the tour, this is the default unless you give --lab, --data, --rate, --seed or --listen.</source>
        <translation>Angehalten starten. Bis Sie die Tour beenden oder schließen, ist das der Standard, außer mit --lab, --data, --rate, --seed oder --listen.</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Play a scenario file, or a lesson by name or number.</source>
        <translation>Eine Szenariodatei oder Lektion (Name oder Nummer) abspielen.</translation>
    </message>
    <message>
        <source>Your own Raft</source>
        <translation>Ihr eigenes Raft</translation>
    </message>
    <message>
        <source>Watch the tests of an MIT 6.5840 lab. The command follows --.</source>
        <translation>Die Tests eines Labs aus MIT 6.5840 beobachten. Der Befehl folgt auf --.</translation>
    </message>
    <message>
        <source>Run nodes that speak Maelstrom&apos;s protocol. The program&apos;s arguments follow --.</source>
        <translation>Knoten mit Maelstrom-Protokoll ausführen. Die Programmargumente folgen auf --.</translation>
    </message>
    <message>
        <source>Run real etcd members. Another etcd program and its options may follow --.</source>
        <translation>Echte etcd-Mitglieder ausführen. Auf -- kann ein anderes etcd-Programm samt Optionen folgen.</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>Fenster</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>Die Version anzeigen.</translation>
    </message>
    <message>
        <source>A FILE is a recording, a log, a lesson, an exercise, a submission or a folder.
In the window, Space plays or pauses, Ctrl+K finds any action, and Ctrl+F1 lists the shortcuts.
The exit status is 0 when the window is closed, 1 if there is no display, and 2 for invalid arguments.</source>
        <translation>FILE ist eine Aufzeichnung, ein Log, eine Lektion, eine Übung, eine Abgabe oder ein Ordner.
Im Fenster spielt die Leertaste ab oder hält an, Strg+K findet jede Aktion, und Strg+F1 zeigt die Tastenkürzel.
Exit-Code: 0 = Fenster geschlossen, 1 = kein Display, 2 = ungültige Argumente.</translation>
    </message>
    <message>
        <source>--%1: needs --tap, --exec or --etcd</source>
        <translation>--%1: braucht --tap, --exec oder --etcd</translation>
    </message>
    <message>
        <source>--%1: cannot be used with --%2</source>
        <translation>--%1: nicht mit --%2 kombinierbar</translation>
    </message>
    <message>
        <source>--nodes: a lab&apos;s tests choose their own number of nodes; add --play</source>
        <translation>--nodes: Die Tests eines Labs wählen ihre Knotenzahl selbst; ergänzen Sie --play</translation>
    </message>
    <message>
        <source>Rule set: basic, figure-2 or production. The default is your last choice in the window (basic at first), or production with --seed. A saved cluster keeps its rules unless you give this option.</source>
        <translation>Regelsatz: basic, figure-2 oder production. Standard ist die letzte Wahl im Fenster (anfangs basic), mit --seed production. Ein gespeicherter Cluster behält ohne diese Option seine Regeln.</translation>
    </message>
    <message>
        <source>--rules: expected basic, figure-2 or production</source>
        <translation>--rules: erwartet wird basic, figure-2 oder production</translation>
    </message>
    <message>
        <source>Watch the exam of the lab in this directory, or of the program after --.</source>
        <translation>Die Prüfung des Labs in diesem Verzeichnis beobachten, oder die des Programms nach --.</translation>
    </message>
    <message>
        <source>--%1: needs --exam</source>
        <translation>--%1: braucht --exam</translation>
    </message>
</context>
<context>
    <name>app::support</name>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>larger than this cluster&apos;s limit</source>
        <translation>größer als die Grenze dieses Clusters</translation>
    </message>
    <message>
        <source>not JSON</source>
        <translation>kein JSON</translation>
    </message>
    <message>
        <source>wrong checksum</source>
        <translation>falsche Prüfsumme</translation>
    </message>
    <message>
        <source>%1 × %2</source>
        <comment>how many, why</comment>
        <translation>%1 × %2</translation>
    </message>
    <message>
        <source>the key in %3 has %1 bytes; it needs at least %2</source>
        <translation>der Schlüssel in %3 hat %1 Bytes; nötig sind mindestens %2</translation>
    </message>
    <message>
        <source>wrong source address</source>
        <translation>falsche Quelladresse</translation>
    </message>
    <message>
        <source>missing or wrong authentication code</source>
        <translation>Authentifizierungscode fehlt oder ist falsch</translation>
    </message>
    <message>
        <source>invalid envelope</source>
        <translation>ungültiger Rahmen</translation>
    </message>
    <message>
        <source>unsupported protocol version</source>
        <translation>nicht unterstützte Protokollversion</translation>
    </message>
    <message>
        <source>from another cluster</source>
        <translation>aus einem anderen Cluster</translation>
    </message>
    <message>
        <source>from an earlier run of this cluster</source>
        <translation>aus einem früheren Lauf dieses Clusters</translation>
    </message>
    <message>
        <source>addressed to another node</source>
        <translation>an einen anderen Knoten adressiert</translation>
    </message>
    <message>
        <source>same sender and receiver</source>
        <translation>Absender gleich Empfänger</translation>
    </message>
    <message>
        <source>unknown sender</source>
        <translation>unbekannter Absender</translation>
    </message>
    <message>
        <source>unknown message type</source>
        <translation>unbekannter Nachrichtentyp</translation>
    </message>
    <message>
        <source>unsupported message type</source>
        <translation>nicht unterstützter Nachrichtentyp</translation>
    </message>
    <message>
        <source>missing or out-of-range field</source>
        <translation>Feld fehlt oder liegt außerhalb des Wertebereichs</translation>
    </message>
    <message>
        <source>implausibly high term</source>
        <translation>unplausibel hoher Term</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>ungültiger Index</translation>
    </message>
    <message>
        <source>non-consecutive entries</source>
        <translation>nicht fortlaufende Einträge</translation>
    </message>
    <message>
        <source>late or replayed</source>
        <translation>verspätet oder wiederholt</translation>
    </message>
    <message>
        <source>Unknown option &apos;%1&apos;.</source>
        <translation>Unbekannte Option „%1“.</translation>
    </message>
    <message>
        <source>unexpected argument “%1”; see %2 --help</source>
        <translation>unerwartetes Argument „%1“; siehe %2 --help</translation>
    </message>
    <message>
        <source>--%1: expected one of %2</source>
        <translation>--%1: erwartet wird einer der Werte %2</translation>
    </message>
    <message>
        <source>--%1: expected a number from %2 to %3</source>
        <translation>--%1: erwartet wird eine Zahl von %2 bis %3</translation>
    </message>
    <message>
        <source>--field %1: expected your name, “=”, and one of %2.</source>
        <translation>--field %1: erwartet werden Ihr Bezeichner, „=“ und einer der Werte %2.</translation>
    </message>
    <message>
        <source>--%1 does not apply to this kind of cluster</source>
        <translation>--%1 gilt nicht für diese Art von Cluster</translation>
    </message>
    <message>
        <source>Your Raft</source>
        <translation>Ihr Raft</translation>
    </message>
    <message>
        <source>Run the lab&apos;s Raft without tests, for your faults.</source>
        <translation>Das Raft des Labs ohne Tests ausführen, für eigene Störungen.</translation>
    </message>
    <message>
        <source>Repeat the tests, and keep the run that fails.</source>
        <translation>Die Tests wiederholen und den fehlgeschlagenen Lauf behalten.</translation>
    </message>
    <message>
        <source>The limit for --until-failure.</source>
        <translation>Das Limit für --until-failure.</translation>
    </message>
    <message>
        <source>The nodes persist their state: allow kills. Each node finds a directory of its own in $RAFTARIUM_DATA.</source>
        <translation>Die Knoten persistieren ihren Zustand: Abstürze erlauben. Jeder Knoten findet in $RAFTARIUM_DATA ein eigenes Verzeichnis.</translation>
    </message>
    <message>
        <source>Random client requests per second, or 0 for none.</source>
        <translation>Zufällige Client-Anfragen pro Sekunde, 0 für keine.</translation>
    </message>
    <message>
        <source>Give the Figure 2 name of a field or message. Example: --field Epoch=term. May be repeated.</source>
        <translation>Angeben, wie ein Feld oder eine Nachricht in Abbildung 2 heißt. Beispiel: --field Epoch=term. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>--play and --until-failure cannot be used together</source>
        <translation>--play und --until-failure sind nicht kombinierbar</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>noch %1 s</translation>
    </message>
    <message>
        <source>%1 min left</source>
        <translation>noch %1 min</translation>
    </message>
    <message>
        <source>Default: %1.</source>
        <translation>Standard: %1.</translation>
    </message>
    <message>
        <source>Usage: %1 %2</source>
        <translation>Aufruf: %1 %2</translation>
    </message>
    <message>
        <source>Usage: %1 [options] %2</source>
        <translation>Aufruf: %1 [Optionen] %2</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Beispiele:</translation>
    </message>
    <message>
        <source>More: %1 --help-all</source>
        <translation>Mehr: %1 --help-all</translation>
    </message>
    <message>
        <source>More: --help-all, or raftarium-cli help %1</source>
        <translation>Mehr: --help-all oder raftarium-cli help %1</translation>
    </message>
    <message>
        <source>%1: a name was expected, but the value is empty</source>
        <translation>%1: erwartet wird ein Name, der Wert ist aber leer</translation>
    </message>
    <message>
        <source>%1 needs a value, but “%2” looks like an option. If it is the value, write %3=%2</source>
        <translation>%1 braucht einen Wert, aber „%2“ sieht wie eine Option aus. Wenn es der Wert ist, schreiben Sie %3=%2</translation>
    </message>
    <message>
        <source>%1 cannot be used, because etcd would ignore the loopback addresses and data directories that Raftarium gives it. Pass the settings as flags.</source>
        <translation>%1 ist nicht möglich, weil etcd dann die Loopback-Adressen und Datenverzeichnisse von Raftarium ignorieren würde. Geben Sie die Einstellungen als Optionen an.</translation>
    </message>
    <message>
        <source>Name the nodes from n1, or with 0 from n0, as Maelstrom does.</source>
        <translation>Knoten ab n1 benennen, oder mit 0 ab n0 wie in Maelstrom.</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>Prüffälle</translation>
    </message>
    <message>
        <source>Stage only the exam&apos;s items with these names or numbers, separated by commas.</source>
        <translation>Nur die Prüffälle mit diesen Namen oder Nummern nachstellen, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Stage this scenario, or all in this folder, in place of the exam&apos;s own. May be repeated.</source>
        <translation>Statt der mitgelieferten Prüffälle dieses Szenario oder alle in diesem Ordner nachstellen. Mehrfach möglich.</translation>
    </message>
</context>
<context>
    <name>app::synonyms</name>
    <message>
        <source>node server peer replica machine host instance process</source>
        <translation>knoten rechner replikat instanz prozess</translation>
    </message>
    <message>
        <source>leader leadership primary master</source>
        <translation>leader anführer führung</translation>
    </message>
    <message>
        <source>kill crash terminate shutdown destroy die sigkill murder nuke death poweroff</source>
        <translation>abstürzen absturz töten killen abschießen crashen</translation>
    </message>
    <message>
        <source>restart reboot revive resurrect respawn relaunch</source>
        <translation>neustart neustarten hochfahren wiederbeleben</translation>
    </message>
    <message>
        <source>pause suspend</source>
        <translation>anhalten pausieren</translation>
    </message>
    <message>
        <source>resume unpause</source>
        <translation>fortsetzen weiterlaufen</translation>
    </message>
    <message>
        <source>freeze frozen hang hung stall stuck</source>
        <translation>einfrieren blockieren hängen</translation>
    </message>
    <message>
        <source>fail failure</source>
        <translation>ausfall ausfallen versagen</translation>
    </message>
    <message>
        <source>isolate isolation quarantine detach</source>
        <translation>isolieren isolierung abschotten</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>partitionieren partitionierung aufteilen</translation>
    </message>
    <message>
        <source>cut sever block unlink snip</source>
        <translation>trennen kappen unterbrechen</translation>
    </message>
    <message>
        <source>heal repair fix mend cure</source>
        <translation>beheben heilen reparieren aufheben</translation>
    </message>
    <message>
        <source>link connection cable wire channel</source>
        <translation>verbindung verbindungen kabel leitung kanal</translation>
    </message>
    <message>
        <source>packet message rpc datagram msg</source>
        <translation>paket pakete nachricht nachrichten</translation>
    </message>
    <message>
        <source>delay latency lag laggy late</source>
        <translation>verzögerung verzögern latenz netzlatenz</translation>
    </message>
    <message>
        <source>loss lose lost discard</source>
        <translation>verlust paketverlust verlieren verloren</translation>
    </message>
    <message>
        <source>duplicate duplication dup dupe</source>
        <translation>duplizieren duplikat verdoppeln</translation>
    </message>
    <message>
        <source>reorder shuffle scramble misorder</source>
        <translation>umordnen umsortieren mischen</translation>
    </message>
    <message>
        <source>corrupt corruption damage garble mangle tamper</source>
        <translation>beschädigen beschädigt verfälschen</translation>
    </message>
    <message>
        <source>disk storage drive ssd disc wal</source>
        <translation>festplatte platte datenträger laufwerk</translation>
    </message>
    <message>
        <source>wipe erase purge</source>
        <translation>löschen leeren</translation>
    </message>
    <message>
        <source>slow sluggish slowdown</source>
        <translation>langsam verlangsamen bremsen</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>uhr uhrzeit</translation>
    </message>
    <message>
        <source>election</source>
        <translation>wahl neuwahl</translation>
    </message>
    <message>
        <source>remove delete eject expel</source>
        <translation>entfernen ausschließen</translation>
    </message>
    <message>
        <source>cancel abort</source>
        <translation>abbrechen abbruch</translation>
    </message>
    <message>
        <source>persist persistent persistence durable durability</source>
        <translation>persistieren persistenz dauerhaft</translation>
    </message>
    <message>
        <source>lesson scenario example demo exercise</source>
        <translation>lektion lektionen szenario beispiel übung</translation>
    </message>
    <message>
        <source>figure fig</source>
        <translation>abbildung abb</translation>
    </message>
    <message>
        <source>picture image screenshot</source>
        <translation>bild grafik bildschirmfoto</translation>
    </message>
    <message>
        <source>video film movie animation</source>
        <translation>video film</translation>
    </message>
    <message>
        <source>panel dock pane tab</source>
        <translation>bereich reiter</translation>
    </message>
    <message>
        <source>search find</source>
        <translation>suchen suche finden</translation>
    </message>
    <message>
        <source>back previous prev backward</source>
        <translation>zurück vorige voriger voriges rückwärts</translation>
    </message>
    <message>
        <source>max maximum longest</source>
        <translation>maximal maximalen längste</translation>
    </message>
    <message>
        <source>min minimum shortest</source>
        <translation>minimal minimalen kürzeste</translation>
    </message>
    <message>
        <source>quit exit</source>
        <translation>beenden verlassen</translation>
    </message>
</context>
<context>
    <name>app::units</name>
    <message>
        <source>“%1” is not a duration: expected a number with a unit, such as 250us, 12ms, 3s, 2min or 1h</source>
        <translation>„%1“ ist keine Dauer: erwartet wird eine Zahl mit Einheit, etwa 250us, 12ms, 3s, 2min oder 1h</translation>
    </message>
    <message>
        <source>“%1” is not a range of durations: expected a minimum and a maximum, such as 150ms-300ms</source>
        <translation>„%1“ ist kein Zeitbereich: erwartet werden Minimum und Maximum, etwa 150ms-300ms</translation>
    </message>
    <message>
        <source>“%1” is not a probability: expected 0% to 100%, or 0 to 1</source>
        <translation>„%1“ ist keine Wahrscheinlichkeit: erwartet wird 0% bis 100% oder 0 bis 1</translation>
    </message>
    <message>
        <source>“%1” is not a size: expected a number of bytes, such as 65536, 64KiB or 16MiB, up to 1024GiB</source>
        <translation>„%1“ ist keine Größe: erwartet wird eine Bytezahl wie 65536, 64KiB oder 16MiB, bis 1024GiB</translation>
    </message>
    <message>
        <source>“%1” is not a rate: expected requests per second, such as 20/s</source>
        <translation>„%1“ ist keine Rate: erwartet werden Anfragen pro Sekunde, etwa 20/s</translation>
    </message>
</context>
<context>
    <name>cli</name>
    <message>
        <source>standard output cannot be written: %1</source>
        <translation>die Standardausgabe lässt sich nicht schreiben: %1</translation>
    </message>
    <message>
        <source>[%1 more like this since %2] %3</source>
        <comment>count, time, an event</comment>
        <translation>[%1 weitere dieser Art seit %2] %3</translation>
    </message>
</context>
<context>
    <name>cli::ImportCommand</name>
    <message>
        <source>Reading</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>expected “trace import FILE -o OUT.raftlog”</source>
        <translation>erwartet wird „trace import FILE -o OUT.raftlog“</translation>
    </message>
    <message>
        <source>--run: no run matches “%1”. Give a number from 1 to %2, or part of a test&apos;s name.</source>
        <translation>--run: Kein Lauf passt zu „%1“. Geben Sie eine Zahl von 1 bis %2 oder einen Teil eines Testnamens an.</translation>
    </message>
    <message>
        <source>lines shortened to the limit of %1: %2</source>
        <translation>auf das Limit von %1 gekürzte Zeilen: %2</translation>
    </message>
    <message>
        <source>none found</source>
        <translation>keine gefunden</translation>
    </message>
    <message>
        <source>Nodes: %1. Leaders (terms): %2</source>
        <translation>Knoten: %1. Leader (Terms): %2</translation>
    </message>
    <message>
        <source>Imported run %1.</source>
        <translation>Lauf %1 importiert.</translation>
    </message>
    <message>
        <source>Add -o OUT.raftlog to import run %1.</source>
        <translation>Ergänzen Sie -o OUT.raftlog, um Lauf %1 zu importieren.</translation>
    </message>
    <message>
        <source>Choose another with --run.</source>
        <translation>Einen anderen wählen Sie mit --run.</translation>
    </message>
    <message>
        <source>Convert another program&apos;s log to a recording.</source>
        <translation>Ein fremdes Log in eine Aufzeichnung umwandeln.</translation>
    </message>
    <message>
        <source>Reads logs of course labs, etcd, hashicorp/raft and ShiViz. Files of single nodes are merged by time. Without -o, it only lists the runs in the log.
A folder stands for the logs in it, and - is standard input. The exit code is 3 if too few lines are understood. docs/logs.md describes lines and patterns.</source>
        <translation>Liest Logs aus Praktika, etcd, hashicorp/raft und ShiViz. Dateien einzelner Knoten werden zeitlich zusammengeführt. Ohne -o werden die Läufe im Log nur aufgelistet.
Ein Ordner steht für die Logs darin, - für die Standardeingabe. Werden zu wenige Zeilen erkannt, ist der Exit-Code 3. docs/logs.md beschreibt Zeilen und Muster.</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>The recording to write; - is standard output.</source>
        <translation>Die Zielaufzeichnung; - ist die Standardausgabe.</translation>
    </message>
    <message>
        <source>A run&apos;s number, or part of its name. The default is the first failed test, or else the first run.</source>
        <translation>Nummer oder Namensteil eines Laufs. Standard ist der erste fehlgeschlagene Test, sonst der erste Lauf.</translation>
    </message>
    <message>
        <source>Show how each line of the run was read.</source>
        <translation>Zeigen, wie jede Zeile des Laufs gelesen wurde.</translation>
    </message>
    <message>
        <source>Say what a kind of line means. You can repeat this option.</source>
        <translation>Die Bedeutung einer Zeilenart angeben. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Keep each --pattern for later imports.</source>
        <translation>Jedes --pattern für spätere Importe speichern.</translation>
    </message>
    <message>
        <source>Use these patterns instead of the saved ones.</source>
        <translation>Diese Muster statt der gespeicherten verwenden.</translation>
    </message>
    <message>
        <source>Use this format instead of detecting it.</source>
        <translation>Das Format vorgeben, statt es zu erkennen.</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>Ein JSON-Objekt ausgeben.</translation>
    </message>
</context>
<context>
    <name>cli::banner</name>
    <message>
        <source>    %1 (%2): %3</source>
        <translation>    %1 (%2): %3</translation>
    </message>
    <message>
        <source>    %1</source>
        <translation>    %1</translation>
    </message>
    <message>
        <source>*** Rules of Raft are off: this run may violate Raft&apos;s guarantees ***</source>
        <translation>*** Raft-Regeln sind aus: Dieser Lauf kann die Garantien von Raft verletzen ***</translation>
    </message>
    <message>
        <source>*** Rules of Raft were off in this run: it may have violated Raft&apos;s guarantees ***</source>
        <translation>*** Raft-Regeln waren aus: Dieser Lauf kann die Garantien von Raft verletzt haben ***</translation>
    </message>
    <message>
        <source>Rule set: Basic (exactly Figure 2 of the Raft paper)</source>
        <translation>Regelsatz: Basis (genau Abbildung 2 des Raft-Papers)</translation>
    </message>
    <message>
        <source>Rule set: Optimized (without %1)</source>
        <translation>Regelsatz: Optimiert (ohne %1)</translation>
    </message>
</context>
<context>
    <name>cli::experiment</name>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>median</source>
        <translation>Median</translation>
    </message>
    <message>
        <source>mean</source>
        <translation>Mittel</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>Geschrieben in %1</translation>
    </message>
    <message>
        <source>expected one of these experiments:</source>
        <translation>erwartet wird eines dieser Experimente:</translation>
    </message>
    <message>
        <source>“%1” is not a group of this experiment</source>
        <translation>„%1“ ist keine Gruppe dieses Experiments</translation>
    </message>
    <message>
        <source>min</source>
        <translation>min</translation>
    </message>
    <message>
        <source>max</source>
        <translation>max</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>fehlend</translation>
    </message>
    <message>
        <source>Measured %2 in %3 s; runs per group: %1</source>
        <translation>%2 in %3 s gemessen; Läufe pro Gruppe: %1</translation>
    </message>
    <message>
        <source>there is no experiment “%1”.</source>
        <translation>es gibt kein Experiment „%1“.</translation>
    </message>
    <message>
        <source>Choose one of:</source>
        <translation>Zur Auswahl stehen:</translation>
    </message>
    <message>
        <source>Measuring</source>
        <translation>Messen</translation>
    </message>
</context>
<context>
    <name>cli::exports</name>
    <message>
        <source>--to is before --from</source>
        <translation>--to liegt vor --from</translation>
    </message>
    <message>
        <source>expected “trace export --format NAME FILE -o OUT”</source>
        <translation>erwartet wird „trace export --format NAME DATEI -o AUSGABE“</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Convert a recording to a web page or for another tool.</source>
        <translation>Eine Aufzeichnung als Webseite oder für andere Tools exportieren.</translation>
    </message>
    <message>
        <source>Formats: %1.
A run that the format cannot express is refused. The file - is standard input. docs/exports.md describes each format.</source>
        <translation>Formate: %1.
Ein Lauf, den das Format nicht darstellen kann, wird abgelehnt. Die Datei - ist die Standardeingabe. docs/exports.md beschreibt die Formate.</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>The format.</source>
        <translation>Das Format.</translation>
    </message>
    <message>
        <source>Omit events before this time, such as 2s.</source>
        <translation>Ereignisse vor dieser Zeit auslassen, etwa 2s.</translation>
    </message>
    <message>
        <source>Omit events after this time.</source>
        <translation>Ereignisse nach dieser Zeit auslassen.</translation>
    </message>
    <message>
        <source>The file to write; - is standard output.</source>
        <translation>Die Zieldatei; - ist die Standardausgabe.</translation>
    </message>
</context>
<context>
    <name>cli::grade</name>
    <message>
        <source>Grading</source>
        <translation>Bewerten</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Student</source>
        <translation>Person</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Moves</source>
        <translation>Züge</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>%1 (duplicate)</source>
        <translation>%1 (doppelt)</translation>
    </message>
    <message>
        <source>Solved: %1 of %2</source>
        <translation>Gelöst: %1 von %2</translation>
    </message>
    <message>
        <source>expected an exercise, followed by submissions or folders</source>
        <translation>erwartet wird eine Übung, gefolgt von Abgaben oder Ordnern</translation>
    </message>
    <message>
        <source>“%1” is the students&apos; copy; grading needs the lecturer&apos;s copy</source>
        <translation>„%1“ ist die Studierendenfassung; zum Bewerten ist die Lehrendenfassung nötig</translation>
    </message>
    <message>
        <source>there are no submissions in “%1”</source>
        <translation>„%1“ enthält keine Abgaben</translation>
    </message>
    <message>
        <source>Grade the submissions for an exercise.</source>
        <translation>Die Abgaben zu einer Übung bewerten.</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Also write the table to this file as CSV.</source>
        <translation>Die Tabelle auch als CSV in diese Datei schreiben.</translation>
    </message>
    <message>
        <source>Print the table as JSON.</source>
        <translation>Die Tabelle als JSON ausgeben.</translation>
    </message>
    <message>
        <source>there is no exercise in “%1”</source>
        <translation>„%1“ enthält keine Übung</translation>
    </message>
    <message>
        <source>--points is given more often than there are exercises</source>
        <translation>--points ist öfter angegeben, als es Übungen gibt</translation>
    </message>
    <message>
        <source>--points: “%1” is not a number of points; expected a list such as 8,1,0.5</source>
        <translation>--points: „%1“ ist keine Punktzahl; erwartet wird eine Liste wie 8,1,0.5</translation>
    </message>
    <message>
        <source>Grade this exercise too. You can repeat the option.</source>
        <translation>Bewertet auch diese Übung. Die Option lässt sich wiederholen.</translation>
    </message>
    <message>
        <source>The points for the goal and for each question, such as 8,1,1. Repeat it for each exercise. The default is 1 each.</source>
        <translation>Die Punkte für das Ziel und für jede Frage, etwa 8,1,1. Für jede Übung wiederholbar. Standard ist je 1.</translation>
    </message>
    <message>
        <source>Accept submissions that were made for another goal, other limits or other allowed commands.</source>
        <translation>Nimmt Abgaben an, die für ein anderes Ziel, andere Grenzen oder andere erlaubte Befehle entstanden sind.</translation>
    </message>
    <message>
        <source>Write both tables as an .xlsx workbook.</source>
        <translation>Schreibt beide Tabellen als .xlsx-Arbeitsmappe.</translation>
    </message>
    <message>
        <source>Write a CSV file for Moodle&apos;s grade import.</source>
        <translation>Schreibt eine CSV-Datei für den Bewertungsimport von Moodle.</translation>
    </message>
    <message>
        <source>Write a CSV file for the Canvas gradebook.</source>
        <translation>Schreibt eine CSV-Datei für das Notenbuch von Canvas.</translation>
    </message>
    <message>
        <source>Write Gradescope&apos;s results.json for one student&apos;s files.</source>
        <translation>Schreibt die results.json von Gradescope für die Dateien einer Person.</translation>
    </message>
    <message>
        <source>the zip file has more than %1 files</source>
        <translation>die Zip-Datei enthält mehr als %1 Dateien</translation>
    </message>
    <message>
        <source>zip files may be nested %1 deep</source>
        <translation>Zip-Dateien dürfen %1 Ebenen tief verschachtelt sein</translation>
    </message>
    <message>
        <source>the file is too large for a submission</source>
        <translation>die Datei ist zu groß für eine Abgabe</translation>
    </message>
    <message>
        <source>the zip file holds more than %1 MiB</source>
        <translation>die Zip-Datei enthält mehr als %1 MiB</translation>
    </message>
    <message>
        <source>the workbook could not be made</source>
        <translation>die Arbeitsmappe ließ sich nicht erstellen</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message>
        <source>edited by hand</source>
        <translation>von Hand bearbeitet</translation>
    </message>
    <message>
        <source>same moves as %1</source>
        <translation>dieselben Züge wie %1</translation>
    </message>
    <message>
        <source>%1: question %2</source>
        <translation>%1: Frage %2</translation>
    </message>
    <message>
        <source>%1 is not text in UTF-8; save the roster as “CSV UTF-8”</source>
        <translation>%1 ist kein Text in UTF-8; speichern Sie die Liste als „CSV UTF-8“</translation>
    </message>
    <message>
        <source>%1 lists no students; it needs a column such as “Student ID”, “ID number”, “SIS User ID”, “Username” or “Email”, or one ID on each line</source>
        <translation>%1 nennt niemanden; nötig ist eine Spalte wie „Matrikelnummer“, „ID-Nummer“, „SIS User ID“, „Anmeldename“ oder „Email“, oder eine Kennung pro Zeile</translation>
    </message>
    <message>
        <source>Unpack the zip file with another program, and grade the folder.</source>
        <translation>Entpacken Sie die Zip-Datei mit einem anderen Programm und bewerten Sie den Ordner.</translation>
    </message>
    <message>
        <source>Look at it, or ask for the file that “Hand in” saved.</source>
        <translation>Sehen Sie sich die Datei an oder bitten Sie um die Datei, die „Abgeben“ gespeichert hat.</translation>
    </message>
    <message>
        <source>If you changed the exercise, add --regrade.</source>
        <translation>Falls Sie die Übung geändert haben, geben Sie --regrade an.</translation>
    </message>
    <message>
        <source>If you changed the exercise, grade with the version that you handed out.</source>
        <translation>Falls Sie die Übung geändert haben, bewerten Sie mit der ausgegebenen Fassung.</translation>
    </message>
    <message>
        <source>Not graded: %1. %2</source>
        <translation>Nicht bewertet: %1. %2</translation>
    </message>
    <message>
        <source>The platform could not identify %1, whose ID is shared or of another kind than the others&apos;. Use its export as the roster, or enter the grade by hand.</source>
        <translation>Die Plattform könnte %1 nicht zuordnen: Die Kennung ist doppelt oder von anderer Art als die übrigen. Nehmen Sie den Export der Plattform als Teilnehmerliste oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>Students without a grade, who are in no upload: %1 of %2</source>
        <translation>Personen ohne Bewertung, die in keiner Importdatei stehen: %1 von %2</translation>
    </message>
    <message>
        <source>It counts if it is the student&apos;s best; check whether it came too late.</source>
        <translation>Sie zählt, wenn sie die beste Abgabe der Person ist; prüfen Sie, ob sie zu spät kam.</translation>
    </message>
    <message>
        <source>Its points (%1) are not in the upload.</source>
        <translation>Ihre Punkte (%1) fehlen in der Importdatei.</translation>
    </message>
    <message>
        <source>Gradescope&apos;s results are for one student, but the files have %1 senders.</source>
        <translation>Die Ergebnisse für Gradescope gelten für eine Person, aber die Dateien stammen von %1 Personen.</translation>
    </message>
    <message>
        <source>The upload has the IDs as the students typed them. To check them, add --roster.</source>
        <translation>Die Importdatei enthält die Kennungen so, wie sie eingetippt wurden. Mit --roster werden sie geprüft.</translation>
    </message>
    <message>
        <source>Files graded: %1 of %2</source>
        <translation>Bewertete Dateien: %1 von %2</translation>
    </message>
    <message>
        <source>Files whose points are not in the upload: %1 graded, %2 not graded</source>
        <translation>Dateien, deren Punkte in der Importdatei fehlen: %1 bewertet, %2 nicht bewertet</translation>
    </message>
    <message>
        <source>this is not a readable zip file (it has 0 bytes)</source>
        <translation>dies ist keine lesbare Zip-Datei (sie hat 0 Bytes)</translation>
    </message>
    <message>
        <source>its end is missing</source>
        <translation>ihr Ende fehlt</translation>
    </message>
    <message>
        <source>this is not a readable zip file (%1)</source>
        <translation>dies ist keine lesbare Zip-Datei (%1)</translation>
    </message>
    <message>
        <source>the file is encrypted</source>
        <translation>die Datei ist verschlüsselt</translation>
    </message>
    <message>
        <source>Raftarium lacks the compression method %1</source>
        <translation>Raftarium kennt das Kompressionsverfahren %1 nicht</translation>
    </message>
    <message>
        <source>the file is damaged (%1)</source>
        <translation>die Datei ist beschädigt (%1)</translation>
    </message>
    <message>
        <source>its size is wrong</source>
        <translation>ihre Größe stimmt nicht</translation>
    </message>
    <message>
        <source>it was made for “%1”, which may now be “%2” or “%3”</source>
        <translation>sie wurde für „%1“ erstellt, was jetzt „%2“ oder „%3“ sein kann</translation>
    </message>
    <message>
        <source>that would overwrite a table of your own; choose another name, or add --force</source>
        <translation>das würde eine Ihrer eigenen Tabellen überschreiben; wählen Sie einen anderen Namen oder geben Sie --force an</translation>
    </message>
    <message>
        <source>Replays each submission against the lecturer&apos;s copy of the exercise. A course, or “all” for the built-in one, stands for its exercises, and a folder or zip file for all files in it. Each file gets a row: solved, unsolved, forbidden, changed, damaged, unsupported or over-limit. It counts for the student who sent it, and a warning names each file whose points are not in the upload.
Exit code: 0 = every file got a row, 2 = invalid arguments or exercise, a missing file or a damaged download, 3 = the table could not be written.</source>
        <translation>Spielt jede Abgabe mit der Lehrfassung der Übung nach. Ein Kurs („all“ ist der eingebaute) steht für seine Übungen, ein Ordner oder eine Zip-Datei für alle Dateien darin. Jede Datei erhält eine Zeile: solved, unsolved, forbidden, changed, damaged, unsupported oder over-limit. Sie zählt für die Person, die sie hochgeladen hat. Eine Warnung nennt jede Datei, deren Punkte in der Importdatei fehlen.
Exit-Code: 0 = jede Datei hat eine Zeile, 2 = ungültige Argumente oder Übung, eine fehlende Datei oder ein beschädigter Download, 3 = die Tabelle ließ sich nicht schreiben.</translation>
    </message>
    <message>
        <source>The class list, as CSV. Adds a table with one row per student, which --csv then writes. Repeat it for each section.</source>
        <translation>Die Teilnehmerliste als CSV. Ergänzt eine Tabelle mit einer Zeile pro Person, die --csv dann schreibt. Wiederholen Sie die Option für jede Gruppe.</translation>
    </message>
    <message>
        <source>%1. Nothing was written; download it again.</source>
        <translation>%1. Es wurde nichts geschrieben; laden Sie die Datei erneut herunter.</translation>
    </message>
    <message>
        <source>the file cannot be read</source>
        <translation>die Datei lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>the zip file is empty, or has only hidden files</source>
        <translation>die Zip-Datei ist leer oder enthält nur versteckte Dateien</translation>
    </message>
    <message>
        <source>%1: the download holds more than %2 files or %3 GiB. Grade it in parts.</source>
        <translation>%1: Der Download enthält mehr als %2 Dateien oder %3 GiB. Bewerten Sie ihn in Teilen.</translation>
    </message>
    <message>
        <source>the folder is empty, or has only hidden files</source>
        <translation>der Ordner ist leer oder enthält nur versteckte Dateien</translation>
    </message>
    <message>
        <source>Sent “%1”, which was not graded.</source>
        <translation>Hat „%1“ abgegeben; die Datei wurde nicht bewertet.</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Add the assignment&apos;s grading worksheet with --roster, or enter the grade by hand.</source>
        <translation>Geben Sie die Bewertungstabelle der Aufgabe mit --roster an oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>Use the platform&apos;s export as the roster, or enter the grade by hand.</source>
        <translation>Nehmen Sie den Export der Plattform als Teilnehmerliste oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>Several students are named %1. By the ID in the file, it counts for %2.</source>
        <translation>Mehrere Personen heißen %1. Nach der Kennung in der Datei zählt sie für %2.</translation>
    </message>
    <message>
        <source>Several students are named %1, and the ID “%2” does not say which one sent it.</source>
        <translation>Mehrere Personen heißen %1, und die Kennung „%2“ zeigt nicht, von wem die Datei stammt.</translation>
    </message>
    <message>
        <source>The roster has no %1. By the ID in the file, it counts for %2; check that this is the sender.</source>
        <translation>%1 steht nicht auf der Teilnehmerliste. Nach der Kennung in der Datei zählt sie für %2; prüfen Sie, ob das dieselbe Person ist.</translation>
    </message>
    <message>
        <source>Its sender, %1, is not on the roster. Add the sender&apos;s section with --roster, or enter the grade by hand.</source>
        <translation>Sie stammt von %1, doch diese Person steht nicht auf der Teilnehmerliste. Geben Sie deren Gruppe mit --roster an oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>It has no student ID. Grade the platform&apos;s download with --roster, or enter the grade by hand.</source>
        <translation>Sie enthält keine Kennung. Bewerten Sie den Download der Plattform mit --roster oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>The ID “%1” is not on the roster. Add it there, or enter the grade by hand.</source>
        <translation>Die Kennung „%1“ steht nicht auf der Teilnehmerliste. Ergänzen Sie sie dort oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>Several students have the ID “%1”. Correct the roster.</source>
        <translation>Mehrere Personen haben die Kennung „%1“. Korrigieren Sie die Teilnehmerliste.</translation>
    </message>
    <message>
        <source>Several senders typed the ID “%1”, and only the lowest of their grades counts for %2.</source>
        <translation>Mehrere Personen haben die Kennung „%1“ eingetippt; für %2 zählt nur die niedrigste ihrer Punktzahlen.</translation>
    </message>
    <message>
        <source>Files whose typed IDs could not be checked, because the roster has no ID numbers for their senders: %1.</source>
        <translation>Dateien, deren eingetippte Kennung sich nicht prüfen ließ, weil in der Teilnehmerliste die Matrikelnummer fehlt: %1.</translation>
    </message>
    <message>
        <source>%1 sent it, but it has the ID of %2. Check whose work it is.</source>
        <translation>Sie stammt von %1, enthält aber die Kennung von %2. Prüfen Sie, wessen Arbeit es ist.</translation>
    </message>
    <message>
        <source>%1 sent it, and a file of %2 has the same ID, “%3”. Check whose work it is.</source>
        <translation>Sie stammt von %1, und eine Datei von %2 enthält dieselbe Kennung „%3“. Prüfen Sie, wessen Arbeit es ist.</translation>
    </message>
    <message>
        <source>%1 sent it, but Gradescope does not know the ID “%2” as theirs.</source>
        <translation>Sie stammt von %1, aber Gradescope kennt die Kennung „%2“ für diese Person nicht.</translation>
    </message>
    <message>
        <source>It counts for %1, but nobody on the roster has its ID, “%2”. Check that the sender is not a namesake from another section.</source>
        <translation>Sie zählt für %1, doch ihre Kennung „%2“ steht nicht in der Teilnehmerliste. Prüfen Sie, ob sie von einer gleichnamigen Person aus einer anderen Gruppe stammt.</translation>
    </message>
    <message>
        <source>%1: line %2: %3</source>
        <translation>%1: Zeile %2: %3</translation>
    </message>
    <message>
        <source>%1 has no ID, and is left out.</source>
        <translation>%1 hat keine Kennung und wird ausgelassen.</translation>
    </message>
    <message>
        <source>the row has more cells than the header. Check that a name with a comma is in quotes.</source>
        <translation>die Zeile hat mehr Zellen als die Kopfzeile. Prüfen Sie, ob ein Name mit Komma in Anführungszeichen steht.</translation>
    </message>
    <message>
        <source>a quote (&quot;) is closed only in a later row; remove it</source>
        <translation>ein Anführungszeichen (&quot;) wird erst in einer späteren Zeile geschlossen; entfernen Sie es</translation>
    </message>
    <message>
        <source>a spreadsheet has rounded the ID to “%1”; use the file as you downloaded it</source>
        <translation>eine Tabellenkalkulation hat die Kennung zu „%1“ gerundet; nehmen Sie die Datei so, wie Sie sie heruntergeladen haben</translation>
    </message>
    <message>
        <source>The roster has the ID “%1”, but the student typed “%2”. If a spreadsheet has dropped the leading zeros, the upload&apos;s IDs are wrong too; use the roster as you downloaded it.</source>
        <translation>In der Teilnehmerliste steht die Kennung „%1“, eingetippt wurde aber „%2“. Hat eine Tabellenkalkulation die führenden Nullen entfernt, sind auch die Kennungen der Importdatei falsch; nehmen Sie die Liste so, wie Sie sie heruntergeladen haben.</translation>
    </message>
    <message>
        <source>In Moodle, identify users by %1.</source>
        <translation>Ordnen Sie die Personen in Moodle über %1 zu.</translation>
    </message>
    <message>
        <source> or </source>
        <translation> oder </translation>
    </message>
    <message>
        <source>The upload for %1 has no grades. Do not import it.</source>
        <translation>Die Importdatei für %1 enthält keine Bewertung. Importieren Sie sie nicht.</translation>
    </message>
    <message>
        <source>The upload for %1 leaves out the exercises without any grade: %2.</source>
        <translation>Die Importdatei für %1 lässt die Übungen ohne jede Bewertung aus: %2.</translation>
    </message>
    <message>
        <source>The upload lowers the roster&apos;s grade in “%1” for %2.</source>
        <translation>Die Importdatei senkt in „%1“ die bisherige Punktzahl von %2.</translation>
    </message>
    <message>
        <source>The upload replaces a grade that is not a number in “%1” for %2.</source>
        <translation>Die Importdatei ersetzt in „%1“ eine Bewertung, die keine Zahl ist, bei %2.</translation>
    </message>
    <message>
        <source>The upload keeps “EX” (excused) in “%1” for %2. To give points instead, enter them by hand.</source>
        <translation>Die Importdatei behält in „%1“ „EX“ (entschuldigt) für %2 bei. Sollen stattdessen Punkte gelten, tragen Sie sie von Hand ein.</translation>
    </message>
    <message>
        <source>Cells of “%1” that repeat the roster&apos;s grade, because the student has no file: %2.</source>
        <translation>Zellen in „%1“, die mangels Abgabe die Punktzahl aus der Teilnehmerliste wiederholen: %2.</translation>
    </message>
    <message>
        <source>Canvas may ask which assignment “%1” is.</source>
        <translation>Canvas fragt eventuell, welche Aufgabe „%1“ ist.</translation>
    </message>
    <message>
        <source>“%1” has %2 points in Canvas, but the exercise gives at most %3. Set --points to match.</source>
        <translation>„%1“ hat in Canvas %2 Punkte, aber die Übung gibt höchstens %3. Passen Sie --points an.</translation>
    </message>
    <message>
        <source>If it should count, grade its exercise too, with all downloads.</source>
        <translation>Soll sie zählen, bewerten Sie auch ihre Übung, mit allen Downloads.</translation>
    </message>
    <message>
        <source>the text contains no submission</source>
        <translation>der Text enthält keine Abgabe</translation>
    </message>
    <message>
        <source>It is for “%1”, but its download may be for another exercise.</source>
        <translation>Sie gehört zu „%1“, ihr Download aber vielleicht zu einer anderen Übung.</translation>
    </message>
    <message>
        <source>Uploads leave it out, because it could replace a better grade or erase those of others. If the download is for this exercise, put the title in the download&apos;s name. Otherwise add the student&apos;s own download, or enter the grade by hand.</source>
        <translation>Sie wird nicht hochgeladen, denn sie könnte eine bessere Bewertung ersetzen oder die anderer löschen. Gehört der Download zu dieser Übung, nehmen Sie den Titel in seinen Namen auf. Geben Sie sonst auch den richtigen Download dieser Person an oder tragen Sie die Punkte von Hand ein.</translation>
    </message>
    <message>
        <source>%1 mixes exercises (with their numbers of senders): %2. Check that no old file replaces a better grade.</source>
        <translation>%1 enthält mehrere Übungen (mit der Zahl der Absender): %2. Prüfen Sie, dass keine alte Datei eine bessere Bewertung ersetzt.</translation>
    </message>
    <message>
        <source>%1: The files for other exercises, such as “%2”, need an upload of their own.</source>
        <translation>%1: Die Dateien zu anderen Übungen, etwa „%2“, brauchen einen eigenen Upload.</translation>
    </message>
    <message>
        <source>Empty cells in “%1”: %2. %3 will erase any grade that these students have there. To avoid that, write one upload for each exercise: name only that exercise, and keep all downloads in the command.</source>
        <translation>Leere Zellen in „%1“: %2. %3 löscht dort jede vorhandene Bewertung dieser Personen. Um das zu vermeiden, erstellen Sie je Übung einen Upload: Nennen Sie nur diese Übung, aber weiterhin alle Downloads.</translation>
    </message>
</context>
<context>
    <name>cli::lab</name>
    <message>
        <source>Event hash %1</source>
        <translation>Ereignis-Hash %1</translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>Aufgezeichnet in %1</translation>
    </message>
    <message>
        <source>--beyond-model requires --chaos</source>
        <translation>--beyond-model erfordert --chaos</translation>
    </message>
    <message>
        <source>Speed: %1 events per second, %2 times real time</source>
        <translation>Tempo: %1 Ereignisse pro Sekunde, %2-fache Echtzeit</translation>
    </message>
    <message numerus="yes">
        <source>%n commands will be skipped, because the run ends at %1</source>
        <translation>
            <numerusform>%n Befehl entfällt, weil der Lauf bei %1 endet</numerusform>
            <numerusform>%n Befehle entfallen, weil der Lauf bei %1 endet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n scheduled commands were rejected; the last reason: %1</source>
        <translation>
            <numerusform>%n geplanter Befehl wurde abgelehnt: %1</numerusform>
            <numerusform>%n geplante Befehle wurden abgelehnt; letzter Grund: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
</context>
<context>
    <name>cli::limits</name>
    <message>
        <source>“%1” is too small; the limit must be above zero</source>
        <translation>„%1“ ist zu klein; das Limit muss über null liegen</translation>
    </message>
    <message>
        <source>“%1” is not a timer or limit; expected name=value with one of these names: %2</source>
        <translation>„%1“ ist weder Timer noch Limit; erwartet wird Name=Wert mit einem dieser Namen: %2</translation>
    </message>
    <message>
        <source>expected a setting such as heartbeat=30ms</source>
        <translation>erwartet wird eine Einstellung wie heartbeat=30ms</translation>
    </message>
</context>
<context>
    <name>cli::live</name>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>Safety: every property held.</source>
        <translation>Safety: Jede Eigenschaft blieb gewahrt.</translation>
    </message>
    <message numerus="yes">
        <source>Safety: %n violations!</source>
        <translation>
            <numerusform>Safety: %n Verletzung!</numerusform>
            <numerusform>Safety: %n Verletzungen!</numerusform>
        </translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>Aufgezeichnet in %1</translation>
    </message>
    <message>
        <source>Safety: no bug.</source>
        <translation>Safety: kein Fehler.</translation>
    </message>
    <message>
        <source>no node could start</source>
        <translation>kein Knoten konnte starten</translation>
    </message>
    <message numerus="yes">
        <source>Cluster time %1, %2 events, term %3, leader %4, %Ln entries committed, %5 disk writes</source>
        <translation>
            <numerusform>Clusterzeit %1, Ereignisse: %2, Term %3, Leader %4, committete Einträge: %Ln, Schreibvorgänge: %5</numerusform>
            <numerusform>Clusterzeit %1, Ereignisse: %2, Term %3, Leader %4, committete Einträge: %Ln, Schreibvorgänge: %5</numerusform>
        </translation>
    </message>
    <message>
        <source>--json already uses standard output</source>
        <translation>--json belegt bereits die Standardausgabe</translation>
    </message>
    <message>
        <source>Press Ctrl+C to stop. To see more, try --append 2/s --kill-leader-at 5s</source>
        <translation>Beenden mit Strg+C. Mehr sehen Sie mit --append 2/s --kill-leader-at 5s</translation>
    </message>
    <message>
        <source>Packets rejected: %1 (%2)</source>
        <translation>Abgelehnte Pakete: %1 (%2)</translation>
    </message>
    <message>
        <source>“%1” is not a rate from 0.001 to 10</source>
        <translation>„%1“ ist kein Tempo von 0.001 bis 10</translation>
    </message>
    <message>
        <source>“%1” is not an IPv4 or IPv6 address</source>
        <translation>„%1“ ist keine IPv4- oder IPv6-Adresse</translation>
    </message>
    <message>
        <source>--memory and --data cannot be used together</source>
        <translation>--memory und --data schließen einander aus</translation>
    </message>
    <message>
        <source>--nodes %1: ignored, because the cluster in %2 has its own nodes (%3)</source>
        <translation>--nodes %1: ignoriert, weil der Cluster in %2 eigene Knoten hat (%3)</translation>
    </message>
    <message>
        <source>the cluster in %1 was saved with these rules off, and keeps them off: %2; use --rule %3=on@0s to turn one on</source>
        <translation>im Cluster in %1 waren diese Regeln beim Speichern aus und bleiben es: %2; --rule %3=on@0s schaltet eine ein</translation>
    </message>
    <message>
        <source>%1: ignored, because the cluster in %2 keeps its own timers and limits; use --tune to change them</source>
        <translation>%1: ignoriert, weil der Cluster in %2 seine Timer und Limits behält; --tune ändert sie</translation>
    </message>
    <message>
        <source>the rule “%1” is off already: it is optional, and off by default</source>
        <translation>die Regel „%1“ ist optional und standardmäßig bereits aus</translation>
    </message>
    <message>
        <source>--heartbeat must be greater than 0 and less than the shortest --election timeout</source>
        <translation>--heartbeat muss größer als 0 und kleiner als der kürzeste Timeout von --election sein</translation>
    </message>
    <message numerus="yes">
        <source>An assumption was broken: %n violations follow from a fault or command outside Raft&apos;s model.</source>
        <translation>
            <numerusform>Eine Annahme wurde verletzt: %n Verletzung folgt aus einer Störung oder einem Befehl außerhalb des Modells von Raft.</numerusform>
            <numerusform>Eine Annahme wurde verletzt: %n Verletzungen folgen aus einer Störung oder einem Befehl außerhalb des Modells von Raft.</numerusform>
        </translation>
    </message>
    <message>
        <source>Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>Pakete: %1 gesendet + %2 dupliziert = %3 zugestellt + %4 verloren + %5 unterwegs</translation>
    </message>
    <message>
        <source>Usage: raftarium-cli %1 COMMAND [options]</source>
        <translation>Aufruf: raftarium-cli %1 BEFEHL [Optionen]</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Beispiele:</translation>
    </message>
    <message>
        <source>COMMAND --help describes a command, and --version shows the version.</source>
        <translation>BEFEHL --help beschreibt einen Befehl, --version zeigt die Version.</translation>
    </message>
    <message>
        <source>Topics for “help”: %1.</source>
        <translation>Themen für „help“: %1.</translation>
    </message>
    <message>
        <source>there is no command or topic “%1”; the topics are %2</source>
        <translation>„%1“ ist weder Befehl noch Thema; die Themen sind %2</translation>
    </message>
    <message>
        <source>Turn a rule off from the start with --rule-off NAME, or switch it later with --rule NAME=off@2s. Letter case does not matter. See docs/rules.md for what goes wrong without each rule.</source>
        <translation>--rule-off NAME schaltet eine Regel von Anfang an aus, --rule NAME=off@2s schaltet sie später um. Groß- und Kleinschreibung spielt keine Rolle. Was ohne die einzelnen Regeln schiefgeht, steht in docs/rules.md.</translation>
    </message>
    <message>
        <source>%1 (%2). %3 Off by default.</source>
        <translation>%1 (%2). %3 Standardmäßig aus.</translation>
    </message>
    <message>
        <source>Quote values that contain blanks, &gt; or | to protect them from the shell.</source>
        <translation>Schützen Sie Werte mit Leerzeichen, &gt; oder | durch Anführungszeichen vor der Shell.</translation>
    </message>
    <message>
        <source>Cluster time with a unit: 250us, 12ms, 3s, 2min or 1h.</source>
        <translation>Clusterzeit mit Einheit: 250us, 12ms, 3s, 2min oder 1h.</translation>
    </message>
    <message>
        <source>A number with an optional unit: 64KiB, 16MiB or 1GiB.</source>
        <translation>Eine Zahl mit optionaler Einheit: 64KiB, 16MiB oder 1GiB.</translation>
    </message>
    <message>
        <source>A percentage such as 5%. A probability can also be written as 0.05.</source>
        <translation>Ein Prozentwert wie 5%. Eine Wahrscheinlichkeit lässt sich auch als 0.05 schreiben.</translation>
    </message>
    <message>
        <source>A number per second of cluster time: 20/s.</source>
        <translation>Eine Anzahl pro Sekunde Clusterzeit: 20/s.</translation>
    </message>
    <message>
        <source>A path, or “-” for standard input or output. An output cannot also be an input or another output.</source>
        <translation>Ein Pfad oder „-“ für die Standardein- oder -ausgabe. Eine Ausgabe darf nicht zugleich Eingabe oder eine weitere Ausgabe sein.</translation>
    </message>
    <message>
        <source>A name such as S2, in any letter case, or a selector: leader, candidate, follower-N, followers, minority, majority, random-N, up, all or others. A command goes to every matching node, and fails only if all refuse it. Client commands, --transfer and --force-recovery need exactly one match.</source>
        <translation>Ein Name wie S2, groß oder klein geschrieben, oder ein Selektor: leader, candidate, follower-N, followers, minority, majority, random-N, up, all oder others. Ein Befehl geht an alle passenden Knoten und scheitert nur, wenn alle ihn ablehnen. Client-Befehle, --transfer und --force-recovery brauchen genau einen Treffer.</translation>
    </message>
    <message>
        <source>Names or selectors, joined by plus signs: S1+S2.</source>
        <translation>Namen oder Selektoren, durch Pluszeichen verbunden: S1+S2.</translation>
    </message>
    <message>
        <source>A command&apos;s own help mentions any exceptions to these codes.</source>
        <translation>Ausnahmen von diesen Codes nennt die Hilfe des jeweiligen Befehls.</translation>
    </message>
    <message>
        <source>Success. Violations that follow from a broken assumption, such as a lying disk, do not count as failures.</source>
        <translation>Erfolg. Verletzungen infolge einer verletzten Annahme, etwa einer lügenden Festplatte, zählen nicht als Fehlschlag.</translation>
    </message>
    <message>
        <source>A property was violated, a scenario failed, a replay differed, or a search found nothing.</source>
        <translation>Eine Eigenschaft wurde verletzt, ein Szenario schlug fehl, das Nachspielen wich ab oder eine Suche blieb erfolglos.</translation>
    </message>
    <message>
        <source>The arguments or a scenario are invalid, an output would overwrite a protected file, or the recording cannot be replayed.</source>
        <translation>Argumente oder Szenario sind ungültig, eine Ausgabe würde eine geschützte Datei überschreiben oder die Aufzeichnung lässt sich nicht nachspielen.</translation>
    </message>
    <message>
        <source>The command could not run, for example because a directory is in use or a file cannot be written.</source>
        <translation>Der Befehl ließ sich nicht ausführen, etwa weil ein Verzeichnis belegt oder eine Datei nicht schreibbar ist.</translation>
    </message>
    <message>
        <source>These options can be repeated. Those with the same time run in the order given; without a time, they run at the start. One that can never work is an invalid argument. One that fails during the run is reported on standard error, and the run continues.</source>
        <translation>Diese Optionen sind mehrfach möglich. Bei gleicher Zeit gilt die angegebene Reihenfolge; ohne Zeit wirken sie beim Start. Was nie gelingen kann, ist ein ungültiges Argument. Was erst im Lauf scheitert, wird auf der Standardfehlerausgabe gemeldet, und der Lauf geht weiter.</translation>
    </message>
    <message>
        <source>Every fault accepts for=TIME to end by itself, every=TIME to repeat, and times=N to limit the rounds. Settings follow commas, before or after the time: --kill leader,for=200ms,every=1s@3s. A node is a name or a selector; see “help values”. docs/faults.md has the exact effects.</source>
        <translation>Jede Störung endet mit for=TIME von selbst und wiederholt sich mit every=TIME; times=N begrenzt die Runden. Einstellungen folgen nach Kommas, vor oder nach der Zeit: --kill leader,for=200ms,every=1s@3s. Ein Knoten ist ein Name oder Selektor; siehe „help values“. Die genaue Wirkung steht in docs/faults.md.</translation>
    </message>
    <message>
        <source>Processes</source>
        <translation>Prozesse</translation>
    </message>
    <message>
        <source>Connectivity</source>
        <translation>Erreichbarkeit</translation>
    </message>
    <message>
        <source>Link quality (all links, unless from= or to= is set)</source>
        <translation>Verbindungsqualität (ohne from= oder to= für alle Verbindungen)</translation>
    </message>
    <message>
        <source>Timers and clocks</source>
        <translation>Timer und Uhren</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>Settings follow the time: --write &apos;set x 3@1s,client=bob&apos;.</source>
        <translation>Einstellungen folgen auf die Zeit: --write &apos;set x 3@1s,client=bob&apos;.</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Administration</source>
        <translation>Verwaltung</translation>
    </message>
    <message>
        <source>These options apply to live, lab, soak and search. The last two default to a delay of 5ms, a jitter of 4ms, a disk latency of 2ms and a snapshot every 200 entries. --tune changes timers and limits during a run.</source>
        <translation>Diese Optionen gelten für live, lab, soak und search. Standard der letzten beiden: 5ms Latenz, 4ms Jitter, 2ms Plattenlatenz und ein Snapshot alle 200 Einträge. --tune ändert Timer und Limits während des Laufs.</translation>
    </message>
    <message>
        <source>expected the recordings and --output FILE; see raftarium-cli trace merge --help</source>
        <translation>erwartet werden die Aufzeichnungen und --output FILE; siehe raftarium-cli trace merge --help</translation>
    </message>
    <message>
        <source>Merging…</source>
        <translation>Wird zusammengeführt…</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>Geschrieben in %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>The number of nodes for --play.</source>
        <translation>Die Anzahl der Knoten für --play.</translation>
    </message>
    <message>
        <source>The number of nodes.</source>
        <translation>Die Anzahl der Knoten.</translation>
    </message>
    <message>
        <source>Stop after this time.</source>
        <translation>Nach dieser Zeit beenden.</translation>
    </message>
    <message>
        <source>Inject random faults, drawn from this seed.</source>
        <translation>Zufällige Störungen mit diesem Seed auslösen.</translation>
    </message>
    <message>
        <source>Add this delay to every message.</source>
        <translation>Jede Nachricht um diese Zeit verzögern.</translation>
    </message>
    <message>
        <source>Vary that delay by up to this much.</source>
        <translation>Die Verzögerung höchstens um so viel variieren.</translation>
    </message>
    <message>
        <source>The seed for random loss and jitter.</source>
        <translation>Der Seed für zufällige Verluste und Jitter.</translation>
    </message>
    <message>
        <source>Exit code: 0 = nothing failed, 1 = a property was violated or a test failed, 2 = invalid arguments, 3 = the program could not run, or one of its nodes failed.</source>
        <translation>Exit-Code: 0 = kein Fehlschlag, 1 = Eigenschaft verletzt oder Test fehlgeschlagen, 2 = ungültige Argumente, 3 = Programm nicht ausführbar oder einer seiner Knoten ausgefallen.</translation>
    </message>
    <message>
        <source>If this option belongs to your program, put -- before the program&apos;s name.</source>
        <translation>Gehört diese Option zu Ihrem Programm, setzen Sie -- vor dessen Namen.</translation>
    </message>
    <message>
        <source>name the program to run, as in: raftarium-cli exec ./node</source>
        <translation>geben Sie das Programm an, etwa: raftarium-cli exec ./node</translation>
    </message>
    <message>
        <source>--nodes needs --play, because each test chooses its own number of nodes</source>
        <translation>--nodes braucht --play, da jeder Test seine Knotenzahl selbst wählt</translation>
    </message>
    <message>
        <source>Press Ctrl+C to stop and see the verdict.</source>
        <translation>Strg+C beendet den Lauf und zeigt das Ergebnis.</translation>
    </message>
    <message>
        <source>Recorded %1 to %2</source>
        <translation>%1 in %2 aufgezeichnet</translation>
    </message>
    <message>
        <source>no node came up before the run ended</source>
        <translation>bis zum Ende des Laufs ist kein Knoten gestartet</translation>
    </message>
    <message>
        <source>%1: time %2, term %3, leader %4, commit index %5, messages %6, violations %7</source>
        <translation>%1: Zeit %2, Term %3, Leader %4, Commit-Index %5, Nachrichten %6, Verletzungen %7</translation>
    </message>
    <message>
        <source>Clients: the history is not linearizable.</source>
        <translation>Clients: Die Historie ist nicht linearisierbar.</translation>
    </message>
    <message>
        <source>Clients: no request was accepted, so there is no history to check.</source>
        <translation>Clients: Keine Anfrage wurde angenommen, also gibt es keine Historie zu prüfen.</translation>
    </message>
    <message>
        <source>Clients: linearizability is undecided for %1 of %2 keys, because too many outcomes are unknown.</source>
        <translation>Clients: Die Linearisierbarkeit bleibt für %1 von %2 Schlüsseln offen, da zu viele Ergebnisse unbekannt sind.</translation>
    </message>
    <message>
        <source>Clients: the history is linearizable (operations: %1, outcome unknown: %2).</source>
        <translation>Clients: Die Historie ist linearisierbar (Operationen: %1, Ergebnis unbekannt: %2).</translation>
    </message>
    <message>
        <source>The nodes sent each other no messages, so Raft&apos;s rules were not judged.</source>
        <translation>Die Knoten haben keine Nachrichten ausgetauscht, daher wurden die Raft-Regeln nicht geprüft.</translation>
    </message>
    <message>
        <source>Safety: no violation was found.</source>
        <translation>Safety: keine Verletzung gefunden.</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Clients and administration</source>
        <translation>Clients und Verwaltung</translation>
    </message>
    <message>
        <source>%1 cannot be both voter and learner</source>
        <translation>%1 kann nicht zugleich Voter und Learner sein</translation>
    </message>
    <message>
        <source>%1 is set twice</source>
        <translation>%1 ist zweimal gesetzt</translation>
    </message>
    <message>
        <source>for= must be greater than 0; leave it out to keep the fault until it is healed</source>
        <translation>for= muss größer als 0 sein; ohne die Angabe bleibt die Störung, bis sie behoben wird</translation>
    </message>
    <message>
        <source>for=, every= and times= cannot be set here: they apply only to faults</source>
        <translation>for=, every= und times= sind hier nicht möglich: sie gelten nur für Störungen</translation>
    </message>
    <message>
        <source>“%1” can never match a node in a cluster of %2.</source>
        <translation>„%1“ passt in einem Cluster der Größe %2 nie auf einen Knoten.</translation>
    </message>
    <message>
        <source>The length of each run.</source>
        <translation>Die Dauer jedes Laufs.</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>A count, or a range such as 100-199.</source>
        <translation>Eine Anzahl oder ein Bereich wie 100-199.</translation>
    </message>
    <message>
        <source>Skip membership changes, transfers and snapshots.</source>
        <translation>Konfigurationsänderungen, Übergaben und Snapshots auslassen.</translation>
    </message>
    <message>
        <source>Also inject faults outside Raft&apos;s fault model. Lying disks and large clock drift are examples. The violations they cause are not bugs.</source>
        <translation>Auch Störungen außerhalb des Fehlermodells von Raft auslösen. Dazu zählen lügende Festplatten und starke Uhrendrift. So verursachte Verletzungen sind keine Bugs.</translation>
    </message>
    <message>
        <source>Wipe disks while the membership changes. This replaces the usual faults, and --for defaults to 8s. Cannot be used with --beyond-model.</source>
        <translation>Festplatten während Konfigurationsänderungen löschen. Ersetzt die üblichen Störungen; Standard für --for ist dann 8s. Nicht mit --beyond-model kombinierbar.</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>Save the run that was found as this scenario. The default is found-SEED.json.</source>
        <translation>Den gefundenen Lauf als dieses Szenario speichern. Standard ist found-SEED.json.</translation>
    </message>
    <message>
        <source>Record the run that was found.</source>
        <translation>Den gefundenen Lauf aufzeichnen.</translation>
    </message>
    <message>
        <source>Do not shrink the run that was found.</source>
        <translation>Den gefundenen Lauf nicht minimieren.</translation>
    </message>
    <message>
        <source>Do not show progress.</source>
        <translation>Keinen Fortschritt anzeigen.</translation>
    </message>
    <message>
        <source>there is no command “%1”; %2 --help lists them</source>
        <translation>es gibt keinen Befehl „%1“; %2 --help listet alle auf</translation>
    </message>
    <message>
        <source>“%1” cannot be set here (allowed: %2): expected something like %3</source>
        <translation>„%1“ lässt sich hier nicht setzen (erlaubt: %2): erwartet wird etwas wie %3</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>%1= needs a value</source>
        <translation>%1= braucht einen Wert</translation>
    </message>
    <message>
        <source>%1= needs a name</source>
        <translation>%1= braucht einen Namen</translation>
    </message>
    <message>
        <source>“%1” is not a clock rate: expected 50% to 200%</source>
        <translation>„%1“ ist kein Uhrtempo: erwartet wird 50% bis 200%</translation>
    </message>
    <message>
        <source>“%1” is not a whole number of packets per second from 1 to 1000000</source>
        <translation>„%1“ ist keine ganze Zahl von 1 bis 1000000 Paketen pro Sekunde</translation>
    </message>
    <message>
        <source>session=%1: expected on, off, or how many sessions may be open</source>
        <translation>session=%1: erwartet wird on, off oder wie viele Sitzungen offen sein dürfen</translation>
    </message>
    <message>
        <source>“%1” does not name a packet: expected something like %2</source>
        <translation>„%1“ bezeichnet kein Paket: erwartet wird etwas wie %2</translation>
    </message>
    <message>
        <source>The same arguments give the same results.</source>
        <translation>Gleiche Argumente liefern gleiche Ergebnisse.</translation>
    </message>
    <message>
        <source>“%1” measures %2.</source>
        <translation>„%1“ misst: %2.</translation>
    </message>
    <message>
        <source>The number of runs per group.</source>
        <translation>Die Anzahl der Läufe pro Gruppe.</translation>
    </message>
    <message>
        <source>The seed for all random choices.</source>
        <translation>Der Seed für alle Zufallsentscheidungen.</translation>
    </message>
    <message>
        <source>Run only this group, such as 150-200. Can be repeated.</source>
        <translation>Nur diese Gruppe ausführen, etwa 150-200. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Write all measurements to this file. “-” is standard output.</source>
        <translation>Alle Messwerte in diese Datei schreiben. „-“ ist die Standardausgabe.</translation>
    </message>
    <message>
        <source>Vary one setting over many runs in the Lab.</source>
        <translation>Eine Einstellung über viele Läufe im Labor variieren.</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Write the man pages and shell completion of both programs to DIR/man and DIR/completion.</source>
        <translation>Manpages und Shell-Vervollständigung beider Programme nach DIR/man und DIR/completion schreiben.</translation>
    </message>
    <message>
        <source>Explain a topic or a command.</source>
        <translation>Ein Thema oder einen Befehl erklären.</translation>
    </message>
    <message>
        <source>The topics are %1.</source>
        <translation>Die Themen sind %1.</translation>
    </message>
    <message>
        <source>Stop after this much cluster time.</source>
        <translation>Nach dieser Clusterzeit beenden.</translation>
    </message>
    <message>
        <source>The seed for timeouts and the network.</source>
        <translation>Der Seed für Timeouts und Netz.</translation>
    </message>
    <message>
        <source>Inject random faults. They are the ones that “soak” uses for this seed, all within Raft&apos;s fault model.</source>
        <translation>Zufällige Störungen auslösen. Es sind dieselben, die „soak“ für diesen Seed nutzt; alle liegen im Fehlermodell von Raft.</translation>
    </message>
    <message>
        <source>With --chaos: also inject faults outside Raft&apos;s fault model.</source>
        <translation>Mit --chaos: auch Störungen außerhalb des Fehlermodells von Raft auslösen.</translation>
    </message>
    <message>
        <source>Run the timed commands in this file (docs/scenarios.md).</source>
        <translation>Die zeitgesteuerten Befehle dieser Datei ausführen (docs/scenarios.md).</translation>
    </message>
    <message>
        <source>Save all commands to this file, so that --schedule can repeat the run.</source>
        <translation>Alle Befehle in dieser Datei speichern, damit --schedule den Lauf wiederholen kann.</translation>
    </message>
    <message>
        <source>Run a cluster in virtual time, as fast as possible.</source>
        <translation>Einen Cluster in virtueller Zeit mit vollem Tempo ausführen.</translation>
    </message>
    <message>
        <source>The same arguments always give the same run. The exit code is 1 if a property was violated.</source>
        <translation>Gleiche Argumente ergeben stets denselben Lauf. Wurde eine Eigenschaft verletzt, ist der Exit-Code 1.</translation>
    </message>
    <message>
        <source>The speed, 0.001 to 10 times real time.</source>
        <translation>Das Tempo, 0.001- bis 10-fache Echtzeit.</translation>
    </message>
    <message>
        <source>Keep the disks in this directory. A cluster already there is reopened with its own nodes, timers, limits and rules. By default, disks are temporary.</source>
        <translation>Die Platten in diesem Verzeichnis ablegen. Ein vorhandener Cluster wird mit seinen Knoten, Timern, Limits und Regeln geöffnet. Standardmäßig sind Platten temporär.</translation>
    </message>
    <message>
        <source>The seed for timeouts and the network. The default is random.</source>
        <translation>Der Seed für Timeouts und Netz. Standardmäßig zufällig.</translation>
    </message>
    <message>
        <source>Keep the disks in memory: nothing is durable.</source>
        <translation>Die Platten im Speicher halten: nichts ist persistent.</translation>
    </message>
    <message>
        <source>Bind to this address instead of loopback; needs --key-file.</source>
        <translation>An diese Adresse statt an Loopback binden; braucht --key-file.</translation>
    </message>
    <message>
        <source>A file with the key that authenticates every datagram (at least 16 bytes).</source>
        <translation>Eine Datei mit dem Schlüssel, der jedes Datagramm authentifiziert (mindestens 16 Bytes).</translation>
    </message>
    <message>
        <source>Run a real cluster over UDP and describe what happens.</source>
        <translation>Einen echten Cluster über UDP ausführen und kommentieren.</translation>
    </message>
    <message>
        <source>Ctrl+C ends the run with a summary. The exit code is 1 if a property was violated.</source>
        <translation>Strg+C beendet den Lauf mit einer Zusammenfassung. Wurde eine Eigenschaft verletzt, ist der Exit-Code 1.</translation>
    </message>
    <message>
        <source>The recording to write; “-” is standard output.</source>
        <translation>Die Zielaufzeichnung; „-“ ist die Standardausgabe.</translation>
    </message>
    <message>
        <source>Join the recordings of embedded nodes into one run.</source>
        <translation>Aufzeichnungen eingebetteter Knoten zu einem Lauf vereinen.</translation>
    </message>
    <message>
        <source>Events are ordered by time and by the messages between the nodes. See docs/embedding.md for how a node records.</source>
        <translation>Ereignisse werden nach der Zeit und den Nachrichten zwischen den Knoten geordnet. Wie ein Knoten aufzeichnet, steht in docs/embedding.md.</translation>
    </message>
    <message>
        <source>Run it in your lab&apos;s raft directory. The default command is “go test”. Your files are not changed.
Each test is a run of its own, with nodes S0, S1 and so on. --trace keeps the first run that fails, or else the last one.</source>
        <translation>Im Verzeichnis raft Ihres Labs ausführen. Der Standardbefehl ist „go test“. Ihre Dateien bleiben unverändert.
Jeder Test ist ein eigener Lauf mit den Knoten S0, S1 usw. --trace speichert den ersten fehlgeschlagenen Lauf, sonst den letzten.</translation>
    </message>
    <message>
        <source>Run and check nodes that speak Maelstrom&apos;s protocol.</source>
        <translation>Knoten mit Maelstrom-Protokoll ausführen und prüfen.</translation>
    </message>
    <message>
        <source>Starts the program once for each node (n1, n2 and so on), sends it lin-kv requests, and checks its messages and linearizability.</source>
        <translation>Startet das Programm einmal pro Knoten (n1, n2 usw.), sendet ihm lin-kv-Anfragen und prüft Nachrichten und Linearisierbarkeit.</translation>
    </message>
    <message>
        <source>Run and check a real etcd cluster.</source>
        <translation>Einen echten etcd-Cluster ausführen und prüfen.</translation>
    </message>
    <message>
        <source>Starts etcd members on loopback, behind a proxy that reads their messages and injects faults. The default program is the etcd on the PATH.</source>
        <translation>Startet etcd-Mitglieder auf Loopback hinter einem Proxy, der ihre Nachrichten liest und Störungen auslöst. Standard ist das etcd im PATH.</translation>
    </message>
    <message>
        <source>The number of nodes, 1 to 50.</source>
        <translation>Die Anzahl der Knoten, 1 bis 50.</translation>
    </message>
    <message>
        <source>Turn off a rule of Raft; see “help rules”. Can be repeated.</source>
        <translation>Eine Raft-Regel ausschalten; siehe „help rules“. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>The one-way delay of every link.</source>
        <translation>Die Latenz jeder Verbindung pro Richtung.</translation>
    </message>
    <message>
        <source>The delay varies by up to this much in either direction.</source>
        <translation>Die Latenz schwankt höchstens so weit nach oben und unten.</translation>
    </message>
    <message>
        <source>The minimum time that a disk write takes.</source>
        <translation>Die Mindestdauer eines Schreibzugriffs auf die Platte.</translation>
    </message>
    <message>
        <source>Delays, timers and limits</source>
        <translation>Latenzen, Timer und Limits</translation>
    </message>
    <message>
        <source>Record the run to a .raftlog or .raftlog.gz file. “-” is standard output.</source>
        <translation>Den Lauf als .raftlog oder .raftlog.gz aufzeichnen. „-“ ist die Standardausgabe.</translation>
    </message>
    <message>
        <source>Print only the final summary.</source>
        <translation>Nur die Zusammenfassung ausgeben.</translation>
    </message>
    <message>
        <source>Print one line of JSON per event.</source>
        <translation>Eine JSON-Zeile pro Ereignis ausgeben.</translation>
    </message>
    <message>
        <source>Print every event, including packets and timers. By default, a repeating event is printed once, and a count follows when the series ends.</source>
        <translation>Alle Ereignisse ausgeben, auch Pakete und Timer. Sonst erscheint ein wiederholtes Ereignis nur einmal, und am Ende der Serie folgt die Anzahl.</translation>
    </message>
    <message>
        <source>Do not use colors. The NO_COLOR environment variable has the same effect.</source>
        <translation>Keine Farben verwenden. Die Umgebungsvariable NO_COLOR wirkt ebenso.</translation>
    </message>
    <message>
        <source>The number of parallel runs. The default is one per core.</source>
        <translation>Die Anzahl paralleler Läufe. Standard ist einer pro Kern.</translation>
    </message>
    <message>
        <source>Test many seeds with random faults.</source>
        <translation>Viele Seeds mit zufälligen Störungen testen.</translation>
    </message>
    <message>
        <source>Every property is checked after every event. The soak stops at the first seed that fails, shrinks that run, saves it as a scenario, and exits with code 1.
Each run ends by healing a random majority, which must elect a leader, commit, converge and become stable.</source>
        <translation>Nach jedem Ereignis werden alle Eigenschaften geprüft. Der Dauertest stoppt beim ersten fehlgeschlagenen Seed, minimiert den Lauf, speichert ihn als Szenario und endet mit Code 1.
Am Ende jedes Laufs wird eine zufällige Mehrheit entstört. Sie muss einen Leader wählen, committen, konvergieren und stabil werden.</translation>
    </message>
    <message>
        <source>Find a run that reaches a goal.</source>
        <translation>Einen Lauf finden, der ein Ziel erreicht.</translation>
    </message>
    <message>
        <source>Seeds with random faults run until one does; that run is shrunk and saved as a scenario. The exit code is 1 if none does. Example goals: %1.</source>
        <translation>Seeds mit zufälligen Störungen laufen, bis einer es erreicht; dieser Lauf wird minimiert und als Szenario gespeichert. Gelingt es keinem, ist der Exit-Code 1. Beispielziele: %1.</translation>
    </message>
    <message>
        <source>“%1” does not say when: expected something like %2</source>
        <translation>„%1“ sagt nicht, wann: erwartet wird etwas wie %2</translation>
    </message>
    <message>
        <source>Settings: %1.</source>
        <translation>Einstellungen: %1.</translation>
    </message>
    <message>
        <source>Lab only.</source>
        <translation>Nur im Labor.</translation>
    </message>
    <message>
        <source>“%1” has an invalid time: %2</source>
        <translation>„%1“ enthält eine ungültige Zeit: %2</translation>
    </message>
    <message>
        <source>“%1” has more than one “%2”: expected something like %3</source>
        <translation>„%1“ enthält „%2“ mehrfach: erwartet wird etwas wie %3</translation>
    </message>
    <message>
        <source>Replace a protected file. Submissions, scenarios and files that look like this command&apos;s inputs are protected.</source>
        <translation>Eine geschützte Datei ersetzen. Geschützt sind Abgaben, Szenarien und Dateien, die wie Eingaben dieses Befehls aussehen.</translation>
    </message>
    <message>
        <source>that would overwrite a student&apos;s submission; choose another name, or add --force</source>
        <translation>das würde eine Abgabe überschreiben; wählen Sie einen anderen Namen oder ergänzen Sie --force</translation>
    </message>
    <message>
        <source>that would overwrite a scenario; choose another name, or add --force</source>
        <translation>das würde ein Szenario überschreiben; wählen Sie einen anderen Namen oder ergänzen Sie --force</translation>
    </message>
    <message>
        <source>that would overwrite a course or a translation; choose another name, or add --force</source>
        <translation>das würde einen Kurs oder eine Übersetzung überschreiben; wählen Sie einen anderen Namen oder ergänzen Sie --force</translation>
    </message>
    <message>
        <source>the file looks like one more input of this command; choose another name, or add --force</source>
        <translation>die Datei sieht wie eine weitere Eingabe dieses Befehls aus; wählen Sie einen anderen Namen oder ergänzen Sie --force</translation>
    </message>
    <message>
        <source>Deliver packets that cross a wipe, instead of dropping them.</source>
        <translation>Pakete, die beim Löschen einer Festplatte unterwegs sind, zustellen statt verwerfen.</translation>
    </message>
    <message>
        <source>Delay packets so that they cross a wipe, and deliver them. This implies --lost-disks.</source>
        <translation>Pakete verzögern, sodass sie erst nach dem Löschen einer Festplatte ankommen, und sie zustellen. Schließt --lost-disks ein.</translation>
    </message>
    <message>
        <source>expected one recording; see raftarium-cli why --help</source>
        <translation>genau eine Aufzeichnung erwartet; siehe raftarium-cli why --help</translation>
    </message>
    <message>
        <source>--entry: “%1” is not a log index: expected a number from 1</source>
        <translation>--entry: „%1“ ist kein Logindex: erwartet wird eine Zahl ab 1</translation>
    </message>
    <message>
        <source>--node: “%1” matches several nodes; choose one of %2</source>
        <translation>--node: „%1“ trifft auf mehrere Knoten zu; zur Wahl stehen %2</translation>
    </message>
    <message>
        <source>--node: no node matches “%1” at that time; the nodes are %2</source>
        <translation>--node: Zu dieser Zeit trifft „%1“ auf keinen Knoten zu; die Knoten sind %2</translation>
    </message>
    <message>
        <source>Reading events</source>
        <translation>Ereignisse lesen</translation>
    </message>
    <message>
        <source>--at: the recording ends at %1</source>
        <translation>--at: Die Aufzeichnung endet bei %1</translation>
    </message>
    <message>
        <source>nothing has happened yet at that time</source>
        <translation>zu dieser Zeit ist noch nichts geschehen</translation>
    </message>
    <message>
        <source>At %1: %2</source>
        <comment>a time, a question</comment>
        <translation>Bei %1: %2</translation>
    </message>
    <message>
        <source>Explain what happened in a recording.</source>
        <translation>Erklären, was in einer Aufzeichnung geschah.</translation>
    </message>
    <message>
        <source>Ask at this cluster time.</source>
        <translation>Zu dieser Clusterzeit fragen.</translation>
    </message>
    <message>
        <source>Ask about this node, such as S2 or leader.</source>
        <translation>Nach diesem Knoten fragen, etwa S2 oder leader.</translation>
    </message>
    <message>
        <source>Ask about the entry at this index. Without --node, it is the one in the leader&apos;s log.</source>
        <translation>Nach dem Eintrag an diesem Index fragen. Ohne --node ist der im Log des Leaders gemeint.</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>Ein JSON-Objekt ausgeben.</translation>
    </message>
    <message>
        <source>state after event %1</source>
        <translation>Zustand nach Ereignis %1</translation>
    </message>
    <message>
        <source>event %1 at %2</source>
        <translation>Ereignis %1 bei %2</translation>
    </message>
    <message>
        <source>The run ended stuck. %1</source>
        <comment>a question</comment>
        <translation>Am Ende kam der Lauf nicht mehr voran. %1</translation>
    </message>
    <message>
        <source>that would overwrite the disk of a node</source>
        <translation>das würde die Festplatte eines Knotens überschreiben</translation>
    </message>
    <message>
        <source>expected one recording; join those of embedded nodes with raftarium-cli trace merge</source>
        <translation>genau eine Aufzeichnung erwartet; führen Sie die von eingebetteten Knoten mit raftarium-cli trace merge zusammen</translation>
    </message>
    <message>
        <source>Convert the log of another program with raftarium-cli trace import first.</source>
        <translation>Wandeln Sie das Log eines anderen Programms zuerst mit raftarium-cli trace import um.</translation>
    </message>
    <message>
        <source>What to do in the window: %1</source>
        <translation>Abhilfe im Fenster: %1</translation>
    </message>
    <message>
        <source>“%1” is not a rule set: expected basic, figure-2 or production</source>
        <translation>„%1“ ist kein Regelsatz: erwartet wird basic, figure-2 oder production</translation>
    </message>
    <message>
        <source>The rule set: basic (exactly Figure 2 of the Raft paper), figure-2 (adds a no-op entry and optimizations) or production (also PreVote, CheckQuorum and leader stickiness).</source>
        <translation>Der Regelsatz: basic (genau Abbildung 2 des Raft-Papers), figure-2 (mit No-op-Eintrag und Optimierungen) oder production (zusätzlich PreVote, CheckQuorum und Leader-Stickiness).</translation>
    </message>
    <message>
        <source>a run that differs after event %1</source>
        <translation>ein Lauf, der nach Ereignis %1 abweicht</translation>
    </message>
    <message>
        <source>--off needs --ours</source>
        <translation>--off braucht --ours</translation>
    </message>
    <message>
        <source>--ours cannot be used with a program</source>
        <translation>--ours ist nicht mit einem Programm kombinierbar</translation>
    </message>
    <message>
        <source>Passed: %1, failed: %2, not staged: %3.</source>
        <translation>Bestanden: %1, fehlgeschlagen: %2, nicht nachgestellt: %3.</translation>
    </message>
    <message>
        <source>Passing proves nothing beyond these items.</source>
        <translation>Das Bestehen beweist nichts über diese Prüffälle hinaus.</translation>
    </message>
    <message>
        <source>No item could be staged.</source>
        <translation>Kein Prüffall ließ sich nachstellen.</translation>
    </message>
    <message>
        <source>The rule: %1</source>
        <translation>Die Regel: %1</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>FEHLGESCHLAGEN</translation>
    </message>
    <message>
        <source>not staged</source>
        <translation>nicht nachgestellt</translation>
    </message>
    <message>
        <source>%1 failed for the same reason as %2.</source>
        <translation>%1 ist aus demselben Grund fehlgeschlagen wie %2.</translation>
    </message>
    <message>
        <source>To watch it, open %1 in raftarium.</source>
        <translation>Zum Ansehen öffnen Sie %1 in raftarium.</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>Prüffälle</translation>
    </message>
    <message>
        <source>The exam was interrupted.</source>
        <translation>Die Prüfung wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Run the tests this often, and group the failures by diagnosis.</source>
        <translation>Die Tests so oft ausführen und die Fehlschläge nach Diagnose gruppieren.</translation>
    </message>
    <message>
        <source>--jobs needs --runs</source>
        <translation>--jobs braucht --runs</translation>
    </message>
    <message>
        <source>--runs cannot be used with --play, --until-failure, --trace, --for or faults</source>
        <translation>--runs ist nicht mit --play, --until-failure, --trace, --for oder Störungen kombinierbar</translation>
    </message>
    <message>
        <source>Run the tests of your MIT 6.5840 (6.824) lab, and explain their failures.</source>
        <translation>Die Tests Ihres Labs aus MIT 6.5840 (6.824) ausführen und Fehlschläge erklären.</translation>
    </message>
    <message>
        <source>If the test hangs, press Ctrl+C to see the diagnosis.</source>
        <translation>Wenn der Test hängt, drücken Sie Strg+C, um die Diagnose zu sehen.</translation>
    </message>
    <message>
        <source>Lines of stack traces left out: %1. --verbose shows them.</source>
        <translation>Ausgelassene Stacktrace-Zeilen: %1. --verbose zeigt sie.</translation>
    </message>
    <message>
        <source>Recorded %1 to %2. A name that ends with .gz makes it about 20 times smaller.</source>
        <translation>%1 in %2 aufgezeichnet. Endet der Name auf .gz, schrumpft die Datei auf etwa ein Zwanzigstel.</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Some messages could not be read, so most checks were skipped.</source>
        <translation>Einige Nachrichten waren nicht lesbar, daher wurden die meisten Prüfungen übersprungen.</translation>
    </message>
    <message>
        <source>Runs: %1, failed: %2.</source>
        <translation>Läufe: %1, fehlgeschlagen: %2.</translation>
    </message>
    <message>
        <source>Gives the same answer as Why in the window. By default, it is about the cluster at the end of the run. For a lab&apos;s test or another program, it is the diagnosis. Each step cites its event. Use - to read standard input.
Exit code: 0 = answered, 2 = invalid arguments, 3 = the recording cannot be read.</source>
        <translation>Gibt dieselbe Antwort wie „Warum“ im Fenster. Ohne Optionen geht es um den Cluster am Ende des Laufs. Beim Test eines Labs oder bei einem anderen Programm ist die Antwort die Diagnose. Jeder Schritt nennt sein Ereignis. Mit - wird die Standardeingabe gelesen.
Exit-Code: 0 = beantwortet, 2 = ungültige Argumente, 3 = die Aufzeichnung ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Lesson: raftarium --scenario %1</source>
        <translation>Lektion: raftarium --scenario %1</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <translation>Regel: %1</translation>
    </message>
    <message>
        <source>List the items, and run nothing.</source>
        <translation>Die Prüffälle auflisten und nichts ausführen.</translation>
    </message>
    <message>
        <source>The number of items that run at once.</source>
        <translation>Anzahl der Prüffälle, die gleichzeitig laufen.</translation>
    </message>
    <message>
        <source>Examine Raftarium&apos;s own nodes in the Lab.</source>
        <translation>Raftariums eigene Knoten im Labor prüfen.</translation>
    </message>
    <message>
        <source>With --ours: turn off this rule. May be repeated.</source>
        <translation>Mit --ours: diese Regel ausschalten. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Write the results to this file as JUnit XML.</source>
        <translation>Die Ergebnisse als JUnit-XML in diese Datei schreiben.</translation>
    </message>
    <message>
        <source>Write the results to this file as Gradescope&apos;s results.json.</source>
        <translation>Die Ergebnisse als results.json für Gradescope in diese Datei schreiben.</translation>
    </message>
    <message>
        <source>Save the recordings of failures here.</source>
        <translation>Die Aufzeichnungen von Fehlschlägen hier speichern.</translation>
    </message>
    <message>
        <source>Stage Raft&apos;s dangerous corners on your own nodes.</source>
        <translation>Die gefährlichen Grenzfälle von Raft auf Ihren eigenen Knoten nachstellen.</translation>
    </message>
    <message>
        <source>Without a program, it examines the MIT 6.5840 (6.824) lab in this directory. A program must speak Maelstrom&apos;s protocol.
The code runs with your rights and without a sandbox. Passing proves nothing beyond these items.
Exit code: 0 = nothing failed, 1 = an item failed, 2 = invalid arguments, 3 = nothing could be staged, or the program could not run.</source>
        <translation>Ohne Programm wird das Lab aus MIT 6.5840 (6.824) in diesem Verzeichnis geprüft. Ein Programm muss das Protokoll von Maelstrom sprechen.
Der Code läuft mit Ihren Rechten und ohne Sandbox. Das Bestehen beweist nichts über diese Prüffälle hinaus.
Exit-Code: 0 = kein Fehlschlag, 1 = ein Prüffall ist fehlgeschlagen, 2 = ungültige Argumente, 3 = nichts ließ sich nachstellen, oder das Programm ließ sich nicht ausführen.</translation>
    </message>
    <message>
        <source>Not staged: %1</source>
        <translation>Nicht nachgestellt: %1</translation>
    </message>
    <message>
        <source>Most items could not be staged, so this result says little.</source>
        <translation>Die meisten Prüffälle ließen sich nicht nachstellen, daher sagt dieses Ergebnis wenig aus.</translation>
    </message>
    <message>
        <source>“%1” is a selector, so it cannot be the name of a new node. Choose a name such as S%2.</source>
        <translation>„%1“ ist ein Selektor und kann daher nicht der Name eines neuen Knotens sein. Wählen Sie einen Namen wie S%2.</translation>
    </message>
</context>
<context>
    <name>cli::scenario</name>
    <message numerus="yes">
        <source>%1: a scenario of %n steps</source>
        <translation>
            <numerusform>%1: ein Szenario mit %n Schritt</numerusform>
            <numerusform>%1: ein Szenario mit %n Schritten</numerusform>
        </translation>
    </message>
    <message>
        <source>passed</source>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>FEHLGESCHLAGEN</translation>
    </message>
    <message>
        <source>  %1 events, hash %2</source>
        <translation>  Ereignisse: %1, Hash %2</translation>
    </message>
    <message>
        <source>line %1: </source>
        <translation>Zeile %1: </translation>
    </message>
    <message>
        <source>expected “scenario list”, “scenario run NAME” or “scenario check FILE”</source>
        <translation>erwartet wird „scenario list“, „scenario run NAME“ oder „scenario check DATEI“</translation>
    </message>
    <message numerus="yes">
        <source>  %1: %2 of %n texts</source>
        <comment>language, how many are translated</comment>
        <translation>
            <numerusform>  %1: %2 von %n Text</numerusform>
            <numerusform>  %1: %2 von %n Texten</numerusform>
        </translation>
    </message>
    <message>
        <source>there is no variant “%1”</source>
        <translation>es gibt keine Variante „%1“</translation>
    </message>
    <message>
        <source>  Takeaway: %1</source>
        <translation>  Fazit: %1</translation>
    </message>
    <message>
        <source>  violation: %1 (%2)</source>
        <translation>  Verletzung: %1 (%2)</translation>
    </message>
    <message>
        <source>expected one name or file; --help shows examples</source>
        <translation>erwartet wird ein Name oder eine Datei; --help zeigt Beispiele</translation>
    </message>
    <message>
        <source>name the file to write with --out</source>
        <translation>geben Sie die Zieldatei mit --out an</translation>
    </message>
    <message>
        <source>there are no texts in the language “%1”; try en, de or zh_CN</source>
        <translation>es gibt keine Texte in der Sprache „%1“; versuchen Sie en, de oder zh_CN</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Wrote %1 (%2 kB).</source>
        <translation>%1 geschrieben (%2 kB).</translation>
    </message>
    <message>
        <source>--student needs --solution; all students get the same copy</source>
        <translation>--student braucht --solution; alle Studierenden erhalten dieselbe Fassung</translation>
    </message>
    <message>
        <source>Wrote %1.</source>
        <translation>%1 geschrieben.</translation>
    </message>
    <message>
        <source>Write to this file. “-” is standard output.</source>
        <translation>In diese Datei schreiben. „-“ ist die Standardausgabe.</translation>
    </message>
    <message>
        <source>Write a lesson or a course as a web page.</source>
        <translation>Eine Lektion oder einen Kurs als Webseite speichern.</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>The page&apos;s language, such as de or zh_CN.</source>
        <translation>Die Sprache der Seite, etwa de oder zh_CN.</translation>
    </message>
    <message>
        <source>The only format is html.</source>
        <translation>Das einzige Format ist html.</translation>
    </message>
    <message>
        <source>Write the students&apos; copy of an exercise.</source>
        <translation>Die Studierendenfassung einer Übung schreiben.</translation>
    </message>
    <message>
        <source>The copy has no answer keys, explanations or solution. Its translations go into folders beside it.
Exit code: 0 = written, 2 = invalid arguments or files, 3 = the copy could not be written.</source>
        <translation>Sie enthält weder Antwortschlüssel noch Erklärungen oder Lösung. Übersetzungen kommen in Ordner daneben.
Exit-Code: 0 = geschrieben, 2 = ungültige Argumente oder Dateien, 3 = Fassung nicht schreibbar.</translation>
    </message>
    <message>
        <source>Write the solution instead, as a submission. Students can open it in the window.</source>
        <translation>Stattdessen die Lösung als Abgabe schreiben. Studierende können sie im Fenster öffnen.</translation>
    </message>
    <message>
        <source>With --solution, solve it for this student.</source>
        <translation>Mit --solution: für diese Person lösen.</translation>
    </message>
    <message>
        <source>List the built-in lessons or exercises.</source>
        <translation>Mitgelieferte Lektionen oder Übungen auflisten.</translation>
    </message>
    <message>
        <source>Each line shows a name, a title and the variants.</source>
        <translation>Jede Zeile zeigt Name, Titel und Varianten.</translation>
    </message>
    <message>
        <source>List the exercises instead of the lessons.</source>
        <translation>Übungen statt Lektionen auflisten.</translation>
    </message>
    <message>
        <source>Check scenario files for errors.</source>
        <translation>Szenariodateien auf Fehler prüfen.</translation>
    </message>
    <message>
        <source>Run lessons and other scenarios.</source>
        <translation>Lektionen und andere Szenarien ausführen.</translation>
    </message>
    <message>
        <source>A scenario is a scripted run that serves as a lesson and as a test. Give its name, its lesson number, a file, or “all”.
Exit code: 0 = all passed, 1 = an expectation was not met, 2 = invalid arguments or files, 3 = the run failed.</source>
        <translation>Ein Szenario ist ein Lauf nach Skript, der als Lektion und als Test dient. Geben Sie seinen Namen, seine Lektionsnummer, eine Datei oder „all“ an.
Exit-Code: 0 = alle bestanden, 1 = Erwartung nicht erfüllt, 2 = ungültige Argumente oder Dateien, 3 = Lauf fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Run only this variant. It is “standard” or one that the scenario defines. Can be repeated.</source>
        <translation>Nur diese Variante ausführen. Möglich sind „standard“ und die Varianten des Szenarios, auch mehrfach.</translation>
    </message>
    <message>
        <source>Print the reports as JSON.</source>
        <translation>Die Berichte als JSON ausgeben.</translation>
    </message>
    <message>
        <source>Write the reports to this file as JUnit XML.</source>
        <translation>Die Berichte als JUnit-XML in diese Datei schreiben.</translation>
    </message>
    <message>
        <source>Record the run to a file (.raftlog or .raftlog.gz). If there are several runs, the last one is recorded.</source>
        <translation>Den Lauf in eine Datei aufzeichnen (.raftlog oder .raftlog.gz), bei mehreren Läufen den letzten.</translation>
    </message>
    <message>
        <source>Run over real sockets instead of in the Lab.</source>
        <translation>Über echte Sockets statt im Labor ausführen.</translation>
    </message>
    <message>
        <source>Print only results and failures.</source>
        <translation>Nur Ergebnisse und Fehlschläge ausgeben.</translation>
    </message>
    <message>
        <source>  violation (an assumption was broken): %1 (%2)</source>
        <translation>  Verletzung (eine Annahme war gebrochen): %1 (%2)</translation>
    </message>
    <message>
        <source>the page only plays; for commands and exercises, build Raftarium with ./run --web</source>
        <translation>die Seite spielt nur ab; für Befehle und Übungen bauen Sie Raftarium mit ./run --web</translation>
    </message>
    <message>
        <source>  solved at the start by %1</source>
        <translation>  gleich zu Beginn gelöst durch %1</translation>
    </message>
    <message>
        <source>Also takes a course, and checks the translations beside each file. An exercise&apos;s solution must reach the goal, for 200 student IDs if the seed varies, and doing nothing must not.
Exit code: 0 = no errors, 2 = invalid arguments or files.</source>
        <translation>Nimmt auch einen Kurs, und prüft die Übersetzungen neben jeder Datei. Die Lösung einer Übung muss das Ziel erreichen, bei wechselndem Seed für 200 Kennungen, und Nichtstun darf es nicht erreichen.
Exit-Code: 0 = keine Fehler, 2 = ungültige Argumente oder Dateien.</translation>
    </message>
    <message>
        <source>List the shortest ways to solve an exercise with up to three commands at its start.</source>
        <translation>Listet die kürzesten Wege, eine Übung gleich zu Beginn mit bis zu drei Befehlen zu lösen.</translation>
    </message>
    <message>
        <source>  the solution works for 200 student IDs</source>
        <translation>  die Lösung funktioniert für 200 Kennungen</translation>
    </message>
    <message>
        <source>  the solution works</source>
        <translation>  die Lösung funktioniert</translation>
    </message>
    <message>
        <source>The page is one HTML file that plays offline. Give a lesson, a folder of lessons, a course file, or “all” for the built-in course. The page contains no solutions, and no answers to homework.
Exit code: 0 = written, 2 = invalid arguments or files, 3 = the page could not be written.</source>
        <translation>Die Seite ist eine einzelne HTML-Datei und läuft offline. Geben Sie eine Lektion, einen Ordner mit Lektionen, eine Kursdatei oder „all“ für den mitgelieferten Kurs an. Die Seite enthält keine Lösungen und keine Antworten zu Hausaufgaben.
Exit-Code: 0 = geschrieben, 2 = ungültige Argumente oder Dateien, 3 = Seite nicht schreibbar.</translation>
    </message>
    <message>
        <source>practice tells students whether an answer is right, and homework does not. With auto, the built-in course and its exercises are practice, and your own are homework.</source>
        <translation>Mit practice erfahren Studierende, ob eine Antwort richtig ist, mit homework nicht. Bei auto gilt practice für den mitgelieferten Kurs und seine Übungen und homework für Ihre eigenen.</translation>
    </message>
</context>
<context>
    <name>cli::soak</name>
    <message>
        <source>Seed %1: %2 at %3, event %4 (operations: %5, nodes: %6)</source>
        <translation>Seed %1: %2 bei %3, Ereignis %4 (Operationen: %5, Knoten: %6)</translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>Aufgezeichnet in %1</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>Nicht gefunden.</translation>
    </message>
    <message>
        <source>Every property held in every run.</source>
        <translation>In jedem Lauf blieb jede Eigenschaft gewahrt.</translation>
    </message>
    <message>
        <source>interrupted: not all seeds were tried</source>
        <translation>abgebrochen: nicht alle Seeds wurden probiert</translation>
    </message>
    <message>
        <source>expected a number of seeds or a range such as 100-199, but found “%1”</source>
        <translation>erwartet wird eine Anzahl von Seeds oder ein Bereich wie 100-199, nicht „%1“</translation>
    </message>
    <message>
        <source>expected one goal, in quotes; raftarium-cli search --help shows examples</source>
        <translation>erwartet wird ein Ziel in Anführungszeichen; raftarium-cli search --help zeigt Beispiele</translation>
    </message>
    <message>
        <source>--lost-disks cannot be combined with --beyond-model</source>
        <translation>--lost-disks und --beyond-model schließen einander aus</translation>
    </message>
    <message>
        <source>%1 seeds, %2 cluster seconds, %3 events, hash %4, in %5 s: %6 times real time, %7 events per second</source>
        <translation>%1 Seeds, %2 Clustersekunden, %3 Ereignisse, Hash %4, in %5 s: %6-fache Echtzeit, %7 Ereignisse pro Sekunde</translation>
    </message>
    <message>
        <source>Shrunk in %1 runs (operations: %2, nodes: %3, cluster time: %4):</source>
        <translation>In %1 Läufen minimiert (Operationen: %2, Knoten: %3, Clusterzeit: %4):</translation>
    </message>
    <message>
        <source>Saved as a scenario: %1</source>
        <translation>Als Szenario gespeichert: %1</translation>
    </message>
    <message>
        <source>the scenario does not reproduce the result: %1</source>
        <translation>das Szenario reproduziert das Ergebnis nicht: %1</translation>
    </message>
    <message>
        <source>Open it in the window, or run: raftarium-cli scenario run %1</source>
        <translation>Im Fenster öffnen oder ausführen mit: raftarium-cli scenario run %1</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>Seeds</translation>
    </message>
    <message>
        <source>Shrinking, run</source>
        <translation>Minimieren, Lauf</translation>
    </message>
</context>
<context>
    <name>cli::stats</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>%1 in %2 of cluster time</source>
        <translation>%1 in %2 Clusterzeit</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>Terms</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Election durations</source>
        <translation>Dauer der Wahlen</translation>
    </message>
    <message>
        <source>Without a leader</source>
        <translation>Ohne Leader</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>Committet</translation>
    </message>
    <message>
        <source>Commit latency</source>
        <translation>Commit-Latenz</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>Anfragen</translation>
    </message>
    <message>
        <source>Request latency</source>
        <translation>Anfragelatenz</translation>
    </message>
    <message>
        <source>Disk writes</source>
        <translation>Schreibvorgänge</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1; %2</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>Verletzungen</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>  term %1: %2 from %3 %4</source>
        <translation>  Term %1: %2 von %3 %4</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>until the end</source>
        <translation>bis zum Ende</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>%1; answered from a session: %2</source>
        <translation>%1; aus einer Sitzung beantwortet: %2</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>Lesezugriffe</translation>
    </message>
    <message>
        <source>Pre-votes</source>
        <translation>Pre-Votes</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>%1 opened, %2 closed</source>
        <translation>geöffnet: %1, geschlossen: %2</translation>
    </message>
    <message>
        <source>p50 %1, p95 %2, p99 %3, max %4</source>
        <translation>p50 %1, p95 %2, p99 %3, max %4</translation>
    </message>
    <message>
        <source>%1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>%1 gesendet + %2 dupliziert = %3 zugestellt + %4 verloren + %5 unterwegs</translation>
    </message>
    <message numerus="yes">
        <source>%Ln started (%1 by leadership transfer), %2 won, %3 failed (%4 in a split vote)</source>
        <translation>
            <numerusform>%Ln gestartet (%1 durch Leader-Übergabe), %2 gewonnen, %3 gescheitert (%4 durch Patt)</numerusform>
            <numerusform>%Ln gestartet (%1 durch Leader-Übergabe), %2 gewonnen, %3 gescheitert (%4 durch Patt)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln times, %1 in total, longest %2</source>
        <translation>
            <numerusform>%Ln-mal, insgesamt %1, maximal %2</numerusform>
            <numerusform>%Ln-mal, insgesamt %1, maximal %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entries, %1 per second</source>
        <translation>
            <numerusform>%Ln Eintrag, %1 pro Sekunde</numerusform>
            <numerusform>%Ln Einträge, %1 pro Sekunde</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 sent: %2 accepted, %3 rejected, %4 with outcome unknown</source>
        <translation>%1 gesendet: %2 angenommen, %3 abgelehnt, %4 mit unbekanntem Ergebnis</translation>
    </message>
    <message>
        <source>%1 through the log, %2 by ReadIndex, %3 by lease, %4 local</source>
        <translation>%1 über das Log, %2 per ReadIndex, %3 per Lease, %4 lokal</translation>
    </message>
    <message>
        <source>%1 requested</source>
        <translation>%1 angefragt</translation>
    </message>
    <message>
        <source>Leadership transfers</source>
        <translation>Leader-Übergaben</translation>
    </message>
    <message>
        <source>%1 started, %2 completed, %3 canceled, %4 rejected</source>
        <translation>%1 gestartet, %2 abgeschlossen, %3 abgebrochen, %4 abgelehnt</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>Konfig.-Änderungen</translation>
    </message>
    <message>
        <source>%1 completed, %2 canceled, %3 rejected</source>
        <translation>%1 abgeschlossen, %2 abgebrochen, %3 abgelehnt</translation>
    </message>
    <message>
        <source>%1 taken (%2 bytes), %3 installed (%4 bytes), log compactions: %5</source>
        <translation>%1 erstellt (%2 Bytes), %3 installiert (%4 Bytes), Log-Kompaktierungen: %5</translation>
    </message>
    <message>
        <source>  %1: term %2, commit index %3, leader for %4, down for %5, paused for %6, elections %7, starts %8</source>
        <translation>  %1: Term %2, Commit-Index %3, %4 Leader, %5 ausgefallen, %6 angehalten, Wahlen %7, Starts %8</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Unable to commit</source>
        <translation>Kein Commit möglich</translation>
    </message>
</context>
<context>
    <name>cli::trace</name>
    <message>
        <source>VIOLATION: %1 (nodes %2, index %3, term %4; %5; events %6)</source>
        <translation>VERLETZUNG: %1 (Knoten %2, Index %3, Term %4; %5; Ereignisse %6)</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>… und %1 weitere</translation>
    </message>
    <message>
        <source>Every property held.</source>
        <translation>Jede Eigenschaft blieb gewahrt.</translation>
    </message>
    <message numerus="yes">
        <source>%n violations.</source>
        <translation>
            <numerusform>%n Verletzung.</numerusform>
            <numerusform>%n Verletzungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>AN ASSUMPTION WAS BROKEN: %1 (nodes %2, index %3, term %4; %5; events %6)</source>
        <translation>EINE ANNAHME WURDE VERLETZT: %1 (Knoten %2, Index %3, Term %4; %5; Ereignisse %6)</translation>
    </message>
    <message>
        <source>DIFFERENCE: %1</source>
        <translation>UNTERSCHIED: %1</translation>
    </message>
    <message>
        <source>This run cannot be replayed. %1</source>
        <translation>Dieser Lauf lässt sich nicht nachspielen. %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 events, %2 of cluster time, %Ln entries committed</source>
        <translation>
            <numerusform>Ereignisse: %1, Clusterzeit: %2, committete Einträge: %Ln</numerusform>
            <numerusform>Ereignisse: %1, Clusterzeit: %2, committete Einträge: %Ln</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients: %1 operations on %2 keys, %3 answered; %4 linearizability checks</source>
        <translation>Clients: %1 Operationen auf %2 Schlüsseln, %3 beantwortet; %4 Linearisierbarkeitsprüfungen</translation>
    </message>
    <message>
        <source>Keys for which the linearizability check reached its limit without a result: %1</source>
        <translation>Schlüssel, deren Linearisierbarkeitsprüfung ohne Ergebnis ihr Limit erreichte: %1</translation>
    </message>
    <message>
        <source>The recording has no end line, so it may be incomplete.</source>
        <translation>Die Aufzeichnung hat keine Schlusszeile und ist eventuell unvollständig.</translation>
    </message>
    <message>
        <source>No term has two leaders, as far as the log shows.</source>
        <translation>Laut Log hat kein Term zwei Leader.</translation>
    </message>
    <message>
        <source>No bug: an assumption was broken. Every violation follows from a fault outside Raft&apos;s fault model.</source>
        <translation>Kein Bug: Eine Annahme galt nicht. Jede Verletzung folgt aus einer Störung außerhalb des Fehlermodells von Raft.</translation>
    </message>
    <message>
        <source>This run was imported from %1. Only events in that log are counted.</source>
        <translation>Dieser Lauf wurde aus %1 importiert. Nur Ereignisse aus diesem Log zählen.</translation>
    </message>
    <message>
        <source>Replayed: given the %1 recorded inputs, fresh nodes reproduced all %2 events.</source>
        <translation>Nachgespielt: Aus den %1 aufgezeichneten Eingaben haben neue Knoten alle %2 Ereignisse reproduziert.</translation>
    </message>
    <message>
        <source>Reading events</source>
        <translation>Ereignisse lesen</translation>
    </message>
    <message>
        <source>Imported from %1.</source>
        <translation>Importiert aus %1.</translation>
    </message>
    <message>
        <source>Every property that could be checked held.</source>
        <translation>Alle prüfbaren Eigenschaften blieben gewahrt.</translation>
    </message>
    <message>
        <source>only one of the recordings can come from standard input</source>
        <translation>nur eine der Aufzeichnungen kann von der Standardeingabe kommen</translation>
    </message>
    <message>
        <source>expected one recording; see %1 --help</source>
        <translation>erwartet wird eine Aufzeichnung; siehe %1 --help</translation>
    </message>
    <message>
        <source>expected two recordings; see %1 --help</source>
        <translation>erwartet werden zwei Aufzeichnungen; siehe %1 --help</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>Ein JSON-Objekt ausgeben.</translation>
    </message>
    <message>
        <source>Check a recording for violations of Raft&apos;s properties.</source>
        <translation>Eine Aufzeichnung auf verletzte Raft-Eigenschaften prüfen.</translation>
    </message>
    <message>
        <source>Runs the safety monitor. The exit code is 1 for a violation that no broken assumption explains. Use - to read standard input.</source>
        <translation>Führt den Safety-Monitor aus. Der Exit-Code ist 1 bei einer Verletzung, die keine verletzte Annahme erklärt. - liest die Standardeingabe.</translation>
    </message>
    <message>
        <source>Print statistics about a recording.</source>
        <translation>Statistiken zu einer Aufzeichnung ausgeben.</translation>
    </message>
    <message>
        <source>Reports elections, packets, commits and latencies for the cluster and for each node. Use - to read standard input.
“Without a leader” is the time in which no node claims to lead. “Unable to commit” also counts the time in which the leader is paused or has no working majority.</source>
        <translation>Zeigt Wahlen, Pakete, Commits und Latenzen für den Cluster und jeden Knoten. - liest die Standardeingabe.
„Ohne Leader“ ist die Zeit, in der sich kein Knoten für den Leader hält. „Kein Commit möglich“ zählt auch die Zeit, in der der Leader angehalten ist oder keine arbeitsfähige Mehrheit hat.</translation>
    </message>
    <message>
        <source>Compare the outcomes of two recordings.</source>
        <translation>Die Ergebnisse zweier Aufzeichnungen vergleichen.</translation>
    </message>
    <message>
        <source>Shows safety, commits, elections, time without a leader, client outcomes and latency side by side. The exit code is 0 if both can be read, whatever their outcomes.
In JSON, the runs are “a” and “b”, times are in microseconds, and a figure that is unknown or was never measured is null.</source>
        <translation>Stellt Safety, Commits, Wahlen, Zeit ohne Leader, Client-Ergebnisse und Latenz gegenüber. Sind beide lesbar, ist der Exit-Code unabhängig vom Ergebnis 0.
In JSON heißen die Läufe „a“ und „b“, Zeiten stehen in Mikrosekunden, und unbekannte oder nie gemessene Werte sind „null“.</translation>
    </message>
    <message>
        <source>Replay a recording on fresh nodes.</source>
        <translation>Eine Aufzeichnung auf frischen Knoten nachspielen.</translation>
    </message>
    <message>
        <source>Gives the recorded inputs to fresh nodes and reports the first difference. The exit code is 1 if they behave differently, and 2 if replay is impossible. Use - to read standard input.</source>
        <translation>Gibt frischen Knoten die aufgezeichneten Eingaben und meldet die erste Abweichung. Der Exit-Code ist 1 bei einer Abweichung und 2, wenn das Nachspielen unmöglich ist. - liest die Standardeingabe.</translation>
    </message>
    <message>
        <source>to combine the recordings of a cluster&apos;s members, run “raftarium-cli trace merge” first</source>
        <translation>führen Sie die Aufzeichnungen der Mitglieder eines Clusters zuerst mit „raftarium-cli trace merge“ zusammen</translation>
    </message>
</context>
<context>
    <name>cli::values</name>
    <message>
        <source>%1 is named twice</source>
        <translation>%1 ist zweimal genannt</translation>
    </message>
    <message>
        <source>there is no rule “%1”; the rules are %2</source>
        <translation>es gibt keine Regel „%1“; die Regeln sind %2</translation>
    </message>
    <message>
        <source>“%1” is not a whole number from %2 to %3</source>
        <translation>„%1“ ist keine ganze Zahl von %2 bis %3</translation>
    </message>
    <message>
        <source>“%1” is not a node name: expected something like S3 or leader</source>
        <translation>„%1“ ist kein Knotenname: erwartet wird etwas wie S3 oder leader</translation>
    </message>
    <message>
        <source>there is no rule “%1”. Did you mean “%2”? raftarium-cli help rules lists them.</source>
        <translation>es gibt keine Regel „%1“. Meinten Sie „%2“? raftarium-cli help rules listet alle auf.</translation>
    </message>
</context>
<context>
    <name>raft::Catalog</name>
    <message>
        <source>.</source>
        <comment>the decimal point</comment>
        <translation>,</translation>
    </message>
    <message>
        <source>,</source>
        <comment>between thousands</comment>
        <translation>.</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>a list of two</comment>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <comment>the end of a longer list</comment>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between the items of a list</comment>
        <translation>, </translation>
    </message>
</context>
<context>
    <name>raft::exam::ExamText</name>
    <message>
        <source>Some of its messages could not be read.</source>
        <translation>Einige Nachrichten waren nicht lesbar.</translation>
    </message>
    <message>
        <source>%1 has no scenario files</source>
        <translation>%1 enthält keine Szenariodateien</translation>
    </message>
    <message>
        <source>an exam has at most %1 items</source>
        <translation>eine Prüfung hat höchstens %1 Prüffälle</translation>
    </message>
    <message>
        <source>two items are named “%1”</source>
        <translation>zwei Prüffälle heißen „%1“</translation>
    </message>
    <message>
        <source>there is no item “%1”; --list shows them</source>
        <translation>es gibt keinen Prüffall „%1“; --list zeigt alle</translation>
    </message>
    <message>
        <source>It uses “disks”, “schedule” or “exercise”, which need Raftarium&apos;s own nodes.</source>
        <translation>Der Prüffall verwendet „disks“, „schedule“ oder „exercise“. Das geht nur mit Raftariums eigenen Knoten.</translation>
    </message>
    <message>
        <source>Maelstrom&apos;s protocol cannot ask a node to take a snapshot.</source>
        <translation>Das Protokoll von Maelstrom kann keinen Knoten auffordern, einen Snapshot zu erstellen.</translation>
    </message>
    <message>
        <source>Maelstrom&apos;s protocol does not show what a follower applies.</source>
        <translation>Das Protokoll von Maelstrom zeigt nicht, was ein Follower anwendet.</translation>
    </message>
    <message>
        <source>It asks about “values”, “durable” or “voters”, which only Raftarium&apos;s own nodes show.</source>
        <translation>Er fragt nach „values“, „durable“ oder „voters“, was nur Raftariums eigene Knoten zeigen.</translation>
    </message>
</context>
<context>
    <name>raft::files</name>
    <message>
        <source>%1: loading was canceled</source>
        <translation>%1: Laden abgebrochen</translation>
    </message>
    <message>
        <source>applies only to a command that injects a fault</source>
        <translation>gilt nur für Befehle, die eine Störung auslösen</translation>
    </message>
    <message>
        <source>should be a time such as &quot;3s&quot; or &quot;250ms&quot;, or a number of microseconds</source>
        <translation>muss eine Zeit wie &quot;3s&quot; oder &quot;250ms&quot; oder eine Anzahl Mikrosekunden sein</translation>
    </message>
    <message>
        <source>a command should be an object such as %1</source>
        <translation>ein Befehl muss ein Objekt wie %1 sein</translation>
    </message>
    <message>
        <source>is missing: every command needs a time</source>
        <translation>fehlt: jeder Befehl braucht eine Zeit</translation>
    </message>
    <message>
        <source>names an unknown command: “%1”</source>
        <translation>nennt einen unbekannten Befehl: „%1“</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>a schedule should be a list of commands</source>
        <translation>ein Zeitplan muss eine Liste von Befehlen sein</translation>
    </message>
    <message>
        <source>the schedule has more than %1 commands</source>
        <translation>der Zeitplan hat mehr als %1 Befehle</translation>
    </message>
    <message>
        <source>No such file or directory</source>
        <translation>Datei oder Ordner nicht gefunden</translation>
    </message>
    <message>
        <source>Permission denied</source>
        <translation>Keine Berechtigung</translation>
    </message>
    <message>
        <source>Operation not permitted</source>
        <translation>Vorgang nicht erlaubt</translation>
    </message>
    <message>
        <source>File exists</source>
        <translation>Datei existiert bereits</translation>
    </message>
    <message>
        <source>It is a directory, not a file</source>
        <translation>Das ist ein Ordner, keine Datei</translation>
    </message>
    <message>
        <source>Not a directory</source>
        <translation>Kein Ordner</translation>
    </message>
    <message>
        <source>Directory not empty</source>
        <translation>Ordner ist nicht leer</translation>
    </message>
    <message>
        <source>No space left on device</source>
        <translation>Kein Speicherplatz mehr frei</translation>
    </message>
    <message>
        <source>Disk quota exceeded</source>
        <translation>Speicherkontingent überschritten</translation>
    </message>
    <message>
        <source>File too large</source>
        <translation>Datei zu groß</translation>
    </message>
    <message>
        <source>Read-only file system</source>
        <translation>Dateisystem ist schreibgeschützt</translation>
    </message>
    <message>
        <source>File name too long</source>
        <translation>Dateiname zu lang</translation>
    </message>
    <message>
        <source>Too many levels of symbolic links</source>
        <translation>Zu viele Ebenen symbolischer Links</translation>
    </message>
    <message>
        <source>Too many open files</source>
        <translation>Zu viele offene Dateien</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>Nicht genug Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Device or resource busy</source>
        <translation>Gerät oder Ressource belegt</translation>
    </message>
    <message>
        <source>Broken pipe</source>
        <translation>Pipe unterbrochen</translation>
    </message>
    <message>
        <source>Input/output error</source>
        <translation>Ein-/Ausgabefehler</translation>
    </message>
    <message>
        <source>System error %1 (%2)</source>
        <translation>Systemfehler %1 (%2)</translation>
    </message>
    <message>
        <source>%1: cannot be read: %2</source>
        <translation>%1: lässt sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>%1: cannot be written: %2</source>
        <translation>%1: lässt sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>the gzip data is incomplete</source>
        <translation>die gzip-Daten sind unvollständig</translation>
    </message>
    <message>
        <source>%1: line %2 is longer than %3</source>
        <translation>%1: Zeile %2 ist länger als %3</translation>
    </message>
    <message>
        <source>%1: the file is longer than %2</source>
        <translation>%1: die Datei ist größer als %2</translation>
    </message>
    <message>
        <source>the file has more than %1 lines</source>
        <translation>die Datei hat mehr als %1 Zeilen</translation>
    </message>
    <message>
        <source>the JSON is nested too deeply</source>
        <translation>das JSON ist zu tief verschachtelt</translation>
    </message>
    <message>
        <source>the JSON has more than %1 values</source>
        <translation>das JSON hat mehr als %1 Werte</translation>
    </message>
    <message>
        <source>the gzip data is damaged</source>
        <translation>die gzip-Daten sind beschädigt</translation>
    </message>
    <message>
        <source>the name of the output file is empty</source>
        <translation>der Name der Ausgabedatei ist leer</translation>
    </message>
    <message>
        <source>standard output</source>
        <translation>Standardausgabe</translation>
    </message>
    <message>
        <source>that would overwrite a file of the cluster in “%1”</source>
        <translation>das würde eine Datei des Clusters in „%1“ überschreiben</translation>
    </message>
    <message>
        <source>that would overwrite another output, “%1”</source>
        <translation>das würde die andere Ausgabe „%1“ überschreiben</translation>
    </message>
    <message>
        <source>that would overwrite the input “%1”</source>
        <translation>das würde die Eingabe „%1“ überschreiben</translation>
    </message>
    <message>
        <source>“cluster” should be an object</source>
        <translation>„cluster“ muss ein Objekt sein</translation>
    </message>
    <message>
        <source>should be an integer from 0 to %1</source>
        <translation>muss eine ganze Zahl von 0 bis %1 sein</translation>
    </message>
    <message>
        <source>should be a range such as “150ms-300ms”</source>
        <translation>muss ein Bereich wie „150ms-300ms“ sein</translation>
    </message>
    <message>
        <source>should be true or false</source>
        <translation>muss true oder false sein</translation>
    </message>
    <message>
        <source>should be an object such as %1</source>
        <translation>muss ein Objekt wie %1 sein</translation>
    </message>
    <message>
        <source>should be a node of the cluster, with an object as its value</source>
        <translation>muss ein Knoten des Clusters mit einem Objekt als Wert sein</translation>
    </message>
    <message>
        <source>should be a list of at most %1 items</source>
        <translation>muss eine Liste mit höchstens %1 Elementen sein</translation>
    </message>
    <message>
        <source>should not be lower than the term of the last entry</source>
        <translation>darf nicht kleiner als der Term des letzten Eintrags sein</translation>
    </message>
    <message>
        <source>should not be higher than the index of the last entry</source>
        <translation>darf nicht größer als der Index des letzten Eintrags sein</translation>
    </message>
    <message>
        <source>should contain terms that are at least 1 and never decrease</source>
        <translation>muss Terms ab 1 enthalten, die nie sinken</translation>
    </message>
    <message>
        <source>no such node</source>
        <translation>kein solcher Knoten</translation>
    </message>
    <message>
        <source>a violation of %1 (%2)</source>
        <translation>eine Verletzung von %1 (%2)</translation>
    </message>
    <message>
        <source>no violation</source>
        <translation>keine Verletzung</translation>
    </message>
    <message>
        <source>at most %1 without a leader</source>
        <translation>höchstens %1 ohne Leader</translation>
    </message>
    <message>
        <source>packets in flight: %1</source>
        <translation>Pakete unterwegs: %1</translation>
    </message>
    <message>
        <source>the negated condition holds</source>
        <translation>die negierte Bedingung gilt</translation>
    </message>
    <message>
        <source>the conditions are nested too deeply</source>
        <translation>die Bedingungen sind zu tief verschachtelt</translation>
    </message>
    <message>
        <source>a condition should be an object such as %1</source>
        <translation>eine Bedingung muss ein Objekt wie %1 sein</translation>
    </message>
    <message>
        <source>a condition needs one of these members: %1</source>
        <translation>eine Bedingung braucht eines dieser Felder: %1</translation>
    </message>
    <message>
        <source>should be true</source>
        <translation>muss true sein</translation>
    </message>
    <message>
        <source>should contain strings, or null for a key that is not set</source>
        <translation>muss Strings enthalten, oder null für nicht gesetzte Schlüssel</translation>
    </message>
    <message>
        <source>should be an event kind such as “role”</source>
        <translation>muss eine Ereignisart wie „role“ sein</translation>
    </message>
    <message>
        <source>is not a known event kind; see docs/trace-format.md</source>
        <translation>ist keine bekannte Ereignisart; siehe docs/trace-format.md</translation>
    </message>
    <message>
        <source>should name a member of the event, such as “index”</source>
        <translation>muss ein Feld des Ereignisses nennen, etwa „index“</translation>
    </message>
    <message>
        <source>should be the name of a property, or “any”</source>
        <translation>muss der Name einer Eigenschaft oder „any“ sein</translation>
    </message>
    <message>
        <source>is not a known property; see docs/correctness.md</source>
        <translation>ist keine bekannte Eigenschaft; siehe docs/correctness.md</translation>
    </message>
    <message>
        <source>should be a list of 1 to %1 conditions</source>
        <translation>muss eine Liste von 1 bis %1 Bedingungen sein</translation>
    </message>
    <message>
        <source>should be a number, or a comparison such as “&gt;= 3”</source>
        <translation>muss eine Zahl oder ein Vergleich wie „&gt;= 3“ sein</translation>
    </message>
    <message>
        <source>should be the name of a node, or null</source>
        <translation>muss ein Knotenname oder null sein</translation>
    </message>
    <message>
        <source>%1 did not happen within %2; found: %3</source>
        <translation>%1 trat nicht innerhalb von %2 ein; gefunden: %3</translation>
    </message>
    <message>
        <source>no node matches “%1” at this point</source>
        <translation>an dieser Stelle passt kein Knoten zu „%1“</translation>
    </message>
    <message>
        <source>a command was rejected: %1</source>
        <translation>ein Befehl wurde abgelehnt: %1</translation>
    </message>
    <message>
        <source>expected %1; found: %2</source>
        <translation>erwartet: %1; gefunden: %2</translation>
    </message>
    <message>
        <source>the answer “%1” is marked right, but the run contradicts it; found: %2</source>
        <translation>die Antwort „%1“ ist als richtig markiert, der Lauf widerlegt sie aber; gefunden: %2</translation>
    </message>
    <message>
        <source>the answer “%1” is marked wrong, but the run confirms it</source>
        <translation>die Antwort „%1“ ist als falsch markiert, der Lauf bestätigt sie aber</translation>
    </message>
    <message>
        <source>unexpected violation of %1 (%2)</source>
        <translation>unerwartete Verletzung von %1 (%2)</translation>
    </message>
    <message>
        <source>there is no scenario or file named “%1”; “raftarium-cli scenario list” shows the lessons</source>
        <translation>es gibt kein Szenario und keine Datei „%1“; „raftarium-cli scenario list“ zeigt die Lektionen</translation>
    </message>
    <message>
        <source>this scenario needs the Lab, because it uses “disks”, “schedule”, “maxAppendBytes” or “requestTimeout”</source>
        <translation>dieses Szenario braucht das Labor, weil es „disks“, „schedule“, „maxAppendBytes“ oder „requestTimeout“ nutzt</translation>
    </message>
    <message>
        <source>the scenario has no variant “%1”; its variants are: %2</source>
        <translation>das Szenario hat keine Variante „%1“; vorhanden sind: %2</translation>
    </message>
    <message>
        <source>the run was canceled</source>
        <translation>der Lauf wurde abgebrochen</translation>
    </message>
    <message>
        <source>the scenario did not end within %1 events</source>
        <translation>das Szenario endete nicht innerhalb von %1 Ereignissen</translation>
    </message>
    <message>
        <source>this is not a scenario: expected a JSON object with the member “scenario”</source>
        <translation>das ist kein Szenario: erwartet wird ein JSON-Objekt mit dem Feld „scenario“</translation>
    </message>
    <message>
        <source>should be 1, the only format version that this program reads</source>
        <translation>muss 1 sein; andere Formatversionen liest dieses Programm nicht</translation>
    </message>
    <message>
        <source>should be a list of at least one step</source>
        <translation>muss eine Liste mit mindestens einem Schritt sein</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>erwartet wird ein Objekt</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>should be a string of at most %1 bytes</source>
        <translation>muss ein String mit höchstens %1 Bytes sein</translation>
    </message>
    <message>
        <source>should contain strings of at most %1 bytes</source>
        <translation>muss Strings mit höchstens %1 Bytes enthalten</translation>
    </message>
    <message>
        <source>is already used by another variant</source>
        <translation>wird schon von einer anderen Variante verwendet</translation>
    </message>
    <message>
        <source>should contain names of variants, or “standard”</source>
        <translation>muss Variantennamen oder „standard“ enthalten</translation>
    </message>
    <message>
        <source>“%1” can be used only in commands</source>
        <translation>„%1“ ist nur in Befehlen erlaubt</translation>
    </message>
    <message>
        <source>“%1” is not a node, a selector or a name defined by an earlier step</source>
        <translation>„%1“ ist kein Knoten, Selektor oder zuvor definierter Name</translation>
    </message>
    <message>
        <source>should contain conditions</source>
        <translation>muss Bedingungen enthalten</translation>
    </message>
    <message>
        <source>should be a time of at most one hour, such as “3s”</source>
        <translation>muss eine Zeit von höchstens einer Stunde sein, etwa „3s“</translation>
    </message>
    <message>
        <source>should map new names (at most 15 characters, no spaces) to nodes or selectors</source>
        <translation>muss neue Namen (höchstens 15 Zeichen, keine Leerzeichen) auf Knoten oder Selektoren abbilden</translation>
    </message>
    <message>
        <source>should be “question”, “next-caption” or “end”</source>
        <translation>muss „question“, „next-caption“ oder „end“ sein</translation>
    </message>
    <message>
        <source>should contain at least two answers</source>
        <translation>muss mindestens zwei Antworten enthalten</translation>
    </message>
    <message>
        <source>should be the position of an answer, counted from 0</source>
        <translation>muss die Position einer Antwort sein, ab 0 gezählt</translation>
    </message>
    <message>
        <source>the scenario does not contain the text %1</source>
        <translation>das Szenario enthält den Text %1 nicht</translation>
    </message>
    <message>
        <source>the translation of %1 should be a string of 1 to %2 bytes</source>
        <translation>die Übersetzung von %1 muss ein String mit 1 bis %2 Bytes sein</translation>
    </message>
    <message>
        <source>the translation of %1 should use the same names in braces</source>
        <translation>die Übersetzung von %1 muss dieselben Namen in geschweiften Klammern verwenden</translation>
    </message>
    <message>
        <source>this is not a scenario translation: expected a JSON object with the member “translation”</source>
        <translation>das ist keine Szenario-Übersetzung: erwartet wird ein JSON-Objekt mit dem Feld „translation“</translation>
    </message>
    <message>
        <source>should be an object that maps English texts to their translations</source>
        <translation>muss ein Objekt sein, das englische Texte auf Übersetzungen abbildet</translation>
    </message>
    <message>
        <source>%1 is translated twice</source>
        <translation>%1 ist doppelt übersetzt</translation>
    </message>
    <message>
        <source>dslogs treats words in square brackets as markup, so it will hide some of the text in this file.</source>
        <translation>dslogs liest Wörter in eckigen Klammern als Markup und blendet daher Teile dieser Datei aus.</translation>
    </message>
    <message>
        <source>dslogs puts S10 and higher in the wrong columns. Run it without -c.</source>
        <translation>dslogs setzt Knoten ab S10 in falsche Spalten. Starten Sie es ohne -c.</translation>
    </message>
    <message>
        <source>event %1 cannot be expressed in etcd&apos;s specification: %2</source>
        <translation>Ereignis %1 ist in der etcd-Spezifikation nicht darstellbar: %2</translation>
    </message>
    <message>
        <source>etcd&apos;s specification checks a run from its beginning, so --from cannot be used</source>
        <translation>die etcd-Spezifikation prüft Läufe von Anfang an, --from ist daher nicht möglich</translation>
    </message>
    <message>
        <source>an imported run has too little information for etcd&apos;s specification</source>
        <translation>ein importierter Lauf enthält zu wenig Angaben für die etcd-Spezifikation</translation>
    </message>
    <message>
        <source>the run begins with learners or a joint configuration, but this export needs a fixed set of voters</source>
        <translation>der Lauf beginnt mit Learnern oder einer Übergangskonfiguration, der Export braucht aber feste Voter</translation>
    </message>
    <message>
        <source>the run has no voters</source>
        <translation>der Lauf hat keine Voter</translation>
    </message>
    <message>
        <source>TLC may reject this run. A node that lost its disk denies votes that etcd&apos;s specification expects it to grant.</source>
        <translation>TLC lehnt diesen Lauf eventuell ab. Ein Knoten mit verlorener Festplatte verweigert Stimmen, die er laut etcd-Spezifikation geben müsste.</translation>
    </message>
    <message>
        <source>a leader learns a follower&apos;s match index from a reply that the specification would not have sent</source>
        <translation>ein Leader erfährt den matchIndex eines Followers aus einer Antwort, die die Spezifikation nicht gesendet hätte</translation>
    </message>
    <message>
        <source>a node learns of a higher term from a message that is not written to the export (%1), and no leader of that term could have sent it instead</source>
        <translation>ein Knoten erfährt einen höheren Term aus einer nicht exportierten Nachricht (%1), die auch kein Leader dieses Terms hätte senden können</translation>
    </message>
    <message>
        <source>a snapshot arrives after its sender has stepped down</source>
        <translation>ein Snapshot kommt nach dem Rücktritt seines Absenders an</translation>
    </message>
    <message>
        <source>a late snapshot chunk commits entries that the node has already acknowledged</source>
        <translation>ein verspäteter Snapshot-Block committet Einträge, die der Knoten schon bestätigt hat</translation>
    </message>
    <message>
        <source>a node receives a snapshot but lacks the entry at its match index</source>
        <translation>ein Knoten erhält einen Snapshot, ihm fehlt aber der Eintrag an seinem matchIndex</translation>
    </message>
    <message>
        <source>a node begins with entries on its disk</source>
        <translation>ein Knoten beginnt mit Einträgen auf der Festplatte</translation>
    </message>
    <message>
        <source>a disk write fails</source>
        <translation>ein Schreibvorgang schlägt fehl</translation>
    </message>
    <message>
        <source>the members change, but this export needs a fixed set of voters</source>
        <translation>die Mitglieder ändern sich, der Export braucht aber feste Voter</translation>
    </message>
    <message>
        <source>the run begins with a disk that is not empty</source>
        <translation>der Lauf beginnt mit einer nicht leeren Festplatte</translation>
    </message>
    <message>
        <source>a node restarts without its commit index. Record the run with --rule saveCommitIndex=on@0s</source>
        <translation>ein Knoten startet ohne seinen Commit-Index neu. Nutzen Sie beim Aufzeichnen --rule saveCommitIndex=on@0s</translation>
    </message>
    <message>
        <source>the node had stopped during an unfinished write, but the specification&apos;s writes are instantaneous</source>
        <translation>der Knoten stoppte während eines Schreibvorgangs, in der Spezifikation braucht Schreiben aber keine Zeit</translation>
    </message>
    <message>
        <source>the node restarts with a different term, vote, log or commit index, for example because its disk was wiped, damaged or rolled back</source>
        <translation>Term, Stimme, Log oder Commit-Index sind nach dem Neustart anders, etwa weil die Festplatte gelöscht, beschädigt oder zurückgesetzt wurde</translation>
    </message>
    <message>
        <source>a node crashes during an unfinished write, but the specification&apos;s writes are instantaneous</source>
        <translation>ein Knoten stürzt während eines Schreibvorgangs ab, in der Spezifikation braucht Schreiben aber keine Zeit</translation>
    </message>
    <message>
        <source>the file cannot be written; the disk may be full</source>
        <translation>die Datei lässt sich nicht schreiben; eventuell ist die Festplatte voll</translation>
    </message>
    <message>
        <source>event %1 cannot be read from the temporary file</source>
        <translation>Ereignis %1 lässt sich nicht aus der temporären Datei lesen</translation>
    </message>
    <message>
        <source>Export a shorter time range with --from and --to of “raftarium-cli trace export”.</source>
        <translation>Exportieren Sie mit --from und --to von „raftarium-cli trace export“ einen kürzeren Zeitraum.</translation>
    </message>
    <message>
        <source>Export a shorter time range with --from and --to of “raftarium-cli trace export”. The diagram fits with --to %1ms.</source>
        <translation>Exportieren Sie mit --from und --to von „raftarium-cli trace export“ einen kürzeren Zeitraum. Das Diagramm passt mit --to %1ms.</translation>
    </message>
    <message>
        <source>Mermaid will not draw this diagram: it has %1 characters, and the limit is 50,000. %2</source>
        <translation>Mermaid zeichnet dieses Diagramm nicht: Es hat %1 Zeichen, erlaubt sind 50.000. %2</translation>
    </message>
    <message>
        <source>PlantUML crops PNG images at 4,096 pixels, and this diagram is about %1 pixels high. SVG (plantuml -tsvg) has no such limit. %2</source>
        <translation>PlantUML schneidet PNG-Bilder bei 4.096 Pixeln ab, und dieses Diagramm ist etwa %1 Pixel hoch. SVG (plantuml -tsvg) hat kein solches Limit. %2</translation>
    </message>
    <message>
        <source>ShiViz will reject this file because it has no events. Export a longer time range.</source>
        <translation>ShiViz lehnt diese Datei ab, weil sie keine Ereignisse enthält. Exportieren Sie einen längeren Zeitraum.</translation>
    </message>
    <message>
        <source>%1, line %2: %3</source>
        <translation>%1, Zeile %2: %3</translation>
    </message>
    <message>
        <source>%1: this is not a recording: the file is empty</source>
        <translation>%1: das ist keine Aufzeichnung: die Datei ist leer</translation>
    </message>
    <message>
        <source>%1: this is not a recording: the file ends in its first line</source>
        <translation>%1: das ist keine Aufzeichnung: die Datei endet in der ersten Zeile</translation>
    </message>
    <message>
        <source>%1: this is not a recording: its first line is too long</source>
        <translation>%1: das ist keine Aufzeichnung: die erste Zeile ist zu lang</translation>
    </message>
    <message>
        <source>the line is longer than %1</source>
        <translation>die Zeile ist länger als %1</translation>
    </message>
    <message>
        <source>%1: cannot be read after line %2: %3</source>
        <translation>%1: nach Zeile %2 nicht lesbar: %3</translation>
    </message>
    <message>
        <source>nothing may follow the “end” line</source>
        <translation>auf die Zeile „end“ darf nichts folgen</translation>
    </message>
    <message>
        <source>n is %1, but %2 was expected</source>
        <translation>n ist %1, erwartet wurde %2</translation>
    </message>
    <message>
        <source>the time t goes backward, from %1 to %2</source>
        <translation>die Zeit t springt von %1 auf %2 zurück</translation>
    </message>
    <message>
        <source>The file has no end line, so it may be incomplete. Its last event is %1.</source>
        <translation>Die Datei hat keine Schlusszeile und ist eventuell unvollständig. Ihr letztes Ereignis ist %1.</translation>
    </message>
    <message>
        <source>The file was changed after it was recorded: the hash in its last line does not match its events.</source>
        <translation>Die Datei wurde nachträglich geändert: Der Hash der letzten Zeile passt nicht zu den Ereignissen.</translation>
    </message>
    <message>
        <source>Events skipped because they are unknown to this version: %1.</source>
        <translation>Übersprungene Ereignisse, die diese Version nicht kennt: %1.</translation>
    </message>
    <message>
        <source>the recording has ended</source>
        <translation>die Aufzeichnung ist beendet</translation>
    </message>
    <message>
        <source>%1: saving was canceled</source>
        <translation>%1: Speichern abgebrochen</translation>
    </message>
    <message>
        <source>%1: the file has more than %2 lines</source>
        <translation>%1: die Datei hat mehr als %2 Zeilen</translation>
    </message>
    <message>
        <source>%1: the log has more than %2 nodes, the limit for a recording</source>
        <translation>%1: das Log hat mehr als die erlaubten %2 Knoten</translation>
    </message>
    <message>
        <source>%1: the vector clocks have more than %2 entries</source>
        <translation>%1: die Vektoruhren haben mehr als %2 Einträge</translation>
    </message>
    <message>
        <source>%1: the vector clock of “%2” does not increase by 1 with each of its events</source>
        <translation>%1: die Vektoruhr von „%2“ steigt nicht mit jedem eigenen Ereignis um 1</translation>
    </message>
    <message>
        <source>%1: no line looks like a host and its clock, such as %2</source>
        <translation>%1: keine Zeile nennt einen Host mit seiner Uhr, etwa %2</translation>
    </message>
    <message>
        <source>%1: the clocks contradict each other: an event would be its own cause</source>
        <translation>%1: die Uhren widersprechen sich: ein Ereignis wäre seine eigene Ursache</translation>
    </message>
    <message>
        <source>the text is empty</source>
        <translation>der Text ist leer</translation>
    </message>
    <message>
        <source>there is more text after the end</source>
        <translation>nach dem Ende folgt weiterer Text</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>erwartet wird ein Wert</translation>
    </message>
    <message>
        <source>expected a name in double quotes</source>
        <translation>erwartet wird ein Name in doppelten Anführungszeichen</translation>
    </message>
    <message>
        <source>expected a colon after the name</source>
        <translation>erwartet wird ein Doppelpunkt nach dem Namen</translation>
    </message>
    <message>
        <source>expected a comma or “}”</source>
        <translation>erwartet wird ein Komma oder „}“</translation>
    </message>
    <message>
        <source>expected a comma or “]”</source>
        <translation>erwartet wird ein Komma oder „]“</translation>
    </message>
    <message>
        <source>a string contains a line break, a control character or an invalid escape</source>
        <translation>ein String enthält einen Zeilenumbruch, ein Steuerzeichen oder eine ungültige Escape-Sequenz</translation>
    </message>
    <message>
        <source>a string has no closing quote</source>
        <translation>einem String fehlt das schließende Anführungszeichen</translation>
    </message>
    <message>
        <source>a string contains an invalid character; save the file as UTF-8</source>
        <translation>ein String enthält ein ungültiges Zeichen; speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>a number is malformed or too large</source>
        <translation>eine Zahl ist fehlerhaft oder zu groß</translation>
    </message>
    <message>
        <source>syntax error</source>
        <translation>Syntaxfehler</translation>
    </message>
    <message>
        <source>“%1” should be base64</source>
        <translation>„%1“ muss Base64 sein</translation>
    </message>
    <message>
        <source>“%1” should be 16 hexadecimal digits</source>
        <translation>„%1“ muss aus 16 Hexadezimalziffern bestehen</translation>
    </message>
    <message>
        <source>“%1” should be an integer from 0 to 9007199254740991</source>
        <translation>„%1“ muss eine ganze Zahl von 0 bis 9007199254740991 sein</translation>
    </message>
    <message>
        <source>“%1” should be an object with a “code”</source>
        <translation>„%1“ muss ein Objekt mit „code“ sein</translation>
    </message>
    <message>
        <source>“%1” should be at least 1</source>
        <translation>„%1“ muss mindestens 1 sein</translation>
    </message>
    <message>
        <source>“%1” should be an object</source>
        <translation>„%1“ muss ein Objekt sein</translation>
    </message>
    <message>
        <source>“%1” is nested too deeply</source>
        <translation>„%1“ ist zu tief verschachtelt</translation>
    </message>
    <message>
        <source>“%1” should be a node&apos;s name of 1 to 15 printable characters</source>
        <translation>„%1“ muss ein Knotenname aus 1 bis 15 druckbaren Zeichen sein</translation>
    </message>
    <message>
        <source>“%1” should be a packet&apos;s id, such as &quot;42&quot; or &quot;42&apos;&quot;</source>
        <translation>„%1“ muss eine Paket-ID wie &quot;42&quot; oder &quot;42&apos;&quot; sein</translation>
    </message>
    <message>
        <source>“%1” should be a string</source>
        <translation>„%1“ muss ein String sein</translation>
    </message>
    <message>
        <source>“%1” is missing</source>
        <translation>„%1“ fehlt</translation>
    </message>
    <message>
        <source>“%1” is missing: expected a node&apos;s name</source>
        <translation>„%1“ fehlt: erwartet wird ein Knotenname</translation>
    </message>
    <message>
        <source>“%1” should be true or false</source>
        <translation>„%1“ muss true oder false sein</translation>
    </message>
    <message>
        <source>“%1” should be below 4294967296</source>
        <translation>„%1“ muss kleiner als 4294967296 sein</translation>
    </message>
    <message>
        <source>“%1” should be below 256</source>
        <translation>„%1“ muss kleiner als 256 sein</translation>
    </message>
    <message>
        <source>“%1” should be a number</source>
        <translation>„%1“ muss eine Zahl sein</translation>
    </message>
    <message>
        <source>“%1” should be a word in quotes</source>
        <translation>„%1“ muss ein Wort in Anführungszeichen sein</translation>
    </message>
    <message>
        <source>“%1” has the unknown value “%2”</source>
        <translation>„%1“ hat den unbekannten Wert „%2“</translation>
    </message>
    <message>
        <source>“%1” should be a list</source>
        <translation>„%1“ muss eine Liste sein</translation>
    </message>
    <message>
        <source>the file is longer than %1</source>
        <translation>die Datei ist größer als %1</translation>
    </message>
    <message>
        <source>this is not JSON: it contains a zero byte</source>
        <translation>das ist kein JSON: es enthält ein Nullbyte</translation>
    </message>
    <message>
        <source>this is not JSON: %1</source>
        <translation>das ist kein JSON: %1</translation>
    </message>
    <message>
        <source>%1 is not known</source>
        <translation>%1 ist unbekannt</translation>
    </message>
    <message>
        <source>“%1” appears twice</source>
        <translation>„%1“ kommt doppelt vor</translation>
    </message>
    <message>
        <source>“%1” is not known here; expected one of: %2</source>
        <translation>„%1“ ist hier unbekannt; möglich sind: %2</translation>
    </message>
    <message>
        <source>this is not JSON: %1, at byte %2</source>
        <translation>das ist kein JSON: %1, bei Byte %2</translation>
    </message>
    <message>
        <source>expected a JSON object</source>
        <translation>erwartet wird ein JSON-Objekt</translation>
    </message>
    <message>
        <source>this is not a recording: its first line should begin with %1</source>
        <translation>das ist keine Aufzeichnung: die erste Zeile muss mit %1 beginnen</translation>
    </message>
    <message>
        <source>the recording has format version %1, but this program reads only version 1</source>
        <translation>die Aufzeichnung hat Formatversion %1, dieses Programm liest aber nur Version 1</translation>
    </message>
    <message>
        <source>the recording has %1 nodes; the limit is %2</source>
        <translation>die Aufzeichnung hat %1 Knoten; erlaubt sind %2</translation>
    </message>
    <message>
        <source>event “%1”: %2</source>
        <translation>Ereignis „%1“: %2</translation>
    </message>
    <message>
        <source>%1. Did you mean “%2”?</source>
        <extracomment>%1 is an error message without its final period.</extracomment>
        <translation>%1. Meinten Sie „%2“?</translation>
    </message>
    <message>
        <source>The log of %1 has the terms %2</source>
        <translation>Das Log von %1 hat die Terms %2</translation>
    </message>
    <message>
        <source>%1 has applied %2 = %3</source>
        <translation>%1 hat %2 = %3 angewendet</translation>
    </message>
    <message>
        <source>The voters are %1</source>
        <translation>Die Voter sind %1</translation>
    </message>
    <message>
        <source>The property “%1” is violated</source>
        <translation>Die Eigenschaft „%1“ ist verletzt</translation>
    </message>
    <message>
        <source>There is no leader</source>
        <translation>Es gibt keinen Leader</translation>
    </message>
    <message>
        <source>%1 nodes are leaders at the same time</source>
        <translation>%1 Knoten sind gleichzeitig Leader</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist der Leader</translation>
    </message>
    <message>
        <source>Entry %1 is committed</source>
        <translation>Eintrag %1 ist committet</translation>
    </message>
    <message>
        <source>A node has reached term %1</source>
        <translation>Ein Knoten hat Term %1 erreicht</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 is a candidate</source>
        <translation>%1 ist Kandidat</translation>
    </message>
    <message>
        <source>%1 is a follower</source>
        <translation>%1 ist Follower</translation>
    </message>
    <message>
        <source>the goal is reached without any move</source>
        <translation>das Ziel wird ohne jeden Zug erreicht</translation>
    </message>
    <message>
        <source>the solution fails (%1)</source>
        <translation>die Lösung schlägt fehl (%1)</translation>
    </message>
    <message>
        <source>that would overwrite a lesson or a lecturer&apos;s copy; choose another name</source>
        <translation>das würde eine Lektion oder Lehrendenfassung überschreiben; wählen Sie einen anderen Namen</translation>
    </message>
    <message>
        <source>this is not a course: expected a JSON object with the member “course”</source>
        <translation>dies ist kein Kurs: erwartet wird ein JSON-Objekt mit dem Feld „course“</translation>
    </message>
    <message>
        <source>should contain names of files or of built-in lessons</source>
        <translation>sollte Namen von Dateien oder mitgelieferten Lektionen enthalten</translation>
    </message>
    <message>
        <source>“%1” has more than %2 lessons</source>
        <translation>„%1“ hat mehr als %2 Lektionen</translation>
    </message>
    <message>
        <source>“%1” contains no lessons</source>
        <translation>„%1“ enthält keine Lektionen</translation>
    </message>
    <message>
        <source>the exercise cannot be prepared: %1</source>
        <translation>die Übung lässt sich nicht vorbereiten: %1</translation>
    </message>
    <message>
        <source>preparing the exercise takes more than %1 events</source>
        <translation>die Vorbereitung der Übung braucht mehr als %1 Ereignisse</translation>
    </message>
    <message>
        <source>“%1” is a lesson, not an exercise: it has no goal</source>
        <translation>„%1“ ist eine Lektion, keine Übung: Es fehlt ein Ziel</translation>
    </message>
    <message>
        <source>not met: %1</source>
        <translation>nicht erfüllt: %1</translation>
    </message>
    <message>
        <source>this copy of the exercise has no solution</source>
        <translation>diese Fassung der Übung enthält keine Lösung</translation>
    </message>
    <message>
        <source>it is for another exercise, “%1”</source>
        <translation>sie gehört zu einer anderen Übung, „%1“</translation>
    </message>
    <message>
        <source>it takes %1 moves, but the budget is %2</source>
        <translation>%1 Züge überschreiten das Limit von %2</translation>
    </message>
    <message>
        <source>the move at %1 comes before the start or before the previous move</source>
        <translation>der Zug bei %1 liegt vor dem Beginn oder vor dem vorherigen Zug</translation>
    </message>
    <message>
        <source>the run exceeds the limit of %1 or %2 events</source>
        <translation>der Lauf überschreitet das Limit von %1 oder %2 Ereignissen</translation>
    </message>
    <message>
        <source>is missing or invalid</source>
        <translation>fehlt oder ist ungültig</translation>
    </message>
    <message>
        <source>%1.%2 ms</source>
        <extracomment>A decimal number of milliseconds. Use your language&apos;s decimal separator.</extracomment>
        <translation>%1,%2 ms</translation>
    </message>
    <message>
        <source>%1.%2 s</source>
        <extracomment>A decimal number of seconds. Use your language&apos;s decimal separator.</extracomment>
        <translation>%1,%2 s</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>verletzt</translation>
    </message>
    <message>
        <source>assumption broken</source>
        <translation>Annahme verletzt</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>wird geprüft…</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>gewahrt</translation>
    </message>
    <message>
        <source>partly checked</source>
        <translation>teils geprüft</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>Safety</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>mindestens %1</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>Verletzungen</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Entries committed</source>
        <translation>Committete Einträge</translation>
    </message>
    <message>
        <source>Elections started</source>
        <translation>Gestartete Wahlen</translation>
    </message>
    <message>
        <source>Elections won</source>
        <translation>Gewonnene Wahlen</translation>
    </message>
    <message>
        <source>Time without a leader</source>
        <translation>Zeit ohne Leader</translation>
    </message>
    <message>
        <source>Time unable to commit</source>
        <translation>Zeit ohne Commit-Fähigkeit</translation>
    </message>
    <message>
        <source>Requests accepted</source>
        <translation>Angenommene Anfragen</translation>
    </message>
    <message>
        <source>Requests rejected</source>
        <translation>Abgelehnte Anfragen</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>Commit latency, p50</source>
        <translation>Commit-Latenz, p50</translation>
    </message>
    <message>
        <source>Commit latency, p99</source>
        <translation>Commit-Latenz, p99</translation>
    </message>
    <message>
        <source>Request latency, p50</source>
        <translation>Anfragelatenz, p50</translation>
    </message>
    <message>
        <source>Request latency, p99</source>
        <translation>Anfragelatenz, p99</translation>
    </message>
    <message>
        <source>this exercise does not allow “%1”</source>
        <translation>diese Übung erlaubt „%1“ nicht</translation>
    </message>
    <message>
        <source>this exercise does not allow faults that end or repeat by themselves</source>
        <translation>diese Übung erlaubt keine Störungen, die von selbst enden oder sich wiederholen</translation>
    </message>
    <message>
        <source>no moves are left; the budget is %1</source>
        <translation>keine Züge mehr übrig; das Limit ist %1</translation>
    </message>
    <message>
        <source>accepts only these names: %1</source>
        <translation>erlaubt nur diese Namen: %1</translation>
    </message>
    <message>
        <source>cannot be used in an exercise</source>
        <translation>ist in einer Übung nicht verwendbar</translation>
    </message>
    <message>
        <source>contains “%1”, which is neither a command nor a fault</source>
        <translation>enthält „%1“, was weder Befehl noch Störung ist</translation>
    </message>
    <message>
        <source>should contain nodes or selectors</source>
        <translation>sollte Knoten oder Selektoren enthalten</translation>
    </message>
    <message>
        <source>needs a caption and a command in the same step</source>
        <translation>braucht eine Erläuterung und einen Befehl im selben Schritt</translation>
    </message>
    <message>
        <source>The file ends in the middle of a line; it was read up to line %1 (event %2).</source>
        <translation>Die Datei endet mitten in einer Zeile; sie wurde bis Zeile %1 (Ereignis %2) gelesen.</translation>
    </message>
    <message>
        <source>The recording is damaged, so it was read up to line %1. %2</source>
        <translation>Die Aufzeichnung ist beschädigt und wurde nur bis Zeile %1 gelesen. %2</translation>
    </message>
    <message>
        <source>%1 and %2 seem to name different leaders for term %3. This does not count as a violation, because the lines may be ambiguous or come from different clusters.</source>
        <translation>%1 und %2 nennen anscheinend verschiedene Leader für Term %3. Das zählt nicht als Verletzung, da die Zeilen mehrdeutig sein oder aus verschiedenen Clustern stammen können.</translation>
    </message>
    <message>
        <source>%1 is already a recording</source>
        <translation>%1 ist bereits eine Aufzeichnung</translation>
    </message>
    <message>
        <source>Together, the logs exceed the limit of %1 lines or %2.</source>
        <translation>Zusammen überschreiten die Logs das Limit von %1 Zeilen oder %2.</translation>
    </message>
    <message>
        <source>%1: the log has only test results. Turn on your nodes&apos; debug output.</source>
        <translation>%1: Das Log enthält nur Testergebnisse. Schalten Sie die Debug-Ausgabe Ihrer Knoten ein.</translation>
    </message>
    <message>
        <source>%1: too few lines were understood (%2 of %3). A line should name a node and what happened, such as “S1 becomes leader in term 3”. Add a pattern for other wording.</source>
        <translation>%1: zu wenige Zeilen erkannt (%2 von %3). Eine Zeile sollte Knoten und Ereignis nennen, etwa „S1 becomes leader in term 3“. Ergänzen Sie für anderen Wortlaut ein Muster.</translation>
    </message>
    <message>
        <source>No log file was given.</source>
        <translation>Es wurde keine Logdatei angegeben.</translation>
    </message>
    <message>
        <source>%1: the folder has no .log, .txt, .out or .err files</source>
        <translation>%1: Der Ordner enthält keine .log-, .txt-, .out- oder .err-Dateien</translation>
    </message>
    <message>
        <source>“%1” is not a pattern. Write a meaning (%2), a colon and the text of the line.</source>
        <translation>„%1“ ist kein Muster. Schreiben Sie eine Bedeutung (%2), einen Doppelpunkt und den Text der Zeile.</translation>
    </message>
    <message>
        <source>The pattern “%1” is not valid: %2</source>
        <translation>Das Muster „%1“ ist ungültig: %2</translation>
    </message>
    <message>
        <source>The pattern “%1” needs {%2}.</source>
        <translation>Das Muster „%1“ braucht {%2}.</translation>
    </message>
    <message>
        <source>The pattern “%1” takes too long on line %2.</source>
        <translation>Das Muster „%1“ braucht für Zeile %2 zu lange.</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 wird Leader</translation>
    </message>
    <message>
        <source>%1 becomes a candidate</source>
        <translation>%1 wird Kandidat</translation>
    </message>
    <message>
        <source>%1 becomes a pre-candidate</source>
        <translation>%1 wird Pre-Kandidat</translation>
    </message>
    <message>
        <source>%1 becomes a follower</source>
        <translation>%1 wird Follower</translation>
    </message>
    <message>
        <source>%1 votes for %2</source>
        <translation>%1 stimmt für %2</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote</source>
        <translation>%1 verweigert %2 die Stimme</translation>
    </message>
    <message>
        <source>%1 sends to %2</source>
        <translation>%1 sendet an %2</translation>
    </message>
    <message>
        <source>%1 receives from %2</source>
        <translation>%1 empfängt von %2</translation>
    </message>
    <message>
        <source>%1 misses a message from %2</source>
        <translation>%1 verpasst eine Nachricht von %2</translation>
    </message>
    <message>
        <source>%1 starts</source>
        <translation>%1 startet</translation>
    </message>
    <message>
        <source>%1 stops</source>
        <translation>%1 stoppt</translation>
    </message>
    <message>
        <source>%1 changes its log</source>
        <translation>%1 ändert sein Log</translation>
    </message>
    <message>
        <source>A run begins</source>
        <translation>Ein Lauf beginnt</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Bestanden</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Ignored</source>
        <translation>Ignoriert</translation>
    </message>
    <message>
        <source>%1 (term %2)</source>
        <translation>%1 (Term %2)</translation>
    </message>
    <message>
        <source>Lines understood: %1 of %2. Format: %3.</source>
        <translation>Erkannte Zeilen: %1 von %2. Format: %3.</translation>
    </message>
    <message>
        <source>Run from line %1</source>
        <translation>Lauf ab Zeile %1</translation>
    </message>
    <message>
        <source>%1:%2: the regular expression is not valid: %3</source>
        <translation>%1:%2: Der reguläre Ausdruck ist ungültig: %3</translation>
    </message>
    <message>
        <source>%1: the regular expression at the top matches no event with a host and its clock</source>
        <translation>%1: Der reguläre Ausdruck am Anfang passt auf kein Ereignis mit Host und Uhr</translation>
    </message>
    <message>
        <source>%1 is not a recording of an embedded node</source>
        <translation>%1 ist keine Aufzeichnung eines eingebetteten Knotens</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster</source>
        <translation>%1 gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>the recordings contradict each other about the order of messages</source>
        <translation>die Aufzeichnungen widersprechen sich in der Reihenfolge der Nachrichten</translation>
    </message>
    <message>
        <source>there are no recordings to merge</source>
        <translation>es gibt keine Aufzeichnungen zum Zusammenführen</translation>
    </message>
    <message>
        <source>No reply yet</source>
        <translation>Noch keine Antwort</translation>
    </message>
    <message>
        <source>“%1” has more than %2 folders</source>
        <translation>„%1“ hat mehr als %2 Ordner</translation>
    </message>
    <message>
        <source>%1: the tester found two leaders in term %2, but the log does not show both. Print the node and its term when it becomes leader.</source>
        <translation>%1: Der Tester hat in Term %2 zwei Leader gefunden, aber das Log zeigt nicht beide. Geben Sie Knoten und Term aus, wenn ein Knoten Leader wird.</translation>
    </message>
    <message>
        <source>%1 is from a new cluster: all nodes started again with empty disks. Merge each cluster&apos;s recordings separately</source>
        <translation>%1 stammt aus einem neuen Cluster: Alle Knoten wurden mit leeren Festplatten neu gestartet. Führen Sie die Aufzeichnungen jedes Clusters getrennt zusammen</translation>
    </message>
    <message>
        <source>should be “basic”, “figure-2” or “production”</source>
        <translation>sollte „basic“, „figure-2“ oder „production“ sein</translation>
    </message>
    <message>
        <source>An entry is overwritten</source>
        <translation>Ein Eintrag wird überschrieben</translation>
    </message>
    <message>
        <source>A leader steps down</source>
        <translation>Ein Leader tritt zurück</translation>
    </message>
    <message>
        <source>Some node wins an election</source>
        <translation>Irgendein Knoten gewinnt eine Wahl</translation>
    </message>
    <message>
        <source>A later term begins</source>
        <translation>Ein späterer Term beginnt</translation>
    </message>
    <message>
        <source>Some node installs a snapshot</source>
        <translation>Irgendein Knoten installiert einen Snapshot</translation>
    </message>
    <message>
        <source>A vote is split</source>
        <translation>Eine Wahl endet im Patt</translation>
    </message>
    <message>
        <source>A read is stale</source>
        <translation>Ein Lesezugriff liefert einen veralteten Wert</translation>
    </message>
    <message>
        <source>Some node is the leader</source>
        <translation>Irgendein Knoten ist Leader</translation>
    </message>
    <message>
        <source>the number or order of the questions differs</source>
        <translation>Zahl oder Reihenfolge der Fragen weichen ab</translation>
    </message>
    <message>
        <source>the number or order of the answers to question %1 differs</source>
        <translation>Zahl oder Reihenfolge der Antworten auf Frage %1 weichen ab</translation>
    </message>
    <message>
        <source>the cluster or its preparation differs</source>
        <translation>der Cluster oder seine Vorbereitung weicht ab</translation>
    </message>
    <message>
        <source>the goal differs (see --regrade)</source>
        <translation>das Ziel weicht ab (siehe --regrade)</translation>
    </message>
    <message>
        <source>the allowed commands differ (see --regrade)</source>
        <translation>die erlaubten Befehle weichen ab (siehe --regrade)</translation>
    </message>
    <message>
        <source>the limit on moves or time differs (see --regrade)</source>
        <translation>die Grenze für Züge oder Zeit weicht ab (siehe --regrade)</translation>
    </message>
    <message>
        <source>the solution fails for %1 of %2 student IDs, such as %3</source>
        <translation>die Lösung scheitert für %1 von %2 Kennungen, etwa %3</translation>
    </message>
    <message>
        <source>A request is accepted</source>
        <translation>Eine Anfrage wird angenommen</translation>
    </message>
    <message>
        <source>expected that %1</source>
        <translation>erwartet war: %1</translation>
    </message>
    <message>
        <source>needs an “until” that waits for a packet</source>
        <translation>braucht ein „until“, das auf ein Paket wartet</translation>
    </message>
    <message>
        <source>should be a time of 1 ms or more</source>
        <translation>muss eine Zeit von mindestens 1 ms sein</translation>
    </message>
    <message>
        <source>The run got no further than this: %1</source>
        <translation>Der Lauf kam nur bis hierher: %1</translation>
    </message>
    <message>
        <source>The run did not reach its first caption within %1.</source>
        <translation>Der Lauf erreichte seine erste Erläuterung nicht innerhalb von %1.</translation>
    </message>
    <message>
        <source>this is not a submission; “Hand in” saves one</source>
        <translation>dies ist keine Abgabe; „Abgeben“ speichert eine</translation>
    </message>
    <message>
        <source>line %1: a quote (&quot;) is not closed; remove it, or close it in the same cell</source>
        <translation>Zeile %1: ein Anführungszeichen (&quot;) wird nicht geschlossen; entfernen Sie es oder schließen Sie es in derselben Zelle</translation>
    </message>
</context>
<context>
    <name>raft::outside::OutsideText</name>
    <message>
        <source>The test controls its nodes. Use --play to control them yourself.</source>
        <translation>Der Test steuert seine Knoten. Mit --play steuern Sie sie selbst.</translation>
    </message>
    <message>
        <source>A node without a disk would forget its vote and its log. Use --disks if your nodes persist them.</source>
        <translation>Ein Knoten ohne Festplatte würde Stimme und Log vergessen. Verwenden Sie --disks, wenn Ihre Knoten beides persistieren.</translation>
    </message>
    <message>
        <source>A lab&apos;s node cannot be paused. Isolate it instead.</source>
        <translation>Ein Knoten eines Labs lässt sich nicht anhalten. Isolieren Sie ihn stattdessen.</translation>
    </message>
    <message>
        <source>Another program&apos;s messages cannot be corrupted. Drop them instead.</source>
        <translation>Nachrichten eines fremden Programms lassen sich nicht verfälschen. Verwerfen Sie sie stattdessen.</translation>
    </message>
    <message>
        <source>This program&apos;s transport cannot duplicate messages.</source>
        <translation>Der Transport dieses Programms kann Nachrichten nicht duplizieren.</translation>
    </message>
    <message>
        <source>This program&apos;s transport cannot reorder messages.</source>
        <translation>Der Transport dieses Programms kann Nachrichten nicht umordnen.</translation>
    </message>
    <message>
        <source>Raftarium cannot reach another program&apos;s disks, clocks or timers.</source>
        <translation>Raftarium hat keinen Zugriff auf Platten, Uhren und Timer fremder Programme.</translation>
    </message>
    <message>
        <source>Another program runs in real time. Only the picture can be paused or slowed down.</source>
        <translation>Ein fremdes Programm läuft in Echtzeit. Nur die Anzeige lässt sich anhalten oder verlangsamen.</translation>
    </message>
    <message>
        <source>A lab&apos;s Raft has no state machine to read from.</source>
        <translation>Das Raft eines Labs hat keine Zustandsmaschine, aus der sich lesen ließe.</translation>
    </message>
    <message>
        <source>Another program accepts one command per request, without conditions.</source>
        <translation>Ein fremdes Programm nimmt einen Befehl pro Anfrage an, ohne Bedingungen.</translation>
    </message>
    <message>
        <source>Only Raftarium&apos;s own nodes support this command.</source>
        <translation>Nur Raftariums eigene Knoten unterstützen diesen Befehl.</translation>
    </message>
    <message>
        <source>“%1” is not on the PATH. To run the file in this directory, write ./%1</source>
        <translation>„%1“ liegt nicht im PATH. Für die Datei in diesem Verzeichnis schreiben Sie ./%1</translation>
    </message>
    <message>
        <source>“%1” is not installed, or not on the PATH.</source>
        <translation>„%1“ ist nicht installiert oder liegt nicht im PATH.</translation>
    </message>
    <message>
        <source>There is no program at “%1”.</source>
        <translation>Unter „%1“ gibt es kein Programm.</translation>
    </message>
    <message>
        <source>“%1” is not executable. Use chmod +x, or name its interpreter first.</source>
        <translation>„%1“ ist nicht ausführbar. Verwenden Sie chmod +x oder stellen Sie den Interpreter voran.</translation>
    </message>
    <message>
        <source>“%1” could not start. If it is a script, check its #! line.</source>
        <translation>„%1“ ließ sich nicht starten. Prüfen Sie bei einem Skript die #!-Zeile.</translation>
    </message>
    <message>
        <source>“%1” was ended by SIG%2.</source>
        <translation>„%1“ wurde durch SIG%2 beendet.</translation>
    </message>
    <message>
        <source>“%1” exited with code %2.</source>
        <translation>„%1“ endete mit Code %2.</translation>
    </message>
    <message>
        <source>“%1” could not start: %2</source>
        <translation>„%1“ ließ sich nicht starten: %2</translation>
    </message>
    <message>
        <source>Its output ends with:</source>
        <translation>Die Ausgabe endet mit:</translation>
    </message>
    <message>
        <source>Its standard error ends with:</source>
        <translation>Die Standardfehlerausgabe endet mit:</translation>
    </message>
    <message>
        <source>A message was not recognized, so fewer properties are judged. You can name it with --field, as in --field Sync=AppendEntries. The message: %1</source>
        <translation>Eine Nachricht wurde nicht erkannt, daher werden weniger Eigenschaften geprüft. Sie können sie mit --field benennen, etwa --field Sync=AppendEntries. Die Nachricht: %1</translation>
    </message>
    <message>
        <source>%1 stopped: %2</source>
        <translation>%1 hat gestoppt: %2</translation>
    </message>
    <message>
        <source>Every node has failed.</source>
        <translation>Alle Knoten sind ausgefallen.</translation>
    </message>
    <message>
        <source>%1 was stopped because it does not read its standard input.</source>
        <translation>%1 wurde gestoppt, da der Knoten seine Standardeingabe nicht liest.</translation>
    </message>
    <message>
        <source>%1 did not answer init within %2 s. It must print init_ok on one line and flush its standard output.</source>
        <translation>%1 hat init nicht binnen %2 s beantwortet. Der Knoten muss init_ok in einer Zeile ausgeben und seine Standardausgabe flushen.</translation>
    </message>
    <message>
        <source>%1 was stopped because it hangs: it has answered nothing for %2 s.</source>
        <translation>%1 wurde gestoppt, da der Knoten hängt: seit %2 s keine Antwort.</translation>
    </message>
    <message>
        <source>%1 was stopped because it floods its standard output with thousands of lines a second.</source>
        <translation>%1 wurde gestoppt, da der Knoten seine Standardausgabe mit Tausenden Zeilen pro Sekunde flutet.</translation>
    </message>
    <message>
        <source>%1 printed a line that is not a Maelstrom message: “%2”. Print debug output to standard error.</source>
        <translation>%1 hat eine Zeile ausgegeben, die keine Maelstrom-Nachricht ist: „%2“. Debug-Ausgaben gehören auf die Standardfehlerausgabe.</translation>
    </message>
    <message>
        <source>%1 sent a message to “%2”, which is neither a node nor a client. Maelstrom&apos;s services are not available.</source>
        <translation>%1 hat eine Nachricht an „%2“ gesendet, was weder Knoten noch Client ist. Die Dienste von Maelstrom sind nicht verfügbar.</translation>
    </message>
    <message>
        <source>Cannot tap %1, because it has no “%2”. Restore the course&apos;s version of this file.</source>
        <translation>Mitlesen in %1 ist nicht möglich, da „%2“ fehlt. Stellen Sie die Kursversion dieser Datei wieder her.</translation>
    </message>
    <message>
        <source>There is no labrpc/labrpc.go in or above %1. Run this in your lab&apos;s src/raft or src/raft1 directory.</source>
        <translation>In und oberhalb von %1 gibt es kein labrpc/labrpc.go. Führen Sie den Befehl in src/raft oder src/raft1 Ihres Labs aus.</translation>
    </message>
    <message>
        <source>This run has ended.</source>
        <translation>Dieser Lauf ist beendet.</translation>
    </message>
    <message>
        <source>The test injected this fault, and only the test can heal it.</source>
        <translation>Der Test hat diese Störung ausgelöst, und nur er kann sie beheben.</translation>
    </message>
    <message>
        <source>Cannot create a temporary directory: %1</source>
        <translation>Temporäres Verzeichnis lässt sich nicht anlegen: %1</translation>
    </message>
    <message>
        <source>The program prints faster than its output can be shown. Some lines are left out.</source>
        <translation>Das Programm schreibt schneller, als sich seine Ausgabe anzeigen lässt. Einige Zeilen fehlen.</translation>
    </message>
    <message>
        <source>Cannot listen on the loopback address: %1</source>
        <translation>Lauschen auf der Loopback-Adresse nicht möglich: %1</translation>
    </message>
    <message>
        <source>No test started a cluster. %1</source>
        <translation>Kein Test hat einen Cluster gestartet. %1</translation>
    </message>
    <message>
        <source>Nothing failed. Runs: %1</source>
        <translation>Kein Fehlschlag. Läufe: %1</translation>
    </message>
    <message>
        <source>Run %1 of %2 failed.</source>
        <translation>Lauf %1 von %2 ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Tests are running in parallel, and only one at a time is recorded. Use go test -p 1 -parallel 1.</source>
        <translation>Die Tests laufen parallel, aufgezeichnet wird aber jeweils nur einer. Verwenden Sie go test -p 1 -parallel 1.</translation>
    </message>
    <message>
        <source>This test connects its nodes in an unfamiliar way, so the rest of it is not recorded.</source>
        <translation>Dieser Test verbindet seine Knoten auf unbekannte Weise und wird daher nicht weiter aufgezeichnet.</translation>
    </message>
    <message>
        <source>Raftarium delivers a message without a “type”, but cannot read it, so it skips some checks. The message: %1</source>
        <translation>Raftarium stellt eine Nachricht ohne „type“ zu, kann sie aber nicht lesen und lässt daher einige Prüfungen aus. Die Nachricht: %1</translation>
    </message>
    <message>
        <source>%1 answered init with “%2”.</source>
        <translation>%1 hat auf init mit „%2“ geantwortet.</translation>
    </message>
    <message>
        <source>The values of %1 do not fit the other fields, so Raftarium skips some checks. The message: %2</source>
        <translation>Die Werte von %1 passen nicht zu den anderen Feldern, daher überspringt Raftarium einige Prüfungen. Die Nachricht: %2</translation>
    </message>
    <message>
        <source>A message has no field that could be %1, so Raftarium skips some checks. The message: %2</source>
        <translation>Eine Nachricht hat kein Feld, das %1 sein könnte, daher überspringt Raftarium einige Prüfungen. Die Nachricht: %2</translation>
    </message>
    <message>
        <source>Raftarium cannot find %1 in a message, so it skips some checks. Add the option that fits: %2. The message: %3</source>
        <translation>Raftarium findet %1 in einer Nachricht nicht und überspringt daher einige Prüfungen. Ergänzen Sie die passende Option: %2. Die Nachricht: %3</translation>
    </message>
    <message>
        <source>Run this in the directory with your Raft&apos;s Make function, such as src/raft or src/raft1.</source>
        <translation>Führen Sie den Befehl im Verzeichnis mit der Make-Funktion Ihres Raft aus, etwa src/raft oder src/raft1.</translation>
    </message>
    <message>
        <source>The lab has sent no message for %1 s. It may be compiling, or deadlocked. Stop it to see the diagnosis.</source>
        <translation>Das Lab hat seit %1 s keine Nachricht gesendet. Vielleicht wird es kompiliert oder steckt in einem Deadlock. Beenden Sie es, um die Diagnose zu sehen.</translation>
    </message>
    <message>
        <source>Raftarium&apos;s hooks do not fit this tester. It tries again without them.</source>
        <translation>Die Hooks von Raftarium passen nicht zu diesem Tester. Raftarium versucht es ohne sie erneut.</translation>
    </message>
</context>
<context>
    <name>raft::outside::etcd::EtcdAdapter</name>
    <message>
        <source>etcd is not on the PATH. On Debian and Ubuntu, install the package etcd-server.</source>
        <translation>etcd liegt nicht im PATH. Installieren Sie unter Debian und Ubuntu das Paket etcd-server.</translation>
    </message>
    <message>
        <source>Cannot open a port on 127.0.0.1 for etcd.</source>
        <translation>Auf 127.0.0.1 lässt sich kein Port für etcd öffnen.</translation>
    </message>
    <message>
        <source>To query the members: %1</source>
        <translation>So fragen Sie die Mitglieder ab: %1</translation>
    </message>
    <message>
        <source>etcd did not start in time.</source>
        <translation>etcd ist nicht rechtzeitig gestartet.</translation>
    </message>
</context>
<context>
    <name>raft::storage</name>
    <message>
        <source>it is empty</source>
        <translation>sie ist leer</translation>
    </message>
    <message>
        <source>it is an SQLite database of another program</source>
        <translation>sie ist die SQLite-Datenbank eines anderen Programms</translation>
    </message>
    <message>
        <source>it has no valid format number</source>
        <translation>sie hat keine gültige Formatnummer</translation>
    </message>
    <message>
        <source>the checksum of its table “meta” is wrong</source>
        <translation>die Prüfsumme ihrer Tabelle „meta“ stimmt nicht</translation>
    </message>
    <message>
        <source>the checksum of its table “state” is wrong</source>
        <translation>die Prüfsumme ihrer Tabelle „state“ stimmt nicht</translation>
    </message>
    <message>
        <source>entry %1 of its log is missing</source>
        <translation>Eintrag %1 ihres Logs fehlt</translation>
    </message>
    <message>
        <source>the checksum of entry %1 of its log is wrong</source>
        <translation>die Prüfsumme von Eintrag %1 ihres Logs stimmt nicht</translation>
    </message>
    <message>
        <source>its log should end with entry %1</source>
        <translation>ihr Log sollte mit Eintrag %1 enden</translation>
    </message>
    <message>
        <source>it was not written by this program</source>
        <translation>sie wurde nicht von diesem Programm geschrieben</translation>
    </message>
    <message>
        <source>it has no format number or no cluster id</source>
        <translation>ihr fehlt die Formatnummer oder die Clusterkennung</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a node</source>
        <translation>„%1“ kann kein Knotenname sein</translation>
    </message>
    <message>
        <source>it names no nodes</source>
        <translation>sie nennt keine Knoten</translation>
    </message>
    <message>
        <source>its settings are missing</source>
        <translation>ihre Einstellungen fehlen</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>%1 is damaged: %2. %3</source>
        <translation>%1 ist beschädigt: %2. %3</translation>
    </message>
    <message>
        <source>%1 is already open in this program.</source>
        <translation>%1 ist in diesem Programm schon geöffnet.</translation>
    </message>
    <message>
        <source>%1 is already open in another program: %2, process %3 on %4. Close it there first, or choose another directory.</source>
        <translation>%1 ist schon in einem anderen Programm geöffnet: %2, Prozess %3 auf %4. Schließen Sie es dort zuerst oder wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>There is no directory %1.</source>
        <translation>Es gibt keinen Ordner %1.</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>it is not a file</source>
        <translation>es ist keine Datei</translation>
    </message>
    <message>
        <source>it is not open</source>
        <translation>sie ist nicht geöffnet</translation>
    </message>
    <message>
        <source>its snapshot is missing</source>
        <translation>ihr Snapshot fehlt</translation>
    </message>
    <message>
        <source>the checksum of its snapshot is wrong</source>
        <translation>die Prüfsumme ihres Snapshots stimmt nicht</translation>
    </message>
    <message>
        <source>it does not have the expected tables</source>
        <translation>ihr fehlen die erwarteten Tabellen</translation>
    </message>
    <message>
        <source>its snapshot does not match its state</source>
        <translation>ihr Snapshot passt nicht zu ihrem Zustand</translation>
    </message>
    <message>
        <source>invalid JSON at byte %1</source>
        <translation>ungültiges JSON bei Byte %1</translation>
    </message>
    <message>
        <source>%1 is not the disk of a Raftarium node: %2. The file was not changed. Move it elsewhere or choose another directory.</source>
        <translation>%1 ist keine Festplatte eines Raftarium-Knotens: %2. Die Datei blieb unverändert. Verschieben Sie sie oder wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Raftarium. It has format %2, and this version reads formats up to %3. The file was not changed. Open it with the newer version.</source>
        <translation>%1 stammt aus einer neueren Raftarium-Version und hat Format %2; diese Version liest Formate bis %3. Die Datei blieb unverändert. Öffnen Sie sie mit der neueren Version.</translation>
    </message>
    <message>
        <source>%1 is the disk of node %2, but node %3 tried to use it. The file was not changed. Restore its original name.</source>
        <translation>%1 ist die Festplatte von Knoten %2, aber Knoten %3 wollte sie nutzen. Die Datei blieb unverändert. Geben Sie ihr wieder den ursprünglichen Namen.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster (%2 instead of %3). The file was not changed. Move it back to its own directory.</source>
        <translation>%1 gehört zu einem anderen Cluster (%2 statt %3). Die Datei blieb unverändert. Verschieben Sie sie zurück in ihren Ordner.</translation>
    </message>
    <message>
        <source>%1 has lost writes that were durable: it has %2 of at least %3. Its write-ahead log (-wal) is damaged or missing, or an older copy was restored. %4</source>
        <translation>%1 hat persistente Schreibvorgänge verloren: Vorhanden sind %2 von mindestens %3. Das Write-Ahead-Log (-wal) ist beschädigt oder fehlt, oder eine ältere Kopie wurde eingespielt. %4</translation>
    </message>
    <message>
        <source>%1 is missing: the node has lost its disk. It starts with an empty one and has to recover.</source>
        <translation>%1 fehlt: Der Knoten hat seine Festplatte verloren. Er startet mit einer leeren und muss wiederhergestellt werden.</translation>
    </message>
    <message>
        <source>%1 is read-only, and a node must write to its disk before it replies. Make the file writable.</source>
        <translation>%1 ist schreibgeschützt, ein Knoten muss aber vor dem Antworten schreiben. Heben Sie den Schreibschutz auf.</translation>
    </message>
    <message>
        <source>The directory %1 is read-only, and a node must write to its disk before it replies. Make the directory writable or choose another one.</source>
        <translation>Der Ordner %1 ist schreibgeschützt, ein Knoten muss aber vor dem Antworten schreiben. Heben Sie den Schreibschutz auf oder wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>There is no room left for %1 (%2). Free some space and restart the node. No acknowledged write was lost.</source>
        <translation>Für %1 ist kein Platz mehr (%2). Schaffen Sie Platz und starten Sie den Knoten neu. Bestätigte Daten gingen nicht verloren.</translation>
    </message>
    <message>
        <source>Another program is writing to %1. Close that program and restart the node. Programs that only read the file do no harm.</source>
        <translation>Ein anderes Programm schreibt in %1. Schließen Sie es und starten Sie den Knoten neu. Nur lesende Programme stören nicht.</translation>
    </message>
    <message>
        <source>%1 cannot be used: %2. Check the file system and restart the node. No acknowledged write was lost.</source>
        <translation>%1 ist nicht nutzbar: %2. Prüfen Sie das Dateisystem und starten Sie den Knoten neu. Bestätigte Daten gingen nicht verloren.</translation>
    </message>
    <message>
        <source>%1 is already open in another program.</source>
        <translation>%1 ist schon in einem anderen Programm geöffnet.</translation>
    </message>
    <message>
        <source>The directory %1 cannot be created. Check that its parent directory exists and is writable.</source>
        <translation>Der Ordner %1 lässt sich nicht anlegen. Prüfen Sie, ob der übergeordnete Ordner existiert und beschreibbar ist.</translation>
    </message>
    <message>
        <source>%1 is not a cluster directory: it has no cluster.json. Choose the directory of a saved cluster.</source>
        <translation>%1 ist kein Cluster-Ordner: cluster.json fehlt. Wählen Sie den Ordner eines gespeicherten Clusters.</translation>
    </message>
    <message>
        <source>%1 is a file, but a cluster needs a directory. Choose an empty directory or a new name.</source>
        <translation>%1 ist eine Datei, ein Cluster braucht aber einen Ordner. Wählen Sie einen leeren Ordner oder einen neuen Namen.</translation>
    </message>
    <message>
        <source>%1 contains other files and is not a cluster directory. Choose an empty directory or a new name.</source>
        <translation>%1 enthält andere Dateien und ist kein Cluster-Ordner. Wählen Sie einen leeren Ordner oder einen neuen Namen.</translation>
    </message>
    <message>
        <source>%1 does not describe a cluster: %2. Nothing was changed. Restore the file from a backup or choose another directory.</source>
        <translation>%1 beschreibt keinen Cluster: %2. Nichts wurde geändert. Spielen Sie ein Backup ein oder wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>Saving to %1 was canceled. No files were left behind.</source>
        <translation>Das Speichern in %1 wurde abgebrochen. Es blieben keine Dateien zurück.</translation>
    </message>
    <message>
        <source>Opening the cluster was canceled.</source>
        <translation>Das Öffnen des Clusters wurde abgebrochen.</translation>
    </message>
    <message>
        <source>SQLite reports that it is malformed</source>
        <translation>SQLite meldet sie als fehlerhaft</translation>
    </message>
    <message>
        <source>the database or the disk is full</source>
        <translation>die Datenbank oder die Festplatte ist voll</translation>
    </message>
    <message>
        <source>the file is not a database</source>
        <translation>die Datei ist keine Datenbank</translation>
    </message>
    <message>
        <source>SQLite cannot open it</source>
        <translation>SQLite kann sie nicht öffnen</translation>
    </message>
    <message>
        <source>%1 was damaged and has been recreated. The database is intact.</source>
        <translation>%1 war beschädigt und wurde neu angelegt. Die Datenbank ist intakt.</translation>
    </message>
    <message>
        <source>%1 belonged to another disk and has been recreated.</source>
        <translation>%1 gehörte zu einer anderen Festplatte und wurde neu angelegt.</translation>
    </message>
    <message>
        <source>this file system does not support a write-ahead log</source>
        <translation>dieses Dateisystem unterstützt kein Write-Ahead-Log</translation>
    </message>
    <message>
        <source>the log ends at index %1, so entry %2 cannot be appended</source>
        <translation>das Log endet bei Index %1, Eintrag %2 lässt sich daher nicht anhängen</translation>
    </message>
    <message>
        <source>the log should end at index %1, but ends at %2</source>
        <translation>das Log sollte bei Index %1 enden, endet aber bei %2</translation>
    </message>
    <message>
        <source>the copy differs from the original</source>
        <translation>die Kopie weicht vom Original ab</translation>
    </message>
    <message>
        <source>%1 is missing, but %2 shows that the node has written to it. %3</source>
        <translation>%1 fehlt, laut %2 hat der Knoten aber hineingeschrieben. %3</translation>
    </message>
    <message>
        <source>%1 may lack its newest writes: it was not closed, and %2 and %3 are missing. If you moved it, move them too. %4</source>
        <translation>%1 enthält womöglich nicht die letzten Schreibvorgänge: Die Datei wurde nicht geschlossen, und %2 und %3 fehlen. Falls Sie sie verschoben haben, verschieben Sie auch diese Dateien. %4</translation>
    </message>
    <message>
        <source>Nothing was changed. Do not restore an older copy: the node would forget votes and entries unnoticed. Move all files of this node elsewhere. It then starts with an empty disk and has to recover.</source>
        <translation>Es wurde nichts geändert. Spielen Sie keine ältere Kopie ein: Der Knoten würde unbemerkt Stimmen und Einträge vergessen. Verschieben Sie alle Dateien dieses Knotens. Er startet dann mit leerer Festplatte und muss wiederhergestellt werden.</translation>
    </message>
</context>
<context>
    <name>soak::experiments</name>
    <message>
        <source>expected a group, a trial and a number</source>
        <translation>erwartet werden eine Gruppe, ein Versuch und eine Zahl</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <comment>a number, what is wrong</comment>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>“%1” is not a group of this experiment</source>
        <translation>„%1“ ist keine Gruppe dieses Experiments</translation>
    </message>
    <message>
        <source>“%2” is not a trial number from 1 to %L1</source>
        <translation>„%2“ ist keine Versuchsnummer von 1 bis %L1</translation>
    </message>
    <message>
        <source>trial %1 appears twice</source>
        <translation>Versuch %1 kommt doppelt vor</translation>
    </message>
    <message>
        <source>expected a number of 0 or more, but found “%1”</source>
        <translation>erwartet wird eine Zahl ab 0, nicht „%1“</translation>
    </message>
    <message>
        <source>“%1” is ambiguous: use one decimal mark in all rows, and no thousands separators</source>
        <translation>„%1“ ist mehrdeutig: verwenden Sie überall dasselbe Dezimalzeichen und keine Tausendertrennzeichen</translation>
    </message>
    <message>
        <source>line 1: expected the column names of an experiment, such as “%1”</source>
        <translation>Zeile 1: erwartet werden die Spaltennamen eines Experiments, etwa „%1“</translation>
    </message>
    <message>
        <source>the table has no numbers</source>
        <translation>die Tabelle enthält keine Zahlen</translation>
    </message>
</context>
<context>
    <name>ui::AboutDialog</name>
    <message>
        <source>About Raftarium</source>
        <translation>Über Raftarium</translation>
    </message>
    <message>
        <source>Raftarium %1</source>
        <translation>Raftarium %1</translation>
    </message>
    <message>
        <source>A real Raft cluster in a window: watch it, break it, understand it.</source>
        <translation>Ein echter Raft-Cluster in einem Fenster: zusehen, stören, verstehen.</translation>
    </message>
    <message>
        <source>Licenses</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>The source code of Raftarium is under the MIT license.

This program uses Qt %1 under the GNU LGPL, version 3. It also uses Qt Charts, which is under the GNU GPL, version 3: the program as a whole is therefore distributed under the terms of the GPL, version 3. The command line program, raftarium-cli, does not use Qt Charts.

It also uses SQLite (public domain), RapidJSON (MIT), protozero (BSD-2-Clause), zlib (zlib license), giflib (MIT), and icons from Tabler Icons (MIT).

Raft was designed by Diego Ongaro and John Ousterhout: “In Search of an Understandable Consensus Algorithm”, 2014. Section numbers refer to the extended version of that paper, unless they name Ongaro&apos;s dissertation.</source>
        <translation>Der Quellcode von Raftarium steht unter der MIT-Lizenz.

Dieses Programm nutzt Qt %1 unter der GNU LGPL, Version 3, sowie Qt Charts unter der GNU GPL, Version 3. Als Ganzes wird es daher unter den Bedingungen der GPL, Version 3, verbreitet. Das Kommandozeilenprogramm raftarium-cli nutzt Qt Charts nicht.

Außerdem werden SQLite (gemeinfrei), RapidJSON (MIT), protozero (BSD-2-Clause), zlib (zlib-Lizenz), giflib (MIT) und Symbole von Tabler Icons (MIT) verwendet.

Raft stammt von Diego Ongaro und John Ousterhout: „In Search of an Understandable Consensus Algorithm“, 2014. Abschnittsnummern beziehen sich auf die erweiterte Fassung dieses Papers, sofern nicht Ongaros Dissertation genannt ist.</translation>
    </message>
</context>
<context>
    <name>ui::ActionRegistry</name>
    <message>
        <source>There is no such action.</source>
        <translation>Diese Aktion gibt es nicht.</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>Erst einen Knoten auswählen.</translation>
    </message>
    <message>
        <source>“%1” is already assigned to “%2”.</source>
        <translation>„%1“ ist bereits „%2“ zugewiesen.</translation>
    </message>
</context>
<context>
    <name>ui::BookmarksDialog</name>
    <message>
        <source>Bookmarks</source>
        <translation>Lesezeichen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Go to bookmark</source>
        <translation>Zum Lesezeichen</translation>
    </message>
</context>
<context>
    <name>ui::BranchStrip</name>
    <message>
        <source>Branches</source>
        <translation>Zweige</translation>
    </message>
    <message>
        <source>The branches of this run. Press Up or Down to switch between them.</source>
        <translation>Die Zweige dieses Laufs. Wechseln Sie mit ↑ und ↓.</translation>
    </message>
    <message>
        <source>%1
from the start to %2</source>
        <comment>name of a branch, instant</comment>
        <translation>%1
vom Anfang bis %2</translation>
    </message>
    <message>
        <source>%1
forked from %2 at %3, ends at %4</source>
        <comment>name of a branch, of another, instants</comment>
        <translation>%1
bei %3 von %2 abgezweigt, endet bei %4</translation>
    </message>
</context>
<context>
    <name>ui::BreakpointBook</name>
    <message>
        <source>any node</source>
        <translation>beliebiger Knoten</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>eine Nachricht</translation>
    </message>
    <message>
        <source>When %2 from %3 to %1 is lost</source>
        <translation>Wenn %2 verloren geht (%3 → %1)</translation>
    </message>
    <message>
        <source>When %1 becomes leader</source>
        <translation>Wenn %1 Leader wird</translation>
    </message>
    <message>
        <source>When a leader steps down</source>
        <translation>Wenn ein Leader zurücktritt</translation>
    </message>
    <message>
        <source>When %1 steps down as leader</source>
        <translation>Wenn %1 als Leader zurücktritt</translation>
    </message>
    <message>
        <source>When a node reaches term %1</source>
        <translation>Wenn ein Knoten Term %1 erreicht</translation>
    </message>
    <message>
        <source>When %1 reaches term %2</source>
        <translation>Wenn %1 Term %2 erreicht</translation>
    </message>
    <message>
        <source>When “%1” is violated</source>
        <translation>Wenn „%1“ verletzt wird</translation>
    </message>
    <message>
        <source>When any property is violated</source>
        <translation>Wenn irgendeine Eigenschaft verletzt wird</translation>
    </message>
    <message>
        <source>Before a message arrives</source>
        <translation>Vor einer Ankunft</translation>
    </message>
    <message>
        <source>When a message is lost</source>
        <translation>Wenn eine Nachricht verloren geht</translation>
    </message>
    <message>
        <source>When a property is violated</source>
        <translation>Wenn eine Eigenschaft verletzt wird</translation>
    </message>
    <message>
        <source>Before %1 receives %2 from %3</source>
        <translation>Bevor %2 ankommt (%3 → %1)</translation>
    </message>
    <message>
        <source>Before %1 receives %2 (term %4) from %3</source>
        <translation>Bevor %2 aus Term %4 ankommt (%3 → %1)</translation>
    </message>
    <message>
        <source>When %2 (term %4) from %3 to %1 is lost</source>
        <translation>Wenn %2 aus Term %4 verloren geht (%3 → %1)</translation>
    </message>
    <message>
        <source>When a node becomes leader</source>
        <translation>Wenn ein Knoten Leader wird</translation>
    </message>
    <message>
        <source>When any commit index reaches %1</source>
        <translation>Wenn ein Commit-Index %1 erreicht</translation>
    </message>
    <message>
        <source>When the commit index of %1 reaches %2</source>
        <translation>Wenn %1 den Commit-Index %2 erreicht</translation>
    </message>
    <message>
        <source>When a commit index reaches…</source>
        <translation>Bei Commit-Index…</translation>
    </message>
    <message>
        <source>When a term reaches…</source>
        <translation>Bei Term…</translation>
    </message>
    <message>
        <source>Another program runs in real time and cannot stop at a breakpoint.</source>
        <translation>Ein fremdes Programm läuft in Echtzeit und kann nicht an Haltepunkten stoppen.</translation>
    </message>
</context>
<context>
    <name>ui::BreakpointEditor</name>
    <message>
        <source>any</source>
        <comment>node</comment>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>any property</source>
        <translation>jede Eigenschaft</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>Eigenschaft</translation>
    </message>
    <message>
        <source>any message</source>
        <translation>jede</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>to</source>
        <comment>node</comment>
        <translation>an</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>index</source>
        <translation>Index</translation>
    </message>
    <message>
        <source>term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>any</source>
        <comment>term</comment>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>from</source>
        <comment>node</comment>
        <translation>von</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Absender</translation>
    </message>
    <message>
        <source>Add breakpoint</source>
        <translation>Haltepunkt setzen</translation>
    </message>
    <message>
        <source>When to pause</source>
        <translation>Haltebedingung</translation>
    </message>
</context>
<context>
    <name>ui::ChartCanvas</name>
    <message>
        <source>%.%1f s</source>
        <comment>a number of seconds with %1 decimals</comment>
        <translation>%.%1f s</translation>
    </message>
</context>
<context>
    <name>ui::ChartChooser</name>
    <message>
        <source>Charts to show</source>
        <translation>Angezeigte Diagramme</translation>
    </message>
</context>
<context>
    <name>ui::ChartLegend</name>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
</context>
<context>
    <name>ui::ChartPane</name>
    <message>
        <source>Left and Right move the playhead. Home and End go to the start and end of the chart.</source>
        <translation>← und → ändern die Abspielposition. Pos1 und Ende springen an Anfang und Ende des Diagramms.</translation>
    </message>
</context>
<context>
    <name>ui::ChartsView</name>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>the whole run</source>
        <translation>der ganze Lauf</translation>
    </message>
    <message numerus="yes">
        <source>the last %n second(s)</source>
        <translation>
            <numerusform>die letzte Sekunde</numerusform>
            <numerusform>die letzten %n Sekunden</numerusform>
        </translation>
    </message>
    <message>
        <source>%1
%2</source>
        <comment>instant, values</comment>
        <translation>%1
%2</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>%1 – %2 (%3)</source>
        <comment>two instants, and the time between them</comment>
        <translation>%1 – %2 (%3)</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>Terms</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>Commit-Index</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>Commit latency</source>
        <translation>Commit-Latenz</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Lost packets</source>
        <translation>Verlorene Pakete</translation>
    </message>
    <message>
        <source>Disk writes</source>
        <translation>Schreibvorgänge</translation>
    </message>
    <message>
        <source>Time without a leader</source>
        <translation>Zeit ohne Leader</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Choose</source>
        <translation>Wählen</translation>
    </message>
    <message>
        <source>Commit lag</source>
        <translation>Commit-Rückstand</translation>
    </message>
    <message>
        <source>Pending writes</source>
        <translation>Offene Schreibvorgänge</translation>
    </message>
    <message>
        <source>Explain what happened in the selected time range</source>
        <translation>Erklären, was im gewählten Zeitraum geschah</translation>
    </message>
    <message>
        <source>Clear the selection</source>
        <translation>Auswahl aufheben</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>The time range to show, in cluster time</source>
        <translation>Der angezeigte Zeitraum in Clusterzeit</translation>
    </message>
    <message>
        <source>Choose which charts to show</source>
        <translation>Diagramme auswählen</translation>
    </message>
    <message>
        <source>No charts are selected. Click “Choose” to add some.</source>
        <translation>Keine Diagramme ausgewählt. Klicken Sie auf „Wählen“.</translation>
    </message>
    <message>
        <source>Selecting from %1: extend with the arrow keys, then press Return</source>
        <comment>an instant</comment>
        <translation>Auswahl ab %1: mit den Pfeiltasten erweitern, dann Enter</translation>
    </message>
    <message>
        <source>Request latency</source>
        <translation>Anfragelatenz</translation>
    </message>
    <message>
        <source>Unknown: this run does not record it.</source>
        <translation>Unbekannt: in diesem Lauf nicht aufgezeichnet.</translation>
    </message>
</context>
<context>
    <name>ui::ClientsPanel</name>
    <message>
        <source>in session %1</source>
        <translation>in Sitzung %1</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Read: %1</source>
        <translation>Lesen: %1</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>session %1 has expired</source>
        <translation>Sitzung %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>you</source>
        <comment>a client</comment>
        <translation>Sie</translation>
    </message>
    <message>
        <source>to any node</source>
        <translation>an beliebigen Knoten</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>an %1</translation>
    </message>
    <message>
        <source>use a session</source>
        <translation>mit Sitzung</translation>
    </message>
    <message>
        <source>Too many sessions were open, so the least recently used one expired. The next command opens a new session (%1).</source>
        <translation>Zu viele Sitzungen waren offen; die am längsten ungenutzte ist abgelaufen. Der nächste Befehl öffnet eine neue (%1).</translation>
    </message>
    <message>
        <source>In a session, a retried request is applied only once (%1)</source>
        <translation>In einer Sitzung wird eine wiederholte Anfrage nur einmal angewendet (%1)</translation>
    </message>
    <message>
        <source>%1 accepted, %2 rejected, %3 unknown</source>
        <translation>%1 angenommen, %2 abgelehnt, %3 unbekannt</translation>
    </message>
    <message>
        <source>No requests yet. Type a command and click Send.</source>
        <translation>Noch keine Anfragen. Geben Sie einen Befehl ein und klicken Sie auf „Senden“.</translation>
    </message>
    <message>
        <source>No requests yet.</source>
        <translation>Noch keine Anfragen.</translation>
    </message>
    <message>
        <source>Append the command to the replicated log</source>
        <translation>Den Befehl an das replizierte Log anhängen</translation>
    </message>
    <message>
        <source>The read goes through the log. It is as slow as a write, but never stale.</source>
        <translation>Gelesen wird über das Log: so langsam wie Schreiben, aber nie veraltet.</translation>
    </message>
    <message>
        <source>The leader confirms its leadership with a majority before it replies (%1)</source>
        <translation>Der Leader lässt sich vor der Antwort von einer Mehrheit bestätigen (%1)</translation>
    </message>
    <message>
        <source>The leader replies on its own while it holds a lease. This is safe only if clock drift is bounded (%1).</source>
        <translation>Solange er eine Lease hat, antwortet der Leader allein. Das ist nur bei begrenzter Uhrendrift sicher (%1).</translation>
    </message>
    <message>
        <source>The node replies from its own state machine, so the result may be stale</source>
        <translation>Der Knoten antwortet aus seiner eigenen Zustandsmaschine; der Wert kann veraltet sein</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>Zielknoten</translation>
    </message>
    <message>
        <source>Request type</source>
        <translation>Anfrageart</translation>
    </message>
    <message>
        <source>Command or query</source>
        <translation>Befehl oder Abfrage</translation>
    </message>
    <message>
        <source>This client&apos;s requests</source>
        <translation>Anfragen dieses Clients</translation>
    </message>
    <message>
        <source>Add a client</source>
        <translation>Client hinzufügen</translation>
    </message>
    <message>
        <source>Session limit</source>
        <translation>Sitzungslimit</translation>
    </message>
    <message>
        <source>The maximum number of sessions in the cluster. If this client opens one too many, the least recently used session expires.</source>
        <translation>Die Höchstzahl der Sitzungen im Cluster. Öffnet dieser Client eine zu viel, läuft die am längsten ungenutzte ab.</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Number of retries</source>
        <translation>Anzahl der Wiederholungen</translation>
    </message>
    <message>
        <source>How many times the client retries on another node when the outcome of a request is unknown</source>
        <translation>Wie oft der Client eine Anfrage mit unbekanntem Ergebnis bei einem anderen Knoten wiederholt</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historie</translation>
    </message>
    <message>
        <source>Show the requests of all clients on a time axis, and whether they are linearizable</source>
        <translation>Zeigt die Anfragen aller Clients auf einer Zeitachse und ob sie linearisierbar sind</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Send the selected request to another node with the same serial number</source>
        <translation>Die ausgewählte Anfrage mit derselben Seriennummer an einen anderen Knoten senden</translation>
    </message>
    <message>
        <source>Requests are unknown.</source>
        <translation>Die Anfragen sind unbekannt.</translation>
    </message>
</context>
<context>
    <name>ui::ClusterPainter</name>
    <message>
        <source>down</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>lost: queue full</source>
        <translation>verloren: Schlange voll</translation>
    </message>
    <message>
        <source>lost: node down</source>
        <translation>verloren: Knoten aus</translation>
    </message>
    <message>
        <source>lost: inbox full</source>
        <translation>verloren: Eingang voll</translation>
    </message>
    <message>
        <source>lost: rejected</source>
        <translation>verloren: abgewiesen</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>Regeln aus: %1</translation>
    </message>
    <message>
        <source>session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>after %1, commit %2</source>
        <translation>nach %1, Commit %2</translation>
    </message>
    <message>
        <source>no match at %1</source>
        <translation>passt nicht bei %1</translation>
    </message>
    <message>
        <source>term %1, log ends at %2</source>
        <translation>Term %1, Log endet bei %2</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>Data center %1</source>
        <translation>Rechenzentrum %1</translation>
    </message>
    <message>
        <source>Property violated: %1</source>
        <translation>Eigenschaft verletzt: %1</translation>
    </message>
    <message>
        <source>lost: link cut</source>
        <translation>verloren: getrennt</translation>
    </message>
    <message>
        <source>lost: cut in flight</source>
        <translation>verloren: unterwegs getrennt</translation>
    </message>
    <message>
        <source>lost: packet rule</source>
        <translation>verloren: Paketregel</translation>
    </message>
    <message>
        <source>lost: random loss</source>
        <translation>verloren: Zufall</translation>
    </message>
    <message>
        <source>lost: corrupted</source>
        <translation>verloren: beschädigt</translation>
    </message>
    <message>
        <source>lost: disk replaced</source>
        <translation>verloren: Platte ersetzt</translation>
    </message>
    <message>
        <source>lost: too large</source>
        <translation>verloren: zu groß</translation>
    </message>
    <message>
        <source>lost: dropped by OS</source>
        <translation>verloren: Betriebssystem</translation>
    </message>
    <message>
        <source>lost: dropped by you</source>
        <translation>von Ihnen verworfen</translation>
    </message>
    <message>
        <source>matches up to %1</source>
        <translation>passt bis %1</translation>
    </message>
    <message>
        <source>not a member</source>
        <translation>kein Mitglied</translation>
    </message>
    <message>
        <source>recovering</source>
        <translation>Wiederherstellung</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>No-op</translation>
    </message>
    <message>
        <source>config</source>
        <translation>Konfig.</translation>
    </message>
    <message>
        <source>Timers and disks are unknown</source>
        <translation>Timer und Platten sind unbekannt</translation>
    </message>
    <message>
        <source>waiting…</source>
        <translation>wartet …</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>angenommen</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>the outcome of a request</comment>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>range</source>
        <translation>Bereich</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>voters</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 old and %2 new</source>
        <comment>shares of voters</comment>
        <translation>%1 alt und %2 neu</translation>
    </message>
    <message>
        <source>majority, %1</source>
        <translation>Mehrheit, %1</translation>
    </message>
    <message>
        <source>%1, but too few can vote</source>
        <translation>%1, aber zu wenige können abstimmen</translation>
    </message>
    <message>
        <source>minority, %1</source>
        <translation>Minderheit, %1</translation>
    </message>
    <message>
        <source>no majority, %1</source>
        <translation>keine Mehrheit, %1</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>Stimme</translation>
    </message>
    <message>
        <source>pre-vote</source>
        <translation>Pre-Vote</translation>
    </message>
    <message>
        <source>denied</source>
        <translation>verweigert</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>request</source>
        <translation>Anfrage</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>Antwort</translation>
    </message>
    <message numerus="yes">
        <source>%n pre-votes, needs %1</source>
        <translation>
            <numerusform>%n Pre-Vote, braucht %1</numerusform>
            <numerusform>%n Pre-Votes, braucht %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n votes, needs %1</source>
        <translation>
            <numerusform>%n Stimme, braucht %1</numerusform>
            <numerusform>%n Stimmen, braucht %1</numerusform>
        </translation>
    </message>
    <message>
        <source>no majority</source>
        <translation>keine Mehrheit</translation>
    </message>
    <message>
        <source>no node reaches a majority</source>
        <translation>kein Knoten erreicht eine Mehrheit</translation>
    </message>
    <message>
        <source>majority only for %1</source>
        <comment>nodes</comment>
        <translation>Mehrheit nur für %1</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>Rolle unbekannt</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>überschrieben</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>committet</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 has just been removed from this log: %3</source>
        <translation>Eintrag %1 aus Term %2 wurde soeben aus diesem Log entfernt: %3</translation>
    </message>
    <message>
        <source>nextIndex: the next entry that the leader will send to this node</source>
        <translation>nextIndex: der nächste Eintrag, den der Leader an diesen Knoten sendet</translation>
    </message>
    <message>
        <source>This ring is the election timer. When it runs out, the node starts an election.</source>
        <translation>Dieser Ring ist der Wahl-Timer. Läuft er ab, beginnt der Knoten eine Wahl.</translation>
    </message>
    <message>
        <source>A candidate asks for a vote.</source>
        <translation>Ein Kandidat bittet um eine Stimme.</translation>
    </message>
    <message>
        <source>A node asks whether it would get a vote.</source>
        <translation>Ein Knoten fragt, ob er eine Stimme bekäme.</translation>
    </message>
    <message>
        <source>The sender grants its vote.</source>
        <translation>Der Absender gibt seine Stimme.</translation>
    </message>
    <message>
        <source>The sender would grant its vote.</source>
        <translation>Der Absender würde seine Stimme geben.</translation>
    </message>
    <message>
        <source>The sender denies its vote.</source>
        <translation>Der Absender verweigert seine Stimme.</translation>
    </message>
    <message>
        <source>The sender would deny its vote.</source>
        <translation>Der Absender würde seine Stimme verweigern.</translation>
    </message>
    <message>
        <source>A leader sends entries for the receiver&apos;s log.</source>
        <translation>Ein Leader sendet Einträge für das Log des Empfängers.</translation>
    </message>
    <message>
        <source>A leader shows that it is still there.</source>
        <translation>Ein Leader zeigt, dass er noch da ist.</translation>
    </message>
    <message>
        <source>The sender&apos;s log matches the leader&apos;s up to an index.</source>
        <translation>Das Log des Absenders stimmt bis zu einem Index mit dem des Leaders überein.</translation>
    </message>
    <message>
        <source>The sender&apos;s log does not match, or its term is higher.</source>
        <translation>Das Log des Absenders passt nicht, oder sein Term ist höher.</translation>
    </message>
    <message>
        <source>A leader sends a part of its snapshot.</source>
        <translation>Ein Leader sendet einen Teil seines Snapshots.</translation>
    </message>
    <message>
        <source>The sender asks for the next part of a snapshot.</source>
        <translation>Der Absender bittet um den nächsten Teil eines Snapshots.</translation>
    </message>
    <message>
        <source>A leader tells its successor to start an election.</source>
        <translation>Ein Leader fordert seinen Nachfolger auf, eine Wahl zu beginnen.</translation>
    </message>
    <message>
        <source>A node forwards a client&apos;s request to the leader.</source>
        <translation>Ein Knoten leitet die Anfrage eines Clients an den Leader weiter.</translation>
    </message>
    <message>
        <source>The reply to a forwarded request.</source>
        <translation>Die Antwort auf eine weitergeleitete Anfrage.</translation>
    </message>
    <message>
        <source>majority only for bridge %1</source>
        <comment>a node</comment>
        <translation>Mehrheit nur für Brücke %1</translation>
    </message>
    <message>
        <source>each node reaches %1 of %2</source>
        <translation>jeder Knoten erreicht %1 von %2</translation>
    </message>
    <message>
        <source>each node reaches at least %1 of %2</source>
        <translation>jeder Knoten erreicht mindestens %1 von %2</translation>
    </message>
    <message>
        <source>majority, %1, bridge %2</source>
        <comment>3 of 5, a node</comment>
        <translation>Mehrheit, %1, Brücke %2</translation>
    </message>
</context>
<context>
    <name>ui::ClusterView</name>
    <message>
        <source>Cluster picture</source>
        <translation>Bild des Clusters</translation>
    </message>
    <message>
        <source>Deliver this packet now</source>
        <translation>Dieses Paket jetzt zustellen</translation>
    </message>
    <message>
        <source>Drop this packet</source>
        <translation>Dieses Paket verwerfen</translation>
    </message>
    <message>
        <source>Duplicate this packet</source>
        <translation>Dieses Paket duplizieren</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>%1 → %2 trennen</translation>
    </message>
    <message>
        <source>Release %1 → %2</source>
        <translation>%1 → %2 freigeben</translation>
    </message>
    <message>
        <source>Hold %1 → %2</source>
        <translation>Pakete auf %1 → %2 zurückhalten</translation>
    </message>
    <message>
        <source>%1, %2 in term %3</source>
        <translation>%1, %2 in Term %3</translation>
    </message>
    <message>
        <source>It follows %1.</source>
        <translation>Er folgt %1.</translation>
    </message>
    <message>
        <source>It voted for %1 in this term.</source>
        <translation>Er hat in diesem Term für %1 gestimmt.</translation>
    </message>
    <message>
        <source>It has not voted in this term.</source>
        <translation>Er hat in diesem Term nicht abgestimmt.</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 on %3: %4
%5</source>
        <translation>Eintrag %1 aus Term %2 auf %3: %4
%5</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Arrives in %1.</source>
        <translation>Kommt in %1 an.</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>Verloren: %1.</translation>
    </message>
    <message>
        <source>Arrived.</source>
        <translation>Angekommen.</translation>
    </message>
    <message>
        <source>%1 → %2: drag from %1 to %2 to cut this direction.</source>
        <translation>%1 → %2: Von %1 nach %2 ziehen trennt diese Richtung.</translation>
    </message>
    <message>
        <source>Release this packet</source>
        <translation>Dieses Paket freigeben</translation>
    </message>
    <message>
        <source>Hold this packet</source>
        <translation>Dieses Paket zurückhalten</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>an action, its keys</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>Nach dem Warum fragen</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>Den ganzen Cluster zeigen</translation>
    </message>
    <message>
        <source>%1 arrived</source>
        <translation>%1 angekommen</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1 verloren</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>kind of message, what became of them</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Resend this packet</source>
        <translation>Dieses Paket erneut senden</translation>
    </message>
    <message>
        <source>Swap with the next packet</source>
        <translation>Mit nächstem Paket tauschen</translation>
    </message>
    <message>
        <source>Restore %1 → %2</source>
        <translation>%1 → %2 wiederherstellen</translation>
    </message>
    <message>
        <source>All nodes are on one side of this line. To partition the cluster, draw it between nodes.</source>
        <translation>Alle Knoten liegen auf einer Seite. Ziehen Sie die Linie zum Partitionieren zwischen den Knoten hindurch.</translation>
    </message>
    <message>
        <source>To cut a link, drag onto another node. To draw a partition, start on empty space.</source>
        <translation>Zum Trennen auf einen anderen Knoten ziehen. Zum Partitionieren auf freier Fläche beginnen.</translation>
    </message>
    <message>
        <source>%1 is the leader of an old term. Drag the crown of %2, the leader of term %3.</source>
        <translation>%1 ist Leader eines alten Terms. Ziehen Sie die Krone von %2, dem Leader von Term %3.</translation>
    </message>
    <message>
        <source>Shows the nodes and their messages. The arrow keys select a node, and the Menu key lists its actions.</source>
        <translation>Zeigt die Knoten und ihre Nachrichten. Die Pfeiltasten wählen einen Knoten, die Menütaste zeigt seine Aktionen.</translation>
    </message>
    <message>
        <source>Fit · %1%</source>
        <translation>Einpassen · %1 %</translation>
    </message>
    <message>
        <source>Move %1 with the arrow keys. Return confirms, Escape cancels.</source>
        <translation>Verschieben Sie %1 mit den Pfeiltasten. Enter bestätigt, Esc bricht ab.</translation>
    </message>
    <message>
        <source>No cluster is open.</source>
        <translation>Kein Cluster ist geöffnet.</translation>
    </message>
    <message>
        <source>%1 is down. Its disk holds term %2 and the log up to index %3.</source>
        <translation>%1 ist ausgefallen. Seine Festplatte enthält Term %2 und das Log bis Index %3.</translation>
    </message>
    <message>
        <source>It is not a member of the cluster.</source>
        <translation>Er ist kein Mitglied des Clusters.</translation>
    </message>
    <message>
        <source>A learner receives the log but does not vote.</source>
        <translation>Ein Learner erhält das Log, stimmt aber nicht ab.</translation>
    </message>
    <message>
        <source>It is transferring leadership to %1 and accepts no new entries in the meantime.</source>
        <translation>Er übergibt an %1 und nimmt so lange keine Einträge an.</translation>
    </message>
    <message>
        <source>To transfer leadership, drag the crown onto another node.</source>
        <translation>Ziehen Sie zur Leader-Übergabe die Krone auf einen anderen Knoten.</translation>
    </message>
    <message>
        <source>To transfer leadership, drag the crown onto another node, or select that node and press %1.</source>
        <translation>Ziehen Sie zur Leader-Übergabe die Krone auf einen anderen Knoten, oder wählen Sie ihn aus und drücken Sie %1.</translation>
    </message>
    <message>
        <source>It is receiving a snapshot from %1: %2 of %3.</source>
        <translation>Er empfängt einen Snapshot von %1: %2 von %3.</translation>
    </message>
    <message>
        <source>Differs from the cluster: %1.</source>
        <translation>Abweichend vom Cluster: %1.</translation>
    </message>
    <message>
        <source>It is paused. Packets wait in its inbox.</source>
        <translation>Er ist angehalten. Pakete warten in seinem Eingang.</translation>
    </message>
    <message>
        <source>Last index %1, durable up to %2, commit index %3.</source>
        <translation>Letzter Index %1, persistent bis %2, Commit-Index %3.</translation>
    </message>
    <message>
        <source>Its election timer expires in %1.</source>
        <translation>Sein Wahl-Timer läuft in %1 ab.</translation>
    </message>
    <message>
        <source>Held on this link.</source>
        <translation>Auf dieser Verbindung zurückgehalten.</translation>
    </message>
    <message>
        <source>Waiting in the inbox of a paused node.</source>
        <translation>Wartet im Eingang eines angehaltenen Knotens.</translation>
    </message>
    <message>
        <source>Fault: %1</source>
        <translation>Störung: %1</translation>
    </message>
    <message>
        <source>%1 → %2 is blocked: all packets in this direction are dropped.</source>
        <translation>%1 → %2 ist blockiert: Alle Pakete in dieser Richtung werden verworfen.</translation>
    </message>
    <message>
        <source>%1 → %2 is held: packets wait until you release them.</source>
        <translation>%1 → %2 hält Pakete zurück, bis Sie sie freigeben.</translation>
    </message>
    <message>
        <source>%1 in flight</source>
        <translation>%1 unterwegs</translation>
    </message>
    <message>
        <source>Counted over the last %1 of cluster time.</source>
        <translation>Gezählt über die letzten %1 Clusterzeit.</translation>
    </message>
    <message>
        <source>It lost its disk and cannot vote until a leader readmits it.</source>
        <translation>Er hat seine Platte verloren und stimmt erst wieder ab, wenn ein Leader ihn aufnimmt.</translation>
    </message>
    <message>
        <source>%1 is down. What its disk holds is unknown.</source>
        <translation>%1 ist ausgefallen. Der Inhalt seiner Festplatte ist unbekannt.</translation>
    </message>
    <message>
        <source>%1 has not revealed its term yet.</source>
        <translation>%1 hat seinen Term noch nicht offengelegt.</translation>
    </message>
    <message>
        <source>Last known index %1, last known commit index %2.</source>
        <translation>Letzter bekannter Index %1, letzter bekannter Commit-Index %2.</translation>
    </message>
    <message>
        <source>Its timers are unknown.</source>
        <translation>Seine Timer sind unbekannt.</translation>
    </message>
    <message>
        <source>Its side of the partition: %1 (%2).</source>
        <translation>Seine Seite der Partition: %1 (%2).</translation>
    </message>
    <message>
        <source>%1 has not answered.</source>
        <translation>%1 hat nicht geantwortet.</translation>
    </message>
    <message>
        <source>%1 said yes.</source>
        <translation>%1 hat zugestimmt.</translation>
    </message>
    <message>
        <source>%1 said no.</source>
        <translation>%1 hat abgelehnt.</translation>
    </message>
    <message>
        <source>%1 said yes, but its reply has not arrived.</source>
        <translation>%1 hat zugestimmt, aber die Antwort ist nicht angekommen.</translation>
    </message>
    <message>
        <source>%1 said no, but its reply has not arrived.</source>
        <translation>%1 hat abgelehnt, aber die Antwort ist nicht angekommen.</translation>
    </message>
</context>
<context>
    <name>ui::CommandPalette</name>
    <message>
        <source>Find an action</source>
        <translation>Aktion suchen</translation>
    </message>
    <message>
        <source>No matching action. Try another word.</source>
        <translation>Keine passende Aktion. Versuchen Sie ein anderes Wort.</translation>
    </message>
    <message>
        <source>No exact match. Press Down to select a suggestion.</source>
        <translation>Kein genauer Treffer. Mit ↓ wählen Sie einen Vorschlag.</translation>
    </message>
    <message>
        <source>Press Return to choose a node.</source>
        <translation>Mit Enter wählen Sie einen Knoten.</translation>
    </message>
    <message>
        <source>Press Return to enter a value.</source>
        <translation>Mit Enter geben Sie einen Wert ein.</translation>
    </message>
    <message>
        <source>Unavailable: %1</source>
        <translation>Nicht verfügbar: %1</translation>
    </message>
    <message>
        <source>Action and arguments</source>
        <translation>Aktion und Argumente</translation>
    </message>
    <message>
        <source>Type an action, such as “kill s2” or “delay 100ms”</source>
        <translation>Aktion eingeben, etwa „kill s2“ oder „delay 100ms“</translation>
    </message>
    <message>
        <source>Matching actions</source>
        <translation>Passende Aktionen</translation>
    </message>
</context>
<context>
    <name>ui::CurvesChart</name>
    <message>
        <source>Up and Down select a curve. Left and Right select a point on it.</source>
        <translation>↑ und ↓ wählen eine Kurve, ← und → einen Punkt darauf.</translation>
    </message>
</context>
<context>
    <name>ui::DatacentresDialog</name>
    <message>
        <source>Data center %1</source>
        <translation>Rechenzentrum %1</translation>
    </message>
    <message>
        <source>Name of data center %1</source>
        <translation>Name von Rechenzentrum %1</translation>
    </message>
    <message>
        <source>%1 in data center %2</source>
        <translation>%1 in Rechenzentrum %2</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Groups the nodes automatically: by their side of a partition, or else into three data centers.</source>
        <translation>Gruppiert die Knoten automatisch: nach Seite der Partition, sonst in drei Rechenzentren.</translation>
    </message>
    <message>
        <source>Data centers</source>
        <translation>Rechenzentren</translation>
    </message>
</context>
<context>
    <name>ui::DiagnosisText</name>
    <message>
        <source>This run reveals enough to judge %1 of %2 properties: %3.</source>
        <translation>Dieser Lauf zeigt genug, um %1 von %2 Eigenschaften zu beurteilen: %3.</translation>
    </message>
    <message>
        <source>voted for two candidates in term %1. Figure 2, RequestVote rule 2: grant a vote only if votedFor is null or this candidate</source>
        <translation>stimmte in Term %1 für zwei Kandidaten. Abbildung 2, RequestVote-Regel 2: nur zustimmen, wenn votedFor null oder dieser Kandidat ist</translation>
    </message>
    <message>
        <source>voted twice in term %1: as a candidate for itself, and then for another node. Figure 2, RequestVote rule 2: grant a vote only if votedFor is null or this candidate</source>
        <translation>stimmte in Term %1 zweimal ab: als Kandidat für sich, dann für einen anderen Knoten. Abbildung 2, RequestVote-Regel 2: nur zustimmen, wenn votedFor null oder dieser Kandidat ist</translation>
    </message>
    <message>
        <source>voted for a stale log in term %1: it had entry %2 (term %3), which the candidate lacks. Figure 2, RequestVote rule 2: the candidate&apos;s log must be at least as up to date</source>
        <translation>stimmte in Term %1 für ein veraltetes Log: Er hatte Eintrag %2 (Term %3), der dem Kandidaten fehlt. Abbildung 2, RequestVote-Regel 2: Das Log des Kandidaten muss mindestens so aktuell sein</translation>
    </message>
    <message>
        <source>acted as leader of term %1 without a majority (votes: at most %2, needed: %3). Figure 2, Candidates: become leader only with votes from a majority</source>
        <translation>trat ohne Mehrheit als Leader von Term %1 auf (Stimmen: höchstens %2, nötig: %3). Abbildung 2, Kandidaten: nur mit den Stimmen einer Mehrheit Leader werden</translation>
    </message>
    <message>
        <source>accepted a request of term %1 after it had seen term %2. Figure 2, All Servers and rule 1 of both requests: adopt a higher term, and reject a lower one</source>
        <translation>nahm eine Anfrage aus Term %1 an, obwohl er Term %2 kannte. Abbildung 2, Alle Server und Regel 1 beider Anfragen: höheren Term übernehmen, niedrigeren ablehnen</translation>
    </message>
    <message>
        <source>ignored a higher term: it replied with term %1 after it had seen term %2. Figure 2, All Servers: adopt a higher term and become a follower</source>
        <translation>ignorierte einen höheren Term: Er antwortete mit Term %1, obwohl er Term %2 kannte. Abbildung 2, Alle Server: höheren Term übernehmen und Follower werden</translation>
    </message>
    <message>
        <source>ignored a higher term: it kept leading term %1 although replies kept reporting term %2 or later. Figure 2, All Servers: adopt a higher term and become a follower</source>
        <translation>ignorierte einen höheren Term: Er blieb Leader von Term %1, obwohl Antworten wiederholt Term %2 oder höher meldeten. Abbildung 2, Alle Server: höheren Term übernehmen und Follower werden</translation>
    </message>
    <message>
        <source>committed entry %1 in term %2 without a majority (confirmed replicas: %3, needed: %4). Figure 2, Leaders: commit N only if a majority has matchIndex ≥ N</source>
        <translation>hat Eintrag %1 in Term %2 ohne Mehrheit committet (bestätigte Replikate: %3, nötig: %4). Abbildung 2, Leader: N nur committen, wenn eine Mehrheit matchIndex ≥ N hat</translation>
    </message>
    <message>
        <source>committed entry %1 in term %2 by counting replicas, but the entry is from an earlier term. Figure 2, Leaders: commit N only if log[N].term is the current term</source>
        <translation>hat Eintrag %1 in Term %2 durch Zählen der Replikate committet, doch der Eintrag stammt aus einem früheren Term. Abbildung 2, Leader: N nur committen, wenn log[N].term der aktuelle Term ist</translation>
    </message>
    <message>
        <source>leads term %1 without the committed entry %2 (term %3). Figure 2, State and RequestVote rule 2: persist the log, and vote only for an up-to-date log</source>
        <translation>ist Leader von Term %1 ohne den committeten Eintrag %2 (Term %3). Abbildung 2, Zustand und RequestVote-Regel 2: das Log persistieren und nur für ein aktuelles Log stimmen</translation>
    </message>
    <message>
        <source>event %1 at %2</source>
        <translation>Ereignis %1 bei %2</translation>
    </message>
    <message>
        <source>accepted a request despite a mismatch: it never had entry %1 of term %2. Figure 2, AppendEntries rule 2: reject unless the entry at prevLogIndex has prevLogTerm</source>
        <translation>nahm eine Anfrage trotz Abweichung an: Er hatte Eintrag %1 aus Term %2 nie. Abbildung 2, AppendEntries-Regel 2: ablehnen, wenn der Eintrag bei prevLogIndex nicht prevLogTerm hat</translation>
    </message>
    <message>
        <source>lost its term in a restart: it had reached term %1, and then acted as if its term were lower. Figure 2, State: persist currentTerm before replying, and restore it</source>
        <translation>verlor beim Neustart seinen Term: Er hatte Term %1 erreicht und verhielt sich dann, als wäre sein Term niedriger. Abbildung 2, Zustand: currentTerm vor dem Antworten persistieren und beim Neustart wiederherstellen</translation>
    </message>
    <message>
        <source>lost its vote or its term in a restart, and voted again in term %1. Figure 2, State: persist currentTerm and votedFor before replying, and restore them</source>
        <translation>verlor beim Neustart seine Stimme oder seinen Term und stimmte in Term %1 erneut ab. Abbildung 2, Zustand: currentTerm und votedFor vor dem Antworten persistieren und beim Neustart wiederherstellen</translation>
    </message>
    <message>
        <source>acknowledged entry %1 (term %2), and after a restart acted as if it lacked it. Figure 2, State: persist the log before replying, and restore it</source>
        <translation>bestätigte Eintrag %1 (Term %2) und verhielt sich nach einem Neustart, als fehlte er ihm. Abbildung 2, Zustand: das Log vor dem Antworten persistieren und beim Neustart wiederherstellen</translation>
    </message>
    <message>
        <source>acknowledged entry %1 (term %2), accepted a request that ends earlier, and then acted as if it lacked the entry. Figure 2, AppendEntries rule 3: delete entries only if they conflict</source>
        <translation>bestätigte Eintrag %1 (Term %2), nahm eine Anfrage an, die davor endet, und verhielt sich dann, als fehlte ihm der Eintrag. Abbildung 2, AppendEntries-Regel 3: Einträge nur bei einem Konflikt löschen</translation>
    </message>
    <message>
        <source>sent a second command for index %1 and term %2. Log Matching: an index and a term name one entry. Copy the entries while you hold the lock, and check that they begin right after prevLogIndex</source>
        <translation>sendete einen zweiten Befehl für Index %1 und Term %2. Log Matching: Index und Term bezeichnen genau einen Eintrag. Kopieren Sie die Einträge, solange Sie die Sperre halten, und prüfen Sie, ob sie direkt nach prevLogIndex beginnen</translation>
    </message>
    <message>
        <source>applied a different command at index %1 than was applied there before. State Machine Safety: all nodes apply the same command at an index</source>
        <translation>wendete bei Index %1 einen anderen Befehl an, als dort zuvor angewendet wurde. State Machine Safety: Alle Knoten wenden bei einem Index denselben Befehl an</translation>
    </message>
    <message>
        <source>applied index %1 right after index %2. Figure 2, All Servers: increment lastApplied, and apply log[lastApplied]</source>
        <translation>wendete Index %1 direkt nach Index %2 an. Abbildung 2, Alle Server: lastApplied um eins erhöhen und log[lastApplied] anwenden</translation>
    </message>
</context>
<context>
    <name>ui::EventList</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>%1  %2  %3</source>
        <comment>time, who, what</comment>
        <translation>%1  %2  %3</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>who, when</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>Nach dem Warum fragen</translation>
    </message>
    <message>
        <source>(%1×) %2</source>
        <comment>how often, what happened</comment>
        <translation>(%1×) %2</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>No events yet. Use the filters above to show more.</source>
        <translation>Noch keine Ereignisse. Mit den Filtern oben sehen Sie mehr.</translation>
    </message>
    <message>
        <source>No events up to the playhead match your search.</source>
        <translation>Bis zur Abspielposition passt kein Ereignis zur Suche.</translation>
    </message>
    <message>
        <source>Go to this event</source>
        <translation>Zu diesem Ereignis</translation>
    </message>
    <message>
        <source>Unfold repeats</source>
        <translation>Wiederholungen ausklappen</translation>
    </message>
    <message>
        <source>Fold repeats</source>
        <translation>Wiederholungen einklappen</translation>
    </message>
    <message>
        <source>Similar events are folded into this row. Right-click to unfold them.</source>
        <translation>Diese Zeile fasst ähnliche Ereignisse zusammen. Ausklappen per Rechtsklick.</translation>
    </message>
    <message>
        <source>Show source line</source>
        <translation>Quellzeile zeigen</translation>
    </message>
</context>
<context>
    <name>ui::EventsView</name>
    <message>
        <source>Packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Filters</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Search events</source>
        <translation>Ereignisse suchen</translation>
    </message>
    <message>
        <source>Choose which kinds of events to show</source>
        <translation>Ereignisarten auswählen</translation>
    </message>
</context>
<context>
    <name>ui::FaultForm</name>
    <message>
        <source>all nodes</source>
        <translation>alle Knoten</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>the minority</source>
        <translation>Minderheit</translation>
    </message>
    <message>
        <source>the majority</source>
        <translation>Mehrheit</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Kind of fault</source>
        <translation>Art der Störung</translation>
    </message>
    <message>
        <source>a random node</source>
        <translation>ein zufälliger Knoten</translation>
    </message>
    <message>
        <source>two random nodes</source>
        <translation>zwei zufällige Knoten</translation>
    </message>
    <message>
        <source>Ends after</source>
        <translation>Endet nach</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>the first follower</source>
        <translation>der erste Follower</translation>
    </message>
    <message>
        <source>the second follower</source>
        <translation>der zweite Follower</translation>
    </message>
    <message>
        <source>a candidate</source>
        <translation>ein Kandidat</translation>
    </message>
    <message>
        <source>%</source>
        <translation>%</translation>
    </message>
    <message>
        <source>Repeats every</source>
        <translation>Intervall</translation>
    </message>
    <message>
        <source>Rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>until healed</source>
        <translation>bis zum Beheben</translation>
    </message>
    <message>
        <source>Inject</source>
        <translation>Auslösen</translation>
    </message>
</context>
<context>
    <name>ui::FaultsPanel</name>
    <message>
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>Jitter</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>Verlust</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>Duplikate</translation>
    </message>
    <message>
        <source>%1
Click to heal it.</source>
        <translation>%1
Ein Klick behebt es.</translation>
    </message>
    <message>
        <source>Heal: %1</source>
        <translation>Beheben: %1</translation>
    </message>
    <message>
        <source>NETWORK</source>
        <translation>NETZ</translation>
    </message>
    <message>
        <source>LINKS  from ↓ to →</source>
        <translation>VERBINDUNGEN  von ↓ nach →</translation>
    </message>
    <message>
        <source>TRY THIS</source>
        <translation>AUSPROBIEREN</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>Pakete: %1 gesendet + %2 dupliziert = %3 zugestellt + %4 verloren + %5 unterwegs</translation>
    </message>
    <message>
        <source>None. To inject faults into a recording, fork it with Ctrl+B.</source>
        <translation>Keine. Zweigen Sie mit Strg+B von der Aufzeichnung ab, um Störungen auszulösen.</translation>
    </message>
    <message>
        <source>There is no cluster yet. Press Ctrl+N to start one.</source>
        <translation>Noch kein Cluster. Strg+N startet einen.</translation>
    </message>
    <message>
        <source>%1 (until %2)</source>
        <comment>a fault, the time at which it ends</comment>
        <translation>%1 (bis %2)</translation>
    </message>
    <message>
        <source>%1
Click to restart it.</source>
        <translation>%1
Zum Neustarten klicken.</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Neu starten: %1</translation>
    </message>
    <message>
        <source>Press Ctrl+E to open a lesson.</source>
        <translation>Strg+E öffnet eine Lektion.</translation>
    </message>
    <message>
        <source>ACTIVE FAULTS</source>
        <translation>AKTIVE STÖRUNGEN</translation>
    </message>
    <message>
        <source>INJECT A FAULT</source>
        <translation>STÖRUNG AUSLÖSEN</translation>
    </message>
    <message>
        <source>Open a lesson</source>
        <translation>Lektion öffnen</translation>
    </message>
    <message>
        <source>Open a lesson (%1)</source>
        <translation>Lektion öffnen (%1)</translation>
    </message>
    <message>
        <source>Unknown. This run does not record its faults.</source>
        <translation>Unbekannt. Dieser Lauf zeichnet keine Störungen auf.</translation>
    </message>
    <message>
        <source>There are no active faults.</source>
        <translation>Es gibt keine aktiven Störungen.</translation>
    </message>
    <message>
        <source>Not every command is available in this run. Press Ctrl+K to see which are.</source>
        <translation>In diesem Lauf sind nicht alle Befehle verfügbar. Strg+K zeigt die verfügbaren.</translation>
    </message>
    <message>
        <source>None. Cut a link above, or press L to kill the leader.</source>
        <translation>Keine. Oben lässt sich eine Verbindung trennen, und L lässt den Leader abstürzen.</translation>
    </message>
</context>
<context>
    <name>ui::Headline</name>
    <message>
        <source>No cluster yet.</source>
        <translation>Noch kein Cluster.</translation>
    </message>
    <message>
        <source>Start one with Ctrl+N, or open a recording with Ctrl+O.</source>
        <translation>Strg+N startet einen, Strg+O öffnet eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>%1 %2.</source>
        <comment>who, what happened</comment>
        <translation>%1 %2.</translation>
    </message>
    <message>
        <source>A leader that is not among the new voters steps down when this entry is committed.</source>
        <translation>Ein Leader, der nicht unter den neuen Votern ist, tritt zurück, wenn dieser Eintrag committet ist.</translation>
    </message>
    <message>
        <source>Press Space to play the recording, or drag along the timeline.</source>
        <translation>Die Leertaste spielt die Aufzeichnung ab; oder ziehen Sie auf der Zeitleiste.</translation>
    </message>
    <message>
        <source>A node has one vote per term: first come, first served.</source>
        <translation>Ein Knoten hat eine Stimme pro Term: Wer zuerst fragt, bekommt sie.</translation>
    </message>
    <message>
        <source>A node has one vote per term: first come, first served. It saves the vote to disk before it replies.</source>
        <translation>Ein Knoten hat eine Stimme pro Term: Wer zuerst fragt, bekommt sie. Vor der Antwort wird sie persistiert.</translation>
    </message>
    <message>
        <source>The command may have been executed, or may be executed later. Retrying is safe: within a session, it takes effect once.</source>
        <translation>Der Befehl wurde vielleicht ausgeführt oder wird es noch. Wiederholen ist sicher: In einer Sitzung wirkt er nur einmal.</translation>
    </message>
    <message>
        <source>The command may have been executed, or may be executed later. Retrying could execute it twice.</source>
        <translation>Der Befehl wurde vielleicht ausgeführt oder wird es noch. Eine Wiederholung könnte ihn doppelt ausführen.</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2.</source>
        <translation>%1 ist Leader von Term %2.</translation>
    </message>
    <message>
        <source>All nodes start as followers. The first one to time out starts an election.</source>
        <translation>Alle Knoten beginnen als Follower. Der erste Timeout löst eine Wahl aus.</translation>
    </message>
    <message>
        <source>There is no leader. The highest term is %1.</source>
        <translation>Es gibt keinen Leader. Der höchste Term ist %1.</translation>
    </message>
    <message>
        <source>Press A to append an entry, L to kill the leader, or Space to pause.</source>
        <translation>A hängt einen Eintrag an, L lässt den Leader abstürzen, die Leertaste hält an.</translation>
    </message>
    <message>
        <source>Press A to append an entry, or Space to pause.</source>
        <translation>A hängt einen Eintrag an, die Leertaste hält an.</translation>
    </message>
    <message>
        <source>Property violated after one of Raft&apos;s assumptions was broken: %1</source>
        <translation>Eigenschaft verletzt, nachdem eine Annahme von Raft nicht mehr galt: %1</translation>
    </message>
    <message>
        <source>Property violated: %1</source>
        <translation>Eigenschaft verletzt: %1</translation>
    </message>
    <message>
        <source>%1 is no longer the leader. There is no leader now.</source>
        <translation>%1 ist nicht mehr Leader. Zurzeit gibt es keinen.</translation>
    </message>
    <message>
        <source>With ReadIndex, a majority first confirms the leader. This prevents stale reads without writing to the log.</source>
        <translation>Bei ReadIndex bestätigt zuerst eine Mehrheit den Leader. Das verhindert veraltete Lesewerte, ohne ins Log zu schreiben.</translation>
    </message>
    <message>
        <source>While it holds a lease, the leader replies without contacting other nodes. This is safe only if clock drift is bounded.</source>
        <translation>Solange er eine Lease hat, antwortet der Leader ohne Rückfrage. Das ist nur bei begrenzter Uhrendrift sicher.</translation>
    </message>
    <message>
        <source>The node replied from its own state machine without contacting other nodes, so the result may be stale.</source>
        <translation>Der Knoten hat ohne Rückfrage aus seiner eigenen Zustandsmaschine geantwortet; der Wert kann veraltet sein.</translation>
    </message>
    <message>
        <source>Only the leader accepts new entries, and its heartbeats prevent new elections.</source>
        <translation>Nur der Leader nimmt neue Einträge an, und seine Heartbeats verhindern Neuwahlen.</translation>
    </message>
    <message>
        <source>Only the leader accepts new entries, and its heartbeats prevent new elections. Its first entry is a no-op, which lets it commit entries from earlier terms.</source>
        <translation>Nur der Leader nimmt neue Einträge an, und seine Heartbeats verhindern Neuwahlen. Mit seinem ersten Eintrag, einem No-op, kann er Einträge früherer Terms committen.</translation>
    </message>
    <message>
        <source>A pre-vote is not a promise. The node keeps its term and can still vote for another candidate.</source>
        <translation>Ein Pre-Vote ist unverbindlich. Der Knoten behält seinen Term und kann noch für andere stimmen.</translation>
    </message>
    <message>
        <source>Without this rule: %1</source>
        <translation>Ohne diese Regel: %1</translation>
    </message>
    <message>
        <source>Raft removes only uncommitted entries. That may not hold here, because a rule is off or a property was violated.</source>
        <translation>Raft entfernt nur nicht committete Einträge. Hier gilt das vielleicht nicht, weil eine Regel aus ist oder eine Eigenschaft verletzt wurde.</translation>
    </message>
    <message>
        <source>These entries were never committed, so no client was told that they were accepted. The current leader overwrites them.</source>
        <translation>Diese Einträge wurden nie committet und daher keinem Client bestätigt. Der aktuelle Leader überschreibt sie.</translation>
    </message>
    <message>
        <source>Only what has reached its disk survives. A persistence rule is off, so it may lose votes or entries that it has acknowledged.</source>
        <translation>Nur was auf der Festplatte steht, bleibt erhalten. Da eine Persistenzregel aus ist, kann er Stimmen oder bestätigte Einträge verlieren.</translation>
    </message>
    <message>
        <source>Its term, vote and log are on disk and survive a restart. Its role and timers do not.</source>
        <translation>Term, Stimme und Log stehen auf der Festplatte und überstehen einen Neustart, Rolle und Timer nicht.</translation>
    </message>
    <message>
        <source>A node never restarts as leader. It waits to hear from one, and then catches up.</source>
        <translation>Ein Knoten startet nie als Leader neu. Er wartet, bis sich einer meldet, und holt dann auf.</translation>
    </message>
    <message>
        <source>Here, a client can contact any node, which forwards the request to the leader if needed. In the paper, the node redirects the client instead.</source>
        <translation>Hier kann ein Client jeden Knoten ansprechen; der leitet die Anfrage bei Bedarf weiter. Im Paper verweist er den Client an den Leader.</translation>
    </message>
    <message>
        <source>The result may be stale, because the rule “%1” is off.</source>
        <translation>Der Wert kann veraltet sein, weil die Regel „%1“ aus ist.</translation>
    </message>
    <message>
        <source>The client gets its reply only after the entry is committed and applied.</source>
        <translation>Der Client erhält die Antwort erst, wenn der Eintrag committet und angewendet ist.</translation>
    </message>
    <message>
        <source>This attempt had no effect, so the client can try again.</source>
        <translation>Dieser Versuch blieb ohne Wirkung; der Client kann ihn wiederholen.</translation>
    </message>
    <message>
        <source>Only a group with a majority of the voters can elect a leader and commit.</source>
        <translation>Nur eine Gruppe mit der Mehrheit der Voter kann einen Leader wählen und committen.</translation>
    </message>
    <message>
        <source>Packets in this direction are dropped. The opposite direction is a separate link.</source>
        <translation>Pakete in dieser Richtung werden verworfen. Die Gegenrichtung ist eine eigene Verbindung.</translation>
    </message>
    <message>
        <source>If it is still the leader, it accepts entries again. If it has already sent TimeoutNow, it holds no lease until it hears from the target.</source>
        <translation>Ist er noch Leader, nimmt er wieder Einträge an. Hat er TimeoutNow schon gesendet, bleibt er ohne Lease, bis sich der Zielknoten meldet.</translation>
    </message>
    <message>
        <source>If a node with an empty log became a voter at once, it could block commits until it had caught up.</source>
        <translation>Würde ein Knoten mit leerem Log sofort Voter, könnte er Commits blockieren, bis er aufgeholt hat.</translation>
    </message>
    <message>
        <source>A node uses a configuration as soon as it is in its log. Neither the old nor the new voters can decide alone, so they cannot elect two leaders in one term.</source>
        <translation>Ein Knoten nutzt eine Konfiguration, sobald sie in seinem Log steht. Weder alte noch neue Voter entscheiden allein, also gibt es keine zwei Leader in einem Term.</translation>
    </message>
    <message>
        <source>The leader has already compacted the entries that the follower needs, so it sends its snapshot instead, in chunks.</source>
        <translation>Der Leader hat die Einträge, die der Follower braucht, schon kompaktiert. Daher sendet er blockweise seinen Snapshot.</translation>
    </message>
    <message>
        <source>This is not a bug: a fault or a command broke one of Raft&apos;s assumptions. The Inspector shows the consequences.</source>
        <translation>Das ist kein Bug: Eine Störung oder ein Befehl hat eine Annahme von Raft verletzt. Der Inspektor zeigt die Folgen.</translation>
    </message>
    <message>
        <source>Raft should make progress while a majority is up and messages arrive in time. The Inspector shows the relevant events.</source>
        <translation>Raft sollte vorankommen, solange eine Mehrheit läuft und Nachrichten rechtzeitig ankommen. Der Inspektor zeigt die Ereignisse dazu.</translation>
    </message>
    <message>
        <source>This must never happen in Raft. The Inspector shows the events that led to it.</source>
        <translation>Das darf in Raft nie passieren. Der Inspektor zeigt, wie es dazu kam.</translation>
    </message>
    <message>
        <source>No leader is known.</source>
        <translation>Kein Leader bekannt.</translation>
    </message>
</context>
<context>
    <name>ui::HistoryView</name>
    <message>
        <source>?</source>
        <comment>outcome not known</comment>
        <translation>?</translation>
    </message>
    <message>
        <source>Client history</source>
        <translation>Client-Historie</translation>
    </message>
    <message>
        <source>No requests yet. Send “set x 3” or “get x”. Each request appears as a bar that ends when the reply arrives.</source>
        <translation>Noch keine Anfragen. Senden Sie „set x 3“ oder „get x“. Jede Anfrage erscheint als Balken, der mit der Antwort endet.</translation>
    </message>
    <message>
        <source>– Not linearizable after a fault that Raft does not tolerate: no valid order of the requests explains the replies.</source>
        <translation>– Nicht linearisierbar nach einer Störung, die Raft nicht toleriert: Keine gültige Reihenfolge erklärt die Antworten.</translation>
    </message>
    <message>
        <source>✕ Not linearizable: these replies are impossible if each request takes effect at one instant within its bar.</source>
        <translation>✕ Nicht linearisierbar: Diese Antworten sind unmöglich, wenn jede Anfrage zu einem Zeitpunkt in ihrem Balken wirkt.</translation>
    </message>
    <message>
        <source>No replies yet.</source>
        <translation>Noch keine Antworten.</translation>
    </message>
    <message>
        <source>? Not checked: an imported log has too little information about requests and replies.</source>
        <translation>? Nicht geprüft: Ein importiertes Log sagt zu wenig über Anfragen und Antworten.</translation>
    </message>
    <message>
        <source>… Checking this recording.</source>
        <translation>… Aufzeichnung wird geprüft.</translation>
    </message>
    <message numerus="yes">
        <source>? Undecided for %n keys: the check would take too long. All other keys are linearizable.</source>
        <translation>
            <numerusform>? Für %n Schlüssel offen: Die Prüfung würde zu lange dauern. Alle anderen sind linearisierbar.</numerusform>
            <numerusform>? Für %n Schlüssel offen: Die Prüfung würde zu lange dauern. Alle anderen sind linearisierbar.</numerusform>
        </translation>
    </message>
    <message>
        <source>✓ Linearizable as far as checked: each request appears to take effect at one instant within its bar.</source>
        <translation>✓ Linearisierbar, soweit geprüft: Jede Anfrage scheint zu einem Zeitpunkt in ihrem Balken zu wirken.</translation>
    </message>
    <message>
        <source>✓ Linearizable: each request appears to take effect at one instant within its bar.</source>
        <translation>✓ Linearisierbar: Jede Anfrage scheint zu einem Zeitpunkt in ihrem Balken zu wirken.</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, no reply yet.</source>
        <comment>client, serial, request, instant</comment>
        <translation>%1, Anfrage %2: %3. Gesendet bei %4, noch keine Antwort.</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, outcome unknown: it may have taken effect, or may still do so.</source>
        <comment>client, serial, request, instant</comment>
        <translation>%1, Anfrage %2: %3. Gesendet bei %4, Ergebnis unbekannt: Sie wurde vielleicht wirksam oder wird es noch.</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, took %5, %6</source>
        <comment>client, serial, request, instant, duration, outcome</comment>
        <translation>%1, Anfrage %2: %3. Gesendet bei %4, Dauer %5, %6</translation>
    </message>
    <message>
        <source>This run does not record its clients&apos; requests.</source>
        <translation>Dieser Lauf zeichnet keine Client-Anfragen auf.</translation>
    </message>
</context>
<context>
    <name>ui::InspectorView</name>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>Nach dem Warum fragen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a thing, what it is</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>what, its value</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <comment>a heading, the first line below it</comment>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Click a node, message, entry or event to inspect it.</source>
        <translation>Klicken Sie auf Knoten, Nachrichten, Einträge oder Ereignisse, um sie zu untersuchen.</translation>
    </message>
    <message>
        <source>END OF STANDARD ERROR</source>
        <translation>ENDE DER FEHLERAUSGABE</translation>
    </message>
    <message>
        <source>VIOLATION</source>
        <translation>VERLETZUNG</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>SOURCE</source>
        <translation>QUELLE</translation>
    </message>
</context>
<context>
    <name>ui::LatencyPlot</name>
    <message>
        <source>p50 %1 · p95 %2 · p99 %3</source>
        <comment>median, 95th and 99th percentile</comment>
        <translation>p50 %1 · p95 %2 · p99 %3</translation>
    </message>
    <message>
        <source>Commit latency (ms)</source>
        <translation>Commit-Latenz (ms)</translation>
    </message>
    <message>
        <source>Election duration (ms)</source>
        <translation>Wahldauer (ms)</translation>
    </message>
    <message>
        <source>Disk write latency (ms)</source>
        <translation>Schreiblatenz (ms)</translation>
    </message>
    <message>
        <source>request</source>
        <translation>Anfrage</translation>
    </message>
    <message>
        <source>election</source>
        <translation>wahl neuwahl</translation>
    </message>
    <message>
        <source>write</source>
        <translation>Schreibvorgang</translation>
    </message>
    <message>
        <source>median</source>
        <translation>Median</translation>
    </message>
    <message>
        <source>p95</source>
        <translation>p95</translation>
    </message>
    <message>
        <source>p99</source>
        <translation>p99</translation>
    </message>
    <message>
        <source>distribution</source>
        <translation>Verteilung</translation>
    </message>
    <message>
        <source>No requests have completed yet. Append an entry.</source>
        <translation>Noch keine Anfrage abgeschlossen. Hängen Sie einen Eintrag an.</translation>
    </message>
    <message>
        <source>No elections yet.</source>
        <translation>Noch keine Wahlen.</translation>
    </message>
    <message>
        <source>No disk writes yet.</source>
        <translation>Noch keine Schreibvorgänge.</translation>
    </message>
    <message>
        <source>completed at %1, took %2</source>
        <translation>abgeschlossen bei %1, Dauer %2</translation>
    </message>
    <message>
        <source>won at %1, took %2</source>
        <comment>an election</comment>
        <translation>gewonnen bei %1, Dauer %2</translation>
    </message>
    <message>
        <source>durable at %1, took %2</source>
        <translation>persistent bei %1, Dauer %2</translation>
    </message>
    <message>
        <source>Request latency (ms)</source>
        <translation>Anfragelatenz (ms)</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>Noch nichts committet. Hängen Sie einen Eintrag an.</translation>
    </message>
    <message>
        <source>committed at %1, took %2</source>
        <translation>committet bei %1, Dauer %2</translation>
    </message>
</context>
<context>
    <name>ui::LeaderPlot</name>
    <message>
        <source>Leader availability</source>
        <translation>Leader-Verfügbarkeit</translation>
    </message>
    <message>
        <source>no outages</source>
        <translation>keine Ausfälle</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2 and can reach a majority (%3)</source>
        <translation>%1 ist Leader in Term %2 und erreicht eine Mehrheit (%3)</translation>
    </message>
    <message>
        <source>Unavailable for %1: no leader can reach a majority of nodes with working disks</source>
        <translation>%1 lang nicht verfügbar: Kein Leader erreicht eine Mehrheit mit intakten Festplatten</translation>
    </message>
    <message>
        <source>unable to commit for %1 of %2 (%3%)</source>
        <comment>unavailability</comment>
        <translation>%1 von %2 kein Commit möglich (%3 %)</translation>
    </message>
    <message>
        <source>%1 claims to lead in term %2 (%3). Whether it can commit is unknown.</source>
        <translation>%1 hält sich für den Leader von Term %2 (%3). Ob er committen kann, ist unbekannt.</translation>
    </message>
    <message>
        <source>No known leader for %1</source>
        <translation>%1 lang kein Leader bekannt</translation>
    </message>
</context>
<context>
    <name>ui::Legend</name>
    <message>
        <source>Numbers and colors show the term. A node&apos;s outer ring is its election timer.</source>
        <translation>Zahlen und Farben zeigen den Term. Der äußere Ring ist der Wahl-Timer.</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Not yet on disk</source>
        <translation>Nicht persistent</translation>
    </message>
    <message>
        <source>nextIndex</source>
        <translation>nextIndex</translation>
    </message>
    <message>
        <source>RequestVote</source>
        <translation>RequestVote</translation>
    </message>
    <message>
        <source>Vote granted</source>
        <translation>Stimme gegeben</translation>
    </message>
    <message>
        <source>AppendEntries</source>
        <translation>AppendEntries</translation>
    </message>
    <message>
        <source>Entries accepted</source>
        <translation>Einträge bestätigt</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>Cut link</source>
        <translation>Verbindung trennen</translation>
    </message>
    <message>
        <source>Side of a partition</source>
        <translation>Seite einer Partition</translation>
    </message>
    <message>
        <source>Known to be committed</source>
        <translation>Commit bekannt</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>Commit nicht bekannt</translation>
    </message>
    <message>
        <source>Overwritten</source>
        <translation>Überschrieben</translation>
    </message>
    <message>
        <source>Vote denied</source>
        <translation>Stimme verweigert</translation>
    </message>
    <message>
        <source>Entries rejected</source>
        <translation>Einträge abgelehnt</translation>
    </message>
</context>
<context>
    <name>ui::LimitsDialog</name>
    <message>
        <source>Limits for the new cluster</source>
        <translation>Limits für den neuen Cluster</translation>
    </message>
    <message>
        <source>Restore defaults</source>
        <translation>Standardwerte</translation>
    </message>
</context>
<context>
    <name>ui::LinkMatrix</name>
    <message>
        <source>Links, from row to column</source>
        <translation>Verbindungen, von Zeile zu Spalte</translation>
    </message>
    <message>
        <source>Arrow keys select a link. Return cuts or restores it. Ctrl+Return holds or releases its packets.</source>
        <translation>Pfeiltasten wählen eine Verbindung. Enter trennt sie oder stellt sie wieder her. Strg+Enter hält ihre Pakete zurück oder gibt sie frei.</translation>
    </message>
    <message>
        <source>%1 → %2 is cut. Click to restore it.</source>
        <translation>%1 → %2 ist getrennt. Zum Wiederherstellen klicken.</translation>
    </message>
    <message>
        <source>%1 → %2 is holding packets. Ctrl+click to release them.</source>
        <translation>%1 → %2 hält Pakete zurück. Strg+Klick gibt sie frei.</translation>
    </message>
    <message>
        <source>%1 → %2 is working. Click to cut it, or Ctrl+click to hold its packets.</source>
        <translation>%1 → %2 funktioniert. Ein Klick trennt, Strg+Klick hält Pakete zurück.</translation>
    </message>
</context>
<context>
    <name>ui::LogsView</name>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Log of %1: empty</source>
        <translation>Log von %1: leer</translation>
    </message>
    <message>
        <source>1 in snapshot</source>
        <translation>1 im Snapshot</translation>
    </message>
    <message>
        <source>1–%1 in snapshot</source>
        <translation>1–%1 im Snapshot</translation>
    </message>
    <message>
        <source>≤ %1</source>
        <translation>≤ %1</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>Nach dem Warum fragen</translation>
    </message>
    <message>
        <source>Go to index</source>
        <translation>Zu Index gehen</translation>
    </message>
    <message>
        <source>Wider cells</source>
        <translation>Breitere Zellen</translation>
    </message>
    <message>
        <source>Narrower cells</source>
        <translation>Schmalere Zellen</translation>
    </message>
    <message>
        <source>compacted up to %1, snapshot up to %2</source>
        <translation>kompaktiert bis %1, Snapshot bis %2</translation>
    </message>
    <message>
        <source>snapshot up to %1: %2%</source>
        <translation>Snapshot bis %1: %2 %</translation>
    </message>
    <message>
        <source>One row per node and one column per index. The arrow keys move between entries.</source>
        <translation>Eine Zeile pro Knoten, eine Spalte pro Index. Die Pfeiltasten wechseln den Eintrag.</translation>
    </message>
    <message>
        <source>Go to index…</source>
        <translation>Zu Index gehen…</translation>
    </message>
    <message>
        <source>No entries yet. Press A to append one.</source>
        <translation>Noch keine Einträge. Drücken Sie A, um einen anzuhängen.</translation>
    </message>
    <message>
        <source>No entries at this time.</source>
        <translation>Keine Einträge zu diesem Zeitpunkt.</translation>
    </message>
    <message>
        <source>%1 · entry %2, term %3
%4
%5</source>
        <translation>%1 · Eintrag %2, Term %3
%4
%5</translation>
    </message>
    <message>
        <source>Receiving a snapshot from %1: %2 of %3.</source>
        <translation>Empfängt einen Snapshot von %1: %2 von %3.</translation>
    </message>
    <message>
        <source>The latest snapshot on %1 covers the entries up to index %2.</source>
        <translation>Der neueste Snapshot auf %1 umfasst die Einträge bis Index %2.</translation>
    </message>
    <message>
        <source>The log keeps the entries from index %1, so a follower that is slightly behind needs no snapshot.</source>
        <translation>Das Log behält die Einträge ab Index %1, damit Follower mit kleinem Rückstand keinen Snapshot brauchen.</translation>
    </message>
    <message>
        <source>The log starts right after the snapshot.</source>
        <translation>Das Log beginnt direkt nach dem Snapshot.</translation>
    </message>
    <message>
        <source>Log of %1: unknown</source>
        <translation>Log von %1: unbekannt</translation>
    </message>
    <message>
        <source>Log of %1: last index %2, last term %3, durable up to %4, committed up to %5</source>
        <translation>Log von %1: letzter Index %2, letzter Term %3, persistent bis %4, committet bis %5</translation>
    </message>
    <message>
        <source>The logs are unknown: this run does not reveal their entries.</source>
        <translation>Die Logs sind unbekannt: Dieser Lauf legt ihre Einträge nicht offen.</translation>
    </message>
    <message>
        <source>Log of %1, as far as known: last index %2, last term %3, committed up to %4</source>
        <translation>Log von %1, soweit bekannt: letzter Index %2, letzter Term %3, committet bis %4</translation>
    </message>
    <message>
        <source>matchIndex: the leader knows that this log matches its own up to here</source>
        <translation>matchIndex: Der Leader weiß, dass dieses Log bis hierher mit seinem übereinstimmt</translation>
    </message>
</context>
<context>
    <name>ui::MembersBoard</name>
    <message>
        <source>down</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>round %1</source>
        <translation>Runde %1</translation>
    </message>
    <message>
        <source>draft</source>
        <translation>Entwurf</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>%1 zum Voter machen</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>%1 zum Learner machen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>All nodes are members.</source>
        <translation>Alle Knoten sind Mitglieder.</translation>
    </message>
    <message>
        <source>Drag a node here.</source>
        <translation>Knoten hierher ziehen.</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>tritt aus</translation>
    </message>
    <message>
        <source>old only</source>
        <translation>nur alt</translation>
    </message>
    <message>
        <source>new only</source>
        <translation>nur neu</translation>
    </message>
    <message>
        <source>Promote %1 to voter</source>
        <translation>%1 zum Voter machen</translation>
    </message>
    <message>
        <source>Replace %1 with</source>
        <translation>%1 ersetzen durch</translation>
    </message>
</context>
<context>
    <name>ui::MembersPanel</name>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Submit the change. During joint consensus, elections and commits need majorities of both the old and the new voters (%1).</source>
        <translation>Änderung absenden. Im Joint Consensus brauchen Wahlen und Commits je eine Mehrheit der alten und der neuen Voter (%1).</translation>
    </message>
    <message>
        <source>Submit the change as one entry. With one voter added or removed, the old and new majorities always overlap (%1).</source>
        <translation>Änderung als einen Eintrag absenden. Kommt oder geht nur ein Voter, überschneiden sich alte und neue Mehrheit immer (%1).</translation>
    </message>
    <message>
        <source>Drag nodes between the groups. To replace a member, drop a non-member on it. Nothing changes until you submit the draft.</source>
        <translation>Ziehen Sie Knoten zwischen den Gruppen. Um ein Mitglied zu ersetzen, ziehen Sie ein Nichtmitglied darauf. Der Entwurf gilt erst nach dem Absenden.</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>Cluster-Mitglieder</translation>
    </message>
    <message>
        <source>Left and Right select a node. V makes it a voter, L makes it a learner, and O removes it. The Menu key shows its actions.</source>
        <translation>← und → wählen einen Knoten. V macht ihn zum Voter, L zum Learner, O entfernt ihn. Die Menütaste zeigt seine Aktionen.</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Start a new node with an empty disk. It is not a member until you add it to the configuration.</source>
        <translation>Neuen Knoten mit leerer Festplatte starten. Mitglied wird er erst durch Aufnahme in die Konfiguration.</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>Joint Consensus</translation>
    </message>
    <message>
        <source>Single-server change</source>
        <translation>Einzelserver-Änderung</translation>
    </message>
    <message>
        <source>Discard the draft and show the current configuration</source>
        <translation>Entwurf verwerfen und aktuelle Konfiguration zeigen</translation>
    </message>
    <message>
        <source>Cancel change</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>ui::MinimapView</name>
    <message>
        <source>Overview of all logs</source>
        <translation>Übersicht über alle Logs</translation>
    </message>
    <message>
        <source>Left and Right scroll by a page. Home and End go to the first and last entry.</source>
        <translation>← und → blättern seitenweise. Pos1 und Ende springen zum ersten und letzten Eintrag.</translation>
    </message>
    <message>
        <source>All logs, one line per node. Click to go to index %1, or drag to scroll.</source>
        <translation>Alle Logs, eine Zeile pro Knoten. Ein Klick springt zu Index %1, Ziehen scrollt.</translation>
    </message>
</context>
<context>
    <name>ui::Narrator</name>
    <message>
        <source>vote granted</source>
        <translation>Stimme gegeben</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>entries accepted</source>
        <translation>Einträge angenommen</translation>
    </message>
    <message>
        <source>entries rejected</source>
        <translation>Einträge abgelehnt</translation>
    </message>
    <message>
        <source>forwarded request</source>
        <translation>weitergeleitete Anfrage</translation>
    </message>
    <message>
        <source>%1 · term %2</source>
        <translation>%1 · Term %2</translation>
    </message>
    <message>
        <source>%1 · entries %2 to %3</source>
        <translation>%1 · Einträge %2 bis %3</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n entries</source>
        <translation>
            <numerusform>%1 · %n Eintrag</numerusform>
            <numerusform>%1 · %n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · outcome unknown</source>
        <translation>%1 · Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>the operating system dropped it</source>
        <translation>das Betriebssystem hat es verworfen</translation>
    </message>
    <message>
        <source>on all links</source>
        <translation>auf allen Verbindungen</translation>
    </message>
    <message>
        <source>on the links to %1</source>
        <translation>auf den Verbindungen zu %1</translation>
    </message>
    <message>
        <source>on the links from %1</source>
        <translation>auf den Verbindungen von %1</translation>
    </message>
    <message>
        <source>packets held %1</source>
        <translation>Pakete %1 zurückgehalten</translation>
    </message>
    <message>
        <source>%1 cut off from the rest</source>
        <translation>%1 von den anderen getrennt</translation>
    </message>
    <message>
        <source>partition: %1</source>
        <translation>Partition: %1</translation>
    </message>
    <message>
        <source>%1 ± %2 delay %3</source>
        <translation>%1 ± %2 Verzögerung %3</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 ist angehalten</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>Pre-Kandidat</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>Timer</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>Safety</translation>
    </message>
    <message>
        <source>a leader needs a majority</source>
        <translation>ein Leader braucht eine Mehrheit</translation>
    </message>
    <message>
        <source>a configuration</source>
        <translation>eine Konfiguration</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>Wahl-Timer</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>Heartbeat-Timer</translation>
    </message>
    <message>
        <source>you</source>
        <translation>Sie</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <comment>a message from … to …</comment>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>packet %1</source>
        <translation>Paket %1</translation>
    </message>
    <message>
        <source>stops its %1</source>
        <translation>hält seinen %1 an</translation>
    </message>
    <message>
        <source>moves from term %1 to term %2: %3</source>
        <translation>wechselt von Term %1 zu Term %2: %3</translation>
    </message>
    <message>
        <source>starts an election for term %1: %2</source>
        <translation>startet eine Wahl für Term %1: %2</translation>
    </message>
    <message>
        <source>votes for itself in term %1</source>
        <translation>stimmt in Term %1 für sich selbst</translation>
    </message>
    <message>
        <source>votes for %1 in term %2: %3</source>
        <translation>stimmt in Term %2 für %1: %3</translation>
    </message>
    <message>
        <source>→ %1</source>
        <comment>a message to …</comment>
        <translation>→ %1</translation>
    </message>
    <message>
        <source>lost: %1 (%2)</source>
        <translation>verloren: %1 (%2)</translation>
    </message>
    <message>
        <source>commits entry %1: %2</source>
        <translation>committet Eintrag %1: %2</translation>
    </message>
    <message>
        <source>commits entries %1 to %2: %3</source>
        <translation>committet Einträge %1 bis %2: %3</translation>
    </message>
    <message>
        <source>applies entry %1 to its state machine</source>
        <translation>wendet Eintrag %1 auf seine Zustandsmaschine an</translation>
    </message>
    <message>
        <source>heal fault number %1</source>
        <translation>beheben Störung Nummer %1</translation>
    </message>
    <message>
        <source>note: %1</source>
        <translation>merken an: %1</translation>
    </message>
    <message>
        <source>the recording ends</source>
        <translation>die Aufzeichnung endet</translation>
    </message>
    <message>
        <source>cut %1 off from the rest</source>
        <comment>you …</comment>
        <translation>trennen %1 von den anderen</translation>
    </message>
    <message>
        <source>set the delay to %1 ± %2 %3</source>
        <comment>you …</comment>
        <translation>setzen die Verzögerung %3 auf %1 ± %2</translation>
    </message>
    <message>
        <source>kill %1</source>
        <comment>you …</comment>
        <translation>lassen %1 abstürzen</translation>
    </message>
    <message>
        <source>pause %1</source>
        <comment>you …</comment>
        <translation>halten %1 an</translation>
    </message>
    <message>
        <source>chunk received</source>
        <translation>Block empfangen</translation>
    </message>
    <message>
        <source>pre-vote granted</source>
        <translation>Pre-Vote gegeben</translation>
    </message>
    <message>
        <source>%1 · read %2 · %3</source>
        <translation>%1 · Lesen: %2 · %3</translation>
    </message>
    <message>
        <source>transfer timer</source>
        <translation>Übergabe-Timer</translation>
    </message>
    <message>
        <source>through the log</source>
        <translation>über das Log</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>Lease</translation>
    </message>
    <message>
        <source>local, may be stale</source>
        <translation>lokal, evtl. veraltet</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>is told to take a snapshot</source>
        <translation>soll einen Snapshot erstellen</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>der Cluster</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>dem Leader</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>den Followern</translation>
    </message>
    <message>
        <source>the minority</source>
        <translation>der Minderheit</translation>
    </message>
    <message>
        <source>the majority</source>
        <translation>der Mehrheit</translation>
    </message>
    <message>
        <source>packets</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>%1 (one in %2)</source>
        <translation>%1 (jedes %2.)</translation>
    </message>
    <message>
        <source>before its term or vote is durable</source>
        <translation>bevor Term oder Stimme persistent ist</translation>
    </message>
    <message>
        <source>before its entries are durable</source>
        <translation>bevor seine Einträge persistent sind</translation>
    </message>
    <message>
        <source>before its snapshot is durable</source>
        <translation>bevor sein Snapshot persistent ist</translation>
    </message>
    <message>
        <source>packets lost in bursts %1</source>
        <translation>Paketverlust in Bursts %1</translation>
    </message>
    <message>
        <source>packets lost in bursts of about %1 %2</source>
        <translation>Paketverlust in Bursts von etwa %1 %2</translation>
    </message>
    <message>
        <source>%1 will crash %2</source>
        <translation>%1 wird abstürzen, %2</translation>
    </message>
    <message>
        <source>add a delay of %1 %2</source>
        <comment>you …</comment>
        <translation>fügen %2 eine Verzögerung von %1 hinzu</translation>
    </message>
    <message>
        <source>set the clock of %1 back by %2</source>
        <comment>you …</comment>
        <translation>stellen die Uhr von %1 um %2 zurück</translation>
    </message>
    <message>
        <source>hold the election timer of %1</source>
        <comment>you …</comment>
        <translation>halten den Wahl-Timer von %1 an</translation>
    </message>
    <message>
        <source>stall the disk of %1</source>
        <comment>you …</comment>
        <translation>blockieren die Platte von %1</translation>
    </message>
    <message>
        <source>fill the disk of %1</source>
        <comment>you …</comment>
        <translation>füllen die Platte von %1</translation>
    </message>
    <message>
        <source>break the disk of %1</source>
        <comment>you …</comment>
        <translation>lassen die Platte von %1 versagen</translation>
    </message>
    <message>
        <source>wipe the disk of %1</source>
        <comment>you …</comment>
        <translation>löschen die Platte von %1</translation>
    </message>
    <message numerus="yes">
        <source>roll the disk of %1 back by %n write(s)</source>
        <comment>you …</comment>
        <translation>
            <numerusform>setzen die Platte von %1 um %n Schreibvorgang zurück</numerusform>
            <numerusform>setzen die Platte von %1 um %n Schreibvorgänge zurück</numerusform>
        </translation>
    </message>
    <message>
        <source>a healthy majority makes progress</source>
        <translation>eine gesunde Mehrheit kommt voran</translation>
    </message>
    <message>
        <source>the same seed gives the same run</source>
        <translation>gleicher Seed, gleicher Lauf</translation>
    </message>
    <message>
        <source>give a command: %1</source>
        <translation>geben einen Befehl: %1</translation>
    </message>
    <message>
        <source>request timer</source>
        <translation>Anfrage-Timer</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>what you do, at a node</comment>
        <translation>%1, bei %2</translation>
    </message>
    <message>
        <source>drop packet %1</source>
        <comment>you …</comment>
        <translation>verwerfen Paket %1</translation>
    </message>
    <message>
        <source>duplicate packet %1</source>
        <comment>you …</comment>
        <translation>duplizieren Paket %1</translation>
    </message>
    <message>
        <source>hold packet %1</source>
        <comment>you …</comment>
        <translation>halten Paket %1 zurück</translation>
    </message>
    <message>
        <source>release packet %1</source>
        <comment>you …</comment>
        <translation>geben Paket %1 frei</translation>
    </message>
    <message>
        <source>append %1</source>
        <comment>you …</comment>
        <translation>hängen %1 an</translation>
    </message>
    <message numerus="yes">
        <source>append %n entries</source>
        <comment>you …</comment>
        <translation>
            <numerusform>hängen %n Eintrag an</numerusform>
            <numerusform>hängen %n Einträge an</numerusform>
        </translation>
    </message>
    <message>
        <source>set the timers and limits: election timeout %1 to %2, heartbeat every %3</source>
        <comment>you …</comment>
        <translation>setzen Timer und Limits: Wahl-Timeout %1 bis %2, Heartbeat alle %3</translation>
    </message>
    <message>
        <source>kill the leader</source>
        <comment>you …</comment>
        <translation>lassen den Leader abstürzen</translation>
    </message>
    <message>
        <source>set the next election timeout of %1 to %2</source>
        <comment>you …</comment>
        <translation>setzen den nächsten Wahl-Timeout von %1 auf %2</translation>
    </message>
    <message>
        <source>set up the client “%1”</source>
        <comment>you …</comment>
        <translation>richten den Client „%1“ ein</translation>
    </message>
    <message>
        <source>At %1 you %2.</source>
        <comment>an instant, what you did then</comment>
        <translation>Bei %1: Sie %2.</translation>
    </message>
    <message>
        <source>on %1 → %2</source>
        <comment>links from … to …</comment>
        <translation>auf %1 → %2</translation>
    </message>
    <message>
        <source>%1 → %2 cut</source>
        <comment>links from … to …</comment>
        <translation>%1 → %2 getrennt</translation>
    </message>
    <message>
        <source>cut %1 → %2</source>
        <comment>you …; links from … to …</comment>
        <translation>trennen %1 → %2</translation>
    </message>
    <message>
        <source>heal the partition %1</source>
        <comment>you …</comment>
        <translation>heben die Partition %1 auf</translation>
    </message>
    <message>
        <source>heal a fault</source>
        <comment>you …</comment>
        <translation>beheben eine Störung</translation>
    </message>
    <message>
        <source>have wiped the disk of %1</source>
        <comment>you …</comment>
        <translation>haben die Platte von %1 gelöscht</translation>
    </message>
    <message>
        <source>have rolled the disk of %1 back</source>
        <comment>you …</comment>
        <translation>haben die Platte von %1 zurückgesetzt</translation>
    </message>
    <message>
        <source>the link was cut</source>
        <translation>die Verbindung war getrennt</translation>
    </message>
    <message>
        <source>deliver packet %1 immediately</source>
        <comment>you …</comment>
        <translation>stellen Paket %1 sofort zu</translation>
    </message>
    <message>
        <source>let other packets overtake packet %1</source>
        <comment>you …</comment>
        <translation>lassen andere Pakete das Paket %1 überholen</translation>
    </message>
    <message>
        <source>append %1 entries per second</source>
        <comment>you …</comment>
        <translation>hängen %1 Einträge pro Sekunde an</translation>
    </message>
    <message>
        <source>stop the stream of entries</source>
        <comment>you …</comment>
        <translation>stoppen den Anfragestrom</translation>
    </message>
    <message>
        <source>change the membership: %1</source>
        <comment>you …</comment>
        <translation>ändern die Konfiguration: %1</translation>
    </message>
    <message>
        <source>change the timers and limits of %1</source>
        <comment>you …</comment>
        <translation>ändern Timer und Limits von %1</translation>
    </message>
    <message>
        <source>change the timers and limits of all nodes</source>
        <comment>you …</comment>
        <translation>ändern Timer und Limits aller Knoten</translation>
    </message>
    <message>
        <source>turn on the rule “%1” for %2</source>
        <comment>you …</comment>
        <translation>schalten die Regel „%1“ für %2 ein</translation>
    </message>
    <message>
        <source>turn off the rule “%1” for %2</source>
        <comment>you …</comment>
        <translation>schalten die Regel „%1“ für %2 aus</translation>
    </message>
    <message>
        <source>turn on the rule “%1”</source>
        <translation>schalten die Regel „%1“ ein</translation>
    </message>
    <message>
        <source>turn off the rule “%1”</source>
        <translation>schalten die Regel „%1“ aus</translation>
    </message>
    <message>
        <source>restart %1</source>
        <comment>you …</comment>
        <translation>starten %1 neu</translation>
    </message>
    <message>
        <source>resume %1</source>
        <comment>you …</comment>
        <translation>setzen %1 fort</translation>
    </message>
    <message>
        <source>make the election timer of %1 expire</source>
        <comment>you …</comment>
        <translation>lassen den Wahl-Timer von %1 ablaufen</translation>
    </message>
    <message>
        <source>restart all nodes that are down</source>
        <comment>you …</comment>
        <translation>starten alle ausgefallenen Knoten neu</translation>
    </message>
    <message>
        <source>heal all faults</source>
        <comment>you …</comment>
        <translation>beheben alle Störungen</translation>
    </message>
    <message>
        <source>restore the link from %1 to %2</source>
        <comment>you …</comment>
        <translation>stellen die Verbindung von %1 zu %2 wieder her</translation>
    </message>
    <message>
        <source>release the packets from %1 to %2</source>
        <comment>you …</comment>
        <translation>geben die Pakete von %1 an %2 frei</translation>
    </message>
    <message>
        <source>send packet %1 again</source>
        <comment>you …</comment>
        <translation>senden Paket %1 erneut</translation>
    </message>
    <message>
        <source>read entries %1 to %2</source>
        <comment>you …</comment>
        <translation>lesen die Einträge %1 bis %2</translation>
    </message>
    <message>
        <source>send the read %1</source>
        <comment>you …, a question</comment>
        <translation>senden die Leseanfrage %1</translation>
    </message>
    <message>
        <source>retry request %1 of “%2”</source>
        <comment>you …</comment>
        <translation>wiederholen Anfrage %1 von „%2“</translation>
    </message>
    <message>
        <source>make “%1” stop waiting for the reply to request %2</source>
        <comment>you …</comment>
        <translation>lassen „%1“ nicht länger auf die Antwort zu Anfrage %2 warten</translation>
    </message>
    <message>
        <source>add a node</source>
        <comment>you …</comment>
        <translation>fügen einen Knoten hinzu</translation>
    </message>
    <message>
        <source>add node %1</source>
        <comment>you …</comment>
        <translation>fügen Knoten %1 hinzu</translation>
    </message>
    <message>
        <source>cancel the membership change</source>
        <comment>you …</comment>
        <translation>brechen die Konfigurationsänderung ab</translation>
    </message>
    <message>
        <source>transfer leadership to the most up-to-date voter</source>
        <comment>you …</comment>
        <translation>übergeben die Leader-Rolle an den Voter mit dem aktuellsten Log</translation>
    </message>
    <message>
        <source>transfer leadership to %1</source>
        <comment>you …</comment>
        <translation>übergeben die Leader-Rolle an %1</translation>
    </message>
    <message>
        <source>cancel the leadership transfer</source>
        <comment>you …</comment>
        <translation>brechen die Leader-Übergabe ab</translation>
    </message>
    <message>
        <source>make %1 take a snapshot</source>
        <comment>you …</comment>
        <translation>lassen %1 einen Snapshot erstellen</translation>
    </message>
    <message>
        <source>make %1 forget its leader</source>
        <comment>you …</comment>
        <translation>lassen %1 seinen Leader vergessen</translation>
    </message>
    <message>
        <source>force recovery from the most up-to-date log, losing any committed entries that it lacks</source>
        <comment>you …</comment>
        <translation>erzwingen die Wiederherstellung aus dem aktuellsten Log; dort fehlende committete Einträge gehen verloren</translation>
    </message>
    <message>
        <source>force recovery from the log of %1, losing any committed entries that it lacks</source>
        <comment>you …</comment>
        <translation>erzwingen die Wiederherstellung aus dem Log von %1; dort fehlende committete Einträge gehen verloren</translation>
    </message>
    <message>
        <source>%1 (%2% of them)</source>
        <translation>%1 (%2 % davon)</translation>
    </message>
    <message>
        <source>once</source>
        <translation>einmal</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long a fault lasts</comment>
        <translation>für %1</translation>
    </message>
    <message>
        <source>every %1</source>
        <comment>how often a fault repeats</comment>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>for %1 every %2</source>
        <comment>how a fault repeats</comment>
        <translation>alle %2 für %1</translation>
    </message>
    <message>
        <source>%1, %2 times</source>
        <comment>every 1 s, 3 times</comment>
        <translation>%1, %2-mal</translation>
    </message>
    <message>
        <source>after its term or vote is durable, before it replies</source>
        <translation>sobald Term oder Stimme persistent ist, vor der Antwort</translation>
    </message>
    <message>
        <source>when only some of its entries are durable</source>
        <translation>wenn erst ein Teil seiner Einträge persistent ist</translation>
    </message>
    <message>
        <source>after its entries are durable, before it replies</source>
        <translation>sobald seine Einträge persistent sind, vor der Antwort</translation>
    </message>
    <message>
        <source>after its snapshot is durable</source>
        <translation>sobald sein Snapshot persistent ist</translation>
    </message>
    <message>
        <source>after it installs a snapshot</source>
        <translation>sobald er einen Snapshot installiert hat</translation>
    </message>
    <message>
        <source>all packets dropped %1</source>
        <translation>alle Pakete %1 verworfen</translation>
    </message>
    <message>
        <source>%1% packet loss %2</source>
        <translation>%1 % Paketverlust %2</translation>
    </message>
    <message>
        <source>%1 delay %2</source>
        <translation>%1 Verzögerung %2</translation>
    </message>
    <message>
        <source>%1 delay plus an average of %2 jitter %3</source>
        <translation>%1 Verzögerung plus im Mittel %2 Jitter %3</translation>
    </message>
    <message>
        <source>%1% of packets duplicated %2</source>
        <translation>%1 % der Pakete %2 dupliziert</translation>
    </message>
    <message>
        <source>the disk of %1 takes %2 per write</source>
        <translation>die Platte von %1 braucht %2 pro Schreibvorgang</translation>
    </message>
    <message>
        <source>%1 extra delay %2</source>
        <translation>%1 Zusatzverzögerung %2</translation>
    </message>
    <message>
        <source>%1% of packets reordered %2</source>
        <translation>%1 % der Pakete %2 umgeordnet</translation>
    </message>
    <message>
        <source>a limit of %1 packets per second %2</source>
        <translation>höchstens %1 Pakete pro Sekunde %2</translation>
    </message>
    <message>
        <source>%1% of packets corrupted %2</source>
        <translation>%1 % der Pakete %2 beschädigt</translation>
    </message>
    <message>
        <source>%1 takes %2 to handle each input</source>
        <translation>%1 braucht %2 pro Eingabe</translation>
    </message>
    <message>
        <source>the clock of %1 runs at %2% speed</source>
        <translation>die Uhr von %1 läuft mit %2 % Tempo</translation>
    </message>
    <message>
        <source>the clock of %1 is %2 behind</source>
        <translation>die Uhr von %1 geht %2 nach</translation>
    </message>
    <message>
        <source>the clock of %1 is %2 ahead</source>
        <translation>die Uhr von %1 geht %2 vor</translation>
    </message>
    <message>
        <source>the election timer of %1 is held</source>
        <translation>der Wahl-Timer von %1 ist angehalten</translation>
    </message>
    <message>
        <source>the disk of %1 is stalled</source>
        <translation>die Platte von %1 ist blockiert</translation>
    </message>
    <message>
        <source>%1 loses non-durable writes in a crash</source>
        <translation>%1 verliert bei Absturz noch nicht persistente Daten</translation>
    </message>
    <message>
        <source>%1 keeps only part of a write in a crash</source>
        <translation>%1 behält bei Absturz nur einen Teil eines Schreibvorgangs</translation>
    </message>
    <message>
        <source>the disk of %1 is full</source>
        <translation>die Platte von %1 ist voll</translation>
    </message>
    <message>
        <source>the disk of %1 has I/O errors</source>
        <translation>die Platte von %1 hat E/A-Fehler</translation>
    </message>
    <message>
        <source>the disk of %1 reports writes as durable %2 too early</source>
        <translation>die Platte von %1 meldet Daten %2 zu früh als persistent</translation>
    </message>
    <message>
        <source>the disk of %1 was wiped</source>
        <translation>die Platte von %1 wurde gelöscht</translation>
    </message>
    <message numerus="yes">
        <source>the disk of %1 was rolled back by %n write(s)</source>
        <translation>
            <numerusform>die Platte von %1 wurde um %n Schreibvorgang zurückgesetzt</numerusform>
            <numerusform>die Platte von %1 wurde um %n Schreibvorgänge zurückgesetzt</numerusform>
        </translation>
    </message>
    <message>
        <source>the disk of %1 is corrupt</source>
        <translation>die Platte von %1 ist beschädigt</translation>
    </message>
    <message>
        <source>drop all packets %1</source>
        <comment>you …</comment>
        <translation>verwerfen alle Pakete %1</translation>
    </message>
    <message>
        <source>hold all packets %1</source>
        <comment>you …</comment>
        <translation>halten alle Pakete %1 zurück</translation>
    </message>
    <message>
        <source>partition the cluster: %1</source>
        <comment>you …</comment>
        <translation>partitionieren den Cluster: %1</translation>
    </message>
    <message>
        <source>drop %1% of packets %2</source>
        <comment>you …</comment>
        <translation>verwerfen %1 % der Pakete %2</translation>
    </message>
    <message>
        <source>set the delay to %1 %2</source>
        <comment>you …</comment>
        <translation>setzen %2 die Verzögerung auf %1</translation>
    </message>
    <message>
        <source>set the delay to %1 plus an average of %2 jitter %3</source>
        <comment>you …</comment>
        <translation>setzen %3 die Verzögerung auf %1 plus im Mittel %2 Jitter</translation>
    </message>
    <message>
        <source>duplicate %1% of packets %2</source>
        <comment>you …</comment>
        <translation>duplizieren %1 % der Pakete %2</translation>
    </message>
    <message>
        <source>slow the disk of %1 to %2 per write</source>
        <comment>you …</comment>
        <translation>verlangsamen die Platte von %1 auf %2 pro Schreibvorgang</translation>
    </message>
    <message>
        <source>drop packets in bursts %1</source>
        <comment>you …</comment>
        <translation>verwerfen Pakete %1 in Bursts</translation>
    </message>
    <message>
        <source>reorder %1% of packets %2</source>
        <comment>you …</comment>
        <translation>ordnen %1 % der Pakete %2 um</translation>
    </message>
    <message>
        <source>set a limit of %1 packets per second %2</source>
        <comment>you …</comment>
        <translation>erlauben %2 höchstens %1 Pakete pro Sekunde</translation>
    </message>
    <message>
        <source>corrupt %1% of packets %2</source>
        <comment>you …</comment>
        <translation>beschädigen %1 % der Pakete %2</translation>
    </message>
    <message>
        <source>set %1 to crash %2</source>
        <comment>you …</comment>
        <translation>lassen %1 abstürzen, %2</translation>
    </message>
    <message>
        <source>slow %1 to %2 per input</source>
        <comment>you …</comment>
        <translation>verlangsamen %1 auf %2 pro Eingabe</translation>
    </message>
    <message>
        <source>run the clock of %1 at %2% speed</source>
        <comment>you …</comment>
        <translation>lassen die Uhr von %1 mit %2 % Tempo laufen</translation>
    </message>
    <message>
        <source>set the clock of %1 ahead by %2</source>
        <comment>you …</comment>
        <translation>stellen die Uhr von %1 um %2 vor</translation>
    </message>
    <message>
        <source>make %1 lose non-durable writes in a crash</source>
        <comment>you …</comment>
        <translation>lassen %1 bei Absturz noch nicht persistente Daten verlieren</translation>
    </message>
    <message>
        <source>make %1 keep only part of a write in a crash</source>
        <comment>you …</comment>
        <translation>lassen %1 bei Absturz nur einen Teil eines Schreibvorgangs behalten</translation>
    </message>
    <message>
        <source>make the disk of %1 lie about fsync</source>
        <comment>you …</comment>
        <translation>lassen die Platte von %1 bei fsync lügen</translation>
    </message>
    <message>
        <source>corrupt the disk of %1</source>
        <comment>you …</comment>
        <translation>beschädigen die Platte von %1</translation>
    </message>
    <message>
        <source>restore traffic %1</source>
        <comment>you …</comment>
        <translation>stellen den Verkehr %1 wieder her</translation>
    </message>
    <message>
        <source>restore %1 → %2</source>
        <comment>you …; links from … to …</comment>
        <translation>stellen %1 → %2 wieder her</translation>
    </message>
    <message>
        <source>release the packets held %1</source>
        <comment>you …; on links</comment>
        <translation>geben die %1 zurückgehaltenen Pakete frei</translation>
    </message>
    <message>
        <source>reconnect %1</source>
        <comment>you …</comment>
        <translation>verbinden %1 wieder</translation>
    </message>
    <message>
        <source>heal a fault (%1)</source>
        <comment>you …; a fault as it was</comment>
        <translation>beheben eine Störung (%1)</translation>
    </message>
    <message>
        <source>vote denied</source>
        <translation>Stimme verweigert</translation>
    </message>
    <message>
        <source>pre-vote denied</source>
        <translation>Pre-Vote verweigert</translation>
    </message>
    <message>
        <source>reply to a forwarded request</source>
        <translation>Antwort auf weitergeleitete Anfrage</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4) · leadership transfer</source>
        <translation>%1 · Term %2 · letzter Eintrag %3 (Term %4) · Leader-Übergabe</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4)</source>
        <translation>%1 · Term %2 · letzter Eintrag %3 (Term %4)</translation>
    </message>
    <message>
        <source>%1 · term %2 · after index %3 (term %4) · commit %5</source>
        <translation>%1 · Term %2 · nach Index %3 (Term %4) · Commit %5</translation>
    </message>
    <message>
        <source>%1 · term %2 · 1 entry after index %3 (term %4) · commit %5</source>
        <translation>%1 · Term %2 · 1 Eintrag nach Index %3 (Term %4) · Commit %5</translation>
    </message>
    <message numerus="yes">
        <source>%1 · term %2 · %n entries after index %3 (term %4) · commit %5</source>
        <translation>
            <numerusform>%1 · Term %2 · %n Eintrag nach Index %3 (Term %4) · Commit %5</numerusform>
            <numerusform>%1 · Term %2 · %n Einträge nach Index %3 (Term %4) · Commit %5</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · term %2 · matches up to index %3</source>
        <translation>%1 · Term %2 · passt bis Index %3</translation>
    </message>
    <message>
        <source>%1 · term %2 · no match at index %3, try %4</source>
        <translation>%1 · Term %2 · passt nicht bei Index %3, Vorschlag: %4</translation>
    </message>
    <message>
        <source>%1 · term %2 · up to index %3 (term %4) · bytes %5 to %6 of %7</source>
        <translation>%1 · Term %2 · bis Index %3 (Term %4) · Bytes %5 bis %6 von %7</translation>
    </message>
    <message>
        <source>%1 · term %2 · snapshot up to index %3 · %4 received</source>
        <translation>%1 · Term %2 · Snapshot bis Index %3 · %4 empfangen</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4) · start an election now</source>
        <translation>%1 · Term %2 · letzter Eintrag %3 (Term %4) · sofort Wahl starten</translation>
    </message>
    <message>
        <source>%1 · session</source>
        <translation>%1 · Sitzung</translation>
    </message>
    <message>
        <source>%1 · accepted at index %2</source>
        <translation>%1 · angenommen bei Index %2</translation>
    </message>
    <message>
        <source>%1 · rejected</source>
        <translation>%1 · abgelehnt</translation>
    </message>
    <message>
        <source>the link was cut while the packet was in flight</source>
        <translation>die Verbindung wurde getrennt, als das Paket unterwegs war</translation>
    </message>
    <message>
        <source>a packet rule dropped it</source>
        <translation>von einer Paketregel verworfen</translation>
    </message>
    <message>
        <source>it was corrupted and failed its checksum</source>
        <translation>beschädigt, die Prüfsumme war falsch</translation>
    </message>
    <message>
        <source>the link&apos;s queue was full</source>
        <translation>die Warteschlange der Verbindung war voll</translation>
    </message>
    <message>
        <source>the receiver was down</source>
        <translation>der Empfänger war ausgefallen</translation>
    </message>
    <message>
        <source>the paused receiver&apos;s inbox was full</source>
        <translation>der Eingang des angehaltenen Empfängers war voll</translation>
    </message>
    <message>
        <source>it was sent before the receiver&apos;s disk was replaced</source>
        <translation>gesendet, bevor die Platte des Empfängers ersetzt wurde</translation>
    </message>
    <message>
        <source>it was too large for a datagram</source>
        <translation>zu groß für ein Datagramm</translation>
    </message>
    <message>
        <source>it was malformed or from another cluster</source>
        <translation>fehlerhaft oder aus einem anderen Cluster</translation>
    </message>
    <message>
        <source>it was dropped manually</source>
        <translation>manuell verworfen</translation>
    </message>
    <message>
        <source>CheckQuorum timer</source>
        <translation>CheckQuorum-Timer</translation>
    </message>
    <message>
        <source>old voters %1; new voters %2</source>
        <translation>alte Voter %1; neue Voter %2</translation>
    </message>
    <message>
        <source>old voters %1; new voters %2; learners %3</source>
        <translation>alte Voter %1; neue Voter %2; Learner %3</translation>
    </message>
    <message>
        <source>no members</source>
        <translation>keine Mitglieder</translation>
    </message>
    <message>
        <source>voters %1</source>
        <translation>Voter %1</translation>
    </message>
    <message>
        <source>voters %1; learners %2</source>
        <translation>Voter %1; Learner %2</translation>
    </message>
    <message>
        <source>Election Safety (at most one leader per term)</source>
        <translation>Election Safety (höchstens ein Leader pro Term)</translation>
    </message>
    <message>
        <source>one vote per term</source>
        <translation>eine Stimme pro Term</translation>
    </message>
    <message>
        <source>votes go only to up-to-date logs</source>
        <translation>Stimmen nur für aktuelle Logs</translation>
    </message>
    <message>
        <source>terms never decrease</source>
        <translation>Terms sinken nie</translation>
    </message>
    <message>
        <source>Leader Append-Only (a leader never overwrites its log)</source>
        <translation>Leader Append-Only (ein Leader überschreibt sein Log nie)</translation>
    </message>
    <message>
        <source>Log Matching (logs with the same term at an index match up to that index)</source>
        <translation>Log Matching (Logs mit gleichem Term an einem Index sind bis dorthin gleich)</translation>
    </message>
    <message>
        <source>State Machine Safety (one committed entry per index)</source>
        <translation>State Machine Safety (ein committeter Eintrag pro Index)</translation>
    </message>
    <message>
        <source>Leader Completeness (a new leader has all committed entries)</source>
        <translation>Leader Completeness (ein neuer Leader hat alle committeten Einträge)</translation>
    </message>
    <message>
        <source>a leader counts replicas only for current-term entries</source>
        <translation>ein Leader zählt Replikate nur für Einträge des aktuellen Terms</translation>
    </message>
    <message>
        <source>committed entries are durable on a majority</source>
        <translation>committete Einträge sind auf einer Mehrheit persistent</translation>
    </message>
    <message>
        <source>the commit index never decreases</source>
        <translation>der Commit-Index sinkt nie</translation>
    </message>
    <message>
        <source>a follower stores every entry up to its matchIndex</source>
        <translation>ein Follower hat alle Einträge bis zu seinem matchIndex</translation>
    </message>
    <message>
        <source>all nodes apply the same entries, once and in order</source>
        <translation>alle Knoten wenden dieselben Einträge an, einmal und der Reihe nach</translation>
    </message>
    <message>
        <source>acknowledged writes are never lost</source>
        <translation>bestätigte Schreibzugriffe gehen nie verloren</translation>
    </message>
    <message>
        <source>a request takes effect at most once</source>
        <translation>eine Anfrage wirkt höchstens einmal</translation>
    </message>
    <message>
        <source>every packet is accounted for</source>
        <translation>der Verbleib jedes Pakets ist bekannt</translation>
    </message>
    <message>
        <source>a read sees every write acknowledged before it</source>
        <translation>ein Lesezugriff sieht alle zuvor bestätigten Schreibzugriffe</translation>
    </message>
    <message>
        <source>no other leader is elected during a lease</source>
        <translation>während einer Lease wird kein anderer Leader gewählt</translation>
    </message>
    <message>
        <source>a snapshot matches the entries that it replaces</source>
        <translation>ein Snapshot entspricht den Einträgen, die er ersetzt</translation>
    </message>
    <message>
        <source>membership changes one step at a time</source>
        <translation>die Konfiguration ändert sich schrittweise</translation>
    </message>
    <message>
        <source>client operations are linearizable</source>
        <translation>Client-Operationen sind linearisierbar</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>No-op</translation>
    </message>
    <message>
        <source>a configuration with %1</source>
        <translation>eine Konfiguration (%1)</translation>
    </message>
    <message>
        <source>a session entry for “%1”</source>
        <translation>Sitzungseintrag für „%1“</translation>
    </message>
    <message>
        <source>its election timer was triggered manually</source>
        <translation>sein Wahl-Timer wurde manuell ausgelöst</translation>
    </message>
    <message>
        <source>appears; its earlier state is unknown</source>
        <translation>erscheint; sein früherer Zustand ist unbekannt</translation>
    </message>
    <message>
        <source>starts with an empty disk</source>
        <translation>startet mit leerer Platte</translation>
    </message>
    <message>
        <source>restarts from its disk: term %1, no vote, log up to index %2</source>
        <translation>startet von seiner Platte neu: Term %1, keine Stimme, Log bis Index %2</translation>
    </message>
    <message>
        <source>restarts from its disk: term %1, voted for %2, log up to index %3</source>
        <translation>startet von seiner Platte neu: Term %1, Stimme für %2, Log bis Index %3</translation>
    </message>
    <message>
        <source>loads entry %1 from its disk: %2</source>
        <translation>lädt Eintrag %1 von seiner Platte: %2</translation>
    </message>
    <message numerus="yes">
        <source>loads a snapshot from its disk: %n keys, up to index %1</source>
        <translation>
            <numerusform>lädt einen Snapshot von seiner Platte: %n Schlüssel, bis Index %1</numerusform>
            <numerusform>lädt einen Snapshot von seiner Platte: %n Schlüssel, bis Index %1</numerusform>
        </translation>
    </message>
    <message>
        <source>stops: %1. Its volatile state is lost</source>
        <translation>stoppt: %1. Sein flüchtiger Zustand geht verloren</translation>
    </message>
    <message>
        <source>is paused; incoming packets wait in its inbox</source>
        <translation>ist angehalten; Pakete warten in seinem Eingang</translation>
    </message>
    <message>
        <source>resumes and processes its inbox</source>
        <translation>läuft weiter und arbeitet seinen Eingang ab</translation>
    </message>
    <message>
        <source>sets its %1 to expire in %2</source>
        <translation>stellt seinen %1 auf %2</translation>
    </message>
    <message>
        <source>picks a random election timeout of %2 (draw %1)</source>
        <translation>zieht einen zufälligen Wahl-Timeout von %2 (Ziehung %1)</translation>
    </message>
    <message>
        <source>reaches its election timeout</source>
        <translation>erreicht seinen Wahl-Timeout</translation>
    </message>
    <message>
        <source>reaches the end of its heartbeat interval</source>
        <translation>erreicht das Ende seines Heartbeat-Intervalls</translation>
    </message>
    <message>
        <source>checks whether a majority has replied within the election timeout</source>
        <translation>prüft, ob innerhalb des Wahl-Timeouts eine Mehrheit geantwortet hat</translation>
    </message>
    <message>
        <source>times out waiting for the leadership transfer</source>
        <translation>erreicht den Timeout der Leader-Übergabe</translation>
    </message>
    <message>
        <source>checks for overdue client requests</source>
        <translation>prüft auf überfällige Client-Anfragen</translation>
    </message>
    <message>
        <source>requests pre-votes for term %1: %2</source>
        <translation>bittet um Pre-Votes für Term %1: %2</translation>
    </message>
    <message>
        <source>becomes leader of term %1: %2</source>
        <translation>wird Leader von Term %1: %2</translation>
    </message>
    <message>
        <source>steps down: %1</source>
        <translation>tritt zurück: %1</translation>
    </message>
    <message>
        <source>becomes a follower in term %1: %2</source>
        <translation>wird Follower in Term %1: %2</translation>
    </message>
    <message>
        <source>becomes a learner in term %1: %2</source>
        <translation>wird Learner in Term %1: %2</translation>
    </message>
    <message>
        <source>grants itself a pre-vote for term %1</source>
        <translation>gibt sich selbst ein Pre-Vote für Term %1</translation>
    </message>
    <message>
        <source>grants %1 a pre-vote for term %2: %3</source>
        <translation>gibt %1 ein Pre-Vote für Term %2: %3</translation>
    </message>
    <message>
        <source>denies %1 a pre-vote for term %2: %3</source>
        <translation>verweigert %1 das Pre-Vote für Term %2: %3</translation>
    </message>
    <message>
        <source>denies %1 its vote in term %2: %3</source>
        <translation>verweigert %1 die Stimme in Term %2: %3</translation>
    </message>
    <message>
        <source>held for up to %1 so that other packets overtake it: %2</source>
        <translation>bis zu %1 zurückgehalten, damit andere Pakete überholen: %2</translation>
    </message>
    <message>
        <source>held: %1</source>
        <translation>zurückgehalten: %1</translation>
    </message>
    <message>
        <source>waiting in the inbox of a paused node: %1</source>
        <translation>wartet im Eingang eines angehaltenen Knotens: %1</translation>
    </message>
    <message>
        <source>due in %1: %2</source>
        <translation>Ankunft in %1: %2</translation>
    </message>
    <message>
        <source>in flight: %1</source>
        <translation>unterwegs: %1</translation>
    </message>
    <message>
        <source>delivered: %1</source>
        <translation>zugestellt: %1</translation>
    </message>
    <message>
        <source>is sent an old packet again: %1</source>
        <translation>bekommt ein altes Paket erneut gesendet: %1</translation>
    </message>
    <message>
        <source>is sent a duplicate: %1</source>
        <translation>bekommt ein Duplikat gesendet: %1</translation>
    </message>
    <message>
        <source>appends entry %1 (term %2): %3</source>
        <translation>hängt Eintrag %1 (Term %2) an: %3</translation>
    </message>
    <message>
        <source>truncates its log from index %1: %2</source>
        <translation>kürzt sein Log ab Index %1: %2</translation>
    </message>
    <message>
        <source>writes to its disk: term %1, log up to index %2</source>
        <translation>schreibt auf seine Platte: Term %1, Log bis Index %2</translation>
    </message>
    <message>
        <source>learns that write %1 is durable</source>
        <translation>erfährt, dass Schreibvorgang %1 persistent ist</translation>
    </message>
    <message>
        <source>has not yet learned that write %1 is durable</source>
        <translation>weiß noch nicht, dass Schreibvorgang %1 persistent ist</translation>
    </message>
    <message>
        <source>gets a disk error: %1</source>
        <translation>erhält einen Plattenfehler: %1</translation>
    </message>
    <message>
        <source>loses the writes that were not yet durable: its disk has term %1, log up to index %2</source>
        <translation>verliert noch nicht persistente Daten: auf der Platte stehen Term %1 und das Log bis Index %2</translation>
    </message>
    <message>
        <source>keeps only part of an interrupted write: its disk has term %1, log up to index %2</source>
        <translation>behält nur einen Teil eines unterbrochenen Schreibvorgangs: auf der Platte stehen Term %1 und das Log bis Index %2</translation>
    </message>
    <message>
        <source>loses writes that were reported as durable: its disk has term %1, log up to index %2</source>
        <translation>verliert als persistent gemeldete Daten: auf der Platte stehen Term %1 und das Log bis Index %2</translation>
    </message>
    <message>
        <source>now has an empty disk</source>
        <translation>hat jetzt eine leere Platte</translation>
    </message>
    <message>
        <source>now has a corrupt disk</source>
        <translation>hat jetzt eine beschädigte Platte</translation>
    </message>
    <message>
        <source>has its disk rolled back to term %1, log up to index %2</source>
        <translation>hat jetzt eine zurückgesetzte Platte: Term %1, Log bis Index %2</translation>
    </message>
    <message>
        <source>probes the log of %1: matchIndex %2, nextIndex %3</source>
        <translation>sondiert das Log von %1: matchIndex %2, nextIndex %3</translation>
    </message>
    <message>
        <source>replicates to %1: matchIndex %2, nextIndex %3</source>
        <translation>repliziert an %1: matchIndex %2, nextIndex %3</translation>
    </message>
    <message>
        <source>sends its snapshot to %1: matchIndex %2</source>
        <translation>sendet seinen Snapshot an %1: matchIndex %2</translation>
    </message>
    <message>
        <source>entry %4 is from the current term and is stored on %1 (replicas: %2, needed: %3)</source>
        <translation>Eintrag %4 stammt aus dem aktuellen Term und liegt auf %1 (Replikate: %2, nötig: %3)</translation>
    </message>
    <message>
        <source>entry %4 is stored on %1 (replicas: %2, needed: %3). It is from term %5, not the current term %6, but the rule “%7” is off</source>
        <translation>Eintrag %4 liegt auf %1 (Replikate: %2, nötig: %3). Er stammt aus Term %5 statt aus dem aktuellen Term %6, aber die Regel „%7“ ist aus</translation>
    </message>
    <message>
        <source>you</source>
        <comment>a client in quotes: “replies to …”, “receives a request from …”</comment>
        <translation>Ihnen</translation>
    </message>
    <message>
        <source>skips entry %1: the session has already executed this request</source>
        <translation>überspringt Eintrag %1: die Sitzung hat diese Anfrage schon ausgeführt</translation>
    </message>
    <message>
        <source>has no configuration yet and waits for a leader</source>
        <translation>hat noch keine Konfiguration und wartet auf einen Leader</translation>
    </message>
    <message>
        <source>uses the initial configuration: %1</source>
        <translation>nutzt die Startkonfiguration: %1</translation>
    </message>
    <message>
        <source>uses the configuration in entry %1: %2</source>
        <translation>nutzt die Konfiguration aus Eintrag %1: %2</translation>
    </message>
    <message>
        <source>discards its reply to %1 (%2): %3</source>
        <translation>verwirft seine Antwort an %1 (%2): %3</translation>
    </message>
    <message>
        <source>rejects a message from %1 (%2): %3</source>
        <translation>lehnt eine Nachricht von %1 ab (%2): %3</translation>
    </message>
    <message>
        <source>ignores a message from %1 (%2): %3</source>
        <translation>ignoriert eine Nachricht von %1 (%2): %3</translation>
    </message>
    <message>
        <source>receives a request from “%1”: read entries %2 to %3</source>
        <translation>erhält eine Anfrage von „%1“: Einträge %2 bis %3 lesen</translation>
    </message>
    <message>
        <source>receives a read from “%1”: %2 (%3)</source>
        <translation>erhält eine Leseanfrage von „%1“: %2 (%3)</translation>
    </message>
    <message>
        <source>receives a request from “%1” to open a session</source>
        <translation>erhält eine Anfrage von „%1“: Sitzung öffnen</translation>
    </message>
    <message>
        <source>receives a request from “%1” to open a session (session limit: %2)</source>
        <translation>erhält eine Anfrage von „%1“: Sitzung öffnen (Sitzungslimit: %2)</translation>
    </message>
    <message>
        <source>receives a request from “%1” to close session %2</source>
        <translation>erhält eine Anfrage von „%1“: Sitzung %2 schließen</translation>
    </message>
    <message>
        <source>receives a request from “%1”: append %2</source>
        <translation>erhält eine Anfrage von „%1“: %2 anhängen</translation>
    </message>
    <message>
        <source>receives a request from “%1”: append %2 (session %3, serial number %4)</source>
        <translation>erhält eine Anfrage von „%1“: %2 anhängen (Sitzung %3, Seriennummer %4)</translation>
    </message>
    <message numerus="yes">
        <source>receives a request from “%1”: append %n entries</source>
        <translation>
            <numerusform>erhält eine Anfrage von „%1“: %n Eintrag anhängen</numerusform>
            <numerusform>erhält eine Anfrage von „%1“: %n Einträge anhängen</numerusform>
        </translation>
    </message>
    <message>
        <source>replies to “%1”: %2, as of index %3 (%4)</source>
        <translation>antwortet „%1“: %2, Stand Index %3 (%4)</translation>
    </message>
    <message>
        <source>replies to “%1”: %2, index %3</source>
        <translation>antwortet „%1“: %2, Index %3</translation>
    </message>
    <message>
        <source>replies to “%1”: accepted at index %2</source>
        <translation>antwortet „%1“: angenommen bei Index %2</translation>
    </message>
    <message>
        <source>replies to “%1”: accepted at index %2, result %3</source>
        <translation>antwortet „%1“: angenommen bei Index %2, Ergebnis %3</translation>
    </message>
    <message>
        <source>rejects the request from “%1”: %2</source>
        <translation>lehnt die Anfrage von „%1“ ab: %2</translation>
    </message>
    <message>
        <source>stops waiting for a reply from %1; the outcome is unknown</source>
        <translation>wartet nicht länger auf Antwort von %1; das Ergebnis ist unbekannt</translation>
    </message>
    <message>
        <source>tells “%1” that the outcome is unknown: %2</source>
        <translation>meldet „%1“, dass das Ergebnis unbekannt ist: %2</translation>
    </message>
    <message>
        <source>has its election timer triggered manually</source>
        <translation>erhält einen manuell ausgelösten Wahl-Timeout</translation>
    </message>
    <message>
        <source>has its next election timeout set manually</source>
        <translation>bekommt seinen nächsten Wahl-Timeout vorgegeben</translation>
    </message>
    <message>
        <source>is told to transfer leadership to %1</source>
        <translation>soll die Leader-Rolle an %1 übergeben</translation>
    </message>
    <message>
        <source>is told to transfer leadership to the most up-to-date follower</source>
        <translation>soll die Leader-Rolle an den Follower mit dem aktuellsten Log übergeben</translation>
    </message>
    <message>
        <source>is told to cancel the leadership transfer</source>
        <translation>soll die Leader-Übergabe abbrechen</translation>
    </message>
    <message>
        <source>is told to change the membership by joint consensus: %1</source>
        <translation>soll die Konfiguration per Joint Consensus ändern: %1</translation>
    </message>
    <message>
        <source>is told to make a single-server change: %1</source>
        <translation>soll eine Einzelserver-Änderung vornehmen: %1</translation>
    </message>
    <message>
        <source>is told to cancel the membership change</source>
        <translation>soll die Konfigurationsänderung abbrechen</translation>
    </message>
    <message>
        <source>is told to forget its leader</source>
        <translation>soll seinen Leader vergessen</translation>
    </message>
    <message>
        <source>is added as a new node; it has an empty log and is not a member yet</source>
        <translation>kommt als neuer Knoten hinzu; er hat ein leeres Log und ist noch kein Mitglied</translation>
    </message>
    <message>
        <source>is told to force recovery from its own log: committed entries that it lacks will be lost</source>
        <translation>soll die Wiederherstellung aus seinem Log erzwingen: dort fehlende committete Einträge gehen verloren</translation>
    </message>
    <message>
        <source>goes back to the cluster&apos;s timers and limits</source>
        <translation>nutzt wieder die Timer und Limits des Clusters</translation>
    </message>
    <message>
        <source>gets new timers and limits: election timeout %1 to %2, heartbeat every %3</source>
        <translation>erhält neue Timer und Limits: Wahl-Timeout %1 bis %2, Heartbeat alle %3</translation>
    </message>
    <message>
        <source>receives a command: %1</source>
        <translation>erhält einen Befehl: %1</translation>
    </message>
    <message>
        <source>a fault</source>
        <comment>a fault ends: …</comment>
        <translation>eine Störung</translation>
    </message>
    <message>
        <source>repeats: %1</source>
        <comment>a fault …; what it is</comment>
        <translation>wiederholt sich: %1</translation>
    </message>
    <message>
        <source>reaches its crash point</source>
        <translation>erreicht seinen Absturzpunkt</translation>
    </message>
    <message>
        <source>has lost its disk and gets an empty one</source>
        <translation>hat seine Festplatte verloren und erhält eine leere</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>you cut S1 → S2 (for 200 ms every 1 s)</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>stops repeating: %1</source>
        <comment>a fault …; what it was</comment>
        <translation>wiederholt sich nicht mehr: %1</translation>
    </message>
    <message>
        <source>ends: %1</source>
        <comment>a fault …; what it was</comment>
        <translation>endet: %1</translation>
    </message>
    <message>
        <source>ends</source>
        <comment>a fault …</comment>
        <translation>endet</translation>
    </message>
    <message>
        <source>turn on the rule “%1” for %2</source>
        <translation>schalten die Regel „%1“ für %2 ein</translation>
    </message>
    <message>
        <source>turn off the rule “%1” for %2</source>
        <translation>schalten die Regel „%1“ für %2 aus</translation>
    </message>
    <message>
        <source>cannot vote after losing a disk, so the cluster has stopped. Force recovery (--force-recovery) restarts it, but may lose committed entries</source>
        <translation>– nach Festplattenverlust ohne Stimmrecht, daher steht der Cluster still. „Wiederherstellung erzwingen“ (--force-recovery) bringt ihn in Gang, kann aber committete Einträge kosten</translation>
    </message>
    <message>
        <source>violated a property after one of Raft&apos;s assumptions was broken: %1</source>
        <translation>– Eigenschaft verletzt, nachdem eine Annahme von Raft nicht mehr galt: %1</translation>
    </message>
    <message>
        <source>violated a property: %1</source>
        <translation>– Eigenschaft verletzt: %1</translation>
    </message>
    <message>
        <source>takes a snapshot up to index %1 (term %2, %3): %4</source>
        <translation>erstellt einen Snapshot bis Index %1 (Term %2, %3): %4</translation>
    </message>
    <message>
        <source>starts sending %1 its snapshot up to index %2 (%3): %4</source>
        <translation>beginnt, %1 seinen Snapshot bis Index %2 zu senden (%3): %4</translation>
    </message>
    <message>
        <source>continues sending its snapshot to %3: %1 of %2 done</source>
        <translation>sendet weiter seinen Snapshot an %3: %1 von %2 übertragen</translation>
    </message>
    <message>
        <source>installs a snapshot from %1, replacing its log up to index %2 (term %3, %4)</source>
        <translation>installiert einen Snapshot von %1 und ersetzt sein Log bis Index %2 (Term %3, %4)</translation>
    </message>
    <message>
        <source>compacts its log: the snapshot replaces all entries before index %1</source>
        <translation>kompaktiert sein Log: der Snapshot ersetzt alle Einträge vor Index %1</translation>
    </message>
    <message>
        <source>holds a read lease for the next %1</source>
        <translation>hat für die nächsten %1 eine Lease</translation>
    </message>
    <message>
        <source>gives up its read lease</source>
        <translation>gibt seine Lease auf</translation>
    </message>
    <message>
        <source>starts a leadership transfer to %1 and stops accepting new entries</source>
        <translation>beginnt die Leader-Übergabe an %1 und nimmt keine Einträge mehr an</translation>
    </message>
    <message>
        <source>tells %1 to start an election now: %2</source>
        <translation>fordert %1 auf, sofort eine Wahl zu starten: %2</translation>
    </message>
    <message>
        <source>tells %1 to start an election now</source>
        <translation>fordert %1 auf, sofort eine Wahl zu starten</translation>
    </message>
    <message>
        <source>steps down so that %1 can take over: %2</source>
        <translation>tritt zurück, damit %1 übernehmen kann: %2</translation>
    </message>
    <message>
        <source>cancels the leadership transfer to %1: %2</source>
        <translation>bricht die Leader-Übergabe an %1 ab: %2</translation>
    </message>
    <message>
        <source>rejects the leadership transfer: %1</source>
        <translation>lehnt die Leader-Übergabe ab: %1</translation>
    </message>
    <message>
        <source>lets %1 catch up as a learner before the membership change</source>
        <translation>lässt %1 vor der Konfigurationsänderung als Learner aufholen</translation>
    </message>
    <message>
        <source>starts catch-up round %1 for %2, up to index %3</source>
        <translation>startet Aufholrunde %1 für %2, bis Index %3</translation>
    </message>
    <message>
        <source>sees that %1 has caught up: %2</source>
        <translation>sieht, dass %1 aufgeholt hat: %2</translation>
    </message>
    <message>
        <source>enters joint consensus with entry %1: decisions now need majorities of both the old and the new voters</source>
        <translation>beginnt mit Eintrag %1 den Joint Consensus: Entscheidungen brauchen nun je eine Mehrheit der alten und der neuen Voter</translation>
    </message>
    <message>
        <source>changes the membership in one step with entry %1</source>
        <translation>ändert mit Eintrag %1 die Konfiguration in einem Schritt</translation>
    </message>
    <message>
        <source>leaves joint consensus with entry %1: only the new voters count from now on</source>
        <translation>beendet mit Eintrag %1 den Joint Consensus: ab jetzt zählen nur die neuen Voter</translation>
    </message>
    <message>
        <source>completes the membership change: entry %1 is committed</source>
        <translation>schließt die Konfigurationsänderung ab: Eintrag %1 ist committet</translation>
    </message>
    <message>
        <source>cancels the membership change: %1</source>
        <translation>bricht die Konfigurationsänderung ab: %1</translation>
    </message>
    <message>
        <source>rejects the membership change: %1</source>
        <translation>lehnt die Konfigurationsänderung ab: %1</translation>
    </message>
    <message>
        <source>unrecognized message · %1</source>
        <translation>nicht erkannte Nachricht · %1</translation>
    </message>
    <message>
        <source>%1 · term %2 · up to index %3 (term %4)</source>
        <translation>%1 · Term %2 · bis Index %3 (Term %4)</translation>
    </message>
    <message>
        <source>%1 · accepted</source>
        <translation>%1 · angenommen</translation>
    </message>
    <message>
        <source>restarts; its disk is not visible</source>
        <translation>startet neu; seine Festplatte ist nicht einsehbar</translation>
    </message>
    <message>
        <source>is now in term %1</source>
        <translation>ist jetzt in Term %1</translation>
    </message>
    <message>
        <source>truncates its log from index %1</source>
        <translation>kürzt sein Log ab Index %1</translation>
    </message>
    <message>
        <source>commits up to index %1</source>
        <translation>committet bis Index %1</translation>
    </message>
    <message>
        <source>installs a snapshot from %1, up to index %2</source>
        <translation>installiert einen Snapshot von %1 bis Index %2</translation>
    </message>
    <message>
        <source>grants %1 a pre-vote</source>
        <translation>gibt %1 ein Pre-Vote</translation>
    </message>
    <message>
        <source>denies %1 a pre-vote</source>
        <translation>verweigert %1 das Pre-Vote</translation>
    </message>
    <message>
        <source>denies %1 its vote</source>
        <translation>verweigert %1 die Stimme</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>stimmt für %1</translation>
    </message>
    <message>
        <source>votes for %1 in term %2</source>
        <translation>stimmt in Term %2 für %1</translation>
    </message>
    <message>
        <source>starts an election</source>
        <translation>startet eine Wahl</translation>
    </message>
    <message>
        <source>starts an election for term %1</source>
        <translation>startet eine Wahl für Term %1</translation>
    </message>
    <message>
        <source>becomes leader of an unknown term</source>
        <translation>wird Leader eines unbekannten Terms</translation>
    </message>
    <message>
        <source>becomes leader of term %1</source>
        <translation>wird Leader von Term %1</translation>
    </message>
    <message>
        <source>requests pre-votes</source>
        <translation>bittet um Pre-Votes</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>tritt zurück</translation>
    </message>
    <message>
        <source>becomes a follower</source>
        <translation>wird Follower</translation>
    </message>
    <message>
        <source>becomes a learner</source>
        <translation>wird Learner</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>receives a read from “%1”: %2</source>
        <translation>erhält einen Lesezugriff von „%1“: %2</translation>
    </message>
    <message>
        <source>replies to “%1”: %2</source>
        <translation>antwortet „%1“: %2</translation>
    </message>
    <message>
        <source>the test</source>
        <translation>der Test</translation>
    </message>
    <message>
        <source>injects a fault: %1</source>
        <comment>the test …</comment>
        <translation>löst eine Störung aus: %1</translation>
    </message>
    <message>
        <source>packet loss</source>
        <translation>Paketverlust</translation>
    </message>
    <message>
        <source>steps happen in the required order, such as persisting before sending</source>
        <translation>Schritte erfolgen in der nötigen Reihenfolge, etwa Persistieren vor dem Senden</translation>
    </message>
    <message>
        <source>knows of the commit up to index %1</source>
        <translation>weiß vom Commit bis Index %1</translation>
    </message>
    <message>
        <source>accepts %1 in Start(): index %2, term %3</source>
        <translation>nimmt %1 in Start() an: Index %2, Term %3</translation>
    </message>
    <message>
        <source>refuses %1 in Start()</source>
        <translation>lehnt %1 in Start() ab</translation>
    </message>
    <message>
        <source>reports in GetState() that it leads term %1</source>
        <translation>meldet in GetState(), dass er Leader von Term %1 ist</translation>
    </message>
    <message>
        <source>reports in GetState() that it is in term %1 and does not lead</source>
        <translation>meldet in GetState(), dass er in Term %1 und kein Leader ist</translation>
    </message>
    <message>
        <source>applies %1 at index %2</source>
        <translation>wendet %1 bei Index %2 an</translation>
    </message>
    <message>
        <source>applies a snapshot up to index %1</source>
        <translation>wendet einen Snapshot bis Index %1 an</translation>
    </message>
    <message>
        <source>is given a snapshot up to index %1</source>
        <translation>erhält einen Snapshot bis Index %1</translation>
    </message>
    <message>
        <source>persists %1: %2</source>
        <translation>persistiert %1: %2</translation>
    </message>
    <message>
        <source>reads back %1: %2</source>
        <translation>liest %1 wieder ein: %2</translation>
    </message>
    <message>
        <source>holds a lock and is blocked at %1 (%2)</source>
        <translation>hält eine Sperre und ist bei %1 blockiert (%2)</translation>
    </message>
    <message>
        <source>waits at %1 (%2)</source>
        <translation>wartet bei %1 (%2)</translation>
    </message>
    <message>
        <source>can leave %1 without unlocking</source>
        <translation>kann %1 verlassen, ohne die Sperre freizugeben</translation>
    </message>
    <message>
        <source>the exam stages %1</source>
        <translation>die Prüfung stellt %1 nach</translation>
    </message>
    <message>
        <source>the test passes</source>
        <translation>der Test ist bestanden</translation>
    </message>
    <message>
        <source>the test fails</source>
        <translation>der Test schlägt fehl</translation>
    </message>
    <message>
        <source>the test fails: %1</source>
        <translation>der Test schlägt fehl: %1</translation>
    </message>
    <message>
        <source>the program panics at %1: %2</source>
        <translation>das Programm bricht bei %1 mit einer Panic ab: %2</translation>
    </message>
    <message>
        <source>Go reports a data race between %1 and %2</source>
        <translation>Go meldet ein Data Race zwischen %1 und %2</translation>
    </message>
    <message>
        <source>the machine did not run the test for %1</source>
        <translation>der Rechner hat den Test %1 lang nicht ausgeführt</translation>
    </message>
    <message>
        <source>tester:</source>
        <translation>Tester:</translation>
    </message>
    <message>
        <source>heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>%1 replies</source>
        <comment>a message type</comment>
        <translation>%1-Antworten</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <comment>a message type</comment>
        <translation>%1-Nachrichten</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <comment>packets, nodes</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>packets, nodes</comment>
        <translation>%1 an %2</translation>
    </message>
    <message>
        <source>%1 (only the next one)</source>
        <translation>%1 (nur einmal)</translation>
    </message>
    <message>
        <source>%1 (only the next %2)</source>
        <translation>%1 (nur die nächsten %2)</translation>
    </message>
    <message>
        <source>a packet rule that drops %1</source>
        <translation>eine Paketregel, die %1 verwirft</translation>
    </message>
    <message>
        <source>a packet rule that delays %1 by %2</source>
        <translation>eine Paketregel, die %1 um %2 verzögert</translation>
    </message>
    <message>
        <source>a packet rule that duplicates %1</source>
        <translation>eine Paketregel, die %1 dupliziert</translation>
    </message>
    <message>
        <source>a packet rule that corrupts %1</source>
        <translation>eine Paketregel, die %1 beschädigt</translation>
    </message>
    <message>
        <source>a packet rule that reorders %1</source>
        <translation>eine Paketregel, die %1 umordnet</translation>
    </message>
    <message>
        <source>a packet rule that holds %1</source>
        <translation>eine Paketregel, die %1 zurückhält</translation>
    </message>
    <message>
        <source>add %1</source>
        <comment>you …; a packet rule that …</comment>
        <translation>ergänzen %1</translation>
    </message>
</context>
<context>
    <name>ui::NewClusterDialog</name>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Teaching: slow enough to watch</source>
        <translation>Lehre: langsam genug zum Zusehen</translation>
    </message>
    <message>
        <source>Fast local network</source>
        <translation>Schnelles lokales Netz</translation>
    </message>
    <message>
        <source>Across continents</source>
        <translation>Über Kontinente</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>to</source>
        <comment>from … to …</comment>
        <translation>bis</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Wählen…</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>Jitter ±</source>
        <translation>Jitter ±</translation>
    </message>
    <message>
        <source>Disk latency</source>
        <translation>Plattenlatenz</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Directory for the disks</source>
        <translation>Ordner für die Platten</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>Labor</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>Modus</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>Timing</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>Heartbeat-Intervall</translation>
    </message>
    <message>
        <source>Link delay</source>
        <translation>Netzlatenz</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Limits</translation>
    </message>
    <message>
        <source>Virtual time and simulated disks, at any speed. The same seed gives the same run.</source>
        <translation>Virtuelle Zeit und simulierte Festplatten, beliebig schnell. Derselbe Seed ergibt denselben Lauf.</translation>
    </message>
    <message>
        <source>Real UDP sockets, real disks and the system clock.</source>
        <translation>Echte UDP-Sockets, echte Festplatten und die Systemuhr.</translation>
    </message>
    <message>
        <source>Pick a random seed</source>
        <translation>Zufälligen Seed wählen</translation>
    </message>
    <message>
        <source>Store disks in</source>
        <translation>Platten ablegen in</translation>
    </message>
    <message>
        <source>Choose individual rules</source>
        <translation>Einzelne Regeln wählen</translation>
    </message>
    <message>
        <source>Choose limits for flow control and snapshots</source>
        <translation>Limits für Flusskontrolle und Snapshots wählen</translation>
    </message>
    <message>
        <source>Minimum election timeout</source>
        <translation>Minimaler Wahl-Timeout</translation>
    </message>
    <message>
        <source>Maximum election timeout</source>
        <translation>Maximaler Wahl-Timeout</translation>
    </message>
    <message>
        <source>The maximum election timeout must not be less than the minimum.</source>
        <translation>Der maximale Wahl-Timeout darf nicht unter dem minimalen liegen.</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout.</source>
        <translation>Das Heartbeat-Intervall muss kürzer als der minimale Wahl-Timeout sein.</translation>
    </message>
    <message>
        <source>The seed must be a whole number up to 9007199254740991.</source>
        <translation>Der Seed muss eine ganze Zahl bis 9007199254740991 sein.</translation>
    </message>
    <message>
        <source>Choose a directory for the disks, or clear “Store disks in”.</source>
        <translation>Wählen Sie einen Ordner oder deaktivieren Sie „Platten ablegen in“.</translation>
    </message>
    <message>
        <source>The link delay is long for this election timeout. The cluster stays safe, but it may struggle to keep a leader.</source>
        <translation>Die Netzlatenz ist für diesen Wahl-Timeout hoch. Der Cluster bleibt sicher, verliert aber womöglich oft den Leader.</translation>
    </message>
    <message>
        <source>With a fixed election timeout, nodes time out together, so split votes are likely.</source>
        <translation>Bei festem Wahl-Timeout laufen die Timer gleichzeitig ab; Patts sind wahrscheinlich.</translation>
    </message>
    <message>
        <source>A cluster with an even number of nodes tolerates no more failures than a cluster with one node fewer.</source>
        <translation>Ein Cluster mit gerader Knotenzahl toleriert nicht mehr Ausfälle als der nächstkleinere.</translation>
    </message>
    <message>
        <source>If the directory contains a cluster, that cluster is reopened with its own nodes, settings and data.</source>
        <translation>Enthält der Ordner einen Cluster, wird dieser mit seinen Knoten, Einstellungen und Daten geöffnet.</translation>
    </message>
    <message>
        <source>Defaults</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Angepasst</translation>
    </message>
</context>
<context>
    <name>ui::NodesPlot</name>
    <message>
        <source>Terms</source>
        <translation>Terms</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>Commit-Index</translation>
    </message>
    <message>
        <source>term %1: %2</source>
        <translation>Term %1: %2</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>committet bis %1</translation>
    </message>
    <message>
        <source>Commit lag (entries)</source>
        <translation>Commit-Rückstand (Einträge)</translation>
    </message>
    <message>
        <source>Pending disk writes</source>
        <translation>Offene Schreibvorgänge</translation>
    </message>
    <message>
        <source>one line per node</source>
        <translation>eine Linie pro Knoten</translation>
    </message>
    <message>
        <source>No elections yet.</source>
        <translation>Noch keine Wahlen.</translation>
    </message>
    <message>
        <source>latest term: %1</source>
        <translation>neuester Term: %1</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>Noch nichts committet. Hängen Sie einen Eintrag an.</translation>
    </message>
    <message>
        <source>No node has fallen behind.</source>
        <translation>Kein Knoten ist zurückgefallen.</translation>
    </message>
    <message>
        <source>%1 is behind by %2</source>
        <comment>a node; so many entries</comment>
        <translation>%1 liegt um %2 zurück</translation>
    </message>
    <message>
        <source>no node is behind</source>
        <translation>kein Knoten liegt zurück</translation>
    </message>
    <message>
        <source>No disk writes yet.</source>
        <translation>Noch keine Schreibvorgänge.</translation>
    </message>
    <message>
        <source>%1 pending on %2</source>
        <comment>so many writes; a node</comment>
        <translation>%1 offen auf %2</translation>
    </message>
    <message>
        <source>none pending</source>
        <translation>keine offen</translation>
    </message>
    <message>
        <source>commit index %1: %2</source>
        <translation>Commit-Index %1: %2</translation>
    </message>
    <message>
        <source>behind by %1: %2</source>
        <comment>so many entries; nodes</comment>
        <translation>Rückstand %1: %2</translation>
    </message>
    <message>
        <source>%1 pending: %2</source>
        <comment>so many writes; nodes</comment>
        <translation>%1 offen: %2</translation>
    </message>
</context>
<context>
    <name>ui::OutagePlot</name>
    <message>
        <source>%1 without a leader so far</source>
        <translation>bisher %1 ohne Leader</translation>
    </message>
    <message numerus="yes">
        <source>%1 in %Ln outage(s), longest %2</source>
        <comment>a duration; how often; a duration</comment>
        <translation>
            <numerusform>%1 in %Ln Ausfall, maximal %2</numerusform>
            <numerusform>%1 in %Ln Ausfällen, maximal %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 without a leader, %2 unable to commit</source>
        <comment>two durations</comment>
        <translation>%1 ohne Leader, %2 kein Commit möglich</translation>
    </message>
    <message>
        <source>Total outage time (s)</source>
        <translation>Gesamte Ausfallzeit (s)</translation>
    </message>
    <message>
        <source>without a leader</source>
        <translation>ohne Leader</translation>
    </message>
    <message>
        <source>unable to commit</source>
        <translation>kein Commit möglich</translation>
    </message>
</context>
<context>
    <name>ui::PacketsModel</name>
    <message>
        <source>in %1</source>
        <comment>arrives</comment>
        <translation>in %1</translation>
    </message>
    <message>
        <source>now</source>
        <comment>arrives</comment>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>held</source>
        <translation>zurückgehalten</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>just sent</source>
        <translation>eben gesendet</translation>
    </message>
    <message>
        <source>to be reordered</source>
        <comment>for other packets to pass</comment>
        <translation>wird umgeordnet</translation>
    </message>
    <message>
        <source>held up to %1</source>
        <comment>for other packets to pass</comment>
        <translation>wartet bis zu %1</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>Zustellung</translation>
    </message>
</context>
<context>
    <name>ui::PacketsPanel</name>
    <message>
        <source>Release</source>
        <translation>Freigeben</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>Zurückhalten</translation>
    </message>
    <message>
        <source>Breakpoints</source>
        <translation>Haltepunkte</translation>
    </message>
    <message>
        <source>Breakpoints (%1)</source>
        <translation>Haltepunkte (%1)</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>Manuell</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>Jetzt zustellen</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Release all</source>
        <translation>Alle freigeben</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>No packets in flight. Slow down or pause to catch one.</source>
        <translation>Keine Pakete unterwegs. Senken Sie das Tempo oder halten Sie an, um eines zu erwischen.</translation>
    </message>
    <message>
        <source>%1 in flight, %2 of them held</source>
        <translation>%1 unterwegs, davon %2 zurückgehalten</translation>
    </message>
    <message>
        <source>Select a packet in the list or in the cluster picture.</source>
        <translation>Wählen Sie ein Paket in der Liste oder im Bild aus.</translation>
    </message>
    <message>
        <source>This message is too large for a datagram.</source>
        <translation>Diese Nachricht ist zu groß für ein Datagramm.</translation>
    </message>
    <message>
        <source>%1, re-encoded from the recorded message. The run&apos;s cookie is not recorded and appears as 0.</source>
        <translation>%1, aus der aufgezeichneten Nachricht neu kodiert. Das Cookie des Laufs wird nicht aufgezeichnet und erscheint als 0.</translation>
    </message>
    <message>
        <source>The Lab passes messages in memory.</source>
        <translation>Das Labor überträgt Nachrichten im Speicher.</translation>
    </message>
    <message>
        <source>The snapshot data is omitted.</source>
        <translation>Die Snapshot-Daten sind ausgelassen.</translation>
    </message>
    <message>
        <source>Paused at breakpoint: %1</source>
        <translation>Haltepunkt erreicht: %1</translation>
    </message>
    <message>
        <source>Manual delivery</source>
        <translation>Manuelle Zustellung</translation>
    </message>
    <message>
        <source>Packets wait until you deliver them.</source>
        <translation>Pakete warten, bis Sie sie zustellen.</translation>
    </message>
    <message>
        <source>Hold every packet until you deliver or release it. Timers keep running unless you pause.</source>
        <translation>Jedes Paket zurückhalten, bis Sie es zustellen oder freigeben. Timer laufen weiter, solange Sie nicht anhalten.</translation>
    </message>
    <message>
        <source>Packets in flight</source>
        <translation>Pakete unterwegs</translation>
    </message>
    <message>
        <source>Return delivers the selected packet now. Delete drops it.</source>
        <translation>Enter stellt das ausgewählte Paket sofort zu, Entf verwirft es.</translation>
    </message>
    <message>
        <source>Deliver this packet immediately, even if it is delayed or held (Return)</source>
        <translation>Paket sofort zustellen, auch wenn es verzögert oder zurückgehalten wird (Enter)</translation>
    </message>
    <message>
        <source>Drop this packet (Delete)</source>
        <translation>Paket verwerfen (Entf)</translation>
    </message>
    <message>
        <source>Send a duplicate of this packet</source>
        <translation>Ein Duplikat dieses Pakets senden</translation>
    </message>
    <message>
        <source>Hold this packet on its link, or release it</source>
        <translation>Paket zurückhalten oder freigeben</translation>
    </message>
    <message>
        <source>Reorder</source>
        <translation>Umordnen</translation>
    </message>
    <message>
        <source>Hold this packet until another one on the same link overtakes it</source>
        <translation>Paket zurückhalten, bis ein anderes derselben Verbindung es überholt</translation>
    </message>
    <message>
        <source>Release all held packets. Held links continue to hold new packets.</source>
        <translation>Alle zurückgehaltenen Pakete freigeben. Die betroffenen Verbindungen halten neue Pakete weiter zurück.</translation>
    </message>
    <message>
        <source>Fields of the selected packet</source>
        <translation>Felder des ausgewählten Pakets</translation>
    </message>
    <message>
        <source>Bytes of the selected packet</source>
        <translation>Bytes des ausgewählten Pakets</translation>
    </message>
    <message>
        <source>No breakpoints yet. Add one to pause the cluster when its condition is met.</source>
        <translation>Noch keine Haltepunkte. Ein Haltepunkt hält den Cluster an, sobald seine Bedingung eintritt.</translation>
    </message>
    <message>
        <source>The bytes of another program&apos;s messages are not recorded.</source>
        <translation>Die Bytes der Nachrichten fremder Programme werden nicht aufgezeichnet.</translation>
    </message>
</context>
<context>
    <name>ui::PageView</name>
    <message>
        <source>%1  %2 %3</source>
        <comment>an instant, who, what happened</comment>
        <translation>%1  %2 %3</translation>
    </message>
    <message>
        <source>Raft on a page</source>
        <translation>Raft auf einer Seite</translation>
    </message>
    <message>
        <source>%1 · not used yet</source>
        <comment>section of the paper</comment>
        <translation>%1 · noch nicht angewendet</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>section of the paper, how often used</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>%1 · %2 · %3</source>
        <comment>section of the paper, how often used, by whom lately</comment>
        <translation>%1 · %2 · %3</translation>
    </message>
    <message>
        <source>Not used yet.</source>
        <translation>Noch nicht angewendet.</translation>
    </message>
    <message>
        <source>Next use: %1 ›</source>
        <comment>an instant</comment>
        <translation>Nächste Anwendung: %1 ›</translation>
    </message>
    <message>
        <source>Show rule: %1 ›</source>
        <translation>Regel zeigen: %1 ›</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording. Each rule lights up here when a node uses it.</source>
        <translation>Starten Sie einen Cluster oder öffnen Sie eine Aufzeichnung. Jede Regel leuchtet auf, wenn ein Knoten sie anwendet.</translation>
    </message>
    <message>
        <source>The rules of the paper&apos;s Figure 2, plus extensions. A rule lights up in the term&apos;s color when a node uses it. Click a rule to see its latest uses.</source>
        <translation>Die Regeln aus Abbildung 2 des Papers samt Erweiterungen. Wendet ein Knoten eine an, leuchtet sie in der Farbe des Terms. Ein Klick zeigt ihre letzten Anwendungen.</translation>
    </message>
    <message>
        <source>Turned off: %1</source>
        <comment>a rule of the rule book</comment>
        <translation>Ausgeschaltet: %1</translation>
    </message>
    <message>
        <source>used %1×</source>
        <comment>so many times</comment>
        <translation>%1× angewendet</translation>
    </message>
    <message>
        <source>in use now, term %1</source>
        <translation>gerade angewendet, Term %1</translation>
    </message>
    <message>
        <source>This run does not record why its nodes acted. A rule lights up only when an event shows it, so a dark rule may still have been used.</source>
        <translation>Dieser Lauf zeichnet nicht auf, warum seine Knoten handeln. Eine Regel leuchtet nur, wenn ein Ereignis sie belegt; auch eine dunkle Regel kann also angewendet worden sein.</translation>
    </message>
    <message>
        <source>%1 · use unknown</source>
        <comment>section of the paper</comment>
        <translation>%1 · Anwendung unbekannt</translation>
    </message>
</context>
<context>
    <name>ui::PaletteModel</name>
    <message>
        <source>%1, in %2, shortcut %3</source>
        <translation>%1, in %2, Kürzel %3</translation>
    </message>
    <message>
        <source>%1, in %2</source>
        <translation>%1, in %2</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long a fault lasts</comment>
        <translation>für %1</translation>
    </message>
    <message>
        <source>every %1</source>
        <comment>how often a fault repeats</comment>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>action, arguments</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No node matches “%1” right now.</source>
        <translation>Zurzeit passt kein Knoten zu „%1“.</translation>
    </message>
    <message>
        <source>This does not apply to any node right now.</source>
        <translation>Das ist zurzeit bei keinem Knoten möglich.</translation>
    </message>
    <message>
        <source>%1, in %2, unavailable: %3</source>
        <translation>%1, in %2, nicht verfügbar: %3</translation>
    </message>
</context>
<context>
    <name>ui::PartitionDialog</name>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Gruppe %1</translation>
    </message>
    <message>
        <source>%1 (leader)</source>
        <translation>%1 (Leader)</translation>
    </message>
    <message>
        <source>Put at least one node into another group.</source>
        <translation>Mindestens einen Knoten in eine andere Gruppe setzen.</translation>
    </message>
    <message>
        <source>One group has a majority: it can elect a leader and commit.</source>
        <translation>Eine Gruppe hat die Mehrheit: Sie kann einen Leader wählen und committen.</translation>
    </message>
    <message>
        <source>%1 in group %2</source>
        <translation>%1 in Gruppe %2</translation>
    </message>
    <message>
        <source>One group has a majority, but too many of its nodes are down or paused. Nothing can be committed.</source>
        <translation>Eine Gruppe hat die Mehrheit, aber zu viele ihrer Knoten sind ausgefallen oder angehalten. Commits sind unmöglich.</translation>
    </message>
    <message>
        <source>No group has a majority, so nothing can be committed.</source>
        <translation>Keine Gruppe hat die Mehrheit, Commits sind daher unmöglich.</translation>
    </message>
</context>
<context>
    <name>ui::PreferencesDialog</name>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>Hoher Kontrast</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Voll</translation>
    </message>
    <message>
        <source>Reduced</source>
        <translation>Reduziert</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Textgröße</translation>
    </message>
    <message>
        <source>Animations</source>
        <translation>Animationen</translation>
    </message>
    <message>
        <source>Tour</source>
        <translation>Tour</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>Systemstandard</translation>
    </message>
    <message>
        <source>Show the tour</source>
        <translation>Tour anzeigen</translation>
    </message>
</context>
<context>
    <name>ui::ProofQueue</name>
    <message>
        <source>Checking the estimate in the Lab…</source>
        <translation>Die Schätzung wird im Labor geprüft …</translation>
    </message>
</context>
<context>
    <name>ui::RateSlider</name>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>1×</source>
        <comment>real time, on the slider</comment>
        <translation>1×</translation>
    </message>
    <message>
        <source>Speed: %1</source>
        <translation>Tempo: %1</translation>
    </message>
</context>
<context>
    <name>ui::RequestWatch</name>
    <message>
        <source>%1 is pending: %2 is down.</source>
        <translation>%1 steht aus: %2 ist ausgefallen.</translation>
    </message>
    <message>
        <source>%1 is pending: %2 is paused.</source>
        <translation>%1 steht aus: %2 ist angehalten.</translation>
    </message>
    <message>
        <source>%1 is pending: index %3 is committed, but %2 has not replied yet.</source>
        <translation>%1 steht aus: Index %3 ist committet, aber %2 hat noch nicht geantwortet.</translation>
    </message>
    <message>
        <source>%1 is pending: the leader %2 has it in its log as entry %3, which is not committed yet.</source>
        <translation>%1 steht aus: Der Eintrag %3 im Log des Leaders %2 ist noch nicht committet.</translation>
    </message>
    <message>
        <source>%1 is pending: %2 forwarded it to %3.</source>
        <translation>%1 steht aus: %2 hat die Anfrage an %3 weitergeleitet.</translation>
    </message>
    <message>
        <source>%1 is pending: %2 forwarded it to %3, which is down.</source>
        <translation>%1 steht aus: %2 hat die Anfrage an den ausgefallenen Knoten %3 weitergeleitet.</translation>
    </message>
    <message>
        <source>%1 is pending: %2 has it in its log as uncommitted entry %3, but is not the leader now.</source>
        <translation>%1 steht aus: %2 hat die Anfrage als nicht committeten Eintrag %3 im Log, ist aber nicht Leader.</translation>
    </message>
    <message>
        <source>%1 is pending: it was entry %3 in the log of %2, but a new leader overwrote it.</source>
        <translation>%1 steht aus: Ein neuer Leader hat den Eintrag %3 im Log von %2 überschrieben.</translation>
    </message>
    <message>
        <source>%1 is pending: the leader %2 must hear from a majority first.</source>
        <translation>%1 steht aus: Der Leader %2 muss erst von einer Mehrheit hören.</translation>
    </message>
    <message>
        <source>%1 is pending: %2 will forward it when it hears from a leader.</source>
        <translation>%1 steht aus: %2 leitet die Anfrage weiter, sobald sich ein Leader meldet.</translation>
    </message>
    <message>
        <source>The request times out in %1 (%2 at this speed).</source>
        <translation>Die Anfrage läuft in %1 ab (%2 bei diesem Tempo).</translation>
    </message>
    <message>
        <source>The request times out in %1.</source>
        <translation>Die Anfrage läuft in %1 ab.</translation>
    </message>
</context>
<context>
    <name>ui::RequestsModel</name>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n Eintrag</numerusform>
            <numerusform>%n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>Einträge %1 bis %2</translation>
    </message>
    <message>
        <source>open a session</source>
        <translation>Sitzung öffnen</translation>
    </message>
    <message>
        <source>close session %1</source>
        <translation>Sitzung %1 schließen</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1 (×%2)</source>
        <comment>serial and attempts</comment>
        <translation>%1 (×%2)</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>index and how it was read</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>Nr.</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>local, may be stale</source>
        <translation>lokal, evtl. veraltet</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>offen</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>angenommen</translation>
    </message>
    <message>
        <source>accepted: %1</source>
        <translation>angenommen: %1</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>abgelehnt</translation>
    </message>
    <message numerus="yes">
        <source>Sent at %1, %n attempts</source>
        <translation>
            <numerusform>Gesendet bei %1, %n Versuch</numerusform>
            <numerusform>Gesendet bei %1, %n Versuche</numerusform>
        </translation>
    </message>
    <message>
        <source>Session %1 ensures that it is applied at most once.</source>
        <translation>Dank Sitzung %1 wird die Anfrage höchstens einmal angewendet.</translation>
    </message>
    <message>
        <source>Read mode: %1</source>
        <translation>Lesemodus: %1</translation>
    </message>
    <message>
        <source>Read at index %1: %2</source>
        <translation>Gelesen bei Index %1: %2</translation>
    </message>
    <message>
        <source>The request may have taken effect, or may still do so.</source>
        <translation>Die Anfrage wurde vielleicht wirksam oder wird es noch.</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Index</translation>
    </message>
</context>
<context>
    <name>ui::RuleSetBox</name>
    <message>
        <source>Custom</source>
        <translation>Angepasst</translation>
    </message>
    <message>
        <source>Some rules were changed individually.</source>
        <translation>Einzelne Regeln wurden geändert.</translation>
    </message>
    <message>
        <source>Rule set</source>
        <translation>Regelsatz</translation>
    </message>
</context>
<context>
    <name>ui::RulesBrowser</name>
    <message>
        <source>%1: off</source>
        <translation>%1: aus</translation>
    </message>
    <message>
        <source>Find a rule</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>%1
Without it: %2</source>
        <translation>%1
Ohne sie: %2</translation>
    </message>
    <message>
        <source>Play it without this rule</source>
        <translation>Ohne diese Regel abspielen</translation>
    </message>
    <message>
        <source>Show only the rules that differ from the rule set</source>
        <translation>Nur Regeln zeigen, die vom Regelsatz abweichen</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Reset all rules to the rule set</source>
        <translation>Alle Regeln auf den Regelsatz zurücksetzen</translation>
    </message>
    <message>
        <source>Raft rules</source>
        <translation>Raft-Regeln</translation>
    </message>
    <message>
        <source>Space turns the selected rule on or off.</source>
        <translation>Die Leertaste schaltet die ausgewählte Regel ein oder aus.</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>Lektion abspielen</translation>
    </message>
</context>
<context>
    <name>ui::RulesDialog</name>
    <message>
        <source>Rules for the new cluster</source>
        <translation>Regeln für den neuen Cluster</translation>
    </message>
</context>
<context>
    <name>ui::RulesModel</name>
    <message>
        <source>%1
Without it: %2
%3</source>
        <translation>%1
Ohne sie: %2
%3</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1, ein</translation>
    </message>
    <message>
        <source>%1, off</source>
        <translation>%1, aus</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>Without it</source>
        <translation>Ohne sie</translation>
    </message>
    <message>
        <source>%1 (off for %2)</source>
        <translation>%1 (aus für %2)</translation>
    </message>
    <message>
        <source>%1 (on for %2)</source>
        <translation>%1 (an für %2)</translation>
    </message>
</context>
<context>
    <name>ui::RulesPanel</name>
    <message>
        <source>Rules of all nodes</source>
        <translation>Regeln aller Knoten</translation>
    </message>
    <message>
        <source>Rules of %1 only</source>
        <translation>Regeln nur für %1</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>Gilt für</translation>
    </message>
</context>
<context>
    <name>ui::ScenariosDialog</name>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message numerus="yes">
        <source>%n captions</source>
        <translation>
            <numerusform>%n Erläuterung</numerusform>
            <numerusform>%n Erläuterungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Raft paper %1</source>
        <translation>Raft-Paper %1</translation>
    </message>
    <message>
        <source>Open scenario file…</source>
        <translation>Szenariodatei öffnen…</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Search by topic, lesson number or section</source>
        <translation>Nach Thema, Nummer oder Abschnitt suchen</translation>
    </message>
    <message>
        <source>Search lessons</source>
        <translation>Lektionen suchen</translation>
    </message>
    <message>
        <source>No lesson matches your search.</source>
        <translation>Keine Lektion passt zur Suche.</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Dissertation %1</source>
        <translation>Dissertation %1</translation>
    </message>
    <message>
        <source>Standard</source>
        <comment>the default variant of a lesson</comment>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>Regeln aus: %1</translation>
    </message>
    <message>
        <source>Open course folder…</source>
        <translation>Kursordner öffnen…</translation>
    </message>
    <message>
        <source>Built-in course</source>
        <translation>Mitgelieferter Kurs</translation>
    </message>
    <message>
        <source>%1 of %2 completed</source>
        <translation>%1 von %2 abgeschlossen</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Abgeschlossen</translation>
    </message>
</context>
<context>
    <name>ui::Session</name>
    <message>
        <source>This is a recording, so it cannot be changed.</source>
        <translation>Eine Aufzeichnung lässt sich nicht ändern.</translation>
    </message>
    <message>
        <source>No cluster is running.</source>
        <translation>Es läuft kein Cluster.</translation>
    </message>
    <message>
        <source>There is no later event.</source>
        <translation>Es gibt kein späteres Ereignis.</translation>
    </message>
    <message>
        <source>There is no later message.</source>
        <translation>Es gibt keine spätere Nachricht.</translation>
    </message>
    <message>
        <source>There is no later term.</source>
        <translation>Es gibt keinen späteren Term.</translation>
    </message>
    <message>
        <source>There is no later election.</source>
        <translation>Es gibt keine spätere Wahl.</translation>
    </message>
    <message>
        <source>No leader is elected after this point.</source>
        <translation>Danach wird kein Leader gewählt.</translation>
    </message>
    <message>
        <source>Nothing is committed after this point.</source>
        <translation>Danach wird nichts committet.</translation>
    </message>
    <message>
        <source>No fault starts or ends after this point.</source>
        <translation>Danach beginnt oder endet keine Störung.</translation>
    </message>
    <message>
        <source>There is no later violation.</source>
        <translation>Es gibt keine spätere Verletzung.</translation>
    </message>
    <message>
        <source>This is the start of the run.</source>
        <translation>Das ist der Anfang des Laufs.</translation>
    </message>
    <message>
        <source>There is no earlier message.</source>
        <translation>Es gibt keine frühere Nachricht.</translation>
    </message>
    <message>
        <source>There is no earlier term.</source>
        <translation>Es gibt keinen früheren Term.</translation>
    </message>
    <message>
        <source>There is no earlier election.</source>
        <translation>Es gibt keine frühere Wahl.</translation>
    </message>
    <message>
        <source>No leader is elected before this point.</source>
        <translation>Davor wird kein Leader gewählt.</translation>
    </message>
    <message>
        <source>Nothing is committed before this point.</source>
        <translation>Davor wird nichts committet.</translation>
    </message>
    <message>
        <source>No fault starts or ends before this point.</source>
        <translation>Davor beginnt oder endet keine Störung.</translation>
    </message>
    <message>
        <source>There is no earlier violation.</source>
        <translation>Es gibt keine frühere Verletzung.</translation>
    </message>
    <message>
        <source>There is no later fault. Inject one first.</source>
        <translation>Es gibt keine spätere Störung. Lösen Sie zuerst eine aus.</translation>
    </message>
    <message>
        <source>Reached the present without finding another event of that kind.</source>
        <translation>Bis zur Gegenwart gibt es kein weiteres Ereignis dieser Art.</translation>
    </message>
    <message>
        <source>This cluster runs in real time, so only its past can be shown faster.</source>
        <translation>Dieser Cluster läuft in Echtzeit; nur Vergangenes lässt sich schneller zeigen.</translation>
    </message>
    <message>
        <source>Nothing found so far. The recording is still being read.</source>
        <translation>Bisher nichts gefunden. Die Aufzeichnung wird noch gelesen.</translation>
    </message>
</context>
<context>
    <name>ui::ShortcutOverview</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>Kürzel</translation>
    </message>
    <message>
        <source>Actions and their shortcuts</source>
        <translation>Aktionen und ihre Kürzel</translation>
    </message>
    <message>
        <source>New shortcut</source>
        <translation>Neues Kürzel</translation>
    </message>
    <message>
        <source>Assign</source>
        <translation>Zuweisen</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Select an action to change its shortcut.</source>
        <translation>Wählen Sie eine Aktion, um ihr Kürzel zu ändern.</translation>
    </message>
    <message>
        <source>Filter actions</source>
        <translation>Aktionen filtern</translation>
    </message>
</context>
<context>
    <name>ui::SpaceTimePanel</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>All terms</source>
        <translation>Alle Terms</translation>
    </message>
    <message>
        <source>Term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>Filters</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Causes and effects</source>
        <translation>Ursachen und Wirkungen</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>PNG, SVG or PDF</source>
        <translation>PNG, SVG oder PDF</translation>
    </message>
    <message numerus="yes">
        <source>%Ln messages</source>
        <translation>
            <numerusform>%Ln Nachricht</numerusform>
            <numerusform>%Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter messages and events by kind, node and term</source>
        <translation>Nachrichten und Ereignisse nach Art, Knoten und Term filtern</translation>
    </message>
    <message>
        <source>Point at an event or message to highlight its possible causes and effects</source>
        <translation>Zeigen Sie auf ein Ereignis oder eine Nachricht, um mögliche Ursachen und Wirkungen hervorzuheben</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Drehen</translation>
    </message>
    <message>
        <source>Switch between a horizontal and a vertical time axis</source>
        <translation>Zwischen waagerechter und senkrechter Zeitachse wechseln</translation>
    </message>
    <message>
        <source>Show a longer time range. You can also use the mouse wheel.</source>
        <translation>Längeren Zeitraum zeigen. Das geht auch mit dem Mausrad.</translation>
    </message>
    <message>
        <source>Show a shorter time range, down to microseconds</source>
        <translation>Kürzeren Zeitraum zeigen, bis hin zu Mikrosekunden</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>Einpassen</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>Ganzen Lauf zeigen</translation>
    </message>
    <message>
        <source>Follow the playhead</source>
        <translation>Abspielposition folgen</translation>
    </message>
    <message>
        <source>Scroll to keep the playhead in view</source>
        <translation>Mitscrollen, damit die Abspielposition sichtbar bleibt</translation>
    </message>
    <message>
        <source>Export picture…</source>
        <translation>Bild exportieren…</translation>
    </message>
</context>
<context>
    <name>ui::SpaceTimeView</name>
    <message>
        <source>%1 · %2
%3</source>
        <comment>who, when, what</comment>
        <translation>%1 · %2
%3</translation>
    </message>
    <message>
        <source>%1 → %2
%3
Sent at %4</source>
        <comment>from, to, what it says, when</comment>
        <translation>%1 → %2
%3
Gesendet bei %4</translation>
    </message>
    <message>
        <source>%1, arrived after %2</source>
        <translation>%1, angekommen nach %2</translation>
    </message>
    <message>
        <source>%1, arrived after %2 and changed nothing</source>
        <translation>%1, angekommen nach %2, ohne etwas zu ändern</translation>
    </message>
    <message>
        <source>%1, arrived after %2 and changed nothing: %3</source>
        <translation>%1, angekommen nach %2, ohne etwas zu ändern: %3</translation>
    </message>
    <message>
        <source>%1, lost after %2: %3</source>
        <translation>%1, verloren nach %2: %3</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 is a follower in term %2</source>
        <translation>%1 ist Follower in Term %2</translation>
    </message>
    <message>
        <source>%1 is a learner in term %2</source>
        <translation>%1 ist Learner in Term %2</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %2</source>
        <translation>%1 ist Kandidat in Term %2</translation>
    </message>
    <message>
        <source>%1
%2 to %3</source>
        <translation>%1
%2 bis %3</translation>
    </message>
    <message>
        <source>%1
since %2</source>
        <translation>%1
ab %2</translation>
    </message>
    <message numerus="yes">
        <source>%1
… and %n more here. Zoom in to see them.</source>
        <translation>
            <numerusform>%1
… und %n weiteres hier. Vergrößern Sie, um es zu sehen.</numerusform>
            <numerusform>%1
… und %n weitere hier. Vergrößern Sie, um sie zu sehen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>Raumzeit-Diagramm</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Start a cluster with Ctrl+N, or open a recording with Ctrl+O.</source>
        <translation>Noch ist nichts geschehen. Starten Sie mit Strg+N einen Cluster, oder öffnen Sie mit Strg+O eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>%1 → %2, duplicated by the network
%3
Sent at %4</source>
        <comment>from, to, what it says, when</comment>
        <translation>%1 → %2, vom Netz dupliziert
%3
Gesendet bei %4</translation>
    </message>
    <message>
        <source>%1, held on the link</source>
        <translation>%1, zurückgehalten</translation>
    </message>
    <message>
        <source>%1, queued at the paused receiver</source>
        <translation>%1, wartet beim angehaltenen Empfänger</translation>
    </message>
    <message>
        <source>%1, in flight</source>
        <translation>%1, unterwegs</translation>
    </message>
    <message>
        <source>%1 has not started yet</source>
        <translation>%1 ist noch nicht gestartet</translation>
    </message>
    <message>
        <source>%1 is paused in term %2</source>
        <translation>%1 ist in Term %2 angehalten</translation>
    </message>
    <message>
        <source>%1 is a pre-candidate in term %2</source>
        <translation>%1 ist Pre-Kandidat in Term %2</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2</source>
        <translation>%1 ist Leader in Term %2</translation>
    </message>
    <message>
        <source>Each node has a lane. Messages are arrows and events are marks. The arrow keys move between events and lanes. Hold Shift to scroll instead. Plus and Minus zoom, and 0 shows the whole run. Return goes to the selected event. End returns to the present.</source>
        <translation>Jeder Knoten hat eine Spur. Nachrichten sind Pfeile, Ereignisse Marken. Die Pfeiltasten wechseln Ereignis und Spur, mit Umschalt scrollen sie. Plus und Minus zoomen, 0 zeigt den ganzen Lauf. Enter springt zum ausgewählten Ereignis, Ende zur Gegenwart.</translation>
    </message>
</context>
<context>
    <name>ui::Standing</name>
    <message>
        <source>committed; durability unknown</source>
        <translation>committet; Persistenz unbekannt</translation>
    </message>
    <message>
        <source>not known to be committed; durability unknown</source>
        <translation>kein Commit bekannt; Persistenz unbekannt</translation>
    </message>
    <message>
        <source>told of its commit, but not seen to apply it</source>
        <translation>über den Commit informiert, aber kein Anwenden beobachtet</translation>
    </message>
</context>
<context>
    <name>ui::StateModel</name>
    <message>
        <source>–</source>
        <comment>no value</comment>
        <translation>–</translation>
    </message>
    <message>
        <source>≠ %1</source>
        <comment>another value than elsewhere</comment>
        <translation>≠ %1</translation>
    </message>
    <message>
        <source>✕ %1</source>
        <comment>a value that must not be</comment>
        <translation>✕ %1</translation>
    </message>
    <message>
        <source>?</source>
        <comment>value not known</comment>
        <translation>?</translation>
    </message>
    <message>
        <source>%1 = %2</source>
        <comment>key, value</comment>
        <translation>%1 = %2</translation>
    </message>
    <message>
        <source>%1 is not set</source>
        <comment>key</comment>
        <translation>%1 ist nicht gesetzt</translation>
    </message>
    <message>
        <source>%1
down</source>
        <comment>node</comment>
        <translation>%1
aus</translation>
    </message>
    <message>
        <source>%1 on %2, which has applied up to index %3</source>
        <comment>key = value, node, index</comment>
        <translation>%1 auf %2, angewendet bis Index %3</translation>
    </message>
    <message>
        <source>%1 on %2, which has only applied up to index %3. %4 has reached index %5.</source>
        <comment>key = value, node, index, node, index</comment>
        <translation>%1 auf %2, erst bis Index %3 angewendet. %4 ist schon bei Index %5.</translation>
    </message>
    <message>
        <source>%1 on %2, but another node has a different value at the same index. This violates State Machine Safety (%3).</source>
        <translation>%1 auf %2, aber ein anderer Knoten hat beim selben Index einen anderen Wert. Das verletzt State Machine Safety (%3).</translation>
    </message>
    <message>
        <source>%1 loaded its state from a snapshot whose contents are not in this recording</source>
        <translation>%1 hat seinen Zustand aus einem Snapshot geladen, dessen Inhalt nicht aufgezeichnet ist</translation>
    </message>
    <message>
        <source>%1 is down. It rebuilds its state machine after a restart.</source>
        <translation>%1 ist ausgefallen. Nach einem Neustart baut er seine Zustandsmaschine neu auf.</translation>
    </message>
    <message>
        <source>%1
index %2</source>
        <comment>node, index that it has applied up to</comment>
        <translation>%1
Index %2</translation>
    </message>
</context>
<context>
    <name>ui::StatePanel</name>
    <message>
        <source>No key contains “%1”.</source>
        <translation>Kein Schlüssel enthält „%1“.</translation>
    </message>
    <message>
        <source>State of each node</source>
        <translation>Zustand jedes Knotens</translation>
    </message>
    <message>
        <source>Find a key</source>
        <translation>Schlüssel suchen</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>Do the states agree?</source>
        <translation>Stimmen die Zustände überein?</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording to see the state of each node.</source>
        <translation>Starten Sie einen Cluster oder öffnen Sie eine Aufzeichnung, um den Zustand der Knoten zu sehen.</translation>
    </message>
    <message>
        <source>Every key has the same value on all nodes that are up.</source>
        <translation>Jeder Schlüssel hat auf allen laufenden Knoten denselben Wert.</translation>
    </message>
    <message>
        <source>No keys are set. Append “set x 3”, and the key appears here as each node applies the entry.</source>
        <translation>Keine Schlüssel gesetzt. Hängen Sie „set x 3“ an: Der Schlüssel erscheint, sobald ein Knoten den Eintrag anwendet.</translation>
    </message>
    <message>
        <source>Show only the keys whose values differ between nodes</source>
        <translation>Nur Schlüssel mit abweichenden Werten zeigen</translation>
    </message>
    <message>
        <source>Keys and their values on each node</source>
        <translation>Schlüssel und ihre Werte auf jedem Knoten</translation>
    </message>
</context>
<context>
    <name>ui::StreamDialog</name>
    <message>
        <source>Append a stream</source>
        <translation>Laufend anhängen</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>Anfragen</translation>
    </message>
    <message>
        <source>Send to</source>
        <translation>Senden an</translation>
    </message>
    <message>
        <source>The rate is in cluster time. At 1/25 speed, 10 per second means one request every 2.5 real seconds. A rate of 0 stops the stream.</source>
        <translation>Die Rate gilt in Clusterzeit. Bei Tempo 1/25 bedeutet 10 pro Sekunde eine Anfrage alle 2,5 echten Sekunden. Rate 0 stoppt den Anfragestrom.</translation>
    </message>
    <message>
        <source> per second</source>
        <translation> pro Sekunde</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>Anfragen pro Sekunde</translation>
    </message>
    <message>
        <source>each node in turn</source>
        <translation>alle Knoten reihum</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>Zielknoten</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
</context>
<context>
    <name>ui::TimelineView</name>
    <message>
        <source>%1
%2 to %3</source>
        <translation>%1
%2 bis %3</translation>
    </message>
    <message>
        <source>%1
since %2</source>
        <translation>%1
ab %2</translation>
    </message>
    <message>
        <source>%1 starts an election for term %2
%3</source>
        <translation>%1 startet eine Wahl für Term %2
%3</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 is a follower in term %2</source>
        <translation>%1 ist Follower in Term %2</translation>
    </message>
    <message>
        <source>%1 is a learner in term %2</source>
        <translation>%1 ist Learner in Term %2</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %2</source>
        <translation>%1 ist Kandidat in Term %2</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Playhead at %1, following the cluster</source>
        <translation>Abspielposition bei %1, folgt dem Cluster</translation>
    </message>
    <message>
        <source>Playhead at %1 of %2</source>
        <translation>Abspielposition bei %1 von %2</translation>
    </message>
    <message>
        <source>Bookmark: %1
%2</source>
        <comment>name, instant</comment>
        <translation>Lesezeichen: %1
%2</translation>
    </message>
    <message>
        <source>%1 has not started yet</source>
        <translation>%1 ist noch nicht gestartet</translation>
    </message>
    <message>
        <source>%1 is paused in term %2</source>
        <translation>%1 ist in Term %2 angehalten</translation>
    </message>
    <message>
        <source>%1 is a pre-candidate in term %2</source>
        <translation>%1 ist Pre-Kandidat in Term %2</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2</source>
        <translation>%1 ist Leader in Term %2</translation>
    </message>
    <message>
        <source>%1
%2 to %3 (%4)</source>
        <comment>who, from, to, how long</comment>
        <translation>%1
%2 bis %3 (%4)</translation>
    </message>
    <message>
        <source>Violation after a fault that Raft does not tolerate: %1
%2</source>
        <translation>Verletzung nach einer Störung, die Raft nicht toleriert: %1
%2</translation>
    </message>
    <message>
        <source>Violation: %1
%2</source>
        <translation>Verletzung: %1
%2</translation>
    </message>
    <message>
        <source>%1 is elected leader for term %2
%3</source>
        <translation>%1 wird zum Leader von Term %2 gewählt
%3</translation>
    </message>
    <message>
        <source>Each mark shows when new entries were committed</source>
        <translation>Jede Marke zeigt einen Commit neuer Einträge</translation>
    </message>
    <message>
        <source>The whole run, one row per node. Left and Right move the playhead. Home goes to the start and End to the latest event. Plus and Minus zoom, and 0 shows the whole run.</source>
        <translation>Der ganze Lauf, eine Zeile pro Knoten. ← und → ändern die Abspielposition. Pos1 springt zum Anfang, Ende zum neuesten Ereignis. Plus und Minus zoomen, 0 zeigt den ganzen Lauf.</translation>
    </message>
</context>
<context>
    <name>ui::TrafficPlot</name>
    <message>
        <source>heartbeats</source>
        <translation>Heartbeats</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>Einträge</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) so far</source>
        <translation>
            <numerusform>bisher %Ln Nachricht</numerusform>
            <numerusform>bisher %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>No messages yet.</source>
        <translation>Noch keine Nachrichten.</translation>
    </message>
    <message>
        <source>no messages</source>
        <translation>keine Nachrichten</translation>
    </message>
    <message>
        <source>snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>zugestellt</translation>
    </message>
    <message>
        <source>receiver down</source>
        <translation>Empfänger ausgefallen</translation>
    </message>
    <message>
        <source>dropped on purpose</source>
        <translation>absichtlich verworfen</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <comment>an amount of data</comment>
        <translation>bisher %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) so far</source>
        <translation>
            <numerusform>bisher %Ln Eintrag</numerusform>
            <numerusform>bisher %Ln Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was committed</source>
        <translation>nichts wurde committet</translation>
    </message>
    <message>
        <source>Messages per second</source>
        <translation>Nachrichten pro Sekunde</translation>
    </message>
    <message>
        <source>KiB per second</source>
        <translation>KiB pro Sekunde</translation>
    </message>
    <message>
        <source>Packets per second, by outcome</source>
        <translation>Pakete pro Sekunde nach Verbleib</translation>
    </message>
    <message>
        <source>Entries committed per second</source>
        <translation>Committete Einträge pro Sekunde</translation>
    </message>
    <message>
        <source>random loss</source>
        <translation>zufälliger Verlust</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>Verbindung getrennt</translation>
    </message>
    <message>
        <source>overflow or invalid</source>
        <translation>Überlauf oder ungültig</translation>
    </message>
    <message>
        <source>AppendEntries replies</source>
        <translation>AppendEntries-Antworten</translation>
    </message>
    <message>
        <source>vote replies</source>
        <translation>Wahlantworten</translation>
    </message>
    <message>
        <source>vote requests</source>
        <translation>Wahlanfragen</translation>
    </message>
    <message>
        <source>forwarded requests</source>
        <translation>weitergeleitete Anfragen</translation>
    </message>
    <message>
        <source>%1 of %2 lost (%3%)</source>
        <translation>%1 von %2 verloren (%3 %)</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>Noch nichts committet. Hängen Sie einen Eintrag an.</translation>
    </message>
    <message>
        <source>%1: %2 per second</source>
        <translation>%1: %2 pro Sekunde</translation>
    </message>
</context>
<context>
    <name>ui::TransportBar</name>
    <message>
        <source>election %1–%2 ms · heartbeat %3</source>
        <translation>Wahl %1–%2 ms · Heartbeat %3</translation>
    </message>
    <message>
        <source>election %1 to %2 · heartbeat %3</source>
        <translation>Wahl %1 bis %2 · Heartbeat %3</translation>
    </message>
    <message>
        <source>%1 of %2 s</source>
        <comment>cluster time in a recording</comment>
        <translation>%1 von %2 s</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 s, %2 s behind</source>
        <translation>%1 s, %2 s zurück</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>timings, instant</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>event</source>
        <comment>a step goes by</comment>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>message</source>
        <comment>a step goes by</comment>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>term</source>
        <comment>a step goes by</comment>
        <translation>Term</translation>
    </message>
    <message>
        <source>election</source>
        <comment>a step goes by</comment>
        <translation>Wahl</translation>
    </message>
    <message>
        <source>leader</source>
        <comment>a step goes by</comment>
        <translation>Leader</translation>
    </message>
    <message>
        <source>commit</source>
        <comment>a step goes by</comment>
        <translation>Commit</translation>
    </message>
    <message>
        <source>fault</source>
        <comment>a step goes by</comment>
        <translation>Störung</translation>
    </message>
    <message>
        <source>violation</source>
        <comment>a step goes by</comment>
        <translation>Verletzung</translation>
    </message>
    <message>
        <source>Step by</source>
        <translation>Schrittweite</translation>
    </message>
    <message>
        <source>Choose how far each step goes, such as to the next event, message or term</source>
        <translation>Schrittweite wählen, etwa Ereignis, Nachricht oder Term</translation>
    </message>
    <message>
        <source>%1 s, rewound by %2 s</source>
        <translation>%1 s, %2 s zurückgespult</translation>
    </message>
</context>
<context>
    <name>ui::TuningForm</name>
    <message>
        <source>TIMERS</source>
        <translation>TIMER</translation>
    </message>
    <message>
        <source>FLOW CONTROL</source>
        <translation>FLUSSKONTROLLE</translation>
    </message>
    <message>
        <source> KiB</source>
        <translation> KiB</translation>
    </message>
    <message>
        <source>SNAPSHOTS</source>
        <translation>SNAPSHOTS</translation>
    </message>
    <message>
        <source>Entries kept</source>
        <translation>Behaltene Einträge</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Min. election timeout</source>
        <translation>Min. Wahl-Timeout</translation>
    </message>
    <message>
        <source>Each node picks its election timeout at random between the minimum and the maximum (%1).</source>
        <translation>Jeder Knoten zieht seinen Wahl-Timeout zufällig zwischen Minimum und Maximum (%1).</translation>
    </message>
    <message>
        <source>Max. election timeout</source>
        <translation>Max. Wahl-Timeout</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>Heartbeat-Intervall</translation>
    </message>
    <message>
        <source>The time between the leader&apos;s heartbeats.</source>
        <translation>Die Zeit zwischen den Heartbeats des Leaders.</translation>
    </message>
    <message>
        <source>Messages in flight</source>
        <translation>Offene Nachrichten</translation>
    </message>
    <message>
        <source>The maximum number of unacknowledged AppendEntries messages per follower.</source>
        <translation>Höchstzahl unbestätigter AppendEntries-Nachrichten pro Follower.</translation>
    </message>
    <message>
        <source>Bytes in flight</source>
        <translation>Offene Bytes</translation>
    </message>
    <message>
        <source>The maximum total size of unacknowledged entries per follower.</source>
        <translation>Maximale Gesamtgröße unbestätigter Einträge pro Follower.</translation>
    </message>
    <message>
        <source>Uncommitted bytes</source>
        <translation>Bytes ohne Commit</translation>
    </message>
    <message>
        <source>The leader rejects new entries when its uncommitted entries exceed this size.</source>
        <translation>Der Leader lehnt neue Einträge ab, wenn die nicht committeten diese Größe übersteigen.</translation>
    </message>
    <message>
        <source>Pending reads</source>
        <translation>Offene Lesezugriffe</translation>
    </message>
    <message>
        <source>The maximum number of reads that can wait while the leader confirms its leadership.</source>
        <translation>Wie viele Lesezugriffe warten dürfen, während sich der Leader bestätigen lässt.</translation>
    </message>
    <message>
        <source>Entry threshold</source>
        <translation>Schwelle (Einträge)</translation>
    </message>
    <message>
        <source>A node takes a snapshot (%1) each time it has applied this many entries. 0 turns this threshold off.</source>
        <translation>Nach jeweils so vielen angewendeten Einträgen erstellt ein Knoten einen Snapshot (%1). 0 schaltet die Schwelle aus.</translation>
    </message>
    <message>
        <source>Size threshold</source>
        <translation>Schwelle (Größe)</translation>
    </message>
    <message>
        <source>A node takes a snapshot (%1) each time it has applied this much data. 0 turns this threshold off.</source>
        <translation>Nach jeweils so vielen angewendeten Daten erstellt ein Knoten einen Snapshot (%1). 0 schaltet die Schwelle aus.</translation>
    </message>
    <message>
        <source>Log compaction keeps this many entries, so a follower that is slightly behind needs no snapshot.</source>
        <translation>Die Log-Kompaktierung behält so viele Einträge, damit Follower mit kleinem Rückstand keinen Snapshot brauchen.</translation>
    </message>
    <message>
        <source>Chunks in flight</source>
        <translation>Offene Blöcke</translation>
    </message>
    <message>
        <source>The maximum number of unacknowledged snapshot chunks per follower.</source>
        <translation>Höchstzahl unbestätigter Snapshot-Blöcke pro Follower.</translation>
    </message>
</context>
<context>
    <name>ui::TuningPanel</name>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>%1 (own settings)</source>
        <translation>%1 (eigene Werte)</translation>
    </message>
    <message>
        <source>Restore the timers and limits that the cluster started with</source>
        <translation>Die anfänglichen Timer und Limits des Clusters wiederherstellen</translation>
    </message>
    <message>
        <source>Give this node the cluster&apos;s timers and limits</source>
        <translation>Diesem Knoten die Timer und Limits des Clusters geben</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>Gilt für</translation>
    </message>
</context>
<context>
    <name>ui::Unread</name>
    <message>
        <source>not read yet</source>
        <translation>noch nicht gelesen</translation>
    </message>
</context>
<context>
    <name>ui::WhatIfDialog</name>
    <message>
        <source>With: %1</source>
        <comment>a rule</comment>
        <translation>Mit: %1</translation>
    </message>
    <message>
        <source>Without: %1</source>
        <comment>a rule</comment>
        <translation>Ohne: %1</translation>
    </message>
    <message>
        <source>Election timeouts %1 to %2</source>
        <translation>Wahl-Timeouts %1 bis %2</translation>
    </message>
    <message>
        <source>Heartbeat every %1</source>
        <translation>Heartbeat alle %1</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>to</source>
        <comment>from a duration to another</comment>
        <translation>bis</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>Was wäre, wenn…</translation>
    </message>
    <message>
        <source>%1: off</source>
        <comment>a rule</comment>
        <translation>%1: aus</translation>
    </message>
    <message>
        <source>%1: on</source>
        <comment>a rule</comment>
        <translation>%1: an</translation>
    </message>
    <message>
        <source>Link delay %1 ± %2</source>
        <translation>Netzlatenz %1 ± %2</translation>
    </message>
    <message>
        <source>Repeats this run in the Lab up to the playhead, with the same seed and commands. Choose one thing to change.</source>
        <translation>Wiederholt den Lauf im Labor bis zur Abspielposition, mit gleichem Seed und gleichen Befehlen. Wählen Sie eine Änderung.</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>Wahl-Timeout</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>Heartbeat-Intervall</translation>
    </message>
    <message>
        <source>Link delay</source>
        <translation>Netzlatenz</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>Erneut ausführen</translation>
    </message>
    <message>
        <source>Minimum election timeout</source>
        <translation>Minimaler Wahl-Timeout</translation>
    </message>
    <message>
        <source>Maximum election timeout</source>
        <translation>Maximaler Wahl-Timeout</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>Jitter</translation>
    </message>
    <message>
        <source>The run already uses this value.</source>
        <translation>Der Lauf nutzt diesen Wert bereits.</translation>
    </message>
</context>
<context>
    <name>ui::WhyLink</name>
    <message>
        <source>%1 ›</source>
        <comment>a question that is a link</comment>
        <translation>%1 ›</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
</context>
<context>
    <name>ui::WhyView</name>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <comment>a link</comment>
        <translation>Regel: %1</translation>
    </message>
    <message>
        <source>%1 · Rule: %2</source>
        <comment>section of the paper, a link</comment>
        <translation>%1 · Regel: %2</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording to ask why something happened.</source>
        <translation>Starten Sie einen Cluster oder öffnen Sie eine Aufzeichnung, um nach dem Warum zu fragen.</translation>
    </message>
    <message>
        <source>‹ Back to %1</source>
        <comment>an instant</comment>
        <translation>‹ Zurück zu %1</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>Abhilfe: %1</translation>
    </message>
    <message>
        <source>MORE QUESTIONS</source>
        <translation>WEITERE FRAGEN</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>Lektion abspielen</translation>
    </message>
</context>
<context>
    <name>ui::alight</name>
    <message>
        <source>FOLLOWERS</source>
        <translation>FOLLOWER</translation>
    </message>
    <message>
        <source>CANDIDATES</source>
        <translation>KANDIDATEN</translation>
    </message>
    <message>
        <source>LEADERS</source>
        <translation>LEADER</translation>
    </message>
    <message>
        <source>SNAPSHOTS</source>
        <translation>SNAPSHOTS</translation>
    </message>
    <message>
        <source>CLIENTS AND READS</source>
        <translation>CLIENTS UND LESEZUGRIFFE</translation>
    </message>
    <message>
        <source>currentTerm: the latest term that the node has seen. It never decreases.</source>
        <translation>currentTerm: der neueste Term, den der Knoten gesehen hat. Er sinkt nie.</translation>
    </message>
    <message>
        <source>votedFor: the candidate that got its vote in the current term, if any.</source>
        <translation>votedFor: der Kandidat, für den er im aktuellen Term gestimmt hat, falls vorhanden.</translation>
    </message>
    <message>
        <source>log: the entries, each with a command and the term in which the leader received it.</source>
        <translation>log: die Einträge, je mit Befehl und dem Term, in dem der Leader ihn erhielt.</translation>
    </message>
    <message>
        <source>Term, vote and log are durable before the node sends a reply that depends on them.</source>
        <translation>Term, Stimme und Log sind persistent, bevor der Knoten eine davon abhängige Antwort sendet.</translation>
    </message>
    <message>
        <source>commitIndex: the highest index known to be committed. It need not survive a restart.</source>
        <translation>commitIndex: der höchste als committet bekannte Index. Er muss keinen Neustart überstehen.</translation>
    </message>
    <message>
        <source>lastApplied: the highest index applied to the state machine.</source>
        <translation>lastApplied: der höchste auf die Zustandsmaschine angewendete Index.</translation>
    </message>
    <message>
        <source>nextIndex and matchIndex (leader only): for each follower, the next entry to send and the last one known to be replicated. Both are reset after an election.</source>
        <translation>nextIndex und matchIndex (nur Leader): pro Follower der nächste zu sendende und der letzte sicher replizierte Eintrag. Beide werden nach einer Wahl zurückgesetzt.</translation>
    </message>
    <message>
        <source>Apply committed entries to the state machine, in log order.</source>
        <translation>Committete Einträge in Log-Reihenfolge auf die Zustandsmaschine anwenden.</translation>
    </message>
    <message>
        <source>On seeing a higher term, adopt it and become a follower.</source>
        <translation>Einen höheren Term übernehmen und Follower werden.</translation>
    </message>
    <message>
        <source>Ignore replies to requests that are out of date.</source>
        <translation>Antworten auf veraltete Anfragen ignorieren.</translation>
    </message>
    <message>
        <source>Choose election timeouts at random, so that nodes rarely time out together.</source>
        <translation>Wahl-Timeouts zufällig wählen, damit sie selten gleichzeitig ablaufen.</translation>
    </message>
    <message>
        <source>Start as a follower, with the term, vote and log found on disk.</source>
        <translation>Als Follower starten, mit Term, Stimme und Log von der Festplatte.</translation>
    </message>
    <message>
        <source>Reply to requests from candidates and leaders.</source>
        <translation>Anfragen von Kandidaten und Leadern beantworten.</translation>
    </message>
    <message>
        <source>Reset the election timer on hearing from the current leader or granting a vote.</source>
        <translation>Den Wahl-Timer bei Nachricht vom aktuellen Leader oder bei Stimmabgabe zurücksetzen.</translation>
    </message>
    <message>
        <source>If the election timer expires, try to become leader.</source>
        <translation>Bei Ablauf des Wahl-Timers versuchen, Leader zu werden.</translation>
    </message>
    <message>
        <source>With PreVote, first ask whether a majority would vote for you.</source>
        <translation>Mit PreVote zuerst fragen, ob eine Mehrheit zustimmen würde.</translation>
    </message>
    <message>
        <source>To start an election, increment the current term,</source>
        <translation>Zum Start einer Wahl den Term erhöhen,</translation>
    </message>
    <message>
        <source>cast a vote for yourself,</source>
        <translation>für sich selbst stimmen,</translation>
    </message>
    <message>
        <source>reset the election timer,</source>
        <translation>den Wahl-Timer zurücksetzen</translation>
    </message>
    <message>
        <source>and send RequestVote to all other voters, retrying until they reply.</source>
        <translation>und RequestVote an alle anderen Voter senden, bis sie antworten.</translation>
    </message>
    <message>
        <source>Count each vote once, even if the reply arrives twice.</source>
        <translation>Jede Stimme einmal zählen, auch wenn die Antwort doppelt ankommt.</translation>
    </message>
    <message>
        <source>With votes from a majority, become leader.</source>
        <translation>Mit den Stimmen einer Mehrheit Leader werden.</translation>
    </message>
    <message>
        <source>On hearing from the leader of the current term, become a follower.</source>
        <translation>Bei Nachricht vom Leader des aktuellen Terms Follower werden.</translation>
    </message>
    <message>
        <source>If so many votes are denied that a majority is impossible, become a follower.</source>
        <translation>Follower werden, wenn zu viele Absagen eine Mehrheit ausschließen.</translation>
    </message>
    <message>
        <source>If the election timer expires without a winner, try again.</source>
        <translation>Läuft der Wahl-Timer ohne Sieger ab, erneut antreten.</translation>
    </message>
    <message>
        <source>Send heartbeats at once and then periodically, to prevent election timeouts.</source>
        <translation>Sofort und dann regelmäßig Heartbeats senden, um Wahl-Timeouts zu verhindern.</translation>
    </message>
    <message>
        <source>Append a no-op entry at the start of the term. Committing it also commits all earlier entries.</source>
        <translation>Zu Beginn des Terms einen No-op-Eintrag anhängen. Sein Commit schließt alle früheren Einträge ein.</translation>
    </message>
    <message>
        <source>Append each client command to the local log.</source>
        <translation>Jeden Client-Befehl an das eigene Log anhängen.</translation>
    </message>
    <message>
        <source>Send each follower the entries from its nextIndex onward.</source>
        <translation>Jedem Follower die Einträge ab seinem nextIndex senden.</translation>
    </message>
    <message>
        <source>If the follower accepts them, advance its nextIndex and matchIndex.</source>
        <translation>Nimmt er sie an, seinen nextIndex und matchIndex erhöhen.</translation>
    </message>
    <message>
        <source>If the follower rejects them, lower its nextIndex and retry. Also retry if it does not reply.</source>
        <translation>Lehnt er sie ab, seinen nextIndex senken und erneut senden. Auch ohne Antwort erneut senden.</translation>
    </message>
    <message>
        <source>Commit an entry from the current term once a majority stores it. This also commits all earlier entries.</source>
        <translation>Einen Eintrag des aktuellen Terms committen, sobald eine Mehrheit ihn speichert. Das schließt alle früheren Einträge ein.</translation>
    </message>
    <message>
        <source>Reply to the client after its command has been applied.</source>
        <translation>Dem Client antworten, sobald sein Befehl angewendet ist.</translation>
    </message>
    <message>
        <source>Step down if a majority does not reply within an election timeout.</source>
        <translation>Zurücktreten, wenn innerhalb eines Wahl-Timeouts keine Mehrheit antwortet.</translation>
    </message>
    <message>
        <source>Deny the vote if the candidate&apos;s term is out of date.</source>
        <translation>Die Stimme verweigern, wenn der Term des Kandidaten veraltet ist.</translation>
    </message>
    <message>
        <source>Deny the vote within the minimum election timeout of hearing from a leader.</source>
        <translation>Die Stimme verweigern, wenn sich innerhalb des minimalen Wahl-Timeouts ein Leader gemeldet hat.</translation>
    </message>
    <message>
        <source>Deny the vote if it has already gone to another candidate in this term.</source>
        <translation>Die Stimme verweigern, wenn sie in diesem Term schon an einen anderen ging.</translation>
    </message>
    <message>
        <source>Deny the vote if the candidate&apos;s log is less up-to-date. The last term decides; if it is equal, the length decides.</source>
        <translation>Die Stimme verweigern, wenn das Log des Kandidaten weniger aktuell ist. Der letzte Term entscheidet, bei Gleichstand die Länge.</translation>
    </message>
    <message>
        <source>Otherwise, grant the vote.</source>
        <translation>Andernfalls für den Kandidaten stimmen.</translation>
    </message>
    <message>
        <source>Reply to a pre-vote without changing the term, the vote or the election timer.</source>
        <translation>Ein Pre-Vote beantworten, ohne Term, Stimme oder Wahl-Timer zu ändern.</translation>
    </message>
    <message>
        <source>Reject the request if the leader&apos;s term is out of date.</source>
        <translation>Ablehnen, wenn der Term des Leaders veraltet ist.</translation>
    </message>
    <message>
        <source>Reject the request if the log has no entry that matches prevLogIndex and prevLogTerm.</source>
        <translation>Ablehnen, wenn kein Eintrag zu prevLogIndex und prevLogTerm passt.</translation>
    </message>
    <message>
        <source>If an entry conflicts with a new one (same index, different term), truncate the log from there.</source>
        <translation>Bei Konflikt mit einem neuen Eintrag (gleicher Index, anderer Term) das Log ab dort kürzen.</translation>
    </message>
    <message>
        <source>Append the entries that are not in the log yet.</source>
        <translation>Die noch fehlenden Einträge anhängen.</translation>
    </message>
    <message>
        <source>Advance commitIndex to the leader&apos;s, but not past the last entry that this request covers.</source>
        <translation>commitIndex auf den des Leaders erhöhen, höchstens bis zum letzten Eintrag, den diese Anfrage abdeckt.</translation>
    </message>
    <message>
        <source>When the log grows too large, take a snapshot of the state machine.</source>
        <translation>Wird das Log zu groß, einen Snapshot der Zustandsmaschine erstellen.</translation>
    </message>
    <message>
        <source>Once the snapshot is durable, discard the entries that it covers.</source>
        <translation>Sobald der Snapshot persistent ist, die abgedeckten Einträge verwerfen.</translation>
    </message>
    <message>
        <source>If a follower needs discarded entries, send it the snapshot in chunks.</source>
        <translation>Braucht ein Follower verworfene Einträge, ihm blockweise den Snapshot senden.</translation>
    </message>
    <message>
        <source>After the last chunk, load the snapshot into the state machine and discard the entries that it replaces.</source>
        <translation>Nach dem letzten Block den Snapshot in die Zustandsmaschine laden und die ersetzten Einträge verwerfen.</translation>
    </message>
    <message>
        <source>Discard a snapshot that was corrupted in transit.</source>
        <translation>Einen unterwegs beschädigten Snapshot verwerfen.</translation>
    </message>
    <message>
        <source>Always use the latest configuration in the log, whether or not it is committed.</source>
        <translation>Immer die neueste Konfiguration im Log nutzen, ob committet oder nicht.</translation>
    </message>
    <message>
        <source>Let a new node catch up as a learner before it becomes a voter.</source>
        <translation>Neue Knoten als Learner aufholen lassen, bevor sie Voter werden.</translation>
    </message>
    <message>
        <source>To change several voters, enter joint consensus: decisions need majorities of both the old and the new voters.</source>
        <translation>Mehrere Voter per Joint Consensus ändern: Entscheidungen brauchen je eine Mehrheit der alten und der neuen Voter.</translation>
    </message>
    <message>
        <source>Adding or removing one voter needs no joint consensus, because the majorities overlap.</source>
        <translation>Kommt oder geht nur ein Voter, ist kein Joint Consensus nötig, weil sich die Mehrheiten überschneiden.</translation>
    </message>
    <message>
        <source>Once the joint configuration is committed, append the new configuration.</source>
        <translation>Sobald die Übergangskonfiguration committet ist, die neue Konfiguration anhängen.</translation>
    </message>
    <message>
        <source>Reject a membership change until the previous one is committed.</source>
        <translation>Eine Konfigurationsänderung ablehnen, bis die vorige committet ist.</translation>
    </message>
    <message>
        <source>Reject a membership change until an entry from the current term is committed.</source>
        <translation>Eine Konfigurationsänderung ablehnen, bis ein Eintrag des aktuellen Terms committet ist.</translation>
    </message>
    <message>
        <source>A removed leader steps down once the new configuration is committed.</source>
        <translation>Ein entfernter Leader tritt zurück, sobald die neue Konfiguration committet ist.</translation>
    </message>
    <message>
        <source>To transfer leadership, bring the target up to date, then tell it to start an election.</source>
        <translation>Zur Leader-Übergabe den Zielknoten aufholen und dann eine Wahl starten lassen.</translation>
    </message>
    <message>
        <source>Forward client requests to the leader. (In the paper, the node redirects the client instead.)</source>
        <translation>Client-Anfragen an den Leader weiterleiten. (Im Paper wird der Client an ihn verwiesen.)</translation>
    </message>
    <message>
        <source>ReadIndex: before serving a read, the leader confirms with a majority that it is still the leader.</source>
        <translation>ReadIndex: Vor dem Lesen lässt sich der Leader von einer Mehrheit bestätigen.</translation>
    </message>
    <message>
        <source>Lease read: the leader replies on its own while no other leader can have been elected.</source>
        <translation>Lesen per Lease: Der Leader antwortet allein, solange kein anderer gewählt sein kann.</translation>
    </message>
    <message>
        <source>Log read: the read is appended and committed like any other command.</source>
        <translation>Lesen über das Log: Der Zugriff wird wie jeder Befehl angehängt und committet.</translation>
    </message>
    <message>
        <source>Local read: any node replies from its own state machine. The result may be stale.</source>
        <translation>Lokales Lesen: Jeder Knoten antwortet aus seiner Zustandsmaschine. Der Wert kann veraltet sein.</translation>
    </message>
    <message>
        <source>Recognize a retried command by its serial number, and do not execute it again.</source>
        <translation>Wiederholte Befehle an der Seriennummer erkennen und nicht erneut ausführen.</translation>
    </message>
    <message>
        <source>not in the paper</source>
        <translation>nicht im Paper</translation>
    </message>
    <message>
        <source>STATE</source>
        <translation>ZUSTAND</translation>
    </message>
    <message>
        <source>ALL NODES</source>
        <translation>ALLE KNOTEN</translation>
    </message>
    <message>
        <source>RECEIVING RequestVote</source>
        <translation>EMPFANG VON RequestVote</translation>
    </message>
    <message>
        <source>RECEIVING AppendEntries</source>
        <translation>EMPFANG VON AppendEntries</translation>
    </message>
    <message>
        <source>MEMBERSHIP AND LEADERSHIP</source>
        <translation>MITGLIEDER UND ÜBERGABE</translation>
    </message>
</context>
<context>
    <name>ui::branches</name>
    <message>
        <source>Branch %1</source>
        <translation>Zweig %1</translation>
    </message>
    <message>
        <source>At %1, only on the left: you %2.</source>
        <translation>Bei %1, nur links: Sie %2.</translation>
    </message>
    <message>
        <source>At %1, only on the right: you %2.</source>
        <translation>Bei %1, nur rechts: Sie %2.</translation>
    </message>
    <message>
        <source>At %1, on the left you %2, and on the right you %3.</source>
        <translation>Bei %1, links: Sie %2. Rechts: Sie %3.</translation>
    </message>
</context>
<context>
    <name>ui::exports</name>
    <message>
        <source>There is not enough memory for this picture. Choose a smaller size.</source>
        <translation>Der Speicher reicht für dieses Bild nicht aus. Wählen Sie eine kleinere Größe.</translation>
    </message>
</context>
<context>
    <name>ui::exports::FfmpegSink</name>
    <message>
        <source>%1 cannot be started</source>
        <translation>%1 lässt sich nicht starten</translation>
    </message>
    <message>
        <source>ffmpeg stopped unexpectedly</source>
        <translation>ffmpeg wurde unerwartet beendet</translation>
    </message>
    <message>
        <source>ffmpeg reported: %1</source>
        <translation>ffmpeg meldet: %1</translation>
    </message>
</context>
<context>
    <name>ui::exports::FilmDialog</name>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 Pixel</translation>
    </message>
    <message>
        <source>GIF: for web pages and slides</source>
        <translation>GIF: für Webseiten und Folien</translation>
    </message>
    <message>
        <source>MP4: H.264</source>
        <translation>MP4: H.264</translation>
    </message>
    <message>
        <source>WebM: VP9</source>
        <translation>WebM: VP9</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Frames per second</source>
        <translation>Bilder pro Sekunde</translation>
    </message>
    <message>
        <source>Export video</source>
        <translation>Video exportieren</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>1/%1 der Echtzeit</translation>
    </message>
    <message>
        <source>%1 × real time</source>
        <translation>%1 × Echtzeit</translation>
    </message>
    <message>
        <source>Same as the window</source>
        <translation>Wie im Fenster</translation>
    </message>
    <message>
        <source>Video speed</source>
        <translation>Videotempo</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>Dateiformat</translation>
    </message>
    <message>
        <source>Video size</source>
        <translation>Videogröße</translation>
    </message>
    <message>
        <source>Video theme</source>
        <translation>Farbschema des Videos</translation>
    </message>
    <message>
        <source>MP4 and WebM need ffmpeg, which is not installed (on Debian: sudo apt install ffmpeg). GIF works without it.</source>
        <translation>MP4 und WebM brauchen ffmpeg, das nicht installiert ist (Debian: sudo apt install ffmpeg). GIF geht auch ohne.</translation>
    </message>
    <message>
        <source>The video would last %1 and exceed the limit of %2 frames. Choose a shorter range or a higher speed.</source>
        <translation>Das Video würde %1 dauern und das Limit von %2 Bildern übersteigen. Wählen Sie einen kürzeren Zeitraum oder ein höheres Tempo.</translation>
    </message>
    <message numerus="yes">
        <source>%n frames, %1 of video.</source>
        <translation>
            <numerusform>%n Bild, %1 Video.</numerusform>
            <numerusform>%n Bilder, %1 Video.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::exports::GifSink</name>
    <message>
        <source>The GIF could not be encoded.</source>
        <translation>Das GIF ließ sich nicht kodieren.</translation>
    </message>
</context>
<context>
    <name>ui::exports::PictureDialog</name>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>Export picture</source>
        <translation>Bild exportieren</translation>
    </message>
    <message>
        <source>SVG: scalable, for the web and for editing</source>
        <translation>SVG: skalierbar, fürs Web und zum Bearbeiten</translation>
    </message>
    <message>
        <source>PDF: scalable, for print</source>
        <translation>PDF: skalierbar, für den Druck</translation>
    </message>
    <message>
        <source>%1 dots per inch</source>
        <translation>%1 Punkte pro Zoll</translation>
    </message>
    <message>
        <source>Resolution</source>
        <translation>Auflösung</translation>
    </message>
    <message>
        <source>Width in pixels</source>
        <translation>Breite in Pixeln</translation>
    </message>
    <message>
        <source>Height in pixels</source>
        <translation>Höhe in Pixeln</translation>
    </message>
    <message>
        <source>Dots per inch</source>
        <translation>Punkte pro Zoll</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Slide, 16:9</source>
        <translation>Folie, 16:9</translation>
    </message>
    <message>
        <source>Slide, 4:3</source>
        <translation>Folie, 4:3</translation>
    </message>
    <message>
        <source>A4, landscape</source>
        <translation>A4, quer</translation>
    </message>
    <message>
        <source>A5, landscape</source>
        <translation>A5, quer</translation>
    </message>
    <message>
        <source>%1 × %2 cm</source>
        <translation>%1 × %2 cm</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>PNG: bitmap</source>
        <translation>PNG: Rastergrafik</translation>
    </message>
    <message>
        <source>Light, for printing</source>
        <translation>Hell, zum Drucken</translation>
    </message>
    <message>
        <source>Same as the window</source>
        <translation>Wie im Fenster</translation>
    </message>
    <message>
        <source>View to export</source>
        <translation>Zu exportierende Ansicht</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>Dateiformat</translation>
    </message>
    <message>
        <source>Picture size</source>
        <translation>Bildgröße</translation>
    </message>
    <message>
        <source>Picture theme</source>
        <translation>Farbschema des Bilds</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Angepasst</translation>
    </message>
    <message>
        <source>%1 × %2 pixels; %3 in print</source>
        <translation>%1 × %2 Pixel; gedruckt %3</translation>
    </message>
    <message>
        <source>%1; the text is searchable</source>
        <translation>%1; der Text ist durchsuchbar</translation>
    </message>
</context>
<context>
    <name>ui::exports::SpanBox</name>
    <message>
        <source>Up to the playhead</source>
        <translation>Bis zur Abspielposition</translation>
    </message>
    <message>
        <source> s</source>
        <comment>seconds</comment>
        <translation> s</translation>
    </message>
    <message>
        <source>Whole run</source>
        <translation>Ganzer Lauf</translation>
    </message>
    <message>
        <source>From the playhead</source>
        <translation>Ab der Abspielposition</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Angepasst</translation>
    </message>
    <message>
        <source>Range to export</source>
        <translation>Zu exportierender Zeitraum</translation>
    </message>
    <message>
        <source>From, in seconds of cluster time</source>
        <translation>Von, in Sekunden Clusterzeit</translation>
    </message>
    <message>
        <source>To, in seconds of cluster time</source>
        <translation>Bis, in Sekunden Clusterzeit</translation>
    </message>
</context>
<context>
    <name>ui::exports::Transcript</name>
    <message>
        <source>A live cluster</source>
        <translation>Ein Live-Cluster</translation>
    </message>
    <message>
        <source>The Lab, seed %1</source>
        <translation>Das Labor, Seed %1</translation>
    </message>
    <message>
        <source>nodes: %1</source>
        <translation>Knoten: %1</translation>
    </message>
    <message>
        <source>rules off: %1</source>
        <translation>Regeln aus: %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>Transcript of a run</source>
        <translation>Transkript eines Laufs</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>Section</source>
        <translation>Abschnitt</translation>
    </message>
    <message>
        <source>Imported from another program</source>
        <translation>Aus einem anderen Programm importiert</translation>
    </message>
    <message>
        <source>link delay: %1 ± %2</source>
        <translation>Netzlatenz: %1 ± %2</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>The transcript cannot be written: %1</source>
        <translation>Das Transkript lässt sich nicht schreiben: %1</translation>
    </message>
</context>
<context>
    <name>ui::exports::TranscriptDialog</name>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Export transcript</source>
        <translation>Transkript exportieren</translation>
    </message>
    <message>
        <source>Plain text</source>
        <translation>Reiner Text</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>Umfang</translation>
    </message>
    <message>
        <source>Major events</source>
        <translation>Wichtige Ereignisse</translation>
    </message>
    <message>
        <source>Node events</source>
        <translation>Knotenereignisse</translation>
    </message>
    <message>
        <source>All events, including packets</source>
        <translation>Alle Ereignisse samt Paketen</translation>
    </message>
    <message>
        <source>Markdown table</source>
        <translation>Markdown-Tabelle</translation>
    </message>
    <message>
        <source>Level of detail</source>
        <translation>Detailgrad</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>Dateiformat</translation>
    </message>
</context>
<context>
    <name>ui::faults</name>
    <message>
        <source>Isolate the leader</source>
        <translation>Leader isolieren</translation>
    </message>
    <message>
        <source>Split into halves</source>
        <translation>In Hälften teilen</translation>
    </message>
    <message>
        <source>Bridge</source>
        <translation>Brücke</translation>
    </message>
    <message>
        <source>Ring of majorities</source>
        <translation>Ring der Mehrheiten</translation>
    </message>
    <message>
        <source>With an even number of nodes, neither side has a majority.</source>
        <translation>Bei gerader Knotenzahl hat keine Seite die Mehrheit.</translation>
    </message>
    <message>
        <source>uniform</source>
        <translation>gleichverteilt</translation>
    </message>
    <message>
        <source>exponential</source>
        <translation>exponentiell</translation>
    </message>
    <message>
        <source>normal</source>
        <translation>normal</translation>
    </message>
    <message>
        <source>any</source>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>%1 has stopped: %2</source>
        <translation>%1 ist stehen geblieben: %2</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>verwerfen</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>verzögern</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>duplizieren</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>beschädigen</translation>
    </message>
    <message>
        <source>reorder</source>
        <translation>umordnen</translation>
    </message>
    <message>
        <source>hold</source>
        <translation>zurückhalten</translation>
    </message>
    <message>
        <source>ahead</source>
        <comment>a clock</comment>
        <translation>geht vor</translation>
    </message>
    <message>
        <source>behind</source>
        <comment>a clock</comment>
        <translation>geht nach</translation>
    </message>
    <message>
        <source>Put the leader in a minority</source>
        <translation>Leader in die Minderheit</translation>
    </message>
    <message>
        <source>Cut off a third</source>
        <translation>Ein Drittel abtrennen</translation>
    </message>
    <message>
        <source>The isolated leader can no longer commit. If the others are a majority, they elect a new leader.</source>
        <translation>Der isolierte Leader kann nicht mehr committen. Bilden die anderen eine Mehrheit, wählen sie einen neuen.</translation>
    </message>
    <message>
        <source>The majority elects a new leader in a higher term. The old leader cannot commit anything.</source>
        <translation>Die Mehrheit wählt in einem höheren Term einen neuen Leader. Der alte kann nichts committen.</translation>
    </message>
    <message>
        <source>The majority keeps working. The nodes that are cut off cannot win an election.</source>
        <translation>Die Mehrheit arbeitet weiter. Die abgetrennten Knoten können keine Wahl gewinnen.</translation>
    </message>
    <message>
        <source>The cluster splits in two, and only one node can reach both sides.</source>
        <translation>Der Cluster zerfällt in zwei Teile, und nur ein Knoten erreicht beide.</translation>
    </message>
    <message>
        <source>Every node reaches a majority, but no two nodes reach the same majority.</source>
        <translation>Jeder Knoten erreicht eine Mehrheit, aber jeder eine andere.</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>Zurzeit gibt es keinen Leader.</translation>
    </message>
    <message numerus="yes">
        <source>This partition needs at least %n nodes.</source>
        <translation>
            <numerusform>Diese Partition braucht mindestens %n Knoten.</numerusform>
            <numerusform>Diese Partition braucht mindestens %n Knoten.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::hints</name>
    <message>
        <source>Press L to kill the leader %1, and watch who takes over.</source>
        <translation>L lässt den Leader %1 abstürzen: Wer übernimmt?</translation>
    </message>
    <message>
        <source>This is a recording. Drag the playhead, or step with the comma and period keys.</source>
        <translation>Das ist eine Aufzeichnung. Ziehen Sie die Abspielposition oder gehen Sie mit Komma und Punkt schrittweise.</translation>
    </message>
    <message>
        <source>A fault or command broke one of Raft&apos;s assumptions, so this is not a bug. The Events panel shows which.</source>
        <translation>Kein Bug: Eine Störung oder ein Befehl hat eine Annahme von Raft verletzt. Näheres unter „Ereignisse“.</translation>
    </message>
    <message>
        <source>A property was violated. The red events in the Events panel led to it.</source>
        <translation>Eine Eigenschaft wurde verletzt. Die roten Zeilen unter „Ereignisse“ zeigen, wie es dazu kam.</translation>
    </message>
    <message>
        <source>Only %1 of %2 nodes are up, and an election needs a majority. Press H to restart the others.</source>
        <translation>Laufende Knoten: nur %1 von %2. Eine Wahl braucht eine Mehrheit. H startet die anderen neu.</translation>
    </message>
    <message>
        <source>Right-click a node on each side and append an entry. Only a majority can commit. Then press H to heal, and watch the logs.</source>
        <translation>Hängen Sie per Rechtsklick auf jeder Seite einen Eintrag an. Nur eine Mehrheit kann committen. Heben Sie dann mit H die Partition auf und beobachten Sie die Logs.</translation>
    </message>
    <message>
        <source>There is no leader. The first node whose ring runs out starts an election. Press T to make the selected node time out now.</source>
        <translation>Es gibt keinen Leader. Wessen Ring zuerst abläuft, der startet eine Wahl. T löst den Timeout des ausgewählten Knotens sofort aus.</translation>
    </message>
    <message>
        <source>Press A to append an entry. It has a dashed outline until the node knows that it is committed.</source>
        <translation>A hängt einen Eintrag an. Er ist gestrichelt umrandet, bis der Knoten vom Commit weiß.</translation>
    </message>
    <message>
        <source>Drag a line across the picture to partition the cluster.</source>
        <translation>Ziehen Sie eine Linie durch das Bild, um den Cluster zu partitionieren.</translation>
    </message>
    <message>
        <source>Press H to restart the node. It returns with whatever is on its disk.</source>
        <translation>H startet den Knoten neu. Er kehrt mit dem zurück, was auf seiner Festplatte steht.</translation>
    </message>
</context>
<context>
    <name>ui::inspector</name>
    <message>
        <source>%1 · term %2</source>
        <translation>%1 · Term %2</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>in %1</translation>
    </message>
    <message>
        <source>granted</source>
        <translation>gegeben</translation>
    </message>
    <message>
        <source>probing</source>
        <translation>sondiert</translation>
    </message>
    <message>
        <source>replicating</source>
        <translation>repliziert</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>ON DISK (SURVIVES A CRASH)</source>
        <translation>AUF PLATTE (ÜBERLEBT ABSTURZ)</translation>
    </message>
    <message>
        <source>currentTerm</source>
        <translation>currentTerm</translation>
    </message>
    <message>
        <source>votedFor</source>
        <translation>votedFor</translation>
    </message>
    <message>
        <source>last entry</source>
        <translation>letzter Eintrag</translation>
    </message>
    <message>
        <source>IN MEMORY</source>
        <translation>IM SPEICHER</translation>
    </message>
    <message>
        <source>commitIndex</source>
        <translation>commitIndex</translation>
    </message>
    <message>
        <source>lastApplied</source>
        <translation>lastApplied</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>Wahl-Timer</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>Heartbeat-Timer</translation>
    </message>
    <message>
        <source>VOTES</source>
        <translation>STIMMEN</translation>
    </message>
    <message>
        <source>next %1 · match %2 · %3</source>
        <translation>next %1 · match %2 · %3</translation>
    </message>
    <message>
        <source>STATE MACHINE</source>
        <translation>ZUSTANDSMASCHINE</translation>
    </message>
    <message>
        <source>PACKETS</source>
        <translation>PAKETE</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>received</source>
        <translation>empfangen</translation>
    </message>
    <message>
        <source>lost: %1</source>
        <translation>verloren: %1</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>Eintrag %1</translation>
    </message>
    <message>
        <source>term %1, in the log of %2</source>
        <translation>Term %1, im Log von %2</translation>
    </message>
    <message>
        <source>command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>CONTENTS</source>
        <translation>INHALT</translation>
    </message>
    <message>
        <source>type</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>Packet</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>sent at</source>
        <translation>gesendet bei</translation>
    </message>
    <message>
        <source>arrives at</source>
        <translation>kommt an bei</translation>
    </message>
    <message>
        <source>FIELDS</source>
        <translation>FELDER</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>Paket %1</translation>
    </message>
    <message>
        <source>Event %1</source>
        <translation>Ereignis %1</translation>
    </message>
    <message>
        <source>%1  %2 %3</source>
        <comment>time, who, what</comment>
        <translation>%1  %2 %3</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>held</source>
        <translation>zurückgehalten</translation>
    </message>
    <message>
        <source>down: %1</source>
        <translation>ausgefallen: %1</translation>
    </message>
    <message>
        <source>down</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>%1 · paused</source>
        <translation>%1 · angehalten</translation>
    </message>
    <message>
        <source>%1 · for %2</source>
        <translation>%1 · seit %2</translation>
    </message>
    <message>
        <source>packets lost</source>
        <translation>verlorene Pakete</translation>
    </message>
    <message>
        <source>packets held</source>
        <translation>zurückgehaltene Pakete</translation>
    </message>
    <message>
        <source>packets delayed</source>
        <translation>verzögerte Pakete</translation>
    </message>
    <message>
        <source>writes slowed</source>
        <translation>gebremste Schreibvorgänge</translation>
    </message>
    <message>
        <source>Fault %1</source>
        <translation>Störung %1</translation>
    </message>
    <message>
        <source>since</source>
        <translation>seit</translation>
    </message>
    <message>
        <source>snapshot to %1</source>
        <translation>Snapshot an %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>CONFIGURATION</source>
        <translation>KONFIGURATION</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>committet</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>noch nicht</translation>
    </message>
    <message>
        <source>last transfer to</source>
        <translation>letzte Übergabe an</translation>
    </message>
    <message>
        <source>lease until</source>
        <translation>Lease bis</translation>
    </message>
    <message>
        <source>SNAPSHOT</source>
        <translation>SNAPSHOT</translation>
    </message>
    <message>
        <source>size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>CLIENT SESSIONS</source>
        <translation>CLIENT-SITZUNGEN</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>Sitzung %1</translation>
    </message>
    <message>
        <source>session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>committed, in its snapshot</source>
        <translation>committet, in seinem Snapshot</translation>
    </message>
    <message>
        <source>no reply yet</source>
        <translation>noch keine Antwort</translation>
    </message>
    <message>
        <source>granted, reply in flight</source>
        <translation>gegeben, Antwort unterwegs</translation>
    </message>
    <message>
        <source>denied, reply in flight</source>
        <translation>verweigert, Antwort unterwegs</translation>
    </message>
    <message>
        <source>denied</source>
        <translation>verweigert</translation>
    </message>
    <message>
        <source>pending writes</source>
        <translation>offene Schreibvorgänge</translation>
    </message>
    <message>
        <source>total writes</source>
        <translation>Schreibvorgänge gesamt</translation>
    </message>
    <message>
        <source>disk ID</source>
        <translation>Platten-ID</translation>
    </message>
    <message>
        <source>PRE-VOTES</source>
        <translation>PRE-VOTES</translation>
    </message>
    <message>
        <source>FOLLOWER PROGRESS</source>
        <translation>STAND DER FOLLOWER</translation>
    </message>
    <message>
        <source>log index</source>
        <translation>Log-Index</translation>
    </message>
    <message>
        <source>none (initial)</source>
        <translation>keiner (Start)</translation>
    </message>
    <message>
        <source>transferring leadership to</source>
        <translation>Leader-Übergabe an</translation>
    </message>
    <message>
        <source>last membership change</source>
        <translation>letzte Änderung</translation>
    </message>
    <message>
        <source>last included entry</source>
        <translation>letzter enthaltener Eintrag</translation>
    </message>
    <message>
        <source>source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>this node</source>
        <translation>dieser Knoten</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>persistent</translation>
    </message>
    <message>
        <source>first log index</source>
        <translation>erster Log-Index</translation>
    </message>
    <message>
        <source>receiving from %1</source>
        <translation>Empfang von %1</translation>
    </message>
    <message>
        <source>%1 · serial %2 · last used at index %3</source>
        <translation>%1 · Seriennr. %2 · zuletzt bei Index %3</translation>
    </message>
    <message>
        <source>unknown: the recording does not include the snapshot&apos;s contents</source>
        <translation>unbekannt: der Inhalt des Snapshots ist nicht aufgezeichnet</translation>
    </message>
    <message>
        <source>lost when the node stopped; it is rebuilt after a restart</source>
        <translation>beim Stopp verloren; wird nach dem Neustart neu aufgebaut</translation>
    </message>
    <message>
        <source>more keys</source>
        <translation>weitere Schlüssel</translation>
    </message>
    <message>
        <source>empty: no keys are set</source>
        <translation>leer: keine Schlüssel gesetzt</translation>
    </message>
    <message>
        <source>SETTINGS FOR THIS NODE ONLY</source>
        <translation>NUR FÜR DIESEN KNOTEN</translation>
    </message>
    <message>
        <source>on</source>
        <comment>a rule</comment>
        <translation>an</translation>
    </message>
    <message>
        <source>off</source>
        <comment>a rule</comment>
        <translation>aus</translation>
    </message>
    <message>
        <source>min. election timeout</source>
        <translation>min. Wahl-Timeout</translation>
    </message>
    <message>
        <source>max. election timeout</source>
        <translation>max. Wahl-Timeout</translation>
    </message>
    <message>
        <source>heartbeat interval</source>
        <translation>Heartbeat-Intervall</translation>
    </message>
    <message>
        <source>max. messages in flight</source>
        <translation>max. offene Nachrichten</translation>
    </message>
    <message>
        <source>max. bytes in flight</source>
        <translation>max. offene Bytes</translation>
    </message>
    <message>
        <source>max. uncommitted bytes</source>
        <translation>max. Bytes ohne Commit</translation>
    </message>
    <message>
        <source>max. pending reads</source>
        <translation>max. offene Lesezugriffe</translation>
    </message>
    <message>
        <source>snapshot entry threshold</source>
        <translation>Snapshot-Schwelle (Einträge)</translation>
    </message>
    <message>
        <source>snapshot size threshold</source>
        <translation>Snapshot-Schwelle (Größe)</translation>
    </message>
    <message>
        <source>entries kept</source>
        <translation>behaltene Einträge</translation>
    </message>
    <message>
        <source>max. chunks in flight</source>
        <translation>max. offene Blöcke</translation>
    </message>
    <message>
        <source>not in the log of %1 at this time</source>
        <translation>zu dieser Zeit nicht im Log von %1</translation>
    </message>
    <message>
        <source>no-op entry</source>
        <translation>No-op-Eintrag</translation>
    </message>
    <message>
        <source>serial number</source>
        <translation>Seriennummer</translation>
    </message>
    <message>
        <source>ON EACH NODE</source>
        <translation>AUF JEDEM KNOTEN</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>fehlend</translation>
    </message>
    <message>
        <source>a different entry from term %1</source>
        <translation>ein anderer Eintrag aus Term %1</translation>
    </message>
    <message>
        <source>DELIVERY</source>
        <translation>ZUSTELLUNG</translation>
    </message>
    <message>
        <source>status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>DESCRIPTION</source>
        <translation>BESCHREIBUNG</translation>
    </message>
    <message>
        <source>held on the link</source>
        <translation>zurückgehalten</translation>
    </message>
    <message>
        <source>queued at the receiver</source>
        <translation>wartet beim Empfänger</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>unterwegs</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>zugestellt</translation>
    </message>
    <message>
        <source>not in flight at this time</source>
        <translation>zu dieser Zeit nicht unterwegs</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>Fundstelle</translation>
    </message>
    <message>
        <source>CAUSES</source>
        <translation>URSACHEN</translation>
    </message>
    <message>
        <source>AS RECORDED</source>
        <translation>WIE AUFGEZEICHNET</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>verbunden</translation>
    </message>
    <message>
        <source>IN FLIGHT</source>
        <translation>UNTERWEGS</translation>
    </message>
    <message>
        <source>no packets</source>
        <translation>keine Pakete</translation>
    </message>
    <message>
        <source>at least %1, still counting</source>
        <translation>mindestens %1, Zählung läuft</translation>
    </message>
    <message>
        <source>EFFECTS</source>
        <translation>WIRKUNGEN</translation>
    </message>
    <message>
        <source>packets duplicated</source>
        <translation>duplizierte Pakete</translation>
    </message>
    <message>
        <source>packets queued</source>
        <translation>gepufferte Pakete</translation>
    </message>
    <message>
        <source>not active at this time</source>
        <translation>zu dieser Zeit nicht aktiv</translation>
    </message>
    <message>
        <source>active for %1</source>
        <translation>aktiv seit %1</translation>
    </message>
    <message>
        <source>first event</source>
        <translation>erstes Ereignis</translation>
    </message>
    <message>
        <source>ends at</source>
        <translation>endet bei</translation>
    </message>
    <message>
        <source>repeats every</source>
        <translation>Intervall</translation>
    </message>
    <message>
        <source>FROM THE IMPORTED LOG</source>
        <translation>AUS DEM IMPORTIERTEN LOG</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>in its log</source>
        <translation>im Log</translation>
    </message>
    <message>
        <source>AS LAST SEEN</source>
        <translation>LETZTER BEKANNTER STAND</translation>
    </message>
    <message>
        <source>durable state</source>
        <translation>persistenter Zustand</translation>
    </message>
    <message>
        <source>PROOF OF THE VIOLATION</source>
        <translation>BEWEIS DER VERLETZUNG</translation>
    </message>
</context>
<context>
    <name>ui::machines</name>
    <message numerus="yes">
        <source>%1: %n entries behind.</source>
        <comment>nodes</comment>
        <translation>
            <numerusform>%1: %n Eintrag zurück.</numerusform>
            <numerusform>%1: %n Einträge zurück.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>All nodes are down, so there is no state to show.</source>
        <translation>Alle Knoten sind ausgefallen; es gibt keinen Zustand zu zeigen.</translation>
    </message>
    <message>
        <source>Safety violation: %1 have applied up to index %2, but their states differ.</source>
        <comment>nodes, index</comment>
        <translation>Safety-Verletzung: %1 haben das Log bis Index %2 angewendet, ihre Zustände sind aber verschieden.</translation>
    </message>
    <message>
        <source>%1 is furthest ahead and has applied up to index %2.</source>
        <comment>node, index</comment>
        <translation>%1 ist am weitesten und hat das Log bis Index %2 angewendet.</translation>
    </message>
    <message>
        <source>%1 have applied up to index %2, and their states are equal.</source>
        <comment>nodes, index</comment>
        <translation>%1 haben das Log bis Index %2 angewendet, ihre Zustände sind gleich.</translation>
    </message>
</context>
<context>
    <name>ui::members</name>
    <message>
        <source>%1, leader</source>
        <translation>%1, Leader</translation>
    </message>
    <message>
        <source>Down.</source>
        <translation>Ausgefallen.</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>Voter</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Voters: %1</source>
        <translation>Voter: %1</translation>
    </message>
    <message>
        <source>Learners: %1</source>
        <translation>Learner: %1</translation>
    </message>
    <message>
        <source>There is no cluster.</source>
        <translation>Es gibt keinen Cluster.</translation>
    </message>
    <message>
        <source>There is no leader to make the change.</source>
        <translation>Es gibt keinen Leader, der die Änderung macht.</translation>
    </message>
    <message>
        <source>%1, voter</source>
        <translation>%1, Voter</translation>
    </message>
    <message>
        <source>%1, learner</source>
        <translation>%1, Learner</translation>
    </message>
    <message>
        <source>%1, not a member</source>
        <translation>%1, kein Mitglied</translation>
    </message>
    <message>
        <source>This change is a draft and has not been submitted.</source>
        <translation>Diese Änderung ist ein noch nicht abgesendeter Entwurf.</translation>
    </message>
    <message>
        <source>Votes only in the old configuration.</source>
        <translation>Nur in der alten Konfiguration stimmberechtigt.</translation>
    </message>
    <message>
        <source>Votes only in the new configuration.</source>
        <translation>Nur in der neuen Konfiguration stimmberechtigt.</translation>
    </message>
    <message>
        <source>Has %1% of the leader&apos;s log.</source>
        <translation>Hat %1 % vom Log des Leaders.</translation>
    </message>
    <message>
        <source>Catching up, round %1.</source>
        <translation>Holt auf, Runde %1.</translation>
    </message>
    <message>
        <source>This change is in progress.</source>
        <translation>Diese Änderung läuft.</translation>
    </message>
    <message>
        <source>In progress: waiting for %1 to catch up.</source>
        <translation>Läuft: Warten auf das Aufholen von %1.</translation>
    </message>
    <message>
        <source>The previous change is still in progress.</source>
        <translation>Die vorige Änderung läuft noch.</translation>
    </message>
    <message>
        <source>Another change is in progress: waiting for %1 to catch up.</source>
        <translation>Eine andere Änderung läuft: Warten auf das Aufholen von %1.</translation>
    </message>
    <message>
        <source>Not promoted to voter: %1.</source>
        <translation>Nicht zum Voter gemacht: %1.</translation>
    </message>
    <message>
        <source>Non-members</source>
        <translation>Nichtmitglieder</translation>
    </message>
    <message>
        <source>Voters: %1 (currently %2)</source>
        <translation>Voter: %1 (derzeit %2)</translation>
    </message>
    <message>
        <source>Old voters during joint consensus: %1</source>
        <translation>Alte Voter im Joint Consensus: %1</translation>
    </message>
    <message>
        <source>Learners: %1 (currently %2)</source>
        <translation>Learner: %1 (derzeit %2)</translation>
    </message>
    <message>
        <source>A cluster needs at least one voter.</source>
        <translation>Ein Cluster braucht mindestens einen Voter.</translation>
    </message>
    <message>
        <source>No changes yet. Drag a node to another group.</source>
        <translation>Noch keine Änderung. Ziehen Sie einen Knoten in eine andere Gruppe.</translation>
    </message>
    <message>
        <source>More than one voter changes, so the old and new majorities might not overlap. Use joint consensus.</source>
        <translation>Mehrere Voter ändern sich; alte und neue Mehrheit könnten disjunkt sein. Nutzen Sie Joint Consensus.</translation>
    </message>
    <message>
        <source>New nodes catch up as learners before they become voters.</source>
        <translation>Neue Knoten holen als Learner auf, bevor sie Voter werden.</translation>
    </message>
    <message>
        <source>Joint consensus: entry %1 needs separate majorities of the old and the new voters.</source>
        <translation>Joint Consensus: Eintrag %1 braucht je eine Mehrheit der alten und der neuen Voter.</translation>
    </message>
    <message>
        <source>Entry %1 changes the configuration and needs a majority of the new voters.</source>
        <translation>Eintrag %1 ändert die Konfiguration und braucht eine Mehrheit der neuen Voter.</translation>
    </message>
    <message>
        <source>Entry %1 ends joint consensus and needs a majority of the new voters.</source>
        <translation>Eintrag %1 beendet den Joint Consensus und braucht eine Mehrheit der neuen Voter.</translation>
    </message>
    <message>
        <source>The last change is complete: entry %1 is committed.</source>
        <translation>Die letzte Änderung ist abgeschlossen: Eintrag %1 ist committet.</translation>
    </message>
    <message>
        <source>The last change was canceled: %1.</source>
        <translation>Die letzte Änderung wurde abgebrochen: %1.</translation>
    </message>
    <message>
        <source>The last change was rejected: %1.</source>
        <translation>Die letzte Änderung wurde abgelehnt: %1.</translation>
    </message>
</context>
<context>
    <name>ui::reasons</name>
    <message>
        <source>a message from %1 has term %2, higher than its own term %3</source>
        <translation>eine Nachricht von %1 hat Term %2, höher als sein eigener Term %3</translation>
    </message>
    <message>
        <source>A leader that sees a higher term steps down at once. Terms are how a node learns that it is out of date.</source>
        <translation>Sieht ein Leader einen höheren Term, tritt er sofort zurück. Am Term erkennt ein Knoten, dass sein Stand veraltet ist.</translation>
    </message>
    <message>
        <source>the message is from term %1, but the receiver is already in term %2</source>
        <translation>die Nachricht stammt aus Term %1, der Empfänger ist aber schon in Term %2</translation>
    </message>
    <message>
        <source>A request from an earlier term is rejected. The reply tells the sender the current term.</source>
        <translation>Anfragen aus früheren Terms werden abgelehnt. Die Antwort nennt dem Absender den aktuellen Term.</translation>
    </message>
    <message>
        <source>it has not heard from a leader for %1</source>
        <translation>er hat seit %1 von keinem Leader gehört</translation>
    </message>
    <message>
        <source>it has not heard from %1 for %2</source>
        <translation>er hat seit %2 nichts von %1 gehört</translation>
    </message>
    <message>
        <source>With PreVote, a node keeps its term until a majority says that it would vote for it.</source>
        <translation>Mit PreVote behält ein Knoten seinen Term, bis eine Mehrheit signalisiert, dass sie für ihn stimmen würde.</translation>
    </message>
    <message>
        <source>When its election timer expires, a node increments its term, votes for itself and requests votes from the others.</source>
        <translation>Läuft sein Wahl-Timer ab, erhöht ein Knoten seinen Term, stimmt für sich und bittet die anderen um Stimmen.</translation>
    </message>
    <message>
        <source>it wins without a majority (got %1, normally needs %2) because other voters lost their disks</source>
        <translation>er gewinnt ohne Mehrheit (erhalten: %1, sonst nötig: %2), weil andere Voter ihre Festplatten verloren haben</translation>
    </message>
    <message>
        <source>it has enough votes (got %1, needed %2)</source>
        <translation>er hat genug Stimmen (erhalten: %1, nötig: %2)</translation>
    </message>
    <message>
        <source>%1 of %2 voters denied its request, so it cannot get a majority</source>
        <translation>nach Absagen von %1 der %2 Voter ist keine Mehrheit mehr möglich</translation>
    </message>
    <message>
        <source>%1 is already the leader of term %2</source>
        <translation>%1 ist bereits Leader von Term %2</translation>
    </message>
    <message>
        <source>a candidate votes for itself</source>
        <translation>ein Kandidat stimmt für sich selbst</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is less up-to-date than its own (last term %3, index %4), but the election restriction is off</source>
        <translation>das Log des Kandidaten (letzter Term %1, Index %2) ist weniger aktuell als das eigene (letzter Term %3, Index %4), aber die Wahlbeschränkung ist aus</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is at least as up-to-date as its own (last term %3, index %4)</source>
        <translation>das Log des Kandidaten (letzter Term %1, Index %2) ist mindestens so aktuell wie das eigene (letzter Term %3, Index %4)</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is less up-to-date than its own (last term %3, index %4)</source>
        <translation>das Log des Kandidaten (letzter Term %1, Index %2) ist weniger aktuell als das eigene (letzter Term %3, Index %4)</translation>
    </message>
    <message>
        <source>The log with the higher last term is more up-to-date; if the terms are equal, the longer one is. This check ensures that a new leader has every committed entry.</source>
        <translation>Aktueller ist das Log mit dem höheren letzten Term, bei Gleichstand das längere. So hat ein neuer Leader sicher alle committeten Einträge.</translation>
    </message>
    <message>
        <source>it has already voted for this candidate, and repeats its reply</source>
        <translation>er hat schon für diesen Kandidaten gestimmt und wiederholt seine Antwort</translation>
    </message>
    <message>
        <source>it has already voted for %1 in this term</source>
        <translation>er hat in diesem Term schon für %1 gestimmt</translation>
    </message>
    <message>
        <source>A node has one vote per term, so two candidates cannot both get a majority.</source>
        <translation>Jeder Knoten hat eine Stimme pro Term, also können nie zwei Kandidaten eine Mehrheit bekommen.</translation>
    </message>
    <message>
        <source>it has already counted the reply from %1</source>
        <translation>er hat die Antwort von %1 schon gezählt</translation>
    </message>
    <message>
        <source>%1 is not a voter</source>
        <translation>%1 ist nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>a %1 has no use for this message</source>
        <translation>ein %1 braucht diese Nachricht nicht</translation>
    </message>
    <message>
        <source>%1 also claims to be the leader of term %2, which Raft never allows</source>
        <translation>auch %1 tritt als Leader von Term %2 auf, was Raft nie erlaubt</translation>
    </message>
    <message>
        <source>the term changed from %1 to %2 while the reply waited for the disk</source>
        <translation>der Term wechselte von %1 zu %2, während die Antwort auf die Festplatte wartete</translation>
    </message>
    <message>
        <source>PreVote is off on this node</source>
        <translation>PreVote ist auf diesem Knoten aus</translation>
    </message>
    <message>
        <source>it proceeds without a majority of pre-votes (got %1, normally needs %2) because other voters lost their disks</source>
        <translation>er fährt ohne Mehrheit der Pre-Votes fort (erhalten: %1, sonst nötig: %2), weil andere Voter ihre Festplatten verloren haben</translation>
    </message>
    <message>
        <source>it has enough pre-votes (got %1, needed %2)</source>
        <translation>er hat genug Pre-Votes (erhalten: %1, nötig: %2)</translation>
    </message>
    <message>
        <source>Only now does the node increment its term and request real votes. A node that cannot win never disrupts the cluster.</source>
        <translation>Erst jetzt erhöht der Knoten seinen Term und bittet um echte Stimmen. Wer nicht gewinnen kann, stört den Cluster nie.</translation>
    </message>
    <message>
        <source>the pre-vote is for term %1, but the voter is already in term %2</source>
        <translation>das Pre-Vote gilt für Term %1, der Voter ist aber schon in Term %2</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist der Leader</translation>
    </message>
    <message>
        <source>it heard from leader %1 only %2 ago, within the minimum election timeout of %3</source>
        <translation>er hat erst vor %2 von Leader %1 gehört, innerhalb des minimalen Wahl-Timeouts von %3</translation>
    </message>
    <message>
        <source>Nodes ignore a candidate&apos;s higher term and deny their votes while they hear from a leader. A vote request therefore cannot depose a healthy leader.</source>
        <translation>Solange Knoten von einem Leader hören, ignorieren sie den höheren Term eines Kandidaten und verweigern die Stimme. Eine Wahlanfrage kann so keinen intakten Leader absetzen.</translation>
    </message>
    <message>
        <source>it heard from too few voters in the last %1 (%2 including itself, needed %3)</source>
        <translation>er hat in den letzten %1 von zu wenigen Votern gehört (%2 mit ihm selbst, nötig: %3)</translation>
    </message>
    <message>
        <source>Without a majority, a leader cannot commit. It steps down so that its clients look for another leader instead of waiting.</source>
        <translation>Ohne Mehrheit kann ein Leader nicht committen. Er tritt zurück, damit seine Clients einen anderen suchen, statt zu warten.</translation>
    </message>
    <message>
        <source>the message from %1 ends before index %2</source>
        <translation>die Nachricht von %1 endet vor Index %2</translation>
    </message>
    <message>
        <source>its entry %1 has term %2, but leader %3 has term %4 at that index</source>
        <translation>sein Eintrag %1 hat Term %2, der von Leader %3 aber Term %4</translation>
    </message>
    <message>
        <source>it has no entry %1, because its log ends at index %2</source>
        <translation>er hat keinen Eintrag %1, sein Log endet bei Index %2</translation>
    </message>
    <message>
        <source>its entry %1 has term %2, but the leader&apos;s has term %3</source>
        <translation>sein Eintrag %1 hat Term %2, der des Leaders aber Term %3</translation>
    </message>
    <message>
        <source>no leader could have sent an entry with term %1 at index %2</source>
        <translation>kein Leader kann einen Eintrag mit Term %1 bei Index %2 gesendet haben</translation>
    </message>
    <message>
        <source>entry %1 is stored on %2 (replicas: %3, needed: %4)</source>
        <translation>Eintrag %1 liegt auf %2 (Replikate: %3, nötig: %4)</translation>
    </message>
    <message>
        <source>An entry from the leader&apos;s current term is committed once a majority stores it, and so are all earlier entries. Followers learn this from the next AppendEntries.</source>
        <translation>Ein Eintrag aus dem aktuellen Term des Leaders ist samt allen früheren committet, sobald eine Mehrheit ihn speichert. Follower erfahren das mit dem nächsten AppendEntries.</translation>
    </message>
    <message>
        <source>%1 has committed up to index %2, and their logs match up to index %3</source>
        <translation>%1 hat bis Index %2 committet, und die Logs stimmen bis Index %3 überein</translation>
    </message>
    <message>
        <source>commit index %1 was saved on its disk</source>
        <translation>Commit-Index %1 stand auf seiner Festplatte</translation>
    </message>
    <message>
        <source>the message is out of date</source>
        <translation>die Nachricht ist veraltet</translation>
    </message>
    <message>
        <source>the message is out of date (it refers to index %1, not %2)</source>
        <translation>die Nachricht ist veraltet (sie betrifft Index %1 statt %2)</translation>
    </message>
    <message>
        <source>the log has reached its snapshot threshold (entries: %1, bytes: %2)</source>
        <translation>das Log hat die Snapshot-Schwelle erreicht (Einträge: %1, Bytes: %2)</translation>
    </message>
    <message>
        <source>%1 needs entry %2, but the leader&apos;s log now starts at index %3</source>
        <translation>%1 braucht Eintrag %2, das Log des Leaders beginnt aber erst bei Index %3</translation>
    </message>
    <message>
        <source>the snapshot up to index %1 is corrupt</source>
        <translation>der Snapshot bis Index %1 ist beschädigt</translation>
    </message>
    <message>
        <source>it has applied nothing since the snapshot at index %1</source>
        <translation>er hat seit dem Snapshot bei Index %1 nichts angewendet</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, asked it to take over</source>
        <translation>%1, Leader von Term %2, bat ihn zu übernehmen</translation>
    </message>
    <message>
        <source>A leadership transfer is fast because the target does not wait for its election timer, and the others vote even though they have a leader.</source>
        <translation>Eine Leader-Übergabe geht schnell: Der Zielknoten wartet nicht auf seinen Wahl-Timer, und die anderen stimmen ab, obwohl sie einen Leader haben.</translation>
    </message>
    <message>
        <source>a leadership transfer to %1 is in progress</source>
        <translation>eine Leader-Übergabe an %1 läuft</translation>
    </message>
    <message>
        <source>%1 is still recovering from a lost disk</source>
        <translation>%1 ist nach dem Verlust seiner Festplatte noch in Wiederherstellung</translation>
    </message>
    <message>
        <source>%1 has the log up to index %2, but the leader&apos;s log ends at index %3</source>
        <translation>%1 hat das Log bis Index %2, das des Leaders reicht aber bis Index %3</translation>
    </message>
    <message>
        <source>%1 has the log up to index %2, and the entries up to index %3 are in flight</source>
        <translation>%1 hat das Log bis Index %2, und die Einträge bis Index %3 sind unterwegs</translation>
    </message>
    <message>
        <source>a message from %1 shows that term %2 has begun</source>
        <translation>eine Nachricht von %1 zeigt, dass Term %2 begonnen hat</translation>
    </message>
    <message>
        <source>it was told to do so</source>
        <translation>er wurde dazu aufgefordert</translation>
    </message>
    <message>
        <source>the request was canceled</source>
        <translation>die Anfrage wurde abgebrochen</translation>
    </message>
    <message>
        <source>the previous membership change is still in progress</source>
        <translation>die vorige Konfigurationsänderung läuft noch</translation>
    </message>
    <message>
        <source>the membership change at index %1 is not committed yet (the commit index is %2)</source>
        <translation>die Konfigurationsänderung bei Index %1 ist noch nicht committet (Commit-Index %2)</translation>
    </message>
    <message>
        <source>it has not yet committed an entry from term %1 (the commit index is %2)</source>
        <translation>er hat noch keinen Eintrag aus Term %1 committet (Commit-Index %2)</translation>
    </message>
    <message>
        <source>%1 did not catch up in time (round %2 took %3)</source>
        <translation>%1 hat nicht rechtzeitig aufgeholt (Runde %2 dauerte %3)</translation>
    </message>
    <message>
        <source>%1 has the whole log</source>
        <translation>%1 hat das ganze Log</translation>
    </message>
    <message>
        <source>round %1 of replication to %2 took %3, less than an election timeout</source>
        <translation>Runde %1 der Replikation an %2 dauerte %3, weniger als einen Wahl-Timeout</translation>
    </message>
    <message>
        <source>the initial configuration applies</source>
        <translation>es gilt die Startkonfiguration</translation>
    </message>
    <message>
        <source>the configuration at index %1 applies</source>
        <translation>es gilt die Konfiguration bei Index %1</translation>
    </message>
    <message>
        <source>it is not a voter in the configuration committed at index %1</source>
        <translation>er ist in der bei Index %1 committeten Konfiguration kein Voter</translation>
    </message>
    <message>
        <source>A removed leader keeps leading until the new configuration is committed.</source>
        <translation>Ein entfernter Leader bleibt im Amt, bis die neue Konfiguration committet ist.</translation>
    </message>
    <message>
        <source>no leader was found within %1</source>
        <translation>innerhalb von %1 wurde kein Leader gefunden</translation>
    </message>
    <message>
        <source>it is not the leader and does not know who is</source>
        <translation>er ist nicht Leader und kennt auch keinen</translation>
    </message>
    <message>
        <source>it is not the leader; %1 is</source>
        <translation>nicht er, sondern %1 ist Leader</translation>
    </message>
    <message>
        <source>the log ends at index %1 (term %2), not at the expected index %3 (term %4)</source>
        <translation>das Log endet bei Index %1 (Term %2) statt wie erwartet bei Index %3 (Term %4)</translation>
    </message>
    <message>
        <source>the request needs %1 bytes, but only %2 fit in a packet</source>
        <translation>die Anfrage braucht %1 Bytes, in ein Paket passen aber nur %2</translation>
    </message>
    <message>
        <source>%1 bytes are still uncommitted, and %2 more would exceed the limit of %3</source>
        <translation>%1 Bytes sind noch nicht committet, und %2 weitere würden das Limit von %3 übersteigen</translation>
    </message>
    <message>
        <source>too many requests are waiting (%1; the limit is %2)</source>
        <translation>zu viele Anfragen warten (%1; Limit: %2)</translation>
    </message>
    <message>
        <source>the transfer timed out after %1</source>
        <translation>Timeout der Übergabe nach %1</translation>
    </message>
    <message>
        <source>the request may or may not have taken effect</source>
        <translation>ob die Anfrage wirksam wurde, ist offen</translation>
    </message>
    <message>
        <source>the request timed out after %1 and may still take effect</source>
        <translation>Timeout der Anfrage nach %1; sie kann noch wirksam werden</translation>
    </message>
    <message>
        <source>a different entry, from term %1, was committed at index %2</source>
        <translation>bei Index %2 wurde ein anderer Eintrag aus Term %1 committet</translation>
    </message>
    <message>
        <source>the node is down</source>
        <translation>der Knoten ist ausgefallen</translation>
    </message>
    <message>
        <source>the node stopped before it could reply</source>
        <translation>der Knoten stoppte, bevor er antworten konnte</translation>
    </message>
    <message>
        <source>index %1 is beyond the commit index, %2</source>
        <translation>Index %1 liegt über dem Commit-Index %2</translation>
    </message>
    <message>
        <source>session %1 has expired or never existed, so this attempt had no effect</source>
        <translation>Sitzung %1 ist abgelaufen oder hat nie existiert, dieser Versuch blieb daher ohne Wirkung</translation>
    </message>
    <message>
        <source>its lease expired %1 ago, so there may be a new leader</source>
        <translation>seine Lease ist vor %1 abgelaufen, es kann also einen neuen Leader geben</translation>
    </message>
    <message>
        <source>the leader stepped down before a majority confirmed the read (the term is now %1)</source>
        <translation>der Leader trat zurück, bevor eine Mehrheit den Lesezugriff bestätigte (jetzt Term %1)</translation>
    </message>
    <message>
        <source>the outcome was unknown, so the client retries with the same serial number (attempt %1)</source>
        <translation>das Ergebnis war unbekannt, daher wiederholt der Client mit derselben Seriennummer (Versuch %1)</translation>
    </message>
    <message>
        <source>the reason was not recorded</source>
        <translation>der Grund wurde nicht aufgezeichnet</translation>
    </message>
    <message>
        <source>it has just started</source>
        <translation>er ist gerade gestartet</translation>
    </message>
    <message>
        <source>it has just restarted, and may have heard from a leader right before it went down</source>
        <translation>er ist gerade neu gestartet und hat vielleicht kurz vor dem Ausfall von einem Leader gehört</translation>
    </message>
    <message>
        <source>it was killed</source>
        <translation>er wurde zum Absturz gebracht</translation>
    </message>
    <message>
        <source>the cluster was closed</source>
        <translation>der Cluster wurde geschlossen</translation>
    </message>
    <message>
        <source>it reached its crash point (%1)</source>
        <translation>er hat seinen Absturzpunkt erreicht (%1)</translation>
    </message>
    <message>
        <source>its disk failed: %1</source>
        <translation>seine Festplatte hat versagt: %1</translation>
    </message>
    <message>
        <source>it lost its disk, and cannot vote until it has recovered</source>
        <translation>er hat seine Festplatte verloren und darf erst nach der Wiederherstellung abstimmen</translation>
    </message>
    <message>
        <source>it has recovered the log up to index %1, and can vote again</source>
        <translation>er hat das Log bis Index %1 wiederhergestellt und darf wieder abstimmen</translation>
    </message>
    <message>
        <source>term %1 is implausibly high (a node in term %2 accepts terms up to %3)</source>
        <translation>Term %1 ist unplausibel hoch (ein Knoten in Term %2 akzeptiert Terms bis %3)</translation>
    </message>
    <message>
        <source>it does not know %1 as its leader</source>
        <translation>er kennt %1 nicht als seinen Leader</translation>
    </message>
    <message>
        <source>the message falsely claims to come from %1</source>
        <translation>die Nachricht nennt fälschlich %1 als Absender</translation>
    </message>
</context>
<context>
    <name>ui::rules</name>
    <message>
        <source>A leader or candidate that sees a higher term becomes a follower.</source>
        <translation>Ein Leader oder Kandidat, der einen höheren Term sieht, wird Follower.</translation>
    </message>
    <message>
        <source>Count each voter once</source>
        <translation>Jede Stimme einmal zählen</translation>
    </message>
    <message>
        <source>unsafe</source>
        <translation>unsicher</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>steht still</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>A node increments its term only after a majority says that it would vote for the node.</source>
        <translation>Ein Knoten erhöht seinen Term erst, wenn eine Mehrheit signalisiert, dass sie für ihn stimmen würde.</translation>
    </message>
    <message>
        <source>An isolated node returns with a higher term and deposes a healthy leader.</source>
        <translation>Ein isolierter Knoten kehrt mit höherem Term zurück und setzt einen intakten Leader ab.</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>A leader steps down if it does not hear from a majority within an election timeout.</source>
        <translation>Ein Leader tritt zurück, wenn er einen Wahl-Timeout lang von keiner Mehrheit hört.</translation>
    </message>
    <message>
        <source>A leader that can send but not receive prevents elections, yet cannot commit.</source>
        <translation>Ein Leader, der sendet, aber nichts empfängt, verhindert Wahlen und kann doch nicht committen.</translation>
    </message>
    <message>
        <source>Leader stickiness</source>
        <translation>Leader-Stickiness</translation>
    </message>
    <message>
        <source>For the minimum election timeout after hearing from a leader, a node neither votes for a candidate nor adopts its term.</source>
        <translation>Nach einer Nachricht vom Leader stimmt ein Knoten einen minimalen Wahl-Timeout lang für keinen Kandidaten und übernimmt auch dessen Term nicht.</translation>
    </message>
    <message>
        <source>A removed node that does not know it was removed can depose one leader after another.</source>
        <translation>Ein entfernter Knoten, der davon nichts weiß, kann einen Leader nach dem anderen absetzen.</translation>
    </message>
    <message>
        <source>Step down on higher term</source>
        <translation>Rücktritt bei höherem Term</translation>
    </message>
    <message>
        <source>Randomized timeouts</source>
        <translation>Zufällige Timeouts</translation>
    </message>
    <message>
        <source>Election timeouts are chosen at random from a fixed range.</source>
        <translation>Wahl-Timeouts werden zufällig aus einem festen Bereich gezogen.</translation>
    </message>
    <message>
        <source>Nodes time out together, and split votes can repeat forever.</source>
        <translation>Die Timer laufen gleichzeitig ab, und Patts können sich endlos wiederholen.</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>Eine Stimme pro Term</translation>
    </message>
    <message>
        <source>A node votes for at most one candidate per term.</source>
        <translation>Ein Knoten stimmt pro Term für höchstens einen Kandidaten.</translation>
    </message>
    <message>
        <source>Two leaders can be elected in the same term.</source>
        <translation>Im selben Term können zwei Leader gewählt werden.</translation>
    </message>
    <message>
        <source>Persist votes</source>
        <translation>Stimmen persistieren</translation>
    </message>
    <message>
        <source>A node makes its term and vote durable before it replies.</source>
        <translation>Ein Knoten persistiert Term und Stimme, bevor er antwortet.</translation>
    </message>
    <message>
        <source>A node that restarts can forget its vote and vote twice in the same term.</source>
        <translation>Ein Knoten kann beim Neustart seine Stimme vergessen und im selben Term zweimal abstimmen.</translation>
    </message>
    <message>
        <source>Election restriction</source>
        <translation>Wahlbeschränkung</translation>
    </message>
    <message>
        <source>A node votes only for a candidate whose log is at least as up-to-date as its own.</source>
        <translation>Ein Knoten stimmt nur für Kandidaten, deren Log mindestens so aktuell ist wie seines.</translation>
    </message>
    <message>
        <source>A node that lacks committed entries can become leader and overwrite them.</source>
        <translation>Ein Knoten, dem committete Einträge fehlen, kann Leader werden und sie überschreiben.</translation>
    </message>
    <message>
        <source>A candidate counts each vote once, even if the reply arrives twice.</source>
        <translation>Ein Kandidat zählt jede Stimme einmal, auch wenn die Antwort doppelt ankommt.</translation>
    </message>
    <message>
        <source>Duplicated replies can elect a leader without a majority.</source>
        <translation>Durch duplizierte Antworten kann ein Knoten ohne Mehrheit Leader werden.</translation>
    </message>
    <message>
        <source>Strict majority</source>
        <translation>Absolute Mehrheit</translation>
    </message>
    <message>
        <source>A majority is more than half of all voters. Exactly half is not enough.</source>
        <translation>Eine Mehrheit ist mehr als die Hälfte aller Voter. Genau die Hälfte reicht nicht.</translation>
    </message>
    <message>
        <source>With an even number of voters, both halves of a partition can elect a leader and commit.</source>
        <translation>Bei gerader Voter-Zahl können beide Hälften einer Partition einen Leader wählen und committen.</translation>
    </message>
    <message>
        <source>Restricted timer resets</source>
        <translation>Timer nur gezielt zurücksetzen</translation>
    </message>
    <message>
        <source>A node resets its election timer when it hears from the current leader, grants a vote, or starts an election or pre-vote. Denying a vote does not reset it.</source>
        <translation>Ein Knoten setzt seinen Wahl-Timer zurück, wenn er vom aktuellen Leader hört, seine Stimme vergibt oder eine Wahl oder ein Pre-Vote startet, nicht aber, wenn er die Stimme verweigert.</translation>
    </message>
    <message>
        <source>A candidate that cannot win keeps resetting the other nodes&apos; timers, so no leader is elected.</source>
        <translation>Ein chancenloser Kandidat setzt ständig die Timer der anderen zurück, sodass kein Leader gewählt wird.</translation>
    </message>
    <message>
        <source>No-op entry</source>
        <translation>No-op-Eintrag</translation>
    </message>
    <message>
        <source>A new leader appends a no-op entry at the start of its term.</source>
        <translation>Ein neuer Leader hängt zu Beginn seines Terms einen No-op-Eintrag an.</translation>
    </message>
    <message>
        <source>Entries from earlier terms stay uncommitted until a client appends a new entry.</source>
        <translation>Einträge früherer Terms werden erst committet, wenn ein Client einen neuen anhängt.</translation>
    </message>
    <message>
        <source>Fast backtracking</source>
        <translation>Schnelles Backtracking</translation>
    </message>
    <message>
        <source>A follower that rejects AppendEntries reports the conflicting term, so the leader can skip that whole term.</source>
        <translation>Lehnt ein Follower AppendEntries ab, nennt er den Term des Konflikts, sodass der Leader diesen ganz überspringen kann.</translation>
    </message>
    <message>
        <source>The leader backs up one entry per message, so repairing a log takes longer.</source>
        <translation>Der Leader geht pro Nachricht einen Eintrag zurück; die Reparatur eines Logs dauert länger.</translation>
    </message>
    <message>
        <source>Persist commit index</source>
        <translation>Commit-Index persistieren</translation>
    </message>
    <message>
        <source>A node saves its commit index to disk. In the paper, the commit index is volatile.</source>
        <translation>Ein Knoten speichert seinen Commit-Index auf der Festplatte. Im Paper ist er flüchtig.</translation>
    </message>
    <message>
        <source>A restarted node has to learn the commit index again. This is safe, but takes a moment.</source>
        <translation>Nach dem Neustart muss ein Knoten den Commit-Index neu erfahren. Das ist sicher, dauert aber einen Moment.</translation>
    </message>
    <message>
        <source>Consistency check</source>
        <translation>Konsistenzprüfung</translation>
    </message>
    <message>
        <source>A follower accepts entries only if its log contains the preceding entry, with the same index and term.</source>
        <translation>Ein Follower nimmt Einträge nur an, wenn sein Log den Vorgänger mit gleichem Index und Term enthält.</translation>
    </message>
    <message>
        <source>Logs can diverge unnoticed, and nodes can commit different entries at the same index.</source>
        <translation>Logs können unbemerkt auseinanderlaufen und Knoten beim selben Index verschiedene Einträge committen.</translation>
    </message>
    <message>
        <source>Truncate only on conflict</source>
        <translation>Nur bei Konflikt kürzen</translation>
    </message>
    <message>
        <source>A follower truncates its log only at an entry that conflicts with the leader&apos;s.</source>
        <translation>Ein Follower kürzt sein Log nur ab einem Eintrag, der dem des Leaders widerspricht.</translation>
    </message>
    <message>
        <source>A delayed AppendEntries can delete acknowledged entries, even committed ones.</source>
        <translation>Ein verspätetes AppendEntries kann bestätigte Einträge löschen, sogar committete.</translation>
    </message>
    <message>
        <source>Commit only matched entries</source>
        <translation>Nur abgeglichene Einträge committen</translation>
    </message>
    <message>
        <source>A follower commits only entries that AppendEntries has shown to match the leader&apos;s log.</source>
        <translation>Ein Follower committet nur Einträge, die laut AppendEntries zum Log des Leaders passen.</translation>
    </message>
    <message>
        <source>A follower can commit and apply entries that the leader does not have.</source>
        <translation>Ein Follower kann Einträge committen und anwenden, die der Leader nicht hat.</translation>
    </message>
    <message>
        <source>Acknowledge only matched entries</source>
        <translation>Nur abgeglichene Einträge bestätigen</translation>
    </message>
    <message>
        <source>A follower acknowledges up to the last entry in the request, not the end of its own log.</source>
        <translation>Ein Follower bestätigt bis zum letzten Eintrag der Anfrage, nicht bis zum Ende seines Logs.</translation>
    </message>
    <message>
        <source>The leader can count replicas that do not exist and commit without a majority.</source>
        <translation>Der Leader kann nicht vorhandene Replikate zählen und ohne Mehrheit committen.</translation>
    </message>
    <message>
        <source>Persist entries</source>
        <translation>Einträge persistieren</translation>
    </message>
    <message>
        <source>A follower makes entries durable before it acknowledges them.</source>
        <translation>Ein Follower persistiert Einträge, bevor er sie bestätigt.</translation>
    </message>
    <message>
        <source>A crash can erase committed entries, and the next leader may not have them.</source>
        <translation>Ein Absturz kann committete Einträge löschen, die dann dem nächsten Leader fehlen können.</translation>
    </message>
    <message>
        <source>Leader counts itself after fsync</source>
        <translation>Leader zählt sich erst nach fsync</translation>
    </message>
    <message>
        <source>A leader counts itself toward a majority only once the entry is durable on its own disk.</source>
        <translation>Ein Leader zählt sich erst zur Mehrheit, wenn der Eintrag bei ihm selbst persistent ist.</translation>
    </message>
    <message>
        <source>An entry can be committed while it is durable on only a minority, so a crash can lose it.</source>
        <translation>Ein Eintrag kann committet werden, obwohl nur eine Minderheit ihn persistiert hat, und bei einem Absturz verloren gehen.</translation>
    </message>
    <message>
        <source>Commit only current-term entries</source>
        <translation>Nur Einträge des aktuellen Terms committen</translation>
    </message>
    <message>
        <source>A leader counts replicas only for entries from its current term. Earlier entries are committed along with them.</source>
        <translation>Ein Leader zählt Replikate nur für Einträge seines aktuellen Terms. Frühere werden mit ihnen committet.</translation>
    </message>
    <message>
        <source>An entry from an earlier term can be committed and then overwritten, as in Figure 8 of the paper.</source>
        <translation>Ein Eintrag eines früheren Terms kann committet und dann überschrieben werden, wie in Abbildung 8 des Papers.</translation>
    </message>
    <message>
        <source>Ignore stale replies</source>
        <translation>Veraltete Antworten ignorieren</translation>
    </message>
    <message>
        <source>A node ignores replies from earlier terms.</source>
        <translation>Ein Knoten ignoriert Antworten aus früheren Terms.</translation>
    </message>
    <message>
        <source>An old vote or acknowledgment can count toward a majority in a later term.</source>
        <translation>Eine alte Stimme oder Bestätigung kann in einem späteren Term zur Mehrheit zählen.</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>Joint Consensus</translation>
    </message>
    <message>
        <source>Changing several voters at once needs majorities of both the old and the new voters.</source>
        <translation>Mehrere Voter auf einmal zu ändern, erfordert je eine Mehrheit der alten und der neuen Voter.</translation>
    </message>
    <message>
        <source>The old and the new voters can form separate majorities and elect two leaders in the same term.</source>
        <translation>Alte und neue Voter können getrennte Mehrheiten bilden und im selben Term zwei Leader wählen.</translation>
    </message>
    <message>
        <source>One change at a time</source>
        <translation>Nur eine Änderung auf einmal</translation>
    </message>
    <message>
        <source>A leader rejects a membership change until the previous one is committed.</source>
        <translation>Ein Leader lehnt eine Konfigurationsänderung ab, bis die vorige committet ist.</translation>
    </message>
    <message>
        <source>Two changes in a row can create majorities that do not overlap.</source>
        <translation>Zwei Änderungen in Folge können disjunkte Mehrheiten ergeben.</translation>
    </message>
    <message>
        <source>Commit before membership change</source>
        <translation>Commit vor Konfigurationsänderung</translation>
    </message>
    <message>
        <source>A leader changes the membership only after committing an entry from its current term.</source>
        <translation>Ein Leader ändert die Konfiguration erst nach dem Commit eines Eintrags seines aktuellen Terms.</translation>
    </message>
    <message>
        <source>Two successive leaders can each start a single-server change, with majorities that do not overlap.</source>
        <translation>Zwei aufeinanderfolgende Leader können je eine Einzelserver-Änderung mit disjunkten Mehrheiten beginnen.</translation>
    </message>
    <message>
        <source>Catch up new nodes</source>
        <translation>Neue Knoten holen erst auf</translation>
    </message>
    <message>
        <source>A new node catches up as a learner before it becomes a voter.</source>
        <translation>Ein neuer Knoten holt als Learner auf, bevor er Voter wird.</translation>
    </message>
    <message>
        <source>If the majority depends on the new node, nothing is committed until it has caught up.</source>
        <translation>Hängt die Mehrheit vom neuen Knoten ab, wird nichts committet, bis er aufgeholt hat.</translation>
    </message>
    <message>
        <source>Removed leader steps down</source>
        <translation>Entfernter Leader tritt zurück</translation>
    </message>
    <message>
        <source>A leader that is not a voter in the new configuration steps down once that configuration is committed.</source>
        <translation>Ist ein Leader in der neuen Konfiguration kein Voter, tritt er nach ihrem Commit zurück.</translation>
    </message>
    <message>
        <source>A node keeps leading a cluster that it no longer belongs to.</source>
        <translation>Ein Knoten bleibt Leader eines Clusters, dem er nicht mehr angehört.</translation>
    </message>
    <message>
        <source>Catch up before transfer</source>
        <translation>Aufholen vor der Übergabe</translation>
    </message>
    <message>
        <source>A leader sends the target all missing entries before telling it to start an election.</source>
        <translation>Ein Leader sendet dem Zielknoten alle fehlenden Einträge, bevor er ihn eine Wahl starten lässt.</translation>
    </message>
    <message>
        <source>The target can lose its election, which leaves the cluster without a leader for longer.</source>
        <translation>Der Zielknoten kann die Wahl verlieren, sodass der Cluster länger ohne Leader bleibt.</translation>
    </message>
    <message>
        <source>Confirm leadership for reads</source>
        <translation>Leader-Rolle vor dem Lesen bestätigen</translation>
    </message>
    <message>
        <source>A leader serves a read only after a majority confirms that it is still the leader.</source>
        <translation>Ein Leader bedient einen Lesezugriff erst, wenn eine Mehrheit ihn als Leader bestätigt.</translation>
    </message>
    <message>
        <source>A leader that does not know it was deposed can serve stale reads.</source>
        <translation>Ein Leader, der nichts von seiner Absetzung weiß, kann veraltete Lesewerte liefern.</translation>
    </message>
    <message>
        <source>Commit before reads</source>
        <translation>Commit vor dem Lesen</translation>
    </message>
    <message>
        <source>A new leader serves reads only after committing an entry from its current term.</source>
        <translation>Ein neuer Leader bedient Lesezugriffe erst nach dem Commit eines Eintrags seines aktuellen Terms.</translation>
    </message>
    <message>
        <source>A new leader may not know the latest commit index, and can serve stale reads.</source>
        <translation>Ein neuer Leader kennt den neuesten Commit-Index vielleicht nicht und kann veraltete Lesewerte liefern.</translation>
    </message>
    <message>
        <source>Lease within election timeout</source>
        <translation>Lease kürzer als Wahl-Timeout</translation>
    </message>
    <message>
        <source>A lease expires before another leader can be elected, provided that clock drift is bounded.</source>
        <translation>Bei begrenzter Uhrendrift läuft eine Lease ab, bevor ein anderer Leader gewählt werden kann.</translation>
    </message>
    <message>
        <source>The old leader can serve stale reads while a new leader accepts writes.</source>
        <translation>Der alte Leader kann veraltete Lesewerte liefern, während ein neuer Schreibzugriffe annimmt.</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>Client-Sitzungen</translation>
    </message>
    <message>
        <source>A retried command gets the reply saved in its session and is not executed again.</source>
        <translation>Ein wiederholter Befehl erhält die in der Sitzung gespeicherte Antwort und wird nicht erneut ausgeführt.</translation>
    </message>
    <message>
        <source>If a reply is lost and the client retries, the command is executed twice.</source>
        <translation>Geht eine Antwort verloren und wiederholt der Client den Befehl, wird er doppelt ausgeführt.</translation>
    </message>
    <message>
        <source>Persist snapshots</source>
        <translation>Snapshots persistieren</translation>
    </message>
    <message>
        <source>A node compacts its log only after the snapshot is durable.</source>
        <translation>Ein Knoten kompaktiert sein Log erst, wenn der Snapshot persistent ist.</translation>
    </message>
    <message>
        <source>A crash can lose both the snapshot and the entries that it replaces.</source>
        <translation>Bei einem Absturz können der Snapshot und die ersetzten Einträge zugleich verloren gehen.</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>schlechter</translation>
    </message>
    <message>
        <source>Without this rule, the cluster can lose data or return wrong results.</source>
        <translation>Ohne diese Regel kann der Cluster Daten verlieren oder falsche Ergebnisse liefern.</translation>
    </message>
    <message>
        <source>Without this rule, the cluster can stop making progress.</source>
        <translation>Ohne diese Regel kann der Cluster zum Stillstand kommen.</translation>
    </message>
    <message>
        <source>Without this rule, the cluster stays correct but is slower or less stable.</source>
        <translation>Ohne diese Regel bleibt der Cluster korrekt, ist aber langsamer oder weniger stabil.</translation>
    </message>
    <message>
        <source>A deposed leader ignores the higher term and never catches up. Adopting the term without stepping down would violate Election Safety.</source>
        <translation>Ein abgesetzter Leader ignoriert den höheren Term und holt nie auf. Den Term zu übernehmen, ohne zurückzutreten, würde Election Safety verletzen.</translation>
    </message>
    <message>
        <source>Pipelining</source>
        <translation>Pipelining</translation>
    </message>
    <message>
        <source>A leader advances nextIndex when it sends entries, without waiting for the reply.</source>
        <translation>Ein Leader erhöht nextIndex beim Senden von Einträgen, ohne auf die Antwort zu warten.</translation>
    </message>
    <message>
        <source>Every AppendEntries repeats the unacknowledged entries, and a long backlog takes one round trip per message.</source>
        <translation>Jedes AppendEntries wiederholt die unbestätigten Einträge, und ein großer Rückstand kostet einen Round-Trip pro Nachricht.</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>Abkürzungen</translation>
    </message>
    <message>
        <source>A follower answers heartbeats without waiting for its disk and skips entries that it has committed. A leader caps leaderCommit, and a candidate gives up once it has lost.</source>
        <translation>Ein Follower beantwortet Heartbeats, ohne auf seine Festplatte zu warten, und überspringt Einträge, die er committet hat. Ein Leader begrenzt leaderCommit, und ein Kandidat gibt auf, sobald er verloren hat.</translation>
    </message>
    <message>
        <source>A slow disk delays the replies to heartbeats, so CheckQuorum can depose a healthy leader.</source>
        <translation>Eine langsame Festplatte verzögert die Antworten auf Heartbeats, sodass CheckQuorum einen gesunden Leader absetzen kann.</translation>
    </message>
</context>
<context>
    <name>ui::rulesets</name>
    <message>
        <source>%1 on</source>
        <comment>a rule</comment>
        <translation>%1 an</translation>
    </message>
    <message>
        <source>%1 off</source>
        <comment>a rule</comment>
        <translation>%1 aus</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>own timers</source>
        <translation>eigene Timer</translation>
    </message>
    <message>
        <source>Rules: %1</source>
        <translation>Regeln: %1</translation>
    </message>
    <message>
        <source>own rules or timers</source>
        <translation>eigene Regeln oder Timer</translation>
    </message>
    <message>
        <source>* %1: %2</source>
        <comment>footnote: nodes, their settings</comment>
        <translation>* %1: %2</translation>
    </message>
    <message>
        <source>Basic</source>
        <translation>Basis</translation>
    </message>
    <message>
        <source>Optimized</source>
        <translation>Optimiert</translation>
    </message>
    <message>
        <source>Exactly Figure 2 of the Raft paper.</source>
        <translation>Genau Abbildung 2 des Raft-Papers.</translation>
    </message>
    <message>
        <source>Adds a no-op entry, fast backtracking, pipelining and shortcuts to Figure 2.</source>
        <translation>Ergänzt Abbildung 2 um einen No-op-Eintrag, schnelles Backtracking, Pipelining und Abkürzungen.</translation>
    </message>
    <message>
        <source>Also adds PreVote, CheckQuorum and leader stickiness, as many production systems do.</source>
        <translation>Ergänzt außerdem PreVote, CheckQuorum und Leader-Stickiness, wie viele Produktivsysteme.</translation>
    </message>
</context>
<context>
    <name>ui::scenarios</name>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>Safety</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>%1: %2. %3</source>
        <comment>a group, a scenario, what it shows</comment>
        <translation>%1: %2. %3</translation>
    </message>
    <message>
        <source>Log replication</source>
        <translation>Log-Replikation</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Störungen</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>Sonstiges</translation>
    </message>
    <message>
        <source>%1: %2, completed. %3</source>
        <comment>a group, a scenario, what it shows</comment>
        <translation>%1: %2, abgeschlossen. %3</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::ExercisePanel</name>
    <message>
        <source>Hint</source>
        <translation>Tipp</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>Fragen</translation>
    </message>
    <message>
        <source>Correct. %1</source>
        <comment>the explanation</comment>
        <translation>Richtig. %1</translation>
    </message>
    <message>
        <source>Not quite. %1</source>
        <comment>the explanation</comment>
        <translation>Nicht ganz. %1</translation>
    </message>
    <message>
        <source>Holds: %1</source>
        <translation>Erfüllt: %1</translation>
    </message>
    <message>
        <source>Does not hold: %1</source>
        <translation>Nicht erfüllt: %1</translation>
    </message>
    <message>
        <source>Hint %1 of %2: %3</source>
        <translation>Tipp %1 von %2: %3</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::LessonBar</name>
    <message>
        <source>Close and keep the cluster</source>
        <translation>Schließen und Cluster behalten</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::ScenarioList</name>
    <message>
        <source>%1  %2</source>
        <comment>number and title of a scenario</comment>
        <translation>%1  %2</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::StoryPanel</name>
    <message>
        <source>%1 · %2</source>
        <comment>a scenario, its variant</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>The end</source>
        <translation>Ende</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>caption</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Back to the scenario</source>
        <translation>Zurück zum Szenario</translation>
    </message>
    <message>
        <source>You changed the run, so the captions no longer apply.</source>
        <translation>Sie haben den Lauf verändert; die Erläuterungen gelten nicht mehr.</translation>
    </message>
    <message>
        <source>The cluster is starting. Click Next to skip to the first caption.</source>
        <translation>Der Cluster startet. „Weiter“ springt zur ersten Erläuterung.</translation>
    </message>
    <message>
        <source>The scenario is over. You can keep experimenting with the cluster.</source>
        <translation>Das Szenario ist zu Ende. Sie können mit dem Cluster weiter experimentieren.</translation>
    </message>
    <message>
        <source>The scenario is over, but the run did not go as expected.</source>
        <translation>Das Szenario ist zu Ende, verlief aber nicht wie erwartet.</translation>
    </message>
    <message>
        <source>%1 (found: %2)</source>
        <comment>what was expected, what is there instead</comment>
        <translation>%1 (gefunden: %2)</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Takeaway: %1</source>
        <translation>Fazit: %1</translation>
    </message>
    <message>
        <source>Correct. %1</source>
        <comment>the explanation</comment>
        <translation>Richtig. %1</translation>
    </message>
    <message>
        <source>Not quite. The answer is “%1”. %2</source>
        <comment>the right answer, its explanation</comment>
        <translation>Nicht ganz. Richtig ist „%1“. %2</translation>
    </message>
    <message>
        <source>Not quite. %1 Try again.</source>
        <comment>why the answer is wrong</comment>
        <translation>Nicht ganz. %1 Versuchen Sie es noch einmal.</translation>
    </message>
    <message>
        <source>Previous caption</source>
        <translation>Vorige Erläuterung</translation>
    </message>
    <message>
        <source>Skip to the next caption</source>
        <translation>Zur nächsten Erläuterung</translation>
    </message>
    <message>
        <source>Pause at each caption</source>
        <translation>Bei jeder Erläuterung anhalten</translation>
    </message>
    <message>
        <source>You are experimenting on your own. Click Next to continue the lesson.</source>
        <translation>Sie experimentieren gerade selbst. Mit „Weiter“ setzen Sie die Lektion fort.</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>Antwort zeigen</translation>
    </message>
    <message>
        <source>Your turn: %1</source>
        <comment>a command</comment>
        <translation>Sie sind dran: %1</translation>
    </message>
    <message>
        <source>The answer is “%1”. %2</source>
        <comment>the right answer, its explanation</comment>
        <translation>Die Antwort lautet „%1“. %2</translation>
    </message>
    <message>
        <source>End the lesson</source>
        <translation>Lektion beenden</translation>
    </message>
</context>
<context>
    <name>ui::spacetime</name>
    <message>
        <source>possible causes</source>
        <translation>mögliche Ursachen</translation>
    </message>
    <message>
        <source>possible effects</source>
        <translation>mögliche Wirkungen</translation>
    </message>
</context>
<context>
    <name>ui::text</name>
    <message>
        <source>%1 µs</source>
        <translation>%1 µs</translation>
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
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>committet</translation>
    </message>
    <message>
        <source>written, not yet durable</source>
        <translation>geschrieben, noch nicht persistent</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <comment>nodes, at the end of a list behind “on”</comment>
        <translation>
            <numerusform>%n weiteren</numerusform>
            <numerusform>%n weiteren</numerusform>
        </translation>
    </message>
    <message>
        <source>dissertation §%1</source>
        <translation>Dissertation §%1</translation>
    </message>
    <message>
        <source>dissertation §%1 (erratum of 2015)</source>
        <translation>Dissertation §%1 (Erratum von 2015)</translation>
    </message>
    <message>
        <source>Raft paper %1</source>
        <translation>Raft-Paper %1</translation>
    </message>
    <message>
        <source>there is no other voter</source>
        <translation>es gibt keinen anderen Voter</translation>
    </message>
    <message>
        <source>it is already the leader</source>
        <translation>er ist bereits Leader</translation>
    </message>
    <message>
        <source>a cluster needs at least one voter</source>
        <translation>ein Cluster braucht mindestens einen Voter</translation>
    </message>
    <message>
        <source>the target cannot be a joint configuration</source>
        <translation>das Ziel darf keine Übergangskonfiguration sein</translation>
    </message>
    <message>
        <source>a node cannot be both a voter and a learner</source>
        <translation>ein Knoten kann nicht zugleich Voter und Learner sein</translation>
    </message>
    <message>
        <source>a cluster can have at most 256 members</source>
        <translation>ein Cluster kann höchstens 256 Mitglieder haben</translation>
    </message>
    <message>
        <source>nothing would change</source>
        <translation>nichts würde sich ändern</translation>
    </message>
    <message>
        <source>a single-server change adds or removes only one voter</source>
        <translation>bei einer Einzelserver-Änderung kommt oder geht nur ein Voter</translation>
    </message>
    <message>
        <source>no membership change is waiting for new nodes to catch up</source>
        <translation>keine Konfigurationsänderung wartet auf aufholende Knoten</translation>
    </message>
    <message>
        <source>the batch is empty</source>
        <translation>der Batch ist leer</translation>
    </message>
    <message>
        <source>clients cannot append this type of entry</source>
        <translation>Clients können solche Einträge nicht anhängen</translation>
    </message>
    <message>
        <source>a range must start at index 1 or later and must not end before it starts</source>
        <translation>ein Bereich beginnt frühestens bei Index 1 und darf nicht vor seinem Anfang enden</translation>
    </message>
    <message>
        <source>serial numbers must be below 2^53</source>
        <translation>Seriennummern müssen kleiner als 2^53 sein</translation>
    </message>
    <message>
        <source>“%1” is not a valid read</source>
        <translation>„%1“ ist kein gültiger Lesezugriff</translation>
    </message>
    <message>
        <source>the log starts at index %1</source>
        <translation>das Log beginnt bei Index %1</translation>
    </message>
    <message>
        <source>the client has already acknowledged the reply to request %1</source>
        <translation>der Client hat die Antwort auf Anfrage %1 schon bestätigt</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>durable, not known to be committed</source>
        <translation>persistent, Commit nicht bekannt</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
</context>
<context>
    <name>ui::timeline</name>
    <message>
        <source>real time</source>
        <translation>Echtzeit</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>1/%1 der Echtzeit</translation>
    </message>
    <message>
        <source>%1 × real time</source>
        <translation>%1 × Echtzeit</translation>
    </message>
    <message>
        <source>1 ×</source>
        <translation>1 ×</translation>
    </message>
    <message>
        <source>1/%1 ×</source>
        <translation>1/%1 ×</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>as fast as possible</source>
        <translation>so schnell wie möglich</translation>
    </message>
    <message>
        <source>max</source>
        <comment>as fast as possible, on a slider</comment>
        <translation>max</translation>
    </message>
    <message>
        <source>%1% of real time</source>
        <translation>%1 % der Echtzeit</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1 %</translation>
    </message>
</context>
<context>
    <name>ui::timing</name>
    <message>
        <source>A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3). With PreVote, that leads to an election only if a majority agrees.</source>
        <translation>Eine Nachricht samt Schreibvorgang kann %1 dauern, der minimale Wahl-Timeout ist aber %2. Er kann daher trotz laufendem Leader ablaufen (%3). Mit PreVote folgt eine Wahl nur, wenn eine Mehrheit zustimmt.</translation>
    </message>
    <message>
        <source>A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3).</source>
        <translation>Eine Nachricht samt Schreibvorgang kann %1 dauern, der minimale Wahl-Timeout ist aber %2. Er kann daher trotz laufendem Leader ablaufen (%3).</translation>
    </message>
    <message>
        <source>Heartbeats are sent every %1 and can take %2, but the minimum election timeout is %3. One late heartbeat can make a follower time out.</source>
        <translation>Heartbeats werden alle %1 gesendet und können %2 brauchen, der minimale Wahl-Timeout ist aber %3. Schon ein verspäteter Heartbeat kann ihn auslösen.</translation>
    </message>
    <message>
        <source>The range of election timeouts is narrower than the time a message can take (%1), so split votes are more likely.</source>
        <translation>Die Spanne der Wahl-Timeouts ist kleiner als die mögliche Laufzeit einer Nachricht (%1); Patts werden wahrscheinlicher.</translation>
    </message>
    <message>
        <source>Timers must be greater than zero.</source>
        <translation>Timer müssen größer als null sein.</translation>
    </message>
    <message>
        <source>The maximum election timeout must not be less than the minimum.</source>
        <translation>Der maximale Wahl-Timeout darf nicht unter dem minimalen liegen.</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout.</source>
        <translation>Das Heartbeat-Intervall muss kürzer als der minimale Wahl-Timeout sein.</translation>
    </message>
    <message>
        <source>Limits must be greater than zero.</source>
        <translation>Limits müssen größer als null sein.</translation>
    </message>
</context>
<context>
    <name>ui::why</name>
    <message>
        <source>%1 has not asked %2 yet.</source>
        <translation>%1 hat %2 noch nicht gefragt.</translation>
    </message>
    <message>
        <source>%1 ignored the request: %2.</source>
        <translation>%1 hat die Anfrage ignoriert: %2.</translation>
    </message>
    <message>
        <source>%1 learned at %2 that entry %3 is committed: %4.</source>
        <translation>%1 erfuhr bei %2, dass Eintrag %3 committet ist: %4.</translation>
    </message>
    <message>
        <source>Resume %1.</source>
        <comment>paused nodes</comment>
        <translation>Setzen Sie %1 fort.</translation>
    </message>
    <message>
        <source>%1 %2.</source>
        <comment>who, what happened</comment>
        <translation>%1 %2.</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>Ursache: %1.</translation>
    </message>
    <message>
        <source>%1 from %2 was lost on its way to %3 at %4: %5.</source>
        <translation>%1 von %2 ging auf dem Weg zu %3 bei %4 verloren: %5.</translation>
    </message>
    <message>
        <source>%1 from %2 reached %3 at %4.</source>
        <translation>%1 von %2 erreichte %3 bei %4.</translation>
    </message>
    <message>
        <source>%1 sent it at %2: %3.</source>
        <translation>%1 sendete es bei %2: %3.</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a clause as a sentence</comment>
        <translation>%1.</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 ist ausgefallen.</translation>
    </message>
    <message>
        <source>It stopped at %1.</source>
        <translation>Er fiel bei %1 aus.</translation>
    </message>
    <message>
        <source>%1 is in term %2.</source>
        <translation>%1 ist in Term %2.</translation>
    </message>
    <message>
        <source>Why is there no leader?</source>
        <translation>Warum gibt es keinen Leader?</translation>
    </message>
    <message>
        <source>Why is entry %1 not committed yet?</source>
        <translation>Warum ist Eintrag %1 noch nicht committet?</translation>
    </message>
    <message>
        <source>Why is %1 down?</source>
        <translation>Warum ist %1 ausgefallen?</translation>
    </message>
    <message>
        <source>Why is %1 paused?</source>
        <translation>Warum ist %1 angehalten?</translation>
    </message>
    <message>
        <source>Why is %1 in term %2?</source>
        <translation>Warum ist %1 in Term %2?</translation>
    </message>
    <message>
        <source>Why is entry %1 committed?</source>
        <translation>Warum ist Eintrag %1 committet?</translation>
    </message>
    <message>
        <source>Why is entry %1 not applied?</source>
        <translation>Warum ist Eintrag %1 nicht angewendet?</translation>
    </message>
    <message>
        <source>Why did %1 vote for %2?</source>
        <translation>Warum hat %1 für %2 gestimmt?</translation>
    </message>
    <message>
        <source>Why was this packet lost?</source>
        <translation>Warum ging dieses Paket verloren?</translation>
    </message>
    <message>
        <source>Why did %1 stop?</source>
        <translation>Warum ist %1 ausgefallen?</translation>
    </message>
    <message>
        <source>How could this happen?</source>
        <translation>Wie konnte das geschehen?</translation>
    </message>
    <message>
        <source>Why did this happen?</source>
        <translation>Warum ist das geschehen?</translation>
    </message>
    <message>
        <source>What happened from %1 to %2?</source>
        <translation>Was geschah von %1 bis %2?</translation>
    </message>
    <message>
        <source>Nothing happened from %1 to %2.</source>
        <translation>Von %1 bis %2 geschah nichts.</translation>
    </message>
    <message>
        <source>Leaders that stepped down: %1.</source>
        <translation>Leader, die zurücktraten: %1.</translation>
    </message>
    <message>
        <source>Requests with an unknown outcome: %1.</source>
        <translation>Anfragen mit unbekanntem Ergebnis: %1.</translation>
    </message>
    <message>
        <source>%1: %2 %3.</source>
        <comment>time, who, what happened</comment>
        <translation>%1: %2 %3.</translation>
    </message>
    <message>
        <source>The request from %2 to %1 was lost at %3: %4.</source>
        <translation>Die Anfrage von %2 an %1 ging bei %3 verloren: %4.</translation>
    </message>
    <message>
        <source>%2 never sent a request to %1.</source>
        <translation>%2 hat nie eine Anfrage an %1 gesendet.</translation>
    </message>
    <message>
        <source>%1 did not handle the request from %2 before voting ended.</source>
        <translation>%1 hat die Anfrage von %2 nicht vor Ende der Abstimmung bearbeitet.</translation>
    </message>
    <message>
        <source>The request from %2 to %1 is being held.</source>
        <translation>Die Anfrage von %2 an %1 wird zurückgehalten.</translation>
    </message>
    <message>
        <source>The request from %2 has not reached %1 yet.</source>
        <translation>Die Anfrage von %2 hat %1 noch nicht erreicht.</translation>
    </message>
    <message>
        <source>%1 received the request from %2 at %3 and has not replied yet.</source>
        <translation>%1 erhielt die Anfrage von %2 bei %3 und hat noch nicht geantwortet.</translation>
    </message>
    <message>
        <source>%1 granted the request: %2.</source>
        <translation>%1 hat zugestimmt: %2.</translation>
    </message>
    <message>
        <source>%1 granted the request.</source>
        <translation>%1 hat zugestimmt.</translation>
    </message>
    <message>
        <source>%1 granted the request, but its reply was lost on %1 → %2 at %3: %4.</source>
        <translation>%1 hat zugestimmt, aber die Antwort ging bei %3 auf %1 → %2 verloren: %4.</translation>
    </message>
    <message>
        <source>%1 granted the request, but voting ended before its reply arrived.</source>
        <translation>%1 hat zugestimmt, aber die Abstimmung endete, bevor die Antwort ankam.</translation>
    </message>
    <message>
        <source>%1 granted the request, and its reply has not arrived yet.</source>
        <translation>%1 hat zugestimmt, die Antwort ist noch nicht angekommen.</translation>
    </message>
    <message>
        <source>%1 granted its vote and must make it durable before it replies.</source>
        <translation>%1 hat zugestimmt und muss die Stimme vor der Antwort persistieren.</translation>
    </message>
    <message>
        <source>%1 denied the request.</source>
        <translation>%1 hat abgelehnt.</translation>
    </message>
    <message>
        <source>%1 denied the request: %2.</source>
        <translation>%1 hat abgelehnt: %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n more voters granted the request: %1.</source>
        <translation>
            <numerusform>%n weiterer Voter hat zugestimmt: %1.</numerusform>
            <numerusform>%n weitere Voter haben zugestimmt: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more voters granted the request, but their replies were not received: %1.</source>
        <translation>
            <numerusform>%n weiterer Voter hat zugestimmt, aber die Antwort kam nicht an: %1.</numerusform>
            <numerusform>%n weitere Voter haben zugestimmt, aber die Antworten kamen nicht an: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more voters denied the request: %1.</source>
        <translation>
            <numerusform>%n weiterer Voter hat abgelehnt: %1.</numerusform>
            <numerusform>%n weitere Voter haben abgelehnt: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more voters did not reply: %1.</source>
        <translation>
            <numerusform>%n weiterer Voter hat nicht geantwortet: %1.</numerusform>
            <numerusform>%n weitere Voter haben nicht geantwortet: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Old configuration (%1): %2 granted, %3 needed.</source>
        <translation>Alte Konfiguration (%1): %2 dafür, %3 nötig.</translation>
    </message>
    <message>
        <source>New configuration (%1): %2 granted, %3 needed.</source>
        <translation>Neue Konfiguration (%1): %2 dafür, %3 nötig.</translation>
    </message>
    <message>
        <source>%1 counted its own pre-vote.</source>
        <translation>%1 hat sein eigenes Pre-Vote gezählt.</translation>
    </message>
    <message>
        <source>%1 voted for itself.</source>
        <translation>%1 hat für sich selbst gestimmt.</translation>
    </message>
    <message>
        <source>%1 requests votes only after its own vote is durable.</source>
        <translation>%1 bittet erst um Stimmen, wenn seine eigene persistent ist.</translation>
    </message>
    <message>
        <source>Learners do not vote: %1.</source>
        <translation>Learner stimmen nicht ab: %1.</translation>
    </message>
    <message>
        <source>For term %2, %1 needs a majority of pre-votes in both the old and the new configuration.</source>
        <translation>Für Term %2 braucht %1 eine Mehrheit der Pre-Votes in der alten und in der neuen Konfiguration.</translation>
    </message>
    <message>
        <source>To win term %2, %1 needs a majority in both the old and the new configuration.</source>
        <translation>Um Term %2 zu gewinnen, braucht %1 eine Mehrheit in der alten und in der neuen Konfiguration.</translation>
    </message>
    <message>
        <source>%1 is requesting pre-votes for term %2 and has %3 of the %4 it needs.</source>
        <translation>%1 bittet um Pre-Votes für Term %2 und hat %3 von %4 nötigen.</translation>
    </message>
    <message>
        <source>%1 requested pre-votes for term %2 and got %3 of the %4 it needed.</source>
        <translation>%1 bat um Pre-Votes für Term %2 und erhielt %3 von %4 nötigen.</translation>
    </message>
    <message>
        <source>%1 is requesting votes for term %2 and has %3 of the %4 it needs.</source>
        <translation>%1 bittet um Stimmen für Term %2 und hat %3 von %4 nötigen.</translation>
    </message>
    <message>
        <source>%1 requested votes for term %2 and got %3 of the %4 it needed.</source>
        <translation>%1 bat um Stimmen für Term %2 und erhielt %3 von %4 nötigen.</translation>
    </message>
    <message>
        <source>%1 stopped collecting votes at %2: %3.</source>
        <translation>%1 hörte bei %2 auf, Stimmen zu sammeln: %3.</translation>
    </message>
    <message>
        <source>%1 started a new election at %2: %3.</source>
        <translation>%1 startete bei %2 eine neue Wahl: %3.</translation>
    </message>
    <message>
        <source>%1 went down at %2: %3.</source>
        <translation>%1 fiel bei %2 aus: %3.</translation>
    </message>
    <message>
        <source>%1 tried again at %2.</source>
        <translation>%1 versuchte es bei %2 erneut.</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a fault, how it repeats</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a range of durations</comment>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>on %1, a disk write takes %2, longer than the election timeout</source>
        <translation>auf %1 dauert ein Schreibvorgang %2, länger als der Wahl-Timeout</translation>
    </message>
    <message>
        <source>on %1, a disk write takes %2</source>
        <translation>auf %1 dauert ein Schreibvorgang %2</translation>
    </message>
    <message>
        <source>%1 (ended at %2)</source>
        <comment>a fault, time</comment>
        <translation>%1 (endete bei %2)</translation>
    </message>
    <message>
        <source>; </source>
        <comment>between causes</comment>
        <translation>; </translation>
    </message>
    <message>
        <source>Causes: %1.</source>
        <translation>Ursachen: %1.</translation>
    </message>
    <message>
        <source>Fault injected at %1: %2.</source>
        <translation>Störung ausgelöst bei %1: %2.</translation>
    </message>
    <message>
        <source>%1 has its own timers: election timeout %2, heartbeat interval %3.</source>
        <translation>%1 hat eigene Timer: Wahl-Timeout %2, Heartbeat-Intervall %3.</translation>
    </message>
    <message>
        <source>Down: %1.</source>
        <translation>Ausgefallen: %1.</translation>
    </message>
    <message>
        <source>Repair the failed disks, then restart %1.</source>
        <translation>Reparieren Sie die defekten Festplatten und starten Sie dann %1 neu.</translation>
    </message>
    <message>
        <source>Restart %1.</source>
        <translation>Starten Sie %1 neu.</translation>
    </message>
    <message>
        <source>Paused: %1.</source>
        <translation>Angehalten: %1.</translation>
    </message>
    <message>
        <source>Raise the election timeout in the Timers panel.</source>
        <translation>Erhöhen Sie den Wahl-Timeout im Bereich „Timer“.</translation>
    </message>
    <message>
        <source>Heal this fault in the Faults panel.</source>
        <translation>Beheben Sie diese Störung im Bereich „Störungen“.</translation>
    </message>
    <message>
        <source>Heal these faults in the Faults panel.</source>
        <translation>Beheben Sie diese Störungen im Bereich „Störungen“.</translation>
    </message>
    <message>
        <source>Old configuration (%1): %2 acknowledged, %3 needed.</source>
        <translation>Alte Konfiguration (%1): %2 bestätigt, %3 nötig.</translation>
    </message>
    <message>
        <source>New configuration (%1): %2 acknowledged, %3 needed.</source>
        <translation>Neue Konfiguration (%1): %2 bestätigt, %3 nötig.</translation>
    </message>
    <message>
        <source>%1 knows that entry %2 is stored on %3.</source>
        <translation>%1 weiß, dass Eintrag %2 auf %3 liegt.</translation>
    </message>
    <message>
        <source>Learners do not count toward a majority: %1.</source>
        <translation>Learner zählen nicht zur Mehrheit: %1.</translation>
    </message>
    <message>
        <source>A majority has acknowledged entry %1, so the leader is about to commit it.</source>
        <translation>Eine Mehrheit hat Eintrag %1 bestätigt; der Leader committet ihn gleich.</translation>
    </message>
    <message>
        <source>Entry %1 has a majority in the old configuration but not in the new one. Joint consensus needs both.</source>
        <translation>Eintrag %1 hat eine Mehrheit in der alten Konfiguration, aber nicht in der neuen. Joint Consensus braucht beide.</translation>
    </message>
    <message>
        <source>Entry %1 has a majority in the new configuration but not in the old one. Joint consensus needs both.</source>
        <translation>Eintrag %1 hat eine Mehrheit in der neuen Konfiguration, aber nicht in der alten. Joint Consensus braucht beide.</translation>
    </message>
    <message>
        <source>Entry %1 has a majority in neither the old nor the new configuration. Joint consensus needs both.</source>
        <translation>Eintrag %1 hat weder in der alten noch in der neuen Konfiguration eine Mehrheit. Joint Consensus braucht beide.</translation>
    </message>
    <message>
        <source>Entry %1 has been acknowledged by %2 of %3 voters and needs %4.</source>
        <translation>Eintrag %1 ist von %2 der %3 Voter bestätigt und braucht %4.</translation>
    </message>
    <message>
        <source>%1 has no entry from term %2 in its log.</source>
        <translation>%1 hat keinen Eintrag aus Term %2 im Log.</translation>
    </message>
    <message>
        <source>Append an entry at %1. Committing it also commits all earlier entries.</source>
        <translation>Hängen Sie bei %1 einen Eintrag an. Sein Commit schließt alle früheren ein.</translation>
    </message>
    <message>
        <source>A new leader learns which entries are committed only by committing an entry from its own term.</source>
        <translation>Was committet ist, erfährt ein neuer Leader erst durch den Commit eines Eintrags aus seinem eigenen Term.</translation>
    </message>
    <message>
        <source>Entry %1 is committed, but %2 does not know that yet: its commit index is %3.</source>
        <translation>Eintrag %1 ist committet, aber %2 weiß das noch nicht: Sein Commit-Index ist %3.</translation>
    </message>
    <message>
        <source>A node learns the commit index from the current leader&apos;s AppendEntries and heartbeats.</source>
        <translation>Ein Knoten erfährt den Commit-Index aus AppendEntries und Heartbeats des aktuellen Leaders.</translation>
    </message>
    <message>
        <source>There is no leader to tell it.</source>
        <translation>Es gibt keinen Leader, der es ihm mitteilt.</translation>
    </message>
    <message>
        <source>Entry %1 is stored on a majority, but it is from term %2. %3 can commit it only by committing an entry from its own term, %4.</source>
        <translation>Eintrag %1 liegt auf einer Mehrheit, stammt aber aus Term %2. %3 kann ihn nur zusammen mit einem Eintrag seines eigenen Terms %4 committen.</translation>
    </message>
    <message>
        <source>Entry %1 is from term %2. The leader can commit it only by committing an entry from its own term, %3.</source>
        <translation>Eintrag %1 stammt aus Term %2. Der Leader kann ihn nur zusammen mit einem Eintrag seines eigenen Terms %3 committen.</translation>
    </message>
    <message>
        <source>A leader never commits an entry from an earlier term by counting replicas, because such an entry can still be overwritten (Figure 8).</source>
        <translation>Ein Leader committet Einträge früherer Terms nie durch Zählen von Replikaten, denn sie können noch überschrieben werden (Abbildung 8).</translation>
    </message>
    <message>
        <source>Entry %1 on %2 is from term %3 and will be overwritten: an entry from term %4 is already committed at that index.</source>
        <translation>Eintrag %1 auf %2 stammt aus Term %3 und wird überschrieben: Bei diesem Index ist schon ein Eintrag aus Term %4 committet.</translation>
    </message>
    <message>
        <source>Entry %1 on %2 is from term %3, but leader %4 has an entry from term %5 at that index.</source>
        <translation>Eintrag %1 auf %2 stammt aus Term %3, Leader %4 hat dort aber einen Eintrag aus Term %5.</translation>
    </message>
    <message>
        <source>%2 has entry %1, but leader %3 does not: its log ends at %4.</source>
        <translation>%2 hat Eintrag %1, Leader %3 aber nicht: Dessen Log endet bei %4.</translation>
    </message>
    <message>
        <source>A follower deletes an entry that conflicts with the leader&apos;s, along with all entries after it.</source>
        <translation>Ein Follower löscht einen Eintrag, der dem des Leaders widerspricht, samt allen folgenden.</translation>
    </message>
    <message>
        <source>It can be committed only if a node that still has it becomes leader.</source>
        <translation>Er kann nur committet werden, wenn ein Knoten Leader wird, der ihn noch hat.</translation>
    </message>
    <message>
        <source>%1 has since been elected in term %2, but %3 still acts as leader.</source>
        <translation>Inzwischen wurde %1 in Term %2 gewählt, aber %3 agiert noch als Leader.</translation>
    </message>
    <message>
        <source>Only a leader can commit entry %1, and there is none.</source>
        <translation>Nur ein Leader kann Eintrag %1 committen, und es gibt keinen.</translation>
    </message>
    <message>
        <source>Index %3 is committed, but %4 does not know that yet. Leader %1 has compacted its log, which now starts at index %2.</source>
        <translation>Index %3 ist committet, aber %4 weiß das noch nicht. Leader %1 hat sein Log kompaktiert; es beginnt jetzt bei Index %2.</translation>
    </message>
    <message>
        <source>If a follower needs entries that the leader has discarded, the leader sends its snapshot.</source>
        <translation>Braucht ein Follower schon verworfene Einträge, sendet der Leader seinen Snapshot.</translation>
    </message>
    <message>
        <source>Entry %1 is committed: %2&apos;s commit index is %3.</source>
        <translation>Eintrag %1 ist committet: Der Commit-Index von %2 ist %3.</translation>
    </message>
    <message>
        <source>Entry %1 was stored on %2 (%3 acknowledged, %4 needed).</source>
        <translation>Eintrag %1 lag auf %2 (%3 bestätigt, %4 nötig).</translation>
    </message>
    <message>
        <source>Entry %1 is from term %2, so the leader of term %3 should not have committed it by counting replicas.</source>
        <translation>Eintrag %1 stammt aus Term %2; der Leader von Term %3 hätte ihn nicht durch Zählen von Replikaten committen dürfen.</translation>
    </message>
    <message>
        <source>Entry %1 is from term %2. It was committed along with entry %3, which is from the leader&apos;s own term, %4.</source>
        <translation>Eintrag %1 stammt aus Term %2. Er wurde zusammen mit Eintrag %3 aus dem eigenen Term %4 des Leaders committet.</translation>
    </message>
    <message>
        <source>It is from the leader&apos;s own term, %1, so a majority is enough to commit it.</source>
        <translation>Er stammt aus dem eigenen Term %1 des Leaders, daher reicht eine Mehrheit zum Commit.</translation>
    </message>
    <message>
        <source>%1 committed entry %2 at %3, after a majority acknowledged it.</source>
        <translation>%1 hat Eintrag %2 bei %3 committet, nachdem eine Mehrheit ihn bestätigt hatte.</translation>
    </message>
    <message>
        <source>A follower adopts the leader&apos;s commit index, up to the last entry known to match the leader&apos;s log.</source>
        <translation>Ein Follower übernimmt den Commit-Index des Leaders, höchstens bis zum letzten mit ihm abgeglichenen Eintrag.</translation>
    </message>
    <message>
        <source>Leader %1 committed it at %2.</source>
        <translation>Leader %1 hat ihn bei %2 committet.</translation>
    </message>
    <message>
        <source>Entry %1 is committed, but %2 has applied entries only up to index %3.</source>
        <translation>Eintrag %1 ist committet, aber %2 hat Einträge erst bis Index %3 angewendet.</translation>
    </message>
    <message>
        <source>A node applies committed entries to its state machine in log order.</source>
        <translation>Ein Knoten wendet committete Einträge in Log-Reihenfolge auf seine Zustandsmaschine an.</translation>
    </message>
    <message>
        <source>%1 has entry %2, and there is no record that it replaced another entry.</source>
        <translation>%1 hat Eintrag %2; dass dieser einen anderen ersetzt hätte, ist nicht aufgezeichnet.</translation>
    </message>
    <message>
        <source>At %3, %1 truncated its log from index %2: %4.</source>
        <translation>Bei %3 kürzte %1 sein Log ab Index %2: %4.</translation>
    </message>
    <message>
        <source>Trigger: %1 %2.</source>
        <comment>who, what happened</comment>
        <translation>Auslöser: %1 %2.</translation>
    </message>
    <message>
        <source>The removed entry %1 was from term %2 and was appended at %3: %4.</source>
        <translation>Der entfernte Eintrag %1 stammte aus Term %2 und wurde bei %3 angehängt: %4.</translation>
    </message>
    <message>
        <source>It was never committed, so no client was told that it succeeded.</source>
        <translation>Er wurde nie committet und daher keinem Client bestätigt.</translation>
    </message>
    <message>
        <source>%1 does not have entry %2: its log ends at %3.</source>
        <translation>%1 hat Eintrag %2 nicht: Sein Log endet bei %3.</translation>
    </message>
    <message>
        <source>There is no leader to send it entries.</source>
        <translation>Es gibt keinen Leader, der ihm Einträge sendet.</translation>
    </message>
    <message>
        <source>Leader %1 does not have it either: its log ends at %2.</source>
        <translation>Auch Leader %1 hat ihn nicht: Sein Log endet bei %2.</translation>
    </message>
    <message>
        <source>%2 replaced entry %1 with a snapshot, which covers the log up to index %3. Its log now starts at index %4.</source>
        <translation>%2 hat Eintrag %1 durch einen Snapshot bis Index %3 ersetzt. Sein Log beginnt jetzt bei Index %4.</translation>
    </message>
    <message>
        <source>%1&apos;s log starts at index %2.</source>
        <translation>Das Log von %1 beginnt bei Index %2.</translation>
    </message>
    <message>
        <source>The snapshot up to index %1 arrived from %2 at %3.</source>
        <translation>Der Snapshot bis Index %1 kam bei %3 von %2.</translation>
    </message>
    <message>
        <source>The snapshot up to index %1 was taken at %2: %3.</source>
        <translation>Der Snapshot bis Index %1 wurde bei %2 erstellt: %3.</translation>
    </message>
    <message>
        <source>A snapshot covers only committed entries. Once it is durable, the node can discard them.</source>
        <translation>Ein Snapshot umfasst nur committete Einträge. Sobald er persistent ist, kann der Knoten sie verwerfen.</translation>
    </message>
    <message>
        <source>%1 has all of %2&apos;s entries. Its commit index is %3, and the leader&apos;s is %4.</source>
        <translation>%1 hat alle Einträge von %2. Sein Commit-Index ist %3, der des Leaders %4.</translation>
    </message>
    <message>
        <source>Followers learn the commit index from the leader&apos;s next AppendEntries or heartbeat.</source>
        <translation>Follower erfahren den Commit-Index mit dem nächsten AppendEntries oder Heartbeat des Leaders.</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at %2; leader %3&apos;s log ends at %4.</source>
        <translation>Das Log von %1 endet bei %2, das von Leader %3 bei %4.</translation>
    </message>
    <message>
        <source>%1 is not in %2&apos;s configuration, so %2 does not replicate to it.</source>
        <translation>%1 fehlt in der Konfiguration von %2, daher repliziert %2 nicht dorthin.</translation>
    </message>
    <message>
        <source>%1 rejected AppendEntries from %2 at %3: %4. The leader retries from an earlier index.</source>
        <translation>%1 lehnte bei %3 AppendEntries von %2 ab: %4. Der Leader versucht es ab einem früheren Index.</translation>
    </message>
    <message>
        <source>One slow follower does not delay commits as long as a majority keeps up.</source>
        <translation>Ein langsamer Follower verzögert Commits nicht, solange eine Mehrheit mithält.</translation>
    </message>
    <message>
        <source>Rule “%1”: %2</source>
        <translation>Regel „%1“: %2</translation>
    </message>
    <message>
        <source>%1 voted for %3 in term %2 at %4.</source>
        <translation>%1 stimmte bei %4 in Term %2 für %3.</translation>
    </message>
    <message>
        <source>It last heard from %1 at %2.</source>
        <translation>Zuletzt hörte er bei %2 von %1.</translation>
    </message>
    <message>
        <source>The rule “%1” was off earlier in this run.</source>
        <translation>Die Regel „%1“ war zuvor in diesem Lauf aus.</translation>
    </message>
    <message>
        <source>The violation is at index %1, in term %2.</source>
        <translation>Die Verletzung liegt bei Index %1 in Term %2.</translation>
    </message>
    <message>
        <source>The violation is in term %1.</source>
        <translation>Die Verletzung liegt in Term %1.</translation>
    </message>
    <message>
        <source>This is not a bug: a fault or command broke one of the assumptions that this property depends on.</source>
        <translation>Das ist kein Bug: Eine Störung oder ein Befehl hat eine Annahme verletzt, auf der diese Eigenschaft beruht.</translation>
    </message>
    <message>
        <source>No safety rule was ever off in this run, so this points to a bug in the implementation.</source>
        <translation>In diesem Lauf war nie eine Safety-Regel aus. Das deutet auf einen Bug in der Implementierung hin.</translation>
    </message>
    <message>
        <source>%1 has not replied yet.</source>
        <translation>%1 hat noch nicht geantwortet.</translation>
    </message>
    <message>
        <source>It has a disk write in progress, and votes and entries must be durable before it replies.</source>
        <translation>Er schreibt noch, und Stimmen und Einträge müssen vor der Antwort persistent sein.</translation>
    </message>
    <message>
        <source>%1 replied at %2: %3.</source>
        <translation>%1 antwortete bei %2: %3.</translation>
    </message>
    <message>
        <source>The reply was lost on %1 → %2 at %3: %4.</source>
        <translation>Die Antwort ging bei %3 auf %1 → %2 verloren: %4.</translation>
    </message>
    <message>
        <source>There is no leader to handle the request.</source>
        <translation>Es gibt keinen Leader, der die Anfrage bearbeitet.</translation>
    </message>
    <message>
        <source>This event comes after the playhead.</source>
        <translation>Dieses Ereignis liegt nach der Abspielposition.</translation>
    </message>
    <message>
        <source>This step is part of the Raft protocol.</source>
        <translation>Dieser Schritt gehört zum Raft-Protokoll.</translation>
    </message>
    <message>
        <source>There is no record of this packet.</source>
        <translation>Zu diesem Paket ist nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>Raft tolerates lost messages: nodes retry requests that get no reply.</source>
        <translation>Raft toleriert Nachrichtenverlust: Unbeantwortete Anfragen werden wiederholt.</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 was sent at %4. No record of its delivery or loss was found.</source>
        <translation>%1 von %2 an %3 wurde bei %4 gesendet. Zu Zustellung oder Verlust wurde nichts gefunden.</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is being held on the link.</source>
        <translation>%1 von %2 an %3 wird zurückgehalten.</translation>
    </message>
    <message>
        <source>%1 from %2 is queued at %3, which is still busy with earlier work.</source>
        <translation>%1 von %2 wartet beim noch beschäftigten Knoten %3.</translation>
    </message>
    <message>
        <source>%1 from %2 is queued at %3, which is paused.</source>
        <translation>%1 von %2 wartet beim angehaltenen Knoten %3.</translation>
    </message>
    <message>
        <source>%1 from %2 will reach %3 in %4.</source>
        <translation>%1 von %2 erreicht %3 in %4.</translation>
    </message>
    <message>
        <source>%1 from %2 is in flight to %3.</source>
        <translation>%1 von %2 ist zu %3 unterwegs.</translation>
    </message>
    <message>
        <source>The link %1 → %2 is working normally.</source>
        <translation>Die Verbindung %1 → %2 funktioniert normal.</translation>
    </message>
    <message>
        <source>The link %1 → %2 is up, but a fault drops or delays its messages.</source>
        <translation>Die Verbindung %1 → %2 steht, aber eine Störung verwirft oder verzögert ihre Nachrichten.</translation>
    </message>
    <message>
        <source>The opposite direction, %1 → %2, is working.</source>
        <translation>Die Gegenrichtung %1 → %2 funktioniert.</translation>
    </message>
    <message>
        <source>This link last lost a packet at %1: %2.</source>
        <translation>Zuletzt verlor diese Verbindung bei %1 ein Paket: %2.</translation>
    </message>
    <message>
        <source>A rejected request has no effect, so it is safe to retry.</source>
        <translation>Eine abgelehnte Anfrage bleibt ohne Wirkung und lässt sich gefahrlos wiederholen.</translation>
    </message>
    <message>
        <source>The request may have taken effect, or may still do so. A retry with the same serial number is safe, because the session filters out duplicates.</source>
        <translation>Die Anfrage wurde vielleicht wirksam oder wird es noch. Wiederholen mit derselben Seriennummer ist sicher, weil die Sitzung Duplikate filtert.</translation>
    </message>
    <message>
        <source>The request may have taken effect, or may still do so. A retry could apply it twice.</source>
        <translation>Die Anfrage wurde vielleicht wirksam oder wird es noch. Eine Wiederholung könnte sie doppelt anwenden.</translation>
    </message>
    <message>
        <source>The reply took %1.</source>
        <translation>Die Antwort brauchte %1.</translation>
    </message>
    <message>
        <source>It has not been appended to any log.</source>
        <translation>Die Anfrage wurde an kein Log angehängt.</translation>
    </message>
    <message>
        <source>%2 appended it as entry %1 at %3.</source>
        <translation>%2 hat die Anfrage bei %3 als Eintrag %1 angehängt.</translation>
    </message>
    <message>
        <source>its election timer was triggered manually</source>
        <translation>sein Wahl-Timer wurde manuell ausgelöst</translation>
    </message>
    <message>
        <source>the link %1 → %2 has been held since %3</source>
        <translation>die Verbindung %1 → %2 hält seit Zeitpunkt %3 Pakete zurück</translation>
    </message>
    <message>
        <source>the link %1 → %2 has dropped every packet since %3</source>
        <translation>die Verbindung %1 → %2 verwirft seit Zeitpunkt %3 jedes Paket</translation>
    </message>
    <message>
        <source>a partition has separated %1 from %2 since %3</source>
        <translation>eine Partition trennt %1 seit Zeitpunkt %3 von %2</translation>
    </message>
    <message>
        <source>the link %1 → %2 has been cut since %3</source>
        <translation>die Verbindung %1 → %2 ist seit Zeitpunkt %3 getrennt</translation>
    </message>
    <message>
        <source>index 0 (empty)</source>
        <comment>a log ends at</comment>
        <translation>Index 0 (leer)</translation>
    </message>
    <message>
        <source>index %1 (term %2)</source>
        <comment>a log ends at</comment>
        <translation>Index %1 (Term %2)</translation>
    </message>
    <message>
        <source>%1 has been down since %2: %3.</source>
        <translation>%1 ist bei %2 ausgefallen: %3.</translation>
    </message>
    <message>
        <source>%1 has been down since %2: %3. A restart failed at %4: %5.</source>
        <comment>who, when, why, when, why</comment>
        <translation>%1 ist bei %2 ausgefallen: %3. Ein Neustart scheiterte bei %4: %5.</translation>
    </message>
    <message>
        <source>%1 is paused, so its incoming messages are queued.</source>
        <translation>%1 ist angehalten, eingehende Nachrichten warten daher.</translation>
    </message>
    <message>
        <source>%1 has been paused since %2, so its incoming messages are queued.</source>
        <translation>%1 wurde bei %2 angehalten, eingehende Nachrichten warten daher.</translation>
    </message>
    <message>
        <source>%1 lost its disk and does not count toward a majority until it has recovered.</source>
        <translation>%1 hat seine Festplatte verloren und zählt erst nach der Wiederherstellung zur Mehrheit.</translation>
    </message>
    <message>
        <source>%1 cannot vote: its disk has been stalled since %2.</source>
        <translation>%1 kann nicht abstimmen: Seine Festplatte ist seit Zeitpunkt %2 blockiert.</translation>
    </message>
    <message>
        <source>The rule “%1” is off on %2. %3</source>
        <translation>Die Regel „%1“ ist auf %2 aus. %3</translation>
    </message>
    <message>
        <source>The rule “%1” is off. %2</source>
        <translation>Die Regel „%1“ ist aus. %2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a reason and its citation</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>It sends no heartbeats while it is paused, so the other nodes may elect another leader.</source>
        <translation>Solange er angehalten ist, sendet er keine Heartbeats; die anderen können daher einen neuen Leader wählen.</translation>
    </message>
    <message>
        <source>%1 may start an election unless a heartbeat arrives in time.</source>
        <translation>%1 kann eine Wahl starten, wenn nicht rechtzeitig ein Heartbeat ankommt.</translation>
    </message>
    <message>
        <source>It has not seen a higher term, and its heartbeats keep the other nodes from starting an election.</source>
        <translation>Er hat keinen höheren Term gesehen, und seine Heartbeats halten die anderen von einer Wahl ab.</translation>
    </message>
    <message>
        <source>%1 hears only from %2, too few for a majority.</source>
        <translation>%1 hört nur von %2; das ist keine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 reaches only %2, too few for a majority.</source>
        <translation>%1 erreicht nur %2; das ist keine Mehrheit.</translation>
    </message>
    <message>
        <source>In %1 it checks whether a majority has replied, and steps down if not.</source>
        <translation>In %1 prüft er, ob eine Mehrheit geantwortet hat, und tritt andernfalls zurück.</translation>
    </message>
    <message>
        <source>%1 stepped down at %2 because it did not hear from a majority.</source>
        <translation>%1 trat bei %2 zurück, weil er von keiner Mehrheit hörte.</translation>
    </message>
    <message>
        <source>%1 stopped being the leader at %2: %3.</source>
        <translation>%1 verlor bei %2 die Leader-Rolle: %3.</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2, but no heartbeat can reach %3.</source>
        <translation>%1 ist Leader von Term %2, aber kein Heartbeat kann %3 erreichen.</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2, but %3 is already in term %4 and rejects messages from earlier terms.</source>
        <translation>%1 ist Leader von Term %2, aber %3 ist schon in Term %4 und lehnt Nachrichten früherer Terms ab.</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2, and %3 has not heard from it lately.</source>
        <translation>%1 ist Leader von Term %2, und %3 hat zuletzt nichts von ihm gehört.</translation>
    </message>
    <message>
        <source>Its election timer expires in %1.</source>
        <translation>Sein Wahl-Timer läuft in %1 ab.</translation>
    </message>
    <message>
        <source>%1 won the election for term %2 at %3.</source>
        <translation>%1 gewann bei %3 die Wahl für Term %2.</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2.</source>
        <translation>%1 ist Leader von Term %2.</translation>
    </message>
    <message>
        <source>A node must make its votes and entries durable before it replies. If its disk fails, it stops.</source>
        <translation>Ein Knoten muss Stimmen und Einträge vor der Antwort persistieren. Versagt seine Festplatte, stoppt er.</translation>
    </message>
    <message>
        <source>Repair the disk, then restart %1.</source>
        <translation>Reparieren Sie die Festplatte und starten Sie dann %1 neu.</translation>
    </message>
    <message>
        <source>Its disk holds term %1, any vote it cast in that term, and a log that ends at %2. Everything that was only in memory is lost.</source>
        <translation>Seine Festplatte enthält Term %1, eine etwaige Stimme aus diesem Term und ein Log bis %2. Was nur im Arbeitsspeicher lag, ist verloren.</translation>
    </message>
    <message>
        <source>Restart %1. It reloads its state from disk.</source>
        <translation>Starten Sie %1 neu. Er lädt seinen Zustand von der Festplatte.</translation>
    </message>
    <message>
        <source>A paused node handles no messages and no timers. The other nodes cannot tell it from a node that is down.</source>
        <translation>Ein angehaltener Knoten verarbeitet weder Nachrichten noch Timer. Für die anderen wirkt er wie ausgefallen.</translation>
    </message>
    <message>
        <source>It was the leader of term %1 when it was paused. After it resumes, it acts as leader until it learns otherwise.</source>
        <translation>Beim Anhalten war er Leader von Term %1. Läuft er weiter, agiert er als Leader, bis er etwas anderes erfährt.</translation>
    </message>
    <message>
        <source>It loaded this term from its disk, or entered it too long ago to trace.</source>
        <translation>Er hat diesen Term von der Festplatte geladen oder vor den durchsuchten Ereignissen erreicht.</translation>
    </message>
    <message>
        <source>%1 entered term %2 at %3: %4.</source>
        <translation>%1 wechselte bei %3 in Term %2: %4.</translation>
    </message>
    <message>
        <source>A node that sees a higher term adopts it.</source>
        <translation>Sieht ein Knoten einen höheren Term, übernimmt er ihn.</translation>
    </message>
    <message>
        <source>A node increments its term when it starts an election.</source>
        <translation>Ein Knoten erhöht seinen Term, wenn er eine Wahl startet.</translation>
    </message>
    <message>
        <source>%1 lost its disk, so it has forgotten its votes and entries. It votes again once a leader has brought its log up to date and readmitted it.</source>
        <translation>%1 hat mit seiner Festplatte auch Stimmen und Einträge verloren. Er stimmt wieder ab, sobald ein Leader sein Log aktualisiert und ihn wieder zugelassen hat.</translation>
    </message>
    <message>
        <source>%1 is a learner: it receives the log but does not count toward a majority.</source>
        <translation>%1 ist Learner: Er erhält das Log, zählt aber nicht zur Mehrheit.</translation>
    </message>
    <message>
        <source>A new node first catches up as a learner, so that it does not hold up commits.</source>
        <translation>Ein neuer Knoten holt erst als Learner auf, damit er keine Commits aufhält.</translation>
    </message>
    <message>
        <source>Make it a voter from its context menu or the Members panel.</source>
        <translation>Machen Sie ihn im Kontextmenü oder im Bereich „Mitglieder“ zum Voter.</translation>
    </message>
    <message>
        <source>%1 is no longer a member of the cluster. It is still the leader, but it does not count itself toward a majority.</source>
        <translation>%1 ist kein Mitglied mehr. Er ist noch Leader, zählt sich aber nicht zur Mehrheit.</translation>
    </message>
    <message>
        <source>It steps down once the new configuration is committed.</source>
        <translation>Er tritt zurück, sobald die neue Konfiguration committet ist.</translation>
    </message>
    <message>
        <source>Add it as a voter or learner from its context menu or the Members panel.</source>
        <translation>Machen Sie ihn im Kontextmenü oder im Bereich „Mitglieder“ zum Voter oder Learner.</translation>
    </message>
    <message>
        <source>%1 is not a member of the cluster, so its vote does not count.</source>
        <translation>%1 ist kein Mitglied des Clusters, seine Stimme zählt daher nicht.</translation>
    </message>
    <message>
        <source>Initial configuration: %1.</source>
        <translation>Startkonfiguration: %1.</translation>
    </message>
    <message>
        <source>Configuration at index %1: %2.</source>
        <translation>Konfiguration bei Index %1: %2.</translation>
    </message>
    <message>
        <source>Too few voters are running: %1 of %2, and an election needs %3.</source>
        <translation>Zu wenige Voter laufen: %1 von %2, eine Wahl braucht %3.</translation>
    </message>
    <message>
        <source>Too few voters of the old configuration are running: %1 of %2, and joint consensus needs %3.</source>
        <translation>Zu wenige Voter der alten Konfiguration laufen: %1 von %2, Joint Consensus braucht %3.</translation>
    </message>
    <message>
        <source>Too few voters of the new configuration are running: %1 of %2, and joint consensus needs %3.</source>
        <translation>Zu wenige Voter der neuen Konfiguration laufen: %1 von %2, Joint Consensus braucht %3.</translation>
    </message>
    <message>
        <source>A candidate needs a majority of all voters, including those that are down.</source>
        <translation>Ein Kandidat braucht die Mehrheit aller Voter, ausgefallene eingerechnet.</translation>
    </message>
    <message>
        <source>%1 can get votes only from each other.</source>
        <translation>%1 können nur voneinander Stimmen bekommen.</translation>
    </message>
    <message>
        <source>%1 can get votes only from %2.</source>
        <translation>Für %1 sind nur Stimmen von %2 erreichbar.</translation>
    </message>
    <message>
        <source>%1 cannot get a vote from any other node.</source>
        <translation>Für %1 ist keine Stimme eines anderen Knotens erreichbar.</translation>
    </message>
    <message>
        <source>%1 will not vote for %2: the candidate&apos;s log ends at %3, while %4&apos;s log ends at %5.</source>
        <translation>%2 bekommt keine Stimme von %1: Sein Log endet bei %3, das von %4 bei %5.</translation>
    </message>
    <message>
        <source>The nodes that could win an election never start one.</source>
        <translation>Die Knoten, die eine Wahl gewinnen könnten, starten nie eine.</translation>
    </message>
    <message>
        <source>Only %1 can reach a majority, and its log is stale.</source>
        <translation>Nur %1 erreicht eine Mehrheit, und sein Log ist veraltet.</translation>
    </message>
    <message>
        <source>Only %1 can reach a majority, and their logs are stale.</source>
        <translation>Nur %1 erreichen eine Mehrheit, und ihre Logs sind veraltet.</translation>
    </message>
    <message>
        <source>No node can win a majority in both the old and the new configuration.</source>
        <translation>Kein Knoten kann in der alten und der neuen Konfiguration zugleich eine Mehrheit gewinnen.</translation>
    </message>
    <message>
        <source>No node can win an election: it takes %1 of %2 votes, and the most any node can get is %3.</source>
        <translation>Kein Knoten kann eine Wahl gewinnen: Nötig sind %1 von %2 Stimmen, erreichbar höchstens %3.</translation>
    </message>
    <message>
        <source>Even without faults, a message takes %1 and a disk write takes %2.</source>
        <translation>Schon ohne Störungen braucht eine Nachricht %1 und ein Schreibvorgang %2.</translation>
    </message>
    <message>
        <source>Raft needs a round of messages, including its disk writes, to take much less time than the election timeout.</source>
        <translation>Bei Raft muss eine Nachrichtenrunde samt Schreibvorgängen viel kürzer sein als der Wahl-Timeout.</translation>
    </message>
    <message>
        <source>Of the nodes that can win, %1 times out next, in %2.</source>
        <translation>Von den Knoten, die gewinnen können, erreicht %1 als Nächster den Timeout, in %2.</translation>
    </message>
    <message>
        <source>Randomized timeouts are off, so the candidates time out together, every %1, and split the vote.</source>
        <translation>Zufällige Timeouts sind aus. Die Kandidaten treten daher alle %1 gleichzeitig an, und es kommt zum Patt.</translation>
    </message>
    <message>
        <source>The election timeouts differ by at most %1, so the candidates time out together and split the vote.</source>
        <translation>Die Wahl-Timeouts unterscheiden sich um höchstens %1. Die Kandidaten treten daher gleichzeitig an, und es kommt zum Patt.</translation>
    </message>
    <message>
        <source>Widen the election timeout range in the Timers panel.</source>
        <translation>Vergrößern Sie die Spanne der Wahl-Timeouts im Bereich „Timer“.</translation>
    </message>
    <message>
        <source>No election is in progress: the nodes are waiting for an election timer to expire.</source>
        <translation>Es läuft keine Wahl: Die Knoten warten, bis ein Wahl-Timer abläuft.</translation>
    </message>
    <message>
        <source>%1 cannot win, because its log is stale.</source>
        <translation>%1 kann nicht gewinnen, weil sein Log veraltet ist.</translation>
    </message>
    <message>
        <source>The cluster has no voters, so no leader can be elected.</source>
        <translation>Der Cluster hat keine Voter und kann daher keinen Leader wählen.</translation>
    </message>
    <message>
        <source>The election has been delayed.</source>
        <translation>Die Wahl hat sich verzögert.</translation>
    </message>
    <message>
        <source>Why is %1&apos;s commit index still 0?</source>
        <translation>Warum ist der Commit-Index von %1 noch 0?</translation>
    </message>
    <message>
        <source>Why doesn&apos;t %1 know that entry %2 is committed?</source>
        <translation>Warum weiß %1 nicht, dass Eintrag %2 committet ist?</translation>
    </message>
    <message>
        <source>Why was a property violated?</source>
        <translation>Warum wurde eine Eigenschaft verletzt?</translation>
    </message>
    <message>
        <source>Why is %1 the leader?</source>
        <translation>Warum ist %1 Leader?</translation>
    </message>
    <message>
        <source>Why is %1 not hearing from the leader?</source>
        <translation>Warum hört %1 nichts vom Leader?</translation>
    </message>
    <message>
        <source>Why is %1 behind %2?</source>
        <translation>Warum liegt %1 hinter %2 zurück?</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 vote?</source>
        <translation>Warum darf %1 nicht abstimmen?</translation>
    </message>
    <message>
        <source>Why is entry %1 no longer in %2&apos;s log?</source>
        <translation>Warum ist Eintrag %1 nicht mehr im Log von %2?</translation>
    </message>
    <message>
        <source>Why is %1 missing entry %2?</source>
        <translation>Warum fehlt Eintrag %2 auf %1?</translation>
    </message>
    <message>
        <source>Was entry %1 removed from %2&apos;s log?</source>
        <translation>Wurde Eintrag %1 aus dem Log von %2 entfernt?</translation>
    </message>
    <message>
        <source>Why did %1 request pre-votes?</source>
        <translation>Warum bat %1 um Pre-Votes?</translation>
    </message>
    <message>
        <source>Why did %1 start an election?</source>
        <translation>Warum startete %1 eine Wahl?</translation>
    </message>
    <message>
        <source>Why did %1 grant %2 a pre-vote?</source>
        <translation>Warum gab %1 ein Pre-Vote an %2?</translation>
    </message>
    <message>
        <source>Why did %1 deny %2 a pre-vote?</source>
        <translation>Warum verweigerte %1 das Pre-Vote für %2?</translation>
    </message>
    <message>
        <source>Why did %1 deny %2 its vote?</source>
        <translation>Warum stimmte %1 nicht für %2?</translation>
    </message>
    <message>
        <source>Why did %1 enter term %2?</source>
        <translation>Warum wechselte %1 in Term %2?</translation>
    </message>
    <message>
        <source>Why did %1&apos;s role change to %2?</source>
        <comment>node, role</comment>
        <translation>Warum wurde %1 %2?</translation>
    </message>
    <message>
        <source>Why did %1 commit up to index %2?</source>
        <translation>Warum hat %1 bis Index %2 committet?</translation>
    </message>
    <message>
        <source>Why did %1 truncate its log from index %2?</source>
        <translation>Warum kürzte %1 sein Log ab Index %2?</translation>
    </message>
    <message>
        <source>Why didn&apos;t %1 accept the message from %2?</source>
        <translation>Warum nahm %1 die Nachricht von %2 nicht an?</translation>
    </message>
    <message>
        <source>What happened to this request?</source>
        <translation>Was geschah mit dieser Anfrage?</translation>
    </message>
    <message>
        <source>What happened to this packet?</source>
        <translation>Was geschah mit diesem Paket?</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 reach %2?</source>
        <translation>Warum ist %2 für %1 nicht erreichbar?</translation>
    </message>
    <message>
        <source>Can %1 reach %2?</source>
        <translation>Ist %2 für %1 erreichbar?</translation>
    </message>
    <message>
        <source>This node does not exist at the playhead.</source>
        <translation>Diesen Knoten gibt es an der Abspielposition nicht.</translation>
    </message>
    <message>
        <source>Force recovery is in progress: %1 needs replies from a majority of the voters, counting those that lost their disks.</source>
        <translation>Die erzwungene Wiederherstellung läuft: %1 braucht Antworten von einer Mehrheit der Voter; solche mit verlorener Festplatte zählen mit.</translation>
    </message>
    <message>
        <source>The cluster has stopped because too few voters still have their disks: %1 of %2.</source>
        <translation>Der Cluster steht still, weil zu wenige Voter ihre Festplatte noch haben: %1 von %2.</translation>
    </message>
    <message>
        <source>The cluster has stopped because too few voters of the old configuration still have their disks: %1 of %2.</source>
        <translation>Der Cluster steht still, weil zu wenige Voter der alten Konfiguration ihre Festplatte noch haben: %1 von %2.</translation>
    </message>
    <message>
        <source>The cluster has stopped because too few voters of the new configuration still have their disks: %1 of %2.</source>
        <translation>Der Cluster steht still, weil zu wenige Voter der neuen Konfiguration ihre Festplatte noch haben: %1 von %2.</translation>
    </message>
    <message>
        <source>Only “Force recovery” can get it going again, and that may lose committed entries.</source>
        <translation>Nur „Wiederherstellung erzwingen“ bringt ihn wieder in Gang; dabei können committete Einträge verloren gehen.</translation>
    </message>
    <message>
        <source>A node that lost its disk has forgotten its votes and entries. If it voted, it could elect a leader that lacks a committed entry.</source>
        <translation>Mit der Festplatte verliert ein Knoten seine Stimmen und Einträge. Würde er abstimmen, könnte er einen Leader wählen, dem ein committeter Eintrag fehlt.</translation>
    </message>
    <message>
        <source>Make sure that all nodes are up and connected, then choose “Force recovery”. The most up-to-date log survives; entries missing from it are lost for good.</source>
        <translation>Sorgen Sie dafür, dass alle Knoten laufen und verbunden sind, und wählen Sie „Wiederherstellung erzwingen“. Das aktuellste Log bleibt erhalten; was dort fehlt, ist endgültig verloren.</translation>
    </message>
    <message>
        <source>%1 has appended entry %2, but its disk has been stalled since %3. Its log is durable up to index %4.</source>
        <translation>%1 hat Eintrag %2 angehängt, aber seine Festplatte ist seit Zeitpunkt %3 blockiert. Sein Log ist bis Index %4 persistent.</translation>
    </message>
    <message>
        <source>%1 has appended entry %2, but each disk write takes %3. Its log is durable up to index %4.</source>
        <translation>%1 hat Eintrag %2 angehängt, aber jeder Schreibvorgang dauert %3. Sein Log ist bis Index %4 persistent.</translation>
    </message>
    <message>
        <source>%1 has appended entry %2 and is waiting for its disk. Its log is durable up to index %3.</source>
        <translation>%1 hat Eintrag %2 angehängt und wartet auf seine Festplatte. Sein Log ist bis Index %3 persistent.</translation>
    </message>
    <message>
        <source>the message is queued at %1, which is paused</source>
        <translation>die Nachricht wartet beim angehaltenen Knoten %1</translation>
    </message>
    <message>
        <source>the message is queued at %1, which is still busy with earlier work</source>
        <translation>die Nachricht wartet beim noch beschäftigten Knoten %1</translation>
    </message>
    <message>
        <source>the message is being held on the link</source>
        <translation>die Nachricht wird zurückgehalten</translation>
    </message>
    <message>
        <source>%1 has entry %2, but its reply was lost on %1 → %3 at %4: %5.</source>
        <translation>%1 hat Eintrag %2, aber seine Antwort ging bei %4 auf %1 → %3 verloren: %5.</translation>
    </message>
    <message>
        <source>%1 has entry %2, but its reply cannot get through: %3.</source>
        <translation>%1 hat Eintrag %2, aber seine Antwort kommt nicht durch: %3.</translation>
    </message>
    <message>
        <source>%1 has entry %2, and its reply is in flight to %3.</source>
        <translation>%1 hat Eintrag %2, seine Antwort ist zu %3 unterwegs.</translation>
    </message>
    <message>
        <source>%1 has entry %2, but %3 does not know that yet.</source>
        <translation>%1 hat Eintrag %2, aber %3 weiß das noch nicht.</translation>
    </message>
    <message>
        <source>%1 has a conflicting entry %2 from term %3, and %4 cannot overwrite it: %5.</source>
        <translation>%1 hat einen abweichenden Eintrag %2 aus Term %3, den %4 nicht überschreiben kann: %5.</translation>
    </message>
    <message>
        <source>%1 has a conflicting entry %2 from term %3, which %4 will overwrite.</source>
        <translation>%1 hat einen abweichenden Eintrag %2 aus Term %3, den %4 überschreiben wird.</translation>
    </message>
    <message>
        <source>%1 does not have entry %2: %3.</source>
        <translation>%1 hat Eintrag %2 nicht: %3.</translation>
    </message>
    <message>
        <source>The message carrying entry %2 was lost on %3 → %1 at %4: %5.</source>
        <translation>Die Nachricht mit Eintrag %2 ging bei %4 auf %3 → %1 verloren: %5.</translation>
    </message>
    <message>
        <source>Entry %1 is in flight to %2.</source>
        <translation>Eintrag %1 ist zu %2 unterwegs.</translation>
    </message>
    <message>
        <source>%1 needs a snapshot first and has received %2 of %3.</source>
        <translation>%1 braucht zuerst einen Snapshot und hat %2 von %3 empfangen.</translation>
    </message>
    <message>
        <source>%1 needs a snapshot first.</source>
        <translation>%1 braucht zuerst einen Snapshot.</translation>
    </message>
    <message>
        <source>%1 does not have entry %2, and its replies cannot get through: %3.</source>
        <translation>%1 hat Eintrag %2 nicht, und seine Antworten kommen nicht durch: %3.</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at index %2. %3 will send it entry %4 next.</source>
        <translation>Das Log von %1 endet bei Index %2. %3 sendet ihm als Nächstes Eintrag %4.</translation>
    </message>
    <message>
        <source>%1 does not have entry %2 yet: its log ends at %3.</source>
        <translation>%1 hat Eintrag %2 noch nicht: Sein Log endet bei %3.</translation>
    </message>
    <message>
        <source>%1 has never been started.</source>
        <translation>%1 wurde nie gestartet.</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3). Entries committed: %4; packets sent: %5; packets lost: %6.</source>
        <comment>time, time, duration</comment>
        <translation>Von %1 bis %2 (%3). Committete Einträge: %4; gesendete Pakete: %5; verlorene Pakete: %6.</translation>
    </message>
    <message>
        <source>Violations: %1.</source>
        <translation>Verletzungen: %1.</translation>
    </message>
    <message>
        <source>Violations caused by faults outside Raft&apos;s model: %1.</source>
        <translation>Verletzungen durch Störungen außerhalb des Modells von Raft: %1.</translation>
    </message>
    <message>
        <source>Faults injected: %1.</source>
        <translation>Ausgelöste Störungen: %1.</translation>
    </message>
    <message>
        <source>Faults healed: %1.</source>
        <translation>Behobene Störungen: %1.</translation>
    </message>
    <message>
        <source>Nodes stopped: %1.</source>
        <translation>Gestoppte Knoten: %1.</translation>
    </message>
    <message>
        <source>Nodes started: %1.</source>
        <translation>Gestartete Knoten: %1.</translation>
    </message>
    <message>
        <source>Elections started: %1.</source>
        <translation>Gestartete Wahlen: %1.</translation>
    </message>
    <message>
        <source>Leaders elected: %1.</source>
        <translation>Gewählte Leader: %1.</translation>
    </message>
    <message>
        <source>Highest new term: %1.</source>
        <translation>Höchster neuer Term: %1.</translation>
    </message>
    <message>
        <source>Entries committed: %1.</source>
        <translation>Committete Einträge: %1.</translation>
    </message>
    <message>
        <source>Packets lost (%1): %2.</source>
        <comment>cause, count</comment>
        <translation>Verlorene Pakete (%1): %2.</translation>
    </message>
    <message>
        <source>Failed consistency checks: %1.</source>
        <translation>Fehlgeschlagene Konsistenzprüfungen: %1.</translation>
    </message>
    <message>
        <source>Log truncations: %1.</source>
        <translation>Log-Kürzungen: %1.</translation>
    </message>
    <message>
        <source>No leader has been elected in this run yet.</source>
        <translation>In diesem Lauf wurde noch kein Leader gewählt.</translation>
    </message>
    <message>
        <source>%1 still acts as the leader of term %2, but too many voters have moved on to a later term.</source>
        <translation>%1 agiert noch als Leader von Term %2, aber zu viele Voter sind schon in einem späteren Term.</translation>
    </message>
    <message>
        <source>%1 was the leader of term %2 until %3: %4.</source>
        <translation>%1 war bis %3 Leader von Term %2: %4.</translation>
    </message>
    <message>
        <source>The cause is unknown. These are the active faults and the latest election events.</source>
        <translation>Die Ursache ist unbekannt. Dies sind die aktiven Störungen und die letzten Wahlereignisse.</translation>
    </message>
    <message>
        <source>No election or fault has been recorded yet.</source>
        <translation>Bisher wurde keine Wahl oder Störung aufgezeichnet.</translation>
    </message>
    <message>
        <source>This run does not record its nodes&apos; timers and rules.</source>
        <translation>Dieser Lauf zeichnet Timer und Regeln seiner Knoten nicht auf.</translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>a number</comment>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>The slowest accepted request took %1.</source>
        <translation>Die langsamste angenommene Anfrage dauerte %1.</translation>
    </message>
    <message>
        <source>%1&apos;s commit index reached entry %2 at %3.</source>
        <translation>Der Commit-Index von %1 hat Eintrag %2 bei %3 erreicht.</translation>
    </message>
    <message>
        <source>This run does not record the entries in its nodes&apos; logs.</source>
        <translation>Dieser Lauf zeichnet die Einträge in den Logs seiner Knoten nicht auf.</translation>
    </message>
    <message>
        <source>This run has no recording of %1. Merge the recordings of all nodes.</source>
        <translation>Diesem Lauf fehlt die Aufzeichnung von %1. Führen Sie die Aufzeichnungen aller Knoten zusammen.</translation>
    </message>
    <message>
        <source>This recording cannot tell, because it does not show what %1 did.</source>
        <translation>Diese Aufzeichnung kann das nicht beantworten, denn sie zeigt nicht, was bei %1 geschah.</translation>
    </message>
    <message>
        <source>This run does not record why a message was lost. Its receiver may have rejected it, for example because their keys differ.</source>
        <translation>Dieser Lauf zeichnet nicht auf, warum eine Nachricht verloren ging. Der Empfänger kann sie auch verworfen haben, etwa weil die Schlüssel verschieden sind.</translation>
    </message>
    <message>
        <source>%1; and %2 more</source>
        <comment>causes</comment>
        <translation>%1; und %2 weitere</translation>
    </message>
    <message>
        <source>Estimated cause: %1.</source>
        <translation>Geschätzte Ursache: %1.</translation>
    </message>
    <message>
        <source>Estimated causes: %1.</source>
        <translation>Geschätzte Ursachen: %1.</translation>
    </message>
    <message>
        <source>Estimated cause: %1</source>
        <comment>a sentence</comment>
        <translation>Geschätzte Ursache: %1</translation>
    </message>
    <message>
        <source>without %1</source>
        <comment>faults</comment>
        <translation>Ohne %1</translation>
    </message>
    <message>
        <source>with %1 on</source>
        <comment>rules</comment>
        <translation>Mit %1</translation>
    </message>
    <message>
        <source>Checked in the Lab: %1, %2.</source>
        <comment>a change, what happens then</comment>
        <translation>Im Labor geprüft: %1 %2.</translation>
    </message>
    <message>
        <source>The cause is an estimate, because this run cannot be repeated in the Lab.</source>
        <translation>Die Ursache ist geschätzt, weil sich dieser Lauf im Labor nicht wiederholen lässt.</translation>
    </message>
    <message>
        <source>It says: %1</source>
        <comment>a rule</comment>
        <translation>Sie lautet: %1</translation>
    </message>
    <message>
        <source>There is no leader.</source>
        <translation>Es gibt keinen Leader.</translation>
    </message>
    <message>
        <source>Leader %1 cannot commit new entries.</source>
        <translation>Leader %1 kann keine neuen Einträge committen.</translation>
    </message>
    <message>
        <source>This fault is not active at the playhead.</source>
        <translation>Diese Störung ist zum angezeigten Zeitpunkt nicht aktiv.</translation>
    </message>
    <message>
        <source>%1 was elected in term %2, and %3, the leader of term %4, has not learned that yet.</source>
        <translation>%1 wurde in Term %2 gewählt, und %3, der Leader von Term %4, weiß das noch nicht.</translation>
    </message>
    <message>
        <source>Raft allows one leader per term. A majority has moved on to a later term, so %1 cannot commit new entries.</source>
        <translation>Raft erlaubt einen Leader pro Term. Eine Mehrheit ist schon in einem späteren Term, also kann %1 keine neuen Einträge committen.</translation>
    </message>
    <message>
        <source>%1 started an election for term %4 at %2 because it did not hear from leader %3 in time.</source>
        <translation>%1 hat bei %2 eine Wahl für Term %4 gestartet, weil er nicht rechtzeitig von Leader %3 gehört hat.</translation>
    </message>
    <message>
        <source>Before that: %1</source>
        <translation>Davor: %1</translation>
    </message>
    <message>
        <source>It had the votes of %1.</source>
        <translation>Er hatte die Stimmen von %1.</translation>
    </message>
    <message>
        <source>The cause is an estimate, because this run is too long to repeat.</source>
        <translation>Die Ursache ist geschätzt, weil dieser Lauf zu lang ist, um ihn zu wiederholen.</translation>
    </message>
    <message>
        <source>The cause is an estimate, because the Lab does not repeat this live run closely enough.</source>
        <translation>Die Ursache ist geschätzt, weil das Labor diesen Live-Lauf nicht genau genug wiederholt.</translation>
    </message>
    <message>
        <source>Why doesn&apos;t %1 know that index %2 is committed?</source>
        <translation>Warum weiß %1 nicht, dass Index %2 committet ist?</translation>
    </message>
    <message>
        <source>Why are there two leaders?</source>
        <translation>Warum gibt es zwei Leader?</translation>
    </message>
    <message>
        <source>Why does %1 have a warning sign?</source>
        <translation>Warum hat %1 ein Warnzeichen?</translation>
    </message>
    <message>
        <source>the cluster has a working leader sooner</source>
        <translation>hat der Cluster früher einen arbeitsfähigen Leader</translation>
    </message>
    <message>
        <source>%1 hears from a majority</source>
        <translation>hört %1 von einer Mehrheit</translation>
    </message>
    <message>
        <source>the entry is committed sooner</source>
        <translation>wird der Eintrag früher committet</translation>
    </message>
    <message>
        <source>%1 keeps up with the leader</source>
        <translation>hält %1 mit dem Leader Schritt</translation>
    </message>
    <message>
        <source>%1 hears from the leader</source>
        <translation>hört %1 vom Leader</translation>
    </message>
    <message>
        <source>the request is answered sooner</source>
        <translation>wird die Anfrage früher beantwortet</translation>
    </message>
    <message>
        <source>%1 steps down</source>
        <translation>tritt %1 zurück</translation>
    </message>
    <message>
        <source>%1 stays in the leader&apos;s term</source>
        <translation>bleibt %1 im Term des Leaders</translation>
    </message>
    <message>
        <source>this election does not take place</source>
        <translation>findet diese Wahl nicht statt</translation>
    </message>
    <message>
        <source>the leader stays in office</source>
        <translation>bleibt der Leader im Amt</translation>
    </message>
    <message>
        <source>the entry is not committed at that point</source>
        <translation>wird der Eintrag zu diesem Zeitpunkt nicht committet</translation>
    </message>
    <message>
        <source>the property holds</source>
        <translation>gilt die Eigenschaft</translation>
    </message>
    <message>
        <source>Also violated in this run: %1.</source>
        <translation>In diesem Lauf ebenfalls verletzt: %1.</translation>
    </message>
    <message>
        <source>A membership change is waiting for %1 to catch up.</source>
        <translation>Eine Mitgliedschaftsänderung wartet darauf, dass %1 aufholt.</translation>
    </message>
    <message>
        <source>%1 was elected in term %2, but %3, the leader of term %4, ignores higher terms.</source>
        <translation>%1 wurde in Term %2 gewählt, aber %3, der Leader von Term %4, ignoriert höhere Terms.</translation>
    </message>
    <message>
        <source>%1 hears from no other voter, so it cannot commit new entries.</source>
        <translation>%1 hört von keinem anderen Voter und kann daher keine neuen Einträge committen.</translation>
    </message>
    <message>
        <source>%1 reaches no other voter, so it cannot commit new entries.</source>
        <translation>%1 erreicht keinen anderen Voter und kann daher keine neuen Einträge committen.</translation>
    </message>
    <message>
        <source>%1 may still commit entry %2: a majority has either acknowledged it or not seen a later term.</source>
        <translation>%1 kann Eintrag %2 noch committen: Eine Mehrheit hat ihn bestätigt oder noch keinen späteren Term gesehen.</translation>
    </message>
    <message>
        <source>%1 sends nothing until its new term is on its disk, so the others do not learn of that term.</source>
        <translation>%1 sendet nichts, bis sein neuer Term auf der Festplatte ist, also erfahren die anderen nicht von diesem Term.</translation>
    </message>
    <message>
        <source>Why is %1 still the leader?</source>
        <translation>Warum ist %1 noch Leader?</translation>
    </message>
    <message>
        <source>%4 after %1 had heard of term %2, it still acted as leader of term %3.</source>
        <translation>%1 hatte von Term %2 erfahren und trat %4 später noch als Leader von Term %3 auf.</translation>
    </message>
    <message>
        <source>%1 heard nothing from the leader %2.</source>
        <translation>%1 hörte nichts vom Leader %2.</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 nothing for %3.</source>
        <translation>Der Leader %1 sendete %3 lang nichts an %2.</translation>
    </message>
    <message>
        <source>Another of its requests had got no reply.</source>
        <translation>Eine andere seiner Anfragen war unbeantwortet geblieben.</translation>
    </message>
    <message>
        <source>Entry %1 is from an earlier term, so the leader %2 may commit it only with a new entry.</source>
        <translation>Eintrag %1 stammt aus einem früheren Term, daher darf der Leader %2 ihn nur zusammen mit einem neuen Eintrag committen.</translation>
    </message>
    <message>
        <source>Entry %1 reached a majority, but the leader %2 never announced its commit.</source>
        <translation>Eintrag %1 erreichte eine Mehrheit, aber der Leader %2 gab den Commit nie bekannt.</translation>
    </message>
    <message>
        <source>%1 had entry %2 of the current term, and leaderCommit was still %3 after %4.</source>
        <translation>Eintrag %2 aus dem aktuellen Term lag auf %1, doch leaderCommit war nach %4 immer noch %3.</translation>
    </message>
    <message>
        <source>A former leader did not step down.</source>
        <translation>Ein früherer Leader trat nicht zurück.</translation>
    </message>
    <message>
        <source>The leader kept changing, although nothing had cut it off.</source>
        <translation>Der Leader wechselte ständig, obwohl er nicht abgeschnitten war.</translation>
    </message>
    <message>
        <source>%1 took the command in term %2, but lost its leadership before the entry was committed.</source>
        <translation>%1 nahm den Befehl in Term %2 an, verlor aber die Leader-Rolle, bevor der Eintrag committet war.</translation>
    </message>
    <message>
        <source>The test was still making progress.</source>
        <translation>Der Test kam noch voran.</translation>
    </message>
    <message>
        <source>A command waited about %1 before it was sent.</source>
        <translation>Ein Befehl wartete etwa %1, bevor er gesendet wurde.</translation>
    </message>
    <message>
        <source>This test had run for %1.</source>
        <translation>Dieser Test war %1 lang gelaufen.</translation>
    </message>
    <message>
        <source>%1 requests repeated entries that their receiver had acknowledged.</source>
        <translation>%1 Anfragen wiederholten Einträge, die ihr Empfänger schon bestätigt hatte.</translation>
    </message>
    <message>
        <source>In the last second, each node got about %1 requests.</source>
        <translation>In der letzten Sekunde erhielt jeder Knoten etwa %1 Anfragen.</translation>
    </message>
    <message>
        <source>Entry %1 was committed, but the tester never got it from %2.</source>
        <translation>Eintrag %1 war committet, aber der Tester erhielt ihn nie von %2.</translation>
    </message>
    <message>
        <source>%1 sent entry %2 on applyCh with CommandValid false.</source>
        <translation>%1 sendete Eintrag %2 mit CommandValid false auf applyCh.</translation>
    </message>
    <message>
        <source>Start() returned index %1 for %2, and %3 applied it at index %4.</source>
        <translation>Start() gab für %2 Index %1 zurück, aber %3 wendete den Befehl bei Index %4 an.</translation>
    </message>
    <message>
        <source>%1 applied %2 at index %3, and never the command %4.</source>
        <translation>%1 wendete bei Index %3 den Befehl %2 an, aber nie den Befehl %4.</translation>
    </message>
    <message>
        <source>%1 knew for %2 that entry %3 was committed, and applied only up to index %4.</source>
        <translation>%1 wusste seit %2, dass Eintrag %3 committet war, wendete Einträge aber nur bis Index %4 an.</translation>
    </message>
    <message>
        <source>A goroutine waits at %1.</source>
        <translation>Eine Goroutine wartet bei %1.</translation>
    </message>
    <message>
        <source>%1 did not apply its entries in order.</source>
        <translation>%1 wendete seine Einträge nicht der Reihe nach an.</translation>
    </message>
    <message>
        <source>After its start, %1 first applied index %2, and index %3 was due.</source>
        <translation>Nach seinem Start wendete %1 zuerst Index %2 an, obwohl Index %3 an der Reihe war.</translation>
    </message>
    <message>
        <source>%1 applied index %2 when index %3 was due.</source>
        <translation>%1 wendete Index %2 an, als Index %3 an der Reihe war.</translation>
    </message>
    <message>
        <source>After a snapshot, %1 applied index %2, and index %3 was due.</source>
        <translation>Nach einem Snapshot wendete %1 Index %2 an, obwohl Index %3 an der Reihe war.</translation>
    </message>
    <message>
        <source>%1 applied index %2 before the tester had installed the snapshot before it.</source>
        <translation>%1 wendete Index %2 an, bevor der Tester den vorangehenden Snapshot installiert hatte.</translation>
    </message>
    <message>
        <source>%1 applied %2 at index %3, but the leader sent it for index %4.</source>
        <translation>%1 wendete %2 bei Index %3 an, aber der Leader hatte den Befehl für Index %4 gesendet.</translation>
    </message>
    <message>
        <source>%1 applied an empty command at index %2.</source>
        <translation>%1 wendete bei Index %2 einen leeren Befehl an.</translation>
    </message>
    <message>
        <source>%1 applied entry %2 when only %3 had it.</source>
        <translation>%1 wendete Eintrag %2 an, als dieser erst auf %3 lag.</translation>
    </message>
    <message>
        <source>%1 accepted a new entry for index %2, and then applied its old one.</source>
        <translation>%1 nahm für Index %2 einen neuen Eintrag an und wendete dann seinen alten an.</translation>
    </message>
    <message>
        <source>%1 applied its own entry %2 after a request with leaderCommit %3 that it had not accepted.</source>
        <translation>%1 wendete seinen eigenen Eintrag %2 an, nachdem er eine Anfrage mit leaderCommit %3 erhalten, aber nicht angenommen hatte.</translation>
    </message>
    <message>
        <source>%1 applied its own entry %2 after a request that confirmed its log only up to index %3.</source>
        <translation>%1 wendete seinen eigenen Eintrag %2 nach einer Anfrage an, die sein Log nur bis Index %3 bestätigte.</translation>
    </message>
    <message>
        <source>%1 accepted prevLogIndex %2, although its entry %3 is not the leader&apos;s.</source>
        <translation>%1 nahm prevLogIndex %2 an, obwohl sein Eintrag %3 nicht der des Leaders ist.</translation>
    </message>
    <message>
        <source>%1 did not read its persister after the restart.</source>
        <translation>%1 las nach dem Neustart seinen Persister nicht.</translation>
    </message>
    <message>
        <source>The persister of %1 was empty at the restart.</source>
        <translation>Der Persister von %1 war beim Neustart leer.</translation>
    </message>
    <message>
        <source>%1 read back these numbers and [lengths of lists]: %2.</source>
        <translation>%1 las diese Zahlen und [Listenlängen] wieder ein: %2.</translation>
    </message>
    <message>
        <source>%1 had applied entry %2, which its persisted log lacked at the restart.</source>
        <translation>%1 hatte Eintrag %2 angewendet, der beim Neustart in seinem persistierten Log fehlte.</translation>
    </message>
    <message>
        <source>%1 had restarted from a snapshot, and had applied nothing since.</source>
        <translation>%1 war mit einem Snapshot neu gestartet und hatte seitdem nichts angewendet.</translation>
    </message>
    <message>
        <source>%1 was handling prevLogIndex %2, and its log ends at index %3.</source>
        <translation>%1 verarbeitete gerade prevLogIndex %2, und sein Log endet bei Index %3.</translation>
    </message>
    <message>
        <source>%1 was handling prevLogIndex %2, and its snapshot reaches index %3.</source>
        <translation>%1 verarbeitete gerade prevLogIndex %2, und sein Snapshot reicht bis Index %3.</translation>
    </message>
    <message>
        <source>%1 was handling lastLogIndex %2, and its log ends at index %3.</source>
        <translation>%1 verarbeitete gerade lastLogIndex %2, und sein Log endet bei Index %3.</translation>
    </message>
    <message>
        <source>%1 had sent %2 prevLogIndex 0, which was not accepted.</source>
        <translation>%1 hatte prevLogIndex 0 an %2 gesendet, was nicht angenommen wurde.</translation>
    </message>
    <message>
        <source>Before that, %1 was given a snapshot up to index %2.</source>
        <translation>Zuvor hatte %1 einen Snapshot bis Index %2 erhalten.</translation>
    </message>
    <message>
        <source>%1 had discarded entries for a snapshot, and then saved its state without one.</source>
        <translation>%1 hatte Einträge für einen Snapshot verworfen und speicherte dann seinen Zustand ohne Snapshot.</translation>
    </message>
    <message>
        <source>%1 sent a snapshot of %2 with index %3 on applyCh.</source>
        <translation>%1 sendete einen Snapshot (%2) mit Index %3 auf applyCh.</translation>
    </message>
    <message>
        <source>%1 persists %2.</source>
        <translation>%1 persistiert %2.</translation>
    </message>
    <message>
        <source>%1 was given a snapshot up to index %2, and still persists %3 entries.</source>
        <translation>%1 erhielt einen Snapshot bis Index %2 und persistiert immer noch %3 Einträge.</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it waits for a channel or a timer.</source>
        <translation>%1 hält bei %2 seine Sperre, während er auf einen Channel oder Timer wartet.</translation>
    </message>
    <message>
        <source>%1 waits at %2 for a lock that the same goroutine holds.</source>
        <translation>%1 wartet bei %2 auf eine Sperre, die dieselbe Goroutine hält.</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it sends on applyCh.</source>
        <translation>%1 hält bei %2 seine Sperre, während er auf applyCh sendet.</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it waits for a reply.</source>
        <translation>%1 hält bei %2 seine Sperre, während er auf eine Antwort wartet.</translation>
    </message>
    <message>
        <source>%1 holds one lock at %2 while it waits for another.</source>
        <translation>%1 hält bei %2 eine Sperre, während er auf eine andere wartet.</translation>
    </message>
    <message>
        <source>%1 holds its lock and keeps running at %2.</source>
        <translation>%1 hält seine Sperre und läuft bei %2 immer weiter.</translation>
    </message>
    <message>
        <source>Another goroutine waits for the lock at %1.</source>
        <translation>Eine andere Goroutine wartet bei %1 auf die Sperre.</translation>
    </message>
    <message>
        <source>%1 stopped answering at %2. Requests that reached it and got no reply: %3.</source>
        <translation>%1 antwortete ab %2 nicht mehr. Angekommene, aber unbeantwortete Anfragen: %3.</translation>
    </message>
    <message>
        <source>%1 could not work, because its lock was not free.</source>
        <translation>%1 konnte nicht arbeiten, weil seine Sperre nicht frei war.</translation>
    </message>
    <message>
        <source>%1 waits for its lock at %2, and no goroutine is using it.</source>
        <translation>%1 wartet bei %2 auf seine Sperre, aber keine Goroutine arbeitet gerade mit ihr.</translation>
    </message>
    <message>
        <source>A function can return without unlocking at %1.</source>
        <translation>Bei %1 kann eine Funktion zurückkehren, ohne die Sperre freizugeben.</translation>
    </message>
    <message>
        <source>%1 sends on a channel at %2, and nothing receives from it.</source>
        <translation>%1 sendet bei %2 auf einem Channel, von dem niemand empfängt.</translation>
    </message>
    <message>
        <source>%1 has left a request from %2 unanswered for %3.</source>
        <translation>%1 lässt eine Anfrage von %2 seit %3 unbeantwortet.</translation>
    </message>
    <message>
        <source>%1 had a majority of the votes in term %2, and sent no AppendEntries for %3.</source>
        <translation>%1 hatte in Term %2 die Mehrheit der Stimmen, sendete aber %3 lang kein AppendEntries.</translation>
    </message>
    <message>
        <source>The log of %1 reaches %2, but its RequestVote says %3.</source>
        <translation>Das Log von %1 reicht bis %2, aber sein RequestVote nennt %3.</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote, although it had never voted and its log was empty.</source>
        <translation>%1 verweigerte %2 die Stimme, obwohl er noch nie abgestimmt hatte und sein Log leer war.</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote in term %3, although its own log ends at %4 and the candidate&apos;s at %5.</source>
        <translation>%1 verweigerte %2 in Term %3 die Stimme, obwohl sein eigenes Log bei %4 endet und das des Kandidaten bei %5.</translation>
    </message>
    <message>
        <source>Votes were denied %1 times by nodes that had not voted in that term and had no better log, last by %2 in term %3.</source>
        <translation>%1-mal verweigerten Knoten die Stimme, die im jeweiligen Term noch nicht abgestimmt und kein besseres Log hatten, zuletzt %2 in Term %3.</translation>
    </message>
    <message>
        <source>%1 could win, but started no election for %2. It denied %3 requests of candidates that could not.</source>
        <translation>%1 hätte gewinnen können, startete aber %2 lang keine Wahl. Er lehnte %3 Anfragen von Kandidaten ab, die nicht gewinnen konnten.</translation>
    </message>
    <message>
        <source>%1 had heard of term %2, and then started an election for term %3.</source>
        <translation>%1 hatte von Term %2 erfahren und startete dann eine Wahl für Term %3.</translation>
    </message>
    <message>
        <source>In %1 elections, the candidate asked a reachable node late or not at all.</source>
        <translation>In %1 Wahlen fragte der Kandidat einen erreichbaren Knoten spät oder gar nicht.</translation>
    </message>
    <message>
        <source>Elections began about every %1.</source>
        <translation>Etwa alle %1 begann eine Wahl.</translation>
    </message>
    <message>
        <source>In %1 of %2 terms, several candidates started within 30 ms of each other.</source>
        <translation>In %1 von %2 Terms traten mehrere Kandidaten innerhalb von 30 ms an.</translation>
    </message>
    <message>
        <source>After the election for term %1, no node started another for %2.</source>
        <translation>Nach der Wahl für Term %1 startete %2 lang kein Knoten eine weitere.</translation>
    </message>
    <message>
        <source>The first election began %1 after the last fault.</source>
        <translation>Die erste Wahl begann %1 nach der letzten Störung.</translation>
    </message>
    <message>
        <source>%1 led term %2 and was answered, but started an election.</source>
        <translation>%1 war Leader von Term %2 und erhielt Antworten, startete aber eine Wahl.</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 nothing for %3, so %2 started an election.</source>
        <translation>Der Leader %1 sendete %3 lang nichts an %2, daher startete %2 eine Wahl.</translation>
    </message>
    <message>
        <source>%1 was a candidate in term %2, heard from the leader %3, and started another election.</source>
        <translation>%1 war Kandidat in Term %2, hörte vom Leader %3 und startete trotzdem eine weitere Wahl.</translation>
    </message>
    <message>
        <source>%1 started an election only %2 after it had answered the leader %3.</source>
        <translation>%1 startete schon %2 nach seiner Antwort an den Leader %3 eine Wahl.</translation>
    </message>
    <message>
        <source>%1 could reach each other, but had no leader for the last %2.</source>
        <translation>%1 konnten einander erreichen, hatten aber zuletzt %2 lang keinen Leader.</translation>
    </message>
    <message>
        <source>No node started an election for %1.</source>
        <translation>Kein Knoten startete eine Wahl, und das %1 lang.</translation>
    </message>
    <message>
        <source>%1 had led term %2, and never asked for votes in term %3.</source>
        <translation>%1 war Leader von Term %2 gewesen und bat in Term %3 nie um Stimmen.</translation>
    </message>
    <message>
        <source>%1 had got a vote in term %2, which it never led.</source>
        <translation>%1 hatte in Term %2 eine Stimme erhalten, war dort aber nie Leader.</translation>
    </message>
    <message>
        <source>%1 led term %2, but told the tester that its term is %3.</source>
        <translation>%1 war Leader von Term %2, meldete dem Tester aber Term %3.</translation>
    </message>
    <message>
        <source>%1 told the tester that it leads term %2, in which it had no majority of the votes.</source>
        <translation>%1 meldete sich dem Tester als Leader von Term %2, hatte dort aber keine Mehrheit der Stimmen.</translation>
    </message>
    <message>
        <source>%1 sent AppendEntries in term %2, but told the tester that it does not lead.</source>
        <translation>%1 sendete in Term %2 AppendEntries, meldete dem Tester aber, er sei kein Leader.</translation>
    </message>
    <message>
        <source>%1 had heard of term %2, but told the tester that its term is %3.</source>
        <translation>%1 hatte von Term %2 erfahren, meldete dem Tester aber Term %3.</translation>
    </message>
    <message>
        <source>a place outside your code</source>
        <translation>einer Stelle außerhalb Ihres Codes</translation>
    </message>
    <message>
        <source>%1 sent %2</source>
        <translation>%1 sendete %2</translation>
    </message>
    <message>
        <source>%1 returned index %2 from Start().</source>
        <translation>%1 gab in Start() Index %2 zurück.</translation>
    </message>
    <message>
        <source>No majority of the nodes could reach each other.</source>
        <translation>Es gab keine Mehrheit von Knoten, die einander erreichen konnten.</translation>
    </message>
    <message>
        <source>In its last ten seconds, the test did not get to run for %1.</source>
        <translation>In seinen letzten zehn Sekunden bekam der Test %1 lang keine Rechenzeit.</translation>
    </message>
    <message>
        <source>The program panicked at %1: %2.</source>
        <translation>Das Programm brach bei %1 mit einer Panic ab: %2.</translation>
    </message>
    <message>
        <source>Go found a data race between %1 and %2.</source>
        <translation>Go fand ein Data Race zwischen %1 und %2.</translation>
    </message>
    <message>
        <source>Since %1, these nodes could reach each other: %2.</source>
        <translation>Seit %1 konnten diese Knoten einander erreichen: %2.</translation>
    </message>
    <message>
        <source>%1 has led term %2 since %3. Its log ends at index %4, and it announced commits up to index %5.</source>
        <translation>%1 ist seit %3 Leader von Term %2. Sein Log endet bei Index %4, und er hat Commits bis Index %5 bekannt gegeben.</translation>
    </message>
    <message>
        <source>Proven: %1</source>
        <translation>Bewiesen: %1</translation>
    </message>
    <message>
        <source>Likely cause: %1</source>
        <translation>Wahrscheinliche Ursache: %1</translation>
    </message>
    <message>
        <source>Some messages could not be read, so elections and replication were not examined.</source>
        <translation>Einige Nachrichten waren nicht lesbar, daher wurden Wahlen und Replikation nicht untersucht.</translation>
    </message>
    <message>
        <source>This run does not show which request each reply answers, so only violations were sought.</source>
        <translation>Dieser Lauf zeigt nicht, zu welcher Anfrage eine Antwort gehört, daher wurde nur nach Verletzungen gesucht.</translation>
    </message>
    <message>
        <source>This run does not show what its nodes applied or persisted.</source>
        <translation>Dieser Lauf zeigt nicht, was seine Knoten angewendet oder persistiert haben.</translation>
    </message>
    <message>
        <source>This run does not show what its nodes persisted.</source>
        <translation>Dieser Lauf zeigt nicht, was seine Knoten persistiert haben.</translation>
    </message>
    <message>
        <source>Why did %1 fail?</source>
        <comment>a test</comment>
        <translation>Warum ist %1 fehlgeschlagen?</translation>
    </message>
    <message>
        <source>Is something wrong?</source>
        <translation>Stimmt etwas nicht?</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <comment>a test</comment>
        <translation>%1 ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>%1 failed: %2.</source>
        <comment>a test, its message</comment>
        <translation>%1 ist fehlgeschlagen: %2.</translation>
    </message>
    <message>
        <source>%1 passed.</source>
        <comment>a test</comment>
        <translation>%1 wurde bestanden.</translation>
    </message>
    <message>
        <source>%1 passed, but broke a rule.</source>
        <comment>a test</comment>
        <translation>%1 wurde bestanden, aber eine Regel wurde verletzt.</translation>
    </message>
    <message>
        <source>The messages show nothing wrong.</source>
        <translation>Die Nachrichten zeigen keinen Fehler.</translation>
    </message>
    <message>
        <source>A rule was broken.</source>
        <translation>Eine Regel wurde verletzt.</translation>
    </message>
    <message>
        <source>No known cause fits. This is what did happen:</source>
        <translation>Keine bekannte Ursache passt. Folgendes ist geschehen:</translation>
    </message>
    <message>
        <source>The leader %1 sent prevLogTerm %2 with prevLogIndex %3, but no entry at that index has that term.</source>
        <translation>Der Leader %1 sendete prevLogTerm %2 mit prevLogIndex %3, aber kein Eintrag bei diesem Index hat diesen Term.</translation>
    </message>
    <message>
        <source>%1 kept sending %2 the snapshot up to index %3 (%4 times), and no later entry was accepted.</source>
        <translation>%1 sendete den Snapshot bis Index %3 immer wieder an %2 (%4-mal), und kein späterer Eintrag wurde angenommen.</translation>
    </message>
    <message>
        <source>After %2 rejections in %1, the leader %3 had lowered prevLogIndex only from %4 to %5.</source>
        <translation>In %1 und nach %2 Ablehnungen senkte der Leader %3 prevLogIndex nur von %4 auf %5.</translation>
    </message>
    <message>
        <source>%1 rejected prevLogIndex %2 for %4 (%3 times), and the leader %5 never tried a lower index.</source>
        <translation>%1 lehnte %4 lang prevLogIndex %2 ab (%3-mal), und der Leader %5 versuchte nie einen niedrigeren Index.</translation>
    </message>
    <message>
        <source>%1 kept rejecting prevLogIndex %2 (%3 times), although its log matches there.</source>
        <translation>%1 lehnte prevLogIndex %2 immer wieder ab (%3-mal), obwohl sein Log dort übereinstimmt.</translation>
    </message>
    <message>
        <source>%1 accepted every request for %2, but the leader %3 never sent it entry %4.</source>
        <translation>%1 nahm %2 lang jede Anfrage an, aber der Leader %3 sendete ihm Eintrag %4 nie.</translation>
    </message>
    <message>
        <source>After %1 requests, %2 had only reached entry %3.</source>
        <translation>Nach %1 Anfragen hatte %2 erst Eintrag %3 erreicht.</translation>
    </message>
    <message>
        <source>%1 never caught up.</source>
        <translation>%1 holte nie auf.</translation>
    </message>
    <message>
        <source>%1 times, a leader answered a rejection by %2 with a prevLogIndex that was no lower.</source>
        <translation>%1-mal reagierte ein Leader auf eine Ablehnung von %2 mit einem prevLogIndex, der nicht niedriger war.</translation>
    </message>
    <message>
        <source>The leader %1 has a snapshot up to index %2, and never sent it to %3.</source>
        <translation>Der Leader %1 hat einen Snapshot bis Index %2, sendete ihn aber nie an %3.</translation>
    </message>
    <message>
        <source>There was no agreement on entry %1, because %2 never caught up.</source>
        <translation>Über Eintrag %1 kam keine Einigung zustande, weil %2 nie aufholte.</translation>
    </message>
    <message>
        <source>a function that locks is called with the lock held. Go&apos;s mutexes are not reentrant.</source>
        <translation>Eine Funktion, die die Sperre anfordert, wird bei gehaltener Sperre aufgerufen. Mutexe in Go sind nicht reentrant.</translation>
    </message>
    <message>
        <source>the lock is held while sending on applyCh, and the receiver calls back into Raft. Unlock before you send.</source>
        <translation>Die Sperre wird beim Senden auf applyCh gehalten, und der Empfänger ruft seinerseits Raft auf. Geben Sie sie vor dem Senden frei.</translation>
    </message>
    <message>
        <source>the lock is held during an RPC, which can take seconds. Unlock before you call.</source>
        <translation>Die Sperre wird während eines RPC gehalten, der Sekunden dauern kann. Geben Sie sie vor dem Aufruf frei.</translation>
    </message>
    <message>
        <source>the lock is held while waiting for a goroutine that may need it. Unlock before you wait.</source>
        <translation>Die Sperre wird beim Warten auf eine Goroutine gehalten, die sie vielleicht braucht. Geben Sie sie vor dem Warten frei.</translation>
    </message>
    <message>
        <source>two locks are taken in different orders.</source>
        <translation>Zwei Sperren werden in unterschiedlicher Reihenfolge angefordert.</translation>
    </message>
    <message>
        <source>a loop does not end while it holds the lock.</source>
        <translation>Eine Schleife hält die Sperre und endet nicht.</translation>
    </message>
    <message>
        <source>a path leaves a function or a loop without unlocking.</source>
        <translation>Ein Pfad verlässt eine Funktion oder Schleife, ohne die Sperre freizugeben.</translation>
    </message>
    <message>
        <source>a handler waits for a goroutine that has ended or is busy.</source>
        <translation>Ein Handler wartet auf eine Goroutine, die beendet oder beschäftigt ist.</translation>
    </message>
    <message>
        <source>a deadlock. Look for a lock that is held during an RPC or while sending on applyCh.</source>
        <translation>ein Deadlock. Suchen Sie nach einer Sperre, die während eines RPC oder beim Senden auf applyCh gehalten wird.</translation>
    </message>
    <message>
        <source>the machine was too busy for the test&apos;s deadlines. Run fewer programs at once.</source>
        <translation>Der Rechner war für die Fristen des Tests zu stark ausgelastet. Führen Sie weniger Programme gleichzeitig aus.</translation>
    </message>
    <message>
        <source>the limit of go test -timeout is too short. It counts all tests together.</source>
        <translation>Das Limit von go test -timeout ist zu kurz. Es gilt für alle Tests zusammen.</translation>
    </message>
    <message>
        <source>the election timer never fires, or is not restarted (Figure 2, Followers and Candidates).</source>
        <translation>Der Wahl-Timer läuft nie ab oder wird nicht neu gestartet (Abbildung 2, Follower und Kandidaten).</translation>
    </message>
    <message>
        <source>votedFor is not cleared in a new term (Figure 2, State).</source>
        <translation>votedFor wird in einem neuen Term nicht zurückgesetzt (Abbildung 2, Zustand).</translation>
    </message>
    <message>
        <source>logs are compared wrongly. The last term decides first, and an equal log is up to date (Figure 2, RequestVote).</source>
        <translation>Logs werden falsch verglichen. Zuerst entscheidet der letzte Term, und ein gleiches Log gilt als aktuell (Abbildung 2, RequestVote).</translation>
    </message>
    <message>
        <source>a candidate with an equal log is refused, votedFor does not begin as “nobody”, or the grant is not set in the reply (Figure 2, RequestVote).</source>
        <translation>Ein Kandidat mit gleichem Log wird abgelehnt, votedFor steht anfangs nicht auf „niemand“, oder die Zustimmung wird in der Antwort nicht gesetzt (Abbildung 2, RequestVote).</translation>
    </message>
    <message>
        <source>the voter reads its log at the candidate&apos;s index. It must compare the two last entries (Figure 2, RequestVote).</source>
        <translation>Der Voter liest sein Log beim Index des Kandidaten. Er muss die letzten Einträge beider Logs vergleichen (Abbildung 2, RequestVote).</translation>
    </message>
    <message>
        <source>lastLogIndex or lastLogTerm is not that of the candidate&apos;s last entry (Figure 2, RequestVote).</source>
        <translation>lastLogIndex oder lastLogTerm gehört nicht zum letzten Eintrag des Kandidaten (Abbildung 2, RequestVote).</translation>
    </message>
    <message>
        <source>election timeouts are not drawn anew, or their range is too narrow.</source>
        <translation>Wahl-Timeouts werden nicht jedes Mal neu ausgelost, oder ihre Spanne ist zu eng.</translation>
    </message>
    <message>
        <source>a denied request resets the election timer. Only a granted vote may (Figure 2, Followers).</source>
        <translation>Eine abgelehnte Anfrage setzt den Wahl-Timer zurück. Das darf nur eine gewährte Stimme (Abbildung 2, Follower).</translation>
    </message>
    <message>
        <source>the winner does not become leader, or does not send heartbeats at once (Figure 2, Candidates and Leaders).</source>
        <translation>Der Gewinner wird nicht Leader oder sendet nicht sofort Heartbeats (Abbildung 2, Kandidaten und Leader).</translation>
    </message>
    <message>
        <source>the candidate waits for more replies than a majority (Figure 2, Candidates).</source>
        <translation>Der Kandidat wartet auf mehr Antworten, als eine Mehrheit erfordert (Abbildung 2, Kandidaten).</translation>
    </message>
    <message>
        <source>votes are requested one after the other, so an unreachable node delays the rest.</source>
        <translation>Die Stimmen werden nacheinander angefragt, sodass ein unerreichbarer Knoten die übrigen Anfragen aufhält.</translation>
    </message>
    <message>
        <source>the election timeout is too short, or the timer is not reset when an election starts (Figure 2, Candidates).</source>
        <translation>Der Wahl-Timeout ist zu kurz, oder der Timer wird zu Beginn einer Wahl nicht zurückgesetzt (Abbildung 2, Kandidaten).</translation>
    </message>
    <message>
        <source>the election timeout is too long for the test.</source>
        <translation>Der Wahl-Timeout ist für den Test zu lang.</translation>
    </message>
    <message>
        <source>a higher term in a request or reply is not adopted (Figure 2, All Servers).</source>
        <translation>Ein höherer Term in einer Anfrage oder Antwort wird nicht übernommen (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>the leader does not step down when a reply has a higher term (Figure 2, All Servers).</source>
        <translation>Der Leader tritt nicht zurück, wenn eine Antwort einen höheren Term hat (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>votes of an earlier term are counted. Check the term and the role again after each reply (Figure 2, Candidates).</source>
        <translation>Stimmen aus einem früheren Term werden mitgezählt. Prüfen Sie Term und Rolle nach jeder Antwort erneut (Abbildung 2, Kandidaten).</translation>
    </message>
    <message>
        <source>a former leader builds a request from its new term. Check the role and read the term under the same lock.</source>
        <translation>Ein früherer Leader erstellt eine Anfrage mit seinem neuen Term. Prüfen Sie die Rolle und lesen Sie den Term, ohne die Sperre dazwischen freizugeben.</translation>
    </message>
    <message>
        <source>a node adopts a term and stays leader, or miscounts its votes (Figure 2, All Servers and Candidates).</source>
        <translation>Ein Knoten übernimmt einen Term und bleibt Leader, oder er zählt seine Stimmen falsch (Abbildung 2, Alle Server und Kandidaten).</translation>
    </message>
    <message>
        <source>Start() or GetState() does not return currentTerm.</source>
        <translation>Start() oder GetState() gibt nicht currentTerm zurück.</translation>
    </message>
    <message>
        <source>GetState() or Start() reads the role wrongly, or a former leader keeps sending.</source>
        <translation>GetState() oder Start() liest die Rolle falsch, oder ein früherer Leader sendet weiter.</translation>
    </message>
    <message>
        <source>AppendEntries from the leader does not reset the election timer (Figure 2, Followers).</source>
        <translation>AppendEntries vom Leader setzt den Wahl-Timer nicht zurück (Abbildung 2, Follower).</translation>
    </message>
    <message>
        <source>a candidate does not become a follower when the leader of its term sends AppendEntries (Figure 2, Candidates).</source>
        <translation>Ein Kandidat wird nicht Follower, wenn der Leader seines Terms AppendEntries sendet (Abbildung 2, Kandidaten).</translation>
    </message>
    <message>
        <source>heartbeats are further apart than the election timeout (Figure 2, Leaders).</source>
        <translation>Der Abstand der Heartbeats ist größer als der Wahl-Timeout (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the leader&apos;s heartbeat loop ends or blocks (Figure 2, Leaders).</source>
        <translation>Die Heartbeat-Schleife des Leaders endet oder blockiert (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the leader waits for a reply before it sends again, and a lost request takes seconds to fail.</source>
        <translation>Der Leader wartet auf eine Antwort, bevor er erneut sendet, und eine verlorene Anfrage schlägt erst nach Sekunden fehl.</translation>
    </message>
    <message>
        <source>the election timer also fires on the leader.</source>
        <translation>Der Wahl-Timer läuft auch beim Leader ab.</translation>
    </message>
    <message>
        <source>heartbeats are sent too often, or a loop has no pause.</source>
        <translation>Heartbeats werden zu oft gesendet, oder einer Schleife fehlt die Pause.</translation>
    </message>
    <message>
        <source>nextIndex is not decremented after a rejection (Figure 2, Leaders).</source>
        <translation>nextIndex wird nach einer Ablehnung nicht gesenkt (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>nextIndex falls below 1. Lower it only for a rejection that answers the current request, and not for a failed call.</source>
        <translation>nextIndex fällt unter 1. Senken Sie ihn nur, wenn die aktuelle Anfrage abgelehnt wurde, und nicht nach einem fehlgeschlagenen Aufruf.</translation>
    </message>
    <message>
        <source>the follower&apos;s hint, or the leader&apos;s use of it, leads back to an index that was rejected.</source>
        <translation>Der Hinweis des Followers oder seine Auswertung durch den Leader führt zu einem schon abgelehnten Index zurück.</translation>
    </message>
    <message>
        <source>nextIndex falls too slowly. Skip a whole term with each rejection, and retry at once.</source>
        <translation>nextIndex sinkt zu langsam. Überspringen Sie bei jeder Ablehnung einen ganzen Term, und senden Sie sofort erneut.</translation>
    </message>
    <message>
        <source>the entries of a request do not begin right after prevLogIndex. Take both from nextIndex (Figure 2, AppendEntries).</source>
        <translation>Die Einträge einer Anfrage beginnen nicht direkt nach prevLogIndex. Leiten Sie beides aus nextIndex ab (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>prevLogTerm is not the term of the entry at prevLogIndex (Figure 2, AppendEntries).</source>
        <translation>prevLogTerm ist nicht der Term des Eintrags bei prevLogIndex (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>the follower reads its log at prevLogIndex without checking that it is long enough (Figure 2, AppendEntries rule 2).</source>
        <translation>Der Follower liest sein Log bei prevLogIndex, ohne zu prüfen, ob es lang genug ist (Abbildung 2, AppendEntries-Regel 2).</translation>
    </message>
    <message>
        <source>the consistency check is wrong, the follower did not store what it acknowledged, or it does not set success (Figure 2, AppendEntries).</source>
        <translation>Die Konsistenzprüfung ist falsch, der Follower hat bestätigte Einträge nicht gespeichert, oder er setzt success nicht (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>nextIndex is not advanced after a success (Figure 2, Leaders).</source>
        <translation>nextIndex wird nach einem Erfolg nicht erhöht (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the leader does not send the entries from nextIndex on, or nextIndex is too high (Figure 2, Leaders).</source>
        <translation>Der Leader sendet die Einträge ab nextIndex nicht, oder nextIndex ist zu hoch (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>entries are sent again while their first request is under way.</source>
        <translation>Einträge werden erneut gesendet, während die erste Anfrage mit ihnen noch unterwegs ist.</translation>
    </message>
    <message>
        <source>the leader sends too few entries at a time, or only with its heartbeats.</source>
        <translation>Der Leader sendet zu wenige Einträge auf einmal, oder er sendet sie nur mit seinen Heartbeats.</translation>
    </message>
    <message>
        <source>the leader does not update matchIndex, or does not advance commitIndex from it (Figure 2, Leaders).</source>
        <translation>Der Leader aktualisiert matchIndex nicht oder erhöht commitIndex nicht entsprechend (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the leader needs more than a majority to commit. It must count itself (Figure 2, Leaders).</source>
        <translation>Der Leader verlangt für einen Commit mehr als eine Mehrheit. Er muss sich selbst mitzählen (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>leaderCommit is not set to the leader&apos;s commitIndex (Figure 2, AppendEntries).</source>
        <translation>leaderCommit wird nicht auf den commitIndex des Leaders gesetzt (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>nothing applies committed entries, or the applier is not woken (Figure 2, All Servers).</source>
        <translation>Nichts wendet committete Einträge an, oder die Goroutine dafür wird nicht geweckt (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>the leader does not wake its applier when it advances commitIndex (Figure 2, All Servers).</source>
        <translation>Wenn der Leader commitIndex erhöht, weckt er die Goroutine nicht, die Einträge anwendet (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>the follower ignores leaderCommit, or does not wake its applier (Figure 2, AppendEntries rule 5).</source>
        <translation>Der Follower ignoriert leaderCommit oder weckt die Goroutine nicht, die Einträge anwendet (Abbildung 2, AppendEntries-Regel 5).</translation>
    </message>
    <message>
        <source>CommandValid is not set in the ApplyMsg.</source>
        <translation>CommandValid wird in der ApplyMsg nicht gesetzt.</translation>
    </message>
    <message>
        <source>Start() returns a wrong index. The tester expects the first command at index 1, and no entries but its own.</source>
        <translation>Start() gibt einen falschen Index zurück. Der Tester erwartet den ersten Befehl bei Index 1 und keine Einträge außer seinen eigenen.</translation>
    </message>
    <message>
        <source>the applier takes a wrong entry, or reports a wrong CommandIndex (Figure 2, All Servers).</source>
        <translation>Beim Anwenden wird ein falscher Eintrag gelesen oder ein falscher CommandIndex gemeldet (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>several goroutines send on applyCh, or lastApplied is updated wrongly (Figure 2, All Servers).</source>
        <translation>Mehrere Goroutinen senden auf applyCh, oder lastApplied wird falsch aktualisiert (Abbildung 2, Alle Server).</translation>
    </message>
    <message>
        <source>Start() applies or commits the entry at once. It must wait for a majority (Figure 2, Leaders).</source>
        <translation>Start() wendet den Eintrag sofort an oder committet ihn sofort. Zuvor muss ihn eine Mehrheit haben (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>commitIndex passes the end of the log: it is not limited to the last new entry, or accepted entries were not stored (Figure 2, AppendEntries).</source>
        <translation>commitIndex läuft über das Ende des Logs hinaus: Er wird nicht auf den letzten neuen Eintrag begrenzt, oder angenommene Einträge wurden nicht gespeichert (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>the leader miscounts replicas, or sets matchIndex beyond what a reply confirmed (Figure 2, Leaders).</source>
        <translation>Der Leader zählt die Replikate falsch oder setzt matchIndex höher, als eine Antwort bestätigt hat (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the follower keeps entries that conflict with new ones (Figure 2, AppendEntries rule 3).</source>
        <translation>Der Follower behält Einträge, die mit neuen in Konflikt stehen (Abbildung 2, AppendEntries-Regel 3).</translation>
    </message>
    <message>
        <source>the follower appends entries that it already has, or not right after prevLogIndex (Figure 2, AppendEntries rule 4).</source>
        <translation>Der Follower hängt Einträge an, die er schon hat, oder er hängt sie nicht direkt nach prevLogIndex an (Abbildung 2, AppendEntries-Regel 4).</translation>
    </message>
    <message>
        <source>the follower uses leaderCommit before it has checked and updated its log (Figure 2, AppendEntries).</source>
        <translation>Der Follower verwendet leaderCommit, bevor er sein Log geprüft und aktualisiert hat (Abbildung 2, AppendEntries).</translation>
    </message>
    <message>
        <source>the follower commits beyond the last new entry of the request (Figure 2, AppendEntries rule 5).</source>
        <translation>Der Follower committet über den letzten neuen Eintrag der Anfrage hinaus (Abbildung 2, AppendEntries-Regel 5).</translation>
    </message>
    <message>
        <source>the follower does not compare prevLogTerm, or not in heartbeats (Figure 2, AppendEntries rule 2).</source>
        <translation>Der Follower vergleicht prevLogTerm gar nicht oder nicht bei Heartbeats (Abbildung 2, AppendEntries-Regel 2).</translation>
    </message>
    <message>
        <source>currentTerm, votedFor or the log changes without being persisted (Figure 2, State).</source>
        <translation>currentTerm, votedFor oder das Log ändert sich, ohne persistiert zu werden (Abbildung 2, Zustand).</translation>
    </message>
    <message>
        <source>the persisted state is not decoded, or is overwritten afterward (Figure 2, State).</source>
        <translation>Der persistierte Zustand wird nicht dekodiert, oder er wird danach überschrieben (Abbildung 2, Zustand).</translation>
    </message>
    <message>
        <source>a snapshot and entries reach applyCh out of order, or lastApplied is not set to the snapshot&apos;s index.</source>
        <translation>Snapshot und Einträge erreichen applyCh in falscher Reihenfolge, oder lastApplied wird nicht auf den Index des Snapshots gesetzt.</translation>
    </message>
    <message>
        <source>a snapshot is installed although it is older than the applied entries (Figure 13).</source>
        <translation>Ein Snapshot wird installiert, obwohl er älter ist als die angewendeten Einträge (Abbildung 13).</translation>
    </message>
    <message>
        <source>an installed snapshot is not sent on applyCh before the entries after it (Figure 13).</source>
        <translation>Ein installierter Snapshot wird nicht vor den folgenden Einträgen auf applyCh gesendet (Abbildung 13).</translation>
    </message>
    <message>
        <source>the leader does not send InstallSnapshot when it has discarded the entries that a follower needs.</source>
        <translation>Der Leader sendet kein InstallSnapshot, wenn er die Einträge verworfen hat, die ein Follower braucht.</translation>
    </message>
    <message>
        <source>the follower does not adopt the snapshot&apos;s last index and term (Figure 13).</source>
        <translation>Der Follower übernimmt den letzten Index und Term des Snapshots nicht (Abbildung 13).</translation>
    </message>
    <message>
        <source>nextIndex is not moved past the snapshot after InstallSnapshot.</source>
        <translation>nextIndex wird nach InstallSnapshot nicht hinter den Snapshot gesetzt.</translation>
    </message>
    <message>
        <source>the follower rejects requests that begin inside its snapshot, and does not lead the leader past it.</source>
        <translation>Der Follower lehnt Anfragen ab, die innerhalb seines Snapshots beginnen, und verweist den Leader nicht auf einen Index dahinter.</translation>
    </message>
    <message>
        <source>Snapshot() does not discard the entries that it covers, or does not persist the shorter log.</source>
        <translation>Snapshot() verwirft die abgedeckten Einträge nicht oder persistiert das gekürzte Log nicht.</translation>
    </message>
    <message>
        <source>after a snapshot, indexes are mapped to the wrong places of the log, or its last term is lost.</source>
        <translation>Nach einem Snapshot werden Indizes auf falsche Stellen im Log abgebildet, oder sein letzter Term geht verloren.</translation>
    </message>
    <message>
        <source>an entry is read that a snapshot has discarded. Compare each index with that of the snapshot first.</source>
        <translation>Es wird ein Eintrag gelesen, der für einen Snapshot verworfen wurde. Vergleichen Sie jeden Index zuerst mit dem des Snapshots.</translation>
    </message>
    <message>
        <source>persist() saves no snapshot, which deletes the saved one.</source>
        <translation>persist() speichert keinen Snapshot und löscht damit den gespeicherten.</translation>
    </message>
    <message>
        <source>the bytes of a snapshot are missing, or do not belong to its index (Figure 13).</source>
        <translation>Die Bytes eines Snapshots fehlen oder gehören nicht zu seinem Index (Abbildung 13).</translation>
    </message>
    <message>
        <source>The tester waited for index %1, but %2 never applied the command there.</source>
        <translation>Der Tester wartete auf Index %1, aber %2 hat den Befehl dort nie angewendet.</translation>
    </message>
    <message>
        <source>lastApplied or commitIndex does not begin at the snapshot&apos;s index after a restart.</source>
        <translation>lastApplied oder commitIndex beginnt nach einem Neustart nicht beim Index des Snapshots.</translation>
    </message>
    <message>
        <source>%1 had no entry of term %2, but named it as its lastLogTerm.</source>
        <translation>%1 hatte keinen Eintrag aus Term %2, nannte diesen aber als lastLogTerm.</translation>
    </message>
    <message>
        <source>No known cause fits.</source>
        <translation>Keine bekannte Ursache passt.</translation>
    </message>
    <message>
        <source>Start() does not give the new entry currentTerm (Figure 2, Leaders).</source>
        <translation>Start() gibt dem neuen Eintrag nicht currentTerm (Abbildung 2, Leader).</translation>
    </message>
    <message>
        <source>the winner increments its term again. A node does that only when it starts an election (Figure 2, Candidates).</source>
        <translation>der Gewinner erhöht seinen Term noch einmal. Das tut ein Knoten nur, wenn er eine Wahl startet (Abbildung 2, Kandidaten).</translation>
    </message>
    <message>
        <source>Basic goes back one entry per rejection.</source>
        <comment>the rule set</comment>
        <translation>Mit den Basisregeln geht der Leader pro Ablehnung nur einen Eintrag zurück.</translation>
    </message>
    <message>
        <source>The leader goes back one entry per rejection.</source>
        <translation>Der Leader geht pro Ablehnung nur einen Eintrag zurück.</translation>
    </message>
    <message>
        <source>In search of the last entry that %2 shares with it, %1 has gone back from index %3 to %4 since %5.</source>
        <translation>%1 sucht den letzten Eintrag, den auch %2 hat, und ist dabei seit %5 von Index %3 auf %4 zurückgegangen.</translation>
    </message>
    <message>
        <source>The rest will take an estimated %1.</source>
        <translation>Der Rest dauert geschätzt %1.</translation>
    </message>
    <message>
        <source>the rule “%1” is off</source>
        <translation>die Regel „%1“ ist aus</translation>
    </message>
    <message>
        <source>Turn on “%1” in the Rules panel.</source>
        <translation>Schalten Sie „%1“ im Bereich „Regeln“ ein.</translation>
    </message>
    <message>
        <source>Adjust the timers in the Timers panel.</source>
        <translation>Passen Sie die Werte im Bereich „Timer“ an.</translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>a rule</comment>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>with %1</source>
        <comment>timer settings</comment>
        <translation>Mit %1</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 ist angehalten</translation>
    </message>
    <message>
        <source>%1 cannot commit, because it is paused.</source>
        <translation>%1 kann nicht committen, weil er angehalten ist.</translation>
    </message>
    <message>
        <source>%1 of %2 voters down</source>
        <translation>%1 von %2 Votern aus</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too many voters are down.</source>
        <translation>%1 kann nicht committen, weil zu viele Voter ausgefallen sind.</translation>
    </message>
    <message>
        <source>%1 of %2 voters paused</source>
        <translation>%1 von %2 angehalten</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too many voters are paused.</source>
        <translation>%1 kann nicht committen, weil zu viele Voter angehalten sind.</translation>
    </message>
    <message>
        <source>%1 of %2 disks lost</source>
        <translation>%1 von %2 Platten verloren</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too many voters have lost their disks.</source>
        <translation>%1 kann nicht committen, weil zu viele Voter ihre Platte verloren haben.</translation>
    </message>
    <message>
        <source>%1 of %2 disks stalled</source>
        <translation>%1 von %2 Platten blockiert</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too many disks are stalled.</source>
        <translation>%1 kann nicht committen, weil zu viele Platten blockiert sind.</translation>
    </message>
    <message>
        <source>%1 of %2 disks failing</source>
        <translation>%1 von %2 Platten gestört</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too many disks are full or broken.</source>
        <translation>%1 kann nicht committen, weil zu viele Platten voll oder defekt sind.</translation>
    </message>
    <message>
        <source>%1 reaches %2 of %3</source>
        <translation>%1 erreicht %2 von %3</translation>
    </message>
    <message>
        <source>%1 cannot commit, because it is cut off from the majority.</source>
        <translation>%1 kann nicht committen, weil er von der Mehrheit getrennt ist.</translation>
    </message>
    <message>
        <source>%1&apos;s term is over</source>
        <translation>Term von %1 ist vorbei</translation>
    </message>
    <message>
        <source>%1 cannot commit, because voters that it needs are in a later term.</source>
        <translation>%1 kann nicht committen, weil Voter, die er braucht, schon in einem späteren Term sind.</translation>
    </message>
    <message>
        <source>only %1 of %2 can reply</source>
        <translation>nur %1 von %2 antworten</translation>
    </message>
    <message>
        <source>%1 cannot commit, because too few voters can acknowledge an entry.</source>
        <translation>%1 kann nicht committen, weil zu wenige Voter einen Eintrag bestätigen können.</translation>
    </message>
    <message>
        <source>no leader yet</source>
        <translation>noch kein Leader</translation>
    </message>
    <message>
        <source>only %1 of %2 running</source>
        <comment>voters</comment>
        <translation>nur %1 von %2 laufen</translation>
    </message>
    <message>
        <source>no majority anywhere</source>
        <translation>nirgends eine Mehrheit</translation>
    </message>
    <message>
        <source>election under way</source>
        <translation>Wahl läuft</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>kein Leader</translation>
    </message>
    <message>
        <source>Cannot commit</source>
        <translation>Kein Commit möglich</translation>
    </message>
    <message>
        <source>No known leader</source>
        <translation>Kein Leader bekannt</translation>
    </message>
    <message>
        <source>%1 can commit</source>
        <translation>%1 kann committen</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 ist Leader</translation>
    </message>
    <message>
        <source>leader of term %1</source>
        <translation>Leader von Term %1</translation>
    </message>
    <message>
        <source>%1 also acts as leader</source>
        <translation>auch %1 agiert als Leader</translation>
    </message>
    <message numerus="yes">
        <source>%n more act as leaders</source>
        <translation>
            <numerusform>%n weiterer Leader</numerusform>
            <numerusform>%n weitere Leader</numerusform>
        </translation>
    </message>
    <message>
        <source>a property is violated</source>
        <translation>eine Eigenschaft ist verletzt</translation>
    </message>
    <message>
        <source>every property holds</source>
        <translation>alle Eigenschaften gelten</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>es gibt keinen Leader</translation>
    </message>
    <message>
        <source>%1 cannot commit</source>
        <translation>%1 kann nicht committen</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2</source>
        <translation>%1 ist Leader von Term %2</translation>
    </message>
    <message>
        <source>term %1 has no leader</source>
        <translation>Term %1 hat keinen Leader</translation>
    </message>
    <message>
        <source>the highest commit index is %1</source>
        <translation>der höchste Commit-Index ist %1</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 has stored its log up to index %2</source>
        <translation>%1 hat sein Log bis Index %2 gespeichert</translation>
    </message>
    <message>
        <source>%1 is in term %2</source>
        <translation>%1 ist in Term %2</translation>
    </message>
    <message>
        <source>%1&apos;s commit index is %2</source>
        <translation>der Commit-Index von %1 ist %2</translation>
    </message>
    <message>
        <source>%1 acts as leader</source>
        <translation>%1 agiert als Leader</translation>
    </message>
    <message>
        <source>%1 follows %2</source>
        <translation>%1 folgt %2</translation>
    </message>
    <message>
        <source>%1 has no leader</source>
        <translation>%1 hat keinen Leader</translation>
    </message>
    <message>
        <source>the request is still waiting</source>
        <translation>die Anfrage wartet noch</translation>
    </message>
    <message>
        <source>the request has its reply</source>
        <translation>die Anfrage ist beantwortet</translation>
    </message>
    <message>
        <source>The run on the right goes on %1, but it looks the same so far.</source>
        <translation>Der rechte Lauf (%1) sieht bisher genauso aus.</translation>
    </message>
    <message>
        <source>At %1, %2 on the left, but %4 on the right, %3.</source>
        <comment>time, a clause, a change, a clause</comment>
        <translation>Links bei %1: %2 – rechts dagegen (%3): %4.</translation>
    </message>
    <message>
        <source>%1 gets no entries, because it is not a member.</source>
        <translation>%1 erhält keine Einträge, weil er kein Mitglied ist.</translation>
    </message>
    <message>
        <source>%1 gets no entries, because it is down.</source>
        <translation>%1 erhält keine Einträge, weil er ausgefallen ist.</translation>
    </message>
    <message>
        <source>%1 gets no entries, because it is paused.</source>
        <translation>%1 erhält keine Einträge, weil er angehalten ist.</translation>
    </message>
    <message>
        <source>%1 and the leader cannot exchange entries.</source>
        <translation>%1 und der Leader können keine Einträge austauschen.</translation>
    </message>
    <message>
        <source>%1 cannot store entries, because its disk is stalled.</source>
        <translation>%1 kann keine Einträge speichern, weil seine Platte blockiert ist.</translation>
    </message>
    <message>
        <source>%1 rejects the leader, because it is in a later term.</source>
        <translation>%1 lehnt den Leader ab, weil er in einem späteren Term ist.</translation>
    </message>
    <message>
        <source>%1 is so far behind that it needs a snapshot.</source>
        <translation>%1 liegt so weit zurück, dass er einen Snapshot braucht.</translation>
    </message>
    <message>
        <source>The newest entries are still on their way to %1.</source>
        <translation>Die neuesten Einträge sind noch unterwegs zu %1.</translation>
    </message>
    <message>
        <source>%1 can still commit, because a majority replies in time.</source>
        <translation>%1 kann weiter committen, weil eine Mehrheit rechtzeitig antwortet.</translation>
    </message>
    <message>
        <source>Commits are slow: %1 needs an estimated %2 for each.</source>
        <translation>Commits sind langsam: %1 braucht für jeden geschätzt %2.</translation>
    </message>
    <message>
        <source>%1 is a stale leader.</source>
        <translation>%1 ist ein veralteter Leader.</translation>
    </message>
    <message numerus="yes">
        <source>a partition splits the cluster into %n overlapping groups</source>
        <translation>
            <numerusform>eine Partition teilt den Cluster in %n überlappende Gruppe</numerusform>
            <numerusform>eine Partition teilt den Cluster in %n überlappende Gruppen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is cut off from the rest</source>
        <translation>%1 ist von den anderen getrennt</translation>
    </message>
    <message numerus="yes">
        <source>a partition splits the cluster into %n groups</source>
        <translation>
            <numerusform>eine Partition teilt den Cluster in %n Gruppe</numerusform>
            <numerusform>eine Partition teilt den Cluster in %n Gruppen</numerusform>
        </translation>
    </message>
    <message>
        <source>a partition separates %1 from %2</source>
        <translation>eine Partition trennt %1 von %2</translation>
    </message>
    <message>
        <source>a partition splits the cluster</source>
        <translation>eine Partition teilt den Cluster</translation>
    </message>
    <message>
        <source>all links are cut</source>
        <translation>alle Verbindungen sind getrennt</translation>
    </message>
    <message>
        <source>the links from %1 are cut</source>
        <translation>die Verbindungen von %1 sind getrennt</translation>
    </message>
    <message>
        <source>the links to %1 are cut</source>
        <translation>die Verbindungen zu %1 sind getrennt</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>die Verbindung von %1 zu %2 ist getrennt</translation>
    </message>
    <message>
        <source>the links from %1 to %2 are cut</source>
        <translation>die Verbindungen von %1 zu %2 sind getrennt</translation>
    </message>
    <message>
        <source>%1 are down</source>
        <translation>%1 sind ausgefallen</translation>
    </message>
    <message>
        <source>%1 are paused</source>
        <translation>%1 sind angehalten</translation>
    </message>
    <message>
        <source>each of %1 crashes %2</source>
        <translation>%1 stürzen jeweils ab, %2</translation>
    </message>
    <message>
        <source>%1 take %2 to handle each input</source>
        <translation>%1 brauchen %2 pro Eingabe</translation>
    </message>
    <message>
        <source>the clocks of %1 run at %2% speed</source>
        <translation>die Uhren von %1 laufen mit %2 % Tempo</translation>
    </message>
    <message>
        <source>the election timers of %1 are held</source>
        <translation>die Wahl-Timer von %1 sind angehalten</translation>
    </message>
    <message>
        <source>the disks of %1 are stalled</source>
        <translation>die Platten von %1 sind blockiert</translation>
    </message>
    <message>
        <source>the disks of %1 are full</source>
        <translation>die Platten von %1 sind voll</translation>
    </message>
    <message>
        <source>the disks of %1 have I/O errors</source>
        <translation>die Platten von %1 haben E/A-Fehler</translation>
    </message>
    <message>
        <source>the disks of %1 were wiped</source>
        <translation>die Platten von %1 wurden gelöscht</translation>
    </message>
    <message>
        <source>the disks of %1 are corrupt</source>
        <translation>die Platten von %1 sind beschädigt</translation>
    </message>
    <message>
        <source>the crash of %1</source>
        <comment>without …</comment>
        <translation>den Absturz von %1</translation>
    </message>
    <message>
        <source>the pause of %1</source>
        <comment>without …</comment>
        <translation>das Anhalten von %1</translation>
    </message>
    <message>
        <source>the slowdown of %1</source>
        <comment>without …</comment>
        <translation>die Verlangsamung von %1</translation>
    </message>
    <message>
        <source>the disk delay on %1</source>
        <comment>without …</comment>
        <translation>die Verzögerung der Platte von %1</translation>
    </message>
    <message>
        <source>the disk stall on %1</source>
        <comment>without …</comment>
        <translation>die Blockade der Platte von %1</translation>
    </message>
    <message>
        <source>the disk fault on %1</source>
        <comment>without …</comment>
        <translation>die Störung der Platte von %1</translation>
    </message>
    <message>
        <source>the partition</source>
        <comment>without …</comment>
        <translation>die Partition</translation>
    </message>
    <message>
        <source>the isolation of %1</source>
        <comment>without …</comment>
        <translation>die Isolation von %1</translation>
    </message>
    <message>
        <source>the cut</source>
        <comment>without …</comment>
        <translation>die Trennung</translation>
    </message>
    <message>
        <source>the hold on packets</source>
        <comment>without …</comment>
        <translation>das Zurückhalten von Paketen</translation>
    </message>
    <message>
        <source>the packet loss</source>
        <comment>without …</comment>
        <translation>den Paketverlust</translation>
    </message>
    <message>
        <source>the delay</source>
        <comment>without …</comment>
        <translation>die Verzögerung</translation>
    </message>
    <message>
        <source>the duplication of packets</source>
        <comment>without …</comment>
        <translation>das Duplizieren von Paketen</translation>
    </message>
    <message>
        <source>the reordering of packets</source>
        <comment>without …</comment>
        <translation>das Umordnen von Paketen</translation>
    </message>
    <message>
        <source>the rate limit</source>
        <comment>without …</comment>
        <translation>die Ratenbegrenzung</translation>
    </message>
    <message>
        <source>the corruption of packets</source>
        <comment>without …</comment>
        <translation>die Beschädigung von Paketen</translation>
    </message>
    <message>
        <source>the packet rule</source>
        <comment>without …</comment>
        <translation>die Paketregel</translation>
    </message>
    <message>
        <source>the network fault</source>
        <comment>without …</comment>
        <translation>die Netzstörung</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <comment>a fault, nodes, nodes</comment>
        <translation>%1 auf dem Weg von %2 zu %3</translation>
    </message>
    <message>
        <source>%1 on the links from %2</source>
        <translation>%1 auf den Verbindungen von %2</translation>
    </message>
    <message>
        <source>%1 on the links to %2</source>
        <translation>%1 auf den Verbindungen zu %2</translation>
    </message>
    <message>
        <source>these cuts</source>
        <comment>without …</comment>
        <translation>diese Trennungen</translation>
    </message>
    <message>
        <source>It waits an estimated %1 for replies from a majority.</source>
        <translation>Er wartet geschätzt %1 auf die Antworten einer Mehrheit.</translation>
    </message>
    <message>
        <source>It no longer hears from a majority.</source>
        <translation>Er hört keine Mehrheit mehr.</translation>
    </message>
    <message>
        <source>An entry is committed only when a majority has stored it and acknowledged it.</source>
        <translation>Ein Eintrag wird erst committet, wenn eine Mehrheit ihn gespeichert und bestätigt hat.</translation>
    </message>
    <message numerus="yes">
        <source>%n terms have begun since %1, and none has had a leader.</source>
        <translation>
            <numerusform>Seit %1 hat %n Term begonnen, und er hatte keinen Leader.</numerusform>
            <numerusform>Seit %1 haben %n Terms begonnen, und keiner hatte einen Leader.</numerusform>
        </translation>
    </message>
    <message>
        <source>Too many messages get lost for an election to finish in time.</source>
        <translation>Es gehen zu viele Nachrichten verloren, als dass eine Wahl rechtzeitig enden könnte.</translation>
    </message>
    <message>
        <source>Elections are so slow that timers can expire first.</source>
        <translation>Wahlen sind so langsam, dass vorher Timer ablaufen können.</translation>
    </message>
    <message>
        <source>Elections take longer than the election timeout.</source>
        <translation>Wahlen dauern länger als der Wahl-Timeout.</translation>
    </message>
    <message>
        <source>A candidate needs an estimated %1 to collect a majority of votes, and its election timeout is %2.</source>
        <translation>Ein Kandidat braucht geschätzt %1, um die Mehrheit der Stimmen zu sammeln, und sein Wahl-Timeout beträgt %2.</translation>
    </message>
    <message>
        <source>%1 cannot win, because it does not reach a majority.</source>
        <translation>%1 kann nicht gewinnen, weil er keine Mehrheit erreicht.</translation>
    </message>
    <message>
        <source>%1 keeps getting votes that never reach it.</source>
        <translation>%1 bekommt immer wieder Stimmen, die ihn nie erreichen.</translation>
    </message>
    <message>
        <source>Each vote resets the voter&apos;s election timer, which keeps the others from starting an election of their own.</source>
        <translation>Jede Stimmabgabe setzt den Wahl-Timer des Voters zurück, daher beginnt kein anderer eine Wahl.</translation>
    </message>
    <message>
        <source>An election is under way.</source>
        <translation>Eine Wahl läuft.</translation>
    </message>
    <message>
        <source>Why is the request at %1 still waiting?</source>
        <translation>Warum wartet die Anfrage bei %1 noch?</translation>
    </message>
    <message>
        <source>Why does the leader keep changing?</source>
        <translation>Warum wechselt der Leader ständig?</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 commit?</source>
        <translation>Warum kann %1 nicht committen?</translation>
    </message>
    <message>
        <source>The request waits at %1, which is paused.</source>
        <translation>Die Anfrage wartet bei %1, der angehalten ist.</translation>
    </message>
    <message>
        <source>The request went to %1, which is down.</source>
        <translation>Die Anfrage ging an %1, der ausgefallen ist.</translation>
    </message>
    <message>
        <source>The request waits at %1, which is cut off.</source>
        <translation>Die Anfrage wartet bei %1, der abgeschnitten ist.</translation>
    </message>
    <message>
        <source>The request waits for a leader.</source>
        <translation>Die Anfrage wartet auf einen Leader.</translation>
    </message>
    <message>
        <source>The request waits at %1, which is cut off from the leader.</source>
        <translation>Die Anfrage wartet bei %1, der vom Leader getrennt ist.</translation>
    </message>
    <message>
        <source>The request waits for %1, a leader that cannot commit.</source>
        <translation>Die Anfrage wartet auf %1, einen Leader, der nicht committen kann.</translation>
    </message>
    <message>
        <source>The request was lost on its way to the leader.</source>
        <translation>Die Anfrage ging auf dem Weg zum Leader verloren.</translation>
    </message>
    <message>
        <source>%1 forwarded it to %2, but that message was lost at %3: %4.</source>
        <translation>%1 hat sie an %2 weitergeleitet, aber diese Nachricht ging bei %3 verloren: %4.</translation>
    </message>
    <message>
        <source>The client has had no reply for %1.</source>
        <translation>Der Client wartet seit %1 auf eine Antwort.</translation>
    </message>
    <message>
        <source>A request gets its reply once its entry is committed and applied.</source>
        <translation>Eine Anfrage wird beantwortet, sobald ihr Eintrag committet und angewendet ist.</translation>
    </message>
    <message>
        <source>A read gets its reply once the leader has confirmed its leadership.</source>
        <translation>Eine Leseanfrage wird beantwortet, sobald der Leader seine Führung bestätigt hat.</translation>
    </message>
    <message>
        <source>The request waits for its entry to be committed.</source>
        <translation>Die Anfrage wartet darauf, dass ihr Eintrag committet wird.</translation>
    </message>
    <message>
        <source>%1 voted for %2.</source>
        <translation>%1 haben für %2 gestimmt.</translation>
    </message>
    <message>
        <source>%1 compete for the same votes.</source>
        <translation>%1 konkurrieren um dieselben Stimmen.</translation>
    </message>
    <message>
        <source>The vote is split between %1.</source>
        <translation>Die Stimmen sind zwischen %1 geteilt.</translation>
    </message>
    <message>
        <source>They became candidates for term %1 at the same moment.</source>
        <translation>Sie wurden im selben Moment Kandidaten für Term %1.</translation>
    </message>
    <message>
        <source>They became candidates for term %1 within %2 of each other.</source>
        <translation>Sie wurden innerhalb von %2 Kandidaten für Term %1.</translation>
    </message>
    <message>
        <source>Each voter has only one vote per term.</source>
        <translation>Jeder Voter hat pro Term nur eine Stimme.</translation>
    </message>
    <message>
        <source>Each voter has only one vote per term, and too few are left for any candidate to win. A new election must decide.</source>
        <translation>Jeder Voter hat pro Term nur eine Stimme, und die übrigen reichen keinem Kandidaten zum Sieg. Eine neue Wahl muss entscheiden.</translation>
    </message>
    <message>
        <source>the leader can commit</source>
        <translation>kann der Leader committen</translation>
    </message>
    <message>
        <source>there are at most half as many elections</source>
        <translation>gibt es höchstens halb so viele Wahlen</translation>
    </message>
    <message>
        <source>an election timeout of %1 to %2</source>
        <translation>Wahl-Timeout %1 bis %2</translation>
    </message>
    <message>
        <source>an election timeout of %1</source>
        <translation>Wahl-Timeout %1</translation>
    </message>
    <message>
        <source>a heartbeat interval of %1</source>
        <translation>Heartbeat-Intervall %1</translation>
    </message>
    <message>
        <source>One lost heartbeat is enough to start an election.</source>
        <translation>Ein einziger verlorener Heartbeat genügt, um eine Wahl auszulösen.</translation>
    </message>
    <message>
        <source>Heartbeats are %1 apart, so losing one leaves a gap of %2, and a follower may time out after %3.</source>
        <translation>Heartbeats kommen alle %1; fehlt einer, entsteht eine Lücke von %2, und der Timer eines Followers kann schon nach %3 ablaufen.</translation>
    </message>
    <message>
        <source>no leader hears from a majority in time</source>
        <comment>because …</comment>
        <translation>kein Leader rechtzeitig von einer Mehrheit hört</translation>
    </message>
    <message>
        <source>%1 is not a member but keeps starting elections</source>
        <comment>because …</comment>
        <translation>%1 kein Mitglied ist, aber immer wieder Wahlen beginnt</translation>
    </message>
    <message>
        <source>%1 and %2 cannot hear each other</source>
        <comment>because …</comment>
        <translation>%1 und %2 einander nicht hören</translation>
    </message>
    <message>
        <source>%1 cannot hear the leader</source>
        <comment>because …</comment>
        <translation>%1 den Leader nicht hört</translation>
    </message>
    <message>
        <source>no leader is heard by all nodes</source>
        <comment>because …</comment>
        <translation>kein Leader von allen Knoten gehört wird</translation>
    </message>
    <message>
        <source>heartbeats get lost</source>
        <comment>because …</comment>
        <translation>Heartbeats verloren gehen</translation>
    </message>
    <message>
        <source>%1 times out before it gets a heartbeat</source>
        <comment>because …</comment>
        <translation>der Timer von %1 vor dem nächsten Heartbeat abläuft</translation>
    </message>
    <message>
        <source>followers time out before they get a heartbeat</source>
        <comment>because …</comment>
        <translation>die Timer der Follower vor dem nächsten Heartbeat ablaufen</translation>
    </message>
    <message>
        <source>%1 may have to wait an estimated %2 for a heartbeat, but its election timeout is only %3.</source>
        <translation>%1 muss womöglich geschätzt %2 auf einen Heartbeat warten, aber sein Wahl-Timeout beträgt nur %3.</translation>
    </message>
    <message>
        <source>No leader stays in office for long.</source>
        <translation>Kein Leader bleibt lange im Amt.</translation>
    </message>
    <message>
        <source>The leader keeps changing, because %1.</source>
        <translation>Der Leader wechselt ständig, weil %1.</translation>
    </message>
    <message>
        <source>%1 keeps losing its leadership, because %2.</source>
        <translation>%1 verliert immer wieder die Führung, weil %2.</translation>
    </message>
    <message numerus="yes">
        <source>Leaders have stepped down %n times since %1.</source>
        <translation>
            <numerusform>Seit %1 ist %n-mal ein Leader zurückgetreten.</numerusform>
            <numerusform>Seit %1 ist %n-mal ein Leader zurückgetreten.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 learns that the entry is committed</source>
        <translation>erfährt %1, dass der Eintrag committet ist</translation>
    </message>
    <message>
        <source>None of these changes is enough by itself.</source>
        <translation>Keine dieser Änderungen genügt allein.</translation>
    </message>
    <message>
        <source>%1&apos;s disk is stalled</source>
        <translation>Platte von %1 blockiert</translation>
    </message>
    <message>
        <source>%1 cannot commit, because its disk is stalled.</source>
        <translation>%1 kann nicht committen, weil seine Platte blockiert ist.</translation>
    </message>
    <message>
        <source>%1&apos;s disk is failing</source>
        <translation>Platte von %1 gestört</translation>
    </message>
    <message>
        <source>%1 cannot commit, because its disk is full or broken.</source>
        <translation>%1 kann nicht committen, weil seine Platte voll oder defekt ist.</translation>
    </message>
    <message>
        <source>%1 hears %2 of %3</source>
        <translation>%1 hört %2 von %3</translation>
    </message>
    <message>
        <source>%1 cannot commit, because it does not hear from a majority.</source>
        <translation>%1 kann nicht committen, weil er von keiner Mehrheit hört.</translation>
    </message>
    <message>
        <source>only %1 of %2 count</source>
        <comment>voters</comment>
        <translation>nur %1 von %2 zählen</translation>
    </message>
    <message>
        <source>transfer blocks writes</source>
        <translation>Übergabe: kein Schreiben</translation>
    </message>
    <message>
        <source>new entries only</source>
        <comment>can commit</comment>
        <translation>nur neue Einträge</translation>
    </message>
    <message>
        <source>up to index %1</source>
        <comment>has stored its log</comment>
        <translation>bis Index %1</translation>
    </message>
    <message>
        <source>in term %1</source>
        <comment>a node is</comment>
        <translation>in Term %1</translation>
    </message>
    <message>
        <source>%1 cannot keep up with the leader.</source>
        <translation>%1 hält mit dem Leader nicht Schritt.</translation>
    </message>
    <message>
        <source>%2, the only voter, has not stored entry %1 yet.</source>
        <translation>%2, der einzige Voter, hat Eintrag %1 noch nicht gespeichert.</translation>
    </message>
    <message>
        <source>The leader is still waiting for a majority.</source>
        <translation>Der Leader wartet noch auf eine Mehrheit.</translation>
    </message>
    <message>
        <source>its first election timeout was shortened to get the run going</source>
        <translation>sein erster Wahl-Timeout wurde verkürzt, damit der Lauf gleich beginnt</translation>
    </message>
    <message>
        <source>This first election timeout was shortened to get the run going.</source>
        <translation>Dieser erste Wahl-Timeout wurde verkürzt, damit der Lauf gleich beginnt.</translation>
    </message>
    <message>
        <source>To see what it changes, compare this run with one %1.</source>
        <comment>a change</comment>
        <translation>%1 lässt sich dieser Lauf zum Vergleich wiederholen.</translation>
    </message>
    <message>
        <source>the clock drift on %1</source>
        <comment>without …</comment>
        <translation>die Uhrendrift von %1</translation>
    </message>
    <message>
        <source>the clock skew on %1</source>
        <comment>without …</comment>
        <translation>den Uhrenversatz von %1</translation>
    </message>
    <message>
        <source>the held election timer on %1</source>
        <comment>without …</comment>
        <translation>den angehaltenen Wahl-Timer von %1</translation>
    </message>
    <message>
        <source>the disk wipe on %1</source>
        <comment>without …</comment>
        <translation>das Löschen der Platte von %1</translation>
    </message>
    <message>
        <source>the full disk on %1</source>
        <comment>without …</comment>
        <translation>die volle Platte von %1</translation>
    </message>
    <message>
        <source>A leader takes no new entries during a transfer, so that its successor can catch up.</source>
        <translation>Während einer Übergabe nimmt ein Leader keine neuen Einträge an, damit sein Nachfolger aufholen kann.</translation>
    </message>
    <message>
        <source>Unless %1 takes over, %2 gives up the transfer in %3.</source>
        <translation>Übernimmt %1 nicht, gibt %2 die Übergabe in %3 auf.</translation>
    </message>
    <message>
        <source>%1 can count on no other voter, so it cannot commit new entries.</source>
        <translation>%1 kann auf keinen anderen Voter zählen und daher keine neuen Einträge committen.</translation>
    </message>
    <message>
        <source>%1 can count only on %2, too few for a majority.</source>
        <translation>%1 kann nur auf %2 zählen; das ist keine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 takes no writes while it transfers its leadership to %2.</source>
        <translation>%1 nimmt keine Schreibanfragen an, solange die Leader-Übergabe an %2 läuft.</translation>
    </message>
    <message>
        <source>%1 is campaigning and reaches a majority.</source>
        <translation>%1 kandidiert und erreicht eine Mehrheit.</translation>
    </message>
    <message>
        <source>%1 cannot win without reaching a majority.</source>
        <comment>one or more candidates</comment>
        <translation>Für %1 ist keine Mehrheit erreichbar und damit kein Sieg möglich.</translation>
    </message>
    <message>
        <source>Why is there no new leader?</source>
        <translation>Warum gibt es keinen neuen Leader?</translation>
    </message>
    <message>
        <source>How does %1 affect the cluster?</source>
        <comment>a fault, as after “without”</comment>
        <translation>Was ändert sich durch %1?</translation>
    </message>
    <message>
        <source>Why does %1 reject writes?</source>
        <translation>Warum lehnt %1 Schreibanfragen ab?</translation>
    </message>
    <message>
        <source>the cluster has a working leader</source>
        <translation>hat der Cluster einen arbeitsfähigen Leader</translation>
    </message>
    <message>
        <source>the entry gets committed</source>
        <translation>wird der Eintrag committet</translation>
    </message>
    <message>
        <source>the request gets its reply</source>
        <translation>wird die Anfrage beantwortet</translation>
    </message>
    <message>
        <source>%1 did not win term %2.</source>
        <translation>%1 hat die Wahl für Term %2 nicht gewonnen.</translation>
    </message>
</context>
</TS>
