//! The options. One definition gives an option's parser, its help, its completion and its entry in the manual page.

use std::ffi::OsStr;
use std::time::Duration;

use anstream::ColorChoice;
use porthole_base::i18n::{Phrase, Text};
use porthole_base::strings::is_name;
use porthole_base::{phrase, text};
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::result::finding::Severity;
use porthole_export::compose::assistant::MIN_ASSISTANT_SIZE;
use porthole_layout::request::Picture;
use porthole_model::quantity::milli;
use porthole_redact::aliases::HideOptions;
use porthole_share::outgoing::contents::Scope;
use porthole_share::page_url::page_url;

use crate::environment::lang_of;
use crate::options::{Drawing, Format, Options};

/// Stores a value, or returns what was expected instead.
pub(crate) type Apply = fn(&mut Options, &OsStr) -> Result<(), Phrase>;

#[derive(Clone, Copy)]
pub(crate) struct Flag {
    pub long: &'static str,
    pub short: Option<char>,
    pub value: Value,
    pub help: Text,
    pub apply: Apply,
}

/// What follows an option.
#[derive(Clone, Copy)]
pub(crate) enum Value {
    None,
    /// Any text, with its placeholder in the help.
    Named(Text),
    File,
    OneOf(fn() -> Vec<&'static str>),
}

impl Flag {
    pub(crate) const fn new(long: &'static str, value: Value, help: Text, apply: Apply) -> Self {
        Self { long, short: None, value, help, apply }
    }

    pub(crate) const fn short(self, short: char) -> Self {
        Self { short: Some(short), ..self }
    }

    /// The same option with the help text for one command.
    pub(crate) const fn with_help(self, help: Text) -> Self {
        Self { help, ..self }
    }

    /// Whether it is written like this, with its dashes.
    pub(crate) fn is_named(&self, typed: &str) -> bool {
        match typed.strip_prefix("--") {
            Some(long) => long == self.long,
            None => typed.chars().nth(1) == self.short,
        }
    }
}

/// The options of every command.
pub(crate) const COMMON: &[Flag] = &[LANG, HELP];

const FORMATS: [(&str, Format); 3] = [("text", Format::Text), ("markdown", Format::Markdown), ("json", Format::Json)];
const ASSISTANT: &str = "assistant";
const DRAWINGS: [(&str, Drawing); 3] = [("mermaid", Drawing::Mermaid), ("drawio", Drawing::Drawio), ("svg", Drawing::Svg)];
const COLORS: [(&str, ColorChoice); 3] = [("auto", ColorChoice::Auto), ("always", ColorChoice::Always), ("never", ColorChoice::Never)];
const SEVERITIES: [(&str, Severity); 2] = [("warning", Severity::Warning), ("critical", Severity::Critical)];
const VIEWS: [(&str, Picture); 5] = [
    ("architecture", Picture::Architecture),
    ("nodes", Picture::Nodes),
    ("traffic", Picture::Traffic),
    ("workloads", Picture::Traffic),
    ("timeline", Picture::Timeline),
];
/// The most seconds for `--timeout`: one day.
const MAX_TIMEOUT: u64 = 86_400;
const MIN_MEMORY: u64 = 16 << 20;

pub(crate) const HELP: Flag =
    Flag::new("help", Value::None, text!("print this help", "显示本帮助"), |it, _| set(&mut it.help, true)).short('h');

pub(crate) const VERSION: Flag =
    Flag::new("version", Value::None, text!("print the version", "显示版本"), |it, _| set(&mut it.version, true)).short('V');

pub(crate) const LANG: Flag = Flag::new(
    "lang",
    Value::OneOf(|| vec!["en", "zh"]),
    text!("language (default: from LC_ALL, LC_MESSAGES or LANG)", "语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）"),
    |it, value| set(&mut it.lang, lang_of(&value.to_string_lossy()).ok_or_else(|| Phrase::untranslated("en | zh"))?),
);

pub(crate) const FORMAT: Flag = Flag::new(
    "format",
    Value::OneOf(|| names(&FORMATS)),
    text!("plain text (default), Markdown for issues and chat, or JSON", "供人阅读（默认）、贴到 issue 或聊天中、供程序读取"),
    |it, value| set(&mut it.format, choice(&FORMATS, value)?),
)
.short('o');

/// `--format` for the commands that print a diagnosis.
pub(crate) const REPORT_FORMAT: Flag = Flag {
    value: Value::OneOf(|| [names(&FORMATS), vec![ASSISTANT]].concat()),
    help: text!(
        "plain text (default), Markdown for issues and chat, JSON, or a short text for an AI assistant",
        "供人阅读（默认）、贴到 issue 或聊天中、供程序读取、交给 AI 助手"
    ),
    apply: |it, value| {
        let with_assistant = |others: Phrase| Phrase::untranslated(format!("{} | {ASSISTANT}", others.en));
        if value == ASSISTANT { set(&mut it.format, Format::Assistant) } else { (FORMAT.apply)(it, value).map_err(with_assistant) }
    },
    ..FORMAT
};

pub(crate) const SIZE: Flag = Flag::new(
    "size",
    Value::Named(text!("CHARACTERS", "字符数")),
    text!("the largest size of the text for an assistant (default: 12000)", "交给助手的文本的最大长度（默认：12000）"),
    |it, value| {
        let size = value.to_str().and_then(|it| it.parse().ok()).filter(|it| *it >= MIN_ASSISTANT_SIZE);
        set(&mut it.size, Some(size.ok_or_else(|| phrase!("a number of at least {n}", "不小于 {n} 的数字", n = MIN_ASSISTANT_SIZE))?))
    },
);

pub(crate) const MAX_MEMORY: Flag = Flag::new(
    "max-memory",
    Value::Named(text!("SIZE", "大小")),
    text!(
        "stop reading before it needs more memory, such as 4Gi (default: what the process may use)",
        "内存用量将超过此值时停止读取，例如 4Gi（默认：进程可用的内存）"
    ),
    |options, value| {
        let bytes = value.to_str().and_then(milli).and_then(|thousandths| u64::try_from(thousandths / 1000).ok());
        let bytes = bytes.filter(|bytes| *bytes >= MIN_MEMORY).ok_or_else(|| phrase!("a size of at least 16Mi", "不小于 16Mi 的大小"))?;
        set(&mut options.max_memory, Some(bytes))
    },
);

pub(crate) const PAGE_URL: Flag = Flag::new(
    "page-url",
    Value::Named(text!("URL", "地址")),
    text!(
        "the address of your hosted page, for a whole link (default: PORTHOLE_URL)",
        "托管页面的地址，用于生成完整链接（默认：PORTHOLE_URL）"
    ),
    |options, value| set(&mut options.page_url, Some(page_url(&value.to_string_lossy())?)),
);

pub(crate) const INCIDENT: Flag = Flag::new(
    "incident",
    Value::Named(text!("NUMBER", "编号")),
    text!(
        "share only this incident, in a link that fits a chat message; the first is 1",
        "只分享该故障，链接可放进一条聊天消息；编号从 1 开始"
    ),
    |it, value| {
        let index = value.to_str().and_then(|it| it.parse::<usize>().ok()?.checked_sub(1));
        set(&mut it.scope, Scope::Incident(index.ok_or_else(|| phrase!("a number from 1 on", "从 1 开始的编号"))?))
    },
);

pub(crate) const FULL: Flag = Flag::new(
    "full",
    Value::None,
    text!(
        "also share the text that the diagnosis does not need; it is masked, but can hold unrecognised secrets",
        "同时分享诊断用不到的文本；文本已脱敏，但可能含有未能识别的敏感信息"
    ),
    |it, _| set(&mut it.scope, Scope::Everything),
);

/// `--format` for the commands that have no JSON output.
pub(crate) const PROSE_FORMAT: Flag = Flag {
    value: Value::OneOf(|| vec!["text", "markdown"]),
    help: text!("plain text (default) or Markdown", "纯文本（默认）或 Markdown"),
    ..FORMAT
};

pub(crate) const DRAWING_FORMAT: Flag = Flag {
    value: Value::OneOf(|| names(&DRAWINGS)),
    help: text!(
        "a flowchart for Markdown (default), a document for draw.io, or a picture",
        "可嵌入 Markdown 的流程图（默认）、draw.io 文档或图片"
    ),
    apply: |it, value| set(&mut it.drawing, choice(&DRAWINGS, value)?),
    ..FORMAT
};

pub(crate) const VERBOSE: Flag = Flag::new(
    "verbose",
    Value::None,
    text!("full report: all evidence, notes, and gaps in the input", "完整报告：全部依据、其他提示、输入中缺少的内容"),
    |it, _| set(&mut it.verbose, true),
)
.short('v');

pub(crate) const QUIET: Flag =
    Flag::new("quiet", Value::None, text!("print only one line for each incident", "每起故障只输出一行"), |it, _| {
        set(&mut it.quiet, true)
    })
    .short('q');

pub(crate) const JSON: Flag = Flag::new("json", Value::None, text!("the same as --format json", "等同于 --format json"), |it, _| {
    set(&mut it.format, Format::Json)
});

pub(crate) const COLOR: Flag = Flag::new(
    "color",
    Value::OneOf(|| names(&COLORS)),
    text!("colour the text report (default: auto)", "文本报告是否使用颜色（默认：auto）"),
    |it, value| set(&mut it.color, choice(&COLORS, value)?),
);

pub(crate) const FAIL_ON: Flag = Flag::new(
    "fail-on",
    Value::OneOf(|| names(&SEVERITIES)),
    text!("exit with code 3 if the answer has this severity or higher", "有达到该严重程度的问题时，以退出码 3 退出"),
    |it, value| set(&mut it.fail_on, Some(choice(&SEVERITIES, value)?)),
);

pub(crate) const DISMISS: Flag = Flag::new(
    "dismiss",
    Value::Named(text!("RULE[=REASON]", "规则[=原因]")),
    text!("ignore a rule's findings; --verbose lists them with the reason", "忽略该规则报告的问题；--verbose 会连同原因列出"),
    |it, value| {
        let value = value.to_string_lossy();
        let (rule, reason) = value.split_once('=').unwrap_or((&value, ""));
        it.dismissals.push(Dismissal { rule: rule.to_owned(), subject: None, reason: reason.to_owned() });
        Ok(())
    },
);

pub(crate) const MASK: Flag = Flag::new(
    "mask",
    Value::Named(text!("TEXT", "文本")),
    text!(
        "replace TEXT (case-sensitive) with masked1, masked2, … in addition to the recognised secrets; repeatable",
        "除能识别的敏感信息外，再把这段文本（区分大小写）替换为 masked1、masked2 等；可重复使用"
    ),
    |it, value| {
        it.masks.add(&not_empty(value)?.to_string_lossy());
        Ok(())
    },
);

pub(crate) const HIDE: Flag = Flag::new(
    "hide",
    Value::Named(text!("WHAT", "内容")),
    text!(
        "in what is shared, use pseudonyms for any of: addresses,hosts,namespaces,registries; or for all",
        "在分享的内容中，用化名代替以下任意几项：addresses,hosts,namespaces,registries；all 表示全部"
    ),
    |it, value| set(&mut it.hide, hidden(value)?),
);

pub(crate) const REVIEW: Flag = Flag::new(
    "review",
    Value::None,
    text!("print the text that the link would contain, instead of the link", "不输出链接，而是输出链接将包含的文本"),
    |it, _| set(&mut it.review, true),
);

pub(crate) const SAVE: Flag = Flag::new(
    "save",
    Value::File,
    text!(
        "also write the masked input to FILE: a page (.html) or a file for the page (.porthole); repeatable",
        "同时把脱敏后的输入写入文件：页面（.html）或可在页面中打开的文件（.porthole）；可重复使用"
    ),
    |it, value| {
        it.saves.push(not_empty(value)?.into());
        Ok(())
    },
);

pub(crate) const OPEN: Flag = Flag::new(
    "open",
    Value::None,
    text!("open the page with all of the input in a browser; not for sharing", "在浏览器中打开包含全部输入的页面；不可用于分享"),
    |it, _| set(&mut it.open, true),
);

pub(crate) const NAMESPACE: Flag = Flag::new(
    "namespace",
    Value::Named(text!("NAME", "名称")),
    text!("collect this namespace, and cluster-scoped objects such as nodes", "收集该命名空间，以及节点等集群级对象"),
    |it, value| set(&mut it.namespace, Some(namespace_name(value)?)),
)
.short('n');

pub(crate) const ONLY_NAMESPACE: Flag = Flag {
    help: text!("hide the incidents that concern only other namespaces", "隐藏只涉及其他命名空间的故障"),
    apply: |it, value| set(&mut it.only_namespace, Some(namespace_name(value)?)),
    ..NAMESPACE
};

fn namespace_name(value: &OsStr) -> Result<String, Phrase> {
    value.to_str().filter(|name| is_name(name)).map(str::to_owned).ok_or_else(|| phrase!("the name of a namespace", "命名空间的名称"))
}

pub(crate) const ALL_NAMESPACES: Flag =
    Flag::new("all-namespaces", Value::None, text!("collect all namespaces", "收集所有命名空间"), |it, _| {
        set(&mut it.all_namespaces, true)
    })
    .short('A');

pub(crate) const TIMEOUT: Flag = Flag::new(
    "timeout",
    Value::Named(text!("SECONDS", "秒数")),
    text!("stop each kubectl command after this time (default: 60)", "每条 kubectl 命令的时限（默认：60）"),
    |it, value| {
        let value = value.to_string_lossy();
        let seconds = value.parse().ok().or_else(|| porthole_base::time::parse_age(&value).map(i64::unsigned_abs));
        let seconds = seconds.filter(|seconds| (1..=MAX_TIMEOUT).contains(seconds));
        let expected =
            || phrase!("between 1 and {max} seconds, such as 90 or 5m", "1 到 {max} 之间的秒数，例如 90 或 5m", max = MAX_TIMEOUT);
        set(&mut it.timeout, Some(Duration::from_secs(seconds.ok_or_else(expected)?)))
    },
);

pub(crate) const VIEW: Flag = Flag::new(
    "view",
    Value::OneOf(|| names(&VIEWS)),
    text!("the diagram to draw (default: architecture)", "要画的视图（默认：architecture）"),
    |it, value| set(&mut it.view, choice(&VIEWS, value)?),
);

pub(crate) const SET: Flag = Flag::new(
    "set",
    Value::Named(text!("NUMBER", "编号")),
    text!("choose a question set; the same number always gives the same questions", "另一组练习题；编号相同，题目就相同"),
    |it, value| set(&mut it.set, value.to_str().and_then(|it| it.parse().ok()).ok_or_else(|| phrase!("a number", "一个数字"))?),
);

pub(crate) const KEY: Flag =
    Flag::new("key", Value::None, text!("include the answers in the worksheet", "练习题附答案"), |it, _| set(&mut it.key, true));

pub(crate) const IF: Flag = Flag::new(
    "if",
    Value::Named(text!("FAILURE", "故障")),
    text!("what fails; separate simultaneous failures with commas", "什么发生故障；用逗号分隔多个，它们同时发生"),
    |it, value| {
        it.failures.push(value.to_string_lossy().into_owned());
        Ok(())
    },
);

pub(crate) fn set<T>(field: &mut T, value: T) -> Result<(), Phrase> {
    *field = value;
    Ok(())
}

fn names<T>(choices: &[(&'static str, T)]) -> Vec<&'static str> {
    choices.iter().map(|(name, _)| *name).collect()
}

fn choice<T: Copy>(choices: &[(&'static str, T)], given: &OsStr) -> Result<T, Phrase> {
    let found = choices.iter().find(|(name, _)| given == *name);
    found.map(|(_, value)| *value).ok_or_else(|| Phrase::untranslated(names(choices).join(" | ")))
}

/// An empty value usually comes from an unset shell variable.
pub(crate) fn not_empty(value: &OsStr) -> Result<&OsStr, Phrase> {
    if value.to_string_lossy().trim().is_empty() { Err(phrase!("a non-empty value", "非空的文本")) } else { Ok(value) }
}

fn hidden(words: &OsStr) -> Result<HideOptions, Phrase> {
    let mut hide = HideOptions::default();
    for word in words.to_string_lossy().split(',') {
        match word {
            "all" => hide = HideOptions { addresses: true, hosts: true, namespaces: true, registries: true },
            "addresses" => hide.addresses = true,
            "hosts" => hide.hosts = true,
            "namespaces" => hide.namespaces = true,
            "registries" => hide.registries = true,
            _ => {
                return Err(phrase!(
                    "all, or a comma-separated list of addresses, hosts, namespaces or registries",
                    "all，或 addresses、hosts、namespaces 和 registries 中的几项，用逗号分隔"
                ));
            }
        }
    }
    Ok(hide)
}
