// Package medicine is the service of the county's medicines (药品目录): what may be prescribed, what the person reads about it, and what speaks
// against it for them.
//
// Two things are kept apart. A *rule* is law or the county's own list: a medicine that is not in use, one under special management, an antibiotic that
// is for wards alone, what may not be prescribed online or posted (bans.txt, each line with its days). Rules refuse (chart.GradeBlocked).
// Clinical alerts (the tables in rules/, doses, and the substances and allergy classes of package clinical) inform the doctor or
// ask for a reason, and never refuse. What could not be checked is a finding too.
//
// The record is chart.Medicine, found by care.FindMedicine and care.SearchMedicines at each station without a line. Judge is handed to who prescribes by the roster.
package medicine
