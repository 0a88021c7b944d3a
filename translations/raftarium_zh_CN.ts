<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Cluster</name>
    <message>
        <source>There is no node %1 in this cluster.</source>
        <translation>此集群中没有节点 %1。</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 已宕机。</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 已暂停。</translation>
    </message>
    <message>
        <source>%1 is not paused.</source>
        <translation>%1 没有暂停。</translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>没有节点在运行。</translation>
    </message>
    <message>
        <source>There is no link from %1 to itself.</source>
        <translation>%1 到自身没有链路。</translation>
    </message>
    <message>
        <source>There is nothing to append.</source>
        <translation>没有可追加的内容。</translation>
    </message>
    <message>
        <source>That packet is not held.</source>
        <translation>该数据包没有被暂扣。</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Event %1 (%2): recorded %3, replayed %4</source>
        <translation>事件 %1（%2）：记录为 %3，重放为 %4</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>The recording ends before event %1.</source>
        <translation>运行记录在事件 %1 之前结束。</translation>
    </message>
    <message>
        <source>%1 is already running.</source>
        <translation>%1 已在运行。</translation>
    </message>
    <message>
        <source>A node named %1 already exists.</source>
        <translation>已存在名为 %1 的节点。</translation>
    </message>
    <message>
        <source>%1 is still starting.</source>
        <translation>%1 仍在启动。</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>当前没有领导者。</translation>
    </message>
    <message>
        <source>The leader, %1, is not transferring leadership.</source>
        <translation>领导者 %1 并未在转移领导权。</translation>
    </message>
    <message>
        <source>%1 has no leader to forget.</source>
        <translation>%1 没有可忘记的领导者。</translation>
    </message>
    <message>
        <source>%1 has applied no new entries, so there is nothing to snapshot.</source>
        <translation>%1 没有应用新条目，无需创建快照。</translation>
    </message>
    <message>
        <source>“Minority” and “majority” can only be chosen during a partition.</source>
        <translation>只有在分区期间才能选择“少数派”和“多数派”。</translation>
    </message>
    <message>
        <source>No node matches “%1” right now.</source>
        <translation>当前没有与“%1”匹配的节点。</translation>
    </message>
    <message>
        <source>“%1” matches several nodes, but this command takes only one.</source>
        <translation>“%1”匹配多个节点，但此命令只接受一个。</translation>
    </message>
    <message>
        <source>There is no timer or limit named “%1”.</source>
        <translation>没有名为“%1”的定时器或上限。</translation>
    </message>
    <message>
        <source>A number of rounds (“times”) also needs a repeat interval (“every”).</source>
        <translation>指定轮数（“times”）时还需指定重复间隔（“every”）。</translation>
    </message>
    <message>
        <source>The repeat interval must be between 1 ms and one hour.</source>
        <translation>重复间隔必须在 1 ms 到一小时之间。</translation>
    </message>
    <message>
        <source>A repeating fault needs a duration (“for”) that is shorter than its interval (“every”).</source>
        <translation>重复故障的持续时间（“for”）必须短于其间隔（“every”）。</translation>
    </message>
    <message>
        <source>Fault %1 is not active.</source>
        <translation>故障 %1 当前未生效。</translation>
    </message>
    <message>
        <source>Use the command “kill” or “pause-node”, or give this fault a duration.</source>
        <translation>请使用“kill”或“pause-node”命令，或为此故障指定持续时间。</translation>
    </message>
    <message>
        <source>A probability must be between 0% and 100%.</source>
        <translation>概率必须在 0% 到 100% 之间。</translation>
    </message>
    <message>
        <source>That packet is no longer in flight.</source>
        <translation>该数据包已不在传输中。</translation>
    </message>
    <message>
        <source>That packet is too old. Only recent packets can be sent again.</source>
        <translation>该数据包太旧，只能重发最近的数据包。</translation>
    </message>
    <message>
        <source>A packet can be overtaken by 1 to %1 packets, and must wait between 1 µs and one hour.</source>
        <translation>一个数据包可被 1 到 %1 个数据包超越，等待时间必须在 1 µs 到一小时之间。</translation>
    </message>
    <message>
        <source>Client “%1” has too many commands waiting for its session to open.</source>
        <translation>客户端“%1”有太多命令在等待会话打开。</translation>
    </message>
    <message>
        <source>A request can be retried at most %1 times.</source>
        <translation>一个请求最多可重试 %1 次。</translation>
    </message>
    <message>
        <source>Client “%1” has no request %2 to retry.</source>
        <translation>客户端“%1”没有可重试的请求 %2。</translation>
    </message>
    <message>
        <source>A stream can send between 0 and 100,000 entries per second.</source>
        <translation>请求流每秒可发送 0 到 100,000 个条目。</translation>
    </message>
    <message>
        <source>The rate must be between %1 and %2.</source>
        <translation>速率必须在 %1 到 %2 之间。</translation>
    </message>
    <message>
        <source>Client “%1” is not waiting for a reply to request %2.</source>
        <translation>客户端“%1”并未在等待请求 %2 的响应。</translation>
    </message>
    <message>
        <source>An election timeout must be between 1 µs and one hour.</source>
        <translation>选举超时必须在 1 µs 到一小时之间。</translation>
    </message>
    <message>
        <source>The duration must be between 1 µs and one hour.</source>
        <translation>持续时间必须在 1 µs 到一小时之间。</translation>
    </message>
    <message>
        <source>A clock rate must be between 50% and 200%.</source>
        <translation>时钟速率必须在 50% 到 200% 之间。</translation>
    </message>
    <message>
        <source>A disk must be rolled back by at least one write.</source>
        <translation>磁盘至少要回滚一次写入。</translation>
    </message>
    <message>
        <source>Only the last %1 writes of this disk can be rolled back.</source>
        <translation>此磁盘只能回滚最近 %1 次写入。</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database never writes part of a transaction.</source>
        <translation>仅限实验室：真实数据库不会只写入事务的一部分。</translation>
    </message>
    <message>
        <source>Only in the Lab: a real disk cannot be made to lose durable writes.</source>
        <translation>仅限实验室：无法让真实磁盘丢失已持久化的写入。</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database does not keep its earlier states.</source>
        <translation>仅限实验室：真实数据库不保留先前的状态。</translation>
    </message>
    <message>
        <source>Only in the Lab: a real database could not be repaired afterward.</source>
        <translation>仅限实验室：真实数据库事后无法修复。</translation>
    </message>
    <message>
        <source>%1 is not a loopback address, so listening on it requires a key.</source>
        <translation>%1 不是环回地址，监听它需要密钥。</translation>
    </message>
    <message>
        <source>Packets cannot be sent to %1. Use one of this machine&apos;s own addresses.</source>
        <translation>无法向 %1 发送数据包。请使用本机的地址。</translation>
    </message>
    <message>
        <source>A cluster must have between 1 and %1 nodes.</source>
        <translation>集群必须有 1 到 %1 个节点。</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout, which must not exceed the maximum. Timers and flow control limits must be greater than 0.</source>
        <translation>心跳间隔必须短于最小选举超时，后者不得超过最大选举超时。定时器和流量控制上限必须大于 0。</translation>
    </message>
    <message>
        <source>This cluster keeps its disks in memory, so it cannot be saved.</source>
        <translation>此集群的磁盘位于内存中，无法保存。</translation>
    </message>
    <message>
        <source>The disk of %1 lists %2 as a member, but there is no node %2 in this cluster.</source>
        <translation>%1 的磁盘将 %2 列为成员，但此集群中没有节点 %2。</translation>
    </message>
    <message>
        <source>This run was recorded by another program. Only Raftarium&apos;s own runs can be replayed.</source>
        <translation>此运行由其他程序记录。只能重放 Raftarium 自己的运行。</translation>
    </message>
    <message>
        <source>The recording turns off the rule “%1”, which this version does not know.</source>
        <translation>运行记录关闭了规则“%1”，但此版本不支持该规则。</translation>
    </message>
    <message>
        <source>The recording was made by an older version and does not contain the commands that were given.</source>
        <translation>运行记录由旧版本生成，不包含当时下达的命令。</translation>
    </message>
    <message>
        <source>The replay is stuck: the cluster produces no more events.</source>
        <translation>重放停滞：集群不再产生事件。</translation>
    </message>
    <message>
        <source>%1 started with a snapshot up to entry %2 that was too large to record.</source>
        <translation>%1 启动时带有截至条目 %2 的快照，该快照过大，未能记录。</translation>
    </message>
    <message>
        <source>%1 started with entries on its disk that are not in the recording.</source>
        <translation>%1 启动时磁盘上已有条目，但运行记录中没有这些条目。</translation>
    </message>
    <message>
        <source>%1 started with a different disk, whose contents are not in the recording.</source>
        <translation>%1 启动时使用了另一块磁盘，运行记录中没有其内容。</translation>
    </message>
    <message>
        <source>Force recovery is not needed: a majority of the voters still have their disks.</source>
        <translation>无需强制恢复：过半投票成员的磁盘仍在。</translation>
    </message>
    <message>
        <source>Force recovery needs a majority of the voters running. Restart them first.</source>
        <translation>强制恢复需要过半投票成员在运行。请先重启它们。</translation>
    </message>
    <message>
        <source>The probability that a burst starts must be greater than 0%.</source>
        <translation>突发丢包的开始概率必须大于 0%。</translation>
    </message>
    <message>
        <source>A rate limit must be between 1 and %1 packets per second.</source>
        <translation>限速必须在每秒 1 到 %1 个数据包之间。</translation>
    </message>
    <message>
        <source>The burst size must be between 1 and %1 packets.</source>
        <translation>突发容量必须在 1 到 %1 个数据包之间。</translation>
    </message>
    <message>
        <source>The queue length must be between 0 and %1 packets.</source>
        <translation>队列长度必须在 0 到 %1 个数据包之间。</translation>
    </message>
    <message>
        <source>“%1” is not a message type: expected one of %2.</source>
        <translation>“%1”不是消息类型：应为 %2 之一。</translation>
    </message>
    <message>
        <source>The packet rule would end before it begins.</source>
        <translation>数据包规则的结束时间早于开始时间。</translation>
    </message>
    <message>
        <source>The delay of a packet rule must be greater than 0.</source>
        <translation>数据包规则的延迟必须大于 0。</translation>
    </message>
    <message>
        <source>A packet rule can make between 1 and %1 duplicates.</source>
        <translation>数据包规则可生成 1 到 %1 个重复包。</translation>
    </message>
    <message>
        <source>A delay must be between 0 and one hour.</source>
        <translation>延迟必须在 0 到一小时之间。</translation>
    </message>
    <message>
        <source>A packet can be overtaken by 1 to %1 packets.</source>
        <translation>一个数据包可被 1 到 %1 个数据包超越。</translation>
    </message>
    <message>
        <source>The maximum wait of a reordered packet must be greater than 0.</source>
        <translation>乱序数据包的最长等待时间必须大于 0。</translation>
    </message>
    <message>
        <source>Your program acted differently at event %1 when it ran again, so this run does not repeat. It may read files, or range over a map whose keys are pointers.</source>
        <translation>再次运行时，你的程序在事件 %1 处表现不同，因此这次运行无法重现。它可能读取了文件，或遍历了以指针为键的 map。</translation>
    </message>
    <message>
        <source>This cluster needs %1 open files, but the limit is %2. Raise it with ulimit -n, start fewer nodes, or use the Lab.</source>
        <translation>此集群需要打开 %1 个文件，但上限是 %2。请用 ulimit -n 提高上限、减少节点数，或使用实验室。</translation>
    </message>
    <message>
        <source>That packet has already left its link, so it can only be dropped.</source>
        <translation>该数据包已离开链路，只能将其丢弃。</translation>
    </message>
</context>
<context>
    <name>RaftNode</name>
    <message>
        <source>The node&apos;s own id must be among the members.</source>
        <translation>节点自身的 ID 必须在成员之中。</translation>
    </message>
    <message>
        <source>The cookie must be below 2^53.</source>
        <translation>cookie 必须小于 2^53。</translation>
    </message>
    <message>
        <source>Two members have the same address.</source>
        <translation>有两个成员的地址相同。</translation>
    </message>
    <message>
        <source>The cluster name must have 1 to 40 printable characters and no spaces.</source>
        <translation>集群名称必须由 1 到 40 个可打印字符组成，且不含空格。</translation>
    </message>
    <message>
        <source>The timeouts must satisfy: heartbeat interval &lt; minimum election timeout &lt;= maximum election timeout.</source>
        <translation>超时必须满足：心跳间隔 &lt; 最小选举超时 &lt;= 最大选举超时。</translation>
    </message>
    <message>
        <source>A key is required unless all addresses are loopback addresses.</source>
        <translation>除非所有地址都是环回地址，否则必须提供密钥。</translation>
    </message>
    <message>
        <source>The datagram size must be between 1,024 and 65,507 bytes.</source>
        <translation>数据报大小必须在 1,024 到 65,507 字节之间。</translation>
    </message>
    <message>
        <source>%1 has no IP address. Use UdpAddress::resolve() for a host name.</source>
        <translation>%1 没有 IP 地址。主机名请用 UdpAddress::resolve() 解析。</translation>
    </message>
    <message>
        <source>%1 cannot reach %2. Give all members IPv4 addresses, or all IPv6 addresses.</source>
        <translation>%1 无法连接 %2。所有成员须统一使用 IPv4 地址或 IPv6 地址。</translation>
    </message>
    <message>
        <source>%1 Start the node with its original options. To change the members, add or remove them in the running cluster.</source>
        <translation>%1请用原来的选项启动节点。如需变更成员，请在运行中的集群里添加或移除。</translation>
    </message>
    <message>
        <source>The node&apos;s file is from a cluster with other founders than %1.</source>
        <translation>节点的文件来自另一个集群，其初始成员不是 %1。</translation>
    </message>
    <message>
        <source>The node&apos;s file was made to join a cluster, but the options make it a founder.</source>
        <translation>节点的文件是为加入集群而创建的，但选项把它设为初始成员。</translation>
    </message>
    <message>
        <source>The node&apos;s file names the founders %1, but the options name %2.</source>
        <translation>节点的文件记录的初始成员是 %1，选项中却是 %2。</translation>
    </message>
    <message>
        <source>Start it with lostFile then, or acknowledged entries can be lost.</source>
        <translation>届时请用 lostFile 启动它，否则已确认的条目可能丢失。</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 (%2: %3).</source>
        <translation>已拒绝来自 %1 的数据报（%2：%3）。</translation>
    </message>
    <message>
        <source>Give all members the same key.</source>
        <translation>请让所有成员使用同一个密钥。</translation>
    </message>
    <message>
        <source>The sender has this node&apos;s address for another member.</source>
        <translation>发送方把本节点的地址配置给了另一个成员。</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 at %2, because this node knows %1 at %3.</source>
        <translation>已拒绝 %1 从 %2 发来的数据报，因为本节点记录的 %1 的地址是 %3。</translation>
    </message>
    <message>
        <source>Rejected a datagram from %1 at %2, because it is not a member yet, or was removed.</source>
        <translation>已拒绝 %1 从 %2 发来的数据报，因为它还不是成员，或已被移除。</translation>
    </message>
    <message>
        <source>Rejected %1 at %2, because its file belongs to another cluster than this node&apos;s.</source>
        <translation>已拒绝位于 %2 的 %1，因为它的文件与本节点的文件不属于同一个集群。</translation>
    </message>
    <message>
        <source>Rejected %1 at %2, because it was started with other founders than this node.</source>
        <translation>已拒绝位于 %2 的 %1，因为它启动时指定的初始成员与本节点不同。</translation>
    </message>
    <message>
        <source>%1 has another file than before. It is ignored until it begins to recover.</source>
        <translation>%1 的文件与之前不同。在它开始恢复之前，本节点会忽略它。</translation>
    </message>
    <message>
        <source>%1 has a newer log and a new address, %2. This node answers it there.</source>
        <translation>%1 的日志更新，且地址已变为 %2。本节点改向该地址回复。</translation>
    </message>
    <message>
        <source>%1 does not answer at %2. It may be down or cut off, have another address or key, or not know this node as a member.</source>
        <translation>%1 在 %2 没有响应。它可能已宕机或被隔离，也可能地址或密钥不同，或不认为本节点是成员。</translation>
    </message>
    <message>
        <source>%1 answers again.</source>
        <translation>%1 恢复了响应。</translation>
    </message>
    <message>
        <source>%1 knows this node with another file. This node recovers, and has no vote until then.</source>
        <translation>%1 记录的本节点文件与现在的不同。本节点开始恢复，完成前没有投票权。</translation>
    </message>
    <message>
        <source>%1 knows a later state of this node, so its file is an older copy. This node recovers, and has no vote until then.</source>
        <translation>%1 见过本节点更晚的状态，因此本节点的文件是旧副本。本节点开始恢复，完成前没有投票权。</translation>
    </message>
    <message>
        <source>This node has caught up and is no longer recovering.</source>
        <translation>本节点已追上日志，恢复完成。</translation>
    </message>
    <message>
        <source>The state machine or a callback has blocked this node for more than %1 ms. The other members now treat it as down.</source>
        <translation>状态机或回调已阻塞本节点超过 %1 ms。其他成员现在将其视为宕机。</translation>
    </message>
    <message>
        <source>This node is no longer blocked.</source>
        <translation>本节点已不再阻塞。</translation>
    </message>
    <message>
        <source>This node has stopped. %1</source>
        <translation>本节点已停止。%1</translation>
    </message>
    <message>
        <source>maxStall must not be negative.</source>
        <translation>maxStall 不能为负。</translation>
    </message>
    <message>
        <source>Forced recovery with this node&apos;s log, which ends at index %1 in term %2. If this node is elected, entries that only other nodes have are lost.</source>
        <translation>正在用本节点的日志强制恢复，该日志止于任期 %2 的索引 %1。如果本节点当选，只有其他节点才有的条目将会丢失。</translation>
    </message>
    <message>
        <source>This node cannot force a recovery, because it has not joined a cluster yet.</source>
        <translation>本节点尚未加入集群，无法强制恢复。</translation>
    </message>
    <message>
        <source>This node has been removed from the cluster. Stop it.</source>
        <translation>本节点已被移出集群。请停止它。</translation>
    </message>
    <message>
        <source>If %1 has moved, restart every member with movedMembers %1=%2.</source>
        <translation>如果 %1 已更换地址，请用 movedMembers %1=%2 重启所有成员。</translation>
    </message>
    <message>
        <source>This node hears no leader. It runs at %1, but the members know it at %2.</source>
        <translation>本节点收不到领导者的消息。它运行在 %1，但其他成员记录的地址是 %2。</translation>
    </message>
    <message>
        <source>Rejected %1 at %2, because its log does not fit this node&apos;s. One of the two was left out of a forced recovery or a restore.</source>
        <translation>已拒绝位于 %2 的 %1，因为它的日志与本节点的不相容。两者之一没有参与某次强制恢复或备份还原。</translation>
    </message>
    <message>
        <source>This node recovers because of restoredFile, and has no vote until then. Leave that option out at the next start.</source>
        <translation>由于指定了 restoredFile，本节点开始恢复，完成前没有投票权。下次启动时请去掉该选项。</translation>
    </message>
    <message>
        <source>The option lostFile is ignored, because this node has a whole file. If that file is an older copy, stop the node now and start it with restoredFile.</source>
        <translation>本节点的文件完整，因此忽略 lostFile 选项。如果该文件是旧副本，请立即停止本节点，再用 restoredFile 启动它。</translation>
    </message>
    <message>
        <source>This node cannot recover, because it hears no leader.</source>
        <translation>本节点收不到领导者的消息，无法恢复。</translation>
    </message>
    <message>
        <source>First start these members if they still have their files, because they may hold the newest writes: %1.</source>
        <translation>如果下列成员的文件还在，请先启动它们，因为其中可能有最新的写入：%1。</translation>
    </message>
    <message>
        <source>The forced recovery waits until a majority of the voters is running. Start those that have lost their files with lostFile.</source>
        <translation>强制恢复要等到多数投票者运行后才会开始。请用 lostFile 启动丢失了文件的投票者。</translation>
    </message>
    <message>
        <source>forceRecovery is ignored, because the cluster has a leader.</source>
        <translation>集群已有领导者，因此忽略 forceRecovery。</translation>
    </message>
    <message>
        <source>The state machine or a callback took %1 ms for one step. Requests can time out meanwhile.</source>
        <translation>状态机或回调的一步耗时 %1 ms。在此期间请求可能超时。</translation>
    </message>
    <message>
        <source>This node&apos;s disk has finished no write for %1 ms. Until it does, the node cannot vote or acknowledge entries. Check the disk.</source>
        <translation>本节点的磁盘已有 %1 ms 未完成任何写入。写入完成前，本节点无法投票，也无法确认条目。请检查磁盘。</translation>
    </message>
    <message>
        <source>This node&apos;s disk writes again.</source>
        <translation>本节点的磁盘已恢复写入。</translation>
    </message>
    <message>
        <source>This node hands the leadership to %1, because its disk does not answer.</source>
        <translation>本节点的磁盘没有响应，因此将领导权转移给 %1。</translation>
    </message>
    <message>
        <source>This node hands the leadership to %1, because its state machine or a callback is too slow.</source>
        <translation>本节点的状态机或回调太慢，因此将领导权转移给 %1。</translation>
    </message>
    <message>
        <source>Do not delete this node&apos;s files, because they may be the only copy of their data.</source>
        <translation>请勿删除本节点的文件，它们可能是这些数据的唯一副本。</translation>
    </message>
    <message>
        <source>To go on with the data of %1, move this node&apos;s files to a safe place and start it with lostFile.</source>
        <translation>若要沿用 %1 的数据，请把本节点的文件移到安全的位置，再用 lostFile 启动它。</translation>
    </message>
    <message>
        <source>This node&apos;s file belongs to another cluster than the one that %1 leads.</source>
        <translation>本节点的文件不属于 %1 所领导的集群。</translation>
    </message>
    <message>
        <source>The cluster that %1 leads was restarted by a forced recovery, without this node&apos;s newest entries.</source>
        <translation>%1 所领导的集群已通过强制恢复重新启动，其中没有本节点最新的条目。</translation>
    </message>
    <message>
        <source>The cluster that %1 leads has gone on without this node&apos;s newest entries, as after a forced recovery or the restore of an older file.</source>
        <translation>%1 所领导的集群在缺少本节点最新条目的情况下继续运行，这通常是因为执行了强制恢复或还原了旧文件。</translation>
    </message>
    <message>
        <source>The leader %1 has another entry at index %2 than this node has committed, as after a forced recovery at a node with an older log.</source>
        <translation>领导者 %1 在索引 %2 处的条目与本节点已提交的不同，这通常是因为在日志较旧的节点上执行了强制恢复。</translation>
    </message>
    <message>
        <source>The cluster that %1 leads has other founders than this node&apos;s options name. Move the node&apos;s files to a safe place, and start it with the cluster&apos;s founders, or to join.</source>
        <translation>%1 所领导的集群的初始成员与本节点选项中的不同。请把本节点的文件移到安全的位置，再用该集群的初始成员启动它，或以加入方式启动。</translation>
    </message>
    <message>
        <source>The node has no file to back up.</source>
        <translation>该节点没有可备份的文件。</translation>
    </message>
    <message>
        <source>A backup cannot be made from a callback, because it waits for the node.</source>
        <translation>不能在回调中备份，因为备份需要等待节点。</translation>
    </message>
    <message>
        <source>No backup was made, because this node cannot confirm that it has the newest writes (%1). Try again, or stop the node and copy its files.</source>
        <translation>未生成备份，因为本节点无法确认自己已有最新的写入（%1）。请重试，或停止节点后复制它的文件。</translation>
    </message>
    <message>
        <source>Keep the old files in a safe place until the node has recovered.</source>
        <translation>在节点恢复完成之前，请把旧文件保存在安全的位置。</translation>
    </message>
    <message>
        <source>Leave forceRecovery out at the next start, because it could lose writes after a later failure.</source>
        <translation>下次启动时请去掉 forceRecovery，否则以后发生故障时可能丢失写入。</translation>
    </message>
    <message>
        <source>Warning: this node forces a recovery with an empty log, so the cluster begins without any data. If you meant to restore a backup, stop all nodes and check the backup&apos;s name and place.</source>
        <translation>警告：本节点正在用空日志强制恢复，集群将不含任何数据。如果本意是还原备份，请停止所有节点，并检查备份的名称和位置。</translation>
    </message>
    <message>
        <source>These members do not count, because their logs do not fit this node&apos;s: %1. To go on without their data, move their files to a safe place and start them with lostFile.</source>
        <translation>以下成员的日志与本节点的不相符，因此不计入：%1。若不再使用它们的数据，请把它们的文件移到安全的位置，再用 lostFile 启动它们。</translation>
    </message>
    <message>
        <source>This node gives up a forced recovery that has not finished, because %1 has a newer log or takes part in another one.</source>
        <translation>%1 的日志更新，或正在参与另一次强制恢复，因此本节点放弃尚未完成的强制恢复。</translation>
    </message>
    <message>
        <source>This node&apos;s file does not fit the cluster that %1 leads, and holds no data. Move the node&apos;s files away and start it with lostFile.</source>
        <translation>本节点的文件与 %1 领导的集群不相符，且不含数据。请移走本节点的文件，再用 lostFile 启动它。</translation>
    </message>
    <message>
        <source>its snapshot is of another state machine</source>
        <translation>其快照来自另一种状态机</translation>
    </message>
    <message>
        <source>its state is larger than 1 GiB</source>
        <translation>其状态大于 1 GiB</translation>
    </message>
    <message>
        <source>Rejected %1, because this node cannot prove that their two logs belong together. One of the two has been away for very many terms, or was left out of a restore.</source>
        <translation>已拒绝 %1，因为本节点无法证明双方的日志同属一段历史。其中一方已离开了非常多个任期，或在一次还原中被遗漏。</translation>
    </message>
    <message>
        <source>Move the files of %1 to a safe place, and start it with lostFile.</source>
        <translation>请把 %1 的文件移到安全的位置，再用 lostFile 启动它。</translation>
    </message>
    <message>
        <source>If most members have lost their files, stop all nodes and restore a new cluster from the file of %1, because no running member has a newer log.</source>
        <translation>如果多数成员丢失了文件，请停止所有节点，并从 %1 的文件还原出一个新集群，因为没有哪个运行中的成员有更新的日志。</translation>
    </message>
    <message>
        <source>If most members have lost their files, stop all nodes and restore a new cluster from the file with the newest log.</source>
        <translation>如果多数成员丢失了文件，请停止所有节点，并从日志最新的文件还原出一个新集群。</translation>
    </message>
    <message>
        <source>This node cannot recover, because it hears no member that has data. Start the other members, including those that were added later, or restore a new cluster from a backup.</source>
        <translation>本节点无法恢复，因为它联系不到任何有数据的成员。请启动其他成员（包括后来添加的成员），或从备份还原出一个新集群。</translation>
    </message>
    <message>
        <source>The forced recovery waits until all voters are running, because the previous start had forceRecovery too. If a voter is gone for good, stop all nodes, and restore a new cluster from the file with the newest log.</source>
        <translation>强制恢复会等到所有投票成员都在运行，因为上一次启动也使用了 forceRecovery。如果某个投票成员已无法找回，请停止所有节点，并从日志最新的文件还原出一个新集群。</translation>
    </message>
    <message>
        <source>forceRecovery is refused, because %1 is running and has a newer log. Start all members that still have their files. If the cluster then finds no leader, stop all nodes, and restore a new cluster from the file of %1, or from this node&apos;s if you want to give up the newer writes.</source>
        <translation>forceRecovery 被拒绝，因为 %1 正在运行且日志更新。请启动所有仍有文件的成员。如果集群仍选不出领导者，请停止所有节点，并从 %1 的文件还原出一个新集群；若愿意放弃较新的写入，也可以用本节点的文件。</translation>
    </message>
    <message>
        <source>A request has waited %1 ms for the state machine or a callback. Requests can time out meanwhile.</source>
        <translation>有请求等待状态机或回调达 %1 ms。在此期间请求可能超时。</translation>
    </message>
    <message>
        <source>To go on with this node&apos;s data, stop all nodes, and restore a new cluster from this node&apos;s file.</source>
        <translation>若要沿用本节点的数据，请停止所有节点，并从本节点的文件还原出一个新集群。</translation>
    </message>
    <message>
        <source>A restore makes a cluster of one node. List only that node as a member, and do not let it join. Add the other members once it runs.</source>
        <translation>还原得到的集群只有一个节点。请只把该节点列为成员，并且不要让它以加入方式启动。等它运行后再添加其他成员。</translation>
    </message>
    <message>
        <source>A restore needs a file to write to.</source>
        <translation>还原需要指定要写入的文件。</translation>
    </message>
    <message>
        <source>Warning: the source of this restore is from a cluster named %1. Check that it ran the same state machine.</source>
        <translation>警告：本次还原的来源属于名为 %1 的集群。请确认它运行的是同一种状态机。</translation>
    </message>
    <message>
        <source>This node cannot recover, because its file names no other voter. If members were added later, start them. Otherwise stop this node, and restore a new cluster from its file.</source>
        <translation>本节点无法恢复，因为它的文件中没有其他投票成员。如果后来添加过成员，请启动它们；否则请停止本节点，并从它的文件还原出一个新集群。</translation>
    </message>
    <message>
        <source>The node&apos;s file is of a restored cluster, whose only founder is %1. List no other member in its options, and add the others once it runs.</source>
        <translation>该节点的文件属于一个还原出的集群，其唯一的初始成员是 %1。请不要在选项中列出其他成员，等它运行后再添加它们。</translation>
    </message>
    <message>
        <source>If no other member has the data, restore a new cluster from these files or from a backup instead.</source>
        <translation>如果其他成员都没有这些数据，请改从这些文件或备份还原出一个新集群。</translation>
    </message>
    <message>
        <source>Warning: the source of this restore may lack writes, because its -wal or .witness file is missing or damaged.</source>
        <translation>警告：本次还原的来源可能缺少部分写入，因为它的 -wal 或 .witness 文件缺失或已损坏。</translation>
    </message>
    <message>
        <source>There is no leader that this node accepts, and these running members have another history or belong to another cluster: %1. If they serve without this node, read their logs first. Otherwise start the remaining members. If that does not help, choose whose data to keep, stop all nodes, and restore a new cluster from the file of a node that has that data.</source>
        <translation>当前没有本节点认可的领导者，且以下运行中的成员有不同的历史或属于另一个集群：%1。如果它们在没有本节点的情况下仍能提供服务，请先查看它们输出的消息；否则请启动其余成员。如果仍无济于事，请决定保留哪一方的数据，停止所有节点，再从持有这些数据的节点的文件还原出一个新集群。</translation>
    </message>
    <message>
        <source>Members that were added later may hold newer writes too, and this node may not know them.</source>
        <translation>后来添加的成员也可能持有更新的写入，而本节点未必知道它们。</translation>
    </message>
</context>
<context>
    <name>Scenario</name>
    <message>
        <source>The end of the run.</source>
        <translation>运行结束。</translation>
    </message>
    <message>
        <source>Lab run with seed %1</source>
        <translation>种子为 %1 的实验室运行</translation>
    </message>
    <message>
        <source>the violation of the original run occurs</source>
        <translation>重现原运行中违反性质的情况</translation>
    </message>
    <message>
        <source>this run was recorded by another program, so its commands are unknown</source>
        <translation>此运行由其他程序记录，其命令未知</translation>
    </message>
    <message>
        <source>a scenario needs nodes named S1, S2 and so on, but this cluster uses other names</source>
        <translation>场景要求节点名为 S1、S2 等，但此集群使用了其他名称</translation>
    </message>
    <message>
        <source>the initial contents of the disks (the scenario starts with empty disks)</source>
        <translation>磁盘的初始内容（场景从空磁盘开始）</translation>
    </message>
    <message numerus="yes">
        <source>The original run ended here, with %n client entries committed.</source>
        <translation>
            <numerusform>原运行到此结束，共提交 %n 个客户端条目。</numerusform>
        </translation>
    </message>
    <message>
        <source>there is a leader</source>
        <translation>存在领导者</translation>
    </message>
    <message numerus="yes">
        <source>Repeats a run with %n nodes exactly.</source>
        <translation>
            <numerusform>精确重现一次包含 %n 个节点的运行。</numerusform>
        </translation>
    </message>
    <message>
        <source>Run of a live cluster</source>
        <translation>实时集群的运行</translation>
    </message>
    <message numerus="yes">
        <source>Repeats the commands of a run with %n nodes at their original times. Commands for the leader go to the current leader.</source>
        <translation>
            <numerusform>按原来的时间重复一次运行（%n 个节点）中的命令。针对领导者的命令会发给当时的领导者。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UdpPort</name>
    <message>
        <source>Cannot open a UDP socket at %1: %2.</source>
        <translation>无法在 %1 打开 UDP 套接字：%2。</translation>
    </message>
    <message>
        <source>“%1” is not an address. Write it as HOST:PORT.</source>
        <translation>“%1”不是地址。请写成 HOST:PORT。</translation>
    </message>
    <message>
        <source>Cannot find the address of the host “%1”.</source>
        <translation>找不到主机“%1”的地址。</translation>
    </message>
    <message>
        <source>The system dropped packets because it limits a socket&apos;s receive buffer to %1 KiB. To raise the limit, run: sudo sysctl -w net.core.rmem_max=%2</source>
        <translation>系统将套接字的接收缓冲区限制为 %1 KiB，因此丢弃了数据包。要提高上限，请运行：sudo sysctl -w net.core.rmem_max=%2</translation>
    </message>
</context>
<context>
    <name>Verb</name>
    <message>
        <source>Start election</source>
        <translation>发起选举</translation>
    </message>
    <message>
        <source>Start an election on %1</source>
        <translation>让 %1 发起选举</translation>
    </message>
    <message>
        <source>Makes the node&apos;s election timer expire now.</source>
        <translation>让节点的选举定时器立即超时。</translation>
    </message>
    <message>
        <source>Set next election timeout</source>
        <translation>设定下一次选举超时</translation>
    </message>
    <message>
        <source>Set the next election timeout of %1…</source>
        <translation>设定 %1 的下一次选举超时…</translation>
    </message>
    <message>
        <source>Restart all nodes</source>
        <translation>重启所有节点</translation>
    </message>
    <message>
        <source>Heal a fault</source>
        <translation>消除故障</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>Ends all faults, and restarts or resumes every member of the cluster.</source>
        <translation>结束所有故障，并让集群的每个成员重启或继续运行。</translation>
    </message>
    <message>
        <source>Control a packet</source>
        <translation>控制数据包</translation>
    </message>
    <message>
        <source>Resend a packet</source>
        <translation>重发数据包</translation>
    </message>
    <message>
        <source>Send a stream of writes</source>
        <translation>连续发送写请求</translation>
    </message>
    <message>
        <source>Send a write</source>
        <translation>发送写请求</translation>
    </message>
    <message>
        <source>Send a read</source>
        <translation>发送读请求</translation>
    </message>
    <message>
        <source>Read log entries</source>
        <translation>读取日志条目</translation>
    </message>
    <message>
        <source>Set up a client</source>
        <translation>设置客户端</translation>
    </message>
    <message>
        <source>Retry a request</source>
        <translation>重试请求</translation>
    </message>
    <message>
        <source>Stop waiting for a reply</source>
        <translation>停止等待响应</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>Starts a new node with an empty log. Make it a voter or learner to add it to the configuration.</source>
        <translation>启动一个日志为空的新节点。将其设为投票成员或学习者即可加入配置。</translation>
    </message>
    <message>
        <source>Change membership</source>
        <translation>变更成员</translation>
    </message>
    <message>
        <source>Add or remove one voter</source>
        <translation>添加或移除一个投票成员</translation>
    </message>
    <message>
        <source>Cancel membership change</source>
        <translation>取消成员变更</translation>
    </message>
    <message>
        <source>You can cancel a change until the leader appends the new configuration.</source>
        <translation>在领导者追加新配置之前都可以取消变更。</translation>
    </message>
    <message>
        <source>Transfer leadership</source>
        <translation>转移领导权</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>将领导权转移给 %1</translation>
    </message>
    <message>
        <source>The leader brings the node up to date, then tells it to start an election.</source>
        <translation>领导者先补齐该节点的日志，再通知它发起选举。</translation>
    </message>
    <message>
        <source>Cancel leadership transfer</source>
        <translation>取消领导权转移</translation>
    </message>
    <message>
        <source>The current leader remains the leader.</source>
        <translation>当前领导者继续留任。</translation>
    </message>
    <message>
        <source>Force recovery</source>
        <translation>强制恢复</translation>
    </message>
    <message>
        <source>Elects a leader after too many disks were lost. Committed entries may be lost.</source>
        <translation>在丢失过多磁盘后选出领导者。已提交的条目可能丢失。</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>创建快照</translation>
    </message>
    <message>
        <source>Take a snapshot on %1</source>
        <translation>在 %1 上创建快照</translation>
    </message>
    <message>
        <source>Saves the node&apos;s state machine and compacts its log.</source>
        <translation>保存节点的状态机并压缩其日志。</translation>
    </message>
    <message>
        <source>Forget the leader</source>
        <translation>忘记领导者</translation>
    </message>
    <message>
        <source>Make %1 forget the leader</source>
        <translation>让 %1 忘记领导者</translation>
    </message>
    <message>
        <source>The node can then vote for a candidate without waiting for an election timeout.</source>
        <translation>此后该节点无需等待选举超时即可投票给候选者。</translation>
    </message>
    <message>
        <source>Change timers and limits</source>
        <translation>更改定时器和限制</translation>
    </message>
    <message>
        <source>Turn a rule on or off</source>
        <translation>开启或关闭规则</translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation>添加备注</translation>
    </message>
    <message>
        <source>Set the speed</source>
        <translation>设置速度</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Cut link</source>
        <translation>切断链路</translation>
    </message>
    <message>
        <source>Drops every packet. A cut from S1 to S2 leaves the way back open.</source>
        <translation>丢弃所有数据包。切断 S1 到 S2 的链路不影响反方向。</translation>
    </message>
    <message>
        <source>Cut link, both ways</source>
        <translation>双向切断链路</translation>
    </message>
    <message>
        <source>Drops every packet between two nodes.</source>
        <translation>丢弃两个节点间的所有数据包。</translation>
    </message>
    <message>
        <source>First node</source>
        <translation>第一个节点</translation>
    </message>
    <message>
        <source>Second node</source>
        <translation>第二个节点</translation>
    </message>
    <message>
        <source>Flap link</source>
        <translation>使链路时断时续</translation>
    </message>
    <message>
        <source>Cuts and restores a link repeatedly. The default is “for 500ms every 1s”.</source>
        <translation>反复切断并恢复链路。默认为“for 500ms every 1s”。</translation>
    </message>
    <message>
        <source>Isolate node</source>
        <translation>隔离节点</translation>
    </message>
    <message>
        <source>Isolate %1</source>
        <translation>隔离 %1</translation>
    </message>
    <message>
        <source>Cuts all links to and from the node.</source>
        <translation>切断进出该节点的所有链路。</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Cut incoming links</source>
        <translation>切断入站链路</translation>
    </message>
    <message>
        <source>Cut links to %1</source>
        <translation>切断 %1 的入站链路</translation>
    </message>
    <message>
        <source>The node can send messages but receives none.</source>
        <translation>节点能发送消息，但收不到消息。</translation>
    </message>
    <message>
        <source>Cut outgoing links</source>
        <translation>切断出站链路</translation>
    </message>
    <message>
        <source>Cut links from %1</source>
        <translation>切断 %1 的出站链路</translation>
    </message>
    <message>
        <source>The node receives messages, but its own messages are dropped.</source>
        <translation>节点能收到消息，但发出的消息会被丢弃。</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Splits the nodes into groups that cannot reach each other.</source>
        <translation>将节点分成互不连通的几组。</translation>
    </message>
    <message>
        <source>Together with</source>
        <translation>同侧节点</translation>
    </message>
    <message>
        <source>Hold link</source>
        <translation>暂扣链路</translation>
    </message>
    <message>
        <source>Packets between two nodes wait until you release the link.</source>
        <translation>两个节点间的数据包会一直等待，直到你放行链路。</translation>
    </message>
    <message>
        <source>Set network delay</source>
        <translation>设置网络延迟</translation>
    </message>
    <message>
        <source>Replaces the usual delay of these links with a fixed delay and random jitter.</source>
        <translation>用固定延迟加随机抖动取代这些链路原有的延迟。</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>Distribution</source>
        <translation>分布</translation>
    </message>
    <message>
        <source>Set jitter</source>
        <translation>设置抖动</translation>
    </message>
    <message>
        <source>How much the delay varies from packet to packet.</source>
        <translation>各数据包延迟的波动幅度。</translation>
    </message>
    <message>
        <source>Add extra delay</source>
        <translation>增加额外延迟</translation>
    </message>
    <message>
        <source>Adds a fixed time to the current delay.</source>
        <translation>在当前延迟上增加固定时长。</translation>
    </message>
    <message>
        <source>Set packet loss</source>
        <translation>设置丢包率</translation>
    </message>
    <message>
        <source>Drops each packet independently with this probability.</source>
        <translation>以此概率独立丢弃每个数据包。</translation>
    </message>
    <message>
        <source>Probability</source>
        <translation>概率</translation>
    </message>
    <message>
        <source>Set burst loss</source>
        <translation>设置突发丢包</translation>
    </message>
    <message>
        <source>Drops packets in bursts. Each packet may start or end a burst (the Gilbert–Elliott model).</source>
        <translation>成串丢弃数据包。每个数据包都可能开始或结束一次突发（Gilbert–Elliott 模型）。</translation>
    </message>
    <message>
        <source>Burst start probability</source>
        <translation>突发开始概率</translation>
    </message>
    <message>
        <source>Burst end probability</source>
        <translation>突发结束概率</translation>
    </message>
    <message>
        <source>Loss in a burst</source>
        <translation>突发时丢包率</translation>
    </message>
    <message>
        <source>Duplicate packets</source>
        <translation>重复数据包</translation>
    </message>
    <message>
        <source>Duplicates each packet with this probability. A duplicate can be duplicated again.</source>
        <translation>以此概率重复每个数据包。重复包还可能再次重复。</translation>
    </message>
    <message>
        <source>Reorder packets</source>
        <translation>使数据包乱序</translation>
    </message>
    <message>
        <source>Delays some packets until later ones overtake them or the maximum wait is over.</source>
        <translation>延迟部分数据包，直到被后来的数据包超越或达到最长等待时间。</translation>
    </message>
    <message>
        <source>Overtaken by</source>
        <translation>超越包数</translation>
    </message>
    <message>
        <source>Maximum wait</source>
        <translation>最长等待</translation>
    </message>
    <message>
        <source>Corrupt packets</source>
        <translation>损坏数据包</translation>
    </message>
    <message>
        <source>Flips bits in packets. The receiver finds a wrong checksum and drops the packet.</source>
        <translation>翻转数据包中的比特。接收方发现校验和有误后将其丢弃。</translation>
    </message>
    <message>
        <source>Limit bandwidth</source>
        <translation>限制带宽</translation>
    </message>
    <message>
        <source>Queues the packets that exceed the rate, and drops them when the queue is full.</source>
        <translation>超出速率的数据包进入队列，队列满时则被丢弃。</translation>
    </message>
    <message>
        <source>Packets per second</source>
        <translation>每秒数据包数</translation>
    </message>
    <message>
        <source>Burst size</source>
        <translation>突发容量</translation>
    </message>
    <message>
        <source>Queue length</source>
        <translation>队列长度</translation>
    </message>
    <message>
        <source>Packet rule</source>
        <translation>数据包规则</translation>
    </message>
    <message>
        <source>Acts on matching packets, such as the next AppendEntries to S3. The first matching rule applies.</source>
        <translation>作用于匹配的数据包，例如发往 S3 的下一条 AppendEntries。以首条匹配的规则为准。</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Every nth packet</source>
        <translation>每 n 个包一次</translation>
    </message>
    <message>
        <source>Delay or maximum wait</source>
        <translation>延迟或最长等待</translation>
    </message>
    <message>
        <source>Duplicates or overtaking packets</source>
        <translation>重复或超越包数</translation>
    </message>
    <message>
        <source>Kill node</source>
        <translation>终止节点</translation>
    </message>
    <message>
        <source>Kill %1</source>
        <translation>终止 %1</translation>
    </message>
    <message>
        <source>Crashes the node. It loses its volatile state and keeps its disk.</source>
        <translation>使节点崩溃。它会丢失易失状态，但保留磁盘。</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>终止领导者</translation>
    </message>
    <message>
        <source>Restart node</source>
        <translation>重启节点</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Restarts a node that is down, using the state on its disk.</source>
        <translation>根据磁盘上的状态重启宕机的节点。</translation>
    </message>
    <message>
        <source>Pause node</source>
        <translation>暂停节点</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>Freezes the node. Incoming packets wait until it resumes.</source>
        <translation>冻结节点。收到的数据包会等到它继续运行后再处理。</translation>
    </message>
    <message>
        <source>Resume node</source>
        <translation>继续运行节点</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>继续运行 %1</translation>
    </message>
    <message>
        <source>The node continues and handles the packets that arrived during the pause.</source>
        <translation>节点继续运行，并处理暂停期间到达的数据包。</translation>
    </message>
    <message>
        <source>Crash point</source>
        <translation>崩溃点</translation>
    </message>
    <message>
        <source>The node crashes the next time it reaches this point.</source>
        <translation>节点下次执行到此处时崩溃。</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时机</translation>
    </message>
    <message>
        <source>Slow down node</source>
        <translation>减慢节点</translation>
    </message>
    <message>
        <source>Slow down %1</source>
        <translation>减慢 %1</translation>
    </message>
    <message>
        <source>Makes a node slow to handle each message and timer.</source>
        <translation>减慢节点处理每条消息和定时器的速度。</translation>
    </message>
    <message>
        <source>Time per input</source>
        <translation>每个输入耗时</translation>
    </message>
    <message>
        <source>Hold election timer</source>
        <translation>冻结选举定时器</translation>
    </message>
    <message>
        <source>Hold the election timer of %1</source>
        <translation>冻结 %1 的选举定时器</translation>
    </message>
    <message>
        <source>The timer does not expire until you heal the fault.</source>
        <translation>故障解除前，定时器不会超时。</translation>
    </message>
    <message>
        <source>Clock drift</source>
        <translation>时钟漂移</translation>
    </message>
    <message>
        <source>Runs a node&apos;s clock too fast or too slow.</source>
        <translation>使节点的时钟走得过快或过慢。</translation>
    </message>
    <message>
        <source>Clock rate</source>
        <translation>时钟速率</translation>
    </message>
    <message>
        <source>Speed up clock</source>
        <translation>加快时钟</translation>
    </message>
    <message>
        <source>Speed up the clock of %1</source>
        <translation>加快 %1 的时钟</translation>
    </message>
    <message>
        <source>Clock drift: the node&apos;s timers expire early.</source>
        <translation>时钟漂移：节点的定时器提前到期。</translation>
    </message>
    <message>
        <source>Slow down clock</source>
        <translation>减慢时钟</translation>
    </message>
    <message>
        <source>Slow down the clock of %1</source>
        <translation>减慢 %1 的时钟</translation>
    </message>
    <message>
        <source>Clock drift: the node&apos;s timers and its lease expire late.</source>
        <translation>时钟漂移：节点的定时器和租约延后到期。</translation>
    </message>
    <message>
        <source>Skew clock</source>
        <translation>偏移时钟</translation>
    </message>
    <message>
        <source>Skew the clock of %1</source>
        <translation>偏移 %1 的时钟</translation>
    </message>
    <message>
        <source>Offsets a node&apos;s wall clock, which Raft does not use.</source>
        <translation>偏移节点的墙上时钟。Raft 并不使用它。</translation>
    </message>
    <message>
        <source>Offset</source>
        <translation>偏移量</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>方向</translation>
    </message>
    <message>
        <source>Slow down disk</source>
        <translation>减慢磁盘</translation>
    </message>
    <message>
        <source>Slow down the disk of %1</source>
        <translation>减慢 %1 的磁盘</translation>
    </message>
    <message>
        <source>Makes every fsync take at least this long.</source>
        <translation>使每次 fsync 至少耗时这么久。</translation>
    </message>
    <message>
        <source>Time per write</source>
        <translation>每次写入耗时</translation>
    </message>
    <message>
        <source>Stall disk</source>
        <translation>使磁盘卡住</translation>
    </message>
    <message>
        <source>Stall the disk of %1</source>
        <translation>使 %1 的磁盘卡住</translation>
    </message>
    <message>
        <source>No write becomes durable until the fault ends.</source>
        <translation>故障结束前，任何写入都无法持久化。</translation>
    </message>
    <message>
        <source>Lose writes on crash</source>
        <translation>崩溃时丢失写入</translation>
    </message>
    <message>
        <source>Lose writes when %1 crashes</source>
        <translation>%1 崩溃时丢失写入</translation>
    </message>
    <message>
        <source>When the node is killed, it loses all writes that are not yet durable.</source>
        <translation>节点被终止时，会丢失所有尚未持久化的写入。</translation>
    </message>
    <message>
        <source>Torn write on crash</source>
        <translation>崩溃时部分写入</translation>
    </message>
    <message>
        <source>Torn write when %1 crashes</source>
        <translation>%1 崩溃时部分写入</translation>
    </message>
    <message>
        <source>When the node is killed, only part of its current write reaches the disk.</source>
        <translation>节点被终止时，当前写入只有一部分落盘。</translation>
    </message>
    <message>
        <source>Fill disk</source>
        <translation>填满磁盘</translation>
    </message>
    <message>
        <source>Fill the disk of %1</source>
        <translation>填满 %1 的磁盘</translation>
    </message>
    <message>
        <source>The next write fails because the disk is full, and the node stops.</source>
        <translation>下一次写入因磁盘已满而失败，节点随即停止。</translation>
    </message>
    <message>
        <source>Break disk</source>
        <translation>使磁盘出错</translation>
    </message>
    <message>
        <source>Break the disk of %1</source>
        <translation>使 %1 的磁盘出错</translation>
    </message>
    <message>
        <source>The next write fails with an I/O error, and the node stops.</source>
        <translation>下一次写入因 I/O 错误而失败，节点随即停止。</translation>
    </message>
    <message>
        <source>Corrupt disk</source>
        <translation>损坏磁盘数据</translation>
    </message>
    <message>
        <source>Corrupt the disk of %1</source>
        <translation>损坏 %1 的磁盘数据</translation>
    </message>
    <message>
        <source>The node detects the damage when it restarts, and stays down.</source>
        <translation>节点重启时会发现数据损坏，并保持宕机。</translation>
    </message>
    <message>
        <source>Make disk lie</source>
        <translation>使磁盘谎报</translation>
    </message>
    <message>
        <source>Make the disk of %1 lie</source>
        <translation>使 %1 的磁盘谎报</translation>
    </message>
    <message>
        <source>Reports writes as durable too early. Raft cannot tolerate this.</source>
        <translation>提前报告写入已持久化。Raft 无法容忍此故障。</translation>
    </message>
    <message>
        <source>Too early by</source>
        <translation>提前量</translation>
    </message>
    <message>
        <source>Roll back disk</source>
        <translation>回滚磁盘</translation>
    </message>
    <message>
        <source>Roll back the disk of %1</source>
        <translation>回滚 %1 的磁盘</translation>
    </message>
    <message>
        <source>Kills a node and undoes its last writes. Raft cannot tolerate this.</source>
        <translation>终止节点并撤销其最近的写入。Raft 无法容忍此故障。</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入次数</translation>
    </message>
    <message>
        <source>Wipe disk</source>
        <translation>清空磁盘</translation>
    </message>
    <message>
        <source>Wipe the disk of %1</source>
        <translation>清空 %1 的磁盘</translation>
    </message>
    <message>
        <source>Kills the node and erases its disk. After a restart, it cannot vote until it has recovered.</source>
        <translation>终止节点并清空其磁盘。重启后，它在完成恢复前不能投票。</translation>
    </message>
    <message>
        <source>The node uses your value from the next reset of its timer, until its term or role changes.</source>
        <translation>节点从下一次重置定时器起使用你指定的值，直到其任期或角色改变。</translation>
    </message>
    <message>
        <source>Elections by hand</source>
        <translation>手动选举</translation>
    </message>
    <message>
        <source>Stops all election timers, so that you choose which node starts an election, and when.</source>
        <translation>停止所有选举定时器，由你决定哪个节点在何时发起选举。</translation>
    </message>
</context>
<context>
    <name>app::BackgroundWork</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>app::BookmarkController</name>
    <message>
        <source>Bookmark %1</source>
        <translation>书签 %1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>who, what</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>Bookmark: %1</source>
        <translation>书签：%1</translation>
    </message>
    <message>
        <source>There is no later bookmark.</source>
        <translation>之后没有书签。</translation>
    </message>
    <message>
        <source>There is no earlier bookmark.</source>
        <translation>之前没有书签。</translation>
    </message>
    <message>
        <source>Go to bookmark</source>
        <translation>前往书签</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Rename bookmark</source>
        <translation>重命名书签</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>You add a bookmark</source>
        <translation>你添加书签</translation>
    </message>
    <message>
        <source>You delete a bookmark</source>
        <translation>你删除书签</translation>
    </message>
    <message>
        <source>You rename a bookmark</source>
        <translation>你重命名书签</translation>
    </message>
</context>
<context>
    <name>app::BranchController</name>
    <message>
        <source>There is no run yet.</source>
        <translation>还没有运行。</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>还没有发生任何事。</translation>
    </message>
    <message>
        <source>Another program&apos;s run cannot be forked, because its timers, disks and code are not recorded.</source>
        <translation>其他程序的运行无法分叉，因为未记录其定时器、磁盘和代码。</translation>
    </message>
    <message>
        <source>Stopped recording to %1.</source>
        <translation>已停止记录到 %1。</translation>
    </message>
    <message>
        <source>%1 starts at %2. The original branch is kept.</source>
        <comment>a branch, an instant</comment>
        <translation>%1 从 %2 开始。原分支已保留。</translation>
    </message>
    <message>
        <source>%1 starts at %2 in the Lab. The live cluster is paused and kept as the branch “%3”.</source>
        <comment>a branch, an instant, a branch</comment>
        <translation>%1 在实验室中从 %2 开始。实时集群已暂停，保留为分支“%3”。</translation>
    </message>
    <message>
        <source>%1 starts at %2 in the Lab. The recording is kept as the branch “%3”.</source>
        <comment>a branch, an instant, a branch</comment>
        <translation>%1 在实验室中从 %2 开始。运行记录保留为分支“%3”。</translation>
    </message>
    <message>
        <source>The playhead is in the past</source>
        <translation>播放位置处于过去</translation>
    </message>
    <message>
        <source>The picture shows an earlier point in the run. Apply this command to the cluster as it is now?</source>
        <translation>图中显示的是较早的时刻。要对现在的集群执行此命令吗？</translation>
    </message>
    <message>
        <source>You can also fork the run at the playhead and apply the command in the Lab. This pauses the live cluster.</source>
        <translation>也可以在播放位置分叉，并在实验室中执行此命令。这会暂停实时集群。</translation>
    </message>
    <message>
        <source>Apply now</source>
        <translation>立即执行</translation>
    </message>
    <message>
        <source>Apply in a fork</source>
        <translation>分叉后执行</translation>
    </message>
    <message>
        <source>Rename branch</source>
        <translation>重命名分支</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Delete the branch “%1”? This also closes the live cluster.</source>
        <translation>删除分支“%1”？这也会关闭实时集群。</translation>
    </message>
    <message>
        <source>Delete the branch “%1”?</source>
        <translation>删除分支“%1”？</translation>
    </message>
    <message>
        <source>Delete branch</source>
        <translation>删除分支</translation>
    </message>
    <message>
        <source>Show this branch</source>
        <translation>显示此分支</translation>
    </message>
    <message>
        <source>Compare with current branch</source>
        <translation>与当前分支比较</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>In the Lab</source>
        <translation>实验室中</translation>
    </message>
    <message>
        <source>The run on the right has one change (%1).</source>
        <comment>a difference</comment>
        <translation>右侧的运行有一处改动（%1）。</translation>
    </message>
    <message>
        <source>Your commands on individual packets are skipped, because that run has different packets.</source>
        <translation>由于数据包不同，其中省略了针对单个数据包的命令。</translation>
    </message>
    <message>
        <source>Compare with a recording</source>
        <translation>与运行记录比较</translation>
    </message>
    <message>
        <source>Recordings (*.raftlog *.raftlog.gz);;All files (*)</source>
        <translation>运行记录 (*.raftlog *.raftlog.gz);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Your Raft has its own rules and timers. Change its code, and run it again.</source>
        <translation>你的 Raft 有自己的规则和定时器。请修改代码后重新运行。</translation>
    </message>
    <message>
        <source>Both sides repeat your commands in the Lab, where other nodes may win the elections.</source>
        <translation>两侧都在实验室中重复你的命令，在那里赢得选举的可能是其他节点。</translation>
    </message>
    <message>
        <source>You rename a branch</source>
        <translation>你重命名分支</translation>
    </message>
    <message>
        <source>Your lesson is made from this branch. Show another branch, or close the editor first.</source>
        <translation>你的课程基于此分支。请先切换到其他分支，或关闭编辑器。</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
</context>
<context>
    <name>app::ClusterKeeper</name>
    <message>
        <source>There is nothing to record.</source>
        <translation>没有可记录的内容。</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>First run</source>
        <translation>首次运行</translation>
    </message>
</context>
<context>
    <name>app::Comparison</name>
    <message>
        <source>Moves the playhead to the first event that differs.</source>
        <translation>将播放位置移到第一个不同的事件。</translation>
    </message>
    <message>
        <source>No difference so far.</source>
        <translation>目前没有不同。</translation>
    </message>
    <message>
        <source>Different now: %1.</source>
        <translation>此刻不同：%1。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>who, what</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>at %1, %2</source>
        <comment>a later instant, what happens then</comment>
        <translation>于 %1：%2</translation>
    </message>
    <message>
        <source>no such event</source>
        <translation>无此事件</translation>
    </message>
    <message>
        <source>Go to difference</source>
        <translation>前往差异处</translation>
    </message>
    <message>
        <source>Swap the two branches</source>
        <translation>交换两个分支</translation>
    </message>
    <message>
        <source>Stop comparing</source>
        <translation>停止比较</translation>
    </message>
    <message>
        <source>Looking for the first difference…</source>
        <translation>正在查找首个差异…</translation>
    </message>
    <message>
        <source>The decisions are the same so far, but their timing differs from %1 on.</source>
        <translation>目前决策相同，但从 %1 起发生的时间不同。</translation>
    </message>
    <message>
        <source>The same so far. Only on the left: %1.</source>
        <comment>what has happened</comment>
        <translation>此前相同。仅左侧有：%1。</translation>
    </message>
    <message>
        <source>The same so far. Only on the right: %1.</source>
        <comment>what has happened</comment>
        <translation>此前相同。仅右侧有：%1。</translation>
    </message>
    <message>
        <source>The runs diverge at %1. Left: %2. Right: %3.</source>
        <comment>instant, what happens in one branch, in the other</comment>
        <translation>两次运行在 %1 出现分歧。左侧：%2。右侧：%3。</translation>
    </message>
    <message>
        <source>The states are the same now.</source>
        <translation>此刻状态相同。</translation>
    </message>
    <message>
        <source>Commands reach both sides</source>
        <translation>命令同时作用于两侧</translation>
    </message>
    <message>
        <source>Commands that acted differently</source>
        <translation>效果不同的命令</translation>
    </message>
    <message>
        <source>Outcomes</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Compares the figures of both runs up to the playhead.</source>
        <translation>比较两次运行到播放位置为止的各项数据。</translation>
    </message>
</context>
<context>
    <name>app::DockTabs</name>
    <message>
        <source>Detach %1</source>
        <translation>分离%1</translation>
    </message>
    <message>
        <source>Close %1</source>
        <translation>关闭%1</translation>
    </message>
</context>
<context>
    <name>app::Document</name>
    <message>
        <source>The run was not saved.</source>
        <translation>运行未保存。</translation>
    </message>
    <message>
        <source>Unsaved run</source>
        <translation>未保存的运行</translation>
    </message>
    <message>
        <source>Unsaved work</source>
        <translation>未保存的工作</translation>
    </message>
    <message>
        <source>Save this run?</source>
        <translation>要保存此运行吗？</translation>
    </message>
    <message>
        <source>Save the changes to “%1”?</source>
        <translation>要保存对“%1”的更改吗？</translation>
    </message>
    <message>
        <source>Otherwise, your unsaved texts, commands, branches and bookmarks will be lost.</source>
        <translation>否则，未保存的文本、命令、分支和书签将会丢失。</translation>
    </message>
    <message>
        <source>Otherwise, your unsaved commands, branches and bookmarks will be lost.</source>
        <translation>否则，未保存的命令、分支和书签将会丢失。</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Saved %1. To keep the other branches and the bookmarks too, choose File › Save as…</source>
        <translation>已保存 %1。如需同时保留其他分支和书签，请选择“文件 › 另存为…”。</translation>
    </message>
    <message>
        <source>Save run</source>
        <translation>保存运行</translation>
    </message>
    <message>
        <source>“%1” was changed outside this window. Replace it?</source>
        <translation>“%1”已在此窗口之外被修改。要替换它吗？</translation>
    </message>
    <message>
        <source>Saved runs (*.raftrun)</source>
        <translation>已保存的运行 (*.raftrun)</translation>
    </message>
    <message>
        <source>Saved the run to %1.</source>
        <translation>运行已保存到 %1。</translation>
    </message>
    <message>
        <source>Writing %1…</source>
        <translation>正在写入 %1…</translation>
    </message>
    <message>
        <source>Replaying the run…</source>
        <translation>正在重放运行…</translation>
    </message>
    <message>
        <source>this release does not know its kind</source>
        <translation>此版本不支持其类型</translation>
    </message>
    <message>
        <source>The run opens without its lesson: %1</source>
        <translation>运行已打开，但不含其课程：%1</translation>
    </message>
    <message>
        <source>This run was live, and continues in the Lab. Press Space to go on.</source>
        <translation>此运行原为实时运行，现在在实验室中继续。按空格键继续。</translation>
    </message>
    <message>
        <source>The run is paused where you left it. Press Space to go on.</source>
        <translation>运行暂停在上次离开的位置。按空格键继续。</translation>
    </message>
    <message>
        <source>A crash would lose this run, because its recovery copy cannot be written: %1</source>
        <translation>无法写入恢复副本，程序崩溃时此运行将会丢失：%1</translation>
    </message>
    <message>
        <source>Raftarium ended before your last run was saved. Reopen it?</source>
        <translation>Raftarium 在上一次运行保存之前就退出了。要重新打开它吗？</translation>
    </message>
    <message>
        <source>It is from %1.</source>
        <comment>a date and time</comment>
        <translation>其时间为 %1。</translation>
    </message>
    <message>
        <source>Reopen</source>
        <translation>重新打开</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>稍后</translation>
    </message>
    <message>
        <source>The runs that you changed were saved. File › Open recent lists them.</source>
        <translation>你改动过的运行已保存，可在“文件 › 最近打开”中找到。</translation>
    </message>
</context>
<context>
    <name>app::ExerciseCommands</name>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>From %1</source>
        <comment>a node</comment>
        <translation>从 %1 发出</translation>
    </message>
    <message>
        <source>Send “%1” to %2</source>
        <comment>a read, a node</comment>
        <translation>向 %2 发送“%1”</translation>
    </message>
</context>
<context>
    <name>app::ExercisePlayer</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>交作业…</translation>
    </message>
    <message>
        <source>Back to the editor</source>
        <translation>返回编辑器</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>%1 (at some point)</source>
        <comment>a part of a goal</comment>
        <translation>%1（某一时刻）</translation>
    </message>
    <message>
        <source>%1 (the whole time)</source>
        <comment>a part of a goal</comment>
        <translation>%1（全程）</translation>
    </message>
    <message>
        <source>This run is not part of the exercise. Return to your own branch, or start over.</source>
        <translation>这次运行不属于本练习。请返回你自己的分支，或重新开始。</translation>
    </message>
    <message>
        <source>This submission does not solve the exercise (%1).</source>
        <translation>这份作业未解出练习（%1）。</translation>
    </message>
    <message>
        <source>Solved at %1. %2</source>
        <comment>an instant, the takeaway</comment>
        <translation>已于 %1 解出。%2</translation>
    </message>
    <message>
        <source>The goal holds, but this run does not count: %1</source>
        <translation>目标已达成，但这次运行无效：%1</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>an exercise, a student</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>步数：%1</translation>
    </message>
    <message>
        <source>Moves left: %1 of %2</source>
        <translation>剩余步数：%1 / %2</translation>
    </message>
    <message>
        <source>No moves are left. Undo one first.</source>
        <translation>步数已用完。请先撤销一步。</translation>
    </message>
    <message>
        <source>This exercise does not allow timed faults.</source>
        <translation>本练习不允许定时故障。</translation>
    </message>
    <message>
        <source>Not allowed in this exercise.</source>
        <translation>本练习不允许此操作。</translation>
    </message>
    <message>
        <source>The exercise starts at %1. Move the playhead past that point first.</source>
        <translation>练习从 %1 开始。请先将播放位置移到该时刻之后。</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>学号</translation>
    </message>
    <message>
        <source>Enter your student ID or your name:</source>
        <translation>请输入学号或姓名：</translation>
    </message>
    <message>
        <source>The exercise is not solved (%1).</source>
        <translation>练习尚未解出（%1）。</translation>
    </message>
    <message>
        <source>You have not answered every question.</source>
        <translation>还有问题未作答。</translation>
    </message>
    <message>
        <source>Hand in anyway?</source>
        <translation>仍要交作业吗？</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>交作业</translation>
    </message>
    <message>
        <source>Submissions (*.json)</source>
        <translation>作业 (*.json)</translation>
    </message>
    <message>
        <source>Saved %1. Send this file to your lecturer.</source>
        <translation>已保存 %1。请将此文件发给老师。</translation>
    </message>
    <message>
        <source>The submission was not saved: %1</source>
        <translation>作业未保存：%1</translation>
    </message>
    <message>
        <source>This is the solution. Space plays and pauses it.</source>
        <translation>这是参考解法。按空格键播放或暂停。</translation>
    </message>
    <message>
        <source>Space runs and pauses the cluster. The toolbar has the commands that you may use.</source>
        <translation>按空格键运行或暂停集群。可用的命令在工具栏中。</translation>
    </message>
</context>
<context>
    <name>app::ExperimentsDialog</name>
    <message>
        <source>Experiments</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>Experiment</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Save picture…</source>
        <translation>保存图片…</translation>
    </message>
    <message>
        <source>Median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>Mean</source>
        <translation>平均值</translation>
    </message>
    <message numerus="yes">
        <source>%Ln run(s) each</source>
        <translation>
            <numerusform>每组 %Ln 次运行</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, seed %2</source>
        <comment>1,000 runs each</comment>
        <translation>%1，种子 %2</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 / %2 次运行</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a file, what is wrong in which line</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>The picture was not saved</source>
        <translation>图片未保存</translation>
    </message>
    <message>
        <source>Save picture</source>
        <translation>保存图片</translation>
    </message>
    <message>
        <source>Pictures (*.png)</source>
        <translation>图片 (*.png)</translation>
    </message>
    <message>
        <source>Runs per group</source>
        <translation>每组运行次数</translation>
    </message>
    <message>
        <source>Statistics</source>
        <translation>统计</translation>
    </message>
    <message>
        <source>Open results…</source>
        <translation>打开结果…</translation>
    </message>
    <message>
        <source>Save results…</source>
        <translation>保存结果…</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>Runs that reached the time limit without a result. They count as the largest values.</source>
        <translation>到达时限仍无结果的运行，按最大值计。</translation>
    </message>
    <message>
        <source>%1, seed %2, canceled</source>
        <comment>1,000 runs each</comment>
        <translation>%1，种子 %2，已取消</translation>
    </message>
    <message>
        <source>Partial results, seed %1</source>
        <translation>部分结果，种子 %1</translation>
    </message>
    <message>
        <source>Waiting for the first results…</source>
        <translation>正在等待首批结果…</translation>
    </message>
    <message>
        <source>No results yet. Press Run, or open a table written by “raftarium-cli experiment”.</source>
        <translation>暂无结果。请点击“运行”，或打开“raftarium-cli experiment”生成的表格。</translation>
    </message>
    <message>
        <source>The results could not be opened</source>
        <translation>无法打开结果</translation>
    </message>
    <message>
        <source>The results were not saved</source>
        <translation>结果未保存</translation>
    </message>
    <message>
        <source>There is not enough memory for this picture.</source>
        <translation>内存不足，无法生成此图片。</translation>
    </message>
    <message>
        <source>Open results</source>
        <translation>打开结果</translation>
    </message>
    <message>
        <source>Tables (*.csv);;All files (*)</source>
        <translation>表格 (*.csv);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Save results</source>
        <translation>保存结果</translation>
    </message>
    <message>
        <source>Tables (*.csv)</source>
        <translation>表格 (*.csv)</translation>
    </message>
</context>
<context>
    <name>app::Exporter</name>
    <message>
        <source>Cluster picture</source>
        <translation>集群图</translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Pictures (*.png)</source>
        <translation>图片 (*.png)</translation>
    </message>
    <message>
        <source>Documents (*.pdf)</source>
        <translation>文档 (*.pdf)</translation>
    </message>
    <message>
        <source>Export picture</source>
        <translation>导出图片</translation>
    </message>
    <message>
        <source>The picture was not exported</source>
        <translation>图片未导出</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>已保存到 %1。</translation>
    </message>
    <message>
        <source>Export transcript</source>
        <translation>导出文字记录</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文本 (*.txt)</translation>
    </message>
    <message>
        <source>The transcript was not exported</source>
        <translation>文字记录未导出</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>已关闭规则：%1</translation>
    </message>
    <message>
        <source>Wait until it is done, or cancel it.</source>
        <translation>请等待其完成，或取消它。</translation>
    </message>
    <message>
        <source>Vector graphics (*.svg)</source>
        <translation>矢量图 (*.svg)</translation>
    </message>
    <message>
        <source>Writing the transcript…</source>
        <translation>正在写入文字记录…</translation>
    </message>
    <message>
        <source>Saved the transcript to %1 (events: %2).</source>
        <translation>文字记录已保存到 %1（%2 个事件）。</translation>
    </message>
    <message>
        <source>Export as %1</source>
        <translation>导出为 %1</translation>
    </message>
    <message>
        <source>Exporting the run…</source>
        <translation>正在导出运行…</translation>
    </message>
    <message>
        <source>The run was not exported</source>
        <translation>运行未导出</translation>
    </message>
    <message>
        <source>Exported with a warning</source>
        <translation>已导出，但有警告</translation>
    </message>
    <message>
        <source>Another export is running</source>
        <translation>另一项导出正在进行</translation>
    </message>
    <message>
        <source>Animations (*.gif)</source>
        <translation>动画 (*.gif)</translation>
    </message>
    <message>
        <source>Videos (*.mp4)</source>
        <translation>视频 (*.mp4)</translation>
    </message>
    <message>
        <source>Videos (*.webm)</source>
        <translation>视频 (*.webm)</translation>
    </message>
    <message>
        <source>Export video</source>
        <translation>导出视频</translation>
    </message>
    <message>
        <source>Rendering the video…</source>
        <translation>正在渲染视频…</translation>
    </message>
    <message>
        <source>The export was canceled. Nothing was saved.</source>
        <translation>导出已取消，未保存任何内容。</translation>
    </message>
    <message>
        <source>Saved the video to %1.</source>
        <translation>视频已保存到 %1。</translation>
    </message>
    <message>
        <source>The video was not exported</source>
        <translation>视频未导出</translation>
    </message>
    <message>
        <source>Export web page</source>
        <translation>导出网页</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
</context>
<context>
    <name>app::FileOpener</name>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <translation>%1 不存在。</translation>
    </message>
    <message>
        <source>%1 holds a saved cluster. To start it, enter it under “Store disks in” in New cluster, or use --data.</source>
        <translation>%1 中有已保存的集群。要启动它，请在“新建集群”的“磁盘存放于”中填入该路径，或使用 --data。</translation>
    </message>
    <message>
        <source>Recordings, logs and lessons cannot be opened together.</source>
        <translation>运行记录、日志和课程不能一起打开。</translation>
    </message>
    <message>
        <source>These recordings are not all from members of one cluster. Open one run, or two to compare them.</source>
        <translation>这些运行记录并非都来自同一集群的成员。请打开一次运行，或打开两次运行进行比较。</translation>
    </message>
    <message>
        <source>Merging the members&apos; recordings…</source>
        <translation>正在合并各成员的运行记录…</translation>
    </message>
    <message>
        <source>All files (*);;Saved runs (*.raftrun);;Recordings (*.raftlog *.raftlog.gz);;Logs (*.log *.txt *.out);;Lessons, exercises and submissions (*.json)</source>
        <translation>所有文件 (*);;已保存的运行 (*.raftrun);;运行记录 (*.raftlog *.raftlog.gz);;日志 (*.log *.txt *.out);;课程、练习和作业 (*.json)</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
</context>
<context>
    <name>app::Forker</name>
    <message>
        <source>Fork</source>
        <translation>分叉</translation>
    </message>
    <message>
        <source>Replaying the run up to the playhead…</source>
        <translation>正在重放至播放位置…</translation>
    </message>
</context>
<context>
    <name>app::Languages</name>
    <message>
        <source>System default</source>
        <translation>跟随系统</translation>
    </message>
</context>
<context>
    <name>app::LessonController</name>
    <message>
        <source>No lesson is open.</source>
        <translation>没有打开的课程。</translation>
    </message>
    <message>
        <source>Close the lesson editor first.</source>
        <translation>请先关闭课程编辑器。</translation>
    </message>
    <message>
        <source>There is no run yet. Start a cluster or open a recording.</source>
        <translation>还没有运行。请启动集群或打开运行记录。</translation>
    </message>
    <message>
        <source>This is the students&apos; copy. Open the lecturer&apos;s copy to edit it.</source>
        <translation>这是学生版。如需编辑，请打开教师版。</translation>
    </message>
    <message>
        <source>The lesson editor is not open.</source>
        <translation>课程编辑器未打开。</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>新建课程</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Your commands were repeated in the Lab, so details of the run may differ.</source>
        <translation>你的命令已在实验室中重新执行，运行细节可能有所不同。</translation>
    </message>
    <message>
        <source>A scenario cannot express these commands, so they are left out:</source>
        <translation>场景无法表达以下命令，因此将其省略：</translation>
    </message>
    <message>
        <source>Replaying the run…</source>
        <translation>正在重放运行…</translation>
    </message>
    <message>
        <source>These files are left out of the course:</source>
        <translation>以下文件未纳入课程集：</translation>
    </message>
    <message>
        <source>Export web page</source>
        <translation>导出网页</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
    <message>
        <source>Writing the page…</source>
        <translation>正在写入网页…</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>The page was not saved: %1</source>
        <translation>网页未保存：%1</translation>
    </message>
    <message>
        <source>Reset progress</source>
        <translation>重置进度</translation>
    </message>
    <message>
        <source>No exercise is open.</source>
        <translation>未打开练习。</translation>
    </message>
    <message>
        <source>This copy has no solution.</source>
        <translation>此版本不含解法。</translation>
    </message>
    <message>
        <source>Back to the editor</source>
        <translation>返回编辑器</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>所有课程</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Open scenario</source>
        <translation>打开场景</translation>
    </message>
    <message>
        <source>Scenarios (*.json);;All files (*)</source>
        <translation>场景 (*.json);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Preparing “%1”…</source>
        <translation>正在准备“%1”…</translation>
    </message>
    <message>
        <source>This uses the student&apos;s copy of the exercise. To check against yours, open both files together.</source>
        <translation>当前使用的是学生那份练习。要依据你的版本检查，请同时打开两个文件。</translation>
    </message>
    <message>
        <source>Open course</source>
        <translation>打开课程集</translation>
    </message>
    <message>
        <source>This course cannot be opened: %1</source>
        <translation>无法打开此课程集：%1</translation>
    </message>
    <message numerus="yes">
        <source>… and %n more.</source>
        <translation>
            <numerusform>……还有 %n 项。</numerusform>
        </translation>
    </message>
    <message>
        <source>Mark all lessons and exercises as not completed, and discard your attempts?</source>
        <translation>将所有课程和练习标记为未完成，并丢弃你的尝试？</translation>
    </message>
    <message>
        <source>Next variant</source>
        <translation>下一个变体</translation>
    </message>
    <message>
        <source>Saved %1. The page only plays; for commands and exercises, build Raftarium with ./run --web.</source>
        <translation>已保存 %1。该网页只能播放；如需命令和练习，请用 ./run --web 构建 Raftarium。</translation>
    </message>
    <message>
        <source>See it on our nodes</source>
        <translation>用内置节点演示</translation>
    </message>
    <message>
        <source>Standard</source>
        <comment>the default variant of a lesson</comment>
        <translation>标准</translation>
    </message>
    <message>
        <source>You continue where you stopped. To begin again, click Start over.</source>
        <translation>你将从上次停下的地方继续。要重新开始，请点击“重新开始”。</translation>
    </message>
    <message>
        <source>Other logs</source>
        <translation>换一组日志</translation>
    </message>
    <message>
        <source>Back to the question</source>
        <translation>回到问题</translation>
    </message>
    <message>
        <source>Edit the logs</source>
        <translation>编辑日志</translation>
    </message>
    <message>
        <source>There is no run yet.</source>
        <translation>还没有任何运行。</translation>
    </message>
    <message>
        <source>Return to the lesson</source>
        <translation>返回课程</translation>
    </message>
</context>
<context>
    <name>app::LessonEditor</name>
    <message>
        <source>Add caption…</source>
        <translation>添加解说…</translation>
    </message>
    <message>
        <source>Add question…</source>
        <translation>添加问题…</translation>
    </message>
    <message>
        <source>Student starts here</source>
        <translation>学生从这里开始</translation>
    </message>
    <message>
        <source>Goal…</source>
        <translation>目标…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>编辑…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Details…</source>
        <translation>详情…</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save students&apos; copy…</source>
        <translation>保存学生版…</translation>
    </message>
    <message>
        <source>Lesson editor</source>
        <translation>课程编辑器</translation>
    </message>
    <message>
        <source>Captions and questions</source>
        <translation>解说和问题</translation>
    </message>
    <message>
        <source>Not saved, because it follows the start: %1</source>
        <translation>位于起点之后，不会保存：%1</translation>
    </message>
    <message>
        <source>The student starts here</source>
        <translation>学生从这里开始</translation>
    </message>
    <message>
        <source>Now solve the exercise yourself, then click Goal.</source>
        <translation>现在请自己解出练习，然后点击“目标”。</translation>
    </message>
    <message>
        <source>Goal: %1</source>
        <translation>目标：%1</translation>
    </message>
    <message>
        <source>Run the cluster with Space, give commands, and add captions at the playhead.</source>
        <translation>按空格键运行集群，下达命令，并在播放位置添加解说。</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>新建课程</translation>
    </message>
    <message>
        <source>Captions must come before the student starts. Move the playhead back, or add a hint under Goal.</source>
        <translation>解说必须位于学生的起点之前。请回退播放位置，或在“目标”中添加提示。</translation>
    </message>
    <message>
        <source>The exercise has no goal yet. Solve it yourself, then click Goal.</source>
        <translation>练习还没有目标。请先自己解出，然后点击“目标”。</translation>
    </message>
    <message>
        <source>The lesson does not fit in a scenario file: %1</source>
        <translation>此课程无法存为场景文件：%1</translation>
    </message>
    <message>
        <source>After your changes, the lesson is saved as one fixed run, without its variants and conditions. Choose a new name to keep the original.</source>
        <translation>更改后，课程将保存为一次固定的运行，不含变体和条件。如需保留原课程，请使用新名称。</translation>
    </message>
    <message>
        <source>Save lesson</source>
        <translation>保存课程</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>场景 (*.json)</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>The file was not saved: %1</source>
        <translation>文件未保存：%1</translation>
    </message>
    <message>
        <source>Save students&apos; copy</source>
        <translation>保存学生版</translation>
    </message>
    <message>
        <source>Saved %1, without the solution and the answers.</source>
        <translation>已保存 %1，不含解法和答案。</translation>
    </message>
    <message>
        <source>Saved %1. The solution works for %2 student IDs.</source>
        <translation>已保存 %1。该解法对 %2 个学号都有效。</translation>
    </message>
    <message>
        <source>Saved %1. The solution works.</source>
        <translation>已保存 %1。解法有效。</translation>
    </message>
    <message>
        <source>Checking the solution…</source>
        <translation>正在检查解法…</translation>
    </message>
    <message>
        <source>%1 is saved, but the exercise has problems:
%2</source>
        <translation>%1 已保存，但练习有问题：
%2</translation>
    </message>
    <message>
        <source>A lesson needs a run that started in the Lab. Choose File › Lessons › Edit lesson to return to yours.</source>
        <translation>课程需要在实验室中启动的运行。选择“文件 › 课程 › 编辑课程”可返回你的课程。</translation>
    </message>
    <message>
        <source>You edit a caption or question</source>
        <translation>你编辑解说或问题</translation>
    </message>
    <message>
        <source>You delete a part of the lesson</source>
        <translation>你删除课程的一部分</translation>
    </message>
    <message>
        <source>You add a question</source>
        <translation>你添加问题</translation>
    </message>
    <message>
        <source>You add a caption</source>
        <translation>你添加解说</translation>
    </message>
    <message>
        <source>You set where the student starts</source>
        <translation>你设置学生的起点</translation>
    </message>
    <message>
        <source>You edit the goal</source>
        <translation>你编辑目标</translation>
    </message>
    <message>
        <source>You edit the details</source>
        <translation>你编辑详细信息</translation>
    </message>
    <message>
        <source>Not saved, because the run has changed: %1</source>
        <translation>不会保存，因为运行已改变：%1</translation>
    </message>
    <message>
        <source>Saved %1, without a solution. Solve the exercise yourself, so that it can be checked.</source>
        <translation>已保存 %1，但没有解法。请自己解出练习，以便对它进行检查。</translation>
    </message>
    <message>
        <source>Captions that follow the student&apos;s start cannot be saved. Discard them?</source>
        <translation>学生起点之后的解说无法保存。要丢弃它们吗？</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>丢弃</translation>
    </message>
</context>
<context>
    <name>app::LessonForms</name>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Answer %1</source>
        <translation>答案 %1</translation>
    </message>
    <message>
        <source>Feedback (optional)</source>
        <translation>反馈（可选）</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>解析</translation>
    </message>
    <message>
        <source>Shown with the correct answer (optional)</source>
        <translation>随正确答案显示（可选）</translation>
    </message>
    <message>
        <source>At the end</source>
        <translation>结束时</translation>
    </message>
    <message>
        <source>At some point</source>
        <translation>某一时刻</translation>
    </message>
    <message>
        <source>The whole time</source>
        <translation>全程</translation>
    </message>
    <message>
        <source>When it must hold</source>
        <translation>须成立的时间</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>解说</translation>
    </message>
    <message>
        <source>What is on the screen at this point</source>
        <translation>此刻屏幕上的情形</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Shown in smaller type (optional)</source>
        <translation>以小字显示（可选）</translation>
    </message>
    <message>
        <source>Enter a caption.</source>
        <translation>请输入解说。</translation>
    </message>
    <message>
        <source>Enter the question and at least two answers.</source>
        <translation>请输入问题和至少两个答案。</translation>
    </message>
    <message>
        <source>Mark the correct answer.</source>
        <translation>请标出正确答案。</translation>
    </message>
    <message>
        <source>Lesson details</source>
        <translation>课程详情</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>描述</translation>
    </message>
    <message>
        <source>The topic of a lesson, or the task of an exercise</source>
        <translation>课程的主题或练习的任务</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>要点</translation>
    </message>
    <message>
        <source>Shown at the end (optional)</source>
        <translation>在结束时显示（可选）</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Enter a title.</source>
        <translation>请输入标题。</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Check the facts that the student must bring about. You can reword them.</source>
        <translation>勾选学生必须达成的条件。可以修改措辞。</translation>
    </message>
    <message>
        <source>Allowed commands</source>
        <translation>允许的命令</translation>
    </message>
    <message>
        <source>Budget of moves</source>
        <translation>步数上限</translation>
    </message>
    <message>
        <source>No budget</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>One hint per line</source>
        <translation>每行一条提示</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Vary by student ID</source>
        <translation>因学号而异</translation>
    </message>
    <message>
        <source>Check at least one part of the goal.</source>
        <translation>请至少勾选一项目标条件。</translation>
    </message>
    <message>
        <source>Allow at least one command.</source>
        <translation>请至少允许一个命令。</translation>
    </message>
</context>
<context>
    <name>app::Lockstep</name>
    <message>
        <source>The command reached only the left side.</source>
        <translation>命令只作用于左侧。</translation>
    </message>
    <message>
        <source>The command reached only the left side, because the right side has different packets and faults.</source>
        <translation>命令只作用于左侧，因为右侧的数据包和故障不同。</translation>
    </message>
    <message>
        <source>On the right: %1</source>
        <translation>右侧：%1</translation>
    </message>
    <message>
        <source>The command reached only the left side: %1</source>
        <translation>命令只作用于左侧：%1</translation>
    </message>
</context>
<context>
    <name>app::LogPreview</name>
    <message>
        <source>Open log</source>
        <translation>打开日志</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>行</translation>
    </message>
    <message>
        <source>Read as</source>
        <translation>解析为</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Leaders (terms)</source>
        <translation>领导者（任期）</translation>
    </message>
    <message>
        <source>Lines to show</source>
        <translation>要显示的行</translation>
    </message>
    <message>
        <source>All lines</source>
        <translation>所有行</translation>
    </message>
    <message>
        <source>New leaders</source>
        <translation>新领导者</translation>
    </message>
    <message>
        <source>Lines understood</source>
        <translation>已识别的行</translation>
    </message>
    <message>
        <source>Lines not understood</source>
        <translation>未识别的行</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>日志行</translation>
    </message>
    <message>
        <source>Patterns</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>To explain a line, double-click it, and replace the parts that vary with {node}, {term}, {peer} or *.</source>
        <translation>要指定某行的含义，请双击该行，并将可变部分替换为 {node}、{term}、{peer} 或 *。</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>Becomes leader</source>
        <translation>成为领导者</translation>
    </message>
    <message>
        <source>Becomes a candidate</source>
        <translation>成为候选者</translation>
    </message>
    <message>
        <source>Becomes a follower</source>
        <translation>成为跟随者</translation>
    </message>
    <message>
        <source>Is in a term</source>
        <translation>处于某任期</translation>
    </message>
    <message>
        <source>Votes for a peer</source>
        <translation>投票给其他节点</translation>
    </message>
    <message>
        <source>Sends to a peer</source>
        <translation>向其他节点发送</translation>
    </message>
    <message>
        <source>Receives from a peer</source>
        <translation>从其他节点接收</translation>
    </message>
    <message>
        <source>Starts</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Stops</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>A run begins</source>
        <translation>运行开始</translation>
    </message>
    <message>
        <source>Ignore the line</source>
        <translation>忽略该行</translation>
    </message>
    <message>
        <source>Pattern</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>添加(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save patterns</source>
        <translation>保存模式(&amp;S)</translation>
    </message>
    <message>
        <source>Saved in %1 for later imports.</source>
        <translation>已保存到 %1，供以后导入时使用。</translation>
    </message>
    <message>
        <source>The pattern applies to this log. Save it to use it for other logs too.</source>
        <translation>该模式已用于此日志。保存后也可用于其他日志。</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
</context>
<context>
    <name>app::MainWindow</name>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>temporary disks</source>
        <translation>临时磁盘</translation>
    </message>
    <message>
        <source>● recording to %1</source>
        <translation>● 正在记录到 %1</translation>
    </message>
    <message>
        <source>simulated disks</source>
        <translation>模拟磁盘</translation>
    </message>
    <message numerus="yes">
        <source>%n rules off · %1</source>
        <comment>kind of cluster</comment>
        <translation>
            <numerusform>已关闭 %n 条规则 · %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Lab, seed %1 – Raftarium</source>
        <translation>实验室，种子 %1 – Raftarium</translation>
    </message>
    <message>
        <source>Live – Raftarium</source>
        <translation>实时 – Raftarium</translation>
    </message>
    <message>
        <source>Lab, forked from a live run – Raftarium</source>
        <translation>实验室，由实时运行分叉 – Raftarium</translation>
    </message>
    <message>
        <source>link delay %1 ± %2</source>
        <translation>链路延迟 %1 ± %2</translation>
    </message>
    <message>
        <source>disk latency %1</source>
        <translation>磁盘延迟 %1</translation>
    </message>
    <message>
        <source>The cluster is being saved. Close the window when that has finished.</source>
        <translation>正在保存集群。请在完成后关闭窗口。</translation>
    </message>
    <message>
        <source>An export is in progress. Wait for it or cancel it before you close the window.</source>
        <translation>正在导出。请等待完成或取消导出后再关闭窗口。</translation>
    </message>
    <message>
        <source>%1 – Raftarium</source>
        <comment>the name of a run</comment>
        <translation>%1 – Raftarium</translation>
    </message>
    <message>
        <source>Reading the recording… %1%</source>
        <translation>正在读取运行记录… %1%</translation>
    </message>
    <message>
        <source>Another program&apos;s timers are unknown and cannot be changed here.</source>
        <translation>其他程序的定时器未知，无法在此更改。</translation>
    </message>
    <message>
        <source>The state machines of this run are unknown.</source>
        <translation>这次运行的状态机未知。</translation>
    </message>
    <message>
        <source>Another program&apos;s rules are unknown and cannot be changed here.</source>
        <translation>其他程序的规则未知，无法在此更改。</translation>
    </message>
    <message>
        <source>election %1 to %2 · heartbeat %3</source>
        <translation>选举 %1 至 %2 · 心跳 %3</translation>
    </message>
</context>
<context>
    <name>app::ModeBar</name>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
</context>
<context>
    <name>app::OutcomesPanel</name>
    <message>
        <source>Outcomes</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <comment>an instant</comment>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>左侧</translation>
    </message>
    <message>
        <source>This run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>右侧</translation>
    </message>
</context>
<context>
    <name>app::OutsideController</name>
    <message>
        <source>Violation: %1</source>
        <comment>a test or program</comment>
        <translation>发现违反：%1</translation>
    </message>
    <message>
        <source>Running: %1</source>
        <comment>a test or program</comment>
        <translation>运行中：%1</translation>
    </message>
    <message>
        <source>Passed: %1</source>
        <comment>a test</comment>
        <translation>通过：%1</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <comment>a test</comment>
        <translation>失败：%1</translation>
    </message>
    <message>
        <source>Ended: %1</source>
        <comment>a test or program</comment>
        <translation>已结束：%1</translation>
    </message>
    <message>
        <source>The program was stopped.</source>
        <translation>程序已被停止。</translation>
    </message>
    <message>
        <source>The program runs in real time. Pausing and slowing down affect only the picture.</source>
        <translation>程序实时运行。暂停和减速只影响画面。</translation>
    </message>
    <message>
        <source>The program has ended.</source>
        <translation>程序已结束。</translation>
    </message>
    <message>
        <source>Recorded to %1.</source>
        <translation>已记录到 %1。</translation>
    </message>
    <message>
        <source>Record to a file</source>
        <translation>记录到文件</translation>
    </message>
    <message>
        <source>Saving the failed run…</source>
        <translation>正在保存失败的运行…</translation>
    </message>
    <message>
        <source>Starting the program…</source>
        <translation>正在启动程序…</translation>
    </message>
    <message>
        <source>No run</source>
        <translation>没有运行</translation>
    </message>
    <message>
        <source>Run to show</source>
        <translation>要显示的运行</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>输出</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>重新运行</translation>
    </message>
    <message>
        <source>%1 could not be staged: %2</source>
        <translation>未能构造 %1 的场景：%2</translation>
    </message>
    <message>
        <source>Building your Raft for virtual time. The first build can take a minute.</source>
        <translation>正在为虚拟时间构建你的 Raft。首次构建可能需要一分钟。</translation>
    </message>
    <message>
        <source>Your Raft runs in virtual time. Pause it, step it, or rewind and act differently.</source>
        <translation>你的 Raft 在虚拟时间中运行。可以暂停、单步执行，或回退后换一种做法。</translation>
    </message>
    <message>
        <source>Back to your nodes…</source>
        <translation>返回你的节点…</translation>
    </message>
    <message>
        <source>The tests run in virtual time.</source>
        <translation>测试正在虚拟时间中运行。</translation>
    </message>
    <message>
        <source>A test has failed. Its forks and the other tests go on in the background.</source>
        <translation>有一个测试失败了。它的分叉和其余测试在后台继续运行。</translation>
    </message>
</context>
<context>
    <name>app::PacketHand</name>
    <message>
        <source>Breakpoint added: %1</source>
        <translation>已添加断点：%1</translation>
    </message>
    <message>
        <source>Paused at a breakpoint: %1</source>
        <translation>已在断点处暂停：%1</translation>
    </message>
</context>
<context>
    <name>app::Panels</name>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>为什么</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Outcomes</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Raft on a page</source>
        <translation>一页看懂 Raft</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>时空图</translation>
    </message>
</context>
<context>
    <name>app::Presenter</name>
    <message>
        <source>→  Next
←  Back
B  Blank screen
Esc  Exit</source>
        <translation>→  前进
←  后退
B  黑屏
Esc  退出</translation>
    </message>
    <message>
        <source>The screen is blank. Press B to continue.</source>
        <translation>已黑屏。按 B 继续。</translation>
    </message>
</context>
<context>
    <name>app::QuizPlayer</name>
    <message>
        <source>This run does not record why its nodes decided.</source>
        <translation>本次运行没有记录节点做出决定的原因。</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>The cluster is a little ahead of this question. Your command takes effect when you continue.</source>
        <translation>集群的进度略超前于这个问题。继续之后，命令才会生效。</translation>
    </message>
</context>
<context>
    <name>app::RunController</name>
    <message>
        <source>Reading the logs in %1…</source>
        <translation>正在读取 %1 中的日志…</translation>
    </message>
    <message>
        <source>The cluster is already being saved.</source>
        <translation>集群已在保存中。</translation>
    </message>
    <message>
        <source>Save cluster to a new directory</source>
        <translation>将集群保存到新目录</translation>
    </message>
    <message>
        <source>Save cluster</source>
        <translation>保存集群</translation>
    </message>
    <message>
        <source>Copying the nodes&apos; disks…</source>
        <translation>正在复制各节点的磁盘…</translation>
    </message>
    <message>
        <source>Saved the cluster to %1.</source>
        <translation>集群已保存到 %1。</translation>
    </message>
    <message>
        <source>Record to a file</source>
        <translation>记录到文件</translation>
    </message>
    <message>
        <source>Recordings (*.raftlog *.raftlog.gz)</source>
        <translation>运行记录 (*.raftlog *.raftlog.gz)</translation>
    </message>
    <message>
        <source>Recorded to %1.</source>
        <translation>已记录到 %1。</translation>
    </message>
    <message>
        <source>it was forked from a live cluster or a recording</source>
        <translation>它是从实时集群或运行记录分叉出来的</translation>
    </message>
    <message>
        <source>Link copied. Paste it into a web page of Raftarium, or open it in another window.</source>
        <translation>链接已复制。可将它粘贴到 Raftarium 网页中，或在另一个窗口中打开。</translation>
    </message>
    <message>
        <source>There is no link to this run: %1.</source>
        <translation>无法生成这次运行的链接：%1。</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>The cluster in %1 was opened with its saved nodes, timers and limits instead of the ones you chose.</source>
        <translation>%1 中的集群已按其保存的节点、定时器和上限打开，未采用你选择的设置。</translation>
    </message>
</context>
<context>
    <name>app::RunStatus</name>
    <message>
        <source>TERM</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>COMMITTED</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>SAFETY</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2.</source>
        <translation>%1 是任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>Click to ask why.</source>
        <translation>点击查看原因。</translation>
    </message>
</context>
<context>
    <name>app::SavedRun</name>
    <message>
        <source>“%1” cannot be continued, so it opens as a recording: %2</source>
        <translation>“%1”无法继续，因此作为运行记录打开：%2</translation>
    </message>
</context>
<context>
    <name>app::SourceViewer</name>
    <message>
        <source>Source lines</source>
        <translation>原始日志行</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Cannot read line %1 of %2.
The file may have been moved or changed since the import.</source>
        <translation>无法读取 %2 的第 %1 行。
文件可能在导入后被移动或更改。</translation>
    </message>
</context>
<context>
    <name>app::StatusLine</name>
    <message>
        <source>Failed: %1</source>
        <comment>nodes</comment>
        <translation>出错：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n packets rejected</source>
        <translation>
            <numerusform>已拒收 %n 个数据包</numerusform>
        </translation>
    </message>
    <message>
        <source>These packets arrived but are not valid for this cluster:</source>
        <translation>以下数据包已到达，但对此集群无效：</translation>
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
        <translation>要追加的条目</translation>
    </message>
    <message>
        <source>to any node</source>
        <translation>发往任意节点</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>发往 %1</translation>
    </message>
    <message>
        <source>✓ holds</source>
        <translation>✓ 成立</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>● Live UDP</source>
        <translation>● 实时 UDP</translation>
    </message>
    <message>
        <source>– assumption broken</source>
        <translation>– 假设被打破</translation>
    </message>
    <message>
        <source>◆ Lab · seed %1</source>
        <translation>◆ 实验室 · 种子 %1</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>Type a command and press Return to append it. Examples: set x 3, get x, del x, cas x 3 4.</source>
        <translation>输入命令并按回车键追加。例如：set x 3、get x、del x、cas x 3 4。</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>目标节点</translation>
    </message>
    <message>
        <source>The node that receives the request. A follower forwards it to the leader.</source>
        <translation>接收请求的节点。跟随者会将请求转发给领导者。</translation>
    </message>
    <message>
        <source>Find action</source>
        <translation>查找操作</translation>
    </message>
    <message>
        <source>✕ violated</source>
        <translation>✕ 已违反</translation>
    </message>
    <message>
        <source>The safety monitor is checking this recording.</source>
        <translation>安全性监视器正在检查此运行记录。</translation>
    </message>
    <message>
        <source>Lab · rewound</source>
        <translation>实验室 · 回看</translation>
    </message>
    <message>
        <source>◆ Lab · fork</source>
        <translation>◆ 实验室 · 分叉</translation>
    </message>
    <message>
        <source>Live UDP · rewound</source>
        <translation>实时 UDP · 回看</translation>
    </message>
    <message>
        <source>Start a cluster, play a lesson or open a recording.</source>
        <translation>请启动集群、播放课程或打开运行记录。</translation>
    </message>
    <message>
        <source>A recording cannot be changed. Fork it to continue the run in the Lab.</source>
        <translation>运行记录无法修改。分叉后可在实验室中继续运行。</translation>
    </message>
    <message>
        <source>The Lab uses virtual time and simulated disks. This run was forked from a live cluster.</source>
        <translation>实验室使用虚拟时间和模拟磁盘。此运行分叉自实时集群。</translation>
    </message>
    <message>
        <source>The Lab uses virtual time and simulated disks. Seed %1 reproduces this run.</source>
        <translation>实验室使用虚拟时间和模拟磁盘。用种子 %1 可重现此运行。</translation>
    </message>
    <message>
        <source>A live cluster uses real UDP sockets, real disks and the system clock.</source>
        <translation>实时集群使用真实的 UDP 套接字、真实磁盘和系统时钟。</translation>
    </message>
    <message>
        <source>Imported log</source>
        <translation>导入的日志</translation>
    </message>
    <message>
        <source>External · rewound</source>
        <translation>外部 · 回看</translation>
    </message>
    <message>
        <source>External</source>
        <translation>外部</translation>
    </message>
    <message>
        <source>This run belongs to another program. Only what it revealed is shown.</source>
        <translation>这次运行来自其他程序，只显示能观察到的信息。</translation>
    </message>
    <message>
        <source>Linearizability could not be decided for every key. All other properties hold.</source>
        <translation>部分键的线性一致性无法判定。其他性质均成立。</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>检查中…</translation>
    </message>
    <message>
        <source>No violation was found, but only the messages that Raftarium recognizes can be judged.</source>
        <translation>未发现违反，但只能判定 Raftarium 能识别的消息。</translation>
    </message>
    <message>
        <source>partly checked</source>
        <translation>已部分检查</translation>
    </message>
    <message>
        <source>Your Raft runs in the Lab, in virtual time from seed %1. Only what it reveals is shown.</source>
        <translation>你的 Raft 在实验室中以虚拟时间运行，种子为 %1。只显示能观察到的信息。</translation>
    </message>
    <message>
        <source>Starting…</source>
        <translation>正在启动…</translation>
    </message>
    <message>
        <source>Your program is being built or started.</source>
        <translation>正在构建或启动你的程序。</translation>
    </message>
    <message>
        <source>Find any action by name (%1)</source>
        <translation>按名称查找任意操作（%1）</translation>
    </message>
</context>
<context>
    <name>app::Tour</name>
    <message>
        <source>An active fault is holding up this step. Heal all faults to continue.</source>
        <translation>有故障阻碍了这一步。请点击“全部恢复”以继续。</translation>
    </message>
    <message>
        <source>The rest of the tour needs a cluster of at least three nodes.</source>
        <translation>接下来的导览需要至少三个节点的集群。</translation>
    </message>
    <message>
        <source>No node can reach a majority, so the cluster is stuck. Heal all faults to continue.</source>
        <translation>没有节点能联系到多数派，集群陷入停滞。请点击“全部恢复”以继续。</translation>
    </message>
    <message>
        <source>The leader replicates the entry and commits it once a majority has it on disk.</source>
        <translation>领导者复制该条目，待多数派将其写入磁盘后提交。</translation>
    </message>
    <message>
        <source>%1 is the leader. Append an entry and watch it reach every log.</source>
        <translation>%1 是领导者。追加一个条目，看它如何进入每份日志。</translation>
    </message>
    <message>
        <source>Your entry is committed. Now kill the leader, %1.</source>
        <translation>你的条目已提交。现在终止领导者 %1。</translation>
    </message>
    <message>
        <source>%1 is the new leader. Heal the cluster to restart %2, which then catches up.</source>
        <translation>%1 是新的领导者。恢复集群以重启 %2，它随后会追赶日志。</translation>
    </message>
    <message>
        <source>An election has started. A candidate needs votes from a majority to become the leader.</source>
        <translation>选举已开始。候选者需要获得多数选票才能成为领导者。</translation>
    </message>
    <message>
        <source>There is no leader. Watch the rings: the first node whose timer runs out starts an election.</source>
        <translation>当前没有领导者。注意圆环：最先超时的节点会发起选举。</translation>
    </message>
    <message>
        <source>%1 cannot reach a majority. Wait for the other side to elect its own leader.</source>
        <translation>%1 联系不到多数派。等待另一侧选出自己的领导者。</translation>
    </message>
    <message>
        <source>%1 is down. Heal the cluster before you partition it.</source>
        <translation>%1 已宕机。请先恢复集群再分区。</translation>
    </message>
    <message>
        <source>%1 still reaches a majority. Heal, then draw a line that leaves the leader on the smaller side.</source>
        <translation>%1 仍能联系到多数派。请先恢复，再画一条线，把领导者划到节点较少的一侧。</translation>
    </message>
    <message>
        <source>Drag a line across the picture that leaves the leader, %1, on the smaller side.</source>
        <translation>在图中拖出一条线，把领导者 %1 划到节点较少的一侧。</translation>
    </message>
    <message>
        <source>Now right-click the old leader, %1, and append an entry there too.</source>
        <translation>现在右键点击旧领导者 %1，也在它上面追加一个条目。</translation>
    </message>
    <message>
        <source>There are two leaders, in terms %1 and %2. Right-click the new one, %3, and append an entry.</source>
        <translation>现在有两个领导者，分属任期 %1 和 %2。右键点击新领导者 %3 并追加一个条目。</translation>
    </message>
    <message>
        <source>Entry %2 on %1 was overwritten and its request rejected. Pause the cluster to review the run.</source>
        <translation>%1 上的条目 %2 已被覆盖，其请求被拒绝。暂停集群以回顾此运行。</translation>
    </message>
    <message>
        <source>Entry %2 on %1 was overwritten and never took effect. Pause the cluster to review the run.</source>
        <translation>%1 上的条目 %2 已被覆盖，从未生效。暂停集群以回顾此运行。</translation>
    </message>
    <message>
        <source>%1 cannot commit entry %2 without a majority. Heal the partition and watch its log.</source>
        <translation>没有多数派，%1 无法提交条目 %2。解除分区并观察它的日志。</translation>
    </message>
    <message>
        <source>The new leader has no entry %1 yet. Append an entry to fill that index.</source>
        <translation>新领导者还没有条目 %1。追加一个条目来填上该索引。</translation>
    </message>
    <message>
        <source>%1 sees the higher term and steps down. Watch entry %2 in its log.</source>
        <translation>%1 发现更高的任期后退位。注意它日志中的条目 %2。</translation>
    </message>
    <message>
        <source>With CheckQuorum, a leader that is cut off steps down. Switch to the Basic rules to see two leaders.</source>
        <translation>启用 CheckQuorum 时，被切断的领导者会退位。切换到“基础”规则即可看到两个领导者。</translation>
    </message>
    <message>
        <source>A rule that Raft needs is off. Switch to the Basic rules to continue.</source>
        <translation>Raft 需要的一条规则已关闭。切换到“基础”规则以继续。</translation>
    </message>
</context>
<context>
    <name>app::TourBar</name>
    <message>
        <source>%1 (%2)</source>
        <comment>an action, its key</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>You are looking at the past. Return to the present to continue the tour.</source>
        <translation>你正在回看过去。请回到现在以继续导览。</translation>
    </message>
    <message>
        <source>Every node begins as a follower. Start the cluster and watch it elect a leader.</source>
        <translation>每个节点最初都是跟随者。启动集群，看它如何选出领导者。</translation>
    </message>
    <message>
        <source>The cluster is paused. Resume it to see what happens next.</source>
        <translation>集群已暂停。继续运行，看看接下来会发生什么。</translation>
    </message>
    <message>
        <source>Start the cluster</source>
        <translation>启动集群</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Close the tour. You can restart it from the Help menu.</source>
        <translation>关闭导览。可从“帮助”菜单重新开始。</translation>
    </message>
    <message>
        <source>New to Raft? Start here</source>
        <translation>初学 Raft？从这里开始</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>You have seen Raft survive a crash and a partition. Drag along the timeline to review the run, press W to ask why, or go on to the lessons.</source>
        <translation>你已看到 Raft 经受住了崩溃和分区。拖动时间线可以回看这次运行，按 W 询问原因，或继续学习课程。</translation>
    </message>
</context>
<context>
    <name>app::TourController</name>
    <message>
        <source>End the lesson first.</source>
        <translation>请先结束课程。</translation>
    </message>
    <message>
        <source>End the comparison first.</source>
        <translation>请先结束比较。</translation>
    </message>
    <message>
        <source>The tour needs one of Raftarium&apos;s own clusters (%1).</source>
        <translation>导览需要使用 Raftarium 自己的集群（%1）。</translation>
    </message>
</context>
<context>
    <name>app::Undo</name>
    <message>
        <source>You %1</source>
        <comment>what you do</comment>
        <translation>你%1</translation>
    </message>
    <message>
        <source>You move nodes in the picture</source>
        <translation>你移动图中的节点</translation>
    </message>
    <message>
        <source>Nothing was undone, because you changed the run meanwhile.</source>
        <translation>你在此期间更改了运行，因此未撤销任何操作。</translation>
    </message>
    <message>
        <source>Undid “%1”.</source>
        <translation>已撤销“%1”。</translation>
    </message>
    <message>
        <source>Redid “%1”.</source>
        <translation>已重做“%1”。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Replaying the run…</source>
        <translation>正在重放运行…</translation>
    </message>
    <message>
        <source>The run goes on in the Lab, and the live cluster waits as the branch “%1”.</source>
        <translation>运行将在实验室中继续，实时集群保留为分支“%1”。</translation>
    </message>
    <message>
        <source>Stopped recording to %1.</source>
        <translation>已停止记录到 %1。</translation>
    </message>
    <message>
        <source>Your moves</source>
        <translation>你的操作</translation>
    </message>
    <message>
        <source>You start over. Edit › Redo brings your moves back.</source>
        <translation>已重新开始。“编辑 › 重做”可恢复你的操作。</translation>
    </message>
</context>
<context>
    <name>app::Workspaces</name>
    <message>
        <source>Leave presenter mode first.</source>
        <translation>请先退出演示模式。</translation>
    </message>
    <message>
        <source>Close the comparison first.</source>
        <translation>请先关闭比较。</translation>
    </message>
</context>
<context>
    <name>app::actions</name>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Save cluster…</source>
        <translation>保存集群…</translation>
    </message>
    <message>
        <source>Writes every event since the start to a .raftlog file.</source>
        <translation>将启动以来的所有事件写入 .raftlog 文件。</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>Append a stream…</source>
        <translation>追加请求流…</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>终止领导者</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>&amp;Faults</source>
        <translation>故障(&amp;F)</translation>
    </message>
    <message>
        <source>Partition…</source>
        <translation>分区…</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 已宕机。</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 已暂停。</translation>
    </message>
    <message>
        <source>%1 is not paused.</source>
        <translation>%1 没有暂停。</translation>
    </message>
    <message>
        <source>&amp;Node</source>
        <translation>节点(&amp;N)</translation>
    </message>
    <message>
        <source>Append at this node</source>
        <translation>在此节点追加</translation>
    </message>
    <message>
        <source>Append at %1</source>
        <translation>在 %1 追加</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Inspect %1</source>
        <translation>检查 %1</translation>
    </message>
    <message>
        <source>Select node %1</source>
        <translation>选择节点 %1</translation>
    </message>
    <message>
        <source>There is no such node.</source>
        <translation>没有这个节点。</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>减速</translation>
    </message>
    <message>
        <source>Halves the speed.</source>
        <translation>速度减半。</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>加速</translation>
    </message>
    <message>
        <source>Doubles the speed.</source>
        <translation>速度加倍。</translation>
    </message>
    <message>
        <source>Teaching speed (1/25)</source>
        <translation>教学速度（1/25）</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Reset layout</source>
        <translation>重置布局</translation>
    </message>
    <message>
        <source>Preferences…</source>
        <translation>偏好设置…</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>What is this?</source>
        <translation>这是什么？</translation>
    </message>
    <message>
        <source>Explains what is under the pointer.</source>
        <translation>说明指针所指的内容。</translation>
    </message>
    <message>
        <source>Keyboard shortcuts…</source>
        <translation>键盘快捷键…</translation>
    </message>
    <message>
        <source>About Raftarium…</source>
        <translation>关于 Raftarium…</translation>
    </message>
    <message>
        <source>Messages in the picture</source>
        <translation>图中的消息</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>将 %1 设为投票成员</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>将 %1 设为学习者</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster</source>
        <translation>将 %1 移出集群</translation>
    </message>
    <message>
        <source>Crash: %1</source>
        <translation>崩溃：%1</translation>
    </message>
    <message>
        <source>Forward</source>
        <translation>前进</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>As fast as possible</source>
        <translation>尽可能快</translation>
    </message>
    <message>
        <source>Compare branches side by side</source>
        <translation>并排比较分支</translation>
    </message>
    <message>
        <source>Compare two branches first.</source>
        <translation>请先比较两个分支。</translation>
    </message>
    <message>
        <source>Add bookmark</source>
        <translation>添加书签</translation>
    </message>
    <message>
        <source>There is no run yet.</source>
        <translation>还没有运行。</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>上一个书签</translation>
    </message>
    <message>
        <source>Next bookmark</source>
        <translation>下一个书签</translation>
    </message>
    <message>
        <source>Bookmarks…</source>
        <translation>书签…</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Fork here</source>
        <translation>在此分叉</translation>
    </message>
    <message>
        <source>Next caption</source>
        <translation>下一条解说</translation>
    </message>
    <message>
        <source>Experiments…</source>
        <translation>实验…</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>询问原因</translation>
    </message>
    <message>
        <source>Export picture…</source>
        <translation>导出图片…</translation>
    </message>
    <message>
        <source>Export transcript…</source>
        <translation>导出文字记录…</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>Deliver this packet now</source>
        <translation>立即投递此数据包</translation>
    </message>
    <message>
        <source>Drop this packet</source>
        <translation>丢弃此数据包</translation>
    </message>
    <message>
        <source>Duplicate this packet</source>
        <translation>重复此数据包</translation>
    </message>
    <message>
        <source>Hold or release this packet</source>
        <translation>暂扣或放行此数据包</translation>
    </message>
    <message>
        <source>Breakpoints</source>
        <translation>断点</translation>
    </message>
    <message>
        <source>Add a breakpoint</source>
        <translation>添加断点</translation>
    </message>
    <message>
        <source>Remove all breakpoints</source>
        <translation>移除所有断点</translation>
    </message>
    <message>
        <source>Compare with a recording…</source>
        <translation>与运行记录比较…</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>假如…</translation>
    </message>
    <message>
        <source>Go to index…</source>
        <translation>前往索引…</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>Move %1 in the picture</source>
        <translation>在图中移动 %1</translation>
    </message>
    <message>
        <source>Arrangement</source>
        <translation>排列</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>环形</translation>
    </message>
    <message>
        <source>Grid</source>
        <translation>网格</translation>
    </message>
    <message>
        <source>Free</source>
        <translation>自由</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Hold or release this link</source>
        <translation>暂扣或放行此链路</translation>
    </message>
    <message>
        <source>Next panel</source>
        <translation>下一个面板</translation>
    </message>
    <message>
        <source>Previous panel</source>
        <translation>上一个面板</translation>
    </message>
    <message>
        <source>No difference so far.</source>
        <translation>目前没有不同。</translation>
    </message>
    <message>
        <source>This log was imported from another program and is read-only.</source>
        <translation>此日志导入自其他程序，是只读的。</translation>
    </message>
    <message>
        <source>A recording is read-only. Fork it to continue the run in the Lab.</source>
        <translation>运行记录是只读的。分叉后可在实验室中继续运行。</translation>
    </message>
    <message>
        <source>There is no cluster yet.</source>
        <translation>还没有集群。</translation>
    </message>
    <message>
        <source>Lessons…</source>
        <translation>课程…</translation>
    </message>
    <message>
        <source>Opens the guided lessons on elections, the paper&apos;s figures, and the purpose of each rule.</source>
        <translation>打开课程，了解选举、论文中的图示以及每条规则的作用。</translation>
    </message>
    <message>
        <source>Previous caption</source>
        <translation>上一条解说</translation>
    </message>
    <message>
        <source>Returns to the previous caption of the lesson.</source>
        <translation>返回课程的上一条解说。</translation>
    </message>
    <message>
        <source>End lesson</source>
        <translation>结束课程</translation>
    </message>
    <message>
        <source>Closes the captions and keeps the cluster.</source>
        <translation>关闭解说并保留集群。</translation>
    </message>
    <message>
        <source>Starts a cluster with the size and timing that you choose.</source>
        <translation>按所选的规模和时间参数启动集群。</translation>
    </message>
    <message>
        <source>Varies one setting over many Lab runs and plots the results, as in the paper&apos;s Figure 16.</source>
        <translation>在多次实验室运行中改变一项设置，并像论文图 16 那样绘制结果。</translation>
    </message>
    <message>
        <source>Copies the disks of all nodes to a directory that you can open later.</source>
        <translation>将所有节点的磁盘复制到一个目录，供以后打开。</translation>
    </message>
    <message>
        <source>Record to file…</source>
        <translation>记录到文件…</translation>
    </message>
    <message>
        <source>Sends the command in the toolbar&apos;s text field to the cluster.</source>
        <translation>将工具栏输入框中的命令发送给集群。</translation>
    </message>
    <message>
        <source>Sends requests at a steady rate until you stop the stream.</source>
        <translation>以固定速率发送请求，直到你停止请求流。</translation>
    </message>
    <message>
        <source>Crashes the leader. It loses its volatile state and keeps its disk.</source>
        <translation>使领导者崩溃。它会丢失易失状态，但保留磁盘。</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>当前没有领导者。</translation>
    </message>
    <message>
        <source>There is no run yet. Start a cluster or open a recording.</source>
        <translation>还没有运行。请启动集群或打开运行记录。</translation>
    </message>
    <message>
        <source>Saves the cluster, space-time diagram, logs or charts as PNG, SVG or PDF.</source>
        <translation>将集群、时空图、日志或图表保存为 PNG、SVG 或 PDF。</translation>
    </message>
    <message>
        <source>Export video…</source>
        <translation>导出视频…</translation>
    </message>
    <message>
        <source>Saves the run as a GIF, MP4 or WebM video.</source>
        <translation>将运行保存为 GIF、MP4 或 WebM 视频。</translation>
    </message>
    <message>
        <source>Saves a timestamped description of the run as text or Markdown.</source>
        <translation>将带时间戳的运行描述保存为文本或 Markdown。</translation>
    </message>
    <message>
        <source>Export etcd TLA+ trace…</source>
        <translation>导出 etcd TLA+ 轨迹…</translation>
    </message>
    <message>
        <source>Export client history…</source>
        <translation>导出客户端历史…</translation>
    </message>
    <message>
        <source>Export ShiViz log…</source>
        <translation>导出 ShiViz 日志…</translation>
    </message>
    <message>
        <source>Export Perfetto trace…</source>
        <translation>导出 Perfetto 轨迹…</translation>
    </message>
    <message>
        <source>Export Mermaid diagram…</source>
        <translation>导出 Mermaid 图…</translation>
    </message>
    <message>
        <source>Export PlantUML diagram…</source>
        <translation>导出 PlantUML 图…</translation>
    </message>
    <message>
        <source>Export for dslogs…</source>
        <translation>导出 dslogs 日志…</translation>
    </message>
    <message>
        <source>Export CSV…</source>
        <translation>导出 CSV…</translation>
    </message>
    <message>
        <source>Export Wireshark capture…</source>
        <translation>导出 Wireshark 抓包文件…</translation>
    </message>
    <message>
        <source>Export for other tools</source>
        <translation>导出到其他工具</translation>
    </message>
    <message>
        <source>There are no active faults.</source>
        <translation>当前没有故障。</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>请先选择一个节点。</translation>
    </message>
    <message>
        <source>%1 is already a voter.</source>
        <translation>%1 已是投票成员。</translation>
    </message>
    <message>
        <source>%1 is already a learner.</source>
        <translation>%1 已是学习者。</translation>
    </message>
    <message>
        <source>%1 is not a member of the cluster.</source>
        <translation>%1 不是集群成员。</translation>
    </message>
    <message>
        <source>Force recovery</source>
        <translation>强制恢复</translation>
    </message>
    <message>
        <source>Force recovery and accept the loss of data?</source>
        <translation>要强制恢复并接受数据丢失吗？</translation>
    </message>
    <message>
        <source>%1 is already the leader.</source>
        <translation>%1 已是领导者。</translation>
    </message>
    <message>
        <source>%1 is not a voter.</source>
        <translation>%1 不是投票成员。</translation>
    </message>
    <message>
        <source>Make voter</source>
        <translation>设为投票成员</translation>
    </message>
    <message>
        <source>Adds the node to the voters with a single-server change.</source>
        <translation>通过单节点变更将该节点加入投票成员。</translation>
    </message>
    <message>
        <source>Make learner</source>
        <translation>设为学习者</translation>
    </message>
    <message>
        <source>A learner receives the log but does not vote.</source>
        <translation>学习者接收日志，但不投票。</translation>
    </message>
    <message>
        <source>Remove from cluster</source>
        <translation>移出集群</translation>
    </message>
    <message>
        <source>Removes the node from the configuration with a single-server change. The node keeps running.</source>
        <translation>通过单节点变更将该节点移出配置。节点仍继续运行。</translation>
    </message>
    <message>
        <source>The leader has already appended the new configuration.</source>
        <translation>领导者已追加新配置。</translation>
    </message>
    <message>
        <source>No membership change is in progress.</source>
        <translation>没有正在进行的成员变更。</translation>
    </message>
    <message>
        <source>No leadership transfer is in progress.</source>
        <translation>没有正在进行的领导权转移。</translation>
    </message>
    <message>
        <source>Force recovery…</source>
        <translation>强制恢复…</translation>
    </message>
    <message>
        <source>%1 is already up.</source>
        <translation>%1 已在运行。</translation>
    </message>
    <message>
        <source>%1 is the leader, so it has no election timer.</source>
        <translation>%1 是领导者，没有选举定时器。</translation>
    </message>
    <message>
        <source>%1 is not a voter, so it cannot start an election.</source>
        <translation>%1 不是投票成员，无法发起选举。</translation>
    </message>
    <message>
        <source>Sends the command to this node. A follower forwards it to the leader.</source>
        <translation>将命令发送给此节点。跟随者会将其转发给领导者。</translation>
    </message>
    <message>
        <source>Shows the node&apos;s full state in the Inspector.</source>
        <translation>在检查器中显示节点的完整状态。</translation>
    </message>
    <message>
        <source>Explain this node</source>
        <translation>解释此节点</translation>
    </message>
    <message>
        <source>Explains the node&apos;s current state in the Why panel.</source>
        <translation>在“为什么”面板中解释节点的当前状态。</translation>
    </message>
    <message>
        <source>Explain %1</source>
        <translation>解释 %1</translation>
    </message>
    <message>
        <source>Select node</source>
        <translation>选择节点</translation>
    </message>
    <message>
        <source>Select %1</source>
        <translation>选择 %1</translation>
    </message>
    <message>
        <source>This fault needs a simulated disk. Fork the run to continue in the Lab.</source>
        <translation>此故障需要模拟磁盘。请分叉后在实验室中继续。</translation>
    </message>
    <message>
        <source>This fault is already active.</source>
        <translation>此故障已生效。</translation>
    </message>
    <message>
        <source>More faults</source>
        <translation>更多故障</translation>
    </message>
    <message>
        <source>Set next election timeout…</source>
        <translation>设定下一次选举超时…</translation>
    </message>
    <message>
        <source>Crash points</source>
        <translation>崩溃点</translation>
    </message>
    <message>
        <source>Crash %1: %2</source>
        <comment>node, when</comment>
        <translation>使 %1 崩溃：%2</translation>
    </message>
    <message>
        <source>“%1” is not a valid value.</source>
        <translation>“%1”不是有效值。</translation>
    </message>
    <message>
        <source>No such fault is active.</source>
        <translation>当前没有此类故障。</translation>
    </message>
    <message>
        <source>A fault must end before it repeats, as in “for 200ms every 1s”.</source>
        <translation>故障必须先结束再重复，例如“for 200ms every 1s”。</translation>
    </message>
    <message>
        <source>Heal “%1”</source>
        <translation>解除“%1”</translation>
    </message>
    <message>
        <source>Heal “%1” on %2</source>
        <comment>fault, nodes</comment>
        <translation>解除 %2 的“%1”</translation>
    </message>
    <message>
        <source>A probability cannot exceed 100%.</source>
        <translation>概率不能超过 100%。</translation>
    </message>
    <message>
        <source>A link needs two different nodes.</source>
        <translation>链路需要两个不同的节点。</translation>
    </message>
    <message>
        <source>No such link is cut or held.</source>
        <translation>没有符合条件的链路被切断或暂扣。</translation>
    </message>
    <message>
        <source>A partition needs two groups, as in “S1 S2 | S3”.</source>
        <translation>分区需要两组节点，例如“S1 S2 | S3”。</translation>
    </message>
    <message>
        <source>Restore links</source>
        <translation>恢复链路</translation>
    </message>
    <message>
        <source>Restores cut links and releases held links. Name nodes to restore only their links.</source>
        <translation>恢复切断的链路并放行暂扣的链路。指定节点可只恢复其链路。</translation>
    </message>
    <message>
        <source>Heal node</source>
        <translation>恢复节点</translation>
    </message>
    <message>
        <source>Ends all faults of one node.</source>
        <translation>结束一个节点的所有故障。</translation>
    </message>
    <message>
        <source>This rule is already on.</source>
        <translation>此规则已启用。</translation>
    </message>
    <message>
        <source>This rule is already off.</source>
        <translation>此规则已关闭。</translation>
    </message>
    <message>
        <source>Turn on “%1”</source>
        <translation>启用“%1”</translation>
    </message>
    <message>
        <source>Turn off “%1”</source>
        <translation>关闭“%1”</translation>
    </message>
    <message>
        <source>Turn on “%1” for %2</source>
        <translation>为 %2 启用“%1”</translation>
    </message>
    <message>
        <source>Turn off “%1” for %2</source>
        <translation>为 %2 关闭“%1”</translation>
    </message>
    <message>
        <source>Set election timeout</source>
        <translation>设置选举超时</translation>
    </message>
    <message>
        <source>Enter a range such as 150-300ms. A single value sets the minimum, and the maximum is twice as long.</source>
        <translation>输入范围，如 150-300ms。只输入一个值时，它是最小值，最大值为其两倍。</translation>
    </message>
    <message>
        <source>Set minimum election timeout</source>
        <translation>设置最小选举超时</translation>
    </message>
    <message>
        <source>Set maximum election timeout</source>
        <translation>设置最大选举超时</translation>
    </message>
    <message>
        <source>Set heartbeat interval</source>
        <translation>设置心跳间隔</translation>
    </message>
    <message>
        <source>Limit messages in flight</source>
        <translation>限制在途消息数</translation>
    </message>
    <message>
        <source>Limit bytes in flight</source>
        <translation>限制在途字节数</translation>
    </message>
    <message>
        <source>Limit uncommitted bytes</source>
        <translation>限制未提交字节数</translation>
    </message>
    <message>
        <source>Limit pending reads</source>
        <translation>限制待处理读取数</translation>
    </message>
    <message>
        <source>Set snapshot entry threshold</source>
        <translation>设置快照条目数阈值</translation>
    </message>
    <message>
        <source>Set snapshot size threshold</source>
        <translation>设置快照大小阈值</translation>
    </message>
    <message>
        <source>Set entries kept after a snapshot</source>
        <translation>设置快照后保留的条目数</translation>
    </message>
    <message>
        <source>Limit snapshot chunks in flight</source>
        <translation>限制在途快照块数</translation>
    </message>
    <message>
        <source>Set speed</source>
        <translation>设置速度</translation>
    </message>
    <message>
        <source>1x is real time.</source>
        <translation>1x 为真实速度。</translation>
    </message>
    <message>
        <source>The speed must be between %1x and %2x.</source>
        <translation>速度必须在 %1x 到 %2x 之间。</translation>
    </message>
    <message>
        <source>Read key</source>
        <translation>读取键</translation>
    </message>
    <message>
        <source>Reads the key with ReadIndex. The reply appears in the Clients panel.</source>
        <translation>用 ReadIndex 读取该键。响应显示在“客户端”面板中。</translation>
    </message>
    <message>
        <source>Stop the stream of requests</source>
        <translation>停止请求流</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>上限</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Dark theme</source>
        <translation>深色主题</translation>
    </message>
    <message>
        <source>Light theme</source>
        <translation>浅色主题</translation>
    </message>
    <message>
        <source>High-contrast theme</source>
        <translation>高对比度主题</translation>
    </message>
    <message>
        <source>Language: %1</source>
        <translation>语言：%1</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Show panel: %1</source>
        <translation>显示面板：%1</translation>
    </message>
    <message>
        <source>Hide panel: %1</source>
        <translation>隐藏面板：%1</translation>
    </message>
    <message>
        <source>Add packet rule…</source>
        <translation>添加数据包规则…</translation>
    </message>
    <message>
        <source>Drops, delays or duplicates only certain messages, such as the next AppendEntries.</source>
        <translation>只丢弃、延迟或重复特定消息，例如下一条 AppendEntries。</translation>
    </message>
    <message>
        <source>Next message</source>
        <translation>下一条消息</translation>
    </message>
    <message>
        <source>Runs until a message reaches a node.</source>
        <translation>运行到有消息到达节点。</translation>
    </message>
    <message>
        <source>Previous message</source>
        <translation>上一条消息</translation>
    </message>
    <message>
        <source>Next term</source>
        <translation>下一个任期</translation>
    </message>
    <message>
        <source>Runs until a new term begins.</source>
        <translation>运行到新任期开始。</translation>
    </message>
    <message>
        <source>Previous term</source>
        <translation>上一个任期</translation>
    </message>
    <message>
        <source>Next election</source>
        <translation>下一次选举</translation>
    </message>
    <message>
        <source>Runs until a node starts an election.</source>
        <translation>运行到有节点发起选举。</translation>
    </message>
    <message>
        <source>Previous election</source>
        <translation>上一次选举</translation>
    </message>
    <message>
        <source>Next leader</source>
        <translation>下一任领导者</translation>
    </message>
    <message>
        <source>Runs until a candidate wins an election.</source>
        <translation>运行到有候选者赢得选举。</translation>
    </message>
    <message>
        <source>Previous leader</source>
        <translation>上一任领导者</translation>
    </message>
    <message>
        <source>Next commit</source>
        <translation>下一次提交</translation>
    </message>
    <message>
        <source>Runs until a leader commits an entry.</source>
        <translation>运行到领导者提交条目。</translation>
    </message>
    <message>
        <source>Previous commit</source>
        <translation>上一次提交</translation>
    </message>
    <message>
        <source>Next fault</source>
        <translation>下一个故障</translation>
    </message>
    <message>
        <source>Goes to the next point where a fault begins or ends.</source>
        <translation>前往下一处故障开始或结束的位置。</translation>
    </message>
    <message>
        <source>Previous fault</source>
        <translation>上一个故障</translation>
    </message>
    <message>
        <source>Next violation</source>
        <translation>下一处违反</translation>
    </message>
    <message>
        <source>Runs until one of Raft&apos;s properties is violated.</source>
        <translation>运行到 Raft 的某条性质被违反。</translation>
    </message>
    <message>
        <source>Previous violation</source>
        <translation>上一处违反</translation>
    </message>
    <message>
        <source>The playhead is at the start of the run.</source>
        <translation>播放位置已在运行的起点。</translation>
    </message>
    <message>
        <source>Advances by one step. The box next to the button sets the step size.</source>
        <translation>前进一步。可在按钮旁的选择框中设置步进单位。</translation>
    </message>
    <message>
        <source>Goes back one step. A live cluster keeps running while you look back; the Lab waits.</source>
        <translation>后退一步。回看时实时集群继续运行，实验室则会等待。</translation>
    </message>
    <message>
        <source>Pauses the run, or plays it from the playhead.</source>
        <translation>暂停运行，或从播放位置开始播放。</translation>
    </message>
    <message>
        <source>Play backward</source>
        <translation>倒放</translation>
    </message>
    <message>
        <source>Plays the run in reverse at the current speed.</source>
        <translation>以当前速度倒放。</translation>
    </message>
    <message>
        <source>Go to start</source>
        <translation>回到起点</translation>
    </message>
    <message>
        <source>Moves the playhead to the start of the run.</source>
        <translation>将播放位置移到运行的起点。</translation>
    </message>
    <message>
        <source>Go to now</source>
        <translation>回到现在</translation>
    </message>
    <message>
        <source>Moves the playhead to the latest event and follows the run.</source>
        <translation>将播放位置移到最新事件并跟随运行。</translation>
    </message>
    <message>
        <source>Runs slowly enough for you to follow each message.</source>
        <translation>慢速运行，让你看清每条消息。</translation>
    </message>
    <message>
        <source>Real time (1×)</source>
        <translation>真实速度（1×）</translation>
    </message>
    <message>
        <source>One second in the cluster takes one real second.</source>
        <translation>集群中的一秒等于现实中的一秒。</translation>
    </message>
    <message>
        <source>Runs as fast as your computer allows.</source>
        <translation>以计算机能达到的最快速度运行。</translation>
    </message>
    <message>
        <source>This speed is only available in the Lab and for recordings.</source>
        <translation>此速度仅适用于实验室和运行记录。</translation>
    </message>
    <message>
        <source>There is only one branch. Fork the run first.</source>
        <translation>只有一个分支。请先分叉。</translation>
    </message>
    <message>
        <source>Shows two branches at the same point in time and finds where they diverge.</source>
        <translation>显示两个分支的同一时刻，并找出分歧之处。</translation>
    </message>
    <message>
        <source>Shows a recording next to this run and finds the first decision that differs.</source>
        <translation>将运行记录与此运行并排显示，并找出首个不同的决策。</translation>
    </message>
    <message>
        <source>Go to first difference</source>
        <translation>前往首个差异</translation>
    </message>
    <message>
        <source>Moves the playhead to the point where the two branches diverge.</source>
        <translation>将播放位置移到两个分支的分歧处。</translation>
    </message>
    <message>
        <source>Previous branch</source>
        <translation>上一个分支</translation>
    </message>
    <message>
        <source>Next branch</source>
        <translation>下一个分支</translation>
    </message>
    <message>
        <source>Rename branch…</source>
        <translation>重命名分支…</translation>
    </message>
    <message>
        <source>Delete branch…</source>
        <translation>删除分支…</translation>
    </message>
    <message>
        <source>There are no bookmarks yet.</source>
        <translation>还没有书签。</translation>
    </message>
    <message>
        <source>Marks the position of the playhead so that you can return to it.</source>
        <translation>标记播放位置，以便稍后返回。</translation>
    </message>
    <message>
        <source>Restores what you last undid.</source>
        <translation>重做上次撤销的操作。</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>没有可重做的操作。</translation>
    </message>
    <message>
        <source>Starts a new branch at the playhead and keeps the current one.</source>
        <translation>在播放位置创建新分支，并保留当前分支。</translation>
    </message>
    <message>
        <source>Repeats the run with a different rule, timer or delay, and compares the two runs.</source>
        <translation>更改一条规则、定时器或延迟后重新运行，并比较两次运行。</translation>
    </message>
    <message>
        <source>Find action…</source>
        <translation>查找操作…</translation>
    </message>
    <message>
        <source>Searches all actions, faults, rules, settings and lessons.</source>
        <translation>搜索所有操作、故障、规则、设置和课程。</translation>
    </message>
    <message>
        <source>Search events</source>
        <translation>搜索事件</translation>
    </message>
    <message>
        <source>Filters the event list by text.</source>
        <translation>按文本筛选事件列表。</translation>
    </message>
    <message>
        <source>Scrolls the logs to an index.</source>
        <translation>将日志滚动到指定索引。</translation>
    </message>
    <message>
        <source>Explains the selected item, or what is blocking the cluster.</source>
        <translation>解释所选对象，或集群受阻的原因。</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the next panel.</source>
        <translation>将键盘焦点移到下一个面板。</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the previous panel.</source>
        <translation>将键盘焦点移到上一个面板。</translation>
    </message>
    <message>
        <source>Enters or leaves full-screen mode.</source>
        <translation>进入或退出全屏模式。</translation>
    </message>
    <message>
        <source>Moves all panels back to their default positions.</source>
        <translation>将所有面板移回默认位置。</translation>
    </message>
    <message>
        <source>Lists all keyboard shortcuts and lets you change them.</source>
        <translation>查看和修改所有键盘快捷键。</translation>
    </message>
    <message>
        <source>Shows the version and licenses.</source>
        <translation>显示版本和许可证。</translation>
    </message>
    <message>
        <source>Rule set</source>
        <translation>规则集</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Nothing changed: the packet is held, or it already arrives in that order.</source>
        <translation>没有变化：数据包已被暂扣，或本来就按此顺序到达。</translation>
    </message>
    <message>
        <source>Select or point at a packet in flight first.</source>
        <translation>请先选择或指向一个在途数据包。</translation>
    </message>
    <message>
        <source>Already delivered: the packet is waiting in the inbox of a paused node.</source>
        <translation>已送达：数据包正在已暂停节点的收件箱中等待。</translation>
    </message>
    <message>
        <source>Delivers the packet at once, even if it is delayed or held.</source>
        <translation>立即送达数据包，即使它被延迟或暂扣。</translation>
    </message>
    <message>
        <source>The packet never arrives.</source>
        <translation>该数据包永远不会到达。</translation>
    </message>
    <message>
        <source>Sends a second copy of the packet.</source>
        <translation>再发送一份该数据包的副本。</translation>
    </message>
    <message>
        <source>Holds the packet that you selected or are pointing at, or releases it.</source>
        <translation>暂扣或放行所选或所指的数据包。</translation>
    </message>
    <message>
        <source>Swap with the next packet</source>
        <translation>与下一个数据包交换</translation>
    </message>
    <message>
        <source>The packet waits until another packet on its link has arrived.</source>
        <translation>该数据包会等待同一链路上的另一个数据包先到达。</translation>
    </message>
    <message>
        <source>Deliver first on its link</source>
        <translation>在其链路上最先送达</translation>
    </message>
    <message>
        <source>The other packets on the link wait for this one.</source>
        <translation>链路上的其他数据包会等它先到达。</translation>
    </message>
    <message>
        <source>Deliver last on its link</source>
        <translation>在其链路上最后送达</translation>
    </message>
    <message>
        <source>Delivers the packet after all others now on its link.</source>
        <translation>该数据包会等待链路上现有的其他数据包全部到达。</translation>
    </message>
    <message>
        <source>Inspect this packet</source>
        <translation>检查此数据包</translation>
    </message>
    <message>
        <source>Shows the fields and bytes of the selected packet.</source>
        <translation>显示所选数据包的字段和字节。</translation>
    </message>
    <message>
        <source>Manual delivery</source>
        <translation>手动投递</translation>
    </message>
    <message>
        <source>Holds every packet until you deliver it.</source>
        <translation>暂扣每个数据包，直到你手动投递。</translation>
    </message>
    <message>
        <source>Pauses the cluster at an event, such as a message arriving or a leader stepping down.</source>
        <translation>在消息到达、领导者退位等事件发生时暂停集群。</translation>
    </message>
    <message>
        <source>Break on similar packets</source>
        <translation>为同类数据包设断点</translation>
    </message>
    <message>
        <source>Pauses before this receiver gets the same type of message from this sender.</source>
        <translation>在此接收方收到此发送方的同类消息之前暂停。</translation>
    </message>
    <message>
        <source>There are no breakpoints.</source>
        <translation>没有断点。</translation>
    </message>
    <message>
        <source>%1 already exists. Replace it?</source>
        <translation>%1 已存在。要替换吗？</translation>
    </message>
    <message>
        <source>Start the tour</source>
        <translation>开始导览</translation>
    </message>
    <message>
        <source>Guides you through the first steps: an election, a crash and a partition.</source>
        <translation>带你入门，体验选举、崩溃和分区。</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>Zooms in on the selected node to show more detail. You can also use the mouse wheel.</source>
        <translation>放大所选节点以显示更多细节。也可使用鼠标滚轮。</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>适应窗口</translation>
    </message>
    <message>
        <source>Shows the whole cluster.</source>
        <translation>显示整个集群。</translation>
    </message>
    <message>
        <source>Move node in the picture</source>
        <translation>在图中移动节点</translation>
    </message>
    <message>
        <source>Use the arrow keys, or hold Shift and drag the node.</source>
        <translation>使用方向键，或按住 Shift 拖动节点。</translation>
    </message>
    <message>
        <source>Arranges the nodes in a circle.</source>
        <translation>将节点排成一圈。</translation>
    </message>
    <message>
        <source>Arranges the nodes in rows, which suits large clusters.</source>
        <translation>将节点按行排列，适合大型集群。</translation>
    </message>
    <message>
        <source>Data centers</source>
        <translation>数据中心</translation>
    </message>
    <message>
        <source>Groups the nodes by data center, or by their side of a partition.</source>
        <translation>按数据中心或所在分区将节点分组。</translation>
    </message>
    <message>
        <source>Keeps the nodes where you put them. Hold Shift and drag to move one.</source>
        <translation>节点停留在你放置的位置。按住 Shift 拖动即可移动。</translation>
    </message>
    <message>
        <source>Edit data centers…</source>
        <translation>编辑数据中心…</translation>
    </message>
    <message>
        <source>Names the data centers and assigns nodes to them.</source>
        <translation>为数据中心命名并分配节点。</translation>
    </message>
    <message>
        <source>No cluster is open.</source>
        <translation>没有打开的集群。</translation>
    </message>
    <message>
        <source>Reset node positions</source>
        <translation>重置节点位置</translation>
    </message>
    <message>
        <source>Puts all nodes back on the ring.</source>
        <translation>将所有节点放回环上。</translation>
    </message>
    <message>
        <source>Select a link first: R steps through the links of the selected node.</source>
        <translation>请先选择链路：按 R 可依次选择所选节点的链路。</translation>
    </message>
    <message>
        <source>Cut or restore this link</source>
        <translation>切断或恢复此链路</translation>
    </message>
    <message>
        <source>Affects one direction only. You can also drag from one node to another.</source>
        <translation>只影响一个方向。也可从一个节点拖到另一个节点。</translation>
    </message>
    <message>
        <source>Packets wait on the link until you release it.</source>
        <translation>数据包在链路上等待，直到你放行。</translation>
    </message>
    <message>
        <source>Select next link</source>
        <translation>选择下一条链路</translation>
    </message>
    <message>
        <source>Steps through the outgoing and then the incoming links of the selected node.</source>
        <translation>依次选择所选节点的出站链路和入站链路。</translation>
    </message>
    <message>
        <source>Select previous link</source>
        <translation>选择上一条链路</translation>
    </message>
    <message>
        <source>No packet is in flight.</source>
        <translation>没有在途数据包。</translation>
    </message>
    <message>
        <source>Select next packet</source>
        <translation>选择下一个数据包</translation>
    </message>
    <message>
        <source>Steps through the packets in flight, oldest first.</source>
        <translation>从最早的开始，依次选择在途数据包。</translation>
    </message>
    <message>
        <source>Select previous packet</source>
        <translation>选择上一个数据包</translation>
    </message>
    <message>
        <source>Presenter mode</source>
        <translation>演示模式</translation>
    </message>
    <message>
        <source>Workspace</source>
        <translation>工作区</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>学习</translation>
    </message>
    <message>
        <source>Shows a large picture with the logs and a legend.</source>
        <translation>显示大幅集群图、日志和图例。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Shows the controls for faults, members, timers and rules.</source>
        <translation>显示故障、成员、定时器和规则的控件。</translation>
    </message>
    <message>
        <source>Analyze</source>
        <translation>分析</translation>
    </message>
    <message>
        <source>Changes the theme, text size, animations and language.</source>
        <translation>更改主题、文字大小、动画和语言。</translation>
    </message>
    <message>
        <source>Before you continue, restart and reconnect all nodes, including the wiped ones.</source>
        <translation>继续之前，请重启并重新连接所有节点，包括磁盘被清空的节点。</translation>
    </message>
    <message>
        <source>Use %1 rules</source>
        <comment>a rule set</comment>
        <translation>使用“%1”规则集</translation>
    </message>
    <message>
        <source>Next election timeout</source>
        <translation>下一次选举超时</translation>
    </message>
    <message>
        <source>Next election timeout of %1, in milliseconds:</source>
        <translation>%1 的下一次选举超时（毫秒）：</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Choose another run…</source>
        <translation>选择其他运行…</translation>
    </message>
    <message>
        <source>Reads the imported log again and lists its tests.</source>
        <translation>重新读取导入的日志并列出其中的测试。</translation>
    </message>
    <message>
        <source>No imported log is open.</source>
        <translation>未打开导入的日志。</translation>
    </message>
    <message>
        <source>Wait until the recording has been read.</source>
        <translation>请等待运行记录读取完毕。</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export run as web page…</source>
        <translation>将运行导出为网页…</translation>
    </message>
    <message>
        <source>Saves the run as one HTML file that plays offline in any browser.</source>
        <translation>将运行保存为单个 HTML 文件，可在任意浏览器中离线播放。</translation>
    </message>
    <message>
        <source>%1 Default: %2.</source>
        <comment>a description, a value</comment>
        <translation>%1默认：%2。</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Point at a node, a message, a link or an entry, and press F1.</source>
        <translation>指向节点、消息、链路或条目，然后按 F1。</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>新建课程</translation>
    </message>
    <message>
        <source>Starts five nodes in the Lab and opens the editor for lessons and exercises.</source>
        <translation>在实验室中启动五个节点，并打开课程和练习的编辑器。</translation>
    </message>
    <message>
        <source>New lesson from this run</source>
        <translation>基于本次运行新建课程</translation>
    </message>
    <message>
        <source>Opens your commands in the lesson editor, where you can add captions and save them as a scenario.</source>
        <translation>在课程编辑器中打开你的命令，可添加解说并保存为场景。</translation>
    </message>
    <message>
        <source>Edit lesson</source>
        <translation>编辑课程</translation>
    </message>
    <message>
        <source>Opens the current lesson or exercise in the editor.</source>
        <translation>在编辑器中打开当前课程或练习。</translation>
    </message>
    <message>
        <source>Save lesson as…</source>
        <translation>课程另存为…</translation>
    </message>
    <message>
        <source>Saves the lesson in the editor under a new name.</source>
        <translation>以新名称保存编辑器中的课程。</translation>
    </message>
    <message>
        <source>Export lesson as web page…</source>
        <translation>将课程导出为网页…</translation>
    </message>
    <message>
        <source>Saves the current lesson as one file that plays in a browser.</source>
        <translation>将当前课程保存为可在浏览器中播放的单个文件。</translation>
    </message>
    <message>
        <source>Export course as web page…</source>
        <translation>将课程集导出为网页…</translation>
    </message>
    <message>
        <source>Saves all lessons of the current course as one file that plays in a browser.</source>
        <translation>将当前课程集的所有课程保存为可在浏览器中播放的单个文件。</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>课程(&amp;L)</translation>
    </message>
    <message>
        <source>Introduction to Raft</source>
        <translation>Raft 入门</translation>
    </message>
    <message>
        <source>Explains Raft from the beginning, in about ten minutes.</source>
        <translation>用大约十分钟从头讲解 Raft。</translation>
    </message>
    <message>
        <source>Open lesson file…</source>
        <translation>打开课程文件…</translation>
    </message>
    <message>
        <source>Opens a lesson, an exercise or a student&apos;s submission.</source>
        <translation>打开课程、练习或学生的作业。</translation>
    </message>
    <message>
        <source>Reset progress…</source>
        <translation>重置进度…</translation>
    </message>
    <message>
        <source>Marks all lessons and exercises as not completed.</source>
        <translation>将所有课程和练习标为未完成。</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>交作业…</translation>
    </message>
    <message>
        <source>Saves your moves and answers as a file for your lecturer.</source>
        <translation>将你的操作和答案保存为文件，以便交给老师。</translation>
    </message>
    <message>
        <source>Show solution</source>
        <translation>显示解法</translation>
    </message>
    <message>
        <source>Replaces your attempt with the author&apos;s solution.</source>
        <translation>用作者的解法替换你的尝试。</translation>
    </message>
    <message>
        <source>Shows the cluster, logs and caption full screen in large type. Works with a presentation remote; Esc exits.</source>
        <translation>以大字号全屏显示集群、日志和解说。支持翻页笔；按 Esc 退出。</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Lesson %1: %2</source>
        <comment>its number, its title</comment>
        <translation>课程 %1：%2</translation>
    </message>
    <message>
        <source>Linger on key moments</source>
        <translation>在关键时刻停留</translation>
    </message>
    <message>
        <source>At teaching speed, waits at each election, new leader and commit until you have read the sentence.</source>
        <translation>以教学速度播放时，在每次选举、每个新领导者和每次提交处停留，留出阅读时间。</translation>
    </message>
    <message>
        <source>Open copied link</source>
        <translation>打开已复制的链接</translation>
    </message>
    <message>
        <source>Opens the run whose link is on the clipboard, for example from a web page of Raftarium.</source>
        <translation>打开剪贴板中的链接所指的运行，例如来自 Raftarium 网页的链接。</translation>
    </message>
    <message>
        <source>Copy link to this run</source>
        <translation>复制这次运行的链接</translation>
    </message>
    <message>
        <source>Copies the seed and the commands up to the playhead, for a web page or another Raftarium.</source>
        <translation>复制种子和播放位置之前的命令，供网页或另一个 Raftarium 使用。</translation>
    </message>
    <message>
        <source>Only a run in the Lab can be repeated from a link.</source>
        <translation>只有实验室中的运行才能通过链接重现。</translation>
    </message>
    <message>
        <source>A link cannot hold your program. Record the run instead.</source>
        <translation>链接无法包含你的程序。请改为记录运行。</translation>
    </message>
    <message>
        <source>The running node with the most up-to-date log becomes the leader. Committed entries that are missing from its log are lost permanently. Nodes that are down, or that hold such entries, lose their disks.</source>
        <translation>运行中日志最新的节点将成为领导者。其日志中缺少的已提交条目将永久丢失。已宕机或持有这类条目的节点，其磁盘将被清空。</translation>
    </message>
    <message>
        <source>Opens a saved run, recordings, other programs&apos; logs, a lesson, an exercise or a submission.</source>
        <translation>打开已保存的运行、运行记录、其他程序的日志、课程、练习或作业。</translation>
    </message>
    <message>
        <source>The Lab&apos;s disks are simulated and cannot be saved. Save the run instead.</source>
        <translation>实验室的磁盘是模拟的，无法保存。请改为保存此运行。</translation>
    </message>
    <message>
        <source>Another program&apos;s disks cannot be saved. Save the run instead.</source>
        <translation>无法保存其他程序的磁盘。请改为保存运行。</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Saves the run under a new name.</source>
        <translation>以新名称保存运行。</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>Clear recent files</source>
        <translation>清除最近打开的文件</translation>
    </message>
    <message>
        <source>Read through the log</source>
        <translation>通过日志读取</translation>
    </message>
    <message>
        <source>Reads the last key written. The read is committed like an entry.</source>
        <translation>读取最近写入的键。读请求像条目一样被提交。</translation>
    </message>
    <message>
        <source>ReadIndex read</source>
        <translation>ReadIndex 读取</translation>
    </message>
    <message>
        <source>Reads the last key written, after a majority has confirmed the leader.</source>
        <translation>在多数派确认领导者之后，读取最近写入的键。</translation>
    </message>
    <message>
        <source>Lease read</source>
        <translation>租约读取</translation>
    </message>
    <message>
        <source>Reads the last key written. A leader with a lease replies at once.</source>
        <translation>读取最近写入的键。持有租约的领导者会立即响应。</translation>
    </message>
    <message>
        <source>Local read</source>
        <translation>本地读取</translation>
    </message>
    <message>
        <source>Reads the last key written from one node, so the value may be stale.</source>
        <translation>从单个节点读取最近写入的键，因此值可能已过期。</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Reads this key. The reply appears in the Clients panel.</source>
        <translation>读取此键。响应显示在“客户端”面板中。</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Bookmarks</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Shows the space-time diagram, charts and the clients&apos; history.</source>
        <translation>显示时空图、图表和客户端历史。</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Opens the guides and the reference, which are in English.</source>
        <translation>打开指南和参考文档（仅有英文版）。</translation>
    </message>
    <message>
        <source>Saves the run with its branches and bookmarks. In the editor, it saves the lesson.</source>
        <translation>保存运行及其分支和书签。在编辑器中则保存课程。</translation>
    </message>
    <message>
        <source>Append several entries</source>
        <translation>追加多个条目</translation>
    </message>
    <message>
        <source>Sends “set x 1”, “set x 2” and so on in one request.</source>
        <translation>在一个请求中发送“set x 1”、“set x 2”等。</translation>
    </message>
    <message>
        <source>You can append 1 to %1 entries at once.</source>
        <translation>一次可以追加 1 到 %1 个条目。</translation>
    </message>
    <message>
        <source>Sends this command to the node that you name, or to any node.</source>
        <translation>将此命令发送给你指定的节点或任意节点。</translation>
    </message>
    <message>
        <source>%1 “%2”</source>
        <comment>Undo or Redo, an action</comment>
        <translation>%1“%2”</translation>
    </message>
    <message>
        <source>Takes back your last action, and returns to the moment before it.</source>
        <translation>撤销上一个操作，并回到该操作之前的时刻。</translation>
    </message>
    <message>
        <source>This run of another program cannot be taken back.</source>
        <translation>其他程序的这次运行无法回退。</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>没有可撤销的操作。</translation>
    </message>
    <message>
        <source>its branch is missing, or runs differently in this release</source>
        <translation>其分支缺失，或在此版本中的运行结果不同</translation>
    </message>
    <message>
        <source>the draft is damaged</source>
        <translation>草稿已损坏</translation>
    </message>
    <message>
        <source>You %1.</source>
        <comment>what you do</comment>
        <translation>你%1。</translation>
    </message>
    <message>
        <source>Mark fates</source>
        <translation>标出条目的命运</translation>
    </message>
    <message>
        <source>Marks entries in the logs as safe, open or doomed, unless their node knows that they are committed.</source>
        <translation>在日志中把条目标为安全、未定或注定丢失；节点已知提交的条目不标。</translation>
    </message>
    <message>
        <source>New from logs…</source>
        <translation>从日志新建…</translation>
    </message>
    <message>
        <source>Tells whether given logs can occur, who can win an election, and which entries are safe.</source>
        <translation>判断给定的日志能否出现、谁能赢得选举，以及哪些条目是安全的。</translation>
    </message>
    <message>
        <source>Plays the lesson up to its next caption. A second press skips there.</source>
        <translation>播放课程直到下一条解说。再按一次可直接跳到该处。</translation>
    </message>
    <message>
        <source>Ask me</source>
        <translation>考考我</translation>
    </message>
    <message>
        <source>Stops before a node decides something, and lets you predict the decision.</source>
        <translation>在节点做出决定之前暂停，让你预测它的决定。</translation>
    </message>
</context>
<context>
    <name>app::complaints</name>
    <message>
        <source>This recording cannot be opened.</source>
        <translation>无法打开此运行记录。</translation>
    </message>
    <message>
        <source>Choose another file: recordings end in .raftlog or .raftlog.gz.</source>
        <translation>请选择其他文件：运行记录以 .raftlog 或 .raftlog.gz 结尾。</translation>
    </message>
    <message>
        <source>This scenario cannot be opened.</source>
        <translation>无法打开此场景。</translation>
    </message>
    <message>
        <source>The cluster could not start.</source>
        <translation>集群无法启动。</translation>
    </message>
    <message>
        <source>The Lab could not start.</source>
        <translation>实验室无法启动。</translation>
    </message>
    <message>
        <source>The run could not be recorded.</source>
        <translation>无法记录此运行。</translation>
    </message>
    <message>
        <source>The cluster was not saved.</source>
        <translation>集群未保存。</translation>
    </message>
    <message>
        <source>Record it to a file instead: a recording keeps everything.</source>
        <translation>请改为记录到文件：运行记录会保留一切。</translation>
    </message>
    <message>
        <source>Choose a new directory.</source>
        <translation>请选择一个新目录。</translation>
    </message>
    <message>
        <source>Correct the file or choose another scenario.</source>
        <translation>请修正文件或选择其他场景。</translation>
    </message>
    <message>
        <source>This scenario is shown in English.</source>
        <translation>此场景将以英文显示。</translation>
    </message>
    <message>
        <source>Correct its translation and open the scenario again.</source>
        <translation>请修正其翻译后重新打开场景。</translation>
    </message>
    <message>
        <source>The run cannot be forked here.</source>
        <translation>无法在此处分叉。</translation>
    </message>
    <message>
        <source>This run cannot be repeated.</source>
        <translation>无法重现此运行。</translation>
    </message>
    <message>
        <source>This run cannot be saved as a scenario.</source>
        <translation>此运行无法保存为场景。</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>Choose another file name or directory.</source>
        <translation>请选择其他文件名或目录。</translation>
    </message>
    <message>
        <source>Nothing was opened.</source>
        <translation>未打开任何内容。</translation>
    </message>
    <message>
        <source>Choose a recording, a log, a lesson, an exercise or a submission.</source>
        <translation>请选择运行记录、日志、课程、练习或作业。</translation>
    </message>
    <message>
        <source>The run was not saved.</source>
        <translation>运行未保存。</translation>
    </message>
    <message>
        <source>It is still open. Use File › Save as… to choose another place.</source>
        <translation>运行仍处于打开状态。请通过“文件 › 另存为…”选择其他位置。</translation>
    </message>
    <message>
        <source>This saved run cannot be opened.</source>
        <translation>无法打开此已保存的运行。</translation>
    </message>
    <message>
        <source>Choose another file.</source>
        <translation>请选择其他文件。</translation>
    </message>
    <message>
        <source>Try again with different settings (%1).</source>
        <translation>请更改设置后重试（%1）。</translation>
    </message>
    <message>
        <source>Move the playhead, or start a new run in the Lab (%1).</source>
        <translation>请移动播放位置，或在实验室中开始新的运行（%1）。</translation>
    </message>
    <message>
        <source>Start a new run in the Lab (%1), where the same seed always gives the same run.</source>
        <translation>请在实验室中开始新的运行（%1），在那里相同的种子总能得到相同的运行。</translation>
    </message>
</context>
<context>
    <name>app::experiments</name>
    <message>
        <source>%1
%2 % of the runs: at most %3 ms</source>
        <comment>a group; a share; a time</comment>
        <translation>%1
%2% 的运行：至多 %3 ms</translation>
    </message>
    <message>
        <source>%1
%2 % lost: %3 ms</source>
        <comment>a curve; a share; a time</comment>
        <translation>%1
丢失 %2%：%3 ms</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Timeouts</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>Longest</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>Loss and commit latency</source>
        <translation>丢包与提交延迟</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>最慢</translation>
    </message>
    <message>
        <source>Size and throughput</source>
        <translation>规模与吞吐量</translation>
    </message>
    <message>
        <source>%1–%2 ms</source>
        <comment>from, to</comment>
        <translation>%1–%2 ms</translation>
    </message>
    <message>
        <source>%1 %</source>
        <comment>a share</comment>
        <translation>%1%</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Cumulative percent of runs</source>
        <translation>运行的累计百分比</translation>
    </message>
    <message>
        <source>Effect of randomness</source>
        <translation>随机性的影响</translation>
    </message>
    <message>
        <source>Effect of shorter timeouts</source>
        <translation>缩短超时的影响</translation>
    </message>
    <message>
        <source>Packet loss (%)</source>
        <translation>丢包率（%）</translation>
    </message>
    <message>
        <source>maximum</source>
        <translation>最大值</translation>
    </message>
    <message>
        <source>95th percentile</source>
        <translation>第 95 百分位数</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>minimum</source>
        <translation>最小值</translation>
    </message>
    <message>
        <source>%1
%2 voters: %3 entries per second</source>
        <comment>a curve; a number; a rate</comment>
        <translation>%1
%2 个投票成员：每秒 %3 个条目</translation>
    </message>
    <message>
        <source>How long are five nodes without a leader after the leader crashes? Each curve shows one range of election timeouts, as in Figure 16 of the paper (§9.3). A broadcast takes 15 ms, and two of the four remaining nodes cannot be elected.</source>
        <translation>领导者崩溃后，五节点集群会有多久没有领导者？与论文图 16（§9.3）一样，每条曲线对应一个选举超时范围。一次广播耗时 15 ms，其余四个节点中有两个无法当选。</translation>
    </message>
    <message>
        <source>Time without a leader (ms)</source>
        <translation>无领导者时长（ms）</translation>
    </message>
    <message>
        <source>How long does it take to commit an entry when packets are dropped? The cluster has five nodes and a link delay of 5 ± 2 ms.</source>
        <translation>丢包时提交一个条目需要多久？集群有五个节点，链路延迟为 5 ± 2 ms。</translation>
    </message>
    <message>
        <source>Commit latency (ms)</source>
        <translation>提交延迟（ms）</translation>
    </message>
    <message>
        <source>How does the number of voters affect throughput? Clients keep 64 requests outstanding at all times.</source>
        <translation>投票成员的数量如何影响吞吐量？客户端始终保持 64 个未完成的请求。</translation>
    </message>
    <message>
        <source>Entries committed per second</source>
        <translation>每秒提交的条目数</translation>
    </message>
    <message>
        <source>Lowest</source>
        <translation>最低</translation>
    </message>
    <message>
        <source>PreVote and a flapping node</source>
        <translation>PreVote 与时断时续的节点</translation>
    </message>
    <message>
        <source>For one minute, one of five nodes is isolated for 700 ms of every second. How long is there no leader, with and without PreVote (dissertation §9.6)?</source>
        <translation>在一分钟内，五个节点中的一个每秒被隔离 700 ms。启用和关闭 PreVote 时，各有多久没有领导者（博士论文 §9.6）？</translation>
    </message>
    <message>
        <source>with PreVote</source>
        <translation>启用 PreVote</translation>
    </message>
    <message>
        <source>without PreVote</source>
        <translation>关闭 PreVote</translation>
    </message>
</context>
<context>
    <name>app::page</name>
    <message>
        <source>there is nothing in this range; the run ends at %1</source>
        <translation>此范围内没有内容；运行结束于 %1</translation>
    </message>
    <message>
        <source>the export was canceled</source>
        <translation>导出已取消</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Not yet on disk</source>
        <translation>尚未落盘</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>This recording does not contain the nodes&apos; logs.</source>
        <translation>此运行记录不含节点的日志。</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Numbers and colors show the term. A node&apos;s outer ring is its election timer.</source>
        <translation>数字和颜色表示任期。节点的外环是选举定时器。</translation>
    </message>
    <message>
        <source>Vote granted</source>
        <translation>同意投票</translation>
    </message>
    <message>
        <source>Vote denied</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>Entries accepted</source>
        <translation>接受条目</translation>
    </message>
    <message>
        <source>Entries rejected</source>
        <translation>条目被拒绝</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Client request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>Lost message</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>上一条</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一条</translation>
    </message>
    <message>
        <source>Show answer</source>
        <translation>显示答案</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Next variant</source>
        <translation>下一个变体</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>变体</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Switch between light and dark</source>
        <translation>切换浅色和深色</translation>
    </message>
    <message>
        <source>Copy a link to this instant</source>
        <translation>复制此时刻的链接</translation>
    </message>
    <message>
        <source>Link copied</source>
        <translation>链接已复制</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>回答正确。</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>不太对。</translation>
    </message>
    <message>
        <source>Takeaway</source>
        <translation>要点</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Hint %1</source>
        <translation>提示 %1</translation>
    </message>
    <message>
        <source>Moves allowed: %1</source>
        <translation>允许步数：%1</translation>
    </message>
    <message>
        <source>Save this exercise to solve it in Raftarium</source>
        <translation>保存此练习，到 Raftarium 中解答</translation>
    </message>
    <message>
        <source>Standard</source>
        <translation>标准</translation>
    </message>
    <message>
        <source>the lesson is too long for a web page; shorten it, or record it and export a range of the recording</source>
        <translation>课程过长，无法导出为网页；请缩短课程，或先记录再导出其中一段</translation>
    </message>
    <message>
        <source>A Raft run</source>
        <translation>一次 Raft 运行</translation>
    </message>
    <message>
        <source>the run is too long for a web page: it has %1 events, and a page holds %2. Choose a shorter range, such as %3 to %4 (--from %3 --to %4)</source>
        <translation>运行过长，无法导出为网页：共有 %1 个事件，而一个网页最多容纳 %2 个。请缩小范围，例如 %3 到 %4（--from %3 --to %4）</translation>
    </message>
    <message>
        <source>Play freely</source>
        <translation>自由探索</translation>
    </message>
    <message>
        <source>Your own cluster: append entries, kill nodes, partition the network and ask why.</source>
        <translation>你自己的集群：追加条目、杀死节点、制造网络分区，并询问原因。</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>终止领导者</translation>
    </message>
    <message>
        <source>Partition…</source>
        <translation>分区…</translation>
    </message>
    <message>
        <source>Check the nodes of one side. You can also draw a line across the picture.</source>
        <translation>勾选其中一侧的节点。你也可以在图上画一条线。</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>更多…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Click a node, a message or an entry.</source>
        <translation>点击节点、消息或条目。</translation>
    </message>
    <message>
        <source>Messages in flight</source>
        <translation>在途消息数</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>发送时间</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>返回课程</translation>
    </message>
    <message>
        <source>This is your own run now. The lesson continues where you left it.</source>
        <translation>现在是你自己的运行。课程会从你离开的地方继续。</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>交作业</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>学号</translation>
    </message>
    <message>
        <source>The exercise differs for each student. Enter the ID that your lecturer knows you by.</source>
        <translation>每位学生的练习都不同。请输入老师用来识别你的学号。</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>步数：%1</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>打开文件…</translation>
    </message>
    <message>
        <source>Save as scenario</source>
        <translation>保存为场景</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>You can also drop an exercise, a submission or a scenario on this page.</source>
        <translation>你也可以把练习、提交文件或场景拖到本页面上。</translation>
    </message>
    <message>
        <source>The file is too large.</source>
        <translation>文件太大。</translation>
    </message>
    <message>
        <source>This page only plays. To give commands and solve exercises, export it from a Raftarium that was built with ./run --web.</source>
        <translation>本网页只能播放。如需发出命令和完成练习，请用以 ./run --web 构建的 Raftarium 导出。</translation>
    </message>
    <message>
        <source>Allowed: %1</source>
        <translation>允许：%1</translation>
    </message>
    <message>
        <source>The engine has stopped. Reload the page.</source>
        <translation>引擎已停止。请重新加载页面。</translation>
    </message>
    <message>
        <source>Append at %1</source>
        <translation>在 %1 追加</translation>
    </message>
    <message>
        <source>The goal has not been reached yet. You can still hand in this attempt.</source>
        <translation>目标尚未达成。你仍然可以提交这次尝试。</translation>
    </message>
    <message>
        <source>All nodes start as followers. Press Play to watch the first election.</source>
        <translation>所有节点都以跟随者身份启动。点击播放观看第一次选举。</translation>
    </message>
    <message>
        <source>Click a node, a link or a message for its commands. Draw a line across the picture to partition the cluster.</source>
        <translation>点击节点、链路或消息可查看相应命令。在图上画一条线即可制造分区。</translation>
    </message>
    <message>
        <source>%1 (at some point)</source>
        <translation>%1（某一时刻）</translation>
    </message>
    <message>
        <source>%1 (the whole time)</source>
        <translation>%1（全程）</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>暂扣</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>立即投递</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Read mode</source>
        <translation>读模式</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Restore %1 → %2</source>
        <translation>恢复 %1 → %2</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>Heal: %1</source>
        <translation>恢复：%1</translation>
    </message>
    <message>
        <source>Fill in every field.</source>
        <translation>请填写所有字段。</translation>
    </message>
    <message>
        <source>The run is too long for a web page. Undo a command, or start over.</source>
        <translation>这次运行对网页来说太长了。请撤销命令或重新开始。</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>没有可撤销的操作。</translation>
    </message>
    <message>
        <source>Solved at %1.</source>
        <translation>已在 %1 解出。</translation>
    </message>
    <message>
        <source>a link holds at most %1 characters, %2 events and one hour of cluster time</source>
        <translation>链接最多容纳 %1 个字符、%2 个事件和一小时的集群时间</translation>
    </message>
    <message>
        <source>the link is damaged or incomplete</source>
        <translation>链接已损坏或不完整</translation>
    </message>
    <message>
        <source>Highest term</source>
        <translation>最高任期</translation>
    </message>
    <message>
        <source>This discards your moves and answers.</source>
        <translation>这会丢弃你的操作和答案。</translation>
    </message>
    <message>
        <source>Not every question has been answered.</source>
        <translation>还有问题没有回答。</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>重试次数</translation>
    </message>
    <message>
        <source>Serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>Known to be committed</source>
        <translation>已知已提交</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>尚不知是否已提交</translation>
    </message>
    <message>
        <source>Overwritten</source>
        <translation>已被覆盖</translation>
    </message>
    <message>
        <source>This discards your solution, your moves and your answers.</source>
        <translation>这会丢弃你的解答、操作和答案。</translation>
    </message>
    <message>
        <source>This run does not reach the goal, but your solution is kept.</source>
        <translation>这次运行没有达成目标，但你的解答仍然保留。</translation>
    </message>
    <message>
        <source>Back to my solution</source>
        <translation>回到我的解答</translation>
    </message>
    <message>
        <source>Your last run did not reach the goal, so this hands in your solution.</source>
        <translation>你最近一次运行没有达成目标，因此提交的是你之前的解答。</translation>
    </message>
    <message>
        <source>Continue my later attempt</source>
        <translation>继续我之后的尝试</translation>
    </message>
    <message>
        <source>Back to my attempt</source>
        <translation>回到我的尝试</translation>
    </message>
    <message>
        <source>Open the attempt of “%1”</source>
        <translation>打开“%1”的尝试</translation>
    </message>
    <message>
        <source>This attempt belongs to “%1”.</source>
        <translation>这次尝试属于“%1”。</translation>
    </message>
    <message>
        <source>Make “%1” my ID</source>
        <translation>将“%1”设为我的学号</translation>
    </message>
    <message>
        <source>This browser cannot keep your attempt. Hand it in before you close the page.</source>
        <translation>此浏览器无法保存你的尝试。请在关闭网页前交作业。</translation>
    </message>
    <message>
        <source>Look for %1 in your downloads.</source>
        <translation>请在下载内容中查找 %1。</translation>
    </message>
    <message>
        <source>Upload that file to your course. It has the student ID “%1”.</source>
        <translation>请把该文件上传到你的课程。其中的学号是“%1”。</translation>
    </message>
    <message>
        <source>If it is not there, copy this text and save it in a text file.</source>
        <translation>如果找不到，请复制这段文本并保存为文本文件。</translation>
    </message>
    <message>
        <source>Or copy the link, open it in a new browser tab, and try again there.</source>
        <translation>也可以复制链接，在新标签页中打开后再试。</translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation>文件内容</translation>
    </message>
    <message>
        <source>Copy text</source>
        <translation>复制文本</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message>
        <source>Text copied</source>
        <translation>文本已复制</translation>
    </message>
    <message>
        <source>The browser does not let the page copy. Copy the selected text yourself.</source>
        <translation>浏览器不允许网页复制。请自行复制选中的文本。</translation>
    </message>
    <message>
        <source>Copy a link to this exercise</source>
        <translation>复制此练习的链接</translation>
    </message>
    <message>
        <source>The link is damaged or incomplete.</source>
        <translation>链接已损坏或不完整。</translation>
    </message>
    <message>
        <source>This page needs a current browser with JavaScript. Phones often show a downloaded page without it. Open the page at its web address, or open the file on a computer.</source>
        <translation>此网页需要启用了 JavaScript 的新版浏览器。手机打开下载的网页时常常不运行 JavaScript。请通过网址打开，或在电脑上打开该文件。</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Bring over my moves from another version</source>
        <translation>把我在另一版本中的操作带到这里</translation>
    </message>
    <message>
        <source>The course has another version of this exercise, probably a newer one. This version may earn no points.</source>
        <translation>课程中有这道练习的另一个版本，很可能更新。当前打开的版本可能无法得分。</translation>
    </message>
    <message>
        <source>Continue there with these moves</source>
        <translation>带着这些操作到那里继续</translation>
    </message>
    <message>
        <source>Open the course&apos;s version</source>
        <translation>打开课程中的版本</translation>
    </message>
    <message>
        <source>This attempt differs from the current one in this browser. Both are kept.</source>
        <translation>这次尝试与此浏览器中的当前尝试不同。两者都会保留。</translation>
    </message>
    <message>
        <source>Make this the current attempt</source>
        <translation>将它设为当前尝试</translation>
    </message>
    <message>
        <source>Open another kept attempt (%1)</source>
        <translation>打开保留的另一次尝试（%1）</translation>
    </message>
    <message>
        <source>Answers: %1</source>
        <translation>已答：%1</translation>
    </message>
    <message>
        <source>This discards the attempt that you see, and opens your current one.</source>
        <translation>这会丢弃正在显示的尝试，并打开你的当前尝试。</translation>
    </message>
    <message>
        <source>In another tab, you started over or chose another attempt. This tab now shows the same.</source>
        <translation>你在另一个标签页中重新开始或选择了另一次尝试。此标签页现已同步。</translation>
    </message>
    <message>
        <source>This closes the attempt of “%1” and opens your own.</source>
        <translation>这会关闭“%1”的尝试，并打开你自己的尝试。</translation>
    </message>
    <message>
        <source>The exercise differs for each ID, so this attempt keeps its ID. Even if that is mistyped, Moodle, Canvas and Gradescope tell your lecturer who sent the file.</source>
        <translation>练习因学号而异，因此这次尝试的学号不能更改。即使学号输错，Moodle、Canvas 和 Gradescope 也会告诉老师是谁提交了文件。</translation>
    </message>
    <message>
        <source>Use another ID…</source>
        <translation>使用其他学号…</translation>
    </message>
    <message>
        <source>The exercise differs for each ID, so with a new ID you start from the beginning. The attempt of “%1” is kept, and you can still open it and hand it in.</source>
        <translation>练习因学号而异，因此换用新学号后要从头开始。“%1”的尝试会保留，你仍可打开并提交。</translation>
    </message>
    <message>
        <source>More below</source>
        <translation>下方还有内容</translation>
    </message>
    <message>
        <source>Also try:</source>
        <translation>还可以试试：</translation>
    </message>
    <message>
        <source>This command applies to no node right now.</source>
        <translation>此命令目前不适用于任何节点。</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>New from logs…</source>
        <translation>从日志新建…</translation>
    </message>
    <message>
        <source>Logs as text</source>
        <translation>日志文本</translation>
    </message>
    <message>
        <source>Type or paste the terms of each log, with “/” between logs, “-” for an empty log and “?” for an unknown one. Or change a cell below.</source>
        <translation>输入或粘贴每份日志的任期：日志之间用“/”分隔，“-”表示空日志，“?”表示未知日志。也可以修改下面的单元格。</translation>
    </message>
    <message>
        <source>Start from</source>
        <translation>选择起点</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>Remove node</source>
        <translation>移除节点</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>any</source>
        <comment>term or vote</comment>
        <translation>任意</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>%1, index %2</source>
        <translation>%1，索引 %2</translation>
    </message>
    <message>
        <source>Play the run</source>
        <translation>播放这段运行</translation>
    </message>
    <message>
        <source>Skip to its end</source>
        <translation>跳到结尾</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Edit the logs</source>
        <translation>编辑日志</translation>
    </message>
    <message>
        <source>Other logs</source>
        <translation>换一组日志</translation>
    </message>
    <message>
        <source>Back to the question</source>
        <translation>回到问题</translation>
    </message>
    <message>
        <source>Mark fates</source>
        <translation>标出条目的命运</translation>
    </message>
    <message>
        <source>While the run is paused, this marks entries as safe (✓), open (?) or doomed (✕).</source>
        <translation>运行暂停时，把条目标为安全（✓）、未定（?）或注定丢失（✕）。</translation>
    </message>
    <message>
        <source>Entry %1 from term %2</source>
        <translation>任期 %2 的条目 %1</translation>
    </message>
    <message>
        <source>Go to its arrival ›</source>
        <translation>跳到消息到达时 ›</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>commits entries %1 to %2</source>
        <translation>提交条目 %1 至 %2</translation>
    </message>
    <message>
        <source>There is no leader. Click a node&apos;s ring to start its election.</source>
        <translation>当前没有领导者。点击某个节点的环，让它发起选举。</translation>
    </message>
    <message>
        <source>Keys: Space plays, the arrow keys go back and forward, and comma and period go one step at a time.</source>
        <translation>按键：空格键播放，方向键后退和前进，逗号和句号键逐步查看。</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Nothing happens in the next %1 unless you give a command.</source>
        <translation>如果你不发出命令，接下来 %1 内不会发生任何事。</translation>
    </message>
    <message>
        <source>What to do:</source>
        <translation>解决办法：</translation>
    </message>
    <message>
        <source>or</source>
        <comment>between two pieces of advice</comment>
        <translation>或</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Stop asking</source>
        <translation>停止提问</translation>
    </message>
    <message>
        <source>Play the repair</source>
        <translation>播放修复过程</translation>
    </message>
    <message>
        <source>A appends, L kills the leader, H heals, Z undoes, W asks why, Q switches Ask me, and 1 to 9 select a node.</source>
        <translation>A 追加，L 杀死领导者，H 修复，Z 撤销，W 询问原因，Q 开关“考考我”，1 到 9 选择节点。</translation>
    </message>
    <message>
        <source>Answer the question first, so that Why does not give it away.</source>
        <translation>请先回答问题，以免“为什么”透露答案。</translation>
    </message>
    <message>
        <source>Answer the question first, so that the checks do not give it away.</source>
        <translation>请先回答问题，以免检查过程透露答案。</translation>
    </message>
</context>
<context>
    <name>app::scenarios</name>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>预候选者</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>durable up to %1</source>
        <translation>已持久化到 %1</translation>
    </message>
    <message>
        <source>applied up to %1</source>
        <translation>已应用到 %1</translation>
    </message>
    <message>
        <source>snapshot up to %1</source>
        <translation>快照到 %1</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>已投票给 %1</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>跟随 %1</translation>
    </message>
    <message>
        <source>%1 = %2</source>
        <comment>a key and its value</comment>
        <translation>%1 = %2</translation>
    </message>
    <message>
        <source>voters %1</source>
        <translation>投票成员 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, facts about each</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>highest term %1</source>
        <translation>最高任期 %1</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>在 %1</translation>
    </message>
    <message>
        <source>%1 later</source>
        <translation>%1 之后</translation>
    </message>
    <message>
        <source> or </source>
        <comment>one of several conditions</comment>
        <translation> 或 </translation>
    </message>
    <message>
        <source>not: %1</source>
        <translation>并非：%1</translation>
    </message>
    <message>
        <source>%1 without a leader</source>
        <translation>%1 没有领导者</translation>
    </message>
    <message>
        <source>split votes in a row: %1</source>
        <translation>连续的选票瓜分：%1</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>the others</source>
        <translation>其他节点</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>the candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>all running nodes</source>
        <translation>所有运行中的节点</translation>
    </message>
    <message>
        <source>empty log</source>
        <translation>日志为空</translation>
    </message>
    <message>
        <source>log terms %1</source>
        <translation>日志任期 %1</translation>
    </message>
    <message>
        <source>last index %1</source>
        <translation>最后索引 %1</translation>
    </message>
    <message>
        <source>commit index %1</source>
        <translation>提交索引 %1</translation>
    </message>
    <message>
        <source>has not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>knows no leader</source>
        <translation>不知道领导者是谁</translation>
    </message>
    <message>
        <source>%1 is not set</source>
        <comment>a key</comment>
        <translation>%1 未设置</translation>
    </message>
    <message>
        <source>highest commit index %1</source>
        <translation>最高提交索引 %1</translation>
    </message>
    <message>
        <source>violations: %1</source>
        <translation>违反次数：%1</translation>
    </message>
    <message>
        <source>violations of %1: %2</source>
        <comment>a property, how many</comment>
        <translation>违反“%1”的次数：%2</translation>
    </message>
    <message>
        <source>no packets in flight and no pending disk writes</source>
        <translation>没有在途数据包，也没有待完成的磁盘写入</translation>
    </message>
    <message>
        <source>number of “%1” events: %2</source>
        <comment>an event, how often</comment>
        <translation>“%1”事件数：%2</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>there is exactly one leader</source>
        <translation>恰好有一个领导者</translation>
    </message>
    <message>
        <source>the number of leaders is %1</source>
        <translation>领导者数量为 %1</translation>
    </message>
    <message>
        <source>terms with a tied vote: %1</source>
        <translation>选票被瓜分的任期数：%1</translation>
    </message>
    <message>
        <source>The item failed: %1.</source>
        <translation>这道考题失败了：%1。</translation>
    </message>
</context>
<context>
    <name>app::start</name>
    <message>
        <source>A real Raft cluster in a window: watch it, break it, understand it.</source>
        <translation>窗口里的真实 Raft 集群：观察它，破坏它，理解它。</translation>
    </message>
    <message>
        <source>Bind to this address instead of loopback; needs --key-file.</source>
        <translation>绑定到此地址而非环回地址；需要 --key-file。</translation>
    </message>
    <message>
        <source>Size of the window, such as 1440x900.</source>
        <translation>窗口大小，例如 1440x900。</translation>
    </message>
    <message>
        <source>--nodes: expected a number from 1 to 50</source>
        <translation>--nodes：应为 1 到 50 的数字</translation>
    </message>
    <message>
        <source>--rate: expected a number from 0.001 to 10</source>
        <translation>--rate：应为 0.001 到 10 的数字</translation>
    </message>
    <message>
        <source>--listen: expected an IPv4 or IPv6 address</source>
        <translation>--listen：应为 IPv4 或 IPv6 地址</translation>
    </message>
    <message>
        <source>--theme: expected dark, light, high-contrast or system</source>
        <translation>--theme：应为 dark、light、high-contrast 或 system</translation>
    </message>
    <message>
        <source>--font-scale: expected a number from 0.8 to 2.0</source>
        <translation>--font-scale：应为 0.8 到 2.0 的数字</translation>
    </message>
    <message>
        <source>--language: expected one of %1</source>
        <translation>--language：应为 %1 之一</translation>
    </message>
    <message>
        <source>--size: expected something like 1440x900</source>
        <translation>--size：应类似 1440x900</translation>
    </message>
    <message>
        <source>--rate: expected a number from 0.001 to 100000, or max</source>
        <translation>--rate：应为 0.001 到 100000 的数字，或 max</translation>
    </message>
    <message>
        <source>The variant of the scenario, such as one with a rule off.</source>
        <translation>场景的变体，例如关闭某条规则的变体。</translation>
    </message>
    <message>
        <source>--variant: needs --scenario</source>
        <translation>--variant：需要 --scenario</translation>
    </message>
    <message>
        <source>--seed: expected a whole number up to 9007199254740991</source>
        <translation>--seed：应为不超过 9007199254740991 的整数</translation>
    </message>
    <message>
        <source>There is no display for the window. Use raftarium-cli live to run the same cluster in a terminal.</source>
        <translation>没有可用于显示窗口的图形环境。可用 raftarium-cli live 在终端中运行同样的集群。</translation>
    </message>
    <message>
        <source>Store the nodes&apos; disks in this directory. If it contains a cluster, reopen that cluster.</source>
        <translation>将节点的磁盘存放在此目录。若其中已有集群，则重新打开该集群。</translation>
    </message>
    <message>
        <source>Random seed for timeouts and the network. The default is random, or 1 in the Lab.</source>
        <translation>超时和网络的随机种子。默认随机选取，在实验室中默认为 1。</translation>
    </message>
    <message>
        <source>File with the key that authenticates every packet (at least 16 bytes).</source>
        <translation>用于认证每个数据包的密钥文件（至少 16 字节）。</translation>
    </message>
    <message>
        <source>Color theme: dark, light, high-contrast or system.</source>
        <translation>颜色主题：dark、light、high-contrast 或 system。</translation>
    </message>
    <message>
        <source>Text size, 0.8 to 2.0.</source>
        <translation>文字大小，0.8 到 2.0。</translation>
    </message>
    <message>
        <source>Language: en, de or zh_CN.</source>
        <translation>语言：en、de 或 zh_CN。</translation>
    </message>
    <message>
        <source>--data: cannot be used with --lab, whose disks are simulated</source>
        <translation>--data：不能与 --lab 同用，实验室的磁盘是模拟的</translation>
    </message>
    <message>
        <source>Open either a scenario or a recording, not both.</source>
        <translation>不能同时打开场景和运行记录。</translation>
    </message>
    <message>
        <source>--%1: applies only to a new cluster, not to a scenario or a recording</source>
        <translation>--%1：仅适用于新集群，不适用于场景或运行记录</translation>
    </message>
    <message>
        <source>--listen: cannot be used with --lab, whose network is simulated</source>
        <translation>--listen：不能与 --lab 同用，实验室的网络是模拟的</translation>
    </message>
    <message>
        <source>--scenario: expected a file or the name of a lesson</source>
        <translation>--scenario：应为文件或课程名称</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Number of nodes, 1 to 50. With --exec and --etcd, the default is 3.</source>
        <translation>节点数，1 到 50。使用 --exec 和 --etcd 时默认为 3。</translation>
    </message>
    <message>
        <source>Run in the Lab, in virtual time. The same seed gives the same run.</source>
        <translation>在实验室中以虚拟时间运行。种子相同，运行就相同。</translation>
    </message>
    <message>
        <source>Speed, 0.001 to 10 times real time. The Lab accepts up to 100000, or max.</source>
        <translation>速度，为真实时间的 0.001 到 10 倍。实验室中最高可为 100000 或 max。</translation>
    </message>
    <message>
        <source>Start paused. Until you finish or close the tour, this is the default unless you give --lab, --data, --rate, --seed or --listen.</source>
        <translation>以暂停状态启动。完成或关闭导览之前默认如此，除非指定了 --lab、--data、--rate、--seed 或 --listen。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Play a scenario file, or a lesson by name or number.</source>
        <translation>播放场景文件，或按名称或编号播放课程。</translation>
    </message>
    <message>
        <source>Your own Raft</source>
        <translation>你自己的 Raft</translation>
    </message>
    <message>
        <source>Watch the tests of an MIT 6.5840 lab. The command follows --.</source>
        <translation>观察 MIT 6.5840 实验的测试。命令写在 -- 之后。</translation>
    </message>
    <message>
        <source>Run nodes that speak Maelstrom&apos;s protocol. The program&apos;s arguments follow --.</source>
        <translation>运行使用 Maelstrom 协议的节点。程序参数写在 -- 之后。</translation>
    </message>
    <message>
        <source>Run real etcd members. Another etcd program and its options may follow --.</source>
        <translation>运行真实的 etcd 成员。可在 -- 之后指定其他 etcd 程序及其选项。</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>显示版本。</translation>
    </message>
    <message>
        <source>--%1: needs --tap, --exec or --etcd</source>
        <translation>--%1：需要 --tap、--exec 或 --etcd</translation>
    </message>
    <message>
        <source>--%1: cannot be used with --%2</source>
        <translation>--%1：不能与 --%2 同用</translation>
    </message>
    <message>
        <source>--nodes: a lab&apos;s tests choose their own number of nodes; add --play</source>
        <translation>--nodes：实验的测试自行决定节点数；请加上 --play</translation>
    </message>
    <message>
        <source>Rule set: basic, figure-2 or production. The default is your last choice in the window (basic at first), or production with --seed. A saved cluster keeps its rules unless you give this option.</source>
        <translation>规则集：basic、figure-2 或 production。默认为你在窗口中上次的选择（起初为 basic）；使用 --seed 时为 production。除非给出此选项，已保存的集群会保留自己的规则。</translation>
    </message>
    <message>
        <source>--rules: expected basic, figure-2 or production</source>
        <translation>--rules：应为 basic、figure-2 或 production</translation>
    </message>
    <message>
        <source>Watch the exam of the lab in this directory, or of the program after --.</source>
        <translation>观察考试过程，对象是当前目录中的课程实验，或 -- 之后的程序。</translation>
    </message>
    <message>
        <source>--%1: needs --exam</source>
        <translation>--%1：需要 --exam</translation>
    </message>
    <message>
        <source>A FILE is a recording, a log, a lesson, an exercise, a submission or a folder.
In the window, Space plays or pauses, and the Help menu lists the other shortcuts.
The exit status is 0 when the window is closed, 1 if there is no display, and 2 for invalid arguments.</source>
        <translation>FILE 可以是运行记录、日志、课程、练习、作业或文件夹。
在窗口中，空格键播放或暂停，其他快捷键见“帮助”菜单。
关闭窗口时退出码为 0，没有显示环境时为 1，参数无效时为 2。</translation>
    </message>
</context>
<context>
    <name>app::support</name>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>larger than this cluster&apos;s limit</source>
        <translation>超过此集群的大小上限</translation>
    </message>
    <message>
        <source>not JSON</source>
        <translation>不是 JSON</translation>
    </message>
    <message>
        <source>wrong checksum</source>
        <translation>校验和有误</translation>
    </message>
    <message>
        <source>%1 × %2</source>
        <comment>how many, why</comment>
        <translation>%1 × %2</translation>
    </message>
    <message>
        <source>the key in %3 has %1 bytes; it needs at least %2</source>
        <translation>%3 中的密钥只有 %1 字节，至少需要 %2 字节</translation>
    </message>
    <message>
        <source>wrong source address</source>
        <translation>源地址错误</translation>
    </message>
    <message>
        <source>missing or wrong authentication code</source>
        <translation>认证码缺失或错误</translation>
    </message>
    <message>
        <source>invalid envelope</source>
        <translation>消息封装无效</translation>
    </message>
    <message>
        <source>unsupported protocol version</source>
        <translation>不支持的协议版本</translation>
    </message>
    <message>
        <source>from another cluster</source>
        <translation>来自其他集群</translation>
    </message>
    <message>
        <source>from an earlier run of this cluster</source>
        <translation>来自此集群先前的运行</translation>
    </message>
    <message>
        <source>addressed to another node</source>
        <translation>发往其他节点</translation>
    </message>
    <message>
        <source>same sender and receiver</source>
        <translation>发送方与接收方相同</translation>
    </message>
    <message>
        <source>unknown sender</source>
        <translation>未知的发送方</translation>
    </message>
    <message>
        <source>unknown message type</source>
        <translation>未知的消息类型</translation>
    </message>
    <message>
        <source>unsupported message type</source>
        <translation>不支持的消息类型</translation>
    </message>
    <message>
        <source>missing or out-of-range field</source>
        <translation>字段缺失或超出范围</translation>
    </message>
    <message>
        <source>implausibly high term</source>
        <translation>任期异常偏高</translation>
    </message>
    <message>
        <source>invalid index</source>
        <translation>索引无效</translation>
    </message>
    <message>
        <source>non-consecutive entries</source>
        <translation>条目不连续</translation>
    </message>
    <message>
        <source>late or replayed</source>
        <translation>迟到或被重放</translation>
    </message>
    <message>
        <source>Unknown option &apos;%1&apos;.</source>
        <translation>未知选项“%1”。</translation>
    </message>
    <message>
        <source>unexpected argument “%1”; see %2 --help</source>
        <translation>多余的参数“%1”；见 %2 --help</translation>
    </message>
    <message>
        <source>--%1: expected one of %2</source>
        <translation>--%1：应为 %2 之一</translation>
    </message>
    <message>
        <source>--%1: expected a number from %2 to %3</source>
        <translation>--%1：应为 %2 到 %3 之间的数</translation>
    </message>
    <message>
        <source>--field %1: expected your name, “=”, and one of %2.</source>
        <translation>--field %1：应依次为你使用的名称、“=”以及 %2 之一。</translation>
    </message>
    <message>
        <source>--%1 does not apply to this kind of cluster</source>
        <translation>--%1 不适用于此类集群</translation>
    </message>
    <message>
        <source>Your Raft</source>
        <translation>你的 Raft</translation>
    </message>
    <message>
        <source>Run the lab&apos;s Raft without tests, for your faults.</source>
        <translation>只运行实验的 Raft 而不运行测试，由你注入故障。</translation>
    </message>
    <message>
        <source>Repeat the tests, and keep the run that fails.</source>
        <translation>重复测试，并保留失败的运行。</translation>
    </message>
    <message>
        <source>The limit for --until-failure.</source>
        <translation>--until-failure 的上限。</translation>
    </message>
    <message>
        <source>The nodes persist their state: allow kills. Each node finds a directory of its own in $RAFTARIUM_DATA.</source>
        <translation>节点会持久化状态：允许终止节点。各节点可从 $RAFTARIUM_DATA 获得自己的目录。</translation>
    </message>
    <message>
        <source>Random client requests per second, or 0 for none.</source>
        <translation>每秒的随机客户端请求数，0 表示不发送。</translation>
    </message>
    <message>
        <source>Give the Figure 2 name of a field or message. Example: --field Epoch=term. May be repeated.</source>
        <translation>指定字段或消息在图 2 中的名称。示例：--field Epoch=term。可多次使用。</translation>
    </message>
    <message>
        <source>--play and --until-failure cannot be used together</source>
        <translation>--play 和 --until-failure 不能同用</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>剩余 %1 秒</translation>
    </message>
    <message>
        <source>%1 min left</source>
        <translation>剩余 %1 分钟</translation>
    </message>
    <message>
        <source>Default: %1.</source>
        <translation>默认：%1。</translation>
    </message>
    <message>
        <source>Usage: %1 %2</source>
        <translation>用法：%1 %2</translation>
    </message>
    <message>
        <source>Usage: %1 [options] %2</source>
        <translation>用法：%1 [选项] %2</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>示例：</translation>
    </message>
    <message>
        <source>More: %1 --help-all</source>
        <translation>更多：%1 --help-all</translation>
    </message>
    <message>
        <source>More: --help-all, or raftarium-cli help %1</source>
        <translation>更多：--help-all 或 raftarium-cli help %1</translation>
    </message>
    <message>
        <source>%1: a name was expected, but the value is empty</source>
        <translation>%1：应为名称，但值为空</translation>
    </message>
    <message>
        <source>%1 needs a value, but “%2” looks like an option. If it is the value, write %3=%2</source>
        <translation>%1 需要一个值，但“%2”看起来像选项。如果它确实是值，请写成 %3=%2</translation>
    </message>
    <message>
        <source>%1 cannot be used, because etcd would ignore the loopback addresses and data directories that Raftarium gives it. Pass the settings as flags.</source>
        <translation>不能使用 %1，否则 etcd 会忽略 Raftarium 指定的回环地址和数据目录。请改用命令行选项传入设置。</translation>
    </message>
    <message>
        <source>Name the nodes from n1, or with 0 from n0, as Maelstrom does.</source>
        <translation>节点从 n1 开始命名；设为 0 则与 Maelstrom 一样从 n0 开始。</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>考题</translation>
    </message>
    <message>
        <source>Stage only the exam&apos;s items with these names or numbers, separated by commas.</source>
        <translation>只运行指定名称或编号的考题，以逗号分隔。</translation>
    </message>
    <message>
        <source>Stage this scenario, or all in this folder, in place of the exam&apos;s own. May be repeated.</source>
        <translation>用此场景或此文件夹中的所有场景代替内置考题。可多次使用。</translation>
    </message>
    <message>
        <source>Run the lab in virtual time. The same seed gives the same run.</source>
        <translation>在虚拟时间中运行实验。相同的种子得到相同的运行。</translation>
    </message>
    <message>
        <source>With --play, call Snapshot() after every N entries.</source>
        <translation>配合 --play：每 N 个条目调用一次 Snapshot()。</translation>
    </message>
    <message>
        <source>Stage only what is due up to this part of the course&apos;s lab. A has elections, B the log, C persistence and D snapshots.</source>
        <translation>只运行课程实验到该部分为止所要求的考题。A 是选举，B 是日志，C 是持久化，D 是快照。</translation>
    </message>
    <message>
        <source>--snapshot-entries needs --play</source>
        <translation>--snapshot-entries 需要 --play</translation>
    </message>
</context>
<context>
    <name>app::synonyms</name>
    <message>
        <source>node server peer replica machine host instance process</source>
        <translation>节点 结点 服务器 副本 机器 主机 实例 进程</translation>
    </message>
    <message>
        <source>leader leadership primary master</source>
        <translation>领导者 领导权 领导人 主节点</translation>
    </message>
    <message>
        <source>kill crash terminate shutdown destroy die sigkill murder nuke death poweroff</source>
        <translation>终止 崩溃 杀死 杀掉 宕机 关机 断电</translation>
    </message>
    <message>
        <source>restart reboot revive resurrect respawn relaunch</source>
        <translation>重启 重新启动 复活 拉起</translation>
    </message>
    <message>
        <source>pause suspend</source>
        <translation>暂停 挂起</translation>
    </message>
    <message>
        <source>resume unpause</source>
        <translation>继续 唤醒</translation>
    </message>
    <message>
        <source>freeze frozen hang hung stall stuck</source>
        <translation>冻结 卡住 卡死 停滞</translation>
    </message>
    <message>
        <source>fail failure</source>
        <translation>失败 失效 出错</translation>
    </message>
    <message>
        <source>isolate isolation quarantine detach</source>
        <translation>隔离 孤立</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区 脑裂</translation>
    </message>
    <message>
        <source>cut sever block unlink snip</source>
        <translation>切断 断开 阻断</translation>
    </message>
    <message>
        <source>heal repair fix mend cure</source>
        <translation>恢复 修复 解除</translation>
    </message>
    <message>
        <source>link connection cable wire channel</source>
        <translation>链路 连接 网线 信道</translation>
    </message>
    <message>
        <source>packet message rpc datagram msg</source>
        <translation>数据包 消息 报文 数据报</translation>
    </message>
    <message>
        <source>delay latency lag laggy late</source>
        <translation>延迟 时延 延时</translation>
    </message>
    <message>
        <source>loss lose lost discard</source>
        <translation>丢包 丢失 丢弃</translation>
    </message>
    <message>
        <source>duplicate duplication dup dupe</source>
        <translation>重复 重复包</translation>
    </message>
    <message>
        <source>reorder shuffle scramble misorder</source>
        <translation>乱序 重排 打乱</translation>
    </message>
    <message>
        <source>corrupt corruption damage garble mangle tamper</source>
        <translation>损坏 破坏 篡改</translation>
    </message>
    <message>
        <source>disk storage drive ssd disc wal</source>
        <translation>磁盘 硬盘 存储</translation>
    </message>
    <message>
        <source>wipe erase purge</source>
        <translation>清空 擦除 抹除</translation>
    </message>
    <message>
        <source>slow sluggish slowdown</source>
        <translation>减慢 变慢 缓慢</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>remove delete eject expel</source>
        <translation>移除 移出 删除 剔除</translation>
    </message>
    <message>
        <source>cancel abort</source>
        <translation>取消 中止</translation>
    </message>
    <message>
        <source>persist persistent persistence durable durability</source>
        <translation>持久化 落盘 刷盘</translation>
    </message>
    <message>
        <source>lesson scenario example demo exercise</source>
        <translation>课程 场景 示例 教程 练习</translation>
    </message>
    <message>
        <source>figure fig</source>
        <translation>图示 插图</translation>
    </message>
    <message>
        <source>picture image screenshot</source>
        <translation>图片 图像 截图</translation>
    </message>
    <message>
        <source>video film movie animation</source>
        <translation>视频 影片 动画</translation>
    </message>
    <message>
        <source>panel dock pane tab</source>
        <translation>面板 窗格 标签页</translation>
    </message>
    <message>
        <source>search find</source>
        <translation>搜索 查找</translation>
    </message>
    <message>
        <source>back previous prev backward</source>
        <translation>后退 上一个 返回</translation>
    </message>
    <message>
        <source>max maximum longest</source>
        <translation>最大 最长</translation>
    </message>
    <message>
        <source>min minimum shortest</source>
        <translation>最小 最短</translation>
    </message>
    <message>
        <source>quit exit</source>
        <translation>退出 离开</translation>
    </message>
</context>
<context>
    <name>app::units</name>
    <message>
        <source>“%1” is not a duration: expected a number with a unit, such as 250us, 12ms, 3s, 2min or 1h</source>
        <translation>“%1”不是时长：应为带单位的数字，如 250us、12ms、3s、2min 或 1h</translation>
    </message>
    <message>
        <source>“%1” is not a range of durations: expected a minimum and a maximum, such as 150ms-300ms</source>
        <translation>“%1”不是时长范围：应为最小值和最大值，如 150ms-300ms</translation>
    </message>
    <message>
        <source>“%1” is not a probability: expected 0% to 100%, or 0 to 1</source>
        <translation>“%1”不是概率：应为 0% 到 100%，或 0 到 1</translation>
    </message>
    <message>
        <source>“%1” is not a size: expected a number of bytes, such as 65536, 64KiB or 16MiB, up to 1024GiB</source>
        <translation>“%1”不是有效的大小：应为字节数，如 65536、64KiB 或 16MiB，最大 1024GiB</translation>
    </message>
    <message>
        <source>“%1” is not a rate: expected requests per second, such as 20/s</source>
        <translation>“%1”不是速率：应为每秒请求数，如 20/s</translation>
    </message>
</context>
<context>
    <name>cli</name>
    <message>
        <source>standard output cannot be written: %1</source>
        <translation>无法写入标准输出：%1</translation>
    </message>
    <message>
        <source>[%1 more like this since %2] %3</source>
        <comment>count, time, an event</comment>
        <translation>[自 %2 起另有 %1 个类似事件] %3</translation>
    </message>
</context>
<context>
    <name>cli::ImportCommand</name>
    <message>
        <source>Reading</source>
        <translation>正在读取</translation>
    </message>
    <message>
        <source>expected “trace import FILE -o OUT.raftlog”</source>
        <translation>应为“trace import FILE -o OUT.raftlog”</translation>
    </message>
    <message>
        <source>--run: no run matches “%1”. Give a number from 1 to %2, or part of a test&apos;s name.</source>
        <translation>--run：没有与“%1”匹配的运行。请指定 1 到 %2 的编号，或测试名称的一部分。</translation>
    </message>
    <message>
        <source>lines shortened to the limit of %1: %2</source>
        <translation>因超过上限 %1 而截短的行数：%2</translation>
    </message>
    <message>
        <source>none found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>Nodes: %1. Leaders (terms): %2</source>
        <translation>节点：%1。领导者（任期）：%2</translation>
    </message>
    <message>
        <source>Imported run %1.</source>
        <translation>已导入运行 %1。</translation>
    </message>
    <message>
        <source>Add -o OUT.raftlog to import run %1.</source>
        <translation>加上 -o OUT.raftlog 可导入运行 %1。</translation>
    </message>
    <message>
        <source>Choose another with --run.</source>
        <translation>可用 --run 选择其他运行。</translation>
    </message>
    <message>
        <source>Convert another program&apos;s log to a recording.</source>
        <translation>将其他程序的日志转换为运行记录。</translation>
    </message>
    <message>
        <source>Reads logs of course labs, etcd, hashicorp/raft and ShiViz. Files of single nodes are merged by time. Without -o, it only lists the runs in the log.
A folder stands for the logs in it, and - is standard input. The exit code is 3 if too few lines are understood. docs/logs.md describes lines and patterns.</source>
        <translation>可读取课程实验、etcd、hashicorp/raft 和 ShiViz 的日志。各节点的文件按时间合并。不加 -o 时只列出日志中的各次运行。
文件夹代表其中的日志，- 表示标准输入。识别出的行过少时退出码为 3。日志行和模式详见 docs/logs.md。</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>The recording to write; - is standard output.</source>
        <translation>要写入的运行记录；- 表示标准输出。</translation>
    </message>
    <message>
        <source>A run&apos;s number, or part of its name. The default is the first failed test, or else the first run.</source>
        <translation>运行的编号或部分名称。默认为第一个失败的测试，若没有则为第一次运行。</translation>
    </message>
    <message>
        <source>Show how each line of the run was read.</source>
        <translation>显示该运行每一行的解析结果。</translation>
    </message>
    <message>
        <source>Say what a kind of line means. You can repeat this option.</source>
        <translation>指定某类日志行的含义。可多次使用。</translation>
    </message>
    <message>
        <source>Keep each --pattern for later imports.</source>
        <translation>保存每个 --pattern 供以后导入时使用。</translation>
    </message>
    <message>
        <source>Use these patterns instead of the saved ones.</source>
        <translation>使用这些模式，而非已保存的模式。</translation>
    </message>
    <message>
        <source>Use this format instead of detecting it.</source>
        <translation>使用此格式，不自动检测。</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>输出一个 JSON 对象。</translation>
    </message>
</context>
<context>
    <name>cli::banner</name>
    <message>
        <source>    %1 (%2): %3</source>
        <translation>    %1（%2）：%3</translation>
    </message>
    <message>
        <source>    %1</source>
        <translation>    %1</translation>
    </message>
    <message>
        <source>*** Rules of Raft are off: this run may violate Raft&apos;s guarantees ***</source>
        <translation>*** Raft 的部分规则已关闭：此运行可能违反 Raft 的保证 ***</translation>
    </message>
    <message>
        <source>*** Rules of Raft were off in this run: it may have violated Raft&apos;s guarantees ***</source>
        <translation>*** 此运行关闭过 Raft 的部分规则：可能已违反 Raft 的保证 ***</translation>
    </message>
    <message>
        <source>Rule set: Basic (exactly Figure 2 of the Raft paper)</source>
        <translation>规则集：基础（与 Raft 论文图 2 完全一致）</translation>
    </message>
    <message>
        <source>Rule set: Optimized (without %1)</source>
        <translation>规则集：优化（不含 %1）</translation>
    </message>
</context>
<context>
    <name>cli::experiment</name>
    <message>
        <source>interrupted</source>
        <translation>已中断</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>mean</source>
        <translation>平均</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>已写入 %1</translation>
    </message>
    <message>
        <source>expected one of these experiments:</source>
        <translation>应为以下实验之一：</translation>
    </message>
    <message>
        <source>“%1” is not a group of this experiment</source>
        <translation>“%1”不是此实验中的组</translation>
    </message>
    <message>
        <source>min</source>
        <translation>最小</translation>
    </message>
    <message>
        <source>max</source>
        <translation>最大</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>Measured %2 in %3 s; runs per group: %1</source>
        <translation>已测量 %2，用时 %3 s；每组运行 %1 次</translation>
    </message>
    <message>
        <source>there is no experiment “%1”.</source>
        <translation>没有名为“%1”的实验。</translation>
    </message>
    <message>
        <source>Choose one of:</source>
        <translation>请从中选择：</translation>
    </message>
    <message>
        <source>Measuring</source>
        <translation>正在测量</translation>
    </message>
</context>
<context>
    <name>cli::exports</name>
    <message>
        <source>--to is before --from</source>
        <translation>--to 早于 --from</translation>
    </message>
    <message>
        <source>expected “trace export --format NAME FILE -o OUT”</source>
        <translation>应为“trace export --format 名称 文件 -o 输出”</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>正在导出</translation>
    </message>
    <message>
        <source>Convert a recording to a web page or for another tool.</source>
        <translation>将运行记录转换为网页或其他工具的格式。</translation>
    </message>
    <message>
        <source>Formats: %1.
A run that the format cannot express is refused. The file - is standard input. docs/exports.md describes each format.</source>
        <translation>格式：%1。
所选格式无法表示的运行会被拒绝。文件名 - 表示标准输入。各格式详见 docs/exports.md。</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>The format.</source>
        <translation>格式。</translation>
    </message>
    <message>
        <source>Omit events before this time, such as 2s.</source>
        <translation>省略此时间（如 2s）之前的事件。</translation>
    </message>
    <message>
        <source>Omit events after this time.</source>
        <translation>省略此时间之后的事件。</translation>
    </message>
    <message>
        <source>The file to write; - is standard output.</source>
        <translation>要写入的文件；- 表示标准输出。</translation>
    </message>
</context>
<context>
    <name>cli::grade</name>
    <message>
        <source>Grading</source>
        <translation>正在批改</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Student</source>
        <translation>学生</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Moves</source>
        <translation>步数</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>%1 (duplicate)</source>
        <translation>%1（重复）</translation>
    </message>
    <message>
        <source>Solved: %1 of %2</source>
        <translation>已解出：%1 / %2</translation>
    </message>
    <message>
        <source>expected an exercise, followed by submissions or folders</source>
        <translation>应先指定练习，再指定作业或文件夹</translation>
    </message>
    <message>
        <source>“%1” is the students&apos; copy; grading needs the lecturer&apos;s copy</source>
        <translation>“%1”是学生版；批改需要教师版</translation>
    </message>
    <message>
        <source>there are no submissions in “%1”</source>
        <translation>“%1”中没有作业</translation>
    </message>
    <message>
        <source>Grade the submissions for an exercise.</source>
        <translation>批改某个练习的作业。</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Also write the table to this file as CSV.</source>
        <translation>同时将表格以 CSV 格式写入此文件。</translation>
    </message>
    <message>
        <source>Print the table as JSON.</source>
        <translation>以 JSON 输出表格。</translation>
    </message>
    <message>
        <source>there is no exercise in “%1”</source>
        <translation>“%1”中没有练习</translation>
    </message>
    <message>
        <source>--points is given more often than there are exercises</source>
        <translation>--points 的次数多于练习的数量</translation>
    </message>
    <message>
        <source>--points: “%1” is not a number of points; expected a list such as 8,1,0.5</source>
        <translation>--points：“%1”不是分数；应为 8,1,0.5 这样的列表</translation>
    </message>
    <message>
        <source>Grade this exercise too. You can repeat the option.</source>
        <translation>同时批改这个练习。该选项可重复使用。</translation>
    </message>
    <message>
        <source>The points for the goal and for each question, such as 8,1,1. Repeat it for each exercise. The default is 1 each.</source>
        <translation>目标和各个问题的分数，例如 8,1,1。可为每个练习重复给出。默认各为 1。</translation>
    </message>
    <message>
        <source>Accept submissions that were made for another goal, other limits or other allowed commands.</source>
        <translation>接受针对其他目标、其他限制或其他允许命令所做的提交。</translation>
    </message>
    <message>
        <source>Write both tables as an .xlsx workbook.</source>
        <translation>将两张表写为 .xlsx 工作簿。</translation>
    </message>
    <message>
        <source>Write a CSV file for Moodle&apos;s grade import.</source>
        <translation>写出可供 Moodle 导入成绩的 CSV 文件。</translation>
    </message>
    <message>
        <source>Write a CSV file for the Canvas gradebook.</source>
        <translation>写出可供 Canvas 成绩册导入的 CSV 文件。</translation>
    </message>
    <message>
        <source>Write Gradescope&apos;s results.json for one student&apos;s files.</source>
        <translation>为一位学生的文件写出 Gradescope 的 results.json。</translation>
    </message>
    <message>
        <source>the zip file has more than %1 files</source>
        <translation>zip 文件包含超过 %1 个文件</translation>
    </message>
    <message>
        <source>zip files may be nested %1 deep</source>
        <translation>zip 文件最多嵌套 %1 层</translation>
    </message>
    <message>
        <source>the file is too large for a submission</source>
        <translation>文件太大，不可能是提交文件</translation>
    </message>
    <message>
        <source>the zip file holds more than %1 MiB</source>
        <translation>zip 文件的内容超过 %1 MiB</translation>
    </message>
    <message>
        <source>the workbook could not be made</source>
        <translation>无法生成工作簿</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>分数</translation>
    </message>
    <message>
        <source>edited by hand</source>
        <translation>经过手工修改</translation>
    </message>
    <message>
        <source>same moves as %1</source>
        <translation>操作与 %1 相同</translation>
    </message>
    <message>
        <source>%1: question %2</source>
        <translation>%1：问题 %2</translation>
    </message>
    <message>
        <source>%1 is not text in UTF-8; save the roster as “CSV UTF-8”</source>
        <translation>%1 不是 UTF-8 文本；请将名单另存为“CSV UTF-8”</translation>
    </message>
    <message>
        <source>%1 lists no students; it needs a column such as “Student ID”, “ID number”, “SIS User ID”, “Username” or “Email”, or one ID on each line</source>
        <translation>%1 中没有学生；需要有“学号”“ID number”“SIS User ID”“Username”或“Email”这样的列，或者每行一个学号</translation>
    </message>
    <message>
        <source>Look at it, or ask for the file that “Hand in” saved.</source>
        <translation>请查看该文件，或请学生提供“交作业”保存的文件。</translation>
    </message>
    <message>
        <source>If you changed the exercise, add --regrade.</source>
        <translation>如果您修改过练习，请加上 --regrade。</translation>
    </message>
    <message>
        <source>If you changed the exercise, grade with the version that you handed out.</source>
        <translation>如果您修改过练习，请用当初发布的版本评分。</translation>
    </message>
    <message>
        <source>Not graded: %1. %2</source>
        <translation>未评分：%1。%2</translation>
    </message>
    <message>
        <source>The platform could not identify %1, whose ID is shared or of another kind than the others&apos;. Use its export as the roster, or enter the grade by hand.</source>
        <translation>平台将无法识别 %1：其标识与他人重复，或与其他人的类型不同。请用平台导出的名单，或手动录入成绩。</translation>
    </message>
    <message>
        <source>Students without a grade, who are in no upload: %1 of %2</source>
        <translation>没有成绩、未写入导入文件的学生：%1 人（共 %2 人）</translation>
    </message>
    <message>
        <source>It counts if it is the student&apos;s best; check whether it came too late.</source>
        <translation>若它是该学生得分最高的文件，则会计分；请检查是否迟交。</translation>
    </message>
    <message>
        <source>Its points (%1) are not in the upload.</source>
        <translation>它的得分（%1）不在导入文件中。</translation>
    </message>
    <message>
        <source>Gradescope&apos;s results are for one student, but the files have %1 senders.</source>
        <translation>Gradescope 的结果只针对一名学生，但这些文件来自 %1 名提交者。</translation>
    </message>
    <message>
        <source>The upload has the IDs as the students typed them. To check them, add --roster.</source>
        <translation>导入文件中的学号是学生自己填写的。加上 --roster 可以核对。</translation>
    </message>
    <message>
        <source>Files graded: %1 of %2</source>
        <translation>已评分的文件：%1 个（共 %2 个）</translation>
    </message>
    <message>
        <source>Files whose points are not in the upload: %1 graded, %2 not graded</source>
        <translation>得分不在导入文件中的文件：已评分 %1 个，未评分 %2 个</translation>
    </message>
    <message>
        <source>this is not a readable zip file (it has 0 bytes)</source>
        <translation>这不是可读的 zip 文件（大小为 0 字节）</translation>
    </message>
    <message>
        <source>its end is missing</source>
        <translation>缺少结尾部分</translation>
    </message>
    <message>
        <source>this is not a readable zip file (%1)</source>
        <translation>这不是可读的 zip 文件（%1）</translation>
    </message>
    <message>
        <source>the file is encrypted</source>
        <translation>文件已加密</translation>
    </message>
    <message>
        <source>Raftarium lacks the compression method %1</source>
        <translation>Raftarium 不支持 %1 压缩方法</translation>
    </message>
    <message>
        <source>the file is damaged (%1)</source>
        <translation>文件已损坏（%1）</translation>
    </message>
    <message>
        <source>its size is wrong</source>
        <translation>大小不符</translation>
    </message>
    <message>
        <source>it was made for “%1”, which may now be “%2” or “%3”</source>
        <translation>它对应的是“%1”，而该练习现在可能是“%2”或“%3”</translation>
    </message>
    <message>
        <source>it is a saved run; open it in Raftarium and click Hand in</source>
        <translation>这是一次已保存的运行；请在 Raftarium 中打开它并点击“提交”</translation>
    </message>
    <message>
        <source>that would overwrite a table of your own; choose another name, or add --force</source>
        <translation>这会覆盖你自己的表格；请换一个名称，或加上 --force</translation>
    </message>
    <message>
        <source>Replays each submission against the lecturer&apos;s copy of the exercise. A course, or “all” for the built-in one, stands for its exercises, and a folder or zip file for all files in it. Each file gets a row: solved, unsolved, forbidden, changed, damaged, unsupported or over-limit. It counts for the student who sent it, and a warning names each file whose points are not in the upload.
Exit code: 0 = every file got a row, 2 = invalid arguments or exercise, a missing file or a damaged download, 3 = the table could not be written.</source>
        <translation>用练习的教师版重放每份提交。课程（“all”表示内置课程）代表其中的所有练习，文件夹或 zip 文件代表其中的所有文件。每个文件占一行：solved、unsolved、forbidden、changed、damaged、unsupported 或 over-limit。成绩记给提交者；得分不在导入文件中的文件都会有警告。
退出码：0 = 每个文件都有一行，2 = 参数或练习无效、文件不存在或下载的文件已损坏，3 = 无法写入表格。</translation>
    </message>
    <message>
        <source>The class list, as CSV. Adds a table with one row per student, which --csv then writes. Repeat it for each section.</source>
        <translation>CSV 格式的班级名单。会增加一张每位学生一行的表，--csv 将写入这张表。有多个班时可重复此选项。</translation>
    </message>
    <message>
        <source>%1. Nothing was written; download it again.</source>
        <translation>%1。未写入任何内容，请重新下载。</translation>
    </message>
    <message>
        <source>the file cannot be read</source>
        <translation>无法读取文件</translation>
    </message>
    <message>
        <source>the zip file is empty, or has only hidden files</source>
        <translation>zip 文件是空的，或只有隐藏文件</translation>
    </message>
    <message>
        <source>%1: the download holds more than %2 files or %3 GiB. Grade it in parts.</source>
        <translation>%1：下载的内容超过 %2 个文件或 %3 GiB。请分批评分。</translation>
    </message>
    <message>
        <source>the folder is empty, or has only hidden files</source>
        <translation>文件夹是空的，或只有隐藏文件</translation>
    </message>
    <message>
        <source>Sent “%1”, which was not graded.</source>
        <translation>提交了“%1”，但该文件未评分。</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Add the assignment&apos;s grading worksheet with --roster, or enter the grade by hand.</source>
        <translation>请用 --roster 加上该作业的评分表，或手动录入成绩。</translation>
    </message>
    <message>
        <source>Use the platform&apos;s export as the roster, or enter the grade by hand.</source>
        <translation>请用平台导出的名单，或手动录入成绩。</translation>
    </message>
    <message>
        <source>Several students are named %1. By the ID in the file, it counts for %2.</source>
        <translation>有多名学生叫 %1。根据文件中的学号，成绩记给 %2。</translation>
    </message>
    <message>
        <source>Several students are named %1, and the ID “%2” does not say which one sent it.</source>
        <translation>有多名学生叫 %1，凭学号“%2”无法确定是谁提交的。</translation>
    </message>
    <message>
        <source>The roster has no %1. By the ID in the file, it counts for %2; check that this is the sender.</source>
        <translation>名单中没有 %1。根据文件中的学号，成绩记给 %2；请确认是同一个人。</translation>
    </message>
    <message>
        <source>Its sender, %1, is not on the roster. Add the sender&apos;s section with --roster, or enter the grade by hand.</source>
        <translation>提交者 %1 不在名单中。请用 --roster 加上其所在班级，或手动录入成绩。</translation>
    </message>
    <message>
        <source>It has no student ID. Grade the platform&apos;s download with --roster, or enter the grade by hand.</source>
        <translation>文件中没有学号。请加上 --roster 对从平台下载的文件评分，或手动录入成绩。</translation>
    </message>
    <message>
        <source>The ID “%1” is not on the roster. Add it there, or enter the grade by hand.</source>
        <translation>学号“%1”不在名单中。请把它加入名单，或手动录入成绩。</translation>
    </message>
    <message>
        <source>Several students have the ID “%1”. Correct the roster.</source>
        <translation>有多名学生的学号是“%1”。请更正名单。</translation>
    </message>
    <message>
        <source>Several senders typed the ID “%1”, so none of their files counts for %2.</source>
        <translation>多位提交者输入了 ID“%1”，所以他们的文件都不计入 %2 的成绩。</translation>
    </message>
    <message>
        <source>Files whose typed IDs could not be checked, because the roster has no ID numbers for their senders: %1.</source>
        <translation>名单中缺少提交者的学号，因此有 %1 个文件中填写的学号无法核对。</translation>
    </message>
    <message>
        <source>%1 sent it, but it has the ID of %2. Check whose work it is.</source>
        <translation>提交者是 %1，但文件中是 %2 的学号。请核实这是谁做的。</translation>
    </message>
    <message>
        <source>%1 sent it, and a file of %2 has the same ID, “%3”. Check whose work it is.</source>
        <translation>提交者是 %1，而 %2 的文件中也是学号“%3”。请核实这是谁做的。</translation>
    </message>
    <message>
        <source>%1 sent it, but Gradescope does not know the ID “%2” as theirs.</source>
        <translation>提交者是 %1，但 Gradescope 中此人的学号不是“%2”。</translation>
    </message>
    <message>
        <source>It counts for %1, but nobody on the roster has its ID, “%2”. Check that the sender is not a namesake from another section.</source>
        <translation>它计入 %1 的成绩，但名单中没有其中填写的学号“%2”。请确认提交者不是其他班级的同名学生。</translation>
    </message>
    <message>
        <source>%1: line %2: %3</source>
        <translation>%1：第 %2 行：%3</translation>
    </message>
    <message>
        <source>%1 has no ID, and is left out.</source>
        <translation>%1 没有学号，已略过。</translation>
    </message>
    <message>
        <source>the row has more cells than the header. Check that a name with a comma is in quotes.</source>
        <translation>该行的单元格比表头多。请检查含逗号的姓名是否加了引号。</translation>
    </message>
    <message>
        <source>a quote (&quot;) is closed only in a later row; remove it</source>
        <translation>有一个引号（&quot;）到后面的行才闭合；请删除它</translation>
    </message>
    <message>
        <source>a spreadsheet has rounded the ID to “%1”; use the file as you downloaded it</source>
        <translation>电子表格把学号舍入成了“%1”；请使用下载的原始文件</translation>
    </message>
    <message>
        <source>The roster has the ID “%1”, but the student typed “%2”. If a spreadsheet has dropped the leading zeros, the upload&apos;s IDs are wrong too; use the roster as you downloaded it.</source>
        <translation>名单中的学号是“%1”，而学生填写的是“%2”。如果电子表格删掉了前导零，导入文件中的学号也是错的；请使用下载后未经修改的名单。</translation>
    </message>
    <message>
        <source>In Moodle, identify users by %1.</source>
        <translation>在 Moodle 中，请用%1识别用户。</translation>
    </message>
    <message>
        <source> or </source>
        <translation>或</translation>
    </message>
    <message>
        <source>The upload for %1 has no grades. Do not import it.</source>
        <translation>%1 的导入文件中没有任何成绩，请勿导入。</translation>
    </message>
    <message>
        <source>The upload for %1 leaves out the exercises without any grade: %2.</source>
        <translation>%1 的导入文件不包含没有任何成绩的练习：%2。</translation>
    </message>
    <message>
        <source>The upload lowers the roster&apos;s grade in “%1” for %2.</source>
        <translation>导入后，%2 在“%1”中的成绩会低于名单中的现有成绩。</translation>
    </message>
    <message>
        <source>The upload replaces a grade that is not a number in “%1” for %2.</source>
        <translation>导入后，%2 在“%1”中的非数字成绩会被替换。</translation>
    </message>
    <message>
        <source>The upload keeps “EX” (excused) in “%1” for %2. To give points instead, enter them by hand.</source>
        <translation>导入文件保留了 %2 在“%1”中的“EX”（免交）。如需改为给分，请手动录入。</translation>
    </message>
    <message>
        <source>Cells of “%1” that repeat the roster&apos;s grade, because the student has no file: %2.</source>
        <translation>“%1”中因学生没有提交而沿用名单中成绩的单元格：%2 个。</translation>
    </message>
    <message>
        <source>Canvas may ask which assignment “%1” is.</source>
        <translation>Canvas 可能会询问“%1”对应哪个作业。</translation>
    </message>
    <message>
        <source>“%1” has %2 points in Canvas, but the exercise gives at most %3. Set --points to match.</source>
        <translation>“%1”在 Canvas 中满分为 %2，但该练习最多只有 %3 分。请相应设置 --points。</translation>
    </message>
    <message>
        <source>If it should count, grade its exercise too, with all downloads.</source>
        <translation>如需计分，请再为它所属的练习评分，并给出全部下载包。</translation>
    </message>
    <message>
        <source>the text contains no submission</source>
        <translation>文本中没有提交内容</translation>
    </message>
    <message>
        <source>It has the ID “%1”, but counts for %2, like the sender&apos;s other files. To check the IDs, add --roster.</source>
        <translation>文件中的学号是“%1”，但与该提交者的其他文件一样计入 %2。要核对学号，请加上 --roster。</translation>
    </message>
    <message>
        <source>--only: “%1” is not the number of an exercise; expected numbers from 1 to %2</source>
        <translation>--only：“%1”不是练习的编号；应为 1 到 %2 之间的数字</translation>
    </message>
    <message>
        <source>Put only these exercises into the uploads for Moodle and Canvas. They are numbered in order, as in 1,3.</source>
        <translation>只把这些练习写入 Moodle 和 Canvas 的导入文件。练习按顺序编号，如 1,3。</translation>
    </message>
    <message>
        <source>Unpack it with another program, and grade the folder.</source>
        <translation>请用其他程序解压，再对文件夹评分。</translation>
    </message>
    <message>
        <source>No file was graded for “%1”. Work on this exercise, click “Hand in”, and upload the .json file that it saves.</source>
        <translation>“%1”没有可评分的文件。请完成该练习，点击“交作业”，再上传保存下来的 .json 文件。</translation>
    </message>
    <message>
        <source>it is for “%1”</source>
        <translation>它属于“%1”</translation>
    </message>
    <message>
        <source>it is not a readable submission</source>
        <translation>它不是可读取的作业文件</translation>
    </message>
    <message>
        <source>Uploads leave it out, because it could replace a better grade. To count it, add the title to the download&apos;s name, or enter the grade by hand.</source>
        <translation>导入文件不包含它，因为它可能覆盖更高的成绩。如需计入，请把练习标题加到下载包的名称中，或手动录入成绩。</translation>
    </message>
    <message>
        <source>It is for “%1”, but its download is named after another exercise.</source>
        <translation>它属于“%1”，但所在下载包的名称指向另一个练习。</translation>
    </message>
    <message>
        <source>Empty cells in “%1”: %2. %3 will erase any grade that these students have there. With --only %4, the upload has this column alone, without empty cells. To leave the column out, run: %5</source>
        <translation>“%1”中以下学生的单元格为空：%2。%3 会清除这些学生在该项的已有成绩。使用 --only %4 时，导入文件只含这一列，且没有空单元格。如需去掉这一列，请运行：%5</translation>
    </message>
    <message>
        <source>The roster has “EX” (excused) for %1, and the upload for Canvas keeps it.</source>
        <translation>名单中 %1 的成绩为“EX”（免交），Canvas 的导入文件将其保留。</translation>
    </message>
</context>
<context>
    <name>cli::lab</name>
    <message>
        <source>Event hash %1</source>
        <translation>事件哈希 %1</translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>已记录到 %1</translation>
    </message>
    <message>
        <source>--beyond-model requires --chaos</source>
        <translation>--beyond-model 需要 --chaos</translation>
    </message>
    <message>
        <source>Speed: %1 events per second, %2 times real time</source>
        <translation>速度：每秒 %1 个事件，为真实时间的 %2 倍</translation>
    </message>
    <message numerus="yes">
        <source>%n scheduled commands were rejected; the last reason: %1</source>
        <translation>
            <numerusform>%n 条定时命令被拒绝；最后一条的原因：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>Running</source>
        <translation>正在运行</translation>
    </message>
</context>
<context>
    <name>cli::limits</name>
    <message>
        <source>“%1” is too small; the limit must be above zero</source>
        <translation>“%1”太小；上限必须大于零</translation>
    </message>
    <message>
        <source>“%1” is not a timer or limit; expected name=value with one of these names: %2</source>
        <translation>“%1”不是定时器或上限；应为“名称=值”，名称为以下之一：%2</translation>
    </message>
    <message>
        <source>expected a setting such as heartbeat=30ms</source>
        <translation>应为一项设置，如 heartbeat=30ms</translation>
    </message>
</context>
<context>
    <name>cli::live</name>
    <message numerus="yes">
        <source>%n commands will be skipped, because the run ends at %1</source>
        <translation>
            <numerusform>运行在 %1 结束，因此将跳过 %n 条命令</numerusform>
        </translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Safety: every property held.</source>
        <translation>安全性：所有性质均成立。</translation>
    </message>
    <message numerus="yes">
        <source>Safety: %n violations!</source>
        <translation>
            <numerusform>安全性：%n 处违反！</numerusform>
        </translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>已记录到 %1</translation>
    </message>
    <message>
        <source>Safety: no bug.</source>
        <translation>安全性：没有缺陷。</translation>
    </message>
    <message>
        <source>no node could start</source>
        <translation>没有节点能够启动</translation>
    </message>
    <message numerus="yes">
        <source>Cluster time %1, %2 events, term %3, leader %4, %Ln entries committed, %5 disk writes</source>
        <translation>
            <numerusform>集群时间 %1，事件 %2 个，任期 %3，领导者 %4，已提交条目 %Ln 个，磁盘写入 %5 次</numerusform>
        </translation>
    </message>
    <message>
        <source>--json already uses standard output</source>
        <translation>--json 已占用标准输出</translation>
    </message>
    <message>
        <source>Press Ctrl+C to stop. To see more, try --append 2/s --kill-leader-at 5s</source>
        <translation>按 Ctrl+C 停止。想看到更多内容，可试试 --append 2/s --kill-leader-at 5s</translation>
    </message>
    <message>
        <source>“%1” is not a rate from 0.001 to 10</source>
        <translation>“%1”不是 0.001 到 10 之间的速率</translation>
    </message>
    <message>
        <source>“%1” is not an IPv4 or IPv6 address</source>
        <translation>“%1”不是 IPv4 或 IPv6 地址</translation>
    </message>
    <message>
        <source>--memory and --data cannot be used together</source>
        <translation>--memory 和 --data 不能同时使用</translation>
    </message>
    <message>
        <source>--nodes %1: ignored, because the cluster in %2 has its own nodes (%3)</source>
        <translation>--nodes %1：已忽略，因为 %2 中的集群已有自己的节点（%3）</translation>
    </message>
    <message>
        <source>the cluster in %1 was saved with these rules off, and keeps them off: %2; use --rule %3=on@0s to turn one on</source>
        <translation>%1 中的集群保存时关闭了以下规则，现仍保持关闭：%2；可用 --rule %3=on@0s 启用其中一条</translation>
    </message>
    <message>
        <source>%1: ignored, because the cluster in %2 keeps its own timers and limits; use --tune to change them</source>
        <translation>%1：已忽略，因为 %2 中的集群沿用自己的定时器和上限；可用 --tune 更改</translation>
    </message>
    <message>
        <source>the rule “%1” is off already: it is optional, and off by default</source>
        <translation>规则“%1”已关闭：它是可选规则，默认关闭</translation>
    </message>
    <message>
        <source>--heartbeat must be greater than 0 and less than the shortest --election timeout</source>
        <translation>--heartbeat 必须大于 0 且小于 --election 的最短超时</translation>
    </message>
    <message numerus="yes">
        <source>An assumption was broken: %n violations follow from a fault or command outside Raft&apos;s model.</source>
        <translation>
            <numerusform>有假设被打破：%n 处违反源于 Raft 模型之外的故障或命令。</numerusform>
        </translation>
    </message>
    <message>
        <source>Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>数据包：发送 %1 + 重复 %2 = 送达 %3 + 丢失 %4 + 在途 %5</translation>
    </message>
    <message>
        <source>Packets rejected: %1 (%2)</source>
        <translation>拒收的数据包：%1（%2）</translation>
    </message>
    <message>
        <source>Usage: raftarium-cli %1 COMMAND [options]</source>
        <translation>用法：raftarium-cli %1 COMMAND [选项]</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>示例：</translation>
    </message>
    <message>
        <source>COMMAND --help describes a command, and --version shows the version.</source>
        <translation>COMMAND --help 显示命令说明，--version 显示版本。</translation>
    </message>
    <message>
        <source>Topics for “help”: %1.</source>
        <translation>“help”的主题：%1。</translation>
    </message>
    <message>
        <source>there is no command or topic “%1”; the topics are %2</source>
        <translation>没有名为“%1”的命令或主题；主题有：%2</translation>
    </message>
    <message>
        <source>Turn a rule off from the start with --rule-off NAME, or switch it later with --rule NAME=off@2s. Letter case does not matter. See docs/rules.md for what goes wrong without each rule.</source>
        <translation>用 --rule-off NAME 从一开始就关闭规则，或用 --rule NAME=off@2s 稍后切换。不区分大小写。缺少各规则的后果见 docs/rules.md。</translation>
    </message>
    <message>
        <source>%1 (%2). %3 Off by default.</source>
        <translation>%1（%2）。%3默认关闭。</translation>
    </message>
    <message>
        <source>Quote values that contain blanks, &gt; or | to protect them from the shell.</source>
        <translation>含有空格、&gt; 或 | 的值请加引号，以免被 shell 解释。</translation>
    </message>
    <message>
        <source>Cluster time with a unit: 250us, 12ms, 3s, 2min or 1h.</source>
        <translation>带单位的集群时间：250us、12ms、3s、2min 或 1h。</translation>
    </message>
    <message>
        <source>A number with an optional unit: 64KiB, 16MiB or 1GiB.</source>
        <translation>数值，可带单位：64KiB、16MiB 或 1GiB。</translation>
    </message>
    <message>
        <source>A percentage such as 5%. A probability can also be written as 0.05.</source>
        <translation>百分比，如 5%。概率也可写作 0.05。</translation>
    </message>
    <message>
        <source>A number per second of cluster time: 20/s.</source>
        <translation>每秒（集群时间）的数量：20/s。</translation>
    </message>
    <message>
        <source>A path, or “-” for standard input or output. An output cannot also be an input or another output.</source>
        <translation>路径，或用“-”表示标准输入或输出。输出不能与输入或其他输出相同。</translation>
    </message>
    <message>
        <source>A name such as S2, in any letter case, or a selector: leader, candidate, follower-N, followers, minority, majority, random-N, up, all or others. A command goes to every matching node, and fails only if all refuse it. Client commands, --transfer and --force-recovery need exactly one match.</source>
        <translation>名称（如 S2，不区分大小写）或选择器：leader、candidate、follower-N、followers、minority、majority、random-N、up、all 或 others。命令会发给所有匹配的节点，全部拒绝才算失败。客户端命令、--transfer 和 --force-recovery 要求恰好匹配一个节点。</translation>
    </message>
    <message>
        <source>Names or selectors, joined by plus signs: S1+S2.</source>
        <translation>用加号连接的名称或选择器：S1+S2。</translation>
    </message>
    <message>
        <source>A command&apos;s own help mentions any exceptions to these codes.</source>
        <translation>这些退出码如有例外，会在各命令的帮助中说明。</translation>
    </message>
    <message>
        <source>Success. Violations that follow from a broken assumption, such as a lying disk, do not count as failures.</source>
        <translation>成功。因假设被打破（如磁盘谎报）导致的违反不算失败。</translation>
    </message>
    <message>
        <source>A property was violated, a scenario failed, a replay differed, or a search found nothing.</source>
        <translation>性质被违反、场景失败、重放不一致，或搜索无结果。</translation>
    </message>
    <message>
        <source>The arguments or a scenario are invalid, an output would overwrite a protected file, or the recording cannot be replayed.</source>
        <translation>参数或场景无效、输出会覆盖受保护的文件，或运行记录无法重放。</translation>
    </message>
    <message>
        <source>The command could not run, for example because a directory is in use or a file cannot be written.</source>
        <translation>命令无法运行，例如目录被占用或文件无法写入。</translation>
    </message>
    <message>
        <source>These options can be repeated. Those with the same time run in the order given; without a time, they run at the start. One that can never work is an invalid argument. One that fails during the run is reported on standard error, and the run continues.</source>
        <translation>这些选项可多次使用。时间相同的按给定顺序执行；未指定时间的在开始时执行。注定无法执行的视为无效参数。运行中失败的会报告到标准错误，运行照常继续。</translation>
    </message>
    <message>
        <source>Every fault accepts for=TIME to end by itself, every=TIME to repeat, and times=N to limit the rounds. Settings follow commas, before or after the time: --kill leader,for=200ms,every=1s@3s. A node is a name or a selector; see “help values”. docs/faults.md has the exact effects.</source>
        <translation>每种故障都可用 for=TIME 自动结束、用 every=TIME 重复、用 times=N 限制轮数。设置写在逗号之后，放在时间前后均可：--kill leader,for=200ms,every=1s@3s。节点用名称或选择器表示；见“help values”。确切效果见 docs/faults.md。</translation>
    </message>
    <message>
        <source>Processes</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>Connectivity</source>
        <translation>连通性</translation>
    </message>
    <message>
        <source>Link quality (all links, unless from= or to= is set)</source>
        <translation>链路质量（未设置 from= 或 to= 时作用于所有链路）</translation>
    </message>
    <message>
        <source>Timers and clocks</source>
        <translation>定时器和时钟</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Settings follow the time: --write &apos;set x 3@1s,client=bob&apos;.</source>
        <translation>设置写在时间之后：--write &apos;set x 3@1s,client=bob&apos;。</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Administration</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>These options apply to live, lab, soak and search. The last two default to a delay of 5ms, a jitter of 4ms, a disk latency of 2ms and a snapshot every 200 entries. --tune changes timers and limits during a run.</source>
        <translation>这些选项适用于 live、lab、soak 和 search。后两者默认延迟 5ms、抖动 4ms、磁盘延迟 2ms，每 200 个条目创建一次快照。--tune 可在运行中更改定时器和限制。</translation>
    </message>
    <message>
        <source>expected the recordings and --output FILE; see raftarium-cli trace merge --help</source>
        <translation>应指定运行记录和 --output FILE；见 raftarium-cli trace merge --help</translation>
    </message>
    <message>
        <source>Merging…</source>
        <translation>正在合并…</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>已写入 %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>The number of nodes for --play.</source>
        <translation>--play 使用的节点数。</translation>
    </message>
    <message>
        <source>The number of nodes.</source>
        <translation>节点数。</translation>
    </message>
    <message>
        <source>Stop after this time.</source>
        <translation>经过此时长后停止。</translation>
    </message>
    <message>
        <source>Inject random faults, drawn from this seed.</source>
        <translation>注入由此种子生成的随机故障。</translation>
    </message>
    <message>
        <source>Add this delay to every message.</source>
        <translation>为每条消息增加此延迟。</translation>
    </message>
    <message>
        <source>Vary that delay by up to this much.</source>
        <translation>该延迟的最大波动幅度。</translation>
    </message>
    <message>
        <source>The seed for random loss and jitter.</source>
        <translation>随机丢包和抖动所用的种子。</translation>
    </message>
    <message>
        <source>Exit code: 0 = nothing failed, 1 = a property was violated or a test failed, 2 = invalid arguments, 3 = the program could not run, or one of its nodes failed.</source>
        <translation>退出码：0 = 没有失败，1 = 性质被违反或测试失败，2 = 参数无效，3 = 程序无法运行或其某个节点出错。</translation>
    </message>
    <message>
        <source>If this option belongs to your program, put -- before the program&apos;s name.</source>
        <translation>若此选项属于你的程序，请在程序名前加上 --。</translation>
    </message>
    <message>
        <source>name the program to run, as in: raftarium-cli exec ./node</source>
        <translation>请指定要运行的程序，例如：raftarium-cli exec ./node</translation>
    </message>
    <message>
        <source>--nodes needs --play, because each test chooses its own number of nodes</source>
        <translation>--nodes 需要 --play，因为每个测试自行决定节点数</translation>
    </message>
    <message>
        <source>Press Ctrl+C to stop and see the verdict.</source>
        <translation>按 Ctrl+C 停止并查看结论。</translation>
    </message>
    <message>
        <source>Recorded %1 to %2</source>
        <translation>已将 %1 记录到 %2</translation>
    </message>
    <message>
        <source>no node came up before the run ended</source>
        <translation>直到运行结束都没有节点启动</translation>
    </message>
    <message>
        <source>%1: time %2, term %3, leader %4, commit index %5, messages %6, violations %7</source>
        <translation>%1：时间 %2，任期 %3，领导者 %4，提交索引 %5，消息 %6，违反 %7</translation>
    </message>
    <message>
        <source>Clients: the history is not linearizable.</source>
        <translation>客户端：历史不满足线性一致性。</translation>
    </message>
    <message>
        <source>Clients: no request was accepted, so there is no history to check.</source>
        <translation>客户端：没有请求被接受，因此没有可检查的历史。</translation>
    </message>
    <message>
        <source>Clients: the history is linearizable (operations: %1, outcome unknown: %2).</source>
        <translation>客户端：历史满足线性一致性（操作：%1，结果未知：%2）。</translation>
    </message>
    <message>
        <source>The nodes sent each other no messages, so Raft&apos;s rules were not judged.</source>
        <translation>节点间未发送消息，因此未判定是否遵守 Raft 规则。</translation>
    </message>
    <message>
        <source>Safety: no violation was found.</source>
        <translation>安全性：未发现违反。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Clients and administration</source>
        <translation>客户端和管理</translation>
    </message>
    <message>
        <source>%1 cannot be both voter and learner</source>
        <translation>%1 不能既是投票成员又是学习者</translation>
    </message>
    <message>
        <source>%1 is set twice</source>
        <translation>%1 设置了两次</translation>
    </message>
    <message>
        <source>for= must be greater than 0; leave it out to keep the fault until it is healed</source>
        <translation>for= 必须大于 0；省略则故障持续到被消除为止</translation>
    </message>
    <message>
        <source>for=, every= and times= cannot be set here: they apply only to faults</source>
        <translation>此处不能设置 for=、every= 和 times=：它们只适用于故障</translation>
    </message>
    <message>
        <source>“%1” can never match a node in a cluster of %2.</source>
        <translation>在 %2 个节点的集群中，“%1”不可能匹配任何节点。</translation>
    </message>
    <message>
        <source>The length of each run.</source>
        <translation>每次运行的时长。</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>A count, or a range such as 100-199.</source>
        <translation>数量或范围（如 100-199）。</translation>
    </message>
    <message>
        <source>Skip membership changes, transfers and snapshots.</source>
        <translation>跳过成员变更、领导权转移和快照。</translation>
    </message>
    <message>
        <source>Also inject faults outside Raft&apos;s fault model. Lying disks and large clock drift are examples. The violations they cause are not bugs.</source>
        <translation>也注入 Raft 故障模型之外的故障，例如磁盘谎报和大幅时钟漂移。由此导致的违反不是缺陷。</translation>
    </message>
    <message>
        <source>Wipe disks while the membership changes. This replaces the usual faults, and --for defaults to 8s. Cannot be used with --beyond-model.</source>
        <translation>在成员变更期间清空磁盘。这会取代常规故障，且 --for 默认为 8s。不能与 --beyond-model 同用。</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>输出</translation>
    </message>
    <message>
        <source>Save the run that was found as this scenario. The default is found-SEED.json.</source>
        <translation>将找到的运行保存为此场景。默认为 found-SEED.json。</translation>
    </message>
    <message>
        <source>Record the run that was found.</source>
        <translation>记录找到的运行。</translation>
    </message>
    <message>
        <source>Do not shrink the run that was found.</source>
        <translation>不精简找到的运行。</translation>
    </message>
    <message>
        <source>Do not show progress.</source>
        <translation>不显示进度。</translation>
    </message>
    <message>
        <source>there is no command “%1”; %2 --help lists them</source>
        <translation>没有名为“%1”的命令；%2 --help 可列出所有命令</translation>
    </message>
    <message>
        <source>“%1” cannot be set here (allowed: %2): expected something like %3</source>
        <translation>此处不能设置“%1”（允许：%2）：应类似 %3</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1= needs a value</source>
        <translation>%1= 需要一个值</translation>
    </message>
    <message>
        <source>%1= needs a name</source>
        <translation>%1= 需要一个名称</translation>
    </message>
    <message>
        <source>“%1” is not a clock rate: expected 50% to 200%</source>
        <translation>“%1”不是时钟速率：应为 50% 到 200%</translation>
    </message>
    <message>
        <source>“%1” is not a whole number of packets per second from 1 to 1000000</source>
        <translation>“%1”不是有效的每秒数据包数：应为 1 到 1000000 的整数</translation>
    </message>
    <message>
        <source>session=%1: expected on, off, or how many sessions may be open</source>
        <translation>session=%1：应为 on、off 或允许打开的会话数</translation>
    </message>
    <message>
        <source>“%1” does not name a packet: expected something like %2</source>
        <translation>“%1”未指定数据包：应类似 %2</translation>
    </message>
    <message>
        <source>The same arguments give the same results.</source>
        <translation>参数相同，结果就相同。</translation>
    </message>
    <message>
        <source>“%1” measures %2.</source>
        <translation>“%1”测量%2。</translation>
    </message>
    <message>
        <source>The number of runs per group.</source>
        <translation>每组的运行次数。</translation>
    </message>
    <message>
        <source>The seed for all random choices.</source>
        <translation>所有随机选择所用的种子。</translation>
    </message>
    <message>
        <source>Run only this group, such as 150-200. Can be repeated.</source>
        <translation>只运行此组，如 150-200。可多次使用。</translation>
    </message>
    <message>
        <source>Write all measurements to this file. “-” is standard output.</source>
        <translation>将所有测量值写入此文件。“-”表示标准输出。</translation>
    </message>
    <message>
        <source>Vary one setting over many runs in the Lab.</source>
        <translation>在实验室中改变一项设置并多次运行。</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Write the man pages and shell completion of both programs to DIR/man and DIR/completion.</source>
        <translation>将两个程序的手册页和 shell 补全脚本写入 DIR/man 和 DIR/completion。</translation>
    </message>
    <message>
        <source>Explain a topic or a command.</source>
        <translation>说明某个主题或命令。</translation>
    </message>
    <message>
        <source>The topics are %1.</source>
        <translation>主题有：%1。</translation>
    </message>
    <message>
        <source>Stop after this much cluster time.</source>
        <translation>经过这么长的集群时间后停止。</translation>
    </message>
    <message>
        <source>The seed for timeouts and the network.</source>
        <translation>超时和网络所用的种子。</translation>
    </message>
    <message>
        <source>Inject random faults. They are the ones that “soak” uses for this seed, all within Raft&apos;s fault model.</source>
        <translation>注入随机故障。与“soak”对此种子使用的故障相同，均在 Raft 故障模型之内。</translation>
    </message>
    <message>
        <source>With --chaos: also inject faults outside Raft&apos;s fault model.</source>
        <translation>与 --chaos 同用：也注入 Raft 故障模型之外的故障。</translation>
    </message>
    <message>
        <source>Run the timed commands in this file (docs/scenarios.md).</source>
        <translation>执行此文件中的定时命令（docs/scenarios.md）。</translation>
    </message>
    <message>
        <source>Save all commands to this file, so that --schedule can repeat the run.</source>
        <translation>将所有命令保存到此文件，以便用 --schedule 重现运行。</translation>
    </message>
    <message>
        <source>Run a cluster in virtual time, as fast as possible.</source>
        <translation>以虚拟时间全速运行集群。</translation>
    </message>
    <message>
        <source>The same arguments always give the same run. The exit code is 1 if a property was violated.</source>
        <translation>参数相同，运行就总是相同。有性质被违反时退出码为 1。</translation>
    </message>
    <message>
        <source>The speed, 0.001 to 10 times real time.</source>
        <translation>速度，为真实时间的 0.001 到 10 倍。</translation>
    </message>
    <message>
        <source>Keep the disks in this directory. A cluster already there is reopened with its own nodes, timers, limits and rules. By default, disks are temporary.</source>
        <translation>将磁盘保存在此目录中。若其中已有集群，则按其原有的节点、定时器、限制和规则重新打开。默认使用临时磁盘。</translation>
    </message>
    <message>
        <source>The seed for timeouts and the network. The default is random.</source>
        <translation>超时和网络所用的种子。默认随机。</translation>
    </message>
    <message>
        <source>Keep the disks in memory: nothing is durable.</source>
        <translation>将磁盘保存在内存中：不持久保存任何内容。</translation>
    </message>
    <message>
        <source>Bind to this address instead of loopback; needs --key-file.</source>
        <translation>绑定到此地址而非环回地址；需要 --key-file。</translation>
    </message>
    <message>
        <source>A file with the key that authenticates every datagram (at least 16 bytes).</source>
        <translation>密钥文件，用于认证每个数据报（至少 16 字节）。</translation>
    </message>
    <message>
        <source>Run a real cluster over UDP and describe what happens.</source>
        <translation>通过 UDP 运行真实集群并描述其过程。</translation>
    </message>
    <message>
        <source>Ctrl+C ends the run with a summary. The exit code is 1 if a property was violated.</source>
        <translation>按 Ctrl+C 结束运行并显示摘要。有性质被违反时退出码为 1。</translation>
    </message>
    <message>
        <source>The recording to write; “-” is standard output.</source>
        <translation>要写入的运行记录；“-”表示标准输出。</translation>
    </message>
    <message>
        <source>Join the recordings of embedded nodes into one run.</source>
        <translation>将各嵌入式节点的运行记录合并为一次运行。</translation>
    </message>
    <message>
        <source>Events are ordered by time and by the messages between the nodes. See docs/embedding.md for how a node records.</source>
        <translation>事件按时间和节点间的消息排序。节点的记录方法见 docs/embedding.md。</translation>
    </message>
    <message>
        <source>Run it in your lab&apos;s raft directory. The default command is “go test”. Your files are not changed.
Each test is a run of its own, with nodes S0, S1 and so on. --trace keeps the first run that fails, or else the last one.</source>
        <translation>请在实验的 raft 目录中运行。默认命令为“go test”。不会改动你的文件。
每个测试都是一次独立的运行，节点为 S0、S1 等。--trace 保留第一次失败的运行，若没有则保留最后一次。</translation>
    </message>
    <message>
        <source>Run and check nodes that speak Maelstrom&apos;s protocol.</source>
        <translation>运行并检查使用 Maelstrom 协议的节点。</translation>
    </message>
    <message>
        <source>Starts the program once for each node (n1, n2 and so on), sends it lin-kv requests, and checks its messages and linearizability.</source>
        <translation>为每个节点（n1、n2 等）各启动一次程序，向其发送 lin-kv 请求，并检查其消息和线性一致性。</translation>
    </message>
    <message>
        <source>Run and check a real etcd cluster.</source>
        <translation>运行并检查真实的 etcd 集群。</translation>
    </message>
    <message>
        <source>Starts etcd members on loopback, behind a proxy that reads their messages and injects faults. The default program is the etcd on the PATH.</source>
        <translation>在环回地址上启动 etcd 成员，由代理读取其消息并注入故障。默认使用 PATH 中的 etcd。</translation>
    </message>
    <message>
        <source>The number of nodes, 1 to 50.</source>
        <translation>节点数，1 到 50。</translation>
    </message>
    <message>
        <source>Turn off a rule of Raft; see “help rules”. Can be repeated.</source>
        <translation>关闭一条 Raft 规则；见“help rules”。可多次使用。</translation>
    </message>
    <message>
        <source>The one-way delay of every link.</source>
        <translation>每条链路的单向延迟。</translation>
    </message>
    <message>
        <source>The delay varies by up to this much in either direction.</source>
        <translation>延迟上下波动的最大幅度。</translation>
    </message>
    <message>
        <source>The minimum time that a disk write takes.</source>
        <translation>一次磁盘写入的最短耗时。</translation>
    </message>
    <message>
        <source>Delays, timers and limits</source>
        <translation>延迟、定时器和限制</translation>
    </message>
    <message>
        <source>Record the run to a .raftlog or .raftlog.gz file. “-” is standard output.</source>
        <translation>将运行记录到 .raftlog 或 .raftlog.gz 文件。“-”表示标准输出。</translation>
    </message>
    <message>
        <source>Print only the final summary.</source>
        <translation>只输出最终摘要。</translation>
    </message>
    <message>
        <source>Print one line of JSON per event.</source>
        <translation>每个事件输出一行 JSON。</translation>
    </message>
    <message>
        <source>Print every event, including packets and timers. By default, a repeating event is printed once, and a count follows when the series ends.</source>
        <translation>输出所有事件，包括数据包和定时器。默认情况下，重复的事件只输出一次，并在重复结束后给出次数。</translation>
    </message>
    <message>
        <source>Do not use colors. The NO_COLOR environment variable has the same effect.</source>
        <translation>不使用颜色。环境变量 NO_COLOR 效果相同。</translation>
    </message>
    <message>
        <source>The number of parallel runs. The default is one per core.</source>
        <translation>并行运行数。默认每个核心一个。</translation>
    </message>
    <message>
        <source>Test many seeds with random faults.</source>
        <translation>用随机故障测试大量种子。</translation>
    </message>
    <message>
        <source>Every property is checked after every event. The soak stops at the first seed that fails, shrinks that run, saves it as a scenario, and exits with code 1.
Each run ends by healing a random majority, which must elect a leader, commit, converge and become stable.</source>
        <translation>每个事件之后都检查所有性质。遇到第一个失败的种子即停止，精简该运行，保存为场景，并以退出码 1 退出。
每次运行最后都会随机恢复一个多数派，它必须能选出领导者、提交、收敛并趋于稳定。</translation>
    </message>
    <message>
        <source>Find a run that reaches a goal.</source>
        <translation>寻找能达成目标的运行。</translation>
    </message>
    <message>
        <source>Seeds with random faults run until one does; that run is shrunk and saved as a scenario. The exit code is 1 if none does. Example goals: %1.</source>
        <translation>逐个运行带随机故障的种子，直到达成目标；该运行会被精简并保存为场景。均未达成时退出码为 1。目标示例：%1。</translation>
    </message>
    <message>
        <source>“%1” does not say when: expected something like %2</source>
        <translation>“%1”没有说明何时：应类似 %2</translation>
    </message>
    <message>
        <source>Settings: %1.</source>
        <translation>设置：%1。</translation>
    </message>
    <message>
        <source>Lab only.</source>
        <translation>仅限实验室。</translation>
    </message>
    <message>
        <source>“%1” has an invalid time: %2</source>
        <translation>“%1”中的时间无效：%2</translation>
    </message>
    <message>
        <source>“%1” has more than one “%2”: expected something like %3</source>
        <translation>“%1”含有多个“%2”：应类似 %3</translation>
    </message>
    <message>
        <source>Replace a protected file. Saved runs, submissions, scenarios and files that look like this command&apos;s inputs are protected.</source>
        <translation>替换受保护的文件。已保存的运行、作业、场景以及看起来像本命令输入的文件都受保护。</translation>
    </message>
    <message>
        <source>that would overwrite a student&apos;s submission; choose another name, or add --force</source>
        <translation>这会覆盖学生的作业；请改用其他名称或加上 --force</translation>
    </message>
    <message>
        <source>that would overwrite a scenario; choose another name, or add --force</source>
        <translation>这会覆盖一个场景；请改用其他名称或加上 --force</translation>
    </message>
    <message>
        <source>that would overwrite a saved run; choose another name, or add --force</source>
        <translation>这会覆盖已保存的运行；请改用其他名称或加上 --force</translation>
    </message>
    <message>
        <source>that would overwrite a course or a translation; choose another name, or add --force</source>
        <translation>这会覆盖课程或译文；请改用其他名称或加上 --force</translation>
    </message>
    <message>
        <source>the file looks like one more input of this command; choose another name, or add --force</source>
        <translation>该文件看起来也是本命令的输入；请改用其他名称或加上 --force</translation>
    </message>
    <message>
        <source>Deliver packets that cross a wipe, instead of dropping them.</source>
        <translation>投递磁盘清空时仍在途中的数据包，而不是丢弃。</translation>
    </message>
    <message>
        <source>Delay packets so that they cross a wipe, and deliver them. This implies --lost-disks.</source>
        <translation>延迟数据包，使其在磁盘清空后才到达，并照常投递。此选项隐含 --lost-disks。</translation>
    </message>
    <message>
        <source>expected one recording; see raftarium-cli why --help</source>
        <translation>需要一个运行记录；参见 raftarium-cli why --help</translation>
    </message>
    <message>
        <source>--entry: “%1” is not a log index: expected a number from 1</source>
        <translation>--entry：“%1”不是日志索引：应为从 1 开始的数字</translation>
    </message>
    <message>
        <source>--node: “%1” matches several nodes; choose one of %2</source>
        <translation>--node：“%1”匹配多个节点；请从 %2 中选择一个</translation>
    </message>
    <message>
        <source>--node: no node matches “%1” at that time; the nodes are %2</source>
        <translation>--node：此时没有节点匹配“%1”；现有节点为 %2</translation>
    </message>
    <message>
        <source>Reading events</source>
        <translation>正在读取事件</translation>
    </message>
    <message>
        <source>--at: the recording ends at %1</source>
        <translation>--at：运行记录在 %1 结束</translation>
    </message>
    <message>
        <source>nothing has happened yet at that time</source>
        <translation>此时尚未发生任何事</translation>
    </message>
    <message>
        <source>At %1: %2</source>
        <comment>a time, a question</comment>
        <translation>在 %1：%2</translation>
    </message>
    <message>
        <source>Explain what happened in a recording.</source>
        <translation>解释运行记录中发生的事。</translation>
    </message>
    <message>
        <source>Ask at this cluster time.</source>
        <translation>在此集群时间提问。</translation>
    </message>
    <message>
        <source>Ask about this node, such as S2 or leader.</source>
        <translation>询问此节点，例如 S2 或 leader。</translation>
    </message>
    <message>
        <source>Ask about the entry at this index. Without --node, it is the one in the leader&apos;s log.</source>
        <translation>询问此索引处的条目。未指定 --node 时，指领导者日志中的条目。</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>输出一个 JSON 对象。</translation>
    </message>
    <message>
        <source>state after event %1</source>
        <translation>事件 %1 之后的状态</translation>
    </message>
    <message>
        <source>event %1 at %2</source>
        <translation>%2 时的事件 %1</translation>
    </message>
    <message>
        <source>The run ended stuck. %1</source>
        <comment>a question</comment>
        <translation>运行结束时已停滞。%1</translation>
    </message>
    <message>
        <source>that would overwrite the disk of a node</source>
        <translation>这会覆盖某个节点的磁盘</translation>
    </message>
    <message>
        <source>expected one recording; join those of embedded nodes with raftarium-cli trace merge</source>
        <translation>只能指定一份运行记录；嵌入式节点的运行记录请先用 raftarium-cli trace merge 合并</translation>
    </message>
    <message>
        <source>Convert the log of another program with raftarium-cli trace import first.</source>
        <translation>其他程序的日志请先用 raftarium-cli trace import 转换。</translation>
    </message>
    <message>
        <source>“%1” is not a rule set: expected basic, figure-2 or production</source>
        <translation>“%1”不是规则集：应为 basic、figure-2 或 production</translation>
    </message>
    <message>
        <source>The rule set: basic (exactly Figure 2 of the Raft paper), figure-2 (adds a no-op entry and optimizations) or production (also PreVote, CheckQuorum and leader stickiness).</source>
        <translation>规则集：basic（与 Raft 论文图 2 完全一致）、figure-2（增加空操作条目和若干优化）或 production（再加上 PreVote、CheckQuorum 和领导者粘性）。</translation>
    </message>
    <message>
        <source>a run that differs after event %1</source>
        <translation>在事件 %1 之后不同的运行</translation>
    </message>
    <message>
        <source>--off needs --ours</source>
        <translation>--off 需要 --ours</translation>
    </message>
    <message>
        <source>--ours cannot be used with a program</source>
        <translation>指定了程序时不能使用 --ours</translation>
    </message>
    <message>
        <source>Passed: %1, failed: %2, not staged: %3.</source>
        <translation>通过：%1，失败：%2，未能构造：%3。</translation>
    </message>
    <message>
        <source>Passing proves nothing beyond these items.</source>
        <translation>即使通过，也不能证明这些考题之外的行为正确。</translation>
    </message>
    <message>
        <source>No item could be staged.</source>
        <translation>所有考题的场景都未能构造。</translation>
    </message>
    <message>
        <source>The rule: %1</source>
        <translation>相关规则：%1</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>not staged</source>
        <translation>未能构造</translation>
    </message>
    <message>
        <source>%1 failed for the same reason as %2.</source>
        <translation>%1 的失败原因与 %2 相同。</translation>
    </message>
    <message>
        <source>To watch it, open %1 in raftarium.</source>
        <translation>要查看过程，请在 raftarium 中打开 %1。</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>考题</translation>
    </message>
    <message>
        <source>The exam was interrupted.</source>
        <translation>考试已中断。</translation>
    </message>
    <message>
        <source>Run the tests this often, and group the failures by diagnosis.</source>
        <translation>按此次数运行测试，并按诊断结果将失败归类。</translation>
    </message>
    <message>
        <source>--runs cannot be used with --play, --until-failure, --trace, --for or faults</source>
        <translation>--runs 不能与 --play、--until-failure、--trace、--for 或故障同用</translation>
    </message>
    <message>
        <source>Run the tests of your MIT 6.5840 (6.824) lab, and explain their failures.</source>
        <translation>运行你的 MIT 6.5840（6.824）实验的测试，并解释失败原因。</translation>
    </message>
    <message>
        <source>If the test hangs, press Ctrl+C to see the diagnosis.</source>
        <translation>如果测试卡住，请按 Ctrl+C 查看诊断。</translation>
    </message>
    <message>
        <source>Lines of stack traces left out: %1. --verbose shows them.</source>
        <translation>已省略 %1 行调用栈。可用 --verbose 显示。</translation>
    </message>
    <message>
        <source>Recorded %1 to %2. A name that ends with .gz makes it about 20 times smaller.</source>
        <translation>已将 %1 记录到 %2。文件名以 .gz 结尾时，大小约为原来的二十分之一。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Some messages could not be read, so most checks were skipped.</source>
        <translation>部分消息无法解析，因此跳过了大多数检查。</translation>
    </message>
    <message>
        <source>Runs: %1, failed: %2.</source>
        <translation>运行次数：%1，失败：%2。</translation>
    </message>
    <message>
        <source>Failed tests, by cause:</source>
        <translation>失败的测试（按原因分组）：</translation>
    </message>
    <message>
        <source>Gives the same answer as Why in the window. By default, it is about the cluster at the end of the run. For a lab&apos;s test or another program, it is the diagnosis. Each step cites its event. Use - to read standard input.
Exit code: 0 = answered, 2 = invalid arguments, 3 = the recording cannot be read.</source>
        <translation>给出与窗口中“为什么”相同的回答。默认解释运行结束时的集群；对于课程实验的测试或其他程序，则给出诊断。每一步都注明对应的事件。用 - 表示读取标准输入。
退出码：0 = 已回答，2 = 参数无效，3 = 无法读取运行记录。</translation>
    </message>
    <message>
        <source>Lesson: raftarium --scenario %1</source>
        <translation>课程：raftarium --scenario %1</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <translation>规则：%1</translation>
    </message>
    <message>
        <source>List the items, and run nothing.</source>
        <translation>只列出考题，不运行。</translation>
    </message>
    <message>
        <source>The number of items that run at once.</source>
        <translation>同时运行的考题数。</translation>
    </message>
    <message>
        <source>Examine Raftarium&apos;s own nodes in the Lab.</source>
        <translation>在实验室中考查 Raftarium 的内置节点。</translation>
    </message>
    <message>
        <source>With --ours: turn off this rule. May be repeated.</source>
        <translation>与 --ours 同用：关闭此规则。可多次使用。</translation>
    </message>
    <message>
        <source>Write the results to this file as JUnit XML.</source>
        <translation>将结果以 JUnit XML 格式写入此文件。</translation>
    </message>
    <message>
        <source>Write the results to this file as Gradescope&apos;s results.json.</source>
        <translation>将结果以 Gradescope 的 results.json 格式写入此文件。</translation>
    </message>
    <message>
        <source>Save the recordings of failures here.</source>
        <translation>将失败的运行记录保存到此处。</translation>
    </message>
    <message>
        <source>Stage Raft&apos;s dangerous corners on your own nodes.</source>
        <translation>用 Raft 中容易出错的边界情况考查你自己的节点。</translation>
    </message>
    <message>
        <source>Not staged: %1</source>
        <translation>未能构造：%1</translation>
    </message>
    <message>
        <source>Most items could not be staged, so this result says little.</source>
        <translation>大多数考题未能构造，因此这个结果说明不了多少问题。</translation>
    </message>
    <message>
        <source>“%1” is a selector, so it cannot be the name of a new node. Choose a name such as S%2.</source>
        <translation>“%1”是选择器，不能用作新节点的名称。请改用 S%2 这样的名称。</translation>
    </message>
    <message>
        <source>%1 failed: %2</source>
        <comment>an item, why</comment>
        <translation>%1 失败：%2</translation>
    </message>
    <message>
        <source>It ran in virtual time, so --seed %1 repeats it. Other seeds may find more.</source>
        <translation>考试在虚拟时间中运行，因此 --seed %1 可以重现它。其他种子可能发现更多问题。</translation>
    </message>
    <message>
        <source>The seed for random loss and jitter, or with --virtual for the whole run.</source>
        <translation>随机丢包和抖动的种子；使用 --virtual 时为整次运行的种子。</translation>
    </message>
    <message>
        <source>--jobs needs --runs or --virtual</source>
        <translation>--jobs 需要 --runs 或 --virtual</translation>
    </message>
    <message>
        <source>with --virtual, --for and faults need --play, because the tests inject their own</source>
        <translation>使用 --virtual 时，--for 和故障需要 --play，因为测试会自行注入故障</translation>
    </message>
    <message>
        <source>Your Raft runs in virtual time, with --seed %1.</source>
        <translation>你的 Raft 在虚拟时间中运行，使用 --seed %1。</translation>
    </message>
    <message>
        <source>Run it again: %1</source>
        <translation>再次运行：%1</translation>
    </message>
    <message>
        <source>%1 failed outside a cluster.</source>
        <translation>%1 在集群之外失败。</translation>
    </message>
    <message>
        <source>Tests: %1, failed: %2. They took %3 s of virtual time.</source>
        <translation>测试：%1，失败：%2。共用虚拟时间 %3 秒。</translation>
    </message>
    <message>
        <source>Stopped before all tests had run.</source>
        <translation>尚未运行完所有测试即已停止。</translation>
    </message>
    <message>
        <source>Too slow under the long delays of an even seed, and so not counted: %1.</source>
        <translation>在偶数种子的长延迟下过慢，因此未计入：%1。</translation>
    </message>
    <message>
        <source>Computing takes no time here, so run the tests in real time too before you submit.</source>
        <translation>这里计算不耗时间，所以提交前请再以真实时间运行测试。</translation>
    </message>
    <message>
        <source>Tests</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>With --virtual, the tests take seconds, and each failure can be repeated.</source>
        <translation>使用 --virtual，测试只需几秒，且每次失败都能重现。</translation>
    </message>
    <message>
        <source>The seed of the faults, and of a lab&apos;s timers and goroutines.</source>
        <translation>故障的种子，也是课程实验的定时器和 goroutine 的种子。</translation>
    </message>
    <message>
        <source>Only %1 of %2 items were judged. Passed: %3, failed: %4.</source>
        <translation>%2 道考题中只评判了 %1 道。通过：%3，失败：%4。</translation>
    </message>
    <message>
        <source>Print one line of JSON per event, or with --runs or --virtual one for all failures.</source>
        <translation>每个事件输出一行 JSON；使用 --runs 或 --virtual 时，所有失败合为一行。</translation>
    </message>
    <message>
        <source>Stop after this much cluster time, or sooner if nothing is left to happen.</source>
        <translation>经过这么长的集群时间后停止；如果不会再有任何事件，则提前停止。</translation>
    </message>
    <message>
        <source>There is no grade, because Raftarium could not examine %1 of %2 items.</source>
        <translation>没有成绩，因为 %2 道考题中有 %1 道 Raftarium 无法考查。</translation>
    </message>
    <message>
        <source>Without a program, it examines the MIT 6.5840 (6.824) lab in this directory. A program must speak Maelstrom&apos;s protocol.
The code runs with your rights and without a sandbox. Passing proves nothing beyond these items.
Exit code: 0 = nothing failed, 1 = an item failed, 2 = invalid arguments, 3 = nothing could be staged, the program could not run, or Raftarium could not examine an item.</source>
        <translation>未指定程序时，考查当前目录中的 MIT 6.5840（6.824）实验。指定的程序必须使用 Maelstrom 协议。
代码以你的权限运行，没有沙箱隔离。即使通过，也不能证明这些考题之外的行为正确。
退出码：0 = 没有失败，1 = 有考题失败，2 = 参数无效，3 = 没有考题能够构造、程序无法运行，或 Raftarium 无法考查某道考题。</translation>
    </message>
    <message>
        <source>No verdict: no item failed, but too few were examined.</source>
        <translation>无法判定：没有考题失败，但实际考查的题目太少。</translation>
    </message>
    <message>
        <source>No harm found: the nodes passed %1 of %2 items, and failed none.</source>
        <translation>未发现危害：节点通过了 %2 道考题中的 %1 道，没有一道失败。</translation>
    </message>
    <message>
        <source>Fails: the program crashed, or did not do what an item expects</source>
        <translation>失败：程序崩溃了，或没有做到考题的要求</translation>
    </message>
    <message>
        <source>Unsafe: the nodes broke a safety rule</source>
        <translation>不安全：节点违反了一条安全性规则</translation>
    </message>
    <message>
        <source>Stalls: the nodes elected no leader, so the exam stopped early</source>
        <translation>停滞：节点没有选出领导者，因此考试提前结束</translation>
    </message>
    <message>
        <source>Stalls: the nodes did not make progress in time</source>
        <translation>停滞：节点没有及时取得进展</translation>
    </message>
    <message>
        <source>%1, as the item %2 shows.</source>
        <comment>the verdict, an item</comment>
        <translation>%1，见考题 %2。</translation>
    </message>
    <message>
        <source>%1; to watch the shortest case, open %2 in raftarium.</source>
        <comment>the verdict, a file</comment>
        <translation>%1；要观看最短的一例，请用 raftarium 打开 %2。</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>%1 (term %2)</source>
        <translation>%1（任期 %2）</translation>
    </message>
    <message>
        <source>%1-%2 (term %3)</source>
        <translation>%1-%2（任期 %3）</translation>
    </message>
    <message>
        <source>%1: index %2</source>
        <comment>a fate, entries</comment>
        <translation>%1：索引 %2</translation>
    </message>
    <message>
        <source>What becomes of each entry?</source>
        <translation>每个条目的命运如何？</translation>
    </message>
    <message>
        <source>--down: there is no node “%1”; the nodes are S1 to S%2</source>
        <translation>--down：没有节点“%1”；节点是 S1 到 S%2</translation>
    </message>
    <message>
        <source>no scenario was written, because no run leads to these logs as far as Raftarium knows</source>
        <translation>没有写出场景，因为 Raftarium 不知道有哪段运行能得到这些日志</translation>
    </message>
    <message>
        <source>Answer an exam&apos;s questions about given logs.</source>
        <translation>回答关于给定日志的考题。</translation>
    </message>
    <message>
        <source>These nodes are down, such as S1,S2.</source>
        <translation>这些节点已宕机，例如 S1,S2。</translation>
    </message>
    <message>
        <source>Safety: no bug was found, but linearizability could not be decided for every key.</source>
        <translation>安全性：未发现缺陷，但部分键的线性一致性无法判定。</translation>
    </message>
    <message numerus="yes">
        <source>Clients: linearizability is undecided for %1 of %Ln keys, because too many outcomes are unknown.</source>
        <translation>
            <numerusform>客户端：未知结果过多，%Ln 个键中有 %1 个无法判定线性一致性。</numerusform>
        </translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>解决办法：%1</translation>
    </message>
    <message>
        <source>--fast-backtracking needs a leader; write “leader” after its log</source>
        <translation>--fast-backtracking 需要一个领导者；请在其日志后写上“leader”</translation>
    </message>
    <message>
        <source>Tells whether the logs can occur, who can win an election, and what becomes of each entry. Write the terms of each log, with / between logs, - for an empty log and ? for an unknown one.
A log may be followed by “term 3”, “vote S2”, “down”, “leader” and “nextIndex 4”. With a leader, a table shows how it repairs the other logs. A position can have 9 nodes, 20 entries in a log, and 15 different terms.
Exit code: 0 = answered, 1 = --scenario has no run to write, 2 = invalid arguments, 3 = the file cannot be written.</source>
        <translation>判断这些日志能否出现、谁能赢得选举，以及每个条目的命运。请写出每份日志的任期：日志之间用 / 分隔，- 表示空日志，? 表示未知日志。
日志后面可以跟“term 3”、“vote S2”、“down”、“leader”和“nextIndex 4”。有领导者时，会用表格显示它如何修复其他日志。一个局面最多有 9 个节点、15 个不同的任期，每份日志最多 20 个条目。
退出码：0 = 已回答，1 = --scenario 没有可写的运行，2 = 参数无效，3 = 无法写入文件。</translation>
    </message>
    <message>
        <source>Let the leader skip a term with each rejection.</source>
        <translation>让领导者每次被拒绝时跳过一个任期。</translation>
    </message>
    <message>
        <source>Write a scenario to this file: the leader&apos;s repair, or else the run from empty disks.</source>
        <translation>将场景写入此文件：领导者的修复过程；若没有，则为从空磁盘开始的运行。</translation>
    </message>
    <message>
        <source>(term %1 assumed)</source>
        <translation>（假定任期为 %1）</translation>
    </message>
</context>
<context>
    <name>cli::scenario</name>
    <message numerus="yes">
        <source>%1: a scenario of %n steps</source>
        <translation>
            <numerusform>%1：包含 %n 个步骤的场景</numerusform>
        </translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>  %1 events, hash %2</source>
        <translation>  %1 个事件，哈希 %2</translation>
    </message>
    <message>
        <source>line %1: </source>
        <translation>第 %1 行：</translation>
    </message>
    <message>
        <source>expected “scenario list”, “scenario run NAME” or “scenario check FILE”</source>
        <translation>应为“scenario list”、“scenario run 名称”或“scenario check 文件”</translation>
    </message>
    <message numerus="yes">
        <source>  %1: %2 of %n texts</source>
        <comment>language, how many are translated</comment>
        <translation>
            <numerusform>  %1：%n 条文字中的 %2 条</numerusform>
        </translation>
    </message>
    <message>
        <source>there is no variant “%1”</source>
        <translation>没有名为“%1”的变体</translation>
    </message>
    <message>
        <source>  Takeaway: %1</source>
        <translation>  要点：%1</translation>
    </message>
    <message>
        <source>  violation: %1 (%2)</source>
        <translation>  违反：%1（%2）</translation>
    </message>
    <message>
        <source>expected one name or file; --help shows examples</source>
        <translation>应指定一个名称或文件；示例见 --help</translation>
    </message>
    <message>
        <source>name the file to write with --out</source>
        <translation>请用 --out 指定要写入的文件</translation>
    </message>
    <message>
        <source>there are no texts in the language “%1”; try en, de or zh_CN</source>
        <translation>没有语言为“%1”的文本；请尝试 en、de 或 zh_CN</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>正在导出</translation>
    </message>
    <message>
        <source>Wrote %1 (%2 kB).</source>
        <translation>已写入 %1（%2 kB）。</translation>
    </message>
    <message>
        <source>--student needs --solution; all students get the same copy</source>
        <translation>--student 需要 --solution；所有学生拿到的版本相同</translation>
    </message>
    <message>
        <source>Wrote %1.</source>
        <translation>已写入 %1。</translation>
    </message>
    <message>
        <source>Write to this file. “-” is standard output.</source>
        <translation>写入此文件。“-”表示标准输出。</translation>
    </message>
    <message>
        <source>Write a lesson or a course as a web page.</source>
        <translation>将一节或整套课程导出为网页。</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>The page&apos;s language, such as de or zh_CN.</source>
        <translation>网页的语言，如 de 或 zh_CN。</translation>
    </message>
    <message>
        <source>The only format is html.</source>
        <translation>仅支持 html 格式。</translation>
    </message>
    <message>
        <source>Write the students&apos; copy of an exercise.</source>
        <translation>生成练习的学生版。</translation>
    </message>
    <message>
        <source>The copy has no answer keys, explanations or solution. Its translations go into folders beside it.
Exit code: 0 = written, 2 = invalid arguments or files, 3 = the copy could not be written.</source>
        <translation>学生版不含答案、解析和解法。其译文写入同级的文件夹中。
退出码：0 = 已写入，2 = 参数或文件无效，3 = 无法写入学生版。</translation>
    </message>
    <message>
        <source>Write the solution instead, as a submission. Students can open it in the window.</source>
        <translation>改为以作业形式写出解法。学生可在窗口中打开。</translation>
    </message>
    <message>
        <source>With --solution, solve it for this student.</source>
        <translation>与 --solution 同用：为这名学生生成解法。</translation>
    </message>
    <message>
        <source>List the built-in lessons or exercises.</source>
        <translation>列出内置课程或练习。</translation>
    </message>
    <message>
        <source>Each line shows a name, a title and the variants.</source>
        <translation>每行显示名称、标题和变体。</translation>
    </message>
    <message>
        <source>List the exercises instead of the lessons.</source>
        <translation>列出练习而非课程。</translation>
    </message>
    <message>
        <source>Check scenario files for errors.</source>
        <translation>检查场景文件是否有误。</translation>
    </message>
    <message>
        <source>Run lessons and other scenarios.</source>
        <translation>运行课程和其他场景。</translation>
    </message>
    <message>
        <source>A scenario is a scripted run that serves as a lesson and as a test. Give its name, its lesson number, a file, or “all”.
Exit code: 0 = all passed, 1 = an expectation was not met, 2 = invalid arguments or files, 3 = the run failed.</source>
        <translation>场景是按脚本进行的运行，既是课程也是测试。可指定名称、课程编号、文件或“all”。
退出码：0 = 全部通过，1 = 有预期未满足，2 = 参数或文件无效，3 = 运行失败。</translation>
    </message>
    <message>
        <source>Run only this variant. It is “standard” or one that the scenario defines. Can be repeated.</source>
        <translation>只运行此变体：“standard”或场景定义的变体。可多次使用。</translation>
    </message>
    <message>
        <source>Print the reports as JSON.</source>
        <translation>以 JSON 输出报告。</translation>
    </message>
    <message>
        <source>Write the reports to this file as JUnit XML.</source>
        <translation>将报告以 JUnit XML 格式写入此文件。</translation>
    </message>
    <message>
        <source>Record the run to a file (.raftlog or .raftlog.gz). If there are several runs, the last one is recorded.</source>
        <translation>将运行记录到文件（.raftlog 或 .raftlog.gz）。若有多次运行，则记录最后一次。</translation>
    </message>
    <message>
        <source>Run over real sockets instead of in the Lab.</source>
        <translation>通过真实套接字运行，而非在实验室中。</translation>
    </message>
    <message>
        <source>Print only results and failures.</source>
        <translation>只输出结果和失败信息。</translation>
    </message>
    <message>
        <source>  violation (an assumption was broken): %1 (%2)</source>
        <translation>  违反（某个假设被打破）：%1（%2）</translation>
    </message>
    <message>
        <source>the page only plays; for commands and exercises, build Raftarium with ./run --web</source>
        <translation>该网页只能播放；如需命令和练习，请用 ./run --web 构建 Raftarium</translation>
    </message>
    <message>
        <source>  solved at the start by %1</source>
        <translation>  开局即可解出：%1</translation>
    </message>
    <message>
        <source>Also takes a course, and checks the translations beside each file. An exercise&apos;s solution must reach the goal, for 200 student IDs if the seed varies, and doing nothing must not.
Exit code: 0 = no errors, 2 = invalid arguments or files.</source>
        <translation>也可以检查整个课程，并会检查每个文件旁的翻译。练习的解法必须达成目标（种子可变时对 200 个学号都要成立），而什么都不做则不能达成。
退出码：0 = 没有错误，2 = 参数或文件无效。</translation>
    </message>
    <message>
        <source>List the shortest ways to solve an exercise with up to three commands at its start.</source>
        <translation>列出在开局用至多三条命令解出练习的最短方法。</translation>
    </message>
    <message>
        <source>  the solution works for 200 student IDs</source>
        <translation>  解法对 200 个学号都有效</translation>
    </message>
    <message>
        <source>  the solution works</source>
        <translation>  解法有效</translation>
    </message>
    <message>
        <source>The page is one HTML file that plays offline. Give a lesson, a folder of lessons, a course file, or “all” for the built-in course. The page contains no solutions, and no answers to homework.
Exit code: 0 = written, 2 = invalid arguments or files, 3 = the page could not be written.</source>
        <translation>网页是可离线播放的单个 HTML 文件。可指定一节课程、课程文件夹、课程集文件，或用“all”表示内置课程集。网页不含解法，也不含作业的答案。
退出码：0 = 已写入，2 = 参数或文件无效，3 = 无法写入网页。</translation>
    </message>
    <message>
        <source>practice tells students whether an answer is right, and homework does not. With auto, the built-in course and its exercises are practice, and your own are homework.</source>
        <translation>practice 会告诉学生答案是否正确，homework 则不会。使用 auto 时，内置课程集及其练习按 practice 处理，你自己的练习按 homework 处理。</translation>
    </message>
    <message>
        <source>Link to Raftarium&apos;s manual at this web address.</source>
        <translation>链接到位于此网址的 Raftarium 手册。</translation>
    </message>
    <message>
        <source>--manual needs a web address that begins with https:// or http://</source>
        <translation>--manual 需要以 https:// 或 http:// 开头的网址</translation>
    </message>
    <message>
        <source>%1: warning: Raft cannot produce the disks with which this scenario begins, so safety may be violated. %2</source>
        <translation>%1：警告：Raft 不可能产生此场景开始时的磁盘内容，因此安全性可能被违反。%2</translation>
    </message>
    <message>
        <source>%1: warning: %2</source>
        <translation>%1：警告：%2</translation>
    </message>
</context>
<context>
    <name>cli::soak</name>
    <message>
        <source>Seed %1: %2 at %3, event %4 (operations: %5, nodes: %6)</source>
        <translation>种子 %1：%2，位于 %3，事件 %4（%5 个操作，%6 个节点）</translation>
    </message>
    <message>
        <source>Recorded to %1</source>
        <translation>已记录到 %1</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>未找到。</translation>
    </message>
    <message>
        <source>Every property held in every run.</source>
        <translation>每次运行中所有性质均成立。</translation>
    </message>
    <message>
        <source>interrupted: not all seeds were tried</source>
        <translation>已中断：并未尝试所有种子</translation>
    </message>
    <message>
        <source>expected a number of seeds or a range such as 100-199, but found “%1”</source>
        <translation>应为种子数量或范围（如 100-199），实际为“%1”</translation>
    </message>
    <message>
        <source>expected one goal, in quotes; raftarium-cli search --help shows examples</source>
        <translation>应为一个加引号的目标；示例见 raftarium-cli search --help</translation>
    </message>
    <message>
        <source>--lost-disks cannot be combined with --beyond-model</source>
        <translation>--lost-disks 不能与 --beyond-model 同用</translation>
    </message>
    <message>
        <source>%1 seeds, %2 cluster seconds, %3 events, hash %4, in %5 s: %6 times real time, %7 events per second</source>
        <translation>%1 个种子，集群时间 %2 秒，%3 个事件，哈希 %4，用时 %5 s：为真实时间的 %6 倍，每秒 %7 个事件</translation>
    </message>
    <message>
        <source>Shrunk in %1 runs (operations: %2, nodes: %3, cluster time: %4):</source>
        <translation>经 %1 次运行完成精简（操作：%2，节点：%3，集群时间：%4）：</translation>
    </message>
    <message>
        <source>Saved as a scenario: %1</source>
        <translation>已保存为场景：%1</translation>
    </message>
    <message>
        <source>the scenario does not reproduce the result: %1</source>
        <translation>场景未能重现结果：%1</translation>
    </message>
    <message>
        <source>Open it in the window, or run: raftarium-cli scenario run %1</source>
        <translation>可在窗口中打开，或运行：raftarium-cli scenario run %1</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Shrinking, run</source>
        <translation>正在精简，运行</translation>
    </message>
    <message>
        <source>No bug was found. Runs in which linearizability could not be decided for every key: %1</source>
        <translation>未发现缺陷。部分键的线性一致性无法判定的运行次数：%1</translation>
    </message>
</context>
<context>
    <name>cli::stats</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>%1 in %2 of cluster time</source>
        <translation>%1 个，集群时间 %2</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Election durations</source>
        <translation>选举时长</translation>
    </message>
    <message>
        <source>Without a leader</source>
        <translation>无领导者</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Commit latency</source>
        <translation>提交延迟</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Request latency</source>
        <translation>请求延迟</translation>
    </message>
    <message>
        <source>Disk writes</source>
        <translation>磁盘写入</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>  term %1: %2 from %3 %4</source>
        <translation>  任期 %1：%2，自 %3 %4</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>至 %1</translation>
    </message>
    <message>
        <source>until the end</source>
        <translation>直到结束</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>%1; answered from a session: %2</source>
        <translation>%1；由会话响应：%2</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Pre-votes</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>%1 opened, %2 closed</source>
        <translation>打开 %1，关闭 %2</translation>
    </message>
    <message>
        <source>p50 %1, p95 %2, p99 %3, max %4</source>
        <translation>p50 %1，p95 %2，p99 %3，最大 %4</translation>
    </message>
    <message>
        <source>%1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>发送 %1 + 重复 %2 = 送达 %3 + 丢失 %4 + 在途 %5</translation>
    </message>
    <message numerus="yes">
        <source>%Ln started (%1 by leadership transfer), %2 won, %3 failed (%4 in a split vote)</source>
        <translation>
            <numerusform>发起 %Ln 次（%1 次源于领导权转移），成功 %2 次，失败 %3 次（%4 次因选票瓜分）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln times, %1 in total, longest %2</source>
        <translation>
            <numerusform>%Ln 次，共 %1，最长 %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entries, %1 per second</source>
        <translation>
            <numerusform>%Ln 个条目，每秒 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 sent: %2 accepted, %3 rejected, %4 with outcome unknown</source>
        <translation>已发送 %1：已接受 %2，已拒绝 %3，结果未知 %4</translation>
    </message>
    <message>
        <source>%1 through the log, %2 by ReadIndex, %3 by lease, %4 local</source>
        <translation>经日志 %1，ReadIndex %2，租约 %3，本地 %4</translation>
    </message>
    <message>
        <source>%1 requested</source>
        <translation>请求 %1 次</translation>
    </message>
    <message>
        <source>Leadership transfers</source>
        <translation>领导权转移</translation>
    </message>
    <message>
        <source>Membership changes</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>%1 taken (%2 bytes), %3 installed (%4 bytes), log compactions: %5</source>
        <translation>创建 %1 个（%2 字节），安装 %3 个（%4 字节），日志压缩 %5 次</translation>
    </message>
    <message>
        <source>  %1: term %2, commit index %3, leader for %4, down for %5, paused for %6, elections %7, starts %8</source>
        <translation>  %1：任期 %2，提交索引 %3，担任领导者 %4，宕机 %5，暂停 %6，选举 %7 次，启动 %8 次</translation>
    </message>
    <message>
        <source>%1 started, %2 completed, %3 canceled, %4 rejected</source>
        <translation>发起 %1，完成 %2，取消 %3，拒绝 %4</translation>
    </message>
    <message>
        <source>%1 completed, %2 canceled, %3 rejected</source>
        <translation>完成 %1，取消 %2，拒绝 %3</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Unable to commit</source>
        <translation>无法提交</translation>
    </message>
</context>
<context>
    <name>cli::trace</name>
    <message>
        <source>VIOLATION: %1 (nodes %2, index %3, term %4; %5; events %6)</source>
        <translation>违反：%1（节点 %2，索引 %3，任期 %4；%5；事件 %6）</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>…还有 %1 处</translation>
    </message>
    <message>
        <source>Every property held.</source>
        <translation>所有性质均成立。</translation>
    </message>
    <message numerus="yes">
        <source>%n violations.</source>
        <translation>
            <numerusform>%n 处违反。</numerusform>
        </translation>
    </message>
    <message>
        <source>AN ASSUMPTION WAS BROKEN: %1 (nodes %2, index %3, term %4; %5; events %6)</source>
        <translation>有假设被打破：%1（节点 %2，索引 %3，任期 %4；%5；事件 %6）</translation>
    </message>
    <message>
        <source>DIFFERENCE: %1</source>
        <translation>差异：%1</translation>
    </message>
    <message>
        <source>This run cannot be replayed. %1</source>
        <translation>无法重放这次运行。%1</translation>
    </message>
    <message numerus="yes">
        <source>%1 events, %2 of cluster time, %Ln entries committed</source>
        <translation>
            <numerusform>%1 个事件，集群时间 %2，已提交 %Ln 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>Keys for which the linearizability check reached its limit without a result: %1</source>
        <translation>线性一致性检查达到上限仍无结果的键：%1</translation>
    </message>
    <message>
        <source>The recording has no end line, so it may be incomplete.</source>
        <translation>运行记录没有结束行，可能不完整。</translation>
    </message>
    <message>
        <source>No term has two leaders, as far as the log shows.</source>
        <translation>就日志所见，没有任期出现两个领导者。</translation>
    </message>
    <message>
        <source>Warning: violations that only the messages suggest, and that do not count: %1. The command why shows the first.</source>
        <translation>警告：仅由消息表明、因而不计入的违规：%1。命令 why 会显示第一个。</translation>
    </message>
    <message>
        <source>No bug: an assumption was broken. Every violation follows from a fault outside Raft&apos;s fault model.</source>
        <translation>不是缺陷，而是假设被打破：每处违反都源于 Raft 故障模型之外的故障。</translation>
    </message>
    <message>
        <source>This run was imported from %1. Only events in that log are counted.</source>
        <translation>此运行导入自 %1，只统计该日志中的事件。</translation>
    </message>
    <message>
        <source>Replayed: given the %1 recorded inputs, fresh nodes reproduced all %2 events.</source>
        <translation>重放完成：全新节点根据记录的 %1 个输入重现了全部 %2 个事件。</translation>
    </message>
    <message>
        <source>Reading events</source>
        <translation>正在读取事件</translation>
    </message>
    <message>
        <source>Imported from %1.</source>
        <translation>导入自 %1。</translation>
    </message>
    <message>
        <source>Every property that could be checked held.</source>
        <translation>所有可检查的性质均成立。</translation>
    </message>
    <message>
        <source>only one of the recordings can come from standard input</source>
        <translation>只能有一份运行记录来自标准输入</translation>
    </message>
    <message>
        <source>expected one recording; see %1 --help</source>
        <translation>应指定一份运行记录；见 %1 --help</translation>
    </message>
    <message>
        <source>expected two recordings; see %1 --help</source>
        <translation>应指定两份运行记录；见 %1 --help</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Print one JSON object.</source>
        <translation>输出一个 JSON 对象。</translation>
    </message>
    <message>
        <source>Check a recording for violations of Raft&apos;s properties.</source>
        <translation>检查运行记录是否违反 Raft 的性质。</translation>
    </message>
    <message>
        <source>Runs the safety monitor. The exit code is 1 for a violation that no broken assumption explains. Use - to read standard input.</source>
        <translation>运行安全性监视器。若有违反且不能归因于假设被打破，退出码为 1。用 - 读取标准输入。</translation>
    </message>
    <message>
        <source>Print statistics about a recording.</source>
        <translation>输出运行记录的统计信息。</translation>
    </message>
    <message>
        <source>Reports elections, packets, commits and latencies for the cluster and for each node. Use - to read standard input.
“Without a leader” is the time in which no node claims to lead. “Unable to commit” also counts the time in which the leader is paused or has no working majority.</source>
        <translation>报告集群及各节点的选举、数据包、提交和延迟。用 - 读取标准输入。
“无领导者”指没有节点自认为是领导者的时间。“无法提交”还包括领导者暂停或缺少可用多数派的时间。</translation>
    </message>
    <message>
        <source>Compare the outcomes of two recordings.</source>
        <translation>比较两份运行记录的结果。</translation>
    </message>
    <message>
        <source>Shows safety, commits, elections, time without a leader, client outcomes and latency side by side. The exit code is 0 if both can be read, whatever their outcomes.
In JSON, the runs are “a” and “b”, times are in microseconds, and a figure that is unknown or was never measured is null.</source>
        <translation>并排显示安全性、提交、选举、没有领导者的时间、客户端结果和延迟。只要两份记录都能读取，无论结果如何，退出码均为 0。
在 JSON 中，两次运行为“a”和“b”，时间单位为微秒，未知或未测量的数值为 null。</translation>
    </message>
    <message>
        <source>Replay a recording on fresh nodes.</source>
        <translation>在全新节点上重放运行记录。</translation>
    </message>
    <message>
        <source>Gives the recorded inputs to fresh nodes and reports the first difference. The exit code is 1 if they behave differently, and 2 if replay is impossible. Use - to read standard input.</source>
        <translation>将记录的输入交给全新节点，并报告第一处差异。行为不同时退出码为 1，无法重放时为 2。用 - 读取标准输入。</translation>
    </message>
    <message>
        <source>to combine the recordings of a cluster&apos;s members, run “raftarium-cli trace merge” first</source>
        <translation>要合并集群各成员的运行记录，请先运行“raftarium-cli trace merge”</translation>
    </message>
    <message>
        <source>Other branch “%1”: events: %2, violations: %3</source>
        <translation>其他分支“%1”：事件：%2，违反性质：%3</translation>
    </message>
    <message>
        <source>%1 events, %2 of cluster time, committed up to index %3</source>
        <translation>%1 个事件，集群时间 %2，已提交到索引 %3</translation>
    </message>
    <message>
        <source>Clients: %1 on %2, %3 answered; %4</source>
        <translation>客户端：对 %2执行 %1，%3 次已响应；%4</translation>
    </message>
    <message numerus="yes">
        <source>%Ln operations</source>
        <translation>
            <numerusform>%Ln 次操作</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys</source>
        <translation>
            <numerusform>%Ln 个键</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln linearizability checks</source>
        <translation>
            <numerusform>线性一致性检查 %Ln 次</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>cli::values</name>
    <message>
        <source>%1 is named twice</source>
        <translation>%1 出现了两次</translation>
    </message>
    <message>
        <source>there is no rule “%1”; the rules are %2</source>
        <translation>没有规则“%1”；规则有 %2</translation>
    </message>
    <message>
        <source>“%1” is not a whole number from %2 to %3</source>
        <translation>“%1”不是 %2 到 %3 之间的整数</translation>
    </message>
    <message>
        <source>“%1” is not a node name: expected something like S3 or leader</source>
        <translation>“%1”不是节点名称：应类似 S3 或 leader</translation>
    </message>
    <message>
        <source>there is no rule “%1”. Did you mean “%2”? raftarium-cli help rules lists them.</source>
        <translation>没有名为“%1”的规则。是指“%2”吗？raftarium-cli help rules 可列出所有规则。</translation>
    </message>
</context>
<context>
    <name>raft::Catalog</name>
    <message>
        <source>.</source>
        <comment>the decimal point</comment>
        <translation>.</translation>
    </message>
    <message>
        <source>,</source>
        <comment>between thousands</comment>
        <translation>,</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>a list of two</comment>
        <translation>%1和%2</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <comment>the end of a longer list</comment>
        <translation>%1和%2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between the items of a list</comment>
        <translation>、</translation>
    </message>
</context>
<context>
    <name>raft::course</name>
    <message>
        <source>“%1” has failed for good.</source>
        <comment>a part of a goal</comment>
        <translation>“%1”已无法成立。</translation>
    </message>
    <message>
        <source>The goal needs an entry from term %1, and no node has one any more.</source>
        <translation>目标需要任期 %1 的条目，但已没有任何节点保存这样的条目。</translation>
    </message>
    <message>
        <source>The goal needs %1, and this exercise does not let you start it.</source>
        <translation>目标需要 %1，但本练习不允许重启它。</translation>
    </message>
    <message>
        <source>No moves are left, and waiting will not reach the goal.</source>
        <translation>步数已用完，继续等待也无法达成目标。</translation>
    </message>
    <message>
        <source>The run is too long for this exercise.</source>
        <translation>运行超出了本练习的长度限制。</translation>
    </message>
    <message>
        <source>This attempt can no longer succeed. %1 Undo a move, or start over.</source>
        <translation>本次尝试已不可能成功。%1请撤销一步，或重新开始。</translation>
    </message>
    <message>
        <source>This attempt can no longer succeed. %1 Rewind, or start over.</source>
        <translation>本次尝试已不可能成功。%1请回退，或重新开始。</translation>
    </message>
</context>
<context>
    <name>raft::exam::ExamText</name>
    <message>
        <source>%1 has no scenario files</source>
        <translation>%1 中没有场景文件</translation>
    </message>
    <message>
        <source>an exam has at most %1 items</source>
        <translation>一场考试最多有 %1 道考题</translation>
    </message>
    <message>
        <source>two items are named “%1”</source>
        <translation>有两道考题都名为“%1”</translation>
    </message>
    <message>
        <source>there is no item “%1”; --list shows them</source>
        <translation>没有考题“%1”；可用 --list 列出考题</translation>
    </message>
    <message>
        <source>It uses “disks”, “schedule” or “exercise”, which need Raftarium&apos;s own nodes.</source>
        <translation>它使用了“disks”、“schedule”或“exercise”，这些功能需要 Raftarium 的内置节点。</translation>
    </message>
    <message>
        <source>Maelstrom&apos;s protocol cannot ask a node to take a snapshot.</source>
        <translation>Maelstrom 协议无法要求节点创建快照。</translation>
    </message>
    <message>
        <source>Maelstrom&apos;s protocol does not show what a follower applies.</source>
        <translation>通过 Maelstrom 协议看不到跟随者应用了什么。</translation>
    </message>
    <message>
        <source>It asks about “values”, “durable” or “voters”, which only Raftarium&apos;s own nodes show.</source>
        <translation>它询问“values”“durable”或“voters”，而只有 Raftarium 的内置节点会显示这些。</translation>
    </message>
    <message>
        <source>The exam gives the commands.</source>
        <translation>命令由考试发出。</translation>
    </message>
    <message>
        <source>Passed: %1. Failed: %2. Not staged: %3.</source>
        <translation>通过：%1。失败：%2。未能构造：%3。</translation>
    </message>
    <message>
        <source>%1 Passing proves nothing beyond these items.</source>
        <comment>the tally</comment>
        <translation>%1即使通过，也不能证明这些考题之外的行为正确。</translation>
    </message>
    <message>
        <source>Item %1 of %2. %3</source>
        <comment>then the tally</comment>
        <translation>第 %1 题，共 %2 题。%3</translation>
    </message>
    <message>
        <source>The item gets no further. All links work again.</source>
        <translation>这道考题无法继续。所有链路恢复。</translation>
    </message>
    <message>
        <source>The item gets no further. All links work again, and a client keeps writing.</source>
        <translation>这道考题无法继续。所有链路恢复，客户端持续写入。</translation>
    </message>
    <message>
        <source>The machine is too busy: Raftarium was %1 ms late. Use fewer --jobs.</source>
        <translation>机器过于繁忙：Raftarium 延迟了 %1 毫秒。请减少 --jobs。</translation>
    </message>
    <message>
        <source>%1, but %2 answered “%3”</source>
        <comment>what was expected, a node, its error</comment>
        <translation>%1，但 %2 的回答是“%3”</translation>
    </message>
    <message>
        <source>unexpected violation of %1 (%2)</source>
        <translation>意外违反了 %1（%2）</translation>
    </message>
    <message>
        <source>expected that a leader is elected within 10 s on a healthy network</source>
        <translation>预期：在正常的网络中，10 秒内选出领导者</translation>
    </message>
    <message>
        <source>expected that a new entry reaches every node within 10 s on a healthy network</source>
        <translation>预期：在正常的网络中，新条目在 10 秒内到达每个节点</translation>
    </message>
    <message>
        <source>The nodes neither save nor send snapshots yet.</source>
        <translation>节点还不会保存或发送快照。</translation>
    </message>
    <message>
        <source>no order of the clients&apos; operations explains their results</source>
        <translation>客户端操作的任何顺序都无法解释它们的结果</translation>
    </message>
    <message>
        <source>The nodes seem to miss an expectation, but Raftarium cannot read their currentTerm or log to confirm that.</source>
        <translation>节点似乎没有满足某个预期，但 Raftarium 无法读取它们的 currentTerm 或 log 来加以证实。</translation>
    </message>
    <message>
        <source>Raftarium may have misread %1 in the messages of %2, because it does not fit that node&apos;s variables.</source>
        <comment>a field, a node</comment>
        <translation>Raftarium 可能误读了 %2 的消息中的 %1，因为它与该节点的变量不符。</translation>
    </message>
    <message>
        <source>The messages of %2 suggest %1, but nothing else confirms that.</source>
        <comment>a violation, a node</comment>
        <translation>%2 的消息表明可能存在 %1，但没有其他证据证实。</translation>
    </message>
    <message>
        <source>The lab has no Snapshot() or no SnapshotValid, so its tests ask for no snapshots.</source>
        <translation>该实验没有 Snapshot() 或没有 SnapshotValid，所以它的测试不要求快照。</translation>
    </message>
    <message>
        <source>The leader changed after the last write.</source>
        <translation>最后一次写入之后，领导者发生了更换。</translation>
    </message>
    <message>
        <source>Missing feature. %1</source>
        <translation>缺少功能。%1</translation>
    </message>
    <message>
        <source>Bad luck. %1</source>
        <translation>运气不佳。%1</translation>
    </message>
    <message>
        <source>--part: expected A, B, C or D</source>
        <translation>--part：应为 A、B、C 或 D</translation>
    </message>
    <message>
        <source>none of these items is due in part %1</source>
        <translation>这些考题都不在 %1 部分的范围内</translation>
    </message>
    <message>
        <source>The attempt has more than %1 events, which is Raftarium&apos;s limit.</source>
        <translation>这次尝试的事件超过了 %1 个，达到了 Raftarium 的上限。</translation>
    </message>
    <message>
        <source>The item gets no further, although a majority is connected.</source>
        <translation>虽然多数派相互连通，这道考题仍无法继续。</translation>
    </message>
    <message>
        <source>expected that a connected majority (%1) completes a write within 10 s</source>
        <translation>预期：相互连通的多数派（%1）在 10 秒内完成一次写入</translation>
    </message>
    <message>
        <source>expected that a connected majority (%1) elects a leader within 10 s</source>
        <translation>预期：相互连通的多数派（%1）在 10 秒内选出领导者</translation>
    </message>
    <message>
        <source>A message has unknown fields or impossible values: %1</source>
        <translation>一条消息含有未知字段或不可能的值：%1</translation>
    </message>
    <message>
        <source>It needs leaderCommit, which Raftarium cannot find.</source>
        <translation>此考题需要 leaderCommit，但 Raftarium 找不到该字段。</translation>
    </message>
    <message>
        <source>Not tried, because the nodes elect no leader.</source>
        <translation>未尝试，因为节点选不出领导者。</translation>
    </message>
</context>
<context>
    <name>raft::files</name>
    <message>
        <source>%1: loading was canceled</source>
        <translation>%1：加载已取消</translation>
    </message>
    <message>
        <source>should be a time such as &quot;3s&quot; or &quot;250ms&quot;, or a number of microseconds</source>
        <translation>应为时间（如 &quot;3s&quot; 或 &quot;250ms&quot;）或微秒数</translation>
    </message>
    <message>
        <source>a command should be an object such as %1</source>
        <translation>命令应为对象，如 %1</translation>
    </message>
    <message>
        <source>is missing: every command needs a time</source>
        <translation>缺失：每条命令都需要时间</translation>
    </message>
    <message>
        <source>names an unknown command: “%1”</source>
        <translation>指定了未知命令：“%1”</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>a schedule should be a list of commands</source>
        <translation>计划应为命令列表</translation>
    </message>
    <message>
        <source>the schedule has more than %1 commands</source>
        <translation>计划中的命令超过 %1 条</translation>
    </message>
    <message>
        <source>No such file or directory</source>
        <translation>没有该文件或目录</translation>
    </message>
    <message>
        <source>Permission denied</source>
        <translation>权限不足</translation>
    </message>
    <message>
        <source>Operation not permitted</source>
        <translation>不允许此操作</translation>
    </message>
    <message>
        <source>File exists</source>
        <translation>文件已存在</translation>
    </message>
    <message>
        <source>Not a directory</source>
        <translation>不是目录</translation>
    </message>
    <message>
        <source>Directory not empty</source>
        <translation>目录非空</translation>
    </message>
    <message>
        <source>No space left on device</source>
        <translation>设备上没有剩余空间</translation>
    </message>
    <message>
        <source>Disk quota exceeded</source>
        <translation>超出磁盘配额</translation>
    </message>
    <message>
        <source>File too large</source>
        <translation>文件过大</translation>
    </message>
    <message>
        <source>Read-only file system</source>
        <translation>只读文件系统</translation>
    </message>
    <message>
        <source>File name too long</source>
        <translation>文件名过长</translation>
    </message>
    <message>
        <source>Too many levels of symbolic links</source>
        <translation>符号链接层数过多</translation>
    </message>
    <message>
        <source>Too many open files</source>
        <translation>打开的文件过多</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>内存不足</translation>
    </message>
    <message>
        <source>Device or resource busy</source>
        <translation>设备或资源忙</translation>
    </message>
    <message>
        <source>Broken pipe</source>
        <translation>管道已断开</translation>
    </message>
    <message>
        <source>Input/output error</source>
        <translation>输入/输出错误</translation>
    </message>
    <message>
        <source>System error %1 (%2)</source>
        <translation>系统错误 %1（%2）</translation>
    </message>
    <message>
        <source>%1: cannot be read: %2</source>
        <translation>%1：无法读取：%2</translation>
    </message>
    <message>
        <source>%1: cannot be written: %2</source>
        <translation>%1：无法写入：%2</translation>
    </message>
    <message>
        <source>the gzip data is incomplete</source>
        <translation>gzip 数据不完整</translation>
    </message>
    <message>
        <source>%1: line %2 is longer than %3</source>
        <translation>%1：第 %2 行的长度超过 %3</translation>
    </message>
    <message>
        <source>%1: the file is longer than %2</source>
        <translation>%1：文件大小超过 %2</translation>
    </message>
    <message>
        <source>the file has more than %1 lines</source>
        <translation>文件超过 %1 行</translation>
    </message>
    <message>
        <source>the JSON is nested too deeply</source>
        <translation>JSON 嵌套过深</translation>
    </message>
    <message>
        <source>the JSON has more than %1 values</source>
        <translation>JSON 中的值超过 %1 个</translation>
    </message>
    <message>
        <source>the gzip data is damaged</source>
        <translation>gzip 数据已损坏</translation>
    </message>
    <message>
        <source>the name of the output file is empty</source>
        <translation>输出文件名为空</translation>
    </message>
    <message>
        <source>standard output</source>
        <translation>标准输出</translation>
    </message>
    <message>
        <source>that would overwrite a file of the cluster in “%1”</source>
        <translation>这会覆盖“%1”中集群的文件</translation>
    </message>
    <message>
        <source>that would overwrite another output, “%1”</source>
        <translation>这会覆盖另一个输出“%1”</translation>
    </message>
    <message>
        <source>that would overwrite the input “%1”</source>
        <translation>这会覆盖输入“%1”</translation>
    </message>
    <message>
        <source>“cluster” should be an object</source>
        <translation>“cluster”应为对象</translation>
    </message>
    <message>
        <source>should be an integer from 0 to %1</source>
        <translation>应为 0 到 %1 的整数</translation>
    </message>
    <message>
        <source>should be a range such as “150ms-300ms”</source>
        <translation>应为范围，如“150ms-300ms”</translation>
    </message>
    <message>
        <source>should be true or false</source>
        <translation>应为 true 或 false</translation>
    </message>
    <message>
        <source>should be an object such as %1</source>
        <translation>应为对象，如 %1</translation>
    </message>
    <message>
        <source>should be a node of the cluster, with an object as its value</source>
        <translation>应为集群中的节点，且其值为对象</translation>
    </message>
    <message>
        <source>should be a list of at most %1 items</source>
        <translation>应为最多 %1 项的列表</translation>
    </message>
    <message>
        <source>should not be lower than the term of the last entry</source>
        <translation>不应低于最后一个条目的任期</translation>
    </message>
    <message>
        <source>should not be higher than the index of the last entry</source>
        <translation>不应大于最后一个条目的索引</translation>
    </message>
    <message>
        <source>should contain terms that are at least 1 and never decrease</source>
        <translation>所含任期应至少为 1 且不递减</translation>
    </message>
    <message>
        <source>no such node</source>
        <translation>没有此节点</translation>
    </message>
    <message>
        <source>a violation of %1 (%2)</source>
        <translation>违反“%1”（%2）</translation>
    </message>
    <message>
        <source>no violation</source>
        <translation>未违反任何性质</translation>
    </message>
    <message>
        <source>at most %1 without a leader</source>
        <translation>无领导者时长最多 %1</translation>
    </message>
    <message>
        <source>packets in flight: %1</source>
        <translation>在途数据包：%1</translation>
    </message>
    <message>
        <source>the negated condition holds</source>
        <translation>被否定的条件成立</translation>
    </message>
    <message>
        <source>the conditions are nested too deeply</source>
        <translation>条件嵌套过深</translation>
    </message>
    <message>
        <source>a condition should be an object such as %1</source>
        <translation>条件应为对象，如 %1</translation>
    </message>
    <message>
        <source>a condition needs one of these members: %1</source>
        <translation>条件需要以下字段之一：%1</translation>
    </message>
    <message>
        <source>should be true</source>
        <translation>应为 true</translation>
    </message>
    <message>
        <source>should contain strings, or null for a key that is not set</source>
        <translation>应包含字符串，未设置的键用 null 表示</translation>
    </message>
    <message>
        <source>should be an event kind such as “role”</source>
        <translation>应为事件类型，如“role”</translation>
    </message>
    <message>
        <source>is not a known event kind; see docs/trace-format.md</source>
        <translation>不是已知的事件类型；参见 docs/trace-format.md</translation>
    </message>
    <message>
        <source>should name a member of the event, such as “index”</source>
        <translation>应为事件的字段名，如“index”</translation>
    </message>
    <message>
        <source>should be the name of a property, or “any”</source>
        <translation>应为性质名称或“any”</translation>
    </message>
    <message>
        <source>is not a known property; see docs/correctness.md</source>
        <translation>不是已知的性质；参见 docs/correctness.md</translation>
    </message>
    <message>
        <source>should be a list of 1 to %1 conditions</source>
        <translation>应为含 1 到 %1 个条件的列表</translation>
    </message>
    <message>
        <source>should be a number, or a comparison such as “&gt;= 3”</source>
        <translation>应为数字或比较式，如“&gt;= 3”</translation>
    </message>
    <message>
        <source>should be the name of a node, or null</source>
        <translation>应为节点名称或 null</translation>
    </message>
    <message>
        <source>%1 did not happen within %2; found: %3</source>
        <translation>%1 未在 %2 内发生；实际：%3</translation>
    </message>
    <message>
        <source>no node matches “%1” at this point</source>
        <translation>此时没有与“%1”匹配的节点</translation>
    </message>
    <message>
        <source>expected %1; found: %2</source>
        <translation>预期：%1；实际：%2</translation>
    </message>
    <message>
        <source>the answer “%1” is marked right, but the run contradicts it; found: %2</source>
        <translation>答案“%1”标为正确，却与运行不符；实际：%2</translation>
    </message>
    <message>
        <source>the answer “%1” is marked wrong, but the run confirms it</source>
        <translation>答案“%1”标为错误，却与运行相符</translation>
    </message>
    <message>
        <source>unexpected violation of %1 (%2)</source>
        <translation>意外违反“%1”（%2）</translation>
    </message>
    <message>
        <source>there is no scenario or file named “%1”; “raftarium-cli scenario list” shows the lessons</source>
        <translation>没有名为“%1”的场景或文件；可用“raftarium-cli scenario list”列出课程</translation>
    </message>
    <message>
        <source>this scenario needs the Lab, because it uses “disks”, “schedule”, “maxAppendBytes” or “requestTimeout”</source>
        <translation>此场景使用了“disks”、“schedule”、“maxAppendBytes”或“requestTimeout”，只能在实验室中运行</translation>
    </message>
    <message>
        <source>the scenario has no variant “%1”; its variants are: %2</source>
        <translation>场景没有变体“%1”；其变体有：%2</translation>
    </message>
    <message>
        <source>the run was canceled</source>
        <translation>运行已取消</translation>
    </message>
    <message>
        <source>the scenario did not end within %1 events</source>
        <translation>场景未在 %1 个事件内结束</translation>
    </message>
    <message>
        <source>this is not a scenario: expected a JSON object with the member “scenario”</source>
        <translation>这不是场景：应为含“scenario”字段的 JSON 对象</translation>
    </message>
    <message>
        <source>should be 1, the only format version that this program reads</source>
        <translation>应为 1，本程序只能读取此格式版本</translation>
    </message>
    <message>
        <source>should be a list of at least one step</source>
        <translation>应为至少含一个步骤的列表</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>应为对象</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>should be a string of at most %1 bytes</source>
        <translation>应为最多 %1 字节的字符串</translation>
    </message>
    <message>
        <source>should contain strings of at most %1 bytes</source>
        <translation>应包含最多 %1 字节的字符串</translation>
    </message>
    <message>
        <source>is already used by another variant</source>
        <translation>已被另一个变体使用</translation>
    </message>
    <message>
        <source>should contain names of variants, or “standard”</source>
        <translation>应包含变体名称或“standard”</translation>
    </message>
    <message>
        <source>“%1” can be used only in commands</source>
        <translation>“%1”只能用于命令</translation>
    </message>
    <message>
        <source>“%1” is not a node, a selector or a name defined by an earlier step</source>
        <translation>“%1”不是节点、选择器或先前步骤定义的名称</translation>
    </message>
    <message>
        <source>should contain conditions</source>
        <translation>应包含条件</translation>
    </message>
    <message>
        <source>should be a time of at most one hour, such as “3s”</source>
        <translation>应为不超过一小时的时间，如“3s”</translation>
    </message>
    <message>
        <source>should map new names (at most 15 characters, no spaces) to nodes or selectors</source>
        <translation>应将新名称（最多 15 个字符，不含空格）映射到节点或选择器</translation>
    </message>
    <message>
        <source>should be “question”, “next-caption” or “end”</source>
        <translation>应为“question”、“next-caption”或“end”</translation>
    </message>
    <message>
        <source>should contain at least two answers</source>
        <translation>应至少包含两个答案</translation>
    </message>
    <message>
        <source>should be the position of an answer, counted from 0</source>
        <translation>应为答案的序号，从 0 起算</translation>
    </message>
    <message>
        <source>the scenario does not contain the text %1</source>
        <translation>场景中没有文本 %1</translation>
    </message>
    <message>
        <source>the translation of %1 should be a string of 1 to %2 bytes</source>
        <translation>%1 的译文应为 1 到 %2 字节的字符串</translation>
    </message>
    <message>
        <source>the translation of %1 should use the same names in braces</source>
        <translation>%1 的译文应在花括号中使用相同的名称</translation>
    </message>
    <message>
        <source>this is not a scenario translation: expected a JSON object with the member “translation”</source>
        <translation>这不是场景翻译：应为含“translation”字段的 JSON 对象</translation>
    </message>
    <message>
        <source>should be an object that maps English texts to their translations</source>
        <translation>应为将英文文本映射到译文的对象</translation>
    </message>
    <message>
        <source>%1 is translated twice</source>
        <translation>%1 被翻译了两次</translation>
    </message>
    <message>
        <source>dslogs treats words in square brackets as markup, so it will hide some of the text in this file.</source>
        <translation>dslogs 将方括号中的词视为标记，因此会隐藏此文件中的部分文本。</translation>
    </message>
    <message>
        <source>dslogs puts S10 and higher in the wrong columns. Run it without -c.</source>
        <translation>dslogs 会把 S10 及之后的节点放错列。运行时请不要加 -c。</translation>
    </message>
    <message>
        <source>event %1 cannot be expressed in etcd&apos;s specification: %2.</source>
        <translation>事件 %1 无法用 etcd 的规约表达：%2。</translation>
    </message>
    <message>
        <source>To avoid that, record the run with %1.</source>
        <translation>要避免这种情况，请使用 %1 记录运行。</translation>
    </message>
    <message>
        <source>To export the part before that event, add --to %1.</source>
        <translation>要导出该事件之前的部分，请加上 --to %1。</translation>
    </message>
    <message>
        <source>etcd&apos;s specification checks a run from its beginning, so --from cannot be used</source>
        <translation>etcd 的规约从头检查运行，因此不能使用 --from</translation>
    </message>
    <message>
        <source>an imported run has too little information for etcd&apos;s specification</source>
        <translation>导入的运行缺少 etcd 规约所需的信息</translation>
    </message>
    <message>
        <source>the run begins with learners or a joint configuration, but this export needs a fixed set of voters</source>
        <translation>运行开始时有学习者或联合配置，但此导出要求投票成员固定不变</translation>
    </message>
    <message>
        <source>the run has no voters</source>
        <translation>此运行没有投票成员</translation>
    </message>
    <message>
        <source>TLC may reject this run. A node that lost its disk denies votes that etcd&apos;s specification expects it to grant.</source>
        <translation>TLC 可能不接受此运行。丢失磁盘的节点会拒绝投票，而 etcd 的规约预期它会投票。</translation>
    </message>
    <message>
        <source>a leader learns a follower&apos;s match index from a reply that the specification would not have sent</source>
        <translation>领导者从一条规约不会发送的响应中得知跟随者的 matchIndex</translation>
    </message>
    <message>
        <source>a node learns of a higher term from a message that is not written to the export (%1), and no leader of that term could have sent it instead</source>
        <translation>节点从未导出的消息（%1）中得知更高的任期，且该任期没有领导者可代为发送</translation>
    </message>
    <message>
        <source>a late snapshot chunk commits entries that the node has already acknowledged</source>
        <translation>迟到的快照块提交了节点已确认的条目</translation>
    </message>
    <message>
        <source>a node receives a snapshot but lacks the entry at its match index</source>
        <translation>节点收到快照，但缺少其 matchIndex 处的条目</translation>
    </message>
    <message>
        <source>a node begins with entries on its disk</source>
        <translation>节点开始时磁盘上已有条目</translation>
    </message>
    <message>
        <source>a disk write fails</source>
        <translation>磁盘写入失败</translation>
    </message>
    <message>
        <source>the members change, but this export needs a fixed set of voters</source>
        <translation>成员发生变更，但此导出要求投票成员固定不变</translation>
    </message>
    <message>
        <source>the run begins with a disk that is not empty</source>
        <translation>运行开始时有磁盘非空</translation>
    </message>
    <message>
        <source>a node restarts without its commit index</source>
        <translation>节点重启时没有提交索引</translation>
    </message>
    <message>
        <source>the node had stopped during an unfinished write, but the specification&apos;s writes are instantaneous</source>
        <translation>节点在写入未完成时停止，但规约中的写入是瞬时的</translation>
    </message>
    <message>
        <source>the node restarts with a different term, vote, log or commit index, for example because its disk was wiped, damaged or rolled back</source>
        <translation>节点重启后的任期、投票、日志或提交索引发生了变化，例如磁盘被清空、损坏或回滚</translation>
    </message>
    <message>
        <source>a node crashes during an unfinished write, but the specification&apos;s writes are instantaneous</source>
        <translation>节点在写入未完成时崩溃，但规约中的写入是瞬时的</translation>
    </message>
    <message>
        <source>the file cannot be written; the disk may be full</source>
        <translation>无法写入文件；磁盘可能已满</translation>
    </message>
    <message>
        <source>event %1 cannot be read from the temporary file</source>
        <translation>无法从临时文件读取事件 %1</translation>
    </message>
    <message>
        <source>Export a shorter time range with --from and --to of “raftarium-cli trace export”.</source>
        <translation>请用“raftarium-cli trace export”的 --from 和 --to 导出较短的时间范围。</translation>
    </message>
    <message>
        <source>Export a shorter time range with --from and --to of “raftarium-cli trace export”. The diagram fits with --to %1ms.</source>
        <translation>请用“raftarium-cli trace export”的 --from 和 --to 导出较短的时间范围。使用 --to %1ms 即可不超限。</translation>
    </message>
    <message>
        <source>Mermaid will not draw this diagram: it has %1 characters, and the limit is 50,000. %2</source>
        <translation>Mermaid 无法绘制此图：它有 %1 个字符，上限为 50,000。%2</translation>
    </message>
    <message>
        <source>PlantUML crops PNG images at 4,096 pixels, and this diagram is about %1 pixels high. SVG (plantuml -tsvg) has no such limit. %2</source>
        <translation>PlantUML 会将 PNG 图片裁剪到 4,096 像素，而此图高约 %1 像素。SVG（plantuml -tsvg）没有此限制。%2</translation>
    </message>
    <message>
        <source>ShiViz will reject this file because it has no events. Export a longer time range.</source>
        <translation>此文件没有事件，ShiViz 无法接受。请导出更长的时间范围。</translation>
    </message>
    <message>
        <source>%1, line %2: %3</source>
        <translation>%1，第 %2 行：%3</translation>
    </message>
    <message>
        <source>%1: this is not a recording: the file is empty</source>
        <translation>%1：这不是运行记录：文件为空</translation>
    </message>
    <message>
        <source>%1: this is not a recording: the file ends in its first line</source>
        <translation>%1：这不是运行记录：文件在第一行中途结束</translation>
    </message>
    <message>
        <source>%1: this is not a recording: its first line is too long</source>
        <translation>%1：这不是运行记录：第一行过长</translation>
    </message>
    <message>
        <source>the line is longer than %1</source>
        <translation>该行长度超过 %1</translation>
    </message>
    <message>
        <source>%1: cannot be read after line %2: %3</source>
        <translation>%1：第 %2 行之后无法读取：%3</translation>
    </message>
    <message>
        <source>nothing may follow the “end” line</source>
        <translation>“end”行之后不能再有内容</translation>
    </message>
    <message>
        <source>n is %1, but %2 was expected</source>
        <translation>n 为 %1，但应为 %2</translation>
    </message>
    <message>
        <source>the time t goes backward, from %1 to %2</source>
        <translation>时间 t 从 %1 倒退到 %2</translation>
    </message>
    <message>
        <source>The file has no end line, so it may be incomplete. Its last event is %1.</source>
        <translation>文件没有结束行，可能不完整。最后一个事件是 %1。</translation>
    </message>
    <message>
        <source>The file was changed after it was recorded: the hash in its last line does not match its events.</source>
        <translation>文件在记录后被修改过：最后一行的哈希与事件不符。</translation>
    </message>
    <message>
        <source>Events skipped because they are unknown to this version: %1.</source>
        <translation>因此版本无法识别而跳过的事件：%1。</translation>
    </message>
    <message>
        <source>the recording has ended</source>
        <translation>记录已结束</translation>
    </message>
    <message>
        <source>%1: saving was canceled</source>
        <translation>%1：保存已取消</translation>
    </message>
    <message>
        <source>%1: the file has more than %2 lines</source>
        <translation>%1：文件超过 %2 行</translation>
    </message>
    <message>
        <source>%1: the log has more than %2 nodes, the limit for a recording</source>
        <translation>%1：日志中的节点数超过运行记录的上限 %2</translation>
    </message>
    <message>
        <source>%1: the vector clocks have more than %2 entries</source>
        <translation>%1：向量时钟的分量超过 %2 个</translation>
    </message>
    <message>
        <source>%1: no line looks like a host and its clock, such as %2</source>
        <translation>%1：没有由主机及其时钟构成的行，如 %2</translation>
    </message>
    <message>
        <source>%1: the clocks contradict each other: an event would be its own cause</source>
        <translation>%1：时钟相互矛盾：某个事件会成为自身的原因</translation>
    </message>
    <message>
        <source>the text is empty</source>
        <translation>文本为空</translation>
    </message>
    <message>
        <source>there is more text after the end</source>
        <translation>结尾之后还有多余文本</translation>
    </message>
    <message>
        <source>expected a value</source>
        <translation>此处应有值</translation>
    </message>
    <message>
        <source>expected a name in double quotes</source>
        <translation>应为用双引号括起的名称</translation>
    </message>
    <message>
        <source>expected a colon after the name</source>
        <translation>名称后应有冒号</translation>
    </message>
    <message>
        <source>expected a comma or “}”</source>
        <translation>应为逗号或“}”</translation>
    </message>
    <message>
        <source>expected a comma or “]”</source>
        <translation>应为逗号或“]”</translation>
    </message>
    <message>
        <source>a string contains a line break, a control character or an invalid escape</source>
        <translation>字符串含有换行、控制字符或无效转义</translation>
    </message>
    <message>
        <source>a string has no closing quote</source>
        <translation>字符串缺少结束引号</translation>
    </message>
    <message>
        <source>a string contains an invalid character; save the file as UTF-8</source>
        <translation>字符串含有无效字符；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>a number is malformed or too large</source>
        <translation>数字格式错误或过大</translation>
    </message>
    <message>
        <source>syntax error</source>
        <translation>语法错误</translation>
    </message>
    <message>
        <source>“%1” should be base64</source>
        <translation>“%1”应为 base64</translation>
    </message>
    <message>
        <source>“%1” should be 16 hexadecimal digits</source>
        <translation>“%1”应为 16 位十六进制数字</translation>
    </message>
    <message>
        <source>“%1” should be an integer from 0 to 9007199254740991</source>
        <translation>“%1”应为 0 到 9007199254740991 的整数</translation>
    </message>
    <message>
        <source>“%1” should be an object with a “code”</source>
        <translation>“%1”应为含“code”的对象</translation>
    </message>
    <message>
        <source>“%1” should be at least 1</source>
        <translation>“%1”应至少为 1</translation>
    </message>
    <message>
        <source>“%1” should be an object</source>
        <translation>“%1”应为对象</translation>
    </message>
    <message>
        <source>“%1” is nested too deeply</source>
        <translation>“%1”嵌套过深</translation>
    </message>
    <message>
        <source>“%1” should be a node&apos;s name of 1 to 15 printable characters</source>
        <translation>“%1”应为由 1 到 15 个可打印字符组成的节点名称</translation>
    </message>
    <message>
        <source>“%1” should be a packet&apos;s id, such as &quot;42&quot; or &quot;42&apos;&quot;</source>
        <translation>“%1”应为数据包 ID，如 &quot;42&quot; 或 &quot;42&apos;&quot;</translation>
    </message>
    <message>
        <source>“%1” should be a string</source>
        <translation>“%1”应为字符串</translation>
    </message>
    <message>
        <source>“%1” is missing</source>
        <translation>缺少“%1”</translation>
    </message>
    <message>
        <source>“%1” is missing: expected a node&apos;s name</source>
        <translation>缺少“%1”：应为节点名称</translation>
    </message>
    <message>
        <source>“%1” should be true or false</source>
        <translation>“%1”应为 true 或 false</translation>
    </message>
    <message>
        <source>“%1” should be below 4294967296</source>
        <translation>“%1”应小于 4294967296</translation>
    </message>
    <message>
        <source>“%1” should be below 256</source>
        <translation>“%1”应小于 256</translation>
    </message>
    <message>
        <source>“%1” should be a number</source>
        <translation>“%1”应为数字</translation>
    </message>
    <message>
        <source>“%1” should be a word in quotes</source>
        <translation>“%1”应为加引号的单词</translation>
    </message>
    <message>
        <source>“%1” has the unknown value “%2”</source>
        <translation>“%1”的值“%2”无法识别</translation>
    </message>
    <message>
        <source>“%1” should be a list</source>
        <translation>“%1”应为列表</translation>
    </message>
    <message>
        <source>the file is longer than %1</source>
        <translation>文件大小超过 %1</translation>
    </message>
    <message>
        <source>this is not JSON: it contains a zero byte</source>
        <translation>这不是 JSON：含有零字节</translation>
    </message>
    <message>
        <source>this is not JSON: %1</source>
        <translation>这不是 JSON：%1</translation>
    </message>
    <message>
        <source>%1 is not known</source>
        <translation>无法识别 %1</translation>
    </message>
    <message>
        <source>“%1” appears twice</source>
        <translation>“%1”出现了两次</translation>
    </message>
    <message>
        <source>“%1” is not known here; expected one of: %2</source>
        <translation>此处无法识别“%1”；应为以下之一：%2</translation>
    </message>
    <message>
        <source>this is not JSON: %1, at byte %2</source>
        <translation>这不是 JSON：%1，位于第 %2 字节</translation>
    </message>
    <message>
        <source>expected a JSON object</source>
        <translation>应为 JSON 对象</translation>
    </message>
    <message>
        <source>this is not a recording: its first line should begin with %1</source>
        <translation>这不是运行记录：第一行应以 %1 开头</translation>
    </message>
    <message>
        <source>the recording has format version %1, but this program reads only version 1</source>
        <translation>运行记录的格式版本为 %1，但本程序只能读取版本 1</translation>
    </message>
    <message>
        <source>the recording has %1 nodes; the limit is %2</source>
        <translation>运行记录有 %1 个节点；上限为 %2</translation>
    </message>
    <message>
        <source>event “%1”: %2</source>
        <translation>事件“%1”：%2</translation>
    </message>
    <message>
        <source>applies only to a command that injects a fault</source>
        <translation>只适用于注入故障的命令</translation>
    </message>
    <message>
        <source>It is a directory, not a file</source>
        <translation>这是目录，不是文件</translation>
    </message>
    <message>
        <source>a command was rejected: %1</source>
        <translation>命令被拒绝：%1</translation>
    </message>
    <message>
        <source>a snapshot arrives after its sender has stepped down</source>
        <translation>快照到达时，其发送方已退位</translation>
    </message>
    <message>
        <source>%1: the vector clock of “%2” does not increase by 1 with each of its events</source>
        <translation>%1：“%2”的向量时钟没有随自身的每个事件加 1</translation>
    </message>
    <message>
        <source>%1. Did you mean “%2”?</source>
        <extracomment>%1 is an error message without its final period.</extracomment>
        <translation>%1。是指“%2”吗？</translation>
    </message>
    <message>
        <source>The log of %1 has the terms %2</source>
        <translation>%1 的日志中各条目的任期为 %2</translation>
    </message>
    <message>
        <source>%1 has applied %2 = %3</source>
        <translation>%1 已应用 %2 = %3</translation>
    </message>
    <message>
        <source>The voters are %1</source>
        <translation>投票成员为 %1</translation>
    </message>
    <message>
        <source>The property “%1” is violated</source>
        <translation>性质“%1”被违反</translation>
    </message>
    <message>
        <source>There is no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>%1 nodes are leaders at the same time</source>
        <translation>%1 个节点同时是领导者</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 是领导者</translation>
    </message>
    <message>
        <source>Entry %1 is committed</source>
        <translation>条目 %1 已提交</translation>
    </message>
    <message>
        <source>A node has reached term %1</source>
        <translation>有节点达到任期 %1</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is a candidate</source>
        <translation>%1 是候选者</translation>
    </message>
    <message>
        <source>%1 is a follower</source>
        <translation>%1 是跟随者</translation>
    </message>
    <message>
        <source>the goal is reached without any move</source>
        <translation>无需任何操作即可达成目标</translation>
    </message>
    <message>
        <source>the solution fails (%1)</source>
        <translation>解法未通过（%1）</translation>
    </message>
    <message>
        <source>%1 with %2 leaders</source>
        <translation>%1 个有 %2 个领导者</translation>
    </message>
    <message>
        <source>%1 without a leader</source>
        <translation>%1 个没有领导者</translation>
    </message>
    <message>
        <source>%1 with a leader</source>
        <translation>%1 个有领导者</translation>
    </message>
    <message>
        <source>%1 before an election</source>
        <translation>%1 个在选举之前</translation>
    </message>
    <message>
        <source>%1 during an election</source>
        <translation>%1 个在选举期间</translation>
    </message>
    <message>
        <source>%1 with %2 of the nodes down</source>
        <translation>%1 个有 %2 个节点宕机</translation>
    </message>
    <message>
        <source>%1 with a leader that cannot commit</source>
        <translation>%1 个的领导者无法提交</translation>
    </message>
    <message>
        <source>%1 with a leader that can commit</source>
        <translation>%1 个的领导者可以提交</translation>
    </message>
    <message>
        <source>%1 with commit index %2</source>
        <translation>%1 个的提交索引为 %2</translation>
    </message>
    <message>
        <source>%1 with a leader whose log ends at index %2</source>
        <translation>%1 个的领导者日志止于索引 %2</translation>
    </message>
    <message>
        <source>the student IDs start in different situations: %1. If nobody works on the exercise yet, select the start in the editor&apos;s list and click “Student starts here” again, or let the last step wait for a condition instead of a time.</source>
        <translation>不同学号的起始局面不一致：%1。如果还没有人开始做这个练习，请在编辑器的列表中选中起点并再次点击“学生从这里开始”，或让最后一步等待某个条件而不是某个时刻。</translation>
    </message>
    <message>
        <source>%1 of %2 student IDs get the same run, because other seeds rarely lead to this start. Name fewer nodes in the preparation and the goal, or start at another moment.</source>
        <translation>%2 个学号中有 %1 个得到相同的运行，因为其他种子很少能到达这个起点。请在准备阶段和目标中少指定一些节点，或换一个时刻开始。</translation>
    </message>
    <message>
        <source>that would overwrite a lesson or a lecturer&apos;s copy; choose another name</source>
        <translation>这会覆盖课程或教师版；请换个名称</translation>
    </message>
    <message>
        <source>this is not a course: expected a JSON object with the member “course”</source>
        <translation>这不是课程集：应为含有“course”成员的 JSON 对象</translation>
    </message>
    <message>
        <source>should contain names of files or of built-in lessons</source>
        <translation>应包含文件名或内置课程名</translation>
    </message>
    <message>
        <source>“%1” has more than %2 lessons</source>
        <translation>“%1”中的课程超过 %2 节</translation>
    </message>
    <message>
        <source>“%1” contains no lessons</source>
        <translation>“%1”中没有课程</translation>
    </message>
    <message>
        <source>the exercise cannot be prepared: %1</source>
        <translation>无法准备练习：%1</translation>
    </message>
    <message>
        <source>preparing the exercise takes more than %1 events</source>
        <translation>准备练习所需的事件超过 %1 个</translation>
    </message>
    <message>
        <source>“%1” is a lesson, not an exercise: it has no goal</source>
        <translation>“%1”是课程而非练习：它没有目标</translation>
    </message>
    <message>
        <source>not met: %1</source>
        <translation>未满足：%1</translation>
    </message>
    <message>
        <source>this copy of the exercise has no solution</source>
        <translation>此版本的练习不含解法</translation>
    </message>
    <message>
        <source>it is for another exercise, “%1”</source>
        <translation>它属于另一个练习“%1”</translation>
    </message>
    <message>
        <source>it takes %1 moves, but the budget is %2</source>
        <translation>用了 %1 步，但上限为 %2 步</translation>
    </message>
    <message>
        <source>the move at %1 comes before the start or before the previous move</source>
        <translation>%1 处的操作早于起点或上一步</translation>
    </message>
    <message>
        <source>the run exceeds the limit of %1 or %2 events</source>
        <translation>运行超出了 %1 或 %2 个事件的限制</translation>
    </message>
    <message>
        <source>is missing or invalid</source>
        <translation>缺失或无效</translation>
    </message>
    <message>
        <source>%1.%2 ms</source>
        <extracomment>A decimal number of milliseconds. Use your language&apos;s decimal separator.</extracomment>
        <translation>%1.%2 ms</translation>
    </message>
    <message>
        <source>%1.%2 s</source>
        <extracomment>A decimal number of seconds. Use your language&apos;s decimal separator.</extracomment>
        <translation>%1.%2 s</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>被违反</translation>
    </message>
    <message>
        <source>assumption broken</source>
        <translation>假设被打破</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>检查中…</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>partly checked</source>
        <translation>已部分检查</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Entries committed</source>
        <translation>已提交的条目</translation>
    </message>
    <message>
        <source>Elections started</source>
        <translation>发起的选举</translation>
    </message>
    <message>
        <source>Elections won</source>
        <translation>获胜的选举</translation>
    </message>
    <message>
        <source>Time without a leader</source>
        <translation>没有领导者的时间</translation>
    </message>
    <message>
        <source>Time unable to commit</source>
        <translation>无法提交的时间</translation>
    </message>
    <message>
        <source>Requests accepted</source>
        <translation>已接受的请求</translation>
    </message>
    <message>
        <source>Requests rejected</source>
        <translation>已拒绝的请求</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>Commit latency, p50</source>
        <translation>提交延迟，p50</translation>
    </message>
    <message>
        <source>Commit latency, p99</source>
        <translation>提交延迟，p99</translation>
    </message>
    <message>
        <source>Request latency, p50</source>
        <translation>请求延迟，p50</translation>
    </message>
    <message>
        <source>Request latency, p99</source>
        <translation>请求延迟，p99</translation>
    </message>
    <message>
        <source>this exercise does not allow “%1”</source>
        <translation>本练习不允许“%1”</translation>
    </message>
    <message>
        <source>this exercise does not allow faults that end or repeat by themselves</source>
        <translation>本练习不允许自动结束或重复的故障</translation>
    </message>
    <message>
        <source>no moves are left; the budget is %1</source>
        <translation>步数已用完；上限为 %1 步</translation>
    </message>
    <message>
        <source>accepts only these names: %1</source>
        <translation>只接受以下名称：%1</translation>
    </message>
    <message>
        <source>cannot be used in an exercise</source>
        <translation>不能用于练习</translation>
    </message>
    <message>
        <source>contains “%1”, which is neither a command nor a fault</source>
        <translation>含有“%1”，它既不是命令也不是故障</translation>
    </message>
    <message>
        <source>should contain nodes or selectors</source>
        <translation>应包含节点或选择器</translation>
    </message>
    <message>
        <source>needs a caption and a command in the same step</source>
        <translation>要求同一步骤中既有解说又有命令</translation>
    </message>
    <message>
        <source>The file ends in the middle of a line; it was read up to line %1 (event %2).</source>
        <translation>文件在行中间结束；已读到第 %1 行（事件 %2）。</translation>
    </message>
    <message>
        <source>The recording is damaged, so it was read up to line %1. %2</source>
        <translation>运行记录已损坏，只读到第 %1 行。%2</translation>
    </message>
    <message>
        <source>%1 and %2 seem to name different leaders for term %3. This does not count as a violation, because the lines may be ambiguous or come from different clusters.</source>
        <translation>%1 和 %2 所指的任期 %3 的领导者似乎不同。这不算违反，因为这些行可能有歧义或来自不同集群。</translation>
    </message>
    <message>
        <source>%1 is already a recording</source>
        <translation>%1 已经是运行记录</translation>
    </message>
    <message>
        <source>Together, the logs exceed the limit of %1 lines or %2.</source>
        <translation>日志总量超出了 %1 行或 %2 的限制。</translation>
    </message>
    <message>
        <source>%1: the log has only test results. Turn on your nodes&apos; debug output.</source>
        <translation>%1：日志中只有测试结果。请开启节点的调试输出。</translation>
    </message>
    <message>
        <source>No log file was given.</source>
        <translation>未指定日志文件。</translation>
    </message>
    <message>
        <source>%1: the folder has no .log, .txt, .out or .err files</source>
        <translation>%1：文件夹中没有 .log、.txt、.out 或 .err 文件</translation>
    </message>
    <message>
        <source>“%1” is not a pattern. Write a meaning (%2), a colon and the text of the line.</source>
        <translation>“%1”不是模式。请依次写出含义（%2）、半角冒号和该行的文本。</translation>
    </message>
    <message>
        <source>The pattern “%1” is not valid: %2</source>
        <translation>模式“%1”无效：%2</translation>
    </message>
    <message>
        <source>The pattern “%1” needs {%2}.</source>
        <translation>模式“%1”需要 {%2}。</translation>
    </message>
    <message>
        <source>The pattern “%1” takes too long on line %2.</source>
        <translation>模式“%1”在第 %2 行耗时过长。</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 becomes a candidate</source>
        <translation>%1 成为候选者</translation>
    </message>
    <message>
        <source>%1 becomes a pre-candidate</source>
        <translation>%1 成为预候选者</translation>
    </message>
    <message>
        <source>%1 becomes a follower</source>
        <translation>%1 成为跟随者</translation>
    </message>
    <message>
        <source>%1 votes for %2</source>
        <translation>%1 投票给 %2</translation>
    </message>
    <message>
        <source>%1 denies %2 its vote</source>
        <translation>%1 拒绝投票给 %2</translation>
    </message>
    <message>
        <source>%1 sends to %2</source>
        <translation>%1 向 %2 发送消息</translation>
    </message>
    <message>
        <source>%1 receives from %2</source>
        <translation>%1 收到 %2 的消息</translation>
    </message>
    <message>
        <source>%1 misses a message from %2</source>
        <translation>%1 未收到 %2 的一条消息</translation>
    </message>
    <message>
        <source>%1 starts</source>
        <translation>%1 启动</translation>
    </message>
    <message>
        <source>%1 stops</source>
        <translation>%1 停止</translation>
    </message>
    <message>
        <source>%1 changes its log</source>
        <translation>%1 更改日志</translation>
    </message>
    <message>
        <source>A run begins</source>
        <translation>运行开始</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Ignored</source>
        <translation>已忽略</translation>
    </message>
    <message>
        <source>%1 (term %2)</source>
        <translation>%1（任期 %2）</translation>
    </message>
    <message>
        <source>Lines understood: %1 of %2. Format: %3.</source>
        <translation>已识别的行：%1 / %2。格式：%3。</translation>
    </message>
    <message>
        <source>Run from line %1</source>
        <translation>从第 %1 行开始的运行</translation>
    </message>
    <message>
        <source>%1:%2: the regular expression is not valid: %3</source>
        <translation>%1:%2：正则表达式无效：%3</translation>
    </message>
    <message>
        <source>%1: the regular expression at the top matches no event with a host and its clock</source>
        <translation>%1：开头的正则表达式未匹配到带有主机及其时钟的事件</translation>
    </message>
    <message>
        <source>%1 is not a recording of an embedded node</source>
        <translation>%1 不是嵌入式节点的运行记录</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster</source>
        <translation>%1 属于另一个集群</translation>
    </message>
    <message>
        <source>the recordings contradict each other about the order of messages</source>
        <translation>各运行记录中的消息顺序相互矛盾</translation>
    </message>
    <message>
        <source>there are no recordings to merge</source>
        <translation>没有可合并的运行记录</translation>
    </message>
    <message>
        <source>No reply yet</source>
        <translation>尚无回复</translation>
    </message>
    <message>
        <source>“%1” has more than %2 folders</source>
        <translation>“%1”中的文件夹超过 %2 个</translation>
    </message>
    <message>
        <source>%1: the tester found two leaders in term %2, but the log does not show both. Print the node and its term when it becomes leader.</source>
        <translation>%1：测试程序发现任期 %2 有两个领导者，但日志没有同时显示两者。请在节点成为领导者时打印节点及其任期。</translation>
    </message>
    <message>
        <source>%1 is from a new cluster: all nodes started again with empty disks. Merge each cluster&apos;s recordings separately</source>
        <translation>%1 来自一个新集群：所有节点都以空磁盘重新启动。请分别合并各集群的运行记录</translation>
    </message>
    <message>
        <source>should be “basic”, “figure-2” or “production”</source>
        <translation>应为“basic”“figure-2”或“production”</translation>
    </message>
    <message>
        <source>An entry is overwritten</source>
        <translation>有条目被覆盖</translation>
    </message>
    <message>
        <source>A leader steps down</source>
        <translation>有领导者退位</translation>
    </message>
    <message>
        <source>Some node wins an election</source>
        <translation>某个节点赢得选举</translation>
    </message>
    <message>
        <source>A later term begins</source>
        <translation>更晚的任期开始</translation>
    </message>
    <message>
        <source>Some node installs a snapshot</source>
        <translation>某个节点安装快照</translation>
    </message>
    <message>
        <source>A vote is split</source>
        <translation>选票被瓜分</translation>
    </message>
    <message>
        <source>A read is stale</source>
        <translation>有读请求读到过期的值</translation>
    </message>
    <message>
        <source>Some node is the leader</source>
        <translation>某个节点是领导者</translation>
    </message>
    <message>
        <source>the number or order of the questions differs</source>
        <translation>问题的数量或顺序不同</translation>
    </message>
    <message>
        <source>the number or order of the answers to question %1 differs</source>
        <translation>问题 %1 的选项数量或顺序不同</translation>
    </message>
    <message>
        <source>the cluster or its preparation differs</source>
        <translation>集群或其准备步骤不同</translation>
    </message>
    <message>
        <source>the goal differs (see --regrade)</source>
        <translation>目标不同（参见 --regrade）</translation>
    </message>
    <message>
        <source>the allowed commands differ (see --regrade)</source>
        <translation>允许的命令不同（参见 --regrade）</translation>
    </message>
    <message>
        <source>the limit on moves or time differs (see --regrade)</source>
        <translation>步数或时间限制不同（参见 --regrade）</translation>
    </message>
    <message>
        <source>the solution fails for %1 of %2 student IDs, such as %3</source>
        <translation>解法对 %2 个学号中的 %1 个失败，例如 %3</translation>
    </message>
    <message>
        <source>A request is accepted</source>
        <translation>有请求被接受</translation>
    </message>
    <message>
        <source>expected that %1</source>
        <translation>未满足预期：%1</translation>
    </message>
    <message>
        <source>needs an “until” that waits for a packet</source>
        <translation>需要一个等待数据包的“until”</translation>
    </message>
    <message>
        <source>should be a time of 1 ms or more</source>
        <translation>应为不小于 1 ms 的时间</translation>
    </message>
    <message>
        <source>this is not a submission; “Hand in” saves one</source>
        <translation>这不是作业文件；可用“交作业”生成</translation>
    </message>
    <message>
        <source>line %1: a quote (&quot;) is not closed; remove it, or close it in the same cell</source>
        <translation>第 %1 行：有一个引号（&quot;）没有闭合；请删除它，或在同一单元格内闭合</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>某个节点</translation>
    </message>
    <message>
        <source>another node</source>
        <translation>另一个节点</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>a reply to %1</source>
        <translation>对 %1 的回复</translation>
    </message>
    <message>
        <source>“%1” is in %2 logs, and not only in %3</source>
        <translation>“%1”出现在 %2 份日志中，而不只是 %3 份</translation>
    </message>
    <message>
        <source>%1 becomes the leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 starts an election</source>
        <translation>%1 发起选举</translation>
    </message>
    <message>
        <source>a client&apos;s request succeeds</source>
        <translation>客户端的请求成功</translation>
    </message>
    <message>
        <source>%1 gets the entry “%2”</source>
        <translation>%1 收到条目“%2”</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3</source>
        <translation>%1 向 %3 发送 %2</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3</source>
        <translation>%1 收到来自 %3 的 %2</translation>
    </message>
    <message>
        <source>%1 (%2 of %3 times)</source>
        <translation>%1（%3 次中的 %2 次）</translation>
    </message>
    <message>
        <source>%1 is up</source>
        <translation>%1 正在运行</translation>
    </message>
    <message>
        <source>%1 is in term %2</source>
        <translation>%1 处于任期 %2</translation>
    </message>
    <message>
        <source>the log of %1 reaches index %2</source>
        <translation>%1 的日志达到索引 %2</translation>
    </message>
    <message>
        <source>entry %1 is applied by %2</source>
        <translation>%2 应用条目 %1</translation>
    </message>
    <message>
        <source>%1 gets a snapshot</source>
        <translation>%1 得到快照</translation>
    </message>
    <message>
        <source>the number of leaders is %1</source>
        <translation>领导者的数量为 %1</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <comment>two conditions</comment>
        <translation>%1，并且 %2</translation>
    </message>
    <message>
        <source>%1, or %2</source>
        <comment>two conditions</comment>
        <translation>%1，或者 %2</translation>
    </message>
    <message>
        <source>This did not happen within %1: %2.</source>
        <translation>以下情况没有在 %1 内发生：%2。</translation>
    </message>
    <message>
        <source>the gzip data holds more than %1</source>
        <translation>gzip 数据解压后超过 %1</translation>
    </message>
    <message>
        <source>“before” names the event “%1”, but there is none at this instant</source>
        <translation>“before”指定了事件“%1”，但此刻没有这种事件</translation>
    </message>
    <message>
        <source>Several files log the address %1 at different times, so they are read as one node.</source>
        <translation>多个文件在不同时间段记录了地址 %1，因此按同一个节点读取。</translation>
    </message>
    <message>
        <source>Several files log the address %1, and each is read as a node of its own. If they are one server&apos;s log, join them into one file.</source>
        <translation>多个文件都记录了地址 %1，每个文件按一个独立节点读取。如果它们来自同一台服务器，请合并为一个文件。</translation>
    </message>
    <message>
        <source>%1 may be several servers that listen on the same address. If so, give each server a file of its own.</source>
        <translation>%1 可能是监听同一地址的多台服务器。若是如此，请为每台服务器使用单独的文件。</translation>
    </message>
    <message>
        <source>The log does not say which nodes have these addresses, so their messages and votes are left out: %1. Add the logs of those nodes.</source>
        <translation>日志没有说明以下地址属于哪些节点，因此略去了相关的消息和投票：%1。请一并提供这些节点的日志。</translation>
    </message>
    <message>
        <source>Check that these are nodes, because the log hardly mentions them or names them unlike the others: %1. A pattern “ignore” hides their lines.</source>
        <translation>请确认以下名称确实是节点，因为日志很少提到它们，或其命名方式与其他节点不同：%1。可用“ignore”模式隐藏相关的行。</translation>
    </message>
    <message>
        <source>Few lines were understood (%1 of %2), so elections may be missing. Add a pattern for other wording.</source>
        <translation>识别出的行很少（%1 / %2），可能遗漏了选举。其他写法请添加模式。</translation>
    </message>
    <message>
        <source>Lines such as line %1 have two readings: their node is either %2, as shown, or %3. Add a pattern with {node} in the right place of “%4”.</source>
        <translation>第 %1 行这类日志有两种读法：其节点可能是当前显示的 %2，也可能是 %3。请添加一个模式，在“%4”的正确位置写上 {node}。</translation>
    </message>
    <message>
        <source>%1: too few lines were understood (%2 of %3). A line should give a node&apos;s number and what happened, such as “S1 becomes leader in term 3”. For other wording, or for names such as “node-a”, add a pattern such as “leader: [{node}]*became leader*{term}”.</source>
        <translation>%1：识别出的行过少（%2 / %3）。每行应写明节点编号和发生的事，如“S1 becomes leader in term 3”。其他写法或“node-a”之类的名称请添加模式，如“leader: [{node}]*became leader*{term}”。</translation>
    </message>
    <message>
        <source>This is a saved run. Only the branch that was shown when it was saved is read.</source>
        <translation>这是已保存的运行。只读取保存时显示的那个分支。</translation>
    </message>
    <message>
        <source>Another program is using the file</source>
        <translation>另一个程序正在使用该文件</translation>
    </message>
    <message>
        <source>The name has a character that this system does not allow</source>
        <translation>名称中含有此系统不允许的字符</translation>
    </message>
    <message>
        <source>Recovered branch</source>
        <translation>恢复的分支</translation>
    </message>
    <message>
        <source>The branch that was shown has lost its name, bookmarks and setup.</source>
        <translation>当时显示的分支丢失了名称、书签和初始设置。</translation>
    </message>
    <message>
        <source>The events of the branch that was shown do not match their hash.</source>
        <translation>当时显示的分支的事件与其哈希值不符。</translation>
    </message>
    <message>
        <source>The branch that was shown is read only up to event %1.</source>
        <translation>当时显示的分支只读取到事件 %1。</translation>
    </message>
    <message>
        <source>Branches lost: %1 of %2.</source>
        <translation>%2 个分支中丢失了 %1 个。</translation>
    </message>
    <message>
        <source>Among them: %1.</source>
        <translation>其中包括：%1。</translation>
    </message>
    <message>
        <source>The playhead and any lesson are lost, and more branches may be.</source>
        <translation>播放位置和课程（如有）已丢失，可能还丢失了其他分支。</translation>
    </message>
    <message>
        <source>Every branch is whole.</source>
        <translation>所有分支都完好。</translation>
    </message>
    <message>
        <source>The saved run is damaged or incomplete.</source>
        <translation>已保存的运行已损坏或不完整。</translation>
    </message>
    <message>
        <source>the saved run is damaged or incomplete</source>
        <translation>已保存的运行已损坏或不完整</translation>
    </message>
    <message>
        <source>this run was saved by a newer release of Raftarium</source>
        <translation>此运行由更新版本的 Raftarium 保存</translation>
    </message>
    <message>
        <source>This is the branch “%1” of a saved run.</source>
        <translation>这是已保存运行的分支“%1”。</translation>
    </message>
    <message>
        <source>should be the name of a variant</source>
        <translation>应为某个变体的名称</translation>
    </message>
    <message>
        <source>should be a node whose disk has a term and its vote for itself</source>
        <translation>应为磁盘上存有任期且投票给自己的节点</translation>
    </message>
    <message>
        <source>should have a number up to %1 for each node</source>
        <translation>应为每个节点给出一个不超过 %1 的数</translation>
    </message>
</context>
<context>
    <name>raft::outside::OutsideText</name>
    <message>
        <source>The test controls its nodes. Use --play to control them yourself.</source>
        <translation>节点由测试控制。要自行控制，请使用 --play。</translation>
    </message>
    <message>
        <source>A node without a disk would forget its vote and its log. Use --disks if your nodes persist them.</source>
        <translation>没有磁盘的节点会忘记投票和日志。若你的节点会将其持久化，请使用 --disks。</translation>
    </message>
    <message>
        <source>Another program&apos;s messages cannot be corrupted. Drop them instead.</source>
        <translation>无法损坏其他程序的消息。请改为丢弃。</translation>
    </message>
    <message>
        <source>This program&apos;s transport cannot duplicate messages.</source>
        <translation>此程序的传输层不支持消息重复。</translation>
    </message>
    <message>
        <source>This program&apos;s transport cannot reorder messages.</source>
        <translation>此程序的传输层不支持消息乱序。</translation>
    </message>
    <message>
        <source>Raftarium cannot reach another program&apos;s disks, clocks or timers.</source>
        <translation>Raftarium 无法访问其他程序的磁盘、时钟或定时器。</translation>
    </message>
    <message>
        <source>Another program runs in real time. Only the picture can be paused or slowed down.</source>
        <translation>其他程序实时运行。只能暂停或放慢画面。</translation>
    </message>
    <message>
        <source>A lab&apos;s Raft has no state machine to read from.</source>
        <translation>课程实验的 Raft 没有可供读取的状态机。</translation>
    </message>
    <message>
        <source>Another program accepts one command per request, without conditions.</source>
        <translation>其他程序的每个请求只接受一条命令，且不能带条件。</translation>
    </message>
    <message>
        <source>Only Raftarium&apos;s own nodes support this command.</source>
        <translation>只有 Raftarium 自己的节点支持此命令。</translation>
    </message>
    <message>
        <source>“%1” is not on the PATH. To run the file in this directory, write ./%1</source>
        <translation>“%1”不在 PATH 中。要运行当前目录中的文件，请写成 ./%1</translation>
    </message>
    <message>
        <source>“%1” is not installed, or not on the PATH.</source>
        <translation>“%1”未安装，或不在 PATH 中。</translation>
    </message>
    <message>
        <source>There is no program at “%1”.</source>
        <translation>“%1”处没有程序。</translation>
    </message>
    <message>
        <source>“%1” is not executable. Use chmod +x, or name its interpreter first.</source>
        <translation>“%1”不可执行。请使用 chmod +x，或在前面指定解释器。</translation>
    </message>
    <message>
        <source>“%1” could not start. If it is a script, check its #! line.</source>
        <translation>“%1”无法启动。如果是脚本，请检查其 #! 行。</translation>
    </message>
    <message>
        <source>“%1” was ended by SIG%2.</source>
        <translation>“%1”被 SIG%2 终止。</translation>
    </message>
    <message>
        <source>“%1” exited with code %2.</source>
        <translation>“%1”已退出，退出码为 %2。</translation>
    </message>
    <message>
        <source>“%1” could not start: %2</source>
        <translation>“%1”无法启动：%2</translation>
    </message>
    <message>
        <source>Its output ends with:</source>
        <translation>其输出的末尾为：</translation>
    </message>
    <message>
        <source>Its standard error ends with:</source>
        <translation>其标准错误的末尾为：</translation>
    </message>
    <message>
        <source>A message was not recognized, so fewer properties are judged. You can name it with --field, as in --field Sync=AppendEntries. The message: %1</source>
        <translation>有消息无法识别，可判定的性质因此减少。可用 --field 指定其名称，如 --field Sync=AppendEntries。该消息：%1</translation>
    </message>
    <message>
        <source>%1 stopped: %2</source>
        <translation>%1 已停止：%2</translation>
    </message>
    <message>
        <source>Every node has failed.</source>
        <translation>所有节点均已失效。</translation>
    </message>
    <message>
        <source>%1 was stopped because it does not read its standard input.</source>
        <translation>%1 不读取标准输入，已被停止。</translation>
    </message>
    <message>
        <source>%1 did not answer init within %2 s. It must print init_ok on one line and flush its standard output.</source>
        <translation>%1 未在 %2 秒内响应 init。它必须在一行中输出 init_ok 并刷新标准输出。</translation>
    </message>
    <message>
        <source>%1 was stopped because it hangs: it has answered nothing for %2 s.</source>
        <translation>%1 因卡住而被停止：已有 %2 秒没有任何响应。</translation>
    </message>
    <message>
        <source>%1 was stopped because it floods its standard output with thousands of lines a second.</source>
        <translation>%1 每秒向标准输出写入数千行，已被停止。</translation>
    </message>
    <message>
        <source>%1 printed a line that is not a Maelstrom message: “%2”. Print debug output to standard error.</source>
        <translation>%1 输出的一行不是 Maelstrom 消息：“%2”。请将调试信息输出到标准错误。</translation>
    </message>
    <message>
        <source>%1 sent a message to “%2”, which is neither a node nor a client. Maelstrom&apos;s services are not available.</source>
        <translation>%1 向“%2”发送了消息，但后者既不是节点也不是客户端。Maelstrom 的服务不可用。</translation>
    </message>
    <message>
        <source>Cannot tap %1, because it has no “%2”. Restore the course&apos;s version of this file.</source>
        <translation>无法接入 %1，因为其中没有“%2”。请将此文件还原为课程提供的版本。</translation>
    </message>
    <message>
        <source>There is no labrpc/labrpc.go in or above %1. Run this in your lab&apos;s src/raft or src/raft1 directory.</source>
        <translation>%1 及其上级目录中没有 labrpc/labrpc.go。请在实验的 src/raft 或 src/raft1 目录中运行。</translation>
    </message>
    <message>
        <source>This run has ended.</source>
        <translation>这次运行已结束。</translation>
    </message>
    <message>
        <source>The test injected this fault, and only the test can heal it.</source>
        <translation>此故障由测试注入，只能由测试消除。</translation>
    </message>
    <message>
        <source>Cannot create a temporary directory: %1</source>
        <translation>无法创建临时目录：%1</translation>
    </message>
    <message>
        <source>The program prints faster than its output can be shown. Some lines are left out.</source>
        <translation>程序输出过快，来不及显示。已省略部分行。</translation>
    </message>
    <message>
        <source>Cannot listen on the loopback address: %1</source>
        <translation>无法监听环回地址：%1</translation>
    </message>
    <message>
        <source>No test started a cluster. %1</source>
        <translation>没有测试启动集群。%1</translation>
    </message>
    <message>
        <source>Nothing failed. Runs: %1</source>
        <translation>没有失败。运行次数：%1</translation>
    </message>
    <message>
        <source>Run %1 of %2 failed.</source>
        <translation>第 %1 次运行失败（共 %2 次）。</translation>
    </message>
    <message>
        <source>Tests are running in parallel, and only one at a time is recorded. Use go test -p 1 -parallel 1.</source>
        <translation>测试正在并行运行，但同一时间只记录一个。请使用 go test -p 1 -parallel 1。</translation>
    </message>
    <message>
        <source>This test connects its nodes in an unfamiliar way, so the rest of it is not recorded.</source>
        <translation>无法识别此测试连接节点的方式，因此不记录其余部分。</translation>
    </message>
    <message>
        <source>Raftarium delivers a message without a “type”, but cannot read it, so it skips some checks. The message: %1</source>
        <translation>Raftarium 会投递没有“type”的消息，但无法解读，因此跳过部分检查。该消息：%1</translation>
    </message>
    <message>
        <source>%1 answered init with “%2”.</source>
        <translation>%1 对 init 的回复是“%2”。</translation>
    </message>
    <message>
        <source>The values of %1 do not fit the other fields, so Raftarium skips some checks. The message: %2</source>
        <translation>%1 的值与其他字段不符，因此 Raftarium 跳过部分检查。该消息：%2</translation>
    </message>
    <message>
        <source>A message has no field that could be %1, so Raftarium skips some checks. The message: %2</source>
        <translation>有一条消息中没有可能是 %1 的字段，因此 Raftarium 跳过部分检查。该消息：%2</translation>
    </message>
    <message>
        <source>Raftarium cannot find %1 in a message, so it skips some checks. Add the option that fits: %2. The message: %3</source>
        <translation>Raftarium 在一条消息中找不到 %1，因此跳过部分检查。请加上合适的选项：%2。该消息：%3</translation>
    </message>
    <message>
        <source>Run this in the directory with your Raft&apos;s Make function, such as src/raft or src/raft1.</source>
        <translation>请在你的 Raft 的 Make 函数所在的目录中运行，例如 src/raft 或 src/raft1。</translation>
    </message>
    <message>
        <source>The lab has sent no message for %1 s. It may be compiling, or deadlocked. Stop it to see the diagnosis.</source>
        <translation>课程实验已有 %1 秒没有发送消息，可能正在编译，也可能已死锁。停止它即可查看诊断。</translation>
    </message>
    <message>
        <source>Raftarium&apos;s hooks do not fit this tester. It tries again without them.</source>
        <translation>Raftarium 的钩子不适用于此测试程序，将去掉钩子重试。</translation>
    </message>
    <message>
        <source>A lab&apos;s node can only be paused with --play in virtual time. Isolate it instead.</source>
        <translation>课程实验的节点只能在虚拟时间中配合 --play 暂停。请改为隔离它。</translation>
    </message>
    <message>
        <source>The program panicked: %1</source>
        <translation>程序发生 panic：%1</translation>
    </message>
    <message>
        <source>The program exited with code %1.</source>
        <translation>程序以代码 %1 退出。</translation>
    </message>
    <message>
        <source>The program computed for %1 s of real time without blocking.</source>
        <translation>程序连续计算了 %1 秒（真实时间），始终没有阻塞。</translation>
    </message>
    <message>
        <source>The program computed for %1 s of real time without blocking, at %2.</source>
        <translation>程序在 %2 连续计算了 %1 秒（真实时间），始终没有阻塞。</translation>
    </message>
    <message>
        <source>The exam gives the commands.</source>
        <translation>命令由考试发出。</translation>
    </message>
    <message>
        <source>With -cover, Go ignores Raftarium&apos;s hooks in the tester, so the diagnosis knows less. Leave that flag out.</source>
        <translation>使用 -cover 时，Go 会忽略 Raftarium 在测试器中的钩子，诊断所知因此较少。请去掉该选项。</translation>
    </message>
    <message>
        <source>The tests could not be built.</source>
        <translation>无法构建测试。</translation>
    </message>
    <message>
        <source>The build was stopped.</source>
        <translation>构建已停止。</translation>
    </message>
    <message>
        <source>Go cannot build a program.</source>
        <translation>Go 无法构建程序。</translation>
    </message>
    <message>
        <source>Virtual time does not work with %1, so this runs in real time.</source>
        <translation>虚拟时间不能与 %1 同用，因此以真实时间运行。</translation>
    </message>
    <message>
        <source>Virtual time needs a command that runs the “go” on the PATH, so this runs in real time.</source>
        <translation>虚拟时间要求命令调用 PATH 中的“go”，因此以真实时间运行。</translation>
    </message>
    <message>
        <source>Virtual time needs an installed Go, not one that Go has downloaded, so this runs in real time.</source>
        <translation>虚拟时间需要已安装的 Go，而不是 Go 自行下载的版本，因此以真实时间运行。</translation>
    </message>
    <message>
        <source>Virtual time does not fit this lab (%1), so this runs in real time.</source>
        <translation>虚拟时间不适用于此实验（%1），因此以真实时间运行。</translation>
    </message>
    <message>
        <source>This failure did not repeat under seed %1. The lab may range over a map with pointers as keys, or read real input.</source>
        <translation>此失败在种子 %1 下未能重现。实验代码可能遍历了以指针为键的 map，或读取了真实输入。</translation>
    </message>
    <message>
        <source>It also failed with all %1 other seeds that were tried.</source>
        <translation>换用其他 %1 个种子时，它也都失败了。</translation>
    </message>
    <message>
        <source>Repeat it: %1</source>
        <translation>重现：%1</translation>
    </message>
    <message>
        <source>Watch it: %1</source>
        <translation>观看：%1</translation>
    </message>
    <message>
        <source>The tests could not be listed.</source>
        <translation>无法列出测试。</translation>
    </message>
    <message>
        <source>The command selects no test.</source>
        <translation>该命令没有选中任何测试。</translation>
    </message>
    <message>
        <source>%1 was ended, because its virtual clock stood still for %2 s. It may be computing, or waiting for real input. Run it without --virtual.</source>
        <translation>%1 已被终止，因为其虚拟时钟停滞了 %2 秒。它可能在计算，或在等待真实输入。请不带 --virtual 运行。</translation>
    </message>
    <message>
        <source>%1 failed under seed %2.</source>
        <translation>%1 在种子 %2 下失败。</translation>
    </message>
    <message>
        <source>Raftarium has run your command only to find its tests, so ignore what the command itself has logged. Each test runs once for each seed.</source>
        <translation>Raftarium 运行你的命令只是为了找出其中的测试，因此请忽略该命令自己记录的结果。每个测试对每个种子运行一次。</translation>
    </message>
    <message>
        <source>The tests know no option %1. If it is Raftarium&apos;s, put it before the --.</source>
        <translation>测试没有 %1 这个选项。如果它是 Raftarium 的选项，请把它放在 -- 之前。</translation>
    </message>
    <message>
        <source>Raftarium&apos;s own code failed at %1: %2. This says nothing about your Raft. Please report it.</source>
        <translation>Raftarium 自身的代码在 %1 出错：%2。这并不说明你的 Raft 有问题。请报告此错误。</translation>
    </message>
    <message>
        <source>On Windows, Raftarium cannot start other programs, so run this command in WSL (the Windows Subsystem for Linux).</source>
        <translation>Raftarium 在 Windows 上无法启动其他程序，请在 WSL（适用于 Linux 的 Windows 子系统）中运行此命令。</translation>
    </message>
    <message>
        <source>No field of your AppendEntries follows the leader&apos;s commit index, so Raftarium skips the checks that need leaderCommit.</source>
        <translation>你的 AppendEntries 中没有随领导者提交索引变化的字段，因此 Raftarium 跳过需要 leaderCommit 的检查。</translation>
    </message>
    <message>
        <source>Virtual time does not fit this Go (%1), so this runs in real time. It fits Go %2 to %3.</source>
        <translation>虚拟时间不适用于此 Go 版本（%1），因此改为实时运行。它适用于 Go %2 至 %3。</translation>
    </message>
    <message>
        <source>Every fork from %1 s on failed too.</source>
        <translation>从 %1 秒起的每个分叉也都失败了。</translation>
    </message>
</context>
<context>
    <name>raft::outside::etcd::EtcdAdapter</name>
    <message>
        <source>etcd is not on the PATH. On Debian and Ubuntu, install the package etcd-server.</source>
        <translation>etcd 不在 PATH 中。在 Debian 和 Ubuntu 上请安装 etcd-server 软件包。</translation>
    </message>
    <message>
        <source>Cannot open a port on 127.0.0.1 for etcd.</source>
        <translation>无法在 127.0.0.1 上为 etcd 打开端口。</translation>
    </message>
    <message>
        <source>To query the members: %1</source>
        <translation>查询成员的方法：%1</translation>
    </message>
    <message>
        <source>etcd did not start in time.</source>
        <translation>etcd 启动超时。</translation>
    </message>
</context>
<context>
    <name>raft::position</name>
    <message>
        <source>Safe</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>Open</source>
        <comment>the fate of an entry</comment>
        <translation>未定</translation>
    </message>
    <message>
        <source>Doomed</source>
        <translation>注定丢失</translation>
    </message>
    <message>
        <source>Undecided</source>
        <translation>无法判定</translation>
    </message>
    <message>
        <source>Raftarium has no proof that the entry is safe or doomed. It tried up to %1 ways for leaders to overwrite entries, and did not find both a future that keeps it and one that loses it.</source>
        <translation>Raftarium 无法证明此条目安全或注定丢失。它尝试了至多 %1 种领导者覆盖条目的方式，但没能同时找到保留它和丢失它的两种未来。</translation>
    </message>
    <message>
        <source>%1 has the entry, and can win an election and commit it.</source>
        <translation>%1 有此条目，可以赢得选举并提交它。</translation>
    </message>
    <message>
        <source>%1 lacks the entry, and can win an election and overwrite it.</source>
        <translation>%1 没有此条目，可以赢得选举并覆盖它。</translation>
    </message>
    <message>
        <source>Then %1, which has the entry, can win and commit it.</source>
        <translation>随后，有此条目的 %1 可以胜出并提交它。</translation>
    </message>
    <message>
        <source>Then %1, which lacks the entry, can win and overwrite it.</source>
        <translation>随后，没有此条目的 %1 可以胜出并覆盖它。</translation>
    </message>
    <message>
        <source>%1 can win an election, overwrite entries on %2, and crash. %3</source>
        <translation>%1 可以赢得选举，覆盖 %2 上的条目，然后崩溃。%3</translation>
    </message>
    <message>
        <source>the text has more than %1 bytes</source>
        <translation>文本超过 %1 字节</translation>
    </message>
    <message>
        <source>there are no logs; write the term of each entry, as in “1 1 2 / 1 1 / 1”</source>
        <translation>没有日志；请写出每个条目的任期，例如“1 1 2 / 1 1 / 1”</translation>
    </message>
    <message>
        <source>there are %1 logs</source>
        <translation>共有 %1 份日志</translation>
    </message>
    <message>
        <source>The nodes are named in order: %1.</source>
        <translation>节点按顺序命名：%1。</translation>
    </message>
    <message>
        <source>%1 has a vote but no term; write both, as in “term 3 vote S2”</source>
        <translation>%1 有投票但没有任期；请两者都写，例如“term 3 vote S2”</translation>
    </message>
    <message>
        <source>%1 has an unknown entry, but only a whole log can be unknown</source>
        <translation>%1 有一个未知条目，但只有整份日志才能是未知的</translation>
    </message>
    <message>
        <source>%1 has %2 entries</source>
        <translation>%1 有 %2 个条目</translation>
    </message>
    <message>
        <source>Figure 8 (%1)</source>
        <translation>图 8 (%1)</translation>
    </message>
    <message>
        <source>Figure 7</source>
        <translation>图 7</translation>
    </message>
    <message>
        <source>%1 has a hole at index %2, but a node accepts an entry only if it has the entry before it.</source>
        <translation>%1 在索引 %2 处有空洞，但节点只有在拥有前一个条目时才接受一个条目。</translation>
    </message>
    <message>
        <source>In %1&apos;s log, term %2 follows term %3, but the leader of term %2 cannot have had an entry from a later term.</source>
        <translation>在 %1 的日志中，任期 %2 跟在任期 %3 之后，但任期 %2 的领导者不可能有更晚任期的条目。</translation>
    </message>
    <message>
        <source>%1 is in term %2 and has an entry from term %3, but a node adopts the term of the leader that sends it an entry.</source>
        <translation>%1 处于任期 %2，却有任期 %3 的条目，但节点会采用向它发送条目的领导者的任期。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but the first election is for term 1.</source>
        <translation>%1 在任期 %3 投票给了 %2，但第一次选举属于任期 1。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but %2 has not reached that term.</source>
        <translation>%1 在任期 %3 投票给了 %2，但 %2 还没有到达该任期。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but %2 was no candidate in that term, because a candidate votes for itself.</source>
        <translation>%1 在任期 %3 投票给了 %2，但 %2 在该任期不是候选人，因为候选人会投票给自己。</translation>
    </message>
    <message>
        <source>Term %1 had only one leader, so its entries follow the same entries in every log, but %2 and %3 differ before them.</source>
        <translation>任期 %1 只有一个领导者，所以在每份日志中，它的条目之前的内容都相同，但 %2 和 %3 在此之前并不相同。</translation>
    </message>
    <message>
        <source>Term %1 had a leader, which needs a majority of votes, but only %2 of %3 nodes can have reached that term.</source>
        <translation>任期 %1 有过领导者，而这需要多数选票，但 %3 个节点中只有 %2 个可能到达过该任期。</translation>
    </message>
    <message>
        <source>No node can have won term %1: the winner&apos;s log ended before index %2, so at least %3 of %4 nodes had a more up-to-date log and denied their votes, or have not reached that term.</source>
        <translation>没有节点能赢得任期 %1：胜者的日志止于索引 %2 之前，因此 %4 个节点中至少有 %3 个因日志更新而拒绝投票，或尚未到达该任期。</translation>
    </message>
    <message>
        <source>No node can have won term %1: the winner&apos;s log ended before index %2, so at least %3 of %4 nodes had a more up-to-date log and denied their votes.</source>
        <translation>没有节点能赢得任期 %1：胜者的日志止于索引 %2 之前，因此 %4 个节点中至少有 %3 个因日志更新而拒绝投票。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a reason and its citation</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 has committed index %2, but %3 can become leader without that entry.</source>
        <translation>%1 已提交索引 %2，但没有该条目的 %3 也能成为领导者。</translation>
    </message>
    <message>
        <source>No</source>
        <translation>不能</translation>
    </message>
    <message>
        <source>Raftarium has no proof against these logs. It tried %1 steps with elections up to term %2, and found no run that leads to them.</source>
        <translation>Raftarium 无法证明这些日志不可能出现。它用直到任期 %2 的选举尝试了 %1 步，没有找到能得到它们的运行。</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>任期 %2 的 %1</translation>
    </message>
    <message>
        <source>No leader is needed to get here from empty disks.</source>
        <translation>从空磁盘到这里不需要任何领导者。</translation>
    </message>
    <message>
        <source>A run from empty disks leads here, with these leaders: %1.</source>
        <translation>有一段从空磁盘开始的运行能到达这里，领导者依次是：%1。</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>能</translation>
    </message>
    <message>
        <source>It needs another try, because its next election is for term %1. These nodes have voted in that term or passed it: %2.</source>
        <translation>它需要再试一次，因为它的下一次选举属于任期 %1。以下节点已在该任期投过票或已越过该任期：%2。</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 已宕机。</translation>
    </message>
    <message>
        <source>%1&apos;s log is unknown.</source>
        <translation>%1 的日志未知。</translation>
    </message>
    <message>
        <source>%1 may win: it gets %2 of %3 votes (%4), and needs %5. The rest depends on the unknown logs.</source>
        <translation>%1 也许能胜出：它得到 %3 票中的 %2 票（%4），需要 %5 票。其余取决于未知的日志。</translation>
    </message>
    <message>
        <source>From the most up-to-date log to the least: %1 (§5.4.1).</source>
        <translation>日志从最新到最旧：%1（§5.4.1）。</translation>
    </message>
    <message>
        <source>Nobody, because too many nodes are down.</source>
        <translation>没有节点能胜出，因为宕机的节点太多。</translation>
    </message>
    <message>
        <source>That depends on the unknown logs.</source>
        <translation>这取决于未知的日志。</translation>
    </message>
    <message>
        <source>%1, and perhaps others</source>
        <translation>%1，也许还有其他节点</translation>
    </message>
    <message>
        <source>The entry is not committed, and what becomes of it depends on who is elected.</source>
        <translation>此条目尚未提交，它的命运取决于谁当选。</translation>
    </message>
    <message>
        <source>No entry is judged, because these logs cannot occur.</source>
        <translation>不判定任何条目，因为这些日志不可能出现。</translation>
    </message>
    <message>
        <source>No entry is judged, because an unknown log may be the next leader&apos;s.</source>
        <translation>不判定任何条目，因为未知的日志可能属于下一个领导者。</translation>
    </message>
    <message>
        <source>There are no entries.</source>
        <translation>没有条目。</translation>
    </message>
    <message>
        <source>No entry is safe.</source>
        <translation>没有安全的条目。</translation>
    </message>
    <message>
        <source>The safe entries end at index %1.</source>
        <translation>安全的条目止于索引 %1。</translation>
    </message>
    <message>
        <source>Can this occur?</source>
        <translation>这种情况能出现吗？</translation>
    </message>
    <message>
        <source>Who can win an election?</source>
        <translation>谁能赢得选举？</translation>
    </message>
    <message>
        <source>What becomes of entry %1 from term %2?</source>
        <translation>任期 %2 的条目 %1 命运如何？</translation>
    </message>
    <message>
        <source>Safe is not the same as committed. Logs alone do not show whether a leader has committed a safe entry, or which nodes know that (§5.4.2).</source>
        <translation>安全不等于已提交。仅凭日志看不出领导者是否提交了一个安全的条目，也看不出哪些节点知道这一点（§5.4.2）。</translation>
    </message>
    <message>
        <source>%1 can win: it gets %2 of %3 votes (%4), and needs %5.</source>
        <translation>%1 能胜出：它得到 %3 票中的 %2 票（%4），需要 %5 票。</translation>
    </message>
    <message>
        <source>%1 cannot win: it gets %2 of %3 votes (%4), and needs %5.</source>
        <translation>%1 不能胜出：它得到 %3 票中的 %2 票（%4），需要 %5 票。</translation>
    </message>
    <message>
        <source>Denied by %1: the candidate&apos;s log is empty.</source>
        <translation>%1 拒绝：候选人的日志为空。</translation>
    </message>
    <message>
        <source>Denied by %1: last term %2 is higher than %3.</source>
        <translation>%1 拒绝：最后任期 %2 高于 %3。</translation>
    </message>
    <message>
        <source>Denied by %1: the last term is the same, and last index %2 is higher than %3.</source>
        <translation>%1 拒绝：最后任期相同，而最后索引 %2 高于 %3。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>%1 has crashed and restarted.</source>
        <translation>%1 崩溃后已重启。</translation>
    </message>
    <message>
        <source>The nodes that were down have restarted.</source>
        <translation>宕机的节点已重启。</translation>
    </message>
    <message>
        <source>%1 has timed out without reaching any other node, and is now in term %2.</source>
        <translation>%1 超时了，但没有联系上任何其他节点，现在处于任期 %2。</translation>
    </message>
    <message>
        <source>%1 has won term %2 with the votes of %3.</source>
        <translation>%1 凭 %3 的选票赢得了任期 %2。</translation>
    </message>
    <message>
        <source>%1 cannot win term %2, because only these nodes vote for it: %3.</source>
        <translation>%1 无法赢得任期 %2，因为只有以下节点投票给它：%3。</translation>
    </message>
    <message>
        <source>%1 has won term %2 with all votes.</source>
        <translation>%1 以全票赢得了任期 %2。</translation>
    </message>
    <message>
        <source>%1 has overwritten entries on %2, but was cut off after index %3.</source>
        <translation>%1 覆盖了 %2 上的条目，但在索引 %3 之后被断开。</translation>
    </message>
    <message>
        <source>%1 has replicated its log to %2, but was cut off after index %3.</source>
        <translation>%1 向 %2 复制了日志，但在索引 %3 之后被断开。</translation>
    </message>
    <message>
        <source>In this cluster, each AppendEntries carries only one entry.</source>
        <translation>在这个集群中，每条 AppendEntries 只携带一个条目。</translation>
    </message>
    <message>
        <source>%1 has appended up to index %2, but has reached no follower.</source>
        <translation>%1 已追加到索引 %2，但没有联系上任何跟随者。</translation>
    </message>
    <message>
        <source>%1 has appended up to index %2, and has replicated its log to %3.</source>
        <translation>%1 已追加到索引 %2，并把日志复制给了 %3。</translation>
    </message>
    <message>
        <source>%1 has replicated its log to %2.</source>
        <translation>%1 已把日志复制给 %2。</translation>
    </message>
    <message>
        <source>That has overwritten conflicting entries on %1 (§5.3).</source>
        <translation>这覆盖了 %1 上冲突的条目（§5.3）。</translation>
    </message>
    <message>
        <source>no run to these logs is known</source>
        <translation>没有已知的运行能得到这些日志</translation>
    </message>
    <message>
        <source>All nodes begin with empty disks.</source>
        <translation>所有节点都从空磁盘开始。</translation>
    </message>
    <message>
        <source>These are the logs, and no node leads.</source>
        <translation>这就是那些日志，现在没有领导者。</translation>
    </message>
    <message>
        <source>To go on by hand, click a node&apos;s ring, which starts its election.</source>
        <translation>要手动继续，请点击某个节点的圆环，让它发起选举。</translation>
    </message>
    <message>
        <source>How these logs can occur</source>
        <translation>这些日志如何出现</translation>
    </message>
    <message>
        <source>no such future is known for these logs</source>
        <translation>对这些日志，没有已知的这种未来</translation>
    </message>
    <message>
        <source>These are the logs. Watch entry %1 from term %2.</source>
        <translation>这就是那些日志。请留意任期 %2 的条目 %1。</translation>
    </message>
    <message>
        <source>Entry %1 from term %2 is committed, and every node knows that.</source>
        <translation>任期 %2 的条目 %1 已提交，每个节点都知道。</translation>
    </message>
    <message>
        <source>Entry %1 from term %2 is gone from all logs.</source>
        <translation>任期 %2 的条目 %1 已从所有日志中消失。</translation>
    </message>
    <message>
        <source>Committing an entry from the leader&apos;s own term also commits all earlier entries (§5.4.2).</source>
        <translation>提交领导者自己任期的条目，也就提交了之前的所有条目（§5.4.2）。</translation>
    </message>
    <message>
        <source>It was never committed, so no client was told that it succeeded (§5.4).</source>
        <translation>它从未提交，因此没有客户端收到过成功的响应（§5.4）。</translation>
    </message>
    <message>
        <source>A future that keeps entry %1 from term %2</source>
        <translation>保留任期 %2 的条目 %1 的一种未来</translation>
    </message>
    <message>
        <source>A future that loses entry %1 from term %2</source>
        <translation>丢失任期 %2 的条目 %1 的一种未来</translation>
    </message>
    <message>
        <source>%1 is about to start an election.</source>
        <translation>%1 即将发起选举。</translation>
    </message>
    <message>
        <source>%1 starts an election</source>
        <translation>%1 发起选举</translation>
    </message>
    <message>
        <source>Your answer was not right. %1</source>
        <translation>你的答案不对。%1</translation>
    </message>
    <message>
        <source>Safe: no future loses it</source>
        <translation>安全：任何未来都不会丢失它</translation>
    </message>
    <message>
        <source>Open: it can be kept or lost</source>
        <translation>未定：可能保留，也可能丢失</translation>
    </message>
    <message>
        <source>Doomed: no future keeps it</source>
        <translation>注定丢失：任何未来都不会保留它</translation>
    </message>
    <message>
        <source>This run loses the entry.</source>
        <translation>这段运行丢失了该条目。</translation>
    </message>
    <message>
        <source>This run commits the entry.</source>
        <translation>这段运行提交了该条目。</translation>
    </message>
    <message>
        <source>Of the nodes that lack the entry, %1 has the most up-to-date log.</source>
        <translation>在没有该条目的节点中，%1 的日志最新。</translation>
    </message>
    <message>
        <source>Of the nodes that have the entry, %1 has the most up-to-date log.</source>
        <translation>在有该条目的节点中，%1 的日志最新。</translation>
    </message>
    <message>
        <source>Every majority includes one of these nodes: %1. They vote only for a log that ends in term %3 at index %2 or later, or in a later term. No leader can change that by overwriting their entries.</source>
        <translation>每个多数派都包含这些节点之一：%1。它们只投票给这样的日志：最后一个条目属于任期 %3 且索引不小于 %2，或者属于更晚的任期。任何领导者都无法通过覆盖它们的条目来改变这一点。</translation>
    </message>
    <message>
        <source>%1 Every such log has this entry, so every future leader has it.</source>
        <translation>%1每个这样的日志都有这个条目，所以未来的每个领导者都有它。</translation>
    </message>
    <message>
        <source>%1 No such log has this entry, so no future leader has it.</source>
        <translation>%1这样的日志都没有这个条目，所以未来的领导者都不会有它。</translation>
    </message>
    <message>
        <source>Each node that can have won term %1 (%2) is still in that term, but lacks its entry %3. That cannot occur if a leader stores an entry before it sends it. A leader that does both at once can lose the entry in a crash (dissertation §10.2.1).</source>
        <translation>每个可能赢得任期 %1 的节点（%2）都仍处于该任期，却没有该任期的条目 %3。如果领导者先存储条目再发送，这种情况就不会出现。同时进行这两步的领导者则可能在崩溃时丢失该条目（博士论文 §10.2.1）。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but its own log was more up-to-date, and no other node can have led that term and changed the logs.</source>
        <translation>%1 在任期 %3 投票给了 %2，但它自己的日志更新，而且不可能有其他节点在该任期担任领导者并改动日志。</translation>
    </message>
    <message>
        <source>%1 The fates hold only if these logs can occur.</source>
        <translation>%1只有这些日志确实可能出现时，这些判定才成立。</translation>
    </message>
    <message>
        <source>Denied by %1: a node does not vote for a log that is less up-to-date than its own (§5.4.1).</source>
        <translation>%1 拒绝投票：节点不会投票给不如自己新的日志（§5.4.1）。</translation>
    </message>
    <message>
        <source>Suppose that all nodes are running again. %1</source>
        <translation>假设所有节点都已恢复运行。%1</translation>
    </message>
    <message>
        <source>the bracket “%1” is not closed</source>
        <translation>括号“%1”没有闭合</translation>
    </message>
    <message>
        <source>“%1” is followed by another number; write it after the log, as in “1 1 2 term 3”</source>
        <translation>“%1”后面还有数字；请把它写在日志之后，如“1 1 2 term 3”</translation>
    </message>
    <message>
        <source>“%1” names no node; write a vote as in “term 3 vote S2”, or leave it out</source>
        <translation>“%1”没有指明节点；请按“term 3 vote S2”的形式写投票，或将其省略</translation>
    </message>
    <message>
        <source>This was read as “%1”. It can also mean “%2”.</source>
        <translation>已读作“%1”。它也可能表示“%2”。</translation>
    </message>
    <message>
        <source>Use the other reading</source>
        <translation>使用另一种读法</translation>
    </message>
    <message>
        <source>A cluster of one node is assumed. If it has more, add “/ ?” for each unknown log.</source>
        <translation>已假定集群只有一个节点。如果还有更多，请为每份未知日志加上“/ ?”。</translation>
    </message>
    <message>
        <source>A cluster of two nodes is assumed. If it has more, add “/ ?” for each unknown log.</source>
        <translation>已假定集群只有两个节点。如果还有更多，请为每份未知日志加上“/ ?”。</translation>
    </message>
    <message>
        <source>Make it %1 nodes</source>
        <translation>补足 %1 个节点</translation>
    </message>
    <message>
        <source>A position has no snapshots, and at most %1 nodes, %2 entries in a log, and %3 different terms.</source>
        <translation>局面不能有快照，最多有 %1 个节点、%3 个不同的任期，每份日志最多 %2 个条目。</translation>
    </message>
    <message>
        <source>%1 leads term %2, so it has voted for itself and for no other node.</source>
        <translation>%1 是任期 %2 的领导者，因此它只会投票给自己。</translation>
    </message>
    <message>
        <source>%1 leads term %2 and lacks entry %3 from that term, but only the leader creates such entries, and it never deletes one.</source>
        <translation>%1 是任期 %2 的领导者，却没有该任期的条目 %3；但只有领导者会创建这样的条目，而且它从不删除条目。</translation>
    </message>
    <message>
        <source>Term %1 had a leader, but the votes of that term give it no majority.</source>
        <translation>任期 %1 有过领导者，但该任期的投票不足以让它获得多数。</translation>
    </message>
    <message>
        <source>%1 cannot have won term %2: at least %3 of %4 nodes have a more up-to-date log, or have not reached that term.</source>
        <translation>%1 不可能赢得任期 %2：%4 个节点中至少有 %3 个的日志更新，或尚未进入该任期。</translation>
    </message>
    <message>
        <source>reject: in term %1</source>
        <comment>a reply</comment>
        <translation>拒绝：处于任期 %1</translation>
    </message>
    <message>
        <source>accept</source>
        <comment>a reply</comment>
        <translation>接受</translation>
    </message>
    <message>
        <source>reject</source>
        <comment>a reply</comment>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>reject: log ends at %1</source>
        <comment>a reply</comment>
        <translation>拒绝：日志止于 %1</translation>
    </message>
    <message>
        <source>reject: term %1 begins at %2</source>
        <comment>a reply</comment>
        <translation>拒绝：任期 %1 始于 %2</translation>
    </message>
    <message>
        <source>%1 is in term %2, so its reply makes the leader step down (§5.1).</source>
        <translation>%1 处于任期 %2，因此它的回复会使领导者退位（§5.1）。</translation>
    </message>
    <message>
        <source>%1 keeps its entries after index %2 until a leader sends it another entry for index %3.</source>
        <translation>%1 会保留索引 %2 之后的条目，直到某个领导者为索引 %3 发来另一个条目。</translation>
    </message>
    <message>
        <source>%1 has led term %2, but is down, so it sends nothing.</source>
        <translation>%1 曾是任期 %2 的领导者，但已宕机，因此不会发送任何消息。</translation>
    </message>
    <message>
        <source>Nothing can be played, because no node can have such a log, term or vote.</source>
        <translation>无法播放，因为任何节点都不可能有这样的日志、任期或投票。</translation>
    </message>
    <message>
        <source>No follower&apos;s log is given.</source>
        <translation>没有给出任何跟随者的日志。</translation>
    </message>
    <message>
        <source>%1 leads term %2. Rejections: %3 as in Figure 2, and %4 with fast backtracking.</source>
        <translation>%1 是任期 %2 的领导者。被拒绝的次数：按图 2 为 %3 次，使用快速回退为 %4 次。</translation>
    </message>
    <message>
        <source>entries</source>
        <comment>a heading</comment>
        <translation>条目</translation>
    </message>
    <message>
        <source>reply</source>
        <comment>a heading</comment>
        <translation>回复</translation>
    </message>
    <message>
        <source>deleted</source>
        <comment>a heading</comment>
        <translation>删除</translation>
    </message>
    <message>
        <source>What happens next?</source>
        <translation>接下来会发生什么？</translation>
    </message>
    <message>
        <source>These logs can occur, but no series of leaders leads to them if %1 votes for %2 in term %3.</source>
        <translation>这些日志可以出现，但如果 %1 在任期 %3 投票给 %2，无论领导者如何更替都不会得到它们。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but its own log is more up-to-date. No series of leaders can have made it so after the vote.</source>
        <translation>%1 在任期 %3 投票给了 %2，但它自己的日志更新。无论领导者如何更替，都不可能在投票之后才变成这样。</translation>
    </message>
    <message>
        <source>With the vote of %1, only %2 can have won term %3. But %2 lacks an entry from that term, and no later leaders can have left the logs like this.</source>
        <translation>根据 %1 的投票，只有 %2 可能赢得任期 %3。但 %2 缺少该任期的一个条目，而之后的领导者不可能让日志变成这样。</translation>
    </message>
    <message>
        <source>Raftarium has checked every series of leaders that the voting rules allow, and none leads here from empty disks.</source>
        <translation>Raftarium 已检查投票规则允许的所有领导者更替顺序，没有一种能从空磁盘到达这里。</translation>
    </message>
    <message>
        <source>%1 This assumes that a leader stores an entry before it sends it. One that does both at once can lose the entry in a crash (dissertation §10.2.1).</source>
        <translation>%1这里假定领导者先存储条目再发送。同时进行这两步的领导者可能在崩溃时丢失该条目（博士论文 §10.2.1）。</translation>
    </message>
    <message>
        <source>Suppose that the leader first appends an entry. %1</source>
        <translation>假设领导者先追加一个条目。%1</translation>
    </message>
    <message>
        <source>“%1” should be a pair of a term and the index %2</source>
        <translation>“%1”应为由任期和索引 %2 组成的数对</translation>
    </message>
    <message>
        <source>“%1” is written unlike the other entries of %2; write one log in each line, and a node&apos;s term as “term 3”</source>
        <translation>“%1”的写法与 %2 的其他条目不同；请每行写一份日志，节点的任期写作“term 3”</translation>
    </message>
    <message>
        <source>the indexes begin at “%1”, and the earlier entries are unknown; count the indexes from 1</source>
        <translation>索引从“%1”开始，而之前的条目未知；请从 1 开始编号</translation>
    </message>
    <message>
        <source>The entries before index %1 are assumed to be from term %2.</source>
        <translation>已假定索引 %1 之前的条目都来自任期 %2。</translation>
    </message>
    <message>
        <source>%1 has a term above %2</source>
        <translation>%1 有大于 %2 的任期</translation>
    </message>
    <message>
        <source>“%1” needs a leader whose log is known; write “leader” after that log</source>
        <translation>“%1”需要一个日志已知的领导者；请在该日志后写上“leader”</translation>
    </message>
    <message>
        <source>“%1” is not between 1 and %2, the index after the leader&apos;s last entry</source>
        <translation>“%1”不在 1 到 %2（领导者最后一个条目之后的索引）之间</translation>
    </message>
    <message>
        <source>there are %1 different terms</source>
        <translation>共有 %1 个不同的任期</translation>
    </message>
    <message>
        <source>%1, but a position can have at most %2 nodes, %3 entries in a log, and %4 different terms</source>
        <translation>%1，但一个局面最多有 %2 个节点、%4 个不同的任期，每份日志最多 %3 个条目</translation>
    </message>
    <message>
        <source>“%1” does not fit among the indexes, which count 1, 2, 3 and so on</source>
        <translation>“%1”不符合索引的顺序，索引应为 1、2、3，依此类推</translation>
    </message>
    <message>
        <source>“%1” is not a term, and has no other meaning here; write a node as in “S1: 1 1 2 term 3 leader”, and put # before a title or a remark</source>
        <translation>“%1”不是任期，在这里也没有其他含义；请按“S1: 1 1 2 term 3 leader”的形式写节点，并在标题或备注前加上 #</translation>
    </message>
    <message>
        <source>These are the logs, and %1 leads.</source>
        <translation>这就是给定的日志，%1 是领导者。</translation>
    </message>
    <message>
        <source>It is cut off. To let it repair the logs, heal the partition.</source>
        <translation>它已被隔离。恢复分区后，它就会修复日志。</translation>
    </message>
    <message>
        <source>AppendEntries has succeeded on %1.</source>
        <translation>AppendEntries 在 %1 上成功了。</translation>
    </message>
    <message>
        <source>It has failed on %1.</source>
        <translation>在 %1 上则失败了。</translation>
    </message>
    <message>
        <source>AppendEntries has failed on %1.</source>
        <translation>AppendEntries 在 %1 上失败了。</translation>
    </message>
    <message>
        <source>these logs have no leader that repairs them</source>
        <translation>没有领导者来修复这些日志</translation>
    </message>
    <message>
        <source>%1 leads term %2, and has sent AppendEntries to its followers.</source>
        <translation>%1 是任期 %2 的领导者，已向跟随者发送 AppendEntries。</translation>
    </message>
    <message>
        <source>The leader&apos;s log is used for the unknown log of %1.</source>
        <translation>%1 的日志未知，这里用领导者的日志代替。</translation>
    </message>
    <message>
        <source>After a rejection, the leader lowers nextIndex and tries again (§5.3).</source>
        <translation>被拒绝后，领导者会减小 nextIndex 并重试（§5.3）。</translation>
    </message>
    <message>
        <source>The repair, with fast backtracking</source>
        <translation>使用快速回退的修复过程</translation>
    </message>
    <message>
        <source>The repair of these logs</source>
        <translation>这些日志的修复过程</translation>
    </message>
    <message>
        <source>this run needs an election for each term, and has more than %1 steps; use lower terms to see it</source>
        <translation>这段运行每个任期都需要一次选举，超过了 %1 步；请改用较小的任期</translation>
    </message>
    <message>
        <source>How many entries did the leader of term %1 have when it was elected?</source>
        <translation>任期 %1 的领导者当选时有多少个条目？</translation>
    </message>
    <message>
        <source>The entries of term %1 begin at index %2, as %3 shows, and a leader only appends to its log (§5.3).</source>
        <translation>从 %3 可以看出，任期 %1 的条目从索引 %2 开始，而领导者只会向自己的日志追加条目（§5.3）。</translation>
    </message>
    <message>
        <source>%1 has won, repaired the other logs, and committed a new entry.</source>
        <translation>%1 已当选，修复了其他日志，并提交了一个新条目。</translation>
    </message>
    <message>
        <source>Its first own entry would then have index %1.</source>
        <translation>那样的话，它自己的第一个条目应位于索引 %1。</translation>
    </message>
    <message>
        <source>“%1” does not say which number is the term; write only the terms, as in “1 1 2”</source>
        <translation>“%1”没有说明哪个数字是任期；请只写任期，例如“1 1 2”</translation>
    </message>
    <message>
        <source>“%1” is not the name of one node; give each node a line of its own</source>
        <translation>“%1”不是单个节点的名称；请把每个节点单独写成一行</translation>
    </message>
    <message>
        <source>%1 This assumes that %2 is the newest leader, in term %3. If it is a stale leader, write its term.</source>
        <translation>%1这里假定 %2 是最新的领导者，任期为 %3。如果它是过时的领导者，请写出它的任期。</translation>
    </message>
    <message>
        <source>“%1” appears twice; write all about one node in one line</source>
        <translation>“%1”出现了两次；请把一个节点的所有信息写在同一行</translation>
    </message>
    <message>
        <source>“%1” has a 0, but indexes and terms begin at 1; leave out a placeholder entry, or count the indexes from 1</source>
        <translation>“%1”中有 0，但索引和任期都从 1 开始；请去掉占位条目，或从 1 开始编索引</translation>
    </message>
    <message>
        <source>“%1” appears twice, but a position can have only one leader</source>
        <translation>“%1”出现了两次，但一个局面只能有一个领导者</translation>
    </message>
    <message>
        <source>“%1” is in no node&apos;s column; write “-” where a node has no entry</source>
        <translation>“%1”不在任何节点的下方；请在节点没有条目的位置写上“-”</translation>
    </message>
    <message>
        <source>“%1” can be an entry or the node&apos;s term; write the entries as numbers, and the node&apos;s term after them, as in “1 1 2 term 3”</source>
        <translation>“%1”既可能是条目，也可能是节点的任期；请把条目写成数字，再在后面写节点的任期，例如“1 1 2 term 3”</translation>
    </message>
    <message>
        <source>Suppose that the entries of %1 had the terms %2 instead. Can these logs occur, with any current terms?</source>
        <translation>假设 %1 的条目的任期改为 %2。如果各节点的当前任期不限，这些日志能出现吗？</translation>
    </message>
    <message>
        <source>This run gives %1 the terms %2.</source>
        <translation>这段运行让 %1 得到任期 %2。</translation>
    </message>
    <message>
        <source>“%1” takes one number; write each follower&apos;s after its log, as in “1 1 nextIndex 3”</source>
        <translation>“%1”只接受一个数字；请把每个跟随者的值写在它的日志之后，例如“1 1 nextIndex 3”</translation>
    </message>
    <message>
        <source>“%1” was read as two entries. If it is a last index and its term, write the whole log.</source>
        <translation>“%1”被读作两个条目。如果它表示最后的索引及其任期，请写出完整的日志。</translation>
    </message>
    <message>
        <source>“%1” has no name, but the other logs have one; write each log in one line, after its name</source>
        <translation>“%1”没有名称，而其他日志都有；请把每份日志写在同一行，放在名称之后</translation>
    </message>
    <message>
        <source>“%1” looks like a name, but the other logs are not named like that; name all logs alike or none, and put # before a title or a remark</source>
        <translation>“%1”像是一个名称，但其他日志不是这样命名的；请用同一种方式为所有日志命名或都不命名，并在标题或备注前加上 #</translation>
    </message>
    <message>
        <source>%1 has an entry from term 0, but terms begin at 1; leave out a placeholder entry, and write “-” for an empty log</source>
        <translation>%1 有任期 0 的条目，但任期从 1 开始；请去掉占位条目，空日志请写“-”</translation>
    </message>
    <message>
        <source>%1 has voted for “%2”, which is not the name of a node</source>
        <translation>%1 投票给了“%2”，但没有节点叫这个名称</translation>
    </message>
    <message>
        <source>the numbers under “%1” can be nodes or indexes; name the nodes S1, S2 and so on</source>
        <translation>“%1”下方的数字既可能是节点，也可能是索引；请把节点命名为 S1、S2 等</translation>
    </message>
    <message>
        <source>“%1” is between the entries “%2” and “%3”; write it before or after the log</source>
        <translation>“%1”位于条目“%2”和“%3”之间；请把它写在日志之前或之后</translation>
    </message>
    <message>
        <source>“%1” has no log; write it in the same line, with “-” for an empty log and “?” for an unknown one</source>
        <translation>“%1”没有日志；请把日志写在同一行，空日志写作“-”，未知日志写作“?”</translation>
    </message>
    <message>
        <source>With Ask me, you predict each step yourself.</source>
        <translation>使用“考考我”，可以自己预测每一步。</translation>
    </message>
</context>
<context>
    <name>raft::storage</name>
    <message>
        <source>it is empty</source>
        <translation>它是空的</translation>
    </message>
    <message>
        <source>it is an SQLite database of another program</source>
        <translation>它是其他程序的 SQLite 数据库</translation>
    </message>
    <message>
        <source>it has no valid format number</source>
        <translation>它没有有效的格式编号</translation>
    </message>
    <message>
        <source>the checksum of its table “meta” is wrong</source>
        <translation>其表“meta”的校验和有误</translation>
    </message>
    <message>
        <source>the checksum of its table “state” is wrong</source>
        <translation>其表“state”的校验和有误</translation>
    </message>
    <message>
        <source>entry %1 of its log is missing</source>
        <translation>其日志缺少条目 %1</translation>
    </message>
    <message>
        <source>the checksum of entry %1 of its log is wrong</source>
        <translation>其日志中条目 %1 的校验和有误</translation>
    </message>
    <message>
        <source>its log should end with entry %1</source>
        <translation>其日志应止于条目 %1</translation>
    </message>
    <message>
        <source>it was not written by this program</source>
        <translation>它不是由本程序写入的</translation>
    </message>
    <message>
        <source>it has no format number or no cluster id</source>
        <translation>它没有格式编号或集群 ID</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a node</source>
        <translation>“%1”不能用作节点名称</translation>
    </message>
    <message>
        <source>it names no nodes</source>
        <translation>它没有列出任何节点</translation>
    </message>
    <message>
        <source>its settings are missing</source>
        <translation>它缺少设置</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>%1 is damaged: %2. %3</source>
        <translation>%1 已损坏：%2。%3</translation>
    </message>
    <message>
        <source>%1 is already open in this program.</source>
        <translation>%1 已在本程序中打开。</translation>
    </message>
    <message>
        <source>%1 is already open in another program: %2, process %3 on %4. Close it there first, or choose another directory.</source>
        <translation>%1 已在另一个程序中打开：%2，%4 上的进程 %3。请先在那里关闭，或选择其他目录。</translation>
    </message>
    <message>
        <source>There is no directory %1.</source>
        <translation>没有目录 %1。</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>无法写入 %1：%2。</translation>
    </message>
    <message>
        <source>it is not a file</source>
        <translation>它不是文件</translation>
    </message>
    <message>
        <source>it is not open</source>
        <translation>它没有打开</translation>
    </message>
    <message>
        <source>its snapshot is missing</source>
        <translation>其快照缺失</translation>
    </message>
    <message>
        <source>the checksum of its snapshot is wrong</source>
        <translation>其快照的校验和有误</translation>
    </message>
    <message>
        <source>it does not have the expected tables</source>
        <translation>它缺少应有的表</translation>
    </message>
    <message>
        <source>its snapshot does not match its state</source>
        <translation>其快照与状态不符</translation>
    </message>
    <message>
        <source>invalid JSON at byte %1</source>
        <translation>第 %1 字节处的 JSON 无效</translation>
    </message>
    <message>
        <source>%1 is not the disk of a Raftarium node: %2. The file was not changed. Move it elsewhere or choose another directory.</source>
        <translation>%1 不是 Raftarium 节点的磁盘：%2。文件未被修改。请将其移走或选择其他目录。</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Raftarium. It has format %2, and this version reads formats up to %3. The file was not changed. Open it with the newer version.</source>
        <translation>%1 由较新版本的 Raftarium 写入，格式为 %2，而此版本最高支持格式 %3。文件未被修改。请用较新版本打开。</translation>
    </message>
    <message>
        <source>%1 is the disk of node %2, but node %3 tried to use it. The file was not changed. Restore its original name.</source>
        <translation>%1 是节点 %2 的磁盘，但节点 %3 试图使用它。文件未被修改。请改回原来的文件名。</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster (%2 instead of %3). The file was not changed. Move it back to its own directory.</source>
        <translation>%1 属于其他集群（%2，而非 %3）。文件未被修改。请将其移回原目录。</translation>
    </message>
    <message>
        <source>%1 has lost writes that were durable: it has %2 of at least %3. Its write-ahead log (-wal) is damaged or missing, or an older copy was restored. %4</source>
        <translation>%1 丢失了已持久化的写入：应至少有 %3 次，现只有 %2 次。其预写日志（-wal）已损坏或缺失，或者还原了旧副本。%4</translation>
    </message>
    <message>
        <source>%1 is missing: the node has lost its disk. It starts with an empty one and has to recover.</source>
        <translation>%1 缺失：节点丢失了磁盘。它将以空磁盘启动，并需要恢复。</translation>
    </message>
    <message>
        <source>%1 is read-only, and a node must write to its disk before it replies. Make the file writable.</source>
        <translation>%1 是只读的，而节点必须先写入磁盘才能响应。请将文件设为可写。</translation>
    </message>
    <message>
        <source>The directory %1 is read-only, and a node must write to its disk before it replies. Make the directory writable or choose another one.</source>
        <translation>目录 %1 是只读的，而节点必须先写入磁盘才能响应。请将目录设为可写或选择其他目录。</translation>
    </message>
    <message>
        <source>There is no room left for %1 (%2). Free some space and restart the node. No acknowledged write was lost.</source>
        <translation>没有足够空间存放 %1（%2）。请释放空间后重启节点。已确认的写入均未丢失。</translation>
    </message>
    <message>
        <source>Another program is writing to %1. Close that program and restart the node. Programs that only read the file do no harm.</source>
        <translation>另一个程序正在写入 %1。请关闭该程序后重启节点。只读取该文件的程序没有影响。</translation>
    </message>
    <message>
        <source>%1 cannot be used: %2. Check the file system and restart the node. No acknowledged write was lost.</source>
        <translation>无法使用 %1：%2。请检查文件系统后重启节点。已确认的写入均未丢失。</translation>
    </message>
    <message>
        <source>%1 is already open in another program.</source>
        <translation>%1 已在另一个程序中打开。</translation>
    </message>
    <message>
        <source>The directory %1 cannot be created. Check that its parent directory exists and is writable.</source>
        <translation>无法创建目录 %1。请检查其父目录是否存在且可写。</translation>
    </message>
    <message>
        <source>%1 is not a cluster directory: it has no cluster.json. Choose the directory of a saved cluster.</source>
        <translation>%1 不是集群目录：其中没有 cluster.json。请选择已保存集群的目录。</translation>
    </message>
    <message>
        <source>%1 is a file, but a cluster needs a directory. Choose an empty directory or a new name.</source>
        <translation>%1 是文件，而集群需要目录。请选择空目录或使用新名称。</translation>
    </message>
    <message>
        <source>%1 contains other files and is not a cluster directory. Choose an empty directory or a new name.</source>
        <translation>%1 含有其他文件，不是集群目录。请选择空目录或使用新名称。</translation>
    </message>
    <message>
        <source>%1 does not describe a cluster: %2. Nothing was changed. Restore the file from a backup or choose another directory.</source>
        <translation>%1 不是有效的集群描述：%2。未做任何修改。请从备份还原文件或选择其他目录。</translation>
    </message>
    <message>
        <source>Saving to %1 was canceled. No files were left behind.</source>
        <translation>已取消保存到 %1，未留下任何文件。</translation>
    </message>
    <message>
        <source>Opening the cluster was canceled.</source>
        <translation>已取消打开集群。</translation>
    </message>
    <message>
        <source>SQLite reports that it is malformed</source>
        <translation>SQLite 报告其格式已损坏</translation>
    </message>
    <message>
        <source>the database or the disk is full</source>
        <translation>数据库或磁盘已满</translation>
    </message>
    <message>
        <source>the file is not a database</source>
        <translation>该文件不是数据库</translation>
    </message>
    <message>
        <source>SQLite cannot open it</source>
        <translation>SQLite 无法打开它</translation>
    </message>
    <message>
        <source>%1 was damaged and has been recreated. The database is intact.</source>
        <translation>%1 已损坏，现已重建。数据库完好。</translation>
    </message>
    <message>
        <source>%1 belonged to another disk and has been recreated.</source>
        <translation>%1 属于另一块磁盘，现已重建。</translation>
    </message>
    <message>
        <source>this file system does not support a write-ahead log</source>
        <translation>此文件系统不支持预写日志</translation>
    </message>
    <message>
        <source>the log ends at index %1, so entry %2 cannot be appended</source>
        <translation>日志止于索引 %1，无法追加条目 %2</translation>
    </message>
    <message>
        <source>the log should end at index %1, but ends at %2</source>
        <translation>日志应止于索引 %1，实际止于 %2</translation>
    </message>
    <message>
        <source>the copy differs from the original</source>
        <translation>副本与原件不一致</translation>
    </message>
    <message>
        <source>%1 is missing, but %2 shows that the node has written to it. %3</source>
        <translation>%1 缺失，但 %2 表明节点曾写入过它。%3</translation>
    </message>
    <message>
        <source>%1 may lack its newest writes: it was not closed, and %2 and %3 are missing. If you moved it, move them too. %4</source>
        <translation>%1 可能缺少最新的写入：它未被正常关闭，且 %2 和 %3 缺失。如果移动过它，请一并移动这两个文件。%4</translation>
    </message>
    <message>
        <source>Nothing was changed. Do not restore an older copy: the node would forget votes and entries unnoticed. Move all files of this node elsewhere. It then starts with an empty disk and has to recover.</source>
        <translation>未作任何修改。请勿还原较旧的副本：节点会在无人察觉的情况下丢失投票和条目。请移走此节点的所有文件。移走后节点将以空磁盘启动，并需要恢复。</translation>
    </message>
    <message>
        <source>it holds no data</source>
        <translation>其中没有数据</translation>
    </message>
    <message>
        <source>%1 is a copy, but %2 belongs to the database that was there before, and would change it. Nothing was changed. Move %2 elsewhere.</source>
        <translation>%1 是副本，但 %2 属于原先在此处的数据库，会改变这个副本。未做任何更改。请把 %2 移到别处。</translation>
    </message>
    <message>
        <source>%1 is the database of a running node. Stop that node, or restore a backup of it.</source>
        <translation>%1 是一个运行中的节点的数据库。请停止该节点，或改用它的备份来还原。</translation>
    </message>
    <message>
        <source>%1 exists, and a restore replaces no file. Choose another directory, or move all files of that node to a safe place.</source>
        <translation>%1 已存在，而还原不会替换任何文件。请选择其他目录，或把该节点的所有文件移到安全的位置。</translation>
    </message>
    <message>
        <source>%1 cannot be restored: %2.</source>
        <translation>无法还原 %1：%2。</translation>
    </message>
    <message>
        <source>it is not a database, and may be compressed</source>
        <translation>它不是数据库，可能经过了压缩</translation>
    </message>
    <message>
        <source>%1 may lack its newest writes, because %2 is missing or damaged. If you have that file, put it there, together with %3. To restore without it, add the option lostFile.</source>
        <translation>%1 可能缺少最新的写入，因为 %2 缺失或已损坏。如果还有该文件，请把它连同 %3 一起放回原处。若要在没有它的情况下还原，请加上选项 lostFile。</translation>
    </message>
    <message>
        <source>%1 cannot be opened: Too many open files. Raise the limit with ulimit -n, or run fewer nodes. No acknowledged write was lost.</source>
        <translation>无法打开 %1：打开的文件过多。请用 ulimit -n 提高上限，或减少节点数。已确认的写入均未丢失。</translation>
    </message>
</context>
<context>
    <name>soak::experiments</name>
    <message>
        <source>expected a group, a trial and a number</source>
        <translation>应为组、试验序号和数值</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <comment>a number, what is wrong</comment>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>“%1” is not a group of this experiment</source>
        <translation>“%1”不是此实验中的组</translation>
    </message>
    <message>
        <source>“%2” is not a trial number from 1 to %L1</source>
        <translation>“%2”不是 1 到 %L1 之间的试验序号</translation>
    </message>
    <message>
        <source>trial %1 appears twice</source>
        <translation>试验 %1 出现了两次</translation>
    </message>
    <message>
        <source>expected a number of 0 or more, but found “%1”</source>
        <translation>应为不小于 0 的数字，实际为“%1”</translation>
    </message>
    <message>
        <source>“%1” is ambiguous: use one decimal mark in all rows, and no thousands separators</source>
        <translation>“%1”有歧义：所有行应使用同一种小数点，且不含千位分隔符</translation>
    </message>
    <message>
        <source>line 1: expected the column names of an experiment, such as “%1”</source>
        <translation>第 1 行：应为实验的列名，如“%1”</translation>
    </message>
    <message>
        <source>the table has no numbers</source>
        <translation>表格中没有数字</translation>
    </message>
</context>
<context>
    <name>ui::AboutDialog</name>
    <message>
        <source>About Raftarium</source>
        <translation>关于 Raftarium</translation>
    </message>
    <message>
        <source>Raftarium %1</source>
        <translation>Raftarium %1</translation>
    </message>
    <message>
        <source>A real Raft cluster in a window: watch it, break it, understand it.</source>
        <translation>窗口里的真实 Raft 集群：观察它，破坏它，理解它。</translation>
    </message>
    <message>
        <source>Licenses</source>
        <translation>许可证</translation>
    </message>
    <message>
        <source>The source code of Raftarium is under the MIT license.

This program uses Qt %1 under the GNU LGPL, version 3. It also uses Qt Charts, which is under the GNU GPL, version 3: the program as a whole is therefore distributed under the terms of the GPL, version 3. The command line program, raftarium-cli, does not use Qt Charts.

It also uses SQLite (public domain), RapidJSON (MIT), protozero (BSD-2-Clause), zlib (zlib license), giflib (MIT), and icons from Tabler Icons (MIT).

Raft was designed by Diego Ongaro and John Ousterhout: “In Search of an Understandable Consensus Algorithm”, 2014. Section numbers refer to the extended version of that paper, unless they name Ongaro&apos;s dissertation.</source>
        <translation>Raftarium 的源代码采用 MIT 许可证。

本程序依据 GNU LGPL 第 3 版使用 Qt %1，还使用了采用 GNU GPL 第 3 版的 Qt Charts，因此程序整体按 GPL 第 3 版的条款分发。命令行程序 raftarium-cli 不使用 Qt Charts。

本程序还使用了 SQLite（公有领域）、RapidJSON（MIT）、protozero（BSD-2-Clause）、zlib（zlib 许可证）、giflib（MIT）以及 Tabler Icons 的图标（MIT）。

Raft 由 Diego Ongaro 和 John Ousterhout 设计：“In Search of an Understandable Consensus Algorithm”，2014 年。除注明为 Ongaro 的博士论文外，章节号均指该论文的扩展版。</translation>
    </message>
</context>
<context>
    <name>ui::ActionRegistry</name>
    <message>
        <source>There is no such action.</source>
        <translation>没有这个操作。</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>请先选择一个节点。</translation>
    </message>
    <message>
        <source>“%1” is already assigned to “%2”.</source>
        <translation>“%1”已分配给“%2”。</translation>
    </message>
</context>
<context>
    <name>ui::ActiveFaults</name>
    <message>
        <source>Unknown. This run does not record its faults.</source>
        <translation>未知。这次运行未记录故障。</translation>
    </message>
    <message>
        <source>None. Cut a link above, or press L to kill the leader.</source>
        <translation>无。可在上方切断一条链路，或按 L 杀死领导者。</translation>
    </message>
    <message>
        <source>There are no active faults.</source>
        <translation>当前没有故障。</translation>
    </message>
    <message>
        <source>ACTIVE FAULTS</source>
        <translation>当前故障</translation>
    </message>
    <message>
        <source>%1
Click to restart it.</source>
        <translation>%1
点击即可重启。</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>重启：%1</translation>
    </message>
    <message>
        <source>%1 (until %2)</source>
        <comment>a fault, the time at which it ends</comment>
        <translation>%1（至 %2）</translation>
    </message>
    <message>
        <source>%1
Click to heal it.</source>
        <translation>%1
点击即可恢复。</translation>
    </message>
    <message>
        <source>Heal: %1</source>
        <translation>恢复：%1</translation>
    </message>
    <message>
        <source>There is no cluster yet. Press %1 to start one.</source>
        <translation>还没有集群。按 %1 启动一个。</translation>
    </message>
    <message>
        <source>None. To inject faults into a recording, fork it with %1.</source>
        <translation>无。要向运行记录注入故障，请按 %1 分叉。</translation>
    </message>
</context>
<context>
    <name>ui::BookmarksDialog</name>
    <message>
        <source>Bookmarks</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Go to bookmark</source>
        <translation>前往书签</translation>
    </message>
</context>
<context>
    <name>ui::BranchStrip</name>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>The branches of this run. Press Up or Down to switch between them.</source>
        <translation>此运行的分支。按上下方向键切换。</translation>
    </message>
    <message>
        <source>%1
from the start to %2</source>
        <comment>name of a branch, instant</comment>
        <translation>%1
从起点到 %2</translation>
    </message>
    <message>
        <source>%1
forked from %2 at %3, ends at %4</source>
        <comment>name of a branch, of another, instants</comment>
        <translation>%1
在 %3 从“%2”分叉，止于 %4</translation>
    </message>
</context>
<context>
    <name>ui::BreakpointBook</name>
    <message>
        <source>any node</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>When %2 from %3 to %1 is lost</source>
        <translation>当 %2 丢失时（%3 → %1）</translation>
    </message>
    <message>
        <source>When %1 becomes leader</source>
        <translation>当 %1 成为领导者时</translation>
    </message>
    <message>
        <source>When a leader steps down</source>
        <translation>当领导者退位时</translation>
    </message>
    <message>
        <source>When %1 steps down as leader</source>
        <translation>当领导者 %1 退位时</translation>
    </message>
    <message>
        <source>When a node reaches term %1</source>
        <translation>当有节点到达任期 %1 时</translation>
    </message>
    <message>
        <source>When %1 reaches term %2</source>
        <translation>当 %1 到达任期 %2 时</translation>
    </message>
    <message>
        <source>When “%1” is violated</source>
        <translation>当“%1”被违反时</translation>
    </message>
    <message>
        <source>When any property is violated</source>
        <translation>当任一性质被违反时</translation>
    </message>
    <message>
        <source>Before a message arrives</source>
        <translation>在消息到达之前</translation>
    </message>
    <message>
        <source>When a message is lost</source>
        <translation>当消息丢失时</translation>
    </message>
    <message>
        <source>When a property is violated</source>
        <translation>当性质被违反时</translation>
    </message>
    <message>
        <source>Before %1 receives %2 from %3</source>
        <translation>收到 %2 之前（%3 → %1）</translation>
    </message>
    <message>
        <source>Before %1 receives %2 (term %4) from %3</source>
        <translation>收到任期 %4 的 %2 之前（%3 → %1）</translation>
    </message>
    <message>
        <source>When %2 (term %4) from %3 to %1 is lost</source>
        <translation>当任期 %4 的 %2 丢失时（%3 → %1）</translation>
    </message>
    <message>
        <source>When a node becomes leader</source>
        <translation>当有节点成为领导者时</translation>
    </message>
    <message>
        <source>When any commit index reaches %1</source>
        <translation>当任一提交索引达到 %1 时</translation>
    </message>
    <message>
        <source>When the commit index of %1 reaches %2</source>
        <translation>当 %1 的提交索引达到 %2 时</translation>
    </message>
    <message>
        <source>When a commit index reaches…</source>
        <translation>当提交索引达到…</translation>
    </message>
    <message>
        <source>When a term reaches…</source>
        <translation>当任期达到…</translation>
    </message>
    <message>
        <source>Another program runs in real time and cannot stop at a breakpoint.</source>
        <translation>其他程序实时运行，无法在断点处停下。</translation>
    </message>
</context>
<context>
    <name>ui::BreakpointEditor</name>
    <message>
        <source>any</source>
        <comment>node</comment>
        <translation>任意</translation>
    </message>
    <message>
        <source>any property</source>
        <translation>任意性质</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>性质</translation>
    </message>
    <message>
        <source>any message</source>
        <translation>任意消息</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>to</source>
        <comment>node</comment>
        <translation>发往</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>any</source>
        <comment>term</comment>
        <translation>任意</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>from</source>
        <comment>node</comment>
        <translation>来自</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>发送方</translation>
    </message>
    <message>
        <source>Add breakpoint</source>
        <translation>添加断点</translation>
    </message>
    <message>
        <source>When to pause</source>
        <translation>暂停时机</translation>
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
        <translation>要显示的图表</translation>
    </message>
</context>
<context>
    <name>ui::ChartLegend</name>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
</context>
<context>
    <name>ui::ChartPane</name>
    <message>
        <source>Left and Right move the playhead. Home and End go to the start and end of the chart.</source>
        <translation>左右方向键移动播放位置。Home 和 End 前往图表的起点和终点。</translation>
    </message>
</context>
<context>
    <name>ui::ChartsView</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>the whole run</source>
        <translation>整个运行过程</translation>
    </message>
    <message numerus="yes">
        <source>the last %n second(s)</source>
        <translation>
            <numerusform>最近 %n 秒</numerusform>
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
        <translation>为什么？</translation>
    </message>
    <message>
        <source>%1 – %2 (%3)</source>
        <comment>two instants, and the time between them</comment>
        <translation>%1 – %2（%3）</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>提交索引</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Commit latency</source>
        <translation>提交延迟</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Lost packets</source>
        <translation>丢失的数据包</translation>
    </message>
    <message>
        <source>Disk writes</source>
        <translation>磁盘写入</translation>
    </message>
    <message>
        <source>Time without a leader</source>
        <translation>没有领导者的时间</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Choose</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Commit lag</source>
        <translation>提交滞后</translation>
    </message>
    <message>
        <source>Pending writes</source>
        <translation>待完成写入</translation>
    </message>
    <message>
        <source>Explain what happened in the selected time range</source>
        <translation>解释所选时间范围内发生了什么</translation>
    </message>
    <message>
        <source>Clear the selection</source>
        <translation>清除选择</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>The time range to show, in cluster time</source>
        <translation>要显示的时间范围，按集群时间计</translation>
    </message>
    <message>
        <source>Choose which charts to show</source>
        <translation>选择要显示的图表</translation>
    </message>
    <message>
        <source>No charts are selected. Click “Choose” to add some.</source>
        <translation>未选择图表。点击“选择”添加。</translation>
    </message>
    <message>
        <source>Selecting from %1: extend with the arrow keys, then press Return</source>
        <comment>an instant</comment>
        <translation>从 %1 开始选择：用方向键扩展，然后按回车键</translation>
    </message>
    <message>
        <source>Request latency</source>
        <translation>请求延迟</translation>
    </message>
    <message>
        <source>Unknown: this run does not record it.</source>
        <translation>未知：这次运行未记录此项。</translation>
    </message>
</context>
<context>
    <name>ui::ClientsPanel</name>
    <message>
        <source>in session %1</source>
        <translation>在会话 %1 中</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>Read: %1</source>
        <translation>读取：%1</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>session %1 has expired</source>
        <translation>会话 %1 已过期</translation>
    </message>
    <message>
        <source>you</source>
        <comment>a client</comment>
        <translation>你</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>发往 %1</translation>
    </message>
    <message>
        <source>use a session</source>
        <translation>使用会话</translation>
    </message>
    <message>
        <source>Too many sessions were open, so the least recently used one expired. The next command opens a new session (%1).</source>
        <translation>打开的会话过多，最久未使用的会话已过期。下一条命令会打开新会话（%1）。</translation>
    </message>
    <message>
        <source>In a session, a retried request is applied only once (%1)</source>
        <translation>在会话中，重试的请求只会应用一次（%1）</translation>
    </message>
    <message>
        <source>%1 accepted, %2 rejected, %3 unknown</source>
        <translation>已接受 %1，已拒绝 %2，未知 %3</translation>
    </message>
    <message>
        <source>No requests yet. Type a command and click Send.</source>
        <translation>还没有请求。请输入命令并点击“发送”。</translation>
    </message>
    <message>
        <source>No requests yet.</source>
        <translation>还没有请求。</translation>
    </message>
    <message>
        <source>Append the command to the replicated log</source>
        <translation>将命令追加到复制日志</translation>
    </message>
    <message>
        <source>The read goes through the log. It is as slow as a write, but never stale.</source>
        <translation>读取经过日志，和写入一样慢，但绝不会读到过期值。</translation>
    </message>
    <message>
        <source>The leader confirms its leadership with a majority before it replies (%1)</source>
        <translation>领导者先向多数派确认领导权，再响应（%1）</translation>
    </message>
    <message>
        <source>The leader replies on its own while it holds a lease. This is safe only if clock drift is bounded (%1).</source>
        <translation>领导者持有租约时直接响应。只有时钟漂移有界时才安全（%1）。</translation>
    </message>
    <message>
        <source>The node replies from its own state machine, so the result may be stale</source>
        <translation>节点根据自己的状态机响应，结果可能已过期</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>目标节点</translation>
    </message>
    <message>
        <source>Request type</source>
        <translation>请求类型</translation>
    </message>
    <message>
        <source>Command or query</source>
        <translation>命令或查询</translation>
    </message>
    <message>
        <source>This client&apos;s requests</source>
        <translation>此客户端的请求</translation>
    </message>
    <message>
        <source>Add a client</source>
        <translation>添加客户端</translation>
    </message>
    <message>
        <source>Session limit</source>
        <translation>会话上限</translation>
    </message>
    <message>
        <source>The maximum number of sessions in the cluster. If this client opens one too many, the least recently used session expires.</source>
        <translation>集群中的最大会话数。若此客户端打开会话时超限，最久未使用的会话就会过期。</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Number of retries</source>
        <translation>重试次数</translation>
    </message>
    <message>
        <source>How many times the client retries on another node when the outcome of a request is unknown</source>
        <translation>请求结果未知时，客户端向其他节点重试的次数</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Send the selected request to another node with the same serial number</source>
        <translation>以相同的序列号将所选请求发往另一个节点</translation>
    </message>
    <message>
        <source>Requests are unknown.</source>
        <translation>请求未知。</translation>
    </message>
    <message>
        <source>anywhere</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>Session and retries</source>
        <translation>会话与重试</translation>
    </message>
</context>
<context>
    <name>ui::ClusterPainter</name>
    <message>
        <source>down</source>
        <translation>已宕机</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>lost: queue full</source>
        <translation>丢失：队列已满</translation>
    </message>
    <message>
        <source>lost: node down</source>
        <translation>丢失：节点宕机</translation>
    </message>
    <message>
        <source>lost: inbox full</source>
        <translation>丢失：收件箱满</translation>
    </message>
    <message>
        <source>lost: rejected</source>
        <translation>丢失：被拒收</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>已关闭规则：%1</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>Data center %1</source>
        <translation>数据中心 %1</translation>
    </message>
    <message>
        <source>Property violated: %1</source>
        <translation>违反性质：%1</translation>
    </message>
    <message>
        <source>lost: link cut</source>
        <translation>丢失：链路切断</translation>
    </message>
    <message>
        <source>lost: cut in flight</source>
        <translation>丢失：途中断链</translation>
    </message>
    <message>
        <source>lost: packet rule</source>
        <translation>丢失：数据包规则</translation>
    </message>
    <message>
        <source>lost: random loss</source>
        <translation>丢失：随机丢包</translation>
    </message>
    <message>
        <source>lost: corrupted</source>
        <translation>丢失：已损坏</translation>
    </message>
    <message>
        <source>lost: disk replaced</source>
        <translation>丢失：磁盘已更换</translation>
    </message>
    <message>
        <source>lost: too large</source>
        <translation>丢失：过大</translation>
    </message>
    <message>
        <source>lost: dropped by OS</source>
        <translation>丢失：系统丢弃</translation>
    </message>
    <message>
        <source>lost: dropped by you</source>
        <translation>丢失：手动丢弃</translation>
    </message>
    <message>
        <source>not a member</source>
        <translation>非成员</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>空操作</translation>
    </message>
    <message>
        <source>config</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>recovering</source>
        <translation>恢复中</translation>
    </message>
    <message>
        <source>Timers and disks are unknown</source>
        <translation>定时器和磁盘未知</translation>
    </message>
    <message>
        <source>waiting…</source>
        <translation>等待中…</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>the outcome of a request</comment>
        <translation>未知</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>voters</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 old and %2 new</source>
        <comment>shares of voters</comment>
        <translation>旧配置 %1，新配置 %2</translation>
    </message>
    <message>
        <source>majority, %1</source>
        <translation>多数派，%1</translation>
    </message>
    <message>
        <source>%1, but too few can vote</source>
        <translation>%1，但能投票的太少</translation>
    </message>
    <message>
        <source>minority, %1</source>
        <translation>少数派，%1</translation>
    </message>
    <message>
        <source>no majority, %1</source>
        <translation>无多数派，%1</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>pre-vote</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>denied</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>响应</translation>
    </message>
    <message numerus="yes">
        <source>%n pre-votes, needs %1</source>
        <translation>
            <numerusform>%n 张预投票，需要 %1 张</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n votes, needs %1</source>
        <translation>
            <numerusform>%n 票，需要 %1 票</numerusform>
        </translation>
    </message>
    <message>
        <source>no majority</source>
        <translation>无多数派</translation>
    </message>
    <message>
        <source>no node reaches a majority</source>
        <translation>没有节点能联系多数派</translation>
    </message>
    <message>
        <source>majority only for %1</source>
        <comment>nodes</comment>
        <translation>只有 %1 能联系多数派</translation>
    </message>
    <message>
        <source>role unknown</source>
        <translation>角色未知</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>已被覆盖</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 has just been removed from this log: %3</source>
        <translation>任期 %2 的条目 %1 刚从此日志中删除：%3</translation>
    </message>
    <message>
        <source>nextIndex: the next entry that the leader will send to this node</source>
        <translation>nextIndex：领导者接下来要发给此节点的条目</translation>
    </message>
    <message>
        <source>This ring is the election timer. When it runs out, the node starts an election.</source>
        <translation>这个环是选举定时器。定时器到期时，节点发起选举。</translation>
    </message>
    <message>
        <source>A candidate asks for a vote.</source>
        <translation>候选者请求投票。</translation>
    </message>
    <message>
        <source>A node asks whether it would get a vote.</source>
        <translation>节点询问自己能否得到选票。</translation>
    </message>
    <message>
        <source>The sender grants its vote.</source>
        <translation>发送方同意投票。</translation>
    </message>
    <message>
        <source>The sender would grant its vote.</source>
        <translation>发送方表示会同意投票。</translation>
    </message>
    <message>
        <source>The sender denies its vote.</source>
        <translation>发送方拒绝投票。</translation>
    </message>
    <message>
        <source>The sender would deny its vote.</source>
        <translation>发送方表示会拒绝投票。</translation>
    </message>
    <message>
        <source>A leader sends entries for the receiver&apos;s log.</source>
        <translation>领导者发送要写入接收方日志的条目。</translation>
    </message>
    <message>
        <source>A leader shows that it is still there.</source>
        <translation>领导者表明自己仍在运行。</translation>
    </message>
    <message>
        <source>The sender&apos;s log matches the leader&apos;s up to an index.</source>
        <translation>发送方的日志到某个索引为止与领导者一致。</translation>
    </message>
    <message>
        <source>The sender&apos;s log does not match, or its term is higher.</source>
        <translation>发送方的日志不匹配，或者它的任期更高。</translation>
    </message>
    <message>
        <source>A leader sends a part of its snapshot.</source>
        <translation>领导者发送快照的一部分。</translation>
    </message>
    <message>
        <source>The sender asks for the next part of a snapshot.</source>
        <translation>发送方请求快照的下一部分。</translation>
    </message>
    <message>
        <source>A leader tells its successor to start an election.</source>
        <translation>领导者通知继任者发起选举。</translation>
    </message>
    <message>
        <source>A node forwards a client&apos;s request to the leader.</source>
        <translation>节点把客户端的请求转发给领导者。</translation>
    </message>
    <message>
        <source>The reply to a forwarded request.</source>
        <translation>对转发请求的响应。</translation>
    </message>
    <message>
        <source>majority only for bridge %1</source>
        <comment>a node</comment>
        <translation>只有桥接节点 %1 能联系多数派</translation>
    </message>
    <message>
        <source>each node reaches %1 of %2</source>
        <translation>每个节点能联系 %2 个中的 %1 个</translation>
    </message>
    <message>
        <source>each node reaches at least %1 of %2</source>
        <translation>每个节点至少能联系 %2 个中的 %1 个</translation>
    </message>
    <message>
        <source>majority, %1, bridge %2</source>
        <comment>3 of 5, a node</comment>
        <translation>多数派，%1，桥接节点 %2</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>%1 (local)</source>
        <comment>the result of a read</comment>
        <translation>%1（本地）</translation>
    </message>
    <message>
        <source>no such key</source>
        <translation>键不存在</translation>
    </message>
    <message>
        <source>Earlier, at %1: %2</source>
        <comment>a time, what happened</comment>
        <translation>此前（%1）：%2</translation>
    </message>
    <message>
        <source>Elections are by hand. Click this node&apos;s ring to start its election.</source>
        <translation>当前为手动选举。点击这个节点的环，让它发起选举。</translation>
    </message>
    <message>
        <source>Rules off: %1, and %2 more</source>
        <translation>已关闭规则：%1，另有 %2 条</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>old %1/%2, new %3/%4</source>
        <comment>votes of the old and of the new voters</comment>
        <translation>旧 %1/%2，新 %3/%4</translation>
    </message>
    <message>
        <source>denied %1</source>
        <comment>a candidate</comment>
        <translation>拒绝 %1</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>投给了 %1</translation>
    </message>
    <message>
        <source>would vote for %1</source>
        <translation>会投给 %1</translation>
    </message>
    <message>
        <source>receiving snapshot: %1%</source>
        <translation>正在接收快照：%1%</translation>
    </message>
    <message>
        <source>receiving snapshot</source>
        <translation>正在接收快照</translation>
    </message>
    <message>
        <source>old voter</source>
        <translation>旧投票成员</translation>
    </message>
    <message>
        <source>new voter</source>
        <translation>新投票成员</translation>
    </message>
    <message>
        <source>old and new voter</source>
        <translation>新旧投票成员</translation>
    </message>
    <message>
        <source>Property violated at index %1: %2</source>
        <translation>索引 %1 处违反性质：%2</translation>
    </message>
    <message>
        <source>(%1): has %2, needs %3</source>
        <comment>voters, their acknowledgments, a majority</comment>
        <translation>（%1）：已有 %2，需要 %3</translation>
    </message>
    <message>
        <source>(%1): needs %2</source>
        <comment>voters, a majority</comment>
        <translation>（%1）：需要 %2</translation>
    </message>
    <message>
        <source>Joint consensus on entry %1</source>
        <translation>条目 %1 的联合共识</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>联合共识</translation>
    </message>
    <message>
        <source>Old %1</source>
        <comment>voters and their count</comment>
        <translation>旧%1</translation>
    </message>
    <message>
        <source>New %1</source>
        <comment>voters and their count</comment>
        <translation>新%1</translation>
    </message>
    <message>
        <source>no node can win an election</source>
        <translation>没有节点能赢得选举</translation>
    </message>
    <message>
        <source>carries entry %1</source>
        <translation>携带条目 %1</translation>
    </message>
    <message>
        <source>carries entries %1 to %2</source>
        <translation>携带条目 %1 至 %2</translation>
    </message>
    <message>
        <source>expects term %1 at index %2</source>
        <translation>要求索引 %2 处的任期为 %1</translation>
    </message>
    <message>
        <source>the leader&apos;s commit index is %1</source>
        <translation>领导者的提交索引为 %1</translation>
    </message>
    <message>
        <source>for term %1</source>
        <translation>竞选任期 %1</translation>
    </message>
    <message>
        <source>the sender&apos;s log is empty</source>
        <translation>发送方的日志为空</translation>
    </message>
    <message>
        <source>the sender&apos;s last entry has
index %1 and term %2</source>
        <translation>发送方最后一个条目的
索引为 %1，任期为 %2</translation>
    </message>
    <message>
        <source>the logs match up to index %1</source>
        <translation>日志匹配到索引 %1</translation>
    </message>
    <message>
        <source>no match at index %1</source>
        <translation>在索引 %1 处不匹配</translation>
    </message>
    <message>
        <source>(one vote per term)</source>
        <translation>（每个任期一票）</translation>
    </message>
    <message>
        <source>(%1&apos;s log is behind)</source>
        <translation>（%1 的日志落后）</translation>
    </message>
    <message>
        <source>(%1&apos;s term is old)</source>
        <translation>（%1 的任期过旧）</translation>
    </message>
    <message>
        <source>(there is a leader)</source>
        <translation>（已有领导者）</translation>
    </message>
</context>
<context>
    <name>ui::ClusterView</name>
    <message>
        <source>Cluster picture</source>
        <translation>集群图</translation>
    </message>
    <message>
        <source>Deliver this packet now</source>
        <translation>立即投递此数据包</translation>
    </message>
    <message>
        <source>Drop this packet</source>
        <translation>丢弃此数据包</translation>
    </message>
    <message>
        <source>Duplicate this packet</source>
        <translation>重复此数据包</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>Release %1 → %2</source>
        <translation>放行 %1 → %2</translation>
    </message>
    <message>
        <source>Hold %1 → %2</source>
        <translation>暂扣 %1 → %2</translation>
    </message>
    <message>
        <source>%1, %2 in term %3</source>
        <translation>%1，任期 %3 的%2</translation>
    </message>
    <message>
        <source>It follows %1.</source>
        <translation>它跟随 %1。</translation>
    </message>
    <message>
        <source>It voted for %1 in this term.</source>
        <translation>它在本任期投票给了 %1。</translation>
    </message>
    <message>
        <source>It has not voted in this term.</source>
        <translation>它在本任期尚未投票。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 on %3: %4
%5</source>
        <translation>%3 上任期 %2 的条目 %1：%4
%5</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Arrives in %1.</source>
        <translation>%1 后到达。</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>已丢失：%1。</translation>
    </message>
    <message>
        <source>Arrived.</source>
        <translation>已到达。</translation>
    </message>
    <message>
        <source>%1 → %2: drag from %1 to %2 to cut this direction.</source>
        <translation>%1 → %2：从 %1 拖动到 %2 可切断此方向。</translation>
    </message>
    <message>
        <source>Release this packet</source>
        <translation>放行此数据包</translation>
    </message>
    <message>
        <source>Hold this packet</source>
        <translation>暂扣此数据包</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>an action, its keys</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>询问原因</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>显示整个集群</translation>
    </message>
    <message>
        <source>%1 arrived</source>
        <translation>%1 个已到达</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1 个丢失</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>kind of message, what became of them</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Resend this packet</source>
        <translation>重发此数据包</translation>
    </message>
    <message>
        <source>Swap with the next packet</source>
        <translation>与下一个数据包交换</translation>
    </message>
    <message>
        <source>Restore %1 → %2</source>
        <translation>恢复 %1 → %2</translation>
    </message>
    <message>
        <source>All nodes are on one side of this line. To partition the cluster, draw it between nodes.</source>
        <translation>所有节点都在线的同一侧。要分区，请把线画在节点之间。</translation>
    </message>
    <message>
        <source>To cut a link, drag onto another node. To draw a partition, start on empty space.</source>
        <translation>要切断链路，请拖到另一个节点上。要画分区线，请从空白处开始。</translation>
    </message>
    <message>
        <source>%1 is the leader of an old term. Drag the crown of %2, the leader of term %3.</source>
        <translation>%1 是旧任期的领导者。请拖动任期 %3 的领导者 %2 的王冠。</translation>
    </message>
    <message>
        <source>Shows the nodes and their messages. The arrow keys select a node, and the Menu key lists its actions.</source>
        <translation>显示节点及其消息。方向键选择节点，菜单键列出其操作。</translation>
    </message>
    <message>
        <source>Fit · %1%</source>
        <translation>适应 · %1%</translation>
    </message>
    <message>
        <source>Move %1 with the arrow keys. Return confirms, Escape cancels.</source>
        <translation>用方向键移动 %1。回车键确认，Esc 取消。</translation>
    </message>
    <message>
        <source>No cluster is open.</source>
        <translation>没有打开的集群。</translation>
    </message>
    <message>
        <source>%1 is down. Its disk holds term %2 and the log up to index %3.</source>
        <translation>%1 已宕机。其磁盘保存着任期 %2 和截至索引 %3 的日志。</translation>
    </message>
    <message>
        <source>It is not a member of the cluster.</source>
        <translation>它不是集群成员。</translation>
    </message>
    <message>
        <source>A learner receives the log but does not vote.</source>
        <translation>学习者接收日志，但不投票。</translation>
    </message>
    <message>
        <source>To transfer leadership, drag the crown onto another node.</source>
        <translation>要转移领导权，请把王冠拖到另一个节点上。</translation>
    </message>
    <message>
        <source>To transfer leadership, drag the crown onto another node, or select that node and press %1.</source>
        <translation>要转移领导权，请把王冠拖到另一个节点上，或选中该节点后按 %1。</translation>
    </message>
    <message>
        <source>It is receiving a snapshot from %1: %2 of %3.</source>
        <translation>它正在接收 %1 的快照：%2 / %3。</translation>
    </message>
    <message>
        <source>Differs from the cluster: %1.</source>
        <translation>与集群设置不同：%1。</translation>
    </message>
    <message>
        <source>It is paused. Packets wait in its inbox.</source>
        <translation>它已暂停。数据包在其收件箱中等待。</translation>
    </message>
    <message>
        <source>Last index %1, durable up to %2, commit index %3.</source>
        <translation>最后索引 %1，已持久化到 %2，提交索引 %3。</translation>
    </message>
    <message>
        <source>Its election timer expires in %1.</source>
        <translation>其选举定时器将在 %1 后超时。</translation>
    </message>
    <message>
        <source>Held on this link.</source>
        <translation>暂扣在此链路上。</translation>
    </message>
    <message>
        <source>Waiting in the inbox of a paused node.</source>
        <translation>正在已暂停节点的收件箱中等待。</translation>
    </message>
    <message>
        <source>Fault: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>%1 → %2 is blocked: all packets in this direction are dropped.</source>
        <translation>%1 → %2 已阻断：此方向的数据包全部丢弃。</translation>
    </message>
    <message>
        <source>%1 → %2 is held: packets wait until you release them.</source>
        <translation>%1 → %2 已暂扣：数据包等待你放行。</translation>
    </message>
    <message>
        <source>%1 in flight</source>
        <translation>%1 个在途</translation>
    </message>
    <message>
        <source>Counted over the last %1 of cluster time.</source>
        <translation>统计范围为最近 %1 的集群时间。</translation>
    </message>
    <message>
        <source>It is transferring leadership to %1 and accepts no new entries in the meantime.</source>
        <translation>它正在将领导权转移给 %1，期间不接受新条目。</translation>
    </message>
    <message>
        <source>It lost its disk and cannot vote until a leader readmits it.</source>
        <translation>它丢失了磁盘，在领导者重新接纳之前不能投票。</translation>
    </message>
    <message>
        <source>%1 is down. What its disk holds is unknown.</source>
        <translation>%1 已宕机。其磁盘内容未知。</translation>
    </message>
    <message>
        <source>%1 has not revealed its term yet.</source>
        <translation>尚未观察到 %1 的任期。</translation>
    </message>
    <message>
        <source>Last known index %1, last known commit index %2.</source>
        <translation>最后已知索引 %1，最后已知提交索引 %2。</translation>
    </message>
    <message>
        <source>Its timers are unknown.</source>
        <translation>其定时器未知。</translation>
    </message>
    <message>
        <source>Its side of the partition: %1 (%2).</source>
        <translation>它所在的分区一侧：%1（%2）。</translation>
    </message>
    <message>
        <source>%1 has not answered.</source>
        <translation>%1 尚未答复。</translation>
    </message>
    <message>
        <source>%1 said yes.</source>
        <translation>%1 已同意。</translation>
    </message>
    <message>
        <source>%1 said no.</source>
        <translation>%1 已拒绝。</translation>
    </message>
    <message>
        <source>%1 said yes, but its reply has not arrived.</source>
        <translation>%1 已同意，但响应尚未到达。</translation>
    </message>
    <message>
        <source>%1 said no, but its reply has not arrived.</source>
        <translation>%1 已拒绝，但响应尚未到达。</translation>
    </message>
    <message>
        <source>Your program is starting…</source>
        <translation>你的程序正在启动…</translation>
    </message>
    <message>
        <source>A snapshot covers the entries from index %1 to %2.</source>
        <translation>快照涵盖索引 %1 到 %2 的条目。</translation>
    </message>
    <message>
        <source>The entries from index %1 to %2 have no room here. Logs shows them.</source>
        <translation>这里放不下索引 %1 到 %2 的条目，可在“日志”中查看。</translation>
    </message>
</context>
<context>
    <name>ui::CommandPalette</name>
    <message>
        <source>Find an action</source>
        <translation>查找操作</translation>
    </message>
    <message>
        <source>No matching action. Try another word.</source>
        <translation>没有匹配的操作。请换个词试试。</translation>
    </message>
    <message>
        <source>No exact match. Press Down to select a suggestion.</source>
        <translation>没有完全匹配的操作。按下方向键选择建议。</translation>
    </message>
    <message>
        <source>Press Return to choose a node.</source>
        <translation>按回车键选择节点。</translation>
    </message>
    <message>
        <source>Press Return to enter a value.</source>
        <translation>按回车键输入值。</translation>
    </message>
    <message>
        <source>Unavailable: %1</source>
        <translation>不可用：%1</translation>
    </message>
    <message>
        <source>Action and arguments</source>
        <translation>操作和参数</translation>
    </message>
    <message>
        <source>Type an action, such as “kill s2” or “delay 100ms”</source>
        <translation>输入操作，如“kill s2”或“delay 100ms”</translation>
    </message>
    <message>
        <source>Matching actions</source>
        <translation>匹配的操作</translation>
    </message>
</context>
<context>
    <name>ui::CurvesChart</name>
    <message>
        <source>Up and Down select a curve. Left and Right select a point on it.</source>
        <translation>上下方向键选择曲线，左右方向键选择曲线上的点。</translation>
    </message>
</context>
<context>
    <name>ui::DatacentresDialog</name>
    <message>
        <source>Data center %1</source>
        <translation>数据中心 %1</translation>
    </message>
    <message>
        <source>Name of data center %1</source>
        <translation>数据中心 %1 的名称</translation>
    </message>
    <message>
        <source>%1 in data center %2</source>
        <translation>%1 位于数据中心 %2</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>重置</translation>
    </message>
    <message>
        <source>Groups the nodes automatically: by their side of a partition, or else into three data centers.</source>
        <translation>自动将节点分组：有分区时按分区，否则分到三个数据中心。</translation>
    </message>
    <message>
        <source>Data centers</source>
        <translation>数据中心</translation>
    </message>
</context>
<context>
    <name>ui::DiagnosisText</name>
    <message>
        <source>This run reveals enough to judge %1 of %2 properties: %3.</source>
        <translation>这次运行的信息足以判定 %2 项性质中的 %1 项：%3。</translation>
    </message>
    <message>
        <source>voted for two candidates in term %1. Figure 2, RequestVote rule 2: grant a vote only if votedFor is null or this candidate</source>
        <translation>在任期 %1 投票给了两个候选者。图 2，RequestVote 规则 2：仅当 votedFor 为空或为该候选者时才投票</translation>
    </message>
    <message>
        <source>voted twice in term %1: as a candidate for itself, and then for another node. Figure 2, RequestVote rule 2: grant a vote only if votedFor is null or this candidate</source>
        <translation>在任期 %1 投了两次票：先作为候选者投给自己，又投给其他节点。图 2，RequestVote 规则 2：仅当 votedFor 为空或为该候选者时才投票</translation>
    </message>
    <message>
        <source>voted for a stale log in term %1: it had entry %2 (term %3), which the candidate lacks. Figure 2, RequestVote rule 2: the candidate&apos;s log must be at least as up to date</source>
        <translation>在任期 %1 投票给了日志落后的候选者：自己有条目 %2（任期 %3），而候选者没有。图 2，RequestVote 规则 2：候选者的日志必须至少与自己的一样新</translation>
    </message>
    <message>
        <source>acted as leader of term %1 without a majority (votes: at most %2, needed: %3). Figure 2, Candidates: become leader only with votes from a majority</source>
        <translation>未获多数票就充当任期 %1 的领导者（至多 %2 票，需要 %3 票）。图 2，候选者：获得多数派的选票才能成为领导者</translation>
    </message>
    <message>
        <source>accepted a request of term %1 after it had seen term %2. Figure 2, All Servers and rule 1 of both requests: adopt a higher term, and reject a lower one</source>
        <translation>在见到任期 %2 后仍接受了任期 %1 的请求。图 2，所有服务器及两种请求的规则 1：采用更高的任期，拒绝更低的任期</translation>
    </message>
    <message>
        <source>ignored a higher term: it replied with term %1 after it had seen term %2. Figure 2, All Servers: adopt a higher term and become a follower</source>
        <translation>忽略了更高的任期：见到任期 %2 后仍以任期 %1 响应。图 2，所有服务器：采用更高的任期并成为跟随者</translation>
    </message>
    <message>
        <source>ignored a higher term: it kept leading term %1 although replies kept reporting term %2 or later. Figure 2, All Servers: adopt a higher term and become a follower</source>
        <translation>忽略了更高的任期：响应一再报告任期 %2 或更高，却仍担任任期 %1 的领导者。图 2，所有服务器：采用更高的任期并成为跟随者</translation>
    </message>
    <message>
        <source>committed entry %1 in term %2 without a majority (confirmed replicas: %3, needed: %4). Figure 2, Leaders: commit N only if a majority has matchIndex ≥ N</source>
        <translation>未获多数派确认就在任期 %2 提交了条目 %1（已确认副本：%3，需要：%4）。图 2，领导者：仅当多数派的 matchIndex ≥ N 时才提交 N</translation>
    </message>
    <message>
        <source>committed entry %1 in term %2 by counting replicas, but the entry is from an earlier term. Figure 2, Leaders: commit N only if log[N].term is the current term</source>
        <translation>在任期 %2 凭副本数提交了条目 %1，但该条目来自更早的任期。图 2，领导者：仅当 log[N].term 为当前任期时才提交 N</translation>
    </message>
    <message>
        <source>event %1 at %2</source>
        <translation>%2 时的事件 %1</translation>
    </message>
    <message>
        <source>accepted a request despite a mismatch: it never had entry %1 of term %2. Figure 2, AppendEntries rule 2: reject unless the entry at prevLogIndex has prevLogTerm</source>
        <translation>在日志不匹配时接受了请求：它从未有过任期 %2 的条目 %1。图 2，AppendEntries 规则 2：若 prevLogIndex 处条目的任期不是 prevLogTerm，则拒绝</translation>
    </message>
    <message>
        <source>lost its term in a restart: it had reached term %1, and then acted as if its term were lower. Figure 2, State: persist currentTerm before replying, and restore it</source>
        <translation>重启时丢失了任期：它已到达任期 %1，之后却表现得像处于更低的任期。图 2，状态：响应前持久化 currentTerm，并在重启后恢复</translation>
    </message>
    <message>
        <source>lost its vote or its term in a restart, and voted again in term %1. Figure 2, State: persist currentTerm and votedFor before replying, and restore them</source>
        <translation>重启时丢失了投票或任期，在任期 %1 再次投票。图 2，状态：响应前持久化 currentTerm 和 votedFor，并在重启后恢复</translation>
    </message>
    <message>
        <source>acknowledged entry %1 (term %2), accepted a request that ends earlier, and then acted as if it lacked the entry. Figure 2, AppendEntries rule 3: delete entries only if they conflict</source>
        <translation>确认了条目 %1（任期 %2），又接受了一个在该条目之前就结束的请求，随后表现得像没有该条目。图 2，AppendEntries 规则 3：仅在冲突时删除条目</translation>
    </message>
    <message>
        <source>sent a second command for index %1 and term %2. Log Matching: an index and a term name one entry. Copy the entries while you hold the lock, and check that they begin right after prevLogIndex</source>
        <translation>为索引 %1、任期 %2 发送了另一条不同的命令。日志匹配：索引和任期唯一确定一个条目。请在持锁期间复制条目，并检查它们是否紧接在 prevLogIndex 之后</translation>
    </message>
    <message>
        <source>applied a different command at index %1 than was applied there before. State Machine Safety: all nodes apply the same command at an index</source>
        <translation>在索引 %1 应用的命令与此前在该索引应用的不同。状态机安全性：所有节点在同一索引应用相同的命令</translation>
    </message>
    <message>
        <source>applied index %1 right after index %2. Figure 2, All Servers: increment lastApplied, and apply log[lastApplied]</source>
        <translation>在索引 %2 之后紧接着应用了索引 %1。图 2，所有服务器：将 lastApplied 加一，再应用 log[lastApplied]</translation>
    </message>
    <message>
        <source>leads term %1 without the committed entry %2 (term %3). Leader Completeness: the votes and the logs of a majority must keep such a node from being elected</source>
        <translation>担任任期 %1 的领导者，却缺少已提交的条目 %2（任期 %3）。领导者完整性：多数节点的投票和日志必须阻止这样的节点当选</translation>
    </message>
    <message>
        <source>acknowledged entry %1 (term %2), and after a restart acted as if it lacked it. Figure 2, State: entries survive a restart, and keep their indexes</source>
        <translation>确认了条目 %1（任期 %2），重启后却表现得像没有该条目。图 2，状态：条目在重启后必须保留，且索引不变</translation>
    </message>
    <message>
        <source>a node is elected at most once per term</source>
        <translation>一个节点在每个任期最多当选一次</translation>
    </message>
    <message>
        <source>a vote is on disk before the reply is sent</source>
        <translation>投票先写入磁盘，再发送响应</translation>
    </message>
    <message>
        <source>a candidate&apos;s term and vote are on disk before it requests votes</source>
        <translation>候选者先将任期和投票写入磁盘，再请求投票</translation>
    </message>
    <message>
        <source>a node writes its vote to disk</source>
        <translation>节点将自己的投票写入磁盘</translation>
    </message>
    <message>
        <source>a durable vote survives a restart</source>
        <translation>已持久化的投票在重启后仍然保留</translation>
    </message>
    <message>
        <source>a candidate reports the true end of its log</source>
        <translation>候选者如实报告其日志的末尾</translation>
    </message>
    <message>
        <source>a node votes only for a candidate that has asked</source>
        <translation>节点只投票给请求过投票的候选者</translation>
    </message>
    <message>
        <source>a leader needs durable votes from a majority in its own term</source>
        <translation>领导者需要在本任期获得多数派已持久化的投票</translation>
    </message>
    <message>
        <source>a node acts only in its current term</source>
        <translation>节点只在其当前任期内行动</translation>
    </message>
    <message>
        <source>a leader appends only entries of its own term</source>
        <translation>领导者只追加本任期的条目</translation>
    </message>
    <message>
        <source>no entry has a higher term than the node that stores it</source>
        <translation>条目的任期不高于存储它的节点的任期</translation>
    </message>
    <message>
        <source>terms never decrease along a log</source>
        <translation>日志中的任期从不递减</translation>
    </message>
    <message>
        <source>a follower acknowledges only what is on its disk</source>
        <translation>跟随者只确认已写入其磁盘的内容</translation>
    </message>
    <message>
        <source>a node never deletes a committed entry</source>
        <translation>节点从不删除已提交的条目</translation>
    </message>
    <message>
        <source>durable entries survive a restart</source>
        <translation>已持久化的条目在重启后仍然保留</translation>
    </message>
    <message>
        <source>the commit index stays within the log</source>
        <translation>提交索引不超出日志范围</translation>
    </message>
    <message>
        <source>a commit continues from the previous commit index</source>
        <translation>每次提交都从上一个提交索引继续</translation>
    </message>
    <message>
        <source>matchIndex stays within the leader&apos;s log</source>
        <translation>matchIndex 不超出领导者的日志范围</translation>
    </message>
    <message>
        <source>a node applies only committed entries</source>
        <translation>节点只应用已提交的条目</translation>
    </message>
    <message>
        <source>all state machines have the same state at the same index</source>
        <translation>所有状态机在同一索引处的状态相同</translation>
    </message>
    <message>
        <source>nodes that lead or commit agree on the log up to each acknowledged write</source>
        <translation>担任领导者或执行提交的节点，在每个已确认的写入及其之前的日志都一致</translation>
    </message>
    <message>
        <source>a reply to a client rests only on committed entries</source>
        <translation>给客户端的响应只依据已提交的条目</translation>
    </message>
    <message>
        <source>a write is committed at the index that its reply names</source>
        <translation>写入提交在其响应所指明的索引处</translation>
    </message>
    <message>
        <source>a reply carries the result of the committed command</source>
        <translation>响应携带已提交命令的结果</translation>
    </message>
    <message>
        <source>a rejected request never takes effect</source>
        <translation>被拒绝的请求从不生效</translation>
    </message>
    <message>
        <source>a read sees every entry committed before it</source>
        <translation>读取能看到在它之前提交的所有条目</translation>
    </message>
    <message>
        <source>only one node holds a lease at a time</source>
        <translation>同一时刻只有一个节点持有租约</translation>
    </message>
    <message>
        <source>a node discards entries only after their snapshot is on disk</source>
        <translation>节点只在快照写入磁盘后才丢弃相应条目</translation>
    </message>
    <message>
        <source>a snapshot replaces only entries that are committed and applied</source>
        <translation>快照只取代已提交且已应用的条目</translation>
    </message>
    <message>
        <source>a node installs only a snapshot that is ahead of its commit index</source>
        <translation>节点只安装超过其提交索引的快照</translation>
    </message>
    <message>
        <source>a durable snapshot survives a restart</source>
        <translation>已持久化的快照在重启后仍然保留</translation>
    </message>
    <message>
        <source>the majorities of consecutive configurations overlap</source>
        <translation>相邻配置的多数派必有交集</translation>
    </message>
    <message>
        <source>a membership change waits until the previous one is committed</source>
        <translation>成员变更须等待上一次变更提交</translation>
    </message>
    <message>
        <source>a leader commits an entry of its term before it changes the membership</source>
        <translation>领导者先提交本任期的条目，再变更成员</translation>
    </message>
    <message>
        <source>a configuration entry can be read</source>
        <translation>配置条目可以解析</translation>
    </message>
    <message>
        <source>a candidate counts its own vote only if that vote is on its disk</source>
        <translation>候选者只在自己的投票已写入磁盘时才计入该票</translation>
    </message>
</context>
<context>
    <name>ui::DiagramLegend</name>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Starts election</source>
        <translation>发起选举</translation>
    </message>
    <message>
        <source>Grants vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>Denies vote</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>Reply, + or −</source>
        <translation>回复，+ 或 −</translation>
    </message>
    <message>
        <source>Wins election</source>
        <translation>当选</translation>
    </message>
    <message>
        <source>Steps down</source>
        <translation>退位</translation>
    </message>
    <message>
        <source>Client&apos;s request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>Appends</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>On disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>Commits</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Reply to client</source>
        <translation>回复客户端</translation>
    </message>
    <message>
        <source>Deletes entries</source>
        <translation>删除条目</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Crash or loss</source>
        <translation>崩溃或丢包</translation>
    </message>
</context>
<context>
    <name>ui::EventList</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>%1  %2  %3</source>
        <comment>time, who, what</comment>
        <translation>%1  %2  %3</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>复制为文本</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>who, when</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>询问原因</translation>
    </message>
    <message>
        <source>(%1×) %2</source>
        <comment>how often, what happened</comment>
        <translation>（%1×）%2</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>No events yet. Use the filters above to show more.</source>
        <translation>还没有事件。可用上方的筛选器显示更多。</translation>
    </message>
    <message>
        <source>No events up to the playhead match your search.</source>
        <translation>播放位置之前没有符合搜索条件的事件。</translation>
    </message>
    <message>
        <source>Go to this event</source>
        <translation>前往此事件</translation>
    </message>
    <message>
        <source>Unfold repeats</source>
        <translation>展开重复事件</translation>
    </message>
    <message>
        <source>Fold repeats</source>
        <translation>折叠重复事件</translation>
    </message>
    <message>
        <source>Similar events are folded into this row. Right-click to unfold them.</source>
        <translation>类似事件已折叠到此行。右键点击可展开。</translation>
    </message>
    <message>
        <source>Show source line</source>
        <translation>显示原始日志行</translation>
    </message>
</context>
<context>
    <name>ui::EventsView</name>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>细节</translation>
    </message>
    <message>
        <source>Filters</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Search events</source>
        <translation>搜索事件</translation>
    </message>
    <message>
        <source>Choose which kinds of events to show</source>
        <translation>选择要显示的事件类型</translation>
    </message>
</context>
<context>
    <name>ui::FaultForm</name>
    <message>
        <source>all nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>the minority</source>
        <translation>少数派</translation>
    </message>
    <message>
        <source>the majority</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Kind of fault</source>
        <translation>故障类型</translation>
    </message>
    <message>
        <source>a random node</source>
        <translation>随机一个节点</translation>
    </message>
    <message>
        <source>two random nodes</source>
        <translation>随机两个节点</translation>
    </message>
    <message>
        <source>Ends after</source>
        <translation>持续时间</translation>
    </message>
    <message>
        <source>never</source>
        <translation>不自动结束</translation>
    </message>
    <message>
        <source>the first follower</source>
        <translation>第一个跟随者</translation>
    </message>
    <message>
        <source>the second follower</source>
        <translation>第二个跟随者</translation>
    </message>
    <message>
        <source>a candidate</source>
        <translation>一个候选者</translation>
    </message>
    <message>
        <source>%</source>
        <translation>%</translation>
    </message>
    <message>
        <source>Repeats every</source>
        <translation>重复间隔</translation>
    </message>
    <message>
        <source>Rounds</source>
        <translation>轮数</translation>
    </message>
    <message>
        <source>until healed</source>
        <translation>直到恢复</translation>
    </message>
    <message>
        <source>Inject</source>
        <translation>注入</translation>
    </message>
</context>
<context>
    <name>ui::FaultsPanel</name>
    <message>
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>NETWORK</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>LINKS  from ↓ to →</source>
        <translation>链路  从 ↓ 到 →</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>INJECT A FAULT</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight</source>
        <translation>数据包：发送 %1 + 重复 %2 = 送达 %3 + 丢失 %4 + 在途 %5</translation>
    </message>
</context>
<context>
    <name>ui::Headline</name>
    <message>
        <source>No cluster yet.</source>
        <translation>还没有集群。</translation>
    </message>
    <message>
        <source>%1 %2.</source>
        <comment>who, what happened</comment>
        <translation>%1 %2。</translation>
    </message>
    <message>
        <source>A leader that is not among the new voters steps down when this entry is committed.</source>
        <translation>不在新投票成员之中的领导者，在此条目提交时退位。</translation>
    </message>
    <message>
        <source>Press Space to play the recording, or drag along the timeline.</source>
        <translation>按空格键播放运行记录，或在时间线上拖动。</translation>
    </message>
    <message>
        <source>A node has one vote per term: first come, first served.</source>
        <translation>节点每个任期只有一票，先到先得。</translation>
    </message>
    <message>
        <source>A node has one vote per term: first come, first served. It saves the vote to disk before it replies.</source>
        <translation>节点每个任期只有一票，先到先得。它先将投票写入磁盘，再响应。</translation>
    </message>
    <message>
        <source>The command may have been executed, or may be executed later. Retrying is safe: within a session, it takes effect once.</source>
        <translation>命令可能已执行，也可能稍后执行。重试是安全的：在会话中它只生效一次。</translation>
    </message>
    <message>
        <source>The command may have been executed, or may be executed later. Retrying could execute it twice.</source>
        <translation>命令可能已执行，也可能稍后执行。重试可能使其执行两次。</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2.</source>
        <translation>%1 是任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>All nodes start as followers. The first one to time out starts an election.</source>
        <translation>所有节点最初都是跟随者。最先超时的节点发起选举。</translation>
    </message>
    <message>
        <source>There is no leader. The highest term is %1.</source>
        <translation>没有领导者。最高任期为 %1。</translation>
    </message>
    <message>
        <source>Press A to append an entry, L to kill the leader, or Space to pause.</source>
        <translation>按 A 追加条目，按 L 终止领导者，按空格键暂停。</translation>
    </message>
    <message>
        <source>Press A to append an entry, or Space to pause.</source>
        <translation>按 A 追加条目，按空格键暂停。</translation>
    </message>
    <message>
        <source>Property violated after one of Raft&apos;s assumptions was broken: %1</source>
        <translation>Raft 的假设被打破后，有性质被违反：%1</translation>
    </message>
    <message>
        <source>Property violated: %1</source>
        <translation>违反性质：%1</translation>
    </message>
    <message>
        <source>%1 is no longer the leader. There is no leader now.</source>
        <translation>%1 不再是领导者。当前没有领导者。</translation>
    </message>
    <message>
        <source>With ReadIndex, a majority first confirms the leader. This prevents stale reads without writing to the log.</source>
        <translation>使用 ReadIndex 时，先由多数派确认领导者，无需写日志即可避免过期读。</translation>
    </message>
    <message>
        <source>While it holds a lease, the leader replies without contacting other nodes. This is safe only if clock drift is bounded.</source>
        <translation>领导者持有租约时，无需联系其他节点即可响应。只有时钟漂移有界时才安全。</translation>
    </message>
    <message>
        <source>The node replied from its own state machine without contacting other nodes, so the result may be stale.</source>
        <translation>节点未联系其他节点，直接根据自己的状态机响应，结果可能已过期。</translation>
    </message>
    <message>
        <source>Only the leader accepts new entries, and its heartbeats prevent new elections.</source>
        <translation>只有领导者接受新条目，它的心跳会阻止新的选举。</translation>
    </message>
    <message>
        <source>Only the leader accepts new entries, and its heartbeats prevent new elections. Its first entry is a no-op, which lets it commit entries from earlier terms.</source>
        <translation>只有领导者接受新条目，它的心跳会阻止新的选举。它先追加一个空操作条目，借此提交先前任期的条目。</translation>
    </message>
    <message>
        <source>A pre-vote is not a promise. The node keeps its term and can still vote for another candidate.</source>
        <translation>预投票不是承诺。节点的任期不变，仍可投票给其他候选者。</translation>
    </message>
    <message>
        <source>Without this rule: %1</source>
        <translation>若没有此规则：%1</translation>
    </message>
    <message>
        <source>Raft removes only uncommitted entries. That may not hold here, because a rule is off or a property was violated.</source>
        <translation>Raft 只删除未提交的条目。但由于有规则被关闭或性质被违反，此处未必如此。</translation>
    </message>
    <message>
        <source>These entries were never committed, so no client was told that they were accepted. The current leader overwrites them.</source>
        <translation>这些条目从未提交，因此没有客户端收到过“已接受”的响应。当前领导者会覆盖它们。</translation>
    </message>
    <message>
        <source>Only what has reached its disk survives. A persistence rule is off, so it may lose votes or entries that it has acknowledged.</source>
        <translation>只有已落盘的内容能保留。有持久化规则被关闭，它可能丢失已确认的投票或条目。</translation>
    </message>
    <message>
        <source>Its term, vote and log are on disk and survive a restart. Its role and timers do not.</source>
        <translation>其任期、投票和日志保存在磁盘上，重启后仍在；角色和定时器则不会保留。</translation>
    </message>
    <message>
        <source>A node never restarts as leader. It waits to hear from one, and then catches up.</source>
        <translation>节点绝不会以领导者身份重启。它会等待领导者的消息，然后追赶日志。</translation>
    </message>
    <message>
        <source>Here, a client can contact any node, which forwards the request to the leader if needed. In the paper, the node redirects the client instead.</source>
        <translation>在这里，客户端可联系任意节点，由节点按需将请求转发给领导者。论文中则是让客户端重定向。</translation>
    </message>
    <message>
        <source>The result may be stale, because the rule “%1” is off.</source>
        <translation>规则“%1”已关闭，结果可能已过期。</translation>
    </message>
    <message>
        <source>The client gets its reply only after the entry is committed and applied.</source>
        <translation>条目提交并应用之后，客户端才会收到响应。</translation>
    </message>
    <message>
        <source>This attempt had no effect, so the client can try again.</source>
        <translation>这次尝试没有生效，客户端可以重试。</translation>
    </message>
    <message>
        <source>Only a group with a majority of the voters can elect a leader and commit.</source>
        <translation>只有包含过半投票成员的一组才能选出领导者并提交。</translation>
    </message>
    <message>
        <source>Packets in this direction are dropped. The opposite direction is a separate link.</source>
        <translation>此方向的数据包会被丢弃。反方向是另一条链路。</translation>
    </message>
    <message>
        <source>If it is still the leader, it accepts entries again. If it has already sent TimeoutNow, it holds no lease until it hears from the target.</source>
        <translation>若它仍是领导者，就会重新接受条目。若已发出 TimeoutNow，则在收到目标节点的消息前不持有租约。</translation>
    </message>
    <message>
        <source>If a node with an empty log became a voter at once, it could block commits until it had caught up.</source>
        <translation>日志为空的节点若立即成为投票成员，在追上之前可能阻塞提交。</translation>
    </message>
    <message>
        <source>A node uses a configuration as soon as it is in its log. Neither the old nor the new voters can decide alone, so they cannot elect two leaders in one term.</source>
        <translation>配置一进入日志，节点就开始使用。新旧投票成员都无法单独决策，因此不会在同一任期选出两个领导者。</translation>
    </message>
    <message>
        <source>The leader has already compacted the entries that the follower needs, so it sends its snapshot instead, in chunks.</source>
        <translation>跟随者所需的条目已被压缩，因此领导者改为分块发送快照。</translation>
    </message>
    <message>
        <source>This is not a bug: a fault or a command broke one of Raft&apos;s assumptions. The Inspector shows the consequences.</source>
        <translation>这不是缺陷：某个故障或命令打破了 Raft 的假设。后果见检查器。</translation>
    </message>
    <message>
        <source>Raft should make progress while a majority is up and messages arrive in time. The Inspector shows the relevant events.</source>
        <translation>只要多数派在运行且消息及时到达，Raft 就应取得进展。相关事件见检查器。</translation>
    </message>
    <message>
        <source>This must never happen in Raft. The Inspector shows the events that led to it.</source>
        <translation>这在 Raft 中绝不应发生。导致它的事件见检查器。</translation>
    </message>
    <message>
        <source>No leader is known.</source>
        <translation>没有已知的领导者。</translation>
    </message>
    <message>
        <source>Waiting for your program.</source>
        <translation>正在等待你的程序。</translation>
    </message>
    <message>
        <source>Its nodes will appear in the picture.</source>
        <translation>它的节点将显示在图中。</translation>
    </message>
    <message>
        <source>Press Space to pause the recording, or drag along the timeline.</source>
        <translation>按空格键暂停运行记录，或在时间线上拖动。</translation>
    </message>
    <message>
        <source>Press A to append an entry, L to kill the leader, or Space to continue.</source>
        <translation>按 A 追加条目，按 L 终止领导者，按空格键继续。</translation>
    </message>
    <message>
        <source>Press A to append an entry, or Space to continue.</source>
        <translation>按 A 追加条目，按空格键继续。</translation>
    </message>
    <message>
        <source>Start one with %1, or open a recording with %2.</source>
        <translation>按 %1 启动一个集群，或按 %2 打开运行记录。</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>第 %1 步</translation>
    </message>
    <message>
        <source>There is no leader. Click a node&apos;s ring to start its election.</source>
        <translation>当前没有领导者。点击某个节点的环，让它发起选举。</translation>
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
        <translation>客户端历史</translation>
    </message>
    <message>
        <source>No requests yet. Send “set x 3” or “get x”. Each request appears as a bar that ends when the reply arrives.</source>
        <translation>还没有请求。试试发送“set x 3”或“get x”。每个请求显示为一个横条，在响应到达时结束。</translation>
    </message>
    <message>
        <source>– Not linearizable after a fault that Raft does not tolerate: no valid order of the requests explains the replies.</source>
        <translation>– 发生 Raft 无法容忍的故障后，不满足线性一致性：没有任何合法的请求顺序能解释这些响应。</translation>
    </message>
    <message>
        <source>✕ Not linearizable: these replies are impossible if each request takes effect at one instant within its bar.</source>
        <translation>✕ 不满足线性一致性：若每个请求都在其横条内的某一瞬间生效，就不可能得到这些响应。</translation>
    </message>
    <message>
        <source>No replies yet.</source>
        <translation>还没有响应。</translation>
    </message>
    <message>
        <source>? Not checked: an imported log has too little information about requests and replies.</source>
        <translation>? 未检查：导入的日志缺少足够的请求和响应信息。</translation>
    </message>
    <message>
        <source>… Checking this recording.</source>
        <translation>… 正在检查此运行记录。</translation>
    </message>
    <message numerus="yes">
        <source>? Undecided for %n keys: the check would take too long. All other keys are linearizable.</source>
        <translation>
            <numerusform>? 有 %n 个键无法判定：检查耗时过长。其余键均满足线性一致性。</numerusform>
        </translation>
    </message>
    <message>
        <source>✓ Linearizable as far as checked: each request appears to take effect at one instant within its bar.</source>
        <translation>✓ 已检查部分满足线性一致性：每个请求都可视为在其横条内的某一瞬间生效。</translation>
    </message>
    <message>
        <source>✓ Linearizable: each request appears to take effect at one instant within its bar.</source>
        <translation>✓ 满足线性一致性：每个请求都可视为在其横条内的某一瞬间生效。</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, no reply yet.</source>
        <comment>client, serial, request, instant</comment>
        <translation>%1，请求 %2：%3。发送于 %4，尚无响应。</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, outcome unknown: it may have taken effect, or may still do so.</source>
        <comment>client, serial, request, instant</comment>
        <translation>%1，请求 %2：%3。发送于 %4，结果未知：可能已生效，也可能稍后生效。</translation>
    </message>
    <message>
        <source>%1, request %2: %3. Sent at %4, took %5, %6</source>
        <comment>client, serial, request, instant, duration, outcome</comment>
        <translation>%1，请求 %2：%3。发送于 %4，耗时 %5，%6</translation>
    </message>
    <message>
        <source>This run does not record its clients&apos; requests.</source>
        <translation>这次运行未记录客户端请求。</translation>
    </message>
    <message>
        <source>%1 (entry %2)</source>
        <comment>a write, its index</comment>
        <translation>%1（条目 %2）</translation>
    </message>
    <message>
        <source>the write in entry %1</source>
        <translation>条目 %1 中的写入</translation>
    </message>
    <message>
        <source>Stale read: %1 at %2 returned %3 and missed %4. A local read may do that, so this is no violation.</source>
        <comment>request, node, result, write</comment>
        <translation>过期读：%2 上的 %1 返回了 %3，没有读到 %4。本地读允许出现这种情况，因此不算违反安全性。</translation>
    </message>
    <message>
        <source>Stale read: %1 at %2 returned %3 and missed %4.</source>
        <comment>request, node, result, write</comment>
        <translation>过期读：%2 上的 %1 返回了 %3，没有读到 %4。</translation>
    </message>
    <message>
        <source>Apart from local reads, the requests are linearizable as far as checked.</source>
        <translation>除本地读之外，已检查的请求都满足线性一致性。</translation>
    </message>
    <message>
        <source>stale, missed %1</source>
        <comment>a read; a write</comment>
        <translation>过期，未读到 %1</translation>
    </message>
    <message>
        <source>stale</source>
        <comment>a read</comment>
        <translation>过期</translation>
    </message>
</context>
<context>
    <name>ui::InspectorView</name>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>复制为文本</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>询问原因</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a thing, what it is</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>what, its value</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <comment>a heading, the first line below it</comment>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>Click a node, message, entry or event to inspect it.</source>
        <translation>点击节点、消息、条目或事件以查看详情。</translation>
    </message>
    <message>
        <source>END OF STANDARD ERROR</source>
        <translation>标准错误的末尾</translation>
    </message>
    <message>
        <source>VIOLATION</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1，第 %2 行</translation>
    </message>
    <message>
        <source>SOURCE</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>ran: %1</source>
        <comment>a line of code</comment>
        <translation>已执行：%1</translation>
    </message>
    <message>
        <source>Choose the folder with your Raft&apos;s Go files</source>
        <translation>选择包含 Raft 的 Go 文件的文件夹</translation>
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
        <translation>提交延迟（ms）</translation>
    </message>
    <message>
        <source>Election duration (ms)</source>
        <translation>选举时长（ms）</translation>
    </message>
    <message>
        <source>Disk write latency (ms)</source>
        <translation>磁盘写入延迟（ms）</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中位数</translation>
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
        <translation>分布</translation>
    </message>
    <message>
        <source>No requests have completed yet. Append an entry.</source>
        <translation>还没有已完成的请求。请追加一个条目。</translation>
    </message>
    <message>
        <source>No elections yet.</source>
        <translation>还没有选举。</translation>
    </message>
    <message>
        <source>No disk writes yet.</source>
        <translation>还没有磁盘写入。</translation>
    </message>
    <message>
        <source>completed at %1, took %2</source>
        <translation>于 %1 完成，耗时 %2</translation>
    </message>
    <message>
        <source>won at %1, took %2</source>
        <comment>an election</comment>
        <translation>于 %1 胜出，耗时 %2</translation>
    </message>
    <message>
        <source>durable at %1, took %2</source>
        <translation>于 %1 持久化，耗时 %2</translation>
    </message>
    <message>
        <source>Request latency (ms)</source>
        <translation>请求延迟（ms）</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>尚未提交任何内容。请追加一个条目。</translation>
    </message>
    <message>
        <source>committed at %1, took %2</source>
        <translation>提交于 %1，耗时 %2</translation>
    </message>
</context>
<context>
    <name>ui::LeaderPlot</name>
    <message>
        <source>Leader availability</source>
        <translation>领导者可用性</translation>
    </message>
    <message>
        <source>no outages</source>
        <translation>没有中断</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2 and can reach a majority (%3)</source>
        <translation>%1 是任期 %2 的领导者，能联系到多数派（%3）</translation>
    </message>
    <message>
        <source>Unavailable for %1: no leader can reach a majority of nodes with working disks</source>
        <translation>不可用 %1：没有领导者能联系到磁盘正常的多数派</translation>
    </message>
    <message>
        <source>unable to commit for %1 of %2 (%3%)</source>
        <comment>unavailability</comment>
        <translation>%2 中有 %1 无法提交（%3%）</translation>
    </message>
    <message>
        <source>%1 claims to lead in term %2 (%3). Whether it can commit is unknown.</source>
        <translation>%1 自认为是任期 %2 的领导者（%3）。能否提交未知。</translation>
    </message>
    <message>
        <source>No known leader for %1</source>
        <translation>没有已知的领导者，持续 %1</translation>
    </message>
</context>
<context>
    <name>ui::Legend</name>
    <message>
        <source>Numbers and colors show the term. A node&apos;s outer ring is its election timer.</source>
        <translation>数字和颜色表示任期。节点的外环是选举定时器。</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Not yet on disk</source>
        <translation>尚未落盘</translation>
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
        <translation>同意投票</translation>
    </message>
    <message>
        <source>AppendEntries</source>
        <translation>AppendEntries</translation>
    </message>
    <message>
        <source>Entries accepted</source>
        <translation>接受条目</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Cut link</source>
        <translation>切断链路</translation>
    </message>
    <message>
        <source>Side of a partition</source>
        <translation>分区的一侧</translation>
    </message>
    <message>
        <source>Known to be committed</source>
        <translation>已知已提交</translation>
    </message>
    <message>
        <source>Not known to be committed</source>
        <translation>尚不知是否已提交</translation>
    </message>
    <message>
        <source>Overwritten</source>
        <translation>已被覆盖</translation>
    </message>
    <message>
        <source>Vote denied</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>Entries rejected</source>
        <translation>条目被拒绝</translation>
    </message>
    <message>
        <source>Numbers and colors show the term.</source>
        <translation>数字和颜色表示任期。</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Entries not shown</source>
        <translation>未显示的条目</translation>
    </message>
</context>
<context>
    <name>ui::LimitsDialog</name>
    <message>
        <source>Limits for the new cluster</source>
        <translation>新集群的上限</translation>
    </message>
    <message>
        <source>Restore defaults</source>
        <translation>恢复默认值</translation>
    </message>
</context>
<context>
    <name>ui::LinkMatrix</name>
    <message>
        <source>Links, from row to column</source>
        <translation>链路，从行到列</translation>
    </message>
    <message>
        <source>%1 → %2 is cut. Click to restore it.</source>
        <translation>%1 → %2 已切断。点击可恢复。</translation>
    </message>
    <message>
        <source>%1 → %2 drops every packet: %3.</source>
        <comment>from, to, faults</comment>
        <translation>%1 → %2 丢弃所有数据包：%3。</translation>
    </message>
    <message>
        <source>%1 → %2 is holding packets: %3.</source>
        <comment>from, to, faults</comment>
        <translation>%1 → %2 正在暂扣数据包：%3。</translation>
    </message>
    <message>
        <source>%1 → %2 is degraded: %3.</source>
        <comment>from, to, faults</comment>
        <translation>%1 → %2 受到干扰：%3。</translation>
    </message>
    <message>
        <source>Arrow keys select a link. Return cuts or restores it. %1+Return holds or releases its packets.</source>
        <translation>方向键选择链路，回车键切断或恢复，%1+回车键暂扣或放行其数据包。</translation>
    </message>
    <message>
        <source>%1 → %2 is holding packets. %3+click to release them.</source>
        <translation>%1 → %2 正在暂扣数据包。按住 %3 点击可放行。</translation>
    </message>
    <message>
        <source>%1 → %2 is working. Click to cut it, or %3+click to hold its packets.</source>
        <translation>%1 → %2 正常。点击可切断，按住 %3 点击可暂扣数据包。</translation>
    </message>
</context>
<context>
    <name>ui::LogsView</name>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Log of %1: empty</source>
        <translation>%1 的日志：空</translation>
    </message>
    <message>
        <source>1 in snapshot</source>
        <translation>1 在快照中</translation>
    </message>
    <message>
        <source>1–%1 in snapshot</source>
        <translation>1–%1 在快照中</translation>
    </message>
    <message>
        <source>≤ %1</source>
        <translation>≤ %1</translation>
    </message>
    <message>
        <source>Ask why</source>
        <translation>询问原因</translation>
    </message>
    <message>
        <source>Go to index</source>
        <translation>前往索引</translation>
    </message>
    <message>
        <source>Wider cells</source>
        <translation>加宽单元格</translation>
    </message>
    <message>
        <source>Narrower cells</source>
        <translation>收窄单元格</translation>
    </message>
    <message>
        <source>compacted up to %1, snapshot up to %2</source>
        <translation>已压缩到 %1，快照到 %2</translation>
    </message>
    <message>
        <source>snapshot up to %1: %2%</source>
        <translation>快照到 %1：%2%</translation>
    </message>
    <message>
        <source>One row per node and one column per index. The arrow keys move between entries.</source>
        <translation>每个节点一行，每个索引一列。用方向键在条目间移动。</translation>
    </message>
    <message>
        <source>Go to index…</source>
        <translation>前往索引…</translation>
    </message>
    <message>
        <source>No entries yet. Press A to append one.</source>
        <translation>还没有条目。按 A 追加一个。</translation>
    </message>
    <message>
        <source>No entries at this time.</source>
        <translation>此时没有条目。</translation>
    </message>
    <message>
        <source>%1 · entry %2, term %3
%4
%5</source>
        <translation>%1 · 条目 %2，任期 %3
%4
%5</translation>
    </message>
    <message>
        <source>Receiving a snapshot from %1: %2 of %3.</source>
        <translation>正在接收 %1 的快照：%2 / %3。</translation>
    </message>
    <message>
        <source>The latest snapshot on %1 covers the entries up to index %2.</source>
        <translation>%1 的最新快照涵盖截至索引 %2 的条目。</translation>
    </message>
    <message>
        <source>The log keeps the entries from index %1, so a follower that is slightly behind needs no snapshot.</source>
        <translation>日志保留了从索引 %1 起的条目，因此稍有落后的跟随者无需快照。</translation>
    </message>
    <message>
        <source>The log starts right after the snapshot.</source>
        <translation>日志紧接快照开始。</translation>
    </message>
    <message>
        <source>Log of %1: unknown</source>
        <translation>%1 的日志：未知</translation>
    </message>
    <message>
        <source>Log of %1: last index %2, last term %3, durable up to %4, committed up to %5</source>
        <translation>%1 的日志：最后索引 %2，最后任期 %3，已持久化到 %4，已提交到 %5</translation>
    </message>
    <message>
        <source>The logs are unknown: this run does not reveal their entries.</source>
        <translation>日志未知：这次运行未提供日志条目。</translation>
    </message>
    <message>
        <source>Log of %1, as far as known: last index %2, last term %3, committed up to %4</source>
        <translation>%1 的日志（已知部分）：最后索引 %2，最后任期 %3，已提交至 %4</translation>
    </message>
    <message>
        <source>matchIndex: the leader knows that this log matches its own up to here</source>
        <translation>matchIndex：领导者知道此日志到这里为止与自己的一致</translation>
    </message>
    <message>
        <source>Mark fates</source>
        <translation>标出条目的命运</translation>
    </message>
    <message>
        <source>%1 of %2 needed</source>
        <translation>已有 %1 份，需 %2 份</translation>
    </message>
    <message>
        <source>%1 copies, %2 needed</source>
        <translation>已有 %1 份，需 %2 份</translation>
    </message>
    <message>
        <source>old: %1, new: %2</source>
        <comment>voters</comment>
        <translation>旧：%1；新：%2</translation>
    </message>
    <message>
        <source>%1 · term not checked</source>
        <translation>%1 · 不检查任期</translation>
    </message>
    <message>
        <source>rejected: old term</source>
        <translation>已拒绝：任期过旧</translation>
    </message>
    <message>
        <source>%1 · ✓ current term</source>
        <translation>%1 · ✓ 当前任期</translation>
    </message>
    <message>
        <source>%1 · ✗ old term</source>
        <translation>%1 · ✗ 旧任期</translation>
    </message>
    <message>
        <source>prevLogTerm at %1</source>
        <comment>an index</comment>
        <translation>%1 处的 prevLogTerm</translation>
    </message>
</context>
<context>
    <name>ui::MembersBoard</name>
    <message>
        <source>down</source>
        <translation>已宕机</translation>
    </message>
    <message>
        <source>round %1</source>
        <translation>第 %1 轮</translation>
    </message>
    <message>
        <source>draft</source>
        <translation>草案</translation>
    </message>
    <message>
        <source>Make %1 a voter</source>
        <translation>将 %1 设为投票成员</translation>
    </message>
    <message>
        <source>Make %1 a learner</source>
        <translation>将 %1 设为学习者</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>All nodes are members.</source>
        <translation>所有节点都是成员。</translation>
    </message>
    <message>
        <source>Drag a node here.</source>
        <translation>将节点拖到此处。</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>即将移出</translation>
    </message>
    <message>
        <source>old only</source>
        <translation>仅旧配置</translation>
    </message>
    <message>
        <source>new only</source>
        <translation>仅新配置</translation>
    </message>
    <message>
        <source>Promote %1 to voter</source>
        <translation>将 %1 提升为投票成员</translation>
    </message>
    <message>
        <source>Replace %1 with</source>
        <translation>将 %1 替换为</translation>
    </message>
</context>
<context>
    <name>ui::MembersPanel</name>
    <message>
        <source>Discard</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Submit the change. During joint consensus, elections and commits need majorities of both the old and the new voters (%1).</source>
        <translation>发起变更。联合共识期间，选举和提交需要新旧投票成员各自的多数派（%1）。</translation>
    </message>
    <message>
        <source>Submit the change as one entry. With one voter added or removed, the old and new majorities always overlap (%1).</source>
        <translation>用一个条目完成变更。只增减一个投票成员时，新旧多数派必有交集（%1）。</translation>
    </message>
    <message>
        <source>Drag nodes between the groups. To replace a member, drop a non-member on it. Nothing changes until you submit the draft.</source>
        <translation>在各组间拖动节点。把非成员拖到成员上即可替换。发起变更前，草案不会生效。</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>集群成员</translation>
    </message>
    <message>
        <source>Left and Right select a node. V makes it a voter, L makes it a learner, and O removes it. The Menu key shows its actions.</source>
        <translation>左右方向键选择节点。V 设为投票成员，L 设为学习者，O 移除。菜单键显示其操作。</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>Start a new node with an empty disk. It is not a member until you add it to the configuration.</source>
        <translation>启动一个磁盘为空的新节点。加入配置后它才是成员。</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>联合共识</translation>
    </message>
    <message>
        <source>Single-server change</source>
        <translation>单节点变更</translation>
    </message>
    <message>
        <source>Discard the draft and show the current configuration</source>
        <translation>放弃草案并显示当前配置</translation>
    </message>
    <message>
        <source>Cancel change</source>
        <translation>取消变更</translation>
    </message>
</context>
<context>
    <name>ui::MinimapView</name>
    <message>
        <source>Overview of all logs</source>
        <translation>所有日志的概览</translation>
    </message>
    <message>
        <source>Left and Right scroll by a page. Home and End go to the first and last entry.</source>
        <translation>左右方向键翻页。Home 和 End 前往第一个和最后一个条目。</translation>
    </message>
    <message>
        <source>All logs, one line per node. Click to go to index %1, or drag to scroll.</source>
        <translation>所有日志，每个节点一行。点击前往索引 %1，拖动可滚动。</translation>
    </message>
</context>
<context>
    <name>ui::Narrator</name>
    <message>
        <source>vote granted</source>
        <translation>同意投票</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>entries accepted</source>
        <translation>接受条目</translation>
    </message>
    <message>
        <source>entries rejected</source>
        <translation>拒绝条目</translation>
    </message>
    <message>
        <source>forwarded request</source>
        <translation>转发的请求</translation>
    </message>
    <message>
        <source>%1 · term %2</source>
        <translation>%1 · 任期 %2</translation>
    </message>
    <message>
        <source>%1 · entries %2 to %3</source>
        <translation>%1 · 条目 %2 至 %3</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n entries</source>
        <translation>
            <numerusform>%1 · %n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · outcome unknown</source>
        <translation>%1 · 结果未知</translation>
    </message>
    <message>
        <source>the operating system dropped it</source>
        <translation>操作系统将其丢弃</translation>
    </message>
    <message>
        <source>on all links</source>
        <translation>所有链路</translation>
    </message>
    <message>
        <source>on the links to %1</source>
        <translation>到 %1 的链路</translation>
    </message>
    <message>
        <source>on the links from %1</source>
        <translation>从 %1 发出的链路</translation>
    </message>
    <message>
        <source>packets held %1</source>
        <translation>暂扣%1上的数据包</translation>
    </message>
    <message>
        <source>%1 cut off from the rest</source>
        <translation>%1 与其余节点隔离</translation>
    </message>
    <message>
        <source>partition: %1</source>
        <translation>分区：%1</translation>
    </message>
    <message>
        <source>%1 ± %2 delay %3</source>
        <translation>%3延迟 %1 ± %2</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 已暂停</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>pre-candidate</source>
        <translation>预候选者</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Timers</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>a leader needs a majority</source>
        <translation>领导者需要多数派</translation>
    </message>
    <message>
        <source>a configuration</source>
        <translation>一份配置</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>选举定时器</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>心跳定时器</translation>
    </message>
    <message>
        <source>you</source>
        <translation>你</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <comment>a message from … to …</comment>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>packet %1</source>
        <translation>数据包 %1</translation>
    </message>
    <message>
        <source>stops its %1</source>
        <translation>停止%1</translation>
    </message>
    <message>
        <source>moves from term %1 to term %2: %3</source>
        <translation>从任期 %1 进入任期 %2：%3</translation>
    </message>
    <message>
        <source>starts an election for term %1: %2</source>
        <translation>发起任期 %1 的选举：%2</translation>
    </message>
    <message>
        <source>votes for itself in term %1</source>
        <translation>在任期 %1 投票给自己</translation>
    </message>
    <message>
        <source>votes for %1 in term %2: %3</source>
        <translation>在任期 %2 投票给 %1：%3</translation>
    </message>
    <message>
        <source>→ %1</source>
        <comment>a message to …</comment>
        <translation>→ %1</translation>
    </message>
    <message>
        <source>lost: %1 (%2)</source>
        <translation>丢失：%1（%2）</translation>
    </message>
    <message>
        <source>commits entry %1: %2</source>
        <translation>提交条目 %1：%2</translation>
    </message>
    <message>
        <source>commits entries %1 to %2: %3</source>
        <translation>提交条目 %1 至 %2：%3</translation>
    </message>
    <message>
        <source>applies entry %1 to its state machine</source>
        <translation>将条目 %1 应用到状态机</translation>
    </message>
    <message>
        <source>heal fault number %1</source>
        <translation>解除故障 %1</translation>
    </message>
    <message>
        <source>note: %1</source>
        <translation>备注：%1</translation>
    </message>
    <message>
        <source>the recording ends</source>
        <translation>记录结束</translation>
    </message>
    <message>
        <source>cut %1 off from the rest</source>
        <comment>you …</comment>
        <translation>将 %1 与其余节点隔离</translation>
    </message>
    <message>
        <source>set the delay to %1 ± %2 %3</source>
        <comment>you …</comment>
        <translation>将%3的延迟设为 %1 ± %2</translation>
    </message>
    <message>
        <source>kill %1</source>
        <comment>you …</comment>
        <translation>终止 %1</translation>
    </message>
    <message>
        <source>pause %1</source>
        <comment>you …</comment>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>chunk received</source>
        <translation>收到数据块</translation>
    </message>
    <message>
        <source>pre-vote granted</source>
        <translation>同意预投票</translation>
    </message>
    <message>
        <source>%1 · read %2 · %3</source>
        <translation>%1 · 读取 %2 · %3</translation>
    </message>
    <message>
        <source>transfer timer</source>
        <translation>转移定时器</translation>
    </message>
    <message>
        <source>through the log</source>
        <translation>经日志</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>local, may be stale</source>
        <translation>本地，可能过期</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>is told to take a snapshot</source>
        <translation>收到指令：创建快照</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>the followers</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>the minority</source>
        <translation>少数派</translation>
    </message>
    <message>
        <source>the majority</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source>packets</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>%1 (one in %2)</source>
        <translation>%1（每 %2 个中的一个）</translation>
    </message>
    <message>
        <source>before its term or vote is durable</source>
        <translation>任期或投票持久化之前</translation>
    </message>
    <message>
        <source>before its entries are durable</source>
        <translation>条目持久化之前</translation>
    </message>
    <message>
        <source>before its snapshot is durable</source>
        <translation>快照持久化之前</translation>
    </message>
    <message>
        <source>packets lost in bursts %1</source>
        <translation>%1突发丢包</translation>
    </message>
    <message>
        <source>packets lost in bursts of about %1 %2</source>
        <translation>%2突发丢包，每次约 %1 个</translation>
    </message>
    <message>
        <source>%1 will crash %2</source>
        <translation>%1 将在%2崩溃</translation>
    </message>
    <message>
        <source>add a delay of %1 %2</source>
        <comment>you …</comment>
        <translation>使%2延迟增加 %1</translation>
    </message>
    <message>
        <source>set the clock of %1 back by %2</source>
        <comment>you …</comment>
        <translation>将 %1 的时钟拨慢 %2</translation>
    </message>
    <message>
        <source>hold the election timer of %1</source>
        <comment>you …</comment>
        <translation>冻结 %1 的选举定时器</translation>
    </message>
    <message>
        <source>stall the disk of %1</source>
        <comment>you …</comment>
        <translation>使 %1 的磁盘卡住</translation>
    </message>
    <message>
        <source>fill the disk of %1</source>
        <comment>you …</comment>
        <translation>填满 %1 的磁盘</translation>
    </message>
    <message>
        <source>break the disk of %1</source>
        <comment>you …</comment>
        <translation>使 %1 的磁盘出错</translation>
    </message>
    <message>
        <source>wipe the disk of %1</source>
        <comment>you …</comment>
        <translation>清空 %1 的磁盘</translation>
    </message>
    <message numerus="yes">
        <source>roll the disk of %1 back by %n write(s)</source>
        <comment>you …</comment>
        <translation>
            <numerusform>将 %1 的磁盘回滚 %n 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>a healthy majority makes progress</source>
        <translation>健康的多数派能取得进展</translation>
    </message>
    <message>
        <source>the same seed gives the same run</source>
        <translation>相同的种子得到相同的运行</translation>
    </message>
    <message>
        <source>give a command: %1</source>
        <translation>下达命令：%1</translation>
    </message>
    <message>
        <source>request timer</source>
        <translation>请求定时器</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>what you do, at a node</comment>
        <translation>在 %2 %1</translation>
    </message>
    <message>
        <source>drop packet %1</source>
        <comment>you …</comment>
        <translation>丢弃数据包 %1</translation>
    </message>
    <message>
        <source>duplicate packet %1</source>
        <comment>you …</comment>
        <translation>重复数据包 %1</translation>
    </message>
    <message>
        <source>hold packet %1</source>
        <comment>you …</comment>
        <translation>暂扣数据包 %1</translation>
    </message>
    <message>
        <source>release packet %1</source>
        <comment>you …</comment>
        <translation>放行数据包 %1</translation>
    </message>
    <message>
        <source>append %1</source>
        <comment>you …</comment>
        <translation>追加 %1</translation>
    </message>
    <message numerus="yes">
        <source>append %n entries</source>
        <comment>you …</comment>
        <translation>
            <numerusform>追加 %n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>kill the leader</source>
        <comment>you …</comment>
        <translation>终止领导者</translation>
    </message>
    <message>
        <source>set the next election timeout of %1 to %2</source>
        <comment>you …</comment>
        <translation>将 %1 的下一次选举超时设为 %2</translation>
    </message>
    <message>
        <source>set up the client “%1”</source>
        <comment>you …</comment>
        <translation>设置客户端“%1”</translation>
    </message>
    <message>
        <source>At %1 you %2.</source>
        <comment>an instant, what you did then</comment>
        <translation>在 %1，你%2。</translation>
    </message>
    <message>
        <source>on %1 → %2</source>
        <comment>links from … to …</comment>
        <translation>链路（%1 → %2）</translation>
    </message>
    <message>
        <source>%1 → %2 cut</source>
        <comment>links from … to …</comment>
        <translation>%1 → %2 已切断</translation>
    </message>
    <message>
        <source>cut %1 → %2</source>
        <comment>you …; links from … to …</comment>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>heal the partition %1</source>
        <comment>you …</comment>
        <translation>解除分区 %1</translation>
    </message>
    <message>
        <source>heal a fault</source>
        <comment>you …</comment>
        <translation>解除一个故障</translation>
    </message>
    <message>
        <source>have wiped the disk of %1</source>
        <comment>you …</comment>
        <translation>已清空 %1 的磁盘</translation>
    </message>
    <message>
        <source>have rolled the disk of %1 back</source>
        <comment>you …</comment>
        <translation>已回滚 %1 的磁盘</translation>
    </message>
    <message>
        <source>the link was cut</source>
        <translation>链路当时已切断</translation>
    </message>
    <message>
        <source>deliver packet %1 immediately</source>
        <comment>you …</comment>
        <translation>立即投递数据包 %1</translation>
    </message>
    <message>
        <source>let other packets overtake packet %1</source>
        <comment>you …</comment>
        <translation>让其他数据包超越数据包 %1</translation>
    </message>
    <message>
        <source>append %1 entries per second</source>
        <comment>you …</comment>
        <translation>每秒追加 %1 个条目</translation>
    </message>
    <message>
        <source>stop the stream of entries</source>
        <comment>you …</comment>
        <translation>停止请求流</translation>
    </message>
    <message>
        <source>change the membership: %1</source>
        <comment>you …</comment>
        <translation>变更成员：%1</translation>
    </message>
    <message>
        <source>turn on the rule “%1” for %2</source>
        <comment>you …</comment>
        <translation>为 %2 启用规则“%1”</translation>
    </message>
    <message>
        <source>turn off the rule “%1” for %2</source>
        <comment>you …</comment>
        <translation>为 %2 关闭规则“%1”</translation>
    </message>
    <message>
        <source>turn on the rule “%1”</source>
        <translation>启用规则“%1”</translation>
    </message>
    <message>
        <source>turn off the rule “%1”</source>
        <translation>关闭规则“%1”</translation>
    </message>
    <message>
        <source>restart %1</source>
        <comment>you …</comment>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <comment>you …</comment>
        <translation>让 %1 继续运行</translation>
    </message>
    <message>
        <source>make the election timer of %1 expire</source>
        <comment>you …</comment>
        <translation>让 %1 的选举定时器超时</translation>
    </message>
    <message>
        <source>restart all nodes that are down</source>
        <comment>you …</comment>
        <translation>重启所有宕机的节点</translation>
    </message>
    <message>
        <source>heal all faults</source>
        <comment>you …</comment>
        <translation>解除所有故障</translation>
    </message>
    <message>
        <source>restore the link from %1 to %2</source>
        <comment>you …</comment>
        <translation>恢复从 %1 到 %2 的链路</translation>
    </message>
    <message>
        <source>release the packets from %1 to %2</source>
        <comment>you …</comment>
        <translation>放行从 %1 到 %2 的数据包</translation>
    </message>
    <message>
        <source>send packet %1 again</source>
        <comment>you …</comment>
        <translation>重发数据包 %1</translation>
    </message>
    <message>
        <source>read entries %1 to %2</source>
        <comment>you …</comment>
        <translation>读取条目 %1 至 %2</translation>
    </message>
    <message>
        <source>send the read %1</source>
        <comment>you …, a question</comment>
        <translation>发送读请求 %1</translation>
    </message>
    <message>
        <source>retry request %1 of “%2”</source>
        <comment>you …</comment>
        <translation>重试“%2”的请求 %1</translation>
    </message>
    <message>
        <source>make “%1” stop waiting for the reply to request %2</source>
        <comment>you …</comment>
        <translation>让“%1”不再等待请求 %2 的响应</translation>
    </message>
    <message>
        <source>add a node</source>
        <comment>you …</comment>
        <translation>添加一个节点</translation>
    </message>
    <message>
        <source>add node %1</source>
        <comment>you …</comment>
        <translation>添加节点 %1</translation>
    </message>
    <message>
        <source>cancel the membership change</source>
        <comment>you …</comment>
        <translation>取消成员变更</translation>
    </message>
    <message>
        <source>transfer leadership to the most up-to-date voter</source>
        <comment>you …</comment>
        <translation>将领导权转移给日志最新的投票成员</translation>
    </message>
    <message>
        <source>transfer leadership to %1</source>
        <comment>you …</comment>
        <translation>将领导权转移给 %1</translation>
    </message>
    <message>
        <source>cancel the leadership transfer</source>
        <comment>you …</comment>
        <translation>取消领导权转移</translation>
    </message>
    <message>
        <source>make %1 take a snapshot</source>
        <comment>you …</comment>
        <translation>让 %1 创建快照</translation>
    </message>
    <message>
        <source>make %1 forget its leader</source>
        <comment>you …</comment>
        <translation>让 %1 忘记其领导者</translation>
    </message>
    <message>
        <source>force recovery from the most up-to-date log, losing any committed entries that it lacks</source>
        <comment>you …</comment>
        <translation>以最新的日志强制恢复，其中缺少的已提交条目将丢失</translation>
    </message>
    <message>
        <source>force recovery from the log of %1, losing any committed entries that it lacks</source>
        <comment>you …</comment>
        <translation>以 %1 的日志强制恢复，其中缺少的已提交条目将丢失</translation>
    </message>
    <message>
        <source>%1 (%2% of them)</source>
        <translation>%1（其中 %2%）</translation>
    </message>
    <message>
        <source>once</source>
        <translation>一次</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long a fault lasts</comment>
        <translation>持续 %1</translation>
    </message>
    <message>
        <source>every %1</source>
        <comment>how often a fault repeats</comment>
        <translation>每 %1 一次</translation>
    </message>
    <message>
        <source>for %1 every %2</source>
        <comment>how a fault repeats</comment>
        <translation>每 %2 一次，每次持续 %1</translation>
    </message>
    <message>
        <source>%1, %2 times</source>
        <comment>every 1 s, 3 times</comment>
        <translation>%1，共 %2 次</translation>
    </message>
    <message>
        <source>after its term or vote is durable, before it replies</source>
        <translation>任期或投票持久化之后、响应之前</translation>
    </message>
    <message>
        <source>when only some of its entries are durable</source>
        <translation>仅部分条目已持久化时</translation>
    </message>
    <message>
        <source>after its entries are durable, before it replies</source>
        <translation>条目持久化之后、响应之前</translation>
    </message>
    <message>
        <source>after its snapshot is durable</source>
        <translation>快照持久化之后</translation>
    </message>
    <message>
        <source>after it installs a snapshot</source>
        <translation>安装快照之后</translation>
    </message>
    <message>
        <source>all packets dropped %1</source>
        <translation>%1上的数据包全部丢弃</translation>
    </message>
    <message>
        <source>%1% packet loss %2</source>
        <translation>%2丢包 %1%</translation>
    </message>
    <message>
        <source>%1 delay %2</source>
        <translation>%2延迟 %1</translation>
    </message>
    <message>
        <source>%1 delay plus an average of %2 jitter %3</source>
        <translation>%3延迟 %1，另加平均 %2 的抖动</translation>
    </message>
    <message>
        <source>%1% of packets duplicated %2</source>
        <translation>%2上 %1% 的数据包重复</translation>
    </message>
    <message>
        <source>the disk of %1 takes %2 per write</source>
        <translation>%1 的磁盘每次写入耗时 %2</translation>
    </message>
    <message>
        <source>%1 extra delay %2</source>
        <translation>%2额外延迟 %1</translation>
    </message>
    <message>
        <source>%1% of packets reordered %2</source>
        <translation>%2上 %1% 的数据包乱序</translation>
    </message>
    <message>
        <source>a limit of %1 packets per second %2</source>
        <translation>%2限速为每秒 %1 个数据包</translation>
    </message>
    <message>
        <source>%1% of packets corrupted %2</source>
        <translation>%2上 %1% 的数据包损坏</translation>
    </message>
    <message>
        <source>%1 takes %2 to handle each input</source>
        <translation>%1 处理每个输入耗时 %2</translation>
    </message>
    <message>
        <source>the clock of %1 runs at %2% speed</source>
        <translation>%1 的时钟以 %2% 的速度运行</translation>
    </message>
    <message>
        <source>the clock of %1 is %2 behind</source>
        <translation>%1 的时钟慢了 %2</translation>
    </message>
    <message>
        <source>the clock of %1 is %2 ahead</source>
        <translation>%1 的时钟快了 %2</translation>
    </message>
    <message>
        <source>the election timer of %1 is held</source>
        <translation>%1 的选举定时器被冻结</translation>
    </message>
    <message>
        <source>the disk of %1 is stalled</source>
        <translation>%1 的磁盘卡住</translation>
    </message>
    <message>
        <source>%1 keeps only part of a write in a crash</source>
        <translation>%1 崩溃时只保留部分写入</translation>
    </message>
    <message>
        <source>the disk of %1 is full</source>
        <translation>%1 的磁盘已满</translation>
    </message>
    <message>
        <source>the disk of %1 has I/O errors</source>
        <translation>%1 的磁盘出现 I/O 错误</translation>
    </message>
    <message>
        <source>the disk of %1 reports writes as durable %2 too early</source>
        <translation>%1 的磁盘提前 %2 报告写入已持久化</translation>
    </message>
    <message>
        <source>the disk of %1 was wiped</source>
        <translation>%1 的磁盘已被清空</translation>
    </message>
    <message numerus="yes">
        <source>the disk of %1 was rolled back by %n write(s)</source>
        <translation>
            <numerusform>%1 的磁盘已回滚 %n 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>the disk of %1 is corrupt</source>
        <translation>%1 的磁盘数据已损坏</translation>
    </message>
    <message>
        <source>drop all packets %1</source>
        <comment>you …</comment>
        <translation>丢弃%1上的全部数据包</translation>
    </message>
    <message>
        <source>hold all packets %1</source>
        <comment>you …</comment>
        <translation>暂扣%1上的全部数据包</translation>
    </message>
    <message>
        <source>partition the cluster: %1</source>
        <comment>you …</comment>
        <translation>将集群分区：%1</translation>
    </message>
    <message>
        <source>drop %1% of packets %2</source>
        <comment>you …</comment>
        <translation>丢弃%2上 %1% 的数据包</translation>
    </message>
    <message>
        <source>set the delay to %1 %2</source>
        <comment>you …</comment>
        <translation>将%2的延迟设为 %1</translation>
    </message>
    <message>
        <source>set the delay to %1 plus an average of %2 jitter %3</source>
        <comment>you …</comment>
        <translation>将%3的延迟设为 %1，另加平均 %2 的抖动</translation>
    </message>
    <message>
        <source>duplicate %1% of packets %2</source>
        <comment>you …</comment>
        <translation>使%2上 %1% 的数据包重复</translation>
    </message>
    <message>
        <source>slow the disk of %1 to %2 per write</source>
        <comment>you …</comment>
        <translation>将 %1 的磁盘减慢到每次写入 %2</translation>
    </message>
    <message>
        <source>drop packets in bursts %1</source>
        <comment>you …</comment>
        <translation>使%1突发丢包</translation>
    </message>
    <message>
        <source>reorder %1% of packets %2</source>
        <comment>you …</comment>
        <translation>使%2上 %1% 的数据包乱序</translation>
    </message>
    <message>
        <source>set a limit of %1 packets per second %2</source>
        <comment>you …</comment>
        <translation>将%2限速为每秒 %1 个数据包</translation>
    </message>
    <message>
        <source>corrupt %1% of packets %2</source>
        <comment>you …</comment>
        <translation>损坏%2上 %1% 的数据包</translation>
    </message>
    <message>
        <source>set %1 to crash %2</source>
        <comment>you …</comment>
        <translation>让 %1 在%2崩溃</translation>
    </message>
    <message>
        <source>slow %1 to %2 per input</source>
        <comment>you …</comment>
        <translation>将 %1 减慢到每个输入耗时 %2</translation>
    </message>
    <message>
        <source>run the clock of %1 at %2% speed</source>
        <comment>you …</comment>
        <translation>让 %1 的时钟以 %2% 的速度运行</translation>
    </message>
    <message>
        <source>set the clock of %1 ahead by %2</source>
        <comment>you …</comment>
        <translation>将 %1 的时钟拨快 %2</translation>
    </message>
    <message>
        <source>make %1 keep only part of a write in a crash</source>
        <comment>you …</comment>
        <translation>让 %1 崩溃时只保留部分写入</translation>
    </message>
    <message>
        <source>make the disk of %1 lie about fsync</source>
        <comment>you …</comment>
        <translation>让 %1 的磁盘谎报 fsync 结果</translation>
    </message>
    <message>
        <source>corrupt the disk of %1</source>
        <comment>you …</comment>
        <translation>损坏 %1 的磁盘数据</translation>
    </message>
    <message>
        <source>restore traffic %1</source>
        <comment>you …</comment>
        <translation>恢复%1上的通信</translation>
    </message>
    <message>
        <source>restore %1 → %2</source>
        <comment>you …; links from … to …</comment>
        <translation>恢复 %1 → %2</translation>
    </message>
    <message>
        <source>release the packets held %1</source>
        <comment>you …; on links</comment>
        <translation>放行%1上暂扣的数据包</translation>
    </message>
    <message>
        <source>reconnect %1</source>
        <comment>you …</comment>
        <translation>重新连接 %1</translation>
    </message>
    <message>
        <source>heal a fault (%1)</source>
        <comment>you …; a fault as it was</comment>
        <translation>解除故障（%1）</translation>
    </message>
    <message>
        <source>vote denied</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>pre-vote denied</source>
        <translation>拒绝预投票</translation>
    </message>
    <message>
        <source>reply to a forwarded request</source>
        <translation>转发请求的响应</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4) · leadership transfer</source>
        <translation>%1 · 任期 %2 · 最后条目 %3（任期 %4） · 领导权转移</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4)</source>
        <translation>%1 · 任期 %2 · 最后条目 %3（任期 %4）</translation>
    </message>
    <message>
        <source>%1 · term %2 · matches up to index %3</source>
        <translation>%1 · 任期 %2 · 匹配到索引 %3</translation>
    </message>
    <message>
        <source>%1 · term %2 · no match at index %3, try %4</source>
        <translation>%1 · 任期 %2 · 索引 %3 不匹配，请尝试 %4</translation>
    </message>
    <message>
        <source>%1 · term %2 · up to index %3 (term %4) · bytes %5 to %6 of %7</source>
        <translation>%1 · 任期 %2 · 截至索引 %3（任期 %4） · 字节 %5 至 %6，共 %7</translation>
    </message>
    <message>
        <source>%1 · term %2 · snapshot up to index %3 · %4 received</source>
        <translation>%1 · 任期 %2 · 截至索引 %3 的快照 · 已接收 %4</translation>
    </message>
    <message>
        <source>%1 · term %2 · last entry %3 (term %4) · start an election now</source>
        <translation>%1 · 任期 %2 · 最后条目 %3（任期 %4） · 立即发起选举</translation>
    </message>
    <message>
        <source>%1 · session</source>
        <translation>%1 · 会话</translation>
    </message>
    <message>
        <source>%1 · accepted at index %2</source>
        <translation>%1 · 已接受，索引 %2</translation>
    </message>
    <message>
        <source>%1 · rejected</source>
        <translation>%1 · 已拒绝</translation>
    </message>
    <message>
        <source>the link was cut while the packet was in flight</source>
        <translation>传输途中链路被切断</translation>
    </message>
    <message>
        <source>a packet rule dropped it</source>
        <translation>被数据包规则丢弃</translation>
    </message>
    <message>
        <source>it was corrupted and failed its checksum</source>
        <translation>数据损坏，未通过校验</translation>
    </message>
    <message>
        <source>the link&apos;s queue was full</source>
        <translation>链路队列已满</translation>
    </message>
    <message>
        <source>the receiver was down</source>
        <translation>接收方已宕机</translation>
    </message>
    <message>
        <source>the paused receiver&apos;s inbox was full</source>
        <translation>接收方已暂停且收件箱已满</translation>
    </message>
    <message>
        <source>it was sent before the receiver&apos;s disk was replaced</source>
        <translation>发送于接收方更换磁盘之前</translation>
    </message>
    <message>
        <source>it was too large for a datagram</source>
        <translation>超出数据报的大小上限</translation>
    </message>
    <message>
        <source>it was malformed or from another cluster</source>
        <translation>格式错误或来自其他集群</translation>
    </message>
    <message>
        <source>it was dropped manually</source>
        <translation>被手动丢弃</translation>
    </message>
    <message>
        <source>CheckQuorum timer</source>
        <translation>CheckQuorum 定时器</translation>
    </message>
    <message>
        <source>old voters %1; new voters %2</source>
        <translation>旧投票成员 %1；新投票成员 %2</translation>
    </message>
    <message>
        <source>old voters %1; new voters %2; learners %3</source>
        <translation>旧投票成员 %1；新投票成员 %2；学习者 %3</translation>
    </message>
    <message>
        <source>no members</source>
        <translation>没有成员</translation>
    </message>
    <message>
        <source>voters %1</source>
        <translation>投票成员 %1</translation>
    </message>
    <message>
        <source>voters %1; learners %2</source>
        <translation>投票成员 %1；学习者 %2</translation>
    </message>
    <message>
        <source>Election Safety (at most one leader per term)</source>
        <translation>选举安全性（每个任期至多一个领导者）</translation>
    </message>
    <message>
        <source>one vote per term</source>
        <translation>每任期一票</translation>
    </message>
    <message>
        <source>votes go only to up-to-date logs</source>
        <translation>只投票给日志足够新的候选者</translation>
    </message>
    <message>
        <source>terms never decrease</source>
        <translation>任期永不减小</translation>
    </message>
    <message>
        <source>Leader Append-Only (a leader never overwrites its log)</source>
        <translation>领导者只追加（领导者从不覆盖自己的日志）</translation>
    </message>
    <message>
        <source>State Machine Safety (one committed entry per index)</source>
        <translation>状态机安全性（每个索引只提交一个条目）</translation>
    </message>
    <message>
        <source>Leader Completeness (a new leader has all committed entries)</source>
        <translation>领导者完整性（新领导者拥有所有已提交条目）</translation>
    </message>
    <message>
        <source>a leader counts replicas only for current-term entries</source>
        <translation>领导者只对当前任期的条目统计副本数</translation>
    </message>
    <message>
        <source>committed entries are durable on a majority</source>
        <translation>已提交条目已在多数派上持久化</translation>
    </message>
    <message>
        <source>the commit index never decreases</source>
        <translation>提交索引永不减小</translation>
    </message>
    <message>
        <source>a follower stores every entry up to its matchIndex</source>
        <translation>跟随者存有截至其 matchIndex 的所有条目</translation>
    </message>
    <message>
        <source>all nodes apply the same entries, once and in order</source>
        <translation>所有节点按序应用相同的条目，且各应用一次</translation>
    </message>
    <message>
        <source>acknowledged writes are never lost</source>
        <translation>已确认的写入永不丢失</translation>
    </message>
    <message>
        <source>a request takes effect at most once</source>
        <translation>请求至多生效一次</translation>
    </message>
    <message>
        <source>every packet is accounted for</source>
        <translation>每个数据包都有明确去向</translation>
    </message>
    <message>
        <source>a read sees every write acknowledged before it</source>
        <translation>读取能看到此前确认的所有写入</translation>
    </message>
    <message>
        <source>no other leader is elected during a lease</source>
        <translation>租约期间不会选出其他领导者</translation>
    </message>
    <message>
        <source>a snapshot matches the entries that it replaces</source>
        <translation>快照与其取代的条目一致</translation>
    </message>
    <message>
        <source>membership changes one step at a time</source>
        <translation>成员变更逐步进行</translation>
    </message>
    <message>
        <source>client operations are linearizable</source>
        <translation>客户端操作满足线性一致性</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>空操作</translation>
    </message>
    <message>
        <source>a configuration with %1</source>
        <translation>配置（%1）</translation>
    </message>
    <message>
        <source>a session entry for “%1”</source>
        <translation>“%1”的会话条目</translation>
    </message>
    <message>
        <source>its election timer was triggered manually</source>
        <translation>其选举定时器被手动触发</translation>
    </message>
    <message>
        <source>appears; its earlier state is unknown</source>
        <translation>出现；此前的状态未知</translation>
    </message>
    <message>
        <source>starts with an empty disk</source>
        <translation>以空磁盘启动</translation>
    </message>
    <message>
        <source>restarts from its disk: term %1, no vote, log up to index %2</source>
        <translation>从磁盘重启：任期 %1，未投票，日志止于索引 %2</translation>
    </message>
    <message>
        <source>restarts from its disk: term %1, voted for %2, log up to index %3</source>
        <translation>从磁盘重启：任期 %1，已投票给 %2，日志止于索引 %3</translation>
    </message>
    <message>
        <source>loads entry %1 from its disk: %2</source>
        <translation>从磁盘加载条目 %1：%2</translation>
    </message>
    <message numerus="yes">
        <source>loads a snapshot from its disk: %n keys, up to index %1</source>
        <translation>
            <numerusform>从磁盘加载快照：%n 个键，截至索引 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>stops: %1. Its volatile state is lost</source>
        <translation>停止：%1。其易失状态丢失</translation>
    </message>
    <message>
        <source>is paused; incoming packets wait in its inbox</source>
        <translation>被暂停；收到的数据包在收件箱中等待</translation>
    </message>
    <message>
        <source>resumes and processes its inbox</source>
        <translation>继续运行并处理收件箱</translation>
    </message>
    <message>
        <source>sets its %1 to expire in %2</source>
        <translation>将%1设为 %2 后超时</translation>
    </message>
    <message>
        <source>picks a random election timeout of %2 (draw %1)</source>
        <translation>随机选取选举超时 %2（第 %1 次抽取）</translation>
    </message>
    <message>
        <source>reaches its election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>reaches the end of its heartbeat interval</source>
        <translation>到了发送心跳的时间</translation>
    </message>
    <message>
        <source>checks whether a majority has replied within the election timeout</source>
        <translation>检查多数派是否在选举超时内作出了响应</translation>
    </message>
    <message>
        <source>times out waiting for the leadership transfer</source>
        <translation>等待领导权转移超时</translation>
    </message>
    <message>
        <source>checks for overdue client requests</source>
        <translation>检查是否有超时的客户端请求</translation>
    </message>
    <message>
        <source>requests pre-votes for term %1: %2</source>
        <translation>请求任期 %1 的预投票：%2</translation>
    </message>
    <message>
        <source>becomes leader of term %1: %2</source>
        <translation>成为任期 %1 的领导者：%2</translation>
    </message>
    <message>
        <source>steps down: %1</source>
        <translation>退位：%1</translation>
    </message>
    <message>
        <source>becomes a follower in term %1: %2</source>
        <translation>成为任期 %1 的跟随者：%2</translation>
    </message>
    <message>
        <source>becomes a learner in term %1: %2</source>
        <translation>成为任期 %1 的学习者：%2</translation>
    </message>
    <message>
        <source>grants itself a pre-vote for term %1</source>
        <translation>将任期 %1 的预投票投给自己</translation>
    </message>
    <message>
        <source>grants %1 a pre-vote for term %2: %3</source>
        <translation>同意 %1 对任期 %2 的预投票请求：%3</translation>
    </message>
    <message>
        <source>denies %1 a pre-vote for term %2: %3</source>
        <translation>拒绝 %1 对任期 %2 的预投票请求：%3</translation>
    </message>
    <message>
        <source>denies %1 its vote in term %2: %3</source>
        <translation>在任期 %2 拒绝投票给 %1：%3</translation>
    </message>
    <message>
        <source>held for up to %1 so that other packets overtake it: %2</source>
        <translation>最多暂扣 %1，让其他数据包先行：%2</translation>
    </message>
    <message>
        <source>held: %1</source>
        <translation>已暂扣：%1</translation>
    </message>
    <message>
        <source>waiting in the inbox of a paused node: %1</source>
        <translation>在已暂停节点的收件箱中等待：%1</translation>
    </message>
    <message>
        <source>due in %1: %2</source>
        <translation>%1 后到达：%2</translation>
    </message>
    <message>
        <source>in flight: %1</source>
        <translation>在途：%1</translation>
    </message>
    <message>
        <source>delivered: %1</source>
        <translation>已送达：%1</translation>
    </message>
    <message>
        <source>is sent an old packet again: %1</source>
        <translation>将收到重发的旧数据包：%1</translation>
    </message>
    <message>
        <source>is sent a duplicate: %1</source>
        <translation>将收到重复的数据包：%1</translation>
    </message>
    <message>
        <source>appends entry %1 (term %2): %3</source>
        <translation>追加条目 %1（任期 %2）：%3</translation>
    </message>
    <message>
        <source>truncates its log from index %1: %2</source>
        <translation>从索引 %1 起截断日志：%2</translation>
    </message>
    <message>
        <source>writes to its disk: term %1, log up to index %2</source>
        <translation>写入磁盘：任期 %1，日志止于索引 %2</translation>
    </message>
    <message>
        <source>learns that write %1 is durable</source>
        <translation>得知写入 %1 已持久化</translation>
    </message>
    <message>
        <source>has not yet learned that write %1 is durable</source>
        <translation>尚不知道写入 %1 已持久化</translation>
    </message>
    <message>
        <source>gets a disk error: %1</source>
        <translation>遇到磁盘错误：%1</translation>
    </message>
    <message>
        <source>loses the writes that were not yet durable: its disk has term %1, log up to index %2</source>
        <translation>丢失尚未持久化的写入：磁盘上任期为 %1，日志止于索引 %2</translation>
    </message>
    <message>
        <source>keeps only part of an interrupted write: its disk has term %1, log up to index %2</source>
        <translation>写入中断，只保留了一部分：磁盘上任期为 %1，日志止于索引 %2</translation>
    </message>
    <message>
        <source>loses writes that were reported as durable: its disk has term %1, log up to index %2</source>
        <translation>丢失曾报告为已持久化的写入：磁盘上任期为 %1，日志止于索引 %2</translation>
    </message>
    <message>
        <source>now has an empty disk</source>
        <translation>的磁盘已被清空</translation>
    </message>
    <message>
        <source>now has a corrupt disk</source>
        <translation>的磁盘数据已损坏</translation>
    </message>
    <message>
        <source>has its disk rolled back to term %1, log up to index %2</source>
        <translation>的磁盘回滚到任期 %1，日志止于索引 %2</translation>
    </message>
    <message>
        <source>probes the log of %1: matchIndex %2, nextIndex %3</source>
        <translation>探测 %1 的日志：matchIndex %2，nextIndex %3</translation>
    </message>
    <message>
        <source>replicates to %1: matchIndex %2, nextIndex %3</source>
        <translation>向 %1 复制：matchIndex %2，nextIndex %3</translation>
    </message>
    <message>
        <source>sends its snapshot to %1: matchIndex %2</source>
        <translation>向 %1 发送快照：matchIndex %2</translation>
    </message>
    <message>
        <source>entry %4 is from the current term and is stored on %1 (replicas: %2, needed: %3)</source>
        <translation>条目 %4 属于当前任期，且已存储在 %1 上（副本 %2 个，需要 %3 个）</translation>
    </message>
    <message>
        <source>entry %4 is stored on %1 (replicas: %2, needed: %3). It is from term %5, not the current term %6, but the rule “%7” is off</source>
        <translation>条目 %4 已存储在 %1 上（副本 %2 个，需要 %3 个）。它属于任期 %5 而非当前任期 %6，但规则“%7”已关闭</translation>
    </message>
    <message>
        <source>you</source>
        <comment>a client in quotes: “replies to …”, “receives a request from …”</comment>
        <translation>你</translation>
    </message>
    <message>
        <source>skips entry %1: the session has already executed this request</source>
        <translation>跳过条目 %1：会话已执行过此请求</translation>
    </message>
    <message>
        <source>has no configuration yet and waits for a leader</source>
        <translation>还没有配置，等待领导者</translation>
    </message>
    <message>
        <source>uses the initial configuration: %1</source>
        <translation>使用初始配置：%1</translation>
    </message>
    <message>
        <source>uses the configuration in entry %1: %2</source>
        <translation>使用条目 %1 中的配置：%2</translation>
    </message>
    <message>
        <source>discards its reply to %1 (%2): %3</source>
        <translation>丢弃给 %1 的响应（%2）：%3</translation>
    </message>
    <message>
        <source>rejects a message from %1 (%2): %3</source>
        <translation>拒绝 %1 的消息（%2）：%3</translation>
    </message>
    <message>
        <source>ignores a message from %1 (%2): %3</source>
        <translation>忽略 %1 的消息（%2）：%3</translation>
    </message>
    <message>
        <source>receives a request from “%1”: read entries %2 to %3</source>
        <translation>收到“%1”的请求：读取条目 %2 至 %3</translation>
    </message>
    <message>
        <source>receives a read from “%1”: %2 (%3)</source>
        <translation>收到“%1”的读请求：%2（%3）</translation>
    </message>
    <message>
        <source>receives a request from “%1” to open a session</source>
        <translation>收到“%1”打开会话的请求</translation>
    </message>
    <message>
        <source>receives a request from “%1” to open a session (session limit: %2)</source>
        <translation>收到“%1”打开会话的请求（会话上限：%2）</translation>
    </message>
    <message>
        <source>receives a request from “%1” to close session %2</source>
        <translation>收到“%1”关闭会话 %2 的请求</translation>
    </message>
    <message>
        <source>receives a request from “%1”: append %2</source>
        <translation>收到“%1”的请求：追加 %2</translation>
    </message>
    <message>
        <source>receives a request from “%1”: append %2 (session %3, serial number %4)</source>
        <translation>收到“%1”的请求：追加 %2（会话 %3，序列号 %4）</translation>
    </message>
    <message numerus="yes">
        <source>receives a request from “%1”: append %n entries</source>
        <translation>
            <numerusform>收到“%1”的请求：追加 %n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>replies to “%1”: %2, as of index %3 (%4)</source>
        <translation>响应“%1”：%2，截至索引 %3（%4）</translation>
    </message>
    <message>
        <source>replies to “%1”: %2, index %3</source>
        <translation>响应“%1”：%2，索引 %3</translation>
    </message>
    <message>
        <source>replies to “%1”: accepted at index %2</source>
        <translation>响应“%1”：已接受，索引 %2</translation>
    </message>
    <message>
        <source>replies to “%1”: accepted at index %2, result %3</source>
        <translation>响应“%1”：已接受，索引 %2，结果 %3</translation>
    </message>
    <message>
        <source>rejects the request from “%1”: %2</source>
        <translation>拒绝“%1”的请求：%2</translation>
    </message>
    <message>
        <source>stops waiting for a reply from %1; the outcome is unknown</source>
        <translation>不再等待 %1 的响应；结果未知</translation>
    </message>
    <message>
        <source>tells “%1” that the outcome is unknown: %2</source>
        <translation>告知“%1”结果未知：%2</translation>
    </message>
    <message>
        <source>has stopped before it could reply to “%1”; the outcome is unknown</source>
        <translation>在回复“%1”之前已停止；结果未知</translation>
    </message>
    <message>
        <source>has its election timer triggered manually</source>
        <translation>的选举定时器被手动触发</translation>
    </message>
    <message>
        <source>has its next election timeout set manually</source>
        <translation>的下一次选举超时被手动设定</translation>
    </message>
    <message>
        <source>is told to transfer leadership to %1</source>
        <translation>收到指令：将领导权转移给 %1</translation>
    </message>
    <message>
        <source>is told to transfer leadership to the most up-to-date follower</source>
        <translation>收到指令：将领导权转移给日志最新的跟随者</translation>
    </message>
    <message>
        <source>is told to cancel the leadership transfer</source>
        <translation>收到指令：取消领导权转移</translation>
    </message>
    <message>
        <source>is told to change the membership by joint consensus: %1</source>
        <translation>收到通过联合共识变更成员的指令：%1</translation>
    </message>
    <message>
        <source>is told to make a single-server change: %1</source>
        <translation>收到单节点变更的指令：%1</translation>
    </message>
    <message>
        <source>is told to cancel the membership change</source>
        <translation>收到指令：取消成员变更</translation>
    </message>
    <message>
        <source>is told to forget its leader</source>
        <translation>收到指令：忘记领导者</translation>
    </message>
    <message>
        <source>is added as a new node; it has an empty log and is not a member yet</source>
        <translation>作为新节点加入；日志为空，尚不是成员</translation>
    </message>
    <message>
        <source>is told to force recovery from its own log: committed entries that it lacks will be lost</source>
        <translation>收到指令：以自己的日志强制恢复，其中缺少的已提交条目将丢失</translation>
    </message>
    <message>
        <source>goes back to the cluster&apos;s timers and limits</source>
        <translation>恢复使用集群的定时器和上限</translation>
    </message>
    <message>
        <source>receives a command: %1</source>
        <translation>收到命令：%1</translation>
    </message>
    <message>
        <source>a fault</source>
        <comment>a fault ends: …</comment>
        <translation>故障</translation>
    </message>
    <message>
        <source>repeats: %1</source>
        <comment>a fault …; what it is</comment>
        <translation>再次发生：%1</translation>
    </message>
    <message>
        <source>reaches its crash point</source>
        <translation>到达崩溃点</translation>
    </message>
    <message>
        <source>has lost its disk and gets an empty one</source>
        <translation>丢失磁盘，换上了空磁盘</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>you cut S1 → S2 (for 200 ms every 1 s)</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>stops repeating: %1</source>
        <comment>a fault …; what it was</comment>
        <translation>不再重复：%1</translation>
    </message>
    <message>
        <source>ends: %1</source>
        <comment>a fault …; what it was</comment>
        <translation>结束：%1</translation>
    </message>
    <message>
        <source>ends</source>
        <comment>a fault …</comment>
        <translation>结束</translation>
    </message>
    <message>
        <source>turn on the rule “%1” for %2</source>
        <translation>为 %2 启用规则“%1”</translation>
    </message>
    <message>
        <source>turn off the rule “%1” for %2</source>
        <translation>为 %2 关闭规则“%1”</translation>
    </message>
    <message>
        <source>violated a property after one of Raft&apos;s assumptions was broken: %1</source>
        <translation>在 Raft 的假设被打破后违反了性质：%1</translation>
    </message>
    <message>
        <source>violated a property: %1</source>
        <translation>违反了性质：%1</translation>
    </message>
    <message>
        <source>takes a snapshot up to index %1 (term %2, %3): %4</source>
        <translation>创建截至索引 %1 的快照（任期 %2，%3）：%4</translation>
    </message>
    <message>
        <source>starts sending %1 its snapshot up to index %2 (%3): %4</source>
        <translation>开始向 %1 发送截至索引 %2 的快照（%3）：%4</translation>
    </message>
    <message>
        <source>continues sending its snapshot to %3: %1 of %2 done</source>
        <translation>继续向 %3 发送快照：已完成 %1 / %2</translation>
    </message>
    <message>
        <source>learns that %1 has received the whole snapshot (%2)</source>
        <translation>得知 %1 已收到完整快照（%2）</translation>
    </message>
    <message>
        <source>installs a snapshot from %1, replacing its log up to index %2 (term %3, %4)</source>
        <translation>安装来自 %1 的快照，取代截至索引 %2 的日志（任期 %3，%4）</translation>
    </message>
    <message>
        <source>compacts its log: the snapshot replaces all entries before index %1</source>
        <translation>压缩日志：快照取代索引 %1 之前的所有条目</translation>
    </message>
    <message>
        <source>holds a read lease for the next %1</source>
        <translation>在接下来的 %1 内持有读租约</translation>
    </message>
    <message>
        <source>gives up its read lease</source>
        <translation>放弃读租约</translation>
    </message>
    <message>
        <source>starts a leadership transfer to %1 and stops accepting new entries</source>
        <translation>开始向 %1 转移领导权，并停止接受新条目</translation>
    </message>
    <message>
        <source>tells %1 to start an election now: %2</source>
        <translation>通知 %1 立即发起选举：%2</translation>
    </message>
    <message>
        <source>tells %1 to start an election now</source>
        <translation>通知 %1 立即发起选举</translation>
    </message>
    <message>
        <source>steps down so that %1 can take over: %2</source>
        <translation>退位，以便 %1 接任：%2</translation>
    </message>
    <message>
        <source>cancels the leadership transfer to %1: %2</source>
        <translation>取消向 %1 转移领导权：%2</translation>
    </message>
    <message>
        <source>rejects the leadership transfer: %1</source>
        <translation>拒绝领导权转移：%1</translation>
    </message>
    <message>
        <source>lets %1 catch up as a learner before the membership change</source>
        <translation>在成员变更前让 %1 以学习者身份追赶日志</translation>
    </message>
    <message>
        <source>starts catch-up round %1 for %2, up to index %3</source>
        <translation>开始 %2 的第 %1 轮追赶，目标索引 %3</translation>
    </message>
    <message>
        <source>sees that %1 has caught up: %2</source>
        <translation>发现 %1 已追上：%2</translation>
    </message>
    <message>
        <source>enters joint consensus with entry %1: decisions now need majorities of both the old and the new voters</source>
        <translation>通过条目 %1 进入联合共识：此后的决策需要新旧投票成员各自的多数派</translation>
    </message>
    <message>
        <source>changes the membership in one step with entry %1</source>
        <translation>通过条目 %1 一步变更成员</translation>
    </message>
    <message>
        <source>first adds the new nodes as learners with entry %1: the voters stay the same</source>
        <translation>先通过条目 %1 将新节点加为学习者：投票成员不变</translation>
    </message>
    <message>
        <source>leaves joint consensus with entry %1: only the new voters count from now on</source>
        <translation>通过条目 %1 退出联合共识：此后只计新投票成员</translation>
    </message>
    <message>
        <source>completes the membership change: entry %1 is committed</source>
        <translation>完成成员变更：条目 %1 已提交</translation>
    </message>
    <message>
        <source>cancels the membership change: %1</source>
        <translation>取消成员变更：%1</translation>
    </message>
    <message>
        <source>rejects the membership change: %1</source>
        <translation>拒绝成员变更：%1</translation>
    </message>
    <message>
        <source>%1 loses non-durable writes in a crash</source>
        <translation>%1 崩溃时丢失未持久化的写入</translation>
    </message>
    <message>
        <source>make %1 lose non-durable writes in a crash</source>
        <comment>you …</comment>
        <translation>让 %1 崩溃时丢失未持久化的写入</translation>
    </message>
    <message>
        <source>Log Matching (logs with the same term at an index match up to that index)</source>
        <translation>日志匹配（某索引处任期相同的日志，截至该索引完全相同）</translation>
    </message>
    <message>
        <source>cannot vote after losing a disk, so the cluster has stopped. Force recovery (--force-recovery) restarts it, but may lose committed entries</source>
        <translation>丢失磁盘后无法投票，集群因此停滞。强制恢复（--force-recovery）可使其重新运转，但可能丢失已提交的条目</translation>
    </message>
    <message>
        <source>unrecognized message · %1</source>
        <translation>无法识别的消息 · %1</translation>
    </message>
    <message>
        <source>%1 · term %2 · up to index %3 (term %4)</source>
        <translation>%1 · 任期 %2 · 截至索引 %3（任期 %4）</translation>
    </message>
    <message>
        <source>%1 · accepted</source>
        <translation>%1 · 已接受</translation>
    </message>
    <message>
        <source>restarts; its disk is not visible</source>
        <translation>重启；其磁盘不可见</translation>
    </message>
    <message>
        <source>is now in term %1</source>
        <translation>进入任期 %1</translation>
    </message>
    <message>
        <source>truncates its log from index %1</source>
        <translation>从索引 %1 起截断日志</translation>
    </message>
    <message>
        <source>commits up to index %1</source>
        <translation>提交至索引 %1</translation>
    </message>
    <message>
        <source>installs a snapshot from %1, up to index %2</source>
        <translation>安装来自 %1 的快照，截至索引 %2</translation>
    </message>
    <message>
        <source>grants %1 a pre-vote</source>
        <translation>同意 %1 的预投票请求</translation>
    </message>
    <message>
        <source>denies %1 a pre-vote</source>
        <translation>拒绝 %1 的预投票请求</translation>
    </message>
    <message>
        <source>denies %1 its vote</source>
        <translation>拒绝投票给 %1</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>投票给 %1</translation>
    </message>
    <message>
        <source>votes for %1 in term %2</source>
        <translation>在任期 %2 投票给 %1</translation>
    </message>
    <message>
        <source>starts an election</source>
        <translation>发起选举</translation>
    </message>
    <message>
        <source>starts an election for term %1</source>
        <translation>发起任期 %1 的选举</translation>
    </message>
    <message>
        <source>becomes leader of an unknown term</source>
        <translation>成为领导者，任期未知</translation>
    </message>
    <message>
        <source>becomes leader of term %1</source>
        <translation>成为任期 %1 的领导者</translation>
    </message>
    <message>
        <source>requests pre-votes</source>
        <translation>请求预投票</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>退位</translation>
    </message>
    <message>
        <source>becomes a follower</source>
        <translation>成为跟随者</translation>
    </message>
    <message>
        <source>becomes a learner</source>
        <translation>成为学习者</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>receives a read from “%1”: %2</source>
        <translation>收到“%1”的读请求：%2</translation>
    </message>
    <message>
        <source>replies to “%1”: %2</source>
        <translation>响应“%1”：%2</translation>
    </message>
    <message>
        <source>the test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>injects a fault: %1</source>
        <comment>the test …</comment>
        <translation>注入故障：%1</translation>
    </message>
    <message>
        <source>packet loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>steps happen in the required order, such as persisting before sending</source>
        <translation>各步骤按要求的顺序进行，例如先持久化再发送</translation>
    </message>
    <message>
        <source>knows of the commit up to index %1</source>
        <translation>得知已提交到索引 %1</translation>
    </message>
    <message>
        <source>accepts %1 in Start(): index %2, term %3</source>
        <translation>在 Start() 中接受 %1：索引 %2，任期 %3</translation>
    </message>
    <message>
        <source>refuses %1 in Start()</source>
        <translation>在 Start() 中拒绝 %1</translation>
    </message>
    <message>
        <source>reports in GetState() that it leads term %1</source>
        <translation>在 GetState() 中报告自己是任期 %1 的领导者</translation>
    </message>
    <message>
        <source>reports in GetState() that it is in term %1 and does not lead</source>
        <translation>在 GetState() 中报告自己处于任期 %1，不是领导者</translation>
    </message>
    <message>
        <source>applies %1 at index %2</source>
        <translation>在索引 %2 应用 %1</translation>
    </message>
    <message>
        <source>applies a snapshot up to index %1</source>
        <translation>应用截至索引 %1 的快照</translation>
    </message>
    <message>
        <source>is given a snapshot up to index %1</source>
        <translation>得到截至索引 %1 的快照</translation>
    </message>
    <message>
        <source>persists %1: %2</source>
        <translation>持久化 %1：%2</translation>
    </message>
    <message>
        <source>reads back %1: %2</source>
        <translation>读回 %1：%2</translation>
    </message>
    <message>
        <source>holds a lock and is blocked at %1 (%2)</source>
        <translation>持有锁并阻塞在 %1（%2）</translation>
    </message>
    <message>
        <source>waits at %1 (%2)</source>
        <translation>在 %1 处等待（%2）</translation>
    </message>
    <message>
        <source>can leave %1 without unlocking</source>
        <translation>可能未解锁就离开 %1</translation>
    </message>
    <message>
        <source>the exam stages %1</source>
        <translation>考试开始构造 %1 的场景</translation>
    </message>
    <message>
        <source>the test passes</source>
        <translation>测试通过</translation>
    </message>
    <message>
        <source>the test fails</source>
        <translation>测试失败</translation>
    </message>
    <message>
        <source>the test fails: %1</source>
        <translation>测试失败：%1</translation>
    </message>
    <message>
        <source>the program panics at %1: %2</source>
        <translation>程序在 %1 处 panic：%2</translation>
    </message>
    <message>
        <source>Go reports a data race between %1 and %2</source>
        <translation>Go 报告 %1 与 %2 之间存在数据竞争</translation>
    </message>
    <message>
        <source>the machine did not run the test for %1</source>
        <translation>机器有 %1 没有运行测试</translation>
    </message>
    <message>
        <source>tester:</source>
        <translation>测试程序：</translation>
    </message>
    <message>
        <source>heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>%1 replies</source>
        <comment>a message type</comment>
        <translation>%1 响应</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <comment>a message type</comment>
        <translation>%1 消息</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <comment>packets, nodes</comment>
        <translation>来自 %2 的%1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>packets, nodes</comment>
        <translation>发往 %2 的%1</translation>
    </message>
    <message>
        <source>%1 (only the next one)</source>
        <translation>%1（仅下一个）</translation>
    </message>
    <message>
        <source>%1 (only the next %2)</source>
        <translation>%1（仅接下来的 %2 个）</translation>
    </message>
    <message>
        <source>a packet rule that drops %1</source>
        <translation>丢弃%1的数据包规则</translation>
    </message>
    <message>
        <source>a packet rule that delays %1 by %2</source>
        <translation>将%1延迟 %2 的数据包规则</translation>
    </message>
    <message>
        <source>a packet rule that duplicates %1</source>
        <translation>复制%1的数据包规则</translation>
    </message>
    <message>
        <source>a packet rule that corrupts %1</source>
        <translation>损坏%1的数据包规则</translation>
    </message>
    <message>
        <source>a packet rule that reorders %1</source>
        <translation>使%1乱序的数据包规则</translation>
    </message>
    <message>
        <source>a packet rule that holds %1</source>
        <translation>暂扣%1的数据包规则</translation>
    </message>
    <message>
        <source>add %1</source>
        <comment>you …; a packet rule that …</comment>
        <translation>添加%1</translation>
    </message>
    <message>
        <source>call %1: a clerk gets %2</source>
        <translation>调用 %1：Clerk 读取 %2</translation>
    </message>
    <message>
        <source>call %1: a clerk sets %2 to %3</source>
        <translation>调用 %1：Clerk 把 %2 设为 %3</translation>
    </message>
    <message>
        <source>call %1: a clerk appends %3 to %2</source>
        <translation>调用 %1：Clerk 把 %3 追加到 %2</translation>
    </message>
    <message>
        <source>call %1 returns</source>
        <translation>调用 %1 返回</translation>
    </message>
    <message>
        <source>answers a request at %1: %2</source>
        <translation>在 %1 回复请求：%2</translation>
    </message>
    <message>
        <source>the test runs in virtual time, with seed %1</source>
        <translation>测试在虚拟时间中运行，种子为 %1</translation>
    </message>
    <message>
        <source>is asked for no snapshots, because it has no Snapshot() or no SnapshotValid</source>
        <translation>不会被要求生成快照，因为它没有 Snapshot() 或没有 SnapshotValid</translation>
    </message>
    <message>
        <source>warning: %1 in a message of %2, as Raftarium reads it, does not fit what that node did</source>
        <translation>警告：按 Raftarium 的解读，%2 的一条消息中的 %1 与该节点的实际行为不符</translation>
    </message>
    <message>
        <source>warning: the messages of %1 suggest %2, but nothing else confirms that</source>
        <translation>警告：%1 的消息表明可能存在 %2，但没有其他证据证实</translation>
    </message>
    <message>
        <source>is delayed for %1 before the lock at %2</source>
        <translation>在 %2 处加锁前被延迟 %1</translation>
    </message>
    <message>
        <source>the run is lost: every fork from here failed too</source>
        <translation>运行已注定失败：从这里开始的每个分叉也都失败了</translation>
    </message>
    <message>
        <source>the run fails</source>
        <translation>运行失败</translation>
    </message>
    <message>
        <source>the run fails: %1</source>
        <translation>运行失败：%1</translation>
    </message>
    <message>
        <source>its first election timeout was shortened to %1 to get the run going</source>
        <translation>为了让运行尽快开始，其首次选举超时被缩短为 %1</translation>
    </message>
    <message>
        <source>it has votes from %1</source>
        <comment>a majority of both</comment>
        <translation>已获得%1的选票</translation>
    </message>
    <message>
        <source>it has pre-votes from %1</source>
        <comment>a majority of both</comment>
        <translation>已获得%1的预投票</translation>
    </message>
    <message>
        <source>a majority of both the old voters (%1) and the new voters (%2)</source>
        <translation>旧投票成员（%1）和新投票成员（%2）各自的多数派</translation>
    </message>
    <message>
        <source>gets a first election timeout of only %1, to get the run going</source>
        <translation>首次选举超时仅为 %1，以便运行尽快开始</translation>
    </message>
    <message>
        <source>entry %1 is stored on %2. It is from term %3, not the current term %4, but the rule “%5” is off</source>
        <comment>a majority of both</comment>
        <translation>条目 %1 已存储在%2上。它属于任期 %3 而非当前任期 %4，但规则“%5”已关闭</translation>
    </message>
    <message>
        <source>entry %1 is stored on %2</source>
        <comment>a majority of both</comment>
        <translation>条目 %1 已存储在%2上</translation>
    </message>
    <message>
        <source>remains: %1</source>
        <comment>a fault …; what it is</comment>
        <translation>仍然存在：%1</translation>
    </message>
    <message>
        <source>the program exits: %1</source>
        <translation>程序退出：%1</translation>
    </message>
    <message>
        <source>turn on elections by hand</source>
        <comment>you …</comment>
        <translation>启用手动选举</translation>
    </message>
    <message>
        <source>turn off elections by hand</source>
        <comment>you …</comment>
        <translation>关闭手动选举</translation>
    </message>
    <message>
        <source>choose the rule set “%1”</source>
        <comment>you …</comment>
        <translation>选择规则集“%1”</translation>
    </message>
    <message>
        <source>choose the rule set “%1” for %2</source>
        <comment>you …</comment>
        <translation>为 %2 选择规则集“%1”</translation>
    </message>
    <message>
        <source>cut the link between %1 and %2</source>
        <comment>you …</comment>
        <translation>切断 %1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>restore the link between %1 and %2</source>
        <comment>you …</comment>
        <translation>恢复 %1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>you do this, do that</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>you do this and do that</comment>
        <translation>%1，并%2</translation>
    </message>
    <message numerus="yes">
        <source>%1 and give %n more commands</source>
        <comment>you …</comment>
        <translation>
            <numerusform>%1，并发出另外 %n 条命令</numerusform>
        </translation>
    </message>
    <message>
        <source>change the settings of all nodes: %1</source>
        <comment>you …</comment>
        <translation>更改所有节点的设置：%1</translation>
    </message>
    <message>
        <source>change the settings of %1: %2</source>
        <comment>you …</comment>
        <translation>更改 %1 的设置：%2</translation>
    </message>
    <message>
        <source>min. election timeout</source>
        <translation>最小选举超时</translation>
    </message>
    <message>
        <source>max. election timeout</source>
        <translation>最大选举超时</translation>
    </message>
    <message>
        <source>heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>max. messages in flight</source>
        <translation>在途消息上限</translation>
    </message>
    <message>
        <source>max. bytes in flight</source>
        <translation>在途字节上限</translation>
    </message>
    <message>
        <source>max. uncommitted bytes</source>
        <translation>未提交字节上限</translation>
    </message>
    <message>
        <source>max. pending reads</source>
        <translation>待处理读取上限</translation>
    </message>
    <message>
        <source>snapshot entry threshold</source>
        <translation>快照条目数阈值</translation>
    </message>
    <message>
        <source>snapshot size threshold</source>
        <translation>快照大小阈值</translation>
    </message>
    <message>
        <source>entries kept</source>
        <translation>保留的条目</translation>
    </message>
    <message>
        <source>max. chunks in flight</source>
        <translation>在途快照块上限</translation>
    </message>
    <message>
        <source>gets new settings: %1</source>
        <translation>采用新的设置：%1</translation>
    </message>
    <message>
        <source>%1 · term %2 · after index %3 (term %4) · leader&apos;s commit index %5</source>
        <translation>%1 · 任期 %2 · 索引 %3（任期 %4）之后 · 领导者的提交索引 %5</translation>
    </message>
    <message>
        <source>%1 · term %2 · 1 entry after index %3 (term %4) · leader&apos;s commit index %5</source>
        <translation>%1 · 任期 %2 · 索引 %3（任期 %4）之后的 1 个条目 · 领导者的提交索引 %5</translation>
    </message>
    <message numerus="yes">
        <source>%1 · term %2 · %n entries after index %3 (term %4) · leader&apos;s commit index %5</source>
        <translation>
            <numerusform>%1 · 任期 %2 · 索引 %3（任期 %4）之后的 %n 个条目 · 领导者的提交索引 %5</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::NewClusterDialog</name>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Teaching: slow enough to watch</source>
        <translation>教学：慢到足以看清</translation>
    </message>
    <message>
        <source>Fast local network</source>
        <translation>高速局域网</translation>
    </message>
    <message>
        <source>Across continents</source>
        <translation>跨洲</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>to</source>
        <comment>from … to …</comment>
        <translation>至</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>Jitter ±</source>
        <translation>抖动 ±</translation>
    </message>
    <message>
        <source>Disk latency</source>
        <translation>磁盘延迟</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Directory for the disks</source>
        <translation>磁盘目录</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>实验室</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>时间参数</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Link delay</source>
        <translation>链路延迟</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>上限</translation>
    </message>
    <message>
        <source>Virtual time and simulated disks, at any speed. The same seed gives the same run.</source>
        <translation>虚拟时间和模拟磁盘，速度任意。相同的种子得到相同的运行。</translation>
    </message>
    <message>
        <source>Real UDP sockets, real disks and the system clock.</source>
        <translation>真实的 UDP 套接字、真实磁盘和系统时钟。</translation>
    </message>
    <message>
        <source>Pick a random seed</source>
        <translation>随机选取种子</translation>
    </message>
    <message>
        <source>Store disks in</source>
        <translation>磁盘存放于</translation>
    </message>
    <message>
        <source>Choose individual rules</source>
        <translation>逐条选择规则</translation>
    </message>
    <message>
        <source>Choose limits for flow control and snapshots</source>
        <translation>设置流量控制和快照的上限</translation>
    </message>
    <message>
        <source>Minimum election timeout</source>
        <translation>最小选举超时</translation>
    </message>
    <message>
        <source>Maximum election timeout</source>
        <translation>最大选举超时</translation>
    </message>
    <message>
        <source>The maximum election timeout must not be less than the minimum.</source>
        <translation>最大选举超时不得小于最小选举超时。</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout.</source>
        <translation>心跳间隔必须短于最小选举超时。</translation>
    </message>
    <message>
        <source>The seed must be a whole number up to 9007199254740991.</source>
        <translation>种子必须是不超过 9007199254740991 的非负整数。</translation>
    </message>
    <message>
        <source>Choose a directory for the disks, or clear “Store disks in”.</source>
        <translation>请为磁盘选择目录，或取消勾选“磁盘存放于”。</translation>
    </message>
    <message>
        <source>The link delay is long for this election timeout. The cluster stays safe, but it may struggle to keep a leader.</source>
        <translation>相对于此选举超时，链路延迟偏长。集群仍然安全，但领导者可能难以稳定。</translation>
    </message>
    <message>
        <source>With a fixed election timeout, nodes time out together, so split votes are likely.</source>
        <translation>选举超时固定时，各节点会同时超时，容易出现选票瓜分。</translation>
    </message>
    <message>
        <source>If the directory contains a cluster, that cluster is reopened with its own nodes, settings and data.</source>
        <translation>若目录中已有集群，将按其原有的节点、设置和数据重新打开。</translation>
    </message>
    <message>
        <source>Defaults</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>A cluster with an even number of nodes tolerates no more failures than a cluster with one node fewer.</source>
        <translation>节点数为偶数的集群，容错能力并不比少一个节点时更强。</translation>
    </message>
    <message>
        <source>Elections by hand</source>
        <translation>手动选举</translation>
    </message>
</context>
<context>
    <name>ui::NodesPlot</name>
    <message>
        <source>Terms</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>提交索引</translation>
    </message>
    <message>
        <source>term %1: %2</source>
        <translation>任期 %1：%2</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>Commit lag (entries)</source>
        <translation>提交滞后（条目数）</translation>
    </message>
    <message>
        <source>Pending disk writes</source>
        <translation>待完成的磁盘写入</translation>
    </message>
    <message>
        <source>No elections yet.</source>
        <translation>还没有选举。</translation>
    </message>
    <message>
        <source>latest term: %1</source>
        <translation>最新任期：%1</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>尚未提交任何内容。请追加一个条目。</translation>
    </message>
    <message>
        <source>No node has fallen behind.</source>
        <translation>没有节点落后过。</translation>
    </message>
    <message>
        <source>%1 is behind by %2</source>
        <comment>a node; so many entries</comment>
        <translation>%1 落后 %2</translation>
    </message>
    <message>
        <source>no node is behind</source>
        <translation>没有节点落后</translation>
    </message>
    <message>
        <source>No disk writes yet.</source>
        <translation>还没有磁盘写入。</translation>
    </message>
    <message>
        <source>%1 pending on %2</source>
        <comment>so many writes; a node</comment>
        <translation>%2 上待完成：%1</translation>
    </message>
    <message>
        <source>none pending</source>
        <translation>没有待完成的写入</translation>
    </message>
    <message>
        <source>commit index %1: %2</source>
        <translation>提交索引 %1：%2</translation>
    </message>
    <message>
        <source>behind by %1: %2</source>
        <comment>so many entries; nodes</comment>
        <translation>落后 %1：%2</translation>
    </message>
    <message>
        <source>%1 pending: %2</source>
        <comment>so many writes; nodes</comment>
        <translation>待完成 %1：%2</translation>
    </message>
    <message>
        <source>highest of all nodes</source>
        <translation>各节点最高值</translation>
    </message>
    <message>
        <source>lowest</source>
        <translation>最低值</translation>
    </message>
</context>
<context>
    <name>ui::OutagePlot</name>
    <message>
        <source>%1 without a leader so far</source>
        <translation>至今共 %1 没有领导者</translation>
    </message>
    <message numerus="yes">
        <source>%1 in %Ln outage(s), longest %2</source>
        <comment>a duration; how often; a duration</comment>
        <translation>
            <numerusform>中断 %Ln 次，共 %1，最长 %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 without a leader, %2 unable to commit</source>
        <comment>two durations</comment>
        <translation>%1 没有领导者，%2 无法提交</translation>
    </message>
    <message>
        <source>Total outage time (s)</source>
        <translation>累计不可用时间（s）</translation>
    </message>
    <message>
        <source>without a leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>unable to commit</source>
        <translation>无法提交</translation>
    </message>
</context>
<context>
    <name>ui::PacketsModel</name>
    <message>
        <source>in %1</source>
        <comment>arrives</comment>
        <translation>%1 后</translation>
    </message>
    <message>
        <source>now</source>
        <comment>arrives</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>held</source>
        <translation>已暂扣</translation>
    </message>
    <message>
        <source>From</source>
        <translation>来自</translation>
    </message>
    <message>
        <source>To</source>
        <translation>发往</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>已历时</translation>
    </message>
    <message>
        <source>just sent</source>
        <translation>刚发出</translation>
    </message>
    <message>
        <source>to be reordered</source>
        <comment>for other packets to pass</comment>
        <translation>等待乱序</translation>
    </message>
    <message>
        <source>held up to %1</source>
        <comment>for other packets to pass</comment>
        <translation>最多暂扣 %1</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>送达</translation>
    </message>
</context>
<context>
    <name>ui::PacketsPanel</name>
    <message>
        <source>Release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>暂扣</translation>
    </message>
    <message>
        <source>Breakpoints</source>
        <translation>断点</translation>
    </message>
    <message>
        <source>Breakpoints (%1)</source>
        <translation>断点（%1）</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手动</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>立即投递</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Release all</source>
        <translation>全部放行</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>No packets in flight. Slow down or pause to catch one.</source>
        <translation>没有在途数据包。减速或暂停即可捕捉。</translation>
    </message>
    <message>
        <source>%1 in flight, %2 of them held</source>
        <translation>%1 个在途，其中 %2 个被暂扣</translation>
    </message>
    <message>
        <source>Select a packet in the list or in the cluster picture.</source>
        <translation>请在列表或集群图中选择一个数据包。</translation>
    </message>
    <message>
        <source>This message is too large for a datagram.</source>
        <translation>此消息超出数据报的大小上限。</translation>
    </message>
    <message>
        <source>%1, re-encoded from the recorded message. The run&apos;s cookie is not recorded and appears as 0.</source>
        <translation>%1，由记录的消息重新编码而成。运行的 cookie 未被记录，显示为 0。</translation>
    </message>
    <message>
        <source>The Lab passes messages in memory.</source>
        <translation>实验室在内存中传递消息。</translation>
    </message>
    <message>
        <source>The snapshot data is omitted.</source>
        <translation>快照数据已省略。</translation>
    </message>
    <message>
        <source>Paused at breakpoint: %1</source>
        <translation>已在断点处暂停：%1</translation>
    </message>
    <message>
        <source>Manual delivery</source>
        <translation>手动投递</translation>
    </message>
    <message>
        <source>Packets wait until you deliver them.</source>
        <translation>数据包等待你手动投递。</translation>
    </message>
    <message>
        <source>Hold every packet until you deliver or release it. Timers keep running unless you pause.</source>
        <translation>暂扣每个数据包，直到你投递或放行。除非暂停，否则定时器照常运行。</translation>
    </message>
    <message>
        <source>Packets in flight</source>
        <translation>在途数据包</translation>
    </message>
    <message>
        <source>Return delivers the selected packet now. Delete drops it.</source>
        <translation>回车键立即投递所选数据包，Delete 将其丢弃。</translation>
    </message>
    <message>
        <source>Deliver this packet immediately, even if it is delayed or held (Return)</source>
        <translation>立即投递此数据包，即使它被延迟或暂扣（回车键）</translation>
    </message>
    <message>
        <source>Drop this packet (Delete)</source>
        <translation>丢弃此数据包（Delete）</translation>
    </message>
    <message>
        <source>Send a duplicate of this packet</source>
        <translation>重复发送此数据包</translation>
    </message>
    <message>
        <source>Hold this packet on its link, or release it</source>
        <translation>将此数据包暂扣在链路上，或将其放行</translation>
    </message>
    <message>
        <source>Reorder</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>Hold this packet until another one on the same link overtakes it</source>
        <translation>暂扣此数据包，直到同一链路上的另一个数据包超越它</translation>
    </message>
    <message>
        <source>Release all held packets. Held links continue to hold new packets.</source>
        <translation>放行所有暂扣的数据包。处于暂扣状态的链路仍会暂扣新数据包。</translation>
    </message>
    <message>
        <source>Fields of the selected packet</source>
        <translation>所选数据包的字段</translation>
    </message>
    <message>
        <source>Bytes of the selected packet</source>
        <translation>所选数据包的字节</translation>
    </message>
    <message>
        <source>No breakpoints yet. Add one to pause the cluster when its condition is met.</source>
        <translation>还没有断点。添加后，集群会在条件满足时暂停。</translation>
    </message>
    <message>
        <source>The bytes of another program&apos;s messages are not recorded.</source>
        <translation>未记录其他程序消息的原始字节。</translation>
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
        <translation>一页看懂 Raft</translation>
    </message>
    <message>
        <source>%1 · not used yet</source>
        <comment>section of the paper</comment>
        <translation>%1 · 尚未用到</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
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
        <translation>尚未用到。</translation>
    </message>
    <message>
        <source>Next use: %1 ›</source>
        <comment>an instant</comment>
        <translation>下次使用：%1 ›</translation>
    </message>
    <message>
        <source>Show rule: %1 ›</source>
        <translation>显示规则：%1 ›</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording. Each rule lights up here when a node uses it.</source>
        <translation>请启动集群或打开运行记录。节点用到某条规则时，它会在此亮起。</translation>
    </message>
    <message>
        <source>The rules of the paper&apos;s Figure 2, plus extensions. A rule lights up in the term&apos;s color when a node uses it. Click a rule to see its latest uses.</source>
        <translation>论文图 2 中的规则及其扩展。节点用到某条规则时，它会以任期的颜色亮起。点击规则可查看最近的使用情况。</translation>
    </message>
    <message>
        <source>Turned off: %1</source>
        <comment>a rule of the rule book</comment>
        <translation>已关闭：%1</translation>
    </message>
    <message>
        <source>used %1×</source>
        <comment>so many times</comment>
        <translation>已用 %1 次</translation>
    </message>
    <message>
        <source>in use now, term %1</source>
        <translation>正在使用，任期 %1</translation>
    </message>
    <message>
        <source>This run does not record why its nodes acted. A rule lights up only when an event shows it, so a dark rule may still have been used.</source>
        <translation>这次运行未记录节点行为的原因。规则只在有事件佐证时才亮起，因此未亮起的规则也可能用到过。</translation>
    </message>
    <message>
        <source>%1 · use unknown</source>
        <comment>section of the paper</comment>
        <translation>%1 · 使用情况未知</translation>
    </message>
    <message>
        <source>Go to its arrival ›</source>
        <translation>跳到消息到达时 ›</translation>
    </message>
    <message>
        <source>Answer the question first, so that the checks do not give it away.</source>
        <translation>请先回答问题，以免检查过程透露答案。</translation>
    </message>
</context>
<context>
    <name>ui::PaletteModel</name>
    <message>
        <source>%1, in %2, shortcut %3</source>
        <translation>%1，位于%2，快捷键 %3</translation>
    </message>
    <message>
        <source>%1, in %2</source>
        <translation>%1，位于%2</translation>
    </message>
    <message>
        <source>for %1</source>
        <comment>how long a fault lasts</comment>
        <translation>持续 %1</translation>
    </message>
    <message>
        <source>every %1</source>
        <comment>how often a fault repeats</comment>
        <translation>每 %1 一次</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>action, arguments</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>No node matches “%1” right now.</source>
        <translation>当前没有与“%1”匹配的节点。</translation>
    </message>
    <message>
        <source>This does not apply to any node right now.</source>
        <translation>当前不适用于任何节点。</translation>
    </message>
    <message>
        <source>%1, in %2, unavailable: %3</source>
        <translation>%1，位于%2，不可用：%3</translation>
    </message>
    <message>
        <source>all</source>
        <comment>nodes, as one end of a link</comment>
        <translation>全部</translation>
    </message>
</context>
<context>
    <name>ui::PartitionDialog</name>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>第 %1 组</translation>
    </message>
    <message>
        <source>%1 (leader)</source>
        <translation>%1（领导者）</translation>
    </message>
    <message>
        <source>Put at least one node into another group.</source>
        <translation>请至少把一个节点放入另一组。</translation>
    </message>
    <message>
        <source>One group has a majority: it can elect a leader and commit.</source>
        <translation>有一组拥有多数派：它可以选出领导者并提交。</translation>
    </message>
    <message>
        <source>%1 in group %2</source>
        <translation>%1 在第 %2 组</translation>
    </message>
    <message>
        <source>One group has a majority, but too many of its nodes are down or paused. Nothing can be committed.</source>
        <translation>有一组构成多数派，但其中宕机或暂停的节点过多，无法提交任何内容。</translation>
    </message>
    <message>
        <source>No group has a majority, so nothing can be committed.</source>
        <translation>没有一组构成多数派，无法提交任何内容。</translation>
    </message>
</context>
<context>
    <name>ui::PositionDialog</name>
    <message>
        <source>New from logs</source>
        <translation>从日志新建</translation>
    </message>
    <message>
        <source>Logs as text</source>
        <translation>日志文本</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Logs on the screen</source>
        <translation>屏幕上的日志</translation>
    </message>
    <message>
        <source>Empty logs</source>
        <translation>空日志</translation>
    </message>
    <message>
        <source>Start from</source>
        <translation>选择起点</translation>
    </message>
    <message>
        <source>Higher term</source>
        <translation>提高任期</translation>
    </message>
    <message>
        <source>Lower term</source>
        <translation>降低任期</translation>
    </message>
    <message>
        <source>Remove entry</source>
        <translation>移除条目</translation>
    </message>
    <message>
        <source>Unknown log</source>
        <translation>未知日志</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>Remove node</source>
        <translation>移除节点</translation>
    </message>
    <message>
        <source>Skip to its end</source>
        <translation>跳到结尾</translation>
    </message>
    <message>
        <source>Play the run</source>
        <translation>播放这段运行</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a clause as a sentence</comment>
        <translation>%1。</translation>
    </message>
    <message>
        <source>Type or paste the terms of each log, with “/” between logs, “-” for an empty log and “?” for an unknown one. Or click a cell, and type there.</source>
        <translation>输入或粘贴每份日志的任期：日志之间用“/”分隔，“-”表示空日志，“?”表示未知日志。也可以点击单元格直接输入。</translation>
    </message>
    <message>
        <source>What becomes of an entry?</source>
        <translation>条目的命运如何？</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Show me: %1</source>
        <translation>演示给我看：%1</translation>
    </message>
    <message>
        <source>%1 The marks are ✓ for safe, ? for open and ✕ for doomed. Click an entry to ask about it.</source>
        <translation>%1标记 ✓ 表示安全，? 表示未定，✕ 表示注定丢失。点击条目即可查看它的命运。</translation>
    </message>
    <message>
        <source>Play the repair</source>
        <translation>播放修复过程</translation>
    </message>
</context>
<context>
    <name>ui::PositionModel</name>
    <message>
        <source>any</source>
        <comment>term or vote</comment>
        <translation>任意</translation>
    </message>
    <message>
        <source>Click to append an entry.</source>
        <translation>点击以追加一个条目。</translation>
    </message>
    <message>
        <source>This log is unknown.</source>
        <translation>这份日志未知。</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
</context>
<context>
    <name>ui::PreferencesDialog</name>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>偏好设置</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>高对比度</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>完整</translation>
    </message>
    <message>
        <source>Reduced</source>
        <translation>减弱</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>文字大小</translation>
    </message>
    <message>
        <source>Animations</source>
        <translation>动画</translation>
    </message>
    <message>
        <source>Tour</source>
        <translation>导览</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>Show the tour</source>
        <translation>显示导览</translation>
    </message>
</context>
<context>
    <name>ui::ProofQueue</name>
    <message>
        <source>Looking for the cause in the Lab…</source>
        <translation>正在实验室中查找原因…</translation>
    </message>
</context>
<context>
    <name>ui::RateSlider</name>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>1×</source>
        <comment>real time, on the slider</comment>
        <translation>1×</translation>
    </message>
    <message>
        <source>Speed: %1</source>
        <translation>速度：%1</translation>
    </message>
</context>
<context>
    <name>ui::RequestWatch</name>
    <message>
        <source>%1 is pending: %2 is down.</source>
        <translation>%1 等待中：%2 已宕机。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 is paused.</source>
        <translation>%1 等待中：%2 已暂停。</translation>
    </message>
    <message>
        <source>%1 is pending: index %3 is committed, but %2 has not replied yet.</source>
        <translation>%1 等待中：索引 %3 已提交，但 %2 尚未响应。</translation>
    </message>
    <message>
        <source>%1 is pending: the leader %2 has it in its log as entry %3, which is not committed yet.</source>
        <translation>%1 等待中：它是领导者 %2 日志中的条目 %3，尚未提交。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 forwarded it to %3.</source>
        <translation>%1 等待中：%2 已将其转发给 %3。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 forwarded it to %3, which is down.</source>
        <translation>%1 等待中：%2 已将其转发给 %3，但后者已宕机。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 has it in its log as uncommitted entry %3, but is not the leader now.</source>
        <translation>%1 等待中：它是 %2 日志中未提交的条目 %3，但该节点现在不是领导者。</translation>
    </message>
    <message>
        <source>%1 is pending: it was entry %3 in the log of %2, but a new leader overwrote it.</source>
        <translation>%1 等待中：它曾是 %2 日志中的条目 %3，但已被新领导者覆盖。</translation>
    </message>
    <message>
        <source>%1 is pending: the leader %2 must hear from a majority first.</source>
        <translation>%1 等待中：领导者 %2 必须先收到多数派的响应。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 will forward it when it hears from a leader.</source>
        <translation>%1 等待中：%2 收到领导者的消息后会转发它。</translation>
    </message>
    <message>
        <source>The request times out in %1 (%2 at this speed).</source>
        <translation>请求将在 %1 后超时（按当前速度为 %2）。</translation>
    </message>
    <message>
        <source>The request times out in %1.</source>
        <translation>请求将在 %1 后超时。</translation>
    </message>
    <message>
        <source>%1 is pending: %2 has not replied yet.</source>
        <translation>%1 等待中：%2 尚未响应。</translation>
    </message>
</context>
<context>
    <name>ui::RequestsModel</name>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 至 %2</translation>
    </message>
    <message>
        <source>open a session</source>
        <translation>打开会话</translation>
    </message>
    <message>
        <source>close session %1</source>
        <translation>关闭会话 %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1 (×%2)</source>
        <comment>serial and attempts</comment>
        <translation>%1（×%2）</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>index and how it was read</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>序号</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>local, may be stale</source>
        <translation>本地，可能过期</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>accepted: %1</source>
        <translation>已接受：%1</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已拒绝</translation>
    </message>
    <message numerus="yes">
        <source>Sent at %1, %n attempts</source>
        <translation>
            <numerusform>发送于 %1，尝试 %n 次</numerusform>
        </translation>
    </message>
    <message>
        <source>Session %1 ensures that it is applied at most once.</source>
        <translation>会话 %1 保证它至多应用一次。</translation>
    </message>
    <message>
        <source>Read mode: %1</source>
        <translation>读取模式：%1</translation>
    </message>
    <message>
        <source>Read at index %1: %2</source>
        <translation>在索引 %1 处读取：%2</translation>
    </message>
    <message>
        <source>The request may have taken effect, or may still do so.</source>
        <translation>请求可能已生效，也可能稍后生效。</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
</context>
<context>
    <name>ui::RuleSetBox</name>
    <message>
        <source>Some rules were changed individually.</source>
        <translation>部分规则已单独更改。</translation>
    </message>
    <message>
        <source>Rule set</source>
        <translation>规则集</translation>
    </message>
</context>
<context>
    <name>ui::RulesBrowser</name>
    <message>
        <source>%1: off</source>
        <translation>%1：已关闭</translation>
    </message>
    <message>
        <source>Find a rule</source>
        <translation>查找规则</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>已更改</translation>
    </message>
    <message>
        <source>%1
Without it: %2</source>
        <translation>%1
若没有它：%2</translation>
    </message>
    <message>
        <source>Play it without this rule</source>
        <translation>关闭此规则后播放</translation>
    </message>
    <message>
        <source>Show only the rules that differ from the rule set</source>
        <translation>只显示与规则集不同的规则</translation>
    </message>
    <message>
        <source>Reset all rules to the rule set</source>
        <translation>按规则集重置所有规则</translation>
    </message>
    <message>
        <source>Raft rules</source>
        <translation>Raft 规则</translation>
    </message>
    <message>
        <source>Space turns the selected rule on or off.</source>
        <translation>按空格键启用或关闭所选规则。</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>播放课程</translation>
    </message>
    <message>
        <source>Reset all rules</source>
        <translation>重置所有规则</translation>
    </message>
</context>
<context>
    <name>ui::RulesDialog</name>
    <message>
        <source>Rules for the new cluster</source>
        <translation>新集群的规则</translation>
    </message>
</context>
<context>
    <name>ui::RulesModel</name>
    <message>
        <source>%1
Without it: %2
%3</source>
        <translation>%1
若没有它：%2
%3</translation>
    </message>
    <message>
        <source>%1, on</source>
        <translation>%1，已启用</translation>
    </message>
    <message>
        <source>%1, off</source>
        <translation>%1，已关闭</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Without it</source>
        <translation>若没有它</translation>
    </message>
    <message>
        <source>%1 (off for %2)</source>
        <translation>%1（在 %2 上关闭）</translation>
    </message>
    <message>
        <source>%1 (on for %2)</source>
        <translation>%1（在 %2 上启用）</translation>
    </message>
</context>
<context>
    <name>ui::RulesPanel</name>
    <message>
        <source>Rules of all nodes</source>
        <translation>所有节点的规则</translation>
    </message>
    <message>
        <source>Rules of %1 only</source>
        <translation>仅 %1 的规则</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>应用于</translation>
    </message>
</context>
<context>
    <name>ui::ScenariosDialog</name>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message numerus="yes">
        <source>%n captions</source>
        <translation>
            <numerusform>%n 条解说</numerusform>
        </translation>
    </message>
    <message>
        <source>Raft paper %1</source>
        <translation>Raft 论文 %1</translation>
    </message>
    <message>
        <source>Open scenario file…</source>
        <translation>打开场景文件…</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Search by topic, lesson number or section</source>
        <translation>按主题、课程编号或章节搜索</translation>
    </message>
    <message>
        <source>Search lessons</source>
        <translation>搜索课程</translation>
    </message>
    <message>
        <source>No lesson matches your search.</source>
        <translation>没有匹配的课程。</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>变体</translation>
    </message>
    <message>
        <source>Dissertation %1</source>
        <translation>博士论文 %1</translation>
    </message>
    <message>
        <source>Standard</source>
        <comment>the default variant of a lesson</comment>
        <translation>标准</translation>
    </message>
    <message>
        <source>Rules off: %1</source>
        <translation>已关闭规则：%1</translation>
    </message>
    <message>
        <source>Open course folder…</source>
        <translation>打开课程集文件夹…</translation>
    </message>
    <message>
        <source>Built-in course</source>
        <translation>内置课程集</translation>
    </message>
    <message>
        <source>%1 of %2 completed</source>
        <translation>已完成 %1 / %2</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>章节</translation>
    </message>
</context>
<context>
    <name>ui::Session</name>
    <message>
        <source>This is a recording, so it cannot be changed.</source>
        <translation>这是运行记录，无法修改。</translation>
    </message>
    <message>
        <source>No cluster is running.</source>
        <translation>没有正在运行的集群。</translation>
    </message>
    <message>
        <source>There is no later message.</source>
        <translation>之后没有消息。</translation>
    </message>
    <message>
        <source>There is no later term.</source>
        <translation>之后没有新任期。</translation>
    </message>
    <message>
        <source>There is no later election.</source>
        <translation>之后没有选举。</translation>
    </message>
    <message>
        <source>No leader is elected after this point.</source>
        <translation>之后没有选出领导者。</translation>
    </message>
    <message>
        <source>Nothing is committed after this point.</source>
        <translation>之后没有提交。</translation>
    </message>
    <message>
        <source>No fault starts or ends after this point.</source>
        <translation>之后没有故障开始或结束。</translation>
    </message>
    <message>
        <source>There is no later violation.</source>
        <translation>之后没有违反性质。</translation>
    </message>
    <message>
        <source>This is the start of the run.</source>
        <translation>已到运行的起点。</translation>
    </message>
    <message>
        <source>There is no earlier message.</source>
        <translation>之前没有消息。</translation>
    </message>
    <message>
        <source>There is no earlier term.</source>
        <translation>没有更早的任期。</translation>
    </message>
    <message>
        <source>There is no earlier election.</source>
        <translation>之前没有选举。</translation>
    </message>
    <message>
        <source>No leader is elected before this point.</source>
        <translation>之前没有选出领导者。</translation>
    </message>
    <message>
        <source>Nothing is committed before this point.</source>
        <translation>之前没有提交。</translation>
    </message>
    <message>
        <source>No fault starts or ends before this point.</source>
        <translation>之前没有故障开始或结束。</translation>
    </message>
    <message>
        <source>There is no earlier violation.</source>
        <translation>之前没有违反性质。</translation>
    </message>
    <message>
        <source>There is no later fault. Inject one first.</source>
        <translation>之后没有故障。请先注入一个。</translation>
    </message>
    <message>
        <source>This cluster runs in real time, so only its past can be shown faster.</source>
        <translation>此集群实时运行，只能加速播放已发生的部分。</translation>
    </message>
    <message>
        <source>Nothing found so far. The recording is still being read.</source>
        <translation>暂未找到。运行记录仍在读取中。</translation>
    </message>
    <message>
        <source>There is no later step.</source>
        <translation>之后没有更多步骤。</translation>
    </message>
</context>
<context>
    <name>ui::ShortcutOverview</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Actions and their shortcuts</source>
        <translation>操作及其快捷键</translation>
    </message>
    <message>
        <source>New shortcut</source>
        <translation>新快捷键</translation>
    </message>
    <message>
        <source>Assign</source>
        <translation>指定</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Select an action to change its shortcut.</source>
        <translation>选择操作以更改其快捷键。</translation>
    </message>
    <message>
        <source>Filter actions</source>
        <translation>筛选操作</translation>
    </message>
</context>
<context>
    <name>ui::SpaceTimePanel</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>All terms</source>
        <translation>所有任期</translation>
    </message>
    <message>
        <source>Term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>Filters</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Causes and effects</source>
        <translation>因果</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>PNG, SVG or PDF</source>
        <translation>PNG、SVG 或 PDF</translation>
    </message>
    <message numerus="yes">
        <source>%Ln messages</source>
        <translation>
            <numerusform>%Ln 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter messages and events by kind, node and term</source>
        <translation>按类型、节点和任期筛选消息与事件</translation>
    </message>
    <message>
        <source>Point at an event or message to highlight its possible causes and effects</source>
        <translation>指向事件或消息，突出显示其可能的原因和影响</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>旋转</translation>
    </message>
    <message>
        <source>Switch between a horizontal and a vertical time axis</source>
        <translation>在水平和垂直时间轴之间切换</translation>
    </message>
    <message>
        <source>Show a longer time range. You can also use the mouse wheel.</source>
        <translation>显示更长的时间范围。也可使用鼠标滚轮。</translation>
    </message>
    <message>
        <source>Show a shorter time range, down to microseconds</source>
        <translation>显示更短的时间范围，可细至微秒</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>适应窗口</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>显示整个运行</translation>
    </message>
    <message>
        <source>Follow the playhead</source>
        <translation>跟随播放位置</translation>
    </message>
    <message>
        <source>Scroll to keep the playhead in view</source>
        <translation>自动滚动，使播放位置始终可见</translation>
    </message>
    <message>
        <source>Export picture…</source>
        <translation>导出图片…</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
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
发送于 %4</translation>
    </message>
    <message>
        <source>%1, arrived after %2</source>
        <translation>%1，%2 后到达</translation>
    </message>
    <message>
        <source>%1, arrived after %2 and changed nothing</source>
        <translation>%1，%2 后到达，未改变任何内容</translation>
    </message>
    <message>
        <source>%1, arrived after %2 and changed nothing: %3</source>
        <translation>%1，%2 后到达，未改变任何内容：%3</translation>
    </message>
    <message>
        <source>%1, lost after %2: %3</source>
        <translation>%1，%2 后丢失：%3</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is a follower in term %2</source>
        <translation>%1 是任期 %2 的跟随者</translation>
    </message>
    <message>
        <source>%1 is a learner in term %2</source>
        <translation>%1 是任期 %2 的学习者</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %2</source>
        <translation>%1 是任期 %2 的候选者</translation>
    </message>
    <message>
        <source>%1
%2 to %3</source>
        <translation>%1
%2 至 %3</translation>
    </message>
    <message>
        <source>%1
since %2</source>
        <translation>%1
自 %2 起</translation>
    </message>
    <message numerus="yes">
        <source>%1
… and %n more here. Zoom in to see them.</source>
        <translation>
            <numerusform>%1
……此处还有 %n 个。请放大查看。</numerusform>
        </translation>
    </message>
    <message>
        <source>Space-time diagram</source>
        <translation>时空图</translation>
    </message>
    <message>
        <source>%1 → %2, duplicated by the network
%3
Sent at %4</source>
        <comment>from, to, what it says, when</comment>
        <translation>%1 → %2，网络产生的重复包
%3
发送于 %4</translation>
    </message>
    <message>
        <source>%1, held on the link</source>
        <translation>%1，暂扣在链路上</translation>
    </message>
    <message>
        <source>%1, queued at the paused receiver</source>
        <translation>%1，在已暂停的接收方排队</translation>
    </message>
    <message>
        <source>%1, in flight</source>
        <translation>%1，在途</translation>
    </message>
    <message>
        <source>%1 has not started yet</source>
        <translation>%1 尚未启动</translation>
    </message>
    <message>
        <source>%1 is paused in term %2</source>
        <translation>%1 已暂停，处于任期 %2</translation>
    </message>
    <message>
        <source>%1 is a pre-candidate in term %2</source>
        <translation>%1 是任期 %2 的预候选者</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2</source>
        <translation>%1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>Each node has a lane. Messages are arrows and events are marks. The arrow keys move between events and lanes. Hold Shift to scroll instead. Plus and Minus zoom, and 0 shows the whole run. Return goes to the selected event. End returns to the present.</source>
        <translation>每个节点一条泳道，箭头表示消息，标记表示事件。方向键在事件和泳道间移动，按住 Shift 则滚动。加减号缩放，0 显示整个运行。回车键前往所选事件，End 回到现在。</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Start a cluster with %1, or open a recording with %2.</source>
        <translation>尚未发生任何事。用 %1 启动集群，或用 %2 打开运行记录。</translation>
    </message>
</context>
<context>
    <name>ui::Standing</name>
    <message>
        <source>committed; durability unknown</source>
        <translation>已提交；是否持久化未知</translation>
    </message>
    <message>
        <source>not known to be committed; durability unknown</source>
        <translation>是否提交未知；是否持久化未知</translation>
    </message>
    <message>
        <source>told of its commit, but not seen to apply it</source>
        <translation>已被告知提交，但未观察到应用</translation>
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
        <translation>%1 未设置</translation>
    </message>
    <message>
        <source>%1
down</source>
        <comment>node</comment>
        <translation>%1
已宕机</translation>
    </message>
    <message>
        <source>%1 on %2, which has applied up to index %3</source>
        <comment>key = value, node, index</comment>
        <translation>%2 上 %1，该节点已应用到索引 %3</translation>
    </message>
    <message>
        <source>%1 on %2, which has only applied up to index %3. %4 has reached index %5.</source>
        <comment>key = value, node, index, node, index</comment>
        <translation>%2 上 %1，该节点只应用到索引 %3，而 %4 已到索引 %5。</translation>
    </message>
    <message>
        <source>%1 on %2, but another node has a different value at the same index. This violates State Machine Safety (%3).</source>
        <translation>%2 上 %1，但另一节点在同一索引处的值不同。这违反了状态机安全性（%3）。</translation>
    </message>
    <message>
        <source>%1 loaded its state from a snapshot whose contents are not in this recording</source>
        <translation>%1 从快照加载了状态，但此运行记录不含该快照的内容</translation>
    </message>
    <message>
        <source>%1 is down. It rebuilds its state machine after a restart.</source>
        <translation>%1 已宕机。重启后会重建状态机。</translation>
    </message>
    <message>
        <source>%1
index %2</source>
        <comment>node, index that it has applied up to</comment>
        <translation>%1
索引 %2</translation>
    </message>
</context>
<context>
    <name>ui::StatePanel</name>
    <message>
        <source>No key contains “%1”.</source>
        <translation>没有键包含“%1”。</translation>
    </message>
    <message>
        <source>State of each node</source>
        <translation>每个节点的状态</translation>
    </message>
    <message>
        <source>Find a key</source>
        <translation>查找键</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Do the states agree?</source>
        <translation>各状态是否一致？</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording to see the state of each node.</source>
        <translation>启动集群或打开运行记录，即可查看各节点的状态。</translation>
    </message>
    <message>
        <source>Every key has the same value on all nodes that are up.</source>
        <translation>每个键在所有运行中的节点上都有相同的值。</translation>
    </message>
    <message>
        <source>No keys are set. Append “set x 3”, and the key appears here as each node applies the entry.</source>
        <translation>尚未设置任何键。追加“set x 3”，各节点应用该条目后，键就会显示在这里。</translation>
    </message>
    <message>
        <source>Show only the keys whose values differ between nodes</source>
        <translation>只显示在各节点上取值不同的键</translation>
    </message>
    <message>
        <source>Keys and their values on each node</source>
        <translation>各节点上的键值</translation>
    </message>
</context>
<context>
    <name>ui::StepTeller</name>
    <message>
        <source>%1 %2.</source>
        <comment>who, what happened</comment>
        <translation>%1 %2。</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>does this, does that</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>does this and does that</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <comment>does this, and does that</comment>
        <translation>%1，并%2</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 至 %2</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>a heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>AppendEntries (%1)</source>
        <translation>AppendEntries（%1）</translation>
    </message>
    <message>
        <source>a pre-vote</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>a vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>a denial</source>
        <translation>拒绝投票的回复</translation>
    </message>
    <message>
        <source>an OK</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>a rejection</source>
        <translation>拒绝回复</translation>
    </message>
    <message>
        <source>the client&apos;s request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>the reply for the client</source>
        <translation>给客户端的回复</translation>
    </message>
    <message>
        <source>The network loses %1 from %2 to %3.</source>
        <translation>网络丢失了 %2 发给 %3 的%1。</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>The network duplicates %1 from %2 to %3.</source>
        <translation>网络复制了 %2 发给 %3 的%1。</translation>
    </message>
    <message>
        <source>%3 leaves %1 from %2 in its inbox for now.</source>
        <translation>%3 暂时把 %2 发来的%1留在收件箱中。</translation>
    </message>
    <message>
        <source>The network holds back %1 from %2 to %3.</source>
        <translation>网络扣留了 %2 发给 %3 的%1。</translation>
    </message>
    <message>
        <source>The nodes %1 start.</source>
        <translation>节点 %1 启动。</translation>
    </message>
    <message numerus="yes">
        <source>%n messages are lost, and no sender is told.</source>
        <translation>
            <numerusform>%n 条消息丢失，发送方并不知情。</numerusform>
        </translation>
    </message>
    <message>
        <source>still needs more votes</source>
        <translation>仍需更多选票</translation>
    </message>
    <message>
        <source>changes nothing</source>
        <translation>状态不变</translation>
    </message>
    <message>
        <source>receives %1 from %2 as a duplicate</source>
        <translation>收到 %2 发来的%1的重复副本</translation>
    </message>
    <message>
        <source>receives %1, resent by %2</source>
        <translation>收到 %2 重发的%1</translation>
    </message>
    <message>
        <source>receives %1 from %2</source>
        <translation>收到 %2 发来的%1</translation>
    </message>
    <message numerus="yes">
        <source>receives %n requests</source>
        <translation>
            <numerusform>收到 %n 个请求</numerusform>
        </translation>
    </message>
    <message>
        <source>receives %1 from a client</source>
        <translation>收到客户端发来的%1</translation>
    </message>
    <message>
        <source>finishes a write to its disk</source>
        <translation>完成一次磁盘写入</translation>
    </message>
    <message>
        <source>now has %1 on disk</source>
        <translation>已将%1 写入磁盘</translation>
    </message>
    <message>
        <source>now has its vote on disk</source>
        <translation>已将投票写入磁盘</translation>
    </message>
    <message>
        <source>now has its term on disk</source>
        <translation>已将任期写入磁盘</translation>
    </message>
    <message>
        <source>moves to term %1</source>
        <translation>进入任期 %1</translation>
    </message>
    <message>
        <source>discards its reply to %1</source>
        <translation>丢弃给 %1 的回复</translation>
    </message>
    <message>
        <source>rejects the message</source>
        <translation>拒绝该消息</translation>
    </message>
    <message>
        <source>ignores the message</source>
        <translation>忽略该消息</translation>
    </message>
    <message>
        <source>already has %1</source>
        <translation>发现已有%1</translation>
    </message>
    <message>
        <source>appends nothing</source>
        <translation>未追加任何条目</translation>
    </message>
    <message>
        <source>deletes %1</source>
        <translation>删除%1</translation>
    </message>
    <message>
        <source>appends %1</source>
        <translation>追加%1</translation>
    </message>
    <message>
        <source>resets its election timer</source>
        <translation>重置选举定时器</translation>
    </message>
    <message>
        <source>sets matchIndex to %1</source>
        <translation>将 matchIndex 设为 %1</translation>
    </message>
    <message>
        <source>lowers nextIndex to %1</source>
        <translation>将 nextIndex 降为 %1</translation>
    </message>
    <message>
        <source>commits %1</source>
        <translation>提交%1</translation>
    </message>
    <message>
        <source>sets commitIndex to %1</source>
        <translation>将 commitIndex 设为 %1</translation>
    </message>
    <message>
        <source>applies %1</source>
        <translation>应用%1</translation>
    </message>
    <message>
        <source>replies to the client</source>
        <translation>回复客户端</translation>
    </message>
    <message numerus="yes">
        <source>sends %n messages</source>
        <translation>
            <numerusform>发送 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>resends %1 to %2</source>
        <translation>向 %2 重发%1</translation>
    </message>
    <message>
        <source>sends %1 to %2</source>
        <translation>向 %2 发送%1</translation>
    </message>
    <message>
        <source>an OK for %1</source>
        <translation>确认（%1）</translation>
    </message>
    <message>
        <source>ignores this late message</source>
        <translation>忽略这条迟到的消息</translation>
    </message>
</context>
<context>
    <name>ui::Stepper</name>
    <message>
        <source>The cluster ran for %1 without such an event. Step again to go on.</source>
        <translation>集群运行了 %1，未出现此类事件。再次单步可继续。</translation>
    </message>
    <message>
        <source>Nothing happens in the next %1 unless you give a command.</source>
        <translation>如果你不发出命令，接下来 %1 内不会发生任何事。</translation>
    </message>
</context>
<context>
    <name>ui::StreamDialog</name>
    <message>
        <source>Append a stream</source>
        <translation>追加请求流</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求数</translation>
    </message>
    <message>
        <source>Send to</source>
        <translation>发往</translation>
    </message>
    <message>
        <source>The rate is in cluster time. At 1/25 speed, 10 per second means one request every 2.5 real seconds. A rate of 0 stops the stream.</source>
        <translation>速率按集群时间计。在 1/25 速度下，每秒 10 个相当于现实中每 2.5 秒一个请求。速率为 0 则停止请求流。</translation>
    </message>
    <message>
        <source> per second</source>
        <translation> 个/秒</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>每秒请求数</translation>
    </message>
    <message>
        <source>each node in turn</source>
        <translation>各节点轮流</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>目标节点</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>应用</translation>
    </message>
</context>
<context>
    <name>ui::TimelineView</name>
    <message>
        <source>%1
%2 to %3</source>
        <translation>%1
%2 至 %3</translation>
    </message>
    <message>
        <source>%1
since %2</source>
        <translation>%1
自 %2 起</translation>
    </message>
    <message>
        <source>%1 starts an election for term %2
%3</source>
        <translation>%1 发起任期 %2 的选举
%3</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is a follower in term %2</source>
        <translation>%1 是任期 %2 的跟随者</translation>
    </message>
    <message>
        <source>%1 is a learner in term %2</source>
        <translation>%1 是任期 %2 的学习者</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %2</source>
        <translation>%1 是任期 %2 的候选者</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Playhead at %1, following the cluster</source>
        <translation>播放位置 %1，跟随集群</translation>
    </message>
    <message>
        <source>Playhead at %1 of %2</source>
        <translation>播放位置 %1，全长 %2</translation>
    </message>
    <message>
        <source>Bookmark: %1
%2</source>
        <comment>name, instant</comment>
        <translation>书签：%1
%2</translation>
    </message>
    <message>
        <source>%1 has not started yet</source>
        <translation>%1 尚未启动</translation>
    </message>
    <message>
        <source>%1 is paused in term %2</source>
        <translation>%1 已暂停，处于任期 %2</translation>
    </message>
    <message>
        <source>%1 is a pre-candidate in term %2</source>
        <translation>%1 是任期 %2 的预候选者</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2</source>
        <translation>%1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>%1
%2 to %3 (%4)</source>
        <comment>who, from, to, how long</comment>
        <translation>%1
%2 至 %3（%4）</translation>
    </message>
    <message>
        <source>Violation after a fault that Raft does not tolerate: %1
%2</source>
        <translation>发生 Raft 无法容忍的故障后违反：%1
%2</translation>
    </message>
    <message>
        <source>Violation: %1
%2</source>
        <translation>违反：%1
%2</translation>
    </message>
    <message>
        <source>%1 is elected leader for term %2
%3</source>
        <translation>%1 当选任期 %2 的领导者
%3</translation>
    </message>
    <message>
        <source>Each mark shows when new entries were committed</source>
        <translation>每个标记表示有新条目提交的时刻</translation>
    </message>
    <message>
        <source>The whole run, one row per node. Left and Right move the playhead. Home goes to the start and End to the latest event. Plus and Minus zoom, and 0 shows the whole run.</source>
        <translation>整个运行，每个节点一行。左右方向键移动播放位置，Home 前往起点，End 前往最新事件。加减号缩放，0 显示整个运行。</translation>
    </message>
</context>
<context>
    <name>ui::TrafficPlot</name>
    <message>
        <source>heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>条目</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) so far</source>
        <translation>
            <numerusform>至今 %Ln 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>No messages yet.</source>
        <translation>还没有消息。</translation>
    </message>
    <message>
        <source>no messages</source>
        <translation>没有消息</translation>
    </message>
    <message>
        <source>snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>receiver down</source>
        <translation>接收方宕机</translation>
    </message>
    <message>
        <source>dropped on purpose</source>
        <translation>有意丢弃</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <comment>an amount of data</comment>
        <translation>至今 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) so far</source>
        <translation>
            <numerusform>至今 %Ln 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was committed</source>
        <translation>没有提交任何内容</translation>
    </message>
    <message>
        <source>Messages per second</source>
        <translation>每秒消息数</translation>
    </message>
    <message>
        <source>KiB per second</source>
        <translation>每秒流量（KiB）</translation>
    </message>
    <message>
        <source>Packets per second, by outcome</source>
        <translation>每秒数据包数（按结果）</translation>
    </message>
    <message>
        <source>Entries committed per second</source>
        <translation>每秒提交的条目数</translation>
    </message>
    <message>
        <source>random loss</source>
        <translation>随机丢包</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>overflow or invalid</source>
        <translation>溢出或无效</translation>
    </message>
    <message>
        <source>AppendEntries replies</source>
        <translation>AppendEntries 响应</translation>
    </message>
    <message>
        <source>vote replies</source>
        <translation>投票响应</translation>
    </message>
    <message>
        <source>vote requests</source>
        <translation>投票请求</translation>
    </message>
    <message>
        <source>forwarded requests</source>
        <translation>转发的请求</translation>
    </message>
    <message>
        <source>%1 of %2 lost (%3%)</source>
        <translation>丢失 %1 / %2（%3%）</translation>
    </message>
    <message>
        <source>Nothing is committed yet. Append an entry.</source>
        <translation>尚未提交任何内容。请追加一个条目。</translation>
    </message>
    <message>
        <source>%1: %2 per second</source>
        <translation>%1：每秒 %2</translation>
    </message>
</context>
<context>
    <name>ui::TransportBar</name>
    <message>
        <source>%1 of %2 s</source>
        <comment>cluster time in a recording</comment>
        <translation>%1 / %2 s</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 s, %2 s behind</source>
        <translation>%1 s，落后 %2 s</translation>
    </message>
    <message>
        <source>message</source>
        <comment>a step goes by</comment>
        <translation>消息</translation>
    </message>
    <message>
        <source>term</source>
        <comment>a step goes by</comment>
        <translation>任期</translation>
    </message>
    <message>
        <source>election</source>
        <comment>a step goes by</comment>
        <translation>选举</translation>
    </message>
    <message>
        <source>leader</source>
        <comment>a step goes by</comment>
        <translation>领导者</translation>
    </message>
    <message>
        <source>commit</source>
        <comment>a step goes by</comment>
        <translation>提交</translation>
    </message>
    <message>
        <source>fault</source>
        <comment>a step goes by</comment>
        <translation>故障</translation>
    </message>
    <message>
        <source>violation</source>
        <comment>a step goes by</comment>
        <translation>违反</translation>
    </message>
    <message>
        <source>Step by</source>
        <translation>步进单位</translation>
    </message>
    <message>
        <source>Choose how far each step goes, such as to the next event, message or term</source>
        <translation>选择每一步前进多远，例如到下一个事件、消息或任期</translation>
    </message>
    <message>
        <source>%1 s, rewound by %2 s</source>
        <translation>%1 s，回退 %2 s</translation>
    </message>
    <message>
        <source>step</source>
        <comment>a step goes by</comment>
        <translation>单步</translation>
    </message>
</context>
<context>
    <name>ui::TuningForm</name>
    <message>
        <source>TIMERS</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>FLOW CONTROL</source>
        <translation>流量控制</translation>
    </message>
    <message>
        <source> KiB</source>
        <translation> KiB</translation>
    </message>
    <message>
        <source>SNAPSHOTS</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Entries kept</source>
        <translation>保留的条目</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>Min. election timeout</source>
        <translation>最小选举超时</translation>
    </message>
    <message>
        <source>Each node picks its election timeout at random between the minimum and the maximum (%1).</source>
        <translation>每个节点在最小值和最大值之间随机选取选举超时（%1）。</translation>
    </message>
    <message>
        <source>Max. election timeout</source>
        <translation>最大选举超时</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>The time between the leader&apos;s heartbeats.</source>
        <translation>领导者两次心跳之间的时间。</translation>
    </message>
    <message>
        <source>Messages in flight</source>
        <translation>在途消息数</translation>
    </message>
    <message>
        <source>The maximum number of unacknowledged AppendEntries messages per follower.</source>
        <translation>每个跟随者未确认的 AppendEntries 消息数上限。</translation>
    </message>
    <message>
        <source>Bytes in flight</source>
        <translation>在途字节数</translation>
    </message>
    <message>
        <source>The maximum total size of unacknowledged entries per follower.</source>
        <translation>每个跟随者未确认条目的总大小上限。</translation>
    </message>
    <message>
        <source>Uncommitted bytes</source>
        <translation>未提交字节数</translation>
    </message>
    <message>
        <source>The leader rejects new entries when its uncommitted entries exceed this size.</source>
        <translation>未提交条目超过此大小时，领导者拒绝新条目。</translation>
    </message>
    <message>
        <source>Pending reads</source>
        <translation>待处理读取数</translation>
    </message>
    <message>
        <source>The maximum number of reads that can wait while the leader confirms its leadership.</source>
        <translation>领导者确认领导权期间，最多可等待的读请求数。</translation>
    </message>
    <message>
        <source>Entry threshold</source>
        <translation>条目数阈值</translation>
    </message>
    <message>
        <source>A node takes a snapshot (%1) each time it has applied this many entries. 0 turns this threshold off.</source>
        <translation>节点每应用这么多条目就创建一次快照（%1）。0 表示关闭此阈值。</translation>
    </message>
    <message>
        <source>Size threshold</source>
        <translation>大小阈值</translation>
    </message>
    <message>
        <source>A node takes a snapshot (%1) each time it has applied this much data. 0 turns this threshold off.</source>
        <translation>节点每应用这么多数据就创建一次快照（%1）。0 表示关闭此阈值。</translation>
    </message>
    <message>
        <source>Log compaction keeps this many entries, so a follower that is slightly behind needs no snapshot.</source>
        <translation>日志压缩时保留的条目数，使稍有落后的跟随者无需快照。</translation>
    </message>
    <message>
        <source>Chunks in flight</source>
        <translation>在途快照块数</translation>
    </message>
    <message>
        <source>The maximum number of unacknowledged snapshot chunks per follower.</source>
        <translation>每个跟随者未确认的快照块数上限。</translation>
    </message>
</context>
<context>
    <name>ui::TuningPanel</name>
    <message>
        <source>All nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>%1 (own settings)</source>
        <translation>%1（单独设置）</translation>
    </message>
    <message>
        <source>Restore the timers and limits that the cluster started with</source>
        <translation>恢复集群启动时的定时器和上限</translation>
    </message>
    <message>
        <source>Give this node the cluster&apos;s timers and limits</source>
        <translation>让此节点使用集群的定时器和上限</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>重置</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>应用于</translation>
    </message>
</context>
<context>
    <name>ui::Unread</name>
    <message>
        <source>not read yet</source>
        <translation>尚未读取</translation>
    </message>
</context>
<context>
    <name>ui::WhatIfDialog</name>
    <message>
        <source>With: %1</source>
        <comment>a rule</comment>
        <translation>启用：%1</translation>
    </message>
    <message>
        <source>Without: %1</source>
        <comment>a rule</comment>
        <translation>关闭：%1</translation>
    </message>
    <message>
        <source>Election timeouts %1 to %2</source>
        <translation>选举超时 %1 至 %2</translation>
    </message>
    <message>
        <source>Heartbeat every %1</source>
        <translation>心跳间隔 %1</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>to</source>
        <comment>from a duration to another</comment>
        <translation>至</translation>
    </message>
    <message>
        <source>What if…</source>
        <translation>假如…</translation>
    </message>
    <message>
        <source>%1: off</source>
        <comment>a rule</comment>
        <translation>%1：已关闭</translation>
    </message>
    <message>
        <source>%1: on</source>
        <comment>a rule</comment>
        <translation>%1：已启用</translation>
    </message>
    <message>
        <source>Link delay %1 ± %2</source>
        <translation>链路延迟 %1 ± %2</translation>
    </message>
    <message>
        <source>Repeats this run in the Lab up to the playhead, with the same seed and commands. Choose one thing to change.</source>
        <translation>用相同的种子和命令，在实验室中重新运行到播放位置。请选择一项要更改的内容。</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Link delay</source>
        <translation>链路延迟</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>重新运行</translation>
    </message>
    <message>
        <source>Minimum election timeout</source>
        <translation>最小选举超时</translation>
    </message>
    <message>
        <source>Maximum election timeout</source>
        <translation>最大选举超时</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>The run already uses this value.</source>
        <translation>此运行已在使用该值。</translation>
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
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>ui::WhyView</name>
    <message>
        <source>Why</source>
        <translation>为什么</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <comment>a link</comment>
        <translation>规则：%1</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>复制为文本</translation>
    </message>
    <message>
        <source>Start a cluster or open a recording to ask why something happened.</source>
        <translation>启动集群或打开运行记录，即可询问某件事发生的原因。</translation>
    </message>
    <message>
        <source>‹ Back to %1</source>
        <comment>an instant</comment>
        <translation>‹ 返回 %1</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>解决办法：%1</translation>
    </message>
    <message>
        <source>MORE QUESTIONS</source>
        <translation>更多问题</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Play the lesson</source>
        <translation>播放课程</translation>
    </message>
    <message>
        <source>Do it</source>
        <translation>执行</translation>
    </message>
    <message>
        <source>Answer the question first, so that Why does not give it away.</source>
        <translation>请先回答问题，以免“为什么”透露答案。</translation>
    </message>
</context>
<context>
    <name>ui::alight</name>
    <message>
        <source>FOLLOWERS</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>CANDIDATES</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>LEADERS</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>SNAPSHOTS</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>CLIENTS AND READS</source>
        <translation>客户端与读取</translation>
    </message>
    <message>
        <source>currentTerm: the latest term that the node has seen. It never decreases.</source>
        <translation>currentTerm：节点见过的最新任期，永不减小。</translation>
    </message>
    <message>
        <source>votedFor: the candidate that got its vote in the current term, if any.</source>
        <translation>votedFor：在当前任期获得其选票的候选者（如有）。</translation>
    </message>
    <message>
        <source>log: the entries, each with a command and the term in which the leader received it.</source>
        <translation>log：日志条目，每个条目包含命令以及领导者收到它时的任期。</translation>
    </message>
    <message>
        <source>Term, vote and log are durable before the node sends a reply that depends on them.</source>
        <translation>先持久化任期、投票和日志，再发送依赖于它们的响应。</translation>
    </message>
    <message>
        <source>commitIndex: the highest index known to be committed. It need not survive a restart.</source>
        <translation>commitIndex：已知已提交的最大索引，重启后无需保留。</translation>
    </message>
    <message>
        <source>lastApplied: the highest index applied to the state machine.</source>
        <translation>lastApplied：已应用到状态机的最大索引。</translation>
    </message>
    <message>
        <source>nextIndex and matchIndex (leader only): for each follower, the next entry to send and the last one known to be replicated. Both are reset after an election.</source>
        <translation>nextIndex 和 matchIndex（仅领导者）：对每个跟随者，下一个要发送的条目和已知已复制的最后一个条目。两者在选举后重置。</translation>
    </message>
    <message>
        <source>Apply committed entries to the state machine, in log order.</source>
        <translation>按日志顺序将已提交条目应用到状态机。</translation>
    </message>
    <message>
        <source>On seeing a higher term, adopt it and become a follower.</source>
        <translation>发现更高的任期时，采用该任期并成为跟随者。</translation>
    </message>
    <message>
        <source>Ignore replies to requests that are out of date.</source>
        <translation>忽略过期请求的响应。</translation>
    </message>
    <message>
        <source>Choose election timeouts at random, so that nodes rarely time out together.</source>
        <translation>随机选取选举超时，使节点很少同时超时。</translation>
    </message>
    <message>
        <source>Start as a follower, with the term, vote and log found on disk.</source>
        <translation>以跟随者身份启动，沿用磁盘上的任期、投票和日志。</translation>
    </message>
    <message>
        <source>Reply to requests from candidates and leaders.</source>
        <translation>响应候选者和领导者的请求。</translation>
    </message>
    <message>
        <source>Reset the election timer on hearing from the current leader or granting a vote.</source>
        <translation>收到当前领导者的消息或投出选票时，重置选举定时器。</translation>
    </message>
    <message>
        <source>If the election timer expires, try to become leader.</source>
        <translation>若选举定时器超时，则争取成为领导者。</translation>
    </message>
    <message>
        <source>To start an election, increment the current term,</source>
        <translation>发起选举时，将当前任期加一，</translation>
    </message>
    <message>
        <source>cast a vote for yourself,</source>
        <translation>投票给自己，</translation>
    </message>
    <message>
        <source>reset the election timer,</source>
        <translation>重置选举定时器，</translation>
    </message>
    <message>
        <source>and send RequestVote to all other voters, retrying until they reply.</source>
        <translation>并向其他所有投票成员发送 RequestVote，不断重试直到收到响应。</translation>
    </message>
    <message>
        <source>Count each vote once, even if the reply arrives twice.</source>
        <translation>即使响应重复到达，每张选票也只计一次。</translation>
    </message>
    <message>
        <source>With votes from a majority, become leader.</source>
        <translation>获得多数选票后，成为领导者。</translation>
    </message>
    <message>
        <source>On hearing from the leader of the current term, become a follower.</source>
        <translation>收到当前任期领导者的消息后，成为跟随者。</translation>
    </message>
    <message>
        <source>If so many votes are denied that a majority is impossible, become a follower.</source>
        <translation>若被拒绝的票数多到无法过半，则成为跟随者。</translation>
    </message>
    <message>
        <source>If the election timer expires without a winner, try again.</source>
        <translation>若选举定时器超时仍无人胜出，则重试。</translation>
    </message>
    <message>
        <source>Send heartbeats at once and then periodically, to prevent election timeouts.</source>
        <translation>立即发送心跳，此后定期发送，以防止选举超时。</translation>
    </message>
    <message>
        <source>Append a no-op entry at the start of the term. Committing it also commits all earlier entries.</source>
        <translation>在任期开始时追加空操作条目。提交它也就提交了之前的所有条目。</translation>
    </message>
    <message>
        <source>Append each client command to the local log.</source>
        <translation>将每条客户端命令追加到本地日志。</translation>
    </message>
    <message>
        <source>Send each follower the entries from its nextIndex onward.</source>
        <translation>向每个跟随者发送从其 nextIndex 起的条目。</translation>
    </message>
    <message>
        <source>If the follower accepts them, advance its nextIndex and matchIndex.</source>
        <translation>若跟随者接受，则推进其 nextIndex 和 matchIndex。</translation>
    </message>
    <message>
        <source>If the follower rejects them, lower its nextIndex and retry. Also retry if it does not reply.</source>
        <translation>若跟随者拒绝，则减小其 nextIndex 并重试。没有响应时也重试。</translation>
    </message>
    <message>
        <source>Commit an entry from the current term once a majority stores it. This also commits all earlier entries.</source>
        <translation>当前任期的条目存储到多数派后即提交，之前的所有条目也随之提交。</translation>
    </message>
    <message>
        <source>Reply to the client after its command has been applied.</source>
        <translation>命令应用之后再响应客户端。</translation>
    </message>
    <message>
        <source>Step down if a majority does not reply within an election timeout.</source>
        <translation>若一个选举超时内未收到多数派的响应，则退位。</translation>
    </message>
    <message>
        <source>Deny the vote if the candidate&apos;s term is out of date.</source>
        <translation>若候选者的任期已过期，则拒绝投票。</translation>
    </message>
    <message>
        <source>Deny the vote within the minimum election timeout of hearing from a leader.</source>
        <translation>收到领导者消息后的最小选举超时内，拒绝投票。</translation>
    </message>
    <message>
        <source>Deny the vote if it has already gone to another candidate in this term.</source>
        <translation>若本任期已投给其他候选者，则拒绝投票。</translation>
    </message>
    <message>
        <source>Deny the vote if the candidate&apos;s log is less up-to-date. The last term decides; if it is equal, the length decides.</source>
        <translation>若候选者的日志不如自己的新，则拒绝投票。先比较最后条目的任期，相同时再比较长度。</translation>
    </message>
    <message>
        <source>Otherwise, grant the vote.</source>
        <translation>否则，同意投票。</translation>
    </message>
    <message>
        <source>Reject the request if the leader&apos;s term is out of date.</source>
        <translation>若领导者的任期已过期，则拒绝请求。</translation>
    </message>
    <message>
        <source>Reject the request if the log has no entry that matches prevLogIndex and prevLogTerm.</source>
        <translation>若日志中没有与 prevLogIndex 和 prevLogTerm 匹配的条目，则拒绝请求。</translation>
    </message>
    <message>
        <source>If an entry conflicts with a new one (same index, different term), truncate the log from there.</source>
        <translation>若已有条目与新条目冲突（索引相同、任期不同），则从该处截断日志。</translation>
    </message>
    <message>
        <source>Append the entries that are not in the log yet.</source>
        <translation>追加日志中还没有的条目。</translation>
    </message>
    <message>
        <source>Advance commitIndex to the leader&apos;s, but not past the last entry that this request covers.</source>
        <translation>将 commitIndex 推进到领导者的值，但不超过此请求涵盖的最后一个条目。</translation>
    </message>
    <message>
        <source>When the log grows too large, take a snapshot of the state machine.</source>
        <translation>日志过大时，为状态机创建快照。</translation>
    </message>
    <message>
        <source>Once the snapshot is durable, discard the entries that it covers.</source>
        <translation>快照持久化后，丢弃其涵盖的条目。</translation>
    </message>
    <message>
        <source>If a follower needs discarded entries, send it the snapshot in chunks.</source>
        <translation>若跟随者需要已丢弃的条目，则向它分块发送快照。</translation>
    </message>
    <message>
        <source>After the last chunk, load the snapshot into the state machine and discard the entries that it replaces.</source>
        <translation>收到最后一块后，将快照载入状态机，并丢弃被其取代的条目。</translation>
    </message>
    <message>
        <source>Discard a snapshot that was corrupted in transit.</source>
        <translation>丢弃在传输中损坏的快照。</translation>
    </message>
    <message>
        <source>Always use the latest configuration in the log, whether or not it is committed.</source>
        <translation>始终使用日志中最新的配置，无论是否已提交。</translation>
    </message>
    <message>
        <source>Let a new node catch up as a learner before it becomes a voter.</source>
        <translation>新节点先以学习者身份追赶日志，再成为投票成员。</translation>
    </message>
    <message>
        <source>To change several voters, enter joint consensus: decisions need majorities of both the old and the new voters.</source>
        <translation>变更多个投票成员时，进入联合共识：决策需要新旧投票成员各自的多数派。</translation>
    </message>
    <message>
        <source>Adding or removing one voter needs no joint consensus, because the majorities overlap.</source>
        <translation>只增减一个投票成员时，新旧多数派必有交集，无需联合共识。</translation>
    </message>
    <message>
        <source>Once the joint configuration is committed, append the new configuration.</source>
        <translation>联合配置提交后，追加新配置。</translation>
    </message>
    <message>
        <source>Reject a membership change until the previous one is committed.</source>
        <translation>上一次成员变更提交之前，拒绝新的变更。</translation>
    </message>
    <message>
        <source>Reject a membership change until an entry from the current term is committed.</source>
        <translation>当前任期有条目提交之前，拒绝成员变更。</translation>
    </message>
    <message>
        <source>A removed leader steps down once the new configuration is committed.</source>
        <translation>被移除的领导者在新配置提交后退位。</translation>
    </message>
    <message>
        <source>To transfer leadership, bring the target up to date, then tell it to start an election.</source>
        <translation>转移领导权时，先补齐目标节点的日志，再通知它发起选举。</translation>
    </message>
    <message>
        <source>Forward client requests to the leader. (In the paper, the node redirects the client instead.)</source>
        <translation>将客户端请求转发给领导者。（论文中则是让客户端重定向。）</translation>
    </message>
    <message>
        <source>ReadIndex: before serving a read, the leader confirms with a majority that it is still the leader.</source>
        <translation>ReadIndex：处理读取前，领导者先向多数派确认自己仍是领导者。</translation>
    </message>
    <message>
        <source>Lease read: the leader replies on its own while no other leader can have been elected.</source>
        <translation>租约读：在不可能选出其他领导者的期间，领导者直接响应。</translation>
    </message>
    <message>
        <source>Log read: the read is appended and committed like any other command.</source>
        <translation>日志读：读请求像其他命令一样追加并提交。</translation>
    </message>
    <message>
        <source>Local read: any node replies from its own state machine. The result may be stale.</source>
        <translation>本地读：任意节点根据自己的状态机响应。结果可能已过期。</translation>
    </message>
    <message>
        <source>Recognize a retried command by its serial number, and do not execute it again.</source>
        <translation>通过序列号识别重试的命令，不再重复执行。</translation>
    </message>
    <message>
        <source>not in the paper</source>
        <translation>论文未涉及</translation>
    </message>
    <message>
        <source>STATE</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>ALL NODES</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>RECEIVING RequestVote</source>
        <translation>收到 RequestVote</translation>
    </message>
    <message>
        <source>RECEIVING AppendEntries</source>
        <translation>收到 AppendEntries</translation>
    </message>
    <message>
        <source>MEMBERSHIP AND LEADERSHIP</source>
        <translation>成员与领导权</translation>
    </message>
    <message>
        <source>With PreVote, first ask whether a majority would vote for you.</source>
        <translation>启用 PreVote 时，先询问多数派是否愿意投票给自己。</translation>
    </message>
    <message>
        <source>Deny a pre-vote if a leader is active. A pre-vote changes no term, vote or timer.</source>
        <translation>有活跃的领导者时拒绝预投票。预投票不改变任期、投票和定时器。</translation>
    </message>
</context>
<context>
    <name>ui::branches</name>
    <message>
        <source>Branch %1</source>
        <translation>分支 %1</translation>
    </message>
    <message>
        <source>At %1, only on the left: you %2.</source>
        <translation>在 %1，仅左侧：你%2。</translation>
    </message>
    <message>
        <source>At %1, only on the right: you %2.</source>
        <translation>在 %1，仅右侧：你%2。</translation>
    </message>
    <message>
        <source>At %1, on the left you %2, and on the right you %3.</source>
        <translation>在 %1，左侧：你%2；右侧：你%3。</translation>
    </message>
</context>
<context>
    <name>ui::decision</name>
    <message>
        <source>%1 receives “%2” from %3 at %4</source>
        <translation>%1 在 %4 收到 %3 的“%2”</translation>
    </message>
    <message>
        <source>%1&apos;s %2 expires at %3</source>
        <translation>%1 的%2在 %3 到期</translation>
    </message>
    <message>
        <source>%1&apos;s disk finishes a write at %2</source>
        <translation>%1 的磁盘在 %2 完成一次写入</translation>
    </message>
    <message>
        <source>“%1” from %2 to %3</source>
        <translation>%2 发给 %3 的“%1”</translation>
    </message>
    <message>
        <source>The checks of %1 appear here when the message arrives.</source>
        <translation>消息到达后，这里会显示 %1 的检查。</translation>
    </message>
    <message>
        <source>There are no checks to show for this message.</source>
        <translation>这条消息没有可显示的检查。</translation>
    </message>
    <message>
        <source>The message was lost, so %1 checked nothing.</source>
        <translation>消息已丢失，因此 %1 没有做任何检查。</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <comment>a variable, its value</comment>
        <translation>%1 为 %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>two facts</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>go on</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>its role is %1</source>
        <translation>它的角色是%1</translation>
    </message>
    <message>
        <source>the log ends at index %1</source>
        <translation>日志止于索引 %1</translation>
    </message>
    <message>
        <source>and the old voters have a majority too</source>
        <translation>旧投票成员也达到多数派</translation>
    </message>
    <message>
        <source>%1: %2 (“%3” is off)</source>
        <comment>facts, outcome, rule</comment>
        <translation>%1：%2（“%3”已关闭）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>facts, outcome</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>ignore the message</source>
        <translation>忽略该消息</translation>
    </message>
    <message>
        <source>deny the vote</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>reject</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>adopt the term and step down</source>
        <translation>采用该任期并成为跟随者</translation>
    </message>
    <message>
        <source>adopt the term</source>
        <translation>采用该任期</translation>
    </message>
    <message>
        <source>deny the pre-vote</source>
        <translation>拒绝预投票</translation>
    </message>
    <message>
        <source>it knows of no other active leader</source>
        <translation>它不知道有其他活跃的领导者</translation>
    </message>
    <message>
        <source>votedFor is empty</source>
        <translation>votedFor 为空</translation>
    </message>
    <message>
        <source>the candidate&apos;s log ends at index %1 in term %2, its own at index %3 in term %4</source>
        <translation>候选者的日志止于索引 %1（任期 %2），自己的止于索引 %3（任期 %4）</translation>
    </message>
    <message>
        <source>grant the pre-vote</source>
        <translation>同意预投票</translation>
    </message>
    <message>
        <source>grant the vote</source>
        <translation>同意投票</translation>
    </message>
    <message>
        <source>the pre-votes of %1 are not enough</source>
        <translation>%1 的预投票还不够</translation>
    </message>
    <message>
        <source>the votes of %1 are not enough</source>
        <translation>%1 的选票还不够</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>start an election in term %1</source>
        <translation>发起任期 %1 的选举</translation>
    </message>
    <message>
        <source>become leader</source>
        <translation>成为领导者</translation>
    </message>
    <message>
        <source>become a follower</source>
        <translation>成为跟随者</translation>
    </message>
    <message>
        <source>accept without a change, because committed entries always match</source>
        <translation>接受但不做改动，因为已提交的条目总是一致的</translation>
    </message>
    <message>
        <source>the new entry&apos;s term is %1</source>
        <translation>新条目的任期为 %1</translation>
    </message>
    <message>
        <source>delete the entries from index %1 on</source>
        <translation>删除从索引 %1 起的条目</translation>
    </message>
    <message>
        <source>no entry conflicts with a new one</source>
        <translation>没有条目与新条目冲突</translation>
    </message>
    <message>
        <source>the request has no new entries</source>
        <translation>请求中没有新条目</translation>
    </message>
    <message>
        <source>entry %1 is not in the log</source>
        <translation>日志中没有条目 %1</translation>
    </message>
    <message>
        <source>append it</source>
        <translation>追加该条目</translation>
    </message>
    <message>
        <source>entries %1 to %2 are not in the log</source>
        <translation>日志中没有条目 %1 至 %2</translation>
    </message>
    <message>
        <source>append them</source>
        <translation>追加这些条目</translation>
    </message>
    <message>
        <source>the request ends at index %1</source>
        <translation>请求止于索引 %1</translation>
    </message>
    <message>
        <source>set commitIndex to %1 and accept</source>
        <translation>将 commitIndex 设为 %1 并接受</translation>
    </message>
    <message>
        <source>accept</source>
        <translation>接受</translation>
    </message>
    <message>
        <source>all chunks have arrived</source>
        <translation>所有块都已到达</translation>
    </message>
    <message>
        <source>replace the log with the snapshot</source>
        <translation>用快照取代日志</translation>
    </message>
    <message>
        <source>chunks are still missing</source>
        <translation>还有块未到达</translation>
    </message>
    <message>
        <source>the reply confirms index %1</source>
        <translation>响应确认到索引 %1</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>将 %1 设为 %2</translation>
    </message>
    <message>
        <source>leave %1 at %2</source>
        <translation>%1 保持为 %2</translation>
    </message>
    <message>
        <source>entry %1 is stored on %2, which is a majority</source>
        <translation>条目 %1 已存储在 %2 上，已达到多数派</translation>
    </message>
    <message>
        <source>do not commit</source>
        <translation>不提交</translation>
    </message>
    <message>
        <source>the reply rejects prevLogIndex %1</source>
        <translation>响应拒绝了 prevLogIndex %1</translation>
    </message>
    <message>
        <source>set %1 to %2 and retry</source>
        <translation>将 %1 设为 %2 并重试</translation>
    </message>
    <message>
        <source>the reply confirms %1 of the snapshot</source>
        <translation>响应确认已收到快照的 %1</translation>
    </message>
    <message>
        <source>continue the transfer</source>
        <translation>继续传输</translation>
    </message>
    <message>
        <source>wait until the follower has it on disk</source>
        <translation>等待跟随者将其写入磁盘</translation>
    </message>
    <message>
        <source>send heartbeats</source>
        <translation>发送心跳</translation>
    </message>
    <message>
        <source>ask the voters that have not replied</source>
        <translation>再次询问尚未响应的投票成员</translation>
    </message>
    <message>
        <source>ask for pre-votes for term %1</source>
        <translation>为任期 %1 请求预投票</translation>
    </message>
    <message>
        <source>since it set the timer, it has heard from %1</source>
        <translation>设置定时器以来，它收到过 %1 的响应</translation>
    </message>
    <message>
        <source>remain leader</source>
        <translation>继续担任领导者</translation>
    </message>
    <message>
        <source>entry %1 is known to be on %2, which is no majority of the voters</source>
        <translation>已知条目 %1 存储在 %2 上，未达到多数派</translation>
    </message>
    <message>
        <source>even the first uncommitted entry, %1, is known to be only on %2, which is no majority</source>
        <translation>即使是第一个未提交的条目 %1，已知也只存储在 %2 上，未达到多数派</translation>
    </message>
</context>
<context>
    <name>ui::exports</name>
    <message>
        <source>There is not enough memory for this picture. Choose a smaller size.</source>
        <translation>内存不足，无法生成此图片。请选择较小的尺寸。</translation>
    </message>
</context>
<context>
    <name>ui::exports::FfmpegSink</name>
    <message>
        <source>%1 cannot be started</source>
        <translation>无法启动 %1</translation>
    </message>
    <message>
        <source>ffmpeg stopped unexpectedly</source>
        <translation>ffmpeg 意外停止</translation>
    </message>
    <message>
        <source>ffmpeg reported: %1</source>
        <translation>ffmpeg 报告：%1</translation>
    </message>
</context>
<context>
    <name>ui::exports::FilmDialog</name>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>尺寸</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 像素</translation>
    </message>
    <message>
        <source>GIF: for web pages and slides</source>
        <translation>GIF：用于网页和幻灯片</translation>
    </message>
    <message>
        <source>MP4: H.264</source>
        <translation>MP4：H.264</translation>
    </message>
    <message>
        <source>WebM: VP9</source>
        <translation>WebM：VP9</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>Frames per second</source>
        <translation>帧率</translation>
    </message>
    <message>
        <source>Export video</source>
        <translation>导出视频</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>真实时间的 1/%1</translation>
    </message>
    <message>
        <source>%1 × real time</source>
        <translation>真实时间的 %1 倍</translation>
    </message>
    <message>
        <source>Same as the window</source>
        <translation>与窗口相同</translation>
    </message>
    <message>
        <source>Video speed</source>
        <translation>视频速度</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>文件格式</translation>
    </message>
    <message>
        <source>Video size</source>
        <translation>视频尺寸</translation>
    </message>
    <message>
        <source>Video theme</source>
        <translation>视频主题</translation>
    </message>
    <message>
        <source>MP4 and WebM need ffmpeg, which is not installed (on Debian: sudo apt install ffmpeg). GIF works without it.</source>
        <translation>MP4 和 WebM 需要 ffmpeg，但它尚未安装（Debian：sudo apt install ffmpeg）。GIF 不需要它。</translation>
    </message>
    <message>
        <source>The video would last %1 and exceed the limit of %2 frames. Choose a shorter range or a higher speed.</source>
        <translation>视频将长达 %1，超过 %2 帧的上限。请缩短范围或提高速度。</translation>
    </message>
    <message numerus="yes">
        <source>%n frames, %1 of video.</source>
        <translation>
            <numerusform>%n 帧，视频时长 %1。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::exports::GifSink</name>
    <message>
        <source>The GIF could not be encoded.</source>
        <translation>GIF 编码失败。</translation>
    </message>
</context>
<context>
    <name>ui::exports::PictureDialog</name>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>尺寸</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Export picture</source>
        <translation>导出图片</translation>
    </message>
    <message>
        <source>SVG: scalable, for the web and for editing</source>
        <translation>SVG：可缩放，用于网页和编辑</translation>
    </message>
    <message>
        <source>PDF: scalable, for print</source>
        <translation>PDF：可缩放，用于印刷</translation>
    </message>
    <message>
        <source>%1 dots per inch</source>
        <translation>每英寸 %1 点</translation>
    </message>
    <message>
        <source>Resolution</source>
        <translation>分辨率</translation>
    </message>
    <message>
        <source>Width in pixels</source>
        <translation>宽度（像素）</translation>
    </message>
    <message>
        <source>Height in pixels</source>
        <translation>高度（像素）</translation>
    </message>
    <message>
        <source>Dots per inch</source>
        <translation>每英寸点数</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Slide, 16:9</source>
        <translation>幻灯片，16:9</translation>
    </message>
    <message>
        <source>Slide, 4:3</source>
        <translation>幻灯片，4:3</translation>
    </message>
    <message>
        <source>A4, landscape</source>
        <translation>A4，横向</translation>
    </message>
    <message>
        <source>A5, landscape</source>
        <translation>A5，横向</translation>
    </message>
    <message>
        <source>%1 × %2 cm</source>
        <translation>%1 × %2 cm</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>PNG: bitmap</source>
        <translation>PNG：位图</translation>
    </message>
    <message>
        <source>Light, for printing</source>
        <translation>浅色，适合打印</translation>
    </message>
    <message>
        <source>Same as the window</source>
        <translation>与窗口相同</translation>
    </message>
    <message>
        <source>View to export</source>
        <translation>要导出的视图</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>文件格式</translation>
    </message>
    <message>
        <source>Picture size</source>
        <translation>图片尺寸</translation>
    </message>
    <message>
        <source>Picture theme</source>
        <translation>图片主题</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>%1 × %2 pixels; %3 in print</source>
        <translation>%1 × %2 像素；打印尺寸 %3</translation>
    </message>
    <message>
        <source>%1; the text is searchable</source>
        <translation>%1；文字可搜索</translation>
    </message>
</context>
<context>
    <name>ui::exports::SpanBox</name>
    <message>
        <source>Up to the playhead</source>
        <translation>到播放位置为止</translation>
    </message>
    <message>
        <source> s</source>
        <comment>seconds</comment>
        <translation> s</translation>
    </message>
    <message>
        <source>Whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>From the playhead</source>
        <translation>从播放位置起</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>Range to export</source>
        <translation>导出范围</translation>
    </message>
    <message>
        <source>From, in seconds of cluster time</source>
        <translation>起点（集群时间，秒）</translation>
    </message>
    <message>
        <source>To, in seconds of cluster time</source>
        <translation>终点（集群时间，秒）</translation>
    </message>
</context>
<context>
    <name>ui::exports::Transcript</name>
    <message>
        <source>A live cluster</source>
        <translation>实时集群</translation>
    </message>
    <message>
        <source>The Lab, seed %1</source>
        <translation>实验室，种子 %1</translation>
    </message>
    <message>
        <source>nodes: %1</source>
        <translation>节点：%1</translation>
    </message>
    <message>
        <source>rules off: %1</source>
        <translation>已关闭规则：%1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>Transcript of a run</source>
        <translation>运行的文字记录</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>谁</translation>
    </message>
    <message>
        <source>Section</source>
        <translation>章节</translation>
    </message>
    <message>
        <source>Imported from another program</source>
        <translation>导入自其他程序</translation>
    </message>
    <message>
        <source>link delay: %1 ± %2</source>
        <translation>链路延迟：%1 ± %2</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>The transcript cannot be written: %1</source>
        <translation>无法写入文字记录：%1</translation>
    </message>
</context>
<context>
    <name>ui::exports::TranscriptDialog</name>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Export transcript</source>
        <translation>导出文字记录</translation>
    </message>
    <message>
        <source>Plain text</source>
        <translation>纯文本</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>详略</translation>
    </message>
    <message>
        <source>Major events</source>
        <translation>主要事件</translation>
    </message>
    <message>
        <source>Node events</source>
        <translation>节点事件</translation>
    </message>
    <message>
        <source>All events, including packets</source>
        <translation>所有事件（含数据包）</translation>
    </message>
    <message>
        <source>Markdown table</source>
        <translation>Markdown 表格</translation>
    </message>
    <message>
        <source>Level of detail</source>
        <translation>详细程度</translation>
    </message>
    <message>
        <source>File format</source>
        <translation>文件格式</translation>
    </message>
</context>
<context>
    <name>ui::faults</name>
    <message>
        <source>Isolate the leader</source>
        <translation>隔离领导者</translation>
    </message>
    <message>
        <source>Split into halves</source>
        <translation>对半分割</translation>
    </message>
    <message>
        <source>Bridge</source>
        <translation>桥接</translation>
    </message>
    <message>
        <source>Ring of majorities</source>
        <translation>多数派之环</translation>
    </message>
    <message>
        <source>With an even number of nodes, neither side has a majority.</source>
        <translation>节点数为偶数时，两边都没有多数派。</translation>
    </message>
    <message>
        <source>uniform</source>
        <translation>均匀</translation>
    </message>
    <message>
        <source>exponential</source>
        <translation>指数</translation>
    </message>
    <message>
        <source>normal</source>
        <translation>正态</translation>
    </message>
    <message>
        <source>any</source>
        <translation>任意</translation>
    </message>
    <message>
        <source>%1 has stopped: %2</source>
        <translation>%1 已停止：%2</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>损坏</translation>
    </message>
    <message>
        <source>reorder</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>hold</source>
        <translation>暂扣</translation>
    </message>
    <message>
        <source>ahead</source>
        <comment>a clock</comment>
        <translation>拨快</translation>
    </message>
    <message>
        <source>behind</source>
        <comment>a clock</comment>
        <translation>拨慢</translation>
    </message>
    <message>
        <source>Put the leader in a minority</source>
        <translation>将领导者划入少数派</translation>
    </message>
    <message>
        <source>Cut off a third</source>
        <translation>隔离三分之一</translation>
    </message>
    <message>
        <source>The isolated leader can no longer commit. If the others are a majority, they elect a new leader.</source>
        <translation>被隔离的领导者无法再提交。若其余节点构成多数派，就会选出新领导者。</translation>
    </message>
    <message>
        <source>The majority elects a new leader in a higher term. The old leader cannot commit anything.</source>
        <translation>多数派会在更高的任期选出新领导者。旧领导者无法提交任何内容。</translation>
    </message>
    <message>
        <source>The majority keeps working. The nodes that are cut off cannot win an election.</source>
        <translation>多数派照常工作。被隔离的节点无法赢得选举。</translation>
    </message>
    <message>
        <source>The cluster splits in two, and only one node can reach both sides.</source>
        <translation>集群一分为二，只有一个节点能联系到两侧。</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>当前没有领导者。</translation>
    </message>
    <message numerus="yes">
        <source>This partition needs at least %n nodes.</source>
        <translation>
            <numerusform>此分区至少需要 %n 个节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Every node reaches a majority, but no two nodes reach the same majority.</source>
        <translation>每个节点都能联系到一个多数派，但这些多数派各不相同。</translation>
    </message>
</context>
<context>
    <name>ui::inspector</name>
    <message>
        <source>%1 · term %2</source>
        <translation>%1 · 任期 %2</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1 后</translation>
    </message>
    <message>
        <source>granted</source>
        <translation>已同意</translation>
    </message>
    <message>
        <source>probing</source>
        <translation>探测中</translation>
    </message>
    <message>
        <source>replicating</source>
        <translation>复制中</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>ON DISK (SURVIVES A CRASH)</source>
        <translation>磁盘上（崩溃后仍在）</translation>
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
        <translation>最后条目</translation>
    </message>
    <message>
        <source>IN MEMORY</source>
        <translation>内存中</translation>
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
        <translation>领导者</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>选举定时器</translation>
    </message>
    <message>
        <source>heartbeat timer</source>
        <translation>心跳定时器</translation>
    </message>
    <message>
        <source>VOTES</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>next %1 · match %2 · %3</source>
        <translation>next %1 · match %2 · %3</translation>
    </message>
    <message>
        <source>STATE MACHINE</source>
        <translation>状态机</translation>
    </message>
    <message>
        <source>PACKETS</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>received</source>
        <translation>已接收</translation>
    </message>
    <message>
        <source>lost: %1</source>
        <translation>丢失：%1</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>term %1, in the log of %2</source>
        <translation>任期 %1，在 %2 的日志中</translation>
    </message>
    <message>
        <source>command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>CONTENTS</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Packet</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>sent at</source>
        <translation>发送于</translation>
    </message>
    <message>
        <source>arrives at</source>
        <translation>到达于</translation>
    </message>
    <message>
        <source>FIELDS</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Packet %1</source>
        <translation>数据包 %1</translation>
    </message>
    <message>
        <source>Event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>%1  %2 %3</source>
        <comment>time, who, what</comment>
        <translation>%1  %2 %3</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>held</source>
        <translation>已暂扣</translation>
    </message>
    <message>
        <source>down: %1</source>
        <translation>已宕机：%1</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已宕机</translation>
    </message>
    <message>
        <source>%1 · paused</source>
        <translation>%1 · 已暂停</translation>
    </message>
    <message>
        <source>%1 · for %2</source>
        <translation>%1 · 已持续 %2</translation>
    </message>
    <message>
        <source>packets lost</source>
        <translation>丢失的数据包</translation>
    </message>
    <message>
        <source>packets held</source>
        <translation>暂扣的数据包</translation>
    </message>
    <message>
        <source>packets delayed</source>
        <translation>延迟的数据包</translation>
    </message>
    <message>
        <source>writes slowed</source>
        <translation>减慢的写入</translation>
    </message>
    <message>
        <source>Fault %1</source>
        <translation>故障 %1</translation>
    </message>
    <message>
        <source>since</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>snapshot to %1</source>
        <translation>发往 %1 的快照</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>CONFIGURATION</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>尚未</translation>
    </message>
    <message>
        <source>last transfer to</source>
        <translation>上次转移给</translation>
    </message>
    <message>
        <source>lease until</source>
        <translation>租约至</translation>
    </message>
    <message>
        <source>SNAPSHOT</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>CLIENT SESSIONS</source>
        <translation>客户端会话</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>会话 %1</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>committed, in its snapshot</source>
        <translation>已提交，在其快照中</translation>
    </message>
    <message>
        <source>no reply yet</source>
        <translation>尚无响应</translation>
    </message>
    <message>
        <source>granted, reply in flight</source>
        <translation>已同意，响应在途</translation>
    </message>
    <message>
        <source>denied, reply in flight</source>
        <translation>已拒绝，响应在途</translation>
    </message>
    <message>
        <source>denied</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>pending writes</source>
        <translation>待完成写入</translation>
    </message>
    <message>
        <source>total writes</source>
        <translation>写入总数</translation>
    </message>
    <message>
        <source>disk ID</source>
        <translation>磁盘 ID</translation>
    </message>
    <message>
        <source>PRE-VOTES</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>FOLLOWER PROGRESS</source>
        <translation>跟随者进度</translation>
    </message>
    <message>
        <source>log index</source>
        <translation>日志索引</translation>
    </message>
    <message>
        <source>none (initial)</source>
        <translation>无（初始）</translation>
    </message>
    <message>
        <source>transferring leadership to</source>
        <translation>领导权正转移给</translation>
    </message>
    <message>
        <source>last membership change</source>
        <translation>上次成员变更</translation>
    </message>
    <message>
        <source>last included entry</source>
        <translation>包含的最后条目</translation>
    </message>
    <message>
        <source>source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>this node</source>
        <translation>此节点</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>已持久化</translation>
    </message>
    <message>
        <source>first log index</source>
        <translation>日志起始索引</translation>
    </message>
    <message>
        <source>receiving from %1</source>
        <translation>正从 %1 接收</translation>
    </message>
    <message>
        <source>%1 · serial %2 · last used at index %3</source>
        <translation>%1 · 序列号 %2 · 最近用于索引 %3</translation>
    </message>
    <message>
        <source>unknown: the recording does not include the snapshot&apos;s contents</source>
        <translation>未知：运行记录不含快照的内容</translation>
    </message>
    <message>
        <source>lost when the node stopped; it is rebuilt after a restart</source>
        <translation>节点停止时已丢失；重启后重建</translation>
    </message>
    <message>
        <source>more keys</source>
        <translation>更多键</translation>
    </message>
    <message>
        <source>empty: no keys are set</source>
        <translation>空：未设置任何键</translation>
    </message>
    <message>
        <source>SETTINGS FOR THIS NODE ONLY</source>
        <translation>此节点的单独设置</translation>
    </message>
    <message>
        <source>on</source>
        <comment>a rule</comment>
        <translation>启用</translation>
    </message>
    <message>
        <source>off</source>
        <comment>a rule</comment>
        <translation>关闭</translation>
    </message>
    <message>
        <source>not in the log of %1 at this time</source>
        <translation>此时不在 %1 的日志中</translation>
    </message>
    <message>
        <source>no-op entry</source>
        <translation>空操作条目</translation>
    </message>
    <message>
        <source>serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>ON EACH NODE</source>
        <translation>各节点情况</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>a different entry from term %1</source>
        <translation>任期 %1 的另一个条目</translation>
    </message>
    <message>
        <source>DELIVERY</source>
        <translation>投递</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>DESCRIPTION</source>
        <translation>描述</translation>
    </message>
    <message>
        <source>held on the link</source>
        <translation>暂扣在链路上</translation>
    </message>
    <message>
        <source>queued at the receiver</source>
        <translation>在接收方排队</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>not in flight at this time</source>
        <translation>此时不在传输中</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>出处</translation>
    </message>
    <message>
        <source>CAUSES</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>AS RECORDED</source>
        <translation>原始记录</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连通</translation>
    </message>
    <message>
        <source>IN FLIGHT</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>no packets</source>
        <translation>没有数据包</translation>
    </message>
    <message>
        <source>at least %1, still counting</source>
        <translation>至少 %1，仍在统计</translation>
    </message>
    <message>
        <source>EFFECTS</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>packets duplicated</source>
        <translation>重复的数据包</translation>
    </message>
    <message>
        <source>packets queued</source>
        <translation>排队的数据包</translation>
    </message>
    <message>
        <source>not active at this time</source>
        <translation>此时未生效</translation>
    </message>
    <message>
        <source>active for %1</source>
        <translation>已持续 %1</translation>
    </message>
    <message>
        <source>first event</source>
        <translation>首个事件</translation>
    </message>
    <message>
        <source>ends at</source>
        <translation>结束于</translation>
    </message>
    <message>
        <source>repeats every</source>
        <translation>重复间隔</translation>
    </message>
    <message>
        <source>FROM THE IMPORTED LOG</source>
        <translation>来自导入的日志</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>in its log</source>
        <translation>在其日志中</translation>
    </message>
    <message>
        <source>AS LAST SEEN</source>
        <translation>最后观察到的状态</translation>
    </message>
    <message>
        <source>durable state</source>
        <translation>持久化状态</translation>
    </message>
    <message>
        <source>PROOF OF THE VIOLATION</source>
        <translation>违反的证据</translation>
    </message>
    <message>
        <source>PATH THROUGH YOUR CODE</source>
        <translation>代码执行路径</translation>
    </message>
    <message>
        <source>%1 has changed since this run, so its lines are not shown. Run the test again to see them.</source>
        <translation>%1 在这次运行之后已被修改，因此不显示其代码。请重新运行测试以查看。</translation>
    </message>
    <message>
        <source>%1 is not in the current folder or beside the recording.</source>
        <translation>%1 不在当前文件夹中，也不在录制文件旁边。</translation>
    </message>
    <message>
        <source>Choose the lab&apos;s folder…</source>
        <translation>选择实验的文件夹…</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>snapshot up to</source>
        <translation>快照截至</translation>
    </message>
    <message>
        <source>IN MEMORY BEFORE THE CRASH</source>
        <translation>崩溃前的内存</translation>
    </message>
    <message>
        <source>Last change: %1 %2</source>
        <translation>最近的变化：%1 %2</translation>
    </message>
    <message>
        <source>drops every packet</source>
        <comment>a link</comment>
        <translation>丢弃所有数据包</translation>
    </message>
    <message>
        <source>degraded</source>
        <comment>a link</comment>
        <translation>受到干扰</translation>
    </message>
    <message>
        <source>It ran the code under the if, else or case at these lines: %1.</source>
        <translation>它执行了以下各行的 if、else 或 case 下的代码：%1。</translation>
    </message>
    <message>
        <source>stopped: elections by hand</source>
        <translation>已停止：手动选举</translation>
    </message>
</context>
<context>
    <name>ui::machines</name>
    <message numerus="yes">
        <source>%1: %n entries behind.</source>
        <comment>nodes</comment>
        <translation>
            <numerusform>%1：落后 %n 个条目。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>All nodes are down, so there is no state to show.</source>
        <translation>所有节点都已宕机，没有可显示的状态。</translation>
    </message>
    <message>
        <source>Safety violation: %1 have applied up to index %2, but their states differ.</source>
        <comment>nodes, index</comment>
        <translation>违反安全性：%1 都已应用到索引 %2，但状态不同。</translation>
    </message>
    <message>
        <source>%1 is furthest ahead and has applied up to index %2.</source>
        <comment>node, index</comment>
        <translation>%1 进度最快，已应用到索引 %2。</translation>
    </message>
    <message>
        <source>%1 have applied up to index %2, and their states are equal.</source>
        <comment>nodes, index</comment>
        <translation>%1 都已应用到索引 %2，且状态相同。</translation>
    </message>
</context>
<context>
    <name>ui::manual::ManualWindow</name>
    <message>
        <source>Cannot open %1. Copy the address into your browser.</source>
        <translation>无法打开 %1。请将地址复制到浏览器中。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Forward</source>
        <translation>前进</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>上一个匹配项</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>下一个匹配项</translation>
    </message>
    <message>
        <source>Find in page</source>
        <translation>在页面中查找</translation>
    </message>
    <message>
        <source>Sections of this page</source>
        <translation>本页各节</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>The manual is available only in English.</source>
        <translation>本手册仅有英文版。</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>没有匹配项</translation>
    </message>
</context>
<context>
    <name>ui::members</name>
    <message>
        <source>%1, leader</source>
        <translation>%1，领导者</translation>
    </message>
    <message>
        <source>Down.</source>
        <translation>已宕机。</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>Voters: %1</source>
        <translation>投票成员：%1</translation>
    </message>
    <message>
        <source>Learners: %1</source>
        <translation>学习者：%1</translation>
    </message>
    <message>
        <source>There is no cluster.</source>
        <translation>没有集群。</translation>
    </message>
    <message>
        <source>There is no leader to make the change.</source>
        <translation>没有可执行变更的领导者。</translation>
    </message>
    <message>
        <source>%1, voter</source>
        <translation>%1，投票成员</translation>
    </message>
    <message>
        <source>%1, learner</source>
        <translation>%1，学习者</translation>
    </message>
    <message>
        <source>%1, not a member</source>
        <translation>%1，非成员</translation>
    </message>
    <message>
        <source>This change is a draft and has not been submitted.</source>
        <translation>此变更是草案，尚未发起。</translation>
    </message>
    <message>
        <source>Votes only in the old configuration.</source>
        <translation>只在旧配置中投票。</translation>
    </message>
    <message>
        <source>Votes only in the new configuration.</source>
        <translation>只在新配置中投票。</translation>
    </message>
    <message>
        <source>Has %1% of the leader&apos;s log.</source>
        <translation>已有领导者日志的 %1%。</translation>
    </message>
    <message>
        <source>Catching up, round %1.</source>
        <translation>正在追赶，第 %1 轮。</translation>
    </message>
    <message>
        <source>This change is in progress.</source>
        <translation>此变更正在进行。</translation>
    </message>
    <message>
        <source>In progress: waiting for %1 to catch up.</source>
        <translation>进行中：等待 %1 追上日志。</translation>
    </message>
    <message>
        <source>The previous change is still in progress.</source>
        <translation>上一次变更仍在进行。</translation>
    </message>
    <message>
        <source>Another change is in progress: waiting for %1 to catch up.</source>
        <translation>另一项变更正在进行：等待 %1 追上日志。</translation>
    </message>
    <message>
        <source>Not promoted to voter: %1.</source>
        <translation>未提升为投票成员：%1。</translation>
    </message>
    <message>
        <source>Non-members</source>
        <translation>非成员</translation>
    </message>
    <message>
        <source>Voters: %1 (currently %2)</source>
        <translation>投票成员：%1（当前 %2）</translation>
    </message>
    <message>
        <source>Old voters during joint consensus: %1</source>
        <translation>联合共识期间的旧投票成员：%1</translation>
    </message>
    <message>
        <source>Learners: %1 (currently %2)</source>
        <translation>学习者：%1（当前 %2）</translation>
    </message>
    <message>
        <source>A cluster needs at least one voter.</source>
        <translation>集群至少需要一个投票成员。</translation>
    </message>
    <message>
        <source>No changes yet. Drag a node to another group.</source>
        <translation>还没有变更。请将节点拖到另一组。</translation>
    </message>
    <message>
        <source>More than one voter changes, so the old and new majorities might not overlap. Use joint consensus.</source>
        <translation>变更的投票成员不止一个，新旧多数派可能没有交集。请使用联合共识。</translation>
    </message>
    <message>
        <source>New nodes catch up as learners before they become voters.</source>
        <translation>新节点先以学习者身份追赶日志，再成为投票成员。</translation>
    </message>
    <message>
        <source>Joint consensus: entry %1 needs separate majorities of the old and the new voters.</source>
        <translation>联合共识：条目 %1 需要新旧投票成员各自的多数派。</translation>
    </message>
    <message>
        <source>Entry %1 changes the configuration and needs a majority of the new voters.</source>
        <translation>条目 %1 变更配置，需要新投票成员的多数派。</translation>
    </message>
    <message>
        <source>Entry %1 ends joint consensus and needs a majority of the new voters.</source>
        <translation>条目 %1 结束联合共识，需要新投票成员的多数派。</translation>
    </message>
    <message>
        <source>The last change is complete: entry %1 is committed.</source>
        <translation>上次变更已完成：条目 %1 已提交。</translation>
    </message>
    <message>
        <source>The last change was rejected: %1.</source>
        <translation>上次变更被拒绝：%1。</translation>
    </message>
    <message>
        <source>The last change was canceled: %1.</source>
        <translation>上次变更已取消：%1。</translation>
    </message>
</context>
<context>
    <name>ui::probetext</name>
    <message>
        <source>%1 (term %2)</source>
        <comment>an entry</comment>
        <translation>%1（任期 %2）</translation>
    </message>
    <message>
        <source>a log that ends at index %1</source>
        <translation>止于索引 %1 的日志</translation>
    </message>
    <message>
        <source>changes its state in %1</source>
        <translation>在 %1 中改变状态</translation>
    </message>
    <message>
        <source>has %1 after %2</source>
        <comment>values, a function</comment>
        <translation>在 %2 之后的状态：%1</translation>
    </message>
    <message>
        <source>gets %1 for index %2 in Snapshot(), with checksum %3</source>
        <translation>在 Snapshot() 中为索引 %2 收到 %1，校验和为 %3</translation>
    </message>
    <message>
        <source>sends a snapshot of %1 for index %2, with checksum %3</source>
        <translation>为索引 %2 发送 %1 的快照，校验和为 %3</translation>
    </message>
    <message>
        <source>applies a snapshot of %1 for index %2, with checksum %3</source>
        <translation>为索引 %2 应用 %1 的快照，校验和为 %3</translation>
    </message>
    <message>
        <source>saves a snapshot of %1, with checksum %2</source>
        <translation>保存 %1 的快照，校验和为 %2</translation>
    </message>
    <message>
        <source>finds a snapshot of %1 in its persister, with checksum %2</source>
        <translation>在 persister 中找到 %1 的快照，校验和为 %2</translation>
    </message>
    <message>
        <source>nobody</source>
        <comment>votedFor</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>has no variable that Raftarium recognizes</source>
        <translation>没有 Raftarium 能识别的变量</translation>
    </message>
    <message>
        <source>lets Raftarium read %1</source>
        <translation>允许 Raftarium 读取 %1</translation>
    </message>
    <message>
        <source>an unknown function</source>
        <translation>未知函数</translation>
    </message>
    <message>
        <source>has dealt with the %1 reply of %2 in %3</source>
        <translation>已在 %3 中处理 %2 的 %1 回复</translation>
    </message>
    <message>
        <source>returns from %1 at line %2</source>
        <translation>在第 %2 行从 %1 返回</translation>
    </message>
    <message>
        <source>returns from %1</source>
        <translation>从 %1 返回</translation>
    </message>
    <message>
        <source>has run %1 up to %2</source>
        <comment>a function, a place</comment>
        <translation>已执行 %1，直到 %2</translation>
    </message>
    <message>
        <source>Raftarium read %1 from your Raft.</source>
        <translation>Raftarium 从你的 Raft 中读取了 %1。</translation>
    </message>
    <message>
        <source>Raftarium found no field for %1. Name one with an option such as --field myField=%2.</source>
        <translation>Raftarium 没有找到 %1 对应的字段。可用 --field myField=%2 这样的选项指定。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
</context>
<context>
    <name>ui::quiz</name>
    <message>
        <source>%1 of %2 right</source>
        <translation>%2 题答对 %1 题</translation>
    </message>
    <message>
        <source>%1. Mistakes: %2</source>
        <translation>%1。错在：%2</translation>
    </message>
    <message>
        <source>Ask me</source>
        <translation>考考我</translation>
    </message>
    <message>
        <source>The run now stops before a node decides something. For harder questions, append, partition, and kill the leader.</source>
        <translation>现在，运行会在节点做出决定之前暂停。追加条目、制造分区或让领导者宕机，可以得到更难的题目。</translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation>消息：%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a node, its state</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>“%1” is off.</source>
        <translation>“%1”已关闭。</translation>
    </message>
    <message>
        <source>log %1</source>
        <translation>日志 %1</translation>
    </message>
    <message>
        <source>%1 asks %2 for a pre-vote.</source>
        <translation>%1 向 %2 请求预投票。</translation>
    </message>
    <message>
        <source>%1 asks %2 for its vote.</source>
        <translation>%1 向 %2 请求投票。</translation>
    </message>
    <message>
        <source>none</source>
        <comment>no vote</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>Does %1 grant it?</source>
        <translation>%1 会同意吗？</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>会</translation>
    </message>
    <message>
        <source>No: the term is old</source>
        <translation>不会：任期已过时</translation>
    </message>
    <message>
        <source>No: it has already voted</source>
        <translation>不会：它已经投过票</translation>
    </message>
    <message>
        <source>AppendEntries from %1 reaches %2.</source>
        <translation>%1 的 AppendEntries 到达 %2。</translation>
    </message>
    <message>
        <source>Does %1 accept, and what is its log afterward?</source>
        <translation>%1 会接受吗？之后它的日志是什么？</translation>
    </message>
    <message>
        <source>No: the logs do not match</source>
        <translation>不会：日志不匹配</translation>
    </message>
    <message>
        <source>Yes: %1</source>
        <comment>a log</comment>
        <translation>会：%1</translation>
    </message>
    <message>
        <source>hint: the log ends at index %1</source>
        <translation>提示：日志止于索引 %1</translation>
    </message>
    <message>
        <source>hint: it has term %1 there, which begins at index %2</source>
        <translation>提示：该处的任期为 %1，始于索引 %2</translation>
    </message>
    <message>
        <source>A rejection from %1 reaches %2, which uses fast backtracking.</source>
        <translation>%1 的拒绝回复到达使用快速回退的 %2。</translation>
    </message>
    <message>
        <source>A rejection from %1 reaches the leader %2.</source>
        <translation>%1 的拒绝回复到达领导者 %2。</translation>
    </message>
    <message>
        <source>rejects prevLogIndex %1; %2</source>
        <translation>拒绝 prevLogIndex %1；%2</translation>
    </message>
    <message>
        <source>An OK from %1 reaches the leader %2.</source>
        <translation>%1 的确认到达领导者 %2。</translation>
    </message>
    <message>
        <source>confirms the log up to index %1</source>
        <translation>确认日志至索引 %1</translation>
    </message>
    <message>
        <source>matchIndex so far: %1</source>
        <translation>目前的 matchIndex：%1</translation>
    </message>
    <message>
        <source>May %1 commit more now?</source>
        <translation>%1 现在可以提交更多条目吗？</translation>
    </message>
    <message>
        <source>Yes, up to index %1</source>
        <translation>可以，提交至索引 %1</translation>
    </message>
    <message>
        <source>No: too few copies</source>
        <translation>不可以：副本太少</translation>
    </message>
    <message>
        <source>No: the entry is from an earlier term</source>
        <translation>不可以：该条目来自更早的任期</translation>
    </message>
    <message>
        <source>old terms</source>
        <translation>过时的任期</translation>
    </message>
    <message>
        <source>one vote per term</source>
        <translation>每个任期一票</translation>
    </message>
    <message>
        <source>up-to-date logs</source>
        <translation>比较日志新旧</translation>
    </message>
    <message>
        <source>the consistency check</source>
        <translation>一致性检查</translation>
    </message>
    <message>
        <source>deleting conflicts</source>
        <translation>删除冲突条目</translation>
    </message>
    <message>
        <source>counting copies</source>
        <translation>统计副本</translation>
    </message>
    <message>
        <source>committing in the current term</source>
        <translation>只提交当前任期的条目</translation>
    </message>
    <message>
        <source>log %1 from index %2 to %3</source>
        <translation>日志 %1（索引 %2 至 %3）</translation>
    </message>
    <message>
        <source>%1 checks:</source>
        <translation>%1 的检查：</translation>
    </message>
    <message>
        <source>The new term has cleared votedFor.</source>
        <translation>新的任期已清空 votedFor。</translation>
    </message>
    <message>
        <source>No: its own log is more up-to-date</source>
        <translation>不会：它自己的日志更新</translation>
    </message>
    <message>
        <source>What is %1 afterward?</source>
        <translation>之后 %1 是多少？</translation>
    </message>
    <message>
        <source>This leader does not resend its own entries from that term.</source>
        <translation>这个领导者不会重发自己日志中该任期的条目。</translation>
    </message>
    <message>
        <source>nextIndex is the index after matchIndex.</source>
        <translation>nextIndex 是 matchIndex 之后的索引。</translation>
    </message>
    <message>
        <source>this leader uses no hint</source>
        <translation>这个领导者不使用提示</translation>
    </message>
</context>
<context>
    <name>ui::reasons</name>
    <message>
        <source>a message from %1 has term %2, higher than its own term %3</source>
        <translation>%1 的消息带有任期 %2，高于自己的任期 %3</translation>
    </message>
    <message>
        <source>A leader that sees a higher term steps down at once. Terms are how a node learns that it is out of date.</source>
        <translation>领导者发现更高的任期会立即退位。节点正是通过任期得知自己已经落后。</translation>
    </message>
    <message>
        <source>the message is from term %1, but the receiver is already in term %2</source>
        <translation>消息属于任期 %1，但接收方已进入任期 %2</translation>
    </message>
    <message>
        <source>A request from an earlier term is rejected. The reply tells the sender the current term.</source>
        <translation>来自先前任期的请求会被拒绝。响应会把当前任期告知发送方。</translation>
    </message>
    <message>
        <source>With PreVote, a node keeps its term until a majority says that it would vote for it.</source>
        <translation>启用 PreVote 时，节点在多数派表示愿意投票给它之前不改变任期。</translation>
    </message>
    <message>
        <source>When its election timer expires, a node increments its term, votes for itself and requests votes from the others.</source>
        <translation>选举定时器超时后，节点将任期加一，投票给自己，并向其他节点请求投票。</translation>
    </message>
    <message>
        <source>it wins without a majority (got %1, normally needs %2) because other voters lost their disks</source>
        <translation>其他投票成员丢失了磁盘，因此它未过半也胜出（得 %1 票，通常需 %2 票）</translation>
    </message>
    <message>
        <source>it has enough votes (got %1, needed %2)</source>
        <translation>票数已足够（得 %1 票，需 %2 票）</translation>
    </message>
    <message>
        <source>%1 of %2 voters denied its request, so it cannot get a majority</source>
        <translation>%2 个投票成员中有 %1 个拒绝了请求，它已无法过半</translation>
    </message>
    <message>
        <source>%1 is already the leader of term %2</source>
        <translation>%1 已是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>a candidate votes for itself</source>
        <translation>候选者投票给自己</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is less up-to-date than its own (last term %3, index %4), but the election restriction is off</source>
        <translation>候选者的日志（最后任期 %1，索引 %2）不如自己的（最后任期 %3，索引 %4）新，但选举限制已关闭</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is at least as up-to-date as its own (last term %3, index %4)</source>
        <translation>候选者的日志（最后任期 %1，索引 %2）至少和自己的（最后任期 %3，索引 %4）一样新</translation>
    </message>
    <message>
        <source>the candidate&apos;s log (last term %1, index %2) is less up-to-date than its own (last term %3, index %4)</source>
        <translation>候选者的日志（最后任期 %1，索引 %2）不如自己的（最后任期 %3，索引 %4）新</translation>
    </message>
    <message>
        <source>it has already voted for this candidate in this term</source>
        <translation>本任期已投票给此候选者</translation>
    </message>
    <message>
        <source>it has already voted for %1 in this term</source>
        <translation>本任期已投票给 %1</translation>
    </message>
    <message>
        <source>A node has one vote per term, so two candidates cannot both get a majority.</source>
        <translation>节点每个任期只有一票，因此两个候选者不可能都过半。</translation>
    </message>
    <message>
        <source>it has already counted the reply from %1</source>
        <translation>%1 的响应已经计入</translation>
    </message>
    <message>
        <source>%1 is not a voter</source>
        <translation>%1 不是投票成员</translation>
    </message>
    <message>
        <source>a %1 has no use for this message</source>
        <translation>%1无需处理此消息</translation>
    </message>
    <message>
        <source>%1 also claims to be the leader of term %2, which Raft never allows</source>
        <translation>%1 也自称任期 %2 的领导者，这是 Raft 绝不允许的</translation>
    </message>
    <message>
        <source>the term changed from %1 to %2 while the reply waited for the disk</source>
        <translation>响应等待落盘期间，任期从 %1 变为 %2</translation>
    </message>
    <message>
        <source>PreVote is off on this node</source>
        <translation>此节点已关闭 PreVote</translation>
    </message>
    <message>
        <source>it proceeds without a majority of pre-votes (got %1, normally needs %2) because other voters lost their disks</source>
        <translation>其他投票成员丢失了磁盘，因此预投票未过半也继续（得 %1 票，通常需 %2 票）</translation>
    </message>
    <message>
        <source>it has enough pre-votes (got %1, needed %2)</source>
        <translation>预投票数已足够（得 %1 票，需 %2 票）</translation>
    </message>
    <message>
        <source>Only now does the node increment its term and request real votes. A node that cannot win never disrupts the cluster.</source>
        <translation>直到此时，节点才将任期加一并请求正式投票。无法胜出的节点不会干扰集群。</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 就是领导者</translation>
    </message>
    <message>
        <source>it heard from leader %1 only %2 ago, within the minimum election timeout of %3</source>
        <translation>%2 前刚收到领导者 %1 的消息，未超过最小选举超时 %3</translation>
    </message>
    <message>
        <source>it heard from too few voters in the last %1 (%2 including itself, needed %3)</source>
        <translation>最近 %1 内响应的投票成员太少（含自己 %2 个，需要 %3 个）</translation>
    </message>
    <message>
        <source>Without a majority, a leader cannot commit. It steps down so that its clients look for another leader instead of waiting.</source>
        <translation>没有多数派，领导者就无法提交。它主动退位，让客户端去寻找其他领导者，而不是一直等待。</translation>
    </message>
    <message>
        <source>the message from %1 ends before index %2</source>
        <translation>%1 的消息止于索引 %2 之前</translation>
    </message>
    <message>
        <source>it has no entry %1, because its log ends at index %2</source>
        <translation>其日志止于索引 %2，没有条目 %1</translation>
    </message>
    <message>
        <source>its entry %1 has term %2, but the leader&apos;s has term %3</source>
        <translation>其条目 %1 属于任期 %2，而领导者的该条目属于任期 %3</translation>
    </message>
    <message>
        <source>no leader could have sent an entry with term %1 at index %2</source>
        <translation>任何领导者都不可能在索引 %2 处发送任期 %1 的条目</translation>
    </message>
    <message>
        <source>entry %1 is stored on %2 (replicas: %3, needed: %4)</source>
        <translation>条目 %1 已存储在 %2 上（副本 %3 个，需要 %4 个）</translation>
    </message>
    <message>
        <source>An entry from the leader&apos;s current term is committed once a majority stores it, and so are all earlier entries. Followers learn this from the next AppendEntries.</source>
        <translation>领导者当前任期的条目存储到多数派后即提交，之前的所有条目也随之提交。跟随者从下一条 AppendEntries 得知此事。</translation>
    </message>
    <message>
        <source>%1 has committed up to index %2, and their logs match up to index %3</source>
        <translation>%1 已提交到索引 %2，且双方日志匹配到索引 %3</translation>
    </message>
    <message>
        <source>commit index %1 was saved on its disk</source>
        <translation>其磁盘上保存了提交索引 %1</translation>
    </message>
    <message>
        <source>the message is out of date</source>
        <translation>消息已过期</translation>
    </message>
    <message>
        <source>the message is out of date (it refers to index %1, not %2)</source>
        <translation>消息已过期（它针对索引 %1，而非 %2）</translation>
    </message>
    <message>
        <source>%1 needs entry %2, but the leader&apos;s log now starts at index %3</source>
        <translation>%1 需要条目 %2，但领导者的日志现在从索引 %3 开始</translation>
    </message>
    <message>
        <source>the snapshot up to index %1 is corrupt</source>
        <translation>截至索引 %1 的快照已损坏</translation>
    </message>
    <message>
        <source>it has applied nothing since the snapshot at index %1</source>
        <translation>自索引 %1 处的快照以来没有应用任何条目</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, asked it to take over</source>
        <translation>任期 %2 的领导者 %1 请它接任</translation>
    </message>
    <message>
        <source>A leadership transfer is fast because the target does not wait for its election timer, and the others vote even though they have a leader.</source>
        <translation>领导权转移很快，因为目标节点不必等待选举超时，其他节点即使已有领导者也会投票。</translation>
    </message>
    <message>
        <source>a leadership transfer to %1 is in progress</source>
        <translation>正在向 %1 转移领导权</translation>
    </message>
    <message>
        <source>%1 is still recovering from a lost disk</source>
        <translation>%1 丢失磁盘后仍在恢复</translation>
    </message>
    <message>
        <source>%1 has the log up to index %2, but the leader&apos;s log ends at index %3</source>
        <translation>%1 的日志已到索引 %2，而领导者的日志止于索引 %3</translation>
    </message>
    <message>
        <source>%1 has the log up to index %2, and the entries up to index %3 are in flight</source>
        <translation>%1 的日志已到索引 %2，截至索引 %3 的条目正在传输</translation>
    </message>
    <message>
        <source>a message from %1 shows that term %2 has begun</source>
        <translation>来自 %1 的消息表明任期 %2 已经开始</translation>
    </message>
    <message>
        <source>it was told to do so</source>
        <translation>收到了相应指令</translation>
    </message>
    <message>
        <source>the request was canceled</source>
        <translation>请求已取消</translation>
    </message>
    <message>
        <source>the previous membership change is still in progress</source>
        <translation>上一次成员变更仍在进行</translation>
    </message>
    <message>
        <source>the membership change at index %1 is not committed yet (the commit index is %2)</source>
        <translation>索引 %1 处的成员变更尚未提交（提交索引为 %2）</translation>
    </message>
    <message>
        <source>it has not yet committed an entry from term %1 (the commit index is %2)</source>
        <translation>尚未提交任期 %1 的条目（提交索引为 %2）</translation>
    </message>
    <message>
        <source>%1 did not catch up in time (round %2 took %3)</source>
        <translation>%1 未能及时追上（第 %2 轮耗时 %3）</translation>
    </message>
    <message>
        <source>%1 has the whole log</source>
        <translation>%1 已有完整的日志</translation>
    </message>
    <message>
        <source>round %1 of replication to %2 took %3, less than an election timeout</source>
        <translation>向 %2 的第 %1 轮复制耗时 %3，短于一个选举超时</translation>
    </message>
    <message>
        <source>the initial configuration applies</source>
        <translation>以初始配置为准</translation>
    </message>
    <message>
        <source>the configuration at index %1 applies</source>
        <translation>以索引 %1 处的配置为准</translation>
    </message>
    <message>
        <source>it is not a voter in the configuration committed at index %1</source>
        <translation>在索引 %1 处提交的配置中，它不是投票成员</translation>
    </message>
    <message>
        <source>A removed leader keeps leading until the new configuration is committed.</source>
        <translation>被移除的领导者会留任到新配置提交为止。</translation>
    </message>
    <message>
        <source>no leader was found within %1</source>
        <translation>%1 内未找到领导者</translation>
    </message>
    <message>
        <source>it is not the leader and does not know who is</source>
        <translation>它不是领导者，也不知道谁是</translation>
    </message>
    <message>
        <source>it is not the leader; %1 is</source>
        <translation>它不是领导者，%1 才是</translation>
    </message>
    <message>
        <source>the log ends at index %1 (term %2), not at the expected index %3 (term %4)</source>
        <translation>日志止于索引 %1（任期 %2），而非预期的索引 %3（任期 %4）</translation>
    </message>
    <message>
        <source>the request needs %1 bytes, but only %2 fit in a packet</source>
        <translation>请求需要 %1 字节，但一个数据包只能容纳 %2 字节</translation>
    </message>
    <message>
        <source>%1 bytes are still uncommitted, and %2 more would exceed the limit of %3</source>
        <translation>仍有 %1 字节未提交，再增加 %2 字节将超过上限 %3</translation>
    </message>
    <message>
        <source>too many requests are waiting (%1; the limit is %2)</source>
        <translation>等待中的请求过多（%1 个，上限 %2 个）</translation>
    </message>
    <message>
        <source>the transfer timed out after %1</source>
        <translation>转移在 %1 后超时</translation>
    </message>
    <message>
        <source>the request may or may not have taken effect</source>
        <translation>无法确定请求是否已生效</translation>
    </message>
    <message>
        <source>the request timed out after %1 and may still take effect</source>
        <translation>请求在 %1 后超时，但仍可能生效</translation>
    </message>
    <message>
        <source>a different entry, from term %1, was committed at index %2</source>
        <translation>索引 %2 处提交的是任期 %1 的另一个条目</translation>
    </message>
    <message>
        <source>the node is down</source>
        <translation>节点已宕机</translation>
    </message>
    <message>
        <source>the node stopped before it could reply</source>
        <translation>节点未来得及响应就停止了</translation>
    </message>
    <message>
        <source>index %1 is beyond the commit index, %2</source>
        <translation>索引 %1 超出了提交索引 %2</translation>
    </message>
    <message>
        <source>session %1 has expired or never existed, so this attempt had no effect</source>
        <translation>会话 %1 已过期或从未存在，因此这次尝试没有生效</translation>
    </message>
    <message>
        <source>its lease expired %1 ago, so there may be a new leader</source>
        <translation>其租约已在 %1 前到期，可能已有新领导者</translation>
    </message>
    <message>
        <source>the leader stepped down before a majority confirmed the read (the term is now %1)</source>
        <translation>领导者在多数派确认读取前已退位（现为任期 %1）</translation>
    </message>
    <message>
        <source>the outcome was unknown, so the client retries with the same serial number (attempt %1)</source>
        <translation>结果未知，因此客户端以相同的序列号重试（第 %1 次尝试）</translation>
    </message>
    <message>
        <source>the reason was not recorded</source>
        <translation>原因未记录</translation>
    </message>
    <message>
        <source>it has just started</source>
        <translation>它刚刚启动</translation>
    </message>
    <message>
        <source>it has just restarted, and may have heard from a leader right before it went down</source>
        <translation>它刚刚重启，宕机前可能刚收到过领导者的消息</translation>
    </message>
    <message>
        <source>it was killed</source>
        <translation>它被终止</translation>
    </message>
    <message>
        <source>the cluster was closed</source>
        <translation>集群已关闭</translation>
    </message>
    <message>
        <source>it reached its crash point (%1)</source>
        <translation>到达了崩溃点（%1）</translation>
    </message>
    <message>
        <source>its disk failed: %1</source>
        <translation>它的磁盘出错：%1</translation>
    </message>
    <message>
        <source>it lost its disk, and cannot vote until it has recovered</source>
        <translation>它丢失了磁盘，完成恢复前不能投票</translation>
    </message>
    <message>
        <source>it has recovered the log up to index %1, and can vote again</source>
        <translation>日志已恢复到索引 %1，可以重新投票</translation>
    </message>
    <message>
        <source>term %1 is implausibly high (a node in term %2 accepts terms up to %3)</source>
        <translation>任期 %1 异常偏高（处于任期 %2 的节点最高接受任期 %3）</translation>
    </message>
    <message>
        <source>it does not know %1 as its leader</source>
        <translation>它不知道 %1 是自己的领导者</translation>
    </message>
    <message>
        <source>the message falsely claims to come from %1</source>
        <translation>消息谎称来自 %1</translation>
    </message>
    <message>
        <source>The log with the higher last term is more up-to-date; if the terms are equal, the longer one is. This check ensures that a new leader has every committed entry.</source>
        <translation>最后条目任期较高的日志较新；任期相同时，较长的日志较新。这项检查保证新领导者拥有所有已提交条目。</translation>
    </message>
    <message>
        <source>Nodes ignore a candidate&apos;s higher term and deny their votes while they hear from a leader. A vote request therefore cannot depose a healthy leader.</source>
        <translation>节点能收到领导者的消息时，会忽略候选者更高的任期并拒绝投票。因此投票请求无法迫使正常的领导者退位。</translation>
    </message>
    <message>
        <source>its entry %1 has term %2, but leader %3 has term %4 at that index</source>
        <translation>其条目 %1 属于任期 %2，而领导者 %3 在该索引处的条目属于任期 %4</translation>
    </message>
    <message>
        <source>the log has reached its snapshot threshold (entries: %1, bytes: %2)</source>
        <translation>日志已达到快照阈值（条目：%1，字节：%2）</translation>
    </message>
    <message>
        <source>the pre-vote is for term %1, but the voter is already in term %2</source>
        <translation>预投票针对任期 %1，但投票者已处于任期 %2</translation>
    </message>
    <message>
        <source>its election timer ran for %1 by its own clock without word from a leader</source>
        <translation>按其自身时钟，选举定时器已运行 %1，期间未收到领导者的消息</translation>
    </message>
    <message>
        <source>its election timer ran for %2 by its own clock without word from %1</source>
        <translation>按其自身时钟，选举定时器已运行 %2，期间未收到 %1 的消息</translation>
    </message>
    <message>
        <source>Nodes deny pre-votes while they hear from a leader. A node therefore cannot start an election while a majority hears the leader.</source>
        <translation>节点能收到领导者的消息时，会拒绝预投票。因此只要多数派能收到领导者的消息，节点就无法发起选举。</translation>
    </message>
    <message>
        <source>it won this term before the run began</source>
        <translation>它在运行开始之前就赢得了这个任期</translation>
    </message>
</context>
<context>
    <name>ui::rules</name>
    <message>
        <source>A leader or candidate that sees a higher term becomes a follower.</source>
        <translation>领导者或候选者一见到更高的任期，就成为跟随者。</translation>
    </message>
    <message>
        <source>Count each voter once</source>
        <translation>每个成员只计一票</translation>
    </message>
    <message>
        <source>unsafe</source>
        <translation>不安全</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>An isolated node returns with a higher term and deposes a healthy leader.</source>
        <translation>被隔离的节点带着更高的任期回归，迫使正常的领导者退位。</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>A leader steps down if it does not hear from a majority within an election timeout.</source>
        <translation>领导者若在一个选举超时内未收到多数派的消息，就会退位。</translation>
    </message>
    <message>
        <source>A leader that can send but not receive prevents elections, yet cannot commit.</source>
        <translation>只能发不能收的领导者会阻止选举，却又无法提交。</translation>
    </message>
    <message>
        <source>Leader stickiness</source>
        <translation>领导者粘性</translation>
    </message>
    <message>
        <source>A removed node that does not know it was removed can depose one leader after another.</source>
        <translation>不知道自己已被移除的节点，可能迫使一个又一个领导者退位。</translation>
    </message>
    <message>
        <source>Step down on higher term</source>
        <translation>遇更高任期即退位</translation>
    </message>
    <message>
        <source>Randomized timeouts</source>
        <translation>随机超时</translation>
    </message>
    <message>
        <source>Election timeouts are chosen at random from a fixed range.</source>
        <translation>选举超时从固定范围内随机选取。</translation>
    </message>
    <message>
        <source>Nodes time out together, and split votes can repeat forever.</source>
        <translation>节点同时超时，选票瓜分可能无限重复。</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>每任期一票</translation>
    </message>
    <message>
        <source>A node votes for at most one candidate per term.</source>
        <translation>节点每个任期至多投票给一个候选者。</translation>
    </message>
    <message>
        <source>Two leaders can be elected in the same term.</source>
        <translation>同一任期可能选出两个领导者。</translation>
    </message>
    <message>
        <source>Persist votes</source>
        <translation>持久化投票</translation>
    </message>
    <message>
        <source>A node makes its term and vote durable before it replies.</source>
        <translation>节点先持久化任期和投票，再响应。</translation>
    </message>
    <message>
        <source>A node that restarts can forget its vote and vote twice in the same term.</source>
        <translation>节点重启后可能忘记投过票，在同一任期投票两次。</translation>
    </message>
    <message>
        <source>Election restriction</source>
        <translation>选举限制</translation>
    </message>
    <message>
        <source>A node votes only for a candidate whose log is at least as up-to-date as its own.</source>
        <translation>节点只投票给日志至少和自己一样新的候选者。</translation>
    </message>
    <message>
        <source>A node that lacks committed entries can become leader and overwrite them.</source>
        <translation>缺少已提交条目的节点可能当选并覆盖这些条目。</translation>
    </message>
    <message>
        <source>A candidate counts each vote once, even if the reply arrives twice.</source>
        <translation>即使响应重复到达，候选者对每张选票也只计一次。</translation>
    </message>
    <message>
        <source>Duplicated replies can elect a leader without a majority.</source>
        <translation>重复的响应可能使未过半的候选者当选。</translation>
    </message>
    <message>
        <source>Strict majority</source>
        <translation>严格多数</translation>
    </message>
    <message>
        <source>A majority is more than half of all voters. Exactly half is not enough.</source>
        <translation>多数派须超过全体投票成员的一半，恰好一半不够。</translation>
    </message>
    <message>
        <source>Restricted timer resets</source>
        <translation>限制定时器重置</translation>
    </message>
    <message>
        <source>A node resets its election timer when it hears from the current leader, grants a vote, or starts an election or pre-vote. Denying a vote does not reset it.</source>
        <translation>节点在收到当前领导者的消息、投出选票、发起选举或预投票时重置选举定时器。拒绝投票时不重置。</translation>
    </message>
    <message>
        <source>A candidate that cannot win keeps resetting the other nodes&apos; timers, so no leader is elected.</source>
        <translation>无法胜出的候选者不断重置其他节点的定时器，导致选不出领导者。</translation>
    </message>
    <message>
        <source>No-op entry</source>
        <translation>空操作条目</translation>
    </message>
    <message>
        <source>A new leader appends a no-op entry at the start of its term.</source>
        <translation>新领导者在任期开始时追加一个空操作条目。</translation>
    </message>
    <message>
        <source>Entries from earlier terms stay uncommitted until a client appends a new entry.</source>
        <translation>客户端追加新条目之前，先前任期的条目一直无法提交。</translation>
    </message>
    <message>
        <source>Fast backtracking</source>
        <translation>快速回退</translation>
    </message>
    <message>
        <source>A follower that rejects AppendEntries reports the conflicting term, so the leader can skip that whole term.</source>
        <translation>跟随者拒绝 AppendEntries 时报告冲突的任期，使领导者能跳过整个任期。</translation>
    </message>
    <message>
        <source>The leader backs up one entry per message, so repairing a log takes longer.</source>
        <translation>领导者每条消息只回退一个条目，修复日志更慢。</translation>
    </message>
    <message>
        <source>Persist commit index</source>
        <translation>持久化提交索引</translation>
    </message>
    <message>
        <source>A node saves its commit index to disk. In the paper, the commit index is volatile.</source>
        <translation>节点将提交索引保存到磁盘。在论文中，提交索引是易失的。</translation>
    </message>
    <message>
        <source>A restarted node has to learn the commit index again. This is safe, but takes a moment.</source>
        <translation>节点重启后必须重新获知提交索引。这是安全的，但需要一点时间。</translation>
    </message>
    <message>
        <source>Consistency check</source>
        <translation>一致性检查</translation>
    </message>
    <message>
        <source>A follower accepts entries only if its log contains the preceding entry, with the same index and term.</source>
        <translation>只有日志中含有索引和任期都相同的前一个条目时，跟随者才接受新条目。</translation>
    </message>
    <message>
        <source>Logs can diverge unnoticed, and nodes can commit different entries at the same index.</source>
        <translation>日志可能出现分歧而不被察觉，各节点可能在同一索引提交不同的条目。</translation>
    </message>
    <message>
        <source>Truncate only on conflict</source>
        <translation>仅在冲突时截断</translation>
    </message>
    <message>
        <source>A follower truncates its log only at an entry that conflicts with the leader&apos;s.</source>
        <translation>跟随者只在与领导者冲突的条目处截断日志。</translation>
    </message>
    <message>
        <source>A delayed AppendEntries can delete acknowledged entries, even committed ones.</source>
        <translation>迟到的 AppendEntries 可能删除已确认甚至已提交的条目。</translation>
    </message>
    <message>
        <source>Commit only matched entries</source>
        <translation>只提交已匹配的条目</translation>
    </message>
    <message>
        <source>A follower commits only entries that AppendEntries has shown to match the leader&apos;s log.</source>
        <translation>跟随者只提交经 AppendEntries 证实与领导者日志匹配的条目。</translation>
    </message>
    <message>
        <source>A follower can commit and apply entries that the leader does not have.</source>
        <translation>跟随者可能提交并应用领导者没有的条目。</translation>
    </message>
    <message>
        <source>A follower acknowledges up to the last entry in the request, not the end of its own log.</source>
        <translation>跟随者只确认到请求中的最后一个条目，而非自己日志的末尾。</translation>
    </message>
    <message>
        <source>The leader can count replicas that do not exist and commit without a majority.</source>
        <translation>领导者可能计入不存在的副本，未过半就提交。</translation>
    </message>
    <message>
        <source>Persist entries</source>
        <translation>持久化条目</translation>
    </message>
    <message>
        <source>A follower makes entries durable before it acknowledges them.</source>
        <translation>跟随者先持久化条目，再确认。</translation>
    </message>
    <message>
        <source>A crash can erase committed entries, and the next leader may not have them.</source>
        <translation>崩溃可能抹掉已提交的条目，下一任领导者可能没有这些条目。</translation>
    </message>
    <message>
        <source>A leader counts itself toward a majority only once the entry is durable on its own disk.</source>
        <translation>条目在自己的磁盘上持久化后，领导者才把自己计入多数派。</translation>
    </message>
    <message>
        <source>An entry can be committed while it is durable on only a minority, so a crash can lose it.</source>
        <translation>条目可能只在少数派上持久化就被提交，一旦崩溃就可能丢失。</translation>
    </message>
    <message>
        <source>Commit only current-term entries</source>
        <translation>只提交当前任期的条目</translation>
    </message>
    <message>
        <source>A leader counts replicas only for entries from its current term. Earlier entries are committed along with them.</source>
        <translation>领导者只对当前任期的条目统计副本数。之前的条目随之一并提交。</translation>
    </message>
    <message>
        <source>An entry from an earlier term can be committed and then overwritten, as in Figure 8 of the paper.</source>
        <translation>先前任期的条目可能在提交后又被覆盖，如论文图 8 所示。</translation>
    </message>
    <message>
        <source>Ignore stale replies</source>
        <translation>忽略过期响应</translation>
    </message>
    <message>
        <source>A node ignores replies from earlier terms.</source>
        <translation>节点忽略来自先前任期的响应。</translation>
    </message>
    <message>
        <source>An old vote or acknowledgment can count toward a majority in a later term.</source>
        <translation>旧的选票或确认可能被计入后续任期的多数派。</translation>
    </message>
    <message>
        <source>Joint consensus</source>
        <translation>联合共识</translation>
    </message>
    <message>
        <source>Changing several voters at once needs majorities of both the old and the new voters.</source>
        <translation>同时变更多个投票成员，需要新旧投票成员各自的多数派。</translation>
    </message>
    <message>
        <source>The old and the new voters can form separate majorities and elect two leaders in the same term.</source>
        <translation>新旧投票成员可能各自形成多数派，在同一任期选出两个领导者。</translation>
    </message>
    <message>
        <source>One change at a time</source>
        <translation>一次只做一个变更</translation>
    </message>
    <message>
        <source>A leader rejects a membership change until the previous one is committed.</source>
        <translation>上一次成员变更提交之前，领导者拒绝新的变更。</translation>
    </message>
    <message>
        <source>Two changes in a row can create majorities that do not overlap.</source>
        <translation>连续两次变更可能产生没有交集的多数派。</translation>
    </message>
    <message>
        <source>Commit before membership change</source>
        <translation>成员变更前先提交</translation>
    </message>
    <message>
        <source>A leader changes the membership only after committing an entry from its current term.</source>
        <translation>领导者提交过当前任期的条目后，才变更成员。</translation>
    </message>
    <message>
        <source>Two successive leaders can each start a single-server change, with majorities that do not overlap.</source>
        <translation>前后两任领导者可能各发起一次单节点变更，而两者的多数派没有交集。</translation>
    </message>
    <message>
        <source>Catch up new nodes</source>
        <translation>新节点先追赶日志</translation>
    </message>
    <message>
        <source>A new node catches up as a learner before it becomes a voter.</source>
        <translation>新节点先以学习者身份追赶日志，再成为投票成员。</translation>
    </message>
    <message>
        <source>If the majority depends on the new node, nothing is committed until it has caught up.</source>
        <translation>若多数派离不开新节点，在它追上之前就无法提交。</translation>
    </message>
    <message>
        <source>Removed leader steps down</source>
        <translation>被移除的领导者退位</translation>
    </message>
    <message>
        <source>A leader that is not a voter in the new configuration steps down once that configuration is committed.</source>
        <translation>领导者若不是新配置中的投票成员，就在该配置提交后退位。</translation>
    </message>
    <message>
        <source>A node keeps leading a cluster that it no longer belongs to.</source>
        <translation>节点继续领导一个它已不属于的集群。</translation>
    </message>
    <message>
        <source>Catch up before transfer</source>
        <translation>转移前先追赶日志</translation>
    </message>
    <message>
        <source>A leader sends the target all missing entries before telling it to start an election.</source>
        <translation>领导者先向目标节点发送所有缺少的条目，再通知它发起选举。</translation>
    </message>
    <message>
        <source>The target can lose its election, which leaves the cluster without a leader for longer.</source>
        <translation>目标节点可能落选，使集群更长时间没有领导者。</translation>
    </message>
    <message>
        <source>Confirm leadership for reads</source>
        <translation>读取前确认领导权</translation>
    </message>
    <message>
        <source>A leader serves a read only after a majority confirms that it is still the leader.</source>
        <translation>多数派确认它仍是领导者后，领导者才处理读取。</translation>
    </message>
    <message>
        <source>A leader that does not know it was deposed can serve stale reads.</source>
        <translation>不知道自己已被取代的领导者可能造成过期读。</translation>
    </message>
    <message>
        <source>Commit before reads</source>
        <translation>读取前先提交</translation>
    </message>
    <message>
        <source>A new leader serves reads only after committing an entry from its current term.</source>
        <translation>新领导者提交过当前任期的条目后，才处理读取。</translation>
    </message>
    <message>
        <source>A new leader may not know the latest commit index, and can serve stale reads.</source>
        <translation>新领导者可能不知道最新的提交索引，造成过期读。</translation>
    </message>
    <message>
        <source>Lease within election timeout</source>
        <translation>租约短于选举超时</translation>
    </message>
    <message>
        <source>A lease expires before another leader can be elected, provided that clock drift is bounded.</source>
        <translation>只要时钟漂移有界，租约就会在其他领导者可能当选之前到期。</translation>
    </message>
    <message>
        <source>The old leader can serve stale reads while a new leader accepts writes.</source>
        <translation>新领导者已在接受写入时，旧领导者仍可能返回过期的值。</translation>
    </message>
    <message>
        <source>Client sessions</source>
        <translation>客户端会话</translation>
    </message>
    <message>
        <source>A retried command gets the reply saved in its session and is not executed again.</source>
        <translation>重试的命令直接得到会话中保存的响应，不会再次执行。</translation>
    </message>
    <message>
        <source>If a reply is lost and the client retries, the command is executed twice.</source>
        <translation>若响应丢失后客户端重试，命令会执行两次。</translation>
    </message>
    <message>
        <source>Persist snapshots</source>
        <translation>持久化快照</translation>
    </message>
    <message>
        <source>A node compacts its log only after the snapshot is durable.</source>
        <translation>快照持久化后，节点才压缩日志。</translation>
    </message>
    <message>
        <source>A crash can lose both the snapshot and the entries that it replaces.</source>
        <translation>崩溃可能使快照及其取代的条目一起丢失。</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>性能下降</translation>
    </message>
    <message>
        <source>Without this rule, the cluster can lose data or return wrong results.</source>
        <translation>没有此规则，集群可能丢失数据或返回错误结果。</translation>
    </message>
    <message>
        <source>Without this rule, the cluster can stop making progress.</source>
        <translation>没有此规则，集群可能陷入停滞。</translation>
    </message>
    <message>
        <source>Without this rule, the cluster stays correct but is slower or less stable.</source>
        <translation>没有此规则，集群仍然正确，但会变慢或不够稳定。</translation>
    </message>
    <message>
        <source>For the minimum election timeout after hearing from a leader, a node neither votes for a candidate nor adopts its term.</source>
        <translation>在收到领导者消息后的最小选举超时内，节点既不投票给候选者，也不采用其任期。</translation>
    </message>
    <message>
        <source>Acknowledge only matched entries</source>
        <translation>只确认已匹配的条目</translation>
    </message>
    <message>
        <source>Leader counts itself after fsync</source>
        <translation>领导者落盘后才计入自己</translation>
    </message>
    <message>
        <source>A deposed leader ignores the higher term and never catches up. Adopting the term without stepping down would violate Election Safety.</source>
        <translation>被取代的领导者会忽略更高的任期，永远追不上进度。若采用该任期却不退位，则会违反选举安全性。</translation>
    </message>
    <message>
        <source>Pipelining</source>
        <translation>流水线</translation>
    </message>
    <message>
        <source>A leader advances nextIndex when it sends entries, without waiting for the reply.</source>
        <translation>领导者发送条目时就推进 nextIndex，不等待响应。</translation>
    </message>
    <message>
        <source>Every AppendEntries repeats the unacknowledged entries, and a long backlog takes one round trip per message.</source>
        <translation>每个 AppendEntries 都重复携带未确认的条目，积压较多时每条消息都要一次往返。</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>捷径</translation>
    </message>
    <message>
        <source>A follower answers heartbeats without waiting for its disk and skips entries that it has committed. A leader caps leaderCommit, and a candidate gives up once it has lost.</source>
        <translation>跟随者不等磁盘就响应心跳，并跳过自己已提交的条目。领导者限制 leaderCommit，候选者一旦落败就放弃。</translation>
    </message>
    <message>
        <source>A slow disk delays the replies to heartbeats, so CheckQuorum can depose a healthy leader.</source>
        <translation>慢磁盘会拖延对心跳的响应，CheckQuorum 因此可能让健康的领导者退位。</translation>
    </message>
    <message>
        <source>A node increments its term only after a majority says that it would vote for the node. A node that hears from a leader says no.</source>
        <translation>只有多数派表示愿意投票给它后，节点才将任期加一。能收到领导者消息的节点会拒绝。</translation>
    </message>
    <message>
        <source>Half of the voters, rounded down, are enough. Both sides of a partition can then elect a leader and commit.</source>
        <translation>半数投票成员（向下取整）即已足够，分区的两侧因此可能各自选出领导者并提交。</translation>
    </message>
</context>
<context>
    <name>ui::rulesets</name>
    <message>
        <source>%1 on</source>
        <comment>a rule</comment>
        <translation>启用“%1”</translation>
    </message>
    <message>
        <source>%1 off</source>
        <comment>a rule</comment>
        <translation>关闭“%1”</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>own timers</source>
        <translation>单独的定时器</translation>
    </message>
    <message>
        <source>own rules or timers</source>
        <translation>单独的规则或定时器</translation>
    </message>
    <message>
        <source>* %1: %2</source>
        <comment>footnote: nodes, their settings</comment>
        <translation>* %1：%2</translation>
    </message>
    <message>
        <source>Basic</source>
        <translation>基础</translation>
    </message>
    <message>
        <source>Optimized</source>
        <translation>优化</translation>
    </message>
    <message>
        <source>Exactly Figure 2 of the Raft paper.</source>
        <translation>与 Raft 论文图 2 完全一致。</translation>
    </message>
    <message>
        <source>Adds a no-op entry, fast backtracking, pipelining and shortcuts to Figure 2.</source>
        <translation>在图 2 的基础上增加空操作条目、快速回退、流水线和捷径。</translation>
    </message>
    <message>
        <source>Also adds PreVote, CheckQuorum and leader stickiness, as many production systems do.</source>
        <translation>再加上 PreVote、CheckQuorum 和领导者粘性，与许多生产系统一样。</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <comment>a rule set</comment>
        <translation>%1（已修改）</translation>
    </message>
</context>
<context>
    <name>ui::scenarios</name>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1: %2. %3</source>
        <comment>a group, a scenario, what it shows</comment>
        <translation>%1：%2。%3</translation>
    </message>
    <message>
        <source>Log replication</source>
        <translation>日志复制</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>%1: %2, completed. %3</source>
        <comment>a group, a scenario, what it shows</comment>
        <translation>%1：%2，已完成。%3</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::ExercisePanel</name>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Correct. %1</source>
        <comment>the explanation</comment>
        <translation>回答正确。%1</translation>
    </message>
    <message>
        <source>Not quite. %1</source>
        <comment>the explanation</comment>
        <translation>不太对。%1</translation>
    </message>
    <message>
        <source>Holds: %1</source>
        <translation>成立：%1</translation>
    </message>
    <message>
        <source>Does not hold: %1</source>
        <translation>不成立：%1</translation>
    </message>
    <message>
        <source>Hint %1 of %2: %3</source>
        <translation>提示 %1 / %2：%3</translation>
    </message>
</context>
<context>
    <name>ui::scenarios::LessonBar</name>
    <message>
        <source>Close and keep the cluster</source>
        <translation>关闭并保留集群</translation>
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
        <translation>练习</translation>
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
        <translation>结束</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>caption</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一条</translation>
    </message>
    <message>
        <source>You changed the run, so the captions no longer apply.</source>
        <translation>你改变了运行，解说已不再适用。</translation>
    </message>
    <message>
        <source>The cluster is starting. Click Next to skip to the first caption.</source>
        <translation>集群正在启动。点击“下一条”跳到第一条解说。</translation>
    </message>
    <message>
        <source>The scenario is over. You can keep experimenting with the cluster.</source>
        <translation>场景已结束。你可以继续用这个集群做实验。</translation>
    </message>
    <message>
        <source>The scenario is over, but the run did not go as expected.</source>
        <translation>场景已结束，但运行与预期不符。</translation>
    </message>
    <message>
        <source>%1 (found: %2)</source>
        <comment>what was expected, what is there instead</comment>
        <translation>%1（实际：%2）</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Takeaway: %1</source>
        <translation>要点：%1</translation>
    </message>
    <message>
        <source>Correct. %1</source>
        <comment>the explanation</comment>
        <translation>回答正确。%1</translation>
    </message>
    <message>
        <source>Not quite. The answer is “%1”. %2</source>
        <comment>the right answer, its explanation</comment>
        <translation>不太对。答案是“%1”。%2</translation>
    </message>
    <message>
        <source>Not quite. %1 Try again.</source>
        <comment>why the answer is wrong</comment>
        <translation>不太对。%1再试一次。</translation>
    </message>
    <message>
        <source>Previous caption</source>
        <translation>上一条解说</translation>
    </message>
    <message>
        <source>Skip to the next caption</source>
        <translation>跳到下一条解说</translation>
    </message>
    <message>
        <source>Pause at each caption</source>
        <translation>每条解说处暂停</translation>
    </message>
    <message>
        <source>Your turn: %1</source>
        <comment>a command</comment>
        <translation>轮到你了：%1</translation>
    </message>
    <message>
        <source>The answer is “%1”. %2</source>
        <comment>the right answer, its explanation</comment>
        <translation>答案是“%1”。%2</translation>
    </message>
    <message>
        <source>End the lesson</source>
        <translation>结束课程</translation>
    </message>
    <message>
        <source>Also try:</source>
        <translation>还可以试试：</translation>
    </message>
    <message>
        <source>You are experimenting on your own.</source>
        <translation>你正在自由实验。</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>返回课程</translation>
    </message>
    <message>
        <source>Show answer</source>
        <translation>显示答案</translation>
    </message>
    <message>
        <source>Play to the next caption</source>
        <translation>播放到下一条解说</translation>
    </message>
    <message>
        <source>Stop asking</source>
        <translation>停止提问</translation>
    </message>
</context>
<context>
    <name>ui::spacetime</name>
    <message>
        <source>possible causes</source>
        <translation>可能的原因</translation>
    </message>
    <message>
        <source>possible effects</source>
        <translation>可能的影响</translation>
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
        <translation>“%1”</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>written, not yet durable</source>
        <translation>已写入，尚未持久化</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <comment>nodes, at the end of a list behind “on”</comment>
        <translation>
            <numerusform>另外 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>dissertation §%1</source>
        <translation>博士论文 §%1</translation>
    </message>
    <message>
        <source>dissertation §%1 (erratum of 2015)</source>
        <translation>博士论文 §%1（2015 年勘误）</translation>
    </message>
    <message>
        <source>Raft paper %1</source>
        <translation>Raft 论文 %1</translation>
    </message>
    <message>
        <source>there is no other voter</source>
        <translation>没有其他投票成员</translation>
    </message>
    <message>
        <source>it is already the leader</source>
        <translation>它已是领导者</translation>
    </message>
    <message>
        <source>a cluster needs at least one voter</source>
        <translation>集群至少需要一个投票成员</translation>
    </message>
    <message>
        <source>the target cannot be a joint configuration</source>
        <translation>目标不能是联合配置</translation>
    </message>
    <message>
        <source>a node cannot be both a voter and a learner</source>
        <translation>节点不能既是投票成员又是学习者</translation>
    </message>
    <message>
        <source>a cluster can have at most 256 members</source>
        <translation>集群最多有 256 个成员</translation>
    </message>
    <message>
        <source>nothing would change</source>
        <translation>不会有任何变化</translation>
    </message>
    <message>
        <source>a single-server change adds or removes only one voter</source>
        <translation>单节点变更只能增减一个投票成员</translation>
    </message>
    <message>
        <source>no membership change is waiting for new nodes to catch up</source>
        <translation>没有成员变更在等待新节点追赶日志</translation>
    </message>
    <message>
        <source>the batch is empty</source>
        <translation>批次为空</translation>
    </message>
    <message>
        <source>clients cannot append this type of entry</source>
        <translation>客户端不能追加此类条目</translation>
    </message>
    <message>
        <source>a range must start at index 1 or later and must not end before it starts</source>
        <translation>范围的起始索引至少为 1，且终点不得早于起点</translation>
    </message>
    <message>
        <source>serial numbers must be below 2^53</source>
        <translation>序列号必须小于 2^53</translation>
    </message>
    <message>
        <source>“%1” is not a valid read</source>
        <translation>“%1”不是有效的读请求</translation>
    </message>
    <message>
        <source>the log starts at index %1</source>
        <translation>日志从索引 %1 开始</translation>
    </message>
    <message>
        <source>the client has already acknowledged the reply to request %1</source>
        <translation>客户端已确认请求 %1 的响应</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>durable, not known to be committed</source>
        <translation>已持久化，尚不知是否已提交</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 字节</translation>
    </message>
</context>
<context>
    <name>ui::timeline</name>
    <message>
        <source>real time</source>
        <translation>真实时间</translation>
    </message>
    <message>
        <source>1/%1 of real time</source>
        <translation>真实时间的 1/%1</translation>
    </message>
    <message>
        <source>%1 × real time</source>
        <translation>真实时间的 %1 倍</translation>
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
        <translation>尽可能快</translation>
    </message>
    <message>
        <source>max</source>
        <comment>as fast as possible, on a slider</comment>
        <translation>最快</translation>
    </message>
    <message>
        <source>%1% of real time</source>
        <translation>真实时间的 %1%</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1%</translation>
    </message>
</context>
<context>
    <name>ui::timing</name>
    <message>
        <source>A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3). With PreVote, that leads to an election only if a majority agrees.</source>
        <translation>一条消息加上磁盘写入可能耗时 %1，而最小选举超时为 %2。领导者正常时，跟随者也可能超时（%3）。启用 PreVote 后，只有多数派同意才会引发选举。</translation>
    </message>
    <message>
        <source>A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3).</source>
        <translation>一条消息加上磁盘写入可能耗时 %1，而最小选举超时为 %2。领导者正常时，跟随者也可能超时（%3）。</translation>
    </message>
    <message>
        <source>Heartbeats are sent every %1 and can take %2, but the minimum election timeout is %3. One late heartbeat can make a follower time out.</source>
        <translation>心跳每 %1 发送一次，可能耗时 %2，而最小选举超时为 %3。一次心跳迟到就可能使跟随者超时。</translation>
    </message>
    <message>
        <source>The range of election timeouts is narrower than the time a message can take (%1), so split votes are more likely.</source>
        <translation>选举超时的范围宽度小于一条消息可能的耗时（%1），更容易出现选票瓜分。</translation>
    </message>
    <message>
        <source>Timers must be greater than zero.</source>
        <translation>定时器的时长必须大于零。</translation>
    </message>
    <message>
        <source>The maximum election timeout must not be less than the minimum.</source>
        <translation>最大选举超时不得小于最小选举超时。</translation>
    </message>
    <message>
        <source>The heartbeat interval must be shorter than the minimum election timeout.</source>
        <translation>心跳间隔必须短于最小选举超时。</translation>
    </message>
    <message>
        <source>Limits must be greater than zero.</source>
        <translation>上限必须大于零。</translation>
    </message>
</context>
<context>
    <name>ui::why</name>
    <message>
        <source>%1 %2.</source>
        <comment>who, what happened</comment>
        <translation>%1 %2。</translation>
    </message>
    <message>
        <source>%1 from %2 was lost on its way to %3 at %4: %5.</source>
        <translation>%2 的 %1 在前往 %3 的途中于 %4 丢失：%5。</translation>
    </message>
    <message>
        <source>%1 from %2 reached %3 at %4.</source>
        <translation>%2 的 %1 于 %4 到达 %3。</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 已宕机。</translation>
    </message>
    <message>
        <source>Why is there no leader?</source>
        <translation>为什么没有领导者？</translation>
    </message>
    <message>
        <source>Why is entry %1 not committed yet?</source>
        <translation>为什么条目 %1 尚未提交？</translation>
    </message>
    <message>
        <source>Why is %1 down?</source>
        <translation>为什么 %1 宕机？</translation>
    </message>
    <message>
        <source>Why is %1 paused?</source>
        <translation>为什么 %1 被暂停？</translation>
    </message>
    <message>
        <source>Why is %1 in term %2?</source>
        <translation>为什么 %1 处于任期 %2？</translation>
    </message>
    <message>
        <source>Why is entry %1 committed?</source>
        <translation>为什么条目 %1 已提交？</translation>
    </message>
    <message>
        <source>Why is entry %1 not applied?</source>
        <translation>为什么条目 %1 没有应用？</translation>
    </message>
    <message>
        <source>Why did %1 vote for %2?</source>
        <translation>为什么 %1 投票给 %2？</translation>
    </message>
    <message>
        <source>Why was this packet lost?</source>
        <translation>为什么这个数据包丢失？</translation>
    </message>
    <message>
        <source>Why did %1 stop?</source>
        <translation>为什么 %1 停止了？</translation>
    </message>
    <message>
        <source>How could this happen?</source>
        <translation>这怎么会发生？</translation>
    </message>
    <message>
        <source>Why did this happen?</source>
        <translation>这为什么会发生？</translation>
    </message>
    <message>
        <source>What happened from %1 to %2?</source>
        <translation>从 %1 到 %2 发生了什么？</translation>
    </message>
    <message>
        <source>%1 is requesting pre-votes for term %2 and has %3 of the %4 it needs.</source>
        <translation>%1 正在请求任期 %2 的预投票，已得 %3 票，需 %4 票。</translation>
    </message>
    <message>
        <source>%1 requested votes for term %2 and got %3 of the %4 it needed.</source>
        <translation>%1 请求了任期 %2 的选票，得 %3 票，需 %4 票。</translation>
    </message>
    <message>
        <source>%1 has no entry from term %2 in its log.</source>
        <translation>%1 的日志中没有任期 %2 的条目。</translation>
    </message>
    <message>
        <source>At %3, %1 truncated its log from index %2: %4.</source>
        <translation>%1 于 %3 从索引 %2 起截断了日志：%4。</translation>
    </message>
    <message>
        <source>Rule “%1”: %2</source>
        <translation>规则“%1”：%2</translation>
    </message>
    <message>
        <source>This is not a bug: a fault or command broke one of the assumptions that this property depends on.</source>
        <translation>这不是缺陷：某个故障或命令打破了此性质所依赖的假设。</translation>
    </message>
    <message>
        <source>No safety rule was ever off in this run, so this points to a bug in the implementation.</source>
        <translation>此运行从未关闭任何安全性规则，这表明实现中可能存在缺陷。</translation>
    </message>
    <message>
        <source>This event comes after the playhead.</source>
        <translation>此事件发生在播放位置之后。</translation>
    </message>
    <message>
        <source>There is no record of this packet.</source>
        <translation>没有此数据包的记录。</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is being held on the link.</source>
        <translation>%2 发给 %3 的“%1”正暂扣在链路上。</translation>
    </message>
    <message>
        <source>its election timer was triggered manually</source>
        <translation>其选举定时器被手动触发</translation>
    </message>
    <message>
        <source>%1 has been down since %2: %3.</source>
        <translation>%1 自 %2 起宕机：%3。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a reason and its citation</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 entered term %2 at %3: %4.</source>
        <translation>%1 于 %3 进入任期 %2：%4。</translation>
    </message>
    <message>
        <source>%1 is a learner: it receives the log but does not count toward a majority.</source>
        <translation>%1 是学习者：它接收日志，但不计入多数派。</translation>
    </message>
    <message>
        <source>Why is %1&apos;s commit index still 0?</source>
        <translation>为什么 %1 的提交索引仍是 0？</translation>
    </message>
    <message>
        <source>Why doesn&apos;t %1 know that entry %2 is committed?</source>
        <translation>为什么 %1 不知道条目 %2 已提交？</translation>
    </message>
    <message>
        <source>Why was a property violated?</source>
        <translation>为什么有性质被违反？</translation>
    </message>
    <message>
        <source>Why is %1 the leader?</source>
        <translation>为什么 %1 是领导者？</translation>
    </message>
    <message>
        <source>Why is %1 not hearing from the leader?</source>
        <translation>为什么 %1 收不到领导者的消息？</translation>
    </message>
    <message>
        <source>Why is %1 behind %2?</source>
        <translation>为什么 %1 落后于 %2？</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 vote?</source>
        <translation>为什么 %1 不能投票？</translation>
    </message>
    <message>
        <source>Why is entry %1 no longer in %2&apos;s log?</source>
        <translation>为什么条目 %1 已不在 %2 的日志中？</translation>
    </message>
    <message>
        <source>Why is %1 missing entry %2?</source>
        <translation>为什么 %1 缺少条目 %2？</translation>
    </message>
    <message>
        <source>Was entry %1 removed from %2&apos;s log?</source>
        <translation>条目 %1 是否曾从 %2 的日志中删除？</translation>
    </message>
    <message>
        <source>Why did %1 request pre-votes?</source>
        <translation>为什么 %1 请求预投票？</translation>
    </message>
    <message>
        <source>Why did %1 start an election?</source>
        <translation>为什么 %1 发起选举？</translation>
    </message>
    <message>
        <source>Why did %1 grant %2 a pre-vote?</source>
        <translation>为什么 %1 同意 %2 的预投票请求？</translation>
    </message>
    <message>
        <source>Why did %1 deny %2 a pre-vote?</source>
        <translation>为什么 %1 拒绝 %2 的预投票请求？</translation>
    </message>
    <message>
        <source>Why did %1 deny %2 its vote?</source>
        <translation>为什么 %1 拒绝投票给 %2？</translation>
    </message>
    <message>
        <source>Why did %1 enter term %2?</source>
        <translation>为什么 %1 进入任期 %2？</translation>
    </message>
    <message>
        <source>Why did %1&apos;s role change to %2?</source>
        <comment>node, role</comment>
        <translation>为什么 %1 的角色变为%2？</translation>
    </message>
    <message>
        <source>Why did %1 commit up to index %2?</source>
        <translation>为什么 %1 提交到索引 %2？</translation>
    </message>
    <message>
        <source>Why did %1 truncate its log from index %2?</source>
        <translation>为什么 %1 从索引 %2 起截断日志？</translation>
    </message>
    <message>
        <source>Why didn&apos;t %1 accept the message from %2?</source>
        <translation>为什么 %1 没有接受 %2 的消息？</translation>
    </message>
    <message>
        <source>What happened to this request?</source>
        <translation>这个请求怎么样了？</translation>
    </message>
    <message>
        <source>What happened to this packet?</source>
        <translation>这个数据包怎么样了？</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 reach %2?</source>
        <translation>为什么 %1 联系不到 %2？</translation>
    </message>
    <message>
        <source>Can %1 reach %2?</source>
        <translation>%1 能联系到 %2 吗？</translation>
    </message>
    <message>
        <source>This node does not exist at the playhead.</source>
        <translation>此节点在播放位置处不存在。</translation>
    </message>
    <message>
        <source>%1 still acts as the leader of term %2, but too many voters have moved on to a later term.</source>
        <translation>%1 仍自认为是任期 %2 的领导者，但已有太多投票成员进入了更高的任期。</translation>
    </message>
    <message>
        <source>%1 was the leader of term %2 until %3: %4.</source>
        <translation>%1 在 %3 之前是任期 %2 的领导者：%4。</translation>
    </message>
    <message>
        <source>No election or fault has been recorded yet.</source>
        <translation>尚未记录到选举或故障。</translation>
    </message>
    <message>
        <source>This run does not record its nodes&apos; timers and rules.</source>
        <translation>这次运行未记录节点的定时器和规则。</translation>
    </message>
    <message>
        <source>The slowest accepted request took %1.</source>
        <translation>最慢的已接受请求耗时 %1。</translation>
    </message>
    <message>
        <source>%1&apos;s commit index reached entry %2 at %3.</source>
        <translation>%1 的提交索引于 %3 到达条目 %2。</translation>
    </message>
    <message>
        <source>This run does not record the entries in its nodes&apos; logs.</source>
        <translation>此次运行没有记录各节点日志中的条目。</translation>
    </message>
    <message>
        <source>This run has no recording of %1. Merge the recordings of all nodes.</source>
        <translation>此次运行缺少 %1 的运行记录。请合并所有节点的运行记录。</translation>
    </message>
    <message>
        <source>This recording cannot tell, because it does not show what %1 did.</source>
        <translation>此运行记录无法回答，因为其中没有 %1 的行为。</translation>
    </message>
    <message>
        <source>This run does not record why a message was lost. Its receiver may have rejected it, for example because their keys differ.</source>
        <translation>此次运行没有记录消息丢失的原因。接收方也可能拒绝了它，例如因为双方的密钥不同。</translation>
    </message>
    <message>
        <source>without %1</source>
        <comment>faults</comment>
        <translation>没有%1</translation>
    </message>
    <message>
        <source>with %1 on</source>
        <comment>rules</comment>
        <translation>启用%1</translation>
    </message>
    <message>
        <source>This fault is not active at the playhead.</source>
        <translation>该故障在当前播放位置未生效。</translation>
    </message>
    <message>
        <source>Why doesn&apos;t %1 know that index %2 is committed?</source>
        <translation>为什么 %1 不知道索引 %2 已提交？</translation>
    </message>
    <message>
        <source>Why are there two leaders?</source>
        <translation>为什么有两个领导者？</translation>
    </message>
    <message>
        <source>Why does %1 have a warning sign?</source>
        <translation>为什么 %1 有警告标志？</translation>
    </message>
    <message>
        <source>%1 hears from the leader</source>
        <translation>%1 能收到领导者的消息</translation>
    </message>
    <message>
        <source>%1 stays in the leader&apos;s term</source>
        <translation>%1 留在领导者的任期</translation>
    </message>
    <message>
        <source>the property holds</source>
        <translation>该性质成立</translation>
    </message>
    <message>
        <source>%1 may still commit entry %2: a majority has either acknowledged it or not seen a later term.</source>
        <translation>%1 仍可能提交条目 %2：多数派要么已确认它，要么还没见到更晚的任期。</translation>
    </message>
    <message>
        <source>Why is %1 still the leader?</source>
        <translation>为什么 %1 仍是领导者？</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 nothing for %3.</source>
        <translation>领导者 %1 有 %3 没有向 %2 发送任何消息。</translation>
    </message>
    <message>
        <source>This test had run for %1.</source>
        <translation>此测试已运行 %1。</translation>
    </message>
    <message>
        <source>%1 requests repeated entries that their receiver had acknowledged.</source>
        <translation>有 %1 个请求重复发送了接收方已确认的条目。</translation>
    </message>
    <message>
        <source>%1 sent entry %2 on applyCh with CommandValid false.</source>
        <translation>%1 向 applyCh 发送条目 %2 时，CommandValid 为 false。</translation>
    </message>
    <message>
        <source>%1 sent a snapshot of %2 with index %3 on applyCh.</source>
        <translation>%1 向 applyCh 发送了索引为 %3、大小为 %2 的快照。</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it waits for a channel or a timer.</source>
        <translation>%1 在 %2 处持锁等待 channel 或定时器。</translation>
    </message>
    <message>
        <source>%1 waits at %2 for a lock that the same goroutine holds.</source>
        <translation>%1 在 %2 处等待一把锁，而持锁的正是同一个 goroutine。</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it waits for a reply.</source>
        <translation>%1 在 %2 处持锁等待响应。</translation>
    </message>
    <message>
        <source>%1 holds one lock at %2 while it waits for another.</source>
        <translation>%1 在 %2 处持有一把锁，同时等待另一把。</translation>
    </message>
    <message>
        <source>%1 has left a request from %2 unanswered for %3.</source>
        <translation>%1 已有 %3 没有响应 %2 的一个请求。</translation>
    </message>
    <message>
        <source>%1 had a majority of the votes in term %2, and sent no AppendEntries for %3.</source>
        <translation>%1 在任期 %2 获得了多数票，却有 %3 没有发送 AppendEntries。</translation>
    </message>
    <message>
        <source>a place outside your code</source>
        <translation>你的代码之外的某个位置</translation>
    </message>
    <message>
        <source>%1 sent %2</source>
        <translation>%1 发送了 %2</translation>
    </message>
    <message>
        <source>The program panicked at %1: %2.</source>
        <translation>程序在 %1 处 panic：%2。</translation>
    </message>
    <message>
        <source>Go found a data race between %1 and %2.</source>
        <translation>Go 发现 %1 与 %2 之间存在数据竞争。</translation>
    </message>
    <message>
        <source>Proven: %1</source>
        <translation>已证实：%1</translation>
    </message>
    <message>
        <source>Likely cause: %1</source>
        <translation>可能的原因：%1</translation>
    </message>
    <message>
        <source>Also seen: %1</source>
        <translation>另外观察到：%1</translation>
    </message>
    <message>
        <source>Wrong step seen: %1</source>
        <translation>观察到的错误步骤：%1</translation>
    </message>
    <message>
        <source>Some messages could not be read, so elections and replication were not examined.</source>
        <translation>部分消息无法解析，因此没有检查选举和复制。</translation>
    </message>
    <message>
        <source>This run does not show which request each reply answers, so only violations were sought.</source>
        <translation>这次运行看不出每个响应对应哪个请求，因此只检查了是否有性质被违反。</translation>
    </message>
    <message>
        <source>This run does not show what its nodes applied or persisted.</source>
        <translation>这次运行看不出节点应用或持久化了什么。</translation>
    </message>
    <message>
        <source>This run does not show what its nodes persisted.</source>
        <translation>这次运行看不出节点持久化了什么。</translation>
    </message>
    <message>
        <source>In event %1, %2 does not fit what %3 did.</source>
        <comment>an event, a field, a node</comment>
        <translation>在事件 %1 中，%2 与 %3 的实际行为不符。</translation>
    </message>
    <message>
        <source>Warning: Raftarium may have misread the messages, so it does not count what event %1 suggests: %2 %3.</source>
        <comment>an event, who, what happened</comment>
        <translation>警告：Raftarium 可能误读了消息，因此不把事件 %1 所表明的情况计入结果：%2 %3。</translation>
    </message>
    <message>
        <source>Why did %1 fail?</source>
        <comment>a test</comment>
        <translation>为什么 %1 失败？</translation>
    </message>
    <message>
        <source>Is something wrong?</source>
        <translation>有什么问题吗？</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <comment>a test</comment>
        <translation>%1 失败。</translation>
    </message>
    <message>
        <source>%1 failed: %2.</source>
        <comment>a test, its message</comment>
        <translation>%1 失败：%2。</translation>
    </message>
    <message>
        <source>%1 passed.</source>
        <comment>a test</comment>
        <translation>%1 通过。</translation>
    </message>
    <message>
        <source>%1 passed, but broke a rule.</source>
        <comment>a test</comment>
        <translation>%1 通过，但违反了一条规则。</translation>
    </message>
    <message>
        <source>%1 passed, but broke a rule, so it counts as failed.</source>
        <comment>a test</comment>
        <translation>%1 通过了，但违反了一条规则，因此计为失败。</translation>
    </message>
    <message>
        <source>The messages show nothing wrong.</source>
        <translation>从消息中看不出问题。</translation>
    </message>
    <message>
        <source>A rule was broken.</source>
        <translation>有规则被违反。</translation>
    </message>
    <message>
        <source>a function that locks is called with the lock held. Go&apos;s mutexes are not reentrant.</source>
        <translation>持锁时调用了会加锁的函数。Go 的互斥锁不可重入。</translation>
    </message>
    <message>
        <source>the lock is held while sending on applyCh, and the receiver calls back into Raft. Unlock before you send.</source>
        <translation>持锁向 applyCh 发送，而接收方又会回调 Raft。请先解锁再发送。</translation>
    </message>
    <message>
        <source>the lock is held during an RPC, which can take seconds. Unlock before you call.</source>
        <translation>RPC 期间一直持锁，而 RPC 可能耗时数秒。请先解锁再调用。</translation>
    </message>
    <message>
        <source>the lock is held while waiting for a goroutine that may need it. Unlock before you wait.</source>
        <translation>持锁等待另一个 goroutine，而它可能也需要这把锁。请先解锁再等待。</translation>
    </message>
    <message>
        <source>two locks are taken in different orders.</source>
        <translation>两把锁的加锁顺序不一致。</translation>
    </message>
    <message>
        <source>a loop does not end while it holds the lock.</source>
        <translation>某个循环持有锁且不会结束。</translation>
    </message>
    <message>
        <source>a path leaves a function or a loop without unlocking.</source>
        <translation>某条路径未解锁就离开了函数或循环。</translation>
    </message>
    <message>
        <source>a handler waits for a goroutine that has ended or is busy.</source>
        <translation>处理函数在等待一个已结束或正忙的 goroutine。</translation>
    </message>
    <message>
        <source>a deadlock. Look for a lock that is held during an RPC or while sending on applyCh.</source>
        <translation>死锁。请检查是否在 RPC 期间或向 applyCh 发送时持有锁。</translation>
    </message>
    <message>
        <source>the machine was too busy for the test&apos;s deadlines. Run fewer programs at once.</source>
        <translation>机器太忙，无法满足测试的时限。请减少同时运行的程序。</translation>
    </message>
    <message>
        <source>the limit of go test -timeout is too short. It counts all tests together.</source>
        <translation>go test -timeout 的时限太短。它限制的是所有测试的总时间。</translation>
    </message>
    <message>
        <source>the election timer never fires, or is not restarted (Figure 2, Followers and Candidates).</source>
        <translation>选举定时器从不触发，或没有重新启动（图 2，跟随者和候选者）。</translation>
    </message>
    <message>
        <source>votedFor is not cleared in a new term (Figure 2, State).</source>
        <translation>进入新任期时没有清空 votedFor（图 2，状态）。</translation>
    </message>
    <message>
        <source>logs are compared wrongly. The last term decides first, and an equal log is up to date (Figure 2, RequestVote).</source>
        <translation>日志比较有误。应先比较最后条目的任期，而且相同的日志也算足够新（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>a candidate with an equal log is refused, votedFor does not begin as “nobody”, or the grant is not set in the reply (Figure 2, RequestVote).</source>
        <translation>拒绝了日志相同的候选者，或 votedFor 的初始值不是“无”，或响应中没有设置同意投票的字段（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>the voter reads its log at the candidate&apos;s index. It must compare the two last entries (Figure 2, RequestVote).</source>
        <translation>投票方用候选者的索引读取自己的日志。应比较双方各自的最后一个条目（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>lastLogIndex or lastLogTerm is not that of the candidate&apos;s last entry (Figure 2, RequestVote).</source>
        <translation>lastLogIndex 或 lastLogTerm 不是取自候选者的最后一个条目（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>election timeouts are not drawn anew, or their range is too narrow.</source>
        <translation>选举超时没有每次重新随机选取，或随机范围太窄。</translation>
    </message>
    <message>
        <source>a denied request resets the election timer. Only a granted vote may (Figure 2, Followers).</source>
        <translation>拒绝投票请求时重置了选举定时器。只有投出选票时才能重置（图 2，跟随者）。</translation>
    </message>
    <message>
        <source>the winner does not become leader, or does not send heartbeats at once (Figure 2, Candidates and Leaders).</source>
        <translation>胜出者没有成为领导者，或没有立即发送心跳（图 2，候选者和领导者）。</translation>
    </message>
    <message>
        <source>the candidate waits for more replies than a majority (Figure 2, Candidates).</source>
        <translation>候选者已得到多数派的响应，却还在等待更多（图 2，候选者）。</translation>
    </message>
    <message>
        <source>votes are requested one after the other, so an unreachable node delays the rest.</source>
        <translation>逐个请求投票，因此一个不可达的节点会拖延其余请求。</translation>
    </message>
    <message>
        <source>the election timeout is too short, or the timer is not reset when an election starts (Figure 2, Candidates).</source>
        <translation>选举超时太短，或发起选举时没有重置定时器（图 2，候选者）。</translation>
    </message>
    <message>
        <source>the election timeout is too long for the test.</source>
        <translation>选举超时对此测试来说太长。</translation>
    </message>
    <message>
        <source>a higher term in a request or reply is not adopted (Figure 2, All Servers).</source>
        <translation>没有采用请求或响应中更高的任期（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>the leader does not step down when a reply has a higher term (Figure 2, All Servers).</source>
        <translation>响应中的任期更高时，领导者没有退位（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>votes of an earlier term are counted. Check the term and the role again after each reply (Figure 2, Candidates).</source>
        <translation>计入了更早任期的选票。每次收到响应后，请重新检查任期和角色（图 2，候选者）。</translation>
    </message>
    <message>
        <source>a former leader builds a request from its new term. Check the role and read the term under the same lock.</source>
        <translation>前任领导者用新任期构造了请求。请在同一次持锁期间检查角色并读取任期。</translation>
    </message>
    <message>
        <source>a node adopts a term and stays leader, or miscounts its votes (Figure 2, All Servers and Candidates).</source>
        <translation>节点采用新任期后仍担任领导者，或计票有误（图 2，所有服务器和候选者）。</translation>
    </message>
    <message>
        <source>Start() or GetState() does not return currentTerm.</source>
        <translation>Start() 或 GetState() 返回的不是 currentTerm。</translation>
    </message>
    <message>
        <source>GetState() or Start() reads the role wrongly, or a former leader keeps sending.</source>
        <translation>GetState() 或 Start() 读取角色有误，或前任领导者仍在发送请求。</translation>
    </message>
    <message>
        <source>a candidate does not become a follower when the leader of its term sends AppendEntries (Figure 2, Candidates).</source>
        <translation>候选者收到本任期领导者的 AppendEntries 后没有成为跟随者（图 2，候选者）。</translation>
    </message>
    <message>
        <source>heartbeats are further apart than the election timeout (Figure 2, Leaders).</source>
        <translation>心跳间隔比选举超时还长（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the leader&apos;s heartbeat loop ends or blocks (Figure 2, Leaders).</source>
        <translation>领导者的心跳循环已结束或被阻塞（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the leader waits for a reply before it sends again, and a lost request takes seconds to fail.</source>
        <translation>领导者要等到响应才再次发送，而丢失的请求要过数秒才返回失败。</translation>
    </message>
    <message>
        <source>the election timer also fires on the leader.</source>
        <translation>选举定时器在领导者上也会触发。</translation>
    </message>
    <message>
        <source>heartbeats are sent too often, or a loop has no pause.</source>
        <translation>心跳过于频繁，或某个循环中没有休眠。</translation>
    </message>
    <message>
        <source>nextIndex is not decremented after a rejection (Figure 2, Leaders). If the follower sends a conflict hint, check that too.</source>
        <translation>被拒绝后没有减小 nextIndex（图 2，领导者）。如果跟随者会发送冲突提示，也请检查该提示。</translation>
    </message>
    <message>
        <source>nextIndex falls too slowly. Skip a whole term with each rejection, and retry at once.</source>
        <translation>nextIndex 回退太慢。每次被拒绝时应跳过整个任期，并立即重试。</translation>
    </message>
    <message>
        <source>prevLogTerm is not the term of the entry at prevLogIndex (Figure 2, AppendEntries).</source>
        <translation>prevLogTerm 不是 prevLogIndex 处条目的任期（图 2，AppendEntries）。</translation>
    </message>
    <message>
        <source>the follower reads its log at prevLogIndex without checking that it is long enough (Figure 2, AppendEntries rule 2).</source>
        <translation>跟随者没有检查日志长度就读取 prevLogIndex 处的条目（图 2，AppendEntries 规则 2）。</translation>
    </message>
    <message>
        <source>the consistency check is wrong, the follower did not store what it acknowledged, or it does not set success (Figure 2, AppendEntries).</source>
        <translation>一致性检查有误，或跟随者没有保存已确认的条目，或没有设置 success（图 2，AppendEntries）。</translation>
    </message>
    <message>
        <source>nextIndex is not advanced after a success (Figure 2, Leaders).</source>
        <translation>成功后没有推进 nextIndex（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the leader does not send the entries from nextIndex on, or nextIndex is too high (Figure 2, Leaders).</source>
        <translation>领导者没有发送从 nextIndex 开始的条目，或 nextIndex 过大（图 2，领导者）。</translation>
    </message>
    <message>
        <source>entries are sent again while their first request is under way.</source>
        <translation>第一个请求还在途中，就再次发送了其中的条目。</translation>
    </message>
    <message>
        <source>the leader sends too few entries at a time, or only with its heartbeats.</source>
        <translation>领导者每次发送的条目太少，或只随心跳发送条目。</translation>
    </message>
    <message>
        <source>the leader does not update matchIndex, or does not advance commitIndex from it (Figure 2, Leaders).</source>
        <translation>领导者没有更新 matchIndex，或没有据此推进 commitIndex（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the leader needs more than a majority to commit. It must count itself (Figure 2, Leaders).</source>
        <translation>领导者提交时要求的副本数超过了多数派。它应把自己也算上（图 2，领导者）。</translation>
    </message>
    <message>
        <source>leaderCommit is not set to the leader&apos;s commitIndex (Figure 2, AppendEntries).</source>
        <translation>leaderCommit 没有设为领导者的 commitIndex（图 2，AppendEntries）。</translation>
    </message>
    <message>
        <source>no node applies what is committed. Check that the applier runs, is woken, and sends each entry on applyCh (Figure 2, All Servers).</source>
        <translation>没有节点应用已提交的条目。请检查负责应用的 goroutine 是否在运行、是否被唤醒，以及是否把每个条目都发送到 applyCh（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>the leader does not apply what it has committed. Check that its applier is woken and sends each entry (Figure 2, All Servers).</source>
        <translation>领导者没有应用自己已提交的条目。请检查负责应用的 goroutine 是否被唤醒并发送每个条目（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>the follower does not apply what is committed. Check that it follows leaderCommit, and that its applier is woken and sends each entry (Figure 2, AppendEntries rule 5).</source>
        <translation>跟随者没有应用已提交的条目。请检查它是否跟随 leaderCommit，以及负责应用的 goroutine 是否被唤醒并发送每个条目（图 2，AppendEntries 规则 5）。</translation>
    </message>
    <message>
        <source>CommandValid is not set in the ApplyMsg.</source>
        <translation>ApplyMsg 中没有设置 CommandValid。</translation>
    </message>
    <message>
        <source>Start() returns a wrong index. The tester expects the first command at index 1, and no entries but its own.</source>
        <translation>Start() 返回的索引有误。测试程序要求第一条命令位于索引 1，且日志中只有它发来的条目。</translation>
    </message>
    <message>
        <source>the applier takes a wrong entry, or reports a wrong CommandIndex (Figure 2, All Servers).</source>
        <translation>负责应用的 goroutine 取错了条目，或报告的 CommandIndex 有误（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>several goroutines send on applyCh, or lastApplied is updated wrongly (Figure 2, All Servers).</source>
        <translation>有多个 goroutine 向 applyCh 发送，或 lastApplied 更新有误（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>commitIndex passes the end of the log: it is not limited to the last new entry, or accepted entries were not stored (Figure 2, AppendEntries).</source>
        <translation>commitIndex 超出了日志末尾：没有以最后一个新条目为上限，或没有保存已接受的条目（图 2，AppendEntries）。</translation>
    </message>
    <message>
        <source>the leader miscounts replicas, or sets matchIndex beyond what a reply confirmed (Figure 2, Leaders).</source>
        <translation>领导者数错了副本，或设置的 matchIndex 超出了响应所确认的范围（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the follower commits beyond the last new entry of the request (Figure 2, AppendEntries rule 5).</source>
        <translation>跟随者提交的范围超过了请求中最后一个新条目（图 2，AppendEntries 规则 5）。</translation>
    </message>
    <message>
        <source>currentTerm, votedFor or the log changes without being persisted (Figure 2, State).</source>
        <translation>currentTerm、votedFor 或日志改变后没有持久化（图 2，状态）。</translation>
    </message>
    <message>
        <source>a snapshot and entries reach applyCh out of order, or lastApplied is not set to the snapshot&apos;s index.</source>
        <translation>快照和条目到达 applyCh 的顺序有误，或 lastApplied 没有设为快照的索引。</translation>
    </message>
    <message>
        <source>a snapshot is installed although it is older than the applied entries (Figure 13).</source>
        <translation>安装了比已应用条目更旧的快照（图 13）。</translation>
    </message>
    <message>
        <source>an installed snapshot is not sent on applyCh before the entries after it (Figure 13).</source>
        <translation>安装的快照没有先于其后的条目发送到 applyCh（图 13）。</translation>
    </message>
    <message>
        <source>the leader does not send InstallSnapshot when it has discarded the entries that a follower needs.</source>
        <translation>领导者已丢弃跟随者需要的条目，却没有发送 InstallSnapshot。</translation>
    </message>
    <message>
        <source>nextIndex is not moved past the snapshot after InstallSnapshot.</source>
        <translation>InstallSnapshot 之后，没有把 nextIndex 移到快照之后。</translation>
    </message>
    <message>
        <source>the follower rejects requests that begin inside its snapshot, and does not lead the leader past it.</source>
        <translation>跟随者拒绝了起点落在其快照之内的请求，又没有引导领导者跳过快照。</translation>
    </message>
    <message>
        <source>Snapshot() does not discard the entries that it covers, or does not persist the shorter log.</source>
        <translation>Snapshot() 没有丢弃快照覆盖的条目，或没有持久化缩短后的日志。</translation>
    </message>
    <message>
        <source>after a snapshot, indexes are mapped to the wrong places of the log, or its last term is lost.</source>
        <translation>创建快照后，索引到日志位置的换算有误，或丢失了快照的最后任期。</translation>
    </message>
    <message>
        <source>an entry is read that a snapshot has discarded. Compare each index with that of the snapshot first.</source>
        <translation>读取了已因快照而丢弃的条目。请先将每个索引与快照的索引比较。</translation>
    </message>
    <message>
        <source>lastApplied or commitIndex does not begin at the snapshot&apos;s index after a restart.</source>
        <translation>重启后，lastApplied 或 commitIndex 没有从快照的索引开始。</translation>
    </message>
    <message>
        <source>Start() does not give the new entry currentTerm (Figure 2, Leaders).</source>
        <translation>Start() 没有把新条目的任期设为 currentTerm（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the winner increments its term again. A node does that only when it starts an election (Figure 2, Candidates).</source>
        <translation>获胜者再次增加了任期。节点只在发起选举时才这样做（图 2，候选者）。</translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>a rule</comment>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>with %1</source>
        <comment>timer settings</comment>
        <translation>改用%1</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 已暂停</translation>
    </message>
    <message>
        <source>%1 cannot commit, because it is paused.</source>
        <translation>%1 已暂停，因此无法提交。</translation>
    </message>
    <message>
        <source>%1 of %2 voters down</source>
        <translation>%2 个成员中 %1 个宕机</translation>
    </message>
    <message>
        <source>%1 of %2 voters paused</source>
        <translation>%2 个成员中 %1 个暂停</translation>
    </message>
    <message>
        <source>%1 of %2 disks lost</source>
        <translation>%2 块磁盘中 %1 块丢失</translation>
    </message>
    <message>
        <source>%1 of %2 disks stalled</source>
        <translation>%2 块磁盘中 %1 块卡住</translation>
    </message>
    <message>
        <source>%1 of %2 disks failing</source>
        <translation>%2 块磁盘中 %1 块故障</translation>
    </message>
    <message>
        <source>%1 reaches %2 of %3</source>
        <translation>%1 只能联系 %3 个中的 %2 个</translation>
    </message>
    <message>
        <source>%1 reaches %2 of %3 new</source>
        <translation>%1 只连通 %2/%3 个新成员</translation>
    </message>
    <message>
        <source>%1 reaches %2 of %3 old</source>
        <translation>%1 只连通 %2/%3 个旧成员</translation>
    </message>
    <message>
        <source>%1&apos;s term is over</source>
        <translation>%1 的任期已过</translation>
    </message>
    <message>
        <source>only %1 of %2 can reply</source>
        <translation>%2 个中只有 %1 个能响应</translation>
    </message>
    <message>
        <source>no leader yet</source>
        <translation>尚无领导者</translation>
    </message>
    <message>
        <source>only %1 of %2 running</source>
        <comment>voters</comment>
        <translation>%2 个中只有 %1 个在运行</translation>
    </message>
    <message>
        <source>no majority anywhere</source>
        <translation>各方都没有多数派</translation>
    </message>
    <message>
        <source>election under way</source>
        <translation>正在选举</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>Cannot commit</source>
        <translation>无法提交</translation>
    </message>
    <message>
        <source>No known leader</source>
        <translation>没有已知的领导者</translation>
    </message>
    <message>
        <source>%1 can commit</source>
        <translation>%1 可以提交</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 是领导者</translation>
    </message>
    <message>
        <source>leader of term %1</source>
        <translation>任期 %1 的领导者</translation>
    </message>
    <message>
        <source>%1 also acts as leader</source>
        <translation>%1 也自认为是领导者</translation>
    </message>
    <message numerus="yes">
        <source>%n more act as leaders</source>
        <translation>
            <numerusform>另有 %n 个自认为是领导者</numerusform>
        </translation>
    </message>
    <message>
        <source>a property is violated</source>
        <translation>有性质被违反</translation>
    </message>
    <message>
        <source>every property holds</source>
        <translation>所有性质都成立</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>%1 cannot commit</source>
        <translation>%1 无法提交</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2</source>
        <translation>%1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>term %1 has no leader</source>
        <translation>任期 %1 没有领导者</translation>
    </message>
    <message>
        <source>the highest commit index is %1</source>
        <translation>最高提交索引是 %1</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 has stored its log up to index %2</source>
        <translation>%1 的日志已保存到索引 %2</translation>
    </message>
    <message>
        <source>%1 is in term %2</source>
        <translation>%1 处于任期 %2</translation>
    </message>
    <message>
        <source>%1&apos;s commit index is %2</source>
        <translation>%1 的提交索引是 %2</translation>
    </message>
    <message>
        <source>%1 acts as leader</source>
        <translation>%1 自认为是领导者</translation>
    </message>
    <message>
        <source>%1 follows %2</source>
        <translation>%1 跟随 %2</translation>
    </message>
    <message>
        <source>%1 has no leader</source>
        <translation>%1 没有领导者</translation>
    </message>
    <message>
        <source>the request is still waiting</source>
        <translation>请求仍在等待</translation>
    </message>
    <message>
        <source>the request has its reply</source>
        <translation>请求已得到响应</translation>
    </message>
    <message>
        <source>The run on the right goes on %1, but it looks the same so far.</source>
        <translation>右侧的运行（%1）目前看起来没有区别。</translation>
    </message>
    <message>
        <source>At %1, %2 on the left, but %4 on the right, %3.</source>
        <comment>time, a clause, a change, a clause</comment>
        <translation>在 %1，左侧%2；而右侧（%3）%4。</translation>
    </message>
    <message numerus="yes">
        <source>a partition splits the cluster into %n overlapping groups</source>
        <translation>
            <numerusform>分区把集群分成 %n 个相互重叠的组</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is cut off from the rest</source>
        <translation>%1 与其余节点隔离</translation>
    </message>
    <message numerus="yes">
        <source>a partition splits the cluster into %n groups</source>
        <translation>
            <numerusform>分区把集群分成 %n 个组</numerusform>
        </translation>
    </message>
    <message>
        <source>a partition separates %1 from %2</source>
        <translation>分区把 %1 与 %2 隔开</translation>
    </message>
    <message>
        <source>a partition splits the cluster</source>
        <translation>分区把集群分开</translation>
    </message>
    <message>
        <source>all links are cut</source>
        <translation>所有链路都已切断</translation>
    </message>
    <message>
        <source>the links from %1 are cut</source>
        <translation>从 %1 发出的链路已切断</translation>
    </message>
    <message>
        <source>the links to %1 are cut</source>
        <translation>通往 %1 的链路已切断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路已切断</translation>
    </message>
    <message>
        <source>the links from %1 to %2 are cut</source>
        <translation>从 %1 到 %2 的链路已切断</translation>
    </message>
    <message>
        <source>the crash of %1</source>
        <comment>without …</comment>
        <translation>%1 的崩溃</translation>
    </message>
    <message>
        <source>the pause of %1</source>
        <comment>without …</comment>
        <translation>%1 的暂停</translation>
    </message>
    <message>
        <source>the slowdown of %1</source>
        <comment>without …</comment>
        <translation>%1 的减速</translation>
    </message>
    <message>
        <source>the disk delay on %1</source>
        <comment>without …</comment>
        <translation>%1 的磁盘延迟</translation>
    </message>
    <message>
        <source>the disk stall on %1</source>
        <comment>without …</comment>
        <translation>%1 的磁盘卡顿</translation>
    </message>
    <message>
        <source>the disk fault on %1</source>
        <comment>without …</comment>
        <translation>%1 的磁盘故障</translation>
    </message>
    <message>
        <source>the partition</source>
        <comment>without …</comment>
        <translation>分区</translation>
    </message>
    <message>
        <source>the isolation of %1</source>
        <comment>without …</comment>
        <translation>对 %1 的隔离</translation>
    </message>
    <message>
        <source>the cut</source>
        <comment>without …</comment>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>the hold on packets</source>
        <comment>without …</comment>
        <translation>数据包暂扣</translation>
    </message>
    <message>
        <source>the packet loss</source>
        <comment>without …</comment>
        <translation>丢包</translation>
    </message>
    <message>
        <source>the delay</source>
        <comment>without …</comment>
        <translation>延迟</translation>
    </message>
    <message>
        <source>the duplication of packets</source>
        <comment>without …</comment>
        <translation>数据包重复</translation>
    </message>
    <message>
        <source>the reordering of packets</source>
        <comment>without …</comment>
        <translation>数据包乱序</translation>
    </message>
    <message>
        <source>the rate limit</source>
        <comment>without …</comment>
        <translation>限速</translation>
    </message>
    <message>
        <source>the corruption of packets</source>
        <comment>without …</comment>
        <translation>数据包损坏</translation>
    </message>
    <message>
        <source>the packet rule</source>
        <comment>without …</comment>
        <translation>该数据包规则</translation>
    </message>
    <message>
        <source>the network fault</source>
        <comment>without …</comment>
        <translation>网络故障</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <comment>a fault, nodes, nodes</comment>
        <translation>从 %2 到 %3 的%1</translation>
    </message>
    <message>
        <source>%1 on the links from %2</source>
        <translation>从 %2 发出的链路上的%1</translation>
    </message>
    <message>
        <source>%1 on the links to %2</source>
        <translation>通往 %2 的链路上的%1</translation>
    </message>
    <message>
        <source>Why is the request at %1 still waiting?</source>
        <translation>为什么 %1 上的请求仍在等待？</translation>
    </message>
    <message>
        <source>Why does the leader keep changing?</source>
        <translation>为什么领导者不断更换？</translation>
    </message>
    <message>
        <source>Why can&apos;t %1 commit?</source>
        <translation>为什么 %1 无法提交？</translation>
    </message>
    <message>
        <source>%1 voted for %2.</source>
        <translation>%1 投票给了 %2。</translation>
    </message>
    <message>
        <source>the leader can commit</source>
        <translation>领导者可以提交</translation>
    </message>
    <message>
        <source>there are at most half as many elections</source>
        <translation>选举次数至少减半</translation>
    </message>
    <message>
        <source>an election timeout of %1 to %2</source>
        <translation>%1 到 %2 的选举超时</translation>
    </message>
    <message>
        <source>a heartbeat interval of %1</source>
        <translation>%1 的心跳间隔</translation>
    </message>
    <message>
        <source>%1&apos;s disk is stalled</source>
        <translation>%1 的磁盘卡住</translation>
    </message>
    <message>
        <source>%1&apos;s disk is failing</source>
        <translation>%1 的磁盘故障</translation>
    </message>
    <message>
        <source>%1 cannot commit, because its disk is full or broken.</source>
        <translation>%1 的磁盘已满或损坏，因此无法提交。</translation>
    </message>
    <message>
        <source>%1 hears %2 of %3</source>
        <translation>%1 只收到 %2/%3 的响应</translation>
    </message>
    <message>
        <source>only %1 of %2 count</source>
        <comment>voters</comment>
        <translation>%2 个中只有 %1 个算数</translation>
    </message>
    <message>
        <source>transfer blocks writes</source>
        <translation>转移期间拒绝写入</translation>
    </message>
    <message>
        <source>new entries only</source>
        <comment>can commit</comment>
        <translation>仅限新条目</translation>
    </message>
    <message>
        <source>up to index %1</source>
        <comment>has stored its log</comment>
        <translation>已保存到索引 %1</translation>
    </message>
    <message>
        <source>in term %1</source>
        <comment>a node is</comment>
        <translation>处于任期 %1</translation>
    </message>
    <message>
        <source>its first election timeout was shortened to get the run going</source>
        <translation>为了让运行尽快开始，其首次选举超时被缩短</translation>
    </message>
    <message>
        <source>the clock drift on %1</source>
        <comment>without …</comment>
        <translation>%1 的时钟漂移</translation>
    </message>
    <message>
        <source>the clock skew on %1</source>
        <comment>without …</comment>
        <translation>%1 的时钟偏移</translation>
    </message>
    <message>
        <source>the held election timer on %1</source>
        <comment>without …</comment>
        <translation>%1 的选举定时器暂停</translation>
    </message>
    <message>
        <source>the disk wipe on %1</source>
        <comment>without …</comment>
        <translation>%1 的磁盘清空</translation>
    </message>
    <message>
        <source>the full disk on %1</source>
        <comment>without …</comment>
        <translation>%1 的磁盘写满</translation>
    </message>
    <message>
        <source>%1 takes no writes while it transfers its leadership to %2.</source>
        <translation>%1 在向 %2 转移领导权期间不接受写入。</translation>
    </message>
    <message>
        <source>Why is there no new leader?</source>
        <translation>为什么没有新的领导者？</translation>
    </message>
    <message>
        <source>How does %1 affect the cluster?</source>
        <comment>a fault, as after “without”</comment>
        <translation>%1对集群有什么影响？</translation>
    </message>
    <message>
        <source>Why does %1 reject writes?</source>
        <translation>为什么 %1 拒绝写入？</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2 while it sends on a channel.</source>
        <translation>%1 在 %2 处持锁向 channel 发送。</translation>
    </message>
    <message>
        <source>%1 holds its lock at %2, and is not waiting for anything.</source>
        <translation>%1 在 %2 处持锁，且没有在等待。</translation>
    </message>
    <message>
        <source>A goroutine of %1 waits for a lock at %2.</source>
        <translation>%1 的一个 goroutine 在 %2 处等待锁。</translation>
    </message>
    <message>
        <source>A goroutine of %1 waits to send on a channel at %2.</source>
        <translation>%1 的一个 goroutine 在 %2 处等待向 channel 发送。</translation>
    </message>
    <message>
        <source>%1 could reach each other, but heard from no leader for %2.</source>
        <translation>%1 可以互相通信，但有 %2 没有收到任何领导者的消息。</translation>
    </message>
    <message>
        <source>Leaders were elected %1 times in the last %2.</source>
        <translation>最后 %2 内选出了 %1 次领导者。</translation>
    </message>
    <message>
        <source>%1 did not acknowledge entry %2 in the last %3.</source>
        <translation>%1 在最后 %3 内没有确认条目 %2。</translation>
    </message>
    <message>
        <source>The leader %1 never announced the commit of entry %2 in term %3.</source>
        <translation>领导者 %1 在任期 %3 中从未宣布条目 %2 已提交。</translation>
    </message>
    <message>
        <source>The tester never got %2 at index %3 from %1.</source>
        <translation>测试程序始终没有从 %1 收到索引 %3 处的 %2。</translation>
    </message>
    <message>
        <source>For the last %2, these nodes could reach each other: %1.</source>
        <translation>最后 %2 内，这些节点可以互相通信：%1。</translation>
    </message>
    <message>
        <source>%1 started no election for %2.</source>
        <translation>%1 有 %2 没有发起选举。</translation>
    </message>
    <message>
        <source>%1 started an election for term %2.</source>
        <translation>%1 发起了任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 had not asked for votes in term %2.</source>
        <translation>%1 在任期 %2 中没有请求过投票。</translation>
    </message>
    <message>
        <source>The RequestVote of %1 says that its log ends at index %2 (term %3).</source>
        <translation>%1 的 RequestVote 声称其日志止于索引 %2（任期 %3）。</translation>
    </message>
    <message>
        <source>In term %3, %1 did not ask %2 for its vote within %4.</source>
        <translation>在任期 %3 中，%1 没有在 %4 内向 %2 请求投票。</translation>
    </message>
    <message>
        <source>%1 elections began within %2.</source>
        <translation>%2 内发起了 %1 次选举。</translation>
    </message>
    <message>
        <source>In %1 terms, two candidates started within %2 of each other.</source>
        <translation>在 %1 个任期中，两个候选者发起选举的时间相差不超过 %2。</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote in term %3.</source>
        <translation>%1 在任期 %3 中拒绝给 %2 投票。</translation>
    </message>
    <message>
        <source>In that time, %1 denied its vote %2 times.</source>
        <translation>在此期间，%1 拒绝投票 %2 次。</translation>
    </message>
    <message>
        <source>%1 had not voted in term %2.</source>
        <translation>%1 在任期 %2 中尚未投票。</translation>
    </message>
    <message>
        <source>%1 had never voted.</source>
        <translation>%1 从未投过票。</translation>
    </message>
    <message>
        <source>The log of %1 was no more up to date than one that ends at index %2 (term %3).</source>
        <translation>%1 的日志并不比止于索引 %2（任期 %3）的日志更新。</translation>
    </message>
    <message>
        <source>%1 had got a vote in term %2.</source>
        <translation>%1 曾在任期 %2 中得到一票。</translation>
    </message>
    <message>
        <source>The votes for %1 in term %2, with its own, came to %3.</source>
        <translation>算上自己的一票，%1 在任期 %2 中共得到 %3 票。</translation>
    </message>
    <message>
        <source>%1 was still without a reply to a request to %2.</source>
        <translation>%1 发给 %2 的一个请求仍未得到响应。</translation>
    </message>
    <message>
        <source>%1 had heard of term %2.</source>
        <translation>%1 已得知任期 %2。</translation>
    </message>
    <message>
        <source>%1 sent a request as the leader of term %2.</source>
        <translation>%1 以任期 %2 领导者的身份发送了请求。</translation>
    </message>
    <message>
        <source>%1 started an election only %2 after a request of the leader %3 had reached it.</source>
        <translation>%1 收到领导者 %3 的请求后仅 %2 就发起了选举。</translation>
    </message>
    <message>
        <source>%1 told the tester that it leads term %2.</source>
        <translation>%1 告诉测试程序它是任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 told the tester that it does not lead.</source>
        <translation>%1 告诉测试程序它不是领导者。</translation>
    </message>
    <message>
        <source>%1 told the tester that its term is %2.</source>
        <translation>%1 告诉测试程序它的任期是 %2。</translation>
    </message>
    <message>
        <source>The leader %1 sent prevLogIndex %2 with prevLogTerm %3.</source>
        <translation>领导者 %1 发送了 prevLogIndex %2 和 prevLogTerm %3。</translation>
    </message>
    <message>
        <source>No node ever started or sent an entry with index %1 and term %2.</source>
        <translation>没有任何节点创建或发送过索引为 %1、任期为 %2 的条目。</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 for index %3.</source>
        <translation>领导者 %1 为索引 %3 发送了 %2。</translation>
    </message>
    <message>
        <source>%1 sent a request of term %2 with entries whose terms fall, or exceed that term.</source>
        <translation>%1 发送了任期 %2 的请求，其中条目的任期出现下降或超过了该任期。</translation>
    </message>
    <message>
        <source>%1 rejected prevLogIndex %2.</source>
        <translation>%1 拒绝了 prevLogIndex %2。</translation>
    </message>
    <message>
        <source>%1 had acknowledged entry %2 (term %3).</source>
        <translation>%1 已确认条目 %2（任期 %3）。</translation>
    </message>
    <message>
        <source>%1 accepted a request with leaderCommit %2 that ended at index %3.</source>
        <translation>%1 接受了一个 leaderCommit 为 %2、止于索引 %3 的请求。</translation>
    </message>
    <message>
        <source>After a rejection by %1, leaders sent it %2 more requests with a prevLogIndex that was no lower, and never a lower one in that term.</source>
        <translation>被 %1 拒绝后，领导者又向它发送了 %2 个 prevLogIndex 没有减小的请求，且在该任期内从未尝试更小的值。</translation>
    </message>
    <message>
        <source>%1 rejected %2 requests in %3, and prevLogIndex fell only from %4 to %5.</source>
        <translation>%1 在 %3 内拒绝了 %2 个请求，而 prevLogIndex 只从 %4 降到 %5。</translation>
    </message>
    <message>
        <source>The leader %1 did not send %2 entry %3 in the last %4.</source>
        <translation>领导者 %1 在最后 %4 内没有向 %2 发送条目 %3。</translation>
    </message>
    <message>
        <source>%1 sent %2 entry %3 in %4 requests.</source>
        <translation>%1 在 %4 个请求中向 %2 发送了条目 %3。</translation>
    </message>
    <message>
        <source>The nodes sent %1 requests in the last %2.</source>
        <translation>各节点在最后 %2 内发送了 %1 个请求。</translation>
    </message>
    <message>
        <source>After Start(), %1 waited %3 before it sent entry %2.</source>
        <translation>Start() 之后，%1 等了 %3 才发送条目 %2。</translation>
    </message>
    <message>
        <source>%1 was handling a request with prevLogIndex %2.</source>
        <translation>%1 当时正在处理 prevLogIndex 为 %2 的请求。</translation>
    </message>
    <message>
        <source>%1 was handling a request with lastLogIndex %2.</source>
        <translation>%1 当时正在处理 lastLogIndex 为 %2 的请求。</translation>
    </message>
    <message>
        <source>The log of %1 ended at index %2 or before.</source>
        <translation>%1 的日志最多到索引 %2。</translation>
    </message>
    <message>
        <source>With the leader, these nodes had acknowledged entry %1: %2.</source>
        <translation>算上领导者，这些节点已确认条目 %1：%2。</translation>
    </message>
    <message>
        <source>%1 sent leaderCommit %2.</source>
        <translation>%1 发送了 leaderCommit %2。</translation>
    </message>
    <message>
        <source>%3 later, %1 still sent leaderCommit %2.</source>
        <translation>%3 之后，%1 发送的 leaderCommit 仍是 %2。</translation>
    </message>
    <message>
        <source>%1 took %2 in Start(), and returned index %3.</source>
        <translation>%1 在 Start() 中接受了 %2，并返回索引 %3。</translation>
    </message>
    <message>
        <source>%1 applied %2 at index %3.</source>
        <translation>%1 在索引 %3 处应用了 %2。</translation>
    </message>
    <message>
        <source>Since its start, %1 had applied no entry after index %2.</source>
        <translation>自启动以来，%1 没有应用过索引 %2 之后的条目。</translation>
    </message>
    <message>
        <source>%1 restarted.</source>
        <translation>%1 重启了。</translation>
    </message>
    <message>
        <source>%1 restarted with a snapshot of %2.</source>
        <translation>%1 带着 %2 的快照重启。</translation>
    </message>
    <message>
        <source>The longest list that %1 saved had length %2.</source>
        <translation>%1 保存的最长列表长度为 %2。</translation>
    </message>
    <message>
        <source>%1 saved a Raft state of %2.</source>
        <translation>%1 保存了 %2 的 Raft 状态。</translation>
    </message>
    <message>
        <source>%1 saved its state without a snapshot.</source>
        <translation>%1 保存状态时没有附带快照。</translation>
    </message>
    <message>
        <source>Snapshot() gave %1 a snapshot of %2 up to index %3.</source>
        <translation>Snapshot() 交给 %1 一个 %2 的快照，覆盖到索引 %3。</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 a snapshot up to index %3.</source>
        <translation>领导者 %1 向 %2 发送了覆盖到索引 %3 的快照。</translation>
    </message>
    <message>
        <source>The leader %1 sent %2 the snapshot up to index %3 in %4 requests, which were all accepted.</source>
        <translation>领导者 %1 在 %4 个请求中向 %2 发送了覆盖到索引 %3 的快照，这些请求都被接受了。</translation>
    </message>
    <message>
        <source>No leader sent %1 a snapshot in the last %2.</source>
        <translation>最后 %2 内没有领导者向 %1 发送快照。</translation>
    </message>
    <message>
        <source>%2 times, %1 accepted a snapshot and then rejected the request that begins at its last index.</source>
        <translation>%1 有 %2 次在接受快照之后，拒绝了从快照最后索引开始的请求。</translation>
    </message>
    <message>
        <source>Shortly before its end, the test did not get to run for %1.</source>
        <translation>测试结束前不久，有 %1 没能得到运行。</translation>
    </message>
    <message>
        <source>the follower keeps an entry that conflicts with a new one. Check the last entry of its log too (Figure 2, AppendEntries rule 3).</source>
        <translation>跟随者保留了与新条目冲突的条目。日志的最后一个条目也要检查（图 2，AppendEntries 规则 3）。</translation>
    </message>
    <message>
        <source>Also found: %1</source>
        <translation>另外发现：%1</translation>
    </message>
    <message>
        <source>Also found, but only a guess: %1</source>
        <translation>另外发现（只是猜测）：%1</translation>
    </message>
    <message>
        <source>Something is wrong.</source>
        <translation>出了问题。</translation>
    </message>
    <message>
        <source>The run was lost by this moment: every fork from here failed too.</source>
        <translation>到这一刻，运行已注定失败：从这里开始的每个分叉也都失败了。</translation>
    </message>
    <message>
        <source>the service applies a request that a clerk sent again. Filter duplicates by the clerk&apos;s number for the request, when they come out of the log.</source>
        <translation>服务应用了 Clerk 重发的请求。请在请求从日志中取出时，按 Clerk 的请求编号过滤重复。</translation>
    </message>
    <message>
        <source>the service applies an entry that its state already has. Apply each index once, and give Snapshot() the last index that the snapshot contains.</source>
        <translation>服务应用了其状态中已包含的条目。每个索引只应用一次，并把快照包含的最后一个索引传给 Snapshot()。</translation>
    </message>
    <message>
        <source>the server waits only for the index from Start(). A new leader can put another command there, so check that it is still the same request.</source>
        <translation>服务器只等待 Start() 返回的索引。新的领导者可能在那里放入另一条命令，所以请检查它是否仍是同一个请求。</translation>
    </message>
    <message>
        <source>the server reports success before the request has come out of the log. Start() does not promise that it will be committed.</source>
        <translation>请求还未从日志中取出，服务器就报告了成功。Start() 并不保证它会被提交。</translation>
    </message>
    <message>
        <source>a stale read. The server answers a Get from its own state, which can be old even if it thinks that it leads. Put each Get in the log, and answer when it is applied.</source>
        <translation>过期读。服务器用自己的状态回复 Get，即使它自认为是领导者，该状态也可能是旧的。请把每个 Get 写入日志，并在应用后再回复。</translation>
    </message>
    <message>
        <source>the clerk returns ErrVersion for a Put that it sent again, although the first copy took effect. Return ErrMaybe after any resend.</source>
        <translation>Clerk 对重发的 Put 返回了 ErrVersion，但第一次发送其实已经生效。只要重发过，就应改为返回 ErrMaybe。</translation>
    </message>
    <message>
        <source>A Get of key %1 returned %2 more often than it was appended.</source>
        <translation>对键 %1 的一次 Get 返回的 %2 比追加的次数多。</translation>
    </message>
    <message>
        <source>A Get of key %1 does not show the write of %2, which had returned before the Get began.</source>
        <translation>对键 %1 的一次 Get 没有体现 %2 的写入，而该写入在 Get 开始前就已返回。</translation>
    </message>
    <message>
        <source>A Get of key %1 returned something that the writes to this key do not explain.</source>
        <translation>对键 %1 的一次 Get 返回的内容无法用对该键的写入来解释。</translation>
    </message>
    <message>
        <source>The write of %2 to key %1 returned, although no node had applied it.</source>
        <translation>向键 %1 写入 %2 的调用已返回，但还没有任何节点应用它。</translation>
    </message>
    <message>
        <source>Every Put of key %1 with version %2 returned ErrVersion, but the key got past that version.</source>
        <translation>对键 %1 的每次版本为 %2 的 Put 都返回了 ErrVersion，但该键却越过了这个版本。</translation>
    </message>
    <message>
        <source>The same request is in the log at indexes %1 and %2: %3</source>
        <translation>同一请求出现在日志的索引 %1 和 %2 处：%3</translation>
    </message>
    <message>
        <source>That write is in the log only once, at index %1.</source>
        <translation>该写入在日志中只出现一次，位于索引 %1。</translation>
    </message>
    <message>
        <source>%1 went on from a snapshot up to index %2.</source>
        <translation>%1 从截至索引 %2 的快照继续运行。</translation>
    </message>
    <message>
        <source>%1 had received that write on applyCh, at index %2.</source>
        <translation>%1 已从 applyCh 收到该写入，索引为 %2。</translation>
    </message>
    <message>
        <source>%1 answered %2 with %3.</source>
        <translation>%1 用 %3 回复了 %2。</translation>
    </message>
    <message>
        <source>Start() had put that request at index %2, but %1 received another command for that index: %3</source>
        <translation>Start() 把该请求放在了索引 %2，但 %1 在该索引收到的是另一条命令：%3</translation>
    </message>
    <message>
        <source>Start() had put that request at index %2, which %1 had not yet received on applyCh.</source>
        <translation>Start() 把该请求放在了索引 %2，而 %1 当时尚未从 applyCh 收到该索引。</translation>
    </message>
    <message>
        <source>That write is at index %2, which %1 had not received on applyCh since it started.</source>
        <translation>该写入位于索引 %2，而 %1 自启动以来尚未从 applyCh 收到该索引。</translation>
    </message>
    <message>
        <source>the entries of a request do not fit its prevLogIndex or its term. Take them from nextIndex on, and copy them while you hold the lock (Figure 2, AppendEntries).</source>
        <translation>请求中的条目与其 prevLogIndex 或任期不符。请从 nextIndex 开始取条目，并在持锁时复制（图 2，AppendEntries）。</translation>
    </message>
    <message>
        <source>persist() does not save this variable, or Make does not restore it (Figure 2, State).</source>
        <translation>persist() 没有保存这个变量，或 Make 没有恢复它（图 2，状态）。</translation>
    </message>
    <message>
        <source>the snapshot that is saved does not belong to the log that is saved with it (Figure 13, rule 5).</source>
        <translation>保存的快照与一同保存的日志不对应（图 13，规则 5）。</translation>
    </message>
    <message>
        <source>the leader sends other bytes than Snapshot() got for lastIncludedIndex (Figure 13).</source>
        <translation>领导者发送的字节不是 Snapshot() 为 lastIncludedIndex 收到的字节（图 13）。</translation>
    </message>
    <message>
        <source>the snapshot that goes to applyCh does not belong to its SnapshotIndex (Figure 13, rule 8).</source>
        <translation>发往 applyCh 的快照与它的 SnapshotIndex 不对应（图 13，规则 8）。</translation>
    </message>
    <message>
        <source>a snapshot replaces a newer one. Ignore one that ends before the node&apos;s own (Figure 13, rule 5).</source>
        <translation>较旧的快照替换了较新的快照。应忽略比节点自己的快照更早结束的快照（图 13，规则 5）。</translation>
    </message>
    <message>
        <source>a vote is granted without setting votedFor (Figure 2, RequestVote).</source>
        <translation>投票时没有设置 votedFor（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>votedFor is cleared although the term stays the same. Only a new term frees the vote (Figure 2, State).</source>
        <translation>任期未变，votedFor 却被清除了。只有进入新任期才能重新投票（图 2，状态）。</translation>
    </message>
    <message>
        <source>the voter does not compare the candidate&apos;s last entry with its own: first the term, then the index (Figure 2, RequestVote).</source>
        <translation>投票者没有把候选者的最后一个条目与自己的比较：先比任期，再比索引（图 2，RequestVote）。</translation>
    </message>
    <message>
        <source>the follower deletes entries that do not conflict with the request (Figure 2, AppendEntries rule 3; Figure 13, rule 6).</source>
        <translation>跟随者删除了与请求并不冲突的条目（图 2，AppendEntries 规则 3；图 13，规则 6）。</translation>
    </message>
    <message>
        <source>matchIndex does not come from the request that was answered. It is prevLogIndex plus the number of its entries (Figure 2, Leaders).</source>
        <translation>matchIndex 不是根据得到回复的那个请求算出的。它应为 prevLogIndex 加上该请求的条目数（图 2，领导者）。</translation>
    </message>
    <message>
        <source>matchIndex is not updated after a successful reply (Figure 2, Leaders).</source>
        <translation>收到成功的回复后没有更新 matchIndex（图 2，领导者）。</translation>
    </message>
    <message>
        <source>%1 (%2) returned at line %3 without changing %4.</source>
        <translation>%1（%2）在第 %3 行返回，没有修改 %4。</translation>
    </message>
    <message>
        <source>%1 (%2) did not change %3.</source>
        <translation>%1（%2）没有修改 %3。</translation>
    </message>
    <message>
        <source>%1 (%2) returned at line %3.</source>
        <translation>%1（%2）在第 %3 行返回。</translation>
    </message>
    <message>
        <source>%3 handled that request in %1 (%2).</source>
        <translation>%3 在 %1（%2）中处理了该请求。</translation>
    </message>
    <message>
        <source>%1 (%2) dealt with the reply of %3.</source>
        <translation>%1（%2）处理了 %3 的回复。</translation>
    </message>
    <message>
        <source>%1 (%2) started %3.</source>
        <translation>%1（%2）启动了 %3。</translation>
    </message>
    <message>
        <source>%1 (%2) changed %3 of %4, at %5.</source>
        <translation>%1（%2）在 %5 修改了 %4 的 %3。</translation>
    </message>
    <message>
        <source>%1 (%2) changed %3 of %4.</source>
        <translation>%1（%2）修改了 %4 的 %3。</translation>
    </message>
    <message>
        <source>%1 saw term %2 in a request (%3) and stayed in term %4.</source>
        <translation>%1 在请求（%3）中看到了任期 %2，却仍停留在任期 %4。</translation>
    </message>
    <message>
        <source>%1 accepted %2 as the leader of term %3, and did not become a follower.</source>
        <translation>%1 接受 %2 为任期 %3 的领导者，却没有成为跟随者。</translation>
    </message>
    <message>
        <source>%1 granted %2 its vote in term %3, but its votedFor was not %2 afterward.</source>
        <translation>%1 在任期 %3 投票给了 %2，但之后它的 votedFor 不是 %2。</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote as it entered term %3, and kept its earlier vote for %4.</source>
        <translation>%1 进入任期 %3 时拒绝投票给 %2，并保留了之前投给 %4 的票。</translation>
    </message>
    <message>
        <source>%1 accepted prevLogIndex %2 with prevLogTerm %3, although its log had no entry of that term there.</source>
        <translation>%1 接受了 prevLogIndex %2 和 prevLogTerm %3，但它的日志在该位置没有这个任期的条目。</translation>
    </message>
    <message>
        <source>%1 accepted entry %2 of term %3, but kept an entry of term %4 at that index.</source>
        <translation>%1 接受了任期 %3 的条目 %2，却在该索引处保留了任期 %4 的条目。</translation>
    </message>
    <message>
        <source>%1 accepted entry %2 of term %3, but its log did not have it at that index afterward.</source>
        <translation>%1 接受了任期 %3 的条目 %2，但之后它的日志在该索引处没有这个条目。</translation>
    </message>
    <message>
        <source>%1 got entries up to index %2, but its log grew from index %3 to %4.</source>
        <translation>%1 收到的条目止于索引 %2，但它的日志从索引 %3 增长到了 %4。</translation>
    </message>
    <message>
        <source>%1 already had everything up to index %2, where a request ended. It cut its log from index %3 back to %4.</source>
        <translation>一个请求止于索引 %2，而 %1 已有到此为止的全部条目。它把日志从索引 %3 截短到了 %4。</translation>
    </message>
    <message>
        <source>%1 committed its entry %2 of term %3, where the leader %4 has an entry of term %5.</source>
        <translation>%1 提交了自己任期 %3 的条目 %2，而领导者 %4 在该处的条目属于任期 %5。</translation>
    </message>
    <message>
        <source>%1 saw term %2 in a reply from %3, and went on leading term %4.</source>
        <translation>%1 在 %3 的回复中看到了任期 %2，却继续担任任期 %4 的领导者。</translation>
    </message>
    <message>
        <source>%1 acknowledged index %2, but the matchIndex of the leader %3 for it stayed at %4.</source>
        <translation>%1 确认了索引 %2，但领导者 %3 为它记录的 matchIndex 仍是 %4。</translation>
    </message>
    <message>
        <source>%1 was sent a snapshot up to index %2 in term %3, and still had no such entry or snapshot at the end.</source>
        <translation>%1 收到了截至索引 %2（任期 %3）的快照，但到最后仍没有该条目或该快照。</translation>
    </message>
    <message>
        <source>%1 had voted for %2 in term %3, and cleared its vote within that term.</source>
        <translation>%1 在任期 %3 投票给了 %2，又在同一任期内清除了这张票。</translation>
    </message>
    <message>
        <source>%1 set its matchIndex for %2 to %3, although %2 did not have the leader&apos;s log up to there.</source>
        <translation>%1 把 %2 的 matchIndex 设为 %3，但 %2 并没有领导者到该处为止的日志。</translation>
    </message>
    <message>
        <source>%1 replaced its snapshot up to index %2 with one up to index %3.</source>
        <translation>%1 用截至索引 %3 的快照替换了截至索引 %2 的快照。</translation>
    </message>
    <message>
        <source>%1 was in term %2 before its crash, and in term %3 after the restart.</source>
        <translation>%1 崩溃前处于任期 %2，重启后处于任期 %3。</translation>
    </message>
    <message>
        <source>%1 had voted for %2 in term %3 before its crash, and no longer had that vote after the restart.</source>
        <translation>%1 崩溃前在任期 %3 投票给了 %2，重启后这张票丢失了。</translation>
    </message>
    <message>
        <source>The snapshot of %1 ended at index %2 before its crash, and at index %3 after the restart.</source>
        <translation>%1 的快照在崩溃前止于索引 %2，重启后止于索引 %3。</translation>
    </message>
    <message>
        <source>The log of %1 ended at index %2 before its crash, and at index %3 after the restart.</source>
        <translation>%1 的日志在崩溃前止于索引 %2，重启后止于索引 %3。</translation>
    </message>
    <message>
        <source>%1 persisted nothing between its last change of %2 and the crash.</source>
        <translation>%1 从最后一次修改 %2 到崩溃之间没有进行持久化。</translation>
    </message>
    <message>
        <source>%1 sent a snapshot of %2 for index %3. Snapshot() had got other data for that index (%4).</source>
        <translation>%1 为索引 %3 发送了 %2 的快照。Snapshot() 为该索引收到的是另一份数据（%4）。</translation>
    </message>
    <message>
        <source>%1 applied a snapshot of %2 for index %3. Snapshot() had got other data for that index (%4).</source>
        <translation>%1 为索引 %3 应用了 %2 的快照。Snapshot() 为该索引收到的是另一份数据（%4）。</translation>
    </message>
    <message>
        <source>%1 crashed with a snapshot of %2 in its persister. Its log began after index %3, for which Snapshot() had got other data (%4).</source>
        <translation>%1 崩溃时，persister 中的快照为 %2。它的日志从索引 %3 之后开始，而 Snapshot() 为该索引收到的是另一份数据（%4）。</translation>
    </message>
    <message>
        <source>the program does not fail in this way</source>
        <translation>程序不会以这种方式失败</translation>
    </message>
    <message>
        <source>the follower does not compare prevLogTerm with the term of its entry at prevLogIndex. It must do so for a heartbeat too (Figure 2, AppendEntries rule 2).</source>
        <translation>跟随者没有把 prevLogTerm 与自己 prevLogIndex 处条目的任期作比较。对心跳也必须比较（图 2，AppendEntries 规则 2）。</translation>
    </message>
    <message>
        <source>Make does not return. Nobody reads applyCh until it has, so send and wait only in goroutines.</source>
        <translation>Make 没有返回。在它返回之前没有人读取 applyCh，因此只能在 goroutine 中发送和等待。</translation>
    </message>
    <message>
        <source>Make or Kill() does not return. Neither may send on applyCh, or wait for a goroutine that does.</source>
        <translation>Make 或 Kill() 没有返回。两者都不能向 applyCh 发送，也不能等待这样做的 goroutine。</translation>
    </message>
    <message>
        <source>%1 is still in Make, at %2.</source>
        <translation>%1 仍在 Make 中，位于 %2。</translation>
    </message>
    <message>
        <source>For the last %2, the tester asked no node anything, and did not restart %1.</source>
        <translation>在最后 %2 内，测试程序没有询问任何节点，也没有重启 %1。</translation>
    </message>
    <message>
        <source>The RequestVote of %1 names no last entry, as if its log were empty.</source>
        <translation>%1 的 RequestVote 没有指明最后一个条目，就像其日志为空一样。</translation>
    </message>
    <message>
        <source>The leader %1 sent a request that names no previous entry.</source>
        <translation>领导者 %1 发送的请求没有指明前一个条目。</translation>
    </message>
    <message>
        <source>When the program ended, %1 was handling a snapshot up to index %2.</source>
        <translation>程序结束时，%1 正在处理截至索引 %2 的快照。</translation>
    </message>
    <message>
        <source>the follower does not append exactly the entries that it lacks, each at its index after prevLogIndex (Figure 2, AppendEntries rule 4).</source>
        <translation>跟随者没有恰好追加它缺少的条目，或没有把每个条目放在 prevLogIndex 之后对应的索引上（图 2，AppendEntries 规则 4）。</translation>
    </message>
    <message>
        <source>the leader commits an entry of an earlier term by counting replicas. Commit N only if log[N].term is the current term (Figure 2, Leaders).</source>
        <translation>领导者通过统计副本数提交了较早任期的条目。只有当 log[N].term 等于当前任期时才能提交 N（图 2，领导者）。</translation>
    </message>
    <message>
        <source>This is what did happen:</source>
        <translation>实际发生的情况如下：</translation>
    </message>
    <message>
        <source>heartbeats are too far apart for the test, so an old leader does not hear of the new term in time. Send about ten a second.</source>
        <translation>心跳间隔对该测试来说太长，旧领导者未能及时得知新任期。每秒应发送约十次。</translation>
    </message>
    <message>
        <source>InstallSnapshot does not ignore a snapshot that is no newer than the node&apos;s own. A request can come late, or twice (Figure 13).</source>
        <translation>InstallSnapshot 没有忽略不比节点自己的快照更新的快照。请求可能迟到或重复到达（图 13）。</translation>
    </message>
    <message>
        <source>nextIndex falls below 1. Lower it only if the logs do not match, and not for a failed call, a higher term or a late reply. A conflict hint can be 0 or unset.</source>
        <translation>nextIndex 降到了 1 以下。只应在日志不匹配时减小它，而不是因为调用失败、更高的任期或迟到的响应。冲突提示可能为 0 或未设置。</translation>
    </message>
    <message>
        <source>nextIndex passes the end of the leader&apos;s log. Set it from the request that was answered, and ignore replies to requests of an earlier term.</source>
        <translation>nextIndex 超出了领导者日志的末尾。应根据被响应的那个请求来设置它，并忽略对较早任期请求的响应。</translation>
    </message>
    <message>
        <source>%1 denied %2 its vote, although its votedFor was empty.</source>
        <translation>%1 拒绝投票给 %2，尽管其 votedFor 为空。</translation>
    </message>
    <message>
        <source>The log of %1 ended at index %2 (term %3).</source>
        <translation>%1 的日志止于索引 %2（任期 %3）。</translation>
    </message>
    <message>
        <source>The nextIndex of %1 for %2 was below 1.</source>
        <translation>%1 为 %2 保存的 nextIndex 小于 1。</translation>
    </message>
    <message>
        <source>%1 had %2 at %3, but its log ended at index %4.</source>
        <translation>%1 的 %2 为 %3，但其日志止于索引 %4。</translation>
    </message>
    <message>
        <source>%1 had %2 at %3, but its snapshot ended at index %4.</source>
        <translation>%1 的 %2 为 %3，但其快照止于索引 %4。</translation>
    </message>
    <message>
        <source>A function or a loop can be left without unlocking at %1.</source>
        <translation>在 %1 处可能未解锁就离开函数或循环。</translation>
    </message>
    <message>
        <source>That message has no field %1.</source>
        <translation>该消息没有 %1 字段。</translation>
    </message>
    <message>
        <source>the service applies a request twice after a snapshot. The table that filters duplicates is either not saved in the snapshot or not restored from it.</source>
        <translation>服务在快照之后把一个请求应用了两次。用于过滤重复请求的表要么没有保存到快照中，要么没有从快照中恢复。</translation>
    </message>
    <message>
        <source>the service loses a write. Check that each entry has the operation that the clerk asked for, and that no new request is taken for a duplicate, as it is if the clerk reuses a number.</source>
        <translation>服务丢失了一次写入。请检查每个条目是否包含 Clerk 请求的操作，以及新请求是否被当成了重复请求（例如 Clerk 重复使用了编号）。</translation>
    </message>
    <message>
        <source>the service loses a write. It is either not applied, not saved in the snapshot, or not restored from it.</source>
        <translation>服务丢失了一次写入：它没有被应用、没有保存到快照中，或者没有从快照中恢复。</translation>
    </message>
    <message>
        <source>The write of %1 is in the log at index %2: %3</source>
        <translation>%1 的写入位于日志的索引 %2：%3</translation>
    </message>
    <message>
        <source>the follower&apos;s conflict hint, or the leader&apos;s use of it, leads back to an index that was rejected. After a rejection, nextIndex must be no higher than the rejected prevLogIndex.</source>
        <translation>跟随者的冲突提示或领导者对它的使用，又回到了已被拒绝的索引。被拒绝后，nextIndex 不得高于被拒绝的 prevLogIndex。</translation>
    </message>
    <message>
        <source>That snapshot came from %1 (%2).</source>
        <translation>该快照来自 %1（%2）。</translation>
    </message>
    <message>
        <source>At that time, %2 of %1 was [%3] (by node, counting entries from 1).</source>
        <translation>当时，%1 的 %2 为 [%3]（按节点排列，条目从 1 开始计数）。</translation>
    </message>
    <message>
        <source>the snapshot is not restored at the restart, so the next persist() saves none and deletes it. Keep what ReadSnapshot() returns in Make.</source>
        <translation>重启时没有恢复快照，因此下一次 persist() 不保存快照，从而删除了它。应在 Make 中保留 ReadSnapshot() 的返回值。</translation>
    </message>
    <message>
        <source>a field that the paper requires is not sent. Go&apos;s RPC sends only the fields whose names begin with a capital letter.</source>
        <translation>论文要求的一个字段没有被发送。Go 的 RPC 只发送名称以大写字母开头的字段。</translation>
    </message>
    <message>
        <source>No fault prevents it: a majority (%1) is connected. If it does not commit soon, the program has a mistake.</source>
        <translation>没有故障在阻碍：多数派（%1）相互连通。如果不能很快提交，就说明程序有错误。</translation>
    </message>
    <message>
        <source>A correct Raft would have made progress: a majority (%1) has had %2 without a disturbance.</source>
        <translation>正确的 Raft 本应取得进展：多数派（%1）已有 %2 未受干扰。</translation>
    </message>
    <message>
        <source>The program has a mistake.</source>
        <translation>程序有错误。</translation>
    </message>
    <message>
        <source>The faults only expose a mistake of the program.</source>
        <translation>这些故障只是暴露了程序的错误。</translation>
    </message>
    <message>
        <source>Entry %1 is from an earlier term. The leader %2 can commit it only with an entry from its own term, %3, and has none yet. Append one.</source>
        <translation>条目 %1 来自更早的任期。领导者 %2 只能借助自己任期 %3 的条目来提交它，但目前还没有这样的条目。请追加一个。</translation>
    </message>
    <message>
        <source>Two different entries were committed at index %1.</source>
        <translation>索引 %1 上提交了两个不同的条目。</translation>
    </message>
    <message>
        <source>A committed entry was deleted at index %1.</source>
        <translation>索引 %1 上一个已提交的条目被删除了。</translation>
    </message>
    <message>
        <source>No commit for %1</source>
        <translation>已有 %1 没有提交</translation>
    </message>
    <message>
        <source>a write waits at %1</source>
        <translation>写请求在 %1 上等待</translation>
    </message>
    <message>
        <source>entry %1 waits at %2</source>
        <translation>条目 %1 在 %2 上等待</translation>
    </message>
    <message>
        <source>the voters are %1</source>
        <translation>投票成员是 %1</translation>
    </message>
    <message>
        <source>Why are there %1 leaders?</source>
        <comment>three or more</comment>
        <translation>为什么有 %1 个领导者？</translation>
    </message>
    <message>
        <source>The membership change was given up, because %1 did not catch up in time.</source>
        <translation>%1 没有及时追上，所以成员变更被放弃了。</translation>
    </message>
    <message>
        <source>The membership change waits for %1 to catch up.</source>
        <translation>成员变更在等待 %1 追上。</translation>
    </message>
    <message>
        <source>Why did the membership change fail?</source>
        <translation>成员变更为什么失败了？</translation>
    </message>
    <message>
        <source>Why is the membership change not finished?</source>
        <translation>成员变更为什么还没有完成？</translation>
    </message>
    <message>
        <source>%1 stopped at %2 before it replied, and no other node replies for it.</source>
        <translation>%1 还没响应就在 %2 停止了，其他节点不会代它响应。</translation>
    </message>
    <message>
        <source>%1 started an election for term %2 at %3.</source>
        <translation>%1 在 %3 发起了任期 %2 的选举。</translation>
    </message>
    <message>
        <source>persist() saves the state without the snapshot that belongs to it.</source>
        <translation>persist() 保存状态时没有带上与之对应的快照。</translation>
    </message>
    <message>
        <source>the follower does not install the snapshot correctly. It must adopt its last index and term, and keep later entries only if it had that entry (Figure 13, rules 6 and 7).</source>
        <translation>跟随者没有正确安装快照。它必须采用快照的最后索引和任期，并且只有在自己有该条目时才保留其后的条目（图 13，规则 6 和 7）。</translation>
    </message>
    <message>
        <source>a request from the leader does not reset the election timer. It must do so even if the logs do not match, and for a snapshot (Figure 2, Followers).</source>
        <translation>领导者的请求没有重置选举定时器。即使日志不匹配，或请求是快照，也必须重置（图 2，跟随者）。</translation>
    </message>
    <message>
        <source>the follower commits beyond leaderCommit. Take the smaller of leaderCommit and the index of the last new entry (Figure 2, AppendEntries rule 5).</source>
        <translation>跟随者的提交超过了 leaderCommit。请取 leaderCommit 与最后一个新条目的索引中较小的一个（图 2，AppendEntries 规则 5）。</translation>
    </message>
    <message>
        <source>This run fails later. Go to its end for the diagnosis.</source>
        <translation>此运行稍后会失败。请转到末尾查看诊断。</translation>
    </message>
    <message>
        <source>An error in Raftarium&apos;s own code ended this run, so it has no diagnosis.</source>
        <translation>Raftarium 自身代码中的错误终止了此运行，因此没有诊断。</translation>
    </message>
    <message>
        <source>Raftarium found no wrong step on the way to this failure.</source>
        <translation>Raftarium 在通向这次失败的路径上没有发现错误的步骤。</translation>
    </message>
    <message>
        <source>The program exited before the test ended. Its last line was: %1</source>
        <translation>程序在测试结束前退出了。它输出的最后一行是：%1</translation>
    </message>
    <message>
        <source>The program exited at %1: %2.</source>
        <translation>程序在 %1 处退出：%2。</translation>
    </message>
    <message>
        <source>A clerk has waited in its %1 of key %2 for %3.</source>
        <translation>一个 Clerk 在对键 %2 的 %1 中已等待 %3。</translation>
    </message>
    <message>
        <source>Goroutines that wait at %2 (%3): %1.</source>
        <translation>在 %2 处等待（%3）的 goroutine 数：%1。</translation>
    </message>
    <message>
        <source>%1 waits at %2 (%3).</source>
        <translation>%1 在 %2 等待（%3）。</translation>
    </message>
    <message>
        <source>%1 is computing at %2.</source>
        <translation>%1 正在 %2 处计算。</translation>
    </message>
    <message>
        <source>%1 waits at %2 (%3). It last ran %5 %4 earlier, on these lines: %6.</source>
        <translation>%1 在 %2 等待（%3）。%5 上次运行是在 %4 之前，经过了这些行：%6。</translation>
    </message>
    <message>
        <source>The last recorded step of %1 was in %2, on these lines: %3.</source>
        <translation>%1 记录到的最后一步在 %2 中，经过了这些行：%3。</translation>
    </message>
    <message>
        <source>%1 handled the request of %2 in %3, on these lines: %4.</source>
        <translation>%1 在 %3 中处理了 %2 的请求，经过了这些行：%4。</translation>
    </message>
    <message>
        <source>At the end, %1 had %2.</source>
        <translation>结束时，%1 的变量为：%2。</translation>
    </message>
    <message>
        <source>The last event before the crash was at %1.</source>
        <translation>崩溃前的最后一个事件发生在 %1。</translation>
    </message>
    <message>
        <source>A clerk&apos;s Get(%1) returned %2.</source>
        <translation>一个 Clerk 的 Get(%1) 返回了 %2。</translation>
    </message>
    <message>
        <source>A clerk&apos;s %1(%2, %3) returned.</source>
        <translation>一个 Clerk 的 %1(%2, %3) 已返回。</translation>
    </message>
    <message>
        <source>A clerk&apos;s Put(%1, %2, %3) returned %4.</source>
        <translation>一个 Clerk 的 Put(%1, %2, %3) 返回了 %4。</translation>
    </message>
    <message>
        <source>%1 handled a request with leaderCommit %2 that ended at index %3. Its commitIndex was %4 afterward.</source>
        <translation>%1 处理了一个 leaderCommit 为 %2、止于索引 %3 的请求。之后它的 commitIndex 为 %4。</translation>
    </message>
    <message>
        <source>The leader %1 committed entry %2 of term %3, which only these nodes had: %4.</source>
        <translation>领导者 %1 提交了任期 %3 的条目 %2，但只有这些节点有该条目：%4。</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, committed up to entry %3, which is of term %4.</source>
        <translation>任期 %2 的领导者 %1 提交到了条目 %3，而该条目属于任期 %4。</translation>
    </message>
    <message>
        <source>%1 lowered %2 from %3 to %4.</source>
        <translation>%1 把 %2 从 %3 降到了 %4。</translation>
    </message>
    <message>
        <source>%1 did not lead, but its log grew to index %2 in Start().</source>
        <translation>%1 不是领导者，但它的日志在 Start() 中增长到了索引 %2。</translation>
    </message>
    <message>
        <source>When %1 stored a snapshot up to index %2, the end of its log moved from index %3 to %4.</source>
        <translation>%1 存储截至索引 %2 的快照时，其日志末尾从索引 %3 移到了 %4。</translation>
    </message>
    <message>
        <source>%1 passed on a snapshot for index %2. Snapshot() had got that data for index %3.</source>
        <translation>%1 把一个快照作为索引 %2 的快照传出。Snapshot() 收到这份数据时对应的是索引 %3。</translation>
    </message>
    <message>
        <source>This run does not show your variables. Raftarium reads them only in virtual time.</source>
        <translation>这次运行没有显示你的变量。Raftarium 只在虚拟时间下读取它们。</translation>
    </message>
    <message>
        <source>currentTerm falls. Adopt the term of a request or reply only if it is higher (Figure 2, All Servers).</source>
        <translation>currentTerm 变小了。只有当请求或回复的任期更高时才采用它（图 2，所有服务器）。</translation>
    </message>
    <message>
        <source>Start() appends to the log of a node that does not lead. It must only return false there (Figure 2, Leaders).</source>
        <translation>Start() 向非领导者节点的日志追加了条目。在这种节点上它只应返回 false（图 2，领导者）。</translation>
    </message>
    <message>
        <source>the follower does not raise commitIndex to leaderCommit. It must do so for each request that it accepts, also for a heartbeat (Figure 2, AppendEntries rule 5).</source>
        <translation>跟随者没有把 commitIndex 提高到 leaderCommit。对它接受的每个请求都必须这样做，心跳也不例外（图 2，AppendEntries 规则 5）。</translation>
    </message>
    <message>
        <source>lastApplied falls, so the node applies something again. Never lower it, also not for a snapshot (Figure 2, State).</source>
        <translation>lastApplied 变小了，因此节点会重复应用。任何时候都不要降低它，处理快照时也不例外（图 2，状态）。</translation>
    </message>
    <message>
        <source>“Elections by hand” is on, so no election timer expires.</source>
        <translation>“手动选举”已启用，因此选举定时器不会到期。</translation>
    </message>
    <message>
        <source>no leader: click a ring</source>
        <translation>没有领导者：请点击环</translation>
    </message>
    <message>
        <source>too few voters are running</source>
        <translation>运行中的投票成员太少</translation>
    </message>
    <message>
        <source>no node can reach a majority</source>
        <translation>没有节点能联系到多数派</translation>
    </message>
    <message>
        <source>no voter&apos;s election timer can expire</source>
        <translation>所有投票成员的选举定时器都不会到期</translation>
    </message>
    <message>
        <source>too few voters can acknowledge an entry of %1</source>
        <translation>能确认 %1 的条目的投票成员太少</translation>
    </message>
    <message>
        <source>%1 has no new entry to commit</source>
        <translation>节点 %1 没有待提交的新条目</translation>
    </message>
    <message>
        <source>%1 has no entry of its own term (§5.4.2)</source>
        <translation>节点 %1 没有本任期的条目（§5.4.2）</translation>
    </message>
    <message>
        <source>no node is running</source>
        <translation>没有节点在运行</translation>
    </message>
    <message>
        <source>the cluster comes to rest without a new violation</source>
        <translation>集群会稳定下来，其间不再违反性质</translation>
    </message>
    <message>
        <source>every message is lost or has to wait</source>
        <translation>所有消息都会丢失或必须等待</translation>
    </message>
    <message>
        <source>no node has anything to send</source>
        <translation>没有节点需要发送消息</translation>
    </message>
    <message>
        <source>%1 keeps its followers with heartbeats</source>
        <translation>节点 %1 用心跳维持着跟随者</translation>
    </message>
    <message>
        <source>%1, unless you step in.</source>
        <translation>如果你不干预，%1。</translation>
    </message>
    <message>
        <source>%1, because %2.</source>
        <translation>%1，因为%2。</translation>
    </message>
    <message>
        <source>Nothing will be committed</source>
        <translation>不会有提交</translation>
    </message>
    <message>
        <source>Nothing will be committed in the next %1</source>
        <translation>接下来的 %1 内不会有提交</translation>
    </message>
    <message>
        <source>No leader will be elected</source>
        <translation>不会选出领导者</translation>
    </message>
    <message>
        <source>No leader will be elected in the next %1</source>
        <translation>接下来的 %1 内不会选出领导者</translation>
    </message>
    <message>
        <source>No election will start</source>
        <translation>不会开始选举</translation>
    </message>
    <message>
        <source>No election will start in the next %1</source>
        <translation>接下来的 %1 内不会开始选举</translation>
    </message>
    <message>
        <source>No new term will begin</source>
        <translation>不会开始新任期</translation>
    </message>
    <message>
        <source>No new term will begin in the next %1</source>
        <translation>接下来的 %1 内不会开始新任期</translation>
    </message>
    <message>
        <source>No property will be violated</source>
        <translation>不会有性质被违反</translation>
    </message>
    <message>
        <source>No property will be violated in the next %1</source>
        <translation>接下来的 %1 内不会有性质被违反</translation>
    </message>
    <message>
        <source>No message will arrive</source>
        <translation>不会有消息到达</translation>
    </message>
    <message>
        <source>No message will arrive in the next %1</source>
        <translation>接下来的 %1 内不会有消息到达</translation>
    </message>
    <message>
        <source>%1 gets too few votes, and no timer starts another election</source>
        <translation>%1 得票不足，且没有定时器发起新的选举</translation>
    </message>
    <message>
        <source>elections are by hand, so no node times out</source>
        <translation>已开启手动选举，没有节点会超时</translation>
    </message>
    <message>
        <source>there is no leader, and %1</source>
        <translation>没有领导者，且%1</translation>
    </message>
    <message>
        <source>Entries are not judged, because this run does not record its nodes&apos; rules, disks and messages.</source>
        <translation>不判定条目，因为此运行没有记录节点的规则、磁盘和消息。</translation>
    </message>
    <message>
        <source>Entries are not judged, because the safety rule “%1” is or was off.</source>
        <translation>不判定条目，因为安全性规则“%1”现在或曾经被关闭。</translation>
    </message>
    <message>
        <source>Entries are not judged, because the run began with disks that Raft cannot produce. %1</source>
        <translation>不判定条目，因为运行开始时的磁盘内容是 Raft 不可能产生的。%1</translation>
    </message>
    <message>
        <source>Entries are not judged, because a safety property was violated.</source>
        <translation>不判定条目，因为已有安全性属性被违反。</translation>
    </message>
    <message>
        <source>Entries are not judged, because durable data may have been lost in this run.</source>
        <translation>不判定条目，因为此运行中已落盘的数据可能丢失过。</translation>
    </message>
    <message>
        <source>Only committed entries are judged, because the disk of %1 is wiped or damaged, or tears writes.</source>
        <translation>只判定已提交的条目，因为 %1 的磁盘已被清空、损坏或会撕裂写入。</translation>
    </message>
    <message>
        <source>Entry %1 is safe, although no leader of this run has committed it yet.</source>
        <translation>条目 %1 是安全的，尽管此运行中还没有领导者提交它。</translation>
    </message>
    <message>
        <source>Entry %1 is open: it can still be committed, and it can still be overwritten.</source>
        <translation>条目 %1 命运未定：它仍可能被提交，也仍可能被覆盖。</translation>
    </message>
    <message>
        <source>Entry %1 is doomed: it can never be committed.</source>
        <translation>条目 %1 注定丢失：它永远不可能被提交。</translation>
    </message>
    <message>
        <source>It is undecided what becomes of entry %1.</source>
        <translation>无法判定条目 %1 的命运。</translation>
    </message>
    <message>
        <source>Entry %1 is safe, because it is committed.</source>
        <translation>条目 %1 是安全的，因为它已提交。</translation>
    </message>
    <message>
        <source>Only committed entries are judged while a membership change is not known to be complete.</source>
        <translation>在确知成员变更完成之前，只判定已提交的条目。</translation>
    </message>
    <message>
        <source>It conflicts with the committed log, which reaches index %1.</source>
        <translation>它与已提交的日志冲突，后者已到索引 %1。</translation>
    </message>
    <message>
        <source>Its index is committed, but the other nodes have only a snapshot of it, which does not show the entry.</source>
        <translation>该索引已提交，但其他节点只有它的快照，从中看不到该条目。</translation>
    </message>
    <message>
        <source>The AppendEntries from %1 that is in flight reaches %2.</source>
        <translation>%1 发出的在途 AppendEntries 到达 %2。</translation>
    </message>
    <message>
        <source>%1, which still leads term %2, appends an entry.</source>
        <translation>仍是任期 %2 领导者的 %1 追加一个条目。</translation>
    </message>
    <message>
        <source>This assumes that the nodes vote as in Figure 2, and that their logs are as far as this run shows them.</source>
        <translation>前提是节点按图 2 投票，且它们的日志就是此运行所显示的那样。</translation>
    </message>
    <message>
        <source>Suppose that a crash loses the unfinished writes of %1.</source>
        <translation>假设 %1 因崩溃而丢失了未完成的写入。</translation>
    </message>
    <message>
        <source>a commit takes at most half as long</source>
        <translation>提交耗时至少减半</translation>
    </message>
    <message>
        <source>The cause is unknown, so these are the latest faults and election events.</source>
        <translation>原因未知，以下是最近的故障和选举事件。</translation>
    </message>
    <message>
        <source>retry the request at %1</source>
        <comment>advice</comment>
        <translation>在 %1 重试该请求</translation>
    </message>
    <message>
        <source>append an entry at %1</source>
        <comment>advice</comment>
        <translation>在 %1 上追加一个条目</translation>
    </message>
    <message>
        <source>force recovery, which may lose committed entries</source>
        <comment>advice</comment>
        <translation>强制恢复（可能丢失已提交的条目）</translation>
    </message>
    <message>
        <source>turn on “%1”</source>
        <comment>advice</comment>
        <translation>启用“%1”</translation>
    </message>
    <message>
        <source>heal %1</source>
        <comment>advice: faults</comment>
        <translation>解除%1</translation>
    </message>
    <message>
        <source>restart %1</source>
        <comment>advice</comment>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>restart any one of %1</source>
        <comment>advice</comment>
        <translation>重启 %1 中的任意一个</translation>
    </message>
    <message>
        <source>resume %1</source>
        <comment>advice</comment>
        <translation>让 %1 继续运行</translation>
    </message>
    <message>
        <source>resume any one of %1</source>
        <comment>advice</comment>
        <translation>让 %1 中的任意一个继续运行</translation>
    </message>
    <message>
        <source>start an election at %1</source>
        <comment>advice</comment>
        <translation>让 %1 发起选举</translation>
    </message>
    <message>
        <source>start an election at any one of %1</source>
        <comment>advice</comment>
        <translation>让 %1 中的任意一个发起选举</translation>
    </message>
    <message>
        <source>the transfer at %1</source>
        <comment>without …</comment>
        <translation>%1 的领导权转移</translation>
    </message>
    <message>
        <source>the timeout by hand at %1</source>
        <comment>without …</comment>
        <translation>%1 的手动超时</translation>
    </message>
    <message>
        <source>the membership change at %1</source>
        <comment>without …</comment>
        <translation>%1 的成员变更</translation>
    </message>
    <message>
        <source>your command at %1</source>
        <comment>without …</comment>
        <translation>你在 %1 的命令</translation>
    </message>
    <message numerus="yes">
        <source>%Ln violation(s)</source>
        <translation>
            <numerusform>%Ln 次违反</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new fault(s)</source>
        <translation>
            <numerusform>%Ln 个新故障</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln election(s)</source>
        <translation>
            <numerusform>%Ln 次选举</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln committed entries</source>
        <translation>
            <numerusform>%Ln 个已提交的条目</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lost packet(s)</source>
        <translation>
            <numerusform>%Ln 个丢失的数据包</numerusform>
        </translation>
    </message>
    <message>
        <source>A restart failed at %1: %2.</source>
        <translation>%1 的重启失败：%2。</translation>
    </message>
    <message>
        <source>%1 was paused at %2, and has handled no message or timer since.</source>
        <translation>%1 在 %2 被暂停，此后未处理任何消息或定时器。</translation>
    </message>
    <message>
        <source>%1 are down.</source>
        <translation>%1 已宕机。</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 已暂停。</translation>
    </message>
    <message>
        <source>%1 are paused.</source>
        <translation>%1 已暂停。</translation>
    </message>
    <message>
        <source>The disk of %1 keeps term %2, its vote, and its log up to index %3.</source>
        <translation>%1 的磁盘保留了任期 %2、投票以及到索引 %3 为止的日志。</translation>
    </message>
    <message>
        <source>The disk of %1 is full or broken.</source>
        <translation>%1 的磁盘已满或损坏。</translation>
    </message>
    <message>
        <source>The disks of %1 are full or broken.</source>
        <translation>%1 的磁盘已满或损坏。</translation>
    </message>
    <message>
        <source>With intact disks on only %1, a committed entry may be gone, so the cluster stops.</source>
        <translation>只有 %1的磁盘完好，已提交的条目可能已经丢失，因此集群停止运行。</translation>
    </message>
    <message>
        <source>%1 has been forcing a recovery since %2, and has not committed yet.</source>
        <translation>%1 自 %2 起进行强制恢复，尚未提交任何条目。</translation>
    </message>
    <message>
        <source>A fault has acted since %1: %2.</source>
        <translation>自 %1 起存在故障：%2。</translation>
    </message>
    <message>
        <source>%1 is not a voter.</source>
        <translation>%1 不是投票成员。</translation>
    </message>
    <message>
        <source>%1 are not voters.</source>
        <translation>%1 不是投票成员。</translation>
    </message>
    <message>
        <source>%1 is not in the configuration of %2, which therefore sends it no entries or heartbeats.</source>
        <translation>%1 不在 %2 的配置中，因此收不到它的条目或心跳。</translation>
    </message>
    <message>
        <source>%1 has removed itself from the voters, but has not stepped down.</source>
        <translation>%1 已将自己移出投票成员，但尚未退位。</translation>
    </message>
    <message>
        <source>The only voter is %1.</source>
        <translation>投票成员为 %1。</translation>
    </message>
    <message>
        <source>The voters are %1.</source>
        <translation>投票成员为 %1。</translation>
    </message>
    <message>
        <source>This run shows no step by which %1 entered term %2.</source>
        <translation>本次运行未显示 %1 进入任期 %2 的步骤。</translation>
    </message>
    <message>
        <source>%1 is in a later term, and rejects the requests of %2.</source>
        <translation>%1 处于更高的任期，会拒绝 %2 的请求。</translation>
    </message>
    <message>
        <source>%1 are in a later term, and reject the requests of %2.</source>
        <translation>%1 处于更高的任期，会拒绝 %2 的请求。</translation>
    </message>
    <message>
        <source>%1 ignores messages from later terms.</source>
        <translation>%1 会忽略来自更高任期的消息。</translation>
    </message>
    <message>
        <source>%1 ignore messages from later terms.</source>
        <translation>%1 会忽略来自更高任期的消息。</translation>
    </message>
    <message>
        <source>%1 must write term %2 to its disk before it requests votes.</source>
        <translation>%1 必须先把任期 %2 写入磁盘，才能请求投票。</translation>
    </message>
    <message>
        <source>%1 won the election for term %2 at %3, with the vote of %4.</source>
        <translation>%1 在 %3 凭 %4 的选票赢得任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 won the election for term %2 at %3, with the votes of %4.</source>
        <translation>%1 在 %3 凭 %4 的选票赢得任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 started an election for term %2 at %3: %4.</source>
        <translation>%1 在 %3 发起任期 %2 的选举：%4。</translation>
    </message>
    <message>
        <source>%1 is a candidate for term %2, and has %3 of the %4 votes that it needs.</source>
        <translation>%1 是任期 %2 的候选者，已获得所需 %4 票中的 %3 票。</translation>
    </message>
    <message>
        <source>%1 denied the request, because the log of %2 was less up-to-date.</source>
        <translation>%1 拒绝了请求，因为 %2 的日志不够新。</translation>
    </message>
    <message>
        <source>%1 had already voted for a candidate other than %2.</source>
        <translation>%1 已经投给了 %2 以外的候选者。</translation>
    </message>
    <message>
        <source>%1 denied the request of %2, because a leader still seemed to be alive.</source>
        <translation>%1 拒绝了 %2 的请求，因为领导者看起来仍然存活。</translation>
    </message>
    <message>
        <source>%1 granted the request, but %2 does not know that yet.</source>
        <translation>%1 已同意请求，但 %2 尚不知情。</translation>
    </message>
    <message>
        <source>No vote from %1 reached %2 before its election ended.</source>
        <translation>在选举结束前，%2 没有收到 %1 的选票。</translation>
    </message>
    <message>
        <source>%1 compete for the votes of term %2.</source>
        <translation>%1 正在争夺任期 %2 的选票。</translation>
    </message>
    <message>
        <source>%1 split the vote of term %2, so none of them got a majority.</source>
        <translation>%1 瓜分了任期 %2 的选票，因此无一获得多数。</translation>
    </message>
    <message>
        <source>Since %2, %1 terms have begun, and no candidate has won any of them.</source>
        <translation>自 %2 起已开始 %1 个任期，但没有候选者赢得其中任何一个。</translation>
    </message>
    <message>
        <source>No node has won an election yet.</source>
        <translation>还没有节点赢得选举。</translation>
    </message>
    <message>
        <source>The cluster has no leader that a majority follows.</source>
        <translation>集群没有得到多数派跟随的领导者。</translation>
    </message>
    <message>
        <source>The election timer of %1 expires in %2, unless it is reset.</source>
        <translation>除非被重置，%1 的选举定时器将在 %2 后到期。</translation>
    </message>
    <message>
        <source>No node has started an election since %1.</source>
        <translation>自 %1 起没有节点发起选举。</translation>
    </message>
    <message>
        <source>%1 would deny %2 a vote, because the log of %2 is less up-to-date.</source>
        <translation>%1 会拒绝给 %2 投票，因为 %2 的日志不够新。</translation>
    </message>
    <message>
        <source>The last message that %1 had sent to %2 before that was lost.</source>
        <translation>在此之前 %1 发给 %2 的最后一条消息丢失了。</translation>
    </message>
    <message>
        <source>Heartbeats are %1 apart and a follower may time out after %2, so one lost heartbeat can start an election.</source>
        <translation>心跳间隔为 %1，而跟随者可能在 %2 后超时，因此丢失一次心跳就可能引发选举。</translation>
    </message>
    <message>
        <source>Since %3, elections started by %1 have deposed a leader %2 times.</source>
        <translation>自 %3 起，%1 发起的选举已 %2 次迫使领导者退位。</translation>
    </message>
    <message>
        <source>Since %2, a leader has stepped down %1 times because it did not hear from a majority in time.</source>
        <translation>自 %2 起，领导者已因未及时收到多数派的回复而退位 %1 次。</translation>
    </message>
    <message>
        <source>%1 is still waiting for a heartbeat of the leader %2.</source>
        <translation>%1 仍在等待领导者 %2 的心跳。</translation>
    </message>
    <message>
        <source>%1 can commit: %2 can acknowledge a new entry, and it needs %3.</source>
        <translation>%1 可以提交：%2能确认新条目，需要 %3 个。</translation>
    </message>
    <message>
        <source>%1 cannot commit: only %2 can acknowledge a new entry, and it needs %3.</source>
        <translation>%1 无法提交：只有 %2能确认新条目，而需要 %3 个。</translation>
    </message>
    <message>
        <source>None of the leaders %1 can commit a new entry, because too few voters can acknowledge it.</source>
        <translation>领导者 %1 都无法提交新条目，因为能确认它的投票成员太少。</translation>
    </message>
    <message>
        <source>Without replies from a majority, %1 steps down by %2.</source>
        <translation>收不到多数派的回复，%1 最迟将在 %2 退位。</translation>
    </message>
    <message>
        <source>%1 can win an election in a new term.</source>
        <translation>%1 能在新任期中赢得选举。</translation>
    </message>
    <message>
        <source>Each of %1 can win an election in a new term.</source>
        <translation>%1 能在新任期中赢得选举。</translation>
    </message>
    <message>
        <source>%1 can win only if enough votes arrive before the election timeout.</source>
        <translation>只有在选举超时前收到足够的选票，%1 才能获胜。</translation>
    </message>
    <message>
        <source>%1 cannot win, because voters that it needs have more up-to-date logs.</source>
        <translation>%1 无法获胜，因为所需的投票成员拥有更新的日志。</translation>
    </message>
    <message>
        <source>%1 cannot win, because voters that they need have more up-to-date logs.</source>
        <translation>%1 无法获胜，因为所需的投票成员拥有更新的日志。</translation>
    </message>
    <message>
        <source>%1 cannot get a majority of votes, because of %2.</source>
        <translation>由于%2，%1 无法获得多数选票。</translation>
    </message>
    <message>
        <source>No node can win an election: the best can get the votes of %1, and needs %2.</source>
        <translation>没有节点能赢得选举：最多只能获得 %1的选票，而需要 %2 票。</translation>
    </message>
    <message>
        <source>The heartbeats of %1 reach %2.</source>
        <translation>%1 的心跳能到达 %2。</translation>
    </message>
    <message>
        <source>No heartbeat of %1 can reach %2, because of %3.</source>
        <translation>由于%3，%1 的心跳无法到达 %2。</translation>
    </message>
    <message>
        <source>No entry from %1 can reach %2, because of %3.</source>
        <translation>由于%3，%1 的条目无法到达 %2。</translation>
    </message>
    <message>
        <source>No acknowledgment from %2 can reach %1, because of %3.</source>
        <translation>由于%3，%2 的确认无法到达 %1。</translation>
    </message>
    <message>
        <source>No message from %1 can reach %2, because of %3.</source>
        <translation>由于%3，%1 的消息无法到达 %2。</translation>
    </message>
    <message>
        <source>No fault acts on the link from %1 to %2.</source>
        <translation>从 %1 到 %2 的链路没有故障。</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is up, but disturbed by %3.</source>
        <translation>从 %1 到 %2 的链路是连通的，但受到%3的干扰。</translation>
    </message>
    <message>
        <source>Entry %1 has been acknowledged by %2, and it needs %3.</source>
        <translation>条目 %1 已得到 %2的确认，需要 %3 个。</translation>
    </message>
    <message>
        <source>%1 has not finished writing entry %2 to disk.</source>
        <translation>%1 尚未把条目 %2 写入磁盘。</translation>
    </message>
    <message>
        <source>%1 have not finished writing entry %2 to disk.</source>
        <translation>%1 尚未把条目 %2 写入磁盘。</translation>
    </message>
    <message>
        <source>The last attempt to send entry %2 to %1 was lost.</source>
        <translation>最近一次向 %1 发送条目 %2 的消息丢失了。</translation>
    </message>
    <message>
        <source>%3 must send its snapshot to %1 before it can go on with entry %2.</source>
        <translation>%3 必须先向 %1 发送快照，才能继续处理条目 %2。</translation>
    </message>
    <message>
        <source>%3 has not yet replicated its entry %2 to %1.</source>
        <translation>%3 尚未把它的条目 %2 复制到 %1。</translation>
    </message>
    <message>
        <source>%1 goes back one entry per rejection to find where the log of %2 matches: it is at index %3, and must reach %4.</source>
        <translation>%1 每被拒绝一次就后退一个条目，以寻找与 %2 的日志匹配之处：目前在索引 %3，需要退到 %4。</translation>
    </message>
    <message>
        <source>The log of %1 matches that of %2 up to index %3, and the leader&apos;s ends at %4.</source>
        <translation>%1 的日志与 %2 的日志匹配到索引 %3，而领导者的日志结束于 %4。</translation>
    </message>
    <message>
        <source>The leader %1 has no such entry, because its log ends at index %2.</source>
        <translation>领导者 %1 没有这个条目，因为它的日志结束于索引 %2。</translation>
    </message>
    <message>
        <source>Entry %1 is from term %2, so %3 can commit it only by committing an entry from its own term, %4.</source>
        <translation>条目 %1 来自任期 %2，因此 %3 只能通过提交自己任期 %4 的条目来提交它。</translation>
    </message>
    <message>
        <source>A majority stores entry %1, but that alone does not make such an entry safe (Figure 8).</source>
        <translation>多数派存储了条目 %1，但仅凭这一点并不能保证这类条目安全（图 8）。</translation>
    </message>
    <message>
        <source>The leader %1 learns that entry %2 is committed only by committing an entry from its own term, %3.</source>
        <translation>领导者 %1 只有提交自己任期 %3 的条目后，才能得知条目 %2 已提交。</translation>
    </message>
    <message>
        <source>The leader %3 has committed up to index %4, but %1 stays at %2 until an AppendEntries or heartbeat tells it.</source>
        <translation>领导者 %3 已提交到索引 %4，但在 AppendEntries 或心跳告知之前，%1 仍停留在 %2。</translation>
    </message>
    <message>
        <source>Entry %1 on %2 is from term %3, but an entry from term %4 is already committed at that index.</source>
        <translation>%2 上的条目 %1 来自任期 %3，但该索引处已提交了任期 %4 的条目。</translation>
    </message>
    <message>
        <source>The newest leader, %1, does not have entry %2 from term %3, and replicates only its own log.</source>
        <translation>最新的领导者 %1 没有任期 %3 的条目 %2，而它只复制自己的日志。</translation>
    </message>
    <message>
        <source>%1 committed entry %2 at %3, because it was from its own term and a majority had stored it (%4).</source>
        <translation>%1 在 %3 提交了条目 %2，因为它来自本任期且多数派（%4）已存储。</translation>
    </message>
    <message>
        <source>%1 committed entry %2 at %3, because enough of both the old and the new voters had stored it.</source>
        <translation>%1 在 %3 提交了条目 %2，因为新旧投票成员中都有足够的节点存储了它。</translation>
    </message>
    <message>
        <source>%1 committed entry %2 from an earlier term at %3, along with entry %4 from its own term.</source>
        <translation>%1 在 %3 提交本任期的条目 %4 时，一并提交了较早任期的条目 %2。</translation>
    </message>
    <message>
        <source>%1 committed entry %2 at %3 by counting the replicas of an entry from an earlier term, as in Figure 8.</source>
        <translation>%1 在 %3 通过统计较早任期条目的副本数提交了条目 %2，正如图 8 所示。</translation>
    </message>
    <message>
        <source>%1 committed entry %2 at %3, although only %4 had acknowledged it, which is no majority.</source>
        <translation>%1 在 %3 提交了条目 %2，尽管只有 %4 确认了它，并不构成多数。</translation>
    </message>
    <message>
        <source>The commit index of %1 is %2.</source>
        <translation>%1 的提交索引为 %2。</translation>
    </message>
    <message>
        <source>At %3, %1 committed a different entry at index %2, from term %4.</source>
        <translation>在 %3，%1 在索引 %2 处提交了来自任期 %4 的另一个条目。</translation>
    </message>
    <message>
        <source>%1 applies entries in log order, and has reached index %2.</source>
        <translation>%1 按日志顺序应用条目，目前到索引 %2。</translation>
    </message>
    <message>
        <source>%1 has never truncated an entry at index %2.</source>
        <translation>%1 从未截断过索引 %2 处的条目。</translation>
    </message>
    <message>
        <source>%1 dropped its entries up to index %2 when a snapshot covered them.</source>
        <translation>快照覆盖到索引 %2 后，%1 丢弃了这些条目。</translation>
    </message>
    <message>
        <source>%1 knows that.</source>
        <translation>%1 知道这一点。</translation>
    </message>
    <message>
        <source>%1 know that.</source>
        <translation>%1 知道这一点。</translation>
    </message>
    <message>
        <source>%1 forwarded the request to %2, but that message was lost at %3: %4.</source>
        <translation>%1 把请求转发给了 %2，但该消息在 %3 丢失：%4。</translation>
    </message>
    <message>
        <source>%1 forwarded the request to %2 at %3, and has no result yet.</source>
        <translation>%1 在 %3 把请求转发给了 %2，尚未得到结果。</translation>
    </message>
    <message>
        <source>The request waits at %1, which knows of no leader.</source>
        <translation>请求在 %1 等待，而该节点不知道领导者是谁。</translation>
    </message>
    <message>
        <source>%1 got the request at %2, and has not answered it.</source>
        <translation>%1 在 %2 收到请求，尚未回复。</translation>
    </message>
    <message>
        <source>The read waits at %1 until a leader has confirmed its leadership and its commit index.</source>
        <translation>读请求在 %1 等待，直到领导者确认其领导地位和提交索引。</translation>
    </message>
    <message>
        <source>%1 appended the request as entry %2 at %3, and has not committed that entry.</source>
        <translation>%1 在 %3 把请求追加为条目 %2，但没有提交该条目。</translation>
    </message>
    <message>
        <source>The request is committed as entry %1, but the client has not learned that.</source>
        <translation>请求已作为条目 %1 提交，但客户端并不知情。</translation>
    </message>
    <message>
        <source>Another entry was committed in place of the request&apos;s entry %1, but the client has not learned that.</source>
        <translation>另一个条目取代该请求的条目 %1 被提交，但客户端并不知情。</translation>
    </message>
    <message>
        <source>The client has no session, so a retry could apply the request twice.</source>
        <translation>客户端没有会话，因此重试可能使请求被应用两次。</translation>
    </message>
    <message>
        <source>The membership change waits for %1 to commit an entry.</source>
        <translation>成员变更正在等待 %1 提交一个条目。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Trigger: %1.</source>
        <translation>触发原因：%1。</translation>
    </message>
    <message>
        <source>The rule “%1” had been turned off.</source>
        <translation>规则“%1”曾被关闭。</translation>
    </message>
    <message>
        <source>%1 from %2 has been on its way to %3 since %4.</source>
        <translation>%2 的 %1 自 %4 起在发往 %3 的途中。</translation>
    </message>
    <message>
        <source>%1 from %2 waits for %3 to handle it.</source>
        <translation>%2 的 %1 正在等待 %3 处理。</translation>
    </message>
    <message>
        <source>It met a fault that had acted since %1: %2.</source>
        <translation>它遇到了自 %1 起存在的故障：%2。</translation>
    </message>
    <message>
        <source>This period had %1.</source>
        <translation>这段时间内有 %1。</translation>
    </message>
    <message>
        <source>The run records no election, commit, fault or loss in this period.</source>
        <translation>本次运行在这段时间内没有记录到选举、提交、故障或丢包。</translation>
    </message>
    <message>
        <source>The run began with disks that Raft cannot produce. %1</source>
        <translation>本次运行开始时的磁盘状态是 Raft 不可能产生的。%1</translation>
    </message>
    <message>
        <source>Checked in the Lab: %1, %2.</source>
        <translation>已在实验室中验证：%1时，%2。</translation>
    </message>
    <message>
        <source>To see what it changes, compare this run with one %1.</source>
        <translation>要查看它的影响，可与%1的运行作比较。</translation>
    </message>
    <message>
        <source>no node can win</source>
        <translation>没有节点能获胜</translation>
    </message>
    <message>
        <source>This allows for any crash, restart or partition, but not for a failing disk or a replayed packet.</source>
        <translation>这考虑了任何崩溃、重启或分区，但不包括磁盘故障或重放的数据包。</translation>
    </message>
    <message>
        <source>the cut between %1 and %2</source>
        <comment>without …</comment>
        <translation>%1 与 %2 之间的链路切断</translation>
    </message>
    <message>
        <source>the %1 cuts</source>
        <comment>without …; two or more</comment>
        <translation>这 %1 处链路切断</translation>
    </message>
    <message>
        <source>no node can get enough votes</source>
        <translation>没有节点能获得足够的选票</translation>
    </message>
    <message>
        <source>It is not judged whether %1 can win, because that depends on voters that lost their disks.</source>
        <translation>不判断 %1 能否获胜，因为这取决于丢失了磁盘的投票成员。</translation>
    </message>
    <message>
        <source>This holds once the voters no longer hear from %1.</source>
        <translation>这在投票成员不再收到 %1 的消息后才成立。</translation>
    </message>
    <message>
        <source>Entries that are in flight can still change it.</source>
        <translation>传输中的条目仍可能改变这一结果。</translation>
    </message>
    <message>
        <source>No cause is named, because the Lab cannot repeat this run.</source>
        <translation>实验室无法重复本次运行，因此不给出原因。</translation>
    </message>
    <message>
        <source>No cause is named, because this run is too long to repeat.</source>
        <translation>本次运行太长，无法重复，因此不给出原因。</translation>
    </message>
    <message>
        <source>Why did %1 not stay the leader of term %2?</source>
        <translation>为什么 %1 没能继续担任任期 %2 的领导者？</translation>
    </message>
    <message>
        <source>Why did %1 not win term %2?</source>
        <translation>为什么 %1 没有赢得任期 %2？</translation>
    </message>
    <message>
        <source>%1 soon commits the entry</source>
        <translation>%1 很快提交该条目</translation>
    </message>
    <message>
        <source>%1 soon learns of the commit</source>
        <translation>%1 很快得知该提交</translation>
    </message>
    <message>
        <source>%1 is not a stale leader now</source>
        <translation>%1 此刻不是过时的领导者</translation>
    </message>
    <message>
        <source>%1 stays the leader</source>
        <translation>%1 仍是领导者</translation>
    </message>
    <message>
        <source>the request soon succeeds</source>
        <translation>请求很快成功</translation>
    </message>
    <message>
        <source>the membership change is soon completed</source>
        <translation>成员变更很快完成</translation>
    </message>
    <message>
        <source>This is caused by %1.</source>
        <comment>faults, as after “without”</comment>
        <translation>这是由%1造成的。</translation>
    </message>
    <message>
        <source>change to %1</source>
        <comment>advice: timer settings</comment>
        <translation>改用%1</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n voters</source>
        <translation>
            <numerusform>%n 个投票成员中的 %1 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n old voters</source>
        <translation>
            <numerusform>%n 个旧投票成员中的 %1 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n new voters</source>
        <translation>
            <numerusform>%n 个新投票成员中的 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>The disk of %1 is stalled, and only what is on disk counts.</source>
        <translation>%1 的磁盘已卡住，而只有写入磁盘的内容才算数。</translation>
    </message>
    <message>
        <source>The disks of %1 are stalled, and only what is on disk counts.</source>
        <translation>%1 的磁盘已卡住，而只有写入磁盘的内容才算数。</translation>
    </message>
    <message>
        <source>%1 lost its disk, and has no vote until a leader readmits it.</source>
        <translation>%1 丢失了磁盘，在领导者重新接纳之前没有投票权。</translation>
    </message>
    <message>
        <source>%1 lost their disks, and have no vote until a leader readmits them.</source>
        <translation>%1 丢失了磁盘，在领导者重新接纳之前没有投票权。</translation>
    </message>
    <message>
        <source>%1 began to request pre-votes at %2: %3.</source>
        <translation>%1 在 %2 开始请求预投票：%3。</translation>
    </message>
    <message>
        <source>The vote of %1 was lost on its way to %2.</source>
        <translation>%1 的选票在发往 %2 的途中丢失了。</translation>
    </message>
    <message>
        <source>The votes of %1 were lost on their way to %2.</source>
        <translation>%1 的选票在发往 %2 的途中丢失了。</translation>
    </message>
    <message>
        <source>The last request of %2 to %1 was lost.</source>
        <translation>%2 最近发给 %1 的请求丢失了。</translation>
    </message>
    <message>
        <source>The last requests of %2 to %1 were lost.</source>
        <translation>%2 最近发给 %1 的请求丢失了。</translation>
    </message>
    <message>
        <source>A vote reached %1 %2 after it had started its election, but that election had ended after %3.</source>
        <translation>一张选票在 %1 发起选举 %2 后才到达，而该选举在 %3 后就已结束。</translation>
    </message>
    <message>
        <source>The election timeouts differ by at most %1, which is less than a vote can take.</source>
        <translation>各选举超时最多相差 %1，短于一次投票可能需要的时间。</translation>
    </message>
    <message>
        <source>With %1 running, no node can get the %2 votes that it needs.</source>
        <translation>有 %1在运行，没有节点能获得所需的 %2 票。</translation>
    </message>
    <message>
        <source>Entry %2 is also stored on %1, but %3 has not yet handled an acknowledgment from there.</source>
        <translation>条目 %2 也已存储在 %1 上，但 %3 尚未处理来自那里的确认。</translation>
    </message>
    <message>
        <source>An earlier entry %1, from term %2, was removed from the log of %3 at %4.</source>
        <translation>来自任期 %2 的较早条目 %1 已在 %4 从 %3 的日志中移除。</translation>
    </message>
    <message>
        <source>It also helps to run %1.</source>
        <translation>%1同样有效。</translation>
    </message>
    <message>
        <source>a leader can commit</source>
        <translation>有领导者可以提交</translation>
    </message>
    <message>
        <source>Joint consensus needs a majority of both the old and the new voters.</source>
        <translation>联合共识同时需要旧投票成员的多数和新投票成员的多数。</translation>
    </message>
    <message>
        <source>No candidate won an election between terms %1 and %2.</source>
        <translation>在任期 %1 与 %2 之间，没有候选者赢得选举。</translation>
    </message>
    <message>
        <source>%1 timed out at %2, but has not got enough pre-votes to raise its term.</source>
        <translation>%1 在 %2 超时，但预投票不足，没有提升任期。</translation>
    </message>
    <message>
        <source>%1 raised its term while it was cut off, came back, and deposed %3 at %4 with term %2.</source>
        <translation>%1 在失联期间提高了任期，返回后于 %4 以任期 %2 迫使 %3 退位。</translation>
    </message>
    <message>
        <source>The leader %1 can commit whenever enough packets get through.</source>
        <translation>只要有足够的数据包到达，领导者 %1 就能提交。</translation>
    </message>
    <message>
        <source>%1 is still catching up after %2, which ended at %3.</source>
        <translation>%2已于 %3 结束，%1 仍在追赶。</translation>
    </message>
    <message>
        <source>%1 answered from its state at index %2, but entry %3 had already changed that key.</source>
        <translation>%1 按索引 %2 处的状态作答，但条目 %3 已经修改了该键。</translation>
    </message>
    <message>
        <source>A local read does not ask the leader, so it may be stale.</source>
        <translation>本地读不询问领导者，因此可能读到旧值。</translation>
    </message>
    <message>
        <source>%1 won term %2 at %3, although it lacked that entry.</source>
        <translation>%1 在 %3 赢得任期 %2，尽管它没有该条目。</translation>
    </message>
    <message>
        <source>Why did the read at %1 return an old value?</source>
        <translation>为什么 %1 上的读请求返回了旧值？</translation>
    </message>
    <message>
        <source>stop the repeating fault</source>
        <comment>advice</comment>
        <translation>停止重复出现的故障</translation>
    </message>
    <message>
        <source>the fault that repeats from %1 on</source>
        <comment>without …</comment>
        <translation>自 %1 起重复出现的故障</translation>
    </message>
    <message>
        <source>A fault has acted since %1: %2, and the same goes for %3.</source>
        <translation>自 %1 起存在故障：%2，%3 也是如此。</translation>
    </message>
    <message>
        <source>Requests that are still waiting after more than an election timeout: %1.</source>
        <translation>等待已超过一个选举超时的请求数：%1。</translation>
    </message>
    <message>
        <source>The election timeout is always the same, so candidates that start together time out together.</source>
        <translation>选举超时始终相同，因此同时开始的候选者也会同时超时。</translation>
    </message>
    <message>
        <source>%3 was elected for term %4 at %5, but %1 still considers itself the leader, in term %2.</source>
        <translation>%3 在 %5 当选任期 %4 的领导者，但 %1 仍处于任期 %2 并以领导者自居。</translation>
    </message>
    <message>
        <source>Leaders of different terms are no violation: Raft promises only one leader per term.</source>
        <translation>不同任期各有领导者并不违反规则：Raft 只保证每个任期一个领导者。</translation>
    </message>
    <message>
        <source>This run does not record the answer.</source>
        <translation>本次运行没有记录答案。</translation>
    </message>
    <message>
        <source>%1 is not left waiting for entry %2</source>
        <translation>%1 无需久等条目 %2</translation>
    </message>
    <message>
        <source>A safety property has been violated in this run, so the nodes may not behave as Raft promises.</source>
        <translation>本次运行已违反一项安全属性，因此节点的行为可能不符合 Raft 的保证。</translation>
    </message>
    <message>
        <source>%1 lasting past %2</source>
        <comment>faults and a time, after “without”</comment>
        <translation>%1持续到 %2 之后</translation>
    </message>
    <message>
        <source>A request for a vote took %1 one way, and its candidate waits only %2 to %3 for the round trip.</source>
        <translation>一个投票请求单程用了 %1，而其候选者只为往返等待 %2 到 %3。</translation>
    </message>
    <message>
        <source>From %1 to %2, no node could win, with at most %3 running.</source>
        <translation>从 %1 到 %2，最多只有 %3在运行，因此没有节点能够获胜。</translation>
    </message>
    <message>
        <source>%1 stores entry %2, but its last acknowledgment to %3 was lost.</source>
        <translation>%1 已存储条目 %2，但发给 %3 的最后一次确认丢失了。</translation>
    </message>
    <message>
        <source>%1 store entry %2, but their last acknowledgments to %3 were lost.</source>
        <translation>%1 已存储条目 %2，但发给 %3 的最后一次确认丢失了。</translation>
    </message>
    <message>
        <source>An AppendEntries with entry %2 is on its way to %1.</source>
        <translation>带有条目 %2 的 AppendEntries 正在发往 %1 的途中。</translation>
    </message>
    <message>
        <source>The client got its reply at %1.</source>
        <translation>客户端在 %1 收到了回复。</translation>
    </message>
    <message>
        <source>the cluster does not go so long without a leader</source>
        <translation>集群不会这么久没有领导者</translation>
    </message>
    <message>
        <source>%1 lasting past the election at %2</source>
        <comment>faults, after “without”</comment>
        <translation>%1持续到 %2 的选举之后</translation>
    </message>
    <message>
        <source>The votes of term %2 are split between %1, and none of them has a majority.</source>
        <translation>任期 %2 的选票分散在 %1 之间，目前谁都没有获得多数。</translation>
    </message>
    <message>
        <source>Checked in the Lab: the causes are %1. With any one of them removed, %2.</source>
        <translation>已在实验室中验证：这需要%1共同作用。缺少其中任何一个，%2。</translation>
    </message>
    <message>
        <source>%1 has committed an entry that the leader %2 lacks.</source>
        <translation>%1 已提交了领导者 %2 所没有的条目。</translation>
    </message>
    <message>
        <source>%1 have committed entries that the leader %2 lacks.</source>
        <translation>%1 已提交了领导者 %2 所没有的条目。</translation>
    </message>
    <message>
        <source>The latest commits took a median of %1, against %2 before %3.</source>
        <translation>最近的提交耗时中位数为 %1，而 %3 之前为 %2。</translation>
    </message>
</context>
</TS>
