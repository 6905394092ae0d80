<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN">
<context>
    <name>AccessText</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>every key</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>an empty key</source>
        <translation>空键</translation>
    </message>
    <message>
        <source>all keys before %1</source>
        <translation>%1 之前的所有键</translation>
    </message>
    <message>
        <source>%1 alone</source>
        <translation>仅 %1</translation>
    </message>
    <message>
        <source>%1 and below</source>
        <translation>%1 及其下级</translation>
    </message>
    <message>
        <source>%1 and all after it</source>
        <translation>%1 及其后所有键</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>No key is in this range, so it has no effect.</source>
        <translation>此范围内没有键，因此不起作用。</translation>
    </message>
    <message>
        <source>This is the one key named %1. It covers nothing below it.</source>
        <translation>这只是名为 %1 的单个键，不覆盖其下级。</translation>
    </message>
    <message>
        <source>%1 does not end in “%2”, so it also covers %1-old and every other key that begins so.</source>
        <translation>%1 不以“%2”结尾，因此也会覆盖 %1-old 等所有以此开头的键。</translation>
    </message>
    <message>
        <source>read, write</source>
        <translation>读、写</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写</translation>
    </message>
    <message>
        <source>%1 will read and write every key, and administer the cluster with its users.</source>
        <translation>%1 将可以读写所有键，并管理集群及其用户。</translation>
    </message>
    <message>
        <source>%1 will no longer administer the cluster.</source>
        <translation>%1 将不能再管理集群。</translation>
    </message>
    <message>
        <source>%1 gains reading: %2</source>
        <translation>%1 获得读权限：%2</translation>
    </message>
    <message>
        <source>%1 gains writing: %2</source>
        <translation>%1 获得写权限：%2</translation>
    </message>
    <message>
        <source>%1 loses reading: %2</source>
        <translation>%1 失去读权限：%2</translation>
    </message>
    <message>
        <source>%1 loses writing: %2</source>
        <translation>%1 失去写权限：%2</translation>
    </message>
    <message>
        <source>%1 gains and loses no key.</source>
        <translation>%1 可访问的键不变。</translation>
    </message>
    <message>
        <source>%1 up to %2 (excluded)</source>
        <translation>%1 至 %2（不含）</translation>
    </message>
</context>
<context>
    <name>AlertText</name>
    <message>
        <source>%1: %2</source>
        <comment>a finding in a word, what it means</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Endpoint lost</source>
        <translation>端点失联</translation>
    </message>
    <message>
        <source>another member answers</source>
        <translation>另一个成员有应答</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>无 Leader</translation>
    </message>
    <message>
        <source>nobody can sign in</source>
        <translation>无法登录</translation>
    </message>
    <message>
        <source>No quorum</source>
        <translation>无法定人数</translation>
    </message>
    <message>
        <source>writes are refused</source>
        <translation>写入被拒绝</translation>
    </message>
    <message>
        <source>Corrupt</source>
        <translation>已损坏</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>Data differs</source>
        <translation>数据不一致</translation>
    </message>
    <message>
        <source>%1 down</source>
        <comment>a number of members</comment>
        <translation>%1 个宕机</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>未启动</translation>
    </message>
    <message>
        <source>the quorum is at risk</source>
        <translation>法定人数有风险</translation>
    </message>
    <message>
        <source>Two voters</source>
        <translation>两个投票成员</translation>
    </message>
    <message>
        <source>Almost full</source>
        <translation>将满</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>expires soon</source>
        <translation>即将过期</translation>
    </message>
    <message>
        <source>has expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>磁盘缓慢</translation>
    </message>
    <message>
        <source>Slow peers</source>
        <translation>成员间通信缓慢</translation>
    </message>
    <message>
        <source>Calls fail</source>
        <translation>调用失败</translation>
    </message>
    <message>
        <source>Unstable</source>
        <translation>不稳定</translation>
    </message>
    <message>
        <source>the leader keeps changing</source>
        <translation>Leader 频繁更换</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>落后</translation>
    </message>
    <message>
        <source>Same address</source>
        <translation>地址重复</translation>
    </message>
    <message>
        <source>Older version</source>
        <translation>较旧版本</translation>
    </message>
    <message>
        <source>Downgrading</source>
        <translation>降级中</translation>
    </message>
    <message>
        <source>Mixed versions</source>
        <translation>版本不一</translation>
    </message>
    <message>
        <source>Fragmented</source>
        <translation>碎片化</translation>
    </message>
    <message>
        <source>Member error</source>
        <translation>成员错误</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>no member can be reached</source>
        <translation>无法连接任何成员</translation>
    </message>
    <message>
        <source>Full in %1</source>
        <translation>%1 后写满</translation>
    </message>
    <message>
        <source>Full in about %1</source>
        <translation>约 %1 后写满</translation>
    </message>
    <message>
        <source>Faulty release</source>
        <translation>版本有缺陷</translation>
    </message>
    <message>
        <source>it can lose data</source>
        <translation>可能丢失数据</translation>
    </message>
</context>
<context>
    <name>BulkText</name>
    <message>
        <source>%1 skipped (changed since the preview)</source>
        <translation>跳过 %1（预览后被修改）</translation>
    </message>
    <message>
        <source>%1 already deleted by somebody else</source>
        <translation>%1已被他人删除</translation>
    </message>
    <message>
        <source>%1 skipped (new name already exists)</source>
        <translation>跳过 %1（新名称已存在）</translation>
    </message>
    <message>
        <source>%1 rejected by the cluster</source>
        <translation>%1被集群拒绝</translation>
    </message>
    <message>
        <source>%1 unknown (no answer)</source>
        <translation>%1结果未知（无响应）</translation>
    </message>
    <message>
        <source>%1 not done yet</source>
        <translation>%1尚未处理</translation>
    </message>
    <message>
        <source>%1 skipped (created since the preview)</source>
        <translation>跳过 %1（预览后才创建）</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>ends a sentence</comment>
        <translation>%1。</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>%1 keys and directories</source>
        <translation>%1 个键和目录</translation>
    </message>
    <message>
        <source>%1 deleted.</source>
        <translation>已删除 %1。</translation>
    </message>
    <message>
        <source>%1 duplicated.</source>
        <translation>已克隆 %1。</translation>
    </message>
    <message>
        <source>%1 renamed.</source>
        <translation>已重命名 %1。</translation>
    </message>
    <message>
        <source>The answer for %1 was lost, but a check shows that they are done.</source>
        <translation>%1的响应丢失，但经检查已处理完成。</translation>
    </message>
    <message>
        <source>Another bulk operation is running. You can start this one when it has finished.</source>
        <translation>另一个批量操作正在进行，等它结束后才能开始此操作。</translation>
    </message>
    <message>
        <source>An earlier bulk operation did not finish (%1). Starting this one cancels the rest of it.</source>
        <translation>之前的批量操作尚未完成（%1）。开始此操作将取消其剩余部分。</translation>
    </message>
    <message>
        <source>1 directory</source>
        <translation>1 个目录</translation>
    </message>
    <message>
        <source>%1 directories</source>
        <translation>%1 个目录</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>keys and directories</comment>
        <translation>%1和 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 row(s)</source>
        <translation>
            <numerusform>%1 行</numerusform>
        </translation>
    </message>
    <message>
        <source>This session is limited to %1. Other keys are skipped.</source>
        <translation>本会话仅限于 %1，其他键将被跳过。</translation>
    </message>
    <message>
        <source>Applies only to keys starting with “%1”. Keys like “%2” and “%3” are not affected.</source>
        <translation>仅作用于以“%1”开头的键。“%2”和“%3”这样的键不受影响。</translation>
    </message>
    <message>
        <source>This user may not read the key, so its value cannot be checked first. Deleting it cannot be undone.</source>
        <translation>此用户无权读取该键，因此无法先检查其值。删除后无法撤销。</translation>
    </message>
    <message>
        <source>Deleting %1</source>
        <translation>正在删除 %1</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Duplicating %1</source>
        <translation>正在克隆 %1</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>克隆 %1</translation>
    </message>
    <message>
        <source>Renaming %1</source>
        <translation>正在重命名 %1</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>重命名 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Stopped because the cluster&apos;s data was replaced, for example by a backup. Select the remaining keys again. Until then: %1</source>
        <translation>集群数据已被替换（例如从备份恢复），操作已停止。请重新选择剩余的键。停止前的结果：%1</translation>
    </message>
    <message>
        <source>%1. Waiting for the cluster: %2</source>
        <translation>%1。正在等待集群：%2</translation>
    </message>
    <message>
        <source>%1. Stopping…</source>
        <translation>%1。正在停止…</translation>
    </message>
    <message>
        <source>Nothing was written yet: %1 Continue to write the other keys.</source>
        <translation>尚未写入任何内容：%1点击“继续”可写入其他键。</translation>
    </message>
    <message>
        <source>Stopped. Finished steps are not undone. %1</source>
        <translation>已停止。已完成的步骤不会撤销。%1</translation>
    </message>
    <message>
        <source>Not finished. %1 %2</source>
        <translation>未完成。%1 %2</translation>
    </message>
    <message>
        <source>Skipped, changed since the preview:</source>
        <translation>已跳过，预览后被修改：</translation>
    </message>
    <message>
        <source>Already deleted by somebody else:</source>
        <translation>已被他人删除：</translation>
    </message>
    <message>
        <source>Skipped, new name already exists:</source>
        <translation>已跳过，新名称已存在：</translation>
    </message>
    <message>
        <source>Rejected by the cluster:</source>
        <translation>被集群拒绝：</translation>
    </message>
    <message>
        <source>The rest was not written, as you chose. %1</source>
        <translation>已按你的选择，未写入其余部分。%1</translation>
    </message>
</context>
<context>
    <name>ChangeText</name>
    <message>
        <source>slot %1 · %2</source>
        <translation>槽位 %1 · %2</translation>
    </message>
    <message>
        <source>Sent a transaction</source>
        <translation>发送了事务</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2 中的 %1</translation>
    </message>
    <message>
        <source>Revoked the lease of %1</source>
        <translation>吊销了 %1 的租约</translation>
    </message>
    <message>
        <source>Ran a transaction on %1</source>
        <translation>对 %1 执行了事务</translation>
    </message>
    <message>
        <source>Renamed %1 → %2</source>
        <translation>重命名了 %1 → %2</translation>
    </message>
    <message>
        <source>Created %1</source>
        <translation>创建了 %1</translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation>删除了 %1</translation>
    </message>
    <message>
        <source>Applied staged changes to %1</source>
        <translation>对 %1 应用了暂存的变更</translation>
    </message>
    <message>
        <source>Changed %1</source>
        <translation>修改了 %1</translation>
    </message>
    <message>
        <source>Changed the TTL of %1</source>
        <translation>修改了 %1 的 TTL</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>保存了 %1</translation>
    </message>
    <message>
        <source>no answer came</source>
        <translation>未收到响应</translation>
    </message>
    <message>
        <source>%1 cannot be undone</source>
        <translation>%1无法撤销</translation>
    </message>
    <message>
        <source>%1 created</source>
        <translation>创建 %1</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>修改 %1</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>%1 renamed</source>
        <translation>重命名 %1</translation>
    </message>
    <message>
        <source>renamed</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>renamed, edited</source>
        <translation>重命名并编辑</translation>
    </message>
    <message>
        <source>new, %1</source>
        <translation>新建，%1</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>删除</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n 行</numerusform>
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
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>TTL removed</source>
        <translation>移除 TTL</translation>
    </message>
    <message>
        <source>value and lease stay</source>
        <translation>值和租约不变</translation>
    </message>
    <message>
        <source>the value stays</source>
        <translation>值不变</translation>
    </message>
    <message>
        <source>This key no longer exists.</source>
        <translation>此键已不存在。</translation>
    </message>
    <message>
        <source>This key exists now. It was written at %1.</source>
        <translation>此键现已存在，写入于%1。</translation>
    </message>
    <message>
        <source>This key got another lease at %1.</source>
        <translation>此键在%1 换了租约。</translation>
    </message>
    <message>
        <source>This key has changed meanwhile, at %1.</source>
        <translation>此键已在%1 被修改。</translation>
    </message>
    <message>
        <source>A lease has ended.</source>
        <translation>有租约已结束。</translation>
    </message>
    <message>
        <source>%1 has changed meanwhile.</source>
        <translation>%1 在此期间已被修改。</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln other key(s) have changed meanwhile.</source>
        <translation>
            <numerusform>%1 及另外 %Ln 个键在此期间已被修改。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was written, and everything stays staged.</source>
        <translation>未写入任何内容，所有变更仍在暂存中。</translation>
    </message>
    <message>
        <source>%1 of %2 changes were written. The rest stays staged.</source>
        <translation>已写入 %1 项变更，共 %2 项。其余仍在暂存中。</translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s). An answer was lost, so the keys were read to find that out.</source>
        <translation>
            <numerusform>已应用 %Ln 项变更。有响应丢失，此结果是读取键后确认的。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln change(s) at %1.</source>
        <translation>
            <numerusform>已在%1 应用 %Ln 项变更。</numerusform>
        </translation>
    </message>
    <message>
        <source>The transaction is too large for this server. %1</source>
        <translation>事务超出此服务器的大小上限。%1</translation>
    </message>
    <message>
        <source>Stopped. %1</source>
        <translation>已停止。%1</translation>
    </message>
    <message>
        <source>interrupted; reading what was written</source>
        <translation>已中断；正在读取已写入的内容</translation>
    </message>
    <message>
        <source>the number of keys is not certain</source>
        <translation>键的数量不确定</translation>
    </message>
    <message>
        <source>lease not known</source>
        <translation>租约未知</translation>
    </message>
    <message numerus="yes">
        <source>%Ln older change(s) forgotten to make room</source>
        <translation>
            <numerusform>为腾出空间已丢弃 %Ln 条较早的修改</numerusform>
        </translation>
    </message>
    <message>
        <source>edited, %1</source>
        <translation>已编辑，%1</translation>
    </message>
    <message>
        <source>Undid the deletion of %1</source>
        <translation>已撤销删除：%1</translation>
    </message>
    <message>
        <source>Undid the creation of %1</source>
        <translation>已撤销创建：%1</translation>
    </message>
    <message>
        <source>Undid the renaming of %1</source>
        <translation>已撤销重命名：%1</translation>
    </message>
    <message>
        <source>Undid the change to %1</source>
        <translation>已撤销修改：%1</translation>
    </message>
    <message>
        <source>Broke a lock by deleting %1</source>
        <translation>已删除 %1 以强制释放锁</translation>
    </message>
    <message>
        <source>undone at %1</source>
        <translation>已在%1 撤销</translation>
    </message>
    <message>
        <source>undone</source>
        <translation>已撤销</translation>
    </message>
    <message>
        <source>partly undone</source>
        <translation>已部分撤销</translation>
    </message>
    <message>
        <source>A key with the new name was written at %1. Renaming never overwrites a key.</source>
        <translation>使用新名称的键已在%1 写入。重命名从不覆盖键。</translation>
    </message>
    <message>
        <source>Others keep writing these keys. Try again.</source>
        <translation>其他人正在不断写入这些键。请重试。</translation>
    </message>
    <message>
        <source>Not written, as you chose. Everything stays staged.</source>
        <translation>已按你的选择，未写入。所有变更仍保持暂存。</translation>
    </message>
    <message numerus="yes">
        <source>No answer came, so the outcome of %Ln change(s) is not known. It is checked as soon as the cluster answers. Applying again is safe.</source>
        <translation>
            <numerusform>未收到应答，因此 %Ln 项变更的结果未知。集群恢复应答后将立即核实。再次应用是安全的。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln Secret(s) not on disk</source>
        <translation>
            <numerusform>%Ln 个 Secret 未存盘</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ClockWords</name>
    <message>
        <source>between %1 and %2</source>
        <translation>%1 至 %2 之间</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>ColumnWords</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>已修改</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Writer</source>
        <translation>写入者</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>Opens the saved connection with this name.</source>
        <translation>打开此名称的已保存连接。</translation>
    </message>
    <message>
        <source>Only shows keys starting with this prefix. Write other bytes as \xNN. Can be repeated.</source>
        <translation>只显示带此前缀的键。其他字节写作 \xNN。可重复指定。</translation>
    </message>
    <message>
        <source>Selects this key. Write other bytes as \xNN.</source>
        <translation>选中此键。其他字节写作 \xNN。</translation>
    </message>
    <message>
        <source>Transport: auto, grpc or gateway.</source>
        <translation>传输方式：auto、grpc 或 gateway。</translation>
    </message>
    <message>
        <source>API: v3, v2 or auto.</source>
        <translation>API：v3、v2 或 auto。</translation>
    </message>
    <message>
        <source>Path of the cluster behind a proxy, for example /etcd. Not used for gRPC.</source>
        <translation>集群在代理后的路径，如 /etcd。不用于 gRPC。</translation>
    </message>
    <message>
        <source>Replaces /v2 in the paths of the v2 API.</source>
        <translation>替换 v2 API 路径中的 /v2。</translation>
    </message>
    <message>
        <source>Starts a local etcd with sample data. Closing the window deletes it.</source>
        <translation>启动带示例数据的本地 etcd，关闭窗口即删除。</translation>
    </message>
    <message>
        <source>Opens this snapshot, or the db file of a stopped member, without a server.</source>
        <translation>打开此快照或已停止成员的 db 文件，无需服务器。</translation>
    </message>
    <message>
        <source>Theme: system, light or dark.</source>
        <translation>主题：system、light 或 dark。</translation>
    </message>
    <message>
        <source>Saves a screenshot to this file once everything is loaded, then quits.</source>
        <translation>全部加载后将截图保存到此文件，然后退出。</translation>
    </message>
    <message>
        <source>Window size, for example 1280x800.</source>
        <translation>窗口大小，如 1280x800。</translation>
    </message>
    <message>
        <source>Saves timings and event loop gaps to this file (one JSON object per line), then quits.</source>
        <translation>将耗时和事件循环停顿保存到此文件（每行一个 JSON 对象），然后退出。</translation>
    </message>
    <message>
        <source>How long to keep measuring once the keys are live.</source>
        <translation>键进入实时状态后继续测量的时长。</translation>
    </message>
    <message>
        <source>With --measure: types this into the search field.</source>
        <translation>配合 --measure：在搜索框中输入此内容。</translation>
    </message>
    <message>
        <source>With --measure: keeps key names in this folder, and measures closing too.</source>
        <translation>配合 --measure：将键名保存在此文件夹，并测量关闭过程。</translation>
    </message>
    <message>
        <source>With --measure: scrolls and selects in this folder while it writes and deletes test keys there.</source>
        <translation>配合 --measure：在此文件夹中写入和删除测试键，同时滚动和选择。</translation>
    </message>
    <message>
        <source>Opens the folder with this prefix. Can be repeated.</source>
        <translation>打开此前缀的文件夹。可重复指定。</translation>
    </message>
    <message>
        <source>Which keys to load: everything, or on-demand (folders when opened, for slow networks and very large clusters).</source>
        <translation>加载哪些键：everything 或 on-demand（打开文件夹时才加载，适合慢速网络和超大集群）。</translation>
    </message>
    <message>
        <source>Shows this help.</source>
        <translation>显示此帮助。</translation>
    </message>
    <message>
        <source>Shows the version.</source>
        <translation>显示版本。</translation>
    </message>
    <message>
        <source>--%1 %2: %3</source>
        <comment>an option, its value, what is wrong</comment>
        <translation>--%1 %2：%3</translation>
    </message>
    <message>
        <source>must start with a slash and not end with one</source>
        <translation>必须以斜杠开头，且不能以斜杠结尾</translation>
    </message>
    <message>
        <source>must be auto, v3 or v2</source>
        <translation>必须是 auto、v3 或 v2</translation>
    </message>
    <message>
        <source>--version-prefix only works with the v2 API.</source>
        <translation>--version-prefix 仅适用于 v2 API。</translation>
    </message>
    <message>
        <source>--endpoint: %1</source>
        <comment>what is wrong</comment>
        <translation>--endpoint：%1</translation>
    </message>
    <message>
        <source>--playground cannot be used together with --endpoint.</source>
        <translation>--playground 不能与 --endpoint 同时使用。</translation>
    </message>
    <message>
        <source>--profile needs the name of a connection.</source>
        <translation>--profile 需要连接名称。</translation>
    </message>
    <message>
        <source>--profile cannot be used together with --endpoint or --playground.</source>
        <translation>--profile 不能与 --endpoint 或 --playground 同时使用。</translation>
    </message>
    <message>
        <source>must be auto, grpc or gateway</source>
        <translation>必须是 auto、grpc 或 gateway</translation>
    </message>
    <message>
        <source>must be everything or on-demand</source>
        <translation>必须是 everything 或 on-demand</translation>
    </message>
    <message>
        <source>--snapshot needs the name of a file.</source>
        <translation>--snapshot 需要文件名。</translation>
    </message>
    <message>
        <source>--snapshot cannot be used together with --%1.</source>
        <translation>--snapshot 不能与 --%1 同时使用。</translation>
    </message>
    <message>
        <source>--snapshot opens one file, and takes no other argument.</source>
        <translation>--snapshot 只打开一个文件，不接受其他参数。</translation>
    </message>
    <message>
        <source>must be system, light or dark</source>
        <translation>必须是 system、light 或 dark</translation>
    </message>
    <message>
        <source>must be a size like 1280x800</source>
        <translation>必须是 1280x800 这样的尺寸</translation>
    </message>
    <message>
        <source>--screenshot needs the name of a file.</source>
        <translation>--screenshot 需要文件名。</translation>
    </message>
    <message>
        <source>--measure needs the name of a file.</source>
        <translation>--measure 需要文件名。</translation>
    </message>
    <message>
        <source>--screenshot cannot be used together with --measure.</source>
        <translation>--screenshot 不能与 --measure 同时使用。</translation>
    </message>
    <message>
        <source>--%1 needs --endpoint or --playground.</source>
        <translation>--%1 需要 --endpoint 或 --playground。</translation>
    </message>
    <message>
        <source>must be a number from 0 to 86400</source>
        <translation>必须是 0 到 86400 的数字</translation>
    </message>
    <message>
        <source>--%1 needs --measure.</source>
        <translation>--%1 需要 --measure。</translation>
    </message>
    <message>
        <source>Only one link can be opened.</source>
        <translation>只能打开一个链接。</translation>
    </message>
    <message>
        <source>A link cannot be used together with --endpoint, --playground, --screenshot or --measure.</source>
        <translation>链接不能与 --endpoint、--playground、--screenshot 或 --measure 同时使用。</translation>
    </message>
    <message>
        <source>Desktop browser for etcd.</source>
        <translation>etcd 桌面浏览器。</translation>
    </message>
    <message>
        <source>etcd://host:port/key, or etcds:// for TLS. Asks first, then opens it read-only.</source>
        <translation>etcd://host:port/key，TLS 用 etcds://。先询问，再以只读方式打开。</translation>
    </message>
    <message>
        <source>%1: %2
Try &apos;%1 --help&apos;.
</source>
        <comment>program, what is wrong</comment>
        <translation>%1：%2
请参阅“%1 --help”。
</translation>
    </message>
    <message>
        <source>Neither a link nor a file that exists: %1</source>
        <translation>既不是链接，也不是存在的文件：%1</translation>
    </message>
    <message>
        <source>A file cannot be used together with --%1.</source>
        <translation>文件不能与 --%1 同时使用。</translation>
    </message>
    <message>
        <source>Opens this cluster: host, host:port or URL, also unix:///path and unixs:///path. Repeat it or use commas for several members.</source>
        <translation>打开此集群：主机、主机:端口或 URL，也可以是 unix:///路径 和 unixs:///路径。多个成员可重复此选项或用逗号分隔。</translation>
    </message>
    <message>
        <source>To open a cluster by its address, put --endpoint before the address.</source>
        <translation>要按地址打开集群，请在地址前加上 --endpoint。</translation>
    </message>
    <message>
        <source>Workspace to show: keys, watch, leases, locks, changes, cluster, usage, access, transfer or log.</source>
        <translation>要显示的工作区：keys、watch、leases、locks、changes、cluster、usage、access、transfer 或 log。</translation>
    </message>
    <message>
        <source>Only one file can be opened, or several logs that exist.</source>
        <translation>只能打开一个文件，或多份已存在的日志。</translation>
    </message>
    <message>
        <source>A snapshot, a data directory, a file or folder of keys, a recording, a file of connections, or logs of etcd.</source>
        <translation>快照、数据目录、包含键的文件或文件夹、录制文件、连接文件或 etcd 日志。</translation>
    </message>
</context>
<context>
    <name>ConnectionTest</name>
    <message>
        <source>This host name was not found.</source>
        <translation>找不到此主机名。</translation>
    </message>
    <message>
        <source>Nothing is listening on this port.</source>
        <translation>此端口上没有服务在监听。</translation>
    </message>
    <message>
        <source>This address cannot be reached.</source>
        <translation>无法访问此地址。</translation>
    </message>
    <message>
        <source>The server did not answer in time.</source>
        <translation>服务器未及时响应。</translation>
    </message>
    <message>
        <source>The server closed the connection without an answer.</source>
        <translation>服务器未响应就关闭了连接。</translation>
    </message>
    <message>
        <source>The proxy could not be used.</source>
        <translation>无法使用代理。</translation>
    </message>
    <message>
        <source>This is the peer port of an etcd member.</source>
        <translation>这是 etcd 成员的对等端口。</translation>
    </message>
    <message>
        <source>This is etcd, but not its client port.</source>
        <translation>这是 etcd，但不是其客户端端口。</translation>
    </message>
    <message>
        <source>This server is not etcd.</source>
        <translation>此服务器不是 etcd。</translation>
    </message>
    <message>
        <source>This server does not use HTTP.</source>
        <translation>此服务器不使用 HTTP。</translation>
    </message>
    <message>
        <source>Only HTTP/1.1 gets through, and gRPC needs HTTP/2.</source>
        <translation>只有 HTTP/1.1 能通过，而 gRPC 需要 HTTP/2。</translation>
    </message>
    <message>
        <source>There is no JSON gateway.</source>
        <translation>没有 JSON 网关。</translation>
    </message>
    <message>
        <source>This etcd does not offer the v2 API.</source>
        <translation>此 etcd 不提供 v2 API。</translation>
    </message>
    <message>
        <source>The cluster rejects this user. Either the password is wrong, or the user may not read these keys.</source>
        <translation>集群拒绝了此用户。可能是密码错误，也可能是该用户无权读取这些键。</translation>
    </message>
    <message>
        <source>The server does not report its version.</source>
        <translation>服务器未报告其版本。</translation>
    </message>
    <message>
        <source>This port only accepts gRPC.</source>
        <translation>此端口只接受 gRPC。</translation>
    </message>
    <message>
        <source>Keys can be read, but live changes do not arrive.</source>
        <translation>可以读取键，但收不到实时变更。</translation>
    </message>
    <message>
        <source>The user name or password is wrong.</source>
        <translation>用户名或密码错误。</translation>
    </message>
    <message>
        <source>This cluster does not use authentication. The user is ignored.</source>
        <translation>此集群未启用认证，用户已被忽略。</translation>
    </message>
    <message>
        <source>The cluster requires a user.</source>
        <translation>集群要求提供用户。</translation>
    </message>
    <message>
        <source>Signing in by certificate only works over gRPC.</source>
        <translation>证书登录仅适用于 gRPC。</translation>
    </message>
    <message>
        <source>This user may not read these keys.</source>
        <translation>此用户无权读取这些键。</translation>
    </message>
    <message>
        <source>The cluster has no leader: too few members are running.</source>
        <translation>集群没有 Leader：运行中的成员太少。</translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation>此成员是 Learner，提升之前不提供键的读写。</translation>
    </message>
    <message>
        <source>The cluster is not ready.</source>
        <translation>集群尚未就绪。</translation>
    </message>
    <message>
        <source>A TLS file cannot be used.</source>
        <translation>有 TLS 文件无法使用。</translation>
    </message>
    <message>
        <source>This port uses plain HTTP, not TLS.</source>
        <translation>此端口使用明文 HTTP，而非 TLS。</translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation>TLS 连接失败。</translation>
    </message>
    <message>
        <source>This port uses TLS, not plain HTTP.</source>
        <translation>此端口使用 TLS，而非明文 HTTP。</translation>
    </message>
    <message>
        <source>Check the spelling, and check that your network or VPN is connected.</source>
        <translation>请检查拼写，并确认网络或 VPN 已连接。</translation>
    </message>
    <message>
        <source>Check the port, and check that the member is running.</source>
        <translation>请检查端口，并确认成员正在运行。</translation>
    </message>
    <message>
        <source>Check the network or VPN.</source>
        <translation>请检查网络或 VPN。</translation>
    </message>
    <message>
        <source>Check the address, the network and any firewall, or allow more time.</source>
        <translation>请检查地址、网络和防火墙，或延长超时时间。</translation>
    </message>
    <message>
        <source>Try https://, or check the server&apos;s log.</source>
        <translation>请尝试 https://，或查看服务器日志。</translation>
    </message>
    <message>
        <source>Check the proxy, or turn it off for this connection.</source>
        <translation>请检查代理，或为此连接关闭代理。</translation>
    </message>
    <message>
        <source>Use the client port, usually 2379.</source>
        <translation>请使用客户端端口，通常是 2379。</translation>
    </message>
    <message>
        <source>Check the address and port.</source>
        <translation>请检查地址和端口。</translation>
    </message>
    <message>
        <source>Allow HTTP/2, or choose the JSON gateway as the transport.</source>
        <translation>请允许 HTTP/2，或将传输方式设为 JSON 网关。</translation>
    </message>
    <message>
        <source>Choose gRPC as the transport.</source>
        <translation>请将传输方式设为 gRPC。</translation>
    </message>
    <message>
        <source>Choose the v3 API. On etcd 3.4 and 3.5 you can also start the members with --enable-v2.</source>
        <translation>请选择 v3 API。在 etcd 3.4 和 3.5 上，也可以用 --enable-v2 启动成员。</translation>
    </message>
    <message>
        <source>Enter the user and password again, or enter the prefixes this user may read.</source>
        <translation>请重新输入用户和密码，或输入此用户有权读取的前缀。</translation>
    </message>
    <message>
        <source>For the v2 API, the JSON gateway and the version, also add the address in --listen-client-http-urls as an endpoint.</source>
        <translation>要使用 v2 API、JSON 网关并获取版本，请把 --listen-client-http-urls 中的地址也添加为端点。</translation>
    </message>
    <message>
        <source>A proxy is buffering. For nginx, set “proxy_buffering off;”. Until then, keys are reloaded every few seconds.</source>
        <translation>有代理在缓冲响应。nginx 请设置“proxy_buffering off;”。在此之前，每隔几秒会重新加载键。</translation>
    </message>
    <message>
        <source>Enter both again. etcd does not say which one is wrong.</source>
        <translation>请重新输入两者。etcd 不会告知是哪一个错了。</translation>
    </message>
    <message>
        <source>Remove the user, or turn on authentication in the cluster.</source>
        <translation>请移除用户，或在集群中开启认证。</translation>
    </message>
    <message>
        <source>Enter a user and password, or use a client certificate whose common name is a user.</source>
        <translation>请输入用户和密码，或使用通用名称为用户名的客户端证书。</translation>
    </message>
    <message>
        <source>Choose gRPC as the transport, or enter a user and password.</source>
        <translation>请将传输方式设为 gRPC，或输入用户和密码。</translation>
    </message>
    <message>
        <source>Enter the prefixes this user may read, or ask for a role.</source>
        <translation>请输入此用户有权读取的前缀，或申请角色。</translation>
    </message>
    <message>
        <source>Check the members. A majority must be running and connected to each other.</source>
        <translation>请检查成员。必须有过半成员在运行且彼此连通。</translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member.</source>
        <translation>请添加其他成员的地址，或提升此成员。</translation>
    </message>
    <message>
        <source>Try again in a moment.</source>
        <translation>请稍后重试。</translation>
    </message>
    <message>
        <source>Use http:// instead of https://, or ask why the cluster is not encrypted.</source>
        <translation>请用 http:// 代替 https://，或问清楚集群为何未加密。</translation>
    </message>
    <message>
        <source>Use https:// instead of http://.</source>
        <translation>请用 https:// 代替 http://。</translation>
    </message>
    <message>
        <source>Edit the connection and choose another file under TLS.</source>
        <translation>请编辑连接，在 TLS 中选择其他文件。</translation>
    </message>
    <message>
        <source>Tunnel</source>
        <translation>隧道</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称解析</translation>
    </message>
    <message>
        <source>TCP connection</source>
        <translation>TCP 连接</translation>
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
        <translation>版本</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>认证</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Live changes</source>
        <translation>实时变更</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>running</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>passed, with a warning</source>
        <translation>通过，但有警告</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2 API</translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation>%1 和 v2 API</translation>
    </message>
    <message>
        <source>etcd %1</source>
        <translation>etcd %1</translation>
    </message>
    <message>
        <source>The socket cannot be opened.</source>
        <translation>无法打开该套接字。</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong or has expired.</source>
        <translation>集群拒绝了该令牌。令牌有误或已过期。</translation>
    </message>
    <message>
        <source>Check the path and your permissions, and check that the member is running.</source>
        <translation>请检查路径和权限，并确认该成员正在运行。</translation>
    </message>
    <message>
        <source>Get a new token, and enter it in the connection.</source>
        <translation>请获取新令牌，并在连接中填写。</translation>
    </message>
</context>
<context>
    <name>CopiedManifests</name>
    <message>
        <source>%1 is not a Kubernetes object.</source>
        <translation>%1 不是 Kubernetes 对象。</translation>
    </message>
    <message>
        <source>%1 cannot be decoded: %2.</source>
        <translation>无法解码 %1：%2。</translation>
    </message>
    <message>
        <source>The kind of %1 is not known, so its fields have no names.</source>
        <translation>%1 的类型未知，因此其字段没有名称。</translation>
    </message>
    <message>
        <source>Nothing was copied: the text has more than 32 MiB</source>
        <translation>未复制：文本超过 32 MiB</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>未复制任何内容。%1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s) copied, with the values of Secrets.</source>
        <translation>
            <numerusform>已复制 %Ln 个清单，包含 Secret 的值。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s) copied.</source>
        <translation>
            <numerusform>已复制 %Ln 个清单。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) skipped: %1</source>
        <translation>
            <numerusform>已跳过 %Ln 个键：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>Not kept as stored: %1.</source>
        <translation>未能按原样保留：%1。</translation>
    </message>
    <message>
        <source>Use kubectl apply --server-side.</source>
        <translation>请使用 kubectl apply --server-side。</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>已省略：%1。</translation>
    </message>
</context>
<context>
    <name>CredentialText</name>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <comment>after “in” or before “ago”</comment>
        <translation>
            <numerusform>%Ln 天</numerusform>
        </translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>%1 前过期</translation>
    </message>
    <message>
        <source>begins in %1</source>
        <translation>%1 后生效</translation>
    </message>
    <message>
        <source>expires in %1</source>
        <translation>%1 后过期</translation>
    </message>
    <message>
        <source>Validity</source>
        <translation>有效性</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>生效时间</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>到期时间</translation>
    </message>
    <message>
        <source>of an unknown type</source>
        <translation>未知类型</translation>
    </message>
    <message>
        <source>%1, %2 bits</source>
        <translation>%1，%2 位</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>主体</translation>
    </message>
    <message>
        <source>Issuer</source>
        <translation>颁发者</translation>
    </message>
    <message>
        <source>Alt. names</source>
        <translation>备用名称</translation>
    </message>
    <message>
        <source>Used for</source>
        <translation>用途</translation>
    </message>
    <message>
        <source>signing certificates (CA)</source>
        <translation>签发证书（CA）</translation>
    </message>
    <message>
        <source>TLS servers</source>
        <translation>TLS 服务器</translation>
    </message>
    <message>
        <source>TLS clients</source>
        <translation>TLS 客户端</translation>
    </message>
    <message>
        <source>Public key</source>
        <translation>公钥</translation>
    </message>
    <message>
        <source>Serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>私钥</translation>
    </message>
    <message>
        <source>Other content</source>
        <translation>其他内容</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>not shown in this view</source>
        <translation>此视图中不显示</translation>
    </message>
    <message>
        <source>Certificate %1 of %2</source>
        <translation>第 %1 个证书，共 %2 个</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>damaged or incomplete</source>
        <translation>已损坏或不完整</translation>
    </message>
    <message>
        <source>Certificate %1 cannot be read.</source>
        <translation>无法读取第 %1 个证书。</translation>
    </message>
    <message>
        <source>The certificate cannot be read.</source>
        <translation>无法读取证书。</translation>
    </message>
    <message>
        <source>Certificate %1 has expired.</source>
        <translation>第 %1 个证书已过期。</translation>
    </message>
    <message>
        <source>The certificate has expired.</source>
        <translation>证书已过期。</translation>
    </message>
    <message>
        <source>Certificate %1 is not valid yet.</source>
        <translation>第 %1 个证书尚未生效。</translation>
    </message>
    <message>
        <source>The certificate is not valid yet.</source>
        <translation>证书尚未生效。</translation>
    </message>
    <message>
        <source>Issued</source>
        <translation>签发时间</translation>
    </message>
    <message>
        <source>Header</source>
        <translation>头部</translation>
    </message>
    <message>
        <source>Claims</source>
        <translation>声明</translation>
    </message>
    <message>
        <source>The signature is not checked. Anybody could have written these claims.</source>
        <translation>签名未经验证。这些声明可能由任何人写入。</translation>
    </message>
    <message>
        <source>This token has no signature. Anybody could have written these claims.</source>
        <translation>此令牌没有签名。这些声明可能由任何人写入。</translation>
    </message>
    <message>
        <source>The token has expired.</source>
        <translation>令牌已过期。</translation>
    </message>
    <message>
        <source>The token is not valid yet.</source>
        <translation>令牌尚未生效。</translation>
    </message>
</context>
<context>
    <name>CulpritText</name>
    <message>
        <source>Current values fill %1.</source>
        <translation>当前值占用了%1。</translation>
    </message>
    <message>
        <source>Current values in %2 fill %1.</source>
        <translation>%2 中的当前值占用了%1。</translation>
    </message>
    <message>
        <source>The value of %2 fills %1.</source>
        <translation>%2 的值占用了%1。</translation>
    </message>
    <message>
        <source>The %3 %2 fills %1.</source>
        <translation>%3 %2 占用了%1。</translation>
    </message>
    <message>
        <source>Old revisions fill %1.</source>
        <translation>旧修订版本占用了%1。</translation>
    </message>
    <message>
        <source>Old revisions in %2 fill %1.</source>
        <translation>%2 中的旧修订版本占用了%1。</translation>
    </message>
    <message>
        <source>Old revisions of %2 fill %1.</source>
        <translation>%2 的旧修订版本占用了%1。</translation>
    </message>
    <message>
        <source>Old revisions of the %3 %2 fill %1.</source>
        <translation>%3 %2 的旧修订版本占用了%1。</translation>
    </message>
    <message>
        <source>Deleted keys fill %1.</source>
        <translation>已删除的键占用了%1。</translation>
    </message>
    <message>
        <source>Deleted keys in %2 fill %1.</source>
        <translation>%2 中已删除的键占用了%1。</translation>
    </message>
    <message>
        <source>The deleted key %2 fills %1.</source>
        <translation>已删除的键 %2 占用了%1。</translation>
    </message>
    <message>
        <source>The deleted %3 %2 fills %1.</source>
        <translation>已删除的 %3 %2 占用了%1。</translation>
    </message>
    <message>
        <source>Many small keys fill %1.</source>
        <translation>大量小键占用了%1。</translation>
    </message>
    <message>
        <source>Many small keys in %2 fill %1.</source>
        <translation>%2 中的大量小键占用了%1。</translation>
    </message>
    <message>
        <source>The overhead of %2 fills %1.</source>
        <translation>%2 的开销占用了%1。</translation>
    </message>
    <message>
        <source>Free pages take %1.</source>
        <translation>空闲页占用了%1。</translation>
    </message>
    <message>
        <source>about %1 of what was counted</source>
        <translation>已统计内容的约 %1</translation>
    </message>
    <message>
        <source>%1 of the database</source>
        <translation>数据库的 %1</translation>
    </message>
    <message>
        <source>about %1 of the database</source>
        <translation>数据库的约 %1</translation>
    </message>
    <message>
        <source>Nothing stands out.</source>
        <translation>没有突出的占用项。</translation>
    </message>
    <message>
        <source>Nothing stands out. The database uses %1 of its quota.</source>
        <translation>没有突出的占用项。数据库使用了配额的 %1。</translation>
    </message>
    <message>
        <source>What is not counted here takes %1.</source>
        <translation>此处未统计的部分占%1。</translation>
    </message>
    <message>
        <source>The estimate cannot explain %1. That may be deleted keys, or room that a compaction has just freed.</source>
        <translation>估算无法解释%1。这可能是已删除的键，或压缩刚刚释放的空间。</translation>
    </message>
    <message>
        <source>%1 (with overhead)</source>
        <translation>%1（含开销）</translation>
    </message>
</context>
<context>
    <name>DecodingText</name>
    <message>
        <source>unexpected end</source>
        <translation>意外结束</translation>
    </message>
    <message>
        <source>value expected</source>
        <translation>此处应为值</translation>
    </message>
    <message>
        <source>name in quotation marks expected</source>
        <translation>此处应为带引号的名称</translation>
    </message>
    <message>
        <source>colon expected</source>
        <translation>此处应为冒号</translation>
    </message>
    <message>
        <source>comma or closing bracket expected</source>
        <translation>此处应为逗号或右括号</translation>
    </message>
    <message>
        <source>extra text after the end</source>
        <translation>结尾之后有多余的文本</translation>
    </message>
    <message>
        <source>control character in a string</source>
        <translation>字符串中有控制字符</translation>
    </message>
    <message>
        <source>invalid escape</source>
        <translation>转义无效</translation>
    </message>
    <message>
        <source>not UTF-8</source>
        <translation>不是 UTF-8</translation>
    </message>
    <message>
        <source>invalid number</source>
        <translation>数字无效</translation>
    </message>
    <message>
        <source>nested too deeply to format</source>
        <translation>嵌套过深，无法格式化</translation>
    </message>
    <message>
        <source>repeats its own parts too often</source>
        <translation>自身内容重复引用过多</translation>
    </message>
    <message>
        <source>unknown type</source>
        <translation>类型未知</translation>
    </message>
    <message>
        <source>invalid length or offset</source>
        <translation>长度或偏移无效</translation>
    </message>
    <message>
        <source>malformed</source>
        <translation>格式错误</translation>
    </message>
    <message>
        <source>%1 cannot store %2 here</source>
        <translation>%1 无法在此处存储 %2</translation>
    </message>
    <message>
        <source>only single numbers and texts can be changed safely in this %1 value</source>
        <translation>在此 %1 值中，只能安全地修改单个数字和文本</translation>
    </message>
    <message>
        <source>this list, object or text stands in two or more places of the %1 value</source>
        <translation>此列表、对象或文本在该 %1 值中出现于多处</translation>
    </message>
    <message>
        <source>“%1” is not a number</source>
        <translation>“%1”不是数字</translation>
    </message>
    <message>
        <source>%1 is read-only here</source>
        <translation>%1 在这里是只读的</translation>
    </message>
    <message>
        <source>line %1, column %2</source>
        <translation>第 %1 行，第 %2 列</translation>
    </message>
    <message>
        <source>byte %1</source>
        <translation>字节 %1</translation>
    </message>
    <message>
        <source>The schema cannot be used: %1</source>
        <translation>无法使用该 Schema：%1</translation>
    </message>
    <message>
        <source>This %1 value is not decoded, because it repeats its own parts too often.</source>
        <translation>此 %1 值自身内容重复引用过多，未解码。</translation>
    </message>
    <message>
        <source>This %1 value is %2. Decoding stopped at %3.</source>
        <translation>此 %1 值%2。解码停止于%3。</translation>
    </message>
    <message>
        <source>Not valid %1 (%2: %3).</source>
        <translation>不是有效的 %1（%2：%3）。</translation>
    </message>
    <message>
        <source>No longer valid %1: %2 (%3)</source>
        <translation>已不是有效的 %1：%2（%3）</translation>
    </message>
    <message>
        <source>Cannot be saved: %1 (%2)</source>
        <translation>无法保存：%1（%2）</translation>
    </message>
    <message>
        <source>Cannot be saved: %1</source>
        <translation>无法保存：%1</translation>
    </message>
    <message>
        <source>“%1” is not a whole number</source>
        <translation>“%1”不是整数</translation>
    </message>
    <message>
        <source>“%1” is neither true nor false</source>
        <translation>“%1”既不是 true 也不是 false</translation>
    </message>
    <message>
        <source>%1 does not fit the narrow float that is stored here; type fewer digits, or float64(%1) to change its type</source>
        <translation>%1 超出了此处所存浮点类型的精度或范围；请减少位数，或输入 float64(%1) 以更改类型</translation>
    </message>
    <message>
        <source>Not inserted at %1: %2 does not have the character %3.</source>
        <translation>未在%1处插入：%2 中没有字符 %3。</translation>
    </message>
    <message>
        <source>too large to format (the limit is %1)</source>
        <translation>太大，无法格式化（上限为 %1）</translation>
    </message>
    <message>
        <source>too large to format (the limits are %1 and %2 items)</source>
        <translation>太大，无法格式化（上限为 %1 和 %2 个元素）</translation>
    </message>
    <message>
        <source>This Kubernetes object ends with a line feed, such as etcdctl prints after a value. An API server cannot read it.</source>
        <translation>此 Kubernetes 对象以换行符结尾，etcdctl 在值之后会输出这样的换行符。API 服务器无法读取它。</translation>
    </message>
    <message>
        <source>“%1” is not a quantity; write a number such as 2, 0.5, 500m, 128Mi or 1G</source>
        <translation>“%1”不是有效的数量；请写成 2、0.5、500m、128Mi 或 1G 这样的数</translation>
    </message>
    <message>
        <source>“%1” is not a quantity; write %2 or %3</source>
        <translation>“%1”不是有效的数量；请写成 %2 或 %3</translation>
    </message>
    <message>
        <source>apiVersion or kind is missing</source>
        <translation>缺少 apiVersion 或 kind</translation>
    </message>
    <message>
        <source>“%1” is not a time; write it like 2026-01-31T12:00:00Z</source>
        <translation>“%1”不是时间；请写成 2026-01-31T12:00:00Z 的形式</translation>
    </message>
    <message>
        <source>the field is stored with another type than it has</source>
        <translation>该字段的存储类型与其应有的类型不符</translation>
    </message>
    <message>
        <source>the field %1 is known only by its number; change it in the format “Kubernetes Fields”</source>
        <translation>字段 %1 只有编号是已知的；请在“Kubernetes 字段”格式中更改它</translation>
    </message>
    <message>
        <source>this field holds bytes, which are written in Base64</source>
        <translation>此字段存放字节，须以 Base64 书写</translation>
    </message>
    <message>
        <source>text expected</source>
        <translation>应为文本</translation>
    </message>
    <message>
        <source>list expected</source>
        <translation>应为列表</translation>
    </message>
    <message>
        <source>names with values expected</source>
        <translation>应为名称和值</translation>
    </message>
    <message>
        <source>there is no field “%1” here</source>
        <translation>此处没有字段“%1”</translation>
    </message>
    <message>
        <source>“%1” occurs twice</source>
        <translation>“%1”出现了两次</translation>
    </message>
    <message>
        <source>the %1 of a stored object cannot be changed</source>
        <translation>不能更改已存储对象的 %1</translation>
    </message>
    <message>
        <source>%1 may be read as another type than you mean; write &quot;%1&quot; if it is a text</source>
        <translation>%1 可能被读成并非您本意的类型；如果它是文本，请写成 &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1, byte %2</source>
        <translation>%1，第 %2 字节</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>用 %1 加密</translation>
    </message>
    <message>
        <source>Not a valid Kubernetes object (%1: %2).</source>
        <translation>不是有效的 Kubernetes 对象（%1：%2）。</translation>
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
        <translation>新增第 %1 行</translation>
    </message>
    <message>
        <source>new lines %1</source>
        <translation>新增第 %1 行</translation>
    </message>
    <message>
        <source>removed line %1</source>
        <translation>删除第 %1 行</translation>
    </message>
    <message>
        <source>removed lines %1</source>
        <translation>删除第 %1 行</translation>
    </message>
    <message>
        <source>lines %1 → %2</source>
        <comment>line numbers before and after</comment>
        <translation>行 %1 → %2</translation>
    </message>
    <message>
        <source>no line break at the end</source>
        <translation>末尾没有换行符</translation>
    </message>
    <message>
        <source>%1 more not shown</source>
        <translation>另有 %1 未显示</translation>
    </message>
    <message>
        <source>%1 unchanged</source>
        <translation>未改动：%1</translation>
    </message>
    <message>
        <source>%1 (formatted from %2)</source>
        <translation>%1（由 %2 格式化）</translation>
    </message>
    <message>
        <source>Only the first %1 lines of the difference are shown.</source>
        <translation>只显示差异的前 %1 行。</translation>
    </message>
</context>
<context>
    <name>DiffText</name>
    <message>
        <source>The members differ in %1</source>
        <comment>3 keys</comment>
        <translation>成员之间有 %1不同</translation>
    </message>
    <message>
        <source>The members differ in at least %1</source>
        <comment>3 keys</comment>
        <translation>成员之间至少有 %1不同</translation>
    </message>
    <message>
        <source>Not everything could be compared</source>
        <translation>未能比较全部内容</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>未比较任何内容</translation>
    </message>
    <message>
        <source>The current keys are equal, but the hashes differed</source>
        <translation>当前的键相同，但哈希值不同</translation>
    </message>
    <message>
        <source>The members have the same current keys</source>
        <translation>各成员当前的键相同</translation>
    </message>
    <message>
        <source>Compared %1, each member at its newest revision</source>
        <comment>3 keys</comment>
        <translation>已比较 %1，各成员取其最新修订版本</translation>
    </message>
    <message>
        <source>Compared %1 at revision %2</source>
        <comment>3 keys</comment>
        <translation>已在修订版本 %2 比较 %1</translation>
    </message>
    <message>
        <source>Compared %1 at revision %2 and, after a compaction, at revision %3</source>
        <comment>3 keys</comment>
        <translation>已比较 %1：先在修订版本 %2，压缩后在修订版本 %3</translation>
    </message>
    <message>
        <source>A member has compacted the revision at which the members were compared.</source>
        <translation>某个成员已压缩了用于比较的修订版本。</translation>
    </message>
    <message>
        <source>It refuses reads while the alarm CORRUPT is raised. Save its file member/snap/db, which opens here as a snapshot.</source>
        <translation>CORRUPT 告警期间，它拒绝读取。请保存它的文件 member/snap/db，该文件可在此作为快照打开。</translation>
    </message>
    <message>
        <source>%1 was not read to the end. %2</source>
        <translation>%1 未读取完。%2</translation>
    </message>
    <message>
        <source>%1 was not read. %2</source>
        <translation>未读取 %1。%2</translation>
    </message>
    <message>
        <source>%1 stays behind the others, at revision %2. Later changes were not compared.</source>
        <translation>%1 落后于其他成员，停在修订版本 %2。之后的更改未比较。</translation>
    </message>
    <message>
        <source>Keys that this user may not read were not compared.</source>
        <translation>此用户无权读取的键未比较。</translation>
    </message>
    <message>
        <source>The comparison has ended before the last key.</source>
        <translation>比较在到达最后一个键之前已结束。</translation>
    </message>
    <message>
        <source>The list has only the first %1.</source>
        <comment>10,000 keys</comment>
        <translation>列表只包含前 %1。</translation>
    </message>
    <message>
        <source>Keys that were being written can differ without a fault.</source>
        <translation>正在写入的键即使没有故障也可能不同。</translation>
    </message>
    <message>
        <source>%1 differs from the majority in %2.</source>
        <comment>m3, 3 keys</comment>
        <translation>%1 有 %2与多数成员不同。</translation>
    </message>
    <message>
        <source>No difference was found so far. The members may still differ in what was not compared.</source>
        <translation>目前未发现差异。成员在未比较的部分仍可能不同。</translation>
    </message>
    <message>
        <source>At revision %1, the members differed in their history: in older revisions or deleted keys. Reads of the past and watches can return these until a compaction discards them. Compare the hashes again after it.</source>
        <translation>在修订版本 %1，成员的历史不同：差异位于较早的修订版本或已删除的键中。在压缩丢弃它们之前，历史读取和监听仍可能返回这些内容。压缩后请再次比较哈希值。</translation>
    </message>
    <message>
        <source>Older revisions, deleted keys, leases and users were not compared. Compare Hashes also covers older revisions and deleted keys.</source>
        <translation>较早的修订版本、已删除的键、租约和用户未比较。“比较哈希”还涵盖较早的修订版本和已删除的键。</translation>
    </message>
    <message>
        <source>No majority</source>
        <translation>没有多数</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>existence</source>
        <translation>是否存在</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>%1, revision %2</source>
        <comment>12 B, 7</comment>
        <translation>%1，修订版本 %2</translation>
    </message>
    <message>
        <source>version %1, created at %2, no lease</source>
        <translation>版本 %1，创建于 %2，无租约</translation>
    </message>
    <message>
        <source>version %1, created at %2, lease %3</source>
        <translation>版本 %1，创建于 %2，租约 %3</translation>
    </message>
</context>
<context>
    <name>EffectText</name>
    <message>
        <source>%1 (encrypted with %2)</source>
        <translation>%1（使用 %2 加密）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a key, and the object in it</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>The new value is not an object as the API server stores it. If the API server cannot read it, listing this kind of object fails until the key is mended or deleted.</source>
        <translation>新值不是 API 服务器所存储的对象格式。如果 API 服务器无法读取它，在修复或删除该键之前，列出此类对象都会失败。</translation>
    </message>
    <message>
        <source>This value can be decrypted only under the name that it was stored with, and only with the same encryption key. Otherwise listing this kind of object fails until the key is deleted.</source>
        <translation>此值只能在存储时的键名下、用相同的加密密钥解密。否则，在删除该键之前，列出此类对象都会失败。</translation>
    </message>
    <message>
        <source>The name inside the object differs from the key. The API server goes by the name inside, and takes this for the original. Deleting the key later, also with Undo, announces the original as deleted, and controllers remove what belongs to it.</source>
        <translation>对象内的名称与键不一致。API 服务器以对象内的名称为准，会把它当作原对象。之后删除该键（包括撤销）时，原对象会被通告为已删除，控制器会移除属于它的内容。</translation>
    </message>
    <message>
        <source>The name inside cannot be checked. Under another name than its own, the API server takes this for the original, and deleting it later, also with Undo, announces the original as deleted. Without the same encryption key, listing this kind of object fails.</source>
        <translation>无法检查对象内的名称。若键名不是它自己的名称，API 服务器会把它当作原对象，之后删除它（包括撤销）时，原对象会被通告为已删除。没有相同的加密密钥时，列出此类对象会失败。</translation>
    </message>
    <message>
        <source>The name inside the object differs from the key. The API server announces the original as deleted, and controllers remove what belongs to it.</source>
        <translation>对象内的名称与键不一致。API 服务器会将原对象通告为已删除，控制器会移除属于它的内容。</translation>
    </message>
    <message>
        <source>etcd deletes the object when its time is up, without waiting for finalizers, unless the API server writes it again before.</source>
        <translation>到期后 etcd 会删除该对象，且不等待 finalizer，除非 API 服务器在此之前重新写入它。</translation>
    </message>
    <message>
        <source>The API server serves the change without validating it, and controllers act on it. If it cannot read a field, listing this kind of object fails.</source>
        <translation>API 服务器会不经校验地提供此更改，控制器会据此行动。如果某个字段无法读取，列出此类对象会失败。</translation>
    </message>
    <message>
        <source>The API server serves the object without validating it, and controllers act on it.</source>
        <translation>API 服务器会不经校验地提供该对象，控制器会据此行动。</translation>
    </message>
    <message>
        <source>The object no longer expires. It stays until somebody deletes it.</source>
        <translation>该对象不再过期，会一直保留到有人删除它。</translation>
    </message>
    <message>
        <source>An API server sees only the keys below its prefix, usually /registry/. There, kubectl is the safe way.</source>
        <translation>API 服务器只能看到其前缀（通常是 /registry/）下的键。对这些键，使用 kubectl 才是安全的做法。</translation>
    </message>
    <message>
        <source>If the API server can decrypt the value, it announces the object inside as deleted, without waiting for finalizers, and controllers remove what belongs to it. If it cannot, deleting the key is the way to make listing work again.</source>
        <translation>如果 API 服务器能解密该值，它会不等待 finalizer 就宣告其中的对象已删除，控制器随后会移除属于它的内容。如果不能解密，删除该键正是恢复列出功能的办法。</translation>
    </message>
    <message>
        <source>This is not where an API server usually keeps its objects. The following holds only if one uses this prefix.</source>
        <translation>API 服务器通常不在此处存放对象。仅当有 API 服务器使用此前缀时，以下内容才成立。</translation>
    </message>
    <message>
        <source>If deleting a copy takes the original off the lists, write the same bytes to the original&apos;s key again. Then it is listed again.</source>
        <translation>如果删除副本使原对象从列表中消失，请将相同的字节再次写入原对象的键，它便会重新列出。</translation>
    </message>
    <message>
        <source>The API server reuses the lease of Events for a while. Until it takes another, new Events may fail.</source>
        <translation>API 服务器会在一段时间内重复使用 Event 的租约。在它改用其他租约之前，新的 Event 可能会创建失败。</translation>
    </message>
    <message>
        <source>Not all keys were examined, so there may be more. Your answer holds for them too, but a copy or an import asks again if it finds worse.</source>
        <translation>并未检查所有键，因此可能还有更多。您的回答对它们同样有效，但复制或导入若发现更严重的情况会再次询问。</translation>
    </message>
    <message>
        <source>The API server announces the object as deleted, without waiting for finalizers. Controllers remove what belongs to it, and Undo does not create that again.</source>
        <translation>API 服务器会将该对象通告为已删除，且不等待 finalizer。控制器会移除属于它的内容，撤销不会重新创建这些内容。</translation>
    </message>
    <message>
        <source>The stored object is encrypted, and the new one is not. Whoever reads etcd or a snapshot can read it. If the API server accepts only encrypted objects of this kind, listing them fails.</source>
        <translation>已存储的对象是加密的，而新对象不是。能读取 etcd 或快照的人都能读到它。如果 API 服务器只接受此类对象的加密形式，列出它们就会失败。</translation>
    </message>
    <message>
        <source>The chosen EncryptionConfiguration does not decrypt this value. If the API server uses that file, listing this kind of object fails, and deleting the key mends that. If it has another key that fits, it announces the object as deleted, and controllers remove what belongs to it.</source>
        <translation>所选的 EncryptionConfiguration 无法解密此值。如果 API 服务器使用该文件，列出此类对象会失败，删除此键即可修复。如果它另有匹配的密钥，则会宣告该对象已删除，控制器会移除属于它的内容。</translation>
    </message>
</context>
<context>
    <name>EncryptionText</name>
    <message>
        <source>This object is encrypted, but damaged: the name of its key is missing.</source>
        <translation>此对象已加密，但已损坏：缺少其密钥的名称。</translation>
    </message>
    <message>
        <source>This object is encrypted with %1. Reading it needs the API server&apos;s EncryptionConfiguration.</source>
        <translation>此对象已用 %1 加密。读取它需要 API 服务器的 EncryptionConfiguration。</translation>
    </message>
    <message>
        <source>This object is encrypted with %1. The EncryptionConfiguration has no such key; an older or newer one may have it.</source>
        <translation>此对象已用 %1 加密。EncryptionConfiguration 中没有该密钥；较旧或较新的版本中可能有。</translation>
    </message>
    <message>
        <source>This object is encrypted through the KMS plugin “%1”. Only that key management service can decrypt it.</source>
        <translation>此对象通过 KMS 插件“%1”加密。只有该密钥管理服务才能解密。</translation>
    </message>
    <message>
        <source>The key %1 does not decrypt this object. Another key had the same name, the value is damaged, or it was copied from another place in etcd.</source>
        <translation>密钥 %1 无法解密此对象。可能曾有另一个同名密钥，或者值已损坏，或者它是从 etcd 的其他位置复制来的。</translation>
    </message>
    <message>
        <source>The key %1 does not decrypt this object. Another key had the same name, or the value is damaged.</source>
        <translation>密钥 %1 无法解密此对象。可能曾有另一个同名密钥，或者值已损坏。</translation>
    </message>
    <message>
        <source>It has far more entries than an EncryptionConfiguration has.</source>
        <translation>其条目远多于 EncryptionConfiguration 应有的数量。</translation>
    </message>
    <message>
        <source>It is not valid YAML or JSON (line %1: %2).</source>
        <translation>它不是有效的 YAML 或 JSON（第 %1 行：%2）。</translation>
    </message>
    <message>
        <source>It does not say “kind: EncryptionConfiguration”. Choose the file that the API server gets with --encryption-provider-config.</source>
        <translation>其中没有“kind: EncryptionConfiguration”。请选择通过 --encryption-provider-config 传给 API 服务器的文件。</translation>
    </message>
    <message>
        <source>Its kind is %1, not EncryptionConfiguration. Choose the file that the API server gets with --encryption-provider-config.</source>
        <translation>其 kind 是 %1，而不是 EncryptionConfiguration。请选择通过 --encryption-provider-config 传给 API 服务器的文件。</translation>
    </message>
    <message>
        <source>At line %1, a list of providers is expected: aescbc, aesgcm, secretbox, kms or identity.</source>
        <translation>第 %1 行应为提供程序列表：aescbc、aesgcm、secretbox、kms 或 identity。</translation>
    </message>
    <message>
        <source>At line %1, “%2” is missing or has the wrong form.</source>
        <translation>第 %1 行缺少“%2”，或其形式不正确。</translation>
    </message>
    <message>
        <source>The secret in line %1 is not the Base64 of 32 bytes.</source>
        <translation>第 %1 行的 secret 不是 32 字节的 Base64。</translation>
    </message>
    <message>
        <source>The secret in line %1 is not the Base64 of 16, 24 or 32 bytes.</source>
        <translation>第 %1 行的 secret 不是 16、24 或 32 字节的 Base64。</translation>
    </message>
    <message>
        <source>It has no key, so an API server with this file encrypts nothing.</source>
        <translation>其中没有密钥，因此使用此文件的 API 服务器不会加密任何内容。</translation>
    </message>
    <message>
        <source>%1 cannot be used for decrypting. %2</source>
        <translation>%1 无法用于解密。%2</translation>
    </message>
    <message>
        <source>Choose EncryptionConfiguration…</source>
        <translation>选择 EncryptionConfiguration…</translation>
    </message>
</context>
<context>
    <name>Environment</name>
    <message>
        <source>Not specified</source>
        <translation>未指定</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>开发</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>DEV</source>
        <comment>label of a development cluster</comment>
        <translation>开发</translation>
    </message>
    <message>
        <source>TEST</source>
        <comment>label of a test cluster</comment>
        <translation>测试</translation>
    </message>
    <message>
        <source>PROD</source>
        <comment>label of a production cluster</comment>
        <translation>生产</translation>
    </message>
    <message>
        <source>CUSTOM</source>
        <comment>label of a cluster of a kind of its own</comment>
        <translation>自定义</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>A directory with this name already exists.</source>
        <translation>已存在同名目录。</translation>
    </message>
    <message>
        <source>Part of this path is a key, not a directory.</source>
        <translation>此路径中有一段是键，而不是目录。</translation>
    </message>
    <message>
        <source>The directory is not empty. It has hidden keys (names starting with “_”) or new keys.</source>
        <translation>目录不为空，其中有隐藏键（名称以“_”开头）或新键。</translation>
    </message>
    <message>
        <source>The cluster cannot be reached.</source>
        <translation>无法访问集群。</translation>
    </message>
    <message>
        <source>The TLS connection failed.</source>
        <translation>TLS 连接失败。</translation>
    </message>
    <message>
        <source>The cluster did not answer in time.</source>
        <translation>集群未及时响应。</translation>
    </message>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation>集群要求提供用户名和密码。</translation>
    </message>
    <message>
        <source>This user is not allowed to do that.</source>
        <translation>此用户无权执行该操作。</translation>
    </message>
    <message>
        <source>It does not exist.</source>
        <translation>它不存在。</translation>
    </message>
    <message>
        <source>It already exists.</source>
        <translation>它已存在。</translation>
    </message>
    <message>
        <source>Somebody else changed it first.</source>
        <translation>他人已抢先修改。</translation>
    </message>
    <message>
        <source>This revision has been compacted.</source>
        <translation>此修订版本已被压缩。</translation>
    </message>
    <message>
        <source>The cluster has no leader or is not ready.</source>
        <translation>集群没有 Leader 或尚未就绪。</translation>
    </message>
    <message>
        <source>The server does not support this request.</source>
        <translation>服务器不支持此请求。</translation>
    </message>
    <message>
        <source>The request is larger than the cluster allows.</source>
        <translation>请求超出了集群允许的大小。</translation>
    </message>
    <message>
        <source>The server sent an invalid answer.</source>
        <translation>服务器返回了无效的响应。</translation>
    </message>
    <message>
        <source>This session is read-only. Nothing was sent.</source>
        <translation>本会话为只读，未发送任何内容。</translation>
    </message>
    <message>
        <source>The request could not be sent.</source>
        <translation>无法发送请求。</translation>
    </message>
    <message>
        <source>The snapshot cannot be read any more.</source>
        <translation>快照已无法读取。</translation>
    </message>
    <message>
        <source>The request failed.</source>
        <translation>请求失败。</translation>
    </message>
    <message>
        <source>A proxy in front of the cluster does not let a request of this size through.</source>
        <translation>集群前面的代理不允许这么大的请求通过。</translation>
    </message>
    <message>
        <source>A proxy in front of the cluster answers %1.</source>
        <comment>an HTTP status</comment>
        <translation>集群前面的代理返回了 %1。</translation>
    </message>
    <message>
        <source>A proxy or another web server answers %1 instead of etcd.</source>
        <comment>an HTTP status</comment>
        <translation>返回 %1 的是代理或其他 Web 服务器，而不是 etcd。</translation>
    </message>
    <message>
        <source>Use a smaller value, or raise the proxy&apos;s limit. For nginx, that is “client_max_body_size”.</source>
        <translation>请减小值，或调高代理的上限。nginx 中是“client_max_body_size”。</translation>
    </message>
    <message>
        <source>The proxy limits how many requests it accepts. Wait a moment, or raise its limit.</source>
        <translation>代理限制了请求数量。请稍候，或调高其上限。</translation>
    </message>
    <message>
        <source>Check that the members are running and that the proxy can reach them.</source>
        <translation>请确认成员正在运行，且代理能访问它们。</translation>
    </message>
    <message>
        <source>Check the address, and the rules of the proxy if there is one.</source>
        <translation>请检查地址；如果有代理，也请检查其规则。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate has expired.</source>
        <translation>服务器的证书已过期。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not valid yet.</source>
        <translation>服务器的证书尚未生效。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is for a different name.</source>
        <translation>服务器的证书是为其他名称签发的。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate comes from an unknown authority.</source>
        <translation>服务器的证书来自未知的 CA。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is self-signed.</source>
        <translation>服务器的证书是自签名的。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate was revoked.</source>
        <translation>服务器的证书已被吊销。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is not the one you accepted.</source>
        <translation>服务器的证书不是你接受过的那个。</translation>
    </message>
    <message>
        <source>The server requires a client certificate.</source>
        <translation>服务器要求提供客户端证书。</translation>
    </message>
    <message>
        <source>The server rejected the client certificate.</source>
        <translation>服务器拒绝了客户端证书。</translation>
    </message>
    <message>
        <source>This port does not use TLS.</source>
        <translation>此端口不使用 TLS。</translation>
    </message>
    <message>
        <source>Renew the certificate, or check the clocks of both computers.</source>
        <translation>请更新证书，或检查两台计算机的时钟。</translation>
    </message>
    <message>
        <source>Connect to a name in the certificate, or set the server name under TLS.</source>
        <translation>请用证书中的名称连接，或在 TLS 中设置服务器名称。</translation>
    </message>
    <message>
        <source>Choose the file of the certificate authority that issued it.</source>
        <translation>请选择签发它的 CA 的证书文件。</translation>
    </message>
    <message>
        <source>Choose this certificate as the authority, or check its fingerprint and accept it in the test of a saved connection.</source>
        <translation>请将此证书选作 CA 证书，或在测试已保存的连接时核对指纹并接受它。</translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a new one.</source>
        <translation>请向集群管理员索取新证书。</translation>
    </message>
    <message>
        <source>If it was renewed, check the new fingerprint with the cluster&apos;s administrator and accept it.</source>
        <translation>如果证书更新过，请与集群管理员核对新指纹后再接受。</translation>
    </message>
    <message>
        <source>Choose your client certificate and its key.</source>
        <translation>请选择你的客户端证书及其私钥。</translation>
    </message>
    <message>
        <source>Check the port.</source>
        <translation>请检查端口。</translation>
    </message>
    <message>
        <source>Check the address and that a member is running there. Etcdscope reconnects by itself.</source>
        <translation>请检查地址，并确认那里有成员在运行。Etcdscope 会自动重连。</translation>
    </message>
    <message>
        <source>Check the connection&apos;s certificates.</source>
        <translation>请检查连接的证书。</translation>
    </message>
    <message>
        <source>Try again. If it keeps happening, check the network and the cluster&apos;s load.</source>
        <translation>请重试。如果反复出现，请检查网络和集群负载。</translation>
    </message>
    <message>
        <source>Sign in and try again.</source>
        <translation>请登录后重试。</translation>
    </message>
    <message>
        <source>Ask the cluster&apos;s administrator for a role that includes this key.</source>
        <translation>请向集群管理员申请包含此键的角色。</translation>
    </message>
    <message>
        <source>Reload to see the latest revision.</source>
        <translation>重新加载即可看到最新的修订版本。</translation>
    </message>
    <message>
        <source>Wait for an election, or check that a majority of the members is running.</source>
        <translation>请等待选举完成，或确认过半成员正在运行。</translation>
    </message>
    <message>
        <source>Use a smaller value, or raise --max-request-bytes on the members.</source>
        <translation>请减小值，或调高成员的 --max-request-bytes。</translation>
    </message>
    <message>
        <source>Check that this is the client address of an etcd member.</source>
        <translation>请确认这是 etcd 成员的客户端地址。</translation>
    </message>
    <message>
        <source>Allow writing in this session first.</source>
        <translation>请先在本会话中允许写入。</translation>
    </message>
    <message>
        <source>Close this tab and open the file again.</source>
        <translation>请关闭本标签页，重新打开该文件。</translation>
    </message>
    <message>
        <source>This member is a learner. It serves no keys until it is promoted.</source>
        <translation>此成员是 Learner，提升之前不提供键的读写。</translation>
    </message>
    <message>
        <source>The server redirects to another address.</source>
        <translation>服务器重定向到了其他地址。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, the technical words for it</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Add another member&apos;s address, or promote this member. Etcdscope reconnects by itself.</source>
        <translation>请添加其他成员的地址，或提升此成员。Etcdscope 会自动重连。</translation>
    </message>
    <message>
        <source>If the address belongs to the cluster, add it as an endpoint. For the v2 API you can also allow redirects.</source>
        <translation>如果该地址属于此集群，请将其添加为端点。使用 v2 API 时也可以允许重定向。</translation>
    </message>
    <message>
        <source>Live changes are held back, usually by a proxy. For nginx, set “proxy_buffering off;”.</source>
        <translation>实时变更被滞留，通常是代理所致。nginx 请设置“proxy_buffering off;”。</translation>
    </message>
    <message>
        <source>This needs the role root. (%1)</source>
        <translation>需要 root 角色。（%1）</translation>
    </message>
    <message>
        <source>The cluster refuses: %1</source>
        <translation>集群拒绝了请求：%1</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is raised: the cluster is full, and only reads and deletes.</source>
        <translation>已触发 NOSPACE 告警：集群已满，只能读取和删除。</translation>
    </message>
    <message>
        <source>“End NOSPACE…” in the Cluster workspace makes room and disarms the alarm.</source>
        <translation>“集群”工作区中的“处理 NOSPACE…”可腾出空间并解除告警。</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised: the cluster refuses all writes.</source>
        <translation>已触发 CORRUPT 告警：集群拒绝所有写入。</translation>
    </message>
    <message>
        <source>Replace the member that the Cluster workspace names, then disarm the alarm.</source>
        <translation>请替换“集群”工作区指出的成员，然后解除告警。</translation>
    </message>
    <message>
        <source>The member was reached, but could not finish. Check that a majority of the members is running and not overloaded.</source>
        <translation>已连接到该成员，但它未能完成请求。请检查多数成员是否在运行且没有过载。</translation>
    </message>
    <message>
        <source>Not written, as you chose.</source>
        <translation>已按你的选择，未写入。</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>未写入任何内容。%1</translation>
    </message>
    <message>
        <source>The login is no longer valid.</source>
        <translation>登录已失效。</translation>
    </message>
    <message>
        <source>A certificate or a key cannot be used.</source>
        <translation>证书或私钥无法使用。</translation>
    </message>
    <message>
        <source>Check that the cluster trusts its authority, and that its file includes any intermediate certificates.</source>
        <translation>请确认集群信任签发它的 CA，且其文件包含所有中间证书。</translation>
    </message>
</context>
<context>
    <name>EventWords</name>
    <message>
        <source>A member</source>
        <translation>某个成员</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 stopped answering</source>
        <translation>%1 停止响应</translation>
    </message>
    <message>
        <source>It may have ended, be frozen, or be cut off from this computer.</source>
        <translation>它可能已退出、已卡住，或与本机的连接已中断。</translation>
    </message>
    <message>
        <source>%1 answers again</source>
        <translation>%1 恢复响应</translation>
    </message>
    <message>
        <source>No restart was seen.</source>
        <translation>未观察到重启。</translation>
    </message>
    <message>
        <source>%1 restarted</source>
        <translation>%1 已重启</translation>
    </message>
    <message>
        <source>%1 was added to the cluster</source>
        <translation>%1 已加入集群</translation>
    </message>
    <message>
        <source>as a learner</source>
        <translation>作为 Learner</translation>
    </message>
    <message>
        <source>%1 was promoted</source>
        <translation>%1 已提升</translation>
    </message>
    <message>
        <source>it votes now</source>
        <translation>现在参与投票</translation>
    </message>
    <message>
        <source>%1 was removed from the cluster</source>
        <translation>%1 已从集群中移除</translation>
    </message>
    <message>
        <source>%1 runs another version</source>
        <translation>%1 的版本已变更</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>No member answered</source>
        <translation>没有成员响应</translation>
    </message>
    <message>
        <source>This computer reached no member. The cluster may have gone on working.</source>
        <translation>本机无法连接任何成员。集群可能仍在正常工作。</translation>
    </message>
    <message>
        <source>You disarmed the alarm %1</source>
        <translation>你解除了告警 %1</translation>
    </message>
    <message>
        <source>Alarm %1 disarmed</source>
        <translation>告警 %1 已解除</translation>
    </message>
    <message>
        <source>The database passed %1 % of its quota</source>
        <translation>数据库已超过配额的 %1%</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上为 %1</translation>
    </message>
    <message>
        <source>You defragmented %1</source>
        <translation>你对 %1 进行了碎片整理</translation>
    </message>
    <message>
        <source>%1 was defragmented</source>
        <translation>%1 已完成碎片整理</translation>
    </message>
    <message>
        <source>its file shrank by %1</source>
        <translation>其文件缩小了 %1</translation>
    </message>
    <message>
        <source>it was at r %1</source>
        <translation>此前位于 r %1</translation>
    </message>
    <message>
        <source>It was restored from a backup, or another cluster answers at this address. Revisions of earlier events no longer apply.</source>
        <translation>它已从备份恢复，或此地址上响应的是另一个集群。更早事件的修订版本不再适用。</translation>
    </message>
    <message>
        <source>Burst of writes</source>
        <translation>突发写入</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>已删除 %1</translation>
    </message>
    <message>
        <source>They were deleted by a client, or have expired.</source>
        <translation>这些键被客户端删除，或已过期。</translation>
    </message>
    <message>
        <source>You saved a snapshot</source>
        <translation>你保存了快照</translation>
    </message>
    <message>
        <source>You changed users, roles or authentication</source>
        <translation>你更改了用户、角色或认证</translation>
    </message>
    <message>
        <source>%1 started</source>
        <translation>%1 已启动</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>%1 was told to stop</source>
        <translation>%1 收到停止指令</translation>
    </message>
    <message>
        <source>signal %1</source>
        <translation>信号 %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 slow sync(s) to disk on %2</source>
        <translation>
            <numerusform>%2 上有 %1 次缓慢的磁盘同步</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 slow request(s) on %2</source>
        <translation>
            <numerusform>%2 上有 %1 个慢请求</numerusform>
        </translation>
    </message>
    <message>
        <source>Panic or fatal error on %1</source>
        <translation>%1 上发生 panic 或致命错误</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>below %1</source>
        <translation>位于 %1 下</translation>
    </message>
    <message>
        <source>%1 It went on for over an hour, and counts as usual since then.</source>
        <translation>%1这种情况持续了一个多小时，此后视为常态。</translation>
    </message>
    <message>
        <source>%1 became the leader</source>
        <translation>%1 成为 Leader</translation>
    </message>
    <message>
        <source>%1 was elected again</source>
        <translation>%1 再次当选</translation>
    </message>
    <message>
        <source>You moved the leader</source>
        <translation>你转移了 Leader</translation>
    </message>
    <message>
        <source>Leader changed</source>
        <translation>Leader 已变更</translation>
    </message>
    <message>
        <source>it was %1</source>
        <translation>此前是 %1</translation>
    </message>
    <message>
        <source>A member lost its leader</source>
        <translation>某个成员失去了 Leader</translation>
    </message>
    <message>
        <source>Other members may still have had a leader.</source>
        <translation>其他成员当时可能仍有 Leader。</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>No member that answered knew a leader. Without one, etcd takes no writes.</source>
        <translation>所有响应的成员都不知道 Leader。没有 Leader 时，etcd 不接受写入。</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>You raised the alarm %1</source>
        <translation>你触发了告警 %1</translation>
    </message>
    <message>
        <source>Alarm %1</source>
        <translation>告警 %1</translation>
    </message>
    <message>
        <source>still on</source>
        <translation>仍未解除</translation>
    </message>
    <message>
        <source>While this alarm is on, etcd refuses every write except deletes.</source>
        <translation>此告警存在期间，etcd 拒绝除删除以外的所有写入。</translation>
    </message>
    <message>
        <source>Compacted several times</source>
        <translation>多次压缩历史</translation>
    </message>
    <message>
        <source>the last time at r %1</source>
        <translation>最后一次在 r %1</translation>
    </message>
    <message>
        <source>Only the newest compactions are listed one by one.</source>
        <translation>只有最近的压缩会逐条列出。</translation>
    </message>
    <message>
        <source>You compacted</source>
        <translation>你压缩了历史</translation>
    </message>
    <message>
        <source>Compacted</source>
        <translation>已压缩历史</translation>
    </message>
    <message>
        <source>history now starts at r %1</source>
        <translation>历史现在从 r %1 开始</translation>
    </message>
    <message>
        <source>At least %1 leases ended together</source>
        <translation>至少 %1 个租约同时结束</translation>
    </message>
    <message>
        <source>%1 leases ended together</source>
        <translation>%1 个租约同时结束</translation>
    </message>
    <message>
        <source>with keys below %1</source>
        <translation>其键位于 %1 下</translation>
    </message>
    <message>
        <source>Their keys were deleted, and the leases no longer exist. etcd does not tell whether they expired or were revoked.</source>
        <translation>它们的键已被删除，租约也已不存在。etcd 不会说明它们是过期还是被吊销。</translation>
    </message>
    <message>
        <source>You may have changed %1</source>
        <translation>你可能更改了 %1</translation>
    </message>
    <message>
        <source>An answer of the cluster was lost, so not every outcome is known.</source>
        <translation>集群的一个响应丢失了，因此部分结果未知。</translation>
    </message>
    <message>
        <source>You undid changes of %1</source>
        <translation>你撤销了对 %1的更改</translation>
    </message>
    <message>
        <source>You wrote %1</source>
        <translation>你写入了 %1</translation>
    </message>
    <message>
        <source>You deleted %1</source>
        <translation>你删除了 %1</translation>
    </message>
    <message>
        <source>You changed %1</source>
        <translation>你更改了 %1</translation>
    </message>
    <message>
        <source>%1 stood for election</source>
        <translation>%1 发起了竞选</translation>
    </message>
    <message>
        <source>terms %1 to %2</source>
        <translation>任期 %1 至 %2</translation>
    </message>
    <message>
        <source>the slowest took %1</source>
        <translation>最慢的耗时 %1</translation>
    </message>
    <message>
        <source>The cluster was restored or replaced</source>
        <translation>集群已被恢复或替换</translation>
    </message>
    <message numerus="yes">
        <source>%1 write(s)</source>
        <translation>
            <numerusform>%1 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>it was away for about %1</source>
        <translation>离线了约 %1</translation>
    </message>
    <message>
        <source>next seen at r %1</source>
        <translation>随后见到时为 r %1</translation>
    </message>
    <message>
        <source>Their values have %1 in all.</source>
        <translation>值的总大小为 %1。</translation>
    </message>
    <message>
        <source>%1 learned that %2 is the leader</source>
        <translation>%1 得知 %2 是 Leader</translation>
    </message>
    <message>
        <source>The election may have been earlier. The leader&apos;s own log has its time.</source>
        <translation>选举可能发生得更早。Leader 自己的日志中有其时间。</translation>
    </message>
</context>
<context>
    <name>FaultTopic</name>
    <message>
        <source>crash under load</source>
        <translation>高负载下崩溃</translation>
    </message>
    <message>
        <source>crash of the only voter</source>
        <translation>唯一投票成员崩溃</translation>
    </message>
    <message>
        <source>permissions after a snapshot</source>
        <translation>快照后的权限</translation>
    </message>
    <message>
        <source>permissions after a restart</source>
        <translation>重启后的权限</translation>
    </message>
    <message>
        <source>crash in a defragmentation</source>
        <translation>碎片整理时崩溃</translation>
    </message>
    <message>
        <source>interrupted defragmentation</source>
        <translation>碎片整理中断</translation>
    </message>
    <message>
        <source>snapshot in a defragmentation</source>
        <translation>碎片整理时的快照</translation>
    </message>
    <message>
        <source>compacted revision</source>
        <translation>已压缩的修订版本</translation>
    </message>
</context>
<context>
    <name>FilterFacts</name>
    <message>
        <source>This is no whole condition, so it was searched as text.</source>
        <translation>这不是完整的条件，因此按文本搜索。</translation>
    </message>
    <message>
        <source>No value has such a field, so it was searched as text.</source>
        <translation>没有值含有这样的字段，因此按文本搜索。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es) as text</source>
        <translation>
            <numerusform>按文本有 %Ln 个匹配</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Find</name>
    <message>
        <source>No queries are kept for this connection.</source>
        <translation>此连接没有已保存的查询。</translation>
    </message>
    <message>
        <source>No query is kept as “%1”. These are kept: %2</source>
        <translation>没有名为“%1”的已保存查询。已保存的有：%2</translation>
    </message>
    <message>
        <source>Searched %1, found %2…</source>
        <comment>numbers of keys</comment>
        <translation>已搜索 %1 个，找到 %2 个…</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>无法写入输出：%1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) contain a null byte. Use --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln 个键含有空字节。请使用 --json 来区分各个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) contain a line break. Use --null or --json to tell the keys apart.</source>
        <translation>
            <numerusform>%Ln 个键含有换行符。请使用 --null 或 --json 来区分各个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>--kept needs a name, which stands for the query and its options.</source>
        <translation>--kept 需要一个名称，该名称代替查询及其选项。</translation>
    </message>
    <message>
        <source>A query is needed. The empty query &apos;&apos; finds all keys.</source>
        <translation>需要一个查询。空查询 &apos;&apos; 会找到所有键。</translation>
    </message>
    <message>
        <source>Only one query can be given. Put it in quotes: &apos;kind = Pod&apos;</source>
        <translation>只能给出一个查询。请用引号括起来：&apos;kind = Pod&apos;</translation>
    </message>
    <message>
        <source>%1 cannot be used together with %2.</source>
        <comment>two options</comment>
        <translation>%1 不能与 %2 同时使用。</translation>
    </message>
    <message>
        <source>Searches plain text in the values too, not only in the names.</source>
        <translation>不仅在名称中，也在值中搜索纯文本。</translation>
    </message>
    <message>
        <source>Takes the query as plain text, even if it reads as a condition.</source>
        <translation>将查询视为纯文本，即使它可以读作条件。</translation>
    </message>
    <message>
        <source>Takes the query as a regular expression.</source>
        <translation>将查询视为正则表达式。</translation>
    </message>
    <message>
        <source>Lets anything stand between the characters of the query.</source>
        <translation>允许查询的字符之间出现任意内容。</translation>
    </message>
    <message>
        <source>Tells upper and lower case apart.</source>
        <translation>区分大小写。</translation>
    </message>
    <message>
        <source>Takes the query that is kept by this name for the connection.</source>
        <translation>使用该连接中以此名称保存的查询。</translation>
    </message>
    <message>
        <source>Prints the keys with their values, as the lines of an export.</source>
        <translation>以导出文件的行格式输出键及其值。</translation>
    </message>
    <message>
        <source>Only prints the number of keys.</source>
        <translation>只输出键的数量。</translation>
    </message>
    <message>
        <source>Ends each key with a null byte instead of a line break.</source>
        <translation>每个键以空字节而非换行符结尾。</translation>
    </message>
    <message>
        <source>Prints the keys that match a query.</source>
        <translation>输出与查询匹配的键。</translation>
    </message>
    <message>
        <source>A query is plain text, or conditions on fields and facts:</source>
        <translation>查询可以是纯文本，也可以是针对字段和属性的条件：</translation>
    </message>
    <message>
        <source>Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0 if a key was found, 1 if none was, 2 after an error.</source>
        <translation>未指定来源时，先使用 ETCDCTL_ 环境变量，其次是 127.0.0.1:2379。
退出状态：找到键为 0，未找到为 1，出错为 2。</translation>
    </message>
    <message>
        <source>The EncryptionConfiguration has no key that decrypts those values.</source>
        <translation>EncryptionConfiguration 中没有能解密这些值的密钥。</translation>
    </message>
    <message>
        <source>To search encrypted values, add --encryption-config.</source>
        <translation>要搜索加密的值，请添加 --encryption-config。</translation>
    </message>
</context>
<context>
    <name>FindText</name>
    <message>
        <source>To search for the query as plain text, add --text.</source>
        <translation>如需将查询作为纯文本搜索，请加上 --text。</translation>
    </message>
    <message numerus="yes">
        <source>Nothing found in %Ln key(s) at revision %1. The query means: %2.</source>
        <translation>
            <numerusform>在修订版本 %1 的 %Ln 个键中未找到结果。查询的含义：%2。</numerusform>
        </translation>
    </message>
    <message>
        <source>Only names were searched. To search the values too, add --values.</source>
        <translation>只搜索了名称。如需同时搜索值，请加上 --values。</translation>
    </message>
    <message>
        <source>To find each word by itself, search for: %1</source>
        <translation>如需分别查找每个词，请搜索：%1</translation>
    </message>
    <message>
        <source>There are no such keys at revision %1.</source>
        <translation>修订版本 %1 中没有这样的键。</translation>
    </message>
</context>
<context>
    <name>FindingText</name>
    <message>
        <source>End NOSPACE…</source>
        <translation>处理 NOSPACE…</translation>
    </message>
    <message>
        <source>Defragment Member…</source>
        <translation>整理成员碎片…</translation>
    </message>
    <message>
        <source>Show Member</source>
        <translation>查看成员</translation>
    </message>
    <message>
        <source>Add a Member…</source>
        <translation>添加成员…</translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation>登录该地址</translation>
    </message>
    <message>
        <source>Connect There</source>
        <translation>连接该地址</translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation>以其他用户登录…</translation>
    </message>
    <message>
        <source>Known to run: %1 of %2 voters. Needed: %3.</source>
        <translation>%2 个投票成员中已知 %1 个在运行，需要 %3 个。</translation>
    </message>
    <message>
        <source>No member answers.</source>
        <translation>所有成员均无响应。</translation>
    </message>
    <message>
        <source>The cluster may be down, or the network between here and there. Any figures below are old.</source>
        <translation>可能是集群宕机，也可能是网络不通。下方的数据都是旧的。</translation>
    </message>
    <message>
        <source>The cluster has no quorum.</source>
        <translation>集群未达到法定人数。</translation>
    </message>
    <message>
        <source>%1 Nothing can be written, and keys that are read may be stale. Start the missing members. If their data is lost, restore a snapshot.</source>
        <translation>%1无法写入，读到的键可能已过时。请启动缺失的成员。如果其数据已丢失，请从快照恢复。</translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>集群没有 Leader。</translation>
    </message>
    <message>
        <source>Nothing can be written. An election takes a few seconds. If it takes longer, check the network between the members.</source>
        <translation>无法写入。选举需要几秒钟；如果更久，请检查成员之间的网络。</translation>
    </message>
    <message>
        <source>The quorum is in doubt.</source>
        <translation>无法确定是否达到法定人数。</translation>
    </message>
    <message>
        <source>One more failure loses the quorum.</source>
        <translation>再有一个成员故障就会失去法定人数。</translation>
    </message>
    <message>
        <source>The members have different data.</source>
        <translation>各成员的数据不一致。</translation>
    </message>
    <message>
        <source>Their hashes differ at revision %1. The page of each member shows its hash. Replace the member that differs from the others.</source>
        <translation>它们在修订版本 %1 的哈希不同。各成员的页面上有其哈希。请替换与其他成员不一致的那个。</translation>
    </message>
    <message>
        <source>The leader changes again and again.</source>
        <translation>Leader 频繁切换。</translation>
    </message>
    <message>
        <source>It changed %1 times in 15 minutes, and writes stall each time. Check the disks and the network between the members.</source>
        <translation>15 分钟内切换了 %1 次，每次写入都会停顿。请检查磁盘和成员之间的网络。</translation>
    </message>
    <message>
        <source>The members run different versions.</source>
        <translation>各成员运行的版本不同。</translation>
    </message>
    <message>
        <source>Only one member votes.</source>
        <translation>只有一个投票成员。</translation>
    </message>
    <message>
        <source>If it fails, the cluster stops. Three voters survive one failure.</source>
        <translation>它一旦发生故障，集群就会停止服务。三个投票成员可容忍其中一个故障。</translation>
    </message>
    <message>
        <source>An even number of members vote.</source>
        <translation>投票成员数为偶数。</translation>
    </message>
    <message>
        <source>%1 voters survive no more failures than %2. Add one or remove one.</source>
        <translation>%1 个投票成员的容错能力并不比 %2 个强。请添加或移除一个。</translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation>本标签页的端点均无响应。</translation>
    </message>
    <message>
        <source>%1 answers at %2. This tab can go on there, with its login if it has one.</source>
        <translation>%1 在 %2 有响应。本标签页可改连该地址，并沿用登录信息（如有）。</translation>
    </message>
    <message>
        <source>This endpoint is a gRPC proxy.</source>
        <translation>此端点是 gRPC 代理。</translation>
    </message>
    <message>
        <source>It does not list the members behind it. Connect to a member to see the cluster.</source>
        <translation>它不会列出背后的成员。要查看集群，请直接连接成员。</translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters.</source>
        <translation>v2 API 会把 Learner 列为投票成员。</translation>
    </message>
    <message>
        <source>A member without metrics counts as a voter here, so the quorum may be wrong. Connect with the v3 API to be sure.</source>
        <translation>没有指标的成员在此按投票成员计算，因此法定人数可能有误。请用 v3 API 连接以确认。</translation>
    </message>
    <message>
        <source>The list of members may be old.</source>
        <translation>成员列表可能已过时。</translation>
    </message>
    <message>
        <source>The members cannot be listed.</source>
        <translation>无法列出成员。</translation>
    </message>
    <message>
        <source>This user may not list the members.</source>
        <translation>此用户无权列出成员。</translation>
    </message>
    <message>
        <source>The server refuses Cluster.MemberList, so only the endpoints of this tab are shown. %1</source>
        <translation>服务器拒绝了 Cluster.MemberList，因此只显示本标签页的端点。%1</translation>
    </message>
    <message>
        <source>Your client certificate</source>
        <translation>你的客户端证书</translation>
    </message>
    <message>
        <source>The certificate of %1</source>
        <translation>%1 的证书</translation>
    </message>
    <message>
        <source>%1 expires in %2.</source>
        <translation>%1将在 %2 后过期。</translation>
    </message>
    <message>
        <source>%1 has expired.</source>
        <translation>%1已过期。</translation>
    </message>
    <message>
        <source>New connections fail from then on. Renew it.</source>
        <translation>过期后新连接会失败。请更新证书。</translation>
    </message>
    <message>
        <source>%1 holds %2 that it does not use.</source>
        <translation>%1 占用了 %2 未使用的空间。</translation>
    </message>
    <message>
        <source>The database of %1 fills %2 of its quota.</source>
        <translation>%1 的数据库已用掉配额的 %2。</translation>
    </message>
    <message>
        <source>At the quota, etcd refuses new data. Compact, which discards all older revisions, then defragment.</source>
        <translation>达到配额后 etcd 会拒绝新数据。请先压缩（会丢弃所有更早的修订版本），再做碎片整理。</translation>
    </message>
    <message>
        <source>%1 has raised the alarm NOSPACE.</source>
        <translation>%1 触发了 NOSPACE 告警。</translation>
    </message>
    <message>
        <source>The cluster only reads and deletes. Compact, which discards all older revisions, then defragment and disarm the alarm.</source>
        <translation>集群只能读取和删除。请先压缩（会丢弃所有更早的修订版本），再做碎片整理并解除告警。</translation>
    </message>
    <message>
        <source>%1 has raised the alarm CORRUPT.</source>
        <translation>%1 触发了 CORRUPT 告警。</translation>
    </message>
    <message>
        <source>The cluster refuses writes. Remove this member, add it again with an empty data directory, and disarm the alarm.</source>
        <translation>集群拒绝写入。请移除此成员，用空的数据目录重新添加，然后解除告警。</translation>
    </message>
    <message>
        <source>The cluster refuses writes. That member is gone, so disarm the alarm.</source>
        <translation>集群拒绝写入。该成员已不在集群中，请解除告警。</translation>
    </message>
    <message>
        <source>The learner %1 has caught up.</source>
        <translation>Learner %1 已追上进度。</translation>
    </message>
    <message>
        <source>It can be promoted to a voter.</source>
        <translation>可以将其提升为投票成员。</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 无响应。</translation>
    </message>
    <message>
        <source>Look at its process and its log, and start it again.</source>
        <translation>请检查其进程和日志，然后重新启动。</translation>
    </message>
    <message>
        <source>Look at its process and its log. If it is gone for good, remove it before you add another.</source>
        <translation>请检查其进程和日志。如果已无法恢复，请先移除它，再添加新成员。</translation>
    </message>
    <message>
        <source>%1 has a slow disk.</source>
        <translation>%1 的磁盘很慢。</translation>
    </message>
    <message>
        <source>Writing its log takes %1 (p99), and the limit is %2. Give etcd a faster disk, or one of its own.</source>
        <translation>写日志耗时 %1（p99），上限为 %2。请为 etcd 配备更快的磁盘或独占磁盘。</translation>
    </message>
    <message>
        <source>A commit to its database takes %1 (p99), and the limit is %2. Look for other load on that disk.</source>
        <translation>数据库提交耗时 %1（p99），上限为 %2。请检查该磁盘上是否有其他负载。</translation>
    </message>
    <message>
        <source>A peer answers %1 slowly.</source>
        <translation>有对等成员响应 %1 很慢。</translation>
    </message>
    <message>
        <source>A round trip takes %1 (p99), and the limit is %2. Check the network and the load of the members.</source>
        <translation>往返耗时 %1（p99），上限为 %2。请检查网络和各成员的负载。</translation>
    </message>
    <message>
        <source>Calls to %1 fail.</source>
        <translation>对 %1 的调用出现失败。</translation>
    </message>
    <message>
        <source>%1 is behind the leader.</source>
        <translation>%1 落后于 Leader。</translation>
    </message>
    <message>
        <source>It lacks %1 entries. If that number does not fall, check its disk and its network.</source>
        <translation>它落后 %1 个条目。如果该数字不下降，请检查其磁盘和网络。</translation>
    </message>
    <message>
        <source>%1 has the address of another member.</source>
        <translation>%1 与另一个成员地址相同。</translation>
    </message>
    <message>
        <source>Both advertise %1. Give each an address of its own.</source>
        <translation>两者都通告 %1。请为它们分配不同的地址。</translation>
    </message>
    <message>
        <source>%1 was added but never started.</source>
        <translation>%1 已添加，但从未启动。</translation>
    </message>
    <message>
        <source>Start it with the command on its page, or remove it.</source>
        <translation>请用其页面上的命令启动它，或将其移除。</translation>
    </message>
    <message>
        <source>%1 wants a login.</source>
        <translation>%1 要求登录。</translation>
    </message>
    <message>
        <source>%1 does not tell this user its status.</source>
        <translation>%1 不向此用户提供状态。</translation>
    </message>
    <message>
        <source>It refuses Maintenance.Status. %1</source>
        <translation>它拒绝了 Maintenance.Status。%1</translation>
    </message>
    <message>
        <source>%1 cannot be reached from here.</source>
        <translation>本机无法访问 %1。</translation>
    </message>
    <message>
        <source>Other members are connected to it. For its figures, add an address that works to this connection.</source>
        <translation>其他成员与它连接正常。要查看其数据，请为此连接添加一个可用的地址。</translation>
    </message>
    <message>
        <source>Whether it runs is not known. Add an address that works to this connection.</source>
        <translation>不知道它是否在运行。请为此连接添加一个可用的地址。</translation>
    </message>
    <message>
        <source>%1 reports an error.</source>
        <translation>%1 报告了错误。</translation>
    </message>
    <message>
        <source>It says “%1”. Look at its log.</source>
        <translation>内容为“%1”。请查看其日志。</translation>
    </message>
    <message>
        <source>Show Downgrade</source>
        <translation>显示降级</translation>
    </message>
    <message>
        <source>Nobody can sign in, because the cluster has no leader.</source>
        <translation>集群没有 Leader，因此任何人都无法登录。</translation>
    </message>
    <message>
        <source>Only two members vote, and both are needed. Three voters survive one failure.</source>
        <translation>只有两个成员参与投票，且缺一不可。三个投票成员可以承受一个故障。</translation>
    </message>
    <message>
        <source>The cluster works at an older version than its members run.</source>
        <translation>集群的工作版本低于其成员运行的版本。</translation>
    </message>
    <message>
        <source>A downgrade to %1 is enabled.</source>
        <translation>已启用到 %1 的降级。</translation>
    </message>
    <message>
        <source>They are %1. Finish the upgrade or the downgrade, one member at a time.</source>
        <translation>这些版本是 %1。请逐个成员完成升级或降级。</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is raised.</source>
        <translation>已触发 NOSPACE 告警。</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised.</source>
        <translation>已触发 CORRUPT 告警。</translation>
    </message>
    <message>
        <source>The cluster refuses writes. A user with the role root can see which member has to be replaced.</source>
        <translation>集群拒绝写入。具有 root 角色的用户可以看到需要替换哪个成员。</translation>
    </message>
    <message>
        <source>A member answers, but etcd needs a quorum to check a password. Start the missing members. Until then, a tab that is still signed in can read keys and save a snapshot. If the members are lost, copy the file member/snap/db of a survivor: it opens here as a snapshot, and a new cluster can be restored from it with --skip-hash-check.</source>
        <translation>有成员应答，但 etcd 需要法定人数才能验证密码。请启动缺失的成员。在此之前，仍处于登录状态的标签页可以读取键并保存快照。如果这些成员已丢失，请复制幸存成员的 member/snap/db 文件：它可以在此作为快照打开，也可加上 --skip-hash-check 恢复出新集群。</translation>
    </message>
    <message>
        <source>Only %1 of the quota of %2 is in use, so nothing has to be compacted or deleted.</source>
        <translation>%2 的配额中仅使用了 %1，因此无需压缩或删除任何内容。</translation>
    </message>
    <message>
        <source>If that frees too little, the current keys take the space: delete some, or raise --quota-backend-bytes.</source>
        <translation>如果释放的空间太少，说明空间被现有的键占用：请删除一些键，或调高 --quota-backend-bytes。</translation>
    </message>
    <message>
        <source>At the quota, etcd refuses new data. Defragment this member.</source>
        <translation>达到配额后 etcd 会拒绝新数据。请对此成员做碎片整理。</translation>
    </message>
    <message>
        <source>The cluster only reads and deletes. Defragment the members and disarm the alarm.</source>
        <translation>集群只能读取和删除。请对各成员做碎片整理并解除告警。</translation>
    </message>
    <message>
        <source>“End NOSPACE…” does both, but also discards all older revisions.</source>
        <translation>“处理 NOSPACE…”会完成这两步，但也会丢弃所有更早的修订版本。</translation>
    </message>
    <message>
        <source>%1 Start the missing members before any other work.</source>
        <translation>%1 请先启动缺失的成员，再做其他操作。</translation>
    </message>
    <message>
        <source>That is so while a downgrade is enabled, and for some seconds after it was disabled or after an upgrade.</source>
        <translation>降级启用期间，以及停用降级或升级后的几秒内，都会如此。</translation>
    </message>
    <message>
        <source>Once their storage has that version, replace the members with etcd %1, one at a time. Or disable the downgrade.</source>
        <translation>待成员的存储达到该版本后，逐个替换为 etcd %1。或者停用降级。</translation>
    </message>
    <message>
        <source>Defragmenting frees the space. The member does not answer meanwhile.</source>
        <translation>碎片整理可释放这些空间。期间该成员不会响应。</translation>
    </message>
    <message>
        <source>Yours was not sent to %1, because that address is not part of this connection.</source>
        <translation>您的登录信息未发送到 %1，因为该地址不属于此连接。</translation>
    </message>
    <message>
        <source>Calls to %1 no longer fail.</source>
        <translation>对 %1 的调用已不再失败。</translation>
    </message>
    <message>
        <source>%1 of them failed earlier in the last minute.</source>
        <translation>过去一分钟内较早时有 %1 失败。</translation>
    </message>
    <message>
        <source>%1 of them failed in the last minute. Its log may say why.</source>
        <translation>过去一分钟内有 %1 失败。原因可能见其日志。</translation>
    </message>
    <message>
        <source>This tab is signed out.</source>
        <translation>此标签页已退出登录。</translation>
    </message>
    <message>
        <source>Until you sign in, what is shown here may be old.</source>
        <translation>登录之前，此处显示的内容可能已过时。</translation>
    </message>
    <message>
        <source>The status of %1 is unknown.</source>
        <translation>%1 的状态未知。</translation>
    </message>
    <message>
        <source>Show Usage</source>
        <translation>显示用量</translation>
    </message>
    <message>
        <source>Compact…</source>
        <translation>压缩…</translation>
    </message>
    <message>
        <source>Watch Folder</source>
        <translation>监听文件夹</translation>
    </message>
    <message>
        <source>Watch Key</source>
        <translation>监听键</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
    <message>
        <source>The database of %1 will be full in about %2.</source>
        <translation>%1 的数据库将在约 %2 后写满。</translation>
    </message>
    <message>
        <source>It grows by %1 a second. At the quota, etcd refuses new data. Find what is written, and stop it or compact.</source>
        <translation>它每秒增长 %1。达到配额后，etcd 会拒绝新数据。请找出正在写入的内容并停止写入，或进行压缩。</translation>
    </message>
    <message>
        <source>The database keeps %1 revisions. Compact, and start etcd with --auto-compaction-retention.</source>
        <translation>数据库保留了 %1 个修订版本。请压缩，并使用 --auto-compaction-retention 启动 etcd。</translation>
    </message>
    <message>
        <source>One folder gets most of what is written.</source>
        <translation>大部分写入集中在一个文件夹。</translation>
    </message>
    <message>
        <source>One key gets most of what is written.</source>
        <translation>大部分写入集中在一个键。</translation>
    </message>
    <message>
        <source>%1 gets %2 of it, in %3 writes a second. Each stays until a compaction.</source>
        <translation>%1 占其中的 %2，每秒写入 %3 次。每次写入都会保留到压缩为止。</translation>
    </message>
    <message>
        <source>A value is near the request limit.</source>
        <translation>有一个值接近请求大小上限。</translation>
    </message>
    <message>
        <source>%1 has %2. By default, etcd refuses a request above 1.5 MiB. Split the value, or raise --max-request-bytes.</source>
        <translation>%1 的大小为 %2。etcd 默认拒绝超过 1.5 MiB 的请求。请拆分该值，或调高 --max-request-bytes。</translation>
    </message>
    <message>
        <source>Much history has not been compacted.</source>
        <translation>大量历史尚未压缩。</translation>
    </message>
    <message>
        <source>The cluster may be down, or the network between here and there.</source>
        <translation>可能是集群或通往集群的网络发生了故障。</translation>
    </message>
    <message>
        <source>A member answers, but etcd needs a quorum to check a password. Start the missing members. If they are lost, copy the file member/snap/db of a survivor, and restore a new cluster from it with --skip-hash-check.</source>
        <translation>有成员应答，但 etcd 需要法定人数才能验证密码。请启动缺失的成员。如果它们已丢失，请复制幸存成员的 member/snap/db 文件，并用 --skip-hash-check 从中恢复新集群。</translation>
    </message>
    <message>
        <source>Their hashes differ at revision %1. Replace the member that differs from the others.</source>
        <translation>它们在修订版本 %1 的哈希不同。请替换与其他成员不一致的成员。</translation>
    </message>
    <message>
        <source>No endpoint of this connection answers.</source>
        <translation>此连接的端点均无应答。</translation>
    </message>
    <message>
        <source>%1 answers at %2.</source>
        <translation>%1 在 %2 有应答。</translation>
    </message>
    <message>
        <source>The cluster does not accept the login.</source>
        <translation>集群不接受此登录。</translation>
    </message>
    <message>
        <source>What is known of the members may be old.</source>
        <translation>已知的成员信息可能已过时。</translation>
    </message>
    <message>
        <source>The server refuses Cluster.MemberList, so only the endpoints of this connection are known. %1</source>
        <translation>服务器拒绝 Cluster.MemberList，因此只知道此连接的端点。%1</translation>
    </message>
    <message>
        <source>Start it, or remove it.</source>
        <translation>请启动它，或将其移除。</translation>
    </message>
    <message>
        <source>Find Differing Keys…</source>
        <translation>查找不同的键…</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <translation>复制链接</translation>
    </message>
    <message>
        <source>The cluster refuses writes. etcd does not name the member that differs.</source>
        <translation>集群拒绝写入。etcd 未指明哪个成员不同。</translation>
    </message>
    <message>
        <source>Clients need no authentication.</source>
        <translation>客户端无需认证。</translation>
    </message>
    <message>
        <source>Whoever can reach %1 can read and change all keys. Turn authentication on, or require client certificates.</source>
        <translation>任何能访问 %1 的人都可以读取和修改所有键。请启用认证，或要求客户端证书。</translation>
    </message>
    <message>
        <source>Clients can connect without TLS.</source>
        <translation>客户端可以不经 TLS 连接。</translation>
    </message>
    <message>
        <source>etcd does not encrypt keys, values and passwords at %1, which is not a local address.</source>
        <translation>%1 不是本地地址，而 etcd 在该地址上不加密键、值和密码。</translation>
    </message>
    <message>
        <source>A peer address has no TLS.</source>
        <translation>有对等地址未使用 TLS。</translation>
    </message>
    <message>
        <source>etcd does not encrypt what members send to %1, and checks no certificate there.</source>
        <translation>etcd 不加密成员发往 %1 的数据，也不在该地址检查证书。</translation>
    </message>
    <message>
        <source>(Release data of %1.)</source>
        <translation>（版本数据截至 %1。）</translation>
    </message>
    <message>
        <source>The certificate of a root authority</source>
        <translation>某个根证书颁发机构的证书</translation>
    </message>
    <message>
        <source>The certificate of an intermediate authority</source>
        <translation>某个中间证书颁发机构的证书</translation>
    </message>
    <message>
        <source>Subject: “%1”. Valid until %2.</source>
        <translation>主体：“%1”。有效期至 %2。</translation>
    </message>
    <message>
        <source>From then on, the certificates that it has signed are refused. Renew it wherever it is installed.</source>
        <translation>此后，由它签发的证书都会被拒绝。请在所有安装了它的地方更新。</translation>
    </message>
    <message>
        <source>etcd %1 is not known to this program.</source>
        <translation>本程序不了解 etcd %1。</translation>
    </message>
    <message>
        <source>Its support and its faults were not checked.</source>
        <translation>未检查其支持状态和缺陷。</translation>
    </message>
    <message>
        <source>etcd %1 is out of support.</source>
        <translation>etcd %1 已停止支持。</translation>
    </message>
    <message>
        <source>The etcd project no longer fixes it.</source>
        <translation>etcd 项目不再为其提供修复。</translation>
    </message>
    <message>
        <source>etcd %1 is past its announced end of support.</source>
        <translation>etcd %1 已过公布的支持截止日期。</translation>
    </message>
    <message>
        <source>The etcd project has promised fixes until %1.</source>
        <translation>etcd 项目承诺提供修复至 %1。</translation>
    </message>
    <message>
        <source>The etcd project made its last fixes on %1.</source>
        <translation>etcd 项目于 %1 发布了最后的修复。</translation>
    </message>
    <message>
        <source>It is fixed in %1.</source>
        <translation>已在 %1 中修复。</translation>
    </message>
    <message>
        <source>A member that crashes or is killed under high load can lose committed writes.</source>
        <translation>成员在高负载下崩溃或被强制终止时，可能丢失已提交的写入。</translation>
    </message>
    <message>
        <source>If only one member votes, a crash can lose a write that was already confirmed.</source>
        <translation>只有一个投票成员时，崩溃可能丢失已确认的写入。</translation>
    </message>
    <message>
        <source>With authentication on, a member that joins or catches up by a snapshot can miss later writes.</source>
        <translation>启用认证时，通过快照加入或追赶的成员可能漏掉之后的写入。</translation>
    </message>
    <message>
        <source>With authentication on, a member that restarts after a change of users or roles can miss later writes.</source>
        <translation>启用认证时，在用户或角色变更后重启的成员可能漏掉之后的写入。</translation>
    </message>
    <message>
        <source>A member that crashes while it is defragmented can differ from the others afterwards.</source>
        <translation>在碎片整理期间崩溃的成员，之后可能与其他成员不一致。</translation>
    </message>
    <message>
        <source>After a defragmentation was interrupted, the next one can bring deleted data back.</source>
        <translation>碎片整理中断后，下一次整理可能使已删除的数据重新出现。</translation>
    </message>
    <message>
        <source>A member that gets a snapshot from the leader while it is defragmented can damage its database.</source>
        <translation>成员在碎片整理期间收到 Leader 的快照，可能损坏其数据库。</translation>
    </message>
    <message>
        <source>A transaction that writes, and also reads at a compacted revision, can make the members differ.</source>
        <translation>既写入又读取已压缩修订版本的事务，可能导致成员之间不一致。</translation>
    </message>
    <message>
        <source>Save a snapshot, then upgrade one member at a time.</source>
        <translation>先保存快照，再逐个升级成员。</translation>
    </message>
    <message>
        <source>etcd %1 comes after that. No minor version may be skipped.</source>
        <translation>之后再升级到 etcd %1。不可跳过次版本。</translation>
    </message>
    <message>
        <source>Before %1, all members need at least %2.</source>
        <translation>升级到 %1 之前，所有成员至少需要 %2。</translation>
    </message>
    <message>
        <source>%1 has no v2 API. If --enable-v2 is set, look for v2 data with “etcdutl check v2store”, and migrate it first.</source>
        <translation>%1 没有 v2 API。如果设置了 --enable-v2，请用“etcdutl check v2store”查找 v2 数据并先行迁移。</translation>
    </message>
    <message>
        <source>The next upgrade is to etcd %1.</source>
        <translation>下一步应升级到 etcd %1。</translation>
    </message>
    <message>
        <source>If authentication is on, a rolling upgrade to %1 is not supported.</source>
        <translation>启用认证时，不支持滚动升级到 %1。</translation>
    </message>
    <message>
        <source>etcd %1 has a fault that can lose data (%2).</source>
        <translation>etcd %1 存在可能丢失数据的缺陷（%2）。</translation>
    </message>
    <message>
        <source>etcd %1 has a rare fault (%2).</source>
        <translation>etcd %1 存在罕见缺陷（%2）。</translation>
    </message>
    <message>
        <source>etcd %1 has a fault that hits some clusters (%2).</source>
        <translation>etcd %1 存在影响部分集群的缺陷（%2）。</translation>
    </message>
    <message>
        <source>The folder</source>
        <comment>begins a sentence</comment>
        <translation>该文件夹</translation>
    </message>
    <message>
        <source>The key</source>
        <comment>begins a sentence</comment>
        <translation>该键</translation>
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
        <translation>1 字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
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
        <translation>自动检测</translation>
    </message>
    <message>
        <source>More Formats</source>
        <translation>更多格式</translation>
    </message>
    <message>
        <source>Wrapped In</source>
        <translation>外层封装</translation>
    </message>
    <message>
        <source>Character Set</source>
        <translation>字符集</translation>
    </message>
</context>
<context>
    <name>FormatName</name>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>二进制</translation>
    </message>
    <message>
        <source>String</source>
        <translation>字符串</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>时间戳</translation>
    </message>
    <message>
        <source>Slot</source>
        <translation>槽位</translation>
    </message>
    <message>
        <source>20 bytes</source>
        <translation>20 字节</translation>
    </message>
    <message>
        <source>32 bytes</source>
        <translation>32 字节</translation>
    </message>
    <message>
        <source>Set of OIDs</source>
        <translation>OID 集合</translation>
    </message>
    <message>
        <source>Set of UUIDs</source>
        <translation>UUID 集合</translation>
    </message>
    <message>
        <source>Set of Strings</source>
        <translation>字符串集合</translation>
    </message>
    <message>
        <source>Kubernetes Fields</source>
        <translation>Kubernetes 字段</translation>
    </message>
</context>
<context>
    <name>GainText</name>
    <message>
        <source>Whether this frees enough is not known, because no member tells its quota.</source>
        <translation>没有成员报告其配额，因此无法得知能否释放足够的空间。</translation>
    </message>
    <message>
        <source>This frees enough: about %1 will stay, and the limit is %2.</source>
        <translation>可以释放足够的空间：约剩 %1，须低于 %2。</translation>
    </message>
    <message>
        <source>By an estimate, this frees enough: about %1 will stay, and the limit is %2.</source>
        <translation>据估算，可以释放足够的空间：约剩 %1，须低于 %2。</translation>
    </message>
    <message>
        <source>This frees enough: at most %1 will stay, and the limit is %2.</source>
        <translation>可以释放足够的空间：最多剩 %1，须低于 %2。</translation>
    </message>
    <message>
        <source>Whether this frees enough is not known so far.</source>
        <translation>目前还不知道能否释放足够的空间。</translation>
    </message>
    <message>
        <source>Whether this frees enough is not known: the estimate cannot tell what fills the rest of the file. “Measure Exactly” in Usage can.</source>
        <translation>无法得知能否释放足够的空间：估算无法判断文件的其余部分被什么占用。“用量”中的“精确测量”可以判断。</translation>
    </message>
    <message>
        <source>This does not free enough: about %1 will stay, and the limit is %2.</source>
        <translation>无法释放足够的空间：约剩 %1，须低于 %2。</translation>
    </message>
    <message>
        <source>By an estimate, this does not free enough: about %1 will stay, and the limit is %2.</source>
        <translation>据估算，无法释放足够的空间：约剩 %1，须低于 %2。</translation>
    </message>
    <message>
        <source>Delete keys first, keep fewer revisions, or raise --quota-backend-bytes.</source>
        <translation>请先删除键、减少保留的修订版本，或调高 --quota-backend-bytes。</translation>
    </message>
</context>
<context>
    <name>HashText</name>
    <message>
        <source>Nothing was compared, because only one voter could be asked.</source>
        <translation>只能询问到一个投票成员，因此未做任何比较。</translation>
    </message>
    <message>
        <source>The hashes cannot be compared, because the members have compacted to different revisions. Try again in a moment.</source>
        <translation>各成员压缩到的修订版本不同，无法比较哈希。请稍后重试。</translation>
    </message>
    <message>
        <source>%1 of %2 voters were asked, and have the same data at revision %3.</source>
        <translation>已查询 %2 个投票成员中的 %1 个，它们在修订版本 %3 的数据一致。</translation>
    </message>
    <message>
        <source>%1: keys (HashKV) %2, whole database now (Hash) %3</source>
        <translation>%1：键（HashKV）%2，当前整个数据库（Hash）%3</translation>
    </message>
    <message>
        <source>%1: not reached, so its data is not known</source>
        <translation>%1：无法访问，因此其数据未知</translation>
    </message>
</context>
<context>
    <name>HintWords</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>No value has the field %1.</source>
        <translation>没有任何值包含字段 %1。</translation>
    </message>
    <message>
        <source>@key is the whole name, with its prefix.</source>
        <translation>@key 是包含前缀的完整键名。</translation>
    </message>
    <message>
        <source>This is no condition, so it was searched as text.</source>
        <translation>这不是条件，因此已按文本搜索。</translation>
    </message>
    <message>
        <source>The values are plain text or bytes, which have no fields. @value is the whole value.</source>
        <translation>这些值是纯文本或字节，没有字段。@value 表示整个值。</translation>
    </message>
    <message>
        <source>“%1” was read as one value.</source>
        <translation>“%1”被当作一个值。</translation>
    </message>
    <message>
        <source>The data of a Secret is compared in Base64.</source>
        <translation>Secret 的数据按 Base64 形式比较。</translation>
    </message>
    <message>
        <source>No built-in kind is called “%1”.</source>
        <translation>没有名为“%1”的内置类型。</translation>
    </message>
</context>
<context>
    <name>ImportFaultText</name>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>文件为空。</translation>
    </message>
    <message>
        <source>The format of this file is not recognised. Choose it under Format. For a snapshot, use File &gt; Open a File.</source>
        <translation>无法识别此文件的格式。请在“格式”中选择。快照请用“文件 &gt; 打开文件”。</translation>
    </message>
    <message>
        <source>This looks like the plain output of etcdctl, which is ambiguous: a line can be a key or part of a value. Run etcdctl get again with -w json, and import that.</source>
        <translation>这像是 etcdctl 的普通输出，其含义不明确：一行既可能是键，也可能是值的一部分。请加上 -w json 重新运行 etcdctl get，再导入其输出。</translation>
    </message>
    <message>
        <source>Line %1 is not valid JSON: “%2” cannot stand there. Look for a missing comma, quote or bracket.</source>
        <translation>第 %1 行不是有效的 JSON：此处不能出现“%2”。请检查是否缺少逗号、引号或括号。</translation>
    </message>
    <message>
        <source>Line %1 is incomplete: the file ends inside of a text, an object or an array. It may be cut short.</source>
        <translation>第 %1 行不完整：文件在文本、对象或数组的中间结束，可能被截断了。</translation>
    </message>
    <message>
        <source>Line %1 has a comma too many. Remove it.</source>
        <translation>第 %1 行多了一个逗号。请删除。</translation>
    </message>
    <message>
        <source>Line %1 has a comment, which JSON does not allow. Remove it.</source>
        <translation>第 %1 行有注释，而 JSON 不允许注释。请删除。</translation>
    </message>
    <message>
        <source>Line %1 has a name or text without straight double quotes (&quot;). JSON needs these.</source>
        <translation>第 %1 行的名称或文本没有使用半角双引号（&quot;）。JSON 要求使用这种引号。</translation>
    </message>
    <message>
        <source>Line %1 has a line break or tab inside of quotes. Close the quotes, or write \n or \t.</source>
        <translation>第 %1 行的引号内有换行或制表符。请闭合引号，或写成 \n 或 \t。</translation>
    </message>
    <message>
        <source>Line %1 has a backslash that JSON does not understand. Write \\ for a backslash.</source>
        <translation>第 %1 行有 JSON 无法识别的反斜杠。反斜杠请写成 \\。</translation>
    </message>
    <message>
        <source>Line %1 has %2, which is only half a character. Add the other half, or remove it.</source>
        <translation>第 %1 行的 %2 只是半个字符。请补上另一半，或将其删除。</translation>
    </message>
    <message>
        <source>Line %1 has a number that JSON does not allow, such as 007. Put it in quotes.</source>
        <translation>第 %1 行有 JSON 不允许的数字，例如 007。请加上引号。</translation>
    </message>
    <message>
        <source>Line %1 is nested too deeply. The limit is %2 levels.</source>
        <translation>第 %1 行嵌套过深。上限为 %2 层。</translation>
    </message>
    <message>
        <source>The entry in line %1 is too long.</source>
        <translation>第 %1 行的条目过长。</translation>
    </message>
    <message>
        <source>Line %1 has no JSON object where this format needs one. Check the line, or choose another format.</source>
        <translation>此格式在第 %1 行需要 JSON 对象。请检查该行，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 begins an object that lacks “%2”. Add it, or choose another format.</source>
        <translation>第 %1 行开始的对象缺少“%2”。请补上，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 begins an object that lacks its key or value, and has “%2”. Is that mistyped?</source>
        <translation>第 %1 行开始的对象缺少键或值，却有“%2”。是否拼写有误？</translation>
    </message>
    <message>
        <source>Line %1 gives “%2” twice in one object. Remove one of them.</source>
        <translation>第 %1 行的对象中“%2”出现了两次。请删除其中一个。</translation>
    </message>
    <message>
        <source>Line %1 gives “%2” a value of the wrong type, or out of range. Correct it.</source>
        <translation>第 %1 行中“%2”的值类型错误或超出范围。请更正。</translation>
    </message>
    <message>
        <source>Line %1 has a “%2” that is not Base64. Correct it, or choose another format.</source>
        <translation>第 %1 行的“%2”不是 Base64。请更正，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 names the encoding “%2”. Only utf8 and base64 can be read.</source>
        <translation>第 %1 行指定了编码“%2”。只能读取 utf8 和 base64。</translation>
    </message>
    <message>
        <source>The file has version %1 of its format. This release of Etcdscope reads only version 1.</source>
        <translation>该文件的格式版本为 %1。此版本的 Etcdscope 只能读取版本 1。</translation>
    </message>
    <message>
        <source>Line %1 is not valid YAML: %2. Check its indentation and quotes.</source>
        <translation>第 %1 行不是有效的 YAML：%2。请检查缩进和引号。</translation>
    </message>
    <message>
        <source>Line %1 begins a list or a text, which has no names for keys. Write “name: value”, or choose another format.</source>
        <translation>第 %1 行开始的是列表或文本，没有可用作键的名称。请写成“名称: 值”，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 has a list or a mapping in place of a name. If it is text, put it in quotes.</source>
        <translation>第 %1 行在名称的位置上是列表或映射。如果是文本，请加上引号。</translation>
    </message>
    <message>
        <source>Lines %1 and %2 both have the name “%3”. Remove one of them.</source>
        <translation>第 %1 行和第 %2 行都有名称“%3”。请删除其中一个。</translation>
    </message>
    <message>
        <source>Line %1 refers to the anchor “%2”, which is not complete before it. If it is text, put it in quotes.</source>
        <translation>第 %1 行引用的锚点“%2”在此之前没有完整定义。如果是文本，请加上引号。</translation>
    </message>
    <message>
        <source>Line %1 refers to the anchor “%2” outside of its value, which is kept as text. Write out what it stands for.</source>
        <translation>第 %1 行引用了其值之外的锚点“%2”，而该值按原文保留。请写出它所代表的内容。</translation>
    </message>
    <message>
        <source>Line %1 has the tag “%2”, which only its own program understands. Write the value instead.</source>
        <translation>第 %1 行的标签“%2”只有其所属程序才能理解。请直接写出值。</translation>
    </message>
    <message>
        <source>Line %1 has a !!binary value that is not Base64. Correct it.</source>
        <translation>第 %1 行的 !!binary 值不是 Base64。请更正。</translation>
    </message>
    <message>
        <source>With its aliases and nested names written out, the file is too large in line %1.</source>
        <translation>展开别名和嵌套名称后，文件在第 %1 行变得过大。</translation>
    </message>
    <message>
        <source>Several separators fit this table (%1). Choose one under Separator.</source>
        <translation>有多个分隔符适用于此表格（%1）。请在“分隔符”中选择一个。</translation>
    </message>
    <message>
        <source>The table does not say which columns have the keys and the values. Choose them under Key column and Value column.</source>
        <translation>表格未表明哪一列是键、哪一列是值。请在“键列”和“值列”中选择。</translation>
    </message>
    <message>
        <source>Line %1 may have the names of the columns, or already a key. Say which it is.</source>
        <translation>第 %1 行可能是列名，也可能已经是键。请指明是哪一种。</translation>
    </message>
    <message>
        <source>Line %1 opens a quote that is never closed. Close it.</source>
        <translation>第 %1 行的引号没有闭合。请将其闭合。</translation>
    </message>
    <message>
        <source>Line %1 has text after a closing quote. Put the whole value in quotes.</source>
        <translation>第 %1 行的右引号后还有文本。请把整个值放在引号内。</translation>
    </message>
    <message>
        <source>Line %1 has %2 cells, but the table has %3 columns. Put quotes around values that contain the separator, or choose another one.</source>
        <translation>第 %1 行有 %2 个单元格，但表格只有 %3 列。请给含分隔符的值加上引号，或选择其他分隔符。</translation>
    </message>
    <message>
        <source>Line %1 has too few cells: %2 of %3. Complete it, or choose another separator.</source>
        <translation>第 %1 行的单元格太少：只有 %2 个，需要 %3 个。请补全，或选择其他分隔符。</translation>
    </message>
    <message>
        <source>Line %1 has text but no key. Give it a key, or remove it.</source>
        <translation>第 %1 行有文本但没有键。请补上键，或删除该行。</translation>
    </message>
    <message>
        <source>Line %1 has no whole number of seconds in the column “%2”. Correct the cell, or empty it.</source>
        <translation>第 %1 行的“%2”列不是整数秒。请更正或清空该单元格。</translation>
    </message>
    <message>
        <source>Line %1 has a value that the export decoded from %2, so its bytes are not in the file. Remove the entry, or export as JSON Lines.</source>
        <translation>第 %1 行的值在导出时已从 %2 解码，文件中没有其原始字节。请删除该条目，或导出为 JSON Lines。</translation>
    </message>
    <message>
        <source>This YAML export of an earlier release does not tell text from decoded values. Export the keys again.</source>
        <translation>这是早期版本导出的 YAML，无法区分文本和解码后的值。请重新导出这些键。</translation>
    </message>
    <message>
        <source>Line %1 is not NAME=value. Correct it, or choose another format.</source>
        <translation>第 %1 行不是 NAME=值 的形式。请更正，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 means one thing in .env and another in .properties. Say which the file is.</source>
        <translation>第 %1 行在 .env 和 .properties 中含义不同。请指明文件的格式。</translation>
    </message>
    <message>
        <source>Line %1 has a \u that is no whole character. Write \\ for a backslash.</source>
        <translation>第 %1 行的 \u 不是完整的字符。反斜杠请写成 \\。</translation>
    </message>
    <message>
        <source>Line %1 is not pairs of hex digits, as etcd-workbench writes them. Correct it, or choose another format.</source>
        <translation>第 %1 行不是 etcd-workbench 所写的成对十六进制数字。请更正，或选择其他格式。</translation>
    </message>
    <message>
        <source>Line %1 has a key, but no value follows. The file may be cut short.</source>
        <translation>第 %1 行的键后面没有值。文件可能被截断了。</translation>
    </message>
    <message>
        <source>The folder cannot be read: %1.</source>
        <translation>无法读取文件夹：%1。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>The file %1 is too large for a value.</source>
        <translation>文件 %1 过大，无法作为值。</translation>
    </message>
    <message>
        <source>The path %1 is too long for a key.</source>
        <translation>路径 %1 过长，无法作为键。</translation>
    </message>
    <message>
        <source>The files %1 and %2 stand for the same key. Remove one of them.</source>
        <translation>文件 %1 和 %2 对应同一个键。请删除其中一个。</translation>
    </message>
    <message>
        <source>The folder has more than the limit of %1 files and folders. Choose a folder inside it.</source>
        <translation>该文件夹中的文件和文件夹超过了 %1 个的上限。请选择其中的子文件夹。</translation>
    </message>
    <message>
        <source>The name of %1 looks encoded, but is not one that an export writes. Rename the file.</source>
        <translation>%1 的名称看似经过编码，但不是导出时写出的名称。请重命名该文件。</translation>
    </message>
</context>
<context>
    <name>ImportText</name>
    <message>
        <source>Etcdscope export</source>
        <translation>Etcdscope 导出文件</translation>
    </message>
    <message>
        <source>etcdctl JSON</source>
        <translation>etcdctl JSON</translation>
    </message>
    <message>
        <source>etcdctl text</source>
        <translation>etcdctl 文本</translation>
    </message>
    <message>
        <source>v2 dump</source>
        <translation>v2 转储</translation>
    </message>
    <message>
        <source>Consul export</source>
        <translation>Consul 导出文件</translation>
    </message>
    <message>
        <source>dbx export</source>
        <translation>dbx 导出文件</translation>
    </message>
    <message>
        <source>TableCraft export</source>
        <translation>TableCraft 导出文件</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Comma</source>
        <translation>逗号</translation>
    </message>
    <message>
        <source>Semicolon</source>
        <translation>分号</translation>
    </message>
    <message>
        <source>Tab</source>
        <comment>the character</comment>
        <translation>制表符</translation>
    </message>
    <message>
        <source>Vertical bar</source>
        <translation>竖线</translation>
    </message>
    <message>
        <source>in a code fence</source>
        <translation>位于代码块中</translation>
    </message>
    <message>
        <source>Read as %1.</source>
        <translation>已按 %1 读取。</translation>
    </message>
    <message>
        <source>Read as %1 (%2).</source>
        <translation>已按 %1 读取（%2）。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln title row(s) above the header.</source>
        <translation>
            <numerusform>已略过标题行上方的 %Ln 行。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln exact repetition(s) of a key.</source>
        <translation>
            <numerusform>已略过 %Ln 个完全重复的键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The file has keys without values, as from --keys-only. Missing keys are created empty, and existing keys keep their values.</source>
        <translation>文件中的键没有值，像是 --keys-only 的输出。缺少的键将以空值创建，已存在的键保留原值。</translation>
    </message>
    <message>
        <source>etcd had more keys than the file has, as after --limit.</source>
        <translation>etcd 中的键比文件中的多，像是使用了 --limit。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln cell(s) will keep an apostrophe that guards against formulas.</source>
        <translation>
            <numerusform>%Ln 个单元格将保留用于防止公式的撇号。</numerusform>
        </translation>
    </message>
    <message>
        <source>Not imported from the file: %1.</source>
        <translation>文件中未导入的内容：%1。</translation>
    </message>
    <message>
        <source>Line %1 has \n, \t or \\, which are imported as they stand. jq and MySQL write them as escapes.</source>
        <translation>第 %1 行含有 \n、\t 或 \\，将按原样导入。jq 和 MySQL 用它们表示转义。</translation>
    </message>
    <message>
        <source>In line %1, # begins a comment or a backslash an escape, as for Docker Compose. docker run keeps both in the value.</source>
        <translation>第 %1 行中，# 被当作注释的开头或反斜杠被当作转义符，与 Docker Compose 相同。docker run 会把两者保留在值中。</translation>
    </message>
    <message>
        <source>Every value looks like Base64, and is imported as it stands. If jq has decoded only the keys, import etcdctl’s own output instead.</source>
        <translation>每个值看起来都是 Base64，将按原样导入。如果 jq 只解码了键，请改为导入 etcdctl 的原始输出。</translation>
    </message>
    <message>
        <source>The values were decoded from Base64, and some give no text. If jq has decoded them already, import etcdctl’s own output instead.</source>
        <translation>这些值已从 Base64 解码，其中一些不是文本。如果 jq 已经解码过它们，请改为导入 etcdctl 的原始输出。</translation>
    </message>
</context>
<context>
    <name>JobText</name>
    <message>
        <source>Deleting keys</source>
        <translation>正在删除键</translation>
    </message>
    <message>
        <source>Renaming keys</source>
        <translation>正在重命名键</translation>
    </message>
    <message>
        <source>Duplicating keys</source>
        <translation>正在克隆键</translation>
    </message>
    <message>
        <source>Applying changes</source>
        <translation>正在应用更改</translation>
    </message>
    <message>
        <source>Running a transaction</source>
        <translation>正在运行事务</translation>
    </message>
    <message>
        <source>Copying keys</source>
        <translation>正在复制键</translation>
    </message>
    <message>
        <source>Running maintenance</source>
        <translation>正在维护</translation>
    </message>
    <message>
        <source>Changing users and roles</source>
        <translation>正在更改用户和角色</translation>
    </message>
    <message>
        <source>Exporting keys</source>
        <translation>正在导出键</translation>
    </message>
    <message>
        <source>Saving a snapshot</source>
        <translation>正在保存快照</translation>
    </message>
    <message>
        <source>Recording events</source>
        <translation>正在录制事件</translation>
    </message>
    <message>
        <source>Measuring the database</source>
        <translation>正在测量数据库</translation>
    </message>
    <message>
        <source>Checking objects</source>
        <translation>正在检查对象</translation>
    </message>
    <message>
        <source>Comparing members</source>
        <translation>正在比较成员</translation>
    </message>
</context>
<context>
    <name>KeyText</name>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>请输入键。</translation>
    </message>
    <message>
        <source>This request is %1. Servers accept up to %2 by default (--max-request-bytes). You can still try: your edit is kept.</source>
        <translation>此请求大小为 %1。服务器默认最多接受 %2（--max-request-bytes）。你仍可以尝试，编辑内容不会丢失。</translation>
    </message>
</context>
<context>
    <name>KeyTreeAccessible</name>
    <message>
        <source>level %1</source>
        <translation>第 %1 级</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>LeaseText</name>
    <message>
        <source>a lock or an election</source>
        <translation>锁或选举</translation>
    </message>
    <message>
        <source>Kubernetes events</source>
        <translation>Kubernetes 事件</translation>
    </message>
    <message>
        <source>a Kubernetes API server</source>
        <translation>Kubernetes API 服务器</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more key(s)</source>
        <translation>
            <numerusform>另有 %Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>keys that this user may not read</source>
        <translation>此用户无权读取的键</translation>
    </message>
    <message>
        <source>no keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>no loaded keys</source>
        <translation>没有已加载的键</translation>
    </message>
    <message>
        <source>%1
Lease %2, in decimal %3</source>
        <translation>%1
租约 %2，十进制为 %3</translation>
    </message>
    <message>
        <source>not in the snapshot</source>
        <translation>不在快照中</translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>%1 前过期</translation>
    </message>
    <message>
        <source>revoked %1 ago</source>
        <translation>%1 前被吊销</translation>
    </message>
    <message>
        <source>ended %1 ago</source>
        <translation>%1 前结束</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>正在查询…</translation>
    </message>
    <message>
        <source>extended by a change of leader</source>
        <translation>因 Leader 切换而延长</translation>
    </message>
    <message>
        <source>overdue, waiting for the leader</source>
        <translation>已到期，等待 Leader 处理</translation>
    </message>
    <message>
        <source>granted for %1</source>
        <translation>时长 %1</translation>
    </message>
    <message>
        <source>extended</source>
        <translation>已延长</translation>
    </message>
    <message>
        <source>by a change of leader</source>
        <translation>因 Leader 切换</translation>
    </message>
    <message>
        <source>overdue</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>waiting for the leader</source>
        <translation>等待 Leader 处理</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>已删除 %1</translation>
    </message>
    <message>
        <source>by you</source>
        <translation>由你操作</translation>
    </message>
    <message>
        <source>this window</source>
        <translation>本窗口</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>每 %1 一次</translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation>已有 %1 未续约</translation>
    </message>
    <message>
        <source>nobody for %1</source>
        <translation>已有 %1 无人续约</translation>
    </message>
    <message>
        <source>last by this window</source>
        <translation>上次由本窗口续约</translation>
    </message>
    <message>
        <source>extended by a new leader</source>
        <translation>被新 Leader 延长</translation>
    </message>
    <message>
        <source>was renewed every %1</source>
        <translation>曾每 %1 续约一次</translation>
    </message>
    <message>
        <source>was renewed before</source>
        <translation>曾被续约</translation>
    </message>
    <message>
        <source>another client</source>
        <translation>其他客户端</translation>
    </message>
    <message>
        <source>about every %1</source>
        <translation>约每 %1 一次</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1 前</translation>
    </message>
    <message>
        <source>The lease does not exist. It may have expired.</source>
        <translation>租约不存在，可能已过期。</translation>
    </message>
    <message>
        <source>A lease with this ID already exists.</source>
        <translation>已存在此 ID 的租约。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the change may or may not have happened.</source>
        <translation>集群未响应，变更可能已生效，也可能没有。</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>未写入任何内容。</translation>
    </message>
    <message>
        <source>Only %1 of %2 keys were written.</source>
        <translation>%2 个键中只写入了 %1 个。</translation>
    </message>
    <message>
        <source>A key that somebody else has written or deleted in the meantime is left alone.</source>
        <translation>在此期间被他人写入或删除的键不会改动。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>ended at an unknown time</source>
        <translation>已结束，时间未知</translation>
    </message>
    <message>
        <source>nobody so far</source>
        <translation>目前没有</translation>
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
        <translation>二进制，%1</translation>
    </message>
    <message>
        <source>not %1, %2</source>
        <translation>不是 %1，%2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>format, size</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <comment>a changed field, the number of others</comment>
        <translation>%1，另有 %2 处</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>（空）</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <comment>a key and its provider</comment>
        <translation>用 %1 加密</translation>
    </message>
</context>
<context>
    <name>LockText</name>
    <message>
        <source>v3 · election of etcd&apos;s own clients</source>
        <translation>v3 · etcd 官方客户端的选举</translation>
    </message>
    <message>
        <source>v3 · lock of etcd&apos;s own clients</source>
        <translation>v3 · etcd 官方客户端的锁</translation>
    </message>
    <message>
        <source>v3 · lock of python-etcd3</source>
        <translation>v3 · python-etcd3 的锁</translation>
    </message>
    <message>
        <source>v3 · Kubernetes lease</source>
        <translation>v3 · Kubernetes 租约</translation>
    </message>
    <message>
        <source>v2 · lock of python-etcd</source>
        <translation>v2 · python-etcd 的锁</translation>
    </message>
    <message>
        <source>v2 · election by in-order keys</source>
        <translation>v2 · 基于有序键的选举</translation>
    </message>
    <message>
        <source>another key below its name</source>
        <translation>其名称下的其他键</translation>
    </message>
    <message>
        <source>%1 (this window)</source>
        <translation>%1（本窗口）</translation>
    </message>
    <message>
        <source>this window</source>
        <translation>本窗口</translation>
    </message>
    <message>
        <source>this window, earlier</source>
        <translation>本窗口（之前）</translation>
    </message>
    <message>
        <source>named by its other keys</source>
        <translation>名称取自它的其他键</translation>
    </message>
    <message>
        <source>no name known</source>
        <translation>名称未知</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>正在查询…</translation>
    </message>
    <message>
        <source>free since %1</source>
        <translation>自 %1 起空闲</translation>
    </message>
    <message>
        <source>expired: %1</source>
        <translation>已过期：%1</translation>
    </message>
    <message>
        <source>last: %1</source>
        <translation>上一个：%1</translation>
    </message>
    <message>
        <source>not renewed for %1</source>
        <translation>已有 %1 未续约</translation>
    </message>
    <message>
        <source>renewed %1 ago</source>
        <translation>%1 前续约</translation>
    </message>
    <message>
        <source>over %1</source>
        <translation>超过 %1</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>未列出</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message numerus="yes">
        <source>%Ln candidate(s)</source>
        <translation>
            <numerusform>%Ln 个候选者</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>expired at %1</source>
        <translation>过期于 %1</translation>
    </message>
    <message>
        <source>led until %1</source>
        <translation>担任 Leader 至 %1</translation>
    </message>
    <message>
        <source>held it until %1</source>
        <translation>持有至 %1</translation>
    </message>
    <message>
        <source>before %1</source>
        <comment>since before 14:21</comment>
        <translation>%1 之前</translation>
    </message>
    <message>
        <source>has stopped renewing</source>
        <translation>已停止续约</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation>值：%1</translation>
    </message>
    <message>
        <source>Created at revision %1, with the lease %2</source>
        <translation>创建于修订版本 %1，租约为 %2</translation>
    </message>
    <message>
        <source>Created at index %1</source>
        <translation>创建于索引 %1</translation>
    </message>
    <message>
        <source>Renewed at %1 by its holder&apos;s clock</source>
        <translation>按持有者的时钟，续约于 %1</translation>
    </message>
    <message>
        <source>No leader.</source>
        <translation>没有 Leader。</translation>
    </message>
    <message>
        <source>Not held.</source>
        <translation>无人持有。</translation>
    </message>
    <message>
        <source>%1 has stopped renewing it.</source>
        <translation>%1 已停止续约。</translation>
    </message>
    <message numerus="yes">
        <source>Led by %1, with %Ln other candidate(s).</source>
        <translation>
            <numerusform>Leader 是 %1，另有 %Ln 个候选者。</numerusform>
        </translation>
    </message>
    <message>
        <source>Led by %1.</source>
        <translation>Leader 是 %1。</translation>
    </message>
    <message numerus="yes">
        <source>Held by %1, which blocks %Ln other(s).</source>
        <translation>
            <numerusform>由 %1 持有，阻塞了另外 %Ln 个客户端。</numerusform>
        </translation>
    </message>
    <message>
        <source>Held by %1.</source>
        <translation>由 %1 持有。</translation>
    </message>
    <message>
        <source>The first key does not expire. It stays until somebody deletes it.</source>
        <translation>排在首位的键不会过期，会一直保留到有人删除它。</translation>
    </message>
    <message>
        <source>If renewals stop, %1 is next when the time is up.</source>
        <translation>如果停止续约，到期后将轮到 %1。</translation>
    </message>
    <message>
        <source>This window holds the lock.</source>
        <translation>本窗口持有此锁。</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is the leader.</source>
        <translation>本窗口的候选者是 Leader。</translation>
    </message>
    <message>
        <source>This window is requesting the lock…</source>
        <translation>本窗口正在请求锁…</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is joining…</source>
        <translation>本窗口的候选者正在加入…</translation>
    </message>
    <message>
        <source>This window is releasing the lock…</source>
        <translation>本窗口正在释放锁…</translation>
    </message>
    <message>
        <source>This window&apos;s candidate is resigning…</source>
        <translation>本窗口的候选者正在卸任…</translation>
    </message>
    <message numerus="yes">
        <source>%1 Its lease has %Ln other key(s), which will expire after a release.</source>
        <translation>
            <numerusform>%1其租约还绑定了另外 %Ln 个键，释放后它们会过期。</numerusform>
        </translation>
    </message>
    <message>
        <source>It ends when its TTL runs out, unless renewing works again.</source>
        <translation>除非续约恢复正常，否则它将在 TTL 到期时结束。</translation>
    </message>
    <message>
        <source>Retrying…</source>
        <translation>正在重试…</translation>
    </message>
    <message>
        <source>The lock “%1” was lost because it could not be renewed in time. %2</source>
        <translation>未能及时续约，已失去锁“%1”。%2</translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost because it could not be renewed in time. %2</source>
        <translation>未能及时续约，已失去“%1”的候选资格。%2</translation>
    </message>
    <message>
        <source>The lock “%1” was lost. It expired, or somebody broke it.</source>
        <translation>已失去锁“%1”。它已过期，或被他人强制释放。</translation>
    </message>
    <message>
        <source>The candidate in “%1” was lost. It expired, or somebody removed it.</source>
        <translation>已失去“%1”的候选资格。它已过期，或被他人移除。</translation>
    </message>
    <message>
        <source>The lock “%1” could not be acquired. %2</source>
        <translation>无法获取锁“%1”。%2</translation>
    </message>
    <message>
        <source>The candidate could not join “%1”. %2</source>
        <translation>候选者无法加入“%1”。%2</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lock “%1” may have been requested. If it appears in the list, break it there. %2</source>
        <translation>集群未响应，对锁“%1”的请求可能已生效。如果它出现在列表中，请在那里强制释放。%2</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the candidate may have joined “%1”. If it appears in the list, remove it there. %2</source>
        <translation>集群未响应，候选者可能已加入“%1”。如果它出现在列表中，请在那里移除。%2</translation>
    </message>
    <message>
        <source>Gave up waiting for “%1”.</source>
        <translation>已放弃等待“%1”。</translation>
    </message>
    <message>
        <source>Released “%1”.</source>
        <translation>已释放“%1”。</translation>
    </message>
    <message>
        <source>Resigned from “%1”.</source>
        <translation>已从“%1”卸任。</translation>
    </message>
    <message>
        <source>v3 · leader key on a lease</source>
        <translation>v3 · 绑定租约的 Leader 键</translation>
    </message>
    <message>
        <source>v2 · leader key with a TTL</source>
        <translation>v2 · 带 TTL 的 Leader 键</translation>
    </message>
    <message>
        <source>Clients that wait for it leave no key, so they cannot be listed.</source>
        <translation>等待中的客户端不会留下键，因此无法列出。</translation>
    </message>
    <message>
        <source>blocks the lock, but is not its client</source>
        <translation>阻塞此锁，但不是其客户端</translation>
    </message>
    <message>
        <source>waiting since %1</source>
        <translation>自 %1 起等待</translation>
    </message>
    <message>
        <source>leader since %1</source>
        <translation>自 %1 起为 Leader</translation>
    </message>
    <message>
        <source>holder since %1</source>
        <translation>自 %1 起持有</translation>
    </message>
    <message numerus="yes">
        <source>This window is waiting behind %n other(s).</source>
        <translation>
            <numerusform>此窗口正在等待，前面还有 %n 个。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message>
        <source>Unsaved edits</source>
        <translation>有未保存的编辑</translation>
    </message>
    <message>
        <source>Operations still running</source>
        <translation>仍有操作在进行</translation>
    </message>
    <message>
        <source>Locks still held</source>
        <translation>仍持有锁</translation>
    </message>
    <message>
        <source>Leases still kept alive</source>
        <translation>仍在为租约保活</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) in %1</source>
        <translation>
            <numerusform>%1 中有 %n 处未保存的编辑</numerusform>
        </translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message numerus="yes">
        <source>%n lock(s) or candidate(s) in %1</source>
        <translation>
            <numerusform>%1 中有 %n 个锁或候选者</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lease(s) kept alive in %1</source>
        <translation>
            <numerusform>%1 中有 %n 个租约正在保活</numerusform>
        </translation>
    </message>
    <message>
        <source>These edits are not kept on this computer and will be lost.</source>
        <translation>这些编辑未保留在本机，将会丢失。</translation>
    </message>
    <message>
        <source>An operation that is stopped now stays half done. Only a copy may be continued later.</source>
        <translation>现在停止的操作会只完成一部分。只有复制操作以后可能可以继续。</translation>
    </message>
    <message>
        <source>Locks and candidates are released when you close. If that fails, they end with their TTL. Without a TTL, somebody has to remove them.</source>
        <translation>关闭时会释放锁和候选者。如果释放失败，它们将随 TTL 到期而结束；没有 TTL 的只能由人移除。</translation>
    </message>
    <message>
        <source>A lease that nobody keeps alive expires, and its keys are deleted.</source>
        <translation>无人保活的租约会过期，其键将被删除。</translation>
    </message>
    <message>
        <source>&amp;Discard and Close</source>
        <translation>丢弃并关闭(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Close Anyway</source>
        <translation>仍然关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Discard Edits</source>
        <translation>丢弃编辑(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Discard and Release</source>
        <translation>丢弃并释放(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Release and Close</source>
        <translation>释放并关闭(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation>继续编辑(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Keep Running</source>
        <translation>继续运行(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Keep Open</source>
        <translation>保持打开(&amp;K)</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>what is done, where</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Copying keys from %1 to %2</source>
        <translation>正在将键从 %1 复制到 %2</translation>
    </message>
    <message>
        <source>Closing stops this work, which changes nothing in the cluster. An unfinished export or snapshot leaves no file.</source>
        <translation>关闭会停止这项工作，它不会更改集群。未完成的导出或快照不会留下文件。</translation>
    </message>
</context>
<context>
    <name>ManifestSentences</name>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>Use kubectl apply --server-side: an object is too large for a plain apply.</source>
        <translation>请使用 kubectl apply --server-side：有对象过大，无法用普通的 apply。</translation>
    </message>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>任何拿到该文件的人都能读取其中的 %Ln 个 Secret。</numerusform>
        </translation>
    </message>
    <message>
        <source>Left out: %1 %2 (%3).</source>
        <comment>a kind, names, the reason</comment>
        <translation>已略过：%1 %2（%3）。</translation>
    </message>
    <message>
        <source>%1 %2: %3</source>
        <comment>a kind, names, advice</comment>
        <translation>%1 %2：%3</translation>
    </message>
    <message>
        <source>Apply the file twice: kubectl finds a new kind only the second time. Its CustomResourceDefinitions replace those of the whole cluster.</source>
        <translation>请应用此文件两次：kubectl 第二次才能找到新的类别。其中的 CustomResourceDefinition 会替换整个集群中的同名定义。</translation>
    </message>
    <message>
        <source>No manifest for %1 %2: %3</source>
        <comment>a kind, names, the reason</comment>
        <translation>%1 %2 没有清单：%3</translation>
    </message>
    <message>
        <source>There is no namespace “%1”. These exist: %2.</source>
        <translation>没有命名空间“%1”。现有：%2。</translation>
    </message>
    <message>
        <source>There is no namespace “%1”. Of the %2 that exist, these are the nearest: %3.</source>
        <translation>没有命名空间“%1”。现有的 %2 个中最接近的是：%3。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln manifest(s)</source>
        <translation>
            <numerusform>%Ln 个清单</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln object(s) that could not be decrypted: %1.</source>
        <translation>
            <numerusform>已略过 %Ln 个无法解密的对象：%1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) without a readable Kubernetes object: %1.</source>
        <translation>
            <numerusform>已略过 %Ln 个不含可读 Kubernetes 对象的键：%1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) lost fields that are not known or not UTF-8: %1.</source>
        <translation>
            <numerusform>%Ln 个对象丢失了未知或非 UTF-8 的字段：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply the file twice: objects may stand before their namespace or their definition.</source>
        <translation>请应用此文件两次：对象可能排在其命名空间或定义之前。</translation>
    </message>
    <message>
        <source>Made by Kubernetes</source>
        <translation>由 Kubernetes 创建</translation>
    </message>
</context>
<context>
    <name>Manifests</name>
    <message>
        <source>Manifests need the v3 API.</source>
        <translation>清单需要 v3 API。</translation>
    </message>
    <message numerus="yes">
        <source>Read %Ln object(s)…</source>
        <translation>
            <numerusform>已读取 %Ln 个对象…</numerusform>
        </translation>
    </message>
    <message>
        <source>No Kubernetes objects were found. If you know their prefix, give it with --prefix.</source>
        <translation>未找到 Kubernetes 对象。如果知道它们的前缀，请用 --prefix 指定。</translation>
    </message>
    <message>
        <source>Several clusters keep their objects here: %1. Choose one with --prefix.</source>
        <translation>有多个集群在此存储对象：%1。请用 --prefix 选择一个。</translation>
    </message>
    <message>
        <source>A namespace has objects all over %1, but only a part of that may be read.</source>
        <translation>命名空间的对象分布在整个 %1 中，但只能读取其中一部分。</translation>
    </message>
    <message>
        <source>If it was deleted, try an older revision with --rev, or an older snapshot.</source>
        <translation>如果它已被删除，请用 --rev 尝试更早的修订版本，或使用更早的快照。</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>无法写入输出：%1</translation>
    </message>
    <message numerus="yes">
        <source>Printed %1 of %Ln object(s) of the namespace “%2”, as at revision %3.</source>
        <translation>
            <numerusform>已输出命名空间“%2”的 %Ln 个对象中的 %1 个，取自修订版本 %3。</numerusform>
        </translation>
    </message>
    <message>
        <source>Give the EncryptionConfiguration with --encryption-config.</source>
        <translation>请用 --encryption-config 指定 EncryptionConfiguration。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) have no manifest.</source>
        <translation>
            <numerusform>%Ln 个对象没有清单。</numerusform>
        </translation>
    </message>
    <message>
        <source>Give exactly one namespace, with --namespace NAME.</source>
        <translation>请用 --namespace NAME 指定恰好一个命名空间。</translation>
    </message>
    <message>
        <source>The namespace whose objects are printed.</source>
        <translation>要输出其对象的命名空间。</translation>
    </message>
    <message>
        <source>Also prints Events, and the objects that Kubernetes makes again.</source>
        <translation>同时输出 Event 以及 Kubernetes 会重新创建的对象。</translation>
    </message>
    <message>
        <source>Prints a namespace of Kubernetes for kubectl apply.</source>
        <translation>输出 Kubernetes 的一个命名空间，供 kubectl apply 使用。</translation>
    </message>
    <message>
        <source>The output has the real values of Secrets. Standard error says what was left out.</source>
        <translation>输出包含 Secret 的真实值。标准错误会说明略过了什么。</translation>
    </message>
    <message>
        <source>Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0, or 2 after an error or if an object has no manifest.</source>
        <translation>未指定来源时使用 ETCDCTL_ 变量，其次是 127.0.0.1:2379。
退出状态：0；出错或有对象没有清单时为 2。</translation>
    </message>
    <message>
        <source>No Kubernetes namespace was found at revision %1.</source>
        <translation>在修订版本 %1 未找到 Kubernetes 命名空间。</translation>
    </message>
    <message>
        <source>Searched below %1. For another prefix, use --prefix.</source>
        <translation>已在 %1 下查找。如需其他前缀，请使用 --prefix。</translation>
    </message>
    <message>
        <source>It may exist at another revision.</source>
        <translation>它可能存在于其他修订版本中。</translation>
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
        <translation>%1%</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>往返时间</translation>
    </message>
    <message>
        <source>Entries behind the leader</source>
        <translation>落后 Leader 的条目数</translation>
    </message>
    <message>
        <source>Database file</source>
        <translation>数据库文件</translation>
    </message>
    <message>
        <source>In use</source>
        <translation>已用</translation>
    </message>
    <message>
        <source>Quota</source>
        <translation>配额</translation>
    </message>
    <message>
        <source>Calls per second</source>
        <translation>每秒调用数</translation>
    </message>
    <message>
        <source>Failed calls</source>
        <translation>失败的调用</translation>
    </message>
    <message>
        <source>Open watches and keep-alives</source>
        <translation>活动的监听和保活</translation>
    </message>
    <message>
        <source>Log to disk, p99</source>
        <translation>WAL 落盘，p99</translation>
    </message>
    <message>
        <source>Commit to database, p99</source>
        <translation>数据库提交，p99</translation>
    </message>
    <message>
        <source>Between members, p99</source>
        <translation>成员间延迟，p99</translation>
    </message>
    <message>
        <source>Leader changes since start</source>
        <translation>启动以来 Leader 切换次数</translation>
    </message>
    <message>
        <source>Proposals committed per second</source>
        <translation>每秒提交的提案数</translation>
    </message>
    <message>
        <source>Applied per second</source>
        <translation>每秒应用数</translation>
    </message>
    <message>
        <source>Proposals pending</source>
        <translation>待处理提案</translation>
    </message>
    <message>
        <source>Failed per second</source>
        <translation>每秒失败数</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message>
        <source>Traffic to clients</source>
        <translation>发往客户端的流量</translation>
    </message>
    <message>
        <source>From clients</source>
        <translation>来自客户端</translation>
    </message>
    <message numerus="yes">
        <source>%n voter(s), %1 known to run, %2 needed.</source>
        <translation>
            <numerusform>%n 个投票成员，已知 %1 个在运行，需要 %2 个。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 No member may fail.</source>
        <translation>%1不能容忍任何成员故障。</translation>
    </message>
    <message numerus="yes">
        <source>%1 %n member(s) may fail.</source>
        <translation>
            <numerusform>%1可容忍 %n 个成员故障。</numerusform>
        </translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Behind</source>
        <translation>落后</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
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
        <translation>投票成员</translation>
    </message>
    <message>
        <source>asking…</source>
        <translation>正在查询…</translation>
    </message>
    <message>
        <source>status not allowed</source>
        <translation>无权查看状态</translation>
    </message>
    <message>
        <source>not reachable here</source>
        <translation>本机无法访问</translation>
    </message>
    <message>
        <source>never started</source>
        <translation>从未启动</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>未连通</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>已持续 %1</translation>
    </message>
    <message>
        <source>has no leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>%1 in use</source>
        <translation>已用 %1</translation>
    </message>
    <message>
        <source>file %1</source>
        <translation>文件 %1</translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation>配额 %1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>connected here</source>
        <translation>当前连接</translation>
    </message>
    <message>
        <source>not reachable at %1</source>
        <translation>无法通过 %1 访问</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>已同步</translation>
    </message>
    <message>
        <source>has %1 % of the log</source>
        <translation>已同步日志的 %1%</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>no writes</source>
        <translation>无写入</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Last attempt</source>
        <translation>上次尝试</translation>
    </message>
    <message>
        <source>Asked at</source>
        <translation>查询地址</translation>
    </message>
    <message>
        <source>Advertised client address</source>
        <translation>通告的客户端地址</translation>
    </message>
    <message>
        <source>%1 (not reachable from here)</source>
        <translation>%1（本机无法访问）</translation>
    </message>
    <message>
        <source>Peer address</source>
        <translation>对等地址</translation>
    </message>
    <message>
        <source>Last answer</source>
        <translation>上次响应</translation>
    </message>
    <message>
        <source>Cluster ID</source>
        <translation>集群 ID</translation>
    </message>
    <message>
        <source>Its leader</source>
        <translation>它认定的 Leader</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Raft term</source>
        <translation>Raft 任期</translation>
    </message>
    <message>
        <source>Raft index</source>
        <translation>Raft 索引</translation>
    </message>
    <message>
        <source>Applied index</source>
        <translation>已应用索引</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Certificate expires</source>
        <translation>证书到期时间</translation>
    </message>
    <message>
        <source>Hash at revision %1</source>
        <translation>修订版本 %1 的哈希</translation>
    </message>
    <message>
        <source>The learner %1 is too full, and a learner cannot be defragmented. Promote it or remove it first.</source>
        <translation>Learner %1 太满，而 Learner 无法进行碎片整理。请先将其提升或移除。</translation>
    </message>
    <message>
        <source>Not running: %1. To protect its quorum, the cluster may refuse this change. Start what is missing first, or remove it if it is gone for good.</source>
        <translation>未运行：%1。为保护法定人数，集群可能拒绝此变更。请先启动缺失的成员；如果它已永久丢失，请先将其移除。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1 That is no quorum, so nothing can be written unless more run.</source>
        <translation>%1 未达到法定人数，除非有更多成员运行，否则无法写入。</translation>
    </message>
    <message>
        <source>nor by the other members</source>
        <translation>其他成员也连不上</translation>
    </message>
    <message>
        <source>Role unknown</source>
        <translation>角色未知</translation>
    </message>
    <message>
        <source>not signed in</source>
        <translation>未登录</translation>
    </message>
    <message>
        <source>%1, subject “%2”</source>
        <translation>%1，主体“%2”</translation>
    </message>
    <message>
        <source>Intermediate authority expires</source>
        <translation>中间 CA 到期</translation>
    </message>
    <message>
        <source>Root authority expires</source>
        <translation>根 CA 到期</translation>
    </message>
    <message>
        <source>Unused authority expires</source>
        <translation>未使用的 CA 到期</translation>
    </message>
    <message>
        <source>Your certificate expires</source>
        <translation>你的证书到期</translation>
    </message>
    <message>
        <source>Its authority expires</source>
        <translation>其 CA 到期</translation>
    </message>
</context>
<context>
    <name>Menus</name>
    <message>
        <source>Show &amp;Value As</source>
        <translation>值显示为(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>Copy &amp;As</source>
        <translation>复制为(&amp;A)</translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation>空闲时转为只读(&amp;I)</translation>
    </message>
    <message>
        <source>History, &amp;Watch and Compare</source>
        <translation>历史、监听与比较(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Files and Transfer</source>
        <translation>文件与传输(&amp;F)</translation>
    </message>
    <message>
        <source>Folders and &amp;Loading</source>
        <translation>文件夹与加载(&amp;L)</translation>
    </message>
</context>
<context>
    <name>ObjectAdvice</name>
    <message>
        <source>not encrypted</source>
        <translation>未加密</translation>
    </message>
    <message>
        <source>If the API servers use another file, choose that one. Otherwise add %1 at the end of the providers for this resource, on every API server, and restart them.</source>
        <translation>如果 API 服务器使用的是另一个文件，请选择那个文件。否则请在每个 API 服务器上把 %1 添加到此资源的提供程序末尾，然后重启它们。</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>last written at revision %1</source>
        <translation>最后写入于修订版本 %1</translation>
    </message>
    <message>
        <source>An API server with the chosen file stores this resource like this.</source>
        <translation>使用所选文件的 API 服务器正是这样存储此资源的。</translation>
    </message>
    <message>
        <source>An API server with the chosen file encrypts this resource with %1. These objects were written before that.</source>
        <translation>使用所选文件的 API 服务器用 %1 加密此资源。这些对象是在那之前写入的。</translation>
    </message>
    <message>
        <source>An API server with the chosen file no longer encrypts this resource. These objects were written before that.</source>
        <translation>使用所选文件的 API 服务器不再加密此资源。这些对象是在那之前写入的。</translation>
    </message>
    <message>
        <source>the file cannot read them</source>
        <translation>该文件无法读取它们</translation>
    </message>
    <message>
        <source>An API server with the chosen file cannot read these objects, and its lists of them fail.</source>
        <translation>使用所选文件的 API 服务器无法读取这些对象，列出它们的请求会失败。</translation>
    </message>
    <message>
        <source>This resource is stored in more than one way, so some objects were not written again after a change of keys.</source>
        <translation>此资源有不止一种存储方式，说明更换密钥后有些对象没有重新写入。</translation>
    </message>
    <message>
        <source>The chosen file does not tell how these objects are written now.</source>
        <translation>所选文件没有说明这些对象当前如何写入。</translation>
    </message>
    <message>
        <source>The EncryptionConfiguration tells which key is written now.</source>
        <translation>EncryptionConfiguration 会说明当前用哪个密钥写入。</translation>
    </message>
    <message>
        <source>Anyone who can read etcd or a snapshot can read these objects.</source>
        <translation>任何能读取 etcd 或快照的人都能读取这些对象。</translation>
    </message>
    <message>
        <source>Only the key management service can decrypt them, so they were not checked.</source>
        <translation>只有密钥管理服务能解密它们，因此未作检查。</translation>
    </message>
    <message>
        <source>Make sure that all API servers run with the same file. Then write all objects of this resource again, and check again.</source>
        <translation>请确保所有 API 服务器都使用同一个文件运行。然后重新写入此资源的所有对象，并再次检查。</translation>
    </message>
    <message>
        <source>Remove a provider or a key from the file only when no object needs it any more.</source>
        <translation>只有在不再有对象需要时，才能从文件中移除提供程序或密钥。</translation>
    </message>
    <message>
        <source>No object needs this key.</source>
        <translation>没有对象需要此密钥。</translation>
    </message>
    <message>
        <source>The chosen file has this key, but no object is encrypted with it, and nothing is written with it.</source>
        <translation>所选文件包含此密钥，但没有对象用它加密，也不会用它写入。</translation>
    </message>
    <message>
        <source>Check the cluster itself before you remove the key. It may have newer objects.</source>
        <translation>移除密钥之前请检查集群本身，其中可能有更新的对象。</translation>
    </message>
    <message>
        <source>If it is an old key, you can remove it from the file of every API server.</source>
        <translation>如果这是旧密钥，可以从每个 API 服务器的文件中移除它。</translation>
    </message>
    <message>
        <source>Keep a copy of the key for older snapshots. Objects in another etcd, such as one for events, were not counted.</source>
        <translation>请为较旧的快照保留一份密钥副本。其他 etcd（例如专存事件的）中的对象未被统计。</translation>
    </message>
    <message>
        <source>Cannot be decoded</source>
        <translation>无法解码</translation>
    </message>
    <message>
        <source>Kind and folder disagree</source>
        <translation>类型与文件夹不符</translation>
    </message>
    <message>
        <source>Invalid quantity</source>
        <translation>无效的数量</translation>
    </message>
    <message>
        <source>Cannot be decrypted</source>
        <translation>无法解密</translation>
    </message>
    <message>
        <source>Name and key disagree</source>
        <translation>名称与键不符</translation>
    </message>
    <message>
        <source>Stuck in deletion</source>
        <translation>删除卡住</translation>
    </message>
    <message>
        <source>Namespace is gone</source>
        <translation>命名空间已不存在</translation>
    </message>
    <message numerus="yes">
        <source>%1 object(s)</source>
        <translation>
            <numerusform>%1 个对象</numerusform>
        </translation>
    </message>
    <message>
        <source>changed at revision %1</source>
        <translation>在修订版本 %1 修改</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>用 %1 加密</translation>
    </message>
    <message>
        <source>This is one of the API server&apos;s own records. An API server that cannot read it may fail to start.</source>
        <translation>这是 API 服务器自己的记录。API 服务器若无法读取它，可能无法启动。</translation>
    </message>
    <message>
        <source>An API server cannot read this object. Every list of %1 that includes it fails, for kubectl and for controllers.</source>
        <translation>API 服务器无法读取此对象。无论对 kubectl 还是控制器，包含它的 %1 列表请求都会失败。</translation>
    </message>
    <message>
        <source>A snapshot does not tell when it was taken. The deletion may have been under way then, and have ended since.</source>
        <translation>快照不记录其创建时间。删除当时可能正在进行，之后已经完成。</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed. If the cluster has this problem too, do the following there.</source>
        <translation>快照无法修改。如果集群也有此问题，请在集群中执行以下操作。</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>a quantity, a field</comment>
        <translation>%2 中的 %1</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a field, its problem</comment>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Open the key, correct the quantity, and save it. kubectl cannot do that, because the API server must read an object to change it.</source>
        <translation>打开该键，更正数量并保存。kubectl 做不到这一点，因为 API 服务器必须先读取对象才能修改它。</translation>
    </message>
    <message>
        <source>The value is of the kind %1 (%2), but the folder is for %3.</source>
        <translation>该值的类型是 %1（%2），但此文件夹用于 %3。</translation>
    </message>
    <message>
        <source>The value is not a Kubernetes object, but it is in a folder of objects.</source>
        <translation>该值不是 Kubernetes 对象，却位于存放对象的文件夹中。</translation>
    </message>
    <message>
        <source>Show the history, and restore the newest version that is intact. If there is none, delete the key, and create the object again with kubectl.</source>
        <translation>显示历史并恢复最新的完好版本。如果没有，请删除该键，再用 kubectl 重新创建对象。</translation>
    </message>
    <message>
        <source>Open the key, and delete it. To keep the value, rename the key to a place outside of the API server&apos;s prefix instead.</source>
        <translation>打开该键并删除它。若要保留该值，请改为将键重命名到 API 服务器的前缀之外。</translation>
    </message>
    <message>
        <source>Open the key, and save its value to a file. Then delete the key, and create the object again with kubectl.</source>
        <translation>打开该键，将其值保存到文件。然后删除该键，再用 kubectl 重新创建对象。</translation>
    </message>
    <message>
        <source>This applies if the API servers run with the chosen file.</source>
        <translation>前提是 API 服务器使用所选文件运行。</translation>
    </message>
    <message>
        <source>The file does not have %1 for this resource.</source>
        <comment>an encryption key</comment>
        <translation>文件中没有用于此资源的 %1。</translation>
    </message>
    <message>
        <source>The object is not encrypted, and the file lacks the provider identity for this resource.</source>
        <translation>该对象未加密，而文件中缺少用于此资源的 identity 提供程序。</translation>
    </message>
    <message>
        <source>%1 decrypts other objects, but not this one. The value is damaged, or it was copied from another etcd key.</source>
        <translation>%1 能解密其他对象，却不能解密此对象。该值已损坏，或是从另一个 etcd 键复制而来。</translation>
    </message>
    <message>
        <source>If the key was renamed, give it its former name back. If it is a copy, delete it. If it is damaged, restore an older version, or delete it and create the object again.</source>
        <translation>如果该键被重命名过，请改回原名。如果它是副本，请删除。如果已损坏，请恢复较旧的版本，或删除后重新创建对象。</translation>
    </message>
    <message>
        <source>%1 decrypts no object of this resource. The file probably has another key of the same name. Otherwise the value is damaged, or it was copied from another etcd key.</source>
        <translation>%1 无法解密此资源的任何对象。文件中很可能是另一个同名密钥。否则就是该值已损坏，或是从另一个 etcd 键复制而来。</translation>
    </message>
    <message>
        <source>Choose the EncryptionConfiguration that the object was written with. Delete nothing while the right file may still exist.</source>
        <translation>请选择写入该对象时使用的 EncryptionConfiguration。只要正确的文件还可能存在，就不要删除任何内容。</translation>
    </message>
    <message>
        <source>The object has no name.</source>
        <translation>该对象没有名称。</translation>
    </message>
    <message>
        <source>The object calls itself %1.</source>
        <translation>该对象自身的名称是 %1。</translation>
    </message>
    <message>
        <source>An API server believes the name in the object, not the key. Watchers take this key for the object of that name, and deleting it tells them that the other object is gone.</source>
        <translation>API 服务器以对象中的名称为准，而不是键。监听方会把此键当作同名的那个对象，删除此键会让它们以为那个对象已被删除。</translation>
    </message>
    <message>
        <source>Stop the API servers. If %1 exists, this key is a copy: delete it. Otherwise rename it to that key. Then start the API servers again.</source>
        <translation>停止 API 服务器。如果 %1 存在，此键就是副本，请删除它；否则将它重命名为那个键。然后重新启动 API 服务器。</translation>
    </message>
    <message>
        <source>Stop the API servers, delete this key, and start them again.</source>
        <translation>停止 API 服务器，删除此键，然后重新启动它们。</translation>
    </message>
    <message>
        <source>Look at the history first. If an edit has changed the name, restore the version before it instead.</source>
        <translation>请先查看历史。如果名称是被某次编辑改掉的，请改为恢复那之前的版本。</translation>
    </message>
    <message>
        <source>No finalizer holds it.</source>
        <translation>没有终结器阻止删除。</translation>
    </message>
    <message>
        <source>Finalizers hold it: %1</source>
        <translation>终结器阻止删除：%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Its deletion has been due since %1.</source>
        <translation>它本应在 %1 被删除。</translation>
    </message>
    <message>
        <source>The object is still listed, and its name cannot be used again.</source>
        <translation>该对象仍会被列出，其名称无法再次使用。</translation>
    </message>
    <message>
        <source>Find out why the controller behind each finalizer does not finish. If that controller is gone for good, remove the finalizers.</source>
        <translation>查明每个终结器对应的控制器为何没有完成。如果该控制器已永久消失，请移除终结器。</translation>
    </message>
    <message>
        <source>Removing finalizers skips their clean-up. Volumes, load balancers and other things outside of the cluster may be left behind.</source>
        <translation>移除终结器会跳过它们的清理工作。卷、负载均衡器等集群外的资源可能会遗留下来。</translation>
    </message>
    <message>
        <source>The node has not confirmed that the Pod has stopped. Bring its kubelet back. If the node is gone for good, force the deletion.</source>
        <translation>节点尚未确认 Pod 已停止。请恢复其 kubelet。如果节点已永久消失，请强制删除。</translation>
    </message>
    <message>
        <source>If the node still runs, the Pod may go on running beside its replacement.</source>
        <translation>如果节点仍在运行，该 Pod 可能会与替代它的 Pod 同时运行。</translation>
    </message>
    <message>
        <source>Delete it again.</source>
        <translation>请再次删除它。</translation>
    </message>
    <message>
        <source>Nothing can be created in the namespace, and its name cannot be used again.</source>
        <translation>无法在该命名空间中创建任何内容，其名称也无法再次使用。</translation>
    </message>
    <message>
        <source>No object is left in it. “kubectl describe namespace” tells what Kubernetes waits for, usually an API service that does not answer. If that cannot be mended, remove the finalizers.</source>
        <translation>其中已没有对象。“kubectl describe namespace”会说明 Kubernetes 在等待什么，通常是某个不响应的 API 服务。如果无法修复，请移除终结器。</translation>
    </message>
    <message>
        <source>Deal with the objects that are left in it first. Those that are stuck have rows of their own. Then the namespace goes by itself. This command tells what Kubernetes waits for.</source>
        <translation>请先处理其中剩余的对象。卡住的对象各有单独的一行。之后命名空间会自行消失。此命令会说明 Kubernetes 在等待什么。</translation>
    </message>
    <message>
        <source>Do not remove the finalizers of the namespace now. Its objects would stay behind.</source>
        <translation>现在不要移除命名空间的终结器，否则其中的对象会遗留下来。</translation>
    </message>
    <message>
        <source>Left in it: %1</source>
        <translation>其中剩余：%1</translation>
    </message>
    <message>
        <source>Its objects still appear in lists of all namespaces, and controllers may act on them. They cannot be changed.</source>
        <translation>其对象仍会出现在跨命名空间的列表中，控制器也可能处理它们。它们无法被修改。</translation>
    </message>
    <message>
        <source>The Namespace was removed before its objects were. That happens when its finalizers or its key are removed by hand.</source>
        <translation>命名空间先于其对象被移除。手动移除它的终结器或键时会出现这种情况。</translation>
    </message>
    <message>
        <source>Create the namespace again. Then you can use its objects, or delete the namespace with all of them.</source>
        <translation>请重新创建该命名空间。之后即可使用其中的对象，或连同所有对象一起删除命名空间。</translation>
    </message>
    <message>
        <source>current key</source>
        <translation>当前密钥</translation>
    </message>
    <message>
        <source>the file does not encrypt them</source>
        <translation>该文件不加密它们</translation>
    </message>
    <message>
        <source>outdated: to be written again</source>
        <translation>已过时：请重新写入</translation>
    </message>
    <message>
        <source>Check again later. A deletion counts as stuck when it is %1 minutes overdue.</source>
        <translation>请稍后再检查。删除逾期 %1 分钟后才算卡住。</translation>
    </message>
</context>
<context>
    <name>ObjectText</name>
    <message>
        <source>%1: %2</source>
        <comment>a place in a value, and what is wrong there</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Decrypted with %1.</source>
        <translation>已用 %1 解密。</translation>
    </message>
    <message>
        <source>Kubernetes %1 does not have this kind, so only its metadata has names. The other fields are shown by number.</source>
        <translation>Kubernetes %1 没有此类型，因此只有元数据有名称。其他字段按编号显示。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln field(s) newer than Kubernetes %1, shown by number: %2</source>
        <translation>
            <numerusform>%Ln 个字段比 Kubernetes %1 更新，按编号显示：%2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a Kubernetes object, and sentences about it</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The API server cannot read this object (%1). Listing its kind fails until it is mended or deleted.</source>
        <translation>API 服务器无法读取此对象（%1）。在修复或删除它之前，无法列出此类型的对象。</translation>
    </message>
    <message>
        <source>This edit is refused: the API server could no longer read the object, and listing its kind would fail (%1).</source>
        <translation>此编辑被拒绝：API 服务器将无法再读取该对象，也无法列出此类型的对象（%1）。</translation>
    </message>
    <message>
        <source>This write bypasses the Kubernetes API server. Nothing validates it, and controllers act on it. kubectl is the safe way.</source>
        <translation>此写入会绕过 Kubernetes API 服务器。它不经任何校验，控制器却会据此行动。使用 kubectl 才安全。</translation>
    </message>
    <message>
        <source>This write mends an object that the Kubernetes API server cannot read. It bypasses that server, so nothing validates it, and controllers act on it.</source>
        <translation>此次写入会修复一个 Kubernetes API 服务器无法读取的对象。它绕过该服务器，因此不会经过校验，控制器会据此采取行动。</translation>
    </message>
</context>
<context>
    <name>OperationText</name>
    <message>
        <source>unreachable</source>
        <translation>无法访问</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>TLS 失败</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>not signed in</source>
        <translation>未登录</translation>
    </message>
    <message>
        <source>no permission</source>
        <translation>无权限</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>already exists</source>
        <translation>已存在</translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>compacted</source>
        <translation>已压缩</translation>
    </message>
    <message>
        <source>no space</source>
        <translation>空间不足</translation>
    </message>
    <message>
        <source>unavailable</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>not supported</source>
        <translation>不支持</translation>
    </message>
    <message>
        <source>too large</source>
        <translation>过大</translation>
    </message>
    <message>
        <source>invalid answer</source>
        <translation>响应无效</translation>
    </message>
    <message>
        <source>blocked: read-only</source>
        <translation>已拦截：只读</translation>
    </message>
    <message>
        <source>failed locally</source>
        <translation>本地失败</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>未发送</translation>
    </message>
    <message>
        <source>may have been sent, no answer</source>
        <translation>可能已发送，无响应</translation>
    </message>
    <message>
        <source>answered by the server</source>
        <translation>服务器已响应</translation>
    </message>
    <message>
        <source>put</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>事务</translation>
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
        <translation>进行中</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>compare failed</source>
        <translation>比较不成立</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a fact, the fact</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>端点</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>gRPC status</source>
        <translation>gRPC 状态</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>HTTP 状态</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>送达情况</translation>
    </message>
    <message>
        <source>alarm %1</source>
        <translation>%1 告警</translation>
    </message>
    <message>
        <source>This repeats the write without its comparisons.</source>
        <translation>此命令会重复该写入，但不带比较条件。</translation>
    </message>
</context>
<context>
    <name>PlanText</name>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>空间</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Discard the history before revision %1</source>
        <translation>丢弃修订版本 %1 之前的历史</translation>
    </message>
    <message>
        <source>Wait until the members have removed it</source>
        <translation>等待各成员删除完毕</translation>
    </message>
    <message>
        <source>Defragment %1, the leader</source>
        <translation>对 %1（Leader）做碎片整理</translation>
    </message>
    <message>
        <source>Defragment %1</source>
        <translation>对 %1 做碎片整理</translation>
    </message>
    <message>
        <source>Check that all are below 90 % of their quota</source>
        <translation>确认所有成员都低于配额的 90%</translation>
    </message>
    <message>
        <source>Disarm the alarm NOSPACE</source>
        <translation>解除 NOSPACE 告警</translation>
    </message>
    <message>
        <source>Try a write: grant a lease and revoke it</source>
        <translation>尝试写入：创建一个租约再吊销</translation>
    </message>
    <message>
        <source>Checking health, %1</source>
        <translation>正在检查健康状况，%1</translation>
    </message>
    <message>
        <source>Working, %1</source>
        <translation>进行中，%1</translation>
    </message>
    <message>
        <source>Catching up, %1</source>
        <translation>正在追赶，%1</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Quota not known</source>
        <translation>配额未知</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>%1 is the fullest, at %2 %</source>
        <translation>%1 占用最高，达 %2%</translation>
    </message>
    <message>
        <source>file %1, in use %2</source>
        <translation>文件 %1，已用 %2</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Already compacted</source>
        <translation>此前已压缩</translation>
    </message>
    <message>
        <source>%1 → %2, freed %3</source>
        <translation>%1 → %2，释放了 %3</translation>
    </message>
</context>
<context>
    <name>ProfileServices</name>
    <message>
        <source>The connections were saved by a newer version of Etcdscope. The file is not changed: %1</source>
        <translation>连接由更新版本的 Etcdscope 保存，不会改动该文件：%1</translation>
    </message>
    <message>
        <source>The connections file was damaged and has been restored from its backup. The damaged file was saved as %1.</source>
        <translation>连接文件已损坏，已从备份恢复。损坏的文件已另存为 %1。</translation>
    </message>
    <message>
        <source>The connections file is damaged, and there is no backup. It was saved as %1.</source>
        <translation>连接文件已损坏，且没有备份。已另存为 %1。</translation>
    </message>
    <message>
        <source>The connections could not be loaded: %1</source>
        <translation>无法加载连接：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n connection setting(s) could not be read and were reset to safe defaults.</source>
        <translation>
            <numerusform>%n 项连接设置无法读取，已重置为安全的默认值。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProfileText</name>
    <message>
        <source>Unnamed connection</source>
        <translation>未命名连接</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>endpoints</comment>
        <translation>
            <numerusform>%1 及另外 %n 个</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueryWords</name>
    <message>
        <source>“%1”</source>
        <comment>a text in quotation marks</comment>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>the key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>the size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>the key&apos;s version</source>
        <translation>键的版本</translation>
    </message>
    <message>
        <source>the revision of creation</source>
        <translation>创建时的修订版本</translation>
    </message>
    <message>
        <source>the revision of the last change</source>
        <translation>最后修改的修订版本</translation>
    </message>
    <message>
        <source>the lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>the time to live</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>the format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>the value</source>
        <translation>值</translation>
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
        <translation>%1 且 %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <comment>two conditions</comment>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>not (%1)</source>
        <translation>非（%1）</translation>
    </message>
    <message>
        <source>the key or its value contains %1</source>
        <translation>键或其值包含 %1</translation>
    </message>
    <message>
        <source>%1 is present</source>
        <translation>%1 存在</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 是 %2</translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation>%1 不是 %2</translation>
    </message>
    <message>
        <source>%1 sorts before %2</source>
        <translation>%1 排在 %2 之前</translation>
    </message>
    <message>
        <source>%1 is at most %2</source>
        <translation>%1 至多为 %2</translation>
    </message>
    <message>
        <source>%1 sorts no later than %2</source>
        <translation>%1 不排在 %2 之后</translation>
    </message>
    <message>
        <source>%1 sorts after %2</source>
        <translation>%1 排在 %2 之后</translation>
    </message>
    <message>
        <source>%1 is at least %2</source>
        <translation>%1 至少为 %2</translation>
    </message>
    <message>
        <source>%1 sorts no earlier than %2</source>
        <translation>%1 不排在 %2 之前</translation>
    </message>
    <message>
        <source>%1 contains %2</source>
        <translation>%1 包含 %2</translation>
    </message>
    <message>
        <source>%1 does not contain %2</source>
        <translation>%1 不包含 %2</translation>
    </message>
    <message>
        <source>%1 matches the expression %2</source>
        <translation>%1 匹配表达式 %2</translation>
    </message>
    <message>
        <source>the key or its value</source>
        <translation>键或其值</translation>
    </message>
    <message>
        <source>the key has the letters %1 in this order</source>
        <translation>键按此顺序包含字符 %1</translation>
    </message>
    <message>
        <source>The query has %1, and the limit is %2.</source>
        <translation>查询长度为 %1，上限为 %2。</translation>
    </message>
    <message>
        <source>The query is nested more than %1 levels deep (at character %2).</source>
        <translation>查询嵌套超过 %1 层（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Expected a condition, such as name = ann (at character %1).</source>
        <translation>此处应有条件，例如 name = ann（第 %1 个字符）。</translation>
    </message>
    <message>
        <source>Expected a condition after %1 (at character %2).</source>
        <translation>%1 之后应有条件（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Expected an operator, such as =, ~ or &gt;, after %1 (at character %2).</source>
        <translation>%1 之后应有运算符，例如 =、~ 或 &gt;（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Expected a value after %1 (at character %2).</source>
        <translation>%1 之后应有值（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Expected “and”, “or” or the end after %1 (at character %2).</source>
        <translation>%1 之后应为“and”、“or”或结尾（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Expected a closing quotation mark for the one at character %1.</source>
        <translation>第 %1 个字符处的引号没有闭合。</translation>
    </message>
    <message>
        <source>Expected a closing bracket for the one at character %1.</source>
        <translation>第 %1 个字符处的括号缺少右括号。</translation>
    </message>
    <message>
        <source>Expected an opening bracket for the one at character %1.</source>
        <translation>第 %1 个字符处的括号缺少左括号。</translation>
    </message>
    <message>
        <source>%1 is not a fact of a key (at character %2).</source>
        <translation>%1 不是键的属性（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>The facts are %1.</source>
        <translation>可用的属性有 %1。</translation>
    </message>
    <message>
        <source>Expected a number for %1, not %2 (at character %3).</source>
        <translation>%1 需要数字，而不是 %2（第 %3 个字符）。</translation>
    </message>
    <message>
        <source>Expected the ID of a lease, not %1 (at character %2).</source>
        <translation>此处应为租约 ID，而不是 %1（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>Not a regular expression: %1 (at character %2).</source>
        <translation>不是有效的正则表达式：%1（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>%1, matching case</source>
        <translation>%1，区分大小写</translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) are encrypted and were skipped.</source>
        <translation>
            <numerusform>%Ln 个值已加密，已跳过。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) could not be decoded and were skipped.</source>
        <translation>
            <numerusform>%Ln 个值无法解码，已跳过。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because the expression took too long.</source>
        <translation>
            <numerusform>表达式耗时过长，已跳过 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because what the query asks is not known here.</source>
        <translation>
            <numerusform>此处没有查询所需的信息，已跳过 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>是否要找 %1？</translation>
    </message>
    <message>
        <source>Did you mean %1 or %2?</source>
        <translation>是否要找 %1 或 %2？</translation>
    </message>
    <message>
        <source>Did you mean %1, %2 or %3?</source>
        <translation>是否要找 %1、%2 或 %3？</translation>
    </message>
    <message>
        <source>the key has a lease</source>
        <translation>键有租约</translation>
    </message>
    <message>
        <source>the key has a time to live</source>
        <translation>键有 TTL</translation>
    </message>
    <message>
        <source>%1 is below %2</source>
        <comment>a number</comment>
        <translation>%1 小于 %2</translation>
    </message>
    <message>
        <source>%1 is above %2</source>
        <comment>a number</comment>
        <translation>%1 大于 %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) were skipped, because %1 is not known here.</source>
        <translation>
            <numerusform>此处无法得知%1，已跳过 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 holds numbers, which were not compared with the text %2.</source>
        <translation>%1 含有数字，这些数字未与文本 %2 比较。</translation>
    </message>
    <message>
        <source>%1 holds texts, which were not compared with the number %2. In quotation marks it is a text.</source>
        <translation>%1 含有文本，这些文本未与数字 %2 比较。加上引号即为文本。</translation>
    </message>
    <message>
        <source>In %1, “m” was read as thousandths, not as minutes.</source>
        <translation>%1 中的“m”按千分之一解读，而不是分钟。</translation>
    </message>
    <message>
        <source>Expected a comma or a closing bracket after %1 (at character %2).</source>
        <translation>%1 之后应有逗号或右括号（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>%1 is not an operator (at character %2).</source>
        <translation>%1 不是运算符（第 %2 个字符）。</translation>
    </message>
    <message>
        <source>%1 looks like another condition (at character %2). Put “and” or “or” before it, or put the value in quotation marks.</source>
        <translation>%1 像是另一个条件（第 %2 个字符）。请在它前面写“and”或“or”，或给值加上引号。</translation>
    </message>
    <message>
        <source>%1 is not a condition (at character %2). If it belongs to the value, put the value in quotation marks.</source>
        <translation>%1 不是条件（第 %2 个字符）。如果它是值的一部分，请给值加上引号。</translation>
    </message>
    <message>
        <source>If it belongs to a value, put the value in quotation marks.</source>
        <translation>如果它是值的一部分，请给值加上引号。</translation>
    </message>
    <message>
        <source>the object&apos;s kind</source>
        <translation>对象的类型</translation>
    </message>
    <message>
        <source>the object&apos;s name</source>
        <translation>对象的名称</translation>
    </message>
    <message>
        <source>the object&apos;s namespace</source>
        <translation>对象的命名空间</translation>
    </message>
    <message>
        <source>the object&apos;s last writer</source>
        <translation>对象的最后写入者</translation>
    </message>
</context>
<context>
    <name>RecentFile</name>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>Recording of a watch</source>
        <translation>监听的录制文件</translation>
    </message>
    <message>
        <source>File of keys</source>
        <translation>包含键的文件</translation>
    </message>
    <message>
        <source>Folder of keys</source>
        <translation>包含键的文件夹</translation>
    </message>
    <message>
        <source>Log of etcd</source>
        <translation>etcd 日志</translation>
    </message>
</context>
<context>
    <name>RemarkText</name>
    <message>
        <source>Decrypted with %1</source>
        <translation>已用 %1 解密</translation>
    </message>
    <message>
        <source>Was not encrypted</source>
        <translation>未曾加密</translation>
    </message>
    <message>
        <source>Its holder makes it again</source>
        <translation>持有者会重新创建它</translation>
    </message>
    <message>
        <source>Only a record of the past</source>
        <translation>仅是过去的记录</translation>
    </message>
    <message>
        <source>A past run of its CronJob</source>
        <translation>其 CronJob 过去的一次运行</translation>
    </message>
    <message>
        <source>Its %1 makes it again, perhaps with other values</source>
        <translation>其 %1 会重新创建它，值可能不同</translation>
    </message>
    <message>
        <source>Its %1 makes it again</source>
        <translation>其 %1 会重新创建它</translation>
    </message>
    <message>
        <source>Its %1 is not restored</source>
        <translation>其 %1 不会被恢复</translation>
    </message>
    <message>
        <source>Made again from its Service</source>
        <translation>会根据其 Service 重新生成</translation>
    </message>
    <message>
        <source>Gets a new cluster IP and new node ports</source>
        <translation>将获得新的集群 IP 和节点端口</translation>
    </message>
    <message>
        <source>Gets a new cluster IP</source>
        <translation>将获得新的集群 IP</translation>
    </message>
    <message>
        <source>Brings back the claim, not its data</source>
        <translation>只恢复申领，不恢复数据</translation>
    </message>
    <message>
        <source>Waits for its retained volume %1</source>
        <translation>等待其保留的卷 %1</translation>
    </message>
    <message>
        <source>Defines custom resources of the namespace</source>
        <translation>定义该命名空间中的自定义资源</translation>
    </message>
    <message>
        <source>None of its objects is restored</source>
        <translation>它的对象都不会被恢复</translation>
    </message>
    <message>
        <source>Needs its CRD in the cluster</source>
        <translation>集群中需要有它的 CRD</translation>
    </message>
    <message>
        <source>Had finished, and runs again</source>
        <translation>已经结束，将再次运行</translation>
    </message>
    <message>
        <source>Gets a new token</source>
        <translation>将获得新令牌</translation>
    </message>
    <message>
        <source>Was being deleted: objects may be missing</source>
        <translation>当时正在删除：对象可能不全</translation>
    </message>
    <message>
        <source>Was not stored: comes back without labels</source>
        <translation>未被存储：恢复后没有标签</translation>
    </message>
    <message>
        <source>Loses %1</source>
        <translation>将丢失 %1</translation>
    </message>
    <message>
        <source>Invalid quantity in %1</source>
        <translation>%1 中的数量无效</translation>
    </message>
    <message>
        <source>Cannot be decoded</source>
        <translation>无法解码</translation>
    </message>
    <message>
        <source>The fields of its kind are not known</source>
        <translation>其类别的字段未知</translation>
    </message>
    <message>
        <source>Calls itself %1</source>
        <translation>自称为 %1</translation>
    </message>
    <message>
        <source>Encrypted with %1</source>
        <translation>已用 %1 加密</translation>
    </message>
    <message>
        <source>Encrypted with %1, which the file lacks</source>
        <translation>已用 %1 加密，但文件中没有该密钥</translation>
    </message>
    <message>
        <source>Encrypted by the KMS plugin %1</source>
        <translation>由 KMS 插件 %1 加密</translation>
    </message>
    <message>
        <source>The file&apos;s %1 does not decrypt it</source>
        <translation>文件中的 %1 无法解密它</translation>
    </message>
    <message>
        <source>Their holders make them again</source>
        <translation>持有者会重新创建它们</translation>
    </message>
    <message>
        <source>Kubernetes makes them itself</source>
        <translation>Kubernetes 会自行创建它们</translation>
    </message>
    <message>
        <source>Past runs of CronJobs</source>
        <translation>CronJob 过去的运行</translation>
    </message>
    <message>
        <source>Their controllers make them again</source>
        <translation>其控制器会重新创建它们</translation>
    </message>
    <message>
        <source>Their controllers are not restored</source>
        <translation>其控制器不会被恢复</translation>
    </message>
    <message>
        <source>Made again from the Services</source>
        <translation>会根据 Service 重新生成</translation>
    </message>
    <message>
        <source>They get new cluster IPs</source>
        <translation>它们将获得新的集群 IP</translation>
    </message>
    <message>
        <source>Brings back the claims, not their data</source>
        <translation>只恢复这些申领，不恢复数据</translation>
    </message>
    <message>
        <source>They wait for their retained volumes</source>
        <translation>它们等待各自保留的卷</translation>
    </message>
    <message>
        <source>They define custom resources of the namespace</source>
        <translation>它们定义该命名空间中的自定义资源</translation>
    </message>
    <message>
        <source>None of their objects is restored</source>
        <translation>它们的对象都不会被恢复</translation>
    </message>
    <message>
        <source>They need their CRD in the cluster</source>
        <translation>集群中需要有它们的 CRD</translation>
    </message>
    <message>
        <source>They had finished, and run again</source>
        <translation>它们已经结束，将再次运行</translation>
    </message>
    <message>
        <source>They get new tokens</source>
        <translation>它们将获得新令牌</translation>
    </message>
    <message>
        <source>They lose fields</source>
        <translation>它们将丢失字段</translation>
    </message>
    <message>
        <source>They have invalid quantities</source>
        <translation>它们含有无效的数量</translation>
    </message>
    <message>
        <source>The fields of their kind are not known</source>
        <translation>它们所属类别的字段未知</translation>
    </message>
    <message>
        <source>Their names do not fit their keys</source>
        <translation>它们的名称与键不符</translation>
    </message>
    <message>
        <source>They are encrypted</source>
        <translation>它们已加密</translation>
    </message>
    <message>
        <source>They cannot be decoded</source>
        <translation>它们无法解码</translation>
    </message>
    <message>
        <source>The claim comes back without its data. Restore them from a backup of the volume.</source>
        <translation>申领恢复后没有数据。请从卷的备份恢复数据。</translation>
    </message>
    <message>
        <source>The claim comes back without its data, and waits until the volume %1 exists and is free.</source>
        <translation>申领恢复后没有数据，并会等待卷 %1 存在且空闲。</translation>
    </message>
    <message>
        <source>The volume %1 is retained, so it may still have the data. The claim waits for it. If the volume is Released, remove uid and resourceVersion from its spec.claimRef.</source>
        <translation>卷 %1 会被保留，因此可能仍有数据。申领会等待该卷。如果卷处于 Released 状态，请从其 spec.claimRef 中移除 uid 和 resourceVersion。</translation>
    </message>
    <message>
        <source>It had finished, and runs again when it is applied.</source>
        <translation>它已经结束，应用后将再次运行。</translation>
    </message>
    <message>
        <source>It gets a new token, because the old one is not valid for the new account.</source>
        <translation>它将获得新令牌，因为旧令牌对新账号无效。</translation>
    </message>
    <message>
        <source>It was being deleted, so some of its objects may be gone already. An older revision or snapshot may have more.</source>
        <translation>它当时正在被删除，部分对象可能已不存在。更早的修订版本或快照中可能有更多对象。</translation>
    </message>
    <message>
        <source>Only its objects are stored. It comes back without its labels and annotations.</source>
        <translation>只存储了它的对象。恢复后它没有原来的标签和注解。</translation>
    </message>
    <message>
        <source>%1 is no valid quantity. Correct it in the file, or the object is refused.</source>
        <translation>%1 不是有效的数量。请在文件中更正，否则该对象会被拒绝。</translation>
    </message>
    <message>
        <source>It cannot be decoded. An older revision or snapshot may have it whole.</source>
        <translation>它无法解码。更早的修订版本或快照中可能有完好的版本。</translation>
    </message>
    <message>
        <source>It is stored as protobuf, and the names of its fields are not known.</source>
        <translation>它以 protobuf 存储，字段名称未知。</translation>
    </message>
    <message>
        <source>It calls itself %1, unlike its key, and would overwrite that object.</source>
        <translation>它自称为 %1，与其键不符，会覆盖那个对象。</translation>
    </message>
    <message>
        <source>These fields are newer than Kubernetes %1 or are not UTF-8, and are not kept as stored: %2.</source>
        <translation>这些字段比 Kubernetes %1 更新或不是 UTF-8，无法按原样保留：%2。</translation>
    </message>
    <message>
        <source>%1 of this EncryptionConfiguration does not decrypt it. Another key had that name, or the value is damaged or was copied.</source>
        <translation>此 EncryptionConfiguration 中的 %1 无法解密它。可能另一个密钥曾用此名称，或者值已损坏或是复制来的。</translation>
    </message>
    <message>
        <source>Kubernetes makes “%1” itself</source>
        <translation>Kubernetes 会自行创建“%1”</translation>
    </message>
    <message>
        <source>The chosen file does not decrypt them</source>
        <translation>所选文件无法解密它们</translation>
    </message>
    <message>
        <source>Decrypting needs %1 from the API server&apos;s EncryptionConfiguration.</source>
        <translation>解密需要 API 服务器的 EncryptionConfiguration 中的 %1。</translation>
    </message>
    <message>
        <source>Decrypting needs %1, which this EncryptionConfiguration lacks. One from that time may have it.</source>
        <translation>解密需要 %1，但此 EncryptionConfiguration 中没有。当时的文件中可能有。</translation>
    </message>
    <message>
        <source>Decrypting needs an API server with the KMS plugin %1.</source>
        <translation>解密需要带有 KMS 插件 %1 的 API 服务器。</translation>
    </message>
</context>
<context>
    <name>ReportCharts</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Highest</source>
        <translation>最高值</translation>
    </message>
    <message>
        <source>First reached</source>
        <translation>首次达到</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>最后值</translation>
    </message>
    <message>
        <source>not observed</source>
        <translation>未观测</translation>
    </message>
    <message>
        <source>highest: %1, quota: %2</source>
        <translation>最高：%1，配额：%2</translation>
    </message>
    <message>
        <source>highest: %1</source>
        <translation>最高：%1</translation>
    </message>
    <message>
        <source>Events, by their numbers</source>
        <translation>事件（按编号）</translation>
    </message>
</context>
<context>
    <name>ReportFindingText</name>
    <message>
        <source>Panics or fatal errors in the logs: %1.</source>
        <translation>日志中的 Panic 或致命错误：%1 次。</translation>
    </message>
    <message>
        <source>Slow syncs to disk in the logs: %1.</source>
        <translation>日志中的慢速磁盘同步：%1 次。</translation>
    </message>
    <message>
        <source>Slow requests in the logs: %1.</source>
        <translation>日志中的慢请求：%1 个。</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>来源：%1</translation>
    </message>
    <message>
        <source>Some may count twice, because logs overlap.</source>
        <translation>由于日志重叠，部分可能被计算两次。</translation>
    </message>
</context>
<context>
    <name>ReportHtmlText</name>
    <message>
        <source>en</source>
        <comment>the code of this language in HTML</comment>
        <translation>zh-Hans</translation>
    </message>
</context>
<context>
    <name>ReportLogText</name>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>行数</translation>
    </message>
    <message>
        <source>Not understood</source>
        <translation>无法识别</translation>
    </message>
    <message>
        <source>Times in %1 name no time zone. UTC was assumed.</source>
        <translation>%1 中的时间未注明时区，已假定为 UTC。</translation>
    </message>
    <message>
        <source>Slow requests</source>
        <translation>慢请求</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Call</source>
        <translation>调用</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>次数</translation>
    </message>
    <message>
        <source>Total time</source>
        <translation>总耗时</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>最慢</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Other slow requests: %1, which took %2 together.</source>
        <translation>其他慢请求：%1 个，共耗时 %2。</translation>
    </message>
    <message>
        <source>Folders are named down to level %1, where they include all below them.</source>
        <translation>文件夹只显示到第 %1 层，该层包含其下的所有文件夹。</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Times in %1 are unknown where its lines name no year. Export the log with journalctl -o short-iso.</source>
        <translation>%1 中未注明年份的行，其时间未知。请使用 journalctl -o short-iso 导出日志。</translation>
    </message>
    <message>
        <source>Where the client is unknown, one write can count once on each member.</source>
        <translation>客户端未知时，一次写入可能在每个成员上各计一次。</translation>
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
        <source>%1 was not read to its end.</source>
        <translation>%1 未读取到末尾。</translation>
    </message>
    <message>
        <source>Times in %1 name no time zone. %2 was assumed.</source>
        <translation>%1 中的时间未注明时区，已假定为 %2。</translation>
    </message>
    <message>
        <source>Logs are searched only for starts, stop signals, elections, changes of leader, alarms, compactions, defragmentations, slow syncs to disk, slow requests, panics and fatal errors. Anything else, such as timeouts and network errors, is not reported.</source>
        <translation>仅在日志中查找启动、停止信号、选举、Leader 变更、告警、压缩、碎片整理、慢速磁盘同步、慢请求、panic 和致命错误。超时和网络错误等其他内容不会报告。</translation>
    </message>
    <message>
        <source>The logs have too many slow requests to keep them all. Those of at most %1 are not counted here.</source>
        <translation>日志中的慢请求太多，无法全部保留。耗时不超过 %1 的请求未计入。</translation>
    </message>
    <message>
        <source>The lines that were understood tell of no slow request in this time.</source>
        <translation>已识别的行中没有这段时间的慢请求。</translation>
    </message>
    <message>
        <source>Logs that were still being read are left out.</source>
        <translation>仍在读取的日志未包含在内。</translation>
    </message>
    <message>
        <source>under 1 ms</source>
        <translation>不足 1 毫秒</translation>
    </message>
    <message>
        <source>%1 and %2 overlap in time and seem to be of one member. What both tell of may count twice.</source>
        <translation>%1 和 %2 在时间上重叠，且似乎来自同一成员。两者都记录的内容可能被计算两次。</translation>
    </message>
    <message>
        <source>etcd 3.6 and later log an alarm only in some cases, and never its end. A log does not tell whether an alarm is on now.</source>
        <translation>etcd 3.6 及更高版本只在部分情况下记录告警，且从不记录其结束。日志无法说明告警现在是否仍然存在。</translation>
    </message>
    <message>
        <source>%1 names no member id that this cluster has. It may be of another cluster, or from before a restore or of a removed member.</source>
        <translation>%1 中的成员 ID 均不属于此集群。它可能来自另一个集群、恢复之前或已移除的成员。</translation>
    </message>
    <message>
        <source>%1 was left out, because another log has all of its text.</source>
        <translation>已略过 %1，因为另一份日志包含其全部文本。</translation>
    </message>
</context>
<context>
    <name>ReportMemberText</name>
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
        <translation>投票成员</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>有响应</translation>
    </message>
    <message>
        <source>status not allowed</source>
        <translation>无权查看状态</translation>
    </message>
    <message>
        <source>not reachable here</source>
        <translation>本机无法访问</translation>
    </message>
    <message>
        <source>never started</source>
        <translation>从未启动</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>可达性</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Members that differ</source>
        <translation>不一致的成员</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>不同之处</translation>
    </message>
    <message>
        <source>Further keys that differ: %1.</source>
        <translation>其他不一致的键：%1。</translation>
    </message>
    <message>
        <source>Last comparison of the keys</source>
        <translation>上次键比较</translation>
    </message>
    <message>
        <source>The keys in which the members differ were not looked for.</source>
        <translation>未查找成员之间不一致的键。</translation>
    </message>
    <message>
        <source>Whether the members have the same data was not checked.</source>
        <translation>未检查各成员的数据是否相同。</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用者</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>主体</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>Unused authority</source>
        <translation>未使用的证书颁发机构</translation>
    </message>
    <message>
        <source>Authority</source>
        <translation>证书颁发机构</translation>
    </message>
    <message>
        <source>The connection</source>
        <translation>此连接</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
</context>
<context>
    <name>ReportText</name>
    <message>
        <source>Only logs were read. To ask a cluster too, give --endpoint or --profile.</source>
        <translation>只读取了日志。如需同时询问集群，请指定 --endpoint 或 --profile。</translation>
    </message>
    <message>
        <source>Which members the cluster has is unknown.</source>
        <translation>集群有哪些成员未知。</translation>
    </message>
    <message>
        <source>Whether an alarm is raised is unknown.</source>
        <translation>是否有告警未知。</translation>
    </message>
    <message>
        <source>The status of %1 is unknown.</source>
        <translation>%1 的状态未知。</translation>
    </message>
    <message>
        <source>How near %1 is to its quota is unknown.</source>
        <translation>%1 距离配额还有多少未知。</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation>
            <numerusform>%n 项需要关注</numerusform>
        </translation>
    </message>
    <message>
        <source>No cluster was asked, so its health is unknown</source>
        <translation>未询问任何集群，因此其健康状况未知</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>Not all members can be checked</source>
        <translation>无法检查所有成员</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>etcd report: %1</source>
        <translation>etcd 报告：%1</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>严重程度</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>A snapshot tells neither the health of its cluster nor when something happened.</source>
        <translation>快照既不反映集群的健康状况，也不记录事件发生的时间。</translation>
    </message>
    <message>
        <source>Only logs were read.</source>
        <translation>只读取了日志。</translation>
    </message>
    <message>
        <source>The snapshot is damaged</source>
        <translation>快照已损坏</translation>
    </message>
    <message>
        <source>A snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>The report has no values, and names no keys.</source>
        <translation>报告不含值，也不含键名。</translation>
    </message>
    <message>
        <source>The report has no values, but whole names of keys.</source>
        <translation>报告不含值，但包含完整的键名。</translation>
    </message>
    <message>
        <source>The report has no values, and names keys down to level %1.</source>
        <translation>报告不含值，键名只显示到第 %1 层。</translation>
    </message>
    <message>
        <source>Made at %1 %2. All times are in this time zone.</source>
        <translation>生成于 %1 %2。所有时间均使用此时区。</translation>
    </message>
    <message>
        <source>The connection is called “%1”.</source>
        <translation>连接名为“%1”。</translation>
    </message>
    <message>
        <source>The cluster was reached at %1, through a tunnel.</source>
        <translation>经隧道通过 %1 连接到集群。</translation>
    </message>
    <message>
        <source>The cluster was reached at %1.</source>
        <translation>通过 %1 连接到集群。</translation>
    </message>
    <message>
        <source>This is one reading, so rates, latencies and growth were not checked.</source>
        <translation>这只是一次读数，因此未检查速率、延迟和增长。</translation>
    </message>
    <message>
        <source>The headline is about the present. Events in the timeline that were a warning or worse: %1.</source>
        <translation>标题反映的是当前状况。时间线中警告或更严重的事件：%1。</translation>
    </message>
    <message>
        <source>How near %1 are to their quotas is unknown.</source>
        <translation>%1 距离各自的配额还有多少未知。</translation>
    </message>
</context>
<context>
    <name>ReportTimeText</name>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 之前</translation>
    </message>
    <message>
        <source>between %1 and %2</source>
        <translation>%1 至 %2 之间</translation>
    </message>
</context>
<context>
    <name>ReportTimelineText</name>
    <message>
        <source>ongoing</source>
        <translation>仍在持续</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>序号</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Not observed. Events of this time may be missing.</source>
        <translation>未观测。这段时间的事件可能缺失。</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>One reading does not tell what has happened. --log adds the events of etcd&apos;s logs.</source>
        <translation>一次读数无法说明发生过什么。--log 可添加 etcd 日志中的事件。</translation>
    </message>
    <message>
        <source>No time was observed, so what has happened is unknown.</source>
        <translation>没有任何时段被观测，因此不知道发生过什么。</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3).</source>
        <translation>从 %1 到 %2（%3）。</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Older events that are left out: %1.</source>
        <translation>已省略的较早事件：%1 个。</translation>
    </message>
    <message>
        <source>No event was seen in this time.</source>
        <translation>这段时间内未观测到事件。</translation>
    </message>
    <message>
        <source>“You” is the person who made this report.</source>
        <translation>“您”指生成此报告的人。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>an event, its detail</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 at the latest</source>
        <translation>最迟 %1</translation>
    </message>
    <message>
        <source>%1 or later</source>
        <translation>%1 或更晚</translation>
    </message>
    <message>
        <source>Only logs tell of this time. They show no bursts of writes, deletions or figures.</source>
        <translation>这段时间仅有日志。日志不显示突发写入、删除或指标。</translation>
    </message>
    <message>
        <source>Recording began at %1.</source>
        <translation>记录开始于 %1。</translation>
    </message>
    <message>
        <source>%1 (may be of another cluster)</source>
        <translation>%1（可能来自另一个集群）</translation>
    </message>
</context>
<context>
    <name>ReportUsageText</name>
    <message>
        <source>Measured at %1, at revision %2.</source>
        <translation>测量于 %1，修订版本 %2。</translation>
    </message>
    <message>
        <source>Estimated at %1, at revision %2. Deleted keys that were not seen count as overhead.</source>
        <translation>估算于 %1，修订版本 %2。未观测到的已删除键计入开销。</translation>
    </message>
    <message>
        <source>The file is that of %1, and has %2.</source>
        <translation>该文件属于 %1，大小为 %2。</translation>
    </message>
    <message>
        <source>Only the keys that the connection shows and may read are counted. The others count as overhead.</source>
        <translation>只统计了此连接显示且有权读取的键，其余的键计入开销。</translation>
    </message>
    <message>
        <source>The database has changed much since then.</source>
        <translation>此后数据库已有较大变化。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本数</translation>
    </message>
    <message>
        <source>The v2 API does not tell what fills the database.</source>
        <translation>v2 API 不提供数据库的空间占用情况。</translation>
    </message>
    <message>
        <source>What fills the database could not be found out.</source>
        <translation>无法查明数据库的空间占用情况。</translation>
    </message>
    <message>
        <source>Usage is left out, because it needs all keys to be read. --usage adds it.</source>
        <translation>未包含用量，因为这需要读取所有键。--usage 可添加用量。</translation>
    </message>
    <message>
        <source>Usage is left out, because it needs all keys to be read.</source>
        <translation>未包含用量，因为这需要读取所有键。</translation>
    </message>
    <message>
        <source>The file has none. That is usual for the database of a member.</source>
        <translation>文件不带校验和。成员的数据库文件通常如此。</translation>
    </message>
    <message>
        <source>The SHA-256 matches.</source>
        <translation>SHA-256 匹配。</translation>
    </message>
    <message>
        <source>The SHA-256 does not match. The file is damaged.</source>
        <translation>SHA-256 不匹配。文件已损坏。</translation>
    </message>
    <message>
        <source>The SHA-256 was not checked.</source>
        <translation>未校验 SHA-256。</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>部分</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Last written</source>
        <translation>最后写入</translation>
    </message>
    <message>
        <source>Checksum</source>
        <translation>校验和</translation>
    </message>
    <message>
        <source>Oldest revision</source>
        <translation>最旧修订版本</translation>
    </message>
    <message>
        <source>Newest revision</source>
        <translation>最新修订版本</translation>
    </message>
    <message>
        <source>Puts and deletions</source>
        <translation>写入和删除次数</translation>
    </message>
    <message>
        <source>Cluster version</source>
        <translation>集群版本</translation>
    </message>
    <message>
        <source>Alarm</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>%1 of the member %2</source>
        <translation>成员 %2 的 %1</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>用量</translation>
    </message>
    <message>
        <source>Largest folders</source>
        <translation>最大的文件夹</translation>
    </message>
    <message>
        <source>Largest keys</source>
        <translation>最大的键</translation>
    </message>
</context>
<context>
    <name>ReportVerb</name>
    <message>
        <source>Logs read: %1</source>
        <translation>已读取日志：%1</translation>
    </message>
    <message>
        <source>The file has no line of etcd&apos;s log.</source>
        <translation>该文件中没有 etcd 的日志行。</translation>
    </message>
    <message>
        <source>Asking the members…</source>
        <translation>正在查询成员…</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>无法写入输出：%1</translation>
    </message>
    <message>
        <source>report takes only options. Give each log with --log.</source>
        <translation>report 只接受选项。请用 --log 指定每个日志。</translation>
    </message>
    <message>
        <source>A snapshot has no members to ask. “etcdscope usage --snapshot” says what fills it.</source>
        <translation>快照没有可询问的成员。“etcdscope usage --snapshot”可显示其空间占用。</translation>
    </message>
    <message>
        <source>--log needs the name of a file.</source>
        <translation>--log 需要一个文件名。</translation>
    </message>
    <message>
        <source>--key-levels needs a number from 0 on.</source>
        <translation>--key-levels 需要一个不小于 0 的数字。</translation>
    </message>
    <message>
        <source>Adds this log of etcd, packed or not. Can be repeated.</source>
        <translation>添加此 etcd 日志，可以是压缩文件。可重复指定。</translation>
    </message>
    <message>
        <source>Names keys down to this many levels. The default is 2, and 0 names none.</source>
        <translation>键名只显示到这么多层。默认为 2，0 表示不显示。</translation>
    </message>
    <message>
        <source>Prints one JSON object with the findings.</source>
        <translation>输出一个包含检查结果的 JSON 对象。</translation>
    </message>
    <message>
        <source>Prints the health of a cluster, and what its logs say.</source>
        <translation>输出集群的健康状况及其日志的要点。</translation>
    </message>
    <message>
        <source>The report is Markdown, and has no values or secrets.
Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379. With --log and neither, no cluster is asked.
Exit status: 0 if nothing wrong was found, 1 for a warning or worse, 2 if no report could be made.</source>
        <translation>报告为 Markdown 格式，不含值或机密。
未指定来源时，先使用 ETCDCTL_ 变量，再使用 127.0.0.1:2379。若指定了 --log 且没有来源和变量，则不询问集群。
退出状态：未发现问题为 0，有警告或更严重的问题为 1，无法生成报告为 2。</translation>
    </message>
    <message>
        <source>Keys read: %1</source>
        <translation>已读取的键：%1</translation>
    </message>
    <message>
        <source>--prefix and --rev do not apply: a report is about the whole cluster, now.</source>
        <translation>--prefix 和 --rev 不适用：报告针对的是整个集群的当前状态。</translation>
    </message>
    <message>
        <source>Adds an estimate of what fills the database. That reads all keys.</source>
        <translation>添加数据库空间占用的估算。这会读取所有键。</translation>
    </message>
</context>
<context>
    <name>ReviewRows</name>
    <message>
        <source>changed by others</source>
        <translation>已被他人修改</translation>
    </message>
</context>
<context>
    <name>RevisionWords</name>
    <message>
        <source>%1 is in the future.</source>
        <translation>%1 尚未到来。</translation>
    </message>
    <message>
        <source>etcd stores no times, and this tab has not seen any yet. Enter a number.</source>
        <translation>etcd 不存储时间，此标签页也还没有观察到任何时间。请输入数字。</translation>
    </message>
    <message>
        <source>etcd stores no times, and this tab knows them only since %1, not for %2.</source>
        <translation>etcd 不存储时间，此标签页只知道 %1 以来的时间，不包括 %2。</translation>
    </message>
    <message>
        <source>So far this tab knows the times only until %1, not for %2.</source>
        <translation>此标签页目前只知道截至 %1 的时间，不包括 %2。</translation>
    </message>
    <message>
        <source>A snapshot has no times. Enter a number.</source>
        <translation>快照不包含时间。请输入数字。</translation>
    </message>
    <message>
        <source>At %1 the cluster was at %2.</source>
        <translation>%1 时集群位于%2。</translation>
    </message>
    <message>
        <source>This tab did not follow the cluster from %1 to %2, when it went from %3 to %4. Enter a number.</source>
        <translation>此标签页在 %1 至 %2 期间没有跟踪集群，其间集群从%3 到了%4。请输入数字。</translation>
    </message>
    <message>
        <source>At %1 the cluster was between %2 and %3. The earlier one is used.</source>
        <translation>%1 时集群位于%2 和%3 之间。将使用较早的一个。</translation>
    </message>
    <message>
        <source>A number, or a time such as “14:00”, “yesterday 14:00” or “10 min ago”</source>
        <translation>数字，或“14:00”、“昨天 14:00”、“10 分钟前”这样的时间</translation>
    </message>
</context>
<context>
    <name>RightsWords</name>
    <message>
        <source>, </source>
        <comment>between names of ranges of keys</comment>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <comment>names of ranges of keys</comment>
        <translation>
            <numerusform>%1及另外 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>a key or a prefix</comment>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>all keys from “%1”</source>
        <comment>a range of keys</comment>
        <translation>从“%1”起的所有键</translation>
    </message>
    <message>
        <source>“%1” up to “%2”</source>
        <comment>a range of keys</comment>
        <translation>“%1”至“%2”</translation>
    </message>
    <message>
        <source>This user may not read %1. Some keys are not shown.</source>
        <translation>此用户无权读取%1。部分键未显示。</translation>
    </message>
    <message>
        <source>The user “%1” may not read any keys. Ask an administrator for a role.</source>
        <translation>用户“%1”无权读取任何键。请向管理员申请角色。</translation>
    </message>
    <message>
        <source>The user “%1” may only read %2, but this session is limited to %3.</source>
        <translation>用户“%1”只能读取%2，但本会话仅限于%3。</translation>
    </message>
    <message>
        <source>The user&apos;s permissions could not be checked: %1</source>
        <translation>无法检查用户的权限：%1</translation>
    </message>
    <message>
        <source>The user&apos;s permissions are unknown.</source>
        <translation>用户的权限未知。</translation>
    </message>
    <message>
        <source>This user may not read %1. %2 Open the cluster with prefixes this user may read.</source>
        <translation>此用户无权读取%1。%2请用此用户有权读取的前缀打开集群。</translation>
    </message>
</context>
<context>
    <name>RowStatus</name>
    <message>
        <source>last answered %1</source>
        <comment>a time ago</comment>
        <translation>上次响应：%1</translation>
    </message>
    <message>
        <source>The members could not be listed</source>
        <translation>无法列出成员</translation>
    </message>
    <message numerus="yes">
        <source>Status from %1 of %n member(s)</source>
        <translation>
            <numerusform>%n 个成员中有 %1 个报告了状态</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n 个成员</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>the size of a database, its quota</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>All was well</source>
        <translation>当时一切正常</translation>
    </message>
    <message>
        <source>Only partly known</source>
        <translation>仅部分已知</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Cannot connect</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Not known yet</source>
        <translation>尚未知晓</translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln 项已暂存的变更</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edited key(s)</source>
        <translation>
            <numerusform>%Ln 个已编辑的键</numerusform>
        </translation>
    </message>
    <message>
        <source>just now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>%1 min ago</source>
        <translation>%1 分钟前</translation>
    </message>
    <message>
        <source>%1 h ago</source>
        <translation>%1 小时前</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>昨天</translation>
    </message>
    <message>
        <source>%1 days ago</source>
        <translation>%1 天前</translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n 个需要注意</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n did not answer</source>
        <comment>connections</comment>
        <translation>
            <numerusform>%n 个无响应</numerusform>
        </translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>SearchWords</name>
    <message>
        <source>searching… %1 of %2 loaded keys so far</source>
        <translation>正在搜索… %2 个已加载的键中目前有 %1 个</translation>
    </message>
    <message>
        <source>1 of %1 loaded keys matches</source>
        <translation>%1 个已加载的键中有 1 个匹配</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match</source>
        <translation>%2 个已加载的键中有 %1 个匹配</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, best %3 shown</source>
        <translation>%2 个已加载的键中有 %1 个匹配，显示最相关的 %3 个</translation>
    </message>
    <message>
        <source>%1 of %2 loaded keys match, first %3 shown</source>
        <translation>%2 个已加载的键中有 %1 个匹配，显示前 %3 个</translation>
    </message>
    <message>
        <source>Searched %1 of %2 keys. The others are not loaded.</source>
        <translation>已搜索 %2 个键中的 %1 个，其余未加载。</translation>
    </message>
    <message>
        <source>Some keys are not loaded.</source>
        <translation>部分键未加载。</translation>
    </message>
    <message>
        <source>Only %1 was searched.</source>
        <translation>只搜索了 %1。</translation>
    </message>
    <message>
        <source>Search stopped: the expression took too long for %1 keys.</source>
        <translation>搜索已停止：表达式在 %1 个键上耗时过长。</translation>
    </message>
    <message>
        <source>1 key skipped: the expression took too long.</source>
        <translation>跳过了 1 个键：表达式耗时过长。</translation>
    </message>
    <message>
        <source>%1 keys skipped: the expression took too long.</source>
        <translation>跳过了 %1 个键：表达式耗时过长。</translation>
    </message>
    <message>
        <source>The server could not be searched. %1</source>
        <translation>无法在服务器上搜索。%1</translation>
    </message>
    <message>
        <source>%1 of %2 keys starting with “%3” loaded at %4. %5</source>
        <translation>以“%3”开头的键共 %2 个，已加载 %1 个（%4）。%5</translation>
    </message>
    <message>
        <source>searching the server… %1 of %2 keys starting with “%3”</source>
        <translation>正在服务器上搜索… 以“%3”开头的键 %1 / %2</translation>
    </message>
    <message>
        <source>searching the server for “%1…”</source>
        <translation>正在服务器上搜索“%1…”</translation>
    </message>
    <message>
        <source>Stopped before the server answered.</source>
        <translation>在服务器响应前已停止。</translation>
    </message>
    <message>
        <source>1 key on the server starts with “%1”, at %2</source>
        <translation>服务器上有 1 个键以“%1”开头（%2）</translation>
    </message>
    <message>
        <source>%1 keys on the server start with “%2”, at %3</source>
        <translation>服务器上有 %1 个键以“%2”开头（%3）</translation>
    </message>
    <message>
        <source>first %1 of %2 keys on the server that start with “%3”, at %4</source>
        <translation>服务器上有 %2 个键以“%3”开头，显示前 %1 个（%4）</translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match so far</source>
        <translation>已搜索 %1 / %2 个值，目前 %3 个匹配</translation>
    </message>
    <message>
        <source>%1 of %2 values searched, %3 match. %4</source>
        <translation>已搜索 %1 / %2 个值，%3 个匹配。%4</translation>
    </message>
    <message>
        <source>stopped after %1 of %2 values, %3 match</source>
        <translation>搜索 %1 / %2 个值后停止，%3 个匹配</translation>
    </message>
    <message>
        <source>%1 of %2 values match, first %3 shown</source>
        <translation>%2 个值中有 %1 个匹配，显示前 %3 个</translation>
    </message>
    <message>
        <source>%1 of %2 values match</source>
        <translation>%2 个值中有 %1 个匹配</translation>
    </message>
    <message>
        <source>No matching keys</source>
        <translation>没有匹配的键</translation>
    </message>
    <message>
        <source>No matching loaded keys</source>
        <translation>已加载的键中没有匹配项</translation>
    </message>
    <message>
        <source>The server could not be searched</source>
        <translation>无法在服务器上搜索</translation>
    </message>
    <message>
        <source>No matching keys on the server</source>
        <translation>服务器上没有匹配的键</translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>搜索已停止</translation>
    </message>
    <message>
        <source>The server had not answered yet.</source>
        <translation>服务器当时尚未响应。</translation>
    </message>
    <message>
        <source>No key started with “%1” at %2.</source>
        <translation>在%2，没有以“%1”开头的键。</translation>
    </message>
    <message>
        <source>Searched for “%1”. Keys searched: %2.</source>
        <translation>已搜索“%1”。搜索的键数：%2。</translation>
    </message>
    <message>
        <source>Other keys may match.</source>
        <translation>其他键仍可能匹配。</translation>
    </message>
    <message>
        <source>Hidden keys (names starting with “_”) and empty directories were not searched.</source>
        <translation>未搜索隐藏键（名称以“_”开头）和空目录。</translation>
    </message>
    <message>
        <source>In a snapshot, @ttl is the time that was granted, not the time that was left.</source>
        <translation>在快照中，@ttl 是授予的时间，而不是剩余时间。</translation>
    </message>
</context>
<context>
    <name>SessionSummary</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1, stale for %2</source>
        <comment>a state, how long the rows have not been known to be true</comment>
        <translation>%1，已过时 %2</translation>
    </message>
    <message>
        <source>live at index %1</source>
        <translation>实时，索引 %1</translation>
    </message>
    <message>
        <source>live at r %1</source>
        <translation>实时，r %1</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>stopped at index %1</source>
        <translation>已停止于索引 %1</translation>
    </message>
    <message>
        <source>stopped at r %1</source>
        <translation>已停止于 r %1</translation>
    </message>
    <message>
        <source>index %1, last heard %2 ago</source>
        <translation>索引 %1，上次响应在 %2 前</translation>
    </message>
    <message>
        <source>r %1, last heard %2 ago</source>
        <comment>a revision</comment>
        <translation>r %1，上次响应在 %2 前</translation>
    </message>
    <message>
        <source>damaged snapshot at r %1</source>
        <translation>已损坏的快照，r %1</translation>
    </message>
    <message>
        <source>snapshot at r %1</source>
        <translation>快照，r %1</translation>
    </message>
    <message>
        <source>This tab shows the file %1. It is not connected to a cluster.</source>
        <translation>本标签页显示的是文件 %1，未连接到集群。</translation>
    </message>
    <message>
        <source>The server has stopped answering.</source>
        <translation>服务器已停止响应。</translation>
    </message>
    <message>
        <source>Keys can be read, but the server&apos;s status is unknown. %1</source>
        <translation>可以读取键，但服务器状态未知。%1</translation>
    </message>
    <message>
        <source>The leader is unknown because this user may not read the member status (Maintenance.Status).</source>
        <translation>此用户无权读取成员状态（Maintenance.Status），因此 Leader 未知。</translation>
    </message>
    <message>
        <source>%1, no leader</source>
        <comment>live at a revision</comment>
        <translation>%1，没有 Leader</translation>
    </message>
    <message>
        <source>The cluster has no leader. You can read keys but not change them.</source>
        <translation>集群没有 Leader。可以读取键，但无法修改。</translation>
    </message>
    <message>
        <source>loading %1</source>
        <comment>n of total</comment>
        <translation>正在加载 %1</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>正在加载</translation>
    </message>
    <message>
        <source>as of r %1, catching up</source>
        <translation>截至 r %1，正在同步</translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation>正在重连</translation>
    </message>
    <message>
        <source>as of r %1, comparing</source>
        <translation>截至 r %1，正在比较</translation>
    </message>
    <message>
        <source>comparing %1</source>
        <comment>n of total</comment>
        <translation>正在比较 %1</translation>
    </message>
    <message>
        <source>comparing</source>
        <translation>正在比较</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>reloading every few seconds</source>
        <comment>the keys, instead of being live</comment>
        <translation>每隔几秒重新加载</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a state, where the keys come from</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message numerus="yes">
        <source>%1 key(s)</source>
        <translation>
            <numerusform>%1 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 keys</source>
        <translation>%1 / %2 个键</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of an API (v2, v3), what is said of its keys</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>the same of both APIs</comment>
        <translation>%1 · %2</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s), only in this window</source>
        <translation>
            <numerusform>%n 处未保存的编辑，仅存于本窗口</numerusform>
        </translation>
    </message>
    <message>
        <source>This session does not keep edits on disk. They are lost if Etcdscope or the computer crashes.</source>
        <translation>本会话不在磁盘上保留编辑。Etcdscope 或计算机崩溃时它们会丢失。</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s)</source>
        <translation>
            <numerusform>%n 处未保存的编辑</numerusform>
        </translation>
    </message>
    <message>
        <source>They are also kept on disk and come back after a restart.</source>
        <translation>它们也保留在磁盘上，重启后仍在。</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2 API</translation>
    </message>
    <message>
        <source>%1 and v2 API</source>
        <comment>a way to speak with the v3 API</comment>
        <translation>%1 和 v2 API</translation>
    </message>
    <message>
        <source>%1 (learner)</source>
        <comment>an endpoint</comment>
        <translation>%1（Learner）</translation>
    </message>
    <message>
        <source>%1 (leader)</source>
        <comment>an endpoint</comment>
        <translation>%1（Leader）</translation>
    </message>
    <message>
        <source>%1 (follower, %2 leads)</source>
        <comment>an endpoint, a member</comment>
        <translation>%1（Follower，Leader 是 %2）</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>已断开</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>not connected, retrying</source>
        <translation>未连接，正在重试</translation>
    </message>
    <message>
        <source>signed out</source>
        <translation>已退出登录</translation>
    </message>
    <message>
        <source>The cluster no longer accepts the login. Sign in again.</source>
        <translation>集群不再接受此登录。请重新登录。</translation>
    </message>
    <message>
        <source>Edits of Secrets are not kept on disk. They are lost if Etcdscope or the computer crashes.</source>
        <translation>对 Secret 的编辑不会保留在磁盘上。Etcdscope 或计算机崩溃时它们会丢失。</translation>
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
        <translation>读取此集群。多个成员可重复此选项或用逗号分隔。</translation>
    </message>
    <message>
        <source>The authority of the server&apos;s certificate.</source>
        <translation>服务器证书的颁发机构。</translation>
    </message>
    <message>
        <source>The client&apos;s certificate.</source>
        <translation>客户端证书。</translation>
    </message>
    <message>
        <source>The key of the client&apos;s certificate.</source>
        <translation>客户端证书的私钥。</translation>
    </message>
    <message>
        <source>NAME or NAME:PASSWORD. A missing password is asked for.</source>
        <translation>名称或 名称:密码。缺少密码时会询问。</translation>
    </message>
    <message>
        <source>The user&apos;s password. ETCDCTL_PASSWORD hides it from other users.</source>
        <translation>用户的密码。使用 ETCDCTL_PASSWORD 可避免被其他用户看到。</translation>
    </message>
    <message>
        <source>Signs in with this token.</source>
        <translation>使用此令牌登录。</translation>
    </message>
    <message>
        <source>Finds the endpoints in the SRV records of this domain.</source>
        <translation>从此域名的 SRV 记录中查找端点。</translation>
    </message>
    <message>
        <source>How long to wait for a connection, such as 5s.</source>
        <translation>等待连接的时长，例如 5s。</translation>
    </message>
    <message>
        <source>How long the cluster may be silent.</source>
        <translation>允许集群无响应的时长。</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is always verified. Give --cacert, or accept the certificate in a saved connection.</source>
        <translation>服务器证书始终会被验证。请指定 --cacert，或在已保存的连接中接受该证书。</translation>
    </message>
    <message>
        <source>--transport must be auto, grpc or gateway.</source>
        <translation>--transport 必须是 auto、grpc 或 gateway。</translation>
    </message>
    <message>
        <source>There are no saved connections.</source>
        <translation>没有已保存的连接。</translation>
    </message>
    <message>
        <source>There is no connection named “%1”. These are saved: %2</source>
        <translation>没有名为“%1”的连接。已保存的有：%2</translation>
    </message>
    <message>
        <source>%1 cannot be used together with %2.</source>
        <comment>two options</comment>
        <translation>%1 不能与 %2 同时使用。</translation>
    </message>
    <message>
        <source>--snapshot needs the name of a file.</source>
        <translation>--snapshot 需要文件名。</translation>
    </message>
    <message>
        <source>Only reads keys starting with this prefix. Write other bytes as \xNN. Can be repeated.</source>
        <translation>只读取以此前缀开头的键。其他字节写作 \xNN。可重复使用。</translation>
    </message>
    <message>
        <source>Reads the keys as they were at this revision.</source>
        <translation>读取键在此修订版本时的状态。</translation>
    </message>
    <message>
        <source>API: v3, v2 or auto.</source>
        <translation>API：v3、v2 或 auto。</translation>
    </message>
    <message>
        <source>Reads the saved connection with this name.</source>
        <translation>读取此名称的已保存连接。</translation>
    </message>
    <message>
        <source>Reads this snapshot, or the db file of a stopped member.</source>
        <translation>读取此快照，或已停止成员的 db 文件。</translation>
    </message>
    <message>
        <source>--api must be auto, v3 or v2.</source>
        <translation>--api 必须是 auto、v3 或 v2。</translation>
    </message>
    <message>
        <source>--rev needs a revision, such as 48213.</source>
        <translation>--rev 需要一个修订版本，例如 48213。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>--encryption-config needs the name of one file.</source>
        <translation>--encryption-config 需要一个文件名。</translation>
    </message>
    <message>
        <source>Decrypts Kubernetes objects with the keys in this EncryptionConfiguration.</source>
        <translation>使用此 EncryptionConfiguration 中的密钥解密 Kubernetes 对象。</translation>
    </message>
</context>
<context>
    <name>SourceText</name>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>%1…</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>from %1 on</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation>正在重连</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>watching</source>
        <translation>正在监听</translation>
    </message>
    <message>
        <source>replaying</source>
        <translation>正在回放</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln 个事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s)</source>
        <translation>
            <numerusform>%Ln 处遗漏</numerusform>
        </translation>
    </message>
    <message>
        <source>v2</source>
        <translation>v2</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>%1 之后</translation>
    </message>
    <message>
        <source>once</source>
        <translation>仅一次</translation>
    </message>
    <message>
        <source>only puts</source>
        <translation>仅写入</translation>
    </message>
    <message>
        <source>only deletes</source>
        <translation>仅删除</translation>
    </message>
    <message>
        <source>notifies</source>
        <translation>带通知</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 was not read to its end: %2. Click Resume to try again.</source>
        <translation>%1 未读取完毕：%2。点击“继续”重试。</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>已跳过 %1 个</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln change(s) could not be judged. A value was encrypted, damaged or not known.</source>
        <translation>
            <numerusform>%1：有 %Ln 个变更无法判断。值已加密、已损坏或未知。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StoreWords</name>
    <message>
        <source>revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>v2 keys</source>
        <translation>v2 键</translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation>v3 键</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed.</source>
        <translation>快照无法修改。</translation>
    </message>
    <message>
        <source>%1 loaded</source>
        <comment>keys, of nobody knows how many</comment>
        <translation>已加载 %1</translation>
    </message>
    <message>
        <source>%1 · reloaded every few seconds</source>
        <translation>%1 · 每隔几秒重新加载</translation>
    </message>
    <message>
        <source>%1 · stopped at %2</source>
        <translation>%1 · 已停止于%2</translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation>未加载</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>%1 · as of %2, catching up</source>
        <translation>%1 · 截至%2，正在同步</translation>
    </message>
    <message>
        <source>%1 · snapshot at %2</source>
        <translation>%1 · 快照，%2</translation>
    </message>
    <message>
        <source>%1 · no answer since %2</source>
        <translation>%1 · 自 %2 起无响应</translation>
    </message>
    <message>
        <source>%1 · live at %2</source>
        <translation>%1 · 实时，%2</translation>
    </message>
    <message>
        <source>%1 · reconnecting</source>
        <translation>%1 · 正在重连</translation>
    </message>
    <message>
        <source>%1 · reloading</source>
        <translation>%1 · 正在重新加载</translation>
    </message>
    <message>
        <source>cannot be loaded</source>
        <translation>无法加载</translation>
    </message>
    <message>
        <source>This API only accepts keys in UTF-8.</source>
        <translation>此 API 只接受 UTF-8 编码的键。</translation>
    </message>
    <message>
        <source>The key must start with “/”.</source>
        <translation>键必须以“/”开头。</translation>
    </message>
    <message>
        <source>Enter a name after “/”.</source>
        <translation>请在“/”后输入名称。</translation>
    </message>
    <message>
        <source>A name ending in “/” is a directory, not a key.</source>
        <translation>以“/”结尾的名称是目录，不是键。</translation>
    </message>
    <message>
        <source>The key must not contain “//” or parts named “.” or “..”.</source>
        <translation>键不能包含“//”，也不能有名为“.”或“..”的部分。</translation>
    </message>
    <message>
        <source>This API only accepts UTF-8 text, and byte %1 is not UTF-8. Nothing was sent. Your text is kept.</source>
        <translation>此 API 只接受 UTF-8 文本，而字节 %1 不是 UTF-8。未发送任何内容，你的文本仍保留。</translation>
    </message>
    <message>
        <source>expiring</source>
        <comment>of a key whose time to live is over</comment>
        <translation>正在过期</translation>
    </message>
    <message>
        <source>read from %1, may be stale</source>
        <translation>读自 %1，可能已过时</translation>
    </message>
    <message>
        <source>read from one member, may be stale</source>
        <translation>读自单个成员，可能已过时</translation>
    </message>
</context>
<context>
    <name>TerminalSecrets</name>
    <message>
        <source>Passphrase of the client key</source>
        <translation>客户端私钥的口令</translation>
    </message>
    <message>
        <source>Proxy password of %1</source>
        <translation>%1 的代理密码</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Password of %1</source>
        <translation>%1 的密码</translation>
    </message>
    <message>
        <source>%1: it is not known, and there is no terminal to ask on.</source>
        <comment>the name of a secret</comment>
        <translation>%1：未知，且没有可供询问的终端。</translation>
    </message>
    <message>
        <source>The keychain cannot be read: %1.</source>
        <translation>无法读取密钥环：%1。</translation>
    </message>
    <message>
        <source>Set ETCDCTL_USER and ETCDCTL_PASSWORD.</source>
        <translation>请设置 ETCDCTL_USER 和 ETCDCTL_PASSWORD。</translation>
    </message>
    <message>
        <source>Nothing was entered.</source>
        <translation>未输入任何内容。</translation>
    </message>
</context>
<context>
    <name>TextFaultWords</name>
    <message>
        <source>The file does not exist.</source>
        <translation>文件不存在。</translation>
    </message>
    <message>
        <source>This is a folder, a pipe or a device, not a file.</source>
        <translation>这是文件夹、管道或设备，不是文件。</translation>
    </message>
    <message>
        <source>The file cannot be read: %1.</source>
        <translation>无法读取文件：%1。</translation>
    </message>
    <message>
        <source>Unpacked, the file is too large. %1</source>
        <translation>解压后的文件太大。%1</translation>
    </message>
    <message>
        <source>The file is too large. %1</source>
        <translation>文件太大。%1</translation>
    </message>
    <message>
        <source>Line %1 is too long. %2</source>
        <translation>第 %1 行太长。%2</translation>
    </message>
    <message>
        <source>The file is packed with %1, and is damaged or cut off.</source>
        <translation>文件用 %1 压缩，但已损坏或不完整。</translation>
    </message>
    <message>
        <source>This is a zip archive or a workbook, not text. Unpack the archive, or save the workbook as CSV.</source>
        <translation>这是 zip 压缩包或工作簿，不是文本。请解压，或将工作簿另存为 CSV。</translation>
    </message>
    <message>
        <source>The file is packed with %1. Unpack it first.</source>
        <translation>文件用 %1 打包。请先解包。</translation>
    </message>
    <message>
        <source>Line %1 is not %2. It looks like %3.</source>
        <translation>第 %1 行不是 %2，看起来像 %3。</translation>
    </message>
    <message>
        <source>Line %1 is not %2.</source>
        <translation>第 %1 行不是 %2。</translation>
    </message>
    <message>
        <source>The reading was stopped.</source>
        <translation>读取已停止。</translation>
    </message>
    <message>
        <source>It has more than the limit of %1.</source>
        <translation>已超过 %1 的上限。</translation>
    </message>
    <message>
        <source>It has %1; the limit is %2.</source>
        <translation>大小为 %1，上限为 %2。</translation>
    </message>
</context>
<context>
    <name>ThreeWay</name>
    <message>
        <source>Only the first %1 lines are shown.</source>
        <translation>只显示前 %1 行。</translation>
    </message>
    <message>
        <source>Unchanged lines: %1</source>
        <translation>未改动的行：%1</translation>
    </message>
</context>
<context>
    <name>TlsText</name>
    <message>
        <source>This key needs a passphrase.</source>
        <translation>此私钥需要口令。</translation>
    </message>
    <message>
        <source>The passphrase is wrong.</source>
        <translation>口令错误。</translation>
    </message>
    <message>
        <source>This file contains no private key.</source>
        <translation>此文件不含私钥。</translation>
    </message>
    <message>
        <source>This kind of key is not supported: %1</source>
        <comment>technical words</comment>
        <translation>不支持这种私钥：%1</translation>
    </message>
    <message numerus="yes">
        <source>RSA key of %n bits</source>
        <translation>
            <numerusform>%n 位 RSA 私钥</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Elliptic curve key of %n bits</source>
        <translation>
            <numerusform>%n 位椭圆曲线私钥</numerusform>
        </translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>私钥</translation>
    </message>
    <message>
        <source>This is not a regular file.</source>
        <translation>这不是普通文件。</translation>
    </message>
    <message>
        <source>This file cannot be read: %1</source>
        <comment>why</comment>
        <translation>无法读取此文件：%1</translation>
    </message>
    <message>
        <source>This is a key, not a certificate.</source>
        <translation>这是私钥，不是证书。</translation>
    </message>
    <message>
        <source>This file contains no certificate.</source>
        <translation>此文件不含证书。</translation>
    </message>
    <message>
        <source>it expired on %1</source>
        <translation>已于 %1 过期</translation>
    </message>
    <message>
        <source>it is not valid before %1</source>
        <translation>%1 之前无效</translation>
    </message>
    <message>
        <source>%1, valid until %2</source>
        <translation>%1，有效期至 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>certificates</comment>
        <translation>
            <numerusform>%1，另有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a certificate, what is wrong</comment>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>%1. It does not match the certificate.</source>
        <comment>a key</comment>
        <translation>%1。与证书不匹配。</translation>
    </message>
    <message>
        <source>%1, matches the certificate</source>
        <comment>a key</comment>
        <translation>%1，与证书匹配</translation>
    </message>
    <message>
        <source>A certificate without a name</source>
        <translation>无名称的证书</translation>
    </message>
    <message>
        <source>itself</source>
        <comment>issuer of a self-signed certificate</comment>
        <translation>自身</translation>
    </message>
    <message>
        <source>an issuer without a name</source>
        <translation>无名称的颁发者</translation>
    </message>
    <message>
        <source>%1, issued by %2, valid until %3</source>
        <translation>%1，颁发者：%2，有效期至 %3</translation>
    </message>
    <message>
        <source>This file is too large for a certificate or a key.</source>
        <translation>此文件太大，不会是证书或私钥。</translation>
    </message>
    <message>
        <source>This file is empty.</source>
        <translation>此文件为空。</translation>
    </message>
    <message>
        <source>This file is damaged or cut off.</source>
        <translation>此文件已损坏或不完整。</translation>
    </message>
    <message>
        <source>The block in line %1 is damaged or cut off.</source>
        <translation>第 %1 行的块已损坏或不完整。</translation>
    </message>
    <message>
        <source>This is an archive. Unpack it, and choose a file from it.</source>
        <translation>这是归档文件。请解压后选择其中的文件。</translation>
    </message>
    <message>
        <source>This is a signing request. An authority makes a certificate from it.</source>
        <translation>这是证书签名请求，需由 CA 据此签发证书。</translation>
    </message>
    <message>
        <source>This is a public key, which is neither a certificate nor a private key.</source>
        <translation>这是公钥，既不是证书也不是私钥。</translation>
    </message>
    <message>
        <source>This is a key for ssh, not for TLS.</source>
        <translation>这是 ssh 的密钥，不能用于 TLS。</translation>
    </message>
    <message>
        <source>This is a Java key store. Convert it to PKCS#12 with “keytool -importkeystore”.</source>
        <translation>这是 Java 密钥库。请用“keytool -importkeystore”转换为 PKCS#12。</translation>
    </message>
    <message>
        <source>This is a kubeconfig. Its certificates are for the API server, not for etcd.</source>
        <translation>这是 kubeconfig。其中的证书用于 API 服务器，而非 etcd。</translation>
    </message>
    <message>
        <source>This is a list of revoked certificates.</source>
        <translation>这是证书吊销列表。</translation>
    </message>
    <message>
        <source>This PKCS#12 file needs a passphrase.</source>
        <translation>此 PKCS#12 文件需要口令。</translation>
    </message>
    <message>
        <source>This is a certificate, not a key.</source>
        <translation>这是证书，不是私钥。</translation>
    </message>
    <message>
        <source>%1. The damaged block in line %2 is left out.</source>
        <comment>certificates</comment>
        <translation>%1。已略过第 %2 行损坏的块。</translation>
    </message>
    <message>
        <source>%1, from the certificate&apos;s file</source>
        <comment>a key</comment>
        <translation>%1，来自证书文件</translation>
    </message>
    <message>
        <source>There are several certificates with their keys. Choose a file with only one key.</source>
        <translation>有多个带私钥的证书。请选择只含一个私钥的文件。</translation>
    </message>
    <message>
        <source>The certificate&apos;s file has no key, so choose one here.</source>
        <translation>证书文件中没有私钥，请在此选择。</translation>
    </message>
    <message>
        <source>%1 is not an authority. Choose the certificate of its issuer, %2.</source>
        <translation>%1 不是 CA。请选择其签发者 %2 的证书。</translation>
    </message>
    <message>
        <source>%1 is an authority. It probably belongs in the field above.</source>
        <translation>%1 是 CA，可能应填在上一栏。</translation>
    </message>
</context>
<context>
    <name>TokenText</name>
    <message>
        <source>The token expired on %1.</source>
        <comment>date and time</comment>
        <translation>令牌已于 %1 过期。</translation>
    </message>
    <message>
        <source>The token has %L1 characters. The limit is %L2.</source>
        <translation>令牌有 %L1 个字符，上限为 %L2。</translation>
    </message>
    <message>
        <source>A token has only ASCII letters, digits and punctuation.</source>
        <translation>令牌只能包含 ASCII 字母、数字和标点。</translation>
    </message>
    <message>
        <source>For the user “%1”, valid until %2.</source>
        <translation>属于用户“%1”，有效期至 %2。</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong, or users or roles have changed since it was issued.</source>
        <translation>集群拒绝了该令牌。令牌有误，或签发后用户或角色已更改。</translation>
    </message>
    <message>
        <source>The cluster rejects the token. It is wrong or has expired.</source>
        <translation>集群拒绝了该令牌。令牌有误或已过期。</translation>
    </message>
</context>
<context>
    <name>Tour</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Open /config/payments/limits.json. Change a number and
press Ctrl+S. Ctrl+H shows the older versions.</source>
        <translation>打开 /config/payments/limits.json，修改一个数字后
按 Ctrl+S。按 Ctrl+H 可查看旧版本。</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>A watch on /live/ is running. Select an event to see
what has changed.</source>
        <translation>对 /live/ 的监听正在运行。选择一个事件，
查看发生了什么变化。</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Revoke the lease of /service/shop-db/leader. Within
seconds, the other database server takes over.</source>
        <translation>吊销 /service/shop-db/leader 的租约。
几秒之内，另一台数据库服务器就会接管。</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Break the lock /locks/nightly-report. The next client
in the queue gets it.</source>
        <translation>强制释放锁 /locks/nightly-report。
队列中的下一个客户端会获得它。</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>One change is staged. Apply it, then undo it.</source>
        <translation>已暂存一项变更。先应用，再撤销。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Click Cause Trouble at the top right. Stop the leader or
fill the quota, then practise the recovery.</source>
        <translation>点击右上角的“制造故障”，停止 Leader 或写满配额，
然后练习恢复。</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>访问控制</translation>
    </message>
    <message>
        <source>Select alice, and see what she may do to /config/shop/.
The password of every user is “%1”.</source>
        <translation>选择 alice，看看她对 /config/shop/ 有哪些权限。
所有用户的密码都是“%1”。</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>传输</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Select one of your requests, and copy it as a command.</source>
        <translation>选择你的一个请求，把它复制为命令。</translation>
    </message>
    <message>
        <source>Welcome to the playground.

This is a real etcd cluster on your computer. Break what
you like: closing the tab deletes it.
</source>
        <translation>欢迎来到演练场。

这是运行在本机上的真实 etcd 集群。
请随意尝试：关闭标签页后它即被删除。
</translation>
    </message>
    <message>
        <source>It has only one member, because this computer has too
little free memory or disk space for three.
</source>
        <translation>它只有一个成员，因为本机的可用内存或磁盘空间
不足以运行三个。
</translation>
    </message>
    <message>
        <source>Under Differences, compare /config/features/ with
/staging/features/. Under Import and Copy, a table from
a spreadsheet waits for you to click Preview.</source>
        <translation>在“差异”中比较 /config/features/ 和
/staging/features/。“导入和复制”中已选好
一个 CSV 表格，点击“预览”即可。</translation>
    </message>
    <message>
        <source>Type this into the search field, and press Enter:
%1</source>
        <translation>在搜索框中输入以下内容，然后按 Enter：
%1</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>用量</translation>
    </message>
    <message>
        <source>Under Cause Trouble, start a runaway writer. See which
key it writes, and when the database will be full.</source>
        <translation>在“制造故障”中启动失控的写入方，看看它写的是
哪个键，以及数据库何时写满。</translation>
    </message>
    <message>
        <source>Below /registry, follow a Pod of shop to its owners.</source>
        <translation>在 /registry 下，从 shop 的一个 Pod 追溯到它的所有者。</translation>
    </message>
    <message>
        <source>Check Objects finds a broken Pod and a stuck namespace.</source>
        <translation>“检查对象”会找到一个损坏的 Pod 和一个卡住的命名空间。</translation>
    </message>
    <message>
        <source>Under Restore a Namespace, get the deleted staging back.</source>
        <translation>在“恢复命名空间”中找回已删除的 staging。</translation>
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
        <translation>茶店 Kettle &amp; Fox 的键里还有更多内容：
  /config     多种格式、一张证书和一个 JWT
  /binary     一张图片和其他非文本的值
  /services   选择文件夹即可按表格查看
  /metrics    含 5,000 个键的文件夹
  /registry   一个 Kubernetes 集群，含加密的 Secret
  /odd        不寻常的名称
树的最前几行是一张类型化表及其索引。
</translation>
    </message>
    <message>
        <source>Timeline shows what has happened, and when. Somebody
empties /price-cache/ just after the start: find it there.</source>
        <translation>时间线显示何时发生了什么。启动后不久
有人清空了 /price-cache/，请在那里找到它。</translation>
    </message>
</context>
<context>
    <name>TransferText</name>
    <message>
        <source>The source does not have this revision: it was compacted, or has not been reached yet. Start again with the keys as they are now.</source>
        <translation>来源没有此修订版本：它已被压缩，或尚未达到。请用当前的键重新开始。</translation>
    </message>
    <message>
        <source>The source could not be read. %1</source>
        <translation>无法读取来源。%1</translation>
    </message>
    <message>
        <source>The session was made read-only.</source>
        <translation>会话已被设为只读。</translation>
    </message>
    <message>
        <source>The tab of the other connection was closed.</source>
        <translation>另一个连接的标签页已关闭。</translation>
    </message>
    <message>
        <source>The file cannot be used: %1.</source>
        <translation>无法使用该文件：%1。</translation>
    </message>
    <message>
        <source>The source has changed since the preview. Start again with a new preview.</source>
        <translation>来源在预览之后发生了变化。请重新预览。</translation>
    </message>
    <message>
        <source>One side was restored from a backup, or is another cluster now. Start again with a new preview.</source>
        <translation>有一侧已从备份恢复，或已是另一个集群。请重新预览。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1, %2 a second</source>
        <translation>%1，每秒 %2 个</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>新增 %1</translation>
    </message>
    <message>
        <source>%1 same</source>
        <translation>相同 %1</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>有变化 %1</translation>
    </message>
    <message>
        <source>%1 conflicting</source>
        <translation>冲突 %1</translation>
    </message>
    <message>
        <source>%1 cannot be stored</source>
        <translation>无法存储 %1</translation>
    </message>
    <message>
        <source>%1 without this prefix</source>
        <translation>不带此前缀 %1</translation>
    </message>
    <message>
        <source>the first %1 are listed</source>
        <translation>已列出前 %1 个</translation>
    </message>
    <message>
        <source>There is nothing to write.</source>
        <translation>没有要写入的内容。</translation>
    </message>
    <message>
        <source>These hidden paths do not exist: %1.</source>
        <translation>以下隐藏路径不存在：%1。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>The first was %1. %2</source>
        <translation>第一个是 %1。%2</translation>
    </message>
    <message>
        <source>The key %1 stands twice in the file, in lines %2 and %3. Remove one of them.</source>
        <translation>键 %1 在文件中出现了两次，分别在第 %2 行和第 %3 行。请删除其中一行。</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”. Such keys are left out, unless you enter them under Hidden paths.</source>
        <translation>v2 API 不会列出以“_”开头的名称。除非在“隐藏路径”中输入，否则这些键会被略过。</translation>
    </message>
    <message>
        <source>The rest was not written, as you chose.</source>
        <translation>已按你的选择，未写入其余部分。</translation>
    </message>
    <message>
        <source>The destination could not be read or written. %1</source>
        <translation>无法读取或写入目标。%1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be created.</source>
        <translation>
            <numerusform>将创建 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be overwritten.</source>
        <translation>
            <numerusform>将覆盖 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get a new lease with the same TTL.</source>
        <translation>
            <numerusform>%Ln 个键将获得 TTL 相同的新租约。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will get the same TTL.</source>
        <translation>
            <numerusform>%Ln 个键将获得相同的 TTL。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) whose lease has ended will be skipped.</source>
        <translation>
            <numerusform>将跳过 %Ln 个租约已结束的键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be copied without a TTL.</source>
        <translation>
            <numerusform>%Ln 个会过期的键将不带 TTL 复制。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) will be skipped.</source>
        <translation>
            <numerusform>将跳过 %Ln 个会过期的键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The source has no history, so values that change after the preview are copied as they are then.</source>
        <translation>来源没有历史，因此预览之后变化的值将按复制时的状态复制。</translation>
    </message>
    <message>
        <source>“Conflicting” means that the destination&apos;s key is newer than the source or than an earlier preview.</source>
        <translation>“冲突”表示目标中的键比来源或之前的预览更新。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will become keys.</source>
        <translation>
            <numerusform>%Ln 个空目录将变为键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln empty directories will be skipped.</source>
        <translation>
            <numerusform>将跳过 %Ln 个空目录。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln permanent key(s) will get a TTL and expire.</source>
        <translation>
            <numerusform>%Ln 个永久键将获得 TTL 并过期。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln expiring key(s) in the destination will become permanent.</source>
        <translation>
            <numerusform>目标中 %Ln 个会过期的键将变为永久键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The character U+FFFD is in %Ln value(s). The v2 API sends it in place of bytes that are not UTF-8, and the original bytes cannot be read.</source>
        <translation>
            <numerusform>%Ln 个值含有字符 U+FFFD。v2 API 用它代替非 UTF-8 的字节，原始字节无法读取。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the destination cannot store the name or the value.</source>
        <translation>
            <numerusform>将跳过 %Ln 个键，因为目标无法存储其名称或值。</numerusform>
        </translation>
    </message>
    <message>
        <source>Only a part of this can be undone, because at most %1 of former values are kept.</source>
        <translation>只能撤销其中一部分，因为最多保留 %1 的原值。</translation>
    </message>
    <message>
        <source>There are no such keys.</source>
        <translation>没有这样的键。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be exported.</source>
        <translation>
            <numerusform>将导出 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The number of keys is not known before the export.</source>
        <translation>导出之前无法得知键的数量。</translation>
    </message>
    <message>
        <source>The number of keys is not known. %1</source>
        <translation>键的数量未知。%1</translation>
    </message>
    <message>
        <source>This revision was compacted, or has not been reached yet.</source>
        <translation>该修订版本已被压缩，或尚未到达。</translation>
    </message>
    <message>
        <source>The keys keep their names.</source>
        <translation>键保留原有名称。</translation>
    </message>
    <message>
        <source>The keys keep their prefix “%1”.</source>
        <translation>键保留前缀“%1”。</translation>
    </message>
    <message>
        <source>The copies get the prefix “%1”.</source>
        <translation>副本将加上前缀“%1”。</translation>
    </message>
    <message>
        <source>The copies lose the prefix “%1”.</source>
        <translation>副本将去掉前缀“%1”。</translation>
    </message>
    <message>
        <source>The copies get the prefix “%2” in place of “%1”.</source>
        <translation>副本将使用前缀“%2”代替“%1”。</translation>
    </message>
    <message numerus="yes">
        <source>Copied %Ln key(s).</source>
        <translation>
            <numerusform>已复制 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copied at least %Ln key(s).</source>
        <translation>
            <numerusform>已复制至少 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The copy from %1 is not finished.</source>
        <translation>从 %1 的复制尚未完成。</translation>
    </message>
    <message numerus="yes">
        <source>It has written %Ln key(s).</source>
        <translation>
            <numerusform>已写入 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It has written at least %Ln key(s).</source>
        <translation>
            <numerusform>已写入至少 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No answer came for %Ln key(s).</source>
        <translation>
            <numerusform>%Ln 个键未收到应答。</numerusform>
        </translation>
    </message>
    <message>
        <source>Resume finds out what was written.</source>
        <translation>继续后即可查明写入了哪些内容。</translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that somebody else changed after the preview.</source>
        <translation>
            <numerusform>已跳过 %Ln 个在预览后被他人修改的键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster refused %Ln key(s).</source>
        <translation>
            <numerusform>集群拒绝了 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The copy can be resumed only until this tab is closed.</source>
        <translation>只能在关闭此标签页之前继续复制。</translation>
    </message>
    <message>
        <source>The key %1 stands twice in the file, with different values or TTLs. Remove one of them.</source>
        <translation>键 %1 在文件中出现了两次，且值或 TTL 不同。请删除其中一个。</translation>
    </message>
    <message>
        <source>%1 left unchanged</source>
        <translation>%1 个保持不变</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) will be skipped, because the TTL of the lease is not in the file. To import such keys, choose “Copy without a TTL”.</source>
        <translation>
            <numerusform>文件中没有租约的 TTL，将跳过 %Ln 个键。要导入这些键，请选择“不带 TTL 复制”。</numerusform>
        </translation>
    </message>
    <message>
        <source>The file was exported with %1, but now has %2. It was filtered, edited or cut short.</source>
        <translation>该文件导出时有 %1，但现在有 %2 个。它已被筛选、编辑或截断。</translation>
    </message>
    <message numerus="yes">
        <source>The snapshot lacks %Ln key(s) of those that match: %1. A copy never deletes keys.</source>
        <translation>
            <numerusform>匹配的键中有 %Ln 个不在快照中：%1。复制从不删除键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source lacks %Ln key(s) of those selected: %1. A copy never deletes keys.</source>
        <translation>
            <numerusform>选中的键中有 %Ln 个不在来源中：%1。复制从不删除键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln key(s) that the query could not check: %1.</source>
        <translation>
            <numerusform>已跳过查询无法判断的 %Ln 个键：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
</context>
<context>
    <name>TunnelText</name>
    <message>
        <source>The settings of the tunnel are not valid.</source>
        <translation>隧道设置无效。</translation>
    </message>
    <message>
        <source>Edit the connection under Tunnel.</source>
        <translation>请在连接的“隧道”中修改。</translation>
    </message>
    <message>
        <source>The program %1 was not found.</source>
        <translation>未找到程序 %1。</translation>
    </message>
    <message>
        <source>Install it, or add its folder to PATH.</source>
        <translation>请安装该程序，或将其所在文件夹加入 PATH。</translation>
    </message>
    <message>
        <source>The name of the SSH server was not found.</source>
        <translation>无法解析 SSH 服务器的名称。</translation>
    </message>
    <message>
        <source>The name of the Kubernetes API server was not found.</source>
        <translation>无法解析 Kubernetes API 服务器的名称。</translation>
    </message>
    <message>
        <source>Check the spelling, and check that your network or VPN is connected.</source>
        <translation>请检查拼写，并确认网络或 VPN 已连接。</translation>
    </message>
    <message>
        <source>The SSH server cannot be reached.</source>
        <translation>无法连接 SSH 服务器。</translation>
    </message>
    <message>
        <source>The Kubernetes API server cannot be reached.</source>
        <translation>无法连接 Kubernetes API 服务器。</translation>
    </message>
    <message>
        <source>Check its address, and the network or VPN.</source>
        <translation>请检查其地址以及网络或 VPN。</translation>
    </message>
    <message>
        <source>%1 did not get an answer in time.</source>
        <comment>a program</comment>
        <translation>%1 等待响应超时。</translation>
    </message>
    <message>
        <source>Check the network and any firewall, or allow more time.</source>
        <translation>请检查网络和防火墙，或延长超时时间。</translation>
    </message>
    <message>
        <source>Check the network. kubectl also waits if a service has no running pod.</source>
        <translation>请检查网络。如果服务没有运行中的 Pod，kubectl 也会一直等待。</translation>
    </message>
    <message>
        <source>The host key of the SSH server or of a jump host is not known yet.</source>
        <translation>SSH 服务器或跳板机的主机密钥尚未确认。</translation>
    </message>
    <message>
        <source>Connect once with ssh in a terminal, and check the fingerprint there.</source>
        <translation>请先在终端中用 ssh 连接一次，并核对指纹。</translation>
    </message>
    <message>
        <source>The host key of the SSH server or of a jump host has changed. An attacker may be listening.</source>
        <translation>SSH 服务器或跳板机的主机密钥已改变，可能有攻击者在窃听。</translation>
    </message>
    <message>
        <source>Ask the server&apos;s administrator before you remove the old key from known_hosts.</source>
        <translation>从 known_hosts 中删除旧密钥之前，请先询问服务器管理员。</translation>
    </message>
    <message>
        <source>The SSH server refused the login.</source>
        <translation>SSH 服务器拒绝了登录。</translation>
    </message>
    <message>
        <source>Kubernetes refused the login.</source>
        <translation>Kubernetes 拒绝了登录。</translation>
    </message>
    <message>
        <source>Sign in again with kubectl in a terminal.</source>
        <translation>请在终端中用 kubectl 重新登录。</translation>
    </message>
    <message>
        <source>The SSH server does not allow forwarding to this address.</source>
        <translation>SSH 服务器不允许转发到此地址。</translation>
    </message>
    <message>
        <source>Ask its administrator about AllowTcpForwarding and PermitOpen.</source>
        <translation>请向管理员确认 AllowTcpForwarding 和 PermitOpen 的设置。</translation>
    </message>
    <message>
        <source>Kubernetes does not allow this for your user.</source>
        <translation>Kubernetes 不允许当前用户执行此操作。</translation>
    </message>
    <message>
        <source>A tunnel needs the rights to get pods and to create pods/portforward.</source>
        <translation>隧道需要 get pods 和 create pods/portforward 权限。</translation>
    </message>
    <message>
        <source>The SSH server does not know the host of the endpoint.</source>
        <translation>SSH 服务器无法解析该端点的主机名。</translation>
    </message>
    <message>
        <source>Enter the endpoints as the SSH server sees them.</source>
        <translation>端点请按 SSH 服务器看到的地址填写。</translation>
    </message>
    <message>
        <source>kubectl does not know this context.</source>
        <translation>kubectl 中没有此上下文。</translation>
    </message>
    <message>
        <source>Choose another context under Tunnel.</source>
        <translation>请在“隧道”中选择其他上下文。</translation>
    </message>
    <message>
        <source>This pod or service does not exist, or is not running.</source>
        <translation>此 Pod 或服务不存在，或未在运行。</translation>
    </message>
    <message>
        <source>Check the namespace and the name under Tunnel, and the state of the pod.</source>
        <translation>请检查“隧道”中的命名空间和名称，以及 Pod 的状态。</translation>
    </message>
    <message>
        <source>The pod or service does not answer on this port.</source>
        <translation>该 Pod 或服务在此端口上没有响应。</translation>
    </message>
    <message>
        <source>Check the port of the endpoint.</source>
        <translation>请检查端点的端口。</translation>
    </message>
    <message>
        <source>Remove the other endpoints.</source>
        <translation>请删除其他端点。</translation>
    </message>
    <message>
        <source>%1 has ended.</source>
        <comment>a program</comment>
        <translation>%1 已退出。</translation>
    </message>
    <message>
        <source>%1 via %2</source>
        <comment>an endpoint, a tunnel</comment>
        <translation>%1（经由 %2）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what happened, the technical words for it</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Kubernetes could not carry the connection to the pod.</source>
        <translation>Kubernetes 未能把连接转发到 Pod。</translation>
    </message>
    <message>
        <source>If this happens again, check the pod and its node.</source>
        <translation>如果再次发生，请检查 Pod 及其所在节点。</translation>
    </message>
    <message>
        <source>kubectl forwards only the first endpoint.</source>
        <translation>kubectl 只转发第一个端点。</translation>
    </message>
    <message>
        <source>Check the user, and the password or key.</source>
        <translation>请检查用户以及密码或密钥。</translation>
    </message>
    <message>
        <source>The SSH login was cancelled.</source>
        <translation>SSH 登录已取消。</translation>
    </message>
    <message>
        <source>ssh needs an answer from you.</source>
        <translation>ssh 需要你的回答。</translation>
    </message>
    <message>
        <source>Try again to see its question.</source>
        <translation>请重试以查看问题。</translation>
    </message>
</context>
<context>
    <name>TxnWords</name>
    <message>
        <source>every key</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>every key that starts with %1</source>
        <translation>以 %1 开头的所有键</translation>
    </message>
    <message>
        <source>every key from %1 on</source>
        <translation>从 %1 起的所有键</translation>
    </message>
    <message>
        <source>every key from %1 to before %2</source>
        <translation>从 %1 到 %2（不含）的所有键</translation>
    </message>
    <message>
        <source>this range is not empty: %1</source>
        <translation>此范围非空：%1</translation>
    </message>
    <message>
        <source>this range is empty: %1</source>
        <translation>此范围为空：%1</translation>
    </message>
    <message>
        <source>%1 exists</source>
        <translation>%1 存在</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 不存在</translation>
    </message>
    <message>
        <source>the value of %1</source>
        <translation>%1 的值</translation>
    </message>
    <message>
        <source>the version of %1</source>
        <translation>%1 的版本</translation>
    </message>
    <message>
        <source>the lease of %1</source>
        <translation>%1 的租约</translation>
    </message>
    <message>
        <source>the create revision of %1</source>
        <translation>%1 的创建修订版本</translation>
    </message>
    <message>
        <source>the mod revision of %1</source>
        <translation>%1 的修改修订版本</translation>
    </message>
    <message>
        <source>the index of %1</source>
        <translation>%1 的索引</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1等于 %2</translation>
    </message>
    <message>
        <source>%1 exists and is not %2</source>
        <translation>%1存在且不等于 %2</translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation>%1不等于 %2</translation>
    </message>
    <message>
        <source>%1 is less than %2</source>
        <translation>%1小于 %2</translation>
    </message>
    <message>
        <source>%1 is greater than %2</source>
        <translation>%1大于 %2</translation>
    </message>
    <message>
        <source>read %1 at revision %2</source>
        <translation>读取 %1（修订版本 %2）</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>%1, at most %2</source>
        <translation>%1，最多 %2 个</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>write %1 with its present value</source>
        <translation>以当前值写入 %1</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>将 %1 设为 %2</translation>
    </message>
    <message>
        <source>%1, and keep its TTL</source>
        <translation>%1，并保留其 TTL</translation>
    </message>
    <message>
        <source>%1, with lease %2</source>
        <translation>%1，绑定租约 %2</translation>
    </message>
    <message>
        <source>%1, and keep its lease</source>
        <translation>%1，并保留其租约</translation>
    </message>
    <message>
        <source>%1, without a lease</source>
        <translation>%1，不带租约</translation>
    </message>
    <message>
        <source>If %1</source>
        <translation>如果 %1</translation>
    </message>
    <message>
        <source>and %1</source>
        <translation>且 %1</translation>
    </message>
    <message>
        <source>do nothing</source>
        <translation>不做任何操作</translation>
    </message>
    <message>
        <source>then</source>
        <translation>则</translation>
    </message>
    <message>
        <source>In any case</source>
        <translation>无条件执行</translation>
    </message>
    <message>
        <source>otherwise</source>
        <translation>否则</translation>
    </message>
    <message>
        <source>nested transaction: its comparisons held</source>
        <translation>嵌套事务：比较全部成立</translation>
    </message>
    <message>
        <source>nested transaction: a comparison failed</source>
        <translation>嵌套事务：有比较不成立</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>找到 %1</translation>
    </message>
    <message>
        <source>written</source>
        <translation>已写入</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>已删除 %1</translation>
    </message>
    <message>
        <source>%1 is %2 (%3)</source>
        <translation>%1 的值为 %2（%3）</translation>
    </message>
    <message>
        <source>%1 was %2 (%3)</source>
        <translation>%1 原为 %2（%3）</translation>
    </message>
    <message>
        <source>%1 not shown</source>
        <translation>未显示：%1</translation>
    </message>
    <message>
        <source>Add a comparison or an operation.</source>
        <translation>请添加比较或操作。</translation>
    </message>
    <message>
        <source>Enter a key in every row.</source>
        <translation>请在每一行输入键。</translation>
    </message>
    <message>
        <source>%1 is written twice in one branch. etcd refuses that.</source>
        <translation>%1 在同一分支中被写入两次，etcd 会拒绝。</translation>
    </message>
    <message>
        <source>The v2 API can compare and then write or delete one key.</source>
        <translation>v2 API 只能先比较，再写入或删除一个键。</translation>
    </message>
    <message>
        <source>The v2 API can only compare the key that it writes.</source>
        <translation>v2 API 只能比较它要写入的那个键。</translation>
    </message>
    <message>
        <source>%1 The server refuses this unless its limits were raised.</source>
        <translation>%1除非服务器调高了上限，否则会被拒绝。</translation>
    </message>
    <message>
        <source>A quote is not closed, or an escape is unknown.</source>
        <translation>引号未闭合，或有未知的转义。</translation>
    </message>
    <message>
        <source>A comparison looks like value(&quot;key&quot;) = &quot;text&quot;. Operations follow after an empty line.</source>
        <translation>比较条件形如 value(&quot;key&quot;) = &quot;text&quot;。操作写在空行之后。</translation>
    </message>
    <message>
        <source>An operation is get KEY [END], put KEY VALUE or del KEY [END].</source>
        <translation>操作应为 get KEY [END]、put KEY VALUE 或 del KEY [END]。</translation>
    </message>
    <message>
        <source>An option is unknown or does not fit the others.</source>
        <translation>有选项未知，或与其他选项冲突。</translation>
    </message>
    <message>
        <source>A number is expected. Leases are hexadecimal.</source>
        <translation>此处应为数字。租约用十六进制。</translation>
    </message>
    <message>
        <source>A transaction has three lists, with one empty line between them. Each “txn {” needs its “}”.</source>
        <translation>事务由三个列表组成，之间各隔一个空行。每个“txn {”都要有对应的“}”。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>This heading comes too late. The order is: compares, success requests, failure requests.</source>
        <translation>这个标题出现得太晚。顺序应为：compares、success requests、failure requests。</translation>
    </message>
    <message>
        <source>It is not clear whether this runs on success or on failure. Remove the empty line above it, or write the heading “failure requests:” there.</source>
        <translation>无法确定这一行是在成功还是失败时执行。请删除它上方的空行，或在那里写上标题“failure requests:”。</translation>
    </message>
    <message>
        <source>A word begins with a curly quote or a long dash. Type &quot; or -- instead. If the sign is part of a key or value, put straight quotes around that.</source>
        <translation>有一个词以弯引号或长破折号开头。请改为输入 &quot; 或 --。如果该符号是键或值的一部分，请用直引号把它们括起来。</translation>
    </message>
    <message>
        <source>Never, because nothing is compared</source>
        <translation>从不执行，因为没有比较条件</translation>
    </message>
    <message>
        <source>%1 of at most %2 operations, %3 of at most %4.</source>
        <translation>%1 个操作（最多 %2 个），%3（最多 %4）。</translation>
    </message>
    <message>
        <source>It is not certain what this command gives to etcdctl, or further commands stand beside it. Keep only the lines that etcdctl txn reads.</source>
        <translation>无法确定此命令传给 etcdctl 的内容，或者旁边还有其他命令。请只保留 etcdctl txn 读取的那些行。</translation>
    </message>
    <message>
        <source>A shell would replace $ or ` in this command. Put the values in their place.</source>
        <translation>Shell 会替换此命令中的 $ 或 `。请在相应位置填入实际的值。</translation>
    </message>
</context>
<context>
    <name>TypedWords</name>
    <message>
        <source>s sec second seconds</source>
        <extracomment>Words that may be typed after a number, separated by blanks. The English words are always understood.</extracomment>
        <translation>秒 秒钟</translation>
    </message>
    <message>
        <source>m min minute minutes</source>
        <translation>分 分钟</translation>
    </message>
    <message>
        <source>h hour hours</source>
        <translation>时 小时 个小时</translation>
    </message>
    <message>
        <source>d day days</source>
        <translation>天 日</translation>
    </message>
    <message>
        <source>w week weeks</source>
        <translation>周 星期 个星期</translation>
    </message>
    <message>
        <source>revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>“%1” is not a lease ID. Enter it in hexadecimal as etcdctl prints it, or the long decimal number.</source>
        <translation>“%1”不是租约 ID。请按 etcdctl 的输出输入十六进制数，或输入那个较长的十进制数。</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <extracomment>May be typed where a revision is asked for. %1 is a duration, such as &quot;10 min&quot;.</extracomment>
        <translation>%1 前</translation>
    </message>
    <message>
        <source>yesterday %1</source>
        <extracomment>May be typed where a revision is asked for. %1 is a time of day, such as &quot;14:00&quot;.</extracomment>
        <translation>昨天 %1</translation>
    </message>
    <message>
        <source>today %1</source>
        <extracomment>May be typed where a revision is asked for. %1 is a time of day, such as &quot;14:00&quot;.</extracomment>
        <translation>今天 %1</translation>
    </message>
</context>
<context>
    <name>UsageCells</name>
    <message>
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Old revisions</source>
        <translation>旧修订版本</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>Overhead</source>
        <translation>开销</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Writes/s</source>
        <translation>写入/秒</translation>
    </message>
    <message>
        <source>Deletes/s</source>
        <translation>删除/秒</translation>
    </message>
    <message>
        <source>Bytes/s</source>
        <translation>字节/秒</translation>
    </message>
    <message>
        <source>Last 60 min</source>
        <translation>最近 60 分钟</translation>
    </message>
    <message>
        <source>Level %1</source>
        <translation>第 %1 级</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Writer</source>
        <translation>写入者</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>The values that the keys have now</source>
        <translation>键当前的值</translation>
    </message>
    <message>
        <source>Former values of keys that exist</source>
        <translation>现有键以前的值</translation>
    </message>
    <message>
        <source>The number of old revisions, also of deleted keys</source>
        <translation>旧修订版本的数量，包括已删除的键</translation>
    </message>
    <message>
        <source>The values of keys that no longer exist</source>
        <translation>已不存在的键的值</translation>
    </message>
    <message>
        <source>Names, records and unfilled pages</source>
        <translation>名称、记录和未填满的页</translation>
    </message>
    <message>
        <source>The number of keys that exist</source>
        <translation>现有键的数量</translation>
    </message>
    <message>
        <source>The average of the last minute. Groups and filtered folders have no rates.</source>
        <translation>最近一分钟的平均值。分组和经过筛选的文件夹没有速率。</translation>
    </message>
    <message>
        <source>Bytes per second. Each line has its own scale.</source>
        <translation>每秒字节数。每条线有各自的刻度。</translation>
    </message>
    <message>
        <source>Rates are known only for single keys and whole folders.</source>
        <translation>只有单个键和整个文件夹的速率是已知的。</translation>
    </message>
    <message>
        <source>%1, estimated</source>
        <translation>%1，估算值</translation>
    </message>
    <message numerus="yes">
        <source>%Ln old revision(s)</source>
        <translation>
            <numerusform>%Ln 个旧修订版本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted key(s)</source>
        <translation>
            <numerusform>%Ln 个已删除的键</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, mostly overhead</source>
        <translation>%1，主要是开销</translation>
    </message>
    <message>
        <source>The size is not known: this is new, or was too small for a row of its own.</source>
        <translation>大小未知：此项是新的，或此前太小而未单独列出。</translation>
    </message>
    <message>
        <source>Current: %1 in %2</source>
        <translation>当前：%1（%2）</translation>
    </message>
    <message>
        <source>Old revisions: %1</source>
        <translation>旧修订版本：%1</translation>
    </message>
    <message>
        <source>Deleted: %1 in %2</source>
        <translation>已删除：%1（%2）</translation>
    </message>
    <message>
        <source>Number of old revisions: %1</source>
        <translation>旧修订版本数量：%1</translation>
    </message>
    <message>
        <source>Overhead: %1</source>
        <translation>开销：%1</translation>
    </message>
    <message>
        <source>All but the current values is estimated.</source>
        <translation>除当前值外均为估算。</translation>
    </message>
    <message>
        <source>Now: %1 writes, %2 deletes and %3 per second</source>
        <translation>现在：每秒 %1 次写入、%2 次删除、%3</translation>
    </message>
    <message>
        <source>Last hour, as far as watched: %1 writes, %2 deletes and %3 per second</source>
        <translation>最近一小时（已观察的部分）：每秒 %1 次写入、%2 次删除、%3</translation>
    </message>
    <message numerus="yes">
        <source>Up to %Ln more write(s) may not be counted.</source>
        <translation>
            <numerusform>可能另有最多 %Ln 次写入未计入。</numerusform>
        </translation>
    </message>
    <message>
        <source>Last written with the lease %1</source>
        <translation>上次写入使用租约 %1</translation>
    </message>
</context>
<context>
    <name>UsageFacts</name>
    <message>
        <source>writes are not counted yet</source>
        <translation>尚未统计写入</translation>
    </message>
    <message>
        <source>rewritten %1 times a second</source>
        <translation>每秒重写 %1 次</translation>
    </message>
    <message>
        <source>%1 writes a second in all</source>
        <translation>每秒共写入 %1 次</translation>
    </message>
    <message>
        <source>%1 writes a second in this folder</source>
        <translation>此文件夹每秒写入 %1 次</translation>
    </message>
    <message>
        <source>since %1 or earlier</source>
        <translation>自 %1 或更早</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>writer %1</source>
        <translation>写入方 %1</translation>
    </message>
    <message>
        <source>written with the lease %1</source>
        <translation>使用租约 %1 写入</translation>
    </message>
    <message>
        <source>last compaction %1 ago</source>
        <translation>上次压缩在 %1前</translation>
    </message>
    <message>
        <source>never compacted</source>
        <translation>从未压缩</translation>
    </message>
    <message>
        <source>compacted to r %1</source>
        <translation>已压缩至 r %1</translation>
    </message>
    <message>
        <source>calls a second: %1</source>
        <translation>每秒调用：%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>not being written</source>
        <translation>当前没有写入</translation>
    </message>
</context>
<context>
    <name>UsageOutput</name>
    <message>
        <source>Snapshot at revision %1</source>
        <translation>修订版本 %1 的快照</translation>
    </message>
    <message>
        <source>Member at %1, revision %2</source>
        <translation>位于 %1 的成员，修订版本 %2</translation>
    </message>
    <message>
        <source>Member %1 at %2, revision %3</source>
        <translation>位于 %2 的成员 %1，修订版本 %3</translation>
    </message>
    <message>
        <source>Database file: the member does not tell its size</source>
        <translation>数据库文件：该成员未提供其大小</translation>
    </message>
    <message>
        <source>Database file: %1; the quota is not known</source>
        <translation>数据库文件：%1；配额未知</translation>
    </message>
    <message>
        <source>Database file: %1, which is %2 of the quota of %3</source>
        <translation>数据库文件：%1，占配额 %3 的 %2</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本数</translation>
    </message>
    <message>
        <source>This is an estimate, in which unseen deleted keys count as overhead. --exact measures.</source>
        <translation>这是估算，未发现的已删除键计为开销。--exact 可精确测量。</translation>
    </message>
    <message>
        <source>The others count as overhead.</source>
        <translation>其余的键计为开销。</translation>
    </message>
    <message>
        <source>Largest folders</source>
        <translation>最大的文件夹</translation>
    </message>
    <message>
        <source>Largest keys</source>
        <translation>最大的键</translation>
    </message>
</context>
<context>
    <name>UsageSentences</name>
    <message>
        <source>The member does not tell the size of its file.</source>
        <translation>该成员未提供其文件的大小。</translation>
    </message>
    <message>
        <source>Names of keys, the records around values, unfilled pages, leases and users.</source>
        <translation>键名、值的附加记录、未填满的页、租约和用户。</translation>
    </message>
    <message>
        <source>The keys that are not counted are in here too.</source>
        <translation>未统计的键也计入其中。</translation>
    </message>
    <message>
        <source>Whatever the estimate misses is in here too.</source>
        <translation>估算遗漏的部分也计入其中。</translation>
    </message>
    <message>
        <source>none</source>
        <comment>the keys without a group</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>已加密</translation>
    </message>
    <message>
        <source>cannot be decoded</source>
        <translation>无法解码</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Current values</source>
        <translation>当前值</translation>
    </message>
    <message>
        <source>Old revisions</source>
        <translation>旧修订版本</translation>
    </message>
    <message>
        <source>Deleted keys</source>
        <translation>已删除的键</translation>
    </message>
    <message>
        <source>Overhead</source>
        <translation>开销</translation>
    </message>
    <message>
        <source>Free pages</source>
        <translation>空闲页</translation>
    </message>
    <message>
        <source>The newest value of each key.</source>
        <translation>每个键的最新值。</translation>
    </message>
    <message>
        <source>Former values of keys that exist. A compaction frees them.</source>
        <translation>现有键以前的值。压缩历史可将其释放。</translation>
    </message>
    <message>
        <source>The estimate counts them, but does not read their sizes.</source>
        <translation>估算只统计其数量，不读取其大小。</translation>
    </message>
    <message>
        <source>Values of keys that no longer exist. A compaction frees them.</source>
        <translation>已不存在的键的值。压缩历史可将其释放。</translation>
    </message>
    <message>
        <source>The estimate misses most keys that came and went unwatched.</source>
        <translation>在未监听期间创建又删除的键，估算大多无法发现。</translation>
    </message>
    <message>
        <source>etcd reuses them for new writes. A defragmentation gives them back to the disk.</source>
        <translation>etcd 会将其用于新的写入。碎片整理可将其归还给磁盘。</translation>
    </message>
    <message>
        <source>The member does not tell how much of its file is free.</source>
        <translation>该成员未提供其文件中的空闲大小。</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>所有键</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more folder(s)</source>
        <translation>
            <numerusform>另外 %Ln 个文件夹</numerusform>
        </translation>
    </message>
    <message>
        <source>more folders</source>
        <translation>更多文件夹</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more key(s)</source>
        <translation>
            <numerusform>另外 %Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>more keys</source>
        <translation>更多键</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more group(s)</source>
        <translation>
            <numerusform>另外 %Ln 个分组</numerusform>
        </translation>
    </message>
    <message>
        <source>more groups</source>
        <translation>更多分组</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>（空）</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees about %2 inside the file.</source>
        <translation>压缩到修订版本 %1 可在文件内释放约 %2。</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees nothing.</source>
        <translation>压缩到修订版本 %1 不会释放空间。</translation>
    </message>
    <message>
        <source>The estimate finds nothing that a compaction to revision %1 frees.</source>
        <translation>估算未发现压缩到修订版本 %1 可释放的内容。</translation>
    </message>
    <message>
        <source>What a defragmentation frees is not known.</source>
        <translation>碎片整理可释放的空间未知。</translation>
    </message>
    <message>
        <source>A defragmentation alone does not shrink the file.</source>
        <translation>仅做碎片整理不会缩小文件。</translation>
    </message>
    <message>
        <source>Compact first, and it shrinks to about %1.</source>
        <translation>先压缩历史，则可缩小到约 %1。</translation>
    </message>
    <message>
        <source>Only keys with the chosen prefixes are counted.</source>
        <translation>仅统计具有所选前缀的键。</translation>
    </message>
    <message>
        <source>Only keys that %1 may read are counted.</source>
        <translation>仅统计 %1 可读取的键。</translation>
    </message>
    <message>
        <source>Measuring exactly needs the role root. An estimate does not.</source>
        <translation>精确测量需要 root 角色，估算则不需要。</translation>
    </message>
    <message>
        <source>The snapshot cannot be written to %1. Set TMPDIR to another folder.</source>
        <comment>a folder and why</comment>
        <translation>无法将快照写入 %1。请将 TMPDIR 设为其他文件夹。</translation>
    </message>
    <message>
        <source>The snapshot cannot be read: %1.</source>
        <translation>无法读取快照：%1。</translation>
    </message>
    <message>
        <source>The file changed while it was read. Open it again.</source>
        <translation>文件在读取期间发生了变化。请重新打开。</translation>
    </message>
    <message>
        <source>The snapshot is damaged or incomplete, so it cannot be measured.</source>
        <translation>快照已损坏或不完整，无法测量。</translation>
    </message>
    <message>
        <source>The snapshot of %1 needs more room than the %2 that are free in %3.</source>
        <translation>%1 的快照所需空间超过了 %3 中可用的 %2。</translation>
    </message>
    <message>
        <source>The snapshot needs more room than the %1 that are free in %2.</source>
        <translation>快照所需空间超过了 %2 中可用的 %1。</translation>
    </message>
    <message>
        <source>Make room, or set TMPDIR to a folder on a larger disk.</source>
        <translation>请腾出空间，或将 TMPDIR 设为更大磁盘上的文件夹。</translation>
    </message>
    <message>
        <source>less than 1 %</source>
        <translation>不到 1%</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>A defragmentation shrinks the file by about %1.</source>
        <translation>碎片整理可使文件缩小约 %1。</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees about %2 of the counted keys, and an unknown amount of the others.</source>
        <translation>压缩到修订版本 %1 可为已统计的键释放约 %2，其余键能释放多少尚不清楚。</translation>
    </message>
    <message>
        <source>A compaction to revision %1 frees between %2 and %3 inside the file.</source>
        <translation>压缩到修订版本 %1 可在文件内释放约 %2 至 %3。</translation>
    </message>
    <message>
        <source>A defragmentation shrinks the file by between %1 and %2.</source>
        <translation>碎片整理可使文件缩小约 %1 至 %2。</translation>
    </message>
</context>
<context>
    <name>UsageVerb</name>
    <message>
        <source>Reading a snapshot of %1 from %2 into a temporary file in %3.</source>
        <translation>正在从 %2 读取 %1 的快照，存入 %3 中的临时文件。</translation>
    </message>
    <message>
        <source>Reading a snapshot from %1 into a temporary file in %2.</source>
        <translation>正在从 %1 读取快照，存入 %2 中的临时文件。</translation>
    </message>
    <message>
        <source>Keys read: %1</source>
        <translation>已读取的键：%1</translation>
    </message>
    <message>
        <source>Received: %1</source>
        <translation>已接收：%1</translation>
    </message>
    <message>
        <source>Measuring: %1%</source>
        <translation>正在测量：%1%</translation>
    </message>
    <message>
        <source>The output cannot be written: %1</source>
        <translation>无法写入输出：%1</translation>
    </message>
    <message>
        <source>usage takes only options. Give a file with --snapshot.</source>
        <translation>usage 只接受选项。请用 --snapshot 指定文件。</translation>
    </message>
    <message>
        <source>--rev does not apply: the file has all revisions at once. --compact-to says what a compaction would free.</source>
        <translation>--rev 不适用：文件同时包含所有修订版本。--compact-to 可显示压缩历史能释放多少空间。</translation>
    </message>
    <message>
        <source>--prefix only applies to an estimate. Exact figures are of the whole file.</source>
        <translation>--prefix 仅适用于估算。精确数据针对整个文件。</translation>
    </message>
    <message>
        <source>--limit needs a number from 0 to %1.</source>
        <translation>--limit 需要 0 到 %1 之间的数字。</translation>
    </message>
    <message>
        <source>--compact-to needs a revision, such as 48213.</source>
        <translation>--compact-to 需要一个修订版本，例如 48213。</translation>
    </message>
    <message>
        <source>Measures a cluster with a snapshot of one member. Needs root, and room for a temporary file.</source>
        <translation>用一个成员的快照测量集群。需要 root 和存放临时文件的空间。</translation>
    </message>
    <message>
        <source>Prints one JSON object, with sizes in bytes.</source>
        <translation>输出一个 JSON 对象，大小以字节为单位。</translation>
    </message>
    <message>
        <source>Lists this many folders and keys, up to 100. The default is 10, and 100 for JSON.</source>
        <translation>列出这么多个文件夹和键，最多 100 个。默认为 10，JSON 为 100。</translation>
    </message>
    <message>
        <source>Says what a compaction to this revision would free. Nothing is compacted.</source>
        <translation>显示压缩到此修订版本能释放多少空间。不会实际压缩。</translation>
    </message>
    <message>
        <source>Prints what fills the database file.</source>
        <translation>输出数据库文件的占用情况。</translation>
    </message>
    <message>
        <source>The figures of a cluster are an estimate, unless --exact is given. Those of a snapshot are exact.
Without a source, the ETCDCTL_ variables count, and then 127.0.0.1:2379.
Exit status: 0, or 2 after an error.</source>
        <translation>未指定 --exact 时，集群的数据是估算值。快照的数据是精确的。
未指定来源时，使用 ETCDCTL_ 变量，其次是 127.0.0.1:2379。
退出状态：0，出错时为 2。</translation>
    </message>
</context>
<context>
    <name>ValueViewer</name>
    <message>
        <source>&amp;Text</source>
        <translation>文本(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Formatted</source>
        <translation>格式化(&amp;F)</translation>
    </message>
    <message>
        <source>He&amp;x</source>
        <translation>十六进制(&amp;X)</translation>
    </message>
</context>
<context>
    <name>Verbs</name>
    <message>
        <source>Shows this help.</source>
        <translation>显示此帮助。</translation>
    </message>
    <message>
        <source>Usage: etcdscope %1 [options] %2</source>
        <comment>a verb, its arguments</comment>
        <translation>用法：etcdscope %1 [选项] %2</translation>
    </message>
    <message>
        <source>Verbs, which need no display (see etcdscope VERB --help):</source>
        <translation>无需显示器的命令（参见 etcdscope VERB --help）：</translation>
    </message>
    <message>
        <source>Unknown option “%1”.</source>
        <translation>未知选项“%1”。</translation>
    </message>
    <message>
        <source>Try &apos;etcdscope %1 --help&apos;.</source>
        <translation>请尝试“etcdscope %1 --help”。</translation>
    </message>
    <message>
        <source>For JSON, use --json.</source>
        <translation>如需 JSON，请使用 --json。</translation>
    </message>
</context>
<context>
    <name>etcdscope::AboutDialog</name>
    <message>
        <source>About Etcdscope</source>
        <translation>关于 Etcdscope</translation>
    </message>
    <message>
        <source>Version %1
Qt %2
TLS: %3
%4

Browse, watch and edit the keys of etcd clusters.
Free software under the Apache License 2.0.
Connects only to your clusters.</source>
        <translation>版本 %1
Qt %2
TLS：%3
%4

浏览、监听和编辑 etcd 集群中的键。
自由软件，采用 Apache License 2.0 许可。
只连接你的集群。</translation>
    </message>
    <message>
        <source>not available</source>
        <translation>不可用</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessQuestion</name>
    <message>
        <source>Keys that are asked about</source>
        <translation>要查询的键</translation>
    </message>
    <message>
        <source>This Key</source>
        <translation>此键</translation>
    </message>
    <message>
        <source>All Below It</source>
        <translation>其下所有键</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Write, delete</source>
        <translation>写入、删除</translation>
    </message>
    <message>
        <source>What may %1 do to</source>
        <translation>查询 %1 对以下键的权限</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>partly</source>
        <translation>部分</translation>
    </message>
    <message>
        <source>Give Role %1…</source>
        <translation>授予角色 %1…</translation>
    </message>
    <message>
        <source>No permission of this role covers it.</source>
        <translation>此角色的权限均不涵盖此项。</translation>
    </message>
    <message>
        <source>No role of %1 covers it.</source>
        <translation>%1 的角色均无此权限。</translation>
    </message>
    <message>
        <source>No role of %1 covers it. The role %2 would.</source>
        <translation>%1 的角色均无此权限。角色 %2 有此权限。</translation>
    </message>
    <message>
        <source>Through %1, by the permission for %2</source>
        <translation>来自角色 %1 的权限：%2</translation>
    </message>
    <message>
        <source>a key, or empty for all keys</source>
        <translation>输入键，留空表示所有键</translation>
    </message>
    <message>
        <source>This applies once authentication is on.</source>
        <translation>启用认证后才会生效。</translation>
    </message>
    <message>
        <source>Through %1, but only for %2</source>
        <translation>通过 %1，但仅限 %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccessWorkspace</name>
    <message>
        <source>Access</source>
        <translation>访问控制</translation>
    </message>
    <message>
        <source>Find a user or a role</source>
        <translation>查找用户或角色</translation>
    </message>
    <message>
        <source>No user or role selected</source>
        <translation>未选择用户或角色</translation>
    </message>
    <message>
        <source>Select one to see what it may do.</source>
        <translation>选择一项以查看其权限。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Roles or users</source>
        <translation>角色或用户</translation>
    </message>
    <message>
        <source>New &amp;User…</source>
        <translation>新建用户(&amp;U)…</translation>
    </message>
    <message>
        <source>New &amp;Role…</source>
        <translation>新建角色(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Change Password…</source>
        <translation>修改密码(&amp;C)…</translation>
    </message>
    <message>
        <source>New &amp;Permission…</source>
        <translation>新建权限(&amp;P)…</translation>
    </message>
    <message>
        <source>Deny &amp;Keys…</source>
        <translation>禁止访问键(&amp;K)…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>删除(&amp;D)…</translation>
    </message>
    <message>
        <source>Turn Authentication O&amp;n…</source>
        <translation>开启认证(&amp;N)…</translation>
    </message>
    <message>
        <source>Turn Authentication &amp;Off…</source>
        <translation>关闭认证(&amp;O)…</translation>
    </message>
    <message>
        <source>Re&amp;load Users and Roles</source>
        <translation>重新加载用户和角色(&amp;L)</translation>
    </message>
    <message>
        <source>Turn On…</source>
        <translation>开启…</translation>
    </message>
    <message numerus="yes">
        <source>%n user(s)</source>
        <translation>
            <numerusform>%n 个用户</numerusform>
        </translation>
    </message>
    <message>
        <source>may do nothing</source>
        <translation>无任何权限</translation>
    </message>
    <message numerus="yes">
        <source>%n role(s)</source>
        <translation>
            <numerusform>%n 个角色</numerusform>
        </translation>
    </message>
    <message>
        <source>Users</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Authentication is on</source>
        <translation>认证已开启</translation>
    </message>
    <message>
        <source>Authentication is off</source>
        <translation>认证已关闭</translation>
    </message>
    <message>
        <source>Only users with the role root see the users.</source>
        <translation>只有拥有 root 角色的用户才能查看用户。</translation>
    </message>
    <message>
        <source>You lack the role root, so you see only yourself and change nothing here.</source>
        <translation>你没有 root 角色，因此只能看到自己，且不能在此修改。</translation>
    </message>
    <message>
        <source>Sign In As…</source>
        <translation>以其他用户登录…</translation>
    </message>
    <message>
        <source>Everybody may do everything.</source>
        <translation>任何人都可执行任何操作。</translation>
    </message>
    <message>
        <source>Clients without a login may do what the role guest may.</source>
        <translation>未登录的客户端拥有 guest 角色的权限。</translation>
    </message>
    <message>
        <source>The users are not known</source>
        <translation>用户未知</translation>
    </message>
    <message>
        <source>No user or role matches</source>
        <translation>没有匹配的用户或角色</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>The Access workspace has not read the users yet.</source>
        <translation>“访问控制”工作区尚未读取用户。</translation>
    </message>
    <message>
        <source>This needs the role root.</source>
        <translation>需要 root 角色。</translation>
    </message>
    <message>
        <source>Select a user or a role first.</source>
        <translation>请先选择用户或角色。</translation>
    </message>
    <message>
        <source>Add a role first. Permissions belong to roles.</source>
        <translation>请先添加角色。权限归属于角色。</translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation>认证已经开启。</translation>
    </message>
    <message>
        <source>Authentication is off already.</source>
        <translation>认证已经关闭。</translation>
    </message>
    <message>
        <source>Select a user first.</source>
        <translation>请先选择用户。</translation>
    </message>
    <message>
        <source>The v2 API has no ranges. Grant each prefix that shall be allowed instead.</source>
        <translation>v2 API 不支持范围。请改为逐个授予要允许的前缀。</translation>
    </message>
    <message>
        <source>The role root is built in.</source>
        <translation>root 是内置角色。</translation>
    </message>
    <message>
        <source>Added %1</source>
        <translation>已添加 %1</translation>
    </message>
    <message>
        <source>Deleted %1</source>
        <translation>已删除 %1</translation>
    </message>
    <message>
        <source>Changed the password of %1</source>
        <translation>已修改 %1 的密码</translation>
    </message>
    <message>
        <source>Changed the roles of %1</source>
        <translation>已修改 %1 的角色</translation>
    </message>
    <message>
        <source>Changed the permissions of %1</source>
        <translation>已修改 %1 的权限</translation>
    </message>
    <message>
        <source>%1 of %2 steps were done.</source>
        <translation>已完成 %1 步，共 %2 步。</translation>
    </message>
    <message>
        <source>The change may have happened, wholly or in part. Check the user or role.</source>
        <translation>修改可能已全部或部分生效。请检查该用户或角色。</translation>
    </message>
    <message>
        <source>This user was added without a password, and etcd accepts none for it. Delete it and add it again.</source>
        <translation>此用户添加时未设密码，etcd 不接受为其设置密码。请删除后重新添加。</translation>
    </message>
    <message>
        <source>This store has no users.</source>
        <translation>此存储没有用户。</translation>
    </message>
    <message>
        <source>&amp;Give or Revoke a Role…</source>
        <translation>授予或收回角色(&amp;G)…</translation>
    </message>
    <message>
        <source>This list was last read at %1. %2</source>
        <translation>此列表最后读取于 %1。%2</translation>
    </message>
    <message>
        <source>Nothing was sent, because somebody else has changed this user or role. Check what your change would do now.</source>
        <translation>未发送任何内容，因为其他人修改了此用户或角色。请检查您的变更现在会产生什么效果。</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountPage</name>
    <message>
        <source>Who may do what</source>
        <translation>权限一览</translation>
    </message>
    <message>
        <source>By Role</source>
        <translation>按角色</translation>
    </message>
    <message>
        <source>By User</source>
        <translation>按用户</translation>
    </message>
    <message>
        <source>a role that no user has</source>
        <translation>没有用户拥有的角色</translation>
    </message>
    <message>
        <source>a role of %1</source>
        <translation>%1 的角色</translation>
    </message>
    <message>
        <source>a user without a role</source>
        <translation>没有角色的用户</translation>
    </message>
    <message>
        <source>roles %1</source>
        <translation>角色：%1</translation>
    </message>
    <message>
        <source>the role of every client without a login</source>
        <translation>所有未登录客户端的角色</translation>
    </message>
    <message>
        <source>this tab is signed in as this user</source>
        <translation>本标签页以此用户登录</translation>
    </message>
</context>
<context>
    <name>etcdscope::AccountSheet</name>
    <message>
        <source>This needs the role root.</source>
        <translation>需要 root 角色。</translation>
    </message>
    <message>
        <source>While authentication is on, the user root and its role root have to stay.</source>
        <translation>认证开启期间，必须保留 root 用户及其 root 角色。</translation>
    </message>
    <message>
        <source>Every client without a login has this role.</source>
        <translation>所有未登录的客户端都拥有此角色。</translation>
    </message>
    <message>
        <source>No user has this role.</source>
        <translation>没有用户拥有此角色。</translation>
    </message>
    <message>
        <source>Users with this role: %1</source>
        <translation>拥有此角色的用户：%1</translation>
    </message>
    <message>
        <source>&amp;Role</source>
        <translation>角色(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>etcd takes at most 72 bytes of a password.</source>
        <translation>etcd 的密码最长 72 字节。</translation>
    </message>
    <message>
        <source>Enter the password twice.</source>
        <translation>请输入两次密码。</translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation>两次输入的密码不一致。</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>A name in the v2 API has no slash and no colon.</source>
        <translation>v2 API 中的名称不能含斜杠或冒号。</translation>
    </message>
    <message>
        <source>%1 exists already.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message>
        <source>Add a user to %1</source>
        <translation>向 %1 添加用户</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Without a password</source>
        <translation>不设密码(&amp;W)</translation>
    </message>
    <message>
        <source>A new user has no role yet.</source>
        <translation>新用户还没有角色。</translation>
    </message>
    <message>
        <source>It signs in with a client certificate whose common name is its name. It can never get a password.</source>
        <translation>该用户使用通用名称与用户名相同的客户端证书登录，以后也无法设置密码。</translation>
    </message>
    <message>
        <source>Add a role to %1</source>
        <translation>向 %1 添加角色</translation>
    </message>
    <message>
        <source>A new role has no permission yet.</source>
        <translation>新角色还没有权限。</translation>
    </message>
    <message>
        <source>Change the password of %1 in %2</source>
        <translation>修改 %2 中 %1 的密码</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>New &amp;password</source>
        <translation>新密码(&amp;P)</translation>
    </message>
    <message>
        <source>Programs that use the old password are locked out at once.</source>
        <translation>使用旧密码的程序将立即无法访问。</translation>
    </message>
    <message>
        <source>Delete the role %1 from %2?</source>
        <translation>从 %2 删除角色 %1？</translation>
    </message>
    <message>
        <source>Delete the user %1 from %2?</source>
        <translation>从 %2 删除用户 %1？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>No key is deleted.</source>
        <translation>不会删除任何键。</translation>
    </message>
    <message>
        <source>It no longer exists.</source>
        <translation>它已不存在。</translation>
    </message>
    <message>
        <source>Give Role</source>
        <translation>授予角色</translation>
    </message>
    <message>
        <source>Choose a user.</source>
        <translation>请选择用户。</translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation>请选择角色。</translation>
    </message>
    <message>
        <source>Give the role %1 to %2 in %3?</source>
        <translation>在 %3 中将角色 %1 授予 %2？</translation>
    </message>
    <message>
        <source>Turn authentication on in %1?</source>
        <translation>在 %1 中开启认证？</translation>
    </message>
    <message>
        <source>Turn On</source>
        <translation>开启</translation>
    </message>
    <message>
        <source>&amp;Password of root</source>
        <translation>root 的密码(&amp;P)</translation>
    </message>
    <message>
        <source>etcd cannot check a password while authentication is off. So root is added anew with this password, which replaces its old one. It keeps its roles and gets the role root.</source>
        <translation>认证关闭时 etcd 无法校验密码，因此将用此密码重新添加 root，旧密码随之失效。它保留原有角色，并获得 root 角色。</translation>
    </message>
    <message>
        <source>The user root is added with this password and the role root.</source>
        <translation>将用此密码添加 root 用户，并授予 root 角色。</translation>
    </message>
    <message>
        <source>This tab then signs in as root. The password is not saved anywhere.</source>
        <translation>随后本标签页将以 root 登录。密码不会保存在任何地方。</translation>
    </message>
    <message>
        <source>Every client without a login loses all access at once.</source>
        <translation>所有未登录的客户端将立即失去全部访问权限。</translation>
    </message>
    <message>
        <source>Clients without a login get the role guest. It may read and write every key until you change it.</source>
        <translation>未登录的客户端将获得 guest 角色。在你修改之前，该角色可读写所有键。</translation>
    </message>
    <message>
        <source>Users without any permission, who lose all access: %1</source>
        <translation>以下用户没有任何权限，将完全无法访问：%1</translation>
    </message>
    <message>
        <source>Authentication is on already.</source>
        <translation>认证已经开启。</translation>
    </message>
    <message>
        <source>Turn authentication off in %1?</source>
        <translation>在 %1 中关闭认证？</translation>
    </message>
    <message>
        <source>Turn Off</source>
        <translation>关闭认证</translation>
    </message>
    <message>
        <source>Users and roles are kept, but have no effect.</source>
        <translation>用户和角色会保留，但不起作用。</translation>
    </message>
    <message>
        <source>Everybody who reaches the cluster may then read, change and delete everything.</source>
        <translation>此后任何能连到集群的人都可以读取、修改和删除所有内容。</translation>
    </message>
    <message>
        <source>This tab is signed in as %1. Afterwards only another user with the role root can undo this.</source>
        <translation>此标签页以 %1 登录。之后只有其他拥有 root 角色的用户才能撤销此操作。</translation>
    </message>
    <message>
        <source>&amp;Repeat</source>
        <translation>再次输入(&amp;R)</translation>
    </message>
    <message>
        <source>The %1 API has its own users, but this tab has one login for both. With a different password, this tab can lose access to its %1 keys.</source>
        <translation>%1 API 有自己的用户，但此标签页对两个 API 使用同一登录信息。若密码不同，此标签页可能无法访问其 %1 键。</translation>
    </message>
    <message>
        <source>This tab goes on with the new password. A password saved in the keychain is not updated.</source>
        <translation>此标签页将继续使用新密码。密钥环中保存的密码不会更新。</translation>
    </message>
    <message>
        <source>Give or revoke a role in %1</source>
        <translation>在 %1 中授予或收回角色</translation>
    </message>
    <message>
        <source>Revoke the role %1 from %2 in %3?</source>
        <translation>在 %3 中收回 %2 的角色 %1？</translation>
    </message>
    <message>
        <source>Revoke Role</source>
        <translation>收回角色</translation>
    </message>
</context>
<context>
    <name>etcdscope::AcquireSheet</name>
    <message>
        <source>%1, below %2</source>
        <translation>%1，位于 %2 下</translation>
    </message>
    <message>
        <source>After its TTL</source>
        <translation>TTL 到期后</translation>
    </message>
    <message>
        <source>Only when released</source>
        <translation>仅在释放时</translation>
    </message>
    <message>
        <source>Ends</source>
        <translation>结束时机</translation>
    </message>
    <message>
        <source>Only when withdrawn</source>
        <translation>仅在退出竞选时</translation>
    </message>
    <message>
        <source>TTL in seconds</source>
        <translation>TTL（秒）</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>It stays even if Etcdscope quits or crashes. Somebody then has to break it.</source>
        <translation>即使 Etcdscope 退出或崩溃，它也会一直存在，届时只能由人强制释放。</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Give up after</source>
        <translation>超时放弃</translation>
    </message>
    <message>
        <source>Do not wait</source>
        <translation>不等待</translation>
    </message>
    <message>
        <source>Seconds to wait</source>
        <translation>等待秒数</translation>
    </message>
    <message>
        <source>Campaign</source>
        <translation>竞选</translation>
    </message>
    <message>
        <source>Campaign in an election in %1</source>
        <translation>在 %1 中参加选举</translation>
    </message>
    <message>
        <source>Take a lock in %1</source>
        <translation>在 %1 中获取锁</translation>
    </message>
    <message>
        <source>C&amp;andidate</source>
        <translation>候选者(&amp;A)</translation>
    </message>
    <message>
        <source>En&amp;ds</source>
        <translation>结束时机(&amp;D)</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>你输入的“%1”已保留。</translation>
    </message>
    <message>
        <source>This name is not valid (%1).</source>
        <translation>此名称无效（%1）。</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>Enter a name for the candidate.</source>
        <translation>请输入候选者名称。</translation>
    </message>
    <message>
        <source>&amp;Renew while this tab is open</source>
        <translation>此标签页打开期间自动续约(&amp;R)</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>If occupied</source>
        <translation>若已被占用</translation>
    </message>
    <message>
        <source>Take Lock</source>
        <translation>获取锁</translation>
    </message>
    <message>
        <source>K&amp;ind</source>
        <translation>类型(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>If &amp;occupied</source>
        <translation>若已被占用(&amp;O)</translation>
    </message>
    <message>
        <source>Choose another kind.</source>
        <translation>请选择其他类型。</translation>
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
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation>%1
不可用：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>submenu and entry</comment>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::AdvicePage</name>
    <message>
        <source>What it means</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Objects</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>The first %1 of %2</source>
        <translation>前 %1 个，共 %2 个</translation>
    </message>
    <message>
        <source>Open Folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
</context>
<context>
    <name>etcdscope::AlarmsPage</name>
    <message>
        <source>Alarm</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>The whole cluster only reads and deletes.</source>
        <translation>整个集群只能读取和删除。</translation>
    </message>
    <message>
        <source>The whole cluster refuses writes, and may refuse reads.</source>
        <translation>整个集群拒绝写入，也可能拒绝读取。</translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n 个告警</numerusform>
        </translation>
    </message>
    <message>
        <source>No alarms</source>
        <translation>无告警</translation>
    </message>
    <message>
        <source>The alarms are not known</source>
        <translation>告警状态未知</translation>
    </message>
    <message>
        <source>A member raises NOSPACE when its database reaches the quota, and CORRUPT when its data differs from that of the others. An alarm stays until somebody disarms it.</source>
        <translation>成员的数据库达到配额时会触发 NOSPACE，数据与其他成员不一致时会触发 CORRUPT。告警会一直保留，直到有人解除。</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>etcdscope::ApiSwitch</name>
    <message>
        <source>The v2 and the v3 API of etcd each have their own keys and users.</source>
        <translation>etcd 的 v2 和 v3 API 各有自己的键和用户。</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2 API</translation>
    </message>
    <message>
        <source>v3 API</source>
        <translation>v3 API</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>etcdscope::Application</name>
    <message>
        <source>No screenshot: the window was not ready within 30 seconds.</source>
        <translation>未截图：窗口在 30 秒内未就绪。</translation>
    </message>
    <message>
        <source>This address belongs to the production connection “%1”. This session is treated as production, too.</source>
        <translation>此地址属于生产连接“%1”，本会话也按生产环境对待。</translation>
    </message>
    <message>
        <source>There is no connection named %1.</source>
        <translation>没有名为 %1 的连接。</translation>
    </message>
    <message>
        <source>The open tabs could not be saved or restored.</source>
        <translation>无法保存或恢复已打开的标签页。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>There is no workspace “%1”.</source>
        <translation>没有“%1”工作区。</translation>
    </message>
    <message>
        <source>No screenshot: %1 cannot be written.</source>
        <translation>未截图：无法写入 %1。</translation>
    </message>
    <message>
        <source>%1 could not be reopened because its saved address is damaged. Enter the address again.</source>
        <comment>a tab of an earlier run</comment>
        <translation>无法重新打开 %1，因为保存的地址已损坏。请重新输入地址。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ApplyBar</name>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>It is written only if the key has not changed.</source>
        <translation>仅当键未变化时才写入。</translation>
    </message>
    <message>
        <source>The v2 API writes keys one by one.</source>
        <translation>v2 API 逐个写入键。</translation>
    </message>
    <message>
        <source>%1 changes do not fit in one transaction.</source>
        <translation>%1 项变更无法放入一个事务。</translation>
    </message>
    <message>
        <source>All %1 are written at once or not at all.</source>
        <translation>%1 项变更要么全部写入，要么都不写入。</translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation>正在应用变更。</translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation>没有暂存的变更。</translation>
    </message>
    <message numerus="yes">
        <source>Settle %Ln conflict(s) first.</source>
        <translation>
            <numerusform>请先解决 %Ln 个冲突。</numerusform>
        </translation>
    </message>
    <message>
        <source>The lease of %1 has ended. Choose a TTL first.</source>
        <translation>%1 的租约已结束。请先选择 TTL。</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>应用(&amp;A)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply in %Ln Part(s)…</source>
        <translation>
            <numerusform>分 %Ln 批应用(&amp;A)…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)…</source>
        <translation>
            <numerusform>应用 %Ln 项变更(&amp;A)…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %Ln Change(s)</source>
        <translation>
            <numerusform>应用 %Ln 项变更(&amp;A)</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the keys… %1 of %2</source>
        <translation>正在检查键… %1 / %2</translation>
    </message>
    <message>
        <source>Writing… %1 of %2</source>
        <translation>正在写入… %1 / %2</translation>
    </message>
    <message numerus="yes">
        <source>Apply %Ln change(s) to %1?</source>
        <translation>
            <numerusform>将 %Ln 项变更应用到 %1？</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>&amp;Try one transaction: this server has higher limits</source>
        <translation>尝试用一个事务：此服务器的上限更高(&amp;T)</translation>
    </message>
    <message>
        <source>One transaction writes all changes or none.</source>
        <translation>一个事务要么写入全部变更，要么都不写入。</translation>
    </message>
    <message>
        <source>This deletes or renames %1.</source>
        <translation>这将删除或重命名 %1。</translation>
    </message>
    <message numerus="yes">
        <source>They are written in %Ln part(s). Other clients may see a partial result. If a part fails, the parts that were written stay, and the rest stays staged.</source>
        <translation>
            <numerusform>将分 %Ln 批写入。其他客户端可能看到不完整的结果。若某批失败，已写入的批次会保留，其余仍在暂存中。</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave Out Conflicts</source>
        <translation>排除冲突项</translation>
    </message>
    <message numerus="yes">
        <source>The cluster answers again: %Ln change(s) had been written after all.</source>
        <translation>
            <numerusform>集群已恢复应答：%Ln 项变更其实已写入。</numerusform>
        </translation>
    </message>
    <message>
        <source>A transaction holds at most %1 operations and %2. All keys are checked before the first part, and again as they are written.</source>
        <translation>一个事务最多容纳 %1 个操作和 %2。所有键会在写入第一部分之前检查，写入时再检查一次。</translation>
    </message>
</context>
<context>
    <name>etcdscope::AuthenticationGroup</name>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Save passwords</source>
        <translation>保存密码</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation>存入密钥环</translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation>存于内存，退出即清除</translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation>不保存，每次询问</translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation>用户(&amp;U)：</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>密码(&amp;P)：</translation>
    </message>
    <message>
        <source>Sa&amp;ve passwords:</source>
        <translation>保存密码(&amp;V)：</translation>
    </message>
    <message>
        <source>Asked when you connect</source>
        <translation>连接时询问</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>未更改</translation>
    </message>
    <message>
        <source>Only used for the test.</source>
        <translation>仅用于测试。</translation>
    </message>
    <message>
        <source>Also applies to the key&apos;s passphrase and the proxy password. They are never written to a file.</source>
        <translation>也适用于私钥口令和代理密码。它们绝不会写入文件。</translation>
    </message>
    <message>
        <source>The keychain is not available (%1). Choose another option.</source>
        <comment>why</comment>
        <translation>密钥环不可用（%1）。请选择其他方式。</translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation>密钥环不可用（%1）。</translation>
    </message>
    <message>
        <source>Leave empty if the cluster has no users, or knows you by a client certificate.</source>
        <translation>如果集群没有用户，或通过客户端证书识别您，请留空。</translation>
    </message>
    <message>
        <source>Basics</source>
        <translation>基本</translation>
    </message>
    <message>
        <source>Sign in with</source>
        <translation>登录方式</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>用户名和密码</translation>
    </message>
    <message>
        <source>Sign in &amp;with:</source>
        <translation>登录方式(&amp;W)：</translation>
    </message>
    <message>
        <source>To&amp;ken:</source>
        <translation>令牌(&amp;K)：</translation>
    </message>
</context>
<context>
    <name>etcdscope::BackToResults</name>
    <message>
        <source>Back to the Results</source>
        <translation>返回结果</translation>
    </message>
</context>
<context>
    <name>etcdscope::BreakSheet</name>
    <message>
        <source>Break the lock “%1” that %2 holds in %3?</source>
        <translation>在 %3 中强制释放 %2 持有的锁“%1”？</translation>
    </message>
    <message>
        <source>Remove %2 from the queue for the lock “%1” in %3?</source>
        <translation>在 %3 中将 %2 移出锁“%1”的队列？</translation>
    </message>
    <message>
        <source>Remove the leader %2 of “%1” in %3?</source>
        <translation>在 %3 中移除“%1”的 Leader（%2）？</translation>
    </message>
    <message>
        <source>Remove the candidate %2 from “%1” in %3?</source>
        <translation>在 %3 中将候选者 %2 从“%1”移除？</translation>
    </message>
    <message>
        <source>The holder stays the same. The client is not told and may go on waiting.</source>
        <translation>持有者不变。该客户端不会收到通知，可能会继续等待。</translation>
    </message>
    <message>
        <source>Next is %1.</source>
        <translation>下一个是 %1。</translation>
    </message>
    <message>
        <source>Nobody is waiting.</source>
        <translation>无人等待。</translation>
    </message>
    <message>
        <source>Revoke the Lease…</source>
        <translation>吊销租约…</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>强制释放</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>This deletes the key %1 unless it changes in the meantime.</source>
        <translation>这将删除键 %1，除非它在此期间发生变化。</translation>
    </message>
    <message>
        <source>The leader is not stopped. What happens next depends on the program that keeps the key. Patroni holds a new election, which can end in a failover. For a planned change, use patronictl switchover.</source>
        <translation>Leader 不会被停止。后续行为取决于维护此键的程序。Patroni 会重新选举，可能导致故障转移。计划内的切换请使用 patronictl switchover。</translation>
    </message>
    <message>
        <source>The holder is not told and may continue as if it still had the lock.</source>
        <translation>持有者不会收到通知，可能会像仍持有锁一样继续运行。</translation>
    </message>
    <message>
        <source>A client notices sooner if you revoke its lease. That also deletes all other keys of the lease.</source>
        <translation>吊销其租约可让客户端更早察觉，但这也会删除该租约的所有其他键。</translation>
    </message>
</context>
<context>
    <name>etcdscope::BulkRunView</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Keys done</source>
        <translation>已处理的键</translation>
    </message>
    <message>
        <source>Skipped keys</source>
        <translation>跳过的键</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>what is done, where</comment>
        <translation>%2：%1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>The operation continues. Its result appears here.</source>
        <translation>操作仍在继续，结果将显示在这里。</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>隐藏</translation>
    </message>
    <message>
        <source>Skipped, created since the preview:</source>
        <translation>已跳过，预览后才创建：</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>…及另外 %1 个</translation>
    </message>
</context>
<context>
    <name>etcdscope::CacheShelf</name>
    <message>
        <source>The file with the key names from last time was damaged, so it was not used.</source>
        <translation>上次的键名文件已损坏，未使用。</translation>
    </message>
    <message>
        <source>The key names from last time were not used. Another cluster answers here now, or this one was restored from a backup.</source>
        <translation>未使用上次的键名。此地址现在是另一个集群，或集群已从备份恢复。</translation>
    </message>
    <message>
        <source>The key names from last time were not used. The user, the permissions or the separator have changed.</source>
        <translation>未使用上次的键名。用户、权限或分隔符已改变。</translation>
    </message>
    <message>
        <source>The timeline from last time could not be read. Its file was renamed, and a new timeline begins.</source>
        <translation>无法读取上次的时间线。其文件已重命名，并开始新的时间线。</translation>
    </message>
    <message>
        <source>The timeline from last time was saved by a newer version of Etcdscope. Its file was renamed, and a new timeline begins.</source>
        <translation>上次的时间线由较新版本的 Etcdscope 保存。其文件已重命名，并开始新的时间线。</translation>
    </message>
    <message>
        <source>The timeline cannot be saved to disk. It lasts until this tab is closed.</source>
        <translation>无法将时间线保存到磁盘。它会保留到此标签页关闭为止。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangeNote</name>
    <message>
        <source>This is your staged value. The cluster does not have it yet.</source>
        <translation>这是你暂存的值，尚未写入集群。</translation>
    </message>
    <message>
        <source>A change of its TTL is staged.</source>
        <translation>已暂存对其 TTL 的修改。</translation>
    </message>
    <message>
        <source>This key is staged to be deleted.</source>
        <translation>已暂存删除此键。</translation>
    </message>
    <message>
        <source>This key is staged to be renamed to %1.</source>
        <translation>已暂存将此键重命名为 %1。</translation>
    </message>
    <message>
        <source>%1 The change has a conflict.</source>
        <translation>%1该变更存在冲突。</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>You deleted this key.</source>
        <translation>你删除了此键。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>应用(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Leave Out</source>
        <translation>排除(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Open in Keys</source>
        <translation>在“键”中打开(&amp;O)</translation>
    </message>
    <message>
        <source>Undo La&amp;st</source>
        <translation>撤销上一步(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Discard All</source>
        <translation>全部丢弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <translation>撤销(&amp;U)…</translation>
    </message>
    <message>
        <source>Fo&amp;rget What I Changed…</source>
        <translation>清除“我的修改”(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Transaction…</source>
        <translation>事务(&amp;T)…</translation>
    </message>
    <message>
        <source>Co&amp;mpare and Swap…</source>
        <translation>比较并交换(&amp;M)…</translation>
    </message>
    <message>
        <source>F&amp;ind a Key</source>
        <translation>查找键(&amp;I)</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>更多列表操作</translation>
    </message>
    <message>
        <source>The changes are being applied.</source>
        <translation>正在应用变更。</translation>
    </message>
    <message>
        <source>No staged change is selected.</source>
        <translation>未选择暂存的变更。</translation>
    </message>
    <message>
        <source>Nothing is staged.</source>
        <translation>没有暂存的变更。</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>未写入任何内容。</translation>
    </message>
    <message>
        <source>Select a row in “What I changed”.</source>
        <translation>请在“我的修改”中选择一行。</translation>
    </message>
    <message numerus="yes">
        <source>Discarded %Ln staged change(s).</source>
        <translation>
            <numerusform>已丢弃 %Ln 项暂存的变更。</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove this list and all its former values from this computer? Nothing in it can be undone then.</source>
        <translation>从本机移除此列表及其中所有旧值？移除后，这些修改都将无法撤销。</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>There is no staging step to undo.</source>
        <translation>没有可撤销的暂存步骤。</translation>
    </message>
    <message>
        <source>The undo is staged first, so that you can review it.</source>
        <translation>撤销会先暂存，供你检查。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChangesWorkspace</name>
    <message>
        <source>Undo Last C&amp;hange</source>
        <translation>撤销上次变更(&amp;H)</translation>
    </message>
    <message>
        <source>Redo &amp;Last Change</source>
        <translation>重做上次变更(&amp;L)</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>重做…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>A key is still being written.</source>
        <translation>还有键正在写入。</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>没有可重做的操作。</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>变更</translation>
    </message>
    <message numerus="yes">
        <source>Undid the last staging step. %Ln change(s) staged.</source>
        <translation>
            <numerusform>已撤销上一个暂存步骤。暂存了 %Ln 项变更。</numerusform>
        </translation>
    </message>
    <message>
        <source>To undo an earlier write, use “What I changed”.</source>
        <translation>要撤销更早的写入，请使用“我的修改”。</translation>
    </message>
</context>
<context>
    <name>etcdscope::CharsetBox</name>
    <message>
        <source>Character set</source>
        <translation>字符集</translation>
    </message>
    <message>
        <source>%1 (Western European)</source>
        <translation>%1（西欧）</translation>
    </message>
    <message>
        <source>%1 (Central European)</source>
        <translation>%1（中欧）</translation>
    </message>
    <message>
        <source>%1 (Cyrillic)</source>
        <translation>%1（西里尔）</translation>
    </message>
    <message>
        <source>%1 (Simplified Chinese)</source>
        <translation>%1（简体中文）</translation>
    </message>
    <message>
        <source>%1 (Traditional Chinese)</source>
        <translation>%1（繁体中文）</translation>
    </message>
    <message>
        <source>%1 (Japanese)</source>
        <translation>%1（日文）</translation>
    </message>
    <message>
        <source>%1 (Korean)</source>
        <translation>%1（韩文）</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChartGrid</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>··· %1: %2</source>
        <comment>a dotted line</comment>
        <translation>··· %1：%2</translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation>上限 %1</translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation>配额 %1</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>scale 0 to %1</source>
        <translation>刻度 0 至 %1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>Waiting for data…</source>
        <translation>正在等待数据…</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>无数据</translation>
    </message>
</context>
<context>
    <name>etcdscope::ChartLegend</name>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>%1 (selected)</source>
        <translation>%1（已选中）</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>etcdscope::CheckUpPanel</name>
    <message>
        <source>Check-up: %1</source>
        <translation>体检：%1</translation>
    </message>
    <message>
        <source>Show Advice and Sources</source>
        <translation>显示建议和来源</translation>
    </message>
    <message>
        <source>Hide Advice</source>
        <translation>隐藏建议</translation>
    </message>
    <message numerus="yes">
        <source>etcd %1 has %n rare fault(s).</source>
        <translation>
            <numerusform>etcd %1 存在 %n 个罕见缺陷。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterBoard</name>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Addresses of metrics</source>
        <translation>指标地址</translation>
    </message>
    <message>
        <source>Time span</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>Last 5 minutes</source>
        <translation>最近 5 分钟</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>最近 15 分钟</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近 1 小时</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>最近 6 小时</translation>
    </message>
    <message>
        <source>More actions for the cluster</source>
        <translation>更多集群操作</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Metrics are not reachable at %1. %2</source>
        <translation>无法从 %1 获取指标。%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Set the Address…</source>
        <translation>设置地址…</translation>
    </message>
    <message>
        <source>1 thing needs attention</source>
        <translation>1 项需要关注</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention</source>
        <translation>
            <numerusform>%n 项需要关注</numerusform>
        </translation>
    </message>
    <message>
        <source>Asking the members…</source>
        <translation>正在查询成员…</translation>
    </message>
    <message>
        <source>All is well</source>
        <translation>一切正常</translation>
    </message>
    <message numerus="yes">
        <source>%n member(s), %1 with a vote</source>
        <translation>
            <numerusform>%n 个成员，%1 个有投票权</numerusform>
        </translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation>Leader 为 %1</translation>
    </message>
    <message>
        <source>no alarms</source>
        <translation>无告警</translation>
    </message>
    <message>
        <source>changing members needs the role root, which this user lacks</source>
        <translation>变更成员需要 root 角色，此用户没有该角色</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>values at %1</source>
        <translation>%1 时的数值</translation>
    </message>
    <message>
        <source>Addresses of metrics, separated by spaces, such as http://10.0.0.3:2381</source>
        <translation>指标地址，以空格分隔，例如 http://10.0.0.3:2381</translation>
    </message>
    <message>
        <source>Not all members can be checked</source>
        <translation>无法检查所有成员</translation>
    </message>
    <message>
        <source>The tunnel does not reach the cluster. Any figures below are old.</source>
        <translation>隧道无法到达集群。下方的数据均已过时。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterTimeline</name>
    <message>
        <source>Show &amp;Timeline</source>
        <translation>显示时间线(&amp;T)</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message numerus="yes">
        <source>%n outage(s) of a member</source>
        <translation>
            <numerusform>%n 次成员中断</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s)</source>
        <translation>
            <numerusform>%n 次重启</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n leader change(s)</source>
        <translation>
            <numerusform>%n 次 Leader 变更</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n 次告警</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restore(s)</source>
        <translation>
            <numerusform>%n 次恢复</numerusform>
        </translation>
    </message>
    <message>
        <source>Recently: %1. The latest was noticed at %2.</source>
        <translation>最近：%1。最后一次发现于 %2。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Show Timeline</source>
        <translation>显示时间线</translation>
    </message>
    <message numerus="yes">
        <source>%n period(s) without a leader</source>
        <translation>
            <numerusform>%n 段时间没有 Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lost connection(s)</source>
        <translation>
            <numerusform>%n 次连接中断</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ClusterWorkspace</name>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>The members are reading their databases…</source>
        <translation>各成员正在读取数据库…</translation>
    </message>
    <message>
        <source>&amp;Add Member…</source>
        <translation>添加成员(&amp;A)…</translation>
    </message>
    <message>
        <source>Move &amp;Leader…</source>
        <translation>转移 &amp;Leader…</translation>
    </message>
    <message>
        <source>&amp;Promote…</source>
        <translation>提升(&amp;P)…</translation>
    </message>
    <message>
        <source>Change Peer A&amp;ddresses…</source>
        <translation>修改对等地址(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Remove Member…</source>
        <translation>移除成员(&amp;R)…</translation>
    </message>
    <message>
        <source>Show &amp;Member</source>
        <translation>查看成员(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Back to All Members</source>
        <translation>返回所有成员(&amp;B)</translation>
    </message>
    <message>
        <source>Compare &amp;Hashes</source>
        <translation>比较哈希(&amp;H)</translation>
    </message>
    <message>
        <source>Read Keys from the C&amp;onnected Member Alone</source>
        <translation>仅从所连成员读取键(&amp;O)</translation>
    </message>
    <message>
        <source>Pa&amp;use Charts</source>
        <translation>暂停图表(&amp;U)</translation>
    </message>
    <message>
        <source>Set the Address of Me&amp;trics…</source>
        <translation>设置指标地址(&amp;T)…</translation>
    </message>
    <message>
        <source>Export Charts as &amp;CSV…</source>
        <translation>将图表导出为 &amp;CSV…</translation>
    </message>
    <message>
        <source>Export Charts as P&amp;NG…</source>
        <translation>将图表导出为 P&amp;NG…</translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation>v2 API 不支持此操作。</translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation>请先在“集群”工作区中选择成员。</translation>
    </message>
    <message>
        <source>Open the Cluster workspace first.</source>
        <translation>请先打开“集群”工作区。</translation>
    </message>
    <message>
        <source>The members are not known.</source>
        <translation>成员未知。</translation>
    </message>
    <message>
        <source>No endpoint of this tab answers.</source>
        <translation>本标签页的端点均无响应。</translation>
    </message>
    <message>
        <source>Without a leader, the members cannot be changed.</source>
        <translation>没有 Leader 时无法变更成员。</translation>
    </message>
    <message>
        <source>There is no other voter.</source>
        <translation>没有其他投票成员。</translation>
    </message>
    <message>
        <source>Only a learner can be promoted.</source>
        <translation>只有 Learner 可以提升。</translation>
    </message>
    <message>
        <source>All members are shown.</source>
        <translation>已显示所有成员。</translation>
    </message>
    <message>
        <source>No voter answers.</source>
        <translation>投票成员均无响应。</translation>
    </message>
    <message>
        <source>The hashes are being compared.</source>
        <translation>正在比较哈希。</translation>
    </message>
    <message>
        <source>An address of metrics looks like http://10.0.0.3:2381. It has no user and no query.</source>
        <translation>指标地址形如 http://10.0.0.3:2381，不含用户和查询参数。</translation>
    </message>
    <message>
        <source>The hashes of whole databases can differ in a healthy cluster.</source>
        <translation>即使集群健康，整个数据库的哈希也可能不同。</translation>
    </message>
    <message>
        <source>Not every member told its hash. %1</source>
        <translation>部分成员未返回哈希。%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation>登录该地址</translation>
    </message>
    <message>
        <source>Export Charts</source>
        <translation>导出图表</translation>
    </message>
    <message>
        <source>Exported to %1</source>
        <translation>已导出到 %1</translation>
    </message>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>The leader has handed over</source>
        <translation>Leader 已转移</translation>
    </message>
    <message>
        <source>The members were changed</source>
        <translation>成员已变更</translation>
    </message>
    <message>
        <source>The cluster protects its quorum: the voters have to be connected for five seconds first. (%1)</source>
        <translation>集群在保护法定人数：投票成员须先保持连接五秒。（%1）</translation>
    </message>
    <message>
        <source>No answer came, and the change cannot be seen in the member list. It may have happened, or may still happen. %1</source>
        <translation>未收到响应，成员列表中也看不到此变更。它可能已经生效，也可能稍后生效。%1</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>未做任何更改。%1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Copied the commands</source>
        <translation>已复制命令</translation>
    </message>
    <message>
        <source>The hashes need a login. Yours was not sent to %1, because those addresses are not part of this connection.</source>
        <translation>获取哈希需要登录。您的登录信息未发送到 %1，因为这些地址不属于此连接。</translation>
    </message>
    <message>
        <source>This store is not a cluster.</source>
        <translation>此存储不是集群。</translation>
    </message>
    <message>
        <source>&amp;Find Differing Keys…</source>
        <translation>查找不同的键(&amp;F)…</translation>
    </message>
    <message>
        <source>Copied the link</source>
        <translation>已复制链接</translation>
    </message>
</context>
<context>
    <name>etcdscope::CodeEditor</name>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Tab moves to the next field. After Ctrl+M, Tab inserts a tab. Ctrl+F searches.</source>
        <translation>按 Tab 移到下一个输入框。按 Ctrl+M 后，Tab 改为插入制表符。按 Ctrl+F 搜索。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln line(s)</source>
        <translation>
            <numerusform>%Ln 行</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ColumnCheck</name>
    <message>
        <source>No result has the field %1.</source>
        <translation>没有任何结果包含字段 %1。</translation>
    </message>
    <message numerus="yes">
        <source>The field %1 is not in the %Ln result(s) checked for it.</source>
        <translation>
            <numerusform>已检查的 %Ln 个结果中都没有字段 %1。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::CommandPalette</name>
    <message>
        <source>No matching command.</source>
        <translation>没有匹配的命令。</translation>
    </message>
    <message>
        <source>Command Palette</source>
        <translation>命令面板</translation>
    </message>
    <message>
        <source>Search for a command, key or connection</source>
        <translation>搜索命令、键或连接</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>%1 (not available now)</source>
        <translation>%1（当前不可用）</translation>
    </message>
    <message>
        <source>%1 (not available: %2)</source>
        <translation>%1（不可用：%2）</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a command, and what it is for</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>statistics, member details, raft status</source>
        <translation>统计信息, 成员详情, Raft 状态</translation>
    </message>
    <message>
        <source>quorum reads, linearizable reads, serializable reads, consistency</source>
        <translation>法定人数读取, 线性一致读, 可串行化读, 一致性</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>health, charts, metrics, statistics, versions</source>
        <translation>健康状况, 图表, 指标, 统计信息, 版本</translation>
    </message>
    <message>
        <source>users, roles, permissions, authentication</source>
        <translation>用户, 角色, 权限, 身份验证</translation>
    </message>
    <message>
        <source>staged changes, what I changed</source>
        <translation>暂存的变更, 我的变更</translation>
    </message>
    <message>
        <source>elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>requests, writes only</source>
        <translation>请求, 仅写入</translation>
    </message>
    <message>
        <source>backup</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>database size, largest keys, quota</source>
        <translation>数据库大小, 最大的键, 配额</translation>
    </message>
    <message>
        <source>txn, compare-and-swap, compare-and-delete, templates</source>
        <translation>txn, 比较并交换, 比较并删除, 模板</translation>
    </message>
    <message>
        <source>put, in-order key</source>
        <translation>put, 有序键</translation>
    </message>
    <message>
        <source>regular expression, fuzzy search, match case</source>
        <translation>正则表达式, 模糊搜索, 区分大小写</translation>
    </message>
    <message>
        <source>time to live, expiry, refresh TTL, remove TTL</source>
        <translation>生存时间, 过期, 刷新 TTL, 移除 TTL</translation>
    </message>
    <message>
        <source>versions, restore a value</source>
        <translation>版本, 恢复值</translation>
    </message>
    <message>
        <source>keys at a revision, restore a folder</source>
        <translation>某个修订版本的键, 恢复文件夹</translation>
    </message>
    <message>
        <source>move</source>
        <translation>移动</translation>
    </message>
    <message>
        <source>protobuf, FlatBuffers, format of values</source>
        <translation>protobuf, FlatBuffers, 值的格式</translation>
    </message>
    <message>
        <source>slots, txaioetcd</source>
        <translation>槽位, txaioetcd</translation>
    </message>
    <message>
        <source>differences, compare clusters</source>
        <translation>差异, 比较集群</translation>
    </message>
    <message>
        <source>migrate from v2 to v3</source>
        <translation>从 v2 迁移到 v3</translation>
    </message>
    <message>
        <source>preferences, language, text size</source>
        <translation>首选项, 语言, 文字大小</translation>
    </message>
    <message>
        <source>Kubernetes objects, broken, finalizers, stuck namespace, encryption, key rotation</source>
        <translation>Kubernetes 对象, 损坏, 终结器, 命名空间卡住, 加密, 密钥轮换</translation>
    </message>
    <message>
        <source>Copy as Manifest, kubectl apply</source>
        <translation>复制为清单, kubectl apply</translation>
    </message>
    <message>
        <source>Kubernetes manifests, undelete a namespace</source>
        <translation>Kubernetes 清单, 找回已删除的命名空间</translation>
    </message>
    <message>
        <source>EncryptionConfiguration, encrypted Secrets</source>
        <translation>EncryptionConfiguration, 加密的 Secret</translation>
    </message>
    <message>
        <source>what happened, events, restarts, slow requests</source>
        <translation>发生了什么, 事件, 重启, 慢请求</translation>
    </message>
</context>
<context>
    <name>etcdscope::ComparePage</name>
    <message>
        <source>The values are identical, byte for byte.</source>
        <translation>两个值逐字节完全相同。</translation>
    </message>
    <message>
        <source>Bytes that differ: %1 left, %2 right</source>
        <translation>不同的字节：左侧 %1，右侧 %2</translation>
    </message>
    <message>
        <source>Lines that differ: %1 left, %2 right</source>
        <translation>不同的行：左侧 %1，右侧 %2</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Left cluster</source>
        <translation>左侧集群</translation>
    </message>
    <message>
        <source>Left key</source>
        <translation>左侧键</translation>
    </message>
    <message>
        <source>Left value</source>
        <translation>左侧值</translation>
    </message>
    <message>
        <source>Right cluster</source>
        <translation>右侧集群</translation>
    </message>
    <message>
        <source>Right key</source>
        <translation>右侧键</translation>
    </message>
    <message>
        <source>Right value</source>
        <translation>右侧值</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>请输入键。</translation>
    </message>
    <message>
        <source>This connection was closed.</source>
        <translation>此连接已关闭。</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>This key does not exist.</source>
        <translation>此键不存在。</translation>
    </message>
    <message>
        <source>Compare two keys</source>
        <translation>比较两个键</translation>
    </message>
    <message>
        <source>Same decoded values, different bytes.</source>
        <translation>解码后的值相同，字节不同。</translation>
    </message>
    <message>
        <source>Enter another key to compare.</source>
        <translation>请输入另一个键进行比较。</translation>
    </message>
</context>
<context>
    <name>etcdscope::CompletionPopup</name>
    <message>
        <source>the key&apos;s name</source>
        <translation>键名</translation>
    </message>
    <message>
        <source>size of the value, such as 1 MiB</source>
        <translation>值的大小，例如 1 MiB</translation>
    </message>
    <message>
        <source>writes since the key was created</source>
        <translation>键创建以来的写入次数</translation>
    </message>
    <message>
        <source>revision of creation</source>
        <translation>创建时的修订版本</translation>
    </message>
    <message>
        <source>revision of the last change</source>
        <translation>最后修改的修订版本</translation>
    </message>
    <message>
        <source>ID of the lease</source>
        <translation>租约 ID</translation>
    </message>
    <message>
        <source>time left, such as 10 min</source>
        <translation>剩余时间，例如 10 min</translation>
    </message>
    <message>
        <source>such as json, yaml or gzip</source>
        <translation>例如 json、yaml 或 gzip</translation>
    </message>
    <message>
        <source>the whole value</source>
        <translation>整个值</translation>
    </message>
    <message>
        <source>Completions</source>
        <translation>补全建议</translation>
    </message>
    <message>
        <source>How to Search</source>
        <translation>如何搜索</translation>
    </message>
    <message>
        <source>completes</source>
        <comment>after the key Tab</comment>
        <translation>补全</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s)</source>
        <translation>
            <numerusform>%Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Found in %1 of a sample of %2.</source>
        <translation>在 %2 个样本中有 %1 个包含它。</translation>
    </message>
    <message>
        <source>Tab completes %1</source>
        <translation>按 Tab 补全 %1</translation>
    </message>
    <message>
        <source>kind of a Kubernetes object, such as Pod</source>
        <translation>Kubernetes 对象的类型，如 Pod</translation>
    </message>
    <message>
        <source>name of a Kubernetes object</source>
        <translation>Kubernetes 对象的名称</translation>
    </message>
    <message>
        <source>namespace of a Kubernetes object</source>
        <translation>Kubernetes 对象的命名空间</translation>
    </message>
    <message>
        <source>last writer of a Kubernetes object</source>
        <translation>Kubernetes 对象的最后写入者</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConfirmationField</name>
    <message>
        <source>This is production. To continue, type the cluster name (%1):</source>
        <translation>这是生产环境。要继续，请输入集群名称（%1）：</translation>
    </message>
    <message>
        <source>To continue, type the number of keys (%1):</source>
        <translation>要继续，请输入键的数量（%1）：</translation>
    </message>
    <message>
        <source>To continue, type the folder name or the number of keys (%1):</source>
        <translation>要继续，请输入文件夹名称或键的数量（%1）：</translation>
    </message>
    <message>
        <source>To continue, type the cluster name (%1):</source>
        <translation>要继续，请输入集群名称（%1）：</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictSheet</name>
    <message>
        <source>Merge by Hand</source>
        <translation>手动合并</translation>
    </message>
    <message>
        <source>Take Both Changes</source>
        <translation>采用双方的修改</translation>
    </message>
    <message>
        <source>Back to the Editor</source>
        <translation>返回编辑器</translation>
    </message>
    <message>
        <source>Merges all changes that do not conflict. You edit the rest, with both versions shown above.</source>
        <translation>合并所有不冲突的修改。其余部分由你编辑，两个版本显示在上方。</translation>
    </message>
    <message>
        <source>Merges both changes in the editor. You check the result and save it.</source>
        <translation>在编辑器中合并双方的修改，由你检查结果并保存。</translation>
    </message>
    <message>
        <source>Somebody else deleted this key after %1. Your edit is kept but not saved.</source>
        <translation>他人在%1 之后删除了此键。你的编辑仍在，但未保存。</translation>
    </message>
    <message>
        <source>Somebody else created this key at %1. Your text is kept but not saved.</source>
        <translation>他人在%1 创建了此键。你的文本仍在，但未保存。</translation>
    </message>
    <message>
        <source>This key has another value now, probably from a restored backup. Your edit is kept but not saved.</source>
        <translation>此键现在是另一个值，可能来自恢复的备份。你的编辑仍在，但未保存。</translation>
    </message>
    <message>
        <source>Somebody else changed this key. You edited %1, the cluster now has %2. Your edit is kept but not saved.</source>
        <translation>他人修改了此键。你编辑的是%1，集群中现在是%2。你的编辑仍在，但未保存。</translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation>采用对方的</translation>
    </message>
    <message>
        <source>Keep It Deleted</source>
        <translation>保持删除</translation>
    </message>
    <message>
        <source>Click Again to Overwrite %1</source>
        <comment>revision 812</comment>
        <translation>再次点击以覆盖%1</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>Overwrite Theirs…</source>
        <translation>覆盖对方的…</translation>
    </message>
    <message>
        <source>Discards your edit. You can undo that.</source>
        <translation>丢弃你的编辑。此操作可以撤销。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConflictView</name>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation>按 Alt+Down 和 Alt+Up 在各处修改间跳转。</translation>
    </message>
    <message>
        <source>Base</source>
        <translation>基准</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>对方的</translation>
    </message>
    <message>
        <source>No conflicts: the changes do not overlap.</source>
        <translation>无冲突：双方的修改不重叠。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>whose value, a line of it</comment>
        <translation>%1：%2。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s): both sides changed the lines marked “!”.</source>
        <translation>
            <numerusform>%Ln 处冲突：标有“!”的行双方都修改了。</numerusform>
        </translation>
    </message>
    <message>
        <source>Only one side changed the lines marked “*”.</source>
        <translation>标有“*”的行只有一方修改。</translation>
    </message>
    <message>
        <source>Both made the same change to the lines marked “=”.</source>
        <translation>标有“=”的行，双方做了相同的修改。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectCard</name>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>This address is not valid: %1</source>
        <translation>此地址无效：%1</translation>
    </message>
    <message>
        <source>Type an address, or paste a link or an etcdctl line with its certificates and user.</source>
        <translation>输入地址，或粘贴链接或带有证书和用户的 etcdctl 命令行。</translation>
    </message>
    <message>
        <source>A link to %1. It opens read-only.</source>
        <translation>指向 %1 的链接，将以只读方式打开。</translation>
    </message>
    <message>
        <source>A link to %1 on %2. It opens read-only.</source>
        <comment>a key, an address</comment>
        <translation>指向 %2 上的 %1 的链接，将以只读方式打开。</translation>
    </message>
    <message>
        <source>The text has no endpoint.</source>
        <translation>文本中没有端点。</translation>
    </message>
    <message>
        <source>The text is covered because it has a password or a token.</source>
        <translation>文本包含密码或令牌，因此已被遮盖。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectingPage</name>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>诊断(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Edit Connection…</source>
        <translation>编辑连接(&amp;E)…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Diagnose…</source>
        <translation>诊断…</translation>
    </message>
    <message>
        <source>Edit Connection…</source>
        <translation>编辑连接…</translation>
    </message>
    <message>
        <source>No attempt yet.</source>
        <translation>尚未尝试。</translation>
    </message>
    <message>
        <source>Connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>The last attempt failed. %1</source>
        <translation>上次尝试失败。%1</translation>
    </message>
    <message>
        <source>Starting the tunnel…</source>
        <translation>正在建立隧道…</translation>
    </message>
    <message>
        <source>Detecting the API…</source>
        <translation>正在检测 API…</translation>
    </message>
    <message>
        <source>Not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>重试(&amp;T)</translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation>已断开</translation>
    </message>
    <message>
        <source>The connection to %1 is closed.</source>
        <translation>与 %1 的连接已关闭。</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>Enter &amp;Passphrase…</source>
        <translation>输入口令(&amp;P)…</translation>
    </message>
    <message>
        <source>Enter &amp;Proxy Password…</source>
        <translation>输入代理密码(&amp;P)…</translation>
    </message>
    <message>
        <source>Enter Passphrase…</source>
        <translation>输入口令…</translation>
    </message>
    <message>
        <source>Enter Proxy Password…</source>
        <translation>输入代理密码…</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionFinder</name>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
</context>
<context>
    <name>etcdscope::Connections</name>
    <message>
        <source>The connections could not be saved. Etcdscope tries again after the next change.</source>
        <translation>无法保存连接。Etcdscope 会在下次更改后重试。</translation>
    </message>
    <message>
        <source>Another program changed the connections. The list is up to date.</source>
        <translation>其他程序修改了连接，列表已更新。</translation>
    </message>
    <message numerus="yes">
        <source>Another program also changed %n connection(s). Where both changed the same field, your entry was kept: %1</source>
        <translation>
            <numerusform>其他程序也修改了 %n 个连接。双方都修改的字段保留了你的内容：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>The endpoints of %1 could not be found. %2</source>
        <comment>a connection, why</comment>
        <translation>找不到 %1 的端点。%2</translation>
    </message>
    <message>
        <source>Nothing was sent because the cluster may use TLS. If it does not, set “Encrypted” to “Never (http)” in the connection.</source>
        <translation>集群可能使用 TLS，因此未发送任何内容。如果并未使用，请在连接中将“加密”设为“从不（http）”。</translation>
    </message>
    <message>
        <source>%1 cannot be opened. %2</source>
        <comment>a connection, why</comment>
        <translation>无法打开 %1。%2</translation>
    </message>
    <message>
        <source>Some passwords of %1 could not be moved. They are still saved in the old place.</source>
        <comment>a connection</comment>
        <translation>%1 的部分密码未能迁移，仍保存在原处。</translation>
    </message>
    <message>
        <source>The password could not be saved in the keychain. It is kept in memory until you quit.</source>
        <translation>无法将密码存入密钥环，将在内存中保留到退出。</translation>
    </message>
    <message>
        <source>The user and password come from ETCDCTL_USER and ETCDCTL_PASSWORD. They are only sent to the cluster above.</source>
        <translation>用户和密码来自 ETCDCTL_USER 和 ETCDCTL_PASSWORD，只会发送给上方的集群。</translation>
    </message>
    <message>
        <source>Another program damaged the connections file. It was written again, and the damaged file was saved as %1.</source>
        <translation>另一个程序损坏了连接文件。该文件已重新写入，损坏的文件已另存为 %1。</translation>
    </message>
    <message>
        <source>it needs a tunnel</source>
        <translation>需要隧道</translation>
    </message>
    <message>
        <source>it needs a password</source>
        <translation>需要密码</translation>
    </message>
    <message>
        <source>it needs a token</source>
        <translation>需要令牌</translation>
    </message>
    <message>
        <source>The token could not be saved in the keychain. It is kept in memory until you quit.</source>
        <translation>无法将令牌保存到密钥环。它会保留在内存中，直到退出。</translation>
    </message>
    <message>
        <source>The answer for ssh could not be saved in the keychain.</source>
        <translation>无法将给 ssh 的回答保存到密钥环。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ConnectionsPage</name>
    <message>
        <source>Search by name, folder, address, environment or user</source>
        <translation>按名称、文件夹、地址、环境或用户搜索</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>编辑(&amp;E)…</translation>
    </message>
    <message>
        <source>Rena&amp;me</source>
        <translation>重命名(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Clone</source>
        <translation>克隆(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>New &amp;Folder</source>
        <translation>新建文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>%1 (copy)</source>
        <comment>a connection</comment>
        <translation>%1（副本）</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>无匹配项</translation>
    </message>
    <message>
        <source>No connection matches “%1”.</source>
        <translation>没有与“%1”匹配的连接。</translation>
    </message>
    <message>
        <source>&amp;Show All</source>
        <translation>全部显示(&amp;S)</translation>
    </message>
    <message>
        <source>There are no connections yet.</source>
        <translation>还没有连接。</translation>
    </message>
    <message>
        <source>Nothing is selected.</source>
        <translation>未选择任何项。</translation>
    </message>
    <message>
        <source>This is a folder, not a connection.</source>
        <translation>这是文件夹，不是连接。</translation>
    </message>
    <message>
        <source>Select only one connection.</source>
        <translation>请只选择一个连接。</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>新文件夹</translation>
    </message>
    <message>
        <source>New folder %1</source>
        <translation>新文件夹 %1</translation>
    </message>
    <message>
        <source>Delete the connection %1?</source>
        <translation>删除连接 %1？</translation>
    </message>
    <message numerus="yes">
        <source>Delete %n connection(s)?</source>
        <translation>
            <numerusform>删除 %n 个连接？</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the folder %1 and all connections in it?</source>
        <translation>删除文件夹 %1 及其中的所有连接？</translation>
    </message>
    <message>
        <source>Delete all selected items?</source>
        <translation>删除所有选中项？</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>The clusters are not changed. You can undo this until you delete something else or quit.</source>
        <translation>集群不受影响。在删除其他内容或退出之前可以撤销。</translation>
    </message>
    <message>
        <source>%1 was deleted.</source>
        <comment>a connection</comment>
        <translation>已删除 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%n deleted.</source>
        <comment>connections and folders</comment>
        <translation>
            <numerusform>已删除 %n 项。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>Export All Connections</source>
        <translation>导出所有连接</translation>
    </message>
    <message>
        <source>Export Selected Connections</source>
        <translation>导出所选连接</translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation>连接 (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>%1 could not be saved: %2</source>
        <translation>无法保存 %1：%2</translation>
    </message>
    <message>
        <source>Saved to %1 without passwords.</source>
        <translation>已保存到 %1，不含密码。</translation>
    </message>
    <message>
        <source>Find a connection</source>
        <translation>查找连接</translation>
    </message>
    <message>
        <source>Check &amp;Health</source>
        <translation>检查健康状况(&amp;H)</translation>
    </message>
    <message>
        <source>Check &amp;All</source>
        <translation>全部检查(&amp;A)</translation>
    </message>
    <message>
        <source>Find a Connection</source>
        <translation>查找连接</translation>
    </message>
    <message>
        <source>Show Unsaved &amp;Work</source>
        <translation>显示未保存的工作(&amp;W)</translation>
    </message>
    <message>
        <source>Di&amp;scard Unsaved Work…</source>
        <translation>放弃未保存的工作(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Remove from List</source>
        <translation>从列表中移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;New Connection…</source>
        <translation>新建连接(&amp;N)…</translation>
    </message>
    <message>
        <source>This is not a saved connection.</source>
        <translation>这不是已保存的连接。</translation>
    </message>
    <message>
        <source>No unsaved work is waiting here.</source>
        <translation>这里没有未保存的工作。</translation>
    </message>
    <message>
        <source>Select a recent address or file.</source>
        <translation>请选择最近的地址或文件。</translation>
    </message>
    <message>
        <source>Save or discard the unsaved work first.</source>
        <translation>请先保存或放弃未保存的工作。</translation>
    </message>
    <message>
        <source>Discard Unsaved Work</source>
        <translation>放弃未保存的工作</translation>
    </message>
    <message>
        <source>Discard the unsaved work for %1?</source>
        <translation>要放弃 %1 的未保存工作吗？</translation>
    </message>
    <message>
        <source>The cluster is not changed. This cannot be undone.</source>
        <translation>集群不会被更改。此操作无法撤销。</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>丢弃(&amp;D)</translation>
    </message>
    <message>
        <source>Import, export and folders</source>
        <translation>导入、导出和文件夹</translation>
    </message>
    <message>
        <source>Behind SSH or a proxy?</source>
        <translation>需要通过 SSH 或代理？</translation>
    </message>
    <message>
        <source>Got connections from a colleague?</source>
        <translation>从同事那里获得了连接？</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>更多操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::Console</name>
    <message>
        <source>The output is incomplete.</source>
        <translation>输出不完整。</translation>
    </message>
</context>
<context>
    <name>etcdscope::CopyPage</name>
    <message>
        <source>Empty &amp;directories become keys</source>
        <translation>将空目录转为键(&amp;D)</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>Copy…</source>
        <translation>复制…</translation>
    </message>
    <message>
        <source>F&amp;rom</source>
        <translation>来源(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Prefix</source>
        <translation>前缀(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>目标(&amp;T)</translation>
    </message>
    <message>
        <source>New prefi&amp;x</source>
        <translation>新前缀(&amp;X)</translation>
    </message>
    <message>
        <source>Skip them</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>Overwrite, unless conflicting</source>
        <translation>覆盖，冲突的除外</translation>
    </message>
    <message>
        <source>Overwrite always</source>
        <translation>始终覆盖</translation>
    </message>
    <message>
        <source>The v3 API has no directories. Such a key ends with “/” and has an empty value.</source>
        <translation>v3 API 没有目录。这样的键以“/”结尾，值为空。</translation>
    </message>
    <message>
        <source>Ex&amp;isting keys</source>
        <translation>已存在的键(&amp;I)</translation>
    </message>
    <message>
        <source>Expirin&amp;g keys</source>
        <translation>会过期的键(&amp;G)</translation>
    </message>
    <message>
        <source>A snapshot cannot be changed. To restore keys, copy them in the tab of the cluster.</source>
        <translation>快照无法修改。要恢复键，请在集群的标签页中复制。</translation>
    </message>
    <message>
        <source>Enter another prefix, or an older revision.</source>
        <translation>请输入其他前缀，或更早的修订版本。</translation>
    </message>
    <message>
        <source>Import a file, or copy keys into this cluster</source>
        <translation>导入文件，或将键复制到此集群</translation>
    </message>
    <message>
        <source>The preview writes nothing. To copy from another cluster or a snapshot, open it in another tab.</source>
        <translation>预览不会写入任何内容。要从其他集群或快照复制，请先在另一个标签页中打开它。</translation>
    </message>
    <message>
        <source>At most %1 and %2 can be staged.</source>
        <translation>最多可暂存 %1、%2。</translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln Key(s)…</source>
        <translation>
            <numerusform>复制 %Ln 个键…</numerusform>
        </translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>The source has no key with this prefix.</source>
        <translation>来源中没有带此前缀的键。</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>没有差异</translation>
    </message>
    <message>
        <source>The destination has every key of the source, with the same value.</source>
        <translation>目标中已有来源的所有键，且值相同。</translation>
    </message>
    <message>
        <source>Open %1 in another tab first.</source>
        <translation>请先在另一个标签页中打开 %1。</translation>
    </message>
    <message>
        <source>The copy was given up. The keys that it has written stay.</source>
        <translation>已放弃复制。已写入的键会保留。</translation>
    </message>
    <message>
        <source>It is unknown whether %1 more were written.</source>
        <translation>不知道是否还写入了另外 %1 个。</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Give Up</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Copying: %1</source>
        <translation>正在复制：%1</translation>
    </message>
    <message>
        <source>A key is conflicting if somebody wrote it after the preview. When keys are copied into the cluster that they come from, a write after the source&apos;s revision counts too.</source>
        <translation>如果有人在预览之后写入了某个键，该键即为冲突。复制回键的来源集群时，来源修订版本之后的写入也算在内。</translation>
    </message>
    <message>
        <source>Keep their TTL</source>
        <translation>保留 TTL</translation>
    </message>
    <message>
        <source>Copy without a TTL</source>
        <translation>不带 TTL 复制</translation>
    </message>
    <message>
        <source>The new prefix must not begin with the prefix of the source.</source>
        <translation>新前缀不能以来源的前缀开头。</translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) within %1?</source>
        <translation>
            <numerusform>在 %1 内复制 %Ln 个键？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v3 to v2 in %1?</source>
        <translation>
            <numerusform>在 %1 中将 %Ln 个键从 v3 复制到 v2？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from v2 to v3 in %1?</source>
        <translation>
            <numerusform>在 %1 中将 %Ln 个键从 v2 复制到 v3？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Copy %Ln key(s) from %1 to %2?</source>
        <translation>
            <numerusform>将 %Ln 个键从 %1 复制到 %2？</numerusform>
        </translation>
    </message>
    <message>
        <source>The values are those of revision %1.</source>
        <translation>使用修订版本 %1 的值。</translation>
    </message>
    <message>
        <source>This overwrites more than %1.</source>
        <translation>这将覆盖超过 %1。</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>正在读取文件…</translation>
    </message>
    <message>
        <source>Read as %1</source>
        <translation>按 %1 读取</translation>
    </message>
    <message>
        <source>Column Names</source>
        <translation>列名</translation>
    </message>
    <message>
        <source>A Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>The source is empty.</source>
        <translation>来源为空。</translation>
    </message>
    <message>
        <source>No new keys</source>
        <translation>没有新的键</translation>
    </message>
    <message>
        <source>Many keys take several transactions. Until this tab is closed, you can stop, resume and undo the copy.</source>
        <translation>键较多时需要多个事务。在关闭此标签页之前，可以停止、继续和撤销复制。</translation>
    </message>
    <message>
        <source>Many keys take several transactions. You can stop, resume and undo the copy.</source>
        <translation>键较多时需要多个事务。可以停止、继续和撤销复制。</translation>
    </message>
    <message>
        <source>No key matches the query.</source>
        <translation>没有与查询匹配的键。</translation>
    </message>
    <message>
        <source>Open the snapshot from which these keys shall be restored.</source>
        <translation>请打开要从中恢复这些键的快照。</translation>
    </message>
    <message>
        <source>Open a Snapshot…</source>
        <translation>打开快照…</translation>
    </message>
    <message>
        <source>Open a Snapshot</source>
        <translation>打开快照</translation>
    </message>
    <message>
        <source>The query is applied to this cluster as it is now. The keys that match get their values from the snapshot.</source>
        <translation>查询应用于此集群的当前状态。匹配的键将取快照中的值。</translation>
    </message>
    <message>
        <source>Apply It to the Snapshot</source>
        <translation>应用于快照</translation>
    </message>
    <message>
        <source>The query is applied to the snapshot. It finds the keys that matched then, also those that were deleted since.</source>
        <translation>查询应用于快照。它会找到当时匹配的键，包括此后已删除的键。</translation>
    </message>
    <message>
        <source>Apply It to This Cluster</source>
        <translation>应用于此集群</translation>
    </message>
    <message>
        <source>Nothing to copy</source>
        <translation>没有可复制的内容</translation>
    </message>
    <message>
        <source>The other keys are the same on both sides.</source>
        <translation>其余的键在两侧相同。</translation>
    </message>
    <message>
        <source>No key of this cluster matches the query.</source>
        <translation>此集群中没有与查询匹配的键。</translation>
    </message>
    <message>
        <source>No key of the snapshot matches the query.</source>
        <translation>快照中没有与查询匹配的键。</translation>
    </message>
    <message>
        <source>The keys that match in this cluster are the same in the snapshot.</source>
        <translation>此集群中匹配的键与快照中的相同。</translation>
    </message>
    <message>
        <source>The keys that match in the source are the same in the destination.</source>
        <translation>来源中匹配的键与目标中的相同。</translation>
    </message>
    <message>
        <source>The selected keys are the same on both sides.</source>
        <translation>选中的键在两侧相同。</translation>
    </message>
    <message>
        <source>Only the keys that match this query in %1 are copied: %2.</source>
        <translation>仅复制在 %1 中与此查询匹配的键：%2。</translation>
    </message>
</context>
<context>
    <name>etcdscope::CredentialView</name>
    <message>
        <source>Value as JWT</source>
        <translation>以 JWT 显示的值</translation>
    </message>
    <message>
        <source>Value as certificate</source>
        <translation>以证书显示的值</translation>
    </message>
</context>
<context>
    <name>etcdscope::DecryptionAction</name>
    <message>
        <source>Decrypt &amp;Kubernetes Objects…</source>
        <translation>解密 Kubernetes 对象(&amp;K)…</translation>
    </message>
    <message>
        <source>The cluster is not open yet.</source>
        <translation>集群尚未打开。</translation>
    </message>
    <message>
        <source>Stop Decrypting</source>
        <translation>停止解密</translation>
    </message>
    <message>
        <source>No EncryptionConfiguration is chosen.</source>
        <translation>未选择 EncryptionConfiguration。</translation>
    </message>
    <message numerus="yes">
        <source>Encrypted objects are tried with the %Ln key(s) in %1. Keys stay in memory until this tab is closed.</source>
        <translation>
            <numerusform>将用 %1 中的 %Ln 个密钥尝试解密加密的对象。密钥保留在内存中，直到此标签页关闭。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteKeySheet</name>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>This key does not exist.</source>
        <translation>此键不存在。</translation>
    </message>
    <message>
        <source>Delete 1 key from %1?

%2</source>
        <translation>从 %1 删除 1 个键？

%2</translation>
    </message>
    <message>
        <source>Your unsaved edit is kept.</source>
        <translation>你未保存的编辑会保留。</translation>
    </message>
    <message>
        <source>Not staged: a staged renaming gives this name to another key. Discard it in Changes, or delete this key now.</source>
        <translation>未暂存：一个已暂存的重命名会把此名称给另一个键。请在“变更”中丢弃它，或立即删除此键。</translation>
    </message>
    <message>
        <source>Its value (%2) was written at %1. If somebody changes it first, nothing is deleted.</source>
        <translation>其值（%2）写入于%1。如果有人先更改了它，则不会删除任何内容。</translation>
    </message>
</context>
<context>
    <name>etcdscope::DeleteSheet</name>
    <message>
        <source>Delete each &amp;directory in one step, with everything in it</source>
        <translation>一步删除每个目录及其全部内容(&amp;D)</translation>
    </message>
    <message>
        <source>Keys loaded</source>
        <translation>已加载的键</translation>
    </message>
    <message>
        <source>Keys to delete</source>
        <translation>要删除的键</translation>
    </message>
    <message>
        <source>Delete %1 from %2?</source>
        <translation>从 %2 删除 %1？</translation>
    </message>
    <message>
        <source>Delete %1 from %2</source>
        <translation>从 %2 删除 %1</translation>
    </message>
    <message>
        <source>Loading %1 in %2… %3</source>
        <translation>正在加载 %2 中的 %1… %3</translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation>无法加载键。%1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>…及另外 %1 个</translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation>在%1 已没有剩余的键。</translation>
    </message>
    <message>
        <source>Everything in the directories is deleted, even if it changed after %1. This includes hidden keys (names starting with “_”), which cannot be restored.</source>
        <translation>目录中的所有内容都会删除，即使在%1 之后被修改过。其中包括隐藏键（名称以“_”开头），它们无法恢复。</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped and listed.</source>
        <translation>预览基于%1。此后修改或创建的键将被跳过并列出。</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed or created since then are skipped.</source>
        <translation>预览基于%1。此后修改或创建的键将被跳过。</translation>
    </message>
    <message>
        <source>With a lease: %1. The leases are kept.</source>
        <translation>带租约的：%1。租约会保留。</translation>
    </message>
    <message>
        <source>You can undo this in Changes.</source>
        <translation>可以在“变更”中撤销。</translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation>值太大，无法保留，因此不能撤销或暂存。</translation>
    </message>
    <message>
        <source>Each directory disappears in one step.</source>
        <translation>每个目录都一步删除。</translation>
    </message>
    <message>
        <source>Keys are deleted one by one. Other clients may see a partial result.</source>
        <translation>键将逐个删除。其他客户端可能看到不完整的结果。</translation>
    </message>
    <message>
        <source>Directories are deleted last. A directory with hidden keys (names starting with “_”) or new keys is kept.</source>
        <translation>目录最后删除。含有隐藏键（名称以“_”开头）或新键的目录会保留。</translation>
    </message>
    <message>
        <source>This takes several steps. Other clients may see a partial result.</source>
        <translation>需要分多步执行。其他客户端可能看到不完整的结果。</translation>
    </message>
    <message>
        <source>All keys are deleted in one step, unless some change in the meantime.</source>
        <translation>所有键一步删除，除非其间有键被修改。</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation>仍在检查键。</translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation>没有键。</translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation>另一个批量操作正在进行。</translation>
    </message>
    <message>
        <source>How many keys have a lease is not known. The leases are kept.</source>
        <translation>带租约的键的数量未知。租约会保留。</translation>
    </message>
    <message>
        <source>You can undo this in Changes until this tab is closed.</source>
        <translation>关闭本标签页之前，可以在“变更”中撤销。</translation>
    </message>
    <message>
        <source>Only keys that match “%1”.</source>
        <translation>仅限匹配“%1”的键。</translation>
    </message>
    <message>
        <source>the results</source>
        <comment>to be deleted</comment>
        <translation>结果</translation>
    </message>
    <message>
        <source>No key matches at %1.</source>
        <translation>在 %1 没有匹配的键。</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed since then are skipped, and later matches are kept.</source>
        <translation>预览于 %1。此后更改的键会被跳过，之后匹配的键会保留。</translation>
    </message>
    <message>
        <source>Keys are deleted in batches. Other clients may see a partial result.</source>
        <translation>键将分批删除。其他客户端可能会看到部分结果。</translation>
    </message>
    <message>
        <source>Understood as: %1.</source>
        <translation>理解为：%1。</translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffList</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Odd one out</source>
        <translation>与多数不同者</translation>
    </message>
    <message>
        <source>Keys that differ</source>
        <translation>有差异的键</translation>
    </message>
    <message>
        <source>Members whose values are shown</source>
        <translation>显示其值的成员</translation>
    </message>
    <message>
        <source>Differs in: %1</source>
        <translation>差异：%1</translation>
    </message>
    <message>
        <source>− %1, + %2</source>
        <translation>− %1，+ %2</translation>
    </message>
    <message>
        <source>Reading the values…</source>
        <translation>正在读取值…</translation>
    </message>
    <message>
        <source>The values could not be read</source>
        <translation>无法读取值</translation>
    </message>
    <message>
        <source>The key has changed since it was compared. Compare again.</source>
        <translation>该键在比较之后已更改。请重新比较。</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffPage</name>
    <message>
        <source>Copy List</source>
        <translation>复制列表</translation>
    </message>
    <message>
        <source>Export List…</source>
        <translation>导出列表…</translation>
    </message>
    <message>
        <source>It lists the keys whose value, revisions, version or lease differ between the voters. Nothing is changed, but the members have more to do meanwhile.</source>
        <translation>它会列出在投票成员之间值、修订版本、版本或租约不同的键。不会更改任何内容，但期间成员的负载会增加。</translation>
    </message>
    <message>
        <source>Up to %1 are transferred.</source>
        <comment>a size</comment>
        <translation>最多传输 %1。</translation>
    </message>
    <message>
        <source>Find Differing Keys</source>
        <translation>查找不同的键</translation>
    </message>
    <message>
        <source>The comparison reads all keys and values from every member</source>
        <translation>比较会从每个成员读取所有键和值</translation>
    </message>
    <message>
        <source>Start the Comparison</source>
        <translation>开始比较</translation>
    </message>
    <message>
        <source>The connection was closed.</source>
        <translation>连接已关闭。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Comparing the members…</source>
        <translation>正在比较成员…</translation>
    </message>
    <message>
        <source>Keys in which the members differ will be listed here.</source>
        <translation>成员之间不同的键将列在此处。</translation>
    </message>
    <message>
        <source>Compared %1 so far. Differences: %2</source>
        <comment>37,412 keys</comment>
        <translation>目前已比较 %1。差异：%2</translation>
    </message>
    <message>
        <source>Compare Again</source>
        <translation>重新比较</translation>
    </message>
    <message>
        <source>Your login was not sent to %1, because those addresses are not part of this connection.</source>
        <translation>你的登录信息未发送到 %1，因为这些地址不属于此连接。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Sign In There</source>
        <translation>登录该地址</translation>
    </message>
    <message>
        <source>Compare Their Newest Keys</source>
        <translation>比较各自最新的键</translation>
    </message>
    <message>
        <source>Find Differing Keys: %1</source>
        <translation>查找不同的键：%1</translation>
    </message>
    <message>
        <source>Copied the list</source>
        <translation>已复制列表</translation>
    </message>
    <message>
        <source>Export List</source>
        <translation>导出列表</translation>
    </message>
    <message>
        <source>Exported to %1</source>
        <translation>已导出到 %1</translation>
    </message>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::DiffView</name>
    <message>
        <source>before</source>
        <translation>修改前</translation>
    </message>
    <message>
        <source>after</source>
        <translation>修改后</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Alt+Down and Alt+Up move between changes.</source>
        <translation>按 Alt+Down 和 Alt+Up 在各处修改间跳转。</translation>
    </message>
    <message>
        <source>%1 and %2 are identical.</source>
        <translation>“%1”与“%2”完全相同。</translation>
    </message>
    <message>
        <source>Bytes: −%1 (%2), +%3 (%4)</source>
        <translation>字节：−%1（%2），+%3（%4）</translation>
    </message>
    <message>
        <source>Lines: −%1 (%2), +%3 (%4)</source>
        <translation>行：−%1（%2），+%3（%4）</translation>
    </message>
    <message>
        <source>%1. Approximate, because the value is large.</source>
        <translation>%1。值较大，此为近似结果。</translation>
    </message>
    <message>
        <source>No difference</source>
        <translation>没有差异</translation>
    </message>
</context>
<context>
    <name>etcdscope::DifferencesPage</name>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>&amp;Left</source>
        <translation>左侧(&amp;L)</translation>
    </message>
    <message>
        <source>Left &amp;prefix</source>
        <translation>左侧前缀(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Right</source>
        <translation>右侧(&amp;R)</translation>
    </message>
    <message>
        <source>Right prefi&amp;x</source>
        <translation>右侧前缀(&amp;X)</translation>
    </message>
    <message>
        <source>Compare two folders or clusters</source>
        <translation>比较两个文件夹或集群</translation>
    </message>
    <message>
        <source>%1 same</source>
        <translation>相同 %1</translation>
    </message>
    <message>
        <source>%1 only left</source>
        <translation>仅左侧 %1</translation>
    </message>
    <message>
        <source>%1 only right</source>
        <translation>仅右侧 %1</translation>
    </message>
    <message>
        <source>%1 are listed</source>
        <translation>已列出 %1 个</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>没有差异</translation>
    </message>
    <message>
        <source>Neither side has a key with its prefix.</source>
        <translation>两侧都没有带各自前缀的键。</translation>
    </message>
    <message>
        <source>Select the keys to copy first.</source>
        <translation>请先选择要复制的键。</translation>
    </message>
    <message>
        <source>The past cannot be changed.</source>
        <translation>历史状态无法修改。</translation>
    </message>
    <message>
        <source>Both sides have the same names and values, and the same keys expire.</source>
        <translation>两侧的名称和值相同，会过期的键也相同。</translation>
    </message>
    <message>
        <source>Stage Copy to Left</source>
        <translation>暂存到左侧</translation>
    </message>
    <message>
        <source>Stage Copy to Right</source>
        <translation>暂存到右侧</translation>
    </message>
    <message>
        <source>%1 different</source>
        <translation>%1 个不同</translation>
    </message>
    <message>
        <source>Also stage the &amp;deletion of selected keys that have no file</source>
        <translation>同时暂存删除没有对应文件的所选键(&amp;D)</translation>
    </message>
    <message>
        <source>Only one side can be a folder of files.</source>
        <translation>只能有一侧是磁盘上的文件夹。</translation>
    </message>
    <message>
        <source>Keys are matched by their names after the prefixes. To compare with another cluster or a snapshot, open it in another tab. One side can be a folder of files.</source>
        <translation>键按前缀之后的名称匹配。要与其他集群或快照比较，请在另一个标签页中打开它。其中一侧可以是磁盘上的文件夹。</translation>
    </message>
    <message>
        <source>%1 not compared (skipped files)</source>
        <translation>%1 个未比较（已跳过的文件）</translation>
    </message>
    <message>
        <source>No differences found</source>
        <translation>未发现差异</translation>
    </message>
    <message>
        <source>Keys that a skipped file may stand for were not compared.</source>
        <translation>可能与已跳过文件对应的键未作比较。</translation>
    </message>
    <message>
        <source>Both sides have the same names and values. Files have no TTL to compare.</source>
        <translation>两侧的名称和值相同。文件没有可比较的 TTL。</translation>
    </message>
    <message>
        <source>Nothing was staged. The cluster cannot store these files, or the keys have no file and you have not asked for their deletion.</source>
        <translation>未暂存任何内容。集群无法存储这些文件，或者这些键没有对应文件而您未要求删除它们。</translation>
    </message>
    <message>
        <source>The prefix “%1” does not end with “/”. The names of the files follow it directly, and all keys that begin with it are compared.</source>
        <translation>前缀“%1”不以“/”结尾。文件名会直接接在它后面，所有以它开头的键都会参与比较。</translation>
    </message>
    <message>
        <source>A key is compared if it matches on either side.</source>
        <translation>只要键在任一侧匹配，就会被比较。</translation>
    </message>
    <message>
        <source>No key matches the query on either side.</source>
        <translation>两侧都没有与查询匹配的键。</translation>
    </message>
    <message>
        <source>The keys that match are the same on both sides.</source>
        <translation>匹配的键在两侧相同。</translation>
    </message>
    <message>
        <source>Neither side has the selected keys.</source>
        <translation>两侧都没有选中的键。</translation>
    </message>
    <message>
        <source>The selected keys are the same on both sides.</source>
        <translation>选中的键在两侧相同。</translation>
    </message>
</context>
<context>
    <name>etcdscope::DirectoryPage</name>
    <message>
        <source>No visible keys. Names starting with “_” are hidden.</source>
        <translation>没有可见的键。以“_”开头的名称是隐藏的。</translation>
    </message>
    <message>
        <source>The directory could not be loaded. %1</source>
        <translation>无法加载目录。%1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>This directory expired or was deleted.</source>
        <translation>此目录已过期或被删除。</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>正在加载…</translation>
    </message>
</context>
<context>
    <name>etcdscope::DowngradePage</name>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Program version</source>
        <translation>程序版本</translation>
    </message>
    <message>
        <source>Storage version</source>
        <translation>存储版本</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>A downgrade to %1 is enabled</source>
        <translation>已启用降级到 %1</translation>
    </message>
    <message>
        <source>Wait until every member that tells its storage version has %1. Then replace the members with etcd %1, one at a time. The downgrade ends by itself after the last one.</source>
        <translation>请等到所有报告存储版本的成员都变为 %1，再逐个将成员替换为 etcd %1。最后一个替换完后，降级自动结束。</translation>
    </message>
    <message>
        <source>Downgrade</source>
        <translation>降级</translation>
    </message>
    <message>
        <source>Asking the cluster…</source>
        <translation>正在查询集群…</translation>
    </message>
    <message>
        <source>A downgrade to %1 is possible</source>
        <translation>可以降级到 %1</translation>
    </message>
    <message>
        <source>The cluster has validated it. No downgrade is enabled. Save a snapshot first.</source>
        <translation>集群已校验通过，目前未启用降级。请先保存快照。</translation>
    </message>
    <message>
        <source>A downgrade to %1 was not validated</source>
        <translation>降级到 %1 未通过校验</translation>
    </message>
    <message>
        <source>A downgrade is enabled</source>
        <translation>已启用降级</translation>
    </message>
    <message>
        <source>The members that answer here do not tell its target. Replace the members that still run the newer version, one at a time. The downgrade ends by itself after the last one.</source>
        <translation>在此应答的成员未告知降级目标。请逐个替换仍运行较新版本的成员。替换完最后一个后，降级会自动结束。</translation>
    </message>
    <message>
        <source>No downgrade is enabled</source>
        <translation>未启用降级</translation>
    </message>
    <message>
        <source>The cluster still works at an older version. It moves up by itself some seconds after all members run the newer one.</source>
        <translation>集群仍以较旧的版本工作。所有成员都运行较新版本几秒后，它会自动升上去。</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>A member of etcd 3.5 refuses to start while a downgrade is enabled. Do not restart one with 3.5 before you have disabled it.</source>
        <translation>降级启用期间，etcd 3.5 的成员会拒绝启动。停用降级之前，请勿用 3.5 重启成员。</translation>
    </message>
</context>
<context>
    <name>etcdscope::EffectSheet</name>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation>正在等待集群…</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>你输入的“%1”已保留。</translation>
    </message>
</context>
<context>
    <name>etcdscope::EncryptionChooser</name>
    <message>
        <source>Decrypt Secrets with</source>
        <translation>解密 Secret 所用文件</translation>
    </message>
    <message>
        <source>&amp;Choose Another File…</source>
        <translation>选择其他文件(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Read the File Again</source>
        <translation>重新读取文件(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop Decrypting</source>
        <translation>停止解密(&amp;S)</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Decrypt Secrets with: %1</source>
        <translation>解密 Secret 所用文件：%1</translation>
    </message>
    <message>
        <source>The file that the API server gets with --encryption-provider-config</source>
        <translation>通过 --encryption-provider-config 传给 API 服务器的文件</translation>
    </message>
    <message>
        <source>Its keys stay in memory until the tab is closed.</source>
        <translation>其中的密钥保留在内存中，直到标签页关闭。</translation>
    </message>
    <message>
        <source>Choose an EncryptionConfiguration</source>
        <translation>选择 EncryptionConfiguration</translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointLearning</name>
    <message>
        <source>&amp;Update Endpoints from Member List</source>
        <translation>根据成员列表更新端点(&amp;U)</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>The member list could not be loaded. %1</source>
        <translation>无法加载成员列表。%1</translation>
    </message>
    <message>
        <source>All reachable endpoints are already in use.</source>
        <translation>所有可访问的端点都已在使用。</translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) added for this session: %1</source>
        <translation>
            <numerusform>已为本会话添加 %n 个端点：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>A snapshot has no endpoints.</source>
        <translation>快照没有端点。</translation>
    </message>
    <message>
        <source>This session is not connected.</source>
        <translation>本会话未连接。</translation>
    </message>
</context>
<context>
    <name>etcdscope::EndpointsGroup</name>
    <message>
        <source>SRV domain</source>
        <translation>SRV 域名</translation>
    </message>
    <message>
        <source>Service name</source>
        <translation>服务名</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>加密</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Base path</source>
        <translation>基础路径</translation>
    </message>
    <message>
        <source>Version prefix</source>
        <translation>版本前缀</translation>
    </message>
    <message>
        <source>Redirects</source>
        <translation>重定向</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>As in the SRV records</source>
        <translation>依照 SRV 记录</translation>
    </message>
    <message>
        <source>Always (https)</source>
        <translation>始终（https）</translation>
    </message>
    <message>
        <source>Never (http)</source>
        <translation>从不（http）</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>自动检测</translation>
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
        <translation>从不</translation>
    </message>
    <message>
        <source>To any host, without the password</source>
        <translation>任意主机，但不带密码</translation>
    </message>
    <message>
        <source>SRV &amp;domain:</source>
        <translation>SRV 域名(&amp;D)：</translation>
    </message>
    <message>
        <source>&amp;Service name:</source>
        <translation>服务名(&amp;S)：</translation>
    </message>
    <message>
        <source>E&amp;ncrypted:</source>
        <translation>加密(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;API:</source>
        <translation>&amp;API：</translation>
    </message>
    <message>
        <source>&amp;Base path:</source>
        <translation>基础路径(&amp;B)：</translation>
    </message>
    <message>
        <source>&amp;Version prefix:</source>
        <translation>版本前缀(&amp;V)：</translation>
    </message>
    <message>
        <source>&amp;Redirects:</source>
        <translation>重定向(&amp;R)：</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <comment>what is wrong there</comment>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>%1 must start with “/”.</source>
        <comment>base path or version prefix</comment>
        <translation>%1必须以“/”开头。</translation>
    </message>
    <message>
        <source>%1 must be a path like /etcd, without spaces, “?” or “#”.</source>
        <comment>base path or version prefix</comment>
        <translation>%1必须是 /etcd 这样的路径，不能含空格、“?”或“#”。</translation>
    </message>
    <message>
        <source>One per line: host, host:port or URL. Default port: 2379. With any TLS setting, the default is https://.</source>
        <translation>每行一个：host、host:port 或 URL。默认端口为 2379。只要有 TLS 设置，就默认使用 https://。</translation>
    </message>
    <message>
        <source>Finds more endpoints through DNS, for example _etcd-client-ssl._tcp. With any TLS setting, they always use https://.</source>
        <translation>通过 DNS 发现更多端点，如 _etcd-client-ssl._tcp。只要有 TLS 设置，它们就始终使用 https://。</translation>
    </message>
    <message>
        <source>Only needed if a proxy serves the cluster below a path.</source>
        <translation>仅当代理在某个路径下提供集群服务时才需要。</translation>
    </message>
    <message>
        <source>Replaces /v2, as in python-etcd.</source>
        <translation>替换 /v2，与 python-etcd 相同。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Only to this connection&apos;s addresses</source>
        <translation>仅限此连接的地址</translation>
    </message>
    <message>
        <source>DNS and API</source>
        <translation>DNS 和 API</translation>
    </message>
    <message>
        <source>Enter an address, or an SRV domain under “DNS and API”.</source>
        <translation>请输入地址，或在“DNS 和 API”中输入 SRV 域名。</translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation>地址(&amp;A)：</translation>
    </message>
</context>
<context>
    <name>etcdscope::EnvironmentBadge</name>
    <message>
        <source>Environment: %1</source>
        <translation>环境：%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventList</name>
    <message>
        <source>Time ↓</source>
        <translation>时间 ↓</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>Find a key or a member</source>
        <translation>查找键或成员</translation>
    </message>
    <message>
        <source>No event in this span matches</source>
        <translation>此时间范围内没有匹配的事件</translation>
    </message>
    <message>
        <source>Events name folders and members, and seldom single keys.</source>
        <translation>事件提到的是文件夹和成员，很少提到单个键。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 · older ones not kept: %2</source>
        <translation>%1 · 未保留的较早事件：%2</translation>
    </message>
    <message>
        <source>Shows the keys as they were at this revision</source>
        <translation>显示键在此修订版本时的状态</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
</context>
<context>
    <name>etcdscope::EventLook</name>
    <message>
        <source>no time</source>
        <translation>无时间</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 之前</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventModel</name>
    <message>
        <source>created</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>compare-and-swap</source>
        <translation>比较并交换</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>compare-and-delete</source>
        <translation>比较并删除</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>过期</translation>
    </message>
    <message>
        <source>missed</source>
        <translation>遗漏</translation>
    </message>
    <message>
        <source>The cluster&apos;s data was replaced</source>
        <translation>集群数据已被替换</translation>
    </message>
    <message>
        <source>Changes %1 to %2 are missing</source>
        <translation>缺少 %1 到 %2 的变更</translation>
    </message>
    <message>
        <source>Events before this were not recorded</source>
        <translation>此前的事件未录制</translation>
    </message>
    <message>
        <source>had lease %1</source>
        <translation>原租约 %1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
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
        <translation>原为 %1</translation>
    </message>
    <message>
        <source>the same value</source>
        <translation>值未变</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>data replaced</source>
        <translation>数据已替换</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventPanel</name>
    <message>
        <source>Follow</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>Keeps the newest event in view</source>
        <translation>始终显示最新的事件</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>The cluster no longer had these changes when the watch asked for them. They may or may not concern its keys.</source>
        <translation>监听请求这些变更时，集群已不再保留它们。它们可能涉及所监听的键，也可能不涉及。</translation>
    </message>
    <message>
        <source>%1 · %2 older ones dropped</source>
        <translation>%1 · 已丢弃较早的 %2 行</translation>
    </message>
    <message>
        <source>previous value not known</source>
        <translation>先前的值未知</translation>
    </message>
    <message numerus="yes">
        <source>%Ln event(s)</source>
        <translation>
            <numerusform>%Ln 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>No matching events</source>
        <translation>没有匹配的事件</translation>
    </message>
    <message>
        <source>Search keys and values</source>
        <translation>搜索键和值</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message numerus="yes">
        <source>Searched %Ln event(s) so far.</source>
        <translation>
            <numerusform>目前已搜索 %Ln 个事件。</numerusform>
        </translation>
    </message>
    <message>
        <source>Searched the new and the former value of each event.</source>
        <translation>已搜索每个事件的新值和旧值。</translation>
    </message>
    <message>
        <source>Not searched yet</source>
        <translation>尚未搜索</translation>
    </message>
    <message>
        <source>No matches so far</source>
        <translation>目前没有匹配项</translation>
    </message>
    <message numerus="yes">
        <source>Stopped after %Ln event(s). Later ones are not searched.</source>
        <translation>
            <numerusform>已在 %Ln 个事件后停止。之后的事件不会被搜索。</numerusform>
        </translation>
    </message>
    <message>
        <source>Search Again</source>
        <translation>重新搜索</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
</context>
<context>
    <name>etcdscope::EventText</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>You</source>
        <translation>你</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Written per second</source>
        <translation>每秒写入量</translation>
    </message>
    <message>
        <source>Revisions per second</source>
        <translation>每秒修订版本数</translation>
    </message>
    <message>
        <source>Slowest request</source>
        <translation>最慢的请求</translation>
    </message>
</context>
<context>
    <name>etcdscope::ExactRow</name>
    <message>
        <source>Open the folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message>
        <source>Open the exact key</source>
        <translation>直接打开键</translation>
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
        <translation>暂存</translation>
    </message>
    <message>
        <source>Remove TTL</source>
        <translation>移除 TTL</translation>
    </message>
    <message>
        <source>Refresh TTL</source>
        <translation>刷新 TTL</translation>
    </message>
    <message>
        <source>Keep refreshing while open</source>
        <translation>打开期间持续刷新</translation>
    </message>
    <message>
        <source>Removes the TTL, so it no longer expires</source>
        <translation>移除 TTL，使其不再过期</translation>
    </message>
    <message>
        <source>Restarts the TTL without notifying watchers</source>
        <translation>重新开始 TTL 计时，不通知监听方</translation>
    </message>
    <message>
        <source>Refreshes after each third of the TTL until you open something else</source>
        <translation>每过 TTL 的三分之一刷新一次，直到你打开其他内容</translation>
    </message>
    <message>
        <source>At %1 by this computer&apos;s clock</source>
        <translation>按本机时钟为 %1</translation>
    </message>
    <message>
        <source>It is being saved.</source>
        <translation>正在保存。</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>Set TTL</source>
        <translation>设置 TTL</translation>
    </message>
    <message>
        <source>Stages the change of the TTL instead of writing it</source>
        <translation>暂存对 TTL 的更改，而不是写入</translation>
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
        <translation>YAML（解码后的值）</translation>
    </message>
    <message>
        <source>CSV of decoded values</source>
        <translation>CSV（解码后的值）</translation>
    </message>
    <message>
        <source>etcdctl script</source>
        <translation>etcdctl 脚本</translation>
    </message>
    <message>
        <source>A shell script that puts the exact bytes, with new leases. It overwrites keys without comparing them.</source>
        <translation>按原始字节写入的 shell 脚本，使用新租约。它会不经比较直接覆盖键。</translation>
    </message>
    <message>
        <source>F&amp;rom</source>
        <translation>来源(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Prefix</source>
        <translation>前缀(&amp;P)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>F&amp;ormat</source>
        <translation>格式(&amp;O)</translation>
    </message>
    <message>
        <source>Only you can read the file. It has no address, user or password of the connection.</source>
        <translation>只有你可以读取该文件。其中不含连接的地址、用户或密码。</translation>
    </message>
    <message>
        <source>Keys that this session does not show are left out.</source>
        <translation>本会话不显示的键不会导出。</translation>
    </message>
    <message>
        <source>Export Keys</source>
        <translation>导出键</translation>
    </message>
    <message>
        <source>Exporting: %1</source>
        <translation>正在导出：%1</translation>
    </message>
    <message>
        <source>The export was stopped. No file was written.</source>
        <translation>导出已停止，未写入文件。</translation>
    </message>
    <message>
        <source>%1 was not written. %2</source>
        <translation>未写入 %1。%2</translation>
    </message>
    <message>
        <source>Exported %1 at %2 to %3 (%4). %5</source>
        <translation>已将 %1（%2）导出到 %3（%4）。%5</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>First keys</source>
        <translation>开头的键</translation>
    </message>
    <message>
        <source>Count Again</source>
        <translation>重新计数</translation>
    </message>
    <message>
        <source>Counting the keys…</source>
        <translation>正在统计键…</translation>
    </message>
    <message>
        <source>Stop Counting</source>
        <translation>停止计数</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>以及另外 %1 个</translation>
    </message>
    <message>
        <source>Empty directories are exported in addition to the keys.</source>
        <translation>除键之外，空目录也会导出。</translation>
    </message>
    <message>
        <source>slot %1 · %2</source>
        <translation>槽位 %1 · %2</translation>
    </message>
    <message>
        <source>One line per key, with its exact bytes and its TTL. An import restores both.</source>
        <translation>每个键一行，包含其精确字节和 TTL。导入时两者都会恢复。</translation>
    </message>
    <message>
        <source>Folder of files</source>
        <translation>文件夹（每键一个文件）</translation>
    </message>
    <message>
        <source>One file per key, with its exact bytes, for example for git. The names are without the prefix. Leases and TTLs are not kept.</source>
        <translation>每个键一个文件，字节完全一致，例如可用于 git。名称不含前缀。不保留租约和 TTL。</translation>
    </message>
    <message>
        <source>For reading. Only values that are text can be imported again.</source>
        <translation>用于阅读。只有文本值可以再次导入。</translation>
    </message>
    <message>
        <source>For a spreadsheet. A text that looks like a formula gets an apostrophe in front. Only values that are text can be imported again.</source>
        <translation>用于电子表格。形似公式的文本前会加上撇号。只有文本值可以再次导入。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Change Files</source>
        <translation>更改文件</translation>
    </message>
    <message>
        <source>First files</source>
        <translation>前几个文件</translation>
    </message>
    <message>
        <source>Only you can read the files that are written.</source>
        <translation>只有您能读取写入的文件。</translation>
    </message>
    <message>
        <source>For plain names, add “/” to the prefix.</source>
        <translation>在前缀后加上“/”即可得到普通名称。</translation>
    </message>
    <message>
        <source>Empty directories are left out.</source>
        <translation>不导出空目录。</translation>
    </message>
    <message>
        <source>Keep Files</source>
        <translation>保留文件</translation>
    </message>
    <message>
        <source>Comparing with the folder: %1</source>
        <translation>正在与文件夹比较：%1</translation>
    </message>
    <message>
        <source>The export to %1 was stopped. %2</source>
        <translation>导出到 %1 已停止。%2</translation>
    </message>
    <message>
        <source>The folder would have more than the limit of %1 files and folders.</source>
        <translation>该文件夹将超过 %1 个文件和文件夹的上限。</translation>
    </message>
    <message>
        <source>The export to %1 has failed. %2 %3</source>
        <translation>导出到 %1 失败。%2 %3</translation>
    </message>
    <message>
        <source>Exported %1 at %2 to %3. %4 %5</source>
        <translation>已将 %2 时的 %1 导出到 %3。%4 %5</translation>
    </message>
    <message>
        <source>To count the keys that match, the values have to be read.</source>
        <translation>要统计匹配的键，需要读取值。</translation>
    </message>
    <message>
        <source>Count the Keys</source>
        <translation>统计键数</translation>
    </message>
    <message>
        <source>Kubernetes manifests</source>
        <translation>Kubernetes 清单</translation>
    </message>
    <message>
        <source>For kubectl apply: each object without what its cluster has assigned. Secrets are written decrypted, with their values. Other keys are left out.</source>
        <translation>供 kubectl apply 使用：每个对象都不含集群分配的内容。Secret 会解密后连同其值写入。其他键会被略过。</translation>
    </message>
</context>
<context>
    <name>etcdscope::FieldSheet</name>
    <message>
        <source>Fill in the field first.</source>
        <translation>请先填写此项。</translation>
    </message>
    <message>
        <source>Your entry “%1” is kept.</source>
        <translation>你输入的“%1”已保留。</translation>
    </message>
</context>
<context>
    <name>etcdscope::FileField</name>
    <message>
        <source>Choose a file: %1</source>
        <comment>what for</comment>
        <translation>选择文件：%1</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Clear the path</source>
        <translation>清除路径</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>选择文件夹</translation>
    </message>
    <message>
        <source>Certificates and keys (*.pem *.crt *.cer *.der *.key *.p8 *.p12 *.pfx *.p7b)</source>
        <translation>证书和私钥 (*.pem *.crt *.cer *.der *.key *.p8 *.p12 *.pfx *.p7b)</translation>
    </message>
</context>
<context>
    <name>etcdscope::FileOpener</name>
    <message>
        <source>The file %1 does not exist.</source>
        <translation>文件 %1 不存在。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>%1 is not a file. In the data folder of a member, choose member/snap/db.</source>
        <translation>%1 不是文件。请在成员的数据文件夹中选择 member/snap/db。</translation>
    </message>
    <message>
        <source>A running etcd has locked %1. Stop that member, or save a snapshot of it and open that.</source>
        <translation>%1 已被运行中的 etcd 锁定。请停止该成员，或保存它的快照再打开。</translation>
    </message>
    <message>
        <source>%1 is not a snapshot of etcd 3. If it is compressed, unpack it first.</source>
        <translation>%1 不是 etcd 3 的快照。如果是压缩包，请先解压。</translation>
    </message>
    <message>
        <source>%1 is a bbolt database, but not one of etcd.</source>
        <translation>%1 是 bbolt 数据库，但不是 etcd 的。</translation>
    </message>
    <message>
        <source>%1 is incomplete: the end of the file is missing.</source>
        <translation>%1 不完整：文件末尾缺失。</translation>
    </message>
    <message>
        <source>%1 changed while it was read. Open it again when it is complete.</source>
        <translation>%1 在读取期间发生了变化。请等文件写完再打开。</translation>
    </message>
    <message>
        <source>%1 is damaged and cannot be opened.</source>
        <translation>%1 已损坏，无法打开。</translation>
    </message>
    <message>
        <source>%1 is a write-ahead log of etcd, which Etcdscope cannot read. To see the keys, open the member&apos;s data directory.</source>
        <translation>%1 是 etcd 的预写日志，Etcdscope 无法读取。要查看键，请打开该成员的数据目录。</translation>
    </message>
    <message>
        <source>%1 is a certificate or a key. Choose it on the TLS page of a connection.</source>
        <translation>%1 是证书或私钥。请在连接的 TLS 页面中选择它。</translation>
    </message>
    <message>
        <source>%1 is not a data directory of etcd 3: it has no file member/snap/db.</source>
        <translation>%1 不是 etcd 3 的数据目录：其中没有 member/snap/db 文件。</translation>
    </message>
    <message>
        <source>Open a File</source>
        <translation>打开文件</translation>
    </message>
    <message>
        <source>%1 is a recording of a watch. Open any cluster, or the playground, to replay it. That writes nothing.</source>
        <translation>%1 是监听的录制文件。打开任意集群或演练场即可回放，不会写入任何内容。</translation>
    </message>
    <message>
        <source>%1 is compressed, and no snapshot or file of keys was found in it. Unpack it, and open what is in it.</source>
        <translation>%1 是压缩文件，其中未找到快照或包含键的文件。请先解压，再打开其中的内容。</translation>
    </message>
    <message>
        <source>%1 is an export as a script, which cannot be imported. Run it in a shell.</source>
        <translation>%1 是脚本形式的导出文件，无法导入。请在 shell 中运行它。</translation>
    </message>
    <message>
        <source>%1 is a file of keys. Open the cluster to import it into. You will see a preview first.</source>
        <translation>%1 是包含键的文件。请打开要导入的目标集群，导入前会先显示预览。</translation>
    </message>
    <message>
        <source>%1 is not a data directory of etcd. To import its files as keys, open a cluster. You will see a preview first.</source>
        <translation>%1 不是 etcd 的数据目录。要把其中的文件导入为键，请打开一个集群，导入前会先显示预览。</translation>
    </message>
    <message>
        <source>Open a Folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <comment>files</comment>
        <translation>
            <numerusform>%1，以及另外 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Unpacked, %1 does not fit into the %2 that are free in %3.</source>
        <comment>a file, a size, a folder</comment>
        <translation>%1 解压后放不进 %3 中剩余的 %2。</translation>
    </message>
    <message>
        <source>Unpacked, %1 takes %2, but only %3 are free in %4.</source>
        <comment>a file, two sizes, a folder</comment>
        <translation>%1 解压后需要 %2，但 %4 中只剩 %3。</translation>
    </message>
    <message>
        <source>Etcdscope leaves %1 free. Make room, or set TMPDIR to a folder on a larger disk.</source>
        <translation>Etcdscope 会保留 %1 空间。请腾出空间，或将 TMPDIR 设为更大磁盘上的文件夹。</translation>
    </message>
    <message>
        <source>%1 contains no snapshot of etcd 3.</source>
        <translation>%1 中没有 etcd 3 的快照。</translation>
    </message>
    <message>
        <source>%1 contains no snapshot of etcd 3, only %2.</source>
        <comment>an archive, files</comment>
        <translation>%1 中没有 etcd 3 的快照，只有 %2。</translation>
    </message>
    <message>
        <source>%1 contains several databases: %2. Unpack the one that you want, and open it.</source>
        <translation>%1 中有多个数据库：%2。请解压需要的那个，再打开它。</translation>
    </message>
    <message>
        <source>%1 is encrypted. Unpack it with its password, and open the snapshot.</source>
        <translation>%1 已加密。请用其密码解压，再打开快照。</translation>
    </message>
    <message>
        <source>%1 is compressed in a way that Etcdscope cannot read. Unpack it first.</source>
        <translation>Etcdscope 无法读取 %1 的压缩方式。请先解压。</translation>
    </message>
    <message>
        <source>%1 cannot be unpacked into %2.</source>
        <comment>a file; a folder and why</comment>
        <translation>无法将 %1 解压到 %2。</translation>
    </message>
    <message>
        <source>%1 is compressed with %2, which Etcdscope does not read. Unpack it, and open what is in it.</source>
        <comment>a file, xz or gzip + gzip</comment>
        <translation>%1 使用 %2 压缩，Etcdscope 无法读取。请先解压，再打开其中的内容。</translation>
    </message>
    <message>
        <source>%1 has the keys with which Kubernetes encrypts objects. Open the cluster or the snapshot first, and then this file again.</source>
        <translation>%1 包含 Kubernetes 加密对象所用的密钥。请先打开集群或快照，然后再次打开此文件。</translation>
    </message>
    <message>
        <source>%1 is not a snapshot, a recording, a log of etcd, or a file of keys or connections.</source>
        <translation>%1 不是快照、录制文件、etcd 日志，也不是包含键或连接的文件。</translation>
    </message>
    <message>
        <source>Paste a &amp;Log of etcd</source>
        <translation>粘贴 etcd 日志(&amp;L)</translation>
    </message>
    <message>
        <source>Only logs of etcd can be opened together. Open other files one at a time.</source>
        <translation>只有 etcd 日志可以一起打开。其他文件请逐个打开。</translation>
    </message>
    <message>
        <source>Logs</source>
        <comment>the tab of logs without a cluster</comment>
        <translation>日志</translation>
    </message>
</context>
<context>
    <name>etcdscope::FilterField</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
</context>
<context>
    <name>etcdscope::FindBar</name>
    <message>
        <source>Match case</source>
        <translation>区分大小写</translation>
    </message>
    <message>
        <source>Find in value</source>
        <translation>在值中查找</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>上一个</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation>上一个匹配项（Shift+F3）</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一个</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation>下一个匹配项（F3）</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭（Esc）</translation>
    </message>
</context>
<context>
    <name>etcdscope::FindingList</name>
    <message>
        <source>Show fewer</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>还有 %1 项</translation>
    </message>
</context>
<context>
    <name>etcdscope::FolderPage</name>
    <message>
        <source>More actions for the table</source>
        <translation>更多表格操作</translation>
    </message>
    <message>
        <source>Slot %1</source>
        <translation>槽位 %1</translation>
    </message>
    <message>
        <source>Other Slot…</source>
        <translation>其他槽位…</translation>
    </message>
    <message>
        <source>Typed Table</source>
        <translation>类型化表</translation>
    </message>
    <message>
        <source>Slot</source>
        <translation>槽位</translation>
    </message>
    <message>
        <source>%1 rows match</source>
        <translation>%1 行匹配</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 key</source>
        <translation>%1 个键</translation>
    </message>
    <message>
        <source>%1 keys</source>
        <translation>%1 个键</translation>
    </message>
    <message>
        <source>%1 of them in subfolders</source>
        <translation>其中 %1 个在子文件夹中</translation>
    </message>
    <message>
        <source>%1 of them in the table</source>
        <translation>其中 %1 个在表格中</translation>
    </message>
    <message>
        <source>values %1</source>
        <translation>值共 %1</translation>
    </message>
    <message>
        <source>%1 with a lease</source>
        <translation>%1 个带租约</translation>
    </message>
    <message>
        <source>newest value %1</source>
        <translation>最近写入于 %1</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>reading…</source>
        <translation>正在读取…</translation>
    </message>
</context>
<context>
    <name>etcdscope::FolderPlanView</name>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>处理方式</translation>
    </message>
    <message>
        <source>&amp;Delete the files that have no key</source>
        <translation>删除没有对应键的文件(&amp;D)</translation>
    </message>
    <message>
        <source>Files in the folder</source>
        <translation>文件夹中的文件</translation>
    </message>
    <message>
        <source>%1 has files already.</source>
        <translation>%1 中已有文件。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) will be created.</source>
        <translation>
            <numerusform>将创建 %Ln 个文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) with other content will be overwritten.</source>
        <translation>
            <numerusform>将覆盖 %Ln 个内容不同的文件。</numerusform>
        </translation>
    </message>
    <message>
        <source>No file needs to be written.</source>
        <translation>无需写入任何文件。</translation>
    </message>
    <message numerus="yes">
        <source>There is no key for %Ln file(s).</source>
        <translation>
            <numerusform>有 %Ln 个文件没有对应的键。</numerusform>
        </translation>
    </message>
    <message>
        <source>Changes to files cannot be undone here.</source>
        <translation>对文件的更改无法在此撤销。</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>以及另外 %1 个</translation>
    </message>
    <message>
        <source>will be overwritten</source>
        <translation>将覆盖</translation>
    </message>
    <message>
        <source>no key, will be deleted</source>
        <translation>无对应键，将被删除</translation>
    </message>
    <message>
        <source>no key, stays</source>
        <translation>无对应键，保留</translation>
    </message>
    <message numerus="yes">
        <source>Wrote %Ln file(s).</source>
        <translation>
            <numerusform>已写入 %Ln 个文件。</numerusform>
        </translation>
    </message>
    <message>
        <source>No file needed to be written.</source>
        <translation>无需写入任何文件。</translation>
    </message>
    <message numerus="yes">
        <source>Deleted %Ln file(s).</source>
        <translation>
            <numerusform>已删除 %Ln 个文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kept %Ln file(s) without a key.</source>
        <translation>
            <numerusform>保留了 %Ln 个没有对应键的文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) that disappeared during the export.</source>
        <translation>
            <numerusform>未导出在导出期间消失的 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left %Ln link(s) or special file(s) alone.</source>
        <translation>
            <numerusform>未改动 %Ln 个链接或特殊文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The files do not have the TTL of %Ln key(s).</source>
        <translation>
            <numerusform>文件中不含 %Ln 个键的 TTL。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln empty directories.</source>
        <translation>
            <numerusform>未导出 %Ln 个空目录。</numerusform>
        </translation>
    </message>
    <message>
        <source>No file was changed.</source>
        <translation>未更改任何文件。</translation>
    </message>
    <message>
        <source>Files written: %1 of %2.</source>
        <translation>已写入文件：%1 / %2。</translation>
    </message>
    <message>
        <source>Each file is whole, and the others are as before. Export again to complete the folder.</source>
        <translation>每个文件都是完整的，其余文件保持原样。再次导出即可补全文件夹。</translation>
    </message>
</context>
<context>
    <name>etcdscope::FormKeys</name>
    <message>
        <source>Discard what you typed?</source>
        <translation>丢弃已输入的内容？</translation>
    </message>
    <message>
        <source>Keep Editing</source>
        <translation>继续编辑</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>丢弃</translation>
    </message>
</context>
<context>
    <name>etcdscope::FormatDialog</name>
    <message>
        <source>Schema file</source>
        <translation>Schema 文件</translation>
    </message>
    <message>
        <source>Format for a Key Pattern</source>
        <translation>为键模式指定格式</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Format</source>
        <translation>格式(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Schema file</source>
        <translation>&amp;Schema 文件</translation>
    </message>
    <message>
        <source>&amp;Message or table</source>
        <translation>消息或表(&amp;M)</translation>
    </message>
    <message>
        <source>Remove Rule</source>
        <translation>移除规则</translation>
    </message>
    <message>
        <source>Detect</source>
        <translation>自动检测</translation>
    </message>
    <message>
        <source>.proto file or descriptor set</source>
        <translation>.proto 文件或描述符集</translation>
    </message>
    <message>
        <source>.fbs or .bfbs file</source>
        <translation>.fbs 或 .bfbs 文件</translation>
    </message>
    <message>
        <source>Only for Protobuf and FlatBuffers</source>
        <translation>仅用于 Protobuf 和 FlatBuffers</translation>
    </message>
    <message>
        <source>Reading the schema…</source>
        <translation>正在读取 Schema…</translation>
    </message>
    <message>
        <source>This pattern does not match %1.</source>
        <translation>此模式不匹配 %1。</translation>
    </message>
    <message>
        <source>Save Rule</source>
        <translation>保存规则</translation>
    </message>
    <message>
        <source>* matches any characters. If several rules match, the most specific one wins. Rules are saved for this connection and change no value.</source>
        <translation>* 匹配任意字符。多条规则匹配时，以最具体的为准。规则随此连接保存，不会修改任何值。</translation>
    </message>
</context>
<context>
    <name>etcdscope::FoundKeys</name>
    <message>
        <source>Enter: open · ↑ ↓: select · Esc: back to the tree</source>
        <translation>Enter：打开 · ↑ ↓：选择 · Esc：返回树</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>键名</translation>
    </message>
    <message>
        <source>Matching keys</source>
        <translation>匹配的键</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Keys with matching values</source>
        <translation>值匹配的键</translation>
    </message>
</context>
<context>
    <name>etcdscope::GeneralGroup</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>颜色</translation>
    </message>
    <message>
        <source>Open &amp;read-only</source>
        <translation>以只读方式打开(&amp;R)</translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation>以只读方式打开</translation>
    </message>
    <message>
        <source>Open at start&amp;up</source>
        <translation>启动时打开(&amp;U)</translation>
    </message>
    <message>
        <source>Open at startup</source>
        <translation>启动时打开</translation>
    </message>
    <message>
        <source>None. Use “/” for subfolders.</source>
        <translation>无。用“/”分隔子文件夹。</translation>
    </message>
    <message>
        <source>&amp;Colour</source>
        <translation>颜色(&amp;C)</translation>
    </message>
    <message>
        <source>Unsaved edits come back after a restart, and the tree opens at once. The files contain names and some values from the cluster. Only you can read them. Favourites and chosen formats are always kept.</source>
        <translation>重启后未保存的编辑仍在，键树也能立即打开。这些文件包含集群中的键名和部分值，只有你可以读取。收藏和选定的格式始终会保留。</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>名称(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;Folder:</source>
        <translation>文件夹(&amp;F)：</translation>
    </message>
    <message>
        <source>&amp;Environment:</source>
        <translation>环境(&amp;E)：</translation>
    </message>
    <message>
        <source>&amp;Default</source>
        <translation>默认(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Red</source>
        <translation>红色(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Orange</source>
        <translation>橙色(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Yellow</source>
        <translation>黄色(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;Green</source>
        <translation>绿色(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Teal</source>
        <translation>青色(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Blue</source>
        <translation>蓝色(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Violet</source>
        <translation>紫色(&amp;V)</translation>
    </message>
    <message>
        <source>Gr&amp;ey</source>
        <translation>灰色(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Custom…</source>
        <translation>自定义(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Keep unsaved edits, undo history and key names on disk</source>
        <translation>在磁盘上保留未保存的编辑、撤销历史和键名(&amp;K)</translation>
    </message>
    <message>
        <source>Keep unsaved edits, undo history and key names on disk</source>
        <translation>在磁盘上保留未保存的编辑、撤销历史和键名</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Also keep the &amp;values of Kubernetes Secrets</source>
        <translation>同时保留 Kubernetes Secret 的值(&amp;V)</translation>
    </message>
    <message>
        <source>Also keep the values of Kubernetes Secrets</source>
        <translation>同时保留 Kubernetes Secret 的值</translation>
    </message>
    <message>
        <source>The files are not encrypted. Without this, edits of a Secret and their undo last until its tab is closed.</source>
        <translation>这些文件未加密。不选此项时，对 Secret 的编辑及其撤销仅保留到标签页关闭。</translation>
    </message>
</context>
<context>
    <name>etcdscope::GrantSheet</name>
    <message>
        <source>Keep it &amp;alive while this tab is open</source>
        <translation>本标签页打开期间为其保活(&amp;A)</translation>
    </message>
    <message>
        <source>New lease in %1</source>
        <translation>在 %1 中新建租约</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>&amp;ID, hexadecimal</source>
        <translation>&amp;ID（十六进制）</translation>
    </message>
    <message>
        <source>An ID is a hexadecimal number from 1 to 7fffffffffffffff.</source>
        <translation>ID 是 1 到 7fffffffffffffff 之间的十六进制数。</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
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
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::HealthChecks</name>
    <message>
        <source>it is not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>已退出登录</translation>
    </message>
</context>
<context>
    <name>etcdscope::HexInspector</name>
    <message>
        <source>Little-endian</source>
        <translation>小端序</translation>
    </message>
    <message>
        <source>At byte %1</source>
        <translation>位于字节 %1</translation>
    </message>
    <message>
        <source>%1 bit: %2 or %3</source>
        <translation>%1 位：%2 或 %3</translation>
    </message>
    <message>
        <source>%1 bit: %2</source>
        <translation>%1 位：%2</translation>
    </message>
    <message>
        <source>%1 bit float: %2</source>
        <translation>%1 位浮点数：%2</translation>
    </message>
    <message>
        <source>UUID: %1</source>
        <translation>UUID：%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::HexView</name>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>剪切(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy as Hex</source>
        <translation>复制为十六进制(&amp;C)</translation>
    </message>
    <message>
        <source>Copy as Te&amp;xt</source>
        <translation>复制为文本(&amp;X)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>粘贴(&amp;P)</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>全选(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Insert Mode</source>
        <translation>插入模式(&amp;I)</translation>
    </message>
    <message>
        <source>Value as hex</source>
        <translation>值的十六进制形式</translation>
    </message>
    <message>
        <source>Ctrl+Left and Ctrl+Right switch between hex and text. Insert turns insert mode on and off. Tab moves to the next field.</source>
        <translation>按 Ctrl+Left 和 Ctrl+Right 在十六进制与文本间切换。按 Insert 开关插入模式。按 Tab 移到下一个输入框。</translation>
    </message>
</context>
<context>
    <name>etcdscope::HiddenKeys</name>
    <message>
        <source>Load</source>
        <translation>加载</translation>
    </message>
    <message>
        <source>Hidden keys start with “_”. Enter the exact path of their directory to list them.</source>
        <translation>隐藏键以“_”开头。输入其目录的准确路径即可列出。</translation>
    </message>
    <message>
        <source>Path of a hidden directory</source>
        <translation>隐藏目录的路径</translation>
    </message>
    <message>
        <source>Hidden keys</source>
        <translation>隐藏键</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>“%1” could not be loaded. %2</source>
        <translation>无法加载“%1”。%2</translation>
    </message>
    <message>
        <source>%1  (%2)</source>
        <comment>key, time left</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>No keys below “%1”.</source>
        <translation>“%1”下没有键。</translation>
    </message>
    <message>
        <source>First %1 of %2 at %3. Load again to see changes.</source>
        <translation>共 %2，显示前 %1 个（%3）。重新加载可查看变化。</translation>
    </message>
    <message>
        <source>%1 at %2. Load again to see changes.</source>
        <translation>%1（%2）。重新加载可查看变化。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImageView</name>
    <message>
        <source>%1 images cannot be shown, because Qt&apos;s plugin for them is missing.</source>
        <translation>缺少相应的 Qt 插件，无法显示 %1 图片。</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 像素</translation>
    </message>
    <message>
        <source>This image is too large to show: %1. The limit is %2 megapixels.</source>
        <translation>图片过大，无法显示：%1。上限为 %2 百万像素。</translation>
    </message>
    <message>
        <source>This %1 image is damaged or incomplete.</source>
        <translation>此 %1 图片已损坏或不完整。</translation>
    </message>
    <message>
        <source>%1 · frame 1 of %2</source>
        <translation>%1 · 第 1 帧，共 %2 帧</translation>
    </message>
    <message>
        <source>Value as image</source>
        <translation>以图片显示的值</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportDialog</name>
    <message>
        <source>%1 has no value.</source>
        <translation>%1 没有值。</translation>
    </message>
    <message>
        <source>The value of %1 is not valid.</source>
        <translation>%1 的值无效。</translation>
    </message>
    <message>
        <source>The value of %1 depends on your shell. Enter the result instead.</source>
        <translation>%1 的值取决于你的 shell。请直接输入展开后的结果。</translation>
    </message>
    <message>
        <source>An address is not valid.</source>
        <translation>有地址无效。</translation>
    </message>
    <message>
        <source>%1 is not a valid address.</source>
        <translation>%1 不是有效的地址。</translation>
    </message>
    <message>
        <source>Use either http or https for all addresses of a cluster.</source>
        <translation>同一集群的所有地址须统一使用 http 或 https。</translation>
    </message>
    <message>
        <source>Verification cannot be turned off. Test the connection and accept the server&apos;s certificate instead.</source>
        <translation>不能关闭证书验证。请改为测试连接并接受服务器的证书。</translation>
    </message>
    <message>
        <source>Enter the full path of the file %1.</source>
        <translation>请输入文件 %1 的完整路径。</translation>
    </message>
    <message>
        <source>A closing quote is missing.</source>
        <translation>缺少右引号。</translation>
    </message>
    <message>
        <source>No connection settings found.</source>
        <translation>未找到连接设置。</translation>
    </message>
    <message>
        <source>the user %1</source>
        <translation>用户 %1</translation>
    </message>
    <message>
        <source>a password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>a client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>a certificate authority</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>Found: %1</source>
        <translation>已找到：%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message>
        <source>%1 could not be read and was skipped.</source>
        <translation>无法读取 %1，已跳过。</translation>
    </message>
    <message>
        <source>%1: the field %2 could not be read.</source>
        <translation>%1：无法读取字段 %2。</translation>
    </message>
    <message>
        <source>%1: certificates and keys were not imported. Choose their files in the connection.</source>
        <translation>%1：未导入证书和私钥。请在连接中选择这些文件。</translation>
    </message>
    <message>
        <source>%1 was skipped because its kind of tunnel cannot be imported.</source>
        <translation>已跳过 %1：无法导入这种隧道。</translation>
    </message>
    <message>
        <source>%1: the key file of a jump host was not imported. Add the key to your SSH agent, or name it in ~/.ssh/config.</source>
        <translation>%1：未导入跳板机的私钥文件。请将私钥添加到 SSH agent，或在 ~/.ssh/config 中指定。</translation>
    </message>
    <message>
        <source>%1: test the connection to accept the server&apos;s certificate again.</source>
        <translation>%1：请测试连接，以重新接受服务器的证书。</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <comment>remarks</comment>
        <translation>
            <numerusform>及另外 %n 条</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses, flags or variables</source>
        <translation>地址、参数或变量</translation>
    </message>
    <message>
        <source>&amp;Fill In</source>
        <translation>填入(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>继续(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Passphrase of the file</source>
        <translation>文件的口令</translation>
    </message>
    <message>
        <source>Fill In</source>
        <translation>填入</translation>
    </message>
    <message>
        <source>Import Connections</source>
        <translation>导入连接</translation>
    </message>
    <message>
        <source>From &amp;Environment Variables</source>
        <translation>从环境变量导入(&amp;E)</translation>
    </message>
    <message>
        <source>From E&amp;xported File…</source>
        <translation>从导出的文件导入(&amp;X)…</translation>
    </message>
    <message>
        <source>Exports of Etcdscope, dbx, etcd-workbench, TableCraft and TablePro can be read. Their passwords and keys are left out. For etcdkeeper, paste its command line and its cookie etcd-endpoint=… above.</source>
        <translation>可读取 Etcdscope、dbx、etcd-workbench、TableCraft 和 TablePro 导出的文件，其中的密码和私钥不会导入。对于 etcdkeeper，请在上方粘贴它的命令行和 Cookie etcd-endpoint=…。</translation>
    </message>
    <message>
        <source>P&amp;assphrase of the file:</source>
        <translation>文件的口令(&amp;A)：</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message numerus="yes">
        <source>%n connection(s) imported.</source>
        <translation>
            <numerusform>已导入 %n 个连接。</numerusform>
        </translation>
    </message>
    <message>
        <source>Connections to other kinds of databases were skipped: %1.</source>
        <translation>已跳过其他数据库的连接：%1。</translation>
    </message>
    <message>
        <source>This looks like exported connections. Continue imports them.</source>
        <translation>这看起来是导出的连接。点击“继续”即可导入。</translation>
    </message>
    <message>
        <source>No ETCDCTL_ variables are set.</source>
        <translation>未设置任何 ETCDCTL_ 变量。</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Connections (*.json)</source>
        <translation>连接 (*.json)</translation>
    </message>
    <message>
        <source>This file is encrypted. Enter the passphrase that you chose in dbx.</source>
        <translation>此文件已加密。请输入在 dbx 中设置的口令。</translation>
    </message>
    <message>
        <source>The passphrase is wrong, or the file is damaged.</source>
        <translation>口令错误，或文件已损坏。</translation>
    </message>
    <message>
        <source>This kind of encryption is not known. Export the connections without it.</source>
        <translation>无法识别这种加密方式。请在不加密的情况下导出连接。</translation>
    </message>
    <message>
        <source>The JSON is not valid in line %1: %2. Comments and trailing commas are not allowed.</source>
        <translation>JSON 在第 %1 行无效：%2。其中不能有注释，右括号前也不能有逗号。</translation>
    </message>
    <message>
        <source>&amp;Paste addresses, an etcdctl command, variables or a server&apos;s settings:</source>
        <translation>粘贴地址、etcdctl 命令、环境变量或服务器配置(&amp;P)：</translation>
    </message>
    <message>
        <source>Character &amp;set of the file:</source>
        <translation>文件的字符集(&amp;S)：</translation>
    </message>
    <message>
        <source>a token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Not used: %1</source>
        <translation>未使用：%1</translation>
    </message>
    <message numerus="yes">
        <source>Not used: %1 and %n more (point here to see all)</source>
        <comment>words</comment>
        <translation>
            <numerusform>未使用：%1 及另外 %n 项（悬停可查看全部）</numerusform>
        </translation>
    </message>
    <message>
        <source>The value of %1 depends on your shell: the text does not set %2. Enter the result instead.</source>
        <translation>%1 的值取决于你的 shell：文本中没有设置 %2。请直接输入展开后的结果。</translation>
    </message>
    <message>
        <source>The value of %1 ends at a blank or a sign of the shell. Put it in quotes if more belongs to it.</source>
        <translation>%1 的值在空格或 shell 的特殊字符处结束。如果后面的内容也属于该值，请加上引号。</translation>
    </message>
    <message>
        <source>The text does not set %1, which may stand for flags. Enter them instead.</source>
        <translation>文本中没有设置 %1，它可能代表一些参数。请直接输入这些参数。</translation>
    </message>
    <message>
        <source>The server listens on %1, which is no endpoint. Enter the address of its host.</source>
        <translation>服务器监听的 %1 不是端点。请输入其主机的地址。</translation>
    </message>
    <message>
        <source>The text is too long for connection settings.</source>
        <translation>文本太长，无法作为连接设置读取。</translation>
    </message>
    <message>
        <source>The commands have different endpoints. The last ones were taken.</source>
        <translation>这些命令的端点不同，已采用最后一组。</translation>
    </message>
    <message>
        <source>These are a server&apos;s settings. Its paths and local addresses may not be this computer&apos;s.</source>
        <translation>这是服务器的配置，其中的路径和本地地址可能不属于这台计算机。</translation>
    </message>
    <message>
        <source>The server asks for a client certificate. Its own certificate was not taken.</source>
        <translation>服务器要求客户端证书。未采用服务器自己的证书。</translation>
    </message>
    <message>
        <source>The text is for a container or another host. Its paths and local addresses may not be this computer&apos;s.</source>
        <translation>该文本用于容器或其他主机，其中的路径和本地地址可能不属于这台计算机。</translation>
    </message>
    <message>
        <source>Lines not used: %1</source>
        <translation>未使用的行：%1</translation>
    </message>
    <message>
        <source>These can be read: addresses, etcdctl and curl commands, ETCDCTL_ variables, and the settings of etcd, kube-apiserver and k3s.</source>
        <translation>可以读取：地址、etcdctl 和 curl 命令、ETCDCTL_ 变量，以及 etcd、kube-apiserver 和 k3s 的配置。</translation>
    </message>
    <message>
        <source>No endpoint found. etcdctl&apos;s default is 127.0.0.1:2379.</source>
        <translation>未找到端点。etcdctl 的默认值是 127.0.0.1:2379。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ImportOptions</name>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Character set</source>
        <translation>字符集</translation>
    </message>
    <message>
        <source>Nested values</source>
        <translation>嵌套的值</translation>
    </message>
    <message>
        <source>A key for each leaf</source>
        <translation>每个叶子一个键</translation>
    </message>
    <message>
        <source>One key for each top-level name</source>
        <translation>每个顶层名称一个键</translation>
    </message>
    <message>
        <source>Join names with</source>
        <translation>名称连接符</translation>
    </message>
    <message>
        <source>Remove apostrophes before formulas</source>
        <translation>去掉公式前的撇号</translation>
    </message>
    <message>
        <source>The values are really empty</source>
        <translation>这些值确实为空</translation>
    </message>
    <message>
        <source>Keys that exist then count as changed, and overwriting empties them.</source>
        <translation>这样，已存在的键会算作有改动，覆盖会清空它们的值。</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>分隔符</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>标题行</translation>
    </message>
    <message>
        <source>no header</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The row with the names of the columns. Keys begin below it.</source>
        <translation>包含列名的行。键从其下一行开始。</translation>
    </message>
    <message>
        <source>Key column</source>
        <translation>键列</translation>
    </message>
    <message>
        <source>Value column</source>
        <translation>值列</translation>
    </message>
    <message>
        <source>not recognised</source>
        <translation>未识别</translation>
    </message>
    <message>
        <source>Backslashes are escapes</source>
        <translation>反斜杠是转义符</translation>
    </message>
    <message>
        <source>Keep # and backslashes</source>
        <translation>保留 # 和反斜杠</translation>
    </message>
</context>
<context>
    <name>etcdscope::ItemPage</name>
    <message>
        <source>More actions for the selection</source>
        <translation>对选中项的更多操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::JobBar</name>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
</context>
<context>
    <name>etcdscope::JournalPanel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>重做…</translation>
    </message>
    <message>
        <source>What I changed</source>
        <translation>我的修改</translation>
    </message>
    <message>
        <source>Find a key</source>
        <translation>查找键</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>今天</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>昨天</translation>
    </message>
    <message>
        <source>What you write appears here, and can be undone.</source>
        <translation>你的写入会显示在这里，并且可以撤销。</translation>
    </message>
    <message>
        <source>This list and the stage are kept until you close this tab.</source>
        <translation>此列表和暂存的变更仅保留到本标签页关闭。</translation>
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
        <translation>旧值未知</translation>
    </message>
    <message>
        <source>No answer came. The transaction may have run.</source>
        <translation>未收到响应。事务可能已执行。</translation>
    </message>
    <message>
        <source>Undo This Key…</source>
        <translation>撤销此键…</translation>
    </message>
    <message>
        <source>None of the keys that you changed matches.</source>
        <translation>你修改过的键中没有匹配项。</translation>
    </message>
    <message>
        <source>Changes of Secrets are kept until you close this tab.</source>
        <translation>对 Secret 的变更仅保留到本标签页关闭。</translation>
    </message>
    <message>
        <source>The values of Secrets were not kept on disk.</source>
        <translation>Secret 的值未保留在磁盘上。</translation>
    </message>
    <message>
        <source>They were too large to keep, were not read, or belong to a Secret.</source>
        <translation>旧值太大未能保留、未曾读取，或属于 Secret。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyActions</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>&amp;New Key…</source>
        <translation>新建键(&amp;N)…</translation>
    </message>
    <message>
        <source>New Key &amp;Here…</source>
        <translation>在此新建键(&amp;H)…</translation>
    </message>
    <message>
        <source>New D&amp;irectory…</source>
        <translation>新建目录(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>保存(&amp;S)…</translation>
    </message>
    <message>
        <source>Sta&amp;ge</source>
        <translation>暂存(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Rename…</source>
        <translation>重命名(&amp;R)…</translation>
    </message>
    <message>
        <source>D&amp;uplicate…</source>
        <translation>克隆(&amp;U)…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>删除(&amp;D)…</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Ti&amp;me Travel</source>
        <translation>时间回溯(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Watch This</source>
        <translation>监听此项(&amp;W)</translation>
    </message>
    <message>
        <source>Compare With…</source>
        <translation>比较…</translation>
    </message>
    <message>
        <source>Show as Ta&amp;ble</source>
        <translation>显示为表格(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation>复制键(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>etcdctl &amp;get Command</source>
        <translation>etcdctl &amp;get 命令</translation>
    </message>
    <message>
        <source>etcdctl &amp;put Command</source>
        <translation>etcdctl &amp;put 命令</translation>
    </message>
    <message>
        <source>etcdctl &amp;del Command</source>
        <translation>etcdctl &amp;del 命令</translation>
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
        <translation>&amp;curl put 命令</translation>
    </message>
    <message>
        <source>G&amp;o put Statement</source>
        <translation>G&amp;o put 语句</translation>
    </message>
    <message>
        <source>Py&amp;thon put Statement</source>
        <translation>Py&amp;thon put 语句</translation>
    </message>
    <message>
        <source>&amp;Hex</source>
        <translation>十六进制(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Base64</source>
        <translation>&amp;Base64</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>修订版本(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Index</source>
        <translation>索引(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation>从文件加载值(&amp;L)…</translation>
    </message>
    <message>
        <source>Save Value to &amp;File…</source>
        <translation>将值保存到文件(&amp;F)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>Copy To…</source>
        <translation>复制到…</translation>
    </message>
    <message>
        <source>Compare Folder With…</source>
        <translation>比较文件夹…</translation>
    </message>
    <message>
        <source>&amp;Expand All Below</source>
        <translation>展开所有下级(&amp;E)</translation>
    </message>
    <message>
        <source>C&amp;ollapse All Below</source>
        <translation>折叠所有下级(&amp;O)</translation>
    </message>
    <message>
        <source>Reload Ke&amp;ys</source>
        <translation>重新加载键(&amp;Y)</translation>
    </message>
    <message>
        <source>S&amp;top Loading</source>
        <translation>停止加载(&amp;T)</translation>
    </message>
    <message>
        <source>Load Folders When O&amp;pened</source>
        <translation>打开文件夹时加载(&amp;P)</translation>
    </message>
    <message>
        <source>Show Hidden &amp;Keys</source>
        <translation>显示隐藏键(&amp;K)</translation>
    </message>
    <message>
        <source>The v3 API has no real directories. Create a key below the new path instead.</source>
        <translation>v3 API 没有真正的目录。请直接在新路径下创建键。</translation>
    </message>
    <message>
        <source>The v3 API has no hidden keys.</source>
        <translation>v3 API 没有隐藏键。</translation>
    </message>
    <message>
        <source>&amp;Search Keys</source>
        <translation>搜索键(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Go to Key…</source>
        <translation>转到键(&amp;G)…</translation>
    </message>
    <message>
        <source>Favourites and Recent &amp;Keys…</source>
        <translation>收藏和最近的键(&amp;K)…</translation>
    </message>
    <message>
        <source>Fav&amp;ourite</source>
        <translation>收藏(&amp;O)</translation>
    </message>
    <message>
        <source>Find in &amp;Value</source>
        <translation>在值中查找(&amp;V)</translation>
    </message>
    <message>
        <source>Find &amp;Next in Value</source>
        <translation>在值中查找下一个(&amp;N)</translation>
    </message>
    <message>
        <source>Find Pr&amp;evious in Value</source>
        <translation>在值中查找上一个(&amp;E)</translation>
    </message>
    <message>
        <source>T&amp;yped Tables</source>
        <translation>类型化表(&amp;Y)</translation>
    </message>
    <message>
        <source>The v2 API has no binary keys.</source>
        <translation>v2 API 不支持二进制键。</translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation>在列表中显示值(&amp;L)</translation>
    </message>
    <message>
        <source>No keys are loading.</source>
        <translation>没有正在加载的键。</translation>
    </message>
    <message>
        <source>No key is selected.</source>
        <translation>未选择键。</translation>
    </message>
    <message>
        <source>This is a folder, not a key.</source>
        <translation>这是文件夹，不是键。</translation>
    </message>
    <message>
        <source>This key was deleted.</source>
        <translation>此键已被删除。</translation>
    </message>
    <message>
        <source>A snapshot has no server to send a command to.</source>
        <translation>快照没有可接收命令的服务器。</translation>
    </message>
    <message>
        <source>These commands only work with the v3 API.</source>
        <translation>这些命令仅适用于 v3 API。</translation>
    </message>
    <message>
        <source>The key has a NUL byte. Commands cannot contain it.</source>
        <translation>此键含有 NUL 字节，命令中不能包含它。</translation>
    </message>
    <message>
        <source>Select a folder first.</source>
        <translation>请先选择文件夹。</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation>v2 API 不保留旧值。</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>快照中的内容不会变化。</translation>
    </message>
    <message>
        <source>The v2 API cannot do this in one step. Create a new key and delete this one.</source>
        <translation>v2 API 无法一步完成此操作。请新建一个键，再删除此键。</translation>
    </message>
    <message>
        <source>Discard &amp;Edit</source>
        <translation>丢弃编辑(&amp;E)</translation>
    </message>
    <message>
        <source>Set &amp;TTL…</source>
        <translation>设置 TTL(&amp;T)…</translation>
    </message>
    <message>
        <source>Search &amp;in Values</source>
        <translation>在值中搜索(&amp;I)</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema 与键模式…</translation>
    </message>
    <message>
        <source>Fit the Key Column</source>
        <translation>自动调整键列宽度</translation>
    </message>
    <message>
        <source>This is only staged. Apply or discard it in Changes.</source>
        <translation>它只是已暂存。请在“变更”中应用或丢弃。</translation>
    </message>
    <message>
        <source>&amp;Manifest</source>
        <translation>清单(&amp;M)</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyBrowser</name>
    <message>
        <source>Ask for a role that can read these keys, then reload (F5).</source>
        <translation>请申请能读取这些键的角色，然后重新加载（F5）。</translation>
    </message>
    <message>
        <source>The search is not complete.</source>
        <translation>搜索尚未完成。</translation>
    </message>
    <message>
        <source>Select at most %1 rows, or all of them.</source>
        <translation>请最多选择 %1 行，或全选。</translation>
    </message>
    <message>
        <source>This is not a regular expression.</source>
        <translation>这不是正则表达式。</translation>
    </message>
    <message>
        <source>Nothing was copied: some keys are not loaded. Export the results instead.</source>
        <translation>未复制任何内容：部分键尚未加载。请改为导出结果。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyColumns</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Key · %1</source>
        <comment>the environment</comment>
        <translation>键 · %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Fit the Key Column</source>
        <translation>自动调整键列宽度</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyCopier</name>
    <message numerus="yes">
        <source>%n key(s) copied</source>
        <translation>
            <numerusform>已复制 %n 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: commands cannot contain NUL bytes</source>
        <translation>未复制：命令不能包含 NUL 字节</translation>
    </message>
    <message>
        <source>Command copied</source>
        <translation>已复制命令</translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) copied</source>
        <translation>
            <numerusform>已复制 %n 条命令</numerusform>
        </translation>
    </message>
    <message>
        <source>Command copied, with the lease of the key</source>
        <translation>已复制命令，含该键的租约</translation>
    </message>
    <message>
        <source>Value copied, %1</source>
        <translation>已复制值，%1</translation>
    </message>
    <message>
        <source>Value copied as hexadecimal, %1: it is not text</source>
        <translation>值不是文本，已复制为十六进制，%1</translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied</source>
        <translation>
            <numerusform>已复制 %n 个值</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as JSON</source>
        <translation>
            <numerusform>已将 %n 个键复制为 JSON</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was copied: the text has more than 32 MiB</source>
        <translation>未复制：文本超过 32 MiB</translation>
    </message>
    <message numerus="yes">
        <source>%n key(s) copied as YAML</source>
        <translation>
            <numerusform>已将 %n 个键复制为 YAML</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as hexadecimal</source>
        <translation>
            <numerusform>已将 %n 个值复制为十六进制</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value(s) copied as Base64</source>
        <translation>
            <numerusform>已将 %n 个值复制为 Base64</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 numbers copied</source>
        <translation>已复制 %1 个数字</translation>
    </message>
    <message>
        <source>Nothing was copied: the key no longer exists</source>
        <translation>未复制：此键已不存在</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>未复制。%1</translation>
    </message>
    <message>
        <source>Key copied: %1</source>
        <translation>已复制键：%1</translation>
    </message>
    <message>
        <source>Key copied, with \xNN for special bytes: %1</source>
        <translation>已复制键，特殊字节写作 \xNN：%1</translation>
    </message>
    <message>
        <source>Revision copied: %1</source>
        <translation>已复制修订版本：%1</translation>
    </message>
    <message>
        <source>Index copied: %1</source>
        <translation>已复制索引：%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFinder</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Kept query</source>
        <translation>已保存的查询</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFooter</name>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>This user may not write this key</source>
        <translation>此用户无权写入此键</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Not saved: this user may not write this key</source>
        <translation>未保存：此用户无权写入此键</translation>
    </message>
    <message>
        <source>Not saved: new key</source>
        <translation>未保存：新键</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Not saved: 1 byte changed</source>
        <translation>未保存：更改了 1 字节</translation>
    </message>
    <message>
        <source>Not saved: %1 bytes changed</source>
        <translation>未保存：更改了 %1 字节</translation>
    </message>
    <message>
        <source>Not saved, and kept only in this tab</source>
        <translation>未保存，仅保留在此标签页中</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyFormat</name>
    <message>
        <source>This key looks like a row of the typed table in slot %1. An edit here changes no index.</source>
        <translation>此键像是槽位 %1 中类型化表的一行。在此编辑不会更新索引。</translation>
    </message>
    <message>
        <source>Show as Table</source>
        <translation>显示为表格</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema 与键模式…</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHeader</name>
    <message>
        <source>More actions for the key</source>
        <translation>更多键操作</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>created r %1</source>
        <translation>创建于 r %1</translation>
    </message>
    <message>
        <source>modified r %1</source>
        <translation>修改于 r %1</translation>
    </message>
    <message>
        <source>Version %1: number of writes since it was created</source>
        <translation>版本 %1：创建以来的写入次数</translation>
    </message>
    <message>
        <source>created at index %1</source>
        <translation>创建于索引 %1</translation>
    </message>
    <message>
        <source>modified at index %1</source>
        <translation>修改于索引 %1</translation>
    </message>
    <message>
        <source>Created at %1</source>
        <translation>创建于%1</translation>
    </message>
    <message>
        <source>Modified at %1</source>
        <translation>修改于%1</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>Lease %1 (hexadecimal): the key is deleted when the lease expires</source>
        <translation>租约 %1（十六进制）：租约过期时此键将被删除</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>无租约</translation>
    </message>
    <message>
        <source>TTL %1 s when loaded</source>
        <translation>加载时 TTL 为 %1 s</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>值 %1</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>Value: %1</source>
        <translation>值：%1</translation>
    </message>
    <message>
        <source>Copy Key</source>
        <translation>复制键</translation>
    </message>
    <message>
        <source>Copies the name of the key. Its value is under Copy As.</source>
        <translation>复制键名。键的值在“复制为”中。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyHistoryPage</name>
    <message>
        <source>Copy Value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>恢复…</translation>
    </message>
    <message>
        <source>Compared with</source>
        <translation>比较对象</translation>
    </message>
    <message>
        <source>Back to Value</source>
        <translation>返回查看值</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>正在读取历史…</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>无法读取历史。%1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>versions: %1 in the cluster</source>
        <translation>集群中有 %1 个版本</translation>
    </message>
    <message>
        <source>versions: %1 in the snapshot</source>
        <translation>快照中有 %1 个版本</translation>
    </message>
    <message>
        <source>%1 kept on this computer</source>
        <translation>本机保留 %1 个</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 个已不存在</translation>
    </message>
    <message>
        <source>compacted before r %1</source>
        <translation>r %1 之前已压缩</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values. These are the ones that this program has kept.</source>
        <translation>v2 API 不保留旧值。这些是本程序保留下来的。</translation>
    </message>
    <message>
        <source>Never changed since r %1.</source>
        <translation>自 r %1 起从未修改。</translation>
    </message>
    <message>
        <source>If the key was created and deleted earlier, those versions may be missing.</source>
        <translation>如果此键更早时曾被创建又删除，那些版本可能缺失。</translation>
    </message>
    <message>
        <source>This version could not be read</source>
        <translation>无法读取此版本</translation>
    </message>
    <message>
        <source>by you, %1</source>
        <translation>由你写入，%1</translation>
    </message>
    <message>
        <source>seen %1</source>
        <translation>见于 %1</translation>
    </message>
    <message>
        <source>No version of this key was found</source>
        <translation>未找到此键的任何版本</translation>
    </message>
    <message>
        <source>Compacted</source>
        <translation>已压缩</translation>
    </message>
    <message>
        <source>The cluster only knows how many versions there were.</source>
        <translation>集群只知道曾有多少个版本。</translation>
    </message>
    <message>
        <source>The snapshot only has the number of these versions.</source>
        <translation>快照中只有这些版本的数量。</translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation>此用户无权写入此键。</translation>
    </message>
    <message>
        <source>The key has this value now.</source>
        <translation>此键当前就是这个值。</translation>
    </message>
    <message>
        <source>Restoring writes a new version.</source>
        <translation>恢复会写入一个新版本。</translation>
    </message>
    <message>
        <source>Restoring creates the key again.</source>
        <translation>恢复会重新创建此键。</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>Only the value is restored: the lease of that time is not known.</source>
        <translation>只恢复值：当时的租约未知。</translation>
    </message>
    <message>
        <source>Restoring removes the lease: the key had none then.</source>
        <translation>恢复会解除租约：该键当时没有租约。</translation>
    </message>
    <message>
        <source>Value of %1 copied</source>
        <translation>已复制%1的值</translation>
    </message>
    <message>
        <source>Keys at This Revision</source>
        <translation>此修订版本的键</translation>
    </message>
    <message>
        <source>Compare with now</source>
        <translation>与当前比较</translation>
    </message>
    <message>
        <source>Compare with previous</source>
        <translation>与上一版本比较</translation>
    </message>
    <message>
        <source>Compare with %1</source>
        <translation>与%1比较</translation>
    </message>
    <message>
        <source>Only the newest versions were read. For older ones, use “Keys at This Revision”.</source>
        <translation>只读取了最新的版本。更早的版本请使用“此修订版本的键”。</translation>
    </message>
    <message>
        <source>Save or discard your edit first.</source>
        <translation>请先保存或丢弃你的编辑。</translation>
    </message>
    <message>
        <source>Restoring attaches the key to the lease it had then, %1.</source>
        <translation>恢复会将键附加到它当时的租约 %1。</translation>
    </message>
    <message>
        <source>This value is not text. Copy it from the Hex view.</source>
        <translation>此值不是文本。请从十六进制视图复制。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyLabel</name>
    <message>
        <source>Key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>&amp;Copy Key</source>
        <translation>复制键(&amp;C)</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyMessages</name>
    <message>
        <source>Deleted at %1: %2</source>
        <translation>已在%1 删除：%2</translation>
    </message>
    <message>
        <source>Saved at %1: %2</source>
        <translation>已在%1 保存：%2</translation>
    </message>
    <message>
        <source>Not deleted because somebody else changed it: %1</source>
        <translation>已被他人修改，未删除：%1</translation>
    </message>
    <message>
        <source>Not saved because somebody else changed it: %1</source>
        <translation>已被他人修改，未保存：%1</translation>
    </message>
    <message>
        <source>It is not known whether this key was deleted: %1</source>
        <translation>不知道此键是否已删除：%1</translation>
    </message>
    <message>
        <source>It is not known whether this key was saved: %1</source>
        <translation>不知道此键是否已保存：%1</translation>
    </message>
    <message>
        <source>Not deleted. Open the key to see why: %1</source>
        <translation>未删除。打开此键可查看原因：%1</translation>
    </message>
    <message>
        <source>Not saved. Open the key to see why: %1</source>
        <translation>未保存。打开此键可查看原因：%1</translation>
    </message>
    <message>
        <source>Somebody else changed this key at %1. Your edit, based on %2, is kept.</source>
        <translation>他人在%1 修改了此键。你基于%2 的编辑仍保留。</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>This key expired. Your edit is kept, and you can create the key again.</source>
        <translation>此键已过期。你的编辑仍保留，可以重新创建此键。</translation>
    </message>
    <message>
        <source>Somebody else deleted this key. Your edit is kept, and you can create the key again.</source>
        <translation>他人删除了此键。你的编辑仍保留，可以重新创建此键。</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation>允许写入…</translation>
    </message>
    <message>
        <source>Save Again…</source>
        <translation>再次保存…</translation>
    </message>
    <message>
        <source>The key does not exist or could not be read.</source>
        <translation>此键不存在或无法读取。</translation>
    </message>
    <message>
        <source>The key has not changed so far.</source>
        <translation>此键目前没有变化。</translation>
    </message>
    <message>
        <source>The key is now at %1.</source>
        <translation>此键现在处于%1。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so your edit may or may not be saved. %1 Saving again is safe: it only works if the key is still at %2.</source>
        <translation>集群未响应，你的编辑可能已保存，也可能没有。%1再次保存是安全的：只有此键仍处于%2 时才会成功。</translation>
    </message>
    <message>
        <source>Nothing was deleted because somebody else saved %1. It is shown now.</source>
        <translation>他人保存了%1，因此未删除。现在显示的就是它。</translation>
    </message>
    <message>
        <source>Somebody else already deleted this key.</source>
        <translation>此键已被他人删除。</translation>
    </message>
    <message>
        <source>Discard My Edit</source>
        <translation>丢弃我的编辑</translation>
    </message>
    <message>
        <source>Your edit was discarded.</source>
        <translation>你的编辑已丢弃。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPage</name>
    <message>
        <source>Loading the value…</source>
        <translation>正在加载值…</translation>
    </message>
    <message>
        <source>This key expired</source>
        <translation>此键已过期</translation>
    </message>
    <message>
        <source>Expired at %1.</source>
        <translation>过期于%1。</translation>
    </message>
    <message>
        <source>Create Again…</source>
        <translation>重新创建…</translation>
    </message>
    <message>
        <source>This key was deleted</source>
        <translation>此键已被删除</translation>
    </message>
    <message>
        <source>Deleted at %1.</source>
        <translation>删除于%1。</translation>
    </message>
    <message>
        <source>This key does not exist</source>
        <translation>此键不存在</translation>
    </message>
    <message>
        <source>Not found in %1 at %2.</source>
        <translation>在 %1 中未找到（%2）。</translation>
    </message>
    <message>
        <source>Create Key…</source>
        <translation>创建键…</translation>
    </message>
    <message>
        <source>This user may not read this key</source>
        <translation>此用户无权读取此键</translation>
    </message>
    <message>
        <source>You can still write a new value if the user is allowed to.</source>
        <translation>如果该用户有写权限，仍可写入新值。</translation>
    </message>
    <message>
        <source>Write a Value…</source>
        <translation>写入值…</translation>
    </message>
    <message>
        <source>The value could not be loaded</source>
        <translation>无法加载值</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>expired</source>
        <comment>of a key that is gone</comment>
        <translation>已过期</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>not loaded</source>
        <translation>未加载</translation>
    </message>
    <message>
        <source>Somebody else saved %1. It is shown now</source>
        <translation>他人保存了%1，现在显示的就是它</translation>
    </message>
    <message>
        <source>The key is being saved.</source>
        <translation>正在保存此键。</translation>
    </message>
    <message>
        <source>This value is staged. Apply it in Changes.</source>
        <translation>此值已暂存。请在“变更”中应用。</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>没有任何修改。</translation>
    </message>
    <message>
        <source>Confirm or go back to the editor first.</source>
        <translation>请先确认或返回编辑器。</translation>
    </message>
    <message>
        <source>No value is open.</source>
        <translation>没有打开的值。</translation>
    </message>
    <message>
        <source>new key</source>
        <translation>新键</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPanel</name>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation>未选择键</translation>
    </message>
    <message>
        <source>Select a key, or press Ctrl+L to enter one.</source>
        <translation>请选择一个键，或按 Ctrl+L 输入。</translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation>新建键…</translation>
    </message>
    <message>
        <source>%1 rows selected</source>
        <translation>已选择 %1 行</translation>
    </message>
    <message>
        <source>You can copy, rename or delete them together.</source>
        <translation>可以一起复制、重命名或删除。</translation>
    </message>
    <message>
        <source>Not staged, because another change is staged already: %1.</source>
        <translation>因已有其他暂存的变更而未暂存：%1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) staged. Keys created from now on are not included.</source>
        <translation>
            <numerusform>已暂存 %Ln 项变更。此后创建的键不包含在内。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a bulk operation, how far it is</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyPlaces</name>
    <message>
        <source>No favourites. Ctrl+D adds one.</source>
        <translation>没有收藏。按 Ctrl+D 添加。</translation>
    </message>
    <message>
        <source>No recent keys.</source>
        <translation>没有最近的键。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceHead</name>
    <message>
        <source>%1, %2, open</source>
        <translation>%1，%2，已打开</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1. Click to open.</source>
        <translation>%1。点击打开。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeySpaceView</name>
    <message>
        <source>Too many keys to expand everything</source>
        <translation>键太多，无法全部展开</translation>
    </message>
    <message>
        <source>Created at %1: %2</source>
        <translation>已在%1 创建：%2</translation>
    </message>
    <message>
        <source>This key is in no folder</source>
        <translation>此键不在任何文件夹中</translation>
    </message>
    <message>
        <source>Too many rows are selected</source>
        <translation>所选的行过多</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeDelegate</name>
    <message>
        <source>lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>staged</source>
        <translation>已暂存</translation>
    </message>
    <message>
        <source>%1 · staged changes</source>
        <translation>%1 · 有暂存的变更</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>folder with 1 key</source>
        <translation>含 1 个键的文件夹</translation>
    </message>
    <message>
        <source>folder with %1 keys</source>
        <translation>含 %1 个键的文件夹</translation>
    </message>
    <message>
        <source>contains an unsaved edit</source>
        <translation>其中有未保存的编辑</translation>
    </message>
    <message>
        <source>has an unsaved edit</source>
        <translation>有未保存的编辑</translation>
    </message>
    <message>
        <source>contains a staged change</source>
        <translation>其中有暂存的变更</translation>
    </message>
    <message>
        <source>is staged to be deleted or renamed</source>
        <translation>已暂存删除或重命名</translation>
    </message>
    <message>
        <source>has a staged change</source>
        <translation>有暂存的变更</translation>
    </message>
    <message>
        <source>was deleted a moment ago</source>
        <translation>刚被删除</translation>
    </message>
    <message>
        <source>changed a moment ago</source>
        <translation>刚被修改</translation>
    </message>
    <message>
        <source>expires in %1, at %2</source>
        <translation>%1 后过期，即 %2</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>on lease %1</source>
        <translation>绑定租约 %1</translation>
    </message>
    <message>
        <source>lease not known</source>
        <translation>租约未知</translation>
    </message>
    <message>
        <source>new, staged</source>
        <translation>新建，已暂存</translation>
    </message>
    <message>
        <source>new folder, staged and not written yet</source>
        <translation>新文件夹，已暂存，尚未写入</translation>
    </message>
    <message>
        <source>new key, staged and not written yet</source>
        <translation>新键，已暂存，尚未写入</translation>
    </message>
    <message>
        <source>changed %1</source>
        <translation>修改于 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeyTreeView</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysGroup</name>
    <message>
        <source>Prefixes</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>分隔符</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>加载</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>Folders when opened</source>
        <translation>打开文件夹时加载</translation>
    </message>
    <message>
        <source>For slow networks and very large clusters, load folders when opened.</source>
        <translation>网络较慢或集群很大时，建议在打开文件夹时才加载。</translation>
    </message>
    <message>
        <source>&amp;Prefixes:</source>
        <translation>前缀(&amp;P)：</translation>
    </message>
    <message>
        <source>&amp;Separator:</source>
        <translation>分隔符(&amp;S)：</translation>
    </message>
    <message>
        <source>&amp;Load:</source>
        <translation>加载(&amp;L)：</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>The separator must be one byte, such as / or :</source>
        <translation>分隔符必须是一个字节，如 / 或 :</translation>
    </message>
    <message>
        <source>One per line. Only keys below them are shown. Leave empty for all keys. Write other bytes as \xNN.</source>
        <translation>每行一个。只显示这些前缀下的键，留空则显示所有键。其他字节写作 \xNN。</translation>
    </message>
    <message>
        <source>Separates folders in keys.</source>
        <translation>用于分隔键中的文件夹。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KeysWorkspace</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Restore a Namespace…</source>
        <translation>恢复命名空间…</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found here.</source>
        <translation>此处未找到 Kubernetes 对象。</translation>
    </message>
</context>
<context>
    <name>etcdscope::KubernetesQuestion</name>
    <message>
        <source>Kubernetes Objects</source>
        <translation>Kubernetes 对象</translation>
    </message>
    <message>
        <source>Write Anyway</source>
        <translation>仍然写入</translation>
    </message>
    <message>
        <source>Bypass the Kubernetes API server in %1?</source>
        <translation>要在 %1 中绕过 Kubernetes API 服务器吗？</translation>
    </message>
    <message>
        <source>Click, or press Space. Enter does not confirm.</source>
        <translation>请点击或按空格键。回车键不会确认。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Delete Anyway</source>
        <translation>仍然删除</translation>
    </message>
</context>
<context>
    <name>etcdscope::LayoutButtons</name>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message>
        <source>Order, groups and columns</source>
        <translation>排序、分组和列</translation>
    </message>
    <message>
        <source>Group by %1</source>
        <translation>按 %1 分组</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message>
        <source>No Groups</source>
        <translation>不分组</translation>
    </message>
    <message>
        <source>Sort by</source>
        <translation>排序方式</translation>
    </message>
    <message>
        <source>Descending</source>
        <translation>降序</translation>
    </message>
    <message>
        <source>Another field</source>
        <translation>其他字段</translation>
    </message>
    <message>
        <source>Enter a path such as metadata.name.</source>
        <translation>请输入路径，例如 metadata.name。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseChart</name>
    <message>
        <source>Time left</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>lowest seen: %1</source>
        <translation>观察到的最低值：%1</translation>
    </message>
    <message>
        <source>Scale: 0 to %1, since %2</source>
        <translation>刻度：0 至 %1，自 %2 起</translation>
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
        <translation>未读取</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Keys of the lease</source>
        <translation>租约绑定的键</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeaseNote</name>
    <message>
        <source>Its lease was granted for %1. A snapshot does not have the time left.</source>
        <translation>其租约创建时的时长为 %1。快照中没有剩余时间。</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>查看租约</translation>
    </message>
    <message>
        <source>Its lease %1 is not in the snapshot.</source>
        <translation>其租约 %1 不在快照中。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePage</name>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>remaining %1</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>kept alive by: %1</source>
        <translation>保活方：%1</translation>
    </message>
    <message>
        <source>The last values are gone: the cluster has compacted its history since.</source>
        <translation>最后的值已丢失：集群此后压缩了历史。</translation>
    </message>
    <message>
        <source>The keys could not be read. %1</source>
        <translation>无法读取键。%1</translation>
    </message>
    <message>
        <source>None of the keys that this tab has loaded ended with this lease.</source>
        <translation>本标签页已加载的键中，没有随此租约结束的。</translation>
    </message>
    <message>
        <source>Deleted with the lease. These are the last values.</source>
        <translation>已随租约删除。以下是最后的值。</translation>
    </message>
    <message>
        <source>No key is attached to this lease.</source>
        <translation>此租约未绑定任何键。</translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation>在“锁”中显示</translation>
    </message>
    <message>
        <source>Attach Key…</source>
        <translation>绑定键…</translation>
    </message>
    <message>
        <source>This lease seems to belong to a lock or an election.</source>
        <translation>此租约似乎属于某个锁或选举。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasePanel</name>
    <message>
        <source>Set TTL…</source>
        <translation>设置 TTL…</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>查看租约</translation>
    </message>
    <message>
        <source>Keys to change</source>
        <translation>要修改的键</translation>
    </message>
    <message>
        <source>Refreshing stopped: the key has left its lease</source>
        <translation>刷新已停止：此键已脱离原租约</translation>
    </message>
    <message>
        <source>Does not expire</source>
        <translation>永不过期</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>%1 后过期</translation>
    </message>
    <message>
        <source>Lease: %1</source>
        <translation>租约：%1</translation>
    </message>
    <message numerus="yes">
        <source>Its lease holds %Ln other key(s).</source>
        <translation>
            <numerusform>其租约还绑定了另外 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>Its lease also holds keys that this user may not read.</source>
        <translation>其租约还绑定了此用户无权读取的键。</translation>
    </message>
    <message>
        <source>It has a lease of its own.</source>
        <translation>它独占一个租约。</translation>
    </message>
    <message>
        <source>This window keeps it alive.</source>
        <translation>本窗口正在为其保活。</translation>
    </message>
    <message>
        <source>Another client renews it, until you change the TTL.</source>
        <translation>其他客户端在为其续约，直到你修改 TTL。</translation>
    </message>
    <message>
        <source>Nothing was written. This window keeps its lease alive, but a new TTL is a new lease, which would expire. Stop keeping it alive first.</source>
        <translation>未写入任何内容。本窗口正在为其租约保活，而新的 TTL 意味着新租约，它会过期。请先停止保活。</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>未写入任何内容。%1</translation>
    </message>
    <message>
        <source>One of the keys belongs to a lock, has just changed, or cannot be read.</source>
        <translation>其中有键属于锁、刚被修改或无法读取。</translation>
    </message>
    <message>
        <source>Not staged for %1: see Changes</source>
        <translation>未能暂存：%1。请查看“变更”</translation>
    </message>
    <message>
        <source>Staged for %1</source>
        <translation>已暂存：%1</translation>
    </message>
    <message>
        <source>TTL removed from %1</source>
        <translation>已移除 TTL：%1</translation>
    </message>
    <message>
        <source>TTL set for %1</source>
        <translation>已设置 TTL：%1</translation>
    </message>
    <message>
        <source>Refreshed to %1</source>
        <translation>已刷新为 %1</translation>
    </message>
    <message>
        <source>The refresh was not confirmed. %1</source>
        <translation>刷新未得到确认。%1</translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation>刷新已停止</translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation>持续刷新中，TTL %1</translation>
    </message>
    <message>
        <source>No answer, trying again</source>
        <translation>无响应，正在重试</translation>
    </message>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation>刷新已停止。%1</translation>
    </message>
    <message>
        <source>Only this key</source>
        <translation>仅此键</translation>
    </message>
    <message>
        <source>All keys of the lease</source>
        <translation>租约的所有键</translation>
    </message>
    <message>
        <source>Nothing was written. This key is a lock, and must keep its holder&apos;s lease to expire with it.</source>
        <translation>未写入任何内容。此键是一个锁，必须保留持有者的租约才能随之过期。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LeasesWorkspace</name>
    <message>
        <source>Keys on it</source>
        <translation>绑定的键</translation>
    </message>
    <message>
        <source>Granted for</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Remaining</source>
        <translation>剩余</translation>
    </message>
    <message>
        <source>Kept alive by</source>
        <translation>保活方</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Find a lease by its key or ID</source>
        <translation>输入键名或 ID 查找租约</translation>
    </message>
    <message>
        <source>No lease selected</source>
        <translation>未选择租约</translation>
    </message>
    <message>
        <source>Select a lease to see its keys and its time.</source>
        <translation>选择租约以查看其键和时间。</translation>
    </message>
    <message>
        <source>The lease %1 is no longer kept alive.</source>
        <translation>已不再为租约 %1 保活。</translation>
    </message>
    <message>
        <source>&amp;New Lease…</source>
        <translation>新建租约(&amp;N)…</translation>
    </message>
    <message>
        <source>Renew &amp;Once</source>
        <translation>续约一次(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Keep Alive</source>
        <translation>保活(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Stop Keeping Alive</source>
        <translation>停止保活(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Attach Key…</source>
        <translation>绑定键(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Detach Key</source>
        <translation>解绑键(&amp;D)</translation>
    </message>
    <message>
        <source>S&amp;how Key</source>
        <translation>查看键(&amp;H)</translation>
    </message>
    <message>
        <source>Copy &amp;ID</source>
        <translation>复制 &amp;ID</translation>
    </message>
    <message>
        <source>Copied the ID of the lease</source>
        <translation>已复制租约 ID</translation>
    </message>
    <message>
        <source>&amp;Revoke…</source>
        <translation>吊销(&amp;R)…</translation>
    </message>
    <message>
        <source>Create A&amp;gain…</source>
        <translation>重新创建(&amp;G)…</translation>
    </message>
    <message>
        <source>&amp;Clear Ended Leases</source>
        <translation>清除已结束的租约(&amp;C)</translation>
    </message>
    <message>
        <source>Re&amp;load Leases</source>
        <translation>重新加载租约(&amp;L)</translation>
    </message>
    <message>
        <source>Running out</source>
        <translation>即将过期</translation>
    </message>
    <message>
        <source>Ended while you watched</source>
        <translation>查看期间结束</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Alive</source>
        <translation>有效</translation>
    </message>
    <message>
        <source>In the snapshot</source>
        <translation>快照中</translation>
    </message>
    <message>
        <source>Only the leases of loaded keys are shown, because the cluster does not list the others. %1</source>
        <translation>只显示已加载的键的租约，因为集群不列出其他租约。%1</translation>
    </message>
    <message>
        <source>The leases and their times may be out of date. %1</source>
        <translation>租约及其时间可能已过时。%1</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>No lease matches</source>
        <translation>没有匹配的租约</translation>
    </message>
    <message>
        <source>The leases cannot be listed</source>
        <translation>无法列出租约</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>No leases</source>
        <translation>没有租约</translation>
    </message>
    <message>
        <source>Select a lease first.</source>
        <translation>请先选择租约。</translation>
    </message>
    <message>
        <source>The lease has ended.</source>
        <translation>租约已结束。</translation>
    </message>
    <message>
        <source>Select one of its keys first.</source>
        <translation>请先选择它的一个键。</translation>
    </message>
    <message>
        <source>Without its lease, this key would block its lock for ever.</source>
        <translation>没有租约，此键会永远占着它的锁。</translation>
    </message>
    <message>
        <source>This window keeps it alive already.</source>
        <translation>本窗口已在为其保活。</translation>
    </message>
    <message>
        <source>Keep Alive is not switched on for this lease.</source>
        <translation>未对此租约开启“保活”。</translation>
    </message>
    <message>
        <source>The lease has not ended.</source>
        <translation>租约尚未结束。</translation>
    </message>
    <message>
        <source>No value is known, or the keys belong to locks.</source>
        <translation>没有已知的值，或这些键属于锁。</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>The lease may or may not have been granted.</source>
        <translation>租约可能已创建，也可能没有。</translation>
    </message>
    <message>
        <source>No lease was granted.</source>
        <translation>未创建租约。</translation>
    </message>
    <message>
        <source>Granted the lease %1 for %2.</source>
        <translation>已创建租约 %1，时长 %2。</translation>
    </message>
    <message>
        <source>Renewed the lease %1.</source>
        <translation>已为租约 %1 续约。</translation>
    </message>
    <message>
        <source>The renewal was not confirmed.</source>
        <translation>续约未得到确认。</translation>
    </message>
    <message>
        <source>Attach a key to the lease %1 in %2</source>
        <translation>在 %2 中将键绑定到租约 %1</translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation>键(&amp;Y)</translation>
    </message>
    <message>
        <source>The key keeps its value, and leaves any other lease. It is deleted when this lease ends.</source>
        <translation>键的值不变；若已绑定其他租约，会先解绑。此租约结束时，该键将被删除。</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>绑定</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>未写入任何内容。</translation>
    </message>
    <message>
        <source>%1 is no longer on this lease.</source>
        <translation>%1 已不再绑定此租约。</translation>
    </message>
    <message>
        <source>The key %1 does not exist.</source>
        <translation>键 %1 不存在。</translation>
    </message>
    <message>
        <source>Detached %1. It no longer expires.</source>
        <translation>已解绑 %1，它将不再过期。</translation>
    </message>
    <message>
        <source>Attached %1.</source>
        <translation>已绑定 %1。</translation>
    </message>
    <message>
        <source>Created %1 again.</source>
        <translation>已重新创建 %1。</translation>
    </message>
    <message>
        <source>Only the v3 API has leases.</source>
        <translation>只有 v3 API 才有租约。</translation>
    </message>
    <message>
        <source>The cluster does not tell this user which keys have a lease. Only the leases of locks, and of keys that were written while you watched, are shown. %1</source>
        <translation>集群不向此用户透露哪些键带有租约。只显示锁的租约，以及打开之后写入的键的租约。%1</translation>
    </message>
    <message>
        <source>Missing from the snapshot</source>
        <translation>快照中缺失</translation>
    </message>
    <message>
        <source>A snapshot does not record how much time a lease had left.</source>
        <translation>快照不记录租约的剩余时间。</translation>
    </message>
    <message>
        <source>A lease deletes its keys when its time runs out.</source>
        <translation>租约到期时会删除其绑定的键。</translation>
    </message>
    <message>
        <source>time left known for %1 of %2</source>
        <translation>已知剩余时间：%1 / %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::LinkPrompt</name>
    <message>
        <source>Open a Link</source>
        <translation>打开链接</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>主机：%1</translation>
    </message>
    <message>
        <source>Encrypted: yes, with TLS</source>
        <translation>加密：是，使用 TLS</translation>
    </message>
    <message>
        <source>Encrypted: no, others on the network can read everything</source>
        <translation>加密：否，网络上的其他人可以读取所有内容</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>Keys starting with: %1</source>
        <translation>键前缀：%1</translation>
    </message>
    <message>
        <source>Production: yes, same cluster as the connection “%1”</source>
        <translation>生产环境：是，与连接“%1”是同一个集群</translation>
    </message>
    <message>
        <source>The session opens read-only.</source>
        <translation>会话将以只读方式打开。</translation>
    </message>
    <message>
        <source>Open this cluster from a link?</source>
        <translation>通过链接打开此集群？</translation>
    </message>
    <message>
        <source>Open Read-Only</source>
        <translation>以只读方式打开</translation>
    </message>
    <message>
        <source>The link must start with etcd:// or etcds://, for example etcd://10.0.0.4:2379/key.</source>
        <translation>链接必须以 etcd:// 或 etcds:// 开头，如 etcd://10.0.0.4:2379/key。</translation>
    </message>
    <message>
        <source>Links must not contain a user or password. Remove everything before “@”. Etcdscope asks for them if needed.</source>
        <translation>链接不能包含用户或密码。请删除“@”之前的内容，Etcdscope 会在需要时询问。</translation>
    </message>
    <message>
        <source>The link has no valid host. Example: etcd://10.0.0.4:2379/key. Separate several hosts with commas.</source>
        <translation>链接中没有有效的主机。示例：etcd://10.0.0.4:2379/key。多个主机用逗号分隔。</translation>
    </message>
    <message>
        <source>The link must not contain “#”. If it belongs to the key, write %23.</source>
        <translation>链接不能包含“#”。如果它是键的一部分，请写作 %23。</translation>
    </message>
    <message>
        <source>The link contains “%” without two hexadecimal digits. If it belongs to the key, write %25.</source>
        <translation>链接中的“%”后面没有两位十六进制数。如果它是键的一部分，请写作 %25。</translation>
    </message>
    <message>
        <source>Only “?prefix=” is supported in links. If “?” belongs to the key, write %3F.</source>
        <translation>链接只支持“?prefix=”。如果“?”是键的一部分，请写作 %3F。</translation>
    </message>
    <message>
        <source>The link has both a key and a prefix. Remove one of them.</source>
        <translation>链接同时包含键和前缀，请删除其中之一。</translation>
    </message>
    <message>
        <source>The link has more than the limit of 65,536 characters.</source>
        <translation>链接超过了 65,536 个字符的上限。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ListButtons</name>
    <message>
        <source>More actions for the list</source>
        <translation>更多列表操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::ListWorkspace</name>
    <message>
        <source>&amp;Find</source>
        <translation>查找(&amp;F)</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>更多列表操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::LoadLine</name>
    <message>
        <source>%1 in %2</source>
        <comment>how much is loaded, the prefixes it is limited to</comment>
        <translation>%1，范围：%2</translation>
    </message>
    <message>
        <source>%1 in %2; none yet in %3</source>
        <comment>how much is loaded, prefixes, prefixes without keys</comment>
        <translation>%1，范围：%2；%3 中还没有键</translation>
    </message>
    <message>
        <source>Keys loaded</source>
        <translation>已加载的键</translation>
    </message>
    <message>
        <source>%1 at %2, partly reloaded since, not live</source>
        <translation>%1，%2，此后部分重新加载过，非实时</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 at %2, not live</source>
        <translation>%1，%2，非实时</translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3, not live</source>
        <translation>已加载 %1 / %2 个键，%3，非实时</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, loading stopped</source>
        <translation>%1 / %2 个键，%3，加载已停止</translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation>未加载任何键</translation>
    </message>
    <message>
        <source>Go Live</source>
        <translation>切换为实时</translation>
    </message>
    <message>
        <source>Load the Rest</source>
        <translation>加载其余部分</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3, connection lost, retrying</source>
        <translation>%1 / %2 个键，%3，连接已断开，正在重试</translation>
    </message>
    <message>
        <source>Loading the keys failed, retrying</source>
        <translation>加载键失败，正在重试</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>%1 of %2 keys at %3</source>
        <translation>%1 / %2 个键，%3</translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation>正在加载键…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>%1 as of %2, catching up</source>
        <translation>%1，截至%2，正在同步</translation>
    </message>
    <message>
        <source>These names were kept when this connection was last closed. What has changed since is being read.</source>
        <translation>这些键名是上次关闭此连接时保留的。正在读取此后的变更。</translation>
    </message>
    <message>
        <source>%1 keys loaded at %2, folders load when opened</source>
        <translation>已加载 %1 个键，%2，文件夹在打开时加载</translation>
    </message>
    <message>
        <source>%1 of %2 keys loaded at %3</source>
        <translation>已加载 %1 / %2 个键，%3</translation>
    </message>
    <message>
        <source>%1 at %2, reloaded every few seconds</source>
        <translation>%1，%2，每隔几秒重新加载</translation>
    </message>
    <message>
        <source>%1 at %2, %3 old, reconnecting</source>
        <translation>%1，%2，%3 前的数据，正在重连</translation>
    </message>
    <message>
        <source>%1, reload interrupted, retrying</source>
        <translation>%1，重新加载中断，正在重试</translation>
    </message>
    <message>
        <source>%1 as of %2, comparing</source>
        <translation>%1，截至%2，正在比较</translation>
    </message>
    <message>
        <source>Reloading: %1 of %2 keys at %3</source>
        <translation>正在重新加载：%1 / %2 个键，%3</translation>
    </message>
    <message>
        <source>Nothing loaded</source>
        <translation>未加载任何内容</translation>
    </message>
    <message>
        <source>%1, not live: %2</source>
        <translation>%1，非实时：%2</translation>
    </message>
    <message>
        <source>%1, restarted</source>
        <translation>%1，已重新开始</translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than the keys can be loaded. Loading restarted %n time(s).</source>
        <translation>
            <numerusform>集群压缩历史的速度快于加载键的速度。加载已重新开始 %n 次。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster compacts its history faster than all keys can be loaded. Loading restarted %n time(s). Try “Load Folders When Opened” in the Key menu.</source>
        <translation>
            <numerusform>集群压缩历史的速度快于加载全部键的速度。加载已重新开始 %n 次。请尝试“键”菜单中的“打开文件夹时加载”。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, reloaded after a gap</source>
        <translation>%1，出现遗漏后已重新加载</translation>
    </message>
    <message>
        <source>Changes after %1 up to %2 were compacted before they arrived. The keys were reloaded.</source>
        <translation>%1 之后直到%2 的变更在送达前已被压缩。已重新加载键。</translation>
    </message>
    <message>
        <source>Loading “%1”: %2 keys so far</source>
        <translation>正在加载“%1”：目前 %2 个键</translation>
    </message>
    <message>
        <source>top level</source>
        <comment>of the tree of keys</comment>
        <translation>顶层</translation>
    </message>
    <message>
        <source>“%1” could not be loaded. Open it again to retry. %2</source>
        <translation>无法加载“%1”。再次打开即可重试。%2</translation>
    </message>
    <message>
        <source>Load Everything</source>
        <translation>全部加载</translation>
    </message>
    <message>
        <source>%1 so far at %2</source>
        <translation>目前已加载 %1（%2）</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockButton</name>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Writing allowed for %1</source>
        <translation>允许写入，剩余 %1</translation>
    </message>
    <message>
        <source>Writing allowed</source>
        <translation>允许写入</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what a click does, shortcut</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>This session is read-only. Click to allow writing.</source>
        <translation>本会话为只读。点击以允许写入。</translation>
    </message>
    <message>
        <source>You can change the cluster. Click to make the session read-only.</source>
        <translation>你可以修改集群。点击将会话设为只读。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockNote</name>
    <message>
        <source>This key belongs to a lock or an election. Other programs depend on it.</source>
        <translation>此键属于锁或选举，其他程序依赖它。</translation>
    </message>
    <message>
        <source>Show in Locks</source>
        <translation>在“锁”中显示</translation>
    </message>
    <message>
        <source>This looks like a leader key. Other programs may depend on it.</source>
        <translation>这看起来是 Leader 键，其他程序可能依赖它。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LockPage</name>
    <message>
        <source>No.</source>
        <translation>序号</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>Time left</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Earlier leaders and values</source>
        <translation>历任 Leader 及其值</translation>
    </message>
    <message>
        <source>Former holders</source>
        <translation>历任持有者</translation>
    </message>
    <message>
        <source>Show Lease</source>
        <translation>查看租约</translation>
    </message>
    <message>
        <source>Kubernetes manages this object, so it is only shown here.</source>
        <translation>此对象由 Kubernetes 管理，这里仅供查看。</translation>
    </message>
    <message>
        <source>Only programs that keep their candidates below /_elections take part. The old module /mod/v2/leader no longer exists: client libraries raise NotImplementedError for it.</source>
        <translation>只有把候选者放在 /_elections 下的程序才会参与。旧模块 /mod/v2/leader 已不存在，客户端库调用时会抛出 NotImplementedError。</translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects. To fence a write, compare the create revision of the holder&apos;s key.</source>
        <translation>锁只是建议性的：任何客户端仍可写入它所保护的键。要为写入加上防护（fencing），请比较持有者的键的创建修订版本。</translation>
    </message>
    <message>
        <source>Copy as Compare</source>
        <translation>复制为比较条件</translation>
    </message>
    <message>
        <source>A lock is advisory: any client can still write the keys that it protects.</source>
        <translation>锁只是建议性的：任何客户端仍可写入它所保护的键。</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Dashed: waiting. Solid: holding.</source>
        <translation>虚线：等待。实线：持有。</translation>
    </message>
    <message>
        <source>This key names a leader and expires unless it is renewed. Patroni keeps its leader this way, but etcd does not tell which program wrote the key.</source>
        <translation>此键记录 Leader 的名称，不续约就会过期。Patroni 以这种方式保存其 Leader，但 etcd 不会说明是哪个程序写入了此键。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LocksWorkspace</name>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Find a lock, an election or a holder</source>
        <translation>查找锁、选举或持有者</translation>
    </message>
    <message>
        <source>No lock selected</source>
        <translation>未选择锁</translation>
    </message>
    <message>
        <source>Select a lock to see who holds it and who waits.</source>
        <translation>选择锁以查看持有者和等待者。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Held by</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Held for</source>
        <translation>持有时长</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>&amp;Take a Lock…</source>
        <translation>获取锁(&amp;T)…</translation>
    </message>
    <message>
        <source>Campaign in an &amp;Election…</source>
        <translation>参加选举(&amp;E)…</translation>
    </message>
    <message>
        <source>Copied a comparison for etcdctl txn</source>
        <translation>已复制 etcdctl txn 的比较条件</translation>
    </message>
    <message>
        <source>&amp;Wait in Queue…</source>
        <translation>排队等待(&amp;W)…</translation>
    </message>
    <message>
        <source>Re&amp;new Once</source>
        <translation>续约一次(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Proclaim…</source>
        <translation>宣告(&amp;P)…</translation>
    </message>
    <message>
        <source>&amp;Release</source>
        <translation>释放(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Break Lock…</source>
        <translation>强制释放锁(&amp;B)…</translation>
    </message>
    <message>
        <source>Copy as Co&amp;mpare</source>
        <translation>复制为比较条件(&amp;M)</translation>
    </message>
    <message>
        <source>Show &amp;Key</source>
        <translation>查看键(&amp;K)</translation>
    </message>
    <message>
        <source>Show &amp;Lease</source>
        <translation>查看租约(&amp;L)</translation>
    </message>
    <message>
        <source>Look &amp;Under Another Prefix…</source>
        <translation>在其他前缀下查找(&amp;U)…</translation>
    </message>
    <message>
        <source>&amp;Clear Free Locks</source>
        <translation>清除空闲的锁(&amp;C)</translation>
    </message>
    <message>
        <source>Rel&amp;oad Locks</source>
        <translation>重新加载锁(&amp;O)</translation>
    </message>
    <message>
        <source>Others wait</source>
        <translation>有人等待</translation>
    </message>
    <message>
        <source>Held</source>
        <translation>已被持有</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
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
        <translation>无法读取全部 %1 锁。%2</translation>
    </message>
    <message>
        <source>The %1 locks may be out of date, because the keys are not live.</source>
        <translation>键不是实时的，%1 锁可能已过时。</translation>
    </message>
    <message>
        <source>The v3 locks cannot be seen, because the keys cannot be read. %1</source>
        <translation>无法读取键，因此看不到 v3 锁。%1</translation>
    </message>
    <message>
        <source>Not all v3 keys are loaded, so there may be more locks. You can name their prefix below.</source>
        <translation>v3 键未全部加载，可能还有其他锁。可以在下方指定它们的前缀。</translation>
    </message>
    <message>
        <source>This tab or its user sees only a part of the v3 keys. There may be locks among the others.</source>
        <translation>本标签页或其用户只能看到部分 v3 键，其余的键中可能还有锁。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>No lock matches</source>
        <translation>没有匹配的锁</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Select a lock first.</source>
        <translation>请先选择锁。</translation>
    </message>
    <message>
        <source>C&amp;ampaign…</source>
        <translation>竞选(&amp;A)…</translation>
    </message>
    <message>
        <source>T&amp;ake This Lock…</source>
        <translation>获取此锁(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Resign</source>
        <translation>卸任(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop Waiting</source>
        <translation>停止等待(&amp;S)</translation>
    </message>
    <message>
        <source>Remo&amp;ve Candidate…</source>
        <translation>移除候选者(&amp;V)…</translation>
    </message>
    <message>
        <source>Remo&amp;ve from Queue…</source>
        <translation>移出队列(&amp;V)…</translation>
    </message>
    <message>
        <source>Kubernetes manages this object.</source>
        <translation>此对象由 Kubernetes 管理。</translation>
    </message>
    <message>
        <source>Select an entry in the queue first.</source>
        <translation>请先在队列中选择一项。</translation>
    </message>
    <message>
        <source>It is already being released.</source>
        <translation>已在释放中。</translation>
    </message>
    <message>
        <source>This window neither holds nor waits for the selected lock.</source>
        <translation>本窗口既未持有也未等待所选的锁。</translation>
    </message>
    <message>
        <source>It has no TTL.</source>
        <translation>它没有 TTL。</translation>
    </message>
    <message>
        <source>Only the leader of a v3 election can proclaim a value.</source>
        <translation>只有 v3 选举的 Leader 才能宣告值。</translation>
    </message>
    <message>
        <source>Its key has no lease.</source>
        <translation>其键没有租约。</translation>
    </message>
    <message>
        <source>Proclaim a value as the leader of “%1” in %2</source>
        <translation>在 %2 中以“%1”的 Leader 身份宣告值</translation>
    </message>
    <message>
        <source>V&amp;alue</source>
        <translation>值(&amp;A)</translation>
    </message>
    <message>
        <source>All who observe the election get the new value. This window stays the leader.</source>
        <translation>所有观察此选举的客户端都会收到新值。本窗口仍是 Leader。</translation>
    </message>
    <message>
        <source>Proclaim</source>
        <translation>宣告</translation>
    </message>
    <message>
        <source>Proclaimed the value.</source>
        <translation>已宣告该值。</translation>
    </message>
    <message>
        <source>The value may or may not have been proclaimed. %1</source>
        <translation>该值可能已宣告，也可能没有。%1</translation>
    </message>
    <message>
        <source>Nothing was proclaimed. %1</source>
        <translation>未宣告任何内容。%1</translation>
    </message>
    <message>
        <source>This window no longer leads.</source>
        <translation>本窗口已不再是 Leader。</translation>
    </message>
    <message>
        <source>Deleted %1.</source>
        <translation>已删除 %1。</translation>
    </message>
    <message>
        <source>%1 was already deleted.</source>
        <translation>%1 早已被删除。</translation>
    </message>
    <message>
        <source>Nothing was deleted: %1 was written in the meantime, so it is still in use.</source>
        <translation>未删除任何内容：%1 在此期间被写入过，说明仍在使用。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so %1 may have been deleted. %2</source>
        <translation>集群未响应，%1 可能已被删除。%2</translation>
    </message>
    <message>
        <source>%1 could not be deleted. %2</source>
        <translation>无法删除 %1。%2</translation>
    </message>
    <message>
        <source>Nobody holds a lock in a snapshot. Keys shows the keys of former locks.</source>
        <translation>快照中没有人持有锁。可以在“键”中查看以前的锁留下的键。</translation>
    </message>
    <message>
        <source>This store has no locks.</source>
        <translation>此存储没有锁。</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>The cluster does not tell this user which keys have a lease. Only up to 2,000 keys whose names look like those of locks were read, so there may be more locks.</source>
        <translation>集群不向此用户透露哪些键带有租约。最多只读取了 2,000 个名称像锁的键，因此可能还有其他锁。</translation>
    </message>
    <message>
        <source>Released while you watched</source>
        <translation>查看期间已释放</translation>
    </message>
    <message>
        <source>v2: This list shows locks of python-etcd and elections below %1, and leader keys among the loaded keys.</source>
        <translation>v2：此列表显示 %1 下的 python-etcd 锁和选举，以及已加载键中的 Leader 键。</translation>
    </message>
    <message>
        <source>v3: This list shows locks and elections of etcdctl and python-etcd3, Kubernetes leases, and leader keys such as Patroni&apos;s.</source>
        <translation>v3：此列表显示 etcdctl 和 python-etcd3 的锁与选举、Kubernetes 租约，以及 Patroni 等程序的 Leader 键。</translation>
    </message>
    <message>
        <source>No locks found</source>
        <translation>未找到锁</translation>
    </message>
    <message>
        <source>No locks found so far</source>
        <translation>目前未找到锁</translation>
    </message>
    <message>
        <source>Remo&amp;ve Leader…</source>
        <translation>移除 Leader(&amp;V)…</translation>
    </message>
    <message>
        <source>Only the program that keeps this key can take part.</source>
        <translation>只有维护此键的程序才能参与。</translation>
    </message>
    <message>
        <source>This key does not belong to a client of the lock. Look at it with Show Key.</source>
        <translation>此键不属于该锁的客户端。请用“显示键”查看。</translation>
    </message>
    <message>
        <source>This needs a lock that is held with a lease.</source>
        <translation>这需要一个通过租约持有的锁。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogBar</name>
    <message>
        <source>Add &amp;Log File…</source>
        <translation>添加日志文件(&amp;L)…</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>&amp;Paste Log</source>
        <translation>粘贴日志(&amp;P)</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>正在读取日志</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stop reading the logs</source>
        <translation>停止读取日志</translation>
    </message>
    <message>
        <source>The clipboard has no text.</source>
        <translation>剪贴板中没有文本。</translation>
    </message>
    <message>
        <source>The text is too large to paste. Add it as a file. %1</source>
        <translation>文本太大，无法粘贴。请以文件形式添加。%1</translation>
    </message>
    <message>
        <source>Pasted log</source>
        <translation>粘贴的日志</translation>
    </message>
    <message>
        <source>Add Log Files</source>
        <translation>添加日志文件</translation>
    </message>
    <message numerus="yes">
        <source>%n log(s)</source>
        <translation>
            <numerusform>%n 份日志</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove %1 from the timeline</source>
        <translation>从时间线中移除 %1</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Specify…</source>
        <translation>指定…</translation>
    </message>
    <message>
        <source>%1 had been added before. It was read again, and counts once.</source>
        <translation>%1 之前已添加。已重新读取，只计算一次。</translation>
    </message>
    <message>
        <source>%1 was left out, because another log has all of its text.</source>
        <translation>已略过 %1，因为另一份日志包含其全部文本。</translation>
    </message>
    <message>
        <source>%1 names no member id that this cluster has. It may be of another cluster, or from before a restore or of a removed member.</source>
        <translation>%1 中的成员 ID 均不属于此集群。它可能来自另一个集群、恢复之前或已移除的成员。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogDialog</name>
    <message>
        <source>%1 (this computer)</source>
        <comment>a time zone</comment>
        <translation>%1（本机）</translation>
    </message>
    <message>
        <source>&amp;Member:</source>
        <translation>成员(&amp;M)：</translation>
    </message>
    <message>
        <source>&amp;Time zone:</source>
        <translation>时区(&amp;T)：</translation>
    </message>
    <message>
        <source>&amp;Year of the first line:</source>
        <translation>第一行的年份(&amp;Y)：</translation>
    </message>
    <message>
        <source>&amp;Remove from Timeline</source>
        <translation>从时间线中移除(&amp;R)</translation>
    </message>
    <message>
        <source>Lines: %1. Not understood: %2.</source>
        <translation>行数：%1。无法识别：%2。</translation>
    </message>
    <message>
        <source>Members: %1</source>
        <translation>成员：%1</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <comment>two times</comment>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>Only the first part of %1 was read. %2</source>
        <translation>只读取了 %1 的前一部分。%2</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <translation>无法读取 %1。%2</translation>
    </message>
    <message>
        <source>%1 has no line of an etcd log.</source>
        <translation>%1 中没有 etcd 日志行。</translation>
    </message>
    <message>
        <source>%1 does not say which member wrote it.</source>
        <translation>%1 未说明由哪个成员写入。</translation>
    </message>
    <message>
        <source>Some lines of %1 have no time, because their year or month is not known.</source>
        <translation>%1 中有些行的年份或月份未知，因此没有时间。</translation>
    </message>
    <message>
        <source>%1 names no time zone, so UTC is assumed.</source>
        <translation>%1 未注明时区，因此按 UTC 处理。</translation>
    </message>
    <message>
        <source>%1 and %2 overlap in time and seem to be of one member. What both tell of may count twice.</source>
        <translation>%1 和 %2 在时间上重叠，且似乎来自同一成员。两者都记录的内容可能被计算两次。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogFilterModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a call to an endpoint</comment>
        <translation>%1，发往 %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogLinesDialog</name>
    <message>
        <source>Log Lines</source>
        <translation>日志行</translation>
    </message>
    <message>
        <source>Reading the logs…</source>
        <translation>正在读取日志…</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>正在读取日志</translation>
    </message>
    <message>
        <source>Log lines can have values, passwords and tokens.</source>
        <translation>日志行可能包含值、密码和令牌。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>%1 could not be read to its end. %2</source>
        <translation>无法完整读取 %1。%2</translation>
    </message>
    <message>
        <source>No lines were found for this time. A file may have changed since it was added.</source>
        <translation>未找到这段时间的日志行。文件在添加后可能已更改。</translation>
    </message>
    <message>
        <source>These are the first %1 lines. The logs have more for this time.</source>
        <translation>这是前 %1 行。日志中这段时间还有更多行。</translation>
    </message>
    <message>
        <source>Lines: %1.</source>
        <translation>行数：%1。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogPanel</name>
    <message>
        <source>Show &amp;heartbeats</source>
        <translation>显示心跳(&amp;H)</translation>
    </message>
    <message>
        <source>Filter requests</source>
        <translation>筛选请求</translation>
    </message>
    <message>
        <source>Show heartbeats</source>
        <translation>显示心跳</translation>
    </message>
    <message>
        <source>Background requests that check the cluster every few seconds</source>
        <translation>每隔几秒检查一次集群的后台请求</translation>
    </message>
    <message>
        <source>Request details</source>
        <translation>请求详情</translation>
    </message>
    <message>
        <source>Select a request to see its details.</source>
        <translation>选择请求以查看详情。</translation>
    </message>
    <message>
        <source>&amp;Writes only</source>
        <translation>仅写入(&amp;W)</translation>
    </message>
    <message>
        <source>Writes only</source>
        <translation>仅写入</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Copy as Co&amp;mmand</source>
        <translation>复制为命令(&amp;M)</translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation>清空(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Filter Requests</source>
        <translation>筛选请求(&amp;F)</translation>
    </message>
    <message>
        <source>Removes finished requests from the log</source>
        <translation>从日志中移除已完成的请求</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>No request is selected.</source>
        <translation>未选择请求。</translation>
    </message>
    <message>
        <source>The log does not keep everything this command needs.</source>
        <translation>日志未保留此命令所需的全部内容。</translation>
    </message>
</context>
<context>
    <name>etcdscope::LogWorkspace</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
</context>
<context>
    <name>etcdscope::MainWindow</name>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Key</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Open Connection…</source>
        <translation>打开连接(&amp;O)…</translation>
    </message>
    <message>
        <source>Open &amp;Playground</source>
        <translation>打开演练场(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Close Tab</source>
        <translation>关闭标签页(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Restore Sessions at Start</source>
        <translation>启动时恢复会话(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Open Connection…</source>
        <translation>打开连接…</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>剪切(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>粘贴(&amp;P)</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>全选(&amp;A)</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>没有可撤销的操作。</translation>
    </message>
    <message>
        <source>There is nothing to redo.</source>
        <translation>没有可重做的操作。</translation>
    </message>
    <message>
        <source>No text is being edited.</source>
        <translation>没有正在编辑的文本。</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>&amp;Next Tab</source>
        <translation>下一个标签页(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous Tab</source>
        <translation>上一个标签页(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Automatic</source>
        <translation>自动(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>深色(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;System Colours</source>
        <translation>系统配色(&amp;S)</translation>
    </message>
    <message>
        <source>Command &amp;Palette</source>
        <translation>命令面板(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Shortcuts</source>
        <translation>快捷键(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;About Etcdscope</source>
        <translation>关于 Etcdscope(&amp;A)</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a session and its state</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Close %1</source>
        <comment>a tab</comment>
        <translation>关闭 %1</translation>
    </message>
    <message>
        <source>%1 - Etcdscope</source>
        <comment>a session</comment>
        <translation>%1 - Etcdscope</translation>
    </message>
    <message>
        <source>Open a &amp;File…</source>
        <translation>打开文件(&amp;F)…</translation>
    </message>
    <message>
        <source>Start</source>
        <comment>the tab of the start page</comment>
        <translation>开始</translation>
    </message>
    <message>
        <source>Signed out</source>
        <translation>已退出登录</translation>
    </message>
</context>
<context>
    <name>etcdscope::MaintenanceTools</name>
    <message>
        <source>Maintenance</source>
        <translation>维护</translation>
    </message>
    <message>
        <source>&amp;Snapshot…</source>
        <translation>快照(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Compact…</source>
        <translation>压缩历史(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Defragment…</source>
        <translation>碎片整理(&amp;D)…</translation>
    </message>
    <message>
        <source>De&amp;fragment Member…</source>
        <translation>整理成员碎片(&amp;F)…</translation>
    </message>
    <message>
        <source>&amp;Alarms</source>
        <translation>告警(&amp;A)</translation>
    </message>
    <message>
        <source>E&amp;nd NOSPACE…</source>
        <translation>处理 &amp;NOSPACE…</translation>
    </message>
    <message>
        <source>&amp;Raise an Alarm…</source>
        <translation>触发告警(&amp;R)…</translation>
    </message>
    <message>
        <source>D&amp;isarm…</source>
        <translation>解除(&amp;I)…</translation>
    </message>
    <message>
        <source>Down&amp;grade</source>
        <translation>降级(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Enable Downgrade…</source>
        <translation>启用降级(&amp;E)…</translation>
    </message>
    <message>
        <source>Show &amp;Progress</source>
        <translation>显示进度(&amp;P)</translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation>v2 API 不支持此操作。</translation>
    </message>
    <message>
        <source>A gRPC proxy hides the members. Connect to a member.</source>
        <translation>gRPC 代理隐藏了成员。请直接连接成员。</translation>
    </message>
    <message>
        <source>Other maintenance is still running.</source>
        <translation>还有其他维护在进行。</translation>
    </message>
    <message>
        <source>Open the page Downgrade first.</source>
        <translation>请先打开“降级”页面。</translation>
    </message>
    <message>
        <source>A snapshot is being saved.</source>
        <translation>正在保存快照。</translation>
    </message>
    <message>
        <source>Select a member in the Cluster workspace first.</source>
        <translation>请先在“集群”工作区中选择成员。</translation>
    </message>
    <message>
        <source>The alarm NOSPACE is not raised.</source>
        <translation>未触发 NOSPACE 告警。</translation>
    </message>
    <message>
        <source>This needs the role root. Sign in as a user who has it.</source>
        <translation>需要 root 角色。请以拥有该角色的用户登录。</translation>
    </message>
    <message>
        <source>Select an alarm on the page Alarms first.</source>
        <translation>请先在“告警”页面选择告警。</translation>
    </message>
    <message>
        <source>A downgrade needs etcd 3.5 or newer.</source>
        <translation>降级需要 etcd 3.5 或更高版本。</translation>
    </message>
    <message>
        <source>No downgrade is enabled.</source>
        <translation>未启用降级。</translation>
    </message>
    <message>
        <source>No maintenance has run in this tab.</source>
        <translation>本标签页尚未执行过维护。</translation>
    </message>
    <message numerus="yes">
        <source>%n alarm(s)</source>
        <translation>
            <numerusform>%n 个告警</numerusform>
        </translation>
    </message>
    <message>
        <source>Save a Snapshot of %1</source>
        <translation>保存 %1 的快照</translation>
    </message>
    <message>
        <source>It comes from %1. That member has no leader, so it may lack the latest writes.</source>
        <translation>快照来自 %1。该成员没有 Leader，因此可能缺少最新的写入。</translation>
    </message>
    <message>
        <source>It comes from %1.</source>
        <translation>快照来自 %1。</translation>
    </message>
    <message>
        <source>The alarm CORRUPT is raised, so its data may be wrong. The checksum only shows that the copy is exact. Take the snapshot from a member that the alarm does not name.</source>
        <translation>已触发 CORRUPT 告警，其数据可能有误。校验和只能证明副本与源一致。请从告警未涉及的成员获取快照。</translation>
    </message>
    <message>
        <source>The alarms are in the snapshot too. Disarm them after a restore.</source>
        <translation>快照中也包含告警，恢复后请将其解除。</translation>
    </message>
    <message>
        <source>No answer came, so it may have happened or not. %1</source>
        <translation>未收到响应，可能已生效，也可能没有。%1</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>未做任何更改。%1</translation>
    </message>
    <message>
        <source>Raise an alarm in %1?</source>
        <translation>在 %1 中触发告警？</translation>
    </message>
    <message>
        <source>Raise</source>
        <translation>触发</translation>
    </message>
    <message>
        <source>&amp;Alarm</source>
        <translation>告警(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Member</source>
        <translation>成员(&amp;M)</translation>
    </message>
    <message>
        <source>The alarm stays until somebody disarms it.</source>
        <translation>告警会一直保留，直到有人解除。</translation>
    </message>
    <message>
        <source>From then on: %1</source>
        <translation>此后：%1</translation>
    </message>
    <message>
        <source>The alarm is raised</source>
        <translation>已触发告警</translation>
    </message>
    <message>
        <source>Disarm the alarm %1 of %2 in %3?</source>
        <translation>在 %3 中解除 %2 的 %1 告警？</translation>
    </message>
    <message>
        <source>Disarm</source>
        <translation>解除</translation>
    </message>
    <message>
        <source>Other alarms stay. If the database is still full, the next write raises this one again.</source>
        <translation>其他告警仍保留。如果数据库仍是满的，下次写入会再次触发此告警。</translation>
    </message>
    <message>
        <source>Other alarms stay.</source>
        <translation>其他告警仍保留。</translation>
    </message>
    <message>
        <source>If this member was not replaced, it will serve wrong data.</source>
        <translation>如果此成员尚未替换，它会返回错误的数据。</translation>
    </message>
    <message>
        <source>The alarm is disarmed</source>
        <translation>已解除告警</translation>
    </message>
    <message>
        <source>Enable the downgrade of %1 to %2?</source>
        <translation>为 %1 启用降级到 %2？</translation>
    </message>
    <message>
        <source>Enable Downgrade</source>
        <translation>启用降级</translation>
    </message>
    <message>
        <source>Members that run the older version already have to be upgraded again.</source>
        <translation>已在运行旧版本的成员必须重新升级。</translation>
    </message>
    <message>
        <source>The cluster then accepts members of the older version. You replace the programs yourself.</source>
        <translation>之后集群将接受旧版本的成员。程序需要你自行替换。</translation>
    </message>
    <message>
        <source>Newer features stop working, and members may convert their data. Save a snapshot first.</source>
        <translation>新功能将不再可用，成员可能会转换其数据。请先保存快照。</translation>
    </message>
    <message>
        <source>The downgrade is enabled</source>
        <translation>已启用降级</translation>
    </message>
    <message>
        <source>No member has told its version.</source>
        <translation>没有成员告知其版本。</translation>
    </message>
    <message>
        <source>Disable the downgrade of %1?</source>
        <translation>停用 %1 的降级？</translation>
    </message>
    <message>
        <source>Disable Downgrade</source>
        <translation>停用降级</translation>
    </message>
    <message>
        <source>Disab&amp;le Downgrade…</source>
        <translation>停用降级(&amp;L)…</translation>
    </message>
    <message>
        <source>The cluster does not accept a downgrade now.</source>
        <translation>集群目前不接受降级。</translation>
    </message>
    <message>
        <source>The downgrade is disabled</source>
        <translation>降级已停用</translation>
    </message>
    <message>
        <source>Sho&amp;w Usage</source>
        <translation>显示用量(&amp;W)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestPreview</name>
    <message>
        <source>Manifest</source>
        <translation>清单</translation>
    </message>
    <message>
        <source>As Stored</source>
        <translation>存储原样</translation>
    </message>
    <message>
        <source>Select an object to see what its manifest leaves out.</source>
        <translation>选择一个对象，查看其清单省略了什么。</translation>
    </message>
    <message>
        <source>No object is selected</source>
        <translation>未选择对象</translation>
    </message>
    <message>
        <source>Open a kind, and select one of its objects.</source>
        <translation>展开一个类型，并选择其中的一个对象。</translation>
    </message>
    <message>
        <source>not in the file</source>
        <translation>不在文件中</translation>
    </message>
    <message>
        <source>encrypted with %1</source>
        <translation>用 %1 加密</translation>
    </message>
    <message>
        <source>decrypted with %1</source>
        <translation>已用 %1 解密</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>changed %1</source>
        <translation>修改于 %1</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>The file is empty</source>
        <translation>文件为空</translation>
    </message>
    <message>
        <source>Tick the objects that you want to restore.</source>
        <translation>请勾选要恢复的对象。</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>已省略：%1。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestSaveBar</name>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>&amp;Save Manifests…</source>
        <translation>保存清单(&amp;S)…</translation>
    </message>
    <message>
        <source>Command that applies the file</source>
        <translation>应用该文件的命令</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>已复制命令。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) cannot be restored.</source>
        <translation>
            <numerusform>%Ln 个对象无法恢复。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is written to a cluster. Save the file, then apply it twice. kubectl finds a newly defined kind only the second time:</source>
        <translation>不会向集群写入任何内容。请保存文件，然后应用两次。kubectl 第二次才能找到新定义的类型：</translation>
    </message>
    <message>
        <source>Nothing is written to a cluster. Save the file, then apply it:</source>
        <translation>不会向集群写入任何内容。请保存文件，然后应用它：</translation>
    </message>
    <message numerus="yes">
        <source>Anyone who has the file can read its %Ln Secret(s).</source>
        <translation>
            <numerusform>任何拿到该文件的人都能读取其中的 %Ln 个 Secret。</numerusform>
        </translation>
    </message>
    <message>
        <source>No object is ticked.</source>
        <translation>未勾选任何对象。</translation>
    </message>
    <message>
        <source>Save Manifests</source>
        <translation>保存清单</translation>
    </message>
    <message>
        <source>Saving %1…</source>
        <translation>正在保存 %1…</translation>
    </message>
    <message>
        <source>%1 was not written. %2</source>
        <translation>未写入 %1。%2</translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln object(s) to %1. Only you can read the file.</source>
        <translation>
            <numerusform>已将 %Ln 个对象保存到 %1。只有您能读取该文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) need their EncryptionConfiguration.</source>
        <translation>
            <numerusform>%Ln 个对象需要其 EncryptionConfiguration。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ManifestView</name>
    <message>
        <source>Preview of the file</source>
        <translation>文件预览</translation>
    </message>
    <message>
        <source>The dots are masks, not the values of the Secrets.</source>
        <translation>这些圆点是掩码，不是 Secret 的值。</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>全选(&amp;A)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ManualDialog</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>搜索手册</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>章节</translation>
    </message>
    <message>
        <source>No chapter has all of these words.</source>
        <translation>没有同时包含这些词的章节。</translation>
    </message>
</context>
<context>
    <name>etcdscope::MeasureSheet</name>
    <message>
        <source>Measure the database of %1 exactly?</source>
        <translation>要精确测量 %1 的数据库吗？</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>测量</translation>
    </message>
    <message>
        <source>The member %1 reads its whole database and sends it as a snapshot: %2.</source>
        <translation>成员 %1 将读取其整个数据库并以快照形式发送：%2。</translation>
    </message>
    <message>
        <source>The member %1 reads its whole database and sends it as a snapshot. It does not say how large that is.</source>
        <translation>成员 %1 将读取其整个数据库并以快照形式发送，但未告知其大小。</translation>
    </message>
    <message>
        <source>That loads its disk and the network, and its file can grow faster meanwhile. Where authentication is enabled, it needs the role root.</source>
        <translation>这会增加其磁盘和网络的负载，期间其文件可能增长得更快。启用认证时需要 root 角色。</translation>
    </message>
    <message>
        <source>Looking for free space…</source>
        <translation>正在检查可用空间…</translation>
    </message>
    <message>
        <source>The snapshot is kept in %1, where %2 are free, in a file that has no name. It holds every value, secrets too. It is gone with the next estimate, or when this tab closes.</source>
        <translation>快照以无名文件的形式保存在 %1（可用 %2）。其中包含所有值，也包括机密。下次估算或关闭此标签页时，它即消失。</translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberPage</name>
    <message>
        <source>Figure</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>The cluster: %1</source>
        <translation>集群：%1</translation>
    </message>
    <message>
        <source>Start the member with this command and an empty data directory. Add the options for TLS and quota that the others have.</source>
        <translation>请用此命令和空的数据目录启动该成员，并加上与其他成员相同的 TLS 和配额选项。</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Statistics of the v2 API</source>
        <translation>v2 API 统计信息</translation>
    </message>
</context>
<context>
    <name>etcdscope::MemberSheet</name>
    <message>
        <source>Add a member to %1</source>
        <translation>向 %1 添加成员</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Promote %1 to a voter in %2?</source>
        <translation>在 %2 中将 %1 提升为投票成员？</translation>
    </message>
    <message>
        <source>Promote</source>
        <translation>提升</translation>
    </message>
    <message>
        <source>Change the peer addresses of %1 in %2</source>
        <translation>修改 %2 中 %1 的对等地址</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>Remove %1 from %2?</source>
        <translation>从 %2 移除 %1？</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Move the leader of %1?</source>
        <translation>转移 %1 的 Leader？</translation>
    </message>
    <message>
        <source>Move Leader</source>
        <translation>转移 Leader</translation>
    </message>
    <message>
        <source>https://10.0.0.6:2380</source>
        <translation>https://10.0.0.6:2380</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>etcd-4</source>
        <translation>etcd-4</translation>
    </message>
    <message>
        <source>Client &amp;address</source>
        <translation>客户端地址(&amp;A)</translation>
    </message>
    <message>
        <source>the same host, port 2379</source>
        <translation>同一主机，端口 2379</translation>
    </message>
    <message>
        <source>As a &amp;learner first</source>
        <translation>先作为 &amp;Learner 加入</translation>
    </message>
    <message>
        <source>&amp;New leader</source>
        <translation>新 Leader(&amp;N)</translation>
    </message>
    <message>
        <source>A learner gets all data but does not vote, so a mistake does no harm. Start it, then promote it.</source>
        <translation>Learner 会同步全部数据但不投票，因此出错也无妨。先启动它，再提升。</translation>
    </message>
    <message>
        <source>The new member counts for the quorum at once, although it does not run yet.</source>
        <translation>新成员虽然尚未运行，但会立即计入法定人数。</translation>
    </message>
    <message>
        <source>It has %1 % of the leader&apos;s log. The cluster promotes it from 90 %.</source>
        <translation>它已同步 Leader 日志的 %1%。达到 90% 后集群才允许提升。</translation>
    </message>
    <message>
        <source>Its progress is not known here. The cluster promotes it if it has 90 % of the leader&apos;s log.</source>
        <translation>此处无法得知其进度。它同步到 Leader 日志的 90% 后，集群才允许提升。</translation>
    </message>
    <message>
        <source>The other members use the new addresses at once. The member itself has to listen there.</source>
        <translation>其他成员会立即使用新地址。该成员自身必须监听这些地址。</translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data. It is the leader, so writes wait for an election. Better move the leader first.</source>
        <translation>该成员将停止，且无法带着原有数据重新加入。它是 Leader，写入须等待选举完成。建议先转移 Leader。</translation>
    </message>
    <message>
        <source>The member stops and cannot come back with its data.</source>
        <translation>该成员将停止，且无法带着原有数据重新加入。</translation>
    </message>
    <message>
        <source>%1 hands over. Writes wait for a moment, and all leases get their full time again.</source>
        <translation>%1 将交出 Leader 身份。写入会短暂等待，所有租约的剩余时间都会重置为完整时长。</translation>
    </message>
    <message>
        <source>The request goes to the leader at %1, with the login of this tab if it has one.</source>
        <translation>请求将发往位于 %1 的 Leader，并带上本标签页的登录信息（如有）。</translation>
    </message>
    <message>
        <source>This tab has no other endpoint, so it loses its connection.</source>
        <translation>本标签页没有其他端点，连接将会断开。</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>当前：%1</translation>
    </message>
    <message>
        <source>If it cannot be reached there: %1</source>
        <translation>如果新地址不可达：%1</translation>
    </message>
    <message>
        <source>Afterwards: %1</source>
        <translation>之后：%1</translation>
    </message>
    <message>
        <source>The v2 API lists learners like voters, so these numbers may be wrong. Changing the address of a learner can make it a voter.</source>
        <translation>v2 API 会把 Learner 列为投票成员，因此这些数字可能有误。修改 Learner 的地址可能使其变为投票成员。</translation>
    </message>
    <message>
        <source>Enter a peer address.</source>
        <translation>请输入对等地址。</translation>
    </message>
    <message>
        <source>%1 already has the address %2.</source>
        <translation>%1 已在使用地址 %2。</translation>
    </message>
    <message>
        <source>Another member has this name.</source>
        <translation>已有同名成员。</translation>
    </message>
    <message>
        <source>This member is no longer in the cluster.</source>
        <translation>此成员已不在集群中。</translation>
    </message>
    <message>
        <source>Before etcd 3.5.31 and 3.6.12, this would turn the learner into a voter. Remove the learner, and add it again with the new address.</source>
        <translation>在 etcd 3.5.31 和 3.6.12 之前，这会把 Learner 变为投票成员。请移除该 Learner，再用新地址重新添加。</translation>
    </message>
    <message>
        <source>The last voter cannot be removed.</source>
        <translation>不能移除最后一个投票成员。</translation>
    </message>
    <message>
        <source>%1 does not run.</source>
        <translation>%1 未在运行。</translation>
    </message>
    <message>
        <source>It is a voter already.</source>
        <translation>它已经是投票成员。</translation>
    </message>
    <message>
        <source>It has not caught up yet.</source>
        <translation>它尚未追上进度。</translation>
    </message>
    <message>
        <source>It is the leader already.</source>
        <translation>它已经是 Leader。</translation>
    </message>
    <message>
        <source>Only the leader can hand over, and it cannot be reached from here.</source>
        <translation>只有 Leader 才能发起转移，但本机无法访问它。</translation>
    </message>
    <message>
        <source>&amp;Peer addresses</source>
        <translation>Peer 地址(&amp;P)</translation>
    </message>
    <message>
        <source>This can cost the cluster its quorum. Without a quorum, the change cannot be undone.</source>
        <translation>这可能使集群失去法定人数。没有法定人数，此变更将无法撤销。</translation>
    </message>
    <message>
        <source>An address has a scheme, a host and a port, and nothing else: https://10.0.0.6:2380. Separate several with commas.</source>
        <translation>地址只包含协议、主机和端口：https://10.0.0.6:2380。多个地址用逗号分隔。</translation>
    </message>
</context>
<context>
    <name>etcdscope::MergePanel</name>
    <message>
        <source>Merge both versions in the editor below, then save.</source>
        <translation>请在下方编辑器中合并两个版本，然后保存。</translation>
    </message>
    <message>
        <source>Done Merging</source>
        <translation>完成合并</translation>
    </message>
</context>
<context>
    <name>etcdscope::MessageBar</name>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭（Esc）</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>错误：%1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Information: %1</source>
        <translation>提示：%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::MomentPage</name>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>last seen at %1</source>
        <translation>最后见于 %1</translation>
    </message>
    <message>
        <source>to %1</source>
        <comment>the end of a span</comment>
        <translation>至 %1</translation>
    </message>
    <message>
        <source>About %1 later: %2</source>
        <translation>约 %1 后：%2</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>来源：%1</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>约 %1</translation>
    </message>
    <message>
        <source>The charts show their values at this time.</source>
        <translation>图表显示此时的数值。</translation>
    </message>
    <message>
        <source>The cluster was at %1 then.</source>
        <translation>当时集群处于 %1。</translation>
    </message>
    <message>
        <source>The cluster was between %1 and %2 then. etcd keeps no times, so this is as exact as this tab has seen it.</source>
        <translation>当时集群处于 %1 与 %2 之间。etcd 不保存时间，此标签页只能观察到这个精度。</translation>
    </message>
    <message>
        <source>No event is selected</source>
        <translation>未选择事件</translation>
    </message>
    <message>
        <source>Select an event, or click a time in the charts. Drag to look closer, and press Esc to go back.</source>
        <translation>请选择一个事件，或在图表中点击一个时间。拖动可放大，按 Esc 返回。</translation>
    </message>
    <message>
        <source>With a log of etcd for this span, the clients that sent slow requests are ranked here.</source>
        <translation>添加此时间范围的 etcd 日志后，这里会列出发送慢请求的客户端排名。</translation>
    </message>
    <message>
        <source>Slow requests of the whole span</source>
        <translation>整个时间范围的慢请求</translation>
    </message>
    <message>
        <source>began %1</source>
        <translation>开始：%1</translation>
    </message>
    <message>
        <source>ended by %1</source>
        <translation>最迟于 %1 结束</translation>
    </message>
    <message>
        <source>lasted at least until %1</source>
        <translation>至少持续到 %1</translation>
    </message>
    <message>
        <source>ended at %1</source>
        <translation>结束于 %1</translation>
    </message>
    <message>
        <source>Select an event to see more about it.</source>
        <translation>选择一个事件以查看详情。</translation>
    </message>
</context>
<context>
    <name>etcdscope::NameCopier</name>
    <message>
        <source>Nothing was copied: the limit is %1 names. Export the results instead.</source>
        <translation>未复制任何内容：上限为 %1 个名称。请改为导出结果。</translation>
    </message>
    <message numerus="yes">
        <source>Copied %Ln name(s)</source>
        <translation>
            <numerusform>已复制 %Ln 个名称</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespaceChoice</name>
    <message>
        <source>&amp;Prefix</source>
        <translation>前缀(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>修订版本(&amp;R)</translation>
    </message>
    <message>
        <source>latest</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>A deleted namespace needs an older revision or a snapshot.</source>
        <translation>已删除的命名空间需要较早的修订版本或快照。</translation>
    </message>
    <message>
        <source>Open Snapshot…</source>
        <translation>打开快照…</translation>
    </message>
    <message>
        <source>&amp;Namespace</source>
        <translation>命名空间(&amp;N)</translation>
    </message>
    <message>
        <source>Choose one</source>
        <translation>请选择</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln object(s)</source>
        <translation>
            <numerusform>%1 / %Ln 个对象</numerusform>
        </translation>
    </message>
    <message>
        <source>still in %1</source>
        <translation>仍在 %1 中</translation>
    </message>
    <message>
        <source>is being deleted in %1</source>
        <translation>正在 %1 中被删除</translation>
    </message>
    <message>
        <source>no longer in %1</source>
        <translation>已不在 %1 中</translation>
    </message>
    <message>
        <source>No longer in %1</source>
        <translation>已不在 %1 中</translation>
    </message>
    <message>
        <source>Other namespaces</source>
        <translation>其他命名空间</translation>
    </message>
    <message>
        <source>Enter the revision as a number or a time, or leave it empty for the latest.</source>
        <translation>请以数字或时间输入修订版本，或留空以使用最新版本。</translation>
    </message>
</context>
<context>
    <name>etcdscope::NamespacePage</name>
    <message>
        <source>The copy has masks in place of the values of Secrets. Save the file to get the values.</source>
        <translation>复制的内容以掩码代替了 Secret 的值。保存文件才能得到这些值。</translation>
    </message>
    <message>
        <source>%1 was already being deleted then, so some of its objects may be missing. An older revision or snapshot may have more.</source>
        <translation>%1 当时已在删除中，因此可能缺少部分对象。更早的修订版本或快照中可能更全。</translation>
    </message>
    <message>
        <source>Go Back Further</source>
        <translation>再往前回溯</translation>
    </message>
    <message>
        <source>It is not known which objects %1 still has. %2</source>
        <translation>无法得知 %1 还有哪些对象。%2</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Read Again</source>
        <translation>重新读取</translation>
    </message>
    <message>
        <source>Open Snapshot…</source>
        <translation>打开快照…</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found</source>
        <translation>未找到 Kubernetes 对象</translation>
    </message>
    <message>
        <source>Looking for Kubernetes objects…</source>
        <translation>正在查找 Kubernetes 对象…</translation>
    </message>
    <message>
        <source>Reading the namespaces…</source>
        <translation>正在读取命名空间…</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s) so far</source>
        <translation>
            <numerusform>目前 %Ln 个对象</numerusform>
        </translation>
    </message>
    <message>
        <source>You have stopped the reading</source>
        <translation>您已停止读取</translation>
    </message>
    <message>
        <source>There is no namespace %1 here</source>
        <translation>此处没有命名空间 %1</translation>
    </message>
    <message>
        <source>Choose a revision or a snapshot from before its deletion.</source>
        <translation>请选择删除之前的修订版本或快照。</translation>
    </message>
    <message>
        <source>Choose a namespace</source>
        <translation>请选择命名空间</translation>
    </message>
    <message numerus="yes">
        <source>The history still has %Ln deleted namespace(s), at the top of the list. Save the file soon: an API server compacts the history every five minutes.</source>
        <translation>
            <numerusform>历史中还有 %Ln 个已删除的命名空间，位于列表顶部。请尽快保存文件：API 服务器每五分钟压缩一次历史。</numerusform>
        </translation>
    </message>
    <message>
        <source>Its objects become a file of manifests that kubectl applies.</source>
        <translation>其中的对象会生成一个可由 kubectl 应用的清单文件。</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet</source>
        <translation>修订版本 %1 尚不存在</translation>
    </message>
    <message>
        <source>The newest is %1.</source>
        <translation>最新的是 %1。</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted</source>
        <translation>修订版本 %1 已被压缩</translation>
    </message>
    <message>
        <source>The oldest that is left is %1. Anything older needs a snapshot.</source>
        <translation>现存最早的是 %1。更早的内容需要快照。</translation>
    </message>
    <message>
        <source>The history has been compacted</source>
        <translation>历史已被压缩</translation>
    </message>
    <message>
        <source>The objects could not be read</source>
        <translation>无法读取对象</translation>
    </message>
    <message>
        <source>Open a Snapshot</source>
        <translation>打开快照</translation>
    </message>
    <message>
        <source>%1 is being deleted, so some of its objects may be missing. An older revision or snapshot may have more.</source>
        <translation>%1 正在被删除，因此部分对象可能已缺失。更早的修订版本或快照中可能有更多对象。</translation>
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
        <translation>传输方式</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>代理</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Connection timeout</source>
        <translation>连接超时</translation>
    </message>
    <message>
        <source>Request timeout</source>
        <translation>请求超时</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>自动检测</translation>
    </message>
    <message>
        <source>gRPC</source>
        <translation>gRPC</translation>
    </message>
    <message>
        <source>JSON gateway</source>
        <translation>JSON 网关</translation>
    </message>
    <message>
        <source>As in File &gt; Settings</source>
        <translation>同“文件 &gt; 设置”</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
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
        <translation>已保存，或在需要时询问</translation>
    </message>
    <message>
        <source>&amp;Transport:</source>
        <translation>传输方式(&amp;T)：</translation>
    </message>
    <message>
        <source>&amp;Proxy:</source>
        <translation>代理(&amp;P)：</translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation>地址(&amp;A)：</translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation>用户(&amp;U)：</translation>
    </message>
    <message>
        <source>Pass&amp;word:</source>
        <translation>密码(&amp;W)：</translation>
    </message>
    <message>
        <source>Co&amp;nnection timeout:</source>
        <translation>连接超时(&amp;N)：</translation>
    </message>
    <message>
        <source>Re&amp;quest timeout:</source>
        <translation>请求超时(&amp;Q)：</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>Enter a host and port for the proxy.</source>
        <translation>请输入代理的主机和端口。</translation>
    </message>
</context>
<context>
    <name>etcdscope::NewKeyPage</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>Create in %1</source>
        <translation>在 %1 中创建</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff</source>
        <translation>任意文本。其他字节：\x00 到 \xff</translation>
    </message>
    <message>
        <source>A path starting with “/”</source>
        <translation>以“/”开头的路径</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>In-order key (the server chooses the name)</source>
        <translation>有序键（由服务器命名）</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>instead of a TTL: the ID of an existing lease</source>
        <translation>代替 TTL：现有租约的 ID</translation>
    </message>
    <message>
        <source>Lease ID as shown by etcdctl (hexadecimal). The key is deleted when the lease expires.</source>
        <translation>etcdctl 显示的租约 ID（十六进制）。租约过期时此键将被删除。</translation>
    </message>
    <message>
        <source>&amp;Load Value from File…</source>
        <translation>从文件加载值(&amp;L)…</translation>
    </message>
    <message>
        <source>T&amp;ype:</source>
        <translation>类型(&amp;Y)：</translation>
    </message>
    <message>
        <source>&amp;TTL:</source>
        <translation>&amp;TTL：</translation>
    </message>
    <message>
        <source>&amp;Lease:</source>
        <translation>租约(&amp;L)：</translation>
    </message>
    <message>
        <source>New directory</source>
        <translation>新建目录</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>新建键</translation>
    </message>
    <message>
        <source>&amp;Key:</source>
        <translation>键(&amp;K)：</translation>
    </message>
    <message>
        <source>&amp;Directory:</source>
        <translation>目录(&amp;D)：</translation>
    </message>
    <message>
        <source>Use That Name</source>
        <translation>使用该名称</translation>
    </message>
    <message>
        <source>Enter a TTL or a lease, not both. A TTL makes a new lease.</source>
        <translation>TTL 和租约只能填一个。填写 TTL 会创建新租约。</translation>
    </message>
    <message>
        <source>Key to create: %1</source>
        <comment>other bytes than what was typed</comment>
        <translation>将创建的键：%1</translation>
    </message>
    <message>
        <source>A change of this key is staged already. Your text is kept.</source>
        <translation>此键已有暂存的变更。你的文本仍保留。</translation>
    </message>
    <message>
        <source>This key already exists, at %1. Nothing was written. Your text is kept.</source>
        <translation>此键已存在（%1）。未写入任何内容，你的文本仍保留。</translation>
    </message>
    <message>
        <source>A key with this name already exists.</source>
        <translation>已存在同名的键。</translation>
    </message>
    <message>
        <source>Somebody else created and deleted this key. Nothing was written. Your text is kept.</source>
        <translation>他人创建又删除了此键。未写入任何内容，你的文本仍保留。</translation>
    </message>
    <message>
        <source>Open Existing Key</source>
        <translation>打开现有的键</translation>
    </message>
    <message>
        <source>Nothing was written. The lease %1 does not exist. For a key that expires, enter a TTL instead.</source>
        <translation>未写入任何内容。租约 %1 不存在。要创建会过期的键，请改填 TTL。</translation>
    </message>
    <message>
        <source>Nothing was written. This user may not read the key, so its value cannot be checked first. Writing without checking overwrites any existing value.</source>
        <translation>未写入任何内容。此用户无权读取该键，因此无法先检查其值。不经检查写入会覆盖已有的值。</translation>
    </message>
    <message>
        <source>Write Without Checking</source>
        <translation>不检查直接写入</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the value may or may not be saved. This user may not read the key to check.</source>
        <translation>集群未响应，值可能已保存，也可能没有。此用户无权读取该键，无法核实。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the key may exist now. Trying again is safe: an existing key is never overwritten.</source>
        <translation>集群未响应，此键可能已经创建。重试是安全的：绝不会覆盖已有的键。</translation>
    </message>
    <message>
        <source>The cluster did not answer. No key with this value exists yet, but trying again may create two.</source>
        <translation>集群未响应。目前还没有含此值的键，但重试可能会创建出两个。</translation>
    </message>
    <message>
        <source>The cluster did not answer, but “%1” now has this value and is probably yours. Trying again creates another key.</source>
        <translation>集群未响应，但“%1”现在是这个值，很可能就是你创建的。重试会再创建一个键。</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
    <message>
        <source>The value for your new key is kept.</source>
        <translation>新键的值仍保留。</translation>
    </message>
    <message>
        <source>The new key “%1” has not been created yet.</source>
        <translation>新键“%1”尚未创建。</translation>
    </message>
    <message>
        <source>You began this key earlier and have not created it. Name it “%1” instead?</source>
        <translation>你之前开始编写此键，但尚未创建。要改名为“%1”吗？</translation>
    </message>
</context>
<context>
    <name>etcdscope::NoKeysNotice</name>
    <message>
        <source>Loading the keys…</source>
        <translation>正在加载键…</translation>
    </message>
    <message>
        <source>The keys could not be loaded yet</source>
        <translation>暂时无法加载键</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>No keys loaded</source>
        <translation>未加载任何键</translation>
    </message>
    <message>
        <source>Loading was stopped.</source>
        <translation>加载已停止。</translation>
    </message>
    <message>
        <source>Load Keys</source>
        <translation>加载键</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>未登录</translation>
    </message>
    <message>
        <source>Sign in to see the keys.</source>
        <translation>登录后才能查看键。</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>登录…</translation>
    </message>
    <message>
        <source>The keys cannot be loaded</source>
        <translation>无法加载键</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>The snapshot has no keys at its last revision.</source>
        <translation>快照的最后一个修订版本中没有键。</translation>
    </message>
    <message>
        <source>No %1</source>
        <comment>v3 keys</comment>
        <translation>没有 %1</translation>
    </message>
    <message>
        <source>New keys appear automatically. The other API has its own tree.</source>
        <translation>新键会自动显示。v2 和 v3 API 的键树各自独立。</translation>
    </message>
    <message>
        <source>New Key…</source>
        <translation>新建键…</translation>
    </message>
    <message>
        <source>This cluster is empty. New keys appear automatically.</source>
        <translation>此集群是空的。新键会自动出现。</translation>
    </message>
    <message>
        <source>This session is limited to %1. New keys appear automatically.</source>
        <translation>本会话仅限于 %1。新键会自动出现。</translation>
    </message>
    <message>
        <source>No match in %1 of %2 keys</source>
        <translation>已搜索 %2 个键中的 %1 个，无匹配项</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Values searched: %1.</source>
        <translation>已搜索的值：%1。</translation>
    </message>
    <message>
        <source>Only the %1 were searched.</source>
        <comment>v3 keys</comment>
        <translation>只搜索了 %1。</translation>
    </message>
    <message>
        <source>Search the Server</source>
        <translation>在服务器上搜索</translation>
    </message>
    <message>
        <source>Search in Values</source>
        <translation>在值中搜索</translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation>清除搜索</translation>
    </message>
</context>
<context>
    <name>etcdscope::Notifier</name>
    <message>
        <source>%1: %2</source>
        <comment>a key, what happened</comment>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %Ln earlier event(s)</source>
        <translation>
            <numerusform>%1，此前还有 %Ln 个事件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectCheckPage</name>
    <message>
        <source>It reads %1 with their values.</source>
        <comment>37,412 keys</comment>
        <translation>它将读取 %1及其值。</translation>
    </message>
    <message>
        <source>Up to %1 are transferred.</source>
        <comment>a size</comment>
        <translation>最多传输 %1。</translation>
    </message>
    <message>
        <source>Nothing is changed, but the member has more to do meanwhile. Checking a snapshot spares it.</source>
        <translation>不会修改任何内容，但期间成员的负载会增加。改为检查快照可以避免这一点。</translation>
    </message>
    <message>
        <source>Check Objects</source>
        <translation>检查对象</translation>
    </message>
    <message>
        <source>The check reads every object in the cluster</source>
        <translation>检查会读取集群中的每个对象</translation>
    </message>
    <message>
        <source>Start the Check</source>
        <translation>开始检查</translation>
    </message>
    <message>
        <source>Checking objects…</source>
        <translation>正在检查对象…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Objects that break or block an API server will be listed here.</source>
        <translation>会破坏或阻塞 API 服务器的对象将列在这里。</translation>
    </message>
    <message>
        <source>Read %1 so far</source>
        <comment>37,412 keys</comment>
        <translation>目前已读取 %1</translation>
    </message>
    <message>
        <source>The check has failed</source>
        <translation>检查失败</translation>
    </message>
    <message>
        <source>The check was stopped</source>
        <translation>检查已停止</translation>
    </message>
    <message numerus="yes">
        <source>%1 problem(s) found</source>
        <translation>
            <numerusform>发现 %1 个问题</numerusform>
        </translation>
    </message>
    <message>
        <source>No object could be checked</source>
        <translation>未能检查任何对象</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>未发现问题</translation>
    </message>
    <message>
        <source>Not all objects could be checked</source>
        <translation>未能检查所有对象</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>再次检查</translation>
    </message>
    <message>
        <source>No object breaks or blocks an API server, and none is encrypted.</source>
        <translation>没有对象会破坏或阻塞 API 服务器，也没有对象被加密。</translation>
    </message>
    <message>
        <source>Nothing is known about the objects that were not checked.</source>
        <translation>未检查的对象情况未知。</translation>
    </message>
    <message>
        <source>Check Objects: %1</source>
        <translation>检查对象：%1</translation>
    </message>
    <message>
        <source>The connection was closed.</source>
        <translation>连接已关闭。</translation>
    </message>
    <message>
        <source>The remaining objects were not checked, and the counts are too low.</source>
        <translation>其余对象未被检查，计数偏低。</translation>
    </message>
    <message>
        <source>Not checked: keys that this user may not read, or that the connection leaves out. They begin at %1.</source>
        <translation>未检查：此用户无权读取或被连接排除的键。它们从 %1 开始。</translation>
    </message>
    <message>
        <source>Not checked without their EncryptionConfiguration: %1.</source>
        <translation>因缺少对应的 EncryptionConfiguration 而未检查：%1。</translation>
    </message>
    <message>
        <source>Not checked, because only the key management service can decrypt them: %1.</source>
        <translation>因只有密钥管理服务能解密而未检查：%1。</translation>
    </message>
    <message>
        <source>Not checked, because they are too large or too deeply nested: %1.</source>
        <translation>因过大或嵌套过深而未检查：%1。</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>The Namespaces could not be read here, so objects in a namespace that is gone were not looked for.</source>
        <translation>这里无法读取命名空间，因此没有查找位于已消失命名空间中的对象。</translation>
    </message>
    <message>
        <source>Checked %1 at revision %2, below %3</source>
        <translation>已在修订版本 %2 检查 %3 下的 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectCheckTool</name>
    <message>
        <source>Chec&amp;k Objects</source>
        <translation>检查对象(&amp;K)</translation>
    </message>
    <message>
        <source>Kubernetes</source>
        <translation>Kubernetes</translation>
    </message>
    <message>
        <source>It is not known yet whether there are Kubernetes objects.</source>
        <translation>尚不清楚是否存在 Kubernetes 对象。</translation>
    </message>
    <message>
        <source>No Kubernetes objects were found so far. If there are any, open their folder first.</source>
        <translation>目前尚未发现 Kubernetes 对象。如果存在，请先打开它们所在的文件夹。</translation>
    </message>
    <message>
        <source>There are no Kubernetes objects here.</source>
        <translation>这里没有 Kubernetes 对象。</translation>
    </message>
    <message>
        <source>There are Kubernetes objects here. A check finds those that break an API server, and shows how Secrets are encrypted.</source>
        <translation>这里有 Kubernetes 对象。检查可以找出会破坏 API 服务器的对象，并显示 Secret 的加密方式。</translation>
    </message>
    <message>
        <source>Check Objects</source>
        <translation>检查对象</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectPanel</name>
    <message>
        <source>Show What It Owns</source>
        <translation>显示它拥有的对象</translation>
    </message>
    <message>
        <source>Searches for the objects that name this one as their owner.</source>
        <translation>搜索以此对象为所有者的对象。</translation>
    </message>
    <message>
        <source>%1 (its uid cannot be read)</source>
        <translation>%1（无法读取其 uid）</translation>
    </message>
    <message>
        <source>%1, which is gone</source>
        <translation>%1（已不存在）</translation>
    </message>
    <message>
        <source>%1, which is gone; another one has its name now</source>
        <translation>%1（已不存在；另一个对象现在使用此名称）</translation>
    </message>
    <message>
        <source>%1, which cannot be looked up here</source>
        <translation>%1（无法在此查找）</translation>
    </message>
    <message numerus="yes">
        <source>Owned by %Ln object(s)</source>
        <translation>
            <numerusform>属于 %Ln 个对象</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them gone</source>
        <translation>
            <numerusform>其中 %Ln 个已不存在</numerusform>
        </translation>
    </message>
    <message>
        <source>Owned by %1</source>
        <translation>属于 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::ObjectReportView</name>
    <message>
        <source>Copied the command</source>
        <translation>已复制命令</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
    <message>
        <source>Show History</source>
        <translation>显示历史</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>加密</translation>
    </message>
    <message>
        <source>Being deleted</source>
        <translation>正在删除</translation>
    </message>
</context>
<context>
    <name>etcdscope::OpenPlaces</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>etcdscope::PairList</name>
    <message>
        <source>Key in the destination</source>
        <translation>目标中的键</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>处理方式</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>左侧</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>右侧</translation>
    </message>
    <message>
        <source>only right</source>
        <translation>仅右侧</translation>
    </message>
    <message>
        <source>only left</source>
        <translation>仅左侧</translation>
    </message>
    <message>
        <source>(empty directory)</source>
        <translation>（空目录）</translation>
    </message>
    <message>
        <source>%1, TTL %2</source>
        <translation>%1，TTL %2</translation>
    </message>
    <message>
        <source>cannot be stored</source>
        <translation>无法存储</translation>
    </message>
    <message>
        <source>Keys that differ</source>
        <translation>有差异的键</translation>
    </message>
    <message>
        <source>%1 · − destination, + source</source>
        <translation>%1 · − 目标，+ 来源</translation>
    </message>
    <message>
        <source>%1 · − left, + right</source>
        <translation>%1 · − 左侧，+ 右侧</translation>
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
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>lease has ended</source>
        <translation>租约已结束</translation>
    </message>
    <message>
        <source>value differs</source>
        <translation>值不同</translation>
    </message>
    <message>
        <source>TTL differs</source>
        <translation>TTL 不同</translation>
    </message>
    <message>
        <source>value and TTL differ</source>
        <translation>值和 TTL 不同</translation>
    </message>
    <message>
        <source>will be created</source>
        <translation>将创建</translation>
    </message>
    <message>
        <source>skipped: empty directory</source>
        <translation>跳过：空目录</translation>
    </message>
    <message>
        <source>skipped: lease has ended</source>
        <translation>跳过：租约已结束</translation>
    </message>
    <message>
        <source>skipped: has a TTL</source>
        <translation>跳过：带有 TTL</translation>
    </message>
    <message>
        <source>will be overwritten</source>
        <translation>将覆盖</translation>
    </message>
    <message>
        <source>skipped: already exists</source>
        <translation>跳过：已存在</translation>
    </message>
    <message>
        <source>conflict, will be overwritten</source>
        <translation>冲突，将覆盖</translation>
    </message>
    <message>
        <source>skipped: conflict</source>
        <translation>跳过：冲突</translation>
    </message>
    <message>
        <source>TTL unknown</source>
        <translation>TTL 未知</translation>
    </message>
    <message>
        <source>skipped: TTL unknown</source>
        <translation>已跳过：TTL 未知</translation>
    </message>
</context>
<context>
    <name>etcdscope::PastKeys</name>
    <message>
        <source>A log has no keys. Add it to the tab of its cluster.</source>
        <translation>日志中没有键。请将它添加到其集群的标签页。</translation>
    </message>
    <message>
        <source>The v2 API cannot do this.</source>
        <translation>v2 API 不支持此操作。</translation>
    </message>
    <message>
        <source>The cluster was restored since, so the keys of that time are gone.</source>
        <translation>集群此后已被恢复，当时的键已不存在。</translation>
    </message>
    <message>
        <source>The revision of that time is not known.</source>
        <translation>当时的修订版本未知。</translation>
    </message>
    <message>
        <source>The keys of that time were compacted. History now starts at %1.</source>
        <translation>当时的键已被压缩。历史现在从 %1 开始。</translation>
    </message>
</context>
<context>
    <name>etcdscope::PastTree</name>
    <message>
        <source>Keys at revision %1</source>
        <translation>修订版本 %1 时的键</translation>
    </message>
    <message>
        <source>Key at r %1</source>
        <translation>r %1 时的键</translation>
    </message>
    <message>
        <source>Values in the &amp;List</source>
        <translation>在列表中显示值(&amp;L)</translation>
    </message>
    <message>
        <source>Loading the keys…</source>
        <translation>正在加载键…</translation>
    </message>
    <message>
        <source>No keys at this revision</source>
        <translation>此修订版本没有键</translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionMatrix</name>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1，%2：%3</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 has this role</source>
        <translation>%1 拥有此角色</translation>
    </message>
    <message>
        <source>has the role %1</source>
        <translation>拥有角色 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::PermissionSheet</name>
    <message>
        <source>&amp;May not</source>
        <translation>禁止(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;May</source>
        <translation>允许(&amp;M)</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Write and delete</source>
        <translation>写入和删除</translation>
    </message>
    <message>
        <source>Read, write and delete</source>
        <translation>读取、写入和删除</translation>
    </message>
    <message>
        <source>What may the role %1 do with %2 in %3?</source>
        <translation>在 %3 中，角色 %1 对 %2 有何权限？</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>Nothing: revoke the permission</source>
        <translation>无：收回权限</translation>
    </message>
    <message>
        <source>Give a role a permission in %1</source>
        <translation>在 %1 中为角色授予权限</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>授予</translation>
    </message>
    <message>
        <source>Deny a role some keys in %1</source>
        <translation>在 %1 中禁止角色访问部分键</translation>
    </message>
    <message>
        <source>Change Permissions</source>
        <translation>修改权限</translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation>请选择角色。</translation>
    </message>
    <message>
        <source>The role root may always do everything.</source>
        <translation>root 角色始终拥有全部权限。</translation>
    </message>
    <message>
        <source>Co&amp;vers</source>
        <translation>覆盖范围(&amp;V)</translation>
    </message>
    <message>
        <source>A prefix and all below it</source>
        <translation>前缀及其下所有键</translation>
    </message>
    <message>
        <source>One key</source>
        <translation>单个键</translation>
    </message>
    <message>
        <source>Every key</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>A range of keys</source>
        <translation>键范围</translation>
    </message>
    <message>
        <source>Ke&amp;y</source>
        <translation>键(&amp;Y)</translation>
    </message>
    <message>
        <source>/config/</source>
        <translation>/config/</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>请输入键。</translation>
    </message>
    <message>
        <source>A key of the v2 API begins with a slash.</source>
        <translation>v2 API 的键以斜杠开头。</translation>
    </message>
    <message>
        <source>Leave out the star, and choose a prefix instead.</source>
        <translation>请去掉星号，改选前缀。</translation>
    </message>
    <message>
        <source>No key is in this range. Its end has to come after its first key.</source>
        <translation>此范围内没有键。终点必须在起始键之后。</translation>
    </message>
    <message>
        <source>That is what the role has now.</source>
        <translation>这与角色现有的权限相同。</translation>
    </message>
    <message>
        <source>Keys in it: %1</source>
        <translation>其中的键：%1</translation>
    </message>
    <message>
        <source>etcd has no rules that deny. These permissions do the same:</source>
        <translation>etcd 没有拒绝规则。以下权限可达到同样效果：</translation>
    </message>
    <message>
        <source>• %1: %2</source>
        <translation>• %1：%2</translation>
    </message>
    <message>
        <source>revoked</source>
        <translation>已收回</translation>
    </message>
    <message>
        <source>etcd refuses a whole request that touches a denied key. A client that lists or watches the folder around them will fail.</source>
        <translation>请求只要涉及被禁止的键，就会被 etcd 整体拒绝。客户端列出或监听其上级文件夹时将会失败。</translation>
    </message>
    <message>
        <source>Still allowed through another role: %1</source>
        <translation>仍可通过其他角色访问：%1</translation>
    </message>
    <message>
        <source>none of those that are loaded</source>
        <translation>无（就已加载的键而言）</translation>
    </message>
    <message>
        <source>%1, at least</source>
        <translation>至少有 %1</translation>
    </message>
    <message>
        <source>&amp;End (excluded)</source>
        <translation>终点，不含(&amp;E)</translation>
    </message>
    <message>
        <source>no end</source>
        <translation>无终点</translation>
    </message>
    <message>
        <source>The role does not have this permission anyway.</source>
        <translation>该角色本来就没有此权限。</translation>
    </message>
    <message>
        <source>Keys that are denied: %1</source>
        <translation>被禁止的键：%1</translation>
    </message>
    <message>
        <source>Keys that stay allowed: %1</source>
        <translation>仍然允许的键：%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlaceForm</name>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>F&amp;ile</source>
        <translation>文件(&amp;I)</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Re&amp;vision</source>
        <translation>修订版本(&amp;V)</translation>
    </message>
    <message>
        <source>Hidden pat&amp;hs</source>
        <translation>隐藏路径(&amp;H)</translation>
    </message>
    <message>
        <source>none; for example /app/_secrets</source>
        <translation>无；例如 /app/_secrets</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”. Enter their full paths, with spaces or commas between them.</source>
        <translation>v2 API 不列出以“_”开头的名称。请输入它们的完整路径，用空格或逗号分隔。</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>请选择文件。</translation>
    </message>
    <message>
        <source>Choose a connection.</source>
        <translation>请选择连接。</translation>
    </message>
    <message>
        <source>The hidden path %1 is not among the keys with this prefix.</source>
        <translation>隐藏路径 %1 不在此前缀之下。</translation>
    </message>
    <message>
        <source>latest</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Use the Whole Prefix</source>
        <translation>使用整个前缀</translation>
    </message>
    <message>
        <source>F&amp;older</source>
        <translation>文件夹(&amp;O)</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>This is a folder. Choose a file in it, or “Folder” in place of “File”.</source>
        <translation>这是文件夹。请选择其中的文件，或把“文件”改为“文件夹”。</translation>
    </message>
    <message>
        <source>Choose a folder.</source>
        <translation>请选择文件夹。</translation>
    </message>
    <message>
        <source>Only the keys that you have selected or filtered.</source>
        <translation>仅限你选中或筛选出的键。</translation>
    </message>
    <message>
        <source>Enter the revision as a number or a time, or leave it empty for the latest.</source>
        <translation>请以数字或时间输入修订版本，或留空以使用最新版本。</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanModel</name>
    <message>
        <source>To restore</source>
        <translation>要恢复的</translation>
    </message>
    <message>
        <source>in the order they are applied</source>
        <translation>按应用顺序排列</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>不需要的</translation>
    </message>
    <message>
        <source>Events, and what controllers own</source>
        <translation>Event 以及控制器拥有的对象</translation>
    </message>
    <message>
        <source>Still in %1</source>
        <translation>仍在 %1 中</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Objects</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>Good to know</source>
        <translation>说明</translation>
    </message>
    <message numerus="yes">
        <source>%Ln object(s): %1</source>
        <translation>
            <numerusform>%Ln 个对象：%1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanSheet</name>
    <message>
        <source>Compact the history of %1?</source>
        <translation>压缩 %1 的历史？</translation>
    </message>
    <message>
        <source>Compact</source>
        <translation>压缩</translation>
    </message>
    <message>
        <source>Kee&amp;p</source>
        <translation>保留(&amp;P)</translation>
    </message>
    <message>
        <source>The last revisions</source>
        <translation>最近若干个修订版本</translation>
    </message>
    <message>
        <source>Make room in %1, and end the alarm NOSPACE?</source>
        <translation>在 %1 中腾出空间并解除 NOSPACE 告警？</translation>
    </message>
    <message>
        <source>Make Room</source>
        <translation>腾出空间</translation>
    </message>
    <message>
        <source>&amp;Revisions to keep</source>
        <translation>保留的修订版本数(&amp;R)</translation>
    </message>
    <message>
        <source>Defragment %1?</source>
        <translation>对 %1 做碎片整理？</translation>
    </message>
    <message>
        <source>Defragment</source>
        <translation>碎片整理</translation>
    </message>
    <message>
        <source>Copy as Commands</source>
        <translation>复制为命令</translation>
    </message>
    <message>
        <source>Requests also go to %1, with the login of this tab if it has one.</source>
        <translation>请求也会发往 %1，并带上本标签页的登录信息（如有）。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>集群没有 Leader。</translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Enter a number from 1 to %1.</source>
        <translation>集群当前修订版本为 %1。请输入 1 到 %1 的数字。</translation>
    </message>
    <message>
        <source>The cluster is at revision %1. Every key keeps its present value.</source>
        <translation>集群当前修订版本为 %1。所有键的当前值都会保留。</translation>
    </message>
    <message>
        <source>The history before revision %1 is lost for good. Clients that watch from there have to read everything again.</source>
        <translation>修订版本 %1 之前的历史将永久丢失。从这些修订版本开始监听的客户端必须重新读取全部数据。</translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. With fewer than three voters, expect the whole cluster to stand still meanwhile.</source>
        <translation>成员在碎片整理期间不提供服务。投票成员少于三个时，预计整个集群会在此期间停顿。</translation>
    </message>
    <message>
        <source>A member serves nothing while it is defragmented. So one works at a time, the leader last, and each has to be healthy again before the next.</source>
        <translation>成员在碎片整理期间不提供服务。因此逐个整理，Leader 放在最后，前一个恢复健康后才整理下一个。</translation>
    </message>
    <message>
        <source>%1 is left out, because a learner cannot be defragmented.</source>
        <translation>Learner 无法做碎片整理，已跳过 %1。</translation>
    </message>
    <message>
        <source>%1 cannot be reached from here. It is left out, and only its peers say that it runs.</source>
        <translation>本机无法访问 %1，已跳过。仅从其对等成员得知它在运行。</translation>
    </message>
    <message>
        <source>%1 does not answer here. All voters have to be healthy first.</source>
        <translation>%1 对本机无响应。必须先让所有投票成员恢复健康。</translation>
    </message>
    <message>
        <source>There is no member to defragment.</source>
        <translation>没有可做碎片整理的成员。</translation>
    </message>
    <message>
        <source>&amp;Wait until it is physically removed</source>
        <translation>等待物理删除完成(&amp;W)</translation>
    </message>
    <message>
        <source>Only defragmenting makes the files smaller.</source>
        <translation>只有碎片整理才能缩小文件。</translation>
    </message>
    <message>
        <source>What fills the database is not known.</source>
        <translation>数据库的占用情况未知。</translation>
    </message>
    <message>
        <source>Finding out what fills the database…</source>
        <translation>正在查明数据库的占用情况…</translation>
    </message>
    <message>
        <source>Show Usage</source>
        <translation>显示用量</translation>
    </message>
    <message>
        <source>That was counted at revision %1.</source>
        <translation>这是在修订版本 %1 时统计的。</translation>
    </message>
    <message>
        <source>Everything since a revision or time</source>
        <translation>某个修订版本或时间起的全部</translation>
    </message>
    <message>
        <source>&amp;Number or time</source>
        <translation>数值或时间(&amp;N)</translation>
    </message>
    <message>
        <source>History already starts at revision %1, so compacting to %2 removes nothing.</source>
        <translation>历史已从修订版本 %1 开始，因此压缩到 %2 不会移除任何内容。</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlanView</name>
    <message>
        <source>Objects of the namespace</source>
        <translation>命名空间的对象</translation>
    </message>
</context>
<context>
    <name>etcdscope::PlaygroundLauncher</name>
    <message>
        <source>The playground needs etcd, which is not installed. Install it (on Debian and Ubuntu: the package etcd-server) and try again.</source>
        <translation>演练场需要 etcd，但尚未安装。请安装后重试（Debian 和 Ubuntu 上是 etcd-server 软件包）。</translation>
    </message>
    <message>
        <source>playground</source>
        <translation>演练场</translation>
    </message>
    <message>
        <source>The playground&apos;s etcd has stopped.</source>
        <translation>演练场的 etcd 已停止。</translation>
    </message>
    <message>
        <source>The playground could not be started.</source>
        <translation>无法启动演练场。</translation>
    </message>
</context>
<context>
    <name>etcdscope::PrefixRow</name>
    <message>
        <source>Look Under Another Prefix…</source>
        <translation>在其他前缀下查找…</translation>
    </message>
    <message>
        <source>Also look under</source>
        <translation>同时查找以下前缀</translation>
    </message>
    <message>
        <source>Not here?</source>
        <translation>没找到？</translation>
    </message>
    <message>
        <source>Prefixes, separated by spaces</source>
        <translation>前缀，以空格分隔</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProductionOffer</name>
    <message>
        <source>This cluster holds Kubernetes objects. As production, it opens read-only and asks more before it writes. Its undo history is then deleted from disk, and lasts only while a tab is open.</source>
        <translation>此集群包含 Kubernetes 对象。设为生产环境后，它会以只读方式打开，并在写入前进行更多确认。其撤销历史会从磁盘删除，此后仅在标签页打开期间保留。</translation>
    </message>
    <message>
        <source>The address is saved as a connection.</source>
        <translation>该地址将保存为连接。</translation>
    </message>
    <message>
        <source>Treat as Production</source>
        <translation>视为生产环境</translation>
    </message>
    <message>
        <source>It Is Not Production</source>
        <translation>不是生产环境</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileDelegate</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileForm</name>
    <message>
        <source>Groups</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>New Connection</source>
        <translation>新建连接</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <comment>a connection</comment>
        <translation>编辑 %1</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>Fill in from addresses, flags or variables</source>
        <translation>根据地址、参数或变量填入</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Save and &amp;Open</source>
        <translation>保存并打开(&amp;O)</translation>
    </message>
    <message>
        <source>Save and Open</source>
        <translation>保存并打开</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>未保存的更改</translation>
    </message>
    <message>
        <source>Discard this new connection?</source>
        <translation>丢弃这个新连接？</translation>
    </message>
    <message>
        <source>Discard your changes to this connection?</source>
        <translation>丢弃对此连接的更改？</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>丢弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Keep Editing</source>
        <translation>继续编辑(&amp;K)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTree</name>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProfileTreeModel</name>
    <message numerus="yes">
        <source>%n connection(s)</source>
        <translation>
            <numerusform>%n 个连接</numerusform>
        </translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Opened by address</source>
        <translation>按地址打开</translation>
    </message>
    <message>
        <source>Recent files</source>
        <translation>最近的文件</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Last known health</source>
        <translation>最近已知的健康状况</translation>
    </message>
    <message>
        <source>Seen</source>
        <comment>when the health was last known</comment>
        <translation>收到时间</translation>
    </message>
    <message>
        <source>Unsaved work</source>
        <translation>未保存的工作</translation>
    </message>
</context>
<context>
    <name>etcdscope::ProgramDialogs</name>
    <message>
        <source>S&amp;ettings…</source>
        <translation>设置(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Report a Problem…</source>
        <translation>报告问题(&amp;R)…</translation>
    </message>
    <message>
        <source>The settings could not be saved in %1. They last until you quit Etcdscope. Check the permissions and the free space there, then save again.</source>
        <translation>无法将设置保存到 %1。这些设置在退出 Etcdscope 之前有效。请检查该位置的权限和剩余空间，然后重新保存。</translation>
    </message>
</context>
<context>
    <name>etcdscope::PutBackSheet</name>
    <message>
        <source>Create %1 again in %2?</source>
        <translation>在 %2 中重新创建 %1？</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>The keys get a new lease, which nobody keeps alive. A key that exists is left alone.</source>
        <translation>这些键将绑定新租约，没有人会为它保活。已存在的键不会改动。</translation>
    </message>
    <message>
        <source>The keys will not expire. A key that exists is left alone.</source>
        <translation>这些键不会过期。已存在的键不会改动。</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryLine</name>
    <message>
        <source>Search word by word</source>
        <translation>逐词搜索</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a count as a sentence</comment>
        <translation>%1。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <comment>a count, and what was searched for</comment>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Understood as: %1.</source>
        <translation>理解为：%1。</translation>
    </message>
    <message>
        <source>The unfinished last part is ignored.</source>
        <translation>未完成的最后一部分已忽略。</translation>
    </message>
    <message>
        <source>Keys searched: %1.</source>
        <translation>已搜索的键：%1。</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryPage</name>
    <message>
        <source>Not searched yet</source>
        <translation>尚未搜索</translation>
    </message>
    <message>
        <source>No matching keys</source>
        <translation>没有匹配的键</translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>搜索已停止</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryRows</name>
    <message>
        <source>Only keys that match</source>
        <translation>仅限匹配的键</translation>
    </message>
    <message>
        <source>text, or a condition such as status = active</source>
        <translation>文本，或 status = active 这样的条件</translation>
    </message>
    <message>
        <source>Only keys that &amp;match</source>
        <translation>仅限匹配的键(&amp;M)</translation>
    </message>
    <message>
        <source>Correct the query first.</source>
        <translation>请先更正查询。</translation>
    </message>
    <message>
        <source>Finish the query first. %1</source>
        <translation>请先写完查询。%1</translation>
    </message>
    <message>
        <source>Names and values are searched.</source>
        <translation>搜索名称和值。</translation>
    </message>
    <message>
        <source>Only names are searched.</source>
        <translation>仅搜索名称。</translation>
    </message>
    <message>
        <source>The text is a regular expression.</source>
        <translation>此文本是正则表达式。</translation>
    </message>
    <message>
        <source>The text is a fuzzy pattern.</source>
        <translation>此文本是模糊匹配模式。</translation>
    </message>
    <message>
        <source>Case matters.</source>
        <translation>区分大小写。</translation>
    </message>
    <message>
        <source>Search Only Names</source>
        <translation>仅搜索名称</translation>
    </message>
    <message>
        <source>Reset the Options</source>
        <translation>重置选项</translation>
    </message>
    <message>
        <source>Search Values Too</source>
        <translation>同时搜索值</translation>
    </message>
    <message>
        <source>Searched %1.</source>
        <translation>已搜索 %1。</translation>
    </message>
    <message>
        <source>Search for this text</source>
        <translation>按文本搜索</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryStar</name>
    <message>
        <source>Kept queries</source>
        <translation>已保存的查询</translation>
    </message>
    <message>
        <source>Kept as “%1”</source>
        <translation>已保存为“%1”</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a button, and its shortcut</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>&amp;Keep This Query…</source>
        <translation>保存此查询(&amp;K)…</translation>
    </message>
    <message>
        <source>Type a complete query first.</source>
        <translation>请先输入完整的查询。</translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation>重命名(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Undo Removing “%1”</source>
        <translation>撤销移除“%1”(&amp;U)</translation>
    </message>
    <message>
        <source>Keep Query</source>
        <translation>保存查询</translation>
    </message>
    <message>
        <source>Rename Query</source>
        <translation>重命名查询</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>Another query has this name, and will be replaced.</source>
        <translation>已有同名查询，它将被替换。</translation>
    </message>
    <message>
        <source>The query is saved on this computer, for this connection.</source>
        <translation>查询保存在本机，仅用于此连接。</translation>
    </message>
</context>
<context>
    <name>etcdscope::QueryStatus</name>
    <message>
        <source>Keys searched</source>
        <translation>已搜索的键</translation>
    </message>
    <message numerus="yes">
        <source>%Ln name(s) contain this text</source>
        <translation>
            <numerusform>%Ln 个名称包含此文本</numerusform>
        </translation>
    </message>
    <message>
        <source>Search as text</source>
        <translation>作为文本搜索</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>目前 %1 个</translation>
    </message>
    <message>
        <source>Press Enter to search the field.</source>
        <translation>按 Enter 搜索该字段。</translation>
    </message>
    <message>
        <source>Press Enter to read the values.</source>
        <translation>按 Enter 读取值。</translation>
    </message>
    <message>
        <source>Press Enter to read the keys.</source>
        <translation>按 Enter 读取键。</translation>
    </message>
    <message>
        <source>The keys below contain this text.</source>
        <translation>下面的键包含此文本。</translation>
    </message>
    <message>
        <source>The grey rows are from the search before.</source>
        <translation>灰色的行来自上一次搜索。</translation>
    </message>
    <message>
        <source>Searched %1 at %2.</source>
        <translation>已在%2 搜索 %1。</translation>
    </message>
    <message>
        <source>%1 of %2 read.</source>
        <translation>已读取 %1 / %2。</translation>
    </message>
    <message>
        <source>%1 read.</source>
        <translation>已读取 %1。</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>已停止。</translation>
    </message>
    <message>
        <source>Later changes are not shown yet.</source>
        <translation>之后的更改尚未显示。</translation>
    </message>
    <message>
        <source>Only %1 was searched.</source>
        <translation>只搜索了 %1。</translation>
    </message>
    <message>
        <source>This user may not read the keys.</source>
        <translation>此用户无权读取这些键。</translation>
    </message>
    <message>
        <source>This user may not read %1.</source>
        <translation>此用户无权读取 %1。</translation>
    </message>
    <message>
        <source>Only the %1 were searched.</source>
        <comment>v3 keys</comment>
        <translation>只搜索了 %1。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Searched %1 at %2, and the changes up to %3.</source>
        <translation>已在%2 搜索 %1，并跟踪变更至%3。</translation>
    </message>
    <message>
        <source>This user may only read some of the keys. The others were not searched.</source>
        <translation>此用户只能读取部分键，其余的键未被搜索。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReadOnlySwitch</name>
    <message>
        <source>Read-&amp;Only</source>
        <translation>只读(&amp;O)</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Allow Writing…</source>
        <translation>允许写入…</translation>
    </message>
    <message>
        <source>This production session is read-only again after %1 without activity. Unsaved edits are kept. %2</source>
        <translation>已有 %1 无操作，此生产会话已恢复为只读。未保存的编辑仍保留。%2</translation>
    </message>
    <message>
        <source>Read-Only When &amp;Idle</source>
        <translation>空闲时转为只读(&amp;I)</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>从不</translation>
    </message>
    <message numerus="yes">
        <source>After %n Minute(s)</source>
        <translation>
            <numerusform>%n 分钟后</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow Writing to Production</source>
        <translation>允许写入生产环境</translation>
    </message>
    <message>
        <source>Allow writing to %1?</source>
        <translation>允许写入 %1？</translation>
    </message>
    <message>
        <source>The session becomes read-only again after %1 without activity.</source>
        <translation>连续 %1 无操作后，会话将恢复为只读。</translation>
    </message>
    <message>
        <source>Writing stays allowed until you make the session read-only again.</source>
        <translation>在你重新将会话设为只读之前，将一直允许写入。</translation>
    </message>
    <message>
        <source>Your changes then affect the production cluster. %1</source>
        <translation>此后你的修改会影响生产集群。%1</translation>
    </message>
    <message>
        <source>Allow Writing</source>
        <translation>允许写入</translation>
    </message>
    <message>
        <source>Keep Read-Only</source>
        <translation>保持只读</translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation>本会话为只读。</translation>
    </message>
    <message>
        <source>Locks are still renewed. Keys are no longer refreshed.</source>
        <translation>锁仍会续约，键不再刷新。</translation>
    </message>
    <message>
        <source>This production session becomes read-only at %1 because it is idle. %2</source>
        <comment>a time of day, and what becomes of renewals</comment>
        <translation>此生产会话处于空闲状态，将在 %1 转为只读。%2</translation>
    </message>
    <message>
        <source>Keep Writing</source>
        <translation>保持可写</translation>
    </message>
</context>
<context>
    <name>etcdscope::RenameSheet</name>
    <message>
        <source>Keys checked</source>
        <translation>已检查的键</translation>
    </message>
    <message>
        <source>Keys and their new names</source>
        <translation>键及其新名称</translation>
    </message>
    <message>
        <source>&amp;New name:</source>
        <translation>新名称(&amp;N)：</translation>
    </message>
    <message>
        <source>Move to fol&amp;der:</source>
        <translation>移动到文件夹(&amp;D)：</translation>
    </message>
    <message>
        <source>New name</source>
        <translation>新名称</translation>
    </message>
    <message>
        <source>Move to folder</source>
        <translation>移动到文件夹</translation>
    </message>
    <message>
        <source>The new name “%1” is kept.</source>
        <translation>新名称“%1”已保留。</translation>
    </message>
    <message>
        <source>The keys could not be loaded. %1</source>
        <translation>无法加载键。%1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>This is already its name.</source>
        <translation>与现有名称相同。</translation>
    </message>
    <message>
        <source>They are already in this folder.</source>
        <translation>它们已在此文件夹中。</translation>
    </message>
    <message>
        <source>The new names could not be checked. %1</source>
        <translation>无法检查新名称。%1</translation>
    </message>
    <message>
        <source>Rename %1 in %2</source>
        <translation>在 %2 中重命名 %1</translation>
    </message>
    <message>
        <source>Duplicate %1 in %2</source>
        <translation>在 %2 中克隆 %1</translation>
    </message>
    <message>
        <source>Rename %1 (%2) in %3</source>
        <translation>在 %3 中重命名 %1（%2）</translation>
    </message>
    <message>
        <source>Duplicate %1 (%2) in %3</source>
        <translation>在 %3 中克隆 %1（%2）</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>…及另外 %1 个</translation>
    </message>
    <message>
        <source>These names already exist:</source>
        <translation>以下名称已存在：</translation>
    </message>
    <message>
        <source>All keys:</source>
        <translation>所有键：</translation>
    </message>
    <message>
        <source>No keys are left at %1.</source>
        <translation>在%1 已没有剩余的键。</translation>
    </message>
    <message>
        <source>Preview at %1. Keys changed since then are skipped and listed. Existing keys are never overwritten.</source>
        <translation>预览基于%1。此后修改的键将被跳过并列出。绝不会覆盖已有的键。</translation>
    </message>
    <message>
        <source>This cannot be undone or staged: the values are too large to keep.</source>
        <translation>值太大，无法保留，因此不能撤销或暂存。</translation>
    </message>
    <message>
        <source>All keys are written in one step.</source>
        <translation>所有键一步写入。</translation>
    </message>
    <message>
        <source>Checking the new names…</source>
        <translation>正在检查新名称…</translation>
    </message>
    <message numerus="yes">
        <source>Run in %n step(s). &amp;Other clients may see a partial result.</source>
        <translation>
            <numerusform>分 %n 步执行，其他客户端可能看到不完整的结果(&amp;O)</numerusform>
        </translation>
    </message>
    <message>
        <source>Run in many steps. &amp;Other clients may see a partial result.</source>
        <translation>分多步执行，其他客户端可能看到不完整的结果(&amp;O)</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>重命名 %1</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>克隆 %1</translation>
    </message>
    <message>
        <source>The keys are still being checked.</source>
        <translation>仍在检查键。</translation>
    </message>
    <message>
        <source>There are no keys.</source>
        <translation>没有键。</translation>
    </message>
    <message>
        <source>All new names already exist.</source>
        <translation>所有新名称都已存在。</translation>
    </message>
    <message>
        <source>Some new names already exist.</source>
        <translation>部分新名称已存在。</translation>
    </message>
    <message>
        <source>Confirm first that this may run in several steps.</source>
        <translation>请先确认允许分多步执行。</translation>
    </message>
    <message>
        <source>Another bulk operation is running.</source>
        <translation>另一个批量操作正在进行。</translation>
    </message>
    <message>
        <source>Keys with a lease keep it.</source>
        <translation>带租约的键仍绑定原租约。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s) with a lease will keep it.</source>
        <translation>
            <numerusform>%Ln 个带租约的键将保留租约。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Skip %Ln key(s) whose new name is taken</source>
        <translation>
            <numerusform>跳过 %Ln 个新名称已被占用的键(&amp;S)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::ReplayBar</name>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Stop Comparing</source>
        <translation>停止比较</translation>
    </message>
    <message>
        <source>Stage in This Cluster</source>
        <translation>暂存到此集群</translation>
    </message>
    <message>
        <source>Nothing was staged. At most %1 and 64 MiB can be staged at once.</source>
        <translation>未暂存任何内容。一次最多暂存 %1、64 MiB。</translation>
    </message>
    <message>
        <source>Nothing was staged. %1</source>
        <translation>未暂存任何内容。%1</translation>
    </message>
    <message>
        <source>The recording has gaps, so changes may be missing.</source>
        <translation>录制内容不连续，可能缺少部分变更。</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>instant</source>
        <translation>立即</translation>
    </message>
    <message>
        <source>Stages the result of the events played so far. Nothing is written yet.</source>
        <translation>暂存目前已播放事件的结果。此时不会写入任何内容。</translation>
    </message>
    <message>
        <source>Play Again</source>
        <translation>重新播放</translation>
    </message>
    <message>
        <source>Staged %1. Unchanged keys, lock keys and empty directories were skipped.</source>
        <translation>已暂存 %1。未变化的键、锁的键和空目录已跳过。</translation>
    </message>
    <message>
        <source>Skipped %1 with a change already staged.</source>
        <translation>已跳过 %1，因为已有暂存的更改。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReportDialog</name>
    <message>
        <source>Report a Problem</source>
        <translation>报告问题</translation>
    </message>
    <message>
        <source>Copy this into your report, and add what you did and what you expected. It has no secrets, addresses, keys or values. Etcdscope sends nothing.</source>
        <translation>请将以下内容复制到你的报告中，并补充你的操作和预期结果。其中不含机密、地址、键或值。Etcdscope 不会发送任何内容。</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>&amp;Copied</source>
        <translation>已复制(&amp;C)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReportPreview</name>
    <message>
        <source>The file has all %1 rows of this table. The preview of Markdown shows them.</source>
        <translation>文件包含此表的全部 %1 行。Markdown 预览会全部显示。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoreModel</name>
    <message>
        <source>− would be deleted</source>
        <translation>− 将被删除</translation>
    </message>
    <message numerus="yes">
        <source>%Ln difference(s)</source>
        <translation>
            <numerusform>%Ln 处差异</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a key, what restoring does to it</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a lease, a value</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>lease …%1</source>
        <translation>租约 …%1</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>无租约</translation>
    </message>
    <message>
        <source>+ would be restored</source>
        <translation>+ 将被恢复</translation>
    </message>
    <message>
        <source>~ would change</source>
        <translation>~ 将被变更</translation>
    </message>
    <message>
        <source>~ would lose its lease</source>
        <translation>~ 将失去租约</translation>
    </message>
    <message>
        <source>~ would get its former lease</source>
        <translation>~ 将恢复原租约</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestorePanel</name>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Tick Only the Selection</source>
        <translation>仅勾选所选项</translation>
    </message>
    <message>
        <source>The keys and folders that are selected in the tree</source>
        <translation>树中选中的键和文件夹</translation>
    </message>
    <message>
        <source>What restoring changes</source>
        <translation>恢复带来的变更</translation>
    </message>
    <message>
        <source>Comparing with now…</source>
        <translation>正在与当前比较…</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>未比较</translation>
    </message>
    <message>
        <source>The keys could not be compared with now. %1</source>
        <translation>无法将这些键与当前比较。%1</translation>
    </message>
    <message>
        <source>Changed since: %1</source>
        <translation>此后有变化的：%1</translation>
    </message>
    <message>
        <source>%1 · what restoring changes</source>
        <translation>%1 · 恢复带来的变更</translation>
    </message>
    <message>
        <source>No key selected</source>
        <translation>未选择键</translation>
    </message>
    <message>
        <source>%1 · as it was then</source>
        <translation>%1 · 当时的内容</translation>
    </message>
    <message>
        <source>This key did not exist then.</source>
        <translation>当时此键不存在。</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message numerus="yes">
        <source>Stage %Ln Key(s)</source>
        <translation>
            <numerusform>暂存 %Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · restoring removes its lease</source>
        <translation>%1 · 恢复会解除其租约</translation>
    </message>
    <message>
        <source>Nothing is written until you apply it in Changes.</source>
        <translation>在“变更”中应用之前不会写入任何内容。</translation>
    </message>
    <message>
        <source>Too many keys have changed to compare them at once. Choose a later revision, or open the history of a smaller folder.</source>
        <translation>变化的键太多，无法一次比较。请选择较晚的修订版本，或打开较小文件夹的历史。</translation>
    </message>
    <message>
        <source>No key has changed since</source>
        <translation>此后没有键发生变化</translation>
    </message>
    <message>
        <source>%1 · restoring attaches it to lease %2</source>
        <translation>%1 · 恢复会将其附加到租约 %2</translation>
    </message>
    <message numerus="yes">
        <source>Restore %1 of %Ln changed key(s)</source>
        <translation>
            <numerusform>恢复 %Ln 个已更改键中的 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Staged %1. Skipped %2 with another staged change.</source>
        <translation>已暂存 %1。跳过了已有其他暂存更改的 %2。</translation>
    </message>
</context>
<context>
    <name>etcdscope::RestoredPage</name>
    <message>
        <source>%1 was open when you quit</source>
        <translation>上次退出时 %1 处于打开状态</translation>
    </message>
    <message>
        <source>It reconnects when you show this tab.</source>
        <translation>切换到此标签页时会重新连接。</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>It is not connected yet.</source>
        <translation>尚未连接。</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultBar</name>
    <message>
        <source>More actions for the results</source>
        <translation>针对结果的更多操作</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>快照中的内容不会变化。</translation>
    </message>
    <message>
        <source>Too many keys are selected for one watch.</source>
        <translation>所选的键过多，无法用一个监听跟踪。</translation>
    </message>
    <message>
        <source>There are no results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Watch</source>
        <comment>a button: watch these keys</comment>
        <translation>监听</translation>
    </message>
    <message>
        <source>Copy To…</source>
        <translation>复制到…</translation>
    </message>
    <message>
        <source>Restore To…</source>
        <translation>恢复到…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>比较…</translation>
    </message>
    <message>
        <source>Restore from a Snapshot…</source>
        <translation>从快照恢复…</translation>
    </message>
    <message>
        <source>Copy Names</source>
        <translation>复制名称</translation>
    </message>
    <message>
        <source>%1 selected:</source>
        <translation>已选 %1 项：</translation>
    </message>
    <message>
        <source>All results, loaded or not:</source>
        <translation>全部结果（含未加载的）：</translation>
    </message>
    <message>
        <source>All results:</source>
        <translation>全部结果：</translation>
    </message>
    <message>
        <source>1 result:</source>
        <translation>1 个结果：</translation>
    </message>
    <message>
        <source>All %1 results:</source>
        <translation>全部 %1 个结果：</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultModel</name>
    <message>
        <source>Other values</source>
        <translation>其他值</translation>
    </message>
    <message>
        <source>Without %1</source>
        <translation>没有 %1</translation>
    </message>
    <message>
        <source>Empty text</source>
        <translation>空文本</translation>
    </message>
    <message>
        <source>Collapsed group</source>
        <translation>已折叠的分组</translation>
    </message>
    <message>
        <source>Expanded group</source>
        <translation>已展开的分组</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>加密</translation>
    </message>
    <message>
        <source>Not readable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultPreview</name>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
    <message>
        <source>Matching lines</source>
        <translation>匹配的行</translation>
    </message>
    <message>
        <source>Select a key to see its matching lines.</source>
        <translation>选择一个键以查看其匹配的行。</translation>
    </message>
    <message>
        <source>This key was deleted.</source>
        <translation>此键已被删除。</translation>
    </message>
    <message>
        <source>matching lines only</source>
        <translation>仅匹配的行</translation>
    </message>
</context>
<context>
    <name>etcdscope::ResultTable</name>
    <message>
        <source>Results</source>
        <translation>结果</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewPage</name>
    <message>
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Unified</source>
        <translation>统一视图</translation>
    </message>
    <message>
        <source>Side by Side</source>
        <translation>并排视图</translation>
    </message>
    <message>
        <source>Keys %1–%2 of %3</source>
        <translation>第 %1–%2 个键，共 %3 个</translation>
    </message>
</context>
<context>
    <name>etcdscope::ReviewSection</name>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>%1 Their change does not touch yours.</source>
        <translation>%1对方的修改与你的不重叠。</translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation>两者都采用</translation>
    </message>
</context>
<context>
    <name>etcdscope::RevisionSlider</name>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>r %1</source>
        <translation>r %1</translation>
    </message>
    <message>
        <source>now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Bars show the changes since you connected</source>
        <translation>柱形表示连接以来的更改</translation>
    </message>
</context>
<context>
    <name>etcdscope::RevokeSheet</name>
    <message>
        <source>Revoke the lease %1 in %2?</source>
        <translation>在 %2 中吊销租约 %1？</translation>
    </message>
    <message>
        <source>Reading its keys…</source>
        <translation>正在读取其键…</translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation>吊销</translation>
    </message>
    <message>
        <source>Its keys could not be read. %1</source>
        <translation>无法读取其键。%1</translation>
    </message>
    <message>
        <source>It has no keys.</source>
        <translation>它没有绑定任何键。</translation>
    </message>
    <message>
        <source>This deletes %1, at once and for every client.</source>
        <translation>这将立即删除 %1，对所有客户端生效。</translation>
    </message>
    <message>
        <source>That includes %1 outside of what this tab shows.</source>
        <translation>其中有 %1不在本标签页的显示范围内。</translation>
    </message>
    <message numerus="yes">
        <source>Revoke and Delete %Ln Key(s)</source>
        <translation>
            <numerusform>吊销并删除 %Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Its owner is alive and may write the keys again. To take a server out of service, stop its program.</source>
        <translation>租约所有者仍在运行，可能会再次写入这些键。要让某个服务器下线，请停止其程序。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the lease %1 may or may not be revoked. %2</source>
        <translation>集群未响应，租约 %1 可能已吊销，也可能没有。%2</translation>
    </message>
    <message>
        <source>The lease %1 was not revoked. %2</source>
        <translation>租约 %1 未吊销。%2</translation>
    </message>
    <message>
        <source>Its owner loses its place in a lock or an election. It notices that only if it watches its lease.</source>
        <translation>其所有者将失去在锁或选举中的位置。只有监视自身租约的客户端才会察觉。</translation>
    </message>
    <message>
        <source>Revoked the lease %1 and deleted %2.</source>
        <translation>已吊销租约 %1，并删除了 %2。</translation>
    </message>
    <message>
        <source>Not revoked, as you chose.</source>
        <translation>已按你的选择，未吊销。</translation>
    </message>
    <message>
        <source>Nothing was deleted: the lease has more keys now. Look at them first.</source>
        <translation>未删除任何内容：该租约现在有了更多的键。请先查看。</translation>
    </message>
</context>
<context>
    <name>etcdscope::RowCopying</name>
    <message>
        <source>Nothing was copied: the limit is %1 rows</source>
        <translation>未复制：上限为 %1 行</translation>
    </message>
    <message>
        <source>Nothing was copied: only folders are selected</source>
        <translation>未复制：选中的都是文件夹</translation>
    </message>
</context>
<context>
    <name>etcdscope::RowSheet</name>
    <message>
        <source>slot %1</source>
        <translation>槽位 %1</translation>
    </message>
    <message>
        <source>New row in %1, copied from %2</source>
        <translation>在 %1 中新建行，复制自 %2</translation>
    </message>
    <message>
        <source>New row in %1</source>
        <translation>在 %1 中新建行</translation>
    </message>
    <message>
        <source>Stage Row</source>
        <translation>暂存行</translation>
    </message>
    <message>
        <source>Ke&amp;y (%1)</source>
        <translation>键（%1）(&amp;Y)</translation>
    </message>
    <message>
        <source>Second &amp;part (%1)</source>
        <translation>第二部分（%1）(&amp;P)</translation>
    </message>
    <message>
        <source>Enter an OID: a whole number from 0 to 2^53.</source>
        <translation>请输入 OID：0 到 2^53 之间的整数。</translation>
    </message>
    <message>
        <source>Enter the key as hexadecimal digits (%1).</source>
        <translation>请以十六进制输入键（%1）。</translation>
    </message>
    <message>
        <source>Enter a key of the type %1.</source>
        <translation>请输入 %1 类型的键。</translation>
    </message>
    <message>
        <source>You have begun a new row.</source>
        <translation>你有一个尚未填完的新行。</translation>
    </message>
</context>
<context>
    <name>etcdscope::RunPage</name>
    <message>
        <source>Stop Waiting</source>
        <translation>停止等待</translation>
    </message>
    <message>
        <source>Stop After This Step</source>
        <translation>完成此步后停止</translation>
    </message>
    <message>
        <source>Maintenance is running</source>
        <translation>正在维护</translation>
    </message>
    <message>
        <source>Maintenance stops after this step</source>
        <translation>维护将在此步后停止</translation>
    </message>
    <message>
        <source>Maintenance was stopped</source>
        <translation>维护已停止</translation>
    </message>
    <message>
        <source>Maintenance did not finish</source>
        <translation>维护未完成</translation>
    </message>
    <message>
        <source>NOSPACE was ended, and a write succeeded</source>
        <translation>NOSPACE 已解除，写入测试成功</translation>
    </message>
    <message>
        <source>Maintenance is done</source>
        <translation>维护已完成</translation>
    </message>
    <message>
        <source>Waiting until %1 answers and has caught up.</source>
        <translation>正在等待 %1 响应并追上进度。</translation>
    </message>
    <message>
        <source>No step has a time limit. The work goes on if you leave this page.</source>
        <translation>各步骤均不限时。离开此页面后仍会继续。</translation>
    </message>
    <message>
        <source>%1 is still too full, so the alarm stays. Delete keys that are not needed, or keep fewer revisions, and make room again. Or restart the members with a larger --quota-backend-bytes.</source>
        <translation>%1 仍然太满，告警未解除。请删除不需要的键或少保留一些修订版本，然后再次腾出空间；或者用更大的 --quota-backend-bytes 重启成员。</translation>
    </message>
    <message>
        <source>“%1” got no answer. The member may have done it, or may still be at it. %2</source>
        <translation>“%1”未收到响应。该成员可能已完成，也可能仍在执行。%2</translation>
    </message>
    <message>
        <source>“%1” failed. %2</source>
        <translation>“%1”失败。%2</translation>
    </message>
    <message>
        <source>No member was defragmented.</source>
        <translation>未对任何成员做碎片整理。</translation>
    </message>
    <message>
        <source>The members freed %1.</source>
        <translation>成员共释放了 %1。</translation>
    </message>
    <message>
        <source>Only defragmenting makes the files smaller.</source>
        <translation>只有碎片整理才能缩小文件。</translation>
    </message>
</context>
<context>
    <name>etcdscope::RunSheet</name>
    <message>
        <source>Run this transaction on %1?</source>
        <translation>在 %1 上执行此事务？</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>执行</translation>
    </message>
    <message>
        <source>In words</source>
        <translation>文字描述</translation>
    </message>
    <message>
        <source>It may delete %1. They could not be counted. %2</source>
        <translation>可能删除：%1。无法统计数量。%2</translation>
    </message>
    <message>
        <source>Up to 64 MiB of former values are kept for Undo.</source>
        <translation>最多保留 64 MiB 的旧值用于撤销。</translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not kept.</source>
        <translation>不会保留旧值，因此无法撤销。</translation>
    </message>
    <message>
        <source>Counting the keys…</source>
        <translation>正在统计键…</translation>
    </message>
    <message>
        <source>It may delete %1. At present that is %2.</source>
        <translation>它可能删除%1。目前涉及 %2。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SaveReportDialog</name>
    <message>
        <source>Save Report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>保存(&amp;S)…</translation>
    </message>
    <message>
        <source>A report has no values, passwords or tokens. It has the names and addresses of members, and the addresses of slow clients.</source>
        <translation>报告不含值、密码或令牌，但包含成员的名称和地址，以及慢客户端的地址。</translation>
    </message>
    <message>
        <source>None</source>
        <comment>names of keys</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>Down to level %1</source>
        <translation>到第 %1 层</translation>
    </message>
    <message>
        <source>Whole names</source>
        <translation>完整名称</translation>
    </message>
    <message>
        <source>&amp;Format</source>
        <translation>格式(&amp;F)</translation>
    </message>
    <message>
        <source>Names of &amp;keys</source>
        <translation>键名(&amp;K)</translation>
    </message>
    <message>
        <source>The keys are being read for the usage…</source>
        <translation>正在读取键以统计用量…</translation>
    </message>
    <message>
        <source>The usage in this report is old. Finding it out again reads all keys.</source>
        <translation>此报告中的用量已过时。重新统计需要读取所有键。</translation>
    </message>
    <message>
        <source>The report has no usage yet. Finding it out reads all keys.</source>
        <translation>报告中还没有用量。统计用量需要读取所有键。</translation>
    </message>
    <message>
        <source>&amp;Read All Keys</source>
        <translation>读取所有键(&amp;R)</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::SaveSheet</name>
    <message>
        <source>Comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Save to %1</source>
        <translation>保存到 %1</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Changes: %1</source>
        <translation>修改：%1</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>your edit</source>
        <translation>你的编辑</translation>
    </message>
    <message>
        <source>The difference is still being calculated.</source>
        <translation>仍在计算差异。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Save Anyway</source>
        <translation>仍然保存</translation>
    </message>
    <message>
        <source>%1, counted in the stored value. Click twice to save it anyway.</source>
        <translation>%1（按存储的值计数）。点击两次可仍然保存。</translation>
    </message>
    <message>
        <source>One mask stands for the whole edit, because it cannot be read as a Secret.</source>
        <translation>由于无法将其读作 Secret，整个修改以一个掩码表示。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchBar</name>
    <message>
        <source>Search, or type a full key</source>
        <translation>搜索，或输入完整的键</translation>
    </message>
    <message>
        <source>Aa</source>
        <comment>sign on a button: match case</comment>
        <translation>Aa</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>区分大小写</translation>
    </message>
    <message>
        <source>Treats upper and lower case as different</source>
        <translation>将大写和小写视为不同</translation>
    </message>
    <message>
        <source>.*</source>
        <comment>sign on a button: regular expression</comment>
        <translation>.*</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>正则表达式</translation>
    </message>
    <message>
        <source>Uses Perl syntax. Write bytes that are not UTF-8 as \x80 to \xff.</source>
        <translation>使用 Perl 语法。非 UTF-8 字节写作 \x80 到 \xff。</translation>
    </message>
    <message>
        <source>≈</source>
        <comment>sign on a button: fuzzy search</comment>
        <translation>≈</translation>
    </message>
    <message>
        <source>Fuzzy</source>
        <translation>模糊匹配</translation>
    </message>
    <message>
        <source>Finds the letters in this order, even with others between them</source>
        <translation>按此顺序查找字符，中间可以夹有其他字符</translation>
    </message>
    <message>
        <source>in values</source>
        <comment>on a button: search in values too</comment>
        <translation>搜索值</translation>
    </message>
    <message>
        <source>In values</source>
        <translation>搜索值</translation>
    </message>
    <message>
        <source>Also searches the values. This loads them from the cluster.</source>
        <translation>同时搜索值。这需要从集群加载值。</translation>
    </message>
    <message>
        <source>Search options</source>
        <translation>搜索选项</translation>
    </message>
    <message>
        <source>Case, expressions and values</source>
        <translation>大小写、表达式和值</translation>
    </message>
    <message>
        <source>Clear Search</source>
        <translation>清除搜索</translation>
    </message>
    <message>
        <source>Back to the tree (Esc)</source>
        <translation>返回树（Esc）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a mode, what it does</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Not a regular expression: %1 (at character %2)</source>
        <translation>不是有效的正则表达式：%1（第 %2 个字符处）</translation>
    </message>
    <message>
        <source>values as of %1, F5 reloads · %2</source>
        <translation>值截至%1，按 F5 重新加载 · %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>重新加载</translation>
    </message>
    <message>
        <source>Search the Server for “%1…”</source>
        <translation>在服务器上搜索“%1…”</translation>
    </message>
    <message>
        <source>Loads up to %1 keys that start with exactly this text</source>
        <translation>加载恰好以此文本开头的键，最多 %1 个</translation>
    </message>
</context>
<context>
    <name>etcdscope::SearchNote</name>
    <message>
        <source>Loaded Keys</source>
        <translation>已加载的键</translation>
    </message>
    <message>
        <source>Values searched</source>
        <translation>已搜索的值</translation>
    </message>
    <message>
        <source>Back to the matches among the loaded keys</source>
        <translation>返回已加载的键中的匹配项</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretButton</name>
    <message>
        <source>The data of a Kubernetes Secret is hidden again when you select something else.</source>
        <translation>选择其他内容后，Kubernetes Secret 的数据会再次隐藏。</translation>
    </message>
    <message>
        <source>Hide Values</source>
        <translation>隐藏值</translation>
    </message>
    <message>
        <source>Show Values</source>
        <translation>显示值</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretCover</name>
    <message>
        <source>Secret without its values</source>
        <translation>不含值的 Secret</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretDialog</name>
    <message>
        <source>Password for %1</source>
        <translation>%1 的密码</translation>
    </message>
    <message>
        <source>Proxy password for %1</source>
        <comment>a user</comment>
        <translation>%1 的代理密码</translation>
    </message>
    <message>
        <source>Open %1</source>
        <comment>a connection</comment>
        <translation>打开 %1</translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation>测试 %1</translation>
    </message>
    <message>
        <source>Sign in to %1</source>
        <comment>a connection</comment>
        <translation>登录 %1</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>a connection, an address</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>In the keychain</source>
        <translation>存入密钥环</translation>
    </message>
    <message>
        <source>In memory until you quit</source>
        <translation>存于内存，退出即清除</translation>
    </message>
    <message>
        <source>Do not save, always ask</source>
        <translation>不保存，每次询问</translation>
    </message>
    <message>
        <source>Sa&amp;ve</source>
        <translation>保存(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Sign In</source>
        <translation>登录(&amp;S)</translation>
    </message>
    <message>
        <source>This passphrase is wrong. Try again.</source>
        <translation>口令错误，请重试。</translation>
    </message>
    <message>
        <source>Saved together with the connection.</source>
        <translation>随连接一起保存。</translation>
    </message>
    <message>
        <source>Only used for this session. Not saved.</source>
        <translation>仅用于本会话，不会保存。</translation>
    </message>
    <message>
        <source>It is never written to a file.</source>
        <translation>绝不会写入文件。</translation>
    </message>
    <message>
        <source>The keychain is not available (%1). The password is kept until you quit.</source>
        <comment>why</comment>
        <translation>密钥环不可用（%1）。密码将保留到退出。</translation>
    </message>
    <message>
        <source>The keychain is not available (%1).</source>
        <comment>why</comment>
        <translation>密钥环不可用（%1）。</translation>
    </message>
    <message>
        <source>Passphrase for %1</source>
        <comment>a file</comment>
        <translation>%1 的口令</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Sign in with</source>
        <translation>登录方式</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>用户名和密码</translation>
    </message>
    <message>
        <source>The token comes from ETCDCTL_AUTH_JWT_TOKEN. It is only sent to the cluster above.</source>
        <translation>令牌来自 ETCDCTL_AUTH_JWT_TOKEN，只会发送给上面的集群。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SecretInquiry</name>
    <message>
        <source>The saved passphrase is wrong.</source>
        <translation>保存的口令错误。</translation>
    </message>
    <message>
        <source>The saved token has expired.</source>
        <translation>已保存的令牌已过期。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SessionView</name>
    <message>
        <source>The cluster requires a user name and password.</source>
        <translation>集群要求提供用户名和密码。</translation>
    </message>
    <message>
        <source>The cluster rejects the user “%1”. Either the user name or password is wrong, or the user may not read these keys. Sign in again, or limit the connection to prefixes this user may read.</source>
        <translation>集群拒绝了用户“%1”。可能是用户名或密码错误，也可能是该用户无权读取这些键。请重新登录，或将连接限制在此用户有权读取的前缀内。</translation>
    </message>
    <message>
        <source>The user name or password is wrong. The cluster rejects the user “%1”.</source>
        <translation>用户名或密码错误。集群拒绝了用户“%1”。</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>登录…</translation>
    </message>
    <message>
        <source>The client certificate %1 can no longer be used. %2 Replace the file. Etcdscope then reconnects.</source>
        <comment>a file, what is wrong with it</comment>
        <translation>客户端证书 %1 已无法使用。%2请替换该文件，之后 Etcdscope 会重新连接。</translation>
    </message>
    <message>
        <source>The tunnel is down, and Etcdscope starts it again. %1</source>
        <comment>why</comment>
        <translation>隧道已断开，Etcdscope 正在重新建立。%1</translation>
    </message>
    <message>
        <source>The tunnel is down. %1</source>
        <comment>why</comment>
        <translation>隧道已断开。%1</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>The member at %1 rejects every sign-in, so this session uses the other members. Compare its clock and --auth-token with theirs.</source>
        <translation>位于 %1 的成员拒绝所有登录，因此本会话改用其他成员。请核对它的时钟和 --auth-token 是否与其他成员一致。</translation>
    </message>
    <message>
        <source>This snapshot is damaged: its SHA-256 checksum does not fit. Keys and values may be wrong, and etcd will refuse to restore it.</source>
        <translation>此快照已损坏：SHA-256 校验和不匹配。键和值可能有误，etcd 也会拒绝用它恢复。</translation>
    </message>
    <message>
        <source>The checksum of this snapshot is unchecked, because the file has changed or cannot be read to its end.</source>
        <translation>此快照的校验和未经验证，因为文件已变化或无法读完。</translation>
    </message>
    <message>
        <source>The connection “%1” was changed. Open it again to use the new settings.</source>
        <translation>连接“%1”已修改。重新打开后新设置才会生效。</translation>
    </message>
    <message>
        <source>Open Again</source>
        <translation>重新打开</translation>
    </message>
    <message>
        <source>The v2 API only keeps the last 1,000 changes, so those from index %1 to %2 were missed. The keys were reloaded.</source>
        <translation>v2 API 只保留最近 1,000 个变更，因此遗漏了索引 %1 到 %2 的变更。已重新加载键。</translation>
    </message>
    <message>
        <source>The history from revision %1 to %2 was compacted while this session was disconnected. The keys were reloaded, but changes in between cannot be shown.</source>
        <translation>本会话断开期间，修订版本 %1 到 %2 的历史已被压缩。已重新加载键，但无法显示其间的变更。</translation>
    </message>
    <message>
        <source>Loading all %1 keys needs more than %2 of memory, and keeps the server busy. You can load only the folders that you open.</source>
        <translation>加载全部 %1 个键需要超过 %2 内存，还会加重服务器负担。可以只加载你打开的文件夹。</translation>
    </message>
    <message>
        <source>Load Folders When Opened</source>
        <translation>打开文件夹时加载</translation>
    </message>
    <message>
        <source>This endpoint now has different data, for example because the cluster was restored from a backup. The keys were reloaded. Compare your unsaved edits before you save them.</source>
        <translation>此端点的数据已经不同，例如集群从备份恢复过。已重新加载键。保存未保存的编辑之前，请先比较。</translation>
    </message>
    <message>
        <source>This connection is already saved.</source>
        <translation>此连接已保存。</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>A snapshot is read without requests, so there is nothing to log.</source>
        <translation>读取快照不需要请求，因此没有日志。</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>重新加载(&amp;R)</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Log &amp;Below</source>
        <translation>在下方显示日志(&amp;B)</translation>
    </message>
    <message>
        <source>Save This &amp;Connection…</source>
        <translation>保存此连接(&amp;C)…</translation>
    </message>
    <message>
        <source>Sign In &amp;As…</source>
        <translation>以其他用户登录(&amp;A)…</translation>
    </message>
    <message>
        <source>A snapshot needs no login.</source>
        <translation>快照无需登录。</translation>
    </message>
    <message>
        <source>The cluster refuses writes because of the alarm %1.</source>
        <translation>集群因 %1 告警而拒绝写入。</translation>
    </message>
    <message>
        <source>Show the Way Out</source>
        <translation>显示解决办法</translation>
    </message>
    <message>
        <source>A leap of this size can come from a backup that was restored with --bump-revision.</source>
        <translation>如此大的跳跃可能来自使用 --bump-revision 恢复的备份。</translation>
    </message>
    <message>
        <source>A snapshot cannot be saved as a connection.</source>
        <translation>快照不能保存为连接。</translation>
    </message>
    <message>
        <source>The playground ends with its tab.</source>
        <translation>演练场会随标签页一起结束。</translation>
    </message>
    <message>
        <source>Saved as “%1”. This tab keeps its settings until you open it again.</source>
        <translation>已保存为“%1”。重新打开之前，此标签页保持原有设置。</translation>
    </message>
    <message>
        <source>The v2 API takes no token. Sign in with a user name and password.</source>
        <translation>v2 API 不接受令牌。请使用用户名和密码登录。</translation>
    </message>
    <message>
        <source>%1 Sign in with a new one.</source>
        <comment>why a token is refused</comment>
        <translation>%1 请使用新令牌登录。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SettingsDialog</name>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Size of everything</source>
        <translation>界面缩放</translation>
    </message>
    <message>
        <source>Font of keys and values</source>
        <translation>键和值的字体</translation>
    </message>
    <message>
        <source>Font size</source>
        <translation>字号</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>分隔符</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>代理</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>&amp;Restore sessions at start</source>
        <translation>启动时恢复会话(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keep edits, undo and key names</source>
        <translation>保留编辑、撤销记录和键名(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Delete What Is Kept…</source>
        <translation>删除保留的数据(&amp;D)…</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>As on the desktop</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>%1 %</source>
        <comment>per cent</comment>
        <translation>%1%</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>&amp;Language:</source>
        <translation>语言(&amp;L)：</translation>
    </message>
    <message>
        <source>&amp;Theme:</source>
        <translation>主题(&amp;T)：</translation>
    </message>
    <message>
        <source>Size of &amp;everything:</source>
        <translation>界面缩放(&amp;E)：</translation>
    </message>
    <message>
        <source>&amp;Font of keys and values:</source>
        <translation>键和值的字体(&amp;F)：</translation>
    </message>
    <message>
        <source>System settings</source>
        <translation>系统设置</translation>
    </message>
    <message>
        <source>None</source>
        <comment>no proxy</comment>
        <translation>无</translation>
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
        <translation>连接</translation>
    </message>
    <message>
        <source>&amp;Separator:</source>
        <translation>分隔符(&amp;S)：</translation>
    </message>
    <message>
        <source>&amp;Proxy:</source>
        <translation>代理(&amp;P)：</translation>
    </message>
    <message>
        <source>On disk</source>
        <translation>磁盘数据</translation>
    </message>
    <message>
        <source>Language, size and font change when you next start Etcdscope.</source>
        <translation>语言、缩放和字体在下次启动 Etcdscope 时生效。</translation>
    </message>
    <message>
        <source>Separates folders in keys. A saved connection has its own separator.</source>
        <translation>用于分隔键中的文件夹。已保存的连接使用各自的分隔符。</translation>
    </message>
    <message>
        <source>The separator must be one byte, such as / or :</source>
        <translation>分隔符必须是一个字节，如 / 或 :</translation>
    </message>
    <message>
        <source>Enter only the host. A proxy that needs a password is set in the connection.</source>
        <translation>请只输入主机。需要密码的代理请在连接中设置。</translation>
    </message>
    <message>
        <source>Enter a host and port for the proxy.</source>
        <translation>请输入代理的主机和端口。</translation>
    </message>
    <message>
        <source>For connections without a proxy of their own. Addresses of this computer are reached directly.</source>
        <translation>用于未单独设置代理的连接。本机地址直接访问。</translation>
    </message>
    <message>
        <source>Delete What Is Kept</source>
        <translation>删除保留的数据</translation>
    </message>
    <message>
        <source>Delete the unsaved edits, the undo history and the key names on this computer?</source>
        <translation>删除本机上未保存的编辑、撤销记录和键名？</translation>
    </message>
    <message>
        <source>This cannot be undone. Tabs that are open keep theirs. Saved connections, favourites and the clusters do not change.</source>
        <translation>此操作无法撤销。已打开的标签页会保留各自的数据。已保存的连接、收藏和集群不受影响。</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>You can also turn this off for a single connection. A change does not affect open tabs.</source>
        <translation>也可以只为单个连接关闭此项。更改不影响已打开的标签页。</translation>
    </message>
    <message>
        <source>Uses %1 in %2. The work of open tabs cannot be deleted.</source>
        <comment>a size, a folder</comment>
        <translation>在 %2 中占用 %1。无法删除已打开标签页的工作。</translation>
    </message>
    <message>
        <source>No unsaved work and no lists of keys are on disk.</source>
        <translation>磁盘上没有未保存的工作，也没有键列表。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SettleSheet</name>
    <message>
        <source>Merge by Hand…</source>
        <translation>手动合并…</translation>
    </message>
    <message>
        <source>Take Both</source>
        <translation>两者都采用</translation>
    </message>
    <message>
        <source>Take Theirs</source>
        <translation>采用对方的</translation>
    </message>
    <message>
        <source>Delete Theirs</source>
        <translation>删除对方的</translation>
    </message>
    <message>
        <source>Keep Mine</source>
        <translation>保留我的</translation>
    </message>
    <message>
        <source>Create Again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>theirs</source>
        <translation>对方的</translation>
    </message>
    <message>
        <source>Settle the conflict in %1</source>
        <translation>解决 %1 的冲突</translation>
    </message>
    <message>
        <source>%1 Your choice is staged, not written.</source>
        <translation>%1你的选择会被暂存，而不会写入。</translation>
    </message>
</context>
<context>
    <name>etcdscope::Sheet</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>Collects this in Changes. Nothing is written yet.</source>
        <translation>放入“变更”，暂不写入。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SheetStack</name>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
</context>
<context>
    <name>etcdscope::ShortcutDialog</name>
    <message>
        <source>Shortcuts</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>快捷键</translation>
    </message>
</context>
<context>
    <name>etcdscope::SkippedFileList</name>
    <message>
        <source>%1 (belongs to git)</source>
        <translation>%1（属于 git）</translation>
    </message>
    <message>
        <source>%1 (a link)</source>
        <translation>%1（链接）</translation>
    </message>
    <message>
        <source>%1 (a pipe, socket or device)</source>
        <translation>%1（管道、套接字或设备）</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more file(s)</source>
        <translation>
            <numerusform>以及另外 %Ln 个文件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::SlotNames</name>
    <message>
        <source>Slot %1</source>
        <translation>槽位 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::SlowRequestView</name>
    <message>
        <source>Unknown call</source>
        <translation>未知调用</translation>
    </message>
    <message>
        <source>Client, call and folder</source>
        <translation>客户端、调用和文件夹</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>In all</source>
        <comment>the time of some requests</comment>
        <translation>合计</translation>
    </message>
    <message>
        <source>Slowest</source>
        <translation>最慢</translation>
    </message>
    <message>
        <source>Show Log Lines</source>
        <translation>显示日志行</translation>
    </message>
    <message>
        <source>Slow requests</source>
        <translation>慢请求</translation>
    </message>
    <message>
        <source>By default, etcd names clients only for requests over 300 ms.</source>
        <translation>默认情况下，etcd 只为超过 300 ms 的请求记录客户端。</translation>
    </message>
    <message>
        <source>Reading the logs…</source>
        <translation>正在读取日志…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>This ranking is incomplete, and a log has changed since it was added.</source>
        <translation>此排名不完整，且有日志在添加后已更改。</translation>
    </message>
    <message>
        <source>The logs have very many slow requests, so those of up to %1 are missing here.</source>
        <translation>日志中的慢请求非常多，因此这里缺少耗时不超过 %1 的请求。</translation>
    </message>
    <message>
        <source>Read This Time Again</source>
        <translation>重新读取这段时间</translation>
    </message>
    <message>
        <source>The logs tell of no slow request at this time.</source>
        <translation>日志中没有这段时间的慢请求。</translation>
    </message>
    <message>
        <source>%1 took the most time: %2, in %3 of %4 slow requests. etcd did not name the client.</source>
        <translation>%1 耗时最多：%2，占 %4 个慢请求中的 %3 个。etcd 未记录客户端。</translation>
    </message>
    <message>
        <source>%1 from %2 took the most time: %3, in %4 of %5 slow requests.</source>
        <translation>来自 %2 的 %1 耗时最多：%3，占 %5 个慢请求中的 %4 个。</translation>
    </message>
    <message>
        <source>All others</source>
        <translation>其他全部</translation>
    </message>
    <message>
        <source>Client not named</source>
        <translation>未记录客户端</translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotPage</name>
    <message>
        <source>Commands that restore the snapshot</source>
        <translation>恢复快照的命令</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Open the Snapshot</source>
        <translation>打开快照</translation>
    </message>
    <message>
        <source>Copy the Commands</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>A snapshot is being saved</source>
        <translation>正在保存快照</translation>
    </message>
    <message>
        <source>The snapshot is saved</source>
        <translation>快照已保存</translation>
    </message>
    <message>
        <source>No snapshot was saved</source>
        <translation>未保存快照</translation>
    </message>
    <message>
        <source>Waiting for the member…</source>
        <translation>正在等待成员…</translation>
    </message>
    <message>
        <source>%1 of %2, at %3/s</source>
        <translation>%1 / %2，%3/s</translation>
    </message>
    <message>
        <source>You cancelled it.</source>
        <translation>你已取消。</translation>
    </message>
    <message>
        <source>It broke off after %1 of %2. %3</source>
        <translation>传输到 %1 时中断，共 %2。%3</translation>
    </message>
    <message>
        <source>The file cannot be written: %1</source>
        <translation>无法写入文件：%1</translation>
    </message>
    <message>
        <source>Nothing was written to %1.</source>
        <translation>未向 %1 写入任何内容。</translation>
    </message>
    <message>
        <source>The checksum matches. Waiting for the disk…</source>
        <translation>校验和匹配。正在等待磁盘…</translation>
    </message>
    <message>
        <source>Saved %2 to %1, at %3/s. Its SHA-256 checksum matches. The file holds every v3 key and the hashes of all passwords, so only you may read it.

To restore it, stop all members. Run the command for each member on its host, and start it with the new data directory.</source>
        <translation>已将 %2 保存到 %1，速度 %3/s。SHA-256 校验和匹配。该文件包含所有 v3 键和所有密码的哈希，因此只有您可以读取。

要恢复快照，请先停止所有成员。在每个成员的主机上运行对应的命令，再用新的数据目录启动它。</translation>
    </message>
    <message>
        <source>It arrived damaged: its SHA-256 checksum is missing or does not match.</source>
        <translation>收到的快照已损坏：SHA-256 校验和缺失或不匹配。</translation>
    </message>
    <message>
        <source>The disk is full, or does not allow a file this large. The snapshot needs %1.</source>
        <translation>磁盘已满，或不允许这么大的文件。快照需要 %1。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SnapshotWorkspace</name>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Members, as the file lists them. Etcdscope does not contact them.</source>
        <translation>以下是文件中记录的成员。Etcdscope 不会连接它们。</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Client addresses</source>
        <translation>客户端地址</translation>
    </message>
    <message>
        <source>Peer addresses</source>
        <translation>对等地址</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>%1, last written %2</source>
        <translation>%1，最后写入于 %2</translation>
    </message>
    <message>
        <source>Checksum</source>
        <translation>校验和</translation>
    </message>
    <message>
        <source>Revisions</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>%1 to %2. Older ones are compacted.</source>
        <translation>%1 至 %2。更早的已被压缩。</translation>
    </message>
    <message>
        <source>1 to %1. Nothing is compacted.</source>
        <translation>1 至 %1。未压缩过。</translation>
    </message>
    <message>
        <source>Puts and deletions</source>
        <translation>写入和删除次数</translation>
    </message>
    <message>
        <source>Cluster version</source>
        <translation>集群版本</translation>
    </message>
    <message>
        <source>Applied raft index</source>
        <translation>已应用的 Raft 索引</translation>
    </message>
    <message>
        <source>%1 of the member %2</source>
        <translation>成员 %2 的 %1</translation>
    </message>
    <message>
        <source>Alarms</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The file has none. That is usual for the database of a member.</source>
        <translation>文件不带校验和。成员的数据库文件通常如此。</translation>
    </message>
    <message>
        <source>The SHA-256 is being checked…</source>
        <translation>正在校验 SHA-256…</translation>
    </message>
    <message>
        <source>The SHA-256 could not be checked.</source>
        <translation>无法校验 SHA-256。</translation>
    </message>
    <message>
        <source>no name</source>
        <translation>无名称</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>not in the file</source>
        <translation>文件中没有</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>A learner in this list may have been a voter. etcd 3.5 before 3.5.20 does not record a promotion in its database, and the file does not tell which 3.5 wrote it.</source>
        <translation>此列表中的 Learner 可能已是投票成员。3.5.20 之前的 etcd 3.5 不会在数据库中记录提升，而文件也未说明它由哪个 3.5 版本写入。</translation>
    </message>
    <message>
        <source>The SHA-256 matches.</source>
        <translation>SHA-256 匹配。</translation>
    </message>
    <message>
        <source>The SHA-256 does not match. The file is damaged.</source>
        <translation>SHA-256 不匹配。文件已损坏。</translation>
    </message>
    <message>
        <source>Packed as</source>
        <translation>打包方式</translation>
    </message>
    <message>
        <source>%1, %2 when unpacked. Unpack it before you restore it with etcdutl.</source>
        <comment>gzip, a size</comment>
        <translation>%1，解压后为 %2。用 etcdutl 恢复之前请先解压。</translation>
    </message>
    <message>
        <source>File in the archive</source>
        <translation>归档中的文件</translation>
    </message>
    <message>
        <source>Sho&amp;w Usage</source>
        <translation>显示用量(&amp;W)</translation>
    </message>
    <message>
        <source>Back to the Snapshot</source>
        <translation>返回快照</translation>
    </message>
    <message>
        <source>Save &amp;Report…</source>
        <translation>保存报告(&amp;R)…</translation>
    </message>
</context>
<context>
    <name>etcdscope::SpanChooser</name>
    <message>
        <source>The time span. Drag in the charts to choose a part of it.</source>
        <translation>时间范围。在图表中拖动可选择其中一段。</translation>
    </message>
    <message>
        <source>All times</source>
        <translation>全部时间</translation>
    </message>
    <message>
        <source>Last %1 minutes</source>
        <translation>最近 %1 分钟</translation>
    </message>
    <message>
        <source>Last %1 hours</source>
        <translation>最近 %1 小时</translation>
    </message>
    <message>
        <source>Last %1 days</source>
        <translation>最近 %1 天</translation>
    </message>
    <message>
        <source>Time of the logs</source>
        <translation>日志的时间范围</translation>
    </message>
</context>
<context>
    <name>etcdscope::SshDialog</name>
    <message>
        <source>SSH Login for %1</source>
        <comment>a connection</comment>
        <translation>%1 的 SSH 登录</translation>
    </message>
    <message>
        <source>SSH password for %1</source>
        <comment>user@host</comment>
        <translation>%1 的 SSH 密码</translation>
    </message>
    <message>
        <source>Passphrase for the SSH key %1</source>
        <comment>a file</comment>
        <translation>SSH 密钥 %1 的口令</translation>
    </message>
    <message>
        <source>The SSH server of %1 asks:</source>
        <comment>user@host</comment>
        <translation>%1 的 SSH 服务器询问：</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>ssh is waiting:</source>
        <translation>ssh 正在等待：</translation>
    </message>
    <message>
        <source>ssh asks:</source>
        <translation>ssh 询问：</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>The host key of %1 is not known yet. Its fingerprint is:</source>
        <translation>%1 的主机密钥尚属未知，其指纹为：</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>指纹</translation>
    </message>
    <message>
        <source>Accept the key only if the server&apos;s administrator gives you the same fingerprint. ssh then adds it to known_hosts.</source>
        <translation>仅当服务器管理员提供的指纹与此相同时才接受该密钥。之后 ssh 会将其加入 known_hosts。</translation>
    </message>
    <message>
        <source>Only ssh gets your answer.</source>
        <translation>你的回答只会交给 ssh。</translation>
    </message>
    <message>
        <source>Sa&amp;ve in the keychain</source>
        <translation>保存到密钥环(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation>继续(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Accept Key</source>
        <translation>接受密钥(&amp;A)</translation>
    </message>
</context>
<context>
    <name>etcdscope::SshInquiry</name>
    <message>
        <source>The saved answer was refused.</source>
        <translation>已保存的回答被拒绝。</translation>
    </message>
    <message>
        <source>That answer was refused. Try again.</source>
        <translation>该回答被拒绝，请重试。</translation>
    </message>
</context>
<context>
    <name>etcdscope::StagePanel</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Staged changes</source>
        <translation>暂存的变更</translation>
    </message>
    <message>
        <source>Use Stage instead of Save… to collect changes here.</source>
        <translation>用“暂存”代替“保存…”，即可将变更汇集到这里。</translation>
    </message>
    <message>
        <source>Stage</source>
        <comment>noun: the changes that wait</comment>
        <translation>暂存区</translation>
    </message>
    <message numerus="yes">
        <source>%Ln staged change(s)</source>
        <translation>
            <numerusform>%Ln 项暂存的变更</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is staged</source>
        <translation>没有暂存的变更</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) left out. A row and its indexes only change together.</source>
        <translation>
            <numerusform>已排除 %Ln 项变更。行与其索引只能一起变更。</numerusform>
        </translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>lease ended</source>
        <translation>租约已结束</translation>
    </message>
    <message>
        <source>no permission</source>
        <translation>无权限</translation>
    </message>
    <message>
        <source>Leave Out</source>
        <translation>排除</translation>
    </message>
    <message>
        <source>The lease of this key has ended, or is of another cluster.</source>
        <translation>此键的租约已结束，或属于其他集群。</translation>
    </message>
    <message>
        <source>Choose TTL…</source>
        <translation>选择 TTL…</translation>
    </message>
    <message>
        <source>This user may not write this key.</source>
        <translation>此用户无权写入此键。</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>比较…</translation>
    </message>
    <message>
        <source>The lease of %1 has ended. What shall take its place?</source>
        <translation>%1 的租约已结束。用什么代替？</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>暂存</translation>
    </message>
    <message>
        <source>&amp;Lease</source>
        <translation>租约(&amp;L)</translation>
    </message>
    <message>
        <source>A new lease</source>
        <translation>新租约</translation>
    </message>
    <message>
        <source>No lease</source>
        <translation>无租约</translation>
    </message>
    <message>
        <source>Leave these keys out</source>
        <translation>排除这些键</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>The keys will never expire.</source>
        <translation>这些键将永不过期。</translation>
    </message>
    <message>
        <source>Enter a time such as “90 s” or “2 h”.</source>
        <translation>请输入时长，如“90 s”或“2 h”。</translation>
    </message>
    <message>
        <source>Here you review staged edits, new keys, deletions and renamings, and apply them together.</source>
        <translation>在这里检查暂存的编辑、新键、删除和重命名，并一起应用。</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>What will change in %1</source>
        <translation>%1 中将发生的变更</translation>
    </message>
    <message>
        <source>The keys share one new lease, which ends %1 after you apply. Nobody renews it.</source>
        <translation>这些键共用一个新租约，它在应用后 %1 结束。没有人为它续约。</translation>
    </message>
</context>
<context>
    <name>etcdscope::StartList</name>
    <message>
        <source>Stays here while work is waiting</source>
        <translation>有未保存的工作时会保留在此</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>正在检查…</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <comment>why</comment>
        <translation>未检查：%1</translation>
    </message>
    <message>
        <source>This work is open in a tab or in another window. Discard it there.</source>
        <translation>此工作已在某个标签页或另一个窗口中打开。请在那里放弃。</translation>
    </message>
    <message>
        <source>The work could not be discarded: %1</source>
        <translation>无法放弃该工作：%1</translation>
    </message>
    <message>
        <source>Saved work cannot be read</source>
        <translation>无法读取已保存的工作</translation>
    </message>
</context>
<context>
    <name>etcdscope::StartPage</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Stops the playground from starting</source>
        <translation>停止启动演练场</translation>
    </message>
    <message>
        <source>Starting the playground</source>
        <translation>正在启动演练场</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
    <message>
        <source>See what is in your etcd, and change it safely.</source>
        <translation>查看 etcd 中的内容，并安全地修改。</translation>
    </message>
    <message>
        <source>Open a File</source>
        <translation>打开文件</translation>
    </message>
    <message>
        <source>Choose File…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Choose Folder…</source>
        <translation>选择文件夹…</translation>
    </message>
    <message>
        <source>Reading the file</source>
        <translation>正在读取文件</translation>
    </message>
    <message>
        <source>Stops reading the file</source>
        <translation>停止读取文件</translation>
    </message>
    <message>
        <source>Playground</source>
        <translation>演练场</translation>
    </message>
    <message>
        <source>An etcd on this computer, with sample data. It is deleted when you close its tab.</source>
        <translation>在本机运行的 etcd，带有示例数据。关闭其标签页时即被删除。</translation>
    </message>
    <message>
        <source>Start Playground</source>
        <translation>启动演练场</translation>
    </message>
    <message>
        <source>The data directory of a stopped member, or files to import as keys</source>
        <translation>已停止成员的数据目录，或要导入为键的文件</translation>
    </message>
    <message>
        <source>Unpacking %1…</source>
        <translation>正在解压 %1…</translation>
    </message>
    <message>
        <source>A snapshot, a data directory, keys to import, a recording or logs of etcd. You can also drop it on this window.</source>
        <translation>快照、数据目录、要导入的键、录制文件或 etcd 日志。也可以拖放到此窗口。</translation>
    </message>
</context>
<context>
    <name>etcdscope::StatusLine</name>
    <message>
        <source>Session status</source>
        <translation>会话状态</translation>
    </message>
    <message>
        <source>Endpoint: %1</source>
        <translation>端点：%1</translation>
    </message>
    <message>
        <source>Endpoint: %1, %2</source>
        <comment>endpoint, API</comment>
        <translation>端点：%1，%2</translation>
    </message>
    <message>
        <source>Loaded: %1</source>
        <translation>已加载：%1</translation>
    </message>
    <message>
        <source>Round trip: %1</source>
        <translation>往返时间：%1</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>已登录为 %1</translation>
    </message>
    <message>
        <source>Session: %1</source>
        <comment>its state</comment>
        <translation>会话：%1</translation>
    </message>
    <message>
        <source>The session is live again.</source>
        <translation>会话已恢复实时同步。</translation>
    </message>
</context>
<context>
    <name>etcdscope::SurveyPage</name>
    <message>
        <source>Comparing: %1</source>
        <translation>正在比较：%1</translation>
    </message>
    <message>
        <source>Nothing was staged. These keys cannot be copied in this direction, and a copy never deletes keys.</source>
        <translation>未暂存任何内容。这些键无法按此方向复制，且复制从不删除键。</translation>
    </message>
    <message numerus="yes">
        <source>Staged %Ln key(s).</source>
        <translation>
            <numerusform>已暂存 %Ln 个键。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) with a staged change. Apply or discard what is staged first.</source>
        <translation>
            <numerusform>已排除 %Ln 个已有暂存变更的键。请先应用或丢弃暂存的内容。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::TableActions</name>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>&amp;Open Key</source>
        <translation>打开键(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Edit Cell</source>
        <translation>编辑单元格(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;New Row…</source>
        <translation>新建行(&amp;N)…</translation>
    </message>
    <message>
        <source>Stage &amp;Deletion</source>
        <translation>暂存删除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Undo Staging</source>
        <translation>撤销暂存(&amp;U)</translation>
    </message>
    <message>
        <source>The last staging was undone</source>
        <translation>已撤销上次暂存</translation>
    </message>
    <message>
        <source>&amp;Redo Staging</source>
        <translation>重做暂存(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Copy Rows</source>
        <translation>复制行(&amp;C)</translation>
    </message>
    <message>
        <source>Copy Rows as CS&amp;V</source>
        <translation>将行复制为 CS&amp;V</translation>
    </message>
    <message>
        <source>Copy Rows as &amp;JSON</source>
        <translation>将行复制为 &amp;JSON</translation>
    </message>
    <message>
        <source>Copy Rows as &amp;Markdown</source>
        <translation>将行复制为 &amp;Markdown</translation>
    </message>
    <message>
        <source>&amp;Sort by This Column</source>
        <translation>按此列排序(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Include Subfolders</source>
        <translation>包含子文件夹(&amp;I)</translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>没有任何修改</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) staged</source>
        <translation>
            <numerusform>已暂存 %Ln 行</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, and %2 in indexes</source>
        <translation>%1，另有 %2 行索引</translation>
    </message>
    <message>
        <source>No table is open.</source>
        <translation>没有打开的表格。</translation>
    </message>
    <message>
        <source>Select a row first.</source>
        <translation>请先选择一行。</translation>
    </message>
    <message>
        <source>Rename or delete a folder in the tree.</source>
        <translation>请在树中重命名或删除文件夹。</translation>
    </message>
    <message>
        <source>A slot has no subfolders.</source>
        <translation>槽位没有子文件夹。</translation>
    </message>
    <message>
        <source>Nothing was staged. At most %1 rows can be changed at once.</source>
        <translation>未暂存任何内容。一次最多修改 %1 行。</translation>
    </message>
    <message>
        <source>The time left is only known for the rows on screen, so it cannot be sorted</source>
        <translation>只知道屏幕上各行的剩余时间，因此无法排序</translation>
    </message>
    <message>
        <source>Nothing was copied. The rows have more than 64 MiB.</source>
        <translation>未复制。这些行超过 64 MiB。</translation>
    </message>
    <message>
        <source>Nothing was copied. Only the rows of keys can be copied.</source>
        <translation>未复制。只能复制键所在的行。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) copied</source>
        <translation>
            <numerusform>已复制 %Ln 行</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1. An apostrophe keeps %Ln cell(s) from running as a formula</source>
        <translation>
            <numerusform>%1。已为 %Ln 个单元格加上单引号，以免被当作公式执行</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was staged. %1</source>
        <translation>未暂存任何内容。%1</translation>
    </message>
    <message>
        <source>Nothing was staged. A renaming of %1 is staged. Apply it first.</source>
        <translation>未暂存任何内容。已暂存对 %1 的重命名，请先应用。</translation>
    </message>
    <message>
        <source>Nothing was staged. “%1” is not a number. Write numbers like 1500 or 1.5.</source>
        <translation>未暂存任何内容。“%1”不是数字。数字应写作 1500 或 1.5 这样。</translation>
    </message>
    <message>
        <source>Nothing was staged. This field of %1 is not a text (%2). To make it one, use quotation marks.</source>
        <translation>未暂存任何内容。%1 的此字段不是文本（%2）。要改为文本，请加上引号。</translation>
    </message>
    <message>
        <source>Nothing was staged. In row %1: %2.</source>
        <translation>未暂存任何内容。行 %1：%2。</translation>
    </message>
    <message>
        <source>Nothing was staged. The row %1 exists already.</source>
        <translation>未暂存任何内容。行 %1 已存在。</translation>
    </message>
    <message>
        <source>Nothing was staged. The index in slot %1 has “%2” for another row.</source>
        <translation>未暂存任何内容。槽位 %1 的索引中，“%2”已指向另一行。</translation>
    </message>
    <message>
        <source>Select a cell of a value first. To rename a key, use the tree.</source>
        <translation>请先选择值的单元格。要重命名键，请使用树。</translation>
    </message>
    <message>
        <source>This cell cannot be edited here. Open the key instead.</source>
        <translation>无法在此编辑该单元格。请打开该键。</translation>
    </message>
    <message>
        <source>Nothing to undo here. To undo an applied change, go to Changes.</source>
        <translation>此处没有可撤销的操作。要撤销已应用的变更，请转到“变更”。</translation>
    </message>
    <message>
        <source>Nothing to redo.</source>
        <translation>没有可重做的操作。</translation>
    </message>
    <message>
        <source>The filter was stopped.</source>
        <translation>筛选已停止。</translation>
    </message>
    <message>
        <source>The filter was still running.</source>
        <translation>筛选仍在进行。</translation>
    </message>
    <message>
        <source>The filter has a mistake. %1</source>
        <translation>筛选条件有误。%1</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>未复制任何内容。%1</translation>
    </message>
    <message>
        <source>Nothing was staged for row %1. %2</source>
        <translation>未暂存行 %1 的任何更改。%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableModel</name>
    <message>
        <source>schema not usable</source>
        <translation>Schema 不可用</translation>
    </message>
    <message>
        <source>too large for a table</source>
        <translation>太大，无法在表格中显示</translation>
    </message>
    <message>
        <source>not %1, %2</source>
        <translation>不是 %1，%2</translation>
    </message>
    <message>
        <source>not known</source>
        <comment>the time left of a key in a snapshot</comment>
        <translation>未知</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>（无名称）</translation>
    </message>
    <message>
        <source>conflict</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>to delete</source>
        <translation>待删除</translation>
    </message>
    <message>
        <source>new</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>staged</source>
        <translation>已暂存</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>boolean</source>
        <translation>布尔值</translation>
    </message>
    <message>
        <source>number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>list</source>
        <translation>列表</translation>
    </message>
    <message>
        <source>map</source>
        <translation>映射</translation>
    </message>
    <message>
        <source>tagged</source>
        <translation>带标签的值</translation>
    </message>
</context>
<context>
    <name>etcdscope::TablePanel</name>
    <message>
        <source>Value of the row</source>
        <translation>该行的值</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) staged, not written yet.</source>
        <translation>
            <numerusform>已暂存 %Ln 行，尚未写入。</numerusform>
        </translation>
    </message>
    <message>
        <source>Review and Apply</source>
        <translation>检查并应用</translation>
    </message>
    <message>
        <source>%1 of %2 read.</source>
        <translation>已读取 %1 / %2。</translation>
    </message>
    <message>
        <source>%1 read.</source>
        <translation>已读取 %1。</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%1 Search and sorting cover only these rows.</source>
        <translation>%1搜索和排序仅针对这些行。</translation>
    </message>
    <message>
        <source>Read All</source>
        <translation>全部读取</translation>
    </message>
    <message>
        <source>%1 A table holds at most %2 rows and %3. Search and sorting cover only these rows.</source>
        <translation>%1一个表格最多容纳 %2 行、%3。搜索和排序仅针对这些行。</translation>
    </message>
    <message>
        <source>The keys in subfolders were not searched.</source>
        <translation>未搜索子文件夹中的键。</translation>
    </message>
    <message>
        <source>Include Subfolders</source>
        <translation>包含子文件夹</translation>
    </message>
    <message>
        <source>The keys of all subfolders are included.</source>
        <translation>已包含所有子文件夹中的键。</translation>
    </message>
    <message>
        <source>This Folder Only</source>
        <translation>仅此文件夹</translation>
    </message>
    <message>
        <source>This is an index of slot %1 by “%2”.</source>
        <translation>这是槽位 %1 按“%2”建立的索引。</translation>
    </message>
    <message>
        <source>The values look like keys of slot %1.</source>
        <translation>这些值像是槽位 %1 的键。</translation>
    </message>
    <message>
        <source>Slot %1 is an index by “%2”. Edits in this table change it too.</source>
        <translation>槽位 %1 是按“%2”建立的索引。编辑此表格也会更新它。</translation>
    </message>
    <message>
        <source>Slot %1 may be an index. Edits do not change it.</source>
        <translation>槽位 %1 可能是索引。编辑不会更新它。</translation>
    </message>
    <message>
        <source>Select a row to see its value.</source>
        <translation>选择一行以查看其值。</translation>
    </message>
    <message>
        <source>Some rows may be outdated or missing. %1</source>
        <translation>部分行可能已过时或缺失。%1</translation>
    </message>
    <message>
        <source>Go to the Row</source>
        <translation>转到该行</translation>
    </message>
    <message>
        <source>Nothing was exported. %1</source>
        <translation>未导出任何内容。%1</translation>
    </message>
    <message>
        <source>No row matches.</source>
        <translation>没有匹配的行。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableQueryLine</name>
    <message>
        <source>Read All</source>
        <translation>全部读取</translation>
    </message>
    <message>
        <source>Search All Keys</source>
        <translation>搜索所有键</translation>
    </message>
    <message>
        <source>Searched only %1 of %2 rows.</source>
        <translation>只搜索了 %2 行中的 %1 行。</translation>
    </message>
    <message numerus="yes">
        <source>Searched only the first %Ln row(s).</source>
        <translation>
            <numerusform>只搜索了前 %Ln 行。</numerusform>
        </translation>
    </message>
    <message>
        <source>Search Again</source>
        <translation>重新搜索</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stopped before all rows were searched.</source>
        <translation>已停止，尚未搜索完所有行。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>@key is the whole name as it is stored, and begins with “%1”.</source>
        <translation>@key 是存储的完整名称，以“%1”开头。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableTools</name>
    <message>
        <source>Search rows</source>
        <translation>搜索行</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message>
        <source>Keys: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>Values: as detected</source>
        <translation>值：自动检测</translation>
    </message>
    <message>
        <source>Values: %1</source>
        <translation>值：%1</translation>
    </message>
    <message>
        <source>Detect</source>
        <translation>自动检测</translation>
    </message>
    <message>
        <source>Pairs</source>
        <translation>二元组</translation>
    </message>
    <message>
        <source>Schema and Key Pattern…</source>
        <translation>Schema 与键模式…</translation>
    </message>
    <message>
        <source>Common Fields</source>
        <translation>共有字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Text, or field &gt; 5</source>
        <translation>文本，或 字段 &gt; 5</translation>
    </message>
    <message>
        <source>Searches names and decoded values. Conditions work as in Keys.</source>
        <translation>搜索名称和解码后的值。条件的用法与“键”中相同。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TableView</name>
    <message>
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message>
        <source>Enter opens the key. F2 edits the cell in all selected rows.</source>
        <translation>按 Enter 打开键，按 F2 编辑所有选中行的该单元格。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TargetHeader</name>
    <message>
        <source>Allow Writing…</source>
        <translation>允许写入…</translation>
    </message>
</context>
<context>
    <name>etcdscope::TemplateMenu</name>
    <message>
        <source>&amp;Delete Template</source>
        <translation>删除模板(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Update Only If It Is Still…</source>
        <translation>仅当值未变时更新(&amp;U)…</translation>
    </message>
    <message>
        <source>Update Only at Revisio&amp;n…</source>
        <translation>仅在指定修订版本时更新(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Create Only If Missing</source>
        <translation>仅当不存在时创建(&amp;C)</translation>
    </message>
    <message>
        <source>De&amp;lete Only If It Is Still…</source>
        <translation>仅当值未变时删除(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Empty</source>
        <translation>空白(&amp;E)</translation>
    </message>
    <message>
        <source>The template “%1” was deleted.</source>
        <translation>已删除模板“%1”。</translation>
    </message>
    <message>
        <source>&amp;Keep as Template…</source>
        <translation>存为模板(&amp;K)…</translation>
    </message>
    <message>
        <source>Keep as Template</source>
        <translation>存为模板</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>名称(&amp;N)：</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Template %1</source>
        <translation>模板 %1</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>Nothing was kept: a template needs a name.</source>
        <translation>未保存：模板需要名称。</translation>
    </message>
    <message>
        <source>“%1” is kept with this connection.</source>
        <translation>“%1”已随此连接保存。</translation>
    </message>
    <message>
        <source>“%1” is kept until you close this tab.</source>
        <translation>“%1”将保留到本标签页关闭。</translation>
    </message>
    <message>
        <source>Nothing was kept: remove the command around the transaction first.</source>
        <translation>未保存任何内容：请先去掉事务外面的命令。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TestDialog</name>
    <message>
        <source>%1 (port of etcd 0.4, for the v2 API)</source>
        <comment>an endpoint</comment>
        <translation>%1（etcd 0.4 的端口，用于 v2 API）</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>&amp;Accept Certificate…</source>
        <translation>接受证书(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Test Again</source>
        <translation>重新测试(&amp;T)</translation>
    </message>
    <message>
        <source>Test %1</source>
        <comment>a connection</comment>
        <translation>测试 %1</translation>
    </message>
    <message>
        <source>Stages</source>
        <translation>各阶段</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>阶段</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>C&amp;opy Report</source>
        <translation>复制报告(&amp;O)</translation>
    </message>
    <message>
        <source>Testing %1…</source>
        <translation>正在测试 %1…</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>SHA-256: %1</source>
        <comment>fingerprint</comment>
        <translation>SHA-256：%1</translation>
    </message>
    <message>
        <source>Valid for: %1</source>
        <translation>适用于：%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>%n endpoint(s) working.</source>
        <translation>
            <numerusform>%n 个端点可用。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>All is well: %n endpoint(s) working.</source>
        <translation>
            <numerusform>一切正常：%n 个端点可用。</numerusform>
        </translation>
    </message>
    <message>
        <source>The v2 API uses the old port of etcd 0.4: %1.</source>
        <translation>v2 API 使用 etcd 0.4 的旧端口：%1。</translation>
    </message>
    <message>
        <source>The test was stopped.</source>
        <translation>测试已停止。</translation>
    </message>
    <message>
        <source>%1, %2: %3 %4</source>
        <comment>an endpoint, a stage, what is wrong, what helps</comment>
        <translation>%1，%2：%3%4</translation>
    </message>
    <message>
        <source>The certificate is valid for: %1.</source>
        <comment>names</comment>
        <translation>证书适用于：%1。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n endpoint(s) working.</source>
        <translation>
            <numerusform>%n 个端点中有 %1 个可用。</numerusform>
        </translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>接受证书</translation>
    </message>
    <message>
        <source>Accept this certificate for %1?</source>
        <translation>为 %1 接受此证书？</translation>
    </message>
    <message>
        <source>SHA-256: %1

Check this fingerprint with the cluster&apos;s administrator. Otherwise an attacker could read and change everything.

%2

The certificate claims, without proof: %3</source>
        <translation>SHA-256：%1

请与集群管理员核对此指纹，否则攻击者可能读取并篡改所有内容。

%2

证书自称（未经证实）：%3</translation>
    </message>
    <message>
        <source>&amp;Accept</source>
        <translation>接受(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Do Not Accept</source>
        <translation>不接受(&amp;D)</translation>
    </message>
</context>
<context>
    <name>etcdscope::ThreeSides</name>
    <message>
        <source>Comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Base, %1</source>
        <translation>基准，%1</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>Theirs, %1</source>
        <translation>对方的，%1</translation>
    </message>
    <message>
        <source>Theirs: deleted</source>
        <translation>对方的：已删除</translation>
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
        <translation>r %1 之前已压缩</translation>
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
        <translation>例如 90 s、10 min、1 h 30 min 或 7 d。也可以填结束时间：14:30、2030-01-31 18:00</translation>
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
        <translation>1 d</translation>
    </message>
    <message>
        <source>“%1” is not a valid TTL. Enter a number with a unit, for example 90 s, 10 min or 7 d, or a future time such as 14:30.</source>
        <translation>“%1”不是有效的 TTL。请输入带单位的数字，如 90 s、10 min 或 7 d，或将来的时间，如 14:30。</translation>
    </message>
    <message>
        <source>none, or e.g. 90 s, 10 min, 14:30</source>
        <translation>无，或例如 90 s、10 min、14:30</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>This TTL ends in %1, at %2, unless it is renewed.</source>
        <translation>如不续期，此 TTL 将在 %1 后（%2）结束。</translation>
    </message>
    <message>
        <source>This TTL ends in %1, on %2 at %3, unless it is renewed.</source>
        <translation>如不续期，此 TTL 将在 %1 后（%2 %3）结束。</translation>
    </message>
    <message>
        <source>A TTL has at most %1 seconds.</source>
        <translation>TTL 最多为 %1 秒。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeToLivePanel</name>
    <message>
        <source>Refreshing stopped. %1</source>
        <translation>刷新已停止。%1</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>%1 后过期</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>Does not expire</source>
        <translation>永不过期</translation>
    </message>
    <message>
        <source>Staged</source>
        <translation>已暂存</translation>
    </message>
    <message>
        <source>When this directory expires, everything in it is deleted. That cannot be undone.</source>
        <translation>此目录过期时，其中所有内容都会被删除，且无法撤销。</translation>
    </message>
    <message>
        <source>Removed at %1</source>
        <translation>已在%1 移除</translation>
    </message>
    <message>
        <source>Set at %1</source>
        <translation>已在%1 设置</translation>
    </message>
    <message>
        <source>Refreshed at %1</source>
        <translation>已在%1 刷新</translation>
    </message>
    <message>
        <source>Nothing was written because somebody else changed it first.</source>
        <translation>他人已抢先修改，未写入任何内容。</translation>
    </message>
    <message>
        <source>Nothing was written because it expired or was deleted.</source>
        <translation>它已过期或被删除，未写入任何内容。</translation>
    </message>
    <message>
        <source>The cluster did not answer, so the TTL may or may not have changed. Reloading…</source>
        <translation>集群未响应，TTL 可能已修改，也可能没有。正在重新加载…</translation>
    </message>
    <message>
        <source>Refreshing stopped</source>
        <translation>刷新已停止</translation>
    </message>
    <message>
        <source>Refreshing, TTL %1</source>
        <translation>持续刷新中，TTL %1</translation>
    </message>
    <message>
        <source>Refreshing stopped: it expired or was deleted.</source>
        <translation>刷新已停止：它已过期或被删除。</translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else replaced it.</source>
        <translation>刷新已停止：它已被他人替换。</translation>
    </message>
    <message>
        <source>Refreshing stopped: somebody else removed the TTL.</source>
        <translation>刷新已停止：TTL 已被他人移除。</translation>
    </message>
    <message>
        <source>Refreshing stopped: the cluster did not answer. It may expire.</source>
        <translation>刷新已停止：集群未响应。它可能会过期。</translation>
    </message>
    <message>
        <source>Refreshing stopped, so it will expire. %1</source>
        <translation>刷新已停止，它将会过期。%1</translation>
    </message>
    <message>
        <source>Not staged: its deletion is staged already</source>
        <translation>未暂存：已暂存对它的删除</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimeTravelPage</name>
    <message>
        <source>Enter a revision from %1 to %2.</source>
        <translation>请输入 %1 到 %2 之间的修订版本。</translation>
    </message>
    <message>
        <source>Reading the history…</source>
        <translation>正在读取历史…</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>&amp;Revision</source>
        <translation>修订版本(&amp;R)</translation>
    </message>
    <message>
        <source>Back to Now</source>
        <translation>回到当前</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted. This is %2, the oldest that is left.</source>
        <translation>修订版本 %1 已被压缩。现在显示的是现存最早的 %2。</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet. This is %2, the newest.</source>
        <translation>修订版本 %1 尚不存在。现在显示的是最新的 %2。</translation>
    </message>
    <message>
        <source>All keys as they were at r %1</source>
        <translation>r %1 时的所有键</translation>
    </message>
    <message>
        <source>%1 as it was at r %2</source>
        <translation>r %2 时的 %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln revision(s) ago · read-only</source>
        <translation>
            <numerusform>%1 · %Ln 个修订版本之前 · 只读</numerusform>
        </translation>
    </message>
    <message>
        <source>“Now” is r %1. Keys have changed since.</source>
        <translation>“当前”指 r %1。此后键又有变化。</translation>
    </message>
    <message>
        <source>Compare Again</source>
        <translation>重新比较</translation>
    </message>
    <message>
        <source>Enter a revision from %1 to %2, or a time such as “14:00”.</source>
        <translation>请输入 %1 到 %2 之间的修订版本，或“14:00”这样的时间。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimelineCharts</name>
    <message>
        <source>Charts and events over time</source>
        <translation>随时间变化的图表和事件</translation>
    </message>
    <message>
        <source>Choose another chart</source>
        <translation>选择其他图表</translation>
    </message>
    <message>
        <source>highest</source>
        <translation>最高值</translation>
    </message>
    <message>
        <source>highest, of %1</source>
        <translation>最高值，来自 %1</translation>
    </message>
    <message>
        <source>of %1</source>
        <comment>a member</comment>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>%1: %2 %3</source>
        <translation>%1：%2 %3</translation>
    </message>
    <message>
        <source>Not recorded from %1 to %2</source>
        <translation>%1 至 %2 未记录</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>还有 %1 项</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>未记录</translation>
    </message>
    <message>
        <source>quota %1</source>
        <translation>配额 %1</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Only logs tell of the time from %1 to %2</source>
        <translation>%1 至 %2 仅有日志</translation>
    </message>
    <message>
        <source>only logs tell of this time</source>
        <translation>这段时间仅有日志</translation>
    </message>
</context>
<context>
    <name>etcdscope::TimelinePage</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>&amp;Keys at This Time</source>
        <translation>此时的键(&amp;K)</translation>
    </message>
    <message>
        <source>Select an event or a time in the timeline first.</source>
        <translation>请先在时间线中选择事件或时间。</translation>
    </message>
    <message>
        <source>&amp;Find Events</source>
        <translation>查找事件(&amp;F)</translation>
    </message>
    <message>
        <source>Slow Re&amp;quests</source>
        <translation>慢请求(&amp;Q)</translation>
    </message>
    <message>
        <source>The timeline shows no log.</source>
        <translation>时间线中没有显示日志。</translation>
    </message>
    <message>
        <source>&amp;Back to the Span Before</source>
        <translation>返回上一个时间范围(&amp;B)</translation>
    </message>
    <message>
        <source>Drag in the charts to choose a span first.</source>
        <translation>请先在图表中拖动以选择时间范围。</translation>
    </message>
    <message>
        <source>Save &amp;Report…</source>
        <translation>保存报告(&amp;R)…</translation>
    </message>
    <message>
        <source>More actions for the timeline</source>
        <translation>时间线的更多操作</translation>
    </message>
    <message>
        <source>recorded since %1</source>
        <translation>自 %1 起记录</translation>
    </message>
    <message>
        <source>Recorded while this tab is connected, and kept for the next start.</source>
        <translation>在此标签页连接期间记录，并保留到下次启动。</translation>
    </message>
    <message>
        <source>Recorded while this tab is connected, and forgotten when it closes.</source>
        <translation>在此标签页连接期间记录，关闭后不保留。</translation>
    </message>
    <message>
        <source>A log of etcd fills in the past: elections, starts, panics and slow requests.</source>
        <translation>etcd 的日志可以补全过去：选举、启动、panic 和慢请求。</translation>
    </message>
    <message>
        <source>Reading the logs…</source>
        <translation>正在读取日志…</translation>
    </message>
    <message>
        <source>No events are known in this span</source>
        <translation>此时间范围内没有已知事件</translation>
    </message>
    <message>
        <source>Nothing has happened since %1.</source>
        <translation>自 %1 以来没有发生任何事件。</translation>
    </message>
    <message>
        <source>No log has been added</source>
        <translation>尚未添加日志</translation>
    </message>
    <message>
        <source>&amp;Keys Before This</source>
        <translation>此前的键(&amp;K)</translation>
    </message>
    <message>
        <source>The log of this event may be of another cluster.</source>
        <translation>此事件的日志可能来自另一个集群。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TlsGroup</name>
    <message>
        <source>&amp;Use These Files</source>
        <translation>使用这些文件(&amp;U)</translation>
    </message>
    <message>
        <source>Use These Files</source>
        <translation>使用这些文件</translation>
    </message>
    <message>
        <source>Certificate authority</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>客户端私钥</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>口令</translation>
    </message>
    <message>
        <source>Server name</source>
        <translation>服务器名称</translation>
    </message>
    <message>
        <source>Accepted certificates</source>
        <translation>已接受的证书</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>No longer accept these certificates</source>
        <translation>不再接受这些证书</translation>
    </message>
    <message>
        <source>System certificates</source>
        <translation>系统证书</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Saved, or asked when needed</source>
        <translation>已保存，或在需要时询问</translation>
    </message>
    <message>
        <source>Same as the endpoint&apos;s host</source>
        <translation>与端点的主机名相同</translation>
    </message>
    <message>
        <source>TLS settings only apply to https:// endpoints.</source>
        <translation>TLS 设置仅对 https:// 端点生效。</translation>
    </message>
    <message>
        <source>Certificate &amp;authority:</source>
        <translation>CA 证书(&amp;A)：</translation>
    </message>
    <message>
        <source>Client c&amp;ertificate:</source>
        <translation>客户端证书(&amp;E)：</translation>
    </message>
    <message>
        <source>Client &amp;key:</source>
        <translation>客户端私钥(&amp;K)：</translation>
    </message>
    <message>
        <source>&amp;Passphrase:</source>
        <translation>口令(&amp;P)：</translation>
    </message>
    <message>
        <source>Server &amp;name:</source>
        <translation>服务器名称(&amp;N)：</translation>
    </message>
    <message>
        <source>Accepted certificates:</source>
        <translation>已接受的证书：</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>This connection trusts only these server certificates, even if they are not valid.</source>
        <translation>此连接只信任这些服务器证书，即使它们无效。</translation>
    </message>
    <message>
        <source>The certificates of %1 are in %2.</source>
        <comment>an installer, a folder</comment>
        <translation>%1 的证书位于 %2。</translation>
    </message>
    <message>
        <source>%1 keeps its certificates in %2, but you may not read them. Copy that folder as root, and choose %3 in the copy as the authority.</source>
        <comment>an installer, a folder, a file</comment>
        <translation>%1 的证书位于 %2，但你没有读取权限。请以 root 身份复制该文件夹，并选择副本中的 %3 作为 CA 证书。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransactionPage</name>
    <message>
        <source>Keep former values</source>
        <translation>保留旧值</translation>
    </message>
    <message>
        <source>Transaction on %1</source>
        <translation>%1 上的事务</translation>
    </message>
    <message>
        <source>Compare and swap on %1</source>
        <translation>在 %1 上比较并交换</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>模板</translation>
    </message>
    <message>
        <source>Copy As</source>
        <translation>复制为</translation>
    </message>
    <message>
        <source>Back to Changes</source>
        <translation>返回“变更”</translation>
    </message>
    <message>
        <source>In words</source>
        <translation>文字描述</translation>
    </message>
    <message>
        <source>Responses of the last run</source>
        <translation>上次执行的响应</translation>
    </message>
    <message>
        <source>Undo needs them. This user must be allowed to read the keys.</source>
        <translation>撤销需要旧值。此用户必须有权读取这些键。</translation>
    </message>
    <message>
        <source>Nothing was copied. %1</source>
        <translation>未复制。%1</translation>
    </message>
    <message>
        <source>etcdctl cannot nest transactions, and cannot compare ranges or leases.</source>
        <translation>etcdctl 不支持嵌套事务，也不能比较范围或租约。</translation>
    </message>
    <message>
        <source>etcdctl &amp;Command</source>
        <translation>etcdctl 命令(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Input for etcdctl txn</source>
        <translation>etcdctl txn 的输入(&amp;I)</translation>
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
        <translation>python-etcd3 不能比较或保留租约、保留值，也不支持带选项的 get。</translation>
    </message>
    <message>
        <source>The template has replaced what you typed.</source>
        <translation>模板已替换你输入的内容。</translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation>正在等待集群…</translation>
    </message>
    <message>
        <source>Run…</source>
        <translation>执行…</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>执行</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Ctrl+Enter</translation>
    </message>
    <message>
        <source>It is not known whether it ran. Look at the keys before you run it again. %1</source>
        <translation>不知道是否已执行。再次执行前请先检查这些键。%1</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>未写入任何内容。%1</translation>
    </message>
    <message>
        <source>A put can only keep the lease or the value of a key that exists. Choose “no lease”.</source>
        <translation>put 只能为已存在的键保留租约或值。请选择“无租约”。</translation>
    </message>
    <message>
        <source>It ran at %1.</source>
        <translation>已在%1 执行。</translation>
    </message>
    <message>
        <source>All comparisons held. “Then” ran at %1.</source>
        <translation>比较全部成立。已在%1 执行“则”分支。</translation>
    </message>
    <message>
        <source>A comparison failed. “Else” ran at %1.</source>
        <translation>有比较不成立。已在%1 执行“否则”分支。</translation>
    </message>
    <message>
        <source>A comparison failed at %1. Nothing was written.</source>
        <translation>在%1 有比较不成立。未写入任何内容。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransferPage</name>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
</context>
<context>
    <name>etcdscope::TransferWorkspace</name>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Import and Copy</source>
        <translation>导入和复制</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>A copy is not finished. See Transfer.</source>
        <translation>有复制尚未完成，请查看“传输”。</translation>
    </message>
    <message>
        <source>Copy to</source>
        <translation>复制到</translation>
    </message>
    <message>
        <source>Copy to:</source>
        <translation>复制到：</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>传输</translation>
    </message>
    <message>
        <source>First open the destination cluster in another tab.</source>
        <translation>请先在另一个标签页中打开目标集群。</translation>
    </message>
    <message>
        <source>Restore a Namespace</source>
        <translation>恢复命名空间</translation>
    </message>
</context>
<context>
    <name>etcdscope::TroubleMenu</name>
    <message>
        <source>Cause Trouble</source>
        <translation>制造故障</translation>
    </message>
    <message>
        <source>Stop the &amp;Leader</source>
        <translation>停止 Leader(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Start Stopped Members</source>
        <translation>启动已停止的成员(&amp;S)</translation>
    </message>
    <message>
        <source>Fill the &amp;Quota</source>
        <translation>写满配额(&amp;Q)</translation>
    </message>
    <message>
        <source>Breaks the playground, so that you can practise the recovery</source>
        <translation>让演练场出故障，以便练习恢复</translation>
    </message>
    <message>
        <source>No member was stopped: none says that it leads.</source>
        <translation>未停止任何成员：没有成员报告自己是 Leader。</translation>
    </message>
    <message>
        <source>%1 has ended by itself.</source>
        <translation>%1 已自行退出。</translation>
    </message>
    <message>
        <source>You have stopped the leader, %1.</source>
        <translation>你已停止 Leader %1。</translation>
    </message>
    <message>
        <source>These members are stopped: %1.</source>
        <translation>以下成员已停止：%1。</translation>
    </message>
    <message>
        <source>Start Again</source>
        <translation>重新启动</translation>
    </message>
    <message>
        <source>Filling the database…</source>
        <translation>正在写满数据库…</translation>
    </message>
    <message>
        <source>Old versions of %1 have filled the quota.</source>
        <translation>%1 的旧版本已写满配额。</translation>
    </message>
    <message>
        <source>Show What Helps</source>
        <translation>查看解决办法</translation>
    </message>
    <message>
        <source>The quota was not reached. Try again.</source>
        <translation>未达到配额。请重试。</translation>
    </message>
    <message>
        <source>The quota could not be filled. %1</source>
        <translation>无法写满配额。%1</translation>
    </message>
    <message>
        <source>The playground&apos;s etcd has stopped.</source>
        <translation>演练场的 etcd 已停止。</translation>
    </message>
    <message>
        <source>Start the stopped members first.</source>
        <translation>请先启动已停止的成员。</translation>
    </message>
    <message>
        <source>Looking for the leader…</source>
        <translation>正在查找 Leader…</translation>
    </message>
    <message>
        <source>All members are running.</source>
        <translation>所有成员都在运行。</translation>
    </message>
    <message>
        <source>The quota is full already.</source>
        <translation>配额已经写满。</translation>
    </message>
    <message>
        <source>Start a &amp;Runaway Writer</source>
        <translation>启动失控的写入方(&amp;R)</translation>
    </message>
    <message>
        <source>Stop the Runaway &amp;Writer</source>
        <translation>停止失控的写入方(&amp;W)</translation>
    </message>
    <message>
        <source>You have stopped the runaway writer.</source>
        <translation>您已停止失控的写入方。</translation>
    </message>
    <message>
        <source>A client rewrites one key four times a second, for five minutes.</source>
        <translation>一个客户端每秒重写同一个键四次，持续五分钟。</translation>
    </message>
    <message>
        <source>Find It in Usage</source>
        <translation>在“用量”中查找</translation>
    </message>
    <message>
        <source>Stop the Writer</source>
        <translation>停止写入方</translation>
    </message>
    <message>
        <source>The runaway writer has ended after five minutes.</source>
        <translation>失控的写入方已在五分钟后结束。</translation>
    </message>
    <message>
        <source>The runaway writer has ended, because the quota is full.</source>
        <translation>配额已满，失控的写入方已结束。</translation>
    </message>
    <message>
        <source>%1 Its old revisions stay until you compact and defragment.</source>
        <translation>%1在压缩历史并进行碎片整理之前，它的旧修订版本仍会保留。</translation>
    </message>
    <message>
        <source>The runaway writer is running.</source>
        <translation>失控的写入方正在运行。</translation>
    </message>
    <message>
        <source>No runaway writer is running.</source>
        <translation>没有失控的写入方在运行。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TunnelGroup</name>
    <message>
        <source>Tunnel</source>
        <translation>隧道</translation>
    </message>
    <message>
        <source>SSH server</source>
        <translation>SSH 服务器</translation>
    </message>
    <message>
        <source>Jump hosts</source>
        <translation>跳板机</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>私钥文件</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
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
        <translation>user@host:port，或 ~/.ssh/config 中的名称</translation>
    </message>
    <message>
        <source>Optional, separated by commas</source>
        <translation>可选，以逗号分隔</translation>
    </message>
    <message>
        <source>The agent, or as in ~/.ssh/config</source>
        <translation>使用 ssh-agent，或按 ~/.ssh/config</translation>
    </message>
    <message>
        <source>T&amp;unnel:</source>
        <translation>隧道(&amp;U)：</translation>
    </message>
    <message>
        <source>SS&amp;H server:</source>
        <translation>SSH 服务器(&amp;H)：</translation>
    </message>
    <message>
        <source>&amp;Jump hosts:</source>
        <translation>跳板机(&amp;J)：</translation>
    </message>
    <message>
        <source>&amp;Key file:</source>
        <translation>私钥文件(&amp;K)：</translation>
    </message>
    <message>
        <source>&amp;Context:</source>
        <translation>上下文(&amp;C)：</translation>
    </message>
    <message>
        <source>&amp;Namespace:</source>
        <translation>命名空间(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;Pod or service:</source>
        <translation>Pod 或服务(&amp;P)：</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>上下文</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Pod or service</source>
        <translation>Pod 或服务</translation>
    </message>
    <message>
        <source>There are no proposals. %1</source>
        <comment>why</comment>
        <translation>没有可选项。%1</translation>
    </message>
    <message>
        <source>Enter the SSH server as host, user@host or user@host:port.</source>
        <translation>请按 host、user@host 或 user@host:port 的格式输入 SSH 服务器。</translation>
    </message>
    <message>
        <source>Enter each jump host as host, user@host or user@host:port.</source>
        <translation>请按 host、user@host 或 user@host:port 的格式输入每台跳板机。</translation>
    </message>
    <message>
        <source>Enter the full path of the key file.</source>
        <translation>请输入私钥文件的完整路径。</translation>
    </message>
    <message>
        <source>Choose a context.</source>
        <translation>请选择上下文。</translation>
    </message>
    <message>
        <source>Choose a namespace.</source>
        <translation>请选择命名空间。</translation>
    </message>
    <message>
        <source>Choose a pod or service, such as pod/etcd-0 or service/etcd.</source>
        <translation>请选择 Pod 或服务，例如 pod/etcd-0 或 service/etcd。</translation>
    </message>
    <message>
        <source>Enter the endpoints as the SSH server sees them: 127.0.0.1 is that server. The proxy under Network is not used.</source>
        <translation>端点请按 SSH 服务器看到的地址填写：127.0.0.1 指该服务器。“网络”中的代理不会生效。</translation>
    </message>
    <message>
        <source>The first endpoint stands for the pod or service. Give it the port of etcd, and a host that is in the certificate, such as 127.0.0.1:2379. Other members cannot be reached. Other users of this computer can use the tunnel too.</source>
        <translation>第一个端点代表该 Pod 或服务。请填写 etcd 的端口和证书中包含的主机，例如 127.0.0.1:2379。无法连接其他成员。本机的其他用户也能使用此隧道。</translation>
    </message>
    <message>
        <source>A tunnel reaches a cluster through the installed ssh or kubectl.</source>
        <translation>隧道通过已安装的 ssh 或 kubectl 访问集群。</translation>
    </message>
    <message>
        <source>Asking kubectl…</source>
        <translation>正在查询 kubectl…</translation>
    </message>
    <message>
        <source>kubectl found none.</source>
        <translation>kubectl 未找到任何结果。</translation>
    </message>
    <message>
        <source>For example %1</source>
        <translation>例如 %1</translation>
    </message>
    <message>
        <source>You are not allowed to list these. Type the name.</source>
        <translation>您无权列出这些项。请输入名称。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnEditor</name>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>The input of etcdctl txn: comparisons, an empty line, operations for success, an empty line, operations for failure.</source>
        <translation>etcdctl txn 的输入：比较条件、空行、成功时的操作、空行、失败时的操作。</translation>
    </message>
    <message>
        <source>Form</source>
        <translation>表单</translation>
    </message>
    <message>
        <source>This transaction is too long for the form.</source>
        <translation>此事务太长，无法用表单显示。</translation>
    </message>
    <message>
        <source>The form has no field for a part of this text.</source>
        <translation>此文本的部分内容在表单中没有对应字段。</translation>
    </message>
    <message>
        <source>Only the transaction is taken from this command. It runs in this tab, whatever endpoints and user the command names.</source>
        <translation>只采用此命令中的事务。无论命令指定了哪些端点和用户，事务都在此标签页中运行。</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnForm</name>
    <message>
        <source>If</source>
        <translation>如果</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>则</translation>
    </message>
    <message>
        <source>Else</source>
        <translation>否则</translation>
    </message>
    <message>
        <source>Add Comparison</source>
        <translation>添加比较</translation>
    </message>
    <message>
        <source>Add Operation</source>
        <translation>添加操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::TxnRow</name>
    <message>
        <source>Operation</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>prefix</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>from</source>
        <translation>起始于</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>End of the range</source>
        <translation>范围终点</translation>
    </message>
    <message>
        <source>Relation</source>
        <translation>关系</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>无租约</translation>
    </message>
    <message>
        <source>keep lease</source>
        <translation>保留租约</translation>
    </message>
    <message>
        <source>Choose one, or type the ID of a lease</source>
        <translation>选择一项，或输入租约 ID</translation>
    </message>
    <message>
        <source>Remove this row</source>
        <translation>移除此行</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>存在</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>create revision</source>
        <translation>创建修订版本</translation>
    </message>
    <message>
        <source>mod revision</source>
        <translation>修改修订版本</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>put</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>get</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>nested</source>
        <translation>嵌套</translation>
    </message>
    <message>
        <source>Any text. Other bytes: \x00 to \xff. A line break is \x0a.</source>
        <translation>任意文本。其他字节：\x00 到 \xff。换行写作 \x0a。</translation>
    </message>
    <message>
        <source>Lease ID</source>
        <translation>租约 ID</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation>范围的终点必须在起始键之后。</translation>
    </message>
    <message>
        <source>Enter a number to compare the %1 with.</source>
        <translation>请输入要与%1比较的数字。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UndoNote</name>
    <message>
        <source>The former values cannot be kept on disk (%1). You can go on, but undo is lost when this tab is closed.</source>
        <translation>无法将旧值保留到磁盘（%1）。可以继续，但关闭本标签页后将无法撤销。</translation>
    </message>
    <message numerus="yes">
        <source>To make room for this change, “What I changed” forgets its oldest %Ln change(s).</source>
        <translation>
            <numerusform>为给这次修改腾出空间，“我的修改”将丢弃最早的 %Ln 条修改。</numerusform>
        </translation>
    </message>
    <message>
        <source>If the deleted keys take more than %1, “What I changed” forgets its oldest changes.</source>
        <translation>如果被删除的键超过 %1，“我的修改”将丢弃最早的修改。</translation>
    </message>
</context>
<context>
    <name>etcdscope::Undoer</name>
    <message>
        <source>There is no write to undo.</source>
        <translation>没有可撤销的写入。</translation>
    </message>
    <message>
        <source>Keys are still being written.</source>
        <translation>还有键正在写入。</translation>
    </message>
    <message>
        <source>This cannot be undone: the former values are not known.</source>
        <translation>旧值未知，无法撤销。</translation>
    </message>
    <message>
        <source>No answer came, so it is not known whether it was undone. The undo is staged. Applying it is safe.</source>
        <translation>未收到响应，不知道是否已撤销。撤销操作已暂存，应用它是安全的。</translation>
    </message>
    <message>
        <source>Nothing was written, and the undo is staged. %1</source>
        <translation>未写入任何内容，撤销操作已暂存。%1</translation>
    </message>
    <message>
        <source>The lease of the key has ended.</source>
        <translation>该键的租约已结束。</translation>
    </message>
    <message>
        <source>The key has changed meanwhile.</source>
        <translation>该键在此期间已被修改。</translation>
    </message>
    <message numerus="yes">
        <source>The undo is staged: %Ln change(s). Nothing is written until you apply.</source>
        <translation>
            <numerusform>撤销操作已暂存，共 %Ln 项变更。应用之前不会写入任何内容。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was staged.</source>
        <translation>未暂存任何内容。</translation>
    </message>
    <message>
        <source>Apply also writes what was staged before.</source>
        <translation>应用时也会写入之前暂存的变更。</translation>
    </message>
    <message>
        <source>The keys are being read, to find out what was written.</source>
        <translation>正在读取这些键，以确定写入了哪些内容。</translation>
    </message>
    <message>
        <source>The lease that this change gave its keys is not known. Keys that exist keep the lease they have.</source>
        <translation>这次修改为键设置的租约未知。现有的键保留其当前租约。</translation>
    </message>
    <message>
        <source>Keys of locks are not created again, because nobody would release them.</source>
        <translation>锁的键不会重新创建，因为没有人会释放它们。</translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) with a staged change. Apply or discard what is staged first.</source>
        <translation>
            <numerusform>已排除 %Ln 个已有暂存变更的键。请先应用或丢弃暂存的内容。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Left out %Ln key(s) whose former value is not known.</source>
        <translation>
            <numerusform>已排除 %Ln 个原值未知的键。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageBar</name>
    <message>
        <source>Parts of the database file</source>
        <translation>数据库文件的组成</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Quota %1</source>
        <translation>配额 %1</translation>
    </message>
    <message>
        <source>Quota not known</source>
        <translation>配额未知</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>剩余 %1</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageBreakdown</name>
    <message>
        <source>Filter by key or field</source>
        <translation>按键或字段筛选</translation>
    </message>
    <message>
        <source>Filter Rows</source>
        <translation>筛选行</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>用量</translation>
    </message>
    <message>
        <source>Press Enter to filter.</source>
        <translation>按 Enter 键筛选。</translation>
    </message>
    <message>
        <source>The rows change when all keys are read.</source>
        <translation>读取完所有键后，各行才会更新。</translation>
    </message>
    <message>
        <source>The rows are still those of the choice before.</source>
        <translation>各行仍对应之前的选择。</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>There are no keys, and no old revisions.</source>
        <translation>没有键，也没有旧修订版本。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageGains</name>
    <message>
        <source>Compact…</source>
        <translation>压缩…</translation>
    </message>
    <message>
        <source>Defragment…</source>
        <translation>碎片整理…</translation>
    </message>
    <message>
        <source>Revision to compact to</source>
        <translation>压缩到的修订版本</translation>
    </message>
    <message>
        <source>to revision</source>
        <translation>至修订版本</translation>
    </message>
    <message>
        <source>Stop the writer first, or it is full again in about %1.</source>
        <translation>请先停止写入方，否则约 %1后会再次写满。</translation>
    </message>
    <message>
        <source>Enter a revision from %1 to %2.</source>
        <translation>请输入 %1 到 %2 之间的修订版本。</translation>
    </message>
    <message>
        <source>What another compaction frees is not known.</source>
        <translation>再次压缩能释放多少空间尚不清楚。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageGroupBar</name>
    <message>
        <source>Group by</source>
        <translation>分组依据</translation>
    </message>
    <message>
        <source>Field or fact to group by</source>
        <translation>用于分组的字段或属性</translation>
    </message>
    <message>
        <source>The newest manager in the managedFields of an object</source>
        <translation>对象的 managedFields 中最新的 manager</translation>
    </message>
    <message>
        <source>etcd does not say who writes, and no object here has managedFields.</source>
        <translation>etcd 不会说明写入者是谁，且此处没有对象带有 managedFields。</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>Level %1, such as “%2”</source>
        <translation>第 %1 级，例如“%2”</translation>
    </message>
    <message>
        <source>Field or Fact…</source>
        <translation>字段或属性…</translation>
    </message>
    <message>
        <source>Type a field such as metadata.name, or a fact such as @lease.</source>
        <translation>请输入字段（如 metadata.name）或属性（如 @lease）。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageHead</name>
    <message>
        <source>More actions for Usage</source>
        <translation>用量的更多操作</translation>
    </message>
    <message>
        <source>Exact at r %1</source>
        <translation>r %1 时的精确值</translation>
    </message>
    <message>
        <source>Sizes are estimated</source>
        <translation>大小为估算值</translation>
    </message>
    <message>
        <source>Read at %1.</source>
        <translation>读取于 %1。</translation>
    </message>
    <message>
        <source>Estimated at %1, from the number of versions and the present size of each key.</source>
        <translation>估算于 %1，依据是每个键的版本数和当前大小。</translation>
    </message>
    <message>
        <source>Finding out what fills the database…</source>
        <translation>正在查明数据库的占用情况…</translation>
    </message>
    <message>
        <source>What fills the database is not known.</source>
        <translation>数据库的占用情况未知。</translation>
    </message>
    <message>
        <source>Estimating, keys read: %1</source>
        <translation>正在估算，已读取的键：%1</translation>
    </message>
    <message>
        <source>Receiving the snapshot: %1</source>
        <translation>正在接收快照：%1</translation>
    </message>
    <message>
        <source>Reading the snapshot…</source>
        <translation>正在读取快照…</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageMapCaption</name>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>old</source>
        <translation>旧</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>overhead</source>
        <translation>开销</translation>
    </message>
    <message>
        <source>Space in %1</source>
        <translation>%1 中的空间</translation>
    </message>
    <message>
        <source>Space of all rows</source>
        <translation>所有行的空间</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageRowActions</name>
    <message>
        <source>Usage</source>
        <translation>用量</translation>
    </message>
    <message>
        <source>Show Keys</source>
        <translation>显示键</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Copy Name</source>
        <translation>复制名称</translation>
    </message>
    <message>
        <source>Open Key</source>
        <translation>打开键</translation>
    </message>
    <message>
        <source>No row is selected.</source>
        <translation>未选择任何行。</translation>
    </message>
    <message>
        <source>No query finds exactly this group. Open the group, and choose one of its keys.</source>
        <translation>没有查询能恰好找到此分组。请展开分组并选择其中一个键。</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot.</source>
        <translation>快照中的内容不会变化。</translation>
    </message>
    <message>
        <source>This row has no name.</source>
        <translation>此行没有名称。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageSummary</name>
    <message>
        <source>No member tells the size of its database file.</source>
        <translation>没有成员告知其数据库文件的大小。</translation>
    </message>
    <message>
        <source>Database file %1</source>
        <translation>数据库文件 %1</translation>
    </message>
    <message>
        <source>on %1, which has the largest</source>
        <translation>位于 %1（各成员中最大）</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>位于 %1</translation>
    </message>
    <message>
        <source>Full in about %1 at %2/s</source>
        <translation>按 %2/s 计，约 %1后写满</translation>
    </message>
    <message>
        <source>Reading was stopped. These are the figures from before.</source>
        <translation>读取已停止。这些是之前的数据。</translation>
    </message>
    <message>
        <source>Reading was stopped.</source>
        <translation>读取已停止。</translation>
    </message>
    <message>
        <source>These figures are from %1. The history was compacted since.</source>
        <translation>这些数据来自 %1。此后历史已被压缩。</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>These figures are from %1. The file has %2 now, of which %3 are in use.</source>
        <translation>这些数据来自 %1。文件现在为 %2，其中 %3 在使用。</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageTable</name>
    <message>
        <source>Space and writes</source>
        <translation>空间和写入</translation>
    </message>
    <message>
        <source>&amp;Sort By</source>
        <translation>排序方式(&amp;S)</translation>
    </message>
    <message>
        <source>Total size</source>
        <translation>总大小</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageTreemap</name>
    <message>
        <source>Map of the space</source>
        <translation>空间分布图</translation>
    </message>
</context>
<context>
    <name>etcdscope::UsageWorkspace</name>
    <message>
        <source>&amp;Measure Exactly…</source>
        <translation>精确测量(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>刷新(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Select the &amp;Largest</source>
        <translation>选中最大项(&amp;L)</translation>
    </message>
    <message>
        <source>The tab is not connected.</source>
        <translation>此标签页未连接。</translation>
    </message>
    <message>
        <source>The database is being measured.</source>
        <translation>正在测量数据库。</translation>
    </message>
    <message>
        <source>The figures of a snapshot are exact.</source>
        <translation>快照的数据是精确的。</translation>
    </message>
    <message>
        <source>This needs the role root. Sign in as a user who has it.</source>
        <translation>需要 root 角色。请以拥有该角色的用户登录。</translation>
    </message>
    <message>
        <source>Nothing is being read.</source>
        <translation>当前没有在读取。</translation>
    </message>
    <message>
        <source>No key or folder is known to take a third of the file.</source>
        <translation>没有已知占用文件三分之一的键或文件夹。</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>用量</translation>
    </message>
    <message>
        <source>The v2 API keeps its keys in memory. It has no database file, no old revisions and no quota.</source>
        <translation>v2 API 将键保存在内存中，没有数据库文件、旧修订版本和配额。</translation>
    </message>
    <message>
        <source>The database was not measured. %1</source>
        <translation>未能测量数据库。%1</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueBar</name>
    <message>
        <source>Reads the value in another format. No byte is changed.</source>
        <translation>以其他格式读取该值，不会改动任何字节。</translation>
    </message>
    <message>
        <source>More actions for the value</source>
        <translation>更多值操作</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueChangeView</name>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>No value</source>
        <translation>没有值</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueEditor</name>
    <message>
        <source>Value as text</source>
        <translation>值的文本形式</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>detected: %1</source>
        <translation>检测到：%1</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>chosen: %1</source>
        <translation>已选定：%1</translation>
    </message>
    <message>
        <source>Value as formatted %1</source>
        <translation>格式化为 %1 的值</translation>
    </message>
    <message>
        <source>formatting…</source>
        <translation>正在格式化…</translation>
    </message>
    <message>
        <source>loading %1 %</source>
        <translation>正在加载 %1%</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>图片</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFiles</name>
    <message>
        <source>Load Value from File</source>
        <translation>从文件加载值</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 is not a file.</source>
        <translation>未加载：%1 不是文件。</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 could not be read. %2</source>
        <translation>未加载：无法读取 %1。%2</translation>
    </message>
    <message>
        <source>Nothing was loaded: the value is being saved. Try again in a moment.</source>
        <translation>未加载：正在保存该值。请稍后重试。</translation>
    </message>
    <message>
        <source>%1 is identical to the current value.</source>
        <translation>%1 与当前值完全相同。</translation>
    </message>
    <message>
        <source>Loaded %1 (%2). Not saved to the cluster yet.</source>
        <translation>已加载 %1（%2），尚未保存到集群。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Save Value to File</source>
        <translation>将值保存到文件</translation>
    </message>
    <message>
        <source>Saved to %1: %2.</source>
        <translation>已保存到 %1：%2。</translation>
    </message>
    <message>
        <source>The value could not be saved to %1. %2</source>
        <translation>无法将值保存到 %1。%2</translation>
    </message>
    <message>
        <source>Loading %1…</source>
        <translation>正在加载 %1…</translation>
    </message>
    <message>
        <source>Loading %1: %2 of %3</source>
        <translation>正在加载 %1：%2 / %3</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Nothing was loaded: %1 is too large. %2</source>
        <translation>未加载：%1 太大。%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueFinder</name>
    <message>
        <source>Find in value</source>
        <translation>在值中查找</translation>
    </message>
    <message>
        <source>Find text or bytes (\x00 to \xff)</source>
        <translation>查找文本或字节（\x00 到 \xff）</translation>
    </message>
    <message>
        <source>No match</source>
        <translation>无匹配项</translation>
    </message>
    <message>
        <source>%1+</source>
        <translation>%1+</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
</context>
<context>
    <name>etcdscope::ValueNote</name>
    <message>
        <source>Read-only: the Kubernetes API server owns this object. An edit here bypasses its checks.</source>
        <translation>只读：此对象归 Kubernetes API 服务器管理。在此编辑会绕过它的校验。</translation>
    </message>
    <message>
        <source>Edit Anyway</source>
        <translation>仍然编辑</translation>
    </message>
    <message>
        <source>Without a schema, the types of the fields are guessed, and they cannot be edited.</source>
        <translation>没有 Schema 时，字段类型只能推测，且无法编辑。</translation>
    </message>
    <message>
        <source>Edit as Hex</source>
        <translation>以十六进制编辑</translation>
    </message>
    <message>
        <source>Save to File…</source>
        <translation>保存到文件…</translation>
    </message>
    <message>
        <source>%1 The original text is shown.</source>
        <translation>%1现显示原始文本。</translation>
    </message>
    <message>
        <source>Go to Error</source>
        <translation>转到错误处</translation>
    </message>
    <message>
        <source>Byte %1 is not UTF-8, so this value cannot be edited as text.</source>
        <translation>字节 %1 不是 UTF-8，因此该值无法作为文本编辑。</translation>
    </message>
    <message>
        <source>Byte %1 starts a special character, so this value cannot be edited as text.</source>
        <translation>字节 %1 处是特殊字符，因此该值无法作为文本编辑。</translation>
    </message>
    <message>
        <source>The value is still loading. You can edit it once everything is here.</source>
        <translation>值仍在加载，加载完才能编辑。</translation>
    </message>
    <message>
        <source>The line endings of the pasted text were changed to match the value.</source>
        <translation>已将粘贴文本的换行符改为与该值一致。</translation>
    </message>
    <message>
        <source>This value mixes line endings. Each line keeps its own, and Enter repeats that of the current line.</source>
        <translation>此值混用了多种换行符。每行保留原有的换行符，按 Enter 时沿用当前行的换行符。</translation>
    </message>
    <message>
        <source>This value is not UTF-8. It may be text in %1.</source>
        <translation>此值不是 UTF-8，可能是 %1 文本。</translation>
    </message>
    <message>
        <source>Read as %1</source>
        <translation>按 %1 读取</translation>
    </message>
    <message>
        <source>Other Set…</source>
        <translation>其他字符集…</translation>
    </message>
    <message>
        <source>Character Set…</source>
        <translation>字符集…</translation>
    </message>
    <message>
        <source>It has %1 lines; the limit is %2.</source>
        <translation>共 %1 行，上限为 %2。</translation>
    </message>
    <message>
        <source>This text is too large to edit, and only its beginning is shown. %1</source>
        <translation>文本太大，无法编辑，仅显示开头部分。%1</translation>
    </message>
    <message>
        <source>The text is too large to paste. %1 Load the value from a file instead.</source>
        <translation>文本太大，无法粘贴。%1请改为从文件加载值。</translation>
    </message>
    <message>
        <source>Not pasted: with this text, the value is too large to edit. %1</source>
        <translation>未粘贴：加上这段文本后，值太大，无法编辑。%1</translation>
    </message>
    <message>
        <source>%1 What can be read is shown.</source>
        <translation>%1 现显示可以读取的部分。</translation>
    </message>
</context>
<context>
    <name>etcdscope::VerbSource</name>
    <message>
        <source>Unpacking the snapshot: %1%</source>
        <translation>正在解压快照：%1%</translation>
    </message>
    <message>
        <source>Reading the snapshot: %1%</source>
        <translation>正在读取快照：%1%</translation>
    </message>
    <message>
        <source>No endpoints were found in DNS: %1</source>
        <translation>在 DNS 中未找到端点：%1</translation>
    </message>
    <message>
        <source>The connection is not valid: %1</source>
        <translation>连接无效：%1</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>The v2 API keeps no older revisions, so --rev cannot be used.</source>
        <translation>v2 API 不保留较早的修订版本，因此不能使用 --rev。</translation>
    </message>
    <message>
        <source>This connection is limited to %1.</source>
        <translation>此连接仅限于 %1。</translation>
    </message>
    <message>
        <source>This user may only read %1. Other keys are left out.</source>
        <translation>此用户只能读取 %1。其他键已略过。</translation>
    </message>
    <message>
        <source>The cluster also has the v2 API. Its keys are only read with --api v2.</source>
        <translation>该集群还提供 v2 API。只有使用 --api v2 才会读取其中的键。</translation>
    </message>
    <message>
        <source>The v2 API does not list names that begin with “_”.</source>
        <translation>v2 API 不会列出以“_”开头的名称。</translation>
    </message>
    <message>
        <source>Give its authority with --cacert.</source>
        <translation>请用 --cacert 指定其证书颁发机构。</translation>
    </message>
    <message>
        <source>Give one with --cert and --key.</source>
        <translation>请用 --cert 和 --key 指定。</translation>
    </message>
    <message>
        <source>Sign in with --user.</source>
        <translation>请用 --user 登录。</translation>
    </message>
    <message>
        <source>%1 is damaged or has changed: its checksum does not fit. The result may be wrong.</source>
        <translation>%1 已损坏或已更改：校验和不符。结果可能有误。</translation>
    </message>
    <message>
        <source>ssh has a question, but there is no terminal to ask on.</source>
        <translation>ssh 需要提问，但没有可供询问的终端。</translation>
    </message>
    <message>
        <source>Revision %1 does not exist yet. The newest is %2.</source>
        <translation>修订版本 %1 尚不存在。最新的是 %2。</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted. The oldest that is left is %2.</source>
        <translation>修订版本 %1 已被压缩。现存最早的是 %2。</translation>
    </message>
    <message>
        <source>The password is wrong, or there is no user “%1”.</source>
        <translation>密码错误，或用户“%1”不存在。</translation>
    </message>
    <message>
        <source>The user “%1” may not read any keys.</source>
        <translation>用户“%1”无权读取任何键。</translation>
    </message>
    <message>
        <source>The user “%1” may not read %2, only %3.</source>
        <translation>用户“%1”无权读取 %2，只能读取 %3。</translation>
    </message>
    <message>
        <source>The user “%1” may not read all keys. Choose some with --prefix.</source>
        <translation>用户“%1”无权读取所有键。请用 --prefix 选择一部分。</translation>
    </message>
    <message>
        <source>The user “%1” may not read all of %2.</source>
        <translation>用户“%1”无权读取 %2 中的全部键。</translation>
    </message>
    <message>
        <source>This needs the v3 API. The keys of v2 are not in the database file.</source>
        <translation>此操作需要 v3 API。v2 的键不在数据库文件中。</translation>
    </message>
</context>
<context>
    <name>etcdscope::VersionSlider</name>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>%1 gone</source>
        <translation>%1 个已不存在</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>kept here</source>
        <translation>本机保留</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>%1 later</source>
        <translation>之后 %1 个</translation>
    </message>
    <message>
        <source>%1 earlier</source>
        <translation>之前 %1 个</translation>
    </message>
    <message>
        <source>now</source>
        <translation>当前</translation>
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
        <translation>键(&amp;Y)</translation>
    </message>
    <message>
        <source>empty = all keys</source>
        <translation>留空 = 所有键</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>监听范围(&amp;W)</translation>
    </message>
    <message>
        <source>A range from this key</source>
        <translation>从此键开始的范围</translation>
    </message>
    <message>
        <source>empty = no end</source>
        <translation>留空 = 无终点</translation>
    </message>
    <message>
        <source>Event&amp;s</source>
        <translation>事件(&amp;S)</translation>
    </message>
    <message>
        <source>Puts and deletes</source>
        <translation>写入和删除</translation>
    </message>
    <message>
        <source>Only puts</source>
        <translation>仅写入</translation>
    </message>
    <message>
        <source>Only deletes</source>
        <translation>仅删除</translation>
    </message>
    <message>
        <source>&amp;Time-out</source>
        <translation>超时(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Notify me on the desktop</source>
        <translation>发送桌面通知(&amp;N)</translation>
    </message>
    <message>
        <source>New watch</source>
        <translation>新建监听</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>请输入键。</translation>
    </message>
    <message>
        <source>The end of a range must come after its first key.</source>
        <translation>范围的终点必须在起始键之后。</translation>
    </message>
    <message>
        <source>Enter a time-out such as “30 s” or “2 h”, of at most 24 days.</source>
        <translation>请输入超时时间，如“30 s”或“2 h”，最长 24 天。</translation>
    </message>
    <message>
        <source>It is not known yet how far back the history goes.</source>
        <translation>尚不知道历史能追溯到多早。</translation>
    </message>
    <message>
        <source>The cluster no longer has the changes before %1.</source>
        <translation>集群已不再保留 %1 之前的变更。</translation>
    </message>
    <message>
        <source>%1 is far in the future. The watch would be silent until then.</source>
        <translation>%1 还很遥远，在此之前监听不会有任何事件。</translation>
    </message>
    <message>
        <source>%1 is in the future. The watch is silent until then.</source>
        <translation>%1 尚未到达，在此之前监听不会有任何事件。</translation>
    </message>
    <message>
        <source>You may read only some of these keys. Each readable range gets its own watch.</source>
        <translation>您只能读取其中一部分键。每个可读范围各有一个监听。</translation>
    </message>
    <message>
        <source>All keys with this prefix</source>
        <translation>具有此前缀的所有键</translation>
    </message>
    <message>
        <source>Only this key</source>
        <translation>仅此键</translation>
    </message>
    <message>
        <source>En&amp;d (excluded)</source>
        <translation>终点，不含(&amp;D)</translation>
    </message>
    <message>
        <source>Sta&amp;rt at</source>
        <translation>起点(&amp;R)</translation>
    </message>
    <message>
        <source>none, or such as 30 s</source>
        <translation>无，或如 30 s</translation>
    </message>
    <message>
        <source>St&amp;op after the first change</source>
        <translation>收到第一个变更后结束(&amp;O)</translation>
    </message>
    <message>
        <source>A watch can start at any revision from %1 to %2.</source>
        <translation>监听可从 %1 到 %2 之间的任一修订版本开始。</translation>
    </message>
    <message>
        <source>A watch can start at any index from %1 to %2. The v2 API keeps its last 1,000 events.</source>
        <translation>监听可从 %1 到 %2 之间的任一索引开始。v2 API 只保留最近 1,000 个事件。</translation>
    </message>
    <message>
        <source>Start at 1 or later, or leave the field empty to start now.</source>
        <translation>起点须不小于 1；留空则从现在开始。</translation>
    </message>
    <message>
        <source>The server has to read all %1 revisions since then. That can hold up other clients&apos; writes for seconds. For one key, use History instead.</source>
        <translation>服务器必须读取此后的全部 %1 个修订版本，这可能使其他客户端的写入停顿数秒。只看单个键时请改用“历史”。</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>查询</translation>
    </message>
    <message>
        <source>none, or such as status = down</source>
        <translation>无，或如 status = down</translation>
    </message>
    <message>
        <source>&amp;Query</source>
        <translation>查询(&amp;Q)</translation>
    </message>
    <message>
        <source>Only keys that match before or after a change: %1.</source>
        <translation>仅限变更前或变更后匹配的键：%1。</translation>
    </message>
    <message>
        <source>now, or a revision, or a time such as 14:00</source>
        <translation>现在、修订版本或 14:00 这样的时间</translation>
    </message>
    <message>
        <source>The watch reports all changes after it.</source>
        <translation>监听会报告此后的所有更改。</translation>
    </message>
</context>
<context>
    <name>etcdscope::WatchWorkspace</name>
    <message>
        <source>Watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>All watches</source>
        <translation>所有监听</translation>
    </message>
    <message>
        <source>&amp;New Watch…</source>
        <translation>新建监听(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>Notify &amp;Me</source>
        <translation>通知我(&amp;M)</translation>
    </message>
    <message>
        <source>Remo&amp;ve</source>
        <translation>移除(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Record…</source>
        <translation>录制(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Open Recording…</source>
        <translation>打开录制文件(&amp;O)…</translation>
    </message>
    <message>
        <source>C&amp;lear</source>
        <translation>清空(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Open in &amp;Keys</source>
        <translation>在“键”中打开(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>历史(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>查找(&amp;F)</translation>
    </message>
    <message>
        <source>More actions for the list</source>
        <translation>更多列表操作</translation>
    </message>
    <message>
        <source>More actions for the event</source>
        <translation>更多事件操作</translation>
    </message>
    <message>
        <source>Record Events, with Their Values</source>
        <translation>录制事件（含值）</translation>
    </message>
    <message>
        <source>Open Recording</source>
        <translation>打开录制文件</translation>
    </message>
    <message numerus="yes">
        <source>Recorded %Ln event(s) in %1.</source>
        <translation>
            <numerusform>已将 %Ln 个事件录制到 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>The recording has stopped: %1. %2</source>
        <translation>录制已停止：%1。%2</translation>
    </message>
    <message>
        <source>Nothing is watched</source>
        <translation>没有监听</translation>
    </message>
    <message>
        <source>No events</source>
        <translation>没有事件</translation>
    </message>
    <message numerus="yes">
        <source>Recording all watches in %1: %Ln event(s)</source>
        <translation>
            <numerusform>正在将所有监听录制到 %1：%Ln 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>Stop &amp;Recording</source>
        <translation>停止录制(&amp;R)</translation>
    </message>
    <message>
        <source>Re&amp;sume</source>
        <translation>继续(&amp;S)</translation>
    </message>
    <message>
        <source>No watch is selected.</source>
        <translation>未选择监听。</translation>
    </message>
    <message>
        <source>No change is selected.</source>
        <translation>未选择变更。</translation>
    </message>
    <message>
        <source>A directory has no history.</source>
        <translation>目录没有历史。</translation>
    </message>
    <message>
        <source>A recording may be of another cluster.</source>
        <translation>录制内容可能来自其他集群。</translation>
    </message>
    <message>
        <source>The v2 API keeps no old values.</source>
        <translation>v2 API 不保留旧值。</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Nothing changes in a snapshot. History and Time Travel show its past.</source>
        <translation>快照中的内容不会变化。可通过“历史”和“时间回溯”查看过去的状态。</translation>
    </message>
    <message>
        <source>Keys &amp;at This Revision</source>
        <translation>此修订版本的键(&amp;A)</translation>
    </message>
    <message>
        <source>This tab was reopened at %1. Changes made while it was closed were not watched.</source>
        <translation>此标签页于 %1 重新打开。关闭期间发生的变更未被监听。</translation>
    </message>
    <message>
        <source>Click New Watch…, or select a key or folder in Keys and choose Watch This.</source>
        <translation>请点击“新建监听…”，或在“键”中选中键或文件夹后选择“监听此项”。</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkOffer</name>
    <message>
        <source>Work from another connection is kept for a cluster with this id.</source>
        <translation>具有此 ID 的集群保留有来自另一个连接的工作。</translation>
    </message>
    <message>
        <source>Work from “%1” is kept for a cluster with this id.</source>
        <translation>具有此 ID 的集群保留有来自“%1”的工作。</translation>
    </message>
    <message>
        <source>Unsaved edits: %1, staged changes: %2, entries in “What I changed”: %3. Take it over if this is the same cluster. That writes nothing.</source>
        <translation>未保存的编辑：%1，暂存的变更：%2，“我的修改”中的条目：%3。如果是同一个集群，请接管。这不会写入任何内容。</translation>
    </message>
    <message>
        <source>“What I changed” has no room for both, and would forget its oldest changes.</source>
        <translation>“我的修改”无法同时容纳两者，将丢弃最早的修改。</translation>
    </message>
    <message>
        <source>Take It Over</source>
        <translation>接管</translation>
    </message>
    <message>
        <source>It Is Another Cluster</source>
        <translation>这是另一个集群</translation>
    </message>
    <message>
        <source>That work is open in another tab or window now.</source>
        <translation>这些工作现已在另一个标签页或窗口中打开。</translation>
    </message>
    <message>
        <source>A part of the work was taken over. The rest stays on disk, because this tab has other edits of the same keys, or no room for the former values.</source>
        <translation>已接管部分工作。其余部分保留在磁盘上，因为此标签页对相同的键有其他编辑，或没有空间保存旧值。</translation>
    </message>
    <message>
        <source>The work was taken over. Nothing was written to the cluster.</source>
        <translation>已接管这些工作。未向集群写入任何内容。</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkShelf</name>
    <message>
        <source>Unsaved Edits</source>
        <translation>未保存的编辑</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) from an earlier session with %1 found.</source>
        <translation>
            <numerusform>发现之前与 %1 的会话留有 %n 处未保存的编辑。</numerusform>
        </translation>
    </message>
    <message>
        <source>Decide Later</source>
        <translation>稍后决定</translation>
    </message>
    <message>
        <source>This connection is already open in another tab or window. Unsaved edits in this tab are not kept on disk.</source>
        <translation>此连接已在其他标签页或窗口中打开。本标签页未保存的编辑不会保留到磁盘。</translation>
    </message>
    <message>
        <source>Unsaved edits in this tab are now kept on disk.</source>
        <translation>本标签页未保存的编辑现在会保留到磁盘。</translation>
    </message>
    <message>
        <source>Your choice could not be saved to disk. It lasts until this tab is closed.</source>
        <translation>你的选择无法保存到磁盘，仅在此标签页关闭前有效。</translation>
    </message>
    <message>
        <source>A change was interrupted last time. For some keys it is not known whether they were written. Their former values are in “What I changed”.</source>
        <translation>上次有一项修改被中断。部分键是否已写入无法确定。它们的旧值在“我的修改”中。</translation>
    </message>
    <message>
        <source>A change was interrupted last time. A check of its keys found nothing to undo.</source>
        <translation>上次有一项更改被中断。检查其键后，没有发现需要撤销的内容。</translation>
    </message>
    <message>
        <source>A change was interrupted last time. What it wrote can be undone in “What I changed”.</source>
        <translation>上次有一项更改被中断。它已写入的内容可在“我的修改”中撤销。</translation>
    </message>
    <message>
        <source>%1

This session does not keep edits on disk. Continue editing to save them to the cluster, or discard them.</source>
        <translation>%1

此会话不在磁盘上保留编辑。请继续编辑并保存到集群，或将其放弃。</translation>
    </message>
    <message>
        <source>Continue Editing</source>
        <translation>继续编辑</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message numerus="yes">
        <source>%n unsaved edit(s) from last time: %1</source>
        <translation>
            <numerusform>上次留下的 %n 处未保存的编辑：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>Unsaved edits cannot be kept on disk or read from there. Save them to the cluster before you close this window.</source>
        <translation>无法在磁盘上保留或读取未保存的编辑。请在关闭此窗口前将其保存到集群。</translation>
    </message>
    <message>
        <source>The old values could not be kept on disk. The change went ahead, but Undo may only work until you close this tab.</source>
        <translation>旧值无法保留在磁盘上。更改已继续执行，但可能只能在关闭此标签页之前撤销。</translation>
    </message>
    <message>
        <source>Earlier work on disk has the values of Secrets. If you remove them, those edits and their undo last until this tab is closed.</source>
        <translation>磁盘上先前的工作包含 Secret 的值。如果将其移除，这些编辑及其撤销仅保留到本标签页关闭。</translation>
    </message>
    <message>
        <source>Remove from Disk</source>
        <translation>从磁盘移除</translation>
    </message>
    <message>
        <source>The values of unencrypted Secrets are not kept on disk. Their staged changes and their undo last until this tab is closed. Encrypted Secrets are kept as cipher text.</source>
        <translation>未加密 Secret 的值不会保留在磁盘上。它们的暂存变更和撤销仅保留到本标签页关闭。已加密的 Secret 以密文形式保留。</translation>
    </message>
</context>
<context>
    <name>etcdscope::WorkspaceRail</name>
    <message>
        <source>Workspaces</source>
        <translation>工作区</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1
Not available: %2</source>
        <translation>%1
不可用：%2</translation>
    </message>
</context>
<context>
    <name>etcdscope::WriteTarget</name>
    <message>
        <source>v2 keys</source>
        <translation>v2 键</translation>
    </message>
    <message>
        <source>v3 keys</source>
        <translation>v3 键</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>cluster, API, endpoint and environment</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between endpoint and environment</comment>
        <translation>，</translation>
    </message>
    <message>
        <source>This session is read-only.</source>
        <translation>本会话为只读。</translation>
    </message>
    <message>
        <source>%1 (v2)</source>
        <translation>%1（v2）</translation>
    </message>
</context>
</TS>
