//! What a part of a scene is, and what it says.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_model::topology::Quorum;
use serde::{Deserialize, Serialize};

use crate::scene::{Caption, Face, Health, Setting};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Content {
    /// An object or a group, as a card, a row, a panel or a stage.
    Card(Face, Texts),
    /// A small box, whose texts are shortened to fit.
    Chip(Texts),
    /// An area with a heading. Without one, it only groups its parts.
    Band(Option<Texts>),
    /// The cards of one step of the open incident, or of another incident.
    Frame(Frame),
    /// How far some pods got in their start. Its detail is their STATUS.
    Track(Texts, Vec<Passed>),
    /// A key moment of an incident. Its detail is its time.
    Moment(Texts),
    /// A title above other parts, without a border.
    Section {
        title: Caption,
        remark: Option<Caption>,
    },
    /// A plain box of text.
    Note(Texts),
    /// kubectl, as a dark terminal.
    Client(Texts),
    /// The address that kubectl uses.
    Endpoint {
        /// Whether it balances between several API servers.
        is_balanced: bool,
        address: Option<String>,
    },
    Gauge(Gauge),
    /// A bar with its fill level in thousandths; above 1000 means overcommitted.
    Meter {
        label: Caption,
        permille: u32,
    },
    /// Why a cause fails, on its card or in a band of its own.
    Callout(Callout),
    /// The label of the edge beside it.
    Label(Caption),
    /// A row of the timeline.
    Lane {
        name: Caption,
        /// The kind and the namespace of its object.
        kind: Caption,
    },
    /// A point or a time span in a lane. Its name says what happened.
    Mark(Texts),
    /// A line across all lanes.
    Tick {
        label: Caption,
        clock: Option<Caption>,
    },
    /// A part that a lesson withholds. It stays, because parts refer to each other by index.
    Hidden,
}

impl Content {
    pub fn texts(&self) -> Option<&Texts> {
        match self {
            Self::Card(_, texts)
            | Self::Chip(texts)
            | Self::Note(texts)
            | Self::Client(texts)
            | Self::Mark(texts)
            | Self::Moment(texts)
            | Self::Track(texts, _) => Some(texts),
            Self::Band(heading) => heading.as_ref(),
            _ => None,
        }
    }

    pub fn texts_mut(&mut self) -> Option<&mut Texts> {
        match self {
            Self::Card(_, texts)
            | Self::Chip(texts)
            | Self::Note(texts)
            | Self::Client(texts)
            | Self::Mark(texts)
            | Self::Moment(texts)
            | Self::Track(texts, _) => Some(texts),
            Self::Band(heading) => heading.as_mut(),
            _ => None,
        }
    }

    /// What it is called. This and [`Self::remarks`] are for outputs that are plain text.
    pub(super) fn title(&self) -> Option<Caption> {
        Some(match self {
            Self::Section { title, .. } | Self::Lane { name: title, .. } => title.clone(),
            Self::Tick { label, .. } | Self::Meter { label, .. } | Self::Label(label) => label.clone(),
            Self::Endpoint { is_balanced, .. } => Caption::EndpointKind { balanced: *is_balanced },
            Self::Gauge(gauge) => Caption::Quorum(gauge.quorum),
            Self::Frame(frame) => Caption::Words(frame.words.clone()),
            Self::Callout(callout) => callout.captions().into_iter().next()?,
            _ => self.texts()?.name.clone(),
        })
    }

    /// What else it says, in reading order.
    pub(super) fn remarks(&self) -> Vec<Caption> {
        match self {
            Self::Section { remark, .. } | Self::Tick { clock: remark, .. } => remark.iter().cloned().collect(),
            Self::Endpoint { address, .. } => address.iter().cloned().map(Caption::Verbatim).collect(),
            Self::Gauge(gauge) => gauge.warning.iter().cloned().map(Caption::Words).collect(),
            Self::Frame(frame) => frame.remark.iter().cloned().map(Caption::Words).collect(),
            Self::Lane { kind, .. } => vec![kind.clone()],
            Self::Callout(callout) => callout.captions().into_iter().skip(1).collect(),
            _ => {
                let Some(texts) = self.texts() else { return Vec::new() };
                texts.remarks().chain(texts.settings.iter().map(|setting| Caption::Words(setting.phrase()))).collect()
            }
        }
    }

    /// Removes all that it says beyond its name.
    pub fn keep_only_name(&mut self) {
        if let Self::Endpoint { address, .. } = self {
            *address = None;
        } else if let Some(texts) = self.texts_mut() {
            *texts = Texts::new(texts.name.clone());
        }
    }
}

/// What a card, a chip or a heading says.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Texts {
    pub name: Caption,
    /// In the order in which they keep their place where room is short.
    pub details: Vec<Caption>,
    /// Why the cause of an incident fails, in a few large words.
    pub reason: Option<Phrase>,
    /// The lines of a panel.
    pub settings: Vec<Setting>,
    pub fold: Option<Fold>,
}

impl Texts {
    pub fn new(name: Caption) -> Self {
        Self::with_details(name, [])
    }

    pub fn with_details(name: Caption, details: impl IntoIterator<Item = Caption>) -> Self {
        Self { name, details: details.into_iter().collect(), reason: None, settings: Vec::new(), fold: None }
    }

    /// The details and then the reason, for a line that has no room for large words.
    pub fn remarks(&self) -> impl Iterator<Item = Caption> {
        self.details.iter().cloned().chain(self.reason.clone().map(Caption::Words))
    }
}

impl Default for Texts {
    fn default() -> Self {
        Self::new(Caption::Verbatim(String::new()))
    }
}

/// The state of a part that a click opens or closes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fold {
    Closed,
    Open,
}

impl Fold {
    pub fn caption(self) -> Caption {
        let words = match self {
            Self::Closed => text!("collapsed", "已折叠"),
            Self::Open => text!("expanded", "已展开"),
        };
        Caption::Words(words.phrase())
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    pub role: FrameRole,
    /// What its cards have in common.
    pub words: Phrase,
    pub remark: Option<Phrase>,
    /// A single card says its fault itself, so its frame is only an outline.
    pub has_heading: bool,
}

impl Frame {
    /// The distance from its top to its first card.
    pub fn heading_height(&self) -> f32 {
        match (self.has_heading, &self.remark) {
            (false, _) => self.padding(),
            (true, None) => 34.0,
            (true, Some(_)) => 34.0 + Face::LINE,
        }
    }

    /// The distance from its other sides to its cards.
    pub fn padding(&self) -> f32 {
        if self.has_heading { 9.0 } else { 5.0 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FrameRole {
    Cause,
    Effect,
    OtherIncident,
}

/// Whether a pod has passed a stage of its start, and where the stage is drawn, from the left of its track.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Passed {
    pub x: f32,
    /// `Unknown` if the text does not show it.
    pub health: Health,
}

/// The quorum of etcd.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gauge {
    pub quorum: Quorum,
    /// What follows if too few are alive.
    pub warning: Option<Phrase>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Callout {
    Mismatch(Mismatch),
    /// The settings that fail.
    Settings(Vec<Setting>),
}

impl Callout {
    fn captions(&self) -> Vec<Caption> {
        let mut captions = Vec::new();
        match self {
            Self::Mismatch(mismatch) => {
                for end in mismatch.ends() {
                    captions.extend([Caption::Words(end.label.clone()), Caption::Verbatim(end.value.clone())]);
                }
            }
            Self::Settings(settings) => captions.extend(settings.iter().map(|setting| Caption::Words(setting.phrase()))),
        }
        captions
    }
}

/// Both ends of a broken reference.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mismatch {
    pub wanted: MismatchEnd,
    pub found: MismatchEnd,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MismatchEnd {
    pub label: Phrase,
    pub value: String,
}

impl Mismatch {
    pub fn ends(&self) -> [&MismatchEnd; 2] {
        [&self.wanted, &self.found]
    }
}
