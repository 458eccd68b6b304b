//! User-facing text of the start screen.

use porthole_base::i18n::Text;
use porthole_base::text;

pub(crate) const PROMISE: Text =
    text!("Paste kubectl output. See your cluster, what is broken, and why.", "粘贴 kubectl 的输出，看清集群的架构、哪里坏了、为什么坏。");
pub(crate) const HOW: Text = text!(
    "Get a diagram, the evidence for each finding, and the next command to run. No cluster access needed.",
    "你会得到架构图、每条结论的原文依据，以及下一条该执行的命令。无需访问集群。"
);
pub(crate) const FIELD: Text = text!("kubectl output", "kubectl 输出");
pub(crate) const PLACEHOLDER: Text = text!(
    "Paste here, or anywhere on the page. Several outputs at once are fine, prompts and all.\n\n$ kubectl get pods -A \
    -o wide\nNAMESPACE   NAME   READY   STATUS   RESTARTS …",
    "粘贴到这里，或页面任意位置。可以一次粘贴多条命令的输出，带提示符也没关系。\n\n$ kubectl get pods -A -o wide\nNAMESPACE   \
    NAME   READY   STATUS   RESTARTS …"
);
pub(crate) const READ: Text = text!("Analyse", "开始分析");
pub(crate) const CHOOSE: Text = text!("Choose files", "选择文件");
pub(crate) const DROP_HINT: Text = text!("or drop files and folders anywhere", "或将文件、文件夹拖到页面任意位置");
pub(crate) const DROP_NOW: Text = text!("Drop to analyse", "松开即可分析");
pub(crate) const DROP_STAYS: Text = text!("The files stay in this browser tab.", "文件不会离开此浏览器标签页。");
pub(crate) const FIRST_COMMAND: Text =
    text!("Not sure where to start? Run this and paste the output:", "不知从何开始？执行这条命令，再粘贴输出：");
pub(crate) const ACCEPTED: Text = text!("You can also paste", "也可以粘贴");
/// The kinds of input, each with examples.
pub(crate) const INPUT_KINDS: [(Text, Text); 3] = [
    (text!("One error", "一条报错"), text!("an event, a log line or a kubectl error", "事件、一行日志或 kubectl 的报错")),
    (text!("Manifests", "清单文件"), text!("YAML or JSON, even before you apply it", "YAML 或 JSON，部署之前也可以")),
    (
        text!("A dump", "集群转储"),
        text!(
            "`kubectl cluster-info dump -A --output-directory dump`, or an archive",
            "`kubectl cluster-info dump -A --output-directory dump` 的输出或压缩包"
        ),
    ),
];
pub(crate) const COLLECT: Text = text!("Collect everything with one command", "一条命令收集全部信息");
pub(crate) const COLLECT_HOW: Text = text!(
    "Run this line, then drop `porthole.txt` on this page. It needs only kubectl, makes no changes and never reads Secrets.",
    "执行这一行命令，再把 `porthole.txt` 拖到本页。它只需要 kubectl，不做任何修改，也从不读取 Secret。"
);
pub(crate) const COLLECT_SHARING: Text = text!(
    "The file is not masked: ConfigMaps, environment variables and logs can contain passwords. With the kubectl plugin installed, \
    `kubectl porthole --open` collects, masks and opens this page.",
    "该文件未经脱敏：ConfigMap、环境变量和日志中可能有密码。如果安装了 kubectl 插件，`kubectl porthole --open` 会完成收集和脱敏，\
    并打开本页。"
);
pub(crate) const COLLECT_SHELL: Text = text!("Shell", "使用的 Shell");
pub(crate) const COLLECT_COMMAND: Text = text!("the collection command", "收集命令");
pub(crate) const PREVIEW: Text = text!("Example: the pods and manifests of a bookshop", "示例：一家网上书店的 Pod 和清单");
pub(crate) const PREVIEW_OPEN: Text = text!("Explore", "查看详情");
pub(crate) const EXAMPLES: Text = text!("No output handy? Try an example", "手边没有输出？打开一个示例");
pub(super) const CLASS_TITLE: Text = text!("Learn how a cluster works", "了解集群的工作原理");
pub(super) const CLASS_WHY: Text = text!(
    "A class of about 45 minutes builds the diagram step by step. Take it alone, or teach it with a projector.",
    "一堂约 45 分钟的课，逐步画出集群的架构图。可以自学，也可以投影授课。"
);
pub(crate) const CLASS: Text = text!("Start the class", "开始上课");
pub(crate) const COMMANDS: Text = text!("What to run and paste", "执行这些命令，再粘贴输出");
pub(crate) const COMMANDS_WHY: Text =
    text!("Start with any one. Together they give the full picture.", "任意一条都可以开始，合在一起最完整。");
pub(crate) const NODES_WHY: Text = text!("nodes, their roles and versions", "节点、角色与版本");
pub(crate) const PODS_WHY: Text = text!("what is running, and where", "运行着什么、在哪里");
pub(crate) const INFO_WHY: Text = text!("the API server address", "API Server 的地址");
pub(crate) const DESCRIBE_WHY: Text = text!("the API server's flags, probes and events", "API Server 的参数、探针与事件");
pub(crate) const PRIVATE: Text = text!("Nothing leaves this page", "数据不会离开本页");
pub(crate) const PRIVATE_WHY: Text = text!(
    "Your text is processed in this tab. The page's Content-Security-Policy blocks all network connections. Reloading keeps \
    your text, with recognised secrets masked. Closing the tab deletes it unless you save it.",
    "文本只由此标签页中的代码读取。页面内的 Content-Security-Policy 禁止任何网络连接。重新加载后文本仍在（能识别的敏感信息已遮\
    盖）；关闭标签页后即消失，除非你主动保存。"
);
pub(crate) const PRIVATE_CHECK: Text = text!("Check it yourself", "自行验证");
pub(crate) const CHECK_SOURCE: Text = text!(
    "View the page source: the policy is in the first lines and includes connect-src 'none'.",
    "查看网页源代码：开头几行就是该策略，其中包含 connect-src 'none'。"
);
pub(crate) const CHECK_NETWORK: Text = text!(
    "Open the Network tab in the developer tools, then paste: no requests appear.",
    "打开开发者工具的“网络”面板再粘贴：不会出现任何请求。"
);
pub(crate) const CHECK_OFFLINE: Text =
    text!("Go offline and reload the saved file: everything still works.", "断开网络，重新打开保存到本地的页面文件：功能完全一样。");
pub(crate) const CHECK_SUM: Text = text!(
    "Compare the output of `sha256sum porthole.html` with the checksum published with the release.",
    "核对文件：`sha256sum porthole.html` 的输出应与发布页上的校验和相同。"
);
