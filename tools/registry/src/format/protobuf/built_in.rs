//! The files below `google/type/` and `confluent/`, which serializers import but do not register.

/// The files that Kafka Connect's converter uses without an import.
pub(super) static IMPLIED: [&str; 2] = ["confluent/meta.proto", "confluent/type/decimal.proto"];

/// The text of a built-in file. It has only the names, numbers and types, and is never given to a client.
pub(super) fn text(path: &str) -> Option<String> {
    let (folder, file) = path.strip_suffix(".proto")?.rsplit_once('/')?;
    let body = match (folder, file) {
        ("google/type", _) => google_type(file)?,
        ("confluent", "meta") => meta(),
        ("confluent/type", "decimal") => message("Decimal", "bytes value; uint32 precision; int32 scale"),
        ("confluent/type", "variant") => message("Variant", "bytes metadata value"),
        ("confluent/types", "decimal") => "import public 'confluent/type/decimal.proto';".to_owned(),
        _ => return None,
    };
    Some(format!("syntax = 'proto3'; package {}; {body}", folder.replace('/', ".")))
}

fn google_type(file: &str) -> Option<String> {
    Some(match file {
        "calendar_period" => {
            enumeration("CalendarPeriod", "CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR")
        }
        "color" => import("wrappers") + &message("Color", "float red green blue; protobuf.FloatValue alpha"),
        "date" => message("Date", "int32 year month day"),
        "datetime" => format!(
            "{} message DateTime {{ {} oneof time_offset {{ {} }} }} {}",
            import("duration"),
            fields(1, "int32 year month day hours minutes seconds nanos"),
            fields(8, "protobuf.Duration utc_offset; TimeZone time_zone"),
            message("TimeZone", "string id version"),
        ),
        "dayofweek" => {
            enumeration("DayOfWeek", "DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY")
        }
        "decimal" => message("Decimal", "string value"),
        "expr" => message("Expr", "string expression title description location"),
        "fraction" => message("Fraction", "int64 numerator denominator"),
        "interval" => import("timestamp") + &message("Interval", "protobuf.Timestamp start_time end_time"),
        "latlng" => message("LatLng", "double latitude longitude"),
        "localized_text" => message("LocalizedText", "string text language_code"),
        "money" => message("Money", "string currency_code; int64 units; int32 nanos"),
        "month" => enumeration(
            "Month",
            "MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER",
        ),
        "phone_number" => format!(
            "message PhoneNumber {{ {} oneof kind {{ {} }} string extension = 3; }}",
            message("ShortCode", "string region_code number"),
            fields(1, "string e164_number; ShortCode short_code"),
        ),
        "postal_address" => message(
            "PostalAddress",
            "int32 revision; string region_code language_code postal_code sorting_code administrative_area locality \
             sublocality; []string address_lines recipients; string organization",
        ),
        "quaternion" => message("Quaternion", "double x y z w"),
        "timeofday" => message("TimeOfDay", "int32 hours minutes seconds nanos"),
        _ => return None,
    })
}

fn meta() -> String {
    let options =
        [("File", "file"), ("Message", "message"), ("Field", "field"), ("Enum", "enum"), ("EnumValue", "enum_value")]
            .map(|(target, name)| format!("extend google.protobuf.{target}Options {{ Meta {name}_meta = 1088; }}"));
    import("descriptor")
        + &message("Meta", "string doc; map<string,string> params; []string tags; []Rule rules")
        + &message("Rule", "string name doc expr sql")
        + &options.concat()
}

fn import(file: &str) -> String {
    format!("import 'google/protobuf/{file}.proto';")
}

fn message(name: &str, list: &str) -> String {
    format!("message {name} {{ {} }}", fields(1, list))
}

/// Numbers the fields in order. Each part of the list is a type and then names; `[]` marks a repeated type.
fn fields(first: u32, list: &str) -> String {
    let parts = list.split("; ").filter_map(|part| part.split_once(' '));
    let fields = parts.flat_map(|(kind, names)| names.split(' ').map(move |name| format!("{kind} {name}")));
    fields.zip(first..).map(|(field, number)| format!("{} = {number};", field.replace("[]", "repeated "))).collect()
}

fn enumeration(name: &str, values: &str) -> String {
    let values: String = values.split(' ').enumerate().map(|(number, value)| format!("{value} = {number};")).collect();
    format!("enum {name} {{ {values} }}")
}
