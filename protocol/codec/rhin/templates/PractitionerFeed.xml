<PractitionerFeed xmlns="http://www.chiss.org.cn/rhin/2015" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <practitioner>
    <statusCode value="{{.Status}}"/>
    {{- if .From}}
    <extension>
      <name value="urn:xiangyi:licence-period"/>
      <value xsi:type="Period"><start value="{{.From}}"/>{{with .Until}}<end value="{{.}}"/>{{end}}</value>
    </extension>
    {{- end}}
    <extension><name value="urn:xiangyi:organisation"/><value xsi:type="ID" value="{{.Organisation}}"/></extension>
    <identifier><system value="urn:oid:2.16.156.10011.1.4"/><value value="{{.ID}}"/></identifier>
    {{with .Title}}<professionalTitle><code value="{{.}}"/><system value="urn:oid:2.16.156.10011.2.3.3.10"/></professionalTitle>{{end}}
    <assignedPerson>
      {{with .Number}}<identifier><system value="urn:oid:2.16.156.10011.1.3"/><value value="{{.}}"/></identifier>{{end}}
      <name value="{{.Name}}"/>
    </assignedPerson>
  </practitioner>
</PractitionerFeed>
