//! `porthole collect`, which is also what `kubectl porthole` runs.

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_export::clean::printable;

use super::{Command, EXIT_CODES, EXIT_FOUND, Operands, Table};
use crate::analysis::empty_session;
use crate::collector::flags::{
    AS, AS_GROUP, AUTHORITY, CERTIFICATE, CERTIFICATE_KEY, CLIENT, CLUSTER, CONTEXT, INSECURE, KUBECONFIG, SERVER, TOKEN, USER,
};
use crate::collector::{Ending, collect};
use crate::flags::{
    ALL_NAMESPACES, COLOR, DISMISS, FAIL_ON, FULL, HIDE, JSON, MASK, MAX_MEMORY, NAMESPACE, OPEN, QUIET, REPORT_FORMAT, SAVE, SIZE,
    TIMEOUT, VERBOSE,
};
use crate::options::Options;
use crate::report::{check_dismissals, print_report};
use crate::save::{self, Content};
use crate::{FAILED, FOUND};

/// The exit code that shells use for a program that SIGINT stopped.
const INTERRUPTED: u8 = 130;

pub(crate) const COLLECT: Command = Command {
    name: "collect",
    operands: Operands::None,
    summary: text!("collect from a live cluster with kubectl, and diagnose it", "用 kubectl 从运行中的集群收集信息并诊断"),
    paragraphs: &[
        text!(
            "Lists the objects of a live cluster with your kubectl and diagnoses them. It then fetches the logs and descriptions that the \
            incidents need and the recent log of each workload, and diagnoses again. `kubectl porthole` does the same; `kubectl porthole help` lists the other commands.",
            "用你的 kubectl 列出运行中集群的对象并诊断，再获取各故障所需的日志和描述，以及各工作负载最近的日志，然后重新诊断。`kubectl porthole` 的作用相同；\
            `kubectl porthole help` 会列出其他命令。"
        ),
        text!(
            "Every command only reads, and none requests Secrets. Without -n or -A, all namespaces are collected, unless the context \
            selects one other than default. Objects that you are forbidden to list count as not shown. Press Ctrl-C to diagnose what has \
            been collected so far.",
            "所有命令都是只读的，且都不会请求 Secret。不带 -n 或 -A 时收集所有命名空间，除非上下文指定了 default 以外的命名空间。\
            无权列出的对象按未显示处理。按 Ctrl-C 可诊断已收集到的内容。"
        ),
    ],
    flags: &[
        CONTEXT,
        KUBECONFIG,
        NAMESPACE,
        ALL_NAMESPACES,
        TIMEOUT,
        SAVE.with_help(text!(
            "write the masked collection to FILE: a page (.html), a file for the page (.porthole), or else text; repeatable",
            "把脱敏后的收集结果写入文件：页面（.html）、可在页面中打开的文件（.porthole），其他扩展名则为文本；可重复使用"
        )),
        OPEN,
        FULL,
        VERBOSE,
        QUIET,
        REPORT_FORMAT,
        JSON,
        SIZE,
        FAIL_ON,
        DISMISS,
        MASK,
        MAX_MEMORY,
        HIDE,
        COLOR,
        CLIENT,
        CLUSTER,
        USER,
        AS,
        AS_GROUP,
        SERVER,
        TOKEN,
        AUTHORITY,
        CERTIFICATE,
        CERTIFICATE_KEY,
        INSECURE,
    ],
    tables: &[Table {
        title: EXIT_CODES,
        rows: &[
            ("0", text!("the cluster was collected, with or without faults", "收集已完成，无论集群有没有故障")),
            (
                "1",
                text!(
                    "usage or write error, kubectl is missing, a command timed out, a list failed, or pods are forbidden",
                    "用法错误、写入失败、找不到 kubectl、命令超时、列表获取失败，或无权列出 Pod"
                ),
            ),
            EXIT_FOUND,
            ("130", text!("interrupted", "被中断")),
        ],
    }],
    examples: &[
        "kubectl porthole --open",
        "kubectl porthole --context prod -n shop",
        "porthole collect -A --save cluster.txt --fail-on warning",
    ],
    run,
};

fn run(options: &Options) -> Result<u8, Phrase> {
    if let Some(word) = options.words.first() {
        let word = printable(&word.to_string_lossy(), 200);
        return Err(options.usage_error(&phrase!(
            "collect takes only options, not \"{word}\"",
            "collect 只接受选项，而不是 \"{word}\"",
            word = word
        )));
    }
    check_dismissals(options)?;
    save::check(options)?;
    let (transcript, ending) = collect(options)?;
    // The line numbers in the report are those of the saved text.
    let saved = options.saves.iter().find(|path| Content::of(path) == Content::Text).and_then(|path| path.file_name());
    let mut session = empty_session(options);
    session.add(&saved.map_or("collection".into(), |name| name.to_string_lossy()), transcript.into_bytes());
    let code = print_report(session, options)?;
    Ok(match ending {
        Ending::Interrupted => INTERRUPTED,
        Ending::Incomplete if code != FOUND => FAILED,
        Ending::Complete | Ending::Incomplete => code,
    })
}
