//! Why reading stopped before the end, and which command gives a smaller input. `docs/limits.md` lists the limits.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::phrase;
use porthole_base::strings::truncate;
use porthole_model::build::budget::Resource;
use porthole_read::ingest::unpack::Refusal;
use porthole_read::parse::message::NOT_COLLECTED;

const MAX_REASON_CHARS: usize = 80;

const ONE_NAMESPACE: &str = "kubectl get pods -n <namespace> -o wide";
const OVERVIEW: &str = "kubectl get pods -A -o wide";
const WARNINGS: &str = "kubectl get events -n <namespace> --field-selector type=Warning";
const APPLICATIONS: &str = "kubectl get deploy,svc -n <namespace> -o yaml";
const END_OF_LOG: &str = "kubectl logs <pod> --tail=10000";
const SMALL_DUMP: &str = "kubectl cluster-info dump --namespaces <namespace> --output-directory dump";

/// A limit that reading has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    /// Nothing further is read, in any input. The number is the limit.
    Budget(Resource, usize),
    /// The rest of one text is not read.
    TextSize,
    /// Only this many bytes of a stream were stored.
    StreamSize(u64),
    /// Logs have this many distinct messages, and further ones are dropped.
    LogMessages(usize),
    /// An archive or a file in it is not read to its end.
    Archive(Refusal),
}

impl Stop {
    /// The notice for the file where reading stopped; `None` for a refusal that only skips one entry.
    pub(crate) fn notice(self, name: &str) -> Option<Phrase> {
        let (why, command) = match self {
            Self::Budget(resource, limit) => over_budget(resource, limit),
            Self::TextSize => (phrase!("the text is larger than 4 GiB", "文本超过 4 GiB"), END_OF_LOG),
            Self::StreamSize(bytes) => (
                phrase!(
                    "the pipe delivered more than {n} MiB (a file may be larger)",
                    "管道输入超过 {n} MiB（文件可以更大）",
                    n = thousands(bytes >> 20)
                ),
                END_OF_LOG,
            ),
            Self::LogMessages(limit) => (
                phrase!(
                    "the logs have {n} distinct messages, so later log messages were dropped (objects and events were still read)",
                    "日志中不同的消息已达 {n} 条，之后的日志消息已丢弃（对象和事件仍已读取）",
                    n = thousands(limit as u64)
                ),
                SMALL_DUMP,
            ),
            Self::Archive(refusal @ (Refusal::Damaged(_) | Refusal::Unreadable)) => {
                return Some(phrase!(
                    "Reading stopped at {name}. {why} This report covers only what was read.",
                    "读取在 {name} 处停止。{why}本报告只涵盖已读取的内容。",
                    name = name,
                    why = refusal.phrase()
                ));
            }
            Self::Archive(refusal) => (over_archive_limit(refusal)?, SMALL_DUMP),
        };
        Some(notice(name, &why, command))
    }
}

fn notice(name: &str, why: &Phrase, command: &str) -> Phrase {
    Phrase {
        en: format!("Reading stopped at {name}: {}. This report covers only what was read. For a smaller input, run `{command}`.", why.en),
        zh: format!("读取在 {name} 处停止：{}。本报告只涵盖已读取的内容。要得到更小的输入，请执行 `{command}`。", why.zh),
    }
}

/// The notice after the user has cancelled.
pub(super) fn cancelled(read: u64, total: u64) -> Phrase {
    phrase!(
        "Reading was cancelled at {percent}% of the input. This report covers only what was read.",
        "读取已在输入的 {percent}% 处取消。本报告只涵盖已读取的内容。",
        percent = read.saturating_mul(100) / total.max(1),
    )
}

/// The notice for events past the limit.
pub(super) fn fold_notice(events: usize) -> Option<Phrase> {
    if events == 0 {
        return None;
    }
    Some(phrase!(
        "Events past the limit were only counted ({n}), because they repeat the reasons of earlier ones. To see them, run `{command}`.",
        "超出上限的事件只做了计数（{n} 条），因为它们与之前事件的原因相同。如需查看，请执行 `{command}`。",
        n = thousands(events as u64),
        command = WARNINGS,
    ))
}

fn over_budget(resource: Resource, limit: usize) -> (Phrase, &'static str) {
    let n = thousands(limit as u64);
    match resource {
        Resource::Objects => (phrase!("the input has more than {n} objects", "输入中的对象超过 {n} 个", n = n), ONE_NAMESPACE),
        Resource::Fields => (phrase!("the objects have more than {n} fields", "对象的字段总数超过 {n} 个", n = n), OVERVIEW),
        Resource::Events | Resource::Warnings => {
            (phrase!("the input has more than {n} events", "输入中的事件超过 {n} 条", n = n), WARNINGS)
        }
        Resource::Blocks | Resource::Parts => {
            (phrase!("the input has more than {n} separate outputs and messages", "输入中独立的输出和消息超过 {n} 段", n = n), OVERVIEW)
        }
        Resource::Issues => (phrase!("more than {n} lines were not recognised", "未能识别的行超过 {n} 行", n = n), OVERVIEW),
        Resource::Faults => (
            phrase!(
                "the input has more than {n} failing objects, warning events and errors",
                "输入中出故障的对象、警告事件和错误合计超过 {n} 个",
                n = n
            ),
            ONE_NAMESPACE,
        ),
        Resource::Manifests => (phrase!("the input has more than {n} manifests", "输入中的清单超过 {n} 份", n = n), APPLICATIONS),
        Resource::Clusters => {
            (phrase!("the input has more than {n} contexts and lists of nodes", "输入中的上下文和节点列表合计超过 {n} 个", n = n), OVERVIEW)
        }
        Resource::Memory => {
            let n = thousands((limit >> 20) as u64);
            (phrase!("the input needs more than {n} MiB of memory", "输入所需的内存超过 {n} MiB", n = n), OVERVIEW)
        }
        Resource::ShortLines => (
            phrase!(
                "the input has more than {n} lines that are too short to be kubectl output",
                "输入中有超过 {n} 行过短，不像是 kubectl 的输出",
                n = n
            ),
            OVERVIEW,
        ),
    }
}

fn over_archive_limit(refusal: Refusal) -> Option<Phrase> {
    Some(match refusal {
        Refusal::Bomb(ratio) => phrase!(
            "the archive expands to more than {n} times its size and may be a decompression bomb",
            "解压后的大小超过原来的 {n} 倍，可能是压缩炸弹",
            n = thousands(ratio),
        ),
        Refusal::TooLarge(bytes) => phrase!("the extracted data exceeds {n} GiB", "解压出的内容超过 {n} GiB", n = bytes >> 30),
        Refusal::TooLargeInside(bytes) => phrase!(
            "a zip inside another archive exceeds {n} MiB (extract it and open it separately)",
            "嵌套在其他压缩包中的 zip 超过 {n} MiB（请把它取出来单独打开）",
            n = bytes >> 20,
        ),
        Refusal::TooManyEntries(limit) => {
            phrase!("the archive has more than {n} entries", "压缩包中的条目超过 {n} 个", n = thousands(u64::from(limit)))
        }
        Refusal::TooDeep(limit) => phrase!(
            "the archive is nested more than {n} levels deep (extract it and open it separately)",
            "压缩包的嵌套超过 {n} 层（请把它取出来单独打开）",
            n = limit,
        ),
        _ => return None,
    })
}

/// The notice for a text that records outputs as not collected, given those lines.
pub(super) fn gap_notice<'a>(mut gaps: impl Iterator<Item = &'a str>) -> Option<Phrase> {
    let reason = truncate(gaps.next()?.trim_start_matches(NOT_COLLECTED), MAX_REASON_CHARS);
    Some(phrase!(
        "This text lacks {n} ‹output|outputs› ({reason}). Objects that it does not show may still exist, and may contain a fault.",
        "这份文本缺少 {n} 份输出（{reason}）。其中未显示的对象仍可能存在，故障也可能就在那里。",
        n = gaps.count() + 1,
        reason = reason,
    ))
}
