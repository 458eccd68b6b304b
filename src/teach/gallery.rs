//! Clusters of our own to practise on. Each tells a story with one hidden fault, or with none.
//!
//! They lie in `gallery/`, a folder each: `story.txt` and what kubectl prints there, `outputs.txt`, made by `scripts/gallery/make.mjs`. The packer
//! joins them, and the page unpacks them when the list is opened. A `story.txt` has three parts, each headed by a title but for the first:
//!
//! ```text
//! level 1
//! topic workloads
//! finding crashloop orders
//!
//! # The title in English
//! The situation in English.
//! = The ending, which is shown with the solution.
//!
//! # 中文标题
//! 中文情境。
//! = 中文结局。
//! ```

use crate::base::i18n::{Phrase, Text};
use crate::teach::examples::EXAMPLES;
use crate::{phrase, text};

/// One cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// Kebab-case, unique.
    pub id: String,
    /// From 1, where one command shows the cause, to 3, where several have to be put together.
    pub level: u8,
    /// What it is about.
    pub topic: Topic,
    /// What the diagnosis has to find first: its rule, and a word that its title names; `None` where all is well.
    pub finding: Option<(String, String)>,
    /// Its title, which gives nothing away.
    pub title: Phrase,
    /// What the caller tells.
    pub situation: Phrase,
    /// What had happened, in answer to the caller. Shown with the solution.
    pub ending: Phrase,
    /// What kubectl prints there.
    pub outputs: String,
}

/// What a story is about, as courses and examinations divide it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Pods and what makes them.
    Workloads,
    /// Where pods run.
    Scheduling,
    /// Services, DNS, policies.
    Networking,
    /// Claims and volumes.
    Storage,
    /// Machines and the control plane.
    Cluster,
}

impl Topic {
    /// All, in the order of the list.
    pub const ALL: [Self; 5] = [Self::Workloads, Self::Scheduling, Self::Networking, Self::Storage, Self::Cluster];

    /// As it stands in `story.txt`.
    pub fn id(self) -> &'static str {
        match self {
            Self::Workloads => "workloads",
            Self::Scheduling => "scheduling",
            Self::Networking => "networking",
            Self::Storage => "storage",
            Self::Cluster => "cluster",
        }
    }

    /// Its name.
    pub fn name(self) -> Text {
        match self {
            Self::Workloads => text!("Workloads and configuration", "工作负载与配置"),
            Self::Scheduling => text!("Scheduling and quotas", "调度与配额"),
            Self::Networking => text!("Services and networking", "服务与网络"),
            Self::Storage => text!("Storage", "存储"),
            Self::Cluster => text!("Nodes and control plane", "节点与控制平面"),
        }
    }
}

/// The example of the lesson, to be played like the others.
pub fn lesson() -> Option<Story> {
    let example = EXAMPLES.iter().find(|it| it.id == "lesson")?;
    Some(Story {
        id: example.id.to_owned(),
        level: 3,
        topic: Topic::Cluster,
        finding: Some(("etcd-member-missing".to_owned(), "lab-q4tz81wd".to_owned())),
        title: phrase!("The lesson: all nodes are ready", "课堂案例：节点全部就绪"),
        situation: phrase!(
            "“Three machines, all ready, and kubectl works every time. But the trainer says something here has been broken for \
            months. What is it? And why doesn't kubectl notice?”",
            "“三台机器全部就绪，kubectl 每次都有响应。可老师说，这里有个东西已经坏了好几个月。是什么坏了？为什么 kubectl 察觉不到？”",
        ),
        ending: phrase!(
            "One node has no etcd member, and its API server uses only the local etcd, so it keeps crashing. `Ready` only means that the \
            kubelet is healthy. The load balancer sends kubectl to the two working API servers, and two of three etcd members are still a \
            majority. One more failure would stop the control plane.",
            "有一个节点缺少 etcd 成员，而它的 API 服务器只连接本机的 etcd，所以反复崩溃。`Ready` 只说明 kubelet 正常。负载均衡器把 kubectl \
            的请求发给另外两个正常的 API 服务器，三个 etcd 成员中的两个也仍占多数。再坏一个，控制平面就会停止工作。",
        ),
        outputs: example.files.iter().map(|(_, text)| *text).collect::<Vec<_>>().join("\n"),
    })
}

/// Between stories in what the packer joined.
const BETWEEN: char = '\u{1f}';
/// Between a story's name and its files.
const WITHIN: char = '\u{1e}';

/// The stories of what the packer joined, the easy ones first.
pub fn stories(joined: &str) -> Vec<Story> {
    let mut stories: Vec<Story> = joined
        .split(BETWEEN)
        .filter_map(|it| {
            let mut files = it.split(WITHIN);
            story(files.next()?, files.next()?, files.next()?)
        })
        .collect();
    stories.sort_by(|a, b| a.level.cmp(&b.level).then_with(|| a.id.cmp(&b.id)));
    stories
}

/// A story from its name and its two files; `None` if one of its parts is missing.
pub fn story(id: &str, told: &str, outputs: &str) -> Option<Story> {
    let mut parts = told.trim().split("\n\n# ");
    let head = parts.next()?;
    let field = |name: &str| head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    let (en, zh) = (parts.next()?.split_once('\n')?, parts.next()?.split_once('\n')?);
    let finding = field("finding")?;
    let split = |text: &str| {
        let (situation, ending) = text.split_once("\n= ").unwrap_or((text, ""));
        (situation.trim().to_owned(), ending.trim().to_owned())
    };
    let ((situation_en, ending_en), (situation_zh, ending_zh)) = (split(en.1), split(zh.1));
    Some(Story {
        id: id.to_owned(),
        level: field("level")?.parse().ok()?,
        topic: Topic::ALL.into_iter().find(|it| Some(it.id()) == field("topic"))?,
        finding: finding.split_once(' ').map(|(rule, word)| (rule.to_owned(), word.to_owned())),
        title: Phrase { en: en.0.to_owned(), zh: zh.0.to_owned() },
        situation: Phrase { en: situation_en, zh: situation_zh },
        ending: Phrase { en: ending_en, zh: ending_zh },
        outputs: outputs.to_owned(),
    })
}
