//! Failure simulations as blocks and as JSON.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::result::finding::Step;
use porthole_explain::whatif::failure::Failure;
use porthole_explain::whatif::ranking::Point;
use porthole_explain::whatif::{Course, Fate, Loss, Moment};
use serde_json::{Value, json};

use crate::composer::command;
use crate::document::Block;

/// Maximum number of single points of failure listed.
const MAX_POINTS: usize = 12;

const WORKS: Text = text!("What still works", "仍然正常的");
const ASSUMED: Text = text!("Assumptions (not shown in the input)", "以下为假设，文本中没有显示");
const ASK: Text = text!("To verify, run", "执行以下命令来确认");

/// The timeline of a simulated failure.
pub fn course(course: &Course, lang: Lang) -> Vec<Block> {
    let mut out = vec![Block::Title(course.title.get(lang).to_owned()), Block::Paragraph(course.outcome.get(lang).to_owned())];
    for moment in &course.moments {
        out.push(Block::Label(moment.when().get(lang).to_owned()));
        out.push(Block::Paragraph(moment.what.get(lang).to_owned()));
        out.push(item(&rule(moment), lang));
        if !moment.act.en.is_empty() {
            out.push(item(&phrase!("To do: {act}", "需要处理：{act}", act = moment.act), lang));
        }
        out.extend(commands(&moment.run, lang));
    }
    for (label, phrases) in [(WORKS, &course.works), (ASSUMED, &course.assumptions)] {
        if !phrases.is_empty() {
            out.push(Block::Label(label.get(lang).to_owned()));
            out.extend(phrases.iter().map(|it| item(it, lang)));
        }
    }
    if !course.ask.is_empty() {
        out.push(Block::Label(ASK.get(lang).to_owned()));
        out.extend(commands(&course.ask, lang));
    }
    out
}

/// The rule behind a step of the timeline, with its source.
fn rule(moment: &Moment) -> Phrase {
    phrase!("{rule} {source}", "{rule} {source}", rule = moment.rule, source = moment.source)
}

fn item(phrase: &Phrase, lang: Lang) -> Block {
    Block::Item { depth: 0, text: phrase.get(lang).to_owned() }
}

fn commands(steps: &[Step], lang: Lang) -> Option<Block> {
    (!steps.is_empty()).then(|| Block::Commands(steps.iter().map(|step| command(step, lang)).collect()))
}

/// The single points of failure, worst first. `tried` is the number of failures simulated.
pub fn ranking(points: &[Point], tried: usize, lang: Lang) -> Vec<Block> {
    let title = match points.len() {
        0 if tried == 0 => phrase!(
            "No failure could be simulated. Add the output of `kubectl get nodes,pods -A -o wide`.",
            "无法模拟任何故障。请添加 `kubectl get nodes,pods -A -o wide` 的输出。"
        ),
        0 => phrase!(
            "Based on the input, no single failure takes down a workload ({tried} simulated)",
            "就文本所示，没有任何单点故障会使工作负载不可用（共尝试 {tried} 种）",
            tried = tried
        ),
        n => phrase!(
            "Single points of failure: {n} of {tried} simulated",
            "单点故障：尝试了 {tried} 种，其中 {n} 种会造成中断",
            n = n,
            tried = tried
        ),
    };
    let mut out = vec![Block::Title(title.get(lang).to_owned())];
    for (at, point) in points.iter().take(MAX_POINTS).enumerate() {
        let what = phrase!("{at}. If {what}", "{at}. {what}", at = at + 1, what = point.failure.phrase());
        out.push(Block::Heading { severity: None, text: what.get(lang).to_owned() });
        out.push(Block::Paragraph(point.outcome.get(lang).to_owned()));
        if !point.enough.is_empty() {
            out.push(item(&enough(point), lang));
        }
    }
    if let Some(more) = points.len().checked_sub(MAX_POINTS).filter(|it| *it > 0) {
        out.push(Block::Paragraph(phrase!("{more} more", "另有 {more} 个", more = more).get(lang).to_owned()));
    }
    if let Some(first) = points.first() {
        let words = first.failure.words();
        let what = phrase!(
            "For the timeline and recovery steps, run: porthole whatif --if \"{words}\" PATH...",
            "查看时间线和恢复步骤：porthole whatif --if \"{words}\" 路径...",
            words = words
        );
        out.push(Block::Heading { severity: None, text: what.get(lang).to_owned() });
    }
    out
}

/// The smaller failures that are as severe: `The same happens if only etcd on cp-1 stops, or if only the API server on cp-1 stops.`
pub fn enough(point: &Point) -> Phrase {
    let all: Vec<Phrase> = point.enough.iter().map(Failure::phrase).collect();
    let (en, zh): (Vec<&str>, Vec<&str>) = all.iter().map(|it| (it.en.as_str(), it.zh.as_str())).unzip();
    Phrase {
        en: format!("The same happens if only {}.", en.join(", or if only ")),
        zh: format!("只发生以下任一情况，后果也一样：{}。", zh.join("；")),
    }
}

/// The timeline as JSON.
pub fn course_json(course: &Course, lang: Lang) -> Value {
    let translate = |phrases: &[Phrase]| phrases.iter().map(|it| it.get(lang).to_owned()).collect::<Vec<_>>();
    let run = |steps: &[Step]| steps.iter().map(|it| it.command.clone()).collect::<Vec<_>>();
    let moment = |it: &Moment| {
        json!({
            "from_seconds": it.from,
            "to_seconds": it.to,
            "what": it.what.get(lang),
            "rule": it.rule.get(lang),
            "source": it.source,
            "touched": it.touched.iter().map(|(id, fate)| json!({ "kind": id.kind.name(), "namespace": id.namespace, "name": id.name, "fate": fate_id(*fate) })).collect::<Vec<_>>(),
            "to_do": it.act.get(lang),
            "run": run(&it.run),
        })
    };
    json!({
        "schema": 1,
        "if": course.failures.iter().map(|it| it.words()).collect::<Vec<_>>(),
        "outcome": course.outcome.get(lang),
        "loss": loss_json(course.loss),
        "moments": course.moments.iter().map(moment).collect::<Vec<_>>(),
        "still_works": translate(&course.works),
        "assumptions": translate(&course.assumptions),
        "ask": run(&course.ask),
    })
}

/// The single points of failure as JSON.
pub fn ranking_json(points: &[Point], tried: usize, lang: Lang) -> Value {
    let point = |it: &Point| json!({ "if": it.failure.words(), "enough": it.enough.iter().map(Failure::words).collect::<Vec<_>>(), "outcome": it.outcome.get(lang), "loss": loss_json(it.loss) });
    json!({ "schema": 1, "tried": tried, "single_points_of_failure": points.iter().map(point).collect::<Vec<_>>() })
}

fn loss_json(loss: Loss) -> Value {
    json!({
        "cannot_change_anything": loss.grave == 3,
        "api_unreachable": loss.grave == 2,
        "workloads_down_until_somebody_acts": loss.stuck,
        "workloads_down_for_minutes": loss.down,
        "pods_stopped": loss.pods,
    })
}

fn fate_id(fate: Fate) -> &'static str {
    match fate {
        Fate::Stopped => "stopped",
        Fate::CutOff => "cut-off",
        Fate::Out => "out",
        Fate::Stuck => "stuck",
        Fate::Replaced => "replaced",
        Fate::Weaker => "weaker",
        Fate::Gets => "gets-pods",
    }
}
