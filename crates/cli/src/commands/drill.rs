//! `porthole drill`: find a fault with a simulated kubectl that answers from saved output.

use std::fs::File;
use std::io::{self, BufRead, BufReader, IsTerminal};
use std::path::PathBuf;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::{phrase, text};
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::flaw::Flaw;
use porthole_share::outgoing::contents::Scope;
use porthole_share::review::review_text;
use porthole_teach::drill::Drill;
use porthole_teach::drill::exercise::Exercise;
use porthole_teach::drill::make::{self, make};
use porthole_teach::drill::payload::is_drill;

use super::open::{payload, shared_payload};
use super::{Command, Operands, Table};
use crate::NOT_KUBECTL;
use crate::analysis::analyzed_inputs;
use crate::flags::{MASK, MAX_MEMORY, REVIEW};
use crate::inputs;
use crate::options::Options;
use crate::output::print;
use crate::share;

const TERMINAL: &str = if cfg!(windows) { "CONIN$" } else { "/dev/tty" };

pub(crate) const DRILL: Command = Command {
    name: "drill",
    operands: Operands::Paths(text!("PATH...|LINK", "路径...|链接")),
    summary: text!("practise finding the fault with a simulated kubectl", "自己找出故障：kubectl 的命令由这些输出来回答"),
    paragraphs: &[
        text!(
            "Turns saved output into a troubleshooting exercise: find the fault by typing kubectl commands, which are answered from that \
            output alone.",
            "把集群变成练习：输入 kubectl 命令，由这些输出来回答，自己找出故障。"
        ),
        text!(
            "PATH is the same as for diagnose, or a page with a drill; LINK is a drill link from the web page, in quotes. Commands are read from standard input, \
            one per line, or from the terminal if PATH is -.",
            "路径的写法与 diagnose 相同，也可以是含演练的页面；链接是页面生成的演练链接，要用引号括起来。命令从标准输入读取，每行一条；路径为 - 时从终端读取。"
        ),
    ],
    flags: &[
        MASK,
        MAX_MEMORY,
        REVIEW.with_help(text!(
            "print the text that a shared drill contains, instead of running it",
            "不运行演练，而是输出分享演练时所包含的文本"
        )),
    ],
    tables: &[Table {
        title: text!("Commands in addition to kubectl", "kubectl 之外的命令"),
        rows: &[
            ("hint", text!("show a hint; each is more specific than the last", "提示该看哪里；后一条比前一条说得更多")),
            ("answers", text!("list the possible causes", "可供选择的原因")),
            ("answer N", text!("choose a cause", "选择其中一个")),
            (
                "solution",
                text!("show the cause, the evidence, and the commands that reveal it", "原因、能证明它的各行，以及显示这些行的命令"),
            ),
            ("exit", text!("leave the drill", "退出演练")),
        ],
    }],
    examples: &["porthole drill outputs/"],
    run: drill,
};

fn drill(options: &Options) -> Result<u8, Phrase> {
    let paths = options.paths(0)?;
    if options.review {
        return print(&review_text(&Payload { texts: load_drill(&paths, options)?.texts, ..Payload::default() })).map(|()| 0);
    }
    let terminal = paths.iter().any(|path| path.as_os_str() == "-").then(open_terminal).transpose()?;
    play(load_drill(&paths, options)?, terminal, options.lang)
}

/// Runs a drill until the user exits or the commands end. They come from `terminal`, or else from standard input.
pub(crate) fn play(drill: Drill, terminal: Option<File>, lang: Lang) -> Result<u8, Phrase> {
    let exercise = Exercise::new(drill);
    if !exercise.is_playable() {
        return Ok(NOT_KUBECTL);
    }
    let is_interactive = terminal.is_some() || io::stdin().is_terminal();
    let mut commands = terminal.map_or_else(|| Box::new(io::stdin().lock()) as Box<dyn BufRead>, |it| Box::new(BufReader::new(it)));
    let briefing = exercise.briefing();
    let how = text!(
        "Type kubectl commands, or: hint, answers, answer N, solution, exit.",
        "输入 kubectl 命令，或：hint、answers、answer N、solution、exit。"
    );
    print(&format!("{}\n{}\n{}\n", briefing.title.get(lang), briefing.situation.get(lang), how.get(lang)))?;
    let mut hints = exercise.hints().into_iter();
    loop {
        if is_interactive {
            print("$ ")?;
        }
        let mut line = String::new();
        if !commands.read_line(&mut line).is_ok_and(|read| read > 0) {
            return Ok(0);
        }
        print(&match line.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["exit" | "quit"] => return Ok(0),
            ["hint"] => format!("{}\n", hints.next().unwrap_or_else(|| phrase!("No more hints.", "没有更多提示了。")).get(lang)),
            ["answers"] => briefing.choices.iter().zip(1..).map(|(it, number)| format!("{number}  {}", it.get(lang)) + "\n").collect(),
            ["answer", number] => {
                let chosen = number.parse::<usize>().ok().and_then(|it| it.checked_sub(1)).filter(|it| *it < briefing.choices.len());
                let feedback = chosen.map_or_else(
                    || phrase!("Choose a number from the `answers` list.", "请选择 `answers` 中的编号。"),
                    |it| exercise.judge(it).text().phrase(),
                );
                format!("{}\n", feedback.get(lang))
            }
            ["solution"] => solution(&exercise, lang),
            _ => {
                let reply = exercise.ask(&line);
                let note = reply.note.get(lang);
                if note.is_empty() { reply.text.clone() } else { format!("{}# {note}\n", reply.text) }
            }
        })?;
    }
}

/// The source of the commands when standard input holds the cluster.
fn open_terminal() -> Result<File, Phrase> {
    File::open(TERMINAL).map_err(|_no_terminal| {
        phrase!(
            "drill - needs a terminal for your commands, because standard input holds the cluster; save the output and name the file instead",
            "标准输入已用于集群的输出，drill - 需要终端来读取命令；请先把输出保存为文件，再给出文件名"
        )
    })
}

/// Loads a shared drill, or builds one from the inputs.
fn load_drill(paths: &[PathBuf], options: &Options) -> Result<Drill, Phrase> {
    if let [one] = paths
        && let word = one.to_string_lossy()
        && is_drill(payload(&word))
    {
        return shared_drill(payload(&word), options);
    }
    let mut inputs = inputs::read(paths)?;
    if let Some(Ok(payload)) = shared_payload(&mut inputs, options)?
        && is_drill(&payload)
    {
        return shared_drill(&payload, options);
    }
    let (session, report) = analyzed_inputs(inputs, options);
    if !options.review {
        return Ok(make(&session, &report));
    }
    let outgoing = share::outgoing(&session, &report, &Scope::Drill.into())?;
    let (drill, quotes) = make::shared_drill(&outgoing, &report);
    share::print_quotes(&outgoing.facts(), &quotes, options.lang);
    Ok(drill)
}

/// The drill in a payload, with the text of `--mask` masked.
pub(crate) fn shared_drill(payload: &str, options: &Options) -> Result<Drill, Phrase> {
    let mut drill = Drill::of_link(payload).map_err(Flaw::phrase)?;
    for it in &mut drill.texts {
        it.text = options.masks.apply(&it.text).into_owned();
    }
    Ok(drill)
}

fn solution(exercise: &Exercise, lang: Lang) -> String {
    let it = exercise.solution();
    let mut out = String::new();
    for phrase in [&it.cause, &it.why, &it.fix] {
        out.push_str(phrase.get(lang));
        out.push('\n');
    }
    for (line, note) in &it.proof {
        out.push_str(&format!("  {line}\n    {}\n", note.get(lang)));
    }
    for command in &it.way {
        out.push_str(&format!("$ {command}\n"));
    }
    out
}
