//! A diagram that can be read without the page: with a title, the verdict, numbered steps and a legend.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Severity;
use porthole_diagnose::views::alike::rows;
use porthole_diagnose::views::chain_steps::effect_groups;
use porthole_layout::diagram::chips::group;
use porthole_layout::diagram::level::Level;
use porthole_layout::geometry::{Point, Rect, Size};
use porthole_layout::scene::{Caption, Content, Health, Part, Scene, Texts};
use porthole_layout::steps::{Step, letters, steps};
use porthole_model::part::PartId;
use porthole_model::query::pods::list_names;

use crate::captions::{caption_text, title_text};
use crate::clean::printable;
use crate::drawio::drawio;
use crate::mermaid::mermaid;
use crate::picture::chain::{RADIUS, number, numbers, places};
use crate::picture::changes::Marks;
use crate::picture::steps::{circled, number_parts};
use crate::picture::symbols::symbols;
use crate::svg::frame::letter;
use crate::svg::labels::health;
use crate::svg::shapes::{circle, n, rect, text, text_at, text_to};
use crate::svg::tree::{Svg, svg};
use crate::svg::{elements, file, light_style};
use crate::words;
use crate::wrap::{columns, wrap};

const MARGIN: f32 = 24.0;
/// The width of a poster whose scene is narrower.
const MIN_WIDTH: f32 = 640.0;
const LINE: f32 = 24.0;
/// The width of a terminal column in the fonts of the verdict and of the rest, with room for a wider font.
const VERDICT_COLUMN: f32 = 10.5;
const TEXT_COLUMN: f32 = 7.0;
/// Steps that are spelled out below the diagram.
const MAX_STEPS: usize = 12;
const MAX_TEXT_CHARS: usize = 300;

pub struct Poster {
    pub(crate) scene: Scene,
    /// A line of context, the title, and then one sentence for each step.
    pub(crate) texts: Vec<String>,
    steps: Vec<Step>,
    /// The headlines of the other incidents that have a letter in the scene.
    others: Vec<(char, String)>,
    /// What was repaired or has changed.
    marks: Marks,
    health: Health,
    lang: Lang,
}

impl Poster {
    /// `name` is the cluster's, and `time` that of its text.
    pub fn new(
        mut scene: Scene,
        diagnosis: &Diagnosis,
        incident: Option<usize>,
        name: Option<&str>,
        time: Option<&str>,
        lang: Lang,
    ) -> Self {
        // Nothing in a file can be unfolded.
        for texts in scene.parts.iter_mut().filter_map(|part| part.content.texts_mut()) {
            texts.fold = None;
        }
        let open = incident.and_then(|at| Some((at, diagnosis.incidents.get(at)?)));
        let headline = diagnosis.headline();
        let (verdict, severity) = open.map_or((&headline.title, headline.severity), |(_, it)| (&it.headline, Some(it.severity)));
        // Incidents that fail alike share the first number, and so the title.
        let alike = open.and_then(|(at, _)| rows(diagnosis).into_iter().find(|row| row.incidents.contains(&at))?.group);
        let verdict = alike.as_ref().map_or(verdict, |group| &group.title);
        let mut context: Vec<&str> =
            [Some("Porthole"), name, time, severity.map(|it| words::severity(it).get(lang))].into_iter().flatten().collect();
        let subject = subject(&scene, name, lang).filter(|_| open.is_none() && diagnosis.leading_past_incident().is_none());
        context.extend(subject.is_some().then(|| verdict.get(lang)));
        let mut texts = vec![context.join(" · "), subject.as_ref().unwrap_or(verdict).get(lang).to_owned()];
        let mut steps = open.map_or_default(|(at, _)| steps(diagnosis, at));
        steps.truncate(MAX_STEPS);
        if let Some((at, incident)) = open {
            let findings = std::iter::once(incident.root).chain(effect_groups(diagnosis, at).filter_map(|it| Some(it.first()?.finding)));
            let titles = findings.filter_map(|at| diagnosis.findings.get(at)).map(|it| it.title.get(lang));
            let impact = incident.hit.first().map_or(words::HIT.get(lang), |it| it.get(lang));
            let mut sentences: Vec<&str> = titles.chain([impact]).take(steps.len()).collect();
            let extent = incident.answer.short_impact.as_ref().or(incident.still_works.first());
            sentences.extend(extent.map(|own| own.get(lang)).filter(|own| !sentences.contains(own)));
            texts.extend(sentences.into_iter().map(str::to_owned));
        }
        let texts = texts.iter().map(|it| printable(&it.replace('`', ""), MAX_TEXT_CHARS)).collect();
        let health = match severity {
            Some(Severity::Critical) => Health::Broken,
            Some(Severity::Warning) => Health::Look,
            _ => Health::Ok,
        };
        let mut others = Vec::new();
        for (letter, row) in
            letters(diagnosis).into_iter().filter(|(letter, _)| scene.parts.iter().any(|part| part.letter == Some(*letter)))
        {
            let first = row.first().and_then(|at| diagnosis.incidents.get(*at));
            others.extend(first.map(|first| (letter, printable(&first.headline.get(lang).replace('`', ""), MAX_TEXT_CHARS))));
        }
        Self { scene, texts, steps, others, marks: Marks::of_repairs(diagnosis), health, lang }
    }

    /// Makes it the picture of a comparison. `is_older` says that its scene is the earlier side.
    pub fn show_changes(&mut self, comparison: &porthole_explain::compare::comparison::Comparison, is_older: bool) {
        let side = if is_older { phrase!("Before", "之前") } else { phrase!("After", "之后") };
        let title = printable(&comparison.headline.get(self.lang).replace('`', ""), MAX_TEXT_CHARS);
        (self.texts, self.steps) = (vec![format!("Porthole · {}", side.get(self.lang)), title], Vec::new());
        self.marks = Marks::new(&comparison.differences, is_older);
    }

    /// Leaves only the product's name above the diagram.
    pub fn remove_answer(&mut self) {
        (self.texts, self.steps, self.health) = (vec!["Porthole".to_owned()], Vec::new(), Health::Ok);
        (self.marks, self.others) = (Marks::default(), Vec::new());
    }

    /// The SVG document. `style` is the CSS to embed; without it, the light theme is used.
    pub fn svg(&self, style: Option<&str>) -> String {
        let (scene, width) = (&self.scene, self.scene.size.w.max(MIN_WIDTH));
        let mut words = Vec::new();
        let mut y = MARGIN;
        let mut write = |y: &mut f32, class: &'static str, x: f32, column: f32, sentence: &str| {
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a positive number of columns")]
            for line in wrap(sentence, ((width - x) / column) as usize) {
                words.push(text(class, MARGIN + x, *y + 16.0, line));
                *y += LINE;
            }
        };
        let mut texts = self.texts.iter();
        write(&mut y, "dg-detail", 0.0, TEXT_COLUMN, texts.next().map_or("", String::as_str));
        write(&mut y, "dg-verdict", 0.0, VERDICT_COLUMN, texts.next().map_or("", String::as_str));
        let top = y + MARGIN / 2.0;
        y = top + scene.size.h + MARGIN;
        let (mut markers, places) = (Vec::new(), places(scene, &self.steps));
        for (step, sentence) in texts.enumerate() {
            markers.push(marker(number(&places, step), Point { x: MARGIN + RADIUS, y: y + 11.5 }));
            write(&mut y, "dg-step-words", 3.0 * RADIUS, TEXT_COLUMN, sentence);
            y += 2.0;
        }
        for (own, headline) in &self.others {
            markers.push(letter(*own, Point { x: MARGIN + RADIUS, y: y + 11.5 }));
            write(&mut y, "dg-step-words", 3.0 * RADIUS, TEXT_COLUMN, headline);
            y += 2.0;
        }
        let centres = numbers(scene, &places, Point { x: -MARGIN, y: -top }, 1.0);
        markers.extend(places.iter().zip(centres).map(|((step, _), at)| marker(number(&places, *step), at)));
        for (part, mark) in scene.parts.iter().filter_map(|part| Some((part, self.marks.mark_of(part)?))) {
            markers.push(text_to("dg-step-words", MARGIN + part.rect.right() - 6.0, top + part.rect.y - 3.0, mark.label(self.lang)));
        }
        let (legend, bottom) = self.legend(y + MARGIN / 3.0, width);
        let size = Size { w: width + 2.0 * MARGIN, h: bottom + MARGIN };
        let view = format!("0 0 {} {}", n(scene.size.w), n(scene.size.h));
        let content = svg![
            rect("dg-sheet", Rect { x: 0.0, y: 0.0, w: size.w, h: size.h }, 0.0),
            moved(elements(scene, &view, self.lang), MARGIN, top),
            Svg::group(svg![Svg::List(words), Svg::List(markers), legend]).with("class", "dg-words")
        ];
        file(content, &format!("0 0 {} {}", n(size.w), n(size.h)), &style.map_or_else(light_style, str::to_owned), self.lang)
    }

    /// The legend in rows from `y` on, and its lower edge.
    fn legend(&self, mut y: f32, width: f32) -> (Svg, f32) {
        let mut x = 0.0;
        let entries = symbols(&self.scene).into_iter().map(|(sign, meaning)| {
            let meaning = meaning.get(self.lang);
            let needed = 40.0 + columns(meaning) as f32 * TEXT_COLUMN;
            if x + needed > width {
                (x, y) = (0.0, y + LINE);
            }
            x += needed;
            moved(svg![sign, text("dg-detail", 26.0, 14.0, meaning.to_owned())], MARGIN + x - needed, y)
        });
        (entries.collect(), y + LINE)
    }

    pub fn mermaid(&self) -> String {
        mermaid(&self.with_boxes(), &|it| caption_text(it, self.lang), self.lang)
    }

    pub fn drawio(&self) -> String {
        drawio(&self.with_boxes(), &|it| caption_text(it, self.lang), self.lang)
    }

    /// The scene with its steps numbered, a box for the texts above it, and one for each colour below it.
    fn with_boxes(&self) -> Scene {
        let mut scene = self.scene.clone();
        number_parts(&mut scene, &self.steps);
        let (heading, steps) = self.texts.split_at(self.texts.len().min(2));
        let places = places(&self.scene, &self.steps);
        let lines: Vec<String> = heading
            .iter()
            .cloned()
            .chain(steps.iter().enumerate().map(|(step, it)| format!("{} {it}", circled(number(&places, step)))))
            .chain(self.others.iter().map(|(letter, headline)| format!("[{letter}] {headline}")))
            .collect();
        let height = LINE * lines.len() as f32;
        let above = Rect { x: 0.0, y: -height - MARGIN, w: scene.size.w.max(MIN_WIDTH), h: height };
        let mut boxes = vec![text_box("verdict", above, self.health, lines)];
        let used = [Health::Ok, Health::Look, Health::Broken, Health::Unknown]
            .into_iter()
            .filter(|it| scene.parts.iter().any(|part| part.health == *it));
        for (at, it) in used.enumerate() {
            let below = Rect { x: at as f32 * 160.0, y: scene.size.h + MARGIN, w: 150.0, h: LINE };
            let meaning = phrase!("Legend: {meaning}", "图例：{meaning}", meaning = health(it).phrase());
            boxes.push(text_box(&at.to_string(), below, it, vec![meaning.get(self.lang).to_owned()]));
        }
        scene.parts.extend(boxes);
        scene
    }
}

/// The cluster or the application that a diagram shows. An application is named after its namespace, or else its best connected workload.
fn subject(scene: &Scene, cluster: Option<&str>, lang: Lang) -> Option<Phrase> {
    let namespaces: Vec<&str> = scene.parts.iter().filter_map(namespace_of).collect();
    let level = Level::of_scene(scene);
    if let Some(Level::Product(id)) = &level {
        return Some(Phrase::untranslated(porthole_model::products::name(id)));
    }
    if level == Some(Level::Cluster) || scene.parts.iter().any(|part| matches!(part.id, PartId::Node(_))) {
        return Some(cluster.map_or_else(
            || phrase!("Kubernetes cluster", "Kubernetes 集群"),
            |name| phrase!("Cluster {name}", "集群 {name}", name = name),
        ));
    }
    let workloads = scene.parts.iter().filter(|part| part.face().is_some_and(|face| face.symbol.is_workload()));
    let hub = workloads.rev().max_by_key(|part| scene.edges.iter().filter(|edge| edge.from == part.id).count())?;
    // Without arrows, no workload stands for the others.
    if namespaces.is_empty() && scene.edges.is_empty() {
        return None;
    }
    let name = if namespaces.is_empty() { title_text(hub, lang) } else { list_names(namespaces.into_iter()) };
    Some(phrase!("Architecture of {name}", "{name} 的架构", name = name))
}

fn namespace_of(part: &Part) -> Option<&str> {
    match &part.id {
        PartId::Group { by, name } if by == "namespace" && !["", "+", "default"].contains(&name.as_str()) => Some(name),
        _ => None,
    }
}

fn text_box(name: &str, rect: Rect, health: Health, lines: Vec<String>) -> Part {
    let mut lines = lines.into_iter().map(Caption::Verbatim);
    let texts = lines.next().map_or_default(|first| Texts::with_details(first, lines));
    Part { rect, health, focusable: false, ..Part::new(group("poster", name), Content::Note(texts)) }
}

fn marker(number: Option<usize>, at: Point) -> Svg {
    let Some(number) = number else { return text_at("dg-step-words", at.x, at.y + 4.5, "–".to_owned()) };
    let class = if number == 1 { "dg-step is-cause" } else { "dg-step" };
    svg![circle(class, at.x, at.y, RADIUS), text_at("dg-step-number", at.x, at.y + 4.5, number.to_string())]
}

fn moved(content: Svg, x: f32, y: f32) -> Svg {
    Svg::group(content).with("transform", format!("translate({} {})", n(x), n(y)))
}
