//! The choice of theme. The colours are in `styles/tokens.css`.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system's preference.
    #[default]
    System,
    Light,
    Dark,
}

impl Theme {
    /// The theme after one click on the button.
    pub const fn next(self) -> Self {
        match self {
            Self::System => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::System,
        }
    }

    /// The value of `data-theme`, given what the system prefers.
    pub const fn resolved(self, system_is_dark: bool) -> &'static str {
        match (self, system_is_dark) {
            (Self::Dark, _) | (Self::System, true) => "dark",
            (Self::Light, _) | (Self::System, false) => "light",
        }
    }
}
