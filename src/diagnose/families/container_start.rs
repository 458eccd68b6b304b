//! Why the runtime could not start a container, from its error.

use crate::base::i18n::Phrase;
use crate::base::span::Seen;
use crate::diagnose::families::refused_pods::between;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::read::innermost_error::innermost;
use crate::diagnose::read::recency::newest_event;
use crate::model::pod::Pod;
use crate::phrase;

/// Errors of runc and crun, as containerd, CRI-O and Docker pass them on.
const RUNTIME: &[&str] =
    &["OCI runtime", "unable to start container process", "starting container process caused", "failed to create containerd task"];

/// The runtime's error about a container of the pod that it could not start, from its state or the newest event.
pub fn start_error(pod: &Pod) -> Option<Seen<String>> {
    let own = |text: &str| RUNTIME.iter().any(|it| text.contains(it));
    let event = newest_event(pod.events.iter().filter(|it| it.reason == "Failed" && own(&it.message)));
    // With these reasons, the message always comes from the runtime.
    let refused = |reason: &Option<Seen<String>>| {
        reason.as_ref().is_some_and(|it| matches!(it.value.as_str(), "StartError" | "ContainerCannotRun" | "RunContainerError"))
    };
    let mut states = pod.containers.iter().flat_map(|it| [(&it.message, &it.reason), (&it.last_message, &it.last_reason)]);
    let state = states.find_map(|(message, reason)| message.as_ref().filter(|it| own(&it.value) || refused(reason)));
    state.cloned().or_else(|| event.map(|it| Seen::new(it.message.clone(), it.span)))
}

/// A short title, the reason and the fix. Source of the messages: runc (`libcontainer`, Go's `exec.Error`), containerd.
pub fn explain_start_error(message: &str) -> (Phrase, Phrase, Phrase) {
    // Docker adds a second level of quotes.
    let message = message.replace('\\', "");
    let program = between(&message, "exec: \"", "\"");
    let has = |word: &str| message.contains(word);
    match program {
        Some(program) if has("executable file not found") || has("no such file or directory") => (
            phrase!("the image has no `{program}`", "镜像中没有 `{program}`", program = shorten_message(program)),
            phrase!(
                "The image has no executable `{program}`. The path may be wrong, a slim image may have no shell, or a whole command \
                line may have been written as one item.",
                "镜像中没有可执行文件 `{program}`。可能是路径写错、精简镜像缺少 shell，或把整行命令写成了一项。",
                program = shorten_message(program)
            ),
            phrase!(
                "Correct `command` in the pod template: the executable first, then each argument as a separate item. Or use an image \
                that includes the executable.",
                "修正 Pod 模板中的 `command`：第一项是程序，每个参数各占一项；或换用包含该程序的镜像。"
            ),
        ),
        Some(program) if has("permission denied") => (
            phrase!("`{program}` is not executable", "`{program}` 没有执行权限", program = shorten_message(program)),
            phrase!(
                "The container's user lacks execute permission on the file, or the path is a directory.",
                "容器的用户没有该文件的执行权限，或它是一个目录。"
            ),
            phrase!(
                "Make the file executable in the image (`chmod +x`), or set `defaultMode: 0755` if it comes from a ConfigMap.",
                "在镜像中设置执行权限（`chmod +x`）；如果文件来自 ConfigMap，则设置 `defaultMode: 0755`。"
            ),
        ),
        _ if has("not a directory") && has("/volume-subpaths/") => {
            let path = between(&message, "to rootfs at \"", "\"").map_or_else(|| "mountPath".to_owned(), shorten_message);
            (
                phrase!("its subPath does not match {path}", "subPath 与 {path} 不匹配", path = path),
                phrase!(
                    "The mount already uses `subPath`. If the volume has no key or file with that name, the kubelet creates a \
                    directory instead.",
                    "该挂载已经使用了 `subPath`。如果卷中没有同名的键或文件，kubelet 会改为创建一个目录。"
                ),
                phrase!(
                    "Make `subPath` match a key of the ConfigMap or Secret exactly, and check that `mountPath` is the full path of the file.",
                    "让 `subPath` 与 ConfigMap 或 Secret 中的键完全一致，并确认 `mountPath` 是文件的完整路径。"
                ),
            )
        }
        _ if has("not a directory") => (
            phrase!("a volume and its mount path do not match", "卷与挂载路径不匹配"),
            phrase!("A file is mounted over a directory, or a directory over a file.", "把文件挂载到了目录上，或把目录挂载到了文件上。"),
            phrase!(
                "To mount a single file, put its name in `subPath` and at the end of `mountPath`.",
                "挂载单个文件时，在 `subPath` 和 `mountPath` 末尾写上文件名。"
            ),
        ),
        _ if has("memory limit too low") || has("OOM-killed") => (
            phrase!("its memory limit is too low to start", "内存上限太低，无法启动"),
            phrase!("The runtime itself needs more memory to start a container.", "上限低于容器运行时自身启动容器所需的内存。"),
            phrase!("Raise `limits.memory`; a number without a unit means bytes.", "调高 `limits.memory`；不带单位的数字表示字节。"),
        ),
        _ => (
            phrase!("the container runtime reported an error", "容器运行时报错"),
            phrase!(
                "The container fails before its process starts. The runtime reports: `{said}`.",
                "容器在程序启动之前就失败了。容器运行时报告：`{said}`。",
                said = shorten_message(innermost(&message).filter(|it| !message.starts_with(it)).unwrap_or(&message))
            ),
            phrase!(
                "Fix the error that the runtime reports. The kubelet retries automatically.",
                "修复容器运行时报告的错误；kubelet 会自动重试。"
            ),
        ),
    }
}
