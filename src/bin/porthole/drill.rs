//! `porthole drill`: find a fault with a simulated kubectl that answers from saved output.

use std::io::{self, BufRead, IsTerminal};
use std::path::PathBuf;

use anstream::ColorChoice;
use porthole::base::i18n::{Lang, Phrase};
use porthole::ingest::link_format::wrapped::drill_of_file;
use porthole::redact::masks::Masks;
use porthole::teach::drill::Drill;
use porthole::teach::drill::exercise::Exercise;
use porthole::teach::drill::make::make;
use porthole::teach::drill::parcel::is_drill;
use porthole::{phrase, text};

use crate::{NOT_KUBECTL, analyze, fail, payload, print, session};

/// Runs the drill until the user exits or standard input ends.
pub fn drill(paths: &[PathBuf], masks: &Masks, lang: Lang) -> u8 {
    let drill = match load_drill(paths, masks, lang) {
        Ok(drill) => drill,
        Err(problem) => return fail(&problem, lang),
    };
    let exercise = Exercise::new(drill);
    if !exercise.is_playable() {
        return NOT_KUBECTL;
    }
    let write = |text: &str| {
        print(text, ColorChoice::Never, 0);
    };
    let briefing = exercise.briefing();
    let how = text!(
        "Type kubectl commands, or: hint, answers, answer N, solution, exit.",
        "输入 kubectl 命令，或：hint、answers、answer N、solution、exit。"
    );
    write(&format!("{}\n{}\n{}\n", briefing.title.get(lang), briefing.situation.get(lang), how.get(lang)));
    let is_interactive = io::stdin().is_terminal();
    let mut hints = exercise.hints().into_iter();
    loop {
        if is_interactive {
            write("$ ");
        }
        let mut line = String::new();
        if !io::stdin().lock().read_line(&mut line).is_ok_and(|read| read > 0) {
            return 0;
        }
        match line.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["exit" | "quit"] => return 0,
            ["hint"] => {
                let hint = hints.next().unwrap_or_else(|| phrase!("No more hints.", "没有更多提示了。"));
                write(&format!("{}\n", hint.get(lang)));
            }
            ["answers"] => {
                let all = briefing.choices.iter().enumerate();
                all.for_each(|(at, it)| write(&format!("{}  {}\n", at + 1, it.get(lang))));
            }
            ["answer", number] => {
                let chosen = number.parse::<usize>().ok().and_then(|it| it.checked_sub(1)).filter(|it| *it < briefing.choices.len());
                let feedback = chosen.map_or_else(
                    || phrase!("Choose a number from the `answers` list.", "请选择 `answers` 中的编号。"),
                    |it| exercise.judge(it).text().phrase(),
                );
                write(&format!("{}\n", feedback.get(lang)));
            }
            ["solution"] => write(&solution(&exercise, lang)),
            _ => {
                let reply = exercise.ask(&line);
                let note = reply.note.get(lang);
                write(&reply.text);
                if !note.is_empty() {
                    write(&format!("# {note}\n"));
                }
            }
        }
    }
}

/// Loads the drill from a link or a drill file, or builds one from the inputs.
fn load_drill(paths: &[PathBuf], masks: &Masks, lang: Lang) -> Result<Drill, Phrase> {
    if let [one] = paths {
        let word = one.to_string_lossy();
        let file = Some(one).filter(|path| path.extension().is_some_and(|extension| extension == "porthole"));
        let in_file = || drill_of_file(&std::fs::read(file?).ok()?);
        if let Some(payload) = Some(payload(&word).to_owned()).filter(|it| is_drill(it)).or_else(in_file) {
            let mut drill = Drill::of_link(&payload).map_err(|flaw| flaw.phrase())?;
            for it in &mut drill.texts {
                it.text = masks.apply(&it.text).into_owned();
            }
            return Ok(drill);
        }
    }
    let mut session = session(paths)?;
    let report = analyze(&mut session, masks, lang);
    Ok(make(&session, &report, false))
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
