//! [`Comparison`] → [`Block`]s in one language: the most important change, the incidents, then the objects, with lines of both texts.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::phrase;
use porthole_base::text;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::finding::Evidence;
use porthole_explain::compare::comparison::{Chapter, Comparison, Difference, KnownBy, SameCluster, Trend};

use crate::clean::printable;
use crate::composer::{Composer, MAX_PROSE_CHARS};
use crate::document::{Block, Command, Quotation};
use crate::line::Quote;
use crate::words;

/// How much of a comparison is written.
#[derive(Clone, Copy)]
pub(super) struct Limits {
    /// Incidents that are named, and those of them that are described.
    pub incidents: (usize, usize),
    /// Changes of one trend or one incident that are listed, and those of them with their lines.
    pub changes: (usize, usize),
}

/// The whole comparison; `names` are those of the older and the newer text.
pub fn compose_comparison(it: &Comparison, names: (&str, &str), lang: Lang, quote: Quote<'_>) -> Vec<Block> {
    compose_within(it, names, Composer::new(lang, quote), Limits { incidents: (usize::MAX, usize::MAX), changes: (40, 12) })
}

pub(super) fn compose_within(it: &Comparison, names: (&str, &str), mut page: Composer<'_>, limits: Limits) -> Vec<Block> {
    page.blocks.push(Block::Title(page.translate(&it.headline)));
    if it.kin == SameCluster::Different {
        page.paragraph(&words::NOT_COMPARED.phrase());
        return page.blocks;
    }
    page.paragraph(&order_phrase(it.known_by, names));
    if !it.story.is_empty() {
        page.heading(words::STORY);
    }
    let (named, described) = limits.incidents;
    for (at, chapter) in it.story.iter().enumerate().take(named) {
        let title = phrase!("{fate}: {headline}", "{fate}：{headline}", fate = chapter.fate.label().phrase(), headline = chapter.headline);
        if at < described {
            page.blocks.push(Block::Label(page.translate(&title)));
            page.points(chapter, limits.changes);
        } else {
            page.item(0, &title);
        }
    }
    page.count_rest(it.story.len(), named);
    if !it.differences.is_empty() {
        page.heading(words::DIFFERENCES);
    }
    let specs: Vec<&Difference> = it.differences.iter().filter(|it| it.is_of_spec).collect();
    page.differences(text!("Changed specs", "规约变更"), &specs, limits.changes);
    for trend in [Trend::Worse, Trend::Better, Trend::Neutral] {
        let of: Vec<&Difference> = it.differences.iter().filter(|it| it.trend == trend && !it.is_of_spec).collect();
        page.differences(trend.label(), &of, limits.changes);
    }
    if !it.unseen.is_empty() {
        page.heading(words::ONE_SIDED);
    }
    for unseen in it.unseen.iter().take(limits.changes.0) {
        page.item(0, &unseen.what);
        let command = Command { node: None, command: printable(&unseen.command, MAX_PROSE_CHARS), purpose: String::new() };
        page.blocks.push(Block::Commands(vec![command]));
    }
    page.count_rest(it.unseen.len(), limits.changes.0);
    page.blocks
}

/// Which text is the older, and how that is known.
pub(crate) fn order_phrase(known_by: KnownBy, (older, newer): (&str, &str)) -> Phrase {
    match known_by {
        KnownBy::Ages => phrase!(
            "Older: {older}. Newer: {newer} (based on the AGE values).",
            "较旧：{older}。较新：{newer}，依据是两者中的 AGE。",
            older = older,
            newer = newer,
        ),
        KnownBy::Stamps => phrase!(
            "Older: {older}. Newer: {newer} (based on the timestamps).",
            "较旧：{older}。较新：{newer}，依据是文本中的时间。",
            older = older,
            newer = newer,
        ),
        KnownBy::Given => phrase!(
            "The inputs do not show which is older, so they are compared in the order given: {older}, then {newer}.",
            "无法从文本判断哪一份更旧，因此把先给出的当作较旧的：先 {older}，后 {newer}。",
            older = older,
            newer = newer,
        ),
    }
}

impl Composer<'_> {
    fn points(&mut self, chapter: &Chapter, (listed, quoted): (usize, usize)) {
        // For an unchanged incident, the cause is enough.
        let points: Vec<_> = chapter.points.iter().enumerate().filter(|(at, it)| it.fate != Outcome::Unchanged || *at == 0).collect();
        for (at, (_, point)) in points.iter().enumerate().take(listed) {
            self.item(0, &point.what);
            if at < quoted {
                self.lines(point.before.as_slice(), point.after.as_slice());
            }
        }
        self.count_rest(points.len(), listed);
    }

    fn differences(&mut self, label: Text, of: &[&Difference], (listed, quoted): (usize, usize)) {
        if of.is_empty() {
            return;
        }
        self.label(label);
        for (at, it) in of.iter().take(listed).enumerate() {
            self.item(0, &it.phrase());
            if at < quoted {
                self.lines(&it.before, &it.after);
            }
        }
        self.count_rest(of.len(), listed);
    }

    fn lines(&mut self, before: &[Evidence], after: &[Evidence]) {
        let sides = [(before, words::BEFORE), (after, words::AFTER)];
        let all = sides.into_iter().flat_map(|(lines, side)| lines.iter().map(move |it| (it, side)));
        let quotations: Vec<Quotation> = all.map(|(it, side)| self.quotation(it.span, self.noted(it, side))).collect();
        if !quotations.is_empty() {
            self.blocks.push(Block::Quotes(quotations));
        }
    }

    /// The note for a quoted line: which side it is from, and what it shows.
    fn noted(&self, it: &Evidence, side: Text) -> String {
        let between = match self.lang {
            Lang::En => ": ",
            Lang::Zh => "：",
        };
        let words = [side.get(self.lang), it.note.get(self.lang)];
        printable(&words.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(between), MAX_PROSE_CHARS)
    }
}
