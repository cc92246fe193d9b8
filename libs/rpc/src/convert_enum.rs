//! Converts enums whose variants have the same names in the protocol and in a service's domain.

/// Converts an enum from and to its number in the protocol: `convert_enum!(State, vehicle::State { Registered Deregistered })`. An
/// unspecified or unknown number is an error.
#[macro_export]
macro_rules! convert_enum {
    ($ours:ident, $module:ident::$wire:ident { $($word:ident)+ } $(only_sent $sent:ident)?) => {
        impl TryFrom<i32> for $ours {
            type Error = ();

            fn try_from(number: i32) -> Result<Self, ()> {
                match $module::$wire::try_from(number) {
                    Ok($module::$wire::Unspecified $(| $module::$wire::$sent)?) | Err(_) => Err(()),
                    $(Ok($module::$wire::$word) => Ok(Self::$word),)+
                }
            }
        }

        impl From<$ours> for i32 {
            fn from(value: $ours) -> Self {
                match value {
                    $($ours::$word => $module::$wire::$word,)+
                }
                .into()
            }
        }
    };
}
