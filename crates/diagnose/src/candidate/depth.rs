//! How much a finding explains. Each rule declares its depth; that of a catalogue entry follows from its role.

use porthole_catalogue::schema::Role;

/// How much a finding explains. A deeper finding about an object is the cause of a shallower one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Depth {
    /// Reported by a person, not shown by any output.
    Hearsay,
    /// A run or rollout failed.
    Outcome,
    /// An object is in a bad state.
    State,
    /// A named operation fails, for a reason that is only quoted.
    Failure,
    /// The reason is known in general terms, such as a refused connection.
    GenericCause,
    Cause,
}

impl From<Role> for Depth {
    fn from(role: Role) -> Self {
        match role {
            Role::Hearsay => Self::Hearsay,
            Role::Outcome => Self::Outcome,
            Role::State | Role::Noise => Self::State,
            Role::Wrapper => Self::Failure,
            Role::Generic => Self::GenericCause,
            Role::Cause => Self::Cause,
        }
    }
}
