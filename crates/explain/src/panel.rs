//! Explains a selected part of the picture: what it is, its state in this cluster, the evidence, and what to run next.

mod absent;
mod access;
mod areas;
mod arrow;
mod component;
mod draft;
mod facts;
mod group;
mod identity;
mod moment;
mod node;
mod object;
mod pod;
mod product;
mod quorum;
mod section;
mod sentences;
mod tone;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_model::part::PartId;
use porthole_session::report::Report;
use porthole_session::report::excerpt::is_excerpt;

use crate::explanation::Explanation;
use crate::panel::draft::Draft;

/// Explains a part of a report. A part that the report does not have is explained as unknown.
pub fn explain(report: &Report, part: &PartId) -> Explanation {
    let mut draft = Draft::new(report, part.clone());
    match part {
        PartId::Kubectl => access::kubectl(&mut draft),
        PartId::Endpoint => access::endpoint(&mut draft),
        PartId::NotShown => access::not_shown(&mut draft),
        PartId::Quorum => quorum::quorum(&mut draft),
        PartId::Node(name) => node::node(&mut draft, name),
        PartId::Section { of, section } => section::section(&mut draft, of.trim_end_matches('+'), *section),
        PartId::Pod(id) => match id.kind {
            Kind::Pod => pod::pod(&mut draft, id),
            Kind::Node => node::node(&mut draft, &id.name),
            _ => object::object(&mut draft, id),
        },
        PartId::Component { product, node } => component::component(&mut draft, product, node),
        PartId::Product(id) => product::product(&mut draft, id),
        PartId::Moment { of, from, to, lasting } => moment::moment(&mut draft, of, (*from, *to), *lasting),
        PartId::Group { name, .. } if part.is_arrow() => arrow::arrow(&mut draft, part, name),
        PartId::Group { by, name } => group::group(&mut draft, by, name),
    }
    identity::add(&mut draft, part);
    draft.finish()
}

/// Explains a part that the text does not show.
fn unknown(draft: &mut Draft<'_>, name: &str) {
    if is_excerpt(&draft.report().sources) {
        draft.title(Phrase::untranslated(name), text!("not in this excerpt", "不在这份节选中"));
        draft.add_sentence(text!(
            "The link has only what its incidents need. To see this object, ask the sender to share a file.",
            "此链接只包含故障所需的内容。如需查看该对象，请让发送者改用文件分享。"
        ));
        return;
    }
    draft.title(Phrase::untranslated(name), text!("not in this text", "不在这段文本中"));
    draft.inspection().is_down = true;
    draft.add_sentence(text!("This object does not appear in the pasted text.", "粘贴的文本中没有它的信息。"));
}
