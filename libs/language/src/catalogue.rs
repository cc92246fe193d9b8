//! Finds and formats the messages of a catalogue.

use std::borrow::Cow;
use std::fmt;
use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
pub use fluent_bundle::{FluentArgs as Arguments, FluentValue as Value};
use fluent_bundle::{FluentError, FluentMessage, FluentResource};
use foldhash::{HashMap, HashSet};

use crate::{Language, MessageTable};

pub(crate) const SHARED_MESSAGES: MessageTable =
    MessageTable(include!(concat!(env!("OUT_DIR"), "/messages.rs")));

/// The texts of the libraries and the services.
pub static SHARED_TEXTS: Catalogue = Catalogue::new(
    SHARED_MESSAGES,
    include!(concat!(env!("OUT_DIR"), "/sources.rs")),
);

/// A message of a catalogue. [`message!`](crate::message) names one that is known when the program compiles.
///
/// A message holds its id, and no position in a table, so that a new message changes no compiled use of the others.
#[derive(Clone, Copy)]
pub struct Message {
    id: &'static str,
    catalogue: &'static Catalogue,
}

impl Message {
    /// Returns a shared message. Stops the compilation if the message is missing, or has other variables than these.
    #[doc(hidden)]
    pub const fn checked(id: &'static str, variables: &[&str]) -> Self {
        assert!(
            SHARED_MESSAGES.has_message(id, variables),
            "the English catalogue has no message with this id"
        );
        Self {
            id,
            catalogue: &SHARED_TEXTS,
        }
    }

    /// Like [`Self::checked`], but looks into a crate's own catalogue first.
    #[doc(hidden)]
    pub const fn checked_in(
        catalogue: &'static Catalogue,
        messages: MessageTable,
        id: &'static str,
        variables: &[&str],
    ) -> Self {
        if messages.has_message(id, variables) {
            Self { id, catalogue }
        } else {
            Self::checked(id, variables)
        }
    }

    /// Its id in the Fluent files.
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// The names of its variables.
    pub fn variables(self) -> &'static [&'static str] {
        self.catalogue
            .messages
            .find(self.id)
            .map_or(&[], |(_, variables)| variables)
    }

    /// The text of a message without variables.
    pub fn text(self, language: Language) -> &'static str {
        match self.catalogue.translation(language).entries.get(self.id) {
            Some(entry) => entry
                .plain_text
                .get_or_init(|| self.format(language, &Arguments::new())),
            None => self.id,
        }
    }

    /// The text with values in place of its variables. The values stay text: they are never read as Fluent.
    pub fn format(self, language: Language, arguments: &Arguments<'_>) -> String {
        // Fluent prints the name of a variable that has no value, which is the best that a reader can get.
        self.format_with_errors(language, arguments, &mut Vec::new())
    }

    fn format_with_errors(
        self,
        language: Language,
        arguments: &Arguments<'_>,
        errors: &mut Vec<FluentError>,
    ) -> String {
        /// Most sentences fit, so that their text is not moved while it grows.
        const USUAL_BYTES: usize = 128;

        let Translation { bundle, entries } = self.catalogue.translation(language);
        let message = entries.get(self.id).and_then(|entry| {
            entry
                .message
                .get_or_init(|| bundle.get_message(self.id))
                .as_ref()
        });
        let Some(pattern) = message.and_then(FluentMessage::value) else {
            return self.id.to_owned();
        };

        let mut text = String::with_capacity(USUAL_BYTES);
        let _never_fails = bundle.write_pattern(&mut text, pattern, Some(arguments), errors);
        text
    }
}

impl PartialEq for Message {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Message {}

impl fmt::Debug for Message {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.id)
    }
}

/// The texts of one crate's folder `locales`, in all languages.
pub struct Catalogue {
    messages: MessageTable,
    /// The code of each language, and its Fluent files, joined.
    sources: &'static [(&'static str, &'static str)],
    ids: OnceLock<HashSet<&'static str>>,
    translations: [OnceLock<Translation>; Language::ALL.len()],
}

/// The messages of one language, parsed at their first use.
struct Translation {
    bundle: FluentBundle<FluentResource>,
    entries: HashMap<&'static str, Entry>,
}

/// The cache of one message, filled at its first use.
#[derive(Default)]
struct Entry {
    message: OnceLock<Option<FluentMessage<'static>>>,
    /// The text of a message without variables.
    plain_text: OnceLock<String>,
}

impl Catalogue {
    #[doc(hidden)]
    pub const fn new(
        messages: MessageTable,
        sources: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self {
            messages,
            sources,
            ids: OnceLock::new(),
            translations: [const { OnceLock::new() }; _],
        }
    }

    /// The message for a code of the API, from this catalogue or the shared one: `("stage", "READY_TO_SHIP")` finds
    /// `stage-ready-to-ship`.
    pub fn for_code(&'static self, prefix: &str, code: &str) -> Option<Message> {
        let mut id = String::with_capacity(prefix.len() + 1 + code.len());
        id.extend([prefix, "-"]);
        id.extend(code.chars().map(|letter| match letter {
            '_' | '.' | ' ' => '-',
            _ => letter.to_ascii_lowercase(),
        }));
        self.find(&id).or_else(|| self.fallback()?.find(&id))
    }

    /// All its own messages, sorted by id.
    pub fn messages(&'static self) -> impl Iterator<Item = Message> {
        self.messages.0.iter().map(move |(id, _)| Message {
            id,
            catalogue: self,
        })
    }

    /// Describes each message that an offered language lacks, that cannot be formatted, or that hides a shared one. The build
    /// accepts these, so each crate with a catalogue has a test that expects none.
    pub fn find_faults(&'static self) -> Vec<String> {
        let mut faults = Vec::new();

        for language in Language::offered() {
            let mut bundle = FluentBundle::new_concurrent(Vec::new());
            bundle.add_resource_overriding(self.parse_messages(language));
            for message in self
                .messages()
                .filter(|message| !bundle.has_message(message.id))
            {
                faults.push(format!("locales/{} lacks {}", language.code(), message.id));
            }
        }

        for message in self.messages() {
            if self
                .fallback()
                .is_some_and(|shared| shared.find(message.id).is_some())
            {
                faults.push(format!("{} is also a shared message", message.id));
            }

            let arguments = message.variables().iter().map(|name| (*name, 1)).collect();
            for language in Language::ALL {
                let mut errors = Vec::new();
                message.format_with_errors(*language, &arguments, &mut errors);
                for error in errors {
                    faults.push(format!("{} in {}: {error}", message.id, language.code()));
                }
            }
        }

        faults
    }

    fn find(&'static self, id: &str) -> Option<Message> {
        let ids = self
            .ids
            .get_or_init(|| self.messages().map(Message::id).collect());
        let id = ids.get(id)?;
        Some(Message {
            id,
            catalogue: self,
        })
    }

    /// The shared catalogue, unless this is the shared one.
    fn fallback(&self) -> Option<&'static Self> {
        (!std::ptr::eq(self, &raw const SHARED_TEXTS)).then_some(&SHARED_TEXTS)
    }

    fn translation(&self, language: Language) -> &Translation {
        self.translations[language as usize].get_or_init(|| self.load_translation(language))
    }

    /// Parses the messages of a language, with English for those that it lacks.
    fn load_translation(&self, language: Language) -> Translation {
        let locale = language.code().parse().unwrap_or_default();
        let mut bundle = FluentBundle::new_concurrent(vec![locale]);
        // Marks of text direction around each value would reach terminals, workbooks and JSON.
        bundle.set_use_isolating(false);
        if language == Language::Pseudo {
            bundle.set_transform(Some(add_accents));
        }

        if language != Language::English {
            bundle.add_resource_overriding(self.parse_messages(Language::English));
        }
        bundle.add_resource_overriding(self.parse_messages(language));

        let entries = self
            .messages
            .0
            .iter()
            .map(|(id, _)| (*id, Entry::default()))
            .collect();
        Translation { bundle, entries }
    }

    fn parse_messages(&self, language: Language) -> FluentResource {
        let source = self
            .sources
            .iter()
            .find(|(code, _)| *code == language.code())
            .map_or("", |(_, source)| source);

        // The build script has refused files with errors.
        FluentResource::try_new(source.to_owned()).unwrap_or_else(|(resource, _)| resource)
    }
}

/// Puts accents on the vowels of a text, for the pseudo-language that reveals untranslated texts.
fn add_accents(text: &str) -> Cow<'_, str> {
    let accent = |letter| match letter {
        'a' => 'á',
        'e' => 'é',
        'i' => 'í',
        'o' => 'ó',
        'u' => 'ú',
        other => other,
    };
    text.chars().map(accent).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text;

    static OWN_TEXTS: Catalogue = Catalogue::new(
        MessageTable(&[("language-name", &[]), ("page-title", &[])]),
        &[
            ("en", "language-name = Ours\npage-title = Cars"),
            ("ru", "language-name = Наш\npage-title = Автомобили"),
            ("zh", "language-name = 我们的"),
        ],
    );

    #[test]
    fn shared_catalogue_is_complete_in_every_offered_language() {
        assert_eq!(SHARED_TEXTS.find_faults(), [""; 0]);
    }

    #[test]
    fn missing_translation_and_hidden_shared_message_are_faults() {
        assert_eq!(
            OWN_TEXTS.find_faults(),
            [
                "locales/zh lacks page-title",
                "language-name is also a shared message"
            ]
        );
    }

    #[test]
    fn own_catalogue_falls_back_to_english_and_to_the_shared_one() {
        let own = OWN_TEXTS.for_code("page", "TITLE").unwrap();
        let shared = OWN_TEXTS.for_code("count", "CARS").unwrap();

        assert_eq!(own.text(Language::Russian), "Автомобили");
        assert_eq!(own.text(Language::Chinese), "Cars");
        assert_eq!(own.text(Language::Pseudo), "Cárs");
        assert_eq!(
            shared.format(Language::English, &Arguments::from_iter([("count", 2)])),
            "2 cars"
        );
    }

    #[test]
    fn plural_form_follows_the_language() {
        let count_cars = |count: u32| text!(Language::Russian, "count-cars", count = count);

        assert_eq!(count_cars(21), "21 автомобиль");
        assert_eq!(count_cars(3), "3 автомобиля");
        assert_eq!(count_cars(11), "11 автомобилей");
    }

    #[test]
    fn fluent_syntax_in_an_argument_is_not_interpreted() {
        let text = text!(Language::English, "count-cars", count = "{ language-name }");

        assert_eq!(text, "{ language-name } cars");
    }

    #[test]
    fn additional_language_falls_back_to_english_for_missing_messages() {
        let pseudo: Language = "qps".parse().unwrap();

        assert_eq!(pseudo.native_name(), "Pséúdó");
        assert_eq!(text!(pseudo, "count-cars", count = 2), "2 cárs");
    }

    #[test]
    fn message_is_found_by_prefix_and_api_code() {
        assert_eq!(
            SHARED_TEXTS.for_code("count", "CARS").map(Message::id),
            Some("count-cars")
        );
        assert_eq!(SHARED_TEXTS.for_code("count", "NO_SUCH_CODE"), None);
    }
}
