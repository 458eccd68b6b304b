//! Corrections by the user. They take precedence over the text.

use porthole_base::time::Stamp;
use serde::{Deserialize, Serialize};

/// A correction. Empty fields are read from the text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectedFields {
    /// The plural name of the resource.
    pub resource: Option<String>,
    /// The namespace of its objects.
    pub namespace: Option<String>,
    /// When the output was printed.
    pub at: Option<Stamp>,
    /// The cluster, by a name that the user chose.
    pub cluster: Option<String>,
    /// Whether to leave it out.
    pub ignored: bool,
}

/// A correction and the block that it applies to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Correction {
    /// Name of the source.
    pub source: String,
    /// First line of the block, 1-based.
    pub line: u32,
    /// The corrected values.
    pub fields: CorrectedFields,
}
