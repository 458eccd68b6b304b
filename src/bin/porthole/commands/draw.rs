//! `porthole draw`: a diagram as SVG, or for Mermaid or draw.io.

use porthole::base::i18n::Phrase;
use porthole::export::captions::caption_text;
use porthole::export::drawio::drawio;
use porthole::export::mermaid::mermaid;
use porthole::internal::svg_file;
use porthole::layout::layout;
use porthole::layout::request::LayoutRequest;
use porthole::text;

use super::{Command, LARGEST_CLUSTER, PATHS};
use crate::analysis::analyzed;
use crate::flags::{DRAWING_FORMAT, MASK, VIEW};
use crate::options::{Drawing, Options};
use crate::output::print;
use crate::report::exit_code;

pub const DRAW: Command = Command {
    name: "draw",
    operands: PATHS,
    summary: text!("export a diagram as SVG, Mermaid or draw.io", "把集群图导出为 SVG、Mermaid 或 draw.io"),
    paragraphs: &[
        text!("Exports a cluster diagram as an SVG picture, or for Mermaid or draw.io.", "把集群画成其他程序可以打开的图。"),
        LARGEST_CLUSTER,
    ],
    flags: &[DRAWING_FORMAT, VIEW, MASK],
    tables: &[],
    examples: &[
        "porthole draw outputs/ > cluster.mmd",
        "porthole draw -o svg manifests/ > map.svg",
        "porthole draw -o drawio --view nodes outputs/ > nodes.drawio",
    ],
    run: draw,
};

fn draw(options: &Options) -> Result<u8, Phrase> {
    let (_, report) = analyzed(&options.paths(0)?, options)?;
    let scene = layout(&report, &LayoutRequest { picture: options.view, ..LayoutRequest::default() });
    let translate = |caption: &_| caption_text(caption, options.lang);
    print(&match options.drawing {
        Drawing::Mermaid => mermaid(&scene, &translate, options.lang),
        Drawing::Drawio => drawio(&scene, &translate, options.lang),
        Drawing::Svg => svg_file(&scene, options.lang),
    })?;
    Ok(exit_code(&report, None))
}
