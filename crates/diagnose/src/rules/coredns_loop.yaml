brief:
  title: [DNS forwarding loop, DNS 转发环路]
en:
  summary: CoreDNS forwards queries to itself.
  coredns_exits_soon: CoreDNS exits as soon as it detects the loop
  note_loop_coredns: the loop that CoreDNS detected
  note_crash_looping: crash-looping
  title: 'CoreDNS forwards queries to itself and exits: the cluster has no DNS'
  why: CoreDNS takes its upstream servers from the node's /etc/resolv.conf, which points to a loopback address, usually 127.0.0.53 (systemd-resolved). Inside the pod, that address is CoreDNS itself, so the loop plugin stops the process.
  fix: 'Set `resolvConf: /run/systemd/resolve/resolv.conf` in the kubelet configuration on every node and restart the kubelet, or list real upstream servers in the Corefile: `forward . 10.0.0.2`. Then restart CoreDNS. Do not just remove the loop plugin.'
  shows_loopback_address: a loopback address here causes the loop
  shows_forward_target: the forward target in the Corefile
zh:
  summary: CoreDNS 把查询转发给了自己。
  coredns_exits_soon: CoreDNS 一检测到环路就会退出
  note_loop_coredns: CoreDNS 检测到的环路
  note_crash_looping: 它反复退出
  title: CoreDNS 把查询转发给自己并退出：集群 DNS 不可用
  why: CoreDNS 的上游来自节点的 /etc/resolv.conf，其中是环回地址，通常为 127.0.0.53（systemd-resolved）。在 Pod 里这个地址就是 CoreDNS 自己，于是 loop 插件终止进程。
  fix: '在每个节点的 kubelet 配置中设置 `resolvConf: /run/systemd/resolve/resolv.conf` 并重启 kubelet，或在 Corefile 中写明真正的上游，如 `forward . 10.0.0.2`，然后重启 CoreDNS。不要只是删掉 loop 插件。'
  shows_loopback_address: 这里若是环回地址，就是环路所在
  shows_forward_target: Corefile 的转发目标
guesses: [why]
