//! `porthole diagnose`, which also runs if no command is named.

use std::io::{self, IsTerminal};

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_read::ingest::link_format::Payload;

use super::open::{open_payload, shared_payload, starts_drill};
use super::{Command, EXIT_CODES, EXIT_FOUND, EXIT_NOT_KUBECTL, Operands, Table};
use crate::analysis::session_of;
use crate::flags::{
    COLOR, DISMISS, FAIL_ON, FULL, HIDE, JSON, MASK, MAX_MEMORY, ONLY_NAMESPACE, OPEN, QUIET, REPORT_FORMAT, SAVE, SIZE, VERBOSE,
};
use crate::inputs::{self, Input};
use crate::options::Options;
use crate::report::{check_dismissals, print_report};
use crate::save;

pub(crate) const DIAGNOSE: Command = Command {
    name: "diagnose",
    operands: Operands::Paths(text!("[PATH...]", "[路径...]")),
    summary: text!(
        "show what is wrong, why, and what to run next (the default)",
        "指出哪里出了问题、原因是什么、下一步执行什么（默认命令）"
    ),
    paragraphs: &[
        text!(
            "Shows what is wrong with a cluster, why, the evidence, and what to run next.",
            "指出集群哪里出了问题、原因是什么、哪一行可以证明，以及下一步执行什么。"
        ),
        text!(
            "PATH is a file of kubectl output, a folder (read recursively, skipping source code, documents, hidden files and symlinks to folders), an archive \
            (tar, gzip, xz, zip), or - for standard input, which is also read if no path is given. All paths are read together; each cluster \
            is diagnosed separately. The report for a single incident fits on one screen.",
            "路径可以是保存了 kubectl 输出的文件、目录（递归读取，跳过源代码、文档、隐藏文件和指向目录的链接）、归档文件（tar、gzip、xz、zip），\
            或用 - 表示标准输入；不给路径时也读取标准输入。多个路径会一起读取；不同集群的内容会分别诊断。只有一个故障时，报告不超过一屏。"
        ),
    ],
    flags: &[VERBOSE, QUIET, ONLY_NAMESPACE, REPORT_FORMAT, JSON, SIZE, FAIL_ON, DISMISS, MASK, SAVE, OPEN, FULL, HIDE, MAX_MEMORY, COLOR],
    tables: &[Table {
        title: EXIT_CODES,
        rows: &[
            ("0", text!("the input was recognised, with or without faults", "输入已识别，无论其中有没有故障")),
            (
                "1",
                text!(
                    "usage, read or write error; with --fail-on, also if input was not read; with --fail-on warning, also if it could not be judged or a repair is not confirmed",
                    "用法错误或读写失败；使用 --fail-on 时，输入未能读取也是如此；使用 --fail-on warning 时，还包括输入无法判断或修复尚未确认"
                ),
            ),
            EXIT_NOT_KUBECTL,
            EXIT_FOUND,
        ],
    }],
    examples: &[
        "kubectl get pods -A -o wide | porthole",
        "porthole diagnose nodes.txt pods.txt",
        "porthole diagnose -o markdown outputs/ > report.md",
    ],
    run: diagnose,
};

fn diagnose(options: &Options) -> Result<u8, Phrase> {
    check_dismissals(options)?;
    save::check_shared(options)?;
    let mut inputs = if options.words.is_empty() { piped(options)? } else { inputs::read(&options.paths(0)?)? };
    // A damaged link is read as an input, so that the report says what is wrong with it.
    match shared_payload(&mut inputs, options)? {
        Some(Ok(payload)) if starts_drill(&payload, options) || Payload::of_link(&payload).is_ok() => {
            // The sender of a file must not be able to make a check pass.
            open_payload(&payload, &Options { own_dismissals: Some(options.dismissals.clone()), ..options.clone() })
        }
        Some(Ok(damaged)) => {
            for input in &mut inputs {
                input.origin = Box::new(format!("#d={damaged}").into_bytes());
            }
            print_report(session_of(inputs, options), options)
        }
        _ => print_report(session_of(inputs, options), options),
    }
}

/// Standard input, unless it is a terminal, where the program would seem to hang, or is empty.
fn piped(options: &Options) -> Result<Vec<Input>, Phrase> {
    let inputs = if io::stdin().is_terminal() { Vec::new() } else { inputs::read(&["-".into()])? };
    if inputs.iter().all(|it| it.origin.size() == 0) {
        return Err(options.usage_error(&phrase!(
            "no input: name a file, pipe kubectl's output into this command, or run `{program} collect`",
            "没有输入：请给出文件、通过管道传入 kubectl 的输出，或执行 `{program} collect`",
            program = options.program()
        )));
    }
    Ok(inputs)
}
