//! The help texts.

mod link;
mod reach;

use porthole::base::i18n::Text;
use porthole::text;

pub use link::LINK;
pub use reach::REACH;

/// `porthole --help`.
pub const HELP: Text = text!(
    "\
Porthole explains what is wrong with a Kubernetes cluster from its kubectl output alone.
It only reads text: it never contacts a cluster or sends any data.

Usage:
  porthole diagnose [OPTIONS] PATH...    show what is wrong, why, and what to run next
  porthole diff [OPTIONS] BEFORE AFTER   compare two outputs from the same cluster
  porthole draw [OPTIONS] PATH...        export a diagram for Mermaid or draw.io
  porthole lesson [OPTIONS] PATH...      print a lesson and a worksheet for the cluster
  porthole whatif [OPTIONS] PATH...      simulate the failure of a node or component
  porthole reach FROM TO PATH...         check whether one workload can connect to another
  porthole drill PATH...|LINK            practise finding the fault with a simulated kubectl
  porthole link [OPTIONS] PATH...        print a link fragment to append to the web page URL
  porthole open LINK                     show the diagnosis in a link; same options as diagnose
  porthole rules                         list the diagnostic rules
  porthole explain NAME                  explain a component, a kind, a state, a rule or a flag
  porthole licenses                      print the licences of Porthole and its dependencies
  porthole help [diagnose|diff|draw|lesson|whatif|reach|drill|link]
  porthole --version

Options:
  --mask TEXT     mask TEXT in addition to the secrets that Porthole recognises; repeatable
  --lang en|zh    language of help and reports (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help      print this help
  -V, --version   print the version
",
    "\
Porthole 只凭 kubectl 的输出，就能指出 Kubernetes 集群哪里出了问题。
它只读取文本：不连接任何集群，也不发送任何数据。

用法：
  porthole diagnose [选项] 路径...    指出哪里出了问题、原因是什么、下一步执行什么
  porthole diff [选项] 之前 之后      指出同一集群的两次输出之间有哪些变化
  porthole draw [选项] 路径...        画出集群，供 Mermaid 或 draw.io 使用
  porthole lesson [选项] 路径...      输出关于该集群的课程和练习题
  porthole whatif [选项] 路径...      说明节点或其他部分故障后会发生什么
  porthole reach 来源 目标 路径...    判断一个工作负载能否连接另一个
  porthole drill 路径...|链接         自己找出故障：kubectl 的命令由这些输出来回答
  porthole link [选项] 路径...        输出链接中地址之后的部分，在页面中打开即可看到同样的诊断
  porthole open 链接              显示链接中的诊断；选项与 diagnose 相同
  porthole rules                  列出检查的所有问题
  porthole explain 名称           说明一个组件、资源类型、状态、规则或参数
  porthole licenses               显示 Porthole 及其所含软件的许可证
  porthole help [diagnose|diff|draw|lesson|whatif|reach|drill|link]
  porthole --version

选项：
  --mask 文本     除能识别的敏感信息外，再遮盖这段文本；可重复使用
  --lang en|zh    帮助和报告的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help      显示本帮助
  -V, --version   显示版本
",
);

/// `porthole help diagnose`.
pub const DIAGNOSE: Text = text!(
    "\
Shows what is wrong with a cluster, why, the evidence, and what to run next.

Usage:
  porthole diagnose [OPTIONS] PATH...

PATH is a file of kubectl output, a folder (read recursively, skipping hidden files and symlinks to
folders), an archive (tar, gzip, zip), or - for standard input. All paths are read together; each
cluster is diagnosed separately. The report for a single incident fits on one screen.

Options:
  --verbose                      full report: all evidence, notes, and gaps in the input
  --format text|markdown|json    plain text (default), Markdown for issues and chat, or JSON
  --fail-on warning|critical     exit with code 3 if any finding has this severity or higher
  --dismiss RULE[=REASON]        ignore a rule's findings; --verbose lists them with the reason
  --mask TEXT                    mask TEXT in addition to the recognised secrets; repeatable
  --lang en|zh                   language of the report (default: from LC_ALL, LC_MESSAGES or LANG)
  --color auto|always|never      colour the text report (default: auto)
  -h, --help                     print this help

Exit codes:
  0    the input was recognised, with or without faults
  1    usage error or unreadable file; with --fail-on, also if reading stopped at a limit
  2    the input contains no kubectl output
  3    a finding meets the --fail-on threshold

Examples:
  kubectl get pods -A -o wide | porthole diagnose -
  porthole diagnose nodes.txt pods.txt
  porthole diagnose --format markdown outputs/ > report.md
",
    "\
指出集群哪里出了问题、原因是什么、哪一行可以证明，以及下一步执行什么。

用法：
  porthole diagnose [选项] 路径...

路径可以是保存了 kubectl 输出的文件、目录（读取其下所有文件，跳过隐藏文件和指向目录的链接）、
归档文件（tar、gzip、zip），或用 - 表示标准输入。多个路径会一起读取；不同集群的内容会分别诊断。
只有一个故障时，报告不超过一屏。

选项：
  --verbose                      完整报告：全部依据、其他发现、输入中缺少的内容
  --format text|markdown|json    供人阅读（默认）、贴到 issue 或聊天中、供程序读取
  --fail-on warning|critical     有达到该严重程度的发现时，以退出码 3 退出
  --dismiss 规则[=原因]          忽略该规则的发现；--verbose 会连同原因列出
  --mask 文本                    除能识别的敏感信息外，再遮盖这段文本；可重复使用
  --lang en|zh                   报告的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  --color auto|always|never      文本报告是否使用颜色（默认：auto）
  -h, --help                     显示本帮助

退出码：
  0    输入已识别，无论其中有没有故障
  1    用法错误，或文件无法读取；使用 --fail-on 时，读取因达到上限而停止也是如此
  2    输入中没有任何 kubectl 输出
  3    有发现达到 --fail-on 的严重程度

示例：
  kubectl get pods -A -o wide | porthole diagnose -
  porthole diagnose nodes.txt pods.txt
  porthole diagnose --format markdown outputs/ > report.md
",
);

/// `porthole help diff`.
pub const DIFF: Text = text!(
    "\
Compares two outputs from the same cluster: how its incidents changed, and what is better, worse, new or
gone, with evidence from both. The most important change comes first.

Usage:
  porthole diff [OPTIONS] BEFORE AFTER

Each argument is a file, a folder of outputs captured together, an archive, or - for standard input.
The order does not matter if ages or timestamps show which is older. An object is reported as gone
only if the newer output would have listed it.

Options:
  --format text|markdown|json    plain text (default), Markdown for issues and chat, or JSON
  --fail-on warning|critical     exit with code 3 if an incident of this severity or higher is new or worse
  --dismiss RULE                 ignore a rule's findings
  --lang en|zh                   language of the report (default: from LC_ALL, LC_MESSAGES or LANG)
  --color auto|always|never      colour the text report (default: auto)
  -h, --help                     print this help

Exit codes:
  0    both inputs were recognised, with or without changes
  1    usage error or unreadable file
  2    one of the inputs contains no kubectl output
  3    a finding meets the --fail-on threshold

Examples:
  porthole diff yesterday/ today/
  kubectl get pods -A -o wide | porthole diff pods-before.txt -
",
    "\
指出同一集群的两次输出之间有哪些变化：各故障的变化，哪些对象好转、变差、新出现或消失，
并给出两份文本中的原文。第一行是最重要的变化。

用法：
  porthole diff [选项] 之前 之后

两者各是一个文件、目录、归档文件，或用 - 表示标准输入，与 diagnose 相同；一个目录保存同一时刻的多份输出。
如果能从文本中的 AGE 或时间判断哪一份更旧，先后顺序无关紧要。只有较新的文本本应列出某个对象时，才会说它消失了。

选项：
  --format text|markdown|json    供人阅读（默认）、贴到 issue 或聊天中、供程序读取
  --fail-on warning|critical     有达到该严重程度的故障新出现或变差时，以退出码 3 退出
  --dismiss 规则                 忽略该规则的发现
  --lang en|zh                   报告的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  --color auto|always|never      文本报告是否使用颜色（默认：auto）
  -h, --help                     显示本帮助

退出码：
  0    两份输入都已识别，无论有什么变化
  1    用法错误，或文件无法读取
  2    其中一份输入没有任何 kubectl 输出
  3    有发现达到 --fail-on 的严重程度

示例：
  porthole diff yesterday/ today/
  kubectl get pods -A -o wide | porthole diff pods-before.txt -
",
);

/// `porthole help draw`.
pub const DRAW: Text = text!(
    "\
Exports a cluster diagram for Mermaid or draw.io.

Usage:
  porthole draw [OPTIONS] PATH...

PATH is the same as for diagnose. If there are several clusters, the one with the most objects is drawn.

Options:
  --format mermaid|drawio    a flowchart for Markdown (default), or a document for draw.io
  --view VIEW                architecture (default), nodes, traffic, workloads or timeline
  --lang en|zh               language of the labels (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help                 print this help

Examples:
  porthole draw outputs/ > cluster.mmd
  porthole draw --format drawio --view nodes nodes.txt pods.txt > nodes.drawio
",
    "\
把集群画成其他程序可以打开的图。

用法：
  porthole draw [选项] 路径...

路径的写法与 diagnose 相同。文本来自多个集群时，画出对象最多的那一个。

选项：
  --format mermaid|drawio    可嵌入 Markdown 的流程图（默认），或 draw.io 文档
  --view 视图                architecture（默认）、nodes、traffic、workloads 或 timeline
  --lang en|zh               标签的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help                 显示本帮助

示例：
  porthole draw outputs/ > cluster.mmd
  porthole draw --format drawio --view nodes nodes.txt pods.txt > nodes.drawio
",
);

/// `porthole help lesson`.
pub const LESSON: Text = text!(
    "\
Prints a step-by-step lesson about a cluster, with notes for the trainer and a worksheet that can be
answered from the input.

Usage:
  porthole lesson [OPTIONS] PATH...

PATH is the same as for diagnose.

Options:
  --key                     include the answers in the worksheet
  --set NUMBER              choose a question set; the same number always gives the same questions
  --format text|markdown    for a terminal (default), or for printing
  --lang en|zh              language (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help                print this help

Examples:
  porthole lesson outputs/
  porthole lesson --set 7 --key --format markdown outputs/ > solutions.md
",
    "\
输出关于某个集群的课程：每一步展示什么、讲师备注，以及答案就在输入中的练习题。

用法：
  porthole lesson [选项] 路径...

路径的写法与 diagnose 相同。

选项：
  --key                     练习题附答案
  --set 编号                另一组练习题；编号相同，题目就相同
  --format text|markdown    供终端阅读（默认），或用于打印
  --lang en|zh              语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help                显示本帮助

示例：
  porthole lesson outputs/
  porthole lesson --set 7 --key --format markdown outputs/ > solutions.md
",
);

/// `porthole help whatif`.
pub const WHATIF: Text = text!(
    "\
Simulates a failure: when it is detected, which pods are replaced, which are not, and what needs manual
action. Without --if, simulates each single failure in turn and ranks them by impact.

Usage:
  porthole whatif [OPTIONS] PATH...

PATH is the same as for diagnose. If there are several clusters, the one with the most objects is used.

Options:
  --if FAILURE                   what fails; separate simultaneous failures with commas:
                                   node NAME           a node loses power
                                   cut-off NAME        a node loses its network but keeps running
                                   zone NAME           all nodes in a zone lose power
                                   drain NAME          a node is drained
                                   etcd NAME           the etcd member on a node stops
                                   api-server NAME     the API server on a node stops
                                   network NAME        the network agent on a node stops
                                   pod NAMESPACE/NAME  a pod's containers stop
                                   scheduler, controller-manager, load-balancer, dns
  --format text|markdown|json    plain text (default), Markdown for issues and chat, or JSON
  --lang en|zh                   language (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help                     print this help

Examples:
  porthole whatif outputs/
  porthole whatif --if 'node worker-2' nodes.txt pods.txt
  porthole whatif --if 'drain worker-2' outputs/
",
    "\
说明集群的某个部分故障后会发生什么：何时被发现，哪些 Pod 会被替换，哪些不会，以及需要人工处理什么。
不带 --if 时，逐一尝试每种单点故障，并按损失大小排序。

用法：
  porthole whatif [选项] 路径...

路径的写法与 diagnose 相同。文本来自多个集群时，使用对象最多的那一个。

选项：
  --if 故障                      什么发生故障；用逗号分隔多个，它们同时发生：
                                   node 名称           节点断电
                                   cut-off 名称        节点断网，但继续运行
                                   zone 名称           可用区内所有节点断电
                                   drain 名称          清空节点
                                   etcd 名称           节点上的 etcd 成员停止
                                   api-server 名称     节点上的 API 服务器停止
                                   network 名称        节点上的网络代理停止
                                   pod 命名空间/名称   Pod 的容器停止
                                   scheduler、controller-manager、load-balancer、dns
  --format text|markdown|json    供人阅读（默认）、贴到 issue 或聊天中、供程序读取
  --lang en|zh                   语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help                     显示本帮助

示例：
  porthole whatif outputs/
  porthole whatif --if 'node worker-2' nodes.txt pods.txt
  porthole whatif --if 'drain worker-2' outputs/
",
);

/// `porthole help drill`.
pub const DRILL: Text = text!(
    "\
Turns saved output into a troubleshooting exercise: find the fault by typing kubectl commands, which are
answered from that output alone.

Usage:
  porthole drill PATH...
  porthole drill LINK

PATH is the same as for diagnose; LINK is a drill link from the web page, in quotes. Commands are read
from standard input, one per line. In addition to kubectl, you can type:
  hint         show a hint; each is more specific than the last
  answers      list the possible causes
  answer N     choose a cause
  solution     show the cause, the evidence, and the commands that reveal it
  exit

Options:
  --lang en|zh    language (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help      print this help

Example:
  porthole drill outputs/
",
    "\
把集群变成练习：输入 kubectl 命令，由这些输出来回答，自己找出故障。

用法：
  porthole drill 路径...
  porthole drill 链接

路径的写法与 diagnose 相同；链接是页面生成的演练链接，要用引号括起来。命令从标准输入读取，每行一条。
除 kubectl 的命令外，还有：
  hint         提示该看哪里；后一条比前一条说得更多
  answers      可供选择的原因
  answer N     选择其中一个
  solution     原因、能证明它的各行，以及显示这些行的命令
  exit

选项：
  --lang en|zh    语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help      显示本帮助

示例：
  porthole drill outputs/
",
);
