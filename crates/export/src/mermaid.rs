//! [`Scene`] → a Mermaid flowchart for an issue, a wiki or a README. Mermaid does the layout; nesting, connections and health are kept.

use porthole_base::i18n::Lang;
use porthole_base::visible::reveal_hidden;
use porthole_layout::scene::{Content, Health, Part, Scene};

use crate::outline::{CaptionText, Look, Outline, lines, shape_look};

/// The default size limit of Mermaid, in characters.
const MAX_CHART_LEN: usize = 50_000;

const CLASSES: &str = "\
  classDef ok fill:#ffffff,stroke:#8292ab,color:#14213d
  classDef look fill:#fff8e8,stroke:#945200,color:#14213d
  classDef broken fill:#fff0eb,stroke:#b3300f,color:#b3300f,stroke-width:2px
  classDef absent fill:#fff0eb,stroke:#b3300f,color:#b3300f,stroke-dasharray:6 4
  classDef unknown fill:#f3f5f9,stroke:#56637c,color:#56637c,stroke-dasharray:2 3
";

/// The chart. If it is too large, parts only have their names.
pub fn mermaid(scene: &Scene, words: CaptionText<'_>, lang: Lang) -> String {
    let mut chart = Chart { outline: Outline::new(scene), words, lang, named_only: false, text: String::new() };
    chart.draw(scene);
    if chart.text.len() > MAX_CHART_LEN {
        chart.named_only = true;
        chart.draw(scene);
    }
    chart.text
}

struct Chart<'a> {
    outline: Outline<'a>,
    words: CaptionText<'a>,
    lang: Lang,
    named_only: bool,
    text: String,
}

impl Chart<'_> {
    fn draw(&mut self, scene: &Scene) {
        "flowchart TB\n".clone_into(&mut self.text);
        let parts: Vec<Option<&Part>> = self.outline.parts.clone();
        for (at, _) in parts.iter().enumerate().filter(|(_, part)| part.is_some_and(|it| it.parent.is_none())) {
            self.part(at, 1);
        }
        let place = |id| parts.iter().position(|part| part.is_some_and(|it| it.id == id));
        for edge in &scene.edges {
            let (Some(from), Some(to)) = (place(edge.from.clone()), place(edge.to.clone())) else { continue };
            // Mermaid cannot connect an area to its own content.
            if self.outline.nested(from, to) {
                continue;
            }
            let line = if matches!(edge.health, Health::Ok | Health::Look) { "-->" } else { "-.->" };
            let caption = edge.label.as_ref().map(|it| label(&(self.words)(it))).filter(|it| !it.is_empty());
            let caption = caption.map_or_default(|it| format!("|\"{it}\"|"));
            self.text += &format!("  n{from} {line}{caption} n{to}\n");
        }
        self.text += CLASSES;
        for (class, of) in
            [("ok", Look::Ok), ("look", Look::Attention), ("broken", Look::Broken), ("absent", Look::Absent), ("unknown", Look::Unknown)]
        {
            let with: Vec<String> = parts
                .iter()
                .enumerate()
                .filter(|(_, it)| it.is_some_and(|it| shape_look(it) == of))
                .map(|(at, _)| format!("n{at}"))
                .collect();
            if !with.is_empty() {
                self.text += &format!("  class {} {class}\n", with.join(","));
            }
        }
    }

    fn part(&mut self, at: usize, depth: usize) {
        let Some(part) = self.outline.parts.get(at).copied().flatten() else { return };
        let indent = "  ".repeat(depth);
        // Mermaid has room for one line at the top of an area.
        let shown = if self.named_only || self.outline.has_children(at) { 1 } else { usize::MAX };
        let lines: Vec<String> = lines(part, self.words, self.lang).iter().take(shown).map(|it| label(it)).collect();
        // An empty label is an error.
        let caption = if lines.is_empty() { " ".to_owned() } else { lines.join("<br/>") };
        if self.outline.has_children(at) {
            self.text += &format!("{indent}subgraph n{at}[\"{caption}\"]\n");
            for inner in self.outline.inside.get(at).cloned().unwrap_or_default() {
                self.part(inner, depth + 1);
            }
            self.text += &format!("{indent}end\n");
            return;
        }
        let (open, close) = match part.content {
            Content::Client(_) | Content::Endpoint { .. } => ("([", "])"),
            Content::Gauge(_) => ("{{", "}}"),
            _ => ("[", "]"),
        };
        self.text += &format!("{indent}n{at}{open}\"{caption}\"{close}\n");
    }
}

/// A text between double quotes. ASCII characters that Mermaid, HTML or Markdown could interpret are written as numbers.
fn label(text: &str) -> String {
    let text = reveal_hidden(text);
    let mut escaped = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let harmless = match c {
            // Marks of a list.
            '-' | '+' => !escaped.is_empty(),
            '.' | ')' => chars.peek() != Some(&' '),
            // A label that begins or ends with a slash would change the shape.
            ' ' | ',' | ':' | '(' => true,
            c => c.is_ascii_alphanumeric() || !c.is_ascii(),
        };
        if harmless {
            escaped.push(c);
        } else {
            escaped += &format!("#{};", u32::from(c));
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::label;

    #[test]
    fn what_means_something_is_written_by_its_number() {
        assert_eq!(label("a\"]; click b \"javascript:x"), "a#34;#93;#59; click b #34;javascript:x");
        assert_eq!(label("%%{init: {}}%%"), "#37;#37;#123;init: #123;#125;#125;#37;#37;");
        assert_eq!(label("#lt;b> `x` 1. y\n- z"), "#35;lt#59;b#62; #96;x#96; 1#46; y␊- z");
        assert_eq!(label("kube-apiserver 10.0.0.1:6443 节点"), "kube-apiserver 10.0.0.1:6443 节点");
    }
}
