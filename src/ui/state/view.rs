//! The views of a result.

use porthole_layout::request::Picture;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// The control plane, nodes and workloads in one diagram.
    #[default]
    Architecture,
    /// Nodes with their pods.
    Nodes,
    /// Events along a time axis.
    Timeline,
    /// Objects as sortable rows.
    Table,
    /// Questions about this cluster, beside its architecture.
    Lesson,
}

impl View {
    /// All views.
    pub const ALL: [Self; 5] = [Self::Architecture, Self::Nodes, Self::Timeline, Self::Table, Self::Lesson];

    /// The view for a digit key, starting at 1.
    pub fn of_key(key: &str) -> Option<Self> {
        [Self::Architecture, Self::Timeline, Self::Table].into_iter().zip('1'..).find(|(_, it)| key.chars().eq([*it])).map(|(view, _)| view)
    }

    /// The view's name in a URL.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Architecture => "architecture",
            Self::Nodes => "nodes",
            Self::Timeline => "timeline",
            Self::Table => "table",
            Self::Lesson => "lesson",
        }
    }

    /// The inverse of [`Self::as_str`]. Stored links and sessions can name three more views, which the architecture now shows.
    pub fn from_word(word: &str) -> Option<Self> {
        if matches!(word, "fault" | "traffic" | "workloads") {
            return Some(Self::Architecture);
        }
        Self::ALL.into_iter().find(|it| it.as_str() == word)
    }

    /// The diagram that the view shows; `None` for the table.
    pub const fn picture(self) -> Option<Picture> {
        match self {
            Self::Architecture | Self::Lesson => Some(Picture::Architecture),
            Self::Nodes => Some(Picture::Nodes),
            Self::Timeline => Some(Picture::Timeline),
            Self::Table => None,
        }
    }
}
