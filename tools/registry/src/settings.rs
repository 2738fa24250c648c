//! The settings with which a registry starts, and the levels of compatibility.

const LEVELS: [&str; 7] =
    ["NONE", "BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE"];

/// The settings of a registry.
#[derive(Clone, Debug)]
pub struct Settings {
    topic: String,
    /// A smaller cluster gets as many replicas as it has brokers.
    pub(crate) replication_factor: i16,
    pub(crate) level: Level,
    pub(crate) is_mode_mutable: bool,
    /// Takes an existing topic as it is, even if it is not compacted.
    pub(crate) skips_validation: bool,
}

/// A level of compatibility.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Level(pub(crate) &'static str);

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            topic: "_schemas".into(),
            replication_factor: 3,
            level: Level("BACKWARD"),
            is_mode_mutable: true,
            skips_validation: false,
        }
    }
}

impl Settings {
    /// The topic that holds the state.
    pub fn topic(&self) -> &str {
        &self.topic
    }

    /// Sets one setting, by the name that Confluent's registry has for it. Returns false for any other name.
    pub fn set(&mut self, key: &str, value: &str) -> Result<bool, String> {
        let value = value.trim();
        let flag = || value.to_ascii_lowercase().parse::<bool>().map_err(|_| "expected true or false");
        match key {
            "kafkastore.topic" => self.topic = value.to_owned(),
            "kafkastore.topic.replication.factor" => {
                self.replication_factor = value.parse().ok().filter(|n| *n > 0).ok_or("expected a positive number")?;
            }
            "schema.compatibility.level" | "avro.compatibility.level" => self.level = Level::parse(value)?,
            "mode.mutability" => self.is_mode_mutable = flag()?,
            "kafkastore.topic.skip.validation" => self.skips_validation = flag()?,
            _ => return Ok(false),
        }
        Ok(true)
    }
}

impl Level {
    pub(crate) fn parse(text: &str) -> Result<Level, String> {
        let level = LEVELS.into_iter().find(|level| level.eq_ignore_ascii_case(text));
        level.map(Level).ok_or_else(|| format!("Invalid compatibility level. The levels are {}.", LEVELS.join(", ")))
    }

    /// Whether a new schema must read what an earlier one wrote.
    pub(crate) fn is_backward(self) -> bool {
        self.0.starts_with("BACKWARD") || self.0.starts_with("FULL")
    }

    /// Whether an earlier schema must read what a new one writes.
    pub(crate) fn is_forward(self) -> bool {
        self.0.starts_with("FORWARD") || self.0.starts_with("FULL")
    }

    /// Whether all earlier versions count, and not only the latest.
    pub(crate) fn is_transitive(self) -> bool {
        self.0.ends_with("TRANSITIVE")
    }
}
