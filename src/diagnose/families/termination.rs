//! How containers exited: the meaning of an exit code, and the fix for the last log lines.

use crate::base::i18n::{Phrase, Text};
use crate::base::strings::truncate;
use crate::catalogue::schema::Tag;
use crate::diagnose::entry_fix::fix;
use crate::diagnose::families::log_findings::is_about;
use crate::diagnose::finding::Finding;
use crate::model::cluster::Cluster;
use crate::model::log_fact::LogFact;
use crate::model::pod::{Container, Pod};
use crate::model::query::pods::pod_reason;
use crate::{phrase, text};

/// An exit longer ago than this is not a current fault.
pub const RECENT_SECS: i64 = 3_600;

/// The meaning of an exit code, and the fix.
pub struct Meaning {
    /// What causes this exit code.
    pub why: Text,
    /// What to do.
    pub fix: Text,
}

/// The meaning of an exit code. Sources: POSIX for 126 and 127; signal(7) for 128 + signal; containerd internal/cri/server for 128 (could
/// not start) and 255 (lost), and pkg/oom/v2 for `OOMKilled`, which cgroup v2 also reports if the node ran out of memory.
pub fn exit_code_meaning(code: i64) -> Meaning {
    let (why, fix) = match code {
        0 => (
            text!(
                "The container exited successfully and was restarted by the pod's restart policy. Its main process does not stay \
                running: it may be a shell with no command, a daemon that forked into the background, or a task that finished.",
                "它正常退出，Pod 的重启策略又重新启动了它。主进程没有持续运行，可能是没有命令的 shell、转入后台的程序，或已经完成的任\
                 务。"
            ),
            text!(
                "Run a one-off task as a Job. Otherwise, give the container a command that stays in the foreground.",
                "如果是一次性任务，就用 Job 运行；否则给它一个在前台持续运行的命令。"
            ),
        ),
        126 => (
            text!(
                "The command exists but cannot be executed: it lacks execute permission, is a directory, or is a script without an \
                interpreter.",
                "命令存在，但无法执行：没有执行权限、是目录，或脚本缺少解释器。"
            ),
            text!("Correct the permissions in the image, or `command` in the pod.", "修正镜像中的文件权限，或 Pod 中的 `command`。"),
        ),
        127 => (
            text!(
                "A command was not found: the path is wrong, the executable is not in the image, or a library is missing.",
                "找不到命令：路径写错、镜像中没有该程序，或缺少动态库。"
            ),
            text!(
                "Check `command` and `args` against the image's contents. Minimal images may have no shell.",
                "对照镜像内容检查 `command` 和 `args`；精简镜像可能没有 shell。"
            ),
        ),
        128 => (
            text!("The runtime could not start the container's process.", "容器运行时无法启动它的进程。"),
            text!("Check the message under Last State to see what failed to start.", "查看 Last State 下的消息，确认是什么无法启动。"),
        ),
        132 => (
            text!(
                "The process hit an illegal instruction (SIGILL). Usually it was built for a newer CPU, or the virtual machine hides \
                some of the host's CPU features.",
                "进程执行了非法指令（SIGILL）。通常是它为更新的 CPU 构建，或虚拟机屏蔽了宿主机的部分 CPU 特性。"
            ),
            text!(
                "Set the virtual machine's CPU type to `host`, run the pod on another node, or use an older image.",
                "把虚拟机的 CPU 类型设为 `host`，换用其他节点，或使用较旧的镜像。"
            ),
        ),
        134 => (
            text!(
                "The process aborted (SIGABRT) after a failed assertion or a fatal error in the language runtime.",
                "它自行中止（SIGABRT）：断言失败，或语言运行时发生致命错误。"
            ),
            text!("Check the log for the reason for the abort.", "查看日志，找出中止的原因。"),
        ),
        137 => (
            text!(
                "The container was killed (SIGKILL) but not reported as OOMKilled. Most likely it did not exit within its grace \
                period after a failed liveness probe or a deletion. With cgroup v1, the node itself may have run out of memory.",
                "容器被强制终止（SIGKILL），但没有报告为 OOMKilled。多半是存活探针失败或被删除后，没有在宽限期内退出。\
                使用 cgroup v1 时，也可能是节点自身内存耗尽。"
            ),
            text!(
                "Check for `Killing` and `Unhealthy` events on the pod, and for SystemOOM on the node.",
                "查看该 Pod 的 `Killing` 和 `Unhealthy` 事件，以及节点上的 SystemOOM。"
            ),
        ),
        139 => (
            text!(
                "The process crashed with a segmentation fault (SIGSEGV), caused by a bug or an incompatible library.",
                "它发生了段错误（SIGSEGV）：程序缺陷，或动态库不兼容。"
            ),
            text!("Roll back to the last working image.", "回退到上一个正常的镜像。"),
        ),
        130 | 143 => (
            text!(
                "The container was stopped by a signal (143: SIGTERM, 130: SIGINT), usually after a failed liveness or startup probe.",
                "它收到终止信号后退出（143：SIGTERM，130：SIGINT），通常是因为存活探针或启动探针失败。"
            ),
            text!(
                "Check the `Killing` and `Unhealthy` events to see which probe is failing.",
                "查看 `Killing` 和 `Unhealthy` 事件：其中说明了是哪个探针失败。"
            ),
        ),
        255 => (
            text!(
                "The process exited with -1, or the container was lost when its node or runtime restarted.",
                "程序以 -1 退出，或该容器在节点或容器运行时重启时丢失。"
            ),
            text!(
                "If the reason is Unknown, check whether the node rebooted. Otherwise, check the log.",
                "若原因是 Unknown，检查节点是否重启过；否则查看日志。"
            ),
        ),
        2 => (
            text!("This often indicates an invalid argument or, in Go, a panic.", "这往往表示参数无效，在 Go 程序中也可能是 panic。"),
            text!(
                "Check the log of the failed run. The last lines usually give the reason.",
                "查看上次退出前的日志，最后几行通常就是原因。"
            ),
        ),
        _ => (
            text!("This usually indicates an application error.", "这通常表示应用自身出错。"),
            text!(
                "Check the log of the failed run. The last lines usually give the reason.",
                "查看上次退出前的日志，最后几行通常就是原因。"
            ),
        ),
    };
    Meaning { why, fix }
}

/// Whether a container was last killed for memory.
pub fn out_of_memory(it: &Container) -> bool {
    let is = |reason: &Option<crate::base::span::Seen<String>>| reason.as_ref().is_some_and(|it| it.value == "OOMKilled");
    is(&it.reason) || is(&it.last_reason)
}

/// Whether a container has just failed or waits for its next start.
pub fn failing(pod: &Pod) -> bool {
    matches!(pod_reason(pod), "CrashLoopBackOff" | "OOMKilled" | "Error" | "RunContainerError" | "StartError")
}

/// The fix for what a program logs before it exits.
pub fn fix_for_log(cluster: &Cluster, log: &LogFact) -> Phrase {
    // A grant needs its own finding, which checks the account.
    let meaning = log.meaning_in(cluster).filter(|it| !it.entry.has_tag(Tag::Grants));
    meaning.map(|it| fix(&it, &|slot| it.slot(slot))).filter(|it| !it.en.is_empty()).unwrap_or_else(|| {
        phrase!("Fix the error in the log. The preceding lines may have more detail.", "修复日志中的错误；前面几行可能有更多说明。")
    })
}

/// Whether two findings share an object.
pub fn share_object(cause: &Finding, effect: &Finding) -> bool {
    is_about(effect, &cause.subject) || cause.also.iter().any(|id| is_about(effect, id))
}

/// A text cut to fit into a sentence.
pub fn shorten_message(text: &str) -> String {
    truncate(text, 180)
}

/// Concatenates two sentences.
pub fn join_sentences(first: &Phrase, then: &Phrase) -> Phrase {
    Phrase { en: format!("{} {}", first.en, then.en), zh: format!("{}{}", first.zh, then.zh) }
}
