package tables

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The values of Column.Type.
const (
	typeText    = "text"
	typeInteger = "bigint"
	typeDecimal = "numeric"
	typeBoolean = "boolean"
	typeDate    = "date"
	typeTime    = "timestamptz"
)

// cell is a column with its value in one row. The empty value is NULL.
type cell struct {
	Column
	value string
}

// text is NULL if it is empty, since records do not tell an empty text from a missing one.
func text[T ~string](name string, value T, meaning string) cell {
	return cell{Column{name, typeText, meaning}, string(value)}
}

func list(name string, values []string, meaning string) cell {
	return text(name, strings.Join(values, ";"), meaning+" Separated by semicolons.")
}

func integer[T ~int | ~int64](name string, value T, meaning string) cell {
	return cell{Column{name, typeInteger, meaning}, strconv.FormatInt(int64(value), 10)}
}

// optional is an integer whose zero means that it is unknown or does not apply.
func optional[T ~int | ~int64](name string, value T, meaning string) cell {
	return integer(name, value, meaning).known(value != 0)
}

// known makes the cell NULL unless its value is known.
func (c cell) known(is bool) cell {
	if !is {
		c.value = ""
	}
	return c
}

func decimal(name string, value protocol.Decimal, meaning string) cell {
	return cell{Column{name, typeDecimal, meaning}, string(value)}
}

func boolean(name string, value bool, meaning string) cell {
	c := cell{Column{name, typeBoolean, meaning}, "0"}
	if value {
		c.value = "1"
	}
	return c
}

// date is NULL for a text that is no whole date, at which PostgreSQL would refuse the file.
func date(name, value, meaning string) cell {
	day, err := time.Parse(time.DateOnly, value)
	if err != nil {
		return cell{Column: Column{name, typeDate, meaning}}
	}
	return cell{Column{name, typeDate, meaning}, value}.known(day.Year() > 0)
}

func instant(name string, at time.Time, meaning string) cell {
	const microseconds = "2006-01-02T15:04:05.999999Z07:00"
	return cell{Column{name, typeTime, meaning}, at.In(care.Zone).Format(microseconds)}.known(!at.IsZero())
}

// day spares queries a conversion: SQLite's date functions, and PostgreSQL's in another zone, give the day of UTC.
func day(at time.Time) cell {
	return date("day", at.In(care.Zone).Format(time.DateOnly), "The day of that time in China.").known(!at.IsZero())
}
