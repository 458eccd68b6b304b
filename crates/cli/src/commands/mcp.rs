//! `porthole mcp`: serves a diagnosis to an AI assistant over standard input and output.

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_share::outgoing::contents::Scope;

use super::{Command, LARGEST_CLUSTER, PATHS};
use crate::NOT_KUBECTL;
use crate::analysis::analyzed;
use crate::flags::{FULL, MASK, MAX_MEMORY, SIZE};
use crate::mcp::serve;
use crate::mcp::tools::Tools;
use crate::options::Options;
use crate::output::notice;

pub(crate) const MCP: Command = Command {
    name: "mcp",
    operands: PATHS,
    summary: text!("serve the diagnosis to an AI assistant (Model Context Protocol)", "通过 Model Context Protocol 把诊断提供给 AI 助手"),
    paragraphs: &[
        text!(
            "Serves the diagnosis to an AI assistant, with the Model Context Protocol over standard input and output. It reads only PATH, \
            runs no command and opens no socket. By default, replies contain only what a link may carry.",
            "通过标准输入和输出，以 Model Context Protocol 把诊断提供给 AI 助手。只读取给出的路径，不执行命令，也不建立网络连接。\
            默认情况下，回复只包含可以放入链接的内容。"
        ),
        LARGEST_CLUSTER,
    ],
    flags: &[
        FULL,
        SIZE.with_help(text!("the largest size of a reply (default: 12000)", "每条回复的最大长度（默认：12000）")),
        MASK,
        MAX_MEMORY,
    ],
    tables: &[],
    examples: &["porthole mcp must-gather.tar.gz"],
    run: mcp,
};

fn mcp(options: &Options) -> Result<u8, Phrase> {
    let paths = options.paths(0)?;
    if paths.iter().any(|it| it.as_os_str() == "-") {
        return Err(
            options.usage_error(&phrase!("mcp needs standard input for requests; name a file", "mcp 要用标准输入接收请求；请给出文件名"))
        );
    }
    let (session, report) = analyzed(&paths, options)?;
    if !report.understood() {
        notice(&phrase!("the input contains no kubectl output", "输入中没有任何 kubectl 输出"), options.lang);
        return Ok(NOT_KUBECTL);
    }
    if options.scope == Scope::Everything {
        let warning = phrase!(
            "--full serves all of the input; a secret that Porthole does not recognise can reach the assistant",
            "--full 会提供全部输入；Porthole 未能识别的敏感信息可能被助手读到"
        );
        notice(&warning, options.lang);
    }
    serve(Tools::new(session, report, options))
        .map_err(|error| phrase!("the connection to the assistant failed: {why}", "与助手的连接出错：{why}", why = error))?;
    Ok(0)
}
