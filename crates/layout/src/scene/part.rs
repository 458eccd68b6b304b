//! One part of a scene: its identity, place, health and content.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

use crate::geometry::Rect;
use crate::scene::{Caption, Cells, Content, Drawn, Face, Fold, Frame, FrameRole, Health, Texts};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Part {
    /// Its identity, stable between runs.
    pub id: PartId,
    /// Index of the part that contains it.
    pub parent: Option<usize>,
    /// Its position and size.
    pub rect: Rect,
    pub content: Content,
    pub health: Health,
    /// Whether the part was seen in the text, inferred, missing or not shown.
    pub presence: Drawn,
    /// The objects it stands for.
    pub objects: Vec<ObjectRef>,
    /// Whether the keyboard can focus it.
    pub focusable: bool,
    /// Small squares inside, one for each object.
    pub cells: Option<Cells>,
    /// The numbers of the steps that are about it, in a format that has no markers.
    pub steps: Vec<Option<usize>>,
    /// The letter of its incident, if that is not the open one.
    pub letter: Option<char>,
}

impl Part {
    /// A healthy part that has no place yet.
    pub fn new(id: PartId, content: Content) -> Self {
        let focusable = !matches!(
            content,
            Content::Section { .. } | Content::Meter { .. } | Content::Tick { .. } | Content::Callout(_) | Content::Label(_)
        );
        Self {
            id,
            parent: None,
            rect: Rect::default(),
            content,
            health: Health::Ok,
            presence: Drawn::Seen,
            objects: Vec::new(),
            focusable,
            cells: None,
            steps: Vec::new(),
            letter: None,
        }
    }

    pub(crate) fn band(id: PartId, name: Caption) -> Self {
        Self::band_with(id, name, [])
    }

    pub(crate) fn band_with(id: PartId, name: Caption, remarks: impl IntoIterator<Item = Caption>) -> Self {
        Self::new(id, Content::Band(Some(Texts::with_details(name, remarks))))
    }

    pub(crate) fn section(id: PartId, title: Caption) -> Self {
        Self::new(id, Content::Section { title, remark: None })
    }

    /// The chip that says what the text does not show.
    pub(crate) fn not_shown(texts: Texts) -> Self {
        Self { presence: Drawn::NotShown, health: Health::Unknown, ..Self::new(PartId::NotShown, Content::Chip(texts)) }
    }

    pub fn texts(&self) -> Option<&Texts> {
        self.content.texts()
    }

    /// What it is called. Unlike [`Texts::name`], it exists for a gauge or a lane too.
    pub fn title(&self) -> Option<Caption> {
        self.content.title()
    }

    /// All that it says beyond its title, in reading order.
    pub fn remarks(&self) -> Vec<Caption> {
        self.content.remarks()
    }

    /// Its title and its remarks.
    pub fn captions(&self) -> Vec<Caption> {
        self.title().into_iter().chain(self.remarks()).collect()
    }

    pub fn details(&self) -> &[Caption] {
        self.texts().map_or(&[], |texts| &texts.details)
    }

    pub fn add_details(&mut self, details: impl IntoIterator<Item = Caption>) {
        if let Some(texts) = self.content.texts_mut() {
            texts.details.extend(details);
        }
    }

    pub fn retain_details(&mut self, is_kept: impl FnMut(&Caption) -> bool) {
        if let Some(texts) = self.content.texts_mut() {
            texts.details.retain(is_kept);
        }
    }

    /// How it looks, if it is a card.
    pub fn face(&self) -> Option<Face> {
        if let Content::Card(face, _) = self.content { Some(face) } else { None }
    }

    pub fn is_card(&self) -> bool {
        self.face().is_some()
    }

    pub fn is_chip(&self) -> bool {
        matches!(self.content, Content::Chip(_))
    }

    pub fn is_band(&self) -> bool {
        matches!(self.content, Content::Band(_))
    }

    pub fn frame(&self) -> Option<&Frame> {
        if let Content::Frame(frame) = &self.content { Some(frame) } else { None }
    }

    /// Whether other parts are inside it, and lines may enter it.
    pub fn is_area(&self) -> bool {
        matches!(self.content, Content::Band(_) | Content::Frame(_))
    }

    /// Whether it is painted below the edges.
    pub fn is_ground(&self) -> bool {
        self.is_area() || matches!(self.content, Content::Section { .. } | Content::Lane { .. } | Content::Tick { .. })
    }

    /// The id of the component or add-on that it draws.
    pub fn product(&self) -> Option<&str> {
        match (&self.id, self.texts().map(|texts| &texts.name)) {
            (PartId::Product(id) | PartId::Component { product: id, .. }, _) | (_, Some(Caption::Product(id))) => Some(id),
            _ => None,
        }
    }

    /// The id of the record that explains it.
    pub fn component(&self) -> Option<&str> {
        let labelled = self.details().iter().find_map(|detail| if let Caption::Component(id) = detail { Some(id.as_str()) } else { None });
        labelled.or(self.product())
    }

    /// [`Self::component`], if the part is the card of a product.
    pub(crate) fn record_of_product(&self) -> Option<&str> {
        self.product().and(self.component())
    }

    pub fn reason(&self) -> Option<&Phrase> {
        match self.frame() {
            Some(frame) => (frame.role == FrameRole::Cause).then_some(&frame.words),
            None => self.texts()?.reason.as_ref(),
        }
    }

    pub fn fold(&self) -> Option<Fold> {
        self.texts()?.fold
    }

    /// Whether a click unfolds or folds it.
    pub fn is_fold(&self) -> bool {
        self.fold().is_some()
    }

    /// Whether it is a namespace on the cluster level.
    pub fn is_tile(&self) -> bool {
        self.is_band() && self.parent.is_some() && matches!(&self.id, PartId::Group { by, .. } if by == "namespace")
    }

    /// Whether it is that object's own part, and does not merely list it.
    pub fn is(&self, object: &ObjectRef) -> bool {
        match &self.id {
            PartId::Pod(id) => id == object,
            PartId::Node(name) => object.kind == Kind::Node && *name == object.name,
            _ => false,
        }
    }
}
