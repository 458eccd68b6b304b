//! The list of formats, one file each, the clearest first.

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format};

macro_rules! formats {
    ($($visibility:vis $name:ident),* $(,)?) => {
        $($visibility mod $name;)*

        /// Every format, in the order in which they are tried at a line.
        pub static FORMATS: &[&dyn Format] = &[$(&$name::FORMAT),*];
    };
}

pub(crate) mod sentence;

formats! {
    pub(crate) answer,
    pub alerts,
    pub(crate) usage,
    pub(crate) inert,
    pub(crate) powershell,
    pub(crate) unit_states,
    pub installer,
    pub(crate) unfinished,
    pub(crate) success,
    pub(crate) log_export,
    pub(crate) console,
    pub(crate) tailed,
    pub(crate) log,
    pub(crate) kyaml,
    pub(crate) json,
    pub(crate) foreign,
    pub(crate) version,
    pub(crate) health,
    pub(crate) custom_columns,
    pub can_i,
    pub(crate) revision,
    pub(crate) rollout,
    pub(crate) names,
    pub(crate) table,
    pub(crate) describe,
    pub(crate) yaml,
    pub(crate) server_message,
    pub(crate) cluster_info,
    pub(crate) event_rows,
    pub(crate) headless,
}

/// Whether some format begins at the first line ahead.
pub(crate) fn any_matches(look: Lookahead<'_>, context: &Context) -> bool {
    FORMATS.iter().any(|format| format.matches(look, context))
}
