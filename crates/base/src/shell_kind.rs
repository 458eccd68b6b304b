//! The shell in which the user types, by its prompt.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shell {
    #[default]
    Unix,
    /// `C:\Users\ann>`
    Cmd,
    /// `PS C:\Users\ann>`
    Power,
}

impl Shell {
    pub fn of_prompt(line: &str) -> Self {
        if line.split([' ', '>']).take(2).any(|word| word == "PS") {
            Self::Power
        } else if matches!(line.trim_start().as_bytes(), [b'A'..=b'Z' | b'a'..=b'z', b':', b'\\', ..]) {
            Self::Cmd
        } else {
            Self::Unix
        }
    }
}
