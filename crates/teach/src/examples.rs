//! Example outputs for users who have none of their own. They are analysed like any other paste.

use porthole_base::i18n::Text;
use porthole_base::text;

/// A set of outputs from one cluster.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    /// Kebab-case, unique.
    pub id: &'static str,
    /// The name shown in the list.
    pub title: Text,
    /// A one-sentence description.
    pub about: Text,
    /// File name and content, one output each.
    pub files: &'static [(&'static str, &'static str)],
    /// Outputs of the same cluster from an earlier time, to compare with.
    pub earlier: &'static [(&'static str, &'static str)],
}

/// File name and content of a bookshop whose cache runs out of memory. The start page draws it.
pub const PREVIEW: (&str, &str) = ("bookshop.txt", include_str!("examples/bookshop.txt"));

const LESSON: &[(&str, &str)] = &[
    ("get-nodes-wide.txt", include_str!("examples/lesson/get-nodes-wide.txt")),
    ("get-pods-kube-system.txt", include_str!("examples/lesson/get-pods-kube-system.txt")),
    ("cluster-info.txt", include_str!("examples/lesson/cluster-info.txt")),
    ("describe-pod-kube-apiserver.txt", include_str!("examples/lesson/describe-pod-kube-apiserver.txt")),
];

/// Every example, in the order in which the page offers them.
pub const EXAMPLES: &[Example] = &[
    Example {
        id: "lesson",
        title: text!("The lesson: one API server is down", "课堂案例：一个 API Server 停止工作"),
        about: text!(
            "Three nodes act as both control plane and workers. kubectl still works, but one API server has been \
            crash-looping for months. Find out why.",
            "三个节点既是控制平面又承担工作负载。kubectl 仍能响应，但有一个 API Server 已经反复崩溃了好几个月。原因何在？",
        ),
        files: LESSON,
        earlier: &[],
    },
    Example {
        id: "bookshop",
        title: text!("A bookshop whose cache is down", "缓存故障的网上书店"),
        about: text!(
            "Manifests and a list of pods show who calls whom, and how one fault reaches the users.",
            "通过清单和 Pod 列表，看清谁调用谁，以及一个故障如何影响到用户。",
        ),
        files: &[PREVIEW],
        earlier: &[],
    },
    Example {
        id: "healthy",
        title: text!("A healthy cluster for comparison", "一个健康的集群，用来对照"),
        about: text!(
            "Three control-plane nodes and three workers, with the pods in all namespaces and the nodes they run on.",
            "三个控制平面节点加三个工作节点，列出了所有命名空间的全部 Pod 及其所在节点。",
        ),
        files: &[
            ("nodes.txt", include_str!("examples/healthy/nodes.txt")),
            ("pods.txt", include_str!("examples/healthy/pods.txt")),
            ("cluster-info.txt", include_str!("examples/healthy/cluster-info.txt")),
        ],
        earlier: &[],
    },
    Example {
        id: "mended",
        title: text!("The lesson, a day later: what changed?", "课堂案例的第二天：有什么变化？"),
        about: text!(
            "The same three nodes before and after the repair: what came back, what recovered and what still needs fixing.",
            "同样的三个节点，修复前后的对比：什么回来了，什么恢复了，还剩下什么要处理。",
        ),
        files: &[
            ("nodes-later.txt", include_str!("examples/lesson-mended/get-nodes-wide.txt")),
            ("pods-later.txt", include_str!("examples/lesson-mended/get-pods-kube-system.txt")),
        ],
        earlier: LESSON,
    },
];
