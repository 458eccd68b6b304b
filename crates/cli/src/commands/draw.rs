//! `porthole draw`: a diagram as SVG, or for Mermaid or draw.io.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_export::picture::poster::Poster;
use porthole_layout::diagram::for_file;
use porthole_layout::request::LayoutRequest;
use porthole_share::outgoing::contents::Contents;
use porthole_share::redacted::Redacted;

use super::{Command, LARGEST_CLUSTER, PATHS};
use crate::analysis::analyzed;
use crate::flags::{DRAWING_FORMAT, MASK, MAX_MEMORY, VIEW};
use crate::options::{Drawing, Options};
use crate::output::print;
use crate::report::exit_code;
use crate::share;

pub(crate) const DRAW: Command = Command {
    name: "draw",
    operands: PATHS,
    summary: text!("export a diagram as SVG, Mermaid or draw.io", "把集群图导出为 SVG、Mermaid 或 draw.io"),
    paragraphs: &[
        text!("Exports a cluster diagram as an SVG picture, or for Mermaid or draw.io.", "把集群画成其他程序可以打开的图。"),
        LARGEST_CLUSTER,
    ],
    flags: &[DRAWING_FORMAT, VIEW, MASK, MAX_MEMORY],
    tables: &[],
    examples: &[
        "porthole draw outputs/ > cluster.mmd",
        "porthole draw -o svg manifests/ > map.svg",
        "porthole draw -o drawio --view nodes outputs/ > nodes.drawio",
    ],
    run: draw,
};

fn draw(options: &Options) -> Result<u8, Phrase> {
    let (session, report) = analyzed(&options.paths(0)?, options)?;
    let outgoing = share::outgoing(&session, &report, &Contents::default())?;
    let whole = (!outgoing.has_arrows_of(&report)).then(|| Redacted::new(&session, &report));
    let (code, report) = (exit_code(&report, None), whole.as_ref().map_or(outgoing.report(), Redacted::report));
    let scene = for_file(report, &LayoutRequest { picture: options.view, ..LayoutRequest::default() });
    let time = report.cluster.now.as_ref().map(|it| it.value.utc());
    let poster = Poster::new(scene, &report.diagnosis, Some(0), report.cluster.name.as_deref(), time.as_deref(), options.lang);
    print(&match options.drawing {
        Drawing::Mermaid => poster.mermaid(),
        Drawing::Drawio => poster.drawio(),
        Drawing::Svg => poster.svg(None),
    })?;
    Ok(code)
}
