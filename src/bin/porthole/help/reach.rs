//! The help text of `reach`.

use porthole::base::i18n::Text;
use porthole::text;

/// `porthole help reach`.
pub const REACH: Text = text!(
    "\
Checks whether one workload can connect to another, hop by hop: DNS, the Service, its pods and the
NetworkPolicies at both ends. Any assumptions are listed. No real connection is made.

Usage:
  porthole reach [OPTIONS] FROM TO PATH...

FROM is a workload or a pod: NAME, NAMESPACE/NAME, KIND/NAME or KIND/NAMESPACE/NAME.
TO takes the same forms, or a Service, a DNS name, an IP address or a URL. It may end in :PORT or :PORT/udp.
If a Service and a workload have the same name, TO means the Service. PATH is the same as for diagnose.

Options:
  --format text|markdown|json    plain text (default), Markdown for issues and chat, or JSON
  --lang en|zh                   language (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help                     print this help

Exit codes:
  0    FROM can reach TO
  1    usage error, unknown or ambiguous name, or unreadable file
  2    the input contains no kubectl output
  3    FROM cannot reach TO
  4    not enough information to decide

Examples:
  porthole reach web db:5432 manifests/
  kubectl get ns,deploy,pods,svc,netpol -A -o yaml | porthole reach shop/web http://api.billing -
",
    "\
判断一个工作负载能否连接另一个。逐跳检查 DNS、Service、它的 Pod 以及两端的 NetworkPolicy，
并说明做了哪些假设。不会发起任何连接。

用法：
  porthole reach [选项] 来源 目标 路径...

来源是工作负载或 Pod：名称、命名空间/名称、类型/名称，或 类型/命名空间/名称。
目标的写法相同，也可以是 Service、域名、IP 地址或 URL，末尾可加 :端口 或 :端口/udp。
Service 与工作负载同名时，目标指 Service。路径的写法与 diagnose 相同。

选项：
  --format text|markdown|json    供人阅读（默认）、贴到 issue 或聊天中、供程序读取
  --lang en|zh                   语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help                     显示本帮助

退出码：
  0    来源可以访问目标
  1    用法错误、名称不存在或有歧义，或文件无法读取
  2    输入中没有任何 kubectl 输出
  3    来源无法访问目标
  4    输入不足以判断

示例：
  porthole reach web db:5432 manifests/
  kubectl get ns,deploy,pods,svc,netpol -A -o yaml | porthole reach shop/web http://api.billing -
",
);
