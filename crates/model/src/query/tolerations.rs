//! The tolerations of a pod, from either form. Source: k8s.io/api, `core/v1/toleration.go`.

use crate::pod::Pod;
use crate::spec::selector::meets;

pub const UNREACHABLE: &str = "node.kubernetes.io/unreachable:NoExecute";

/// Parts that are not set are empty.
#[derive(Debug, Default)]
pub struct Toleration<'a> {
    pub key: &'a str,
    pub operator: &'a str,
    pub value: &'a str,
    pub effect: &'a str,
    pub seconds: &'a str,
}

impl<'a> Toleration<'a> {
    /// Reads `dedicated=gpu:NoSchedule`, `node.kubernetes.io/not-ready:NoExecute op=Exists for 300s` or `op=Exists`. A taint has the first form.
    pub fn parse(printed: &'a str) -> Self {
        let (rest, seconds) = printed.split_once(" for ").unwrap_or((printed, ""));
        let (taint, operator) = rest.strip_suffix("op=Exists").map_or((rest, ""), |taint| (taint.trim(), "Exists"));
        let (label, effect) = taint.rsplit_once(':').unwrap_or((taint, ""));
        let (key, value) = label.split_once('=').unwrap_or((label, ""));
        Self { key, operator, value, effect, seconds: seconds.trim_end_matches('s') }
    }

    pub fn all_of(pod: &'a Pod) -> impl Iterator<Item = Self> {
        (0..pod.fields.len()).map_while(|number| Self::numbered(pod, number))
    }

    fn numbered(pod: &'a Pod, number: usize) -> Option<Self> {
        let field = |name: &str| pod.fields.get(&format!("tolerations.{number}{name}")).map(|seen| seen.value.as_str());
        if let Some(printed) = field("") {
            return Some(Self::parse(printed));
        }
        field(".key").or_else(|| field(".operator"))?;
        let [key, operator, value, effect, seconds] =
            [".key", ".operator", ".value", ".effect", ".tolerationSeconds"].map(|name| field(name).unwrap_or_default());
        Some(Self { key, operator, value, effect, seconds })
    }

    pub fn tolerates(&self, taint: &str) -> bool {
        let taint = Toleration::parse(taint);
        if !self.effect.is_empty() && self.effect != taint.effect || !self.key.is_empty() && self.key != taint.key {
            return false;
        }
        match self.operator {
            "" | "Equal" => self.value == taint.value,
            operator => meets(Some(taint.value), operator, &[self.value]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_value_and_effect_must_fit() {
        for (printed, expected) in [
            ("tier=7:NoSchedule", true),
            ("tier=7", true),
            ("tier op=Exists", true),
            ("op=Exists", true),
            ("tier=8:NoSchedule", false),
            (":NoExecute op=Exists for 30s", false),
            ("zone op=Exists", false),
        ] {
            assert_eq!(Toleration::parse(printed).tolerates("tier=7:NoSchedule"), expected, "{printed}");
        }
    }
}
