<?xml version="1.0" encoding="UTF-8"?>
<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <realmCode code="CN"/>
 <typeId root="2.16.840.1.113883.1.3" extension="POCD_MT000040"/>
 <templateId root="2.16.156.10011.2.1.1.24"/>
 <id root="2.16.156.10011.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <code code="C0004" codeSystem="2.16.156.10011.2.4" codeSystemName="卫生信息共享文档规范编码体系"/>
 <title>西药处方</title>
 <effectiveTime value="20300107090000"/>
 <confidentialityCode code="N" codeSystem="2.16.840.1.113883.5.25" codeSystemName="Confidentiality" displayName="正常访问保密级别"/>
 <languageCode code="zh-CN"/>
 <setId extension="rx1"/>
 <versionNumber value="2"/>
 <recordTarget typeCode="RCT" contextControlCode="OP">
  <patientRole classCode="PAT">
   <id root="2.16.156.10011.1.11" extension="n1"/>
   <id root="2.16.156.10011.1.20" extension="0123456789ABCDEF"/>
   <id root="2.16.156.10011.2.5.1.4" extension="p1"/>
   <patient classCode="PSN" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.3" extension="990101195003071028"/>
    <name>石大妹</name>
    <administrativeGenderCode code="2" codeSystem="2.16.156.10011.2.3.3.4" codeSystemName="生理性别代码表(GB/T 2261.1)" displayName="女性"/>
    <age value="79" unit="岁"/>
   </patient>
   <providerOrganization>
    <id root="2.16.156.10011.1.26"/>
    <name>--</name>
    <asOrganizationPartOf>
     <wholeOrganization><id root="2.16.156.10011.1.5" extension="12990101000000019T"/><name>示范县人民医院</name></wholeOrganization>
    </asOrganizationPartOf>
   </providerOrganization>
  </patientRole>
 </recordTarget>
 <author typeCode="AUT" contextControlCode="OP">
  <time value="20300107"/>
  <assignedAuthor classCode="ASSIGNED">
   <id root="2.16.156.10011.1.7" extension="d01"/>
   <assignedPerson><name>曾内科</name></assignedPerson>
  </assignedAuthor>
 </author>
 <custodian typeCode="CST">
  <assignedCustodian classCode="ASSIGNED">
   <representedCustodianOrganization classCode="ORG" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.5" extension="12990101000000019T"/>
    <name>示范县人民医院</name>
   </representedCustodianOrganization>
  </assignedCustodian>
 </custodian>
 <legalAuthenticator>
  <time/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="y01"/>
   <code displayName="处方审核药剂师"/>
   <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name>y01</name></assignedPerson>
  </assignedEntity>
 </legalAuthenticator>
 <authenticator>
  <time/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="--"/>
   <code displayName="处方调配药剂师"/>
   <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name>--</name></assignedPerson>
  </assignedEntity>
 </authenticator>
 <relatedDocument typeCode="RPLC">
  <parentDocument>
   <id root="2.16.156.10011.1.1" extension="bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"/>
   <setId extension="rx1"/>
   <versionNumber/>
  </parentDocument>
 </relatedDocument>
 <component>
  <structuredBody>
   <component>
    <section>
     <code code="48767-8" displayName="Annotation comment" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.179.00" displayName="作废说明" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">本文档已作废：医生作废处方</value>
      </observation>
     </entry>
    </section>
   </component>
  </structuredBody>
 </component>
</ClinicalDocument>
