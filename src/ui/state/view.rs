//! The views of a result.

use crate::layout::request::Picture;
use crate::ui::state::AppState;

/// What fills the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// The architecture, with the stages of the open incident unfolded beside it. Only addresses of earlier releases lead here.
    Fault,
    /// The architecture, beside what is wrong with it.
    #[default]
    Architecture,
    /// Nodes with their pods.
    Nodes,
    /// Who answers what.
    Traffic,
    /// Owners and their pods.
    Workloads,
    /// What happened when.
    Timeline,
    /// Everything in rows.
    Table,
    /// Questions about this cluster, beside its architecture.
    Lesson,
}

impl View {
    /// All, in the order of the tabs.
    pub const ALL: [Self; 8] =
        [Self::Fault, Self::Architecture, Self::Nodes, Self::Traffic, Self::Workloads, Self::Timeline, Self::Table, Self::Lesson];

    /// The view behind a key: the first has 1.
    pub fn of_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().zip('1'..).find(|(_, it)| key.chars().eq([*it])).map(|(view, _)| view)
    }

    /// The word that stands for it in an address.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Fault => "fault",
            Self::Architecture => "architecture",
            Self::Nodes => "nodes",
            Self::Traffic => "traffic",
            Self::Workloads => "workloads",
            Self::Timeline => "timeline",
            Self::Table => "table",
            Self::Lesson => "lesson",
        }
    }

    /// The view behind a word.
    pub fn from_word(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.as_str() == word)
    }

    /// The picture that it shows; `None` where it shows rows.
    pub const fn picture(self) -> Option<Picture> {
        match self {
            Self::Fault | Self::Architecture | Self::Lesson => Some(Picture::Architecture),
            Self::Nodes => Some(Picture::Nodes),
            Self::Traffic => Some(Picture::Traffic),
            Self::Workloads => Some(Picture::Workloads),
            Self::Timeline => Some(Picture::Timeline),
            Self::Table => None,
        }
    }
}

impl AppState {
    /// Without an incident there are no stages to show.
    pub(super) fn settle_view(&mut self) {
        if self.view == View::Fault && self.analysis.as_ref().is_some_and(|it| it.brief.diagnosis.incidents.is_empty()) {
            self.view = View::Architecture;
        }
    }
}
