package tables

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var staff = table[care.Found[care.StaffMember]]{
	name:    "staff",
	key:     "staff_id",
	meaning: "One row for each member of staff, present or former.",
	rows:    records[care.StaffMember](care.KindStaff),
	cells: func(f *care.Found[care.StaffMember]) []cell {
		m := &f.Value
		var roles []string
		for _, role := range m.Roles {
			roles = append(roles, string(role))
		}
		return []cell{
			text("staff_id", f.Ref.ID, "Staff number."),
			text("name", m.Name, "Full name."),
			list("roles", roles, "Their roles now."),
			text("organisation_id", m.Organisation, "Their employer now, in organisations."),
			text("title", m.Title, "Professional title, GB/T 8561."),
			boolean("suspended", m.Suspended, "They cannot sign in, for example because they have left."),
		}
	},
}

var organisations = table[care.Found[care.Organisation]]{
	name:    "organisations",
	key:     "organisation_id",
	meaning: "One row for each hospital, township health centre and village station.",
	rows:    records[care.Organisation](care.KindOrganisation),
	cells: func(f *care.Found[care.Organisation]) []cell {
		o := &f.Value
		return []cell{
			text("organisation_id", f.Ref.ID, "The organisation."),
			text("name", o.Name, "Its name."),
			text("type", o.Type, "county-hospital, township or village."),
			text("credit_code", o.Code, "Unified social credit code."),
			text("site", o.Site, "Its station or node, which the column site of other tables names."),
			text("township_id", o.Township, "The health centre that is responsible for a village."),
			text("address", o.Address, "Its address."),
			text("phone", o.Phone, "Its phone number."),
		}
	},
}

var medicines = table[care.Found[chart.Medicine]]{
	name:    "medicines",
	key:     "medicine_id",
	meaning: "One row for each product of the county's catalogue, as it stands now.",
	rows:    records[chart.Medicine](chart.KindMedicine),
	cells: func(f *care.Found[chart.Medicine]) []cell {
		m := &f.Value
		var withdrawn string
		if m.Withdrawn != nil {
			withdrawn = m.Withdrawn.From
		}
		return []cell{
			text("medicine_id", f.Ref.ID, "The product."),
			text("name", m.Generic, "Generic name, with its form."),
			text("trade_name", m.Trade, "Trade name."),
			text("form", m.Form, "CV08.50.002."),
			text("strength", m.Strength, "As printed on the pack."),
			text("piece", m.Piece, "The smallest unit, such as a tablet. Quantities in pieces count it."),
			optional("pieces_per_pack", m.Pack, "Pieces in a pack."),
			text("approval_number", m.Approval, "National drug approval number."),
			text("manufacturer", m.Maker, "Its manufacturer."),
			list("ingredients", m.Ingredients, "Substance codes, or names where there is no code."),
			text("atc", m.Group, "ATC code, as far as it is known."),
			text("antibiotic_level", m.Antibiotic, "1 unrestricted, 2 restricted, 3 special use."),
			integer("pack_price_fen", m.Fen, "Price of a pack."),
			optional("kilogram_price_fen", m.PerKg, "Price of a kilogram of a herb."),
			date("withdrawn_from", withdrawn, "The day from which it may not be prescribed."),
		}
	},
}
